/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The table of a forecast. Each outcome is measured, and the outlook then looks beyond the end of the row's worst run:
 * it must prove "down", and must not contradict the rest. */

#include "base/units.h"
#include "core/node-ids.h"
#include "core/stores.h"
#include "experiments/forecast-run.h"
#include "outlook/needs.h"
#include "outlook/outlook.h"

#include <glib/gi18n-lib.h>

/* A leader with a quorum or a server has lasted once nothing has changed for so many timeouts. */
#define CALM_TIMEOUTS 2

/* A brief run ends once a leader has worked for this part of the calm period. */
#define BRIEF_DIVISOR 20

/* A row whose leader may keep changing is watched again, in so many runs of so many timeouts. */
#define STABILITY_RUNS 20
#define STABILITY_TIMEOUTS 40

/* How the leader changed in one run, apart from a failover that the faults have forced. */
typedef struct
{
  ElectorTime length; /* of the run, without that failover */
  ElectorTime leaderless;
  guint n_elected;
  gboolean is_unstable;
} Changes;

/* How one run ended. Its outcome is not yet confirmed by the outlook. */
typedef struct
{
  ElectorTime outage; /* the total, or ELECTOR_NEVER if it is open */
  ElectorTime overlap;
  ElectorTime failover; /* the first outage, or ELECTOR_NEVER if that is open */
  Changes changes;
  ElectorForecastOutcome outcome;
  guint8 has_effect;
  guint8 has_failed; /* the leader */
  guint8 has_one_outage;
  guint8 has_error;     /* of the program */
  guint8 uncertainties; /* of its outages: bits of ElectorUncertainty */
  guint8 causes;        /* likewise, of ElectorCause; valid only if it is not shared */
  guint8 is_shared;     /* It is a copy of an earlier row's sample. */
} Sample;

typedef struct
{
  Sample *samples;   /* by run */
  gboolean is_brief; /* Each pilot run recovered from at most one outage, so later runs end soon after the first. */
  guint n_made;      /* Unless 0, so many pilot runs were all unaffected or all down, and stand for the rest. */
} Samples;

struct ElectorForecastTable
{
  ElectorForecast *forecast;
  const ElectorForecastPlan *plan;
  const ElectorConfig *config;
  ElectorTime calm;
  const ElectorForecastFailure *failures; /* by row */
  Samples *rows;
  guint n_rows;
};

/* Without a quorum or a server, a second leader may come at any time. */
static ElectorTime
find_calm (const ElectorConfig *config)
{
  ElectorNeed need = elector_config_get_need (config);

  if (need != ELECTOR_NEED_MAJORITY && need != ELECTOR_NEED_SERVER && need != ELECTOR_NEED_CONTROLLER)
    return ELECTOR_MAX_DURATION;
  return CALM_TIMEOUTS * elector_config_get_leader_timeout (config);
}

ElectorForecastTable *
elector_forecast_table_new (ElectorForecast *forecast, const ElectorForecastPlan *plan, const GArray *failures)
{
  ElectorForecastTable *self = g_new (ElectorForecastTable, 1);
  const ElectorConfig *config = elector_scenario_get_config (plan->scenario);

  *self = (ElectorForecastTable) {
    forecast,     plan, config, find_calm (config), (gconstpointer) failures->data, g_new0 (Samples, failures->len),
    failures->len
  };
  for (guint i = 0; i < self->n_rows; i++)
    self->rows[i].samples = g_new0 (Sample, forecast->n_runs);
  return self;
}

void
elector_forecast_table_free (ElectorForecastTable *self)
{
  for (guint i = 0; i < self->n_rows; i++)
    g_free (self->rows[i].samples);
  g_free (self->rows);
  g_free (self);
}

/* --- One run --- */

static gboolean
can_elect (const ElectorWorld *world)
{
  ElectorTopology topology = elector_world_get_lasting_topology (world);

  return elector_need_is_met (&topology);
}

/* Plays until one leader has worked, with all that it needs, for a calm period; or until none has for that long, and
 * none can be elected. A fault that recurs allows no calm, so its run ends with the first working leader. */
