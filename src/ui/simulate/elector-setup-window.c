/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-setup-window.h"

#include "base/text-template.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/sites.h"
#include "protocols/registry.h"
#include "session/fault-tools.h"
#include "ui/widgets/elector-preset-form.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <inttypes.h>

/* The most nodes that can be asked for in the window; a scenario file may have more. */
#define NODES_MAX 50

struct _ElectorSetupWindow
{
  AdwPreferencesWindow parent_instance;

  ElectorSimulation *simulation;
  gboolean updating;                    /* the widgets follow the simulation, not the other way round */
  gboolean is_form_refused;             /* and not edited since */
  const ElectorProtocol *rows_protocol; /* whose parameters and options are shown */
  GPtrArray *switches;                  /* of GtkSwitch, borrowed */
  GPtrArray *entries;                   /* of AdwEntryRow, borrowed: one for each parameter */

  /* Template children */
  AdwComboRow *algorithm;
  AdwComboRow *preset;
  GtkSpinButton *nodes;
  AdwPreferencesGroup *settings;
  ElectorPresetForm *form;
  GtkWidget *apply;
  AdwEntryRow *sites;
  GtkLabel *sites_error;
  AdwEntryRow *ids;
  GtkLabel *ids_error;
  AdwEntryRow *seed;
  AdwPreferencesGroup *given;
  AdwEntryRow *logs;
  AdwEntryRow *zxids;
  AdwEntryRow *down;
  GtkLabel *given_error;
  AdwPreferencesGroup *parameters;
  GtkLabel *warning;
  GtkLabel *parameter_error;
  AdwPreferencesGroup *features;
  AdwPreferencesGroup *bugs;
};

G_DEFINE_FINAL_TYPE (ElectorSetupWindow, elector_setup_window, ADW_TYPE_PREFERENCES_WINDOW)

static void scenario_cb (ElectorSetupWindow *self);

/* --- What is wanted --- */

static void
copy_parts (ElectorSetupWindow *self, ElectorScenarioParts *parts)
{
  elector_scenario_parts_copy (parts, elector_simulation_get_scenario (self->simulation));
}

/* Unlike elector_tools_repeat_with(), this drops the user's interventions. */
static void
start_scenario (ElectorSetupWindow *self, ElectorScenario *scenario)
{
  gboolean playing = elector_simulation_get_playing (self->simulation);

  elector_simulation_set_scenario (self->simulation, scenario);
  elector_simulation_set_playing (self->simulation, playing);
}

static AdwEntryRow *
get_given_row (ElectorSetupWindow *self, ElectorGivenPart part)
{
  return part == ELECTOR_GIVEN_LOGS ? self->logs : part == ELECTOR_GIVEN_ZXIDS ? self->zxids : self->down;
}

static void
algorithm_selected_cb (ElectorSetupWindow *self)
{
  guint selected = adw_combo_row_get_selected (self->algorithm);
  ElectorScenarioParts parts = { 0 };
  ElectorConfig old;

  if (self->updating || selected >= elector_registry_get_n_protocols ()
      || (int) selected == elector_registry_get_index (self->rows_protocol))
    return;
  copy_parts (self, &parts);
  old = parts.config;
  elector_tools_switch_protocol (&parts, elector_registry_get_protocol (selected),
                                 elector_branches_have_work (elector_simulation_get_branches (self->simulation)));
  if (elector_protocol_clamp_size (parts.config.protocol, old.n_nodes) != old.n_nodes)
    adw_preferences_window_add_toast (ADW_PREFERENCES_WINDOW (self),
                                      adw_toast_new (_("This algorithm needs another number of nodes")));
  else if (parts.config.given != old.given)
    adw_preferences_window_add_toast (ADW_PREFERENCES_WINDOW (self),
                                      adw_toast_new (elector_config_has_given (&old, ELECTOR_GIVEN_LOGS)
                                                       ? _("This algorithm starts without the logs")
                                                       : _("This algorithm starts without the zxids")));
  elector_tools_repeat_with (self->simulation, &parts);
}

