/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-forecast.h"

#include "base/csv.h"
#include "base/error.h"
#include "base/spelling.h"
#include "base/units.h"
#include "cli/cli-setting.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "core/lease.h"
#include "experiments/forecast.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"

#include <glib/gi18n.h>

#define COLUMN_WIDTH_MIN 10

typedef struct
{
  const ElectorExperiment *experiment;
  GPtrArray *forecasts; /* one for each setting, and then perhaps that of the defaults */
  const char *fault;    /* or NULL */
  gboolean is_default;  /* the only setting has the defaults */
} Answer;

static const ElectorSystemPreset *
get_preset (ElectorScenario *scenario)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);

  return use->is_complete ? use->preset : NULL;
}

static const ElectorForecast *
get_forecast (const Answer *self, guint i)
{
  return self->forecasts->pdata[i];
}

/* Returns "name=value" for each of the product's settings in a set. */
static char *
format_settings (ElectorScenario *scenario, guint32 set, const char *separator)
{
  const ElectorSystemPreset *preset = get_preset (scenario);
  GString *text = g_string_new (NULL);

  for (guint i = 0; preset != NULL && i < preset->n_settings; i++)
    {
      g_autofree char *value = elector_scenario_format_setting (scenario, i);

      if ((set >> i & 1) != 0)
        g_string_append_printf (text, "%s%s=%s", text->len > 0 ? separator : "", preset->settings[i].name, value);
    }
  return g_string_free (text, FALSE);
}

/* --- Text --- */

