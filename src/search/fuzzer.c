/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/fuzzer.h"

#include "base/explorer-crew.h"
#include "platform/platform.h"
#include "script/script.h"
#include "search/archive.h"
#include "search/faults.h"
#include "search/guarantees.h"
#include "search/lease-faults.h"
#include "search/lock-gaps.h"
#include "search/query.h"
#include "search/read-runs.h"
#include "search/repetition.h"
#include "search/schedules.h"
#include "search/scouts.h"
#include "search/setups.h"
#include "search/shrink.h"
#include "search/walk.h"

#include <glib/gi18n-lib.h>

/* Random runs are made in rounds of jobs. The criteria change only between rounds, so no thread can influence another.
 * A job of walks has an archive of its own. */
#define JOBS_PER_ROUND 8
#define TIMED_RUNS_PER_JOB 16

/* A program's search reports its progress after so many runs. */
#define RUNS_PER_REPORT 8

/* The length of a walk with which a timed run begins. */
#define MIN_FIRST_STEPS 10
#define MAX_FIRST_STEPS 50

/* Interleaved stages begin with this part of their work, and then double it. Walks begin with less. */
#define FIRST_PART 8

/* With saves_steps, random runs end when they have had so many distinct steps for each planned run. Logs make more
 * states, and the bounds of a query fewer. */
#define STEPS_PER_WALK 16
#define STEPS_PER_WALK_WITH_WRITES 40
#define STEPS_PER_BOUNDED_WALK 3
#define STEPS_PER_WALK_IN_ONE_TERM 1
#define STEPS_PER_TIMED_RUN 60
#define MIN_STEPS 4000

/* Bounds the second search of a query, which is made if the first one runs out of steps. */
#define FALLBACK_TIMEOUTS 3

/* In bytes, for a query that is unlikely to finish. */
#define HOPELESS_MEMORY ((guint64) 16 << 20)

typedef struct
{
  ElectorPlan *plan; /* a copy */
  ElectorEffort *effort;
  ElectorFuzzProgress progress;
  gpointer user_data;
  ElectorFuzzResult *result;
  guint32 criteria;         /* those that are not violated yet */
  guint32 leader_schedules; /* They are taken out of the plan, because they are no rows of search/schedules.c. */
  gboolean is_done;
  gboolean has_new_steps; /* Not even the steps of a calm cluster repeat. */
  gint64 n_earlier_steps; /* the distinct steps before the present random runs */
  guint64 n_jobs[ELECTOR_N_FUZZ_STAGES];
} Fuzzer;

static gboolean
goes_on (Fuzzer *self)
{
  const guint64 *n_runs = self->result->n_runs;

  self->result->fraction =
      (double) (n_runs[ELECTOR_STAGE_TIMED_RUNS] + n_runs[ELECTOR_STAGE_WALKS] + n_runs[ELECTOR_STAGE_READS])
      / (double) MAX (self->plan->n_timed_runs + self->plan->n_walks + self->plan->n_read_runs, 1);
  if (self->progress != NULL)
    self->progress (self->result, self->user_data);
  if (self->is_done)
    return FALSE;
  self->result->is_cut_short = elector_effort_is_over (self->effort);
  return !self->result->is_cut_short;
}

/* The leader checks apply only to their own runs, and to a given run. A partition at any other moment can meet an
 * election that is already decided. */
static guint32
get_common_criteria (guint32 criteria)
{
  return criteria & ~ELECTOR_LEADER_CHECKS;
}

static void
free_failure (gpointer data)
{
  ElectorFailure *self = data;

  g_free (self->reason);
  g_object_unref (self->scenario);
  g_free (self);
}

static void
add_failure (Fuzzer *self, const ElectorFailure *failure)
{
  g_ptr_array_add (self->result->failures, g_memdup2 (failure, sizeof *failure));
  self->criteria &= ~(1U << failure->criterion);

  /* A program that has broken down cannot run again. */
  self->is_done = self->plan->stops_at_first || failure->status == ELECTOR_EXECUTION_BROKEN
                  || (self->criteria & (self->plan->invariants | self->plan->monitored)) == 0;
}

