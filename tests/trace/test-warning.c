/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The cause that a warning names must be the one in the run, and "always" must be true. */

#include "run-fixture.h"

#include "run/elector-library.h"
#include "script/shipped/shipped.h"
#include "trace/warning.h"

#include <string.h>

#define N_SEEDS 20

/* Returns the last warning about a property in a run, or NULL. */
static char *
format_last (const char *text, ElectorProperty property)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);

  elector_run_advance (run, 15 * ELECTOR_SEC);
  for (guint i = elector_trace_get_length (trace); i-- > 0;)
    {
      char *warning =
          elector_trace_get_record (trace, i)->detail == property ? elector_warning_format (trace, i) : NULL;

      if (warning != NULL)
        return warning;
    }
  return NULL;
}

static void
test_causes (void)
{
  static const struct
  {
    const char *scenario;
    ElectorProperty property;
    const char *pattern;
  } cases[] = {
    { "[faults]\n1=1s crash 5\n2=5s recover 5\n", ELECTOR_PROPERTY_STABILITY,
      "Node 5 recovered and took over from a healthy leader. Bully always does this." },
    /* The last fault before the violation is not its cause. */
    { "[faults]\n1=1s crash 5\n2=5s recover 5\n3=5001ms crash 1\n", ELECTOR_PROPERTY_STABILITY,
      "Node 5 recovered and took over*" },
    { "[faults]\n1=1s partition 1,2|3,4,5\n2=1100ms crash 3\n", ELECTOR_PROPERTY_SINGLE_LEADER,
      "The network was partitioned, and then node 2 became leader while node 5 still led. The algorithm allows this." },
    /* What the algorithm lacks is the cause, whichever fault came last. */
    { "[run]\nalgorithm=ring\n[faults]\n1=3s crash 2\n2=3s crash 5\n", ELECTOR_PROPERTY_AVAILABILITY,
      "The ring is broken at nodes 2 and 5, so no election can finish. A connected majority had no leader for at least * s." },
    { "[run]\nalgorithm=raft\n[faults]\n1=2s crash 5\n2=2s crash 4\n3=2s crash 1\n", ELECTOR_PROPERTY_AGREEMENT,
      "Only 2 of 5 nodes are up, and a leader needs 3 votes. The nodes did not agree on a leader for at least * s." },
    /* The heartbeats of node 5 go back to its recovery, but it is the healing that lets them through. */
    { "[faults]\n1=1s crash 5\n2=2s partition 1,2,3,4|5\n3=3s recover 5\n4=9s heal\n", ELECTOR_PROPERTY_STABILITY,
      "The network healed, and then node 5 took over from a healthy leader." },
    { "[faults]\n1=1s pause 5\n2=5s resume 5\n", ELECTOR_PROPERTY_STABILITY,
      "Node 5 resumed after a pause and took over from a healthy leader." },
    { "[faults]\n1=1s pause 5\n2=5s resume 5\n", ELECTOR_PROPERTY_SINGLE_LEADER,
      "Node 5 resumed after a pause and kept leading although node 4 also led. The algorithm allows this." },
    { "[run]\nalgorithm=raft\n[faults]\n1=3s pause 5\n2=7s resume 5\n", ELECTOR_PROPERTY_SINGLE_LEADER,
      "Node 5 resumed after a pause and stepped down immediately, leaving node ? as the leader. *" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *warning = format_last (cases[i].scenario, cases[i].property);

      if (warning == NULL || !g_pattern_match_simple (cases[i].pattern, warning))
        g_error ("case %u: %s", i, warning);
    }
}

/* With this option, a node that recovers may or may not take over. */
static void
test_not_always (void)
{
  g_autofree char *warning = format_last ("[rules]\nrecovered-does-not-bully=true\n[faults]\n1=1s crash 5\n"
                                          "2=4s partition 1,2,3,4|5\n3=5s recover 5\n",
                                          ELECTOR_PROPERTY_SINGLE_LEADER);

  g_assert_true (g_str_has_prefix (warning, "Node 5 recovered and became leader"));
  g_assert_null (strstr (warning, "always"));
}

/* Appends the warnings of a run's summary. Each violation must have one. */
static void
append_warnings (GString *text, ElectorScenario *scenario)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);

  elector_run_advance (run, MIN (elector_scenario_get_until (scenario), 20 * ELECTOR_SEC));
  for (ElectorProperty property = 0; property < ELECTOR_N_PROPERTIES; property++)
    {
      ElectorFinding finding = elector_state_get_worst (elector_trace_get_end (trace), property);
      g_autofree char *warning =
          elector_warning_format (trace, elector_warning_find (trace, property, &finding, G_MAXUINT));

      g_assert_true ((warning != NULL) == (finding.verdict >= ELECTOR_VERDICT_BROKEN));
      if (warning != NULL && elector_state_judges (elector_trace_get_end (trace), property))
        g_string_append_printf (text, "  %s: %s\n", elector_property_to_id (property), warning);
    }
}

static void
test_scenarios (void)
{
  g_auto (GStrv) ids = elector_library_list ();
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);

      g_string_append_printf (text, "%s\n", ids[i]);
      append_warnings (text, scenario);
    }
  run_fixture_assert_golden ("warnings.txt", text->str);
}

static void
test_random (void)
{
  static const char *const algorithms[] = { "bully", "ring", "raft", "kraft", "lease" };
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < N_SEEDS * G_N_ELEMENTS (algorithms); i++)
    {
      g_autoptr (ElectorScenario) scenario =
          run_fixture_make_random_of (algorithms[i % G_N_ELEMENTS (algorithms)], i + 1, 5, 20 * ELECTOR_SEC);

      append_warnings (text, scenario);
    }
  g_test_message ("%s", text->str);
  g_assert_cmpuint (text->len, >, 0);
  g_assert_null (strstr (text->str, "ode 0"));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/warning/causes", test_causes);
  g_test_add_func ("/warning/not-always", test_not_always);
  g_test_add_func ("/warning/scenarios", test_scenarios);
  g_test_add_func ("/warning/random", test_random);
  return g_test_run ();
}