static void
play (const ElectorForecastTable *self, const ElectorForecastFailure *failure, gboolean is_brief,
      ElectorForecastBranch *branch)
{
  ElectorTime earliest = branch->world.time + failure->span.low;
  ElectorTime latest = branch->world.time + failure->span.high;
  const ElectorOutageWatch *watch = &branch->watch;
  ElectorTime time = earliest;

  for (gboolean is_known = FALSE; !is_known && branch->run->error == NULL;)
    {
      time = MIN (failure->recurs ? MAX (time, elector_world_get_next_time (&branch->world))
                                  : MAX (time, branch->changed) + self->calm / CALM_TIMEOUTS,
                  latest);
      while (elector_forecast_branch_step (branch, time))
        if (is_brief && branch->outage > 0 && watch->n_working == 1
            && branch->world.time > branch->changed + self->calm / BRIEF_DIVISOR)
          return;
      is_known = time == latest;
      if (failure->recurs)
        is_known |= watch->n_working == 1;
      else if (time >= MAX (branch->changed, earliest) + self->calm)
        is_known |= watch->n_working == 1 ? watch->failed == ELECTOR_NEVER
                                          : watch->n_working == 0 && !can_elect (&branch->world);
    }
  if (branch->run->error == NULL)
    elector_world_set_time (&branch->world, time);
}

/* A run is unstable if it has several elections, and they do not all come soon after the faults. Under heavy packet
 * loss most elections fail, so a run that has no leader for most of the time is unstable too. */
static Changes
count_changes (const ElectorForecastBranch *branch)
{
  ElectorTime now = branch->world.time;
  ElectorTime forced = branch->was_forced ? branch->first_outage : 0;
  Changes changes = { now - branch->run->healthy.world.time - forced,
                      branch->outage - forced + (branch->watch.n_working == 0 ? now - branch->changed : 0),
                      branch->n_elected - (branch->was_forced && branch->n_elected > 0) };

  changes.is_unstable = (changes.n_elected >= 2 && now - branch->elected < changes.length / 2)
                        || (branch->run->forecast->has_packet_loss && changes.leaderless > changes.length / 2);
  return changes;
}

static Sample
take_sample (const ElectorForecastTable *self, const ElectorForecastFailure *failure, gboolean is_brief,
             ElectorForecastRun *run, const GArray *faults, ElectorForecastBranch *branch)
{
  Sample sample = { .has_effect = (guint8) elector_forecast_branch_init (branch, &run->healthy, faults) };
  gboolean is_one_failover = FALSE;

  run->n_events = 0;
  play (self, failure, is_brief, branch);
  /* The failover after a crash is the first outage. Later ones are due to stalls, losses or short timeouts, and the run
   * must not end in the middle of one. */
  is_one_failover = self->plan->only_crash && (branch->first_outage > 0 || run->healthy.world.stallers != NULL);
  if (is_one_failover && branch->watch.n_working != 1)
    play (self, &(ElectorForecastFailure) { .span.high = self->forecast->limit, .recurs = TRUE }, FALSE, branch);
  sample.outage = branch->watch.n_working == 0 ? ELECTOR_NEVER
                  : is_one_failover            ? branch->first_outage
                                               : branch->outage;
  sample.overlap = branch->overlap;
  sample.failover = branch->first_outage > 0 ? branch->first_outage : sample.outage;
  sample.changes = count_changes (branch);
  sample.has_one_outage = sample.outage == branch->first_outage;
  sample.has_failed = (guint8) branch->has_failed;
  sample.has_error = branch->world.error != NULL;
  if (branch->watch.n_working == 0)
    elector_circumstances_add (&branch->circumstances,
                               elector_outage_watch_describe_outage (&branch->watch, &branch->world));
  sample.uncertainties = (guint8) branch->circumstances.uncertainties;
  sample.causes = (guint8) branch->circumstances.causes;
  /* A failure that the model's leader survives may still cost the product an outage. */
  if (sample.outage == 0 && branch->has_failed)
    sample.causes = (guint8) branch->watch.failure_causes;
  if (run->error != NULL)
    sample.outcome = ELECTOR_FORECAST_UNKNOWN;
  else if (branch->watch.n_working == 0)
    sample.outcome = can_elect (&branch->world) ? ELECTOR_FORECAST_UNKNOWN : ELECTOR_FORECAST_DOWN;
  else if (branch->watch.n_working > 1)
    sample.outcome = ELECTOR_FORECAST_SPLIT_BRAIN;
  else if (sample.outage + sample.overlap > 0)
    sample.outcome = ELECTOR_FORECAST_RECOVERS;
  return sample;
}

