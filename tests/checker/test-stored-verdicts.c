/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the stored verdicts against the simulator and its monitor, which share only the step functions with the model
 * checker. With "-m slow", each "No" gets 100 random simulations instead of a sample. */

#include "checker/verdicts.h"

#include "base/units.h"
#include "fixture.h"
#include "protocols/registry.h"
#include "run/elector-run.h"

#define N_RUNS 100
#define N_SAMPLE_RUNS 3

typedef struct
{
  ElectorSearch search;
  ElectorSearchVerdict verdict;
  ElectorProperty property;
} Cell;

typedef enum
{
  NO_VIOLATION,
  BEYOND_BOUNDS,
  WITHIN_BOUNDS,
  N_RESULTS
} Result;

/* Returns the stored verdicts: a Cell for each question, algorithm and option. */
static GArray *
list_cells (void)
{
  GArray *cells = g_array_new (FALSE, FALSE, sizeof (Cell));
  guint n_questions;
  const ElectorQuestion *questions = elector_questions_get (&n_questions);

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      for (guint k = 0; k < n_questions; k++)
        {
          if (!elector_question_fits (&questions[k], protocol))
            continue;
          for (int rule = ELECTOR_RULE_NONE; rule < (int) protocol->n_rules; rule++)
            {
              Cell cell = { .property = questions[k].property };

              elector_question_init_search (&questions[k], protocol, rule, &cell.search);
              g_assert_true (elector_verdicts_look_up (&cell.search, &cell.verdict));
              g_array_append_val (cells, cell);
            }
        }
    }
  g_assert_cmpuint (cells->len, >, 0);
  return cells;
}

static void
fail_cell (const Cell *cell, const char *problem)
{
  g_autofree char *key = elector_verdicts_make_key (&cell->search);

  g_test_message ("%s: %s", key, problem);
  g_test_fail ();
}

static gboolean
is_liveness (const Cell *cell)
{
  return cell->property == ELECTOR_PROPERTY_AGREEMENT || cell->property == ELECTOR_PROPERTY_AVAILABILITY;
}

static gboolean
has_failed_since (const ElectorState *state, ElectorProperty property, ElectorTime since)
{
  return state->judge.findings[property].verdict >= ELECTOR_VERDICT_BROKEN && state->judge.failing[property] <= since;
}

/* --- Yes --- */

static void
check_yes (const Cell *cell)
{
  g_autoptr (ElectorScenario) scenario = elector_verdicts_load_run (&cell->search, NULL);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorState *state = elector_trace_get_end (elector_run_get_trace (run));
  ElectorTime until = elector_scenario_get_until (scenario);

  elector_run_advance (run, elector_counterexample_get_last_step (scenario));
  if (!is_liveness (cell) && state->judge.findings[cell->property].verdict < ELECTOR_VERDICT_BROKEN)
    fail_cell (cell, "the monitor shows no violation at the last step");
  elector_run_advance (run, is_liveness (cell) ? until - ELECTOR_EXPLORER_FOREVER : until);
  if (elector_run_get_world (run)->is_held)
    fail_cell (cell, "the replay stays on hold");
  elector_run_advance (run, until);
  if (is_liveness (cell) && !has_failed_since (state, cell->property, until - ELECTOR_EXPLORER_FOREVER))
    fail_cell (cell, "the violation does not persist for 60 s");
}

static void
test_yes (void)
{
  g_autoptr (GArray) cells = list_cells ();
  guint n_checked = 0;

  for (guint i = 0; i < cells->len; i++)
    {
      const Cell *cell = &g_array_index (cells, Cell, i);

      if (cell->verdict.outcome != ELECTOR_OUTCOME_FOUND)
        continue;
      check_yes (cell);
      n_checked++;
    }
  g_test_message ("%u replays", n_checked);
  g_assert_cmpuint (n_checked, >, 0);
}

/* --- No --- */

static ElectorTime
draw_time (GRand *rand, ElectorTime low, ElectorTime high)
{
  return low + (ElectorTime) (g_rand_double (rand) * (double) (high - low));
}

