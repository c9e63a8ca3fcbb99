/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/scenario-point.h"

#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "core/fault.h"
#include "core/node-ids.h"
#include "core/node-text.h"
#include "run/goal.h"
#include "trace/history.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define MAX_CONDITIONS 8

/* The chart of timeouts has a row for each node. */
#define MAX_CHART_NODES 9

/* How far a scenario without an end is searched. */
#define DEFAULT_LIMIT (60 * ELECTOR_SEC)

#define CACHE_KEY "elector-point"

typedef struct
{
  ElectorTime time;
  guint since; /* the position of the condition before the last one */
} Found;

/* What the key says before its sentence. */
typedef struct
{
  ElectorGoal goals[MAX_CONDITIONS];
  guint n_goals;
  ElectorFocus focus;
  ElectorNodeSet listed; /* whose events are notes */
  int timer;             /* of the chart, or -1 */
  gboolean is_start;
  int aim; /* the ElectorProperty that the user is to violate, or -1 */
} Point;

/* --- The parts of a focus --- */

gboolean
elector_focus_parse_messages (ElectorFocus *self, char *item, const ElectorConfig *config, GError **error)
{
  char *word = elector_split_word (item);
  int type = elector_lesson_find_message (config->protocol, item);
  ElectorFocusMessages messages = { .type = (guint) type };

  if (type < 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the algorithm has no message “%s”"), item);
  while (*word != '\0')
    {
      char *id = elector_split_word (word);
      char *rest = elector_split_word (id);
      gboolean is_sender = elector_spelling_is_same_name (word, "from");

      if (*id == '\0' || (!is_sender && !elector_spelling_is_same_name (word, "to")))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("write messages like “%s from 1 to 2”"), item);
      if (!elector_config_parse_node (config, id, is_sender ? &messages.from : &messages.to, error))
        return FALSE;
      word = rest;
    }
  if (self->n_messages == ELECTOR_FOCUS_MAX_ITEMS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list can have at most %d items"),
                           ELECTOR_FOCUS_MAX_ITEMS);
  self->messages[self->n_messages++] = messages;
  return TRUE;
}

gboolean
elector_focus_parse_hidden (const char *word, guint *hidden, GError **error)
{
  static const ElectorHidden parts[] = { ELECTOR_HIDE_LOGS,       ELECTOR_HIDE_RESOURCE,    ELECTOR_HIDE_TIMEOUTS,
                                         ELECTOR_HIDE_NEXT_INDEX, ELECTOR_HIDE_COMPARISONS, ELECTOR_HIDE_FLIGHTS,
                                         ELECTOR_HIDE_VALUES,     ELECTOR_HIDE_VERDICTS };
  static const char *const words[] = { "logs",      "resource", "timeouts", "next-index", "comparisons",
                                       "in-flight", "values",   "verdicts", NULL };
  g_autofree char *choices = g_strjoinv (", ", (char **) words);

  for (guint i = 0; words[i] != NULL; i++)
    if (elector_spelling_is_same_name (words[i], word))
      {
        *hidden |= parts[i];
        return TRUE;
      }
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is not one of: %s"), word, choices);
}

ElectorFocusNote *
elector_focus_add_note (ElectorFocus *self, const char *format, ...)
{
  ElectorFocusNote *note;
  const char *end = NULL;
  va_list args;

  self->n_notes = MIN (self->n_notes + 1, ELECTOR_FOCUS_MAX_NOTES);
  note = &self->notes[self->n_notes - 1];
  *note = (ElectorFocusNote) { 0 };
  va_start (args, format);
  g_vsnprintf (note->text, sizeof note->text, format, args);
  va_end (args);
  g_utf8_validate (note->text, -1, &end);
  note->text[end - note->text] = '\0';
  return note;
}

/* --- Reading --- */

/* Returns the untranslated sentence of the key's value. */
static const char *
get_sentence (const char *point)
{
  const char *colon = strchr (point, ':');

  return colon != NULL ? colon + 1 + strspn (colon + 1, " \t") : "";
}

