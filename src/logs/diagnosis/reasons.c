/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/reasons.h"

#include "logs/diagnosis/case.h"
#include "logs/import/monitor-actions.h"

#include <stdlib.h>

/* Errors are searched up to so many timeouts, and at least so long, before and after the loss was noticed. */
#define NEAR_TIMEOUTS 3
#define NEAR_MIN (10 * ELECTOR_SEC)

#define FAILURES \
  (ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (DIED) | ELECTOR_FACT_BIT (RENEWAL_FAILED) | ELECTOR_FACT_BIT (ERROR))

/* A waiting replica connects to its restarted leader within this time. */
#define RECONNECT_TIME (5 * ELECTOR_SEC)

typedef struct
{
  ElectorIncident *incident;
  ElectorCase loss;
  gint64 from;
  gint64 to;
} Search;

typedef void (*VisitFunc) (Search *self, const ElectorFact *line);

static void
visit_array (Search *self, GArray *lines, VisitFunc visit)
{
  for (guint i = elector_facts_seek (lines, self->from); i < lines->len; i++)
    {
      const ElectorFact *line = &g_array_index (lines, ElectorFact, i);

      if (line->time > self->to)
        break;
      visit (self, line);
    }
}

/* Visits the lines of all members in the period of the search, recognized or not. */
static void
visit_lines (Search *self, VisitFunc visit)
{
  for (guint i = 1; i <= self->loss.cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->loss.cluster, i);

      visit_array (self, member->facts, visit);
      visit_array (self, member->other_lines, visit);
    }
}

/* --- The stated reason --- */

static gboolean
is_involved (const Search *self, guint member)
{
  const ElectorCauseFinding *finding = &self->incident->finding;

  for (guint i = 0; i < finding->evidence.n_culprits; i++)
    if (finding->evidence.culprits[i] == member)
      return TRUE;
  return member != 0 && member == self->loss.leader_number;
}

/* A death explains nothing if it follows the leader's replacement, or if the member was back before the loss. */
static gboolean
is_untimely (const Search *self, const ElectorFact *death)
{
  const ElectorVacancy *vacancy = self->loss.vacancy;

  if (death->member == self->loss.leader_number)
    return vacancy->after != NULL && death->time > self->loss.replaced;
  return elector_member_find_first (elector_case_get_member (&self->loss, death->member), ELECTOR_FACT_BIT (START),
                                    death->time, vacancy->silent_since)
         != NULL;
}

/* An error about a peer belongs to an earlier fault if the peer was back before the loss: it has started again, or the
 * member that logged the error has reached it again. */
static gboolean
predates_return (const Search *self, const ElectorFact *line)
{
  const ElectorVacancy *vacancy = self->loss.vacancy;
  const ElectorMember *witness = elector_cluster_get_member (self->loss.cluster, line->member);
  gint64 loss = vacancy->start != ELECTOR_UNKNOWN_TIME ? MIN (vacancy->start, vacancy->detected) : vacancy->detected;

  if (line->peer == 0 || line->time >= loss)
    return FALSE;
  for (guint i = elector_member_seek (witness, line->time + 1); i < witness->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (witness, i);

      if (fact->time >= loss)
        break;
      if (fact->kind == ELECTOR_FACT_REACHABLE && fact->peer == line->peer)
        return TRUE;
    }
  return elector_member_find_first (elector_cluster_get_member (self->loss.cluster, line->peer),
                                    ELECTOR_FACT_BIT (START), line->time + 1, loss - 1)
         != NULL;
}

/* Returns how much an error explains. Before the loss, one that ends a tenure counts like a lack of resources. */
static ElectorErrorKind
weigh (const Search *self, const ElectorFact *line)
{
  gboolean ends_tenure = line->kind == ELECTOR_FACT_ERROR && elector_fact_has (line, ELECTOR_FACT_IS_ENDING)
                         && line->time < self->loss.vacancy->detected;

  return ends_tenure ? MAX (line->error, ELECTOR_ERROR_KIND_OPEN_FILES) : line->error;
}

