/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Each run plays the healthy cluster up to a random moment, and then branches. In one branch the leader crashes. In
 * another it is paused, and after each step of time a further branch resumes it. So every pause is tried in every run,
 * and nothing assumes that a longer one does more harm. Only once the leader is deposed during the pause are the longer
 * pauses known without trying them. */

#include "experiments/forecast.h"

#include "base/error.h"
#include "base/explorer-crew.h"
#include "base/memory.h"
#include "base/units.h"
#include "experiments/results.h"
#include "run/scenario-preset.h"
#include "trace/outages.h"

#include <glib/gi18n-lib.h>

#define STEPS_PER_TIMEOUT 50
#define PAUSES_MAX 500

/* An example must fit into a scenario, which lasts at most an hour. */
#define TIMEOUT_MAX (600 * ELECTOR_SEC)

/* Of one run with all its branches. */
#define EVENTS_MAX 1000000

/* After a fault, the leader is watched for so many timeouts, or until it has had so many quiet rounds of messages. */
#define AFTERMATH 3
#define QUIET_ROUNDS 2

#define THREAD_MEMORY ((guint64) 256 * 1024 * 1024)

typedef struct
{
  const ElectorForecastPlan *plan;
  GCancellable *cancellable;
  ElectorForecast *result;
  ElectorRange window;
  ElectorTime *failovers; /* by run */
  GMutex lock;            /* of the result's points, and of error */
  guint failed;           /* the first run with an error, or G_MAXUINT; atomic */
  GError *error;
} Job;

typedef struct
{
  GCancellable *cancellable;
  guint n_events;
  GError *error;
} Run;

typedef struct
{
  Run *run;
  ElectorWorld world;
  ElectorNodeId leader; /* when the fault struck */
  gboolean is_deposed;
  ElectorOutageWatch watch;
  gboolean has_failed_over;
  guint n_quiet; /* the leader's messages since a node last changed its role, term or leader */
} Branch;

/* --- One run --- */

static guint32
watch (ElectorRecord *record, gpointer data)
{
  Branch *self = data;

  if (record->kind == ELECTOR_RECORD_SEND)
    self->n_quiet += record->node == self->leader;
  else if (record->kind == ELECTOR_RECORD_TERM || record->kind == ELECTOR_RECORD_LEADER
           || record->kind == ELECTOR_RECORD_ROLE)
    self->n_quiet = 0;
  elector_outage_watch_fold (&self->watch, record);
  return 0;
}

static void
look (Branch *self)
{
  if (!self->watch.is_dirty)
    return;
  self->has_failed_over |= (elector_outage_watch_update (&self->watch, &self->world) & ELECTOR_WATCH_FAILED_OVER) != 0;
  self->is_deposed |=
      self->watch.leader != self->leader || self->world.nodes[self->leader - 1].status.role != ELECTOR_ROLE_LEADER;
}

static void
branch_clear (Branch *self)
{
  if (self->world.error != NULL && self->run->error == NULL)
    self->run->error = g_steal_pointer (&self->world.error);
  elector_world_clear (&self->world);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Branch, branch_clear)

/* Makes self a copy of parent in which a fault strikes now. */
static void
branch_off (Branch *self, const Branch *parent, ElectorFault fault)
{
  *self = (Branch) { .run = parent->run, .leader = parent->leader, .watch = parent->watch };
  elector_world_copy (&self->world, &parent->world);
  self->world.sink = watch;
  self->world.sink_data = self;
  if (!elector_world_apply (&self->world, &fault) && self->run->error == NULL && self->world.error == NULL)
    elector_refuse (&self->run->error, ELECTOR_ERROR_RANGE, _ ("the fault has no effect on this cluster"));
  look (self);
}

static gboolean
step (Branch *self, ElectorTime until)
{
  Run *run = self->run;

  if (run->error == NULL && run->n_events++ % 1024 == 0
      && !g_cancellable_set_error_if_cancelled (run->cancellable, &run->error) && run->n_events > EVENTS_MAX)
    elector_refuse (&run->error, ELECTOR_ERROR_RANGE,
                    _ ("one run exceeds the limit of a million events: use fewer nodes, or fewer heartbeats per "
                       "timeout"));
  if (run->error != NULL || !elector_world_step (&self->world, until))
    return FALSE;
  look (self);
  return TRUE;
}

