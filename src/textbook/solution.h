/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Solves an exercise by calling the algorithm's step() in the round-based model of the textbooks.
 *
 * The initiators start in ring order. Every message takes one round, and messages arrive in the order of sending.
 * Routine timers never fire. Other timers stand still while messages are in flight; otherwise the earliest fires.
 * Routine messages are delivered but not counted, and a round without counted messages is no round. A node
 * that crashes before a round does so as soon as the messages of the round before have been sent.
 *
 * Elapsed time is that of the longest chain of events that cause one another. A message takes one message delay, and a
 * timer that waits for a reply takes two. Other timers are counted apart, as timeouts that are longer than any chain of
 * messages.
 *
 * The solution of an exercise with logs has candidates instead, and no rounds, messages, leaders or records. */

#pragma once

#include "textbook/candidates.h"
#include "textbook/exercise.h"

#include <gio/gio.h>

/* An election that exceeds one of these is refused. Routine messages count towards the first two. */
#define ELECTOR_SOLUTION_MAX_MESSAGES 50000
#define ELECTOR_SOLUTION_MAX_ROUNDS 2000
#define ELECTOR_SOLUTION_MAX_TIMEOUTS 1000

/* The number of a message is its index plus one. */
typedef struct
{
  guint round; /* from 1 */
  guint8 type;
  ElectorNodeId from;
  ElectorNodeId to;
  const char *content; /* like "id 80", or NULL; the solution owns it */
  const char *text;    /* the same in the exercise's notation, like "id S80" */
} ElectorSolutionMessage;

typedef struct
{
  guint n_delays;
  guint n_timeouts;
} ElectorElapsed;

/* The messages of one node. */
typedef struct
{
  guint counts[ELECTOR_MAX_MESSAGE_TYPES]; /* sent, by type */
  guint n_sent;
  guint n_received; /* while it was up */
} ElectorNodeTally;

/* The arrays are indexed by node, and describe the moment when all the round's messages have been sent. */
typedef struct
{
  guint first; /* the index of its first message */
  guint n_messages;
  guint8 roles[ELECTOR_EXERCISE_MAX_NODES + 1];
  guint8 timed_out[ELECTOR_EXERCISE_MAX_NODES + 1]; /* A timeout made the node act since the round before. */
} ElectorRound;

/* Immutable and reference-counted. Nodes are those of the exercise, except in the records. */
typedef struct
{
  ElectorExercise exercise;
  GArray *messages; /* of ElectorSolutionMessage */
  GArray *rounds;   /* of ElectorRound */

  guint counts[ELECTOR_MAX_MESSAGE_TYPES]; /* by type */
  guint8 types[ELECTOR_MAX_MESSAGE_TYPES]; /* the counted types, in order of first use; unused ones come last */
  guint n_types;
  ElectorNodeTally tallies[ELECTOR_EXERCISE_MAX_NODES + 1]; /* by node */

  ElectorElapsed elapsed;           /* until the last message arrives or the last timeout takes effect */
  ElectorElapsed elapsed_to_winner; /* until the only leader, if there is one, takes office */

  ElectorNodeId leaders[ELECTOR_EXERCISE_MAX_NODES]; /* the nodes that lead in the end, in ascending order */
  guint n_leaders;

  ElectorConfig run_config; /* what the algorithm ran with; it may omit the crashed nodes */
  GArray *records;          /* of ElectorRecord, with the nodes of run_config; a cause is an index */

  GArray *candidates; /* of ElectorCandidate; NULL unless the exercise has logs */
  GArray *phases;     /* of ElectorPhase, or NULL; see phases.h */

  GStringChunk *contents;
} ElectorSolution;

/* May be called from any thread. Errors: ELECTOR_ERROR, ELECTOR_PROTOCOL_ERROR and G_IO_ERROR_CANCELLED. */
ElectorSolution *elector_solution_new (const ElectorExercise *exercise, GCancellable *cancellable, GError **error);
ElectorSolution *elector_solution_ref (ElectorSolution *self);
void elector_solution_unref (ElectorSolution *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorSolution, elector_solution_unref)

/* Returns the only leader, or ELECTOR_NO_NODE if there is none or there are several. */
static inline ElectorNodeId
elector_solution_get_winner (const ElectorSolution *self)
{
  return self->n_leaders == 1 ? self->leaders[0] : ELECTOR_NO_NODE;
}

static inline const ElectorSolutionMessage *
elector_solution_get_message (const ElectorSolution *self, guint index)
{
  return &g_array_index (self->messages, ElectorSolutionMessage, index);
}

static inline const ElectorRound *
elector_solution_get_round (const ElectorSolution *self, guint index)
{
  return &g_array_index (self->rounds, ElectorRound, index);
}

static inline const ElectorCandidate *
elector_solution_get_candidate (const ElectorSolution *self, guint index)
{
  return &g_array_index (self->candidates, ElectorCandidate, index);
}

static inline const char *
elector_solution_get_type_name (const ElectorSolution *self, guint type)
{
  return self->exercise.config.protocol->messages.ids[type];
}

static inline guint32
elector_solution_get_id (const ElectorSolution *self, guint node)
{
  return elector_config_get_id (&self->exercise.config, node);
}

static inline const char *
elector_solution_get_name (const ElectorSolution *self, guint node)
{
  return elector_config_name_node (&self->exercise.config, node);
}
