/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The effects of a step: their buffer, and the ways in which a step fails. */

#include "core/protocol-error.h"
#include "core/protocol.h"

#include <glib/gi18n-lib.h>

/* The initial capacity lets a step send to every other node twice and change a few things besides. */
#define EFFECTS_PER_NODE 2
#define EFFECTS_BESIDES 64

G_STATIC_ASSERT (ELECTOR_MAX_EFFECTS >= EFFECTS_BESIDES + ELECTOR_MAX_NODES * EFFECTS_PER_NODE);

/* Initializes effects that accept everything within the limits of any protocol. */
void
elector_effects_init (ElectorEffects *self, guint n_nodes)
{
  *self = (ElectorEffects) {
    .capacity = n_nodes * EFFECTS_PER_NODE + EFFECTS_BESIDES,
    .n_nodes = n_nodes,
    .n_timers = ELECTOR_MAX_TIMERS,
    .n_message_types = ELECTOR_MAX_MESSAGE_TYPES,
    .n_steps = ELECTOR_MAX_STEPS,
    .value_mask = G_MAXUINT,
  };
  self->items = g_new0 (ElectorRecord, self->capacity);
}

/* Initializes effects that accept only what the protocol of config declares. */
void
elector_effects_init_for (ElectorEffects *self, const ElectorConfig *config)
{
  const ElectorProtocol *protocol = config->protocol;

  elector_effects_init (self, config->n_nodes);
  self->n_timers = protocol->timers.length;
  self->n_message_types = protocol->messages.length;
  self->n_steps = protocol->n_steps;
  self->value_mask = 0;
  for (guint i = 0; i < ELECTOR_MAX_VALUES; i++)
    if (protocol->values[i].id != NULL)
      self->value_mask |= 1U << i;
}

void
elector_effects_clear (ElectorEffects *self)
{
  g_clear_pointer (&self->items, g_free);
  g_clear_pointer (&self->failure, g_free);
  self->length = self->capacity = 0;
}

/* Makes the step fail. The text says why, without naming the node. The step may go on, but its effects are discarded.
 * Only the first failure of a step is kept. */
void
elector_effects_fail (ElectorEffects *self, const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  if (self->failure != NULL)
    return;
  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  self->failure = g_utf8_make_valid (text, -1);
}

/* Turns the failure of a step of node into an ELECTOR_PROTOCOL_ERROR_STEP, and discards the step's effects. */
GError *
elector_effects_take_error (ElectorEffects *self, const ElectorConfig *config, ElectorNodeId node)
{
  g_autofree char *failure = g_steal_pointer (&self->failure);

  self->length = 0;
  /* Translators: the name of an algorithm, a node, and the reason */
  return g_error_new (ELECTOR_PROTOCOL_ERROR, ELECTOR_PROTOCOL_ERROR_STEP, _ ("%s failed on node %s: %s"),
                      _ (config->protocol->name), elector_config_name_node (config, node), failure);
}

/* Appends an effect to a full buffer, and returns it. At the limit the step fails, and the last effect is reused. */
ElectorRecord *
elector_effects_grow (ElectorEffects *self)
{
  if (self->capacity >= ELECTOR_MAX_EFFECTS)
    {
      elector_effects_fail (self, _ ("one step has more than %d effects"), ELECTOR_MAX_EFFECTS);
      return &self->items[self->length - 1];
    }
  self->capacity = MIN (2 * self->capacity, ELECTOR_MAX_EFFECTS);
  self->items = g_renew (ElectorRecord, self->items, self->capacity);
  return &self->items[self->length++];
}

/* Fails because an effect of this kind has a number that the protocol does not declare. */
void
elector_effects_reject (ElectorEffects *self, ElectorRecordKind kind, guint number)
{
  if (kind == ELECTOR_RECORD_STEP)
    elector_effects_fail (self, _ ("there is no step %u"), number);
  else if (kind == ELECTOR_RECORD_ROLE)
    elector_effects_fail (self, _ ("there is no role %u"), number);
  else if (kind == ELECTOR_RECORD_VALUE)
    elector_effects_fail (self, _ ("there is no value %u"), number);
  else
    elector_effects_fail (self, _ ("there is no timer %u"), number);
}

/* Fails because the last effect sends a message whose type or receiver does not exist. */
void
elector_effects_reject_send (ElectorEffects *self)
{
  ElectorMessage message = elector_effect_get_message (&self->items[self->length - 1]);

  if (message.type >= self->n_message_types)
    elector_effects_fail (self, _ ("there is no message type %u"), message.type);
  else
    elector_effects_reject_node (self, message.to);
}

/* Fails because an effect names a node that is not in the cluster. */
void
elector_effects_reject_node (ElectorEffects *self, guint node)
{
  elector_effects_fail (self, _ ("there is no node %u"), node);
}
