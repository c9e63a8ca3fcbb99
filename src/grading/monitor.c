/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/monitor.h"

#include "core/node-ids.h"
#include "search/execution.h"
#include "trace/progress.h"

#include <glib/gi18n-lib.h>

#define BIT ELECTOR_REQUIRE_BIT

/* How long votes that were cast before a node lost its majority may still elect it. A paused node cannot read its
 * votes, so the time for which it is paused does not count. */
#define MINORITY_GRACE ELECTOR_SEC

typedef struct
{
  ElectorTime down_until;      /* When it last came back, ELECTOR_NEVER while it is down, or -1. */
  ElectorTime minority_since;  /* Since when it cannot reach a majority, or ELECTOR_NEVER. */
  ElectorTime minority_before; /* The same before the last fault. */
  ElectorTime minority_paused; /* How much of the time since then belongs to pauses that have ended. */
  ElectorTime paused_since;    /* When its present pause began, or ELECTOR_NEVER. */
  guint32 term;                /* Its highest term so far. */
  gboolean leads;
} MonitorNode;

typedef struct
{
  const ElectorCheck *check;
  MonitorNode nodes[ELECTOR_PLAN_MAX_NODES + 1]; /* Indexed by node. */

  gboolean is_isolated;   /* Whether the last fault came after a full settling time. */
  gboolean was_isolated;  /* The same for the first of the links that changed with it. */
  gboolean was_settled;   /* Whether that time had passed again at the last inspection. */
  ElectorNodeId agreed;   /* The leader that the nodes have settled on, if any. */
  gint64 n_messages;      /* Messages other than HEARTBEAT since the last fault. */
  ElectorTime busy_until; /* A part of the settling time after the last of them, or 0 once that has passed. */
  guint n_all_messages;   /* All messages in the present period. */
  ElectorTime period_end; /* Periods are as long as the settling time, and begin with the last fault. */

  ElectorNodeId sender; /* Of the message in the present event, or 0. */
  ElectorRecord effect; /* The last change of leader or vote that this message has caused; its node is 0 if none. */
  gboolean is_dirty;    /* Whether there is news since the last inspection. */
  ElectorRecord stray;  /* A SEND to a node that is no neighbor; its node is 0 if there is none. */

  /* Only if the check requires progress. An execution has its own logs only while it watches a safety property. */
  ElectorSafety logs;
  ElectorProgress progress;

  ElectorHintSymptom symptom;
} Monitor;

static gpointer
begin (const ElectorExecution *execution)
{
  const ElectorCheck *check = execution->plan->monitor_data;
  Monitor *self = g_new (Monitor, 1);

  /* Without faults, a message budget applies to the election at boot. */
  *self = (Monitor) { .check = check, .is_isolated = check->schedules == 1u << ELECTOR_SCHEDULE_NONE };
  for (guint node = 1; node <= ELECTOR_PLAN_MAX_NODES; node++)
    self->nodes[node] =
        (MonitorNode) { .down_until = -1, .minority_since = ELECTOR_NEVER, .paused_since = ELECTOR_NEVER };
  self->period_end = check->within;
  elector_progress_init (&self->progress, execution->setup.config.n_nodes, check->within, TRUE);
  if (elector_check_requires (check, ELECTOR_REQUIRE_PROGRESS))
    elector_safety_init (&self->logs, &execution->setup.config);
  return self;
}

static gpointer
copy (gconstpointer data)
{
  const Monitor *other = data;
  Monitor *self = g_memdup2 (other, sizeof *other);

  self->logs = (ElectorSafety) { 0 };
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_PROGRESS))
    elector_safety_copy (&self->logs, &other->logs);
  return self;
}

static void
free_monitor (gpointer data)
{
  elector_safety_clear (&((Monitor *) data)->logs);
  g_free (data);
}

/* --- The cluster --- */

static const ElectorStatus *
get_status (const ElectorWorld *world, guint node)
{
  return &world->nodes[node - 1].status;
}

static gboolean
is_live (const ElectorWorld *world, guint node)
{
  return elector_status_is_up (get_status (world, node));
}

static guint
get_id (const ElectorWorld *world, guint node)
{
  return elector_config_get_id (&world->config, node);
}

static guint32
get_live_nodes (const ElectorWorld *world)
{
  guint32 nodes = 0;

  for (guint node = 1; node <= world->config.n_nodes; node++)
    nodes |= (guint32) is_live (world, node) << node;
  return nodes;
}

