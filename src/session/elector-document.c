/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-document.h"

#include "base/task.h"
#include "platform/platform.h"
#include "run/run-file.h"

#include <glib/gstdio.h>
#include <string.h>

#define SUFFIX ".elector"
#define LOCK_SUFFIX ".lock"

struct _ElectorDocument
{
  GObject parent_instance;

  ElectorSimulation *simulation; /* NULL: the document is a text */
  char *text;
  GFile *file;               /* or NULL: it has never been saved */
  gboolean modified;         /* something was done since it was saved */
  ElectorScenario *scenario; /* that the file is about */
  gboolean opening;
  gboolean was_worth_saving; /* when the branches last changed */

  /* The file in which it survives. */
  char *path;       /* or NULL: there is none */
  int lock;         /* file descriptor, or -1 as long as nothing was written */
  gboolean writing; /* a thread is at it */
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
    {
      g_signal_handlers_disconnect_by_data (elector_simulation_get_branches (self->simulation), self);
      g_signal_handlers_disconnect_by_data (self->simulation, self);
    }
  g_clear_object (&self->simulation);
  leave_behind (self);
  g_clear_pointer (&self->text, g_free);
  g_clear_object (&self->scenario);
  g_clear_object (&self->file);
  G_OBJECT_CLASS (elector_document_parent_class)->dispose (object);
}

static void
elector_document_class_init (ElectorDocumentClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = elector_document_dispose;
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("failed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_STRING);
}

static void
elector_document_init (ElectorDocument *self)
{
  self->lock = -1;
}

/* --- What survives --- */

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
      Autosave autosave = { g_object_ref (file), elector_document_format (self) };

      ensure_lock (self); /* if that fails, so does the writing, and tells why */
      task = g_task_new (NULL, NULL, written_cb, g_object_ref (self));
      self->writing = TRUE;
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

/* The same at once, and waits until it is done. */
static void
survive_now (ElectorDocument *self)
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

/* --- What is shown --- */

static gboolean
has_work (ElectorDocument *self)
{
  return elector_branches_have_work (elector_simulation_get_branches (self->simulation));
}

static void
set_state (ElectorDocument *self, GFile *file, gboolean modified)
{
  gboolean is_other = self->file != file || self->modified != modified;

  g_set_object (&self->file, file);
  if (self->simulation != NULL)
    g_set_object (&self->scenario, elector_simulation_get_scenario (self->simulation));
  self->modified = modified;
  survive_soon (self);
  if (is_other)
    g_signal_emit_by_name (self, "changed");
}

static void
branches_cb (ElectorDocument *self)
{
  gboolean was_worth_saving = self->was_worth_saving;

  survive_soon (self);
  self->was_worth_saving = elector_document_is_worth_saving (self);
  if (!self->opening && !self->modified && has_work (self))
    set_state (self, self->file, TRUE);
  else if (!self->opening && self->file == NULL && self->was_worth_saving != was_worth_saving)
    g_signal_emit_by_name (self, "changed");
}

/* Another scenario is another document. */
static void
scenario_cb (ElectorDocument *self)
{
  if (!self->opening && elector_simulation_get_scenario (self->simulation) != self->scenario)
    set_state (self, NULL, has_work (self));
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
  g_set_object (&self->scenario, elector_simulation_get_scenario (simulation));
  g_signal_connect_swapped (elector_simulation_get_branches (simulation), "changed", G_CALLBACK (branches_cb), self);
  g_signal_connect_swapped (simulation, "notify::scenario", G_CALLBACK (scenario_cb), self);
  return self;
}

/* Takes over the text that is to survive. NULL means that there is nothing to lose any more. */
void
elector_document_set_text (ElectorDocument *self, char *text)
{
  g_free (self->text);
  self->text = text;
  set_state (self, NULL, text != NULL);
}

/* Borrowed; NULL when it has never been saved. */
GFile *
elector_document_get_file (ElectorDocument *self)
{
  return self->file;
}

/* Whether anything was done since it was saved. */
gboolean
elector_document_get_modified (ElectorDocument *self)
{
  return self->modified;
}

/* Whether the user should be reminded to save it, even if it has no file. */
gboolean
elector_document_is_worth_saving (ElectorDocument *self)
{
  return elector_simulation_is_worth_saving (self->simulation);
}

/* Whether there is anything to save: a run that was recorded has its own files. */
gboolean
elector_document_is_simulated (ElectorDocument *self)
{
  return !elector_run_is_recorded (elector_simulation_get_run (self->simulation));
}

char *
elector_document_format (ElectorDocument *self)
{
  if (self->simulation == NULL)
    return g_strdup (self->text);
  return elector_run_file_format (elector_simulation_get_branches (self->simulation));
}

/* Shows what was read from file, which may be NULL; undo brings back what was. */
void
elector_document_open (ElectorDocument *self, ElectorBranches *branches, GFile *file)
{
  self->opening = TRUE;
  elector_simulation_take (self->simulation, branches);
  self->opening = FALSE;
  set_state (self, file, FALSE);
}

/* What is shown was lost once: lets it survive again before this returns. */
void
elector_document_rescue (ElectorDocument *self)
{
  set_state (self, NULL, TRUE);
  survive_now (self);
}

/* Saves it, and knows from now on which file it is. On failure all stays as it was. */
gboolean
elector_document_save (ElectorDocument *self, GFile *file, GError **error)
{
  g_autofree char *text = elector_document_format (self);

  if (!elector_run_file_save (file, text, error))
    return FALSE;
  set_state (self, file, FALSE);
  return TRUE;
}

/* Has to come when the program is told to end: what is not saved is offered at the next start, and all else goes. */
void
elector_document_close (ElectorDocument *self)
{
  survive_now (self);
  leave_behind (self);
}