/* Whether an error bears on the incident. Logs are full of errors that do not, such as those of clients. */
static gboolean
is_relevant (const Search *self, const ElectorFact *line)
{
  ElectorRootCause cause = self->incident->finding.cause;
  gboolean is_open = cause == ELECTOR_ROOT_CAUSE_UNKNOWN || cause == ELECTOR_ROOT_CAUSE_QUORUM_LOSS;
  gboolean is_own = is_involved (self, line->member) || self->loss.leader == NULL;

  if (line->kind == ELECTOR_FACT_RENEWAL_FAILED)
    return is_own
           && (is_open
               || (cause == ELECTOR_ROOT_CAUSE_STORE_UNREACHABLE && line->error != ELECTOR_ERROR_KIND_RATE_LIMIT));
  if (line->kind == ELECTOR_FACT_DIED && is_untimely (self, line))
    return FALSE;
  if (line->kind == ELECTOR_FACT_DIED
      || (line->kind == ELECTOR_FACT_ERROR && weigh (self, line) >= ELECTOR_ERROR_KIND_OPEN_FILES))
    return is_own && (is_open || cause == ELECTOR_ROOT_CAUSE_CRASH);
  if (line->kind == ELECTOR_FACT_ERROR && self->loss.vacancy->after == NULL
      && elector_cluster_get_member (self->loss.cluster, line->member)->is_observer)
    return is_open; /* what keeps the monitors from a failover */

  /* A problem that the leader itself reports just before it gives up may be why it does. */
  if (line->kind == ELECTOR_FACT_ERROR && line->pattern != 0 && line->member == self->loss.leader_number
      && line->time <= self->loss.vacancy->detected && cause != ELECTOR_ROOT_CAUSE_QUORUM_LOSS
      && (is_open || self->loss.vacancy->detected - line->time <= self->loss.timeout))
    return TRUE;
  if (!is_open && cause != ELECTOR_ROOT_CAUSE_PARTITION)
    return FALSE;
  if (line->kind == ELECTOR_FACT_SILENT || (line->kind == ELECTOR_FACT_ERROR && line->peer != 0))
    return is_involved (self, line->peer) || self->loss.leader == NULL
           || (is_own && cause != ELECTOR_ROOT_CAUSE_QUORUM_LOSS);
  return line->kind == ELECTOR_FACT_ERROR && is_own && line->error == ELECTOR_ERROR_KIND_MISMATCH;
}

static void
consider_reason (Search *self, const ElectorFact *line)
{
  const ElectorFact *best = self->incident->reason;

  if (line->reason != 0 && is_relevant (self, line) && (best == NULL || weigh (self, line) > weigh (self, best))
      && !predates_return (self, line))
    self->incident->reason = line;
}

/* Where elections have no winner, a refused vote or a recognized error says why. */
static void
consider_obstacle (Search *self, const ElectorFact *line)
{
  if (self->incident->reason == NULL && line->reason != 0
      && (line->kind == ELECTOR_FACT_ERROR
          || (line->kind == ELECTOR_FACT_VOTE && !elector_fact_has (line, ELECTOR_FACT_IS_YES))))
    self->incident->reason = line;
}

static void
find_reason (Search *self)
{
  ElectorIncident *incident = self->incident;
  const ElectorCauseFinding *finding = &incident->finding;

  for (guint i = 0; i < finding->evidence.n_lines; i++)
    {
      const ElectorFact *line = finding->evidence.lines[i];

      if ((line->reason != 0
           || (line->kind == ELECTOR_FACT_SLOW_DISK && finding->cause == ELECTOR_ROOT_CAUSE_QUORUM_LOSS))
          && line->kind != ELECTOR_FACT_BLOCKED && !predates_return (self, line)
          && (line->kind != ELECTOR_FACT_SILENT || finding->cause != ELECTOR_ROOT_CAUSE_SHUTDOWN)
          && (incident->reason == NULL || line->error > incident->reason->error))
        incident->reason = line;
    }
  if (incident->reason != NULL
      && (finding->cause == ELECTOR_ROOT_CAUSE_STATED || finding->cause == ELECTOR_ROOT_CAUSE_REMOVAL))
    return;
  visit_lines (self, consider_reason);
  if (self->loss.leader == NULL && incident->vacancy->after == NULL)
    for (guint i = 1; i <= self->loss.cluster->members->len; i++)
      visit_array (self, elector_cluster_get_member (self->loss.cluster, i)->facts, consider_obstacle);
}

