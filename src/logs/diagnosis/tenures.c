/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/tenures.h"

#include "logs/diagnosis/case.h"
#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/first-leader.h"
#include "logs/import/monitor-actions.h"
#include "logs/import/operations.h"

/* How many later facts are searched for the term of a line that names none. */
#define TERM_LOOKAHEAD 20

/* How many later facts are searched for the end of a monitor's backlog. The bound keeps the search linear. */
#define BACKLOG_LOOKAHEAD 200

/* A leader that is replaced within this time of its restart has not resumed: the failover was already under way. */
#define RESUMPTION_MIN (3 * ELECTOR_SEC)

/* Servers and monitors that are started together log their starts within this time. */
#define JOINT_START (15 * ELECTOR_SEC)

/* A monitor notices a restart within this time. */
#define RESTART_NOTICED (30 * ELECTOR_SEC)

/* A message of an outdated term shows a tenure only if the next one begins within so many timeouts. */
#define OUTDATED_MAX 3

/* While a new cluster elects its first leader, one win follows another within so many timeouts. */
#define FIRST_ELECTION_GAP 3

/* The members of a cluster are started within this time. */
#define RUN_START (3600 * ELECTOR_SEC)

/* What a member's log has shown so far. */
typedef struct
{
  guint32 term;            /* the last that it named */
  guint32 earlier_term;    /* the one that it named before that */
  guint32 campaign_term;   /* in which it is a candidate, or 0 */
  guint32 leader_term;     /* the highest for which it named a leader */
  guint32 resigned_term;   /* in which it last gave up its own leadership, if the line names that; or 0 */
  ElectorTenure *view;     /* the last tenure that it knew of */
  ElectorTenure *own;      /* its own latest tenure */
  gboolean leads;          /* in its own opinion */
  const ElectorFact *vote; /* the last that it granted, or NULL */
  gboolean has_restarted;  /* since its latest tenure began */
  ElectorTenure *missed;   /* during which it found that there was no working leader, or NULL */
  ElectorTenure *left;     /* the last tenure whose leader it reported as lost, or NULL */
  gboolean is_candidate;   /* according to its last line about its role */
  gboolean has_campaigned; /* since its latest tenure began */
  const ElectorFact *win;  /* its first line in its latest tenure that is logged once for each win, or NULL */
  gboolean is_doubted;     /* a member has timed out on it since the last line that named it as the leader */
  guint configured;        /* the leader that its configuration names against the other lines, or 0 */
  gboolean is_starting;    /* it has named no term since its start */
  gboolean is_reset;       /* it has started without its earlier term, and has known no leader since */
} MemberState;

typedef struct
{
  const ElectorCluster *cluster;
  GArray *timers;
  GPtrArray *tenures;
  GHashTable *by_term;     /* the tenures of this era */
  MemberState *members;    /* by number */
  ElectorTenure *current;  /* the one with the highest rank */
  ElectorTenure *previous; /* the one before that */
  guint era;
  gint64 first; /* the time of the first line */
} Finder;

/* Ranks leave room below each term for the tenures that are only known to come before it. */
static gint64
rank_term (guint32 term)
{
  return (gint64) term * 2;
}

static ElectorTenure *
add_tenure (Finder *self, guint leader, guint32 term, gint64 rank, const ElectorFact *claim)
{
  ElectorTenure *tenure = g_new0 (ElectorTenure, 1);
  MemberState *state = &self->members[leader];

  *tenure = (ElectorTenure) {
    .leader = leader, .term = term, .start = claim->time, .claim = claim, .era = self->era, .rank = rank
  };
  g_ptr_array_add (self->tenures, tenure);
  state->has_restarted = state->has_campaigned = state->is_doubted = FALSE;
  state->win = NULL;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    self->members[i].is_reset = FALSE;
  if (term != 0 && !g_hash_table_contains (self->by_term, GUINT_TO_POINTER (term)))
    g_hash_table_insert (self->by_term, GUINT_TO_POINTER (term), tenure);
  if (self->current == NULL || rank >= self->current->rank)
    {
      self->previous = self->current;
      self->current = tenure;
    }
  if (state->own == NULL || state->own->era < self->era || rank >= state->own->rank)
    state->own = tenure;
  return tenure;
}

/* Adds a tenure of unknown term after all that are known. */
static ElectorTenure *
append_tenure (Finder *self, guint leader, const ElectorFact *claim)
{
  gint64 rank = rank_term (self->members[claim->member].term);

  if (self->current != NULL)
    rank = MAX (rank, self->current->rank);
  return add_tenure (self, leader, 0, rank, claim);
}

/* Whether a term is won again because the whole cluster was restored: every member that runs has lost its term, and
 * the old leader's process has ended or a majority has started over. If only some of the running members have lost
 * their state, a second winner is a real violation. */
static gboolean
is_restored (const Finder *self, guint leader, guint32 term, const ElectorFact *fact)
{
  const ElectorTenure *old = self->current, *known = g_hash_table_lookup (self->by_term, GUINT_TO_POINTER (term));
  gint64 election = fact->time - elector_timers_find (self->timers, fact->time)->timeout / 4;
  guint n_voters = old != NULL ? elector_cluster_count_voters_at (self->cluster, old->start) : 0;
  guint n_reset = 0;

  if (!self->members[fact->member].is_reset || old == NULL || rank_term (term) > old->rank
      || (known != NULL && known->leader == leader && !self->members[leader].is_reset))
    return FALSE;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (self->members[i].is_reset)
      n_reset++;
    else if (elector_member_runs_at (elector_cluster_get_member (self->cluster, i), election))
      return FALSE;
  /* The majority of a cluster of one is its leader. */
  return (n_voters > 1 && n_reset > n_voters / 2)
         || elector_member_find_first (elector_cluster_get_member (self->cluster, old->leader),
                                       ELECTOR_FACTS_PROCESS_END, old->start, G_MAXINT64)
                != NULL;
}

/* The terms start over after a restore. A member that names the leader of a lower term than before shows that too. */
static void
begin_era_if_reset (Finder *self, guint leader, guint32 term, const ElectorFact *fact)
{
  MemberState *state = &self->members[fact->member];

  if (term < state->leader_term || is_restored (self, leader, term, fact))
    {
      self->era++;
      self->current = self->previous = NULL;
      g_hash_table_remove_all (self->by_term);
      for (guint i = 1; i <= self->cluster->members->len; i++)
        self->members[i].leader_term = 0;
    }
  state->leader_term = term;
  state->is_reset = FALSE;
}

/* Returns another member's win of a term if the current leader's process keeps running after a line. The cluster as a
 * whole was then not restored. */
