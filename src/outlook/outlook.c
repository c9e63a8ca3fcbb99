/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/outlook.h"

#include "core/lease.h"
#include "outlook/needs.h"
#include "outlook/remedy.h"
#include "outlook/wording.h"
#include "script/script.h"

#include <string.h>

static ElectorOutlook *
outlook_new (void)
{
  ElectorOutlook *self = g_new0 (ElectorOutlook, 1);

  self->state = self->destination = ELECTOR_OUTLOOK_UNKNOWN;
  self->remedy = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  self->expires = ELECTOR_NEVER;
  return self;
}

void
elector_outlook_free (ElectorOutlook *self)
{
  g_array_unref (self->remedy);
  g_free (self->text);
  g_free (self->detail);
  g_free (self);
}

const char *
elector_outlook_state_to_id (ElectorOutlookState state)
{
  static const char *const ids[ELECTOR_N_OUTLOOK_STATES] = { "working",  "split",   "stuck",
                                                             "electing", "unknown", "unstable" };

  return ids[state];
}

/* --- The state --- */

static gboolean
has_stopped_node (const ElectorWorld *world)
{
  for (guint i = 0; i < world->config.n_nodes; i++)
    if (world->nodes[i].status.failed)
      return TRUE;
  return FALSE;
}

static void
find_present_writers (const ElectorFindings *self, ElectorAllowance *allowance)
{
  g_auto (ElectorOutlookTrial) now = { 0 };

  elector_trial_init (&now, self->world, &self->measurement->links, 0, allowance);
  if (!elector_trial_find_writers (&now, &self->outlook->writers))
    self->outlook->writers = (ElectorNodeSet) { 0 };
  /* A cluster does not work during a long stall of its leader. But neither is it stuck, if that leader writes again.
   * A split brain goes on through the stalls of its leaders. */
  for (guint node = 1; node <= self->world->config.n_nodes && self->measurement->writers.n == 1; node++)
    if (elector_world_is_stalled_long (self->world, node))
      elector_node_set_remove (&self->outlook->writers, node);
  /* The probe repeats its write, so it also finds a leader that refuses writes until its ISR has grown. */
  for (guint node = 1; node <= self->world->config.n_nodes; node++)
    if (elector_replica_refuses (&self->measurement->topology, node))
      elector_node_set_remove (&self->outlook->writers, node);
}

/* Whether the one leader that writes now has what it needs, and goes on for a while: for a timeout, or until the node
 * that deposes it takes over without a gap. */
static gboolean
keeps_working (ElectorFindings *self)
{
  const ElectorOutlookMeasurement *measurement = self->measurement;
  const ElectorLeaderChange *next = &measurement->first;
  ElectorTime timeout = elector_config_get_leader_timeout (&self->world->config);
  ElectorNodeId leader = elector_node_set_get_first (&self->outlook->writers);

  if (self->outlook->writers.n != 1 || !elector_need_is_met_for (&measurement->topology, leader))
    return FALSE;
  if (elector_config_has_controller (&self->world->config))
    {
      self->is_takeover = elector_leader_change_is_planned (next, leader);
      return self->is_takeover || next->ended > self->world->time + timeout;
    }
  if (next->leader != leader)
    return FALSE;
  self->is_takeover = next->successor == next->challenger && next->successor != leader
                      && next->ended - next->began < timeout / 2 && measurement->links.loss == 0
                      && elector_node_set_has (&measurement->writers, next->successor)
                      && elector_topology_connects (&measurement->topology, leader, next->successor);
  return self->is_takeover || next->began > self->world->time + timeout;
}

/* The destination is reached if the same leaders can write now. An old leader that has yet to step down does not
 * matter; a leader that is about to be deposed does, even if it is elected again. */
static void
find_state (ElectorFindings *self, ElectorAllowance *allowance)
{
  const ElectorOutlookMeasurement *measurement = self->measurement;
  ElectorOutlook *outlook = self->outlook;

  outlook->state = outlook->destination = measurement->destination;
  if (outlook->state == ELECTOR_OUTLOOK_UNSTABLE || measurement->failure != ELECTOR_OUTLOOK_FAILURE_NONE)
    return;
  if (outlook->state != ELECTOR_OUTLOOK_UNKNOWN && !measurement->has_changes && measurement->stalls.duration == 0
      && measurement->replicas_change == 0 && (!measurement->is_random || measurement->horizon != 0))
    {
      outlook->writers = measurement->writers;
      return;
    }
  find_present_writers (self, allowance);
  if (measurement->overlap.nodes.n > 0 && measurement->overlap.ended != ELECTOR_NEVER)
    outlook->state = ELECTOR_OUTLOOK_ELECTING;
  if (outlook->state == ELECTOR_OUTLOOK_UNKNOWN || (outlook->state == ELECTOR_OUTLOOK_WORKING && keeps_working (self)))
    return;
  if (measurement->changes_soon || memcmp (&outlook->writers, &measurement->writers, sizeof outlook->writers) != 0)
    outlook->state = ELECTOR_OUTLOOK_ELECTING;
}

