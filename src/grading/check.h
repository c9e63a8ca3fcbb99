/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One check of an assignment: which runs are tried, and what must hold in them. elector-assignment(5) describes both.
 */

#pragma once

#include "grading/winner.h"
#include "search/plan.h"

/* What a check can require besides the safety properties. Each is the criterion ELECTOR_CRITERION_CUSTOM plus its
 * number. */
typedef enum
{
  ELECTOR_REQUIRE_WINNER,
  ELECTOR_REQUIRE_AGREED_LEADER,
  ELECTOR_REQUIRE_ONLY_WINNER,
  ELECTOR_REQUIRE_TERM_ORDER,
  ELECTOR_REQUIRE_MAJORITY,
  ELECTOR_REQUIRE_NEIGHBORS,
  ELECTOR_REQUIRE_AVAILABILITY,
  ELECTOR_REQUIRE_STABILITY,
  ELECTOR_REQUIRE_BUDGET,
  ELECTOR_REQUIRE_TOTAL_BUDGET,
  ELECTOR_REQUIRE_SUCCESSOR,
  ELECTOR_REQUIRE_PROGRESS,
  ELECTOR_REQUIRE_CURRENT_LEADER,
  ELECTOR_N_REQUIREMENTS
} ElectorRequirement;

#define ELECTOR_REQUIRE_BIT(name) (1u << ELECTOR_REQUIRE_##name)

/* Those that random walks test. */
#define ELECTOR_WALKED_REQUIREMENTS (ELECTOR_REQUIRE_BIT (PROGRESS) | ELECTOR_REQUIRE_BIT (CURRENT_LEADER))

/* Those that compare terms. */
#define ELECTOR_TERM_REQUIREMENTS (ELECTOR_REQUIRE_BIT (TERM_ORDER) | ELECTOR_REQUIRE_BIT (CURRENT_LEADER))

/* Which of the live nodes must lead. */
typedef enum
{
  ELECTOR_WINNER_NONE,
  ELECTOR_WINNER_HIGHEST,
  ELECTOR_WINNER_LOWEST,
  ELECTOR_WINNER_CUSTOM,
} ElectorWinnerKind;

/* A number of messages for each cluster size. */
typedef guint ElectorBudget[ELECTOR_PLAN_MAX_NODES + 1];

typedef struct
{
  char *name;
  GArray *hints; /* See grading/hints.h. */
  guint line;    /* The line of its group in the file. */

  guint number; /* From 1. A students' copy skips the numbers of the hidden checks. */
  double points;
  gboolean is_hidden;
  gboolean is_condition; /* No check earns points unless this one passes. It is never hidden. */

  guint min_nodes;
  guint max_nodes;
  GArray *ids;                   /* Fixed guint32 ids in ring order, or NULL. */
  gboolean knows_only_neighbors; /* As in the assignment. */
  ElectorNetworkConfig network;
  guint n_seeds;
  guint effort; /* The work that is spent on optional runs, in percent of the default. */

  guint32 schedules; /* Bit i stands for ElectorSchedule i. */
  gboolean has_partitions;
  GArray *faults; /* The ElectorFault items of ELECTOR_SCHEDULE_LISTED, by time. */
  guint n_walks;  /* Random walks in the asynchronous model. */

  guint32 invariants;      /* Bit i stands for ElectorProperty i. */
  guint32 requirements;    /* Bit i stands for ElectorRequirement i. */
  gboolean says_agreement; /* The file has that word for agreed-leader, which is not the property of that name. */
  ElectorTime within;      /* How long the cluster may take to settle after boot or a fault. */
  ElectorTime watch;       /* How long the longest runs go on after that. */
  ElectorBudget budget;    /* For the messages other than HEARTBEAT. */
  ElectorBudget total_budget;
  ElectorWinnerKind winner_kind;
  ElectorWinner *winner; /* The assignment's function, or NULL. Borrowed. */

  ElectorQuery query; /* It has no properties unless the check is a query. */
} ElectorCheck;

static inline gboolean
elector_check_requires (const ElectorCheck *self, ElectorRequirement requirement)
{
  return (self->requirements >> requirement & 1) != 0;
}
