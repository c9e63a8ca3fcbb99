/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The table of a forecast. The algorithm's need decides only which failures are tried. Each outcome is measured, and
 * the outlook then looks beyond the end of the row's worst run: it must prove "down", and must not contradict the rest.
 */

#include "base/intern.h"
#include "base/units.h"
#include "core/sites.h"
#include "core/stores.h"
#include "experiments/experiment.h"
#include "experiments/forecast-run.h"
#include "outlook/needs.h"
#include "outlook/outlook.h"

#include <glib/gi18n-lib.h>

/* A leader with a quorum or a server has lasted once nothing has changed for so many timeouts. */
#define CALM_TIMEOUTS 2

/* By default, stalls are watched for at least so many of their intervals. */
#define STALL_INTERVALS 10

/* How one run ended. Its outcome is not yet confirmed by the outlook. */
typedef struct
{
  ElectorTime outage; /* the total, or ELECTOR_NEVER if it is open */
  ElectorTime overlap;
  ElectorForecastOutcome outcome;
  guint8 has_effect;
  guint8 has_failed; /* the leader */
} Sample;

typedef struct
{
  GArray *faults;
  guint n_followers; /* so many crash as well, drawn at random */
  ElectorRange span; /* a run ends in this time after the faults, once its outcome is known */
  gboolean recurs;
  Sample *samples; /* by run */
} Failure;

struct ElectorForecastTable
{
  ElectorForecast *forecast;
  const ElectorForecastPlan *plan;
  const ElectorConfig *config;
  ElectorTime calm;
  Failure failures[ELECTOR_LOSS_SERVER + 2 * ELECTOR_MAX_SITES]; /* by row */
};

/* --- Which failures apply --- */

ElectorTime
elector_forecast_plan_get_span (const ElectorForecastPlan *self)
{
  ElectorTime limit = elector_experiment_get_limit (elector_scenario_get_config (self->scenario));
  ElectorTime span = 0;

  for (guint i = 0; i <= self->n_further; i++)
    {
      const ElectorFault *fault = &self->fault[i];
      ElectorTime usual = MAX (limit, MIN (STALL_INTERVALS * fault->stalls.interval, ELECTOR_MAX_DURATION / 2));

      span = MAX (span, fault->duration > 0 ? fault->duration : self->until > 0 ? self->until : usual);
    }
  return span;
}

/* text is a valid fault, or NULL. */
static Failure *
add_row (ElectorForecastTable *self, ElectorForecastRow row, const char *text)
{
  ElectorForecast *forecast = self->forecast;
  Failure *failure = &self->failures[forecast->n_rows];
  ElectorTime until = self->plan->until;
  ElectorFault fault = { 0 };

  row.watched = until;
  forecast->rows[forecast->n_rows++] = row;
  failure->faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  failure->span = (ElectorRange) { until, until > 0 ? until : forecast->limit };
  failure->samples = g_new0 (Sample, forecast->n_runs);
  if (text != NULL && elector_fault_parse_open (&fault, text, self->config, NULL))
    g_array_append_val (failure->faults, fault);
  return failure;
}

static void
add_nodes (ElectorForecastTable *self, ElectorForecastRow row, ElectorNodeSet nodes)
{
  GArray *faults = add_row (self, row, NULL)->faults;
  g_autofree guint16 *marks = g_new0 (guint16, self->config->n_nodes);
  ElectorFault fault = { .kind = ELECTOR_FAULT_CRASH };

  for (fault.node = 1; fault.node <= self->config->n_nodes; fault.node++)
    if (row.kind == ELECTOR_LOSS_SITE_ISOLATED)
      marks[fault.node - 1] = (guint16) elector_node_set_has (&nodes, fault.node);
    else if (elector_node_set_has (&nodes, fault.node))
      g_array_append_val (faults, fault);
  if (row.kind != ELECTOR_LOSS_SITE_ISOLATED)
    return;
  fault = (ElectorFault) { .kind = ELECTOR_FAULT_PARTITION,
                           .groups = elector_intern (marks, self->config->n_nodes * sizeof *marks),
                           .isolates = TRUE };
  g_array_append_val (faults, fault);
}

