/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-settings-view.h"

#include "base/units.h"
#include "core/lease.h"
#include "elector-forecast-view.h"
#include "elector-member-grid.h"
#include "platform/platform.h"
#include "ui/widgets/background-job.h"
#include "ui/widgets/elector-preset-form.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

#define DEBOUNCE_MS 400
#define CACHE_MAX 64

/* One forecast, or why there is none. A reference-counted box. */
typedef struct
{
  ElectorForecastPlan plan; /* owns its scenario */
  ElectorDeployment deployment;
  ElectorDistances distances;
  char *key;
  int n_done; /* runs; atomic */
  ElectorForecast *forecast;
  GError *error;
} Result;

/* All that the user had typed, for every system, when the settings of a run took its place. */
typedef struct
{
  const ElectorSystemPreset *preset;
  GHashTable *typed;
  GHashTable *members;
  char *rtt;
  char *packet_loss;
} SavedForm;

struct _ElectorSettingsView
{
  ElectorView parent_instance;

  const ElectorSystemPreset *preset; /* NULL until the view is first needed */
  ElectorDeployment deployment;      /* as it was last read */
  ElectorDistances distances;        /* likewise */
  guint n_runs;
  GHashTable *cache;  /* of Result, by its key */
  GHashTable *typed;  /* the values of the form, by preset */
  GPtrArray *saved;   /* of SavedForm, the newest last */
  gboolean is_edited; /* The form holds the user's work, and not only defaults or the settings of a run. */
  ElectorBackgroundJob *job;
  guint debounce;

  /* Template children */
  ElectorPresetForm *form;
  GtkDropDown *system;
  GtkSpinButton *sites;
  GtkEditable *rtt;
  GtkEditable *packet_loss;
  ElectorMemberGrid *members;
  GtkLabel *warning;
  GtkLabel *status;
  ElectorForecastView *forecast;
  GtkWidget *stop_button;
  GtkWidget *restore_button;
};

G_DEFINE_FINAL_TYPE (ElectorSettingsView, elector_settings_view, ELECTOR_TYPE_VIEW)

static void update (ElectorSettingsView *self);

/* --- Computing --- */

