/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-vignette.h"

#include "export/paper-run.h"
#include "run/scenario-point.h"
#include "scene/resource-scene.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"

#include <glib/gi18n.h>

/* From this height on there is room for a sentence above the nodes. */
#define SENTENCE_HEIGHT 180
#define SENTENCE_MARGIN 12.0

/* So much of the run is played; then it begins again. */
#define PLAYED (8 * ELECTOR_SEC)

/* A picture of copies has no captions to pause for, so it plays at this steady speed. */
#define COPIES_SPEED 0.06

struct _ElectorVignette
{
  ElectorView parent_instance;

  ElectorScenario *scenario;
  ElectorTime moment;
  gboolean hides_sentence;

  /* A picture of copies */
  const char *heading; /* NULL in any other picture */
  ElectorTime start;
  ElectorVignette *next; /* a weak pointer */
};

G_DEFINE_FINAL_TYPE (ElectorVignette, elector_vignette, ELECTOR_TYPE_VIEW)

/* The one that plays, or NULL. */
static ElectorVignette *playing_one;

/* Plays the next picture of copies, or this one again if there is no other to see. */
static void
pass_on (ElectorVignette *self)
{
  gboolean has_next = self->next != NULL && gtk_widget_get_mapped (GTK_WIDGET (self->next));

  elector_vignette_set_playing (self, FALSE);
  elector_vignette_set_playing (has_next ? self->next : self, TRUE);
}

static void
elector_vignette_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorVignette *self = ELECTOR_VIGNETTE (view);

  if (self == playing_one && self->heading != NULL)
    {
      if (!elector_simulation_get_playing (simulation))
        pass_on (self);
    }
  else if (self == playing_one && (elector_simulation_get_time (simulation) > self->moment + PLAYED
                              || !elector_simulation_get_playing (simulation)))
    {
      elector_simulation_seek_time (simulation, self->moment);
      elector_simulation_set_playing (simulation, TRUE);
    }
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static gboolean
has_logs (ElectorVignette *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorTrace *trace = simulation != NULL ? elector_simulation_get_trace (simulation) : NULL;

  return trace != NULL && elector_log_grid_is_wanted (self->scenario, trace, elector_trace_get_length (trace));
}

/* A width request is that of the nodes. The log grid takes as much again. */
static void
elector_vignette_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum, int *natural,
                          int *minimum_baseline, int *natural_baseline)
{
  int width;

  gtk_widget_get_size_request (widget, &width, NULL);
  if (orientation == GTK_ORIENTATION_HORIZONTAL && width > 0 && has_logs (ELECTOR_VIGNETTE (widget)))
    *minimum = *natural = 2 * width;
}

/* Returns grid, or NULL if the run calls for none. */
static const ElectorLogGrid *
read_grid (ElectorVignette *self, ElectorLogGrid *grid)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (!has_logs (self))
    return NULL;
  elector_log_grid_init_for (grid, elector_simulation_get_state (simulation), elector_simulation_get_trace (simulation),
                             elector_simulation_get_position (simulation));
  return grid;
}

/* Whether playback has left the key event behind, so that its caption could be misread as one of the picture. */
static gboolean
is_outdated (ElectorVignette *self, const ElectorBeat *beat)
{
  ElectorTime time = elector_simulation_get_time (elector_view_get_simulation (self));

  return time > self->moment && !elector_beat_is_told (beat, time);
}

static void
paint_point (ElectorVignette *self, ElectorPen *pen, double width, double height)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorState *state = elector_simulation_get_state (simulation);
  g_auto (ElectorLogGrid) grid = { 0 };
  ElectorFocus focus;

  elector_scenario_focus_point (self->scenario, &focus, elector_simulation_get_trace (simulation), state,
                                elector_simulation_get_position (simulation));
  if (focus.has_resource)
    {
      focus.has_resource = FALSE; /* A card has no room for the large form. */
      height -= elector_resource_get_height (pen, state->config, &focus);
      elector_resource_paint (pen, elector_simulation_get_trace (simulation),
                              elector_simulation_get_position (simulation), state, &focus, height, width);
    }
  elector_paper_paint_focus (pen, state, read_grid (self, &grid), &focus, state->time, width, height);
}

