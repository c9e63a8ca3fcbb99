/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the geometry of diagrams by sampling points, which is not how the layout avoids collisions. */

#include "exercise-fixture.h"

#include "scene/exercise-diagram.h"

#include <math.h>
#include <string.h>

#define N_SAMPLES 40

static ElectorPoint
get_point (const ElectorTurnedBox *box, double u, double v)
{
  double x = (u - 0.5) * box->width;
  double y = (v - 0.5) * box->height;

  return (ElectorPoint) { box->center.x + x * cos (box->angle) - y * sin (box->angle),
                          box->center.y + x * sin (box->angle) + y * cos (box->angle) };
}

static gboolean
covers (const ElectorTurnedBox *box, ElectorPoint point)
{
  double x = point.x - box->center.x;
  double y = point.y - box->center.y;

  return fabs (x * cos (box->angle) + y * sin (box->angle)) < box->width / 2
         && fabs (y * cos (box->angle) - x * sin (box->angle)) < box->height / 2;
}

static void
assert_point_is_free (const ElectorDiagrams *diagrams, const ElectorDiagram *diagram, guint index, ElectorPoint point)
{
  const ElectorCircle *circle = &diagrams->circle;

  g_assert_cmpfloat (fabs (point.x), <=, circle->width / 2 + 1e-6);
  g_assert_cmpfloat (fabs (point.y), <=, circle->height / 2 + 1e-6);
  for (guint node = 1; node <= diagrams->solution->exercise.config.n_nodes; node++)
    g_assert_cmpfloat (hypot (point.x - circle->nodes[node].x, point.y - circle->nodes[node].y), >,
                       circle->node_radius);
  for (guint node = 1; node <= diagrams->solution->exercise.config.n_nodes; node++)
    g_assert_false (covers (&circle->zxids[node], point));
  for (guint i = 0; i < diagram->n_arrows; i++)
    g_assert_true (i == index || !covers (&diagram->arrows[i].label, point));
}

static void
assert_label_is_free (const ElectorDiagrams *diagrams, const ElectorDiagram *diagram, guint index)
{
  const ElectorArrow *arrow = &diagram->arrows[index];

  g_assert_cmpfloat (fabs (arrow->label.angle), <=, G_PI_2 + 1e-3);
  g_assert_cmpfloat (arrow->label.width, >=, arrow->type_width);
  for (guint step = 0; step <= N_SAMPLES; step++)
    {
      double share = (double) step / N_SAMPLES;

      for (guint row = 0; row <= 2; row++)
        assert_point_is_free (diagrams, diagram, index, get_point (&arrow->label, share, row / 2.0));
      for (guint i = 0; i < diagram->n_arrows; i++)
        {
          const ElectorSegment *line = &diagram->arrows[i].line;
          ElectorPoint point = { line->start.x + share * (line->end.x - line->start.x),
                                 line->start.y + share * (line->end.y - line->start.y) };

          g_assert_true (i == index || !covers (&arrow->label, point));
        }
    }
}

static gboolean
touches (const ElectorCircle *circle, guint node, ElectorPoint point)
{
  return hypot (point.x - circle->nodes[node].x, point.y - circle->nodes[node].y) < circle->node_radius + 3;
}

