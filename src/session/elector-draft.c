/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-draft.h"

#include "base/encoding.h"
#include "base/text-template.h"
#include "platform/platform.h"
#include "run/elector-listing.h"
#include "script/consent.h"
#include "script/script.h"
#include "session/draft-folder.h"
#include "session/file-link.h"
#include "session/file-watch.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

struct _ElectorDraft
{
  GObject parent_instance;

  char *folder;
  char *name; /* "my-bully.py" */
  char *text;
  char *original;                /* the text that editing started from */
  const ElectorProtocol *origin; /* whose listing that is, or NULL */
  guint32 rules;

  char *role; /* or NULL */

  /* The autosaved copy: a draft in the folder, or else the hidden copy of a linked file. */
  gboolean is_permanent; /* it is kept even if the text has not changed */
  char *stored_name;     /* NULL: there is none, or it is hidden */
  char *stored_text;
  char *removed_name; /* its name in the folder of removed drafts, or NULL */
  gboolean is_removed;
  gboolean is_durable;
  gboolean has_failed;
  guint timer;

  GFile *file;               /* the linked file, or NULL */
  ElectorFileText file_text; /* without a linked file, the text that was last read */
  char *news;                /* what the user has not been told yet, or NULL */
  ElectorFileWatch watch;
};

G_DEFINE_FINAL_TYPE (ElectorDraft, elector_draft, G_TYPE_OBJECT)

static void
set_string (char **field, const char *value)
{
  char *copy = g_strdup (value);

  g_free (*field);
  *field = copy;
}

/* "my-bully.py" is "My bully". */
char *
elector_draft_format_title (const char *name)
{
  g_autofree char *words = g_strndup (name, strlen (name) - (g_str_has_suffix (name, ".py") ? strlen (".py") : 0));

  if (*g_strstrip (g_strdelimit (words, "-_", ' ')) == '\0')
    return g_strdup (name);
  return elector_text_capitalize (words);
}

/* The Python program that editing starts from, or NULL if the algorithm has none. */
char *
elector_draft_get_listing_text (const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (ElectorListing) listing = NULL;

  if (protocol->source == NULL && (protocol->listing == NULL || protocol->script != NULL))
    return NULL;
  listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, rules);
  return g_strdup (elector_listing_get_text (listing));
}

/* --- Changes by other programs --- */

static GFile *
dup_watched_file (ElectorDraft *self)
{
  if (self->file != NULL)
    return g_object_ref (self->file);
  return self->stored_name != NULL ? g_file_new_build_filename (self->folder, self->stored_name, NULL) : NULL;
}

static void
file_changed_cb (gpointer user_data)
{
  elector_draft_check_file (user_data);
}

static void
watch (ElectorDraft *self)
{
  g_autoptr (GFile) file = dup_watched_file (self);

  elector_file_watch_set (&self->watch, file, file_changed_cb, self);
}

/* Keeps a text as a draft of its own, and returns the name of that. */
static char *
set_aside (ElectorDraft *self, const char *text, GError **error)
{
  g_autofree char *wanted = g_str_has_suffix (self->name, "-backup.py")
                                ? g_strdup (self->name)
                                : elector_draft_name_add_suffix (self->name, "backup");
  char *name = elector_draft_folder_add (self->folder, wanted, text, error);

  if (name != NULL)
    elector_draft_folder_set_origin (self->folder, name, self->origin, self->rules);
  return name;
}

static void
set_news (ElectorDraft *self, char *news)
{
  g_free (self->news);
  self->news = news;
}

/* The text in the editor is now the only one, so it must be autosaved. */
static void
note_loss (ElectorDraft *self, const GError *error)
{
  self->is_permanent = TRUE;
  set_news (self, elector_file_describe_loss (self->file, error));
  elector_draft_set_text (self, self->text);
}

