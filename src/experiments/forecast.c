/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Each run has a branch for each row of the table, and one for each sweep. There the leader is paused, and after each
 * step of time a further branch resumes it. So the pilot runs try every pause, and do not assume that a longer one does
 * more harm. If it did in each of them, the later runs find their one threshold by bisection. */

#include "experiments/forecast.h"

#include "base/error.h"
#include "core/node-ids.h"
#include "base/explorer-crew.h"
#include "base/memory.h"
#include "core/given.h"
#include "core/parameter.h"
#include "core/stores.h"
#include "experiments/forecast-run.h"
#include "experiments/results.h"
#include "run/scenario-preset.h"

#include <glib/gi18n-lib.h>

#define STEPS_PER_TIMEOUT 50
#define PAUSES_MAX 500
#define PILOT_RUNS 30

/* After a fault, the leader is watched for so many timeouts, or until it has had so many quiet rounds of messages. */
#define AFTERMATH 3
#define QUIET_ROUNDS 2

#define THREAD_MEMORY ((guint64) 256 * 1024 * 1024)

typedef struct
{
  const ElectorForecastPlan *plan;
  GCancellable *cancellable;
  ElectorForecast *result;
  ElectorForecastTable *table;
  ElectorTime *failovers; /* by run */
  const GArray *failures;
  guint first; /* the run that is item 0 of the work being shared out */
  gboolean bisects;
  GMutex lock; /* of the result, and of what follows */
  guint n_done;
  guint64 n_events;
  gboolean is_irregular; /* A leader has survived a longer pause than one that deposed it. */
  gboolean has_effect;   /* the asked fault, in some run */
  guint failed;          /* the first run with an error, or G_MAXUINT; atomic */
  GError *error;
} Job;

/* --- One run --- */

/* Watches the leader after a fault has ended. It has survived once the messages from that time have been answered, and
 * all nodes follow it through further rounds without a change. */
static gboolean
is_deposed_after (ElectorForecastBranch *self, ElectorTime end)
{
  ElectorTime answered = end + 4 * self->world.network.config.delay.high
                         + 2 * elector_distances_get_longest (self->run->forecast->distances) + 1;
  ElectorTime until = answered + AFTERMATH * elector_config_get_leader_timeout (&self->world.config);

  elector_forecast_branch_advance (self, answered);
  self->n_quiet = 0;
  while (!self->is_deposed && elector_forecast_branch_step (self, until))
    if (self->n_quiet >= QUIET_ROUNDS * self->world.config.n_nodes
        && elector_forecast_branch_agrees (self, self->run->leader))
      break;
  return self->is_deposed;
}

/* Returns a fault for the leader, or one for each server. */
static GArray *
make_faults (const ElectorForecastRun *run, ElectorFaultKind kind, gboolean on_servers)
{
  const ElectorConfig *config = &run->healthy.world.config;
  GArray *faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));

  for (ElectorFault fault = { .kind = kind, .node = 1 }; fault.node <= config->n_nodes; fault.node++)
    if (on_servers ? elector_config_is_server (config, fault.node) : fault.node == run->leader)
      g_array_append_val (faults, fault);
  return faults;
}

static ElectorTime
try_crash (ElectorForecastRun *run, ElectorTime limit)
{
  g_autoptr (GArray) faults = make_faults (run, ELECTOR_FAULT_CRASH, FALSE);
  g_auto (ElectorForecastBranch) branch = { 0 };

  elector_forecast_branch_init (&branch, &run->healthy, faults);
  while (!branch.has_failed_over && elector_forecast_branch_step (&branch, run->healthy.world.time + limit))
    continue;
  return branch.has_failed_over ? branch.watch.failover : ELECTOR_NEVER;
}

static gboolean
try_fault (ElectorForecastRun *run, const Job *job, gboolean *has_effect)
{
  g_autoptr (GArray) faults =
      elector_forecast_failure_draw ((gconstpointer) job->failures->data, job->result->rows, run);
  g_auto (ElectorForecastBranch) branch = { 0 };

  *has_effect = elector_forecast_branch_init (&branch, &run->healthy, faults);
  return is_deposed_after (&branch, run->healthy.world.time + elector_forecast_plan_get_span (job->plan));
}

/* Whether the leader keeps its role if the faults of a branch end now. */
static gboolean
survives_end (const ElectorForecastBranch *struck, const GArray *ends)
{
  g_auto (ElectorForecastBranch) ended = { 0 };

  elector_forecast_branch_init (&ended, struck, ends);
  return !is_deposed_after (&ended, struck->world.time);
}

