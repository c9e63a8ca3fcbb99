/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "base/spelling.h"
#include "base/units.h"
#include "cli/cli-forecast.h"
#include "cli/cli-names.h"
#include "cli/cli-setting.h"
#include "cli/cli-sweep.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "experiments/experiment-algorithms.h"
#include "experiments/shards.h"
#include "platform/platform.h"
#include "run/run-file.h"
#include "run/scenario-names.h"
#include "run/scenario-preset.h"
#include "script/script.h"

#include <glib/gi18n.h>
#include <stdio.h>
#include <string.h>

#define MAX_JOBS 1024

/* The steps of a program that reads the clock cannot be cached, so its forecast has fewer runs by default. */
#define CLOCK_RUNS 20

typedef struct
{
  /* As it stands on the command line. */
  ElectorCliScenario scenario;
  char **algorithms;
  char *measure;
  char **sweep;
  char *runs;
  char *seed;
  char *jobs;
  char *format_text;
  char *shard;
  char **member_values; /* of each --members */
  char *members;        /* all of them in one text */
  char **rtt;
  gboolean verbose;

  GStrv untimed;       /* the faults that strike at a random moment, or NULL */
  gboolean is_sweep;   /* it is made of the options, and has no name or file */
  guint64 n_jobs;
  guint64 part;
  guint64 n_parts;
  ElectorCliFormat format;
} Options;

static char *
describe (void)
{
  GString *text = g_string_new (_("With --preset, or a fault without a time, answers like “elector-cli forecast”.\n"
                                  "\n"
                                  "Otherwise, simulates many runs of a scenario or an algorithm for statistics. One\n"
                                  "list of values in --nodes or --set is a sweep. With a fault on the leader, it\n"
                                  "reports how often and how soon that leader is replaced. It also takes an\n"
                                  "experiment: a file, or one of these:"));
  guint n;
  const ElectorPreset *presets = elector_experiment_get_presets (&n);

  for (guint i = 0; i < n; i++)
    g_string_append_printf (text, "\n  %-14s %s", presets[i].id, _(presets[i].question));
  return g_string_free (text, FALSE);
}

static char *
describe_forecast (void)
{
  GString *text = g_string_new (_("Says what a cluster survives, and how long each failure leaves it without a\n"
                                  "working leader. --set takes the product’s own settings, which\n"
                                  "“elector-cli list presets” shows. One list of values in --nodes or --set is\n"
                                  "compared. The products, with their roles for --members:"));

  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    {
      const ElectorSystemPreset *preset = elector_preset_get (i);

      g_string_append_printf (text, "\n  %-16s %s\n%21s", preset->id, _(preset->summary), "");
      for (guint role = 0; role < preset->n_roles; role++)
        g_string_append_printf (text, "%s%s", role > 0 ? ", " : "", preset->roles[role].id);
    }
  g_string_append_printf (text, "\n\n%s",
                          _("With brokers, kafka answers as kafka-partition does, for the partition that\n"
                            "each failure hits hardest. --set replication.factor=N gives its replicas (3)."));
  return g_string_free (text, FALSE);
}

static gboolean
parse_options (Options *self, gboolean is_forecast, int *argc, char ***argv, GError **error)
{
  int hidden = is_forecast ? G_OPTION_FLAG_HIDDEN : 0;
  const GOptionEntry entries[] = {
    { "algorithm", 'a', 0, G_OPTION_ARG_STRING_ARRAY, &self->algorithms,
      N_("Algorithms to compare: names, FILE.py, or exec:COMMAND; can be repeated"), N_("LIST") },
    { "measure", 0, hidden, G_OPTION_ARG_STRING, &self->measure,
      N_("The metric to measure; see “elector-cli list measures” (downtime, or what suits the faults)"), N_("NAME") },
    { "sweep", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->sweep, N_("Compare the values of a parameter, or of “nodes”"),
      N_("NAME=A,B") },
    { "runs", 0, 0, G_OPTION_ARG_STRING, &self->runs, N_("Number of runs, or trials, for each curve or setting"), N_("N") },
    { "seed", 's', 0, G_OPTION_ARG_STRING, &self->seed, N_("Seed of the first run (1)"), N_("N") },
    { "jobs", 'j', 0, G_OPTION_ARG_STRING, &self->jobs, N_("Number of threads (one per processor)"), N_("N") },
    { "threads", 0, 0, G_OPTION_ARG_STRING, &self->jobs, N_("The same as --jobs"), N_("N") },
    { "shard", 0, hidden, G_OPTION_ARG_STRING, &self->shard,
      N_("Run only shard K of N, and print it as JSON for “elector-cli merge”"), N_("K/N") },
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format_text, N_("text, csv or json"),
      N_("FORMAT") },

    /* For "experiment", the list ends here. */
    { is_forecast ? "fault" : NULL, 'f', 0, G_OPTION_ARG_STRING_ARRAY, &self->scenario.faults,
      N_("Your own failure, without a time, like “crash server for 30s”; see “elector-cli list faults”; several strike "
         "together"), N_("FAULT") },
    { "nodes", 'n', 0, G_OPTION_ARG_STRING, &self->scenario.nodes,
      N_("Cluster size: a product’s members (3), or an algorithm’s nodes (5)"), N_("N") },
    { "members", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->member_values,
      N_("Members by site and role, like “East: 2 data | West: 2 data | Cloud: arbiter”; can be repeated"),
      N_("MEMBERS") },
    { "rtt", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->rtt,
      N_("Round-trip time between all sites, like “80ms”, or between two, like “East-West=80ms”; can be repeated"),
      N_("TIME") },
    { "until", 'u', 0, G_OPTION_ARG_STRING, &self->scenario.until,
      N_("For how long a fault without an end is watched"), N_("TIME") },
    { "verbose", 0, 0, G_OPTION_ARG_NONE, &self->verbose, N_("Also say how the runs were made"), NULL },
    G_OPTION_ENTRY_NULL
  };
  g_autofree char *summary = is_forecast ? describe_forecast () : describe ();

  elector_cli_reset (self, sizeof *self);
  self->scenario.keeps_operand = self->scenario.shows_settings = TRUE;
  self->scenario.prefers_preset = is_forecast;
  return elector_cli_parse (argc, argv, entries, &self->scenario, is_forecast ? _("PRODUCT|ALGORITHM…") : NULL, summary, error)
         && elector_cli_join_sites (self->member_values, TRUE, &self->members, error);
}

