/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Converts the state of lease.c to that of data/listings/lease_lock.py. */

#include "core/listing-converter.h"
#include "protocols/lease.h"

/* The API server keeps the lease on its disk. The other nodes only remember what they last saw of it. */
static void
convert_state (const ElectorConversion *self, gconstpointer data, json_t *attributes, json_t *disk)
{
  const LeaseState *state = data;
  json_t *lease = self->node == LEASE_SERVER ? disk : attributes;

  json_object_set_new (lease, "version", json_integer (state->version));
  json_object_set_new (lease, "holder", elector_conversion_node (self, state->holder));
  json_object_set_new (attributes, "leader", elector_conversion_node (self, state->leader));
  json_object_set_new (attributes, "asked", json_boolean (state->asked));
  json_object_set_new (attributes, "expired", json_boolean (state->expired));
  json_object_set_new (attributes, "renewing", json_boolean (state->renewing));
  if (elector_config_has_rule (self->config, LEASE_RULE_RELEASE_ON_CANCEL))
    json_object_set_new (attributes, "releasing", json_boolean (state->releasing));
}

static void
convert_message (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields)
{
  gboolean is_granted = (message->flags & LEASE_FLAG_GRANTED) != 0;

  if (message->type != LEASE_GET)
    json_object_set_new (fields, "version", json_integer (message->values[LEASE_VERSION]));
  if (message->type != LEASE_RECORD)
    return;
  json_object_set_new (fields, "holder", elector_conversion_node (sender, message->values[LEASE_HOLDER]));
  json_object_set_new (fields, "granted",
                       (message->flags & LEASE_FLAG_READ) != 0 ? json_null () : json_boolean (is_granted));
}

static const char *
name_timer (const ElectorConversion *self, gconstpointer state, guint timer)
{
  static const char *const names[] = {
    [LEASE_TIMER_RETRY] = "poll",
    [LEASE_TIMER_LEASE] = "expire",
    [LEASE_TIMER_RENEW] = "give_up",
  };

  return names[timer];
}

const ElectorListingConverter elector_lease_converter = { convert_state, convert_message, name_timer };
