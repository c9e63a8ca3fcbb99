/* SPDX-License-Identifier: GPL-3.0-or-later */

/* elector-cli import: diagnoses the logs of a real cluster, or prints them as a run. */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "cli/cli-diagnosis-json.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/text-report.h"
#include "platform/platform.h"
#include "logs/replay/elector-replay.h"

#include <glib/gi18n.h>
#include <stdio.h>

/* Progress is shown on a terminal once the import has taken this long. */
#define PROGRESS_DELAY G_USEC_PER_SEC

typedef struct
{
  char **logs;
  char **clocks;
  char **format_files;
  char **excluded;
  char **included;
  char *format;
  gboolean why;
  gboolean no_clock_correction;
  gboolean is_markdown;
  ElectorCliPrinter printer;
} Options;

typedef struct
{
  gint64 began;
} Progress;

static void
clear_options (Options *self)
{
  g_strfreev (self->logs);
  g_strfreev (self->clocks);
  g_strfreev (self->format_files);
  g_strfreev (self->excluded);
  g_strfreev (self->included);
  g_free (self->format);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Options, clear_options)

static gboolean
parse_options (Options *self, int argc, char **argv, GError **error)
{
  gboolean why = FALSE;
  const GOptionEntry entries[] = {
    { "why", 0, self->why ? G_OPTION_FLAG_HIDDEN : 0, G_OPTION_ARG_NONE, &why,
      N_ ("The same as “elector-cli diagnose”"), NULL },
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format,
      N_ ("“text” or “json”; for a diagnosis also “markdown” (text)"), N_ ("FORMAT") },
    { "all", 0, 0, G_OPTION_ARG_NONE, &self->printer.all,
      N_ ("Verbose text: include routine events, or every incident, line and exclusion"), NULL },
    { "beats", 0, 0, G_OPTION_ARG_NONE, &self->printer.beats, N_ ("Print only the key events, a sentence each"), NULL },
    { "clock", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->clocks, N_ ("Add an offset to a member's times, like n3=-4h"),
      N_ ("MEMBER=OFFSET") },
    { "no-clock-correction", 0, 0, G_OPTION_ARG_NONE, &self->no_clock_correction,
      N_ ("Do not shift clocks that contradict causality"), NULL },
    { "format-file", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &self->format_files,
      N_ ("Also read logs with the patterns in this .format file"), N_ ("FILE") },
    { "exclude", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &self->excluded,
      N_ ("Leave out the files or folders of this name; * and ? are wildcards"), N_ ("NAME") },
    { "include", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &self->included,
      N_ ("Read the files of this name even if they look like notes"), N_ ("NAME") },
    { G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &self->logs, NULL, N_ ("LOG…") },
    G_OPTION_ENTRY_NULL,
  };
  const char *summary = self->why ? _ ("Explains each leader change in the logs of a real cluster, with evidence and\n"
                                       "advice. LOG is a file, a folder, an archive, or “-” for standard input.")
                                  : _ ("Prints the elections in the logs of a real cluster as a run. LOG is a file,\n"
                                       "a folder, an archive, or “-” for standard input.");

  if (!elector_cli_parse (&argc, &argv, entries, NULL, NULL, summary, error))
    return FALSE;
  self->why |= why;
  elector_platform_expand_wildcards (&self->logs);
  self->is_markdown = self->why && g_strcmp0 (self->format, "markdown") == 0;
  if (!self->is_markdown && !elector_cli_parse_format (self->format, FALSE, &self->printer.format, error))
    return FALSE;
  if (self->printer.beats && self->printer.format == ELECTOR_CLI_JSON && !self->why)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--beats prints text, not JSON"));
  if (self->logs == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("name a log file, a folder or an archive, or “-” for standard input"));
  return TRUE;
}

static void
show_progress (double fraction, gpointer data)
{
  Progress *progress = data;
  g_autofree char *text = NULL;

  if (fraction < 0 || g_get_monotonic_time () - progress->began < PROGRESS_DELAY)
    return;
  text = g_strdup_printf (_ ("Reading logs: %.0f%%"), fraction * 100);
  elector_cli_show_status (text);
}

/* The names of logs and their patterns have "/" on every system. paths may be NULL. */
static void
use_slashes (GStrv paths)
{
  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    elector_platform_use_slashes (paths[i]);
}

static ElectorLogSet *
read_logs (const Options *options, GError **error)
{
  guint n_inputs = g_strv_length (options->logs);
  g_autofree ElectorLogInput *inputs = g_new0 (ElectorLogInput, n_inputs);
  g_autoptr (GPtrArray) objects = g_ptr_array_new_with_free_func (g_object_unref);
  Progress progress = { .began = g_get_monotonic_time () };
  const ElectorImportOptions import_options = {
    .format_files = (const char *const *) options->format_files,
    .clocks = (const char *const *) options->clocks,
    .excluded = (const char *const *) options->excluded,
    .included = (const char *const *) options->included,
    .no_clock_correction = options->no_clock_correction,
    .progress = elector_cli_can_show_status () ? show_progress : NULL,
    .progress_data = &progress,
  };
  ElectorLogSet *logs;

  use_slashes (options->logs);
  use_slashes (options->excluded);
  use_slashes (options->included);
  for (guint i = 0; i < n_inputs; i++)
    {
      inputs[i].name = options->logs[i];
      if (g_str_equal (options->logs[i], "-"))
        g_ptr_array_add (objects, inputs[i].stream = elector_platform_open_stdin ());
      else
        g_ptr_array_add (objects, inputs[i].file = g_file_new_for_commandline_arg (options->logs[i]));
    }
  logs = elector_log_set_new (inputs, n_inputs, &import_options, NULL, error);
  elector_cli_show_status ("");
  return logs;
}