static gboolean
parse_shard (Options *self, GError **error)
{
  g_auto (GStrv) words = g_strsplit (self->shard, "/", 3);

  if (g_strv_length (words) == 2
      && elector_parse_number (words[1], 1, ELECTOR_RESULTS_PARTS_MAX, &self->n_parts, NULL)
      && elector_parse_number (words[0], 1, self->n_parts, &self->part, NULL))
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--shard: “%s” is not of the form K/N, like 1/4 to 4/4"),
                         self->shard);
}

static gboolean
read_options (Options *self, ElectorExperiment *experiment, GError **error)
{
  guint64 n_runs = experiment->n_runs, max_seed = G_MAXUINT64 - ELECTOR_EXPERIMENT_RUNS_MAX;

  self->n_jobs = elector_platform_count_cores ();
  self->part = self->n_parts = 1;
  if (!elector_cli_parse_number ("--runs", self->runs, 1, ELECTOR_EXPERIMENT_RUNS_MAX, &n_runs, error)
      || !elector_cli_parse_number ("--seed", self->seed, 0, max_seed, &experiment->seed, error)
      || !elector_cli_parse_number ("--jobs", self->jobs, 1, MAX_JOBS, &self->n_jobs, error)
      || !elector_cli_parse_format (self->format_text, TRUE, &self->format, error)
      || (self->shard != NULL && !parse_shard (self, error)))
    return FALSE;
  experiment->n_runs = (guint) n_runs;
  if (self->shard == NULL || self->format_text == NULL)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("a shard is always JSON; pass --format to “elector-cli merge” "
                                                        "instead"));
}

/* A preset, unless there is a file of that name. */
static ElectorExperiment *
load (const char *name, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (name);
  g_autofree char *data = NULL, *path = g_file_get_parse_name (file);
  ElectorExperiment *experiment;
  gsize length;

  if (g_file_query_exists (file, NULL))
    {
      data = elector_scenario_load_text (file, &length, error);
      return data != NULL ? elector_experiment_new_from_data (data, (gssize) length, path, error) : NULL;
    }
  experiment = elector_experiment_new_preset (name);
  if (experiment == NULL)
    elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                    _("there is no experiment, scenario or algorithm “%s” (see “elector-cli experiment --help”)"), name);
  return experiment;
}

/* Whether the operand names what "run" takes, and not an experiment. */
static gboolean
names_run (const char *name)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (name);
  g_autoptr (ElectorExperiment) preset = NULL;
  g_autofree char *data = NULL;
  gsize length = 0;

  if (g_file_query_exists (file, NULL) && !elector_cli_is_algorithm (name))
    {
      data = elector_scenario_load_text (file, &length, NULL);
      return data != NULL && !elector_run_file_has_group (data, (gssize) length, "experiment");
    }
  preset = elector_experiment_new_preset (name);
  return preset == NULL && (elector_cli_is_algorithm (name) || elector_cli_is_scenario (name));
}

/* --- Printing --- */

#define NAME_WIDTH_MIN 12

#define VALUE_WIDTH 10
#define BOUND_WIDTH 17 /* for "at least 10.2 s" */

static int
get_value_width (const ElectorResults *results)
{
  return elector_results_has_bound (results) ? BOUND_WIDTH : VALUE_WIDTH;
}

/* is_cut: it would have been larger. */
static void
print_value (const ElectorResults *results, guint setting, int width, double value, gboolean is_cut)
{
  gboolean is_time = results->experiment->quantity->unit == ELECTOR_UNIT_TIME;
  gboolean is_known = elector_results_explain_unknown (results, setting) == NULL;
  g_autofree char *number = is_time ? elector_results_format_value (results, setting, value, FALSE)
                                    : g_strdup_printf ("%.1f", value);
  g_autofree char *text = g_strconcat (is_cut && is_known ? ">" : "", number, NULL);

  g_print (" %*s", width, text);
}

