/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Judges the outlook and the header in generated situations (situations.h) by an oracle that shares no code with them.
 * The oracle plays 500 timeouts on, counts the changes of leader, sends writes through every node, and counts nodes and
 * links in the generator's own account.
 *
 * By default this is a sample. With "-m thorough" it is the whole sweep, 2,000 situations with loss, delay, cut links
 * or options, and many more for each kind of fault. */

#include "size.h"
#include "outlook/header.h"
#include "trace/history.h"
#include "outlook/needs.h"
#include "protocols/registry.h"
#include "run/elector-run.h"
#include "script/shipped/shipped.h"
#include "situations.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define MAX_NODES ELECTOR_SITUATION_MAX_NODES
#define N_TIMEOUTS 500
#define N_SAMPLES 12

/* With only crashes and partitions, nothing is left to chance, and a shorter look does. */
#define N_PLAIN_SAMPLES 4

/* What the oracle has seen. Sets of nodes are bit masks. */
typedef struct
{
  const ElectorSituation *situation;
  const ElectorWorld *world;
  guint n_samples;
  guint writers[N_SAMPLES]; /* now, when the cluster has had time to settle, and at later times */
  guint winners;            /* who began to lead meanwhile */
  ElectorTime first_win;
  guint n_changes;              /* how often a node began to lead after the second sample */
  ElectorTime span;             /* from then to the end */
  guint32 terms[MAX_NODES + 1]; /* at the end */
  guint in_sync[MAX_NODES + 1]; /* Kafka: the ISR that each node knows then, after a write */
} Future;

typedef struct
{
  guint n_tried;
  guint n_wrong;
  guint n_in_c;
  guint n_unknown_in_c;
  guint by_state[ELECTOR_N_OUTLOOK_STATES];
  guint n_cures; /* remedies and settings */
  guint n_failed_cures;
  guint n_overlaps; /* on the way to a cluster that works */
} Tally;

typedef struct
{
  Tally plain;
  Tally others;
} Tallies;

static guint
count (guint nodes)
{
  return (guint) __builtin_popcount (nodes);
}

static gboolean
is_up (const ElectorSituation *self, guint node)
{
  return self->conditions[node] == ELECTOR_CONDITION_UP;
}

static gboolean
loses_everything (const ElectorSituation *self)
{
  return self->loss == 100 || self->packet_loss == 100;
}

static gboolean
passes (const ElectorSituation *self, guint from, guint to)
{
  return self->groups[from] == self->groups[to] && !self->is_cut[from][to] && (from == to || !loses_everything (self));
}

static guint
list_peers (const ElectorSituation *self, guint node)
{
  guint peers = 0;

  for (guint i = 1; i <= self->config.n_nodes; i++)
    peers |= (guint) (is_up (self, node) && is_up (self, i) && passes (self, node, i) && passes (self, i, node)) << i;
  return peers;
}

static guint
list_up (const ElectorSituation *self, guint beside)
{
  guint nodes = 0;

  for (guint i = 1; i <= self->config.n_nodes; i++)
    nodes |= (guint) (is_up (self, i) && (beside == 0 || self->groups[i] == self->groups[beside])) << i;
  return nodes;
}

static guint
list_senders (const ElectorSituation *self, guint node)
{
  guint nodes = 0;

  for (guint i = 1; i <= self->config.n_nodes; i++)
    nodes |= (guint) (i != node && is_up (self, i) && passes (self, i, node)) << i;
  return nodes;
}

/* Returns 0 if the algorithm has no such parameter. */
static ElectorTime
get_parameter (const ElectorConfig *config, const char *id)
{
  int found = elector_protocol_find_parameter (config->protocol, id);

  return found >= 0 ? config->parameters[found].high : 0;
}

static gboolean
is_kafka (const ElectorProtocol *protocol)
{
  return g_str_equal (protocol->id, "kafka-partition");
}

/* --- Playing on --- */

typedef struct
{
  guint32 first_write;
  guint acceptors;
  guint winners;
  guint leaders;
  guint paused;
  guint n_wins;
} Observer;

static guint32
observe (ElectorRecord *record, gpointer user_data)
{
  Observer *self = user_data;
  guint node = 1u << record->node;

  if (record->kind == ELECTOR_RECORD_ROLE)
    {
      self->n_wins += record->detail == ELECTOR_ROLE_LEADER && (node & self->leaders) == 0;
      self->winners |= record->detail == ELECTOR_ROLE_LEADER ? node & ~self->leaders : 0;
      self->leaders = record->detail == ELECTOR_ROLE_LEADER ? self->leaders | node : self->leaders & ~node;
    }
  if (record->kind == ELECTOR_RECORD_PAUSE || record->kind == ELECTOR_RECORD_RESUME)
    self->paused = record->kind == ELECTOR_RECORD_PAUSE ? self->paused | node : self->paused & ~node;
  if (record->kind == ELECTOR_RECORD_ACCEPT && record->a >= self->first_write)
    self->acceptors |= node & ~self->winners;
  return 0;
}

static void
copy_observed (ElectorWorld *copy, const ElectorWorld *world, Observer *observer)
{
  elector_world_copy (copy, world);
  *observer = (Observer) { .first_write = world->client.n_writes + 1 };
  for (guint i = 1; i <= world->config.n_nodes; i++)
    observer->leaders |= (guint) (world->nodes[i - 1].status.role == ELECTOR_ROLE_LEADER
                                  && elector_status_is_alive (&world->nodes[i - 1].status))
                         << i;
  for (guint i = 1; i <= world->config.n_nodes; i++)
    observer->paused |= (guint) (world->nodes[i - 1].status.condition == ELECTOR_CONDITION_PAUSED) << i;
  elector_world_schedule (copy, NULL, 0);
  copy->sink = observe;
  copy->sink_data = observer;
}

/* Returns the nodes whose clocks are off by at least so many percent. */
static guint
list_wrong_clocks (const ElectorSituation *self, int percent)
{
  guint nodes = 0;

  for (guint i = 1; i <= self->config.n_nodes; i++)
    nodes |= (guint) (self->clocks[i] != 0 && abs ((int) self->clocks[i] - 100) >= percent) << i;
  return nodes;
}

static ElectorTime
get_patience (const ElectorWorld *world, const ElectorSituation *situation)
{
  guint slowest = 100;

  for (guint i = 1; i <= world->config.n_nodes; i++)
    slowest = situation->clocks[i] != 0 ? MIN (slowest, situation->clocks[i]) : slowest;
  return elector_config_get_settle_time (&world->config) * 100 / slowest
         + 10 * ELECTOR_MSEC * MAX (situation->delay, situation->link_delay);
}

