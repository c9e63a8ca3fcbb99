/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/walk.h"

#include "core/ticks.h"
#include "search/faults.h"
#include "search/setups.h"
#include "sim/world-moves.h"

typedef enum
{
  MOVE_ELECTION,
  MOVE_WRITE,
  MOVE_REPLICATION,
  MOVE_OLD_MESSAGES,
  MOVE_RESTART,
  MOVE_TRANSFER,
  MOVE_RANDOM_STEPS,
  MOVE_LATE_MESSAGE,
  MOVE_READ,
  N_MOVES
} Move;

/* One call of elector_random_walk_advance(). Rates are in percent. */
typedef struct
{
  ElectorRandomWalk *walk;
  ElectorExecution *execution;
  ElectorRng *rng;
  guint n_nodes;
  gboolean is_beyond_bounds;

  guint weights[N_MOVES];
  guint hold_rate;      /* of the elections and replications, whose last replies stay in flight */
  guint duplicate_rate; /* of the deliveries, which leave a copy in flight */
  guint timer_rate;     /* of the random steps */
  guint drop_rate;      /* of the messages that random steps choose */
  guint recent_rate;    /* likewise: it is one of the newest */
} Walker;

#define NO_MESSAGE G_MAXUINT

#define N_RECENT 3
#define IDLE_TICKS 100
#define MIN_TICKS 16
#define TIMEOUTS_UNTIL_IDLE 4
#define MAX_RANDOM_STEPS 16
#define MAX_OLD_MESSAGES 6
#define MAX_OLD_REPLIES 4

/* How often a node's timer may fire in one move. */
#define MAX_TIMEOUTS 5

/* An exchange delivers at most so many messages for each node that takes part. */
#define MESSAGES_PER_NODE 6

/* --- Randomness --- */

/* The bias of the multiplication is below one in a million for these small bounds. */
static guint
draw (Walker *self, guint bound)
{
  return (guint) ((elector_rng_next (self->rng) >> 32) * bound >> 32);
}

static gboolean
happens (Walker *self, guint percent)
{
  return percent > 0 && draw (self, 100) < percent;
}

#define PICK(self, ...) (((const guint[]) { __VA_ARGS__ })[draw (self, G_N_ELEMENTS (((guint[]) { __VA_ARGS__ })))])

/* In a set of nodes, bit i stands for node i + 1. */
static guint32
get_bit (ElectorNodeId node)
{
  return 1U << (node - 1);
}

static guint32
get_all (const Walker *self)
{
  return (1U << self->n_nodes) - 1;
}

/* Returns the number of a random bit, from 1. */
static ElectorNodeId
draw_member (Walker *self, guint64 set)
{
  for (guint n = draw (self, (guint) __builtin_popcountll (set)); n > 0; n--)
    set &= set - 1;
  return (ElectorNodeId) (__builtin_ctzll (set) + 1);
}

/* Narrows a set to its preferred members, at a rate, if it has any. */
static guint32
prefer (Walker *self, guint32 nodes, guint32 preferred, guint percent)
{
  return (nodes & preferred) != 0 && happens (self, percent) ? nodes & preferred : nodes;
}

static gboolean
can_transfer (const Walker *self)
{
  return self->execution->setup.config.protocol->can_transfer
         && (self->execution->plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (TRANSFER)) != 0;
}

static void
draw_rates (Walker *self)
{
  const ElectorPlan *plan = self->execution->plan;
  const ElectorProtocol *protocol = self->execution->setup.config.protocol;
  gboolean takes_writes = protocol->has_log || (plan->invariants & ELECTOR_PROPERTY_BIT (WRITES)) != 0;
  guint *weights = self->weights;

  weights[MOVE_ELECTION] = PICK (self, 1, 2, 4) * 6;
  weights[MOVE_REPLICATION] = PICK (self, 1, 2, 3) * 10;
  weights[MOVE_OLD_MESSAGES] = PICK (self, 0, 1, 3) * 6;
  weights[MOVE_RANDOM_STEPS] = PICK (self, 0, 0, 0, 0, 0, 5, 5, 200);
  if (takes_writes && !self->walk->omits_writes && (plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (WRITE)) != 0)
    weights[MOVE_WRITE] = PICK (self, 0, 1, 1, 2, 2) * 10;
  if ((plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (CRASH)) != 0)
    weights[MOVE_RESTART] = PICK (self, 0, 0, 1, 3) * 4;
  if (can_transfer (self))
    weights[MOVE_TRANSFER] = PICK (self, 0, 0, 0, 8);
  if ((plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (SLOW_LINK)) != 0)
    weights[MOVE_LATE_MESSAGE] = PICK (self, 0, 0, 0, 8);
  if (self->walk->max_reads > 0)
    {
      weights[MOVE_READ] = PICK (self, 1, 2) * 10;
      weights[MOVE_WRITE] = MAX (weights[MOVE_WRITE], 10);
    }
  self->hold_rate = PICK (self, 1, 3, 6) * 9;
  self->duplicate_rate = PICK (self, 0, 0, 0, 0, 20, 70);
  self->timer_rate = PICK (self, 5, 10, 20, 30);
  self->drop_rate = PICK (self, 0, 10, 30);
  self->recent_rate = PICK (self, 0, 70, 90);
}

