/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The client's reads, from the request to the answer; see core/client.h. */

#include "sim/world-private.h"

#include <glib/gi18n-lib.h>

static ElectorWaitingRead *
get_waiting (const ElectorWorld *self, guint place)
{
  return &g_array_index (self->client.reads.waiting, ElectorWaitingRead, place);
}

static guint
count_waiting (const ElectorWorld *self)
{
  return self->client.reads.waiting != NULL ? self->client.reads.waiting->len : 0;
}

/* Returns NULL if the client no longer waits for the read. Borrowed until a read begins or ends. */
static ElectorWaitingRead *
find_waiting (const ElectorWorld *self, guint32 number)
{
  for (guint place = count_waiting (self); place-- > 0;)
    if (get_waiting (self, place)->number == number)
      return get_waiting (self, place);
  return NULL;
}

static void
forget (ElectorWorld *self, const ElectorWaitingRead *read)
{
  g_array_remove_index (self->client.reads.waiting, (guint) (read - get_waiting (self, 0)));
}

/* Emits the ANSWER or the REFUSE_READ with which a read ends, and forgets the read. */
static void
end_read (ElectorWorld *self, const ElectorWaitingRead *read, ElectorRecord *record)
{
  record->a = read->number;
  record->code |= read->by_hand ? ELECTOR_RECORD_BY_HAND : 0;
  elector_world_emit (self, record);
  forget (self, read);
}

static void
refuse (ElectorWorld *self, const ElectorWaitingRead *read, ElectorNodeId node, ElectorRefusal why, guint32 cause)
{
  end_read (self, read,
            &(ElectorRecord) { .kind = ELECTOR_RECORD_REFUSE_READ, .node = node, .code = why, .cause = cause });
}

static void
answer (ElectorWorld *self, const ElectorWaitingRead *read, const ElectorRecord *effect)
{
  end_read (self, read,
            &(ElectorRecord) { .kind = ELECTOR_RECORD_ANSWER,
                               .node = effect->node,
                               .code = effect->detail != ELECTOR_READ_ANSWER_VALUE ? ELECTOR_ANSWER_FROM_LOG : 0,
                               .b = effect->b,
                               .c = effect->c,
                               .cause = effect->cause });
}

static gboolean
leads (const ElectorWorld *self, ElectorNodeId node)
{
  return elector_status_leads (&self->nodes[node - 1].status);
}

/* Returns why a node refuses a read in a step of its own. */
static ElectorRefusal
explain_refusal (const ElectorWorld *self, const ElectorWaitingRead *read, ElectorNodeId node)
{
  if (leads (self, node) || self->config.protocol->is_leaderless)
    return ELECTOR_REFUSAL_BUSY;
  return read->node == node && read->has_reached_leader ? ELECTOR_REFUSAL_DEPOSED : ELECTOR_REFUSAL_NOT_ME;
}

/* A read is forwarded only once, so that two nodes that each take the other for the leader cannot pass it on for ever.
 */
static void
forward (ElectorWorld *self, ElectorWaitingRead *read, guint32 cause)
{
  ElectorNodeId node = read->node;
  ElectorNodeId leader = self->nodes[node - 1].status.leader;
  guint type = self->config.protocol->read_message;

  if (leads (self, node) || read->was_forwarded || type == 0)
    {
      refuse (self, read, node, explain_refusal (self, read, node), cause);
      return;
    }
  if (leader == ELECTOR_NO_NODE)
    {
      refuse (self, read, node, ELECTOR_REFUSAL_NO_LEADER, cause);
      return;
    }
  read->was_forwarded = read->is_in_flight = TRUE;
  elector_world_send (
      self, &(ElectorMessage) { .type = (guint8) type, .from = node, .to = leader, .values = { read->number } }, cause);
}

/* Answers the reads that a node has deferred with a ticket up to that of the effect, in the order of their arrival. */
static void
answer_deferred (ElectorWorld *self, const ElectorRecord *effect)
{
  for (guint place = 0; place < count_waiting (self);)
    {
      const ElectorWaitingRead *read = get_waiting (self, place);

      if (read->node == effect->node && read->ticket != 0 && read->ticket <= effect->b)
        answer (self, read, effect);
      else
        place++;
    }
}