/* An outage may outlast the span if a fault ends with it, or if it recurs and so may have just struck. */
static void
add_asked (ElectorForecastTable *self)
{
  const ElectorForecastPlan *plan = self->plan;
  Failure *failure = add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_ASKED }, NULL);
  ElectorTime span = elector_forecast_plan_get_span (plan);
  ElectorTime longest = 0;
  ElectorTime stall = 0;
  gboolean is_endless = FALSE;

  g_array_append_vals (failure->faults, plan->fault, plan->n_further + 1);
  for (guint i = 0; i <= plan->n_further; i++)
    {
      is_endless |= plan->fault[i].duration == 0;
      longest = MAX (longest, plan->fault[i].duration);
      stall = MAX (stall, plan->fault[i].stalls.duration);
      failure->recurs |= plan->fault[i].kind == ELECTOR_FAULT_STALL || plan->fault[i].kind == ELECTOR_FAULT_LOSS;
    }
  failure->span = (ElectorRange) { span, span + (failure->recurs || longest > 0 ? self->forecast->limit + stall : 0) };
  self->forecast->rows[0].watched = is_endless ? span : 0;
}

/* Returns how many members a working leader needs, itself included. */
static guint
count_needed (const ElectorConfig *config)
{
  ElectorReplicas replicas = elector_config_read_replicas (config, (const guint32[ELECTOR_MAX_VALUES]) { 0 });

  switch (elector_config_get_need (config))
    {
    case ELECTOR_NEED_MAJORITY:
      return elector_config_get_majority (config);
    case ELECTOR_NEED_CONTROLLER:
      return replicas.accepts_alone ? 1 : replicas.minimum;
    case ELECTOR_NEED_ONE_NODE:
    case ELECTOR_NEED_SERVER:
      return 1;
    default:
      return config->n_nodes;
    }
}

static void
add_usual (ElectorForecastTable *self)
{
  const ElectorConfig *config = self->config;
  guint n_members = self->forecast->members.n;
  guint n_spare = n_members - MIN (count_needed (config), n_members);
  ElectorNodeSet servers = elector_config_list_servers (config);

  if (n_members > 1)
    add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_FOLLOWER }, NULL)->n_followers = 1;
  add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_LEADER_STOPPED }, "shutdown leader");
  add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_LEADER_KILLED }, "kill leader");
  add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_LEADER }, "crash leader");
  if (config->n_nodes > 1)
    add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_LEADER_ISOLATED }, "isolate leader");
  for (guint count = MAX (n_spare, 2); count <= n_spare + 1; count++)
    add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_MEMBERS, count }, "crash leader")->n_followers = count - 1;
  for (ElectorLossKind kind = ELECTOR_LOSS_SITE; kind <= ELECTOR_LOSS_SITE_ISOLATED; kind++)
    for (guint site = 1; site <= elector_config_count_sites (config); site++)
      if (kind == ELECTOR_LOSS_SITE || elector_config_list_site (config, site).n < config->n_nodes)
        add_nodes (self, (ElectorForecastRow) { kind, .site = site }, elector_config_list_site (config, site));
  if (servers.n > 0)
    add_nodes (self, (ElectorForecastRow) { ELECTOR_LOSS_SERVER }, servers);
}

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
elector_forecast_table_new (ElectorForecast *forecast, const ElectorForecastPlan *plan)
{
  ElectorForecastTable *self = g_new (ElectorForecastTable, 1);
  const ElectorConfig *config = elector_scenario_get_config (plan->scenario);

  *self = (ElectorForecastTable) { forecast, plan, config, find_calm (config) };
  forecast->rows = g_new (ElectorForecastRow, G_N_ELEMENTS (self->failures));
  if (plan->fault != NULL)
    add_asked (self);
  if (plan->only_crash)
    add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_LEADER }, "crash leader");
  else if (!plan->skips_failures)
    add_usual (self);
  return self;
}

void
elector_forecast_table_free (ElectorForecastTable *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->failures) && self->failures[i].faults != NULL; i++)
    {
      g_array_unref (self->failures[i].faults);
      g_free (self->failures[i].samples);
    }
  g_free (self);
}

/* --- One run --- */

static GArray *
draw_faults (const ElectorForecastTable *self, const Failure *failure, ElectorForecastRun *run)
{
  GArray *faults = elector_forecast_run_bind (run, (gconstpointer) failure->faults->data, failure->faults->len);
  ElectorNodeSet left = self->forecast->members;
  ElectorRng rng = run->rng;

  elector_node_set_remove (&left, run->leader);
  for (guint n_kept = left.n - failure->n_followers; left.n > n_kept;)
    {
      ElectorFault crash = { .kind = ELECTOR_FAULT_CRASH };

      crash.node = (ElectorNodeId) elector_rng_range (&rng, (ElectorRange) { 1, self->config->n_nodes });
      if (elector_node_set_has (&left, crash.node))
        g_array_append_val (faults, crash);
      elector_node_set_remove (&left, crash.node);
    }
  return faults;
}

static gboolean
can_elect (const ElectorWorld *world)
{
  ElectorTopology topology;

  ELECTOR_TOPOLOGY_INIT (&topology, &world->config, world);
  elector_topology_ignore_stalls (&topology);
  return elector_need_is_met (&topology);
}

