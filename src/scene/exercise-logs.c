/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/exercise-logs.h"

#include "textbook/candidates.h"

void
elector_log_grid_init_for_exercise (ElectorLogGrid *self, const ElectorExercise *exercise, gboolean is_answer)
{
  const ElectorConfig *config = &exercise->config;
  ElectorCommitBound bound;

  elector_log_grid_init (self);
  self->config = config;
  self->knows_commits = is_answer && elector_commit_bound_init (&bound, exercise);
  if (self->knows_commits)
    self->committed = bound.committed;
  for (guint position = 0; position < config->n_nodes; position++)
    {
      guint node = elector_config_get_ring_node (config, position);
      const ElectorGivenNode *given = &config->given->nodes[node - 1];
      ElectorLogGridRow *row =
          elector_log_grid_add_row (self, elector_config_name_node (config, node), given->runs, given->n_runs);

      row->condition = exercise->crashed[node] ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_UP;
    }
}
