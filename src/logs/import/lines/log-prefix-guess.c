/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-prefix-guess.h"

#include "logs/import/lines/log-prefix.h"

/* An unknown prefix has at most so many bytes. */
#define PREFIX_LENGTH_MAX 300

/* The date of a timestamp begins at most so many bytes before its first colon. */
#define DATE_LENGTH_MAX 32

/* More plain words than this are a sentence, in which a time is more likely mentioned than logged. */
#define PLAIN_WORDS_MAX 4

static gboolean
is_name_byte (char byte)
{
  return g_ascii_isalnum (byte) || byte == '-' || byte == '_' || byte == '.';
}

/* Removes and returns the next run of name bytes, without punctuation at its ends. It is empty only at the end. */
static ElectorSpan
take_token (ElectorSpan *text)
{
  ElectorSpan token;

  while (text->start < text->end && !g_ascii_isalnum (*text->start))
    text->start++;
  token.start = text->start;
  while (text->start < text->end && is_name_byte (*text->start))
    text->start++;
  token.end = text->start;
  while (token.end > token.start && !g_ascii_isalnum (token.end[-1]))
    token.end--;
  return token;
}

static gsize
count_bytes (ElectorSpan text, GAsciiType types)
{
  gsize count = 0;

  for (const char *p = text.start; p < text.end; p++)
    count += (g_ascii_table[(guchar) *p] & types) != 0;
  return count;
}

/* --- Where the log line begins --- */

/* Returns the first colon of the next "6:21:42" in text, or NULL. */
static const char *
find_clock (ElectorSpan text)
{
  const char *start = text.start;

  for (; (text.start = elector_span_find_byte (text, ':')) != NULL; text.start++)
    if (text.start > start && g_ascii_isdigit (text.start[-1]) && g_ascii_isdigit (elector_span_at (text, 1))
        && elector_span_at (text, 3) == ':' && g_ascii_isdigit (elector_span_at (text, 4)))
      return text.start;
  return NULL;
}

/* Returns the longest timestamp around a colon, or an empty span. */
static ElectorSpan
find_stamp (ElectorSpan line, const char *colon, ElectorLogTime *time)
{
  for (const char *p = colon - MIN (colon - line.start, DATE_LENGTH_MAX); p < colon; p++)
    if (p == line.start || !g_ascii_isalnum (p[-1]) || (g_ascii_isalpha (p[-1]) && g_ascii_isdigit (*p)))
      {
        gsize length = elector_log_time_parse (p, (gsize) (line.end - p), time);

        if (p + length > colon)
          return elector_span (p, length);
      }
  return (ElectorSpan) { 0 };
}

static gboolean
drop_suffix (ElectorSpan *text, const char *suffix)
{
  gsize length = strlen (suffix);

  if (elector_span_length (*text) < length || memcmp (text->end - length, suffix, length) != 0)
    return FALSE;
  text->end -= length;
  return TRUE;
}

/* Shortens before by what the program itself wrote before its timestamp. Returns whether that proves a log line. */
static gboolean
give_back_lead_in (ElectorSpan *before)
{
  ElectorSpan rest = *before;

  if (drop_suffix (before, "[") || drop_suffix (before, "raft"))
    return FALSE;
  if (drop_suffix (&rest, ":X ") || drop_suffix (&rest, ":M ") || drop_suffix (&rest, ":S ")
      || drop_suffix (&rest, ":C "))
    {
      while (rest.end > rest.start && g_ascii_isdigit (rest.end[-1]))
        rest.end--;
      *before = rest;
      return TRUE;
    }
  drop_suffix (&rest, "\"");
  if ((drop_suffix (&rest, "time=") || drop_suffix (&rest, "ts=") || drop_suffix (&rest, "timestamp="))
      && (elector_span_is_empty (rest) || !is_name_byte (rest.end[-1])))
    *before = rest;
  return FALSE;
}

/* Whether what follows a timestamp is typical of a log line: a level among its first words, or a wrapper. Inside
 * what may be a message already, "error" is more likely a word than a level. */