/* Takes the text that another program has written, after setting aside the changes that were made here. */
static gboolean
take_text (ElectorDraft *self, const char *text, gboolean has_changes, GError **error)
{
  if (has_changes && !g_str_equal (self->text, text))
    {
      g_autofree char *backup = set_aside (self, self->text, error);
      g_autofree char *title = backup != NULL ? elector_draft_format_title (backup) : NULL;

      if (backup == NULL)
        return FALSE;
      /* Translators: a file name, and the name of an algorithm */
      set_news (self, g_strdup_printf (_ ("“%s” was changed by another program. Your version is kept as “%s”."),
                                       self->name, title));
    }
  elector_file_text_set (&self->file_text, text);
  set_string (&self->stored_text, self->file == NULL ? text : NULL);
  elector_draft_set_text (self, text);
  return TRUE;
}

static gboolean
differs_from_file (ElectorDraft *self)
{
  return !elector_file_text_is_intact (&self->file_text) || !g_str_equal (self->text, self->file_text.saved);
}

/* Takes the text of the file if another program has changed it, and notices if a linked file is gone. */
void
elector_draft_check_file (ElectorDraft *self)
{
  g_autoptr (GFile) file = dup_watched_file (self);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;
  gboolean has_changes = differs_from_file (self);
  gboolean has_news = FALSE;
  gboolean is_restored = FALSE;

  if (file == NULL)
    return;
  if (self->file != NULL)
    {
      text = elector_draft_read_file (file, ELECTOR_DRAFT_SIZE_MAX, &error);
      has_news = elector_file_text_update (&self->file_text, text);
    }
  else
    {
      text = elector_draft_read_copy (file, NULL);
      has_news = text != NULL && g_strcmp0 (text, self->stored_text) != 0;
    }
  if (!has_news)
    return;
  is_restored = self->file != NULL && elector_file_text_is_intact (&self->file_text);
  if (text == NULL)
    note_loss (self, error);
  else if (!is_restored && !take_text (self, text, has_changes, &error))
    {
      g_signal_emit_by_name (self, "failed", error->message);
      return;
    }
  g_signal_emit_by_name (self, "reloaded");
}

/* What the user should be told about the file, or NULL. It is returned once. */
char *
elector_draft_steal_news (ElectorDraft *self)
{
  return g_steal_pointer (&self->news);
}

/* --- Autosave --- */

/* Deletes the autosaved copy. The next change makes a new one. */
void
elector_draft_delete (ElectorDraft *self)
{
  g_autoptr (GFile) file = NULL;
  g_autofree char *found = NULL;

  g_clear_handle_id (&self->timer, g_source_remove);
  self->is_permanent = FALSE;
  elector_file_text_set (&self->file_text, self->text);
  if (self->stored_name == NULL)
    return;
  file = g_file_new_build_filename (self->folder, self->stored_name, NULL);
  found = elector_draft_read_copy (file, NULL);
  /* Another program may have edited the copy, and the monitor may not have reported that yet. */
  if (g_strcmp0 (found, self->stored_text) == 0)
    g_file_delete (file, NULL, NULL);
  g_clear_pointer (&self->stored_name, g_free);
  g_clear_pointer (&self->stored_text, g_free);
}

static gboolean
add_copy (ElectorDraft *self, GError **error)
{
  self->stored_name = elector_draft_folder_add (self->folder, self->name, self->text, error);
  if (self->stored_name == NULL)
    return FALSE;
  elector_draft_folder_set_origin (self->folder, self->stored_name, self->origin, self->rules);
  self->is_permanent = TRUE;
  set_string (&self->name, self->stored_name);
  watch (self);
  return TRUE;
}

/* A file that was only looked at is not remembered. */
static gboolean
write_link (ElectorDraft *self, gboolean durable, GError **error)
{
  self->is_permanent |= !g_str_equal (self->text, self->file_text.saved);
  if (!self->is_permanent || (g_strcmp0 (self->text, self->stored_text) == 0 && (self->is_durable || !durable)))
    return TRUE;
  if (!elector_file_link_write (self->folder, self->file, self->text, self->file_text.saved, self->role, durable,
                                error))
    return FALSE;
  g_clear_pointer (&self->role, g_free); /* The link has it now, until another file takes it. */
  set_string (&self->stored_text, self->text);
  self->is_durable = durable;
  return TRUE;
}