/* Takes over an execution that has come to its end. Returns whether it has failed. */
static gboolean
conclude (Fuzzer *self, ElectorExecution *execution)
{
  g_autoptr (ElectorExecution) owned = execution;
  ElectorFailure failure = { .stage = self->result->stage };
  g_autofree char *title = NULL;

  if (owned != NULL && owned->status == ELECTOR_EXECUTION_ABORTED)
    self->is_done = self->result->is_cut_short = TRUE;
  if (owned == NULL || !elector_execution_has_failed (owned))
    return FALSE;
  failure.n_faults_found = owned->faults->len;
  if (!self->plan->skips_shrinking)
    owned = elector_shrink (owned);
  self->result->is_cut_short |= self->effort->is_over;
  failure.criterion = owned->criterion;
  failure.status = owned->status;
  failure.reason = g_strdup (owned->reason);
  failure.time = owned->failed_at;
  if (owned->criterion < ELECTOR_CRITERION_CUSTOM)
    /* Translators: the title of a run; %s is the name of a property, like "term-leader" */
    title = g_strdup_printf (_ ("Violation of %s"), elector_criterion_to_id (owned->criterion));
  failure.scenario = elector_execution_make_scenario (owned, title, owned->reason);
  add_failure (self, &failure);
  return TRUE;
}

/* --- Given runs --- */

static ElectorExecution *
replay (Fuzzer *self, ElectorScenario *scenario, ElectorTime until)
{
  ElectorSetup setup = { *elector_scenario_get_config (scenario), *elector_scenario_get_network (scenario),
                         elector_scenario_get_seed (scenario), self->criteria };
  ElectorExecution *execution = elector_execution_new (self->plan, &setup, self->effort,
                                                       ELECTOR_EXECUTION_KEEPS_FAULTS | ELECTOR_EXECUTION_IS_REPLAY);
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  elector_execution_inject_all (execution, faults, n_faults, until,
                                scenario == self->plan->given_run ? self->result->missed : NULL);
  if (until == ELECTOR_NEVER)
    elector_execution_finish (execution, execution->watch);
  else
    elector_execution_run_to (execution, until);
  return execution;
}

static void
try_given_run (Fuzzer *self)
{
  ElectorScenario *run = self->plan->given_run;

  self->result->n_runs[ELECTOR_STAGE_GIVEN_RUN] = run != NULL;
  while (run != NULL && goes_on (self) && conclude (self, replay (self, run, elector_scenario_get_until (run))))
    continue;
}

/* --- Schedules --- */

static gboolean
checks_only_reads (const ElectorPlan *plan)
{
  return plan->n_read_runs > 0 && (plan->invariants | plan->monitored) == ELECTOR_PROPERTY_BIT (LINEARIZABLE);
}

/* A kind of systematic runs. */
typedef struct
{
  ElectorRunsFunc try_runs;
  gboolean has_leader_checks;
  guint gap; /* see ElectorScoutTask; 0: the runs are derived from each other, so scouts cannot take any */
} SystematicRuns;

/* A schedule is short, so a scout leaves several to the search. */
static const SystematicRuns schedules = { elector_schedules_try, .gap = 8 };
static const SystematicRuns leader_checks = { elector_leader_checks_try, .has_leader_checks = TRUE, .gap = 1 };
static const SystematicRuns lock_gaps = { elector_lock_gaps_try };

static void
try_schedules (Fuzzer *self, const ElectorPlan *plan, const SystematicRuns *runs)
{
  ElectorExecution *failure = NULL;

  if (plan->schedules == 0 || checks_only_reads (plan) || !goes_on (self))
    return;
  do
    {
      guint64 n_runs = self->effort->n_runs;
      guint32 criteria = runs->has_leader_checks ? self->criteria : get_common_criteria (self->criteria);

      self->effort->shortens_runs = self->has_new_steps;
      if (runs->gap > 0)
        elector_scouts_begin_task (self->effort,
                                   (ElectorScoutTask) { runs->try_runs, plan, criteria, .gap = runs->gap });
      failure = runs->try_runs (plan, criteria, self->effort);
      elector_scouts_end_task (self->effort);
      self->effort->shortens_runs &= plan->saves_steps;
      self->result->n_runs[ELECTOR_STAGE_SCHEDULES] += self->effort->n_runs - n_runs + (failure != NULL);
    }
  while (conclude (self, failure) && goes_on (self));
}

