/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-preset-form.h"

#include "base/units.h"
#include "elector-wrap.h"
#include "helpers.h"
#include "speech.h"

#include <glib/gi18n.h>

#define ENTRY_CHARS 10

typedef struct
{
  const ElectorPresetSetting *setting; /* NULL for the latency */
  GtkWidget *control;
  char *filled; /* the value that elector_preset_form_fill() gave it */
} Field;

struct _ElectorPresetForm
{
  GtkBox parent_instance;

  const ElectorSystemPreset *preset;
  Field fields[ELECTOR_PRESET_SETTINGS_MAX + 1];
  guint n_fields;
  gboolean is_filling;

  GtkWidget *wrap;
  GtkLabel *message;
  GtkWidget *culprit; /* or NULL */
};

G_DEFINE_FINAL_TYPE (ElectorPresetForm, elector_preset_form, GTK_TYPE_BOX)

GtkStringList *
elector_preset_form_list_presets (void)
{
  GtkStringList *titles = gtk_string_list_new (NULL);

  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    gtk_string_list_append (titles, _ (elector_preset_get (i)->title));
  return titles;
}

/* --- Messages --- */

static void
show_message (ElectorPresetForm *self, const char *text, gboolean is_error, GtkWidget *culprit)
{
  if (self->culprit != NULL)
    elector_widget_set_valid (self->culprit, TRUE);
  self->culprit = culprit;
  if (culprit != NULL)
    elector_widget_set_valid (culprit, FALSE);
  elector_css_class_set (self->message, "error", is_error);
  elector_label_tell (self->message, text);
}

void
elector_preset_form_accept (ElectorPresetForm *self, ElectorScenario *scenario)
{
  g_autofree char *text = elector_scenario_describe_settings (scenario);

  show_message (self, text, FALSE, NULL);
}

void
elector_preset_form_refuse (ElectorPresetForm *self, gpointer culprit, const GError *error)
{
  show_message (self, error->message, TRUE, culprit);
  elector_speech_say (self, error->message);
}

/* --- Reading --- */

static const char *
get_value (const Field *field)
{
  if (GTK_IS_SWITCH (field->control))
    return field->setting->words[gtk_switch_get_active (GTK_SWITCH (field->control))][0];
  return gtk_editable_get_text (GTK_EDITABLE (field->control));
}

static gboolean
is_changed (const Field *field)
{
  return !g_str_equal (get_value (field), field->filled);
}

static char *
format_change (const Field *field)
{
  g_autofree char *value = elector_preset_setting_respell (field->setting, get_value (field));

  return g_strconcat (field->setting != NULL ? field->setting->name : "delay", "=", value, NULL);
}

GStrv
elector_preset_form_get_changes (ElectorPresetForm *self)
{
  GStrv changes = g_new0 (char *, self->n_fields + 1);

  for (guint i = 0, n = 0; i < self->n_fields; i++)
    if (is_changed (&self->fields[i]))
      changes[n++] = format_change (&self->fields[i]);
  return changes;
}

GtkWidget *
elector_preset_form_get_changed (ElectorPresetForm *self, guint change)
{
  for (guint i = 0, n = 0; i < self->n_fields; i++)
    if (is_changed (&self->fields[i]) && n++ == change)
      return self->fields[i].control;
  return NULL;
}

/* --- Fields --- */

static void
typed_cb (ElectorPresetForm *self)
{
  if (!self->is_filling)
    g_signal_emit_by_name (self, "changed", FALSE);
}

static void
confirmed_cb (ElectorPresetForm *self)
{
  if (!self->is_filling)
    g_signal_emit_by_name (self, "changed", TRUE);
}

void
elector_preset_form_add_field (ElectorPresetForm *self, const char *title, gpointer control)
{
  GtkWidget *box = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 3, "hexpand", FALSE,
                                 "vexpand", FALSE, NULL);
  GtkWidget *label = elector_label_new (title, "dim-label");

  gtk_label_set_mnemonic_widget (GTK_LABEL (label), control);
  gtk_accessible_reset_relation (control, GTK_ACCESSIBLE_RELATION_LABELLED_BY); /* It would repeat the name. */
  gtk_accessible_update_property (control, GTK_ACCESSIBLE_PROPERTY_LABEL, title, -1);
  g_object_set (control, "vexpand", TRUE, "valign", GTK_ALIGN_CENTER, NULL);
  gtk_box_append (GTK_BOX (box), label);
  gtk_box_append (GTK_BOX (box), control);
  gtk_widget_set_parent (box, self->wrap);
}

