/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The complete state of a simulated system: nodes, links, what is on its way, generator and clock.
 *
 * A world is one value: elector_world_copy() gives a second one that goes on exactly like the first.
 * It is driven by events, never by ticks: what it costs depends on what happens.
 *
 * If a step fails, the world sets its error and stops: nothing happens any more, and the clock stands still. */

#pragma once

#include "core/client.h"
#include "core/clock.h"
#include "core/fault-roles.h"
#include "core/network.h"
#include "core/protocol.h"
#include "core/record.h"
#include "core/status.h"
#include "sim/queue.h"

/* Linux's maximum retransmission timeout. It caps each wait, and does not end the connection. */
#define ELECTOR_RETRANSMISSION_MAX (120 * ELECTOR_SEC)

/* Situations in which a real product's timing can depend on something that is not modeled. The world only notes them;
 * elector_preset_qualify() says whether one concerns a product. Shards store these numbers. */
typedef enum
{
  ELECTOR_UNCERTAIN_TRANSFER = 0,     /* A leader was shut down while a follower was silent. */
  ELECTOR_UNCERTAIN_RECONNECTION = 1, /* A link without a connection timeout was still stalled after its repair. */
  ELECTOR_N_UNCERTAINTIES
} ElectorUncertainty;

/* The last time of something that has never happened. It is earlier than any time of a run. */
#define ELECTOR_NOT_YET ((ElectorTime) -1)

typedef struct
{
  ElectorTime *deadlines;                    /* one for each timer; ELECTOR_NEVER: not running */
  ElectorTime quiet_until;                   /* none of them comes before; it may be long past */
  ElectorTime wake_time;                     /* when the queued wake-up comes, or ELECTOR_NEVER */
  guint64 wake_order;                        /* how to recognize it; others are stale */
  ElectorTime clock_lead;                    /* how far its clock is ahead, by drift, or by timers that fired early */
  ElectorTime clock_since;                   /* when its rate last changed; clock_lead includes the drift until then */
  ElectorTime seems_up_until;                /* after a crash: until when its connections seem to be open */
  guint8 is_killed;                          /* after a crash: only its process has ended, and not its host */
  guint8 is_shut_down;                       /* likewise, but the process took a last step */
  guint32 clock_rate;                        /* see core/clock.h */
  guint32 grant;                             /* the number of the last lease that the server has given it, or 0 */
  guint32 token;                             /* what grant was when it began to lead */
  ElectorStatus status; /* as its records say */
  GArray *pending;      /* leader: of ElectorPendingWrite, not yet safe, oldest first; or NULL */
  guint32 n_seen;       /* leader: how many positions of the resource it knows of */
  guint32 values[ELECTOR_MAX_VALUES]; /* the protocol's own, as it last reported them */
} ElectorWorldNode;

/* The stalls of one node; see world-stalls.c. */
typedef struct
{
  ElectorStalls stalls;
  ElectorRng rng;
  guint64 order;      /* of the queued event that begins or ends its next stall; others are stale */
  gboolean ends_next;
  ElectorRange last;  /* when its last stall began, and was due to end; zeros before the first */
} ElectorStaller;

/* A message on its way. */
typedef struct
{
  ElectorTime due; /* when it arrives, unless it is doomed */
  guint64 order;   /* of the queued event that takes it further; 0: the slot is free */
  ElectorMessage message;
  guint32 sent;    /* position of its SEND record */
  guint8 doomed;   /* 0, or 1 + the ElectorDropReason for which it will not arrive */
} ElectorFlight;

