/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The program that runs, in two views. This Step has the lines of the current event with their values. All Code has the
 * whole text, in which those lines are highlighted and marked with their node. Below either view is an explanation of
 * the event or of the selected line. With an editor, the Python text can be changed. */

#pragma once

#include "session/elector-editor.h"
#include "ui/widgets/elector-view.h"

#include <adwaita.h>

#define ELECTOR_TYPE_CODE_VIEW (elector_code_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCodeView, elector_code_view, ELECTOR, CODE_VIEW, ElectorView)

void elector_code_view_select_label (ElectorCodeView *self, const char *label);
void elector_code_view_show_line (ElectorCodeView *self, int line);
void elector_code_view_show_step (ElectorCodeView *self, gboolean shows);

/* Presentation mode can show This Step alone, if the run has that view, and the user has not chosen All Code. */
gboolean elector_code_view_can_present (ElectorCodeView *self);
void elector_code_view_present (ElectorCodeView *self, gboolean is_slide);
gboolean elector_code_view_is_presented (ElectorCodeView *self);

void elector_code_view_set_folded (ElectorCodeView *self, gboolean folded);
void elector_code_view_set_compact (ElectorCodeView *self, gboolean compact);
void elector_code_view_set_editor (ElectorCodeView *self, ElectorEditor *editor);
void elector_code_view_set_steps_slot (ElectorCodeView *self, AdwBin *slot);
void elector_code_view_start_typing (ElectorCodeView *self);
int elector_code_view_get_good_width (ElectorCodeView *self);
gboolean elector_code_view_needs_room (ElectorCodeView *self);
gboolean elector_code_view_find_bugs (ElectorCodeView *self);
void elector_code_view_set_has_checks (ElectorCodeView *self, gboolean has_checks);
void elector_code_view_set_simple (ElectorCodeView *self, gboolean simple);
gboolean elector_code_view_undo (ElectorCodeView *self, gboolean redo);