/* Returns the most steps that the leader survives. It survives low and not high, and struck has advanced by low. If it
 * is deposed during a fault, the threshold is probably just before that. */
static guint
bisect (ElectorForecastBranch *struck, const ElectorForecastSweep *sweep, const GArray *ends)
{
  g_autoptr (GArray) none = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  ElectorTime start = struck->world.time;
  guint low = 0;
  guint high = sweep->n_points + 1;

  for (gboolean is_near = FALSE; high - low > 1;)
    {
      guint middle = is_near ? high - 1 : (low + high) / 2;
      g_auto (ElectorForecastBranch) probe = { 0 };

      elector_forecast_branch_init (&probe, struck, none);
      elector_forecast_branch_advance (&probe, start + middle * sweep->step);
      is_near = probe.is_deposed;
      if (is_near || !survives_end (&probe, ends))
        {
          high = MIN (middle, (guint) ((probe.world.time - start) / sweep->step) + 1);
          continue;
        }
      low = middle;
      elector_forecast_branch_clear (struck);
      elector_forecast_branch_init (struck, &probe, none);
    }
  return low;
}

static void
try_sweep (ElectorForecastRun *run, const ElectorForecastSweep *sweep, gboolean on_servers, gboolean bisects,
           gboolean *survives)
{
  g_autoptr (GArray) faults = make_faults (run, on_servers ? ELECTOR_FAULT_CRASH : ELECTOR_FAULT_PAUSE, on_servers);
  g_autoptr (GArray) ends = make_faults (run, on_servers ? ELECTOR_FAULT_RECOVER : ELECTOR_FAULT_RESUME, on_servers);
  g_auto (ElectorForecastBranch) struck = { 0 };

  run->n_events = 0;
  elector_forecast_branch_init (&struck, &run->healthy, faults);
  for (guint i = bisects ? bisect (&struck, sweep, ends) : 0; i > 0; i--)
    survives[i - 1] = TRUE;
  for (guint i = 0; !bisects && i < sweep->n_points; i++)
    {
      elector_forecast_branch_advance (&struck, run->healthy.world.time + (i + 1) * sweep->step);
      if (struck.is_deposed || run->error != NULL)
        break;
      survives[i] = survives_end (&struck, ends);
    }
}

static void
count (ElectorForecastPoint *point, guint run, gboolean is_deposed)
{
  point->n_deposed += is_deposed;
  point->first_run[is_deposed] = MIN (point->first_run[is_deposed], run);
}

static void
make_run (gpointer data, guint worker, guint item)
{
  Job *job = data;
  guint index = job->first + item;
  ElectorForecast *result = job->result;
  ElectorForecastSweep *sweeps[] = { &result->pause, &result->server };
  gboolean survives[G_N_ELEMENTS (sweeps)][PAUSES_MAX] = { { FALSE } };
  gboolean is_deposed = FALSE;
  gboolean has_effect = FALSE;
  ElectorForecastRun run;

  if (index > (guint) g_atomic_int_get (&job->failed))
    return;
  elector_forecast_run_init (&run, result, index, job->cancellable);
  if (run.error == NULL)
    {
      job->failovers[index] = job->plan->only_crash ? ELECTOR_NEVER : try_crash (&run, result->limit);
      is_deposed = job->plan->fault != NULL && try_fault (&run, job, &has_effect);
      elector_forecast_table_try (job->table, &run, index);
      for (guint k = 0; k < G_N_ELEMENTS (sweeps) && sweeps[k]->n_points > 0; k++)
        try_sweep (&run, sweeps[k], sweeps[k] == &result->server, job->bisects, survives[k]);
    }

  g_mutex_lock (&job->lock);
  elector_node_set_add (&result->leaders, elector_forecast_run_get_member (&run, run.leader));
  count (&result->asked, index, is_deposed);
  job->has_effect |= has_effect;
  for (guint k = 0; k < G_N_ELEMENTS (sweeps); k++)
    for (guint i = 0; i < sweeps[k]->n_points; i++)
      {
        count (&sweeps[k]->points[i], index, !survives[k][i]);
        job->is_irregular |= i > 0 && survives[k][i] && !survives[k][i - 1];
      }
  if (run.error != NULL && index < job->failed)
    {
      g_clear_error (&job->error);
      job->error = g_steal_pointer (&run.error);
      g_atomic_int_set (&job->failed, index);
    }
  job->n_events += run.n_all_events;
  job->n_done++;
  if (job->plan->progress != NULL)
    job->plan->progress (job->n_done, job->plan->progress_data);
  g_mutex_unlock (&job->lock);
  elector_forecast_run_clear (&run);
}

