/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/elector-log.h"

#include "base/csv.h"

#include <string.h>

/* --- What the lists are of --- */

G_DEFINE_FINAL_TYPE (ElectorTraceItem, elector_trace_item, G_TYPE_OBJECT)

static void
elector_trace_item_finalize (GObject *object)
{
  ElectorTraceItem *self = ELECTOR_TRACE_ITEM (object);

  g_clear_pointer (&self->time, g_free);
  g_clear_pointer (&self->text, g_free);
  G_OBJECT_CLASS (elector_trace_item_parent_class)->finalize (object);
}

static void
elector_trace_item_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  g_value_set_uint (value, ELECTOR_TRACE_ITEM (object)->tense);
}

static void
elector_trace_item_class_init (ElectorTraceItemClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->finalize = elector_trace_item_finalize;
  object_class->get_property = elector_trace_item_get_property;
  g_object_class_install_property (object_class, 1,
                                   g_param_spec_uint ("tense", NULL, NULL, 0, ELECTOR_TENSE_FUTURE, 0,
                                                      G_PARAM_READABLE | G_PARAM_STATIC_STRINGS));
}

static void
elector_trace_item_init (ElectorTraceItem *self)
{
}

static ElectorTraceItem *
new_item (const ElectorRecord *record, guint position, const ElectorConfig *config)
{
  ElectorTraceItem *self = g_object_new (ELECTOR_TYPE_TRACE_ITEM, NULL);

  self->record = *record;
  self->position = position;
  self->time = elector_config_format_clock (config, record->time);
  self->text = elector_record_format (record, config);
  return self;
}

/* beat is only read. The item has the record with which it begins, and the sentence of the whole. */
static ElectorTraceItem *
new_item_for_beat (const ElectorBeat *beat, ElectorTrace *trace)
{
  ElectorTraceItem *self = g_object_new (ELECTOR_TYPE_TRACE_ITEM, NULL);

  self->record = *elector_trace_get_record (trace, MIN (beat->position, elector_trace_get_length (trace) - 1));
  self->record.time = beat->time;
  self->position = beat->position;
  self->time = elector_config_format_seconds (elector_trace_get_config (trace), beat->time);
  self->text = g_strdup (elector_beat_get_sentence (beat, elector_trace_get_config (trace)));
  return self;
}

static void
set_tense (ElectorTraceItem *self, ElectorTense tense)
{
  if (self->tense == tense)
    return;
  self->tense = tense;
  g_object_notify (G_OBJECT (self), "tense");
}

/* --- The records --- */

struct _ElectorLog
{
  GObject parent_instance;

  ElectorTrace *trace;
  GArray *rows; /* of guint32: positions of the records shown, oldest first */
  guint cursor; /* records before it have been looked at */

  gboolean routine;
  ElectorNodeId node;
  char *text; /* case-folded, or NULL */
};

