/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/forecast-run.h"

#include "base/error.h"
#include "base/intern.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/stores.h"
#include "run/scenario-preset.h"

#include <glib/gi18n-lib.h>

/* Of one failure or sweep in one run, with up to 19 nodes. Beyond that, it grows with the number of links. */
#define EVENTS_MAX 1000000

/* How often the moment of the fault is drawn again, at least, while the cluster is not ready. */
#define DRAWS_MIN 20

/* Between distant sites, the first election can take many attempts, so it gets this many times the usual limit. */
#define DISTANT_PATIENCE 20

/* Stalls that overlap can leave no majority, so the cluster gets at least this many times their duration. */
#define STALL_PATIENCE 10

/* --- Branches --- */

static guint32
watch (ElectorRecord *record, gpointer data)
{
  ElectorForecastBranch *self = data;

  if (record->kind == ELECTOR_RECORD_SEND)
    self->n_quiet += record->node == self->run->leader;
  else if (record->kind == ELECTOR_RECORD_TERM || record->kind == ELECTOR_RECORD_LEADER
           || record->kind == ELECTOR_RECORD_ROLE)
    self->n_quiet = 0;
  if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    {
      self->n_elected++;
      self->elected = record->time;
    }
  elector_outage_watch_fold (&self->watch, record);
  return 0;
}

static void
look (ElectorForecastBranch *self)
{
  ElectorNodeId leader = self->run->leader;
  guint n_working = self->watch.n_working;
  ElectorWatchNews news = elector_outage_watch_update (&self->watch, &self->world);

  self->has_failed |= (news & ELECTOR_WATCH_LEADER_FAILED) != 0;
  self->has_failed_over |= (news & ELECTOR_WATCH_FAILED_OVER) != 0;
  self->is_deposed |= self->watch.leader != leader || self->world.nodes[leader - 1].status.role != ELECTOR_ROLE_LEADER;
  if (self->watch.n_working == n_working)
    return;
  if (n_working != 1)
    *(n_working == 0 ? &self->outage : &self->overlap) += self->world.time - self->changed;
  if (n_working == 0)
    elector_circumstances_add (&self->circumstances, elector_outage_watch_describe_outage (&self->watch, &self->world));
  if (self->first_outage == 0)
    self->first_outage = self->outage;
  self->changed = self->world.time;
}

gboolean
elector_forecast_branch_init (ElectorForecastBranch *self, const ElectorForecastBranch *parent, const GArray *faults)
{
  gboolean has_effect = FALSE;

  *self = (ElectorForecastBranch) { .run = parent->run, .watch = parent->watch, .changed = parent->world.time };
  elector_world_copy (&self->world, &parent->world);
  self->world.sink = watch;
  self->world.sink_data = self;
  for (guint i = 0; i < faults->len; i++)
    has_effect |= elector_world_apply (&self->world, &g_array_index (faults, ElectorFault, i));
  look (self);
  self->was_forced = self->has_failed || self->is_deposed;
  return has_effect;
}

void
elector_forecast_branch_clear (ElectorForecastBranch *self)
{
  elector_world_clear (&self->world);
}

static void
check_progress (ElectorForecastRun *self)
{
  guint64 scale = MAX (self->healthy.world.config.n_nodes / 10, 1);

  if (!g_cancellable_set_error_if_cancelled (self->cancellable, &self->error)
      && self->n_events > EVENTS_MAX * scale * scale)
    elector_refuse (&self->error, ELECTOR_ERROR_RANGE,
                    _ ("one run takes more than a million events: use fewer nodes, or fewer heartbeats per timeout"));
  if (self->error == NULL && self->max_events > 0 && self->n_all_events > self->max_events)
    g_set_error_literal (&self->error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT,
                         _ ("These settings cause too many events to measure."));
}

gboolean
elector_forecast_branch_step (ElectorForecastBranch *self, ElectorTime until)
{
  ElectorForecastRun *run = self->run;

  if (run->error == NULL && run->n_events++ % 1024 == 0)
    check_progress (run);
  if (run->error != NULL)
    return FALSE;
  if (!elector_world_step (&self->world, until) || self->world.error != NULL)
    {
      run->error = self->world.error != NULL ? g_error_copy (self->world.error) : NULL;
      return FALSE;
    }
  run->n_all_events++;
  if (self->watch.is_dirty)
    look (self);
  return TRUE;
}

void
elector_forecast_branch_advance (ElectorForecastBranch *self, ElectorTime time)
{
  while (!self->is_deposed && elector_forecast_branch_step (self, time - 1))
    continue;
  if (!self->is_deposed && self->run->error == NULL)
    elector_world_set_time (&self->world, time);
}

