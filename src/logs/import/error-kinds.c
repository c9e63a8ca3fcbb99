/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/error-kinds.h"

#include "logs/import/word-filter.h"

#include <string.h>

#define PHRASES_MAX 14

/* In lower case. If a line has phrases of several kinds, the kind with the highest value applies. */
static const char *const phrases[ELECTOR_N_ERROR_KINDS][PHRASES_MAX] = {
  [ELECTOR_ERROR_KIND_CLOSED] = { "connection reset", "broken pipe", "connection closed", "unexpected eof",
                                  "eofexception" },
  [ELECTOR_ERROR_KIND_TIMEOUT] = { "timed out", "i/o timeout", "deadline exceeded", "exceededtimelimit",
                                   "within the time limit", "timeout exceeded", "timeoutexception", "timeouterror" },
  [ELECTOR_ERROR_KIND_REFUSED] = { "connection refused", "actively refused" },
  [ELECTOR_ERROR_KIND_NO_ROUTE] = { "no route to host", "network is unreachable", "host is unreachable" },
  [ELECTOR_ERROR_KIND_DNS] = { "no such host", "unknownhostexception", "name or service not known", "hostnotfound",
                               "failure in name resolution", "could not find address for", "server misbehaving",
                               "unresolvedaddress", "failed to resolve", "can't resolve" },
  [ELECTOR_ERROR_KIND_DENIED] = { "unauthorized", "is forbidden", "authentication failed", "authenticationfailed",
                                  "permission denied", "noauth ", "wrongpass" },
  [ELECTOR_ERROR_KIND_MISMATCH] = { "cluster id mismatch", "inconsistent_cluster_id", "inconsistentclusterid",
                                    "replica set ids do not match", "system id mismatch" },
  [ELECTOR_ERROR_KIND_CERTIFICATE] = { "x509:", "bad certificate", "certificate has expired", "certificate expired",
                                       "certificate verify failed", "certificate_verify_failed", "sslhandshake",
                                       "unknown certificate", "certificate validation failed", "expired certificate",
                                       "failed to verify certificate", "pkix path", "certificate required" },
  [ELECTOR_ERROR_KIND_RATE_LIMIT] = { "client rate limiter wait returned an error: rate:", "client-side throttling" },
  [ELECTOR_ERROR_KIND_IN_USE] = { "already in use", "already a node named", "already running", "in another process" },
  [ELECTOR_ERROR_KIND_OPEN_FILES] = { "too many open files" },
  [ELECTOR_ERROR_KIND_OUT_OF_MEMORY] = { "out of memory", "outofmemoryerror", "cannot allocate memory", "oom-kill",
                                         "systemd-oomd killed", "due to memory pressure", "due to memory used",
                                         "due to swap used" },
  [ELECTOR_ERROR_KIND_DISK_FAILURE] = { "input/output error", "read-only file system" },
  [ELECTOR_ERROR_KIND_DISK_FULL] = { "no space left", "disk quota exceeded", "not enough space on the disk" },
};

/* One expression with a group for each kind, numbered like the kinds from CLOSED on. */
static GRegex *
compile_phrases (void)
{
  g_autoptr (GString) pattern = g_string_new (NULL);

  for (guint kind = ELECTOR_ERROR_KIND_CLOSED; kind < ELECTOR_N_ERROR_KINDS; kind++)
    {
      g_string_append (pattern, pattern->len > 0 ? "|(" : "(");
      for (guint i = 0; i < PHRASES_MAX && phrases[kind][i] != NULL; i++)
        g_string_append_printf (pattern, "%s\\Q%s\\E", i > 0 ? "|" : "", phrases[kind][i]);
      g_string_append_c (pattern, ')');
    }
  return g_regex_new (pattern->str, G_REGEX_OPTIMIZE | G_REGEX_RAW | G_REGEX_CASELESS, 0, NULL);
}

static gboolean
has_phrase (const char *text)
{
  static const char *words[ELECTOR_N_ERROR_KINDS * PHRASES_MAX + 1];
  static ElectorWordFilter filter = { .words = words };
  static gsize is_listed;

  if (g_once_init_enter (&is_listed))
    {
      guint n = 0;

      for (guint kind = 0; kind < ELECTOR_N_ERROR_KINDS; kind++)
        for (guint i = 0; i < PHRASES_MAX && phrases[kind][i] != NULL; i++)
          words[n++] = phrases[kind][i];
      g_once_init_leave (&is_listed, TRUE);
    }
  return elector_word_filter_matches (&filter, text, strlen (text));
}

/* Returns ELECTOR_ERROR_KIND_NONE if the text has no known wording. */
ElectorErrorKind
elector_error_classify (const char *text)
{
  static GRegex *regex;
  g_autoptr (GMatchInfo) info = NULL;
  int kind = ELECTOR_ERROR_KIND_NONE;

  if (!has_phrase (text))
    return ELECTOR_ERROR_KIND_NONE;
  if (g_once_init_enter (&regex))
    g_once_init_leave (&regex, compile_phrases ());
  for (g_regex_match (regex, text, 0, &info); g_match_info_matches (info); g_match_info_next (info, NULL))
    kind = MAX (kind, ELECTOR_ERROR_KIND_CLOSED + g_match_info_get_match_count (info) - 2);
  return (ElectorErrorKind) kind;
}

