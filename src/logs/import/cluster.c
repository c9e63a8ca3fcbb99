/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/cluster.h"

#include "logs/import/log-names.h"
#include "logs/import/processes.h"

#include <string.h>

static void
free_member (gpointer data)
{
  ElectorMember *self = data;

  g_free (self->name);
  g_free (self->id);
  g_array_unref (self->facts);
  g_array_unref (self->other_lines);
  g_array_unref (self->operations);
  g_array_unref (self->processes);
  g_free (self);
}

ElectorCluster *
elector_cluster_new (const ElectorLogSystem *system)
{
  ElectorCluster *self = g_new0 (ElectorCluster, 1);

  self->system = system;
  self->product = system->products->pdata[0];
  self->members = g_ptr_array_new_with_free_func (free_member);
  self->sizes = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  return self;
}

void
elector_cluster_free (ElectorCluster *self)
{
  g_free (self->version);
  g_free (self->group);
  g_ptr_array_unref (self->members);
  g_array_unref (self->sizes);
  g_free (self);
}

/* Adds a member without a name and without facts. */
ElectorMember *
elector_cluster_add_member (ElectorCluster *self)
{
  ElectorMember *member = g_new0 (ElectorMember, 1);

  member->facts = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  member->other_lines = g_array_new (FALSE, FALSE, sizeof (ElectorFact));
  member->operations = g_array_new (FALSE, FALSE, sizeof (ElectorOperation));
  member->processes = g_array_new (FALSE, FALSE, sizeof (ElectorMemberProcess));
  g_ptr_array_add (self->members, member);
  return member;
}

/* Returns the number of the member with this name or id, or 0. */
guint
elector_cluster_find_member (const ElectorCluster *self, const char *name)
{
  guint found = 0;

  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);

      if (g_strcmp0 (member->name, name) == 0)
        return i;
      if (g_strcmp0 (member->id, name) == 0)
        found = i;
    }
  return found;
}

/* Whether a log may be that of a voter which seems to have none: it does not say who wrote it, and never mentions that
 * voter as a peer. */
gboolean
elector_cluster_may_be_same (const ElectorCluster *self, guint writer, guint absent)
{
  const ElectorMember *log = elector_cluster_get_member (self, writer),
                      *other = elector_cluster_get_member (self, absent);

  if (!elector_member_has_log (log) || log->id != NULL || log->is_observer || elector_member_has_log (other)
      || !other->is_voter || other->id == NULL)
    return FALSE;
  for (guint i = 0; i < log->facts->len; i++)
    if (elector_member_get_fact (log, i)->peer == absent)
      return FALSE;
  return TRUE;
}

/* Whether none of the logs can be a member's. */
gboolean
elector_cluster_lacks_log (const ElectorCluster *self, guint member)
{
  for (guint i = 1; i <= self->members->len; i++)
    if (elector_cluster_may_be_same (self, i, member))
      return FALSE;
  return !elector_member_has_log (elector_cluster_get_member (self, member));
}

/* Returns the number of voters that the logs state, or else a working assumption that must not be printed: the voters
 * that they mention, and at least three. */
guint
elector_cluster_count_voters (const ElectorCluster *self)
{
  guint n = 0;

  if (self->n_voters > 0)
    return self->n_voters;
  for (guint i = 1; i <= self->members->len; i++)
    n += elector_cluster_get_member (self, i)->is_voter;
  return MAX (n, 3);
}

/* Finds the times of the first and the last line. Returns FALSE if there is none. */
gboolean
elector_cluster_get_span (const ElectorCluster *self, gint64 *first, gint64 *last)
{
  *first = G_MAXINT64;
  *last = G_MININT64;
  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);

      if (!elector_member_has_log (member))
        continue;
      *first = MIN (*first, elector_member_get_fact (member, 0)->time);
      *last = MAX (*last, elector_member_get_fact (member, member->facts->len - 1)->time);
    }
  return *first <= *last;
}

/* Whether the logs name a version, and it is minimum or later. */
gboolean
elector_cluster_has_version (const ElectorCluster *self, const char *minimum)
{
  return self->version != NULL && elector_log_name_compare (self->version, minimum) >= 0;
}

/* Returns pointers to the facts of these kinds of all members, by time. */
GPtrArray *
elector_cluster_merge_facts (const ElectorCluster *self, ElectorFactKinds kinds)
{
  GPtrArray *facts = g_ptr_array_new ();

  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);

      for (guint j = 0; j < member->facts->len; j++)
        if (elector_fact_is (elector_member_get_fact (member, j), kinds))
          g_ptr_array_add (facts, (gpointer) elector_member_get_fact (member, j));
    }
  g_ptr_array_sort (facts, elector_fact_compare_pointers);
  return facts;
}

/* Returns the index of the first fact at or after time. */
guint
elector_member_seek (const ElectorMember *self, gint64 time)
{
  return elector_facts_seek (self->facts, time);
}

