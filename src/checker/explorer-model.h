/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The cluster that the explorer searches, stored compactly.
 *
 * Each different node state and each different message gets a number. A state of the cluster is a short row of numbers:
 * one for each node, one for the used-up bounds, and the sorted messages under way. The result of each step of a node
 * is computed once and then looked up.
 *
 * The fingerprint of a state is the sum of its contents' hashes. So a step only adds and subtracts what it changes, and
 * the order in which numbers were given does not matter. Renaming the nodes changes the hashes; the smallest sum of all
 * renamings stands for all of them.
 *
 * All threads share the model. Each thread has its own view of it. */

#pragma once

#include "core/safety.h"
#include "explorer-numbering.h"
#include "explorer.h"
#include "sim/world.h"

/* A multiple of 8 bytes, and room for one more message. */
#define ELECTOR_MODEL_MAX_WORDS ((ELECTOR_EXPLORER_MAX_NODES + 2 + ELECTOR_EXPLORER_MAX_PENDING) / 4 * 4 + 4)

/* Places of contents (see explorer-numbering.h). Node states have the number of their node, starting at 1. */
#define ELECTOR_MODEL_PLACE_MESSAGE 0
#define ELECTOR_MODEL_PLACE_CLIENT (ELECTOR_EXPLORER_MAX_NODES + 1)

/* Inputs other than messages. Their numbers are higher than those of all messages. */
#define ELECTOR_MODEL_INPUT_TIMER 0xff00u /* + timer */
#define ELECTOR_MODEL_INPUT_CRASH (ELECTOR_MODEL_INPUT_TIMER + ELECTOR_MAX_TIMERS)
#define ELECTOR_MODEL_INPUT_RECOVER (ELECTOR_MODEL_INPUT_CRASH + 1)
#define ELECTOR_MODEL_INPUT_BOOT (ELECTOR_MODEL_INPUT_CRASH + 2)
#define ELECTOR_MODEL_INPUT_WRITE (ELECTOR_MODEL_INPUT_CRASH + 3)
#define ELECTOR_MODEL_INPUT_WAIT (ELECTOR_MODEL_INPUT_CRASH + 4) /* + units of time */
#define ELECTOR_MODEL_INPUT_ACKNOWLEDGED 0xfffffeu /* it becomes the healthy leader */
#define ELECTOR_MODEL_INPUT_LOSE_TOUCH 0xffffffu /* it cannot talk with a majority */

/* Among the properties that a state breaks: a step has failed. */
#define ELECTOR_MODEL_FAILED (1u << ELECTOR_N_PROPERTIES)

/* An ElectorModelNode holds this many timers itself. Only protocols with more pay for an ElectorModelExtraTimers. */
#define ELECTOR_MODEL_INLINE_TIMERS 6
#define ELECTOR_MODEL_EXTRA_TIMER_RUNS (1u << ELECTOR_MODEL_INLINE_TIMERS)

/* Events that matter to the client and its resource. */
#define ELECTOR_MODEL_EVENT_LEADS 0u   /* the node begins to lead */
#define ELECTOR_MODEL_EVENT_CEASES 1u  /* the node ceases to lead */
#define ELECTOR_MODEL_EVENT_ACCEPTS 2u /* + the position of the write; 0: the node counts by itself */
#define ELECTOR_MODEL_EVENT_ACCEPTS_DEFERRED 0x100u
#define ELECTOR_MODEL_EVENT_DEFERS 0x101u /* + the position of the write's entry; 0: the node counts by itself */
#define ELECTOR_MODEL_EVENT_COMMITS 0x8000u /* + the index; only for commit-majority, and always the last event */

/* A node as world and judge see it. Its extra timers follow, if any, and then the protocol's state, without its
 * generator. */
