/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/host-lines.h"

#include <string.h>

/* The kernel cuts the name of a process to this length. */
#define COMM_LENGTH 15

/* Before version 220, systemd wrote no colon, and began the message in lower case. */
#define UNIT "^(?<unit>[^\\s:]+)\\.service:? "
#define JOB "\"?(?:(?<unit>[^\\s:]+)\\.service(?: - .*)?|(?<name>.{1,200}?))"

const char *const elector_host_literals[] = {
  "systemd",  "kernel:",         "ain process exited", "Killed process",
  "Stopping", "atchdog timeout", " timed out. ",       "Failed with result",
  NULL,
};

/* The first that matches applies. To systemd, SIGHUP, SIGINT and SIGTERM are clean ends; a shell or a JVM turns them
 * into 128 plus their number. */
static const struct
{
  ElectorHostEvent event;
  const char *expression;
} patterns[] = {
  { ELECTOR_HOST_TERMINATED,
    UNIT "[Mm]ain process exited, code=\\w+, status=(?:1/HUP|2/INT\\b|15/TERM|(?:129|130|143)\\b)" },
  { ELECTOR_HOST_DEACTIVATED,
    UNIT "(?:[Mm]ain process exited, code=exited, status=0\\b|Succeeded|Deactivated successfully)" },
  { ELECTOR_HOST_DIED, UNIT "[Mm]ain process exited, (?<reason>code=\\w+, status=\\S+)" },
  { ELECTOR_HOST_DIED, UNIT "(?<reason>Failed with result '(?:oom-kill|signal|core-dump|exit-code)')" },
  { ELECTOR_HOST_DIED, UNIT "(?<reason>systemd-oomd killed \\w+ process)" },
  { ELECTOR_HOST_WATCHDOG,
    UNIT "(?:[Ww]atchdog timeout(?: \\(limit (?<limit>[^)]+)\\))?|Failed with result 'watchdog')" },
  { ELECTOR_HOST_STOP_FAILED, UNIT "(?:(?:State ')?stop-sigterm'?|[Ss]topping) timed out" },
  { ELECTOR_HOST_PROCESS, UNIT "(?:Killing|Sent signal \\w+ to main) process (?<pid>\\d+)" },
  { ELECTOR_HOST_DIED, "(?<reason>(?:(?:Memory cgroup o|O)ut of memory[^:]*: )?Killed process (?<pid>\\d+)"
                       "(?:, UID \\d+,)? \\((?<name>[^)]+)\\))" },
  { ELECTOR_HOST_STOPPING, "^Stopping " JOB "\\.\\.\\.$" },
  { ELECTOR_HOST_STOPPED, "^Stopped " JOB "\\.$" },
  { ELECTOR_HOST_STARTED, "^Start(?:ed|ing) " JOB "\\.+$" },
  { ELECTOR_HOST_OTHER, "[Oo]ut of memory: Kill process|\\boom[-_](?:kill|reaper)" },
};

static GRegex *const *
get_regexes (void)
{
  static GRegex *regexes[G_N_ELEMENTS (patterns)];
  static gsize is_ready;

  if (g_once_init_enter (&is_ready))
    {
      for (gsize i = 0; i < G_N_ELEMENTS (patterns); i++)
        regexes[i] = g_regex_new (patterns[i].expression, ELECTOR_PATTERN_FLAGS, 0, NULL);
      g_once_init_leave (&is_ready, TRUE);
    }
  return regexes;
}

static ElectorSpan
get_group (const GMatchInfo *info, const char *name)
{
  int start = -1;
  int end = -1;

  if (!g_match_info_fetch_named_pos (info, name, &start, &end) || start < 0)
    return elector_span ("", 0);
  return elector_span (g_match_info_get_string (info) + start, (gsize) (end - start));
}

/* systemd writes a time span as its parts: "1min 30s". Returns milliseconds. */
static guint32
parse_limit (ElectorSpan span)
{
  g_autofree char *text = g_strndup (span.start, elector_span_length (span));
  double total = 0;

  for (char *part = text; g_ascii_isdigit (*part); part += strspn (part, "hminsu "))
    {
      double number = g_ascii_strtod (part, &part);

      total += number
               * (*part == 'h'                     ? 3600e3
                  : g_str_has_prefix (part, "min") ? 60e3
                  : *part == 's'                   ? 1e3
                                                   : *part == 'm');
    }
  return (guint32) MIN (total, G_MAXUINT32);
}

gboolean
elector_host_line_parse (ElectorHostLine *line, const ElectorLogEntry *entry, GStringChunk *names, ElectorSpan *reason)
{
  const char *program = entry->program->str;
  gboolean is_systemd = g_str_equal (program, "systemd");

  *line = (ElectorHostLine) { ELECTOR_HOST_OTHER };
  for (gsize i = 0; i < G_N_ELEMENTS (patterns); i++)
    {
      g_autoptr (GMatchInfo) info = NULL;
      g_autofree char *text = NULL;
      ElectorSpan name;

      if (!g_regex_match (get_regexes ()[i], entry->text->str, 0, &info))
        continue;
      line->event = patterns[i].event;
      line->is_unit = !elector_span_is_empty (get_group (info, "unit"));
      line->pid = (guint) g_ascii_strtoull (get_group (info, "pid").start, NULL, 10);
      line->limit = parse_limit (get_group (info, "limit"));
      name = get_group (info, line->is_unit ? "unit" : "name");
      text = g_strndup (name.start, elector_span_length (name));
      line->name = g_string_chunk_insert_const (names, text);
      *reason = get_group (info, "reason");

      /* "Stopping the server..." may be the member's own line. */
      return is_systemd || g_str_equal (program, "kernel") || line->is_unit || line->pid != 0;
    }
  return is_systemd;
}

/* A description may go on: "etcd - key-value store", "Apache Kafka Server". */
static gboolean
is_called (const char *name, const char *program, gsize length)
{
  gsize own = strcspn (name, "@");

  if (g_ascii_strncasecmp (name, program, MIN (own, length)) != 0)
    return FALSE;
  if (own <= length)
    return own == length || own == COMM_LENGTH;
  return g_str_has_prefix (name + length, " - ") || g_ascii_strcasecmp (name + length, " server") == 0
         || g_ascii_strcasecmp (name + length, " service") == 0;
}

gboolean
elector_host_name_is (const char *name, const char *program)
{
  return is_called (name, program, strlen (program));
}

const char *
elector_product_find_service (const ElectorProduct *self, const char *name)
{
  for (char **entry = self->services; *entry != NULL; entry++)
    if (is_called (name, *entry, strcspn (*entry, "=")))
      return *entry;
  return NULL;
}

const char *
elector_log_system_find_service (const ElectorLogSystem *self, const char *name)
{
  const char *entry = NULL;

  for (guint i = 0; i < self->products->len && entry == NULL; i++)
    entry = elector_product_find_service (self->products->pdata[i], name);
  return entry;
}
