/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a diagram of a run tells: which events it shows, where they stand on the axis by event, the order of the lanes,
 * the partitions and cut links, and the writes that deserve a name. Pictures, sequence diagrams and text alternatives
 * all read it, so they tell the same story.
 *
 * An event is a step if it is a fault, the request or the answer of a single write or read, a timeout that has an
 * effect, or the arrival or loss of a message that is not routine. A send shares the step of its cause. A routine
 * message is shown only if it changes a role, a term or existing entries of a log, takes part in the repair of a log,
 * causes a message that is shown, was delivered by hand, serves a single write or read, or is the first one of a new
 * term's leader. Every change of a role, a term or a condition is therefore at a step.
 *
 * A place is a distance along the axis, in millionths of the usual step. Each step is placed when it happens, by what
 * came before it, so no place changes as the run goes on. The exception is the first partition, which reorders the
 * lanes.
 */

#pragma once

#include "trace/history.h"
#include "trace/operations.h"
#include "trace/timeouts.h"

#define ELECTOR_STORY_STEP G_GINT64_CONSTANT (1000000)

typedef struct ElectorStory ElectorStory;

typedef enum
{
  ELECTOR_STORY_OTHER,   /* the start, a verdict, or the outcome of a write */
  ELECTOR_STORY_MESSAGE, /* It arrives, or is lost. */
  ELECTOR_STORY_TIMEOUT,
  ELECTOR_STORY_FAULT,
} ElectorStoryStepKind;

typedef struct
{
  gint64 place;
  ElectorTime time;
  ElectorTime timer_start; /* of a timeout that has a length */
  guint32 position;        /* of its first record */
  guint32 end;             /* after its last record */
  guint32 timer_length;    /* of a timeout, in microseconds; 0 if it was forced or is unknown */
  guint32 n_hidden;        /* the routine messages that have ended since the step before */
  guint32 write;           /* the single write that its message adds to a log, or 0 */
  guint16 n_in_flight;     /* the shown messages that are in flight after it */
  guint8 kind;             /* ElectorStoryStepKind */
  guint8 follows_wait : 1; /* The time since the step before is longer than messages take. */
  guint8 is_faded : 1;     /* a message that changes nothing, among many in flight */
} ElectorStoryStep;

/* A stretch of the axis in which only routine events happen. */
typedef struct
{
  gint64 from;
  gint64 to;
  ElectorTime duration;
  guint32 n_hidden;
} ElectorStoryWait;

/* A partition, or a cut link. */
typedef struct
{
  guint32 from;       /* the position of its fault */
  guint32 to;         /* that of its end, or ELECTOR_NO_RECORD */
  guint16 *sides;     /* of node i at [i - 1], from 0, by their lowest nodes; NULL for a link */
  guint n_sides;      /* 0 for a link */
  ElectorNodeId node; /* No message passes from this node to the peer, */
  ElectorNodeId peer;
  gboolean is_two_way; /* nor back. */
} ElectorStoryBarrier;

typedef enum
{
  ELECTOR_STORY_WRITE_SENT,
  ELECTOR_STORY_WRITE_ACCEPTED,
  ELECTOR_STORY_WRITE_UNCONFIRMED, /* Its leader was deposed. A later one may still commit it. */
  ELECTOR_STORY_WRITE_COMMITTED,   /* without a confirmation */
  ELECTOR_STORY_WRITE_DISCARDED,
  ELECTOR_STORY_WRITE_REJECTED,
  ELECTOR_STORY_WRITE_LOST,
} ElectorStoryWriteKind;

/* What happens to a single write, or the loss of any. */
typedef struct
{
  guint32 position;
  guint32 number; /* of the first write */
  guint32 count;  /* Only lost writes come in groups. */
  ElectorNodeId node;
  guint8 kind;   /* ElectorStoryWriteKind */
  guint32 index; /* of its entry in the leader's log, or 0 */
  guint32 term;  /* of that entry */
} ElectorStoryWrite;

/* What the client has been told of an operation. */
typedef enum
{
  ELECTOR_STORY_WAITING,
  ELECTOR_STORY_ANSWERED,
  ELECTOR_STORY_REFUSED,
  ELECTOR_STORY_UNCONFIRMED, /* a write whose leader was deposed */
} ElectorStoryOutcome;

/* The names of an operation, from the longest to the shortest. */
typedef enum
{
  ELECTOR_STORY_FORM_WITH_NODE,    /* "read at node 5: x = 1, stale", "write x = 2 at node 3, refused" */
  ELECTOR_STORY_FORM_WITH_OUTCOME, /* "read: x = 1, stale", "write x = 2, refused" */
  ELECTOR_STORY_FORM_PLAIN,        /* "read: x = 1", "write x = 2" */
  ELECTOR_STORY_FORM_BRIEF,        /* "read", "x=2" */
  ELECTOR_STORY_N_FORMS
} ElectorStoryForm;