/* Returns a cluster with the nodes and the timing of a search. */
static ElectorFixture *
make_cluster (const ElectorSearch *search, GRand *rand)
{
  ElectorTime unit = elector_config_get_delay_bound (&search->config);
  ElectorNetworkConfig network = { .delay = { 1, ELECTOR_MSEC / 10 } };
  ElectorConfig config;

  elector_search_get_node_config (search, &config);
  if (search->assumption == ELECTOR_ASSUMPTION_LOCKSTEP)
    {
      network.delay = (ElectorRange) { unit, unit };
      for (guint i = 0; i < config.protocol->n_parameters; i++)
        {
          config.parameters[i].low *= unit;
          config.parameters[i].high *= unit;
        }
    }
  else if (search->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS)
    {
      network.delay.high = draw_time (rand, unit / 10, 8 * unit);
      if (!elector_search_counts_messages (search))
        {
          network.loss = (guint) g_rand_int_range (rand, 0, ELECTOR_PER_MILLION / 3);
          network.duplicate = (guint) g_rand_int_range (rand, 0, ELECTOR_PER_MILLION / 10);
        }
    }
  return elector_fixture_new_with (&config, &network, g_rand_int (rand));
}

/* Adds a fault at a random time from earliest to latest, and returns that time. Takes text. */
static ElectorTime
add_fault (ElectorFixture *fixture, GRand *rand, ElectorRange times, char *text)
{
  g_autofree char *owned = text;
  ElectorFault fault;

  g_assert_true (elector_fault_parse (&fault, owned, &fixture->config, NULL));
  fault.time = draw_time (rand, times.low, times.high);
  g_array_append_val (fixture->faults, fault);
  return fault.time;
}

static int
compare_faults (gconstpointer one, gconstpointer other)
{
  ElectorTime difference = ((const ElectorFault *) one)->time - ((const ElectorFault *) other)->time;

  return (difference > 0) - (difference < 0);
}

static int
draw_node (const ElectorSearch *search, GRand *rand)
{
  return g_rand_int_range (rand, 1, (int) search->config.n_nodes + 1);
}

/* Schedules the faults that a search allows, at random times up to latest. */
static void
schedule_faults (ElectorFixture *fixture, const ElectorSearch *search, GRand *rand, ElectorTime latest)
{
  ElectorRange any_time = { 0, latest };
  ElectorTime last_cut = ELECTOR_NEVER;
  int n_nodes = (int) search->config.n_nodes;

  for (guint i = 0; i < search->max_crashes; i++)
    {
      int node = draw_node (search, rand);
      ElectorTime time = add_fault (fixture, rand, any_time, g_strdup_printf ("crash %d", node));

      if (search->can_recover && g_rand_int_range (rand, 0, 4) > 0)
        add_fault (fixture, rand, (ElectorRange) { time, latest }, g_strdup_printf ("recover %d", node));
    }
  for (guint i = 0; i < search->max_cuts; i++)
    {
      int from = draw_node (search, rand);
      int to = (from + g_rand_int_range (rand, 0, n_nodes - 1)) % n_nodes + 1;

      last_cut = add_fault (fixture, rand, any_time, g_strdup_printf ("cut %d>%d", from, to));
    }
  if (search->partition || !elector_search_counts_messages (search))
    last_cut = add_fault (fixture, rand, any_time, g_strdup_printf ("partition %d", draw_node (search, rand)));
  if (last_cut != ELECTOR_NEVER && (search->heal || !elector_search_counts_messages (search)))
    add_fault (fixture, rand, (ElectorRange) { last_cut, latest }, g_strdup ("heal"));
  for (guint i = 0; i < search->max_writes; i++)
    add_fault (fixture, rand, any_time, g_strdup_printf ("write %d", draw_node (search, rand)));
  g_array_sort (fixture->faults, compare_faults);
  elector_world_schedule (&fixture->world, (const ElectorFault *) (gpointer) fixture->faults->data,
                          fixture->faults->len);
}

static gboolean
is_beyond_bounds (const ElectorSearch *search, const ElectorState *state)
{
  guint last_term = elector_search_looks_ahead (search) ? elector_search_get_judged_term (search)
                                                        : elector_search_get_last_term (search);

  if (elector_search_has_terms (search) && elector_state_get_newest_term (state) > last_term)
    return TRUE;
  return elector_search_counts_messages (search) && elector_state_count_flights (state) > search->max_pending;
}

