/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/replay/replay-events.h"

#include "trace/elector-trace.h"

/* The shortest and the longest time in flight of a message that two lines are paired into. */
#define FLIGHT_MIN (50 * ELECTOR_USEC)
#define FLIGHT_MAX (5 * ELECTOR_SEC)

/* How far the rounding of timestamps can put a sender after its receiver. */
#define ROUNDING (2 * ELECTOR_MSEC)

/* How many of a member's events are searched for the sender of a message. */
#define SENDER_CANDIDATES_MAX 64

/* A shorter overlap of two leaders may be an effect of logging delays, or of clock offsets too small to detect. */
#define OVERLAP_MIN (500 * ELECTOR_MSEC)

typedef struct
{
  GPtrArray *events; /* of one member, in order */
  guint n_scheduled;
  gboolean is_busy;
} Lane;

typedef struct
{
  const ElectorClusterReport *report;
  gint64 from;
  gint64 to;
  Lane *lanes; /* by member */
  GPtrArray *all;
  guint32 n_scheduled;
} Collector;

/* --- Tenures --- */

/* Whether the old leader's own line shows that it held its role well into the successor's tenure. */
static gboolean
has_overlap (const ElectorIncident *incident)
{
  const ElectorVacancy *vacancy = incident->vacancy;
  const ElectorFact *end = vacancy->before != NULL ? vacancy->before->step_down : NULL;
  const ElectorFact *claim = vacancy->after != NULL ? vacancy->after->claim : NULL;

  switch (incident->finding.cause)
    {
    case ELECTOR_ROOT_CAUSE_CRASH:
    case ELECTOR_ROOT_CAUSE_SHUTDOWN:
    case ELECTOR_ROOT_CAUSE_TRANSFER:
    case ELECTOR_ROOT_CAUSE_PRIORITY:
    case ELECTOR_ROOT_CAUSE_REMOVAL:
    case ELECTOR_ROOT_CAUSE_STATED:
      return FALSE;
    default:
      return end != NULL && claim != NULL && elector_fact_is_timed (end) && elector_fact_is_timed (claim)
             && !elector_fact_is (end, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED))
             && !incident->report->cluster->has_clock_conflict
             && end->time > elector_fact_get_latest (claim) + OVERLAP_MIN;
    }
}

/* Returns when the replay ends the tenure that an incident lost, or G_MAXINT64 if the logs do not show an end. */
static gint64
find_end (const ElectorIncident *incident)
{
  const ElectorVacancy *vacancy = incident->vacancy;
  const ElectorFact *step_down = vacancy->before->step_down;

  if (step_down != NULL && has_overlap (incident))
    return step_down->time;
  if (step_down != NULL && step_down->kind != ELECTOR_FACT_START)
    return MAX (MIN (step_down->time, vacancy->horizon), vacancy->before->start);
  if (vacancy->start != ELECTOR_UNKNOWN_TIME)
    return MAX (vacancy->start, vacancy->before->start);
  return vacancy->after != NULL ? MAX (vacancy->horizon, vacancy->before->start) : G_MAXINT64;
}

const ElectorTenure *
elector_replay_events_find_incumbent (const ElectorClusterReport *report, gint64 time)
{
  GPtrArray *tenures = report->leadership->tenures;
  const ElectorTenure *incumbent = NULL;

  for (guint i = 0; i < tenures->len; i++)
    {
      const ElectorTenure *tenure = tenures->pdata[i];

      if (tenure->start < time || (i == 0 && tenure->is_inherited))
        incumbent = tenure;
    }
  for (guint i = 0; i < report->incidents->len && incumbent != NULL; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (report, i);

      if (incident->vacancy->before == incumbent)
        return find_end (incident) >= time || time <= report->leadership->first ? incumbent : NULL;
    }
  return incumbent;
}

/* --- Collecting --- */

static ElectorReplayEvent *
add_event (Collector *self, guint member, ElectorReplayEventKind kind, gint64 time, const ElectorFact *fact)
{
  ElectorReplayEvent *event = g_new0 (ElectorReplayEvent, 1);

  event->member = (guint16) member;
  event->kind = (guint8) kind;
  event->time = time;
  event->fact = fact;
  g_ptr_array_add (self->lanes[member].events, event);
  g_ptr_array_add (self->all, event);
  return event;
}

static void
add_lines (Collector *self, guint number, GHashTable *elections)
{
  const ElectorMember *member = elector_cluster_get_member (self->report->cluster, number);

  for (guint i = elector_member_seek (member, self->from); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > self->to)
        break;
      if (!elector_fact_is (fact, ELECTOR_REPLAY_FACTS))
        continue;
      ElectorReplayEvent *event = add_event (self, number, ELECTOR_REPLAY_EVENT_LINE, fact->time, fact);

      if (elector_fact_is (fact, ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LEADER)))
        g_hash_table_insert (elections, (gpointer) fact, event);
    }
}