static void
add_control (ElectorPresetForm *self, const ElectorPresetSetting *setting, const char *title, const char *tooltip)
{
  GtkWidget *control = NULL;

  if (setting != NULL && setting->rule != NULL)
    {
      control = g_object_new (GTK_TYPE_SWITCH, "halign", GTK_ALIGN_START, NULL);
      g_signal_connect_swapped (control, "notify::active", G_CALLBACK (confirmed_cb), self);
    }
  else
    {
      control = g_object_new (GTK_TYPE_ENTRY, "width-chars", ENTRY_CHARS, "max-width-chars", ENTRY_CHARS, NULL);
      g_signal_connect_swapped (control, "changed", G_CALLBACK (typed_cb), self);
      g_signal_connect_swapped (control, "activate", G_CALLBACK (confirmed_cb), self);
    }
  gtk_widget_set_tooltip_text (control, tooltip);
  elector_preset_form_add_field (self, title, control);
  self->fields[self->n_fields++] = (Field) { setting, control };
}

static void
add_setting (ElectorPresetForm *self, const ElectorPresetSetting *setting)
{
  g_autofree char *title = elector_preset_setting_format_title (setting);
  g_autofree char *hint = g_strdup_printf (_ ("Default: %s"), setting->default_value);
  g_autofree char *tooltip = g_strconcat (_ (setting->summary), "\n", hint, NULL);

  add_control (self, setting, title, tooltip);
}

static void
replace_fields (ElectorPresetForm *self, const ElectorSystemPreset *preset)
{
  for (guint i = 0; i < self->n_fields; i++)
    {
      gtk_widget_unparent (gtk_widget_get_parent (self->fields[i].control));
      g_free (self->fields[i].filled);
    }
  self->n_fields = 0;
  self->preset = preset;
  for (guint i = 0; i < preset->n_settings; i++)
    add_setting (self, &preset->settings[i]);
  add_control (self, NULL, _ ("Latency"), _ ("The one-way delay of a message, like “40ms” or “2ms..4ms”"));
}

static void
set_value (Field *field, const char *value)
{
  if (GTK_IS_SWITCH (field->control))
    gtk_switch_set_active (GTK_SWITCH (field->control), g_str_equal (value, field->setting->words[TRUE][0]));
  else if (!g_str_equal (value, get_value (field)))
    gtk_editable_set_text (GTK_EDITABLE (field->control), value);
}

void
elector_preset_form_get_values (ElectorPresetForm *self, GStrvBuilder *values)
{
  for (guint i = 0; i < self->n_fields; i++)
    g_strv_builder_add (values, get_value (&self->fields[i]));
}

void
elector_preset_form_set_values (ElectorPresetForm *self, const char *const *values)
{
  self->is_filling = TRUE;
  for (guint i = 0; i < self->n_fields; i++)
    set_value (&self->fields[i], values[i]);
  self->is_filling = FALSE;
}

/* The last field is the latency. */
static char *
format_field (ElectorPresetForm *self, ElectorScenario *scenario, guint i)
{
  return self->fields[i].setting != NULL ? elector_scenario_format_setting (scenario, i)
                                         : elector_format_range (&elector_scenario_get_network (scenario)->delay);
}

void
elector_preset_form_enter (ElectorPresetForm *self, ElectorScenario *scenario)
{
  g_auto (GStrv) values = g_new0 (char *, self->n_fields + 1);

  for (guint i = 0; i < self->n_fields; i++)
    values[i] = format_field (self, scenario, i);
  elector_preset_form_set_values (self, (const char *const *) values);
}

void
elector_preset_form_fill (ElectorPresetForm *self, ElectorScenario *scenario)
{
  const ElectorSystemPreset *preset = elector_scenario_get_preset (scenario)->preset;

  self->is_filling = TRUE;
  elector_preset_form_accept (self, scenario);
  if (preset != self->preset)
    replace_fields (self, preset);
  for (guint i = 0; i < self->n_fields; i++)
    {
      g_autofree char *value = format_field (self, scenario, i);

      if (g_strcmp0 (value, self->fields[i].filled) != 0)
        set_value (&self->fields[i], value);
      g_free (self->fields[i].filled);
      self->fields[i].filled = g_steal_pointer (&value);
    }
  self->is_filling = FALSE;
}

/* --- The widget --- */

static void
elector_preset_form_finalize (GObject *object)
{
  ElectorPresetForm *self = ELECTOR_PRESET_FORM (object);

  for (guint i = 0; i < self->n_fields; i++)
    g_free (self->fields[i].filled);
  G_OBJECT_CLASS (elector_preset_form_parent_class)->finalize (object);
}

static void
elector_preset_form_class_init (ElectorPresetFormClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_preset_form_finalize;
  g_signal_new ("changed", ELECTOR_TYPE_PRESET_FORM, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_BOOLEAN);
}

static void
elector_preset_form_init (ElectorPresetForm *self)
{
  self->wrap = g_object_new (ELECTOR_TYPE_WRAP, "spacing", 14, "line-spacing", 8, NULL);
  self->message = GTK_LABEL (elector_label_new (NULL, NULL));
  elector_wrap_keep_natural_widths (ELECTOR_WRAP (self->wrap));
  g_object_set (self, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 8, NULL);
  gtk_box_append (GTK_BOX (self), self->wrap);
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->message));
}
