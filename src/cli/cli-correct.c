/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-correct.h"

#include "cli/cli-commands.h"
#include "cli/cli-mend.h"
#include "cli/cli-words.h"
#include "cli/cli.h"
#include "script/script.h"

#include <glib/gi18n.h>
#include <string.h>

/* Nobody types a longer command, and mending it would delay the refusal. */
#define LENGTH_MAX 4000

#define CHOICES_MAX 40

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

static GPtrArray *
list_commands (void)
{
  GPtrArray *names = elector_cli_names_new ();

  for (const ElectorCliCommand *command = elector_cli_commands; command->name != NULL; command++)
    elector_cli_names_add (names, command->name, command->summary);
  return names;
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

/* Returns the respelled words if the command accepts them, or NULL. */
static GStrv
respell (char **words, ElectorCliMending *mending)
{
  g_autoptr (GPtrArray) commands = list_commands ();
  const char *command = elector_cli_names_find (commands, words[0], ELECTOR_CLI_SIMILAR);
  g_auto (GStrv) mended = NULL;

  if (g_strcmp0 (command, words[0]) != 0)
    elector_cli_mending_offer (mending, commands, words[0]);
  if (command == NULL || (!g_str_equal (command, words[0]) && names_program (words))
      || elector_cli_words_rehearse (words))
    return NULL;
  mended = elector_cli_mend (command, words + 1, mending);
  return !g_strv_equal ((const char *const *) mended, (const char *const *) words)
                 && elector_cli_words_rehearse (mended)
             ? g_steal_pointer (&mended)
             : NULL;
}

static char *
add_choices (const char *message, GPtrArray *names)
{
  g_autofree char *choices = NULL;
  guint n_all = names != NULL ? names->len : 0;
  guint n_named = 0;

  for (guint i = 0; i < n_all; i++)
    n_named += strstr (message, ((const ElectorCliName *) names->pdata[i])->name) != NULL;
  /* The message may list the choices itself, or end with the nearest. */
  if (n_named == n_all || (n_named > 2 && 2 * n_named >= n_all) || g_str_has_suffix (message, "?"))
    return g_strdup (message);
  if (n_all > CHOICES_MAX)
    g_ptr_array_set_size (names, CHOICES_MAX / 4);
  choices = elector_cli_names_join (names);
  /* Translators: an error message, and a list of names */
  return g_strdup_printf (n_all > CHOICES_MAX ? _ ("%s; the nearest choices are %s") : _ ("%s; choose from %s"),
                          message, choices);
}

/* words begin with the command, and were refused with error. Returns the corrected command line, or NULL. Sets *reason
 * to what was wrong. */
char *
elector_cli_correct (char **words, const GError *error, char **reason)
{
  g_autoptr (GPtrArray) notes = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  g_autofree char *line = g_strjoinv (" ", words);
  ElectorCliMending mending = { error->message, notes };

  /* An error in a file is not one of the words. */
  gboolean is_in_file = g_regex_match_simple ("^\\S+:\\d+: ", error->message, G_REGEX_RAW, 0);
  g_auto (GStrv) corrected = !is_in_file && strlen (line) <= LENGTH_MAX ? respell (words, &mending) : NULL;
  g_autoptr (GPtrArray) choices = mending.choices;

  if (corrected != NULL && notes->len > 0 && error->domain == G_OPTION_ERROR)
    /* Translators: it joins statements like “loss” is a parameter */
    *reason = g_strjoinv (_ (", and "), (char **) notes->pdata);
  else
    *reason = add_choices (error->message, corrected == NULL ? choices : NULL);
  return corrected != NULL ? format_command (corrected) : NULL;
}
