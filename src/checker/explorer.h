/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Searches every order in which things can happen to a cluster, within bounds, for a state that breaks a property. What
 * each property and each assumption about time means here stands in docs/model-checking.md.
 *
 * The explorer calls the same step() functions as the simulator. A state consists of what each node knows (without its
 * random generator), its condition and running timers, and the messages under way. The network keeps no order.
 *
 * An asynchronous search usually needs no bound on messages: explorer-async.c. The others list them, up to max_pending
 * under way at once: explorer-exact.c. An asynchronous search falls back to such a list if a node has too many states.
 * n_full counts the steps for whose messages there was no room.
 *
 * A client makes at most max_writes writes, each at a node that leads at that time; see core/client.h.
 *
 * In lockstep a live majority must always have a way to a leader. With terms, n nodes must need at most n + 1 more:
 * every other node may spend one with a timer that already runs, one election may split, and one succeeds.
 *
 * The search is breadth first, so it finds the shortest counterexample. If no way leads to a leader, only the steps up
 * to there are the shortest; an example of what follows is added. The result does not depend on the number of threads,
 * except where a search stops at its memory limit. */

#pragma once

#include "core/property.h"
#include "run/elector-scenario.h"

#include <gio/gio.h>

#define ELECTOR_EXPLORER_DEFAULT_NODES 3
#define ELECTOR_EXPLORER_MAX_NODES 7
#define ELECTOR_EXPLORER_MAX_SYMMETRIC_NODES 5
#define ELECTOR_EXPLORER_MAX_PENDING 24
#define ELECTOR_EXPLORER_MAX_TERM 63
#define ELECTOR_EXPLORER_MAX_FAULTS 7
#define ELECTOR_EXPLORER_MAX_TIMEOUTS 100
#define ELECTOR_EXPLORER_MAX_DURATION 200 /* of a timer in lockstep, in units */
#define ELECTOR_EXPLORER_MIN_MEMORY (16 << 20)
#define ELECTOR_EXPLORER_STEP_TIME (100 * ELECTOR_MSEC) /* step i of a counterexample runs at i times this */
#define ELECTOR_EXPLORER_FOREVER (60 * ELECTOR_SEC) /* how long a replay shows that a violation persists */

typedef enum
{
  ELECTOR_ASSUMPTION_ASYNCHRONOUS,
  ELECTOR_ASSUMPTION_SYNCHRONOUS,
  ELECTOR_ASSUMPTION_LOCKSTEP,
  ELECTOR_N_ASSUMPTIONS
} ElectorAssumption;

typedef struct
{
  const char *id;          /* for command line and files */
  const char *text;        /* marked for translation, like the next one */
  const char *explanation; /* in a sentence */
} ElectorAssumptionWords;

extern const ElectorAssumptionWords elector_assumptions[ELECTOR_N_ASSUMPTIONS];

/* How a property breaks. */
typedef enum
{
  ELECTOR_BREAK_AT_ONCE,  /* the last state breaks it */
  ELECTOR_BREAK_NO_WAY,   /* availability, agreement: from some state on, no way leads back to it */
  ELECTOR_BREAK_HELD_UP,  /* availability: a node is kept from standing for election for too long */
} ElectorBreak;

/* How a search that does not count messages gets smaller. The verdict and the length of the way stay the same. */
typedef enum
{
  ELECTOR_REDUCTION_MERGE = 1 << 0, /* states of a node, and messages, that behave alike are one */
  ELECTOR_REDUCTION_LEAVE_OUT = 1 << 1, /* steps and messages that cannot matter are left out, or wait */
  ELECTOR_REDUCTION_ALL = 3
} ElectorReduction;

