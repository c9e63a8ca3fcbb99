/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "changes-popover.h"

#include "session/line-diff.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n-lib.h>

/* Unchanged lines that are shown around a change, and the most lines in all. */
#define CONTEXT 2
#define LINES_MAX 500

static gboolean
is_near_change (GArray *diff, guint index)
{
  for (guint i = index > CONTEXT ? index - CONTEXT : 0; i < MIN (index + CONTEXT + 1, diff->len); i++)
    if (g_array_index (diff, ElectorDiffLine, i).kind != ELECTOR_DIFF_SAME)
      return TRUE;
  return FALSE;
}

static GtkWidget *
new_row (const ElectorDiffLine *line)
{
  static const char *const styles[] = { NULL, "removed", "added" };
  g_autofree char *text =
      line->kind == ELECTOR_DIFF_REMOVED
          ? g_strdup_printf ("    − %s", line->text)
          : g_strdup_printf ("%3u %s %s", line->line + 1, line->kind == ELECTOR_DIFF_ADDED ? "+" : " ", line->text);
  GtkWidget *row = elector_label_new (text, styles[line->kind]);

  gtk_widget_add_css_class (row, "monospace");
  gtk_label_set_wrap (GTK_LABEL (row), FALSE);
  return row;
}

GtkWidget *
elector_changes_popover_new (const char *original, const char *text, int width)
{
  g_autoptr (GArray) diff = elector_line_diff (original, text);
  GtkWidget *rows = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *scrolled, *popover;
  guint n_rows = 0, previous = 0;

  for (guint i = 0; i < diff->len && n_rows <= LINES_MAX; i++)
    {
      if (!is_near_change (diff, i))
        continue;
      if (n_rows > 0 && previous + 1 < i)
        gtk_box_append (GTK_BOX (rows), gtk_separator_new (GTK_ORIENTATION_HORIZONTAL));
      gtk_box_append (GTK_BOX (rows), n_rows++ < LINES_MAX ? new_row (&g_array_index (diff, ElectorDiffLine, i))
                                                           : elector_label_new (_ ("More changes follow."), NULL));
      previous = i;
    }
  if (n_rows == 0)
    gtk_box_append (GTK_BOX (rows), elector_label_new (_ ("No changes"), NULL));
  scrolled =
      g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", rows, "max-content-width", width, "propagate-natural-height",
                    TRUE, "propagate-natural-width", TRUE, "max-content-height", 420, NULL);
  popover = g_object_new (GTK_TYPE_POPOVER, "child", scrolled, NULL);
  gtk_widget_add_css_class (popover, "changes");
  gtk_accessible_update_property (GTK_ACCESSIBLE (popover), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Changes"), -1);
  return popover;
}
