/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/plot-scene.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <math.h>
#include <string.h>

/* Of more runs than this, so many are shown: evenly chosen by rank, the first and the last among them. */
#define DOTS_MAX 500
#define SWEPT_DOTS_MAX 60

#define RUN_BITS 32

/* In a row so many dots stand beside each other, and those above each other are so far apart, in rows. */
#define ROW_PLACES 150
#define ROW_STEP 0.035

/* So far from the middle of its row is the last dot at most. The label of the median stands above that. */
#define ROW_HALF 0.26

/* --- Names --- */

/* The dot of a run, 0 .. n - 1, of a setting. */
guint64
elector_results_plot_make_id (guint setting, guint run)
{
  return (guint64) setting << RUN_BITS | run;
}

void
elector_results_plot_split_id (guint64 id, guint *setting, guint *run)
{
  *setting = (guint) (id >> RUN_BITS);
  *run = (guint) (id & G_MAXUINT32);
}

/* Which curve a setting belongs to. */
guint
elector_results_plot_get_curve (const ElectorExperiment *experiment, guint setting)
{
  guint curve = 0;

  if (experiment->axis == NULL)
    return setting;
  for (guint i = 1; i <= setting; i++)
    curve += strcmp (elector_experiment_get_setting (experiment, i)->series,
                     elector_experiment_get_setting (experiment, i - 1)->series)
             != 0;
  return curve;
}

/* How many of 100 runs of a setting have no larger value than a run. */
static double
get_percentage (const ElectorResults *results, guint setting, guint run)
{
  gint64 value = elector_results_get_value (results, setting, run);
  guint n = 0;

  for (guint i = 0; i < results->n; i++)
    n += elector_results_get_value (results, setting, i) <= value;
  return 100.0 * n / results->n;
}

/* What a run is, and what a click on it does. */
char *
elector_results_plot_describe (const ElectorResults *results, guint64 id)
{
  const ElectorExperiment *experiment = results->experiment;
  const ElectorSetting *setting;
  g_autofree char *value = NULL, *swept = NULL;
  GString *text = g_string_new (NULL);
  guint i, run;

  elector_results_plot_split_id (id, &i, &run);
  setting = elector_experiment_get_setting (experiment, i);
  value = elector_results_format_value (results, i, (double) elector_results_get_value (results, i, run), FALSE);
  swept = experiment->axis != NULL ? g_strdup_printf (", %s %s", experiment->axis, setting->x_text) : g_strdup ("");
  g_string_append_printf (text, "%s%s\n", setting->series, swept);
  if (elector_results_is_late (results, i, run))
    g_string_append_printf (text, _("no leader in %s"), value);
  else
    g_string_append (text, value);
  g_string_append_printf (text, _(", seed %" PRIu64), elector_results_get_seed (results, run));
  g_string_append_printf (text, _("\n"
                                  "%.1f%% of the runs need at most this"), get_percentage (results, i, run));
  g_string_append (text, _("\nClick to see this run"));
  return g_string_free (text, FALSE);
}

/* Returns how many of a setting's runs a plot may show: none if the model cannot know their times. */
static guint
count_plottable (const ElectorResults *results, guint setting)
{
  return elector_results_explain_unknown (results, setting) == NULL ? results->n : 0;
}

static char *
format_value_axis (const ElectorResults *results)
{
  const char *name = _(results->experiment->quantity->name);

  if (results->experiment->quantity->unit != ELECTOR_UNIT_TIME)
    return g_strdup (name);
  if (elector_results_has_bound (results)) /* Translators: the title of an axis that shows lower bounds of durations */
    return g_strdup_printf (_("%s, at least (ms)"), name);
  /* Translators: the title of an axis that shows durations */
  return g_strdup_printf (_("%s (ms)"), name);
}

/* --- How values are distributed --- */

/* Which of n things, 0 .. n - 1, the i-th of n_shown is. */
static guint
choose (guint n, guint n_shown, guint i)
{
  return n_shown < 2 ? 0 : (guint) ((guint64) i * (n - 1) / (n_shown - 1));
}

