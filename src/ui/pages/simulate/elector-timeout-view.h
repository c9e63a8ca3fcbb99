/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows scene/timeout-chart.h for the cursor of a simulation. */

#pragma once

#include "lessons/elector-lesson-player.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_TIMEOUT_VIEW (elector_timeout_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTimeoutView, elector_timeout_view, ELECTOR, TIMEOUT_VIEW, ElectorView)

/* Chooses a timer of the algorithm. -1 hides the view. */
void elector_timeout_view_set_timer (ElectorTimeoutView *self, int timer, ElectorTime since);

/* Shows failover times instead, until a timer is chosen. They are borrowed. */
void elector_timeout_view_set_failovers (ElectorTimeoutView *self, const ElectorLessonFailovers *failovers);
