/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/warnings.h"

#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/elector-diagnosis.h"
#include "logs/import/operations.h"
#include "trace/elector-trace.h"

#define RECONNECT_TIME (5 * ELECTOR_SEC)

/* So many restarts within this time are a loop. */
#define LOOP_RESTARTS 3
#define LOOP_TIME (600 * ELECTOR_SEC)

#define NEVER (G_MININT64 / 2)

#define WARNING_FACTS \
  (ELECTOR_FACT_BIT (SLOW_DISK) | ELECTOR_FACT_BIT (LATE_HEARTBEAT) | ELECTOR_FACT_BIT (PAUSE) \
   | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (RENEWAL_FAILED) | ELECTOR_FACT_BIT (SILENT) \
   | ELECTOR_FACT_BIT (CLOCK) | ELECTOR_FACT_BIT (ANSWER) | ELECTOR_FACT_BIT (DIED) | ELECTOR_FACT_BIT (ROLLBACK) \
   | ELECTOR_FACT_BIT (ERROR) | ELECTOR_FACT_BIT (NO_LEADER))

const char *
elector_warning_kind_to_id (ElectorWarningKind kind)
{
  static const char *const ids[ELECTOR_N_WARNINGS] = {
    [ELECTOR_WARNING_SLOW_DISK] = "slow-disk",
    [ELECTOR_WARNING_LATE_HEARTBEAT] = "late-heartbeat",
    [ELECTOR_WARNING_PAUSE] = "pause",
    [ELECTOR_WARNING_FAILING_ELECTIONS] = "failing-elections",
    [ELECTOR_WARNING_RENEWAL_FAILED] = "renewal-failed",
    [ELECTOR_WARNING_PEER_UNREACHABLE] = "peer-unreachable",
    [ELECTOR_WARNING_CLOCK] = "clock",
    [ELECTOR_WARNING_MEMBER_DIED] = "member-died",
    [ELECTOR_WARNING_ROLLBACK] = "rollback",
    [ELECTOR_WARNING_ERROR] = "error",
    [ELECTOR_WARNING_FAILOVER_ABORTED] = "failover-aborted",
    [ELECTOR_WARNING_MEMBER_STOPPED] = "member-stopped",
    [ELECTOR_WARNING_RESTART_LOOP] = "restart-loop",
  };

  return ids[kind];
}

static void
free_warning (gpointer data)
{
  ElectorWarning *self = data;

  g_ptr_array_unref (self->facts);
  g_free (self);
}

/* Whether an election has a harmless reason in its member's own log: it was told to take over, or it has just started
 * and has not yet heard the leader. */
static gboolean
is_expected (const ElectorLeadership *leadership, const ElectorFact *election)
{
  const ElectorMember *member = elector_cluster_get_member (leadership->cluster, election->member);
  ElectorTime timeout = elector_timers_find (leadership->timers, election->time)->timeout;

  for (const ElectorFact *fact = election; fact > elector_member_get_fact (member, 0);)
    {
      fact--;
      if (election->time - fact->time > ELECTOR_DOUBT_SPREAD * timeout || fact->kind == ELECTOR_FACT_LEADER)
        break;

      /* One failed attempt to join has several lines. Older ones show an earlier attempt, or that it had joined. */
      if (election->time - fact->time > timeout / 2
          && (fact->kind == ELECTOR_FACT_TIMEOUT || elector_fact_follows_unnamed_leader (fact, leadership->cluster)))
        break;
      if (fact->kind == ELECTOR_FACT_START)
        return election->peer == 0;
      if (fact->kind == ELECTOR_FACT_TAKE_OVER)
        return election->time <= elector_fact_get_latest (fact) + timeout / 4;
    }
  return FALSE;
}

/* Whether a leader had ended by a time, or had just been told to stop or to transfer its leadership. */
static gboolean
is_leaving (const ElectorLeadership *leadership, const ElectorTenure *tenure, const ElectorFact *election)
{
  ElectorTime timeout = elector_timers_find (leadership->timers, election->time)->timeout;
  gint64 time = elector_fact_get_latest (election);

  return (tenure->step_down != NULL && tenure->step_down->time <= time)
         || elector_member_find_last (elector_cluster_get_member (leadership->cluster, tenure->leader),
                                      ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (HAND_OVER),
                                      MAX (election->time - timeout, tenure->start), time)
                != NULL;
}