static gboolean
write_copy (ElectorDraft *self, gboolean durable, GError **error)
{
  if (self->is_removed)
    return TRUE;
  if (self->file != NULL)
    return write_link (self, durable, error);
  if (!self->is_permanent && g_str_equal (self->text, self->file_text.saved))
    {
      elector_draft_delete (self);
      return TRUE;
    }
  if (self->stored_name == NULL)
    {
      if (!add_copy (self, error))
        return FALSE;
      set_string (&self->stored_text, self->text);
      self->is_durable = FALSE;
    }
  if (g_strcmp0 (self->text, self->stored_text) == 0 && (self->is_durable || !durable))
    return TRUE;
  if (!elector_draft_folder_write (self->folder, self->stored_name, self->text, durable, error))
    return FALSE;
  set_string (&self->stored_text, self->text);
  self->is_durable = durable;
  return TRUE;
}

static gboolean
autosave (ElectorDraft *self, gboolean durable)
{
  g_autoptr (GError) error = NULL;
  gboolean had_failed = self->has_failed;

  if (self->file == NULL)
    elector_draft_check_file (self); /* The monitor may not have reported a change yet. */
  g_clear_handle_id (&self->timer, g_source_remove);
  self->has_failed = !write_copy (self, durable, &error);
  if (self->has_failed || had_failed)
    g_signal_emit_by_name (self, "failed", error != NULL ? error->message : NULL);
  return !self->has_failed;
}

static void
autosave_cb (gpointer user_data)
{
  ElectorDraft *self = user_data;

  self->timer = 0;
  autosave (self, FALSE);
}

void
elector_draft_set_text (ElectorDraft *self, const char *text)
{
  set_string (&self->text, text);
  if (self->timer == 0)
    self->timer = g_timeout_add_once (ELECTOR_DRAFT_AUTOSAVE_MSEC, autosave_cb, self);
}

/* Autosaves at once, and waits for the disk. Returns whether the text is safe. */
gboolean
elector_draft_flush (ElectorDraft *self)
{
  return autosave (self, TRUE) || (self->file != NULL && !elector_draft_has_unsaved_changes (self));
}

/* --- The user's own files --- */

/* Keeps what another program has written to the linked file, unless the draft has loaded that text. */
static gboolean
keep_unloaded_text (ElectorDraft *self, GError **error)
{
  g_autofree char *text = elector_draft_read_file (self->file, ELECTOR_DRAFT_SIZE_MAX, NULL);
  g_autofree char *backup = NULL;
  g_autofree char *title = NULL;

  /* What cannot be read cannot become a draft. */
  if (text == NULL)
    return elector_file_back_up (self->file, &self->news, error);
  if (g_str_equal (text, self->text) || g_str_equal (text, self->file_text.saved))
    return TRUE;
  backup = set_aside (self, text, error);
  if (backup == NULL)
    return FALSE;
  title = elector_draft_format_title (backup);
  set_news (self, elector_file_describe_backup (self->name, title));
  return TRUE;
}

/* Keeps the unsaved changes of the algorithm that was linked to a file so far. */
static gboolean
keep_earlier_changes (ElectorDraft *self, GFile *file, GError **error)
{
  g_auto (ElectorFileLink) link = { 0 };
  g_autofree char *backup = NULL;

  if (!elector_file_link_read (&link, self->folder, file) || elector_file_link_was_saved (&link, link.text)
      || g_str_equal (link.text, self->text))
    return TRUE;
  backup = set_aside (self, link.text, error);
  return backup != NULL;
}

/* The linked file takes over the role of the previous one. */
static void
inherit_role (ElectorDraft *self, GFile *previous)
{
  g_auto (ElectorFileLink) link = { 0 };

  if (self->role == NULL && previous != NULL && elector_file_link_read (&link, self->folder, previous))
    self->role = g_steal_pointer (&link.role);
}