static guint
get_name_width (const ElectorExperiment *experiment)
{
  glong width = NAME_WIDTH_MIN;

  for (guint i = 0; i < experiment->settings->len; i++)
    width = MAX (width, g_utf8_strlen (elector_experiment_get_setting (experiment, i)->name, -1));
  return (guint) width;
}

static void
print_row (const ElectorResults *results, guint i, guint width, int value_width)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
  g_autofree char *statement = elector_results_format_statement (setting);
  ElectorSummary s;

  if (!elector_results_summarize (results, i, &s))
    return;
  g_print ("%-*s", (int) width, setting->name);
  print_value (results, i, value_width, s.mean, s.cut < G_MAXINT64);
  print_value (results, i, value_width, (double) s.p50, s.p50 >= s.cut);
  print_value (results, i, value_width, (double) s.p90, s.p90 >= s.cut);
  print_value (results, i, value_width, (double) s.p99, s.p99 >= s.cut);
  print_value (results, i, value_width, (double) s.max, s.max >= s.cut);
  g_print (" %10u%s%s\n", s.n_late, *statement != '\0' ? "  " : "", statement);
}

/* The limit follows the timeouts, so the settings of a sweep may have a range of them. */
static char *
format_limits (const ElectorExperiment *experiment)
{
  ElectorRange limits = { ELECTOR_NEVER, 0 };

  for (guint i = 0; i < experiment->settings->len; i++)
    {
      ElectorTime limit =
        elector_experiment_get_limit (elector_scenario_get_config (elector_experiment_get_setting (experiment, i)->scenario));

      limits = (ElectorRange) { MIN (limits.low, limit), MAX (limits.high, limit) };
    }
  return elector_format_range (&limits);
}

/* The table's median leaves runs out. Where that matters, this prints the median that JSON, CSV and the Lab have. */
static void
print_overall_median (const ElectorResults *results, guint i, const ElectorSummary *summary)
{
  g_autofree char *median =
    elector_results_format_value (results, i, (double) summary->p50, summary->p50 >= summary->cut);

  g_print (_("  (median of all %u runs: %s)"), results->n, median);
}

/* Prints how often the leader was replaced, or how often there was an outage, and how long that took. */
static void
print_shares (const ElectorResults *results, const char *title, const char *method)
{
  guint width = get_name_width (results->experiment);
  int value_width = get_value_width (results);
  g_autofree char *measure = elector_results_format_measure (results);

  elector_cli_print_line (ELECTOR_CLI_HEADLINE, "", title);
  elector_cli_print_line (ELECTOR_CLI_PLAIN, "", measure);
  elector_cli_print_line (ELECTOR_CLI_PLAIN, "", method);
  g_print ("\n%-*s %10s %10s", (int) width, "", elector_results_is_outage (results) ? _("affected") : _("replaced"), "%");
  g_print (" %*s %*s %*s\n", value_width, _("median"), value_width, "p90", value_width, _("worst"));
  for (guint i = 0; i < results->experiment->settings->len; i++)
    {
      ElectorSubset subset = elector_results_summarize_subset (results, i);
      guint n_ended = subset.n_timed, n = subset.n, n_down;
      guint n_unstruck = elector_results_is_outage (results) ? 0 : elector_results_count_unstruck (results, i);
      ElectorSummary summary;

      elector_results_summarize (results, i, &summary);
      g_print ("%-*s", (int) width, elector_experiment_get_setting (results->experiment, i)->name);
      if (n_unstruck < results->n)
        g_print (" %10u %10.1f", n, 100.0 * n / (results->n - n_unstruck));
      for (guint k = 0; n_ended > 0 && k < G_N_ELEMENTS (subset.times); k++)
        print_value (results, i, value_width, (double) subset.times[k], FALSE);
      if (n == 0 && elector_results_is_outage (results))
        g_print ("  %s", _("no outage"));
      n_down = elector_results_is_outage (results) ? summary.n_late : elector_results_count_note (results, i, ELECTOR_NOTE_DOWN);
      if (n_down > 0 && elector_results_explain_unknown (results, i) != NULL)
        g_print (_("  (only the model is known to be down at the end, in %u of %u runs)"), n_down, results->n);
      else if (n_down > 0)
        g_print (_("  still down at the end in %u of %u runs"), n_down, results->n);
      if (n > n_ended && !elector_results_is_outage (results))
        g_print (_("  (no time for %u of %u runs, in which a live node never followed the new leader)"), n - n_ended, results->n);
      if (n_unstruck > 0)
        g_print (_("  (not counted: %u of %u runs had no leader for the fault to strike)"), n_unstruck, results->n);
      if (n_ended > 0 && summary.p50 != subset.times[0] && elector_results_explain_unknown (results, i) == NULL)
        print_overall_median (results, i, &summary);
      g_print ("\n");
    }
}

