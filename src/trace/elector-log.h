/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The event log: those records of a trace, up to the cursor, that pass a filter; newest first.
 * A GListModel of ElectorTraceItems that stores one number a row. */

#pragma once

#include "trace/elector-trace-item.h"

#define ELECTOR_TYPE_LOG (elector_log_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLog, elector_log, ELECTOR, LOG, GObject)

ElectorLog *elector_log_new (void);
void elector_log_set_trace (ElectorLog *self, ElectorTrace *trace);
void elector_log_set_cursor (ElectorLog *self, guint position);
void elector_log_set_messages_only (ElectorLog *self, gboolean messages_only);
void elector_log_set_filter (ElectorLog *self, gboolean routine, ElectorNodeId node, const char *text);
guint elector_log_set_mark (ElectorLog *self, guint position);
