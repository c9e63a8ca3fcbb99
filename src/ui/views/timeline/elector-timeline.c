/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-timeline.h"

#include "base/units.h"
#include "outlook/header.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Where the cursor stays while a run plays, and how far it may go otherwise, as shares of the width. */
#define FOLLOW_PLACE 0.8
#define KEEP_PLACE 0.97

/* By event, this much after the cursor's step is kept in view: room for its name, and for a wait. */
#define LOOKAHEAD (ELECTOR_STORY_STEP * 37 / 10)

#define MIN_WIDTH 260
#define MIN_HEIGHT 84
#define HEIGHT_FOR_TEXT 100 /* how much more text of twice the size needs; the pane clips what it has no room for */

/* Text grows only while the diagram stays this wide, measured at a text scale of 1. */
#define READABLE_WIDTH 440.0

#define ZOOM_STEP 1.6
#define WHEEL_ZOOM 1.25
#define WHEEL_DISTANCE 60.0

/* The pointer drags the cursor from so near, and moves what is seen when it has moved so far. */
#define CURSOR_REACH 7.0
#define DRAG_DISTANCE 4.0

/* The greatest number of causes, and of effects, of a message that are highlighted. */
#define MAX_RELATED 256u

/* The opacity of the other messages then. */
#define PALE 0.22

/* Until the user zooms, the view spans this many timeouts for a leader, or this many average delays if that is more. */
#define TIMEOUTS_IN_VIEW 1.6
#define FLIGHTS_IN_VIEW 8.0

/* An election gets this share of the width as a margin on each side. To fit it, the view zooms out by at most this
 * factor. */
#define ELECTION_MARGIN 0.05
#define ELECTION_ZOOM 4.0

/* The pen remembers the widths of so many texts. */
#define MAX_EXTENTS 4000

typedef enum
{
  DRAG_NOTHING,
  DRAG_CURSOR,
  DRAG_VIEW
} Drag;

struct _ElectorTimeline
{
  ElectorView parent_instance;

  ElectorSimulation *simulation; /* borrowed from the parent class */
  GtkWidget *tools; /* zoom and fit, above the ruler's end */

  ElectorTimelineScene scene;
  GArray *labels;     /* of the scene; NULL until they are placed */
  guint read_length;  /* of the trace when it was read last; 0: another part of it is in view since */
  ElectorTime read_time; /* its end then */
  gboolean zoomed;    /* the user has chosen the scale */
  gboolean following; /* the cursor is kept in view while time runs on */
  gboolean panned;    /* the user has put the view where it is */
  gboolean maximized;
  double min_text_scale; /* the pen's own */
  guint tick_id;

  /* The diagram opens on the last election or operation, and rests there until the next key event or the user's move. */
  gboolean opening; /* it was shown, and has not been drawn since */
  gboolean resting;
  guint resting_beats; /* how many key events preceded the cursor then */
  ElectorTime resting_time; /* of the cursor, when it was last seen */

  ElectorRange span; /* that stays in view until the user moves it; empty: none */

  Drag drag;          /* what a press would drag, or drags */
  gboolean dragging;  /* it has moved far enough */
  double dragged;     /* so far */
  ElectorPoint press;
  double pinch_scale; /* so far */
  double pointer_x;   /* where it was seen last */

  GArray *related; /* of guint32: the message under the pointer, its causes and effects; empty: there is none */
  ElectorTime told_time; /* to a screen reader */
  gboolean is_described; /* Its description is that of the scene. */
  gboolean speaks;       /* A key or a button has moved the view, so the next description is spoken. */
};

enum
{
  PROP_MESSAGES = 1,
  PROP_AXIS,
  PROP_TO_SCALE,
  PROP_MAXIMIZED
};

G_DEFINE_FINAL_TYPE (ElectorTimeline, elector_timeline, ELECTOR_TYPE_VIEW)

/* --- What is drawn --- */

static ElectorTrace *
get_trace (ElectorTimeline *self)
{
  return self->simulation != NULL ? elector_simulation_get_trace (self->simulation) : NULL;
}

static gint64
place_cursor (ElectorTimeline *self)
{
  return elector_timeline_scene_place_moment (&self->scene, elector_simulation_get_position (self->simulation),
                                              elector_simulation_get_time (self->simulation));
}

static double
get_cursor_x (ElectorTimeline *self)
{
  return elector_timeline_scene_get_x (&self->scene, place_cursor (self));
}

/* By event, a step has its usual width. To scale, this chooses the scale by the timeouts and by the delay of the
 * scenario's network; a recorded run has neither. */
