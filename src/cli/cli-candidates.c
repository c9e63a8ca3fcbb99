/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-candidates.h"

#include "cli/cli.h"
#include "core/node-set.h"
#include "textbook/candidates-wording.h"
#include "textbook/reachability.h"

#include <glib/gi18n.h>

/* --- Text --- */

static char *
format_row_name (const ElectorExercise *exercise, guint node)
{
  return g_strdup_printf (exercise->crashed[node] ? _ ("node %s (crashed)") : _ ("node %s"),
                          elector_config_name_node (&exercise->config, node));
}

static void
print_row_name (const char *name, glong width)
{
  g_print ("  %s%*s ", name, (int) (width - g_utf8_strlen (name, -1)), "");
}

/* The mark of a committed entry stands in the gap before the next column. */
static void
print_entries (ElectorEntries log, guint32 n_committed, int width)
{
  for (guint32 index = 1; index <= log.length; index++)
    {
      gboolean follows_mark = index > 1 && index - 1 <= n_committed;

      g_print ("%*u%s", width - follows_mark, elector_entries_get_term (log, index), index <= n_committed ? "*" : "");
    }
  if (log.length == 0)
    g_print ("%*s", width, "-");
  g_print ("\n");
}

void
elector_cli_print_given_logs (const ElectorExercise *exercise, gboolean is_answer)
{
  ElectorCommitBound bound;
  gboolean has_marks = is_answer && elector_commit_bound_init (&bound, exercise) && bound.committed.length > 0;
  const ElectorConfig *config = &exercise->config;
  glong name_width = g_utf8_strlen (_ ("index"), -1);
  guint32 length = 1;
  guint32 last_term = 0;
  int width = 0;

  for (guint node = 1; node <= config->n_nodes; node++)
    {
      g_autofree char *name = format_row_name (exercise, node);

      name_width = MAX (name_width, g_utf8_strlen (name, -1));
      length = MAX (length, elector_exercise_get_length (exercise, node));
      last_term = MAX (last_term, elector_exercise_get_last_term (exercise, node));
    }
  width = g_snprintf (NULL, 0, " %u", MAX (length, last_term)) + has_marks;
  print_row_name (_ ("index"), name_width);
  for (guint32 index = 1; index <= length; index++)
    g_print ("%*u", width, index);
  g_print ("\n");
  for (guint position = 0; position < config->n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (config, position);
      guint32 n_committed = has_marks ? elector_commit_bound_count (&bound, exercise, node) : 0;
      g_autofree char *name = format_row_name (exercise, node);

      print_row_name (name, name_width);
      print_entries (elector_exercise_get_log (exercise, node), n_committed, width);
    }
  if (has_marks)
    g_print ("  * %s\n", C_ ("log entry", "committed"));
}

void
elector_cli_print_candidates (const ElectorSolution *solution)
{
  const ElectorExercise *exercise = &solution->exercise;
  g_autofree char *headline = elector_candidates_format_headline (solution);
  g_autofree char *bound = elector_exercise_format_commit_bound (exercise);
  g_autofree char *warning = elector_exercise_format_warning (exercise);

  if (warning != NULL)
    g_print ("\n%s\n", warning);
  for (guint i = 0; i < solution->candidates->len; i++)
    {
      const ElectorCandidate *candidate = elector_solution_get_candidate (solution, i);
      g_autofree char *verdict = elector_candidate_format_verdict (exercise, candidate);
      g_autofree char *tally = elector_candidate_format_tally (exercise, candidate);
      g_autofree char *votes = elector_candidate_format_votes (exercise, candidate);
      g_autoptr (GString) lines = g_string_new (votes);

      g_string_replace (lines, "\n", "\n  ", 0);
      g_print ("\n%s: %s\n  %s\n", verdict, tally, lines->str);
    }
  g_print ("\n%s.\n", headline);
  if (bound != NULL)
    g_print ("%s\n", bound);
}

/* --- JSON --- */

json_t *
elector_cli_json_exercise_nodes (const ElectorExercise *exercise, const guint8 *members)
{
  json_t *ids = json_array ();

  for (guint position = 0; position < exercise->config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&exercise->config, position);

      if (members == NULL || members[node])
        json_array_append_new (ids, json_integer (elector_config_get_id (&exercise->config, node)));
    }
  return ids;
}

static void
append_rejections (json_t *rejections, const ElectorSolution *solution, const ElectorCandidate *candidate)
{
  const ElectorExercise *exercise = &solution->exercise;

  for (guint position = 0; position < exercise->config.n_nodes; position++)
    {
      guint voter = elector_config_get_ring_node (&exercise->config, position);
      json_t *object = NULL;

      if (candidate->voters[voter] || exercise->crashed[voter])
        continue;
      object = json_object ();
      json_object_set_new (object, "candidate", json_integer (elector_solution_get_id (solution, candidate->node)));
      json_object_set_new (object, "voter", json_integer (elector_solution_get_id (solution, voter)));
      json_object_set_new (object, "reason",
                           elector_json_string (elector_candidate_get_rejection_id (exercise, candidate, voter)));
      json_array_append_new (rejections, object);
    }
}

static json_t *
committed_to_json (const ElectorExercise *exercise, const ElectorCommitBound *bound)
{
  json_t *counts = json_array ();

  for (guint position = 0; position < exercise->config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&exercise->config, position);

      json_array_append_new (counts, json_integer (elector_commit_bound_count (bound, exercise, node)));
    }
  return counts;
}

void
elector_cli_add_candidates (json_t *object, const ElectorSolution *solution)
{
  const ElectorExercise *exercise = &solution->exercise;
  json_t *candidates = json_array ();
  json_t *rejections = json_array ();
  ElectorCommitBound bound;
  gboolean has_bound = elector_commit_bound_init (&bound, exercise);
  ElectorImpossibleTerm impossible;
  gboolean is_impossible = elector_impossible_term_find (&impossible, exercise);
  g_autofree char *warning = elector_exercise_format_warning (exercise);

  for (guint i = 0; i < solution->candidates->len; i++)
    {
      const ElectorCandidate *candidate = elector_solution_get_candidate (solution, i);
      json_int_t id = elector_solution_get_id (solution, candidate->node);
      json_t *voters = elector_cli_json_exercise_nodes (exercise, candidate->voters);

      json_array_append_new (candidates,
                             json_pack ("{s:I, s:o, s:b}", "id", id, "voters", voters, "can_win", candidate->can_win));
      append_rejections (rejections, solution, candidate);
    }
  json_object_set_new (object, "majority", json_integer (elector_config_get_majority (&exercise->config)));
  json_object_set_new (object, "candidates", candidates);
  json_object_set_new (object, "rejections", rejections);
  json_object_set_new (object, "safe_index", has_bound ? json_integer (bound.committed.length) : json_null ());
  json_object_set_new (object, "committed", has_bound ? committed_to_json (exercise, &bound) : json_null ());
  json_object_set_new (object, "majority_index", json_integer (bound.n_replicated));
  json_object_set_new (object, "impossible_term", is_impossible ? json_integer (impossible.term) : json_null ());
  json_object_set_new (object, "warning", elector_json_string (warning));
}
