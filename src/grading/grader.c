/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/grader.h"

#include "base/error.h"
#include "grading/check-search.h"
#include "grading/hints.h"
#include "grading/precondition.h"
#include "run/run-file.h"
#include "script/inference.h"
#include "search/repetition.h"
#include "search/guarantees.h"
#include "search/scouts.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The grading of one submission. */
typedef struct
{
  const ElectorAssignment *assignment;
  const ElectorGraderOptions *options;
  ElectorScript *script;
  ElectorEffort effort;
  ElectorGrade *grade;
  gboolean has_advised;
} Grader;

static ElectorCheckResult *
add_result (ElectorGrade *grade, const ElectorCheck *check, ElectorFuzzOutcome outcome, const char *reason)
{
  ElectorCheckResult *result = elector_grade_add (grade, check->name, outcome, reason);

  result->number = check->number;
  result->is_hidden = check->is_hidden;
  result->is_condition = check->is_condition;
  result->points = 0;
  result->max_points = check->points;
  return result;
}

/* Gives a result its run, with the cursor at a time. scenario may be NULL. */
static void
attach_run (const Grader *self, ElectorCheckResult *result, ElectorScenario *scenario, ElectorTime time)
{
  g_autoptr (ElectorRun) run = NULL;
  g_autoptr (ElectorBranches) branches = NULL;

  if (scenario == NULL)
    return;
  elector_check_result_set_scenario (result, scenario, time);
  if (!self->options->keeps_runs)
    return;
  elector_script_begin_transcript (self->script);
  run = elector_run_new (scenario);
  if (elector_script_get_command (self->script) != NULL)
    elector_run_advance (run, elector_scenario_get_until (scenario));
  branches = elector_branches_new (run);
  elector_branch_set_cursor (elector_branches_get_current (branches), (ElectorPlace) { time, ELECTOR_ALL_EVENTS },
                             ELECTOR_POSITION_UNKNOWN);
  result->run = elector_run_file_format (branches);
}

static guint32
list_properties (const ElectorAssignment *assignment)
{
  guint32 properties = 0;

  for (guint i = 0; i < assignment->checks->len; i++)
    properties |= elector_assignment_get_check (assignment, i)->invariants
                  | elector_assignment_get_check (assignment, i)->query.properties;
  return properties;
}

/* A task is about Raft if it demands one leader per term or a property of logs, whatever the program says of itself. */
static gboolean
is_about_raft (const ElectorAssignment *assignment)
{
  return (list_properties (assignment) & (ELECTOR_PROPERTY_BIT (TERM_LEADER) | ELECTOR_LOG_PROPERTIES)) != 0;
}

static gboolean
prescribes_vote (const ElectorAssignment *assignment)
{
  return assignment->task != NULL && strstr (assignment->task, "voted_for") != NULL;
}

/* A name is prescribed if the task has it, or if a check cannot be decided without it. The model checker needs terms to
 * bound its search. */
void
elector_grader_ignore_free_names (const ElectorAssignment *assignment, ElectorScript *script)
{
  const char *task = assignment->task != NULL ? assignment->task : "";
  guint32 properties = list_properties (assignment);
  gboolean names_disk_vote = strstr (task, "disk.voted_for") != NULL;
  ElectorPrescribedNames names = {
    .term = strstr (task, ".term") != NULL || is_about_raft (assignment),
    .vote = (prescribes_vote (assignment) && !names_disk_vote) || (properties & ELECTOR_PROPERTY_BIT (TERM_VOTE)) != 0,
    .log =
        strstr (task, ".log") != NULL || (properties & (ELECTOR_LOG_PROPERTIES | ELECTOR_PROPERTY_BIT (WRITES))) != 0,
    .heartbeat = strstr (task, "HEARTBEAT") != NULL,
    .disk_vote = names_disk_vote,
  };

  for (guint i = 0; i < assignment->checks->len; i++)
    {
      const ElectorCheck *check = elector_assignment_get_check (assignment, i);

      names.term |= (check->requirements & ELECTOR_TERM_REQUIREMENTS) != 0 || check->query.properties != 0;
      names.log |= elector_check_requires (check, ELECTOR_REQUIRE_PROGRESS);
      names.heartbeat |= elector_check_requires (check, ELECTOR_REQUIRE_BUDGET);
    }
  names.term |= names.vote || names.disk_vote || names.log;
  elector_script_ignore_free_names (script, names);
}

