/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/node-labels.h"

#include "base/text-template.h"
#include "core/node-ids.h"
#include "core/node-text.h"
#include "core/replicas.h"
#include "core/stores.h"
#include "core/vocabulary.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A longer list of in-sync replicas is replaced by their number. */
#define LONGEST_LIST "{2,3,4,5}"

static const char *
get_title (const ElectorConfig *config, guint node, ElectorRole role)
{
  const char *word = elector_vocabulary_get_role (config, node, role);
  g_autofree char *title = elector_config_is_server (config, node) ? elector_text_capitalize (word) : NULL;

  if (config->protocol->is_leaderless && role == ELECTOR_ROLE_FOLLOWER)
    return _ ("Node");
  return title != NULL ? g_intern_string (title) : word;
}

/* Returns the word that replaces the role's title while the node knows no leader, or NULL. */
static const char *
get_leaderless (const ElectorConfig *config, guint node, ElectorRole role)
{
  if (role != ELECTOR_ROLE_FOLLOWER || elector_config_is_server (config, node))
    return NULL;
  return elector_vocabulary_get_leaderless (config);
}

const char *
elector_node_label_get_role (const ElectorConfig *config, guint node, ElectorRole role, guint leader)
{
  const char *leaderless = leader == ELECTOR_NO_NODE ? get_leaderless (config, node, role) : NULL;

  return leaderless != NULL ? leaderless : get_title (config, node, role);
}

const char *
elector_node_label_get_legend (const ElectorConfig *config, guint node, ElectorRole role)
{
  const char *title = get_title (config, node, role);
  const char *leaderless = get_leaderless (config, node, role);
  g_autofree char *both = NULL;

  if (leaderless == NULL)
    return title;
  /* Translators: two labels that share a sign in the legend: "Follower or Looking" */
  both = g_strdup_printf (C_ ("roles", "%s or %s"), title, leaderless);
  return g_intern_string (both);
}

/* The leader's heartbeat goes from each node to the next. Unless the algorithm needs the whole ring, it skips a node
 * that it cannot reach. */
static gboolean
ring_delivers (const ElectorTopology *topology, guint leader, guint node)
{
  const ElectorConfig *config = topology->config;
  gboolean skips = elector_config_get_need (config) != ELECTOR_NEED_RING;
  guint position = elector_config_get_ring_position (config, leader);
  guint sender = leader;

  /* Every node asks after every event, so a large ring without faults is not walked. */
  if (elector_topology_is_whole (topology) && elector_topology_count_up (topology, ELECTOR_NO_NODE) == config->n_nodes)
    return TRUE;
  for (;;)
    {
      guint next = elector_config_get_ring_node (config, ++position % config->n_nodes);
      gboolean arrives = elector_topology_delivers (topology, sender, next);

      if (next == node || (!arrives && !skips))
        return arrives;
      if (arrives)
        sender = next;
    }
}

/* Whether news of the leader can reach a node, on the path that the algorithm uses. The holder of a lock sends nothing
 * to the other nodes, which learn of it from a store. */
static gboolean
hears_leader (const ElectorTopology *topology, guint leader, guint node)
{
  const ElectorConfig *config = topology->config;
  gboolean is_built_in_ring = config->protocol->is_ring && config->protocol->script == NULL;
  ElectorNodeSet stores = { 0 };

  /* A ring program that can do without the whole ring may broadcast its heartbeats. */
  if (is_built_in_ring || elector_config_get_need (config) == ELECTOR_NEED_RING)
    return ring_delivers (topology, leader, node);
  if (elector_protocol_get_selection (config->protocol) == ELECTOR_SELECTION_LOCK)
    stores = elector_config_list_servers (config);
  if (stores.n == 0)
    return elector_topology_delivers (topology, leader, node);
  for (guint store = 1; store <= config->n_nodes; store++)
    if (elector_node_set_has (&stores, store) && elector_topology_delivers (topology, leader, store)
        && elector_topology_connects (topology, store, node))
      return TRUE;
  return FALSE;
}

/* Whether a follower that names no leader really knows none. Logs need not name it, and a program's standby need not
 * keep track of the lock's holder. */
static gboolean
always_names_leader (const ElectorConfig *config)
{
  gboolean is_lock = elector_protocol_get_selection (config->protocol) == ELECTOR_SELECTION_LOCK;

  return config->start == 0 && !(is_lock && config->protocol->script != NULL);
}

