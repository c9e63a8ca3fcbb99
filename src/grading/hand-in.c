/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/hand-in.h"

#include "run/run-file.h"
#include "search/execution.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define EVENTS_MAX 2000000
#define GOAL_POINTS 3

typedef enum
{
  CHECK_SCENARIO,
  CHECK_MOVES,
  CHECK_GOAL,
  N_CHECKS
} Check;

static const char *const check_names[N_CHECKS] = {
  [CHECK_SCENARIO] = N_ ("It is a run of the challenge’s scenario"),
  [CHECK_MOVES] = N_ ("It uses only the allowed interventions"),
  [CHECK_GOAL] = N_ ("It reaches the goal"),
};

/* Returns all that determines a run, as a key file. */
static GKeyFile *
describe (ElectorScenario *scenario)
{
  GKeyFile *keys = g_key_file_new ();

  elector_scenario_write (scenario, keys, TRUE);
  g_key_file_remove_group (keys, "elector", NULL);
  g_key_file_remove_key (keys, "run", "until", NULL);
  g_key_file_remove_key (keys, "run", "vocabulary", NULL);
  return keys;
}

/* Names a key of one file that the other lacks or has with another value. */
static char *
find_difference (GKeyFile *one, GKeyFile *other)
{
  g_auto (GStrv) groups = g_key_file_get_groups (one, NULL);

  for (guint i = 0; groups[i] != NULL; i++)
    {
      g_auto (GStrv) keys = g_key_file_get_keys (one, groups[i], NULL, NULL);

      for (guint k = 0; keys[k] != NULL; k++)
        {
          g_autofree char *value = g_key_file_get_value (one, groups[i], keys[k], NULL);
          g_autofree char *other_value = g_key_file_get_value (other, groups[i], keys[k], NULL);

          if (g_strcmp0 (value, other_value) != 0)
            return g_strdup_printf (_ ("Its scenario differs from the challenge’s: see “%s” in [%s]."), keys[k],
                                    groups[i]);
        }
    }
  return NULL;
}

/* Each of these returns why its check does not pass, or NULL. */

static char *
check_scenario (ElectorLesson *lesson, ElectorRun *run)
{
  g_autoptr (GKeyFile) expected = describe (lesson->scenario);
  g_autoptr (GKeyFile) actual = describe (elector_run_get_scenario (run));
  char *difference = find_difference (expected, actual);

  return difference != NULL ? difference : find_difference (actual, expected);
}

static char *
check_moves (ElectorLesson *lesson, ElectorRun *run)
{
  const ElectorChallenge *challenge = lesson->challenge;
  guint count = elector_intervention_count (elector_run_get_last (run));

  if (count > challenge->n_interventions)
    return g_strdup_printf (
        ngettext ("It has %u intervention; the limit is %u.", "It has %u interventions; the limit is %u.", count),
        count, challenge->n_interventions);
  for (guint i = 1; i <= count && challenge->allowed != 0; i++)
    {
      const ElectorFault *fault = &elector_intervention_find (elector_run_get_last (run), i)->fault;

      if ((challenge->allowed >> fault->kind & 1) == 0)
        {
          g_autofree char *text = elector_scenario_format_fault (elector_run_get_scenario (run), fault);

          return g_strdup_printf (_ ("The intervention “%s” is not allowed."), text);
        }
    }
  return NULL;
}

static char *
check_goal (ElectorLesson *lesson, ElectorRun *run, gboolean *is_undecided)
{
  ElectorIntervention *last = elector_run_get_last (run);
  g_autofree char *end_text = NULL;
  ElectorTime begin = 0;
  ElectorTime end = 0;
  guint position = 0;

  if (last == NULL)
    return g_strdup (_ ("It has no interventions."));
  begin = elector_intervention_find (last, 1)->fault.time;
  end = last->fault.time + lesson->challenge->limit;
  for (guint n_events = 0; elector_run_step (run, end); n_events++)
    if (n_events == EVENTS_MAX)
      {
        *is_undecided = TRUE;
        return g_strdup_printf (_ ("It exceeds the limit of %u events."), EVENTS_MAX);
      }
  elector_run_advance (run, end);
  if (elector_run_get_error (run) != NULL)
    return g_strdup (elector_run_get_error (run)->message);
  position = MAX (elector_run_get_start (run), elector_trace_find_time (elector_run_get_trace (run), begin - 1));
  if (elector_goal_find (&lesson->challenge->goal, run, position, begin, end) != ELECTOR_NEVER)
    return NULL;
  end_text = elector_execution_format_time (end);
  return g_strdup_printf (_ ("The goal is not reached by the deadline at %s."), end_text);
}

/* The formal checks are conditions, and earn nothing: a run without interventions passes both. */
static ElectorCheckResult *
add_result (ElectorGrade *grade, Check check, ElectorFuzzOutcome outcome, const char *reason)
{
  ElectorCheckResult *result = elector_grade_add (grade, check_names[check], outcome, reason);

  result->is_condition = check != CHECK_GOAL;
  result->max_points = check == CHECK_GOAL ? GOAL_POINTS : 0;
  result->points = elector_check_result_has_passed (result) ? result->max_points : 0;
  return result;
}

ElectorGrade *
elector_hand_in_reject (const char *reason)
{
  ElectorGrade *grade = elector_grade_new ();

  for (guint i = 0; i < N_CHECKS; i++)
    add_result (grade, i, ELECTOR_FUZZ_UNDECIDED, reason)->same_as = i > 0;
  return grade;
}

ElectorGrade *
elector_hand_in_grade (ElectorLesson *lesson, const char *path)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = elector_run_file_load (file, &error);
  ElectorRun *run = branches != NULL ? elector_branch_get_run (elector_branches_get_current (branches)) : NULL;
  ElectorGrade *grade = elector_grade_new ();

  for (guint i = 0; i < N_CHECKS; i++)
    {
      g_autofree char *reason = NULL;
      gboolean is_undecided = run != NULL && !elector_grade_has_passed (grade);
      ElectorFuzzOutcome outcome = ELECTOR_FUZZ_NOTHING_FOUND;

      if (run == NULL)
        reason = g_strdup_printf (_ ("The run does not load: %s"), error->message);
      else if (is_undecided)
        reason = g_strdup (_ ("Not checked, because an earlier check failed."));
      else if (i == CHECK_GOAL)
        reason = check_goal (lesson, run, &is_undecided);
      else
        reason = i == CHECK_SCENARIO ? check_scenario (lesson, run) : check_moves (lesson, run);
      if (reason != NULL)
        outcome = is_undecided ? ELECTOR_FUZZ_UNDECIDED : ELECTOR_FUZZ_VIOLATED;

      /* There is only one run to examine. */
      add_result (grade, i, outcome, reason)->is_exhaustive = reason == NULL;
    }
  return grade;
}