/* Each reason names the number of nodes. The model checker's does so itself. */
static char *
format_reason (const ElectorFailure *failure)
{
  guint n_nodes = elector_scenario_get_config (failure->scenario)->n_nodes;

  if (failure->stage == ELECTOR_STAGE_MODEL_CHECKER)
    return g_strdup (failure->reason);

  /* A walk ignores the delays and timeouts of the task, which its reason must not hide. */
  if (failure->stage == ELECTOR_STAGE_WALKS || failure->stage == ELECTOR_STAGE_TIMED_RUNS)
    return g_strdup_printf (_ ("Random walk with %u nodes, in which events come in any order. %s"), n_nodes,
                            failure->reason);
  return elector_failure_format_reason (failure->reason, n_nodes);
}

static void
append_sentence (char **text, const char *sentence)
{
  g_autofree char *start = *text;

  *text = start != NULL ? g_strjoin (" ", start, sentence, NULL) : g_strdup (sentence);
}

/* A program cannot exempt its own messages from a budget. */
static void
note_ignored_routine (const Grader *self, ElectorCheckResult *result)
{
  g_autofree char *names = elector_script_format_ignored_routine (self->script);
  g_autofree char *note = NULL;

  if (names == NULL)
    return;
  /* Translators: %s is a list of messages, like “PING, PONG” */
  note = g_strdup_printf (_ ("Grading ignores ROUTINE, so the budget includes %s."), names);
  append_sentence (&result->reason, note);
}

static void
add_failure (Grader *self, const ElectorCheck *check, const ElectorFailure *failure, const char *hint)
{
  g_autofree char *reason = format_reason (failure);
  ElectorCheckResult *result = add_result (self->grade, check, ELECTOR_FUZZ_VIOLATED, reason);
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, failure->scenario);
  g_free (parts.title);
  g_free (parts.description);
  parts.title = g_strdup_printf (_ ("Failed check %u"), check->number);
  parts.description = g_strdup_printf ("%s: %s", _ (check->name), reason);
  scenario = elector_scenario_new (&parts);
  if (failure->criterion == ELECTOR_CRITERION_CUSTOM + ELECTOR_REQUIRE_BUDGET
      || failure->criterion == ELECTOR_CRITERION_CUSTOM + ELECTOR_REQUIRE_TOTAL_BUDGET)
    note_ignored_routine (self, result);
  result->is_error = failure->criterion == ELECTOR_CRITERION_NO_ERROR;
  if (!self->options->stops_at_loss || self->options->keeps_runs)
    result->account = elector_failure_explain (failure, is_about_raft (self->assignment));
  if (result->account != NULL && failure->status == ELECTOR_EXECUTION_VIOLATION
      && elector_hints_choose_for_rule (check->hints, result->account->rule) != NULL)
    hint = elector_hints_choose_for_rule (check->hints, result->account->rule);
  if (hint != NULL)
    result->hint = g_strdup (_ (hint));
  attach_run (self, result, scenario, failure->time);
}

/* The precondition is decided when points first depend on it. Its effort is its own, so that it takes no time from the
 * checks. */
