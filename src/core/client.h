/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A client that writes and reads, and the resource that it writes to: what a leader is good for.
 *
 * Every write has a number, and goes to one node, to each in its turn. A node that does not lead passes it on, through
 * the network, to the one in whom it believes; a node that leads accepts it. The resource can be reached by every node,
 * always. It is a row of positions, one a write:
 *   - A leader whose algorithm keeps a log accepts a write when the log's entry is safe, at the entry's position.
 *   - Any other leader reads, when it begins to lead, how long the row is, and goes on there by its own count.
 * A write that comes to where another one stands already takes its place: that one is lost, although its client was
 * told that it was accepted. Two leaders do that to each other.
 *
 * Each leader shows its term, when it begins to lead and with every write. A resource that fences turns away who shows
 * an older term than it has seen (Kleppmann, "How to do distributed locking", 2016). The holder of a lease shows
 * the number of its grant instead, which the server counts. Any other leader without terms shows 0.
 *
 * An algorithm with reads stores one variable, x, and write n sets x = n. Reads have numbers of their own, and take their
 * own turns. A read reaches a node in any role, and the algorithm decides what becomes of it; see ElectorReadAction.
 * core/client-history.h judges the answers. With answers_writes, a write too reaches a node in any role, and any node
 * can accept it at any time. Such a write takes no position in the resource. */

#pragma once

#include "base/types.h"

/* What stands at a position. */
typedef struct
{
  guint32 number;     /* of the write; 0: nothing does */
  ElectorNodeId node; /* who accepted it */
} ElectorWritten;

/* A write that a leader has put into its log, and not accepted yet. */
typedef struct
{
  guint32 number;
  guint32 position; /* 0 if it was deferred without being appended to the leader's log */
  ElectorNodeId node;
  guint8 by_hand;
  guint8 is_deferred; /* A commit does not accept it. */
} ElectorPendingWrite;

/* What has become of a write so far. */
typedef enum
{
  ELECTOR_WRITE_IS_BY_HAND = 1 << 0,
  ELECTOR_WRITE_HAS_ARRIVED = 1 << 1,  /* at the node to which it was forwarded */
  ELECTOR_WRITE_WAS_APPENDED = 1 << 2, /* by a leader, in the step in which it got the write */
  ELECTOR_WRITE_HAS_RESPONSE = 1 << 3,
} ElectorWriteFlags;

/* The client gives up its oldest read when it sends one more than so many that wait. */
#define ELECTOR_MAX_WAITING_READS 1000

/* A read that has been neither answered nor refused. */
typedef struct
{
  guint32 number;
  guint32 ticket;     /* with which its node has deferred it, or 0 */
  ElectorNodeId node; /* the last that it has reached */
  guint8 by_hand;
  guint8 was_forwarded;
  guint8 is_in_flight;       /* It was forwarded and has not arrived. It may have been lost. */
  guint8 has_reached_leader; /* Its node led when the read arrived. */
} ElectorWaitingRead;

/* The first four members are like those for writes in ElectorClient. */
typedef struct
{
  ElectorTime interval;
  guint64 order;
  guint32 n_sent;
  ElectorNodeId turn;
  guint32 n_streamed; /* how many of those it has sent by itself */
  GArray *waiting; /* of ElectorWaitingRead, in the order in which they reached their nodes; NULL before the first read */
} ElectorClientReads;

typedef struct
{
  ElectorTime interval; /* how often it writes by itself; 0: never */
  guint64 order;        /* of the queued event; others are stale */
  guint32 n_grants;     /* how often a store has named a new leader */
  guint32 n_writes;     /* how many it has made */
  ElectorNodeId turn;   /* the node that it asked last, or 0 */

  gboolean fencing;
  guint32 term; /* the newest that the resource has seen */
  GArray *written; /* of ElectorWritten: position p at [p - 1] */

  GByteArray *flags; /* the ElectorWriteFlags of write n at [n - 1]; NULL unless the algorithm answers writes */
  guint32 unlogged;  /* an accepted write that some log entry may hold without Elector knowing which; or 0 */

  ElectorClientReads reads;
} ElectorClient;

/* Why a write or a read is refused. */
typedef enum
{
  ELECTOR_REFUSAL_DOWN,      /* the node that was asked does not answer */
  ELECTOR_REFUSAL_NO_LEADER, /* it knows nobody who leads */
  ELECTOR_REFUSAL_NOT_ME,    /* it was passed on to a node that does not lead */
  ELECTOR_REFUSAL_BUSY,      /* the leader takes none now */
  ELECTOR_REFUSAL_DEPOSED,   /* the leader has ceased to lead before it was safe */
  ELECTOR_REFUSAL_FENCED,    /* the resource has seen a newer term */
  ELECTOR_REFUSAL_GIVEN_UP,  /* a read only: too many later ones wait */
  ELECTOR_N_REFUSALS
} ElectorRefusal;

extern const char *const elector_refusal_ids[ELECTOR_N_REFUSALS];
