/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/processes.h"

#include "trace/elector-trace.h"

/* The lines of a process trail its stop, and usually precede its start, by less than this. */
#define MARGIN (5 * ELECTOR_SEC)

/* Peers try a broken connection again within this time. */
#define RETRY_TIME (12 * ELECTOR_SEC)

#define ENDS (ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED))

static ElectorMemberProcess *
get_process (ElectorMember *member, guint i)
{
  return &g_array_index (member->processes, ElectorMemberProcess, i);
}

/* --- The member's own log --- */

/* The start that is in progress in a log. */
typedef struct
{
  gboolean is_open; /* The process has neither become ready nor ended. */
  guint64 patterns; /* of its lines that each process logs once */
} StartUp;

/* One start has several lines. Those that prove a new process come first, and each of them only once; the others may
 * repeat. A log may also lack the start that follows an end. */
static gboolean
begins_process (const ElectorMemberProcess *current, const StartUp *start, const ElectorFact *fact)
{
  if (fact->kind == ELECTOR_FACT_START)
    return !start->is_open
           || (elector_fact_proves (fact, ELECTOR_LINE_PROOF_NEW_PROCESS)
               && (start->patterns == 0 || (start->patterns >> fact->pattern % 64 & 1) != 0));
  if (fact->kind == ELECTOR_FACT_ERROR)
    return FALSE;
  return current == NULL || (current->end != NULL && fact->time - current->last_seen > MARGIN);
}

/* A process is starting up to the last line of its start, or to the first that proves it ready. It may have voted
 * long before it names a leader, or before the first such line that a filter has left. */
static void
follow_start_up (const ElectorMember *member, ElectorMemberProcess *process, StartUp *start, const ElectorFact *fact)
{
  gboolean is_ready = elector_fact_proves (fact, ELECTOR_LINE_PROOF_READY);

  if (fact->kind == ELECTOR_FACT_START
      || (start->is_open && is_ready && fact->kind != ELECTOR_FACT_LEADER && !member->is_filtered))
    process->ready = fact->time;
  start->is_open |= fact->kind == ELECTOR_FACT_START;
  if (elector_fact_proves (fact, ELECTOR_LINE_PROOF_NEW_PROCESS) && fact->kind == ELECTOR_FACT_START)
    start->patterns |= G_GUINT64_CONSTANT (1) << fact->pattern % 64;
  if (is_ready || elector_fact_is (fact, ENDS | ELECTOR_FACT_BIT (SIGNAL)))
    *start = (StartUp) { 0 };
}

/* A tentative signal counts, unless the process names a leader afterwards, or a peer hears it. */
static void
read_own_line (ElectorMemberProcess *process, const ElectorFact *fact)
{
  gboolean is_certain = !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE);

  if (fact->kind != ELECTOR_FACT_ERROR || process->end == NULL)
    process->last_seen = fact->time;
  if (fact->kind == ELECTOR_FACT_START && elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP))
    process->is_restart = FALSE;
  if (fact->kind == ELECTOR_FACT_LEADER && process->signal != NULL
      && elector_fact_has (process->signal, ELECTOR_FACT_IS_TENTATIVE))
    process->signal = NULL;
  if (fact->kind == ELECTOR_FACT_SIGNAL && process->signal == NULL && process->end == NULL)
    process->signal = fact;
  if (fact->kind == ELECTOR_FACT_DIED ? process->end == NULL || process->end->kind != ELECTOR_FACT_DIED
                                      : fact->kind == ELECTOR_FACT_STOP && is_certain && process->end == NULL)
    process->end = fact;
}

static void
split_log (ElectorMember *member)
{
  ElectorMemberProcess *current = NULL;
  gboolean is_setting_up = FALSE; /* The next start is a step in setting up a new cluster. */
  StartUp start = { 0 };

  for (guint i = 0; i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (current != NULL && elector_fact_has (fact, ELECTOR_FACT_IS_PRIMARY))
        current->primary = fact;
      is_setting_up |=
          current != NULL && fact->kind == ELECTOR_FACT_NONE && elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP);
      if (!elector_fact_is (fact, ELECTOR_FACTS_ACTIVITY))
        continue;
      if (!is_setting_up && begins_process (current, &start, fact))
        {
          ElectorMemberProcess next = { .first = fact,
                                        .ready = fact->time,
                                        .is_restart = current != NULL && fact->kind == ELECTOR_FACT_START };

          g_array_append_val (member->processes, next);
          current = get_process (member, member->processes->len - 1);
          start = (StartUp) { 0 };
        }
      is_setting_up = is_setting_up && !elector_fact_is (fact, ELECTOR_FACTS_PROCESS_END);
      if (current == NULL)
        continue;
      follow_start_up (member, current, &start, fact);
      read_own_line (current, fact);
    }
}

