/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-words.h"

#include "base/error.h"
#include "cli/cli-commands.h"
#include "cli/cli-backup.h"
#include "cli/cli-complete.h"
#include "cli/cli-output.h"
#include "cli/cli-terminal.h"
#include "cli/cli.h"
#include "export/export.h"

#include <glib/gi18n.h>
#include <stdlib.h>
#include <string.h>

/* The values of the shared options. */
typedef struct
{
  gboolean is_json;
  gboolean is_csv;
  gboolean is_forced;
  gboolean wants_help;
  char *output;
} Shared;

static gboolean is_completing;
static gboolean is_rehearsal;

/* The options of each command that was parsed, the last first. Their arg_data is valid only during the parsing. */
static GSList *option_lists;
static GSList *earlier_values;

/* Makes elector_cli_words_parse() print completions, and then fail without an error, so that no command runs. */
void
elector_cli_words_set_completing (void)
{
  is_completing = TRUE;
}

/* Returns the option that a word like "-a", "--nodes" or "--nodes=5" names, or NULL. */
const GOptionEntry *
elector_cli_words_find_option (const GOptionEntry *entries, const char *word)
{
  g_autofree char *name = g_strndup (word, strcspn (word, "="));

  for (const GOptionEntry *entry = entries; entry->long_name != NULL; entry++)
    {
      const char short_form[] = { '-', entry->short_name, '\0' };

      if ((entry->short_name != '\0' && strcmp (name, short_form) == 0)
          || (g_str_has_prefix (name, "--") && name[2] != '\0' && strcmp (name + 2, entry->long_name) == 0))
        return entry;
    }
  return NULL;
}

/* An earlier option of the same name wins. */
static void
add_options (GArray *options, const GOptionEntry *entries)
{
  for (const GOptionEntry *entry = entries; entry->long_name != NULL; entry++)
    {
      g_autofree char *name = g_strconcat ("--", entry->long_name, NULL);
      GOptionEntry copy = *entry;

      copy.description = g_intern_string (entry->description);
      if (elector_cli_words_find_option ((GOptionEntry *) (gpointer) options->data, name) == NULL)
        g_array_append_val (options, copy);
    }
}

static const GOptionEntry *
gather_options (const GOptionEntry *const *tables, const ElectorCliCommand *command, Shared *shared)
{
  const GOptionEntry entries[] = {
    { "csv", 0, 0, G_OPTION_ARG_NONE, &shared->is_csv, N_ ("Short for --format=csv"), NULL },
    { "json", 0, command->lacks_json ? G_OPTION_FLAG_HIDDEN : 0, G_OPTION_ARG_NONE, &shared->is_json,
      N_ ("Short for --format=json"), NULL },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &shared->output,
      N_ ("Save the output in this file; its extension sets the format"), N_ ("FILE") },
    { "force", 0, 0, G_OPTION_ARG_NONE, &shared->is_forced,
      N_ ("Replace even an input, a program or an assignment, and save no copy"), NULL },
    { "help", 'h', 0, G_OPTION_ARG_NONE, &shared->wants_help, N_ ("Show the options of this command"), NULL },
    G_OPTION_ENTRY_NULL,
  };
  GArray *options = g_array_sized_new (TRUE, TRUE, sizeof (GOptionEntry), 1);

  for (guint i = 0; tables[i] != NULL; i++)
    add_options (options, tables[i]);
  add_options (options, entries + (command->has_csv ? 0 : 1));
  option_lists = g_slist_prepend (option_lists, g_array_free (options, FALSE));
  return option_lists->data;
}

static const char *
find_format_of_file (const char *name, const ElectorCliCommand *command)
{
  g_autofree char *path = g_ascii_strdown (name, -1);

  if (g_str_has_suffix (path, ".csv") && command->has_csv)
    return "csv";
  if (g_str_has_suffix (path, ".md") && g_str_equal (command->name, "diagnose"))
    return "markdown";
  return g_str_has_suffix (path, ".json") ? "json" : NULL;
}

/* --- The output file --- */

/* Warns if the extension promises another format. Any output may be called .txt, and text may be code or Markdown. */
static void
check_extension (const char *output, const char *format)
{
  static const char *const extensions[][2] = {
    { "run", "elector" }, { "json", "json" },   { "gradescope", "json" }, { "csv", "csv" }, { "moodle", "csv" },
    { "canvas", "csv" },  { "markdown", "md" }, { "text", "txt" },        { "text", "md" }, { "text", "py" },
  };
  const char *dot = strrchr (output, '.');
  const char *usual = NULL;
  gboolean promises = !elector_export_check_name (output, ELECTOR_EXPORT_TEXT, NULL);

  for (guint i = 0; dot != NULL && i < G_N_ELEMENTS (extensions); i++)
    {
      gboolean is_named = g_ascii_strcasecmp (extensions[i][1], dot + 1) == 0;
      gboolean is_written = g_str_equal (extensions[i][0], format);

      if (is_named && (is_written || g_str_equal (extensions[i][1], "txt")))
        return;
      promises |= is_named;
      if (is_written && usual == NULL)
        usual = extensions[i][1];
    }
  if (promises && usual != NULL)
    g_printerr (_ ("elector-cli: warning: despite its name, %s will be a .%s file\n"), output, usual);
}