/* --- The cluster --- */

static const ElectorNodeView *
get_node (const Walker *self, ElectorNodeId node)
{
  return &self->execution->safety.nodes[node - 1];
}

static guint32
get_term (const Walker *self, ElectorNodeId node)
{
  return get_node (self, node)->status.term;
}

static gboolean
leads (const Walker *self, ElectorNodeId node)
{
  return elector_status_leads (&get_node (self, node)->status);
}

static guint32
find_leaders (const Walker *self)
{
  guint32 leaders = 0;

  for (guint node = 1; node <= self->n_nodes; node++)
    leaders |= leads (self, node) ? get_bit (node) : 0;
  return leaders;
}

/* Returns the leaders and the candidates. */
static guint32
find_contenders (const Walker *self)
{
  guint32 nodes = 0;

  for (guint node = 1; node <= self->n_nodes; node++)
    nodes |= get_node (self, node)->status.role != ELECTOR_ROLE_FOLLOWER ? get_bit (node) : 0;
  return nodes;
}

static guint32
find_former_leaders (const Walker *self)
{
  guint32 nodes = 0;

  for (guint node = 1; node <= self->n_nodes; node++)
    nodes |= self->walk->past[node - 1].n_terms_led > 0 ? get_bit (node) : 0;
  return nodes;
}

/* Returns those of some nodes that have the highest term among them. */
static guint32
find_newest (const Walker *self, guint32 nodes)
{
  guint32 newest = 0;
  guint32 term = 0;

  for (guint node = 1; node <= self->n_nodes; node++)
    if ((nodes & get_bit (node)) != 0 && get_term (self, node) >= term)
      {
        newest = (get_term (self, node) == term ? newest : 0) | get_bit (node);
        term = get_term (self, node);
      }
  return newest;
}

/* Returns the nodes whose logs are no more up to date than that of a node, which is one of them. */
static guint32
find_supporters (const Walker *self, ElectorNodeId candidate)
{
  guint32 nodes = 0;

  for (guint node = 1; node <= self->n_nodes; node++)
    if (elector_walk_compare_logs (get_node (self, node)->log, get_node (self, candidate)->log) <= 0)
      nodes |= get_bit (node);
  return nodes;
}

static gboolean
have_same_log (const Walker *self, ElectorNodeId one, ElectorNodeId other)
{
  return elector_walk_compare_logs (get_node (self, one)->log, get_node (self, other)->log) == 0;
}

/* Messages are numbered by their place among those in flight, the oldest first. */
static const ElectorSentMessage *
get_sent (const Walker *self, guint index)
{
  return &g_array_index (self->execution->in_flight, ElectorSentMessage, index);
}

static const ElectorMessage *
get_message (const Walker *self, guint index)
{
  return &self->execution->world.flights[get_sent (self, index)->slot].message;
}

/* --- Steps --- */

static gboolean
can_go_on (const Walker *self)
{
  return !elector_execution_has_ended (self->execution) && !self->is_beyond_bounds;
}

/* The origin of a message is the number of the step that has sent it. Returns the node as it is before the step. */
static ElectorNodeView
begin_step (Walker *self, ElectorNodeId node)
{
  self->walk->last = node;
  self->execution->origin = ++self->walk->n_steps;
  elector_world_set_time (&self->execution->world, self->walk->n_steps * ELECTOR_EXPLORER_STEP_TIME);
  return *get_node (self, node);
}

static gboolean
lacks_entries (const ElectorNodeView *node, const ElectorNodeView *other)
{
  return elector_entries_count_common (node->log, other->log) < other->log.length;
}

/* Describes the messages that the present step has sent. asker is the sender of the one that it has delivered, or 0. */
static gboolean
describe_messages (Walker *self, ElectorNodeId asker)
{
  GArray *messages = self->execution->in_flight;
  guint i = messages->len;

  for (; i > 0 && get_sent (self, i - 1)->origin == self->walk->n_steps; i--)
    {
      ElectorSentMessage *sent = &g_array_index (messages, ElectorSentMessage, i - 1);
      const ElectorMessage *message = get_message (self, i - 1);
      ElectorReplication *replicated = &self->walk->past[message->from - 1].replicated;

      sent->term = get_term (self, message->from);
      sent->log = get_node (self, message->from)->log;
      sent->is_reply = message->to == asker;
      replicated->is_told |= replicated->is_known && leads (self, message->from);
    }
  return i < messages->len;
}

