/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Makes an experiment of the options of "run", of which one may be a list of values. */

#pragma once

#include "cli/cli.h"

GStrv elector_cli_split_algorithms (char **arguments);
gboolean elector_cli_scenario_has_options (const ElectorCliScenario *self);
ElectorExperiment *elector_cli_make_sweep (const ElectorCliScenario *options, char **algorithms, const char *measure,
                                           GError **error);