/* Stops before the events of that microsecond, which is where a scenario's fault strikes. */
static void
advance (Branch *self, ElectorTime time)
{
  while (!self->is_deposed && step (self, time - 1))
    continue;
  if (!self->is_deposed && self->run->error == NULL)
    elector_world_set_time (&self->world, time);
}

static ElectorNodeId
find_agreed (const Branch *self)
{
  return elector_status_find_agreed (&self->world.nodes[0].status, sizeof *self->world.nodes,
                                     self->world.config.n_nodes);
}

/* Plays a run up to the moment of its fault, which is later than drawn if no node leads then, or if
 * it needs a follower and has none. */
static void
begin (Branch *self, const ElectorForecast *forecast, ElectorRange window, guint run)
{
  const ElectorConfig *config = elector_scenario_get_config (forecast->scenario);
  guint64 seed = elector_scenario_get_seed (forecast->scenario) + run;
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (forecast->scenario, &n_faults);
  ElectorTime time = 0;
  ElectorRng rng;

  elector_world_init (&self->world, config, elector_scenario_get_network (forecast->scenario), seed, NULL, NULL);
  self->world.is_strict = TRUE;
  elector_world_schedule (&self->world, faults, n_faults);
  elector_world_boot (&self->world);
  elector_rng_seed (&rng, seed, config->n_nodes + 1);
  for (guint i = 0; self->leader == ELECTOR_NO_NODE && (i < 20 || time < forecast->limit); i++)
    {
      time += elector_rng_range (&rng, window);
      advance (self, time);
      elector_outage_watch_init (&self->watch, &self->world);
      if (elector_fault_has_holders (&(ElectorFault) { .roles = forecast->roles },
                                     elector_world_find_roles (&self->world)))
        self->leader = self->watch.leader;
    }
  if (self->leader == ELECTOR_NO_NODE && self->run->error == NULL && self->world.error == NULL)
    elector_refuse (
        &self->run->error, ELECTOR_ERROR_RANGE,
        self->watch.leader != ELECTOR_NO_NODE
            ? _ ("the fault names a follower, but no node follows the leader")
            : _ ("this cluster has no lasting leader even without a fault; check its size, timeouts and latency"));
}

/* Watches the leader after a fault has ended. It has survived once the messages from that time have been answered, and
 * all nodes follow it through further rounds without a change. */
static gboolean
is_deposed_after (Branch *self, ElectorTime end, ElectorTime timeout)
{
  ElectorTime answered = end + 4 * self->world.network.config.delay.high + 1;

  advance (self, answered);
  self->n_quiet = 0;
  while (!self->is_deposed && step (self, answered + AFTERMATH * timeout))
    if (self->n_quiet >= QUIET_ROUNDS * self->world.config.n_nodes && find_agreed (self) == self->leader)
      break;
  return self->is_deposed;
}

static ElectorTime
try_crash (const Branch *healthy, ElectorTime limit)
{
  g_auto (Branch) branch = { 0 };

  branch_off (&branch, healthy, (ElectorFault) { .kind = ELECTOR_FAULT_CRASH, .node = healthy->leader });
  while (!branch.has_failed_over && step (&branch, healthy->world.time + limit))
    continue;
  return branch.has_failed_over ? branch.watch.failover : ELECTOR_NEVER;
}

/* A fault without an end is watched for as long as a failover is waited for. */
static gboolean
try_fault (const Branch *healthy, const ElectorForecastPlan *plan, ElectorTime limit, gboolean *is_interrupted)
{
  const ElectorFault *fault = plan->fault;
  g_auto (Branch) branch = { 0 };

  branch_off (&branch, healthy, *fault);
  for (guint i = 1; i <= plan->n_further; i++)
    elector_world_apply (&branch.world, &fault[i]);
  look (&branch);
  is_deposed_after (&branch, healthy->world.time + (fault->duration > 0 ? fault->duration : limit),
                    elector_config_get_leader_timeout (&healthy->world.config));
  *is_interrupted = branch.watch.outage.high > 0;
  return branch.is_deposed;
}

