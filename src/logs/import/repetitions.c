/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/repetitions.h"

/* These keep the time linear: how many equal facts are tried as the beginning of a repetition, and how many names and
 * settings may precede its first event. */
#define MAX_ATTEMPTS 8
#define MAX_PREAMBLE 200

/* Two members may log the same at the same time. So lines that do not name their writer count as repeated only if this
 * many agree to a fraction of a second. */
#define MIN_PRECISE 3

typedef struct
{
  const ElectorFact *facts;
  guint length;
} Range;

static gboolean
is_same (const ElectorFact *one, const ElectorFact *other)
{
  return one->time == other->time && elector_fact_is_like (one, other);
}

/* Returns the first index from i on that has an event. Names and settings are not compared, because the reader keeps
 * only those that are new. */
static guint
find_event (Range range, guint i)
{
  while (i < range.length && !elector_fact_is (&range.facts[i], ELECTOR_FACTS_ACTIVITY))
    i++;
  return i;
}

/* If both ranges have the same events until one of them ends, returns how much of later that is, and otherwise 0. */
static guint
match (Range earlier, Range later)
{
  guint length = 0, n_precise = 0;
  gboolean names_writer = FALSE;

  for (guint i = find_event (earlier, 0), j = find_event (later, 0); i < earlier.length && j < later.length;
       i = find_event (earlier, i + 1), j = find_event (later, j + 1))
    {
      if (!is_same (&earlier.facts[i], &later.facts[j]))
        return 0;
      names_writer |= later.facts[j].member != 0;
      n_precise += (later.facts[j].stamp & (ELECTOR_STAMP_TIME | ELECTOR_STAMP_COARSE)) == ELECTOR_STAMP_TIME;
      length = j + 1;
    }
  return names_writer || n_precise >= MIN_PRECISE ? length : 0;
}

/* Returns how many facts at the beginning of later repeat those at the end of earlier. */
static guint
count_repeated (Range earlier, Range later, gint64 jitter)
{
  guint first = find_event ((Range) { later.facts, MIN (later.length, MAX_PREAMBLE) }, 0);
  guint n_attempts = 0;

  if (first == later.length)
    return 0;
  for (guint i = earlier.length; i > 0 && n_attempts < MAX_ATTEMPTS; i--)
    {
      const ElectorFact *fact = &earlier.facts[i - 1];
      guint n_repeated;

      if (fact->time < later.facts[first].time - jitter)
        break;
      if (!is_same (fact, &later.facts[first]))
        continue;
      n_repeated = match ((Range) { fact, earlier.length - i + 1 }, later);
      if (n_repeated > 0)
        return n_repeated;
      n_attempts++;
    }
  return 0;
}

/* facts are in the order of the file. A repetition begins where the time falls by more than jitter. */
void
elector_facts_drop_repetitions (GArray *facts, gint64 jitter)
{
  ElectorFact *all = (ElectorFact *) (gpointer) facts->data;
  guint n_kept = 0, part = 0, next = 0;

  while (next < facts->len)
    {
      guint n_repeated = 0;

      if (n_kept > 0 && all[next].time < all[n_kept - 1].time - jitter)
        {
          n_repeated =
              count_repeated ((Range) { &all[part], n_kept - part }, (Range) { &all[next], facts->len - next }, jitter);
          if (n_repeated == 0)
            part = n_kept;
        }
      if (n_repeated == 0)
        all[n_kept++] = all[next++];
      next += n_repeated;
    }
  g_array_set_size (facts, n_kept);
}
