/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The smallest machines that behave like the nodes of an asynchronous cluster.
 *
 * What was sent may arrive at any time, never, or again, so the network is a set that only grows. What a node can do
 * then depends on its own state and on the messages that were ever sent to it. Each node is tried with every message
 * that anybody can send. Then states that behave alike for ever become one state, and so do messages. Nobody needs to
 * say which fields of an algorithm matter: what nobody reads, and no property sees, merges.
 *
 * A message that merges with no message at all is never stored. Where a message cannot change its receiver any more,
 * now or in any state that can follow, it is dead, and leaves the set. */

#pragma once

#include "explorer-logs.h"

/* The inputs of a node: a crash, a recovery and, if there is a client, a write follow its timers, and then come the
 * messages to it. The macros take anything that has the members n_timers and has_client. */
#define ELECTOR_MACHINE_CRASH(self) ((self)->n_timers)
#define ELECTOR_MACHINE_RECOVER(self) ((self)->n_timers + 1)
#define ELECTOR_MACHINE_WRITE(self) ((self)->n_timers + 2)
#define ELECTOR_MACHINE_IS_WRITE(self, input) ((self)->has_client && (input) == ELECTOR_MACHINE_WRITE (self))
#define ELECTOR_MACHINE_N_OTHERS(self) ((self)->n_timers + 2 + (self)->has_client)

G_STATIC_ASSERT (ELECTOR_MAX_TIMERS + 3 <= 64); /* see ElectorMachine.others */

/* What a property sees of a node. */
typedef enum
{
  ELECTOR_VIEW_VOTED_TWICE = 1 << 0,
  ELECTOR_VIEW_LEADS = 1 << 1,
  ELECTOR_VIEW_UP = 1 << 2,
  ELECTOR_VIEW_TIMERS = 1 << 3,
  ELECTOR_VIEW_FAILED = 1 << 4,
} ElectorViewFlags;

typedef struct
{
  guint64 led; /* bit i: it has led term i */
  guint8 flags;
  ElectorModelLogMarks logs;
} ElectorMachineView;

typedef struct
{
  guint16 next;   /* 0: it cannot happen */
  guint16 sent;   /* number of the set of messages that it sends */
  guint16 commit; /* see elector_model_get_commit() */
  guint8 is_seen; /* it may break a property */
  guint8 is_idle; /* the next state can do nothing that the present one cannot do as fast */
} ElectorMachineStep;

typedef struct
{
  guint n_states;      /* numbered from 1 on */
  guint n_timers;      /* inputs for timers; the same in all machines */
  guint has_client;    /* 1 if there is an input for writes, otherwise 0; likewise */
  guint first_message; /* the messages to it have consecutive numbers */
  guint n_messages;
  ElectorMachineStep *steps; /* of input i in state s: s * (ELECTOR_MACHINE_N_OTHERS + n_messages) + i */
  guint64 *dead;             /* a set of messages for each state */
  guint64 *useful;           /* likewise: those that are worth trying in this very state */
  guint64 *others;           /* the same for the other inputs: bit i is input i */
  ElectorMachineView *views; /* one for each state */
  guint16 *classes;          /* for each state of the model: the state here */
  guint16 *members;          /* for each state: one of those in the model */
} ElectorMachine;

typedef struct
{
  ElectorMachine nodes[ELECTOR_EXPLORER_MAX_NODES];
  guint n_nodes;
  guint n_messages; /* numbered from 0 on */
  guint n_words;    /* of a set of messages: bit i is message i */
  guint64 *sets;    /* number 0 is empty */
  guint16 *classes; /* for each message of the model: its number here + 1, or 0 if nobody needs it */
} ElectorMachines;

static inline const ElectorMachineStep *
elector_machine_get_step (const ElectorMachine *self, guint state, guint input)
{
  return &self->steps[state * (ELECTOR_MACHINE_N_OTHERS (self) + self->n_messages) + input];
}

static inline void
elector_machines_add_to_set (guint64 *set, guint message)
{
  set[message / 64] |= G_GUINT64_CONSTANT (1) << message % 64;
}

/* Whether a step sends no message but those in a set. Set number 0 is empty. */
static inline gboolean
elector_machines_send_only (const ElectorMachines *self, const ElectorMachineStep *step, const guint64 *set)
{
  const guint64 *sent = self->sets + step->sent * self->n_words;
  guint64 others = 0;

  if (step->sent == 0)
    return TRUE;
  for (guint w = 0; w < self->n_words; w++)
    others |= sent[w] & ~set[w];
  return others == 0;
}

gboolean elector_machines_init (ElectorMachines *self, ElectorModelView *view, GCancellable *cancellable);
gsize elector_machines_get_memory (const ElectorMachines *self);
void elector_machines_clear (ElectorMachines *self);

/* Gives states of the cluster that differ only in the names of nodes the same fingerprint.
 *
 * The nodes are sorted by what does not depend on their names. Only the renamings that sort them are tried, mostly one
 * or two of up to 5,040; the smallest sum of all stands for the state.
 *
 * All states of nodes, and then all messages, are items: numbers from 0 on. */
typedef struct
{
  const ElectorMachines *machines; /* borrowed */
  guint first_state[ELECTOR_EXPLORER_MAX_NODES]; /* where the states of a node begin among the items */
  guint first_message;
  guint n_items;
  guint n_names; /* number of renamings; the first changes nothing */
  const ElectorRenaming *names; /* borrowed */
  guint16 *images;  /* what item i becomes under renaming k, at k * n_items + i */
  guint64 *marks;   /* of each item */
  guint64 *orbits;  /* of each item: equal for those that renamings make of each other */
  guint8 *senders;  /* of each message, from 0 on; n_nodes: several */
  guint8 *receivers;
  guint8 blocks[ELECTOR_EXPLORER_MAX_NODES]; /* only nodes of the same block may exchange their names */
  guint16 **sorting; /* by the order of the nodes: how many renamings sort them, and which; NULL: not known yet */
} ElectorNames;

void elector_names_init (ElectorNames *self, const ElectorMachines *machines, const ElectorModel *model);
void elector_names_clear (ElectorNames *self);
gsize elector_names_get_memory (const ElectorNames *self);
guint64 elector_names_get_sum (const ElectorNames *self, const guint16 *states, const guint64 *sent);
guint64 elector_names_get_next_sum (const ElectorNames *self, guint64 sum, const guint16 *states_before,
                                    const guint64 *sent_before, const guint16 *states, const guint64 *sent, guint node);