/* Whether the member's log begins at or before from, and ends at or after to. */
gboolean
elector_member_covers (const ElectorMember *self, gint64 from, gint64 to)
{
  return elector_member_has_log (self) && elector_member_get_fact (self, 0)->time <= from
         && elector_member_get_fact (self, self->facts->len - 1)->time >= to;
}

/* Returns the first fact of one of these kinds between from and to, inclusive; or NULL. */
const ElectorFact *
elector_member_find_first (const ElectorMember *self, ElectorFactKinds kinds, gint64 from, gint64 to)
{
  for (guint i = elector_member_seek (self, from); i < self->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self, i);

      if (fact->time > to)
        break;
      if (elector_fact_is (fact, kinds))
        return fact;
    }
  return NULL;
}

/* Returns the first line between from and to, recognized or not, which shows that the member was running; or NULL. */
const ElectorFact *
elector_member_find_sign_of_life (const ElectorMember *self, gint64 from, gint64 to)
{
  const ElectorFact *first = elector_member_find_first (self, ELECTOR_FACTS_ACTIVITY, from, to);

  for (guint i = elector_facts_seek (self->other_lines, from); i < self->other_lines->len; i++)
    {
      const ElectorFact *line = &g_array_index (self->other_lines, ElectorFact, i);

      if (line->time > to || (first != NULL && line->time >= first->time))
        break;
      if (elector_fact_is_timed (line) && !elector_fact_has (line, ELECTOR_FACT_IS_FOREIGN))
        return line;
    }
  return first;
}

/* Returns the first unrecognized line between from and to that has one of these flags, or NULL. */
const ElectorFact *
elector_member_find_other_line (const ElectorMember *self, guint flags, gint64 from, gint64 to)
{
  for (guint i = elector_facts_seek (self->other_lines, from); i < self->other_lines->len; i++)
    {
      const ElectorFact *line = &g_array_index (self->other_lines, ElectorFact, i);

      if (line->time > to)
        break;
      if (elector_fact_has (line, flags))
        return line;
    }
  return NULL;
}

/* Returns the last fact of one of these kinds between from and to, inclusive; or NULL. */
const ElectorFact *
elector_member_find_last (const ElectorMember *self, ElectorFactKinds kinds, gint64 from, gint64 to)
{
  for (guint i = to < G_MAXINT64 ? elector_member_seek (self, to + 1) : self->facts->len; i > 0; i--)
    {
      const ElectorFact *fact = elector_member_get_fact (self, i - 1);

      if (fact->time < from)
        break;
      if (elector_fact_is (fact, kinds))
        return fact;
    }
  return NULL;
}

/* --- Wins without followers --- */

/* Turns the lines about a win, up to its failure, into lines of an election that goes on. */
static void
revoke_win (const ElectorCluster *self, const ElectorFact *win, ElectorFact *failure)
{
  ElectorTime spread = (failure->time - win->time) / 4;

  for (guint i = 1; i <= self->members->len; i++)
    {
      GArray *facts = elector_cluster_get_member (self, i)->facts;

      for (guint k = elector_facts_seek (facts, win->time - spread); k < facts->len; k++)
        {
          ElectorFact *fact = &g_array_index (facts, ElectorFact, k);

          if (fact->time > failure->time)
            break;
          if (fact->kind == ELECTOR_FACT_LEADER && fact->peer == win->member)
            fact->kind = ELECTOR_FACT_REACHABLE;
          else if (i == win->member ? fact >= win && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER)
                                    : fact->kind == ELECTOR_FACT_ROLE && fact->flags == 0)
            fact->flags =
                fact->kind == ELECTOR_FACT_ROLE ? ELECTOR_FACT_IS_CANDIDATE : fact->flags & ~ELECTOR_FACT_IS_LEADER;
        }
    }
  failure->kind = ELECTOR_FACT_ERROR;
}

/* A winner that gives up waiting for its followers has never led, so the outage after the leader before it goes on. If
 * there is no such leader, or another member wins meanwhile, the lines stay as they are. */
void
elector_cluster_revoke_failed_wins (ElectorCluster *self)
{
  const ElectorFactKinds failures = ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (ERROR);
  g_autoptr (GPtrArray) facts = NULL;
  const ElectorFact *win = NULL; /* the first line of the latest, until its winner has another role */
  guint n_wins = 0;

  if (self->system->election != ELECTOR_ELECTION_VOTE
      || !elector_log_system_logs (self->system, ELECTOR_FACT_ERROR, ELECTOR_FACT_IS_UNRENEWED))
    return;
  facts = elector_cluster_merge_facts (self, failures | ELECTOR_FACT_BIT (ROLE));
  for (guint i = 0; i < facts->len; i++)
    {
      ElectorFact *fact = facts->pdata[i];
      gboolean is_winner = win != NULL && fact->member == win->member;

      if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER) != is_winner)
        {
          win = is_winner ? NULL : fact;
          n_wins += !is_winner;
        }
      else if (is_winner && n_wins > 1 && elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED)
               && !elector_cluster_get_member (self, fact->member)->is_filtered)
        revoke_win (self, g_steal_pointer (&win), fact);
    }
}