static void
choose_scale (ElectorTimeline *self)
{
  ElectorRange delay = elector_scenario_get_network (elector_simulation_get_scenario (self->simulation))->delay;
  ElectorTime timeout = elector_config_get_leader_timeout (elector_trace_get_config (get_trace (self)));
  double span = MAX (TIMEOUTS_IN_VIEW * (double) timeout, FLIGHTS_IN_VIEW * (double) (delay.low + delay.high) / 2);
  ElectorTime until = elector_scenario_get_until (elector_simulation_get_scenario (self->simulation));

  /* A scenario that forces its elections has timeouts that are far longer than it lasts. Its messages set the scale. */
  if (until > 0 && until < timeout)
    span = MIN ((double) until, FLIGHTS_IN_VIEW * (double) (delay.low + delay.high));
  if (!self->zoomed && self->scene.by_event)
    self->scene.usec_per_pixel = ELECTOR_STORY_STEP / (ELECTOR_TIMELINE_STEP_WIDTH * self->scene.text_scale);
  else if (!self->zoomed && self->scene.n_nodes > 0
           && !elector_run_is_recorded (elector_simulation_get_run (self->simulation)))
    self->scene.usec_per_pixel = span / (self->scene.width - self->scene.left);
}

/* How many key events precede the cursor. */
static guint
count_beats (ElectorTimeline *self)
{
  return elector_beats_find (elector_simulation_get_beats (self->simulation),
                             elector_simulation_get_position (self->simulation),
                             elector_simulation_get_time (self->simulation));
}

/* Finds the last election before the cursor: from the first start after the previous victory, until the messages of
 * the last start or victory have arrived. */
static gboolean
find_election (ElectorTimeline *self, ElectorRange *election)
{
  const ElectorBeats *beats = elector_simulation_get_beats (self->simulation);
  gboolean found = FALSE;

  for (guint i = count_beats (self); i > 0; i--)
    {
      const ElectorBeat *beat = elector_beats_get (beats, i - 1);

      if (found && beat->crowns)
        break;
      if (!found)
        election->high = beat->until;
      if (beat->starts || beat->crowns)
        {
          election->low = beat->time;
          found = TRUE;
        }
    }
  return found;
}

/* Replaces the time of an election with that of the user's last operation before the cursor, if that is later. The time
 * includes the operation with which it conflicts. */
static gboolean
find_operation (ElectorTimeline *self, ElectorRange *span)
{
  ElectorTrace *trace = get_trace (self);
  guint n, position = elector_simulation_get_position (self->simulation);
  ElectorNotableOperations notable = elector_trace_get_notable_operations (trace, position);
  const ElectorClientOperation *operations = elector_trace_get_operations (trace, position, &n), *last;
  guint n_singles = ELECTOR_BISECT (i, 0, notable.n_singles, notable.singles[i] < n), first;

  if (n_singles == 0)
    return FALSE;
  last = &operations[notable.singles[n_singles - 1]];
  if (elector_trace_get_record (trace, last->sent)->time < span->low)
    return FALSE;
  first = last->rival < n ? MIN (operations[last->rival].sent, last->sent) : last->sent;
  span->low = elector_trace_get_record (trace, first)->time;
  span->high = elector_trace_get_record (trace, last->ended < position ? last->ended : last->sent)->time;
  return TRUE;
}

/* By event, an election begins with the faults and waits before it, and ends with room for the winner's words. */
static ElectorRange
place_election (ElectorTimeline *self, ElectorRange election)
{
  ElectorTrace *trace = get_trace (self);
  guint n, first = elector_story_find_step (self->scene.story, elector_trace_find_time (trace, election.low - 1));
  const ElectorStoryStep *steps = elector_story_get_steps (self->scene.story, &n);
  guint last = elector_story_find_step (self->scene.story, MAX (elector_trace_find_time (trace, election.high), 1) - 1);
  ElectorTime earliest = election.low - 2 * elector_config_get_leader_timeout (elector_trace_get_config (trace));
  gint64 low = steps[first].place - (steps[first].follows_wait ? 4 * ELECTOR_STORY_STEP : 0);

  for (guint i = first; i > 0 && first - i < 16 && steps[i - 1].time >= earliest; i--)
    if (steps[i - 1].kind == ELECTOR_STORY_FAULT)
      {
        low = steps[i - 1].place - ELECTOR_STORY_STEP / 2;
        break;
      }
  return (ElectorRange) { MAX (low, 0), steps[last].place + ELECTOR_STORY_STEP };
}

/* Shows the last election with the timeouts that led to it, if it is over, or else a later operation of the user. Of
 * what is too long, the end is shown. */
static void
show_election (ElectorTimeline *self)
{
  ElectorRange election = { 0 };
  double zoom = self->scene.by_event ? ELECTOR_TIMELINE_STEP_WIDTH / ELECTOR_TIMELINE_MIN_STEP_WIDTH : ELECTION_ZOOM;
  gint64 span, needed;
  gboolean is_found = find_election (self, &election);

  elector_timeline_scene_read (&self->scene, get_trace (self));
  is_found |= self->scene.has_client && find_operation (self, &election);
  if (!is_found || election.high >= elector_simulation_get_time (self->simulation))
    return;
  election = self->scene.by_event ? place_election (self, election) : elector_timeouts_widen (get_trace (self), election);
  choose_scale (self);
  span = elector_timeline_scene_get_span (&self->scene);
  needed = (ElectorTime) ((double) (election.high - election.low) / (1 - 2 * ELECTION_MARGIN));
  if (!self->zoomed)
    span = CLAMP (needed, span, (ElectorTime) ((double) span * zoom));
  elector_timeline_scene_show (&self->scene,
                               needed > span ? election.high - (ElectorTime) ((double) span * (1 - ELECTION_MARGIN))
                                             : (election.low + election.high - span) / 2,
                               span);
  self->read_length = 0;
  self->panned = FALSE;
  self->resting = TRUE;
  self->resting_beats = count_beats (self);
  self->resting_time = elector_simulation_get_time (self->simulation);
}

