/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A set of nodes, whether it is a majority, and how a sentence names it. */

#pragma once

#include "core/protocol.h"

typedef struct
{
  guint32 bits[ELECTOR_MAX_NODES / 32 + 1]; /* bit i % 32 of [i / 32]: node i is in the set */
  guint n;
} ElectorNodeSet;

static inline gboolean
elector_node_set_has (const ElectorNodeSet *self, guint node)
{
  return (self->bits[node / 32] >> node % 32 & 1) != 0;
}

static inline void
elector_node_set_add (ElectorNodeSet *self, guint node)
{
  if (node == ELECTOR_NO_NODE || elector_node_set_has (self, node))
    return;
  self->bits[node / 32] |= 1u << node % 32;
  self->n++;
}

static inline void
elector_node_set_remove (ElectorNodeSet *self, guint node)
{
  self->n -= elector_node_set_has (self, node);
  self->bits[node / 32] &= ~(1u << node % 32);
}

/* mask has bit i for node i + 1, like ElectorReplicas. */
static inline ElectorNodeSet
elector_node_set_from_mask (guint32 mask)
{
  return (ElectorNodeSet) { { mask << 1, mask >> 31 }, (guint) __builtin_popcount (mask) };
}

static inline gboolean
elector_node_mask_has (guint32 mask, guint node)
{
  return node - 1 < 32 && (mask >> (node - 1) & 1) != 0;
}

/* Returns the smallest majority of n nodes, voters or stores. */
static inline guint
elector_get_majority (guint n)
{
  return n / 2 + 1;
}

static inline gboolean
elector_is_majority (guint count, guint n)
{
  return count >= elector_get_majority (n);
}

/* Returns the smallest majority of all configured nodes. */
static inline guint
elector_config_get_majority (const ElectorConfig *self)
{
  return elector_get_majority (self->n_nodes);
}

/* Returns the lowest node, or ELECTOR_NO_NODE. */
ElectorNodeId elector_node_set_get_first (const ElectorNodeSet *self);

/* Returns "2", "1, 2 and 4", or after max_named nodes "1, 2 and 7 others", translated. The set is not empty. */
char *elector_node_set_format (const ElectorNodeSet *self, const ElectorConfig *config, guint max_named);
