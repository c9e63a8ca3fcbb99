/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-plot.h"

#include "ui/widgets/screen-pen.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

#define LEGEND_WIDTH_MIN 560 /* narrower plots have no room for a legend; the table below has the same colors */
#define REACH 40.0

struct _ElectorPlot
{
  GtkWidget parent_instance;

  ElectorPlotScene *scene; /* or NULL */
  GskRenderNode *picture;  /* of all but the dot that is picked, or NULL: it has to be drawn anew */
  ElectorPlotDescribe describe;
  gpointer user_data;
  gboolean has_pick;
  ElectorPlotPick pick;
  char *reading; /* what is said of it */
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorPlot, elector_plot, GTK_TYPE_WIDGET)

static guint activated_signal;

static gboolean
has_legend (ElectorPlot *self)
{
  return self->scene->needs_legend || gtk_widget_get_width (GTK_WIDGET (self)) >= LEGEND_WIDTH_MIN;
}

/* --- Picking --- */

static void
set_pick (ElectorPlot *self, const ElectorPlotPick *pick)
{
  if (pick == NULL && !self->has_pick)
    return;
  if (pick != NULL && self->has_pick && pick->curve == self->pick.curve && pick->dot == self->pick.dot)
    return;
  g_clear_pointer (&self->reading, g_free);
  self->has_pick = pick != NULL;
  if (pick != NULL)
    {
      self->pick = *pick;
      self->reading = self->describe (pick, elector_plot_scene_get_dot (self->scene, pick)->id, self->user_data);
    }
  if (g_signal_has_handler_pending (self, activated_signal, 0, TRUE))
    gtk_widget_set_cursor_from_name (GTK_WIDGET (self), pick != NULL ? "pointer" : NULL);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  self->reading != NULL ? self->reading : _("Plot; the text below has the same data"),
                                  -1);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
pick_at (ElectorPlot *self, double x, double y)
{
  ElectorPlotPick pick;

  if (self->scene != NULL)
    set_pick (self, elector_plot_scene_find (self->scene, x, y, REACH, &pick) ? &pick : NULL);
}

static void
leave_cb (ElectorPlot *self)
{
  if (!gtk_widget_has_focus (GTK_WIDGET (self)))
    set_pick (self, NULL);
}

static void
activate (ElectorPlot *self)
{
  if (self->has_pick)
    g_signal_emit (self, activated_signal, 0, elector_plot_scene_get_dot (self->scene, &self->pick)->id);
}

static void
released_cb (ElectorPlot *self, int n_press, double x, double y)
{
  pick_at (self, x, y);
  activate (self);
}

/* The first dot there is. */
static gboolean
pick_first (ElectorPlot *self)
{
  for (guint i = 0; self->scene != NULL && i < self->scene->curves->len; i++)
    {
      guint n = elector_plot_scene_get_curve (self->scene, i)->dots->len;

      if (n > 0)
        {
          set_pick (self, &(ElectorPlotPick) { i, n / 2 });
          return TRUE;
        }
    }
  return FALSE;
}

static gboolean
key_cb (ElectorPlot *self, guint key, guint code, GdkModifierType state)
{
  static const struct
  {
    guint key;
    ElectorDirection direction;
  } keys[] = { { GDK_KEY_Left, ELECTOR_DIRECTION_LEFT },
               { GDK_KEY_Right, ELECTOR_DIRECTION_RIGHT },
               { GDK_KEY_Up, ELECTOR_DIRECTION_UP },
               { GDK_KEY_Down, ELECTOR_DIRECTION_DOWN } };
  ElectorPlotPick pick = self->pick;

  if (self->scene == NULL || (state & gtk_accelerator_get_default_mod_mask ()) != 0)
    return FALSE;
  if (key == GDK_KEY_Return || key == GDK_KEY_KP_Enter || key == GDK_KEY_space)
    {
      activate (self);
      return TRUE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (keys[i].key == key)
      {
        if (!self->has_pick)
          return pick_first (self);
        if (elector_plot_scene_move (self->scene, keys[i].direction, &pick))
          set_pick (self, &pick);
        return TRUE;
      }
  return FALSE;
}

static void
focus_cb (ElectorPlot *self)
{
  if (!gtk_widget_has_focus (GTK_WIDGET (self)))
    set_pick (self, NULL);
  else if (!self->has_pick)
    pick_first (self);
}

/* --- The widget --- */

static void
elector_plot_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  ElectorPlot *self = ELECTOR_PLOT (widget);
  ElectorPen pen;

  if (self->scene == NULL)
    return;
  if (self->picture == NULL)
    {
      GtkSnapshot *own = gtk_snapshot_new ();

      elector_drawing_begin_snapshot (&pen, widget, own);
      elector_plot_place (self->scene, &pen, gtk_widget_get_width (widget), gtk_widget_get_height (widget),
                          has_legend (self));
      elector_plot_paint (self->scene, &pen, has_legend (self));
      elector_drawing_end (&pen);
      self->picture = gtk_snapshot_free_to_node (own);
    }
  gtk_snapshot_append_node (snapshot, self->picture);
  if (!self->has_pick)
    return;
  elector_drawing_begin_snapshot (&pen, widget, snapshot);
  elector_plot_paint_pick (self->scene, &pen, &self->pick, self->reading);
  elector_drawing_end (&pen);
}

static void
draw_anew (ElectorPlot *self)
{
  g_clear_pointer (&self->picture, gsk_render_node_unref);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
elector_plot_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  draw_anew (ELECTOR_PLOT (widget));
}

static void
elector_plot_css_changed (GtkWidget *widget, GtkCssStyleChange *change)
{
  GTK_WIDGET_CLASS (elector_plot_parent_class)->css_changed (widget, change);
  draw_anew (ELECTOR_PLOT (widget));
}

static void
elector_plot_finalize (GObject *object)
{
  ElectorPlot *self = ELECTOR_PLOT (object);

  g_clear_pointer (&self->picture, gsk_render_node_unref);
  g_clear_pointer (&self->scene, elector_plot_scene_free);
  g_free (self->reading);
  G_OBJECT_CLASS (elector_plot_parent_class)->finalize (object);
}

static void
elector_plot_class_init (ElectorPlotClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_plot_finalize;
  widget_class->snapshot = elector_plot_snapshot;
  widget_class->size_allocate = elector_plot_size_allocate;
  widget_class->css_changed = elector_plot_css_changed;
  activated_signal = g_signal_new ("activated", ELECTOR_TYPE_PLOT, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE,
                                   1, G_TYPE_UINT64);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-plot.ui");
  ELECTOR_BIND_CALLBACKS (widget_class, focus_cb, key_cb, leave_cb, pick_at, released_cb);
  gtk_widget_class_set_css_name (widget_class, "electorplot");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

/* Shows a scene, which is taken over; NULL shows nothing. user_data is borrowed. */
void
elector_plot_set_scene (ElectorPlot *self, ElectorPlotScene *scene, ElectorPlotDescribe describe, gpointer user_data)
{
  set_pick (self, NULL);
  g_clear_pointer (&self->scene, elector_plot_scene_free);
  self->scene = scene;
  self->describe = describe;
  self->user_data = user_data;
  draw_anew (self);
}

/* Borrowed, or NULL. */
ElectorPlotScene *
elector_plot_get_scene (ElectorPlot *self)
{
  return self->scene;
}