static void
print_replacements (const ElectorResults *results)
{
  g_autofree char *limit = format_limits (results->experiment);
  g_autofree char *title = g_strdup_printf (_("Replacement of the leader within %s of a fault"), limit);
  g_autofree char *method = g_strdup_printf (_("%u runs each. The times cover only the runs that replaced the leader."),
                                             results->n);

  print_shares (results, title, method);
}

static void
print_outages (const ElectorResults *results)
{
  g_autofree char *method = g_strdup_printf (_("%u runs each. The times cover only the affected runs, and of those only "
                                               "the ones that recovered."), results->n);

  print_shares (results, results->experiment->title, method);
}

static void
print_text (const ElectorResults *results)
{
  const ElectorExperiment *experiment = results->experiment;
  ElectorRange range = elector_setting_get_latency (elector_experiment_get_setting (experiment, 0));
  g_autofree char *latency = elector_format_range (&range);
  g_autofree char *method = elector_results_format_method (results);
  const char *const columns[] = { _("mean"), _("median"), "p90", "p99", _("worst") };
  guint width = get_name_width (experiment);
  int value_width = get_value_width (results);

  elector_cli_print_line (ELECTOR_CLI_HEADLINE, "", experiment->title);
  elector_cli_print_line (ELECTOR_CLI_PLAIN, "", method);
  if (experiment->sweep != NULL && experiment->sweep->keeps_ratio && experiment->axis != NULL)
    /* Translators: the name of a parameter */
    g_print (_("The algorithm’s other durations, such as its timeouts, change in proportion to “%s”.\n"),
             experiment->axis);
  if (g_strcmp0 (experiment->axis, "delay") != 0)
    g_print (_("One-way latency: %s, uniformly distributed.\n"), latency);
  g_print ("\n%-*s", (int) width, "");
  for (guint i = 0; i < G_N_ELEMENTS (columns); i++)
    g_print (" %*s", value_width, columns[i]);
  g_print (" %10s\n", _("late"));
  for (guint i = 0; i < experiment->settings->len; i++)
    print_row (results, i, width, value_width);
  if ((experiment->quantity->flags & ELECTOR_QUANTITY_BY_TYPE) == 0)
    return;
  g_print ("\n%s\n", _("Messages by type, mean:"));
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      g_autofree char *types = elector_results_format_types (results, i);

      g_print ("%-*s  %s\n", (int) width, elector_experiment_get_setting (experiment, i)->name, types);
    }
}

/* --- JSON --- */

/* The columns before this one are texts. */
#define FIRST_NUMBER 4

/* Returns a cell of a table's row. */
static json_t *
cell_to_json (const char *cell, guint column)
{
  if (*cell == '\0')
    return json_null ();
  if (column < FIRST_NUMBER)
    return elector_json_string (cell);
  if (strchr (cell, '.') != NULL)
    return json_real (g_ascii_strtod (cell, NULL));
  return json_integer (g_ascii_strtoll (cell, NULL, 10));
}

static json_t *
means_to_json (const ElectorResults *results, guint i)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
  const ElectorProtocol *protocol = elector_scenario_get_config (setting->scenario)->protocol;
  json_t *means = json_object ();

  for (guint type = 0; type < protocol->messages.length; type++)
    json_object_set_new (means, protocol->messages.ids[type],
                         json_real ((double) results->by_type[i * ELECTOR_MAX_MESSAGE_TYPES + type] / results->n));
  return means;
}

static json_t *
faults_to_json (const ElectorResults *results, guint i, ElectorNoteKind kind)
{
  ElectorScenario *scenario = elector_experiment_get_setting (results->experiment, i)->scenario;
  guint n_faults, n;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  json_t *array = json_array ();

  for (guint k = 0; k < n_faults; k++)
    if ((n = elector_results_count_note (results, i, ELECTOR_NOTE (kind, k))) > 0)
      json_array_append_new (array, json_pack ("{s:o, s:i}", "fault",
                                               elector_json_take_string (elector_scenario_format_fault (scenario, &faults[k])),
                                               "runs", (int) n));
  return array;
}

static void
add_subset (json_t *object, const ElectorResults *results, guint i)
{
  static const char *const suffixes[] = { "_p50_us", "_p90_us", "_max_us" };
  const char *id = elector_results_get_subset_id (results);
  ElectorSubset subset = elector_results_summarize_subset (results, i);
  gboolean has_times = subset.n_timed > 0 && elector_results_explain_unknown (results, i) == NULL;

  json_object_set_new (object, id, json_integer (subset.n));
  for (guint k = 0; k < G_N_ELEMENTS (suffixes); k++)
    {
      g_autofree char *key = g_strconcat (id, suffixes[k], NULL);

      json_object_set_new (object, key, has_times ? json_integer (subset.times[k]) : json_null ());
    }
}

static void
add_replacements (json_t *object, const ElectorResults *results, guint i)
{
  json_object_set_new (object, "no_leader", json_integer (elector_results_count_unstruck (results, i)));
  json_object_set_new (object, "replaced_by", faults_to_json (results, i, ELECTOR_NOTE_REPLACED));
  json_object_set_new (object, "still_down", json_integer (elector_results_count_note (results, i, ELECTOR_NOTE_DOWN)));
}