/* Whether only one of several replicas stays in sync. */
static gboolean
lacks_copies (const ElectorOutlookMeasurement *measurement)
{
  return elector_outlook_measurement_count_copies (measurement) == 1 && measurement->topology.config->n_nodes > 2;
}

/* A cluster that works in the end deserves a warning if it takes long to elect a leader, cannot replace it, has several
 * on the way, lacks copies, or has followers that keep timing out. */
static gboolean
is_impaired (const ElectorOutlookMeasurement *measurement)
{
  return measurement->destination == ELECTOR_OUTLOOK_WORKING
         && (measurement->is_slow || !elector_need_is_met (elector_outlook_measurement_get_settled (measurement))
             || lacks_copies (measurement) || measurement->overlap.nodes.n > 0 || measurement->is_restless);
}

/* Whether the run has already shown what the measurement predicts: since the last fault, the leader has changed twice,
 * or followers have timed out twice. The run is repeated to find out. Writes and reads do not count as faults. */
static gboolean
has_happened (const ElectorFindings *self, const ElectorOutlookRequest *request, GCancellable *cancellable)
{
  ElectorAllowance allowance = elector_allowance_make (request->config, cancellable);
  gboolean is_unstable = self->outlook->state == ELECTOR_OUTLOOK_UNSTABLE;
  g_auto (ElectorOutlookTrial) past = { 0 };
  guint n_faults = 0;
  ElectorWorld world;
  guint enough = 0;

  for (guint i = 0; i < request->n_faults && request->faults[i].time <= request->time; i++)
    if (!elector_fault_kind_is_request (request->faults[i].kind))
      n_faults = i + 1;
  elector_outlook_request_begin (request, request->config, &world);
  while (elector_world_expects_faults (&world, n_faults, request->time)
         && elector_allowance_step (&allowance, &world, request->time))
    ;
  elector_trial_init (&past, &world, &self->measurement->links, 0, &allowance);
  elector_world_schedule (&past.world, request->faults, request->n_faults);
  elector_world_clear (&world);
  /* The election that fills a vacancy is no change. */
  enough = 2 + (is_unstable && past.leaders.n == 0);
  while ((is_unstable ? past.n_elected : past.n_suspicions) < enough)
    if (!elector_allowance_step (&allowance, &past.world, request->time))
      return FALSE;
  return TRUE;
}

/* Repeats the run until a node leads, and returns whether one has. */
static gboolean
has_had_leader (const ElectorOutlookRequest *request, GCancellable *cancellable)
{
  ElectorAllowance allowance = elector_allowance_make (request->config, cancellable);
  gboolean found = FALSE;
  ElectorTopology topology;
  ElectorWorld world;

  elector_outlook_request_begin (request, request->config, &world);
  topology = elector_world_get_topology (&world);
  while (!found && elector_allowance_step (&allowance, &world, request->time))
    found = elector_topology_find_first_leader (&topology) != ELECTOR_NO_NODE;
  elector_world_clear (&world);
  return found;
}

/* Time alone outdates a state that is on its way elsewhere, a forecast, and what is said of nodes that have yet to
 * notice a fault. */
