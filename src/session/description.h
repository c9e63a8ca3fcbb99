/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A state in words, for screen readers and as the text alternative of a picture.
 *
 * All texts are translated, use the vocabulary of the system, and are freed with g_free(). They are made to be heard:
 * they have no symbols, and no number without a word that says what it counts. Their length is bounded. */

#pragma once

#include "core/state.h"
#include "outlook/outlook.h"
#include "trace/focus.h"

/* "Node 3, Follower" */
char *elector_describe_role (const ElectorState *state, ElectorNodeId node);

/* What a node holds: "Term 4. Follows node 1. Voted for node 1. Log: …." A node that is down has only what persists. */
char *elector_describe_node (const ElectorState *state, ElectorNodeId node);

/* "entry 1 of term 1, entries 2 to 3 of term 4", or "empty". It is not yet in a system's vocabulary. */
char *elector_describe_log (ElectorEntries log);

/* Partitions, cut links and message loss. It is empty if the network has none of them. */
char *elector_describe_links (const ElectorState *state);

/* "In flight: RequestVote from node 2 to nodes 1 and 3." It is empty if no message is in flight. */
char *elector_describe_messages (const ElectorState *state);

/* Where things stand: the header (outlook/header.h), who campaigns or is down, and the links. outlook may be NULL. */
char *elector_describe_standing (const ElectorState *state, const ElectorOutlook *outlook);

/* All of the above, a line for each: where things stand, the nodes, and the messages. */
char *elector_describe_state (const ElectorState *state, const ElectorOutlook *outlook);

/* What a lesson's step emphasizes, a line for each: its nodes, messages, log entries and notes. It may be empty. */
char *elector_describe_focus (const ElectorState *state, const ElectorFocus *focus);

/* Where things stand, and a line for each node. outlook may be NULL. */
char *elector_describe_cluster (const ElectorState *state, const ElectorOutlook *outlook);
