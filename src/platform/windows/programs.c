/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds programs, and writes their environments. */

#include "platform/windows/windows-api.h"

#include <string.h>

/* The folder of the aliases that open the Microsoft Store. */
#define STORE_ALIASES "\\microsoft\\windowsapps\\"

GStrv
elector_platform_split_command (const char *command)
{
  g_autoptr (GString) escaped = g_string_new (NULL);
  GStrv argv = NULL;
  char quote = '\0';

  for (const char *at = command; *at != '\0'; at++)
    {
      if (*at == quote)
        quote = '\0';
      else if (quote == '\0' && (*at == '\'' || *at == '"'))
        quote = *at;
      else if (*at == '\\' && quote != '\'')
        g_string_append_c (escaped, '\\');
      g_string_append_c (escaped, *at);
    }
  return g_shell_parse_argv (escaped->str, NULL, &argv, NULL) ? argv : NULL;
}

static int
compare_variables (gconstpointer a, gconstpointer b)
{
  return g_ascii_strcasecmp (*(const char *const *) a, *(const char *const *) b);
}

wchar_t *
elector_windows_join_environment (const char *const *environment)
{
  const char *root = g_getenv ("SystemRoot");
  g_auto (GStrv) variables = g_strdupv ((GStrv) environment);
  g_autoptr (GPtrArray) sorted = g_ptr_array_new ();
  GArray *block;

  if (environment == NULL)
    return NULL;

  /* Parts of Windows, such as its random numbers, fail without this one. */
  if (root != NULL)
    variables = g_environ_setenv (variables, "SystemRoot", root, FALSE);
  for (guint i = 0; variables[i] != NULL; i++)
    g_ptr_array_add (sorted, variables[i]);
  g_ptr_array_sort (sorted, compare_variables);

  block = g_array_new (TRUE, TRUE, sizeof (wchar_t));
  for (guint i = 0; i < sorted->len; i++)
    {
      g_autofree wchar_t *wide = elector_windows_widen (sorted->pdata[i]);

      g_array_append_vals (block, wide, (guint) wcslen (wide) + 1);
    }
  g_array_set_size (block, block->len + 1);
  return (wchar_t *) (gpointer) g_array_free (block, FALSE);
}

/* The Store's python.exe is there even if Python is not installed. */
static gboolean
is_python_stub (const char *path)
{
  g_autofree char *lower = g_ascii_strdown (path, -1);

  return strstr (lower, STORE_ALIASES "python") != NULL;
}

/* Returns path itself if it has the extension of a program, or else path with one; or NULL. */
static char *
complete_path (const char *path)
{
  static const char *const extensions[] = { ".exe", ".com", ".bat", ".cmd" };
  g_autofree char *absolute = g_canonicalize_filename (path, NULL);
  g_autofree char *lower = g_ascii_strdown (absolute, -1);

  for (gsize i = 0; i < G_N_ELEMENTS (extensions); i++)
    {
      g_autofree char *candidate =
          g_strconcat (absolute, g_str_has_suffix (lower, extensions[i]) ? "" : extensions[i], NULL);

      if (g_file_test (candidate, G_FILE_TEST_IS_REGULAR))
        return g_steal_pointer (&candidate);
    }
  return NULL;
}

/* g_find_program_in_path() would prefer the current folder, which may hold a student's files. */
char *
elector_platform_find_program (const char *name)
{
  const char *search_path = g_getenv ("PATH");
  g_auto (GStrv) folders = g_strsplit (search_path != NULL ? search_path : "", G_SEARCHPATH_SEPARATOR_S, -1);

  if (strpbrk (name, "/\\:") != NULL)
    return complete_path (name);

  for (guint i = 0; folders[i] != NULL; i++)
    {
      const char *folder = g_strstrip (g_strdelimit (folders[i], "\"", ' '));
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *found = g_path_is_absolute (folder) ? complete_path (path) : NULL;

      if (found != NULL && !is_python_stub (found))
        return g_steal_pointer (&found);
    }
  return NULL;
}

const char *
elector_platform_get_program_suffix (void)
{
  return ".exe";
}

/* MSYS2 installs its Python beside Elector. The installer from python.org puts only its launcher into PATH. */
char *
elector_platform_find_python (void)
{
  static const char *const installed[] = { "python/python.exe", "bin/python3.exe" };
  static const char *const searched[] = { "python3.exe", "python.exe", "py.exe" };
  char *path = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (installed) && path == NULL; i++)
    path = elector_platform_find_installed (installed[i], NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (searched) && path == NULL; i++)
    path = elector_platform_find_program (searched[i]);
  return path;
}
