/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "save.h"

#include "export/export.h"
#include "export/web-page.h"
#include "run/run-file.h"
#include "file-names.h"

#include <adwaita.h>
#include <glib/gi18n.h>
#include <string.h>

/* The content is owned: widget may show something else by the time that a file is chosen, or be gone. */
typedef struct
{
  GtkWidget *widget; /* weak */
  GBytes *content;
  ElectorSaved saved;
  gboolean is_ours;
  ElectorExportFormat format; /* of the content; ELECTOR_N_EXPORT_FORMATS: none of these */
  ElectorConvert convert;     /* may be NULL */
} Job;

/* Writes the format that the file's name says, or nothing. format is that of the content. convert may be NULL. */
gboolean
elector_save_as_named (GFile *file, GBytes *content, ElectorExportFormat format, ElectorConvert convert,
                       GtkWidget *widget, GError **error)
{
  g_autofree char *name = g_file_get_basename (file);
  g_autoptr (GBytes) converted = NULL;
  GError *failure = NULL;
  ElectorExportFormat named;

  if (convert != NULL && elector_export_find_format (name, &named) && named != format)
    converted = convert (widget, named, &failure);
  if (failure != NULL)
    {
      g_propagate_error (error, failure);
      return FALSE;
    }
  if (converted != NULL)
    return elector_paper_save (converted, file, error);
  return (format == ELECTOR_N_EXPORT_FORMATS || elector_export_check_name (name, format, error))
         && elector_paper_save (content, file, error);
}

char *
elector_save_format_result (GFile *file, const GError *error)
{
  g_autofree char *name = g_file_get_parse_name (file);

  return error == NULL ? g_strdup_printf (_("Saved as %s"), name) : g_strdup_printf (_("Could not save: %s"), error->message);
}

/* Shows the result of an export dialog, which stays open only after an error. has_stills: a page is past its limits. */
void
elector_save_conclude_dialog (GtkWindow *dialog, const char *text, const GError *error, gboolean has_stills)
{
  GtkWindow *parent = gtk_window_get_transient_for (dialog);
  g_autofree char *limits = elector_web_page_describe_limits ();
  GtkWidget *message;

  if (error == NULL)
    {
      gtk_widget_activate_action (GTK_WIDGET (parent), "win.tell", "s", text);
      gtk_window_close (dialog);
    }
  if (error == NULL && !has_stills)
    return;
  message = adw_message_dialog_new (error != NULL ? dialog : parent, NULL, error != NULL ? text : limits);
  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (message), "close", _("_Close"));
  gtk_window_present (GTK_WINDOW (message));
}

static void
file_chosen_cb (GFile *file, gpointer user_data)
{
  g_autofree Job *self = user_data;
  GtkWidget *widget = self->widget;
  gboolean is_shown = widget != NULL && gtk_widget_get_root (widget) != NULL;
  g_autoptr (GBytes) content = self->content;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;

  g_clear_weak_pointer (&self->widget);
  if (file == NULL)
    return;
  if (self->is_ours)
    elector_run_file_save (file, g_bytes_get_data (content, NULL), &error);
  else
    elector_save_as_named (file, content, self->format, is_shown ? self->convert : NULL, widget, &error);
  text = elector_save_format_result (file, error);
  if (!is_shown)
    return;
  if (self->saved != NULL)
    self->saved (widget, text, error);
  else
    gtk_widget_activate_action (widget, "win.tell", "s", text);
}

static void
ask (GtkWidget *widget, GBytes *content, const char *question, const char *name, gboolean is_ours,
     ElectorConvert convert, ElectorSaved saved)
{
  GtkRoot *root = gtk_widget_get_root (widget);
  g_autoptr (GtkFileFilter) filter = is_ours ? elector_files_make_filter () : NULL;
  Job *job = g_new0 (Job, 1);

  g_set_weak_pointer (&job->widget, widget);
  job->content = g_bytes_ref (content);
  job->saved = saved;
  job->is_ours = is_ours;
  job->convert = convert;
  if (!elector_export_find_format (name, &job->format))
    job->format = ELECTOR_N_EXPORT_FORMATS;
  elector_files_choose_target (GTK_IS_WINDOW (root) ? GTK_WINDOW (root) : NULL, question, name,
                               is_ours ? ELECTOR_FILE_SUFFIX : NULL, filter, file_chosen_cb, job);
}

/* question: the title of the dialog. name: what the file may be called; its extension says the format of the content. A
 * name that says another format is refused. */
void
elector_save (GtkWidget *widget, GBytes *content, const char *question, const char *name, ElectorSaved saved)
{
  ask (widget, content, question, name, FALSE, NULL, saved);
}

/* The same, but for such a name the content is converted, if it can be. */
void
elector_save_convertible (GtkWidget *widget, GBytes *content, const char *question, const char *name,
                          ElectorConvert convert, ElectorSaved saved)
{
  ask (widget, content, question, name, FALSE, convert, saved);
}

/* The same for the text of a scenario or an experiment. name may be that of its last file, with a folder. */
void
elector_save_ours (GtkWidget *widget, const char *text, const char *question, const char *name, ElectorSaved saved)
{
  g_autoptr (GBytes) content = g_bytes_new (text, strlen (text) + 1);
  g_autofree char *base = g_path_get_basename (name), *full = NULL;

  if (g_str_has_suffix (base, ".elector"))
    base[strlen (base) - strlen (".elector")] = '\0';
  full = g_strconcat (base, ".elector", NULL);
  ask (widget, content, question, full, TRUE, NULL, saved);
}