/* Returns the node that must lead among some nodes, which are given as bits; or 0 if there are none. */
static guint
find_winner (const ElectorCheck *check, const ElectorConfig *config, guint32 nodes)
{
  guint32 ids[ELECTOR_PLAN_MAX_NODES];
  guint members[ELECTOR_PLAN_MAX_NODES];
  guint n = 0;

  for (guint node = 1; node <= config->n_nodes; node++)
    if ((nodes >> node & 1) != 0)
      {
        members[n] = node;
        ids[n++] = elector_config_get_id (config, node);
      }
  if (n == 0)
    return ELECTOR_NO_NODE;
  if (check->winner_kind == ELECTOR_WINNER_CUSTOM)
    return members[elector_winner_choose (check->winner, ids, n)];
  return members[check->winner_kind == ELECTOR_WINNER_LOWEST ? 0 : n - 1];
}

guint
elector_requirement_monitor_get_ranked (gconstpointer check, const ElectorConfig *config, guint rank)
{
  guint32 nodes = G_MAXUINT32;

  for (guint higher = config->n_nodes; higher > rank; higher--)
    nodes &= ~(1u << find_winner (check, config, nodes));
  return find_winner (check, config, nodes);
}

static gboolean
is_whole (const ElectorWorld *world)
{
  ElectorTopology topology = elector_world_get_topology (world);

  return elector_topology_is_whole (&topology);
}

/* Requirements that need a majority make no demand of such a network. */
static gboolean
is_partially_connected (const ElectorWorld *world)
{
  ElectorTopology topology = elector_world_get_topology (world);

  return elector_topology_is_partially_connected (&topology);
}

static ElectorNodeSet
list_majority_side (const ElectorWorld *world)
{
  ElectorTopology topology = elector_world_get_topology (world);

  return elector_topology_list_majority_side (&topology);
}

/* Whether every node between two nodes, in ring order, is down or was down within the settling time. */
static gboolean
can_skip (const Monitor *self, const ElectorWorld *world, guint from, guint to)
{
  const ElectorConfig *config = &world->config;
  guint position = elector_config_get_ring_position (config, from);

  for (;;)
    {
      guint node = elector_config_get_ring_node (config, ++position % config->n_nodes);
      ElectorTime down_until = self->nodes[node].down_until;

      if (node == to)
        return TRUE;
      if (down_until < 0 || down_until < world->time - self->check->within)
        return FALSE;
    }
}

/* --- Input --- */

/* In an assignment with a message budget, only HEARTBEAT is routine; see script/inference.h. */
static gboolean
is_heartbeat (const ElectorWorld *world, const ElectorRecord *record)
{
  return (world->config.protocol->quiet_messages >> record->detail & 1) != 0;
}

static gboolean
is_stray (const Monitor *self, const ElectorWorld *world, const ElectorRecord *record)
{
  if ((self->check->requirements & (BIT (NEIGHBORS) | BIT (SUCCESSOR))) == 0 || record->node == record->peer
      || can_skip (self, world, record->node, record->peer))
    return FALSE;
  return elector_check_requires (self->check, ELECTOR_REQUIRE_SUCCESSOR)
         || !can_skip (self, world, record->peer, record->node);
}

static void
restart_budgets (Monitor *self, ElectorTime time)
{
  self->n_messages = self->n_all_messages = 0;
  self->period_end = time + self->check->within;
}

static gboolean
fold_send (Monitor *self, const ElectorWorld *world, const ElectorRecord *record)
{
  if (self->stray.node == ELECTOR_NO_NODE && is_stray (self, world, record))
    {
      self->stray = *record;
      self->is_dirty = TRUE;
    }
  for (; self->period_end <= world->time; self->period_end += self->check->within)
    self->n_all_messages = 0;
  self->n_all_messages++;
  self->is_dirty |= elector_check_requires (self->check, ELECTOR_REQUIRE_TOTAL_BUDGET);
  if (is_heartbeat (world, record))
    return FALSE;
  self->n_messages++;
  self->busy_until = world->time + self->check->within / 3;
  self->is_dirty |= elector_check_requires (self->check, ELECTOR_REQUIRE_BUDGET);
  return TRUE;
}

