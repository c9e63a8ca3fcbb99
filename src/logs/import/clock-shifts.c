/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A message arrives after it was sent. Each pair of lines that log the two ends of one message therefore bounds the
 * difference between two clocks. Only lines that identify a message uniquely, by sender, receiver, type and term, are
 * paired. The bounds form a system of difference constraints, which is closed with the Floyd-Warshall algorithm. */

#include "logs/import/clock-shifts.h"

#include <string.h>

/* A line may be stamped this much later than the event, for example by a journal. */
#define TOLERANCE (50 * ELECTOR_MSEC)

#define QUARTER_HOUR (900 * ELECTOR_SEC)

/* With a bound on one side only, a shift is a time zone if it is this near to a whole number of quarter hours. */
#define ZONE_MARGIN (60 * ELECTOR_SEC)

/* No two zones are further apart. Logs that would need more are from different runs of the cluster. */
#define SHIFT_MAX (27 * (3600 * ELECTOR_SEC))

#define UNBOUNDED (G_MAXINT64 / 4)

typedef enum
{
  SENT_REQUEST, /* the member became a candidate */
  SENT_GRANT,   /* it granted its vote */
  SENT_VICTORY, /* it became leader */
  N_SENT
} Sent;

typedef struct
{
  const ElectorCluster *cluster;
  guint n;
  GHashTable **sent; /* by member and Sent: term -> the fact, or NULL if there are several */
  ElectorTime *most; /* [a * n + b]: the shift of member a + 1 exceeds that of b + 1 by at most this */
} Bounds;

/* Adds shift to all times of a member. */
void
elector_member_shift_clock (ElectorMember *self, ElectorTime shift, ElectorShiftReason reason)
{
  for (guint i = 0; i < self->facts->len; i++)
    g_array_index (self->facts, ElectorFact, i).time += shift;
  self->shift += shift;
  self->shift_reason = reason;
}

/* --- Pairs --- */

static GHashTable *
get_sent (const Bounds *self, guint member, Sent what)
{
  return self->sent[(member - 1) * N_SENT + what];
}

static void
index_fact (Bounds *self, const ElectorFact *fact)
{
  gpointer term = GUINT_TO_POINTER (fact->term);
  GHashTable *table;

  if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_CANDIDATE))
    table = get_sent (self, fact->member, SENT_REQUEST);
  else if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER))
    table = get_sent (self, fact->member, SENT_VICTORY);
  else if (fact->kind == ELECTOR_FACT_ANSWER && elector_fact_is_grant (fact))
    table = get_sent (self, fact->member, SENT_GRANT);
  else
    return;
  g_hash_table_insert (table, term, g_hash_table_contains (table, term) ? NULL : (gpointer) fact);
}

static const ElectorFact *
find_sent (const Bounds *self, guint member, Sent what, guint32 term)
{
  return g_hash_table_lookup (get_sent (self, member, what), GUINT_TO_POINTER (term));
}

/* Returns the line that logs the sending of the message whose arrival fact logs, or NULL. */
static const ElectorFact *
find_cause (const Bounds *self, const ElectorFact *fact)
{
  const ElectorFact *grant;

  if (fact->peer == 0 || elector_fact_has (fact, ELECTOR_FACT_IS_PRE | ELECTOR_FACT_IS_LOYAL))
    return NULL;
  switch (fact->kind)
    {
    case ELECTOR_FACT_ANSWER:
      /* A refusal may name the term of the voter instead of that of the request. */
      return elector_fact_is_grant (fact) ? find_sent (self, fact->peer, SENT_REQUEST, fact->term) : NULL;
    case ELECTOR_FACT_NEWER:
      return find_sent (self, fact->peer, SENT_REQUEST, fact->term);
    case ELECTOR_FACT_LEADER:
      return find_sent (self, fact->peer, SENT_VICTORY, fact->term);
    case ELECTOR_FACT_VOTE:
      grant = elector_fact_is_grant (fact) ? find_sent (self, fact->peer, SENT_GRANT, fact->term) : NULL;
      return grant != NULL && grant->peer == fact->member ? grant : NULL;
    default:
      return NULL;
    }
}

