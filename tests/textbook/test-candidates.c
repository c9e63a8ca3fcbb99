/* SPDX-License-Identifier: GPL-3.0-or-later */

/* "Who can win?", compared with formulas from the Raft paper that share no code with the algorithms. */

#include "exercise-fixture.h"

#include "protocols/registry.h"
#include "run/elector-run.h"
#include "scene/exercise-logs.h"
#include "textbook/candidates-wording.h"
#include "textbook/elector-playback.h"
#include "textbook/practice.h"
#include "textbook/wording.h"
#include "trace/beats.h"

#include <string.h>

#define MAX_NODES 7
#define MAX_LENGTH 31

/* A log is a string of digits, its terms. */
typedef struct
{
  guint n;
  char logs[MAX_NODES][MAX_LENGTH + 1];
  gboolean crashed[MAX_NODES];
} Cluster;

static ElectorExercise
make_exercise (const char *algorithm, const char *ids, const char *logs, const char *crashed)
{
  ElectorExercise exercise = exercise_fixture_make (algorithm, ids, crashed, "all");
  g_autoptr (GError) error = NULL;

  elector_config_parse_given (&exercise.config, ELECTOR_GIVEN_LOGS, logs, &error);
  g_assert_no_error (error);
  return exercise;
}

/* Each term branches off some log, and nodes copy any part of it. */
static Cluster
draw_cluster (GRand *rand)
{
  Cluster self = { .n = (guint) g_rand_int_range (rand, 1, MAX_NODES + 1) };
  int last_term = g_rand_int_range (rand, 0, 7);

  for (int term = 1; term <= last_term; term++)
    {
      char log[MAX_LENGTH + 1] = "";
      int length = 0;

      g_strlcpy (log, self.logs[g_rand_int_range (rand, 0, (int) self.n)], sizeof log);
      for (int i = g_rand_int_range (rand, 1, 4); i > 0; i--)
        log[strlen (log)] = (char) ('0' + term);
      length = (int) strlen (log);
      for (guint i = 0; i < self.n; i++)
        if (g_rand_int_range (rand, 0, 3) == 0)
          g_strlcpy (self.logs[i], log, (gsize) g_rand_int_range (rand, MAX (length - 3, 0), length + 1) + 1);
    }
  for (guint i = 1; i < self.n; i++)
    self.crashed[i] = g_rand_int_range (rand, 0, 4) == 0;
  return self;
}

/* The ids descend, so that their order differs from that of the nodes. */
static guint
get_id (guint position)
{
  return 90 - 10 * position;
}

static ElectorExercise
state_cluster (const Cluster *self, const char *algorithm)
{
  g_autoptr (GString) ids = g_string_new (NULL);
  g_autoptr (GString) logs = g_string_new (NULL);
  g_autoptr (GString) crashed = g_string_new (NULL);

  for (guint i = 0; i < self->n; i++)
    {
      g_string_append_printf (ids, "%u ", get_id (i));
      g_string_append_printf (logs, "%s%s", i > 0 ? "|" : "", self->logs[i][0] == '\0' ? "-" : "");
      for (const char *term = self->logs[i]; *term != '\0'; term++)
        g_string_append_printf (logs, "%c ", *term);
      if (self->crashed[i])
        g_string_append_printf (crashed, "%u ", get_id (i));
    }
  return make_exercise (algorithm, ids->str, logs->str, crashed->str);
}

/* Section 5.4.1: the later last term is more up to date, and then the longer log. */
static gsize
rank (const char *log)
{
  gsize length = strlen (log);

  return length > 0 ? (gsize) log[length - 1] * 100 + length : 0;
}

static void
assert_votes (const Cluster *cluster, const ElectorSolution *solution)
{
  guint n_live = 0;

  for (guint i = 0; i < cluster->n; i++)
    {
      const ElectorCandidate *candidate = NULL;
      guint n_votes = 0;

      if (cluster->crashed[i])
        continue;
      g_assert_cmpuint (n_live, <, solution->candidates->len);
      candidate = elector_solution_get_candidate (solution, n_live++);
      g_assert_cmpuint (elector_solution_get_id (solution, candidate->node), ==, get_id (i));
      for (guint k = 0; k < cluster->n; k++)
        {
          guint voter = elector_config_find_id (&solution->exercise.config, get_id (k));
          gboolean votes = !cluster->crashed[k] && rank (cluster->logs[i]) >= rank (cluster->logs[k]);
          gboolean is_same_term = rank (cluster->logs[i]) / 100 == rank (cluster->logs[k]) / 100;

          g_assert_cmpint (candidate->voters[voter], ==, votes);
          if (!votes && !cluster->crashed[k])
            g_assert_cmpstr (elector_candidate_get_rejection_id (&solution->exercise, candidate, voter), ==,
                             is_same_term ? "length" : "last-term");
          n_votes += votes;
        }
      g_assert_cmpuint (candidate->n_voters, ==, n_votes);
      g_assert_cmpint (candidate->can_win, ==, 2 * n_votes > cluster->n);
    }
  g_assert_cmpuint (solution->candidates->len, ==, n_live);
}