/* What to search, and how far. */
typedef struct
{
  ElectorConfig config; /* only lockstep uses the parameters */
  ElectorScenario *start; /* it begins at the end of this run, which has the same config; NULL: when all have booted;
                           * borrowed */
  guint32 first_term;     /* the newest of that run or of the given logs, or 0 */
  guint first_pending;    /* the messages under way at its end */
  guint64 first_cut;      /* the links that are closed then; see elector_model_get_link() */
  ElectorNodeId first_healthy; /* the healthy leader then (see core/judge.h), or 0 */
  gboolean first_logs_unknown; /* the entries of some log are unknown then (see core/logs.h) */
  ElectorAssumption assumption;
  guint32 properties;   /* bit i: property i must hold */
  guint max_term;       /* no node enters a later one; 0: ELECTOR_EXPLORER_MAX_TERM */
  guint max_timeouts;   /* timers that fire in all nodes together; 0: no bound */
  guint max_pending;    /* messages under way at once */
  guint max_crashes;
  guint max_cuts;       /* lockstep: links that are cut, one way */
  guint max_losses;     /* messages that the network loses although there is room */
  guint max_duplicates;
  guint max_writes;
  gboolean partition;   /* the network may be partitioned into two groups, once */
  gboolean heal;        /* the partition or the cut links may heal, once; the network then stays whole */
  gboolean fencing;     /* the resource refuses a leader whose term is older than one it has seen */
  gboolean eventually;  /* lockstep: agreement and availability are violated only if they cannot return */
  gboolean at_rest;     /* judge a state only when no message is under way */
  gboolean can_recover; /* crashed nodes may come back */
  gboolean exact;       /* keep whole states: no collisions, but no symmetry either */
  gboolean symmetry;    /* treat states as one if they differ only in the names of nodes; some algorithms only */
  gboolean bounded;     /* count the messages under way even if the properties do not need it */
  gboolean unbounded;   /* do not count them for the sake of a client, if possible; see explorer-logs.h */
  gboolean falls_back;  /* see elector_search_fall_back() */
  guint32 reductions;   /* ElectorReduction, where the search does not count messages */
  guint n_threads;      /* 0: one for each core */
  guint64 max_memory;   /* bytes */
  gboolean merges_ticks; /* a timer fires until the node does something visible, as one step; see core/ticks.h */
} ElectorSearch;

typedef enum
{
  ELECTOR_OUTCOME_NONE,        /* the search has not ended */
  ELECTOR_OUTCOME_HOLDS,       /* all states within the bounds were searched, and none breaks a property */
  ELECTOR_OUTCOME_NO_ROOM,     /* nothing was found, but max_pending left messages out, or max_timeouts ended a way */
  ELECTOR_OUTCOME_FOUND,       /* a property breaks */
  ELECTOR_OUTCOME_MEMORY,      /* stopped at the memory limit; this one and those after it stopped early */
  ELECTOR_OUTCOME_TOO_MANY,    /* stopped: too many different node states or messages to number them */
  ELECTOR_OUTCOME_CANCELLED,
  ELECTOR_OUTCOME_FAILED,      /* a step of the algorithm fails; the finding has the error and the shortest path */
} ElectorOutcome;

typedef struct
{
  ElectorOutcome outcome;
  guint64 n_states;      /* different states */
  guint64 n_transitions; /* steps taken, including those to known states */
  guint64 n_full;        /* steps that sent more messages than there was room for */
  guint64 n_expected;    /* states in all, if each step goes on leading to ever fewer new ones; 0: it does not */
  guint64 memory;        /* bytes in use */
  guint depth;           /* distance from the start, in steps, of the states being searched */
  gint64 elapsed;        /* microseconds of real time */
} ElectorSearchProgress;

typedef enum
{
  ELECTOR_MOVE_DELIVER,
  ELECTOR_MOVE_MISS,      /* the message arrives at a node that has crashed */
  ELECTOR_MOVE_TIMER,
  ELECTOR_MOVE_CRASH,
  ELECTOR_MOVE_RECOVER,
  ELECTOR_MOVE_LOSE,
  ELECTOR_MOVE_DUPLICATE, /* a copy of the message arrives; the message is still under way */
  ELECTOR_MOVE_WRITE,
  ELECTOR_MOVE_CUT,       /* the link from node to peer */
  ELECTOR_MOVE_PARTITION, /* between group and the other nodes */
  ELECTOR_MOVE_HEAL,
  ELECTOR_N_MOVES
} ElectorMoveKind;

/* One step of a counterexample. */
typedef struct
{
  ElectorMoveKind kind;
  ElectorNodeId node;     /* the node that it happens to */
  guint timer;            /* ELECTOR_MOVE_TIMER */
  ElectorNodeId peer;     /* ELECTOR_MOVE_CUT */
  guint group;            /* ELECTOR_MOVE_PARTITION: bit i for node i + 1 */
  int time;               /* lockstep: units since the start; otherwise -1 */
  ElectorMessage message; /* deliver, miss, lose, duplicate */
  guint n_silent_ticks;   /* ELECTOR_MOVE_TIMER: how often it fires before its last time */
} ElectorMove;

/* Steps of an algorithm: bit i % 64 of word i / 64 stands for step i. */
typedef struct
{
  guint64 words[ELECTOR_MAX_STEPS / 64];
} ElectorStepSet;