/* Every message has one arrow between its nodes, with its type on the label. Returns the number of diagrams. */
static guint
assert_legible (ElectorExercise exercise)
{
  PangoContext *context = elector_diagrams_create_context ("Sans");
  g_autoptr (ElectorSolution) solution = NULL;
  g_autoptr (ElectorDiagrams) diagrams = NULL;
  guint n_drawn = 0;

  exercise.by_round = TRUE;
  solution = exercise_fixture_solve (&exercise);
  diagrams = elector_diagrams_new (solution, context, NULL);
  for (guint node = 1; node <= exercise.config.n_nodes; node++)
    {
      const ElectorTurnedBox *zxid = &diagrams->circle.zxids[node];

      g_assert_cmpint (zxid->width > 0, ==, elector_config_has_given (&exercise.config, ELECTOR_GIVEN_ZXIDS));
      g_assert_cmpfloat (2 * fabs (zxid->center.x) + zxid->width, <=, diagrams->circle.width + 1e-6);
      g_assert_cmpfloat (2 * fabs (zxid->center.y) + zxid->height, <=, diagrams->circle.height + 1e-6);
    }
  for (guint i = 0; i < diagrams->items->len; i++)
    {
      const ElectorDiagram *diagram = elector_diagrams_get (diagrams, i);

      for (guint k = 0; k < diagram->n_arrows; k++)
        {
          const ElectorArrow *arrow = &diagram->arrows[k];
          const ElectorSolutionMessage *message = elector_solution_get_message (solution, n_drawn);

          g_assert_cmpuint (arrow->message, ==, n_drawn++);
          g_assert_cmpuint (message->round, ==, diagram->round + 1);
          g_assert_cmpstr (arrow->type, ==, elector_solution_get_type_name (solution, message->type));
          g_assert_true (touches (&diagrams->circle, message->from, arrow->line.start));
          g_assert_true (touches (&diagrams->circle, message->to, arrow->line.end));
          g_assert_true (message->content == NULL || *arrow->content != '\0'
                         || strstr (diagram->notes, message->content) != NULL);
          g_assert_false (g_ascii_isdigit (*arrow->content)); /* A bare number would read as a node. */
          assert_label_is_free (diagrams, diagram, k);
        }
    }
  g_assert_cmpuint (n_drawn, ==, solution->messages->len);
  g_object_unref (context);
  return diagrams->items->len;
}

static void
test_worst_cases (void)
{
  static const guint sizes[] = { 5, 8, 12 };

  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      g_autofree char *ids = g_strdup_printf ("%u..1", sizes[i]);
      g_autofree char *highest = g_strdup_printf ("%u", sizes[i]);

      assert_legible (exercise_fixture_make ("bully", ids, highest, "1"));
      assert_legible (exercise_fixture_make ("bully", ids, "", "all"));
      g_assert_cmpuint (assert_legible (exercise_fixture_make ("ring", ids, "", "all")), ==, (guint64) 2 * sizes[i]);
      assert_legible (exercise_fixture_make ("ring-list", ids, "", "all"));
      assert_legible (exercise_fixture_make ("hirschberg-sinclair", ids, "", "all"));
    }
  assert_legible (exercise_fixture_make ("zookeeper", "1..5", "", "all"));
  assert_legible (exercise_fixture_make ("bully", "1..24", "24", "20"));
}

static void
test_names_and_zxids (void)
{
  static const char *const zxids[] = { "8 8 8 7 7", "1:5 2:1 1:7 2:1 0:0", "9007199254740991 1 9007199254740990 2 3" };

  for (guint i = 0; i < G_N_ELEMENTS (zxids); i++)
    {
      ElectorExercise exercise = exercise_fixture_make ("zookeeper", i == 0 ? "a..e" : "server1..server5", "", "all");

      g_assert_true (elector_exercise_set_given (&exercise, ELECTOR_GIVEN_ZXIDS, zxids[i], NULL));
      assert_legible (exercise);
    }
}

static void
test_one_diagram_per_round (void)
{
  g_assert_cmpuint (assert_legible (exercise_fixture_make ("bully", "0..7", "7", "4")), ==, 4);
  g_assert_cmpuint (assert_legible (exercise_fixture_make ("ring", "3,32,5,80,6,12", "", "all")), ==, 12);
}

static void
test_random (void)
{
  static const char *const algorithms[] = { "bully", "ring", "bully", "hirschberg-sinclair" };
  g_autoptr (GRand) rand = exercise_fixture_new_rand ();

  for (guint i = 0; i < 40; i++)
    assert_legible (exercise_fixture_draw (rand, algorithms[i % 4], 13, i % 3 == 0 ? ELECTOR_MAX_ID : 99));
}

int
main (int argc, char **argv)
{
  exercise_fixture_init (&argc, &argv);
  g_test_add_func ("/diagrams/worst-cases", test_worst_cases);
  g_test_add_func ("/diagrams/one-per-round", test_one_diagram_per_round);
  g_test_add_func ("/diagrams/names-and-zxids", test_names_and_zxids);
  g_test_add_func ("/diagrams/random", test_random);
  return g_test_run ();
}
