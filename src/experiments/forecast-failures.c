/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Which failures a forecast has, and whom they strike. The algorithm's need decides only which are tried. A row is
 * counted instead if there is nothing to simulate, or no model for these members. */

#include "base/intern.h"
#include "core/needs.h"
#include "core/replicas.h"
#include "core/stores.h"
#include "experiments/experiment.h"
#include "experiments/forecast-run.h"

#include <glib/gi18n-lib.h>

/* By default, stalls are watched for at least so many of their intervals. */
#define STALL_INTERVALS 10

/* A follower that returns was cut off for so many timeouts. */
#define ABSENCE 3

typedef struct
{
  ElectorForecast *forecast;
  const ElectorForecastPlan *plan;
  const ElectorConfig *config;
  const ElectorDeployment *deployment; /* or NULL */
  GArray *failures;
} List;

/* Whether every row loses packets, and is therefore watched for a long time. A single failover is not. */
static gboolean
always_loses_packets (const ElectorForecastPlan *plan)
{
  return !plan->only_crash && elector_scenario_has_loss (plan->scenario, ELECTOR_FAULT_PACKET_LOSS);
}

ElectorTime
elector_forecast_plan_get_span (const ElectorForecastPlan *self)
{
  ElectorTime limit = elector_experiment_get_limit (elector_scenario_get_config (self->scenario));
  ElectorTime span = 0;

  if (elector_forecast_plan_has_loss (self, ELECTOR_FAULT_PACKET_LOSS))
    span = self->until > 0 ? self->until : ELECTOR_FORECAST_PACKET_LOSS_SPAN;
  for (guint i = 0; i <= self->n_further; i++)
    {
      const ElectorFault *fault = &self->fault[i];
      ElectorTime usual = MAX (limit, MIN (STALL_INTERVALS * fault->stalls.interval, ELECTOR_MAX_DURATION / 2));

      span = MAX (span, fault->duration > 0 ? fault->duration : self->until > 0 ? self->until : usual);
    }
  return span;
}

/* --- Listing --- */

/* text is a valid fault, or NULL. The result is valid until the next row is added. */
static ElectorForecastFailure *
add_row (List *self, ElectorForecastRow row, const char *text)
{
  ElectorForecast *forecast = self->forecast;
  ElectorTime until = self->plan->until;
  ElectorForecastFailure failure = { g_array_new (FALSE, FALSE, sizeof (ElectorFault)),
                                     .span = { until, until > 0 ? until : forecast->limit } };
  ElectorFault fault = { 0 };

  failure.recurs = always_loses_packets (self->plan);
  if (failure.recurs)
    {
      until = until > 0 ? until : ELECTOR_FORECAST_PACKET_LOSS_SPAN;
      failure.span = (ElectorRange) { until, until + forecast->limit };
    }
  row.watched = until;
  row.p50 = row.p99 = ELECTOR_NEVER;
  if (text != NULL && elector_fault_parse_open (&fault, text, self->config, NULL))
    g_array_append_val (failure.faults, fault);
  g_array_append_val (self->failures, failure);
  forecast->rows = g_renew (ElectorForecastRow, forecast->rows, self->failures->len);
  forecast->rows[forecast->n_rows] = row;
  return &g_array_index (self->failures, ElectorForecastFailure, forecast->n_rows++);
}

static void
add_nodes (List *self, ElectorForecastRow row, ElectorNodeSet nodes)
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
add_asked (List *self)
{
  const ElectorForecastPlan *plan = self->plan;
  ElectorForecastFailure *failure = add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_ASKED }, NULL);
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
  failure->recurs |= self->forecast->has_packet_loss;
  is_endless |= self->forecast->has_packet_loss;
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

static guint
count_members (const List *self, guint traits)
{
  return self->deployment != NULL ? elector_deployment_count (self->deployment, self->deployment->all, traits)
                                  : self->forecast->members.n;
}

