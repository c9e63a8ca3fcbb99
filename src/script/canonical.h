/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One text and one hash for each JSON value.
 *
 * A saved run finds a program's replies by the text of each request, so the spelling must never change. json_dumps()
 * cannot provide it: it escapes control characters differently, and its reals depend on Jansson's version. */

#pragma once

#include "base/json.h"
#include "base/rng.h"

typedef struct
{
  const char *name;
  json_t *value;
} ElectorJsonMember;

/* Returns the members of an object, which may be NULL, sorted by name. A member without a name ends the array. Free
 * only the array. */
ElectorJsonMember *elector_canonical_list_members (json_t *object);

/* These write no spaces, and sort members by name. NULL counts as null. */
void elector_canonical_append (GString *text, json_t *value);
void elector_canonical_append_string (GString *text, const char *string);
void elector_canonical_append_integer (GString *text, gint64 value);
char *elector_canonical_format (json_t *value);

/* Returns the end of the value with which a text begins if that value is surely canonical, and otherwise NULL. A comma
 * or a closing bracket must follow the value. */
const char *elector_canonical_skip (const char *text);

/* Saved runs of stateful programs depend on these two functions, so their results must never change. */
static inline guint64
elector_canonical_mix (guint64 hash, guint64 value)
{
  ElectorRng rng;

  elector_rng_seed (&rng, hash, value);
  return rng.state;
}

guint64 elector_canonical_hash_text (guint64 hash, const char *text);

/* Equal values have equal hashes. NULL counts as null. */
guint64 elector_canonical_hash (json_t *value);