gboolean
elector_forecast_branch_agrees (const ElectorForecastBranch *self, ElectorNodeId leader)
{
  ElectorTopology topology = elector_world_get_topology (&self->world);

  return elector_topology_find_agreed (&topology) == leader;
}

/* --- The first leader --- */

/* The members take turns, unless the highest one would take over. */
static ElectorNodeId
choose_leader (const ElectorForecast *forecast, const ElectorConfig *config, guint index)
{
  int priorities = elector_protocol_find_rule (config->protocol, "priorities");
  guint n = forecast->members.n;
  guint place = priorities >= 0 && elector_config_has_rule (config, (guint) priorities) ? n - 1 : index % MAX (n, 1);

  for (guint node = 1; node <= config->n_nodes; node++)
    if (elector_node_set_has (&forecast->members, node) && place-- == 0)
      return (ElectorNodeId) node;
  return 1;
}

static void
give_newest_zxid (ElectorConfig *config, ElectorNodeId node)
{
  g_autoptr (GString) zxids = g_string_new (NULL);

  for (guint i = 0; i < config->n_nodes; i++)
    g_string_append_printf (zxids, "%s%d", i > 0 ? "," : "", elector_config_get_ring_node (config, i) == node);
  if (!elector_config_has_given (config, ELECTOR_GIVEN_ZXIDS))
    elector_config_parse_given (config, ELECTOR_GIVEN_ZXIDS, zxids->str, NULL);
}

/* Gives a node what wins the first election: the newest history, the first try at the lock, or the first campaign. Any
 * other algorithm elects whom it will. */
static void
favor (ElectorScenarioParts *parts, const ElectorForecast *forecast, ElectorNodeId favorite)
{
  const ElectorProtocol *protocol = parts->config.protocol;
  ElectorFault fault = { .kind = ELECTOR_FAULT_CAMPAIGN, .node = favorite };

  if (elector_protocol_accepts_given (protocol, ELECTOR_GIVEN_ZXIDS))
    give_newest_zxid (&parts->config, favorite);
  else if (elector_config_get_need (&parts->config) == ELECTOR_NEED_SERVER)
    {
      fault = (ElectorFault) { .kind = ELECTOR_FAULT_PAUSE, .duration = 4 * parts->network.delay.high + 1 };
      fault.duration += 2 * elector_distances_get_longest (forecast->distances);
      for (fault.node = 1; fault.node <= parts->config.n_nodes; fault.node++)
        if (fault.node != favorite && elector_node_set_has (&forecast->members, fault.node))
          g_array_append_val (parts->faults, fault);
    }
  else if (elector_config_get_need (&parts->config) == ELECTOR_NEED_MAJORITY && protocol->script == NULL)
    {
      if (parts->faults->len > 0 && g_array_index (parts->faults, ElectorFault, 0).kind == ELECTOR_FAULT_CAMPAIGN)
        g_array_remove_index (parts->faults, 0);
      g_array_prepend_val (parts->faults, fault);
    }
}

/* Returns the member that comes so many places after a node, in a circle. Any other node stays. */
static ElectorNodeId
rotate (const ElectorForecast *forecast, guint node, guint n_places)
{
  guint n_nodes = elector_scenario_get_config (forecast->scenario)->n_nodes;

  for (n_places = elector_node_set_has (&forecast->members, node) ? n_places : 0; n_places > 0;)
    {
      node = node % n_nodes + 1;
      n_places -= elector_node_set_has (&forecast->members, node);
    }
  return (ElectorNodeId) node;
}

ElectorNodeId
elector_forecast_run_get_member (const ElectorForecastRun *self, guint node)
{
  return rotate (self->forecast, node, self->rotation);
}

void
elector_forecast_run_rotate (const ElectorForecastRun *self, GArray *faults)
{
  guint n_nodes = self->healthy.world.config.n_nodes;

  for (guint i = 0; self->rotation > 0 && i < faults->len; i++)
    {
      ElectorFault *fault = &g_array_index (faults, ElectorFault, i);
      guint16 groups[ELECTOR_MAX_NODES];

      fault->node = rotate (self->forecast, fault->node, self->forecast->members.n - self->rotation);
      fault->peer = rotate (self->forecast, fault->peer, self->forecast->members.n - self->rotation);
      if (fault->groups == NULL)
        continue;
      for (guint node = 1; node <= n_nodes; node++)
        groups[node - 1] = fault->groups[elector_forecast_run_get_member (self, node) - 1];
      fault->groups = elector_intern (groups, n_nodes * sizeof *groups);
    }
}

/* --- Runs --- */