static ElectorTime
find_expiry (const ElectorFindings *self)
{
  const ElectorOutlookMeasurement *measurement = self->measurement;
  const ElectorWorld *world = self->world;
  ElectorTime timeout = elector_config_get_leader_timeout (&world->config);
  ElectorTime busy_until = elector_world_get_busy_until (world);
  ElectorOutlookState state = self->outlook->state;

  if (state == ELECTOR_OUTLOOK_STUCK && measurement->proof == ELECTOR_PROOF_IDLE && busy_until != 0)
    return MAX (busy_until, world->time + 1);
  /* The wait for a lease is over shortly before the next holder comes. */
  if (self->has_had_holder && measurement->first.leader == ELECTOR_NO_NODE && measurement->first.ended > world->time)
    return MAX (measurement->first.ended - timeout / 8, world->time + timeout / 8);
  if (state == ELECTOR_OUTLOOK_ELECTING || state == ELECTOR_OUTLOOK_UNKNOWN)
    return measurement->failure != ELECTOR_OUTLOOK_FAILURE_NONE ? ELECTOR_NEVER : world->time + 5 * timeout;
  if (self->is_forecast && state == ELECTOR_OUTLOOK_UNSTABLE)
    return MAX (measurement->first.ended,
                world->time + MAX (timeout, measurement->first.ended == 0 ? measurement->change_interval / 4 : 0));
  if (self->is_forecast)
    return world->time + timeout / 4;
  if (measurement->horizon != 0)
    return (world->time + measurement->horizon) / 2;
  if (state != ELECTOR_OUTLOOK_WORKING)
    return ELECTOR_NEVER;
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_node_set_has (&measurement->leaderless, node) && world->nodes[node - 1].status.leader != ELECTOR_NO_NODE
        && elector_node_set_has (&self->outlook->writers, world->nodes[node - 1].status.leader))
      return world->time + timeout / 2;
  if (!self->is_takeover && elector_node_set_has (&self->outlook->writers, measurement->first.leader))
    return MAX (measurement->first.began - timeout, world->time + 1);
  return ELECTOR_NEVER;
}

/* What is said of replicas holds until a node's view of them changes. If a follower is missing, any write can do that.
 */
static ElectorTime
find_replica_expiry (const ElectorFindings *self)
{
  const ElectorTopology *topology = &self->measurement->topology;
  ElectorTime change = self->measurement->replicas_change;
  ElectorTime expiry = change != 0 ? MAX (change, self->world->time + 1) : ELECTOR_NEVER;

  if (!elector_config_has_controller (topology->config) || self->outlook->state == ELECTOR_OUTLOOK_UNSTABLE)
    return ELECTOR_NEVER;
  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (elector_topology_leads (topology, node) && elector_replica_is_heard (topology, node)
        && elector_replicas_list_missing (topology, node).n > 0)
      return MIN (expiry, self->world->time + elector_config_get_leader_timeout (topology->config) / 2);
  return expiry;
}

/* --- Remedies --- */

static void
report_state (const ElectorFindings *self, ElectorOutlookFunc progress, gpointer user_data)
{
  ElectorFindings findings = *self;

  findings.outlook = g_memdup2 (self->outlook, sizeof *self->outlook);
  findings.outlook->remedy = g_array_copy (self->outlook->remedy);
  findings.outlook->is_preliminary = TRUE;
  elector_findings_write (&findings);
  progress (findings.outlook, user_data);
}

/* A remedy for an overlap prevents it, or cuts a quarter off one that has begun. */
static ElectorTime
get_max_overlap (const ElectorFindings *self)
{
  const ElectorOverlap *overlap = &self->measurement->overlap;

  if (overlap->nodes.n == 0)
    return ELECTOR_NEVER;
  return overlap->began > self->world->time ? 0 : (overlap->ended - overlap->began) / 4 * 3;
}

/* Undoing faults may take half of the allowance, and the settings get the rest. */
static void
find_remedies (ElectorFindings *self, const ElectorOutlookRequest *request, GCancellable *cancellable)
{
  ElectorOutlook *outlook = self->outlook;
  ElectorAllowance allowance = elector_allowance_make (request->config, cancellable);
  gint64 reserve = allowance.n_events;
  ElectorCureGoal goal = { get_max_overlap (self), lacks_copies (self->measurement) ? 2 : 0 };

  g_array_unref (outlook->remedy);
  outlook->remedy = elector_remedy_find (self->world, request->network->delay, goal, &allowance);
  self->slow_link = elector_remedy_find_link (self->world, outlook->remedy, ELECTOR_FAULT_DELAY, goal, &allowance);
  self->lossy_link = elector_remedy_find_link (self->world, outlook->remedy, elector_remedy_get_loss (outlook->remedy),
                                               goal, &allowance);
  allowance.n_events = MAX (allowance.n_events, 0) + reserve;
  outlook->settings = elector_settings_find (request, self->measurement, goal.min_copies, &allowance);
  self->n_lost_by_settings = elector_settings_count_lost_writes (&outlook->settings, request, cancellable);
  /* Any fault can shift the timers of nodes that split every vote, and that would only hide the bug. */
  if (self->measurement->rivals.n > 0 && self->measurement->proof == ELECTOR_PROOF_REPEATS
      && outlook->settings.config.protocol != NULL && !elector_remedy_has (outlook->remedy, ELECTOR_FAULT_HEAL))
    g_array_set_size (outlook->remedy, 0);
}