static void list_model_init (GListModelInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorLog, elector_log, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static void
elector_log_finalize (GObject *object)
{
  ElectorLog *self = ELECTOR_LOG (object);

  g_clear_object (&self->trace);
  g_clear_pointer (&self->rows, g_array_unref);
  g_clear_pointer (&self->text, g_free);
  G_OBJECT_CLASS (elector_log_parent_class)->finalize (object);
}

static void
elector_log_class_init (ElectorLogClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_log_finalize;
}

static void
elector_log_init (ElectorLog *self)
{
  self->rows = g_array_new (FALSE, FALSE, sizeof (guint32));
}

static GType
get_item_type (GListModel *model)
{
  return ELECTOR_TYPE_TRACE_ITEM;
}

static guint
get_n_items (GListModel *model)
{
  return ELECTOR_LOG (model)->rows->len;
}

static gpointer
get_item (GListModel *model, guint row)
{
  ElectorLog *self = ELECTOR_LOG (model);
  guint position;

  if (row >= self->rows->len)
    return NULL;
  position = g_array_index (self->rows, guint32, self->rows->len - 1 - row);
  return new_item (elector_trace_get_record (self->trace, position), position,
                   elector_trace_get_config (self->trace));
}

static void
list_model_init (GListModelInterface *iface)
{
  iface->get_item_type = get_item_type;
  iface->get_n_items = get_n_items;
  iface->get_item = get_item;
}

/* An empty log; it shows something once it has a trace and a cursor. */
ElectorLog *
elector_log_new (void)
{
  return g_object_new (ELECTOR_TYPE_LOG, NULL);
}

static gboolean
passes (ElectorLog *self, const ElectorRecord *record)
{
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  g_autofree char *text = NULL, *folded = NULL;
  gboolean has_peer = elector_record_is_message (record) || elector_record_is_network (record)
                      || record->kind == ELECTOR_RECORD_VERDICT;

  if (!self->routine && !elector_record_is_notable (record, config->protocol))
    return FALSE;
  if (self->node != ELECTOR_NO_NODE && record->node != self->node && !(has_peer && record->peer == self->node))
    return FALSE;
  if (self->text == NULL)
    return TRUE;
  text = elector_record_format (record, config);
  folded = g_utf8_casefold (text, -1);
  return strstr (folded, self->text) != NULL;
}

static void
look_on (ElectorLog *self, guint cursor)
{
  guint before = self->rows->len;
  guint32 position = self->cursor;

  if (self->trace != NULL)
    position = MAX (position, elector_trace_get_first (self->trace));
  for (; position < cursor; position++)
    if (passes (self, elector_trace_get_record (self->trace, position)))
      g_array_append_val (self->rows, position);
  self->cursor = cursor;
  if (self->rows->len > before)
    g_list_model_items_changed (G_LIST_MODEL (self), 0, 0, self->rows->len - before);
}

static void
take_back (ElectorLog *self, guint cursor)
{
  guint before = self->rows->len, after = before;

  while (after > 0 && g_array_index (self->rows, guint32, after - 1) >= cursor)
    after--;
  g_array_set_size (self->rows, after);
  self->cursor = cursor;
  if (after < before)
    g_list_model_items_changed (G_LIST_MODEL (self), 0, before - after, 0);
}

/* Drops the rows of what the trace has forgotten: they are the last ones. */
static void
forget (ElectorLog *self)
{
  guint first = elector_trace_get_first (self->trace), n = 0;

  while (n < self->rows->len && g_array_index (self->rows, guint32, n) < first)
    n++;
  if (n == 0)
    return;
  g_array_remove_range (self->rows, 0, n);
  g_list_model_items_changed (G_LIST_MODEL (self), self->rows->len, n, 0);
}

/* Shows another trace, from its beginning up to position 0. trace may be NULL. */
void
elector_log_set_trace (ElectorLog *self, ElectorTrace *trace)
{
  if (self->trace == trace)
    return;
  take_back (self, 0);
  g_set_object (&self->trace, trace);
}

void
elector_log_set_cursor (ElectorLog *self, guint position)
{
  if (self->trace == NULL)
    return;
  position = MIN (position, elector_trace_get_length (self->trace));
  if (position < self->cursor)
    take_back (self, position);
  else
    look_on (self, position);
  forget (self);
}

/* routine: also heartbeats, timers and all else that only passes the time. node: only what concerns it; 0: all.
 * text: only what contains it, whatever the case; NULL or "": all. */
void
elector_log_set_filter (ElectorLog *self, gboolean routine, ElectorNodeId node, const char *text)
{
  guint cursor = self->cursor;

  self->routine = routine;
  self->node = node;
  g_free (self->text);
  self->text = text != NULL && *text != '\0' ? g_utf8_casefold (text, -1) : NULL;
  take_back (self, 0);
  look_on (self, cursor);
}

/* --- As a file --- */

#define COLUMNS "time_us,node,kind,peer,message,term,text"

/* Whether c is a term. */
static gboolean
has_term (const ElectorRecord *record, const ElectorProtocol *protocol)
{
  const ElectorValue *content;

  if (!elector_record_is_message (record))
    return record->kind == ELECTOR_RECORD_TERM || record->kind == ELECTOR_RECORD_VOTE
           || record->kind == ELECTOR_RECORD_ACCEPT || record->kind == ELECTOR_RECORD_REFUSE;
  content = elector_protocol_get_content (protocol, record->detail, 0);
  return content != NULL && content->kind == ELECTOR_VALUE_TERM;
}

static void
append_row (GString *text, const ElectorRecord *record, const ElectorConfig *config, const char *sentence,
            const char *blanks)
{
  g_string_append_printf (text, "%" G_GINT64_FORMAT ",", record->time);
  if (record->node != ELECTOR_NO_NODE)
    g_string_append_printf (text, "%u", record->node);
  g_string_append_printf (text, ",%s,", elector_record_ids[record->kind]);
  if (record->peer != ELECTOR_NO_NODE && record->kind != ELECTOR_RECORD_STEP) /* that has a line there */
    g_string_append_printf (text, "%u", record->peer);
  g_string_append_printf (text, ",%s,",
                          elector_record_is_message (record) ? config->protocol->messages.ids[record->detail] : "");
  if (record->c > 0 && has_term (record, config->protocol))
    g_string_append_printf (text, "%u", record->c);
  g_string_append_c (text, ',');
  elector_csv_append_field (text, sentence);
  g_string_append_printf (text, "%s\n", blanks);
}

/* The rows that are not older than since, the oldest first, as one reads a file: a line each, or, as CSV, below names a
 * row with time in microseconds, node, kind, peer, message, term and a sentence; what a row has not is empty.
 * ids and recipe: for CSV, the names and the fields of more columns that say what was run; or both NULL. Only a first
 * row of their own fills them: they can be long. */
char *
elector_log_format (ElectorLog *self, gboolean as_csv, ElectorTime since, const char *ids, const char *recipe)
{
  GString *text = g_string_new (as_csv ? COLUMNS "\n" : NULL);
  g_autoptr (GString) blanks = g_string_new (NULL); /* an empty field for each of the ids */
  guint i = 0;

  if (ids != NULL)
    g_string_printf (text, COLUMNS ",%s\n%" G_GINT64_FORMAT ",,run,,,,,%s\n", ids, since, recipe);
  for (const char *rest = ids; rest != NULL; rest = strchr (rest + 1, ','))
    g_string_append_c (blanks, ',');
  while (i < self->rows->len
         && elector_trace_get_record (self->trace, g_array_index (self->rows, guint32, i))->time < since)
    i++;
  for (; i < self->rows->len; i++)
    {
      const ElectorConfig *config = elector_trace_get_config (self->trace);
      const ElectorRecord *record = elector_trace_get_record (self->trace, g_array_index (self->rows, guint32, i));
      g_autofree char *clock = elector_config_format_clock (config, record->time);
      g_autofree char *sentence = elector_record_format (record, config);

      if (as_csv)
        append_row (text, record, config, sentence, blanks->str);
      else
        g_string_append_printf (text, "%s  %s\n", clock, sentence);
    }
  return g_string_free (text, FALSE);
}

/* --- As one tells it: a list of ElectorTraceItems, one a beat, the newest first --- */

/* Shows the first n beats of a trace, without the first n_skipped. n_told have begun, and the last of them is told now,
 * as now says; the others are still to come. Only those that contain text, whatever the case. What has not changed
 * keeps its rows. */
void
elector_beat_rows_show (GListStore *rows, const ElectorBeats *beats, guint n_skipped, guint n, guint n_told,
                        const ElectorBeat *now, const char *text)
{
  ElectorTrace *trace = elector_beats_get_trace (beats);
  guint before = g_list_model_get_n_items (G_LIST_MODEL (rows)), kept = 0;
  g_autoptr (GPtrArray) added = g_ptr_array_new_with_free_func (g_object_unref); /* the newest first */
  g_autofree char *wanted = g_utf8_casefold (text, -1);

  for (guint i = n_skipped; i < n; i++)
    {
      const ElectorBeat *beat = i + 1 == n_told ? now : elector_beats_get (beats, i);
      const char *sentence = elector_beat_get_sentence (beat, elector_trace_get_config (trace));
      g_autofree char *folded = *wanted != '\0' ? g_utf8_casefold (sentence, -1) : NULL;
      g_autoptr (ElectorTraceItem) item = NULL;

      if (folded != NULL && strstr (folded, wanted) == NULL)
        continue;
      if (added->len == 0 && kept < before)
        item = g_list_model_get_item (G_LIST_MODEL (rows), before - 1 - kept);
      /* A beat may still change, or be told together with others. */
      if (item != NULL && item->position == beat->position && strcmp (item->text, sentence) == 0)
        kept++;
      else
        {
          g_clear_object (&item);
          item = new_item_for_beat (beat, trace);
          g_ptr_array_insert (added, 0, g_object_ref (item));
        }
      set_tense (item, i + 1 < n_told    ? ELECTOR_TENSE_PAST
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
      g_autoptr (ElectorTraceItem) item = new_item_for_beat (beats->pdata[i], trace);

      if (i == 0)
        set_tense (item, ELECTOR_TENSE_PRESENT);
      g_list_store_append (rows, item);
    }
}

/* The records of a row, or NULL when it has none. */
GListModel *
elector_beat_rows_open (GListStore *rows, ElectorTraceItem *item, ElectorTrace *trace)
{
  guint begin = item->position, end = elector_trace_get_length (trace), row;
  g_autoptr (ElectorTraceItem) next = NULL;
  ElectorLog *log;

  if (!g_list_store_find (rows, item, &row))
    return NULL;
  next = row > 0 ? g_list_model_get_item (G_LIST_MODEL (rows), row - 1) : NULL;
  if (next != NULL)
    end = MIN (end, next->position);
  if (end <= begin)
    return NULL;
  log = elector_log_new ();
  log->trace = g_object_ref (trace);
  log->cursor = begin;
  elector_log_set_cursor (log, end);
  if (g_list_model_get_n_items (G_LIST_MODEL (log)) == 0)
    g_clear_object (&log);
  return (GListModel *) log;
}
