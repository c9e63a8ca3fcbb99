/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Which drafts there are: creating, opening, saving, reverting and removing them. */

#include "session/elector-editor-private.h"

#include "platform/platform.h"
#include "protocols/registry.h"
#include "script/consent.h"
#include "session/draft-folder.h"
#include "session/file-link.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static void
tell_news (ElectorEditor *self, ElectorDraft *draft)
{
  g_autofree char *news = elector_draft_steal_news (draft);

  if (news != NULL)
    g_signal_emit_by_name (self, "notice", news);
}

/* Consent to an open file covers the changes that the user makes to it in another editor. */
static void
reloaded_cb (ElectorEditor *self, ElectorDraft *draft)
{
  elector_consent_give (elector_draft_get_text (draft));
  tell_news (self, draft);
  if (draft == self->draft)
    elector_editor_show_draft (self, draft);
}

static void
failed_cb (ElectorEditor *self, const char *message, ElectorDraft *draft)
{
  g_autofree char *title = elector_draft_format_title (elector_draft_get_name (draft));
  /* Translators: the name of an algorithm, and an error message */
  g_autofree char *text = g_strdup_printf (_ ("“%s” could not be autosaved. Use Save As to keep it. %s"), title,
                                           message != NULL ? message : "");

  g_signal_emit_by_name (self, "failed", message != NULL ? text : NULL);
}

