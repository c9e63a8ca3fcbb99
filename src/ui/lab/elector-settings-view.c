/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-settings-view.h"

#include "base/units.h"
#include "core/lease.h"
#include "elector-forecast-view.h"
#include "ui/widgets/background-job.h"
#include "ui/widgets/elector-preset-form.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

#define DEBOUNCE_MS 400
#define MEMBERS_MAX 50
#define CACHE_MAX 64

/* One forecast, or why there is none. A reference-counted box. */
typedef struct
{
  ElectorForecastPlan plan; /* owns its scenario */
  ElectorForecast *forecast;
  GError *error;
} Result;

struct _ElectorSettingsView
{
  ElectorView parent_instance;

  const ElectorSystemPreset *preset; /* NULL until the view is first needed */
  guint n_runs;
  GHashTable *cache; /* of Result, by the text of its scenario */
  ElectorBackgroundJob *job;
  guint debounce;

  /* Template children */
  ElectorPresetForm *form;
  GtkDropDown *system;
  GtkEditable *members;
  GtkLabel *warning;
  GtkLabel *status;
  ElectorForecastView *forecast;
  GtkBox *limits;
};

G_DEFINE_FINAL_TYPE (ElectorSettingsView, elector_settings_view, ELECTOR_TYPE_VIEW)

static void update (ElectorSettingsView *self);

/* --- Computing --- */

static void
clear_result (gpointer data)
{
  Result *result = data;

  g_object_unref (result->plan.scenario);
  g_clear_pointer (&result->forecast, elector_forecast_unref);
  g_clear_error (&result->error);
}

static void
release_result (gpointer result)
{
  g_atomic_rc_box_release_full (result, clear_result);
}

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  Result *result = data;

  result->forecast = elector_forecast_new (&result->plan, cancellable, &result->error);
}

static void
job_done (gpointer owner, gpointer data)
{
  ElectorSettingsView *self = owner;
  Result *result = data;

  if (g_hash_table_size (self->cache) >= CACHE_MAX)
    g_hash_table_remove_all (self->cache);
  g_hash_table_insert (self->cache, elector_scenario_to_data (result->plan.scenario), g_atomic_rc_box_acquire (result));
  update (self);
}

/* Returns the cached result. Otherwise it returns NULL, and starts a job that ends with another update(). */
static const Result *
request (ElectorSettingsView *self, ElectorScenario *scenario)
{
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, job_done, release_result };
  g_autofree char *key = elector_scenario_to_data (scenario);
  Result *result = g_hash_table_lookup (self->cache, key);

  if (result != NULL)
    return result;
  result = g_atomic_rc_box_new0 (Result);
  result->plan = (ElectorForecastPlan) { .scenario = g_object_ref (scenario),
                                         .n_runs = self->n_runs,
                                         .n_jobs = g_get_num_processors () };
  elector_background_job_start (&self->job, &funcs, result, self);
  elector_forecast_view_mark_old (self->forecast);
  gtk_label_set_label (self->status, _ ("Simulating…"));
  return NULL;
}

static void
stop (ElectorSettingsView *self)
{
  g_clear_handle_id (&self->debounce, g_source_remove);
  elector_background_job_abandon (&self->job);
}

/* --- From the form to the result --- */

static void
refuse (ElectorSettingsView *self, gpointer culprit, const GError *error)
{
  gboolean has_result = elector_forecast_view_mark_old (self->forecast);

  elector_preset_form_refuse (self->form, culprit, error);
  gtk_label_set_label (self->status, has_result ? _ ("Old result, for earlier settings") : _ ("No result"));
  elector_speech_say (self, gtk_label_get_text (self->status));
}

/* Returns NULL after a refusal. */
static ElectorScenario *
read_form (ElectorSettingsView *self)
{
  g_auto (GStrv) changes = elector_preset_form_get_changes (self->form);
  g_autoptr (GError) error = NULL;
  g_autofree char *warning = NULL;
  ElectorScenario *scenario = NULL;
  guint culprit = G_MAXUINT;
  guint64 n_members = 0;

  if (elector_parse_number (gtk_editable_get_text (self->members), 1, MEMBERS_MAX, &n_members, &error))
    scenario =
        elector_scenario_new_preset (self->preset, (guint) n_members, (const char *const *) changes, &culprit, &error);
  if (scenario == NULL)
    {
      refuse (self,
              culprit == G_MAXUINT ? GTK_WIDGET (self->members) : elector_preset_form_get_changed (self->form, culprit),
              error);
      return NULL;
    }
  warning = elector_scenario_describe_fixed_timeout (scenario);
  if (warning == NULL)
    warning = elector_config_format_lease_warning (elector_scenario_get_config (scenario));
  elector_label_tell (self->warning, warning);
  elector_preset_form_accept (self->form, scenario);
  return scenario;
}