/* A program that raises an error after one failure still gets the other rows. */
static void
simulate_row (ElectorForecastTable *self, guint row, ElectorForecastRun *run, guint index, const GArray *faults)
{
  g_auto (ElectorForecastBranch) branch = { 0 };

  self->rows[row].samples[index] =
      take_sample (self, &self->failures[row], self->rows[row].is_brief, run, faults, &branch);
  if (branch.world.error != NULL)
    g_clear_error (&run->error);
}

/* Simulates a row that has runs of its own. An error ends the forecast's run as well. */
static void
simulate_hardest_hit (ElectorForecastTable *self, guint row, ElectorForecastRun *run, guint index)
{
  const ElectorForecastFailure *failure = &self->failures[row];
  g_auto (ElectorForecastRun) own = { 0 };
  g_autoptr (GArray) faults = NULL;

  elector_forecast_run_init (&own, failure->hardest_hit, index, run->cancellable);
  if (own.error == NULL)
    {
      faults = elector_forecast_failure_draw (failure, &self->forecast->rows[row], &own);
      simulate_row (self, row, &own, index, faults);
    }
  run->error = g_steal_pointer (&own.error);
}

/* Whether play() ends the runs of two rows by the same rules. */
static gboolean
end_alike (const ElectorForecastTable *self, guint row, guint other)
{
  const ElectorForecastFailure *one = &self->failures[row], *two = &self->failures[other];

  return one->span.low == two->span.low && one->span.high == two->span.high && one->recurs == two->recurs
         && self->rows[row].is_brief == self->rows[other].is_brief;
}

/* Copies the sample of an earlier row that has made the same run, and returns whether there is one. drawn has each
 * row's faults in this run, or NULL. Rows are compared in each run, because their faults depend on who leads. */
static gboolean
share_sample (ElectorForecastTable *self, guint row, const ElectorForecastRun *run, guint index, GArray *const *drawn)
{
  Sample *sample = &self->rows[row].samples[index];

  for (guint other = 0; other < row; other++)
    if (drawn[other] != NULL && end_alike (self, row, other)
        && elector_world_faults_are_equivalent (&run->healthy.world, drawn[row], drawn[other]))
      {
        /* Equivalent faults can have different causes. Only the asked row reads those, and it is the first. */
        g_assert (self->forecast->rows[row].kind != ELECTOR_LOSS_ASKED);
        *sample = self->rows[other].samples[index];
        sample->is_shared = TRUE;
        return TRUE;
      }
  return FALSE;
}

void
elector_forecast_table_try (ElectorForecastTable *self, ElectorForecastRun *run, guint index)
{
  g_autofree GArray **drawn = g_new0 (GArray *, self->n_rows);

  for (guint i = 0; i < self->n_rows && run->error == NULL; i++)
    {
      const ElectorForecastFailure *failure = &self->failures[i];

      if (failure->faults == NULL || self->rows[i].n_made > 0)
        continue;
      if (failure->hardest_hit != NULL)
        {
          simulate_hardest_hit (self, i, run, index);
          continue;
        }
      drawn[i] = elector_forecast_failure_draw (failure, &self->forecast->rows[i], run);
      if (self->plan->is_exhaustive || !share_sample (self, i, run, index, drawn))
        simulate_row (self, i, run, index, drawn[i]);
    }
  for (guint i = 0; i < self->n_rows; i++)
    g_clear_pointer (&drawn[i], g_array_unref);
}

/* --- All runs --- */

void
elector_forecast_table_end_pilot (ElectorForecastTable *self, guint n_runs)
{
  for (guint i = 0; i < self->n_rows; i++)
    {
      Samples *row = &self->rows[i];
      ElectorForecastOutcome first = row->samples[0].outcome;
      gboolean is_settled = first == ELECTOR_FORECAST_UNAFFECTED || first == ELECTOR_FORECAST_DOWN;

      row->is_brief = self->failures[i].span.low == 0;
      for (const Sample *sample = row->samples; sample < row->samples + n_runs; sample++)
        {
          is_settled &= sample->outcome == first && sample->overlap == 0;
          row->is_brief &=
              sample->outcome <= ELECTOR_FORECAST_RECOVERS && sample->overlap == 0 && sample->has_one_outage;
        }
      row->n_made = is_settled ? n_runs : 0;
      for (guint run = n_runs; is_settled && run < self->forecast->n_runs; run++)
        row->samples[run] = row->samples[0];
    }
}

