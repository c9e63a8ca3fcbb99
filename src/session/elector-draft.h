/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The text of an algorithm that the user edits, and where it is kept.
 *
 * Every change is autosaved in the draft folder. Saving links the draft to a file of the user's, and takes it out of
 * the folder. That file is written only when the user saves; file-link.h keeps the changes in between. When another
 * program changes the file, the draft takes its text, and changes made here are first set aside as a draft of their
 * own. */

#pragma once

#include "core/protocol.h"

#include <gio/gio.h>

/* The autosaved text is never older than this. */
#define ELECTOR_DRAFT_AUTOSAVE_MSEC 100

#define ELECTOR_TYPE_DRAFT (elector_draft_get_type ())
G_DECLARE_FINAL_TYPE (ElectorDraft, elector_draft, ELECTOR, DRAFT, GObject)

/* Signals: "reloaded" (): another program has changed or deleted the file.
 * "failed" (string): why the autosave failed, or NULL once it works again. */
ElectorDraft *elector_draft_new (const char *folder, const char *name, const char *text, const ElectorProtocol *origin,
                                 guint32 rules);
ElectorDraft *elector_draft_new_stored (const char *folder, const char *name, GError **error);
ElectorDraft *elector_draft_new_for_file (const char *folder, GFile *file, GError **error);

const char *elector_draft_get_name (ElectorDraft *self);
const char *elector_draft_get_stored_name (ElectorDraft *self);
char *elector_draft_dup_id (ElectorDraft *self);
GFile *elector_draft_get_file (ElectorDraft *self);
const char *elector_draft_get_text (ElectorDraft *self);
const char *elector_draft_get_original (ElectorDraft *self);
const ElectorProtocol *elector_draft_get_origin (ElectorDraft *self, guint32 *rules);
gboolean elector_draft_has_unsaved_changes (ElectorDraft *self);

void elector_draft_set_text (ElectorDraft *self, const char *text);
gboolean elector_draft_flush (ElectorDraft *self);
gboolean elector_draft_save (ElectorDraft *self, GFile *file, GError **error);
gboolean elector_draft_check_consent (ElectorDraft *self, GError **error);
void elector_draft_set_role (ElectorDraft *self, const char *role);
void elector_draft_check_file (ElectorDraft *self);
char *elector_draft_steal_news (ElectorDraft *self);
char *elector_draft_reset (ElectorDraft *self, GError **error);
void elector_draft_delete (ElectorDraft *self);
void elector_draft_abandon (ElectorDraft *self);
gboolean elector_draft_remove (ElectorDraft *self, GError **error);
gboolean elector_draft_restore (ElectorDraft *self, GError **error);

char *elector_draft_format_title (const char *name);
char *elector_draft_get_listing_text (const ElectorProtocol *protocol, guint32 rules);