/* What a search has found, and what it has tried. */
typedef struct
{
  GArray *moves;           /* of ElectorMove: the counterexample, starting after all nodes have booted */
  ElectorProperty broken;  /* at the end of moves; if there are several, the first */
  ElectorBreak how;
  guint first_move;        /* ELECTOR_BREAK_NO_WAY: the number of moves after which there is no way any more */
  ElectorNodeId held_up;   /* ELECTOR_BREAK_HELD_UP: who */
  ElectorStepSet ran;      /* the steps of the algorithm that may have run; the others did not */
  gboolean elected;        /* somebody may have led; otherwise nobody did */
  gboolean committed;      /* likewise for a commit, if a property reads logs */
  gboolean merged_ticks;   /* some step stood for several ticks, so runs were left out */
  gboolean is_unconfirmed; /* ELECTOR_OUTCOME_TOO_MANY: a stateful program did not repeat the counterexample */
  gboolean misreads_log;   /* ELECTOR_OUTCOME_TOO_MANY: nothing was found, but the terms of log entries were misread */
  gboolean hides_write;    /* ELECTOR_OUTCOME_TOO_MANY: likewise, but the log entry of a write is unknown */
  GError *error;           /* ELECTOR_OUTCOME_FAILED: of the last move, or of the start if there is no move */
} ElectorSearchFinding;

typedef struct _ElectorExplorer ElectorExplorer;

void elector_search_init (ElectorSearch *self, const ElectorConfig *config);
void elector_search_init_from (ElectorSearch *self, ElectorScenario *start);
void elector_search_set_nodes (ElectorSearch *self, guint n_nodes);
void elector_search_set_properties (ElectorSearch *self, guint32 properties);
void elector_search_set_assumption (ElectorSearch *self, ElectorAssumption assumption);
void elector_search_bound_timeouts (ElectorSearch *self);
void elector_search_fall_back (ElectorSearch *self);
gboolean elector_search_check (const ElectorSearch *self, GError **error);
void elector_search_get_node_config (const ElectorSearch *self, ElectorConfig *config);
guint elector_search_count_draws (const ElectorConfig *config);
gboolean elector_search_has_terms (const ElectorSearch *self);
guint32 elector_search_find_exercised (const ElectorSearch *self, const ElectorSearchFinding *finding);
gboolean elector_search_is_vacuous (const ElectorSearch *self, const ElectorSearchFinding *finding);
gboolean elector_search_looks_ahead (const ElectorSearch *self);
gboolean elector_search_awaits_agreement (const ElectorSearch *self);
guint elector_search_get_terms_ahead (const ElectorSearch *self);
guint elector_search_get_last_term (const ElectorSearch *self);
guint elector_search_get_judged_term (const ElectorSearch *self);
gboolean elector_search_promises (const ElectorSearch *self, ElectorProperty property);
gboolean elector_search_changes_links (const ElectorSearch *self);
gboolean elector_search_has_symmetry (const ElectorSearch *self);
gboolean elector_search_repairs_logs (const ElectorSearch *self);
gboolean elector_search_follows_writes (const ElectorSearch *self);
gboolean elector_search_counts_messages (const ElectorSearch *self);
gboolean elector_search_lists_messages (const ElectorSearch *self);
ElectorTime elector_search_get_begin (const ElectorSearch *self);
char *elector_search_format_progress (const ElectorSearchProgress *self);
char *elector_search_format_bounds (const ElectorSearch *self);

ElectorExplorer *elector_explorer_new (const ElectorSearch *search, GError **error);
void elector_explorer_unref (ElectorExplorer *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorExplorer, elector_explorer_unref)

ElectorOutcome elector_explorer_run (ElectorExplorer *self, GCancellable *cancellable);
void elector_explorer_start (ElectorExplorer *self, gpointer source, GCancellable *cancellable,
                             GAsyncReadyCallback callback, gpointer user_data);
void elector_explorer_get_progress (ElectorExplorer *self, ElectorSearchProgress *progress);

const ElectorSearch *elector_explorer_get_search (ElectorExplorer *self);
const ElectorSearchFinding *elector_explorer_get_finding (ElectorExplorer *self);
ElectorScenario *elector_explorer_make_scenario (ElectorExplorer *self);
gboolean elector_counterexample_confirm (const ElectorSearch *search, ElectorSearchFinding *finding);
ElectorTime elector_counterexample_get_last_step (ElectorScenario *scenario);
const char *elector_counterexample_get_violation (ElectorProperty property);
char *elector_explorer_format_verdict (ElectorExplorer *self);
char *elector_explorer_format_method (ElectorExplorer *self);
char *elector_explorer_format_doubt (ElectorExplorer *self);
char *elector_explorer_format_coverage (ElectorExplorer *self);
GPtrArray *elector_explorer_list_never_run (ElectorExplorer *self);
char *elector_move_format (const ElectorMove *self, const ElectorConfig *config);