static gboolean
has_servers (const ElectorDeployment *deployment)
{
  return deployment != NULL && elector_deployment_has_servers (deployment);
}

/* Returns how many lost voters leave no majority. */
static guint
count_blocking (const List *self)
{
  return count_members (self, ELECTOR_TRAIT_VOTES) + 1 - elector_deployment_get_majority (self->deployment);
}

/* Lets the last row simulate these members, unless the forecast does so anyway. */
static void
use_placement (List *self, const ElectorDeployment *placement)
{
  ElectorForecast *copy = NULL;

  if (memcmp (placement->nodes, self->deployment->nodes, sizeof placement->nodes) == 0)
    return;
  copy = g_memdup2 (self->forecast, sizeof *copy);
  copy->rows = NULL;
  copy->n_rows = 0;
  copy->deployment = g_memdup2 (placement, sizeof *placement);
  copy->scenario = elector_deployment_make_scenario (placement, self->forecast->scenario, NULL);
  g_array_index (self->failures, ElectorForecastFailure, self->failures->len - 1).hardest_hit = copy;
}

static void
add_followers (List *self)
{
  const ElectorDeployment *deployment = self->deployment;
  gboolean is_stated = deployment != NULL && deployment->is_stated;

  for (guint i = 0; i < (is_stated ? deployment->preset->n_roles : 1); i++)
    {
      ElectorForecastRow row = { ELECTOR_LOSS_FOLLOWER, .role = is_stated ? &deployment->preset->roles[i] : NULL };
      gboolean can_lead = !is_stated || (row.role->traits & ELECTOR_TRAIT_LEADS) != 0;

      row.lost.of[i] = 1;
      if ((is_stated && deployment->all.of[i] == 0) || (can_lead && self->forecast->members.n <= 1))
        continue;
      add_row (self, row, NULL)->draws = TRUE;
      if (is_stated && can_lead && deployment->all_nodes.of[i] == 0)
        {
          ElectorDeployment placement = *deployment;

          elector_deployment_place_on_role (&placement, i);
          use_placement (self, &placement);
        }
    }
}

/* Returns the fewest members whose loss can leave this service, or a worse one. */
static guint
count_until (const ElectorDeployment *deployment, ElectorService service)
{
  guint n = 0;

  for (ElectorRoleCounts left = deployment->all; elector_deployment_get_service (deployment, left) < service;)
    left = elector_deployment_subtract (deployment, elector_deployment_choose_worst (deployment, ++n, FALSE));
  return n;
}

/* The rows go from the largest loss that should be survived to the smallest that should be fatal. That one takes too
 * many candidates, or else the servers' majority. Without the majority of its controllers, Kafka
 * serves until a replica is lost too. It can replace no leader, so such a loss does not count as survived. */
static void
add_members (List *self)
{
  const ElectorDeployment *deployment = self->deployment;
  guint n_candidates = self->forecast->members.n;
  guint n_fatal = n_candidates - MIN (count_needed (self->config), n_candidates) + 1;
  guint n_blocking = has_servers (deployment) ? count_blocking (self) : G_MAXUINT;
  guint n_for_quorum = G_MAXUINT;
  guint n_spare = 0;

  if (has_servers (deployment))
    n_for_quorum = n_blocking
                   + (elector_config_has_controller (self->config)
                      && count_members (self, ELECTOR_TRAIT_VOTES | ELECTOR_TRAIT_LEADS) == 0);
  n_fatal = MIN (n_fatal, n_for_quorum);
  n_spare = MIN (n_fatal, n_blocking) - 1;
  if (deployment != NULL && self->forecast->n_runs == 0)
    {
      n_spare = MAX (count_until (deployment, ELECTOR_SERVICE_LOCAL_WRITES), 1) - 1;
      n_fatal = count_until (deployment, ELECTOR_SERVICE_NO_CANDIDATE);
    }
  for (guint count = MAX (n_spare, 2); count <= n_fatal; count++)
    {
      ElectorForecastRow row = { ELECTOR_LOSS_MEMBERS, count, .lost = { { count } },
                                 .no_failover = count >= n_blocking };

      if (deployment != NULL)
        row.lost = elector_deployment_choose_worst (deployment, count, count == n_for_quorum);
      add_row (self, row, NULL)->draws = TRUE;
    }
}

