/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-entry.h"

#include "logs/import/lines/log-fields.h"
#include "logs/import/lines/log-object.h"
#include "logs/import/lines/log-prefix-guess.h"
#include "logs/import/lines/log-prefix.h"

/* JSON records inside the messages of other JSON records. */
#define LAYERS_MAX 4

/* Prefixes before one record. */
#define PREFIXES_MAX 16

struct ElectorLogEntryLayer
{
  ElectorJsonScanner json;
  GString *message;
};

static void parse_line (ElectorLogEntry *self, ElectorSpan line, guint depth);

void
elector_log_entry_init (ElectorLogEntry *self)
{
  *self = (ElectorLogEntry) {
    .text = g_string_new (NULL),
    .origin = g_string_new (NULL),
    .program = g_string_new (NULL),
    .last_prefix = g_string_new (NULL),
    .layers = g_new0 (struct ElectorLogEntryLayer, LAYERS_MAX),
  };
  for (guint i = 0; i < LAYERS_MAX; i++)
    self->layers[i].message = g_string_new (NULL);
}

void
elector_log_entry_clear (ElectorLogEntry *self)
{
  if (self->layers == NULL)
    return;
  for (guint i = 0; i < LAYERS_MAX; i++)
    {
      elector_json_clear (&self->layers[i].json);
      g_string_free (self->layers[i].message, TRUE);
    }
  g_free (self->layers);
  g_string_free (self->text, TRUE);
  g_string_free (self->origin, TRUE);
  g_string_free (self->program, TRUE);
  g_string_free (self->last_prefix, TRUE);
  *self = (ElectorLogEntry) { 0 };
}

/* Wrappers are removed from the outside in, so each timestamp is closer to the program than the one before. */
static void
set_inner_time (ElectorLogEntry *self, ElectorLogTime time)
{
  elector_log_time_complete (&time, &self->time);
  self->time = time;
}

static void
set_leading_time (ElectorLogEntry *self, ElectorSpan line)
{
  ElectorLogTime time;

  if (elector_log_prefix_find_time (line, &time))
    set_inner_time (self, time);
}

static void
guess_origin (ElectorLogEntry *self, ElectorSpan prefix)
{
  gsize length = self->origin->len;

  elector_log_prefix_append_names (prefix, self->origin);
  self->is_origin_guessed = self->is_origin_guessed || self->origin->len > length;
}

static void
set_name (GString *name, const ElectorJsonToken *value)
{
  if (value == NULL || value->type != ELECTOR_JSON_TOKEN_STRING)
    return;
  g_string_truncate (name, 0);
  elector_json_append (value, name);
}

static guint
parse_pid (ElectorSpan text)
{
  guint pid = 0;

  for (gsize i = 0; i < 9 && g_ascii_isdigit (elector_span_at (text, i)); i++)
    pid = 10 * pid + (guint) (elector_span_at (text, i) - '0');
  return pid;
}

static void
parse_object (ElectorLogEntry *self, const ElectorLogObject *object, guint depth)
{
  const ElectorJsonToken *message = object->message;
  GString *inner = self->layers[depth].message;

  self->is_json = TRUE;
  set_inner_time (self, object->time);
  if (message != NULL && depth + 1 < LAYERS_MAX
      && (object->is_wrapper || elector_span_has_prefix (message->text, "{\\\"")))
    {
      set_name (self->origin, elector_log_field_find_origin (object->root));
      set_name (self->program, elector_json_get (object->root, "_COMM"));
      set_name (self->program, elector_json_get (object->root, "SYSLOG_IDENTIFIER"));

      /* With a container's line, the journal records the process id of the runtime. */
      if (elector_json_get (object->root, "_PID") != NULL && elector_json_get (object->root, "CONTAINER_ID") == NULL)
        self->pid = parse_pid (elector_json_get (object->root, "_PID")->text);
      g_string_truncate (inner, 0);
      elector_json_append (message, inner);
      parse_line (self, elector_span_of (inner), depth + 1);
      return;
    }
  /* Fluent Bit can merge the members of a JSON record into its own. */
  if (object->has_collector_key)
    set_name (self->origin, elector_json_get (elector_json_get (object->root, "kubernetes"), "pod_name"));
  /* An unknown collector has no level, and its message begins with the program's timestamp. */
  if (message != NULL && !elector_span_is (message->key, "msg")
      && (!object->has_level || object->time.detail == ELECTOR_LOG_TIME_NONE))
    set_leading_time (self, message->text);
  elector_log_object_flatten (object, self->text, &self->message_start, &self->message_end);
}