/* Whether a member timed out while another one led, and went on leading. */
static gboolean
is_in_vain (const ElectorLeadership *leadership, const ElectorFact *timeout)
{
  const ElectorPeriod *period = elector_leadership_find_period (leadership, timeout->time);
  const ElectorPeriod *last;
  ElectorTime heartbeat = elector_timers_find (leadership->timers, timeout->time)->heartbeat;

  if (period == NULL || period->state != ELECTOR_PERIOD_LED || elector_fact_has (timeout, ELECTOR_FACT_IS_WANTED))
    return FALSE;
  if (is_leaving (leadership, period->tenure, timeout)
      || (timeout->kind == ELECTOR_FACT_TIMEOUT && is_expected (leadership, timeout)))
    return FALSE;
  last = &g_array_index (leadership->periods, ElectorPeriod, leadership->periods->len - 1);
  if (period->tenure->step_down != NULL && period->tenure->step_down->kind == ELECTOR_FACT_START
      && !elector_member_runs_at (elector_cluster_get_member (leadership->cluster, period->tenure->leader),
                                  timeout->time)
      && (period == last || period[1].vacancy == NULL || period[1].vacancy->start == ELECTOR_UNKNOWN_TIME
          || period[1].vacancy->may_start_earlier))
    return FALSE; /* No line dates the leader's death. */

  /* Just before and after a change of leader, a timeout belongs to that change. */
  return (period->tenure->leader != timeout->member || timeout->kind == ELECTOR_FACT_ANSWER)
         && timeout->time
                > elector_fact_get_latest (period->tenure->claim) + (period->tenure->elected != NULL ? heartbeat : 0)
         && (period == last || period[1].vacancy == NULL || period[1].vacancy->doubt == NULL
             || period[1].vacancy->doubt->time > timeout->time);
}

/* Returns the kind of warning that a fact is, or ELECTOR_N_WARNINGS. */
static ElectorWarningKind
classify (const ElectorLeadership *leadership, const ElectorFact *fact)
{
  switch (fact->kind)
    {
    case ELECTOR_FACT_SLOW_DISK:
      return ELECTOR_WARNING_SLOW_DISK;
    case ELECTOR_FACT_LATE_HEARTBEAT:
      return ELECTOR_WARNING_LATE_HEARTBEAT;
    case ELECTOR_FACT_PAUSE:
      return ELECTOR_WARNING_PAUSE;
    case ELECTOR_FACT_RENEWAL_FAILED:
      return elector_fact_has (fact, ELECTOR_FACT_IS_TAKEN) ? ELECTOR_N_WARNINGS : ELECTOR_WARNING_RENEWAL_FAILED;
    case ELECTOR_FACT_SILENT:
      return fact->peer != 0 ? ELECTOR_WARNING_PEER_UNREACHABLE : ELECTOR_N_WARNINGS;
    case ELECTOR_FACT_DIED:
      return ELECTOR_WARNING_MEMBER_DIED;
    case ELECTOR_FACT_ROLLBACK:
      return ELECTOR_WARNING_ROLLBACK;
    case ELECTOR_FACT_ERROR:
      if (elector_fact_has (fact, ELECTOR_FACT_IS_ATTEMPT))
        return ELECTOR_WARNING_FAILOVER_ABORTED;
      return elector_fact_has (fact, ELECTOR_FACT_IS_REMOVED) ? ELECTOR_N_WARNINGS : ELECTOR_WARNING_ERROR;
    case ELECTOR_FACT_NO_LEADER:
      return elector_error_is_lasting (fact->error) ? ELECTOR_WARNING_ERROR : ELECTOR_N_WARNINGS;
    case ELECTOR_FACT_CLOCK:
      return ELECTOR_WARNING_CLOCK;
    case ELECTOR_FACT_ANSWER:
      /* Without the candidate's log, its elections only show in the refusals of the others. */
      if (!elector_fact_has (fact, ELECTOR_FACT_IS_LOYAL) || fact->peer == 0
          || elector_member_has_log (elector_cluster_get_member (leadership->cluster, fact->peer))
          || (leadership->tenures->len > 0 && !is_in_vain (leadership, fact)))
        return ELECTOR_N_WARNINGS;
      return ELECTOR_WARNING_FAILING_ELECTIONS;
    case ELECTOR_FACT_TIMEOUT:
      if (leadership->cluster->system->election != ELECTOR_ELECTION_VOTE || !is_in_vain (leadership, fact))
        return fact->reason != 0 && leadership->vacancies->len == 0 ? ELECTOR_WARNING_ERROR : ELECTOR_N_WARNINGS;
      return ELECTOR_WARNING_FAILING_ELECTIONS;
    default:
      return ELECTOR_N_WARNINGS;
    }
}

