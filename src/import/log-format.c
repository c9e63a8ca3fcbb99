/* SPDX-License-Identifier: GPL-3.0-or-later */

#define _GNU_SOURCE /* memmem() */

#include "import/log-format.h"

#include "base/error.h"
#include "protocols/raft.h"
#include "run/elector-library.h"

#include <glib/gi18n-lib.h>
#include <json-glib/json-glib.h>
#include <stdio.h>
#include <string.h>

#define ENDING ".format"

/* Deeper than any log, and not so deep that reading it takes all of the stack. */
#define DEPTH_MAX 64

/* A log in a log in a log: enough. */
#define WRAPPINGS_MAX 3

typedef struct
{
  ElectorLogEventKind kind;
  char *literal; /* no line without it can match */
  GRegex *regex;
} Pattern;

static const char *const events[ELECTOR_N_LOG_EVENTS] = {
  [ELECTOR_LOG_NONE] = "none",           [ELECTOR_LOG_NAME] = "name",           [ELECTOR_LOG_MEMBER] = "member",
  [ELECTOR_LOG_START] = "start",         [ELECTOR_LOG_STOP] = "stop",           [ELECTOR_LOG_TIMEOUT] = "timeout",
  [ELECTOR_LOG_ROLE] = "role",           [ELECTOR_LOG_ANSWER] = "answer",       [ELECTOR_LOG_VOTE] = "vote",
  [ELECTOR_LOG_NEWER] = "newer",         [ELECTOR_LOG_LEADER] = "leader",       [ELECTOR_LOG_LOST] = "lost",
  [ELECTOR_LOG_ALONE] = "alone",         [ELECTOR_LOG_HAND_OVER] = "hand-over", [ELECTOR_LOG_TAKE_OVER] = "take-over",
  [ELECTOR_LOG_SILENT] = "silent",
};

/* In the order of their bits. */
static const char *const flags[] = { "yes", "pre", "loyal", "asking", "candidate", "leader", "wanted", "ending" };

static void
clear_pattern (gpointer data)
{
  Pattern *self = data;

  g_free (self->literal);
  g_clear_pointer (&self->regex, g_regex_unref);
}

static void
log_format_free (gpointer data)
{
  ElectorLogFormat *self = data;

  g_free (self->name);
  g_strfreev (self->literals);
  g_strfreev (self->settings);
  g_strfreev (self->rules);
  g_free (self->pre_vote);
  g_free (self->timeout);
  g_clear_pointer (&self->topic, g_regex_unref);
  g_array_unref (self->patterns);
  g_free (self);
}

/* --- Reading a format --- */

/* As it stands there: a pattern is full of backslashes. Bytes, not characters: nobody promises that a log is UTF-8. */
static GRegex *
get_regex (GKeyFile *keys, const char *group, const char *key, GError **error)
{
  g_autofree char *text = g_key_file_get_value (keys, group, key, error);

  return text != NULL ? g_regex_new (text, G_REGEX_OPTIMIZE | G_REGEX_RAW | G_REGEX_DUPNAMES, 0, error) : NULL;
}

static gboolean
add_pattern (ElectorLogFormat *self, GKeyFile *keys, const char *group, GError **error)
{
  g_autofree char *event = g_key_file_get_value (keys, group, "Event", error);
  Pattern pattern = { .kind = ELECTOR_N_LOG_EVENTS };

  if (event == NULL)
    return FALSE;
  for (guint i = 0; i < ELECTOR_N_LOG_EVENTS; i++)
    if (strcmp (events[i], event) == 0)
      pattern.kind = (ElectorLogEventKind) i;
  if (pattern.kind == ELECTOR_N_LOG_EVENTS)
    return TRUE;
  pattern.literal = g_key_file_get_value (keys, group, "Contains", error);
  pattern.regex = pattern.literal != NULL ? get_regex (keys, group, "Match", error) : NULL;
  g_array_append_val (self->patterns, pattern);
  return pattern.regex != NULL;
}

