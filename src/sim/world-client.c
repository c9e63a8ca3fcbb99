/* SPDX-License-Identifier: GPL-3.0-or-later */

/* When the client writes and reads, and its writes on their way to the resource; see core/client.h. */

#include "core/lease.h"
#include "core/stores.h"
#include "sim/world-private.h"

#include <glib/gi18n-lib.h>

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

/* Only for an algorithm that answers writes. Borrowed until the next write. */
static guint8 *
get_flags (const ElectorWorld *self, guint32 number)
{
  g_assert (number >= 1 && number <= self->client.flags->len);
  return &self->client.flags->data[number - 1];
}

static void
refuse (ElectorWorld *self, ElectorNodeId node, guint32 number, gboolean by_hand, ElectorRefusal why, guint32 cause)
{
  if (self->client.flags != NULL)
    *get_flags (self, number) |= ELECTOR_WRITE_HAS_RESPONSE;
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

/* Which of a leader's waiting writes are meant. */
typedef enum
{
  PENDING_ALL,
  PENDING_DEFERRED,
  PENDING_UNTIL_COMMIT,
} Pending;

/* Takes out the oldest write that waits at the node at this position or before. Returns FALSE when there is none. */
static gboolean
take_pending (ElectorWorld *self, ElectorNodeId node, Pending which, guint32 position, ElectorPendingWrite *write)
{
  GArray *pending = self->nodes[node - 1].pending;

  for (guint i = 0; pending != NULL && i < pending->len; i++)
    {
      *write = g_array_index (pending, ElectorPendingWrite, i);
      if (write->position <= position && (which == PENDING_ALL || write->is_deferred == (which == PENDING_DEFERRED)))
        {
          g_array_remove_index (pending, i);
          return TRUE;
        }
    }
  return FALSE;
}

/* Tells the client that a write has succeeded. before is what stood at its position in the resource, or NULL if it
 * takes none. */
static void
accept (ElectorWorld *self, ElectorNodeId id, guint32 number, gboolean by_hand, const ElectorWritten *before,
        guint32 cause)
{
  guint code = before == NULL ? ELECTOR_ACCEPT_WITHOUT_POSITION : 0;

  elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_ACCEPT,
                                               .node = id,
                                               .peer = before != NULL ? before->node : ELECTOR_NO_NODE,
                                               .code = get_code (code, by_hand),
                                               .a = number,
                                               .b = before != NULL ? before->number : 0,
                                               .c = self->nodes[id - 1].status.term,
                                               .cause = cause });
}

/* A leader puts a write into the resource, and accepts it: at a position of its log, or with position 0 by its own
 * count. */
static void
store (ElectorWorld *self, ElectorNodeId id, guint32 position, guint32 number, gboolean by_hand, guint32 cause)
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
  if (self->config.protocol->has_unseen_log)
    {
      accept (self, id, number, by_hand, NULL, cause);
      return;
    }
  if (position == 0)
    position = ++node->n_seen;
  if (position > client->written->len)
    g_array_set_size (client->written, position);
  place = &g_array_index (client->written, ElectorWritten, position - 1);
  /* In-sync replicas are the resource themselves. Their logs decide which write is lost, and not who wrote last. */
  if (place->number != number && self->config.protocol->commit_rule != ELECTOR_COMMIT_IN_SYNC)
    before = *place;
  *place = (ElectorWritten) { number, id };
  accept (self, id, number, by_hand, &before, cause);
}

/* Whether a node that is up gets a write itself. */
static gboolean
takes_writes (const ElectorWorld *self, ElectorNodeId node)
{
  return self->config.protocol->answers_writes || elector_status_leads (&self->nodes[node - 1].status);
}

