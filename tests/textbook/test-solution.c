/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "exercise-fixture.h"
#include "reference-model.h"

#include "protocols/registry.h"
#include "run/elector-run.h"
#include "textbook/elector-playback.h"
#include "textbook/phases.h"
#include "textbook/practice.h"
#include "textbook/wording.h"
#include "trace/beats.h"

static const char *const algorithms[] = { "bully", "ring", "ring-list", "hirschberg-sinclair" };

static char *
format_solution (const ElectorSolution *solution)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < solution->messages->len; i++)
    {
      const ElectorSolutionMessage *message = elector_solution_get_message (solution, i);

      g_string_append_printf (text, "%u %u %u %s\n", message->round, elector_solution_get_id (solution, message->from),
                              elector_solution_get_id (solution, message->to),
                              elector_solution_get_type_name (solution, message->type));
    }
  g_assert_cmpuint (solution->n_leaders, ==, 1);
  for (guint position = 0; position < solution->exercise.config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&solution->exercise.config, position);

      if (!solution->exercise.crashed[node])
        g_string_append_printf (text, "%u %u %u\n", elector_solution_get_id (solution, node),
                                solution->tallies[node].n_sent, solution->tallies[node].n_received);
    }
  g_assert_cmpuint (solution->elapsed.n_timeouts, ==, 0);
  g_string_append_printf (text, "leader %u after %u of %u", elector_solution_get_id (solution, solution->leaders[0]),
                          solution->elapsed_to_winner.n_delays, solution->elapsed.n_delays);
  return g_string_free (text, FALSE);
}

static char *
solve_by_reference (const ElectorExercise *exercise)
{
  ReferenceExercise reference = { .algorithm = exercise->config.protocol->id,
                                  .n = exercise->config.n_nodes,
                                  .known_crashed = exercise->known_crashed };

  for (guint i = 0; i < reference.n; i++)
    {
      guint node = elector_config_get_ring_node (&exercise->config, i);

      reference.ids[i] = (int) elector_config_get_id (&exercise->config, node);
      reference.crashed[i] = exercise->crashed[node];
      reference.starts[i] = exercise->initiators[node];
      reference.detected[i] = exercise->detected[node];
    }
  return reference_solve (&reference);
}

/* Both models send the same messages in the same rounds and order, and take the same time. */
static void
test_reference (void)
{
  g_autoptr (GRand) rand = exercise_fixture_new_rand ();

  for (guint i = 0; i < 1000; i++)
    {
      ElectorExercise exercise = exercise_fixture_draw (rand, algorithms[i % G_N_ELEMENTS (algorithms)], 10, 99);
      g_autoptr (ElectorSolution) solution = exercise_fixture_solve (&exercise);
      g_autofree char *question = elector_exercise_format_question (&exercise);
      g_autofree char *found = format_solution (solution);
      g_autofree char *expected = solve_by_reference (&exercise);

      if (!g_str_equal (found, expected))
        g_test_message ("%s", question);
      g_assert_cmpstr (found, ==, expected);
    }
}

/* Whether a live node is higher than all live nodes within a distance on either side. */
static gboolean
is_local_maximum (const ElectorSolution *solution, guint node, guint distance)
{
  const ElectorConfig *live = &solution->run_config;
  guint rank = elector_config_find_id (live, elector_solution_get_id (solution, node));
  guint n = live->n_nodes;
  gboolean is_highest = rank != ELECTOR_NO_NODE;

  for (guint i = 1; is_highest && i <= MIN (distance, n - 1); i++)
    is_highest =
        rank > elector_config_get_ring_node (live, (elector_config_get_ring_position (live, rank) + i) % n)
        && rank > elector_config_get_ring_node (live, (elector_config_get_ring_position (live, rank) + n - i) % n);
  return is_highest;
}

