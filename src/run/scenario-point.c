/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/scenario-point.h"

#include "base/error.h"
#include "base/spelling.h"
#include "run/goal.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define MAX_CONDITIONS 8

/* How far a scenario without an end is searched. */
#define DEFAULT_LIMIT (60 * ELECTOR_SEC)

#define CACHE_KEY "elector-point"

typedef struct
{
  ElectorTime time;
  guint since; /* the position of the condition before the last one */
} Found;

/* Returns the untranslated sentence of the key's value. */
static const char *
get_sentence (const char *point)
{
  const char *colon = strchr (point, ':');

  return colon != NULL ? colon + 1 + strspn (colon + 1, " \t") : "";
}

/* Returns an array of ElectorGoal. */
static GArray *
parse_conditions (const char *point, const ElectorConfig *config, GError **error)
{
  g_autofree char *head = g_strstrip (g_strndup (point, strcspn (point, ":")));
  g_auto (GStrv) items = g_strsplit (head, ";", -1);
  g_autoptr (GArray) goals = g_array_new (FALSE, TRUE, sizeof (ElectorGoal));

  if (items[0] == NULL || *get_sentence (point) == '\0')
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                      _ ("write a condition and a sentence, like “leader 4: Node 4 takes over.”"));
      return NULL;
    }
  if (g_strv_length (items) > MAX_CONDITIONS)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the list can have at most %d items"), MAX_CONDITIONS);
      return NULL;
    }
  g_array_set_size (goals, g_strv_length (items));
  for (guint i = 0; i < goals->len; i++)
    {
      g_autofree char *item = elector_spelling_normalize (items[i]);

      for (char *p = item; *p != '\0' && *p != ' '; p++)
        *p = g_ascii_tolower (*p);
      if (!elector_goal_parse (&g_array_index (goals, ElectorGoal, i), item, config, error))
        return NULL;
    }
  return g_steal_pointer (&goals);
}

gboolean
elector_scenario_read_point (const ElectorKeyReader *keys, ElectorScenarioParts *parts, GError **error)
{
  g_autofree char *point = g_key_file_get_locale_string (keys->keys, keys->group, "point", NULL, NULL);
  g_autoptr (GArray) goals = NULL;

  if (point == NULL)
    return TRUE;
  goals = parse_conditions (point, &parts->config, error);
  if (goals == NULL)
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

/* Looks for the conditions, one after the other, in what a run has played. start is the position after its boot. */
static Found
look_up (ElectorRun *run, guint start)
{
  ElectorScenario *self = elector_run_get_scenario (run);
  g_autoptr (GArray) goals =
      parse_conditions (elector_scenario_get_point (self, NULL), elector_scenario_get_config (self), NULL);
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorTime limit = elector_run_get_time (run);
  Found found = { 0 };

  for (guint i = 0; i < goals->len; i++)
    {
      found.since = MAX (i > 0 ? elector_trace_find_time (trace, found.time) : start, elector_trace_get_first (trace));
      found.time =
          elector_goal_find_in_trace (&g_array_index (goals, ElectorGoal, i), trace, found.since, found.time, limit);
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

/* Nodes named by their ids are emphasized, and a group such as "the others" fades no node. The named messages stay as
 * arrows from the last condition but one. The resource is evidence once it has rejected or lost a write. */
void
elector_scenario_focus_point (ElectorScenario *self, ElectorFocus *focus, ElectorTrace *trace,
                              const ElectorState *state, guint position)
{
  const char *sentence = get_sentence (elector_scenario_get_point (self, NULL));
  g_autoptr (GArray) mentions = elector_mentions_find (sentence, state->config);

  *focus = (ElectorFocus) { .is_step = TRUE };
  elector_focus_name_mentioned (focus, sentence, state->config);
  for (guint i = 0; i < mentions->len; i++)
    {
      const ElectorMention *mention = &g_array_index (mentions, ElectorMention, i);

      for (guint32 node = mention->first; mention->kind == ELECTOR_MENTION_NODE && node <= mention->value; node++)
        elector_focus_emphasize (focus, (ElectorNodeId) node);
      if (mention->kind == ELECTOR_MENTION_MESSAGE && focus->n_messages < ELECTOR_FOCUS_MAX_ITEMS)
        focus->messages[focus->n_messages++] = (ElectorFocusMessages) { .type = mention->value };
      if (mention->kind == ELECTOR_MENTION_ENTRY && focus->n_entries < ELECTOR_FOCUS_MAX_ITEMS)
        focus->entries[focus->n_entries++] = (ElectorFocusEntries) { ELECTOR_NO_NODE, mention->first, mention->value };
    }
  focus->has_resource = state->client.lost > 0 || (state->client.fencing && state->client.refused > 0);
  elector_focus_follow_messages (focus, trace, state, find (self)->since, position);
}