/* The first entry is "None": the algorithm with its own defaults. */
static void
preset_selected_cb (ElectorSetupWindow *self)
{
  guint selected = adw_combo_row_get_selected (self->preset);
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenario *old;

  if (self->updating)
    return;
  old = elector_simulation_get_scenario (self->simulation);
  if (selected > 0)
    scenario = elector_scenario_new_preset (elector_preset_get (selected - 1), ELECTOR_PRESET_MEMBERS, NULL, NULL, NULL);
  else
    scenario = elector_scenario_new_standard (self->rows_protocol, elector_scenario_get_config (old)->n_nodes,
                                              elector_scenario_get_seed (old));
  start_scenario (self, scenario);
}

/* All fields are applied together, because the product may refuse one change without another. */
static void
apply_settings (ElectorSetupWindow *self)
{
  g_auto (GStrv) changes = elector_preset_form_get_changes (self->form);
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (GError) error = NULL;
  g_autofree char *result = NULL;
  guint culprit;

  copy_parts (self, &parts);
  if (!elector_scenario_parts_set_all (&parts, (const char *const *) changes, &culprit, &error))
    {
      elector_preset_form_refuse (self->form, elector_preset_form_get_changed (self->form, culprit), error);
      self->is_form_refused = TRUE;
      return;
    }
  if (changes[0] != NULL)
    elector_tools_repeat_with (self->simulation, &parts);
  elector_preset_form_set_values (self->form, NULL);
  scenario_cb (self);
  result = elector_scenario_describe_settings (elector_simulation_get_scenario (self->simulation));
  if (result != NULL)
    elector_speech_say (self, result);
}

static void
settings_changed_cb (ElectorSetupWindow *self, gboolean is_final)
{
  self->is_form_refused = FALSE;
  elector_css_class_set (self->apply, "suggested-action", elector_preset_form_get_changed (self->form, 0) != NULL);
  if (is_final)
    apply_settings (self);
}

/* Without what the scenario does to nodes that may be gone. */
static void
nodes_changed_cb (ElectorSetupWindow *self)
{
  g_autoptr (ElectorScenario) scenario = NULL;

  if (self->updating)
    return;
  scenario = elector_scenario_new_resized (elector_simulation_get_scenario (self->simulation),
                                           (guint) gtk_spin_button_get_value_as_int (self->nodes));
  start_scenario (self, scenario);
}

static void
entry_changed_cb (GtkEditable *row)
{
  elector_widget_set_valid (row, TRUE);
}

/* A toast would cut the message off, so it stands below the row's group until the next change. */
static void
refuse (ElectorSetupWindow *self, gpointer row, const GError *error)
{
  g_autofree char *text = elector_text_capitalize (error->message);
  GtkLabel *label = row == self->ids ? self->ids_error : self->parameter_error;

  if (gtk_widget_is_ancestor (row, GTK_WIDGET (self->given)))
    label = self->given_error;
  else if (row == self->sites)
    label = self->sites_error;
  elector_widget_set_valid (row, FALSE);
  elector_label_tell (label, text);
  elector_speech_say (self, text);
}

/* As many nodes as before are renamed, and keep their faults. Another number starts without faults. */
static void
ids_applied_cb (ElectorSetupWindow *self)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (self->ids));
  ElectorScenario *old = elector_simulation_get_scenario (self->simulation);
  g_autoptr (GError) error = NULL;
  g_autoptr (GArray) ids = elector_ids_parse (text, &error);
  g_autoptr (ElectorScenario) resized = NULL, scenario = NULL;
  g_auto (ElectorScenarioParts) parts = { 0 };

  if (ids == NULL || !elector_protocol_check_size (elector_scenario_get_config (old)->protocol, ids->len, &error))
    {
      refuse (self, self->ids, error);
      return;
    }
  if (ids->len != elector_scenario_get_config (old)->n_nodes)
    resized = elector_scenario_new_resized (old, ids->len);
  elector_scenario_parts_copy (&parts, resized != NULL ? resized : old);
  elector_scenario_parts_set_ids (&parts, text, NULL); /* cannot fail: the number of nodes stays */
  if (resized == NULL)
    {
      if (parts.config.ids != elector_scenario_get_config (old)->ids)
        elector_tools_repeat_with (self->simulation, &parts);
      scenario_cb (self);
      return;
    }
  scenario = elector_scenario_new (&parts);
  start_scenario (self, scenario);
}

