/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Scenarios that begin as a preset, or that take a product's settings. All errors are ELECTOR_ERROR.
 *
 * A saved file holds the resulting parameters, so a correction of a preset's formula changes no saved run. */

#pragma once

#include "run/elector-scenario.h"

/* n_members does not count servers. settings and culprit are as for elector_scenario_parts_set_all(); if the number of
 * members is refused, *culprit is G_MAXUINT. */
ElectorScenario *elector_scenario_new_preset (const ElectorSystemPreset *preset, guint n_members,
                                              const char *const *settings, guint *culprit, GError **error);

/* The same nodes and network with the product's defaults; NULL if that changes nothing, or without a preset. */
ElectorScenario *elector_scenario_new_with_defaults (ElectorScenario *other);

gboolean elector_scenario_parts_init_preset (ElectorScenarioParts *self, const ElectorSystemPreset *preset,
                                             GError **error);
guint elector_preset_count_servers (const ElectorPresetUse *use);
gboolean elector_scenario_parts_set_size (ElectorScenarioParts *self, guint size, GError **error);
gboolean elector_scenario_parts_set_members (ElectorScenarioParts *self, guint n_members, gboolean may_resize,
                                             GError **error);
gboolean elector_scenario_parts_set_sites (ElectorScenarioParts *self, const char *text, gboolean may_resize,
                                           GError **error);
void elector_scenario_parts_use_names (ElectorScenarioParts *self, const ElectorSystemPreset *preset);
void elector_scenario_parts_add_preset_faults (ElectorScenarioParts *self);
void elector_scenario_parts_remove_preset_faults (ElectorScenarioParts *self);
gboolean elector_scenario_parts_knows_setting (const ElectorScenarioParts *self, const char *name);

/* Sets parameters of the network, of the algorithm and of the product together, so that their order does not matter.
 * settings has texts like "tickTime=500", and may be NULL. On failure, nothing changes, and *culprit is the index of
 * the one to blame. culprit may be NULL. */
gboolean elector_scenario_parts_set_all (ElectorScenarioParts *self, const char *const *settings, guint *culprit,
                                         GError **error);

/* The same for the settings of a file. A value that is not modeled is only noted, in ElectorPresetUse.unmodeled. */
gboolean elector_scenario_parts_set_stored (ElectorScenarioParts *self, const char *const *settings, guint *culprit,
                                            GError **error);

guint elector_scenario_count_own_faults (ElectorScenario *self);

/* The translated name of the product that a scenario models, or else of its algorithm. */
char *elector_scenario_format_system (ElectorScenario *self);

/* The options that are bugs, as bits, whether or not they are on. A product's own options are none. */
guint32 elector_scenario_list_bugs (ElectorScenario *self);

/* Whether the parameter that setting i stands for has a value that does not follow from the settings. */
gboolean elector_preset_is_overridden (const ElectorPresetUse *use, const ElectorConfig *config, guint i);

/* The value of setting i, as it can be typed again: the model's range if it is overridden. */
char *elector_scenario_format_setting (ElectorScenario *self, guint i);

/* Translated sentences, or NULL if there is nothing to say: what the settings became in the model, which of them the
 * model ignores, and that a timeout is no longer random. */
char *elector_scenario_describe_settings (ElectorScenario *self);
char *elector_scenario_describe_ignored (ElectorScenario *self);
char *elector_scenario_describe_fixed_timeout (ElectorScenario *self);
