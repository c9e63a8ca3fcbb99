/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/host-lines.h"

#include <string.h>

/* The kernel cuts the name of a process to this length. */
#define COMM_LENGTH 15

/* Before version 220, systemd wrote no colon, and began the message in lower case. */
#define UNIT_NAME "(?<unit>\\S+)\\.(?:service|(?<type>scope|slice|(?:auto)?mount|swap|socket|timer|path|target))"
#define UNIT "^" UNIT_NAME ":? "
#define JOB "\"?(?:" UNIT_NAME "(?: - .*)?|(?<name>.{1,200}?))"
#define EXITED "[Mm]ain process exited, "
#define RESULT(results) "(?<result>Failed with result '(?:" results ")')"
#define TIMED_OUT(states) "(?:State ')?(?:" states ")'? timed out"

/* Docker abbreviates the id of a container to this length. */
#define CONTAINER_ID_LENGTH 12

const char *const elector_host_literals[] = {
  "systemd",     "kernel:",      "ain process exited", "Killed process", "Stopping", "atchdog timeout",
  "task_memcg=", " timed out. ", "Failed with result", "OOM killer",     NULL,
};

/* The first that matches applies. To systemd, SIGHUP, SIGINT and SIGTERM are clean ends; a shell or a JVM turns them
 * into 128 plus their number. The state "final-watchdog" follows only a stop that timed out. */
static const struct
{
  ElectorHostEvent event;
  const char *expression;
} patterns[] = {
  { ELECTOR_HOST_TERMINATED, UNIT EXITED "code=\\w+, status=(?:1/HUP|2/INT\\b|15/TERM|(?:129|130|143)\\b)" },
  { ELECTOR_HOST_DEACTIVATED,
    UNIT "(?:" EXITED "code=exited, status=0\\b|(?<result>Succeeded|Deactivated successfully))" },
  { ELECTOR_HOST_KILLED, UNIT EXITED "(?<reason>code=killed, status=9\\b\\S*)" },
  { ELECTOR_HOST_KILLED, UNIT "(?<reason>" RESULT ("oom-kill|signal") "|systemd-oomd killed \\w+ process[^.]*)" },
  { ELECTOR_HOST_KILLED,
    "^(?<reason>Killed (?<user>/user\\.slice)?\\S*/(?<unit>[^/ ]+)\\.service due to (?:memory pressure|(?:memory|swap) used).*)" },
  { ELECTOR_HOST_DIED, UNIT EXITED "(?<reason>code=\\w+, status=\\S+)" },
  { ELECTOR_HOST_DIED, UNIT "(?<reason>" RESULT ("core-dump|exit-code") ")" },
  { ELECTOR_HOST_TIMED_OUT, UNIT RESULT ("timeout") },
  { ELECTOR_HOST_OOM, UNIT "(?<reason>A process of this unit has been killed by the OOM killer"
                           "|The kernel OOM killer killed some processes in this unit)" },
  { ELECTOR_HOST_WATCHDOG, UNIT "(?:[Ww]atchdog timeout(?: \\(limit (?<limit>[^)]+)\\))?|" RESULT ("watchdog") ")" },
  { ELECTOR_HOST_WATCHDOG, UNIT TIMED_OUT ("stop-watchdog|stop-sigabrt") },
  { ELECTOR_HOST_STOP_FAILED, UNIT TIMED_OUT ("[Ss]topping|stop-post|(?:stop-)?(?:final-)?sigterm|final-watchdog") },
  { ELECTOR_HOST_STOPPING, UNIT "Service reached runtime time limit" },
  { ELECTOR_HOST_PROCESS, UNIT "(?:Killing|Sent signal \\w+ to main) process (?<pid>\\d+)(?: \\((?<process>[^)]+))?" },
  { ELECTOR_HOST_VICTIM,
    "task_memcg=(?<user>/user\\.slice)?[^,]*/(?<unit>[^/,]+)\\.service,task=[^,]*,pid=(?<pid>\\d+)" },
  { ELECTOR_HOST_KILLED, "(?<reason>(?:(?:Memory cgroup o|O)ut of memory[^:]*: )?Killed process (?<pid>\\d+)"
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

static gboolean
has_group (const GMatchInfo *info, const char *name)
{
  return !elector_span_is_empty (get_group (info, name));
}

static const char *
intern_group (const GMatchInfo *info, const char *name, GStringChunk *names)
{
  ElectorSpan span = get_group (info, name);
  g_autofree char *text = g_strndup (span.start, elector_span_length (span));

  return g_string_chunk_insert_const (names, text);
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

      if (!g_regex_match (get_regexes ()[i], entry->text->str, 0, &info))
        continue;
      line->event = patterns[i].event;
      line->is_unit = has_group (info, "unit");
      line->is_foreign = has_group (info, "type");
      line->is_user = has_group (info, "user") || (is_systemd && entry->pid > 1);
      line->is_result = has_group (info, "result");
      line->pid = (guint) g_ascii_strtoull (get_group (info, "pid").start, NULL, 10);
      line->limit = parse_limit (get_group (info, "limit"));
      line->name = intern_group (info, line->is_unit ? "unit" : "name", names);
      line->process = intern_group (info, "process", names);
      *reason = get_group (info, "reason");

      /* "Stopping the server..." may be the member's own line. */
      return is_systemd || g_str_equal (program, "kernel") || line->is_unit || line->pid != 0;
    }
  return is_systemd;
}

gboolean
elector_host_name_is_relay (const char *name)
{
  static const char *const names[] = { "docker", "dockerd", "dockerd-current", "containerd", "podman", "conmon", NULL };
  gsize length = strlen (name);

  return g_strv_contains (names, name) || g_str_has_prefix (name, "docker/")
         || (length >= CONTAINER_ID_LENGTH && strspn (name, "0123456789abcdef") == length);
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