static const ElectorFact *
find_rival (const Finder *self, guint leader, guint32 term, const ElectorFact *fact)
{
  const ElectorTenure *old = self->current, *known = g_hash_table_lookup (self->by_term, GUINT_TO_POINTER (term));
  const ElectorMember *member = old != NULL ? elector_cluster_get_member (self->cluster, old->leader) : NULL;

  if (member == NULL || known == NULL || known->leader == leader || member->is_filtered
      || !self->members[old->leader].leads || !elector_member_runs_at (member, fact->time))
    return NULL;
  return known->elected;
}

/* Returns the tenure of a leader in a known term. */
static ElectorTenure *
find_by_term (Finder *self, guint leader, guint32 term, const ElectorFact *fact)
{
  ElectorTenure *tenure, *own = self->members[leader].own;
  const ElectorFact *rival =
      term < self->members[fact->member].leader_term ? find_rival (self, leader, term, fact) : NULL;

  begin_era_if_reset (self, leader, term, fact);
  tenure = g_hash_table_lookup (self->by_term, GUINT_TO_POINTER (term));
  if (tenure != NULL && tenure->leader == leader)
    return tenure;
  if (own != NULL && own->era == self->era && own->term == term)
    return own;

  /* The first lines about a new leader may name no term. */
  if (own != NULL && (own == self->current || (fact->member == leader && self->members[leader].leads)) && own->term == 0
      && !own->is_inherited && fact->time - own->start < elector_timers_find (self->timers, fact->time)->timeout
      && (own->elected == NULL || self->members[leader].leads)
      && (own->elected != NULL || self->members[fact->member].vote == NULL
          || self->members[fact->member].vote->time <= own->start))
    {
      own->term = term;
      own->rank = rank_term (term);
      g_hash_table_insert (self->by_term, GUINT_TO_POINTER (term), own);
      return own;
    }
  tenure = add_tenure (self, leader, term, rank_term (term), fact);
  tenure->rival = rival;
  return tenure;
}

/* Whether a member that leads has won again, and so must have lost its leadership in between. One election has several
 * lines, and a paste may repeat one. A lock is acquired before any other line about holding it. */
static gboolean
is_second_win (const Finder *self, const ElectorFact *fact)
{
  const MemberState *state = &self->members[fact->member];

  if (!elector_fact_has (fact, ELECTOR_FACT_IS_WON))
    return FALSE;
  if (self->cluster->system->election == ELECTOR_ELECTION_LOCK)
    return fact->time - state->own->start > ELECTOR_SEC;
  return state->win != NULL && state->win->pattern == fact->pattern && fact->time - state->win->time > ELECTOR_SEC;
}

static void
read_election (Finder *self, const ElectorFact *fact)
{
  MemberState *state = &self->members[fact->member];
  guint32 term = fact->term != 0 ? fact->term : state->campaign_term;
  ElectorTenure *tenure = state->own;

  if (state->leads && fact->term == 0 && is_second_win (self, fact))
    tenure = append_tenure (self, fact->member, fact);
  else if (state->leads && (term == 0 || term == tenure->term))
    return;
  else if (term != 0)
    tenure = find_by_term (self, fact->member, term, fact);
  else if (tenure == NULL || tenure != self->current || tenure->elected != NULL || tenure->claim->member == fact->member
           || state->missed == tenure
           || fact->time - tenure->start > elector_timers_find (self->timers, fact->time)->timeout)
    tenure = append_tenure (self, fact->member, fact);
  if (tenure->elected == NULL)
    {
      tenure->elected = fact;
      tenure->start = fact->time;
    }
  state->view = state->own = tenure;
  state->leads = TRUE;
}

/* Whether a belief names a member that led before the logs begin, and has not yet noticed its replacement. Its
 * unfiltered log shows no election, and one of these rules out an election before that log begins:
 *
 * - The current leader's log shows that it leads on, and the line is the named member's own, or that of a candidate. A
 *   member that had voted for a new leader would follow it.
 * - The writer missed the current leader within the last timeout, and the named member's log began before that. */
static gboolean
is_woken_predecessor (const Finder *self, guint leader, const ElectorFact *fact)
{
  const ElectorTenure *current = self->current;
  const ElectorMember *named = elector_cluster_get_member (self->cluster, leader);
  const ElectorMember *incumbent = elector_cluster_get_member (self->cluster, current->leader);
  const ElectorMember *writer = elector_cluster_get_member (self->cluster, fact->member);
  ElectorTime timeout = elector_timers_find (self->timers, fact->time)->timeout;
  const ElectorFact *complaint = NULL;
  gboolean leads_on = self->members[current->leader].leads && !incumbent->is_filtered
                      && elector_member_covers (incumbent, current->start, fact->time);

  if (self->cluster->system->election != ELECTOR_ELECTION_VOTE || named->is_filtered)
    return FALSE;
  if (fact->member == leader)
    return leads_on;
  if (leads_on && self->members[fact->member].is_candidate && elector_member_has_whole_log (named, fact->time))
    return TRUE;
  complaint = elector_member_find_first (writer, ELECTOR_FACT_BIT (TIMEOUT), MAX (current->start, fact->time - timeout),
                                         fact->time);
  return complaint != NULL && elector_member_has_whole_log (named, complaint->time);
}

/* Whether a belief without a term refers to a tenure that is over. */
static gboolean
is_stale (const Finder *self, guint leader, const ElectorFact *fact)
{
  const ElectorTenure *own = self->members[leader].own;

  if (self->current == NULL)
    return FALSE;
  if (own == NULL)
    return is_woken_predecessor (self, leader, fact);
  if (fact->member == leader)
    return self->members[leader].leads;
  if (fact->member == self->current->leader && self->members[fact->member].leads
      && self->cluster->system->election == ELECTOR_ELECTION_VOTE)
    return TRUE;

  /* Monitors may promote a former leader that never stepped down, which then has no change of role to log. */
  if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR && fact->previous == self->current->leader)
    return FALSE;

  /* The leader's own log would show a new election. */
  if (elector_member_covers (elector_cluster_get_member (self->cluster, leader), own->start, fact->time))
    return TRUE;
  return own == self->previous
         && fact->time - self->current->start < elector_timers_find (self->timers, fact->time)->timeout / 4;
}

/* Returns the member's term at a fact, or else an upper bound from the next that it names, or 0. */
static guint32
estimate_term (const Finder *self, const ElectorFact *fact)
{
  const ElectorMember *member = elector_cluster_get_member (self->cluster, fact->member);
  const ElectorFact *end = elector_member_get_fact (member, 0) + member->facts->len;

  if (self->members[fact->member].term != 0)
    return self->members[fact->member].term;
  for (const ElectorFact *later = fact; later < MIN (end, fact + TERM_LOOKAHEAD); later++)
    if (later->term != 0)
      return later->term;
  return 0;
}

