/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-document.h"

#include "base/task.h"
#include "platform/platform.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#define SUFFIX ".elector"
#define LOCK_SUFFIX ".lock"

/* Begins the first line of an autosave whose run has a name. To the reader of run files, that line is a comment. */
#define NAME_PREFIX "#name="

/* Fewer are quickly made again. */
#define INTERVENTIONS_WORTH_SAVING 10
#define BRANCHES_WORTH_SAVING 3

struct _ElectorDocument
{
  GObject parent_instance;

  ElectorSimulation *simulation; /* NULL: the document is a text */
  char *text;
  gboolean modified; /* something was done since it was saved */

  /* The user's run, which may be waiting for the end of a visit. */
  ElectorContext *context;
  ElectorSnapshot run;
  GHashTable *n_saves; /* from a GFile to how often it was written */
  char *folder;        /* or NULL */

  /* The file in which it survives. */
  char *path;       /* or NULL: there is none */
  int lock;         /* file descriptor, or -1 as long as nothing was written */
  gboolean writing; /* a thread is at it */
  gboolean is_current; /* Nothing has changed since that thread began. */
  gboolean has_failed;
  guint timer;
};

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
  g_clear_pointer (&self->n_saves, g_hash_table_unref);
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
}

static void
elector_document_init (ElectorDocument *self)
{
  self->lock = -1;
  self->n_saves = g_hash_table_new_full (g_file_hash, (GEqualFunc) g_file_equal, g_object_unref, NULL);
}

/* --- What survives --- */

static char *
format_work (ElectorDocument *self)
{
  g_autoptr (ElectorBranches) branches = NULL;

  if (self->simulation == NULL)
    return g_strdup (self->text);
  branches = elector_branches_new_from_snapshot (&self->run);
  return elector_run_file_format (branches);
}

static char *
format_autosave (ElectorDocument *self)
{
  const ElectorDocumentState *state = self->context != NULL ? self->context->document : NULL;
  g_autofree char *text = format_work (self), *name = NULL, *escaped = NULL;

  if (state != NULL)
    name = state->file != NULL ? g_file_get_basename (state->file) : g_strdup (state->name);
  if (name == NULL)
    return g_steal_pointer (&text);
  escaped = g_uri_escape_string (name, NULL, FALSE);
  return g_strconcat (NAME_PREFIX, escaped, "\n", text, NULL);
}

/* Returns the name that the run in an autosave had, or NULL. */
char *
elector_document_read_name (GFile *autosave)
{
  g_autofree char *text = NULL;

  if (!g_file_load_contents (autosave, NULL, &text, NULL, NULL, NULL) || !g_str_has_prefix (text, NAME_PREFIX))
    return NULL;
  return g_uri_unescape_segment (text + strlen (NAME_PREFIX), text + strcspn (text, "\r\n"), "/");
}

/* Deletes the run's copy for Open Recent. Call this only when a newer copy exists. */
static void
forget_recent (ElectorDocument *self)
{
  g_autofree char *path = self->context != NULL ? g_steal_pointer (&self->context->document->recent_path) : NULL;

  if (path != NULL)
    g_unlink (path);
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
    forget_recent (self);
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
  else if (self->lock >= 0)
    {
      elector_document_discard (file);
      g_close (self->lock, NULL);
      self->lock = -1;
    }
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

/* Brings the autosave up to date, and waits until that is done. */
void
elector_document_flush (ElectorDocument *self)
{
  g_clear_handle_id (&self->timer, g_source_remove);
  wait_for_writer (self);
  if (self->path != NULL)
    survive (self);
  wait_for_writer (self);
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

void
elector_document_discard (GFile *file)
{
  g_autofree char *path = g_file_get_path (file), *lock_path = get_lock_path (path);

  g_unlink (path);
  g_unlink (lock_path);
}

/* --- The user's run --- */

static guint
count_saves (ElectorDocument *self, GFile *file)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->n_saves, file));
}

/* A run with a file is modified if it differs from that file, which another document may have overwritten. Any other
 * run is modified if the user has acted in it or set it up. Edited code alone does not count there, because its draft
 * is autosaved. */