void
elector_world_apply_read_effect (ElectorWorld *self, const ElectorRecord *effect)
{
  ElectorWaitingRead *read = find_waiting (self, effect->a);

  if (effect->detail == ELECTOR_READ_ANSWER_DEFERRED)
    {
      answer_deferred (self, effect);
      return;
    }
  if (effect->a == 0 || effect->a > self->client.reads.n_sent)
    {
      elector_world_reject_response (
          self, effect, g_strdup_printf (_ ("it responds to read %u, which the client has not sent"), effect->a));
      return;
    }
  /* The client takes only the first response. */
  if (read == NULL)
    return;
  if (effect->detail == ELECTOR_READ_DEFER)
    read->ticket = effect->b;
  else if (effect->detail == ELECTOR_READ_FORWARD)
    forward (self, read, effect->cause);
  else if (effect->detail == ELECTOR_READ_REFUSE)
    refuse (self, read, effect->node, explain_refusal (self, read, effect->node), effect->cause);
  else if (effect->detail == ELECTOR_READ_ANSWER_INDEX && self->client.unlogged != 0)
    elector_world_reject_response (self, effect,
                                   g_strdup_printf (_ ("it answers read %u from its log, but Elector cannot tell which "
                                                       "entry holds write %u, because no leader appended that write "
                                                       "when it arrived; answer with a value instead"),
                                                    effect->a, self->client.unlogged));
  else
    answer (self, read, effect);
}

/* A crash breaks the client's connection to the node. A step-down ends only the deferred reads, because a program that
 * keeps its own reads may still answer them, rightly or wrongly. */
void
elector_world_fail_reads (ElectorWorld *self, ElectorNodeId node, guint32 cause)
{
  gboolean has_crashed = elector_world_get_condition (self, node) == ELECTOR_CONDITION_CRASHED;

  for (guint place = 0; place < count_waiting (self);)
    {
      const ElectorWaitingRead *read = get_waiting (self, place);
      gboolean needs_leader = read->ticket != 0 && read->ticket != ELECTOR_TICKET_ANY_ROLE;

      if (read->node == node && !read->is_in_flight && (has_crashed || needs_leader))
        refuse (self, read, node, has_crashed ? ELECTOR_REFUSAL_DOWN : ELECTOR_REFUSAL_DEPOSED, cause);
      else
        place++;
    }
}

static void
give_to_node (ElectorWorld *self, ElectorWaitingRead read, guint32 cause)
{
  read.is_in_flight = FALSE;
  read.has_reached_leader = (guint8) leads (self, read.node);
  g_array_append_val (self->client.reads.waiting, read);
  if (elector_status_is_up (&self->nodes[read.node - 1].status))
    elector_world_run_step (
        self, &(ElectorInput) { .kind = ELECTOR_INPUT_READ, .node = read.node, .operation = read.number }, cause);
  else
    refuse (self, find_waiting (self, read.number), read.node, ELECTOR_REFUSAL_DOWN, cause);
}

/* Only the first copy of a duplicated read reaches the algorithm. */
void
elector_world_receive_read (ElectorWorld *self, const ElectorMessage *message, guint32 cause)
{
  const ElectorWaitingRead *waiting = find_waiting (self, message->values[0]);
  ElectorWaitingRead read;

  if (waiting == NULL || !waiting->is_in_flight)
    return;
  read = *waiting;
  read.node = message->to;
  forget (self, waiting);
  give_to_node (self, read, cause);
}

/* The client sends its next read to a node or, with 0, to the next in turn. */
void
elector_world_send_read (ElectorWorld *self, ElectorNodeId node, gboolean by_hand)
{
  ElectorClientReads *reads = &self->client.reads;
  ElectorWaitingRead read = { .number = ++reads->n_sent, .node = node, .by_hand = (guint8) by_hand };
  guint32 cause = 0;

  if (node == ELECTOR_NO_NODE)
    read.node = elector_world_choose_node (self, &reads->turn);
  cause = elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_READ,
                                                       .node = read.node,
                                                       .code = by_hand ? ELECTOR_RECORD_BY_HAND : 0,
                                                       .a = read.number });
  if (reads->waiting == NULL)
    reads->waiting = g_array_new (FALSE, FALSE, sizeof read);
  if (reads->waiting->len == ELECTOR_MAX_WAITING_READS)
    refuse (self, get_waiting (self, 0), get_waiting (self, 0)->node, ELECTOR_REFUSAL_GIVEN_UP, cause);
  give_to_node (self, read, cause);
}