/* Returns the present leaders that accept one of the writes that are sent through all nodes. */
static guint
send_writes (const ElectorWorld *world, const ElectorSituation *situation)
{
  gboolean is_quick = situation->is_plain && !is_kafka (world->config.protocol); /* Its writes wait for the ISR. */
  guint n_rounds = situation->is_plain ? 2 : 12;
  ElectorWorld copy;
  Observer observer;
  guint leaders;

  copy_observed (&copy, world, &observer);
  leaders = observer.leaders;
  for (guint round = 0; round < n_rounds && observer.acceptors != leaders; round++)
    {
      for (guint i = 1; i <= world->config.n_nodes; i++)
        elector_world_apply (&copy, &(ElectorFault) { .kind = ELECTOR_FAULT_WRITE, .node = (ElectorNodeId) i });
      elector_world_run (&copy, copy.time + (is_quick ? ELECTOR_SEC : get_patience (world, situation) / n_rounds));
    }
  elector_world_clear (&copy);
  /* Kafka's clients leave a leader once any broker tells them of a later epoch. */
  for (guint i = 2; i <= world->config.n_nodes && is_kafka (world->config.protocol) && count (observer.acceptors) == 1;
       i++)
    if (is_up (situation, i)
        && world->nodes[i - 1].status.term > world->nodes[g_bit_nth_lsf (observer.acceptors, -1) - 1].status.term)
      return 0;
  return observer.acceptors;
}

/* The longest time after which a node gives up on its leader, as the manual gives it. */
static ElectorTime
get_timeout (const ElectorConfig *config)
{
  static const char *const ids[] = { "leader-timeout", "fetch-timeout", "lease-duration", "election-timeout",
                                     "session-timeout" };
  int found = -1;

  for (guint i = 0; found < 0; i++)
    found = elector_protocol_find_parameter (config->protocol, ids[i]);
  return config->parameters[found].high * (g_str_equal (config->protocol->id, "ring") ? config->n_nodes : 1);
}

static void
run_observed (ElectorWorld *copy, ElectorTime duration, const Observer *observer, Future *future)
{
  ElectorTime end = copy->time + duration;

  while (observer->n_wins == 0 && elector_world_step (copy, end))
    future->first_win = copy->time;
  elector_world_run (copy, end);
}

static void
find_in_sync (ElectorWorld *world, Future *future)
{
  for (guint i = 1; i <= world->config.n_nodes; i++)
    elector_world_apply (world, &(ElectorFault) { .kind = ELECTOR_FAULT_WRITE, .node = (ElectorNodeId) i });
  elector_world_run (world, world->time + get_patience (world, future->situation));
  for (guint i = 1; i <= world->config.n_nodes; i++)
    future->in_sync[i] = world->nodes[i - 1].values[0] << 1;
}

/* Whether Kafka's last leader is alone in its ISR. */
static gboolean
has_one_copy (const Future *future)
{
  guint writers = future->writers[future->n_samples - 1];

  return count (writers) == 1 && future->in_sync[g_bit_nth_lsf (writers, -1)] == writers;
}

/* Applies faults, which may be NULL, except the one at left_out; and plays on. */
static Future
play_on (const ElectorWorld *world, const ElectorSituation *situation, const GArray *faults, guint left_out)
{
  Future future = { situation, world, situation->is_plain ? N_PLAIN_SAMPLES : N_SAMPLES };
  ElectorWorld copy;
  Observer observer;

  copy_observed (&copy, world, &observer);
  for (guint i = 0; faults != NULL && i < faults->len; i++)
    if (i != left_out)
      g_assert_true (elector_world_apply (&copy, &g_array_index (faults, ElectorFault, i)));
  future.span = situation->is_plain ? 4 * get_patience (&copy, situation) : N_TIMEOUTS * get_timeout (&copy.config);
  future.writers[0] = send_writes (&copy, situation);
  run_observed (&copy, 2 * get_patience (&copy, situation) + get_parameter (&copy.config, "rebalance-interval"),
                &observer, &future);
  future.n_changes = observer.n_wins;
  for (guint i = 1; i < future.n_samples; i++)
    {
      if (i > 1)
        run_observed (&copy, future.span / (future.n_samples - 2), &observer, &future);
      future.writers[i] = send_writes (&copy, situation);
    }
  future.n_changes = observer.n_wins - future.n_changes;
  future.winners = observer.winners;
  for (guint i = 1; i <= world->config.n_nodes; i++)
    future.terms[i] = copy.nodes[i - 1].status.term;
  if (is_kafka (copy.config.protocol))
    find_in_sync (&copy, &future);
  elector_world_clear (&copy);
  return future;
}

/* The first time from now on in which several nodes lead, in the next two settle times. */
typedef struct
{
  guint nodes;
  ElectorTime began;
  ElectorTime duration;
} Overlap;

/* Applies faults, which may be NULL, and ignores overlaps that are not longer than shortest. */
static Overlap
find_overlap (const ElectorWorld *world, const ElectorSituation *situation, const GArray *faults, ElectorTime shortest)
{
  ElectorTime end = world->time + 2 * get_patience (world, situation);
  Overlap overlap = { 0 };
  ElectorWorld copy;
  Observer observer;

  copy_observed (&copy, world, &observer);
  for (guint i = 0; faults != NULL && i < faults->len; i++)
    elector_world_apply (&copy, &g_array_index (faults, ElectorFault, i));
  do
    {
      guint leaders = observer.leaders & ~observer.paused;

      if (overlap.nodes == 0 && count (leaders) > 1)
        overlap = (Overlap) { leaders, copy.time };
      overlap.duration = overlap.nodes != 0 ? copy.time - overlap.began : 0;
      if (count (leaders) < 2 && overlap.duration > shortest)
        break;
      if (count (leaders) < 2)
        overlap = (Overlap) { 0 };
    }
  while (elector_world_step (&copy, overlap.nodes != 0 ? 2 * end : end));
  elector_world_clear (&copy);
  return overlap;
}

/* Every overlap of a lease's holders counts. Other leaders without a log may overlap for a timeout. */
static Overlap
find_serious_overlap (const Future *future, const GArray *faults)
{
  const ElectorConfig *config = &future->world->config;
  gboolean is_lease = elector_protocol_find_parameter (config->protocol, "lease-duration") >= 0;

  if (config->protocol->has_log)
    return (Overlap) { 0 };
  return find_overlap (future->world, future->situation, faults, is_lease ? 0 : get_timeout (config));
}

static ElectorOutlookState
classify (guint writers)
{
  return count (writers) == 0   ? ELECTOR_OUTLOOK_STUCK
         : count (writers) == 1 ? ELECTOR_OUTLOOK_WORKING
                                : ELECTOR_OUTLOOK_SPLIT;
}

static gboolean
is_left_to_chance (const ElectorSituation *situation)
{
  return (situation->loss > 0 && situation->loss < 100) || situation->delay > 0 || situation->link_loss > 0
         || situation->link_delay > 0 || situation->has_short_timeouts || situation->duplicate > 0
         || (situation->packet_loss > 0 && situation->packet_loss < 100) || situation->stalling != 0
         || list_wrong_clocks (situation, 5) != 0 || memchr (situation->is_cut, TRUE, sizeof situation->is_cut) != NULL;
}

