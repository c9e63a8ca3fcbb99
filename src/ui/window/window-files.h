/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a window does with files: open, open again, save runs, and the same as text through the clipboard and by
 * dropping; and the offer of what was lost. */

#pragma once

#include "session/elector-document.h"
#include "session/file-watch.h"
#include "elector-window.h"

#include <adwaita.h>

struct _ElectorFiles
{
  ElectorWindow *window; /* borrowed */
  ElectorDocument *document;
  GMenu *recent;
  char *folder;    /* where unsaved runs survive */
  GFile *lost;     /* what is offered, or NULL */
  GQueue later; /* of GFile: dropped together with one that was opened */
  GtkWidget *lesson_bar; /* borrowed */
  ElectorLesson *lesson; /* the last one that was read from a file; weak */
  ElectorFileWatch lesson_watch;
  gboolean closed;
};

void elector_files_install_actions (GtkWidgetClass *klass);
void elector_files_init (ElectorFiles *self, ElectorWindow *window, ElectorSimulation *simulation, GMenu *recent,
                         GtkWidget *lesson_bar);
void elector_files_clear (ElectorFiles *self);
char *elector_files_format_title (ElectorFiles *self);
