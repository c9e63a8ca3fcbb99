/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-forecast.h"

#include "base/csv.h"
#include "base/error.h"
#include "cli/cli-setting.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "core/sites.h"
#include "experiments/forecast.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"

#include <glib/gi18n.h>
#include <math.h>

static const ElectorForecast *
get_forecast (const ElectorCliForecast *self, guint i)
{
  return self->forecasts->pdata[i];
}

/* Returns "name=value" for each of the product's settings. */
static char *
format_settings (ElectorScenario *scenario)
{
  const ElectorSystemPreset *preset = elector_scenario_get_product (scenario);
  GString *text = g_string_new (NULL);

  for (guint i = 0; preset != NULL && i < preset->n_settings; i++)
    {
      g_autofree char *value = elector_scenario_format_setting (scenario, i);

      g_string_append_printf (text, "%s%s=%s", text->len > 0 ? ";" : "", preset->settings[i].name, value);
    }
  return g_string_free (text, FALSE);
}

/* --- JSON and CSV --- */

static json_t *
time_to_json (ElectorTime time)
{
  return time != ELECTOR_NEVER ? json_integer (time) : json_null ();
}

/* The columns that follow the recipe in CSV, in their order. */
static json_t *
make_row (const ElectorCliForecast *self, guint i)
{
  const ElectorForecast *forecast = get_forecast (self, i);
  const ElectorSystemPreset *preset = elector_scenario_get_product (forecast->scenario);
  const char *name =
      i < self->experiment->settings->len ? elector_experiment_get_setting (self->experiment, i)->name : "defaults";
  gboolean has_pauses = forecast->n_runs > 0;
  gboolean has_server = forecast->server.n_points > 0;
  json_t *row =
      json_pack ("{s:o, s:s?}", "name", elector_json_string (name), "preset", preset != NULL ? preset->id : NULL);

  json_object_set_new (row, "product_settings", elector_json_take_string (format_settings (forecast->scenario)));
  json_object_set_new (row, "n", json_integer (forecast->n_runs));
  json_object_set_new (row, "late", json_integer (forecast->n_late));
  json_object_set_new (row, "failover_p50_us", time_to_json (forecast->failover_p50));
  json_object_set_new (row, "failover_p99_us", time_to_json (forecast->failover_p99));
  json_object_set_new (row, "pause_survived_us", has_pauses ? time_to_json (forecast->pause.survived) : json_null ());
  json_object_set_new (row, "pause_deposed_us", has_pauses ? time_to_json (forecast->pause.deposed) : json_null ());
  json_object_set_new (row, "pause_step_us", has_pauses ? time_to_json (forecast->pause.step) : json_null ());
  json_object_set_new (row, "fault", elector_json_string (self->fault));
  json_object_set_new (row, "fault_deposed",
                       self->fault != NULL ? json_integer (forecast->asked.n_deposed) : json_null ());
  json_object_set_new (row, "fault_interrupted",
                       self->fault != NULL ? json_integer (forecast->rows[0].n_interrupted) : json_null ());
  json_object_set_new (row, "server_survived_us", has_server ? time_to_json (forecast->server.survived) : json_null ());
  json_object_set_new (row, "server_deposed_us", has_server ? time_to_json (forecast->server.deposed) : json_null ());
  return row;
}

static json_t *
members_to_json (const ElectorForecast *forecast)
{
  return elector_json_take_string (
      forecast->deployment != NULL ? elector_deployment_format (forecast->deployment, FALSE) : NULL);
}

/* The further columns of "forecast", in their order. */
static json_t *
make_failure (const ElectorForecast *forecast, const ElectorForecastRow *row)
{
  const ElectorSites *sites = elector_forecast_get_sites (forecast);
  /* A row that ended early had an outage in all of its runs or in none, and n_interrupted is scaled to all runs. */
  guint n_interrupted = MIN (row->n_interrupted, row->n_runs);
  json_t *object = json_pack ("{s:s, s:s, s:i}", "id", elector_loss_kind_to_id (row->kind), "outcome",
                              elector_forecast_outcome_to_id (row->outcome), "interrupted", (int) n_interrupted);

  json_object_set_new (object, "p50_us", time_to_json (row->p50));
  json_object_set_new (object, "p99_us", time_to_json (row->p99));
  json_object_set_new (object, "count", row->count > 0 ? json_integer (row->count) : json_null ());
  json_object_set_new (object, "site",
                       elector_json_string (row->site > 0 ? elector_sites_get_name (sites, row->site) : NULL));
  json_object_set_new (object, "watched_us", row->watched > 0 ? json_integer (row->watched) : json_null ());
  json_object_set_new (object, "reason", elector_json_string (row->reason));
  json_object_set_new (object, "limit", elector_json_string (row->limit));
  json_object_set_new (object, "role", elector_json_string (row->role != NULL ? row->role->id : NULL));
  json_object_set_new (object, "runs", json_integer (row->n_runs));
  return object;
}

