/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window: one simulation, and the pages on which it is watched and explained. */

#pragma once

#include "experiments/experiment.h"
#include "lessons/elector-lesson.h"
#include "run/elector-recording.h"
#include "session/elector-document.h"
#include "session/elector-editor.h"

#include <adwaita.h>

#define ELECTOR_TYPE_WINDOW (elector_window_get_type ())
G_DECLARE_FINAL_TYPE (ElectorWindow, elector_window, ELECTOR, WINDOW, AdwApplicationWindow)

void elector_window_set_accelerators (GtkApplication *application);
ElectorWindow *elector_window_new (GtkApplication *application);
void elector_window_open (ElectorWindow *self, GFile **files, int n_files);
ElectorSimulation *elector_window_get_simulation (ElectorWindow *self);
ElectorEditor *elector_window_get_editor (ElectorWindow *self);
void elector_window_visit (ElectorWindow *self, ElectorVisit *visit, ElectorRun *run);
void elector_window_show_scenario (ElectorWindow *self, ElectorScenario *scenario, ElectorTime time, gboolean plays);

/* What its files ask of it. */
typedef struct _ElectorFiles ElectorFiles;

ElectorFiles *elector_window_get_files (ElectorWindow *self);
void elector_window_show_run (ElectorWindow *self, ElectorBranches *branches, const ElectorRunSource *source,
                              gboolean is_saved_run);
void elector_window_resume_run (ElectorWindow *self, ElectorBranches *branches, const ElectorRunSource *source);
void elector_window_reach_cursor (ElectorWindow *self, ElectorTime time);
void elector_window_show_experiment (ElectorWindow *self, ElectorExperiment *experiment);
GtkWidget *elector_window_get_page (ElectorWindow *self);
GtkWidget *elector_window_show_page (ElectorWindow *self, const char *name);
void elector_window_show_lesson (ElectorWindow *self, ElectorLesson *lesson);
void elector_window_show_logs (ElectorWindow *self, ElectorRecording *recording);
void elector_window_complain (ElectorWindow *self, const GError *error);
void elector_window_tell (ElectorWindow *self, const char *text);
void elector_window_tell_for (ElectorWindow *self, const char *text, guint seconds);
void elector_window_offer (ElectorWindow *self, const char *text, const char *label, const char *action);
void elector_window_offer_for (ElectorWindow *self, const char *text, const char *label, const char *action,
                               guint seconds);
void elector_window_offer_undo (ElectorWindow *self, const char *text, const char *action);
void elector_window_offer_lost (ElectorWindow *self, const char *text);
