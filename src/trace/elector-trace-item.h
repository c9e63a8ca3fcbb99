/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One record of a trace, or a beat, as a list shows it. */

#pragma once

#include "trace/beats.h"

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
  guint end;          /* of a beat: the position at which its records end; see "end-changed" */
  char *time;         /* "0:04.210" */
  char *text;         /* a sentence */
  char *details;      /* of a warning: its evidence and the conditions of the guarantee; otherwise NULL */
  ElectorTense tense; /* also a property, as uint */
};

ElectorTraceItem *elector_trace_item_new (ElectorTrace *trace, guint position);
ElectorTraceItem *elector_trace_item_new_for_beat (const ElectorBeat *beat, ElectorTrace *trace);
void elector_trace_item_set_end (ElectorTraceItem *self, guint end);
void elector_trace_item_set_tense (ElectorTraceItem *self, ElectorTense tense);
