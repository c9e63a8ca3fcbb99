/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "base/units.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "run/run-file.h"
#include "run/scenario-point.h"
#include "run/scenario-preset.h"
#include "script/python-attributes.h"
#include "script/script.h"
#include "search/guarantees.h"

#include <glib/gi18n.h>

/* What the command line says, as it stands there. */
typedef struct
{
  ElectorCliScenario scenario;
  char *since;
  char *format;
  char *output;
  char **fail_on;
  ElectorCliPrinter printer;
} Options;

static gboolean
parse_options (Options *self, int argc, char **argv, GError **error)
{
  const GOptionEntry since = { "since", 0, 0, G_OPTION_ARG_STRING, &self->since,
                               N_("Print and count only events from this time on"), N_("TIME") };
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format, N_("“text” or “json” (text)"), N_("FORMAT") },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &self->output,
      N_("Save the run in this file, to replay it or to open it in the window"), N_("FILE") },
    { "all", 0, 0, G_OPTION_ARG_NONE, &self->printer.all,
      N_("Verbose text: include routine events, such as heartbeats and timers"), NULL },
    { "beats", 0, 0, G_OPTION_ARG_NONE, &self->printer.beats,
      N_("Quiet, short output: only the key events, one caption each"), NULL },
    { "fail-on", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->fail_on,
      N_("Assert a property, or “any”: exit with status 1 if it is violated; can be repeated"), N_("PROPERTY") },
    since,
    { "no-outlook", 0, 0, G_OPTION_ARG_NONE, &self->printer.skips_outlook,
      N_("Do not look ahead to whether the cluster works"), NULL },
    G_OPTION_ENTRY_NULL
  };
  const char *summary = _("Runs a scenario or an algorithm, and prints its events. Name one from\n"
                          "“elector-cli list”, a Python program, or a file. A saved run is replayed with\n"
                          "all its interventions.");

  return elector_cli_parse (&argc, &argv, entries, &self->scenario, NULL, summary, error)
         && elector_cli_parse_format (self->format, FALSE, &self->printer.format, error)
         && (self->since == NULL || elector_parse_duration (self->since, &self->printer.since, error)
             || elector_cli_blame ("--since", error));
}

static guint32
list_criteria (const ElectorConfig *config)
{
  guint32 criteria = elector_config_list_deadlines (config);

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (elector_protocol_knows (config->protocol, (ElectorProperty) i))
      criteria |= 1u << i;
  return criteria;
}

/* A property that is not monitored for the algorithm is refused, because it could never fail. ids may be NULL. */
static gboolean
parse_fail_on (char **ids, const ElectorConfig *config, guint *properties, GError **error)
{
  guint32 criteria = list_criteria (config);
  g_autofree char *choices = elector_criteria_format (criteria);

  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    {
      guint32 named = g_str_equal (ids[i], "any") ? G_MAXUINT32 : 0;

      for (guint criterion = 0; criterion < ELECTOR_CRITERION_CUSTOM; criterion++)
        if (g_str_equal (ids[i], elector_criterion_to_id (criterion)))
          named = criteria & 1u << criterion;
      if (named == 0)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _("--fail-on: %s has no property “%s”; choose from any, %s"), config->protocol->id,
                               ids[i], choices);
      *properties |= named;
    }
  return TRUE;
}

static gboolean
save_run (ElectorRun *run, const char *path, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (path);
  g_autoptr (ElectorRun) copy = elector_run_new_planned (elector_run_get_scenario (run), elector_run_get_last (run));
  g_autoptr (ElectorBranches) branches = elector_branches_new (copy);
  g_autofree char *text = elector_run_file_format (branches);

  return elector_run_file_save (file, text, error) || elector_cli_blame ("--output", error);
}

/* Whether stricter guarantees could make the run fail. They may forbid a violation that is allowed now. Those of a base
 * may also set a deadline for the reaction to a fault. */
static gboolean
tests_guarantees (ElectorRun *run)
{
  const ElectorState *end = elector_trace_get_end (elector_run_get_trace (run));
  ElectorScript *script = end->config->protocol->script;
  guint n_faults = 0;

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (end->judge.worst[i].verdict >= ELECTOR_VERDICT_BROKEN)
      return TRUE;
  elector_scenario_get_faults (elector_run_get_scenario (run), &n_faults);
  return n_faults > 0 && script != NULL && elector_script_get_base (script) != NULL;
}

