/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads JSON from an untrusted program. All errors in this file are ELECTOR_SCRIPT_ERROR_REPLY. */

#pragma once

#include "base/json.h"

#define ELECTOR_WIRE_DEPTH_MAX 200

/* Parses one JSON object of limited depth, whose strings hold no NUL. If a name is repeated, the last value counts. */
json_t *elector_wire_parse_object (const char *text, GError **error);

/* Returns a member, or NULL if it is missing or null. */
json_t *elector_wire_get (const json_t *object, const char *name);

/* Sets error to say that a member is not what was expected, and returns FALSE. */
gboolean elector_wire_refuse (const char *name, const char *expected, GError **error);

/* These leave *value unchanged if the member is missing or null. Results are borrowed. */
gboolean elector_wire_get_string (const json_t *object, const char *name, const char **value, GError **error);
gboolean elector_wire_get_boolean (const json_t *object, const char *name, gboolean *value, GError **error);
gboolean elector_wire_get_count (const json_t *object, const char *name, guint32 maximum, guint32 *value,
                                 GError **error);
gboolean elector_wire_get_array (const json_t *object, const char *name, json_t **value, GError **error);