static void
end_step (Walker *self, const ElectorNodeView *before)
{
  const ElectorQuery *bounds = self->execution->plan->walk_bounds;
  const ElectorNodeView *node = get_node (self, self->walk->last);
  ElectorNodePast *past = &self->walk->past[self->walk->last - 1];

  if (elector_status_leads (&node->status) && past->led_term != node->status.term)
    {
      past->led_term = node->status.term;
      past->n_terms_led++;
      if (past->replicated.log.length > 0)
        past->replicated_before = past->replicated;
      past->replicated = (ElectorReplication) { 0 };
    }
  if (node->log.last != NULL && node->status.leader != ELECTOR_NO_NODE && node->status.leader != self->walk->last)
    {
      ElectorNodePast *leader = &self->walk->past[node->status.leader - 1];

      if (node->log.last->term == leader->led_term && node->log.length > leader->replicated.log.length)
        leader->replicated = (ElectorReplication) { .log = node->log };
    }
  past->has_restarted &= node->status.term <= before->status.term;
  if (node->status.term > before->status.term)
    past->n_replies = 0;
  self->is_beyond_bounds |= bounds != NULL && bounds->max_term > 0 && node->status.term > bounds->max_term;
}

static void
inject (Walker *self, ElectorFaultKind kind, ElectorNodeId node)
{
  ElectorNodeView before;

  if (!can_go_on (self))
    return;
  before = begin_step (self, node);
  elector_execution_inject (self->execution,
                            &(ElectorFault) { .time = self->execution->world.time, .kind = kind, .node = node });
  describe_messages (self, ELECTOR_NO_NODE);
  end_step (self, &before);
}

/* Fires one of some timers of a node, given as bits. asker is the node that the step may answer, or 0. Returns FALSE if
 * nothing has happened. */
static gboolean
fire_one_of (Walker *self, ElectorNodeId node, guint64 timers, ElectorNodeId asker)
{
  ElectorExecution *execution = self->execution;
  const ElectorQuery *bounds = execution->plan->walk_bounds;
  ElectorNodeView before;
  guint timer = 0;

  if (!can_go_on (self) || timers == 0
      || (bounds != NULL && bounds->max_timeouts > 0 && self->walk->n_timeouts == bounds->max_timeouts))
    return FALSE;
  self->walk->n_timeouts++;
  timer = draw_member (self, timers) - 1U;
  before = begin_step (self, node);
  if ((execution->plan->idle_timers >> timer & 1) == 0)
    elector_execution_tick (execution, node, timer);
  else
    /* Now and then the clock moves far enough for a deadline to pass. */
    for (guint n = happens (self, 5) ? IDLE_TICKS : 1; n > 0; n--)
      if (!elector_execution_fire (execution, node, timer) || execution->was_visible)
        break;
  describe_messages (self, asker);
  end_step (self, &before);
  return TRUE;
}

/* Returns, as bits, the running timers of a node that are due before a time. */
static guint64
list_timers (const Walker *self, ElectorNodeId node, ElectorTime before)
{
  const ElectorWorld *world = &self->execution->world;
  guint64 timers = 0;

  for (guint i = 0; i < world->config.protocol->timers.length; i++)
    timers |= (guint64) (world->nodes[node - 1].deadlines[i] < before) << i;
  return timers;
}

/* Fires one of a node's timers. A node that is down recovers instead. Returns FALSE if nothing has happened. */
static gboolean
fire_timer (Walker *self, ElectorNodeId node)
{
  if (!elector_execution_is_up (self->execution, node))
    {
      inject (self, ELECTOR_FAULT_RECOVER, node);
      return can_go_on (self);
    }
  return fire_one_of (self, node, list_timers (self, node, ELECTOR_NEVER), ELECTOR_NO_NODE);
}

/* Returns the timers of a program's node that are due before any message could arrive. */
static guint64
list_imminent_timers (const Walker *self, ElectorNodeId node)
{
  const ElectorWorld *world = &self->execution->world;

  if (world->config.protocol->script == NULL)
    return 0;
  return list_timers (self, node, world->time + self->execution->setup.network.delay.low);
}

static guint
compare (guint32 one, guint32 other)
{
  return one < other ? 0 : one == other ? 1 : 2;
}

/* A bug often shows first as a step of a new kind, such as a reply to a message of an old term. */
static void
note_step_kind (Walker *self, guint type, guint32 term, const ElectorNodeView *before, gboolean has_sent)
{
  ElectorRandomWalk *walk = self->walk;
  const ElectorNodeView *after = get_node (self, walk->last);
  guint32 kind = type;

  kind = kind << 2 | compare (term, before->status.term);
  kind = kind << 2 | compare (after->status.term, before->status.term);
  kind = kind << 3 | before->status.role;
  kind = kind << 3 | after->status.role;
  kind = kind << 2 | compare (after->log.length, before->log.length);
  kind = kind << 1 | (guint) lacks_entries (after, before);
  kind = kind << 1 | (after->commit > before->commit);
  kind = kind << 1 | (after->status.leader != before->status.leader);
  kind = kind << 1 | (after->ballot.vote != before->ballot.vote);
  kind = kind << 1 | (guint) has_sent;
  kind = kind << 1 | walk->past[walk->last - 1].has_restarted;
  if (walk->n_step_kinds < ELECTOR_WALK_MAX_STEP_KINDS)
    walk->step_kinds[walk->n_step_kinds++] = kind;
}