static void
require_order (Bounds *self, const ElectorFact *earlier, const ElectorFact *later)
{
  ElectorTime *most;

  if (earlier == NULL || earlier->member == later->member)
    return;
  most = &self->most[(earlier->member - 1) * self->n + later->member - 1];
  *most = MIN (*most, elector_fact_get_latest (later) - earlier->time);
}

static int
compare_terms (gconstpointer a, gconstpointer b)
{
  guint32 first = (*(const ElectorFact *const *) a)->term, second = (*(const ElectorFact *const *) b)->term;

  return (first > second) - (first < second);
}

/* Two majorities share a voter, so the winner of a term campaigned before anyone won a later term. */
static void
require_term_order (Bounds *self, GPtrArray *victories)
{
  g_ptr_array_sort (victories, compare_terms);
  for (guint i = 1; i < victories->len; i++)
    {
      const ElectorFact *earlier = victories->pdata[i - 1], *later = victories->pdata[i];

      if (earlier->term < later->term)
        require_order (self, find_sent (self, earlier->member, SENT_REQUEST, earlier->term), later);
    }
}

static gboolean
is_pairable (const ElectorFact *fact)
{
  return fact->term != 0 && elector_fact_is_timed (fact);
}

/* Indexes what each member sent. Returns FALSE if a member's terms start over, as after a restore from a backup: then
 * a term no longer identifies a message. */
static gboolean
index_members (Bounds *self)
{
  for (guint i = 1; i <= self->n; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);
      guint32 term = 0;
      gboolean has_run = FALSE, is_reset = FALSE;

      for (guint j = 0; j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          is_reset |= has_run && fact->kind == ELECTOR_FACT_START && elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP);
          is_reset &= fact->kind != ELECTOR_FACT_LEADER;
          has_run |=
              fact->kind == ELECTOR_FACT_ROLE && (fact->term == 0 || fact->term >= self->cluster->system->first_term);
          if (!is_pairable (fact))
            continue;
          if ((fact->kind == ELECTOR_FACT_LEADER && fact->term < term)
              || (is_reset && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER)))
            return FALSE;
          if (fact->kind == ELECTOR_FACT_LEADER)
            term = fact->term;
          index_fact (self, fact);
        }
    }
  return TRUE;
}

static void
collect_bounds (Bounds *self)
{
  g_autoptr (GPtrArray) victories = g_ptr_array_new ();

  for (guint i = 1; i <= self->n; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);

      for (guint j = 0; j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (!is_pairable (fact))
            continue;
          require_order (self, find_cause (self, fact), fact);
          if (fact->kind == ELECTOR_FACT_ROLE && find_sent (self, i, SENT_VICTORY, fact->term) == fact)
            g_ptr_array_add (victories, (gpointer) fact);
        }
    }
  require_term_order (self, victories);
}

/* --- Shifts --- */

static gboolean
is_contradicted (const Bounds *self)
{
  for (guint i = 0; i < self->n * self->n; i++)
    if (self->most[i] < -TOLERANCE)
      return TRUE;
  return FALSE;
}

/* Derives all bounds that follow from the known ones. Returns FALSE if they contradict each other. */
static gboolean
close_bounds (Bounds *self)
{
  guint n = self->n;

  for (guint via = 0; via < n; via++)
    for (guint a = 0; a < n; a++)
      {
        for (guint b = 0; b < n && self->most[a * n + via] < UNBOUNDED; b++)
          if (self->most[via * n + b] < UNBOUNDED && a != via && b != via)
            self->most[a * n + b] = MIN (self->most[a * n + b], self->most[a * n + via] + self->most[via * n + b]);
        if (self->most[a * n + a] < -TOLERANCE)
          return FALSE;
      }
  return TRUE;
}

/* Returns the smallest shift between low and high, or a time zone if one fits. */
static ElectorTime
choose_shift (ElectorTime low, ElectorTime high)
{
  gboolean is_negative = high < -TOLERANCE;
  ElectorTime near = is_negative ? -high : low, far = is_negative ? -low : high;
  ElectorTime zone = (near - TOLERANCE + QUARTER_HOUR - 1) / QUARTER_HOUR * QUARTER_HOUR;
  ElectorTime shift = near;

  if (near <= TOLERANCE)
    return 0;
  if (zone <= far + TOLERANCE && (far - near < QUARTER_HOUR ? near > ZONE_MARGIN : zone - near <= ZONE_MARGIN))
    shift = zone;
  return is_negative ? -shift : shift;
}