static void
print_diagnosis (const Options *options, ElectorDiagnosis *diagnosis)
{
  g_autofree char *text = NULL;

  if (options->printer.format == ELECTOR_CLI_JSON)
    {
      elector_cli_print_diagnosis_json (diagnosis);
      return;
    }
  text = elector_diagnosis_format_text (diagnosis, options->is_markdown ? ELECTOR_TEXT_MARKDOWN : ELECTOR_TEXT_PLAIN,
                                        options->printer.all, options->is_markdown ? 0 : elector_cli_get_width ());
  elector_cli_write (text);
}

static void
print_note (const char *note)
{
  g_autofree char *escaped = elector_escape_terminal (note);

  g_printerr ("elector-cli: %s\n", escaped);
}

static gboolean
has_gaps (const ElectorLeadership *leadership)
{
  for (guint i = 0; i < leadership->periods->len; i++)
    if (g_array_index (leadership->periods, ElectorPeriod, i).state == ELECTOR_PERIOD_NOT_COVERED)
      return TRUE;
  return FALSE;
}

static void
print_line (const char *text)
{
  g_autofree char *escaped = elector_escape_terminal (text);

  g_print ("%s\n", escaped);
}

/* Says what a replay is of, and where its times are not those of the logs. JSON has no place for that, so with JSON the
 * notes on times go to standard error. */
static void
print_preface (const ElectorClusterReport *report, gboolean is_json)
{
  void (*print) (const char *) = is_json ? print_note : print_line;
  g_autofree char *subject = elector_cluster_report_format_subject (report);

  if (!is_json)
    print_line (subject);
  if ((report->cluster->stamp & ELECTOR_STAMP_TIME) == 0)
    print (_ ("The logs have no timestamps. Times in the replay only give the order of the lines."));
  for (guint i = 1; i <= report->cluster->members->len; i++)
    {
      g_autofree char *shift = elector_cluster_report_format_shift (report, i);

      if (shift != NULL)
        print (shift);
    }
  if (!is_json && has_gaps (report->leadership))
    print_line (_ ("Where Elector cannot tell who led, the replay shows no leader."));
  if (!is_json)
    g_print ("\n");
}

/* Prints each cluster as a run of its own. */
static gboolean
print_replays (const Options *options, ElectorDiagnosis *diagnosis, GError **error)
{
  GPtrArray *reports = elector_diagnosis_get_reports (diagnosis);
  GPtrArray *notes = elector_log_set_get_notes (elector_diagnosis_get_logs (diagnosis));

  for (guint i = 0; i < notes->len; i++)
    print_note (notes->pdata[i]);
  for (guint i = 0; i < reports->len; i++)
    {
      g_autoptr (ElectorReplay) replay = elector_replay_new (diagnosis, reports->pdata[i], error);
      g_autoptr (ElectorRun) run = NULL;
      ElectorCliPrinter printer = options->printer;

      if (replay == NULL)
        {
          g_prefix_error_literal (error, _ ("use “elector-cli diagnose” for these logs: "));
          return FALSE;
        }
      if (i > 0 && printer.format != ELECTOR_CLI_JSON)
        g_print ("\n");
      print_preface (reports->pdata[i], printer.format == ELECTOR_CLI_JSON);
      run = elector_run_new_recorded (ELECTOR_RECORDING (replay));
      printer.run = run;
      elector_cli_print_run (&printer);
    }
  if (options->printer.format == ELECTOR_CLI_TEXT)
    g_print ("\n%s\n", _ ("To learn why the leader changed, use “elector-cli diagnose” with the same logs."));
  return TRUE;
}

static gboolean
check_inputs (const Options *options, GError **error)
{
  for (guint i = 0; options->logs[i] != NULL; i++)
    if (!g_str_equal (options->logs[i], "-") && !g_file_test (options->logs[i], G_FILE_TEST_EXISTS))
      return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("there is no file “%s”"), options->logs[i]);
  return TRUE;
}

static int
run_command (gboolean why, int argc, char **argv, GError **error)
{
  g_auto (Options) options = { .why = why };
  g_autoptr (ElectorLogSet) logs = NULL;
  g_autoptr (ElectorDiagnosis) diagnosis = NULL;

  if (!parse_options (&options, argc, argv, error))
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return check_inputs (&options, error) ? ELECTOR_CLI_OK : ELECTOR_CLI_USAGE;
  logs = read_logs (&options, error);
  diagnosis = logs != NULL ? elector_diagnosis_new (logs, NULL, error) : NULL;
  if (diagnosis == NULL)
    return ELECTOR_CLI_USAGE;
  if (!options.why)
    return print_replays (&options, diagnosis, error) ? ELECTOR_CLI_OK : ELECTOR_CLI_USAGE;
  print_diagnosis (&options, diagnosis);
  return ELECTOR_CLI_OK;
}

int
elector_cli_import (int argc, char **argv, GError **error)
{
  return run_command (FALSE, argc, argv, error);
}

int
elector_cli_diagnose (int argc, char **argv, GError **error)
{
  return run_command (TRUE, argc, argv, error);
}
