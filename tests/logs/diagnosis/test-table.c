/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The manual page lists the observations that decide, and what they support. */

#include "logs/diagnosis/root-causes.h"

#include <string.h>

/* Returns the line that follows the description of an observation. */
static char *
format_support (const ElectorObservationRow *row)
{
  GString *text = g_string_new (NULL);
  const char *verb = row->weight == ELECTOR_WEIGHT_STATES ? "States: " : "Supports: ";

  for (ElectorRootCause i = 0; i < ELECTOR_N_ROOT_CAUSES; i++)
    if ((row->supports >> i & 1) != 0)
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : verb,
                              i == ELECTOR_ROOT_CAUSE_STATED ? "its own reason" : elector_root_cause_to_id (i));
  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

static void
test_manual (void)
{
  g_autofree char *page = NULL;
  g_auto (GStrv) lines = NULL;
  guint next = 0;

  g_assert_true (g_file_get_contents (g_getenv ("ELECTOR_MANUAL_PAGE"), &page, NULL, NULL));
  g_assert_nonnull (strstr (page, ".Sh DIAGNOSIS OBSERVATIONS"));
  lines = g_strsplit (strstr (strstr (page, ".Sh DIAGNOSIS OBSERVATIONS"), ".It "), "\n", -1);
  for (ElectorObservation i = ELECTOR_OBSERVED_NOTHING + 1; i < ELECTOR_N_OBSERVATIONS; i++)
    {
      const ElectorObservationRow *row = elector_observation_get_row (i);
      g_autofree char *item = g_strconcat (".It Cm ", row->id, NULL);
      g_autofree char *support = format_support (row);

      g_assert_cmpstr (lines[next], ==, item);
      next += 2;
      if (row->supports != 0)
        {
          g_assert_cmpstr (lines[next], ==, support);
          next++;
        }
    }
  g_assert_cmpstr (lines[next], ==, ".El");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/diagnosis/table/manual", test_manual);
  return g_test_run ();
}