/* Such a node gets a write. What it does with a log is for its algorithm to say. */
static void
take (ElectorWorld *self, ElectorNodeId node, guint32 number, gboolean by_hand, guint32 cause)
{
  gboolean answers = self->config.protocol->answers_writes;
  ElectorInput input = { .kind = ELECTOR_INPUT_WRITE, .node = node, .operation = answers ? number : 0 };

  if (!self->config.protocol->has_log)
    {
      store (self, node, 0, number, by_hand, cause);
      return;
    }
  if (elector_status_leads (&self->nodes[node - 1].status))
    self->write = (ElectorPendingWrite) { .number = number, .node = node, .by_hand = (guint8) by_hand };
  elector_world_run_step (self, &input, cause);
  if (self->write.number != 0 && self->error == NULL && !answers && !self->config.protocol->has_unseen_log)
    refuse (self, node, number, by_hand, ELECTOR_REFUSAL_BUSY, cause);
  self->write = (ElectorPendingWrite) { 0 };
}

/* Its log has grown: by the write that it has just been given, if it has. */
void
elector_world_note_log (ElectorWorld *self, ElectorNodeId node, guint32 length)
{
  if (self->write.number == 0 || self->write.node != node)
    return;
  if (self->config.protocol->answers_writes)
    {
      *get_flags (self, self->write.number) |= ELECTOR_WRITE_WAS_APPENDED;
      return;
    }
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
      store (self, node, 0, self->write.number, self->write.by_hand, cause);
      self->write.number = 0;
    }
  else
    while (take_pending (self, node, PENDING_UNTIL_COMMIT, position, &write))
      store (self, node, write.position, write.number, write.by_hand, cause);
}

/* Without a log, a deferred write gets its position at once, so that a later leader begins after it. With a log, one
 * that is not appended yet gets none, because Elector cannot tell which later entry holds it. */
static void
defer (ElectorWorld *self, ElectorNodeId id)
{
  ElectorWorldNode *node = &self->nodes[id - 1];

  if (self->write.number != 0 && elector_protocol_shows_log (self->config.protocol))
    elector_world_note_log (self, id, 0);
  else if (self->write.number != 0)
    {
      elector_world_note_log (self, id, ++node->n_seen);
      g_array_set_size (self->client.written, MAX (self->client.written->len, node->n_seen));
    }
  g_assert (node->pending != NULL && node->pending->len > 0);
  g_array_index (node->pending, ElectorPendingWrite, node->pending->len - 1).is_deferred = TRUE;
}

static void
accept_deferred (ElectorWorld *self, ElectorNodeId node, guint32 cause)
{
  ElectorPendingWrite write;

  if (!take_pending (self, node, PENDING_DEFERRED, G_MAXUINT32, &write))
    return;
  if (write.position != 0)
    {
      store (self, node, write.position, write.number, write.by_hand, cause);
      return;
    }
  self->client.unlogged = write.number;
  accept (self, node, write.number, write.by_hand, NULL, cause);
}

/* A node that does not lead passes a write on to its leader. */
static void
forward (ElectorWorld *self, ElectorNodeId id, guint32 number, gboolean by_hand, guint32 cause)
{
  ElectorNodeId leader = self->nodes[id - 1].status.leader;

  if (self->config.protocol->write_message == 0)
    refuse (self, id, number, by_hand, ELECTOR_REFUSAL_NOT_ME, cause);
  else if (leader == ELECTOR_NO_NODE)
    refuse (self, id, number, by_hand, ELECTOR_REFUSAL_NO_LEADER, cause);
  else
    elector_world_send (self, &(ElectorMessage) { .type = (guint8) self->config.protocol->write_message,
                                                  .flags = by_hand ? WRITE_BY_HAND : 0,
                                                  .from = id,
                                                  .to = leader,
                                                  .values = { number } }, cause);
}

