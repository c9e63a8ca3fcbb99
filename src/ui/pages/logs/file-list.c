/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "file-list.h"

#include "base/escape.h"
#include "base/text-template.h"
#include "logs/import/file-selection.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

#define ROWS_MAX 300
#define NAME_KEY "elector-file-name"

static guint
count_files (GPtrArray *files, ElectorFileStatus status)
{
  guint n = 0;

  for (guint i = 0; i < files->len; i++)
    n += ((const ElectorLogSourceFile *) files->pdata[i])->status == status;
  return n;
}

/* Returns "3 of 5 used". */
char *
elector_file_list_format_summary (ElectorLogSet *logs)
{
  GPtrArray *files = elector_log_set_get_files (logs);

  /* Translators: numbers of files */
  return g_strdup_printf (_ ("%u of %u used"), count_files (files, ELECTOR_FILE_USED), files->len);
}

/* The button keeps showing the diagnosis that it belongs to, because the new one may fail or be cancelled. */
static void
toggled_cb (GtkCheckButton *button)
{
  gboolean is_wanted = gtk_check_button_get_active (button);

  g_signal_handlers_block_by_func (button, toggled_cb, NULL);
  gtk_check_button_set_active (button, !is_wanted);
  g_signal_handlers_unblock_by_func (button, toggled_cb, NULL);
  gtk_widget_activate_action (GTK_WIDGET (button), "logs.use-file", "(sb)",
                              g_object_get_data (G_OBJECT (button), NAME_KEY), is_wanted);
}

static GtkWidget *
make_row (const ElectorLogSourceFile *file, gboolean is_only)
{
  g_autofree char *name = elector_escape_terminal (file->name);
  g_autofree char *status = elector_log_source_file_format_status (file);
  GtkWidget *button = gtk_check_button_new (), *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  gboolean is_used = file->status == ELECTOR_FILE_USED;

  gtk_box_append (GTK_BOX (texts), elector_label_new (name, NULL));
  if (status != NULL)
    {
      g_autofree char *sentence = elector_text_capitalize (status);

      gtk_box_append (GTK_BOX (texts), elector_label_new (sentence, "topic-subtitle"));
    }
  gtk_widget_set_margin_start (texts, 6);
  gtk_check_button_set_child (GTK_CHECK_BUTTON (button), texts);
  gtk_check_button_set_active (GTK_CHECK_BUTTON (button), is_used);
  gtk_widget_set_sensitive (
      button, is_used ? !is_only : file->status == ELECTOR_FILE_EXCLUDED || file->status == ELECTOR_FILE_NOTES);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, status != NULL ? status : "", -1);
  g_object_set_data_full (G_OBJECT (button), NAME_KEY, g_strdup (file->name), g_free);
  g_signal_connect (button, "toggled", G_CALLBACK (toggled_cb), NULL);
  return button;
}

GtkWidget *
elector_file_list_new (ElectorLogSet *logs)
{
  GPtrArray *files = elector_log_set_get_files (logs);
  GtkWidget *list = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  gboolean is_only = count_files (files, ELECTOR_FILE_USED) == 1;
  guint n_rows = 0;

  /* The files without facts come last, since there is nothing to decide about them. */
  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < files->len && n_rows < ROWS_MAX; i++)
      if ((((const ElectorLogSourceFile *) files->pdata[i])->status == ELECTOR_FILE_QUIET) == (pass == 1))
        {
          gtk_box_append (GTK_BOX (list), make_row (files->pdata[i], is_only));
          n_rows++;
        }
  if (n_rows < files->len)
    {
      guint n = files->len - n_rows;
      g_autofree char *rest =
          g_strdup_printf (ngettext ("%u more file is not listed.", "%u more files are not listed.", n), n);

      gtk_box_append (GTK_BOX (list), elector_label_new (rest, "dim-label"));
    }
  return list;
}

void
elector_file_list_focus (GtkWidget *list, const char *name)
{
  for (GtkWidget *row = gtk_widget_get_first_child (list); row != NULL; row = gtk_widget_get_next_sibling (row))
    if (g_strcmp0 (g_object_get_data (G_OBJECT (row), NAME_KEY), name) == 0)
      gtk_widget_grab_focus (row);
}