static gboolean
parse_timer (Point *self, const char *name, const ElectorConfig *config, GError **error)
{
  if (self->timer >= 0 || config->n_nodes > MAX_CHART_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("a point can show one timer, for at most %d nodes"),
                           MAX_CHART_NODES);
  self->timer = elector_fault_find_timer (config->protocol, name);
  self->focus.hidden |=
      ELECTOR_HIDE_LOGS | ELECTOR_HIDE_RESOURCE | ELECTOR_HIDE_TIMEOUTS; /* The chart replaces them. */
  return self->timer >= 0 || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the algorithm has no timer “%s”"), name);
}

/* "timer election", "events 2", "node 2", or messages */
static gboolean
parse_shown (Point *self, char *item, const ElectorConfig *config, GError **error)
{
  g_autofree char *word = g_strdup (item);
  const char *rest = elector_split_word (word);
  gboolean is_node = elector_spelling_is_same_name (word, "node");
  ElectorNodeId node = ELECTOR_NO_NODE;

  if (elector_spelling_is_same_name (word, "timer"))
    return parse_timer (self, rest, config, error);
  if (!is_node && !elector_spelling_is_same_name (word, "events"))
    return elector_focus_parse_messages (&self->focus, item, config, error);
  if (!elector_config_parse_node (config, rest, &node, error))
    return FALSE;
  elector_node_set_add (is_node ? &self->focus.nodes : &self->listed, node);
  return TRUE;
}

/* "break linearizable", after the word "until" */
static gboolean
parse_aim (Point *self, const char *text, const ElectorConfig *config, GError **error)
{
  ElectorGoal goal;

  if (!elector_goal_parse (&goal, text, config, error))
    return FALSE;
  if (goal.kind != ELECTOR_GOAL_LANDMARK || goal.landmark.kind != ELECTOR_LANDMARK_BREAK || goal.landmark.type == 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("an instruction ends with a violation, like “%s”"),
                           "until break linearizable");
  self->aim = (int) goal.landmark.type - 1;
  return TRUE;
}

/* A condition; "start"; "until" with a violation; or "show" or "hide" with a list. */
static gboolean
parse_item (Point *self, const char *text, const ElectorConfig *config, GError **error)
{
  g_autofree char *item = elector_spelling_normalize (text);
  g_auto (GStrv) list = NULL;
  gboolean shows;

  for (char *p = item; *p != '\0' && *p != ' '; p++)
    *p = g_ascii_tolower (*p);
  if (g_str_equal (item, "start"))
    {
      self->is_start = TRUE;
      return TRUE;
    }
  if (g_str_has_prefix (item, "until "))
    return parse_aim (self, elector_split_word (item), config, error);
  shows = g_str_has_prefix (item, "show ");
  if (!shows && !g_str_has_prefix (item, "hide "))
    return self->n_goals < MAX_CONDITIONS
               ? elector_goal_parse (&self->goals[self->n_goals++], item, config, error)
               : elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list can have at most %d items"), MAX_CONDITIONS);
  list = g_strsplit (elector_split_word (item), ",", -1);
  for (guint i = 0; list[i] != NULL; i++)
    if (shows ? !parse_shown (self, g_strstrip (list[i]), config, error)
              : !elector_focus_parse_hidden (g_strstrip (list[i]), &self->focus.hidden, error))
      return FALSE;
  return TRUE;
}

static gboolean
parse_point (Point *self, const char *text, const ElectorConfig *config, GError **error)
{
  g_autofree char *head = g_strstrip (g_strndup (text, strcspn (text, ":")));
  g_auto (GStrv) items = g_strsplit (head, ";", -1);

  *self = (Point) { .focus.is_step = TRUE, .timer = -1, .aim = -1 };
  for (guint i = 0; items[i] != NULL && *get_sentence (text) != '\0'; i++)
    if (!parse_item (self, items[i], config, error))
      return FALSE;
  return self->n_goals > 0
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                            _ ("write a condition and a sentence, like “leader 4: Node 4 takes over.”"));
}

/* The scenario has a point, which was checked when it was read. */
static Point
get_point (ElectorScenario *self)
{
  Point point;

  parse_point (&point, elector_scenario_get_point (self, NULL), elector_scenario_get_config (self), NULL);
  return point;
}