/* The verdict waits for the moment, because copies differ briefly under a leader too. */
static void
paint_copies (ElectorVignette *self, ElectorPen *pen, double width, double height)
{
  const ElectorState *state = elector_simulation_get_state (elector_view_get_simulation (self));
  ElectorInk ink = { 0, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  gboolean is_over = state->time >= self->moment, are_equal = TRUE;
  double line;

  elector_pen_measure (pen, "", &ink, &line);
  elector_pen_write (pen, self->heading, &ink, width / 2, SENTENCE_MARGIN + line / 2, 0.5, width);
  for (ElectorNodeId node = 2; node <= state->config->n_nodes; node++)
    are_equal &= elector_state_get_x (state, node) == elector_state_get_x (state, 1);
  ink.color = are_equal ? ELECTOR_COLOR_ANSWER : ELECTOR_COLOR_CUT;
  if (is_over)
    elector_pen_write (pen, are_equal ? _ ("The copies agree") : _ ("The copies differ"), &ink, width / 2,
                       height - line, 0.5, width);
  cairo_translate (pen->cr, 0, SENTENCE_MARGIN + line);
  elector_paper_paint_copies (pen, state, !is_over, width, height - SENTENCE_MARGIN - 2 * line);
}

static void
elector_vignette_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  const ElectorInk ink = { 0, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  ElectorSimulation *simulation = elector_view_get_simulation (widget);
  double width = gtk_widget_get_width (widget), height = gtk_widget_get_height (widget), top = 0;
  const ElectorState *state;
  const ElectorBeat *beat;
  g_auto (ElectorLogGrid) grid = { 0 };
  ElectorPen pen;

  if (simulation == NULL)
    return;
  state = elector_simulation_get_state (simulation);
  beat = elector_simulation_get_beat (simulation);
  elector_drawing_begin_snapshot (&pen, widget, snapshot);
  if (ELECTOR_VIGNETTE (widget)->heading != NULL)
    {
      paint_copies (ELECTOR_VIGNETTE (widget), &pen, width, height);
      elector_drawing_end (&pen);
      return;
    }
  if (height >= SENTENCE_HEIGHT && elector_resource_is_job_queue (state->config))
    {
      /* The queue takes the place of the sentence. */
      height -= elector_resource_get_height (&pen, state->config, NULL);
      elector_resource_paint (&pen, elector_simulation_get_trace (simulation),
                              elector_simulation_get_position (simulation), state, NULL, height, width);
    }
  else if (height >= SENTENCE_HEIGHT && !ELECTOR_VIGNETTE (widget)->hides_sentence)
    {
      /* Two lines are kept free for any sentence, so that the nodes stay where they are. */
      elector_pen_measure (&pen, "", &ink, &top);
      top = 2 * top + SENTENCE_MARGIN;
      if (beat != NULL && !is_outdated (ELECTOR_VIGNETTE (widget), beat))
        elector_pen_write_lines (&pen, elector_beat_get_sentence (beat, state->config), &ink, SENTENCE_MARGIN,
                                 SENTENCE_MARGIN, width - 2 * SENTENCE_MARGIN);
    }
  cairo_translate (pen.cr, 0, top);
  if (elector_simulation_is_at_point (simulation))
    paint_point (ELECTOR_VIGNETTE (widget), &pen, width, height - top);
  else
    elector_paper_paint_stage (&pen, state, read_grid (ELECTOR_VIGNETTE (widget), &grid), beat,
                               elector_simulation_get_time (simulation), width, height - top);
  elector_drawing_end (&pen);
}

static void
map_cb (ElectorVignette *self)
{
  if (elector_view_get_simulation (self) == NULL && self->scenario != NULL)
    {
      g_autoptr (ElectorSimulation) simulation = elector_simulation_new (self->scenario);

      if (self->heading != NULL)
        g_object_set (simulation, "pace", 0.0, "speed", COPIES_SPEED, NULL);
      else
        g_object_set (simulation, "pace", 1.0, NULL);
      elector_simulation_seek_time (simulation, self->moment);
      elector_view_set_simulation (self, simulation);
      gtk_widget_queue_resize (GTK_WIDGET (self));
    }
}

static void
unmap_cb (ElectorVignette *self)
{
  elector_vignette_set_playing (self, FALSE);
}

static void
elector_vignette_dispose (GObject *object)
{
  ElectorVignette *self = ELECTOR_VIGNETTE (object);

  elector_vignette_set_playing (self, FALSE);
  g_clear_object (&self->scenario);
  g_clear_weak_pointer (&self->next);
  G_OBJECT_CLASS (elector_vignette_parent_class)->dispose (object);
}

static void
elector_vignette_class_init (ElectorVignetteClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_vignette_update;
  G_OBJECT_CLASS (klass)->dispose = elector_vignette_dispose;
  widget_class->measure = elector_vignette_measure;
  widget_class->snapshot = elector_vignette_snapshot;
  gtk_widget_class_set_css_name (widget_class, "electorvignette");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_PRESENTATION);
}

static void
elector_vignette_init (ElectorVignette *self)
{
  gtk_widget_set_overflow (GTK_WIDGET (self), GTK_OVERFLOW_HIDDEN);
  g_signal_connect (self, "map", G_CALLBACK (map_cb), NULL);
  g_signal_connect (self, "unmap", G_CALLBACK (unmap_cb), NULL);
}

/* Shows a run of scenario at that moment; or nothing, if it is NULL. */
void
elector_vignette_show_run (ElectorVignette *self, ElectorScenario *scenario, ElectorTime moment)
{
  g_set_object (&self->scenario, scenario);
  self->moment = moment;
  if (elector_view_get_simulation (self) != NULL)
    elector_view_set_simulation (self, NULL);
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    map_cb (self);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* Gives all the room to the nodes, for a caller that shows the sentence itself. */
void
elector_vignette_hide_sentence (ElectorVignette *self)
{
  self->hides_sentence = TRUE;
}

/* Shows each node's copy of x below a heading, which is static. The run then plays from start up to the moment, and
 * next plays after it. */
void
elector_vignette_show_copies (ElectorVignette *self, const char *heading, ElectorTime start, ElectorVignette *next)
{
  g_return_if_fail (elector_view_get_simulation (self) == NULL);

  self->heading = heading;
  self->start = start;
  g_set_weak_pointer (&self->next, next);
}

gboolean
elector_vignette_get_playing (ElectorVignette *self)
{
  return self == playing_one;
}

/* Plays on, or goes back to the moment. */
void
elector_vignette_set_playing (ElectorVignette *self, gboolean playing)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  playing = playing && elector_has_motion (GTK_WIDGET (self));
  if ((self == playing_one) == playing || simulation == NULL)
    return;
  if (playing && playing_one != NULL)
    elector_vignette_set_playing (playing_one, FALSE);
  if (playing && self->heading != NULL)
    {
      elector_simulation_seek_time (simulation, self->start);
      elector_simulation_set_stop (simulation, self->moment);
    }
  playing_one = playing ? self : NULL;
  if (playing)
    elector_simulation_set_playing (simulation, TRUE);
  else
    elector_simulation_seek_time (simulation, self->moment);
}