static void
clear_result (gpointer data)
{
  Result *result = data;

  g_free (result->key);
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
count_run (guint n_done, gpointer result)
{
  g_atomic_int_set (&((Result *) result)->n_done, (int) n_done);
}

static void
show_progress (gpointer owner, gpointer data, const char *text, double fraction)
{
  Result *result = data;
  guint percent = 100 * (guint) g_atomic_int_get (&result->n_done) / result->plan.n_runs;
  g_autofree char *status = g_strdup_printf (
      result->plan.skips_pauses ? _ ("Simulating failures… %u%%") : _ ("Simulating pauses… %u%%"), percent);

  gtk_label_set_label (ELECTOR_SETTINGS_VIEW (owner)->status, status);
}

static void
job_done (gpointer owner, gpointer data)
{
  ElectorSettingsView *self = owner;
  Result *result = data;

  g_hash_table_replace (self->cache, result->key, g_atomic_rc_box_acquire (result));
  update (self);
}

static guint
count_runs (ElectorSettingsView *self, ElectorScenario *scenario)
{
  return elector_scenario_has_loss (scenario, ELECTOR_FAULT_PACKET_LOSS)
             ? MIN (self->n_runs, ELECTOR_FORECAST_PACKET_LOSS_RUNS)
             : self->n_runs;
}

/* Returns the cached result. Otherwise it returns NULL, and starts a job that ends with another update(). */
static const Result *
request (ElectorSettingsView *self, ElectorScenario *scenario, gboolean of_pauses)
{
  static const ElectorBackgroundFuncs funcs = { run_job, show_progress, job_done, release_result };
  g_autofree char *data = elector_scenario_to_data (scenario);
  g_autofree char *subject =
      elector_forecast_format_subject (scenario, NULL, NULL); /* Different settings can give the same model. */
  g_autofree char *members = elector_deployment_format (&self->deployment, FALSE);
  g_autofree char *rtt = elector_distances_format (&self->distances);
  g_autofree char *key = g_strdup_printf ("%d %d %u %s %s %s %s", of_pauses, self->deployment.is_stated,
                                          self->deployment.replication_factor, members, rtt, subject, data);
  Result *result = g_hash_table_lookup (self->cache, key);

  if (result != NULL)
    return result;
  result = g_atomic_rc_box_new0 (Result);
  result->plan = (ElectorForecastPlan) { .scenario = g_object_ref (scenario),
                                         .n_runs = count_runs (self, scenario),
                                         .n_jobs = elector_platform_count_cores (),
                                         .skips_pauses = !of_pauses,
                                         .skips_failures = of_pauses,
                                         .progress = count_run,
                                         .progress_data = result,
                                         .deployment = &result->deployment };
  result->deployment = self->deployment;
  result->distances = self->distances;
  result->plan.distances = elector_distances_get_longest (&self->distances) > 0 ? &result->distances : NULL;
  result->key = g_steal_pointer (&key);
  elector_background_job_start (&self->job, &funcs, result, self);
  return NULL;
}

static void
stop (ElectorSettingsView *self)
{
  g_clear_handle_id (&self->debounce, g_source_remove);
  elector_background_job_abandon (&self->job);
}

/* --- From the form to the result --- */

/* action is the label of the button, or NULL. The button keeps its room, so that the table does not move. */
static void
show_status (ElectorSettingsView *self, const char *text, const char *action)
{
  if (action == NULL && gtk_widget_is_focus (self->stop_button))
    gtk_widget_grab_focus (GTK_WIDGET (self->sites));
  gtk_label_set_label (self->status, text);
  gtk_button_set_label (GTK_BUTTON (self->stop_button), action != NULL ? action : _ ("_Stop"));
  elector_widget_set_shown (self->stop_button, action != NULL);
}

static void
refuse (ElectorSettingsView *self, gpointer culprit, const GError *error)
{
  gboolean has_result = elector_forecast_view_mark_old (self->forecast);

  elector_preset_form_refuse (self->form, culprit, error);
  show_status (self, has_result ? _ ("Old result, for earlier settings") : _ ("No result"), NULL);
  elector_speech_say (self, gtk_label_get_text (self->status));
}

static void
show_warnings (ElectorSettingsView *self, ElectorScenario *scenario)
{
  g_autofree char *slowness = elector_forecast_format_slowness (scenario);
  g_autofree char *warning = elector_scenario_describe_fixed_timeout (scenario);
  g_autofree char *of_members = elector_deployment_format_warning (&self->deployment);
  g_autoptr (GString) text = g_string_new (slowness);

  elector_speech_append (text, of_members);
  if (warning == NULL)
    warning = elector_config_format_lease_warning (elector_scenario_get_config (scenario));
  elector_speech_append (text, warning);
  if (text->len > 0 && !g_str_equal (text->str, gtk_label_get_text (self->warning)))
    elector_speech_say (self, text->str);
  elector_label_tell (self->warning, text->str);
}

/* An empty field means no distance. Returns FALSE after a refusal. */
static gboolean
read_distances (ElectorSettingsView *self)
{
  g_autofree char *text = g_strstrip (g_strdup (gtk_editable_get_text (self->rtt)));
  g_autoptr (GError) error = NULL;

  elector_distances_init (&self->distances, &self->deployment.sites);
  if (*text == '\0' || elector_distances_add (&self->distances, text, &error))
    return TRUE;
  refuse (self, self->rtt, error);
  return FALSE;
}

/* Returns the form's changes, followed by the packet loss unless its field is empty. */
static GStrv
read_changes (ElectorSettingsView *self)
{
  g_auto (GStrv) changes = elector_preset_form_get_changes (self->form);
  g_autofree char *share = g_strstrip (g_strdup (gtk_editable_get_text (self->packet_loss)));
  g_autofree char *loss = g_strconcat ("packet-loss=", share, NULL);
  g_autoptr (GStrvBuilder) all = g_strv_builder_new ();

  g_strv_builder_addv (all, (const char **) changes);
  if (*share != '\0')
    g_strv_builder_add (all, loss);
  return g_strv_builder_end (all);
}

static gpointer
find_culprit (ElectorSettingsView *self, guint change)
{
  gpointer control = elector_preset_form_get_changed (self->form, change);

  return control == NULL && change != G_MAXUINT ? self->packet_loss : control;
}

/* Returns NULL after a refusal. */
static ElectorScenario *
read_form (ElectorSettingsView *self)
{
  g_auto (GStrv) changes = read_changes (self);
  g_autoptr (GError) error = NULL;
  guint culprit = G_MAXUINT;
  g_autoptr (ElectorScenario) settings = elector_scenario_new_preset (self->preset, ELECTOR_PRESET_MEMBERS,
                                                                      (const char *const *) changes, &culprit, &error);
  ElectorScenario *scenario = NULL;

  if (settings != NULL && elector_member_grid_read (self->members, &self->deployment, &error))
    scenario = elector_deployment_make_scenario (&self->deployment, settings, &error);
  if (scenario == NULL)
    {
      elector_label_tell (self->warning, NULL);
      refuse (self, settings != NULL ? NULL : find_culprit (self, culprit), error);
      return NULL;
    }
  show_warnings (self, scenario);
  elector_preset_form_accept (self->form, scenario);
  return scenario;
}

static void
show_parts (ElectorSettingsView *self, ElectorForecast *const *parts, guint n_runs, gboolean is_default)
{
  g_autofree char *runs = elector_format_count (n_runs);
  g_autofree char *status = g_strdup_printf (is_default ? _ ("From up to %s simulated runs with the default settings")
                                             : parts[ELECTOR_PART_DEFAULT_FAILURES] == NULL
                                                 ? _ ("From up to %s simulated runs; the defaults give no result")
                                                 : _ ("From up to %s simulated runs"),
                                             runs);

  if (parts[ELECTOR_PART_FAILURES] != NULL)
    elector_forecast_view_show (self->forecast, parts);
  else
    elector_forecast_view_mark_old (self->forecast);
  if (self->job != NULL)
    show_status (self, _ ("Simulating…"), _ ("_Stop"));
  else if (elector_deployment_is_only_counted (&self->deployment))
    show_status (self, _ ("Counted, not simulated: the settings have no effect"), NULL);
  else
    show_status (self, status, NULL);
}

/* Shows the parts of the answer up to the first that is not cached, and starts to compute that one. */
static void
update (ElectorSettingsView *self)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorScenario) defaults = NULL;
  ElectorForecast *parts[ELECTOR_N_FORECAST_PARTS] = { NULL };

  stop (self);
  scenario = read_form (self);
  if (scenario == NULL || !read_distances (self))
    return;
  defaults = elector_scenario_new_with_defaults (scenario);
  for (ElectorForecastPart part = 0; part < ELECTOR_N_FORECAST_PARTS; part++)
    {
      ElectorScenario *subject = part < ELECTOR_PART_DEFAULT_FAILURES ? scenario : defaults;
      gboolean of_pauses = part == ELECTOR_PART_PAUSES || part == ELECTOR_PART_DEFAULT_PAUSES;
      const Result *result = subject != NULL ? request (self, subject, of_pauses) : NULL;

      if (result == NULL)
        break;
      if (result->error != NULL && part == ELECTOR_PART_FAILURES)
        {
          refuse (self, NULL, result->error);
          return;
        }
      if (result->error != NULL && part == ELECTOR_PART_PAUSES)
        elector_preset_form_refuse (self->form, NULL, result->error);
      parts[part] = result->forecast;
      if (elector_deployment_is_only_counted (&self->deployment))
        break;
    }
  show_parts (self, parts, count_runs (self, scenario), defaults == NULL);
}

