/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/lesson-focus.h"

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/fault.h"
#include "core/node-text.h"
#include "run/elector-library.h"
#include "run/scenario-point.h"
#include "trace/log-comparisons.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* No lesson has a longer log, and the grid reserves a column for the index. */
#define MAX_INDEX 100000

/* --- Reading --- */

typedef gboolean (*ItemParser) (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error);

/* "3", "leader" or "all" */
static gboolean
parse_node (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  ElectorNodeId node = ELECTOR_NO_NODE;

  if (elector_spelling_is_same_name (item, "leader"))
    step->focuses_leader = TRUE;
  else if (elector_spelling_is_same_name (item, "all"))
    for (guint i = 1; i <= config->n_nodes; i++)
      elector_focus_emphasize (&step->focus, (ElectorNodeId) i);
  else if (!elector_config_parse_node (config, item, &node, error))
    return FALSE;
  elector_focus_emphasize (&step->focus, node);
  return TRUE;
}

static gboolean
check_room (guint n_items, GError **error)
{
  return n_items < ELECTOR_FOCUS_MAX_ITEMS
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list can have at most %d items"),
                            ELECTOR_FOCUS_MAX_ITEMS);
}

static gboolean
parse_messages (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  return elector_focus_parse_messages (&step->focus, item, config, error);
}

/* "5:11", "5:11..12" or "all:3" */
static gboolean
parse_entries (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  g_auto (GStrv) parts = g_strsplit (item, ":", 2);
  g_auto (GStrv) ends = g_strsplit (g_strv_length (parts) == 2 ? parts[1] : "", "..", 2);
  ElectorNodeId node = ELECTOR_NO_NODE;
  guint64 first = 0;
  guint64 last = 0;

  if (!elector_protocol_shows_log (config->protocol))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the algorithm has no log"));
  if (ends[0] == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("write entries as node and index, like “5:11”, “5:11..12” or “all:3”"));
  if ((!elector_spelling_is_same_name (g_strstrip (parts[0]), "all")
       && !elector_config_parse_node (config, parts[0], &node, error))
      || !elector_parse_number (g_strstrip (ends[0]), 1, MAX_INDEX, &first, error)
      || !elector_parse_number (g_strstrip (ends[ends[1] != NULL ? 1 : 0]), first, MAX_INDEX, &last, error)
      || !check_room (step->focus.n_entries, error))
    return FALSE;
  step->focus.entries[step->focus.n_entries++] = (ElectorFocusEntries) { node, (guint32) first, (guint32) last };
  return TRUE;
}

/* "5" */
static gboolean
parse_majority (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  if ((config->protocol->fields >> ELECTOR_FIELD_VOTE & 1) == 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the algorithm has no votes"));
  if (config->n_nodes > ELECTOR_STATE_N_VOTERS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("majorities are drawn for at most %d nodes"),
                           ELECTOR_STATE_N_VOTERS);
  if (step->focus.n_majorities == ELECTOR_FOCUS_MAX_MAJORITIES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list can have at most %d items"),
                           ELECTOR_FOCUS_MAX_MAJORITIES);
  return elector_config_parse_node (config, item, &step->focus.majorities[step->focus.n_majorities++].candidate, error);
}

/* "4s..22s" */
static gboolean
parse_span (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  gboolean is_first = step->diagram.span.high == 0;

  if (!elector_parse_range (item, &step->diagram.span, error))
    return FALSE;
  return (is_first && step->diagram.span.high > step->diagram.span.low)
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("write one span of time, like “1s..3s”"));
}

/* "events" or "time" */
static gboolean
parse_axis (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  step->diagram.by_event = g_ascii_strcasecmp (item, "events") == 0;
  return step->diagram.by_event || g_ascii_strcasecmp (item, "time") == 0
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is neither events nor time"), item);
}