static void
take_line (ElectorCliStyle style, const char *prefix, char *text)
{
  if (text != NULL)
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
elector_cli_print_preset_limits (const ElectorSystemPreset *preset)
{
  g_print ("\n");
  /* Translators: a system, like "etcd" */
  take_line (ELECTOR_CLI_PLAIN, "", g_strdup_printf (_ ("Limits of the model of %s:"), _ (preset->title)));
  for (guint i = 0; preset->limits[i] != NULL; i++)
    elector_cli_print_line (ELECTOR_CLI_PLAIN, "  - ", _ (preset->limits[i]));
}

static gboolean
compares_systems (const ElectorExperiment *experiment)
{
  return !g_str_equal (elector_experiment_get_setting (experiment, 0)->series,
                       elector_experiment_get_setting (experiment, experiment->settings->len - 1)->series);
}

/* Names what all columns have in common. */
static void
print_headline (const Answer *self)
{
  ElectorScenario *scenario = get_forecast (self, 0)->scenario;
  const ElectorSystemPreset *preset = get_preset (scenario);
  const char *axis = self->experiment->axis != NULL ? self->experiment->axis : "";
  int swept = preset != NULL ? elector_preset_find_setting (preset, axis) : -1;
  g_autofree char *settings = format_settings (scenario, swept >= 0 ? ~(1U << swept) : G_MAXUINT32, ", ");
  g_autofree char *delay = elector_format_range (&elector_scenario_get_network (scenario)->delay);
  GString *text = g_string_new (elector_experiment_get_setting (self->experiment, 0)->series);
  guint n_servers = preset != NULL ? preset->n_servers : 0;
  guint n_members = elector_scenario_get_config (scenario)->n_nodes - n_servers;

  if (!g_str_equal (axis, "nodes"))
    g_string_append_printf (g_string_append (text, ", "), ngettext ("%u member", "%u members", n_members), n_members);
  if (*settings != '\0')
    g_string_append_printf (text, ", %s", settings);
  if (!elector_spelling_is_same_name (axis, "delay"))
    g_string_append_printf (text, ", delay=%s", delay);
  take_line (ELECTOR_CLI_HEADLINE, "", g_string_free (text, FALSE));
}

static const char *
get_heading (const Answer *self, guint i)
{
  const ElectorExperiment *experiment = self->experiment;
  const ElectorSetting *setting = i < experiment->settings->len ? elector_experiment_get_setting (experiment, i) : NULL;

  if (setting == NULL || self->is_default)
    return _ ("Defaults");
  if (compares_systems (experiment))
    return setting->name;
  return setting->x_text != NULL ? setting->x_text : _ ("Your settings");
}

/* Row 0 has the headings, and the last two the fault. */
static char *
format_cell (const Answer *self, guint row, guint column)
{
  const ElectorForecast *forecast = get_forecast (self, column);

  if (row == 0)
    return g_strdup (get_heading (self, column));
  if (row <= ELECTOR_FORECAST_N_FIGURES)
    return elector_forecast_format_figure (forecast, (ElectorForecastFigure) (row - 1));
  return g_strdup_printf ("%u/%u",
                          row == ELECTOR_FORECAST_N_FIGURES + 1 ? forecast->asked.n_deposed : forecast->n_interrupted,
                          forecast->n_runs);
}

static int
get_width (const char *text)
{
  return (int) g_utf8_strlen (text, -1);
}

static void
print_table (const Answer *self)
{
  g_autofree char *asked =
      self->fault != NULL ? g_strdup_printf (_ ("Runs in which “%s” deposed it"), self->fault) : NULL;
  const char *const labels[] = {
    self->experiment->axis != NULL ? self->experiment->axis : "",
    _ ("Failover after the leader’s host is lost, median"),
    _ ("Failover, 99th percentile"),
    _ ("Longest pause that the leader survived in every run"),
    _ ("Shortest pause that deposed it in every run"),
    asked,
    _ ("Runs in which that caused an outage"),
    NULL,
  };
  int width = 0;

  for (guint row = 0; labels[row] != NULL; row++)
    width = MAX (width, get_width (labels[row]));
  for (guint row = 0; labels[row] != NULL; row++)
    {
      g_print ("%s%*s", labels[row], width - get_width (labels[row]), "");
      for (guint i = 0; i < self->forecasts->len; i++)
        {
          g_autofree char *cell = format_cell (self, row, i);
          int padding = MAX (get_width (get_heading (self, i)), COLUMN_WIDTH_MIN) - get_width (cell);

          g_print ("  %*s%s", MAX (padding, 0), "", cell);
        }
      g_print ("\n");
    }
}

static void
print_method (const Answer *self)
{
  const ElectorForecast *first = get_forecast (self, 0);
  g_autofree char *example =
      elector_format_duration ((first->survived / first->step + first->n_pauses + 1) / 2 * first->step);
  const char *caveat = NULL;

  for (guint i = 0; i < self->forecasts->len; i++)
    {
      const ElectorForecast *forecast = get_forecast (self, i);
      g_autofree char *limit = elector_format_duration (forecast->limit);
      g_autofree char *warning = elector_config_format_lease_warning (elector_scenario_get_config (forecast->scenario));

      if (caveat == NULL && self->fault != NULL)
        caveat =
            elector_outage_get_caveat (elector_scenario_get_network (forecast->scenario), &forecast->asked.fault, 1);
      if (warning != NULL)
        take_line (ELECTOR_CLI_NOTABLE, "", g_strdup_printf ("%s: %s", get_heading (self, i), warning));
      if (forecast->n_late > 0) /* Translators: the heading of a column, a duration, and two numbers of runs */
        take_line (ELECTOR_CLI_NOTABLE, "",
                   g_strdup_printf (_ ("%s: no new leader within %s in %u of %u runs."), get_heading (self, i), limit,
                                    forecast->n_late, forecast->n_runs));
    }
  take_line (ELECTOR_CLI_PLAIN, "",
             g_strdup_printf (_ ("From %u simulated runs each, with the fault at a random moment."), first->n_runs));
  take_line (ELECTOR_CLI_PLAIN, "", g_strdup (caveat));
  if (self->fault == NULL)
    take_line (ELECTOR_CLI_PLAIN, "",
               g_strdup_printf (_ ("For the risk of one pause, add: -f \"pause leader for %s\""), example));
}

static void
print_text (const Answer *self)
{
  const ElectorSystemPreset *last = NULL;

  if (!compares_systems (self->experiment))
    print_headline (self);
  elector_cli_print_resolved (self->experiment);
  g_print ("\n");
  print_table (self);
  g_print ("\n");
  print_method (self);
  for (guint i = 0; i < self->forecasts->len; i++)
    {
      const ElectorSystemPreset *preset = get_preset (get_forecast (self, i)->scenario);

      if (preset != NULL && preset != last)
        elector_cli_print_preset_limits (preset);
      last = preset;
    }
}

/* --- JSON and CSV --- */

static json_t *
time_to_json (ElectorTime time)
{
  return time != ELECTOR_NEVER ? json_integer (time) : json_null ();
}

/* The columns that follow the recipe in CSV, in their order. */
static json_t *
make_row (const Answer *self, guint i)
{
  const ElectorForecast *forecast = get_forecast (self, i);
  const ElectorSystemPreset *preset = get_preset (forecast->scenario);
  const char *name =
      i < self->experiment->settings->len ? elector_experiment_get_setting (self->experiment, i)->name : "defaults";
  json_t *row =
      json_pack ("{s:o, s:s?}", "name", elector_json_string (name), "preset", preset != NULL ? preset->id : NULL);

  json_object_set_new (row, "product_settings",
                       elector_json_take_string (format_settings (forecast->scenario, G_MAXUINT32, ";")));
  json_object_set_new (row, "n", json_integer (forecast->n_runs));
  json_object_set_new (row, "late", json_integer (forecast->n_late));
  json_object_set_new (row, "failover_p50_us", time_to_json (forecast->failover_p50));
  json_object_set_new (row, "failover_p99_us", time_to_json (forecast->failover_p99));
  json_object_set_new (row, "pause_survived_us", time_to_json (forecast->survived));
  json_object_set_new (row, "pause_deposed_us", time_to_json (forecast->deposed));
  json_object_set_new (row, "pause_step_us", time_to_json (forecast->step));
  json_object_set_new (row, "fault", self->fault != NULL ? elector_json_string (self->fault) : json_null ());
  json_object_set_new (row, "fault_deposed",
                       self->fault != NULL ? json_integer (forecast->asked.n_deposed) : json_null ());
  json_object_set_new (row, "fault_interrupted",
                       self->fault != NULL ? json_integer (forecast->n_interrupted) : json_null ());
  return row;
}

static void
add_lists (json_t *object, const ElectorForecast *forecast)
{
  const ElectorSystemPreset *preset = get_preset (forecast->scenario);
  json_t *settings = json_object (), *ignored = json_array (), *limits = json_array (), *pauses = json_array ();

  for (guint i = 0; preset != NULL && i < preset->n_settings; i++)
    json_object_set_new (settings, preset->settings[i].name,
                         elector_json_take_string (elector_scenario_format_setting (forecast->scenario, i)));
  for (guint i = 0; preset != NULL && preset->ignored[i] != NULL; i++)
    if ((elector_scenario_get_preset (forecast->scenario)->ignored >> i & 1) != 0)
      json_array_append_new (ignored, json_string (preset->ignored[i]));
  for (guint i = 0; preset != NULL && preset->limits[i] != NULL; i++)
    json_array_append_new (limits, elector_json_string (_ (preset->limits[i])));
  for (guint i = 0; i < forecast->n_pauses; i++)
    json_array_append_new (pauses,
                           json_pack ("{s:o, s:i}", "length_us", time_to_json (forecast->pauses[i].fault.duration),
                                      "deposed", (int) forecast->pauses[i].n_deposed));
  json_object_update_new (object, json_pack ("{s:o, s:o, s:o, s:o}", "product_settings", settings, "ignored", ignored,
                                             "limits", limits, "pauses", pauses));
}

static void
print_json (const Answer *self)
{
  g_autoptr (json_t) rows = json_array ();

  for (guint i = 0; i < self->forecasts->len; i++)
    {
      ElectorScenario *scenario = get_forecast (self, i)->scenario;
      json_t *object = json_object ();

      elector_cli_add_recipe (object, scenario, self->experiment->seed, NULL);
      json_object_update_new (object, make_row (self, i));
      elector_cli_add_setting_numbers (object, &(ElectorSetting) { .scenario = scenario, .crashes = TRUE });
      add_lists (object, get_forecast (self, i));
      json_array_append_new (rows, object);
    }
  elector_cli_print_json (rows, TRUE);
}

static void
print_csv (const Answer *self)
{
  g_autofree char *ids = elector_recipe_format_ids ();
  g_autoptr (GString) header = g_string_new (ids);
  g_autoptr (GString) rows = g_string_new (NULL);

  for (guint i = 0; i < self->forecasts->len; i++)
    {
      g_autofree char *recipe = elector_recipe_format (get_forecast (self, i)->scenario, self->experiment->seed, NULL);
      g_autoptr (json_t) row = make_row (self, i);
      const char *key = NULL;
      json_t *cell = NULL;

      g_string_append (rows, recipe);
      json_object_foreach (row, key, cell)
        {
          if (i == 0)
            g_string_append_printf (header, ",%s", key);
          g_string_append_c (rows, ',');
          if (json_is_string (cell))
            elector_csv_append_field (rows, json_string_value (cell));
          else if (json_is_integer (cell))
            g_string_append_printf (rows, "%" G_GINT64_FORMAT, (gint64) json_integer_value (cell));
        }
      g_string_append_c (rows, '\n');
    }
  g_print ("%s\n%s", header->str, rows->str);
}

/* --- Making it --- */

static gboolean
add_forecast (Answer *self, ElectorScenario *scenario, guint n_jobs, GError **error)
{
  ElectorForecastPlan plan = { .n_runs = self->experiment->n_runs, .n_jobs = n_jobs };
  ElectorForecast *forecast = NULL;
  ElectorScenarioParts parts;
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));

  if (elector_scenario_count_own_faults (scenario) > 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--fault: a fault without a time must be the only one"));
  if (self->fault != NULL
      && !elector_faults_parse (faults, self->fault, FALSE, elector_scenario_get_config (scenario), error))
    return elector_cli_blame ("--fault", error);
  if (elector_cli_is_rehearsal ())
    return TRUE;
  elector_scenario_parts_copy (&parts, scenario);
  parts.seed = self->experiment->seed;
  plan.scenario = elector_scenario_new (&parts);
  plan.fault = faults->len > 0 ? &g_array_index (faults, ElectorFault, 0) : NULL;
  plan.n_further = MAX (faults->len, 1) - 1;
  forecast = elector_forecast_new (&plan, NULL, error);
  g_object_unref (plan.scenario);
  if (forecast != NULL)
    g_ptr_array_add (self->forecasts, forecast);
  return forecast != NULL;
}