/* Stops, or continues with the part that was stopped. */
static void
stop_cb (ElectorSettingsView *self)
{
  if (!elector_settings_view_is_busy (self))
    {
      update (self);
      return;
    }
  stop (self);
  show_status (self, _ ("Stopped before the answer was complete"), _ ("_Continue"));
}

static gboolean
debounce_cb (gpointer data)
{
  ElectorSettingsView *self = data;

  if (g_hash_table_size (self->cache) >= CACHE_MAX)
    g_hash_table_remove_all (self->cache);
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

static void
sites_cb (ElectorSettingsView *self)
{
  if (self->preset == NULL)
    return;
  elector_member_grid_show (self->members, self->preset, (guint) gtk_spin_button_get_value_as_int (self->sites));
  members_cb (self);
}

/* --- The system --- */

/* The number of sites, and then the settings. */
static GStrv
read_values (ElectorSettingsView *self)
{
  g_autoptr (GStrvBuilder) values = g_strv_builder_new ();

  g_strv_builder_add (values, gtk_editable_get_text (GTK_EDITABLE (self->sites)));
  elector_preset_form_get_values (self->form, values);
  return g_strv_builder_end (values);
}

/* A system that was not shown before starts with its defaults, and with the members of the previous system. */
static void
fill_form (ElectorSettingsView *self, const ElectorSystemPreset *preset)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_preset (preset, ELECTOR_PRESET_MEMBERS, NULL, NULL, NULL);
  const char *const *typed = g_hash_table_lookup (self->typed, preset);

  self->preset = preset;
  elector_preset_form_fill (self->form, scenario);
  if (typed != NULL)
    {
      gtk_spin_button_set_value (self->sites, g_ascii_strtod (typed[0], NULL));
      elector_preset_form_set_values (self->form, typed + 1);
    }
  sites_cb (self);
  elector_forecast_view_show (self->forecast, (ElectorForecast *[ELECTOR_N_FORECAST_PARTS]) { NULL });
}

