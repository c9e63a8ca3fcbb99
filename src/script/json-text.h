/* SPDX-License-Identifier: GPL-3.0-or-later */

/* JSON from an untrusted program: strict parsing, typed access with errors, and one canonical spelling. */

#pragma once

#include "base/rng.h"

#include <json-glib/json-glib.h>

/* Parses one JSON object. All errors in this file are ELECTOR_SCRIPT_ERROR_REPLY. */
JsonObject *elector_wire_parse_object (const char *text, GError **error);

/* Appends a value without spaces and with sorted keys, so that equal values give equal text. */
void elector_wire_append (GString *text, JsonNode *node);
void elector_wire_append_string (GString *text, const char *string);
void elector_wire_append_integer (GString *text, gint64 value);
char *elector_wire_format (JsonNode *node);

/* Saved runs of stateful programs depend on these two functions, so their results must never change. */
static inline guint64
elector_wire_mix (guint64 hash, guint64 value)
{
  ElectorRng rng;

  elector_rng_seed (&rng, hash, value);
  return rng.state;
}

guint64 elector_wire_hash_text (guint64 hash, const char *text);

/* Equal values have equal hashes. NULL counts as null. */
guint64 elector_wire_hash (JsonNode *node);

/* Returns a member, or NULL if it is missing or null. */
JsonNode *elector_wire_get (JsonObject *object, const char *name);

gboolean elector_wire_is_string (JsonNode *node);
gboolean elector_wire_is_boolean (JsonNode *node);
gboolean elector_wire_is_integer (JsonNode *node);
gboolean elector_wire_is_number (JsonNode *node);

/* Sets error to say that a member is not what was expected, and returns FALSE. */
gboolean elector_wire_refuse (const char *name, const char *expected, GError **error);

/* These leave *value unchanged if the member is missing or null. Results are borrowed. */
gboolean elector_wire_get_string (JsonObject *object, const char *name, const char **value, GError **error);
gboolean elector_wire_get_boolean (JsonObject *object, const char *name, gboolean *value, GError **error);
gboolean elector_wire_get_count (JsonObject *object, const char *name, guint32 maximum, guint32 *value, GError **error);
gboolean elector_wire_get_array (JsonObject *object, const char *name, JsonArray **value, GError **error);

/* The length of an array that may be NULL. */
guint elector_wire_count (JsonArray *array);