static gboolean
is_modified (ElectorDocument *self)
{
  const ElectorDocumentState *state = self->context->document;

  if (state->file != NULL)
    return state->n_saves != count_saves (self, state->file) || !elector_snapshot_equal (&self->run, &state->saved);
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
  g_autofree char *base = state->file != NULL ? g_file_get_basename (state->file) : NULL;

  if (base != NULL)
    return g_filename_display_name (base);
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

/* Keeps an unsaved run for Open Recent, because the autosave is about to belong to the next document. */
static void
set_aside (ElectorDocument *self, const ElectorDocumentState *next)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (elector_snapshot_get_scenario (&self->run))->protocol;
  g_autofree char *name = elector_document_dup_name (self), *text = format_work (self);
  g_autoptr (GError) error = NULL;
  char *path = elector_recent_runs_add (self->folder, name != NULL ? name : _(protocol->name), text, &error);

  if (path == NULL)
    {
      g_signal_emit_by_name (self, "failed", error->message);
      return;
    }
  forget_recent (self);
  self->context->document->recent_path = path;
  elector_recent_runs_prune (self->folder, next->recent_path);
}

static void
follow_run (ElectorDocument *self)
{
  ElectorDocumentState *state = elector_simulation_get_context (self->simulation)->document;
  gboolean is_other = self->context != NULL && self->context->document != state;
  gboolean is_replaced = is_other && !state->was_shown && elector_document_is_worth_saving (self);

  if (is_other && self->path != NULL && is_modified (self))
    set_aside (self, state);
  state->was_shown = TRUE;
  g_set_object (&self->context, elector_simulation_copy_own_run (self->simulation, &self->run));
  self->modified = is_modified (self);
  if (self->modified || self->lock >= 0)
    survive_soon (self);
  self->is_current = FALSE;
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
  g_signal_connect_swapped (elector_simulation_get_branches (simulation), "changed", G_CALLBACK (follow_run), self);
  follow_run (self);
  return self;
}

/* Takes over the text that is to survive. NULL means that there is nothing to lose any more. */
void
elector_document_set_text (ElectorDocument *self, char *text)
{
  g_free (self->text);
  self->text = text;
  self->modified = text != NULL;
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
note_file (ElectorDocument *self, ElectorDocumentState *state, GFile *file, ElectorBranches *branches)
{
  g_set_object (&state->file, file);
  state->n_saves = count_saves (self, file);
  elector_snapshot_take (&state->saved, branches);
}

/* Opens a run that was read from file. Without a file, the run is unsaved work. recent may be NULL, or gives the run's
 * name and the path of its copy for Open Recent, either of which may be NULL. */
void
elector_document_open (ElectorDocument *self, ElectorBranches *branches, GFile *file, const ElectorRecentRun *recent)
{
  g_autoptr (ElectorContext) context = elector_context_new ();

  context->chosen = ELECTOR_CHOSEN_ALL;
  context->document->is_recovered = file == NULL;
  context->document->recent_path = recent != NULL ? g_strdup (recent->path) : NULL;
  context->document->name = recent != NULL ? g_strdup (recent->title) : NULL;
  if (file != NULL)
    note_file (self, context->document, file, branches);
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
adopt_visit (ElectorDocument *self, GFile *file)
{
  const ElectorContext *visit = elector_simulation_get_context (self->simulation);
  g_autoptr (ElectorContext) context = elector_context_new ();

  context->chosen = visit->chosen;
  g_set_object (&context->draft, visit->draft);
  g_set_object (&context->solution, visit->solution);
  context->solution_rules = visit->solution_rules;
  note_file (self, context->document, file, elector_simulation_get_branches (self->simulation));
  elector_simulation_set_context (self->simulation, context);
}

/* Saves the run on the stage, which has that file from now on. On failure all stays as it was. */
gboolean
elector_document_save (ElectorDocument *self, GFile *file, GError **error)
{
  g_autofree char *text = elector_document_format (self);

  if (!elector_run_file_save (file, text, error))
    return FALSE;
  g_hash_table_insert (self->n_saves, g_object_ref (file), GUINT_TO_POINTER (count_saves (self, file) + 1));
  if (elector_simulation_get_context (self->simulation)->visit != NULL)
    {
      adopt_visit (self, file);
      return TRUE;
    }
  note_file (self, self->context->document, file, elector_simulation_get_branches (self->simulation));
  forget_recent (self);
  follow_run (self);
  return TRUE;
}

/* Has to come when the program is told to end: what is not saved is offered at the next start, and all else goes. */
void
elector_document_close (ElectorDocument *self)
{
  elector_document_flush (self);
  leave_behind (self);
}