/* A leader that changes more than once in 50 timeouts is unstable, and one that changes less than once in 500 is not. A
 * cluster is stuck only if it never accepts a write again. It works, or is split, if it is so most of the time from its
 * first leader on. */
static gboolean
ends_as (const Future *future, ElectorOutlookState state)
{
  guint first = 1;
  guint n = 0;

  if (state == ELECTOR_OUTLOOK_UNSTABLE)
    return future->n_changes > 0 && !future->situation->is_plain;
  while (state != ELECTOR_OUTLOOK_STUCK && first + 1 < future->n_samples && future->writers[first] == 0
         && !future->situation->is_plain)
    first++;
  for (guint i = first; i < future->n_samples; i++)
    n += classify (future->writers[i]) == state;
  /* A controller may keep appointing leaders that all refuse writes. */
  if (state == ELECTOR_OUTLOOK_STUCK && is_kafka (future->world->config.protocol))
    return n == future->n_samples - first;
  if (state == ELECTOR_OUTLOOK_STUCK || future->situation->is_plain)
    return n == future->n_samples - first && future->n_changes == 0;
  return 2 * n >= future->n_samples - first && future->n_changes <= N_TIMEOUTS / 50;
}

/* Reads the number and the unit that a pattern has captured. */
static double
read_msec (char **parts)
{
  return g_ascii_strtod (parts[1], NULL) * (parts[2][0] == 's' ? 1000 : 1);
}

/* Changes come in bursts, so the interval only has to be right within a factor of three. */
static gboolean
has_rate (const Future *future, const char *text)
{
  g_auto (GStrv) parts = g_regex_split_simple ("about every ([\\d.]+) ?(m?s)", text, 0, 0);

  return future->n_changes < 40
         || fabs (log (read_msec (parts) * ELECTOR_MSEC * future->n_changes / (double) future->span)) < log (3);
}

static const char *
judge_state (const ElectorOutlook *outlook, const Future *future)
{
  gboolean is_constant =
      future->winners == 0 && future->writers[0] == future->writers[1]
      && (outlook->destination != ELECTOR_OUTLOOK_WORKING || find_serious_overlap (future, NULL).nodes == 0);

  if (outlook->state == ELECTOR_OUTLOOK_UNKNOWN)
    return future->situation->is_plain ? "unknown after only crashes and partitions" : NULL;
  if (!ends_as (future, outlook->destination))
    return "the cluster ends in another state";
  if (outlook->state == ELECTOR_OUTLOOK_UNSTABLE)
    return has_rate (future, outlook->text) ? NULL : "the rate is wrong";
  if (outlook->destination == ELECTOR_OUTLOOK_WORKING && !outlook->is_impaired
      && find_serious_overlap (future, NULL).nodes != 0)
    return "no warning of several leaders";
  if (is_left_to_chance (future->situation) && outlook->state != ELECTOR_OUTLOOK_STUCK)
    return NULL;
  if (has_one_copy (future) && strstr (outlook->text, "one copy") == NULL)
    return "no warning of a single copy";
  if (outlook->state == ELECTOR_OUTLOOK_ELECTING)
    return is_constant && strstr (outlook->text, "refuses writes until") == NULL ? "electing, but nothing changes"
                                                                                 : NULL;
  if (future->situation->is_plain && !is_constant && strstr (outlook->text, "take over") == NULL)
    return "the state does not last";
  return classify (future->writers[0]) == outlook->state ? NULL : "the state has not been reached";
}

static const char *
judge_remedy (const ElectorOutlook *outlook, const Future *future)
{
  const GArray *remedy = outlook->remedy;
  gboolean needs_one = outlook->destination != ELECTOR_OUTLOOK_WORKING || outlook->is_impaired;
  /* A ring keeps a leader that it has, but needs every node and link in order to replace it. */
  gboolean needs_all = g_str_equal (future->world->config.protocol->id, "ring");
  Overlap overlap =
      outlook->destination == ELECTOR_OUTLOOK_WORKING ? find_serious_overlap (future, NULL) : (Overlap) { 0 };
  gboolean needs_copy = has_one_copy (future) && future->world->config.n_nodes > 2;
  Future cured;

  /* An old holder that has woken up leads until its deadline, whatever is undone. */
  if (remedy->len == 0)
    return future->situation->is_plain && needs_one && overlap.nodes == 0 ? "no remedy" : NULL;
  if (!needs_one)
    return "a needless remedy";
  cured = play_on (future->world, future->situation, remedy, G_MAXUINT);
  if (!ends_as (&cured, ELECTOR_OUTLOOK_WORKING))
    return "the remedy does not work";
  if (future->situation->is_plain && needs_copy && has_one_copy (&cured))
    return "the remedy adds no copy";
  if (overlap.nodes != 0 && find_serious_overlap (future, remedy).duration >= overlap.duration)
    return "the remedy does not shorten the overlap";
  for (guint i = 0;
       i < remedy->len && remedy->len > 1 && future->situation->is_plain && !needs_all && overlap.nodes == 0; i++)
    {
      const ElectorFault *fault = &g_array_index (remedy, ElectorFault, i);

      /* Kafka keeps a leader too, but replaces it only with a controller that reaches the brokers. */
      if (is_kafka (future->world->config.protocol) && (fault->node == 1 || fault->kind == ELECTOR_FAULT_HEAL))
        continue;
      cured = play_on (future->world, future->situation, remedy, i);
      if (ends_as (&cured, ELECTOR_OUTLOOK_WORKING) && !(needs_copy && has_one_copy (&cured)))
        return "a smaller remedy works";
    }
  return NULL;
}

/* Repeats the run with the options as the command line would take them. */
static const char *
judge_settings (char **options, const ElectorSituation *situation, ElectorScenario *original)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;
  ElectorWorld world;
  Future cured;

  elector_scenario_parts_copy (&parts, original);
  for (guint i = 0; options[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit (options[i], "=", 3);

      g_assert_true (g_str_equal (words[0], "--set")
                         ? elector_scenario_parts_set (&parts, words[1], words[2], NULL)
                         : elector_scenario_parts_set_rule (&parts, words[1], g_str_equal (words[0], "--rule"), NULL));
    }
  scenario = elector_scenario_new (&parts);
  elector_scenario_begin (scenario, &world, NULL, NULL);
  elector_world_run (&world, situation->time);
  cured = play_on (&world, situation, NULL, 0);
  elector_world_clear (&world);
  return ends_as (&cured, ELECTOR_OUTLOOK_WORKING) ? NULL : "the settings do not work";
}

/* --- The text --- */

static gboolean
says (const char *text, const char *pattern)
{
  return g_regex_match_simple (pattern, text, 0, 0);
}