static gboolean
is_kafka_partition (const ElectorForecast *forecast)
{
  return elector_scenario_get_preset (forecast->scenario)->is_complete
         && elector_config_has_controller (elector_scenario_get_config (forecast->scenario));
}

/* Only a write makes a lost replica lag. More than a few in each lag time would not remove it sooner. */
static void
prepare_partition (const ElectorForecast *forecast, ElectorScenarioParts *parts, guint rotation)
{
  ElectorTime interval = elector_config_find_parameter (&parts->config, "replica-lag-time").low / 3;
  ElectorFault writes = { .kind = ELECTOR_FAULT_WRITES };
  const ElectorSites *sites = elector_config_get_sites (&parts->config);
  g_autofree ElectorSites *rotated = g_memdup2 (sites, sizeof *sites);

  writes.delay.low = writes.delay.high = CLAMP (interval, 10 * ELECTOR_MSEC, 10 * ELECTOR_SEC);
  g_array_prepend_val (parts->faults, writes);
  if (sites == NULL)
    return;
  for (guint node = 1; node <= parts->config.n_nodes; node++)
    rotated->of_node[node - 1] = sites->of_node[rotate (forecast, node, rotation) - 1];
  elector_config_set_sites (&parts->config, rotated);
}

/* Heavy packet loss could prevent the first election. So the cluster forms on a good network, and the packet loss of
 * its scenario begins just before the faults. Returns that fault; or one without loss, if the scenario has faults of
 * its own, which may depend on the network. */
static ElectorFault
get_deferred_loss (const ElectorForecast *forecast)
{
  ElectorFault fault = { .kind = ELECTOR_FAULT_PACKET_LOSS };

  if (elector_scenario_count_own_faults (forecast->scenario) == 0)
    fault.per_million = elector_scenario_get_network (forecast->scenario)->packet_loss;
  return fault;
}

static ElectorScenario *
make_scenario (const ElectorForecast *forecast, guint index, guint rotation)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, forecast->scenario);
  parts.seed += index;
  parts.network.packet_loss -= get_deferred_loss (forecast).per_million;
  favor (&parts, forecast, choose_leader (forecast, &parts.config, index));
  if (is_kafka_partition (forecast))
    prepare_partition (forecast, &parts, rotation);
  if (forecast->distances != NULL)
    elector_distances_apply (forecast->distances, &parts);
  return elector_scenario_new (&parts);
}

/* The first draws also wait for the end of the first election, which some programs never agree on. */
static gboolean
is_ready (const ElectorForecastBranch *self, guint roles, guint draw)
{
  return self->watch.n_working > 0
         && elector_fault_has_holders (&(ElectorFault) { .roles = roles }, elector_world_find_roles (&self->world))
         && (draw >= DRAWS_MIN / 4 || elector_forecast_branch_agrees (self, self->watch.leader));
}

void
elector_forecast_run_init (ElectorForecastRun *self, const ElectorForecast *forecast, guint index,
                           GCancellable *cancellable)
{
  guint rotation = is_kafka_partition (forecast) ? index % MAX (forecast->members.n, 1) : 0;
  ElectorScenario *scenario = make_scenario (forecast, index, rotation);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorRange window = elector_forecast_get_window (scenario);
  ElectorForecastBranch *healthy = &self->healthy;
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  ElectorFault loss = get_deferred_loss (forecast);
  ElectorTime limit = forecast->limit * (forecast->distances != NULL ? DISTANT_PATIENCE : 1);
  ElectorTime time = 0;

  *self = (ElectorForecastRun) { scenario,
                                 cancellable,
                                 .healthy.run = self,
                                 .forecast = forecast,
                                 .rotation = rotation,
                                 .max_events = forecast->max_events };
  elector_world_init (&healthy->world, config, elector_scenario_get_network (scenario),
                      elector_scenario_get_seed (scenario), NULL, NULL);
  healthy->world.is_strict = TRUE;
  elector_world_schedule (&healthy->world, faults, n_faults);
  elector_world_boot (&healthy->world);
  for (guint i = 0; i < n_faults; i++)
    if (faults[i].kind == ELECTOR_FAULT_STALL)
      limit = MAX (limit, MIN (STALL_PATIENCE * faults[i].stalls.duration, ELECTOR_MAX_DURATION / 2));
  elector_rng_seed (&self->rng, healthy->world.seed, config->n_nodes + 1);
  if (config->protocol->is_leaderless)
    elector_refuse (&self->error, ELECTOR_ERROR_RANGE,
                    _ ("the program elects no leader, so there is no failover to measure"));
  for (guint i = 0; self->error == NULL && (i < DRAWS_MIN || time < limit); i++)
    {
      time += elector_rng_range (&self->rng, window);
      elector_forecast_branch_advance (healthy, time);
      elector_outage_watch_init (&healthy->watch, &healthy->world);
      healthy->watch.assumes_quorum = forecast->assumes_quorum;
      if (self->error == NULL && is_ready (healthy, forecast->roles, i))
        {
          self->leader = healthy->watch.leader;
          if (loss.per_million > 0)
            elector_world_apply (&healthy->world, &loss);
          return;
        }
    }
  if (self->error == NULL)
    elector_refuse (
        &self->error, ELECTOR_ERROR_RANGE,
        healthy->watch.n_working > 0
            ? _ ("the fault names a follower, but no node follows the leader")
            : _ ("this cluster has no lasting leader even without a fault; check its size, timeouts and latency"));
}