/* A run has not passed if the program guarantees something of a log that Elector cannot read, or if a client has written
 * to a log that Elector does not see. Returns the exit status. */
static int
weigh_log (const Options *options, ElectorRun *run, int status)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (elector_run_get_scenario (run))->protocol;
  gboolean is_guaranteed = protocol->promises[ELECTOR_PROPERTY_LOG_MATCHING].kind == ELECTOR_PROMISE_ALWAYS;
  gboolean has_writes = elector_trace_get_end (elector_run_get_trace (run))->client.asked > 0;
  g_autoptr (GError) error = NULL;

  if (status != ELECTOR_CLI_OK || options->scenario.algorithm == NULL)
    return status;
  if (has_writes && !elector_protocol_check_log_name (protocol, &error))
    {
      g_autofree char *message = elector_escape_terminal (error->message);

      g_printerr (_("elector-cli: undecided: %s\n"), message);
      return ELECTOR_CLI_STOPPED;
    }
  if (!is_guaranteed || !elector_protocol_misreads_log (protocol, ELECTOR_LOG_PROPERTIES))
    return status;
  g_printerr ("elector-cli: %s\n", elector_script_describe_misread_log ());
  return ELECTOR_CLI_STOPPED;
}

/* A program still plays if Elector does not understand one of its declarations or attributes. But a run that the
 * intended guarantees might fail has not passed. A saved run keeps the status that it had. Returns the exit status. */
static int
weigh_misunderstandings (const Options *options, ElectorRun *run, int status)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (elector_run_get_scenario (run))->protocol;
  gboolean names_program = options->scenario.algorithm != NULL;
  gboolean is_at_stake = status == ELECTOR_CLI_OK && names_program && tests_guarantees (run);
  g_autoptr (GError) error = NULL;
  g_autofree char *cause = NULL;
  g_autofree char *message = NULL;

  if (!elector_protocol_check_declarations (protocol, &error))
    cause = g_strdup (error->message);
  else if (is_at_stake && elector_protocol_list_unreported (protocol) != 0)
    cause = elector_python_attributes_format_misnamed (protocol->source);
  if (cause == NULL)
    return status;
  message = elector_escape_terminal (g_strdelimit (cause, "\n", ' '));
  g_printerr (is_at_stake ? _("elector-cli: undecided: %s\n") : _("elector-cli: warning: %s\n"), message);
  return is_at_stake ? ELECTOR_CLI_STOPPED : status;
}

int
elector_cli_run (int argc, char **argv, GError **error)
{
  static Options options; /* its texts are needed to the end */
  ElectorCliPrinter *printer = &options.printer;
  g_autoptr (ElectorRun) run = NULL;
  g_autofree char *resolved = NULL;
  const GError *missed;
  guint start;
  int status;

  elector_cli_reset (&options, sizeof options);
  options.scenario.shows_settings = TRUE;
  if (!parse_options (&options, argc, argv, error)
      || (run = elector_cli_scenario_make_run (&options.scenario, error)) == NULL)
    return ELECTOR_CLI_USAGE;
  if (printer->since > elector_scenario_get_until (elector_run_get_scenario (run)))
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("--since: the run ends before that time"));
  if (!parse_fail_on (options.fail_on, elector_scenario_get_config (elector_run_get_scenario (run)), &printer->fail_on,
                      error))
    return ELECTOR_CLI_USAGE;
  if (g_strcmp0 (options.output, "-") == 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--output: name a file for the run"));
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  if (options.output != NULL && !save_run (run, options.output, error))
    return ELECTOR_CLI_USAGE;
  printer->fail_on |= elector_scenario_get_fail_on (elector_run_get_scenario (run));
  printer->run = run;
  resolved = elector_cli_describe_settings (elector_run_get_scenario (run));
  if (resolved != NULL && printer->format == ELECTOR_CLI_TEXT)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "", resolved);
  start = elector_trace_get_length (elector_run_get_trace (run));
  status = elector_cli_print_run (printer);
  missed = elector_run_check_point (run, start);
  if (missed != NULL)
    g_printerr (_("elector-cli: warning: %s\n"), missed->message);
  return weigh_log (&options, run, weigh_misunderstandings (&options, run, status));
}