static void
try_without_faults (Fuzzer *self)
{
  ElectorPlan plan = *self->plan;

  plan.schedules &= 1U << ELECTOR_SCHEDULE_NONE;
  try_schedules (self, &plan, &schedules);
}

static void
try_leader_checks (Fuzzer *self)
{
  ElectorPlan plan = *self->plan;

  plan.schedules = self->leader_schedules;
  /* These checks assume that messages arrive in time. */
  plan.network.loss = plan.network.packet_loss = plan.network.duplicate = 0;
  self->leader_schedules = 0;
  try_schedules (self, &plan, &leader_checks);
}

/* All runs without faults come first. Otherwise a program that tolerates no crash would hide a bug behind that.
 * Those of a lock come late instead: it reads the clock, so they take seconds, and few of its bugs show in them. */
static void
sample_schedules (Fuzzer *self, gboolean is_lock)
{
  ElectorPlan plan = *self->plan;

  if (is_lock)
    try_schedules (self, &plan, &lock_gaps);
  else
    try_without_faults (self);
  plan.schedules = self->plan->schedules & 1U << ELECTOR_SCHEDULE_SINGLE;
  plan.effort /= FIRST_PART;
  plan.max_nodes = plan.min_nodes;
  plan.n_variants = 1;
  try_schedules (self, &plan, &schedules);
  try_leader_checks (self);
}

/* --- Random runs --- */

/* A timed run depends only on the plan and its index. Returns it if it has failed or was aborted, and otherwise NULL.
 */
static ElectorExecution *
run_timed (const ElectorPlan *plan, guint32 criteria, guint64 index, ElectorEffort *effort)
{
  g_autoptr (ElectorExecution) execution = NULL;
  guint n_nodes = plan->min_nodes;
  ElectorRandomWalk walk;
  ElectorRng rng;

  elector_rng_seed (&rng, plan->seed, index << 3 | ELECTOR_STAGE_TIMED_RUNS);

  /* The smallest cluster costs the least, and a fault goes furthest in it. */
  if (elector_rng_below (&rng, 3) == 0)
    n_nodes += (guint) elector_rng_below (&rng, plan->max_nodes - plan->min_nodes + 1);
  if (elector_rng_below (&rng, 100) >= plan->walk_percent)
    {
      execution = elector_setups_boot (plan, n_nodes, (guint) (elector_rng_next (&rng) >> 40), criteria, effort);
      if (elector_protocol_is_lease (plan->config.protocol) && n_nodes > 1 && plan->monitor != NULL
          && plan->fault_classes == ELECTOR_ALL_FAULT_CLASSES && elector_rng_below (&rng, 4) > 0)
        elector_lease_faults_run (execution, &rng);
      else
        elector_faults_run_timed (execution, &rng);
    }
  else
    {
      guint n_steps = MIN_FIRST_STEPS + (guint) elector_rng_below (&rng, MAX_FIRST_STEPS - MIN_FIRST_STEPS);

      elector_random_walk_init (&walk, plan, n_nodes, criteria, effort);
      execution = walk.execution;
      elector_random_walk_advance (&walk, &rng, n_steps, NULL, NULL);
      elector_faults_end_walk (execution, &rng);
    }
  return elector_execution_is_final (execution) ? g_steal_pointer (&execution) : NULL;
}

/* Runs that are made one after the other, up to the first that fails. */
typedef struct
{
  Fuzzer *fuzzer; /* NULL in a scout */
  const ElectorPlan *plan;
  ElectorFuzzStage stage;
  guint32 criteria;
  guint64 index;
  guint n_runs;
  guint n_done;
  ElectorExecution *failure;
  ElectorEffort effort; /* of a job of an algorithm in C, which any thread may run */
} Job;

