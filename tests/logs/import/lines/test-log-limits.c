/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lines-fixture.h"

#include "base/error.h"
#include "logs/import/lines/log-limits.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

static void
assert_refused (const Reading *reading, const char *limit)
{
  g_assert_error (reading->error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE);
  assert_contains (reading->error->message, limit);
}

static GString *
repeat (GString *data, guint count)
{
  gsize length = data->len;

  for (guint i = 1; i < count; i++)
    g_string_append_len (data, data->str, (gssize) length);
  return data;
}

static void
test_line_length (void)
{
  g_autofree char *longest = g_strnfill (ELECTOR_LOG_MAX_LINE_LENGTH, 'x');
  g_autofree char *text = g_strconcat (longest, "\n", longest, "x\nlast", NULL);
  g_autofree char *expected = g_strconcat ("1:", longest, "\n3:last\n", NULL);
  g_autoptr (Reading) reading = read_text (text);

  g_assert_true (strcmp (reading->records->str, expected) == 0);
  assert_contains (reading->notes->str, "in:2: skipped a line that is longer than the limit of 1.0");
}

static void
test_long_json_streams (void)
{
  static const char *const starts[] = { "[", "", "cut\"}", "[pod/a/b] " };
  g_autofree char *filler = g_strnfill (ELECTOR_LOG_MAX_LINE_LENGTH, 'x');

  for (gsize i = 0; i < G_N_ELEMENTS (starts); i++)
    {
      g_autoptr (GString) data = repeat (g_string_new ("{\"msg\":\"a\"},"), 3);

      g_string_prepend (data, starts[i]);
      g_string_append_printf (data, "{\"msg\":\"%s\"},{\"msg\":\"b\"}\nlast", filler);

      g_autoptr (Reading) reading = read_data (data);

      assert_contains (reading->records->str, "1:a\n1:a\n1:a\n1:b\n2:last\n");
      assert_contains (reading->notes->str, "in:1: skipped a line");
    }
}

static void
test_nesting (void)
{
  GString *data = g_string_new ("a\n");

  for (int i = 0; i < ELECTOR_LOG_MAX_NESTING; i++)
    data = compress_data (data, ARCHIVE_FILTER_ZSTD);

  g_autoptr (Reading) deepest = read_data (data);
  g_autoptr (GString) too_deep = compress_data (data, ARCHIVE_FILTER_ZSTD);
  g_autoptr (Reading) refused = read_data (too_deep);

  g_assert_cmpstr (deepest->records->str, ==, "1:a\n");
  assert_refused (refused, "limit of 8 nested layers");
}

static void
test_expansion (void)
{
  g_autofree char *zeros = g_malloc0 (1 << 22);
  GString *frame = compress_data (g_string_new_len (zeros, 1 << 22), ARCHIVE_FILTER_ZSTD);
  g_autoptr (GString) data = compress_data (repeat (frame, 1000), ARCHIVE_FILTER_GZIP);
  g_autoptr (Reading) reading = read_data (data);

  assert_refused (reading, "expansion limit of 700 times");
}

static void
test_total_size (void)
{
  g_autofree char *path = NULL;
  int fd = g_file_open_tmp (NULL, &path, NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  g_assert_no_errno (ftruncate (fd, ELECTOR_LOG_MAX_TOTAL_SIZE + 1));

  g_autoptr (Reading) reading = read_inputs (&(ElectorLogInput) { .name = "sparse", .file = file }, 1, NULL);

  close (fd);
  g_unlink (path);
  assert_refused (reading, "size limit of 64.0");
}

/* Returns a tar archive that holds the same one-block file count times. */
static GString *
make_tar (const char *text, guint count)
{
  GString *tar = archive_data (ARCHIVE_FORMAT_TAR_USTAR, "f", g_string_new (text), NULL);

  return repeat (g_string_truncate (tar, *text != '\0' ? 1024 : 512), count);
}

static void
test_files (void)
{
  GString *frame = compress_data (make_tar ("", 1000), ARCHIVE_FILTER_ZSTD);
  g_autoptr (GString) data = repeat (frame, ELECTOR_LOG_MAX_FILES / 1000);
  g_autoptr (Reading) reading = read_data (data);

  assert_refused (reading, "limit of 100000 files");
}

static void
test_notes (void)
{
  g_autoptr (GString) data = make_tar ("\1\2\3", ELECTOR_LOG_MAX_NOTES + 7);
  g_autoptr (Reading) reading = read_data (data);

  g_assert_no_error (reading->error);
  assert_contains (reading->notes->str, "text file\n7 more files");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-limits/line-length", test_line_length);
  g_test_add_func ("/log-limits/long-json-streams", test_long_json_streams);
  g_test_add_func ("/log-limits/nesting", test_nesting);
  g_test_add_func ("/log-limits/expansion", test_expansion);
  g_test_add_func ("/log-limits/total-size", test_total_size);
  g_test_add_func ("/log-limits/files", test_files);
  g_test_add_func ("/log-limits/notes", test_notes);
  return g_test_run ();
}
