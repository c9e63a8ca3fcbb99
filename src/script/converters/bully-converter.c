/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Converts the state of bully.c to that of data/listings/bully_algorithm.py. */

#include "core/listing-converter.h"
#include "protocols/bully.h"

static void
convert_state (const ElectorConversion *self, gconstpointer data, json_t *attributes, json_t *disk)
{
  const BullyState *state = data;
  json_t *reached = NULL;

  json_object_set_new (attributes, "leader", elector_conversion_node (self, state->leader));
  json_object_set_new (attributes, "electing", json_boolean (state->election != BULLY_ELECTION_NONE));
  json_object_set_new (attributes, "candidate", json_boolean (state->role == ELECTOR_ROLE_CANDIDATE));
  json_object_set_new (attributes, "settled", json_boolean (state->settled));
  if (!elector_config_has_rule (self->config, BULLY_RULE_NEEDS_MAJORITY))
    return;
  reached = json_array ();
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (node == self->node || state->here[node - 1])
      json_array_append_new (reached, elector_conversion_node (self, node));
  json_object_set_new (attributes, "reached", elector_conversion_set (reached));
}

static void
convert_message (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields)
{
  if ((message->flags & BULLY_FLAG_ANSWER) != 0)
    json_object_set_new (fields, "reply", json_true ());
}

static const char *
name_timer (const ElectorConversion *self, gconstpointer data, guint timer)
{
  static const char *const names[] = {
    [BULLY_TIMER_LEADER] = "no_leader",   [BULLY_TIMER_HEARTBEAT] = "heartbeat", [BULLY_TIMER_ANSWER] = "no_ok",
    [BULLY_TIMER_VICTORY] = "no_victory", [BULLY_TIMER_SETTLE] = "unsettle",
  };
  const BullyState *state = data;

  return timer == BULLY_TIMER_ANSWER && state->election == BULLY_ELECTION_COUNTING ? "check_majority" : names[timer];
}

const ElectorListingConverter elector_bully_converter = { convert_state, convert_message, name_timer };
