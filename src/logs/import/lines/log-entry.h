/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Unwraps a log record: finds its timestamp, its origin and the text that patterns are matched against. */

#pragma once

#include "logs/import/lines/log-reader.h"
#include "logs/import/lines/log-time.h"

typedef struct
{
  /* The message without its wrappers (journal, syslog, CRI, Docker, compose, kubectl --prefix, Loki). A text line keeps
   * the prefix that its own program wrote. A JSON record becomes its message, followed by "name=value" for the other
   * members at any depth; a number called "id" comes before the message. */
  GString *text;
  /* The pod, container or host that a wrapper names, or empty. It separates members that share a file. */
  GString *origin;
  /* The line has an unknown prefix, and origin lists those of its words that may be a name, separated by spaces. */
  gboolean is_origin_guessed;
  /* The process that a wrapper names, such as "etcd" in a journal, or empty. */
  GString *program;
  guint pid; /* of that process, or 0 */
  /* The program's own timestamp. A wrapper's timestamp supplies what that one lacks. */
  ElectorLogTime time;
  /* The record is JSON, or has a JSON wrapper. Then text has its message between these offsets, and fields after it. */
  gboolean is_json;
  gsize message_start;
  gsize message_end;
  /* Private: buffers that are reused from record to record. */
  struct ElectorLogEntryLayer *layers;
  GString *last_prefix; /* the most recent unknown one */
} ElectorLogEntry;

void elector_log_entry_init (ElectorLogEntry *self);
void elector_log_entry_clear (ElectorLogEntry *self);
void elector_log_entry_parse (ElectorLogEntry *self, const ElectorLogRecord *record);