/* Finds the value of a line's error field. An unquoted value ends before the next field. */
gboolean
elector_error_find_text (const char *text, const char **start, gsize *length)
{
  static GRegex *regex;
  g_autoptr (GMatchInfo) info = NULL;
  int from, to;

  if (g_once_init_enter (&regex))
    g_once_init_leave (&regex, g_regex_new (" (?:errmsg|heartbeatMessage|err|error)=(?|\"((?:[^\"\\\\]++|\\\\.)++)"
                                            "|([^ \"].*?)(?= [\\w-]++=|$))",
                                            G_REGEX_OPTIMIZE | G_REGEX_RAW, 0, NULL));
  if (!g_regex_match (regex, text, 0, &info) || !g_match_info_fetch_pos (info, 1, &from, &to))
    return FALSE;
  *start = text + from;
  *length = (gsize) (to - from);
  return TRUE;
}

/* Whether a line has a capital letter on its own or before a digit, which is how some programs write a level. */
static gboolean
has_level_letter (const char *text, gsize length, const char *letters)
{
  const char *end = text + length;

  for (; *letters != '\0'; letters++)
    for (const char *p = text; (p = memchr (p, *letters, (gsize) (end - p))) != NULL; p++)
      if ((p == text || !g_ascii_isalnum (p[-1])) && (p + 1 == end || !g_ascii_isalpha (p[1])))
        return TRUE;
  return FALSE;
}

/* Whether a line has the level of an error, an error field or an exception. */
gboolean
elector_error_is_reported (const char *raw, gsize length)
{
  static const char *const words[] = { "err", "fatal", "panic", "critical", "exception:", NULL };
  static ElectorWordFilter filter = { .words = words };
  static GRegex *regex;

  if (!elector_word_filter_matches (&filter, raw, length) && !has_level_letter (raw, length, "EF"))
    return FALSE;
  if (g_once_init_enter (&regex))
    g_once_init_leave (&regex,
                       g_regex_new ("\\b(?:ERROR|FATAL|PANIC|CRITICAL)\\b|\\[ERR\\]|\\b[EF]\\d{4} \\d\\d:| [EF] [|A-Z]"
                                    "|\"s\\\\?\": ?\\\\?\"[EF]\\b|level\\W{1,5}(?:error|fatal|panic)\\b|\\bpanic: "
                                    "|\\b(?:error|err|errmsg)\\\\?\"?(?:=|: ?\\\\?\")(?!\\\\?\"?(?:null|<nil>|\"))"
                                    "|\\w(?:Exception|Error):",
                                    G_REGEX_OPTIMIZE | G_REGEX_RAW, 0, NULL));
  return g_regex_match_full (regex, raw, (gssize) length, 0, 0, NULL, NULL);
}

/* Whether a line has the words with which programs and service managers announce an orderly stop. */
gboolean
elector_line_mentions_shutdown (const char *text)
{
  static const char *const words[] = { "shut", "sigterm", "sigint", "signal", "graceful", "system is", NULL };
  static ElectorWordFilter filter = { .words = words };
  static GRegex *regex;

  if (!elector_word_filter_matches (&filter, text, strlen (text)))
    return FALSE;
  if (g_once_init_enter (&regex))
    g_once_init_leave (&regex,
                       g_regex_new ("shutting down|\\bsig(?:term|int)\\b|(?:received|got|caught)\\b.{0,20}signal"
                                    "|graceful(?:ly)? (?:shut|stop|term)|shutdown (?:request|signal|triggered)"
                                    "|(?:starting|initiating|beginning) shutdown|system is (?:reboot|power)",
                                    G_REGEX_OPTIMIZE | G_REGEX_RAW | G_REGEX_CASELESS, 0, NULL));
  return g_regex_match (regex, text, 0, NULL);
}

/* Returns a bit for each of the usual searches that would find a line: for elections and errors, for connections, and
 * for starts and stops of a leader. */
guint
elector_line_match_searches (const char *text, gsize length)
{
  static const char *const elections[] = {
    "lead",      "elect",     "vote",      "voti",    "term",   "primary", "raft",   "lease",  "lock",
    "heartbeat", "candidate", "follow",    "looking", "promot", "demot",   "switch", "became", "transition",
    "state",     "timeout",   "timed out", "error",   "warn",   "fail",    "fatal",  "panic",  NULL,
  };
  static const char *const connections[] = { "connect", "refused", NULL };
  static const char *const starts[] = { "start", "stop", "shut", "signal", "lead", NULL };
  static ElectorWordFilter filters[ELECTOR_N_SEARCHES] = { { .words = elections },
                                                           { .words = connections },
                                                           { .words = starts } };
  static GRegex *more_elections;
  guint found = 0;

  for (guint i = 0; i < ELECTOR_N_SEARCHES; i++)
    found |= (guint) elector_word_filter_matches (&filters[i], text, length) << i;
  if (g_once_init_enter (&more_elections))
    g_once_init_leave (&more_elections,
                       g_regex_new ("(?i:master(?![-\\d])|repl(?!ay))|\"s\":\"[WEF]\"|\\b[WEF]\\d{4} | [WEF] \\|",
                                    G_REGEX_OPTIMIZE | G_REGEX_RAW, 0, NULL));
  if ((found & 1) == 0 && g_regex_match_full (more_elections, text, (gssize) length, 0, 0, NULL, NULL))
    found |= 1;
  return found;
}
