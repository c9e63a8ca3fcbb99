/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/lesson-exercise.h"

#include "base/spelling.h"
#include "textbook/elector-playback.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>

#define EXERCISE_KEY "elector-exercise"

static const ElectorExercise *
get_exercise (ElectorScenario *scenario)
{
  return g_object_get_data (G_OBJECT (scenario), EXERCISE_KEY);
}

static gboolean
is_controlled (const ElectorKeyReader *keys, const char *key)
{
  const char *name = elector_key_reader_get (keys, "set");

  return name != NULL && elector_spelling_is_same_name (name, key);
}

gboolean
elector_lesson_starts_exercise (const ElectorKeyReader *keys)
{
  return elector_key_reader_get (keys, "ids") != NULL || elector_key_reader_get (keys, "initiators") != NULL
         || is_controlled (keys, "ids") || is_controlled (keys, "initiators");
}

/* Returns the text of a key, with the control's value in place of "{value}", or that value if the control sets the key.
 * Sets *source to the key that an error is about. */
static char *
read_text (const ElectorKeyReader *keys, const char *key, const char *fallback, const char *value, const char **source)
{
  const char *given = elector_key_reader_get (keys, key);
  gboolean is_value = value != NULL && is_controlled (keys, key);
  GString *text = g_string_new (is_value ? value : given != NULL ? given : fallback);

  *source = is_value ? "values" : given != NULL ? key : NULL;
  if (value != NULL)
    g_string_replace (text, "{value}", value, 0);
  return g_string_free (text, FALSE);
}

static gboolean
read_nodes (const ElectorKeyReader *keys, ElectorExercise *exercise, const char *value, GError **error)
{
  static const struct
  {
    const char *key;
    const char *fallback;
    gboolean (*set) (ElectorExercise *self, const char *text, GError **error);
  } lists[] = {
    { "crashed", "none", elector_exercise_set_crashed },
    { "detected", "none", elector_exercise_set_detected },
    { "initiators", "all", elector_exercise_set_initiators },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      const char *source = NULL;
      g_autofree char *text = read_text (keys, lists[i].key, lists[i].fallback, value, &source);

      if (!lists[i].set (exercise, text, error))
        return elector_key_reader_locate (keys, source, error);
    }
  return TRUE;
}

static gboolean
read_exercise (const ElectorKeyReader *keys, ElectorExercise *exercise, const ElectorConfig *config, const char *value,
               GError **error)
{
  const char *source = NULL;
  g_autofree char *usual_ids = elector_config_format_ids (config);
  g_autofree char *ids = read_text (keys, "ids", usual_ids, value, &source);

  source = source != NULL ? source : "initiators";
  if (elector_exercise_needs_logs (config->protocol))
    return elector_key_reader_complain (keys, source, error, _ ("%s is driven by timeouts, so it has no initiators"),
                                        _ (config->protocol->name));
  if (!elector_exercise_accepts (config->protocol, error)
      || !elector_exercise_init (exercise, config->protocol, ids, error))
    return elector_key_reader_locate (keys, source, error);
  if (is_controlled (keys, "nodes") && exercise->config.n_nodes != config->n_nodes)
    return elector_key_reader_complain (keys, source, error,
                                        _ ("the control sets the number of nodes, so write the ids like “{value}..1”"));
  exercise->config.rules = config->rules;
  memcpy (exercise->config.parameters, config->parameters, sizeof config->parameters);
  return read_nodes (keys, exercise, value, error);
}

ElectorScenario *
elector_lesson_read_exercise (const ElectorKeyReader *keys, ElectorScenarioParts *parts, const char *value,
                              GError **error)
{
  g_autofree ElectorExercise *exercise = g_new0 (ElectorExercise, 1);
  ElectorScenario *scenario = NULL;

  if (!read_exercise (keys, exercise, &parts->config, value, error))
    return NULL;
  parts->config = elector_exercise_get_run_config (exercise);
  parts->config.names = NULL; /* A scenario has only ids. */
  parts->until = ELECTOR_NEVER;
  g_array_set_size (parts->faults, 0);
  elector_network_config_init (&parts->network);
  scenario = elector_scenario_new (parts);
  g_object_set_data_full (G_OBJECT (scenario), EXERCISE_KEY, g_steal_pointer (&exercise), g_free);
  return scenario;
}

