/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/paper-run.h"

#include "base/units.h"
#include "core/node-text.h"
#include "core/stores.h"
#include "outlook/header.h"
#include "scene/focus-paint.h"
#include "scene/log-paint.h"
#include "scene/resource-scene.h"
#include "scene/stage-paint.h"
#include "scene/timeline-scene.h"
#include "script/script.h"
#include "session/description.h"
#include "trace/history.h"
#include "trace/node-labels.h"
#include "trace/quantity.h"

#include <glib/gi18n-lib.h>

/* The width of the lanes depends on how much time they show, within these limits. */
#define USEC_PER_POINT 2500.0
#define LANES_WIDTH_MIN 680.0
#define LANES_WIDTH_MAX 1100.0
#define LANES_WIDTH_MAX_BY_EVENT 1152.0

/* Between the rows into which a timeline wraps. */
#define ROW_GAP 22.0

/* A narrower picture, in multiples of the font size, is a thumbnail without the log grid. */
#define GRID_MIN_WIDTH 15.0

/* A smaller picture of the nodes is a thumbnail without labels. */
#define LABELS_MIN_SIZE 222.0

/* An id of two digits then has 12 pixels. */
#define PHONE_MESSAGE_SIZE 22.0
#define PHONE_LABELS_MAX 6

/* The text alternative of a timeline lists at most this many key events. */
#define MAX_DESCRIBED_EVENTS 100u

/* The legend: the width of a sign, where its word begins; the gap between two of them; and the sizes of signs. */
#define SIGN_ROOM 22.0
#define SIGN_PITCH 17.0 /* of several that share a word */
#define ENTRY_GAP 16.0
#define MESSAGE_SIZE 14.0
#define MARK_SIZE 13.0
#define NODE_RADIUS 7.0

/* Returns "Bully, 5 nodes, seed 1", translated. */
char *
elector_paper_format_caption (ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autofree char *seed = g_strdup_printf ("%" G_GUINT64_FORMAT, elector_scenario_get_seed (scenario));

  /* Translators: an algorithm, how many nodes, a number */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s, %u node, seed %s", "%s, %u nodes, seed %s",
                                       config->n_nodes),
                          _(config->protocol->name), config->n_nodes, seed);
}

/* The title of the scenario, or the caption if it has none. */
char *
elector_paper_format_title (ElectorScenario *scenario)
{
  const char *title = elector_scenario_get_title (scenario);

  return title != NULL ? g_strdup (title) : elector_paper_format_caption (scenario);
}

/* --- The legend --- */

/* The signs and their words, in rows from left to right. */
typedef struct
{
  ElectorPen *pen;
  double left;
  double right;
  double x; /* where the next sign goes */
  double y; /* the middle of its row */
} Legend;

