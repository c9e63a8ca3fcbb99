/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/candidates-wording.h"

#include "core/node-set.h"
#include "textbook/reachability.h"
#include "textbook/wording.h"

#include <glib/gi18n-lib.h>

typedef guint8 NodeSet[ELECTOR_EXERCISE_MAX_NODES + 1];

typedef enum
{
  REASON_LAST_TERM,
  REASON_LENGTH,
  REASON_OTHER,
} Reason;

/* The numbers that were compared. */
typedef struct
{
  Reason reason;
  guint32 voter;
  guint32 candidate;
} Rejection;

/* Describes a rejection that has happened; it does not decide one. */
static Rejection
explain (const ElectorExercise *exercise, guint candidate, guint voter)
{
  guint32 term = elector_exercise_get_last_term (exercise, candidate);
  guint32 voter_term = elector_exercise_get_last_term (exercise, voter);
  guint32 length = elector_exercise_get_length (exercise, candidate);
  guint32 voter_length = elector_exercise_get_length (exercise, voter);

  if (voter_term > term)
    return (Rejection) { REASON_LAST_TERM, voter_term, term };
  if (voter_term == term && voter_length > length)
    return (Rejection) { REASON_LENGTH, voter_length, length };
  return (Rejection) { REASON_OTHER, 0, 0 };
}

const char *
elector_candidate_get_rejection_id (const ElectorExercise *exercise, const ElectorCandidate *self, guint voter)
{
  static const char *const ids[] = { "last-term", "length", "other" };

  return ids[explain (exercise, self->node, voter).reason];
}

char *
elector_candidates_format_headline (const ElectorSolution *solution)
{
  const ElectorExercise *exercise = &solution->exercise;
  guint n_live = elector_exercise_count_live (exercise);
  guint majority = elector_config_get_majority (&exercise->config);
  NodeSet winners = { 0 };
  guint n = 0;
  g_autofree char *nodes = NULL;

  for (guint i = 0; i < solution->candidates->len; i++)
    winners[elector_solution_get_candidate (solution, i)->node] = elector_solution_get_candidate (solution, i)->can_win;
  nodes = elector_wording_format_nodes (&exercise->config, winners, &n);
  if (n > 0)
    return g_strdup_printf (ngettext ("Node %s can win", "Nodes %s can win", n), nodes);
  if (n_live < majority)
    return g_strdup_printf (ngettext ("No node can win: only %u node is up, and a majority is %u",
                                      "No node can win: only %u nodes are up, and a majority is %u", n_live),
                            n_live, majority);
  if (solution->candidates->len == 1)
    return elector_candidate_format_verdict (exercise, elector_solution_get_candidate (solution, 0));
  return g_strdup (_ ("None of the candidates can win"));
}

char *
elector_candidate_format_verdict (const ElectorExercise *exercise, const ElectorCandidate *self)
{
  return g_strdup_printf (self->can_win ? _ ("Node %s can win") : _ ("Node %s cannot win"),
                          elector_config_name_node (&exercise->config, self->node));
}

char *
elector_candidate_format_tally (const ElectorExercise *exercise, const ElectorCandidate *self)
{
  guint n = exercise->config.n_nodes;

  return g_strdup_printf (ngettext ("%u of %u vote", "%u of %u votes", n), self->n_voters, n);
}

static char *
format_rejection (const ElectorExercise *exercise, const guint8 *voters, Rejection rejection)
{
  guint n = 0;
  g_autofree char *nodes = elector_wording_format_nodes (&exercise->config, voters, &n);

  if (rejection.reason == REASON_LAST_TERM && rejection.candidate == 0)
    return g_strdup_printf (ngettext ("Node %s rejects it, because the candidate’s log is empty.",
                                      "Nodes %s reject it, because the candidate’s log is empty.", n),
                            nodes);
  if (rejection.reason == REASON_LAST_TERM)
    return g_strdup_printf (ngettext ("Node %s rejects it, having a later last term (%u > %u).",
                                      "Nodes %s reject it, having a later last term (%u > %u).", n),
                            nodes, rejection.voter, rejection.candidate);
  if (rejection.reason == REASON_LENGTH)
    return g_strdup_printf (ngettext ("Node %s rejects it, having the same last term and a longer log (%u > %u).",
                                      "Nodes %s reject it, having the same last term and a longer log (%u > %u).", n),
                            nodes, rejection.voter, rejection.candidate);
  return g_strdup_printf (ngettext ("Node %s does not vote for it.", "Nodes %s do not vote for it.", n), nodes);
}

char *
elector_candidate_format_votes (const ElectorExercise *exercise, const ElectorCandidate *self)
{
  const ElectorConfig *config = &exercise->config;
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) lines = NULL;
  NodeSet pending = { 0 };
  guint n = 0;
  g_autofree char *voters = elector_wording_format_nodes (config, self->voters, &n);
  g_autofree char *first =
      n == 1 ? g_strdup (_ ("It gets only its own vote.")) : g_strdup_printf (_ ("Nodes %s vote for it."), voters);

  g_strv_builder_add (builder, first);
  for (guint node = 1; node <= config->n_nodes; node++)
    pending[node] = !self->voters[node] && !exercise->crashed[node];

  /* Nodes with the same reason share a line. */
  for (guint position = 0; position < config->n_nodes; position++)
    {
      guint voter = elector_config_get_ring_node (config, position);
      Rejection rejection = explain (exercise, self->node, voter);
      gboolean is_empty = elector_exercise_get_length (exercise, self->node) == 0;
      NodeSet group = { 0 };
      g_autofree char *line = NULL;

      if (!pending[voter])
        continue;
      for (guint node = 1; node <= config->n_nodes; node++)
        {
          Rejection other = explain (exercise, self->node, node);

          group[node] =
              pending[node] && other.reason == rejection.reason && (is_empty || other.voter == rejection.voter);
          pending[node] &= !group[node];
        }
      line = format_rejection (exercise, group, rejection);
      g_strv_builder_add (builder, line);
    }
  lines = g_strv_builder_end (builder);
  return elector_vocabulary_reword (config, g_strjoinv ("\n", lines));
}