static void
sites_applied_cb (ElectorSetupWindow *self)
{
  const ElectorConfig *old = elector_scenario_get_config (elector_simulation_get_scenario (self->simulation));
  g_autoptr (GError) error = NULL;
  g_auto (ElectorScenarioParts) parts = { 0 };

  copy_parts (self, &parts);
  if (!elector_config_parse_sites (&parts.config, gtk_editable_get_text (GTK_EDITABLE (self->sites)), &error))
    {
      refuse (self, self->sites, error);
      return;
    }
  if (elector_config_get_sites (&parts.config) != elector_config_get_sites (old))
    elector_tools_repeat_with (self->simulation, &parts);
  scenario_cb (self);
}

/* Logs and zxids set the number of nodes. Another number starts without faults, as above. */
static void
given_applied_cb (ElectorSetupWindow *self, AdwEntryRow *row)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (row));
  ElectorScenario *old = elector_simulation_get_scenario (self->simulation);
  ElectorGivenPart part = 0;
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScenario) resized = NULL, scenario = NULL;
  g_auto (ElectorScenarioParts) parts = { 0 };
  guint n_nodes;

  while (get_given_row (self, part) != row)
    part++;
  n_nodes = elector_given_count_nodes (part, text);
  if (n_nodes != 0 && n_nodes != elector_scenario_get_config (old)->n_nodes)
    resized = elector_scenario_new_resized (old, n_nodes);
  elector_scenario_parts_copy (&parts, resized != NULL ? resized : old);
  if (!elector_config_parse_given (&parts.config, part, text, &error))
    {
      refuse (self, row, error);
      return;
    }
  if (resized == NULL)
    {
      if (parts.config.given != elector_scenario_get_config (old)->given)
        elector_tools_repeat_with (self->simulation, &parts);
      scenario_cb (self);
      return;
    }
  scenario = elector_scenario_new (&parts);
  start_scenario (self, scenario);
}

static void
parameter_applied_cb (ElectorSetupWindow *self, GtkEditable *row)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (GError) error = NULL;
  ElectorRange value;
  guint i;

  if (!g_ptr_array_find (self->entries, row, &i))
    return;
  copy_parts (self, &parts);
  if (!elector_parameter_parse (&parts.config.protocol->parameters[i], gtk_editable_get_text (row), &value, &error))
    {
      refuse (self, row, error);
      return;
    }
  if (value.low != parts.config.parameters[i].low || value.high != parts.config.parameters[i].high)
    {
      parts.config.parameters[i] = value;
      elector_tools_repeat_with (self->simulation, &parts);
    }
  scenario_cb (self);
}

static gboolean
read_seed (ElectorSetupWindow *self, guint64 *seed)
{
  return elector_parse_number (gtk_editable_get_text (GTK_EDITABLE (self->seed)), 0, G_MAXUINT64, seed, NULL);
}

static void
seed_changed_cb (ElectorSetupWindow *self)
{
  guint64 seed;

  elector_widget_set_valid (self->seed, read_seed (self, &seed));
}

static void
seed_applied_cb (ElectorSetupWindow *self)
{
  ElectorScenarioParts parts = { 0 };
  guint64 seed;

  if (!read_seed (self, &seed))
    {
      adw_preferences_window_add_toast (ADW_PREFERENCES_WINDOW (self),
                                        adw_toast_new (_("A seed is a number from 0 to 18446744073709551615")));
      return;
    }
  if (seed == elector_scenario_get_seed (elector_simulation_get_scenario (self->simulation)))
    return;
  copy_parts (self, &parts);
  parts.seed = seed;
  elector_scenario_parts_follow_leader (&parts);
  elector_tools_repeat_with (self->simulation, &parts);
}

