/* SPDX-License-Identifier: GPL-3.0-or-later */

/* When the client writes and reads, and its writes on their way to the resource; see core/client.h. */

#include "core/lease.h"
#include "core/stores.h"
#include "sim/world-private.h"

/* What a leader shows to a resource that fences. */
static guint32
get_token (const ElectorWorld *self, const ElectorWorldNode *node)
{
  return elector_protocol_has_tokens (self->config.protocol) ? node->token : node->status.term;
}

/* ElectorMessage.flags of a write on its way to the leader: somebody asked for it. */
#define WRITE_BY_HAND 1

static guint16
get_code (guint code, gboolean by_hand)
{
  return (guint16) (code | (by_hand ? ELECTOR_RECORD_BY_HAND : 0));
}

static void
refuse (ElectorWorld *self, ElectorNodeId node, guint32 number, gboolean by_hand, ElectorRefusal why, guint32 cause)
{
  elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_REFUSE,
                                               .node = node,
                                               .code = get_code (why, by_hand),
                                               .a = number,
                                               .b = why == ELECTOR_REFUSAL_FENCED ? self->client.term : 0,
                                               .c = why == ELECTOR_REFUSAL_FENCED
                                                      ? get_token (self, &self->nodes[node - 1])
                                                      : self->nodes[node - 1].status.term,
                                               .cause = cause });
}

/* Takes out the oldest write that waits at the node at this position or before. Returns FALSE when there is none. */
static gboolean
take_pending (ElectorWorld *self, ElectorNodeId node, guint32 position, ElectorPendingWrite *write)
{
  GArray *pending = self->nodes[node - 1].pending;

  for (guint i = 0; pending != NULL && i < pending->len; i++)
    {
      *write = g_array_index (pending, ElectorPendingWrite, i);
      if (write->position <= position)
        {
          g_array_remove_index (pending, i);
          return TRUE;
        }
    }
  return FALSE;
}

/* A leader accepts a write: at a position of its log, or with position 0 by its own count. */
static void
accept (ElectorWorld *self, ElectorNodeId id, guint32 position, guint32 number, gboolean by_hand, guint32 cause)
{
  ElectorWorldNode *node = &self->nodes[id - 1];
  ElectorClient *client = &self->client;
  ElectorWritten *place, before = { 0 };

  if (client->fencing && get_token (self, node) < client->term)
    {
      refuse (self, id, number, by_hand, ELECTOR_REFUSAL_FENCED, cause);
      return;
    }
  client->term = MAX (client->term, get_token (self, node));
  if (position == 0)
    position = ++node->n_seen;
  if (position > client->written->len)
    g_array_set_size (client->written, position);
  place = &g_array_index (client->written, ElectorWritten, position - 1);
  /* In-sync replicas are the resource themselves. Their logs decide which write is lost, and not who wrote last. */
  if (place->number != number && self->config.protocol->commit_rule != ELECTOR_COMMIT_IN_SYNC)
    before = *place;
  *place = (ElectorWritten) { number, id };
  elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_ACCEPT,
                                               .node = id,
                                               .peer = before.node,
                                               .code = get_code (0, by_hand),
                                               .a = number,
                                               .b = before.number,
                                               .c = node->status.term,
                                               .cause = cause });
}

/* A node that leads gets a write. What it does with a log is for its algorithm to say. */
static void
take (ElectorWorld *self, ElectorNodeId node, guint32 number, gboolean by_hand, guint32 cause)
{
  if (!self->config.protocol->has_log)
    {
      accept (self, node, 0, number, by_hand, cause);
      return;
    }
  self->write = (ElectorPendingWrite) { .number = number, .node = node, .by_hand = by_hand };
  elector_world_run_step (self, &(ElectorInput) { .kind = ELECTOR_INPUT_WRITE, .node = node }, cause);
  if (self->write.number != 0 && self->error == NULL)
    refuse (self, node, number, by_hand, ELECTOR_REFUSAL_BUSY, cause);
  self->write = (ElectorPendingWrite) { 0 };
}