/* Returns the lines that may be warnings, recognized or not, by time. An unrecognized error about a connection may be
 * that of a client, so it is listed only where there is nothing else to report. */
static GPtrArray *
collect_lines (const ElectorLeadership *leadership)
{
  const ElectorCluster *cluster = leadership->cluster;
  guint least = leadership->vacancies->len == 0 ? ELECTOR_ERROR_KIND_DNS : ELECTOR_ERROR_KIND_OPEN_FILES;
  GPtrArray *lines = elector_cluster_merge_facts (cluster, WARNING_FACTS);
  guint n_facts = lines->len;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      GArray *others = elector_cluster_get_member (cluster, i)->other_lines;

      for (guint j = 0; j < others->len; j++)
        {
          ElectorFact *line = &g_array_index (others, ElectorFact, j);

          if (line->error >= least && !elector_fact_has (line, ELECTOR_FACT_IS_FOREIGN))
            g_ptr_array_add (lines, line);
        }
    }
  if (lines->len > n_facts)
    g_ptr_array_sort (lines, elector_fact_compare_pointers);
  return lines;
}

static ElectorTime
get_interval (const ElectorLeadership *leadership, gint64 time)
{
  return 2 * elector_timers_find (leadership->timers, time)->timeout + ELECTOR_REPORT_INTERVAL;
}

/* --- Routine operations --- */

/* Peers need a moment to reconnect to a member that is back. */
static gboolean
is_away (const ElectorCluster *cluster, guint member, const ElectorFact *fact)
{
  return elector_member_find_operation (elector_cluster_get_member (cluster, member), fact->time - RECONNECT_TIME,
                                        elector_fact_get_latest (fact))
         != NULL;
}

/* Whether a line only shows that a member was restarted, added or removed on purpose. */
static gboolean
is_routine (const ElectorLeadership *leadership, ElectorWarningKind kind, const ElectorFact *fact)
{
  const ElectorCluster *cluster = leadership->cluster;
  const ElectorMember *writer = elector_cluster_get_member (cluster, fact->member);
  gboolean is_absent = elector_member_find_operation (writer, fact->time, fact->time) != NULL;

  if (elector_error_is_lasting (fact->error) && fact->error != ELECTOR_ERROR_KIND_DNS)
    return FALSE;
  if (kind == ELECTOR_WARNING_PEER_UNREACHABLE)
    return is_absent || is_away (cluster, fact->peer, fact);
  if (kind == ELECTOR_WARNING_FAILING_ELECTIONS)
    return is_absent;
  if (!elector_fact_has (fact, ELECTOR_FACT_IS_ABSENT) || leadership->tenures->len == 0)
    return FALSE;

  /* The line is about a member of the writer's own sort, which it does not name. */
  for (guint i = 1; i <= cluster->members->len; i++)
    if (i != fact->member && elector_cluster_get_member (cluster, i)->is_observer == writer->is_observer
        && is_away (cluster, i, fact))
      return TRUE;
  return FALSE;
}

/* --- Reports by an isolated member --- */

enum
{
  MISSES_OTHERS = 1 << 0, /* around that time, the writer also reports another peer */
  IS_MISSED = 1 << 1,     /* and a peer reports the writer */
};