static gboolean
is_log_line (ElectorSpan stamp, const char *end, gboolean may_be_message)
{
  ElectorSpan line = { stamp.start, end }, rest = { stamp.end, end };
  ElectorLogPrefix prefix;

  if (g_ascii_isupper (stamp.start[0]) && g_ascii_isdigit (stamp.start[1])) /* klog */
    return TRUE;
  for (int i = 0; i < 3; i++)
    {
      ElectorSpan word = take_token (&rest);

      if (elector_log_prefix_is_level (word) || elector_span_is (word, "LOG"))
        return (i == 0 && !may_be_message) || (elector_span_length (word) > 1 && g_ascii_isupper (*word.start));
    }
  return elector_log_prefix_take (&line, &prefix);
}

/* Whether the text before a time reads like a message that mentions it. */
static gboolean
is_sentence (ElectorSpan before)
{
  ElectorSpan rest = before, last = { 0 };
  guint n_plain = 0;

  for (ElectorSpan word = take_token (&rest); !elector_span_is_empty (word); word = take_token (&rest))
    {
      n_plain += elector_span_at (rest, 0) == ' ' && (word.start == before.start || word.start[-1] == ' ')
                 && count_bytes (word, G_ASCII_ALPHA) == elector_span_length (word);
      last = word;
    }
  drop_suffix (&before, "\"");
  return n_plain > PLAIN_WORDS_MAX || elector_log_prefix_is_preposition (last) || drop_suffix (&before, "=");
}

static gboolean
has_level (ElectorSpan text)
{
  for (ElectorSpan word = take_token (&text); !elector_span_is_empty (word); word = take_token (&text))
    if (elector_log_prefix_is_level (word))
      return TRUE;
  return FALSE;
}

/* Finds the start of a log line at or after from. With needs_proof, a timestamp alone does not make one. */
static const char *
find_log_line (ElectorSpan line, const char *from, gboolean needs_proof)
{
  ElectorSpan window = { from, from + MIN (line.end - from, PREFIX_LENGTH_MAX) };
  const char *colon;

  for (; (colon = find_clock (window)) != NULL; window.start = colon + strlen (":21:"))
    {
      ElectorLogTime time;
      ElectorSpan stamp = find_stamp ((ElectorSpan) { from, line.end }, colon, &time);
      ElectorSpan before = { from, stamp.start }, after = { stamp.end, line.end };

      if (elector_span_is_empty (stamp) || is_name_byte (elector_span_at (after, 0))
          || elector_span_at (after, 0) == '/' || count_bytes (after, G_ASCII_ALPHA) == 0)
        continue;
      /* A JSON record has its own reader. */
      if (elector_span_find (before, "{\"") != NULL)
        return NULL;
      if (give_back_lead_in (&before) || is_log_line (stamp, line.end, has_level (before))
          || (!needs_proof && !is_sentence (before)))
        return before.end;
    }
  return NULL;
}

/* Removes the cells of a table row that come between its time and the message. */
static gboolean
skip_cells (ElectorSpan *row)
{
  gboolean is_first = TRUE;

  for (ElectorSpan rest = *row;; is_first = FALSE)
    {
      ElectorSpan cell;

      while (elector_span_skip (&rest, " "))
        continue;
      if (!elector_span_skip (&rest, "\t") && !elector_span_skip (&rest, "| "))
        return !is_first;
      elector_span_skip_space (&rest);
      cell = (ElectorSpan) { rest.start, rest.start };
      while (cell.end < rest.end && is_name_byte (*cell.end))
        cell.end++;
      /* Many programs separate their own time, level and logger by tabs. */
      if (elector_log_prefix_is_level (cell) || elector_span_at (rest, elector_span_length (cell)) == '(')
        return !is_first;
      *row = rest;
      rest.start = cell.end;
    }
}

/* Whether a line begins with a name in brackets, rather than with a timestamp or a level. */
static gboolean
begins_with_tag (ElectorSpan line)
{
  ElectorSpan rest = line;
  ElectorSpan word = take_token (&rest);

  return word.start == line.start + 1 && *line.start == '[' && g_ascii_isalpha (elector_span_at (word, 0))
         && !elector_log_prefix_is_level (word) && elector_span_at (rest, 0) != ' ';
}

/* Markdown closes at the end of a line what the prefix has opened. */
static void
drop_closers (ElectorSpan *line, ElectorSpan prefix)
{
  while (line->end > line->start && strchr ("`*|\"", line->end[-1]) != NULL
         && elector_span_find_byte (prefix, line->end[-1]) != NULL)
    {
      if (line->end[-1] == '"' && prefix.end[-1] != '"')
        break;
      line->end--;
    }
  *line = elector_span_trim (*line);
}