static void
print_json (const ElectorResults *results)
{
  g_autoptr (json_t) settings = json_array ();
  g_auto (GStrv) columns = elector_results_list_columns (results);

  for (guint i = 0; i < results->experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
      g_auto (GStrv) row = elector_results_list_row (results, i);
      json_t *object = NULL;

      if (row == NULL)
        continue;
      object = json_object ();
      elector_cli_add_recipe (object, setting->scenario, results->experiment->seed, NULL);
      json_object_set_new (object, "experiment", elector_json_string (results->experiment->id));
      for (guint column = 0; row[column] != NULL; column++)
        json_object_set_new (object, columns[column], cell_to_json (row[column], column));
      if ((setting->quantity->flags & ELECTOR_QUANTITY_BY_TYPE) != 0)
        json_object_set_new (object, "mean_by_type", means_to_json (results, i));
      elector_cli_add_setting_numbers (object, setting);
      json_object_set_new (object, "method", elector_json_take_string (elector_results_format_method (results)));
      if (elector_results_get_subset_id (results) != NULL)
        add_subset (object, results, i);
      if (elector_setting_awaits_replacement (setting))
        add_replacements (object, results, i);
      json_object_set_new (object, "missed_faults", faults_to_json (results, i, ELECTOR_NOTE_MISSED));
      if (elector_results_get_caveat (results, i) != NULL)
        json_object_set_new (object, "outage_note", elector_json_string (elector_results_get_caveat (results, i)));
      if (elector_results_times_product (results))
        json_object_update_new (object, elector_results_validity_to_json (results, i));
      json_array_append_new (settings, object);
    }
  elector_cli_print_json (settings, TRUE);
}

static void
print_preset_notes (const ElectorResults *results)
{
  const ElectorExperiment *experiment = results->experiment;
  const ElectorSetting *first = elector_experiment_get_setting (experiment, 0);
  const ElectorPresetUse *use = elector_scenario_get_preset (first->scenario);

  if (use->preset == NULL)
    return;
  g_print ("\n");
  elector_cli_print_resolved (experiment);
  if (use->is_complete && elector_setting_awaits_replacement (first))
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "",
                            _("The fault strikes at the same time in each run. Leave that time out to draw it at random."));
  if (use->is_complete) /* The notes on a bound have already stated the limit of its failure. */
    elector_cli_print_preset_limits (use->preset, elector_results_has_bound (results) ? use->preset->n_general_limits
                                                                                      : g_strv_length (use->preset->limits));
  else
    g_print ("%s\n    elector-cli forecast %s\n", _("To ask about your own cluster, add its settings to:"),
             use->preset->id);
}

static void
print_results (const ElectorResults *results, ElectorCliFormat format)
{
  g_autofree char *csv = NULL, *notes = NULL;

  if (format == ELECTOR_CLI_JSON)
    print_json (results);
  else if (format == ELECTOR_CLI_TEXT
           && elector_setting_awaits_replacement (elector_experiment_get_setting (results->experiment, 0)))
    print_replacements (results);
  else if (format == ELECTOR_CLI_TEXT)
    (elector_results_is_outage (results) ? print_outages : print_text) (results);
  else
    {
      csv = elector_results_to_csv (results);
      g_print ("%s", csv);
    }
  if (format != ELECTOR_CLI_TEXT)
    return;
  notes = elector_results_format_notes (results);
  g_print ("%s", notes);
  print_preset_notes (results);
}

/* --- Making it --- */

static int
make (ElectorExperiment *experiment, const Options *options, GError **error)
{
  g_autoptr (ElectorResults) results = elector_results_new (experiment, (guint) options->part,
                                                            (guint) options->n_parts, error);
  g_autofree char *part = NULL, *escaped = NULL;

  if (results == NULL)
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  if (!elector_results_run (results, (guint) options->n_jobs, NULL))
    {
      g_propagate_error (error, g_error_copy (results->error));
      return ELECTOR_CLI_USAGE;
    }
  if (options->shard == NULL)
    print_results (results, options->format);
  else
    {
      part = elector_shard_write (results);
      escaped = elector_cli_escape_controls (part);
      elector_cli_write (escaped); /* g_print() would convert it to the locale's encoding */
    }
  return ELECTOR_CLI_OK;
}

