/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lines-fixture.h"

/* A raws of NULL is not checked. */
static void
assert_records (const char *text, const char *records, const char *raws)
{
  g_autoptr (Reading) reading = read_text (text);

  g_assert_no_error (reading->error);
  g_assert_cmpstr (reading->notes->str, ==, "");
  g_assert_cmpstr (reading->records->str, ==, records);
  if (raws != NULL)
    g_assert_cmpstr (reading->raws->str, ==, raws);
}

static void
assert_context (const char *text, const char *entries, const char *origins)
{
  g_autoptr (Reading) reading = read_text (text);

  g_assert_cmpstr (reading->entries->str, ==, entries);
  g_assert_cmpstr (reading->origins->str, ==, origins);
}

static void
test_line_endings (void)
{
  assert_records ("", "", "");
  assert_records ("a\n\n\n\n\n\n\n\n\n\n\nb", "1:a\n12:b\n", NULL);
  assert_records ("\357\273\277a\r\nb\rc\n\n \nd", "1:a\n2:b\n3:c\n6:d\n", "1:a\n2:b\n3:c\n6:d\n");
}

static void
test_colors (void)
{
  assert_records ("\033[1;32ma\033[0m\033[K", "1:a\n", "1:\033[1;32ma\033[0m\033[K\n");
  assert_records ("#033[32ma#033[0m b3[1]", "1:a b3[1]\n", NULL);
  assert_records ("{\"log\":\"\\u001b[32ma\\u001b[0m\\n\"}", "1:a\n", NULL);
}

static void
test_glued (void)
{
  assert_records ("{\"msg\":\"a\"}{\"msg\":\"b\"} {\"msg\":\"a\"}", "1:a\n1:b\n1:a\n",
                  "1:{\"msg\":\"a\"}\n1:{\"msg\":\"b\"}\n1:{\"msg\":\"a\"}\n");
  assert_records ("t)\"}{\"msg\":\"a\"}{\"msg\":\"c", "1:t)\"}\n1:a\n1:{\"msg\":\"c\n", NULL);
  assert_records ("{\"msg\":\"a}{\\\"b\"}{\"msg\":\"b\"}", "1:a}{\"b\n1:b\n", NULL);
  assert_records ("{\"msg\":\"a\",\"l\":[{\"msg\":\"x\",\"n\":1},{\"msg\":\"y\",\"n\":2}]}", "1:a n=1 n=2\n", NULL);
  assert_records ("errors: [{\"msg\":\"a\"},{\"msg\":\"b\"}] seen",
                  "1:errors: [{\"msg\":\"a\"},{\"msg\":\"b\"}] seen\n", NULL);
  assert_records ("{\"data\":{\"values\":[1,2]},\"msg\":\"a\"}", "1:a values=1,2\n", NULL);
}

static void
test_documents (void)
{
  assert_records ("[{\"msg\":\"a\"}, {\"msg\":\"b\"}]", "1:a\n1:b\n", "1:{\"msg\":\"a\"}\n1:{\"msg\":\"b\"}\n");
  assert_records ("[{\"msg\":\"a\"},\n{\"msg\":\"b\"},\n{\"msg\":\"a\"}]", "1:a\n2:b\n3:a\n", NULL);
  assert_records ("[\"a\",\"b\"]", "1:a\n1:b\n", NULL);
  assert_records ("[\n {\n  \"n\": 1,\n  \"msg\": \"a\"\n },\n {\n  \"n\": 2\n }\n]\nc", "4:a n=1\n6: n=2\n10:c\n",
                  "4:  \"msg\": \"a\"\n6:{\n10:c\n");
  assert_records ("{\n \"attr\": {\n  \"message\": \"x\",\n"
                  "  \"result\": [1]\n },\n \"msg\": \"a\"\n"
                  "}",
                  "6:a result=1\n", NULL);
  assert_records ("{\n \"msg\": \"a\",\nplain text\n{\n \"msg\": \"b\",\n{\"msg\":\"a\"}",
                  "2:a\n3:plain text\n5:b\n6:a\n", NULL);
  assert_records ("{\"took\":1,\"hits\":{\"hits\":[{\"_id\":\"x\",\"_source\":{\"message\":\"a\"}}]}}", "1:a\n", NULL);
  assert_records ("{\n\"values\": [\n[\n\"1797488502240000000\",\n\"a\"\n]\n]\n}", "5:a\n", "5:\"a\"\n");
}

