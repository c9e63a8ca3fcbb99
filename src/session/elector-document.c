/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-document-private.h"

#include "base/task.h"
#include "platform/platform.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"
#include "session/elector-draft.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#define SUFFIX ".elector"
#define LOCK_SUFFIX ".lock"

/* An autosave may begin with lines that give the run's name and the id of its draft. To the reader of run files, these
 * lines are comments. */
#define NAME_PREFIX "#name="
#define DRAFT_PREFIX "#draft="

/* Fewer are quickly made again. */
#define INTERVENTIONS_WORTH_SAVING 10
#define BRANCHES_WORTH_SAVING 3

G_DEFINE_FINAL_TYPE (ElectorDocument, elector_document, G_TYPE_OBJECT)

/* Nothing is written any more. What was written stays. */
static void
leave_behind (ElectorDocument *self)
{
  if (self->lock >= 0)
    g_close (self->lock, NULL);
  self->lock = -1;
  g_clear_pointer (&self->path, g_free);
}

static void
elector_document_dispose (GObject *object)
{
  ElectorDocument *self = ELECTOR_DOCUMENT (object);

  g_clear_handle_id (&self->timer, g_source_remove);
  if (self->simulation != NULL)
    g_signal_handlers_disconnect_by_data (elector_simulation_get_branches (self->simulation), self);
  g_clear_object (&self->simulation);
  leave_behind (self);
  g_clear_pointer (&self->text, g_free);
  g_clear_object (&self->context);
  elector_snapshot_clear (&self->run);
  g_clear_pointer (&self->fallbacks, g_ptr_array_unref);
  elector_file_watch_clear (&self->watch);
  g_clear_handle_id (&self->reload_idle, g_source_remove);
  g_clear_pointer (&self->folder, g_free);
  G_OBJECT_CLASS (elector_document_parent_class)->dispose (object);
}

static void
elector_document_class_init (ElectorDocumentClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = elector_document_dispose;
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("recent-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("replaced", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("failed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_STRING);
  g_signal_new ("notice", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_STRING);
  g_signal_new ("reloaded", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 3,
                G_TYPE_OBJECT, G_TYPE_INT64, G_TYPE_STRING);
}

static void
elector_document_init (ElectorDocument *self)
{
  self->lock = -1;
  self->fallbacks = g_ptr_array_new_with_free_func (g_object_unref);
}

/* --- What survives --- */

static void
append_header (GString *text, const char *prefix, const char *value)
{
  if (value == NULL)
    return;
  g_string_append (text, prefix);
  g_string_append_uri_escaped (text, value, NULL, FALSE);
  g_string_append_c (text, '\n');
}

static char *
format_autosave (ElectorDocument *self)
{
  const ElectorDocumentState *state;
  g_autoptr (ElectorBranches) branches = NULL;
  g_autofree char *name = NULL, *draft_id = NULL, *run = NULL;
  GString *text;

  if (self->simulation == NULL)
    return g_strdup (self->text);
  state = self->context->document;
  name = state->file != NULL ? g_file_get_basename (state->file) : g_strdup (state->name);
  if (self->context->draft != NULL)
    draft_id = elector_draft_dup_id (ELECTOR_DRAFT (self->context->draft));
  branches = elector_branches_new_from_snapshot (&self->run);
  run = elector_run_file_format (branches);
  text = g_string_new (NULL);
  append_header (text, NAME_PREFIX, name);
  append_header (text, DRAFT_PREFIX, draft_id);
  return g_string_free (g_string_append (text, run), FALSE);
}

/* illegal lists the characters that the value must not contain, or is NULL. */
static char *
read_header (GFile *autosave, const char *prefix, const char *illegal)
{
  g_autofree char *text = NULL;

  if (!g_file_load_contents (autosave, NULL, &text, NULL, NULL, NULL))
    return NULL;
  for (const char *line = text; *line == '#'; line += strspn (line, "\r\n"))
    {
      const char *end = line + strcspn (line, "\r\n");

      if (g_str_has_prefix (line, prefix))
        return g_uri_unescape_segment (line + strlen (prefix), end, illegal);
      line = end;
    }
  return NULL;
}