/* Whether a line about the loss of a leader refers to a later tenure than the last that is known of that leader. */
static gboolean
implies_later_tenure (const Finder *self, const ElectorTenure *own, const ElectorFact *fact)
{
  const MemberState *state = &self->members[fact->member];
  guint32 term = estimate_term (self, fact), own_term = MAX (own->term, own->term_max);

  /* The writer had this leader in a later term. */
  if (fact->kind == ELECTOR_FACT_LOST && fact->term > state->earlier_term && own->era == self->era && own_term != 0
      && state->earlier_term > own_term)
    return TRUE;

  /* A deposed leader goes on logging its end for a while. */
  if (fact->member == own->leader)
    return fact->kind == ELECTOR_FACT_ALONE && state->has_campaigned && !state->leads && own->elected == NULL
           && self->current != own;

  /* The writer had given up on that tenure, and another has begun since. */
  if (fact->kind == ELECTOR_FACT_TIMEOUT && self->cluster->system->election == ELECTOR_ELECTION_VOTE
      && self->current != NULL && self->current != own && (state->left == own || state->view == self->current)
      && fact->time - self->current->start > elector_timers_find (self->timers, fact->time)->timeout)
    return TRUE;
  return state->view != NULL && state->view->leader != own->leader && state->view->era == own->era
         && state->view->rank >= own->rank && state->view->start > own->start && rank_term (term) > state->view->rank;
}

/* Whether a leader that logs a late heartbeat had fallen silent while, or before, another tenure went on. It was then
 * elected before that tenure. Of two leaders that wake together, the one with the longer silence came first. A follower
 * misses its leader within two timeouts, unless it has just woken too. */
static gboolean
fell_silent_before (const ElectorFact *late, const ElectorTenure *other, ElectorTime timeout)
{
  gint64 silent_since = late->time - elector_fact_get_duration (late);

  if (other->claim->kind == ELECTOR_FACT_LATE_HEARTBEAT)
    return silent_since < other->claim->time - elector_fact_get_duration (other->claim);
  return silent_since < other->start - 2 * timeout && late->time > other->start + timeout;
}

/* Whether the leader whose loss a line reports has led before the current one, and not after it. A leader that was
 * stalled or cut off reports its loss late. */
static gboolean
precedes_current (const Finder *self, guint leader, const ElectorFact *fact)
{
  const ElectorTenure *current = self->current;
  const ElectorMember *member = elector_cluster_get_member (self->cluster, leader), *rival;
  const ElectorTimers *timers = elector_timers_find (self->timers, fact->time);
  const ElectorFact *news = NULL;

  if (current == NULL || current->leader == leader)
    return FALSE;

  if (fact->kind == ELECTOR_FACT_LATE_HEARTBEAT && fell_silent_before (fact, current, timers->timeout))
    return TRUE;

  /* A member that was away reports the change to the current leader late. */
  if (fact->kind == ELECTOR_FACT_LEADER && fact->peer == current->leader && (fact->term == 0 || !current->is_inherited))
    return TRUE;

  /* The current leader had a newer term without having campaigned since, so it has led in that term. */
  rival = elector_cluster_get_member (self->cluster, current->leader);
  news = elector_member_find_last (member, ELECTOR_FACT_BIT (NEWER), fact->time - ELECTOR_SEC, fact->time);
  if (fact->member == leader && news != NULL && news->peer == current->leader && !rival->is_filtered
      && elector_member_covers (rival, current->start, fact->time) && !self->members[current->leader].has_campaigned)
    return TRUE;
  if (current->is_inherited)
    return FALSE;
  if (fact->member != leader
      || (self->members[leader].has_campaigned && self->cluster->system->election == ELECTOR_ELECTION_VOTE))
    return FALSE;
  if (self->members[leader].view == current && fact > elector_member_get_fact (member, 0)
      && fact[-1].peer == current->leader && fact->time - fact[-1].time < ELECTOR_SEC)
    return TRUE;

  /* It steps down, and at once learns of the leader that the others have. */
  news = elector_member_find_first (member, ELECTOR_FACT_BIT (LEADER), fact->time, fact->time + ELECTOR_SEC);
  if (fact->kind == ELECTOR_FACT_ALONE && news != NULL && news->peer == current->leader && news->term == current->term
      && self->members[leader].own == NULL && self->members[leader].view == NULL)
    return TRUE;

  /* The current holder's lock cannot have expired early enough for another one to miss its own deadline. */
  if (elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED) && current->elected != NULL
      && self->members[current->leader].leads && fact->time - current->start < timers->timeout + timers->deadline)
    return TRUE;

  /* Otherwise its log would show its election, or the other's would show a step-down. */
  return (!member->is_filtered && elector_member_covers (member, current->start, fact->time))
         || (current->term != 0 && current->term == self->members[leader].term && fact->term == 0)
         || (self->members[current->leader].leads && elector_member_covers (rival, current->start, fact->time)
             && elector_member_would_show (rival, ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (ROLE)));
}

/* Among tenures without terms, the order is that of the array. tenure must be its last element. */
static void
put_before_current (Finder *self, ElectorTenure *tenure)
{
  guint index = self->tenures->len - 1;

  tenure->rank = self->current->rank;
  while (self->tenures->pdata[index] != self->current)
    index--;
  g_ptr_array_insert (self->tenures, (gint) index, g_ptr_array_steal_index (self->tenures, self->tenures->len - 1));
}

/* Returns the term in which a leader led, if a line about its loss states it; or 0. Asking for pre-votes raises no
 * term, and a leader that resigns by itself may name its own. */
static guint32
find_stated_term (const Finder *self, guint leader, const ElectorFact *fact)
{
  const ElectorFact *loss = elector_member_find_first (elector_cluster_get_member (self->cluster, fact->member),
                                                       ELECTOR_FACT_BIT (LOST), fact->time, fact->time + ELECTOR_SEC);

  if (elector_fact_has (fact, ELECTOR_FACT_IS_ASKING) && fact->previous == leader)
    return fact->term;
  return fact->member == leader && loss != NULL && loss->peer == 0 ? loss->term : 0;
}

