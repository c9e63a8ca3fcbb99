/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Two or three algorithms under one script, in locked time: the same number of nodes, seed, network, faults and
 * timers.
 *
 * The first contestant keeps the time: all others are always where it is. What a
 * person does to one of them is done to all, at the same time. Only what an algorithm knows nothing of, like handing
 * over, is left out for it.
 *
 * Or two branches of one run, which compete in the same way, until there is another script. */

#pragma once

#include "session/elector-simulation.h"

#define ELECTOR_SHOWDOWN_MIN 2
#define ELECTOR_SHOWDOWN_MAX 3

#define ELECTOR_TYPE_SHOWDOWN (elector_showdown_get_type ())
G_DECLARE_FINAL_TYPE (ElectorShowdown, elector_showdown, ELECTOR, SHOWDOWN, GObject)

/* An ElectorPlayer. Each intervention, reset and change of the script is an undo step.
 * Signal "contestants-changed" (): there are more or fewer of them. */
ElectorShowdown *elector_showdown_new (ElectorScenario *script);

gboolean elector_showdown_can_play (ElectorScenario *script);
void elector_showdown_set_script (ElectorShowdown *self, ElectorScenario *script);
void elector_showdown_set_period (ElectorShowdown *self, ElectorTime start, ElectorTime end);
char *elector_showdown_format_caption (ElectorShowdown *self);
void elector_showdown_rewind (ElectorShowdown *self);
ElectorScenario *elector_showdown_get_script (ElectorShowdown *self);

void elector_showdown_set_branches (ElectorShowdown *self, ElectorBranch *one, ElectorBranch *other);
const char *elector_showdown_get_branch_name (ElectorShowdown *self, guint i);

void elector_showdown_set_n_contestants (ElectorShowdown *self, guint n_contestants);
void elector_showdown_set_third (ElectorShowdown *self, const ElectorProtocol *protocol);
const ElectorProtocol *elector_showdown_get_third (ElectorShowdown *self);
guint elector_showdown_get_n_contestants (ElectorShowdown *self);
ElectorSimulation *elector_showdown_get_contestant (ElectorShowdown *self, guint i);
ElectorSimulation *elector_showdown_get_timekeeper (ElectorShowdown *self);
