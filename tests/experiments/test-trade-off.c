/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/parameter.h"
#include "experiments/trade-off.h"
#include "protocols/registry.h"
#include "run/elector-run.h"
#include "run/scenario-preset.h"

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

  assert_figure (above, ELECTOR_FIGURE_ELECTIONS, "none", "in 10 minutes", FALSE);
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
  assert_figure (hasty, ELECTOR_FIGURE_FAILOVER, "* ms", "with two leaders", TRUE);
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

/* etcd refuses a timeout below five heartbeats. */
static void
test_points (void)
{
  g_autoptr (ElectorScenario) raft = elector_scenario_new_standard (elector_registry_find_protocol ("raft"), 5, 1);
  g_autoptr (ElectorScenario) etcd =
      elector_scenario_new_preset (elector_preset_find ("etcd", NULL), 3, NULL, NULL, NULL);
  g_autoptr (GPtrArray) all = elector_trade_off_list_points (raft);
  g_autoptr (GPtrArray) accepted = elector_trade_off_list_points (etcd);

  assert_point (all, 0, 60, 120);
  assert_point (all, all->len - 1, 6000, 12000);
  assert_point (accepted, 0, 400, 900);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/trade-off/messages", test_messages);
  g_test_add_func ("/trade-off/threshold", test_threshold);
  g_test_add_func ("/trade-off/failover", test_failover);
  g_test_add_func ("/trade-off/outcomes", test_outcomes);
  g_test_add_func ("/trade-off/stalls", test_stalls);
  g_test_add_func ("/trade-off/example", test_example);
  g_test_add_func ("/trade-off/points", test_points);
  return g_test_run ();
}