/* Returns the name that the run in an autosave had, or NULL. */
char *
elector_document_read_name (GFile *autosave)
{
  return read_header (autosave, NAME_PREFIX, "/");
}

/* Returns the id of the draft that the run in an autosave or in Open Recent had, or NULL. */
char *
elector_document_read_draft_id (GFile *autosave)
{
  return read_header (autosave, DRAFT_PREFIX, NULL);
}

/* Deletes the run's copy for Open Recent, or the fallback for that copy. Call this only when a newer copy exists. */
static void
forget_recent (ElectorDocument *self)
{
  ElectorDocumentState *state = self->context != NULL ? self->context->document : NULL;

  if (state == NULL)
    return;
  if (state->recent_path != NULL)
    g_unlink (state->recent_path);
  if (state->fallback != NULL)
    elector_document_set_text (ELECTOR_DOCUMENT (state->fallback), NULL);
  g_clear_pointer (&state->recent_path, g_free);
  g_clear_object (&state->fallback);
}

static char *
get_lock_path (const char *path)
{
  return g_strconcat (path, LOCK_SUFFIX, NULL);
}

/* The lock comes before the file: one without is taken for lost. */
static gboolean
ensure_lock (ElectorDocument *self)
{
  g_autofree char *folder = g_path_get_dirname (self->path), *path = get_lock_path (self->path);

  if (self->lock >= 0)
    return TRUE;
  if (g_mkdir_with_parents (folder, 0700) != 0)
    return FALSE;
  self->lock = elector_platform_lock_file (path);
  return self->lock >= 0;
}

static void
delete_autosave (const char *path)
{
  g_autofree char *lock_path = get_lock_path (path);

  g_unlink (path);
  g_unlink (lock_path);
}

/* Call this only when the autosave has nothing that is not also kept elsewhere. */
static void
delete_own_autosave (ElectorDocument *self)
{
  if (self->lock < 0)
    return;
  delete_autosave (self->path);
  g_close (self->lock, NULL);
  self->lock = -1;
}

typedef struct
{
  GFile *file;
  char *text;
} Autosave;

static void
autosave_free (gpointer data)
{
  g_autofree Autosave *self = data;

  g_object_unref (self->file);
  g_free (self->text);
}

static void
write_in_thread (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  Autosave *autosave = data;
  GError *error = NULL;

  if (elector_run_file_save (autosave->file, autosave->text, &error))
    g_task_return_boolean (task, TRUE);
  else
    g_task_return_error (task, error);
}

static void
written_cb (GObject *object, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (ElectorDocument) self = user_data;
  g_autoptr (GError) error = NULL;
  gboolean had_failed = self->has_failed;

  self->has_failed = !g_task_propagate_boolean (G_TASK (result), &error);
  self->writing = FALSE;
  if (!self->has_failed && self->is_current)
    {
      self->is_written = TRUE;
      forget_recent (self);
    }
  if (had_failed != self->has_failed)
    g_signal_emit_by_name (self, "failed", error != NULL ? error->message : NULL);
}

/* Writes what is not saved, without making anybody wait. Whatever happens, the file is whole: it has this text or an
 * older one. When all is saved, there is nothing that could be lost, and the file goes. */
static void
survive (ElectorDocument *self)
{
  g_autoptr (GFile) file = g_file_new_for_path (self->path);
  g_autoptr (GTask) task = NULL;

  if (self->modified)
    {
      Autosave autosave = { g_object_ref (file), format_autosave (self) };

      ensure_lock (self); /* if that fails, so does the writing, and tells why */
      task = g_task_new (NULL, NULL, written_cb, g_object_ref (self));
      self->writing = self->is_current = TRUE;
      elector_task_run (task, write_in_thread, g_memdup2 (&autosave, sizeof autosave), autosave_free);
    }
  else
    delete_own_autosave (self);
}

