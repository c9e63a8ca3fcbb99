/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/leadership.h"
#include "sim/world-moves.h"
#include "sim/world-private.h"

#include <string.h>

/* Takes a node down. record is its CRASH. */
void
elector_world_crash (ElectorWorld *self, ElectorRecord *record)
{
  ElectorNodeId node = record->node;
  guint32 cause = elector_world_change_status (self, record);

  for (guint i = 0; i < self->config.protocol->timers.length; i++)
    self->nodes[node - 1].deadlines[i] = ELECTOR_NEVER;
  self->nodes[node - 1].wake_time = ELECTOR_NEVER;
  self->nodes[node - 1].wake_order = 0;
  elector_world_note_role (self, node, ELECTOR_ROLE_FOLLOWER, cause);
  elector_protocol_forget (self->config.protocol, elector_world_get_state (self, node), self->config.n_nodes);
  elector_world_release_held (self, node);
  elector_world_drop_stalled (self, node);
}

/* Lets a paused node go on. record is its RESUME. */
void
elector_world_resume (ElectorWorld *self, ElectorRecord *record)
{
  elector_world_change_status (self, record);
  elector_world_release_held (self, record->node);
  elector_world_ensure_wake (self, record->node);
}

/* A pause replaces a stall that is in progress, so that the node stays paused. Both records are one event. */
static void
pause_node (ElectorWorld *self, ElectorNodeId node)
{
  ElectorRecord record = { .kind = ELECTOR_RECORD_PAUSE, .node = node };

  if (self->nodes[node - 1].status.is_stalled)
    {
      guint32 cause = elector_world_change_status (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_RESUME, .node = node });

      record.cause = MAX (cause, 1);
    }
  elector_world_change_status (self, &record);
}

/* A leader gives a transfer up after an election timeout. A shorter stall only delays the transfer, as a lost packet of
 * the model's own transfer does. */
static gboolean
blocks_transfer (const ElectorWorld *self, ElectorNodeId from, ElectorNodeId to)
{
  return !elector_network_can_deliver (&self->network, from, to)
         || elector_world_is_link_stalled (self, from, to, elector_config_get_leader_timeout (&self->config));
}

/* Whether a follower does not answer its leader, although their connection may still seem to be open. */
static gboolean
is_silent (const ElectorWorld *self, ElectorNodeId follower, ElectorNodeId leader)
{
  ElectorCondition condition = elector_world_get_condition (self, follower);

  if (condition == ELECTOR_CONDITION_CRASHED)
    return self->time < self->nodes[follower - 1].seems_up_until;
  return condition == ELECTOR_CONDITION_PAUSED || blocks_transfer (self, leader, follower)
         || blocks_transfer (self, follower, leader);
}

/* Follows each fault, because one that strikes together with the shutdown may come after it in the list. */
static void
note_silent_followers (ElectorWorld *self)
{
  if (self->stopped_leader == ELECTOR_NO_NODE || self->stopped_time != self->time)
    return;
  for (ElectorNodeId node = 1; node <= self->config.n_nodes; node++)
    if (node != self->stopped_leader && is_silent (self, node, self->stopped_leader))
      self->uncertain_until[ELECTOR_UNCERTAIN_TRANSFER] = self->time;
}

/* Returns a bit for each ElectorUncertainty that has held at some time from since on. */
guint
elector_world_list_uncertainties (const ElectorWorld *self, ElectorTime since)
{
  guint found = 0;

  for (guint i = 0; i < ELECTOR_N_UNCERTAINTIES; i++)
    if (self->uncertain_until[i] >= since)
      found |= 1u << i;
  return found;
}

/* A leader without a majority is replaced whatever it does as it stops. */
static gboolean
is_working_leader (const ElectorWorld *self, ElectorNodeId node)
{
  ElectorTopology topology = elector_world_get_topology (self);

  return elector_topology_can_commit (&topology, node);
}

/* A crash is the loss of a host, which its peers notice only by a timeout. The connections of a process that is killed
 * or shut down close at once. */
