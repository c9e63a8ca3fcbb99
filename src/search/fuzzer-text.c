/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The result of a search in words. */

#include "script/inference.h"
#include "script/script.h"
#include "search/fuzzer.h"

#include "base/units.h"
#include "run/elector-run.h"
#include "script/python-attributes.h"
#include "script/python-lines.h"
#include "script/variables.h"
#include "search/guarantees.h"
#include "search/repetition.h"

#include <glib/gi18n-lib.h>
#include <string.h>

const char *
elector_fuzz_outcome_to_id (ElectorFuzzOutcome outcome)
{
  static const char *const ids[] = { "nothing-found", "violated", "undecided" };

  return ids[outcome];
}

char *
elector_criteria_format (guint32 criteria)
{
  GString *text = g_string_new (NULL);

  for (guint criterion = 0; criterion < ELECTOR_CRITERION_CUSTOM; criterion++)
    if ((criteria >> criterion & 1) != 0)
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", elector_criterion_to_id (criterion));
  return g_string_free (text, FALSE);
}

const char *
elector_criterion_describe_violation (guint criterion)
{
  static const char *const effects[ELECTOR_CRITERION_CUSTOM] = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = N_ ("two nodes lead"),
    [ELECTOR_PROPERTY_AGREEMENT] = N_ ("the nodes do not agree on a leader"),
    [ELECTOR_PROPERTY_AVAILABILITY] = N_ ("a majority is left without a leader"),
    [ELECTOR_PROPERTY_TERM_LEADER] = N_ ("a term has two leaders"),
    [ELECTOR_PROPERTY_TERM_VOTE] = N_ ("a node votes twice in a term"),
    [ELECTOR_PROPERTY_WRITES] = N_ ("an accepted write is lost"),
    [ELECTOR_PROPERTY_STABILITY] = N_ ("a healthy leader is deposed"),
    [ELECTOR_PROPERTY_COMMIT_MAJORITY] = N_ ("an entry is committed without a majority"),
    [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = N_ ("a leader lacks a committed entry"),
    [ELECTOR_PROPERTY_LOG_MATCHING] = N_ ("two logs do not match"),
    [ELECTOR_PROPERTY_LINEARIZABLE] = N_ ("a read is not linearizable"),
    [ELECTOR_CRITERION_PROGRESS] = N_ ("a majority does not commit writes"),
    [ELECTOR_CRITERION_CHECK_QUORUM] = N_ ("a leader without a majority does not step down"),
    [ELECTOR_CRITERION_NO_ERROR] = N_ ("the program stops with an error"),
    [ELECTOR_CRITERION_NO_FLOOD] = N_ ("messages or steps multiply"),
    [ELECTOR_CRITERION_STEADY_LEADER] = N_ ("the leader keeps changing"),
    [ELECTOR_CRITERION_NO_MINORITY_LEADER] = N_ ("a minority elects a new leader"),
    [ELECTOR_CRITERION_MAJORITY_AGREEMENT] = N_ ("the majority does not agree on a leader"),
  };

  return _ (effects[criterion]);
}

static char *
format_count (ElectorFuzzStage stage, guint64 n)
{
  g_autofree char *count = elector_format_count (n);

  if (stage == ELECTOR_STAGE_GIVEN_RUN)
    return g_strdup (_ ("the given run"));
  if (stage == ELECTOR_STAGE_SCHEDULES)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s systematic run", "%s systematic runs", n), count);
  if (stage == ELECTOR_STAGE_TIMED_RUNS)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s timed random run", "%s timed random runs", n), count);
  if (stage == ELECTOR_STAGE_READS)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s run with reads", "%s runs with reads", n), count);
  if (stage == ELECTOR_STAGE_WALKS)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s random walk", "%s random walks", n), count);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s model checker search", "%s model checker searches", n),
                          count);
}