static void
switched_cb (ElectorSetupWindow *self, GParamSpec *pspec, GtkSwitch *widget)
{
  ElectorScenarioParts parts = { 0 };
  guint rule;

  if (self->updating || !g_ptr_array_find (self->switches, widget, &rule))
    return;
  copy_parts (self, &parts);
  /* cannot fail: it is one of its own */
  elector_scenario_parts_set_rule (&parts, parts.config.protocol->rules[rule].id, gtk_switch_get_active (widget), NULL);
  elector_tools_repeat_with (self->simulation, &parts);
}

/* --- What is the case --- */

/* Asks the window that this one belongs to what a rule is for, and makes room for the answer. */
static void
purpose_cb (ElectorSetupWindow *self, GtkWidget *button)
{
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (self));
  const char *rule = g_object_get_data (G_OBJECT (button), "rule");

  if (parent == NULL)
    return;
  gtk_widget_activate_action (GTK_WIDGET (parent), "win.find-purpose", "(ss)", self->rows_protocol->id, rule);
  gtk_window_close (GTK_WINDOW (self));
}

static GtkWidget *
make_purpose_button (ElectorSetupWindow *self, const ElectorRule *rule)
{
  GtkWidget *button = gtk_button_new_from_icon_name ("system-search-symbolic");
  /* Translators: %s is the name of an option, like "Pre-vote" */
  g_autofree char *label = g_strdup_printf (_("Find out what this option changes: %s"), elector_rule_get_title (rule));

  g_object_set_data (G_OBJECT (button), "rule", (gpointer) rule->id);
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (button, "flat");
  gtk_widget_set_tooltip_text (button, _("Find out what this option changes"));
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  g_signal_connect_object (button, "clicked", G_CALLBACK (purpose_cb), self, G_CONNECT_SWAPPED);
  return button;
}

/* An option without a title is titled with its summary, and described by its effect. */
static void
add_rule (ElectorSetupWindow *self, const ElectorRule *rule)
{
  AdwPreferencesGroup *group = elector_rule_is_bug (rule) ? self->bugs : self->features;
  GtkWidget *row = adw_action_row_new (), *widget = gtk_switch_new ();
  g_autofree char *name = elector_text_capitalize (elector_rule_get_title (rule));
  g_autofree char *description = elector_text_capitalize (rule->title != NULL ? _(rule->summary) : _(rule->effect));
  g_autofree char *title = g_markup_escape_text (name, -1), *subtitle = g_markup_escape_text (description, -1);
  g_autofree char *tooltip = g_strdup_printf ("%s\n--rule %s", _(rule->effect), rule->id);

  gtk_widget_set_tooltip_text (row, tooltip);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), subtitle);
  adw_action_row_set_title_lines (ADW_ACTION_ROW (row), 0);
  gtk_widget_set_valign (widget, GTK_ALIGN_CENTER);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), make_purpose_button (self, rule));
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), widget);
  adw_action_row_set_activatable_widget (ADW_ACTION_ROW (row), widget);
  gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, name,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, description, -1);
  g_signal_connect_object (widget, "notify::active", G_CALLBACK (switched_cb), self, G_CONNECT_SWAPPED);
  g_ptr_array_add (self->switches, widget);
  adw_preferences_group_add (group, row);
  gtk_widget_set_visible (GTK_WIDGET (group), TRUE);
}

/* The texts of a script may be missing or empty, and gettext returns its header for an empty one. */
static const char *
translate (const char *text)
{
  return text != NULL && *text != '\0' ? _(text) : "";
}