static gboolean
survive_cb (gpointer user_data)
{
  ElectorDocument *self = user_data;

  if (self->writing)
    return G_SOURCE_CONTINUE;
  self->timer = 0;
  survive (self);
  return G_SOURCE_REMOVE;
}

static void
survive_soon (ElectorDocument *self)
{
  if (self->timer == 0 && self->path != NULL)
    self->timer = g_timeout_add (ELECTOR_DOCUMENT_DELAY_MSEC, survive_cb, self);
}

static void
wait_for_writer (ElectorDocument *self)
{
  while (self->writing)
    g_main_context_iteration (NULL, TRUE);
}

/* A failed write loses nothing if an earlier one has the same run. */
static gboolean
is_safe (ElectorDocument *self)
{
  return !self->modified || !self->has_failed || self->is_written;
}

/* Brings the autosaves up to date, and waits until that is done. Returns FALSE if the user's run or the text would be
 * lost if the program ended now. */
gboolean
elector_document_flush (ElectorDocument *self)
{
  g_clear_handle_id (&self->timer, g_source_remove);
  wait_for_writer (self);
  if (self->path != NULL)
    survive (self);
  wait_for_writer (self);
  for (guint i = 0; i < self->fallbacks->len; i++)
    elector_document_flush (self->fallbacks->pdata[i]);
  return is_safe (self);
}

/* Whether a run that another one has replaced would be lost if the program ended now. */
gboolean
elector_document_has_unsafe_earlier_run (ElectorDocument *self)
{
  for (guint i = 0; i < self->fallbacks->len; i++)
    if (self->fallbacks->pdata[i] != self->context->document->fallback && !is_safe (self->fallbacks->pdata[i]))
      return TRUE;
  return FALSE;
}

char *
elector_document_get_standard_folder (void)
{
  return g_build_filename (g_get_user_state_dir (), "elector", NULL);
}

static gboolean
is_locked (const char *path)
{
  g_autofree char *lock_path = get_lock_path (path);

  return elector_platform_is_locked (lock_path);
}

/* What a program left behind that died while it wrote, or before it did. */
static void
sweep (const char *folder, const char *name)
{
  g_autofree char *path = g_build_filename (folder, name, NULL), *owner = g_strdup (path);
  char *suffix = g_strrstr (owner, SUFFIX);

  if (suffix == NULL || g_str_has_suffix (name, SUFFIX))
    return;
  suffix[strlen (SUFFIX)] = '\0';
  if (!is_locked (owner) && (!g_str_has_suffix (name, LOCK_SUFFIX) || !g_file_test (owner, G_FILE_TEST_EXISTS)))
    g_unlink (path);
}

/* The newest file in the folder that somebody left behind whose program does not live any more, or NULL. */
GFile *
elector_document_find_lost (const char *folder)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  g_autofree char *newest = NULL;
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);

      sweep (folder, name);
      if (!g_str_has_suffix (name, SUFFIX) || is_locked (path) || (newest != NULL && strcmp (path, newest) < 0))
        continue;
      g_free (newest);
      newest = g_steal_pointer (&path);
    }
  return newest != NULL ? g_file_new_for_path (newest) : NULL;
}

/* Deletes a lost autosave, unless another window has restored it since it was found. */
void
elector_document_discard (GFile *lost)
{
  if (!is_locked (g_file_peek_path (lost)))
    delete_autosave (g_file_peek_path (lost));
}

/* Continues in the lost autosave from which the run or the text was just restored. That file is never deleted to make
 * way for its successor: the next write replaces it atomically, or fails and leaves it whole. */
void
elector_document_take_over (ElectorDocument *self, GFile *lost)
{
  g_autofree char *path = g_file_get_path (lost), *lock_path = get_lock_path (path);
  int lock;

  wait_for_writer (self);
  if (self->path == NULL || is_locked (path))
    return;
  lock = elector_platform_lock_file (lock_path);
  if (lock < 0)
    return;
  delete_own_autosave (self);
  g_free (self->path);
  self->path = g_steal_pointer (&path);
  self->lock = lock;
  self->is_written = FALSE;
  survive_soon (self);
}