/* Returns a run with the worst outcome: that with the longest time with two leaders, or else with the median outage. */
static guint
find_example (const ElectorForecastRow *row, const Sample *samples, guint n_runs)
{
  guint worst = 0;

  for (guint i = 1; i < n_runs; i++)
    {
      const Sample *one = &samples[i], *other = &samples[worst];

      if (one->outcome != other->outcome ? one->outcome > other->outcome
          : one->overlap != other->overlap
              ? one->overlap > other->overlap
              : !other->has_effect || (one->outage == row->p50 && other->outage != row->p50))
        worst = i;
    }
  return worst;
}

const char *
elector_forecast_find_limit (const ElectorForecast *self, ElectorLossKind kind, gboolean *is_bound)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->scenario)->preset;

  return preset != NULL ? elector_preset_find_limit (preset, elector_loss_kind_to_id (kind), is_bound) : NULL;
}

/* Asked faults have the limits of the failures that they bring about. */
static void
find_asked_limit (const ElectorForecastTable *self, ElectorForecastRow *row, const Sample *samples)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->forecast->scenario)->preset;
  ElectorCircumstances circumstances = { 0 };
  ElectorValidity validity;

  for (guint i = 0; i < self->forecast->n_runs; i++)
    circumstances.causes |= samples[i].causes;
  validity = elector_preset_qualify (preset, circumstances, ELECTOR_END_OUTAGE);
  row->limit = validity.note;
  row->may_be_longer = validity.is_bound;
}

static void
count_outages (const ElectorForecastTable *self, ElectorForecastRow *row, const Sample *samples)
{
  g_autofree ElectorTime *outages = g_new (ElectorTime, self->forecast->n_runs);
  gboolean has_failed = FALSE;

  for (guint i = 0; i < self->forecast->n_runs; i++)
    {
      has_failed |= samples[i].has_failed;
      row->n_errors += samples[i].has_error;
      row->n_unrecovered += samples[i].outage == ELECTOR_NEVER;
      row->n_split += samples[i].overlap > 0 || samples[i].outcome == ELECTOR_FORECAST_SPLIT_BRAIN;
      if (samples[i].outage > 0)
        outages[row->n_interrupted++] = samples[i].outage;
    }
  if (row->n_interrupted > 0)
    elector_forecast_rank (outages, row->n_interrupted, &row->p50, &row->p99);
  if (row->n_interrupted > 0 ? row->p50 == ELECTOR_NEVER : !has_failed)
    return;
  if (row->kind == ELECTOR_LOSS_ASKED)
    find_asked_limit (self, row, samples);
  else
    row->limit = elector_forecast_find_limit (self->forecast, row->kind, &row->may_be_longer);
}

static char *
explain_down (const ElectorForecast *forecast, const ElectorWorld *world, const ElectorOutlook *outlook)
{
  const ElectorConfig *config = &world->config;
  ElectorTopology topology = elector_world_get_lasting_topology (world);
  guint n_up = elector_topology_count_up (&topology, ELECTOR_NO_NODE);
  guint16 reaches[ELECTOR_MAX_NODES];
  ElectorNodeId best = elector_topology_count_reaches (&topology, reaches);

  if (forecast->deployment != NULL && elector_deployment_has_servers (forecast->deployment)
      && !elector_topology_is_up (&topology, 1)) /* Translators: %s is "controllers" or "etcd members" */
    return g_strdup_printf (_ ("The %s have no majority."), elector_forecast_name_quorum (forecast));
  if (elector_need_is_met (&topology))
    return g_strdup (*outlook->detail != '\0' ? outlook->detail : outlook->text);
  /* The members that are not simulated may still be up. */
  if (forecast->deployment != NULL && elector_deployment_has_spare_brokers (forecast->deployment) && n_up == 1
      && elector_topology_is_up (&topology, 1))
    return g_strdup (_ ("All replicas of the partition are lost."));
  if (forecast->deployment != NULL && elector_config_get_need (config) == ELECTOR_NEED_MAJORITY && n_up == 0)
    return g_strdup (_ ("No voter is up."));
  if (n_up == 0 || elector_config_get_need (config) != ELECTOR_NEED_MAJORITY || world->network.has_total_loss)
    return elector_need_format_obstacle (&topology);
  return elector_forecast_format_minority (reaches[best - 1], config->n_nodes);
}

