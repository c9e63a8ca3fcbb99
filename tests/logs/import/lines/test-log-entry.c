/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lines-fixture.h"

#include <string.h>

/* context is "time|origin|program". A text of NULL is the line itself. */
static void
assert_entry (const char *line, const char *context, const char *text)
{
  ElectorLogRecord record = { .content = line, .content_length = strlen (line) };
  ElectorLogEntry entry;

  elector_log_entry_init (&entry);
  elector_log_entry_parse (&entry, &record);

  g_autofree char *time = format_time (&entry.time);
  g_autofree char *found = g_strjoin ("|", time, entry.origin->str, entry.program->str, NULL);

  g_assert_cmpstr (entry.text->str, ==, text != NULL ? text : line);
  g_assert_cmpstr (found, ==, context);
  elector_log_entry_clear (&entry);
}

static void
test_own_timestamps (void)
{
  assert_entry ("2026-12-17 06:21:42.240000 I | raft: up", "2026-12-17 06:21:42.240000||", NULL);
  assert_entry ("raft2031/02/07 15:44:10 INFO: up", "2031-02-07 15:44:10||", NULL);
  assert_entry ("I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000||", NULL);
  assert_entry ("[2031-08-15 06:30:10,100] INFO up", "2031-08-15 06:30:10.100||", NULL);
  assert_entry ("INFO  [main] 2031-08-15 06:30:10,100 up", "2031-08-15 06:30:10.100||", NULL);
  assert_entry ("1:X 08 Mar 2031 05:40:10.100 # +sdown", "2031-03-08 05:40:10.100||", NULL);
  assert_entry ("2026-12-17 07:21:42.240 CET [81] LOG:  up", "2026-12-17 06:21:42.240Z||", NULL);
  assert_entry ("2026-12-17T06:21:42.240Z [WARN]  storage.raft: failed", "2026-12-17 06:21:42.240Z||", NULL);
  assert_entry ("time=\"2026-12-17T06:21:42.240Z\" level=info msg=\"up\"", "2026-12-17 06:21:42.240Z||", NULL);
  assert_entry ("level=info ts=2026-12-17T06:21:42.240Z msg=up", "2026-12-17 06:21:42.240Z||", NULL);
  assert_entry ("06:21:42 up", "06:21:42||", NULL);
  assert_entry ("2026/12/17 06:21:42 failed connecting: refused", "2026-12-17 06:21:42||", NULL);
}

static void
test_no_false_prefixes (void)
{
  assert_entry ("lease expires 2026-12-17 06:21:42", "none||", NULL);
  assert_entry ("pre-vote at 2026-12-17 06:21:42 failed", "none||", NULL);
  assert_entry ("1797488501992000 became leader", "none||", NULL);
  assert_entry ("I | raft: up", "none||", NULL);
  assert_entry ("raft: up", "none||", NULL);
  assert_entry ("db.logging.svc:2380 is down", "none||", NULL);
  assert_entry ("main.go:12: up", "none||", NULL);
  assert_entry ("I1217 06:21:42.240000 1 a.go:1] up until 2031-01-01T00:00:00Z", "12-17 06:21:42.240000||", NULL);
  assert_entry ("2026-12-17 06:21:42 INFO: 2031-01-01 00:00:00 is the deadline", "2026-12-17 06:21:42||", NULL);
}

static void
test_journal_and_syslog (void)
{
  assert_entry ("Dec 17 06:21:42 n1 etcd[812]: raft: up", "12-17 06:21:42|n1|etcd", "raft: up");
  assert_entry ("Dec 17 06:21:42 n1 etcd: up", "12-17 06:21:42|n1|etcd", "up");
  assert_entry ("2026-12-17T07:21:42+0100 n1 k3s[9]: I1217 07:21:42.240000 up", "2026-12-17 06:21:42.240000Z|n1|k3s",
                "I1217 07:21:42.240000 up");
  assert_entry ("Thu 2026-12-17 06:21:42 UTC n1 etcd[8]: up", "2026-12-17 06:21:42Z|n1|etcd", "up");
  assert_entry ("1797488502.240000 n1 etcd[8]: up", "2026-12-17 06:21:42.240000Z|n1|etcd", "up");
  assert_entry ("[ 1234.567890] n1 etcd[8]: up", "none|n1|etcd", "up");
  assert_entry ("<30>Dec 17 06:21:42 n1 etcd[8]: up", "12-17 06:21:42|n1|etcd", "up");
  assert_entry ("<30>1 2026-12-17T06:21:42.240Z n1 etcd 8 - [a b=\"]\"][c] up", "2026-12-17 06:21:42.240Z|n1|etcd",
                "up");
  assert_entry ("<30>1 - - etcd - - - up", "none||etcd", "up");
  assert_entry ("{\"__REALTIME_TIMESTAMP\":\"1797488502240000\",\"_HOSTNAME\":\"n1\",\"SYSLOG_IDENTIFIER\":\"e"
                "tcd\",\"MESSAGE\":\"up\"}",
                "2026-12-17 06:21:42.240000Z|n1|etcd", "up");
}

