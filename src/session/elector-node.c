/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-node.h"

#include "core/replicas.h"
#include "session/description.h"
#include "trace/node-labels.h"

#include <string.h>

struct _ElectorNode
{
  GObject parent_instance;

  ElectorNodeId id;
  const char *name; /* interned */
  const struct ElectorNodeIds *ids; /* by which its leader is named */
  const ElectorProtocol *protocol; /* only compared */
  ElectorStatus status;
  guint32 values[7]; /* the others that the description has */
  ElectorReplicas replicas; /* as the controller sees them */
  char *label;
  char *description;
};

G_DEFINE_FINAL_TYPE (ElectorNode, elector_node, G_TYPE_OBJECT)

enum
{
  PROP_ROLE = 1,
  PROP_CONDITION,
  PROP_LEADER,
  PROP_TERM,
  PROP_DESCRIPTION,
  N_PROPS
};

static GParamSpec *properties[N_PROPS];

/* The value of one of the numeric properties. */
static guint
get_number (const ElectorStatus *status, guint prop_id)
{
  const guint numbers[] = { [PROP_ROLE] = status->role, [PROP_CONDITION] = status->condition,
                            [PROP_LEADER] = status->leader, [PROP_TERM] = status->term };

  return numbers[prop_id];
}

static void
elector_node_finalize (GObject *object)
{
  g_clear_pointer (&ELECTOR_NODE (object)->label, g_free);
  g_clear_pointer (&ELECTOR_NODE (object)->description, g_free);
  G_OBJECT_CLASS (elector_node_parent_class)->finalize (object);
}

static void
elector_node_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  ElectorNode *self = ELECTOR_NODE (object);

  if (prop_id == PROP_DESCRIPTION)
    g_value_set_string (value, self->description);
  else
    g_value_set_uint (value, get_number (&self->status, prop_id));
}

static void
elector_node_class_init (ElectorNodeClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  const GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;

  object_class->finalize = elector_node_finalize;
  object_class->get_property = elector_node_get_property;
  properties[PROP_ROLE] = g_param_spec_uint ("role", NULL, NULL, 0, ELECTOR_N_ROLES - 1, 0, flags);
  properties[PROP_CONDITION] = g_param_spec_uint ("condition", NULL, NULL, 0, ELECTOR_N_CONDITIONS - 1, 0, flags);
  properties[PROP_LEADER] = g_param_spec_uint ("leader", NULL, NULL, 0, ELECTOR_MAX_NODES, 0, flags);
  properties[PROP_TERM] = g_param_spec_uint ("term", NULL, NULL, 0, G_MAXUINT32, 0, flags);
  properties[PROP_DESCRIPTION] = g_param_spec_string ("description", NULL, NULL, NULL, flags);
  g_object_class_install_properties (object_class, N_PROPS, properties);
}

static void
elector_node_init (ElectorNode *self)
{
}

ElectorNode *
elector_node_new (ElectorNodeId id, const ElectorState *state)
{
  ElectorNode *self = g_object_new (ELECTOR_TYPE_NODE, NULL);

  self->id = id;
  elector_node_update (self, state);
  return self;
}

void
elector_node_update (ElectorNode *self, const ElectorState *state)
{
  const ElectorNodeState *node = elector_state_get_node (state, self->id);
  const ElectorStatus *status = &node->status, before = self->status;
  const char *name = elector_config_name_node (state->config, self->id);
  const guint32 values[G_N_ELEMENTS (self->values)] = { node->vote_term, node->vote, node->forgot_vote,
                                                        node->log_length, node->log_term, node->commit,
                                                        elector_node_read_belief (state, self->id) };
  ElectorReplicas replicas =
    elector_config_read_replicas (state->config, elector_state_get_node (state, ELECTOR_CONTROLLER)->values);

  if (self->name == name && self->status.role == status->role && self->status.condition == status->condition
      && self->status.leader == status->leader && self->status.failed == status->failed
      && self->status.term == status->term && memcmp (self->values, values, sizeof values) == 0
      && memcmp (&self->replicas, &replicas, sizeof replicas) == 0
      && self->ids == state->config->ids && self->protocol == state->config->protocol)
    return;
  self->name = name;
  self->ids = state->config->ids;
  self->protocol = state->config->protocol;
  self->status = *status;
  self->replicas = replicas;
  memcpy (self->values, values, sizeof values);
  g_free (self->label);
  g_free (self->description);
  self->label = elector_describe_role (state, self->id);
  self->description = elector_describe_node (state, self->id);
  for (guint i = PROP_ROLE; i < N_PROPS; i++)
    if (i == PROP_DESCRIPTION || get_number (&before, i) != get_number (status, i))
      g_object_notify_by_pspec (G_OBJECT (self), properties[i]);
}

ElectorNodeId
elector_node_get_id (ElectorNode *self)
{
  return self->id;
}

/* "Node 3, Follower", translated. */
const char *
elector_node_get_label (ElectorNode *self)
{
  return self->label;
}

ElectorCondition
elector_node_get_condition (ElectorNode *self)
{
  return (ElectorCondition) self->status.condition;
}

const char *
elector_node_get_description (ElectorNode *self)
{
  return self->description;
}
