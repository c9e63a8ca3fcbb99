/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/log-export.h"

#include "base/csv.h"
#include "base/escape.h"
#include "core/node-ids.h"
#include "trace/elector-log-private.h"
#include "trace/warning.h"

#include <string.h>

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
    g_string_append_printf (text, "%u", elector_config_get_id (config, record->node));
  g_string_append_printf (text, ",%s,", elector_record_ids[record->kind]);
  if (record->peer != ELECTOR_NO_NODE && record->kind != ELECTOR_RECORD_STEP) /* that has a line there */
    g_string_append_printf (text, "%u", elector_config_get_id (config, record->peer));
  g_string_append_printf (text, ",%s,",
                          elector_record_is_message (record) ? config->protocol->messages.ids[record->detail] : "");
  if (record->c > 0 && has_term (record, config->protocol))
    g_string_append_printf (text, "%u", record->c);
  g_string_append_c (text, ',');
  elector_csv_append_field (text, sentence);
  g_string_append_printf (text, "%s\n", blanks);
}

static void
append_line (GString *text, const char *clock, const char *sentence)
{
  g_autofree char *escaped = elector_escape_terminal (sentence);

  g_string_append_printf (text, "%s  %s\n", clock, escaped);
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
      g_autofree char *sentence = elector_trace_format_record (self->trace, g_array_index (self->rows, guint32, i));

      if (as_csv)
        append_row (text, record, config, sentence, blanks->str);
      else
        append_line (text, clock, sentence);
    }
  return g_string_free (text, FALSE);
}