static void
award_points (const Grader *self, const ElectorCheck *check, ElectorCheckResult *result)
{
  const ElectorProtocol *protocol = elector_script_get_protocol (self->script);
  gboolean needs_precondition = elector_check_needs_precondition (check);
  g_auto (ElectorEffort) effort = { 0 };

  elector_effort_init (&effort, protocol, self->options->timeout * ELECTOR_SEC, self->effort.cancellable);
  if (needs_precondition && self->grade->precondition == NULL)
    self->grade->precondition = elector_precondition_decide (self->assignment, protocol, self->options->seed, &effort);
  if (!needs_precondition || elector_check_result_has_passed (self->grade->precondition))
    {
      result->points = check->points;
      return;
    }
  result->points_undecided = self->grade->precondition->outcome == ELECTOR_FUZZ_UNDECIDED;
  result->points_note = g_strdup (result->points_undecided ? _ ("No points yet, because the precondition is undecided.")
                                                           : _ ("No points, because the precondition fails."));
}

/* Says why the program's steps do not repeat. Once is enough. */
static void
add_advice (Grader *self, const ElectorCheck *check, ElectorCheckResult *result)
{
  g_autofree char *advice = NULL;
  ElectorPlan plan;

  elector_check_init_plan (check, &plan, elector_script_get_protocol (self->script), self->options->seed, 100);
  advice = elector_plan_explain_new_steps (&plan);
  self->has_advised = TRUE;
  if (advice != NULL)
    append_sentence (&result->work, advice);
}

static void
withdraw_pass (ElectorCheckResult *result, const char *reason)
{
  result->outcome = ELECTOR_FUZZ_UNDECIDED;
  result->is_exhaustive = FALSE;
  result->reason = g_strdup (reason);
}

static void
doubt_entries (const Grader *self, const ElectorCheck *check, ElectorCheckResult *result)
{
  guint32 properties = check->invariants | check->query.properties;

  if (elector_check_result_has_passed (result)
      && elector_protocol_misreads_log (elector_script_get_protocol (self->script), properties))
    withdraw_pass (result, elector_script_describe_misread_log ());
}

/* A check that forbids votes for stale candidates has not passed while it may have missed one. Otherwise a program
 * would gain by ignoring the name in the task. A task without that name does not say that a program must vote at all.
 */
static void
doubt_votes (const Grader *self, const ElectorCheck *check, ElectorCheckResult *result)
{
  gboolean has_votes = (elector_script_get_protocol (self->script)->fields >> ELECTOR_FIELD_VOTE & 1) != 0;

  if (!elector_check_requires (check, ELECTOR_REQUIRE_CURRENT_LEADER) || !elector_check_result_has_passed (result))
    return;
  if (prescribes_vote (self->assignment) && elector_script_hides_votes (self->script))
    withdraw_pass (result, _ ("Undecided, because the program was not seen to keep its vote where the task says. "
                              "In Python, keep the id in self.disk.voted_for."));
  else if (is_about_raft (self->assignment) && !has_votes)
    append_sentence (&result->work,
                     _ ("No vote was seen, so votes for a candidate of an older term were not checked."));
}

static void
add_no_failure (Grader *self, const ElectorCheck *check, const ElectorCheckSearch *search)
{
  ElectorCheckResult *result = add_result (self->grade, check, ELECTOR_FUZZ_UNDECIDED, NULL);

  elector_check_search_describe (search, result);
  if (result->is_reduced && result->work != NULL && !self->has_advised && !check->is_hidden && !self->effort.is_over)
    add_advice (self, check, result);
  doubt_votes (self, check, result);
  doubt_entries (self, check, result);
  if (elector_check_result_has_passed (result))
    award_points (self, check, result);
}