/* Unrecognized lines show that a process ran too, unless they may be the first ones of the next. */
static void
read_other_lines (const ElectorMember *member, ElectorMemberProcess *process, const ElectorFact *next)
{
  guint i = next != NULL ? elector_facts_seek (member->other_lines, next->time - MARGIN) : member->other_lines->len;

  while (i-- > 0 && process->end == NULL)
    {
      const ElectorFact *line = &g_array_index (member->other_lines, ElectorFact, i);

      if (line->time <= process->last_seen)
        break;
      if (elector_fact_is_timed (line) && !elector_fact_has (line, ELECTOR_FACT_IS_FOREIGN))
        process->last_seen = line->time;
    }
}

/* --- What its peers log --- */

/* Of the lines that name a leader without having heard from it, collect_mentions() keeps only those that show life. */
static gboolean
shows_life (const ElectorFact *fact)
{
  return (elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE) || fact->kind == ELECTOR_FACT_LEADER)
         && !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE);
}

static gboolean
shows_broken_connection (const ElectorFact *fact)
{
  return elector_fact_is (fact, ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (ERROR) | ELECTOR_FACT_BIT (DISCONNECTED))
         && (elector_fact_has (fact, ELECTOR_FACT_IS_REFUSED) || fact->error == ELECTOR_ERROR_KIND_CLOSED);
}

/* Whether the other end of a closed connection has logged that too, and so has outlived it. */
static gboolean
is_seen_by_both (const ElectorCluster *self, const ElectorFact *closed)
{
  const ElectorMember *peer = elector_cluster_get_member (self, closed->peer);

  for (guint i = elector_member_seek (peer, closed->time - ELECTOR_SEC);
       i < peer->facts->len && elector_member_get_fact (peer, i)->time <= closed->time + ELECTOR_SEC; i++)
    if (elector_member_get_fact (peer, i)->kind == ELECTOR_FACT_DISCONNECTED
        && elector_member_get_fact (peer, i)->peer == closed->member)
      return TRUE;
  return FALSE;
}

/* Returns for each member the other members' lines about it, by time. A process that stops closes its own connections,
 * so its errors do not count. A refusal that names no peer is about the leader. Only the first of a series counts, and
 * none just after a start, because the writer may still follow a former leader. A lock outlives its holder, so a line
 * that only reads it shows life only if the holder is new. */
static GPtrArray *
collect_mentions (const ElectorCluster *self)
{
  g_autoptr (GPtrArray) facts = elector_cluster_merge_facts (self, ELECTOR_FACTS_ACTIVITY);
  g_autofree gint64 *outdated_until = g_new0 (gint64, self->members->len + 1);
  GPtrArray *mentions = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  guint leader = 0;

  for (guint i = 0; i < self->members->len; i++)
    g_ptr_array_add (mentions, g_ptr_array_new ());
  for (guint i = 0; i < facts->len; i++)
    {
      const ElectorFact *fact = facts->pdata[i];
      gboolean is_unnamed =
          fact->kind == ELECTOR_FACT_ERROR && fact->peer == 0 && elector_fact_has (fact, ELECTOR_FACT_IS_REFUSED);
      guint subject = is_unnamed && fact->time > outdated_until[fact->member] ? leader : fact->peer;

      if (fact->kind == ELECTOR_FACT_LEADER
              ? fact->peer == leader && !elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE)
              : fact->kind == ELECTOR_FACT_DISCONNECTED && subject != 0 && is_seen_by_both (self, fact))
        subject = 0;
      if (fact->kind == ELECTOR_FACT_LEADER && (leader == 0 || shows_life (fact)))
        leader = fact->peer != 0 ? fact->peer : fact->member;
      if (is_unnamed || fact->kind == ELECTOR_FACT_START)
        outdated_until[fact->member] = fact->time + MARGIN / 2;
      if (subject != 0 && subject != fact->member
          && (shows_life (fact)
              || !elector_member_is_stopping (elector_cluster_get_member (self, fact->member), fact->time)))
        g_ptr_array_add (mentions->pdata[subject - 1], (gpointer) fact);
    }
  return mentions;
}