/* --- All runs --- */

ElectorTime
elector_forecast_get_timeout (ElectorScenario *scenario)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  ElectorConfig config = *elector_scenario_get_config (scenario);
  int setting = use->preset != NULL ? elector_preset_find_logged (use->preset, "timeout") : -1;

  if (setting >= 0 && !elector_preset_is_overridden (use, &config, (guint) setting))
    return (ElectorTime) (use->values[setting] * ELECTOR_MSEC);
  for (guint i = 0; i < config.protocol->n_parameters; i++)
    config.parameters[i].high = config.parameters[i].low;
  return elector_config_get_leader_timeout (&config);
}

/* The window covers every phase of the heartbeats and of the leader's own checks. */
ElectorRange
elector_forecast_get_window (ElectorScenario *scenario)
{
  ElectorTime timeout = elector_forecast_get_timeout (scenario);

  return (ElectorRange) { timeout / 2 + 1, timeout / 2 + 2 * timeout };
}

/* Rounds down to one significant digit. */
static ElectorTime
round_down (ElectorTime time)
{
  ElectorTime power = 1;

  while (power * 10 <= time)
    power *= 10;
  return MAX (time / power * power, 1);
}

static void
prepare_sweep (ElectorForecastSweep *self, ElectorTime timeout, ElectorFault fault)
{
  self->step = round_down (timeout / STEPS_PER_TIMEOUT);
  self->n_points = PAUSES_MAX;
  self->points = g_new (ElectorForecastPoint, self->n_points);
  for (guint i = 0; i < self->n_points; i++)
    {
      fault.duration += self->step;
      self->points[i] = (ElectorForecastPoint) { fault, .first_run = { G_MAXUINT, G_MAXUINT } };
    }
}

static void
prepare_sweeps (ElectorForecast *self, const ElectorConfig *config)
{
  ElectorTime timeout = elector_forecast_get_timeout (self->scenario);
  ElectorTime deadline = elector_config_find_parameter (config, "renew-deadline").low;
  ElectorFault pause = { 0 };

  elector_fault_parse_open (&pause, "pause leader", config, NULL);
  prepare_sweep (&self->pause, timeout, pause);
  if (elector_config_get_need (config) != ELECTOR_NEED_SERVER)
    return;
  prepare_sweep (&self->server, deadline > 0 ? deadline : timeout, (ElectorFault) { .kind = ELECTOR_FAULT_CRASH });
  self->server.limit = elector_forecast_find_limit (self, ELECTOR_LOSS_SERVER, &(gboolean) { FALSE });
}

gboolean
elector_forecast_plan_has_loss (const ElectorForecastPlan *self, ElectorFaultKind kind)
{
  return elector_scenario_has_loss (self->scenario, kind)
         || (self->fault != NULL
             && elector_network_has_loss (&(ElectorNetworkConfig) { 0 }, self->fault, self->n_further + 1, kind));
}