/* Adds signs that share a word, which is translated. */
static void
add_signs (Legend *self, const ElectorSign *signs, guint n_signs, const char *word)
{
  const ElectorInk ink = { 10 * self->pen->text_scale, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
  double room = SIGN_ROOM + (n_signs - 1) * SIGN_PITCH;
  double width = room + elector_pen_measure (self->pen, word, &ink, NULL);

  if (self->x > self->left && self->x + width > self->right)
    {
      self->x = self->left;
      self->y += ELECTOR_PAPER_LEGEND_HEIGHT;
    }
  for (guint i = 0; i < n_signs; i++)
    self->pen->sign (self->pen, &signs[i], self->x + SIGN_ROOM / 2 - 2 + i * SIGN_PITCH,
                     self->y + (signs[i].mark == ELECTOR_MARK_CROWN ? 2 : 0));
  elector_pen_write (self->pen, word, &ink, self->x + room, self->y, 0, G_MAXDOUBLE);
  self->x += width + ENTRY_GAP;
}

static void
add_sign (Legend *self, ElectorSign sign, const char *word)
{
  add_signs (self, &sign, 1, word);
}

/* Names each type of message once, with its signs for what is in meanings[type]: bit k stands for ElectorMeaning k, or
 * OTHER for what the type says. */
static void
add_messages (Legend *self, const ElectorProtocol *protocol, const guint8 *meanings)
{
  for (guint i = 0; i < protocol->messages.length; i++)
    {
      ElectorSign signs[ELECTOR_N_MEANINGS];
      guint n = 0;

      for (guint meaning = 0; meaning < ELECTOR_N_MEANINGS; meaning++)
        if ((meanings[i] >> meaning & 1) != 0)
          signs[n++] = meaning == ELECTOR_MEANING_OTHER
                         ? elector_sign_for_message (protocol, i, protocol->read_flag != 0 ? protocol->read_flag : ELECTOR_ALL_FLAGS,
                                                     MESSAGE_SIZE)
                         : elector_sign_for_meaning ((ElectorMeaning) meaning, MESSAGE_SIZE);
      if (n > 0)
        add_signs (self, signs, n, elector_protocol_get_message_name (protocol, i));
    }
}

/* --- The stage --- */

/* Returns the text alternative of a stage. grid may be NULL; it adds what happened to the entries. */
char *
elector_paper_describe_stage (const ElectorState *state, const ElectorLogGrid *grid)
{
  g_autofree char *nodes = elector_describe_state (state, NULL);
  g_autofree char *logs = grid != NULL ? elector_log_grid_describe (grid) : NULL;

  return g_strjoin ("\n", nodes, logs, NULL);
}

/* Adds the signs that occur in a state. Returns whether any of them is new. */
gboolean
elector_stage_signs_add (ElectorStageSigns *self, const ElectorState *state)
{
  ElectorStageSigns before = *self;

  for (guint i = 0; i < state->config->n_nodes; i++)
    if (state->nodes[i].status.condition == ELECTOR_CONDITION_UP && elector_config_is_server (state->config, i + 1))
      self->has_server = TRUE;
    else if (state->nodes[i].status.condition == ELECTOR_CONDITION_UP
             && elector_state_read_node_values (state, i + 1).is_beaten)
      self->has_beaten = TRUE;
    else if (state->nodes[i].status.condition == ELECTOR_CONDITION_UP)
      self->roles[state->nodes[i].status.role] = TRUE;
    else if (state->nodes[i].status.failed)
      self->has_failed = TRUE;
    else
      self->conditions[state->nodes[i].status.condition] = TRUE;
  for (guint i = 0; i < state->n_flights; i++)
    if (state->flights[i].from != ELECTOR_NO_NODE)
      self->meanings[state->flights[i].type] |= (guint8) (1 << state->flights[i].meaning);
  return memcmp (&before, self, sizeof before) != 0;
}

/* Paints the signs of the roles and messages that occur in any of the states, in rows between left and right; y is the
 * middle of the first row. Returns that of the last one. */
double
elector_paper_paint_stage_legend (ElectorPen *pen, const ElectorState *states, guint n_states, double left,
                                  double right, double y)
{
  ElectorStageSigns signs = { 0 };
  Legend legend = { pen, left, right, left, y };
  const char *server = NULL;

  for (guint i = 0; i < n_states; i++)
    elector_stage_signs_add (&signs, &states[i]);
  for (guint i = 0; i < states->config->n_nodes && signs.has_server; i++)
    if (elector_config_is_server (states->config, i + 1))
      server = elector_node_label_get_legend (states->config, i + 1, ELECTOR_ROLE_FOLLOWER);
  for (guint i = ELECTOR_N_ROLES; i > 0; i--)
    if (signs.roles[i - 1])
      add_sign (&legend, elector_sign_for_node (i - 1, ELECTOR_CONDITION_UP, FALSE, NODE_RADIUS),
                elector_node_label_get_legend (states->config, 0, i - 1));
  if (signs.has_beaten)
    add_sign (&legend, elector_sign_for_beaten_node (ELECTOR_CONDITION_UP, NODE_RADIUS), _("Beaten candidate"));
  if (server != NULL)
    add_sign (&legend, elector_sign_for_server (ELECTOR_CONDITION_UP, NODE_RADIUS), server);
  for (guint i = 0; i < ELECTOR_N_CONDITIONS; i++)
    if (signs.conditions[i])
      add_sign (&legend, elector_sign_for_node (ELECTOR_ROLE_FOLLOWER, i, FALSE, NODE_RADIUS),
                elector_condition_to_text (i));
  if (signs.has_failed)
    add_sign (&legend, elector_sign_for_failed_node (NODE_RADIUS), _("Stopped by an error"));
  add_messages (&legend, states->config->protocol, signs.meanings);
  return legend.y;
}

static void
paint_nodes (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state, const ElectorFocus *focus)
{
  guint32 newest_term = elector_state_get_newest_term (state);

  for (guint i = 0; i < scene->n_nodes; i++)
    {
      ElectorStageNode picture;

      elector_stage_node_read (&picture, state, focus, newest_term, (ElectorNodeId) (i + 1));
      elector_stage_paint_node (pen, &picture, elector_stage_scene_get_label (scene, &state->nodes[i].status, i + 1),
                                scene->node_radius, elector_pen_snap (pen, scene->nodes[i].x),
                                elector_pen_snap (pen, scene->nodes[i].y));
    }
}

typedef struct
{
  const ElectorStageScene *scene;
  const ElectorState *state;
  const ElectorFocus *focus;
} Links;

static void
draw_links (cairo_t *cr, const ElectorPalette *palette, gconstpointer data)
{
  const Links *self = data;

  elector_stage_links_paint (cr, self->scene, self->state, palette);
  elector_focus_draw_majorities (self->focus, cr, self->scene, palette);
}

void
elector_stage_cache_clear (ElectorStageCache *self)
{
  if (self->scene.n_nodes > 0)
    elector_stage_scene_clear (&self->scene);
  *self = (ElectorStageCache) { 0 };
}

/* Paints a stage without its logs. On a phone, a ring or a large cluster leaves the room of labels to its messages. */
void
elector_paper_paint_cluster (ElectorPen *pen, ElectorStageCache *cache, const ElectorState *state,
                             const ElectorFocus *focus, ElectorTime time, ElectorPoint size, ElectorStageRoom room)
{
  ElectorStageScene *scene = &cache->scene;
  guint faults = elector_stage_hash_faults (state, focus);

  if (scene->n_nodes == 0 || cache->faults != faults)
    {
      ElectorStageLabelSize label = { 0 };
      gboolean is_crowded = elector_protocol_is_ring (state->config->protocol) || state->config->n_nodes > PHONE_LABELS_MAX;

      if (room == ELECTOR_STAGE_PHONE ? !is_crowded : MIN (size.x, size.y) >= LABELS_MIN_SIZE)
        label = elector_stage_measure_label (pen, state->config, FALSE, room != ELECTOR_STAGE_ROOMY);
      elector_stage_cache_clear (cache);
      elector_stage_scene_init_for (scene, state->config, size.x, size.y, label);
      elector_stage_zones_arrange (scene, state, pen);
      scene->min_message_size = room == ELECTOR_STAGE_PHONE ? PHONE_MESSAGE_SIZE : 0;
      cache->faults = faults;
    }
  pen->draw (pen, draw_links, &(Links) { scene, state, focus }, size, &cache->links);
  elector_focus_paint_halos (focus, pen, scene);
  elector_stage_paint_timers (pen, scene, state, focus, time);
  elector_stage_paint_messages (pen, scene, state, focus, time, FALSE);
  elector_stage_zones_write (pen, scene, state->config, focus);
  elector_stage_paint_x_counts (pen, scene, state, focus);
  paint_nodes (pen, scene, state, focus);
}

/* Paints the nodes, the links and the messages under way. state: of the run at that time. grid: its logs, or NULL.
 * focus may be NULL. The upper left corner is the origin. */
void
elector_paper_paint_focus (ElectorPen *pen, const ElectorState *state, const ElectorLogGrid *grid,
                           const ElectorFocus *focus, ElectorTime time, double width, double height)
{
  double font_size = elector_pen_get_font_size (pen);
  ElectorPoint size = { width, height };
  g_auto (ElectorStageCache) cache = { 0 };

  if (width < GRID_MIN_WIDTH * font_size)
    grid = NULL;
  if (grid != NULL)
    {
      ElectorBox area = elector_log_layout_split_stage (state->config->n_nodes, focus, FALSE, font_size, &size);

      elector_log_grid_paint (grid, pen, font_size, area.x, area.y, area.width, area.height);
    }
  elector_paper_paint_cluster (pen, &cache, state, focus, time, size, grid != NULL ? ELECTOR_STAGE_SHARED : ELECTOR_STAGE_ROOMY);
}

/* The same with the focus on a key event, if there is one and messages are sent in it. */
void
elector_paper_paint_stage (ElectorPen *pen, const ElectorState *state, const ElectorLogGrid *grid,
                           const ElectorBeat *beat, ElectorTime time, double width, double height)
{
  ElectorFocus focus = { 0 };

  if (beat != NULL)
    elector_focus_set_beat (&focus, beat, NULL, state, 0);
  elector_paper_paint_focus (pen, state, grid, beat != NULL && beat->messages != NULL ? &focus : NULL, time, width,
                             height);
}

/* Paints a thumbnail of a small cluster whose only labels are the nodes' values of x. */
void
elector_paper_paint_copies (ElectorPen *pen, const ElectorState *state, gboolean has_messages, double width, double height)
{
  const ElectorFocus focus = { .hidden = ELECTOR_HIDE_TIMEOUTS | ELECTOR_HIDE_LABELS
                                         | (has_messages ? 0 : ELECTOR_HIDE_FLIGHTS) };
  const ElectorInk ink = { 0, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  g_auto (ElectorStageCache) cache = { 0 };
  double line;

  elector_pen_measure (pen, "", &ink, &line);
  elector_paper_paint_cluster (pen, &cache, state, &focus, state->time, (ElectorPoint) { width, height - line / 2 },
                               ELECTOR_STAGE_ROOMY);
  for (guint i = 0; i < cache.scene.n_nodes; i++)
    {
      guint32 x = elector_state_get_x (state, (ElectorNodeId) (i + 1));
      g_autofree char *text = x != ELECTOR_VALUE_UNKNOWN ? g_strdup_printf ("x = %u", x) : g_strdup ("");
      ElectorPoint node = cache.scene.nodes[i];
      double distance = cache.scene.node_radius + line / 3;

      /* The first node is at the top, with links below it and perhaps a crown above it. */
      if (i == 0)
        elector_pen_write (pen, text, &ink, node.x + distance, node.y, 0, width);
      else
        elector_pen_write (pen, text, &ink, node.x, node.y + distance + line / 3, 0.5, width);
    }
}

/* --- The timeline --- */

/* Returns the text alternative of the lanes: their key events, gaps and timeouts, and where things stand at their end.
 * end: the state then. */
char *
elector_paper_describe_lanes (const ElectorTimelineScene *scene, ElectorTrace *trace, const ElectorState *end)
{
  guint first, n = elector_hand_out_find_beats (trace, elector_timeline_scene_get_time (scene, scene->left),
                                                end->time, &first);
  g_autofree char *timeouts = elector_timeline_scene_describe (scene, elector_trace_get_history (trace));
  g_autofree char *standing = elector_describe_standing (end, NULL), *until = elector_format_seconds (end->time);
  GString *text = g_string_new (scene->client.n_tracks > 0
                                  ? _("A space-time diagram with a lane for the client and for each node.")
                                  : _("A space-time diagram with a lane for each node."));

  for (guint i = 0; i < MIN (n, MAX_DESCRIBED_EVENTS); i++)
    {
      const ElectorBeat *beat = elector_beats_get (elector_trace_get_beats (trace), first + i);
      g_autofree char *time = elector_format_seconds (beat->time);

      g_string_append_printf (g_string_append_c (text, '\n'), _("%s: %s"), time,
                              elector_beat_get_sentence (beat, end->config));
    }
  if (n > MAX_DESCRIBED_EVENTS)
    g_string_append_printf (g_string_append_c (text, '\n'), _("%u of %u key events"), MAX_DESCRIBED_EVENTS, n);
  if (*timeouts != '\0')
    g_string_append_printf (text, "\n%s", timeouts);
  g_string_append_printf (g_string_append_c (text, '\n'), _("%s: %s"), until, standing);
  return g_string_free (text, FALSE);
}

/* What the rows of a timeline show without a label. */
typedef struct
{
  guint64 drawn; /* bit i: messages of type i */
  guint64 named;
  gboolean marks[ELECTOR_N_MARKS];
  gboolean has_canceled_timer;
  gboolean has_bare_expiry;
  gboolean has_wait;
  gboolean has_cut;
  gboolean client[ELECTOR_TIMELINE_N_CLIENT_SIGNS];
} Unlabeled;

static void
note_client (const ElectorTimelineScene *scene, Unlabeled *seen)
{
  static const ElectorTimelineClientSign signs[] = { [ELECTOR_STORY_WAITING] = ELECTOR_TIMELINE_SIGN_WAITING,
                                                     [ELECTOR_STORY_ANSWERED] = ELECTOR_TIMELINE_SIGN_ANSWERED,
                                                     [ELECTOR_STORY_REFUSED] = ELECTOR_TIMELINE_SIGN_REFUSED,
                                                     [ELECTOR_STORY_UNCONFIRMED] = ELECTOR_TIMELINE_SIGN_REFUSED };

  for (guint i = 0; i < scene->bars->len; i++)
    seen->client[signs[g_array_index (scene->bars, ElectorTimelineBar, i).outcome]] = TRUE;
  seen->client[ELECTOR_TIMELINE_SIGN_CONFLICT] |= scene->links->len > 0;
  seen->client[ELECTOR_TIMELINE_SIGN_FOLD] |= scene->folds->len > 0;
}

static void
paint_row (ElectorPen *pen, const ElectorTimelineScene *scene, const ElectorConfig *config, Unlabeled *seen)
{
  g_autoptr (GArray) labels = elector_timeline_place_labels (pen, scene, config);
  guint n_timeouts = 0;

  elector_timeline_paint (pen, scene, config, labels);
  for (guint i = 0; i < labels->len; i++)
    {
      const ElectorTimelineLabel *label = &g_array_index (labels, ElectorTimelineLabel, i);

      seen->named |= (guint64) label->names_type << label->type;
      seen->marks[ELECTOR_MARK_FAULT] |= label->kind == ELECTOR_TIMELINE_LABEL_FAULT && label->text[0] == '\0';
      n_timeouts += label->kind == ELECTOR_TIMELINE_LABEL_TIMER;
    }
  for (guint i = 0; i < scene->marks->len; i++)
    if (g_array_index (scene->marks, ElectorTimelineMark, i).kind != ELECTOR_MARK_FAULT)
      seen->marks[g_array_index (scene->marks, ElectorTimelineMark, i).kind] = TRUE;
  for (guint i = 0; i < scene->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (scene->arrows, ElectorTimelineArrow, i);

      seen->drawn |= G_GUINT64_CONSTANT (1) << arrow->type;
      seen->marks[ELECTOR_MARK_LOST] |= arrow->fate == ELECTOR_TIMELINE_LOST && !arrow->faint;
    }
  for (guint i = 0; i < scene->timers->len; i++)
    if (g_array_index (scene->timers, ElectorTimelineTimer, i).run.fate != ELECTOR_TIMER_EXPIRED)
      seen->has_canceled_timer = TRUE;
    else
      seen->has_bare_expiry |= !scene->by_event || n_timeouts < scene->timers->len;
  for (guint i = 0; i < scene->barriers->len; i++)
    seen->has_cut |= g_array_index (scene->barriers, ElectorTimelineBarrier, i).kind == ELECTOR_TIMELINE_CUT;
  seen->has_wait |= scene->waits->len > 0;
  note_client (scene, seen);
}

static void
add_unlabeled (Legend *legend, const Unlabeled *seen, const ElectorProtocol *protocol)
{
  const char *const words[ELECTOR_N_MARKS] = { [ELECTOR_MARK_MENDED] = N_("a violation ends"),
                                               [ELECTOR_MARK_FAULT] = N_("fault"),
                                               [ELECTOR_MARK_BROKEN] = N_("allowed violation"),
                                               [ELECTOR_MARK_BROKEN_PROMISE] = N_("violated guarantee"),
                                               [ELECTOR_MARK_LOST] = N_("lost message") };
  const char *const operations[ELECTOR_TIMELINE_N_CLIENT_SIGNS] = {
    [ELECTOR_TIMELINE_SIGN_ANSWERED] = _("from request to answer"),
    [ELECTOR_TIMELINE_SIGN_WAITING] = _("no answer yet"),
    [ELECTOR_TIMELINE_SIGN_REFUSED] = _("refused or not confirmed"),
    [ELECTOR_TIMELINE_SIGN_CONFLICT] = _("conflict"),
    [ELECTOR_TIMELINE_SIGN_FOLD] = _("folded operations"),
  };

  for (guint i = 0; i < ELECTOR_TIMELINE_N_CLIENT_SIGNS; i++)
    if (seen->client[i])
      add_sign (legend, elector_timeline_get_client_sign (i), operations[i]);
  if (seen->has_wait)
    add_sign (legend, elector_timeline_get_wait_sign (), _("wait (not to scale; routine messages are hidden)"));
  if (seen->has_cut)
    add_sign (legend, elector_timeline_get_cut_sign (), _("nodes of a cut link"));
  if (seen->has_bare_expiry)
    add_sign (legend, elector_timeline_get_timer_sign (TRUE), _("timer expires"));
  if (seen->has_canceled_timer)
    add_sign (legend, elector_timeline_get_timer_sign (FALSE), _("time left on a timer"));
  for (guint i = 0; i < protocol->messages.length; i++)
    if (((seen->drawn & ~seen->named) >> i & 1) != 0)
      add_sign (legend, elector_timeline_get_arrow_sign (protocol, i, ELECTOR_ALL_FLAGS),
                elector_protocol_get_message_name (protocol, i));
  for (guint i = 0; i < ELECTOR_N_MARKS; i++)
    if (seen->marks[i])
      add_sign (legend, elector_sign_for_mark (i, MARK_SIZE), _(words[i]));
}

/* Paints the rows of a timeline, one below the other from left and top. Below them comes a legend of what has no label,
 * as wide as the widest row. Returns the middle of its last line. */
double
elector_paper_paint_lanes (ElectorPen *pen, const ElectorTimelineScene *rows, guint n_rows, const ElectorConfig *config,
                           double left, double top)
{
  Legend legend = { pen, left, left, left };
  Unlabeled seen = { 0 };

  for (guint i = 0; i < n_rows; i++)
    {
      pen->push (pen, left, top, 0);
      paint_row (pen, &rows[i], config, &seen);
      pen->pop (pen);
      legend.right = MAX (legend.right, left + rows[i].width);
      legend.y = top + rows[i].height + ELECTOR_PAPER_LEGEND_HEIGHT * 0.75;
      top += rows[i].height + ROW_GAP;
    }
  add_unlabeled (&legend, &seen, config->protocol);
  return legend.y;
}

/* --- Sheets --- */

/* Above all: title and caption. */
#define HEAD_HEIGHT 66.0

/* Columns of the stages: from above, the name and the headline, the stage, the legend, the quantities. */
#define COLUMN_GAP 32.0
#define COLUMN_HEAD_HEIGHT 48.0
#define STAGE_HEIGHT 340.0
#define STAGE_HEIGHT_WITH_LOGS 640.0
#define SINGLE_WIDTH_WITH_LOGS 900.0
#define QUANTITY_HEIGHT 20.0
#define QUANTITY_NAME_WIDTH 118.0
#define QUANTITY_NUMBER_WIDTH 60.0

/* Above the lanes of each timeline: the name and the quantities. */
#define LANES_HEAD_HEIGHT 26.0
#define LANES_GAP 14.0

/* The line about two leaders. */
#define NOTE_HEIGHT 16.0

/* Text that does not fit is made smaller, down to this size. */
#define SMALLEST_TEXT 7.0

static const ElectorInk title_ink = { 18, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk name_ink = { 15, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk text_ink = { 12, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk small_ink = { 11, FALSE, ELECTOR_COLOR_DIM, 1 };
static const ElectorInk number_ink = { 12, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };

typedef struct
{
  const ElectorShowdownShot *shot;
  double width;
  double column_width;
  double stage_height;
  double band_height; /* of the writes or the resource, below the stage; 0 if neither is shown */
  gboolean has_logs; /* in any of the runs; then all have a grid */
  guint n_legend_rows;
  ElectorTime since; /* of timelines */
  ElectorTime time;  /* of the stages, and where timelines end */
  ElectorState states[ELECTOR_SHOWDOWN_MAX];
  ElectorCounts counts[ELECTOR_SHOWDOWN_MAX];
  GPtrArray *quantities; /* of ElectorQuantity: those of which there is anything to count in any of the runs */
  ElectorTimelineScene lanes[ELECTOR_SHOWDOWN_MAX]; /* in one row each */
  ElectorTimelineScene rows[ELECTOR_TIMELINE_MAX_WRAPS]; /* A single run by event is painted from these. */
  guint n_rows;
  gboolean is_too_long; /* for the axis by event */
} Sheet;

static void
init_states (Sheet *self)
{
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  for (guint i = 0; i < self->shot->n_sides; i++)
    {
      elector_showdown_side_get_state (&self->shot->sides[i], self->time, &self->states[i]);
      elector_counts_read (&self->counts[i], &self->states[i]);
    }
  self->quantities = g_ptr_array_new ();
  for (guint i = 0; i < n; i++)
    {
      gboolean is_used = FALSE;

      for (guint side = 0; side < self->shot->n_sides; side++)
        is_used |= elector_counts_uses (&self->counts[side], &quantities[i]);
      if (is_used && self->shot->n_sides > 1 && (quantities[i].flags & ELECTOR_QUANTITY_COMPARED) != 0)
        g_ptr_array_add (self->quantities, (gpointer) &quantities[i]);
    }
}

static void
clear_states (Sheet *self)
{
  for (guint i = 0; i < self->shot->n_sides; i++)
    elector_state_clear (&self->states[i]);
  g_ptr_array_unref (self->quantities);
}

/* Writes text in the largest size that fits. Writes nothing if even the smallest does not. */
static void
write_fitting (ElectorPen *pen, const char *text, const ElectorInk *ink, double x, double y, double align,
               double room)
{
  ElectorInk smaller = *ink;

  while (elector_pen_write (pen, text, &smaller, x, y, align, room) == 0 && smaller.size > SMALLEST_TEXT)
    smaller.size -= 0.5;
}

/* Says what the two leaders of a side could do, if it has had any. Only comparisons have room for it. */
static void
write_two_leaders (ElectorPen *pen, const Sheet *self, guint side, double x, double y, double room)
{
  g_autofree char *text = elector_history_format_two_leaders (elector_trace_get_history (self->shot->sides[side].trace),
                                                              &self->states[side]);

  if (text != NULL && self->shot->n_sides > 1)
    write_fitting (pen, text, &small_ink, x, y, 0, room);
}

static double
get_note_height (const Sheet *self)
{
  return self->shot->n_sides > 1 ? NOTE_HEIGHT : 0;
}

static const char *
get_title (const Sheet *self)
{
  return self->shot->title != NULL ? self->shot->title : _("The same system, the same faults, the same time");
}

/* Writes what all runs have in common. when: the time or the times that are shown. */
static void
paint_head (ElectorPen *pen, const Sheet *self, const char *when)
{
  ElectorScenario *scenario = elector_run_get_scenario (self->shot->sides[0].run);
  guint n_nodes = elector_scenario_get_config (scenario)->n_nodes;
  g_autofree char *seed = g_strdup_printf ("%" G_GUINT64_FORMAT, elector_scenario_get_seed (scenario));
  /* Translators: how many nodes, a number */
  g_autofree char *caption = g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE, "%u node, seed %s", "%u nodes, seed %s", n_nodes), n_nodes, seed);
  double right = self->width - ELECTOR_PAPER_MARGIN, room;

  room = right - ELECTOR_PAPER_MARGIN - 16 - elector_pen_measure (pen, when, &text_ink, NULL);
  write_fitting (pen, get_title (self), &title_ink, ELECTOR_PAPER_MARGIN, 30, 0, room);
  elector_pen_write (pen, when, &text_ink, right, 30, 1, G_MAXDOUBLE);
  elector_pen_write (pen, caption, &small_ink, ELECTOR_PAPER_MARGIN, 52, 0, G_MAXDOUBLE);
}

/* --- Stages --- */

static void
paint_quantities (ElectorPen *pen, const Sheet *self, guint side, double x, double y)
{
  double after_number = QUANTITY_NAME_WIDTH + QUANTITY_NUMBER_WIDTH;
  double detail_width = self->column_width - after_number - 12;

  if (self->quantities->len > 0)
    elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 0.25, x, y, self->column_width, 1);
  y += 4 + QUANTITY_HEIGHT / 2;
  for (guint i = 0; i < self->quantities->len; i++, y += QUANTITY_HEIGHT)
    {
      const ElectorQuantity *quantity = self->quantities->pdata[i];
      g_autofree char *number = elector_counts_format (&self->counts[side], quantity);
      g_autofree char *detail = elector_counts_format_detail (&self->counts[side], quantity,
                                                              self->states[side].config);

      write_fitting (pen, _(quantity->name), &small_ink, x, y, 0, QUANTITY_NAME_WIDTH);
      elector_pen_write (pen, number, &number_ink, x + after_number, y, 1, G_MAXDOUBLE);
      if (detail != NULL)
        write_fitting (pen, detail, &small_ink, x + after_number + 12, y, 0, detail_width);
    }
}

static void
paint_column (ElectorPen *pen, const Sheet *self, guint i)
{
  const ElectorState *state = &self->states[i];
  g_autofree char *headline = elector_state_format_headline (state);
  ElectorTrace *trace = self->shot->sides[i].trace;
  guint position = elector_trace_find_time (trace, self->time);
  g_auto (ElectorLogGrid) grid = { 0 };
  g_autofree char *nodes = NULL;
  g_autofree char *band = self->band_height > 0 ? elector_resource_describe (trace, position, state, NULL) : NULL;
  g_autofree char *description = NULL;
  double x = ELECTOR_PAPER_MARGIN + i * (self->column_width + COLUMN_GAP), y = HEAD_HEIGHT;

  elector_log_grid_init_for (&grid, state, trace, position);
  write_fitting (pen, self->shot->sides[i].name, &name_ink, x, y + 12, 0, self->column_width);
  write_fitting (pen, headline, &text_ink, x, y + 34, 0, self->column_width);
  write_two_leaders (pen, self, i, x, y + COLUMN_HEAD_HEIGHT + 4, self->column_width);
  y += COLUMN_HEAD_HEIGHT + get_note_height (self);
  nodes = elector_paper_describe_stage (state, self->has_logs ? &grid : NULL);
  description = g_strjoin ("\n", nodes, band, NULL);
  elector_paper_begin_element (pen, ELECTOR_PAPER_FIGURE, description);
  pen->push (pen, x, y, 0);
  elector_paper_paint_stage (pen, state, self->has_logs ? &grid : NULL, NULL, self->time, self->column_width,
                             self->stage_height);
  if (self->band_height > 0)
    elector_resource_paint (pen, trace, position, state, NULL, self->stage_height, self->column_width);
  pen->pop (pen);
  y += self->stage_height + self->band_height;
  elector_paper_paint_stage_legend (pen, state, 1, x, x + self->column_width, y + ELECTOR_PAPER_LEGEND_HEIGHT / 2);
  elector_paper_end_element (pen);
  y += self->n_legend_rows * ELECTOR_PAPER_LEGEND_HEIGHT + 4;
  paint_quantities (pen, self, i, x, y);
}

static double
get_stages_height (const Sheet *self)
{
  return HEAD_HEIGHT + COLUMN_HEAD_HEIGHT + self->stage_height + self->band_height
         + self->n_legend_rows * ELECTOR_PAPER_LEGEND_HEIGHT + get_note_height (self) + 8
         + self->quantities->len * QUANTITY_HEIGHT + ELECTOR_PAPER_MARGIN;
}

static void
paint_stages (ElectorPen *pen, gpointer user_data)
{
  const Sheet *self = user_data;
  g_autofree char *clock = elector_format_seconds (self->time);

  paint_head (pen, self, clock);
  for (guint i = 0; i < self->shot->n_sides; i++)
    {
      double x = ELECTOR_PAPER_MARGIN + i * (self->column_width + COLUMN_GAP) - COLUMN_GAP / 2;

      paint_column (pen, self, i);
      if (i > 0)
        elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 0.15, x - 0.5, HEAD_HEIGHT, 1,
                          get_stages_height (self) - HEAD_HEIGHT - ELECTOR_PAPER_MARGIN);
    }
}

/* Prints the stages at a time; all runs must be recorded up to it. Errors: see elector_paper_print(). */
GBytes *
elector_paper_print_stages (ElectorExportFormat format, const ElectorShowdownShot *shot, ElectorTime time,
                            GError **error)
{
  static const double column_widths[] = { 750, 560, 430 };
  Sheet self = { .shot = shot, .time = time, .column_width = column_widths[MIN (shot->n_sides, 3) - 1],
                 .n_legend_rows = MAX (shot->n_sides, 2) };
  GBytes *bytes;

  for (const ElectorShowdownSide *side = shot->sides; side < shot->sides + shot->n_sides; side++)
    self.has_logs |= elector_log_grid_is_wanted (elector_run_get_scenario (side->run), side->trace,
                                                 elector_trace_find_time (side->trace, time));
  /* A single stage has its grid beside the nodes, and several have theirs below. */
  self.stage_height = self.has_logs && shot->n_sides > 1 ? STAGE_HEIGHT_WITH_LOGS : STAGE_HEIGHT;
  if (self.has_logs && shot->n_sides == 1)
    self.column_width = SINGLE_WIDTH_WITH_LOGS;
  self.width = 2 * ELECTOR_PAPER_MARGIN + shot->n_sides * (self.column_width + COLUMN_GAP) - COLUMN_GAP;
  init_states (&self);
  /* As on the screen, a stage that is one of several has no band. */
  if (shot->n_sides == 1 && elector_focus_shows_resource (NULL, &self.states[0]))
    self.band_height = elector_resource_get_height (&(ElectorPen) { .text_scale = 1 }, self.states[0].config, NULL);
  bytes = elector_paper_print (format, self.width, get_stages_height (&self), get_title (&self), paint_stages, &self,
                               error);
  clear_states (&self);
  return bytes;
}

/* --- Timelines --- */

/* "Messages sent 45 · Elections started 2". Owned. */
static char *
format_quantities (const Sheet *self, guint side)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < self->quantities->len; i++)
    {
      const ElectorQuantity *quantity = self->quantities->pdata[i];
      g_autofree char *number = elector_counts_format (&self->counts[side], quantity);

      g_string_append_printf (text, "%s%s %s", text->len > 0 ? " · " : "", _(quantity->name), number);
    }
  return g_string_free (text, FALSE);
}

