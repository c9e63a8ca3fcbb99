/* SPDX-License-Identifier: GPL-3.0-or-later */

/* JSON from an untrusted program: strict parsing, typed access with errors, and one canonical spelling. */

#pragma once

#include "base/rng.h"

typedef enum
{
  ELECTOR_JSON_NULL,
  ELECTOR_JSON_BOOLEAN,
  ELECTOR_JSON_INTEGER,
  ELECTOR_JSON_DOUBLE,
  ELECTOR_JSON_STRING,
  ELECTOR_JSON_ARRAY,
  ELECTOR_JSON_OBJECT,
} ElectorJsonType;

/* A read-only value. A whole document is one allocation, because building and freeing a tree of JSON-GLib's nodes would
 * take most of the time of a step. */
typedef struct ElectorJson ElectorJson;
struct ElectorJson
{
  ElectorJsonType type;
  guint length;     /* the number of items */
  const char *name; /* of a member of an object */
  union
  {
    gboolean boolean;
    gint64 integer;
    double number;
    const char *string;
    const ElectorJson *items; /* The members of an object are sorted by name, and no name occurs twice. */
  };
};

/* Parses one JSON object. If a name is repeated, the last value counts. All errors in this file are
 * ELECTOR_SCRIPT_ERROR_REPLY. */
ElectorJson *elector_wire_parse_object (const char *text, GError **error);

/* Returns a copy of an object that is not empty, with members added or replaced. They are valid JSON, like "\"a\":1".
 */
ElectorJson *elector_wire_amend (const ElectorJson *object, const char *members);

/* These take only what the two functions above return. */
ElectorJson *elector_json_ref (const ElectorJson *root);
void elector_json_unref (ElectorJson *root);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorJson, elector_json_unref)

/* Appends a value without spaces and with sorted keys, so that equal values give equal text. */
void elector_wire_append (GString *text, const ElectorJson *node);
void elector_wire_append_string (GString *text, const char *string);
void elector_wire_append_integer (GString *text, gint64 value);
char *elector_wire_format (const ElectorJson *node);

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
guint64 elector_wire_hash (const ElectorJson *node);

/* Returns a member, or NULL if it is missing or null. */
const ElectorJson *elector_wire_get (const ElectorJson *object, const char *name);

/* Also a member that is null counts. */
gboolean elector_wire_has (const ElectorJson *object, const char *name);

/* These take NULL too. */
static inline gboolean
elector_wire_is_string (const ElectorJson *node)
{
  return node != NULL && node->type == ELECTOR_JSON_STRING;
}

static inline gboolean
elector_wire_is_boolean (const ElectorJson *node)
{
  return node != NULL && node->type == ELECTOR_JSON_BOOLEAN;
}

static inline gboolean
elector_wire_is_integer (const ElectorJson *node)
{
  return node != NULL && node->type == ELECTOR_JSON_INTEGER;
}

static inline gboolean
elector_wire_is_array (const ElectorJson *node)
{
  return node != NULL && node->type == ELECTOR_JSON_ARRAY;
}

static inline gboolean
elector_wire_is_object (const ElectorJson *node)
{
  return node != NULL && node->type == ELECTOR_JSON_OBJECT;
}

/* Returns the value of any number, and NaN for anything else. */
double elector_wire_to_double (const ElectorJson *node);

/* Sets error to say that a member is not what was expected, and returns FALSE. */
gboolean elector_wire_refuse (const char *name, const char *expected, GError **error);

/* These leave *value unchanged if the member is missing or null. Results are borrowed. */
gboolean elector_wire_get_string (const ElectorJson *object, const char *name, const char **value, GError **error);
gboolean elector_wire_get_boolean (const ElectorJson *object, const char *name, gboolean *value, GError **error);
gboolean elector_wire_get_count (const ElectorJson *object, const char *name, guint32 maximum, guint32 *value,
                                 GError **error);
gboolean elector_wire_get_array (const ElectorJson *object, const char *name, const ElectorJson **value,
                                 GError **error);

/* The length of an array or an object that may be NULL. */
static inline guint
elector_wire_count (const ElectorJson *node)
{
  return node != NULL ? node->length : 0;
}