/* Reads a line that presupposes that leader has led, such as the loss of that leader. */
static void
read_implied (Finder *self, guint leader, const ElectorFact *fact)
{
  MemberState *state = &self->members[fact->member];
  ElectorTenure *tenure = self->members[leader].own;
  gboolean is_known = tenure != NULL, is_earlier = precedes_current (self, leader, fact);
  guint32 term = estimate_term (self, fact), stated = find_stated_term (self, leader, fact);
  gint64 rank = state->view != NULL ? state->view->rank : 0;

  if (is_known && (is_earlier || !implies_later_tenure (self, tenure, fact)))
    {
      if (state->view == NULL || (state->view->era == tenure->era && state->view->rank < tenure->rank))
        state->view = tenure;
      state->left = tenure;
      return;
    }

  if (is_earlier
      || (term == 0 && self->tenures->len == 1 && state->view == NULL && !self->current->is_inherited
          && (self->current->elected == NULL || self->members[self->current->leader].leads)))
    rank = MIN (self->current->rank, term != 0 && fact->member == leader ? rank_term (term) : G_MAXINT64) - 1;
  else if (term == 0 || is_known)
    rank = MAX (rank_term (term) - 1, self->current != NULL ? self->current->rank : 0);
  else if (state->term == 0 && (stated == 0 || fact->member != leader))
    rank = MAX (MIN (rank_term (term) - 1, self->current != NULL ? self->current->rank : 0), rank);
  else
    rank = MAX (rank_term (term) - 1, rank);
  tenure = add_tenure (self, leader, 0, rank, fact);
  if (is_earlier && self->previous != NULL && self->previous->rank == self->current->rank && self->previous->term == 0)
    put_before_current (self, tenure);
  tenure->is_inherited = TRUE;
  tenure->is_resumed = is_known;
  tenure->is_configured = state->configured == leader;
  tenure->term_max = fact->kind == ELECTOR_FACT_LOST ? fact->term : 0;
  if (stated != 0 && !g_hash_table_contains (self->by_term, GUINT_TO_POINTER (stated)))
    {
      tenure->term = stated;
      g_hash_table_insert (self->by_term, GUINT_TO_POINTER (stated), tenure);
    }
  state->left = tenure;
  if (!is_earlier)
    state->view = tenure;
}

/* Reads a message from the leader of a term that the writer has left. */
static void
read_outdated (Finder *self, const ElectorFact *fact)
{
  ElectorTenure *own = self->members[fact->peer].own;

  if (own != NULL && own->term == 0 && (own->term_max == 0 || fact->term <= own->term_max))
    return;
  if (self->current == NULL || rank_term (fact->term) > self->current->rank)
    add_tenure (self, fact->peer, fact->term, rank_term (fact->term), fact)->is_inherited = TRUE;
}

/* Notes that the lock was free, or that the monitors had given up on the leader. The line may be late for a failover
 * that has just ended. */
static void
read_interruption (Finder *self, const ElectorFact *fact)
{
  MemberState *state = &self->members[fact->member];
  ElectorTenure *current = self->current;

  if (self->cluster->system->election == ELECTOR_ELECTION_VOTE || current == NULL
      || (fact->peer != 0 && fact->peer != current->leader))
    return;
  if (state->view == current || fact->peer != 0
      || fact->time - current->start > elector_timers_find (self->timers, fact->time)->timeout / 2)
    state->missed = self->members[current->leader].missed = current;
}

/* Reads a monitor's line that the leader has restarted. If no monitor missed it, it leads again at once. Several
 * monitors report the same restart. */
static void
read_restart (Finder *self, const ElectorFact *fact)
{
  MemberState *leader = &self->members[fact->peer];
  const ElectorFact *own = elector_member_find_last (elector_cluster_get_member (self->cluster, fact->peer),
                                                     ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (ROLE),
                                                     fact->time - RESTART_NOTICED, fact->time);
  const ElectorTenure *current;

  if (self->current == NULL)
    read_implied (self, fact->peer, fact);
  current = self->current;
  if (current == NULL || current->leader != fact->peer
      || (!current->is_inherited && fact->time - current->start <= RESUMPTION_MIN)
      || (!current->is_inherited && current->claim->kind == ELECTOR_FACT_RESTARTED
          && current->claim->member != fact->member
          && fact->time - current->start < elector_timers_find (self->timers, fact->time)->timeout))
    return;

  /* Its own log shows that this tenure began after that restart, or that it has come back as a follower. */
  if (own != NULL && !current->is_inherited
      && (own->kind == ELECTOR_FACT_START ? own->time <= current->start : own->flags == 0))
    return;
  if (leader->is_doubted)
    leader->has_restarted = TRUE;
  else
    append_tenure (self, fact->peer, fact)->is_resumed = TRUE;
}

/* Whether a member starts for the first time, just after a monitor that is configured to watch it. */
static gboolean
is_first_start (const Finder *self, const ElectorTenure *tenure, const ElectorFact *start)
{
  const ElectorMember *member = elector_cluster_get_member (self->cluster, start->member);

  return start->kind == ELECTOR_FACT_START && tenure != NULL && tenure->claim->member != start->member
         && tenure->term == 0 && elector_fact_has (tenure->claim, ELECTOR_FACT_IS_TENTATIVE)
         && start->time - self->first < JOINT_START
         && elector_member_find_first (member, ELECTOR_FACTS_ACTIVITY, G_MININT64, start->time) == start;
}

/* Reads a line that a follower has connected to its writer. A leader that has restarted then leads again, unless a
 * monitor has missed it and may be replacing it. */
static void
read_follower (Finder *self, const ElectorFact *fact)
{
  const MemberState *state = &self->members[fact->member];

  if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR && self->current != NULL
      && self->current->leader == fact->member && state->has_restarted && !state->is_doubted)
    append_tenure (self, fact->member, fact)->is_resumed = TRUE;
}

/* Whether a line shows that the current leader has kept its role across a restart, which an outside lock or monitor
 * allows. */
static gboolean
resumes_after_restart (const Finder *self, const ElectorFact *fact)
{
  guint leader = self->current->leader;

  return self->members[leader].has_restarted && self->cluster->system->election != ELECTOR_ELECTION_VOTE
         && (fact->member == leader || elector_cluster_get_member (self->cluster, fact->member)->is_observer);
}

/* Returns the term in which a member believes leader to lead. A line without one has that of the vote just before it,
 * which tells a re-election from an unbroken tenure. */
static guint32
find_belief_term (const Finder *self, guint leader, const ElectorFact *fact)
{
  const MemberState *state = &self->members[fact->member];
  const ElectorFact *vote = state->vote;

  if (fact->term == 0 && vote != NULL && vote->peer == leader && vote->term == state->term
      && fact->time - vote->time <= elector_timers_find (self->timers, fact->time)->timeout)
    return vote->term;
  return fact->term;
}

/* Whether a belief is about a leader's last known tenure, although that has no term by which to find it. A member that
 * starts names the leader that it has stored, and one that wakes reads old messages. If the leader has left that term,
 * or was already missed in a later one, the line cannot begin a new tenure. */