/* Its log has grown: by the write that it has just been given, if it has. */
void
elector_world_note_log (ElectorWorld *self, ElectorNodeId node, guint32 length)
{
  if (self->write.number == 0 || self->write.node != node)
    return;
  self->write.position = length;
  if (self->nodes[node - 1].pending == NULL)
    self->nodes[node - 1].pending = g_array_new (FALSE, FALSE, sizeof (ElectorPendingWrite));
  g_array_append_val (self->nodes[node - 1].pending, self->write);
  self->write.number = 0;
}

/* The log of a leader is safe up to a position; 0 means that it accepts what it has just been given as if it had no
 * log. */
void
elector_world_note_commit (ElectorWorld *self, ElectorNodeId node, guint32 position, guint32 cause)
{
  ElectorPendingWrite write;

  /* A leader may append the write, and still accept it at once. */
  if (position == 0)
    position = self->write.position;
  if (position == 0)
    {
      accept (self, node, 0, self->write.number, self->write.by_hand, cause);
      self->write.number = 0;
    }
  else
    while (take_pending (self, node, position, &write))
      accept (self, node, write.position, write.number, write.by_hand, cause);
}

/* A deferred write gets its position at once, so that a later leader begins after it. */
void
elector_world_note_deferral (ElectorWorld *self, ElectorNodeId node, guint detail, guint32 cause)
{
  ElectorPendingWrite write;

  if (detail == ELECTOR_COMMIT_DEFERS)
    {
      elector_world_note_log (self, node, ++self->nodes[node - 1].n_seen);
      g_array_set_size (self->client.written, MAX (self->client.written->len, self->nodes[node - 1].n_seen));
    }
  else if (take_pending (self, node, G_MAXUINT32, &write))
    accept (self, node, write.position, write.number, write.by_hand, cause);
}

void
elector_world_note_role (ElectorWorld *self, ElectorNodeId id, ElectorRole role, guint32 cause)
{
  ElectorWorldNode *node = &self->nodes[id - 1];
  ElectorPendingWrite write;

  if (role == ELECTOR_ROLE_LEADER)
    {
      node->n_seen = self->client.written->len;
      node->token = node->grant;
      self->client.term = MAX (self->client.term, get_token (self, node));
    }
  else
    {
      while (take_pending (self, id, G_MAXUINT32, &write))
        refuse (self, id, write.number, write.by_hand, ELECTOR_REFUSAL_DEPOSED, cause);
      if (self->client.reads.waiting != NULL)
        elector_world_fail_reads (self, id, cause);
    }
}

void
elector_world_receive_write (ElectorWorld *self, const ElectorMessage *message, guint32 cause)
{
  gboolean by_hand = (message->flags & WRITE_BY_HAND) != 0;

  if (elector_status_leads (&self->nodes[message->to - 1].status))
    take (self, message->to, message->values[0], by_hand, cause);
  else
    refuse (self, message->to, message->values[0], by_hand, ELECTOR_REFUSAL_NOT_ME, cause);
}

/* Returns the next node in turn. A client that finds the leader itself asks the next live replica who that is. */
ElectorNodeId
elector_world_choose_node (const ElectorWorld *self, ElectorNodeId *turn)
{
  for (guint i = 0; i < self->config.n_nodes; i++)
    {
      const ElectorStatus *status = &self->nodes[*turn % self->config.n_nodes].status;

      *turn = (ElectorNodeId) (*turn % self->config.n_nodes + 1);
      if (!self->config.protocol->client_finds_leader)
        return *turn;
      if (elector_status_is_up (status) && !elector_config_is_server (&self->config, *turn))
        return status->leader != ELECTOR_NO_NODE ? status->leader : *turn;
    }
  return *turn;
}

