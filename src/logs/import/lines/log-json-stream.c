/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-json-stream.h"

#include "logs/import/lines/log-fields.h"
#include "logs/import/lines/log-json-layout.h"
#include "logs/import/lines/log-limits.h"
#include "logs/import/lines/log-object.h"

/* No key that the stream looks for is longer. */
#define KEY_LENGTH_MAX 32

/* The lists field has a bit for each depth. */
G_STATIC_ASSERT (ELECTOR_LOG_MAX_JSON_DEPTH <= 64);

void
elector_log_json_stream_init (ElectorLogJsonStream *self, ElectorLogOutput *output)
{
  *self = (ElectorLogJsonStream) {
    .output = output,
    .record = g_string_new (NULL),
    .prefix = g_string_new (NULL),
    .origin = g_string_new (NULL),
    .time = g_string_new (NULL),
    .content = g_string_new (NULL),
  };
}

/* Returns the content of the buffered record: an object, a line as a string, or Loki's ["nanoseconds", "line"]. */
static ElectorSpan
decode_record (ElectorLogJsonStream *self, ElectorLogPlace *place)
{
  ElectorSpan record = elector_span_of (self->record);
  ElectorSpan rest = record;

  g_string_truncate (self->content, 0);
  if ((*record.start == '[' || *record.start == '"') && elector_json_scan (&self->json, &rest))
    {
      const ElectorJsonToken *line = self->json.tokens;

      if (self->json.length >= 3 && line[1].size == 1 && line[2].type == ELECTOR_JSON_TOKEN_STRING)
        {
          elector_span_assign_to (line[1].text, self->time);
          place->time = self->time->str;
          line += 2;
        }
      if (line->type == ELECTOR_JSON_TOKEN_STRING)
        {
          for (const char *byte = record.start; byte < line->text.start; byte++)
            if (*byte == '\n')
              {
                place->number++;
                place->raw.start = byte + 1;
              }
          elector_json_append (line, self->content);
          return elector_span_trim (elector_span_of (self->content));
        }
    }
  if (self->prefix->len == 0)
    return record;
  elector_span_append_to (elector_span_of (self->prefix), self->content);
  elector_span_append_to (record, self->content);
  return elector_span_of (self->content);
}

static void
end_record (ElectorLogJsonStream *self)
{
  ElectorLogPlace place = {
    .number = self->record_number,
    .raw = elector_span_of (self->record),
    .origin = self->origin->len > 0 ? self->origin->str : NULL,
  };

  self->in_record = FALSE;
  if (self->is_too_long)
    elector_log_job_note_long_line (self->output->job, self->output->name, self->record_number);
  else
    {
      ElectorSpan content = decode_record (self, &place);

      elector_log_output_emit_block (self->output, place, content);
    }
}

static void
begin_record (ElectorLogJsonStream *self)
{
  self->in_record = TRUE;
  self->is_too_long = FALSE;
  self->has_message = FALSE;
  self->record_depth = self->depth;
  self->record_number = self->number;
  self->key_start = 0;
  g_string_truncate (self->record, 0);
}

static void
append (ElectorLogJsonStream *self, ElectorSpan bytes)
{
  if (self->in_record && self->record->len + elector_span_length (bytes) > ELECTOR_LOG_MAX_LINE_LENGTH)
    self->is_too_long = TRUE;
  if (self->in_record && !self->is_too_long)
    elector_span_append_to (bytes, self->record);
}

/* Returns the last string in the record. After a colon, that is the key of the value that follows. */
static ElectorSpan
get_key (const ElectorLogJsonStream *self)
{
  ElectorSpan key = { self->record->str + MIN (self->key_start + 1, self->record->len),
                      self->record->str + self->record->len };

  key.end = key.start + MIN (elector_span_length (key), KEY_LENGTH_MAX);

  const char *quote = self->is_too_long ? NULL : elector_span_find_byte (key, '"');

  key.end = quote != NULL ? quote : key.start;
  return key;
}

