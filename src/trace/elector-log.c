/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/elector-log-private.h"

#include "trace/warning.h"

#include <string.h>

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
  self->mark = ELECTOR_NO_RECORD;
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
  ElectorTraceItem *item;
  guint position;

  if (row >= self->rows->len)
    return NULL;
  position = g_array_index (self->rows, guint32, self->rows->len - 1 - row);
  item = elector_trace_item_new (self->trace, position);
  if (position == self->mark)
    elector_trace_item_set_tense (item, ELECTOR_TENSE_PRESENT);
  return item;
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
passes (ElectorLog *self, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  g_autofree char *text = NULL, *folded = NULL;
  gboolean has_peer = elector_record_is_message (record) || elector_record_is_network (record)
                      || record->kind == ELECTOR_RECORD_VERDICT;

  if (self->messages_only ? !elector_record_is_message (record)
                          : !self->routine && position != self->mark && !elector_record_is_notable (record, config->protocol))
    return FALSE;
  if (self->node != ELECTOR_NO_NODE && record->node != self->node && !(has_peer && record->peer == self->node))
    return FALSE;
  if (self->text == NULL)
    return TRUE;
  text = elector_trace_format_record (self->trace, position);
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
    if (passes (self, position))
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
  self->mark = ELECTOR_NO_RECORD;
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

/* Adds, removes or renews the row of a record. Returns that row, or G_MAXUINT if the record has none now. */
static guint
update_row (ElectorLog *self, guint32 position)
{
  guint index = ELECTOR_BISECT (i, 0, self->rows->len, g_array_index (self->rows, guint32, i) < position);
  gboolean had_row = index < self->rows->len && g_array_index (self->rows, guint32, index) == position;
  gboolean has_row = self->only_mark ? position == self->mark : position < self->cursor && passes (self, position);
  guint n_newer = self->rows->len - index - had_row;

  if (had_row && !has_row)
    g_array_remove_index (self->rows, index);
  else if (has_row && !had_row)
    g_array_insert_val (self->rows, index, position);
  if (had_row || has_row)
    g_list_model_items_changed (G_LIST_MODEL (self), n_newer, had_row, has_row);
  return has_row ? n_newer : G_MAXUINT;
}

/* Gives one record the present tense, and a row even if it is routine. ELECTOR_NO_RECORD marks none. Returns the marked
 * row, or G_MAXUINT if the cursor or a filter leaves it out. */
guint
elector_log_set_mark (ElectorLog *self, guint position)
{
  guint before = self->mark;

  self->mark = position;
  if (before != position && before != ELECTOR_NO_RECORD)
    update_row (self, before);
  return position != ELECTOR_NO_RECORD ? update_row (self, position) : G_MAXUINT;
}

/* Shows each message as it is sent, delivered or dropped, heartbeats included, and nothing else. The filters by node
 * and by text still apply. */
void
elector_log_set_messages_only (ElectorLog *self, gboolean messages_only)
{
  guint cursor = self->cursor;

  if (self->messages_only == messages_only)
    return;
  self->messages_only = messages_only;
  take_back (self, 0);
  look_on (self, cursor);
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