typedef struct
{
  guint64 led;       /* bit i: it has led term i; only if needed */
  guint64 pending;   /* bit i: entry i + 1 of its log is a write that is not accepted yet */
  guint32 term;
  guint32 vote_term; /* term of its last vote, which follows; only if needed */
  ElectorNodeId vote;
  ElectorNodeId leader;
  guint16 left[ELECTOR_MODEL_INLINE_TIMERS]; /* units until timer i fires; only in lockstep */
  guint16 waited;    /* units since it heard a leader, voted or stood; only if needed */
  guint8 timers;     /* bit i: inline timer i runs; and ELECTOR_MODEL_EXTRA_TIMER_RUNS */
  guint8 condition;  /* ElectorCondition */
  guint8 role;       /* ElectorRole */
  guint8 earlier_vote; /* see ElectorBallot */
  guint8 healthy;    /* it is the healthy leader (see core/judge.h); only if needed */
  guint8 failed;     /* its last step has failed; it counts as crashed, and all else is 0 */
} ElectorModelNode;

G_STATIC_ASSERT (sizeof (ElectorModelNode) == 48);

typedef struct
{
  guint64 timers; /* bit i: timer i runs, for i >= ELECTOR_MODEL_INLINE_TIMERS */
  guint16 left[]; /* of timer i at [i - ELECTOR_MODEL_INLINE_TIMERS] */
} ElectorModelExtraTimers;

/* Returns the timers that run: bit i for timer i. */
static inline guint64
elector_model_node_get_timers (const ElectorModelNode *self)
{
  if (G_LIKELY (self->timers < ELECTOR_MODEL_EXTRA_TIMER_RUNS))
    return self->timers;
  return (self->timers & ~ELECTOR_MODEL_EXTRA_TIMER_RUNS) | ((const ElectorModelExtraTimers *) (self + 1))->timers;
}

/* Returns the units until a running timer fires. */
static inline guint
elector_model_node_get_left (const ElectorModelNode *self, guint timer)
{
  if (G_LIKELY (timer < ELECTOR_MODEL_INLINE_TIMERS))
    return self->left[timer];
  return ((const ElectorModelExtraTimers *) (self + 1))->left[timer - ELECTOR_MODEL_INLINE_TIMERS];
}

typedef struct
{
  ElectorMessage message;
  guint32 is_later; /* lockstep: it arrives only after the next unit */
  guint32 log[];    /* of its sender, or zeros; see explorer-logs.h */
} ElectorModelMessage;

/* What no node knows: the client and its resource (core/client.h), as far as it matters for lost writes, and links. */
typedef struct
{
  guint64 cut;     /* see elector_model_get_link() */
  guint64 written; /* bit i: position i + 1 is taken */
  guint64 deferred[ELECTOR_EXPLORER_MAX_NODES]; /* likewise, of the writes that each leader has deferred */
  guint32 term;    /* newest term that the resource has seen; only with fencing */
  guint8 n_reserved; /* the last position that a deferred write has got */
  guint8 n_writes; /* writes made so far */
  guint8 lost;     /* a write has taken the place of another one */
  guint8 deposed;  /* a leader was deposed that could talk with a majority */
  guint8 healed;   /* the links have healed, and stay open */
  guint8 seen[ELECTOR_EXPLORER_MAX_NODES]; /* how far each leader has counted by itself */
  guint8 commits_early; /* the last step has violated commit-majority */
  guint8 terms[64];     /* of the log entry at position i + 1, or 0; only if needed */
} ElectorModelClient;

typedef struct
{
  ElectorNodeId of[ELECTOR_EXPLORER_MAX_NODES + 1];
  guint first, then; /* the two renamings that make this one, one after the other */
} ElectorRenaming;

/* The shared part of the model. A state is a row of words: one for each node, one for the used-up bounds, one for the
 * client if there is one, and the messages. */