gboolean
elector_scenario_read_point (const ElectorKeyReader *keys, ElectorScenarioParts *parts, GError **error)
{
  g_autofree char *point = g_key_file_get_locale_string (keys->keys, keys->group, "point", NULL, NULL);
  Point parsed;

  if (point == NULL)
    return TRUE;
  if (!parse_point (&parsed, point, &parts->config, error))
    return elector_key_reader_locate (keys, "point", error);
  parts->point = g_strchomp (g_steal_pointer (&point));
  elector_key_reader_complain (keys, "point", &parts->point_missed, _ ("the run never reaches this point"));
  return TRUE;
}

const char *
elector_scenario_get_point_text (ElectorScenario *self)
{
  const char *point = elector_scenario_get_point (self, NULL);

  return point != NULL ? _ (get_sentence (point)) : NULL;
}

gboolean
elector_scenario_starts_at_point (ElectorScenario *self)
{
  return elector_scenario_get_point (self, NULL) != NULL && get_point (self).is_start;
}

int
elector_scenario_get_aim (ElectorScenario *self)
{
  return elector_scenario_get_point (self, NULL) != NULL ? get_point (self).aim : -1;
}

/* --- The time --- */

/* Looks for the conditions, one after the other, in what a run has played. start is the position after its boot. */
static Found
look_up (ElectorRun *run, guint start)
{
  Point point = get_point (elector_run_get_scenario (run));
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorTime limit = elector_run_get_time (run);
  Found found = { 0 };

  for (guint i = 0; i < point.n_goals; i++)
    {
      found.since = MAX (i > 0 ? elector_trace_find_time (trace, found.time) : start, elector_trace_get_first (trace));
      found.time = elector_goal_find_in_trace (&point.goals[i], trace, found.since, found.time, limit);
      if (found.time > limit)
        return (Found) { ELECTOR_NEVER, 0 };
    }
  return found;
}

/* Plays the scenario once, in stretches that double, until it has reached the point. */
static Found
search (ElectorScenario *self)
{
  g_autoptr (ElectorRun) run = elector_run_new (self);
  guint start = elector_trace_get_length (elector_run_get_trace (run));
  ElectorTime until = elector_scenario_get_until (self);
  ElectorTime limit = until != ELECTOR_NEVER ? until : DEFAULT_LIMIT;

  for (ElectorTime time = ELECTOR_SEC;; time *= 2)
    {
      Found found;

      elector_run_advance (run, MIN (time, limit));
      found = look_up (run, start);
      if (found.time != ELECTOR_NEVER || time >= limit || elector_run_get_error (run) != NULL)
        return found;
    }
}

const GError *
elector_run_check_point (ElectorRun *run, guint start)
{
  const GError *missed = NULL;

  if (elector_scenario_get_point (elector_run_get_scenario (run), &missed) == NULL
      || elector_trace_get_first (elector_run_get_trace (run)) > start)
    return NULL;
  return look_up (run, start).time == ELECTOR_NEVER ? missed : NULL;
}

static const Found *
find (ElectorScenario *self)
{
  Found *found = g_object_get_data (G_OBJECT (self), CACHE_KEY);

  if (found == NULL)
    {
      found = g_new (Found, 1);
      *found = search (self);
      g_object_set_data_full (G_OBJECT (self), CACHE_KEY, found, g_free);
    }
  return found;
}

ElectorTime
elector_scenario_find_point (ElectorScenario *self, GError **error)
{
  const GError *missed = NULL;

  if (elector_scenario_get_point (self, &missed) == NULL)
    return ELECTOR_NEVER;
  if (find (self)->time == ELECTOR_NEVER)
    g_propagate_error (error, g_error_copy (missed));
  return find (self)->time;
}

/* --- The picture --- */

int
elector_scenario_get_point_timer (ElectorScenario *self)
{
  return get_point (self).timer;
}