/* Called before an array opens. If the buffered object turns out to be an envelope around records, drops it. */
static gboolean
drop_envelope (ElectorLogJsonStream *self)
{
  static const char *const list_keys[] = { "result", "streams", "values", "entries", "events", "hits", NULL };

  if (self->previous != ':' || self->has_message || elector_span_lookup (get_key (self), list_keys) < 0
      || !elector_log_json_starts_envelope (elector_span_of (self->record)))
    return FALSE;

  ElectorSpan envelope = elector_span_of (self->record);

  elector_json_scan (&self->json, &envelope);
  g_string_truncate (self->origin, 0);

  const ElectorJsonToken *origin = elector_log_field_find_origin (self->json.tokens);

  if (origin != NULL)
    elector_json_append (origin, self->origin);
  self->in_record = FALSE;
  return TRUE;
}

static gboolean
is_in_list (const ElectorLogJsonStream *self)
{
  return self->depth > 0 && self->depth <= ELECTOR_LOG_MAX_JSON_DEPTH && (self->lists >> (self->depth - 1) & 1) != 0;
}

static void
open_container (ElectorLogJsonStream *self, char bracket)
{
  gboolean is_list = FALSE;

  if (self->in_record)
    is_list = bracket == '[' && drop_envelope (self);
  else if (self->depth == 0 && bracket == '[')
    is_list = TRUE;
  else if (self->depth == 0 || is_in_list (self))
    begin_record (self);
  if (self->depth < ELECTOR_LOG_MAX_JSON_DEPTH)
    self->lists = (self->lists & ~(G_GUINT64_CONSTANT (1) << self->depth)) | (guint64) is_list << self->depth;
  if (self->depth < G_MAXUINT)
    self->depth++;
}

/* Handles one byte outside strings. */
static void
add_structure (ElectorLogJsonStream *self, const char *byte)
{
  gboolean is_closer = *byte == '}' || *byte == ']';

  if (*byte == '{' || *byte == '[')
    open_container (self, *byte);
  else if (*byte == '"')
    {
      if (!self->in_record && is_in_list (self))
        begin_record (self);
      self->in_string = TRUE;
      self->key_start = self->record->len;
    }
  else if (*byte == ':' && self->previous == '"' && self->in_record && !self->has_message)
    self->has_message = elector_log_object_is_message_key (get_key (self));
  else if (is_closer && self->depth > 0)
    self->depth--;
  append (self, elector_span (byte, 1));
  if (!g_ascii_isspace (*byte))
    self->previous = *byte;
  if (is_closer && self->in_record && self->depth <= self->record_depth)
    end_record (self);
}

/* Consumes the rest of a string, or as much of it as piece holds. */
static void
add_string (ElectorLogJsonStream *self, ElectorSpan *piece)
{
  const char *start = piece->start;

  while (self->in_string && !elector_span_is_empty (*piece))
    {
      char byte = *piece->start++;

      self->in_string = byte != '"' || self->is_escaped;
      self->is_escaped = byte == '\\' && !self->is_escaped;
    }
  append (self, (ElectorSpan) { start, piece->start });
  if (!self->in_string && self->in_record && self->depth == self->record_depth)
    end_record (self);
}

/* Continues the current line. */
void
elector_log_json_stream_feed (ElectorLogJsonStream *self, ElectorSpan piece)
{
  while (!elector_span_is_empty (piece))
    if (self->in_string)
      add_string (self, &piece);
    else
      add_structure (self, piece.start++);
}

/* Emits the record that was cut off, if any, and forgets the document. */
static void
reset (ElectorLogJsonStream *self)
{
  if (self->in_record)
    end_record (self);
  self->is_multiline = FALSE;
  self->in_string = FALSE;
  self->is_escaped = FALSE;
  self->depth = 0;
  g_string_truncate (self->prefix, 0);
  g_string_truncate (self->origin, 0);
}

void
elector_log_json_stream_end_line (ElectorLogJsonStream *self)
{
  if (self->is_multiline && self->depth > 0 && !self->in_string)
    append (self, elector_span ("\n", 1));
  else
    reset (self);
}

