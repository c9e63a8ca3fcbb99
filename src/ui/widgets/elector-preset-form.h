/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A field for each setting of a preset, under the product's own name. Below them stands what the settings became in the
 * model, or why they were refused.
 *
 * Signal "changed" (gboolean is_final): the user typed, or else pressed Enter or turned a switch. */

#pragma once

#include "run/scenario-preset.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_PRESET_FORM (elector_preset_form_get_type ())
G_DECLARE_FINAL_TYPE (ElectorPresetForm, elector_preset_form, ELECTOR, PRESET_FORM, GtkBox)

/* The translated titles of all presets, in their order. */
GtkStringList *elector_preset_form_list_presets (void);

/* Adds a field of the caller's before the settings. */
void elector_preset_form_add_field (ElectorPresetForm *self, const char *title, gpointer control);

/* Fills in the settings of a scenario that has a preset, and its latency. What the user has
 * typed stays, unless the preset or that setting has changed. */
void elector_preset_form_fill (ElectorPresetForm *self, ElectorScenario *scenario);

/* The text of every field, as it was typed. Neither emits "changed". */
void elector_preset_form_get_values (ElectorPresetForm *self, GStrvBuilder *values);
void elector_preset_form_set_values (ElectorPresetForm *self, const char *const *values);

/* Enters the settings of another scenario with the same preset, as if the user had typed them. It emits no signal. */
void elector_preset_form_enter (ElectorPresetForm *self, ElectorScenario *scenario);

/* What differs from the filled-in scenario, for elector_scenario_parts_set_all(). */
GStrv elector_preset_form_get_changes (ElectorPresetForm *self);

/* The control of one of those changes; NULL if there are not so many. */
GtkWidget *elector_preset_form_get_changed (ElectorPresetForm *self, guint change);

/* Says what the changes became, or shows and speaks why they were refused. culprit is a control, or NULL. */
void elector_preset_form_accept (ElectorPresetForm *self, ElectorScenario *scenario);
void elector_preset_form_refuse (ElectorPresetForm *self, gpointer culprit, const GError *error);