char *
elector_fuzz_result_format_work (const ElectorFuzzResult *self)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint stage = 0; stage < ELECTOR_N_FUZZ_STAGES; stage++)
    if (self->n_runs[stage] > 0)
      {
        g_autofree char *count = format_count ((ElectorFuzzStage) stage, self->n_runs[stage]);

        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", count);
      }
  return g_strdup (text->len > 0 ? text->str : _ ("no complete run"));
}

char *
elector_failure_format_reason (const char *reason, guint n_nodes)
{
  g_autofree char *text = g_utf8_make_valid (reason, -1);

  /* Translators: %s is a sentence that says what went wrong */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s (Run with %u node.)", "%s (Run with %u nodes.)", n_nodes),
                          text, n_nodes);
}

char *
elector_fuzz_result_format_outcome (const ElectorFuzzResult *self, const ElectorPlan *plan)
{
  g_autofree char *work = elector_fuzz_result_format_work (self);
  g_autofree char *criteria = NULL;
  guint32 violated = 0;

  for (guint i = 0; i < self->failures->len; i++)
    violated |= 1U << ((const ElectorFailure *) self->failures->pdata[i])->criterion;
  criteria =
      elector_criteria_format (violated != 0 ? violated : self->unexercised & (ELECTOR_CRITERION_BIT (CUSTOM) - 1));
  /* Translators: here and below, “Tried” precedes a list like “120 systematic runs, 2,000 random walks” */
  if (self->outcome == ELECTOR_FUZZ_VIOLATED)
    return g_strdup_printf (_ ("Violated: %s. Tried: %s."), criteria, work);
  if (self->outcome == ELECTOR_FUZZ_NOTHING_FOUND && self->is_reduced)
    return g_strdup_printf (_ ("Nothing found. Tried: %s. That is not a proof, and the systematic runs were fewer or "
                               "shorter than usual, because they are costly to simulate."),
                            work);
  if (self->outcome == ELECTOR_FUZZ_NOTHING_FOUND)
    return g_strdup_printf (_ ("Nothing found. Tried: %s. That is not a proof."), work);
  if (self->limit != NULL)
    /* Translators: the second %s is a sentence like "At 5 s, node 1 stops with an error: …" */
    return g_strdup_printf (
        _ ("Undecided: nothing was found, but a run exceeded one of Elector’s limits. Tried: %s. %s"), work,
        self->limit);
  if (self->is_cut_short)
    return g_strdup_printf (_ ("Undecided: the search was stopped before it had finished. Tried: %s."), work);
  if (self->refusal != NULL)
    return g_strdup_printf (_ ("Undecided: the model checker cannot run its search (%s). Tried: %s."), self->refusal,
                            work);
  if (elector_plan_lacks_reports (plan) || self->has_hidden_write)
    return g_strdup_printf (
        _ ("Undecided: nothing was found, but the program cannot be checked for safety. Tried: %s."), work);
  if ((plan->invariants | plan->monitored) == 0)
    return g_strdup_printf (_ ("Undecided: the algorithm guarantees no property. Tried: %s."), work);
  return g_strdup_printf (_ ("Undecided: no run came to a point where it could violate %s. Tried: %s."), criteria,
                          work);
}

void
elector_fuzz_result_append_missed (const ElectorFuzzResult *self, GString *text)
{
  for (guint i = 0; i < self->missed->len; i++)
    g_string_append_printf (g_string_append_c (text, ' '), _ ("In at least one run, the fault “%s” did not strike."),
                            (const char *) self->missed->pdata[i]);
}