/* "election" */
static gboolean
parse_timer (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  int timer = elector_fault_find_timer (config->protocol, item);

  if (timer < 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the algorithm has no timer “%s”"), item);
  step->diagram.timers |= G_GUINT64_CONSTANT (1) << timer;
  return TRUE;
}

/* "3" */
static gboolean
parse_timer_node (char *item, const ElectorConfig *config, ElectorLessonStep *step, GError **error)
{
  const guint max = 8 * sizeof step->diagram.nodes;
  ElectorNodeId node = ELECTOR_NO_NODE;

  if (!elector_config_parse_node (config, item, &node, error))
    return FALSE;
  if (node > max)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("only the first %u nodes can be chosen"), max);
  step->diagram.nodes |= G_GUINT64_CONSTANT (1) << (node - 1);
  return TRUE;
}

/* "mongodb:MongoDB" */
static gboolean
parse_chart_item (const char *text, GStringChunk *labels, ElectorLessonStep *step, GError **error)
{
  g_auto (GStrv) parts = g_strsplit (text, ":", 2);
  ElectorLessonChartItem *item = NULL;

  if (g_strv_length (parts) != 2 || *g_strstrip (parts[1]) == '\0')
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("“chart” must be true, false, or scenarios with labels, like “%s”"),
                           "kafka:Kafka | mongodb:MongoDB");
  if (step->n_chart_items == ELECTOR_LESSON_CHOICES_MAX)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list can have at most %d items"),
                           ELECTOR_LESSON_CHOICES_MAX);
  item = &step->chart_items[step->n_chart_items++];
  item->label = g_string_chunk_insert (labels, parts[1]);
  item->scenario = elector_library_load (g_strstrip (parts[0]), error);
  return item->scenario != NULL;
}

/* A chart of failover times replaces the stage, so its step cannot play or draw a run. */
static gboolean
read_chart_items (const ElectorKeyReader *keys, ElectorLessonStep *step, GError **error)
{
  static const char *const excluded[] = { "until", "diagram" };
  g_auto (GStrv) items = elector_key_reader_split (keys, "chart", "|");

  for (guint i = 0; i < MAX (g_strv_length (items), 1); i++)
    if (!parse_chart_item (items[i] != NULL ? items[i] : "", keys->values, step, error))
      return elector_key_reader_locate (keys, "chart", error);
  for (gsize i = 0; i < G_N_ELEMENTS (excluded); i++)
    if (elector_key_reader_get (keys, excluded[i]) != NULL)
      return elector_key_reader_complain (keys, excluded[i], error,
                                          _ ("a step with a chart of scenarios cannot have “%s”"), excluded[i]);
  return TRUE;
}

static gboolean
read_chart (const ElectorKeyReader *keys, ElectorLessonStep *step, GError **error)
{
  ElectorLessonDiagram *diagram = &step->diagram;
  gboolean has_chart = FALSE;

  if (!elector_key_reader_get_boolean (keys, "chart", &has_chart, NULL))
    return read_chart_items (keys, step, error);
  if (has_chart && diagram->timers == 0)
    return elector_key_reader_complain (keys, "chart", error, _ ("“%s” needs “%s”"), "chart", "timers");
  if (has_chart && __builtin_popcountll (diagram->timers) != 1)
    return elector_key_reader_complain (keys, "chart", error, _ ("a chart shows exactly one timer"));
  diagram->chart = has_chart ? 1 + (guint) __builtin_ctzll (diagram->timers) : 0;
  return TRUE;
}

gboolean
elector_lesson_read_focus (const ElectorKeyReader *keys, const ElectorConfig *config, ElectorLessonStep *step,
                           GError **error)
{
  static const struct
  {
    const char *key;
    ItemParser parse;
  } lists[] = {
    { "nodes", parse_node },           { "messages", parse_messages }, { "entries", parse_entries },
    { "majorities", parse_majority },  { "diagram", parse_span },      { "timers", parse_timer },
    { "timers-of", parse_timer_node }, { "axis", parse_axis },
  };

  step->focus.is_step = TRUE;
  step->figure = elector_key_reader_get (keys, "figure");
  if (step->figure != NULL && !elector_protocol_shows_log (config->protocol))
    return elector_key_reader_complain (keys, "figure", error, _ ("the algorithm has no log"));
  for (gsize i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_auto (GStrv) items = elector_key_reader_split (keys, lists[i].key, ",");

      for (guint k = 0; items[k] != NULL; k++)
        if (!lists[i].parse (items[k], config, step, error))
          return elector_key_reader_locate (keys, lists[i].key, error);
    }
  return elector_key_reader_get_boolean (keys, "resource", &step->focus.has_resource, error)
         && elector_key_reader_get_boolean (keys, "votes", &step->focus.shows_votes, error)
         && elector_lesson_read_hidden (keys, "spoilers", &step->spoilers, error) && read_chart (keys, step, error);
}

