/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/needs.h"

#include "core/node-ids.h"
#include "core/replicas.h"
#include "core/stores.h"

#include <glib/gi18n-lib.h>

static guint
count_stores_up (const ElectorTopology *topology, const ElectorNodeSet *stores, guint member)
{
  guint n = 0;

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    n += elector_node_set_has (stores, node) && elector_topology_is_up (topology, node)
         && elector_topology_is_beside (topology, node, member);
  return n;
}

/* --- What is missing --- */

/* Whether the need would be met if no link lost everything. */
static gboolean
is_loss_to_blame (const ElectorTopology *topology)
{
  ElectorTopology lossless = *topology;

  lossless.ignores_loss = TRUE;
  return elector_need_is_met (&lossless);
}

static char *
format_missing_majority (const ElectorTopology *topology)
{
  guint n = topology->config->n_nodes;
  guint n_up = elector_topology_count_up (topology, ELECTOR_NO_NODE);
  guint quorum = elector_config_get_majority (topology->config);
  guint largest = 0;

  if (n_up < quorum)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Only %u of %u nodes is up, and a leader needs %u votes.",
                                         "Only %u of %u nodes are up, and a leader needs %u votes.", n_up),
                            n_up, n, quorum);
  for (guint node = 1; node <= n && largest < quorum; node++)
    largest = MAX (largest, elector_topology_count_up (topology, node));
  if (largest < quorum)
    return g_strdup_printf (_ ("No side has a majority: a leader needs %u nodes that are up and connected."), quorum);
  if (is_loss_to_blame (topology))
    return g_strdup_printf (_ ("Links lose every message, so no node reaches the %u nodes that a leader needs."),
                            quorum);
  return g_strdup_printf (_ ("Links are cut, so no node reaches the %u nodes that a leader needs."), quorum);
}

static char *
format_broken_ring (const ElectorTopology *topology)
{
  ElectorNodeSet missing = { 0 };
  ElectorLink gap = { 0 };

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (!elector_topology_is_up (topology, node))
      elector_node_set_add (&missing, node);
  if (missing.n > 0)
    {
      g_autofree char *list = elector_node_set_format (&missing, topology->config, ELECTOR_OUTLOOK_MAX_NAMED);

      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "The ring is broken at node %s, so no election can finish.",
                                           "The ring is broken at nodes %s, so no election can finish.", missing.n),
                              list);
    }
  elector_topology_find_ring_gap (topology, &gap);
  return g_strdup_printf (_ ("The ring is broken between nodes %u and %u, so no election can finish."),
                          elector_config_get_id (topology->config, gap.from),
                          elector_config_get_id (topology->config, gap.to));
}

static char *
format_missing_store (const ElectorTopology *topology, guint store)
{
  const char *name = _ (topology->config->protocol->server);
  guint id = elector_config_get_id (topology->config, store);

  if (elector_topology_get_status (topology, store)->condition == ELECTOR_CONDITION_PAUSED)
    /* Translators: here and in the next three, %s is "API server" or "store" */
    return g_strdup_printf (_ ("The %s (node %u) is paused, so nobody can acquire or renew the lease."), name, id);
  if (!elector_topology_is_up (topology, store))
    return g_strdup_printf (_ ("The %s (node %u) is down, so nobody can acquire or renew the lease."), name, id);
  if (elector_topology_count_up (topology, ELECTOR_NO_NODE) == 1)
    return g_strdup_printf (_ ("Only the %s is up, and it never holds the lease itself."), name);
  return g_strdup_printf (_ ("No node that is up reaches the %s, so nobody can acquire or renew the lease."), name);
}

static char *
format_missing_stores (const ElectorTopology *topology)
{
  ElectorNodeSet stores = elector_config_list_servers (topology->config);
  guint n_up = count_stores_up (topology, &stores, ELECTOR_NO_NODE);

  if (stores.n == 1)
    return format_missing_store (topology, elector_node_set_get_first (&stores));
  if (!elector_is_majority (n_up, stores.n))
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Only %u of %u stores is up, and the lease needs %u.",
                                         "Only %u of %u stores are up, and the lease needs %u.", n_up),
                            n_up, stores.n, elector_get_majority (stores.n));
  if (n_up == elector_topology_count_up (topology, ELECTOR_NO_NODE))
    return g_strdup (_ ("Only stores are up, and they never hold the lease themselves."));
  return g_strdup_printf (_ ("No candidate reaches the %u stores that the lease needs."),
                          elector_get_majority (stores.n));
}