static char *
add_caveats (const ElectorFuzzResult *self, const ElectorPlan *plan, const char *outcome)
{
  g_autofree char *unchecked =
      elector_protocol_format_unchecked (plan->config.protocol, elector_plan_list_unchecked (plan));
  gboolean is_costly =
      self->is_reduced && self->outcome == ELECTOR_FUZZ_NOTHING_FOUND && plan->config.protocol->script != NULL;

  /* A correct lock or lease needs what the advice would take away: the clock, and tokens or versions that are always
   * new. */
  gboolean has_servers = !elector_protocol_elects (plan->config.protocol);
  gboolean may_hold_lease = plan->config.protocol->has_reads && elector_protocol_reads_clock (plan->config.protocol);
  g_autofree char *advice = is_costly && !has_servers && !may_hold_lease ? elector_plan_explain_new_steps (plan) : NULL;
  g_autofree char *misnamed = elector_protocol_is_users (plan->config.protocol)
                                  ? elector_python_attributes_format_misnamed (plan->config.protocol->source)
                                  : NULL;
  GString *text = g_string_new (outcome);

  elector_fuzz_result_append_missed (self, text);
  if (advice != NULL)
    g_string_append_printf (text, " %s", advice);
  if (self->n_late_runs > 0 && self->outcome != ELECTOR_FUZZ_VIOLATED)
    g_string_append_printf (
        g_string_append_c (text, ' '),
        g_dngettext (GETTEXT_PACKAGE,
                     "In %u run, the cluster recovered late because of unlucky random numbers; that is no failure.",
                     "In %u runs, the cluster recovered late because of unlucky random numbers; that is no failure.",
                     self->n_late_runs),
        self->n_late_runs);
  if (unchecked != NULL)
    g_string_append_printf (text, " %s", unchecked);
  if (self->has_hidden_write && self->outcome != ELECTOR_FUZZ_VIOLATED)
    g_string_append_printf (text, " %s", elector_script_describe_hidden_write ());
  if (misnamed != NULL)
    g_string_append_printf (text, " %s", g_strdelimit (misnamed, "\n", ' '));
  return g_string_free (text, FALSE);
}

char *
elector_fuzz_result_format_verdict (const ElectorFuzzResult *self, const ElectorPlan *plan)
{
  g_autofree char *outcome = elector_fuzz_result_format_outcome (self, plan);

  return add_caveats (self, plan, outcome);
}

char *
elector_fuzz_result_format_details (const ElectorFuzzResult *self, const ElectorPlan *plan)
{
  g_autofree char *work = elector_fuzz_result_format_work (self);
  g_autofree char *tried = g_strdup_printf (
      self->is_reduced ? _ ("Tried: %s. The systematic runs were fewer or shorter than usual, because they are costly "
                            "to simulate.")
                       : _ ("Tried: %s."),
      work);

  return self->outcome == ELECTOR_FUZZ_NOTHING_FOUND ? add_caveats (self, plan, tried)
                                                     : elector_fuzz_result_format_verdict (self, plan);
}

char *
elector_fuzz_result_format_bounds (const ElectorFuzzResult *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < self->queries->len; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? "; " : "",
                            g_array_index (self->queries, ElectorQueryReport, i).bounds);
  return g_string_free (text, FALSE);
}

char *
elector_query_report_format (const ElectorQueryReport *self)
{
  g_autofree char *criteria = elector_criteria_format (self->properties);
  g_autofree char *states = elector_format_count (self->n_states);

  /* Translators: names of properties, the bounds of a search, and a number */
  return g_strdup_printf (elector_query_report_is_exhaustive (self) ? _ ("Exhaustive for %s with %s (states: %s).")
                                                                    : _ ("Not exhaustive for %s with %s (states: %s)."),
                          criteria, self->bounds, states);
}

/* Keeps the messages that the records from *position on have sent, while they are still in flight. */
static void
keep_messages (ElectorRun *run, GHashTable *messages, guint *position)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorWorld *world = elector_run_get_world (run);

  for (*position = MAX (*position, elector_trace_get_first (trace)); *position < elector_trace_get_length (trace);
       (*position)++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, *position);

      if (record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE)
        g_hash_table_insert (messages, GUINT_TO_POINTER (*position),
                             g_memdup2 (&world->flights[record->a].message, sizeof (ElectorMessage)));
    }
}

