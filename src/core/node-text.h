/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Messages, values and the reasons of steps as people read them: nodes by their ids, and messages by the names that
 * the literature uses. */

#pragma once

#include "core/node-ids.h"

/* Whether the number {a}, {b} or {c} of an untranslated text is a node. It is if the text has "{a:node}", "node {a}" or
 * "id {a}" anywhere. */
gboolean elector_text_has_node (const char *text, char letter);

/* Returns number as it is shown: the id if the value is a node. */
guint32 elector_config_show_value (const ElectorConfig *self, const ElectorValue *value, guint32 number);

/* These return translated text: "node 32" or "nobody"; "ELECTION (id 32)"; "follows node 32" for a STEP record. */
char *elector_config_format_value (const ElectorConfig *self, const ElectorValue *value, guint32 number);
char *elector_config_format_message (const ElectorConfig *config, guint type, const guint32 *values, guint n_values);
/* Likewise, and says if the flags make it a refusal: "Vote (term 5, refused)". */
char *elector_config_format_reply (const ElectorConfig *config, guint type, guint flags, const guint32 *values,
                                   guint n_values);
char *elector_config_format_refusal (const ElectorConfig *self, const ElectorRecord *step);
char *elector_config_format_reason (const ElectorConfig *self, const ElectorRecord *step);
char *elector_config_format_brief (const ElectorConfig *self, const ElectorRecord *step);

/* Returns "RequestVote" where files say "VOTE". */
const char *elector_protocol_get_message_name (const ElectorProtocol *self, guint type);

/* Returns the type that has this id or else this name, in any case, or -1. Ids come first, because files store them. */
int elector_protocol_find_message (const ElectorProtocol *self, const char *word);
