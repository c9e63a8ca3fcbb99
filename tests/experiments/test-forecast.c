/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A forecast branches its runs and ends them early. These tests replay its examples whole, as the window does. */

#include "experiments/forecast.h"
#include "run/scenario-preset.h"
#include "script/shipped/shipped.h"
#include "size.h"

static ElectorScenario *
make_cluster (const ElectorSystemPreset *preset, guint n_members, const char *setting, guint64 seed)
{
  g_autoptr (ElectorScenario) base =
      elector_scenario_new_preset (preset, n_members, (const char *const[]) { setting, NULL }, NULL, NULL);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, base);
  parts.seed = seed;
  return elector_scenario_new (&parts);
}

/* Looks at every node's role after every event from the fault on. */
static gboolean
loses_leader (ElectorScenario *example)
{
  ElectorNodeId leader = ELECTOR_NO_NODE;
  gboolean is_lost = FALSE;
  ElectorWorld world;

  elector_scenario_begin (example, &world, NULL, NULL);
  elector_world_run (&world, elector_scenario_get_start (example) - 1);
  leader = elector_world_find_roles (&world).leader;
  g_assert_cmpuint (leader, !=, ELECTOR_NO_NODE);
  while (!is_lost && elector_world_step (&world, elector_scenario_get_until (example)))
    for (guint node = 1; node <= world.config.n_nodes; node++)
      is_lost |= (world.nodes[node - 1].status.role == ELECTOR_ROLE_LEADER) != (node == leader);
  elector_world_clear (&world);
  return is_lost;
}

static void
test_examples (gconstpointer data)
{
  for (guint seed = 1; seed <= elector_test_scale (40); seed++)
    {
      g_autoptr (ElectorScenario) cluster =
          make_cluster (data, seed % 4 == 0 ? 5 : 3, seed % 2 == 1 ? "delay=40ms..90ms" : NULL, seed);
      g_autoptr (ElectorForecast) forecast =
          elector_forecast_new (&(ElectorForecastPlan) { cluster, 1, 1, .skips_failures = TRUE }, NULL, NULL);

      g_assert_cmpint (forecast->pause.survived, >, 0);
      g_assert_cmpint (forecast->pause.deposed, ==, forecast->pause.n_points * forecast->pause.step);
      for (guint i = 0; i < forecast->pause.n_points; i++)
        {
          g_autoptr (ElectorScenario) example = elector_forecast_make_example (forecast, &forecast->pause.points[i]);

          g_assert_cmpuint (loses_leader (example), ==, forecast->pause.points[i].n_deposed);
        }
    }
}

static ElectorForecast *
forecast_members (const ElectorSystemPreset *preset, const char *members, ElectorForecastPlan plan)
{
  g_autoptr (ElectorScenario) settings = make_cluster (preset, 3, NULL, 1);
  g_autoptr (ElectorScenario) cluster = NULL;
  ElectorDeployment deployment;

  g_assert_true (elector_deployment_parse (&deployment, preset, members, NULL));
  g_assert_true (elector_deployment_complete (&deployment, NULL));
  deployment.is_stated |= plan.only_counts;
  plan.scenario = cluster = elector_deployment_make_scenario (&deployment, settings, NULL);
  plan.deployment = &deployment;
  return elector_forecast_new (&plan, NULL, NULL);
}

/* A release tries all 63 layouts of up to seven members in up to three sites. */
static void
test_counting (gconstpointer data)
{
  for (guint i = 0, n_tried = 0; n_tried < MIN (elector_test_scale (63), 63); i = (i + 147) % 512)
    {
      guint a = i % 8, b = i / 8 % 8, c = i / 64;
      g_autofree char *members = g_strdup_printf ("%u|%.0u|%.0u", a, b, c);
      g_autoptr (ElectorForecast) simulated = NULL;
      g_autoptr (ElectorForecast) counted = NULL;

      if (a == 0 || (b == 0 && c > 0) || a + b + c > 7)
        continue;
      n_tried++;
      simulated = forecast_members (data, members, (ElectorForecastPlan) { .n_runs = a + b + c, .skips_pauses = TRUE });
      counted = forecast_members (data, members, (ElectorForecastPlan) { .only_counts = TRUE });
      g_assert_cmpuint (counted->n_rows + (a + b > 1), ==, simulated->n_rows);
      for (guint k = 0; k < counted->n_rows; k++)
        g_assert_cmpint (counted->rows[k].outcome, ==, simulated->rows[k].outcome);
    }
}

static void
assert_same_sweep (const ElectorForecastSweep *one, const ElectorForecastSweep *other)
{
  g_assert_cmpuint (one->n_points, ==, other->n_points);
  for (guint i = 0; i < one->n_points; i++)
    g_assert_cmpuint (one->points[i].n_deposed, ==, other->points[i].n_deposed);
}

static void
assert_same_row (const ElectorForecastRow *row, const ElectorForecastRow *other)
{
  g_assert_cmpint (row->outcome, ==, other->outcome);
  g_assert_cmpuint (row->n_interrupted, ==, other->n_interrupted);
  g_assert_cmpint (row->p50, ==, other->p50);
  g_assert_cmpint (row->p99, ==, other->p99);
  g_assert_cmpstr (row->reason, ==, other->reason);
  g_assert_cmpstr (row->limit, ==, other->limit);
}

