/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Converts the state of raft.c to that of data/listings/raft_election.py.
 *
 * The listing has no snapshots, so a step that sends or installs one is shown without values. */

#include "core/listing-converter.h"
#include "protocols/raft.h"

static gboolean
has_rule (const ElectorConversion *self, RaftRule rule)
{
  return elector_config_has_rule (self->config, rule);
}

static gboolean
repairs_log (const ElectorConversion *self)
{
  return (self->config->rules & RAFT_REPAIR_RULES) != 0;
}

/* Returns the set of the nodes that have a flag of RaftPeer, which lies at offset. It may include the node itself. */
static json_t *
collect_flagged (const ElectorConversion *self, const RaftState *state, gsize offset, gboolean includes_self)
{
  json_t *nodes = json_array ();

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (G_STRUCT_MEMBER (guint8, &state->peers[node - 1], offset) || (includes_self && node == self->node))
      json_array_append_new (nodes, elector_conversion_node (self, node));
  return elector_conversion_set (nodes);
}

/* Returns a dict with the index in RaftPeer that lies at offset. Only a leader has such indices. */
static json_t *
collect_indices (const ElectorConversion *self, const RaftState *state, gsize offset)
{
  json_t *pairs = json_array ();

  for (guint node = 1; node <= self->config->n_nodes && state->role == ELECTOR_ROLE_LEADER; node++)
    if (node != self->node)
      json_array_append_new (pairs,
                             json_pack ("[o,I]", elector_conversion_node (self, node),
                                        (json_int_t) G_STRUCT_MEMBER (guint32, &state->peers[node - 1], offset)));
  return elector_conversion_dict (pairs);
}

/* Returns the pairs of a request and a read that wait at a leader, in the order of their arrival. */
static json_t *
collect_reads (const ElectorConversion *self, const RaftState *state)
{
  const GArray *reads = self->reads;
  json_t *pairs = json_array ();

  if (reads == NULL || state->role != ELECTOR_ROLE_LEADER)
    return pairs;
  for (guint i = 0; i < reads->len; i++)
    {
      const ElectorWaitingRead *read = &g_array_index (reads, ElectorWaitingRead, i);

      if (read->node == self->node && read->ticket > state->answered && read->ticket <= state->request)
        json_array_append_new (pairs, elector_conversion_tuple (
                                          json_pack ("[I,I]", (json_int_t) read->ticket, (json_int_t) read->number)));
    }
  return pairs;
}

/* Returns the reads that wait for a node to catch up, in the order of their arrival. */
static json_t *
collect_held_reads (const ElectorConversion *self, const RaftState *state)
{
  json_t *numbers = json_array ();

  if (self->reads == NULL || !state->holds_reads)
    return numbers;
  for (guint i = 0; i < self->reads->len; i++)
    {
      const ElectorWaitingRead *read = &g_array_index (self->reads, ElectorWaitingRead, i);

      if (read->node == self->node && read->ticket == ELECTOR_TICKET_ANY_ROLE)
        json_array_append_new (numbers, json_integer (read->number));
    }
  return numbers;
}

/* The listing has an entry only for a follower that has confirmed a request. */
static json_t *
collect_confirmations (const ElectorConversion *self, const RaftState *state)
{
  json_t *pairs = json_array ();

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (state->peers[node - 1].confirmed > 0)
      json_array_append_new (pairs, json_pack ("[o,I]", elector_conversion_node (self, node),
                                               (json_int_t) state->peers[node - 1].confirmed));
  return elector_conversion_dict (pairs);
}

/* The listing keeps `active`, `best` and `live` after the role that uses them has ended, but raft.c does not. */
static void
convert_options (const ElectorConversion *self, const RaftState *state, json_t *attributes)
{
  gboolean leads = state->role == ELECTOR_ROLE_LEADER;

  if (repairs_log (self))
    json_object_set_new (attributes, "next_index", collect_indices (self, state, G_STRUCT_OFFSET (RaftPeer, next)));
  if (has_rule (self, RAFT_RULE_PRE_VOTE) || has_rule (self, RAFT_RULE_STICKINESS))
    json_object_set_new (attributes, "lease", json_boolean (state->lease));
  if (has_rule (self, RAFT_RULE_KEEPS_TIMEOUT))
    json_object_set_new (attributes, "redraw", json_boolean (!state->has_drawn));
  if (has_rule (self, RAFT_RULE_LOCAL_READS) && has_rule (self, RAFT_RULE_READS_AFTER_CATCH_UP))
    {
      json_object_set_new (attributes, "held", collect_held_reads (self, state));
      json_object_set_new (attributes, "awaited", json_integer (state->awaited));
    }
  if ((self->config->rules & RAFT_QUORUM_RULES) != 0 && leads)
    json_object_set_new (attributes, "active", collect_flagged (self, state, G_STRUCT_OFFSET (RaftPeer, active), TRUE));
  if (has_rule (self, RAFT_RULE_TRANSFER_ON_SHUTDOWN) && leads)
    json_object_set_new (attributes, "best", elector_conversion_node (self, state->best));
  if (has_rule (self, RAFT_RULE_LIVE_MAJORITY) && state->role == ELECTOR_ROLE_CANDIDATE)
    json_object_set_new (attributes, "live", collect_flagged (self, state, G_STRUCT_OFFSET (RaftPeer, answered), TRUE));
}

