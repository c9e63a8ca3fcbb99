/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/fact.h"

#include "trace/elector-trace.h"

/* Returns the index of the first fact at or after time, in an array that is sorted by time. */
guint
elector_facts_seek (GArray *facts, gint64 time)
{
  return ELECTOR_BISECT (i, 0, facts->len, g_array_index (facts, ElectorFact, i).time < time);
}

/* Compares two ElectorFact structures. GLib's sort functions are stable, so equal times keep the order of the log. */
int
elector_fact_compare_times (gconstpointer a, gconstpointer b)
{
  const ElectorFact *first = a, *second = b;

  return (first->time > second->time) - (first->time < second->time);
}

/* The same for the elements of a GPtrArray. */
int
elector_fact_compare_pointers (gconstpointer a, gconstpointer b)
{
  return elector_fact_compare_times (*(const ElectorFact *const *) a, *(const ElectorFact *const *) b);
}