static void
add_parameter (ElectorSetupWindow *self, const ElectorParameter *parameter)
{
  GtkWidget *row = adw_entry_row_new ();
  g_autofree char *title = g_markup_escape_text (parameter->id, -1);
  const char *words = translate (parameter->summary);
  g_autofree char *summary = *words != '\0' ? elector_text_capitalize (words) : g_strdup ("");
  g_autofree char *standard = elector_parameter_format (parameter, &parameter->standard);
  g_autofree char *hint = g_strdup_printf (_("Default: %s"), standard);
  g_autofree char *tooltip = g_strconcat (summary, *summary != '\0' ? "\n" : "", hint, NULL);

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  gtk_widget_set_tooltip_text (row, tooltip);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, tooltip, -1);
  adw_entry_row_set_show_apply_button (ADW_ENTRY_ROW (row), TRUE);
  g_signal_connect_object (row, "apply", G_CALLBACK (parameter_applied_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect (row, "changed", G_CALLBACK (entry_changed_cb), NULL);
  g_ptr_array_add (self->entries, row);
  adw_preferences_group_add (self->parameters, row);
}

static void
fill_rows (ElectorSetupWindow *self, const ElectorProtocol *protocol)
{
  if (self->rows_protocol == protocol)
    return;
  for (guint i = 0; i < self->entries->len; i++)
    adw_preferences_group_remove (self->parameters, g_ptr_array_index (self->entries, i));
  g_ptr_array_set_size (self->entries, 0);
  for (guint i = 0; i < protocol->n_parameters; i++)
    add_parameter (self, &protocol->parameters[i]);
  gtk_widget_set_visible (GTK_WIDGET (self->parameters), protocol->n_parameters > 0);
  for (guint i = 0; i < self->switches->len; i++)
    {
      GtkWidget *row = gtk_widget_get_ancestor (g_ptr_array_index (self->switches, i), ADW_TYPE_ACTION_ROW);

      adw_preferences_group_remove (gtk_widget_is_ancestor (row, GTK_WIDGET (self->bugs)) ? self->bugs : self->features,
                                    row);
    }
  g_ptr_array_set_size (self->switches, 0);
  gtk_widget_set_visible (GTK_WIDGET (self->features), FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self->bugs), FALSE);
  for (guint i = 0; i < protocol->n_rules; i++)
    add_rule (self, &protocol->rules[i]);
  self->rows_protocol = protocol;
}

/* Lists the registered algorithms, and after them the one that runs if it is not among them. Scripts are registered and
 * replaced at any time, so this is repeated whenever the window becomes active. */
static void
list_algorithms (ElectorSetupWindow *self)
{
  GtkStringList *list = GTK_STRING_LIST (adw_combo_row_get_model (self->algorithm));
  const ElectorProtocol *running = self->rows_protocol;
  int index = elector_registry_get_index (running);
  guint n = elector_registry_get_n_protocols (), n_listed = g_list_model_get_n_items (G_LIST_MODEL (list));
  guint selected = index >= 0 ? (guint) index : n;
  g_autofree const char **names = g_new0 (const char *, n + 2);
  gboolean is_same = n_listed == MAX (n, selected + 1), was_updating = self->updating;

  for (guint i = 0; i < MAX (n, selected + 1); i++)
    {
      names[i] = translate (i == selected ? running->name : elector_registry_get_protocol (i)->name);
      is_same = is_same && g_str_equal (names[i], gtk_string_list_get_string (list, i));
    }
  self->updating = TRUE;
  if (!is_same)
    gtk_string_list_splice (list, 0, n_listed, names);
  adw_combo_row_set_selected (self->algorithm, selected);
  self->updating = was_updating;
}

static void
active_cb (ElectorSetupWindow *self)
{
  if (!self->updating)
    list_algorithms (self);
}

/* Whether a row has text that was neither applied nor refused. Its data "value" is the scenario's. */
static gboolean
is_pending (gpointer row)
{
  return !gtk_widget_has_css_class (row, "error")
         && g_strcmp0 (gtk_editable_get_text (row), g_object_get_data (row, "value")) != 0;
}

static void
show_value (AdwEntryRow *row)
{
  const char *text = g_object_get_data (G_OBJECT (row), "value");

  if (g_strcmp0 (gtk_editable_get_text (GTK_EDITABLE (row)), text) == 0)
    return;
  adw_entry_row_set_show_apply_button (row, FALSE); /* there is nothing to apply */
  gtk_editable_set_text (GTK_EDITABLE (row), text);
  adw_entry_row_set_show_apply_button (row, TRUE);
}

/* The text may have been another spelling of the same value. */
static void
applied_cb (AdwEntryRow *row)
{
  if (is_pending (row))
    show_value (row);
}