gboolean
elector_cli_forecast (const ElectorExperiment *experiment, const char *fault, guint n_jobs, ElectorCliFormat format,
                      GError **error)
{
  g_autoptr (GPtrArray) forecasts = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_forecast_unref);
  g_autofree char *plain = fault != NULL ? elector_spelling_normalize_fault (fault) : NULL;
  ElectorScenario *first = elector_experiment_get_setting (experiment, 0)->scenario;
  g_autoptr (ElectorScenario) defaults = NULL;
  g_autoptr (GError) warning = NULL;
  Answer self = { experiment, forecasts, plain };

  for (guint i = 0; i < experiment->settings->len; i++)
    if (!add_forecast (&self, elector_experiment_get_setting (experiment, i)->scenario, n_jobs, error))
      return experiment->settings->len > 1
             && elector_cli_blame (elector_experiment_get_setting (experiment, i)->name, error);
  if (elector_cli_is_rehearsal ())
    return TRUE;
  if (experiment->settings->len == 1 && get_preset (first) != NULL)
    defaults = elector_scenario_new_with_defaults (first);
  /* The defaults may fail where the settings do not, as with a long latency. */
  if (defaults != NULL && !add_forecast (&self, defaults, n_jobs, &warning))
    g_printerr ("%s %s: %s\n", _ ("Warning:"), _ ("Defaults"), warning->message);
  self.is_default = experiment->settings->len == 1 && get_preset (first) != NULL && defaults == NULL;
  if (format == ELECTOR_CLI_JSON)
    print_json (&self);
  else if (format == ELECTOR_CLI_CSV)
    print_csv (&self);
  else
    print_text (&self);
  return TRUE;
}
