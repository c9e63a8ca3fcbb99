/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "script/script.h"
#include "base/error.h"
#include "base/escape.h"
#include "base/spelling.h"
#include "base/units.h"
#include "cli/cli-complete.h"
#include "cli/cli-list.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "platform/platform.h"
#include "core/parameter.h"
#include "protocols/registry.h"
#include "script/consent.h"
#include "script/shipped/shipped.h"
#include "run/elector-library.h"

#include <glib/gi18n.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void
print_protocol (const ElectorProtocol *protocol)
{
  g_print ("%s  %s\n", protocol->id, _(protocol->summary));
  g_print ("  %s\n", _("Parameters (--set NAME=VALUE):"));
  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      g_autofree char *standard = elector_parameter_format (&protocol->parameters[i], &protocol->parameters[i].standard);

      g_print ("    %-22s %-14s %s\n", protocol->parameters[i].id, standard, _(protocol->parameters[i].summary));
    }
  g_print ("  %s\n", _("Options (--rule NAME):"));
  for (guint i = 0; i < protocol->n_rules; i++)
    {
      g_print ("    %-24s ", protocol->rules[i].id);
      if (protocol->rules[i].title != NULL)
        g_print ("%s: ", _(protocol->rules[i].title));
      g_print ("%s\n", _(protocol->rules[i].summary));
      g_print ("    %-24s %s\n", "", _(protocol->rules[i].effect));
    }
}

static void
print_scenarios (void)
{
  g_auto (GStrv) ids = elector_library_list ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], &error);
      const char *title = scenario != NULL ? elector_scenario_get_title (scenario) : NULL;
      g_autofree char *line = elector_escape_terminal (error != NULL ? error->message : title != NULL ? title : "");

      g_print ("  %-22s %s\n", ids[i], line);
    }
}

static int
list (int argc, char **argv, GError **error)
{
  g_autofree char *format_text = NULL;
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &format_text, N_("“text” or “json” (text)"), N_("FORMAT") },
    G_OPTION_ENTRY_NULL
  };
  ElectorCliFormat format;

  if (!elector_cli_parse (&argc, &argv, entries, NULL, NULL,
                          _("Lists algorithms, their options and parameters, and scenarios."), error))
    return ELECTOR_CLI_USAGE;
  if (argc > 1)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“list” takes no arguments"));
  if (!elector_cli_parse_format (format_text, FALSE, &format, error))
    return ELECTOR_CLI_USAGE;
  if (format == ELECTOR_CLI_JSON)
    {
      elector_cli_print_list_json ();
      return ELECTOR_CLI_OK;
    }

  g_print ("%s\n\n", _("Algorithms"));
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    print_protocol (elector_registry_get_protocol (i));
  g_print ("\n%s\n\n", _("Network parameters (--set NAME=VALUE)"));
  g_print ("  %-22s %s\n", "delay", _("how long a message takes, like 40ms..70ms"));
  g_print ("  %-22s %s\n", "loss", _("the share of messages that are lost, like 5%"));
  g_print ("  %-22s %s\n", "duplicate", _("the share of messages that are duplicated, like 5%"));
  g_print ("\n%s\n\n", _("Scenarios (elector-cli run NAME)"));
  print_scenarios ();
  return ELECTOR_CLI_OK;
}

/* --- Commands --- */

typedef struct
{
  const char *name;
  int (*run) (int argc, char **argv, GError **error);
  const char *summary;
} Command;

static const Command commands[] = {
  { "run", elector_cli_run, N_("run a scenario and print what happens") },
  { "import", elector_cli_import, N_("read the logs of a real cluster and explain its leader changes") },
  { "draw", elector_cli_draw, N_("draw the stage or the timeline of a run, or export it") },
  { "check", elector_cli_check, N_("model-check an algorithm: search all orders of events for a violation") },
  { "fuzz", elector_cli_fuzz, N_("search runs with faults for a violation, and shrink each run that has one") },
  { "shrink", elector_cli_shrink, N_("reduce a failing run to the faults that it needs") },
  { "solve", elector_cli_solve, N_("solve a textbook exercise: the messages of an election, round by round") },
  { "experiment", elector_cli_experiment, N_("simulate many runs and print statistics") },
  { "merge", elector_cli_merge, N_("merge the shards of an experiment") },
  { "grade", elector_cli_grade, N_("grade programs against an assignment, or runs against a challenge") },
  { "lesson", elector_cli_lesson, N_("play and check a lesson, print it, or write it as a handout") },
  { "list", list, N_("list algorithms, their options and parameters, and scenarios") },
};

static void
print_help (void)
{
  g_print (_("Usage: elector-cli COMMAND [OPTION…]\n\nCommands:\n"));
  for (gsize i = 0; i < G_N_ELEMENTS (commands); i++)
    g_print ("  %-10s %s\n", commands[i].name, _(commands[i].summary));
  g_print (_("\n“elector-cli help COMMAND” lists the options of a command.\n"));
}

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

static const Command *
find_command (const char *name, GError **error)
{
  const char *names[G_N_ELEMENTS (commands) + 1] = { NULL };

  for (gsize i = 0; i < G_N_ELEMENTS (commands); i++)
    {
      if (strcmp (commands[i].name, name) == 0)
        return &commands[i];
      names[i] = commands[i].name;
    }
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("there is no command “%s” (see “elector-cli --help”)"), name);
  elector_spelling_suggest (error, name, names);
  return NULL;
}

static int
fail_for_consent (const Command *command, const GError *error)
{
  /* Translators: why code from a file has not run, and an option of the command line */
  g_autofree char *message = g_strdup_printf (_("%s The window shows it. If you trust its author, add %s."), error->message,
                                              command->run == elector_cli_grade ? "--no-sandbox" : "--trust");

  return fail (message);
}

/* argv begins with the name of the command. */
static int
run_command (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;
  const Command *command = find_command (argv[0], &error);
  g_autofree char *program = g_strconcat ("elector-cli ", argv[0], NULL);
  int status;

  if (command == NULL)
    return fail (error->message);
  g_set_prgname (program); /* for the usage line */
  status = command->run (argc, argv, &error);
  if (g_error_matches (error, ELECTOR_CONSENT_ERROR, ELECTOR_CONSENT_ERROR_MISSING))
    return fail_for_consent (command, error);
  return error == NULL ? status : fail (error->message);
}

/* Prints the candidates for the last of the words; see cli-complete.h. */
static void
complete (int n_words, char **words)
{
  const Command *command = n_words > 1 ? find_command (words[0], NULL) : NULL;

  if (command != NULL)
    {
      elector_cli_words_set_completing ();
      command->run (n_words, words, NULL);
    }
  else if (n_words == 1 || (n_words == 2 && strcmp (words[0], "help") == 0))
    for (gsize i = 0; i < G_N_ELEMENTS (commands); i++)
      elector_cli_complete_offer (words[n_words - 1], commands[i].name, _(commands[i].summary));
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
      print_help ();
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