static gboolean
move_message (Walker *self, ElectorFaultKind kind, guint32 slot)
{
  return elector_execution_move_message (self->execution, (ElectorFault) { .kind = kind }, slot);
}

/* The copy takes the place of the original in the list. Mostly it gets no origin, so that the move leaves it alone. */
static void
duplicate (Walker *self, guint index)
{
  GArray *messages = self->execution->in_flight;
  guint32 slot = get_sent (self, index)->slot;

  if (!move_message (self, ELECTOR_FAULT_MESSAGE_DUPLICATE, slot))
    return;
  g_array_index (messages, ElectorSentMessage, index).slot = get_sent (self, messages->len - 1)->slot;
  g_array_index (messages, ElectorSentMessage, messages->len - 1).slot = slot;
  if (happens (self, 70))
    g_array_index (messages, ElectorSentMessage, index).origin = 0;
}

/* A program may answer a moment after the request, as it would after a write to disk. No move would elect a leader
 * then, so such a timer mostly fires at once. */
static void
deliver (Walker *self, guint index)
{
  ElectorSentMessage sent = *get_sent (self, index);
  ElectorMessage message = *get_message (self, index);
  ElectorNodeView before = begin_step (self, message.to);
  ElectorReplication *replicated = &self->walk->past[message.to - 1].replicated;
  guint64 older_timers = list_imminent_timers (self, message.to);
  guint64 new_timers = 0;

  if (happens (self, self->duplicate_rate))
    duplicate (self, index);
  move_message (self, ELECTOR_FAULT_MESSAGE_DELIVER, sent.slot);
  replicated->is_known |= leads (self, message.to) && elector_replication_is_confirmed_by (replicated, &sent);
  self->walk->past[message.to - 1].n_replies += sent.is_reply && sent.term == before.status.term;
  note_step_kind (self, message.type, sent.term, &before, describe_messages (self, message.from));
  end_step (self, &before);
  new_timers = list_imminent_timers (self, message.to) & ~older_timers;
  if (new_timers != 0 && happens (self, 90))
    fire_one_of (self, message.to, new_timers, message.from);
}

/* On an ordered link, a message that overtakes others loses them. So mostly the first one arrives in its place. */
static void
deliver_in_order (Walker *self, guint index)
{
  const ElectorWorld *world = &self->execution->world;

  if (elector_network_is_ordered (&world->network) && happens (self, 80))
    {
      guint32 slot = elector_world_get_first_on_link (world, get_sent (self, index)->slot);

      for (index = 0; get_sent (self, index)->slot != slot; index++)
        continue;
    }
  deliver (self, index);
}

/* Returns the oldest message among some nodes that was sent in the step since or later. */
static guint
find_message (const Walker *self, guint32 nodes, guint32 since)
{
  guint found = NO_MESSAGE;

  for (guint i = self->execution->in_flight->len; i-- > 0;)
    {
      guint32 ends = get_bit (get_message (self, i)->from) | get_bit (get_message (self, i)->to);

      if (get_sent (self, i)->origin >= since && (ends & ~nodes) == 0)
        found = i;
      else if (get_sent (self, i)->origin < since && get_sent (self, i)->origin > 0)
        break;
    }
  return can_go_on (self) ? found : NO_MESSAGE;
}

/* Returns the step in which a node last sent a message of its present term to another one, or else the next step. */
static guint32
find_last_sending (const Walker *self, ElectorNodeId from, ElectorNodeId to)
{
  for (guint i = self->execution->in_flight->len; i-- > 0;)
    if (get_message (self, i)->from == from && get_message (self, i)->to == to && get_sent (self, i)->origin > 0
        && get_sent (self, i)->term == get_term (self, from))
      return get_sent (self, i)->origin;
  return self->walk->n_steps + 1;
}

/* --- Moves --- */

/* Delivers replies that wait for a node since before a step, in random order. */
static void
deliver_old_replies (Walker *self, ElectorNodeId node, guint32 since)
{
  for (guint n = 0; n < MAX_OLD_REPLIES && can_go_on (self); n++)
    {
      guint chosen = NO_MESSAGE;
      guint count = 0;

      for (guint i = 0; i < self->execution->in_flight->len && get_sent (self, i)->origin < since; i++)
        if (get_sent (self, i)->is_reply && get_message (self, i)->to == node && draw (self, ++count) == 0)
          chosen = i;
      if (chosen == NO_MESSAGE)
        return;
      deliver_in_order (self, chosen);
    }
}

/* What a node forgets matters most if it is back before the others go on. */
static void
restart (Walker *self, ElectorNodeId node)
{
  const ElectorQuery *bounds = self->execution->plan->walk_bounds;
  ElectorNodePast *past = &self->walk->past[node - 1];

  if (elector_execution_is_up (self->execution, node))
    {
      if ((self->execution->plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (CRASH)) == 0
          || (bounds != NULL && self->walk->n_crashes == bounds->max_crashes))
        return;
      self->walk->n_crashes++;
      inject (self, ELECTOR_FAULT_CRASH, node);
    }
  if (happens (self, 90))
    inject (self, ELECTOR_FAULT_RECOVER, node);
  past->has_restarted = TRUE;
  past->replicated.is_known = past->replicated_before.is_known = FALSE;
}