/* --- The outlook --- */

static gboolean
has_hung (ElectorScript *stand_in)
{
  g_autoptr (GError) failure = stand_in != NULL ? elector_script_dup_failure (stand_in) : NULL;

  return g_error_matches (failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT);
}

static void
look_ahead (ElectorFindings *self, const ElectorOutlookRequest *request, ElectorOutlookFunc progress,
            gpointer user_data, GCancellable *cancellable)
{
  ElectorOutlook *outlook = self->outlook;
  ElectorAllowance allowance = elector_allowance_make (request->config, cancellable);
  ElectorOutlookMeasurement measurement = { 0 };

  self->measurement = &measurement;
  elector_outlook_measurement_init (&measurement, self->world, &allowance);
  self->omits_rate = request->omits_rate;
  self->has_wrong_result = request->has_wrong_result;
  self->has_hung = has_hung (allowance.script);
  /* The present is worth a look even if the future has taken the whole allowance. */
  allowance.n_events = MAX (allowance.n_events, elector_allowance_make (request->config, NULL).n_events / 16);
  find_state (self, &allowance);
  outlook->is_impaired = is_impaired (&measurement);
  self->is_forecast = (outlook->state == ELECTOR_OUTLOOK_UNSTABLE || (outlook->is_impaired && measurement.is_restless))
                      && !has_happened (self, request, cancellable);
  self->has_had_holder = outlook->state == ELECTOR_OUTLOOK_ELECTING
                         && elector_protocol_get_selection (request->config->protocol) == ELECTOR_SELECTION_LOCK
                         && has_had_leader (request, cancellable);
  outlook->expires = MIN (find_expiry (self), find_replica_expiry (self));
  outlook->is_preliminary = request->skips_remedies;
  if (!request->skips_remedies && (outlook->destination != ELECTOR_OUTLOOK_WORKING || outlook->is_impaired)
      && measurement.failure == ELECTOR_OUTLOOK_FAILURE_NONE)
    {
      if (progress != NULL && measurement.is_random)
        report_state (self, progress, user_data);
      find_remedies (self, request, cancellable);
    }
  elector_findings_write (self);
  self->measurement = NULL;
}

static ElectorOutlook *
make_outlook (const ElectorOutlookRequest *request, ElectorOutlookFunc progress, gpointer user_data,
              GCancellable *cancellable)
{
  ElectorFindings findings = { request->world, .outlook = outlook_new () };
  ElectorWorld rebuilt;

  if (request->world == NULL)
    {
      elector_outlook_request_begin (request, request->config, &rebuilt);
      while (rebuilt.n_events < request->n_events && !g_cancellable_is_cancelled (cancellable)
             && elector_world_step (&rebuilt, request->time))
        ;
      elector_world_set_time (&rebuilt, request->time);
      findings.world = &rebuilt;
    }
  if (findings.world->is_held || has_stopped_node (findings.world))
    elector_findings_write (&findings);
  else
    look_ahead (&findings, request, progress, user_data, cancellable);
  /* Settings that make the cluster work come first. */
  if (request->has_wrong_read && !request->skips_remedies && findings.outlook->settings.config.protocol == NULL)
    findings.outlook->settings = elector_settings_find_for_reads (request, findings.world->n_events, cancellable);
  if (request->world == NULL)
    elector_world_clear (&rebuilt);
  return findings.outlook;
}

/* The trials of a user's program run in its stand-in, unless the caller has borrowed that already. */
ElectorOutlook *
elector_outlook_new (const ElectorOutlookRequest *request, ElectorOutlookFunc progress, gpointer user_data,
                     GCancellable *cancellable)
{
  ElectorScript *script = request->config->protocol->script;
  ElectorOutlookRequest own = *request;
  ElectorConfig config = *request->config;
  ElectorOutlook *outlook = NULL;

  if (script == NULL || elector_script_is_stand_in (script))
    return make_outlook (request, progress, user_data, cancellable);
  config.protocol = elector_script_get_protocol (elector_script_begin_trials (script, cancellable));
  own.config = &config;
  outlook = make_outlook (&own, progress, user_data, cancellable);
  if (outlook->settings.config.protocol != NULL)
    outlook->settings.config.protocol = request->config->protocol;
  elector_script_end_trials (script);
  return outlook;
}