static void
test_csv (void)
{
  assert_records ("Time,Line\n1,\"a,\"\"b\"\"\"\n2,c,\"d\n3,e", "2:a,\"b\"\n3:c,\"d\n4:e\n",
                  "2:1,\"a,\"\"b\"\"\"\n3:2,c,\"d\n4:3,e\n");
  assert_records ("sep=;\nnote;message\n\"x\ny\";\"a\nb\"\n;c", "4:a\n5:b\n6:c\n", "4:y\";\"a\n5:b\"\n6:;c\n");
  assert_records ("@timestamp\t@message\n1\t{\"msg\":\"a\"}", "2:a\n", NULL);
  assert_records ("Line,x\n\"{\n \"\"n\"\": 1,\n \"\"msg\"\": \"\"a\"\"\n}\",1", "4:a n=1\n",
                  "4: \"\"msg\"\": \"\"a\"\"\n");
  assert_records ("Time,Line\n1,\"cut", "2:cut\n", NULL);
  assert_records ("a, b\nc, d", "1:a, b\n2:c, d\n", NULL);
}

static void
test_cri_parts (void)
{
  assert_records ("2026-12-17T06:21:42.240Z stdout P a \n"
                  "2026-12-17T06:21:42.240Z stderr F x\n"
                  "2026-12-17T06:21:42.240Z stdout P b\n"
                  "2026-12-17T06:21:42.240Z stdout F  c\n"
                  "2026-12-17T06:21:42.240Z stdout P cut",
                  "2:x\n1:a b c\n5:cut\n",
                  "2:2026-12-17T06:21:42.240Z stderr F x\n"
                  "1:2026-12-17T06:21:42.240Z stdout P a \n"
                  "5:2026-12-17T06:21:42.240Z stdout P cut\n");
}

static void
test_context (void)
{
  assert_context ("{\"status\":\"success\",\"data\":{\"resultType\":\"streams\",\"result\":[{\"stream\":{\"pod\""
                  ":\"p1\"},\"values\":[[\"1797488502240000000\",\"a\"]]},{\"stream\":{\"pod\":\"p2\"},"
                  "\"values\":[[\"1797488502240000000\",\"{\\\"msg\\\":\\\"b\\\"}\"]]}],"
                  "\"stats\":{\"x\":[1]}}}",
                  "2026-12-17 06:21:42.240000Z a\n2026-12-17 06:21:42.240000Z b\n", "p1\np2\n");
  assert_context ("{\"events\":[{\"logStreamName\":\"s\",\"timestamp\":1797488502240,\"message\":\"a\"}]}",
                  "2026-12-17 06:21:42.240Z a\n", "s\n");
  assert_context ("\"@timestamp\",\"kubernetes.pod.name\",message\n"
                  "\"Dec 17, 2026 @ 06:21:42.240\",p1,a",
                  "2026-12-17 06:21:42.240 a\n", "p1\n");
  assert_context ("Date,Host,Service,Content\n2026-12-17T06:21:42.240Z,h,etcd,a", "2026-12-17 06:21:42.240Z a\n",
                  "h\n");
  assert_context ("[pod/p1/c] {\"msg\":\"a\"}{\"msg\":\"b\"}", "none a\nnone b\n", "p1\np1\n");
}

static void
test_nul_runs (void)
{
  g_autofree char *zeros = g_malloc0 (200001);
  g_autoptr (GString) data = g_string_new_len (zeros, 200001);

  g_string_append (data, "first\ncut");
  g_string_append_len (data, zeros, 4096);
  g_string_append (data, "second\nthird\n");

  g_autoptr (Reading) reading = read_data (data);

  g_assert_cmpstr (reading->records->str, ==, "1:first\n2:cut\n2:second\n3:third\n");
}

static void
test_unpaired_surrogate (void)
{
  g_autoptr (GString) data = g_string_new_len ("\377\376a\0\0\330b\0c", 9);
  g_autoptr (Reading) reading = read_data (data);

  g_assert_cmpstr (reading->records->str, ==, "1:a\357\277\275b\n");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-records/line-endings", test_line_endings);
  g_test_add_func ("/log-records/colors", test_colors);
  g_test_add_func ("/log-records/glued", test_glued);
  g_test_add_func ("/log-records/documents", test_documents);
  g_test_add_func ("/log-records/csv", test_csv);
  g_test_add_func ("/log-records/cri-parts", test_cri_parts);
  g_test_add_func ("/log-records/context", test_context);
  g_test_add_func ("/log-records/nul-runs", test_nul_runs);
  g_test_add_func ("/log-records/unpaired-surrogate", test_unpaired_surrogate);
  return g_test_run ();
}