static void
crash (ElectorWorld *self, ElectorNodeId node, gboolean kills)
{
  if (!kills)
    self->nodes[node - 1].seems_up_until = self->time + self->network.config.connection_timeout;
  elector_world_crash (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = node });
}

/* Lets a node take a last step, if its protocol has one, and then takes it down. Both are one event. */
static void
shut_down (ElectorWorld *self, ElectorNodeId node, gboolean kills)
{
  ElectorRecord head = { .kind = ELECTOR_RECORD_SHUTDOWN, .node = node, .code = kills ? ELECTOR_RECORD_KILLED : 0 };
  guint32 cause = elector_world_emit (self, &head);
  ElectorRecord record = { .kind = ELECTOR_RECORD_CRASH,
                           .node = node,
                           .code = ELECTOR_RECORD_GRACEFUL,
                           .cause = cause };

  if (elector_config_handles_shutdown (&self->config) && is_working_leader (self, node))
    {
      self->stopped_leader = node;
      self->stopped_time = self->time;
      note_silent_followers (self); /* The crash below empties its stalled links. */
    }
  if (elector_config_handles_shutdown (&self->config))
    elector_world_run_step (self, &(ElectorInput) { .kind = ELECTOR_INPUT_SHUTDOWN, .node = node }, cause);
  if (self->error == NULL && elector_world_get_condition (self, node) != ELECTOR_CONDITION_CRASHED)
    elector_world_crash (self, &record);
}

/* Lets a timer run out before its time. Returns FALSE when it is not running. */
static gboolean
fire_timer (ElectorWorld *self, ElectorNodeId id, guint timer)
{
  ElectorWorldNode *node = &self->nodes[id - 1];
  guint32 cause;

  if (!elector_status_is_up (&node->status) || node->deadlines[timer] == ELECTOR_NEVER)
    return FALSE;
  node->clock_lead += elector_clock_to_local (MAX (node->deadlines[timer] - self->time, 0), node->clock_rate);
  node->deadlines[timer] = ELECTOR_NEVER;
  cause = elector_world_emit (self,
                              &(ElectorRecord) { .kind = ELECTOR_RECORD_FIRE, .detail = (guint8) timer, .node = id });
  elector_world_run_step (self, &(ElectorInput) { .kind = ELECTOR_INPUT_TIMER, .node = id, .timer = timer }, cause);
  return TRUE;
}

static gboolean
fire (ElectorWorld *self, const ElectorFault *fault)
{
  int timer = elector_fault_find_timer (self->config.protocol, fault->word);

  return timer >= 0 && fire_timer (self, fault->node, (guint) timer);
}

gboolean
elector_world_fire (ElectorWorld *self, ElectorNodeId node, guint timer)
{
  if (self->error != NULL || !fire_timer (self, node, timer))
    return FALSE;
  self->n_events++;
  return TRUE;
}

/* Asks every node that leads to hand over, or to stay if it is the target itself: one event, as for the directions of
 * a link. */
static gboolean
transfer (ElectorWorld *self, const ElectorFault *fault)
{
  guint32 cause = 0;
  gboolean asked = FALSE;

  for (guint i = 1; i <= self->config.n_nodes && self->config.protocol->can_transfer && self->error == NULL; i++)
    {
      ElectorInput input = { .kind = ELECTOR_INPUT_TRANSFER, .node = (ElectorNodeId) i, .target = fault->node };

      if (!elector_status_leads (&self->nodes[i - 1].status))
        continue;
      cause = elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_TRANSFER,
                                                           .node = input.node,
                                                           .peer = fault->node,
                                                           .cause = cause });
      elector_world_run_step (self, &input, cause);
      asked = TRUE;
    }
  return asked;
}

