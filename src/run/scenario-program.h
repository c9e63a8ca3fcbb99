/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Scenarios of a script. Their file has the group [program], with Python source or the transcript of a command. */

#pragma once

#include "run/elector-scenario.h"

#define ELECTOR_PROGRAM_GROUP "program"

/* Changes the algorithm to a variant of it. Parameters that were changed keep their values if the variant has their
 * names. Options are turned off, and faults that mean nothing to the variant are left out. */
void elector_scenario_parts_adopt_protocol (ElectorScenarioParts *self, const ElectorProtocol *protocol);

/* Changes the algorithm to another copy of the same program. Nothing is then borrowed from the first. */
void elector_scenario_parts_use_copy (ElectorScenarioParts *self, const ElectorProtocol *protocol);

/* Returns the same scenario for another copy of its program. */
ElectorScenario *elector_scenario_new_for_copy (ElectorScenario *scenario, const ElectorProtocol *protocol);

/* Gives another version of a program the parameters that were set for the old one. */
void elector_config_carry_parameters (ElectorConfig *self, const ElectorConfig *old);

/* Restores and registers the program of a file. Leaves *protocol unchanged if the file has none. */
gboolean elector_program_read (ElectorKeyReader *reader, const ElectorProtocol **protocol, GError **error);

/* Writes the program of a scenario, if it has one that Elector does not ship. */
void elector_program_write (ElectorScenario *scenario, GKeyFile *keys);