/* Counts the hosts that a partition can separate. Servers that run nowhere in particular are hosts of their own. */
static guint
count_hosts (const List *self)
{
  if (self->deployment == NULL)
    return self->config->n_nodes;
  return count_members (self, 0) + (has_servers (self->deployment) ? 0 : self->deployment->preset->n_servers);
}

static void
add_site (List *self, ElectorForecastRow row)
{
  const ElectorDeployment *deployment = self->deployment;
  ElectorDeployment placement = { 0 };
  ElectorNodeSet nodes = { 0 };

  if (deployment != NULL)
    {
      placement = *deployment;
      elector_deployment_place_against_site (&placement, row.site, row.kind == ELECTOR_LOSS_SITE_ISOLATED);
      row.lost = deployment->members[row.site];
    }
  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      guint site = elector_config_get_site (self->config, node);

      if (deployment != NULL && !elector_config_is_server (self->config, node))
        elector_deployment_locate (&placement, node, &site);
      if (site == row.site)
        elector_node_set_add (&nodes, node);
    }
  if (row.kind == ELECTOR_LOSS_SITE_ISOLATED
      && (deployment != NULL ? elector_deployment_count (deployment, row.lost, 0) : nodes.n) >= count_hosts (self))
    return;
  add_nodes (self, row, nodes);
  if (deployment != NULL)
    use_placement (self, &placement);
}

static void
add_servers (List *self)
{
  ElectorForecastRow row = { ELECTOR_LOSS_SERVER };
  ElectorNodeSet servers = elector_config_list_servers (self->config);

  if (has_servers (self->deployment))
    {
      row.lost = elector_deployment_choose_worst (self->deployment, count_blocking (self), TRUE);
      add_row (self, row, NULL)->draws = TRUE;
    }
  else if (servers.n > 0)
    add_nodes (self, row, servers);
}

static void
add_return (List *self)
{
  ElectorTime absence = ABSENCE * elector_forecast_get_timeout (self->plan->scenario);
  ElectorForecastFailure *failure =
      add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_FOLLOWER_RETURNS }, "isolate follower");

  g_array_index (failure->faults, ElectorFault, 0).duration = absence;
  if (failure->recurs)
    return;
  failure->span = (ElectorRange) { absence, absence + self->forecast->limit };
  self->forecast->rows[self->forecast->n_rows - 1].watched = 0;
}

static void
add_usual (List *self)
{
  static const char *const on_leader[] = { "shutdown leader", "kill leader", "crash leader", "isolate leader" };

  add_followers (self);
  for (guint i = 0; i < G_N_ELEMENTS (on_leader) - (count_hosts (self) == 1); i++)
    add_row (self, (ElectorForecastRow) { ELECTOR_LOSS_LEADER_STOPPED + i, .lost = { { 1 } } }, on_leader[i]);
  add_members (self);
  for (ElectorLossKind kind = ELECTOR_LOSS_SITE; kind <= ELECTOR_LOSS_SITE_ISOLATED; kind++)
    for (guint site = 1; site <= elector_forecast_get_sites (self->forecast)->n_sites; site++)
      add_site (self, (ElectorForecastRow) { kind, .site = site });
  add_servers (self);
  if (self->forecast->n_runs > 0 && self->forecast->members.n > 1
      && elector_config_get_need (self->config) == ELECTOR_NEED_MAJORITY)
    add_return (self);
}

/* --- Counting --- */