/* Whether a node follows the sender of the present message, votes for it, or gives up its leader. */
static gboolean
is_obedient (const Monitor *self, const ElectorRecord *record)
{
  if (record->kind == ELECTOR_RECORD_LEADER)
    return record->peer == self->sender || record->peer == ELECTOR_NO_NODE;
  return record->kind == ELECTOR_RECORD_VOTE && record->peer == self->sender;
}

/* A pause ends when the node resumes or crashes. */
static void
fold_pause (MonitorNode *node, const ElectorRecord *record, ElectorTime time)
{
  node->minority_paused += time - MIN (time, MAX (node->paused_since, node->minority_since));
  node->paused_since = record->kind == ELECTOR_RECORD_PAUSE ? time : ELECTOR_NEVER;
}

static gboolean
fold (gpointer data, const ElectorExecution *execution, const ElectorRecord *record)
{
  Monitor *self = data;
  const ElectorWorld *world = &execution->world;

  if (elector_check_requires (self->check, ELECTOR_REQUIRE_PROGRESS))
    {
      elector_safety_fold (&self->logs, record);
      elector_progress_fold (&self->progress, &self->logs, record);
    }
  if (record->kind == ELECTOR_RECORD_DELIVER)
    self->sender = record->peer;
  else if (self->sender != ELECTOR_NO_NODE && is_obedient (self, record))
    self->effect = *record;
  if (record->kind == ELECTOR_RECORD_PAUSE || record->kind == ELECTOR_RECORD_RESUME
      || record->kind == ELECTOR_RECORD_CRASH)
    fold_pause (&self->nodes[record->node], record, world->time);
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_SEND:
      return fold_send (self, world, record);
    case ELECTOR_RECORD_DELIVER:
      return !is_heartbeat (world, record);
    case ELECTOR_RECORD_VOTE:
      self->is_dirty = TRUE;
      return FALSE;
    case ELECTOR_RECORD_LEADER:
    case ELECTOR_RECORD_TERM:
    case ELECTOR_RECORD_ROLE:
      self->is_dirty = TRUE;
      return TRUE;
    case ELECTOR_RECORD_CRASH:
    case ELECTOR_RECORD_PAUSE:
      self->nodes[record->node].down_until = ELECTOR_NEVER;
      return FALSE;
    case ELECTOR_RECORD_RECOVER:
    case ELECTOR_RECORD_CAMPAIGN:
    case ELECTOR_RECORD_RESUME:
      /* The step that follows belongs to this fault, so its messages count towards the new budget. */
      restart_budgets (self, world->time);
      if (record->kind != ELECTOR_RECORD_CAMPAIGN)
        self->nodes[record->node].down_until = world->time;
      return FALSE;
    default:
      return FALSE;
    }
}

static gboolean
changes_link (const ElectorFault *fault)
{
  return fault->kind == ELECTOR_FAULT_CUT || fault->kind == ELECTOR_FAULT_RESTORE;
}

/* Links that change in one instant count as one fault, like the partition that they may add up to. */
static void
note_fault (gpointer data, const ElectorExecution *execution, const ElectorFault *fault)
{
  Monitor *self = data;
  const ElectorWorld *world = &execution->world;
  ElectorNodeSet majority = list_majority_side (world);
  gboolean continues = changes_link (fault) && changes_link (&execution->fault) && fault->time == execution->fault.time;

  if (!continues)
    self->was_isolated = fault->time >= elector_execution_get_deadline (execution);
  self->is_isolated = self->was_isolated && !(continues && is_partially_connected (world));
  self->is_dirty = TRUE;
  self->agreed = ELECTOR_NO_NODE;
  if (fault->kind != ELECTOR_FAULT_RECOVER && fault->kind != ELECTOR_FAULT_CAMPAIGN)
    restart_budgets (self, world->time);
  for (guint node = 1; node <= world->config.n_nodes; node++)
    {
      MonitorNode *known = &self->nodes[node];

      if (!continues)
        known->minority_before = known->minority_since;
      if (known->minority_before == ELECTOR_NEVER)
        known->minority_paused = 0;
      known->minority_since =
          elector_node_set_has (&majority, node) ? ELECTOR_NEVER : MIN (known->minority_before, world->time);
      if (!is_live (world, node))
        elector_node_set_remove (&majority, node);
    }
  elector_progress_restart (&self->progress, fault->time, &majority);
}

/* --- Sentences --- */