/* What can be done to a node depends on its condition. */
static gboolean
apply_to_node (ElectorWorld *self, const ElectorFault *fault)
{
  static const guint8 fitting[ELECTOR_N_FAULTS] = {
    [ELECTOR_FAULT_CRASH] = 1 << ELECTOR_CONDITION_UP | 1 << ELECTOR_CONDITION_PAUSED,
    [ELECTOR_FAULT_RECOVER] = 1 << ELECTOR_CONDITION_CRASHED,
    [ELECTOR_FAULT_PAUSE] = 1 << ELECTOR_CONDITION_UP,
    [ELECTOR_FAULT_RESUME] = 1 << ELECTOR_CONDITION_PAUSED,
    [ELECTOR_FAULT_CAMPAIGN] = 1 << ELECTOR_CONDITION_UP,
    [ELECTOR_FAULT_SHUTDOWN] = 1 << ELECTOR_CONDITION_UP,
  };
  ElectorNodeId node = fault->node;
  ElectorFaultKind kind = fault->kills ? elector_fault_kind_for_kill (self->config.protocol) : fault->kind;

  /* A paused process cannot shut down, but it can be killed. */
  if ((fitting[fault->kills ? ELECTOR_FAULT_CRASH : kind] >> elector_world_get_condition (self, node) & 1) == 0
      && (kind != ELECTOR_FAULT_PAUSE || !self->nodes[node - 1].status.is_stalled))
    return FALSE;
  self->nodes[node - 1].seems_up_until = 0;
  self->nodes[node - 1].is_killed = (guint8) fault->kills;
  self->nodes[node - 1].is_shut_down = kind == ELECTOR_FAULT_SHUTDOWN;
  if (kind == ELECTOR_FAULT_CRASH)
    crash (self, node, fault->kills);
  else if (kind == ELECTOR_FAULT_SHUTDOWN)
    shut_down (self, node, fault->kills);
  else if (kind == ELECTOR_FAULT_RECOVER)
    elector_world_happen (self, ELECTOR_RECORD_RECOVER, ELECTOR_INPUT_RECOVER, node);
  else if (kind == ELECTOR_FAULT_CAMPAIGN)
    elector_world_happen (self, ELECTOR_RECORD_CAMPAIGN, ELECTOR_INPUT_CAMPAIGN, node);
  else if (kind == ELECTOR_FAULT_PAUSE)
    pause_node (self, node);
  else
    elector_world_resume (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_RESUME, .node = node });
  return TRUE;
}

/* What happens to one direction of a link. If to is 0, it happens to all links of from, and if that is 0 too, to all
 * links. Returns FALSE when that changes nothing. */
static gboolean
apply_to_direction (ElectorWorld *self, const ElectorFault *fault, ElectorNodeId from, ElectorNodeId to,
                    guint32 *cause)
{
  static const guint8 kinds[ELECTOR_N_FAULTS] = {
    [ELECTOR_FAULT_CUT] = ELECTOR_RECORD_CUT,     [ELECTOR_FAULT_RESTORE] = ELECTOR_RECORD_RESTORE,
    [ELECTOR_FAULT_DELAY] = ELECTOR_RECORD_DELAY, [ELECTOR_FAULT_DUPLICATE] = ELECTOR_RECORD_DUPLICATION,
    [ELECTOR_FAULT_LOSS] = ELECTOR_RECORD_LOSS,   [ELECTOR_FAULT_HEAL] = ELECTOR_RECORD_HEAL,
    [ELECTOR_FAULT_PACKET_LOSS] = ELECTOR_RECORD_PACKET_LOSS,
  };
  gboolean is_delay = fault->kind == ELECTOR_FAULT_DELAY;
  ElectorRecord record = { .kind = kinds[fault->kind],
                           .node = from,
                           .peer = to,
                           .a = is_delay ? (guint32) fault->delay.low : fault->per_million,
                           .b = (guint32) fault->delay.high,
                           .cause = *cause };

  if (!elector_network_fold (&self->network, &record))
    return FALSE;
  *cause = elector_world_emit (self, &record);
  return TRUE;
}