/* A leader and a follower exchange messages until the follower has the leader's log. The leader learns of that, unless
 * the reply is held. The exchange may also break off earlier. */
static void
replicate (Walker *self, ElectorNodeId leader, ElectorNodeId follower)
{
  guint32 pair = get_bit (leader) | get_bit (follower);
  guint32 since = happens (self, 70) ? find_last_sending (self, leader, follower) : self->walk->n_steps + 1;
  gboolean holds_reply = happens (self, self->hold_rate);
  gboolean has_arrived = FALSE;
  guint n_timeouts = 0;

  for (guint i = 0; i < 2 * MESSAGES_PER_NODE + MAX_TIMEOUTS && leads (self, leader); i++)
    {
      guint index = find_message (self, pair, since);
      gboolean is_done = has_arrived && have_same_log (self, leader, follower);

      if (has_arrived && (is_done ? holds_reply || index == NO_MESSAGE : happens (self, 5)))
        return;
      if (index == NO_MESSAGE && (n_timeouts++ == MAX_TIMEOUTS || !fire_timer (self, leader)))
        return;
      if (index == NO_MESSAGE)
        continue;
      has_arrived |= get_message (self, index)->to == follower;
      deliver (self, index);
    }
}

/* Makes a leader step down, so that it can campaign again. */
static void
depose (Walker *self, ElectorNodeId leader)
{
  ElectorNodeId newest = draw_member (self, find_newest (self, get_all (self)));

  if (get_term (self, newest) > get_term (self, leader) && happens (self, 90))
    {
      guint index = find_message (self, get_bit (leader) | get_bit (newest), find_last_sending (self, newest, leader));

      if (index != NO_MESSAGE)
        deliver (self, index);
      replicate (self, leader, newest);
    }
  if (leads (self, leader))
    restart (self, leader);
}

/* Adds a voter to some nodes. Mostly it is one that should grant its vote, and no contender, which would give up. */
static guint32
add_voter (Walker *self, ElectorNodeId candidate, guint32 nodes)
{
  guint32 choice = prefer (self, get_all (self) & ~nodes, find_supporters (self, candidate), 85);

  return nodes | get_bit (draw_member (self, prefer (self, choice, ~find_contenders (self), 65)));
}

/* Lets a candidate's timer fire until it reaches a term. Returns the number of the last of these steps. */
static guint32
time_out (Walker *self, ElectorNodeId candidate, guint32 term)
{
  for (guint i = 0; i < MAX_TIMEOUTS; i++)
    {
      guint32 before = get_term (self, candidate);
      guint n_in_flight = self->execution->in_flight->len;

      if (!fire_timer (self, candidate))
        break;

      /* A request without a new term is a pre-vote, or the algorithm has no terms. */
      if (self->execution->in_flight->len > n_in_flight
          && (get_term (self, candidate) >= term || get_term (self, candidate) == before))
        break;
    }
  return self->walk->n_steps;
}

/* A candidate asks one node after the other until it leads. So it wins with a bare majority, and the others learn
 * nothing. Returns FALSE if the election was left unfinished on purpose. */
static gboolean
collect_votes (Walker *self, ElectorNodeId candidate, guint32 since)
{
  guint n_left = MESSAGES_PER_NODE * self->n_nodes;
  guint32 nodes = get_bit (candidate);

  if (happens (self, self->hold_rate / 2))
    n_left = draw (self, self->n_nodes + 1);
  while (!leads (self, candidate))
    {
      guint index = find_message (self, nodes, since);

      if (n_left == 0)
        return FALSE;
      if (index == NO_MESSAGE && nodes == get_all (self))
        break;
      if (index != NO_MESSAGE)
        {
          deliver (self, index);
          n_left--;
          continue;
        }
      if (happens (self, 30))
        deliver_old_replies (self, candidate, since);
      nodes = add_voter (self, candidate, nodes);
    }
  return TRUE;
}

/* Mostly, a candidate can win by Raft's rules. It often has led or campaigned before, and so may have left-over state;
 * or it lacks entries, and so will overwrite them. */
static ElectorNodeId
draw_candidate (Walker *self, guint32 nodes)
{
  guint32 experienced = find_former_leaders (self);
  guint32 eligible = 0;
  guint32 outdated = 0;

  for (guint node = 1; node <= self->n_nodes; node++)
    {
      if (elector_is_majority ((guint) __builtin_popcount (find_supporters (self, node)), self->n_nodes))
        eligible |= get_bit (node);
      if (get_node (self, node)->status.role == ELECTOR_ROLE_CANDIDATE)
        experienced |= get_bit (node);
      for (guint other = 1; other <= self->n_nodes; other++)
        if (lacks_entries (get_node (self, node), get_node (self, other)))
          outdated |= get_bit (node);
    }
  nodes = prefer (self, nodes, eligible, 70);
  if (happens (self, 40))
    return draw_member (self, prefer (self, nodes, experienced, 100));
  return draw_member (self, prefer (self, nodes, outdated, 80));
}