/* Takes the draft or the file that was the algorithm so far off the list. The draft may be the new file itself. */
static void
drop_previous (ElectorDraft *self, GFile *previous, const char *stored_name)
{
  g_autofree char *removed = elector_draft_folder_get_removed (self->folder);
  g_autofree char *moved = NULL;
  g_autofree char *returned = NULL;

  if (previous != NULL)
    elector_file_link_remove (self->folder, previous, NULL);
  if (stored_name != NULL)
    moved = elector_draft_folder_move (self->folder, stored_name, removed, stored_name, NULL);
  /* Unlike writing the text again, moving the file back needs no room on the disk. */
  if (moved != NULL && !g_file_query_exists (self->file, NULL))
    returned = elector_draft_folder_move (removed, moved, self->folder, stored_name, NULL);
}

static void
link_file (ElectorDraft *self, GFile *file)
{
  g_autofree char *base = g_file_get_basename (file);

  g_set_object (&self->file, file);
  g_free (self->name);
  self->name = g_filename_display_name (base);
  watch (self);
}

/* Writes the text to a file, which is the algorithm from then on. */
gboolean
elector_draft_save (ElectorDraft *self, GFile *file, GError **error)
{
  gboolean is_own = self->file != NULL && g_file_equal (file, self->file);
  g_autoptr (GFile) previous = self->file != NULL && !is_own ? g_object_ref (self->file) : NULL;
  g_autofree char *uri = g_file_get_uri (file);
  g_autofree char *stored_name = NULL;
  g_autofree char *path = g_file_get_parse_name (file);
  g_autoptr (GBytes) bytes = elector_encode_python (self->text, path, error);
  gboolean is_kept = FALSE;

  if (bytes == NULL)
    return FALSE;
  is_kept = is_own ? keep_unloaded_text (self, error) : keep_earlier_changes (self, file, error);
  if (!is_kept
      || !elector_platform_replace_contents (file, g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes), error))
    return FALSE;
  elector_consent_give (self->text);
  stored_name = g_steal_pointer (&self->stored_name);
  inherit_role (self, previous);
  if (self->role == NULL && stored_name != NULL)
    self->role = g_strdup (stored_name);
  link_file (self, file);
  elector_file_text_set (&self->file_text, self->text);
  g_clear_pointer (&self->stored_text, g_free);
  self->is_permanent = TRUE;
  if (!is_own)
    elector_draft_folder_set_origin (self->folder, uri, self->origin, self->rules);
  if (self->has_failed ? write_copy (self, TRUE, NULL) : autosave (self, TRUE))
    drop_previous (self, previous, stored_name);
  return TRUE;
}

/* Whether the text of the linked file may run. What is in the draft folder is the user's own code. */
gboolean
elector_draft_check_consent (ElectorDraft *self, GError **error)
{
  g_autofree char *path = self->file != NULL ? g_file_get_parse_name (self->file) : NULL;

  return path == NULL || elector_consent_check (path, self->file_text.saved, error);
}

/* Makes the linked file stand for the draft called role, as if that had been saved as this file. */
void
elector_draft_set_role (ElectorDraft *self, const char *role)
{
  g_return_if_fail (self->file != NULL);

  set_string (&self->role, role);
  self->is_permanent = TRUE;
  g_clear_pointer (&self->stored_text, g_free);
  autosave (self, TRUE);
}

/* Goes back to the text of the linked file, or else to the original. Returns the name of the draft that keeps the
 * replaced text. */
char *
elector_draft_reset (ElectorDraft *self, GError **error)
{
  char *backup = set_aside (self, self->text, error);

  if (backup != NULL)
    elector_draft_set_text (self, elector_draft_get_original (self));
  return backup;
}

/* --- Removing --- */