/* Returns the story up to the end of the trace, which owns it. What it returns is valid until this is called again.
 * Without with_steps, it may lack the steps, which take much memory in a large cluster. Call it between events. */
const ElectorStory *elector_story_get (ElectorTrace *trace, gboolean with_steps);

/* Whether a position still has its record. A trace that is too large forgets its oldest ones. */
gboolean elector_story_has_record (const ElectorStory *self, guint position);

/* Whether the client has a lane: the algorithm stores x, and the client has sent an operation. */
gboolean elector_story_has_client (const ElectorStory *self);

/* Whether the client's lane shows what happens to a write. It does not show what the client is never told. */
gboolean elector_story_write_is_known_to_client (const ElectorStoryWrite *write);

ElectorStoryOutcome elector_story_get_outcome (ElectorTrace *trace, const ElectorClientOperation *operation);

/* Lanes count from 0, in ring order. Except on a ring, the sides of the first partition are adjacent. */
guint elector_story_get_lane (const ElectorStory *self, ElectorNodeId node);
ElectorNodeId elector_story_get_node (const ElectorStory *self, guint lane);

/* All are sorted by position. There is at least one step and one span, and the time of a span is its place. */
const ElectorStoryStep *elector_story_get_steps (const ElectorStory *self, guint *n);
const ElectorHistorySpan *elector_story_get_spans (const ElectorStory *self, ElectorNodeId node, guint *n);
const ElectorStoryBarrier *elector_story_get_barriers (const ElectorStory *self, guint *n);
const ElectorStoryWrite *elector_story_get_writes (const ElectorStory *self, guint *n);

/* Returns the positions at which the shown messages in flight were sent, in no order. Free slots hold 0. */
const guint32 *elector_story_get_flights (const ElectorStory *self, guint *n);

/* Each returns the index of the last step that is not after a record or a place, or 0. */
guint elector_story_find_step (const ElectorStory *self, guint position);
guint elector_story_find_place (const ElectorStory *self, gint64 place);

/* Returns the run of the timer whose expiry is a step. */
ElectorTimerRun elector_story_get_timer (const ElectorStory *self, const ElectorStoryStep *step);

/* Finds the wait after a step, if there is one. That after the last step lasts until the end of the trace. */
gboolean elector_story_get_wait (const ElectorStory *self, guint index, ElectorStoryWait *wait);

/* The place of a record; that of a moment after so many records, like the cursor; and the time at a place. */
gint64 elector_story_place_record (const ElectorStory *self, guint position);
gint64 elector_story_place_moment (const ElectorStory *self, guint position, ElectorTime time);
ElectorTime elector_story_get_time (const ElectorStory *self, gint64 place);

/* --- Words, all translated; in story-text.c --- */

/* The name of a message, from its SEND. A reply that says no is "Refused", whatever its type is called. */
const char *elector_story_name_message (const ElectorProtocol *protocol, const ElectorRecord *sent);

/* Returns the second value of a reply to a read, which is what was read, like the holder of a lease; otherwise 0. */
guint32 elector_story_get_read_value (ElectorTrace *trace, guint sent);

/* Returns why the refusal with this SEND was sent, like "no entry 3". Returns NULL if no step of
 * the sender declares that, as in a user's program. */
char *elector_story_explain_refusal (ElectorTrace *trace, guint sent);

/* A message with its values, like "Vote (term 2)"; or a refusal with its reason, if known. */
char *elector_story_format_message (ElectorTrace *trace, guint sent, const guint32 *values, guint n_values);

/* "Node 5 crashes", "Partition 1, 5 | 2, 3, 4" or "Link 2–3 cut", for the first record of a fault. */
char *elector_story_format_fault (const ElectorStory *story, ElectorTrace *trace, guint position);
char *elector_story_format_barrier (const ElectorStoryBarrier *barrier, const ElectorConfig *config);
char *elector_story_format_timeout (const ElectorProtocol *protocol, guint timer);
char *elector_story_format_write (const ElectorStoryWrite *write, const ElectorProtocol *protocol);
char *elector_story_format_operation (const ElectorClientOperation *operation, ElectorStoryOutcome outcome,
                                      const ElectorConfig *config, ElectorStoryForm form);

/* Names two operations that conflict. Both have been sent, and each read among them has been answered. */
char *elector_story_format_conflict (const ElectorClientOperation *earlier, const ElectorClientOperation *later);