/* --- The nearest errors --- */

static ElectorTime
get_distance (const Search *self, const ElectorFact *line)
{
  return ABS (line->time - self->loss.vacancy->detected);
}

/* Keeps the nearest errors. Of those that say much the same, it keeps one. */
static void
consider_error (Search *self, const ElectorFact *line)
{
  ElectorIncident *incident = self->incident;
  guint rival = 0;

  if (!elector_fact_is (line, FAILURES) || line == incident->reason)
    return;
  for (guint i = 0; i < incident->finding.evidence.n_lines; i++)
    if (incident->finding.evidence.lines[i] == line)
      return;
  for (guint i = 0; i < incident->n_errors; i++)
    if (get_distance (self, incident->errors[i]) > get_distance (self, incident->errors[rival]))
      rival = i;
  if (incident->n_errors < ELECTOR_INCIDENT_MAX_ERRORS)
    rival = incident->n_errors;
  for (guint i = 0; i < incident->n_errors && line->kind != ELECTOR_FACT_ERROR; i++)
    if (incident->errors[i]->kind == line->kind && incident->errors[i]->peer == line->peer
        && incident->errors[i]->error == line->error)
      rival = i;
  if (rival == incident->n_errors)
    incident->errors[incident->n_errors++] = line;
  else if (get_distance (self, line) < get_distance (self, incident->errors[rival]))
    incident->errors[rival] = line;
}

/* --- Consequences --- */

/* A definite line beats a tentative one, and then one with a reason. */
static guint
rank (const ElectorFact *line)
{
  return line == NULL ? 0 : 1 + (line->reason != 0) + 2 * !elector_fact_has (line, ELECTOR_FACT_IS_TENTATIVE);
}

static void
consider_refusal (Search *self, const ElectorFact *line)
{
  if (line->kind == ELECTOR_FACT_BLOCKED && rank (line) > rank (self->incident->blocked))
    self->incident->blocked = line;
}

static void
find_refusal (Search *self)
{
  const ElectorVacancy *vacancy = self->loss.vacancy;
  const ElectorFact *refusal;

  self->from = vacancy->detected - self->loss.slack;
  self->to = vacancy->horizon;
  visit_lines (self, consider_refusal);

  /* In an ordinary failover, all members but one decline. */
  refusal = self->incident->blocked;
  if (refusal != NULL && vacancy->after != NULL && vacancy->after->leader != self->loss.leader_number
      && vacancy->horizon - refusal->time < self->loss.timeout / 4)
    self->incident->blocked = NULL;
}

/* Returns the best view of a running monitor that misses the leader at the last line, if even that has too few
 * monitors for a failover; otherwise NULL. A monitor that died earlier misses no leader, and its view is outdated. */
static const ElectorMonitorView *
find_open_shortage (const ElectorCase *loss)
{
  const ElectorMonitorView *best = NULL;
  gint64 end = loss->leadership->last;

  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *monitor = elector_cluster_get_member (loss->cluster, i);
      const ElectorMonitorView *view = elector_monitor_views_find_shortage (loss->leadership->monitor_views, i, end);

      if (!monitor->is_observer || elector_member_find_absence (monitor, end) != NULL
          || elector_member_find_monitor_timeout (monitor, loss->leader_number, end) == NULL)
        continue;
      if (view == NULL)
        return NULL;
      if (best == NULL || view->n_answering > best->n_answering)
        best = view;
    }
  return best;
}

/* Finds whether the failover was blocked because too few monitors answered. A monitor that states a definite obstacle,
 * such as the lack of a replica, was elected, and so had enough. One failure can end the leader and some monitors, so
 * the reports about those monitors may follow the line about the leader. */
static void
find_shortage (Search *self)
{
  ElectorIncident *incident = self->incident;
  const ElectorFact *blocked = incident->blocked;

  if (blocked == NULL
      || (blocked->kind == ELECTOR_FACT_BLOCKED && !elector_fact_has (blocked, ELECTOR_FACT_IS_TENTATIVE)))
    return;
  incident->shortage = elector_monitor_views_find_shortage (self->loss.leadership->monitor_views, blocked->member,
                                                            blocked->time + ELECTOR_MONITOR_SPREAD);
  if (incident->vacancy->after == NULL)
    incident->open_shortage = find_open_shortage (&self->loss);
}

