/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Windows to look at, and what is in them. */

#pragma once

#include "session/elector-simulation.h"
#include "ui/window/elector-window.h"

#include <adwaita.h>

void ui_fixture_init (int *argc, char ***argv);
void ui_fixture_use_language (void);
gboolean ui_fixture_matches (const char *const *patterns, const char *message);
guint ui_fixture_count_unallocated (void);
void ui_fixture_ignore_warnings (const char *const *patterns);

/* The clock of all simulations stands still, except in these three. */
void ui_fixture_play_frame (ElectorSimulation *simulation, GtkWidget *widget);
void ui_fixture_play_for (ElectorSimulation *simulation, GtkWidget *widget, guint msec);
void ui_fixture_play_to_pause (ElectorSimulation *simulation, GtkWidget *widget);

void ui_fixture_wait_until (gboolean (*condition) (gpointer), gpointer data);
void ui_fixture_wait_frame (GtkWidget *widget);
void ui_fixture_wait_outlook (ElectorSimulation *simulation, GtkWidget *widget);
void ui_fixture_wait_asleep (void);
void ui_fixture_iterate (void);

guint ui_fixture_count_threads (const char *name);
double ui_fixture_get_cpu_msec (void);

ElectorWindow *ui_fixture_open_window (void);
ElectorSimulation *ui_fixture_get_simulation (ElectorWindow *window);
void ui_fixture_open_draft (ElectorWindow *window, const char *name, const char *source);
void ui_fixture_act (gpointer widget, const char *action);
void ui_fixture_drag_handle (GtkPaned *paned, int position);
GtkWidget *ui_fixture_show (GtkWidget *child, int width, int height);
void ui_fixture_wait_mapped (GtkWidget *widget);
void ui_fixture_close (GtkWindow *window);
gpointer ui_fixture_find_window (GType type);
void ui_fixture_respond (const char *heading, const char *label);

ElectorSimulation *ui_fixture_simulate (const char *scenario, ElectorTime time);
void ui_fixture_do (ElectorSimulation *simulation, const char *fault);

GtkWidget *ui_fixture_find (GtkWidget *widget, GType type);
GtkWidget *ui_fixture_find_label (GtkWidget *widget, const char *text);
gpointer ui_fixture_get_child (gpointer widget, const char *id);
gpointer ui_fixture_find_controller (GtkWidget *widget, GType type);
gboolean ui_fixture_is_shown (GtkWidget *widget);
gboolean ui_fixture_is_filled (gpointer widget);
void ui_fixture_assert_explained (gpointer window);
void ui_fixture_assert_whole_status (GtkWidget *status);
void ui_fixture_note_told (GtkWidget *widget, char **text);

/* The control of a type in the row of Setup that has a title. */
gpointer ui_fixture_find_in_row (gpointer parent, const char *title, GType type);
