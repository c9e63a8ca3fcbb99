/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A random walk in the asynchronous model: the world is on hold, and each step delivers or drops any message, fires any
 * timer, crashes a node or makes a write. Each walk draws its own rates for these (swarm testing; Groce et al., 2012).
 *
 * Half of the walks go in phases. In a phase, one node campaigns or leads among a bare majority, and it is often cut
 * off as soon as it has won or committed. Safety rests on the overlap of such majorities, so this is where it fails. */

#pragma once

#include "search/execution.h"

#define ELECTOR_WALK_STEPS 120

/* Returns the timers, as bits, that tick on after boot without any visible effect, like one that only advances a clock.
 * If the plan has them, a walk does not wait for their ticks to end. */
guint64 elector_walk_find_idle_timers (const ElectorPlan *plan, ElectorEffort *effort);

/* The execution has just booted, and lists its messages. */
void elector_random_walk (ElectorExecution *execution, ElectorRng *rng, guint max_steps);