/* Parses a line whose JSON object begins at brace. Returns FALSE if it must be treated as text. */
static gboolean
parse_json (ElectorLogEntry *self, ElectorSpan line, const char *brace, guint depth)
{
  ElectorJsonScanner *json = &self->layers[depth].json;
  ElectorSpan before = { line.start, brace };
  ElectorSpan after = { brace, line.end };
  gboolean is_complete = elector_json_scan (json, &after);
  ElectorLogObject object;

  elector_log_object_init (&object, json->tokens);
  if (!elector_span_is_empty (before))
    {
      gboolean is_record = object.message != NULL && object.time.detail != ELECTOR_LOG_TIME_NONE;

      if (!is_record && (!is_complete || !elector_span_is_empty (after)))
        return FALSE;
      set_leading_time (self, before);
      /* Unless the object is a record behind an unknown prefix, it holds the fields of a text message. */
      if (object.message == NULL || (!object.has_level && object.time.detail == ELECTOR_LOG_TIME_NONE))
        {
          elector_span_append_to (object.message == NULL ? elector_span_trim (before) : before, self->text);
          elector_log_object_flatten (&object, self->text, &self->message_start, &self->message_end);
          self->message_start = 0;
          return TRUE;
        }
      guess_origin (self, before);
      after.start = after.end;
    }
  if (!is_complete && object.message == NULL)
    {
      /* After a crash, the next record continues the line that was cut off. */
      const char *next = elector_span_find ((ElectorSpan) { brace + 1, line.end }, "{\"");

      if (next != NULL && parse_json (self, line, next, depth))
        return TRUE;
      set_inner_time (self, object.time);
      return FALSE;
    }
  parse_object (self, &object, depth);
  /* The line may be an element of an array. */
  if (is_complete && !elector_span_is (after, ",") && !elector_span_is (after, "]"))
    elector_span_append_to (after, self->text);
  return TRUE;
}

static gboolean
take_known_prefix (ElectorLogEntry *self, ElectorSpan *line)
{
  ElectorLogPrefix prefix;

  if (!elector_log_prefix_take (line, &prefix))
    return FALSE;
  if (!elector_span_is_empty (prefix.origin))
    {
      elector_span_assign_to (prefix.origin, self->origin);
      self->is_origin_guessed = FALSE;
    }
  if (!elector_span_is_empty (prefix.program))
    {
      elector_span_assign_to (prefix.program, self->program);
      self->pid = parse_pid (prefix.pid);
    }
  set_inner_time (self, prefix.time);
  return TRUE;
}

static gboolean
take_unknown_prefix (ElectorLogEntry *self, ElectorSpan *line, gboolean is_outermost)
{
  ElectorSpan prefix;
  ElectorLogTime time;

  if (elector_log_prefix_guess (line, self->time.detail != ELECTOR_LOG_TIME_NONE, &prefix, &time))
    {
      set_inner_time (self, time);
      if (is_outermost && time.detail == ELECTOR_LOG_TIME_NONE)
        elector_span_assign_to (prefix, self->last_prefix);
    }
  else if (!is_outermost || self->last_prefix->len == 0 || elector_log_prefix_find_time (*line, &time)
           || !elector_log_prefix_skip_like (line, elector_span_of (self->last_prefix), &prefix))
    return FALSE;
  guess_origin (self, prefix);
  return TRUE;
}

static gboolean
starts_object (ElectorSpan line)
{
  if (!elector_span_skip (&line, "{"))
    return FALSE;
  elector_span_skip_space (&line);
  return elector_span_at (line, 0) == '"';
}

static void
parse_line (ElectorLogEntry *self, ElectorSpan line, guint depth)
{
  line = elector_span_trim (line);
  for (guint i = 0; i < PREFIXES_MAX && !starts_object (line); i++)
    if (!(elector_span_at (line, 0) != '{' && take_known_prefix (self, &line))
        && !take_unknown_prefix (self, &line, i == 0))
      break;

  const char *brace = elector_span_at (line, 0) == '{' ? line.start : elector_span_find (line, "{\"");

  if (brace != NULL && parse_json (self, line, brace, depth))
    return;
  set_leading_time (self, line);
  elector_span_append_to (line, self->text);
  self->message_end = self->text->len;
}

static void
make_valid (GString *text)
{
  guint64 bits = 0;
  gsize i = 0;

  for (; i + sizeof bits <= text->len; i += sizeof bits)
    {
      guint64 word;

      memcpy (&word, text->str + i, sizeof word);
      bits |= word;
    }
  for (; i < text->len; i++)
    bits |= (guchar) text->str[i];
  if ((bits & G_GUINT64_CONSTANT (0x8080808080808080)) == 0 || g_utf8_validate_len (text->str, text->len, NULL))
    return;

  g_autofree char *valid = g_utf8_make_valid (text->str, (gssize) text->len);

  g_string_assign (text, valid);
}

/* Replaces the contents of self. Its strings are valid UTF-8 afterwards. */
void
elector_log_entry_parse (ElectorLogEntry *self, const ElectorLogRecord *record)
{
  g_string_truncate (self->text, 0);
  g_string_truncate (self->origin, 0);
  g_string_truncate (self->program, 0);
  self->pid = 0;
  self->time = (ElectorLogTime) { 0 };
  self->is_origin_guessed = self->is_json = FALSE;
  self->message_start = self->message_end = 0;
  if (record->origin != NULL)
    g_string_append (self->origin, record->origin);
  if (record->time != NULL)
    elector_log_time_parse (record->time, strlen (record->time), &self->time);
  parse_line (self, elector_span (record->content, record->content_length), 0);
  make_valid (self->text);
  make_valid (self->origin);
  make_valid (self->program);
}
