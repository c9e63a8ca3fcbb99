/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The members that take part in an election enter its term within seconds of each other. If two logs show the same
 * terms a whole number of half hours apart, and none at the same time, they are in different zones. */

#include "logs/import/time-zones.h"

#include "logs/import/clock-shifts.h"

#define MINUTE (60 * ELECTOR_SEC)
#define HOUR (60 * MINUTE)

/* No two zones are further apart. */
#define ZONES_APART_MAX (26 * HOUR)

/* A term that two logs show closer together than this proves that they are in the same zone. */
#define SAME_ZONE_MAX (10 * MINUTE)

/* By so much the members may differ in entering a term. A member that was cut off enters it late by any amount, so
 * the rarer a zone is, the better it must fit. */
#define HOUR_MARGIN (30 * ELECTOR_SEC)
#define HALF_HOUR_MARGIN (10 * ELECTOR_SEC)
#define QUARTER_HOUR_MARGIN (2 * ELECTOR_SEC)

#define ENTRY_KINDS \
  (ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (ANSWER) | ELECTOR_FACT_BIT (VOTE) | ELECTOR_FACT_BIT (NEWER) \
   | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (LOST))

/* The lines that a member logs at any time during a term. */
#define WITHIN_TERM (ELECTOR_FACT_IS_ASKING | ELECTOR_FACT_IS_PRE | ELECTOR_FACT_IS_LOYAL)

static gboolean
has_zone (const ElectorMember *member)
{
  for (guint i = 0; i < member->facts->len; i++)
    if (elector_fact_is_timed (elector_member_get_fact (member, i)))
      return (elector_member_get_fact (member, i)->stamp & ELECTOR_STAMP_ZONE) != 0;
  return FALSE;
}

static gboolean
is_movable (const ElectorMember *member)
{
  return elector_member_has_log (member) && member->shift_reason == ELECTOR_SHIFT_NONE && !has_zone (member);
}

/* Returns the first line of each term, by term. The term in which a process starts began at an unknown time. */
static GHashTable *
index_terms (const ElectorMember *member)
{
  GHashTable *terms = g_hash_table_new (NULL, NULL);
  const ElectorFact *start = NULL;
  guint32 term = 0;

  for (guint i = 0; i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->kind == ELECTOR_FACT_START)
        start = fact;
      if (fact->term <= term || !elector_fact_is (fact, ENTRY_KINDS) || elector_fact_has (fact, WITHIN_TERM))
        continue;
      term = fact->term;
      if (elector_fact_is_timed (fact) && (start == NULL || fact->time > start->time + MINUTE))
        g_hash_table_insert (terms, GUINT_TO_POINTER (term), (gpointer) fact);
    }
  return terms;
}

/* Returns the difference between two zones that a difference in time amounts to, or 0. */
static ElectorTime
round_to_zone (ElectorTime difference)
{
  ElectorTime zone = (ABS (difference) + HOUR / 8) / (HOUR / 4) * (HOUR / 4);
  ElectorTime margin = zone % HOUR == 0 ? HOUR_MARGIN : zone % (HOUR / 2) == 0 ? HALF_HOUR_MARGIN : QUARTER_HOUR_MARGIN;

  /* A member that returns after exactly 15 or 30 minutes is more likely than two zones so close together. */
  if (zone < HOUR || zone > ZONES_APART_MAX || ABS (ABS (difference) - zone) > margin)
    return 0;
  return difference < 0 ? -zone : zone;
}

static gboolean
overlap (const ElectorMember *one, const ElectorMember *other)
{
  return elector_member_get_fact (one, 0)->time <= elector_member_get_fact (other, other->facts->len - 1)->time
         && elector_member_get_fact (other, 0)->time <= elector_member_get_fact (one, one->facts->len - 1)->time;
}

/* Finds what must be added to the times of member to put them in the zone of reference. Returns FALSE if unknown. */
static gboolean
measure (const ElectorMember *member, const ElectorMember *reference, GHashTable *reference_terms, ElectorTime *shift)
{
  g_autoptr (GHashTable) terms = index_terms (member);
  guint n_common = 0, n_fitting = 0;
  GHashTableIter iter;
  gpointer term, fact;
  gboolean is_mixed = FALSE;

  *shift = 0;
  g_hash_table_iter_init (&iter, terms);
  while (g_hash_table_iter_next (&iter, &term, &fact))
    {
      const ElectorFact *other = g_hash_table_lookup (reference_terms, term);
      ElectorTime difference = other != NULL ? other->time - ((const ElectorFact *) fact)->time : 0;
      ElectorTime zone = round_to_zone (difference);

      if (other == NULL)
        continue;
      if (ABS (difference) < SAME_ZONE_MAX)
        {
          *shift = 0;
          return TRUE;
        }
      n_common++;
      n_fitting += zone != 0;
      is_mixed = is_mixed || (zone != 0 && *shift != 0 && zone != *shift);
      *shift = zone != 0 ? zone : *shift;
    }
  return !is_mixed && 2 * n_fitting >= n_common && n_fitting >= (overlap (member, reference) ? 2u : 1u);
}

/* Returns the member whose zone is known, or else the one with the longest log; or NULL if none could be shifted. */
static const ElectorMember *
choose_reference (const ElectorCluster *self)
{
  const ElectorMember *best = NULL;
  gboolean has_movable = FALSE;

  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);

      has_movable = has_movable || is_movable (member);
      if (elector_member_has_log (member)
          && (best == NULL || is_movable (best) > is_movable (member)
              || (is_movable (best) == is_movable (member) && member->facts->len > best->facts->len)))
        best = member;
    }
  return has_movable ? best : NULL;
}

/* Returns the shift that most members have, so that the others are moved instead. */
static ElectorTime
find_commonest (const ElectorTime *shifts, const gboolean *is_measured, guint n)
{
  ElectorTime best = 0;
  guint best_count = 0;

  for (guint i = 0; i < n; i++)
    {
      guint count = 0;

      for (guint j = 0; is_measured[i] && j < n; j++)
        count += is_measured[j] && shifts[j] == shifts[i];
      if (count > best_count || (count > 0 && count == best_count && shifts[i] == 0))
        {
          best = shifts[i];
          best_count = count;
        }
    }
  return best;
}

void
elector_cluster_align_time_zones (ElectorCluster *self)
{
  const ElectorMember *reference = choose_reference (self);
  g_autoptr (GHashTable) terms = reference != NULL ? index_terms (reference) : NULL;
  g_autofree ElectorTime *shifts = g_new0 (ElectorTime, self->members->len);
  g_autofree gboolean *is_measured = g_new0 (gboolean, self->members->len);
  ElectorTime common;

  if (reference == NULL)
    return;
  for (guint i = 0; i < self->members->len; i++)
    {
      const ElectorMember *member = self->members->pdata[i];

      is_measured[i] = member == reference || (is_movable (member) && measure (member, reference, terms, &shifts[i]));
    }
  common = is_movable (reference) ? find_commonest (shifts, is_measured, self->members->len) : 0;
  for (guint i = 0; i < self->members->len; i++)
    if (is_measured[i] && shifts[i] != common)
      elector_member_shift_clock (self->members->pdata[i], shifts[i] - common, ELECTOR_SHIFT_TIME_ZONE);
}
