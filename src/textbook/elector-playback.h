/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A solution as a recording, so that the stage can play it. Crashed nodes that the algorithm omits are not in it. */

#pragma once

#include "run/elector-recording.h"
#include "textbook/solution.h"

#define ELECTOR_TYPE_PLAYBACK (elector_playback_get_type ())
G_DECLARE_FINAL_TYPE (ElectorPlayback, elector_playback, ELECTOR, PLAYBACK, GObject)

ElectorPlayback *elector_playback_new (ElectorSolution *solution);

/* Likewise, but ids that are letters stay letters. */
ElectorPlayback *elector_playback_new_named (ElectorSolution *solution);
ElectorElapsed elector_playback_get_elapsed (ElectorPlayback *self);

/* A solution with candidates has no records. This is a run from its logs, which a single candidate opens at once. */
ElectorScenario *elector_playback_make_election (const ElectorSolution *solution);