/* Returns NULL if there is nothing to warn of. */
static char *
warn (const ElectorForecastTable *self, const ElectorForecastRow *row, const Sample *samples,
      const ElectorForecastBranch *end)
{
  g_autofree char *overlap = elector_format_measured (end->overlap);
  guint n_runs = self->forecast->n_runs;
  guint n_overlaps = 0;
  guint n_idle = 0;

  for (guint i = 0; i < n_runs; i++)
    {
      n_overlaps += samples[i].overlap > 0;
      n_idle += row->kind == ELECTOR_LOSS_ASKED && !samples[i].has_effect;
    }
  if (n_overlaps > 0)
    return g_strdup_printf (_ ("Two leaders work at once in %u of %u runs, for up to %s."), n_overlaps, n_runs,
                            overlap);
  if (!can_elect (&end->world))
    return g_strdup (end->world.network.partitioned
                         ? _ ("The leader works only on its own side, and could not be replaced.")
                         : _ ("The leader works, but could not be replaced."));
  if (row->no_failover) /* Translators: %s is "controllers" */
    return g_strdup_printf (_ ("If that leaves the %s without a majority, no leader can be replaced."),
                            elector_forecast_name_quorum (self->forecast));
  return n_idle > 0 ? g_strdup_printf (_ ("The fault had no effect in %u of %u runs."), n_idle, n_runs) : NULL;
}

/* Whether the one working leader stays. One that has lost its support does only if it cannot be replaced. The outlook
 * of a slow program or a large cluster may be unknown, which contradicts nothing. Nor does a second leader that
 * has no quorum, if it is assumed to need one. */
static gboolean
will_last (const ElectorForecastBranch *end, const ElectorOutlook *outlook)
{
  gboolean has_support = end->watch.failed == ELECTOR_NEVER || end->watch.returned != ELECTOR_NEVER;

  if (outlook->destination == ELECTOR_OUTLOOK_UNKNOWN
      || (outlook->destination == ELECTOR_OUTLOOK_SPLIT && end->watch.assumes_quorum))
    return has_support && !end->world.is_held;
  return outlook->destination == ELECTOR_OUTLOOK_WORKING && (has_support || !can_elect (&end->world));
}

/* A program with votes may fence its old leader by the term, as Raft does. That is known only if it declares its need.
 */
static gboolean
may_be_stale (const ElectorForecastBranch *end)
{
  const ElectorWorld *world = &end->world;
  const ElectorStatus *old = &world->nodes[end->run->leader - 1].status;

  return elector_config_get_need (&world->config) == ELECTOR_NEED_UNDECLARED
         && (world->config.protocol->fields >> ELECTOR_FIELD_VOTE & 1) != 0 && end->watch.n_working == 2
         && elector_status_leads (old) && end->watch.leader != ELECTOR_NO_NODE
         && elector_status_is_old_leader (old, world->nodes[end->watch.leader - 1].status.term);
}

/* Corrects the outcome of the worst run by what follows its end, and returns the reason. */
static char *
confirm (ElectorForecastRow *row, const ElectorForecastBranch *end, const ElectorOutlook *outlook)
{
  g_autofree char *span = elector_format_measured (end->world.time - end->run->healthy.world.time);
  gboolean is_stuck =
      outlook->destination == ELECTOR_OUTLOOK_STUCK || (end->watch.assumes_quorum && !can_elect (&end->world));

  if (end->watch.n_working == 0)
    {
      row->outcome = is_stuck ? ELECTOR_FORECAST_DOWN : ELECTOR_FORECAST_UNKNOWN;
      return is_stuck ? explain_down (end->run->forecast, &end->world, outlook)
                      : g_strdup_printf (_ ("A run still had no working leader after %s."), span);
    }
  if (may_be_stale (end))
    {
      row->outcome = ELECTOR_FORECAST_UNKNOWN;
      return g_strdup (
          _ ("The old leader remains, in an earlier term. That is harmless if it needs a majority to act."));
    }
  if (end->watch.n_working > 1)
    return g_strdup_printf (_ ("%u leaders still work after %s."), end->watch.n_working, span);
  if (outlook->destination == ELECTOR_OUTLOOK_UNSTABLE && row->outcome == ELECTOR_FORECAST_RECOVERS)
    return end->overlap == 0 ? g_strdup (_ ("The leader keeps changing.")) : NULL;
  if (will_last (end, outlook))
    return NULL;
  row->outcome = ELECTOR_FORECAST_UNKNOWN;
  return g_strdup_printf (_ ("A leader still works after %s, but that may not last."), span);
}