static void
stop_resting (ElectorTimeline *self)
{
  if (!self->resting)
    return;
  self->resting = FALSE;
  self->read_length = 0;
  choose_scale (self);
}

/* The room that the view keeps for what comes next. */
static gint64
get_lookahead (const ElectorTimelineScene *scene)
{
  gint64 room = (gint64) ceil ((double) elector_timeline_scene_get_span (scene) * (1 - FOLLOW_PLACE));

  return scene->by_event ? MIN (LOOKAHEAD, room) : room;
}

/* Leaves no more than that blank after the end of the run, while its past is cut off. */
static void
fill_view (ElectorTimeline *self)
{
  ElectorTimelineScene *scene = &self->scene;
  gint64 start = MAX (scene->end + get_lookahead (scene) - elector_timeline_scene_get_span (scene), 0);

  if (self->panned || self->span.high > self->span.low || (double) (scene->start - start) < scene->usec_per_pixel)
    return;
  scene->start = start;
  self->read_length = 0;
}

/* Scrolls no more than it must, so that as much of the past stays in view as can. Returns whether it has. */
static gboolean
reveal_step (ElectorTimeline *self)
{
  ElectorTimelineScene *scene = &self->scene;
  gint64 cursor, ahead;
  const ElectorStoryStep *steps;
  gboolean is_at_end = elector_simulation_get_time (self->simulation) == elector_trace_get_end (get_trace (self))->time;
  gboolean has_moved;
  guint n, index;

  elector_timeline_scene_read (scene, get_trace (self));
  cursor = place_cursor (self);
  steps = elector_story_get_steps (scene->story, &n);
  index = elector_story_find_place (scene->story, cursor);
  ahead = MAX (steps[index].place + get_lookahead (scene), cursor);
  /* A click into the past must not move the view under the pointer. */
  has_moved = (is_at_end || elector_simulation_get_playing (self->simulation))
              && elector_timeline_scene_get_x (scene, ahead) > scene->width && elector_timeline_scene_reveal (scene, ahead, 1, 1);
  return elector_timeline_scene_reveal (scene, cursor, FOLLOW_PLACE, 1.001) || has_moved;
}

/* Moves the view to the cursor, unless the user looks elsewhere. */
static void
reveal_cursor (ElectorTimeline *self)
{
  gboolean playing = elector_simulation_get_playing (self->simulation);
  ElectorTime time = elector_simulation_get_time (self->simulation);

  if (self->span.high > self->span.low)
    return;
  if (self->resting && (count_beats (self) != self->resting_beats
                        || (playing ? time < self->resting_time : time != self->resting_time)))
    stop_resting (self);
  self->resting_time = time;
  if (self->scene.n_nodes == 0 || self->dragging || self->resting || (playing && !self->following))
    return;
  if (self->scene.by_event ? self->scene.story != NULL && reveal_step (self)
                           : elector_timeline_scene_reveal (&self->scene, time, FOLLOW_PLACE, playing ? FOLLOW_PLACE : KEEP_PLACE))
    {
      self->read_length = 0;
      self->panned = FALSE;
    }
}

/* Tells screen readers of the operations, gaps and timeouts in view. */
static void
describe (ElectorTimeline *self, ElectorTrace *trace)
{
  g_autofree char *text = elector_timeline_scene_describe (&self->scene, elector_trace_get_history (trace));

  elector_speech_describe (self, text);
  if (self->speaks && *text != '\0' && elector_speech_is_active ())
    elector_speech_say (self, text);
  self->is_described = TRUE;
  self->speaks = FALSE;
}

/* A step's span of a lesson may not have been played yet. */
static void
show_span (ElectorTimeline *self, ElectorTrace *trace)
{
  ElectorTimelineScene *scene = &self->scene;
  gint64 low = elector_timeline_scene_place_moment (scene, elector_trace_find_time (trace, self->span.low - 1), self->span.low);
  gint64 high = elector_timeline_scene_place_moment (scene, elector_trace_find_time (trace, self->span.high), self->span.high);

  if (scene->by_event)
    {
      low = MAX (low - ELECTOR_STORY_STEP / 2, 0);
      high = MAX (high + ELECTOR_STORY_STEP,
                  low + (gint64) ((scene->width - scene->left) / (ELECTOR_TIMELINE_STEP_WIDTH * scene->text_scale)) * ELECTOR_STORY_STEP);
    }
  scene->end = high;
  elector_timeline_scene_show (scene, low, high - low);
}

