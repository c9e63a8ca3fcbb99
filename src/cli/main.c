/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/units.h"
#include "protocols/registry.h"
#include "run/elector-library.h"

#include <glib/gi18n.h>
#include <locale.h>
#include <stdio.h>
#include <string.h>

static void
print_protocol (const ElectorProtocol *protocol)
{
  g_print ("%s  %s\n", protocol->id, _(protocol->summary));
  g_print ("  %s\n", _("Parameters (--set NAME=VALUE):"));
  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      g_autofree char *standard = elector_format_range (&protocol->parameters[i].standard);

      g_print ("    %-22s %-14s %s\n", protocol->parameters[i].id, standard, _(protocol->parameters[i].summary));
    }
  g_print ("  %s\n", _("Rule switches (--rule NAME):"));
  for (guint i = 0; i < protocol->n_rules; i++)
    {
      g_print ("    %-24s %s\n", protocol->rules[i].id, _(protocol->rules[i].summary));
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

      g_print ("  %-22s %s\n", ids[i], error != NULL ? error->message : title != NULL ? title : "");
    }
}

static int
list (int argc, char **argv, GError **error)
{
  const GOptionEntry entries[] = { G_OPTION_ENTRY_NULL };

  if (!elector_cli_parse (&argc, &argv, entries, NULL, NULL,
                          _("Lists algorithms, rule switches, parameters and scenarios."), error))
    return ELECTOR_CLI_USAGE;
  if (argc > 1)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“list” takes nothing after it"));

  g_print ("%s\n\n", _("Algorithms"));
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    print_protocol (elector_registry_get_protocol (i));
  g_print ("\n%s\n\n", _("Network parameters (--set NAME=VALUE)"));
  g_print ("  %-22s %s\n", "delay", _("how long a message takes, like 40ms..70ms"));
  g_print ("  %-22s %s\n", "loss", _("how many messages get lost, like 5%"));
  g_print ("  %-22s %s\n", "duplicate", _("how many messages arrive twice, like 5%"));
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
  { "import", elector_cli_import, N_("read the logs of a real cluster, and tell what happened in it") },
  { "draw", elector_cli_draw, N_("draw the stage or the timeline of a run, or write it for other programs") },
  { "check", elector_cli_check, N_("search all orders of events for a broken property") },
  { "experiment", elector_cli_experiment, N_("make many runs and print what was measured in them") },
  { "merge", elector_cli_merge, N_("merge the shards of an experiment") },
  { "list", list, N_("list algorithms, rule switches, parameters and scenarios") },
};

static void
print_help (void)
{
  g_print (_("Usage: elector-cli COMMAND [OPTION…]\n\nCommands:\n"));
  for (gsize i = 0; i < G_N_ELEMENTS (commands); i++)
    g_print ("  %-10s %s\n", commands[i].name, _(commands[i].summary));
  g_print (_("\n“elector-cli COMMAND --help” tells of a command’s options.\n"));
}

/* Says what was wrong, on standard error. Returns the exit status for it. */
static int
fail (const char *message)
{
  g_printerr ("elector-cli: %s\n", message);
  return ELECTOR_CLI_USAGE;
}

/* Whatever ended the program: a disk that is full, or an output that is closed, must not look like success. */
static void
check_output (void)
{
  if (fflush (stdout) == 0 && !ferror (stdout))
    return;
  fail (_("standard output could not be written to"));
  _exit (ELECTOR_CLI_USAGE);
}

int
main (int argc, char **argv)
{
  const char *name = argc > 1 ? argv[1] : NULL;
  g_autoptr (GError) error = NULL;

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, ELECTOR_LOCALEDIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  atexit (check_output);

  if (name == NULL)
    return fail (_("say what to do: try “elector-cli --help”"));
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
  for (gsize i = 0; i < G_N_ELEMENTS (commands); i++)
    if (strcmp (commands[i].name, name) == 0)
      {
        int status = commands[i].run (argc - 1, argv + 1, &error);

        return error == NULL ? status : fail (error->message);
      }
  elector_refuse (&error, ELECTOR_ERROR_SYNTAX, _("there is no command “%s”: try “elector-cli --help”"), name);
  return fail (error->message);
}