static gboolean
has_steps_left (const Fuzzer *self)
{
  const ElectorPlan *plan = self->plan;
  guint64 limit = plan->n_walks * STEPS_PER_WALK;

  if (self->result->stage == ELECTOR_STAGE_TIMED_RUNS)
    limit = plan->n_timed_runs * STEPS_PER_TIMED_RUN;
  else if ((plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (WRITE)) != 0)
    limit = plan->n_walks * STEPS_PER_WALK_WITH_WRITES;
  else if (plan->walk_bounds != NULL)
    limit = plan->n_walks * (plan->walk_bounds->max_term == 1 ? STEPS_PER_WALK_IN_ONE_TERM : STEPS_PER_BOUNDED_WALK);
  return !plan->saves_steps
         || (guint64) (self->effort->spent.n_new_steps - self->n_earlier_steps) < MAX (limit, MIN_STEPS);
}

static guint
get_job_size (ElectorFuzzStage stage)
{
  return stage == ELECTOR_STAGE_WALKS ? ELECTOR_WALKS_PER_ARCHIVE : TIMED_RUNS_PER_JOB;
}

/* Returns NULL for a job that has no walks. */
static ElectorArchive *
make_archive (const Job *self, ElectorEffort *effort)
{
  const ElectorPlan *plan = self->plan;

  if (self->stage != ELECTOR_STAGE_WALKS)
    return NULL;
  return elector_archive_new (plan, self->criteria & (~plan->monitored | plan->untimed), self->index, effort);
}

static ElectorExecution *
run_next (const Job *self, ElectorArchive *archive, ElectorEffort *effort)
{
  guint64 index = self->index * TIMED_RUNS_PER_JOB + self->n_done;

  if (archive != NULL)
    return elector_archive_walk (archive);
  if (self->stage == ELECTOR_STAGE_READS)
    return elector_read_run_try (self->plan, get_common_criteria (self->criteria), index, effort);
  return run_timed (self->plan, get_common_criteria (self->criteria), index, effort);
}

/* A scout's unit is a job. It goes on beyond the present part of an interleaved stage, whose next part will follow. */
static void
scout_jobs (Job job, guint64 n_runs, ElectorEffort *effort)
{
  for (; job.index * get_job_size (job.stage) < n_runs && !elector_scouts_is_recalled (effort); job.index++)
    if (elector_scouts_enter_unit (effort, job.index))
      {
        g_autoptr (ElectorArchive) archive = make_archive (&job, effort);
        g_autoptr (ElectorExecution) failure = NULL;

        for (job.n_done = 0; job.n_done < get_job_size (job.stage) && failure == NULL; job.n_done++)
          failure = run_next (&job, archive, effort);
      }
}

static ElectorExecution *
scout_timed_runs (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort)
{
  scout_jobs ((Job) { NULL, plan, ELECTOR_STAGE_TIMED_RUNS, criteria }, plan->n_timed_runs, effort);
  return NULL;
}

static ElectorExecution *
scout_walks (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort)
{
  scout_jobs ((Job) { NULL, plan, ELECTOR_STAGE_WALKS, criteria }, plan->n_walks, effort);
  return NULL;
}

static ElectorExecution *
scout_reads (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort)
{
  scout_jobs ((Job) { NULL, plan, ELECTOR_STAGE_READS, criteria }, plan->n_read_runs, effort);
  return NULL;
}

static void
run_job (Job *self, ElectorEffort *effort)
{
  Fuzzer *fuzzer = self->fuzzer;
  gboolean is_shared = effort != fuzzer->effort;
  g_autoptr (ElectorArchive) archive = make_archive (self, effort);

  while (self->n_done < self->n_runs && self->failure == NULL && has_steps_left (fuzzer)
         && (is_shared || self->n_done % RUNS_PER_REPORT != 0 || goes_on (fuzzer)))
    {
      self->failure = run_next (self, archive, effort);
      self->n_done++;
      if (!is_shared)
        fuzzer->result->n_runs[fuzzer->result->stage]++;
    }
}

static void
run_shared_job (gpointer data, guint worker, guint item)
{
  Job *job = (Job *) data + item;
  ElectorTime start = elector_platform_get_thread_time ();

  run_job (job, &job->effort);
  job->effort.cpu_offset = elector_platform_get_thread_time () - start;
}

