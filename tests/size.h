/* SPDX-License-Identifier: GPL-3.0-or-later */

/* ELECTOR_TEST_SIZE scales sweeps and random tests: "quick", "ci" (the default) or "release". cli/size.py is the same
 * for Python. */

#pragma once

#include <glib.h>

/* A sweep takes every n-th of its cases. */
static inline guint
elector_test_get_stride (void)
{
  const char *size = g_getenv ("ELECTOR_TEST_SIZE");

  if (size == NULL || g_str_equal (size, "ci"))
    return 4;
  if (g_str_equal (size, "quick"))
    return 10;
  g_assert_cmpstr (size, ==, "release");
  return 1;
}

/* Returns how many runs to make, if a release takes n. */
static inline guint
elector_test_scale (guint n)
{
  return (n + elector_test_get_stride () - 1) / elector_test_get_stride ();
}
