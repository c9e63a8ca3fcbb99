/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Who can reach whom, how long it takes, what gets lost. */

#pragma once

#include "core/record.h"

/* An ordered link is like a TCP connection that may break and be opened again: it can delay and lose messages, but it
 * delivers each at most once, and in the order in which they were sent. */
typedef enum
{
  ELECTOR_LINKS_UNORDERED,
  ELECTOR_LINKS_ORDERED,
  ELECTOR_LINKS_AS_DECLARED /* by the program; only in ElectorScenarioParts */
} ElectorLinkOrder;

/* What a scenario says about the network. */
typedef struct
{
  ElectorRange delay;
  guint loss;      /* per million */
  guint duplicate; /* per million */
  guint packet_loss; /* per million; a lost packet is sent again, see sim/world-packets.c */
  ElectorLinkOrder order; /* of all links. Packet loss makes them ordered for the rest of the run. */
  ElectorTime connection_timeout; /* after which the nodes replace a stalled connection; 0: they leave that to TCP */
} ElectorNetworkConfig;

typedef struct
{
  ElectorNodeId from;
  ElectorNodeId to;
} ElectorLink;

/* What is true of one direction of a link instead of what is true of all. */
typedef struct
{
  ElectorLink link;
  ElectorNetworkConfig config;
} ElectorLinkConfig;

/* Only what is unlike the rest is stored. Two nodes can talk when they are in the same group and the link is not
 * cut. */
typedef struct
{
  ElectorNetworkConfig config; /* of every link that has none of its own */
  guint n_nodes;
  gboolean partitioned;
  gboolean has_total_loss; /* Some link loses everything. */
  guint16 *groups; /* of node i at [i - 1] */
  ElectorLink *cuts; /* one way each, sorted */
  guint n_cuts;
  guint cuts_capacity;
  ElectorLinkConfig *links; /* one way each, in the order in which they came to be */
  guint32 *sorted_links;    /* the indices of links, sorted like cuts */
  guint n_links;
} ElectorNetwork;

void elector_network_config_init (ElectorNetworkConfig *self);
gboolean elector_network_config_loses_everything (const ElectorNetworkConfig *config);
void elector_network_init (ElectorNetwork *self, const ElectorNetworkConfig *config, guint n_nodes);
void elector_network_copy (ElectorNetwork *self, const ElectorNetwork *other);
void elector_network_clear (ElectorNetwork *self);

gboolean elector_network_is_cut (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to);
gboolean elector_network_can_deliver (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to);
gboolean elector_network_is_whole (const ElectorNetwork *self);
ElectorLinkConfig *elector_network_find_link (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to);
gboolean elector_network_fold (ElectorNetwork *self, const ElectorRecord *record);

/* The share of messages whose first attempt may fail: the higher of loss and packet loss. */
static inline guint
elector_network_config_get_any_loss (const ElectorNetworkConfig *self)
{
  return MAX (self->loss, self->packet_loss);
}

/* These are asked for every message: no calls where all links are alike. */

static inline gboolean
elector_network_is_ordered (const ElectorNetwork *self)
{
  return self->config.order == ELECTOR_LINKS_ORDERED;
}

/* Whether a message from one node can reach the other now. */
static inline gboolean
elector_network_is_open (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to)
{
  return self->groups[from - 1] == self->groups[to - 1]
         && (self->n_cuts == 0 || !elector_network_is_cut (self, from, to));
}

/* What messages from one node to the other have to expect. Borrowed, until the network changes. */
static inline const ElectorNetworkConfig *
elector_network_get_config (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to)
{
  const ElectorLinkConfig *own = self->n_links > 0 ? elector_network_find_link (self, from, to) : NULL;

  return own != NULL ? &own->config : &self->config;
}

void elector_groups_number (const guint16 *groups, guint n_nodes, guint16 *numbered);
