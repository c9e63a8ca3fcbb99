/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A forecast as text: a table of failures for each setting, and then one of all their bounds. */

#include "base/units.h"
#include "cli/cli-forecast.h"
#include "cli/cli-terminal.h"
#include "core/lease.h"
#include "experiments/forecast.h"

#include <glib/gi18n.h>

/* A reason goes below its row if the terminal leaves it fewer columns. */
#define REASON_WIDTH_MIN 24

static void
take_line (ElectorCliStyle style, const char *prefix, char *text)
{
  if (text != NULL && *text != '\0')
    elector_cli_print_line (style, prefix, text);
  g_free (text);
}

/* Says what the products' settings have become, for each setting of the experiment that differs from the one before. */
void
elector_cli_print_resolved (const ElectorExperiment *experiment)
{
  g_autofree char *last = NULL;

  for (guint i = 0; i < experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (experiment, i);
      char *text = elector_cli_describe_settings (setting->scenario);

      if (text != NULL && g_strcmp0 (text, last) != 0)
        take_line (ELECTOR_CLI_PLAIN, "",
                   experiment->settings->len > 1 ? g_strdup_printf ("%s: %s", setting->name, text) : g_strdup (text));
      g_free (last);
      last = text;
    }
}

void
elector_cli_print_preset_limits (const ElectorSystemPreset *preset, guint n_limits)
{
  g_print ("\n");
  /* Translators: a system, like "etcd" */
  take_line (ELECTOR_CLI_PLAIN, "", g_strdup_printf (_ ("Limits of the model of %s:"), _ (preset->title)));
  for (guint i = 0; i < n_limits; i++)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "  - ", _ (preset->limits[i]));
}

static gboolean
compares_systems (const ElectorExperiment *experiment)
{
  return !g_str_equal (elector_experiment_get_setting (experiment, 0)->series,
                       elector_experiment_get_setting (experiment, experiment->settings->len - 1)->series);
}

/* --- Columns --- */

/* Adds a line to a table, and returns its cells. */
static GPtrArray *
add_line (GPtrArray *lines, char *first)
{
  GPtrArray *cells = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (cells, first);
  g_ptr_array_add (lines, cells);
  return cells;
}

static const char *
get_cell (const GPtrArray *lines, guint line, guint column)
{
  const GPtrArray *cells = lines->pdata[line];

  return column < cells->len && cells->pdata[column] != NULL ? cells->pdata[column] : "";
}

/* The first n_left columns are aligned to the left, and the others to the right. */
static char *
format_line (const GPtrArray *lines, guint line, guint n_left)
{
  GString *text = g_string_new (NULL);

  for (guint column = 0; column < ((const GPtrArray *) lines->pdata[line])->len; column++)
    {
      const char *cell = get_cell (lines, line, column);
      int padding = 0;

      for (guint i = 0; i < lines->len; i++)
        padding = MAX (padding, (int) (g_utf8_strlen (get_cell (lines, i, column), -1) - g_utf8_strlen (cell, -1)));
      g_string_append_printf (text, "%*s%s%*s  ", column < n_left ? 0 : padding, "", cell,
                              column < n_left ? padding : 0, "");
    }
  return g_string_free (text, FALSE);
}

static void
print_line (const GPtrArray *lines, guint line, guint n_left)
{
  g_autofree char *text = format_line (lines, line, n_left);

  g_print ("%s\n", g_strchomp (text));
}

/* --- Failures --- */

/* Takes a text, and returns it with the number of a footnote, if there is a limit. */
static char *
add_footnote (char *text, const char *limit, GPtrArray *footnotes)
{
  g_autofree char *plain = text;
  guint index = footnotes->len;

  if (limit == NULL)
    return g_steal_pointer (&plain);
  if (!g_ptr_array_find (footnotes, limit, &index))
    g_ptr_array_add (footnotes, (gpointer) limit);
  return g_strdup_printf ("%s [%u]", plain, index + 1);
}

/* The median says "at least" in full; the other columns are kept narrow. */
static char *
format_briefly (const ElectorForecastRow *row, ElectorTime outage)
{
  g_autofree char *time = elector_forecast_format_outage (&(ElectorForecastRow) { .limit = row->limit }, outage);

  return time != NULL ? g_strconcat (row->may_be_longer ? "≥ " : "", time, NULL) : g_strdup (_ ("no end"));
}