/* Several faults on "follower" can mean one node or several, so their row says whom they struck. */
static void
name_targets (const ElectorForecastTable *self, ElectorForecastRow *row, ElectorForecastRun *run)
{
  g_autoptr (GArray) faults = elector_forecast_run_bind (run, self->plan->fault, self->plan->n_further + 1);
  g_autoptr (GString) list = g_string_new (NULL);
  GString *reason = NULL;
  guint n_on_followers = 0;

  for (guint i = 0; i <= self->plan->n_further; i++)
    n_on_followers += (self->plan->fault[i].roles & ELECTOR_FAULT_ON_FOLLOWER) != 0;
  if (n_on_followers < 2)
    return;
  elector_forecast_run_rotate (run, faults);
  for (guint i = 0; i < faults->len; i++)
    elector_forecast_append (list, "; ", elector_fault_format (&g_array_index (faults, ElectorFault, i), self->config));
  reason = g_string_new (NULL);
  elector_forecast_append (reason, "", row->reason);
  elector_forecast_append (reason, " ",
                           g_strdup_printf (_ ("With node %u as the leader, the faults were “%s”."),
                                            elector_config_get_id (self->config, run->leader), list->str));
  row->reason = g_string_free (reason, FALSE);
}

/* Returns the forecast from which the runs of a row are made. */
static const ElectorForecast *
get_source (const ElectorForecastTable *self, const ElectorForecastFailure *failure)
{
  return failure->hardest_hit != NULL ? failure->hardest_hit : self->forecast;
}

/* --- Stability --- */

/* A fault that recurs is rated by all runs. Any other may spare the leader, and is rated by the runs with an outage. */
static gboolean
is_rated (const ElectorForecastFailure *failure, const Sample *sample)
{
  return failure->recurs || sample->outage > 0;
}

static ElectorForecastStability
rate_stability (const ElectorForecastFailure *failure, const Sample *samples, guint n_samples)
{
  ElectorForecastStability stability = { .watched = failure->span.low };
  double length = 1;
  guint n_unstable = 0;

  for (const Sample *sample = samples; sample < samples + n_samples; sample++)
    if (is_rated (failure, sample))
      {
        stability.n_runs++;
        stability.changes_per_hour += (double) sample->changes.n_elected * ELECTOR_HOUR;
        stability.leaderless_share += (double) sample->changes.leaderless;
        length += (double) sample->changes.length;
        n_unstable += sample->changes.is_unstable;
      }
  stability.changes_per_hour /= length;
  stability.leaderless_share /= length;
  stability.is_unstable = 2 * n_unstable > stability.n_runs;
  return stability;
}

/* Repeats some runs of a row for a longer time. If one of them fails, the stability stays unknown. */
static ElectorForecastStability
watch_longer (const ElectorForecastTable *self, guint index, GCancellable *cancellable)
{
  const ElectorForecastRow *row = &self->forecast->rows[index];
  ElectorForecastFailure failure = self->failures[index];
  ElectorTime span = MIN (STABILITY_TIMEOUTS * elector_forecast_get_timeout (self->plan->scenario), ELECTOR_HOUR);
  Sample samples[STABILITY_RUNS];
  guint n_samples = 0;

  failure.span.low = failure.span.high = MAX (failure.span.high, span);
  for (guint i = 0; i < row->n_runs && n_samples < STABILITY_RUNS; i++)
    {
      g_auto (ElectorForecastRun) run = { 0 };
      g_auto (ElectorForecastBranch) branch = { 0 };
      g_autoptr (GArray) faults = NULL;

      if (!is_rated (&failure, &self->rows[index].samples[i]))
        continue;
      elector_forecast_run_init (&run, get_source (self, &failure), i, cancellable);
      faults = run.error == NULL ? elector_forecast_failure_draw (&failure, row, &run) : NULL;
      if (run.error == NULL)
        samples[n_samples++] = take_sample (self, &failure, FALSE, &run, faults, &branch);
      if (run.error != NULL)
        return (ElectorForecastStability) { 0 };
    }
  return rate_stability (&failure, samples, n_samples);
}

