/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/outages.h"

#include "core/leadership.h"
#include "core/stores.h"

#include <glib/gi18n-lib.h>

#define KIND(name) (G_GUINT64_CONSTANT (1) << ELECTOR_RECORD_##name)
#define FAULT_KINDS (2 * KIND (HEAL) - KIND (CRASH)) /* from CRASH to HEAL */
#define LOSS_KINDS (KIND (LOSS) | KIND (PACKET_LOSS))

G_STATIC_ASSERT (ELECTOR_N_RECORDS <= 64);

void
elector_outage_watch_init (ElectorOutageWatch *self, const ElectorWorld *world)
{
  *self = (ElectorOutageWatch) { .failed = ELECTOR_NEVER,
                                 .returned = ELECTOR_NEVER,
                                 .elected = elector_world_find_roles (world).leader };
  elector_outage_watch_update (self, world);
}

void
elector_outage_watch_note (ElectorOutageWatch *self, const ElectorRecord *record)
{
  gboolean sets_loss = (LOSS_KINDS >> record->kind & 1) != 0;

  /* Only the beginning and the end of total loss change the topology. */
  if (sets_loss && record->a != ELECTOR_PER_MILLION && !self->has_total_loss)
    return;
  if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    self->elected = record->node;
  else if (record->kind == ELECTOR_RECORD_ROLE && (self->kinds & KIND (TERM)) == 0)
    return;
  self->is_disturbed |= elector_record_is_fault (record);
  self->is_dirty = TRUE;
}

/* --- Causes. They follow from the state, so that a fault which leaves the leader working is never blamed. --- */

static ElectorCause
classify_stop (const ElectorWorldNode *leader)
{
  if (leader->is_killed)
    return ELECTOR_CAUSE_LEADER_KILLED;
  return leader->is_shut_down ? ELECTOR_CAUSE_LEADER_STOPPED : ELECTOR_CAUSE_LEADER_LOST;
}

static gboolean
is_lossy (const ElectorNetwork *network, ElectorNodeId one, ElectorNodeId other)
{
  return elector_network_config_get_any_loss (elector_network_get_config (network, one, other)) > 0
         || elector_network_config_get_any_loss (elector_network_get_config (network, other, one)) > 0;
}

/* Returns the bits of ElectorCause for which another node can keep a running leader from working. */
static guint
list_causes_at (const ElectorWorld *world, const ElectorTopology *topology, ElectorNodeId leader, ElectorNodeId node)
{
  guint lost = 1u << ELECTOR_CAUSE_FOLLOWER_LOST;

  if (elector_config_is_server (&world->config, node))
    lost = 1u << ELECTOR_CAUSE_SERVER_LOST;
  if (!elector_topology_is_up (topology, node))
    return lost;
  /* The topology cannot tell whether a leader keeps its support under loss, so any loss may have cut it off. */
  if (is_lossy (&world->network, leader, node))
    return 1u << ELECTOR_CAUSE_LEADER_ISOLATED;
  if (elector_topology_connects (topology, leader, node))
    return 0;
  return elector_topology_supports (topology, leader) ? lost : 1u << ELECTOR_CAUSE_LEADER_ISOLATED;
}

/* Returns the bits of ElectorCause for a leader that has just failed, or ceased to work. */
static guint
list_causes (const ElectorWorld *world, const ElectorTopology *topology, ElectorNodeId leader)
{
  gboolean is_transferring = world->applied.fault.kind == ELECTOR_FAULT_TRANSFER && world->elections.n == 0;
  guint causes = 0;

  if (leader == ELECTOR_NO_NODE)
    return 0;
  if (!elector_topology_is_up (topology, leader))
    return 1u << classify_stop (&world->nodes[leader - 1]);
  if (is_transferring)
    return 1u << ELECTOR_CAUSE_LEADER_STOPPED;
  for (ElectorNodeId node = 1; node <= world->config.n_nodes; node++)
    if (node != leader)
      causes |= list_causes_at (world, topology, leader, node);
  return causes;
}

