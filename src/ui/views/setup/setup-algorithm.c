/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The rows of Setup that an algorithm and a preset declare: parameters, settings and options. */

#include "setup-private.h"

#include "base/text-template.h"
#include "core/lease.h"
#include "core/parameter.h"
#include "run/scenario-preset.h"
#include "run/tunable.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

/* --- Sliders. Row 2i is for tunable i, and row 2i + 1 for its upper end. --- */

static const ElectorTunable *
get_tunable (ElectorSetupPanel *self, guint id)
{
  return &g_array_index (self->tunables, ElectorTunable, id / 2);
}

static char *
format (gpointer owner, guint id, gint64 value)
{
  ElectorSetupPanel *self = owner;
  const ElectorTunable *tunable = get_tunable (self, id);

  return elector_tunable_format (tunable,
                                 id % 2 == 1 ? MAX (value, elector_tunable_get (tunable, self->target).low) : value);
}

static gboolean
change (gpointer owner, guint id, const char *text, gboolean is_final, GError **error)
{
  ElectorSetupPanel *self = owner;
  g_auto (ElectorScenarioParts) parts = { 0 };

  if (self->is_updating)
    return TRUE;
  elector_setup_begin_change (self, &parts);
  if (!elector_tunable_set (get_tunable (self, id), &parts, id % 2 == 1, text, error))
    return FALSE;
  self->axis = (ElectorTradeOffAxis) { *get_tunable (self, id), id % 2 == 1 };
  self->has_axis = TRUE;
  if (is_final)
    {
      elector_setup_apply (self, &parts);
      return TRUE;
    }
  g_clear_object (&self->preview);
  self->preview = elector_scenario_new (&parts);
  elector_setup_show (self);
  return TRUE;
}

void
elector_setup_choose_point (ElectorSetupPanel *self, gint64 value)
{
  ElectorScenarioParts parts;

  elector_setting_row_dismiss_refusal ();
  if (self->axis.tunable.kind != ELECTOR_TUNABLE_ALGORITHM)
    {
      elector_network_rows_set (self->network, self->axis.tunable.kind, value);
      return;
    }
  elector_setup_begin_change (self, &parts);
  elector_tunable_move (&self->axis.tunable, &parts, self->axis.is_upper, value);
  elector_setup_apply (self, &parts);
}

void
elector_setup_reset_sliders (ElectorSetupPanel *self)
{
  for (guint id = 0; id < self->sliders->len; id++)
    if (self->sliders->pdata[id] != NULL)
      elector_setting_row_reset (self->sliders->pdata[id]);
}

/* A program's summary may be empty, for which gettext would return its header. */
static char *
format_help (const ElectorTunable *tunable)
{
  const ElectorParameter *declared = &tunable->declared;
  gboolean has_summary = declared->summary != NULL && *declared->summary != '\0';
  g_autofree char *summary = has_summary ? elector_text_capitalize (_ (declared->summary)) : g_strdup ("");
  g_autofree char *standard = elector_parameter_format (declared, &declared->standard);
  g_autofree char *hint =
      g_strdup_printf (_ ("Default: %s"), tunable->setting != NULL ? tunable->setting->default_value : standard);

  return g_strconcat (summary, has_summary ? "\n" : "", hint, "\n--set ", declared->id, NULL);
}

/* The lower end repeats its last step, so that both sliders of a range have one scale. */
static GArray *
list_steps (const ElectorTunable *tunable, gboolean is_upper)
{
  g_autoptr (GArray) upper = elector_tunable_list_steps (tunable, TRUE);
  GArray *steps = elector_tunable_list_steps (tunable, is_upper);
  ElectorTime last = g_array_index (steps, ElectorTime, steps->len - 1);

  while (steps->len < upper->len)
    g_array_append_val (steps, last);
  return steps;
}

static ElectorSettingRow *
add_slider (ElectorSetupPanel *self, guint id)
{
  static const ElectorSettingFuncs funcs = { format, change };
  const ElectorTunable *tunable = get_tunable (self, id);
  ElectorSettingRow *row = elector_setting_row_new (&funcs, self, id);
  /* Translators: the title of the slider for the upper end of a random duration; keep it short */
  const char *upper = id % 2 == 1 ? _ ("at random up to") : NULL;
  g_autofree char *title = elector_tunable_format_title (tunable);
  g_autofree char *name = g_strjoin (", ", title, upper, NULL);
  g_autofree char *help = format_help (tunable);

  elector_setting_row_set_title (row, upper != NULL ? upper : title, name);
  elector_setting_row_set_help (row, help, NULL);
  elector_setting_row_set_steps (row, list_steps (tunable, upper != NULL));
  if (tunable->setting != NULL)
    elector_setting_row_stack (row);
  elector_css_class_set (row, "upper-end", upper != NULL);
  gtk_box_append (tunable->is_main ? self->main_rows : self->folds[ELECTOR_SETUP_PARAMETERS].rows, GTK_WIDGET (row));
  return row;
}