/* Names the last fault, like "the crash of node 5". */
static char *
format_fault (const ElectorExecution *execution)
{
  const ElectorFault *fault = &execution->fault;

  if (fault->kind == ELECTOR_FAULT_CRASH)
    return g_strdup_printf (_ ("the crash of node %u"), get_id (&execution->world, fault->node));
  if (fault->kind == ELECTOR_FAULT_RECOVER)
    return g_strdup_printf (_ ("the recovery of node %u"), get_id (&execution->world, fault->node));
  if (fault->kind == ELECTOR_FAULT_PARTITION)
    return g_strdup (_ ("the partition"));
  if (fault->kind == ELECTOR_FAULT_HEAL)
    return g_strdup (_ ("the network healed"));
  return g_strdup (_ ("the last fault"));
}

/* Ends the execution, with a clause completed to a sentence that says when it happened. */
static G_GNUC_PRINTF (4, 5) void report (ElectorExecution *execution, ElectorRequirement requirement,
                                         ElectorHintSymptom symptom, const char *format, ...);

static void
report (ElectorExecution *execution, ElectorRequirement requirement, ElectorHintSymptom symptom, const char *format,
        ...)
{
  g_autofree char *now = elector_execution_format_time (execution->world.time);
  g_autofree char *elapsed = elector_execution_format_time (execution->world.time - execution->fault.time);
  g_autofree char *fault = format_fault (execution);
  g_autofree char *clause = NULL;
  char *sentence = NULL;
  va_list args;

  va_start (args, format);
  clause = g_strdup_vprintf (format, args);
  va_end (args);
  if (execution->world.is_held)
    /* Translators: a time, and a clause like "node 2 follows node 3" */
    sentence = g_strdup_printf (_ ("At %s, %s."), now, clause);
  else if (execution->n_faults == 0)
    /* Translators: a time, and a clause like "node 2 follows node 3" */
    sentence = g_strdup_printf (_ ("At %s, before any fault, %s."), now, clause);
  else
    /* Translators: a time, a duration, "the crash of node 5", and a clause like "node 2 follows node 3" */
    sentence = g_strdup_printf (_ ("At %s, %s after %s, %s."), now, elapsed, fault, clause);
  if (!elector_execution_has_ended (execution))
    ((Monitor *) execution->monitor)->symptom = symptom;
  elector_execution_fail (execution, ELECTOR_CRITERION_CUSTOM + requirement, sentence);
}

/* Says whom a node follows. */
static char *
format_belief (const ElectorWorld *world, guint node)
{
  guint leader = get_status (world, node)->leader;

  if (leader == ELECTOR_NO_NODE)
    return g_strdup_printf (_ ("node %u has no leader"), get_id (world, node));
  if (leader == node)
    return g_strdup_printf (_ ("node %u leads"), get_id (world, node));
  if (!is_live (world, leader))
    return g_strdup_printf (_ ("node %u still follows node %u, which is down"), get_id (world, node),
                            get_id (world, leader));
  return g_strdup_printf (_ ("node %u follows node %u"), get_id (world, node), get_id (world, leader));
}

static const char *
describe_winner (const ElectorCheck *check)
{
  if (check->winner_kind == ELECTOR_WINNER_CUSTOM)
    return _ ("the winner among the live ids");
  return check->winner_kind == ELECTOR_WINNER_LOWEST ? _ ("the lowest live id") : _ ("the highest live id");
}

/* --- Requirements --- */

/* node does not follow the leader that it should. */
static ElectorHintSymptom
classify_belief (const ElectorWorld *world, guint node, guint32 peers)
{
  guint belief = get_status (world, node)->leader;
  guint n_leaders = 0;

  for (guint other = 1; other <= world->config.n_nodes; other++)
    n_leaders += (peers >> other & 1) != 0 && get_status (world, other)->leader == other;
  if (belief == ELECTOR_NO_NODE)
    return n_leaders > 0 ? ELECTOR_HINT_UNINFORMED : ELECTOR_HINT_NO_LEADER;
  if (!is_live (world, belief))
    return ELECTOR_HINT_DEAD_LEADER;
  return n_leaders > 1 ? ELECTOR_HINT_TWO_LEADERS : ELECTOR_HINT_WRONG_LEADER;
}

