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

/* The window opens a row's run just before its failure. */
static void
test_rows (gconstpointer data)
{
  g_autoptr (ElectorScenario) cluster = elector_scenario_new_cluster (data, "East=2+1", NULL, NULL, NULL);
  g_autoptr (ElectorForecast) forecast =
      elector_forecast_new (&(ElectorForecastPlan) { cluster, 3, 2, .skips_pauses = TRUE }, NULL, NULL);

  g_assert_cmpuint (forecast->n_rows, >=, 10);
  for (guint i = 0; i < forecast->n_rows; i++)
    g_assert_cmpint (elector_scenario_get_start (forecast->rows[i].example), >=,
                     elector_forecast_get_window (cluster).low);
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

      g_test_add_data_func (path, elector_preset_get (i), test_examples);
      g_test_add_data_func (rows, elector_preset_get (i), test_rows);
    }
  g_test_add_func ("/forecast/cancel", test_cancel);
  return g_test_run ();
}