struct _ElectorModel
{
  const ElectorSearch *search; /* borrowed */
  guint n_nodes;
  guint n_words;     /* length of a state */
  guint client_word; /* 0: nothing outside the nodes matters */
  guint first_message;
  ElectorConfig config; /* as the nodes see it: in lockstep, durations are in units */
  gboolean is_timed;    /* lockstep */
  guint n_draws;        /* number of outcomes when a node draws */
  guint64 *seeds;       /* of the generator, one for each outcome */
  guint longest_wait;   /* longest time, in units, that a node may be kept from standing for election; 0: any */
  gboolean watches_leader; /* stability is checked */
  ElectorRenaming *names; /* the first changes nothing, and the next ones exchange two neighbors */
  guint n_all_names;
  guint n_names;     /* how many of them make hashes: all, or none after those exchanges */
  gsize node_size;   /* size of an ElectorModelNode with its extra timers and the variables of explorer-logs.h */
  struct
  {
    gsize offset;    /* where these variables begin; 0: nodes have none */
    guint n_words;   /* of a packed log */
    guint n_commits; /* room for so many */
    guint n_writes;
    gboolean travel;      /* a leader's messages carry its log */
    gboolean must_travel; /* the model has given up because they do not */
  } logs;
  gsize state_size;  /* size of the protocol's state */
  ElectorWorld start; /* at the end of the run that the search begins with, if there is one */
  ElectorModelNode *past; /* what each node did in it, as far as properties see it; NULL: there is none */
  ElectorSafety start_safety; /* at its end, or zeros */
  guint32 first_position; /* of the resource: the model counts positions from the next one on */
  ElectorNumbering nodes[ELECTOR_EXPLORER_MAX_NODES];
  ElectorNumbering messages;
  ElectorNumbering clients;
  ElectorStepSet ran; /* the steps of the algorithm that have run */
  int has_failed;    /* atomic: some node state is a failed one */
  gboolean elected;  /* a node has led */
  gboolean committed; /* a node has committed, if a property reads logs */
  int merged_ticks;  /* atomic: some step stood for several ticks */
  int has_hidden_write; /* atomic: a write was deferred without its log entry, so no deferred write is followed */
  int too_many;      /* atomic: there were more different contents than numbers */
  GMutex mutex;      /* held while a numbering is changed */
};

/* The result of a step of one node. */
typedef struct
{
  guint64 key;      /* node, node state, input and draw */
  guint32 sent;     /* start of its messages in the view's list; its events follow */
  guint16 next;     /* new node state; 0: outside the bounds */
  guint8 n_sent;
  guint8 n_events;
} ElectorModelStep;

/* The data of one thread. */
typedef struct
{
  ElectorModel *model; /* borrowed */
  ElectorModelStep *steps;
  guint n_steps;
  guint steps_capacity; /* a power of two */
  GArray *sent;         /* of guint16 */
  GArray *events;       /* of guint16, of one step */
  guint commit;         /* of one step; see elector_model_get_commit() */
  guint32 appended;     /* of one step: the position of the write that it has added to the log, or 0 */
  guint n_silent_ticks; /* of one step; see ElectorMove */
  ElectorEffects effects;
  guint64 *scratch;     /* an ElectorModelNode and the protocol's state */
  guint64 n_full;
  gboolean cut;         /* a bound has left out a step of the last expanded state */
  guint n_recent;       /* successors of the last expanded state that were left out: they are known from just before */
  guint passed;         /* units of time that have just passed */
} ElectorModelView;

typedef struct
{
  guint64 fingerprint;
  guint16 words[ELECTOR_MODEL_MAX_WORDS];
  guint8 kind; /* ElectorMoveKind */
  guint8 node; /* from 0 */
  guint16 what; /* timer or message; 0: neither */
  guint16 passed; /* lockstep: units of time that pass after the step */
} ElectorSuccessor;

/* In lockstep each message has two consecutive numbers: an odd one when it may arrive, and an even one before that. */
static inline gboolean
elector_model_is_due (const ElectorModel *self, guint16 message)
{
  return !self->is_timed || message % 2 == 1;
}

/* Orders messages by hash, which does not depend on their numbers. */
static inline gboolean
elector_model_comes_before (const ElectorModel *self, guint16 one, guint16 other)
{
  return self->messages.hashes[one * self->n_names] < self->messages.hashes[other * self->n_names];
}

/* Returns NULL if there is no client. */
static inline const ElectorModelClient *
elector_model_get_client (const ElectorModel *self, const guint16 *words)
{
  return self->client_word > 0 ? elector_numbering_get (&self->clients, words[self->client_word]) : NULL;
}

/* The bit of the link between two nodes, counted from 0. */
static inline guint64
elector_model_get_link (guint from, guint to)
{
  return G_GUINT64_CONSTANT (1) << (from * ELECTOR_EXPLORER_MAX_NODES + to);
}

/* Returns a node of a state. Nodes are counted from 0. */
static inline const ElectorModelNode *
elector_model_get_node (const ElectorModel *self, const guint16 *words, guint node)
{
  return elector_numbering_get (&self->nodes[node], words[node]);
}

