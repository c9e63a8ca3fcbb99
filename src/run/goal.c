/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/goal.h"

#include "base/error.h"
#include "base/text-template.h"
#include "base/units.h"
#include "core/node-text.h"
#include "trace/history.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static gboolean
holds (const ElectorGoal *self, const ElectorState *state)
{
  gboolean all_up = elector_state_count_up (state) == state->config->n_nodes;
  ElectorNodeId node = self->landmark.node, leader = elector_state_find_agreed (state);
  gboolean agreed = leader != ELECTOR_NO_NODE && (node == ELECTOR_NO_NODE || leader == node);

  switch (self->kind)
    {
    case ELECTOR_GOAL_AGREED:
      return agreed;
    case ELECTOR_GOAL_UNITED:
      return all_up && agreed;
    case ELECTOR_GOAL_LEADERS:
      return state->n_leaders >= self->n;
    case ELECTOR_GOAL_LEADS:
      return all_up && elector_status_leads (&state->nodes[node - 1].status);
    case ELECTOR_GOAL_ANSWERED:
      return elector_status_leads (&state->nodes[node - 1].status)
             || (guint) __builtin_popcountll (state->nodes[node - 1].tally.yes | state->nodes[node - 1].tally.no)
                  >= elector_config_get_majority (state->config);
    case ELECTOR_GOAL_LANDMARK:
    case ELECTOR_GOAL_FLIGHT:
    case ELECTOR_GOAL_AFTER:
    case ELECTOR_GOAL_LEADERLESS:
    case ELECTOR_GOAL_DEPOSED:
    case ELECTOR_GOAL_END:
    default:
      g_return_val_if_reached (FALSE);
    }
}

/* The first time at which nobody has led for the duration, after time and up to limit; or NEVER. */
static ElectorTime
find_leaderless (const ElectorGoal *self, ElectorTrace *trace, ElectorTime time, ElectorTime limit)
{
  guint n;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (elector_trace_get_history (trace), &n);

  for (guint i = 0; i < n; i++)
    {
      ElectorTime end = i + 1 < n ? reigns[i + 1].time : limit, reached = MAX (reigns[i].time, time) + self->duration;

      if (reigns[i].n_leaders == 0 && reached <= MIN (end, limit))
        return reached;
    }
  return ELECTOR_NEVER;
}

/* The first time from position on and up to limit at which a period without a leader follows one with a leader. */
static ElectorTime
find_deposed (ElectorTrace *trace, guint position, ElectorTime limit)
{
  guint n;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (elector_trace_get_history (trace), &n);

  for (guint i = 1; i < n && reigns[i].time <= limit; i++)
    if (reigns[i].position >= position && reigns[i].n_leaders == 0 && reigns[i - 1].n_leaders > 0)
      return reigns[i].time;
  return ELECTOR_NEVER;
}

/* The first time from position on at which the landmark comes. */
static ElectorTime
find_landmark (const ElectorGoal *self, ElectorTrace *trace, guint position, ElectorTime limit)
{
  guint found = elector_landmark_find_next (&self->landmark, trace, position);
  ElectorTime time = found != ELECTOR_NO_RECORD ? elector_trace_get_record (trace, found)->time : ELECTOR_NEVER;

  if (time != ELECTOR_NEVER && self->kind == ELECTOR_GOAL_FLIGHT)
    time += elector_trace_get_record (trace, found)->b / 2;
  return time <= limit ? time : ELECTOR_NEVER;
}

/* The first event from position on after which all is as it should be. */
static ElectorTime
find_state (const ElectorGoal *self, ElectorTrace *trace, guint position, ElectorTime limit)
{
  guint state_position = G_MAXUINT;
  ElectorTime found = ELECTOR_NEVER;
  ElectorState state = { 0 };

  while (found == ELECTOR_NEVER && position < elector_trace_get_length (trace)
         && elector_trace_get_record (trace, position)->time <= limit)
    {
      ElectorTime time = elector_trace_get_record (trace, position)->time;

      position = elector_trace_find_event_end (trace, position);
      elector_trace_seek (trace, &state, &state_position, position, time);
      found = holds (self, &state) ? time : ELECTOR_NEVER;
    }
  elector_state_clear (&state);
  return found;
}

/* Like elector_goal_find(), in a trace that reaches limit. */
ElectorTime
elector_goal_find_in_trace (const ElectorGoal *self, ElectorTrace *trace, guint position, ElectorTime time,
                            ElectorTime limit)
{
  if (self->kind == ELECTOR_GOAL_AFTER)
    return time + self->duration;
  if (self->kind == ELECTOR_GOAL_LEADERLESS)
    return find_leaderless (self, trace, time, limit);
  if (self->kind == ELECTOR_GOAL_DEPOSED)
    return MIN (find_deposed (trace, position, limit),
                self->duration > 0 ? find_leaderless (self, trace, time, limit) : ELECTOR_NEVER);
  if (self->kind == ELECTOR_GOAL_LANDMARK || self->kind == ELECTOR_GOAL_FLIGHT)
    return find_landmark (self, trace, position, limit);
  return find_state (self, trace, position, limit);
}