static gboolean
recalls_past_tenure (const Finder *self, guint leader, guint32 term)
{
  const MemberState *state = &self->members[leader];
  gboolean has_left_term = state->term > term || (state->resigned_term == term && !state->leads);

  if (state->own == NULL || state->own->term != 0 || !state->own->is_inherited)
    return FALSE;
  return has_left_term || state->own->term_max > term;
}

/* Whether a monitor that was frozen reports a failover from before the current tenure, which it has not heard of yet.
 * It reads the backlog of its peers' messages in one go, so it names the current leader within a second, which is too
 * soon for another failover. */
static gboolean
is_monitor_backlog (const Finder *self, const ElectorFact *fact)
{
  const ElectorMember *writer = elector_cluster_get_member (self->cluster, fact->member);
  const ElectorFact *end = elector_member_get_fact (writer, 0) + writer->facts->len;
  gboolean is_behind = self->current != NULL && self->members[fact->member].view != self->current;

  if (self->cluster->system->election != ELECTOR_ELECTION_MONITOR || fact->previous == 0 || !is_behind)
    return FALSE;
  for (const ElectorFact *later = fact + 1; later < MIN (end, fact + BACKLOG_LOOKAHEAD); later++)
    if (later->kind == ELECTOR_FACT_LEADER && later->peer == self->current->leader)
      return later->time - fact->time <= ELECTOR_SEC;
  return FALSE;
}

static void
read_belief (Finder *self, const ElectorFact *fact)
{
  MemberState *state = &self->members[fact->member];
  guint leader = fact->peer != 0 ? fact->peer : fact->member;
  guint32 term = find_belief_term (self, leader, fact);

  if (is_monitor_backlog (self, fact))
    {
      ElectorTenure *past = self->members[leader].own;

      /* The line still shows that the monitors had adopted that leader. */
      if (past != NULL && past != self->current)
        state->view = past;
      return;
    }
  if (fact->previous != 0 && fact->previous != leader)
    read_implied (self, fact->previous, fact);
  if (term != 0 && recalls_past_tenure (self, leader, term))
    state->view = self->members[leader].own;
  else if (term != 0)
    state->view = find_by_term (self, leader, term, fact);
  else if (self->current != NULL && self->current->leader == leader && state->missed == self->current
           && !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
    {
      state->view = append_tenure (self, leader, fact);
      state->view->is_resumed = TRUE;
    }
  else if (self->current != NULL && self->current->leader == leader)
    state->view = resumes_after_restart (self, fact) ? append_tenure (self, leader, fact) : self->current;
  else if (!is_stale (self, leader, fact))
    {
      state->view = append_tenure (self, leader, fact);
      state->view->is_configured = elector_fact_has (fact, ELECTOR_FACT_IS_RECONFIGURED);
    }
  else
    return;
  state->configured = 0;
  self->members[leader].is_doubted = FALSE;
  state->leads = leader == fact->member;
}

/* Whether a line of a member that led shows that it has stopped. */
static gboolean
ends_tenure (const ElectorCluster *cluster, const ElectorFact *fact)
{
  if (elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
    return fact->kind == ELECTOR_FACT_DIED;
  switch (fact->kind)
    {
    case ELECTOR_FACT_START:
    case ELECTOR_FACT_STOP:
    case ELECTOR_FACT_DIED:
    case ELECTOR_FACT_ALONE:
    case ELECTOR_FACT_NEWER:
    case ELECTOR_FACT_TIMEOUT:
      return TRUE;
    case ELECTOR_FACT_HAND_OVER:
      return elector_fact_has (fact, ELECTOR_FACT_IS_DONE);
    case ELECTOR_FACT_BLOCKED:
      return TRUE;
    case ELECTOR_FACT_ROLE:
      return !elector_fact_has (fact, ELECTOR_FACT_IS_LEADER);
    case ELECTOR_FACT_LOST:
      return elector_fact_is_own_loss (fact);
    case ELECTOR_FACT_LEADER:
      /* Without a term, a voter may only have heard what a deposed leader still believes. */
      return fact->peer != 0 && fact->peer != fact->member
             && (fact->term != 0 || cluster->system->election != ELECTOR_ELECTION_VOTE);
    default:
      return FALSE;
    }
}

/* Whether a line that may lag behind the others names a leader that is already known to be outdated. */
static gboolean
is_overruled (const Finder *self, const ElectorFact *fact)
{
  guint leader = fact->peer != 0 ? fact->peer : fact->member;

  if (!elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE)
      || !elector_fact_is (fact, ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (ROLE)))
    return FALSE;
  if (fact->term != 0)
    return fact->term < self->members[fact->member].term;
  return self->current != NULL && self->current->leader != leader;
}

/* A member has lost its term if its start says so, or if its first term after a start is one that it had left. */
static void
read_term (MemberState *state, const ElectorFact *fact)
{
  state->is_starting |= fact->kind == ELECTOR_FACT_START;
  state->is_reset |= elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP);
  if (fact->term == 0)
    return;
  state->is_reset |= state->is_starting && fact->term < state->term;
  state->is_starting = FALSE;
  if (fact->term != state->term)
    {
      state->earlier_term = state->term;
      state->term = fact->term;
    }
}