/* What is done to both directions is one event: the second has the first as its cause. */
static gboolean
apply_to_link (ElectorWorld *self, const ElectorFault *fault)
{
  guint32 cause = 0;
  gboolean changed = apply_to_direction (self, fault, fault->node, fault->peer, &cause);

  if (!fault->one_way && fault->peer != ELECTOR_NO_NODE)
    changed |= apply_to_direction (self, fault, fault->peer, fault->node, &cause);
  if (changed && fault->kind == ELECTOR_FAULT_PACKET_LOSS && self->nodes != NULL)
    {
      elector_world_order_links (self);
      elector_world_update_retransmissions (self);
    }
  return changed;
}

static gboolean
partition (ElectorWorld *self, const ElectorFault *fault)
{
  guint16 before[ELECTOR_MAX_NODES], after[ELECTOR_MAX_NODES], n_groups = 0;
  guint n = self->config.n_nodes;
  guint32 cause;

  elector_groups_number (self->network.groups, n, before);
  elector_groups_number (fault->groups, n, after);
  if (memcmp (before, after, n * sizeof *after) == 0)
    return FALSE;
  for (guint i = 0; i < n; i++)
    n_groups = MAX (n_groups, after[i]);
  cause = elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_PARTITION, .a = n_groups });
  for (guint i = 0; i < n; i++)
    {
      ElectorRecord record = { .kind = ELECTOR_RECORD_GROUP,
                               .node = (ElectorNodeId) (i + 1),
                               .a = fault->groups[i],
                               .cause = cause };

      elector_network_fold (&self->network, &record);
      elector_world_emit (self, &record);
    }
  return TRUE;
}

static gboolean
hold (ElectorWorld *self, const ElectorFault *fault)
{
  if (self->is_held == fault->on)
    return FALSE;
  self->is_held = fault->on;
  elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_HOLD, .a = self->is_held });
  return TRUE;
}

/* A clock keeps its rate through a crash. */
static gboolean
set_clock (ElectorWorld *self, const ElectorFault *fault)
{
  ElectorWorldNode *node = &self->nodes[fault->node - 1];

  if (elector_clock_get_rate (node->clock_rate) == fault->per_million)
    return FALSE;
  node->clock_lead = elector_world_read_clock (self, fault->node) - self->time;
  node->clock_since = self->time;
  elector_clock_move_deadlines (node->deadlines, self->config.protocol->timers.length, self->time, node->clock_rate,
                                fault->per_million);
  node->clock_rate = fault->per_million != ELECTOR_PER_MILLION ? fault->per_million : 0;
  elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_CLOCK, .node = fault->node,
                                               .a = fault->per_million });
  elector_world_wake_sooner (self, fault->node);
  return TRUE;
}

typedef gboolean (*Applier) (ElectorWorld *, const ElectorFault *);

/* There is no default, so that the compiler reports a missing kind. */
static Applier
get_applier (ElectorFaultKind kind)
{
  switch (kind)
    {
    case ELECTOR_FAULT_CRASH: case ELECTOR_FAULT_RECOVER: case ELECTOR_FAULT_PAUSE: case ELECTOR_FAULT_RESUME:
    case ELECTOR_FAULT_CAMPAIGN: case ELECTOR_FAULT_SHUTDOWN:
      return apply_to_node;
    case ELECTOR_FAULT_CUT: case ELECTOR_FAULT_RESTORE: case ELECTOR_FAULT_HEAL: case ELECTOR_FAULT_LOSS:
    case ELECTOR_FAULT_DELAY: case ELECTOR_FAULT_DUPLICATE: case ELECTOR_FAULT_PACKET_LOSS:
      return apply_to_link;
    case ELECTOR_FAULT_MESSAGE_DROP: case ELECTOR_FAULT_MESSAGE_DELIVER: case ELECTOR_FAULT_MESSAGE_DUPLICATE:
    case ELECTOR_FAULT_MESSAGE_DELAY:
      return elector_world_apply_to_message;
    case ELECTOR_FAULT_WRITE: case ELECTOR_FAULT_WRITES: case ELECTOR_FAULT_READ: case ELECTOR_FAULT_READS:
    case ELECTOR_FAULT_FENCING:
      return elector_world_apply_to_client;
    case ELECTOR_FAULT_TRANSFER:
      return transfer;
    case ELECTOR_FAULT_FIRE:
      return fire;
    case ELECTOR_FAULT_PARTITION:
      return partition;
    case ELECTOR_FAULT_HOLD:
      return hold;
    case ELECTOR_FAULT_CLOCK:
      return set_clock;
    case ELECTOR_FAULT_STALL:
      return elector_world_set_stalls;
    case ELECTOR_FAULT_NONE:
      break;
    }
  g_assert_not_reached ();
}