/* before is the watch as it was before this update. */
static void
follow_causes (ElectorOutageWatch *self, const ElectorOutageWatch *before, const ElectorWorld *world,
               const ElectorTopology *topology, ElectorWatchNews news)
{
  gboolean is_down = elector_outage_watch_is_down (self);
  gboolean has_begun = is_down && !elector_outage_watch_is_down (before);
  gboolean has_failed = (news & ELECTOR_WATCH_LEADER_FAILED) != 0;
  gboolean is_repaired = (news & ELECTOR_WATCH_OUTAGE_ENDED) != 0 && self->is_disturbed;

  if (has_failed)
    self->failure_causes = list_causes (world, topology, before->leader);
  if (has_begun)
    self->outage_causes = list_causes (world, topology, before->leader);
  else if (is_down && has_failed)
    self->outage_causes |= self->failure_causes;
  /* A leader that is back from a failure can still lose its role to a timer that the failure has let run out. */
  if (has_begun && self->outage_causes == 0 && before->failed != ELECTOR_NEVER)
    self->outage_causes = self->failure_causes;
  /* If the end of a fault lets the old leader work again, the outage owes nothing to how the cluster recovers. */
  if (is_repaired)
    self->outage_causes = 0;
}

ElectorCircumstances
elector_outage_watch_describe_outage (const ElectorOutageWatch *self, const ElectorWorld *world)
{
  guint uncertainties = elector_world_list_uncertainties (world, self->outage.low);

  /* An open outage has no length, so the only question is whether it would have ended. A transfer leaves no doubt about
   * that, because a real one can only take longer than the model's. */
  if (elector_outage_watch_is_down (self))
    return (ElectorCircumstances) { .uncertainties = uncertainties & ~(1u << ELECTOR_UNCERTAIN_TRANSFER) };
  return (ElectorCircumstances) { self->outage_causes, uncertainties };
}

ElectorCircumstances
elector_outage_watch_describe_failover (const ElectorOutageWatch *self, const ElectorWorld *world)
{
  return (ElectorCircumstances) { self->failure_causes,
                                  elector_world_list_uncertainties (world, world->time - self->failover) };
}

ElectorCircumstances
elector_outage_watch_describe_boot (const ElectorOutageWatch *self, const ElectorWorld *world)
{
  guint uncertainties = self->has_worked ? self->boot_uncertainties : elector_world_list_uncertainties (world, 0);

  return (ElectorCircumstances) { .uncertainties = uncertainties };
}

/* --- Following a run --- */

static void
watch (ElectorOutageWatch *self, const ElectorTopology *topology, ElectorNodeId leader)
{
  self->leader = leader;
  self->had_support = leader != ELECTOR_NO_NODE && elector_topology_supports (topology, leader);
  self->failed = self->returned = ELECTOR_NEVER;
}

static ElectorWatchNews
follow_leader (ElectorOutageWatch *self, const ElectorTopology *topology, ElectorTime now)
{
  gboolean leads = elector_topology_leads (topology, self->leader);
  gboolean is_supported = elector_topology_supports (topology, self->leader);
  gboolean is_away = !elector_topology_is_up (topology, self->leader) || (self->had_support && !is_supported);

  /* A timer may still run out between the leader's return and its next message. So the return cancels the failure only
   * once it has lasted as long as that did, or for a timeout; or when the next fault comes. */
  if (self->returned != ELECTOR_NEVER
      && (self->is_disturbed
          || now - self->returned
                 > MIN (self->returned - self->failed, elector_config_get_leader_timeout (topology->config))))
    self->failed = self->returned = ELECTOR_NEVER;
  self->had_support |= is_supported;
  if (self->failed != ELECTOR_NEVER)
    self->returned = leads && !is_away && !elector_topology_is_contested (topology, self->leader)
                         ? MIN (self->returned, now)
                         : ELECTOR_NEVER;
  else if (is_away)
    {
      self->failed = now;
      return ELECTOR_WATCH_LEADER_FAILED;
    }
  else if (!leads)
    watch (self, topology, ELECTOR_NO_NODE); /* It has yielded. */
  return 0;
}