/* What the peers log about a process between its last line and the next process. */
typedef struct
{
  const ElectorFact *broken; /* the first closed or refused connection since the last sign of life */
  gboolean is_confirmed;     /* A refusal follows, so that was not the network's doing. */
  const ElectorFact *life;   /* the first sign of life that cannot be a message in flight */
  gboolean is_orderly;       /* A peer has seen it shut down. */
} Reports;

/* Whether a refusal may be about the start of a process, and not about its end. A prober may repeat its last one for a
 * while after a start. One that the format declares to be new counts as soon as the process is known to have listened,
 * and that may take minutes. */
static gboolean
is_about_start (const ElectorMember *member, const ElectorMemberProcess *process, const ElectorFact *refusal)
{
  const ElectorFactKinds work = ELECTOR_FACTS_ACTIVITY & ~(ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (ERROR));

  if (process->first->kind != ELECTOR_FACT_START)
    return FALSE;
  if (elector_fact_proves (refusal, ELECTOR_LINE_PROOF_PEER_DOWN))
    return elector_member_find_first (member, work, process->first->time, process->last_seen) == NULL;
  return refusal->time < process->first->time + RETRY_TIME;
}

static Reports
read_reports (const GPtrArray *mentions, const ElectorMember *member, const ElectorMemberProcess *process, gint64 to)
{
  gint64 from = process->last_seen;
  const ElectorFact *const *lines = (const ElectorFact *const *) mentions->pdata;
  Reports reports = { 0 };

  for (guint i = ELECTOR_BISECT (j, 0, mentions->len, lines[j]->time < from); i < mentions->len && lines[i]->time < to;
       i++)
    {
      const ElectorFact *line = lines[i];

      if (reports.life != NULL && reports.is_confirmed && line->time - reports.life->time > RETRY_TIME)
        break;
      if (reports.broken == NULL && line->peer != 0 && elector_fact_has (line, ELECTOR_FACT_IS_REFUSED)
          && is_about_start (member, process, line))
        continue;
      reports.is_orderly |= line->kind == ELECTOR_FACT_PEER_STOPPED;
      if (shows_life (line) && reports.life == NULL && line->time > from + ELECTOR_SEC)
        reports.life = line;
      if (shows_broken_connection (line))
        {
          /* A peer that was paused or cut off reads old messages. Then it finds the connection closed at once, or its
           * next one is refused. */
          if (reports.life != NULL
              && line->time - reports.life->time
                     < (line->member == reports.life->member && elector_fact_proves (line, ELECTOR_LINE_PROOF_PEER_DOWN)
                            ? RETRY_TIME
                            : ELECTOR_SEC))
            reports.life = NULL;
          reports.broken = reports.broken != NULL ? reports.broken : line;
          reports.is_confirmed |= line->peer != 0 && elector_fact_has (line, ELECTOR_FACT_IS_REFUSED);
        }
      else if (line->kind == ELECTOR_FACT_TIMEOUT && reports.broken != NULL && reports.broken->peer == 0)
        reports.is_confirmed = TRUE;
      else if (!reports.is_confirmed && (shows_life (line) || line->error == ELECTOR_ERROR_KIND_TIMEOUT))
        reports.broken = NULL;
    }
  return reports;
}

/* --- Absences --- */

/* A crash needs a line that says so, or a whole log that would have shown a shutdown. */
static ElectorProcessEnd
find_exit (const ElectorCluster *self, const ElectorMember *member, const ElectorMemberProcess *process,
           const Reports *reports)
{
  if (process->signal != NULL || reports->is_orderly || process->end->kind == ELECTOR_FACT_STOP)
    return ELECTOR_PROCESS_END_SHUTDOWN;
  if (process->end->kind == ELECTOR_FACT_DIED)
    return ELECTOR_PROCESS_END_CRASH;
  if (member->is_filtered || self->system->has_silent_stop
      || !elector_log_system_logs (self->system, ELECTOR_FACT_STOP, 0)
      || elector_member_find_other_line (member, ELECTOR_FACT_IS_STOPPING, process->last_seen - MARGIN,
                                         process->down_from)
             != NULL)
    return ELECTOR_PROCESS_END_UNKNOWN;
  return ELECTOR_PROCESS_END_CRASH;
}