/* Pending text stays, unless the row's own value has changed. */
static void
show_text (AdwEntryRow *row, const char *text)
{
  const char *before = g_object_get_data (G_OBJECT (row), "value");

  if (before == NULL)
    g_signal_connect_after (row, "apply", G_CALLBACK (applied_cb), NULL);
  else if (g_str_equal (before, text) && is_pending (row))
    return;
  g_object_set_data_full (G_OBJECT (row), "value", g_strdup (text), g_free);
  show_value (row);
}

static void
show_given (ElectorSetupWindow *self, const ElectorConfig *config)
{
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    {
      g_autofree char *text = elector_config_format_given (config, part);
      AdwEntryRow *row = get_given_row (self, part);

      show_text (row, text != NULL ? text : "");
      gtk_widget_set_visible (GTK_WIDGET (row), elector_protocol_accepts_given (config->protocol, part));
    }
  adw_preferences_group_set_description (
    self->given, config->protocol->loads_log ? _("Write logs as terms, like “1 1 2 | 1 | -” for three nodes.") : NULL);
  elector_label_tell (self->given_error, NULL);
}

static void
show_preset (ElectorSetupWindow *self, ElectorScenario *scenario)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (scenario)->preset;
  g_autofree char *title = NULL;
  guint index = 0;

  while (elector_preset_get (index) != preset)
    index++;
  adw_combo_row_set_selected (self->preset, preset != NULL ? index + 1 : 0);
  gtk_widget_set_visible (GTK_WIDGET (self->settings), preset != NULL);
  if (preset == NULL)
    {
      elector_preset_form_set_values (self->form, NULL);
      return;
    }
  /* Translators: a system, like "etcd" */
  title = g_markup_printf_escaped (_("Settings of %s"), _(preset->title));
  adw_preferences_group_set_title (self->settings, title);
  elector_preset_form_fill (self->form, scenario, FALSE);
  settings_changed_cb (self, FALSE);
}

/* An option that another one implies is shown as on, and cannot be turned off. */
static void
show_values (ElectorSetupWindow *self, ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autofree char *margin = elector_config_format_lease_margin (config);
  g_autofree char *warning = elector_protocol_is_lease (config->protocol)
                               ? elector_config_format_lease_warning (config)
                               : elector_scenario_describe_fixed_timeout (scenario);
  guint32 implied = 0;

  for (guint i = 0; i < self->switches->len; i++)
    if (elector_config_has_rule (config, i))
      implied |= config->protocol->rules[i].implies;
  for (guint i = 0; i < self->switches->len; i++)
    {
      gboolean is_implied = (implied >> i & 1) != 0;

      gtk_switch_set_active (g_ptr_array_index (self->switches, i), is_implied || elector_config_has_rule (config, i));
      gtk_widget_set_sensitive (g_ptr_array_index (self->switches, i), !is_implied);
    }
  for (guint i = 0; i < self->entries->len; i++)
    {
      const ElectorParameter *parameter = &config->protocol->parameters[i];
      g_autofree char *value = elector_parameter_format (parameter, &config->parameters[i]);

      show_text (g_ptr_array_index (self->entries, i), value);
      gtk_widget_set_visible (g_ptr_array_index (self->entries, i),
                              parameter->only_with == 0 || (parameter->only_with & (config->rules | implied)) != 0);
    }
  adw_preferences_group_set_description (self->parameters, margin);
  gtk_label_set_label (self->warning, warning != NULL ? warning : "");
  gtk_widget_set_visible (GTK_WIDGET (self->warning), warning != NULL);
}

static void
scenario_cb (ElectorSetupWindow *self)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (self->simulation);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autofree char *seed = g_strdup_printf ("%" PRIu64, elector_scenario_get_seed (scenario));
  g_autofree char *ids = elector_config_format_ids (config);
  g_autofree char *sites = elector_config_format_sites (config);
  g_autofree char *summary = g_markup_escape_text (translate (config->protocol->summary), -1);

  self->updating = TRUE;
  fill_rows (self, config->protocol);
  list_algorithms (self);
  gtk_spin_button_set_range (self->nodes, elector_protocol_clamp_size (config->protocol, 1),
                             elector_protocol_clamp_size (config->protocol, MAX (config->n_nodes, NODES_MAX)));
  gtk_spin_button_set_value (self->nodes, config->n_nodes);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self->algorithm), summary);
  show_text (self->sites, sites != NULL ? sites : "");
  show_text (self->ids, ids);
  show_text (self->seed, seed);
  show_given (self, config);
  elector_label_tell (self->sites_error, NULL);
  elector_label_tell (self->ids_error, NULL);
  elector_label_tell (self->parameter_error, NULL);
  show_preset (self, scenario);
  show_values (self, scenario);
  self->updating = FALSE;
}