/* Returns FALSE if the search was cut short. Its check is undecided then, and still lacks a reason. */
static gboolean
grade_check (Grader *self, const ElectorCheck *check)
{
  g_auto (ElectorCheckSearch) search = { 0 };
  const ElectorFailure *failure = NULL;
  ElectorCheckResult *result = NULL;

  /* The steps that earlier checks have cached make this one faster, but must not buy it further runs. Nor does it
   * matter here that the program has hung or exited in one of them. */
  elector_effort_restart (&self->effort);
  elector_script_clear_failure (self->script);
  if (check->query.properties != 0)
    elector_script_renumber_states (self->script);
  elector_check_search_run (&search, check, elector_script_get_protocol (self->script), self->options->seed,
                            self->options->effort, &self->effort);
  g_debug ("%s, %s: %" G_GINT64_FORMAT " events and %" G_GINT64_FORMAT " distinct steps",
           elector_script_get_file_name (self->script), check->name, self->effort.spent.n_events,
           self->effort.spent.n_new_steps);
  failure = elector_check_search_get_failure (&search);
  if (failure != NULL)
    add_failure (self, check, failure, search.hint);
  else
    add_no_failure (self, check, &search);
  result = &g_array_index (self->grade->results, ElectorCheckResult, self->grade->results->len - 1);
  result->lacks_vote = prescribes_vote (self->assignment) && elector_script_lacks_vote (self->script);
  if (check->says_agreement)
    append_sentence (&result->work, _ ("This check requires agreed-leader: a live and connected majority agrees on a "
                                       "leader, and keeps that leader. It does not test the property agreement."));
  return failure != NULL || !elector_check_search_is_cut_short (&search);
}

static gboolean
is_selected (const ElectorCheck *check, const ElectorGraderOptions *options)
{
  return options->checks == 0 || (options->checks >> (check->number - 1) & 1) != 0;
}

/* Returns a reason without the time of its failure. */
static char *
strip_time (const ElectorCheckResult *result)
{
  g_autofree char *time = elector_execution_format_time (result->time);
  GString *text = g_string_new (result->reason);

  if (result->parts != NULL)
    g_string_replace (text, time, "", 1);
  return g_string_free (text, FALSE);
}

static gboolean
have_same_reason (const ElectorCheckResult *one, const ElectorCheckResult *other)
{
  g_autofree char *one_text = strip_time (one);
  g_autofree char *other_text = strip_time (other);

  return *one_text != '\0' && g_str_equal (one_text, other_text);
}

/* Keeps a result from repeating what an earlier one has said. Students may not see the hidden ones. */
static void
mark_repetitions (const ElectorGrade *grade, guint index, ElectorCheckResult *result)
{
  for (guint i = 0; i < index; i++)
    {
      const ElectorCheckResult *earlier = elector_grade_get_result (grade, i);

      if (earlier->is_hidden)
        continue;
      if (result->same_as == 0 && have_same_reason (earlier, result))
        result->same_as = earlier->number;
      if (result->same_as != 0 || g_strcmp0 (earlier->hint, result->hint) == 0)
        g_clear_pointer (&result->hint, g_free);
    }
}

/* A check that was cut short has a result, but no reason. */
void
elector_grader_complete (ElectorGrade *grade, const ElectorAssignment *assignment, const ElectorGraderOptions *options,
                         ElectorFuzzOutcome outcome, const char *reason)
{
  guint index = 0;

  for (guint i = 0; i < assignment->checks->len; i++)
    {
      const ElectorCheck *check = elector_assignment_get_check (assignment, i);
      ElectorCheckResult *result = NULL;

      if (!is_selected (check, options))
        continue;
      result = index < grade->results->len ? &g_array_index (grade->results, ElectorCheckResult, index)
                                           : add_result (grade, check, outcome, NULL);
      if (result->reason == NULL && !elector_check_result_has_passed (result))
        {
          result->reason = g_utf8_make_valid (reason, -1);
          mark_repetitions (grade, index, result);
        }
      index++;
    }
  elector_grade_apply_conditions (grade);
}

ElectorGrade *
elector_grader_reject (const ElectorAssignment *assignment, const ElectorGraderOptions *options,
                       ElectorFuzzOutcome outcome, const char *reason)
{
  ElectorGrade *grade = elector_grade_new ();

  elector_grader_complete (grade, assignment, options, outcome, reason);
  return grade;
}

