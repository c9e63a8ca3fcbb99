/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The command lines that Elector writes on Windows. */

#include "platform/system.h"

static void
test_program (void)
{
  const char *const arguments[] = { "/c", "", "a \"b\"", "C:\\a b\\", "100%", "a=b", NULL };
  g_autofree char *line = elector_windows_join_arguments ("C:\\My Tools\\java.exe", arguments);

  g_assert_cmpstr (line, ==, "\"C:\\My Tools\\java.exe\" /c \"\" \"a \\\"b\\\"\" \"C:\\a b\\\\\" 100% a=b");
}

static void
test_batch_file (void)
{
  const char *const arguments[] = { "-v", "", "Ada Lovelace", "R&D", "a=b;c", NULL };
  g_autofree char *line = elector_windows_join_batch_arguments ("C:\\Lab (3)\\run.bat", arguments, NULL);

  g_assert_cmpstr (line, ==,
                   "cmd.exe /d /v:off /s /c \"\"C:\\Lab (3)\\run.bat\" -v \"\" \"Ada Lovelace\" \"R&D\" \"a=b;c\"\"");
  g_assert_true (elector_windows_is_batch_file ("run.BAT") && elector_windows_is_batch_file ("gradlew.cmd"));
  g_assert_false (elector_windows_is_batch_file ("C:\\a.bat\\cmd.exe"));
}

static void
test_refused_in_batch_file (void)
{
  static const char *const words[] = { "say \"no\"", "%PATH%", "two\nlines", "two\rlines" };

  for (gsize i = 0; i < 2 * G_N_ELEMENTS (words); i++)
    {
      const char *const arguments[] = { "first", i % 2 == 0 ? words[i / 2] : NULL, NULL };
      g_autoptr (GError) error = NULL;

      g_assert_null (elector_windows_join_batch_arguments (i % 2 == 0 ? "run.bat" : words[i / 2], arguments, &error));
      g_assert_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/command-lines/program", test_program);
  g_test_add_func ("/command-lines/batch-file", test_batch_file);
  g_test_add_func ("/command-lines/refused-in-batch-file", test_refused_in_batch_file);
  return g_test_run ();
}
