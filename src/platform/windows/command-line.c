/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes command lines. It uses nothing of Windows, so that the tests cover it on every system. */

#include "platform/system.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Outside quotation marks, cmd.exe also splits the arguments of a batch file at ",", ";" and "=". */
#define SPECIAL_CHARACTERS " \t\n\v\"'*?&|<>^()"
#define SPECIAL_IN_BATCH SPECIAL_CHARACTERS ",;=\f"

/* These keep their meaning for cmd.exe inside quotation marks, and a backslash does not escape them. */
#define REFUSED_IN_BATCH "\"%\r\n"

/* Backslashes are doubled only where they precede a quotation mark. */
static void
append_quoted (GString *line, const char *argument)
{
  guint n_backslashes = 0;

  g_string_append_c (line, '"');
  for (const char *at = argument; *at != '\0'; at++)
    {
      for (guint i = 0; *at == '"' && i <= n_backslashes; i++)
        g_string_append_c (line, '\\');
      n_backslashes = *at == '\\' ? n_backslashes + 1 : 0;
      g_string_append_c (line, *at);
    }
  for (guint i = 0; i < n_backslashes; i++)
    g_string_append_c (line, '\\');
  g_string_append_c (line, '"');
}

/* Plain words stay unquoted, because cmd.exe does not recognize a quoted option. */
static void
append_arguments (GString *line, const char *const *arguments, const char *special)
{
  for (guint i = 0; arguments[i] != NULL; i++)
    {
      g_string_append_c (line, ' ');
      if (*arguments[i] == '\0' || strpbrk (arguments[i], special) != NULL)
        append_quoted (line, arguments[i]);
      else
        g_string_append (line, arguments[i]);
    }
}

char *
elector_windows_join_arguments (const char *program, const char *const *arguments)
{
  GString *line = g_string_new (NULL);

  append_quoted (line, program);
  append_arguments (line, arguments, SPECIAL_CHARACTERS);
  return g_string_free (line, FALSE);
}

gboolean
elector_windows_is_batch_file (const char *program)
{
  g_autofree char *lower = g_ascii_strdown (program, -1);

  return g_str_has_suffix (lower, ".bat") || g_str_has_suffix (lower, ".cmd");
}

static gboolean
check_batch_word (const char *word, GError **error)
{
  if (strpbrk (word, REFUSED_IN_BATCH) == NULL)
    return TRUE;
  g_set_error (
      error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT,
      _ ("The path and the arguments of a batch file cannot contain a quotation mark, a percent sign or a line "
         "break, because cmd.exe would interpret it: %s"),
      word);
  return FALSE;
}

/* With /s, cmd.exe removes exactly the outer quotation marks. /d skips the user's AutoRun commands, and /v:off keeps
 * "!" from expanding variables. */
char *
elector_windows_join_batch_arguments (const char *program, const char *const *arguments, GError **error)
{
  g_autoptr (GString) line = g_string_new ("cmd.exe /d /v:off /s /c \"");

  if (!check_batch_word (program, error))
    return NULL;
  for (guint i = 0; arguments[i] != NULL; i++)
    if (!check_batch_word (arguments[i], error))
      return NULL;
  append_quoted (line, program);
  append_arguments (line, arguments, SPECIAL_IN_BATCH);
  return g_strconcat (line->str, "\"", NULL);
}
