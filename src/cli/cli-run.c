/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/units.h"
#include "diagnosis/loss-report.h"

#include <glib/gi18n.h>

/* What the command line says, as it stands there. */
typedef struct
{
  ElectorCliScenario scenario; /* to run */
  char *since;                 /* to run */
  char **logs;                 /* to import */
  gboolean why;                /* to import */
  char *format;
  ElectorCliPrinter printer;
} Options;

static gboolean
parse_options (Options *self, gboolean imports, int argc, char **argv, GError **error)
{
  const GOptionEntry since = { "since", 0, 0, G_OPTION_ARG_STRING, &self->since,
                               N_("Print and count only what happens from then on"), N_("TIME") };
  const GOptionEntry why = { "why", 0, 0, G_OPTION_ARG_NONE, &self->why,
                             N_("Print why the leader was lost, and what would have prevented it"), NULL };
  const GOptionEntry logs = { G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &self->logs, NULL, N_("LOG…") };
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format, N_("“text” or “json” (text)"), N_("FORMAT") },
    { "all", 0, 0, G_OPTION_ARG_NONE, &self->printer.all,
      N_("Text: also print heartbeats, timers and all that passes the time"), NULL },
    { "beats", 0, 0, G_OPTION_ARG_NONE, &self->printer.beats,
      N_("Print only the decisive moments, a sentence each"), NULL },
    imports ? why : since,
    imports ? logs : (GOptionEntry) G_OPTION_ENTRY_NULL,
    G_OPTION_ENTRY_NULL
  };
  const char *summary = imports ? _("Reads the logs of the members of one cluster, and prints what happened.")
                                : _("Runs a scenario and prints what happens. SCENARIO is a file, or the name of a\n"
                                    "scenario that “elector-cli list” lists. The file may be a saved run, which\n"
                                    "is played with all that was done in it.");

  return elector_cli_parse (&argc, &argv, entries, imports ? NULL : &self->scenario, NULL, summary, error)
         && elector_cli_parse_format (self->format, FALSE, &self->printer.format, error)
         && (!self->printer.beats || self->printer.format != ELECTOR_CLI_JSON
             || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--beats prints text, and no JSON")))
         && (!self->why || self->printer.format != ELECTOR_CLI_JSON
             || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--why prints text, and no JSON")))
         && (self->since == NULL || elector_parse_duration (self->since, &self->printer.since, error)
             || elector_cli_blame ("--since", error));
}

int
elector_cli_run (int argc, char **argv, GError **error)
{
  static Options options; /* its texts are needed to the end */
  ElectorCliPrinter *printer = &options.printer;
  g_autoptr (ElectorRun) run = NULL;

  if (!parse_options (&options, FALSE, argc, argv, error)
      || (run = elector_cli_scenario_make_run (&options.scenario, error)) == NULL)
    return ELECTOR_CLI_USAGE;
  if (printer->since > elector_scenario_get_until (elector_run_get_scenario (run)))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("--since: the run ends before that"));
  printer->run = run;
  return elector_cli_print_run (printer);
}

/* --- Runs of real systems --- */

static ElectorClusterLog *
read_logs (const Options *options, GError **error)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; options->logs != NULL && options->logs[i] != NULL; i++)
    g_ptr_array_add (files, g_file_new_for_commandline_arg (options->logs[i]));
  return elector_cluster_log_new ((GFile **) files->pdata, files->len, NULL, error);
}

static gboolean
explain (ElectorClusterLog *log, GError **error)
{
  g_autoptr (GPtrArray) groups = elector_losses_group (log);
  g_autoptr (ElectorWhatIf) what_if = NULL;
  g_autofree char *ticket = NULL, *notes = elector_cluster_log_format_notes (log);
  const ElectorLoss *loss = NULL;

  if (groups->len > 0)
    loss = &g_array_index (elector_losses_get (log), ElectorLoss, ((const ElectorLossGroup *) groups->pdata[0])->worst);
  if (loss != NULL && elector_what_if_is_possible (loss)
      && (what_if = elector_what_if_new (log, loss, ELECTOR_WHAT_IF_RUNS, NULL, error)) == NULL)
    return FALSE;
  ticket = elector_losses_format_ticket (log, groups, loss, what_if);
  g_print ("%s", ticket);
  if (notes != NULL)
    g_printerr ("%s\n", notes);
  return TRUE;
}

int
elector_cli_import (int argc, char **argv, GError **error)
{
  g_autoptr (ElectorClusterLog) log = NULL;
  g_autoptr (ElectorRun) run = NULL;
  static Options options; /* its texts are needed to the end */

  if (!parse_options (&options, TRUE, argc, argv, error) || (log = read_logs (&options, error)) == NULL)
    return ELECTOR_CLI_USAGE;
  if (options.why)
    return explain (log, error) ? ELECTOR_CLI_OK : ELECTOR_CLI_USAGE;
  run = elector_cluster_log_make_run (log);
  options.printer.run = run;
  elector_cli_print_run (&options.printer);
  return ELECTOR_CLI_OK;
}