static void
read_fact (Finder *self, const ElectorFact *fact)
{
  MemberState *state = &self->members[fact->member];
  gboolean may_lead = !elector_cluster_get_member (self->cluster, fact->member)->is_observer;
  gboolean names_other = fact->peer != 0 && fact->peer != fact->member;
  const ElectorFactKinds only_as_leader = ELECTOR_FACT_BIT (ALONE) | ELECTOR_FACT_BIT (LATE_HEARTBEAT);
  const ElectorFactKinds presupposing =
      ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (TAKE_OVER) | ELECTOR_FACT_BIT (BLOCKED);

  if (is_overruled (self, fact))
    {
      state->configured = may_lead ? 0 : fact->peer;
      return;
    }
  if (fact->kind == ELECTOR_FACT_LED)
    {
      if (names_other && fact->term != 0)
        read_outdated (self, fact);
      return;
    }
  if (fact->kind == ELECTOR_FACT_ROLE && fact->previous != 0)
    read_implied (self, fact->previous, fact);
  read_term (state, fact);
  if (ends_tenure (self->cluster, fact))
    state->leads = FALSE;
  if (elector_fact_is_own_loss (fact) && fact->term != 0)
    state->resigned_term = fact->term;
  if (fact->kind == ELECTOR_FACT_TIMEOUT && !elector_fact_has (fact, ELECTOR_FACT_IS_IMMEDIATE))
    state->has_campaigned = TRUE;
  if (fact->kind == ELECTOR_FACT_START && !is_first_start (self, state->own, fact))
    state->has_restarted = TRUE;
  if (elector_fact_is_grant (fact) && fact->kind == ELECTOR_FACT_ANSWER)
    state->vote = fact;
  if (fact->kind == ELECTOR_FACT_RESTARTED && names_other)
    read_restart (self, fact);
  if (elector_fact_has (fact, ELECTOR_FACT_IS_FOLLOWER))
    read_follower (self, fact);

  if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER) && may_lead)
    read_election (self, fact);
  else if ((fact->kind == ELECTOR_FACT_LEADER || elector_fact_has (fact, ELECTOR_FACT_IS_LEADER))
           && (may_lead || names_other))
    read_belief (self, fact);
  else if (names_other && (elector_fact_is (fact, presupposing) || elector_fact_has (fact, ELECTOR_FACT_IS_ATTEMPT)))
    read_implied (self, fact->peer, fact);
  else if (may_lead
           && (elector_fact_is (fact, only_as_leader | ELECTOR_FACT_BIT (LOST))
               || elector_fact_has (fact, ELECTOR_FACT_IS_DONE | ELECTOR_FACT_IS_HELD)))
    read_implied (self, fact->member, fact);

  if (!may_lead && state->view != NULL)
    state->view->is_monitored = TRUE;
  if (elector_fact_has (fact, ELECTOR_FACT_IS_WON) && state->win == NULL)
    state->win = fact;
  if (fact->kind == ELECTOR_FACT_TIMEOUT)
    self->members[fact->peer].is_doubted = TRUE;
  if (elector_fact_has (fact, ELECTOR_FACT_IS_DONE) && names_other
      && (self->current == NULL || self->current->leader == fact->member))
    state->view = append_tenure (self, fact->peer, fact);
  if (elector_fact_is (fact, ELECTOR_FACT_BIT (BLOCKED) | ELECTOR_FACT_BIT (NO_LEADER))
      || elector_cluster_find_monitor_loss (self->cluster, fact) != NULL)
    read_interruption (self, fact);

  if (fact->kind == ELECTOR_FACT_ROLE)
    state->is_candidate = elector_fact_is_campaign (fact);
  if (fact->kind == ELECTOR_FACT_ROLE && !elector_fact_has (fact, ELECTOR_FACT_IS_LEADER))
    state->campaign_term = elector_fact_has (fact, ELECTOR_FACT_IS_CANDIDATE) ? fact->term : 0;
}

/* --- How tenures end --- */

/* Returns the leader's first fact that may end a tenure. */
static const ElectorFact *
find_first_candidate (const ElectorMember *leader, const ElectorTenure *tenure, ElectorTime timeout)
{
  const ElectorFactKinds prelude = ELECTOR_FACT_BIT (NEWER) | ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (ANSWER);
  const ElectorFact *first = elector_member_get_fact (leader, 0), *fact = tenure->claim, *start;

  if (tenure->elected != NULL)
    return tenure->elected;
  if (tenure->is_resumed && !tenure->is_inherited && fact->member != tenure->leader)
    return first + elector_member_seek (leader, tenure->start + 1);
  if (fact->member != tenure->leader)
    return first + elector_member_seek (leader, tenure->start - (tenure->is_inherited ? 3 * timeout : 0));

  /* A new process gives up the lock of its predecessor, whose tenure ended with that process. */
  start = elector_member_find_last (leader, ELECTOR_FACT_BIT (START), fact->time - timeout, fact->time);
  if (tenure->is_inherited && !tenure->is_resumed && fact->kind == ELECTOR_FACT_LOST && start != NULL && start < fact)
    {
      while (start > first && elector_fact_is (start - 1, ELECTOR_FACT_BIT (START) | ~ELECTOR_FACTS_ACTIVITY))
        start--;
      return start > first && start[-1].kind == ELECTOR_FACT_DIED ? start - 1 : start;
    }

  /* The line that reports the loss follows the one that gives the reason. */
  while (elector_fact_is (tenure->claim, ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (LATE_HEARTBEAT)) && fact > first
         && elector_fact_is (fact - 1, prelude | ~ELECTOR_FACTS_ACTIVITY) && tenure->start - fact[-1].time <= timeout)
    fact--;
  return fact;
}

/* Whether a line of the leader, although near a tenure in time, was written before that began. */
static gboolean
is_before_tenure (const ElectorMember *leader, const ElectorTenure *tenure, const ElectorFact *fact)
{
  if (fact->kind == ELECTOR_FACT_START && fact->time == tenure->start && !tenure->is_inherited
      && tenure->elected == NULL)
    return tenure->claim->member != tenure->leader;
  if (fact->kind == ELECTOR_FACT_START)
    return fact->time < tenure->start && tenure->claim->member != tenure->leader
           && elector_member_find_first (leader, ELECTOR_FACTS_ACTIVITY, G_MININT64, fact->time) == fact;
  if (tenure->is_inherited && fact->time < tenure->start && elector_fact_shows_no_leader (fact)
      && !elector_fact_has (fact, ELECTOR_FACT_IS_IMMEDIATE | ELECTOR_FACT_IS_HELD))
    return TRUE;
  return fact->term != 0 && fact->term < tenure->term;
}

static void
find_step_downs (const Finder *self)
{
  g_autofree gint64 *next_starts = g_new (gint64, self->cluster->members->len + 1);
  g_autofree const ElectorFact **next_step_downs = g_new0 (const ElectorFact *, self->cluster->members->len + 1);

  for (guint i = 0; i <= self->cluster->members->len; i++)
    next_starts[i] = G_MAXINT64;
  for (guint i = self->tenures->len; i > 0; i--)
    {
      ElectorTenure *tenure = self->tenures->pdata[i - 1];
      const ElectorMember *leader = elector_cluster_get_member (self->cluster, tenure->leader);
      const ElectorFact *fact, *end;

      if (!elector_member_has_log (leader))
        continue;

      end = elector_member_get_fact (leader, 0) + leader->facts->len;
      fact = find_first_candidate (leader, tenure, elector_timers_find (self->timers, tenure->start)->timeout);
      for (; fact < end && fact->time <= next_starts[tenure->leader] && tenure->step_down == NULL; fact++)
        if (ends_tenure (self->cluster, fact) && !is_before_tenure (leader, tenure, fact)
            && !is_first_start (self, tenure, fact))
          tenure->step_down = fact;

      /* The line may belong to the leader's next tenure, or only show that it follows a much later leader. */
      if (tenure->step_down != NULL
          && (tenure->step_down == next_step_downs[tenure->leader]
              || (tenure->step_down->kind == ELECTOR_FACT_ROLE && leader->is_filtered && i + 1 < self->tenures->len
                  && tenure->step_down->time > ((const ElectorTenure *) self->tenures->pdata[i + 1])->start)))
        tenure->step_down = NULL;
      next_starts[tenure->leader] = tenure->start;
      next_step_downs[tenure->leader] = tenure->is_resumed && tenure->is_inherited ? tenure->step_down : NULL;
    }
}