/* The client makes its next write, by the node or, with 0, by the next in turn. */
static void
write_by (ElectorWorld *self, ElectorNodeId id, gboolean by_hand)
{
  ElectorClient *client = &self->client;
  const ElectorWorldNode *node;
  guint32 number = ++client->n_writes, cause;

  if (id == ELECTOR_NO_NODE)
    id = elector_world_choose_node (self, &client->turn);
  node = &self->nodes[id - 1];
  cause = elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_WRITE,
                                                       .node = id,
                                                       .code = get_code (0, by_hand),
                                                       .a = number });
  if (!elector_status_is_up (&node->status))
    refuse (self, id, number, by_hand, ELECTOR_REFUSAL_DOWN, cause);
  else if (elector_status_leads (&node->status))
    take (self, id, number, by_hand, cause);
  else if (self->config.protocol->write_message == 0)
    refuse (self, id, number, by_hand, ELECTOR_REFUSAL_NOT_ME, cause);
  else if (node->status.leader == ELECTOR_NO_NODE)
    refuse (self, id, number, by_hand, ELECTOR_REFUSAL_NO_LEADER, cause);
  else
    elector_world_send (self, &(ElectorMessage) { .type = (guint8) self->config.protocol->write_message,
                                                  .flags = by_hand ? WRITE_BY_HAND : 0,
                                                  .from = id,
                                                  .to = node->status.leader,
                                                  .values = { number } }, cause);
}

/* Queues the client's next write or read, and returns the order of that event. */
static guint64
schedule (ElectorWorld *self, ElectorTime interval)
{
  return elector_queue_push (&self->queue, self->time + interval, ELECTOR_PRIORITY_TIMER, ELECTOR_NO_NODE, 0);
}

/* The client's time has come. Returns whether it writes or reads: it may have been told otherwise. */
gboolean
elector_world_wake_client (ElectorWorld *self, const ElectorEvent *event)
{
  ElectorClient *client = &self->client;

  if (event->order == client->order && client->interval > 0)
    {
      client->order = schedule (self, client->interval);
      write_by (self, ELECTOR_NO_NODE, FALSE);
      return TRUE;
    }
  if (event->order != client->reads.order || client->reads.interval == 0)
    return FALSE;
  client->reads.order = schedule (self, client->reads.interval);
  elector_world_send_read (self, ELECTOR_NO_NODE, FALSE);
  return TRUE;
}

/* Sets how often the client writes or reads. kind is that of the record that says so. */
static gboolean
set_interval (ElectorWorld *self, ElectorRecordKind kind, ElectorTime *interval, guint64 *order, ElectorTime wanted)
{
  if (*interval == wanted)
    return FALSE;
  *interval = wanted;
  elector_world_emit (self, &(ElectorRecord) { .kind = (guint8) kind, .a = (guint32) wanted });
  if (wanted > 0)
    *order = schedule (self, wanted);
  return TRUE;
}

/* What can be done to client and resource. Returns FALSE when it changes nothing. */
gboolean
elector_world_apply_to_client (ElectorWorld *self, const ElectorFault *fault)
{
  ElectorClient *client = &self->client;

  if (!elector_fault_is_known_to (fault, self->config.protocol))
    return FALSE;
  switch ((int) fault->kind)
    {
    case ELECTOR_FAULT_WRITE:
      write_by (self, fault->node, TRUE);
      return TRUE;
    case ELECTOR_FAULT_WRITES:
      return set_interval (self, ELECTOR_RECORD_WRITES, &client->interval, &client->order, fault->delay.low);
    case ELECTOR_FAULT_READ:
      elector_world_send_read (self, fault->node, TRUE);
      return TRUE;
    case ELECTOR_FAULT_READS:
      return set_interval (self, ELECTOR_RECORD_READS, &client->reads.interval, &client->reads.order, fault->delay.low);
    default:
      if (client->fencing == fault->on)
        return FALSE;
      client->fencing = fault->on;
      elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_FENCING, .a = client->fencing });
      return TRUE;
    }
}