gboolean
elector_lesson_read_hidden (const ElectorKeyReader *keys, const char *key, guint *hidden, GError **error)
{
  g_auto (GStrv) items = elector_key_reader_split (keys, key, ",");

  for (guint i = 0; items[i] != NULL; i++)
    if (!elector_focus_parse_hidden (items[i], hidden, error))
      return elector_key_reader_locate (keys, key, error);
  return TRUE;
}

/* --- During a step --- */

/* The window shows the translation, and the original names the same nodes in words that are known for sure. */
static void
name_mentioned (ElectorFocus *focus, const char *text, const ElectorConfig *config)
{
  elector_focus_add_topics (focus, text);
  elector_focus_name_mentioned (focus, text, config);
  elector_focus_name_mentioned (focus, elector_lesson_translate (text), config);
}

/* The status joins the author's texts with our own. Only in the author's can a bare number be a node: ours are counts,
 * as in "The answer is 4". */
static void
name_nodes_of_status (ElectorLessonPlayer *self, const ElectorLessonStep *step, const ElectorConfig *config)
{
  g_autofree char *status = elector_lesson_player_format_status (self);
  g_autoptr (GArray) mentions = elector_mentions_find (status != NULL ? status : "", config);
  const char *verdict = self->answer.is_right ? step->right : step->wrong;

  for (guint i = 0; i < mentions->len; i++)
    if (g_array_index (mentions, ElectorMention, i).kind == ELECTOR_MENTION_NODE)
      elector_focus_name (&self->step_focus, (ElectorNodeId) g_array_index (mentions, ElectorMention, i).value);
  if (self->state == ELECTOR_LESSON_WAITING)
    name_mentioned (&self->step_focus, step->task, config);
  if (self->state != ELECTOR_LESSON_DONE)
    return;
  name_mentioned (&self->step_focus, step->because != NULL ? step->because : verdict, config);
  for (guint i = 0; i < step->n_replies && self->answer.is_wrong; i++)
    if (step->replies[i].value == self->answer.guess)
      name_mentioned (&self->step_focus, step->replies[i].label, config);
}

static void
name_nodes (ElectorLessonPlayer *self, const ElectorLessonStep *step, const ElectorConfig *config)
{
  name_mentioned (&self->step_focus, step->text, config);
  name_mentioned (&self->step_focus, step->question, config);
  name_nodes_of_status (self, step, config);
  for (guint i = 0; i < step->n_choices; i++)
    name_mentioned (&self->step_focus, step->choices[i].label, config);
  for (guint i = 1; i <= config->n_nodes && (step->answer == ELECTOR_ANSWER_NODE || step->click[0] != NULL)
                    && self->state != ELECTOR_LESSON_DONE;
       i++)
    elector_focus_name (&self->step_focus, (ElectorNodeId) i);
}

static gboolean
names_node (const char *text, const ElectorConfig *config, guint node)
{
  g_autoptr (GArray) mentions = elector_mentions_find (text, config);

  for (guint i = 0; i < mentions->len; i++)
    {
      const ElectorMention *mention = &g_array_index (mentions, ElectorMention, i);

      if ((mention->kind == ELECTOR_MENTION_NODE || mention->kind == ELECTOR_MENTION_NUMBER) && node >= mention->first
          && node <= mention->value)
        return TRUE;
    }
  return FALSE;
}

/* Until the run has answered a question, only those nodes of the focus are emphasized that the text names by their ids.
 * The others could give the answer away. */