/* next is the first line of the next process, or NULL. */
static void
find_absence (const ElectorCluster *self, const ElectorMember *member, ElectorMemberProcess *process,
              const ElectorFact *next, const GPtrArray *mentions)
{
  gint64 back = next != NULL ? next->time : G_MAXINT64;
  gboolean restarts = next != NULL && next->kind == ELECTOR_FACT_START;
  Reports reports = read_reports (mentions, member, process, back);

  if (process->signal != NULL && elector_fact_has (process->signal, ELECTOR_FACT_IS_TENTATIVE) && reports.life != NULL)
    process->signal = NULL;

  /* A signal stands for the stop, unless the process has gone on, or reports an error instead. */
  if (process->end == NULL && process->signal != NULL
      && process->last_seen - process->signal->time < ELECTOR_START_UP_TIME
      && (restarts
          || elector_member_find_first (member, ELECTOR_FACT_BIT (ERROR), process->signal->time, back) == NULL))
    process->end = process->signal;
  process->down_from = process->end != NULL ? process->last_seen : back;
  process->down_to = back;

  /* A peer that goes on would have logged a new connection. */
  if (reports.broken != NULL && reports.broken->peer != 0 && reports.broken->kind != ELECTOR_FACT_DISCONNECTED)
    {
      const ElectorMember *peer = elector_cluster_get_member (self, reports.broken->member);

      reports.is_confirmed |= !peer->is_filtered && (peer->kinds & ELECTOR_FACT_BIT (REACHABLE)) != 0
                              && elector_member_covers (peer, reports.broken->time, reports.broken->time + MARGIN);
    }

  /* A log that ends while the peers still hear the member is an excerpt. */
  if (process->end == NULL && !member->is_filtered && reports.broken != NULL
      && (restarts || (reports.is_confirmed && (reports.life == NULL || reports.life->time > reports.broken->time))))
    {
      process->end = reports.broken;
      process->down_from = reports.broken->time;
    }
  process->end = process->end != NULL ? process->end : next;
  process->may_have_ended = process->end == NULL && reports.broken != NULL;
  if (process->end == NULL)
    return;
  if (reports.life != NULL && reports.life->time > process->down_from)
    process->down_to = reports.life->time;
  else if (!restarts && (next != NULL || !elector_member_would_show (member, ELECTOR_FACT_BIT (START))))
    process->down_to = process->down_from;
  process->exit = find_exit (self, member, process, &reports);

  /* A log that lacks the return may lack the shutdown too. */
  if (!restarts && reports.life != NULL && process->end == reports.broken && process->exit == ELECTOR_PROCESS_END_CRASH)
    process->exit = ELECTOR_PROCESS_END_UNKNOWN;
}

/* Whether a report is among the last lines of the logs, and its writer is not itself reported as unreachable. */
static gboolean
is_current (const ElectorCluster *self, const ElectorFact *report, const GPtrArray *about_writer)
{
  ElectorTime interval = 2 * self->product->defaults[ELECTOR_SETTING_TIMEOUT] + ELECTOR_REPORT_INTERVAL;
  const ElectorFact *other = about_writer->len > 0 ? about_writer->pdata[about_writer->len - 1] : NULL;

  return !elector_member_covers (elector_cluster_get_member (self, report->member), report->time,
                                 report->time + interval)
         && (other == NULL || !elector_fact_reports_lost_contact (other) || other->time < report->time - interval);
}

/* Returns the first line since a member's last sign of life in which a peer drops it, is refused although its start has
 * long been silent, or still cannot reach it; or NULL. That does not tell a dead member from one that is paused or cut
 * off. */