/* No record tells that a program has cleared its vote. votes is by node. */
static void
keep_cleared_votes (ElectorRun *run, GHashTable *cleared, ElectorNodeId *votes)
{
  const ElectorWorld *world = elector_run_get_world (run);

  for (guint i = 0; i < world->config.n_nodes && world->config.protocol->script != NULL; i++)
    {
      ElectorNodeId vote = elector_script_get_vote (elector_world_get_state (world, (ElectorNodeId) (i + 1)));

      if (vote == ELECTOR_NO_NODE && votes[i] != ELECTOR_NO_NODE)
        g_hash_table_add (cleared, GUINT_TO_POINTER (elector_trace_get_length (elector_run_get_trace (run)) - 1));
      votes[i] = vote;
    }
}

static gboolean
has_variable (const GArray *variables, const ElectorScriptVariable *wanted)
{
  for (guint i = 0; i < variables->len; i++)
    {
      const ElectorScriptVariable *other = &g_array_index (variables, ElectorScriptVariable, i);

      if (other->is_on_disk == wanted->is_on_disk && g_str_equal (other->name, wanted->name))
        return g_str_equal (other->value, wanted->value);
    }
  return FALSE;
}

/* Returns the names and new values of the attributes that differ, in turn. */
static char **
list_assignments (const ElectorProtocol *protocol, ElectorScriptSnapshot before, ElectorScriptSnapshot after)
{
  g_autoptr (GArray) old = elector_script_list_variables (protocol, before);
  g_autoptr (GArray) new = elector_script_list_variables (protocol, after);
  GPtrArray *words = g_ptr_array_new_null_terminated (1, NULL, TRUE);

  for (guint i = 0; i < new->len; i++)
    {
      const ElectorScriptVariable *variable = &g_array_index (new, ElectorScriptVariable, i);

      if (has_variable (old, variable))
        continue;
      g_ptr_array_add (words, g_strconcat (variable->is_on_disk ? "disk." : "", variable->name, NULL));
      g_ptr_array_add (words, g_strdup (variable->value));
    }
  return (char **) g_ptr_array_free (words, FALSE);
}

/* No record tells of a program's own attributes. Only the account of a lock names them. snapshots is by node. */
static void
keep_assignments (ElectorRun *run, GHashTable *assignments, ElectorScriptSnapshot *snapshots)
{
  const ElectorWorld *world = elector_run_get_world (run);
  const ElectorProtocol *protocol = world->config.protocol;
  gboolean names_them = !elector_protocol_elects (protocol);

  for (guint i = 0; i < world->config.n_nodes && protocol->script != NULL; i++)
    {
      ElectorScriptSnapshot now =
          elector_script_take_snapshot (elector_world_get_state (world, (ElectorNodeId) (i + 1)));

      if (now.state != snapshots[i].state || now.disk != snapshots[i].disk)
        g_hash_table_insert (assignments, GUINT_TO_POINTER (elector_trace_get_length (elector_run_get_trace (run)) - 1),
                             names_them ? list_assignments (protocol, snapshots[i], now) : NULL);
      snapshots[i] = now;
    }
}

static void
clear_program_line (gpointer data)
{
  g_free (((ElectorProgramLine *) data)->code);
  g_free (((ElectorProgramLine *) data)->text);
  g_free (((ElectorProgramLine *) data)->function);
}

/* Returns an array of ElectorProgramLine. source may be NULL. */
static GArray *
list_program_lines (const char *source)
{
  g_autoptr (GArray) split = source != NULL ? elector_python_lines_split (source) : NULL;
  GArray *lines = g_array_new (FALSE, FALSE, sizeof (ElectorProgramLine));
  ElectorProgramLine line = { 0 };
  gboolean follows_decorator = FALSE;

  g_array_set_clear_func (lines, clear_program_line);
  for (guint i = 0; split != NULL && i < split->len; i++)
    {
      const ElectorPythonLine *first = &g_array_index (split, ElectorPythonLine, i);
      GString *code = g_string_new (NULL);
      GString *text = g_string_new (NULL);

      for (guint k = i; k < split->len && first[k - i].statement == i; k++)
        {
          g_string_append_printf (code, "%s%s", k > i ? " " : "", first[k - i].bare);
          g_string_append_printf (text, "%s%s", k > i ? " " : "", first[k - i].code);
        }
      if (first->function != NULL && g_strcmp0 (first->function, line.function) != 0)
        {
          line.is_in_method = first->indentation > 0;
          line.is_in_getter = follows_decorator;
        }
      if (code->len > 0)
        follows_decorator = g_str_equal (code->str, "@property");
      line.code = g_string_free (code, FALSE);
      line.text = g_string_free (text, FALSE);
      line.function = g_strdup (first->function);
      g_array_append_val (lines, line);
    }
  return lines;
}