/* Reads "1, 2 and 4". A list that ends in "and 3 others" is only compared by its size. */
static gboolean
names (const char *list, guint allowed, gboolean names_all)
{
  g_auto (GStrv) words = g_strsplit_set (list, ", ", -1);
  guint n = 0;

  for (guint i = 0; words[i] != NULL; i++)
    {
      guint number = (guint) g_ascii_strtoull (words[i], NULL, 10);

      if (g_strcmp0 (words[i + 1], "others") == 0)
        n += number;
      else if (number != 0 && (allowed >> number & 1) == 0)
        return FALSE;
      else
        n += number != 0;
    }
  return names_all ? n == count (allowed) : n > 0;
}

static guint
find_most (const ElectorSituation *situation, guint (*list) (const ElectorSituation *, guint))
{
  guint most = 0;

  for (guint i = 1; i <= situation->config.n_nodes; i++)
    most = MAX (most, count (list (situation, i)));
  return most;
}

static guint
list_climbers (const Future *future)
{
  guint nodes = 0;

  for (guint i = 1; i <= future->situation->config.n_nodes; i++)
    nodes |= (guint) (future->terms[i] > future->world->nodes[i - 1].status.term + 2) << i;
  return nodes & ~future->winners;
}

#define LIST "([\\d, and]*\\d(?: others)?)"

static guint32
note_refusal (ElectorRecord *record, gpointer refusers)
{
  *(guint *) refusers |= (guint) (record->kind == ELECTOR_RECORD_REFUSE) << record->node;
  return 0;
}

/* Returns the nodes that do not refuse a write at once. */
static guint
list_writable (const Future *future)
{
  guint refusers = 0;
  ElectorWorld copy;

  elector_world_copy (&copy, future->world);
  copy.sink = note_refusal;
  copy.sink_data = &refusers;
  for (guint i = 1; i <= copy.config.n_nodes; i++)
    elector_world_apply (&copy, &(ElectorFault) { .kind = ELECTOR_FAULT_WRITE, .node = (ElectorNodeId) i });
  elector_world_clear (&copy);
  return ~refusers;
}

/* Returns how long it takes until a node wins. */
static double
get_wait_msec (const Future *future)
{
  return (double) (future->first_win - future->world->time) / ELECTOR_MSEC;
}

#define SAYS(pattern) (g_strfreev (parts), parts = g_regex_split_simple (pattern, sentence, 0, 0), parts[1] != NULL)
#define NUMBER(i) ((guint) g_ascii_strtoull (parts[i], NULL, 10))

/* Continues is_true(). */
static gboolean
is_true_of_replicas (const char *sentence, const Future *future)
{
  const ElectorSituation *self = future->situation;
  const ElectorWorldNode *nodes = future->world->nodes;
  guint minimum = MIN (get_parameter (&self->config, "min-insync-replicas") / 1000000, self->config.n_nodes - 1);
  guint served = loses_everything (self) ? 0 : list_peers (self, 1) & ~2u;
  guint last = future->writers[future->n_samples - 1];
  guint leader = future->writers[0] != 0 ? (guint) g_bit_nth_lsf (future->writers[0], -1) : 0;
  gboolean is_random = is_left_to_chance (self);
  g_auto (GStrv) parts = NULL;

  if (SAYS ("^The controller waits for the session of node (\\d+) to expire, after ([\\d.]+) ?(m?s)"))
    return nodes[0].status.leader == NUMBER (1) && (served >> NUMBER (1) & 1) == 0
           && read_msec (parts + 1) * ELECTOR_MSEC == get_timeout (&self->config);
  if (SAYS ("^Node (\\d+) has restarted"))
    return nodes[0].status.leader == NUMBER (1) && is_up (self, NUMBER (1)) && nodes[NUMBER (1) - 1].status.leader == 0;
  if (SAYS ("^Node (\\d+) will lead (?:a new term )?from ([\\d.]+)\\W*(s)"))
    return names (parts[1], future->winners, FALSE) && fabs (read_msec (parts + 1) - future->first_win / 1000.0) < 100;
  if (SAYS ("^Node (\\d+) is the preferred"))
    return NUMBER (1) == 2 && (names (parts[1], future->winners, FALSE) || self->stalling != 0);
  if (SAYS ("^The next write would wait until nodes? " LIST " leave"))
    return leader == 0 ? is_random : names (parts[1], nodes[leader - 1].values[0] << 1 & ~future->writers[0], FALSE);
  if (SAYS ("^(A session expires after|The leader drops .* for) ([\\d.]+) ?(m?s)"))
    return read_msec (parts + 1) * ELECTOR_MSEC
           == get_parameter (&self->config, parts[1][0] == 'A' ? "session-timeout" : "replica-lag-time");
  if (SAYS ("^Node (\\d+) still believes"))
    return nodes[NUMBER (1) - 1].status.role == ELECTOR_ROLE_LEADER && !names (parts[1], future->writers[0], FALSE);
  if (SAYS ("^Nodes? " LIST " (?:is|are) cut off from the controller"))
    return names (parts[1], list_up (self, 0) & ~served & ~2u, TRUE);
  if (SAYS ("^Nodes? " LIST " (?:is|are) cut off from node (\\d+)"))
    return names (parts[1], list_up (self, 0) & ~list_peers (self, NUMBER (2)) & ~2u, TRUE);
  if (SAYS ("^Only node (\\d+) stays in sync"))
    return is_random || (names (parts[1], last, TRUE) && (has_one_copy (future) || self->config.rules != 0));
  if (SAYS ("^Node (\\d+) refuses writes(?: until|: it needs) (\\d+)"))
    return NUMBER (2) == minimum && !names (parts[1], list_writable (future), FALSE);
  if (SAYS ("^Node (\\d+) will refuse writes: it needs (\\d+)"))
    return NUMBER (2) == minimum && (is_random || count (future->in_sync[NUMBER (1)]) < minimum);
  if (SAYS ("^Node (\\d+) needs nodes? " LIST " to commit"))
    return !names (parts[1], served | last, FALSE) && names (parts[2], future->in_sync[NUMBER (1)], FALSE);
  if (SAYS ("(?:unless they ask|direct no client to) node (\\d+)"))
    return !names (parts[1], served | last, FALSE) && (is_random || future->terms[NUMBER (1)] < future->terms[1]);
  if (SAYS ("^The controller \\(node 1\\) is (down|paused)"))
    return self->conditions[1] == (parts[1][0] == 'd' ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_PAUSED);
  if (SAYS ("^(Only|No replica is connected with) the controller"))
    return is_up (self, 1) && served == 0 && (parts[1][0] == 'O') == (list_up (self, 0) == 2);
  if (SAYS ("^The controller waits for nodes? " LIST))
    return served != 0 && names (parts[1], ~served, FALSE) && (last & served) == 0;
  if (SAYS ("but loses (\\d+) acknowledged"))
    return NUMBER (1) <= future->world->client.n_writes;
  return strpbrk (sentence, "0123456789") == NULL;
}

