/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The settings of a run, above their effect. A change replays the user's actions in the background, and is one Undo. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_SETUP_PANEL (elector_setup_panel_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSetupPanel, elector_setup_panel, ELECTOR, SETUP_PANEL, ElectorView)

/* In a narrow window, the plot scrolls with the rows. */
void elector_setup_panel_set_narrow (ElectorSetupPanel *self, gboolean narrow);

/* Starts the scenario again with the ElectorAction items of another run, and with its number of nodes. */
void elector_setup_panel_repeat (ElectorSetupPanel *self, GArray *actions, guint n_nodes);

gboolean elector_setup_panel_is_replaying (ElectorSetupPanel *self);
