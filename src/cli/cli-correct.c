/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-correct.h"

#include "cli/cli-commands.h"
#include "cli/cli-complete.h"
#include "cli/cli-mend.h"
#include "cli/cli-words.h"
#include "cli/cli.h"
#include "script/script.h"

#include <glib/gi18n.h>
#include <string.h>

typedef struct
{
  char **typed;
  GStrv words; /* that were accepted */
  GPtrArray *notes;
} Search;

/* Returns words, which begin with the command, as a line for a POSIX shell. */
static char *
format_command (char **words)
{
  GString *line = g_string_new ("elector-cli");

  for (guint i = 0; words[i] != NULL; i++)
    {
      gboolean is_plain =
          g_regex_match_simple ("^[A-Za-z0-9_.,:/@%+-][A-Za-z0-9_.,:/@%+=-]*\\z", words[i], G_REGEX_RAW, 0);
      g_autofree char *quoted = is_plain ? g_strdup (words[i]) : g_shell_quote (words[i]);

      g_string_append_printf (line, " %s", quoted);
    }
  return g_string_free (line, FALSE);
}

/* Tries a command with these arguments, mended at a level. */
static gboolean
try_command (Search *self, const char *command, char **arguments, ElectorCliMatch level)
{
  g_autoptr (GPtrArray) notes = g_ptr_array_new_with_free_func (g_free);
  g_auto (GStrv) words = command != NULL ? elector_cli_mend (command, arguments, level, notes) : NULL;

  if (words == NULL || g_strv_equal ((const char *const *) words, (const char *const *) self->typed)
      || !elector_cli_words_rehearse (words))
    return FALSE;
  self->words = g_steal_pointer (&words);
  self->notes = g_steal_pointer (&notes);
  return TRUE;
}

static gboolean
try_levels (Search *self, const char *command, char **arguments)
{
  return try_command (self, command, arguments, ELECTOR_CLI_SIMILAR)
         || try_command (self, command, arguments, ELECTOR_CLI_RELATED);
}

/* Whether a command has an option or takes a name that is spelled like word. */
static gboolean
knows_word (const char *command, const char *word)
{
  const GOptionEntry *options = elector_cli_words_list_options (command);
  g_autoptr (GPtrArray) names = *word != '-' ? elector_cli_list_operands (command, options) : NULL;

  if (names == NULL)
    return elector_cli_words_find_option (options, word) != NULL;
  return g_strcmp0 (elector_cli_names_find (names, word, ELECTOR_CLI_SAME), word) == 0;
}

/* Tries the other commands that know a word which this one does not. */
static gboolean
try_knowers (Search *self, const char *word, ElectorCliMatch level, const char *only)
{
  const char *name = self->typed[0];

  if (word == NULL || knows_word (name, word))
    return FALSE;
  for (const ElectorCliCommand *other = elector_cli_commands; other->name != NULL; other++)
    if ((only != NULL ? g_str_equal (other->name, only) : !g_str_equal (other->name, "list"))
        && knows_word (other->name, word) && try_command (self, other->name, self->typed + 1, level))
      return TRUE;
  return FALSE;
}

/* Tries the commands that have one of the options; with only, just that command. */
static gboolean
try_owners (Search *self, ElectorCliMatch level, const char *only)
{
  for (char **word = self->typed + 1; *word != NULL; word++)
    if (**word == '-' && try_knowers (self, *word, level, only))
      return TRUE;
  return FALSE;
}

/* A run with a list of values, or with an option of a measurement, is an experiment. */
static gboolean
try_experiment (Search *self)
{
  g_autofree char *line = g_strjoinv (" ", self->typed);

  return g_str_equal (self->typed[0], "run")
         && (try_owners (self, ELECTOR_CLI_SIMILAR, "experiment")
             || (strchr (line, ',') != NULL && try_command (self, "experiment", self->typed + 1, ELECTOR_CLI_SAME)));
}