/* A row is unstable if the leader keeps changing in most of its runs, unless it is proved to be down. Runs with packet
 * loss are long enough to show that. Other runs end early, so they are watched again if they or the outlook suggest it.
 */
static void
measure_stability (const ElectorForecastTable *self, guint index, gboolean is_suspected, GCancellable *cancellable)
{
  ElectorForecastRow *row = &self->forecast->rows[index];
  const ElectorForecastFailure *failure = &self->failures[index];
  ElectorForecastStability first = rate_stability (failure, self->rows[index].samples, row->n_runs);

  if (self->forecast->has_packet_loss && failure->recurs)
    row->stability = first;
  else if ((is_suspected || first.is_unstable) && !self->plan->only_crash && !self->plan->skips_failures)
    row->stability = watch_longer (self, index, cancellable);
  row->stability.is_unstable &= row->outcome != ELECTOR_FORECAST_DOWN;
}

/* The outages of an unstable cluster have no total unless it is watched for a set time. So such a row gets the times
 * until the first new leader. */
static void
count_failovers (ElectorForecastRow *row, const Sample *samples)
{
  g_autofree ElectorTime *failovers = g_new (ElectorTime, row->n_runs);
  guint n = 0;

  for (guint i = 0; i < row->n_runs; i++)
    if (samples[i].failover > 0)
      failovers[n++] = samples[i].failover;
  if (n > 0)
    elector_forecast_rank (failovers, n, &row->p50, &row->p99);
}

/* Replaces the reason of a row whose leader keeps changing by the figures. */
static void
explain_changes (const ElectorForecastTable *self, ElectorForecastRow *row, const Sample *samples,
                 const ElectorForecastBranch *end)
{
  GString *reason = g_string_new (NULL);

  if (elector_forecast_row_is_unstable (row) && row->watched == 0)
    {
      count_failovers (row, samples);
      g_string_append (reason, _ ("These outages end with the first new leader, but the leader then keeps changing."));
    }
  elector_forecast_append (reason, " ", elector_forecast_format_stability (row));
  elector_forecast_append (reason, " ", row->n_split > 0 ? warn (self, row, samples, end) : NULL);
  g_free (row->reason);
  row->reason = g_string_free (reason, FALSE);
}

/* --- The conclusion --- */

/* An error comes first, and then the longest time with two leaders. */
static ElectorTime
rank_warning (const Sample *sample)
{
  return sample->has_error                                 ? G_MAXINT64
         : sample->outcome == ELECTOR_FORECAST_SPLIT_BRAIN ? G_MAXINT64 - 1
                                                           : sample->overlap;
}

/* Returns the run with the worst warning. The row's own example has the worst outcome, and may show no warning. */
static ElectorScenario *
export_warning (const ElectorForecastTable *self, guint index, const char *title, GCancellable *cancellable)
{
  const ElectorForecastRow *row = &self->forecast->rows[index];
  const ElectorForecastFailure *failure = &self->failures[index];
  const Sample *samples = self->rows[index].samples;
  g_auto (ElectorForecastRun) run = { 0 };
  g_auto (ElectorForecastBranch) end = { 0 };
  g_autoptr (GArray) faults = NULL;
  guint worst = 0;

  for (guint i = 1; i < row->n_runs; i++)
    if (rank_warning (&samples[i]) > rank_warning (&samples[worst]))
      worst = i;
  elector_forecast_run_init (&run, get_source (self, failure), worst, cancellable);
  if (run.error != NULL)
    return NULL;
  faults = elector_forecast_failure_draw (failure, row, &run);
  take_sample (self, failure, FALSE, &run, faults, &end);
  return elector_forecast_run_export (&run, faults, end.world.time, title);
}

