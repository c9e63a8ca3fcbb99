/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Follows what other programs do to the file of the user's run, by the rules of file-watch.h. */

#include "session/elector-document-private.h"

#include "base/key-text.h"
#include "run/run-file.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Reads the run's file again, if it has one. Returns whether the file has changed since the last look, and sets error
 * if it cannot be read. */
gboolean
elector_document_state_look_at_file (ElectorDocumentState *state, GError **error)
{
  g_autofree char *text = NULL;

  if (state->file == NULL)
    return FALSE;
  text = elector_scenario_load_text (state->file, NULL, error);
  return elector_file_text_update (&state->file_text, text);
}

/* Whether the text of a file has a comment that saving its run would drop. A program's source has comments too, but
 * its line is written again. */
gboolean
elector_document_has_comments (const char *text, ElectorBranches *branches)
{
  g_auto (GStrv) lines = g_strsplit_set (text, "\r\n", -1);
  g_autofree char *saved = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      if (!elector_key_text_may_have_comment (lines[i]))
        continue;
      if (saved == NULL)
        saved = elector_run_file_format (branches);
      if (strstr (saved, lines[i]) == NULL)
        return TRUE;
    }
  return FALSE;
}

static void
tell_loss (ElectorDocument *self, const GError *error)
{
  g_autofree char *news = elector_file_describe_loss (self->context->document->file, error);

  g_signal_emit_by_name (self, "notice", news);
}

static char *
describe_reload (ElectorDocument *self, gboolean has_changes)
{
  g_autofree char *name = elector_document_dup_name (self);

  if (has_changes)
    /* Translators: a file name; “Open Recent” is a menu item */
    return g_strdup_printf (_ ("“%s” was changed by another program. Your version is in Open Recent."), name);
  /* Translators: a file name */
  return g_strdup_printf (_ ("“%s” was changed by another program."), name);
}

/* Whether a text describes the same run as branches do, so that they differ at most in comments and layout. */
static gboolean
is_same_run (const char *text, ElectorBranches *branches)
{
  g_autoptr (ElectorBranches) other = elector_run_file_parse (text, -1, "", NULL);
  g_autofree char *formatted = other != NULL ? elector_run_file_format (other) : NULL;
  g_autofree char *wanted = elector_run_file_format (branches);

  return g_strcmp0 (formatted, wanted) == 0;
}

/* Opens the text that was found in the file as a new document, so that Undo returns to the user's version. Without
 * has_changes, that version stays out of Open Recent, where each save in a text editor would push out an unsaved
 * run. */
static void
reload (ElectorDocument *self, gboolean has_changes)
{
  g_autoptr (ElectorContext) before = g_object_ref (self->context);
  const ElectorRunSource source = { .file = before->document->file, .text = before->document->file_text.found };
  g_autofree char *path = g_file_get_parse_name (source.file), *news = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = elector_run_file_parse (source.text, -1, path, &error);
  ElectorTime time;

  if (branches == NULL)
    {
      elector_document_follow_run (self);
      tell_loss (self, error);
      return;
    }
  /* A new comment is no reason to take the user's unsaved changes off the stage. */
  if (is_same_run (before->document->file_text.saved, branches))
    {
      before->document->has_comments = elector_document_has_comments (source.text, branches);
      elector_file_text_set (&before->document->file_text, source.text);
      elector_document_follow_run (self);
      return;
    }
  time = elector_branch_get_time (elector_branches_get_current (branches));
  self->drops_run = !has_changes;
  elector_document_open (self, branches, &source);
  self->drops_run = FALSE;
  news = describe_reload (self, has_changes && before->document->fallback == NULL);
  g_signal_emit_by_name (self, "reloaded", branches, time, news);
}

static gboolean
has_other_text (const ElectorDocumentState *state)
{
  return state->file_text.found != NULL && !elector_file_text_is_intact (&state->file_text);
}

static void
reload_cb (gpointer user_data)
{
  ElectorDocument *self = user_data;
  const ElectorDocumentState *state = self->context->document;

  self->reload_idle = 0;
  if (!self->awaits_reload || elector_document_is_visiting (self))
    return;
  self->awaits_reload = FALSE;
  if (has_other_text (state))
    reload (self, !elector_snapshot_equal (&self->run, &state->saved));
}

static void
file_changed_cb (gpointer user_data)
{
  ElectorDocument *self = user_data;
  ElectorDocumentState *state = self->context->document;
  g_autoptr (GError) error = NULL;
  gboolean has_changes = self->modified;

  if (!elector_document_state_look_at_file (state, &error))
    return;
  if (has_other_text (state) && !elector_document_is_visiting (self))
    {
      reload (self, has_changes);
      return;
    }
  self->awaits_reload = has_other_text (state); /* A reload would end the visit. */
  elector_document_follow_run (self);
  if (error != NULL)
    tell_loss (self, error);
}

/* Looks at the run's file now, because its monitor may not have reported a change yet. Returns the file if it is gone
 * or cannot be read, and otherwise NULL. Borrowed. */
GFile *
elector_document_find_missing_file (ElectorDocument *self)
{
  ElectorDocumentState *state = self->context->document;

  if (elector_document_state_look_at_file (state, NULL))
    elector_document_follow_run (self);
  return state->file_text.found == NULL ? state->file : NULL;
}

/* Watches the file of the present run, and catches up with a change that had to wait for the end of a visit. */
void
elector_document_watch_file (ElectorDocument *self)
{
  const ElectorDocumentState *state = self->context->document;

  if (self->watch.file != state->file)
    elector_file_watch_set (&self->watch, state->file, file_changed_cb, self);
  if (self->awaits_reload && !elector_document_is_visiting (self) && self->reload_idle == 0)
    self->reload_idle = g_idle_add_once (reload_cb, self);
}
