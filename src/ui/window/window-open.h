/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Opens runs, experiments and lessons in a window. Cluster logs are passed on to window-logs.h. */

#pragma once

#include "elector-window.h"
#include "ui/views/export/elector-slides-dialog.h"

void elector_files_tell_notice (ElectorFiles *self, ElectorBranches *branches);
ElectorSlidesDialog *elector_files_show_slides (ElectorFiles *self, ElectorSlides *slides, guint step);
void elector_window_open_pasted_text (ElectorWindow *window, const char *text);
void elector_files_open_all (ElectorFiles *self, GFile *const *files, guint n_files);
gboolean elector_files_open_next (ElectorFiles *self);
void elector_files_install_open_actions (GtkWidgetClass *klass);
