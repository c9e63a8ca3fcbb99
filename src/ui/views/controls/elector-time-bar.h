/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The whole run in one bar: who led when, and for how long. scene/timeline-scale.h has its scale. */

#pragma once

#include "session/elector-showdown.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_TIME_BAR (elector_time_bar_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTimeBar, elector_time_bar, ELECTOR, TIME_BAR, ElectorView)

void elector_time_bar_set_showdown (ElectorTimeBar *self, ElectorShowdown *showdown);
double elector_time_bar_get_x (ElectorTimeBar *self, ElectorTime time);
char *elector_time_bar_describe (ElectorTimeBar *self, double x);
void elector_time_bar_paint (ElectorTimeBar *self, ElectorPen *pen);
void elector_time_bar_set_large (ElectorTimeBar *self, gboolean is_large);
