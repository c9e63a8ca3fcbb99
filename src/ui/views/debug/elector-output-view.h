/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the nodes have printed or logged up to the cursor, oldest first. Activating a line goes to its step. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_OUTPUT_VIEW (elector_output_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorOutputView, elector_output_view, ELECTOR, OUTPUT_VIEW, ElectorView)

/* Returns the number of lines up to the cursor, also while the view is hidden. */
guint elector_output_view_count (ElectorOutputView *self, ElectorSimulation *simulation);
