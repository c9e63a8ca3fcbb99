/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What elector-editor.c, which runs the text, shares with elector-editor-drafts.c, which manages the drafts. */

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
  guint32 required_rules;          /* the options that every draft runs with */
  const ElectorProtocol *baseline; /* what the time bar compares the draft with, or NULL */
  guint32 baseline_rules;
  ElectorTime same_until; /* before this time the run is known not to differ from the baseline's */
  gboolean is_opening;    /* the first version that works starts the run anew */
  gboolean drops_faults;  /* that run is the default scenario */
  gboolean is_applying;   /* the editor itself is changing the simulation */

  /* The inputs of the last replay, as long as the user has not changed the run. A version that lacks a timer or a
   * parameter then does not lose the interventions and settings that name it. */
  ElectorRerun *inputs;

  GArray *left_actions; /* see elector_editor_get_left_actions() */
  guint n_left_nodes;

  guint replay_timer;
  GCancellable *job; /* or NULL */
  gboolean is_loading_command;
  gint64 edited_at;
  ElectorScriptProblem problem; /* text is NULL if there is none */
  guint problem_timer;          /* runs while the problem is not reported yet */

  /* What can be undone. */
  ElectorDraft *reverted;
  char *reverted_text;
  ElectorDraft *removed;
  gboolean was_removed_current;
};

typedef struct
{
  ElectorDraft *draft; /* owned */
  char *text;
} ElectorDraftVersion;

void elector_editor_show_draft (ElectorEditor *self, ElectorDraft *draft, gboolean restarts);
void elector_editor_leave_draft (ElectorEditor *self);
void elector_editor_load (ElectorEditor *self);
void elector_editor_return_to (ElectorEditor *self, const ElectorProtocol *protocol, guint32 rules);
ElectorDraft *elector_editor_begin_draft (ElectorEditor *self);