static ElectorLogFormat *
load_format (const char *path, GError **error)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_auto (GStrv) groups = NULL;
  ElectorLogFormat *self = g_new0 (ElectorLogFormat, 1);
  gboolean good;

  self->patterns = g_array_new (FALSE, TRUE, sizeof (Pattern));
  g_array_set_clear_func (self->patterns, clear_pattern);
  good = g_key_file_load_from_file (keys, path, G_KEY_FILE_NONE, error)
         && (self->name = g_key_file_get_value (keys, "Format", "Name", error)) != NULL
         && (self->literals = g_key_file_get_string_list (keys, "Format", "Lines", NULL, error)) != NULL
         && (self->topic = get_regex (keys, "Format", "Topic", error)) != NULL
         && (self->settings = g_key_file_get_string_list (keys, "Format", "Settings", NULL, error)) != NULL
         && (self->rules = g_key_file_get_string_list (keys, "Format", "Rules", NULL, error)) != NULL
         && (self->pre_vote = g_key_file_get_value (keys, "Format", "PreVote", error)) != NULL
         && (self->timeout = g_key_file_get_value (keys, "Format", "Timeout", error)) != NULL;
  groups = g_key_file_get_groups (keys, NULL);
  for (guint i = 1; good && groups[i] != NULL; i++)
    {
      good = add_pattern (self, keys, groups[i], error);
      if (!good)
        g_prefix_error (error, "[%s]: ", groups[i]);
    }
  if (good)
    return self;
  g_prefix_error (error, "%s: ", path);
  log_format_free (self);
  return NULL;
}

/* All that there are, sorted: of ElectorLogFormat. */
GPtrArray *
elector_log_formats_load (GError **error)
{
  g_autoptr (GPtrArray) formats = g_ptr_array_new_with_free_func (log_format_free);
  g_autofree char *folder = elector_library_get_folder ("systems");
  g_auto (GStrv) names = elector_library_list_files ("systems", ENDING);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *path = g_strconcat (folder, "/", names[i], ENDING, NULL);
      ElectorLogFormat *format = load_format (path, NULL);

      if (format != NULL)
        g_ptr_array_add (formats, format);
    }
  return g_steal_pointer (&formats);
}

/* "etcd, Kafka, MongoDB" */
char *
elector_log_formats_list_names (GPtrArray *formats)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < formats->len; i++)
    g_ptr_array_add (names, ((const ElectorLogFormat *) formats->pdata[i])->name);
  g_ptr_array_add (names, NULL);
  return g_strjoinv (", ", (char **) names->pdata);
}

/* --- Simulating the system --- */

/* Gives a scenario of Raft the times and rules of the system, as they are when nobody changes them. */
gboolean
elector_log_format_set_up (const ElectorLogFormat *self, ElectorScenarioParts *parts, GError **error)
{
  for (guint i = 0; self->settings[i] != NULL; i++)
    {
      g_auto (GStrv) setting = g_strsplit (self->settings[i], "=", 2);

      if (!elector_scenario_parts_set (parts, setting[0], setting[1] != NULL ? setting[1] : "", error))
        return FALSE;
    }
  for (guint i = 0; self->rules[i] != NULL; i++)
    if (!elector_scenario_parts_set_rule (parts, self->rules[i], TRUE, error))
      return FALSE;
  return TRUE;
}

/* For how long its nodes wait for a leader, unless somebody has changed it. */
ElectorRange
elector_log_format_get_timeout (const ElectorLogFormat *self)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_init (&parts, &elector_raft, 1);
  elector_log_format_set_up (self, &parts, NULL);
  return parts.config.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT];
}

/* --- Lines --- */

void
elector_log_line_init (ElectorLogLine *self)
{
  *self = (ElectorLogLine) { .text = g_string_new (NULL), .time = ELECTOR_LOG_NO_TIME };
}

void
elector_log_line_clear (ElectorLogLine *self)
{
  g_string_free (self->text, TRUE);
}

/* --- Times --- */

/* "Dec 17 06:21:42", as a journal has it: without a year. It is the last such moment that is over. */
static GDateTime *
read_journal_time (const char *text)
{
  static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
  g_autoptr (GDateTime) now = g_date_time_new_now_utc (), time = NULL;
  g_autofree char *month = g_strndup (text, 3);
  const char *found = strstr (months, month);
  int day, hour, minute, second, year = g_date_time_get_year (now);

  if (found == NULL || sscanf (text + 3, "%2d %2d:%2d:%2d", &day, &hour, &minute, &second) != 4)
    return NULL;
  time = g_date_time_new_utc (year, 1 + (int) (found - months) / 3, day, hour, minute, second);
  if (time != NULL && g_date_time_difference (time, now) > G_TIME_SPAN_DAY)
    return g_date_time_add_years (time, -1);
  return g_steal_pointer (&time);
}