static void
add_figures (GPtrArray *cells, const ElectorForecast *forecast, const ElectorForecastRow *row,
             const ElectorForecastRow *usual)
{
  /* The total outage of an unstable cluster only grows with the time for which it is watched. */
  if (elector_forecast_row_is_unstable (row) && row->watched > 0)
    return;
  if (row->p50 == ELECTOR_NEVER && (row->n_interrupted == 0 || row->n_interrupted == forecast->n_runs))
    return;
  g_ptr_array_add (cells, elector_forecast_format_interrupted (forecast, row));
  if (row->is_time_unknown)
    return;
  g_ptr_array_add (cells,
                   (row->p50 != ELECTOR_NEVER ? elector_forecast_format_outage : format_briefly) (row, row->p50));
  g_ptr_array_add (cells, format_briefly (row, row->p99));
  if (usual != NULL)
    g_ptr_array_add (cells, usual->outcome == ELECTOR_FORECAST_RECOVERS && usual->n_interrupted > 0
                                    && !usual->is_time_unknown && !elector_forecast_row_is_unstable (usual)
                                ? format_briefly (usual, usual->p50)
                                : g_strdup (elector_forecast_row_get_title (usual)));
}

static void
print_row (const GPtrArray *lines, guint line, const ElectorForecastRow *row)
{
  g_autofree char *text = format_line (lines, line, 2);
  guint width = elector_cli_get_width ();
  gboolean is_beside = row->reason != NULL && *get_cell (lines, line, 2) == '\0'
                       && (width == 0 || (guint) g_utf8_strlen (text, -1) + REASON_WIDTH_MIN <= width);

  if (!is_beside)
    print_line (lines, line, 2);
  if (row->reason != NULL)
    elector_cli_print_line (row->outcome > ELECTOR_FORECAST_DEGRADED ? ELECTOR_CLI_BAD : ELECTOR_CLI_NOTABLE,
                            is_beside ? text : "  ", row->reason);
}

/* defaults may be NULL. */
static void
print_failures (const ElectorCliForecast *self, const ElectorForecast *forecast, const ElectorForecast *defaults,
                GPtrArray *footnotes)
{
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  GPtrArray *cells = add_line (lines, g_strdup (_ ("If")));
  const char *const headings[] = { "", _ ("Outages"), _ ("median"), "p99", _ ("Defaults") };

  for (guint i = 0; forecast->n_runs > 0 && i < G_N_ELEMENTS (headings) - (defaults == NULL); i++)
    g_ptr_array_add (cells, g_strdup (headings[i]));
  for (const ElectorForecastRow *row = forecast->rows; row < forecast->rows + forecast->n_rows; row++)
    {
      cells = add_line (lines, row->kind == ELECTOR_LOSS_ASKED ? g_strdup_printf (_ ("“%s”"), self->fault)
                                                               : elector_forecast_format_failure (forecast, row));
      g_ptr_array_add (cells, add_footnote (g_strdup (elector_forecast_row_get_title (row)), row->limit, footnotes));
      add_figures (cells, forecast, row, elector_forecast_find_row (defaults, row));
    }
  print_line (lines, 0, 2);
  for (guint i = 0; i < forecast->n_rows; i++)
    print_row (lines, i + 1, &forecast->rows[i]);
}

/* Names the option that would make the question the user's own. */
static void
print_hint (const ElectorCliForecast *self, const ElectorForecast *forecast)
{
  const ElectorSystemPreset *preset = elector_scenario_get_product (forecast->scenario);
  const ElectorDeployment *deployment = forecast->deployment;

  if (preset == NULL || self->is_experiment)
    return;
  if (deployment == NULL || !deployment->is_stated)
    take_line (ELECTOR_CLI_PLAIN, "", g_strdup (_ (preset->hint)));
  else if (deployment->replication_factor == 0 && elector_deployment_has_brokers (deployment))
    take_line (ELECTOR_CLI_PLAIN, "", g_strdup (_ ("For your own topics, add --set replication.factor=N.")));
}

static void
print_setting (const ElectorCliForecast *self, const ElectorForecast *forecast, const ElectorForecast *defaults,
               GPtrArray *footnotes)
{
  g_autofree char *watched = elector_format_duration (MAX (forecast->rows[0].watched, self->until));

  take_line (ELECTOR_CLI_HEADLINE, "", elector_forecast_format_headline (forecast));
  take_line (ELECTOR_CLI_PLAIN, "",
             elector_forecast_format_subject (forecast->scenario, forecast->deployment, forecast->distances));
  take_line (ELECTOR_CLI_NOTABLE, "",
             elector_config_format_lease_warning (elector_scenario_get_config (forecast->scenario)));
  print_hint (self, forecast);
  g_print ("\n");
  print_failures (self, forecast, defaults, footnotes);
  g_print ("\n");
  if (forecast->n_runs > 0 && (forecast->rows[0].watched > 0 || self->until > 0))
    take_line (ELECTOR_CLI_PLAIN, "",
               g_strdup_printf (self->until > 0 || forecast->rows[0].kind == ELECTOR_LOSS_NONE
                                    ? _ ("Faults without an end were watched for %s.")
                                    : _ ("Your faults were watched for %s; --until changes that."),
                                watched));
  if (self->is_verbose)
    take_line (ELECTOR_CLI_PLAIN, "", elector_forecast_format_method (forecast));
  take_line (ELECTOR_CLI_PLAIN, "", elector_forecast_format_scope (forecast));
  g_print ("\n");
}