static gboolean
has_violated (ElectorRun *run, guint criterion)
{
  const ElectorState *end = elector_trace_get_end (elector_run_get_trace (run));

  if (criterion == ELECTOR_CRITERION_NO_ERROR)
    return elector_run_get_world (run)->first_node_error.kind == ELECTOR_RECORD_ERROR;

  /* Two leaders at once may be allowed for a while. */
  if (criterion == ELECTOR_PROPERTY_SINGLE_LEADER)
    return elector_protocol_is_lease (end->config->protocol)
           && end->judge.worst[criterion].verdict == ELECTOR_VERDICT_BROKEN_PROMISE;
  return (end->safety.violated >> criterion & 1) != 0;
}

/* Two holders of a lease can become a violation between two events. */
static gboolean
step (ElectorRun *run, ElectorTime until)
{
  const ElectorJudge *judge = &elector_trace_get_end (elector_run_get_trace (run))->judge;
  ElectorTime due = judge->overlap_due;

  if (due > until)
    return elector_run_step (run, until);
  if (!elector_run_step (run, due))
    elector_run_advance (run, due);
  return TRUE;
}

static ElectorSymptom
get_symptom (guint criterion)
{
  switch (criterion)
    {
    case ELECTOR_PROPERTY_AGREEMENT:
    case ELECTOR_PROPERTY_AVAILABILITY:
    case ELECTOR_CRITERION_PROGRESS:
    case ELECTOR_CRITERION_MAJORITY_AGREEMENT:
      return ELECTOR_SYMPTOM_STALL;
    case ELECTOR_CRITERION_NO_FLOOD:
      return ELECTOR_SYMPTOM_FLOOD;
    default:
      return criterion >= ELECTOR_CRITERION_CUSTOM ? ELECTOR_SYMPTOM_UNKNOWN : ELECTOR_SYMPTOM_EVENT;
    }
}

/* Two holders of a lease become a violation only after a while, but the mistake lies before the second one gets the
 * lock. Returns the time of that, or else until. An overlap that begins as a holder resumes is different: the mistake
 * is what that holder does next. */
static ElectorTime
find_second_holder (ElectorScenario *scenario, ElectorTime until)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorTime since = 0;

  while (!has_violated (run, ELECTOR_PROPERTY_SINGLE_LEADER))
    if (!step (run, until))
      return until;
  since = elector_trace_get_end (trace)->judge.worst[ELECTOR_PROPERTY_SINGLE_LEADER].since;
  for (guint i = elector_trace_get_length (trace); i-- > elector_trace_get_first (trace);)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->time == since && record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
        return since;
    }
  return until;
}