/* Finds the last time that stands in the text: what comes before it was added by others on the way. */
static void
find_time (ElectorLogLine *self, const char *text)
{
  static GRegex *regex;
  g_autoptr (GMatchInfo) match = NULL;

  if (g_once_init_enter (&regex))
    g_once_init_leave (&regex,
                       g_regex_new ("(?<!\\d)\\d{4}[-/]\\d\\d[-/]\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d{1,9})?"
                                    "(?:Z|[+-]\\d\\d:?\\d\\d)?|\\b[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d",
                                    G_REGEX_OPTIMIZE | G_REGEX_RAW, 0, NULL));
  for (g_regex_match (regex, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *found = g_match_info_fetch (match, 0);
      g_autoptr (GTimeZone) utc = g_time_zone_new_utc ();
      g_autoptr (GDateTime) time = NULL;

      g_strdelimit (found, "/", '-');
      time = g_ascii_isalpha (*found) ? read_journal_time (found) : g_date_time_new_from_iso8601 (found, utc);
      if (time == NULL)
        continue;
      self->time = g_date_time_to_unix (time) * G_USEC_PER_SEC + g_date_time_get_microsecond (time);
      self->offset = g_date_time_get_utc_offset (time);
    }
}

/* --- JSON --- */

static const char *const messages[] = { "msg", "message", "MESSAGE", "log", NULL };
/* Who wrote the line, and how loudly: nothing that tells of an election. */
static const char *const asides[] = { "level", "caller", "logger", "s", "c", "ctx", "svc", NULL };
static const char *const times[] = { "ts", "t", "time", "timestamp", "@timestamp", NULL };

/* Whether its brackets nest less deeply than DEPTH_MAX, strings left aside. */
static gboolean
is_flat (const char *text)
{
  gboolean in_string = FALSE;
  guint depth = 0;

  for (; *text != '\0'; text++)
    if (in_string && *text == '\\' && text[1] != '\0')
      text++;
    else if (*text == '"')
      in_string = !in_string;
    else if (!in_string && (*text == '{' || *text == '['))
      {
        if (++depth > DEPTH_MAX)
          return FALSE;
      }
    else if (!in_string && (*text == '}' || *text == ']') && depth > 0)
      depth--;
  return TRUE;
}

static void append_object (GString *text, JsonObject *object);

static void
append_value (GString *text, const char *name, JsonNode *node)
{
  if (JSON_NODE_HOLDS_OBJECT (node))
    append_object (text, json_node_get_object (node));
  else if (JSON_NODE_HOLDS_VALUE (node))
    {
      GType type = json_node_get_value_type (node);

      g_string_append_printf (text, " %s=", name);
      if (type == G_TYPE_STRING)
        g_string_append (text, json_node_get_string (node));
      else if (type == G_TYPE_BOOLEAN)
        g_string_append (text, json_node_get_boolean (node) ? "true" : "false");
      else if (type == G_TYPE_INT64)
        g_string_append_printf (text, "%" G_GINT64_FORMAT, json_node_get_int (node));
    }
}

static void
append_object (GString *text, JsonObject *object)
{
  JsonObjectIter iter;
  const char *name;
  JsonNode *node;

  json_object_iter_init_ordered (&iter, object);
  while (json_object_iter_next_ordered (&iter, &name, &node))
    if (!g_strv_contains (messages, name) && !g_strv_contains (times, name) && !g_strv_contains (asides, name)
        && strcmp (name, "id") != 0)
      append_value (text, name, node);
}

static const char *
find_message (JsonObject *object)
{
  for (guint i = 0; messages[i] != NULL; i++)
    {
      JsonNode *node = json_object_get_member (object, messages[i]);

      if (node != NULL && JSON_NODE_HOLDS_VALUE (node) && json_node_get_value_type (node) == G_TYPE_STRING)
        return json_node_get_string (node);
    }
  return NULL;
}

/* The time is a text, a number of seconds, or an object with a text. */
static void
read_json_time (ElectorLogLine *self, JsonObject *object)
{
  for (guint i = 0; times[i] != NULL; i++)
    {
      JsonNode *node = json_object_get_member (object, times[i]);

      if (node != NULL && JSON_NODE_HOLDS_OBJECT (node))
        node = json_object_get_member (json_node_get_object (node), "$date");
      if (node == NULL || !JSON_NODE_HOLDS_VALUE (node))
        continue;
      if (json_node_get_value_type (node) == G_TYPE_STRING)
        find_time (self, json_node_get_string (node));
      else if (json_node_get_value_type (node) == G_TYPE_DOUBLE)
        self->time = (gint64) (CLAMP (json_node_get_double (node), 0, 1e11) * G_USEC_PER_SEC);
      return;
    }
}

/* Returns FALSE when the text is no JSON object. */
static gboolean
read_json (ElectorLogLine *self, const char *text, guint wrappings)
{
  g_autoptr (JsonParser) parser = NULL;
  JsonObject *object;
  const char *message;
  JsonNode *id;

  if (!is_flat (text))
    return FALSE;
  parser = json_parser_new_immutable ();
  if (!json_parser_load_from_data (parser, text, -1, NULL) || json_parser_get_root (parser) == NULL
      || !JSON_NODE_HOLDS_OBJECT (json_parser_get_root (parser)))
    return FALSE;
  object = json_node_get_object (json_parser_get_root (parser));
  message = find_message (object);
  read_json_time (self, object);
  if (message != NULL && *message == '{' && wrappings < WRAPPINGS_MAX && read_json (self, message, wrappings + 1))
    return TRUE;
  if (message != NULL)
    find_time (self, message);
  id = json_object_get_member (object, "id");
  if (id != NULL && JSON_NODE_HOLDS_VALUE (id) && json_node_get_value_type (id) == G_TYPE_INT64)
    g_string_append_printf (self->text, "%" G_GINT64_FORMAT " ", json_node_get_int (id));
  g_string_append (self->text, message != NULL ? message : "");
  append_object (self->text, object);
  return TRUE;
}

/* Reads the next line, without its end. */
void
elector_log_line_read (ElectorLogLine *self, const char *line, gsize length)
{
  g_autofree char *copy = g_strndup (line, MIN (length, ELECTOR_LOG_LINE_MAX));
  const char *json = strstr (copy, "{\"");

  g_string_truncate (self->text, 0);
  self->time = ELECTOR_LOG_NO_TIME;
  if (json != NULL && read_json (self, json, 0))
    return;
  find_time (self, copy);
  g_string_assign (self->text, copy);
}

/* --- What a line says --- */

static gboolean
has_literal (const char *line, gsize length, const char *literal)
{
  return memmem (line, length, literal, strlen (literal)) != NULL;
}

/* Cheap: most lines of a log have nothing to do with elections. */
gboolean
elector_log_format_may_know (const ElectorLogFormat *self, const char *line, gsize length)
{
  for (guint i = 0; self->literals[i] != NULL; i++)
    if (has_literal (line, length, self->literals[i]))
      return TRUE;
  return FALSE;
}

static gboolean
has_group (const GMatchInfo *match, const char *name)
{
  int start = -1, end;

  return g_match_info_fetch_named_pos (match, name, &start, &end) && start >= 0;
}

static void
note_words (ElectorLogWords *words, const GMatchInfo *match)
{
  g_autofree char *term = g_match_info_fetch_named (match, "term");

  words->node = g_match_info_fetch_named (match, "node");
  words->peer = g_match_info_fetch_named (match, "peer");
  words->name = g_match_info_fetch_named (match, "name");
  words->term = term != NULL ? (guint32) MIN (g_ascii_strtoull (term, NULL, 10), G_MAXUINT32) : 0;
  for (guint i = 0; i < G_N_ELEMENTS (flags); i++)
    if (has_group (match, flags[i]))
      words->flags |= 1 << i;
}

/* Finds what a line says. Only where a pattern may match, or the line is no JSON, it is read: that takes the most time.
 * read says then what it says. Returns FALSE when no pattern fits. */
gboolean
elector_log_format_read (const ElectorLogFormat *self, const char *line, gsize length, ElectorLogLine *read,
                         ElectorLogWords *words)
{
  gboolean is_read = !has_literal (line, length, "{\"");

  if (is_read)
    elector_log_line_read (read, line, length);
  for (guint i = 0; i < self->patterns->len; i++)
    {
      const Pattern *pattern = &g_array_index (self->patterns, Pattern, i);
      g_autoptr (GMatchInfo) match = NULL;

      if (!has_literal (line, length, pattern->literal))
        continue;
      if (!is_read)
        elector_log_line_read (read, line, length);
      is_read = TRUE;
      if (!g_regex_match (pattern->regex, read->text->str, 0, &match))
        continue;
      *words = (ElectorLogWords) { .kind = pattern->kind };
      note_words (words, match);
      return TRUE;
    }
  return FALSE;
}

/* Whether the line tells of elections, so that it should have been understood. */
gboolean
elector_log_format_is_about (const ElectorLogFormat *self, const char *line, gsize length)
{
  return g_regex_match_full (self->topic, line, (gssize) length, 0, 0, NULL, NULL);
}

void
elector_log_words_clear (ElectorLogWords *self)
{
  g_free (self->node);
  g_free (self->peer);
  g_free (self->name);
}
