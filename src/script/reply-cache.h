/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Avoids parsing the same text twice. Parsing is Elector's largest cost of a step, and different steps often get the
 * same reply, or one with the same messages, timers or lines. A state that is canonical already is not parsed at all.
 */

#pragma once

#include "script/reply.h"

/* Zero it first. */
typedef struct
{
  GHashTable *replies; /* by line */
  GHashTable *parts;   /* objects with some members of a reply, by their text */
  gsize size;          /* of all texts */
} ElectorReplyCache;

/* Returns the reply in a line. Clear self before is_stateful changes. */
ElectorReply *elector_reply_cache_parse (ElectorReplyCache *self, const char *line, gboolean is_stateful,
                                         GError **error);

/* Returns a state or a disk, or NULL if it has no members. text may be NULL. The result is valid until the next call.
 */
const json_t *elector_reply_cache_parse_attributes (ElectorReplyCache *self, const char *text);
void elector_reply_cache_clear (ElectorReplyCache *self);