/* Each system keeps what was typed for it. */
static void
use_preset (ElectorSettingsView *self, const ElectorSystemPreset *preset)
{
  if (preset == self->preset)
    return;
  if (self->preset != NULL)
    g_hash_table_insert (self->typed, (gpointer) self->preset, read_values (self));
  fill_form (self, preset);
}

static void
system_cb (ElectorSettingsView *self)
{
  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  use_preset (self, elector_preset_get (gtk_drop_down_get_selected (self->system)));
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

/* --- The settings of a run --- */

static void
edited_cb (ElectorSettingsView *self)
{
  self->is_edited = TRUE;
}

static void
free_saved_form (gpointer data)
{
  g_autofree SavedForm *form = data;

  g_hash_table_unref (form->typed);
  g_hash_table_unref (form->members);
  g_free (form->rtt);
  g_free (form->packet_loss);
}

static void
save_form (ElectorSettingsView *self)
{
  SavedForm *form = g_new (SavedForm, 1);
  GHashTableIter iter;
  gpointer preset = NULL;
  gpointer values = NULL;

  *form = (SavedForm) { .preset = self->preset,
                        .typed = g_hash_table_new_similar (self->typed),
                        .members = elector_member_grid_save (self->members),
                        .rtt = g_strdup (gtk_editable_get_text (self->rtt)),
                        .packet_loss = g_strdup (gtk_editable_get_text (self->packet_loss)) };
  g_hash_table_iter_init (&iter, self->typed);
  while (g_hash_table_iter_next (&iter, &preset, &values))
    g_hash_table_insert (form->typed, preset, g_strdupv (values));
  g_hash_table_insert (form->typed, (gpointer) self->preset, read_values (self));
  g_ptr_array_add (self->saved, form);
  gtk_widget_set_visible (self->restore_button, TRUE);
}

static void
restore_cb (ElectorSettingsView *self)
{
  const SavedForm *form = NULL;

  g_return_if_fail (self->saved->len > 0);

  form = self->saved->pdata[self->saved->len - 1];
  g_hash_table_unref (self->typed);
  self->typed = g_hash_table_ref (form->typed);
  elector_member_grid_restore (self->members, form->members);
  fill_form (self, form->preset);
  elector_settings_view_choose (self, form->preset->id);
  gtk_editable_set_text (self->rtt, form->rtt);
  gtk_editable_set_text (self->packet_loss, form->packet_loss);
  g_ptr_array_remove_index (self->saved, self->saved->len - 1);
  gtk_widget_set_visible (self->restore_button, self->saved->len > 0);
  self->is_edited = TRUE;
  changed_cb (self, TRUE);
}

/* Says what a scenario has that the form cannot hold. */
static void
tell_omissions (ElectorSettingsView *self, ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  const ElectorNetworkConfig *network = elector_scenario_get_network (scenario);
  g_auto (GStrv) changes = read_changes (self);
  g_autoptr (ElectorScenario) own =
      elector_scenario_new_preset (self->preset, ELECTOR_PRESET_MEMBERS, (const char *const *) changes, NULL, NULL);
  const ElectorConfig *taken = own != NULL ? elector_scenario_get_config (own) : config;
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) names = NULL;
  g_autofree char *list = NULL;
  g_autofree char *text = NULL;

  if (elector_scenario_count_own_faults (scenario) > 0)
    g_strv_builder_add (builder, _ ("stalls and faults of single links"));
  if (network->loss > 0 || network->duplicate > 0)
    g_strv_builder_add (builder, _ ("lost and duplicated messages"));
  if (config->rules != taken->rules || memcmp (config->parameters, taken->parameters, sizeof config->parameters) != 0)
    g_strv_builder_add (builder, _ ("options and parameters that have no field here"));
  names = g_strv_builder_end (builder);
  list = g_strjoinv ("; ", names);
  /* Translators: %s is a list of settings */
  text = g_strdup_printf (_ ("The forecast leaves out: %s"), list);
  if (*list != '\0')
    gtk_widget_activate_action (GTK_WIDGET (self), "win.tell", "s", text);
}