/* An algorithm that answers writes accepts or forwards one. Like a read, a write is forwarded only once. */
static void
respond (ElectorWorld *self, const ElectorRecord *effect)
{
  guint8 *flags = get_flags (self, effect->a);
  gboolean by_hand = (*flags & ELECTOR_WRITE_IS_BY_HAND) != 0;

  /* The client takes only the first response. */
  if ((*flags & ELECTOR_WRITE_HAS_RESPONSE) != 0)
    return;
  if (effect->detail == ELECTOR_WRITE_ACCEPT)
    {
      *flags |= ELECTOR_WRITE_HAS_RESPONSE;
      if ((*flags & ELECTOR_WRITE_WAS_APPENDED) == 0)
        self->client.unlogged = effect->a;
      accept (self, effect->node, effect->a, by_hand, NULL, effect->cause);
    }
  else if (elector_status_leads (&self->nodes[effect->node - 1].status))
    refuse (self, effect->node, effect->a, by_hand, ELECTOR_REFUSAL_BUSY, effect->cause);
  else if ((*flags & ELECTOR_WRITE_HAS_ARRIVED) != 0)
    refuse (self, effect->node, effect->a, by_hand, ELECTOR_REFUSAL_NOT_ME, effect->cause);
  else
    forward (self, effect->node, effect->a, by_hand, effect->cause);
}

void
elector_world_apply_write_effect (ElectorWorld *self, const ElectorRecord *effect)
{
  if (effect->detail == ELECTOR_WRITE_DEFER)
    defer (self, effect->node);
  else if (effect->detail == ELECTOR_WRITE_ACCEPT_DEFERRED)
    accept_deferred (self, effect->node, effect->cause);
  else if (effect->a == 0 || effect->a > self->client.n_writes)
    elector_world_reject_response (self, effect,
                                   g_strdup_printf (_("it accepts write %u, which the client has not sent"), effect->a));
  else
    respond (self, effect);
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
      while (take_pending (self, id, PENDING_ALL, G_MAXUINT32, &write))
        refuse (self, id, write.number, write.by_hand, ELECTOR_REFUSAL_DEPOSED, cause);
      if (self->client.reads.waiting != NULL)
        elector_world_fail_reads (self, id, cause);
    }
}

void
elector_world_receive_write (ElectorWorld *self, const ElectorMessage *message, guint32 cause)
{
  gboolean by_hand = (message->flags & WRITE_BY_HAND) != 0;

  /* An algorithm that answers writes gets only the first copy of a duplicated one. */
  if (self->config.protocol->answers_writes)
    {
      guint8 *flags = get_flags (self, message->values[0]);

      if ((*flags & ELECTOR_WRITE_HAS_ARRIVED) != 0)
        return;
      *flags |= ELECTOR_WRITE_HAS_ARRIVED;
    }
  if (takes_writes (self, message->to))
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
  if (client->flags != NULL)
    g_byte_array_append (client->flags, &(guint8) { by_hand ? ELECTOR_WRITE_IS_BY_HAND : 0 }, 1);
  if (!elector_status_is_up (&node->status))
    refuse (self, id, number, by_hand, ELECTOR_REFUSAL_DOWN, cause);
  else if (takes_writes (self, id))
    take (self, id, number, by_hand, cause);
  else
    forward (self, id, number, by_hand, cause);
}

/* Queues the client's next write or read, and returns the order of that event. */
static guint64
schedule (ElectorWorld *self, ElectorTime interval)
{
  return elector_queue_push (&self->queue, self->time + interval, ELECTOR_PRIORITY_TIMER, ELECTOR_NO_NODE, 0);
}

/* A stream of reads asks all nodes in turn, as a stream of writes does. At some intervals the two would move in step,
 * and each read would visit the node of the last write. So each round of reads begins after that node, one place further
 * on than the round before. */
static void
stream_read (ElectorWorld *self)
{
  ElectorClient *client = &self->client;
  guint n = self->config.n_nodes;
  guint32 number = client->reads.n_streamed++;

  if (number % n == 0 && client->turn != ELECTOR_NO_NODE)
    client->reads.turn = (ElectorNodeId) ((client->turn + number / n) % n);
  elector_world_send_read (self, ELECTOR_NO_NODE, FALSE);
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
  stream_read (self);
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

  if (elector_fault_is_skipped (fault, &self->config))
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
      if (client->reads.interval != fault->delay.low)
        client->reads.n_streamed = 0;
      return set_interval (self, ELECTOR_RECORD_READS, &client->reads.interval, &client->reads.order, fault->delay.low);
    default:
      if (client->fencing == fault->on)
        return FALSE;
      client->fencing = fault->on;
      elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_FENCING, .a = client->fencing });
      return TRUE;
    }
}