static void
inspect_winner (const Monitor *self, ElectorExecution *execution)
{
  const ElectorWorld *world = &execution->world;
  guint32 live = get_live_nodes (world);
  guint winner = find_winner (self->check, &world->config, live);
  guint node = winner;

  if (winner == ELECTOR_NO_NODE || !is_whole (world))
    return;

  /* The winner's own mistake explains those of the others. */
  if (get_status (world, winner)->leader == winner)
    for (node = world->config.n_nodes; node > 0; node--)
      if (is_live (world, node) && get_status (world, node)->leader != winner)
        break;
  if (node != ELECTOR_NO_NODE)
    {
      g_autofree char *belief = format_belief (world, node);

      report (execution, ELECTOR_REQUIRE_WINNER, classify_belief (world, node, live),
              /* Translators: a clause like "node 2 follows node 3", an id, and "the highest live id" */
              _ ("%s; its leader must be %u, %s"), belief, get_id (world, winner), describe_winner (self->check));
    }
}

/* No node of a majority leads. If none of them has a timer either, none will ever begin an election. */
static ElectorHintSymptom
classify_lack_of_leader (const ElectorWorld *world)
{
  ElectorNodeSet majority = list_majority_side (world);

  for (guint node = 1; node <= world->config.n_nodes; node++)
    for (guint timer = 0; timer < world->config.protocol->timers.length; timer++)
      if (is_live (world, node) && elector_node_set_has (&majority, node)
          && world->nodes[node - 1].deadlines[timer] != ELECTOR_NEVER)
        return ELECTOR_HINT_NO_LEADER;
  return ELECTOR_HINT_NO_TIMER;
}

/* agreed-leader has three parts, of which availability and stability are also requirements of their own. */
static void
inspect_majority (Monitor *self, ElectorExecution *execution)
{
  const ElectorWorld *world = &execution->world;
  gboolean wants_agreement = elector_check_requires (self->check, ELECTOR_REQUIRE_AGREED_LEADER);
  gboolean was_agreed = self->agreed != ELECTOR_NO_NODE;
  guint leader = ELECTOR_NO_NODE;
  guint32 majority = 0;

  if (is_partially_connected (world))
    return;
  majority = list_majority_side (world).bits[0] & get_live_nodes (world);
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if ((majority >> node & 1) != 0 && elector_status_leads (get_status (world, node)))
      leader = node;
  if (!was_agreed)
    self->agreed = (ElectorNodeId) leader;
  if (majority != 0 && leader == ELECTOR_NO_NODE && !(wants_agreement && was_agreed))
    report (execution, wants_agreement ? ELECTOR_REQUIRE_AGREED_LEADER : ELECTOR_REQUIRE_AVAILABILITY,
            classify_lack_of_leader (world),
            _ ("a majority of the nodes is live and connected, but none of them leads"));
  if (self->agreed != ELECTOR_NO_NODE)
    execution->exercised |= 1u << (ELECTOR_CRITERION_CUSTOM + ELECTOR_REQUIRE_STABILITY);
  if (!wants_agreement)
    majority &= 1u << self->agreed;
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if ((majority >> node & 1) != 0 && get_status (world, node)->leader != self->agreed)
      {
        g_autofree char *belief = format_belief (world, node);

        if (was_agreed)
          report (execution, wants_agreement ? ELECTOR_REQUIRE_AGREED_LEADER : ELECTOR_REQUIRE_STABILITY,
                  ELECTOR_HINT_LEADER_CHANGE,
                  /* Translators: the first part is a clause like "node 2 follows node 3" */
                  _ ("%s; its leader must remain %u, because nothing has failed since"), belief,
                  get_id (world, self->agreed));
        else
          report (execution, ELECTOR_REQUIRE_AGREED_LEADER, classify_belief (world, node, majority),
                  /* Translators: the first part is a clause like "node 2 follows node 3" */
                  _ ("%s, while node %u leads; they must agree on one leader"), belief, get_id (world, self->agreed));
        return;
      }
}

