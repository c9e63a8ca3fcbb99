/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-output.h"

#include "logs/import/lines/log-limits.h"
#include "logs/import/lines/log-object.h"

/* The escape character, and how rsyslog, JSON, C and "cat -v" spell it. */
static const char *const escapes[] = { "\033", "#033", "\\u001b", "\\u001B", "\\033", "\\x1b", "\\x1B", "^[" };

static gboolean
may_have_colors (ElectorSpan text)
{
  const char *start = text.start;

  while ((text.start = elector_span_find_byte (text, '[')) != NULL)
    {
      int before = text.start > start ? text.start[-1] : 0;

      if (before == '\033' || before == '3' || before == 'b' || before == 'B' || before == '^')
        return TRUE;
      text.start++;
    }
  return FALSE;
}

/* Removes a control sequence from the start of text. Where the escape character is spelled out, only sequences that
 * set a color or erase the line count. */
static gboolean
skip_sequence (ElectorSpan *text)
{
  ElectorSpan rest = *text;
  gsize spelling = 0;

  /* JSON inside JSON doubles the backslash. */
  for (int i = 0; i < 7 && elector_span_has_prefix (rest, "\\\\"); i++)
    rest.start++;
  while (spelling < G_N_ELEMENTS (escapes) && !elector_span_skip (&rest, escapes[spelling]))
    spelling++;
  if (spelling == G_N_ELEMENTS (escapes) || !elector_span_skip (&rest, "["))
    return FALSE;
  while (elector_span_at (rest, 0) >= '0' && elector_span_at (rest, 0) <= '?')
    rest.start++;

  char final = elector_span_at (rest, 0);

  if (final != 'm' && final != 'K' && !(spelling == 0 && g_ascii_isalpha (final)))
    return FALSE;
  text->start = rest.start + 1;
  return TRUE;
}

static ElectorSpan
strip_colors (ElectorSpan text, GString *plain)
{
  const char *copied = text.start;

  g_string_truncate (plain, 0);
  while (!elector_span_is_empty (text))
    {
      const char *here = text.start;

      if ((*here == '\033' || *here == '#' || *here == '\\' || *here == '^') && skip_sequence (&text))
        {
          elector_span_append_to ((ElectorSpan) { copied, here }, plain);
          copied = text.start;
        }
      else
        text.start++;
    }
  elector_span_append_to ((ElectorSpan) { copied, text.end }, plain);
  return elector_span_of (plain);
}

static const char *
check_length (const char *name)
{
  return name != NULL && strnlen (name, ELECTOR_LOG_MAX_NAME_LENGTH + 1) <= ELECTOR_LOG_MAX_NAME_LENGTH ? name : NULL;
}

void
elector_log_output_emit (ElectorLogOutput *self, const ElectorLogPlace *place, ElectorSpan content)
{
  ElectorLogJob *job = self->job;

  if (may_have_colors (content))
    content = strip_colors (content, self->plain);
  if (job->error != NULL || elector_span_is_empty (elector_span_trim (content)))
    return;

  ElectorLogRecord record = {
    .number = place->number,
    .raw = place->raw.start,
    .raw_length = elector_span_length (place->raw),
    .content = content.start,
    .content_length = elector_span_length (content),
    .origin = check_length (place->origin),
    .time = check_length (place->time),
  };

  if (!job->visitor->record (&record, job->data, &job->error) && job->error == NULL)
    g_set_error_literal (&job->error, G_IO_ERROR, G_IO_ERROR_CANCELLED, "stopped by the visitor");
}

/* Whether line is a member of a pretty-printed object that holds the message. CSV doubles the quotes. */
static gboolean
is_message_line (ElectorSpan line)
{
  elector_span_skip_space (&line);
  while (elector_span_skip (&line, "\""))
    continue;
  line.end = elector_span_find_byte (line, '"');
  return line.end != NULL && elector_log_object_is_message_key (line);
}

/* Emits a JSON record whose raw text may span lines. The record quotes the least indented line with a message. */
void
elector_log_output_emit_block (ElectorLogOutput *self, ElectorLogPlace place, ElectorSpan content)
{
  ElectorSpan rest = place.raw;
  gsize best_indent = G_MAXSIZE;

  for (guint32 number = place.number, first = number; !elector_span_is_empty (rest); number++)
    {
      const char *newline = elector_span_find_byte (rest, '\n');
      ElectorSpan line = { rest.start, newline != NULL ? newline : rest.end };
      gsize indent = (gsize) (elector_span_trim (line).start - line.start);

      if (number == first)
        place.raw = line;
      else if (indent < best_indent && is_message_line (line))
        {
          place.raw = line;
          place.number = number;
          best_indent = indent;
        }
      rest.start = newline != NULL ? newline + 1 : rest.end;
    }
  elector_log_output_emit (self, &place, content);
}