/* The time until the first leader begins to work belongs to the boot, unless it never does. */
static ElectorWatchNews
follow_outage (ElectorOutageWatch *self, gboolean works, ElectorTime now)
{
  gboolean had_worked = self->has_worked;

  self->has_worked |= works;
  if (!works && !elector_outage_watch_is_down (self) && (had_worked || self->elected != ELECTOR_NO_NODE))
    self->outage = (ElectorRange) { now, ELECTOR_NEVER };
  if (!works || !elector_outage_watch_is_down (self))
    return 0;
  self->outage = had_worked ? (ElectorRange) { self->outage.low, now } : (ElectorRange) { 0 };
  return self->outage.high > self->outage.low ? ELECTOR_WATCH_OUTAGE_ENDED : 0;
}

ElectorWatchNews
elector_outage_watch_update (ElectorOutageWatch *self, const ElectorWorld *world)
{
  const ElectorOutageWatch before = *self;
  ElectorWatchNews news = 0;
  ElectorTopology topology = elector_world_get_topology (world);

  if (self->leader != ELECTOR_NO_NODE)
    news = follow_leader (self, &topology, world->time);
  if (self->elected != ELECTOR_NO_NODE && self->failed != ELECTOR_NEVER)
    {
      if (self->elected != self->leader)
        {
          self->failover = world->time - self->failed;
          news |= ELECTOR_WATCH_FAILED_OVER;
        }
      watch (self, &topology, self->elected);
    }

  /* While no node leads, only a fault or an election can change anything. */
  self->kinds = FAULT_KINDS | LOSS_KINDS | KIND (ROLE);
  self->has_total_loss = world->network.has_total_loss;
  self->n_working = 0;
  for (guint node = world->config.n_nodes; node > 0; node--)
    if (elector_topology_leads (&topology, node))
      {
        self->kinds |= KIND (TERM) | KIND (LEADER) | KIND (VALUE);
        self->n_working += elector_topology_can_commit (&topology, node)
                           && (!self->assumes_quorum || elector_topology_could_commit_by_majority (&topology, node));
        if (self->leader == ELECTOR_NO_NODE
            || (node != self->leader && elector_topology_leads_primary_partition (&topology, node)
                && !elector_topology_leads_primary_partition (&topology, self->leader)))
          watch (self, &topology, (ElectorNodeId) node);
      }
  if (self->n_working == 0 && world->config.protocol->list_proposed != NULL)
    self->kinds |= KIND (DELIVER); /* A proposal can end without a record of its own. */
  news |= follow_outage (self, self->n_working > 0, world->time);
  follow_causes (self, &before, world, &topology, news);
  if (self->has_worked && !before.has_worked)
    {
      self->booted = world->time;
      self->boot_uncertainties = elector_world_list_uncertainties (world, 0);
    }
  self->elected = ELECTOR_NO_NODE;
  self->is_dirty = self->is_disturbed = FALSE;
  return news;
}

const char *
elector_outage_get_caveat (const ElectorNetworkConfig *network, const ElectorFault *faults, guint n_faults)
{
  gboolean is_injected = elector_network_config_get_any_loss (network) > 0;

  for (guint i = 0; i < n_faults; i++)
    is_injected |= faults[i].kind == ELECTOR_FAULT_LOSS || faults[i].kind == ELECTOR_FAULT_DELAY
                   || faults[i].kind == ELECTOR_FAULT_MESSAGE_DROP || faults[i].kind == ELECTOR_FAULT_MESSAGE_DELAY
                   || faults[i].kind == ELECTOR_FAULT_HOLD || faults[i].kind == ELECTOR_FAULT_PACKET_LOSS;
  return is_injected
             ? _ ("Partial loss and delay count as an outage only once a role changes; writes may stall before that.")
             : NULL;
}