static void
campaign (Walker *self, ElectorNodeId candidate, guint32 term)
{
  gboolean has_waited = FALSE;

  if (leads (self, candidate))
    depose (self, candidate);
  if (leads (self, candidate))
    return;

  /* An unfinished election is often followed by the candidate's next one. */
  while (!collect_votes (self, candidate, time_out (self, candidate, term)))
    if (!happens (self, 60))
      return;
  if (leads (self, candidate))
    return;

  /* Voters may stay loyal to their leader until their own timers fire. */
  for (guint node = 1; node <= self->n_nodes; node++)
    if (node != candidate && get_node (self, node)->status.leader != ELECTOR_NO_NODE && !leads (self, node)
        && get_term (self, node) < term && fire_timer (self, node))
      {
        term = MAX (term, get_term (self, node) + 1);
        has_waited = TRUE;
      }
  if (has_waited)
    collect_votes (self, candidate, time_out (self, candidate, term));
}

/* A node campaigns in a term that is over. If it is a candidate already, its requests arrive at last. */
static void
campaign_late (Walker *self, ElectorNodeId node)
{
  guint32 since = self->walk->n_steps + 1;

  if (get_node (self, node)->status.role == ELECTOR_ROLE_CANDIDATE)
    for (guint other = 1; other <= self->n_nodes; other++)
      since = MIN (since, find_last_sending (self, node, other));
  collect_votes (self, node, since <= self->walk->n_steps ? since : time_out (self, node, 0));
}

static void
hold_election (Walker *self)
{
  const ElectorQuery *bounds = self->execution->plan->walk_bounds;
  guint32 newest = find_newest (self, get_all (self));
  guint32 term = get_term (self, draw_member (self, newest));
  guint32 leaders = find_leaders (self) & newest;
  gboolean is_last = bounds != NULL && bounds->max_term > 0 && term == bounds->max_term;
  gboolean is_doubtful = leaders != 0 && !elector_is_majority ((guint) __builtin_popcount (newest), self->n_nodes);
  guint32 laggards = 0;

  /* A rival campaigns in the newest term, in which others have voted already, and perhaps forgotten it. */
  for (guint node = 1; node <= self->n_nodes; node++)
    if (!leads (self, node)
        && get_term (self, node) + (get_node (self, node)->status.role != ELECTOR_ROLE_CANDIDATE) < term)
      laggards |= get_bit (node);
  if (laggards != 0 && happens (self, 35))
    campaign_late (self, draw_candidate (self, laggards));
  else if (newest != get_all (self) && (is_last || is_doubtful || happens (self, 15)))
    {
      if (newest != leaders && self->weights[MOVE_RESTART] > 0 && happens (self, 70))
        restart (self, draw_member (self, newest & ~leaders));
      campaign (self, draw_candidate (self, get_all (self) & ~newest), term);
    }
  else
    campaign (self, draw_candidate (self, prefer (self, get_all (self), ~leaders, 95)), term + 1);
}

/* Returns a random message to a node, or from it. Each type is equally likely, so heartbeats crowd out nothing. */
static guint
draw_message (Walker *self, ElectorNodeId node, gboolean is_sender)
{
  guint chosen[64] = { 0 };
  guint counts[64] = { 0 };
  guint64 types = 0;

  for (guint i = 0; i < self->execution->in_flight->len; i++)
    {
      const ElectorMessage *message = get_message (self, i);
      guint type = message->type % 64;

      if ((is_sender ? message->from : message->to) == node && draw (self, ++counts[type]) == 0)
        {
          chosen[type] = i;
          types |= G_GUINT64_CONSTANT (1) << type;
        }
    }
  return types != 0 && can_go_on (self) ? chosen[draw_member (self, types) - 1] : NO_MESSAGE;
}

/* The answer to an old message is new, and may mislead a node that no longer knows what it has asked. */
static void
deliver_old_messages (Walker *self, ElectorNodeId node)
{
  gboolean is_sender = happens (self, 40);

  for (guint n = 1 + draw (self, MAX_OLD_MESSAGES); n > 0; n--)
    {
      guint index = draw_message (self, node, is_sender);

      if (index == NO_MESSAGE)
        return;
      deliver_in_order (self, index);
      index = find_message (self, get_all (self), self->walk->n_steps);
      if (index != NO_MESSAGE && happens (self, is_sender ? 80 : 20))
        deliver (self, index);
    }
}