static gboolean
starts_with_record (ElectorLogJsonStream *self, ElectorSpan *text)
{
  ElectorLogObject object;

  if (!elector_json_scan (&self->json, text))
    return FALSE;
  elector_log_object_init (&object, self->json.tokens);
  return object.message != NULL;
}

/* Feeds line if it holds glued records. The first may follow a wrapper's prefix, or have lost its beginning. */
static gboolean
feed_glued (ElectorLogJsonStream *self, ElectorSpan line)
{
  const char *joint = elector_log_json_find_joint (line);

  if (joint == NULL)
    return FALSE;

  const char *brace = elector_span_find (line, "{\"");
  ElectorSpan before = { line.start, brace };
  ElectorSpan rest = { brace, line.end };

  if (brace < joint && starts_with_record (self, &rest))
    {
      elector_span_skip (&rest, ",");
      elector_span_skip_space (&rest);
      /* Otherwise the joint is inside a record, or in a list that a text message quotes. */
      if (!elector_span_has_prefix (rest, "{\"") || (!elector_span_is_empty (before) && before.end[-1] == '['))
        return FALSE;
      if (elector_span_length (before) <= ELECTOR_LOG_MAX_NAME_LENGTH)
        elector_span_assign_to (before, self->prefix);
      elector_log_json_stream_feed (self, (ElectorSpan) { brace, line.end });
      return TRUE;
    }
  /* A comma between two objects that both begin on this line makes them a list inside a record. */
  rest = (ElectorSpan) { joint, line.end };
  if (!starts_with_record (self, &rest)
      || (brace < joint && elector_span_trim ((ElectorSpan) { brace, joint }).end[-1] == ','))
    return FALSE;
  before.end = joint;
  elector_log_output_emit (self->output, &(ElectorLogPlace) { self->number, before }, before);
  elector_log_json_stream_feed (self, (ElectorSpan) { joint, line.end });
  return TRUE;
}

/* Returns FALSE if line is an ordinary line, with one record or none. */
gboolean
elector_log_json_stream_take_line (ElectorLogJsonStream *self, guint32 number, ElectorSpan line)
{
  ElectorSpan trimmed = elector_span_trim (line);
  char first = elector_span_at (trimmed, 0);

  self->number = number;
  if (self->is_multiline
      && (!elector_log_json_continues_document (line) || (self->in_record && elector_span_has_prefix (line, "{\""))))
    reset (self);
  if (!self->is_multiline && (first == '{' || first == '['))
    self->is_multiline = elector_log_json_opens_document (trimmed);
  if (self->is_multiline || elector_log_json_starts_array (trimmed)
      || (elector_log_json_starts_envelope (trimmed) && !starts_with_record (self, &trimmed)))
    elector_log_json_stream_feed (self, line);
  else if (!feed_glued (self, line))
    return FALSE;
  elector_log_json_stream_end_line (self);
  return TRUE;
}

/* Takes the start of a line that exceeds the length limit. Returns FALSE if it cannot be split into records. */
gboolean
elector_log_json_stream_begin_long_line (ElectorLogJsonStream *self, guint32 number, ElectorSpan start)
{
  ElectorSpan trimmed = elector_span_trim (start);

  self->number = number;
  if (!self->is_multiline && !elector_log_json_starts_array (trimmed) && !elector_log_json_starts_envelope (trimmed)
      && !elector_span_has_prefix (trimmed, "{\"") && !elector_span_has_prefix (trimmed, "[\""))
    return feed_glued (self, start);
  elector_log_json_stream_feed (self, start);
  return TRUE;
}

/* Emits an unfinished record, and frees the buffers. */
void
elector_log_json_stream_finish (ElectorLogJsonStream *self)
{
  reset (self);
  g_string_free (self->record, TRUE);
  g_string_free (self->prefix, TRUE);
  g_string_free (self->origin, TRUE);
  g_string_free (self->time, TRUE);
  g_string_free (self->content, TRUE);
  elector_json_clear (&self->json);
}
