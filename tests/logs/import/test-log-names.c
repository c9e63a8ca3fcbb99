/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/log-names.h"

static void
test_order (void)
{
  static const char *const names[] = {
    "",
    "3.4",
    "3.4.0",
    "3.4.9",
    "3.4.10",
    "3.10",
    "10.0.0.2",
    "10.0.0.11",
    "99999999999999999999998",
    "99999999999999999999999",
    "B",
    "a",
    "n",
    "n.log",
    "n0",
    "n01",
    "n1",
    "n1.a",
    "n1-a",
    "n2",
    "n010",
    "n-1",
    "节点",
  };

  for (gsize i = 0; i < G_N_ELEMENTS (names); i++)
    for (gsize k = 0; k < G_N_ELEMENTS (names); k++)
      {
        int order = elector_log_name_compare (names[i], names[k]);

        if ((order > 0) != (i > k) || (order < 0) != (i < k))
          g_error ("“%s” and “%s” give %d", names[i], names[k], order);
      }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-names/order", test_order);
  return g_test_run ();
}