ElectorBelief
elector_node_read_belief (const ElectorState *state, ElectorNodeId node)
{
  const ElectorTopology topology = elector_state_get_topology (state);
  const ElectorConfig *config = state->config;
  const ElectorStatus *status = elector_topology_get_status (&topology, node);
  const ElectorStatus *leader = NULL;

  if (status->role != ELECTOR_ROLE_FOLLOWER || !elector_status_is_up (status) || status->leader == node
      || config->protocol->is_leaderless || elector_config_is_server (config, node))
    return ELECTOR_BELIEF_NONE;
  if (status->leader == ELECTOR_NO_NODE)
    return always_names_leader (config) ? ELECTOR_BELIEF_NO_LEADER : ELECTOR_BELIEF_NONE;
  leader = elector_topology_get_status (&topology, status->leader);
  if (leader->condition == ELECTOR_CONDITION_CRASHED)
    return ELECTOR_BELIEF_LEADER_DOWN;
  if (leader->condition == ELECTOR_CONDITION_PAUSED)
    return ELECTOR_BELIEF_LEADER_PAUSED;
  return hears_leader (&topology, status->leader, node) ? ELECTOR_BELIEF_LEADER : ELECTOR_BELIEF_LEADER_CUT_OFF;
}

/* A controller is no replica, so it has no log. Some values exist only on servers. */
gboolean
elector_node_has_field (const ElectorConfig *config, guint node, ElectorField field)
{
  if (elector_protocol_get_field_name (config->protocol, field) == NULL)
    return FALSE;
  if (field == ELECTOR_FIELD_LOG_LENGTH || field == ELECTOR_FIELD_LOG_TERM || field == ELECTOR_FIELD_COMMIT)
    return !elector_config_is_controller (config, node);
  return field < ELECTOR_FIELD_VALUES || (config->protocol->server_values >> (field - ELECTOR_FIELD_VALUES) & 1) == 0
         || elector_config_is_server (config, node);
}

static ElectorLabelValues
make_lines (const char *first, const char *second)
{
  ElectorLabelValues values = { 0 };

  g_strlcpy (values.lines[0], first, sizeof values.lines[0]);
  g_strlcpy (values.lines[1], second, sizeof values.lines[1]);
  return values;
}

static ElectorLabelValues
make_out_of_sync (const char *second)
{
  ElectorLabelValues values = make_lines (_ ("out of sync"), second);

  values.is_behind = TRUE;
  return values;
}

/* A replica's second line takes the place of its term. */
ElectorLabelValues
elector_node_label_sample (const ElectorConfig *config)
{
  return elector_config_has_controller (config) ? make_out_of_sync ("") : elector_config_sample_node_values (config);
}

static ElectorLabelValues
read_controller (const ElectorConfig *config, guint32 in_sync)
{
  g_autofree char *set = elector_config_format_value (config, &(ElectorValue) { .kind = ELECTOR_VALUE_NODES }, in_sync);
  g_autoptr (GString) narrow = g_string_new (set);
  g_autofree char *text = NULL;

  g_string_replace (narrow, " ", "", 0);
  if (in_sync == 0)
    return make_lines ("", _ ("ISR is empty"));
  if (narrow->len > strlen (LONGEST_LIST))
    /* Translators: a number of replicas */
    text = g_strdup_printf (_ ("ISR size %d"), __builtin_popcount (in_sync));
  else
    /* Translators: the in-sync replicas, like "{2,3}" */
    text = g_strdup_printf (_ ("ISR %s"), narrow->str);
  return make_lines ("", text);
}

/* A replica may lead if the controller trusts it to have every committed entry, in the ISR or not. Any other is out of
 * sync, and at best a last resort. A node that believes it leads shows its term instead of its prospects. */
static ElectorLabelValues
read_replica (const ElectorReplicas *replicas, ElectorNodeId node, gboolean leads)
{
  /* Translators: stands beside a replica that becomes the leader only if no other can; keep it short */
  const char *prospect = elector_node_mask_has (replicas->eligible, node) ? _ ("last resort") : _ ("cannot lead");

  if (elector_node_mask_has (replicas->in_sync, node))
    return make_lines (_ ("in sync"), leads ? "" : _ ("may lead"));
  if (elector_node_mask_has (replicas->complete, node))
    return make_lines (_ ("may lead"), leads ? "" : _ ("not in ISR"));
  return make_out_of_sync (leads ? "" : prospect);
}

ElectorLabelValues
elector_node_label_read (const ElectorState *state, ElectorNodeId node)
{
  const ElectorNodeState *controller = elector_state_get_node (state, ELECTOR_CONTROLLER);
  ElectorReplicas replicas;

  /* A controller has no view before its first appointment. */
  if (!elector_config_has_controller (state->config) || controller->status.term == 0)
    return elector_state_read_node_values (state, node);
  replicas = elector_config_read_replicas (state->config, controller->values);
  if (node == ELECTOR_CONTROLLER)
    return read_controller (state->config, replicas.in_sync);
  return read_replica (&replicas, node, elector_status_leads (&elector_state_get_node (state, node)->status));
}

ElectorNodeId
elector_config_find_name (const ElectorConfig *self, const char *name)
{
  for (guint i = 0; self->names != NULL && i < self->n_nodes; i++)
    if (g_ascii_strcasecmp (self->names[i], name) == 0)
      return (ElectorNodeId) (i + 1);
  return ELECTOR_NO_NODE;
}

gboolean
elector_config_has_letters (const ElectorConfig *self)
{
  return self->names != NULL && self->start == 0 && g_ascii_isalpha (self->names[0][0]) && self->names[0][1] == '\0';
}
