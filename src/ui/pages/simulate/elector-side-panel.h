/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What ran and why, above what happened: the code, its explanation, and the event log. A lesson has the panel to
 * itself, except for the line of code that its step is about, and for the event log if the learner asks. Where there is
 * little room, code and log take turns. In the writing layout the code has the panel to itself. */

#pragma once

#include "ui/views/code/elector-code-view.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/setup/elector-setup-panel.h"
#include "elector-log-view.h"

#include <adwaita.h>

#define ELECTOR_TYPE_SIDE_PANEL (elector_side_panel_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSidePanel, elector_side_panel, ELECTOR, SIDE_PANEL, ElectorView)

ElectorLessonBar *elector_side_panel_get_lesson_bar (ElectorSidePanel *self);
ElectorCodeView *elector_side_panel_get_code (ElectorSidePanel *self);
ElectorLogView *elector_side_panel_show_log (ElectorSidePanel *self);
void elector_side_panel_add_tab (ElectorSidePanel *self, GtkWidget *tab, const char *title);
void elector_side_panel_lend_parts (ElectorSidePanel *self, AdwBin *tabs_slot, AdwBin *task_slot);
gboolean elector_side_panel_is_folded (ElectorSidePanel *self);
void elector_side_panel_show_inspector (ElectorSidePanel *self);
void elector_side_panel_set_narrow (ElectorSidePanel *self, gboolean narrow, AdwBin *buttons_slot);
void elector_side_panel_present (ElectorSidePanel *self, ElectorPresentation presentation);
void elector_side_panel_present_step (ElectorSidePanel *self, gboolean presents);
void elector_side_panel_set_simple (ElectorSidePanel *self, gboolean simple);
void elector_side_panel_focus_inspector (ElectorSidePanel *self);
void elector_side_panel_set_node (ElectorSidePanel *self, ElectorNodeId node);
void elector_side_panel_set_editor (ElectorSidePanel *self, ElectorEditor *editor);
ElectorCodeView *elector_side_panel_show_code (ElectorSidePanel *self);

/* Signal "setup-toggled" (). */
ElectorSetupPanel *elector_side_panel_get_setup (ElectorSidePanel *self);
gboolean elector_side_panel_shows_setup (ElectorSidePanel *self);
void elector_side_panel_show_setup (ElectorSidePanel *self, gboolean shown);