static GPtrArray *
list_commands (void)
{
  GPtrArray *names = elector_cli_names_new ();

  for (const ElectorCliCommand *command = elector_cli_commands; command->name != NULL; command++)
    elector_cli_names_add (names, command->name, command->summary);
  return names;
}

/* The first word is no command: it may resemble one, or be an argument of one. */
static gboolean
try_without_command (Search *self)
{
  g_autoptr (GPtrArray) names = list_commands ();
  char **words = self->typed;
  const char *similar = *words[0] != '-' ? elector_cli_names_find (names, words[0], ELECTOR_CLI_SIMILAR) : NULL;

  if (g_file_test (words[0], G_FILE_TEST_EXISTS) || g_str_has_prefix (words[0], "-"))
    return try_levels (self, "run", words)
           || (*words[0] != '-' && !g_str_has_suffix (words[0], ".elector") && try_levels (self, "diagnose", words));
  for (const ElectorCliCommand *command = elector_cli_commands; command->name != NULL; command++)
    if (knows_word (command->name, words[0]) && try_levels (self, command->name, words))
      return TRUE;
  return try_levels (self, similar, words + 1)
         || try_levels (self, elector_cli_names_find (names, words[0], ELECTOR_CLI_RELATED), words + 1);
}

/* A rehearsal starts the programs that it is given, and a guess must not start what the user's own command has not. */
static gboolean
names_program (char **words)
{
  for (guint i = 0; words[i] != NULL; i++)
    if (elector_script_is_argument (words[i]) || strstr (words[i], "=exec:") != NULL)
      return TRUE;
  return FALSE;
}

static gboolean
search (Search *self)
{
  char **words = self->typed;

  if (elector_cli_find_command (words[0]) == NULL)
    return !names_program (words) && try_without_command (self);
  if (elector_cli_words_rehearse (words))
    return FALSE; /* The words are not at fault. */
  if (names_program (words))
    return try_levels (self, words[0], words + 1);
  return (words[1] != NULL && *words[1] != '-' && !g_file_test (words[1], G_FILE_TEST_EXISTS)
          && try_knowers (self, words[1], ELECTOR_CLI_SAME, NULL))
         || try_command (self, words[0], words + 1, ELECTOR_CLI_SIMILAR) || try_experiment (self)
         || try_command (self, words[0], words + 1, ELECTOR_CLI_RELATED) || try_owners (self, ELECTOR_CLI_SAME, NULL);
}

/* Returns the message of error, with the choices where it has none. */
static char *
add_choices (char **words, const GError *error)
{
  g_autoptr (GPtrArray) names = NULL;
  g_autofree char *choices = NULL;

  if (elector_cli_find_command (words[0]) == NULL)
    names = list_commands ();
  else if (g_error_matches (error, G_OPTION_ERROR, G_OPTION_ERROR_UNKNOWN_OPTION))
    names = elector_cli_list_option_names (elector_cli_words_list_options (words[0]), "--");
  else
    return g_strdup (error->message);
  choices = elector_cli_names_join (names);
  /* Translators: an error message, and a list of names */
  return g_strdup_printf (_ ("%s; choose from %s"), error->message, choices);
}

/* words begin with the command, and were refused with error. Returns the corrected command line, or NULL. Sets *reason
 * to what was wrong. */
char *
elector_cli_correct (char **words, const GError *error, char **reason)
{
  Search self = { .typed = words };
  g_autoptr (GPtrArray) notes = NULL;
  g_auto (GStrv) corrected = NULL;

  /* An error in a file is not one of the words. */
  if (g_regex_match_simple ("^\\S+:\\d+: ", error->message, G_REGEX_RAW, 0) || !search (&self))
    {
      *reason = add_choices (words, error);
      return NULL;
    }
  notes = self.notes;
  corrected = self.words;
  if (notes->len > 0 && error->domain == G_OPTION_ERROR)
    {
      g_ptr_array_add (notes, NULL);
      /* Translators: it joins statements like “loss” is a parameter */
      *reason = g_strjoinv (_ (", and "), (char **) notes->pdata);
    }
  else
    *reason = g_strdup (error->message);
  return format_command (corrected);
}
