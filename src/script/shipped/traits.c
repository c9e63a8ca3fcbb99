/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/shipped/traits.h"

#include "core/parameter.h"

#include <glib/gi18n-lib.h>

/* In message delays per node. The list and the result go round once each. With probes, the phases before the last take
 * less than four laps, and the last probe and the announcement one each. */
#define RING_LIST_LAPS 2
#define HIRSCHBERG_SINCLAIR_LAPS 6

/* A message that arrives exactly when a timer fires may be too late, so a bound stays one percent below its limit. */
static ElectorTime
leave_margin (ElectorTime limit)
{
  return limit - limit / 100;
}

/* --- The rings --- */

/* A PONG has to arrive before the next PING, a heartbeat before the timeout, and an election has to end in time. */
static ElectorTime
get_ring_delay_bound (const ElectorConfig *config, ElectorTime laps)
{
  ElectorTime ping = elector_config_find_parameter (config, "ping-interval").low;
  ElectorTime silence = elector_config_find_parameter (config, "leader-timeout").low
                        - elector_config_find_parameter (config, "heartbeat").high;
  ElectorTime election = elector_config_find_parameter (config, "election-timeout").low;

  return leave_margin (MIN (ping / 2, MIN (silence, election / laps)));
}

static ElectorTime
get_ring_list_delay_bound (const ElectorConfig *config)
{
  return get_ring_delay_bound (config, RING_LIST_LAPS);
}

static ElectorTime
get_hirschberg_sinclair_delay_bound (const ElectorConfig *config)
{
  return get_ring_delay_bound (config, HIRSCHBERG_SINCLAIR_LAPS);
}

/* Dead neighbors are found one per ping. An election that is under way until then may fail, or elect a dead node
 * whose followers then time out. The next election succeeds. */
static ElectorTime
get_ring_settle_time (const ElectorConfig *config)
{
  ElectorTime n = config->n_nodes;

  return (n + 1) * elector_config_find_parameter (config, "ping-interval").high
         + elector_config_find_parameter (config, "heartbeat").high
         + elector_config_find_parameter (config, "leader-timeout").high
         + 3 * n * elector_config_find_parameter (config, "election-timeout").high;
}

/* These rings skip the nodes that do not answer. */
static ElectorNeed
get_ring_need (const ElectorConfig *config)
{
  return ELECTOR_NEED_ONE_NODE;
}

static const ElectorParameterSummary ring_parameters[] = {
  { "heartbeat", N_ ("how often the leader sends a heartbeat") },
  { "leader-timeout", N_ ("how long a leader may be silent; drawn anew at each heartbeat") },
  { "election-timeout", N_ ("how long an election may take, times the number of nodes, before it is started again") },
  { "ping-interval", N_ ("how often a node pings its neighbor, which is skipped if it has not answered by then") },
  { NULL },
};

static const ElectorPromise ring_promises[ELECTOR_N_PROPERTIES] = {
  [ELECTOR_PROPERTY_SINGLE_LEADER] = { ELECTOR_PROMISE_NEVER,
                                       N_ ("An election that passes every node has one winner. But this ring skips nodes that seem to be down, so two "
                                           "nodes can lead during a partition, and briefly after a higher node returns.") },
  [ELECTOR_PROPERTY_AGREEMENT] = { ELECTOR_PROMISE_ASSUMING,
                                   N_ ("This ring guarantees agreement only while every message arrives in time, no link "
                                       "is cut and no node is paused.") },
  [ELECTOR_PROPERTY_AVAILABILITY] = { ELECTOR_PROMISE_ASSUMING,
                                      N_ ("This ring guarantees a leader only while every message arrives in time, no link is "
                                          "cut and no node is paused.") },
  [ELECTOR_PROPERTY_WRITES] = { ELECTOR_PROMISE_NEVER,
                                N_ ("This ring does not guarantee that accepted writes are kept: it has no terms by which the "
                                    "resource could tell the older of two leaders.") },
  [ELECTOR_PROPERTY_STABILITY] = { ELECTOR_PROMISE_ASSUMING,
                                   N_ ("This ring guarantees that the leader stays only while every message arrives in time, no link is cut and no "
                                       "node is paused. A higher node that returns takes the lead.") },
};

/* --- ZooKeeper --- */

/* A vote and its answer fit into the final wait. The last follower decides two delays after the leader, and must then
 * get a heartbeat and acknowledge it before the leader's next tick but one. */
static ElectorTime
get_zookeeper_delay_bound (const ElectorConfig *config)
{
  ElectorTime silence = elector_config_find_parameter (config, "leader-timeout").low
                        - 2 * elector_config_find_parameter (config, "heartbeat").high;

  return leave_margin (MIN (elector_config_find_parameter (config, "finalize-wait").low / 2, silence / 4));
}

/* A node that has long been without a quorum resends its vote only after the longest wait. A few elections may follow
 * whose winner finds no quorum. */
static ElectorTime
get_zookeeper_settle_time (const ElectorConfig *config)
{
  return MAX (elector_config_find_parameter (config, "max-resend").high,
              elector_config_find_parameter (config, "min-resend").high)
         + 10
               * (elector_config_find_parameter (config, "leader-timeout").high
                  + elector_config_find_parameter (config, "finalize-wait").high);
}

static ElectorNeed
get_zookeeper_need (const ElectorConfig *config)
{
  return ELECTOR_NEED_MAJORITY;
}

