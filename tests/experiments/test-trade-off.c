/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/parameter.h"
#include "experiments/results.h"
#include "experiments/trade-off.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/elector-run.h"
#include "run/scenario-preset.h"
#include "script/script.h"
#include "script/shipped/shipped.h"
#include "size.h"

static ElectorTradeOff *
measure (const char *algorithm, guint n_nodes, const char *settings)
{
  g_auto (GStrv) list = g_strsplit (settings, " ", -1);
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol (algorithm), n_nodes);
  g_assert_true (elector_scenario_parts_set_all (&parts, (const char *const *) list, NULL, NULL));
  scenario = elector_scenario_new (&parts);
  return elector_trade_off_new (scenario, NULL);
}

static ElectorScenario *
make_product (const char *id, const char *settings)
{
  g_auto (GStrv) list = g_strsplit (settings, " ", -1);

  return elector_scenario_new_preset (elector_preset_find (id, NULL), 3, (const char *const *) list, NULL, NULL);
}

/* value and note are patterns. */
static void
assert_figure (const ElectorTradeOff *self, ElectorFigureKind kind, const char *value, const char *note,
               gboolean is_bad)
{
  g_auto (ElectorFigureText) text = elector_trade_off_describe (self, kind);

  if (!g_pattern_match_simple (value, text.value))
    g_assert_cmpstr (text.value, ==, value);
  if (!g_pattern_match_simple (note, text.note != NULL ? text.note : ""))
    g_assert_cmpstr (text.note, ==, note);
  g_assert_cmpint (text.is_bad, ==, is_bad);
}

/* A heartbeat takes 2(n - 1) messages in Raft, and n - 1 in bully. */
static void
test_messages (void)
{
  static const guint sizes[] = { 2, 3, 5, 9, 50 };

  for (gsize i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      g_autoptr (ElectorTradeOff) raft = measure ("raft", sizes[i], "heartbeat=125ms");
      g_autoptr (ElectorTradeOff) bully = measure ("bully", sizes[i], "heartbeat=250ms");

      g_assert_cmpfloat_with_epsilon ((double) raft->calm.messages * 125000 / (double) raft->calm.time,
                                      2 * (sizes[i] - 1), 0.002 * sizes[i]);
      g_assert_cmpfloat_with_epsilon ((double) bully->calm.messages * 250000 / (double) bully->calm.time, sizes[i] - 1,
                                      0.002 * sizes[i]);
      g_assert_cmpint (raft->calm.elections + bully->calm.elections, ==, 0);
    }
}

/* With a constant delay, heartbeats arrive every 100 ms. Of the timeouts from 95 to 190 ms, 5/95 are shorter, and four
 * followers draw 600 a minute each: 126 elections. */
static void
test_threshold (void)
{
  g_autoptr (ElectorTradeOff) above = measure ("raft", 5, "delay=5ms election-timeout=101ms..202ms");
  g_autoptr (ElectorTradeOff) below = measure ("raft", 5, "delay=5ms election-timeout=95ms..190ms");

  assert_figure (above, ELECTOR_FIGURE_ELECTIONS, "no", "in 10 minutes", FALSE);
  assert_figure (above, ELECTOR_FIGURE_MESSAGES, "80", "", FALSE);
  assert_figure (below, ELECTOR_FIGURE_ELECTIONS, "1?? a minute", "* changed the leader", TRUE);
  g_assert_cmpfloat_with_epsilon (elector_trade_off_get_rate (below), 126, 20);
  g_assert_cmpint (below->calm.changes, >, below->calm.elections / 2);
  g_assert_cmpint (below->calm.changes, <=, below->calm.elections);
}

/* The first of four timers from 1 to 2 s has its median at 2 - 0.5^(1/4) = 1.159 s after the last heartbeat, which is
 * 50 ms old on average. Three message delays follow. */
