/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Interprets a JSON object as a log record, or as a collector's wrapper around one. */

#pragma once

#include "logs/import/lines/log-json.h"
#include "logs/import/lines/log-time.h"

typedef struct
{
  const ElectorJsonToken *root;
  const ElectorJsonToken *message; /* a string; or NULL */
  const ElectorJsonToken *id;      /* an integer; or NULL */
  ElectorLogTime time;
  gboolean has_level;
  gboolean has_collector_key;
  gboolean is_wrapper; /* the message is a whole log line, and the other members are a collector's metadata */
} ElectorLogObject;

void elector_log_object_init (ElectorLogObject *self, const ElectorJsonToken *root);
void elector_log_object_flatten (const ElectorLogObject *self, GString *text, gsize *message_start, gsize *message_end);
gboolean elector_log_object_is_message_key (ElectorSpan key);
