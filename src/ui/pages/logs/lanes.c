/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lanes.h"

#include "trace/elector-trace.h"

#define N_LAYERS 4

static void
clear_lane (gpointer data)
{
  ElectorLane *self = data;

  g_array_unref (self->tenures);
  g_array_unref (self->gaps);
  g_array_unref (self->absences);
  g_array_unref (self->events);
}

static void
add (GArray *topics, ElectorTopic topic)
{
  g_array_append_val (topics, topic);
}

static const ElectorTopic *
get_topic (GArray *topics, guint i)
{
  return &g_array_index (topics, ElectorTopic, i);
}

static int
compare_topics (gconstpointer a, gconstpointer b)
{
  const ElectorTopic *first = a, *second = b;

  return (first->from > second->from) - (first->from < second->from);
}

static void
add_periods (ElectorLane *lanes, const ElectorLeadership *leadership)
{
  for (guint i = 0; i < leadership->periods->len; i++)
    {
      const ElectorPeriod *period = &g_array_index (leadership->periods, ElectorPeriod, i);

      if (period->state == ELECTOR_PERIOD_LED)
        {
          ElectorTopic topic = { ELECTOR_TOPIC_TENURE, period->tenure->leader, period->from, period->to,
                                 period->tenure };

          add (lanes[0].tenures, topic);
          add (lanes[topic.member].tenures, topic);
        }
      else if (period->state == ELECTOR_PERIOD_NOT_COVERED)
        add (lanes[0].gaps, (ElectorTopic) { ELECTOR_TOPIC_GAP, 0, period->from, period->to });
    }
}

/* Adds the periods before a member's first line and after its last, if they are long enough for an election. */
static void
add_member_gaps (ElectorLane *lane, const ElectorLeadership *leadership, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (leadership->cluster, number);
  ElectorTime timeout = elector_timers_find (leadership->timers, leadership->first)->timeout;
  const ElectorMemberProcess *absence = elector_member_find_absence (member, leadership->last);
  gint64 first, last, end = absence != NULL ? absence->down_from : leadership->last;

  if (!elector_member_has_log (member))
    {
      add (lane->gaps, (ElectorTopic) { ELECTOR_TOPIC_GAP, number, leadership->first, leadership->last });
      return;
    }
  first = elector_member_get_fact (member, 0)->time;
  last = elector_member_get_fact (member, member->facts->len - 1)->time;
  if (first - leadership->first > timeout)
    add (lane->gaps, (ElectorTopic) { ELECTOR_TOPIC_GAP, number, leadership->first, first });
  if (end - last > timeout)
    add (lane->gaps, (ElectorTopic) { ELECTOR_TOPIC_GAP, number, last, end });
}

static void
add_absences (ElectorLane *lane, const ElectorLeadership *leadership, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (leadership->cluster, number);

  for (guint i = 0; i < member->processes->len; i++)
    {
      const ElectorMemberProcess *process = elector_member_get_process (member, i);

      if (process->end != NULL)
        add (lane->absences, (ElectorTopic) { ELECTOR_TOPIC_ABSENCE, number, MIN (process->down_from, leadership->last),
                                              MIN (process->down_to, leadership->last), process, process->end });
    }
}

static void
add_second_leaders (ElectorLane *lanes, const ElectorLeadership *leadership)
{
  for (guint i = 0; i < leadership->second_leaders->len; i++)
    {
      const ElectorSecondLeader *second = &g_array_index (leadership->second_leaders, ElectorSecondLeader, i);

      add (lanes[second->member].tenures,
           (ElectorTopic) { ELECTOR_TOPIC_SECOND_LEADER, second->member, second->claim->time,
                            MIN (second->to, leadership->last), second, second->claim });
    }
}

static void
add_warning (ElectorLane *lanes, const ElectorWarning *warning)
{
  for (guint i = 0; i < warning->facts->len; i++)
    {
      const ElectorFact *fact = warning->facts->pdata[i];

      add (lanes[warning->member].events,
           (ElectorTopic) { ELECTOR_TOPIC_WARNING, warning->member, fact->time, fact->time, warning, fact });
    }
}