/* Returns the pen. With the whole page, or on a slide, its text is as large as the stage's, as far as there is room. */
static ElectorPen *
prepare_pen (ElectorTimeline *self, guint n_nodes, int width, int height)
{
  ElectorPen *pen = elector_view_get_pen (self, NULL);
  GtkWidget *window = GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self)));
  double room = MIN (width / READABLE_WIDTH, height / elector_timeline_scene_get_readable_height (&self->scene, n_nodes));

  if (pen->extents == NULL) /* It is new. */
    self->min_text_scale = pen->text_scale;
  if (pen->extents == NULL || g_hash_table_size (pen->extents) > MAX_EXTENTS)
    {
      g_clear_pointer (&pen->extents, g_hash_table_unref);
      g_clear_pointer (&self->labels, g_array_unref); /* The pen may have another font. */
      elector_pen_cache_extents (pen);
    }
  pen->text_scale = self->min_text_scale;
  /* The diagram of a lesson's step has a size of its own. */
  if (self->maximized
      || (gtk_widget_has_css_class (window, "hall") && !gtk_widget_has_css_class (GTK_WIDGET (self), "in-focus")))
    pen->text_scale = fmax (pen->text_scale, fmin (elector_pen_get_font_size (pen) / ELECTOR_TIMELINE_TEXT_SIZE, room));
  return pen;
}

/* Reads what there is to see now. Returns FALSE if there is nothing. */
static gboolean
update_scene (ElectorTimeline *self)
{
  ElectorTrace *trace = get_trace (self);
  int width = gtk_widget_get_width (GTK_WIDGET (self)), height = gtk_widget_get_height (GTK_WIDGET (self));
  gboolean is_new = self->scene.story == NULL;
  guint n_nodes;

  if (trace == NULL || width <= 0)
    return FALSE;
  n_nodes = elector_trace_get_config (trace)->n_nodes;
  elector_timeline_scene_read (&self->scene, trace);
  if (elector_timeline_scene_fit_text (&self->scene, elector_trace_get_config (trace),
                                       prepare_pen (self, n_nodes, width, height)->text_scale)
      || self->scene.n_nodes != n_nodes || self->scene.width != width || self->scene.height != height
      || (is_new && self->scene.by_event))
    {
      elector_timeline_scene_set_size (&self->scene, n_nodes, width, height);
      self->read_length = 0;
      self->panned = FALSE;
      if (self->resting)
        show_election (self);
      else
        choose_scale (self);
      if (self->scene.by_event)
        elector_timeline_scene_pan (&self->scene, 0);
      if (self->following)
        reveal_cursor (self);
    }
  if (self->opening)
    show_election (self);
  self->opening = FALSE;
  fill_view (self);
  if (self->read_length != elector_trace_get_length (trace) || self->read_time != elector_trace_get_end (trace)->time)
    {
      if (self->span.high > self->span.low)
        show_span (self, trace);
      elector_timeline_scene_update (&self->scene, elector_trace_get_history (trace));
      g_clear_pointer (&self->labels, g_array_unref);
      self->read_length = elector_trace_get_length (trace);
      self->read_time = elector_trace_get_end (trace)->time;
      self->is_described = FALSE;
    }
  self->scene.cursor = place_cursor (self);
  if (!self->is_described && !elector_simulation_get_playing (self->simulation))
    describe (self, trace);
  return TRUE;
}

/* Highlights the messages related to the one under the pointer, or else the message that has just arrived at the
 * cursor. */
static void
paint_related (ElectorTimeline *self, ElectorPen *pen, ElectorTrace *trace)
{
  const ElectorHistory *history = elector_trace_get_history (trace);
  g_autoptr (GArray) arrows = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineArrow));
  g_autoptr (GArray) messages = g_array_copy (self->related);
  guint position = elector_simulation_get_position (self->simulation);

  if (self->scene.choice.hides_messages)
    return;
  if (messages->len == 0 && position > 0 && !elector_simulation_get_playing (self->simulation))
    {
      guint n, event = elector_trace_find_event (trace, position - 1);
      guint32 sent = elector_history_find_sent (history, event);
      const ElectorStoryStep *step =
        elector_story_get_steps (self->scene.story, &n) + elector_story_find_step (self->scene.story, event);

      if (sent != ELECTOR_NO_RECORD && (!self->scene.by_event || (step->position == event && step->kind == ELECTOR_STORY_MESSAGE)))
        g_array_append_val (messages, sent);
    }
  for (guint i = 0; i < messages->len; i++)
    {
      ElectorTimelineArrow arrow = elector_timeline_scene_get_arrow (&self->scene, history,
                                                                     g_array_index (messages, guint32, i));

      g_array_append_val (arrows, arrow);
    }
  elector_timeline_paint_arrows (pen, &self->scene, elector_trace_get_config (trace)->protocol,
                                 (const ElectorTimelineArrow *) (gpointer) arrows->data, arrows->len, TRUE);
}