/* Takes over a draft, which may be NULL, and returns it. */
static ElectorDraft *
add_draft (ElectorEditor *self, ElectorDraft *draft)
{
  if (draft == NULL)
    return NULL;
  g_ptr_array_add (self->drafts, draft);
  g_signal_connect_object (draft, "reloaded", G_CALLBACK (reloaded_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (draft, "failed", G_CALLBACK (failed_cb), self, G_CONNECT_SWAPPED);
  return draft;
}

/* Makes a draft of the listing that is shown. Borrowed. */
ElectorDraft *
elector_editor_begin_draft (ElectorEditor *self)
{
  const char *id = self->running->id;
  g_autofree char *text = elector_editor_dup_text (self);
  g_autofree char *name = g_strconcat (g_str_has_prefix (id, "my-") ? "" : "my-", id, ".py", NULL);
  g_autofree char *valid = elector_platform_make_file_name (name);

  return add_draft (self,
                    elector_draft_new (self->folder, valid, text != NULL ? text : "", self->running, self->rules));
}

/* --- Listing --- */

/* NULL for an unchanged copy of a listing that was not kept. */
static char *
dup_key (ElectorDraft *draft)
{
  if (elector_draft_get_file (draft) != NULL)
    return g_file_get_uri (elector_draft_get_file (draft));
  if (elector_draft_get_stored_name (draft) != NULL)
    return g_strdup (elector_draft_get_stored_name (draft));
  /* If the autosave has failed, the draft is only in memory. */
  return g_str_equal (elector_draft_get_text (draft), elector_draft_get_original (draft))
             ? NULL
             : g_strdup_printf ("/%p", (void *) draft);
}

static ElectorDraft *
find_draft (ElectorEditor *self, const char *key)
{
  for (guint i = 0; i < self->drafts->len; i++)
    {
      g_autofree char *other = dup_key (self->drafts->pdata[i]);

      if (g_strcmp0 (key, other) == 0 || g_strcmp0 (key, elector_draft_get_stored_name (self->drafts->pdata[i])) == 0)
        return self->drafts->pdata[i];
    }
  return NULL;
}

/* Whether the user has saved an algorithm as this file of the draft folder. It is then known by its URI. */
static gboolean
is_linked (ElectorEditor *self, const char *name, const char *const *uris)
{
  g_autoptr (GFile) file = g_file_new_build_filename (self->folder, name, NULL);
  g_autofree char *uri = g_file_get_uri (file);

  return g_strv_contains (uris, uri);
}

static gboolean
is_uri (const char *key)
{
  return strstr (key, "://") != NULL;
}

static ElectorDraft *
ensure_draft (ElectorEditor *self, const char *key, GError **error)
{
  ElectorDraft *draft = find_draft (self, key);
  g_autofree char *name = g_path_get_basename (key);
  g_autoptr (GFile) file = is_uri (key) ? g_file_new_for_uri (key) : NULL;

  if (draft != NULL)
    return draft;
  return add_draft (self, file != NULL ? elector_draft_new_for_file (self->folder, file, error)
                                       : elector_draft_new_stored (self->folder, name, error));
}

static void
clear_entry (gpointer data)
{
  ElectorDraftEntry *entry = data;

  g_free (entry->key);
  g_free (entry->title);
  g_free (entry->location);
}

static int
compare_entries (gconstpointer one, gconstpointer other)
{
  const ElectorDraftEntry *first = one;
  const ElectorDraftEntry *second = other;
  int order = g_utf8_collate (first->title, second->title);

  return order != 0 ? order : g_utf8_collate (first->location, second->location);
}

static void
add_entry (ElectorEditor *self, GArray *entries, const char *key, const char *name, GFile *file, gboolean is_current)
{
  g_autoptr (GFile) stored = g_file_new_build_filename (self->folder, name, NULL);
  ElectorDraftEntry entry = { g_strdup (key), elector_draft_format_title (name),
                              g_file_get_parse_name (file != NULL ? file : stored), is_current, file != NULL };

  g_array_append_val (entries, entry);
}

/* The drafts in the folder and the files that are open or were edited, as ElectorDraftEntry, by title. */
GArray *
elector_editor_list_drafts (ElectorEditor *self)
{
  GArray *entries = g_array_new (FALSE, FALSE, sizeof (ElectorDraftEntry));
  g_auto (GStrv) names = elector_draft_folder_list (self->folder);
  g_auto (GStrv) uris = elector_file_link_list (self->folder);

  g_array_set_clear_func (entries, clear_entry);
  for (guint i = 0; i < self->drafts->len; i++)
    {
      ElectorDraft *draft = self->drafts->pdata[i];
      g_autofree char *key = dup_key (draft);

      if (key != NULL)
        add_entry (self, entries, key, elector_draft_get_name (draft), elector_draft_get_file (draft),
                   draft == self->draft);
    }
  for (guint i = 0; names[i] != NULL; i++)
    if (find_draft (self, names[i]) == NULL && !is_linked (self, names[i], (const char *const *) uris))
      add_entry (self, entries, names[i], names[i], NULL, FALSE);
  for (guint i = 0; uris[i] != NULL; i++)
    {
      g_autoptr (GFile) file = g_file_new_for_uri (uris[i]);
      g_autofree char *base = g_file_get_basename (file);
      g_autofree char *name = base != NULL ? g_filename_display_name (base) : NULL;

      if (name != NULL && find_draft (self, uris[i]) == NULL)
        add_entry (self, entries, uris[i], name, file, FALSE);
    }
  g_array_sort (entries, compare_entries);
  return entries;
}

/* The registered algorithms that are not versions of a draft. */
GPtrArray *
elector_editor_list_protocols (ElectorEditor *self)
{
  GPtrArray *protocols = g_ptr_array_new ();

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    if (!g_hash_table_contains (self->versions, elector_registry_get_protocol (i)))
      g_ptr_array_add (protocols, (gpointer) elector_registry_get_protocol (i));
  return protocols;
}

/* --- Opening --- */

/* Opens a draft as a new document, unless the user's run has it already. solution_rules is NULL, unless the draft is
 * opened for an assignment. */
static gboolean
open_draft (ElectorEditor *self, ElectorDraft *draft, const guint32 *solution_rules, GError **error)
{
  const ElectorContext *before = elector_simulation_get_context (self->simulation);
  gboolean is_open = draft == self->draft && before->visit == NULL
                     && (solution_rules == NULL
                         || (elector_editor_shows_solution (self) && before->solution_rules == *solution_rules));
  g_autoptr (ElectorContext) context = elector_context_new ();

  if (draft == NULL)
    return FALSE;
  if (draft != self->draft && !elector_draft_check_consent (draft, error))
    {
      g_ptr_array_remove (self->drafts, draft);
      return FALSE;
    }
  elector_draft_check_file (draft);
  context->draft = g_object_ref (G_OBJECT (draft));
  context->awaits_draft = TRUE;
  if (solution_rules != NULL)
    {
      context->solution = g_object_ref (context->draft);
      context->solution_rules = *solution_rules;
    }
  if (is_open)
    elector_editor_show_draft (self, draft);
  else
    elector_editor_start (self, elector_registry_get_protocol (0), context);
  tell_news (self, draft);
  return TRUE;
}

gboolean
elector_editor_open (ElectorEditor *self, const char *key, GError **error)
{
  return open_draft (self, ensure_draft (self, key, error), NULL, error);
}

gboolean
elector_editor_open_file (ElectorEditor *self, GFile *file, GError **error)
{
  g_autoptr (GFile) folder = g_file_new_for_path (self->folder);
  g_autofree char *uri = g_file_get_uri (file), *name = g_file_get_basename (file);
  g_auto (GStrv) uris = elector_file_link_list (self->folder);
  ElectorDraft *draft = find_draft (self, uri);

  if (draft == NULL && g_file_has_parent (file, folder) && g_utf8_validate (name, -1, NULL)
      && !is_linked (self, name, (const char *const *) uris))
    return elector_editor_open (self, name, error);
  if (draft == NULL)
    draft = add_draft (self, elector_draft_new_for_file (self->folder, file, error));
  return open_draft (self, draft, NULL, error);
}

/* Returns the draft with a key if it can be read and may run, and otherwise NULL. */
static ElectorDraft *
ensure_trusted_draft (ElectorEditor *self, const char *key)
{
  ElectorDraft *draft = ensure_draft (self, key, NULL);

  if (draft == NULL || draft == self->draft || elector_draft_check_consent (draft, NULL))
    return draft;
  g_ptr_array_remove (self->drafts, draft);
  return NULL;
}

static ElectorDraft *
find_draft_by_id (ElectorEditor *self, const char *id)
{
  g_autofree char *key = is_uri (id) ? g_strdup (id) : elector_draft_folder_find_id (self->folder, id);

  return key != NULL ? ensure_trusted_draft (self, key) : NULL;
}

/* Returns the only draft with the name and the text of the program on the stage, or NULL. A name alone proves nothing,
 * because every lab may have its "main.py". */
static ElectorDraft *
find_draft_by_text (ElectorEditor *self)
{
  g_autoptr (GArray) entries = elector_editor_list_drafts (self);
  g_autofree char *title = elector_draft_format_title (elector_script_get_file_name (self->running->script));
  ElectorDraft *found = NULL;

  for (guint i = 0; i < entries->len; i++)
    {
      const ElectorDraftEntry *entry = &g_array_index (entries, ElectorDraftEntry, i);
      ElectorDraft *draft = g_str_equal (entry->title, title) ? ensure_trusted_draft (self, entry->key) : NULL;

      if (draft == NULL || !g_str_equal (elector_draft_get_text (draft), self->running->source))
        continue;
      if (found != NULL)
        return NULL;
      found = draft;
    }
  return found;
}

/* A restored run carries its program as text. The editor shows the draft of that program, so that the next edit does
 * not begin a second draft. draft_id is NULL for the autosaves of older releases. Only the draft with that id may have
 * another text than the run, and its replay is then a step of Undo. */
void
elector_editor_reconnect (ElectorEditor *self, const char *draft_id)
{
  ElectorDraft *draft = NULL;
  gboolean differs = FALSE;

  if (self->running->source == NULL || elector_script_is_shipped (self->running->script))
    return;
  if (draft_id != NULL)
    draft = find_draft_by_id (self, draft_id);
  else
    draft = find_draft_by_text (self);
  if (draft == NULL)
    return;
  /* The editor may have found the draft by its running version. The next autosave takes the id from the context. */
  if (draft == self->draft)
    g_set_object (&elector_simulation_amend_context (self->simulation)->draft, G_OBJECT (draft));
  differs = !g_str_equal (elector_draft_get_text (draft), self->running->source);
  elector_simulation_begin_step (self->simulation, differs);
  elector_editor_show_draft (self, draft);
  elector_simulation_end_step (self->simulation);
  if (differs)
    g_signal_emit_by_name (self, "notice", _ ("Your draft differs from the run’s code. Undo shows that code."));
  tell_news (self, draft);
}

/* Opens a new draft. It gets a numbered name if name is taken. */
void
elector_editor_open_new (ElectorEditor *self, const char *name, const char *text)
{
  open_draft (self, add_draft (self, elector_draft_new (self->folder, name, text, NULL, 0)), NULL, NULL);
}

static char *
make_draft_name (const char *path)
{
  g_autofree char *name = g_path_get_basename (path);

  return elector_platform_make_file_name (name);
}

/* Opens the draft called name, or the file that it was saved as. If there is neither, the draft is created with text.
 * It is the solution of an assignment, and runs in the default scenario with these ELECTOR_SCRIPT_RULE bits. */
gboolean
elector_editor_open_named (ElectorEditor *self, const char *name, const char *text, guint32 rules, GError **error)
{
  g_autofree char *base = make_draft_name (name), *path = g_build_filename (self->folder, base, NULL);
  g_autofree char *uri = elector_file_link_find_role (self->folder, base);
  ElectorDraft *draft = NULL;

  if (uri != NULL)
    return open_draft (self, ensure_draft (self, uri, error), &rules, error);
  if (find_draft (self, base) != NULL || g_file_test (path, G_FILE_TEST_EXISTS))
    draft = ensure_draft (self, base, error);
  else
    draft = add_draft (self, elector_draft_new (self->folder, base, text, NULL, 0));
  return open_draft (self, draft, &rules, error);
}

/* The file name of what elector_editor_open_named() would open, or NULL if that is a draft with just this text. */
char *
elector_editor_find_work (ElectorEditor *self, const char *name, const char *text)
{
  g_autofree char *base = make_draft_name (name), *stored = NULL;
  g_autofree char *uri = elector_file_link_find_role (self->folder, base);
  g_autoptr (GFile) file =
      uri != NULL ? g_file_new_for_uri (uri) : g_file_new_build_filename (self->folder, base, NULL);
  g_autofree char *path = g_file_get_parse_name (file);
  ElectorDraft *draft = find_draft (self, base);

  if (uri != NULL)
    return g_path_get_basename (path);
  stored = draft != NULL ? g_strdup (elector_draft_get_text (draft)) : elector_draft_read_copy (file, NULL);
  return stored != NULL && !g_str_equal (stored, text) ? g_steal_pointer (&base) : NULL;
}

/* --- Saving --- */

/* Saves any open draft. If another one is linked to that file, it leaves the list: a file is one algorithm. */
gboolean
elector_editor_save_draft (ElectorEditor *self, ElectorDraft *draft, GFile *file, GError **error)
{
  g_autofree char *uri = g_file_get_uri (file);
  g_autofree char *name = g_strdup (elector_draft_get_name (draft));
  ElectorDraft *other = find_draft (self, uri);

  /* Saving sets aside the other draft's unsaved changes, but finds them only in its autosave. */
  if (other != NULL && other != draft && !elector_draft_flush (other))
    {
      /* Translators: a file name */
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                   _ ("“%s” was not replaced, because your unsaved changes to it could not be kept."),
                   elector_draft_get_name (other));
      return FALSE;
    }
  if (!elector_draft_save (draft, file, error))
    return FALSE;
  if (other != NULL && other != draft)
    {
      elector_draft_abandon (other);
      g_ptr_array_remove (self->drafts, other);
    }
  if (draft == self->draft && !g_str_equal (name, elector_draft_get_name (draft)))
    elector_editor_load (self); /* The algorithm on the stage gets the new name. */
  tell_news (self, draft);
  g_signal_emit_by_name (self, "changed");
  return TRUE;
}

/* An open draft whose linked file lacks its changes, or NULL. Borrowed. */
ElectorDraft *
elector_editor_find_unsaved (ElectorEditor *self)
{
  for (guint i = 0; i < self->drafts->len; i++)
    if (elector_draft_has_unsaved_changes (self->drafts->pdata[i]))
      return self->drafts->pdata[i];
  return NULL;
}

/* Saves the text that is shown as a plain file, and links its draft to that file. */
gboolean
elector_editor_save (ElectorEditor *self, GFile *file, GError **error)
{
  g_autofree char *text = NULL;
  ElectorDraft *draft = NULL;

  if (self->draft != NULL)
    return elector_editor_save_draft (self, self->draft, file, error);
  text = elector_editor_dup_text (self);
  g_return_val_if_fail (text != NULL, FALSE);
  draft = add_draft (self, elector_draft_new (self->folder, "new.py", text, NULL, 0));
  if (elector_editor_save_draft (self, draft, file, error))
    {
      elector_editor_show_draft (self, draft);
      return TRUE;
    }
  elector_draft_delete (draft);
  g_ptr_array_remove (self->drafts, draft);
  return FALSE;
}

/* Autosaves all drafts now. Returns one whose text would be lost if the program ended, or NULL. Borrowed. */
ElectorDraft *
elector_editor_flush (ElectorEditor *self)
{
  ElectorDraft *unsafe = NULL;

  for (guint i = 0; i < self->drafts->len; i++)
    {
      ElectorDraft *draft = self->drafts->pdata[i];
      gboolean has_work = FALSE;

      elector_draft_check_file (draft); /* The monitor may not have reported a deletion yet. */
      has_work = elector_draft_has_unsaved_changes (draft)
                 || !g_str_equal (elector_draft_get_text (draft), elector_draft_get_original (draft));
      if (!elector_draft_flush (draft) && has_work)
        unsafe = draft;
    }
  return unsafe;
}

/* --- Reverting --- */

gboolean
elector_editor_can_revert (ElectorEditor *self)
{
  return self->draft != NULL
         && (elector_draft_get_origin (self->draft, NULL) != NULL
             || !g_str_equal (elector_draft_get_text (self->draft), elector_draft_get_original (self->draft)));
}

/* Goes back to the algorithm that the draft started from or, if there is none, to its original text. Returns the title
 * under which the edited text is kept; it is empty if there were no changes to keep. */
char *
elector_editor_revert (ElectorEditor *self, GError **error)
{
  ElectorDraft *draft = self->draft;
  g_autofree char *backup = NULL;
  const ElectorProtocol *origin;
  guint32 rules;

  g_return_val_if_fail (elector_editor_can_revert (self), NULL);

  origin = elector_draft_get_origin (draft, &rules);
  g_set_object (&self->reverted, draft);
  g_free (self->reverted_text);
  self->reverted_text = origin == NULL ? g_strdup (elector_draft_get_text (draft)) : NULL;
  if (origin != NULL)
    {
      elector_editor_return_to (self, origin, rules);
      return g_str_equal (elector_draft_get_text (draft), elector_draft_get_original (draft))
                 ? g_strdup ("")
                 : elector_draft_format_title (elector_draft_get_name (draft));
    }
  backup = elector_draft_reset (draft, error);
  if (backup == NULL)
    return NULL;
  elector_editor_show_draft (self, draft);
  return elector_draft_format_title (backup);
}

/* Brings back the text from before the last revert. */
void
elector_editor_undo_revert (ElectorEditor *self)
{
  g_autoptr (ElectorDraft) draft = g_steal_pointer (&self->reverted);
  g_autofree char *text = g_steal_pointer (&self->reverted_text), *backup = NULL;

  if (draft == NULL || !g_ptr_array_find (self->drafts, draft, NULL))
    return;
  /* What was typed since then must not be lost either. */
  if (text != NULL && !g_str_equal (elector_draft_get_text (draft), elector_draft_get_original (draft)))
    {
      backup = elector_draft_reset (draft, NULL);
      if (backup == NULL)
        return;
    }
  if (text != NULL)
    elector_draft_set_text (draft, text);
  elector_editor_show_draft (self, draft);
}

/* --- Removing --- */

static guint
get_revision (ElectorEditor *self)
{
  return elector_branches_get_revision (elector_simulation_get_branches (self->simulation));
}

/* Takes a draft off the list, and returns its title. */
char *
elector_editor_remove (ElectorEditor *self, const char *key, GError **error)
{
  ElectorDraft *draft = ensure_draft (self, key, error);
  gboolean is_current = draft == self->draft;
  const ElectorProtocol *origin;
  guint32 rules;

  if (draft == NULL || !elector_draft_remove (draft, error))
    return NULL;
  origin = elector_draft_get_origin (draft, &rules);
  if (is_current && origin != NULL)
    elector_editor_return_to (self, origin, rules);
  else if (is_current)
    elector_editor_choose (self, elector_registry_get_protocol (0));
  self->removed_revision = is_current ? get_revision (self) : 0;
  g_ptr_array_add (self->removed, g_object_ref (draft));
  g_ptr_array_remove (self->drafts, draft);
  g_signal_emit_by_name (self, "changed");
  return elector_draft_format_title (elector_draft_get_name (draft));
}

/* Puts a draft back on the list if it was removed. Returns FALSE if it could not be stored. */
gboolean
elector_editor_restore_draft (ElectorEditor *self, gpointer draft, GError **error)
{
  guint index = 0;

  if (!g_ptr_array_find (self->removed, draft, &index))
    return TRUE;
  g_ptr_array_add (self->drafts, g_ptr_array_steal_index (self->removed, index));
  return elector_draft_restore (draft, error);
}

gboolean
elector_editor_undo_remove (ElectorEditor *self, GError **error)
{
  gboolean is_stored;

  if (self->removed->len == 0)
    return TRUE;
  is_stored = elector_editor_restore_draft (self, self->removed->pdata[self->removed->len - 1], error);
  if (self->removed_revision != 0 && self->removed_revision == get_revision (self))
    elector_player_undo (ELECTOR_PLAYER (self->simulation));
  else
    g_signal_emit_by_name (self, "changed");
  return is_stored;
}
