/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Converts the state of kafka-partition.c to that of data/listings/kafka_partition.py. */

#include "core/listing-converter.h"
#include "core/node-ids.h"
#include "protocols/kafka-partition.h"

static json_t *
convert_set (const ElectorConversion *self, guint32 mask)
{
  json_t *nodes = json_array ();

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if ((mask >> (node - 1) & 1) != 0)
      json_array_append_new (nodes, elector_conversion_node (self, node));
  return elector_conversion_set (nodes);
}

static json_t *
convert_end (guint32 last_epoch, guint32 length)
{
  return elector_conversion_tuple (json_pack ("[I,I]", (json_int_t) last_epoch, (json_int_t) length));
}

static double
to_seconds (ElectorTime time)
{
  return (double) time / ELECTOR_SEC;
}

/* The listing tests deadlines for equality, so this repeats its floating-point sum of a time and a timeout. */
static json_t *
convert_deadline (const ElectorConversion *self, ElectorTime deadline, KafkaTimer timer)
{
  ElectorTime timeout = self->config->parameters[timer].low;

  return json_real (to_seconds (deadline - timeout) + to_seconds (timeout));
}

static void
add_pair (json_t *pairs, const ElectorConversion *self, guint node, json_t *value)
{
  json_array_append_new (pairs, json_pack ("[o,o]", elector_conversion_node (self, node), value));
}

/* Converts the dicts that have a key for each node, in the order of `self.ring`. */
static void
convert_nodes (const ElectorConversion *self, const KafkaState *state, json_t *attributes, json_t *disk)
{
  KafkaTimer wait = self->node == KAFKA_CONTROLLER ? KAFKA_TIMER_SESSION : KAFKA_TIMER_FETCH;
  json_t *registered = json_array ();
  json_t *heard = json_array ();
  json_t *waits = json_array ();

  for (guint i = 0; i < self->config->n_nodes; i++)
    {
      guint node = elector_config_get_ring_node (self->config, i);
      const KafkaPeer *peer = &state->peers[node - 1];

      add_pair (registered, self, node, json_integer (state->registered[node - 1]));
      add_pair (heard, self, node, json_real (to_seconds (peer->heard)));
      add_pair (waits, self, node,
                peer->waits_until != 0 ? convert_deadline (self, peer->waits_until, wait) : json_integer (-1));
    }
  json_object_set_new (disk, "registered", elector_conversion_dict (registered));
  json_object_set_new (attributes, "heard", elector_conversion_dict (heard));
  json_object_set_new (attributes, "waits", elector_conversion_dict (waits));

  /* Until a restarted broker takes a role, the listing has the time of the restart here, which C does not keep. */
  if (state->incarnation > 0 && state->peers[self->node - 1].heard == 0)
    json_object_del (attributes, "heard");
}

/* Converts the dicts that have a key for each follower that has fetched.
 *
 * A fetch that disagrees with an empty log leaves no mark in C, but sets `target[peer]` to 0 in the listing. The
 * listing reads a missing key as 0, so only the step that replaces the whole dict could show a wrong value. */
static void
convert_fetchers (const ElectorConversion *self, const KafkaState *state, json_t *attributes)
{
  gboolean may_reset = self->input->kind == ELECTOR_INPUT_MESSAGE && self->input->message.type == KAFKA_METADATA;
  json_t *match = json_array ();
  json_t *target = json_array ();

  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      const KafkaPeer *peer = &state->peers[node - 1];
      gboolean agrees = (state->fetchers >> (node - 1) & 1) != 0;

      if (agrees)
        add_pair (match, self, node, json_integer (peer->match));
      if (agrees || peer->target > 0)
        add_pair (target, self, node, json_integer (peer->target));
    }
  json_object_set_new (attributes, "match", elector_conversion_dict (match));
  json_object_set_new (attributes, "target", elector_conversion_dict (target));
  if (may_reset && state->role == ELECTOR_ROLE_LEADER && state->start_length == 0)
    json_object_del (attributes, "target");
}

/* `disk.clean` is None until the first metadata arrives. Only a restarted broker can have ignored that metadata. */
static void
convert_broker (const KafkaState *state, json_t *attributes, json_t *disk)
{
  json_object_set_new (attributes, "registered", json_boolean (state->is_registered));
  json_object_set_new (attributes, "clean", json_boolean (state->started_clean));
  if (state->version > 0)
    json_object_set_new (disk, "clean", json_boolean (state->has_clean_file));
  else if (state->incarnation == 0)
    json_object_set_new (disk, "clean", json_null ());
}