static void
test_shortcuts (gconstpointer data)
{
  guint n_runs = 35 + elector_test_scale (200);
  g_autoptr (ElectorForecast) quick =
      forecast_members (data, "2+1", (ElectorForecastPlan) { .n_runs = n_runs, .n_jobs = 3 });
  g_autoptr (ElectorForecast) full =
      forecast_members (data, "2+1", (ElectorForecastPlan) { .n_runs = n_runs, .is_exhaustive = TRUE });

  assert_same_sweep (&quick->pause, &full->pause);
  assert_same_sweep (&quick->server, &full->server);
  for (const ElectorForecastRow *row = quick->rows, *other = full->rows; row < quick->rows + quick->n_rows;
       row++, other++)
    {
      assert_same_row (row, other);
      g_assert_cmpuint (other->n_shared, ==, 0);
      g_assert_cmpuint (row->n_runs, ==, row->outcome == ELECTOR_FORECAST_RECOVERS ? n_runs : 30);
      g_assert_cmpuint (other->n_runs, ==, n_runs);
    }
}

/* Returns the rows that share runs, like "leader-lost 3". They must be as if each had made its own runs. */
static char *
list_shared (const char *preset_id, const char *members, const char *asked, ElectorTime until)
{
  const ElectorSystemPreset *preset = elector_preset_find (preset_id, NULL);
  g_autoptr (ElectorScenario) cluster = make_cluster (preset, 3, NULL, 1);
  ElectorForecastPlan plan = { .n_runs = 3, .skips_pauses = TRUE, .until = until };
  g_autoptr (ElectorForecast) shared = NULL;
  g_autoptr (ElectorForecast) separate = NULL;
  GString *list = g_string_new (NULL);
  ElectorFault fault = { 0 };

  if (asked != NULL)
    {
      g_assert_true (elector_fault_parse_open (&fault, asked, elector_scenario_get_config (cluster), NULL));
      plan.fault = &fault;
    }
  shared = forecast_members (preset, members, plan);
  plan.is_exhaustive = TRUE;
  separate = forecast_members (preset, members, plan);
  for (guint i = 0; i < shared->n_rows; i++)
    {
      const ElectorForecastRow *row = &shared->rows[i];

      assert_same_row (row, &separate->rows[i]);
      if (row->n_shared > 0)
        g_string_append_printf (list, "%s%s %u", list->len > 0 ? ", " : "", elector_loss_kind_to_id (row->kind),
                                row->n_shared);
    }
  return g_string_free (list, FALSE);
}

static void
test_sharing (void)
{
  static const struct
  {
    const char *preset, *members, *asked;
    ElectorTime until;
    const char *shared;
  } cases[] = {
    /* A killed etcd takes no last step, but the connections of a killed ZooKeeper close as if it had been stopped. */
    { "etcd", "3", NULL, 0, "leader-lost 3" },
    { "zookeeper", "3", NULL, 0, "leader-killed 3" },
    /* A site with one member is the leader in one run. In the others, it is the follower that was drawn. */
    { "etcd", "2+1", NULL, 0, "leader-lost 3, site-lost 3, site-isolated 1" },
    /* An asked fault is watched for longer than the other rows, unless all have a set time. */
    { "etcd", "3", "crash leader", 0, "leader-lost 3" },
    { "etcd", "3", "crash leader", 10 * ELECTOR_SEC, "leader-killed 3, leader-lost 3" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *shared = list_shared (cases[i].preset, cases[i].members, cases[i].asked, cases[i].until);

      g_assert_cmpstr (shared, ==, cases[i].shared);
    }
}

/* The window opens a row's run just before its failure. */
static void
test_rows (gconstpointer data)
{
  g_autoptr (ElectorForecast) forecast =
      forecast_members (data, "East=2+1", (ElectorForecastPlan) { .n_runs = 3, .n_jobs = 2, .skips_pauses = TRUE });

  g_assert_cmpuint (forecast->n_rows, >=, 10);
  for (guint i = 0; i < forecast->n_rows; i++)
    g_assert_cmpint (elector_scenario_get_start (forecast->rows[i].example), >=,
                     elector_forecast_get_window (forecast->scenario).low);
}

static void
test_cancel (void)
{
  g_autoptr (ElectorScenario) cluster = make_cluster (elector_preset_get (0), 3, NULL, 1);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;

  g_cancellable_cancel (cancellable);
  g_assert_null (elector_forecast_new (&(ElectorForecastPlan) { cluster, 1000, 2 }, cancellable, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    {
      g_autofree char *path = g_strconcat ("/forecast/examples/", elector_preset_get (i)->id, NULL);
      g_autofree char *rows = g_strconcat ("/forecast/rows/", elector_preset_get (i)->id, NULL);
      g_autofree char *counting = g_strconcat ("/forecast/counting/", elector_preset_get (i)->id, NULL);
      g_autofree char *shortcuts = g_strconcat ("/forecast/shortcuts/", elector_preset_get (i)->id, NULL);

      if (elector_preset_get (i)->n_servers == 0)
        g_test_add_data_func (counting, elector_preset_get (i), test_counting);
      g_test_add_data_func (shortcuts, elector_preset_get (i), test_shortcuts);
      g_test_add_data_func (path, elector_preset_get (i), test_examples);
      g_test_add_data_func (rows, elector_preset_get (i), test_rows);
    }
  g_test_add_func ("/forecast/sharing", test_sharing);
  g_test_add_func ("/forecast/cancel", test_cancel);
  return g_test_run ();
}
