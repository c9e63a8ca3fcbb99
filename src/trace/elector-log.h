/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The event log: those records of a trace, up to the cursor, that pass a filter; newest first.
 * A GListModel of ElectorTraceItems that stores one number a row. */

#pragma once

#include "trace/beats.h"

/* One record of a trace, or a beat, as a list shows it. */
#define ELECTOR_TYPE_TRACE_ITEM (elector_trace_item_get_type ())
G_DECLARE_FINAL_TYPE (ElectorTraceItem, elector_trace_item, ELECTOR, TRACE_ITEM, GObject)

/* Where a beat is, seen from the cursor. */
typedef enum
{
  ELECTOR_TENSE_PAST,
  ELECTOR_TENSE_PRESENT, /* it is told now */
  ELECTOR_TENSE_FUTURE,
} ElectorTense;

struct _ElectorTraceItem
{
  GObject parent_instance;

  ElectorRecord record;
  guint position;
  char *time;         /* "0:04.210" */
  char *text;         /* a sentence */
  ElectorTense tense; /* also a property, as uint */
};

#define ELECTOR_TYPE_LOG (elector_log_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLog, elector_log, ELECTOR, LOG, GObject)

ElectorLog *elector_log_new (void);
void elector_log_set_trace (ElectorLog *self, ElectorTrace *trace);
void elector_log_set_cursor (ElectorLog *self, guint position);
void elector_log_set_filter (ElectorLog *self, gboolean routine, ElectorNodeId node, const char *text);
char *elector_log_format (ElectorLog *self, gboolean as_csv, ElectorTime since, const char *ids, const char *recipe);

void elector_beat_rows_show (GListStore *rows, const ElectorBeats *beats, guint n_skipped, guint n, guint n_told,
                             const ElectorBeat *now, const char *text);
void elector_beat_rows_show_only (GListStore *rows, GPtrArray *beats, ElectorTrace *trace);
GListModel *elector_beat_rows_open (GListStore *rows, ElectorTraceItem *item, ElectorTrace *trace);
