/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/monitor.h"

#include "core/node-ids.h"
#include "search/execution.h"

#include <glib/gi18n-lib.h>

/* How long votes that were cast before a node lost its majority may still elect it. */
#define MINORITY_GRACE ELECTOR_SEC

typedef struct
{
  ElectorTime down_until;     /* When it last came back, ELECTOR_NEVER while it is down, or -1. */
  ElectorTime minority_since; /* Since when it cannot reach a majority, or ELECTOR_NEVER. */
  guint32 term;               /* Its highest term so far. */
  gboolean leads;
} MonitorNode;

/* It is plain data, so a copy forks it. */
typedef struct
{
  const ElectorCheck *check;
  MonitorNode nodes[ELECTOR_PLAN_MAX_NODES + 1]; /* Indexed by node. */

  gboolean is_isolated; /* Whether the last fault came after a full settling time. */
  gboolean was_settled; /* Whether that time had passed again at the last inspection. */
  ElectorNodeId agreed; /* The leader that the nodes have settled on, if any. */
  gint64 n_messages;    /* Messages other than HEARTBEAT since the last fault. */

  guint n_types; /* The message types that were looked at. */
  int heartbeat; /* The type of HEARTBEAT among them, or -1. */

  gboolean is_dirty;   /* Whether there is news since the last inspection. */
  ElectorRecord stray; /* A SEND to a node that is no neighbor; its node is 0 if there is none. */
} Monitor;

static gpointer
begin (const ElectorExecution *execution)
{
  const ElectorCheck *check = execution->plan->monitor_data;
  Monitor *self = g_new (Monitor, 1);

  /* Without faults, a message budget applies to the election at boot. */
  *self = (Monitor) { .check = check, .heartbeat = -1, .is_isolated = check->schedules == 1u << ELECTOR_SCHEDULE_NONE };
  for (guint node = 1; node <= ELECTOR_PLAN_MAX_NODES; node++)
    self->nodes[node] = (MonitorNode) { .down_until = -1, .minority_since = ELECTOR_NEVER };
  return self;
}

static gpointer
copy (gconstpointer other)
{
  return g_memdup2 (other, sizeof (Monitor));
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

static guint
find_highest_live (const ElectorWorld *world)
{
  guint node = world->config.n_nodes;

  while (node > 0 && !is_live (world, node))
    node--;
  return node;
}

static gboolean
are_together (const ElectorWorld *world, guint node, guint other)
{
  return world->network.groups[node - 1] == world->network.groups[other - 1];
}

/* Whether the live nodes on a node's side of a partition are a majority. The node itself always counts. */
static gboolean
has_majority (const ElectorWorld *world, guint node)
{
  guint count = 0;

  for (guint other = 1; other <= world->config.n_nodes; other++)
    count += other == node || (is_live (world, other) && are_together (world, node, other));
  return 2 * count > world->config.n_nodes;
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

static gboolean
is_heartbeat (Monitor *self, const ElectorWorld *world, const ElectorRecord *record)
{
  /* A program may name further messages while it runs. */
  for (; self->n_types <= record->detail; self->n_types++)
    if (g_ascii_strcasecmp (world->config.protocol->messages.ids[self->n_types], "HEARTBEAT") == 0)
      self->heartbeat = (int) self->n_types;
  return record->detail == self->heartbeat;
}

static gboolean
fold_send (Monitor *self, const ElectorWorld *world, const ElectorRecord *record)
{
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_NEIGHBORS) && self->stray.node == ELECTOR_NO_NODE
      && record->node != record->peer && !can_skip (self, world, record->node, record->peer)
      && !can_skip (self, world, record->peer, record->node))
    {
      self->stray = *record;
      self->is_dirty = TRUE;
    }
  if (is_heartbeat (self, world, record))
    return FALSE;
  self->n_messages++;
  self->is_dirty |= elector_check_requires (self->check, ELECTOR_REQUIRE_BUDGET);
  return TRUE;
}

static gboolean
fold (gpointer data, const ElectorExecution *execution, const ElectorRecord *record)
{
  Monitor *self = data;
  const ElectorWorld *world = &execution->world;

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_SEND:
      return fold_send (self, world, record);
    case ELECTOR_RECORD_DELIVER:
      return !is_heartbeat (self, world, record);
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
      self->n_messages = 0;
      if (record->kind != ELECTOR_RECORD_CAMPAIGN)
        self->nodes[record->node].down_until = world->time;
      return FALSE;
    default:
      return FALSE;
    }
}