/* Returns the first or the last line of a member in a period that has one of these kinds and proves this, or NULL. */
static const ElectorFact *
find_proof (const ElectorMember *member, ElectorFactKinds kinds, ElectorLineProof proof, gint64 from, gint64 to,
            gboolean wants_last)
{
  const ElectorFact *found = NULL;

  for (guint i = elector_member_seek (member, from); i < member->facts->len && (found == NULL || wants_last); i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > to)
        break;
      if (elector_fact_is (fact, kinds) && elector_fact_proves (fact, proof))
        found = fact;
    }
  return found;
}

/* Whether a process that ended before a time left all its data on disk. That takes a finished save after the last
 * request to stop, and no error in between: a server whose shutdown has failed accepts writes again. If the log has
 * only the orderly exit, nothing suggests a loss. */
static gboolean
has_saved_at_exit (const ElectorMember *member, const ElectorMemberProcess *process, gint64 to)
{
  const ElectorFact *last;

  if (process->signal == NULL)
    return process->exit == ELECTOR_PROCESS_END_SHUTDOWN;
  last = elector_member_find_last (member, ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (ERROR), process->signal->time,
                                   to);
  return last->kind == ELECTOR_FACT_SIGNAL
         && find_proof (member, G_MAXUINT64, ELECTOR_LINE_PROOF_SAVED_DATA, last->time, to, FALSE) != NULL;
}

/* Whether the leader's line that it lacks a replica's history is due to its restart; if so, sets came_back_empty.
 *
 * A tentative line is also logged with all data. So the whole log must show that none was loaded, or only a snapshot
 * that the previous process did not save at its exit. Unless the leader is empty, the line must be about a replica that
 * was waiting, because one that joins later may have a history of its own. */
static gboolean
has_lost_data (const ElectorCase *loss, const ElectorFact *line, gboolean *came_back_empty)
{
  const ElectorMember *leader = elector_cluster_get_member (loss->cluster, line->member);
  const ElectorMemberProcess *process = elector_member_find_process (leader, line->time);

  if (process == NULL || process->primary == NULL || process->first->time < loss->vacancy->silent_since)
    return FALSE;
  if (elector_fact_has (line, ELECTOR_FACT_IS_TENTATIVE))
    {
      gint64 start = process->first->time;
      const ElectorFact *loaded =
          find_proof (leader, G_MAXUINT64, ELECTOR_LINE_PROOF_SAVED_DATA, start, process->primary->time, TRUE);
      const ElectorMemberProcess *previous = elector_member_find_process (leader, start - 1);

      *came_back_empty = loaded == NULL && !leader->is_filtered;
      if (loaded == NULL || leader->is_filtered)
        return *came_back_empty;
      if (!elector_fact_has (loaded, ELECTOR_FACT_IS_TENTATIVE) || previous == NULL
          || has_saved_at_exit (leader, previous, start))
        return FALSE;
    }
  return line->time - process->primary->time <= RECONNECT_TIME;
}

/* The old leader discards its last writes when it returns, which can be much later. If it restarts without its
 * history and leads again, its earlier replicas discard theirs. */
static void
consider_rollback (Search *self, const ElectorFact *line)
{
  const ElectorVacancy *vacancy = self->loss.vacancy;

  if (elector_fact_has (line, ELECTOR_FACT_IS_EMPTY) && self->incident->rollback == NULL && vacancy->after != NULL
      && vacancy->after->leader == self->loss.leader_number
      && (line->member == elector_cluster_find_leader_log (self->loss.cluster, self->loss.leader_number, line->time)
              ? has_lost_data (&self->loss, line, &self->incident->came_back_empty)
              : elector_member_find_process (elector_case_get_member (&self->loss, line->member), vacancy->detected)
                    != NULL))
    self->incident->rollback = line;
  if (line->kind == ELECTOR_FACT_ROLLBACK && (self->loss.leader == NULL || line->member == self->loss.leader_number)
      && rank (line) > rank (self->incident->rollback))
    self->incident->rollback = line;
}