static ElectorForecast *
prepare (const ElectorForecastPlan *plan)
{
  ElectorForecast *self = g_atomic_rc_box_new0 (ElectorForecast);
  const ElectorConfig *config = elector_scenario_get_config (plan->scenario);
  guint n_faults = plan->fault != NULL ? plan->n_further + 1 : 0;

  self->scenario = g_object_ref (plan->scenario);
  self->n_runs = plan->n_runs;
  self->max_events = plan->max_events;
  self->limit = elector_experiment_get_limit (config);
  self->assumes_quorum = config->protocol->script != NULL && !config->protocol->has_log
                         && (config->protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0
                         && elector_config_get_need (config) == ELECTOR_NEED_MAJORITY;
  self->caveat = elector_outage_get_caveat (elector_scenario_get_network (plan->scenario), plan->fault, n_faults);
  self->distances = g_memdup2 (plan->distances, sizeof *plan->distances);
  self->has_packet_loss = elector_forecast_plan_has_loss (plan, ELECTOR_FAULT_PACKET_LOSS);
  for (guint i = 0; i < n_faults; i++)
    self->has_total_loss |=
        plan->fault[i].kind == ELECTOR_FAULT_PACKET_LOSS && plan->fault[i].per_million == ELECTOR_PER_MILLION;
  self->has_message_loss = elector_forecast_plan_has_loss (plan, ELECTOR_FAULT_LOSS);
  for (guint node = 1; node <= config->n_nodes; node++)
    if (!elector_config_is_server (config, node) && (config->given == NULL || !config->given->nodes[node - 1].is_down))
      elector_node_set_add (&self->members, node);
  if (plan->fault != NULL)
    self->asked = (ElectorForecastPoint) { *plan->fault, .first_run = { G_MAXUINT, G_MAXUINT } };
  for (guint i = 0; i < n_faults; i++)
    self->roles |= plan->fault[i].roles;
  if (plan->deployment != NULL && (plan->deployment->is_stated || plan->deployment->n_demoted > 0))
    self->deployment = g_memdup2 (plan->deployment, sizeof *plan->deployment);
  if (self->distances != NULL && self->deployment != NULL && elector_deployment_has_servers (self->deployment))
    for (guint site = 1; site <= self->deployment->sites.n_sites; site++)
      self->distances->n_servers[site - 1] =
          elector_deployment_count (self->deployment, self->deployment->members[site], ELECTOR_TRAIT_VOTES);

  /* With roles, the outcome may depend on who leads, so each member must have had its turn. */
  if (self->deployment != NULL && self->deployment->is_stated)
    self->n_runs = plan->only_counts || elector_deployment_is_only_counted (self->deployment)
                       ? 0
                       : MAX (self->n_runs, self->members.n);
  self->failover_p50 = self->failover_p99 = ELECTOR_NEVER;
  if (!plan->skips_pauses && self->n_runs > 0)
    prepare_sweeps (self, config);
  return self;
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  ElectorTime first = *(const ElectorTime *) a, second = *(const ElectorTime *) b;

  return (first > second) - (first < second);
}

void
elector_forecast_rank (ElectorTime *times, guint n, ElectorTime *p50, ElectorTime *p99)
{
  qsort (times, n, sizeof *times, compare_times);
  *p50 = times[elector_results_get_rank (n, 50)];
  *p99 = times[elector_results_get_rank (n, 99)];
}

static void
find_bounds (ElectorForecastSweep *self, guint n_runs)
{
  for (guint i = 0; i < self->n_points && self->points[i].n_deposed == 0; i++)
    self->survived = self->points[i].fault.duration;
  self->deposed = ELECTOR_NEVER;
  for (guint i = self->n_points; i > 0 && self->points[i - 1].n_deposed == n_runs; i--)
    {
      self->deposed = self->points[i - 1].fault.duration;
      self->n_points = i;
    }
}

/* A few runs stand for the rest only in a product's model, and only if nothing but the row's failure disturbs it. */
static gboolean
allows_shortcuts (const ElectorForecastPlan *plan)
{
  return !plan->is_exhaustive && plan->fault == NULL && plan->until == 0 && !plan->only_crash
         && elector_scenario_get_preset (plan->scenario)->is_complete
         && elector_scenario_count_own_faults (plan->scenario) == 0
         && elector_network_config_get_any_loss (elector_scenario_get_network (plan->scenario)) == 0
         && plan->distances == NULL;
}

/* The pilot ends before any other run begins, so the shortcuts do not depend on the threads. */
static void
share_out_runs (Job *job)
{
  guint n_threads = elector_memory_limit_threads (MAX (job->plan->n_jobs, 1), THREAD_MEMORY);
  guint n_pilot = MAX (PILOT_RUNS, job->result->members.n);

  if (allows_shortcuts (job->plan) && n_pilot < job->result->n_runs)
    {
      elector_share_out (n_threads, make_run, job, n_pilot);
      elector_forecast_table_end_pilot (job->table, n_pilot);
      job->first = n_pilot;
      job->bisects = !job->is_irregular;
    }
  elector_share_out (n_threads, make_run, job, job->result->n_runs - job->first);
}

/* A member in no site would outlive the loss of every site, which no real member does. */
static gboolean
check_sites (ElectorScenario *scenario, GError **error)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorNodeSet left_out = elector_config_list_without_site (config);

  return left_out.n == 0
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("node %u is in no site, but a forecast needs the site of every member; for sizes, write "
                               "the sites like “East=3+West=2”"),
                            elector_config_get_id (config, elector_node_set_get_first (&left_out)));
}