/* The nearest reports by and about a member, in one direction of time. */
typedef struct
{
  guint peer; /* that it reported last */
  gint64 reported_peer;
  gint64 reported_other;
  gint64 was_reported;
} Reports;

static void
mark_isolation (const ElectorLeadership *leadership, GPtrArray *facts, gboolean is_backwards, guint8 *marks)
{
  g_autofree Reports *members = g_new (Reports, leadership->cluster->members->len + 1);

  for (guint i = 0; i <= leadership->cluster->members->len; i++)
    members[i] = (Reports) { 0, NEVER, NEVER, NEVER };
  for (guint step = 0; step < facts->len; step++)
    {
      guint i = is_backwards ? facts->len - 1 - step : step;
      const ElectorFact *fact = facts->pdata[i];
      Reports *writer = &members[fact->member];
      ElectorTime interval;

      if (fact->kind != ELECTOR_FACT_SILENT || fact->peer == 0 || elector_fact_has (fact, ELECTOR_FACT_IS_REFUSED))
        continue;
      if (writer->peer != fact->peer)
        writer->reported_other = writer->reported_peer;
      writer->peer = fact->peer;
      writer->reported_peer = members[fact->peer].was_reported = fact->time;
      interval = get_interval (leadership, fact->time);
      if (ABS (fact->time - writer->reported_other) <= interval)
        marks[i] |= MISSES_OTHERS;
      if (ABS (fact->time - writer->was_reported) <= interval)
        marks[i] |= IS_MISSED;
    }
}

/* --- What incidents say --- */

typedef struct
{
  const ElectorLeadership *leadership;
  GArray *incidents;
  guint next;           /* the first incident that has not begun */
  GHashTable *quoted;   /* the facts that incidents quote */
  gint64 *absent_until; /* by member: up to when an incident explains that it is missed, or misses the store */
} Explanations;

static void
collect_quoted (Explanations *self)
{
  for (guint i = 0; i < self->incidents->len; i++)
    {
      const ElectorIncident *incident = &g_array_index (self->incidents, ElectorIncident, i);

      g_hash_table_add (self->quoted, (gpointer) incident->reason);
      for (guint j = 0; j < incident->finding.evidence.n_lines; j++)
        g_hash_table_add (self->quoted, (gpointer) incident->finding.evidence.lines[j]);
    }
}

/* Takes in the incidents that have begun by a time. */
static void
advance (Explanations *self, gint64 time)
{
  for (; self->next < self->incidents->len; self->next++)
    {
      const ElectorIncident *incident = &g_array_index (self->incidents, ElectorIncident, self->next);
      const ElectorVacancy *vacancy = incident->vacancy;
      gint64 until = vacancy->detected + get_interval (self->leadership, time);

      if (vacancy->silent_since - vacancy->timers->timeout > time)
        break;
      if (vacancy->before != NULL)
        self->absent_until[vacancy->before->leader] = until;
      for (guint i = 0;
           i < incident->finding.evidence.n_culprits && incident->finding.cause == ELECTOR_ROOT_CAUSE_QUORUM_LOSS; i++)
        self->absent_until[incident->finding.evidence.culprits[i]] = until;
    }
}