/* Whether a line of the leader names a replica. The line has given one fact for each, and last is the last of those. */
static gboolean
names_replica (const ElectorMember *leader, const ElectorFact *last, guint replica)
{
  for (guint i = elector_member_seek (leader, last->time); elector_member_get_fact (leader, i) < last; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (leader, i);

      if (fact->file == last->file && fact->line == last->line && fact->peer == replica)
        return TRUE;
    }
  return last->peer == replica;
}

/* Whether the successor was chosen by the usual checks. It logs that an operator has overridden them just before its
 * promotion, and a timeout bounds the time that a promotion can take. */
static gboolean
has_passed_checks (const ElectorCase *loss)
{
  const ElectorTenure *after = loss->vacancy->after;
  const ElectorMember *successor = elector_cluster_get_member (loss->cluster, after->leader);
  const ElectorFact *override =
      elector_member_find_last (successor, ELECTOR_FACT_BIT (SYNCHRONOUS), after->start - loss->timeout, after->start);

  return after->elected != NULL && elector_member_has_whole_log (successor, after->start - 1)
         && (override == NULL || !elector_fact_has (override, ELECTOR_FACT_IS_TENTATIVE));
}

/* Returns the line which shows that the old leader acknowledged only writes that its successor has, or NULL. The
 * leader's last line about that decides, and must name the successor if it names any replica. The mode alone proves
 * nothing, because an operator can promote a replica for which the leader did not wait. If the leader waited for only
 * some of the named replicas, the checks of a failover pick one that has every write. */
static const ElectorFact *
find_synchronous (const ElectorCase *loss)
{
  const ElectorTenure *before = loss->vacancy->before, *after = loss->vacancy->after;
  const ElectorMember *leader = elector_cluster_get_member (loss->cluster, before->leader);
  const ElectorFact *last = NULL;

  if ((leader->kinds & ELECTOR_FACT_BIT (SYNCHRONOUS)) != 0)
    last = elector_member_find_last (leader, ELECTOR_FACT_BIT (SYNCHRONOUS), before->start, after->start);
  if (last == NULL || !elector_fact_has (last, ELECTOR_FACT_IS_YES))
    return NULL;
  if (last->peer != 0 && !names_replica (leader, last, after->leader))
    return NULL;
  return !elector_fact_has (last, ELECTOR_FACT_IS_TENTATIVE) || has_passed_checks (loss) ? last : NULL;
}

/* Returns the line in which a replica's replication last timed out in a period, unless it resumed; or NULL. */
static const ElectorFact *
find_stalled_replication (const ElectorMember *replica, gint64 from, gint64 to)
{
  for (guint i = elector_member_seek (replica, to + 1); i > 0; i--)
    {
      const ElectorFact *fact = elector_member_get_fact (replica, i - 1);

      if (fact->time < from || fact->kind == ELECTOR_FACT_REPLICATING)
        break;
      if (fact->kind == ELECTOR_FACT_ERROR && elector_fact_has (fact, ELECTOR_FACT_IS_FOLLOWER))
        return fact;
    }
  return NULL;
}

/* Returns the line with which a leader has dropped as many replicas in a period as there are, or NULL. */
static const ElectorFact *
find_last_replica_lost (const ElectorCluster *cluster, const ElectorMember *leader, gint64 from, gint64 to)
{
  guint n_left = cluster->n_voters > 0 ? cluster->n_voters - 1 : cluster->members->len - 1;

  for (guint i = elector_member_seek (leader, from); i < leader->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (leader, i);

      if (fact->time > to)
        break;
      if (fact->kind == ELECTOR_FACT_REPLICA_LOST && --n_left == 0)
        return fact;
    }
  return NULL;
}

/* Returns the line in which a member fails to reach the old leader between a time and the promotion, or NULL. A refusal
 * counts only if that leader is still running, in which case it comes from a firewall. */
static const ElectorFact *
find_failed_request (const ElectorCase *loss, const ElectorMember *member, const ElectorMember *leader, gint64 from)
{
  for (guint i = elector_member_seek (member, from); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > loss->vacancy->after->start)
        break;
      if (fact->kind == ELECTOR_FACT_SILENT && fact->peer == loss->leader_number
          && (!elector_fact_has (fact, ELECTOR_FACT_IS_REFUSED) || elector_member_runs_at (leader, fact->time)))
        return fact;
    }
  return NULL;
}