/* elector_world_apply() for a fault that names nodes, has no duration, and is no isolation. */
gboolean
elector_world_apply_plain (ElectorWorld *self, const ElectorFault *fault, guint index)
{
  if (self->error != NULL)
    return FALSE;
  if (MAX (fault->node, fault->peer) > self->config.n_nodes || !get_applier (fault->kind) (self, fault))
    return FALSE;
  if (!elector_fault_kind_is_request (fault->kind))
    {
      self->elections = (ElectorElections) { .since = self->time };
      elector_world_update_connections (self);
      note_silent_followers (self);
    }
  self->applied = (ElectorAppliedFault) { self->applied.number + 1, index, *fault };
  self->applied.fault.time = self->time;
  self->applied.fault.n_events = self->last_event_time == self->time ? self->n_events : 0;
  self->n_events++;
  return TRUE;
}

/* Returns the plainest fault that makes the nodes take the same steps. A kill is a crash or a shutdown, and a shutdown
 * is a crash if the node takes no last step. That holds only for a node that is up, because a paused one ignores a
 * shutdown. */
static ElectorFault
simplify_stop (const ElectorWorld *self, const ElectorFault *fault)
{
  ElectorFault plain = *fault;
  gboolean is_stop = fault->kind == ELECTOR_FAULT_CRASH || fault->kind == ELECTOR_FAULT_SHUTDOWN;
  gboolean has_node = fault->roles == 0 && fault->node != ELECTOR_NO_NODE && fault->node <= self->config.n_nodes;

  if (!is_stop || !has_node || elector_world_get_condition (self, fault->node) != ELECTOR_CONDITION_UP)
    return plain;
  if (fault->kills)
    plain.kind = elector_fault_kind_for_kill (self->config.protocol);
  if (!elector_config_handles_shutdown (&self->config))
    plain.kind = ELECTOR_FAULT_CRASH;
  plain.kills = FALSE;
  return plain;
}

/* Whether two arrays of ElectorFault lead to the same steps and uncertainties if they strike now. The records of the
 * faults may differ, and so may the ElectorCause of an outage. */
gboolean
elector_world_faults_are_equivalent (const ElectorWorld *self, const GArray *faults, const GArray *others)
{
  /* A further shutdown can tell a crashed node from a killed one; see is_silent(). */
  gboolean is_last = faults->len == 1 && !elector_world_expects_faults (self, self->n_faults, ELECTOR_NEVER);

  if (faults->len != others->len)
    return FALSE;
  for (guint i = 0; i < faults->len; i++)
    {
      ElectorFault fault = g_array_index (faults, ElectorFault, i);
      ElectorFault other = g_array_index (others, ElectorFault, i);

      if (is_last)
        {
          fault = simplify_stop (self, &fault);
          other = simplify_stop (self, &other);
        }
      if (!elector_fault_equal (&fault, &other))
        return FALSE;
    }
  return TRUE;
}

/* Whether a fault would change a network; TRUE for one that is done to something else. */
gboolean
elector_network_would_change (const ElectorNetwork *self, const ElectorFault *fault)
{
  ElectorWorld world = { .config.n_nodes = self->n_nodes };
  ElectorFault plain = *fault;
  gboolean changed;

  if (fault->roles != 0 || (get_applier (fault->kind) != apply_to_link && fault->kind != ELECTOR_FAULT_PARTITION))
    return TRUE;
  elector_network_copy (&world.network, self);
  elector_fault_settle_isolation (&plain, self);
  changed = elector_world_apply_plain (&world, &plain, ELECTOR_NOT_LISTED);
  elector_network_clear (&world.network);
  return changed;
}
