/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "file-names.h"

#include "session/file-watch.h"

#include <adwaita.h>
#include <glib/gi18n.h>
#include <string.h>

/* What files of ours are called. Owned. */
GtkFileFilter *
elector_files_make_filter (void)
{
  GtkFileFilter *filter = gtk_file_filter_new ();

  gtk_file_filter_set_name (filter, _("Elector scenarios, runs, experiments, lessons and assignments"));
  gtk_file_filter_add_pattern (filter, "*" ELECTOR_FILE_SUFFIX);
  gtk_file_filter_add_pattern (filter, "*.lesson");
  gtk_file_filter_add_pattern (filter, "*.assignment");
  return filter;
}

static gboolean
ends_with_folders (const char *folder, const char *end)
{
  const char *start = g_str_has_suffix (folder, end) ? folder + strlen (folder) - strlen (end) : NULL;

  return start != NULL && (start == folder || G_IS_DIR_SEPARATOR (start[-1]));
}

/* Returns what tells a file from others that a menu shows with the same name: the shortest end of its folder that none
 * of them has, like "lab2/src"; or else its file name. namesakes holds their paths, and may include path itself. */
char *
elector_files_tell_apart (const char *path, const GPtrArray *namesakes)
{
  g_autofree char *folder = g_path_get_dirname (path);

  for (gsize start = strlen (folder); start-- > 0;)
    {
      gboolean is_unique = start == 0 || G_IS_DIR_SEPARATOR (folder[start - 1]);

      for (guint i = 0; i < namesakes->len && is_unique; i++)
        {
          g_autofree char *other = g_path_get_dirname (namesakes->pdata[i]);

          is_unique = g_str_equal (path, namesakes->pdata[i]) || !ends_with_folders (other, folder + start);
        }
      if (is_unique)
        return g_strdup (folder + start);
    }
  return g_path_get_basename (path);
}

/* --- Choosing a target --- */

typedef struct
{
  GtkWindow *parent;     /* weak */
  const char *suffix;    /* or NULL */
  const char *subfolder; /* NULL: the target is a file */
  GFile *target;
  gboolean may_write;
  ElectorFileChosen callback;
  gpointer user_data;
} Choice;

static void
finish_choice (Choice *self)
{
  self->callback (self->may_write ? self->target : NULL, self->user_data);
  g_clear_weak_pointer (&self->parent);
  g_clear_object (&self->target);
  g_free (self);
}

static void
response_cb (GObject *dialog, const char *response)
{
  Choice *self = g_object_steal_data (dialog, "choice");

  if (self == NULL)
    return;
  /* The callback may destroy the parent, and GTK would keep the pointer to it. */
  gtk_window_set_transient_for (GTK_WINDOW (dialog), NULL);
  self->may_write = g_str_equal (response, "replace");
  finish_choice (self);
}

static void
ask_to_replace (Choice *self)
{
  AdwMessageDialog *dialog = ADW_MESSAGE_DIALOG (adw_message_dialog_new (self->parent, NULL, NULL));
  g_autoptr (GFile) folder = g_file_get_parent (self->target);
  g_autofree char *name = elector_file_dup_display_name (self->target);
  g_autofree char *folder_name = elector_file_dup_display_name (folder);

  if (self->subfolder != NULL)
    {
      /* Translators: a folder */
      adw_message_dialog_format_heading (dialog, _("Replace Files in “%s”?"), name);
      /* Translators: the folder that contains it */
      adw_message_dialog_format_body (dialog, _("This folder already exists in “%s”. The export overwrites files of "
                                                "the same names, and keeps all other files."), folder_name);
    }
  else
    {
      /* Translators: a file */
      adw_message_dialog_format_heading (dialog, _("Replace “%s”?"), name);
      /* Translators: a folder */
      adw_message_dialog_format_body (dialog, _("This file already exists in “%s”. Replacing it overwrites its "
                                                "contents."), folder_name);
    }
  adw_message_dialog_add_responses (dialog, "cancel", _("_Cancel"), "replace", _("_Replace"), NULL);
  adw_message_dialog_set_response_appearance (dialog, "replace", ADW_RESPONSE_DESTRUCTIVE);
  g_object_set (dialog, "default-response", "cancel", "close-response", "cancel", "destroy-with-parent", TRUE, NULL);
  /* A dialog that is destroyed with its parent gets no response. */
  g_object_set_data_full (G_OBJECT (dialog), "choice", self, (GDestroyNotify) finish_choice);
  g_signal_connect (dialog, "response", G_CALLBACK (response_cb), NULL);
  gtk_window_present (GTK_WINDOW (dialog));
}

/* A file needs its suffix to appear in the file chooser again, and to open with a click. A dot does not show that the
 * name has one, as in "lecture 3.1". */
static GFile *
complete_name (GFile *file, const char *suffix)
{
  g_autoptr (GFile) folder = g_file_get_parent (file);
  g_autofree char *name = g_file_get_basename (file), *lower = g_ascii_strdown (name, -1), *complete = NULL;

  if (suffix == NULL || folder == NULL || g_str_has_suffix (lower, suffix))
    return g_object_ref (file);
  complete = g_strconcat (name, suffix, NULL);
  return g_file_get_child (folder, complete);
}

static void
chosen_cb (GFile *chosen, gpointer user_data)
{
  Choice *self = user_data;

  if (chosen == NULL)
    {
      finish_choice (self);
      return;
    }
  if (self->subfolder != NULL)
    self->target = g_file_get_child (chosen, self->subfolder);
  else
    self->target = complete_name (chosen, self->suffix);
  /* The file chooser has asked about the chosen file itself. */
  self->may_write = g_file_equal (self->target, chosen) || !g_file_query_exists (self->target, NULL);
  if (self->may_write)
    finish_choice (self);
  else
    ask_to_replace (self);
}

static Choice *
new_choice (GtkWindow *parent, ElectorFileChosen callback, gpointer user_data)
{
  Choice *self = g_new0 (Choice, 1);

  g_set_weak_pointer (&self->parent, parent);
  self->callback = callback;
  self->user_data = user_data;
  return self;
}

/* Asks where to save a file. suffix is a literal in lower case, and is appended to a name that lacks it. parent, suffix
 * and filter may be NULL. */
void
elector_files_choose_target (GtkWindow *parent, const char *title, const char *suggested_name, const char *suffix,
                             GtkFileFilter *filter, ElectorFileChosen callback, gpointer user_data)
{
  Choice *choice = new_choice (parent, callback, user_data);

  choice->suffix = suffix;
  elector_compat_choose_file (parent, TRUE, title, suggested_name, filter, chosen_cb, choice);
}

/* Asks where to put a folder of files. name is a literal. */
void
elector_files_choose_subfolder (GtkWindow *parent, const char *title, const char *name, ElectorFileChosen callback,
                                gpointer user_data)
{
  Choice *choice = new_choice (parent, callback, user_data);

  choice->subfolder = name;
  elector_compat_choose_folder (parent, title, chosen_cb, choice);
}
