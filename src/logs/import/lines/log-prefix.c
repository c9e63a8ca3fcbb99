/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-prefix.h"

#include "logs/import/lines/log-fields.h"
#include "logs/import/lines/log-limits.h"

gboolean
elector_log_prefix_is_level (ElectorSpan word)
{
  static const char *const levels[] = {
    "trace", "debug", "info", "notice", "warn", "warning", "error", "err", "fatal", "critical", "panic", NULL,
  };

  return (elector_span_length (word) == 1 && g_ascii_isupper (*word.start)) || elector_span_lookup (word, levels) >= 0;
}

/* Whether a time after this word is one that a message mentions. */
gboolean
elector_log_prefix_is_preposition (ElectorSpan word)
{
  static const char *const prepositions[] = {
    "at", "on", "since", "until", "from", "to", "after", "before", "by", "is", "was", "of", "time", "for", NULL,
  };

  return elector_span_lookup (word, prepositions) >= 0;
}

/* Removes and returns a name of letters, digits, "-", "_", "." and the characters in extra. */
static ElectorSpan
take_name (ElectorSpan *line, const char *extra)
{
  ElectorSpan name = { line->start, line->start };

  while (name.end < line->end && elector_span_length (name) < ELECTOR_LOG_MAX_NAME_LENGTH
         && (g_ascii_isalnum (*name.end) || *name.end == '-' || *name.end == '_' || *name.end == '.'
             || (*name.end != '\0' && strchr (extra, *name.end) != NULL)))
    name.end++;
  line->start = name.end;
  return name;
}

static gboolean
take_time (ElectorSpan *line, ElectorLogTime *time)
{
  gsize length = elector_log_time_parse (line->start, elector_span_length (*line), time);

  line->start += length;
  return length > 0;
}

/* Removes what a program writes before its timestamp: a bracket, a level, a thread, a process id or a logfmt key. */
static gboolean
skip_lead_in (ElectorSpan *line)
{
  ElectorSpan rest = *line;

  if (elector_span_skip (line, "time=") || elector_span_skip (line, "ts=") || elector_span_skip (line, "t=")
      || elector_span_skip (line, "timestamp="))
    {
      elector_span_skip (line, "\"");
      return TRUE;
    }
  if (elector_span_skip (&rest, "raft"))
    {
      *line = rest;
      return g_ascii_isdigit (elector_span_at (rest, 0));
    }
  if (elector_span_skip (&rest, "["))
    {
      ElectorSpan inside = rest;
      ElectorLogTime time;

      if (take_time (&inside, &time))
        *line = rest;
      else if ((rest.start = elector_span_find_byte (rest, ']')) != NULL)
        line->start = rest.start + 1;
      else
        return FALSE;
    }
  else if (elector_span_skip_digits (&rest) > 0)
    {
      /* Redis writes its process id and role. */
      if (elector_span_at (rest, 0) != ':' || !g_ascii_isupper (elector_span_at (rest, 1))
          || elector_span_at (rest, 2) != ' ')
        return FALSE;
      line->start = rest.start + 2;
    }
  else
    {
      elector_span_skip (&rest, "level=");
      if (!elector_log_prefix_is_level (take_name (&rest, "")))
        return FALSE;
      elector_span_skip (&rest, ":");
      *line = rest;
    }
  elector_span_skip_space (line);
  return TRUE;
}

/* Finds the timestamp with which a program begins its line. Timestamps in the message do not count. */
gboolean
elector_log_prefix_find_time (ElectorSpan line, ElectorLogTime *time)
{
  for (int i = 0; i < 4; i++)
    {
      ElectorSpan rest = line;
      gsize n_digits = elector_span_skip_digits (&rest);

      /* A long integer before a space is as likely to be a member id. */
      if (n_digits >= 10 && i == 0 && elector_span_at (rest, 0) != '.' && elector_span_at (rest, 0) != '\t')
        break;
      if (elector_log_time_parse (line.start, elector_span_length (line), time) > 0)
        return TRUE;
      if (!skip_lead_in (&line))
        break;
    }
  *time = (ElectorLogTime) { 0 };
  return FALSE;
}

/* Whether a whole log line begins here. It confirms prefixes that could also be the first words of a message. */
static gboolean
starts_record (ElectorSpan line)
{
  ElectorLogTime time;

  return elector_span_has_prefix (line, "{\"") || elector_span_has_prefix (line, "[pod/")
         || (elector_log_prefix_find_time (line, &time) && time.detail != ELECTOR_LOG_TIME_OF_DAY);
}

