/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What elector-editor.c, which runs the text, shares with the files that manage drafts and open algorithms. */

#pragma once

#include "session/elector-editor.h"
#include "session/rerun.h"

struct _ElectorEditor
{
  GObject parent_instance;

  ElectorSimulation *simulation;
  char *folder;
  GPtrArray *shipped;   /* borrowed: the protocols that were registered before the first editor was made */
  GPtrArray *drafts;    /* of ElectorDraft: all that were opened */
  GHashTable *versions; /* from each protocol that was made of a draft to its ElectorDraftVersion */
  ElectorDraft *draft;  /* borrowed from drafts; NULL while a listing is shown */

  const ElectorProtocol *running;  /* what is on the stage */
  guint32 rules;                   /* its options */
  const ElectorProtocol *baseline; /* what the time bar compares the draft with, or NULL */
  guint32 baseline_rules;
  ElectorTime same_until; /* before this time the run is known not to differ from the baseline's */
  gboolean is_applying;   /* the editor itself is changing the simulation */

  ElectorRerun *inputs; /* of the last replay, as long as the user has not changed the run */

  /* The last replay has made the scenario replayed from settings. The next one starts from settings again, so a version
   * that lacks a parameter does not lose the parameter's value. */
  ElectorScenario *settings;
  ElectorScenario *replayed;

  ElectorContext *context; /* the simulation's, when the editor last followed it */
  ElectorRerun *left;      /* see elector_editor_get_left_run() */

  guint replay_timer;
  GCancellable *job; /* or NULL */
  gboolean is_loading_command;
  gint64 edited_at;
  ElectorScriptProblem problem; /* text is NULL if there is none */
  guint problem_timer;          /* runs while the problem is not reported yet */

  /* What can be undone. */
  ElectorDraft *reverted;
  char *reverted_text;
  GPtrArray *removed;     /* of ElectorDraft, the newest last */
  guint removed_revision; /* of the branches, if the removal has replaced the run; otherwise 0 */
};

typedef struct
{
  ElectorDraft *draft; /* owned */
  char *text;
} ElectorDraftVersion;

void elector_editor_show_draft (ElectorEditor *self, ElectorDraft *draft);
ElectorScenario *elector_editor_make_start (ElectorEditor *self, const ElectorProtocol *protocol,
                                            ElectorContext *context);
void elector_editor_start (ElectorEditor *self, const ElectorProtocol *protocol, ElectorContext *context);
void elector_editor_leave_draft (ElectorEditor *self);
gboolean elector_editor_restore_draft (ElectorEditor *self, gpointer draft, GError **error);
void elector_editor_load (ElectorEditor *self);
void elector_editor_return_to (ElectorEditor *self, const ElectorProtocol *protocol, guint32 rules);
ElectorDraft *elector_editor_begin_draft (ElectorEditor *self);