/* These assume nothing about the algorithm. */
static void
take_random_steps (Walker *self)
{
  for (guint n = 1 + draw (self, MAX_RANDOM_STEPS); n > 0 && can_go_on (self); n--)
    {
      guint n_messages = self->execution->in_flight->len;
      guint index =
          n_messages - 1 - draw (self, happens (self, self->recent_rate) ? MIN (n_messages, N_RECENT) : n_messages);

      if (n_messages == 0 || happens (self, self->timer_rate))
        fire_timer (self, draw_member (self, get_all (self)));
      else if (happens (self, self->drop_rate))
        move_message (self, ELECTOR_FAULT_MESSAGE_DROP, get_sent (self, index)->slot);
      else
        deliver_in_order (self, index);
    }
}

/* Delivers the last message that a leader sent to a follower when it led before, and the answer. */
static void
deliver_old_request (Walker *self, ElectorNodeId leader, ElectorNodeId follower)
{
  const ElectorEntryRun *run = self->walk->past[leader - 1].replicated_before.log.last;

  for (guint i = self->execution->in_flight->len; run != NULL && can_go_on (self) && i-- > 0;)
    if (get_message (self, i)->from == leader && get_message (self, i)->to == follower
        && get_sent (self, i)->term == run->term)
      {
        deliver (self, i);
        i = find_message (self, get_all (self), self->walk->n_steps);
        if (i != NO_MESSAGE)
          deliver (self, i);
        return;
      }
}

/* A leader that has led before may take the replies of that time for new ones. They matter most just after a real one.
 */
static void
feed_follower (Walker *self, ElectorNodeId leader)
{
  guint32 followers = get_all (self) & ~get_bit (leader);
  guint32 since = self->walk->n_steps;
  gboolean has_led_before = self->walk->past[leader - 1].n_terms_led > 1;
  ElectorNodeId follower = ELECTOR_NO_NODE;
  guint32 behind = 0;

  for (guint node = 1; node <= self->n_nodes; node++)
    behind |= have_same_log (self, leader, node) ? 0 : get_bit (node);
  if (behind == 0 && self->weights[MOVE_WRITE] > 0 && happens (self, 80))
    inject (self, ELECTOR_FAULT_WRITE, leader);
  followers = prefer (self, followers, behind, 60);
  follower = draw_member (self, prefer (self, followers, find_former_leaders (self), 40));
  replicate (self, leader, follower);
  if (has_led_before && happens (self, 40))
    deliver_old_request (self, leader, follower);
  if (leads (self, leader) && happens (self, has_led_before ? 50 : 15))
    fire_timer (self, leader);
  if (has_led_before && happens (self, 70))
    deliver_old_replies (self, leader, since);
}

static void
move_leader (Walker *self, Move move, ElectorNodeId leader)
{
  if (move == MOVE_WRITE)
    for (guint n = PICK (self, 1, 1, 2, 3); n > 0; n--)
      inject (self, ELECTOR_FAULT_WRITE, leader);
  else if (move == MOVE_REPLICATION)
    feed_follower (self, leader);
  else
    {
      ElectorNodeId target = draw_member (self, get_all (self) & ~get_bit (leader));

      inject (self, ELECTOR_FAULT_TRANSFER, target);
      replicate (self, leader, target);
    }
}

/* Lets a leader time out and commit a write without one node. */
static void
go_on_without (Walker *self, ElectorNodeId leader, ElectorNodeId absent)
{
  for (guint n = PICK (self, 1, 4, 12, 24); n > 0 && leads (self, leader); n--)
    fire_timer (self, leader);
  if (!leads (self, leader) || self->weights[MOVE_WRITE] == 0)
    return;
  inject (self, ELECTOR_FAULT_WRITE, leader);
  for (guint node = 1; node <= self->n_nodes; node++)
    if (node != leader && node != absent)
      replicate (self, leader, node);
}

/* A message of any type arrives after its sender has given up waiting for its effect, and has gone on. */
static void
deliver_late (Walker *self, ElectorNodeId sender)
{
  guint32 others = get_all (self) & ~get_bit (sender);
  guint index = NO_MESSAGE;
  ElectorMessage late;
  guint32 slot = 0;

  /* Otherwise the messages of a transfer would hardly ever be in flight. */
  if (can_transfer (self) && leads (self, sender) && others != 0 && happens (self, 60))
    {
      ElectorNodeId target = draw_member (self, others);

      replicate (self, sender, target);
      inject (self, ELECTOR_FAULT_TRANSFER, target);
      index = find_message (self, get_bit (sender) | get_bit (target), self->walk->n_steps);
    }
  if (index == NO_MESSAGE)
    index = draw_message (self, sender, TRUE);
  if (index == NO_MESSAGE)
    return;
  late = *get_message (self, index);
  slot = get_sent (self, index)->slot;
  g_array_index (self->execution->in_flight, ElectorSentMessage, index).origin = 0;
  if (leads (self, sender))
    go_on_without (self, sender, late.to);
  else
    fire_timer (self, sender);
  for (index = 0; index < self->execution->in_flight->len && can_go_on (self); index++)
    if (get_sent (self, index)->slot == slot && get_sent (self, index)->origin == 0)
      {
        deliver (self, index);
        if (get_node (self, late.to)->status.role != ELECTOR_ROLE_FOLLOWER)
          collect_votes (self, late.to, self->walk->n_steps);
        return;
      }
}