/* The signal that has cancelled grading may also have ended the program, and a winner function that has failed
 * may have caused a failure. Such a result is not reported. */
static void
report_result (const Grader *self)
{
  guint index = self->grade->results->len - 1;

  mark_repetitions (self->grade, index, &g_array_index (self->grade->results, ElectorCheckResult, index));
  if (self->options->progress != NULL && !g_cancellable_is_cancelled (self->effort.cancellable)
      && !elector_scouts_demand_repeat (self->effort.scouts)
      && (self->assignment->winner == NULL || elector_winner_check (self->assignment->winner, NULL)))
    self->options->progress (self->grade, self->options->user_data);
}

static ElectorGrade *
run_checks (const ElectorAssignment *assignment, ElectorScript *script, ElectorScouts *scouts,
            const ElectorGraderOptions *options, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorGrade) grade = elector_grade_new ();
  g_autofree char *reason = NULL;
  guint n_graded = 0;
  Grader self = { .assignment = assignment, .options = options, .script = script, .grade = grade };

  elector_effort_init (&self.effort, elector_script_get_protocol (script), options->timeout * ELECTOR_SEC, cancellable);
  self.effort.scouts = scouts;
  for (guint i = 0; i < assignment->checks->len; i++)
    {
      const ElectorCheck *check = elector_assignment_get_check (assignment, i);

      if (!is_selected (check, options))
        continue;
      if (!grade_check (&self, check))
        break;
      report_result (&self);
      if (options->stops_at_loss && elector_grade_has_lost_points (grade))
        break;
    }
  elector_effort_clear (&self.effort);
  if (g_cancellable_set_error_if_cancelled (cancellable, error)
      || (assignment->winner != NULL && !elector_winner_check (assignment->winner, error)))
    return NULL;
  if (elector_effort_is_mostly_new_steps (&self.effort))
    reason = g_strdup_printf (
        _ ("Not checked, because grading took more than %u s of CPU time. The program’s state rarely repeats, "
           "which makes it slow to grade; look for a counter that grows with every tick or "
           "heartbeat."),
        options->timeout);
  else
    reason = g_strdup_printf (_ ("Not checked, because grading took more than %u s of CPU time."), options->timeout);
  n_graded = grade->results->len;
  elector_grader_complete (grade, assignment, options, ELECTOR_FUZZ_UNDECIDED, reason);
  for (guint i = n_graded; i < grade->results->len; i++)
    g_array_index (grade->results, ElectorCheckResult, i).points_undecided =
        elector_grade_get_result (grade, i)->max_points > 0;
  return g_steal_pointer (&grade);
}

/* A winner function remembers its first failure, which a scout must not cause. */
static ElectorGrade *
grade_script (const ElectorAssignment *assignment, ElectorScript *script, const ElectorGraderOptions *options,
              GCancellable *cancellable, GError **error)
{
  const ElectorProtocol *protocol = elector_script_get_protocol (script);
  g_autoptr (ElectorScouts) scouts = NULL;
  g_autoptr (ElectorScript) reloaded = NULL;
  g_autoptr (ElectorGrade) grade = NULL;

  elector_grader_ignore_free_names (assignment, script);
  if (assignment->winner == NULL)
    scouts = elector_scouts_new (protocol, options->n_threads);
  grade = run_checks (assignment, script, scouts, options, cancellable, error);
  if (grade == NULL || !elector_scouts_demand_repeat (scouts))
    return g_steal_pointer (&grade);
  g_clear_pointer (&scouts, elector_scouts_free);
  reloaded = elector_script_new_python (elector_script_get_file_name (script), protocol->source, NULL, error);
  if (reloaded == NULL)
    return NULL;
  elector_grader_ignore_free_names (assignment, reloaded);
  return run_checks (assignment, reloaded, NULL, options, cancellable, error);
}

