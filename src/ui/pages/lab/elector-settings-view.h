/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The Lab's entry "What survives?": a preset's form, and its forecast, which is computed as the user types and only
 * while the view is mapped. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_SETTINGS_VIEW (elector_settings_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSettingsView, elector_settings_view, ELECTOR, SETTINGS_VIEW, ElectorView)

/* Chooses a preset by its id, and moves the focus there. */
void elector_settings_view_choose (ElectorSettingsView *self, const char *preset);

/* Fills the form from a scenario that has a preset, and tells the user of any settings that have no field. */
void elector_settings_view_take_over (ElectorSettingsView *self, ElectorScenario *scenario);

/* In presentation mode, only the answer is shown. */
void elector_settings_view_set_presented (ElectorSettingsView *self, gboolean is_presented);

/* Whether a result or a refusal is still to come. */
gboolean elector_settings_view_is_busy (ElectorSettingsView *self);

/* Lets a test take fewer runs than ELECTOR_FORECAST_RUNS. Call it before the view is mapped. */
void elector_settings_view_set_runs (ElectorSettingsView *self, guint n_runs);