static void
test_failover (void)
{
  g_autoptr (ElectorTradeOff) self = measure ("raft", 5, "delay=5ms election-timeout=1s..2s");
  ElectorForecastPlan plan = { self->scenario, self->forecast->n_runs, 1, .skips_pauses = TRUE };
  g_autoptr (ElectorForecast) forecast = elector_forecast_new (&plan, NULL, NULL);

  g_assert_cmpfloat_with_epsilon ((double) self->failover / ELECTOR_MSEC, 1159 - 50 + 15, 60);
  g_assert_cmpint (self->failover, ==, elector_forecast_find_row (forecast, self->forecast->rows)->p50);
  assert_figure (self, ELECTOR_FIGURE_FAILOVER, "1.?? s", "", FALSE);
}

static void
test_outcomes (void)
{
  g_autoptr (ElectorTradeOff) equal = measure ("raft", 5, "election-timeout=600ms");
  g_autoptr (ElectorTradeOff) equal_fast = measure ("raft", 5, "election-timeout=600ms delay=1ms..30ms");
  g_autoptr (ElectorTradeOff) bully = measure ("bully", 5, "");
  g_autoptr (ElectorTradeOff) hasty = measure ("bully", 5, "answer-timeout=50ms");
  g_autoptr (ElectorTradeOff) lossy = measure ("bully", 5, "loss=10%");
  g_autoptr (ElectorTradeOff) ring = measure ("ring", 5, "");
  g_autoptr (ElectorTradeOff) silent = measure ("raft", 5, "loss=100%");

  assert_figure (equal, ELECTOR_FIGURE_FAILOVER, "*", "?*", TRUE);
  assert_figure (equal_fast, ELECTOR_FIGURE_FAILOVER, "*", "?*", TRUE);
  assert_figure (bully, ELECTOR_FIGURE_FAILOVER, "* ms", "", FALSE);
  assert_figure (hasty, ELECTOR_FIGURE_FAILOVER, "* ms", "two leaders in * of 100 runs", TRUE);
  g_assert_cmpint (hasty->failover, <, bully->failover);
  g_assert_cmpint (lossy->calm.changes, <, lossy->calm.elections / 4); /* The highest node wins again. */
  assert_figure (ring, ELECTOR_FIGURE_FAILOVER, "never", "*", TRUE);
  assert_figure (silent, ELECTOR_FIGURE_FAILOVER, "no leader", "*", TRUE);
  assert_figure (silent, ELECTOR_FIGURE_ELECTIONS, "no leader", "*", TRUE);
}

/* The broker is fenced after 9 s without a heartbeat. Later stalls are no part of that outage. */
static void
test_stalls (void)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (
      "[elector]\nversion=1\n[run]\nalgorithm=kafka-partition\n[faults]\n1=0s stall 4s every 20s\n", -1, "stalls",
      NULL);
  g_autoptr (ElectorTradeOff) self = elector_trade_off_new (scenario, NULL);

  g_assert_cmpint (self->failover, >, 7 * ELECTOR_SEC);
  g_assert_cmpint (self->failover, <, 13 * ELECTOR_SEC);
  g_assert_cmpuint (self->forecast->rows[0].n_unrecovered, ==, 0);
}

static void
test_example (void)
{
  g_autoptr (ElectorTradeOff) self = measure ("raft", 5, "loss=20% election-timeout=400ms..800ms");
  ElectorTime start = 0;
  g_autoptr (ElectorScenario) example = elector_trade_off_make_example (self, ELECTOR_FIGURE_ELECTIONS, &start);
  g_autoptr (ElectorRun) run = elector_run_new (example);
  guint64 before = 0;

  elector_run_advance (run, start);
  before = elector_trace_get_end (elector_run_get_trace (run))->elections;
  g_assert_cmpuint (elector_trace_get_end (elector_run_get_trace (run))->n_leaders, ==, 1);
  elector_run_advance (run, start + 800 * ELECTOR_MSEC);
  g_assert_cmpuint (elector_trace_get_end (elector_run_get_trace (run))->elections, >, before);
}

static void
assert_point (GPtrArray *points, guint i, int low_ms, int high_ms)
{
  ElectorRange range =
      elector_config_find_parameter (elector_scenario_get_config (points->pdata[i]), "election-timeout");

  g_assert_cmpint (range.low, ==, low_ms * ELECTOR_MSEC);
  g_assert_cmpint (range.high, ==, high_ms * ELECTOR_MSEC);
}

