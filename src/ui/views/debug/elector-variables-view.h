/* SPDX-License-Identifier: GPL-3.0-or-later */

/* In the inspector: the attributes and the disk of a script's node, and what its last step changed. */

#pragma once

#include "script/variables.h"
#include "session/elector-simulation.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_VARIABLES_VIEW (elector_variables_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorVariablesView, elector_variables_view, ELECTOR, VARIABLES_VIEW, GtkBox)

/* Shows a node at the cursor of a simulated run of a script. If it returns FALSE, call it again in the next frame. */
gboolean elector_variables_view_show (ElectorVariablesView *self, ElectorSimulation *simulation, ElectorNodeId node);

/* Leaves out the middle of a value that has more than limit characters. */
char *elector_variables_shorten (const char *text, glong limit);

/* Returns the value of the variable with the name and the place of wanted, or NULL. */
const char *elector_variables_find (GArray *variables, const ElectorScriptVariable *wanted);