/* Mostly a leader is asked, of any term. It may hear old replies first, and then exchanges messages with some nodes.
 * Their replies may stay in flight, for a later read to mistake. */
static void
send_read (Walker *self, ElectorNodeId node)
{
  guint32 since = self->walk->n_steps + 1;
  guint32 nodes = get_bit (node);

  if (self->execution->world.client.reads.n_sent == self->walk->max_reads)
    return;
  inject (self, ELECTOR_FAULT_READ, node);
  if (happens (self, 50))
    deliver_old_replies (self, node, since);
  for (guint n = 1 + draw (self, self->n_nodes); n > 0; n--)
    nodes |= get_bit (draw_member (self, get_all (self)));
  for (guint n = happens (self, self->hold_rate) ? 1 + draw (self, self->n_nodes) : MESSAGES_PER_NODE * self->n_nodes;
       n > 0 && find_message (self, nodes, since) != NO_MESSAGE; n--)
    deliver (self, find_message (self, nodes, since));
}

static void
make_move (Walker *self)
{
  guint32 leaders = find_leaders (self);
  guint32 last = self->walk->last != ELECTOR_NO_NODE ? get_bit (self->walk->last) : 0;
  Move move = (Move) elector_draw_weighted (self->rng, self->weights, N_MOVES);

  if (move == MOVE_RANDOM_STEPS)
    take_random_steps (self);
  else if (move == MOVE_READ && leaders != 0)
    send_read (self, draw_member (self, prefer (self, get_all (self), leaders, 80)));
  else if (move == MOVE_RESTART)
    restart (self, draw_member (self, prefer (self, get_all (self), last, 30)));
  else if (move == MOVE_LATE_MESSAGE)
    deliver_late (self, draw_member (self, prefer (self, get_all (self), find_newest (self, leaders), 80)));
  else if (move == MOVE_OLD_MESSAGES)
    deliver_old_messages (self, draw_member (self, prefer (self, get_all (self), leaders | last, 60)));
  else if (move == MOVE_ELECTION || leaders == 0 || (self->n_nodes == 1 && move != MOVE_WRITE))
    hold_election (self);
  else
    move_leader (self, move, draw_member (self, prefer (self, leaders, find_newest (self, leaders), 70)));
}

/* --- The whole walk --- */

void
elector_walk_measure_timers (ElectorPlan *plan, ElectorEffort *effort)
{
  ElectorSetup setup = { .config = plan->config, .network = plan->network, .seed = plan->seed };
  g_autoptr (ElectorExecution) booted = elector_execution_new (plan, &setup, effort, 0);
  guint max_ticks = 0;

  for (guint timer = 0; timer < booted->world.config.protocol->timers.length; timer++)
    {
      g_autoptr (ElectorExecution) fork = elector_execution_fork (booted);
      guint n_ticks = elector_execution_tick (fork, 1, timer);

      if (n_ticks == ELECTOR_MAX_SILENT_TICKS)
        plan->idle_timers |= G_GUINT64_CONSTANT (1) << timer;
      else
        max_ticks = CLAMP (TIMEOUTS_UNTIL_IDLE * n_ticks, max_ticks, ELECTOR_MAX_SILENT_TICKS);
    }
  plan->max_ticks = MAX (max_ticks, plan->idle_timers != 0 ? IDLE_TICKS : MIN_TICKS);
}

void
elector_random_walk_init (ElectorRandomWalk *self, const ElectorPlan *plan, guint n_nodes, guint32 criteria,
                          ElectorEffort *effort)
{
  ElectorSetup setup = { .config = plan->config, .network = plan->network, .seed = plan->seed, .criteria = criteria };
  ElectorExecutionFlags flags =
      ELECTOR_EXECUTION_KEEPS_FAULTS | ELECTOR_EXECUTION_LISTS_MESSAGES | ELECTOR_EXECUTION_FOLLOWS_LOGS;

  elector_setups_resize (&setup.config, n_nodes);
  setup.network.loss = setup.network.packet_loss = setup.network.duplicate = 0;
  *self = (ElectorRandomWalk) { .execution = elector_execution_new (plan, &setup, effort, flags) };
  elector_execution_inject (self->execution, &(ElectorFault) { .kind = ELECTOR_FAULT_HOLD, .on = TRUE });
}

void
elector_random_walk_advance (ElectorRandomWalk *self, ElectorRng *rng, guint n_steps, ElectorRandomWalkFunc func,
                             gpointer user_data)
{
  Walker walker = {
    .walk = self, .execution = self->execution, .rng = rng, .n_nodes = self->execution->setup.config.n_nodes
  };
  guint end = self->n_steps + n_steps;

  draw_rates (&walker);

  /* The number of moves ends a walk in which nothing can happen any more. */
  for (guint i = 0; i < n_steps && self->n_steps < end && can_go_on (&walker); i++)
    {
      self->n_step_kinds = 0;
      make_move (&walker);
      if (func != NULL && can_go_on (&walker))
        func (self, user_data);
    }
}