/* The columns that follow "scenario" in JSON and "members" in CSV, in their order. */
static json_t *
make_verdict (const ElectorForecastRow *row)
{
  const ElectorForecastStability *stability = &row->stability;
  gboolean is_measured = stability->n_runs > 0;

  return json_pack ("{s:b, s:b, s:o, s:o}", "no_failover", row->no_failover, "unstable", stability->is_unstable,
                    "leader_changes_per_hour",
                    is_measured ? json_real (round (stability->changes_per_hour * 100) / 100) : json_null (),
                    "leaderless_share",
                    is_measured ? json_real (round (stability->leaderless_share * 1e6) / 1e6) : json_null ());
}

/* Names what p50_us and p99_us of a row measure. These columns are the last in CSV. */
static json_t *
make_measure (const ElectorForecastRow *row)
{
  gboolean is_first_only = elector_forecast_row_is_unstable (row) && row->watched == 0;

  return json_pack ("{s:s, s:i, s:b, s:b}", "measure", is_first_only ? "first-outage" : "outage", "stability_runs",
                    (int) row->stability.n_runs, "at_least", row->may_be_longer, "time_unknown", row->is_time_unknown);
}

static json_t *
distances_to_json (const ElectorForecast *forecast)
{
  return elector_json_take_string (forecast->distances != NULL ? elector_distances_format (forecast->distances) : NULL);
}

/* A forecast's failover ends at the election, like the measure "elected" of an experiment. */
static json_t *
make_subject (const ElectorForecast *forecast)
{
  char *subject = elector_forecast_format_subject (forecast->scenario, forecast->deployment, forecast->distances);

  return json_pack ("{s:o, s:s}", "subject", elector_json_take_string (subject), "failover_measure", "elected");
}

static void
add_failures (json_t *object, const ElectorForecast *forecast)
{
  json_t *failures = json_array ();
  g_autofree char *method = elector_forecast_format_method (forecast);
  g_autofree char *scope = elector_forecast_format_scope (forecast);

  for (const ElectorForecastRow *row = forecast->rows; row < forecast->rows + forecast->n_rows; row++)
    {
      json_t *failure = make_failure (forecast, row);

      if (row->count == 0)
        json_object_del (failure, "count");
      if (row->site == 0)
        json_object_del (failure, "site");
      json_object_set_new (
          failure, "scenario",
          elector_json_take_string (row->example != NULL ? elector_scenario_to_data (row->example) : NULL));
      json_object_update_new (failure, make_verdict (row));
      json_object_update_new (failure, make_measure (row));
      json_array_append_new (failures, failure);
    }
  json_object_set_new (object, "headline", elector_json_take_string (elector_forecast_format_headline (forecast)));
  json_object_set_new (object, "method", elector_json_take_string (g_strstrip (g_strjoin (" ", method, scope, NULL))));
  json_object_set_new (object, "failures", failures);
  json_object_set_new (object, "members", members_to_json (forecast));
  json_object_set_new (object, "rtt", distances_to_json (forecast));
  json_object_update_new (object, make_subject (forecast));
}

static void
add_lists (json_t *object, const ElectorForecast *forecast)
{
  const ElectorSystemPreset *preset = elector_scenario_get_product (forecast->scenario);
  json_t *settings = json_object (), *ignored = json_array (), *limits = json_array (), *pauses = json_array ();

  for (guint i = 0; preset != NULL && i < preset->n_settings; i++)
    json_object_set_new (settings, preset->settings[i].name,
                         elector_json_take_string (elector_scenario_format_setting (forecast->scenario, i)));
  for (guint i = 0; preset != NULL && preset->ignored[i] != NULL; i++)
    if ((elector_scenario_get_preset (forecast->scenario)->ignored >> i & 1) != 0)
      json_array_append_new (ignored, json_string (preset->ignored[i]));
  for (guint i = 0; preset != NULL && preset->limits[i] != NULL; i++)
    json_array_append_new (limits, elector_json_string (_ (preset->limits[i])));
  for (guint i = 0; i < forecast->pause.n_points; i++)
    json_array_append_new (pauses, json_pack ("{s:o, s:i}", "length_us",
                                              time_to_json (forecast->pause.points[i].fault.duration), "deposed",
                                              (int) forecast->pause.points[i].n_deposed));
  json_object_update_new (object, json_pack ("{s:o, s:o, s:o, s:o}", "product_settings", settings, "ignored", ignored,
                                             "limits", limits, "pauses", pauses));
}