static void
convert_state (const ElectorConversion *self, gconstpointer data, json_t *attributes, json_t *disk)
{
  const KafkaState *state = data;

  json_object_set_new (disk, "version", json_integer (state->version));
  json_object_set_new (disk, "term", json_integer (state->epoch));
  json_object_set_new (disk, "isr", convert_set (self, state->isr));
  json_object_set_new (disk, "unfenced", convert_set (self, state->unfenced));
  json_object_set_new (disk, "elr", convert_set (self, state->elr));
  json_object_set_new (disk, "stopped", convert_set (self, state->stopped));
  json_object_set_new (disk, "leader", elector_conversion_node (self, state->appointed));
  json_object_set_new (disk, "last_leader", elector_conversion_node (self, state->last_leader));
  json_object_set_new (disk, "restarts", json_integer (state->incarnation));
  json_object_set_new (disk, "log", elector_conversion_log (self, 0, state->log_length));
  json_object_set_new (attributes, "leader", elector_conversion_node (self, state->leader));
  json_object_set_new (attributes, "proposal", convert_set (self, state->proposal));
  json_object_set_new (attributes, "commit_index", json_integer (state->commit));
  json_object_set_new (attributes, "due",
                       state->due != 0 ? convert_deadline (self, state->due, KAFKA_TIMER_SESSION) : json_null ());

  /* A log does not change while its broker knows no leader. */
  json_object_set_new (attributes, "start_end",
                       state->leader != ELECTOR_NO_NODE ? convert_end (state->start_epoch, state->start_length)
                                                        : convert_end (state->log_epoch, state->log_length));
  convert_nodes (self, state, attributes, disk);
  convert_fetchers (self, state, attributes);
  if (self->node != KAFKA_CONTROLLER)
    convert_broker (state, attributes, disk);
}

static void
convert_message (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields)
{
  const guint32 *values = message->values;

  if (message->type == KAFKA_HEARTBEAT)
    json_object_update_new (fields, json_pack ("{s:I, s:I, s:b}", "version", (json_int_t) values[0], "incarnation",
                                               (json_int_t) values[1], "clean", message->flags == KAFKA_FLAG_CLEAN));
  else if (message->type == KAFKA_METADATA)
    {
      json_object_set_new (fields, "leader", elector_conversion_node (sender, values[0]));
      json_object_set_new (fields, "epoch", json_integer (values[1]));
      json_object_set_new (fields, "isr", convert_set (sender, values[2]));
      json_object_set_new (fields, "version", json_integer (message->extra[0]));
      json_object_set_new (fields, "unfenced", convert_set (sender, message->extra[1]));
      json_object_set_new (fields, "incarnation", json_integer (message->extra[2]));
    }
  else if (message->type == KAFKA_ALTER)
    json_object_update_new (
        fields, json_pack ("{s:o, s:I}", "isr", convert_set (sender, values[0]), "version", (json_int_t) values[1]));
  else if (message->type == KAFKA_SHUTDOWN)
    json_object_set_new (fields, "incarnation", json_integer (values[0]));
  else if (message->type == KAFKA_FETCH)
    json_object_update_new (
        fields, json_pack ("{s:I, s:o}", "epoch", (json_int_t) values[0], "end", convert_end (values[2], values[1])));

  /* The user can duplicate a response after its sender has lost these entries. */
  if (message->type == KAFKA_FETCH_REPLY && elector_entries_get_term (sender->log, values[1]) == values[2])
    json_object_update_new (fields, json_pack ("{s:I, s:o}", "epoch", (json_int_t) values[0], "log",
                                               elector_conversion_log (sender, 0, values[1])));
}

static const char *
name_timer (const ElectorConversion *self, gconstpointer state, guint timer)
{
  static const char *const names[] = {
    [KAFKA_TIMER_HEARTBEAT] = "heartbeat", [KAFKA_TIMER_SESSION] = "expire",
    [KAFKA_TIMER_FETCH] = "fetch",         [KAFKA_TIMER_LAG] = "lag",
    [KAFKA_TIMER_REBALANCE] = "rebalance",
  };

  return names[timer];
}

const ElectorListingConverter elector_kafka_partition_converter = { convert_state, convert_message, name_timer };