void
elector_forecast_run_clear (ElectorForecastRun *self)
{
  elector_forecast_branch_clear (&self->healthy);
  g_clear_object (&self->scenario);
  g_clear_error (&self->error);
}

/* Returns the node so many places after the first follower, or ELECTOR_NO_NODE. */
static ElectorNodeId
find_follower (const ElectorForecastRun *self, guint place)
{
  const ElectorWorld *world = &self->healthy.world;

  for (guint node = MAX (elector_world_find_roles (world).follower, 1); node <= world->config.n_nodes; node++)
    if (node != self->leader && elector_status_is_up (&world->nodes[node - 1].status)
        && !elector_config_is_server (&world->config, node) && place-- == 0)
      return (ElectorNodeId) node;
  return ELECTOR_NO_NODE;
}

/* Each fault on a follower takes another one, in the order of their texts. Faults on a follower's link share the next,
 * or else the last. So the order in which they are given does not matter. */
static ElectorNodeId
choose_follower (const ElectorForecastRun *self, const ElectorFault *faults, guint n_faults, const ElectorFault *fault)
{
  gboolean is_on_link = fault->peer != ELECTOR_NO_NODE;
  guint place = 0;

  for (const ElectorFault *other = faults; other < faults + n_faults; other++)
    {
      ElectorTime order = g_strcmp0 (other->text, fault->text);

      order = order != 0 ? order : other->duration - fault->duration;
      place += (other->roles & ELECTOR_FAULT_ON_FOLLOWER) != 0 && other->peer == ELECTOR_NO_NODE
               && (is_on_link || order < 0 || (order == 0 && other < fault));
    }
  return find_follower (self, place - (is_on_link && find_follower (self, place) == ELECTOR_NO_NODE));
}

/* The faults strike together, so their roles are those of the healthy cluster. */
GArray *
elector_forecast_run_bind (ElectorForecastRun *self, const ElectorFault *faults, guint n_faults)
{
  const ElectorWorld *world = &self->healthy.world;
  ElectorRoles roles = { elector_forecast_run_get_member (self, self->leader) };
  GArray *bound = g_array_new (FALSE, FALSE, sizeof (ElectorFault));

  for (guint i = 0; i < n_faults; i++)
    {
      ElectorFault fault = faults[i];

      fault.time = world->time;
      if ((fault.roles & ELECTOR_FAULT_ON_FOLLOWER) != 0)
        roles.follower = elector_forecast_run_get_member (self, choose_follower (self, faults, n_faults, &faults[i]));
      if (!elector_fault_has_holders (&fault, roles) && self->error == NULL)
        elector_refuse (&self->error, ELECTOR_ERROR_RANGE, _ ("the faults name more followers than there are"));
      if (elector_fault_bind (&fault, elector_scenario_get_config (self->forecast->scenario), roles))
        g_array_append_val (bound, fault);
    }
  return bound;
}

ElectorScenario *
elector_forecast_run_export (const ElectorForecastRun *self, const GArray *faults, ElectorTime until, const char *title)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->scenario)->preset;
  ElectorFault loss = get_deferred_loss (self->forecast);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, self->scenario);
  loss.time = self->healthy.world.time;
  if (loss.per_million > 0)
    g_array_append_val (parts.faults, loss);
  for (guint i = 0; i < faults->len; i++)
    {
      ElectorFault fault = g_array_index (faults, ElectorFault, i);

      fault.time = self->healthy.world.time;
      g_array_append_val (parts.faults, fault);
    }
  parts.until = MIN (until, ELECTOR_MAX_DURATION);
  g_free (parts.tag);
  parts.tag = g_strdup ("experiment");
  g_free (parts.title);
  parts.title = g_strdup_printf ("%s: %s", _ (preset != NULL ? preset->title : parts.config.protocol->name), title);
  return elector_scenario_new (&parts);
}