static void
note_fault (gpointer data, const ElectorExecution *execution, const ElectorFault *fault)
{
  Monitor *self = data;
  const ElectorWorld *world = &execution->world;

  self->is_isolated = fault->time >= elector_execution_get_deadline (execution);
  self->is_dirty = TRUE;
  self->agreed = ELECTOR_NO_NODE;
  if (fault->kind != ELECTOR_FAULT_RECOVER && fault->kind != ELECTOR_FAULT_CAMPAIGN)
    self->n_messages = 0;
  for (guint node = 1; node <= world->config.n_nodes; node++)
    {
      ElectorTime *since = &self->nodes[node].minority_since;

      *since = has_majority (world, node) ? ELECTOR_NEVER : MIN (*since, world->time);
    }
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
static G_GNUC_PRINTF (3, 4) void report (ElectorExecution *execution, ElectorRequirement requirement,
                                         const char *format, ...);

static void
report (ElectorExecution *execution, ElectorRequirement requirement, const char *format, ...)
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
  if (execution->n_faults == 0)
    /* Translators: a time, and a clause like "node 2 follows node 3" */
    sentence = g_strdup_printf (_ ("At %s, before any fault, %s."), now, clause);
  else
    /* Translators: a time, a duration, "the crash of node 5", and a clause like "node 2 follows node 3" */
    sentence = g_strdup_printf (_ ("At %s, %s after %s, %s."), now, elapsed, fault, clause);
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

/* --- Requirements --- */

static void
inspect_highest (ElectorExecution *execution)
{
  const ElectorWorld *world = &execution->world;
  guint highest = find_highest_live (world);

  for (guint node = highest; node > 0 && elector_network_is_whole (&world->network); node--)
    if (is_live (world, node) && get_status (world, node)->leader != highest)
      {
        g_autofree char *belief = format_belief (world, node);

        /* Translators: the first part is a clause like "node 2 follows node 3" */
        report (execution, ELECTOR_REQUIRE_HIGHEST_LEADER, _ ("%s; its leader must be %u, the highest live id"), belief,
                get_id (world, highest));
        return;
      }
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

  if (world->network.n_cuts > 0)
    return;
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (is_live (world, node) && has_majority (world, node))
      {
        majority |= 1u << node;
        leader = get_status (world, node)->leader == node ? node : leader;
      }
  if (!was_agreed)
    self->agreed = (ElectorNodeId) leader;
  if (majority != 0 && leader == ELECTOR_NO_NODE && !(wants_agreement && was_agreed))
    report (execution, wants_agreement ? ELECTOR_REQUIRE_AGREED_LEADER : ELECTOR_REQUIRE_AVAILABILITY,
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
                  /* Translators: the first part is a clause like "node 2 follows node 3" */
                  _ ("%s; its leader must remain %u, because nothing has failed since"), belief,
                  get_id (world, self->agreed));
        else
          report (execution, ELECTOR_REQUIRE_AGREED_LEADER,
                  /* Translators: the first part is a clause like "node 2 follows node 3" */
                  _ ("%s, while node %u leads; they must agree on one leader"), belief, get_id (world, self->agreed));
        return;
      }
}

static void
inspect_new_leader (const Monitor *self, ElectorExecution *execution, guint node)
{
  const ElectorWorld *world = &execution->world;
  guint highest = find_highest_live (world);

  if (elector_check_requires (self->check, ELECTOR_REQUIRE_ONLY_HIGHEST) && execution->n_faults > 0 && self->is_isolated
      && execution->fault.kind == ELECTOR_FAULT_CRASH && node != highest && elector_network_is_whole (&world->network))
    report (execution, ELECTOR_REQUIRE_ONLY_HIGHEST,
            _ ("node %u takes the lead; only node %u, the highest live node, may do so"), get_id (world, node),
            get_id (world, highest));
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_MAJORITY)
      && self->nodes[node].minority_since <= world->time - MINORITY_GRACE)
    {
      g_autofree char *since = elector_execution_format_time (self->nodes[node].minority_since);

      report (execution, ELECTOR_REQUIRE_MAJORITY,
              _ ("node %u takes the lead, although it has been unable to reach a majority since %s"),
              get_id (world, node), since);
    }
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
    report (execution, ELECTOR_REQUIRE_TERM_ORDER,
            _ ("node %u is in term %u, but was in term %u before; a term must never decrease"), get_id (world, node),
            status->term, known->term);
  known->term = status->term;
  if (known->leads && !led)
    inspect_new_leader (self, execution, node);
}

static void
inspect_messages (const Monitor *self, ElectorExecution *execution)
{
  const ElectorWorld *world = &execution->world;
  gint64 budget = elector_check_get_budget (self->check, world->config.n_nodes);

  if (self->stray.node != ELECTOR_NO_NODE)
    report (execution, ELECTOR_REQUIRE_NEIGHBORS,
            _ ("node %u sends %s to node %u, which is not its neighbor on the ring"), get_id (world, self->stray.node),
            world->config.protocol->messages.ids[self->stray.detail], get_id (world, self->stray.peer));
  if (elector_check_requires (self->check, ELECTOR_REQUIRE_BUDGET) && self->is_isolated && self->n_messages > budget)
    report (execution, ELECTOR_REQUIRE_BUDGET,
            _ ("the %u nodes exceed their budget of %u messages other than HEARTBEAT"), world->config.n_nodes,
            (guint) budget);
}

static void
inspect (gpointer data, ElectorExecution *execution)
{
  Monitor *self = data;
  guint32 of_majority =
      1u << ELECTOR_REQUIRE_AGREED_LEADER | 1u << ELECTOR_REQUIRE_AVAILABILITY | 1u << ELECTOR_REQUIRE_STABILITY;

  if (!self->is_dirty && self->was_settled == execution->is_settled)
    return;
  self->is_dirty = FALSE;
  self->was_settled = execution->is_settled;
  execution->exercised |= (self->check->requirements & ~(1u << ELECTOR_REQUIRE_STABILITY)) << ELECTOR_CRITERION_CUSTOM;
  inspect_messages (self, execution);
  for (guint node = 1; node <= execution->world.config.n_nodes; node++)
    inspect_node (self, execution, node);
  if (execution->is_settled && elector_check_requires (self->check, ELECTOR_REQUIRE_HIGHEST_LEADER))
    inspect_highest (execution);
  if (execution->is_settled && (self->check->requirements & of_majority) != 0)
    inspect_majority (self, execution);
}

const ElectorMonitorClass elector_requirement_monitor = { begin, copy, g_free, fold, note_fault, inspect };