static void
elector_timeline_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (widget);
  ElectorTrace *trace = get_trace (self);
  ElectorPen *pen;

  if (update_scene (self))
    {
      const ElectorConfig *config = elector_trace_get_config (trace);

      pen = elector_view_get_pen (self, snapshot);
      if (self->labels == NULL)
        self->labels = elector_timeline_place_labels (pen, &self->scene, config);
      elector_timeline_paint_lanes (pen, &self->scene, config);
      if (self->related->len > 0)
        gtk_snapshot_push_opacity (snapshot, PALE);
      elector_timeline_paint_arrows (pen, &self->scene, config->protocol,
                                     (const ElectorTimelineArrow *) (gpointer) self->scene.arrows->data,
                                     self->scene.arrows->len, FALSE);
      if (self->related->len > 0)
        gtk_snapshot_pop (snapshot);
      paint_related (self, pen, trace);
      elector_timeline_paint_cursor (pen, &self->scene);
      elector_timeline_paint_words (pen, &self->scene, config, self->labels);
    }
  gtk_widget_snapshot_child (widget, self->tools, snapshot);
}

/* --- What a screen reader says --- */

static void
update_accessible (ElectorTimeline *self)
{
  ElectorTime time = elector_simulation_get_time (self->simulation);
  g_autofree char *clock = elector_format_seconds (time);
  g_autofree char *headline = elector_state_format_headline (elector_simulation_get_state (self->simulation));
  /* Translators: a time, and who is in charge then */
  g_autofree char *text = g_strdup_printf (_("%s: %s"), clock, headline);
  /* Translators: the name of the diagram, then a time and who is in charge then */
  g_autofree char *label = g_strdup_printf (_("Diagram, %s"), text);

  if (time == self->told_time)
    return;
  self->told_time = time;
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, label,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_NOW, (double) time / ELECTOR_SEC,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_MAX,
                                  (double) elector_trace_get_end (get_trace (self))->time / ELECTOR_SEC,
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_TEXT, text, -1);
}

/* --- Time --- */

/* Without the stage, it is the diagram that advances the run in each frame. */
static gboolean
needs_tick (ElectorTimeline *self)
{
  return self->maximized && self->simulation != NULL && gtk_widget_get_mapped (GTK_WIDGET (self))
         && elector_simulation_get_playing (self->simulation) && !elector_simulation_get_low_power (self->simulation);
}

static gboolean
tick_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (widget);

  if (needs_tick (self))
    elector_simulation_tick (self->simulation);
  else
    self->tick_id = 0;
  return self->tick_id != 0;
}

static void
elector_timeline_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (view);

  if (!elector_simulation_get_playing (simulation))
    update_accessible (self);
  if (self->tick_id == 0 && needs_tick (self))
    self->tick_id = gtk_widget_add_tick_callback (GTK_WIDGET (self), tick_cb, NULL, NULL);
  reveal_cursor (self);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
cancel_cb (ElectorTimeline *self)
{
  self->drag = DRAG_NOTHING;
  self->dragging = FALSE;
}

static void
playing_cb (ElectorTimeline *self)
{
  self->following = TRUE;
  self->resting_time = elector_simulation_get_time (self->simulation);
  if (elector_simulation_get_playing (self->simulation))
    stop_resting (self);
}

static void
visible_cb (ElectorTimeline *self)
{
  stop_resting (self);
  self->opening = gtk_widget_get_visible (GTK_WIDGET (self));
  if (self->maximized && !self->opening)
    g_object_set (self, "maximized", FALSE, NULL);
}

/* Another axis has its own scale, and opens on the last election. */
static void
update_axis (ElectorTimeline *self)
{
  if (self->simulation == NULL || !elector_timeline_scene_choose_axis (&self->scene, get_trace (self)))
    return;
  self->zoomed = self->resting = FALSE;
  self->following = TRUE;
  self->opening = !elector_simulation_get_playing (self->simulation) && self->span.high == self->span.low;
  self->scene.height = 0; /* The rows are divided anew. */
  self->read_length = 0;
  g_array_set_size (self->related, 0);
  choose_scale (self);
  g_object_notify (G_OBJECT (self), "to-scale");
}

static void
trace_cb (ElectorTimeline *self)
{
  g_array_set_size (self->related, 0);
  elector_timeline_scene_forget (&self->scene);
  self->resting = FALSE;
  update_axis (self);
  choose_scale (self);
  self->read_length = 0;
  self->told_time = -1;
  if (self->scene.n_nodes == 0 || self->scene.by_event) /* The places are read when it is drawn. */
    return;
  self->scene.end = elector_trace_get_end (get_trace (self))->time;
  elector_timeline_scene_pan (&self->scene, 0);
}

