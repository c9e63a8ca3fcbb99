/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The page on which a run is watched: headline, stage, code, controls and log, all at one cursor. */

#pragma once

#include "export/export.h"
#include "lessons/elector-lesson.h"
#include "session/elector-editor.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_SIMULATE_PAGE (elector_simulate_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSimulatePage, elector_simulate_page, ELECTOR, SIMULATE_PAGE, ElectorView)

void elector_simulate_page_start_lesson (ElectorSimulatePage *self, ElectorLesson *lesson);
GtkWidget *elector_simulate_page_get_lesson_bar (ElectorSimulatePage *self);
void elector_simulate_page_add_tab (ElectorSimulatePage *self, GtkWidget *tab, const char *title);
void elector_simulate_page_get_seen (ElectorSimulatePage *self, ElectorTime *since, ElectorTime *until);
void elector_simulate_page_set_editor (ElectorSimulatePage *self, ElectorEditor *editor);
void elector_simulate_page_show_panel (ElectorSimulatePage *self);
void elector_simulate_page_show_code (ElectorSimulatePage *self, gboolean starts_typing);
void elector_simulate_page_show_line (ElectorSimulatePage *self, guint line);
gboolean elector_simulate_page_find_bugs (ElectorSimulatePage *self);
void elector_simulate_page_set_node (ElectorSimulatePage *self, ElectorNodeId node);
ElectorExportSubject elector_simulate_page_get_subject (ElectorSimulatePage *self);
void elector_simulate_page_repeat_actions (ElectorSimulatePage *self);