static void
hold_back_nodes (ElectorFocus *focus, const ElectorLessonStep *step, const ElectorConfig *config)
{
  focus->nodes = (ElectorNodeSet) { 0 };
  for (guint i = 1; i <= config->n_nodes; i++)
    {
      if (!elector_node_set_has (&step->focus.nodes, i))
        continue;
      elector_focus_name (focus, (ElectorNodeId) i);
      if (names_node (step->text, config, i) || names_node (step->question, config, i))
        elector_focus_emphasize (focus, (ElectorNodeId) i);
    }
}

static guint32
find_last_index (ElectorLesson *lesson)
{
  guint32 last = 0;

  for (guint i = 0; i < lesson->steps->len; i++)
    {
      const ElectorFocus *focus = &elector_lesson_get_step (lesson, i)->focus;

      for (guint k = 0; k < focus->n_entries; k++)
        last = MAX (last, focus->entries[k].last);
    }
  return last;
}

/* --- Notes --- */

/* Returns "nodes 1, 2, 3". */
static char *
format_members (guint members, const ElectorConfig *config)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < ELECTOR_STATE_N_VOTERS; i++)
    if ((members >> i & 1) != 0)
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", elector_config_name_node (config, i + 1));
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "node %s", "nodes %s", (gulong) __builtin_popcount (members)),
                          text->str);
}

static gboolean
have_all_voted (const ElectorFocusMajority *majority, const ElectorState *state)
{
  for (guint i = 0; i < ELECTOR_STATE_N_VOTERS && !majority->has_won; i++)
    if ((majority->members >> i & 1) != 0 && state->nodes[i].vote != majority->candidate)
      return FALSE;
  return TRUE;
}

static void
note_majorities (ElectorFocus *focus, const ElectorState *state)
{
  const ElectorConfig *config = state->config;
  guint shared = focus->n_majorities > 1 ? focus->majorities[0].members & focus->majorities[1].members : 0;
  g_autofree char *shared_names = format_members (shared, config);

  for (guint i = 0; i < focus->n_majorities; i++)
    {
      const ElectorFocusMajority *majority = &focus->majorities[i];
      const char *name = elector_config_name_node (config, majority->candidate);
      g_autofree char *members = format_members (majority->members, config);

      /* Translators: a candidate, and a list of nodes */
      if (majority->members != 0)
        elector_focus_add_note (
            focus, have_all_voted (majority, state) ? _ ("Voted for node %s: %s") : _ ("Asked by node %s: %s"), name,
            members)
            ->majority = i + 1;
    }
  if (shared != 0)
    elector_focus_add_note (focus, _ ("In both: %s"), shared_names)->is_strong = TRUE;
}

/* Names the clocks in the focus that run slow or fast. The rate on a node's disc is easily missed. */
static void
note_clocks (ElectorFocus *focus, const ElectorState *state)
{
  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (state->nodes[node - 1].clock_rate != 0 && elector_node_set_has (&focus->nodes, node))
      elector_focus_add_note (focus, _ ("The clock of node %s runs at %g%%"),
                              elector_config_name_node (state->config, node),
                              100.0 * state->nodes[node - 1].clock_rate / ELECTOR_PER_MILLION)
          ->is_strong = TRUE;
}

/* Counts the messages that the step's question is about, by type. */
static void
note_messages (ElectorFocus *focus, const ElectorGauge *judge, ElectorTrace *trace, guint from, guint to)
{
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  guint64 skipped = judge->quantity == elector_quantity_find ("messages") ? 0 : protocol->quiet_messages;
  guint counts[ELECTOR_MAX_MESSAGE_TYPES] = { 0 };
  guint sum = 0;

  for (guint i = MAX (from, elector_trace_get_first (trace)); i < to; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_SEND && (skipped >> record->detail & 1) == 0)
        {
          counts[record->detail]++;
          sum++;
        }
    }
  if (judge->part < 0)
    elector_focus_add_note (focus, g_dngettext (GETTEXT_PACKAGE, "%u message", "%u messages", sum), sum)->is_strong =
        TRUE;
  for (guint type = 0; type < protocol->messages.length && focus->n_notes < ELECTOR_FOCUS_MAX_NOTES; type++)
    if (judge->part < 0 ? counts[type] > 0 : (int) type == judge->part)
      elector_focus_add_note (focus, "%u × %s", counts[type], elector_protocol_get_message_name (protocol, type));
}

