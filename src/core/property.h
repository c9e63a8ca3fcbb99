/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What each safety property means: one predicate over a read-only view of the cluster.
 *
 * The monitor, the model checker and the grader supply that view. They decide when to ask, and they define the
 * properties that depend on time: agreement, availability and stability. The log properties are those of figure 3 in
 * Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014.
 *
 * For leader-completeness, an entry is committed in the current term of the node that commits it. That term may be
 * later than the term in which the entry was written. */

#pragma once

#include "core/client-history.h"
#include "core/entries.h"
#include "core/protocol.h"
#include "core/status.h"

#define ELECTOR_PROPERTY_BIT(name) (1U << ELECTOR_PROPERTY_##name)

/* The properties that every algorithm has if it shows a log. */
#define ELECTOR_LOG_PROPERTIES \
  (ELECTOR_PROPERTY_BIT (COMMIT_MAJORITY) | ELECTOR_PROPERTY_BIT (LEADER_COMPLETENESS) \
   | ELECTOR_PROPERTY_BIT (LOG_MATCHING))

/* The properties that have a predicate here. */
#define ELECTOR_SAFETY_PROPERTIES \
  (ELECTOR_PROPERTY_BIT (SINGLE_LEADER) | ELECTOR_PROPERTY_BIT (TERM_LEADER) | ELECTOR_PROPERTY_BIT (TERM_VOTE) \
   | ELECTOR_PROPERTY_BIT (WRITES) | ELECTOR_PROPERTY_BIT (LINEARIZABLE) | ELECTOR_LOG_PROPERTIES)

/* The model checker sends no reads, so it knows only the properties before this one. */
#define ELECTOR_N_MODEL_PROPERTIES ELECTOR_PROPERTY_LINEARIZABLE

/* The last term in which a node has voted. It is history, so it survives a crash. */
typedef struct
{
  guint32 term;
  ElectorNodeId vote;
  ElectorNodeId earlier; /* another node that it voted for in that term, or 0 */
} ElectorBallot;

typedef struct
{
  ElectorStatus status;
  ElectorBallot ballot;
  ElectorEntries log;
  guint32 commit; /* how many entries of its log it knows to be committed */
} ElectorNodeView;

/* A node has led a term. */
typedef struct
{
  guint32 term;
  ElectorNodeId node;
} ElectorTermLeader;

/* A node has committed these entries while it was in a term. */
typedef struct
{
  ElectorEntries entries;
  guint32 term;
  ElectorNodeId node;
} ElectorCommit;

/* A client's write that a leader has appended to its log. */
typedef struct
{
  guint32 number;
  guint32 index;
  guint32 term;
  ElectorNodeId node;
  ElectorNodeId acceptor; /* the node that has accepted it, or ELECTOR_NO_NODE */
  guint8 is_accepted;
  guint8 is_lost : 1;        /* The newest leader lacks it, or it is overwritten. */
  guint8 was_lost : 1;       /* It has violated the property, even if a later leader has it. */
  guint8 is_overwritten : 1; /* in the resource, and so for good */
  guint8 is_repeated : 1;    /* An earlier entry of its log is a copy of the same write, so it does not set x. */
  guint32 loss;              /* ElectorSafety.n_losses when it was last lost */
} ElectorLoggedWrite;

static inline gboolean
elector_entries_hold_write (ElectorEntries entries, const ElectorLoggedWrite *write)
{
  return write->index <= entries.length && elector_entries_get_term (entries, write->index) == write->term;
}

/* The evidence of a violation:
 *   single-leader: node and peer both lead; a: how many do
 *   term-leader: node and peer both led term a
 *   term-vote: node voted for peer and for b in term a
 *   writes: node overwrote write a, or led without it; peer had accepted it; b: how many were lost
 *   commit-majority: node commits entry a, which only b nodes store
 *   leader-completeness: node leads without entry a, which peer committed in term b
 *   log-matching: the logs of node and peer have the same term at index a, and differ at index b
 *   linearizable: node returned x = a; peer is the other node that answered a read, or 0; b: see below */
typedef struct
{
  ElectorNodeId node;
  ElectorNodeId peer;
  guint32 a;
  guint32 b;
} ElectorWitness;

/* For linearizable, b has the other value of an ElectorConflict, and above that its kind. */
#define ELECTOR_CONFLICT_KIND_SHIFT 29

/* Returns the conflict that such a witness stands for, without the numbers of the reads. */
static inline ElectorConflict
elector_witness_get_conflict (ElectorWitness self)
{
  return (ElectorConflict) { .kind = (ElectorConflictKind) (self.b >> ELECTOR_CONFLICT_KIND_SHIFT),
                             .read.node = self.node,
                             .value = self.a,
                             .other_read.node = self.peer,
                             .other_value = self.b & ((1U << ELECTOR_CONFLICT_KIND_SHIFT) - 1) };
}

/* A caller may leave out what the property does not read, and the history that it has already checked. */
typedef struct
{
  const ElectorNodeView *nodes; /* node i at [i - 1] */
  guint n_nodes;
  ElectorNodeId actor;     /* the only node whose log or ballot has changed since the last check; 0: any */
  ElectorNodeId committer; /* the node whose commit index the last step has raised, or 0 */

  const ElectorTermLeader *leaders; /* sorted by term */
  guint n_leaders;
  const ElectorCommit *commits;
  guint n_commits;
  const ElectorLoggedWrite *writes;
  guint n_writes;
  ElectorWitness overwritten; /* the resource's own report of a lost write (core/client.h); b is 0 if it has none */
  const ElectorConflict *conflict; /* what the client's history has reported, or NULL */
} ElectorClusterView;

/* Whether a safety property holds. If not, violation gets the evidence. */
gboolean elector_property_holds (ElectorProperty property, const ElectorClusterView *view, ElectorWitness *violation);

/* Whether a node leads a later term than that of an accepted write, and lacks the write. */
gboolean elector_node_view_lacks_write (const ElectorNodeView *self, const ElectorLoggedWrite *write);

static inline void
elector_ballot_cast (ElectorBallot *self, guint32 term, ElectorNodeId vote)
{
  if (self->term != term)
    *self = (ElectorBallot) { .term = term, .vote = vote };
  else if (self->vote != vote)
    *self = (ElectorBallot) { .term = term, .vote = vote, .earlier = self->vote };
}