/* Adds the beginning of each tenure, and maps the tenure to that event in leads. */
static void
add_leads (Collector *self, GHashTable *elections, GHashTable *leads)
{
  GPtrArray *tenures = self->report->leadership->tenures;
  ElectorReplayEvent *previous = NULL;

  for (guint i = 0; i < tenures->len; i++)
    {
      const ElectorTenure *tenure = tenures->pdata[i];
      ElectorReplayEvent *event = g_hash_table_lookup (elections, tenure->elected);

      if (tenure->start < self->from || tenure->start > self->to || (i == 0 && tenure->is_inherited))
        continue;
      if (event == NULL || event->member != tenure->leader || event->tenure != NULL)
        event = add_event (self, tenure->leader, ELECTOR_REPLAY_EVENT_LEAD, tenure->start, tenure->claim);
      event->kind = ELECTOR_REPLAY_EVENT_LEAD;
      event->tenure = tenure;
      event->after = previous;
      g_hash_table_insert (leads, (gpointer) tenure, event);
      previous = event;
    }
}

static void
add_end (Collector *self, const ElectorIncident *incident)
{
  const ElectorVacancy *vacancy = incident->vacancy;
  const ElectorMember *leader = elector_cluster_get_member (self->report->cluster, vacancy->before->leader);
  const ElectorFact *fact =
      incident->finding.evidence.n_lines > 0 ? incident->finding.evidence.lines[0] : vacancy->doubt;
  const ElectorFact *step_down = vacancy->before->step_down;
  gint64 time = find_end (incident);
  gboolean is_crash = incident->finding.cause == ELECTOR_ROOT_CAUSE_CRASH && elector_member_has_log (leader);
  ElectorReplayEvent *event;

  if (time < self->from || time > self->to)
    return;

  /* The leader's own line tells it better, unless that is the restart after a crash, or comes too late. */
  if (step_down != NULL && step_down->kind != ELECTOR_FACT_START && step_down->time <= vacancy->horizon)
    return;
  event = add_event (self, vacancy->before->leader, is_crash ? ELECTOR_REPLAY_EVENT_CRASH : ELECTOR_REPLAY_EVENT_LAPSE,
                     time, fact);
  event->tenure = vacancy->before;
}

static void
add_ends (Collector *self, GHashTable *leads)
{
  for (guint i = 0; i < self->report->incidents->len; i++)
    {
      const ElectorIncident *incident = elector_cluster_report_get_incident (self->report, i);
      ElectorReplayEvent *successor = g_hash_table_lookup (leads, incident->vacancy->after);

      if (incident->vacancy->before == NULL)
        continue;
      add_end (self, incident);
      if (successor != NULL)
        successor->has_overlap = (guint8) has_overlap (incident);
    }
}

static int
compare_events (gconstpointer a, gconstpointer b)
{
  const ElectorReplayEvent *first = *(ElectorReplayEvent *const *) a, *second = *(ElectorReplayEvent *const *) b;

  if (first->time != second->time)
    return first->time < second->time ? -1 : 1;
  return (first->rank > second->rank) - (first->rank < second->rank);
}

/* --- Messages --- */

static gboolean
has_same_flags (const ElectorFact *one, const ElectorFact *other, guint flags)
{
  return (one->flags & flags) == (other->flags & flags);
}

/* Whether an event of the peer can have sent the message that a line reports. */
static gboolean
can_have_sent (const ElectorReplayEvent *sender, const ElectorFact *received)
{
  const ElectorFact *sent = sender->fact;
  gboolean is_pre = elector_fact_has (received, ELECTOR_FACT_IS_PRE);

  if (received->kind == ELECTOR_FACT_LEADER)
    return sender->kind == ELECTOR_REPLAY_EVENT_LEAD && sender->tenure->elected != NULL
           && (received->term == 0 || received->term == sender->tenure->term);
  if (sender->kind != ELECTOR_REPLAY_EVENT_LINE)
    return FALSE;
  switch (received->kind)
    {
    case ELECTOR_FACT_ANSWER:
      /* A refusal and a pre-vote may be logged with the voter's own term. */
      return sent->kind == ELECTOR_FACT_ROLE
             && elector_fact_has (sent, is_pre ? ELECTOR_FACT_IS_ASKING : ELECTOR_FACT_IS_CANDIDATE)
             && (is_pre || !elector_fact_has (received, ELECTOR_FACT_IS_YES) || sent->term == received->term);
    case ELECTOR_FACT_VOTE:
      return sent->kind == ELECTOR_FACT_ANSWER && sent->peer == received->member
             && has_same_flags (sent, received, ELECTOR_FACT_IS_PRE | ELECTOR_FACT_IS_YES)
             && (is_pre || sent->term == received->term);
    case ELECTOR_FACT_TAKE_OVER:
      return sent->kind == ELECTOR_FACT_HAND_OVER && (sent->peer == 0 || sent->peer == received->member);
    default:
      return FALSE;
    }
}

