/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Make Slides and Edit Slides. The dialog stays open until its changes are saved or knowingly discarded. */

#pragma once

#include "export/slides.h"

#include <adwaita.h>

#define ELECTOR_TYPE_SLIDES_DIALOG (elector_slides_dialog_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSlidesDialog, elector_slides_dialog, ELECTOR, SLIDES_DIALOG, AdwWindow)

/* Takes slides over, and selects a step, which counts from 0. A draft of the changes is kept in folder. The
 * result is borrowed.
 *
 * Signal "saved" (GFile, guint step): the lesson is to be shown at that step. */
ElectorSlidesDialog *elector_slides_dialog_present (GtkWindow *parent, ElectorSlides *slides, guint step,
                                                    const char *folder);

/* Its slides were read from lost, a draft that was left behind. The dialog continues in that file. */
void elector_slides_dialog_rescue (ElectorSlidesDialog *self, GFile *lost);

/* Saves, as choosing a file does. */
void elector_slides_dialog_save (ElectorSlidesDialog *self, GFile *target);
