/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the outages of a cluster whose members vote, whether or not its leader logs anything.
 *
 * A voter supports no leader while it is down, out of contact, missing the leader, or unaware that it was replaced as
 * the leader. While the other voters are no majority, there is an outage. Each of these states needs a line: a log that
 * is absent or quiet shows none.
 *
 * A tenure that outlasts an outage is split, so that every incident lies between two tenures. */

#pragma once

#include "logs/diagnosis/links.h"

/* Gives each tenure the outage in which it ends. A tenure that goes on after an outage is split there. Adds
 * to leaderless the members that have missed a leader for some time at the last line. */
void elector_tenures_find_outages (GPtrArray *tenures, const ElectorCluster *cluster, const GArray *links,
                                   GArray *timers, ElectorNodeSet *leaderless);