static char *
format_missing_appointment (const ElectorTopology *topology)
{
  ElectorNodeSet awaited =
      elector_node_set_from_mask (elector_topology_read_replicas (topology, ELECTOR_CONTROLLER).eligible);
  g_autofree char *list = NULL;

  if (!elector_topology_is_up (topology, ELECTOR_CONTROLLER))
    return g_strdup_printf (elector_topology_get_status (topology, ELECTOR_CONTROLLER)->condition
                                    == ELECTOR_CONDITION_PAUSED
                                ? _ ("The controller (node %u) is paused, so no leader can be appointed.")
                                : _ ("The controller (node %u) is down, so no leader can be appointed."),
                            elector_config_get_id (topology->config, ELECTOR_CONTROLLER));
  if (elector_topology_count_up (topology, ELECTOR_NO_NODE) == 1)
    return g_strdup (_ ("Only the controller is up, and it never leads."));
  if (elector_topology_count_reach (topology, ELECTOR_CONTROLLER) == 1)
    return g_strdup (_ ("No replica is connected with the controller."));
  if (awaited.n == 0)
    return g_strdup (_ ("No replica may lead."));
  list = elector_node_set_format (&awaited, topology->config, ELECTOR_OUTLOOK_MAX_NAMED);
  return g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE,
                   "The controller waits for node %s, because the replicas that it reaches may lack committed writes.",
                   "The controller waits for nodes %s, because the replicas that it reaches may lack committed writes.",
                   awaited.n),
      list);
}

char *
elector_need_format_obstacle (const ElectorTopology *topology)
{
  if (elector_need_is_met (topology))
    return NULL;
  if (elector_topology_count_up (topology, ELECTOR_NO_NODE) == 0)
    return g_strdup (_ ("No node is up."));
  switch (elector_config_get_need (topology->config))
    {
    case ELECTOR_NEED_MAJORITY:
      return format_missing_majority (topology);
    case ELECTOR_NEED_SERVER:
      return format_missing_stores (topology);
    case ELECTOR_NEED_CONTROLLER:
      return format_missing_appointment (topology);
    default:
      return format_broken_ring (topology);
    }
}

/* --- Sides --- */

/* Says what a side lacks on which no node can hold the lease. */
static const char *
get_lease_obstacle (const ElectorTopology *topology, ElectorNodeId member)
{
  ElectorNodeSet stores = elector_config_list_servers (topology->config);
  g_autofree char *text = NULL;

  if (elector_is_majority (count_stores_up (topology, &stores, member), stores.n))
    return _ ("no candidate");
  if (stores.n > 1)
    return _ ("too few stores");
  /* Translators: %s is "API server" or "store" */
  text = g_strdup_printf (_ ("no %s"),
                          elector_vocabulary_get_word (topology->config, _ (topology->config->protocol->server)));
  return g_intern_string (text);
}

static const char *
get_side_verdict (const ElectorTopology *topology, const ElectorSide *side, ElectorNodeId member)
{
  if (topology->config->protocol->is_leaderless)
    return "";
  switch (elector_config_get_need (topology->config))
    {
    case ELECTOR_NEED_MAJORITY:
      if (!side->is_stuck)
        return _ ("majority");
      return side->n_up >= elector_config_get_majority (topology->config) ? _ ("no connected majority")
                                                                          : _ ("no majority");
    case ELECTOR_NEED_RING:
    case ELECTOR_NEED_REVERSED_RING:
      return _ ("ring broken");
    case ELECTOR_NEED_SERVER:
      return side->is_stuck ? get_lease_obstacle (topology, member) : _ ("can hold the lease");
    case ELECTOR_NEED_ONE_NODE:
      return side->is_stuck ? "" : _ ("can elect a leader");
    default:
      return "";
    }
}

/* A side needs no controller while its leader can commit, and has no use for one without enough replicas. */
static void
label_replicas (ElectorSide *side, const ElectorTopology *topology, ElectorNodeId member)
{
  gboolean has_controller = elector_topology_is_up (topology, ELECTOR_CONTROLLER)
                            && elector_topology_is_beside (topology, ELECTOR_CONTROLLER, member);
  gboolean can_appoint = elector_need_is_met_beside (topology, member);
  gboolean commits = FALSE;

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    commits |= elector_topology_is_beside (topology, node, member) && elector_topology_leads (topology, node)
               && elector_topology_reaches_write_quorum (topology, node);
  side->is_stuck = !commits && !(can_appoint && elector_replicas_suffice_beside (topology, member));
  if (!has_controller)
    side->verdict = commits ? _ ("leader, no controller") : _ ("no controller");
  else if (side->is_stuck)
    side->verdict = can_appoint ? _ ("too few replicas") : _ ("no eligible replica");
  else
    side->verdict = _ ("has the controller");
}

ElectorSide
elector_side_read (const ElectorState *state, ElectorNodeId member)
{
  ElectorTopology topology = elector_state_get_topology (state);
  ElectorSide side;

  side.n_up = elector_topology_count_up (&topology, member);
  side.is_stuck = !elector_need_is_met_beside (&topology, member);
  side.verdict = get_side_verdict (&topology, &side, member);
  if (elector_config_has_controller (state->config))
    label_replicas (&side, &topology, member);
  return side;
}

char *
elector_side_format_count (const ElectorSide *self, const ElectorConfig *config)
{
  /* Translators: how many nodes are up on one side of a partition */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u node up", "%u nodes up", self->n_up), self->n_up);
}