static gboolean
resolve_name_cb (const GMatchInfo *match, GString *result, gpointer config)
{
  g_autofree char *word = g_match_info_fetch (match, 0);
  ElectorNodeId node = elector_config_find_name (config, word);

  if (node != ELECTOR_NO_NODE)
    g_string_append_printf (result, "%u", elector_config_get_id (config, node));
  else
    g_string_append (result, word);
  return FALSE;
}

void
elector_lesson_resolve_names (ElectorKeyReader *keys, ElectorScenario *scenario)
{
  /* The keys that take nodes, and where. The unit in "after 2 s" is no node. */
  static const char *const places[][2] = {
    { "nodes", "\\w+" },
    { "timers-of", "\\w+" },
    { "majorities", "\\w+" },
    { "entries", "\\w+(?=\\s*:)" },
    { "replies", "(^|\\|)\\s*\\K\\w+" },
    { "messages", "\\s(from|to)\\s+\\K\\w+" },
    { "until", "(^|\\s)[a-z]\\S*\\s+\\K\\w+(?=\\s*$)" },
  };
  const ElectorExercise *exercise = get_exercise (scenario);

  for (gsize i = 0; i < G_N_ELEMENTS (places) && exercise != NULL && exercise->config.names != NULL; i++)
    {
      const char *text = elector_key_reader_get (keys, places[i][0]);
      g_autoptr (GRegex) regex = g_regex_new (places[i][1], G_REGEX_CASELESS, 0, NULL);
      g_autofree char *resolved = text != NULL ? g_regex_replace_eval (regex, text, -1, 0, 0, resolve_name_cb,
                                                                       (gpointer) &exercise->config, NULL)
                                               : NULL;

      if (resolved != NULL)
        g_key_file_set_string (keys->keys, keys->group, places[i][0], resolved);
    }
}

static gboolean
refuse_keys (const ElectorKeyReader *keys, const char *const *names, gboolean is_exercise, GError **error)
{
  for (; *names != NULL; names++)
    if (elector_key_reader_get (keys, *names) != NULL)
      return elector_key_reader_complain (keys, *names, error,
                                          is_exercise
                                              ? _ ("“%s” cannot be used in an election with “ids” or “initiators”")
                                              : _ ("“%s” needs “ids” or “initiators”"),
                                          *names);
  return TRUE;
}

gboolean
elector_lesson_fit_step (const ElectorKeyReader *keys, ElectorScenario *scenario, ElectorLessonStep *step,
                         GError **error)
{
  static const char *const simulated[] = { "scenario", "logs",  "sites", "faults", "start", "do",
                                           "wait",     "click", "do-1",  "do-2",   "do-3",  "do-4",
                                           "do-5",     "do-6",  "do-7",  "do-8",   NULL };
  static const char *const given[] = { "crashed", "detected", NULL };
  gboolean ends = step->has_until && step->until.kind == ELECTOR_GOAL_END;

  if (!elector_lesson_starts_exercise (keys) && !refuse_keys (keys, given, FALSE, error))
    return FALSE;
  if (step->judge.is_delays && !ends)
    return elector_key_reader_complain (keys, "judge", error, _ ("“%s” needs “%s”"), "delays", "until=end");
  if (get_exercise (scenario) == NULL)
    return !ends || elector_key_reader_complain (keys, "until", error, _ ("“%s” needs “ids” or “initiators”"), "end");
  if (step->judge.quantity == elector_quantity_find ("messages") && step->judge.part < 0)
    step->judge.quantity = elector_quantity_find ("election-messages");
  return refuse_keys (keys, simulated, TRUE, error);
}

ElectorRun *
elector_lesson_begin_run (ElectorScenario *scenario, GError **error)
{
  g_autoptr (ElectorSolution) solution = NULL;
  g_autoptr (ElectorPlayback) playback = NULL;

  if (get_exercise (scenario) == NULL)
    return elector_run_new (scenario);
  solution = elector_solution_new (get_exercise (scenario), NULL, error);
  if (solution == NULL)
    return NULL;
  playback = elector_playback_new_named (solution);
  return elector_run_new_replayed (scenario, ELECTOR_RECORDING (playback));
}
