/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The property "writes" as an invariant over the states of the nodes.
 *
 * The search without a bound on messages has no state outside the nodes, so it cannot keep the client of
 * explorer-client.c. Instead, each node has a history variable with the log indices at which it has committed a write.
 * A write is lost exactly if two are committed at the same index, in either order. */

#pragma once

#include "explorer-model.h"

/* It follows the extra timers of an ElectorModelNode, and survives a crash. */
typedef struct
{
  guint64 indices;   /* bit i: the node has committed a write at index i + 1 */
  guint64 overwrote; /* it has committed two writes at the same index */
} ElectorCommits;

/* Returns the history of a node, which is empty if the model does not keep one. */
static inline ElectorCommits
elector_commits_get (const ElectorModel *model, const ElectorModelNode *node)
{
  if (model->commits_offset == 0)
    return (ElectorCommits) { 0 };
  return *(const ElectorCommits *) (gconstpointer) ((const guint8 *) node + model->commits_offset);
}

void elector_commits_note_commit (ElectorModel *model, ElectorModelNode *node, guint index);
gboolean elector_commits_conflict (const ElectorModel *model, const guint16 *words);