static void
test_containers (void)
{
  assert_entry ("2026-12-17T06:21:42.240Z stderr F I1217 06:21:42.240000 1 a.go:1] up", "2026-12-17 06:21:42.240000Z||",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("2026-12-17T06:21:42.240Z I1217 06:21:42.240000 1 a.go:1] up", "2026-12-17 06:21:42.240000Z||",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("n1-1  | I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000|n1-1|",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("[pod/etcd-0/etcd] I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000|etcd-0|",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("etcd-0 etcd I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000|etcd-0|",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("kube-system etcd-0 etcd I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000|etcd-0|",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("2026-12-17T06:21:42.240Z {host=\"h\", pod=\"etcd-0\"}  up", "2026-12-17 06:21:42.240Z|etcd-0|", "up");
  assert_entry ("{\"log\": \"I1217 06:21:42.240000 1 a.go:1] up\\n\", \"stream\": \"stderr\","
                " \"time\": \"2026-12-17T06:21:42.240Z\"}",
                "2026-12-17 06:21:42.240000Z||", "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("{\"date\": 1797488502.24, \"log\": \"up\", \"kubernetes\": {\"host\": "
                "\"h\", \"pod_name\": \"etcd-0\"}}",
                "2026-12-17 06:21:42.240Z|etcd-0|", "up");
  assert_entry ("{\"msg\":\"up\",\"kubernetes\":{\"pod_name\":\"etcd-0\"}}", "none|etcd-0|", "up pod_name=etcd-0");
}

static void
test_quotes_and_nesting (void)
{
  assert_entry ("logs/n1.log:123:I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000|logs/n1.log|",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("n1.log-123-I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000|n1.log|",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("123:I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000||",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("n1.log:12:up", "none|n1.log|", "up");
  assert_entry ("n1.log:06:21:42 up", "06:21:42|n1.log|", "06:21:42 up");
  assert_entry ("> > I1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000||",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("> a.log:1:Dec 17 06:21:42 h docker[3]: n1-1 | 2026-12-17T06:21:42.240Z "
                "{\"msg\":\"up\"}",
                "2026-12-17 06:21:42.240Z|n1-1|docker", "up");
  assert_entry ("{\"log\": \"{\\\"ts\\\": \\\"2026-12-17T06:21:42.240Z\\\", \\\"msg\\\": "
                "\\\"up\\\"}\\n\", \"time\": \"2026-12-17T06:21:43Z\"}",
                "2026-12-17 06:21:42.240Z||", "up");
}

/* Here the origin is the list of words that may be a name. */
static void
test_unknown_prefixes (void)
{
  assert_entry ("some unknown prefix {\"level\":\"info\",\"ts\":\"2026-12-17T06:21:42.240Z\",\"msg\":\"up\"}",
                "2026-12-17 06:21:42.240Z|some unknown prefix|", "up");
  assert_entry ("srv-1 2026/12/17 06:21:42 [INFO] up", "2026-12-17 06:21:42|srv-1|", "2026/12/17 06:21:42 [INFO] up");
  assert_entry ("192.0.2.7: [2026-12-17 06:21:42,240] INFO up", "2026-12-17 06:21:42.240|192.0.2.7|",
                "[2026-12-17 06:21:42,240] INFO up");
  assert_entry ("[s1] 1:X 17 Dec 2026 06:21:42.240 # up", "2026-12-17 06:21:42.240|s1|",
                "1:X 17 Dec 2026 06:21:42.240 # up");
  assert_entry ("7\tstderr\t3f9a0c1d2b4e\tI1217 06:21:42.240000 1 a.go:1] up", "12-17 06:21:42.240000||",
                "I1217 06:21:42.240000 1 a.go:1] up");
  assert_entry ("and then we saw this in the log of the first one:Dec 17 06:21:42 n1 etcd[8]: up",
                "12-17 06:21:42|n1|etcd", "up");
  assert_entry ("- `2026-12-17 06:21:42,240 INFO: up`", "2026-12-17 06:21:42.240||",
                "2026-12-17 06:21:42,240 INFO: up");
  assert_entry ("2026-12-17 @ 06:21:42.240\tup", "2026-12-17 06:21:42.240||", "up");
  assert_entry ("Dec 17, 2026 @ 06:21:42.240\tdb-1\tit is up", "2026-12-17 06:21:42.240|db-1|", "it is up");
  assert_entry ("December 17th 2026, 06:21:43.000 db-1 2026-12-17 06:21:42,240 INFO: up",
                "2026-12-17 06:21:42.240|db-1|", "2026-12-17 06:21:42,240 INFO: up");
  assert_entry ("| 17.12.2026 06:21:42 | db-1 | it is up |", "2026-12-17 06:21:42|db-1|", "it is up");
  assert_entry ("12/11/26 6:21:42.240 PM\tup", "18:21:42.240||", "up");
  assert_entry ("12/17/2026 06:21:43 AM s1 1:X 17 Dec 2026 06:21:42.240 # up", "2026-12-17 06:21:42.240|s1|",
                "1:X 17 Dec 2026 06:21:42.240 # up");
  assert_entry ("2026-12-17 06:21:42 [WARN] late 2031-01-01T00:00:00Z error=none", "2026-12-17 06:21:42||", NULL);
  assert_entry ("17-Dec-2026 06:21:42.240 INFO up", "2026-12-17 06:21:42.240||", NULL);
  assert_entry ("2026-12-17T06:21:42.240Z\tINFO\tsetup\tup", "2026-12-17 06:21:42.240Z||", NULL);
  assert_entry ("renewed holder=a expiry=2031-01-01T00:00:00Z again", "none||", NULL);
  assert_entry ("Dec 17 06:21:42 n1 etcd[8]: deadline 2031-01-01 00:00:00 passed", "12-17 06:21:42|n1|etcd",
                "deadline 2031-01-01 00:00:00 passed");
}

static void
test_json (void)
{
  assert_entry ("{\"level\":\"info\",\"ts\":\"2026-12-17T06:21:42.240Z\",\"caller\":\"a.go:1\","
                "\"msg\":\"up\",\"n\":-3,\"a\":{\"b\":true,\"id\":1,\"message\":\"x\"},"
                "\"z\":null}",
                "2026-12-17 06:21:42.240Z||", "up n=-3 b=true");
  assert_entry ("{\"t\":{\"$date\":\"2026-12-17T02:21:42.240-04:00\"},\"s\":\"I\",\"c\":\"REPL\","
                "\"id\":21358,\"ctx\":\"c\",\"msg\":\"up\"}",
                "2026-12-17 06:21:42.240Z||", "21358 up");
  assert_entry ("{\"msg\":\"up\",\"f\":1.5e3,\"l\":[\"a\",2,[3]],\"e\":[],\"o\":[{\"x\":1},"
                "{\"x\":2}]}",
                "none||", "up f=1.5e3 l=a,2,3 x=1 x=2");
  assert_entry ("{\"@level\":\"info\",\"@message\":\"up\",\"@timestamp\":\"2026-12-17T06:21:42.240Z\","
                "\"term\":2}",
                "2026-12-17 06:21:42.240Z||", "up @level=info term=2");
  assert_entry ("{\"ts\":1797488502240.5,\"msg\":\"up\",\"v\":0}", "2026-12-17 06:21:42.2405Z||", "up v=0");
  assert_entry ("{\"msg\":\"a\\\"\\\\\\u00e9\\ud83d\\ude00\\ud83d\\u0000\"}", "none||", "a\"\\é😀��");
  assert_entry ("{\"ts\":\"2026-12-17T06:21:42.240Z\",\"msg\":\"2031-01-01 00:00:00 is "
                "the deadline\"}",
                "2026-12-17 06:21:42.240Z||", "2031-01-01 00:00:00 is the deadline");
  assert_entry ("2026-12-17T06:21:42.240Z\tinfo\tup\t{\"term\": 2}", "2026-12-17 06:21:42.240Z||",
                "2026-12-17T06:21:42.240Z\tinfo\tup term=2");
}

static void
test_damaged (void)
{
  assert_entry ("{\"ts\":\"2026-12-17T06:21:42.240Z\",\"msg\":\"up\",\"a\":1,\"term\":1", "2026-12-17 06:21:42.240Z||",
                "up a=1");
  assert_entry ("{\"ts\":\"2026-12-17T06:21:42.240Z\",\"msg\":\"u", "2026-12-17 06:21:42.240Z||", NULL);
  assert_entry ("{\"level\":\"info\",\"ts\":\"20{\"ts\":\"2026-12-17T06:21:42.240Z\",\"msg\":\"up\"}",
                "2026-12-17 06:21:42.240Z||", "up");
  assert_entry ("up \377", "none||", "up �");
  assert_entry ("", "none||", NULL);
}

static void
test_deep_json (void)
{
  g_autofree char *brackets = g_strnfill (500000, '[');
  g_autofree char *line = g_strconcat ("{\"a\":", brackets, NULL);

  assert_entry (line, "none||", NULL);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-entry/own-timestamps", test_own_timestamps);
  g_test_add_func ("/log-entry/no-false-prefixes", test_no_false_prefixes);
  g_test_add_func ("/log-entry/journal-and-syslog", test_journal_and_syslog);
  g_test_add_func ("/log-entry/containers", test_containers);
  g_test_add_func ("/log-entry/quotes-and-nesting", test_quotes_and_nesting);
  g_test_add_func ("/log-entry/unknown-prefixes", test_unknown_prefixes);
  g_test_add_func ("/log-entry/json", test_json);
  g_test_add_func ("/log-entry/damaged", test_damaged);
  g_test_add_func ("/log-entry/deep-json", test_deep_json);
  return g_test_run ();
}