static void
elector_timeline_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (view);

  self->simulation = simulation;
  self->resting = FALSE;
  cancel_cb (self);
  g_array_set_size (self->related, 0);
  gtk_widget_queue_draw (GTK_WIDGET (self));
  self->scene.story = NULL;
  if (simulation == NULL)
    return;
  trace_cb (self);
  g_signal_connect_object (simulation, "notify::playing", G_CALLBACK (playing_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (simulation, "notify::trace", G_CALLBACK (trace_cb), self, G_CONNECT_SWAPPED);
}

/* Called when the user has moved the view. The view follows the cursor only if the cursor is still visible. */
static void
view_changed (ElectorTimeline *self)
{
  double x = 0;

  if (self->simulation != NULL)
    x = get_cursor_x (self);
  self->following = x >= self->scene.left && x <= self->scene.width;
  self->panned = TRUE;
  self->resting = FALSE;
  self->span = (ElectorRange) { 0 };
  self->read_length = 0;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* --- The pointer --- */

/* Highlights a message, its causes and its effects; or none. */
static void
relate (ElectorTimeline *self, guint sent)
{
  const ElectorHistory *history = elector_trace_get_history (get_trace (self));

  if (self->related->len == 0 ? sent == ELECTOR_NO_RECORD : g_array_index (self->related, guint32, 0) == sent)
    return;
  g_array_set_size (self->related, 0);
  if (sent != ELECTOR_NO_RECORD)
    {
      guint32 position = sent;
      g_autoptr (GArray) effects = g_array_new (FALSE, FALSE, sizeof (guint32));

      g_array_append_val (self->related, position);
      elector_history_add_causes (history, sent, self->related, MAX_RELATED);
      elector_history_add_effects (history, sent, effects, MAX_RELATED);
      g_array_append_vals (self->related, effects->data, effects->len);
    }
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static gboolean
is_at_cursor (ElectorTimeline *self, double x, double y)
{
  return y < self->scene.ruler_bottom || fabs (x - get_cursor_x (self)) <= CURSOR_REACH;
}

/* Puts the cursor to x; never behind what is recorded, which only playing adds to. */
static void
drag_cursor (ElectorTimeline *self, double x)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  ElectorTime time = elector_timeline_scene_get_time (&self->scene, CLAMP (x, self->scene.left, self->scene.width));
  guint step = elector_timeline_scene_find_step (&self->scene, CLAMP (x, self->scene.left, self->scene.width));

  if (step != ELECTOR_NO_RECORD)
    elector_simulation_seek (self->simulation, step + 1);
  else
    elector_simulation_seek_time (self->simulation, CLAMP (time, 0, elector_trace_get_end (trace)->time));
}

static void
begin_cb (ElectorTimeline *self, double x, double y, GtkGesture *gesture)
{
  ElectorTimelineHit hit;

  cancel_cb (self);
  self->dragged = 0;
  self->press = (ElectorPoint) { x, y };
  if (self->simulation == NULL || gtk_widget_pick (GTK_WIDGET (self), x, y, GTK_PICK_DEFAULT) != GTK_WIDGET (self))
    {
      gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_DENIED); /* it is a button's */
      return;
    }
  gtk_widget_grab_focus (GTK_WIDGET (self));
  self->following = self->following && !self->resting; /* The view must not move under the pointer. */
  self->resting = FALSE;
  gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_CLAIMED);
  hit = elector_timeline_scene_hit (&self->scene, x, y);
  self->drag = DRAG_VIEW;
  if (!elector_timeline_hit_is_event (&hit) && is_at_cursor (self, x, y))
    {
      self->drag = DRAG_CURSOR;
      self->dragging = TRUE;
      if (y < self->scene.ruler_bottom)
        drag_cursor (self, x);
    }
}

static void
update_cb (ElectorTimeline *self, double dx, double dy)
{
  if (self->drag == DRAG_NOTHING || self->simulation == NULL)
    return;
  self->dragging = self->dragging || fabs (dx) > DRAG_DISTANCE;
  if (self->drag == DRAG_CURSOR)
    {
      if (fabs (dx) > 0)
        drag_cursor (self, self->press.x + dx);
    }
  else if (self->dragging)
    {
      elector_timeline_scene_pan (&self->scene, self->dragged - dx);
      self->dragged = dx;
      view_changed (self);
    }
}

/* Goes to what was clicked. */
static void
go (ElectorTimeline *self, double x, double y)
{
  ElectorTimelineHit hit = elector_timeline_scene_hit (&self->scene, x, y);
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);

  if (elector_timeline_hit_is_event (&hit) && hit.position < elector_trace_get_length (trace))
    elector_simulation_seek (self->simulation, hit.position + 1);
  else if (x >= self->scene.left)
    drag_cursor (self, x);
}

static void
end_cb (ElectorTimeline *self, double dx, double dy)
{
  if (self->drag == DRAG_VIEW && !self->dragging && self->simulation != NULL)
    go (self, self->press.x, self->press.y);
  cancel_cb (self);
}

static gboolean
scroll_cb (ElectorTimeline *self, double dx, double dy, GtkEventControllerScroll *controller)
{
  GdkModifierType state = gtk_event_controller_get_current_event_state (GTK_EVENT_CONTROLLER (controller));

  self->zoomed |= (state & GDK_CONTROL_MASK) != 0;
  if ((state & GDK_CONTROL_MASK) != 0)
    elector_timeline_scene_zoom (&self->scene, self->pointer_x, pow (WHEEL_ZOOM, -dy));
  else
    elector_timeline_scene_pan (&self->scene, (dx + dy) * WHEEL_DISTANCE);
  view_changed (self);
  return GDK_EVENT_STOP;
}