static GPtrArray *
list_timeouts (ElectorScenario *scenario)
{
  ElectorTradeOffAxis axis = { 0 };

  g_assert_true (elector_tunables_find_timeout (scenario, &axis.tunable));
  return elector_trade_off_list_points (scenario, &axis);
}

/* etcd refuses a timeout below five heartbeats. */
static void
test_points (void)
{
  g_autoptr (ElectorScenario) raft = elector_scenario_new_standard (elector_registry_find_protocol ("raft"), 5, 1);
  g_autoptr (ElectorScenario) etcd =
      elector_scenario_new_preset (elector_preset_find ("etcd", NULL), 3, NULL, NULL, NULL);
  g_autoptr (GPtrArray) all = list_timeouts (raft);
  g_autoptr (GPtrArray) accepted = list_timeouts (etcd);

  assert_point (all, 0, 60, 120);
  assert_point (all, all->len - 1, 6000, 12000);
  assert_point (accepted, 0, 400, 900);
}

/* What the stage shows of a run from start on, by the crowns alone. */
typedef struct
{
  guint most_leaders;
  guint last_leaders;
  ElectorTime first_gap; /* until some node leads, or ELECTOR_NEVER */
  gboolean has_election;
} Crowns;

static guint32
note_election (ElectorRecord *record, gpointer data)
{
  gpointer *arguments = data;
  const ElectorProtocol *protocol = arguments[0];

  if (record->kind == ELECTOR_RECORD_STEP && protocol->steps[record->code].starts_election)
    *(ElectorTime *) arguments[1] = record->time;
  if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    *(ElectorTime *) arguments[1] = record->time;
  return 0;
}

static Crowns
watch_crowns (ElectorScenario *scenario, ElectorTime start, ElectorTime end)
{
  ElectorTime last_election = -1;
  gpointer arguments[] = { (gpointer) elector_scenario_get_config (scenario)->protocol, &last_election };
  Crowns crowns = { .first_gap = ELECTOR_NEVER };
  ElectorWorld world;

  elector_scenario_begin (scenario, &world, note_election, arguments);
  while (elector_world_step (&world, end))
    {
      crowns.last_leaders = 0;
      for (guint i = 0; i < world.config.n_nodes; i++)
        crowns.last_leaders += elector_status_leads (&world.nodes[i].status);
      if (world.time <= start)
        continue;
      crowns.most_leaders = MAX (crowns.most_leaders, crowns.last_leaders);
      if (crowns.last_leaders > 0)
        crowns.first_gap = MIN (crowns.first_gap, world.time - start);
    }
  crowns.has_election = last_election >= start;
  elector_world_clear (&world);
  return crowns;
}

/* Returns which claim the failover makes: 0 for its median, 1 for two leaders, 2 for no recovery, or 3 for another. */
static guint
assert_examples (ElectorScenario *scenario)
{
  g_autoptr (ElectorTradeOff) self = elector_trade_off_new (scenario, NULL);
  g_auto (ElectorFigureText) text = elector_trade_off_describe (self, ELECTOR_FIGURE_FAILOVER);
  ElectorTime start = 0;
  g_autoptr (ElectorScenario) calm = elector_trade_off_make_example (self, ELECTOR_FIGURE_ELECTIONS, &start);
  g_autoptr (ElectorScenario) crash = NULL;
  Crowns crowns;

  g_assert_cmpint (self->calm.changes, <=, self->calm.elections);
  g_assert_true ((calm != NULL) == (elector_trade_off_get_rate (self) > 0));
  if (calm != NULL && self->calm.time > 0)
    g_assert_true (
        watch_crowns (calm, start, start + elector_config_get_leader_timeout (elector_scenario_get_config (calm)))
            .has_election);
  if (self->forecast == NULL)
    return 3;
  crash = elector_trade_off_make_example (self, ELECTOR_FIGURE_FAILOVER, &start);
  crowns = watch_crowns (crash, start, elector_scenario_get_until (crash));
  if (text.note != NULL && strstr (text.note, "two leaders") != NULL)
    {
      g_assert_cmpuint (crowns.most_leaders, >=, 2);
      return 1;
    }
  if (text.note != NULL && strstr (text.note, "leaderless") != NULL)
    {
      g_assert_cmpuint (crowns.last_leaders, ==, 0);
      return 2;
    }
  /* A new leader cannot work while a node that it needs is stalled. */
  if (elector_scenario_count_own_faults (scenario) > 0)
    g_assert_cmpint (crowns.first_gap, <=, self->failover);
  else
    g_assert_cmpint (crowns.first_gap, ==, self->failover);
  return 0;
}

