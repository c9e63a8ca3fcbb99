/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Exports a lesson or the whole course in the background. Closing the dialog cancels that. */

#pragma once

#include "lessons/elector-lesson.h"

#include <adwaita.h>

#define ELECTOR_TYPE_LESSON_EXPORT_DIALOG (elector_lesson_export_dialog_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLessonExportDialog, elector_lesson_export_dialog, ELECTOR, LESSON_EXPORT_DIALOG, AdwWindow)

/* If lesson is NULL, it offers only the course. The result is borrowed. */
ElectorLessonExportDialog *elector_lesson_export_dialog_present (GtkWindow *parent, ElectorLesson *lesson);

/* Starts the export, as choosing a file does. For the course, target is a folder. */
void elector_lesson_export_dialog_save (ElectorLessonExportDialog *self, GFile *target);