/* The candidates of phase k are the maxima within 2^(k − 1) hops, and there are 1 + ⌈log₂ n⌉ phases. */
static void
test_phases (void)
{
  g_autoptr (GRand) rand = exercise_fixture_new_rand ();

  for (guint i = 0; i < 60; i++)
    {
      ElectorExercise exercise = exercise_fixture_draw (rand, "hirschberg-sinclair", 13, 99);
      g_autoptr (ElectorSolution) solution = exercise_fixture_solve (&exercise);
      guint n = solution->run_config.n_nodes;
      guint total = 0;

      if (n == 1)
        continue;
      g_assert_cmpuint (solution->phases->len, ==, 1 + g_bit_storage (n - 1) + 1);
      for (guint k = 0; k < solution->phases->len; k++)
        {
          const ElectorPhase *phase = elector_solution_get_phase (solution, k);

          for (guint node = 1; node <= exercise.config.n_nodes; node++)
            g_assert_cmpint (phase->candidates[node], ==, is_local_maximum (solution, node, (1U << k) / 2));
          for (const ElectorJourney *journey = elector_phase_get_journey (phase, 0);
               journey <= elector_phase_get_journey (phase, phase->journeys->len - 1); journey++)
            {
              g_assert_true (journey->n_replies > 0 ? journey->n_replies == 1U << k && journey->n_hops == 1U << k
                                                    : journey->last >= journey->origin);
              total += journey->n_hops + journey->n_replies;
            }
        }
      g_assert_cmpuint (total, ==, solution->messages->len);
    }
}

static void
assert_plays (ElectorSolution *solution)
{
  g_autoptr (ElectorPlayback) playback = elector_playback_new (solution);
  g_autoptr (ElectorRun) run = elector_run_new_recorded (ELECTOR_RECORDING (playback));
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorConfig *config = elector_trace_get_config (trace);
  ElectorTime last_arrival = 0;
  guint n_arrived = 0;

  g_assert_null (elector_run_get_observation (run));
  for (guint position = 0; position < elector_trace_get_length (trace); position++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, position);
      const ElectorRecord *cause = elector_trace_get_record (trace, record->cause);
      const ElectorSolutionMessage *message = NULL;

      if (record->kind != ELECTOR_RECORD_DELIVER && record->kind != ELECTOR_RECORD_DROP)
        continue;
      g_assert_cmpuint (n_arrived, <, solution->messages->len);
      message = elector_solution_get_message (solution, n_arrived++);
      g_assert_cmpuint (cause->kind, ==, ELECTOR_RECORD_SEND);
      g_assert_cmpint (cause->time + cause->b, ==, record->time);
      g_assert_cmpint (record->time, >, last_arrival);
      g_assert_cmpuint (cause->detail, ==, message->type);
      g_assert_cmpuint (elector_config_get_id (config, cause->node), ==,
                        elector_solution_get_id (solution, message->from));
      g_assert_cmpuint (elector_config_get_id (config, cause->peer), ==,
                        elector_solution_get_id (solution, message->to));
      last_arrival = record->time;
    }
  g_assert_cmpuint (n_arrived, ==, solution->messages->len);
  g_assert_cmpuint (elector_trace_get_end (trace)->n_leaders, ==, 1);
  g_assert_cmpuint (elector_beats_get_length (elector_trace_get_beats (trace)), >, 0);
  for (guint i = 0; i < elector_beats_get_length (elector_trace_get_beats (trace)); i++)
    g_assert_nonnull (elector_beat_get_sentence (elector_beats_get (elector_trace_get_beats (trace), i), config));
}

/* The recording has the same messages in the same order, and they arrive one at a time. */
static void
test_playback (void)
{
  g_autoptr (GRand) rand = exercise_fixture_new_rand ();

  for (guint i = 0; i < 100; i++)
    {
      ElectorExercise exercise = exercise_fixture_draw (rand, algorithms[i % G_N_ELEMENTS (algorithms)], 10, 99);
      g_autoptr (ElectorSolution) solution = exercise_fixture_solve (&exercise);

      assert_plays (solution);
    }
}

/* A practice exercise has a winner and a size for paper, and survives the form's text fields. */
static void
test_practice (void)
{
  ElectorRng rng;

  elector_rng_seed (&rng, 1, 0);
  for (guint i = 0; i < 200; i++)
    {
      const char *algorithm = i % 5 < G_N_ELEMENTS (algorithms) ? algorithms[i % 5] : "zookeeper";
      g_autoptr (ElectorSolution) solution = NULL;
      g_autofree char *ids = NULL;
      g_autofree char *crashed = NULL;
      g_autofree char *initiators = NULL;
      ElectorExercise exercise;
      ElectorExercise reread;

      elector_practice_draw (&exercise, elector_registry_find_protocol (algorithm), &rng);
      solution = exercise_fixture_solve (&exercise);
      g_assert_cmpuint (solution->n_leaders, ==, 1);
      g_assert_cmpuint (solution->messages->len, <=, 64);
      ids = elector_config_format_ids (&exercise.config);
      crashed = elector_exercise_format_crashed (&exercise);
      initiators = elector_exercise_format_initiators (&exercise);
      reread = exercise_fixture_make (algorithm, ids, crashed, initiators);
      g_assert_true (reread.config.ids == exercise.config.ids);
      g_assert_cmpmem (reread.crashed, sizeof reread.crashed, exercise.crashed, sizeof exercise.crashed);
      g_assert_cmpmem (reread.initiators, sizeof reread.initiators, exercise.initiators, sizeof exercise.initiators);
    }
}