/* With a preset, a parameter counts as changed if it does not follow from the settings. */
static gboolean
is_changed (const ElectorTunable *tunable, ElectorScenario *scenario)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  ElectorRange value = elector_tunable_get (tunable, scenario);
  ElectorRange usual = tunable->declared.standard;

  if (use->preset != NULL)
    elector_preset_compute (use->preset, use->values, &tunable->declared, &usual);
  return value.low != usual.low || value.high != usual.high;
}

static void
show_sliders (ElectorSetupPanel *self, ElectorScenario *scenario, guint32 rules)
{
  g_autoptr (GString) changes = g_string_new (NULL);
  gboolean has_folded = FALSE;

  for (guint id = 0; id < self->sliders->len; id++)
    {
      const ElectorTunable *tunable = get_tunable (self, id);
      ElectorRange range = elector_tunable_get (tunable, scenario);
      ElectorTime value = id % 2 == 1 ? range.high : range.low;
      gboolean applies = tunable->declared.only_with == 0 || (tunable->declared.only_with & rules) != 0;
      g_autofree char *title = elector_tunable_format_title (tunable);
      g_autofree char *text = tunable->setting != NULL ? elector_scenario_format_setting (scenario, tunable->index)
                                                       : elector_tunable_format (tunable, value);

      if (self->sliders->pdata[id] == NULL)
        continue;
      elector_setting_row_show (self->sliders->pdata[id], text, value);
      gtk_widget_set_visible (self->sliders->pdata[id], applies);
      has_folded |= applies && !tunable->is_main;
      if (applies && !tunable->is_main && id % 2 == 0 && is_changed (tunable, scenario))
        elector_setup_note_change (changes, title);
    }
  elector_setup_fold_show (&self->folds[ELECTOR_SETUP_PARAMETERS], changes, has_folded);
}

/* --- Options --- */

static guint
get_rule (gpointer widget)
{
  return GPOINTER_TO_UINT (g_object_get_data (widget, "rule"));
}

static void
switched_cb (ElectorSetupPanel *self, GParamSpec *pspec, GtkSwitch *widget)
{
  gboolean is_on = gtk_switch_get_active (widget);
  ElectorScenarioParts parts;

  if (self->is_updating)
    return;
  elector_setting_row_dismiss_refusal ();
  elector_setup_begin_change (self, &parts);
  elector_scenario_parts_set_rule (&parts, self->protocol->rules[get_rule (widget)].id, is_on, NULL);
  elector_setup_apply (self, &parts);
}

static GtkWidget *
make_purpose_button (ElectorSetupPanel *self, const ElectorRule *rule)
{
  GtkWidget *button =
      g_object_new (GTK_TYPE_BUTTON, "icon-name", "system-search-symbolic", "has-frame", FALSE, "valign",
                    GTK_ALIGN_CENTER, "tooltip-text", _ ("Find out what this option changes"), NULL);
  /* Translators: %s is the name of an option, like "Pre-vote" */
  g_autofree char *label = g_strdup_printf (_ ("Find out what this option changes: %s"), elector_rule_get_title (rule));

  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "(ss)", self->protocol->id, rule->id);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.find-purpose");
  return button;
}

/* An option without a title is titled with its summary, and described by its effect. If setting is not NULL, the row
 * stands among the product's settings, under that name. */
static void
add_switch (ElectorSetupPanel *self, guint index, const ElectorPresetSetting *setting)
{
  const ElectorRule *rule = &self->protocol->rules[index];
  GtkBox *fold = self->folds[(self->bugs >> index & 1) != 0 ? ELECTOR_SETUP_BUGS : ELECTOR_SETUP_FEATURES].rows;
  g_autofree char *title = setting != NULL ? elector_preset_setting_format_title (setting)
                                           : elector_text_capitalize (elector_rule_get_title (rule));
  g_autofree char *description = elector_text_capitalize (rule->title != NULL ? _ (rule->summary) : _ (rule->effect));
  g_autofree char *tooltip = g_strdup_printf ("%s\n--rule %s", _ (rule->effect), rule->id);
  GtkBox *row = g_object_new (GTK_TYPE_BOX, "spacing", 6, "tooltip-text", tooltip, NULL);
  GtkBox *texts = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "hexpand", TRUE, "valign",
                                GTK_ALIGN_CENTER, NULL);
  GtkWidget *widget = g_object_new (GTK_TYPE_SWITCH, "valign", GTK_ALIGN_CENTER, NULL);

  gtk_box_append (texts, elector_label_new (title, NULL));
  if (setting == NULL)
    gtk_box_append (texts, elector_label_new (description, "caption"));
  gtk_box_append (row, GTK_WIDGET (texts));
  gtk_box_append (row, make_purpose_button (self, rule));
  gtk_box_append (row, widget);
  gtk_widget_add_css_class (GTK_WIDGET (row), "option-row");
  gtk_box_append (setting != NULL ? self->main_rows : fold, GTK_WIDGET (row));
  gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, title,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, description, -1);
  g_object_set_data (G_OBJECT (widget), "rule", GUINT_TO_POINTER (index));
  g_signal_connect_swapped (widget, "notify::active", G_CALLBACK (switched_cb), self);
  g_ptr_array_add (self->switches, widget);
}

