/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/units.h"

#include <glib/gi18n.h>

/* What the command line says, as it stands there. */
typedef struct
{
  ElectorCliScenario scenario;
  char *since;
  char *format;
  ElectorCliPrinter printer;
} Options;

static gboolean
parse_options (Options *self, int argc, char **argv, GError **error)
{
  const GOptionEntry since = { "since", 0, 0, G_OPTION_ARG_STRING, &self->since,
                               N_("Print and count only what happens from then on"), N_("TIME") };
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format, N_("“text” or “json” (text)"), N_("FORMAT") },
    { "all", 0, 0, G_OPTION_ARG_NONE, &self->printer.all,
      N_("Text: also print heartbeats, timers and all that passes the time"), NULL },
    { "beats", 0, 0, G_OPTION_ARG_NONE, &self->printer.beats,
      N_("Print only the decisive moments, a sentence each"), NULL },
    since,
    G_OPTION_ENTRY_NULL
  };
  const char *summary = _("Runs a scenario and prints what happens. SCENARIO is a file, or the name of a\n"
                          "scenario that “elector-cli list” lists. The file may be a saved run, which\n"
                          "is played with all that was done in it.");

  return elector_cli_parse (&argc, &argv, entries, &self->scenario, NULL, summary, error)
         && elector_cli_parse_format (self->format, FALSE, &self->printer.format, error)
         && (!self->printer.beats || self->printer.format != ELECTOR_CLI_JSON
             || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--beats prints text, and no JSON")))
         && (self->since == NULL || elector_parse_duration (self->since, &self->printer.since, error)
             || elector_cli_blame ("--since", error));
}

int
elector_cli_run (int argc, char **argv, GError **error)
{
  static Options options; /* its texts are needed to the end */
  ElectorCliPrinter *printer = &options.printer;
  g_autoptr (ElectorRun) run = NULL;

  if (!parse_options (&options, argc, argv, error)
      || (run = elector_cli_scenario_make_run (&options.scenario, error)) == NULL)
    return ELECTOR_CLI_USAGE;
  if (printer->since > elector_scenario_get_until (elector_run_get_scenario (run)))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("--since: the run ends before that"));
  printer->run = run;
  return elector_cli_print_run (printer);
}