/* Whether the sentence is true. Any sentence with a number has to be known here. */
static gboolean
is_true (const char *sentence, const Future *future)
{
  const ElectorSituation *self = future->situation;
  guint n = self->config.n_nodes;
  guint up = list_up (self, 0);
  guint leader = future->writers[0] != 0 ? (guint) g_bit_nth_lsf (future->writers[0], -1) : 0;
  gboolean is_random = is_left_to_chance (self);
  g_auto (GStrv) parts = NULL;

  if (SAYS ("^Only (\\d+) of (\\d+) nodes (?:is|are) up, and a leader needs (\\d+) votes"))
    return NUMBER (1) == count (up) && NUMBER (2) == n && NUMBER (3) == n / 2 + 1 && NUMBER (1) < NUMBER (3);
  if (SAYS ("^No side has a majority: a leader needs (\\d+) nodes"))
    return NUMBER (1) == n / 2 + 1 && find_most (self, list_up) < NUMBER (1);
  if (SAYS ("^Links (are cut|lose every message), so no node reaches the (\\d+) nodes"))
    return NUMBER (2) == n / 2 + 1 && find_most (self, list_peers) < NUMBER (2)
           && (parts[1][0] == 'a' || loses_everything (self));
  if (SAYS ("^Node (\\d+) is connected with only (\\d+) of (\\d+) nodes, so it (can|will)"))
    return elector_status_leads (&future->world->nodes[NUMBER (1) - 1].status) && NUMBER (3) == n
           && NUMBER (2) == count (list_peers (self, NUMBER (1)))
           && (future->writers[parts[4][0] == 'c' ? 0 : 1] >> NUMBER (1) & 1) == 0;
  if (SAYS ("^Node (\\d+) is alone, so it (can|will)"))
    return elector_status_leads (&future->world->nodes[NUMBER (1) - 1].status)
           && count (list_peers (self, NUMBER (1))) == 1
           && (future->writers[parts[2][0] == 'c' ? 0 : 1] >> NUMBER (1) & 1) == 0;
  if (SAYS ("^Node (\\d+) (can commit no new write|will step down)"))
    return elector_status_leads (&future->world->nodes[NUMBER (1) - 1].status) && 2 * count (up) <= n;
  if (SAYS ("^The clock of node (\\d+) runs at (\\d+) ?%"))
    return self->clocks[NUMBER (1)] == NUMBER (2);
  if (SAYS ("^(?:Each node|Nodes? " LIST ") stalls? for ([\\d.]+) ?(m?s) about every ([\\d.]+) ?(m?s)"))
    return (parts[1][0] == '\0' ? (up & ~self->stalling) == 0 : names (parts[1], up & self->stalling, TRUE))
           && fabs (read_msec (parts + 1) * ELECTOR_MSEC - self->stalls.duration) < 1
           && fabs (read_msec (parts + 3) * ELECTOR_MSEC - self->stalls.interval) < 1;
  if (SAYS ("^That outlasts the timeout of ([\\d.]+) ?(m?s)"))
    return read_msec (parts) * ELECTOR_MSEC < self->stalls.duration
           && read_msec (parts) * ELECTOR_MSEC <= get_timeout (&self->config);
  if (SAYS ("^Most changes follow (?:a stall|stalls) of nodes? " LIST))
    return names (parts[1], up & self->stalling, FALSE);
  if (SAYS ("^The leader loses its majority when (?:several of )?nodes " LIST " stall together"))
    return names (parts[1], up & self->stalling, FALSE) && count (up & self->stalling) > 1
           && 2 * count (up & ~self->stalling) <= n;
  if (SAYS ("^That precedes (\\d+) of (\\d+) simulated changes"))
    return NUMBER (1) > 0 && 4 * NUMBER (1) >= NUMBER (2) && NUMBER (1) <= NUMBER (2);
  if (SAYS ("^(Stalls can change the leader), but less often"))
    return self->stalling != 0 && future->n_changes == 0;
  if (SAYS ("^Two \\w+ are coming: nodes " LIST ", for about ([\\d.]+) ?(m?s)"))
    {
      Overlap overlap = find_serious_overlap (future, NULL);

      return names (parts[1], overlap.nodes, TRUE) && overlap.began > future->world->time
             && fabs (read_msec (parts + 1) * ELECTOR_MSEC / (double) overlap.duration - 1) < 0.06;
    }
  if (SAYS ("can go on for ([\\d.]+) ?(m?s), but its lease lasts ([\\d.]+) ?(m?s)"))
    return read_msec (parts) > read_msec (parts + 2)
           && read_msec (parts + 2) * ELECTOR_MSEC == get_timeout (&self->config);
  if (SAYS ("^(Only fencing protects)"))
    return !self->has_fencing && find_serious_overlap (future, NULL).nodes != 0;
  if (SAYS ("^The others wait (\\d+) ?(s) for the lease"))
    return read_msec (parts) * ELECTOR_MSEC == get_timeout (&self->config) && future->writers[0] == 0
           && get_wait_msec (future) > read_msec (parts) / 10 && get_wait_msec (future) < 2 * read_msec (parts);
  if (SAYS ("^This leader lasts at least until (\\d+) ?s"))
    return count (future->writers[1]) == 1 && NUMBER (1) * ELECTOR_SEC > future->world->time;
  if (SAYS ("^Node (\\d+) (?:keeps|will keep) taking over"))
    return names (parts[1], future->winners, FALSE) || future->n_changes < 10;
  if (SAYS ("come every ([\\d.]+) ?(m?s), less often than the timeout of ([\\d.]+) ?(m?s)"))
    return self->has_short_timeouts && read_msec (parts) > read_msec (parts + 2);
  if (SAYS ("^(The network duplicates)"))
    return self->duplicate > 0;
  if (SAYS ("^Node (\\d+) (hears no replies|sends but hears nothing)"))
    return list_senders (self, NUMBER (1)) == 0 && is_up (self, NUMBER (1));
  if (SAYS ("^No message gets from node (\\d+) to node (\\d+)"))
    return !passes (self, NUMBER (1), NUMBER (2)) && passes (self, NUMBER (2), NUMBER (1));
  if (SAYS ("^Nodes (\\d+) and (\\d+) cannot reach each other"))
    return !passes (self, NUMBER (1), NUMBER (2)) && !passes (self, NUMBER (2), NUMBER (1));
  if (SAYS ("^Node (\\d+) cannot reach the API server"))
    return (list_peers (self, 1) >> NUMBER (1) & 1) == 0 && (future->writers[1] >> NUMBER (1) & 1) == 0;
  if (SAYS ("^Node (\\d+) (?:has a higher priority, and )?will take over"))
    return (future->winners >> NUMBER (1) & 1) != 0;
  if (SAYS ("^Nodes? " LIST " knows? no leader"))
    return names (parts[1], up & ~list_writable (future), FALSE);
  if (SAYS ("^Nodes? " LIST " (?:times?|will time) out although") || SAYS ("^Every vote splits between nodes " LIST))
    return names (parts[1], up, FALSE) && (sentence[0] != 'E' || future->n_changes == 0);
  if (SAYS ("^The leader (keeps|will keep) changing"))
    return TRUE; /* judge_state() checks the rate. */
  if (SAYS ("seldom succeed: .* about ([\\d.]+) ?(m?s)"))
    return fabs (read_msec (parts) / get_wait_msec (future) - 1) < 0.06;
  if (SAYS ("^No election can finish: a message takes at least ([\\d.]+) ?(m?s)"))
    return read_msec (parts) * ELECTOR_MSEC == future->world->network.config.delay.low || self->link_delay != 0;
  if (SAYS ("^The link (?:from node|between nodes) (\\d+) (?:to node|and) (\\d+) loses (\\d+)"))
    return NUMBER (2) == NUMBER (1) % n + 1 && NUMBER (3) == self->link_loss;
  if (SAYS ("^Messages between nodes (\\d+) and (\\d+) take up to (\\d+) ?s"))
    return NUMBER (2) == NUMBER (1) % n + 1 && NUMBER (3) * 1000 == self->link_delay;
  if (SAYS ("^The leader reaches (\\d+) of (\\d+) nodes"))
    return is_random || (NUMBER (1) == count (list_peers (self, leader)) && NUMBER (2) == n && 2 * NUMBER (1) > n);
  if (SAYS ("^The ring is broken at nodes? " LIST))
    return names (parts[1], ((2u << n) - 2) & ~up, TRUE);
  if (SAYS ("^The ring is broken between nodes (\\d+) and (\\d+)"))
    return !passes (self, NUMBER (1), NUMBER (2))
           && (NUMBER (1) % n + 1 == NUMBER (2) || NUMBER (2) % n + 1 == NUMBER (1));
  if (SAYS ("^Nodes? " LIST " cannot win"))
    return is_random || names (parts[1], list_climbers (future), FALSE);
  if (SAYS ("^Nodes? " LIST " (?:is|are) cut off from the leader"))
    return is_random || names (parts[1], up & ~list_peers (self, leader), self->is_plain);
  if (SAYS ("^Nodes? " LIST " (?:is|are) cut off from the API server"))
    return names (parts[1], up & ~list_peers (self, 1), self->is_plain);
  if (SAYS ("nodes " LIST " (?:will )?accept writes"))
    return is_random || names (parts[1], future->writers[future->n_samples - 1], TRUE);
  if (SAYS ("^The network loses (\\d+) ?% of the (messages|packets)"))
    return NUMBER (1) == (parts[2][0] == 'm' ? self->loss : self->packet_loss);
  if (SAYS ("^Some (messages|packets) are lost"))
    return parts[1][0] == 'm' ? self->loss > 0 || self->link_loss > 0 : self->packet_loss > 0;
  if (SAYS ("^Messages take up to ([\\d.]+) ?(m?s)"))
    return read_msec (parts) == self->delay || (read_msec (parts) == 70 && self->has_short_timeouts)
           || read_msec (parts) == self->link_delay;
  if (SAYS ("^(No node is up)"))
    return up == 0;
  if (SAYS ("^The API server \\(node 1\\) is (down|paused)"))
    return self->conditions[1] == (parts[1][0] == 'd' ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_PAUSED);
  if (SAYS ("^(No node that is up reaches|Only) the API server"))
    return list_peers (self, 1) == 1u << 1 && (parts[1][0] == 'N' || up == 1u << 1);
  if (SAYS ("^(Writes are|Several nodes)"))
    return is_random || self->has_fencing || count (future->writers[0]) > (parts[1][0] == 'S');
  if (SAYS ("^(An election is coming|The nodes will elect|(?:A|Then a) node will acquire|The lease will be acquired)"))
    return future->winners != 0 || is_random;
  if (SAYS ("^(In the end, no leader)"))
    return future->writers[future->n_samples - 1] == 0;
  if (SAYS ("^(No leader gets|Every election fails|No node starts|No node acquires|Its heartbeats prevent)"))
    return future->winners == 0 && future->writers[0] == 0;
  return is_true_of_replicas (sentence, future);
}

