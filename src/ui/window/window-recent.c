/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-recent.h"

#include "ui/widgets/file-names.h"
#include "ui/widgets/helpers.h"
#include "window-files.h"

#include <glib/gi18n.h>
#include <string.h>

#define RECENT_MAX 8

static void
add_unsaved_runs (ElectorFiles *self)
{
  g_autoptr (GArray) runs = elector_document_list_recent (self->document);
  g_autoptr (GMenu) section = g_menu_new ();

  for (guint i = 0; i < runs->len; i++)
    {
      const ElectorRecentRun *run = &g_array_index (runs, ElectorRecentRun, i);
      g_autoptr (GDateTime) time = g_date_time_new_from_unix_local (run->time / G_USEC_PER_SEC);
      g_autofree char *when = time != NULL ? g_date_time_format (time, "%x %X") : NULL;
      g_autofree char *text = g_strjoin (", ", run->title, when, NULL), *label = elector_text_escape_mnemonics (text);
      g_autoptr (GMenuItem) item = g_menu_item_new (label, NULL);

      g_menu_item_set_action_and_target (item, "win.open-unsaved", "^ay", run->path);
      g_menu_append_item (section, item);
    }
  if (runs->len > 0)
    g_menu_append_section (self->recent, _("Unsaved Runs"), G_MENU_MODEL (section));
}

/* Returns name, followed by the file's folder if another recent file has that name too. */
static char *
format_file (GFile *file, const char *name, const GStrv uris)
{
  g_autoptr (GPtrArray) namesakes = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *path = g_file_get_parse_name (file), *place = NULL;

  for (guint i = 0; uris[i] != NULL; i++)
    {
      g_autoptr (GFile) other = g_file_new_for_uri (uris[i]);
      g_autofree char *other_name = g_file_get_basename (other);

      if (g_strcmp0 (other_name, name) == 0)
        g_ptr_array_add (namesakes, g_file_get_parse_name (other));
    }
  if (namesakes->len < 2)
    return g_strdup (name);
  place = elector_files_tell_apart (path, namesakes);
  return g_strdup_printf ("%s (%s)", name, place);
}

void
elector_files_fill_recent (ElectorFiles *self)
{
  g_auto (GStrv) uris = g_settings_get_strv (elector_settings_get (), "recent-files");

  g_menu_remove_all (self->recent);
  for (guint i = 0; uris[i] != NULL; i++)
    {
      g_autoptr (GFile) file = g_file_new_for_uri (uris[i]);
      g_autofree char *name = g_file_get_basename (file), *text = NULL, *label = NULL;
      g_autoptr (GMenuItem) item = NULL;

      if (name == NULL || !g_utf8_validate (name, -1, NULL))
        continue;
      text = format_file (file, name, uris);
      label = elector_text_escape_mnemonics (text);
      item = g_menu_item_new (label, NULL);
      g_menu_item_set_action_and_target (item, "win.open-recent", "s", uris[i]);
      g_menu_append_item (self->recent, item);
    }
  add_unsaved_runs (self);
  /* An item whose action does not exist is insensitive. */
  if (g_menu_model_get_n_items (G_MENU_MODEL (self->recent)) == 0)
    g_menu_append (self->recent, _("No Recent Files"), "win.none");
}

/* Puts a file to the top of the list, or takes it off. */
void
elector_files_note_recent (ElectorFiles *self, GFile *file, gboolean exists)
{
  g_auto (GStrv) uris = g_settings_get_strv (elector_settings_get (), "recent-files");
  g_autoptr (GPtrArray) list = g_ptr_array_new ();
  g_autofree char *uri = g_file_get_uri (file);

  if (exists)
    g_ptr_array_add (list, uri);
  for (guint i = 0; uris[i] != NULL && list->len < RECENT_MAX; i++)
    if (strcmp (uris[i], uri) != 0)
      g_ptr_array_add (list, uris[i]);
  g_ptr_array_add (list, NULL);
  g_settings_set_strv (elector_settings_get (), "recent-files", (const char *const *) list->pdata);
  if (exists)
    gtk_recent_manager_add_item (gtk_recent_manager_get_default (), uri);
  elector_files_fill_recent (self);
}