static void
share_out_jobs (Fuzzer *self, Job *jobs, guint n_jobs)
{
  guint n_threads = self->plan->n_threads > 0 ? self->plan->n_threads : elector_platform_count_cores ();
  ElectorTime start = elector_platform_get_thread_time ();

  elector_share_out (MIN (n_threads, n_jobs), run_shared_job, jobs, n_jobs);
  self->effort->cpu_offset -= elector_platform_get_thread_time () - start; /* This thread is one of the workers. */
  for (Job *job = jobs; job < jobs + n_jobs; job++)
    {
      elector_effort_merge (self->effort, &job->effort);
      self->result->n_runs[self->result->stage] += job->n_done;
      if (job->failure != NULL)
        job->failure->effort = self->effort;
    }
}

/* The failure with the fewest nodes, and then faults, comes first, because it mostly shrinks to the shortest run. */
static int
compare_jobs (gconstpointer one, gconstpointer other, gpointer data)
{
  const ElectorExecution *a = ((const Job *) one)->failure;
  const ElectorExecution *b = ((const Job *) other)->failure;

  if (a == NULL || b == NULL)
    return (a != NULL) - (b != NULL);
  if (a->setup.config.n_nodes != b->setup.config.n_nodes)
    return (int) a->setup.config.n_nodes - (int) b->setup.config.n_nodes;
  return (int) a->faults->len - (int) b->faults->len;
}

/* Whether the present stage can still violate a criterion. */
static gboolean
has_aim (const Fuzzer *self)
{
  if (self->result->stage == ELECTOR_STAGE_WALKS)
    return (self->criteria & elector_plan_list_unconditional (self->plan)) != 0;
  if (self->result->stage == ELECTOR_STAGE_READS)
    return (self->criteria & ELECTOR_PROPERTY_BIT (LINEARIZABLE)) != 0;
  return TRUE;
}

/* A program's jobs run one at a time. The scouts keep their task from one job to the next, until a run fails. */
static void
run_job_of_program (Fuzzer *self, Job *job)
{
  static const ElectorRunsFunc scout_functions[ELECTOR_N_FUZZ_STAGES] = {
    [ELECTOR_STAGE_TIMED_RUNS] = scout_timed_runs,
    [ELECTOR_STAGE_WALKS] = scout_walks,
    [ELECTOR_STAGE_READS] = scout_reads,
  };
  ElectorScoutTask task = { scout_functions[job->stage], self->plan, self->criteria, job->index, .gap = 1 };

  if (self->plan->owns_script)
    elector_script_trim (self->plan->config.protocol->script);
  elector_scouts_begin_task (self->effort, task);
  elector_scouts_enter_unit (self->effort, job->index);
  run_job (job, self->effort);
  if (job->failure != NULL)
    elector_scouts_end_task (self->effort);
}

static void
try_random_runs (Fuzzer *self, guint64 n_runs)
{
  ElectorFuzzStage stage = self->result->stage;
  gboolean is_program = self->plan->config.protocol->script != NULL;

  self->n_earlier_steps = self->effort->spent.n_new_steps;
  while (self->result->n_runs[stage] < n_runs && has_steps_left (self) && has_aim (self) && goes_on (self))
    {
      guint64 n_left = n_runs - self->result->n_runs[stage];
      Job jobs[JOBS_PER_ROUND];
      guint n_jobs = 0;

      do
        {
          jobs[n_jobs] = (Job) { self, self->plan, stage, self->criteria, self->n_jobs[stage]++ };
          jobs[n_jobs].n_runs = (guint) MIN (n_left, get_job_size (stage));
          n_left -= jobs[n_jobs++].n_runs;
        }
      while (n_left > 0 && !is_program && n_jobs < JOBS_PER_ROUND);
      if (is_program)
        run_job_of_program (self, &jobs[0]);
      else
        share_out_jobs (self, jobs, n_jobs);
      g_qsort_with_data (jobs, (int) n_jobs, sizeof *jobs, compare_jobs, NULL);
      for (Job *job = jobs; job < jobs + n_jobs; job++)
        if (job->failure != NULL && !self->is_done
            && (job->failure->status == ELECTOR_EXECUTION_ABORTED
                || (self->criteria >> job->failure->criterion & 1) != 0))
          conclude (self, job->failure);
        else
          g_clear_pointer (&job->failure, elector_execution_free);
    }
  elector_scouts_end_task (self->effort);
  self->effort->is_reduced |= self->result->n_runs[stage] < n_runs && !self->is_done && !has_steps_left (self);
}