static ElectorTime
fit_member (const Bounds *self, guint member, const ElectorTime *shifts, const gboolean *is_fixed)
{
  ElectorTime low = -UNBOUNDED, high = UNBOUNDED;

  for (guint other = 0; other < self->n; other++)
    if (is_fixed[other])
      {
        low = MAX (low, shifts[other] - self->most[other * self->n + member]);
        high = MIN (high, shifts[other] + self->most[member * self->n + other]);
      }
  return choose_shift (low, high);
}

/* Finds shifts that leave the reference member and those that the user has set unchanged. Returns their cost: the fewer
 * members are shifted the better, and a time zone is more plausible than another offset. */
static guint
solve (const Bounds *self, guint reference, ElectorTime *shifts)
{
  g_autofree gboolean *is_fixed = g_new0 (gboolean, self->n);
  gboolean has_user_shift = FALSE;
  guint cost = 0;

  for (guint i = 0; i < self->n; i++)
    {
      shifts[i] = 0;
      is_fixed[i] = elector_cluster_get_member (self->cluster, i + 1)->shift_reason == ELECTOR_SHIFT_USER;
      has_user_shift = has_user_shift || is_fixed[i];
    }
  is_fixed[reference] = is_fixed[reference] || !has_user_shift;
  for (guint i = 0; i < self->n; i++)
    is_fixed[i] = is_fixed[i] || fit_member (self, i, shifts, is_fixed) == 0;
  for (guint i = 0; i < self->n; i++)
    {
      if (is_fixed[i])
        continue;
      shifts[i] = fit_member (self, i, shifts, is_fixed);
      is_fixed[i] = TRUE;
      if (ABS (shifts[i]) > SHIFT_MAX)
        return G_MAXUINT;
      if (shifts[i] != 0)
        cost += shifts[i] % QUARTER_HOUR == 0 ? 4 : 6;
      if (shifts[i] != 0 && (elector_member_get_fact (self->cluster->members->pdata[i], 0)->stamp & ELECTOR_STAMP_ZONE))
        cost++;
    }
  return cost;
}

static gboolean
apply_best_shifts (const Bounds *self)
{
  g_autofree ElectorTime *shifts = g_new0 (ElectorTime, self->n);
  guint best = 0, best_cost = G_MAXUINT;

  for (guint i = 0; i < self->n; i++)
    {
      guint cost = elector_member_has_log (self->cluster->members->pdata[i]) ? solve (self, i, shifts) : G_MAXUINT;

      if (cost < best_cost)
        {
          best = i;
          best_cost = cost;
        }
    }
  if (best_cost == G_MAXUINT)
    return FALSE;
  solve (self, best, shifts);
  for (guint i = 0; i < self->n; i++)
    if (shifts[i] != 0)
      elector_member_shift_clock (self->cluster->members->pdata[i], shifts[i],
                                  shifts[i] % QUARTER_HOUR == 0 ? ELECTOR_SHIFT_TIME_ZONE : ELECTOR_SHIFT_CAUSALITY);
  return TRUE;
}

/* Shifts as few clocks as possible, and none unless paired lines contradict causality. */
void
elector_cluster_correct_clocks (ElectorCluster *self)
{
  guint n = self->members->len;
  g_autoptr (GPtrArray) tables = g_ptr_array_new_with_free_func ((GDestroyNotify) g_hash_table_unref);
  g_autofree ElectorTime *most = g_new (ElectorTime, (gsize) n * n);
  Bounds bounds = { .cluster = self, .n = n, .most = most };

  if (self->system->election != ELECTOR_ELECTION_VOTE)
    return;
  for (guint i = 0; i < n * N_SENT; i++)
    g_ptr_array_add (tables, g_hash_table_new (NULL, NULL));
  bounds.sent = (GHashTable **) tables->pdata;
  for (guint i = 0; i < n * n; i++)
    most[i] = i % (n + 1) == 0 ? 0 : UNBOUNDED;
  if (!index_members (&bounds))
    return;
  collect_bounds (&bounds);
  if (is_contradicted (&bounds))
    self->has_clock_conflict = !close_bounds (&bounds) || !apply_best_shifts (&bounds);
}
