/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "platform/linux/command-files.h"

#include <string.h>

#define WORD_SEPARATORS " \t\n:;=,&|()<>*'\""

gboolean
elector_path_is_within (const char *path, const char *folder)
{
  gsize length = strlen (folder);

  return g_str_equal (folder, "/")
         || (g_str_has_prefix (path, folder) && (path[length] == '/' || path[length] == '\0'));
}

gboolean
elector_path_is_shared (const char *folder)
{
  g_autofree char *home = elector_platform_resolve_path (g_get_home_dir ());

  return elector_path_is_within (home, folder) || g_str_equal (folder, "/tmp");
}

/* A path through a link is left out, because the link may be part of the submission. */
static void
add_unlinked_path (ElectorCommandFiles *self, const char *path)
{
  g_autofree char *real = elector_platform_resolve_path (path);

  if (g_str_equal (path, real) && g_file_test (path, G_FILE_TEST_IS_REGULAR | G_FILE_TEST_IS_DIR)
      && !elector_path_is_shared (path) && !elector_path_is_within (path, "/proc")
      && !elector_path_is_within (path, "/sys") && !elector_path_is_within (path, "/dev"))
    g_ptr_array_add (self->paths, g_steal_pointer (&real));
}

/* Returns the folder that a file belongs to: ada for both ada/main.py and ada/bin/bully. It is not above top. */
static char *
find_own_folder (const char *path, const char *top)
{
  g_autofree char *parent = g_path_get_dirname (path);
  g_autofree char *prefix = g_path_get_dirname (parent);

  if (g_str_has_suffix (parent, "/bin") && elector_path_is_within (prefix, top) && !g_str_equal (prefix, top))
    return g_steal_pointer (&prefix);
  return g_steal_pointer (&parent);
}

/* A file in a subfolder brings its neighbors along, because it may import them. */
void
elector_command_files_add (ElectorCommandFiles *self, const char *path)
{
  g_autofree char *own = NULL;

  if (!g_file_test (path, G_FILE_TEST_EXISTS))
    return;
  if (!elector_path_is_within (path, self->folder))
    {
      add_unlinked_path (self, path);
      return;
    }
  own = g_file_test (path, G_FILE_TEST_IS_DIR) ? g_strdup (path) : find_own_folder (path, self->folder);
  if (g_str_equal (own, self->folder))
    self->names_file = TRUE;
  else
    self->names_subfolder = TRUE;
  add_unlinked_path (self, path);
  if (!g_str_equal (own, self->folder) && !elector_path_is_shared (self->folder))
    add_unlinked_path (self, own);
}

/* Adds the folders of a package, as in "java ada.Bully" or "python3 -m course.ada.bully". */
static void
add_package (ElectorCommandFiles *self, const char *word)
{
  g_auto (GStrv) names = g_strsplit (word, ".", -1);
  g_autoptr (GString) path = g_string_new (self->folder);

  if (strchr (word, '/') != NULL)
    return;
  for (guint i = 0; names[i] != NULL && *names[i] != '\0'; i++)
    {
      g_string_append_printf (path, "/%s", names[i]);
      if (!g_file_test (path->str, G_FILE_TEST_IS_DIR))
        return;
      add_unlinked_path (self, path->str);
    }
}

/* An argument that is not a path may contain some: a class path, "--option=path", or a script for "sh -c". Such parts
 * count only inside the current folder. */
static void
add_argument (ElectorCommandFiles *self, const char *argument)
{
  g_autofree char *whole = g_canonicalize_filename (argument, self->folder);
  g_auto (GStrv) words = NULL;

  if (*argument != '\0' && g_file_test (whole, G_FILE_TEST_EXISTS))
    {
      elector_command_files_add (self, whole);
      return;
    }
  words = g_strsplit_set (argument, WORD_SEPARATORS, -1);
  for (guint i = 0; words[i] != NULL && !elector_path_is_shared (self->folder); i++)
    {
      g_autofree char *path = g_canonicalize_filename (words[i], self->folder);

      if (*words[i] == '\0' || !elector_path_is_within (path, self->folder))
        continue;
      if (g_file_test (path, G_FILE_TEST_EXISTS))
        elector_command_files_add (self, path);
      else
        add_package (self, words[i]);
    }
}

/* Java puts a nested class into a file like Bully$Vote.class. */
static void
add_module (ElectorCommandFiles *self, const char *folder, const char *module)
{
  g_autoptr (GDir) entries = g_dir_open (folder, 0, NULL);
  const char *name = NULL;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *stem = g_strndup (name, strcspn (name, ".$"));

      if (g_str_equal (stem, module))
        g_ptr_array_add (self->modules, g_build_filename (folder, name, NULL));
    }
}

/* Follows a word like "course.ada.Bully" or "ada/main.py" from a folder through its packages. */
static void
add_modules_of_word (ElectorCommandFiles *self, const char *top, const char *word)
{
  g_auto (GStrv) parts = g_strsplit_set (word, "./", -1);
  g_autofree char *folder = g_strdup (top);

  for (guint i = 0; parts[i] != NULL; i++)
    {
      char *package = NULL;

      if (*parts[i] == '\0')
        continue;
      add_module (self, folder, parts[i]);
      package = g_build_filename (folder, parts[i], NULL);
      g_free (folder);
      folder = package;
      if (!g_file_test (folder, G_FILE_TEST_IS_DIR))
        return;
      g_ptr_array_add (self->modules, g_strdup (folder));
    }
}

/* A command may change into any folder that it names, or look for classes there. */
static void
add_modules (ElectorCommandFiles *self, const char *folder, GStrv words)
{
  for (guint i = 0; words[i] != NULL; i++)
    if (!g_path_is_absolute (words[i]) && !g_str_has_prefix (words[i], ".."))
      add_modules_of_word (self, folder, words[i]);
}

void
elector_command_files_init (ElectorCommandFiles *self, const char *folder, const char *const *argv)
{
  g_autofree char *arguments = g_strjoinv (" ", (GStrv) argv + 1);
  g_auto (GStrv) words = g_strsplit_set (arguments, WORD_SEPARATORS, -1);

  *self = (ElectorCommandFiles) {
    .folder = folder,
    .paths = g_ptr_array_new_with_free_func (g_free),
    .modules = g_ptr_array_new_with_free_func (g_free),
  };
  for (guint i = 1; argv[i] != NULL; i++)
    add_argument (self, argv[i]);
  add_modules (self, folder, words);
  for (guint i = 0; i < self->paths->len; i++)
    add_modules (self, self->paths->pdata[i], words);
}

void
elector_command_files_clear (ElectorCommandFiles *self)
{
  g_clear_pointer (&self->paths, g_ptr_array_unref);
  g_clear_pointer (&self->modules, g_ptr_array_unref);
}