/* Returns the lanes of a report, of ElectorLane. The report must outlive them. */
GArray *
elector_lanes_new (const ElectorClusterReport *report)
{
  GArray *array = g_array_new (FALSE, TRUE, sizeof (ElectorLane));
  ElectorLane *lanes;

  g_array_set_clear_func (array, clear_lane);
  g_array_set_size (array, report->cluster->members->len + 1);
  lanes = &g_array_index (array, ElectorLane, 0);
  for (guint i = 0; i < array->len; i++)
    {
      lanes[i].tenures = g_array_new (FALSE, FALSE, sizeof (ElectorTopic));
      lanes[i].gaps = g_array_new (FALSE, FALSE, sizeof (ElectorTopic));
      lanes[i].events = g_array_new (FALSE, FALSE, sizeof (ElectorTopic));
      lanes[i].absences = g_array_new (FALSE, FALSE, sizeof (ElectorTopic));
      if (i == 0)
        continue;
      add_member_gaps (&lanes[i], report->leadership, i);
      add_absences (&lanes[i], report->leadership, i);
    }
  add_periods (lanes, report->leadership);
  add_second_leaders (lanes, report->leadership);
  for (guint i = 0; i < report->incidents->len; i++)
    add (lanes[0].events, elector_topic_for_incident (elector_cluster_report_get_incident (report, i)));
  for (guint i = 0; i < report->distinct_warnings->len; i++)
    add_warning (lanes, report->distinct_warnings->pdata[i]);
  for (guint i = 0; i < array->len; i++)
    {
      g_array_sort (lanes[i].events, compare_topics);
      g_array_sort (lanes[i].tenures, compare_topics);
    }
  return array;
}

/* Returns the index of the first topic that ends at or after a time. */
guint
elector_lane_seek (GArray *topics, gint64 time)
{
  return ELECTOR_BISECT (i, 0, topics->len, get_topic (topics, i)->to < time);
}

static gint64
get_distance (const ElectorTopic *topic, gint64 time)
{
  return time < topic->from ? topic->from - time : MAX (time - topic->to, 0);
}

/* Returns the topic at a time or within a tolerance of it, or NULL. Events are drawn on top, so they come first. */
const ElectorTopic *
elector_lane_find_near (const ElectorLane *self, gint64 time, gint64 tolerance)
{
  GArray *layers[N_LAYERS] = { self->events, self->absences, self->tenures, self->gaps };

  for (guint i = 0; i < N_LAYERS; i++)
    {
      guint next = elector_lane_seek (layers[i], time);
      const ElectorTopic *nearest = next < layers[i]->len ? get_topic (layers[i], next) : NULL;
      const ElectorTopic *previous = next > 0 ? get_topic (layers[i], next - 1) : NULL;

      if (previous != NULL && (nearest == NULL || get_distance (previous, time) < get_distance (nearest, time)))
        nearest = previous;
      if (nearest != NULL && get_distance (nearest, time) <= tolerance)
        return nearest;
    }
  return NULL;
}

/* A total order of the topics of one lane. Topics of one kind are in one array. */
static gboolean
precedes (const ElectorTopic *one, const ElectorTopic *other)
{
  if (one->from != other->from)
    return one->from < other->from;
  return one->kind != other->kind ? one->kind < other->kind : one < other;
}

/* Returns the topic after (direction 1) or before (-1) one of this lane, or NULL. If from is NULL, it returns the first
 * or the last. */
const ElectorTopic *
elector_lane_step (const ElectorLane *self, const ElectorTopic *from, int direction)
{
  GArray *layers[N_LAYERS] = { self->events, self->absences, self->tenures, self->gaps };
  const ElectorTopic *best = NULL;

  for (guint i = 0; i < N_LAYERS; i++)
    {
      GArray *topics = layers[i];
      const ElectorTopic *found;
      guint index;

      if (direction > 0)
        index = ELECTOR_BISECT (j, 0, topics->len, from != NULL && !precedes (from, get_topic (topics, j)));
      else
        index = ELECTOR_BISECT (j, 0, topics->len, from == NULL || precedes (get_topic (topics, j), from)) - 1;
      if (index >= topics->len)
        continue;
      found = get_topic (topics, index);
      if (best == NULL || precedes (found, best) == (direction > 0))
        best = found;
    }
  return best;
}
