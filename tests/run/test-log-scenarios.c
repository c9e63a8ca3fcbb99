/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The bundled scenarios about Raft's log show what their descriptions say. The expected logs are those of Figures 7 and
 * 8 of the Raft paper. */

#include "log-fixture.h"
#include "run/elector-library.h"
#include "run/elector-run.h"

#define INCOMPLETE ELECTOR_PROPERTY_BIT (LEADER_COMPLETENESS)
#define LOST_WRITE ELECTOR_PROPERTY_BIT (WRITES)
#define REPAIRED "11144556668"

/* The state of a run at one time. A list ends with a stage without logs. */
typedef struct
{
  guint milliseconds;
  const char *logs;
  ElectorNodeId leader;
  guint32 term;   /* of the leader */
  guint32 commit; /* its commit index */
  guint32 violated;
} Stage;

static void
assert_stage (const ElectorState *state, const Stage *stage)
{
  g_autofree char *logs = log_fixture_format (state);
  ElectorNodeId leader = ELECTOR_NO_NODE;

  g_assert_cmpstr (logs, ==, stage->logs);
  g_assert_cmpuint (elector_state_find_leaders (state, &leader, 1), <=, 1);
  g_assert_cmpuint (leader, ==, stage->leader);
  g_assert_cmphex (state->safety.violated, ==, stage->violated);
  if (leader == ELECTOR_NO_NODE)
    return;
  g_assert_cmpuint (state->safety.nodes[leader - 1].status.term, ==, stage->term);
  g_assert_cmpuint (state->safety.nodes[leader - 1].commit, ==, stage->commit);
}

/* Runs a scenario, with a rule switched on or off unless rule is NULL. */
static void
assert_stages (const char *id, const char *rule, gboolean on, const Stage *stages)
{
  g_autoptr (ElectorScenario) bundled = elector_library_load (id, NULL);
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;

  g_assert_nonnull (bundled);
  elector_scenario_parts_copy (&parts, bundled);
  if (rule != NULL)
    g_assert_true (elector_scenario_parts_set_rule (&parts, rule, on, NULL));
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  for (const Stage *stage = stages; stage->logs != NULL; stage++)
    {
      g_test_message ("%s at %u ms", id, stage->milliseconds);
      elector_run_advance (run, stage->milliseconds * ELECTOR_MSEC);
      assert_stage (elector_trace_get_end (elector_run_get_trace (run)), stage);
    }
  g_assert_cmpint (elector_run_get_time (run), ==, elector_scenario_get_until (scenario));
}

static void
test_figure_7 (void)
{
  static const Stage stages[] = {
    { 100, "1114455666|111445566|1114|11144556666|111445566677|1114444|11122233333", ELECTOR_NO_NODE, 0, 0, 0 },
    { 400, REPAIRED "|111445566|1114|11144556666|111445566677|1114444|11122233333", 1, 8, 0, 0 },
    { 3000, REPAIRED "|" REPAIRED "|" REPAIRED "|" REPAIRED "|" REPAIRED "|" REPAIRED "|" REPAIRED, 1, 8, 11, 0 },
    { 0 },
  };

  assert_stages ("figure-7", NULL, FALSE, stages);
}

static void
test_figure_8 (void)
{
  static const Stage stages[] = {
    { 900, "12|12|1|1|1", 1, 2, 0, 0 },          /* (a) */
    { 1900, "12|12|1|1|13", 5, 3, 0, 0 },        /* (b) */
    { 3600, "124|124|12|1|13", 1, 4, 0, 0 },     /* (c) */
    { 4800, "124|13|13|13|135", 5, 5, 0, 0 },    /* (d) */
    { 7000, "135|135|135|135|135", 5, 5, 3, 0 }, /* all repaired */
    { 0 },
  };

  assert_stages ("figure-8", NULL, FALSE, stages);
}

static void
test_figure_8_bug (void)
{
  static const Stage stages[] = {
    { 3600, "124|124|12|1|13", 1, 4, 2, 0 },
    { 4499, "124|124|12|1|13", ELECTOR_NO_NODE, 0, 0, 0 },
    { 4500, "124|124|12|1|135", 5, 5, 0, INCOMPLETE },
    { 7000, "135|135|135|135|135", 5, 5, 3, INCOMPLETE },
    { 0 },
  };

  assert_stages ("figure-8", "commits-old-terms", TRUE, stages);
}

static void
test_figure_8e (void)
{
  static const Stage stages[] = {
    { 900, "12|12|1|1|1", 1, 2, 0, 0 },                     /* (a) */
    { 1900, "12|12|1|1|13", 5, 3, 0, 0 },                   /* (b) */
    { 3600, "124|124|12|1|13", 1, 4, 0, 0 },                /* (c) */
    { 4100, "124|124|124|1|13", 1, 4, 3, 0 },               /* (e) */
    { 5300, "124|124|124|1|13", ELECTOR_NO_NODE, 0, 0, 0 }, /* node 5 has lost */
    { 7000, "124|1246|1246|1246|1246", 3, 6, 4, 0 },
    { 0 },
  };

  assert_stages ("figure-8e", NULL, FALSE, stages);
}

static void
test_lost_commit (void)
{
  static const Stage with_bug[] = {
    { 1500, "111|111|111|11|11", 1, 1, 3, 0 },
    { 3500, "111|112|112|112|112", 5, 2, 3, INCOMPLETE | LOST_WRITE },
    { 0 },
  };
  static const Stage without_bug[] = {
    { 3500, "111|111|111|11|11", ELECTOR_NO_NODE, 0, 0, 0 },
    { 0 },
  };

  assert_stages ("lost-commit", NULL, FALSE, with_bug);
  assert_stages ("lost-commit", "ignores-log", FALSE, without_bug);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-scenarios/figure-7", test_figure_7);
  g_test_add_func ("/log-scenarios/figure-8", test_figure_8);
  g_test_add_func ("/log-scenarios/figure-8-bug", test_figure_8_bug);
  g_test_add_func ("/log-scenarios/figure-8e", test_figure_8e);
  g_test_add_func ("/log-scenarios/lost-commit", test_lost_commit);
  return g_test_run ();
}