static void
inspect_new_leader (const Monitor *self, ElectorExecution *execution, guint node)
{
  const ElectorWorld *world = &execution->world;

  if (elector_check_requires (self->check, ELECTOR_REQUIRE_ONLY_WINNER) && execution->n_faults > 0 && self->is_isolated
      && execution->fault.kind == ELECTOR_FAULT_CRASH && is_whole (world))
    {
      guint winner = find_winner (self->check, &world->config, get_live_nodes (world));

      if (node != winner)
        report (execution, ELECTOR_REQUIRE_ONLY_WINNER, ELECTOR_HINT_WRONG_LEADER,
                /* Translators: %s is "the highest live id" */
                _ ("node %u takes the lead; only node %u, %s, may do so"), get_id (world, node), get_id (world, winner),
                describe_winner (self->check));
    }
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_MAJORITY)
      && self->nodes[node].minority_since <= world->time - MINORITY_GRACE - self->nodes[node].minority_paused)
    {
      g_autofree char *since = elector_execution_format_time (self->nodes[node].minority_since);

      report (execution, ELECTOR_REQUIRE_MAJORITY, ELECTOR_HINT_OTHER,
              _ ("node %u takes the lead, although it has been unable to reach a majority since %s"),
              get_id (world, node), since);
    }
}

/* The sender has never been in the node's term, so its message is of an older one. A node that has begun a new term in
 * the same step has its own reason to give up its leader. */
static void
inspect_effect (const Monitor *self, ElectorExecution *execution)
{
  const ElectorWorld *world = &execution->world;
  guint node = self->effect.node;
  guint32 term = get_status (world, node)->term;

  if (self->nodes[self->sender].term >= term || term != self->nodes[node].term)
    return;
  report (execution, ELECTOR_REQUIRE_CURRENT_LEADER, ELECTOR_HINT_WRONG_LEADER,
          self->effect.kind == ELECTOR_RECORD_VOTE
              ? _ ("node %u, in term %u, votes for node %u, which is only in term %u")
          : self->effect.peer == ELECTOR_NO_NODE
              ? _ ("node %u, in term %u, gives up its leader on a message from node %u, which is only in term %u")
              : _ ("node %u, in term %u, begins to follow node %u, which is only in term %u"),
          get_id (world, node), term, get_id (world, self->sender), self->nodes[self->sender].term);
}

static void
inspect_node (Monitor *self, ElectorExecution *execution, guint node)
{
  const ElectorWorld *world = &execution->world;
  const ElectorStatus *status = get_status (world, node);
  MonitorNode *known = &self->nodes[node];
  gboolean led = known->leads;

  known->leads = status->leader == node;
  if (!is_live (world, node))
    return;
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_TERM_ORDER) && status->term < known->term)
    report (execution, ELECTOR_REQUIRE_TERM_ORDER, ELECTOR_HINT_TERM_DECREASE,
            _ ("node %u is in term %u, but was in term %u before; a term must never decrease"), get_id (world, node),
            status->term, known->term);
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_CURRENT_LEADER) && self->effect.node == node)
    inspect_effect (self, execution);
  known->term = status->term;

  /* A program that keeps its term under another name stays in term 0. */
  if (status->term > 0)
    execution->exercised |= (self->check->requirements & ELECTOR_TERM_REQUIREMENTS) << ELECTOR_CRITERION_CUSTOM;
  if (known->leads && !led)
    inspect_new_leader (self, execution, node);
}

static void
inspect_messages (const Monitor *self, ElectorExecution *execution)
{
  const ElectorWorld *world = &execution->world;
  const ElectorCheck *check = self->check;
  guint n_nodes = world->config.n_nodes;

  if (self->stray.node != ELECTOR_NO_NODE)
    {
      gboolean is_one_way = elector_check_requires (check, ELECTOR_REQUIRE_SUCCESSOR);

      report (execution, is_one_way ? ELECTOR_REQUIRE_SUCCESSOR : ELECTOR_REQUIRE_NEIGHBORS, ELECTOR_HINT_OTHER,
              is_one_way ? _ ("node %u sends %s to node %u, which is not its successor on the ring")
                         : _ ("node %u sends %s to node %u, which is not its neighbor on the ring"),
              get_id (world, self->stray.node), world->config.protocol->messages.ids[self->stray.detail],
              get_id (world, self->stray.peer));
    }
  if (elector_check_requires (check, ELECTOR_REQUIRE_BUDGET) && self->is_isolated
      && self->n_messages > check->budget[n_nodes])
    report (execution, ELECTOR_REQUIRE_BUDGET, ELECTOR_HINT_OTHER,
            _ ("the %u nodes exceed their budget of %u messages other than HEARTBEAT"), n_nodes,
            check->budget[n_nodes]);
  if (elector_check_requires (check, ELECTOR_REQUIRE_TOTAL_BUDGET) && self->is_isolated
      && self->n_all_messages > check->total_budget[n_nodes])
    {
      g_autofree char *period = elector_execution_format_time (check->within);

      report (execution, ELECTOR_REQUIRE_TOTAL_BUDGET, ELECTOR_HINT_OTHER,
              _ ("the %u nodes exceed their budget of %u messages of any kind in %s"), n_nodes,
              check->total_budget[n_nodes], period);
    }
}

