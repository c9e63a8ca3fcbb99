/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/quote-text.h"

#include "logs/import/error-kinds.h"
#include "logs/import/lines/log-entry.h"
#include "logs/import/lines/log-prefix.h"

/* Of a long text, so many characters are kept from each end. The cause of an error usually comes last. */
#define HEAD_LENGTH 140
#define TAIL_LENGTH 100

/* A JSON record keeps so many bytes of its other members, if each is short. */
#define FIELDS_LENGTH_MAX 100
#define FIELD_LENGTH_MAX 70

/* The level of a line is among its first words. */
#define LEVEL_WORDS 8

/* Members of the JSON records of any program that say nothing about an incident. Formats add their own. */
static const char *const routine_fields[] = { "process", "thread", "name", "source", "stacktrace", NULL };

static gboolean
is_routine (GPtrArray *systems, ElectorSpan field)
{
  for (guint i = 0; i < systems->len; i++)
    if (elector_span_lookup (field,
                             (const char *const *) ((const ElectorLogSystem *) systems->pdata[i])->routine_fields)
        >= 0)
      return TRUE;
  return elector_span_lookup (field, routine_fields) >= 0;
}

static void
append_shortened (GString *text, GPtrArray *systems, const char *start, gsize length)
{
  const char *dump = NULL, *tail;
  glong n_characters;

  for (guint i = 0; i < systems->len && dump == NULL; i++)
    if (((const ElectorLogSystem *) systems->pdata[i])->dump != NULL)
      dump = g_strstr_len (start, (gssize) length, ((const ElectorLogSystem *) systems->pdata[i])->dump);
  if (dump != NULL)
    {
      append_shortened (text, systems, start, (gsize) (dump - start));
      g_string_append (text, " …");
      return;
    }
  n_characters = g_utf8_strlen (start, (gssize) length);
  if (n_characters <= HEAD_LENGTH + TAIL_LENGTH)
    {
      g_string_append_len (text, start, (gssize) length);
      return;
    }
  tail = g_utf8_offset_to_pointer (start, n_characters - TAIL_LENGTH);
  g_string_append_len (text, start, g_utf8_offset_to_pointer (start, HEAD_LENGTH) - start);
  g_string_append (text, " … ");
  g_string_append_len (text, tail, start + length - tail);
}

