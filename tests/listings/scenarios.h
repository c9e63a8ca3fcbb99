/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Seeded random scenarios, with faults, options, ids and parameters. */

#pragma once

#include "run/elector-scenario.h"

ElectorScenario *draw_scenario (const ElectorProtocol *protocol, guint run);

/* Returns a scenario with random faults added. */
ElectorScenario *draw_faults (ElectorScenario *scenario, guint run);