/* --- The user's run --- */

/* A run with a file is modified if it differs from that file, which may have been overwritten or deleted. Any
 * other run is modified if the user has acted in it or set it up. Edited code alone does not count there, because its
 * draft is autosaved. */
static gboolean
is_modified (ElectorDocument *self)
{
  const ElectorDocumentState *state = self->context->document;

  if (state->file != NULL)
    return !elector_file_text_is_intact (&state->file_text) || !elector_snapshot_equal (&self->run, &state->saved);
  return state->is_recovered || self->context->has_settings || self->run.branches->len > 1
         || elector_branch_get_last (self->run.current) != NULL;
}

/* Whether the user should be reminded to save the run: it has a file, or much was done to it. Other branches count only
 * once the user knows of them. */
gboolean
elector_document_is_worth_saving (ElectorDocument *self)
{
  gboolean is_worth = self->context->document->file != NULL || self->context->document->is_recovered
                      || (self->run.forked && self->run.branches->len >= BRANCHES_WORTH_SAVING);

  for (guint i = 0; i < self->run.branches->len; i++)
    if (self->run.forked || self->run.branches->pdata[i] == self->run.current)
      is_worth |= elector_intervention_count (elector_branch_get_last (self->run.branches->pdata[i]))
                  >= INTERVENTIONS_WORTH_SAVING;
  return is_worth && self->modified;
}

/* Returns the name of the run's file or scenario, or NULL. A scenario with faults always has a name, so that no node
 * crashes without a visible reason. */
char *
elector_document_dup_name (ElectorDocument *self)
{
  const ElectorDocumentState *state = self->context->document;
  ElectorScenario *scenario = elector_snapshot_get_scenario (&self->run);

  if (state->file != NULL)
    return elector_file_dup_display_name (state->file);
  if (elector_scenario_get_title (scenario) != NULL)
    return g_strdup (elector_scenario_get_title (scenario));
  if (state->name != NULL)
    return g_filename_display_name (state->name);
  return elector_scenario_count_own_faults (scenario) > 0 ? g_strdup (_("Untitled Scenario")) : NULL;
}

/* Returns the file name that Save As suggests, or NULL. A restored run has no file, but remembers the file's name. */
char *
elector_document_suggest_name (ElectorDocument *self)
{
  const ElectorDocumentState *state = self->context->document;

  if (elector_simulation_get_context (self->simulation)->visit != NULL)
    return NULL;
  if (state->file != NULL)
    return g_file_get_basename (state->file);
  return state->is_recovered && state->name != NULL && g_str_has_suffix (state->name, SUFFIX)
           ? g_filename_display_name (state->name) : NULL;
}

/* The autosave may be the only copy of the run, so the next document must neither overwrite nor delete it. A document
 * of its own takes it over, tries again to bring it up to date, and leaves it for the next start. */
static void
keep_in_fallback (ElectorDocument *self)
{
  ElectorDocumentState *state = self->context->document;
  ElectorDocument *fallback;
  char *unused_path;

  if (state->fallback != NULL)
    {
      elector_document_set_text (ELECTOR_DOCUMENT (state->fallback), format_autosave (self));
      return;
    }
  fallback = elector_document_new (NULL, self->folder);
  elector_document_set_text (fallback, format_autosave (self));
  unused_path = fallback->path;
  fallback->path = self->path;
  fallback->lock = self->lock;
  fallback->is_written = self->is_written;
  self->path = unused_path;
  self->lock = -1;
  g_ptr_array_add (self->fallbacks, fallback);
  state->fallback = g_object_ref (G_OBJECT (fallback));
}