/* --- The model checker --- */

/* The model checker does not tell errors apart, so its run is replayed. */
static gboolean
ends_at_limit (Fuzzer *self, ElectorScenario *scenario)
{
  g_autoptr (ElectorExecution) execution = replay (self, scenario, elector_scenario_get_until (scenario));

  return self->effort->limit != NULL
         && (execution->status == ELECTOR_EXECUTION_LIMITED || execution->status == ELECTOR_EXECUTION_ABORTED);
}

static void
take_counterexample (Fuzzer *self, const ElectorQueryRun *run)
{
  ElectorExplorer *explorer = elector_query_run_get_explorer (run);
  gboolean is_error = elector_query_run_get_outcome (run) == ELECTOR_OUTCOME_FAILED;
  g_autoptr (ElectorScenario) scenario = elector_query_run_make_scenario (run);
  ElectorFailure failure = {
    .criterion = is_error ? ELECTOR_CRITERION_NO_ERROR : (guint) elector_explorer_get_finding (explorer)->broken,
    .status = is_error ? ELECTOR_EXECUTION_EXCEPTION : ELECTOR_EXECUTION_VIOLATION,
    .stage = ELECTOR_STAGE_MODEL_CHECKER,
    .time = elector_counterexample_get_last_step (scenario),
  };
  ElectorScenarioParts parts;

  if ((self->criteria >> failure.criterion & 1) == 0
      || (is_error && !elector_tolerance_covers (self->plan->tolerance, ELECTOR_TOLERANCE_PARTITIONS))
      || (is_error && self->plan->excuses_limits && ends_at_limit (self, scenario)))
    return;
  elector_scenario_parts_copy (&parts, scenario);

  /* A violation that depends on time shows only in what follows the last step. */
  if (((ELECTOR_SAFETY_PROPERTIES | ELECTOR_CRITERION_BIT (NO_ERROR)) >> failure.criterion & 1) != 0)
    elector_scenario_parts_end (&parts, failure.time);
  failure.n_faults_found = parts.faults->len;
  failure.scenario = elector_scenario_new (&parts);
  failure.reason = elector_query_format_finding (explorer);
  add_failure (self, &failure);
}

/* The model checker tries only one outcome of a program's random choices. */
static gboolean
has_fixed_seed (const ElectorProtocol *protocol)
{
  return protocol->script != NULL && elector_script_get_traits (protocol->script).uses_seed;
}

/* Returns ELECTOR_OUTCOME_NONE if the model checker refuses the search. */
static ElectorOutcome
run_search (Fuzzer *self, const ElectorSearch *search)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorQueryRun) run = elector_query_run_new (search, self->effort, &error);
  ElectorQueryReport report = { .properties = search->properties };
  ElectorExplorer *explorer = NULL;
  ElectorSearchProgress progress;

  if (run == NULL)
    {
      g_free (self->result->refusal);
      self->result->refusal = g_strdup (error->message);
      return ELECTOR_OUTCOME_NONE;
    }
  explorer = elector_query_run_get_explorer (run);
  elector_explorer_get_progress (explorer, &progress);
  self->result->n_runs[ELECTOR_STAGE_MODEL_CHECKER]++;
  if (progress.outcome == ELECTOR_OUTCOME_FOUND || progress.outcome == ELECTOR_OUTCOME_FAILED)
    {
      take_counterexample (self, run);
      return progress.outcome;
    }
  if (self->effort->is_over || g_cancellable_is_cancelled (self->effort->cancellable))
    self->is_done = self->result->is_cut_short = TRUE;
  report.bounds = elector_search_format_bounds (elector_explorer_get_search (explorer));
  report.n_states = progress.n_states;
  report.is_complete = progress.outcome == ELECTOR_OUTCOME_HOLDS && !has_fixed_seed (search->config.protocol);
  report.is_finished = progress.outcome == ELECTOR_OUTCOME_HOLDS || progress.outcome == ELECTOR_OUTCOME_NO_ROOM;
  report.has_merged_ticks = elector_explorer_get_finding (explorer)->merged_ticks;
  g_array_append_val (self->result->queries, report);

  /* Only a finished search can refute liveness. */
  self->effort->exercised |= elector_search_find_exercised (search, elector_explorer_get_finding (explorer))
                             & (report.is_finished ? G_MAXUINT32 : ELECTOR_SAFETY_PROPERTIES);
  return progress.outcome;
}

