/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Converts the state of ring.c to that of data/listings/ring_election.py. */

#include "core/listing-converter.h"
#include "protocols/ring.h"

/* The listing identifies a message by its name and by the node where it began. */
static json_t *
convert_key (const ElectorConversion *self, guint type, guint origin)
{
  return elector_conversion_tuple (
      json_pack ("[s,o]", self->config->protocol->messages.ids[type], elector_conversion_node (self, origin)));
}

static void
convert_repair (const ElectorConversion *self, const RingState *state, json_t *attributes)
{
  json_t *pending = json_array ();
  json_t *late = json_array ();

  for (guint type = 0; type < RING_N_TRAVELERS; type++)
    for (guint origin = 1; origin <= self->config->n_nodes; origin++)
      {
        const RingPeer *peer = &state->peers[origin - 1];

        if (peer->asked[type] == ELECTOR_NO_NODE)
          continue;
        json_array_append_new (pending, json_pack ("[o,o]", convert_key (self, type, origin),
                                                   elector_conversion_node (self, peer->asked[type])));
        if ((peer->late >> type & 1) != 0)
          json_array_append_new (late, convert_key (self, type, origin));
      }
  json_object_set_new (attributes, "pending", elector_conversion_dict (pending));
  json_object_set_new (attributes, "late", elector_conversion_set (late));
}

static void
convert_state (const ElectorConversion *self, gconstpointer data, json_t *attributes, json_t *disk)
{
  static const char *const phases[] = {
    [RING_ELECTION_RUNNING] = "running",
    [RING_ELECTION_LOST] = "lost",
    [RING_ELECTION_WON] = "won",
  };
  const RingState *state = data;

  json_object_set_new (attributes, "leader", elector_conversion_node (self, state->leader));
  json_object_set_new (attributes, "candidate", json_boolean (state->role == ELECTOR_ROLE_CANDIDATE));
  json_object_set_new (attributes, "phase",
                       state->election != RING_ELECTION_NONE ? json_string (phases[state->election]) : json_null ());
  if (elector_config_has_rule (self->config, RING_RULE_REPAIR))
    convert_repair (self, state, attributes);
}

static void
convert_message (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields)
{
  json_object_set_new (fields, "id", elector_conversion_node (sender, message->values[0]));
  if (message->type == RING_ACK)
    json_object_set_new (fields, "of", json_string (sender->config->protocol->messages.ids[message->flags]));
}

static const char *
name_timer (const ElectorConversion *self, gconstpointer state, guint timer)
{
  static const char *const names[] = {
    [RING_TIMER_LEADER] = "no_leader",
    [RING_TIMER_HEARTBEAT] = "heartbeat",
    [RING_TIMER_ELECTION] = "no_result",
    [RING_TIMER_ACK] = "check_acks",
  };

  return names[timer];
}

const ElectorListingConverter elector_ring_converter = { convert_state, convert_message, name_timer };