/* Keeps an unsaved run for Open Recent, because the autosave is about to belong to the next document. */
static void
set_aside (ElectorDocument *self, const ElectorDocumentState *next)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (elector_snapshot_get_scenario (&self->run))->protocol;
  g_autofree char *name = elector_document_dup_name (self), *text = format_autosave (self);
  g_autoptr (GError) error = NULL;
  char *path = elector_recent_runs_add (self->folder, name != NULL ? name : _(protocol->name), text, &error);

  if (path == NULL)
    {
      keep_in_fallback (self);
      g_signal_emit_by_name (self, "failed", error->message);
      return;
    }
  forget_recent (self);
  self->context->document->recent_path = path;
  elector_recent_runs_prune (self->folder, next->recent_path);
}

gboolean
elector_document_is_visiting (ElectorDocument *self)
{
  return elector_simulation_get_context (self->simulation)->visit != NULL;
}

void
elector_document_follow_run (ElectorDocument *self)
{
  ElectorDocumentState *state = elector_simulation_get_context (self->simulation)->document;
  gboolean is_other = self->context != NULL && self->context->document != state;
  gboolean is_replaced = is_other && !state->was_shown && elector_document_is_worth_saving (self);

  if (is_other)
    {
      /* Only the open run's file is watched, and its monitor may not have reported a change yet. Undo does not reload
       * a changed file, because it returns to the user's version on purpose. */
      elector_document_state_look_at_file (self->context->document, NULL);
      if (state->was_shown)
        elector_document_state_look_at_file (state, NULL);
      self->awaits_reload = FALSE;
    }
  if (is_other && self->path != NULL && !self->drops_run && is_modified (self))
    set_aside (self, state);
  state->was_shown = TRUE;
  g_set_object (&self->context, elector_simulation_copy_own_run (self->simulation, &self->run));
  elector_document_watch_file (self);
  self->modified = is_modified (self);
  if (self->modified || self->lock >= 0)
    survive_soon (self);
  self->is_current = self->is_written = FALSE;
  g_signal_emit_by_name (self, "changed");
  if (is_other)
    g_signal_emit_by_name (self, "recent-changed");
  if (is_replaced)
    g_signal_emit_by_name (self, "replaced");
}

/* A document without a file. folder, which is made when it is needed, is where it survives; or NULL. Without a
 * simulation, it keeps a text instead: see elector_document_set_text(). */
ElectorDocument *
elector_document_new (ElectorSimulation *simulation, const char *folder)
{
  static guint n_made;
  ElectorDocument *self = g_object_new (ELECTOR_TYPE_DOCUMENT, NULL);
  g_autofree char *name = g_strdup_printf ("%" G_GINT64_FORMAT "-%u-%u" SUFFIX, g_get_real_time (), g_random_int (),
                                           ++n_made);

  self->path = folder != NULL ? g_build_filename (folder, name, NULL) : NULL;
  if (simulation == NULL)
    return self;
  self->simulation = g_object_ref (simulation);
  self->folder = g_strdup (folder);
  g_signal_connect_swapped (elector_simulation_get_branches (simulation), "changed",
                            G_CALLBACK (elector_document_follow_run), self);
  elector_document_follow_run (self);
  return self;
}

/* Takes over the text that is to survive. NULL means that there is nothing to lose any more. */
void
elector_document_set_text (ElectorDocument *self, char *text)
{
  g_free (self->text);
  self->text = text;
  self->modified = text != NULL;
  self->is_current = self->is_written = FALSE;
  survive_soon (self);
}

/* Returns the file of the run on the stage, borrowed. A visit has none, nor has a run that was never saved. */
GFile *
elector_document_get_file (ElectorDocument *self)
{
  return elector_simulation_get_context (self->simulation)->visit == NULL ? self->context->document->file : NULL;
}

/* Whether anything was done since it was saved. */
gboolean
elector_document_get_modified (ElectorDocument *self)
{
  return self->modified;
}