/* Whether a line about a member only repeats an incident. Lines must be passed by time. */
static gboolean
is_explained (Explanations *self, ElectorWarningKind kind, guint member, const ElectorFact *fact)
{
  const ElectorIncident *latest;

  advance (self, fact->time);
  latest = self->next > 0 ? &g_array_index (self->incidents, ElectorIncident, self->next - 1) : NULL;
  if (kind == ELECTOR_WARNING_ROLLBACK)
    return latest != NULL && latest->rollback != NULL && latest->rollback->member == member;

  /* A failover causes errors of its own, but takes no monitor down, and no step-down fails in it. */
  if (elector_fact_proves (fact, ELECTOR_LINE_PROOF_WRITES))
    return FALSE;
  if (elector_fact_has (fact, ELECTOR_FACT_IS_ABSENT)
      && elector_cluster_get_member (self->leadership->cluster, member)->is_observer)
    return FALSE;
  if (kind == ELECTOR_WARNING_ERROR && fact->error < ELECTOR_ERROR_KIND_DENIED)
    return latest != NULL && fact->time <= latest->vacancy->horizon + get_interval (self->leadership, fact->time);
  if (kind == ELECTOR_WARNING_ERROR)
    return latest != NULL && latest->reason != NULL && latest->reason->member == member
           && latest->reason->error == fact->error
           && fact->time <= latest->reason->time + get_interval (self->leadership, fact->time);
  if (kind == ELECTOR_WARNING_MEMBER_DIED)
    return latest != NULL && latest->finding.observation == ELECTOR_OBSERVED_DIED
           && fact->time <= self->absent_until[member];
  if ((kind != ELECTOR_WARNING_PEER_UNREACHABLE && kind != ELECTOR_WARNING_RENEWAL_FAILED
       && kind != ELECTOR_WARNING_FAILING_ELECTIONS)
      || fact->time > self->absent_until[member])
    return FALSE;
  if (kind != ELECTOR_WARNING_FAILING_ELECTIONS)
    self->absent_until[member] =
        MAX (self->absent_until[member], fact->time + get_interval (self->leadership, fact->time));
  return TRUE;
}

static gboolean
is_all_quoted (const Explanations *self, const ElectorWarning *warning)
{
  for (guint i = 0; i < warning->facts->len; i++)
    if (!g_hash_table_contains (self->quoted, warning->facts->pdata[i]))
      return FALSE;
  return TRUE;
}