/* Stops all writing and watching, because another draft has taken over the linked file. */
void
elector_draft_abandon (ElectorDraft *self)
{
  g_clear_handle_id (&self->timer, g_source_remove);
  self->is_removed = TRUE;
  elector_file_watch_clear (&self->watch);
}

/* Moves the autosaved copy to the folder of removed drafts. A linked file is left alone. */
gboolean
elector_draft_remove (ElectorDraft *self, GError **error)
{
  g_autofree char *removed = elector_draft_folder_get_removed (self->folder);

  g_clear_handle_id (&self->timer, g_source_remove);
  if (!write_copy (self, FALSE, error))
    return FALSE;
  inherit_role (self, self->file);
  if (self->file != NULL && !elector_file_link_remove (self->folder, self->file, error))
    return FALSE;
  if (self->stored_name != NULL)
    {
      self->removed_name =
          elector_draft_folder_move (self->folder, self->stored_name, removed, self->stored_name, error);
      if (self->removed_name == NULL)
        return FALSE;
    }
  g_clear_pointer (&self->stored_name, g_free);
  g_clear_pointer (&self->stored_text, g_free);
  elector_draft_abandon (self);
  return TRUE;
}

gboolean
elector_draft_restore (ElectorDraft *self, GError **error)
{
  g_autofree char *removed = elector_draft_folder_get_removed (self->folder);
  g_autofree char *name = g_steal_pointer (&self->removed_name), *path = NULL;

  self->is_removed = FALSE;
  watch (self);
  if (!write_copy (self, TRUE, error))
    return FALSE;
  if (name != NULL)
    {
      path = g_build_filename (removed, name, NULL);
      g_unlink (path);
    }
  return TRUE;
}

/* --- The object --- */

static void
elector_draft_finalize (GObject *object)
{
  ElectorDraft *self = ELECTOR_DRAFT (object);

  if (self->timer != 0)
    write_copy (self, TRUE, NULL);
  g_clear_handle_id (&self->timer, g_source_remove);
  elector_file_watch_clear (&self->watch);
  g_clear_object (&self->file);
  g_free (self->folder);
  g_free (self->name);
  g_free (self->text);
  g_free (self->original);
  g_free (self->stored_name);
  g_free (self->stored_text);
  g_free (self->removed_name);
  elector_file_text_clear (&self->file_text);
  g_free (self->role);
  g_free (self->news);
  G_OBJECT_CLASS (elector_draft_parent_class)->finalize (object);
}