static const char *
judge_text (const ElectorOutlook *outlook, const Future *future)
{
  g_auto (GStrv) sentences = g_strsplit (outlook->text, ". ", -1);

  for (guint i = 0; sentences[i] != NULL; i++)
    if (!is_true (sentences[i], future))
      return "a sentence is false";
  if (says (outlook->text, "(?i)only \\d+ of.*only \\d+ of"))
    return "a count is said twice";
  if (elector_protocol_find_parameter (future->world->config.protocol, "lease-duration") >= 0
      && says (outlook->text, "(?i)elect|vote|majority"))
    return "a lease has words of voting";
  if (is_kafka (future->world->config.protocol)
      && says (outlook->text, "(?i)(?<!unclean )elect|vote|majority|lease|\\bring|times? out"))
    return "an appointment has words of other algorithms";
  return NULL;
}

/* A side that is said to be stuck elects no leader that can write. Any other has one in the end. */
static const char *
judge_sides (const Future *future)
{
  const ElectorSituation *situation = future->situation;
  const ElectorWorld *world = future->world;
  ElectorNodeState nodes[MAX_NODES] = { 0 };
  const ElectorState state = { .config = &world->config, .nodes = nodes, .network = world->network };

  for (guint i = 0; i < world->config.n_nodes; i++)
    {
      nodes[i].status = world->nodes[i].status;
      memcpy (nodes[i].values, world->nodes[i].values, sizeof world->nodes[i].values);
    }
  for (guint i = 1; i <= world->config.n_nodes && world->network.partitioned; i++)
    {
      ElectorSide side = elector_side_read (&state, (ElectorNodeId) i);
      guint members = list_up (situation, i);
      guint writers = future->writers[future->n_samples - 1] & members;
      gboolean may_keep_leader = g_str_equal (side.verdict, "ring broken");

      for (guint node = 1; node <= world->config.n_nodes; node++)
        members &= ~((guint) world->nodes[node - 1].status.is_stalled << node);
      if (side.n_up != count (members))
        return "a side has another number of nodes";
      /* Kafka's labels follow the ISR, so they hold for good only once that has settled. */
      if (is_kafka (world->config.protocol)
          && (future->winners != 0 || future->in_sync[1] != world->nodes[0].values[0] << 1))
        continue;
      if (situation->is_plain && !may_keep_leader && side.is_stuck != (writers == 0))
        return "a side's label is wrong";
      if (situation->is_plain && may_keep_leader && !side.is_stuck)
        return "a broken ring is not stuck";
    }
  return NULL;
}

/* --- The header --- */

/* Whether a record before the cursor reports harm: a lost write, a broken guarantee, what only a bug allows, or the end
 * of a time with two holders of a lock that nothing fences. */
