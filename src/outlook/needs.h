/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a cluster, or one side of a partition, lacks in order to elect a leader (core/needs.h), in translated words. */

#pragma once

#include "core/needs.h"
#include "core/state.h"

/* Up to so many nodes are named in a sentence. */
#define ELECTOR_OUTLOOK_MAX_NAMED 4

/* Returns a sentence that says what is missing, or NULL if the need is met. */
char *elector_need_format_obstacle (const ElectorTopology *topology);

/* The label of one side of a partition. */
typedef struct
{
  guint n_up;
  gboolean is_stuck;   /* It cannot elect a leader. FALSE is no guarantee that it can. */
  const char *verdict; /* "no majority"; empty if the algorithm declares no need */
} ElectorSide;

/* Reads the side that a node is on. */
ElectorSide elector_side_read (const ElectorState *state, ElectorNodeId member);

/* Returns "2 nodes up". */
char *elector_side_format_count (const ElectorSide *self, const ElectorConfig *config);