static void
print_json (const ElectorCliForecast *self)
{
  g_autoptr (json_t) rows = json_array ();

  for (guint i = 0; i < self->forecasts->len; i++)
    {
      ElectorScenario *scenario = self->recipes->pdata[i];
      json_t *object = json_object ();

      elector_cli_add_recipe (object, scenario, self->experiment->seed, NULL);
      json_object_update_new (object, make_row (self, i));
      elector_cli_add_setting_numbers (object, &(ElectorSetting) { .scenario = scenario, .crashes = TRUE });
      add_lists (object, get_forecast (self, i));
      add_failures (object, get_forecast (self, i));
      json_array_append_new (rows, object);
    }
  elector_cli_print_json (rows, TRUE);
}

/* Prints the header before the first line. */
static void
print_csv_line (const char *recipe, json_t *cells, gboolean is_first)
{
  g_autofree char *ids = elector_recipe_format_ids ();
  g_autoptr (GString) header = g_string_new (ids);
  g_autoptr (GString) line = g_string_new (recipe);
  const char *key = NULL;
  json_t *cell = NULL;

  json_object_foreach (cells, key, cell)
    {
      g_string_append_printf (header, ",%s", key);
      g_string_append_c (line, ',');
      if (json_is_string (cell))
        elector_csv_append_field (line, json_string_value (cell));
      else if (json_is_integer (cell))
        g_string_append_printf (line, "%" G_GINT64_FORMAT, (gint64) json_integer_value (cell));
      else if (json_is_real (cell))
        g_string_append (line, g_ascii_formatd ((char[G_ASCII_DTOSTR_BUF_SIZE]) { 0 }, G_ASCII_DTOSTR_BUF_SIZE, "%.10g",
                                                json_real_value (cell)));
      else if (json_is_boolean (cell))
        g_string_append (line, json_is_true (cell) ? "true" : "false");
    }
  if (is_first)
    g_print ("%s\n", header->str);
  g_print ("%s\n", line->str);
}

static void
print_csv (const ElectorCliForecast *self)
{
  for (guint i = 0; i < self->forecasts->len; i++)
    {
      const ElectorForecast *forecast = get_forecast (self, i);
      g_autofree char *recipe = elector_recipe_format (self->recipes->pdata[i], self->experiment->seed, NULL);
      g_autoptr (json_t) cells = make_row (self, i);

      for (guint k = 0; k < (self->is_experiment ? 1 : forecast->n_rows); k++)
        {
          if (!self->is_experiment)
            {
              json_object_update_new (cells, make_failure (forecast, &forecast->rows[k]));
              json_object_set_new (cells, "members", members_to_json (forecast));
              json_object_update_new (cells, make_verdict (&forecast->rows[k]));
              json_object_set_new (cells, "rtt", distances_to_json (forecast));
            }
          json_object_update_new (cells, make_subject (forecast));
          if (!self->is_experiment)
            json_object_update_new (cells, make_measure (&forecast->rows[k]));
          print_csv_line (recipe, cells, i + k == 0);
        }
    }
}

/* --- Making it --- */

typedef struct
{
  const char *subject;
  guint n_runs;
  gint64 shown_at;
} Progress;

static void
show_progress (guint n_done, gpointer data)
{
  Progress *self = data;
  g_autofree char *text = NULL;

  if (g_get_monotonic_time () - self->shown_at < 100 * G_TIME_SPAN_MILLISECOND)
    return;
  self->shown_at = g_get_monotonic_time ();
  text = g_strdup_printf (_ ("Run %u of %u: %s"), n_done, MAX (n_done, self->n_runs), self->subject);
  elector_cli_show_status (text);
}