static int
compare_tenures (gconstpointer a, gconstpointer b)
{
  const ElectorTenure *first = *(const ElectorTenure *const *) a, *second = *(const ElectorTenure *const *) b;

  if (first->era != second->era)
    return first->era < second->era ? -1 : 1;
  return (first->rank > second->rank) - (first->rank < second->rank);
}

static gboolean
mentions (const ElectorMember *member, guint peer)
{
  for (guint i = 0; i < member->facts->len; i++)
    if (elector_member_get_fact (member, i)->peer == peer)
      return TRUE;
  return FALSE;
}

/* Whether two tenures may be one, under two names: a log does not say whose it is, and while its writer leads, the
 * others name an address that it never mentions. strangers caches the answers of mentions(). */
static gboolean
is_alias (const Finder *self, const ElectorTenure *own, const ElectorTenure *named, GHashTable *strangers)
{
  const ElectorMember *writer = elector_cluster_get_member (self->cluster, own->leader);
  ElectorTime timeout = elector_timers_find (self->timers, named->start)->timeout;
  gpointer key = GUINT_TO_POINTER (own->leader << 16 | named->leader), is_stranger;

  if (self->cluster->system->election != ELECTOR_ELECTION_VOTE || writer->id != NULL
      || named->claim->member == own->leader
      || elector_member_has_log (elector_cluster_get_member (self->cluster, named->leader))
      || (own->term != 0 && named->term != 0 && own->term != named->term)
      || (own->elected != NULL && named->start < own->start - timeout / 4)
      || (own->step_down != NULL && own->step_down->time < named->start - (named->is_inherited ? 3 * timeout : 0))
      || !elector_member_covers (writer, G_MAXINT64, named->start - (named->is_inherited ? 3 * timeout : timeout / 2)))
    return FALSE;
  if (!g_hash_table_lookup_extended (strangers, key, NULL, &is_stranger))
    {
      is_stranger = GINT_TO_POINTER (!mentions (writer, named->leader));
      g_hash_table_insert (strangers, key, is_stranger);
    }
  return is_stranger != NULL;
}

static void
merge_aliases (const Finder *self)
{
  g_autoptr (GHashTable) strangers = g_hash_table_new (NULL, NULL);
  GPtrArray *tenures = self->tenures;
  guint n_kept = 0;

  for (guint i = 0; i < tenures->len; i++)
    {
      ElectorTenure *tenure = g_steal_pointer (&tenures->pdata[i]);
      const ElectorTenure *next = i + 1 < tenures->len ? tenures->pdata[i + 1] : NULL;

      if ((n_kept > 0 && is_alias (self, tenures->pdata[n_kept - 1], tenure, strangers))
          || (next != NULL && next->elected == NULL && is_alias (self, next, tenure, strangers)))
        g_free (tenure);
      else
        tenures->pdata[n_kept++] = tenure;
    }
  g_ptr_array_set_size (tenures, (gint) n_kept);
}

/* Whether a line in a period shows an election: a member grants a vote, or stands as a candidate. */
static gboolean
has_election (const ElectorCluster *cluster, gint64 from, gint64 to)
{
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = elector_member_seek (member, from), end = elector_member_seek (member, to); j < end; j++)
        if (elector_fact_is_grant (elector_member_get_fact (member, j))
            || elector_fact_has (elector_member_get_fact (member, j), ELECTOR_FACT_IS_CANDIDATE))
          return TRUE;
    }
  return FALSE;
}

/* Whether a tenure's term had begun during an earlier one of the same leader, which has no step-down. */
static gboolean
began_before (const Finder *self, const ElectorTenure *tenure, const ElectorTenure *earlier)
{
  const ElectorMember *leader = elector_cluster_get_member (self->cluster, tenure->leader);
  const ElectorMember *writer = elector_cluster_get_member (self->cluster, tenure->claim->member);
  const ElectorFact *timeout =
      elector_member_find_first (writer, ELECTOR_FACT_BIT (TIMEOUT), earlier->start, tenure->start);
  ElectorTime slack = elector_timers_get_slack (elector_timers_find (self->timers, tenure->start));
  gboolean fits_term = earlier->term_max == 0 || tenure->term <= earlier->term_max;

  if (tenure->term == 0)
    return FALSE;

  /* The leader's log would show an election. */
  if (!leader->is_filtered && elector_member_covers (leader, earlier->start, tenure->start))
    return TRUE;

  /* The member that names the term has only returned to the one in which it had missed the leader. */
  if (timeout != NULL && timeout->term == tenure->term)
    return TRUE;

  /* The leader has just sent a heartbeat. A new election would take a timeout. */
  if (earlier->claim->kind == ELECTOR_FACT_LATE_HEARTBEAT && tenure->start - earlier->start < slack)
    return TRUE;

  /* A member that joins or restarts only learns who leads, so a new term needs another line that shows an election. */
  return elector_member_is_starting (writer, tenure->claim, ELECTOR_FACT_BIT (LEADER), G_MININT64) && fits_term
         && !has_election (self->cluster, earlier->start, tenure->start);
}

/* A tenure that a line only implies may turn out to be the same as the next, whose term a later line names, or to be
 * no tenure at all. */
static void
merge_repeated (const Finder *self)
{
  GPtrArray *tenures = self->tenures;
  guint n_kept = 0;

  for (guint i = 0; i < tenures->len; i++)
    {
      ElectorTenure *tenure = g_steal_pointer (&tenures->pdata[i]);
      ElectorTenure *last = n_kept > 0 ? tenures->pdata[n_kept - 1] : NULL;

      if (last != NULL && last->leader == tenure->leader && last->term == 0 && last->elected == NULL
          && tenure->elected == NULL && last->step_down == NULL
          && (tenure->rank <= last->rank + 1
              || (last->rank == 0 && (!last->is_inherited || began_before (self, tenure, last))))
          && tenure->term == tenure->claim->term && !tenure->is_resumed)
        {
          last->term = tenure->term;
          last->step_down = tenure->step_down;
          g_free (tenure);
        }
      else if (last != NULL && last->leader == tenure->leader && tenure->term == 0 && tenure->elected == NULL
               && i + 1 < tenures->len
               && ((ElectorTenure *) tenures->pdata[i + 1])->start - tenure->start < RESUMPTION_MIN)
        g_free (tenure);
      else
        tenures->pdata[n_kept++] = tenure;
    }
  g_ptr_array_set_size (tenures, (gint) n_kept);
}

