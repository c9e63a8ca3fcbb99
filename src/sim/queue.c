/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/queue.h"

#include <stdlib.h>
#include <string.h>

/* A bucket of more events, but for the finest one, is spread before it becomes what is near; and what is near is told
 * apart more finely when more than FULL events are. */
#define FEW 16
#define FULL 64

static inline gboolean
sorts_before (const ElectorEvent *a, const ElectorEvent *b)
{
  return a->time != b->time ? a->time < b->time : a->order < b->order;
}

/* The bucket is full: moves its events to the front, where most of them have been taken, or lets it grow. */
static void
make_room (ElectorBucket *self)
{
  if (self->head > self->capacity / 2)
    {
      self->length -= self->head;
      memmove (self->events, self->events + self->head, self->length * sizeof *self->events);
      self->head = 0;
      return;
    }
  self->capacity = MAX (FEW, self->capacity * 2);
  self->events = g_renew (ElectorEvent, self->events, self->capacity);
}

static inline ElectorEvent *
append (ElectorBucket *self)
{
  if (G_UNLIKELY (self->length == self->capacity))
    make_room (self);
  return &self->events[self->length++];
}

/* The bucket for a time, which is not before they begin. Something will be in it. */
static inline ElectorBucket *
choose (ElectorQueue *self, ElectorTime time)
{
  guint bit = 63 ^ (guint) __builtin_clzll ((guint64) (time ^ self->begin) | 1);

  self->filled |= G_GUINT64_CONSTANT (1) << bit;
  return &self->buckets[bit];
}

/* Moves all that has not been taken to where it belongs now. */
static void
spread (ElectorQueue *self, ElectorBucket *bucket)
{
  for (guint k = bucket->head; k < bucket->length; k++)
    *append (choose (self, bucket->events[k].time)) = bucket->events[k];
  bucket->head = bucket->length = 0;
}

/* Moves the last of the events from at on to where it belongs. */
static inline void
sort_last (ElectorEvent *events, guint at, guint last)
{
  ElectorEvent event = events[last];

  while (last > at && sorts_before (&event, &events[last - 1]))
    {
      events[last] = events[last - 1];
      last--;
    }
  events[last] = event;
}

static int
compare (const void *a, const void *b)
{
  return sorts_before (a, b) ? -1 : 1;
}

/* Nothing is near, but something is in a bucket: takes the first one. Not before it is asked for: what just happens may
 * bring about something that comes before it. */
void
elector_queue_refill (ElectorQueue *self)
{
  ElectorBucket emptied = { .events = self->near.events, .capacity = self->near.capacity }, *bucket;
  guint bit;

  for (;;)
    {
      bit = (guint) __builtin_ctzll (self->filled);
      bucket = &self->buckets[bit];
      self->begin = (self->begin >> bit | 1) << bit;
      self->filled &= self->filled - 1;
      if (bit == 0 || bucket->length <= FEW)
        break;
      spread (self, bucket);
    }
  self->near = *bucket;
  self->near_end = self->begin + ((ElectorTime) 1 << bit);
  *bucket = emptied;
  if (self->near.length > FEW)
    qsort (self->near.events, self->near.length, sizeof *self->near.events, compare);
  else
    for (guint k = 1; k < self->near.length; k++)
      sort_last (self->near.events, 0, k);
}

/* There is so much near that it has to be told apart more finely. If it comes before where the buckets begin, which is
 * rare, all that is in them has to be, too. */
static void
refine (ElectorQueue *self)
{
  ElectorBucket before[G_N_ELEMENTS (self->buckets)];
  ElectorTime first = self->near.events[self->near.head].time;
  gboolean is_before = first < self->begin;

  self->begin = first;
  if (is_before)
    {
      memcpy (before, self->buckets, sizeof before);
      memset (self->buckets, 0, sizeof before);
      self->filled = 0;
    }
  for (guint i = 0; is_before && i < G_N_ELEMENTS (before); i++)
    {
      spread (self, &before[i]);
      g_free (before[i].events);
    }
  spread (self, &self->near);
  elector_queue_refill (self);
}

void
elector_queue_clear (ElectorQueue *self)
{
  g_free (self->near.events);
  for (guint i = 0; i < G_N_ELEMENTS (self->buckets); i++)
    if (self->buckets[i].events != NULL) /* Most buckets of a short-lived copy are never used. */
      g_free (self->buckets[i].events);
  memset (self, 0, sizeof *self);
}

static ElectorBucket
copy_bucket (const ElectorBucket *other)
{
  guint length = other->length - other->head;

  if (length == 0)
    return (ElectorBucket) { 0 };
  return (ElectorBucket) { .events = g_memdup2 (other->events + other->head, length * sizeof *other->events),
                           .length = length,
                           .capacity = length };
}

/* Makes self, which is zero or was cleared, equal to other. */
void
elector_queue_copy (ElectorQueue *self, const ElectorQueue *other)
{
  *self = *other;
  self->near = copy_bucket (&other->near);
  for (guint i = 0; i < G_N_ELEMENTS (self->buckets); i++)
    self->buckets[i] = copy_bucket (&other->buckets[i]);
}

/* Most new events come sooner than the timers and retransmissions that are already queued. Such an event takes the free
 * place before the head and moves back from there, so that it passes fewer others. */
static inline void
insert_near (ElectorBucket *near, ElectorEvent event)
{
  guint middle = (near->head + near->length) / 2;
  gboolean is_in_front_half = middle < near->length && event.time < near->events[middle].time;

  if (is_in_front_half && near->head > 0)
    {
      ElectorEvent *place = &near->events[--near->head];

      /* The middle event ends this loop at the latest. */
      for (; sorts_before (place + 1, &event); place++)
        place[0] = place[1];
      *place = event;
      return;
    }
  *append (near) = event;
  sort_last (near->events, near->head, near->length - 1);
}

/* Schedules an event. Returns its order, by which it can be recognized when it is popped. */
guint64
elector_queue_push (ElectorQueue *self, ElectorTime time, ElectorPriority priority, ElectorNodeId node, guint32 slot)
{
  guint64 order = ((guint64) priority << ELECTOR_EVENT_PRIORITY_SHIFT) | ++self->sequence;
  ElectorEvent event = { .time = time, .order = order, .slot = slot, .node = node };

  if (time >= self->near_end)
    *append (choose (self, time)) = event;
  else
    {
      insert_near (&self->near, event);
      if (G_UNLIKELY (self->near.length - self->near.head > FULL)
          && self->near_end - self->near.events[self->near.head].time > 2)
        refine (self);
    }
  self->length++;
  return order;
}