/* The limit of the measurement is no result: the curve ends with the last run that had one. */
static void
add_distribution (ElectorPlotScene *scene, const ElectorResults *results, guint i)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
  ElectorPlotCurve *curve = elector_plot_scene_add_curve (scene, setting->series);
  g_autofree guint *runs = elector_results_sort (results, i);
  guint n = count_plottable (results, i), n_shown = MIN (n, DOTS_MAX);

  curve->is_steps = TRUE;
  for (guint k = 0; k < n_shown; k++)
    {
      guint rank = choose (n, n_shown, k);
      ElectorPlotDot dot = { (double) elector_results_get_value (results, i, runs[rank]), (rank + 1.0) / n,
                             elector_results_plot_make_id (i, runs[rank]) };

      if (elector_results_is_late (results, i, runs[rank]))
        break;
      g_array_append_vals (curve->vertices, &(ElectorPlotVertex) { dot.x, dot.y, 0, 0 }, 1);
      g_array_append_val (curve->dots, dot);
    }
  if (setting->statement.p50 != 0)
    g_array_append_vals (curve->marks, &(ElectorPlotDot) { (double) setting->statement.p50, 0.5 }, 1);
  if (setting->statement.max != 0)
    g_array_append_vals (curve->marks, &(ElectorPlotDot) { (double) setting->statement.max, 1 }, 1);
}

/* --- How they depend on something --- */

static void
add_swept (ElectorPlotCurve *curve, const ElectorResults *results, guint i)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
  g_autofree guint *runs = elector_results_sort (results, i);
  guint n = results->n, n_shown = MIN (n, SWEPT_DOTS_MAX);
  ElectorSummary s;

  if (elector_results_explain_unknown (results, i) != NULL)
    return;
  elector_results_summarize (results, i, &s);
  g_array_append_vals (curve->vertices,
                       &(ElectorPlotVertex) { setting->x, (double) s.p50, (double) s.p10, (double) s.p90 }, 1);
  for (guint k = 0; k < n_shown; k++)
    {
      guint run = runs[choose (n, n_shown, k)];
      ElectorPlotDot dot = { setting->x, (double) elector_results_get_value (results, i, run),
                             elector_results_plot_make_id (i, run) };

      g_array_append_val (curve->dots, dot);
    }
  if (setting->statement.p50 != 0)
    g_array_append_vals (curve->marks, &(ElectorPlotDot) { setting->x, (double) setting->statement.p50 }, 1);
}

static void
add_curves (ElectorPlotScene *scene, const ElectorResults *results)
{
  const ElectorExperiment *experiment = results->experiment;
  ElectorPlotCurve *curve = NULL;

  for (guint i = 0; i < experiment->settings->len; i++)
    {
      if (elector_results_plot_get_curve (experiment, i) == scene->curves->len)
        {
          curve = elector_plot_scene_add_curve (scene, elector_experiment_get_setting (experiment, i)->series);
          curve->has_band = TRUE;
          curve->shows_dots = TRUE;
        }
      add_swept (curve, results, i);
    }
}

static gboolean
sweeps_number (const ElectorExperiment *experiment)
{
  ElectorScenario *scenario = elector_experiment_get_setting (experiment, 0)->scenario;
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  const ElectorSystemPreset *preset = elector_scenario_get_preset (scenario)->preset;
  int key = elector_protocol_find_parameter (config->protocol, experiment->axis);
  int setting = preset != NULL ? elector_preset_find_setting (preset, experiment->axis) : -1;

  if (setting >= 0)
    return preset->settings[setting].unit == NULL;
  return g_str_equal (experiment->axis, "nodes") || (key >= 0 && config->protocol->parameters[key].is_number);
}

/* The plot of results that have at least one run of each setting. */
ElectorPlotScene *
elector_results_plot_new (const ElectorResults *results)
{
  const ElectorExperiment *experiment = results->experiment;
  gboolean is_time = experiment->quantity->unit == ELECTOR_UNIT_TIME;
  ElectorPlotUnit unit = is_time ? ELECTOR_PLOT_TIME : ELECTOR_PLOT_NUMBER, swept_unit = ELECTOR_PLOT_TIME;
  g_autofree char *value = format_value_axis (results), *swept = NULL;
  ElectorPlotScene *scene;

  if (experiment->axis == NULL)
    {
      scene = elector_plot_scene_new (value, unit, _("Share of the runs"), ELECTOR_PLOT_SHARE);
      for (guint i = 0; i < experiment->settings->len; i++)
        add_distribution (scene, results, i);
      return scene;
    }
  if (sweeps_number (experiment))
    swept_unit = ELECTOR_PLOT_NUMBER;
  else if (g_str_equal (experiment->axis, "loss") || g_str_equal (experiment->axis, "duplicate")
           || g_str_equal (experiment->axis, "packet-loss"))
    swept_unit = ELECTOR_PLOT_PER_MILLION;
  swept = swept_unit == ELECTOR_PLOT_TIME ? g_strdup_printf (_("%s (ms)"), experiment->axis)
                                          : g_strdup (experiment->axis);
  scene = elector_plot_scene_new (swept, swept_unit, value, unit);
  add_curves (scene, results);
  return scene;
}