/* Plays until one leader has worked, with all that it needs, for a calm period; or until none has for that long, and
 * none can be elected. A fault that recurs allows no calm, so its run ends with the first working leader. */
static void
play (const ElectorForecastTable *self, const Failure *failure, ElectorForecastBranch *branch)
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
        continue;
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

static Sample
take_sample (const ElectorForecastTable *self, const Failure *failure, ElectorForecastRun *run, const GArray *faults,
             ElectorForecastBranch *branch)
{
  Sample sample = { .has_effect = (guint8) elector_forecast_branch_init (branch, &run->healthy, faults) };
  gboolean has_stalls = self->plan->only_crash && run->healthy.world.stallers != NULL;

  run->n_events = 0;
  play (self, failure, branch);
  /* If the healthy cluster stalls, later outages are due to that, and the run must not end in the middle of one. */
  if (has_stalls && branch->watch.n_working != 1)
    play (self, &(Failure) { .span.high = self->forecast->limit, .recurs = TRUE }, branch);
  sample.outage = branch->watch.n_working == 0 ? ELECTOR_NEVER : has_stalls ? branch->first_outage : branch->outage;
  sample.overlap = branch->overlap;
  sample.has_failed = (guint8) branch->has_failed;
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
void
elector_forecast_table_try (ElectorForecastTable *self, ElectorForecastRun *run, guint index)
{
  for (guint i = 0; i < self->forecast->n_rows && run->error == NULL; i++)
    {
      Failure *failure = &self->failures[i];
      g_autoptr (GArray) faults = draw_faults (self, failure, run);
      g_auto (ElectorForecastBranch) branch = { 0 };

      failure->samples[index] = take_sample (self, failure, run, faults, &branch);
      if (branch.world.error != NULL)
        g_clear_error (&run->error);
    }
}

/* --- All runs --- */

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
elector_forecast_find_limit (const ElectorForecast *self, ElectorLossKind kind)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->scenario)->preset;

  return preset != NULL ? elector_preset_find_limit (preset, elector_loss_kind_to_id (kind)) : NULL;
}

/* Asked faults have the limit of the usual failure that one of them resembles. */
static const char *
find_asked_limit (const ElectorForecastTable *self)
{
  const char *limit = NULL;

  for (guint i = 0; limit == NULL && i <= self->plan->n_further; i++)
    {
      const ElectorFault *fault = &self->plan->fault[i];
      ElectorLossKind kind = ELECTOR_LOSS_LEADER;

      if (fault->kind == ELECTOR_FAULT_PARTITION || fault->kind == ELECTOR_FAULT_CUT
          || fault->kind == ELECTOR_FAULT_LOSS)
        kind = ELECTOR_LOSS_LEADER_ISOLATED;
      else if (elector_config_is_server (self->config, fault->node))
        kind = ELECTOR_LOSS_SERVER;
      else if (fault->kills)
        kind = ELECTOR_LOSS_LEADER_KILLED;
      else if (fault->kind == ELECTOR_FAULT_SHUTDOWN || fault->kind == ELECTOR_FAULT_TRANSFER)
        kind = ELECTOR_LOSS_LEADER_STOPPED;
      limit = elector_forecast_find_limit (self->forecast, kind);
    }
  return limit;
}

static void
count_outages (const ElectorForecastTable *self, ElectorForecastRow *row, const Sample *samples)
{
  g_autofree ElectorTime *outages = g_new (ElectorTime, self->forecast->n_runs);
  gboolean has_failed = FALSE;

  for (guint i = 0; i < self->forecast->n_runs; i++)
    {
      has_failed |= samples[i].has_failed;
      row->n_unrecovered += samples[i].outage == ELECTOR_NEVER;
      row->n_split += samples[i].overlap > 0 || samples[i].outcome == ELECTOR_FORECAST_SPLIT_BRAIN;
      if (samples[i].outage > 0)
        outages[row->n_interrupted++] = samples[i].outage;
    }
  row->p50 = row->p99 = ELECTOR_NEVER;
  if (row->n_interrupted > 0)
    elector_forecast_rank (outages, row->n_interrupted, &row->p50, &row->p99);
  if (row->n_interrupted > 0 ? row->p50 != ELECTOR_NEVER : has_failed)
    row->limit = row->kind == ELECTOR_LOSS_ASKED ? find_asked_limit (self)
                                                 : elector_forecast_find_limit (self->forecast, row->kind);
}

