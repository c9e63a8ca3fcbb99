/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/formula.h"

#include "core/node-ids.h"
#include "textbook/algorithms.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Nodes in this file are those of run_config, so n leaves out the crashed nodes if the algorithm does. */
static gboolean
is_initiator (const ElectorSolution *solution, guint node)
{
  const ElectorExercise *exercise = &solution->exercise;

  return exercise
      ->initiators[elector_config_find_id (&exercise->config, elector_config_get_id (&solution->run_config, node))];
}

static guint
find_lowest_initiator (const ElectorSolution *solution)
{
  guint node = 1;

  while (!is_initiator (solution, node))
    node++;
  return node;
}

/* Each of the m initiators saves its ELECTION to the highest node. If the highest live node starts, it wins at once,
 * and its VICTORY may keep other nodes from holding elections. */
static void
find_for_detected_crash (ElectorCountFormula *self, const ElectorSolution *solution)
{
  guint n = solution->run_config.n_nodes;
  guint k = n - find_lowest_initiator (solution);
  guint m = elector_exercise_count_initiators (&solution->exercise);

  if (m > 1 && is_initiator (solution, n - 1))
    return;
  self->total = "k² + n − 2 − m";
  self->terms[0] = (ElectorCountTerm) { "ELECTION", "k(k + 1)/2 − m", k * (k + 1) / 2 - m };
  self->terms[1] = (ElectorCountTerm) { "OK", "k(k − 1)/2", k * (k - 1) / 2 };
  self->terms[2] = (ElectorCountTerm) { "VICTORY", "n − 2", n - 2 };
  self->explanation = g_strdup_printf (_ ("With n = %u nodes, of which m = %u start and k = %u are above the lowest "
                                          "initiator, the total is k² + n − 2 − m = %u. This holds when only the "
                                          "highest node has crashed, and only the initiators know it."),
                                       n, m, k, k * k + n - 2 - m);
}

void
elector_count_formula_find_for_bully (ElectorCountFormula *self, const ElectorSolution *solution)
{
  const ElectorExercise *exercise = &solution->exercise;
  guint n = solution->run_config.n_nodes;
  guint n_live = elector_exercise_count_live (exercise);
  guint n_initiators = elector_exercise_count_initiators (exercise);
  guint k = n - find_lowest_initiator (solution);

  if (n_live == n - 1 && exercise->detected[n])
    {
      find_for_detected_crash (self, solution);
    }
  else if (n_live == n - 1 && exercise->crashed[n])
    {
      self->total = "k² + n − 2";
      self->terms[0] = (ElectorCountTerm) { "ELECTION", "k(k + 1)/2", k * (k + 1) / 2 };
      self->terms[1] = (ElectorCountTerm) { "OK", "k(k − 1)/2", k * (k - 1) / 2 };
      self->terms[2] = (ElectorCountTerm) { "VICTORY", "n − 2", n - 2 };
      self->explanation = g_strdup_printf (_ ("With n = %u nodes, k = %u of them above the lowest initiator, the total "
                                              "is k² + n − 2 = %u. This holds when only the highest node has crashed."),
                                           n, k, k * k + n - 2);
      self->bounds = g_strdup_printf (
          _ ("The worst case is O(n²): if the lowest node starts, the total is n² − n − 1 = %u."), n * n - n - 1);
    }
  /* If the highest node starts together with some others, its VICTORY may keep the rest from holding elections. */
  else if (n_live == n && (n_initiators == 1 || n_initiators == n || !is_initiator (solution, n)))
    {
      self->total = "k² + k + n − 1";
      self->terms[0] = (ElectorCountTerm) { "ELECTION", "k(k + 1)/2", k * (k + 1) / 2 };
      self->terms[1] = (ElectorCountTerm) { "OK", "k(k + 1)/2", k * (k + 1) / 2 };
      self->terms[2] = (ElectorCountTerm) { "VICTORY", "n − 1", n - 1 };
      self->explanation =
          g_strdup_printf (_ ("With n = %u live nodes, k = %u of them above the lowest initiator, the total is "
                              "k² + k + n − 1 = %u. This holds when no message goes to a crashed node, and every node "
                              "above the lowest initiator holds an election."),
                           n, k, k * k + k + n - 1);
      self->bounds = g_strdup_printf (
          _ ("The worst case is O(n²): if the lowest node starts, the total is n² − 1 = %u."), n * n - 1);
    }
}

/* Counts the nodes whose successor has a higher id. */
static guint
count_ascents (const ElectorConfig *config)
{
  guint n = 0;

  for (guint position = 0; position < config->n_nodes; position++)
    n += elector_config_get_ring_node (config, position)
         < elector_config_get_ring_node (config, (position + 1) % config->n_nodes);
  return n;
}

static void
find_for_full_ring (ElectorCountFormula *self, const ElectorConfig *config)
{
  guint n = config->n_nodes;
  guint n_ascents = count_ascents (config);

  if (n_ascents == n - 1)
    {
      self->total = "3n − 1";
      self->terms[0] = (ElectorCountTerm) { "ELECTION", "2n − 1", 2 * n - 1 };
      self->explanation =
          g_strdup_printf (_ ("With n = %u live nodes, the total is 3n − 1 = %u. This holds when all start and the "
                              "ids ascend in the direction of travel."),
                           n, 3 * n - 1);
    }
  else if (n_ascents == 1)
    {
      self->total = "n(n + 1)/2 + n";
      self->terms[0] = (ElectorCountTerm) { "ELECTION", "n(n + 1)/2", n * (n + 1) / 2 };
      self->explanation =
          g_strdup_printf (_ ("With n = %u live nodes, the total is n(n + 1)/2 + n = %u. This holds when all start "
                              "and the ids descend in the direction of travel."),
                           n, n * (n + 1) / 2 + n);
    }
  self->bounds = g_strdup_printf (_ ("When all n = %u live nodes start, the total depends on their order: from "
                                     "3n − 1 = %u for ascending ids to n(n + 1)/2 + n = %u for descending ids."),
                                  n, 3 * n - 1, n * (n + 1) / 2 + n);
}