static ElectorTime
find_end (ElectorRecording *recording)
{
  ElectorTrace *trace = elector_recording_get_trace (recording);

  return elector_trace_get_record (trace, elector_trace_get_length (trace) - 1)->time;
}

/* When the run, if nobody does anything more to it, reaches the goal after the first position records, which are told
 * at time: not at that moment itself, but later. ELECTOR_NEVER: not up to limit. The run stays as it is. */
ElectorTime
elector_goal_find (const ElectorGoal *self, ElectorRun *run, guint position, ElectorTime time, ElectorTime limit)
{
  ElectorPlace place = elector_run_get_place (run);
  g_autoptr (ElectorRun) copy = NULL;

  if (self->kind == ELECTOR_GOAL_AFTER)
    return time + self->duration;
  if (self->kind == ELECTOR_GOAL_END)
    return elector_run_is_recorded (run) ? MAX (time, find_end (elector_run_get_recording (run))) : ELECTOR_NEVER;
  copy = elector_run_new_until (run, &place);
  elector_run_advance (copy, MAX (limit, elector_run_get_time (copy)));
  return elector_goal_find_in_trace (self, elector_run_get_trace (copy), position, time, limit);
}

/* --- Reading --- */

static gboolean
parse_node (ElectorGoal *self, char *text, const ElectorConfig *config, GError **error)
{
  return elector_config_parse_node (config, text, &self->landmark.node, error);
}

static gboolean
parse_n_nodes (ElectorGoal *self, char *text, const ElectorConfig *config, GError **error)
{
  guint64 n;

  if (!elector_parse_number (text, 1, config->n_nodes, &n, error))
    return FALSE;
  self->n = (guint) n;
  return TRUE;
}

static gboolean
parse_duration (ElectorGoal *self, char *text, const ElectorConfig *config, GError **error)
{
  return elector_parse_duration (text, &self->duration, error);
}

static gboolean
parse_property (ElectorGoal *self, char *text, const ElectorConfig *config, GError **error)
{
  ElectorProperty property;

  if (!elector_property_from_id (text, &property))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("there is no property “%s”"), text);
  self->landmark.type = 1 + property;
  return TRUE;
}

/* Returns the type of a message, or -1. The name on the stage comes first: Raft's "Vote" is the reply, although "VOTE"
 * is the id of the request. */
int
elector_lesson_find_message (const ElectorProtocol *protocol, const char *word)
{
  for (guint type = 0; type < protocol->messages.length; type++)
    if (g_ascii_strcasecmp (elector_protocol_get_message_name (protocol, type), word) == 0)
      return (int) type;
  return elector_protocol_find_message (protocol, word);
}

/* "message" reads the id first, like a fault. */
static gboolean
parse_message (ElectorGoal *self, char *text, const ElectorConfig *config, GError **error)
{
  char *node = elector_split_word (text);
  int type = self->kind == ELECTOR_GOAL_FLIGHT ? elector_lesson_find_message (config->protocol, text)
                                               : elector_protocol_find_message (config->protocol, text);

  if (type < 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("the algorithm has no message “%s”"), text);
  self->landmark.type = (guint) type;
  return *node == '\0' || parse_node (self, node, config, error);
}

static gboolean
parse_step (ElectorGoal *self, char *text, const ElectorConfig *config, GError **error)
{
  char *node = elector_split_word (text);
  int step = elector_protocol_find_step (config->protocol, text);

  if (step < 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("the algorithm has no step “%s”"), text);
  self->landmark.type = (guint) step;
  return *node == '\0' || parse_node (self, node, config, error);
}

static const struct
{
  const char *word;
  ElectorGoalKind kind;
  ElectorLandmarkKind landmark;
  gboolean can_be_alone;
  gboolean (*parse) (ElectorGoal *self, char *text, const ElectorConfig *config, GError **error); /* what follows */
} words[] = {
  { "election", ELECTOR_GOAL_LANDMARK, ELECTOR_LANDMARK_ELECTION, TRUE, parse_node },
  { "leader", ELECTOR_GOAL_LANDMARK, ELECTOR_LANDMARK_ELECTED, TRUE, parse_node },
  { "change", ELECTOR_GOAL_LANDMARK, ELECTOR_LANDMARK_CHANGE, TRUE, NULL },
  { "message", ELECTOR_GOAL_LANDMARK, ELECTOR_LANDMARK_MESSAGE, FALSE, parse_message },
  { "flight", ELECTOR_GOAL_FLIGHT, ELECTOR_LANDMARK_MESSAGE, FALSE, parse_message },
  { "step", ELECTOR_GOAL_LANDMARK, ELECTOR_LANDMARK_STEP, FALSE, parse_step },
  { "break", ELECTOR_GOAL_LANDMARK, ELECTOR_LANDMARK_BREAK, FALSE, parse_property },
  { "after", ELECTOR_GOAL_AFTER, ELECTOR_N_LANDMARKS, FALSE, parse_duration },
  { "agreed", ELECTOR_GOAL_AGREED, ELECTOR_N_LANDMARKS, TRUE, parse_node },
  { "united", ELECTOR_GOAL_UNITED, ELECTOR_N_LANDMARKS, FALSE, parse_node },
  { "leads", ELECTOR_GOAL_LEADS, ELECTOR_N_LANDMARKS, FALSE, parse_node },
  { "leaders", ELECTOR_GOAL_LEADERS, ELECTOR_N_LANDMARKS, FALSE, parse_n_nodes },
  { "leaderless", ELECTOR_GOAL_LEADERLESS, ELECTOR_N_LANDMARKS, FALSE, parse_duration },
  { "deposed", ELECTOR_GOAL_DEPOSED, ELECTOR_N_LANDMARKS, TRUE, parse_duration },
  { "answered", ELECTOR_GOAL_ANSWERED, ELECTOR_N_LANDMARKS, FALSE, parse_node },
};