static void
move_at_random (ElectorScenarioParts *parts, const ElectorTunable *tunable, GRand *rand)
{
  g_autoptr (GArray) steps = elector_tunable_list_steps (tunable, FALSE);

  elector_tunable_move (tunable, parts, FALSE,
                        g_array_index (steps, ElectorTime, g_rand_int_range (rand, 0, (int) steps->len)));
}

/* Each case moves one slider of the algorithm and one of the network. */
static void
test_seeded_examples (void)
{
  static const char *const ids[] = { "bully", "raft", "etcd", "kubernetes", "mongodb", "kafka", "kafka-partition" };
  g_autoptr (ElectorScenario) lease =
      make_product ("kubernetes", "leader-elect-retry-period=7s leader-elect-renew-deadline=12s loss=30%");
  guint n_cases = elector_test_get_stride () == 1 ? 1400 : 28;
  guint n_claims[4] = { 0 };

  g_assert_cmpuint (assert_examples (lease), ==, 1);
  for (guint seed = 0; seed < n_cases; seed++)
    {
      const char *id = ids[seed % G_N_ELEMENTS (ids)];
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      g_autoptr (ElectorScenario) plain =
          elector_preset_find (id, NULL) != NULL
              ? make_product (id, "")
              : elector_scenario_new_standard (elector_registry_find_protocol (id), 5, 1);
      g_autoptr (GArray) tunables = elector_tunables_list (plain);
      ElectorTunable network =
          elector_tunable_for_network (g_rand_int_range (rand, ELECTOR_TUNABLE_DELAY, ELECTOR_N_TUNABLE_KINDS), plain);
      g_autoptr (ElectorScenario) scenario = NULL;
      g_autofree char *text = NULL;
      ElectorScenarioParts parts;

      elector_scenario_parts_copy (&parts, plain);
      move_at_random (&parts, &g_array_index (tunables, ElectorTunable, g_rand_int_range (rand, 0, 2)), rand);
      move_at_random (&parts, &network, rand);
      scenario = elector_scenario_new (&parts);
      text = elector_scenario_to_data (scenario);
      g_test_message ("case %u: %s", seed, g_strdelimit (text, "\n", ' '));
      n_claims[assert_examples (scenario)]++;
    }
  g_test_message ("medians %u, two leaders %u, leaderless %u, other %u", n_claims[0], n_claims[1], n_claims[2],
                  n_claims[3]);
  g_assert_cmpuint (n_claims[0], >, n_cases / 4);
}

/* A majority is often stalled for longer than an election may otherwise take. */
static void
test_long_stalls (void)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (
      "[elector]\nversion=1\n[run]\npreset=etcd\n[faults]\n1=0s stall 30s every 150s\n", -1, "stalls", NULL);
  g_autoptr (ElectorTradeOff) self = elector_trade_off_new (scenario, NULL);

  g_assert_null (self->problem);
  g_assert_cmpint (self->failover, <, 2 * ELECTOR_SEC);
}

static void
test_reach (void)
{
  g_autoptr (ElectorScenario) set = make_product ("etcd", "election-timeout=1050");
  g_autoptr (ElectorScenario) typed = make_product ("etcd", "election-timeout=3.6s..7.6s");
  ElectorTradeOffAxis axis = { 0 };

  elector_tunables_find_timeout (set, &axis.tunable);
  g_assert_true (elector_trade_off_axis_reaches (&axis, set));
  g_assert_false (elector_trade_off_axis_reaches (&axis, typed));
  g_assert_cmpint (elector_trade_off_axis_get (&axis, typed), ==, 3600 * ELECTOR_MSEC);
}

