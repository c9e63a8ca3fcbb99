/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Looks up algorithms, rules and parameters by the names that users type. Case does not matter, and an error suggests
 * what may have been meant. */

#pragma once

#include "run/preset.h"

const ElectorProtocol *elector_names_find_protocol (const char *name, GError **error);
const ElectorSystemPreset *elector_names_find_preset (const char *algorithm);
const char *elector_names_get_former_id (const ElectorProtocol *protocol);
gboolean elector_names_is_former_id (const ElectorProtocol *protocol, const char *name);
int elector_names_find_rule (const ElectorProtocol *protocol, const char *name, GError **error);
int elector_names_find_parameter (const ElectorProtocol *protocol, const char *name, GError **error);

char *elector_names_format_bugs (const ElectorConfig *config);
char *elector_names_format_deviations (const ElectorConfig *config, guint32 by_design);
gboolean elector_names_hint_at_setting (GError **error, const ElectorProtocol *protocol, const char *name);