static void
pinch_begin_cb (ElectorTimeline *self)
{
  self->pinch_scale = 1;
}

static void
pinch_cb (ElectorTimeline *self, double scale, GtkGesture *gesture)
{
  double x, y;

  if (!gtk_gesture_get_bounding_box_center (gesture, &x, &y) || scale <= 0)
    return;
  elector_timeline_scene_zoom (&self->scene, x, scale / self->pinch_scale);
  self->pinch_scale = scale;
  self->zoomed = TRUE;
  view_changed (self);
}

static void
motion_cb (ElectorTimeline *self, double x, double y)
{
  ElectorTimelineHit hit;
  const char *shape = NULL;

  self->pointer_x = x;
  if (self->dragging || self->simulation == NULL)
    return;
  hit = elector_timeline_scene_hit (&self->scene, x, y);
  if (elector_timeline_hit_is_event (&hit))
    shape = "pointer";
  else if (is_at_cursor (self, x, y))
    shape = "ew-resize";
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), shape);
  relate (self,
                           hit.kind == ELECTOR_TIMELINE_HIT_ARROW
                             ? g_array_index (self->scene.arrows, ElectorTimelineArrow, hit.index).sent
                             : ELECTOR_NO_RECORD);
}

static void
leave_cb (ElectorTimeline *self)
{
  if (self->simulation != NULL)
    relate (self, ELECTOR_NO_RECORD);
}

static gboolean
tooltip_cb (ElectorTimeline *self, int x, int y, gboolean keyboard, GtkTooltip *tooltip)
{
  ElectorTimelineHit hit;
  g_autofree char *text = NULL;

  if (keyboard || self->dragging || !update_scene (self)
      || gtk_widget_pick (GTK_WIDGET (self), x, y, GTK_PICK_DEFAULT) != GTK_WIDGET (self))
    return FALSE;
  hit = elector_timeline_scene_hit (&self->scene, x, y);
  text = elector_timeline_hit_format (&hit, &self->scene, elector_trace_get_history (get_trace (self)), x);
  if (text == NULL)
    return FALSE;
  gtk_tooltip_set_text (tooltip, text);
  gtk_tooltip_set_tip_area (tooltip, &(GdkRectangle) { x - 4, y - 4, 8, 8 });
  return TRUE;
}

/* --- Actions --- */

/* Zooms in or out where the cursor is, or around the middle. */
static void
zoom_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (widget);
  double x;

  if (self->simulation == NULL)
    return;
  x = get_cursor_x (self);
  if (x < self->scene.left || x > self->scene.width)
    x = (self->scene.left + self->scene.width) / 2;
  elector_timeline_scene_zoom (&self->scene, x, g_str_equal (name, "timeline.zoom-in") ? ZOOM_STEP : 1 / ZOOM_STEP);
  self->zoomed = TRUE;
  self->speaks = TRUE;
  view_changed (self);
}

static void
fit_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (widget);

  if (self->simulation == NULL)
    return;
  elector_timeline_scene_read (&self->scene, get_trace (self));
  elector_timeline_scene_fit (&self->scene, self->scene.end);
  self->zoomed = TRUE;
  self->speaks = TRUE;
  view_changed (self);
}

static void
page_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (widget);

  elector_timeline_scene_pan (&self->scene,
                              g_variant_get_int32 (parameter) * (self->scene.width - self->scene.left) / 2);
  self->speaks = TRUE;
  view_changed (self);
}

static void
install_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "timeline.zoom-in", NULL, zoom_action);
  gtk_widget_class_install_action (klass, "timeline.zoom-out", NULL, zoom_action);
  gtk_widget_class_install_action (klass, "timeline.fit", NULL, fit_action);
  gtk_widget_class_install_action (klass, "timeline.page", "i", page_action);
  gtk_widget_class_install_property_action (klass, "timeline.messages", "messages");
  gtk_widget_class_install_property_action (klass, "timeline.to-scale", "to-scale");
  gtk_widget_class_install_property_action (klass, "timeline.maximize", "maximized");
  gtk_widget_class_add_binding_action (klass, GDK_KEY_a, 0, "timeline.to-scale", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_m, 0, "timeline.messages", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_plus, 0, "timeline.zoom-in", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_KP_Add, 0, "timeline.zoom-in", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_equal, 0, "timeline.zoom-in", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_minus, 0, "timeline.zoom-out", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_KP_Subtract, 0, "timeline.zoom-out", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_0, 0, "timeline.fit", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_KP_0, 0, "timeline.fit", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Page_Up, GDK_SHIFT_MASK, "timeline.page", "i", -1);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Page_Down, GDK_SHIFT_MASK, "timeline.page", "i", 1);
}

/* --- The widget --- */

/* Larger text needs a higher diagram. */
static void
elector_timeline_restyled (ElectorView *view)
{
  double enlargement = elector_get_text_scale (GTK_WIDGET (view)) - 1;

  gtk_widget_set_size_request (GTK_WIDGET (view), MIN_WIDTH, MIN_HEIGHT + (int) (enlargement * HEIGHT_FOR_TEXT));
}

