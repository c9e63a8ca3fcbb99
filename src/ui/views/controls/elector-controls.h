/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Start, pause, step, reset, speed, number of nodes; and what time it is in there. The buttons activate the
 * window's actions. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_CONTROLS (elector_controls_get_type ())
G_DECLARE_FINAL_TYPE (ElectorControls, elector_controls, ELECTOR, CONTROLS, ElectorView)

/* Signal "nodes-requested" (guint n_nodes): the person wants another number of nodes. */
void elector_controls_set_simple (ElectorControls *self, gboolean simple);
void elector_controls_set_has_run (ElectorControls *self, gboolean has_run);
void elector_controls_set_quiet (ElectorControls *self, gboolean quiet);
void elector_controls_set_are_several (ElectorControls *self, GtkWidget *button, GtkWidget *setting);
void elector_controls_set_has_troubles (ElectorControls *self, gboolean has_troubles);
void elector_controls_open_moves (ElectorControls *self);
void elector_controls_focus_play (ElectorControls *self);
