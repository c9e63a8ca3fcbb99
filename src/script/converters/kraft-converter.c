/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Converts the state of kraft.c to that of data/listings/kraft_election.py. */

#include "core/listing-converter.h"
#include "protocols/kraft.h"

/* Returns the set of the nodes that have a flag of KraftPeer, which lies at offset. */
static json_t *
collect_flagged (const ElectorConversion *self, const KraftState *state, gsize offset)
{
  json_t *nodes = json_array ();

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (G_STRUCT_MEMBER (guint8, &state->peers[node - 1], offset))
      json_array_append_new (nodes, elector_conversion_node (self, node));
  return elector_conversion_set (nodes);
}

/* The listing records a follower only once that follower has an entry of this epoch, so no length is 0. */
static json_t *
collect_matches (const ElectorConversion *self, const KraftState *state)
{
  json_t *pairs = json_array ();

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (state->peers[node - 1].match > 0)
      json_array_append_new (
          pairs, json_pack ("[o,I]", elector_conversion_node (self, node), (json_int_t) state->peers[node - 1].match));
  return elector_conversion_dict (pairs);
}

static void
convert_state (const ElectorConversion *self, gconstpointer data, json_t *attributes, json_t *disk)
{
  const KraftState *state = data;

  json_object_set_new (disk, "term", json_integer (state->epoch));
  json_object_set_new (disk, "voted_for", elector_conversion_node (self, state->vote));
  json_object_set_new (disk, "leader", elector_conversion_node (self, state->led ? self->node : state->stored_leader));
  json_object_set_new (disk, "log", elector_conversion_log (self, 0, state->log_length));
  json_object_set_new (attributes, "leader", elector_conversion_node (self, state->leader));
  json_object_set_new (attributes, "candidate",
                       state->role == ELECTOR_ROLE_PRE_CANDIDATE
                           ? json_string ("pre")
                           : json_boolean (state->role == ELECTOR_ROLE_CANDIDATE));
  json_object_set_new (attributes, "votes", collect_flagged (self, state, G_STRUCT_OFFSET (KraftPeer, granted)));
  json_object_set_new (attributes, "refused", collect_flagged (self, state, G_STRUCT_OFFSET (KraftPeer, refused)));
  json_object_set_new (attributes, "fetching", collect_flagged (self, state, G_STRUCT_OFFSET (KraftPeer, fetches)));
  json_object_set_new (attributes, "active", collect_flagged (self, state, G_STRUCT_OFFSET (KraftPeer, active)));
  json_object_set_new (attributes, "match", collect_matches (self, state));
  json_object_set_new (attributes, "commit_index", json_integer (state->commit));
  json_object_set_new (attributes, "fetched", json_boolean (state->fetched));
}

static void
convert_message (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields)
{
  guint32 length = message->values[KRAFT_LOG_LENGTH];
  guint32 last_epoch = message->values[KRAFT_LOG_EPOCH];

  json_object_set_new (fields, "epoch", json_integer (message->values[KRAFT_EPOCH]));
  if (message->type == KRAFT_VOTE || message->type == KRAFT_VOTE_REPLY)
    json_object_set_new (fields, "pre", json_boolean ((message->flags & KRAFT_FLAG_PRE_VOTE) != 0));
  if (message->type == KRAFT_VOTE || message->type == KRAFT_FETCH)
    json_object_set_new (fields, "tail",
                         elector_conversion_tuple (json_pack ("[I,I]", (json_int_t) last_epoch, (json_int_t) length)));
  else if (message->type == KRAFT_VOTE_REPLY)
    json_object_set_new (fields, "granted", json_boolean ((message->flags & KRAFT_FLAG_GRANTED) != 0));
  else if (message->type == KRAFT_END)
    json_object_set_new (fields, "rank", json_integer (message->values[KRAFT_RANK]));

  /* The user can duplicate a message after its sender has lost these entries. */
  if (message->type == KRAFT_FETCH_REPLY && elector_entries_get_term (sender->log, length) == last_epoch)
    json_object_set_new (fields, "log", elector_conversion_log (sender, 0, length));
}

static const char *
name_timer (const ElectorConversion *self, gconstpointer data, guint timer)
{
  static const char *const names[] = {
    [KRAFT_TIMER_ELECTION] = "time_out", [KRAFT_TIMER_FETCH] = "fetch_timeout", [KRAFT_TIMER_NEXT] = "fetch",
    [KRAFT_TIMER_BEGIN] = "announce",    [KRAFT_TIMER_QUORUM] = "resign",
  };
  const KraftState *state = data;

  return timer == KRAFT_TIMER_FETCH && state->backs_off ? "no_successor" : names[timer];
}

const ElectorListingConverter elector_kraft_converter = { convert_state, convert_message, name_timer };
