/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/beat-rows.h"

#include "trace/elector-log-private.h"

#include <string.h>

/* Returns the position at which the records of beat i end: where the next beat begins, whether or
 * not that beat has a row. The last of the n beats ends at last_end. */
static guint
find_end (const ElectorBeats *beats, guint i, guint n, guint last_end)
{
  return i + 1 < n ? elector_beats_get (beats, i + 1)->position : last_end;
}

/* Shows the first n beats of a trace, without the first n_skipped. n_told have begun, and the last of them is told now;
 * the others are still to come. One that has begun reports only the first position records. Only those that contain
 * text, whatever the case. What has not changed keeps its rows. */
void
elector_beat_rows_show (GListStore *rows, const ElectorBeats *beats, guint n_skipped, guint n, guint n_told,
                        guint position, const char *text)
{
  ElectorTrace *trace = elector_beats_get_trace (beats);
  guint before = g_list_model_get_n_items (G_LIST_MODEL (rows)), kept = 0;
  g_autoptr (GPtrArray) added = g_ptr_array_new_with_free_func (g_object_unref); /* the newest first */
  g_autofree char *wanted = g_utf8_casefold (text, -1);
  guint last_end = n > n_told ? elector_trace_get_length (trace) : position;

  for (guint i = n_skipped; i < n; i++)
    {
      ElectorBeat part;
      const ElectorBeat *beat = elector_beats_get_until (beats, i, i < n_told ? position : G_MAXUINT, &part);
      const char *sentence = elector_beat_get_sentence (beat, elector_trace_get_config (trace));
      g_autofree char *folded = *wanted != '\0' ? g_utf8_casefold (sentence, -1) : NULL;
      g_autoptr (ElectorTraceItem) item = NULL;

      if (folded != NULL && strstr (folded, wanted) == NULL)
        continue;
      if (added->len == 0 && kept < before)
        item = g_list_model_get_item (G_LIST_MODEL (rows), before - 1 - kept);
      /* A beat may still change, or be told together with others. In another branch, the same one may have another time. */
      if (item != NULL && item->position == beat->position && item->record.time == beat->time
          && strcmp (item->text, sentence) == 0)
        kept++;
      else
        {
          g_clear_object (&item);
          item = elector_trace_item_new_for_beat (beat, trace);
          g_ptr_array_insert (added, 0, g_object_ref (item));
        }
      elector_trace_item_set_end (item, find_end (beats, i, n, last_end));
      elector_trace_item_set_tense (item, i + 1 < n_told    ? ELECTOR_TENSE_PAST
                                          : i + 1 == n_told ? ELECTOR_TENSE_PRESENT
                                                            : ELECTOR_TENSE_FUTURE);
    }
  if (kept < before || added->len > 0)
    g_list_store_splice (rows, 0, before - kept, added->pdata, added->len);
}

/* Shows these beats of a trace; the first one is told now. */
void
elector_beat_rows_show_only (GListStore *rows, GPtrArray *beats, ElectorTrace *trace)
{
  g_list_store_remove_all (rows);
  for (guint i = 0; i < beats->len; i++)
    {
      g_autoptr (ElectorTraceItem) item = elector_trace_item_new_for_beat (beats->pdata[i], trace);

      if (i == 0)
        elector_trace_item_set_tense (item, ELECTOR_TENSE_PRESENT);
      g_list_store_append (rows, item);
    }
}

/* Lets log reach to the end of its row, and past mark unless that is ELECTOR_NO_RECORD. */
static void
fill (ElectorLog *log, ElectorTraceItem *item, guint mark)
{
  guint after_mark = mark != ELECTOR_NO_RECORD ? mark + 1 : 0;

  if (!log->only_mark)
    elector_log_set_cursor (log, MAX (MAX (item->end, after_mark), item->position));
}

static void
follow_end (ElectorLog *log, ElectorTraceItem *item)
{
  fill (log, item, log->mark);
}

/* Returns the records of a row as an ElectorLog, or NULL if it has none. The log follows the end of
 * the row, so that it never has the records of a later beat. With only_mark, the log stays empty
 * except for the record that it marks. */
GListModel *
elector_beat_rows_open (ElectorTraceItem *item, ElectorTrace *trace, gboolean only_mark)
{
  g_autoptr (ElectorLog) log = elector_log_new ();

  log->trace = g_object_ref (trace);
  log->cursor = item->position;
  log->only_mark = only_mark;
  follow_end (log, item);
  if (g_list_model_get_n_items (G_LIST_MODEL (log)) == 0 && !only_mark)
    return NULL;
  g_signal_connect_object (item, "end-changed", G_CALLBACK (follow_end), log, G_CONNECT_SWAPPED);
  return G_LIST_MODEL (g_steal_pointer (&log));
}

/* Marks an event in the log of an open row. Returns its index in that log. */
guint
elector_beat_rows_mark (ElectorTraceItem *item, ElectorLog *log, guint event)
{
  fill (log, item, event);
  return elector_log_set_mark (log, event);
}

/* Returns the row that an event belongs to: the newest one that has begun with or before it. Returns G_MAXUINT if there
 * is none. */
guint
elector_beat_rows_find_event (GListStore *rows, ElectorTrace *trace, guint event)
{
  guint end = elector_trace_find_event_end (trace, event);

  for (guint row = 0; row < g_list_model_get_n_items (G_LIST_MODEL (rows)); row++)
    {
      g_autoptr (ElectorTraceItem) item = g_list_model_get_item (G_LIST_MODEL (rows), row);

      if (item->tense != ELECTOR_TENSE_FUTURE && item->position < end)
        return row;
    }
  return G_MAXUINT;
}
