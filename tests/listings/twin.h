/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The listing of a built-in algorithm as a script, loaded the way the editor loads it. */

#pragma once

#include "run/elector-run.h"
#include "script/script.h"

ElectorScript *twin_new (const ElectorProtocol *protocol, guint32 rules);

/* Returns the scenario with the script as its algorithm. */
ElectorScenario *twin_adopt (ElectorScenario *scenario, ElectorScript *script);

/* Returns the scenario for the C side of a comparison. */
ElectorScenario *twin_delay_timers (ElectorScenario *scenario);

/* Whether a run in C has done something that its listing cannot do. */
gboolean twin_has_left (ElectorRun *run);

/* Returns a description like "raft +pre-vote". */
char *twin_describe (const ElectorProtocol *protocol, guint32 rules);

/* Adds the test PREFIX/ID for each algorithm that has a listing, with its ElectorProtocol as the data. */
void twin_add_tests (const char *prefix, GTestDataFunc test);