/* --- Each dot is a run --- */

/* Says why a setting has no dots. */
static char *
explain_absence (const ElectorResults *results, guint i, guint shortest_run)
{
  g_autofree char *time = elector_format_measured (elector_results_get_value (results, i, shortest_run));

  if (elector_results_explain_unknown (results, i) != NULL)
    return g_strdup (_("The time is unknown"));
  /* The old leader may simply have kept its place. */
  if (elector_setting_awaits_replacement (elector_experiment_get_setting (results->experiment, i)))
    /* Translators: here and in the next, %s is a duration */
    return g_strdup_printf (_("No failover completed in %s"), time);
  return g_strdup_printf (_("At least %s in every run"), time);
}

/* Puts the runs of a setting into a row: each where its value is, and those with nearly the same, up to a factor or a
 * distance, above each other. */
static void
add_row (ElectorPlotScene *scene, const ElectorResults *results, guint i, double factor, double distance)
{
  const ElectorSetting *setting = elector_experiment_get_setting (results->experiment, i);
  double row = results->experiment->settings->len - 1 - i;
  g_autofree guint *runs = elector_results_sort (results, i);
  ElectorPlotCurve *curve = elector_plot_scene_add_curve (scene, setting->series);
  ElectorSummary summary;
  guint n = 0, n_here = 0, n_most = 1;

  elector_results_summarize (results, i, &summary);
  curve->shows_dots = TRUE;
  for (guint k = 0, n_runs = count_plottable (results, i); k < n_runs; k++)
    {
      double value = (double) elector_results_get_value (results, i, runs[k]);
      double last = n > 0 ? g_array_index (curve->dots, ElectorPlotDot, n - n_here).x : 0;
      ElectorPlotDot dot;

      if (elector_results_is_late (results, i, runs[k])) /* a limit of the measurement is no result */
        continue;
      n_here = n > 0 && value <= last * factor + distance ? n_here + 1 : 1;
      dot = (ElectorPlotDot) { value, (n_here / 2) * (n_here % 2 == 0 ? 1.0 : -1.0),
                               elector_results_plot_make_id (i, runs[k]) };
      g_array_append_val (curve->dots, dot);
      n_most = MAX (n_most, n_here);
      n++;
    }
  for (guint k = 0; k < n; k++)
    {
      ElectorPlotDot *dot = &g_array_index (curve->dots, ElectorPlotDot, k);

      dot->y = row + dot->y * MIN (ROW_STEP, ROW_HALF / (n_most / 2 + 1));
    }
  if (n == 0)
    curve->absence = explain_absence (results, i, runs[0]);
  else
    for (int end = -1; end <= 1; end += 2)
      g_array_append_vals (curve->vertices,
                           &(ElectorPlotVertex) { (double) summary.p50, row + ROW_HALF * end, 0, 0 }, 1);
}

/* The runs of settings that are not swept: a row for each, and a line at which half of its runs have ended. */
ElectorPlotScene *
elector_results_plot_new_rows (const ElectorResults *results)
{
  const ElectorExperiment *experiment = results->experiment;
  g_autofree char *value = format_value_axis (results);
  ElectorPlotScene *scene = elector_plot_scene_new (value, ELECTOR_PLOT_TIME, "", ELECTOR_PLOT_ROW);
  gint64 longest = 0, shortest = G_MAXINT64;
  gboolean is_log;

  for (guint i = 0; i < experiment->settings->len; i++)
    for (guint run = 0, n_runs = count_plottable (results, i); run < n_runs; run++)
      if (!elector_results_is_late (results, i, run))
        {
          longest = MAX (longest, elector_results_get_value (results, i, run));
          shortest = MIN (shortest, elector_results_get_value (results, i, run));
        }
  is_log = (double) longest > ELECTOR_PLOT_LOG_FACTOR * (double) shortest;
  for (guint i = 0; i < experiment->settings->len; i++)
    add_row (scene, results, i, is_log ? pow ((double) longest / (double) MAX (shortest, 1), 1.0 / ROW_PLACES) : 1,
             is_log ? 0 : (double) longest / ROW_PLACES);
  return scene;
}
