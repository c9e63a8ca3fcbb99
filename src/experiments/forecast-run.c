/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/forecast-run.h"

#include "base/error.h"
#include "core/node-ids.h"
#include "core/stores.h"

#include <glib/gi18n-lib.h>

/* Of one failure or sweep in one run, with up to 19 nodes. Beyond that, it grows with the number of links. */
#define EVENTS_MAX 1000000

/* How often the moment of the fault is drawn again, at least, while the cluster is not ready. */
#define DRAWS_MIN 20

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
  const ElectorWorld *world = &self->world;

  return elector_status_find_agreed (&world->nodes[0].status, sizeof *world->nodes, world->config.n_nodes) == leader;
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
favor (ElectorScenarioParts *parts, const ElectorNodeSet *members, ElectorNodeId favorite)
{
  const ElectorProtocol *protocol = parts->config.protocol;
  ElectorFault fault = { .kind = ELECTOR_FAULT_CAMPAIGN, .node = favorite };

  if (elector_protocol_accepts_given (protocol, ELECTOR_GIVEN_ZXIDS))
    give_newest_zxid (&parts->config, favorite);
  else if (elector_config_get_need (&parts->config) == ELECTOR_NEED_SERVER)
    {
      fault = (ElectorFault) { .kind = ELECTOR_FAULT_PAUSE, .duration = 4 * parts->network.delay.high + 1 };
      for (fault.node = 1; fault.node <= parts->config.n_nodes; fault.node++)
        if (fault.node != favorite && elector_node_set_has (members, fault.node))
          g_array_append_val (parts->faults, fault);
    }
  else if (elector_config_get_need (&parts->config) == ELECTOR_NEED_MAJORITY && protocol->script == NULL)
    {
      if (parts->faults->len > 0 && g_array_index (parts->faults, ElectorFault, 0).kind == ELECTOR_FAULT_CAMPAIGN)
        g_array_remove_index (parts->faults, 0);
      g_array_prepend_val (parts->faults, fault);
    }
}

/* --- Runs --- */

static ElectorScenario *
make_scenario (const ElectorForecast *forecast, guint index)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, forecast->scenario);
  parts.seed += index;
  favor (&parts, &forecast->members, choose_leader (forecast, &parts.config, index));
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
  ElectorScenario *scenario = make_scenario (forecast, index);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorRange window = elector_forecast_get_window (scenario);
  ElectorForecastBranch *healthy = &self->healthy;
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  ElectorTime time = 0;

  *self = (ElectorForecastRun) { scenario, cancellable, .healthy.run = self, .max_events = forecast->max_events };
  elector_world_init (&healthy->world, config, elector_scenario_get_network (scenario),
                      elector_scenario_get_seed (scenario), NULL, NULL);
  healthy->world.is_strict = TRUE;
  elector_world_schedule (&healthy->world, faults, n_faults);
  elector_world_boot (&healthy->world);
  elector_rng_seed (&self->rng, healthy->world.seed, config->n_nodes + 1);
  for (guint i = 0; self->error == NULL && (i < DRAWS_MIN || time < forecast->limit); i++)
    {
      time += elector_rng_range (&self->rng, window);
      elector_forecast_branch_advance (healthy, time);
      elector_outage_watch_init (&healthy->watch, &healthy->world);
      if (self->error == NULL && is_ready (healthy, forecast->roles, i))
        {
          self->leader = healthy->watch.leader;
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

static ElectorNodeId
find_next_follower (const ElectorWorld *world, ElectorRoles roles)
{
  for (guint node = roles.follower + 1U; node <= world->config.n_nodes; node++)
    if (node != roles.leader && elector_status_is_up (&world->nodes[node - 1].status)
        && !elector_config_is_server (&world->config, node))
      return (ElectorNodeId) node;
  return ELECTOR_NO_NODE;
}

/* The faults strike together, so their roles are those of the healthy cluster. Each fault on a follower, other than on
 * one of its links, takes another one. */
GArray *
elector_forecast_run_bind (ElectorForecastRun *self, const ElectorFault *faults, guint n_faults)
{
  const ElectorWorld *world = &self->healthy.world;
  ElectorRoles roles = { self->leader, elector_world_find_roles (world).follower };
  GArray *bound = g_array_new (FALSE, FALSE, sizeof (ElectorFault));

  for (guint i = 0; i < n_faults; i++)
    {
      ElectorFault fault = faults[i];

      fault.time = world->time;
      if (!elector_fault_has_holders (&fault, roles) && self->error == NULL)
        elector_refuse (&self->error, ELECTOR_ERROR_RANGE, _ ("the faults name more followers than there are"));
      if (!elector_fault_bind (&fault, &world->config, roles))
        continue;
      g_array_append_val (bound, fault);
      if ((faults[i].roles & ELECTOR_FAULT_ON_FOLLOWER) != 0 && fault.peer == ELECTOR_NO_NODE)
        roles.follower = find_next_follower (world, roles);
    }
  return bound;
}

ElectorScenario *
elector_forecast_run_export (const ElectorForecastRun *self, const GArray *faults, ElectorTime until, const char *title)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (self->scenario)->preset;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, self->scenario);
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
