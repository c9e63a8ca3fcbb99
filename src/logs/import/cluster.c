/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/cluster.h"

#include "logs/import/log-names.h"
#include "logs/import/processes.h"

#include <string.h>

/* A follower takes its role at most this long before the winner does. */
#define FOLLOWER_LEAD (5 * ELECTOR_SEC)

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
  g_clear_pointer (&self->identifiers, g_ptr_array_unref);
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

/* A member's latest win. */
typedef struct
{
  const ElectorFact *first; /* line about it; NULL: the member has another role */
  gboolean has_followers;
  gboolean has_role; /* a line has shown any role of the member */
} Win;

/* Returns the first line in a period in which a member other than the winner has the leader's role, or NULL. */
static const ElectorFact *
find_rival (const ElectorCluster *self, guint winner, gint64 from, gint64 to)
{
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);

      for (guint k = elector_member_seek (member, from); i != winner && k < member->facts->len; k++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, k);

          if (fact->time > (first != NULL ? first->time : to))
            break;
          if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER))
            first = fact;
        }
    }
  return first;
}

/* Turns the lines about a win, up to a time, into lines of an election that goes on. Followers do not name their
 * leader. So unless the winner says that it had none, and has no rival, a member that does not give up in time may
 * follow another. */
static void
revoke_win (const ElectorCluster *self, const ElectorFact *win, gint64 end, gboolean is_stated)
{
  gint64 from = win->time - MIN ((end - win->time) / 4, FOLLOWER_LEAD);
  const ElectorFact *rival = find_rival (self, win->member, win->time, end);

  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);
      const ElectorFact *given_up =
          elector_member_find_last (member, ELECTOR_FACT_BIT (TIMEOUT), from, rival != NULL ? rival->time : end);

      for (guint k = elector_member_seek (member, from); k < member->facts->len; k++)
        {
          ElectorFact *fact = &g_array_index (member->facts, ElectorFact, k);
          gboolean follows_winner = (is_stated && rival == NULL) || (given_up != NULL && fact < given_up);

          if (fact->time > end)
            break;
          if (fact->kind == ELECTOR_FACT_LEADER && fact->peer == win->member)
            fact->kind = ELECTOR_FACT_REACHABLE;
          else if (i == win->member ? fact >= win && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER)
                                    : fact->kind == ELECTOR_FACT_ROLE && fact->flags == 0 && follows_winner)
            fact->flags =
                fact->kind == ELECTOR_FACT_ROLE ? ELECTOR_FACT_IS_CANDIDATE : fact->flags & ~ELECTOR_FACT_IS_LEADER;
        }
    }
}

/* Whether a line of a winner shows that it has, or has had, followers. */
gboolean
elector_fact_shows_followers (const ElectorFact *fact)
{
  return elector_fact_proves (fact, ELECTOR_LINE_PROOF_WRITES) || elector_fact_has (fact, ELECTOR_FACT_IS_FOLLOWER)
         || fact->kind == ELECTOR_FACT_ALONE;
}

/* Where a winner must first gather its followers, one that never does has never led, and the election goes on.
 *
 * A winner with an unfiltered log has failed if it says that it gives up waiting for them. If other winners log that
 * they have followers, it has also failed if it lacks such a line when its role or its process ends, or when the logs
 * end after another winner has gathered them. */
void
elector_cluster_revoke_failed_wins (ElectorCluster *self)
{
  const ElectorFactKinds ends = ELECTOR_FACTS_PROCESS_END | ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (TIMEOUT);
  const ElectorFactKinds failures = ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (ERROR);
  g_autoptr (GPtrArray) facts = NULL;
  g_autofree Win *wins = NULL;
  const ElectorFact *last_success = NULL;

  if (self->system->election != ELECTOR_ELECTION_VOTE
      || !elector_log_system_logs (self->system, ELECTOR_FACT_ERROR, ELECTOR_FACT_IS_UNRENEWED))
    return;
  facts = elector_cluster_merge_facts (self, ends | failures | ELECTOR_FACT_BIT (ALONE));
  wins = g_new0 (Win, self->members->len + 1);
  for (guint i = 0; i < facts->len; i++)
    if (elector_fact_has (facts->pdata[i], ELECTOR_FACT_IS_LEADER) && elector_fact_shows_followers (facts->pdata[i]))
      last_success = facts->pdata[i];
  for (guint i = 0; i < facts->len; i++)
    {
      ElectorFact *fact = facts->pdata[i];
      const ElectorMember *member = elector_cluster_get_member (self, fact->member);
      Win *win = &wins[fact->member];
      gboolean leads = fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER);
      gboolean gives_up = elector_fact_is (fact, failures) && elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED);

      if (leads && win->first == NULL && !member->is_filtered)
        *win = (Win) { .first = fact };
      else if (gives_up && !win->has_role && !member->is_filtered)
        win->first = elector_member_get_fact (member, 0); /* Its log begins after the win. */
      win->has_role |= elector_fact_is (fact, ends);
      win->has_followers |= elector_fact_shows_followers (fact);
      if (leads || win->first == NULL || !(gives_up || elector_fact_is (fact, ends)))
        continue;
      if (gives_up || (!win->has_followers && last_success != NULL))
        revoke_win (self, win->first, fact->time, gives_up);
      if (gives_up)
        fact->kind = ELECTOR_FACT_ERROR;
      win->first = NULL;
    }
  for (guint i = 1; i <= self->members->len && last_success != NULL; i++)
    if (wins[i].first != NULL && !wins[i].has_followers && last_success->time > wins[i].first->time)
      revoke_win (self, wins[i].first, last_success->time, FALSE);
}
