/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The measures with which a lesson asks about the nodes' logs. Unlike the quantities of trace/quantity.h, they take a
 * node or an index, and mean nothing across runs. */

#pragma once

#include "core/state.h"

typedef enum
{
  ELECTOR_LOG_MEASURE_COMMITTED,  /* "committed" */
  ELECTOR_LOG_MEASURE_ENTRY_TERM, /* "entry-term NODE INDEX" */
  ELECTOR_LOG_MEASURE_NEXT_INDEX, /* "next-index NODE" */
  ELECTOR_LOG_MEASURE_DOWN,       /* "down": how many nodes are not up */
} ElectorLogMeasureKind;

typedef struct
{
  ElectorLogMeasureKind kind;
  ElectorNodeId node;
  guint32 index;
} ElectorLogMeasure;

gboolean elector_log_measure_find (const char *id, ElectorLogMeasureKind *kind);

/* Reads what follows the id of self->kind, and modifies text. Errors: ELECTOR_ERROR. */
gboolean elector_log_measure_parse_arguments (ElectorLogMeasure *self, char *text, const ElectorConfig *config,
                                              GError **error);

gboolean elector_log_measure_check (const ElectorLogMeasure *self, const ElectorState *state, GError **error);
guint elector_log_measure_read (const ElectorLogMeasure *self, const ElectorSafety *safety);