static void
convert_state (const ElectorConversion *self, gconstpointer data, json_t *attributes, json_t *disk)
{
  const RaftState *state = data;

  json_object_set_new (disk, "term", json_integer (state->term));
  json_object_set_new (disk, "voted_for", elector_conversion_node (self, state->vote));
  json_object_set_new (disk, "log", elector_conversion_log (self, 0, state->log_length));
  json_object_set_new (attributes, "leader", elector_conversion_node (self, state->leader));
  json_object_set_new (attributes, "candidate",
                       state->role == ELECTOR_ROLE_PRE_CANDIDATE
                           ? json_string ("pre")
                           : json_boolean (state->role == ELECTOR_ROLE_CANDIDATE));
  json_object_set_new (attributes, "votes", collect_flagged (self, state, G_STRUCT_OFFSET (RaftPeer, granted), FALSE));
  json_object_set_new (attributes, "commit_index", json_integer (state->commit));
  json_object_set_new (attributes, "successor", elector_conversion_node (self, state->successor));
  json_object_set_new (attributes, "match_index", collect_indices (self, state, G_STRUCT_OFFSET (RaftPeer, match)));
  json_object_set_new (attributes, "request", json_integer (state->request));
  json_object_set_new (attributes, "reads", collect_reads (self, state));
  json_object_set_new (attributes, "confirmed", collect_confirmations (self, state));
  convert_options (self, state, attributes);
}

static void
convert_append (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields)
{
  guint32 previous = message->extra[RAFT_PREV_LOG_INDEX];
  guint32 last = message->values[RAFT_LOG_LENGTH];

  /* The user can duplicate a message after its sender has lost these entries. */
  if (elector_entries_get_term (sender->log, last) != message->values[RAFT_LOG_TERM])
    return;
  json_object_set_new (fields, "leader_commit", json_integer (message->extra[RAFT_LEADER_COMMIT]));
  if (!repairs_log (sender))
    {
      json_object_set_new (fields, "log", elector_conversion_log (sender, 0, last));
      return;
    }
  json_object_set_new (fields, "prev_log_index", json_integer (previous));
  json_object_set_new (fields, "prev_log_term", json_integer (message->extra[RAFT_PREV_LOG_TERM]));
  json_object_set_new (fields, "entries", elector_conversion_log (sender, previous, last));
}

static void
convert_message (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields)
{
  json_int_t length = message->values[RAFT_LOG_LENGTH];
  gboolean is_granted = (message->flags & RAFT_FLAG_GRANTED) != 0;

  json_object_set_new (fields, "term", json_integer (message->values[RAFT_TERM]));
  if (message->type == RAFT_VOTE && has_rule (sender, RAFT_RULE_STICKINESS))
    json_object_set_new (fields, "forced", json_boolean ((message->flags & RAFT_FLAG_TRANSFER) != 0));
  if (message->type == RAFT_PRE_VOTE && has_rule (sender, RAFT_RULE_STEP_UP))
    json_object_set_new (fields, "requested", json_boolean ((message->flags & RAFT_FLAG_REQUESTED) != 0));
  if (message->type == RAFT_VOTE || message->type == RAFT_PRE_VOTE)
    json_object_set_new (
        fields, "tail",
        elector_conversion_tuple (json_pack ("[I,I]", (json_int_t) message->values[RAFT_LOG_TERM], length)));
  else if (message->type == RAFT_VOTE_REPLY || message->type == RAFT_PRE_VOTE_REPLY)
    json_object_set_new (fields, "granted", json_boolean (is_granted));
  else if (message->type == RAFT_APPEND)
    convert_append (sender, message, fields);
  else if (message->type == RAFT_APPEND_REPLY)
    json_object_update_new (fields, json_pack ("{s:b, s:I}", "success", is_granted, "length", length));
  else if (message->type == RAFT_READ_INDEX || message->type == RAFT_READ_INDEX_REPLY)
    json_object_set_new (fields, "request", json_integer (message->values[RAFT_REQUEST]));
  else if (message->type == RAFT_TIMEOUT_NOW && message->extra[0] > 0)
    json_object_set_new (fields, "log", elector_conversion_log (sender, 0, message->extra[0]));
}

static const char *
name_timer (const ElectorConversion *self, gconstpointer state, guint timer)
{
  static const char *const names[] = {
    [RAFT_TIMER_ELECTION] = "election_timeout", [RAFT_TIMER_HEARTBEAT] = "heartbeat",
    [RAFT_TIMER_LEASE] = "end_lease",           [RAFT_TIMER_QUORUM] = "check_quorum",
    [RAFT_TIMER_TRANSFER] = "abort_transfer",   [RAFT_TIMER_PRIORITY] = "take_over",
  };

  return names[timer];
}

const ElectorListingConverter elector_raft_converter = { convert_state, convert_message, name_timer };