/* The messages in flight on an ordered link form a doubly linked list. Neighbors are given as 1 + slot, or 0. */
typedef struct
{
  guint64 number;      /* rises with each message that is sent */
  guint32 ahead;       /* the message that was sent before it */
  guint32 behind;
  guint32 first;       /* the oldest message of the link; only the last one keeps this up to date */
  guint8 is_blocked;   /* it is due, but waits for the one ahead; no queued event takes it further */
  guint8 is_overtaken; /* it is not in the list, and can only be lost: a later one was delivered, or the link was full */

  /* Its retransmissions; see world-packets.c. */
  guint8 is_stalled;   /* its own packet or one ahead of it was lost, which delays it */
  guint8 times_out;    /* the link drops it when it is due */
  guint8 is_repaired;  /* it still waits although the loss has been lowered */
  guint8 n_lost;       /* how many attempts to send it fail */
  guint32 redialing;   /* if its connection times out: how long it then takes to open a new one */
  guint32 packet_loss; /* the rate with which those were drawn */
  guint32 transit;     /* the delay of the attempt that succeeds */
  ElectorTime sent;    /* the time of the first attempt */
} ElectorTurn;

/* What tells a loop from a busy instant. It is kept only once an instant has many events. */
typedef struct
{
  guint64 start;          /* the queue's sequence when the watch began; later events of this instant had no delay */
  guint64 generation_end; /* likewise when this generation began; later events belong to the next */
  guint64 n_generations;
  guint64 n_unprompted; /* timers and messages to the sender itself, less the messages from other nodes */
} ElectorLoopWatch;

#define ELECTOR_NOT_LISTED G_MAXUINT

/* The last fault that had an effect. */
typedef struct
{
  guint64 number;     /* how many have had one */
  guint index;        /* in the world's list, or ELECTOR_NOT_LISTED: an intervention, or the end of a fault */
  ElectorFault fault; /* plain, with the moment at which it happened; its groups are those that it was given */
} ElectorAppliedFault;

/* The elections since the last fault other than a write or a read. */
typedef struct
{
  ElectorTime since;
  guint n;
  ElectorTime last[2]; /* when the last one was won, and the one before */
} ElectorElections;

/* Sees the input of each step, before the step runs. */
typedef void (*ElectorStepObserver) (const ElectorInput *input, gpointer user_data);

typedef struct
{
  ElectorConfig config;
  ElectorNetwork network;
  ElectorTime time;
  guint64 n_events; /* how many have happened, faults included */
  gboolean is_held; /* only faults happen */
  GError *error;    /* of the step that failed, or NULL; owned */
  ElectorTime last_event_time;
  guint64 n_simultaneous; /* events at that time */
  ElectorLoopWatch loop;
  ElectorRecord first_node_error; /* the first ERROR record, or zeros */
  gboolean is_strict;             /* an ERROR of a node stops the whole world, as any other failure does */
  ElectorRng rng;   /* the network's; each node has its own */
  ElectorQueue queue;
  ElectorWorldNode *nodes; /* node i at [i - 1]; their deadlines follow in the same allocation */
  guint8 *states;          /* the protocol's states, state_size each */
  gsize state_size;        /* elector_protocol_get_state_size() */

  ElectorFlight *flights; /* by slot */
  guint n_flights;        /* slots ever used */
  guint flights_capacity;
  guint32 *free_slots; /* a stack; as large as flights */
  guint n_free_slots;
  ElectorTurn *turns; /* by slot; as large as flights. Only with ordered links, like the next. */
  guint32 *tails;     /* the last message of each link, as 1 + slot, or 0; n_nodes² of them */
  ElectorTime *connected_until; /* when each link last delivers; n_nodes² of them, or NULL without connections */

  const ElectorFault *faults; /* what is going to be done to it, by time; borrowed */
  guint n_faults;
  guint next_fault;
  GArray *idle_faults; /* of guint: the places of those that have changed nothing; or NULL */
  GArray *agenda;      /* faults that wait or last, or NULL; see world-agenda.c */
  ElectorAppliedFault applied;

  ElectorClient client;
  ElectorElections elections;

  ElectorTime uncertain_until[ELECTOR_N_UNCERTAINTIES]; /* the last time at which each holds, or ELECTOR_NOT_YET */
  ElectorNodeId stopped_leader;                         /* the last working leader that was shut down, or 0 */
  ElectorTime stopped_time;

  guint64 seed;
  ElectorStaller *stallers; /* node i at [i - 1]; NULL until a node is made to stall */

  GArray *held; /* of ElectorEvent: what waits for a paused node, in order */

  /* Not part of the value: scratch, and where the records go. */
  ElectorEffects effects;
  guint64 terse_messages;    /* see ElectorProtocol */
  ElectorPendingWrite write; /* what a leader is just being given; its number is 0 when it has taken it */
  ElectorSink sink;
  gpointer sink_data;
  ElectorStepObserver observer; /* or NULL; it gets sink_data too */
} ElectorWorld;

