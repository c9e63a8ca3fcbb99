/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Every icon that the source names is in the program or in GTK itself, and so there with any icon theme, or none. */

#include "ui-fixture.h"

#include <string.h>

/* What is inside GTK 4.8, and still inside 4.18. */
static const char *const in_gtk[] = {
  "dialog-error-symbolic", "dialog-question-symbolic", "dialog-warning-symbolic", "document-open-recent-symbolic",
  "document-open-symbolic", "document-save-symbolic", "drive-harddisk-symbolic", "edit-copy-symbolic",
  "edit-find-symbolic", "emblem-system-symbolic", "find-location-symbolic", "go-next-symbolic",
  "go-previous-symbolic", "media-playback-pause-symbolic", "media-playback-start-symbolic",
  "media-playback-stop-symbolic", "media-playlist-repeat-symbolic", "network-server-symbolic",
  "network-workgroup-symbolic", "object-select-symbolic", "open-menu-symbolic", "system-search-symbolic",
  "user-trash-symbolic", "view-list-symbolic", "view-refresh-symbolic", "window-close-symbolic",
  "pan-down-symbolic", "pan-up-symbolic", NULL
};

/* Resolves without any icon theme on the disk. */
static GtkIconTheme *
make_bare_theme (void)
{
  const char *const nowhere[] = { NULL };
  GtkIconTheme *theme = gtk_icon_theme_new ();

  gtk_icon_theme_set_search_path (theme, nowhere);
  gtk_icon_theme_add_resource_path (theme, "/org/gtk/libgtk/icons");
  gtk_icon_theme_add_resource_path (theme, "/org/elector/Elector/icons");
  return theme;
}

/* Adds the names of icons in a file, which end in "-symbolic". */
static void
read_names (const char *path, GHashTable *names)
{
  g_autoptr (GRegex) regex = g_regex_new ("[\">]([a-z0-9-]+-symbolic)[\"<]", 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;

  g_file_get_contents (path, &text, NULL, &error);
  g_assert_no_error (error);
  for (g_regex_match (regex, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    g_hash_table_add (names, g_match_info_fetch (match, 1));
}

static void
read_folder (const char *path, GHashTable *names)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDir) folder = g_dir_open (path, 0, &error);
  const char *name;

  g_assert_no_error (error);
  while ((name = g_dir_read_name (folder)) != NULL)
    {
      g_autofree char *inner = g_build_filename (path, name, NULL);

      if (g_file_test (inner, G_FILE_TEST_IS_DIR))
        read_folder (inner, names);
      else if (g_str_has_suffix (name, ".c") || g_str_has_suffix (name, ".ui"))
        read_names (inner, names);
    }
}

static void
test_names (void)
{
  g_autoptr (GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GtkIconTheme) theme = make_bare_theme ();
  g_autofree char *folder = g_build_filename (g_getenv ("ELECTOR_TEST_SOURCE_ROOT"), "src", NULL);
  GHashTableIter iter;
  gpointer name;

  read_folder (folder, names);
  g_assert_cmpuint (g_hash_table_size (names), >, 20);
  g_hash_table_iter_init (&iter, names);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    if (!gtk_icon_theme_has_icon (theme, name)
        || !(g_str_has_prefix (name, "elector-") || g_strv_contains (in_gtk, name)))
      {
        g_test_message ("%s is not in every GTK: the program needs an icon of its own", (char *) name);
        g_test_fail ();
      }
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/icons/names", test_names);
  return g_test_run ();
}
