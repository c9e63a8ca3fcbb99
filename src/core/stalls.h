/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Recurring pauses of a node, as a slow disk or a garbage collector causes them. */

#pragma once

#include "base/types.h"

/* In microseconds. Both are 0 for a node that does not stall. */
typedef struct
{
  ElectorTime duration; /* at most ELECTOR_MAX_DURATION */
  ElectorTime interval; /* the mean time from the start of one stall to the start of the next; longer than duration */
} ElectorStalls;

/* Reads the numbers of a STALL record, in which the interval takes two. */
static inline ElectorStalls
elector_stalls_unpack (guint32 a, guint32 b, guint32 c)
{
  return (ElectorStalls) { a, (ElectorTime) ((guint64) c << 32 | b) };
}

static inline gboolean
elector_stalls_equal (ElectorStalls one, ElectorStalls other)
{
  return one.duration == other.duration && one.interval == other.interval;
}