/* The key of a step, and the slot where a search for it begins. */
static inline guint64
elector_model_get_key (guint node, guint number, guint input, guint draw)
{
  return (guint64) draw << 48 | (guint64) (node + 1) << 40 | (guint64) number << 24 | input;
}

static inline guint
elector_model_get_slot (const ElectorModelView *self, guint64 key)
{
  return (guint) (key * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15) >> 40) & (self->steps_capacity - 1);
}

/* What the judge says about a state. Only lockstep sets the members after broken. */
typedef struct
{
  guint32 broken;        /* bit i: property i is wanted, and does not hold; or ELECTOR_MODEL_FAILED */
  guint ahead;           /* ElectorAheadFlags */
  ElectorNodeId held_up; /* the node that is kept from standing for election for too long, or ELECTOR_NO_NODE */
  guint32 term;          /* highest term of all nodes */
} ElectorModelVerdict;

void elector_model_init (ElectorModel *self, const ElectorSearch *search);
void elector_model_clear (ElectorModel *self);
gsize elector_model_get_memory (const ElectorModel *self);
void elector_model_view_init (ElectorModelView *self, ElectorModel *model);
void elector_model_view_clear (ElectorModelView *self);

void elector_model_work_step_out (ElectorModelView *self, guint node, guint number, guint input, guint draw,
                                  ElectorModelStep *step);
gboolean elector_model_is_silent_tick (const ElectorEffects *effects, guint timer, guint64 others);
GError *elector_model_find_error (ElectorModelView *self, guint node, guint number, guint input);
const ElectorModelStep *elector_model_look_step_up (ElectorModelView *self, guint node, guint number, guint input,
                                                    guint draw);

/* Returns what an input does to a node state; number 0 is a node before its boot. Where a search begins with a run, a
 * boot makes it what it was at the end of that. draw, below n_draws, chooses the
 * outcome of what the node draws. Borrowed until the next call. Most steps are known, and found in their first slot. */
static inline const ElectorModelStep *
elector_model_get_step (ElectorModelView *self, guint node, guint number, guint input, guint draw)
{
  guint64 key = elector_model_get_key (node, number, input, draw);
  const ElectorModelStep *step = &self->steps[elector_model_get_slot (self, key)];

  return step->key == key ? step : elector_model_look_step_up (self, node, number, input, draw);
}

/* Returns the index that a step commits, if commit-majority is checked, or 0. */
static inline guint
elector_model_get_commit (const ElectorModelView *self, const ElectorModelStep *step)
{
  guint event = step->n_events > 0 ? g_array_index (self->sent, guint16, step->sent + step->n_sent + step->n_events - 1) : 0;

  return event >= ELECTOR_MODEL_EVENT_COMMITS ? event - ELECTOR_MODEL_EVENT_COMMITS : 0;
}

gboolean elector_model_can_talk (const ElectorModel *self, const guint16 *words, guint node);
guint elector_model_leave_out_cut (const ElectorModel *self, const guint16 *words, const guint16 *sent, guint n,
                                   guint16 *kept);
void elector_model_cut_link (ElectorModelView *self, guint16 *words, guint from, guint to);
void elector_model_partition (ElectorModelView *self, guint16 *words, guint group);
void elector_model_heal (ElectorModelView *self, guint16 *words);
void elector_model_watch_leader (ElectorModelView *self, guint16 *words);
void elector_model_note_deposed (ElectorModelView *self, guint16 *words);
void elector_model_note_early_commit (ElectorModelView *self, guint16 *words);
gboolean elector_model_boot (ElectorModelView *self, guint choice, ElectorSuccessor *start);
guint elector_model_get_max_successors (const ElectorModel *self);
guint elector_model_expand (ElectorModelView *self, const guint16 *words, ElectorSuccessor *successors,
                            guint64 *recent);
void elector_model_judge (const ElectorModel *self, const guint16 *words, ElectorModelVerdict *verdict);

void elector_model_init_client (ElectorModel *self);
guint64 elector_model_get_position (ElectorModel *self, guint32 position);
guint16 elector_model_tell_client (ElectorModelView *self, guint16 client, guint node, const ElectorModelStep *step,
                                   gboolean is_write);
