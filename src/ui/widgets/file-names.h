/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names of the files that the window writes, and the rule for replacing a file.
 *
 * A file chooser asks before it returns an existing file, but it knows only the name that the user has typed. Every
 * writer therefore gets its target from here, where the name is completed first, and never changes that target. */

#pragma once

#include "compat.h"

#define ELECTOR_FILE_SUFFIX ".elector"

GtkFileFilter *elector_files_make_filter (void);
char *elector_files_tell_apart (const char *path, const GPtrArray *namesakes);

/* Both call back exactly once: with a target that is new or that the user has agreed to replace, or else with NULL. */
void elector_files_choose_target (GtkWindow *parent, const char *title, const char *suggested_name, const char *suffix,
                                  GtkFileFilter *filter, ElectorFileChosen callback, gpointer user_data);
void elector_files_choose_subfolder (GtkWindow *parent, const char *title, const char *name, ElectorFileChosen callback,
                                     gpointer user_data);
