/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-json-layout.h"

#include "logs/import/lines/log-limits.h"

/* Whether line is the first of a pretty-printed document: opening brackets, and nothing else. */
gboolean
elector_log_json_opens_document (ElectorSpan line)
{
  gboolean has_bracket = FALSE;

  elector_span_skip_space (&line);
  while (elector_span_skip (&line, "{") || elector_span_skip (&line, "["))
    {
      has_bracket = TRUE;
      elector_span_skip_space (&line);
    }
  return has_bracket && elector_span_is_empty (line);
}

/* Whether line consists of whole JSON tokens, with colons only after strings. */
gboolean
elector_log_json_continues_document (ElectorSpan line)
{
  gboolean follows_string = FALSE;

  for (elector_span_skip_space (&line); !elector_span_is_empty (line); elector_span_skip_space (&line))
    {
      if (elector_span_skip (&line, "true") || elector_span_skip (&line, "false") || elector_span_skip (&line, "null"))
        continue;

      char byte = *line.start++;

      if (byte == '"')
        {
          while (elector_span_length (line) > 1 && *line.start != '"')
            line.start += *line.start == '\\' ? 2 : 1;
          if (!elector_span_skip (&line, "\""))
            return FALSE;
        }
      else if (byte == ':' ? !follows_string : !g_ascii_isdigit (byte) && strchr ("{}[],+-.eE", byte) == NULL)
        return FALSE;
      follows_string = byte == '"';
    }
  return TRUE;
}

/* Whether text begins like a response from Loki, CloudWatch or Elasticsearch, or like a stream inside one. */
gboolean
elector_log_json_starts_envelope (ElectorSpan text)
{
  static const char *const first_keys[] = {
    "status", "data", "result", "resultType", "streams", "stream", "labels", "values", "events", "took", "hits", NULL,
  };

  text.end = text.start + MIN (elector_span_length (text), ELECTOR_LOG_MAX_NAME_LENGTH);
  if (!elector_span_skip (&text, "{"))
    return FALSE;
  elector_span_skip_space (&text);
  if (!elector_span_skip (&text, "\""))
    return FALSE;
  text.end = elector_span_find_byte (text, '"');
  return text.end != NULL && elector_span_lookup (text, first_keys) >= 0;
}

/* Whether line begins like an array of objects, or is an array of strings. */
gboolean
elector_log_json_starts_array (ElectorSpan line)
{
  if (!elector_span_skip (&line, "["))
    return FALSE;
  elector_span_skip_space (&line);
  if (!elector_span_skip (&line, "{"))
    return elector_span_has_prefix (line, "\"") && line.end[-1] == ']' && elector_log_json_continues_document (line);
  elector_span_skip_space (&line);
  return elector_span_has_prefix (line, "\"");
}

/* Returns the start of the first object that directly follows the end of another, or NULL. */
const char *
elector_log_json_find_joint (ElectorSpan line)
{
  while ((line.start = elector_span_find_byte (line, '}')) != NULL)
    {
      line.start++;
      elector_span_skip (&line, ",");
      elector_span_skip_space (&line);
      if (elector_span_has_prefix (line, "{\""))
        return line.start;
    }
  return NULL;
}