static void
assert_caption (const ElectorSolution *solution, guint round_number, const char *expected)
{
  const ElectorRound *round = elector_solution_get_round (solution, round_number - 1);
  g_autofree char *caption = elector_solution_format_caption (solution, round->first, round->n_messages);

  g_assert_cmpstr (caption, ==, expected);
}

static guint
count_questions (const char *detected)
{
  ElectorExercise exercise = exercise_fixture_make ("bully", "1..5", "5", "4");
  g_autoptr (ElectorSolution) solution = NULL;
  guint n = 0;

  g_assert_true (elector_exercise_set_detected (&exercise, detected, NULL));
  solution = exercise_fixture_solve (&exercise);
  for (guint i = 0; i < solution->records->len; i++)
    {
      const ElectorRecord *record = &g_array_index (solution->records, ElectorRecord, i);

      if (record->kind == ELECTOR_RECORD_STEP)
        n += g_str_equal (exercise.config.protocol->steps[record->code].label, "ask-higher") ? 1 : 0;
    }
  return n;
}

/* The caption of that line says that ELECTION is sent. */
static void
test_nobody_to_ask (void)
{
  g_assert_cmpuint (count_questions (""), ==, 1);
  g_assert_cmpuint (count_questions ("5"), ==, 0);
}

static void
test_captions (void)
{
  ElectorExercise bully_exercise = exercise_fixture_make ("bully", "0..7", "7", "4");
  ElectorExercise ring_exercise = exercise_fixture_make ("ring", "3,32,5,80,6,12", "", "all");
  g_autoptr (ElectorSolution) bully = exercise_fixture_solve (&bully_exercise);
  g_autoptr (ElectorSolution) ring = exercise_fixture_solve (&ring_exercise);

  assert_caption (bully, 2, "Nodes 5 and 6 send OK to node 4. They send ELECTION.");
  assert_caption (bully, 3, "Node 4 drops out. Node 6 sends OK to node 5.");
  assert_caption (bully, 4,
                  "Node 5 drops out. Node 6 times out and becomes the leader. It sends VICTORY to nodes 0 to 5.");
  assert_caption (ring, 2,
                  "Nodes 32, 80 and 12 each discard a lower id. Nodes 3, 5 and 6 drop out. They send ELECTION.");
  assert_caption (ring, 3, "Nodes 32 and 80 each discard a lower id. Node 12 drops out. It sends ELECTION to node 3.");
  assert_caption (ring, 7, "Node 80 becomes the leader. It sends ELECTED to node 6.");
}

/* Editing the code during playback simulates the recording's scenario. */
static void
test_playback_scenario (void)
{
  ElectorExercise exercise = exercise_fixture_make ("bully", "0..7", "7", "4");
  g_autoptr (ElectorSolution) solution = exercise_fixture_solve (&exercise);
  g_autoptr (ElectorPlayback) playback = elector_playback_new (solution);
  g_autoptr (ElectorScenario) scenario = elector_recording_make_scenario (ELECTOR_RECORDING (playback));
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorState *end = NULL;

  elector_run_advance (run, 5 * ELECTOR_SEC);
  end = elector_trace_get_end (elector_run_get_trace (run));
  g_assert_cmpuint (end->nodes[7].status.condition, ==, ELECTOR_CONDITION_CRASHED);
  g_assert_true (elector_status_leads (&end->nodes[6].status));
}

int
main (int argc, char **argv)
{
  exercise_fixture_init (&argc, &argv);
  g_test_add_func ("/solution/reference", test_reference);
  g_test_add_func ("/solution/phases", test_phases);
  g_test_add_func ("/solution/playback", test_playback);
  g_test_add_func ("/solution/playback-scenario", test_playback_scenario);
  g_test_add_func ("/solution/nobody-to-ask", test_nobody_to_ask);
  g_test_add_func ("/solution/captions", test_captions);
  g_test_add_func ("/solution/practice", test_practice);
  return g_test_run ();
}