/* Returns a line which shows that the old leader led while its successor received none of its writes, or NULL. A dead
 * or frozen leader accepts no writes, so its own lines must show that it was running. There are three cases:
 *
 * - The successor won without a promotion, and never followed the old leader. It was left over from an earlier tenure.
 * - The successor's replication timed out, and the old leader confirmed its leadership after that.
 * - The old leader failed to renew its lock, and was cut off from the successor too: the successor's replication or
 *   request failed, or all replicas timed out. One replica is not enough, because the line does not say which it is.
 *
 * Nothing is lost if the successor saw the old leader stop in order, because a leader then sends its remaining writes
 * first. */
static const ElectorFact *
find_unreplicated (const ElectorCase *loss)
{
  const ElectorTenure *before = loss->vacancy->before, *after = loss->vacancy->after;
  const ElectorMember *leader = elector_cluster_get_member (loss->cluster, before->leader);
  const ElectorMember *successor = elector_cluster_get_member (loss->cluster, after->leader);
  const ElectorFactKinds following = ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (REPLICATING);
  gint64 end = before->step_down != NULL ? MIN (before->step_down->time, after->start) : after->start, since;
  const ElectorFact *renewal, *line;

  if (!elector_log_system_logs (loss->cluster->system, ELECTOR_FACT_REPLICA_LOST, 0))
    return NULL;
  if (before->elected != NULL && after->elected != NULL
      && (after->elected->flags & (ELECTOR_FACT_IS_WON | ELECTOR_FACT_IS_PROMOTED)) == ELECTOR_FACT_IS_WON
      && elector_member_has_whole_log (successor, before->start)
      && elector_member_find_first (successor, following, before->start, after->start - 1) == NULL)
    return after->elected;

  renewal = elector_member_find_last (leader, ELECTOR_FACT_BIT (LEADER), before->start, end);
  since = renewal != NULL ? renewal->time : before->start;
  line = find_stalled_replication (successor, before->start, after->start);
  if (line != NULL && line->time < since)
    return line;

  if (elector_member_find_first (leader, ELECTOR_FACT_BIT (RENEWAL_FAILED), since, end) == NULL
      || elector_member_find_first (successor, ELECTOR_FACT_BIT (PEER_STOPPED), since, after->start) != NULL)
    return NULL;
  if (line == NULL)
    line = find_last_replica_lost (loss->cluster, leader, since, loss->next_loss);
  return line != NULL ? line : find_failed_request (loss, successor, leader, since);
}

/* Returns the line up to which the successor accepted no writes, or NULL. One that never gathers its followers steps
 * down without the line that its predecessor had. */
static const ElectorFact *
find_resumption (const Search *self)
{
  const ElectorFactKinds kinds = ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (ROLE);
  const ElectorVacancy *vacancy = self->loss.vacancy;
  const ElectorMember *successor = elector_cluster_get_member (self->loss.cluster, vacancy->after->leader);
  const ElectorFact *step_down = vacancy->after->step_down;
  const ElectorFact *line = find_proof (successor, kinds, ELECTOR_LINE_PROOF_WRITES, vacancy->end,
                                        step_down != NULL ? step_down->time : self->loss.latest, FALSE);

  if (line == NULL && step_down != NULL && step_down->kind != ELECTOR_FACT_START && !successor->is_filtered
      && self->loss.leader != NULL
      && find_proof (self->loss.leader, kinds, ELECTOR_LINE_PROOF_WRITES, self->loss.earliest, vacancy->detected, FALSE)
             != NULL)
    return step_down;
  return line;
}

/* Writes fail for longer than there is no leader: one that steps down on request rejects them while it waits for a
 * successor to catch up, and the successor until it has caught up itself. Only the request that ended the tenure
 * counts. The successor's wait is measured even if the time without a leader is not, but a lower bound of an instant
 * would then suggest a short outage. */