/* Counts the nodes that store each of the leader's entries in the focus. */
static void
note_replicas (ElectorFocus *focus, const ElectorState *state, ElectorNodeId leader)
{
  ElectorEntries log = state->safety.nodes[leader - 1].log;

  for (guint32 index = 1; index <= MIN (log.length, focus->last_index) && focus->n_notes < ELECTOR_FOCUS_MAX_NOTES;
       index++)
    {
      guint32 term = elector_entries_get_term (log, index);
      guint n = 0;

      for (guint i = 0; i < state->config->n_nodes; i++)
        n += elector_entries_get_term (state->safety.nodes[i].log, index) == term;
      if (elector_focus_has_entry (focus, leader, index))
        elector_focus_add_note (focus,
                                term == state->nodes[leader - 1].status.term
                                    ? _ ("Entry %u, current term: on %u of %u nodes")
                                    : _ ("Entry %u, earlier term: on %u of %u nodes"),
                                index, n, state->config->n_nodes);
    }
}

static gboolean
counts_messages (const ElectorLessonStep *step)
{
  return step->judge.quantity == elector_quantity_find ("messages")
         || step->judge.quantity == elector_quantity_find ("election-messages");
}

/* Writes down what an outcome or the answer to a question counts, from the time that it is given. */
static void
note_evidence (ElectorLessonPlayer *self, const ElectorLessonStep *step, const ElectorState *state)
{
  const ElectorQuantity *quantity = step->judge.quantity;

  if ((step->question == NULL && !counts_messages (step))
      || (self->state != ELECTOR_LESSON_RUNNING && self->state != ELECTOR_LESSON_DONE))
    return;
  if (counts_messages (step) && self->step_focus.n_notes == 0)
    note_messages (&self->focus, &step->judge, elector_simulation_get_trace (self->simulation),
                   elector_lesson_player_get_count_start (self), elector_simulation_get_position (self->simulation));
  else if (quantity == NULL && !step->judge.is_delays && step->judge.log.kind == ELECTOR_LOG_MEASURE_COMMITTED
           && elector_status_leads (&elector_state_get_node (state, self->roles.leader)->status))
    note_replicas (&self->focus, state, self->roles.leader);
}

/* Whether two steps measure something for the values of the same control. */
static gboolean
share_control (const ElectorLessonStep *one, const ElectorLessonStep *other)
{
  if (one->control == NULL || g_strcmp0 (one->control, other->control) != 0 || one->n_values != other->n_values
      || !one->has_measure || !other->has_measure)
    return FALSE;
  for (guint i = 0; i < one->n_values; i++)
    if (!g_str_equal (one->values[i].label, other->values[i].label))
      return FALSE;
  return TRUE;
}

/* Returns a step's table with every value, or NULL. A run of its own measures it, since the learner may skip some. */
static char *
measure_table (ElectorLesson *lesson, guint step, guint *outcomes)
{
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (lesson->scenario);
  g_autoptr (ElectorLessonPlayer) player = elector_lesson_player_new (simulation);

  elector_lesson_player_start (player, lesson, step);
  for (guint i = 0; i < elector_lesson_get_step (lesson, step)->n_values; i++)
    {
      elector_lesson_player_choose (player, i);
      elector_lesson_player_finish (player);
      outcomes[i] = player->outcomes[i];
    }
  return elector_lesson_player_format_table (player);
}