static gboolean
has_receiver (const ElectorReplayEvent *sender, guint member)
{
  for (const ElectorReplayEvent *receiver = sender->receivers; receiver != NULL; receiver = receiver->next)
    if (receiver->member == member)
      return TRUE;
  return FALSE;
}

/* Links a line about a received message to the line about sending it. No message is shown without both. */
static void
link_sender (Collector *self, ElectorReplayEvent *event)
{
  const ElectorFact *fact = event->fact;
  GPtrArray *candidates;
  guint end;

  if (event->kind != ELECTOR_REPLAY_EVENT_LINE || fact->peer == 0 || fact->peer == event->member
      || !elector_fact_is_timed (fact))
    return;
  candidates = self->lanes[fact->peer].events;
  end =
      ELECTOR_BISECT (i, 0, candidates->len,
                      ((ElectorReplayEvent *) candidates->pdata[i])->time <= elector_fact_get_latest (fact) + ROUNDING);
  for (guint i = end; i > 0 && end - i < SENDER_CANDIDATES_MAX; i--)
    {
      ElectorReplayEvent *sender = candidates->pdata[i - 1];

      if (sender->time < event->time - FLIGHT_MAX)
        return;
      if (!can_have_sent (sender, fact))
        continue;
      if (!has_receiver (sender, event->member))
        {
          event->after = sender;
          event->next = sender->receivers;
          sender->receivers = event;
        }
      return;
    }
}

/* --- Order --- */

/* Gives the next event of a lane its final time. A link that contradicts the order of a member's lines is dropped. */
static void
schedule_next (Collector *self, Lane *lane)
{
  ElectorReplayEvent *event = lane->events->pdata[lane->n_scheduled];

  if (event->after != NULL && event->after->rank == 0)
    event->after = NULL;
  if (event->after != NULL)
    event->time = MAX (event->time, event->after->time + FLIGHT_MIN);
  if (lane->n_scheduled > 0)
    event->time = MAX (event->time, ((ElectorReplayEvent *) lane->events->pdata[lane->n_scheduled - 1])->time);
  lane->n_scheduled++;
  event->rank = ++self->n_scheduled;
}

/* Schedules an event after all that precede it: earlier lines of its member, and their senders. */
static void
schedule (Collector *self, ElectorReplayEvent *goal, GPtrArray *goals)
{
  g_ptr_array_add (goals, goal);
  while (goals->len > 0)
    {
      const ElectorReplayEvent *current = goals->pdata[goals->len - 1];
      Lane *lane = &self->lanes[current->member];
      ElectorReplayEvent *after;

      lane->is_busy = current->rank == 0;
      if (!lane->is_busy)
        {
          g_ptr_array_remove_index (goals, goals->len - 1);
          continue;
        }
      after = ((ElectorReplayEvent *) lane->events->pdata[lane->n_scheduled])->after;
      if (after != NULL && after->rank == 0 && !self->lanes[after->member].is_busy)
        g_ptr_array_add (goals, after);
      else
        schedule_next (self, lane);
    }
}

GPtrArray *
elector_replay_events_collect (const ElectorClusterReport *report, gint64 from, gint64 to)
{
  guint n_members = report->cluster->members->len;
  g_autofree Lane *lanes = g_new0 (Lane, n_members + 1);
  g_autoptr (GHashTable) elections = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) leads = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) goals = g_ptr_array_new ();
  Collector collector = { report, from, to, lanes, g_ptr_array_new_with_free_func (g_free), 0 };
  GPtrArray *all = collector.all;

  for (guint i = 1; i <= n_members; i++)
    {
      lanes[i].events = g_ptr_array_new ();
      add_lines (&collector, i, elections);
    }
  add_leads (&collector, elections, leads);
  add_ends (&collector, leads);

  /* The sort is stable, so lines with equal times keep their order. */
  for (guint i = 1; i <= n_members; i++)
    g_ptr_array_sort (lanes[i].events, compare_events);
  g_ptr_array_sort (all, compare_events);
  for (guint i = 0; i < all->len && report->cluster->system->election == ELECTOR_ELECTION_VOTE; i++)
    link_sender (&collector, all->pdata[i]);
  for (guint i = 0; i < all->len; i++)
    schedule (&collector, all->pdata[i], goals);
  g_ptr_array_sort (all, compare_events);
  for (guint i = 1; i <= n_members; i++)
    g_ptr_array_unref (lanes[i].events);
  return all;
}