/* Applies --algorithm. *experiment may be NULL. */
static gboolean
replace_algorithms (ElectorExperiment **experiment, const Options *options, GError **error)
{
  g_autoptr (ElectorExperiment) original = g_steal_pointer (experiment);
  g_autoptr (GPtrArray) protocols = g_ptr_array_new ();
  gboolean has_command = FALSE;

  for (guint i = 0; options->algorithms[i] != NULL; i++)
    {
      const ElectorProtocol *protocol = elector_cli_find_algorithm (options->algorithms[i], error);

      if (protocol == NULL)
        return elector_cli_blame ("--algorithm", error);
      for (guint k = 0; k < protocols->len; k++)
        if (strcmp (((const ElectorProtocol *) protocols->pdata[k])->id, protocol->id) == 0)
          return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--algorithm: two algorithms are called “%s”"),
                                 protocol->id);
      has_command |= protocol->script != NULL && protocol->source == NULL;
      g_ptr_array_add (protocols, (gpointer) protocol);
    }
  *experiment = elector_experiment_new_with_algorithms (original, (const ElectorProtocol *const *) protocols->pdata,
                                                        protocols->len, error);
  if (*experiment == NULL)
    return elector_cli_blame ("--algorithm", error);
  if (options->shard == NULL || ((*experiment)->text != NULL && !has_command))
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("--shard with --algorithm needs an experiment that a file can describe: one sweep, with at "
                           "most one Python program and no command; beside a program, the other algorithms must have "
                           "their default settings"));
}

/* An experiment that has a name or a file, or the downtime of the algorithms. name may be NULL. */
static ElectorExperiment *
load_with_algorithms (const char *name, const Options *options, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = NULL;

  if (name != NULL && (experiment = load (name, error)) == NULL)
    return NULL;
  if (options->measure != NULL || elector_cli_scenario_has_options (&options->scenario))
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                      _("the experiment “%s” has its own settings: only --algorithm, --runs and --seed change it"), name);
      return NULL;
    }
  return options->algorithms[0] == NULL || replace_algorithms (&experiment, options, error) ? g_steal_pointer (&experiment)
                                                                                            : NULL;
}

/* --sweep is another spelling of a list in --nodes or --set. */
static void
take_sweeps (Options *self)
{
  for (char **sweep = self->sweep; sweep != NULL && *sweep != NULL; sweep++)
    if (g_str_has_prefix (*sweep, "nodes=") && self->scenario.nodes == NULL)
      self->scenario.nodes = *sweep + strlen ("nodes=");
    else
      {
        guint n = self->scenario.settings != NULL ? g_strv_length (self->scenario.settings) : 0;

        self->scenario.settings = g_renew (char *, self->scenario.settings, n + 2);
        self->scenario.settings[n] = *sweep;
        self->scenario.settings[n + 1] = NULL;
      }
}

/* Takes the faults without a time out of the options. */
static void
take_untimed_faults (Options *self)
{
  guint n = 0;

  for (char **fault = self->scenario.faults; self->measure == NULL && fault != NULL && *fault != NULL;)
    if (g_ascii_isalpha (**fault) && strchr (*fault, ' ') != NULL)
      {
        self->untimed = g_renew (char *, self->untimed, n + 2);
        self->untimed[n++] = elector_spelling_normalize_fault (*fault);
        self->untimed[n] = NULL;
        g_free (*fault);
        memmove (fault, fault + 1, g_strv_length (fault) * sizeof *fault);
      }
    else
      fault++;
}

/* "zookeeper" names an algorithm and a preset. With a setting in the product's own spelling, or a fault without a time,
 * the question is about the product. */
static gboolean
means_preset (const Options *self, const char *name)
{
  const ElectorSystemPreset *preset = elector_preset_find (name, NULL);
  g_auto (ElectorScenarioParts) parts = { 0 };

  if (preset == NULL || self->scenario.preset != NULL || !elector_scenario_parts_init_preset (&parts, preset, NULL))
    return FALSE;
  for (char **setting = self->scenario.settings; setting != NULL && *setting != NULL; setting++)
    {
      g_auto (GStrv) words = g_strsplit (*setting, "=", 2);
      const char *comma = strrchr (*setting, ',');

      if (g_strv_length (words) == 2 && elector_scenario_parts_knows_setting (&parts, words[0])
          && !elector_scenario_parts_set_parameter (&parts, words[0], comma != NULL ? comma + 1 : words[1], NULL))
        return TRUE;
    }
  return self->untimed != NULL;
}

static void
find_preset (Options *self)
{
  char ***names = self->algorithms != NULL ? &self->algorithms : &self->scenario.rest;

  if (*names == NULL || (*names)[1] != NULL || (self->algorithms != NULL && self->scenario.rest != NULL)
      || !means_preset (self, (*names)[0]))
    return;
  self->scenario.preset = g_strdup ((*names)[0]);
  g_clear_pointer (names, g_strfreev);
}

static ElectorExperiment *
find_experiment (Options *options, GError **error)
{
  char **rest = options->scenario.rest;
  gboolean is_changed = options->measure != NULL || elector_cli_scenario_has_options (&options->scenario);
  g_auto (GStrv) typed = options->algorithms;

  if (rest != NULL && rest[1] == NULL && typed == NULL && elector_cli_is_algorithm (rest[0]))
    typed = g_steal_pointer (&options->scenario.rest);
  options->algorithms = elector_cli_split_algorithms (typed);
  rest = options->scenario.rest;
  for (guint i = 0; options->algorithms[i] != NULL; i++)
    is_changed |= elector_names_find_preset (options->algorithms[i]) != NULL;
  if ((rest != NULL && rest[1] != NULL) || (rest == NULL && typed == NULL && !is_changed))
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                      _("name one experiment, scenario or algorithm: try “elector-cli experiment --help”"));
      if (rest != NULL)
        elector_cli_blame (rest[1], error);
      return NULL;
    }
  if (rest != NULL ? !names_run (rest[0]) : !is_changed)
    return load_with_algorithms (rest != NULL ? rest[0] : NULL, options, error);
  options->is_sweep = TRUE;
  if (options->shard == NULL)
    return elector_cli_make_sweep (&options->scenario, options->algorithms, options->measure, error);
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--shard needs an experiment with a name or a file"));
  return NULL;
}