/* --- Parsing --- */

static gboolean
apply_shared (const Shared *shared, const GOptionEntry *options, const ElectorCliCommand *command, char **words,
              GError **error)
{
  char **format = elector_cli_words_find_option (options, "--format")->arg_data;
  const GOptionEntry *shard = elector_cli_words_find_option (options, "--shard");
  const char *wanted = shared->is_json ? "json" : shared->is_csv ? "csv" : NULL;
  const char *output = *(char **) elector_cli_words_find_option (options, "--output")->arg_data;
  gboolean is_shard = shard != NULL && *(char **) shard->arg_data != NULL;

  if ((shared->is_json && shared->is_csv) || (wanted != NULL && *format != NULL && !g_str_equal (*format, wanted)))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the options ask for two formats; choose one"));
  if (wanted == NULL && shared->output != NULL && !is_shard)
    wanted = find_format_of_file (shared->output, command);
  if (*format == NULL)
    *format = g_strdup (wanted);
  if (is_rehearsal)
    return TRUE;
  elector_cli_output_init (shared->is_forced);
  elector_cli_backup_init (shared->is_forced);
  if (output == NULL || g_str_equal (output, "-"))
    return TRUE;
  elector_cli_output_check_words (output, options, words);
  if (!command->may_print_program)
    elector_cli_output_check_content ("--output", output, NULL);
  if (!elector_cli_backup_check_size (output, error))
    return FALSE;
  if (command->saves_run || shared->output != NULL)
    check_extension (output, command->saves_run ? "run" : is_shard ? "json" : *format != NULL ? *format : "text");
  return shared->output == NULL || elector_cli_redirect (output, error);
}

/* For words that were refused. GOptionContext also takes "-?" and "--help-all" for --help. */
static gboolean
asks_for_help (char **words)
{
  return g_strv_contains ((const char *const *) words, "--help") || g_strv_contains ((const char *const *) words, "-?")
         || g_strv_contains ((const char *const *) words, "--help-all");
}

/* Like g_option_context_parse(). tables ends with NULL, and has an option "format". operands and summary are for the
 * help, which ends the program. */
gboolean
elector_cli_words_parse (const GOptionEntry *const *tables, const char *operands, const char *summary, int *argc,
                         char ***argv, GError **error)
{
  g_autoptr (GOptionContext) context = g_option_context_new (NULL);
  g_auto (GStrv) words = g_strdupv (*argv);
  const ElectorCliCommand *command = elector_cli_find_command (words[0]);
  static Shared shared;
  const GOptionEntry *options = gather_options (tables, command, &shared);
  gboolean is_valid = FALSE;

  elector_cli_reset (&shared, sizeof shared);
  if (is_completing)
    {
      elector_cli_complete_options (options, words);
      return FALSE;
    }
  g_option_context_set_help_enabled (context, FALSE);
  g_option_context_add_main_entries (context, options, GETTEXT_PACKAGE);
  is_valid = g_option_context_parse (context, argc, argv, error);
  if (shared.wants_help || (!is_valid && asks_for_help (words)))
    {
      if (is_rehearsal)
        return FALSE; /* without an error, so the words are accepted */
      elector_cli_print_help (command, operands, summary, options);
      exit (EXIT_SUCCESS);
    }
  return is_valid && apply_shared (&shared, options, command, words, error);
}

/* Zeroes the static options of a command, which a rehearsal may have filled. Their texts last as long as the program.
 */
void
elector_cli_reset (gpointer options, gsize size)
{
  earlier_values = g_slist_prepend (earlier_values, g_memdup2 (options, size));
  memset (options, 0, size);
}

gboolean
elector_cli_is_rehearsal (void)
{
  return is_rehearsal;
}

/* Returns whether a command would accept its words, which begin with its name. Prints nothing. */
gboolean
elector_cli_words_rehearse (char **words)
{
  const ElectorCliCommand *command = elector_cli_find_command (words[0]);
  g_autofree char **argv = g_memdup2 (words, (g_strv_length (words) + 1) * sizeof *words);
  g_autoptr (GError) failure = NULL;

  if (command == NULL)
    return FALSE;
  is_rehearsal = TRUE;
  elector_cli_set_silent (TRUE);
  command->run ((int) g_strv_length (words), argv, &failure);
  elector_cli_set_silent (FALSE);
  is_rehearsal = FALSE;
  return failure == NULL;
}

/* Returns the options of a command. They last as long as the program. */
const GOptionEntry *
elector_cli_words_list_options (const char *command)
{
  g_autofree char *name = g_strdup (command);

  elector_cli_words_rehearse ((char *[]) { name, (char[]) { "--help" }, NULL });
  return option_lists->data;
}

/* Refuses a word that no option takes. Returns FALSE. */
gboolean
elector_cli_words_refuse_stray (const char *word, GError **error)
{
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _ ("stray word “%s”: a value with spaces needs quotes, as in --fault='2s crash 5'"), word);
}