static void
elector_draft_class_init (ElectorDraftClass *klass)
{
  GType type = G_TYPE_FROM_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_draft_finalize;
  g_signal_new ("reloaded", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("failed", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
}

static void
elector_draft_init (ElectorDraft *self)
{
}

static ElectorDraft *
create (const char *folder, const char *name, const char *text)
{
  ElectorDraft *self = g_object_new (ELECTOR_TYPE_DRAFT, NULL);

  self->folder = g_strdup (folder);
  self->name = g_strdup (name);
  self->text = g_strdup (text);
  self->original = g_strdup (text);
  elector_file_text_set (&self->file_text, text);
  return self;
}

/* key is the name in the folder, or the URI of the linked file. */
static void
load_origin (ElectorDraft *self, const char *key)
{
  g_autofree char *listing = NULL;

  self->origin = elector_draft_folder_get_origin (self->folder, key, &self->rules);
  listing = self->origin != NULL ? elector_draft_get_listing_text (self->origin, self->rules) : NULL;
  if (listing != NULL)
    set_string (&self->original, listing);
}

/* A new draft. It gets a numbered name if name is taken. origin, which may be NULL, is the algorithm whose listing the
 * text is. If the folder cannot be written, the next autosave reports that. */
ElectorDraft *
elector_draft_new (const char *folder, const char *name, const char *text, const ElectorProtocol *origin, guint32 rules)
{
  ElectorDraft *self = create (folder, name, text);

  self->origin = origin;
  self->rules = rules;
  self->is_permanent = TRUE;
  write_copy (self, FALSE, NULL);
  return self;
}

/* A draft that is in the folder already. */
ElectorDraft *
elector_draft_new_stored (const char *folder, const char *name, GError **error)
{
  g_autoptr (GFile) file = g_file_new_build_filename (folder, name, NULL);
  g_autofree char *text = elector_draft_read_copy (file, error);
  ElectorDraft *self;

  if (text == NULL)
    return NULL;
  self = create (folder, name, text);
  self->is_permanent = self->is_durable = TRUE;
  self->stored_name = g_strdup (name);
  self->stored_text = g_strdup (text);
  load_origin (self, name);
  watch (self);
  return self;
}

/* Continues with the text of the last session, unless the file has changed since then. */
static gboolean
resume (ElectorDraft *self, const ElectorFileLink *link, const char *text, GError **error)
{
  if (!elector_file_link_was_saved (link, text))
    return take_text (self, text, !elector_file_link_was_saved (link, link->text), error);
  elector_file_text_set (&self->file_text, text);
  if (!g_str_equal (text, link->text))
    set_news (self, g_strdup_printf (_ ("Your unsaved changes to “%s” were restored."), self->name));
  return TRUE;
}

/* A file of the user's. One that the folder knows opens even if it is gone. */
ElectorDraft *
elector_draft_new_for_file (const char *folder, GFile *file, GError **error)
{
  g_auto (ElectorFileLink) link = { 0 };
  gboolean is_known = elector_file_link_read (&link, folder, file);
  g_autoptr (GError) failure = NULL;
  g_autofree char *text =
      elector_draft_read_file (file, is_known ? ELECTOR_DRAFT_SIZE_MAX : ELECTOR_SCRIPT_SIZE_MAX, &failure);
  g_autofree char *uri = g_file_get_uri (file);
  g_autoptr (ElectorDraft) self = NULL;

  if (text == NULL && !is_known)
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return NULL;
    }
  self = create (folder, "", is_known ? link.text : text);
  link_file (self, file);
  if (!is_known)
    return g_steal_pointer (&self);
  self->is_permanent = TRUE;
  load_origin (self, uri);
  if (text == NULL)
    {
      elector_file_text_update (&self->file_text, NULL);
      note_loss (self, failure);
    }
  else if (!resume (self, &link, text, error))
    return NULL;
  return g_steal_pointer (&self);
}

const char *
elector_draft_get_name (ElectorDraft *self)
{
  return self->name;
}

/* The name of the autosaved copy in the folder, or NULL. */
const char *
elector_draft_get_stored_name (ElectorDraft *self)
{
  return self->stored_name;
}

/* Returns what identifies the draft in a later session: the URI of the linked file, or the id of the autosaved copy.
 * Returns NULL if there is neither. */
char *
elector_draft_dup_id (ElectorDraft *self)
{
  if (self->file != NULL)
    return g_file_get_uri (self->file);
  return self->stored_name != NULL ? elector_draft_folder_ensure_id (self->folder, self->stored_name) : NULL;
}

/* The linked file, or NULL. Borrowed. */
GFile *
elector_draft_get_file (ElectorDraft *self)
{
  return self->file;
}

const char *
elector_draft_get_text (ElectorDraft *self)
{
  return self->text;
}

/* The text that changes are compared with: the listing that the draft started from, or else the linked file, or else
 * the text that the draft had when it was opened. */
const char *
elector_draft_get_original (ElectorDraft *self)
{
  return self->origin == NULL && self->file != NULL ? self->file_text.saved : self->original;
}

/* The algorithm whose listing the draft started from, or NULL. rules may be NULL. */
const ElectorProtocol *
elector_draft_get_origin (ElectorDraft *self, guint32 *rules)
{
  if (rules != NULL)
    *rules = self->rules;
  return self->origin;
}

/* Whether the linked file lacks the text. */
gboolean
elector_draft_has_unsaved_changes (ElectorDraft *self)
{
  return self->file != NULL && differs_from_file (self);
}
