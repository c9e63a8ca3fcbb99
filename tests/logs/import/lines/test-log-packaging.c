/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Property: no lossless packaging changes the entries of a log, and every record quotes its own line verbatim. */

#include "lines-fixture.h"

#include <string.h>

#define N_SEEDS 240

typedef enum
{
  LAYOUT_PLAIN,
  LAYOUT_COLORED,
  LAYOUT_JOURNAL,
  LAYOUT_COMPOSE,
  LAYOUT_CRI,
  LAYOUT_DOCKER,
  LAYOUT_CSV,
  LAYOUT_LOKI,
  LAYOUT_GLUED, /* these last ones need JSON records */
  LAYOUT_ARRAY,
  LAYOUT_PRETTY,
  N_LAYOUTS,
} Layout;

static void
append_replaced (GString *output, const char *text, const char *quote, const char *backslash)
{
  for (; *text != '\0'; text++)
    if (*text == '"' || *text == '\\')
      g_string_append (output, *text == '"' ? quote : backslash);
    else
      g_string_append_c (output, *text);
}

static void
append_json_string (GString *output, const char *before, const char *text, const char *after)
{
  g_string_append (output, before);
  append_replaced (output, text, "\\\"", "\\\\");
  g_string_append (output, after);
}

static char *
make_message (GRand *random)
{
  static const char *const words[] = {
    "leader", "term 7", "a,b", "\"q\"", "x\\y", "é😀", "}{", "[1]", "a;b", "|", "},"
  };
  GString *message = g_string_new ("saw");

  for (int i = g_rand_int_range (random, 1, 12); i > 0; i--)
    g_string_append_printf (message, " %s", words[g_rand_int_range (random, 0, G_N_ELEMENTS (words))]);
  return g_string_free (message, FALSE);
}

static void
append_line (GString *log, Layout layout, const char *line, const char *time, GRand *random)
{
  int cut = (int) (g_utf8_offset_to_pointer (line, g_rand_int_range (random, 1, 30)) - line);

  if (layout == LAYOUT_COLORED)
    g_string_append_printf (log, "\033[32m%.*s\033[0m%s\n", cut, line, line + cut);
  else if (layout == LAYOUT_JOURNAL)
    g_string_append_printf (log, "Dez 17 %.8s n1 etcd[812]: %s\n", time + 11, line);
  else if (layout == LAYOUT_COMPOSE)
    g_string_append_printf (log, "n1-1  | %s\n", line);
  else if (layout == LAYOUT_CRI)
    g_string_append_printf (log, "%s stderr P %.*s\n%s stderr F %s\n", time, cut, line, time, line + cut);
  else if (layout == LAYOUT_DOCKER)
    append_json_string (log, "{\"log\":\"", line, "\\n\",\"stream\":\"stderr\"}\n");
  else if (layout == LAYOUT_LOKI)
    append_json_string (log, "[\"1797488502240000000\",\"", line, "\"],");
  else if (layout == LAYOUT_CSV)
    {
      g_string_append_printf (log, "%s,\"", time);
      append_replaced (log, line, "\"\"", "\\");
      g_string_append (log, "\",n1\n");
    }
  else
    g_string_append_printf (log, "%s%s", line, layout == LAYOUT_PLAIN ? "\n" : layout == LAYOUT_GLUED ? "" : ",");
}