/* The time of day as the record has it, so that a search for it finds the line. */
static void
append_time (GString *text, const ElectorLogTime *time)
{
  gint64 usec =
      ((time->usec + time->offset * G_TIME_SPAN_SECOND) % G_TIME_SPAN_DAY + G_TIME_SPAN_DAY) % G_TIME_SPAN_DAY;
  int seconds = (int) (usec / G_TIME_SPAN_SECOND);

  g_string_append_printf (text, "%02d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
  if (time->resolution < G_USEC_PER_SEC)
    g_string_append_printf (text, ".%03d", (int) (usec % G_TIME_SPAN_SECOND / 1000));
  g_string_append_c (text, ' ');
}

/* Returns the length of "name=" at the start of text, or 0. */
static gsize
measure_name (ElectorSpan text)
{
  gsize length = 0;

  while (g_ascii_isalnum (elector_span_at (text, length))
         || (elector_span_at (text, length) != '\0' && strchr ("-_@.", text.start[length]) != NULL))
    length++;
  return length > 0 && elector_span_at (text, length) == '=' ? length + 1 : 0;
}

/* Appends the short fields that do not overlap the error. */
static void
append_fields (GString *text, GPtrArray *systems, ElectorSpan fields, ElectorSpan error)
{
  gsize limit = text->len + FIELDS_LENGTH_MAX;

  for (elector_span_skip_space (&fields); !elector_span_is_empty (fields);)
    {
      ElectorSpan field = fields;
      gsize name_length = measure_name (field);

      do
        {
          field.end = elector_span_take_word (&fields).end;
          elector_span_skip_space (&fields);
        }
      while (!elector_span_is_empty (fields) && measure_name (fields) == 0);
      if (name_length == 0 || name_length == elector_span_length (field)
          || elector_span_length (field) > FIELD_LENGTH_MAX || text->len + elector_span_length (field) > limit
          || (error.start != NULL && field.end > error.start && field.start < error.end)
          || is_routine (systems, elector_span (field.start, name_length - 1)))
        continue;
      g_string_append_c (text, ' ');
      elector_span_append_to (field, text);
    }
}

static void
append_record (GString *text, GPtrArray *systems, const ElectorLogEntry *entry, gboolean with_error)
{
  ElectorSpan all = elector_span_of (entry->text);
  ElectorSpan message = { all.start + MIN (entry->message_start, entry->text->len),
                          all.start + MIN (entry->message_end, entry->text->len) };
  ElectorSpan error = { 0 };
  ElectorLogTime own;
  gsize length;

  /* Invalid bytes have been replaced, which moves the positions. */
  if (!g_utf8_validate_len (message.start, elector_span_length (message), NULL))
    message = all;
  if (entry->time.detail != ELECTOR_LOG_TIME_NONE && !elector_log_prefix_find_time (message, &own))
    append_time (text, &entry->time);
  append_shortened (text, systems, message.start, elector_span_length (message));
  if (elector_error_find_text (message.end, &error.start, &length))
    error.end = error.start + length;
  else if ((error.start = strstr (message.end, " reason=")) != NULL)
    error = (ElectorSpan) { error.start + strlen (" reason="), all.end };
  append_fields (text, systems, (ElectorSpan) { message.end, all.end }, error);
  if (error.start != NULL && with_error)
    {
      g_string_append (text, ": ");
      append_shortened (text, systems, error.start, elector_span_length (error));
    }
}

/* Returns a JSON record as its time, message, short fields and error, and of another line both ends. */
char *
elector_quote_shorten (ElectorLogSet *logs, const ElectorFact *line, gboolean with_error)
{
  g_autofree char *whole = g_strstrip (elector_log_set_quote (logs, line));
  const ElectorLogRecord record = { .content = whole, .content_length = strlen (whole) };
  GString *text = g_string_new (NULL);
  GPtrArray *systems = elector_log_set_get_systems (logs);
  ElectorLogEntry entry;

  elector_log_entry_init (&entry);
  elector_log_entry_parse (&entry, &record);
  if (entry.is_json && entry.message_end > entry.message_start)
    append_record (text, systems, &entry, with_error);
  else
    append_shortened (text, systems, whole, strlen (whole));
  elector_log_entry_clear (&entry);
  return g_string_free (text, FALSE);
}

/* Where a whole line is the reason, its time and level are not part of it. */
static ElectorSpan
skip_header (ElectorSpan line)
{
  ElectorSpan rest = line;
  ElectorLogTime time;

  for (int i = 0; i < LEVEL_WORDS && (i > 0 || elector_log_prefix_find_time (line, &time)); i++)
    {
      ElectorSpan word = elector_span_take_word (&rest);

      elector_span_skip_space (&rest);
      elector_span_skip (&word, "[");
      while (word.end > word.start && (word.end[-1] == ']' || word.end[-1] == ':'))
        word.end--;
      if (elector_span_length (word) > 1 && elector_log_prefix_is_level (word) && !elector_span_is_empty (rest))
        return rest;
    }
  return line;
}

/* Returns the reason that a line states, or NULL. line may be NULL. */
char *
elector_quote_reason (ElectorLogSet *logs, const ElectorFact *line)
{
  g_autofree char *whole = line != NULL ? elector_log_set_get_reason (logs, line) : NULL;
  ElectorSpan reason;
  GString *text;

  if (whole == NULL)
    return NULL;
  reason = skip_header (elector_span_trim (elector_span (whole, strlen (whole))));
  text = g_string_new (NULL);
  append_shortened (text, elector_log_set_get_systems (logs), reason.start, elector_span_length (reason));
  return g_string_free (text, FALSE);
}