/* In a partition, the better side counts. A cluster that goes on has had an outage if it may have lost its leader. */
static void
count_row (const ElectorDeployment *deployment, ElectorForecastRow *row)
{
  static const char *const reasons[] = {
    [ELECTOR_SERVICE_LOCAL_WRITES] =
        N_ ("Majority writes hang. The default is w:1, and such writes can be rolled back."),
    [ELECTOR_SERVICE_NO_WRITES] = N_ ("Majority writes hang, and so do default writes."),
    [ELECTOR_SERVICE_NO_CANDIDATE] = N_ ("A majority is left, but none of its members may lead."),
  };
  ElectorRoleCounts left = elector_deployment_subtract (deployment, row->lost);
  gboolean is_swapped = (row->kind == ELECTOR_LOSS_LEADER_ISOLATED || row->kind == ELECTOR_LOSS_SITE_ISOLATED)
                        && elector_deployment_count (deployment, row->lost, ELECTOR_TRAIT_VOTES)
                               > elector_deployment_count (deployment, left, ELECTOR_TRAIT_VOTES);
  ElectorRoleCounts side = is_swapped ? row->lost : left;
  ElectorService service = elector_deployment_get_service (deployment, side);

  if (service != ELECTOR_SERVICE_FULL)
    row->outcome = service < ELECTOR_SERVICE_NO_CANDIDATE ? ELECTOR_FORECAST_DEGRADED : ELECTOR_FORECAST_DOWN;
  else if (row->kind != ELECTOR_LOSS_FOLLOWER
           && elector_deployment_count (deployment, is_swapped ? left : row->lost, ELECTOR_TRAIT_LEADS) > 0)
    row->outcome = ELECTOR_FORECAST_RECOVERS;
  if (service == ELECTOR_SERVICE_NO_MAJORITY)
    row->reason =
        elector_forecast_format_minority (elector_deployment_count (deployment, side, ELECTOR_TRAIT_VOTES),
                                          elector_deployment_count (deployment, deployment->all, ELECTOR_TRAIT_VOTES));
  else if (service != ELECTOR_SERVICE_FULL)
    row->reason = g_strdup (_ (reasons[service]));
}

/* Whether a row strikes only members that are not simulated, and leaves a majority. */
static gboolean
is_harmless (const List *self, const ElectorForecastRow *row)
{
  return elector_deployment_count (self->deployment, row->lost, 0) > 0
         && elector_deployment_count (self->deployment, row->lost, ELECTOR_TRAIT_LEADS) == 0
         && elector_deployment_count (self->deployment, row->lost, ELECTOR_TRAIT_VOTES) < count_blocking (self);
}

static void
clear_failure (gpointer data)
{
  ElectorForecastFailure *failure = data;

  g_clear_pointer (&failure->faults, g_array_unref);
  if (failure->hardest_hit == NULL)
    return;
  g_object_unref (failure->hardest_hit->scenario);
  g_free (failure->hardest_hit->deployment);
  g_clear_pointer (&failure->hardest_hit, g_free);
}

/* A fault with a role keeps its words, in which the other end of a link may be an id. */
static gboolean
names_node (const ElectorFault *fault)
{
  if (fault->roles != 0)
    return g_regex_match_simple ("(?<![\\w.])\\d++(?![\\w.%])", fault->text, 0, 0);
  return fault->node != ELECTOR_NO_NODE || fault->groups != NULL;
}