static const ElectorParameterSummary zookeeper_parameters[] = {
  { "heartbeat", N_ ("how often the leader sends a heartbeat") },
  { "leader-timeout", N_ ("how long a leader, or its quorum, may be silent") },
  { "finalize-wait", N_ ("how long a node waits for a better vote once a quorum agrees") },
  { "min-resend", N_ ("how long a node first waits for a quorum before it resends its vote; the wait then doubles") },
  { "max-resend", N_ ("the longest such wait") },
  { NULL },
};

static const ElectorPromise zookeeper_promises[ELECTOR_N_PROPERTIES] = {
  [ELECTOR_PROPERTY_SINGLE_LEADER] = { ELECTOR_PROMISE_NEVER,
                                       N_ ("Fast Leader Election does not rule out two leaders: a better vote may arrive too late, and an old leader "
                                           "leads until it misses its quorum. In ZooKeeper, Zab then lets only one of them commit.") },
  [ELECTOR_PROPERTY_AGREEMENT] = { ELECTOR_PROMISE_MAJORITY,
                                   N_ ("Fast Leader Election guarantees agreement only while a majority is up, every message arrives in time, no "
                                       "link is cut and no node is paused.") },
  [ELECTOR_PROPERTY_AVAILABILITY] = { ELECTOR_PROMISE_MAJORITY,
                                      N_ ("Fast Leader Election guarantees a leader only while a majority is up and connected, and its messages arrive "
                                          "in time.") },
  [ELECTOR_PROPERTY_WRITES] = { ELECTOR_PROMISE_NEVER,
                                N_ ("This model does not guarantee that accepted writes are kept: it accepts a write once a quorum has it, "
                                    "but leaves out how Zab synchronizes a new leader with its followers.") },
  [ELECTOR_PROPERTY_STABILITY] = { ELECTOR_PROMISE_ASSUMING,
                                   N_ ("Fast Leader Election guarantees that the leader stays only while every message arrives in time, no link is "
                                       "cut and no node is paused. A node that returns joins the present leader.") },
};

/* --- Without a leader --- */

static const ElectorParameterSummary no_parameters[] = { { NULL } };

static const ElectorPromise no_leader_promises[ELECTOR_N_PROPERTIES] = {
  [ELECTOR_PROPERTY_LINEARIZABLE] = { ELECTOR_PROMISE_NEVER,
                                      N_ ("This program does not guarantee linearizable reads: no leader orders the "
                                          "writes, and each node answers from its own copy.") },
};

/* PING counts as HEARD so that it is drawn as a dot, and not like the questions of the election. */
static const ElectorShippedTraits traits[] = {
  {
      .id = "ring-list",
      .name = N_ ("Ring with a list"),
      .summary = N_ ("A message collects all ids around a ring, and a second one announces the highest."),
      .meanings = { { "PING", ELECTOR_MEANING_HEARD }, { "PONG", ELECTOR_MEANING_HEARD } },
      .parameters = ring_parameters,
      .promises = ring_promises,
      .formula = { "2n", 0, 2, 0 },
      .deciding_values = &elector_ring_list_values,
      .caption = elector_caption_ring_list,
      .get_delay_bound = get_ring_list_delay_bound,
      .get_settle_time = get_ring_settle_time,
      .get_need = get_ring_need,
      .is_ring = TRUE,
  },
  {
      .id = "hirschberg-sinclair",
      .name = N_ ("Hirschberg–Sinclair"),
      .summary = N_ ("Candidates probe both ways around a ring, twice as far in each phase."),
      .meanings = { { "PROBE", ELECTOR_MEANING_QUESTION },
                    { "REPLY", ELECTOR_MEANING_YES },
                    { "ELECTED", ELECTOR_MEANING_LEADS },
                    { "PING", ELECTOR_MEANING_HEARD },
                    { "PONG", ELECTOR_MEANING_HEARD } },
      .parameters = ring_parameters,
      .promises = ring_promises,
      .has_phases = TRUE,
      .deciding_values = &elector_hirschberg_sinclair_values,
      .caption = elector_caption_hirschberg_sinclair,
      .get_delay_bound = get_hirschberg_sinclair_delay_bound,
      .get_settle_time = get_ring_settle_time,
      .get_need = get_ring_need,
      .is_ring = TRUE,
  },
  {
      .id = "zookeeper",
      .name = N_ ("ZooKeeper"),
      .summary = N_ ("Nodes adopt the best vote that they hear, until a quorum agrees (Fast Leader Election)."),
      .vocabulary = "zookeeper",
      .meanings = { { "ACK", ELECTOR_MEANING_HEARD } },
      .parameters = zookeeper_parameters,
      .promises = zookeeper_promises,
      .revision = 1,
      .is_endless = TRUE, /* It counts rounds. */
      .kill_is_shutdown = TRUE,
      .deciding_values = &elector_zookeeper_values,
      .caption = elector_caption_zookeeper,
      .get_delay_bound = get_zookeeper_delay_bound,
      .get_settle_time = get_zookeeper_settle_time,
      .get_need = get_zookeeper_need,
  },
  {
      .id = "no-leader",
      .name = N_ ("Without a leader"),
      .summary = N_ ("Every node accepts writes and sends them to the others, so the copies can diverge."),
      .parameters = no_parameters,
      .promises = no_leader_promises,
      .caption = elector_caption_no_leader,
  },
};

const ElectorShippedTraits *
elector_shipped_get_traits (guint *n_traits)
{
  *n_traits = G_N_ELEMENTS (traits);
  return traits;
}