/* Whether the question is what the settings will do: of presets without a fault or a measure, or with an untimed fault. */
static gboolean
wants_forecast (const Options *options, const ElectorExperiment *experiment)
{
  gboolean are_presets = options->is_sweep && options->measure == NULL;

  for (guint i = 0; are_presets && i < experiment->settings->len; i++)
    {
      ElectorScenario *scenario = elector_experiment_get_setting (experiment, i)->scenario;

      are_presets = elector_scenario_get_preset (scenario)->is_complete && elector_scenario_count_own_faults (scenario) == 0;
    }
  return are_presets || options->untimed != NULL;
}

static void
reduce_runs (ElectorExperiment *experiment)
{
  for (guint i = 0; i < experiment->settings->len && experiment->n_runs > CLOCK_RUNS; i++)
    {
      const ElectorProtocol *protocol = elector_scenario_get_config (elector_experiment_get_setting (experiment, i)->scenario)->protocol;

      if (protocol->script == NULL || !elector_protocol_reads_clock (protocol))
        continue;
      experiment->n_runs = CLOCK_RUNS;
      g_printerr (_("%s reads the clock, which makes its runs slow, so it gets %u; --runs changes that.\n"), protocol->id,
                  experiment->n_runs);
    }
}

static int
answer (const Options *options, ElectorExperiment *experiment, GError **error)
{
  ElectorCliForecast question = { experiment, options->untimed, 0, (guint) options->n_jobs, options->format,
                                  !options->scenario.prefers_preset, &options->scenario, options->members };

  question.rtt = options->rtt;
  question.has_runs = options->runs != NULL;
  question.is_verbose = options->verbose || question.is_experiment;
  if (options->runs == NULL)
    reduce_runs (experiment);
  if (options->scenario.until != NULL)
    question.until = elector_scenario_get_until (elector_experiment_get_setting (experiment, 0)->scenario);
  return elector_cli_forecast_answer (question, error) ? ELECTOR_CLI_OK : ELECTOR_CLI_USAGE;
}

int
elector_cli_experiment (int argc, char **argv, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = NULL;
  static Options options; /* its texts are needed to the end */

  if (!parse_options (&options, FALSE, &argc, &argv, error))
    return ELECTOR_CLI_USAGE;
  take_sweeps (&options);
  take_untimed_faults (&options);
  find_preset (&options);
  if ((experiment = find_experiment (&options, error)) == NULL || !read_options (&options, experiment, error))
    return ELECTOR_CLI_USAGE;
  return wants_forecast (&options, experiment) ? answer (&options, experiment, error) : make (experiment, &options, error);
}

/* Replaces the error of a file that was never meant as a scenario. */
static void
explain_foreign_file (const char *name, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (name);
  gsize length = 0;
  g_autofree char *data = elector_scenario_load_text (file, &length, NULL);

  if (data == NULL || g_str_has_suffix (name, ".elector") || elector_run_file_has_group (data, (gssize) length, "scenario"))
    return;
  g_clear_error (error);
  elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                  _("%s is no scenario, and a forecast reads no product’s files: name the product, and give its settings with "
                    "--set and its members with --members"), name);
}

/* Gathers the systems of "forecast" in algorithms. An operand that names a scenario stays. */
static gboolean
take_systems (Options *self, GError **error)
{
  g_auto (GStrv) typed = g_steal_pointer (&self->algorithms);
  char **rest = self->scenario.rest;

  if (typed == NULL && rest != NULL && !elector_cli_is_scenario (rest[0]))
    typed = g_steal_pointer (&self->scenario.rest);
  self->algorithms = elector_cli_split_algorithms (typed);
  for (char **name = self->algorithms; *name != NULL; name++)
    if (!elector_cli_is_algorithm (*name))
      {
        g_autoptr (GPtrArray) presets = elector_cli_names_list ("presets");
        g_autofree char *list = elector_cli_names_join (presets);

        explain_foreign_file (*name, error);
        if (*error != NULL)
          return FALSE;
        if (name != self->algorithms && rest != NULL && rest[1] != NULL && self->scenario.faults != NULL)
          return elector_cli_words_refuse_stray (*name, error);
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _("there is no product or algorithm “%s”; the products are %s. Any other is not modeled. If it "
                                 "elects its leader by a majority, "
                                 "“elector-cli forecast raft” with your --nodes or --sites still says which losses leave "
                                 "one, but its times are not yours."), *name, list);
      }
  return typed != NULL || rest != NULL || self->scenario.preset != NULL
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("name a product or an algorithm: try “elector-cli forecast --help”"));
}