static void
test_random_votes (void)
{
  static const char *const variants[][2] = {
    { "raft", NULL },
    { "kraft", NULL },
    { "raft", "pre-vote" },
    { "raft", "log-repair" },
    { "raft", "leader-stickiness" },
    { "raft", "priorities" },
  };
  g_autoptr (GRand) rand = exercise_fixture_new_rand ();

  for (guint i = 0; i < 3000; i++)
    {
      const char *const *variant = variants[i % G_N_ELEMENTS (variants)];
      Cluster cluster = draw_cluster (rand);
      ElectorExercise exercise = state_cluster (&cluster, variant[0]);
      int rule = variant[1] != NULL ? elector_protocol_find_rule (exercise.config.protocol, variant[1]) : -1;
      g_autoptr (ElectorSolution) solution = NULL;

      g_assert_true (variant[1] == NULL || rule >= 0);
      exercise.config.rules = rule >= 0 ? 1U << rule : 0;
      solution = exercise_fixture_solve (&exercise);
      assert_votes (&cluster, solution);
    }
}

/* Returns the longest prefix that a majority stores and, if checks_leaders, that is in the log of every node that has
 * an entry of a later term. Leader completeness demands that of a committed entry. */
static const char *
find_prefix (const Cluster *self, gboolean checks_leaders, guint *length)
{
  for (*length = MAX_LENGTH; *length > 0; --*length)
    for (guint i = 0; i < self->n; i++)
      {
        const char *log = self->logs[i];
        gboolean is_complete = TRUE;
        guint n_holders = 0;

        for (guint k = 0; k < self->n && strlen (log) >= *length; k++)
          if (strncmp (log, self->logs[k], *length) == 0)
            n_holders++;
          else if (checks_leaders && rank (self->logs[k]) / 100 > (gsize) log[*length - 1])
            is_complete = FALSE;
        if (is_complete && 2 * n_holders > self->n)
          return log;
      }
  return "";
}

/* A cell is committed if its log has the committed entries up to there. The picture of a question marks none. */
static void
assert_marks (const Cluster *cluster, const ElectorExercise *exercise, const char *committed, guint length)
{
  for (int is_answer = FALSE; is_answer <= TRUE; is_answer++)
    {
      g_auto (ElectorLogGrid) grid = { 0 };

      elector_log_grid_init_for_exercise (&grid, exercise, is_answer);
      for (guint k = 0; k < cluster->n; k++)
        for (guint index = 1; index <= strlen (cluster->logs[k]); index++)
          {
            ElectorEntries log = g_array_index (grid.rows, ElectorLogGridRow, k).log;
            gboolean is_committed = index <= length && strncmp (cluster->logs[k], committed, index) == 0;

            g_assert_cmpint (elector_log_grid_get_entry (&grid, log, index).is_committed, ==,
                             is_answer && is_committed);
          }
    }
}

/* The first sentence names exactly the nodes that have all committed entries. No other number in it can be an id. */
static void
assert_holders (const Cluster *cluster, const ElectorExercise *exercise, const char *committed, guint length)
{
  g_autofree char *text = elector_exercise_format_commit_bound (exercise);
  const char *nodes = strstr (text, " of node");

  g_assert_cmpint (nodes != NULL, ==, length > 0);
  for (guint k = 0; k < cluster->n && nodes != NULL; k++)
    {
      g_autofree char *id = g_strdup_printf (" %u", get_id (k));

      g_assert_cmpint (g_strstr_len (nodes, strchr (nodes, ':') - nodes, id) != NULL, ==,
                       strncmp (cluster->logs[k], committed, length) == 0);
    }
}