/* Takes over script, or problem if the program has not loaded. */
static ElectorGrade *
grade_loaded (const ElectorAssignment *assignment, ElectorScript *script, GError *problem,
              const ElectorGraderOptions *options, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorScript) owned = script;
  g_autofree char *reason = NULL;

  if (owned != NULL)
    return grade_script (assignment, owned, options, cancellable, error);
  if (g_error_matches (problem, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE))
    {
      g_propagate_error (error, problem);
      return NULL;
    }
  reason = g_strdup_printf (_ ("The program does not load: %s"), problem->message);
  g_error_free (problem);
  return elector_grader_reject (assignment, options, ELECTOR_FUZZ_VIOLATED, reason);
}

ElectorGrade *
elector_grader_grade_source (const ElectorAssignment *assignment, const char *file_name, const char *source,
                             const ElectorGraderOptions *options, GCancellable *cancellable, GError **error)
{
  GError *problem = NULL;
  ElectorScript *script = elector_script_new_python (file_name, source, NULL, &problem);

  return grade_loaded (assignment, script, problem, options, cancellable, error);
}

ElectorGrade *
elector_grader_grade_file (const ElectorAssignment *assignment, const char *path, const ElectorGraderOptions *options,
                           GCancellable *cancellable, GError **error)
{
  GError *problem = NULL;
  ElectorScript *script = elector_script_new_from_file (path, &problem);

  return grade_loaded (assignment, script, problem, options, cancellable, error);
}

ElectorGrade *
elector_grader_grade_command (const ElectorAssignment *assignment, const char *command,
                              const ElectorGraderOptions *options, GCancellable *cancellable, GError **error)
{
  const ElectorChildOptions child = { .folder = options->folder,
                                      .isolated = options->isolates,
                                      .secrets = options->secrets };
  GError *problem = NULL;
  ElectorScript *script = NULL;

  if (options->isolates && !elector_child_can_isolate (error))
    return NULL;
  script = elector_script_new_command (command, &child, &problem);

  /* The sandbox works, so it is this command that is missing, perhaps because the submission did not compile. */
  if (g_error_matches (problem, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE))
    problem->code = ELECTOR_SCRIPT_ERROR_PROGRAM;
  return grade_loaded (assignment, script, problem, options, cancellable, error);
}

gboolean
elector_grader_check_reference (const ElectorAssignment *assignment, const ElectorGraderOptions *options,
                                GCancellable *cancellable, GError **error)
{
  ElectorGraderOptions without_runs = *options;
  g_autoptr (GError) problem = NULL;
  g_autoptr (ElectorScript) script = NULL;
  g_autoptr (ElectorGrade) grade = NULL;

  /* The test suite grades the shipped references. */
  if (assignment->reference == NULL || assignment->is_shipped)
    return TRUE;
  script = elector_script_new_python (assignment->reference_name, assignment->reference, NULL, &problem);
  if (g_error_matches (problem, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (script == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s:%u: the reference solution does not load: %s"),
                           assignment->path, assignment->reference_line, problem->message);
  without_runs.keeps_runs = FALSE;
  without_runs.progress = NULL;

  /* A short limit for the submissions must not make the assignment invalid. */
  without_runs.timeout = MAX (options->timeout, ELECTOR_GRADER_TIMEOUT);
  grade = grade_script (assignment, script, &without_runs, cancellable, error);
  for (guint i = 0; grade != NULL && i < grade->results->len; i++)
    {
      const ElectorCheckResult *result = elector_grade_get_result (grade, i);
      guint line = elector_assignment_find_check (assignment, result->number)->line;

      if (result->outcome == ELECTOR_FUZZ_VIOLATED)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s:%u: the reference solution fails “%s”: %s"),
                               assignment->path, line, result->name, result->reason);
      if (result->is_refused)
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               _ ("%s:%u: “%s” cannot be checked for the reference solution: %s"), assignment->path,
                               line, result->name, result->reason);
    }
  return grade != NULL;
}