int
elector_cli_forecast (int argc, char **argv, GError **error)
{
  g_autoptr (ElectorExperiment) experiment = NULL;
  static Options options; /* its texts are needed to the end */

  for (int i = 1; i < argc; i++)
    if (g_regex_match_simple ("^--(arbiter|observer|learner|weight)s?(=|$)", argv[i], G_REGEX_RAW, 0))
      return elector_refuse (error, ELECTOR_ERROR_RANGE, "%s: %s", argv[i], elector_preset_describe_weights ());
  if (!parse_options (&options, TRUE, &argc, &argv, error) || !take_systems (&options, error))
    return ELECTOR_CLI_USAGE;
  if (options.measure != NULL || options.shard != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--measure and --shard belong to “elector-cli experiment”"));
  take_sweeps (&options);
  take_untimed_faults (&options);
  if (options.members != NULL && options.scenario.nodes == NULL && g_regex_match_simple ("^\\d+(,\\d+)*$", options.members, 0, 0))
    options.scenario.nodes = g_steal_pointer (&options.members);
  options.scenario.has_members = options.members != NULL;
  elector_cli_forecast_choose_preset (&options.scenario.preset, options.members);
  for (char **name = options.algorithms; *name != NULL; name++)
    elector_cli_forecast_choose_preset (name, options.members);
  experiment = elector_cli_make_sweep (&options.scenario, options.algorithms, NULL, error);
  if (experiment == NULL && options.scenario.rest != NULL)
    explain_foreign_file (options.scenario.rest[0], error);
  if (experiment == NULL || !read_options (&options, experiment, error))
    return ELECTOR_CLI_USAGE;
  return answer (&options, experiment, error);
}

/* --- Joining the parts --- */

/* Larger than any part that can be. */
#define PART_SIZE_MAX ((gsize) 1024 * 1024 * 1024)

static ElectorResults *
load_part (const char *name, GError **error)
{
  g_autoptr (GMappedFile) file = g_mapped_file_new (name, FALSE, error);

  if (file == NULL)
    return NULL;
  if (g_mapped_file_get_length (file) > PART_SIZE_MAX)
    {
      g_set_error (error, G_FILE_ERROR, G_FILE_ERROR_INVAL, _("%s: the file is too large for a shard"), name);
      return NULL;
    }
  return elector_shard_read (g_mapped_file_get_contents (file), g_mapped_file_get_length (file), name, error);
}

/* Releases may simulate or measure differently. A shard stores no resolved options, so the labels are this release's. */
static void
warn_of_mixed_releases (ElectorResults *const *shards, char **names, guint n_shards)
{
  const char *version = strchr (shards[0]->producer, ' ');

  if (g_strcmp0 (version, " " ELECTOR_VERSION) != 0)
    {
      g_autofree char *release = elector_escape_terminal (version != NULL ? version + 1 : "0.1.0");

      g_printerr (_("elector-cli: warning: Elector %s wrote %s; the output has the version, options and defaults of %s, "
                    "which its runs may not have had\n"), release, names[0], ELECTOR_VERSION);
    }
  for (guint i = 1; i < n_shards; i++)
    if (shards[i]->producer != shards[0]->producer)
      {
        g_printerr (_("elector-cli: warning: different releases wrote %s and %s; their runs may not be comparable\n"),
                    names[0], names[i]);
        return;
      }
}

int
elector_cli_merge (int argc, char **argv, GError **error)
{
  g_autofree char *format_text = NULL;
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &format_text, N_("text, csv or json"), N_("FORMAT") },
    elector_cli_get_trust_option (),
    G_OPTION_ENTRY_NULL
  };
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_results_unref);
  g_autoptr (ElectorResults) results = NULL;
  g_auto (GStrv) names = NULL;
  ElectorCliFormat format;

  if (!elector_cli_parse (&argc, &argv, entries, NULL, _("SHARD…"),
                          _("Merges the shards written by “elector-cli experiment --shard”, and prints\n"
                            "what a single process would have printed."), error))
    return ELECTOR_CLI_USAGE;
  if (argc < 2)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("name the shards: try “elector-cli merge --help”"));
  if (!elector_cli_parse_format (format_text, TRUE, &format, error))
    return ELECTOR_CLI_USAGE;
  names = g_new0 (char *, argc);
  for (int i = 1; i < argc; i++)
    names[i - 1] = g_strdup (argv[i]);
  elector_platform_expand_wildcards (&names);
  for (guint i = 0; names[i] != NULL; i++)
    {
      ElectorResults *part = load_part (names[i], error);

      if (part == NULL)
        return ELECTOR_CLI_USAGE;
      g_ptr_array_add (parts, part);
    }
  results = elector_shards_merge ((ElectorResults *const *) parts->pdata, (const char *const *) names, parts->len,
                                  error);
  if (results == NULL)
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  warn_of_mixed_releases ((ElectorResults *const *) parts->pdata, names, parts->len);
  print_results (results, format);
  return ELECTOR_CLI_OK;
}
