/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads arbitrary bytes as a log in any packaging, parses every record, and checks what the headers guarantee. */

#include "logs/import/lines/log-entry.h"
#include "logs/import/lines/log-limits.h"

#include <stdint.h>
#include <string.h>

/* Keeps a small archive with a large content from slowing the search. */
#define RECORDS_MAX 2000

typedef struct
{
  ElectorLogEntry entry;
  gboolean in_file;
  guint n_records;
} Reading;

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size);

static void
begin_file (const char *name, gpointer data)
{
  Reading *reading = data;

  g_assert (!reading->in_file && g_utf8_validate (name, -1, NULL));
  reading->in_file = TRUE;
}

static void
end_file (gpointer data)
{
  Reading *reading = data;

  g_assert (reading->in_file);
  reading->in_file = FALSE;
}

static gboolean
check_record (const ElectorLogRecord *record, gpointer data, GError **error)
{
  Reading *reading = data;
  const ElectorLogEntry *entry = &reading->entry;
  /* A copy of the exact size lets the sanitizer see reads past the end. */
  g_autofree char *content = g_memdup2 (record->content, record->content_length);
  ElectorLogRecord copy = *record;

  g_assert (reading->in_file && record->number > 0 && record->content_length > 0);
  g_assert (record->raw_length <= ELECTOR_LOG_MAX_LINE_LENGTH);
  g_assert (memchr (record->raw, '\n', record->raw_length) == NULL);
  g_assert (memchr (record->raw, '\0', record->raw_length) == NULL);
  copy.content = content;
  elector_log_entry_parse (&reading->entry, &copy);
  g_assert (g_utf8_validate_len (entry->text->str, entry->text->len, NULL));
  g_assert (g_utf8_validate_len (entry->origin->str, entry->origin->len, NULL));
  g_assert (g_utf8_validate_len (entry->program->str, entry->program->len, NULL));
  g_assert (entry->time.detail == ELECTOR_LOG_TIME_NONE || entry->time.resolution > 0);
  return ++reading->n_records < RECORDS_MAX;
}

static void
check_note (const char *message, gpointer data)
{
  g_assert (g_utf8_validate (message, -1, NULL));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  static const ElectorLogVisitor visitor = { begin_file, check_record, end_file, check_note, NULL };
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_data (data, (gssize) size, NULL);
  ElectorLogInput input = { .name = "-", .stream = stream };
  Reading reading = { 0 };

  elector_log_entry_init (&reading.entry);
  elector_log_read (&input, 1, &visitor, &reading, NULL, NULL);
  g_assert (!reading.in_file);
  elector_log_entry_clear (&reading.entry);
  return 0;
}
