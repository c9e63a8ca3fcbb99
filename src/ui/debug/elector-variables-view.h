/* SPDX-License-Identifier: GPL-3.0-or-later */

/* In the inspector: the attributes and the disk of a script's node, and what its last step changed. */

#pragma once

#include "session/elector-simulation.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_VARIABLES_VIEW (elector_variables_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorVariablesView, elector_variables_view, ELECTOR, VARIABLES_VIEW, GtkBox)

/* Shows a node at the cursor of a simulated run of a script. If it returns FALSE, call it again in the next frame. */
gboolean elector_variables_view_show (ElectorVariablesView *self, ElectorSimulation *simulation, ElectorNodeId node);
