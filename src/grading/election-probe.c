/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/election-probe.h"

#include "grading/check-search.h"
#include "search/faults.h"
#include "search/setups.h"

#include <glib/gi18n-lib.h>

#define BIT ELECTOR_REQUIRE_BIT

static gboolean
demands_leader (const ElectorCheck *check)
{
  return (check->requirements & (BIT (WINNER) | BIT (AGREED_LEADER) | BIT (AVAILABILITY) | BIT (PROGRESS))) != 0
         || (check->query.properties & (ELECTOR_PROPERTY_BIT (AGREEMENT) | ELECTOR_PROPERTY_BIT (AVAILABILITY))) != 0;
}

static gboolean
crashes_any_node (const ElectorCheck *check)
{
  return (check->schedules & ~(1u << ELECTOR_SCHEDULE_NONE | 1u << ELECTOR_SCHEDULE_LISTED)) != 0;
}

/* The probe asks no more than the checks that demand a leader. Returns whether the leader must be replaced. */
static gboolean
derive_check (ElectorCheck *probe, const ElectorAssignment *assignment, const ElectorCheck *check)
{
  gboolean has_demands = FALSE;
  gboolean demands_failover = FALSE;

  *probe = *check;
  probe->requirements = BIT (AGREED_LEADER);
  probe->invariants = probe->query.properties = 0;
  probe->network.loss = probe->network.duplicate = 0;
  for (guint i = 0; i < assignment->checks->len; i++)
    {
      const ElectorCheck *other = elector_assignment_get_check (assignment, i);

      probe->within = MAX (probe->within, other->within);
      has_demands |= demands_leader (other);
      demands_failover |= demands_leader (other) && crashes_any_node (other);

      /* A program that only names the winner of the fixed ids holds no election. */
      if (demands_leader (other) && other->ids == NULL && other->min_nodes <= check->min_nodes
          && check->max_nodes <= other->max_nodes)
        probe->ids = NULL;

      /* The survivor of two nodes is no majority, so only a named winner obliges it to lead. */
      if (check->max_nodes <= 2 && elector_check_requires (other, ELECTOR_REQUIRE_WINNER))
        {
          probe->requirements |= BIT (WINNER);
          probe->winner_kind = other->winner_kind;
        }
    }
  return has_demands ? demands_failover : crashes_any_node (check);
}

static guint
find_leader (const ElectorExecution *execution)
{
  guint node = execution->setup.config.n_nodes;

  while (node > 1 && !elector_status_leads (&execution->world.nodes[node - 1].status))
    node--;
  return node;
}

static char *
explain (const ElectorExecution *execution)
{
  if (!elector_execution_has_ended (execution))
    return NULL;
  return g_strdup (execution->reason != NULL ? execution->reason : _ ("Grading ran out of CPU time."));
}

static char *
probe_size (const ElectorPlan *plan, guint n_nodes, gboolean has_crash, ElectorEffort *effort)
{
  g_autoptr (ElectorExecution) calm = elector_setups_boot (plan, n_nodes, 0, elector_plan_get_criteria (plan), effort);
  g_autoptr (ElectorExecution) failover = NULL;
  ElectorFault crash;

  elector_execution_finish (calm, 0);
  if (!has_crash || elector_execution_has_ended (calm))
    return explain (calm);
  failover = elector_execution_fork (calm);
  crash = elector_faults_make_toggle (failover, find_leader (failover), failover->world.time + ELECTOR_SEC);
  elector_execution_inject (failover, &crash);
  elector_execution_finish (failover, 0);
  if (elector_execution_has_ended (failover))
    return explain (failover);

  /* Nodes that merely take turns by the clock also change their leader when it has not crashed. */
  elector_execution_run_to (calm, failover->world.time);
  return explain (calm);
}

char *
elector_election_probe_run (const ElectorAssignment *assignment, const ElectorCheck *check,
                            const ElectorProtocol *protocol, guint64 seed, ElectorEffort *effort)
{
  ElectorCheck probe;
  gboolean has_crash = derive_check (&probe, assignment, check);
  char *problem = NULL;
  ElectorPlan plan;

  if (demands_leader (check))
    return NULL;
  elector_check_init_plan (&probe, &plan, protocol, seed, 100);
  for (guint n_nodes = check->min_nodes; n_nodes <= check->max_nodes && problem == NULL; n_nodes++)
    problem = probe_size (&plan, n_nodes, has_crash, effort);
  return problem;
}
