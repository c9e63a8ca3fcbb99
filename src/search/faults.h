/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The generator of faults. It chooses each one from what the execution has done so far. */

#pragma once

#include "search/execution.h"

/* Returns an index, each with a probability in proportion to its weight. */
guint elector_draw_weighted (ElectorRng *rng, const guint *weights, guint n_weights);

/* See get_ranked in ElectorPlan. */
guint elector_faults_get_ranked (const ElectorExecution *execution, guint rank);

/* Returns the leader of the highest term, or else the live node of the highest rank. */
guint elector_faults_find_leader (const ElectorExecution *execution);

/* Crashes a live node, or brings one back that is crashed or paused. */
ElectorFault elector_faults_make_toggle (const ElectorExecution *execution, guint node, ElectorTime time);

/* Cuts off size nodes from first on, or heals the partition that exists. */
ElectorFault elector_faults_make_split (const ElectorExecution *execution, guint first, guint size, ElectorTime time);

/* Returns whole milliseconds from 1 ms to maximum. */
ElectorTime elector_faults_draw_duration (ElectorRng *rng, ElectorTime maximum);

/* Runs to a moment soon after the cluster must have settled, and returns the time for the next fault. With is_early,
 * and in shortened runs, it is enough that the cluster has settled. */
ElectorTime elector_faults_settle (ElectorExecution *execution, ElectorRng *rng, gboolean is_early);

/* Whether each live node follows a live leader, which leads all live nodes on its side of a partition. */
gboolean elector_faults_has_converged (const ElectorExecution *execution);

/* Runs until all live nodes follow a leader, or for a part of the settling time, and then a little longer. If the plan
 * has a client, the leader gets a write. */
void elector_faults_await_convergence (ElectorExecution *execution);

/* Does the same, goes on while the monitor waits for something, and returns whether the execution would pass if its
 * settling time ended then. */
gboolean elector_faults_settle_early (ElectorExecution *execution);

/* Injects a random sequence of faults of these classes. */
void elector_faults_inject_sequence (ElectorExecution *execution, ElectorRng *rng, guint32 classes);

/* Injects one fault of a short sequence. */
void elector_faults_inject_one (ElectorExecution *execution, ElectorRng *rng, guint32 classes);

/* Heals the network, and takes its losses, duplicates and delays back to what it began with. */
void elector_faults_repair_network (ElectorExecution *execution, ElectorTime time);

/* Runs until a node other than old is the leader, but at most for a third of the settling time. Returns the leader. */
guint elector_faults_await_successor (ElectorExecution *execution, guint old);

/* Again and again, crashes the leader or cuts it off, and lets it return just after another node has taken over. */
void elector_faults_chase_leaders (ElectorExecution *execution, ElectorRng *rng, guint32 classes);

/* Cuts off the leader with entries that it cannot commit. It returns after the others have committed entries of their
 * own, and have replaced their leader once more, so that its log is repaired from far behind. */
void elector_faults_diverge_logs (ElectorExecution *execution, ElectorRng *rng);

/* Sets of nodes have bit i for node i. The first function replaces any partition by one that cuts off these nodes. */
void elector_faults_isolate (ElectorExecution *execution, guint32 nodes, ElectorTime time);

/* Returns the live nodes that do not lead, and would not act by themselves if they were alone. */
guint32 elector_faults_find_passive (const ElectorExecution *execution);

/* Cuts off one node after the other, until a leader steps down and that leaves more passive nodes than the given ones.
 * Returns them, or 0 if that has not happened. */
guint32 elector_faults_depose_leaders (ElectorExecution *execution, ElectorRng *rng, guint32 passive);

/* A timed random run from boot: a sequence from a random subset of the plan's classes, and then a calm time in which
 * the network is whole and at most a minority is down. In the end, a client writes until one write is accepted.
 * A short run ends as soon as there is a leader that accepts one. */
void elector_faults_run_timed (ElectorExecution *execution, ElectorRng *rng);

/* Lets time run again after a random walk, and ends like a short timed run. */
void elector_faults_end_walk (ElectorExecution *execution, ElectorRng *rng);

/* Whether a fault would now tell a leader to start an election. A search must not do that: "campaign" stands for an
 * early timeout, and a program may rely on having cancelled the election timer of its leader. */
gboolean elector_faults_is_leader_timeout (const ElectorExecution *execution, const ElectorFault *fault);