/* "host program[812]: ". Without the process id, only a prefix that is_certain or precedes a whole record counts. */
static gboolean
take_syslog_tag (ElectorSpan *line, ElectorLogPrefix *prefix, gboolean is_certain)
{
  ElectorSpan rest = *line;
  ElectorSpan host = take_name (&rest, "");

  if (elector_span_is_empty (host) || !elector_span_skip (&rest, " ") || elector_log_prefix_is_level (host))
    return FALSE;

  ElectorSpan program = take_name (&rest, "/@()");
  gboolean has_pid = elector_span_skip (&rest, "[");
  ElectorSpan pid = has_pid ? rest : (ElectorSpan) { 0 };

  if (elector_span_is_empty (program)
      || (has_pid && (elector_span_skip_digits (&rest) == 0 || !elector_span_skip (&rest, "]")))
      || !elector_span_skip (&rest, ":") || !(elector_span_skip_space (&rest) || elector_span_is_empty (rest)))
    return FALSE;
  if (!has_pid && !is_certain && !elector_span_is (program, "kernel") && !elector_span_is (program, "systemd")
      && !(elector_span_has_prefix (rest, "{\"") || (starts_record (rest) && !g_ascii_isdigit (*rest.start))))
    return FALSE;
  prefix->origin = host;
  prefix->program = program;
  prefix->pid = pid;
  *line = rest;
  return TRUE;
}

/* Removes text up to closer, which does not count inside a quoted string. */
static gboolean
skip_past (ElectorSpan *line, char closer)
{
  gboolean in_string = FALSE;

  while (!elector_span_is_empty (*line))
    {
      char byte = *line->start++;

      if (byte == closer && (!in_string || closer == '"'))
        return TRUE;
      if (byte == '\\' && !elector_span_is_empty (*line))
        line->start++;
      else if (byte == '"')
        in_string = !in_string;
    }
  return FALSE;
}

/* logcli: {pod="etcd-0", stream="stderr"} */
static gboolean
take_labels (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  ElectorSpan rest = *line;
  ElectorSpan origin = { 0 };
  int best_rank = 0;

  if (!elector_span_skip (&rest, "{"))
    return FALSE;
  while (!elector_span_skip (&rest, "}"))
    {
      int rank = elector_log_field_rank_origin (take_name (&rest, ""));

      if (!elector_span_skip (&rest, "=\""))
        return FALSE;

      const char *value = rest.start;

      if (!skip_past (&rest, '"'))
        return FALSE;
      if (rank > best_rank)
        {
          best_rank = rank;
          origin = (ElectorSpan) { value, rest.start - 1 };
        }
      elector_span_skip (&rest, ",");
      elector_span_skip_space (&rest);
    }
  prefix->origin = origin;
  *line = rest;
  return TRUE;
}

/* The wrappers that begin with a timestamp: CRI, the journal, syslog, logcli, --timestamps and Grafana's text files. */
static gboolean
take_timestamped (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  gboolean has_month_name =
      !g_ascii_isdigit (elector_span_at (*line, 0)) && !g_ascii_isdigit (elector_span_at (*line, 1));

  if (!take_time (line, &prefix->time) || !elector_span_skip_space (line))
    return FALSE;
  if (elector_span_skip (line, "stdout ") || elector_span_skip (line, "stderr "))
    {
      ElectorSpan tag = elector_span_take_word (line);

      return elector_span_is (tag, "F") || elector_span_is (tag, "P");
    }
  if (take_syslog_tag (line, prefix, has_month_name) || take_labels (line, prefix))
    return TRUE;

  /* After a level, a second timestamp is the start of the message, unless the first one is a container runtime's. */
  ElectorSpan word = *line;

  elector_span_skip (&word, "[");
  if (elector_log_prefix_is_level (take_name (&word, "")) && !(prefix->time.has_zone && prefix->time.resolution == 1))
    return FALSE;
  return starts_record (*line);
}

/* journalctl -o short-monotonic: "[ 1234.567890] host program[812]: " */
static gboolean
take_monotonic (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  if (!elector_span_skip (line, "["))
    return FALSE;
  elector_span_skip_space (line);
  return elector_span_skip_digits (line) > 0 && elector_span_skip (line, ".") && elector_span_skip_digits (line) == 6
         && elector_span_skip (line, "] ") && take_syslog_tag (line, prefix, TRUE);
}

static ElectorSpan
take_syslog_field (ElectorSpan *line)
{
  ElectorSpan field = elector_span_take_word (line);

  elector_span_skip_space (line);
  return elector_span_is (field, "-") ? (ElectorSpan) { 0 } : field;
}

