/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A JSON scanner for log records. It copies nothing, reuses its token list, and limits the nesting depth.
 * Jansson is 15 times slower on logs, because it allocates every value. */

#pragma once

#include "logs/import/lines/log-span.h"

typedef enum
{
  ELECTOR_JSON_TOKEN_NULL,
  ELECTOR_JSON_TOKEN_BOOLEAN,
  ELECTOR_JSON_TOKEN_NUMBER,
  ELECTOR_JSON_TOKEN_STRING,
  ELECTOR_JSON_TOKEN_ARRAY,
  ELECTOR_JSON_TOKEN_OBJECT,
} ElectorJsonTokenType;

/* A value. The values inside an array or object follow it directly. */
typedef struct
{
  ElectorSpan key;  /* empty unless the value is a member of an object */
  ElectorSpan text; /* of a scalar; a string has no quotes, but still has its escapes */
  guint32 size;     /* in tokens, including this one */
  guint8 type;      /* ElectorJsonTokenType */
  guint8 has_escapes;
} ElectorJsonToken;

/* Zero-initialize before use. */
typedef struct
{
  ElectorJsonToken *tokens;
  guint32 length;
  guint32 capacity;
} ElectorJsonScanner;

#define ELECTOR_JSON_FOREACH(child, parent) \
  for (const ElectorJsonToken *child = (parent) + 1; (child) < (parent) + (parent)->size; (child) += (child)->size)

void elector_json_clear (ElectorJsonScanner *self);
gboolean elector_json_scan (ElectorJsonScanner *self, ElectorSpan *text);
const ElectorJsonToken *elector_json_get (const ElectorJsonToken *object, const char *key);
void elector_json_append (const ElectorJsonToken *scalar, GString *text);