static void
inspect_progress (Monitor *self, ElectorExecution *execution)
{
  static const ElectorHintSymptom symptoms[] = {
    [ELECTOR_STALL_NO_APPEND] = ELECTOR_HINT_NO_APPEND, [ELECTOR_STALL_MISSING_ENTRY] = ELECTOR_HINT_MISSING_ENTRY,
    [ELECTOR_STALL_NO_COMMIT] = ELECTOR_HINT_NO_COMMIT, [ELECTOR_STALL_FOLLOWER_COMMIT] = ELECTOR_HINT_FOLLOWER_COMMIT,
    [ELECTOR_STALL_OTHER] = ELECTOR_HINT_OTHER,
  };
  const ElectorWorld *world = &execution->world;
  ElectorStall stall = ELECTOR_STALL_OTHER;
  g_autofree char *clause = NULL;

  /* The shrinker may take the client away. */
  if (self->progress.majority.n == 0 || is_partially_connected (world) || world->client.interval == 0)
    return;
  execution->exercised |= BIT (PROGRESS) << ELECTOR_CRITERION_CUSTOM;

  /* The events at the very end of the settling time still count. */
  clause = elector_progress_inspect (
      &self->progress, &self->logs, &world->config,
      execution->is_settled ? world->time : MIN (world->time, self->progress.settled_at - 1), &stall);
  if (clause != NULL)
    report (execution, ELECTOR_REQUIRE_PROGRESS,
            stall == ELECTOR_STALL_NO_LEADER ? classify_lack_of_leader (world) : symptoms[stall], "%s", clause);
}

static void
inspect_leaders (Monitor *self, ElectorExecution *execution)
{
  guint32 requirements = self->check->requirements;

  execution->exercised |= (requirements & ~(BIT (STABILITY) | BIT (PROGRESS) | ELECTOR_TERM_REQUIREMENTS))
                          << ELECTOR_CRITERION_CUSTOM;
  for (guint node = 1; node <= execution->world.config.n_nodes; node++)
    inspect_node (self, execution, node);
  if (execution->is_settled && (requirements & BIT (WINNER)) != 0)
    inspect_winner (self, execution);
  if (execution->is_settled && (requirements & (BIT (AGREED_LEADER) | BIT (AVAILABILITY) | BIT (STABILITY))) != 0)
    inspect_majority (self, execution);
}

static void
inspect (gpointer data, ElectorExecution *execution)
{
  Monitor *self = data;

  if (execution->world.time > self->busy_until)
    self->busy_until = 0;
  if (self->is_dirty || self->was_settled != execution->is_settled)
    {
      self->is_dirty = FALSE;
      self->was_settled = execution->is_settled;
      inspect_messages (self, execution);
      inspect_leaders (self, execution);
    }
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_PROGRESS))
    inspect_progress (self, execution);
  self->sender = self->effect.node = ELECTOR_NO_NODE;
}

static gboolean
is_calm (gconstpointer data)
{
  const Monitor *self = data;

  return elector_check_requires (self->check, ELECTOR_REQUIRE_PROGRESS)
         && elector_progress_has_recovered (&self->progress);
}

static gboolean
is_waiting (gconstpointer data)
{
  const Monitor *self = data;

  if (elector_check_requires (self->check, ELECTOR_REQUIRE_BUDGET) && self->busy_until > 0)
    return TRUE;
  return elector_check_requires (self->check, ELECTOR_REQUIRE_PROGRESS) && self->progress.majority.n > 0
         && !elector_progress_has_recovered (&self->progress);
}

ElectorHintSymptom
elector_requirement_monitor_get_symptom (const ElectorExecution *execution)
{
  return elector_execution_has_ended (execution) ? ((const Monitor *) execution->monitor)->symptom : ELECTOR_HINT_OTHER;
}

const ElectorMonitorClass elector_requirement_monitor = {
  begin, copy, free_monitor, fold, note_fault, inspect, is_calm, is_waiting,
};
