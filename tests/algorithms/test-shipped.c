/* SPDX-License-Identifier: GPL-3.0-or-later */

/* How the algorithms in data/algorithms appear in the registry. */

#include "protocols/registry.h"
#include "run/elector-run.h"
#include "run/equal-timers.h"
#include "script/script.h"
#include "script/shipped/shipped.h"

#include <string.h>
#include <sys/wait.h>

#define LINE_LENGTH_MAX 52

static const char *const ids[] = { "ring-list", "hirschberg-sinclair", "zookeeper", "no-leader" };

/* The first so many of the ids elect a leader. */
#define N_ELECTIONS 3

static void
test_register (void)
{
  guint n_built_in = elector_registry_get_n_protocols ();

  elector_shipped_register ();
  elector_shipped_register ();
  g_assert_cmpuint (elector_registry_get_n_protocols (), ==, n_built_in + G_N_ELEMENTS (ids));
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    g_assert_cmpstr (elector_registry_get_protocol (n_built_in + i)->id, ==, ids[i]);

  /* There is no child process. */
  g_assert_cmpint (waitpid (-1, NULL, WNOHANG), ==, -1);
}

static void
test_short_lines (void)
{
  elector_shipped_register ();
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      g_auto (GStrv) lines = g_strsplit (elector_registry_find_protocol (ids[i])->source, "\n", -1);

      g_assert_cmpuint (g_strv_length (lines), >, 1);
      for (guint line = 0; lines[line] != NULL; line++)
        g_assert_cmpint (g_utf8_strlen (lines[line], -1), <=, LINE_LENGTH_MAX);
    }
}

/* The editor and "Try without this line" load the source as a program of the user's. */
static void
test_copy_keeps_guarantees (void)
{
  elector_shipped_register ();
  for (guint i = 0; i < N_ELECTIONS; i++)
    {
      const ElectorProtocol *shipped = elector_registry_find_protocol (ids[i]);
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorScript) script = elector_script_new_python ("copy.py", shipped->source, NULL, &error);
      ElectorConfig original;
      ElectorConfig copy;

      g_assert_no_error (error);
      elector_config_init (&original, shipped, 5);
      elector_config_init (&copy, elector_script_get_protocol (script), 5);
      g_assert_cmpint (elector_config_get_settle_time (&copy), ==, elector_config_get_settle_time (&original));
      g_assert_cmpint (elector_config_get_delay_bound (&copy), ==, 99 * ELECTOR_MSEC);
      for (guint property = 0; property < ELECTOR_N_PROPERTIES; property++)
        g_assert_cmpstr (copy.protocol->promises[property].text, ==, shipped->promises[property].text);
    }
}

/* Showdown gives all algorithms Raft's heartbeat and timeout, on the default network. */
static void
test_equal_timers (void)
{
  g_autoptr (ElectorScenario) raft = elector_scenario_new_standard (elector_registry_find_protocol ("raft"), 5, 1);

  elector_shipped_register ();
  for (guint i = 0; i < N_ELECTIONS; i++)
    {
      g_autoptr (ElectorScenario) scenario =
          elector_scenario_new_with_equal_timers (raft, elector_registry_find_protocol (ids[i]));
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      const ElectorState *end = NULL;

      g_assert_cmpint (elector_config_get_delay_bound (elector_scenario_get_config (scenario)), >=,
                       elector_scenario_get_network (scenario)->delay.high);
      elector_run_advance (run, 10 * ELECTOR_SEC);
      g_assert_no_error (elector_run_get_error (run));
      end = elector_trace_get_end (elector_run_get_trace (run));
      g_assert_cmpuint (elector_state_find_agreed (end), ==, 5);
      g_assert_cmpuint (end->leader_changes, ==, 1);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/shipped/register", test_register);
  g_test_add_func ("/shipped/short-lines", test_short_lines);
  g_test_add_func ("/shipped/copy-keeps-guarantees", test_copy_keeps_guarantees);
  g_test_add_func ("/shipped/equal-timers", test_equal_timers);
  return g_test_run ();
}