/* Returns the words for a change of a node's condition, for a victory, and for a vote if votes are shown; or NULL. */
static char *
format_event (const ElectorRecord *record, const ElectorConfig *config, gboolean shows_votes)
{
  const char *name = elector_config_name_node (config, record->node);

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_CRASH:
      return g_strdup_printf (_ ("Node %s crashes"), name);
    case ELECTOR_RECORD_RECOVER:
      return g_strdup_printf (_ ("Node %s recovers"), name);
    case ELECTOR_RECORD_PAUSE:
      return g_strdup_printf (_ ("Node %s pauses"), name);
    case ELECTOR_RECORD_RESUME:
      return g_strdup_printf (_ ("Node %s resumes"), name);
    case ELECTOR_RECORD_ROLE:
      return record->detail == ELECTOR_ROLE_LEADER ? g_strdup_printf (_ ("Node %s is elected"), name) : NULL;
    case ELECTOR_RECORD_VOTE:
      return shows_votes && record->peer != ELECTOR_NO_NODE
                 ? g_strdup_printf (_ ("Node %s votes for node %s"), name,
                                    elector_config_name_node (config, record->peer))
                 : NULL;
    default:
      return NULL;
    }
}

/* Lists the last events of some nodes between two positions. */
static void
note_events (ElectorFocus *focus, const ElectorNodeSet *nodes, ElectorTrace *trace, guint since, guint position)
{
  for (guint i = MAX (since, elector_trace_get_first (trace)); nodes->n > 0 && i < position; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      g_autofree char *text = NULL;
      g_autofree char *time = NULL;

      if (record->node != ELECTOR_NO_NODE && elector_node_set_has (nodes, record->node))
        text = format_event (record, elector_trace_get_config (trace), focus->shows_votes);
      if (text == NULL)
        continue;
      if (focus->n_notes == ELECTOR_FOCUS_MAX_NOTES)
        memmove (focus->notes, focus->notes + 1, --focus->n_notes * sizeof *focus->notes);
      time = elector_format_seconds (record->time);
      elector_focus_add_note (focus, "%s  %s", time, text);
    }
}

/* The votes of a leader that was elected before a position are no evidence for what happened after it. */
static gboolean
has_earlier_leader (ElectorTrace *trace, const ElectorState *state, guint position)
{
  const ElectorHistory *history = elector_trace_get_history (trace);
  const ElectorHistoryReign *reign =
      &elector_history_get_reigns (history, NULL)[elector_history_find_reign (history, state->time)];

  return reign->n_leaders > 0 && reign->position < position;
}

/* Unless the point declares nodes, those named by their ids are emphasized, and a group such as "the others" fades no
 * node. The named messages stay as arrows from the last condition but one. The resource is evidence once it has
 * rejected or lost a write. */
void
elector_scenario_focus_point (ElectorScenario *self, ElectorFocus *focus, ElectorTrace *trace,
                              const ElectorState *state, guint position)
{
  const char *sentence = get_sentence (elector_scenario_get_point (self, NULL));
  g_autoptr (GArray) mentions = elector_mentions_find (sentence, state->config);
  Point point = get_point (self);

  *focus = point.focus;
  elector_focus_name_mentioned (focus, sentence, state->config);
  for (guint i = 0; i < mentions->len; i++)
    {
      const ElectorMention *mention = &g_array_index (mentions, ElectorMention, i);

      for (guint32 node = mention->first; mention->kind == ELECTOR_MENTION_NODE && node <= mention->value; node++)
        if (point.focus.nodes.n == 0)
          elector_focus_emphasize (focus, (ElectorNodeId) node);
      if (mention->kind == ELECTOR_MENTION_MESSAGE && focus->n_messages < ELECTOR_FOCUS_MAX_ITEMS)
        focus->messages[focus->n_messages++] = (ElectorFocusMessages) { .type = mention->value };
      if (mention->kind == ELECTOR_MENTION_ENTRY && focus->n_entries < ELECTOR_FOCUS_MAX_ITEMS)
        focus->entries[focus->n_entries++] = (ElectorFocusEntries) { ELECTOR_NO_NODE, mention->first, mention->value };
    }
  focus->has_resource = state->client.lost > 0 || (state->client.fencing && state->client.refused > 0);
  elector_focus_follow_messages (focus, trace, state, find (self)->since, position);
  if (point.focus.n_messages > 0 && has_earlier_leader (trace, state, find (self)->since))
    focus->shows_votes = FALSE;
  note_events (focus, &point.listed, trace, find (self)->since, position);
}