/* Removes an unknown prefix from line, if there is one. time is the timestamp with which that prefix begins, if any.
 * is_timed says that a wrapper has given the line a time already. */
gboolean
elector_log_prefix_guess (ElectorSpan *line, gboolean is_timed, ElectorSpan *prefix, ElectorLogTime *time)
{
  gsize length = elector_log_time_parse (line->start, elector_span_length (*line), time);
  ElectorSpan rest = { line->start + length, line->end };
  ElectorLogTime own;
  const char *start;

  if (length > 0 && g_ascii_isupper (line->start[0]) && g_ascii_isdigit (line->start[1])) /* klog */
    return FALSE;
  if (length == 0 && !begins_with_tag (*line) && elector_log_prefix_find_time (*line, &own))
    return FALSE;
  if (length > 0 && skip_cells (&rest))
    start = rest.start;
  else
    start = find_log_line (*line, rest.start, is_timed || length > 0);
  if (start == NULL || start == line->start)
    return FALSE;
  *prefix = (ElectorSpan) { line->start, start };
  line->start = start;
  drop_closers (line, *prefix);
  return TRUE;
}

/* Removes a prefix that differs from model only in its numbers. Lines without a timestamp, such as those of a stack
 * trace, do not show by themselves where their prefix ends. */
gboolean
elector_log_prefix_skip_like (ElectorSpan *line, ElectorSpan model, ElectorSpan *prefix)
{
  ElectorSpan rest = *line;

  model = elector_span_trim (model);
  if (elector_span_is_empty (model))
    return FALSE;
  while (!elector_span_is_empty (model))
    if (elector_span_skip_digits (&model) > 0)
      {
        if (elector_span_skip_digits (&rest) == 0)
          return FALSE;
      }
    else if (elector_span_is_empty (rest) || *rest.start++ != *model.start++)
      return FALSE;
  if (is_name_byte (rest.start[-1]) && is_name_byte (elector_span_at (rest, 0)))
    return FALSE;
  *prefix = (ElectorSpan) { line->start, rest.start };
  *line = rest;
  drop_closers (line, *prefix);
  return TRUE;
}

/* --- Names --- */

/* Whether a word could be the name of a host, a pod or a container. */
static gboolean
may_be_name (ElectorSpan word)
{
  static const char *const others[] = {
    "stdout", "stderr", "out", "err", "log", "logs", "pod", "main", "line", "pid", "null", "none", NULL,
  };
  gsize length = elector_span_length (word), n_digits = count_bytes (word, G_ASCII_DIGIT);
  gsize n_marks = count_bytes (word, G_ASCII_PUNCT);

  if (n_digits + n_marks == length)
    return n_marks == 3 && elector_span_find_byte (word, '-') == NULL; /* an IPv4 address */
  if (n_digits > 0 && length >= 8 && count_bytes (word, G_ASCII_XDIGIT) + n_marks == length)
    return FALSE;
  return length > 1 && (g_ascii_isalpha (*word.start) || n_marks > 0) && !elector_log_prefix_is_level (word)
         && elector_span_lookup (word, others) < 0 && elector_span_find (word, "hread") == NULL
         && !drop_suffix (&word, ".go") && !drop_suffix (&word, ".py") && !drop_suffix (&word, ".java");
}

/* Appends the words of a prefix that may name the writer of the line, separated by spaces. */
void
elector_log_prefix_append_names (ElectorSpan prefix, GString *names)
{
  /* The remains of a JSON record that was cut off. */
  if (elector_span_find (prefix, "\":") != NULL)
    return;
  for (ElectorSpan word = take_token (&prefix); !elector_span_is_empty (word); word = take_token (&prefix))
    {
      ElectorLogTime time;
      gsize length = elector_log_time_parse (word.start, (gsize) (prefix.end - word.start), &time);

      if (length > 0)
        prefix.start = word.start + length;
      else if (elector_span_at (prefix, 0) != '=' && may_be_name (word))
        {
          if (names->len > 0)
            g_string_append_c (names, ' ');
          elector_span_append_to (word, names);
        }
    }
}
