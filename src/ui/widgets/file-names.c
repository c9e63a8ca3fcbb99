/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "file-names.h"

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

/* A name without an ending gets ours: only then the file can be found again, and opened by a click. Owned. */
GFile *
elector_files_complete_name (GFile *file)
{
  g_autofree char *name = g_file_get_basename (file), *complete = g_strconcat (name, ELECTOR_FILE_SUFFIX, NULL);
  g_autoptr (GFile) parent = g_file_get_parent (file);

  if (strchr (name, '.') != NULL || parent == NULL)
    return g_object_ref (file);
  return g_file_get_child (parent, complete);
}