static const ElectorFact *
find_lost_contact (const ElectorCluster *self, guint number, const GPtrArray *all_mentions)
{
  const ElectorMember *member = elector_cluster_get_member (self, number);
  const GPtrArray *mentions = all_mentions->pdata[number - 1];
  const ElectorMemberProcess *process = elector_member_find_process (member, G_MAXINT64);
  const ElectorFact *first = NULL;

  for (guint i = mentions->len; i > 0 && (process == NULL || process->end == NULL); i--)
    {
      const ElectorFact *line = mentions->pdata[i - 1];

      if (shows_life (line) || (process != NULL && line->time <= process->last_seen))
        break;
      if (line->kind == ELECTOR_FACT_DISCONNECTED ? !elector_fact_has (line, ELECTOR_FACT_IS_TENTATIVE)
          : process == NULL || member->is_filtered || line->peer == 0 ? FALSE
          : elector_fact_has (line, ELECTOR_FACT_IS_REFUSED)
              ? line->time > process->last_seen + RETRY_TIME
              : line->kind == ELECTOR_FACT_SILENT && is_current (self, line, all_mentions->pdata[line->member - 1]))
        first = line;
    }
  return first;
}

void
elector_cluster_find_processes (ElectorCluster *self)
{
  g_autoptr (GPtrArray) mentions = NULL;

  for (guint i = 1; i <= self->members->len; i++)
    split_log (elector_cluster_get_member (self, i));
  mentions = collect_mentions (self);
  for (guint i = 1; i <= self->members->len; i++)
    {
      ElectorMember *member = elector_cluster_get_member (self, i);

      for (guint k = 0; k < member->processes->len; k++)
        {
          const ElectorFact *next = k + 1 < member->processes->len ? get_process (member, k + 1)->first : NULL;

          read_other_lines (member, get_process (member, k), next);
          find_absence (self, member, get_process (member, k), next, mentions->pdata[i - 1]);
        }
      member->lost_contact = find_lost_contact (self, i, mentions);
    }
}

/* --- Questions --- */

static guint
count_begun (const ElectorMember *self, gint64 time)
{
  return ELECTOR_BISECT (i, 0, self->processes->len, elector_member_get_process (self, i)->first->time <= time);
}

const ElectorMemberProcess *
elector_member_find_process (const ElectorMember *self, gint64 time)
{
  guint n = count_begun (self, time);

  return n > 0 ? elector_member_get_process (self, n - 1) : NULL;
}

const ElectorMemberProcess *
elector_member_find_next_process (const ElectorMember *self, gint64 time)
{
  guint n = count_begun (self, time);

  return n < self->processes->len ? elector_member_get_process (self, n) : NULL;
}

const ElectorMemberProcess *
elector_member_find_absence (const ElectorMember *self, gint64 time)
{
  const ElectorMemberProcess *process = elector_member_find_process (self, time);

  return process != NULL && process->down_from <= time && time < process->down_to ? process : NULL;
}

const ElectorMemberProcess *
elector_member_find_start_up (const ElectorMember *self, gint64 time)
{
  const ElectorMemberProcess *process = elector_member_find_process (self, time);

  return process != NULL && time < process->ready ? process : NULL;
}

/* A log that does not begin with a start is that of a process which ran before. */
gboolean
elector_member_runs_at (const ElectorMember *self, gint64 time)
{
  const ElectorMemberProcess *process = elector_member_find_process (self, time);

  if (process == NULL)
    return self->processes->len > 0 && elector_member_get_process (self, 0)->first->kind != ELECTOR_FACT_START;
  return time <= process->last_seen;
}

gboolean
elector_member_is_stopping (const ElectorMember *self, gint64 time)
{
  const ElectorMemberProcess *process = elector_member_find_process (self, time);

  return process != NULL
         && ((process->signal != NULL && process->signal->time <= time)
             || (process->end != NULL && elector_fact_is (process->end, ENDS) && process->end->time <= time));
}

/* Lines may have the same timestamp, so their order decides. */
gboolean
elector_member_is_starting (const ElectorMember *self, const ElectorFact *line, ElectorFactKinds progress, gint64 since)
{
  for (const ElectorFact *fact = line; fact > elector_member_get_fact (self, 0) && fact[-1].time >= since; fact--)
    if (elector_fact_is (fact - 1, ELECTOR_FACT_BIT (START) | progress))
      return fact[-1].kind == ELECTOR_FACT_START;
  return FALSE;
}

const char *
elector_process_end_to_id (ElectorProcessEnd exit)
{
  static const char *const ids[ELECTOR_N_PROCESS_ENDS] = { NULL, "shutdown", "crash", "unknown" };

  return ids[exit];
}