static gboolean
make_forecast (ElectorCliForecast *self, ElectorScenario *scenario, const ElectorDeployment *deployment, GError **error)
{
  g_autofree char *subject = elector_forecast_format_subject (scenario, deployment, NULL);
  Progress progress = { subject, self->experiment->n_runs };
  ElectorForecastPlan plan = { .n_runs = progress.n_runs,
                               .n_jobs = self->n_jobs,
                               .until = self->until,
                               .progress = show_progress,
                               .progress_data = &progress,
                               .deployment = deployment };
  ElectorForecast *forecast = NULL;
  ElectorDistances distances;
  ElectorScenarioParts parts;
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));

  if (elector_scenario_count_own_faults (scenario) > 0)
    return elector_refuse (
        error, ELECTOR_ERROR_SYNTAX,
        _ ("a forecast takes only faults without a time, like “crash leader”, and draws their moment "
           "itself; “elector-cli experiment” measures a scenario whose faults all have a time"));
  for (guint i = 0; self->faults != NULL && self->faults[i] != NULL; i++)
    if (!elector_faults_parse (faults, self->faults[i], FALSE, elector_scenario_get_config (scenario), error))
      return elector_cli_blame ("--fault", error);
  elector_distances_init (&distances, deployment != NULL
                                          ? &deployment->sites
                                          : elector_config_get_sites (elector_scenario_get_config (scenario)));
  for (guint i = 0; self->rtt != NULL && self->rtt[i] != NULL; i++)
    if (!elector_distances_add (&distances, self->rtt[i], error))
      return elector_cli_blame ("--rtt", error);
  if (elector_cli_is_rehearsal ())
    return TRUE;
  elector_scenario_parts_copy (&parts, scenario);
  parts.seed = self->experiment->seed;
  plan.scenario = elector_scenario_new (&parts);
  plan.fault = faults->len > 0 ? &g_array_index (faults, ElectorFault, 0) : NULL;
  plan.n_further = MAX (faults->len, 1) - 1;
  plan.distances = self->rtt != NULL ? &distances : NULL;
  if (!self->has_runs && elector_forecast_plan_has_loss (&plan, ELECTOR_FAULT_PACKET_LOSS))
    plan.n_runs = progress.n_runs = MIN (plan.n_runs, ELECTOR_FORECAST_PACKET_LOSS_RUNS);
  show_progress (0, &progress);
  forecast = elector_forecast_new (&plan, NULL, error);
  elector_cli_show_status ("");
  g_object_unref (plan.scenario);
  if (forecast != NULL)
    g_ptr_array_add (self->forecasts, forecast);
  return forecast != NULL;
}

/* Without --members, the recipe has the nodes that were asked for, even if only some of them vote. */
static gboolean
add_forecast (ElectorCliForecast *self, ElectorScenario *scenario, GError **error)
{
  ElectorDeployment deployment;
  g_autoptr (ElectorScenario) model = elector_cli_forecast_deploy (self, scenario, &deployment, error);

  if (model == NULL)
    return FALSE;
  if (self->forecasts->len < self->experiment->settings->len)
    elector_cli_forecast_warn_of_members (model, &deployment);
  g_ptr_array_add (self->recipes, g_object_ref (self->members != NULL ? model : scenario));
  return make_forecast (self, model, deployment.preset != NULL ? &deployment : NULL, error);
}

static void
warn_of_size (const ElectorCliForecast *self)
{
  g_autofree char *text = NULL;

  for (guint i = self->experiment->settings->len; text == NULL && i > 0; i--)
    {
      ElectorScenario *scenario = elector_experiment_get_setting (self->experiment, i - 1)->scenario;
      g_autoptr (ElectorScenario) model =
          elector_cli_forecast_deploy (self, scenario, &(ElectorDeployment) { 0 }, NULL);

      text = model != NULL ? elector_forecast_format_slowness (model) : NULL;
    }
  if (text != NULL)
    g_printerr ("%s %s\n", text, _ ("Ctrl+C stops it, and --runs=20 shortens it."));
}

gboolean
elector_cli_forecast_answer (ElectorCliForecast self, GError **error)
{
  const ElectorExperiment *experiment = self.experiment;
  g_autoptr (GPtrArray) forecasts = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_forecast_unref);
  g_autoptr (GPtrArray) recipes = g_ptr_array_new_with_free_func (g_object_unref);
  g_autofree char *faults = self.faults != NULL ? g_strjoinv ("; ", self.faults) : NULL;
  ElectorScenario *first = elector_experiment_get_setting (experiment, 0)->scenario;
  g_autoptr (ElectorScenario) defaults = NULL;
  g_autoptr (GError) warning = NULL;

  self.forecasts = forecasts;
  self.recipes = recipes;
  self.fault = faults;
  warn_of_size (&self);
  for (guint i = 0; i < experiment->settings->len; i++)
    if (!add_forecast (&self, elector_experiment_get_setting (experiment, i)->scenario, error))
      return experiment->settings->len > 1
             && elector_cli_blame (elector_experiment_get_setting (experiment, i)->name, error);
  if (elector_cli_is_rehearsal ())
    return TRUE;
  if (experiment->settings->len == 1 && elector_scenario_get_product (first) != NULL
      && get_forecast (&self, 0)->n_runs > 0)
    defaults = elector_scenario_new_with_defaults (first);
  /* The defaults may fail where the settings do not, as with a long latency. */
  if (defaults != NULL && !add_forecast (&self, defaults, &warning))
    g_printerr ("%s %s: %s\n", _ ("Warning:"), _ ("Defaults"), warning->message);
  if (self.format == ELECTOR_CLI_JSON)
    print_json (&self);
  else if (self.format == ELECTOR_CLI_CSV)
    print_csv (&self);
  else
    elector_cli_forecast_print_text (&self);
  return TRUE;
}
