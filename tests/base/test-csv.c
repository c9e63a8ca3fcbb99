/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/csv.h"

static void
test_fields (void)
{
  static const char *const cases[][2] = {
    { "", "" },
    { "node 1", "node 1" },
    { "a,\"b\"\nc", "\"a,\"\"b\"\"\nc\"" },
    { "=1+1", "'=1+1" },
    { " =1+1", "' =1+1" },
    { "+A1", "'+A1" },
    { "-1+1", "'-1+1" },
    { "-inf", "'-inf" },
    { "-", "'-" },
    { "@SUM(1,2)", "\"'@SUM(1,2)\"" },
    { "-12", "-12" },
    { "-0.500", "-0.500" },
    { "\x1b[31m\r", "\\x1b[31m\\x0d" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      elector_csv_append_field (text, cases[i][0]);
      g_assert_cmpstr (text->str, ==, cases[i][1]);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/csv/fields", test_fields);
  return g_test_run ();
}