ElectorAccount *
elector_scenario_explain (ElectorScenario *scenario, guint criterion, ElectorTime until, gboolean is_raft)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (GHashTable) messages = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_autoptr (GHashTable) cleared_votes = g_hash_table_new (NULL, NULL);
  g_autofree ElectorNodeId *votes = g_new0 (ElectorNodeId, elector_scenario_get_config (scenario)->n_nodes);
  g_autoptr (GHashTable) assignments = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_strfreev);
  g_autofree ElectorScriptSnapshot *snapshots =
      g_new0 (ElectorScriptSnapshot, elector_scenario_get_config (scenario)->n_nodes);
  const ElectorScript *script = elector_scenario_get_config (scenario)->protocol->script;
  g_autoptr (GArray) lines = list_program_lines (elector_scenario_get_config (scenario)->protocol->source);
  const ElectorRunDetails details = { messages, cleared_votes, assignments,
                                      script != NULL ? elector_script_get_opaque_types (script) : 0, lines };
  ElectorTrace *trace = elector_run_get_trace (run);
  guint position = 0;

  if (criterion == ELECTOR_PROPERTY_SINGLE_LEADER
      && elector_protocol_is_lease (elector_scenario_get_config (scenario)->protocol))
    until = find_second_holder (scenario, until);
  do
    {
      keep_messages (run, messages, &position);
      keep_cleared_votes (run, cleared_votes, votes);
      keep_assignments (run, assignments, snapshots);
    }
  while (!has_violated (run, criterion) && elector_trace_get_first (trace) == 0 && step (run, until));

  /* Whether steps still repeat depends on the time without events at the end. */
  if (get_symptom (criterion) != ELECTOR_SYMPTOM_EVENT && until != ELECTOR_NEVER && !has_violated (run, criterion))
    elector_trace_advance (trace, until);
  if (elector_run_get_error (run) != NULL || elector_trace_get_first (trace) > 0)
    return NULL;
  return elector_account_new (trace, &details, (ElectorProperty) MIN (criterion, ELECTOR_N_PROPERTIES),
                              get_symptom (criterion), is_raft);
}

ElectorAccount *
elector_failure_explain (const ElectorFailure *self, gboolean is_raft)
{
  /* A program that hangs or exits would do so again. */
  if (self->status == ELECTOR_EXECUTION_BROKEN)
    return NULL;
  return elector_scenario_explain (self->scenario, self->criterion, self->time, is_raft);
}

/* --- Found runs of an earlier model --- */

/* Returns the property that a search has named in a run's title, in English or in the present language; or
 * ELECTOR_N_PROPERTIES. */
static guint
find_named_property (const char *title)
{
  for (guint i = 0; title != NULL && i < ELECTOR_N_PROPERTIES; i++)
    {
      const char *violation = elector_counterexample_get_violation ((ElectorProperty) i);
      g_autofree char *english = g_strconcat ("Violation of ", elector_criterion_to_id (i), NULL);
      g_autofree char *translated = g_strdup_printf (_ ("Violation of %s"), elector_criterion_to_id (i));
      const char *colon = strstr (title, ": ");

      if (g_str_equal (title, english) || g_str_equal (title, translated)
          || (colon != NULL && (ELECTOR_SAFETY_PROPERTIES >> i & 1) != 0
              && (g_str_equal (colon + 2, violation) || g_str_equal (colon + 2, _ (violation)))))
        return i;
    }
  return ELECTOR_N_PROPERTIES;
}

static gboolean
violates (ElectorScenario *scenario, guint property)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  elector_run_advance (run, elector_scenario_get_until (scenario));
  return elector_trace_get_end (elector_run_get_trace (run))->judge.worst[property].verdict >= ELECTOR_VERDICT_BROKEN;
}

/* A found run says in its title what it shows. If that cannot be checked, a recorded revision decides alone. */
char *
elector_found_run_format_notice (ElectorBranches *branches)
{
  ElectorScenario *scenario = elector_run_get_scenario (elector_branch_get_run (elector_branches_get (branches, 0)));
  guint property = find_named_property (elector_scenario_get_title (scenario));
  guint revision = elector_scenario_get_revision (scenario);
  gboolean has_old_client =
      elector_scenario_has_older_simulator (scenario, 2) && elector_scenario_has_corrected_client (scenario);
  gboolean is_outdated = FALSE;

  if (elector_branches_get_notice (branches) != NULL
      || !(elector_scenario_has_other_revision (scenario) || has_old_client))
    return g_strdup (elector_branches_get_notice (branches));
  if (property < ELECTOR_N_PROPERTIES && elector_scenario_get_until (scenario) != ELECTOR_NEVER)
    is_outdated = !violates (scenario, property);
  else
    is_outdated = elector_scenario_has_other_revision (scenario) && revision != 0
                  && !elector_scenario_differs_only_at_shutdown (scenario);
  return is_outdated ? elector_scenario_format_correction (scenario) : NULL;
}