static void
test_random_bounds (void)
{
  g_autoptr (GRand) rand = exercise_fixture_new_rand ();
  guint n_unsafe = 0;

  for (guint i = 0; i < 3000; i++)
    {
      Cluster cluster = draw_cluster (rand);
      g_autoptr (ElectorSolution) solution = NULL;
      ElectorExercise exercise;
      ElectorCommitBound bound;
      const char *safe = NULL;
      guint length = 0;

      memset (cluster.crashed, 0, sizeof cluster.crashed);
      exercise = state_cluster (&cluster, "raft");
      solution = exercise_fixture_solve (&exercise);
      g_assert_true (elector_commit_bound_init (&bound, &exercise));
      find_prefix (&cluster, FALSE, &length);
      g_assert_cmpuint (bound.n_replicated, ==, length);
      safe = find_prefix (&cluster, TRUE, &length);
      g_assert_cmpuint (bound.committed.length, ==, length);
      assert_marks (&cluster, &exercise, safe, length);
      assert_holders (&cluster, &exercise, safe, length);
      n_unsafe += length < bound.n_replicated;
      for (guint k = 0; k < cluster.n; k++)
        if (elector_solution_get_candidate (solution, k)->can_win)
          g_assert_cmpint (strncmp (cluster.logs[k], safe, length), ==, 0);
    }
  g_assert_cmpuint (n_unsafe, >, 10);
}

static void
assert_bound (const char *logs, const char *expected)
{
  ElectorExercise exercise = make_exercise ("raft", "1..5", logs, "");
  g_autofree char *text = elector_exercise_format_commit_bound (&exercise);

  g_assert_cmpstr (text, ==, expected);
}

/* Stages (c) and (e) of Figure 8. */
static void
test_figure_8 (void)
{
  assert_bound (
      "1 2 4 | 1 2 | 1 2 | 1 | 1 3",
      "Entry 1 of nodes 1 to 5 is committed: a majority stores it, and every future leader will have it. "
      "No other entry can have been committed. A majority stores entry 2, but node 5 lacks it and has an entry of a later term.");
  assert_bound (
      "1 2 4 | 1 2 4 | 1 2 4 | 1 | 1 3",
      "The first 3 entries of nodes 1, 2 and 3 are committed: a majority stores them, and every future leader will have them. "
      "Nodes 4 and 5 have only some of them. No other entry can have been committed.");
  assert_bound ("1 | 1 | - | - | -", "No entry is stored on a majority, so none is committed.");
}

static void
test_play (void)
{
  ElectorExercise exercise = make_exercise ("raft", "1..5", "1 1 2 2 | 1 1 3 | 1 1 2 | 1 | -", "1");
  g_autoptr (ElectorSolution) solution = NULL;
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  const ElectorState *end = NULL;
  const ElectorBeats *beats = NULL;

  g_assert_true (elector_exercise_set_initiators (&exercise, "3", NULL));
  solution = exercise_fixture_solve (&exercise);
  scenario = elector_playback_make_election (solution);
  run = elector_run_new (scenario);
  elector_run_advance (run, 5 * ELECTOR_SEC);
  end = elector_trace_get_end (elector_run_get_trace (run));
  g_assert_false (elector_status_is_up (&end->nodes[0].status));
  g_assert_true (elector_status_leads (&end->nodes[2].status));
  g_assert_cmpuint (end->nodes[2].status.term, ==, 4);

  /* The logs are repaired entry by entry, and the last key event is the end of that. */
  beats = elector_trace_get_beats (elector_run_get_trace (run));
  g_assert_true (elector_beats_get (beats, elector_beats_get_length (beats) - 1)->text
                 == &elector_common_beats[ELECTOR_BEAT_REPAIRED]);
}

static void
test_practice (void)
{
  guint n_losers = 0;
  ElectorRng rng;

  elector_rng_seed (&rng, 1, 0);
  for (guint i = 0; i < 300; i++)
    {
      g_autoptr (ElectorSolution) solution = NULL;
      ElectorExercise exercise;
      guint n_winners = 0;

      elector_practice_draw (&exercise, elector_registry_find_protocol ("raft"), &rng);
      solution = exercise_fixture_solve (&exercise);
      for (guint k = 0; k < solution->candidates->len; k++)
        n_winners += elector_solution_get_candidate (solution, k)->can_win;
      g_assert_cmpuint (n_winners, >, 0);
      n_losers += solution->candidates->len - n_winners;
    }
  g_assert_cmpuint (n_losers, >, 300);
}

int
main (int argc, char **argv)
{
  exercise_fixture_init (&argc, &argv);
  g_test_add_func ("/candidates/random-votes", test_random_votes);
  g_test_add_func ("/candidates/random-bounds", test_random_bounds);
  g_test_add_func ("/candidates/figure-8", test_figure_8);
  g_test_add_func ("/candidates/play", test_play);
  g_test_add_func ("/candidates/practice", test_practice);
  return g_test_run ();
}
