/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a search for failures tries, and what must hold meanwhile. */

#pragma once

#include "checker/explorer.h"

#define ELECTOR_PLAN_MAX_NODES 16
#define ELECTOR_DEFAULT_EFFORT 10000

/* The smallest cluster that has a majority without its leader. */
#define ELECTOR_SMALL_CLUSTER 3

/* What a run can violate. The first criteria are the properties, with their numbers. */
typedef enum
{
  ELECTOR_CRITERION_PROGRESS = ELECTOR_N_PROPERTIES, /* A calm majority commits writes; see trace/progress.h. */
  ELECTOR_CRITERION_NO_ERROR,                        /* No step raises an error, and the program keeps running. */
  ELECTOR_CRITERION_NO_FLOOD,                        /* Messages and steps do not multiply. */
  ELECTOR_CRITERION_CHECK_QUORUM,                    /* A leader that hears from no majority steps down. */
  ELECTOR_CRITERION_STEADY_LEADER,                   /* This and the next two are in search/leader-checks.h. */
  ELECTOR_CRITERION_NO_MINORITY_LEADER,
  ELECTOR_CRITERION_MAJORITY_AGREEMENT,
  ELECTOR_CRITERION_CUSTOM, /* This and the following ones, up to 31, are a monitor's own. */
} ElectorCriterion;

#define ELECTOR_CRITERION_BIT(name) (1U << ELECTOR_CRITERION_##name)

/* The stages of a search, in their order, except that the runs with reads come before the model checker. The number of
 * a stage seeds its runs. */
typedef enum
{
  ELECTOR_STAGE_GIVEN_RUN,
  ELECTOR_STAGE_SCHEDULES,
  ELECTOR_STAGE_TIMED_RUNS,
  ELECTOR_STAGE_WALKS,
  ELECTOR_STAGE_MODEL_CHECKER,
  ELECTOR_STAGE_READS,
  ELECTOR_N_FUZZ_STAGES
} ElectorFuzzStage;

typedef enum
{
  ELECTOR_SCHEDULE_NONE,   /* The nodes boot, and nothing fails. */
  ELECTOR_SCHEDULE_SINGLE, /* Each fault comes after the cluster has settled. */
  ELECTOR_SCHEDULE_DOUBLE, /* A second fault comes during the election that follows the first. */
  ELECTOR_SCHEDULE_RANDOM, /* Long sequences of faults. */
  ELECTOR_SCHEDULE_LISTED, /* The faults that the plan lists. */
  ELECTOR_SCHEDULE_LEADER, /* The leader of a settled cluster crashes, and stays down. */
  ELECTOR_SCHEDULE_STEADY, /* Nothing fails for four settling times; see search/leader-checks.h. */
  ELECTOR_SCHEDULE_SPLIT,  /* A settled cluster is split for good; likewise. */
  ELECTOR_N_SCHEDULES
} ElectorSchedule;

/* Listed faults have numbered keys and no word, so NULL ends those that an assignment may name. */
extern const char *const elector_schedule_ids[ELECTOR_N_SCHEDULES];

typedef enum
{
  ELECTOR_FAULT_CLASS_CRASH,
  ELECTOR_FAULT_CLASS_PARTITION,
  ELECTOR_FAULT_CLASS_PAUSE,
  ELECTOR_FAULT_CLASS_CUT,
  ELECTOR_FAULT_CLASS_SLOW_LINK,
  ELECTOR_FAULT_CLASS_LOSS,
  ELECTOR_FAULT_CLASS_DUPLICATION,
  ELECTOR_FAULT_CLASS_TRANSFER, /* and an early election, and a graceful shutdown */
  ELECTOR_FAULT_CLASS_WRITE,
  ELECTOR_N_FAULT_CLASSES
} ElectorFaultClass;

#define ELECTOR_FAULT_CLASS_BIT(name) (1U << ELECTOR_FAULT_CLASS_##name)
#define ELECTOR_ALL_FAULT_CLASSES ((1U << ELECTOR_N_FAULT_CLASSES) - 1)

/* A search of the model checker. The bounds are those of ElectorSearch. */
typedef struct
{
  guint32 properties; /* Bit i stands for ElectorProperty i. */
  ElectorAssumption assumption;
  gboolean at_rest;
  guint max_crashes;
  guint max_term;
  guint max_timeouts;
  guint max_writes;
  guint64 max_memory; /* in bytes; 0: the default */
} ElectorQuery;

#define ELECTOR_PLAN_MAX_QUERIES 4

typedef struct ElectorExecution ElectorExecution;

/* Watches the criteria of an execution that depend on time. Its state is created for each execution. */
typedef struct
{
  gpointer (*begin) (const ElectorExecution *execution);
  gpointer (*copy) (gconstpointer state);
  GDestroyNotify free;

  /* Returns whether the record is part of an election. */
  gboolean (*fold) (gpointer state, const ElectorExecution *execution, const ElectorRecord *record);

  /* Called right after a fault, which the execution has not counted yet. May be NULL. */
  void (*note_fault) (gpointer state, const ElectorExecution *execution, const ElectorFault *fault);

  /* Called between events. It reports a violation with elector_execution_fail(), and adds to execution->exercised. */
  void (*inspect) (gpointer state, ElectorExecution *execution);

  /* Whether the cluster has the leader that it is expected to have, so that waiting longer shows little. May be NULL.
   */
  gboolean (*is_calm) (gconstpointer state);

  /* Whether the cluster still has to achieve something by a deadline that the monitor keeps itself, or still spends
   * a message budget. A run must not be shortened then. */
  gboolean (*is_waiting) (gconstpointer state);
} ElectorMonitorClass;