void
elector_settings_view_take_over (ElectorSettingsView *self, ElectorScenario *scenario)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (scenario)->preset;
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  guint share = elector_scenario_get_network (scenario)->packet_loss;
  g_autofree char *loss = share > 0 ? elector_format_share (share) : g_strdup ("");

  if (self->is_edited)
    save_form (self);
  elector_settings_view_choose (self, preset->id);
  use_preset (self, preset);
  elector_preset_form_enter (self->form, scenario);
  gtk_editable_set_text (self->rtt, "");
  gtk_editable_set_text (self->packet_loss, loss);
  gtk_spin_button_set_value (self->sites, MAX (elector_config_count_sites (config), 1));
  elector_member_grid_set_members (self->members, config);
  sites_cb (self);
  changed_cb (self, TRUE);
  self->is_edited = FALSE;
  tell_omissions (self, scenario);
}

/* --- The widget --- */

void
elector_settings_view_set_presented (ElectorSettingsView *self, gboolean is_presented)
{
  gtk_widget_set_visible (GTK_WIDGET (self->form), !is_presented);
  elector_forecast_view_set_presented (self->forecast, is_presented);
}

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
  g_clear_pointer (&self->typed, g_hash_table_unref);
  g_clear_pointer (&self->saved, g_ptr_array_unref);
  g_clear_pointer (&self->cache, g_hash_table_unref);
  G_OBJECT_CLASS (elector_settings_view_parent_class)->dispose (object);
}

static void
elector_settings_view_class_init (ElectorSettingsViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_settings_view_dispose;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_FORECAST_VIEW, ELECTOR_TYPE_MEMBER_GRID, ELECTOR_TYPE_PRESET_FORM,
                        ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-settings-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSettingsView, form, system, sites, rtt, packet_loss, members, warning,
                         status, forecast, stop_button, restore_button);
  ELECTOR_BIND_CALLBACKS (widget_class, changed_cb, members_cb, restore_cb, sites_cb, stop, stop_cb, system_cb);
}

static void
elector_settings_view_init (ElectorSettingsView *self)
{
  g_autoptr (GtkStringList) titles = elector_preset_form_list_presets ();

  self->n_runs = ELECTOR_FORECAST_RUNS;
  self->cache = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, release_result);
  self->typed = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_strfreev);
  self->saved = g_ptr_array_new_with_free_func (free_saved_form);
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_drop_down_set_model (self->system, G_LIST_MODEL (titles));
  gtk_spin_button_set_range (self->sites, 1, ELECTOR_MAX_SITES);
  gtk_spin_button_set_increments (self->sites, 1, 1);
  elector_wheel_ignore (self->sites);
  elector_preset_form_add_field (self->form, _ ("System"), self->system);
  elector_preset_form_add_field (self->form, _ ("Sites"), self->sites);
  elector_preset_form_add_field (self->form, _ ("Round Trip"), self->rtt);
  elector_preset_form_add_field (self->form, _ ("Packet Loss"), self->packet_loss);
  show_status (self, "", NULL);
  for (gpointer *input = (gpointer[]) { self->form, self->members, self->sites, self->rtt, self->packet_loss, NULL };
       *input != NULL; input++)
    g_signal_connect_swapped (*input, "changed", G_CALLBACK (edited_cb), self);
}