static void
try_pauses (const Branch *healthy, ElectorTime length, gboolean survives[PAUSES_MAX])
{
  ElectorTime timeout = elector_config_get_leader_timeout (&healthy->world.config);
  g_auto (Branch) paused = { 0 };

  branch_off (&paused, healthy, (ElectorFault) { .kind = ELECTOR_FAULT_PAUSE, .node = healthy->leader });
  for (guint i = 0; i < PAUSES_MAX; i++)
    {
      Branch resumed;

      advance (&paused, healthy->world.time + (i + 1) * length);
      if (paused.is_deposed || paused.run->error != NULL)
        break;
      branch_off (&resumed, &paused, (ElectorFault) { .kind = ELECTOR_FAULT_RESUME, .node = healthy->leader });
      survives[i] = !is_deposed_after (&resumed, paused.world.time, timeout);
      branch_clear (&resumed);
    }
}

static void
count (ElectorForecastPoint *point, guint run, gboolean is_deposed)
{
  point->n_deposed += is_deposed;
  point->first_run[is_deposed] = MIN (point->first_run[is_deposed], run);
}

static void
make_run (gpointer data, guint worker, guint index)
{
  Job *job = data;
  ElectorForecast *result = job->result;
  Run run = { .cancellable = job->cancellable };
  Branch healthy = { .run = &run };
  gboolean survives[PAUSES_MAX] = { FALSE };
  gboolean is_deposed = FALSE;
  gboolean is_interrupted = FALSE;

  if (index > (guint) g_atomic_int_get (&job->failed))
    return;
  begin (&healthy, result, job->window, index);
  if (healthy.leader != ELECTOR_NO_NODE)
    {
      job->failovers[index] = try_crash (&healthy, result->limit);
      is_deposed = job->plan->fault != NULL && try_fault (&healthy, job->plan, result->limit, &is_interrupted);
      if (result->n_pauses > 0)
        try_pauses (&healthy, result->step, survives);
    }
  branch_clear (&healthy);

  g_mutex_lock (&job->lock);
  count (&result->asked, index, is_deposed);
  result->n_interrupted += is_interrupted;
  for (guint i = 0; i < result->n_pauses; i++)
    count (&result->pauses[i], index, !survives[i]);
  if (run.error != NULL && index < job->failed)
    {
      g_clear_error (&job->error);
      job->error = g_steal_pointer (&run.error);
      g_atomic_int_set (&job->failed, index);
    }
  g_mutex_unlock (&job->lock);
  g_clear_error (&run.error);
}

/* --- All runs --- */

/* The timeout as the user knows it: the product's setting, or else the shortest time that a node waits. */
static ElectorTime
get_timeout (ElectorScenario *scenario)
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
  ElectorTime timeout = get_timeout (scenario);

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

static ElectorForecast *
prepare (const ElectorForecastPlan *plan)
{
  ElectorForecast *self = g_atomic_rc_box_new0 (ElectorForecast);
  const ElectorConfig *config = elector_scenario_get_config (plan->scenario);
  ElectorForecastPoint point = { .first_run = { G_MAXUINT, G_MAXUINT } };

  self->scenario = g_object_ref (plan->scenario);
  self->n_runs = plan->n_runs;
  self->limit = elector_experiment_get_limit (config);
  self->step = round_down (get_timeout (plan->scenario) / STEPS_PER_TIMEOUT);
  self->asked = point;
  if (plan->fault != NULL)
    self->asked.fault = *plan->fault;
  for (guint i = 0; plan->fault != NULL && i <= plan->n_further; i++)
    self->roles |= plan->fault[i].roles;
  self->n_pauses = plan->skips_pauses ? 0 : PAUSES_MAX;
  self->pauses = g_new (ElectorForecastPoint, self->n_pauses);
  elector_fault_parse_planned (&point.fault, "pause leader", config, NULL);
  for (guint i = 0; i < self->n_pauses; i++)
    {
      point.fault.duration += self->step;
      self->pauses[i] = point;
    }
  return self;
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  ElectorTime first = *(const ElectorTime *) a, second = *(const ElectorTime *) b;

  return (first > second) - (first < second);
}

