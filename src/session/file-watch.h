/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What happens when another program changes or deletes an open file. Python files and runs follow the same rules:
 *
 * - A changed file is loaded again, after the user's unsaved changes have been set aside.
 * - If the file is gone or cannot be read, what is open counts as unsaved, and so it is autosaved.
 * - Save keeps a copy of any text in the file that was not loaded. */

#pragma once

#include <gio/gio.h>

/* Reports that a file has been saved or deleted. A watch that is all zeros watches nothing. */
typedef struct
{
  GFile *file; /* or NULL */
  GSourceOnceFunc changed;
  gpointer user_data;
  GFileMonitor *monitor;
  guint deleted_timer;
} ElectorFileWatch;

/* Replaces what is watched. file may be NULL. */
void elector_file_watch_set (ElectorFileWatch *self, GFile *file, GSourceOnceFunc changed, gpointer user_data);
void elector_file_watch_clear (ElectorFileWatch *self);

/* What the owner of a file knows about its text. */
typedef struct
{
  char *saved; /* what the owner last loaded or saved */
  char *found; /* what the file had when the owner last looked; NULL if it was gone or could not be read */
} ElectorFileText;

void elector_file_text_set (ElectorFileText *self, const char *text);
void elector_file_text_clear (ElectorFileText *self);

/* Notes what the file has now, which may be NULL. Returns whether that is news. */
gboolean elector_file_text_update (ElectorFileText *self, const char *found);

/* Whether the file still has the text that the owner last loaded or saved. */
gboolean elector_file_text_is_intact (const ElectorFileText *self);

/* Copies "talk.elector" to "talk-backup.elector" beside it, or to a numbered name if that is taken. Sets news to a
 * message for the user, unless there is no file to copy. */
gboolean elector_file_back_up (GFile *file, char **news, GError **error);

/* Messages for the user. error says why the file could not be loaded. */
char *elector_file_dup_display_name (GFile *file);
char *elector_file_describe_loss (GFile *file, const GError *error);
char *elector_file_describe_backup (const char *name, const char *backup);