static double
get_lanes_height (const Sheet *self, guint i)
{
  const ElectorTimelineScene *rows = self->n_rows > 0 ? self->rows : &self->lanes[i];
  double n_legend_lines = (self->n_rows > 0 ? 1.6 : 2.5) + (self->lanes[i].client.n_tracks > 0);
  double height = LANES_HEAD_HEIGHT + get_note_height (self) + n_legend_lines * ELECTOR_PAPER_LEGEND_HEIGHT - ROW_GAP;

  for (guint row = 0; row < MAX (self->n_rows, 1); row++)
    height += rows[row].height + ROW_GAP;
  return height;
}

static void
paint_timelines (ElectorPen *pen, gpointer user_data)
{
  const Sheet *self = user_data;
  g_autofree char *from = elector_format_seconds (self->since), *to = elector_format_seconds (self->time);
  g_autofree char *times = elector_format_bounds (from, to);
  double y = HEAD_HEIGHT;

  paint_head (pen, self, times);
  for (guint i = 0; i < self->shot->n_sides; i++)
    {
      g_autofree char *numbers = format_quantities (self, i);
      g_autofree char *description =
        elector_paper_describe_lanes (&self->lanes[i], self->shot->sides[i].trace, &self->states[i]);
      double right = self->width - ELECTOR_PAPER_MARGIN, room = right - ELECTOR_PAPER_MARGIN;

      room -= elector_pen_write (pen, self->shot->sides[i].name, &name_ink, ELECTOR_PAPER_MARGIN, y + 10, 0, room);
      write_fitting (pen, self->is_too_long ? _("Drawn to scale: too many events to draw one by one") : numbers,
                     &small_ink, right, y + 10, 1, room - 16);
      write_two_leaders (pen, self, i, ELECTOR_PAPER_MARGIN, y + LANES_HEAD_HEIGHT + 4, right - ELECTOR_PAPER_MARGIN);
      elector_paper_begin_element (pen, ELECTOR_PAPER_FIGURE, description);
      elector_paper_paint_lanes (pen, self->n_rows > 0 ? self->rows : &self->lanes[i], MAX (self->n_rows, 1),
                                 self->states[i].config, ELECTOR_PAPER_MARGIN,
                                 y + LANES_HEAD_HEIGHT + get_note_height (self));
      elector_paper_end_element (pen);
      y += get_lanes_height (self, i) + LANES_GAP;
    }
}

