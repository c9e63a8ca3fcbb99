/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-fixture.h"

#include "base/error.h"
#include "run/elector-run.h"

ElectorSearch
make_search (const ElectorProtocol *protocol, guint n_nodes, guint32 rules)
{
  ElectorConfig config;
  ElectorSearch search;

  elector_config_init (&config, protocol, n_nodes);
  config.rules = rules;
  elector_search_init (&search, &config);
  return search;
}

ElectorExplorer *
explore (const ElectorSearch *search, ElectorSearchProgress *progress)
{
  g_autoptr (GError) error = NULL;
  ElectorExplorer *explorer = elector_explorer_new (search, &error);

  g_assert_no_error (error);
  elector_explorer_run (explorer, NULL);
  elector_explorer_get_progress (explorer, progress);
  return explorer;
}

/* Runs the counterexample. The judge must see the same break, and only at the last step. */
void
assert_happens_again (ElectorExplorer *explorer)
{
  ElectorProperty property = elector_explorer_get_finding (explorer)->broken;
  g_autoptr (ElectorScenario) made = elector_explorer_make_scenario (explorer);
  g_autofree char *text = elector_scenario_to_data (made);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (text, -1, "NAME", &error);
  g_autoptr (ElectorRun) run = NULL;
  const ElectorState *end;
  ElectorTime until;

  g_assert_no_error (error);
  run = elector_run_new (scenario);
  until = elector_counterexample_get_last_step (scenario) + ELECTOR_EXPLORER_STEP_TIME - 1;
  elector_run_advance (run, until - 100 * ELECTOR_MSEC - 1);
  end = elector_trace_get_end (elector_run_get_trace (run));
  if (elector_explorer_get_search (explorer)->properties == 1u << property)
    g_assert_cmpuint (end->judge.worst[property].verdict, <, ELECTOR_VERDICT_BROKEN);
  elector_run_advance (run, until);
  if (property == ELECTOR_PROPERTY_AGREEMENT || property == ELECTOR_PROPERTY_AVAILABILITY)
    g_assert_cmpuint (end->judge.findings[property].verdict, !=, ELECTOR_VERDICT_HOLDS);
  else
    g_assert_cmpuint (end->judge.worst[property].verdict, >=, ELECTOR_VERDICT_BROKEN);
}

guint
assert_found (const ElectorSearch *search, ElectorProperty property, guint most_moves)
{
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (search, &progress);
  const ElectorSearchFinding *finding = elector_explorer_get_finding (explorer);
  guint n_moves = finding->moves->len;

  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_FOUND);
  g_assert_cmpuint (finding->broken, ==, property);
  g_assert_cmpuint (n_moves, <=, most_moves);
  if (finding->how != ELECTOR_BREAK_NO_WAY)
    {
      g_assert_cmpuint (progress.depth, ==, n_moves);
      g_assert_cmpuint (finding->first_move, ==, n_moves);
    }
  assert_happens_again (explorer);
  return n_moves;
}

/* Checks that the search ends with this outcome and finds nothing. Returns the number of states. */
guint64
assert_nothing_found (const ElectorSearch *search, ElectorOutcome outcome)
{
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (search, &progress);

  g_assert_cmpuint (progress.outcome, ==, outcome);
  g_assert_cmpint (progress.n_full > 0, ==, outcome == ELECTOR_OUTCOME_NO_ROOM);
  g_assert_null (elector_explorer_make_scenario (explorer));
  return progress.n_states;
}

guint64
assert_holds (const ElectorSearch *search)
{
  return assert_nothing_found (search, ELECTOR_OUTCOME_HOLDS);
}

guint64
assert_no_room (const ElectorSearch *search)
{
  return assert_nothing_found (search, ELECTOR_OUTCOME_NO_ROOM);
}

void
assert_refused (ElectorSearch search)
{
  g_autoptr (GError) error = NULL;

  g_assert_null (elector_explorer_new (&search, &error));
  g_assert_error (error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE);
}

/* That a way was found, and that a leader ceases to lead in its last step. Returns the number of steps. */
guint
assert_deposed (const ElectorSearch *search)
{
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (search, &progress);
  g_autoptr (ElectorScenario) scenario = elector_explorer_make_scenario (explorer);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorWorld *world = elector_run_get_world (run);
  ElectorTime until = elector_counterexample_get_last_step (scenario) + ELECTOR_EXPLORER_STEP_TIME - 1;
  guint leader = 0;

  elector_run_advance (run, until - ELECTOR_EXPLORER_STEP_TIME - 1);
  while (leader < search->config.n_nodes && !elector_status_leads (&world->nodes[leader].status))
    leader++;
  g_assert_cmpuint (leader, <, search->config.n_nodes);
  elector_run_advance (run, until);
  g_assert_false (elector_status_leads (&world->nodes[leader].status));
  g_assert_cmpuint (elector_trace_get_end (elector_run_get_trace (run))->judge.stability.n_deposed, >, 0);
  return elector_explorer_get_finding (explorer)->moves->len;
}
