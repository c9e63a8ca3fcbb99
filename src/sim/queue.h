/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What is going to happen, in order.
 *
 * Events are totally ordered by (time, priority, sequence): the earlier first; at the same microsecond
 * a message is delivered before a timer fires, so that an answer in the very last moment still counts;
 * among equals, the one that was scheduled first. (Faults come before both: the world looks at them first.) */

#pragma once

#include "base/types.h"

typedef enum
{
  ELECTOR_PRIORITY_MESSAGE,
  ELECTOR_PRIORITY_TIMER
} ElectorPriority;

#define ELECTOR_EVENT_PRIORITY_SHIFT 60

typedef struct
{
  ElectorTime time;
  guint64 order; /* priority in the top bits, sequence below: unique */
  guint32 slot;  /* messages: where the message lies */
  ElectorNodeId node;
} ElectorEvent;

typedef struct
{
  ElectorEvent *events;
  guint head;   /* the first that has not been taken */
  guint length; /* what is before head included */
  guint capacity;
} ElectorBucket;

/* What is near stands in order. The rest stands in buckets by how soon it is: by the first bit in which its time
 * differs from where they begin. When nothing is near any more, the first bucket becomes what is near, unless it is too
 * full: then its events are spread over finer ones. So an event moves a few times, each time along with its neighbors
 * in memory, however many others there are.
 * Invariant: events of equal time and priority stand in one place, in the order in which they were scheduled. */
typedef struct
{
  ElectorBucket near;   /* all that comes before near_end */
  ElectorTime near_end;
  ElectorTime begin;    /* nothing in the buckets is earlier */
  ElectorBucket buckets[64];
  guint64 filled;       /* bit i: bucket i is not empty */
  guint length;
  guint64 sequence;
} ElectorQueue;

void elector_queue_clear (ElectorQueue *self);
void elector_queue_copy (ElectorQueue *self, const ElectorQueue *other);
guint64 elector_queue_push (ElectorQueue *self, ElectorTime time, ElectorPriority priority, ElectorNodeId node,
                            guint32 slot);
void elector_queue_refill (ElectorQueue *self);

/* These are asked for every event: no calls. */

/* The next event, or NULL. Borrowed; valid until the queue changes. */
static inline const ElectorEvent *
elector_queue_peek (ElectorQueue *self)
{
  if (self->near.head == self->near.length)
    {
      if (self->length == 0)
        return NULL;
      elector_queue_refill (self);
    }
  return &self->near.events[self->near.head];
}

/* Takes the next event. The queue must not be empty. */
static inline ElectorEvent
elector_queue_pop (ElectorQueue *self)
{
  ElectorEvent event = *elector_queue_peek (self);

  self->near.head++;
  self->length--;
  return event;
}

static inline guint64
elector_event_get_sequence (const ElectorEvent *event)
{
  return event->order & ((G_GUINT64_CONSTANT (1) << ELECTOR_EVENT_PRIORITY_SHIFT) - 1);
}

static inline ElectorPriority
elector_event_get_priority (const ElectorEvent *event)
{
  return (ElectorPriority) (event->order >> ELECTOR_EVENT_PRIORITY_SHIFT);
}