/* table has a warning or NULL for each kind and member. */
static void
add_line (ElectorWarning **table, const ElectorCluster *cluster, ElectorWarningKind kind, guint member,
          const ElectorFact *fact)
{
  ElectorWarning **slot = &table[kind * cluster->members->len + member - 1];

  if (*slot == NULL)
    {
      *slot = g_new0 (ElectorWarning, 1);
      **slot = (ElectorWarning) { .kind = kind, .member = member, .facts = g_ptr_array_new (), .worst = fact };
    }
  (*slot)->count += fact->count;
  g_ptr_array_add ((*slot)->facts, (gpointer) fact);
  if (fact->duration > (*slot)->worst->duration
      || (kind == ELECTOR_WARNING_ROLLBACK && !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
      || (fact->duration == (*slot)->worst->duration && fact->error > (*slot)->worst->error))
    (*slot)->worst = fact;
}

/* --- Absences --- */

/* Whether a stop at this time is not that of the whole cluster: another member has logged since, without stopping too,
 * or a voter's log is missing. */
static gboolean
is_outlived (const ElectorLeadership *leadership, gint64 time)
{
  for (guint i = 1; i <= leadership->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (leadership->cluster, i);
      const ElectorMemberProcess *last = elector_member_find_process (member, G_MAXINT64);

      if (last != NULL ? last->last_seen >= time && last->signal == NULL && last->end == NULL
                       : elector_member_is_voter_at (member, leadership->last))
        return TRUE;
    }
  return FALSE;
}

/* Whether an incident is about the end of a process: it led, and logged nothing once it was replaced. */
static gboolean
has_incident (const ElectorLeadership *leadership, const ElectorMemberProcess *process)
{
  const ElectorVacancy *all = (const ElectorVacancy *) (gconstpointer) leadership->vacancies->data;
  guint i = ELECTOR_BISECT (j, 0, leadership->vacancies->len, all[j].horizon <= process->last_seen);

  for (guint end = MIN (i + 2, leadership->vacancies->len); i < end; i++)
    if (all[i].before != NULL && all[i].before->leader == process->first->member
        && (all[i].before->start < process->down_to || all[i].before->is_inherited))
      return TRUE;
  return FALSE;
}

/* The report states every absence. Three things deserve a warning: a crash that no incident explains, a loop of
 * restarts, and a voter that stays down while the cluster goes on. Most candidates for a lock come and go. */
static void
warn_of_absences (ElectorWarning **table, const ElectorLeadership *leadership, guint number)
{
  const ElectorCluster *cluster = leadership->cluster;
  const ElectorMember *member = elector_cluster_get_member (cluster, number);
  g_autoptr (GPtrArray) restarts = g_ptr_array_new ();
  ElectorWarning *died = NULL;
  guint n_listed = 0;

  for (guint i = 0; i < member->processes->len; i++)
    {
      const ElectorMemberProcess *process = elector_member_get_process (member, i);

      if (process->exit == ELECTOR_PROCESS_END_CRASH && process->end->kind != ELECTOR_FACT_DIED
          && !has_incident (leadership, process))
        add_line (table, cluster, ELECTOR_WARNING_MEMBER_DIED, number, process->end);
      if (process->end != NULL && process->down_to == G_MAXINT64 && cluster->system->has_fixed_members
          && (member->is_observer || elector_member_is_voter_at (member, leadership->last))
          && is_outlived (leadership, process->signal != NULL ? process->signal->time : process->down_from))
        add_line (table, cluster, ELECTOR_WARNING_MEMBER_STOPPED, number,
                  process->signal != NULL ? process->signal : process->end);
      if (!process->is_restart || !elector_fact_is_timed (process->first))
        continue;
      g_ptr_array_add (restarts, (gpointer) process->first);
      if (restarts->len >= LOOP_RESTARTS
          && process->first->time - ((const ElectorFact *) restarts->pdata[restarts->len - LOOP_RESTARTS])->time
                 <= LOOP_TIME)
        for (n_listed = MAX (n_listed, restarts->len - LOOP_RESTARTS); n_listed < restarts->len; n_listed++)
          add_line (table, cluster, ELECTOR_WARNING_RESTART_LOOP, number, restarts->pdata[n_listed]);
    }
  died = table[ELECTOR_WARNING_MEMBER_DIED * cluster->members->len + number - 1];
  if (died == NULL)
    return;
  g_ptr_array_sort (died->facts, elector_fact_compare_pointers);
  died->is_final = table[ELECTOR_WARNING_MEMBER_STOPPED * cluster->members->len + number - 1] != NULL
                   && ((const ElectorFact *) died->facts->pdata[died->facts->len - 1])->time
                          >= elector_member_find_process (member, G_MAXINT64)->first->time;
}

/* A voter that a peer has dropped, and that is not back, is at least unreachable. Later errors about it say more, and a
 * timeout is a warning already. */
static void
warn_of_lost_contact (ElectorWarning **table, const ElectorLeadership *leadership, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (leadership->cluster, number);
  ElectorWarning **slot = &table[ELECTOR_WARNING_PEER_UNREACHABLE * leadership->cluster->members->len + number - 1];

  if (member->lost_contact == NULL
      || (member->lost_contact->kind == ELECTOR_FACT_SILENT
          && !elector_fact_has (member->lost_contact, ELECTOR_FACT_IS_REFUSED))
      || !elector_member_is_voter_at (member, leadership->last)
      || (*slot != NULL
          && ((const ElectorFact *) (*slot)->facts->pdata[(*slot)->facts->len - 1])->time > member->lost_contact->time))
    return;
  add_line (table, leadership->cluster, ELECTOR_WARNING_PEER_UNREACHABLE, number, member->lost_contact);
  (*slot)->worst = member->lost_contact;
}

/* Returns the ElectorWarning array, by kind and member. */
GPtrArray *
elector_warnings_find (const ElectorLeadership *leadership, GArray *incidents)
{
  guint n_members = leadership->cluster->members->len;
  g_autoptr (GPtrArray) facts = collect_lines (leadership);
  g_autofree ElectorWarning **table = g_new0 (ElectorWarning *, (gsize) ELECTOR_N_WARNINGS * n_members);
  GPtrArray *warnings = g_ptr_array_new_with_free_func (free_warning);
  g_autofree guint8 *marks = g_new0 (guint8, facts->len + 1);
  g_autofree gint64 *absent_until = g_new (gint64, n_members + 1);
  g_autoptr (GHashTable) quoted = g_hash_table_new (NULL, NULL);
  Explanations explanations = {
    .leadership = leadership, .incidents = incidents, .quoted = quoted, .absent_until = absent_until
  };

  for (guint i = 0; i <= n_members; i++)
    absent_until[i] = NEVER;
  collect_quoted (&explanations);
  mark_isolation (leadership, facts, FALSE, marks);
  mark_isolation (leadership, facts, TRUE, marks);
  for (guint i = 0; i < facts->len; i++)
    {
      const ElectorFact *fact = facts->pdata[i];
      ElectorWarningKind kind = classify (leadership, fact);
      gboolean is_about_peer = kind == ELECTOR_WARNING_PEER_UNREACHABLE || fact->kind == ELECTOR_FACT_ANSWER
                               || (kind == ELECTOR_WARNING_CLOCK && fact->peer != 0);
      guint member = is_about_peer ? fact->peer : fact->member;

      /* A member that is shutting down closes its own connections, and reports its peers as unreachable. */
      if (kind == ELECTOR_N_WARNINGS
          || (kind == ELECTOR_WARNING_PEER_UNREACHABLE
              && elector_member_is_stopping (elector_cluster_get_member (leadership->cluster, fact->member),
                                             fact->time))
          || marks[i] == (MISSES_OTHERS | IS_MISSED) || is_explained (&explanations, kind, member, fact)
          || is_routine (leadership, kind, fact))
        continue;
      add_line (table, leadership->cluster, kind, member, fact);
    }
  for (guint i = 1; i <= n_members; i++)
    {
      warn_of_absences (table, leadership, i);
      warn_of_lost_contact (table, leadership, i);
    }
  for (guint i = 0; i < ELECTOR_N_WARNINGS * n_members; i++)
    if (table[i] != NULL && table[i]->kind < ELECTOR_WARNING_MEMBER_STOPPED
        && (table[i]->kind != ELECTOR_WARNING_MEMBER_DIED || table[i]->worst->kind == ELECTOR_FACT_DIED)
        && is_all_quoted (&explanations, table[i]))
      free_warning (table[i]);
    else if (table[i] != NULL)
      g_ptr_array_add (warnings, table[i]);
  return warnings;
}

/* Whether the peers miss a member only while its process is stopping, down or starting again. */
static gboolean
is_missed_only_while_down (const ElectorMember *member, const ElectorWarning *unreachable)
{
  for (guint i = 0; i < unreachable->facts->len; i++)
    {
      gint64 time = ((const ElectorFact *) unreachable->facts->pdata[i])->time;
      const ElectorMemberProcess *process = elector_member_find_process (member, time);

      if (process == NULL
          || !(elector_member_is_stopping (member, time)
               || (process->end != NULL && time >= process->last_seen - RECONNECT_TIME && time <= process->down_to)
               || (process->is_restart && time <= process->ready + ELECTOR_REPORT_INTERVAL)))
        return FALSE;
    }
  return TRUE;
}

/* Returns the warnings without those that repeat another about the same absence. A death says more than that the
 * member is still down, and each says more than that it was unreachable. The result borrows its elements. */
GPtrArray *
elector_warnings_select_distinct (GPtrArray *warnings, const ElectorCluster *cluster)
{
  g_autofree gboolean *was_down = g_new0 (gboolean, cluster->members->len + 1);
  g_autofree gboolean *stays_dead = g_new0 (gboolean, cluster->members->len + 1);
  GPtrArray *distinct = g_ptr_array_new ();

  for (guint i = 0; i < warnings->len; i++)
    {
      const ElectorWarning *warning = warnings->pdata[i];

      was_down[warning->member] |= warning->kind == ELECTOR_WARNING_MEMBER_DIED
                                   || warning->kind == ELECTOR_WARNING_MEMBER_STOPPED
                                   || warning->kind == ELECTOR_WARNING_RESTART_LOOP;
      stays_dead[warning->member] |= warning->is_final;
    }
  for (guint i = 0; i < warnings->len; i++)
    {
      ElectorWarning *warning = warnings->pdata[i];

      if (!(warning->kind == ELECTOR_WARNING_MEMBER_STOPPED && stays_dead[warning->member])
          && !(warning->kind == ELECTOR_WARNING_PEER_UNREACHABLE && was_down[warning->member]
               && is_missed_only_while_down (elector_cluster_get_member (cluster, warning->member), warning)))
        g_ptr_array_add (distinct, warning);
    }
  return distinct;
}
