/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-logs.h"

#include "run/run-file.h"
#include "ui/pages/logs/elector-logs-page.h"
#include "ui/widgets/file-names.h"
#include "window-files.h"

#include <string.h>

/* Our own files begin with one of these groups, perhaps after comments. */
gboolean
elector_files_is_log (GFile *file)
{
  static const char *const groups[] = { "[elector]", "[lesson]", "[challenge]", "[experiment]" };
  g_autoptr (GFileInputStream) stream = g_file_read (file, NULL, NULL);
  g_autofree char *name = g_file_get_basename (file);
  char start[4096 + 1];
  gsize length;

  if (g_file_query_file_type (file, G_FILE_QUERY_INFO_NONE, NULL) == G_FILE_TYPE_DIRECTORY)
    return TRUE;
  if (stream == NULL || g_str_has_suffix (name, ELECTOR_FILE_SUFFIX) || g_str_has_suffix (name, ".lesson")
      || g_str_has_suffix (name, ".assignment")
      || !g_input_stream_read_all (G_INPUT_STREAM (stream), start, sizeof start - 1, &length, NULL, NULL))
    return FALSE;
  start[length] = '\0';
  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    if (strstr (start, groups[i]) != NULL)
      return FALSE;
  return TRUE;
}

/* A text with the heading of one of our groups is meant to be a run, even if it has mistakes. */
gboolean
elector_files_is_log_text (const char *text)
{
  static const char *const groups[] = { "elector", "run", "faults", "lesson", "challenge", "experiment" };
  g_autofree char *start = g_strndup (text, ELECTOR_FILE_SIZE_MAX);

  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    if (elector_run_file_has_group (start, -1, groups[i]))
      return FALSE;
  return TRUE;
}

static ElectorLogsPage *
show_page (ElectorWindow *window)
{
  elector_window_complain (window, NULL);
  return ELECTOR_LOGS_PAGE (elector_window_show_page (window, "logs"));
}

void
elector_files_open_logs (ElectorFiles *self, GPtrArray *files)
{
  elector_logs_page_open_files (show_page (self->window), (GFile **) files->pdata, files->len);
}

void
elector_files_open_log_text (ElectorFiles *self, const char *text)
{
  elector_logs_page_open_text (show_page (self->window), text);
}

static void
diagnose_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_logs_page_ask (show_page (ELECTOR_WINDOW (widget)));
}

static void
show_logs_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  show_page (ELECTOR_WINDOW (widget));
  gtk_widget_activate_action (widget, "win.show-page", "s", "logs");
}

void
elector_files_install_log_actions (GtkWidgetClass *klass)
{
  g_type_ensure (ELECTOR_TYPE_LOGS_PAGE);
  gtk_widget_class_install_action (klass, "win.diagnose-logs", NULL, diagnose_action);
  gtk_widget_class_install_action (klass, "win.show-logs", NULL, show_logs_action);
}
