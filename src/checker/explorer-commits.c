/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-commits.h"

/* Records that a node commits a write at a log index from 1 to 64.
 *
 * Index 0 is a write that bypasses the log. Its position depends on what other nodes had written when this one became
 * leader, which no history of a single node can express. The search then has to fall back to a list of messages. */
void
elector_commits_note_commit (ElectorModel *model, ElectorModelNode *node, guint index)
{
  ElectorCommits *commits;
  guint64 bit;

  if (model->commits_offset == 0)
    return;
  if (index == 0)
    {
      g_atomic_int_set (&model->too_many, TRUE);
      return;
    }
  commits = (ElectorCommits *) (gpointer) ((guint8 *) node + model->commits_offset);
  bit = G_GUINT64_CONSTANT (1) << (index - 1);
  commits->overwrote |= (commits->indices & bit) != 0;
  commits->indices |= bit;
}

/* Whether two writes were committed at the same index on the path to a state. */
gboolean
elector_commits_conflict (const ElectorModel *model, const guint16 *words)
{
  guint64 taken = 0;

  for (guint i = 0; i < model->n_nodes; i++)
    {
      ElectorCommits commits = elector_commits_get (model, elector_model_get_node (model, words, i));

      if (commits.overwrote || (commits.indices & taken) != 0)
        return TRUE;
      taken |= commits.indices;
    }
  return FALSE;
}