static void
try_query (Fuzzer *self, ElectorQuery query, guint n_nodes)
{
  ElectorConfig config = self->plan->config;
  ElectorOutcome outcome = ELECTOR_OUTCOME_FOUND;
  ElectorSearch search;

  /* If steps do not repeat, the search will hardly finish, and walks find more for the same work. */
  gboolean is_hopeless = self->effort->shortens_runs && query.assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS
                         && (query.properties & ~ELECTOR_SAFETY_PROPERTIES) == 0;

  elector_setups_resize (&config, n_nodes);
  while (outcome == ELECTOR_OUTCOME_FOUND && (query.properties &= self->criteria) != 0 && goes_on (self))
    {
      elector_query_init_search (&query, &config, &search);
      if (query.max_memory != 0)
        search.max_memory = query.max_memory;
      if (is_hopeless)
        search.max_memory = MIN (search.max_memory, HOPELESS_MEMORY);
      outcome = run_search (self, &search);
      if (outcome != ELECTOR_OUTCOME_CANCELLED || self->is_done || is_hopeless)
        continue;

      /* A search that counts messages asks only for the steps that it reaches. */
      search.bounded = TRUE;
      if (search.max_timeouts == 0 || search.max_timeouts > FALLBACK_TIMEOUTS)
        search.max_timeouts = FALLBACK_TIMEOUTS;
      outcome = run_search (self, &search);
    }
}

static void
try_queries (Fuzzer *self)
{
  for (guint n_nodes = self->plan->min_nodes; n_nodes <= self->plan->max_query_nodes; n_nodes++)
    for (guint i = 0; i < self->plan->n_queries; i++)
      try_query (self, self->plan->queries[i], n_nodes);
}

/* --- The whole search --- */

static gboolean
begin_stage (Fuzzer *self, ElectorFuzzStage stage)
{
  if (self->is_done || self->result->is_cut_short)
    return FALSE;
  self->result->stage = stage;
  return TRUE;
}

static void
try_reads (Fuzzer *self, guint64 part)
{
  if (self->result->n_runs[ELECTOR_STAGE_READS] < self->plan->n_read_runs / part
      && begin_stage (self, ELECTOR_STAGE_READS))
    try_random_runs (self, self->plan->n_read_runs / part);
}

static void
run_stages (Fuzzer *self)
{
  const ElectorPlan *plan = self->plan;
  gboolean is_program = plan->config.protocol->script != NULL;
  gboolean is_lock = elector_protocol_is_lease (plan->config.protocol);
  gboolean has_walks = plan->n_walks > 0 || (plan->n_timed_runs > 0 && plan->walk_percent > 0) || plan->n_read_runs > 0;

  try_given_run (self);
  if (has_walks && is_program && !self->is_done)
    elector_walk_measure_timers (self->plan, self->effort);
  self->has_new_steps = is_program && (plan->saves_steps || (plan->schedules | self->leader_schedules) != 0)
                        && !elector_plan_has_repeating_steps (plan);
  self->effort->shortens_runs = plan->saves_steps && self->has_new_steps;
  for (guint64 part = plan->is_interleaved ? FIRST_PART : 1; part > 0; part /= 2)
    {
      if (part == FIRST_PART && begin_stage (self, ELECTOR_STAGE_SCHEDULES))
        sample_schedules (self, is_lock);
      if (part == 1 && is_lock && plan->is_interleaved && begin_stage (self, ELECTOR_STAGE_SCHEDULES))
        try_without_faults (self);
      if (part == 1 && begin_stage (self, ELECTOR_STAGE_SCHEDULES))
        try_schedules (self, plan, &schedules);
      if (part == 1 && begin_stage (self, ELECTOR_STAGE_SCHEDULES))
        try_leader_checks (self);
      if (begin_stage (self, ELECTOR_STAGE_TIMED_RUNS))
        try_random_runs (self, plan->n_timed_runs / part);
      if (begin_stage (self, ELECTOR_STAGE_WALKS))
        try_random_runs (self, plan->n_walks / (part * part));

      /* These come last, because the other stages show a broken log or election in fewer steps. */
      try_reads (self, part);
    }
  if (begin_stage (self, ELECTOR_STAGE_MODEL_CHECKER))
    try_queries (self);
}