/* Prints the timelines from since to until, which is later; all runs must be recorded up to it. Several runs are compared
 * to scale. So is one that is too long for the axis by event, and then *is_too_long is set, unless that is NULL. So may wanted
 * be. Errors:
 * see elector_paper_print(). */
GBytes *
elector_paper_print_timelines (ElectorExportFormat format, const ElectorShowdownShot *shot, ElectorTime since,
                               ElectorTime until, const ElectorTimelineChoice *wanted, gboolean *is_too_long,
                               GError **error)
{
  Sheet self = { .shot = shot, .since = since, .time = until };
  const ElectorRange span = { since, until };
  ElectorTimelineChoice choice = wanted != NULL ? *wanted : (ElectorTimelineChoice) { 0 };
  double width = CLAMP ((double) (until - since) / USEC_PER_POINT, LANES_WIDTH_MIN, LANES_WIDTH_MAX);
  double height = HEAD_HEIGHT + ELECTOR_PAPER_MARGIN - LANES_GAP;
  GBytes *bytes;

  init_states (&self);
  if (shot->n_sides == 1 && elector_timeline_choice_get_axis (&choice, shot->sides[0].trace) == ELECTOR_TIMELINE_BY_EVENT)
    {
      self.n_rows = elector_timeline_scene_init_wrapped (self.rows, shot->sides[0].trace, span, &choice, LANES_WIDTH_MIN,
                                                         LANES_WIDTH_MAX_BY_EVENT);
      self.is_too_long = self.n_rows == 0;
    }
  choice.axis = self.n_rows > 0 ? ELECTOR_TIMELINE_BY_EVENT : ELECTOR_TIMELINE_TO_SCALE;
  for (guint i = 0; i < self.n_rows; i++)
    width = MAX (i > 0 ? width : 0, self.rows[i].width);
  for (guint i = 0; i < shot->n_sides; i++)
    {
      elector_timeline_scene_init_for (&self.lanes[i], shot->sides[i].trace, span, &choice, width);
      self.width = MAX (self.width, self.lanes[i].width + 2 * ELECTOR_PAPER_MARGIN);
      height += get_lanes_height (&self, i) + LANES_GAP;
    }
  bytes = elector_paper_print (format, self.width, height, get_title (&self), paint_timelines, &self, error);
  for (guint i = 0; i < shot->n_sides; i++)
    elector_timeline_scene_clear (&self.lanes[i]);
  for (guint i = 0; i < self.n_rows; i++)
    elector_timeline_scene_clear (&self.rows[i]);
  clear_states (&self);
  if (is_too_long != NULL)
    *is_too_long = self.is_too_long;
  return bytes;
}