static gboolean
has_incident (ElectorTrace *trace)
{
  const ElectorState *end = elector_trace_get_end (trace);

  if (end->config->protocol->server != NULL && !is_kafka (end->config->protocol) && !end->client.fencing
      && end->judge.breaks[ELECTOR_PROPERTY_SINGLE_LEADER] > 0
      && end->judge.findings[ELECTOR_PROPERTY_SINGLE_LEADER].verdict == ELECTOR_VERDICT_HOLDS)
    return TRUE;
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_VERDICT && record->code >= ELECTOR_VERDICT_BROKEN
          && (record->code == ELECTOR_VERDICT_BROKEN_PROMISE || record->detail == ELECTOR_PROPERTY_WRITES
              || elector_config_get_promise (elector_trace_get_config (trace), record->detail)->kind
                     == ELECTOR_PROMISE_ALWAYS))
        return TRUE;
    }
  return FALSE;
}

/* Whether each node that a text calls a leader is among leaders. */
static gboolean
names_leaders (const char *text, guint leaders)
{
  static const char *const patterns[] = { "Node (\\d+) (?:is in charge|leads|is connected with only|is alone|hears no)",
                                          "(?:leaders|holders): nodes " LIST };

  for (guint i = 0; i < G_N_ELEMENTS (patterns); i++)
    {
      g_auto (GStrv) parts = g_regex_split_simple (patterns[i], text, 0, 0);

      if (parts[0] != NULL && parts[1] != NULL && !names (parts[1], leaders, FALSE))
        return FALSE;
    }
  return TRUE;
}

static const char *
judge_header (const ElectorHeader *header, const Future *future, ElectorTrace *trace)
{
  g_autofree char *text = g_strconcat (header->headline, ". ", header->status, NULL);
  g_autofree char *present = g_strdup (text);
  gboolean is_alarmed = header->tone >= ELECTOR_VERDICT_BROKEN;
  char *incident = strstr (present, strstr (present, " At ") != NULL ? " At " : " Since ");
  gboolean is_reported = FALSE;
  guint leaders = 0;

  for (guint i = 1; i <= future->world->config.n_nodes; i++)
    leaders |= (guint) elector_status_leads (&future->world->nodes[i - 1].status) << i;
  /* Two leaders of one term are not reported twice while the headline names them. */
  is_reported = incident != NULL
                || (says (text, "^(Two|\\d+) leaders") && header->incident != ELECTOR_NEVER
                    && elector_state_get_worst (elector_trace_get_end (trace), ELECTOR_PROPERTY_TERM_LEADER).since
                           == header->incident);
  if (is_reported != has_incident (trace) || is_reported != (header->incident != ELECTOR_NEVER))
    return "the header misses an incident, or invents one";
  if (incident != NULL)
    *incident = '\0';
  if (is_kafka (future->world->config.protocol) && says (text, "majority"))
    return "the header counts a majority";
  if (says (present, "deposed|No (working )?leader for| lost\\b(?<!are lost)"))
    return "the header names an event that is over";
  if (!names_leaders (present, leaders) || says (text, "^Nobody") != (leaders == 0)
      || (says (text, "^(Two|\\d+) (leaders|holders)") && count (leaders) < 2))
    return "the header names other leaders";
  if (header->tone == ELECTOR_VERDICT_HOLDS && (!says (text, "^Node \\d+ is in charge") || says (text, "works\\.")))
    return "the tick stands beside other words";
  if (says (text, "[Ss]plit brain|keeps? changing|are coming|fencing|out although| At | Since ") && !is_alarmed)
    return "the tone is calmer than the words";
  if (says (text, "is broken|No node|leader needs") && !is_alarmed && !says (text, "known"))
    return "the tone is calmer than the words";
  if (is_alarmed && incident == NULL && says (present, "works\\.|by themselves|will work again"))
    return "the words are calmer than the tone";
  if (future->situation->is_plain && count (future->writers[0]) == 1 && says (text, "in charge")
      && !names_leaders (header->headline, future->writers[0]))
    return "the headline does not name the leader that works";
  return NULL;
}

/* --- Judging --- */

/* Where chance is involved, a few states and cures may be wrong; check_shares() says how many. Returns whether this one
 * is. */
static gboolean
note (const ElectorSituation *situation, const char *problem, gboolean is_excusable, const char *text)
{
  if (problem != NULL)
    (is_excusable && is_left_to_chance (situation) ? elector_situation_report : elector_situation_fail) (situation,
                                                                                                         problem, text);
  return problem != NULL;
}

/* The time bar must name the leader of the headline, and be striped exactly if that names several. */
static const char *
judge_time_bar (const ElectorHeader *header, ElectorTrace *trace)
{
  guint n = 0;
  const ElectorHistoryReign *last = elector_history_get_reigns (elector_trace_get_history (trace), &n);

  last += n - 1;
  if (says (header->headline, "stopped$"))
    return NULL;
  if (says (header->headline, "^(Two|\\d+) (leaders|holders)") != (last->n_current > 1)
      || says (header->headline, "^Nobody") != (last->n_current == 0)
      || (last->n_current == 1 && !names_leaders (header->headline, 1U << last->leader)))
    return "the header and the time bar disagree";
  return header->tone == ELECTOR_VERDICT_HOLDS && has_incident (trace) ? "a tick follows harm" : NULL;
}

static void
check_header (const ElectorOutlook *outlook, const Future *future, ElectorTrace *trace)
{
  g_auto (ElectorHeader) header = { 0 };
  g_autofree char *text = NULL;
  ElectorState state = { 0 };
  guint position = G_MAXUINT;

  elector_trace_seek (trace, &state, &position, elector_trace_get_length (trace), future->situation->time);
  elector_header_init (&header, &state, outlook, FALSE);
  text = g_strconcat (header.headline, ". ", header.status, NULL);
  note (future->situation, judge_header (&header, future, trace), FALSE, text);
  note (future->situation, judge_time_bar (&header, trace), FALSE, text);
  elector_state_clear (&state);
}

static void
judge (const ElectorSituation *situation, gpointer user_data)
{
  Tally *tally = situation->is_plain ? &((Tallies *) user_data)->plain : &((Tallies *) user_data)->others;
  g_autoptr (ElectorScenario) scenario = elector_situation_make_scenario (situation, TRUE);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorWorld *world = elector_run_get_world (run);
  gboolean is_in_c = situation->config.protocol->script == NULL;
  g_autoptr (ElectorOutlook) outlook = NULL;
  g_auto (GStrv) options = NULL;
  ElectorOutlookRequest request;
  Future future;

  elector_run_advance (run, situation->time);
  request = elector_scenario_request_outlook (scenario, world->time, world->n_events, world);
  outlook = elector_outlook_new (&request, NULL, NULL, NULL);
  options = elector_outlook_list_settings (outlook, &situation->config);
  future = play_on (world, situation, NULL, 0);
  if (note (situation, judge_state (outlook, &future), outlook->destination != ELECTOR_OUTLOOK_STUCK, outlook->text))
    tally->n_wrong++;
  else
    note (situation, judge_text (outlook, &future), FALSE, outlook->text);
  note (situation, judge_sides (&future), FALSE, outlook->text);
  check_header (outlook, &future, elector_run_get_trace (run));
  tally->n_failed_cures += note (situation, judge_remedy (outlook, &future), TRUE, outlook->text);
  if (options[0] != NULL)
    tally->n_failed_cures += note (situation, judge_settings (options, situation, scenario), TRUE, options[0]);
  tally->n_cures += (outlook->remedy->len > 0) + (options[0] != NULL);
  tally->n_overlaps +=
      outlook->destination == ELECTOR_OUTLOOK_WORKING && find_serious_overlap (&future, NULL).nodes != 0;
  tally->n_tried++;
  tally->n_in_c += is_in_c;
  tally->n_unknown_in_c += is_in_c && outlook->state == ELECTOR_OUTLOOK_UNKNOWN;
  tally->by_state[outlook->state]++;
  if (is_in_c && outlook->state == ELECTOR_OUTLOOK_UNKNOWN && g_test_verbose ())
    elector_situation_report (situation, "unknown", outlook->text);
}