/* --- The widget --- */

/* Closing applies what was typed. A refusal keeps the window open, but only once. */
static gboolean
close_request_cb (ElectorSetupWindow *self)
{
  const gpointer rows[] = { self->ids, self->logs, self->zxids, self->down, self->sites, self->seed };

  if (!self->is_form_refused && elector_preset_form_get_changed (self->form, 0) != NULL)
    {
      apply_settings (self);
      if (self->is_form_refused)
        {
          gtk_widget_grab_focus (elector_preset_form_get_changed (self->form, 0));
          return GDK_EVENT_STOP;
        }
    }
  for (guint i = 0; i < G_N_ELEMENTS (rows) + self->entries->len; i++)
    {
      GtkWidget *row = i < G_N_ELEMENTS (rows) ? rows[i] : g_ptr_array_index (self->entries, i - G_N_ELEMENTS (rows));

      if (!gtk_widget_get_visible (row) || !is_pending (row))
        continue;
      g_signal_emit_by_name (row, "apply");
      if (gtk_widget_has_css_class (row, "error"))
        {
          gtk_widget_grab_focus (row);
          return GDK_EVENT_STOP;
        }
    }
  return GDK_EVENT_PROPAGATE;
}

static void
elector_setup_window_dispose (GObject *object)
{
  ElectorSetupWindow *self = ELECTOR_SETUP_WINDOW (object);

  self->updating = TRUE;
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_SETUP_WINDOW);
  g_clear_object (&self->simulation);
  G_OBJECT_CLASS (elector_setup_window_parent_class)->dispose (object);
  g_clear_pointer (&self->switches, g_ptr_array_unref);
  g_clear_pointer (&self->entries, g_ptr_array_unref);
}

static void
elector_setup_window_class_init (ElectorSetupWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_setup_window_dispose;
  g_type_ensure (ELECTOR_TYPE_PRESET_FORM);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-setup-window.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSetupWindow, algorithm, nodes, ids, ids_error, seed, given, logs, zxids,
                         down, given_error, parameters, parameter_error, warning, features, bugs);
  ELECTOR_BIND_CHILDREN (widget_class, ElectorSetupWindow, sites, sites_error, preset, settings, form, apply);
  ELECTOR_BIND_CALLBACKS (widget_class, apply_settings, close_request_cb, preset_selected_cb, settings_changed_cb);
  ELECTOR_BIND_CALLBACKS (widget_class, active_cb, algorithm_selected_cb, entry_changed_cb, given_applied_cb,
                          ids_applied_cb, nodes_changed_cb, seed_applied_cb, seed_changed_cb, sites_applied_cb);
}

static void
elector_setup_window_init (ElectorSetupWindow *self)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL), presets = elector_preset_form_list_presets ();

  self->switches = g_ptr_array_new ();
  self->entries = g_ptr_array_new ();
  self->updating = TRUE; /* until it is told what there is */
  gtk_widget_init_template (GTK_WIDGET (self));
  adw_combo_row_set_model (self->algorithm, G_LIST_MODEL (names));
  gtk_string_list_splice (presets, 0, 0, (const char *[]) { C_("preset", "None"), NULL });
  adw_combo_row_set_model (self->preset, G_LIST_MODEL (presets));
}

GtkWidget *
elector_setup_window_new (ElectorSimulation *simulation)
{
  ElectorSetupWindow *self;

  self = g_object_new (ELECTOR_TYPE_SETUP_WINDOW, NULL);
  self->simulation = g_object_ref (simulation);
  scenario_cb (self);
  g_signal_connect_object (simulation, "notify::scenario", G_CALLBACK (scenario_cb), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
