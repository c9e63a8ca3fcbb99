/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads the values that a pattern captured in a line. */

#pragma once

#include "logs/import/log-stream.h"

typedef struct
{
  const ElectorPattern *pattern;
  const GMatchInfo *info;
  ElectorLogContents *contents; /* numbers the identifiers */
} ElectorLogMatch;

gboolean elector_log_match_get_text (const ElectorLogMatch *self, ElectorCapture capture, const char **text,
                                     gsize *length);
guint16 elector_log_match_get_identifier (const ElectorLogMatch *self, ElectorCapture capture);
ElectorTime elector_log_match_get_tick (const ElectorLogMatch *self, ElectorTime previous);
gboolean elector_log_match_get_setting (const ElectorLogMatch *self, ElectorTimerSetting setting, ElectorTime tick,
                                        guint32 *value);
guint32 elector_log_match_get_number (const ElectorLogMatch *self, ElectorCapture capture);
void elector_log_match_fill_fact (const ElectorLogMatch *self, ElectorFact *fact);
gboolean elector_log_match_store_reason (const ElectorLogMatch *self, ElectorFact *fact, GError **error);
GArray *elector_log_match_list_replicas (const ElectorLogMatch *self);
guint elector_log_match_read_members (const ElectorLogMatch *self, ElectorLogStream *stream);

guint16 elector_log_identify_text (ElectorLogContents *contents, const char *text, gsize length);