/* defaults is NULL if the settings are the defaults. */
static void
show_results (ElectorSettingsView *self, const Result *own, const Result *defaults)
{
  g_auto (GStrv) changes = elector_preset_form_get_changes (self->form);
  g_autofree char *list = g_strjoinv (", ", changes);
  /* Translators: a system like "etcd", a number, and a list of settings */
  g_autofree char *subject =
      g_strdup_printf (_ ("%s; members: %s; %s"), _ (self->preset->title), gtk_editable_get_text (self->members),
                       *list != '\0' ? list : _ ("Defaults"));
  g_autofree char *runs = elector_format_count (self->n_runs);
  g_autofree char *status =
      g_strdup_printf (defaults == NULL          ? _ ("From %s simulated runs with the default settings")
                       : defaults->error != NULL ? _ ("From %s simulated runs; the defaults give no result")
                                                 : _ ("From %s simulated runs"),
                       runs);

  gtk_label_set_label (self->status, status);
  elector_forecast_view_show (self->forecast, subject, own->forecast, defaults != NULL ? defaults->forecast : NULL);
}

static void
update (ElectorSettingsView *self)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorScenario) with_defaults = NULL;
  const Result *own = NULL;
  const Result *defaults = NULL;

  stop (self);
  scenario = read_form (self);
  own = scenario != NULL ? request (self, scenario) : NULL;
  if (own == NULL)
    return;
  if (own->error != NULL)
    {
      refuse (self, NULL, own->error);
      return;
    }
  with_defaults = elector_scenario_new_with_defaults (scenario);
  defaults = with_defaults != NULL ? request (self, with_defaults) : NULL;
  if (self->job == NULL)
    show_results (self, own, defaults);
}

static gboolean
debounce_cb (gpointer self)
{
  update (self);
  return G_SOURCE_REMOVE;
}

static void
changed_cb (ElectorSettingsView *self, gboolean is_final)
{
  stop (self);
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    self->debounce = g_timeout_add (is_final ? 0 : DEBOUNCE_MS, debounce_cb, self);
}

static void
members_cb (ElectorSettingsView *self)
{
  changed_cb (self, FALSE);
}

/* --- The system --- */

static void
show_limits (ElectorSettingsView *self)
{
  const ElectorSystemPreset *preset = self->preset;
  g_autofree char *summary = g_strdup_printf (_ ("Modeled system: %s."), _ (preset->summary));

  elector_children_remove (self->limits);
  gtk_box_append (self->limits, elector_label_new (summary, NULL));
  for (guint i = 0; preset->limits != NULL && preset->limits[i] != NULL; i++)
    gtk_box_append (self->limits, elector_label_new (_ (preset->limits[i]), NULL));
  if (preset->ignored != NULL && preset->ignored[0] != NULL)
    {
      g_autofree char *names = g_strjoinv (", ", preset->ignored);
      g_autofree char *text = g_strdup_printf (_ ("Settings that the model ignores: %s."), names);

      gtk_box_append (self->limits, elector_label_new (text, NULL));
    }
}

/* Another system starts from its defaults, without the result of the previous one. */
static void
system_cb (ElectorSettingsView *self)
{
  const ElectorSystemPreset *preset = elector_preset_get (gtk_drop_down_get_selected (self->system));

  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  if (preset != self->preset)
    {
      g_autoptr (ElectorScenario) scenario =
          elector_scenario_new_preset (preset, ELECTOR_PRESET_MEMBERS, NULL, NULL, NULL);

      self->preset = preset;
      elector_preset_form_fill (self->form, scenario, TRUE);
      elector_forecast_view_show (self->forecast, NULL, NULL, NULL);
      show_limits (self);
    }
  changed_cb (self, TRUE);
}

void
elector_settings_view_choose (ElectorSettingsView *self, const char *preset)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    if (g_str_equal (elector_preset_get (i)->id, preset))
      gtk_drop_down_set_selected (self->system, i);
  gtk_widget_grab_focus (GTK_WIDGET (self->system));
}

/* --- The widget --- */

gboolean
elector_settings_view_is_busy (ElectorSettingsView *self)
{
  return self->job != NULL || self->debounce != 0;
}

void
elector_settings_view_set_runs (ElectorSettingsView *self, guint n_runs)
{
  self->n_runs = n_runs;
}

static void
elector_settings_view_dispose (GObject *object)
{
  ElectorSettingsView *self = ELECTOR_SETTINGS_VIEW (object);

  stop (self);
  g_clear_pointer (&self->cache, g_hash_table_unref);
  G_OBJECT_CLASS (elector_settings_view_parent_class)->dispose (object);
}

static void
elector_settings_view_class_init (ElectorSettingsViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_settings_view_dispose;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_FORECAST_VIEW, ELECTOR_TYPE_PRESET_FORM);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-settings-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSettingsView, form, system, members, warning, status, forecast, limits);
  ELECTOR_BIND_CALLBACKS (widget_class, changed_cb, members_cb, stop, system_cb);
}

static void
elector_settings_view_init (ElectorSettingsView *self)
{
  g_autoptr (GtkStringList) titles = elector_preset_form_list_presets ();

  self->n_runs = ELECTOR_FORECAST_RUNS;
  self->cache = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, release_result);
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_drop_down_set_model (self->system, G_LIST_MODEL (titles));
  gtk_editable_set_text (self->members, G_STRINGIFY (ELECTOR_PRESET_MEMBERS));
  elector_preset_form_add_field (self->form, _ ("System"), self->system);
  elector_preset_form_add_field (self->form, _ ("Members"), self->members);
}