/* --- Bounds --- */

static const char *
get_heading (const ElectorCliForecast *self, guint i)
{
  const ElectorExperiment *experiment = self->experiment;
  const ElectorSetting *setting = i < experiment->settings->len ? elector_experiment_get_setting (experiment, i) : NULL;

  if (setting == NULL)
    return _ ("Defaults");
  if (compares_systems (experiment))
    return setting->name;
  return setting->x_text != NULL ? setting->x_text : _ ("Your settings");
}

static void
add_figure (const ElectorCliForecast *self, GPtrArray *lines, ElectorForecastFigure figure, GPtrArray *footnotes)
{
  static const char *const labels[ELECTOR_FORECAST_N_FIGURES] = {
    N_ ("Longest server outage that the leader always survived"), N_ ("Shortest server outage that always deposed it"),
    N_ ("Longest pause that the leader survived in every run"),   N_ ("Shortest pause that deposed it in every run"),
    N_ ("Failover after the leader’s host is lost, median"),      N_ ("Failover, 99th percentile"),
  };
  GPtrArray *cells = add_line (lines, g_strdup (_ (labels[figure])));
  gboolean applies = FALSE;

  for (guint i = 0; i < self->forecasts->len; i++)
    {
      const ElectorForecast *forecast = self->forecasts->pdata[i];
      char *text = elector_forecast_format_figure (forecast, figure);

      applies |= text != NULL;
      g_ptr_array_add (
          cells,
          add_footnote (text, figure <= ELECTOR_FORECAST_SERVER_DEPOSED ? forecast->server.limit : NULL, footnotes));
    }
  if (!applies)
    g_ptr_array_remove (lines, cells);
}

static void
print_bounds (const ElectorCliForecast *self, GPtrArray *footnotes)
{
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  GPtrArray *headings = add_line (lines, g_strdup (self->experiment->axis));
  GPtrArray *asked = NULL;

  for (guint i = 0; i < (self->is_experiment ? ELECTOR_FORECAST_N_FIGURES : ELECTOR_FORECAST_MEDIAN); i++)
    add_figure (self, lines, i, footnotes);
  if (self->fault != NULL)
    asked = add_line (lines, g_strdup_printf (_ ("Runs in which “%s” deposed it"), self->fault));
  for (guint i = 0; i < self->forecasts->len; i++)
    {
      const ElectorForecast *forecast = self->forecasts->pdata[i];

      if (self->forecasts->len > 1)
        g_ptr_array_add (headings, g_strdup (get_heading (self, i)));
      if (asked != NULL)
        g_ptr_array_add (asked, g_strdup_printf ("%u/%u", forecast->asked.n_deposed, forecast->n_runs));
    }
  for (guint i = self->forecasts->len == 1; i < lines->len; i++)
    print_line (lines, i, 1);
}

/* --- The whole answer --- */

static void
print_notes (const ElectorCliForecast *self, const GPtrArray *footnotes)
{
  const ElectorSystemPreset *last = NULL;

  for (guint i = 0; i < footnotes->len; i++)
    {
      g_autofree char *number = g_strdup_printf ("[%u] ", i + 1);

      elector_cli_print_line (ELECTOR_CLI_PLAIN, number, footnotes->pdata[i]);
    }
  elector_cli_print_line (ELECTOR_CLI_PLAIN, "",
                          _ ("“Outages” is the share of runs with a time in which no leader worked. The median "
                             "and the 99th percentile (p99) are of those runs’ total time."));
  if (self->forecasts->len > self->experiment->settings->len)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "",
                            _ ("In the table of failures, “Defaults” is the median with the default settings."));
  if (self->is_experiment)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "", _ ("A failover lasts until another node is elected."));
  if (self->fault == NULL)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "", _ ("For another failure, add a fault: -f \"pause leader for 2s\""));
  if (self->is_verbose)
    elector_cli_print_resolved (self->experiment);
  else
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "", _ ("To see how the runs were made, add --verbose."));
  for (guint i = 0; i < self->experiment->settings->len; i++)
    {
      const ElectorSystemPreset *preset =
          elector_scenario_get_product (elector_experiment_get_setting (self->experiment, i)->scenario);

      if (preset != NULL && preset != last)
        elector_cli_print_preset_limits (preset, preset->n_general_limits);
      last = preset;
    }
}

void
elector_cli_forecast_print_text (const ElectorCliForecast *self)
{
  g_autoptr (GPtrArray) footnotes = g_ptr_array_new ();
  guint n = self->experiment->settings->len;

  for (guint i = 0; i < n; i++)
    print_setting (self, self->forecasts->pdata[i], n < self->forecasts->len ? self->forecasts->pdata[n] : NULL,
                   footnotes);
  if (((const ElectorForecast *) self->forecasts->pdata[0])->n_runs == 0)
    return;
  print_bounds (self, footnotes);
  g_print ("\n");
  print_notes (self, footnotes);
}
