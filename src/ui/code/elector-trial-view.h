/* SPDX-License-Identifier: GPL-3.0-or-later */

/* "Try Without This Line": runs the trial, reports its result, puts the run that shows it on the stage, and goes back.
 */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_TRIAL_VIEW (elector_trial_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTrialView, elector_trial_view, ELECTOR, TRIAL_VIEW, ElectorView)

/* The view is visible from the start of a trial until it is closed. */
void elector_trial_view_start (ElectorTrialView *self, guint line);
void elector_trial_view_start_changes (ElectorTrialView *self, const char *original);
void elector_trial_view_close (ElectorTrialView *self);
const char *elector_trial_view_get_shown (ElectorTrialView *self, guint *first_line, guint *last_line);