gboolean
elector_query_report_is_exhaustive (const ElectorQueryReport *self)
{
  return self->is_complete && !self->has_merged_ticks;
}

static void
clear_report (gpointer data)
{
  g_free (((ElectorQueryReport *) data)->bounds);
}

/* Reads can show that a write is lost even if its log entry is unknown. */
static gboolean
may_miss_lost_write (const ElectorFuzzResult *result, const ElectorPlan *plan)
{
  return result->has_hidden_write
         && (plan->invariants & ~result->unexercised & ELECTOR_PROPERTY_BIT (LINEARIZABLE)) == 0;
}

ElectorFuzzResult *
elector_fuzz (const ElectorPlan *plan, ElectorEffort *effort, ElectorFuzzProgress progress, gpointer user_data)
{
  ElectorFuzzResult *result = g_new0 (ElectorFuzzResult, 1);
  ElectorPlan copy = *plan;
  Fuzzer self = { &copy, effort, progress, user_data, result, elector_plan_get_criteria (plan) };
  gint64 n_events = effort->spent.n_events;
  int ranges = elector_protocol_find_rule (plan->config.protocol, "timeout-ranges");

  /* A step that uses its seed cannot be cached. */
  if (ranges >= 0)
    copy.config.rules |= 1U << ranges;
  self.leader_schedules = plan->schedules & elector_leader_checks_list_schedules (ELECTOR_LEADER_CHECKS);
  copy.schedules &= ~self.leader_schedules;
  copy.read_schedules = plan->schedules;
  result->failures = g_ptr_array_new_with_free_func (free_failure);
  result->queries = g_array_new (FALSE, FALSE, sizeof (ElectorQueryReport));
  g_array_set_clear_func (result->queries, clear_report);
  effort->exercised = 0;
  effort->is_reduced = FALSE;
  effort->n_late_runs = 0;
  effort->has_excused_minority = effort->has_hidden_write = FALSE;
  effort->missed = result->missed = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  run_stages (&self);
  effort->missed = NULL;
  result->limit = g_steal_pointer (&effort->limit);
  result->is_reduced = effort->is_reduced;
  result->n_late_runs = effort->n_late_runs;
  result->has_hidden_write = effort->has_hidden_write;
  result->has_excused_minority = effort->has_excused_minority;
  result->n_events = (guint64) (effort->spent.n_events - n_events);
  result->unexercised = self.criteria & (plan->invariants | plan->monitored) & ~effort->exercised;
  if (result->failures->len > 0)
    result->outcome = ELECTOR_FUZZ_VIOLATED;
  else if (result->is_cut_short || result->refusal != NULL || result->limit != NULL
           || (result->unexercised & plan->demanded) != 0 || result->unexercised == (plan->invariants | plan->monitored)
           || elector_plan_lacks_reports (plan) || may_miss_lost_write (result, plan))
    result->outcome = ELECTOR_FUZZ_UNDECIDED;
  return result;
}

void
elector_fuzz_result_add_failure (ElectorFuzzResult *self, const ElectorFailure *failure)
{
  ElectorFailure *copy = g_memdup2 (failure, sizeof *failure);

  copy->reason = g_strdup (failure->reason);
  g_object_ref (copy->scenario);
  g_ptr_array_add (self->failures, copy);
  self->outcome = ELECTOR_FUZZ_VIOLATED;
}

const ElectorFault *
elector_failure_get_faults (const ElectorFailure *self, guint *n_faults)
{
  const ElectorFault *faults = elector_scenario_get_faults (self->scenario, n_faults);

  if (self->status == ELECTOR_EXECUTION_FLOOD)
    {
      g_assert (*n_faults > 0);
      (*n_faults)--;
    }
  return faults;
}

void
elector_fuzz_result_free (ElectorFuzzResult *self)
{
  g_ptr_array_unref (self->failures);
  g_array_unref (self->queries);
  g_ptr_array_unref (self->missed);
  g_free (self->refusal);
  g_free (self->limit);
  g_free (self);
}