static ElectorTime
measure_write_downtime (const Search *self)
{
  const ElectorVacancy *vacancy = self->loss.vacancy;
  ElectorRootCause cause = self->incident->finding.cause;
  gboolean has_downtime = vacancy->downtime_bound != ELECTOR_BOUND_UNKNOWN;
  ElectorTime leaderless = has_downtime ? vacancy->downtime : vacancy->min_downtime, length;
  const ElectorFact *first = NULL, *last;

  if (vacancy->end == ELECTOR_UNKNOWN_TIME || !vacancy->is_timed
      || (leaderless == 0 && vacancy->after->elected == NULL))
    return 0;
  if (leaderless > 0 && self->loss.leader != NULL
      && (cause == ELECTOR_ROOT_CAUSE_TRANSFER || cause == ELECTOR_ROOT_CAUSE_SHUTDOWN))
    first = find_proof (self->loss.leader,
                        cause == ELECTOR_ROOT_CAUSE_TRANSFER ? ELECTOR_FACT_BIT (HAND_OVER) : ELECTOR_FACT_BIT (SIGNAL),
                        ELECTOR_LINE_PROOF_NO_WRITES, self->loss.earliest, vacancy->detected, TRUE);
  last = find_resumption (self);
  if (first == NULL && last == NULL)
    return 0;
  length = (last != NULL ? last->time : vacancy->end) - (first != NULL ? first->time : vacancy->end - leaderless);
  return has_downtime || length >= vacancy->timers->timeout / 4 ? length : 0;
}

static int
compare_errors (gconstpointer a, gconstpointer b, gpointer unused)
{
  return elector_fact_compare_pointers (a, b);
}

/* The cause must have been decided. */
void
elector_incident_find_reasons (ElectorIncident *self)
{
  const ElectorVacancy *vacancy = self->vacancy;
  ElectorTime near = MAX (NEAR_TIMEOUTS * vacancy->timers->timeout, NEAR_MIN);
  Search search = { .incident = self };

  if (vacancy->is_detached)
    return;
  elector_case_init (&search.loss, self->report->leadership, vacancy);
  self->aftermath = search.loss.aftermath;
  search.from = MAX (vacancy->detected - near, search.loss.earliest);
  search.to = MIN (vacancy->detected + near, MAX (vacancy->known_until, vacancy->detected) + search.loss.slack);
  find_reason (&search);
  if (self->finding.cause == ELECTOR_ROOT_CAUSE_UNKNOWN)
    {
      visit_lines (&search, consider_error);
      g_qsort_with_data (self->errors, (int) self->n_errors, sizeof (gpointer), compare_errors, NULL);
    }

  find_refusal (&search);
  if (self->reason == NULL && self->blocked != NULL && self->blocked->reason != 0)
    self->reason = self->blocked;
  if (self->blocked == NULL && self->finding.cause != ELECTOR_ROOT_CAUSE_QUORUM_LOSS)
    self->blocked = elector_cluster_find_monitor_loss (search.loss.cluster, vacancy->doubt);
  find_shortage (&search);

  self->write_downtime = measure_write_downtime (&search);
  search.from = vacancy->detected;
  search.to = search.loss.next_loss;

  /* A monitor notices a restart only when it next polls, and the replicas may be faster. */
  if (vacancy->after != NULL && vacancy->after->claim->kind == ELECTOR_FACT_RESTARTED)
    {
      guint log = elector_cluster_find_leader_log (search.loss.cluster, vacancy->after->leader, vacancy->horizon);
      const ElectorFact *start =
          elector_member_find_last (elector_cluster_get_member (search.loss.cluster, log), ELECTOR_FACT_BIT (START),
                                    vacancy->silent_since, vacancy->detected);

      search.from = start != NULL ? start->time : search.from;
    }
  visit_lines (&search, consider_rollback);
  if (vacancy->before == NULL || vacancy->after == NULL || vacancy->after->leader == vacancy->before->leader)
    return;
  self->may_still_lead = elector_tenure_may_continue (vacancy->before, vacancy->after, search.loss.cluster);
  if (vacancy->is_broken)
    return;
  self->synchronous = find_synchronous (&search.loss);
  if (self->synchronous == NULL)
    self->unreplicated = find_unreplicated (&search.loss);
}