/* Reads "leader 4"; the words are those above. Errors: ELECTOR_ERROR. */
gboolean
elector_goal_parse (ElectorGoal *self, const char *text, const ElectorConfig *config, GError **error)
{
  g_autofree char *copy = g_strstrip (g_strdup (text));
  char *argument = elector_split_word (copy);

  *self = (ElectorGoal) { 0 };
  for (gsize i = 0; i < G_N_ELEMENTS (words); i++)
    if (strcmp (copy, words[i].word) == 0)
      {
        self->kind = words[i].kind;
        self->landmark.kind = words[i].landmark;
        if (*argument == '\0' && words[i].can_be_alone)
          return TRUE;
        if (*argument == '\0')
          return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” needs an argument"), copy);
        if (words[i].parse == NULL)
          return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” takes no arguments"), copy);
        return words[i].parse (self, argument, config, error);
      }
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is not a known condition"), text);
}

/* --- Telling --- */

/* What is waited for, in a sentence, translated. */
char *
elector_goal_format (const ElectorGoal *self, const ElectorConfig *config)
{
  /* They take the node, if any. */
  static const char *const texts[] = {
    [ELECTOR_GOAL_AFTER] = N_("Watch for a moment"),
    [ELECTOR_GOAL_AGREED] = N_("Waiting until all live nodes agree on a leader"),
    [ELECTOR_GOAL_UNITED] = N_("Waiting until all nodes are up and follow node %u"),
    [ELECTOR_GOAL_LEADS] = N_("Waiting until node %u leads while all nodes are up"),
    [ELECTOR_GOAL_DEPOSED] = N_("Waiting until the cluster loses its leader"),
    [ELECTOR_GOAL_ANSWERED] = N_("Waiting until a majority has answered node %u"),
    [ELECTOR_GOAL_END] = N_("Waiting until the election is over"),
  };
  static const char *const landmarks[ELECTOR_N_LANDMARKS] = {
    [ELECTOR_LANDMARK_ELECTION] = N_("Waiting until an election starts"),
    [ELECTOR_LANDMARK_ELECTED] = N_("Waiting until a node becomes leader"),
    [ELECTOR_LANDMARK_CHANGE] = N_("Waiting until the leader changes"),
    [ELECTOR_LANDMARK_STEP] = N_("Waiting until the marked line runs"),
  };
  g_autofree char *duration = elector_localize_decimals (elector_format_duration (self->duration));
  guint32 id = elector_config_get_id (config, self->landmark.node);

  switch (self->kind)
    {
    case ELECTOR_GOAL_FLIGHT:
    case ELECTOR_GOAL_LANDMARK:
      if (self->landmark.kind == ELECTOR_LANDMARK_MESSAGE)
        return g_strdup_printf (_("Waiting until %s is sent"),
                                elector_protocol_get_message_name (config->protocol, self->landmark.type));
      if (self->landmark.kind == ELECTOR_LANDMARK_BREAK)
        return g_strdup_printf (_("Waiting until the status of “%s” changes"),
                                elector_protocol_describe_property (config->protocol,
                                                                    (ElectorProperty) (self->landmark.type - 1)));
      if (self->landmark.kind == ELECTOR_LANDMARK_ELECTED && self->landmark.node != ELECTOR_NO_NODE)
        return g_strdup_printf (_("Waiting until node %u becomes leader"), id);
      return g_strdup (_(landmarks[self->landmark.kind]));
    case ELECTOR_GOAL_LEADERS:
      return g_strdup_printf (_("Waiting until %u nodes lead at once"), self->n);
    case ELECTOR_GOAL_LEADERLESS:
      return g_strdup_printf (_("Waiting until there has been no leader for %s"), duration);
    default:
      return g_strdup_printf (elector_translate_format ("%u", texts[self->kind]), id);
    }
}
