/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/timers.h"

#include "trace/elector-trace.h"

/* The settings that one process logs at its start lie within this time. */
#define START_UP (5 * ELECTOR_SEC)

#define NOT_LOGGED (-1)

/* What the members' behaviour shows, whatever their settings say. */
typedef struct
{
  gboolean asks_first; /* a member held a pre-vote */
  gboolean steps_down; /* a leader without a majority stepped down */
} Behaviour;

static ElectorTime
scale (ElectorTime value, ElectorTime logged, ElectorTime default_value)
{
  return default_value > 0 ? (ElectorTime) ((double) value * (double) logged / (double) default_value) : value;
}

static ElectorTimers
complete (const ElectorCluster *cluster, const ElectorTime *logged, const Behaviour *behaviour, gint64 since)
{
  const ElectorLogSystem *system = cluster->system;
  const ElectorTime *defaults = cluster->product->defaults;
  ElectorTime timeout = logged[ELECTOR_SETTING_TIMEOUT], deadline = logged[ELECTOR_SETTING_DEADLINE];
  ElectorTime heartbeat = logged[ELECTOR_SETTING_HEARTBEAT], pre_vote = logged[ELECTOR_SETTING_PRE_VOTE];
  ElectorTimers timers = {
    .since = since,
    .timeout = timeout > 0 ? timeout : defaults[ELECTOR_SETTING_TIMEOUT],
    .heartbeat = heartbeat > 0 ? heartbeat : defaults[ELECTOR_SETTING_HEARTBEAT],
    .deadline = deadline > 0 ? deadline : defaults[ELECTOR_SETTING_DEADLINE],
    .is_logged = timeout > 0,
    .has_pre_vote = pre_vote != NOT_LOGGED ? pre_vote > 0 : behaviour->asks_first || defaults[ELECTOR_SETTING_PRE_VOTE],
  };

  /* Operators lengthen the timeout together with the heartbeat interval, and some systems insist on it. */
  if (system->election == ELECTOR_ELECTION_VOTE && timeout <= 0 && deadline <= 0
      && heartbeat > defaults[ELECTOR_SETTING_HEARTBEAT])
    timeout = timers.timeout = scale (timers.timeout, heartbeat, defaults[ELECTOR_SETTING_HEARTBEAT]);

  /* Voting systems derive the timeout and the deadline from one setting. */
  if (system->election == ELECTOR_ELECTION_VOTE && timeout > 0 && deadline <= 0)
    timers.deadline = scale (timers.deadline, timeout, defaults[ELECTOR_SETTING_TIMEOUT]);
  if (system->election == ELECTOR_ELECTION_VOTE && timeout <= 0 && deadline > 0)
    {
      timers.timeout = MAX (scale (timers.timeout, deadline, defaults[ELECTOR_SETTING_DEADLINE]), ELECTOR_MSEC);
      timers.is_logged = TRUE;
    }
  if (system->deadline_since != NULL && !elector_cluster_has_version (cluster, system->deadline_since)
      && !behaviour->steps_down)
    timers.deadline = 0;
  return timers;
}

/* Returns the ElectorTimers array by time, with at least one element. A setting that one member logs is taken to hold
 * for all. */
GArray *
elector_timers_collect (const ElectorCluster *cluster)
{
  g_autoptr (GPtrArray) facts = elector_cluster_merge_facts (cluster, ELECTOR_FACT_BIT (SETTING));
  GArray *all = g_array_new (FALSE, FALSE, sizeof (ElectorTimers));
  ElectorTime logged[ELECTOR_N_SETTINGS] = { NOT_LOGGED, NOT_LOGGED, NOT_LOGGED, NOT_LOGGED };
  Behaviour behaviour = { 0 };
  ElectorTimers timers;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = 0; j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          behaviour.asks_first |= elector_fact_has (fact, ELECTOR_FACT_IS_ASKING | ELECTOR_FACT_IS_PRE);
          behaviour.steps_down |= fact->kind == ELECTOR_FACT_ALONE;
        }
    }

  timers = complete (cluster, logged, &behaviour, G_MININT64 / 2);
  g_array_append_val (all, timers);
  for (guint i = 0; i < facts->len; i++)
    {
      const ElectorFact *fact = facts->pdata[i];
      ElectorTimers *last = &g_array_index (all, ElectorTimers, all->len - 1);
      gboolean is_first_value = logged[fact->previous] == NOT_LOGGED && all->len == 1;

      logged[fact->previous] = elector_fact_get_duration (fact);

      /* The first logged value of a setting is a better guess than the default for the time before it, too. */
      if (is_first_value || fact->time - last->since < START_UP)
        *last = complete (cluster, logged, &behaviour, last->since);
      else
        {
          timers = complete (cluster, logged, &behaviour, fact->time);
          if (timers.timeout != last->timeout || timers.heartbeat != last->heartbeat
              || timers.deadline != last->deadline || timers.has_pre_vote != last->has_pre_vote)
            g_array_append_val (all, timers);
        }
    }
  return all;
}

const ElectorTimers *
elector_timers_find (GArray *timers, gint64 time)
{
  guint next = ELECTOR_BISECT (i, 1, timers->len, g_array_index (timers, ElectorTimers, i).since <= time);

  return &g_array_index (timers, ElectorTimers, next - 1);
}
