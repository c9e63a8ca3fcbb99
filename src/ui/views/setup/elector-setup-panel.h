/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The settings of a run, above their effect. A change replays the user's actions in the background, and is one Undo. */

#pragma once

#include "session/elector-editor.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_SETUP_PANEL (elector_setup_panel_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSetupPanel, elector_setup_panel, ELECTOR, SETUP_PANEL, ElectorView)

/* The figures are then shown only while the stage runs the editor's text. Call it at most once. */
void elector_setup_panel_set_editor (ElectorSetupPanel *self, ElectorEditor *editor);

/* In a narrow window, the plot scrolls with the rows. */
void elector_setup_panel_set_narrow (ElectorSetupPanel *self, gboolean narrow);

/* Gives the algorithm on the stage the nodes, the network and the faults of another run. */
void elector_setup_panel_repeat (ElectorSetupPanel *self, ElectorRerun *inputs);

gboolean elector_setup_panel_is_replaying (ElectorSetupPanel *self);
