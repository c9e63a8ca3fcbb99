/* SPDX-License-Identifier: GPL-3.0-or-later */

/* "Try Without This Line": runs the trial, reports its result, puts the run that shows it on the stage, and goes back.
 */

#pragma once

#include "mutation/line-trial.h"
#include "ui/widgets/elector-view.h"

#include <adwaita.h>

#define ELECTOR_TYPE_TRIAL_VIEW (elector_trial_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTrialView, elector_trial_view, ELECTOR, TRIAL_VIEW, ElectorView)

/* The view is visible from the start of a trial until it is closed. */
void elector_trial_view_start (ElectorTrialView *self, guint line);
ElectorMutation *elector_trial_view_plan_changes (ElectorTrialView *self, const char *original);
void elector_trial_view_show_changes (ElectorTrialView *self, ElectorLineTrial *trial, const char *original);
void elector_trial_view_follow_context (ElectorTrialView *self, ElectorContext *context);
void elector_trial_view_close (ElectorTrialView *self);
const char *elector_trial_view_get_shown (ElectorTrialView *self, guint *first_line, guint *last_line);

/* While a run of the user's changes is on the stage, returns the text before them. Otherwise NULL. */
const char *elector_trial_view_get_original (ElectorTrialView *self);

/* While the trial's run is on the stage, returns the line that is left out, or the first one that the user has changed,
 * counted from 1. Otherwise 0. */
guint elector_trial_view_find_line (ElectorTrialView *self);

/* Gives the view a place for the steps of a counterexample. It makes slot visible while they are shown. */
void elector_trial_view_set_slot (ElectorTrialView *self, AdwBin *slot);