/* RFC 3164: "<30>" before a journal-like prefix. RFC 5424: "<30>1 time host program pid id [data] ". */
static gboolean
take_syslog (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  if (!elector_span_skip (line, "<") || elector_span_skip_digits (line) == 0 || !elector_span_skip (line, ">"))
    return FALSE;
  if (!elector_span_skip (line, "1 "))
    return TRUE;
  if (!elector_span_skip (line, "-") && !take_time (line, &prefix->time))
    return FALSE;
  elector_span_skip_space (line);
  prefix->origin = take_syslog_field (line);
  prefix->program = take_syslog_field (line);
  prefix->pid = take_syslog_field (line);
  take_syslog_field (line);
  if (!elector_span_skip (line, "-"))
    while (elector_span_skip (line, "["))
      if (!skip_past (line, ']'))
        return FALSE;
  elector_span_skip_space (line);
  elector_span_skip (line, "\xEF\xBB\xBF");
  return TRUE;
}

/* kubectl --prefix: "[pod/etcd-0/etcd] " */
static gboolean
take_kubectl (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  if (!elector_span_skip (line, "[pod/"))
    return FALSE;
  prefix->origin = take_name (line, "");
  take_name (line, "/");
  return elector_span_skip (line, "]");
}

/* docker compose: "etcd-1  | " */
static gboolean
take_compose (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  ElectorSpan name = take_name (line, "@");
  ElectorSpan digits = name;

  prefix->origin = name;
  return elector_span_skip_space (line) && elector_span_skip (line, "|")
         && (elector_span_skip_space (line) || elector_span_is_empty (*line)) && !elector_log_prefix_is_level (name)
         && elector_span_skip_digits (&digits) < elector_span_length (name);
}

/* stern: "etcd-0 etcd ", or "namespace etcd-0 etcd " */
static gboolean
take_stern (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  ElectorSpan pod = { 0 };

  for (int i = 0; i < 3; i++)
    {
      ElectorSpan word = take_name (line, "");

      if (elector_span_is_empty (word) || !g_ascii_islower (*word.start) || !elector_span_skip (line, " "))
        return FALSE;
      if (elector_span_find_byte (pod, '-') != NULL && starts_record (*line))
        {
          prefix->origin = pod;
          return !elector_log_prefix_is_preposition (word);
        }
      pod = word;
    }
  return FALSE;
}

static gboolean
is_log_file_name (ElectorSpan name)
{
  while ((name.start = elector_span_find_byte (name, '.')) != NULL)
    if (!elector_span_skip (&name, ".log") && !elector_span_skip (&name, ".txt"))
      name.start++;
    else if (elector_span_is_empty (name) || g_ascii_isdigit (elector_span_at (name, 1))
             || elector_span_is (name, ".gz"))
      return TRUE;
  return FALSE;
}

/* grep: "file:123:", "file:", "123:", and "file-123-" for context lines */
static gboolean
take_grep (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  ElectorSpan rest = *line;
  ElectorSpan file = take_name (&rest, "/@+~");
  ElectorLogTime time;

  if (elector_span_is_empty (file) || elector_log_prefix_find_time (*line, &time))
    return FALSE;

  const char *extension = elector_span_find (file, ".log-");

  if (extension != NULL)
    {
      ElectorSpan context = { extension + strlen (".log-"), line->end };

      if (elector_span_skip_digits (&context) > 0 && elector_span_skip (&context, "-") && starts_record (context))
        {
          prefix->origin = (ElectorSpan) { file.start, extension + strlen (".log") };
          *line = context;
          return TRUE;
        }
    }
  if (!elector_span_skip (&rest, ":"))
    return FALSE;

  ElectorSpan after_name = file;
  ElectorSpan after_number = rest;
  gboolean has_number = elector_span_skip_digits (&after_number) > 0 && elector_span_skip (&after_number, ":")
                        && !elector_log_prefix_find_time (rest, &time);

  *line = has_number ? after_number : rest;
  if (elector_span_skip_digits (&after_name) < elector_span_length (file))
    prefix->origin = file;
  return starts_record (*line) || ((has_number || elector_span_at (*line, 0) != ' ') && is_log_file_name (file));
}

static gboolean
take_quote (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  return elector_span_skip (line, ">");
}

/* Removes the outermost wrapper's prefix from line. Returns FALSE if there is none. */
gboolean
elector_log_prefix_take (ElectorSpan *line, ElectorLogPrefix *prefix)
{
  static gboolean (*const wrappers[]) (ElectorSpan *, ElectorLogPrefix *) = {
    take_quote, take_syslog, take_kubectl, take_monotonic, take_timestamped, take_compose, take_stern, take_grep,
  };

  for (gsize i = 0; i < G_N_ELEMENTS (wrappers); i++)
    {
      ElectorSpan rest = *line;

      *prefix = (ElectorLogPrefix) { 0 };
      if (wrappers[i](&rest, prefix))
        {
          elector_span_skip_space (&rest);
          *line = rest;
          return TRUE;
        }
      /* The line begins with the program's own timestamp. */
      if (prefix->time.detail != ELECTOR_LOG_TIME_NONE)
        break;
    }
  return FALSE;
}