static char *
explain_down (const ElectorWorld *world, const ElectorOutlook *outlook)
{
  const ElectorConfig *config = &world->config;
  guint largest = 0;
  ElectorTopology topology;

  ELECTOR_TOPOLOGY_INIT (&topology, config, world);
  elector_topology_ignore_stalls (&topology);
  for (guint node = 1; node <= config->n_nodes; node++)
    largest = MAX (largest, elector_topology_count_reach (&topology, node));
  if (elector_need_is_met (&topology))
    return g_strdup (*outlook->detail != '\0' ? outlook->detail : outlook->text);
  if (largest == 0 || elector_config_get_need (config) != ELECTOR_NEED_MAJORITY)
    return elector_need_format_obstacle (&topology);
  return g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "%u of %u is no majority.", "%u of %u are no majority.", largest), largest,
      config->n_nodes);
}

/* Returns NULL if there is nothing to warn of. */
static char *
warn (const ElectorForecastTable *self, const Failure *failure, const ElectorForecastBranch *end)
{
  g_autofree char *overlap = elector_format_measured (end->overlap);
  guint n_runs = self->forecast->n_runs;
  guint n_overlaps = 0;
  guint n_idle = 0;

  for (guint i = 0; i < n_runs; i++)
    {
      n_overlaps += failure->samples[i].overlap > 0;
      n_idle += !failure->samples[i].has_effect;
    }
  if (n_overlaps > 0)
    return g_strdup_printf (_ ("Two leaders work at once in %u of %u runs, for up to %s."), n_overlaps, n_runs,
                            overlap);
  if (!can_elect (&end->world))
    return g_strdup (end->world.network.partitioned
                         ? _ ("The leader works only on its own side, and could not be replaced.")
                         : _ ("The leader works, but could not be replaced."));
  return n_idle > 0 ? g_strdup_printf (_ ("The fault had no effect in %u of %u runs."), n_idle, n_runs) : NULL;
}

/* Whether the one working leader stays. One that has lost its support does only if it cannot be replaced. The outlook
 * of a slow program or a large cluster may be unknown, which contradicts nothing. */
static gboolean
will_last (const ElectorForecastBranch *end, const ElectorOutlook *outlook)
{
  gboolean has_support = end->watch.failed == ELECTOR_NEVER || end->watch.returned != ELECTOR_NEVER;

  if (outlook->destination == ELECTOR_OUTLOOK_UNKNOWN)
    return has_support && !end->world.is_held;
  return outlook->destination == ELECTOR_OUTLOOK_WORKING && (has_support || !can_elect (&end->world));
}

/* Corrects the outcome of the worst run by what follows its end, and returns the reason. */
static char *
confirm (ElectorForecastRow *row, const ElectorForecastBranch *end, const ElectorOutlook *outlook)
{
  g_autofree char *span = elector_format_measured (end->world.time - end->run->healthy.world.time);
  gboolean is_stuck = outlook->destination == ELECTOR_OUTLOOK_STUCK;

  if (end->watch.n_working == 0)
    {
      row->outcome = is_stuck ? ELECTOR_FORECAST_DOWN : ELECTOR_FORECAST_UNKNOWN;
      return is_stuck ? explain_down (&end->world, outlook)
                      : g_strdup_printf (_ ("A run still had no working leader after %s."), span);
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

static void
conclude (const ElectorForecastTable *self, ElectorForecastRow *row, const Failure *failure, GCancellable *cancellable)
{
  g_autofree char *title = elector_forecast_format_failure (self->forecast, row);
  g_auto (ElectorForecastRun) run = { 0 };
  g_auto (ElectorForecastBranch) end = { 0 };
  g_autoptr (GArray) faults = NULL;
  g_autoptr (ElectorOutlook) outlook = NULL;
  ElectorOutlookRequest request;

  count_outages (self, row, failure->samples);
  elector_forecast_run_init (&run, self->forecast, find_example (row, failure->samples, self->forecast->n_runs),
                             cancellable);
  faults = run.error == NULL ? draw_faults (self, failure, &run) : g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  row->outcome = run.error == NULL ? take_sample (self, failure, &run, faults, &end).outcome : ELECTOR_FORECAST_UNKNOWN;
  row->example = elector_forecast_run_export (&run, faults, end.world.time, title);
  if (run.error != NULL)
    {
      row->reason = g_strdup (run.error->message);
      return;
    }
  request = elector_scenario_request_outlook (row->example, end.world.time, end.world.n_events, &end.world);
  request.skips_remedies = TRUE;
  outlook = elector_outlook_new (&request, NULL, NULL, cancellable);
  row->reason = confirm (row, &end, outlook);
  if (row->reason == NULL)
    row->reason = warn (self, failure, &end);
}

void
elector_forecast_table_conclude (ElectorForecastTable *self, GCancellable *cancellable)
{
  for (guint i = 0; i < self->forecast->n_rows; i++)
    conclude (self, &self->forecast->rows[i], &self->failures[i], cancellable);
}
