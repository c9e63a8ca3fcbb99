/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The log grid as a child of the stage, whose pen it uses. It is redrawn only when its picture changes. */

#pragma once

#include "session/elector-simulation.h"
#include "trace/focus.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_LOG_GRID_VIEW (elector_log_grid_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogGridView, elector_log_grid_view, ELECTOR, LOG_GRID_VIEW, GtkWidget)

void elector_log_grid_view_update (ElectorLogGridView *self, ElectorSimulation *simulation, const ElectorFocus *focus);