/* Logs can have different entries at one index, so the sentences name the nodes that have the committed ones. */
static void
append_committed (GString *text, const ElectorExercise *self, const ElectorCommitBound *bound)
{
  guint32 length = bound->committed.length;
  NodeSet has_all = { 0 };
  NodeSet has_some = { 0 };
  g_autofree char *holders = NULL;
  g_autofree char *others = NULL;
  guint n_holders = 0;
  guint n_others = 0;

  for (guint node = 1; node <= self->config.n_nodes; node++)
    {
      guint32 n = elector_commit_bound_count (bound, self, node);

      has_all[node] = n == length;
      has_some[node] = n > 0 && n < length;
    }
  holders = elector_wording_format_nodes (&self->config, has_all, &n_holders);
  others = elector_wording_format_nodes (&self->config, has_some, &n_others);
  if (length == 1)
    g_string_append_printf (
        text,
        ngettext ("Entry 1 of node %s is committed: a majority stores it, and every future leader will have it.",
                  "Entry 1 of nodes %s is committed: a majority stores it, and every future leader will have it.",
                  n_holders),
        holders);
  else
    g_string_append_printf (text,
                            ngettext ("The first %u entries of node %s are committed: a majority stores them, and "
                                      "every future leader will have them.",
                                      "The first %u entries of nodes %s are committed: a majority stores them, and "
                                      "every future leader will have them.",
                                      n_holders),
                            length, holders);
  if (n_others > 0)
    g_string_append_printf (g_string_append_c (text, ' '),
                            ngettext ("Node %s has only some of them.", "Nodes %s have only some of them.", n_others),
                            others);
  g_string_append_printf (text, " %s", _ ("No other entry can have been committed."));
}

char *
elector_exercise_format_commit_bound (const ElectorExercise *self)
{
  ElectorCommitBound bound;
  GString *text = NULL;

  if (!elector_commit_bound_init (&bound, self))
    return NULL;
  if (bound.n_replicated == 0)
    return g_strdup (_ ("No entry is stored on a majority, so none is committed."));
  text = g_string_new (NULL);
  if (bound.committed.length == 0)
    g_string_append (text, _ ("No entry can have been committed."));
  else
    append_committed (text, self, &bound);
  if (bound.rival != ELECTOR_NO_NODE)
    g_string_append_printf (g_string_append_c (text, ' '),
                            _ ("A majority stores entry %u, but node %s lacks it and has an entry of a later term."),
                            bound.committed.length + 1, elector_config_name_node (&self->config, bound.rival));
  return elector_vocabulary_reword (&self->config, g_string_free (text, FALSE));
}

/* Names the nodes that would have rejected the leader, or the entries that such nodes had. */
static void
append_rejecters (GString *text, const ElectorExercise *self, const ElectorImpossibleTerm *reason)
{
  guint n = 0;
  g_autofree char *nodes = elector_wording_format_nodes (&self->config, reason->is_final, &n);

  if (n > 0)
    g_string_append_printf (
        g_string_append_c (text, ' '),
        ngettext ("Node %s already had its given log, which no later leader can have sent to it.",
                  "Nodes %s already had their given logs, which no later leader can have sent to them.", n),
        nodes);
  for (guint position = 0; position < self->config.n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (&self->config, position);
      guint32 index = reason->branches[node];

      if (index > 0)
        g_string_append_printf (g_string_append_c (text, ' '),
                                n++ == 0 ? _ ("One had the log of node %s up to index %u (term %u).")
                                         : _ ("Another had the log of node %s up to index %u (term %u)."),
                                elector_config_name_node (&self->config, node), index,
                                elector_entries_get_term (elector_exercise_get_log (self, node), index));
    }
  for (guint i = 0; i < reason->n_leaders; i++)
    g_string_append_printf (
        g_string_append_c (text, ' '),
        n++ == 0
            ? _ ("One was the future leader of term %u: no leader in between can have sent it the log that it was elected with.")
            : _ ("Another was the future leader of term %u: no leader in between can have sent it the log that it was elected with."),
        reason->leaders[i]);
}

char *
elector_exercise_format_warning (const ElectorExercise *self)
{
  ElectorImpossibleTerm reason;
  GString *text = NULL;

  if (!elector_exercise_has_logs (self) || !elector_impossible_term_find (&reason, self))
    return NULL;
  text = g_string_new (NULL);
  g_string_printf (text, _ ("Warning: no run of Raft can produce these logs, because nobody can have won term %u."),
                   reason.term);
  g_string_append_c (text, ' ');
  if (reason.log.length == 0)
    g_string_append (text, _ ("Its entries begin at index 1, so its leader was elected with an empty log."));
  else
    g_string_append_printf (text,
                            _ ("Its entries begin at index %u, so its leader was elected with a log that ends at index "
                               "%u (term %u)."),
                            reason.log.length + 1, reason.log.length, reason.log.last->term);
  g_string_append_printf (g_string_append_c (text, ' '),
                          ngettext ("It needed %u of %u votes, but at least %u node had a more up-to-date log by then.",
                                    "It needed %u of %u votes, but at least %u nodes had more up-to-date logs by then.",
                                    reason.n_rejections),
                          elector_config_get_majority (&self->config), self->config.n_nodes, reason.n_rejections);
  append_rejecters (text, self, &reason);
  return elector_vocabulary_reword (&self->config, g_string_free (text, FALSE));
}