/* Writes a random log, and the entries that it must yield. Some logs span several of the reader's blocks. */
static GString *
make_log (GRand *random, Layout layout, GString *expected)
{
  gboolean is_json = layout >= LAYOUT_GLUED || g_rand_boolean (random);
  gboolean is_array = layout == LAYOUT_ARRAY || layout == LAYOUT_PRETTY;
  const char *gap = layout == LAYOUT_PRETTY ? "\n  " : "";
  int n_lines = g_rand_int_range (random, 1, g_rand_int_range (random, 0, 8) == 0 ? 2000 : 20);
  GString *log = g_string_new (layout == LAYOUT_CSV ? "Time,Line,pod\n" : is_array ? "[" : "");

  if (layout == LAYOUT_LOKI)
    g_string_append (log, "{\"data\":{\"result\":[{\"stream\":{},\"values\":[");
  for (int i = 0; i < n_lines; i++)
    {
      g_autofree char *time = g_strdup_printf ("2026-12-17T06:21:%02d.%03dZ", i / 1000, i % 1000);
      g_autofree char *message = make_message (random);
      g_autoptr (GString) line = g_string_new (NULL);

      g_string_append_printf (expected, "2026-12-17 %s ", time + 11);
      if (is_json)
        {
          g_string_printf (line, "{%s\"ts\":\"%s\",%s", gap, time, gap);
          append_json_string (line, "\"msg\":\"", message, "\",");
          g_string_append_printf (line, "%s\"l\":[{\"n\":%d},{\"n\":0}]%s}", gap, i, gap);
          g_string_append_printf (expected, "%s n=%d n=0\n", message, i);
        }
      else
        {
          g_string_printf (line, "%s [INFO]  raft: %s", time, message);
          g_string_append_printf (expected, "%s\n", line->str);
        }
      append_line (log, layout, line->str, time, random);
    }
  if (is_array || layout == LAYOUT_LOKI)
    g_string_append (g_string_truncate (log, log->len - 1), is_array ? "]" : "]}]}}");
  return log;
}

static GString *
pack (GString *data, GRand *random)
{
  static const char *const endings[] = { "\n", "\r\n", "\r" };
  static const char *const encodings[] = { "UTF-8", "UTF-8", "UTF-16LE", "UTF-16BE" };
  static const int filters[] = { ARCHIVE_FILTER_GZIP, ARCHIVE_FILTER_XZ, ARCHIVE_FILTER_ZSTD, ARCHIVE_FILTER_BZIP2 };
  static const int formats[] = { ARCHIVE_FORMAT_TAR_GNUTAR, ARCHIVE_FORMAT_TAR_PAX_INTERCHANGE, ARCHIVE_FORMAT_ZIP };

  g_string_replace (data, "\n", endings[g_rand_int_range (random, 0, G_N_ELEMENTS (endings))], 0);
  if (g_rand_boolean (random))
    g_string_prepend (data, "\357\273\277");
  data = encode_data (data, encodings[g_rand_int_range (random, 0, G_N_ELEMENTS (encodings))]);
  for (int i = g_rand_int_range (random, 0, 4); i > 0; i--)
    if (g_rand_boolean (random))
      data = compress_data (data, filters[g_rand_int_range (random, 0, G_N_ELEMENTS (filters))]);
    else
      data = archive_data (formats[g_rand_int_range (random, 0, G_N_ELEMENTS (formats))], "n1.log", data, NULL);
  return data;
}

static void
assert_verbatim (const char *raws, char **lines)
{
  g_auto (GStrv) records = g_strsplit (raws, "\n", -1);
  guint n_lines = g_strv_length (lines);

  for (guint i = 0; *records[i] != '\0'; i++)
    {
      char *colon = NULL;
      guint64 number = g_ascii_strtoull (records[i], &colon, 10);

      g_assert_cmpuint (number - 1, <, n_lines);
      assert_contains (lines[number - 1], colon + 1);
    }
}

static void
test_lossless (void)
{
  for (guint32 seed = 0; seed < N_SEEDS; seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      g_autoptr (GString) expected = g_string_new (NULL);
      GString *log = make_log (random, seed % N_LAYOUTS, expected);
      g_auto (GStrv) lines = g_strsplit (log->str, "\n", -1);
      g_autoptr (GString) packed = pack (log, random);
      g_autoptr (Reading) reading = read_data (packed);

      if (!g_string_equal (reading->entries, expected) || reading->notes->len > 0)
        g_test_message ("seed %u", seed);
      g_assert_no_error (reading->error);
      g_assert_cmpstr (reading->notes->str, ==, "");
      g_assert_cmpstr (reading->entries->str, ==, expected->str);
      assert_verbatim (reading->raws->str, lines);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-packaging/lossless", test_lossless);
  return g_test_run ();
}
