/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-exercise-figure.h"

#include "scene/exercise-paint.h"
#include "ui/widgets/screen-pen.h"

#include <glib/gi18n.h>
#include <math.h>

/* Pixels per point, where there is room. */
#define SCALE 1.45
#define MIN_WIDTH 200

struct _ElectorExerciseFigure
{
  GtkWidget parent_instance;

  PangoContext *context;
  ElectorExercise exercise;
  ElectorCircle circle;
  ElectorDiagrams *diagrams; /* NULL for the question */
  guint index;
  gboolean fills_slide;
};

G_DEFINE_FINAL_TYPE (ElectorExerciseFigure, elector_exercise_figure, GTK_TYPE_WIDGET)

void
elector_exercise_drawing_begin (ElectorPen *pen, GtkWidget *widget, cairo_t *cr)
{
  GdkRGBA color;

  elector_drawing_begin (pen, widget, cr);
  pen->snaps = FALSE;
  if (gtk_style_context_lookup_color (gtk_widget_get_style_context (widget), "view_bg_color", &color))
    pen->palette.colors[ELECTOR_COLOR_BACKGROUND] = (ElectorRgba) { color.red, color.green, color.blue, color.alpha };
}

static double
get_natural_scale (gpointer self)
{
  return SCALE * elector_get_text_scale (self);
}

double
elector_exercise_figure_get_scale (ElectorExerciseFigure *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  double limit = self->fills_slide ? gtk_widget_get_height (widget) / self->circle.height : get_natural_scale (self);

  return fmax (0.1, fmin (gtk_widget_get_width (widget) / self->circle.width, limit));
}

static ElectorPoint
get_center (ElectorExerciseFigure *self)
{
  return (ElectorPoint) { gtk_widget_get_width (GTK_WIDGET (self)) / 2.0,
                          gtk_widget_get_height (GTK_WIDGET (self)) / 2.0 };
}

ElectorPoint
elector_exercise_figure_locate (ElectorExerciseFigure *self, guint node)
{
  ElectorPoint center = get_center (self);
  double scale = elector_exercise_figure_get_scale (self);

  return (ElectorPoint) { center.x + self->circle.nodes[node].x * scale,
                          center.y + self->circle.nodes[node].y * scale };
}

static ElectorNodeId
pick (ElectorExerciseFigure *self, double x, double y)
{
  ElectorPoint center = get_center (self);
  double scale = elector_exercise_figure_get_scale (self);

  return elector_circle_pick (&self->circle, &self->exercise,
                              (ElectorPoint) { (x - center.x) / scale, (y - center.y) / scale });
}

/* Otherwise the list of rounds would focus the card, and scroll the node away from the pointer. */
static void
pressed_cb (GtkGesture *gesture)
{
  gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_CLAIMED);
}

static void
released_cb (ElectorExerciseFigure *self, int n_presses, double x, double y)
{
  guint node = pick (self, x, y);

  if (node != ELECTOR_NO_NODE)
    gtk_widget_activate_action (GTK_WIDGET (self), "exercise.cycle-node", "u", node);
}

static void
motion_cb (ElectorExerciseFigure *self, double x, double y)
{
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), pick (self, x, y) != ELECTOR_NO_NODE ? "pointer" : NULL);
}

static void
elector_exercise_figure_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum,
                                 int *natural, int *minimum_baseline, int *natural_baseline)
{
  const ElectorCircle *circle = &ELECTOR_EXERCISE_FIGURE (widget)->circle;

  *natural =
      (int) (get_natural_scale (widget) * (orientation == GTK_ORIENTATION_HORIZONTAL ? circle->width : circle->height));
  *minimum = orientation == GTK_ORIENTATION_HORIZONTAL ? MIN_WIDTH : *natural;
  if (ELECTOR_EXERCISE_FIGURE (widget)->fills_slide)
    *minimum = 0;
}

static void
elector_exercise_figure_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  ElectorExerciseFigure *self = ELECTOR_EXERCISE_FIGURE (widget);
  ElectorPoint center = get_center (self);
  double scale = elector_exercise_figure_get_scale (self);
  cairo_t *cr =
      gtk_snapshot_append_cairo (snapshot, &GRAPHENE_RECT_INIT (0, 0, (float) (2 * center.x), (float) (2 * center.y)));
  ElectorPen pen;

  cairo_translate (cr, center.x, center.y);
  cairo_scale (cr, scale, scale);
  elector_exercise_drawing_begin (&pen, widget, cr);
  elector_pen_set_context (&pen, self->context);
  if (self->diagrams != NULL)
    elector_diagram_paint (self->diagrams, elector_diagrams_get (self->diagrams, self->index), &pen);
  else
    elector_circle_paint (&self->circle, &self->exercise, &pen);
  elector_drawing_end (&pen);
}

static void
elector_exercise_figure_finalize (GObject *object)
{
  ElectorExerciseFigure *self = ELECTOR_EXERCISE_FIGURE (object);

  g_clear_object (&self->context);
  g_clear_pointer (&self->diagrams, elector_diagrams_unref);
  G_OBJECT_CLASS (elector_exercise_figure_parent_class)->finalize (object);
}

static void
elector_exercise_figure_class_init (ElectorExerciseFigureClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_exercise_figure_finalize;
  GTK_WIDGET_CLASS (klass)->measure = elector_exercise_figure_measure;
  GTK_WIDGET_CLASS (klass)->snapshot = elector_exercise_figure_snapshot;
  gtk_widget_class_set_accessible_role (GTK_WIDGET_CLASS (klass), GTK_ACCESSIBLE_ROLE_IMG);
}

static void
elector_exercise_figure_init (ElectorExerciseFigure *self)
{
  GtkGesture *click = gtk_gesture_click_new ();
  GtkEventController *motion = gtk_event_controller_motion_new ();

  g_signal_connect (click, "pressed", G_CALLBACK (pressed_cb), NULL);
  g_signal_connect_swapped (click, "released", G_CALLBACK (released_cb), self);
  g_signal_connect_swapped (motion, "motion", G_CALLBACK (motion_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (click));
  gtk_widget_add_controller (GTK_WIDGET (self), motion);
}

GtkWidget *
elector_exercise_figure_new (ElectorDiagrams *diagrams, guint index, PangoContext *context)
{
  ElectorExerciseFigure *self = g_object_new (ELECTOR_TYPE_EXERCISE_FIGURE, NULL);
  g_autofree char *description = elector_diagram_describe (diagrams->solution, elector_diagrams_get (diagrams, index));

  self->context = g_object_ref (context);
  self->exercise = diagrams->solution->exercise;
  self->circle = diagrams->circle;
  self->diagrams = elector_diagrams_ref (diagrams);
  self->index = index;
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, description, -1);
  return GTK_WIDGET (self);
}

GtkWidget *
elector_exercise_figure_new_for_question (const ElectorExercise *exercise, PangoContext *context)
{
  ElectorExerciseFigure *self = g_object_new (ELECTOR_TYPE_EXERCISE_FIGURE, NULL);

  self->context = g_object_ref (context);
  self->exercise = *exercise;
  elector_circle_init (&self->circle, exercise, context);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("The nodes on a circle"),
                                  -1);
  return GTK_WIDGET (self);
}

void
elector_exercise_figure_fill_slide (ElectorExerciseFigure *self, const ElectorDiagrams *diagrams)
{
  self->fills_slide = TRUE;
  if (diagrams != NULL)
    self->circle = diagrams->circle;
  gtk_widget_set_can_target (GTK_WIDGET (self), FALSE);
}