/* A small sample may exceed a share by one situation. */
static void
check_shares (const char *kind, const Tally *tally)
{
  guint slack = g_test_thorough () ? 0 : 100;
  g_autoptr (GString) states = g_string_new (NULL);

  for (guint i = 0; i < ELECTOR_N_OUTLOOK_STATES; i++)
    g_string_append_printf (states, " %u %s", tally->by_state[i], elector_outlook_state_to_id (i));
  g_test_message ("%u %s situations:%s; %u wrong; %u of %u in C unknown; %u of %u remedies and settings fail",
                  tally->n_tried, kind, states->str, tally->n_wrong, tally->n_unknown_in_c, tally->n_in_c,
                  tally->n_failed_cures, tally->n_cures);
  g_assert_cmpuint (tally->n_cures, >, 0);
  g_assert_cmpuint (100 * tally->n_wrong, <=, tally->n_tried + slack);
  g_assert_cmpuint (100 * tally->n_unknown_in_c, <=, 3 * tally->n_in_c + slack);
  g_assert_cmpuint (100 * tally->n_failed_cures, <=, 2 * tally->n_cures + slack);
}

static void
test_sweep (gconstpointer protocol)
{
  Tallies tallies = { 0 };

  elector_situations_sweep (protocol, g_test_thorough () ? 1 : 199, judge, &tallies);
  check_shares ("plain", &tallies.plain);
}

/* A program without a leader has no outlook. */
static gboolean
is_drawn (const ElectorProtocol *protocol)
{
  return !is_kafka (protocol) && !protocol->is_leaderless;
}

static void
test_random (void)
{
  Tallies tallies = { 0 };

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      guint n_sampled = elector_test_scale (protocol->script != NULL ? 4 : 90);
      guint n_all = protocol->script != NULL ? 25 : 585;

      for (guint64 seed = 1; seed <= (g_test_thorough () ? n_all : n_sampled) && is_drawn (protocol); seed++)
        elector_situations_draw (protocol, seed, judge, &tallies);
    }
  check_shares ("plain", &tallies.plain);
  check_shares ("other", &tallies.others);
}

/* Kafka's runs are long, so the sample has few of them, and /random and /kinds leave them out. */
static void
test_replicas (void)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol ("kafka-partition");
  Tallies tallies = { 0 };

  for (guint64 seed = 1; seed <= (g_test_thorough () ? 585 : 30); seed++)
    elector_situations_draw (protocol, seed, judge, &tallies);
  for (guint i = 0; i < ELECTOR_N_FAULTS * (g_test_thorough () ? 20 : 1); i++)
    elector_situations_inject (protocol, i % ELECTOR_N_FAULTS, i, judge, &tallies);
  check_shares ("plain", &tallies.plain);
  check_shares ("other", &tallies.others);
}

/* Every kind in ELECTOR_FAULTS is played with an effect, or excluded with a reason. */
static void
test_kinds (void)
{
#define NAME(name, ...) #name,
  static const char *const names[] = { ELECTOR_FAULTS (NAME) };
  Tallies tallies = { 0 };

  for (guint kind = 0; kind < G_N_ELEMENTS (names); kind++)
    {
      gboolean is_varied = kind == ELECTOR_FAULT_CLOCK || kind == ELECTOR_FAULT_STALL;
      guint n_before = tallies.others.n_tried;

      for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
        {
          const ElectorProtocol *protocol = elector_registry_get_protocol (i);
          guint n_sampled = elector_test_scale (protocol->script != NULL ? 0 : is_varied ? 120 : 8);
          guint n_all = protocol->script != NULL ? 2 : is_varied ? 100 : 20;

          for (guint n = 0; n < (g_test_thorough () ? n_all : n_sampled) && is_drawn (protocol); n++)
            elector_situations_inject (protocol, kind, 100 * i + n, judge, &tallies);
        }
      if ((tallies.others.n_tried > n_before) == (elector_situations_get_exclusion (kind) != NULL))
        g_test_fail_printf ("The fault %s must be either played or excluded with a reason", names[kind]);
    }
  check_shares ("injected", &tallies.others);
  g_assert_cmpuint (tallies.others.n_overlaps, >, 0);
}

/* A few situations of each sort, which are quick enough for the sanitizers. */
static void
test_sample (void)
{
  static const char *const ids[] = { "bully", "lease", "raft" };
  Tallies tallies = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      const ElectorProtocol *protocol = elector_registry_find_protocol (ids[i]);

      for (guint64 seed = 1; seed <= 3; seed++)
        {
          elector_situations_draw (protocol, seed, judge, &tallies);
          elector_situations_inject (protocol, ELECTOR_FAULT_CLOCK, seed, judge, &tallies);
          elector_situations_inject (protocol, ELECTOR_FAULT_STALL, seed, judge, &tallies);
        }
    }
  check_shares ("sampled", &tallies.others);
}

/* With priorities and pre-vote, a challenger may fail a few times before it takes over. */
static void
test_late_takeover (void)
{
  static const guint64 seeds[] = { 317, 1016, 1123 };
  Tallies tallies = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (seeds); i++)
    elector_situations_draw (elector_registry_find_protocol ("raft"), seeds[i], judge, &tallies);
  g_assert_cmpuint (tallies.others.n_wrong + tallies.others.by_state[ELECTOR_OUTLOOK_UNKNOWN], ==, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      g_autofree char *path = g_strconcat ("/sweep/", elector_registry_get_protocol (i)->id, NULL);

      if (!elector_registry_get_protocol (i)->is_leaderless)
        g_test_add_data_func (path, elector_registry_get_protocol (i), test_sweep);
    }
  g_test_add_func ("/random", test_random);
  g_test_add_func ("/kinds", test_kinds);
  g_test_add_func ("/replicas", test_replicas);
  g_test_add_func ("/sample", test_sample);
  g_test_add_func ("/late-takeover", test_late_takeover);
  return g_test_run ();
}