void
elector_count_formula_find_for_ring (ElectorCountFormula *self, const ElectorSolution *solution)
{
  const ElectorConfig *config = &solution->run_config;
  guint n = config->n_nodes;
  guint n_initiators = elector_exercise_count_initiators (&solution->exercise);

  if (n_initiators == n)
    {
      find_for_full_ring (self, config);
    }
  else if (n_initiators == 1)
    {
      guint start = elector_config_get_ring_position (config, find_lowest_initiator (solution));
      guint d = (elector_config_get_ring_position (config, n) + n - start) % n;

      self->total = "2n + d";
      self->terms[0] = (ElectorCountTerm) { "ELECTION", "n + d", n + d };
      self->explanation =
          g_strdup_printf (_ ("With n = %u live nodes and a distance of d = %u from the initiator to the "
                              "highest id, the total is 2n + d = %u. This holds when one node starts."),
                           n, d, 2 * n + d);
      self->bounds =
          g_strdup_printf (_ ("With one initiator, the total is between 2n = %u and 3n − 1 = %u."), 2 * n, 3 * n - 1);
    }
  if (self->total != NULL)
    self->terms[1] = (ElectorCountTerm) { "ELECTED", "n", n };
}

void
elector_count_formula_find_for_ring_list (ElectorCountFormula *self, const ElectorSolution *solution)
{
  guint n = solution->run_config.n_nodes;
  guint k = elector_exercise_count_initiators (&solution->exercise);

  self->total = "2kn";
  self->terms[0] = (ElectorCountTerm) { "ELECTION", "kn", k * n };
  self->terms[1] = (ElectorCountTerm) { "COORDINATOR", "kn", k * n };
  self->explanation =
      g_strdup_printf (_ ("With n = %u live nodes, of which k = %u start, the total is 2kn = %u: each initiator’s "
                          "ELECTION and COORDINATOR go all the way round."),
                       n, k, 2 * k * n);
}

void
elector_count_formula_find_for_hirschberg_sinclair (ElectorCountFormula *self, const ElectorSolution *solution)
{
  guint n = solution->run_config.n_nodes;

  self->bounds = g_strdup_printf (_ ("The worst case is O(n log n): with n = %u live nodes, the total is at most "
                                     "8n(1 + ⌈log₂ n⌉) + n = %u."),
                                  n, 8 * n * (1 + g_bit_storage (n - 1)) + n);
}

/* A user's program may have taken the id of a shipped algorithm, and count differently. */
static gboolean
agrees (const ElectorCountFormula *self, const ElectorSolution *solution)
{
  guint total = 0;

  for (guint i = 0; i < solution->n_types; i++)
    {
      guint type = solution->types[i];
      const ElectorCountTerm *term = elector_count_formula_find (self, elector_solution_get_type_name (solution, type));

      if (solution->counts[type] != (term != NULL ? term->value : 0))
        return FALSE;
    }
  for (guint i = 0; i < ELECTOR_COUNT_FORMULA_MAX_TERMS; i++)
    total += self->terms[i].value;
  return total == solution->messages->len;
}

void
elector_count_formula_init (ElectorCountFormula *self, const ElectorSolution *solution)
{
  const ElectorExercise *exercise = &solution->exercise;
  const ElectorTextbookAlgorithm *algorithm = elector_textbook_algorithm_find (exercise->config.protocol);

  memset (self, 0, sizeof *self);
  if (algorithm->find_formula == NULL || exercise->config.rules != 0 || solution->run_config.n_nodes < 2
      || elector_exercise_has_late_crashes (exercise))
    return;
  algorithm->find_formula (self, solution);
  if (self->total != NULL && exercise->config.protocol->script != NULL && !agrees (self, solution))
    elector_count_formula_clear (self);
}

void
elector_count_formula_clear (ElectorCountFormula *self)
{
  g_free (self->explanation);
  g_free (self->bounds);
  memset (self, 0, sizeof *self);
}

const ElectorCountTerm *
elector_count_formula_find (const ElectorCountFormula *self, const char *type)
{
  for (guint i = 0; i < ELECTOR_COUNT_FORMULA_MAX_TERMS; i++)
    if (g_strcmp0 (self->terms[i].type, type) == 0)
      return &self->terms[i];
  return NULL;
}

char *
elector_count_formula_bind_operators (const char *text)
{
  g_autoptr (GRegex) operator_regex = g_regex_new (" ([+−=>]) ", 0, 0, NULL);
  g_autofree char *spaced = NULL;
  GString *bound = NULL;

  if (text == NULL)
    return NULL;
  spaced = g_regex_replace (operator_regex, text, -1, 0, "\302\240\\1\302\240", 0, NULL);
  bound = g_string_new (spaced);

  /* A line may also break after a slash, unless U+2060 WORD JOINER follows. */
  g_string_replace (bound, "/", "/\342\201\240", 0);
  return g_string_free (bound, FALSE);
}
