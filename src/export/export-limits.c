/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/export-limits.h"

#include "base/error.h"
#include "base/units.h"
#include "trace/elector-log.h"

#include <glib/gi18n-lib.h>

/* A log or a sequence diagram is built in memory, at up to about 100 bytes for each event. */
#define EVENTS_MAX 2000000

/* Whether the trace still has every record from since on. */
static gboolean
check_complete (ElectorTrace *trace, ElectorTime since, GError **error)
{
  guint first = elector_trace_get_first (trace);

  if (first < elector_trace_get_length (trace) && elector_trace_get_record (trace, first)->time < since)
    return TRUE;
  return elector_trace_check_complete (trace, error);
}

/* Counts the rows of the event log in the exported time. They include every line of a sequence diagram. */
static guint
count_events (const ElectorExport *export)
{
  g_autoptr (ElectorLog) log = elector_log_new ();
  guint before = 0;

  elector_log_set_trace (log, export->trace);
  elector_log_set_filter (log, export->all, ELECTOR_NO_NODE, NULL);
  elector_log_set_cursor (log, elector_trace_find_time (export->trace, export->since - 1));
  before = g_list_model_get_n_items (G_LIST_MODEL (log));
  elector_log_set_cursor (log, elector_trace_find_time (export->trace, export->until));
  return g_list_model_get_n_items (G_LIST_MODEL (log)) - before;
}

static gboolean
check_length (const ElectorExport *export, GError **error)
{
  guint n_events = count_events (export);
  g_autofree char *count = elector_format_count (n_events);
  g_autofree char *limit = elector_format_count (EVENTS_MAX);

  return n_events <= EVENTS_MAX
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("%s events exceed the limit of %s for one export; export a shorter part of the run"),
                            count, limit);
}

/* shot has the traces that are exported. Returns FALSE with an error that names the limit. */
gboolean
elector_export_check_limits (const ElectorExport *export, const ElectorShowdownShot *shot, GError **error)
{
  ElectorExportSubject subject = export->subject;
  gboolean is_instant =
      subject == ELECTOR_EXPORT_STAGE || subject == ELECTOR_EXPORT_STAGES || subject == ELECTOR_EXPORT_MEASURES;

  /* The state at an instant needs no record of that instant itself. */
  for (guint i = 0; i < shot->n_sides; i++)
    if (!check_complete (shot->sides[i].trace, is_instant ? export->at + 1 : export->since, error))
      return FALSE;
  return (subject != ELECTOR_EXPORT_LOG && subject != ELECTOR_EXPORT_SEQUENCE) || check_length (export, error);
}