/* A delayed message may come from a leader that was replaced before the logs begin. */
static void
drop_outdated (Finder *self)
{
  GPtrArray *tenures = self->tenures;
  guint n_kept = 0;

  for (guint i = 0; i < tenures->len; i++)
    {
      ElectorTenure *tenure = g_steal_pointer (&tenures->pdata[i]);
      const ElectorTenure *next = i + 1 < tenures->len ? tenures->pdata[i + 1] : NULL;

      if (tenure->claim->kind == ELECTOR_FACT_LED
          && (next == NULL || next->is_inherited || next->start < tenure->start
              || next->start - tenure->start > OUTDATED_MAX * elector_timers_find (self->timers, next->start)->timeout))
        g_free (tenure);
      else
        tenures->pdata[n_kept++] = tenure;
    }
  g_ptr_array_set_size (tenures, (gint) n_kept);
}

static void
add_first_leader (Finder *self)
{
  const ElectorTenure *first = self->tenures->len > 0 ? self->tenures->pdata[0] : NULL;
  const ElectorFact *report =
      first != NULL
          ? elector_first_leader_infer (self->cluster, elector_timers_find (self->timers, first->start), first)
          : NULL;
  ElectorTenure *tenure;

  if (report == NULL)
    return;
  tenure = g_new0 (ElectorTenure, 1);
  *tenure = (ElectorTenure) { .leader = report->peer,
                              .start = report->time,
                              .claim = report,
                              .is_inherited = TRUE,
                              .era = first->era,
                              .rank = first->rank - 1 };
  g_ptr_array_insert (self->tenures, 0, tenure);
}

/* Whether a winner says that it is the first leader that its cluster has had. */
static gboolean
is_first_ever (const ElectorCluster *cluster, const ElectorTenure *tenure, gint64 until)
{
  const ElectorMember *leader = elector_cluster_get_member (cluster, tenure->leader);
  const ElectorFact *fact = tenure->elected;

  for (; fact != NULL && fact != tenure->step_down && fact < elector_member_get_fact (leader, 0) + leader->facts->len
         && fact->time <= until;
       fact++)
    if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP))
      return TRUE;
  return FALSE;
}

/* Marks the first leader that the cluster has had. The winners shortly before it never had followers, so they never
 * led. If one of them has stopped in between, the cluster may instead have been set up anew. */
static void
drop_failed_first_winners (const Finder *self)
{
  GPtrArray *tenures = self->tenures;
  guint n_failed = 0;

  for (guint i = 0; i < tenures->len; i++)
    {
      ElectorTenure *tenure = tenures->pdata[i];
      const ElectorTenure *previous = i > 0 ? tenures->pdata[i - 1] : NULL;
      ElectorTime window = FIRST_ELECTION_GAP * elector_timers_find (self->timers, tenure->start)->timeout;

      if (previous != NULL
          && (previous->era != tenure->era || tenure->start - previous->start > window
              || elector_member_find_first (elector_cluster_get_member (self->cluster, previous->leader),
                                            ELECTOR_FACTS_PROCESS_END, previous->start, tenure->start)
                     != NULL))
        break;
      tenure->is_first_ever = is_first_ever (self->cluster, tenure, tenure->start + window);
      n_failed = tenure->is_first_ever ? i : n_failed;
    }
  g_ptr_array_remove_range (tenures, 0, n_failed);
}

/* A leader that was frozen when the logs begin is first named when it wakes, and then steps down at once. Its
 * unfiltered log shows no election, so that line does not end the time without a leader. */
static void
mark_woken_leader (const Finder *self, ElectorTenure *first)
{
  const ElectorMember *leader = elector_cluster_get_member (self->cluster, first->leader);

  first->is_inherited |=
      first->elected == NULL && first->term == 0 && first->step_down != NULL
      && self->cluster->system->election == ELECTOR_ELECTION_VOTE && elector_member_has_whole_log (leader, first->start)
      && elector_fact_is_direct_step_down (first->step_down)
      && first->step_down->time - first->start < elector_timers_find (self->timers, first->start)->timeout / 4;
}

/* Whether the process that first shows a tenure, or its log, began long after all earlier lines. */
static gboolean
is_new_run (const ElectorCluster *cluster, const ElectorTenure *previous, const ElectorTenure *tenure)
{
  const ElectorMember *writer = elector_cluster_get_member (cluster, tenure->claim->member);
  const ElectorFact *start =
      elector_member_find_last (writer, ELECTOR_FACT_BIT (START), previous->start, tenure->start);
  gint64 begin = (start != NULL ? start : elector_member_get_fact (writer, 0))->time;
  gboolean is_new = previous->start < begin - ELECTOR_RUN_GAP;

  for (guint i = 1; i <= cluster->members->len && is_new; i++)
    is_new = elector_member_find_sign_of_life (elector_cluster_get_member (cluster, i), begin - ELECTOR_RUN_GAP,
                                               begin - RUN_START)
             == NULL;
  return is_new;
}

/* Returns the ElectorTenure array in order. */
GPtrArray *
elector_tenures_find (const ElectorCluster *cluster, GArray *timers)
{
  g_autoptr (GPtrArray) facts = elector_cluster_merge_facts (cluster, ELECTOR_FACTS_ACTIVITY | ELECTOR_FACT_BIT (NONE));
  g_autoptr (GHashTable) by_term = g_hash_table_new (NULL, NULL);
  g_autofree MemberState *members = g_new0 (MemberState, cluster->members->len + 1);
  Finder finder = {
    .cluster = cluster,
    .timers = timers,
    .tenures = g_ptr_array_new_with_free_func (g_free),
    .by_term = by_term,
    .members = members,
    .first = facts->len > 0 ? ((const ElectorFact *) facts->pdata[0])->time : 0,
  };

  for (guint i = 0; i < facts->len; i++)
    read_fact (&finder, facts->pdata[i]);
  g_ptr_array_sort (finder.tenures, compare_tenures);
  drop_outdated (&finder);
  add_first_leader (&finder);
  find_step_downs (&finder);
  merge_aliases (&finder);
  merge_repeated (&finder);
  drop_failed_first_winners (&finder);
  if (finder.tenures->len > 0)
    mark_woken_leader (&finder, finder.tenures->pdata[0]);
  for (guint i = 1; i < finder.tenures->len; i++)
    ((ElectorTenure *) finder.tenures->pdata[i])->is_new_run =
        is_new_run (cluster, finder.tenures->pdata[i - 1], finder.tenures->pdata[i]);
  return finder.tenures;
}