/* One uncertain run is enough, because the percentiles of the other runs would leave out the slow ones. */
static void
withhold_uncertain_times (const ElectorForecastTable *self, ElectorForecastRow *row, const Sample *samples)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->forecast->scenario)->preset;
  ElectorCircumstances circumstances = { 0 };
  ElectorValidity validity;
  g_autofree char *other_reason = NULL;

  for (guint i = 0; i < row->n_runs; i++)
    circumstances.uncertainties |= samples[i].uncertainties;
  validity = elector_preset_qualify (preset, circumstances, ELECTOR_END_OUTAGE);
  if (!validity.is_unknown || row->outcome == ELECTOR_FORECAST_DOWN)
    return;
  row->is_time_unknown = TRUE;
  row->p50 = row->p99 = ELECTOR_NEVER;
  row->limit = NULL;
  row->may_be_longer = FALSE;
  /* The share of the time without a leader would state the same times in another form. */
  if (!row->stability.is_unstable)
    row->stability = (ElectorForecastStability) { 0 };
  other_reason = g_steal_pointer (&row->reason);
  row->reason = g_strjoin (" ", validity.note, other_reason, NULL);
}

static void
conclude (const ElectorForecastTable *self, guint index, GCancellable *cancellable)
{
  ElectorForecastRow *row = &self->forecast->rows[index];
  const ElectorForecastFailure *failure = &self->failures[index];
  const Sample *samples = self->rows[index].samples;
  g_autofree char *title = elector_forecast_format_failure (self->forecast, row);
  g_auto (ElectorForecastRun) run = { 0 };
  g_auto (ElectorForecastBranch) end = { 0 };
  g_autoptr (GArray) faults = NULL;
  g_autoptr (ElectorOutlook) outlook = NULL;
  ElectorOutlookRequest request;
  gboolean is_suspected = FALSE;

  row->n_runs = self->rows[index].n_made > 0 ? self->rows[index].n_made : self->forecast->n_runs;
  for (guint i = 0; i < row->n_runs; i++)
    row->n_shared += samples[i].is_shared;
  count_outages (self, row, samples);
  elector_forecast_run_init (&run, get_source (self, failure), find_example (row, samples, row->n_runs), cancellable);
  faults = run.error == NULL ? elector_forecast_failure_draw (failure, row, &run)
                             : g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  row->outcome =
      run.error == NULL ? take_sample (self, failure, FALSE, &run, faults, &end).outcome : ELECTOR_FORECAST_UNKNOWN;
  row->example = elector_forecast_run_export (&run, faults, end.world.time, title);
  if (self->plan->only_crash && row->n_split + row->n_errors > 0)
    row->warning_example = export_warning (self, index, title, cancellable);
  if (run.error != NULL)
    {
      row->reason = g_strdup (run.error->message);
      row->no_failover = FALSE;
      return;
    }
  request = elector_scenario_request_outlook (row->example, end.world.time, end.world.n_events, &end.world);
  request.skips_remedies = TRUE;
  outlook = elector_outlook_new (&request, NULL, NULL, cancellable);
  row->reason = confirm (row, &end, outlook);
  row->no_failover = row->outcome <= ELECTOR_FORECAST_RECOVERS && (row->no_failover || !can_elect (&end.world));
  is_suspected = outlook->destination == ELECTOR_OUTLOOK_UNSTABLE;
  measure_stability (self, index, is_suspected, cancellable);
  if (elector_forecast_row_is_unstable (row)
      || (is_suspected && row->outcome == ELECTOR_FORECAST_RECOVERS && row->stability.changes_per_hour > 0))
    explain_changes (self, row, samples, &end);
  if (row->reason == NULL)
    row->reason = warn (self, row, samples, &end);
  withhold_uncertain_times (self, row, samples);
  if (row->kind == ELECTOR_LOSS_ASKED)
    name_targets (self, row, &run);
}

void
elector_forecast_table_conclude (ElectorForecastTable *self, GCancellable *cancellable)
{
  for (guint i = 0; i < self->forecast->n_rows; i++)
    if (self->failures[i].faults != NULL)
      conclude (self, i, cancellable);
}