GArray *
elector_forecast_list_failures (ElectorForecast *forecast, const ElectorForecastPlan *plan)
{
  List self = { forecast, plan, elector_scenario_get_config (plan->scenario), forecast->deployment,
                g_array_new (FALSE, FALSE, sizeof (ElectorForecastFailure)) };

  g_array_set_clear_func (self.failures, clear_failure);
  for (guint i = 0; plan->fault != NULL && i <= plan->n_further; i++)
    forecast->names_nodes |= names_node (&plan->fault[i]);
  if (plan->fault != NULL)
    add_asked (&self);
  else if (always_loses_packets (plan) && !plan->skips_failures && forecast->n_runs > 0)
    add_row (&self, (ElectorForecastRow) { ELECTOR_LOSS_NONE }, NULL);
  if (plan->only_crash)
    add_row (&self, (ElectorForecastRow) { ELECTOR_LOSS_LEADER }, "crash leader");
  else if (!plan->skips_failures)
    add_usual (&self);
  for (guint i = 0; self.deployment != NULL && i < forecast->n_rows; i++)
    {
      if (forecast->n_runs == 0)
        count_row (self.deployment, &forecast->rows[i]);
      else if (!is_harmless (&self, &forecast->rows[i]))
        continue;
      forecast->rows[i].watched = 0;
      clear_failure (&g_array_index (self.failures, ElectorForecastFailure, i));
    }
  return self.failures;
}

/* --- In one run --- */

/* Tries the leader first, and then each other member in a random order. */
static void
draw_crashes (const ElectorForecastRow *row, const ElectorForecastRun *run, GArray *faults)
{
  const ElectorDeployment *deployment = run->forecast->deployment;
  ElectorFault crash = { .kind = ELECTOR_FAULT_CRASH, .node = elector_forecast_run_get_member (run, run->leader) };
  ElectorNodeSet left = run->forecast->members;
  ElectorRoleCounts wanted = row->lost;
  ElectorRng rng = run->rng;

  if (row->kind == ELECTOR_LOSS_FOLLOWER)
    elector_node_set_remove (&left, crash.node);
  while (left.n > 0)
    {
      guint *n_wanted = &wanted.of[deployment != NULL ? elector_deployment_locate (deployment, crash.node, NULL) : 0];

      if (elector_node_set_has (&left, crash.node) && *n_wanted > 0)
        {
          g_array_append_val (faults, crash);
          (*n_wanted)--;
        }
      elector_node_set_remove (&left, crash.node);
      crash.node = (ElectorNodeId) elector_rng_range (&rng, (ElectorRange) { 1, run->healthy.world.config.n_nodes });
    }
}

/* Returns how many voters a row strikes that are not simulated. It strikes the simulated members of a role first. */
static guint
count_struck_voters (const ElectorDeployment *deployment, const ElectorForecastRow *row)
{
  ElectorRoleCounts simulated = row->site != ELECTOR_NO_SITE ? deployment->nodes[row->site] : deployment->all_nodes;
  ElectorRoleCounts others = row->lost;

  for (guint role = 0; role < deployment->preset->n_roles; role++)
    others.of[role] -= MIN (others.of[role], simulated.of[role]);
  return elector_deployment_count (deployment, others, ELECTOR_TRAIT_VOTES);
}

GArray *
elector_forecast_failure_draw (const ElectorForecastFailure *self, const ElectorForecastRow *row,
                               ElectorForecastRun *run)
{
  const ElectorDeployment *deployment = run->forecast->deployment;
  GArray *faults = elector_forecast_run_bind (run, (gconstpointer) self->faults->data, self->faults->len);

  if (self->draws)
    draw_crashes (row, run, faults);
  if (has_servers (deployment))
    {
      guint n = count_struck_voters (deployment, row);
      gboolean isolates = row->kind == ELECTOR_LOSS_SITE_ISOLATED;

      elector_deployment_place_server (deployment, faults, isolates ? 0 : n, isolates ? n : 0);
    }

  /* A partition may separate only members that are not simulated. */
  for (guint i = faults->len; deployment != NULL && i > 0; i--)
    {
      const guint16 *groups = g_array_index (faults, ElectorFault, i - 1).groups;

      if (groups != NULL && memcmp (groups, groups + 1, (run->healthy.world.config.n_nodes - 1) * sizeof *groups) == 0)
        g_array_remove_index (faults, i - 1);
    }
  elector_forecast_run_rotate (run, faults);
  if (run->forecast->distances != NULL)
    elector_distances_keep (run->forecast->distances, &run->healthy.world.config, faults);
  return faults;
}
