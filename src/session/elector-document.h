/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The user's run as something that can be saved: which file it is, whether that is up to date, and its autosave. The
 * object follows the simulation from one document to the next, and ignores visits. An autosave is locked as long as its
 * program lives; a file that nobody locks was lost, and is offered at the next start. */

#pragma once

#include "session/elector-simulation.h"

/* What was done is never older than this in the file that survives. */
#define ELECTOR_DOCUMENT_DELAY_MSEC 1000

#define ELECTOR_TYPE_DOCUMENT (elector_document_get_type ())
G_DECLARE_FINAL_TYPE (ElectorDocument, elector_document, ELECTOR, DOCUMENT, GObject)

typedef struct
{
  char *path;
  char *title;
  gint64 time; /* when the user left the run, in microseconds since 1970 */
} ElectorRecentRun;

/* Where a run was read from. Each field may be NULL. A run without a file is unsaved work. */
typedef struct
{
  GFile *file;
  const char *text;        /* of the file */
  const char *name;        /* of a run without a file */
  const char *recent_path; /* of its copy for Open Recent */
} ElectorRunSource;

/* Signals:
 * "changed" (): the name, or whether the run is saved, may have changed.
 * "replaced" (): a new document has replaced a run that was worth saving.
 * "recent-changed" (): the list of unsaved runs may have changed.
 * "notice" (string): something about the run's file that the user should know.
 * "reloaded" (ElectorBranches, time, string): another program has changed the file, which was opened again. The time is
 *   that of the file's cursor, and the string tells the user.
 * "failed" (string): a copy could not be written, and why; and with NULL, that it can be again. */
ElectorDocument *elector_document_new (ElectorSimulation *simulation, const char *folder);
void elector_document_set_text (ElectorDocument *self, char *text);
GFile *elector_document_get_file (ElectorDocument *self);
gboolean elector_document_get_modified (ElectorDocument *self);

gboolean elector_document_is_worth_saving (ElectorDocument *self);
gboolean elector_document_is_simulated (ElectorDocument *self);
char *elector_document_dup_name (ElectorDocument *self);
char *elector_document_suggest_name (ElectorDocument *self);
char *elector_document_format (ElectorDocument *self);

void elector_document_open (ElectorDocument *self, ElectorBranches *branches, const ElectorRunSource *source);
gboolean elector_document_flush (ElectorDocument *self);
gboolean elector_document_has_unsafe_earlier_run (ElectorDocument *self);
GFile *elector_document_find_missing_file (ElectorDocument *self);
gboolean elector_document_save (ElectorDocument *self, GFile *file, GError **error);
void elector_document_close (ElectorDocument *self);

char *elector_document_get_standard_folder (void);
GFile *elector_document_find_lost (const char *folder);
char *elector_document_read_name (GFile *autosave);
char *elector_document_read_draft_id (GFile *autosave);
void elector_document_take_over (ElectorDocument *self, GFile *lost);
void elector_document_discard (GFile *lost);

GArray *elector_document_list_recent (ElectorDocument *self);
GArray *elector_recent_runs_list (const char *folder, const char *except);
char *elector_recent_runs_add (const char *folder, const char *title, const char *text, GError **error);
void elector_recent_runs_prune (const char *folder, const char *except);
