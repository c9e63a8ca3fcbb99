/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Keeps a simulation running the algorithm that the user chooses and edits.
 *
 * The editor shows either the listing of the algorithm on the stage, or a draft. The first change to a listing makes a
 * draft of it. Shortly after each change the text is loaded in a worker thread, and the run is repeated with it up to
 * the cursor. While the text does not work, the last version that did stays on the stage. The simulation's context
 * decides which draft is shown. Choosing a draft is a step of Undo, but a new version of its text is not.
 *
 * Versions that were on the stage are put to sleep but never freed, because runs anywhere may still refer to them. */

#pragma once

#include "script/script.h"
#include "session/elector-draft.h"
#include "session/elector-simulation.h"

/* The time from the last key to the replay, and to the report of a problem. */
#define ELECTOR_EDITOR_REPLAY_MSEC 150
#define ELECTOR_EDITOR_PROBLEM_MSEC 1000

#define ELECTOR_TYPE_EDITOR (elector_editor_get_type ())
G_DECLARE_FINAL_TYPE (ElectorEditor, elector_editor, ELECTOR, EDITOR, GObject)

/* Signals:
 * "replaced" (): the text is another one, and elector_editor_set_text() is not the reason.
 * "edited" (): elector_editor_set_text() has changed the text.
 * "changed" (): anything else that the getters return may have changed.
 * "restarted" (): another algorithm has started, and can repeat the faults of the run that it has replaced.
 * "notice" (string): something that the user should know.
 * "failed" (string): an error that is not about the program's text, or NULL when it is over. */
ElectorEditor *elector_editor_new (ElectorSimulation *simulation, const char *folder);
ElectorSimulation *elector_editor_get_simulation (ElectorEditor *self);

/* What is shown. */
ElectorDraft *elector_editor_get_draft (ElectorEditor *self);
gboolean elector_editor_shows_solution (ElectorEditor *self);
char *elector_editor_dup_text (ElectorEditor *self);
char *elector_editor_dup_title (ElectorEditor *self);
gboolean elector_editor_is_running_text (ElectorEditor *self);
gboolean elector_editor_is_running_draft (ElectorEditor *self);
gboolean elector_editor_has_no_effect (ElectorEditor *self);
gboolean elector_editor_is_busy (ElectorEditor *self);
const ElectorScriptProblem *elector_editor_get_problem (ElectorEditor *self);
const ElectorScriptProblem *elector_editor_report_problem (ElectorEditor *self);

/* Editing. */
void elector_editor_set_text (ElectorEditor *self, const char *text);
gboolean elector_editor_can_revert (ElectorEditor *self);
char *elector_editor_revert (ElectorEditor *self, GError **error);
void elector_editor_undo_revert (ElectorEditor *self);
gboolean elector_editor_save (ElectorEditor *self, GFile *file, GError **error);
gboolean elector_editor_save_draft (ElectorEditor *self, ElectorDraft *draft, GFile *file, GError **error);
ElectorDraft *elector_editor_find_unsaved (ElectorEditor *self);
ElectorDraft *elector_editor_flush (ElectorEditor *self);

/* Choosing. A key identifies a draft: it is the name in the draft folder, or the URI of a linked file. */
typedef struct
{
  char *key;
  char *title;
  char *location; /* for people */
  gboolean is_current;
  gboolean is_linked; /* to a file of the user's */
} ElectorDraftEntry;

GPtrArray *elector_editor_list_protocols (ElectorEditor *self);
GArray *elector_editor_list_drafts (ElectorEditor *self);
ElectorRerun *elector_editor_get_left_run (ElectorEditor *self);
void elector_editor_choose (ElectorEditor *self, const ElectorProtocol *protocol);
gboolean elector_editor_choose_product (ElectorEditor *self, const ElectorSystemPreset *preset, GError **error);
gboolean elector_editor_open (ElectorEditor *self, const char *key, GError **error);
gboolean elector_editor_open_file (ElectorEditor *self, GFile *file, GError **error);
gboolean elector_editor_open_named (ElectorEditor *self, const char *name, const char *text, guint32 rules,
                                    GError **error);
char *elector_editor_find_work (ElectorEditor *self, const char *name, const char *text);
void elector_editor_reconnect (ElectorEditor *self, const char *draft_id);
void elector_editor_open_new (ElectorEditor *self, const char *name, const char *text);
void elector_editor_run_command (ElectorEditor *self, const char *command, const char *folder);
char *elector_editor_remove (ElectorEditor *self, const char *key, GError **error);
gboolean elector_editor_undo_remove (ElectorEditor *self, GError **error);
