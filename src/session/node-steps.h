/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The last step of each node at any position of a run, with the node's state before and after it.
 *
 * A trace does not contain those states, so the run is repeated beside the one on the stage, without a trace. A bounded
 * number of copies of its world are kept, and each search begins at the nearest one. */

#pragma once

#include "run/elector-run.h"
#include "script/variables.h"

typedef struct ElectorNodeSteps ElectorNodeSteps;

/* The last event at a node. The states are borrowed until the next search. */
typedef struct
{
  ElectorRecord event; /* its first record, without a cause; START if there was none */
  gboolean is_latest;  /* No event at another node has followed, or the nodes are still booting. */
  gboolean has_input;  /* The algorithm has taken a step; otherwise the node has crashed, for example. */
  gboolean is_first;   /* It is the first step of this node, and the node was given no state. */
  ElectorInput input;
  guint64 timers;       /* bit i: timer i was running before the step */
  guint32 clock_rate;   /* of the node during the step, as core/clock.h keeps it */
  gconstpointer before; /* the node's state */
  gconstpointer after;
  const GArray *reads; /* of ElectorWaitingRead, before the step; NULL unless it is the latest, and reads have waited */
} ElectorNodeStep;

ElectorNodeSteps *elector_node_steps_new (void);
void elector_node_steps_free (ElectorNodeSteps *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorNodeSteps, elector_node_steps_free)

/* Whether the run is a simulated one of a program that hands its state to Elector. */
gboolean elector_node_steps_has_variables (ElectorRun *run);

/* Finds the last step of node before a position of a simulated run. One call repeats a limited number of events; if it
 * returns FALSE, call it again. */
gboolean elector_node_steps_find (ElectorNodeSteps *self, ElectorRun *run, guint position, ElectorNodeId node,
                                  ElectorNodeStep *step);
