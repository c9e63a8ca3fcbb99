/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "cli/cli-backup.h"
#include "cli/cli-commands.h"
#include "cli/cli-complete.h"
#include "cli/cli-correct.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "platform/platform.h"
#include "script/consent.h"
#include "script/script.h"
#include "script/shipped/shipped.h"

#include <glib/gi18n.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Says what was wrong, on standard error. Returns the exit status for it. */
static int
fail (const char *message)
{
  g_autofree char *line = elector_escape_terminal (message);

  g_printerr ("elector-cli: %s\n", line);
  return ELECTOR_CLI_USAGE;
}

/* Whatever ended the program: a disk that is full, or an output that is closed, must not look like success. */
static void
check_output (void)
{
  if (fflush (stdout) == 0 && !ferror (stdout))
    return;
  fail (_("cannot write to standard output"));
  _Exit (ELECTOR_CLI_USAGE);
}

static int
fail_for_consent (const ElectorCliCommand *command, const GError *error)
{
  /* Translators: why code from a file has not run, and an option of the command line */
  g_autofree char *message = g_strdup_printf (_("%s The window shows it. If you trust its author, add %s."), error->message,
                                              command->run == elector_cli_grade ? "--no-sandbox" : "--trust");

  return fail (message);
}

/* Reports an error, with the corrected command if there is one. */
static int
fail_for_words (char **words, const GError *error)
{
  g_autofree char *reason = NULL;
  g_autofree char *corrected = elector_cli_correct (words, error, &reason);

  if (corrected == NULL)
    return fail (reason);
  elector_cli_print_suggestion (reason, corrected);
  return ELECTOR_CLI_USAGE;
}

/* argv begins with the name of the command. */
static int
run_command (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GError) output_error = NULL;
  g_auto (GStrv) words = g_strdupv (argv);
  const ElectorCliCommand *command = elector_cli_find_command (argv[0]);
  int status = ELECTOR_CLI_USAGE;

  if (command != NULL)
    status = command->run (argc, argv, &error);
  else
    elector_refuse (&error, ELECTOR_ERROR_SYNTAX, _("there is no command “%s” (see “elector-cli --help”)"), argv[0]);
  if (!elector_cli_finish_output (&output_error))
    status = fail (output_error->message);
  elector_cli_backup_prune ();
  if (command != NULL && g_error_matches (error, ELECTOR_CONSENT_ERROR, ELECTOR_CONSENT_ERROR_MISSING))
    return fail_for_consent (command, error);
  return error == NULL ? status : fail_for_words (words, error);
}

/* Prints the candidates for the last of the words; see cli-complete.h. */
static void
complete (int n_words, char **words)
{
  const ElectorCliCommand *command = n_words > 1 ? elector_cli_find_command (words[0]) : NULL;

  if (command != NULL)
    {
      elector_cli_words_set_completing ();
      command->run (n_words, words, NULL);
    }
  else if (n_words == 1 || (n_words == 2 && strcmp (words[0], "help") == 0))
    for (command = elector_cli_commands; command->name != NULL; command++)
      elector_cli_complete_offer (words[n_words - 1], command->name, _(command->summary));
  if (n_words != 1)
    return;
  elector_cli_complete_offer (words[0], "help", _("list the options of a command"));
  if (words[0][0] != '-')
    return;
  elector_cli_complete_offer (words[0], "--help", NULL);
  elector_cli_complete_offer (words[0], "--version", NULL);
}

int
main (int argc, char **argv)
{
  const char *name = argc > 1 ? argv[1] : NULL;
  g_autofree char *localedir = elector_platform_find_installed ("share/locale", ELECTOR_LOCALEDIR);
  int status;

  elector_platform_init ();
  g_set_prgname ("elector-cli");
  setlocale (LC_ALL, "");
  elector_json_adapt_locale ();
  bindtextdomain (GETTEXT_PACKAGE, localedir);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  elector_cli_guard_terminal ();
  atexit (check_output);
  elector_shipped_register ();

  if (name == NULL)
    return fail (_("no command given; try “elector-cli --help”"));
  if (strcmp (name, "--complete") == 0)
    {
      complete (argc - 2, argv + 2);
      return ELECTOR_CLI_OK;
    }
  if (strcmp (name, "help") == 0 && argc > 2 && argv[2][0] != '-' && strcmp (argv[2], "help") != 0)
    return run_command (2, (char *[]) { argv[2], (char[]) { "--help" }, NULL });
  if (strcmp (name, "--help") == 0 || strcmp (name, "-h") == 0 || strcmp (name, "help") == 0)
    {
      elector_cli_print_overview ();
      return ELECTOR_CLI_OK;
    }
  if (strcmp (name, "--version") == 0)
    {
      g_print ("elector-cli %s\n", ELECTOR_VERSION);
      return ELECTOR_CLI_OK;
    }
  status = run_command (argc - 1, argv + 1);
  elector_script_end_children ();
  return status;
}