static Result
simulate (const Cell *cell, guint32 seed)
{
  const ElectorSearch *search = &cell->search;
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (ElectorFixture) fixture = make_cluster (search, rand);
  ElectorState *state = &fixture->state;
  ElectorTime settle_time = elector_config_get_settle_time (&search->config);
  ElectorTime last_fault = draw_time (rand, settle_time / 8, settle_time);
  ElectorTime until = last_fault + (is_liveness (cell) ? ELECTOR_EXPLORER_FOREVER : settle_time);
  gboolean is_beyond = FALSE;

  elector_fixture_follow (fixture);
  schedule_faults (fixture, search, rand, last_fault);
  elector_fixture_boot (fixture);
  while (elector_fixture_step (fixture, until))
    {
      elector_state_look (state);
      if (!is_liveness (cell) || state->judge.findings[cell->property].verdict == ELECTOR_VERDICT_HOLDS)
        is_beyond |= is_beyond_bounds (search, state);
      if (!is_liveness (cell) && state->judge.findings[cell->property].verdict >= ELECTOR_VERDICT_BROKEN
          && (!search->at_rest || elector_state_count_flights (state) == 0))
        return is_beyond ? BEYOND_BOUNDS : WITHIN_BOUNDS;
    }
  elector_fixture_advance_state (state, until);
  if (is_liveness (cell) && has_failed_since (state, cell->property, last_fault + settle_time))
    return is_beyond ? BEYOND_BOUNDS : WITHIN_BOUNDS;
  return NO_VIOLATION;
}

static void
test_no (void)
{
  g_autoptr (GArray) cells = list_cells ();
  guint n_runs = g_test_slow () ? N_RUNS : N_SAMPLE_RUNS;
  guint counts[N_RESULTS] = { 0 };

  for (guint i = 0; i < cells->len; i++)
    {
      const Cell *cell = &g_array_index (cells, Cell, i);

      for (guint seed = 0; seed < n_runs && cell->verdict.is_no; seed++)
        {
          Result result = simulate (cell, i * N_RUNS + seed);

          counts[result]++;
          if (result == WITHIN_BOUNDS)
            fail_cell (cell, "a simulation violates the property within the bounds");
        }
    }
  g_test_message ("%u runs without a violation, %u with one beyond the bounds, %u with one within them",
                  counts[NO_VIOLATION], counts[BEYOND_BOUNDS], counts[WITHIN_BOUNDS]);
  g_assert_cmpuint (counts[NO_VIOLATION], >, 0);
}

/* The simulations would expose a false "No": for each property, they confirm some stored "Yes". */
static void
test_simulations_find_violations (void)
{
  g_autoptr (GArray) cells = list_cells ();
  const ElectorProperty properties[] = { ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_PROPERTY_AGREEMENT,
                                         ELECTOR_PROPERTY_AVAILABILITY,  ELECTOR_PROPERTY_TERM_LEADER,
                                         ELECTOR_PROPERTY_WRITES,        ELECTOR_PROPERTY_STABILITY };
  guint found = 0;

  for (guint i = 0; i < cells->len; i++)
    {
      const Cell *cell = &g_array_index (cells, Cell, i);
      guint bit = 1u << cell->property;

      for (guint seed = 0; seed < N_RUNS && cell->verdict.outcome == ELECTOR_OUTCOME_FOUND && (found & bit) == 0;
           seed++)
        if (simulate (cell, seed) == WITHIN_BOUNDS)
          found |= bit;
    }
  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    g_assert_cmpuint (found & 1u << properties[i], !=, 0);
}

/* --- Not decided --- */

/* Only an algorithm whose nodes have infinitely many states may leave a question open, and then the depth is known. */
static void
test_undecided (void)
{
  g_autoptr (GArray) cells = list_cells ();

  for (guint i = 0; i < cells->len; i++)
    {
      const Cell *cell = &g_array_index (cells, Cell, i);

      if (cell->verdict.is_no || cell->verdict.outcome == ELECTOR_OUTCOME_FOUND)
        continue;
      if (!cell->search.config.protocol->is_endless || cell->verdict.depth == 0)
        fail_cell (cell, "not decided");
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  g_test_add_func ("/stored-verdicts/yes", test_yes);
  g_test_add_func ("/stored-verdicts/no", test_no);
  g_test_add_func ("/stored-verdicts/simulations-find-violations", test_simulations_find_violations);
  g_test_add_func ("/stored-verdicts/undecided", test_undecided);
  return g_test_run ();
}
