/* SPDX-License-Identifier: GPL-3.0-or-later */

/* tests/grading/test-encodings.py covers the usual files. These are the edges. */

#include "base/encoding.h"
#include "base/error.h"

#include <string.h>

#define BYTES(literal) literal, sizeof (literal) - 1

static void
assert_bad_line (const char *data, gsize length, guint line)
{
  ElectorDecoding decoding = { .is_python = TRUE };
  g_autoptr (GError) error = NULL;

  g_assert_null (elector_decode_text (&decoding, data, length, &error));
  g_assert_error (error, ELECTOR_ERROR, ELECTOR_ERROR_SYNTAX);
  g_assert_cmpuint (decoding.bad_line, ==, line);
}

static void
test_bad_lines (void)
{
  assert_bad_line (BYTES ("a\r\nb\rc\n\xff"), 4);
  assert_bad_line (BYTES ("# coding: cp1252\n\xe4\n\x81"), 3);
  assert_bad_line (BYTES ("# coding: cp1252\n\0"), 2);
  assert_bad_line (BYTES ("\xff\xfe\n\0\n\0x"), 3);
  assert_bad_line (BYTES ("\xff\xfe\n\0\0\xdcx\0"), 2);
}

static void
test_empty_files (void)
{
  g_autofree char *empty = elector_decode_text (&(ElectorDecoding) { .is_python = TRUE }, NULL, 0, NULL);
  g_autofree char *only_mark = elector_decode_text (&(ElectorDecoding) { 0 }, BYTES ("\xff\xfe"), NULL);

  g_assert_cmpstr (empty, ==, "");
  g_assert_cmpstr (only_mark, ==, "");
}

static void
test_saving_a_program (void)
{
  static const char source[] = "# coding: cp1251\nWORD = 'да'\n";
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = elector_encode_python (source, "a.py", NULL);
  g_autofree char *stored = elector_decode_text (&(ElectorDecoding) { 0 }, BYTES (source), NULL);
  static const char expected[] = "# coding: cp1251\nWORD = '\xe4\xe0'\n";

  g_assert_cmpmem (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes), expected, strlen (expected));
  g_assert_cmpstr (stored, ==, source);
  g_assert_null (elector_encode_python ("# coding: cp1251\n\n# Größe\n", "a.py", &error));
  g_assert_true (g_str_has_prefix (error->message, "a.py:3: "));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/encoding/bad-lines", test_bad_lines);
  g_test_add_func ("/encoding/empty-files", test_empty_files);
  g_test_add_func ("/encoding/saving-a-program", test_saving_a_program);
  return g_test_run ();
}