static void
elector_timeline_get_property (GObject *object, guint id, GValue *value, GParamSpec *pspec)
{
  const ElectorTimelineScene *scene = &ELECTOR_TIMELINE (object)->scene;

  if (id == PROP_AXIS)
    g_value_set_string (value, elector_timeline_axis_ids[scene->choice.axis]);
  else if (id == PROP_MAXIMIZED)
    g_value_set_boolean (value, ELECTOR_TIMELINE (object)->maximized);
  else
    g_value_set_boolean (value, id == PROP_MESSAGES ? !scene->choice.hides_messages : !scene->by_event);
}

/* Switching back to the run's default axis gives up the choice, so that a lock is again drawn to scale. */
static void
set_to_scale (ElectorTimeline *self, gboolean to_scale)
{
  ElectorTimelineAxis axis = to_scale ? ELECTOR_TIMELINE_TO_SCALE : ELECTOR_TIMELINE_BY_EVENT;

  self->scene.choice.axis = ELECTOR_TIMELINE_DEFAULT_AXIS;
  if (self->simulation == NULL || elector_timeline_choice_get_axis (&self->scene.choice, get_trace (self)) != axis)
    self->scene.choice.axis = axis;
  self->speaks = TRUE;
  g_object_notify (G_OBJECT (self), "axis");
}

static void
elector_timeline_set_property (GObject *object, guint id, const GValue *value, GParamSpec *pspec)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (object);

  if (id == PROP_MESSAGES)
    self->scene.choice.hides_messages = !g_value_get_boolean (value);
  else if (id == PROP_AXIS)
    self->scene.choice.axis = elector_timeline_find_axis (g_value_get_string (value));
  else if (id == PROP_MAXIMIZED)
    self->maximized = g_value_get_boolean (value);
  else
    set_to_scale (self, g_value_get_boolean (value));
  update_axis (self);
  g_array_set_size (self->related, 0);
  self->read_length = 0;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
elector_timeline_finalize (GObject *object)
{
  ElectorTimeline *self = ELECTOR_TIMELINE (object);

  g_clear_pointer (&self->related, g_array_unref);
  g_clear_pointer (&self->labels, g_array_unref);
  elector_timeline_scene_clear (&self->scene);
  G_OBJECT_CLASS (elector_timeline_parent_class)->finalize (object);
}

static void
elector_timeline_class_init (ElectorTimelineClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_timeline_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_timeline_changed;
  ELECTOR_VIEW_CLASS (klass)->restyled = elector_timeline_restyled;
  object_class->finalize = elector_timeline_finalize;
  object_class->get_property = elector_timeline_get_property;
  object_class->set_property = elector_timeline_set_property;
  widget_class->snapshot = elector_timeline_snapshot;

  g_object_class_install_property (
    object_class, PROP_MESSAGES,
    g_param_spec_boolean ("messages", NULL, NULL, TRUE, G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS));
  g_object_class_install_property (
    object_class, PROP_AXIS, g_param_spec_string ("axis", NULL, NULL, "default", G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS));
  g_object_class_install_property (
    object_class, PROP_TO_SCALE,
    g_param_spec_boolean ("to-scale", NULL, NULL, TRUE, G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS));
  g_object_class_install_property (
    object_class, PROP_MAXIMIZED,
    g_param_spec_boolean ("maximized", NULL, NULL, FALSE, G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS));
  install_actions (widget_class);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-timeline.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorTimeline, tools);
  ELECTOR_BIND_CALLBACKS (widget_class, begin_cb, cancel_cb, end_cb, leave_cb, motion_cb, pinch_begin_cb, pinch_cb,
                          scroll_cb, tooltip_cb, update_cb);
  gtk_widget_class_set_css_name (widget_class, "electortimeline");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_SLIDER);
}

static void
elector_timeline_init (ElectorTimeline *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_widget_set_direction (self->tools, GTK_TEXT_DIR_LTR); /* at the end of time */
  self->related = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->following = TRUE;
  g_signal_connect (self, "notify::visible", G_CALLBACK (visible_cb), NULL);
  elector_timeline_scene_init (&self->scene);
  elector_timeline_restyled (ELECTOR_VIEW (self));
}

/* Returns the geometry of the last frame. Borrowed. */
const ElectorTimelineScene *
elector_timeline_get_scene (ElectorTimeline *self)
{
  return &self->scene;
}

/* Keeps a span of time in view until the user moves it, with the timers and messages of choice. Without a span, the view
 * follows the cursor again; without a choice, it shows the messages and the timers in focus. */
void
elector_timeline_show_span (ElectorTimeline *self, const ElectorRange *span, const ElectorTimelineChoice *choice)
{
  self->span = span != NULL ? *span : (ElectorRange) { 0 };
  self->scene.choice = choice != NULL ? *choice : (ElectorTimelineChoice) { 0 };
  self->resting = FALSE;
  self->following = TRUE;
  g_object_set (self, "messages", !self->scene.choice.hides_messages, NULL);
  if (self->simulation != NULL)
    choose_scale (self);
  elector_view_queue_update (self);
}