/* All pointers are borrowed. */
typedef struct
{
  ElectorConfig config; /* resized for each execution */
  guint min_nodes;
  guint max_nodes;
  gboolean varies_ids; /* Executions get various ids and ring orders. */
  ElectorNetworkConfig network;
  guint64 seed;

  guint32 invariants;     /* the safety properties; see elector_plan_list_unconditional() */
  guint32 monitored;      /* the criteria of the monitor */
  guint32 untimed;        /* those of them that hold in any order of events, so that walks test them too */
  guint32 demanded;       /* The search is undecided if no run has exercised one of these criteria. */
  gboolean demands_terms; /* Term 0 may have only one leader too, so an algorithm without terms fails term-leader. */
  ElectorTolerance tolerance; /* Once a fault exceeds it, only the invariants and a program that hangs can fail. */
  const ElectorMonitorClass *monitor;
  gconstpointer monitor_data;

  /* Returns the node that would lead if all of higher rank were down; the ranks are 1 to n. Schedules aim at the
   * highest ranks. NULL: the nodes rank by their ids. */
  guint (*get_ranked) (gconstpointer monitor_data, const ElectorConfig *config, guint rank);

  ElectorTime within; /* how long the cluster may take to settle after boot or a fault; 0: the algorithm's own time */
  ElectorTime watch;  /* how long the longest runs go on after that; 0: as long again */
  ElectorTime write_interval; /* A client writes so often from the start; 0: it does not. */

  ElectorScenario *given_run; /* or NULL */

  guint32 schedules;     /* Bit i stands for ElectorSchedule i. */
  const GArray *listed;  /* the ElectorFault items of ELECTOR_SCHEDULE_LISTED, by time; or NULL */
  guint n_variants;      /* of each cluster size */
  guint effort;          /* the number of systematic runs, in hundredths of a percent of the default */
  guint32 fault_classes; /* Bit i stands for ElectorFaultClass i. Schedules use only crashes and partitions. */

  guint64 n_timed_runs;
  guint short_percent; /* of the timed runs, which go on as soon as the cluster is calm */
  guint walk_percent;  /* of the timed runs, which begin with a walk instead of timed faults */
  guint64 n_walks;
  const ElectorQuery *walk_bounds; /* Walks keep to its crashes, terms and timeouts; or NULL. */
  guint64 idle_timers;             /* The search fills these two in; see search/walk.h. */
  guint max_ticks;
  guint64 n_read_runs;    /* see search/read-runs.h */
  guint32 read_schedules; /* The search fills this in: all schedules, also those of search/leader-checks.h. */

  ElectorQuery queries[ELECTOR_PLAN_MAX_QUERIES];
  guint n_queries;
  guint max_query_nodes; /* The queries are made for the sizes up to this one. */

  gboolean saves_steps;     /* A program whose steps rarely repeat gets fewer runs, so that it costs little more. */
  gboolean isolates_faults; /* A criterion applies only to faults that follow a full settling time. */
  gboolean is_interleaved; /* The stages take turns with growing shares of their work, so that none starves the next. */
  gboolean owns_script;    /* Nobody else uses the program meanwhile, so the search may free what it has cached. */
  gboolean stops_at_first; /* Otherwise the search goes on for the other criteria. */
  gboolean skips_shrinking; /* The caller only asks whether there is a failure. */
  gboolean excuses_limits;  /* A run in which a program exceeds a limit of Elector is undecided, and no failure. */
  guint n_threads;          /* 0: one for each core. A program gets one, and its effort may have scouts. */
} ElectorPlan;

/* Plans the search of "elector-cli fuzz". properties are those to check, or 0 for all that the algorithm guarantees
 * with its bugs off. n_runs is the number of timed runs and walks together, or 0 for the default. */
void elector_plan_init (ElectorPlan *self, const ElectorConfig *config, const ElectorNetworkConfig *network,
                        guint min_nodes, guint max_nodes, guint32 properties, guint64 n_runs);

/* Leaves only the given run to be tried, and lets the shrinker take it down to the smallest sensible cluster. */
void elector_plan_keep_to_given_run (ElectorPlan *self);

/* Leaves out the faults that a tolerance does not cover. */
void elector_plan_limit_faults (ElectorPlan *self, ElectorTolerance tolerance);

/* Returns the least tolerance that covers a fault. Writes, and delays within the plan's range, are no faults. */
ElectorTolerance elector_plan_classify_fault (const ElectorPlan *self, const ElectorFault *fault);

/* Returns all criteria of the plan, as bits. */
static inline guint32
elector_plan_get_criteria (const ElectorPlan *self)
{
  return self->invariants | self->monitored | ELECTOR_CRITERION_BIT (NO_ERROR) | ELECTOR_CRITERION_BIT (NO_FLOOD);
}

/* Returns the invariants that must hold under all faults. Reads must be linearizable only under those that the
 * algorithm claims to tolerate. */
static inline guint32
elector_plan_list_unconditional (const ElectorPlan *self)
{
  return self->invariants & ~ELECTOR_PROPERTY_BIT (LINEARIZABLE);
}

/* Whether the reads of an algorithm must be linearizable even if its timers fire early, as they do in a random walk.
 * Without terms, it can only rely on time to keep two leaders apart. One that reads the clock may hold a lease. */
gboolean elector_protocol_reads_without_time (const ElectorProtocol *protocol);

/* Returns the stable name of a criterion below ELECTOR_CRITERION_CUSTOM. */
const char *elector_criterion_to_id (guint criterion);

const char *elector_fuzz_stage_to_id (ElectorFuzzStage stage);