static void
show_option_fold (ElectorSetupPanel *self, guint32 rules, gboolean is_for_bugs)
{
  g_autoptr (GString) changes = g_string_new (NULL);
  gboolean has_rows = FALSE;

  for (guint i = 0; i < self->protocol->n_rules; i++)
    if (((self->bugs >> i & 1) != 0) == is_for_bugs)
      {
        has_rows = TRUE;
        if ((rules >> i & 1) != 0)
          elector_setup_note_change (changes, elector_rule_get_title (&self->protocol->rules[i]));
      }
  elector_setup_fold_show (&self->folds[is_for_bugs ? ELECTOR_SETUP_BUGS : ELECTOR_SETUP_FEATURES], changes, has_rows);
}

/* --- All rows --- */

static void
replace_rows (ElectorSetupPanel *self, ElectorScenario *scenario)
{
  elector_setup_reset_sliders (self);
  g_ptr_array_set_size (self->sliders, 0);
  g_ptr_array_set_size (self->switches, 0);
  elector_children_remove (self->main_rows);
  for (guint i = 0; i < ELECTOR_SETUP_CLUSTER; i++)
    elector_children_remove (self->folds[i].rows);
  g_clear_pointer (&self->tunables, g_array_unref);
  self->protocol = elector_scenario_get_config (scenario)->protocol;
  self->product = elector_scenario_get_preset (scenario)->preset;
  self->tunables = elector_tunables_list (scenario);
  self->bugs = elector_scenario_list_bugs (scenario);
  self->axis = (ElectorTradeOffAxis) { 0 };
  self->has_axis = elector_tunables_find_timeout (scenario, &self->axis.tunable);
  self->model = GTK_LABEL (elector_label_new (NULL, "caption"));
  gtk_box_append (
      self->folds[ELECTOR_SETUP_BUGS].rows,
      elector_label_new (_ ("Each breaks the algorithm on purpose, to show what a mechanism is for."), "caption"));
  for (guint id = 0; id < 2 * self->tunables->len; id++)
    g_ptr_array_add (self->sliders,
                     id % 2 == 0 || get_tunable (self, id)->declared.is_range ? add_slider (self, id) : NULL);
  gtk_box_append (self->folds[ELECTOR_SETUP_PARAMETERS].rows, GTK_WIDGET (self->model));
  for (guint i = 0; i < self->protocol->n_rules; i++)
    {
      add_switch (self, i, NULL);
      for (guint k = 0; self->product != NULL && k < self->product->n_settings; k++)
        if (g_strcmp0 (self->product->settings[k].rule, self->protocol->rules[i].id) == 0)
          add_switch (self, i, &self->product->settings[k]);
    }
}

/* An option that another one implies is shown as on, and cannot be turned off. */
void
elector_setup_show_algorithm (ElectorSetupPanel *self, ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autofree char *margin = elector_config_format_lease_margin (config);
  g_autofree char *model = elector_scenario_describe_settings (scenario);
  g_autofree char *warning = elector_protocol_is_lease (config->protocol)
                                 ? elector_config_format_lease_warning (config)
                                 : elector_scenario_describe_fixed_timeout (scenario);
  guint32 implied = 0;

  if (config->protocol != self->protocol || elector_scenario_get_preset (scenario)->preset != self->product)
    replace_rows (self, scenario);
  for (guint i = 0; i < config->protocol->n_rules; i++)
    if (elector_config_has_rule (config, i))
      implied |= config->protocol->rules[i].implies;
  for (guint i = 0; i < self->switches->len; i++)
    {
      guint32 bit = 1U << get_rule (self->switches->pdata[i]);

      gtk_switch_set_active (self->switches->pdata[i], ((config->rules | implied) & bit) != 0);
      gtk_widget_set_sensitive (self->switches->pdata[i], (implied & bit) == 0);
    }
  show_option_fold (self, config->rules | implied, FALSE);
  show_option_fold (self, config->rules | implied, TRUE);
  show_sliders (self, scenario, config->rules | implied);
  elector_label_tell (self->model, model);
  elector_label_tell (self->margin, margin);
  elector_label_tell (self->warning, warning);
}