/* The node with the highest priority takes over once, and then keeps its role. */
static void
test_takeover (void)
{
  g_autoptr (ElectorScenario) bundled = elector_library_load ("mongodb-priority", NULL);
  g_autoptr (ElectorScenario) healthy = elector_scenario_new_resized (bundled, 3);
  g_autoptr (ElectorTradeOff) self = elector_trade_off_new (healthy, NULL);

  assert_figure (self, ELECTOR_FIGURE_ELECTIONS, "no", "in 60 minutes", FALSE);
}

static void
test_part_of_whole (void)
{
  for (guint n_nodes = 3; n_nodes <= 9; n_nodes += 2)
    {
      g_autoptr (ElectorTradeOff) self = measure ("raft", n_nodes, "heartbeat=600ms");

      g_assert_cmpint (self->calm.changes, >, 0);
      g_assert_cmpint (self->calm.changes, <=, self->calm.elections);
    }
}

/* Setup agrees with the forecast's row for a lost leader, which has other runs and more of them. */
static void
test_products (void)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = make_product (elector_preset_get (i)->id, "");
      g_autoptr (ElectorTradeOff) self = elector_trade_off_new (scenario, NULL);
      ElectorForecastPlan plan = { scenario, 40, 1, .skips_pauses = TRUE };
      g_autoptr (ElectorForecast) forecast = elector_forecast_new (&plan, NULL, NULL);
      ElectorTime median = elector_forecast_find_row (forecast, self->forecast->rows)->p50;

      g_test_message ("%s: %.3f s in %u runs", elector_preset_get (i)->id, (double) self->failover / ELECTOR_SEC,
                      self->forecast->n_runs);
      g_assert_cmpfloat_with_epsilon ((double) self->failover / (double) median, 1, 0.15);
    }
}

/* The program hangs when a follower times out, which happens only after a crash. */
static void
test_failing_program (void)
{
  static const char source[] = "import itertools\n"
                               "class Node:\n"
                               "    def start(self):\n"
                               "        self.leader = 1\n"
                               "        self.after(0.1 if self.id == 1 else 1, self.tick)\n"
                               "    def tick(self):\n"
                               "        if self.id != 1:\n"
                               "            max(itertools.cycle(self.ring))\n"
                               "        self.disk.n = (self.disk.n or 0) + 1\n"
                               "        self.broadcast('BEAT')\n"
                               "        self.after(0.1, self.tick)\n"
                               "    def on_beat(self, sender):\n"
                               "        self.after(1, self.tick)\n";
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScript) script = elector_script_new_python ("late.py", source, NULL, &error);

  g_assert_no_error (error);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
  g_autoptr (ElectorTradeOff) self = elector_trade_off_new (scenario, NULL);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  assert_figure (self, ELECTOR_FIGURE_FAILOVER, "unknown", "the program fails", TRUE);
  g_assert_null (elector_script_dup_failure (script));

  /* An experiment has no stand-in, and must leave the program usable too. */
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new ("late", elector_quantity_find ("messages"));
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_add_fault (&parts, "1s crash 1", NULL);
  elector_experiment_add (experiment, &parts, NULL, NULL);
  experiment->n_runs = 1;
  g_autoptr (ElectorResults) results = elector_results_new (experiment, 1, 1, NULL);

  g_assert_false (elector_results_run (results, 1, NULL));
  elector_run_advance (run, 70 * ELECTOR_SEC);
  g_assert_null (elector_run_get_error (run));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/trade-off/messages", test_messages);
  g_test_add_func ("/trade-off/threshold", test_threshold);
  g_test_add_func ("/trade-off/failover", test_failover);
  g_test_add_func ("/trade-off/outcomes", test_outcomes);
  g_test_add_func ("/trade-off/stalls", test_stalls);
  g_test_add_func ("/trade-off/example", test_example);
  g_test_add_func ("/trade-off/points", test_points);
  g_test_add_func ("/trade-off/seeded-examples", test_seeded_examples);
  g_test_add_func ("/trade-off/long-stalls", test_long_stalls);
  g_test_add_func ("/trade-off/reach", test_reach);
  g_test_add_func ("/trade-off/takeover", test_takeover);
  g_test_add_func ("/trade-off/part-of-whole", test_part_of_whole);
  g_test_add_func ("/trade-off/products", test_products);
  g_test_add_func ("/trade-off/failing-program", test_failing_program);
  return g_test_run ();
}