ElectorForecast *
elector_forecast_new (const ElectorForecastPlan *plan, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorForecast) self = prepare (plan);
  g_autofree ElectorTime *failovers = g_new0 (ElectorTime, self->n_runs);
  g_autoptr (GArray) failures = elector_forecast_list_failures (self, plan);
  g_autoptr (ElectorForecastTable) table = elector_forecast_table_new (self, plan, failures);
  Job job = { plan, cancellable, self, table, failovers, failures, .failed = G_MAXUINT };

  if (!plan->only_crash && !plan->skips_failures && !check_sites (plan->scenario, error))
    return NULL;
  if (self->n_runs == 0 && !plan->only_counts && (self->has_packet_loss || self->distances != NULL))
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE,
                      self->has_packet_loss
                          ? _ ("the rows of this layout are only counted, so packet-loss cannot be simulated")
                          : _ ("the rows of this layout are only counted, so a round-trip time cannot be simulated"));
      return NULL;
    }
  if (self->n_runs == 0)
    return g_steal_pointer (&self);
  if (elector_forecast_get_timeout (plan->scenario) > ELECTOR_FORECAST_TIMEOUT_MAX)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the timeout exceeds the limit of 10 minutes"));
      return NULL;
    }
  g_mutex_init (&job.lock);
  if (plan->max_events == 0)
    share_out_runs (&job);
  while (job.n_done < plan->n_runs && job.n_events < plan->max_events && job.error == NULL)
    make_run (&job, 0, job.n_done);
  self->n_runs = job.n_done;
  g_mutex_clear (&job.lock);
  if (job.error == NULL && plan->fault != NULL && !job.has_effect)
    elector_refuse (&job.error, ELECTOR_ERROR_RANGE, _ ("the fault has no effect on this cluster"));
  if (job.error != NULL)
    {
      g_propagate_error (error, job.error);
      return NULL;
    }
  elector_forecast_rank (failovers, self->n_runs, &self->failover_p50, &self->failover_p99);
  for (guint i = 0; i < self->n_runs; i++)
    self->n_late += failovers[i] == ELECTOR_NEVER;
  find_bounds (&self->pause, self->n_runs);
  find_bounds (&self->server, self->n_runs);
  elector_forecast_table_conclude (table, cancellable);
  return g_cancellable_set_error_if_cancelled (cancellable, error) ? NULL : g_steal_pointer (&self);
}

static void
clear_forecast (gpointer data)
{
  ElectorForecast *self = data;

  g_object_unref (self->scenario);
  for (guint i = 0; i < self->n_rows; i++)
    {
      g_free (self->rows[i].reason);
      g_clear_object (&self->rows[i].example);
      g_clear_object (&self->rows[i].warning_example);
    }
  g_free (self->rows);
  g_free (self->deployment);
  g_free (self->distances);
  g_free (self->pause.points);
  g_free (self->server.points);
}

void
elector_forecast_unref (ElectorForecast *self)
{
  g_atomic_rc_box_release_full (self, clear_forecast);
}

const ElectorSites *
elector_forecast_get_sites (const ElectorForecast *self)
{
  static const ElectorSites none;
  const ElectorSites *sites = elector_config_get_sites (elector_scenario_get_config (self->scenario));

  return self->deployment != NULL ? &self->deployment->sites : sites != NULL ? sites : &none;
}

const ElectorForecastRow *
elector_forecast_find_row (const ElectorForecast *self, const ElectorForecastRow *like)
{
  for (guint i = 0; self != NULL && i < self->n_rows; i++)
    if (self->rows[i].kind == like->kind && self->rows[i].count == like->count && self->rows[i].site == like->site
        && self->rows[i].role == like->role)
      return &self->rows[i];
  return NULL;
}

ElectorScenario *
elector_forecast_make_example (const ElectorForecast *self, const ElectorForecastPoint *point)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  ElectorTime span = point->fault.duration + AFTERMATH * elector_config_get_leader_timeout (config);
  g_autofree char *title = elector_fault_format (&point->fault, config);
  g_autoptr (GArray) faults = g_array_append_val (g_array_new (FALSE, FALSE, sizeof (ElectorFault)), point->fault);
  g_auto (ElectorForecastRun) run = { 0 };

  elector_forecast_run_init (&run, self, point->first_run[point->n_deposed > 0], NULL);
  return elector_forecast_run_export (&run, faults, run.healthy.world.time + span, title);
}