/* Whether there is anything to save: a run that was recorded has its own files. */
gboolean
elector_document_is_simulated (ElectorDocument *self)
{
  return !elector_run_is_recorded (elector_simulation_get_run (self->simulation));
}

/* Returns the run on the stage as text. */
char *
elector_document_format (ElectorDocument *self)
{
  return elector_run_file_format (elector_simulation_get_branches (self->simulation));
}

static void
note_file (ElectorDocumentState *state, GFile *file, const char *text, ElectorBranches *branches)
{
  g_set_object (&state->file, file);
  elector_file_text_set (&state->file_text, text);
  state->has_comments = FALSE;
  elector_snapshot_take (&state->saved, branches);
}

/* Opens a run that was read from somewhere. */
void
elector_document_open (ElectorDocument *self, ElectorBranches *branches, const ElectorRunSource *source)
{
  g_autoptr (ElectorContext) context = elector_context_new ();

  g_return_if_fail (source->file == NULL || source->text != NULL);

  context->chosen = ELECTOR_CHOSEN_ALL;
  context->document->is_recovered = source->file == NULL;
  context->document->recent_path = g_strdup (source->recent_path);
  context->document->name = g_strdup (source->name);
  if (source->file != NULL)
    {
      note_file (context->document, source->file, source->text, branches);
      context->document->has_comments = elector_document_has_comments (source->text, branches);
    }
  elector_simulation_open (self->simulation, branches, context);
}

/* Returns the unsaved runs for Open Recent, without the open one; see elector_recent_runs_list(). */
GArray *
elector_document_list_recent (ElectorDocument *self)
{
  return elector_recent_runs_list (self->folder, self->context->document->recent_path);
}

/* Makes the visit on the stage a document of its own. */
static void
adopt_visit (ElectorDocument *self, GFile *file, const char *text)
{
  const ElectorContext *visit = elector_simulation_get_context (self->simulation);
  g_autoptr (ElectorContext) context = elector_context_new ();

  context->chosen = visit->chosen;
  g_set_object (&context->draft, visit->draft);
  g_set_object (&context->solution, visit->solution);
  context->solution_rules = visit->solution_rules;
  note_file (context->document, file, text, elector_simulation_get_branches (self->simulation));
  elector_simulation_set_context (self->simulation, context);
}

/* Whether the run's file has text that only that file has, and that saving text would destroy. */
static gboolean
needs_backup (ElectorDocumentState *state, const char *text)
{
  elector_document_state_look_at_file (state, NULL);
  if (g_strcmp0 (state->file_text.found, text) == 0)
    return FALSE;
  return state->has_comments || !elector_file_text_is_intact (&state->file_text);
}

/* Saves the run on the stage, which has that file from now on. On failure the file stays as it was. */
gboolean
elector_document_save (ElectorDocument *self, GFile *file, GError **error)
{
  GFile *own = elector_document_get_file (self);
  g_autofree char *text = elector_document_format (self), *news = NULL;
  gboolean keeps_backup = own != NULL && g_file_equal (own, file) && needs_backup (self->context->document, text);

  if ((keeps_backup && !elector_file_back_up (file, &news, error)) || !elector_run_file_save (file, text, error))
    {
      elector_document_follow_run (self); /* The file may have turned out to be changed or gone. */
      return FALSE;
    }
  if (elector_document_is_visiting (self))
    {
      adopt_visit (self, file, text);
      return TRUE;
    }
  note_file (self->context->document, file, text, elector_simulation_get_branches (self->simulation));
  forget_recent (self);
  elector_document_follow_run (self);
  if (news != NULL)
    g_signal_emit_by_name (self, "notice", news);
  return TRUE;
}

/* Has to come when the program is told to end: what is not saved is offered at the next start, and all else goes. */
void
elector_document_close (ElectorDocument *self)
{
  elector_file_watch_clear (&self->watch);
  elector_document_flush (self);
  leave_behind (self);
  g_ptr_array_foreach (self->fallbacks, (GFunc) (gpointer) leave_behind, NULL);
}
