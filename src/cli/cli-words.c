/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-words.h"

#include "base/error.h"
#include "base/spelling.h"
#include "cli/cli-complete.h"

#include <glib/gi18n.h>
#include <string.h>

static gboolean is_completing;

/* Makes elector_cli_words_parse() print completions, and then fail without an error, so that no command runs. */
void
elector_cli_words_set_completing (void)
{
  is_completing = TRUE;
}

static gboolean
is_typographic_quote (const char *p)
{
  gunichar c = g_utf8_get_char_validated (p, -1);

  return c > G_MAXINT8 && elector_spelling_is_quote (c);
}

/* Whether a word, or its value after "=", opens a typographic quotation that it does not close. */
static gboolean
opens_quotation (const char *word)
{
  const char *equals = strchr (word, '=');
  const char *start = equals != NULL && !is_typographic_quote (word) ? equals + 1 : word;
  const char *last = g_utf8_find_prev_char (start, start + strlen (start));

  return is_typographic_quote (start) && (last == start || !is_typographic_quote (last));
}

static gboolean
check_typography (char **words, GError **error)
{
  for (guint i = 1; words[i] != NULL; i++)
    {
      const char *word = words[i];

      if (g_file_test (word, G_FILE_TEST_EXISTS))
        continue;
      if (opens_quotation (word) && words[i + 1] != NULL)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _ ("stray word “%s”: the shell does not group words in typographic quotes; use straight "
                                  "quotes, as in --fault='2s crash 5'"),
                               words[i + 1]);
      if (g_str_has_prefix (word, "–") || g_str_has_prefix (word, "—") || g_str_has_prefix (word, "−"))
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _ ("“%s” begins with a typographic dash: options begin with “--” or “-”"), word);
    }
  return TRUE;
}

/* Suggests a name for the first long option that is not in the tables. */
static void
suggest_option (const GOptionEntry *const *tables, char **words, GError **error)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) names = NULL;

  for (guint i = 0; tables[i] != NULL; i++)
    for (const GOptionEntry *entry = tables[i]; entry->long_name != NULL; entry++)
      if (*entry->long_name != '\0')
        {
          g_autofree char *name = g_strconcat ("--", entry->long_name, NULL);

          g_strv_builder_add (builder, name);
        }
  names = g_strv_builder_end (builder);
  for (guint i = 1; words[i] != NULL; i++)
    {
      g_autofree char *name = g_strndup (words[i], strcspn (words[i], "="));

      if (g_str_has_prefix (name, "--") && !g_strv_contains ((const char *const *) names, name))
        {
          elector_spelling_suggest (error, name, (const char *const *) names);
          return;
        }
    }
}

/* Like g_option_context_parse(), after adding the tables, which end with NULL, to the context. */
gboolean
elector_cli_words_parse (GOptionContext *context, const GOptionEntry *const *tables, int *argc, char ***argv,
                         GError **error)
{
  g_auto (GStrv) words = g_strdupv (*argv);

  if (is_completing)
    {
      elector_cli_complete_options (tables, words);
      return FALSE;
    }
  for (guint i = 0; tables[i] != NULL; i++)
    g_option_context_add_main_entries (context, tables[i], GETTEXT_PACKAGE);
  if (!check_typography (words, error))
    return FALSE;
  if (g_option_context_parse (context, argc, argv, error))
    return TRUE;
  if (error != NULL && g_error_matches (*error, G_OPTION_ERROR, G_OPTION_ERROR_UNKNOWN_OPTION))
    suggest_option (tables, words, error);
  return FALSE;
}

/* Refuses a word that no option takes. Returns FALSE. */
gboolean
elector_cli_words_refuse_stray (const char *word, GError **error)
{
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _ ("stray word “%s”: a value with spaces needs quotes, as in --fault='2s crash 5'"), word);
}