static void
summarize (ElectorForecast *self, ElectorTime *failovers)
{
  qsort (failovers, self->n_runs, sizeof *failovers, compare_times);
  self->failover_p50 = failovers[elector_results_get_rank (self->n_runs, 50)];
  self->failover_p99 = failovers[elector_results_get_rank (self->n_runs, 99)];
  for (guint i = 0; i < self->n_runs; i++)
    self->n_late += failovers[i] == ELECTOR_NEVER;
  for (guint i = 0; i < self->n_pauses && self->pauses[i].n_deposed == 0; i++)
    self->survived = self->pauses[i].fault.duration;
  self->deposed = ELECTOR_NEVER;
  for (guint i = self->n_pauses; i > 0 && self->pauses[i - 1].n_deposed == self->n_runs; i--)
    {
      self->deposed = self->pauses[i - 1].fault.duration;
      self->n_pauses = i;
    }
}

ElectorForecast *
elector_forecast_new (const ElectorForecastPlan *plan, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorForecast) self = prepare (plan);
  g_autofree ElectorTime *failovers = g_new0 (ElectorTime, plan->n_runs);
  Job job = { plan, cancellable, self, elector_forecast_get_window (plan->scenario), failovers, .failed = G_MAXUINT };

  if (get_timeout (plan->scenario) > TIMEOUT_MAX)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the timeout exceeds the limit of 10 minutes"));
      return NULL;
    }
  g_mutex_init (&job.lock);
  elector_share_out (elector_memory_limit_threads (MAX (plan->n_jobs, 1), THREAD_MEMORY), make_run, &job, plan->n_runs);
  g_mutex_clear (&job.lock);
  if (job.error != NULL)
    {
      g_propagate_error (error, job.error);
      return NULL;
    }
  summarize (self, failovers);
  return g_steal_pointer (&self);
}

static void
clear_forecast (gpointer data)
{
  ElectorForecast *self = data;

  g_object_unref (self->scenario);
  g_free (self->pauses);
}

void
elector_forecast_unref (ElectorForecast *self)
{
  g_atomic_rc_box_release_full (self, clear_forecast);
}

/* --- Showing it --- */

static char *
format_time (const char *prefix, ElectorTime time)
{
  gboolean is_short = time < ELECTOR_SEC - ELECTOR_MSEC / 2;
  double value = (double) time / (double) (is_short ? ELECTOR_MSEC : ELECTOR_SEC);

  return g_strdup_printf ("%s%.*g %s", prefix, value < 999 ? 4 : 5, value, is_short ? "ms" : "s");
}

/* The bounds are multiples of the step, and are not rounded. */
char *
elector_forecast_format_figure (const ElectorForecast *self, ElectorForecastFigure figure)
{
  ElectorTime failover = figure == ELECTOR_FORECAST_MEDIAN ? self->failover_p50 : self->failover_p99;
  ElectorTime longest = self->n_pauses * self->step;

  if (figure == ELECTOR_FORECAST_SURVIVED && self->survived == 0)
    return format_time ("< ", self->step);
  if (figure == ELECTOR_FORECAST_SURVIVED)
    return format_time (self->survived == longest ? "≥ " : "", self->survived);
  if (figure == ELECTOR_FORECAST_DEPOSED)
    return format_time (self->deposed == ELECTOR_NEVER ? "> " : "", longest);
  return failover == ELECTOR_NEVER ? format_time ("> ", self->limit) : elector_format_measured (failover);
}

ElectorScenario *
elector_forecast_make_example (const ElectorForecast *self, const ElectorForecastPoint *point)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->scenario)->preset;
  guint index = point->first_run[point->n_deposed > 0];
  Run run = { 0 };
  Branch healthy = { .run = &run };
  ElectorFault fault = point->fault;
  g_autofree char *text = elector_fault_format (&fault, elector_scenario_get_config (self->scenario));
  ElectorScenarioParts parts;

  begin (&healthy, self, elector_forecast_get_window (self->scenario), index);
  fault.time = healthy.world.time;
  branch_clear (&healthy);
  g_clear_error (&run.error);

  elector_scenario_parts_copy (&parts, self->scenario);
  parts.seed += index;
  g_array_append_val (parts.faults, fault);
  parts.until = MIN (fault.time + fault.duration + AFTERMATH * elector_config_get_leader_timeout (&parts.config),
                     ELECTOR_MAX_DURATION);
  g_free (parts.tag);
  parts.tag = g_strdup ("experiment");
  g_free (parts.title);
  parts.title = g_strdup_printf ("%s: %s", _ (preset != NULL ? preset->title : parts.config.protocol->name), text);
  return elector_scenario_new (&parts);
}