void elector_world_init (ElectorWorld *self, const ElectorConfig *config, const ElectorNetworkConfig *network,
                         guint64 seed,
                         ElectorSink sink, gpointer sink_data);
void elector_world_schedule (ElectorWorld *self, const ElectorFault *faults, guint n_faults);
void elector_world_copy (ElectorWorld *self, const ElectorWorld *other);
void elector_world_clear (ElectorWorld *self);
gsize elector_world_get_memory (const ElectorWorld *self);

void elector_world_boot (ElectorWorld *self);
gboolean elector_world_step (ElectorWorld *self, ElectorTime until);
void elector_world_run (ElectorWorld *self, ElectorTime until);
void elector_world_set_time (ElectorWorld *self, ElectorTime time);
ElectorTime elector_world_get_next_time (ElectorWorld *self);
ElectorTime elector_world_read_clock (const ElectorWorld *self, ElectorNodeId id);
ElectorTime elector_world_stretch (const ElectorWorld *self, ElectorTime duration);
gboolean elector_world_apply (ElectorWorld *self, const ElectorFault *fault);
gboolean elector_world_faults_are_equivalent (const ElectorWorld *self, const GArray *faults, const GArray *others);
ElectorRoles elector_world_find_roles (const ElectorWorld *self);
gboolean elector_world_is_waiting (const ElectorWorld *self, guint index);
gboolean elector_world_has_struck (const ElectorWorld *self, guint index);
gboolean elector_world_expects_faults (const ElectorWorld *self, guint n_faults, ElectorTime until);
ElectorTime elector_world_get_next_fault_time (const ElectorWorld *self);
guint elector_world_list_uncertainties (const ElectorWorld *self, ElectorTime since);
guint elector_world_get_ordinal (const ElectorWorld *self, guint32 slot);
void elector_world_suspend_stalls (ElectorWorld *self);
void elector_world_stall_once (ElectorWorld *self, ElectorNodeId node, ElectorTime duration);
gboolean elector_network_would_change (const ElectorNetwork *self, const ElectorFault *fault);

/* These are asked for every event: no calls. */

/* Borrowed. */
static inline gpointer
elector_world_get_state (const ElectorWorld *self, ElectorNodeId node)
{
  return self->states + (node - 1) * self->state_size;
}

static inline ElectorTopology
elector_world_get_topology (const ElectorWorld *self)
{
  ElectorTopology topology = ELECTOR_TOPOLOGY (&self->config, &self->network, self->nodes);

  topology.states = self->states;
  topology.state_size = self->state_size;
  return topology;
}

/* The view of the long term, in which the nodes that stall at present count as up. */
static inline ElectorTopology
elector_world_get_lasting_topology (const ElectorWorld *self)
{
  ElectorTopology topology = elector_world_get_topology (self);

  topology.ignores_stalls = TRUE;
  return topology;
}

static inline ElectorCondition
elector_world_get_condition (const ElectorWorld *self, ElectorNodeId node)
{
  return (ElectorCondition) self->nodes[node - 1].status.condition;
}

static inline ElectorStalls
elector_world_get_stalls (const ElectorWorld *self, guint node)
{
  return self->stallers != NULL ? self->stallers[node - 1].stalls : (ElectorStalls) { 0 };
}