/* A step with the same control as the one before repeats that step's table, so that the two can be compared. */
static void
note_earlier_outcomes (ElectorLessonPlayer *self, const ElectorLessonStep *step)
{
  g_auto (GStrv) lines = NULL;

  if (self->step == 0 || step->n_values >= ELECTOR_FOCUS_MAX_NOTES
      || !share_control (step, elector_lesson_get_step (self->lesson, self->step - 1)))
    return;
  if (self->recalled_step != self->step)
    {
      g_free (self->recalled);
      self->recalled = measure_table (self->lesson, self->step - 1, self->recalled_outcomes);
      self->recalled_step = self->step;
    }
  if (self->recalled == NULL || elector_lesson_player_compares (self))
    return;
  lines = g_strsplit (self->recalled, "\n", -1);
  /* Translators: the heading of a table, like "False alarm", and the step of the lesson that it is from */
  elector_focus_add_note (&self->step_focus, _ ("%s, in step %u"), lines[0], self->step)->is_strong = TRUE;
  for (guint i = 1; lines[i] != NULL; i++)
    elector_focus_add_note (&self->step_focus, "%s", lines[i]);
}

/* --- The player's focus --- */

/* Brings self->focus up to date with the cursor. */
void
elector_lesson_player_move_focus (ElectorLessonPlayer *self)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  guint position = elector_simulation_get_position (self->simulation);

  self->focus = self->step_focus;
  if (!self->focus.is_step)
    return;
  for (guint i = 1; i <= state->config->n_nodes && elector_lesson_player_get_step (self)->focuses_leader; i++)
    if (elector_status_leads (&state->nodes[i - 1].status))
      elector_focus_emphasize (&self->focus, (ElectorNodeId) i);
  elector_focus_follow_messages (&self->focus, elector_simulation_get_trace (self->simulation), state,
                                 self->arrows_since[self->step], position);
  if (state->config->n_nodes > ELECTOR_STATE_N_VOTERS)
    self->focus.n_majorities = 0;
  /* Votes that are still in flight would give the answer away. */
  if (self->state == ELECTOR_LESSON_ASKING && self->focus.n_majorities == 0)
    self->focus.shows_votes = FALSE;
  elector_focus_find_majorities (&self->focus, elector_simulation_get_trace (self->simulation), position);
  note_majorities (&self->focus, state);
  note_clocks (&self->focus, state);
  note_evidence (self, elector_lesson_player_get_step (self), state);
}

/* The same after a change of the step or its state. */
void
elector_lesson_player_update_focus (ElectorLessonPlayer *self)
{
  self->step_focus = (ElectorFocus) { 0 };
  if (self->lesson != NULL && self->lesson->challenge == NULL)
    {
      const ElectorConfig *config = elector_simulation_get_state (self->simulation)->config;
      const ElectorLessonStep *step = elector_lesson_player_get_step (self);
      gboolean wanders = self->state == ELECTOR_LESSON_WANDERING;

      /* Of a step that was left, only what decides the layout remains, so that the nodes stay where they are. */
      if (!wanders)
        self->step_focus = step->focus;
      self->step_focus.hidden = self->lesson->hidden & ~(wanders ? ELECTOR_HIDE_TIMEOUTS : 0u);
      /* Nearly every question depends on who leads or who is cut off, and its words do not reveal which do not. */
      if (self->state == ELECTOR_LESSON_ASKING)
        self->step_focus.hidden |= step->spoilers | ELECTOR_HIDE_BELIEFS;
      if (!wanders && step->diagram.span.high > 0 && !step->focus.has_resource)
        self->step_focus.hidden |= ELECTOR_HIDE_RESOURCE; /* The diagram needs its room. */
      self->step_focus.takes_clicks = (self->state == ELECTOR_LESSON_WAITING && step->click[0] != NULL)
                                      || (self->state == ELECTOR_LESSON_ASKING && step->answer == ELECTOR_ANSWER_NODE);
      self->step_focus.counts_messages =
          counts_messages (step) || (step->scenario != NULL && step->has_until && step->until.kind == ELECTOR_GOAL_END);
      self->step_focus.last_index = find_last_index (self->lesson);
      self->step_focus.parts = self->parts;
      self->step_focus.n_parts = self->n_parts;
      if (!wanders)
        {
          name_nodes (self, step, config);
          note_earlier_outcomes (self, step);
        }
      if (!wanders && step->question != NULL && self->state != ELECTOR_LESSON_DONE)
        hold_back_nodes (&self->step_focus, step, config);
    }
  elector_lesson_player_move_focus (self);
}
