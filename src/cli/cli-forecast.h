/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer of "experiment --preset": a forecast for each setting of an experiment, beside one for the defaults. */

#pragma once

#include "cli/cli.h"

/* fault has no time, and may be NULL. */
gboolean elector_cli_forecast (const ElectorExperiment *experiment, const char *fault, guint n_jobs,
                               ElectorCliFormat format, GError **error);

void elector_cli_print_resolved (const ElectorExperiment *experiment);
void elector_cli_print_preset_limits (const ElectorSystemPreset *preset);
