/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "import/log-format.h"

#include <string.h>

static void
assert_line (const char *line, const char *text, const char *time)
{
  ElectorLogLine read;
  g_autofree char *found = NULL;

  elector_log_line_init (&read);
  elector_log_line_read (&read, line, strlen (line));
  g_assert_cmpstr (read.text->str, ==, text);
  if (time == NULL)
    g_assert_true (read.time == ELECTOR_LOG_NO_TIME);
  else
    {
      g_autoptr (GDateTime) date = g_date_time_new_from_unix_utc (read.time / G_USEC_PER_SEC);
      g_autofree char *seconds = g_date_time_format (date, "%F %T");

      found = g_strdup_printf ("%s.%06d", seconds, (int) (read.time % G_USEC_PER_SEC));
      g_assert_cmpstr (found, ==, time);
    }
  elector_log_line_clear (&read);
}

static void
test_json (void)
{
  assert_line ("{\"level\":\"info\",\"ts\":\"2026-12-17T06:21:42.245Z\",\"msg\":\"peer became active\",\"n\":3,"
               "\"a\":{\"b\":true}}",
               "peer became active n=3 b=true", "2026-12-17 06:21:42.245000");
  assert_line ("{\"t\":{\"$date\":\"2024-03-18T10:49:12.595-04:00\"},\"id\":21358,\"msg\":\"transition\"}",
               "21358 transition", "2024-03-18 14:49:12.595000");
}

#define LINE "{\"level\":\"info\",\"ts\":\"2026-12-17T06:21:42.245Z\",\"msg\":\"started\"}"

/* The journal, Docker and Kubernetes each put their own words before the line, or around it. */
static void
test_wrapped (void)
{
  const char *text = "started";

  assert_line ("Dec 17 06:21:42 host etcd[12]: " LINE, text, "2026-12-17 06:21:42.245000");
  assert_line ("2026-12-17T06:21:43.000000001Z stdout F " LINE, text, "2026-12-17 06:21:42.245000");
  assert_line ("{\"log\":\"{\\\"level\\\":\\\"info\\\",\\\"ts\\\":\\\"2026-12-17T06:21:42.245Z\\\","
               "\\\"msg\\\":\\\"started\\\"}\\n\","
               "\"stream\":\"stdout\",\"time\":\"2026-12-17T06:21:43Z\"}",
               text, "2026-12-17 06:21:42.245000");
}

static void
test_text (void)
{
  assert_line ("2021-09-11 14:46:26.379658 I | raft: a became leader",
               "2021-09-11 14:46:26.379658 I | raft: a became leader", "2021-09-11 14:46:26.379658");
  assert_line ("[2024-03-28 09:22:25,410] INFO done", "[2024-03-28 09:22:25,410] INFO done",
               "2024-03-28 09:22:25.410000");
  assert_line ("raft2026/12/23 22:43:58 INFO: done", "raft2026/12/23 22:43:58 INFO: done",
               "2026-12-23 22:43:58.000000");
  assert_line ("no time at all", "no time at all", NULL);
  assert_line ("", "", NULL);
}

/* Nothing that a file can have may end the program. */
static void
test_hostile (void)
{
  g_autofree char *deep = g_strnfill (60000, '['), *line = g_strconcat ("{\"a\":", deep, NULL);
  ElectorLogLine read;

  elector_log_line_init (&read);
  elector_log_line_read (&read, line, strlen (line));
  g_assert_cmpstr (read.text->str, ==, line);
  elector_log_line_read (&read, "{\"a\":\"\xff\xfe\"}\0{\"b", 15);
  elector_log_line_read (&read, "{\"msg\":{\"msg\":[]},\"id\":{},\"ts\":[]}", 35);
  elector_log_line_read (&read, "{\"ts\":1e300,\"msg\":null}", 23);
  elector_log_line_clear (&read);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-line/json", test_json);
  g_test_add_func ("/log-line/wrapped", test_wrapped);
  g_test_add_func ("/log-line/text", test_text);
  g_test_add_func ("/log-line/hostile", test_hostile);
  return g_test_run ();
}
