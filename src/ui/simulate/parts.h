/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The parts of the page, apart from those that have much to say. */

#pragma once

#include "lessons/elector-lesson.h"
#include "session/elector-simulation.h"
#include "ui/widgets/elector-view.h"

#include <adwaita.h>

/* The answer, always: who is in charge, and whether all is well. Property "stacked" (boolean, write-only): there is no
 * room for a lamp. */
#define ELECTOR_TYPE_HEADLINE (elector_headline_get_type ())
G_DECLARE_FINAL_TYPE (ElectorHeadline, elector_headline, ELECTOR, HEADLINE, ElectorView)

/* Three buttons that make trouble: split the network, slow messages, lose messages. */
#define ELECTOR_TYPE_TROUBLES (elector_troubles_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTroubles, elector_troubles, ELECTOR, TROUBLES, ElectorView)

/* Whether a client writes, and whether the resource that it writes to fences. */
#define ELECTOR_TYPE_CLIENT_BOX (elector_client_box_get_type ())
G_DECLARE_FINAL_TYPE (ElectorClientBox, elector_client_box, ELECTOR, CLIENT_BOX, ElectorView)

/* The scenarios that come with the program, grouped by tag and filtered by what one types; above them, the ways to
 * scenarios of one's own. It activates "win.show-scenario" with the one that is chosen. */
#define ELECTOR_TYPE_LIBRARY_POPOVER (elector_library_popover_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLibraryPopover, elector_library_popover, ELECTOR, LIBRARY_POPOVER, GtkPopover)

/* The event log, newest first. A row is a place in time: activating it goes there. */
#define ELECTOR_TYPE_LOG_VIEW (elector_log_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogView, elector_log_view, ELECTOR, LOG_VIEW, ElectorView)

void elector_log_view_ask (ElectorLogView *self, GVariant *what);
void elector_log_view_set_simple (ElectorLogView *self, gboolean simple);
void elector_log_view_set_untitled (ElectorLogView *self, gboolean untitled);
void elector_log_view_set_grows (ElectorLogView *self, gboolean grows);

/* A row of it: a mark for what matters, the time, and a sentence. */
#define ELECTOR_TYPE_LOG_ROW (elector_log_row_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogRow, elector_log_row, ELECTOR, LOG_ROW, GtkBox)

/* Start, pause, step, reset, speed, number of nodes; and what time it is in there. The buttons activate the
 * window's actions. */
#define ELECTOR_TYPE_CONTROLS (elector_controls_get_type ())
G_DECLARE_FINAL_TYPE (ElectorControls, elector_controls, ELECTOR, CONTROLS, ElectorView)

/* Signal "nodes-requested" (guint n_nodes): the person wants another number of nodes. */
void elector_controls_set_simple (ElectorControls *self, gboolean simple);
void elector_controls_set_are_several (ElectorControls *self);
void elector_controls_set_has_troubles (ElectorControls *self, gboolean has_troubles);
void elector_controls_open_moves (ElectorControls *self);
void elector_controls_focus_play (ElectorControls *self);

/* The whole run in one bar: who led when, and a dot for each moment. It is drawn in playing time: there is room where
 * much happens, and silence is short. */
#define ELECTOR_TYPE_TIME_BAR (elector_time_bar_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTimeBar, elector_time_bar, ELECTOR, TIME_BAR, ElectorView)

void elector_time_bar_set_even (ElectorTimeBar *self);

/* What messages have to expect: how many get lost or are doubled, and how long they take. On all links, or on one. */
#define ELECTOR_TYPE_QUALITY (elector_quality_get_type ())
G_DECLARE_FINAL_TYPE (ElectorQuality, elector_quality, ELECTOR, QUALITY, ElectorView)

void elector_quality_set_link (ElectorQuality *self, ElectorNodeId from, ElectorNodeId to, gboolean one_way);
void elector_quality_apply (ElectorQuality *self);
char *elector_quality_format_percent (GtkScale *scale, double value, gpointer user_data);

/* Where one can go in a run: to a time; to the previous and the next election, change or break; or on until something
 * happens. It is in a view, and activates the actions "moves.next", "moves.previous" and "moves.go-to-time" there. */
#define ELECTOR_TYPE_GO_POPOVER (elector_go_popover_get_type ())
G_DECLARE_FINAL_TYPE (ElectorGoPopover, elector_go_popover, ELECTOR, GO_POPOVER, GtkPopover)

void elector_go_popover_set_is_common (ElectorGoPopover *self);

/* What is run: the algorithm, its rule switches, the seed. A change starts the run anew, and can be undone there. */
#define ELECTOR_TYPE_SETUP_WINDOW (elector_setup_window_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSetupWindow, elector_setup_window, ELECTOR, SETUP_WINDOW, AdwPreferencesWindow)

GtkWidget *elector_setup_window_new (ElectorSimulation *simulation);

/* A button that tells how many branches there are, and opens the tree of them. What can be taken back it gives to the
 * action "win.offer-undo" (string). */
#define ELECTOR_TYPE_BRANCH_BUTTON (elector_branch_button_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBranchButton, elector_branch_button, ELECTOR, BRANCH_BUTTON, ElectorView)

/* One branch in the list of branches: its place in the tree, its name, where it departs, and what is the case in it. */
#define ELECTOR_TYPE_BRANCH_ROW (elector_branch_row_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBranchRow, elector_branch_row, ELECTOR, BRANCH_ROW, GtkListBoxRow)

/* The action "win.compare-branch" (uint) shows its branch, by its place, beside the current one. */
GtkWidget *elector_branch_row_new (ElectorSimulation *simulation, ElectorBranch *branch);
ElectorBranch *elector_branch_row_get_branch (ElectorBranchRow *self);

/* One node under the magnifier: what it holds and what of that survives a crash, what has changed, whom it believes in
 * and why, what it waits for, and what is on its way to it. */
#define ELECTOR_TYPE_INSPECTOR (elector_inspector_get_type ())
G_DECLARE_FINAL_TYPE (ElectorInspector, elector_inspector, ELECTOR, INSPECTOR, ElectorView)

void elector_inspector_set_node (ElectorInspector *self, ElectorNodeId node);

/* The page on which a run is watched: headline, stage, code, controls and log, all at one cursor. */
#define ELECTOR_TYPE_SIMULATE_PAGE (elector_simulate_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSimulatePage, elector_simulate_page, ELECTOR, SIMULATE_PAGE, ElectorView)

void elector_simulate_page_start_lesson (ElectorSimulatePage *self, ElectorLesson *lesson);
GtkWidget *elector_simulate_page_get_lesson_bar (ElectorSimulatePage *self);
void elector_simulate_page_get_seen (ElectorSimulatePage *self, ElectorTime *since, ElectorTime *until);
void elector_simulate_page_set_hall (ElectorSimulatePage *self, gboolean hall, gboolean has_controls);
