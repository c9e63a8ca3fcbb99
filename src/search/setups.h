/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The variants of a cluster: its ids, the order of its ring, and the delays of its links. */

#pragma once

#include "search/execution.h"

/* Variants that are so far apart differ only in their random numbers. */
#define ELECTOR_SETUPS_CYCLE 24

/* The index of a setup in which every message takes the longest delay of the plan. */
#define ELECTOR_SETUP_EQUAL_DELAYS 1

/* Gives a plan's configuration another number of nodes. */
void elector_setups_resize (ElectorConfig *config, guint n_nodes);

/* Boots a variant, which keeps its faults and watches these criteria. */
ElectorExecution *elector_setups_boot (const ElectorPlan *plan, guint n_nodes, guint index, guint32 criteria,
                                       ElectorEffort *effort);

/* Lets the client write from now on, if the plan has one. */
void elector_setups_start_client (ElectorExecution *execution);
