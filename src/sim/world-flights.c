/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Messages on their way. Each lies in a slot, and one queued event takes it further; an event that is not its
 * flight's own any more is stale, and passes unseen. */

#include "sim/world-moves.h"
#include "sim/world-private.h"

static guint32
take_slot (ElectorWorld *self)
{
  if (self->n_free_slots > 0)
    return self->free_slots[--self->n_free_slots];
  if (self->n_flights == self->flights_capacity)
    {
      self->flights_capacity = MAX (64, self->flights_capacity * 2);
      self->flights = g_renew (ElectorFlight, self->flights, self->flights_capacity);
      self->free_slots = g_renew (guint32, self->free_slots, self->flights_capacity);
      if (elector_network_is_ordered (&self->network))
        self->turns = g_renew (ElectorTurn, self->turns, self->flights_capacity);
    }
  return self->n_flights++;
}

/* --- Ordered links ---
 *
 * A message is never due before the one ahead of it. If that one is late all the same, because it was postponed or has
 * waited for a paused node, the message waits for it (head-of-line blocking). A fault that delivers a message out of turn
 * loses those ahead of it, as if their connection had broken. */

static guint32 *
get_tail (const ElectorWorld *self, const ElectorMessage *message)
{
  return &self->tails[(message->from - 1) * self->config.n_nodes + message->to - 1];
}

/* Appends a message to its link. */
static void
join_link (ElectorWorld *self, const ElectorMessage *message, guint32 slot, guint64 number)
{
  guint32 *tail = get_tail (self, message);

  self->turns[slot] = (ElectorTurn) { .number = number, .ahead = *tail, .first = slot + 1 };
  if (*tail != 0)
    {
      self->turns[*tail - 1].behind = slot + 1;
      self->turns[slot].first = self->turns[*tail - 1].first;
    }
  *tail = slot + 1;
}

static int
compare_arrivals (gconstpointer a, gconstpointer b, gpointer flights)
{
  const ElectorFlight *one = (const ElectorFlight *) flights + *(const guint32 *) a;
  const ElectorFlight *other = (const ElectorFlight *) flights + *(const guint32 *) b;

  if (one->due != other->due)
    return one->due < other->due ? -1 : 1;
  return one->order < other->order ? -1 : one->order > other->order;
}

/* Packet loss makes the links ordered during a run. The messages in flight join them in the order of their arrival. */
void
elector_world_order_links (ElectorWorld *self)
{
  g_autoptr (GArray) slots = NULL;

  if (self->tails != NULL || !elector_network_is_ordered (&self->network))
    return;
  self->tails = g_new0 (guint32, (gsize) self->config.n_nodes * self->config.n_nodes);
  self->turns = g_new0 (ElectorTurn, self->flights_capacity);
  slots = g_array_new (FALSE, FALSE, sizeof (guint32));
  for (guint32 slot = 0; slot < self->n_flights; slot++)
    if (self->flights[slot].order != 0)
      g_array_append_val (slots, slot);
  g_array_sort_with_data (slots, compare_arrivals, self->flights);
  for (guint i = 0; i < slots->len; i++)
    join_link (self, &self->flights[g_array_index (slots, guint32, i)].message, g_array_index (slots, guint32, i), i);
}

/* Takes a message off its link, and lets the one behind it go on. */
static void
leave_link (ElectorWorld *self, guint32 slot)
{
  const ElectorTurn *turn = &self->turns[slot];
  ElectorTurn *next = turn->behind != 0 ? &self->turns[turn->behind - 1] : NULL;
  guint32 *tail = get_tail (self, &self->flights[slot].message);

  if (turn->ahead != 0)
    {
      self->turns[turn->ahead - 1].behind = turn->behind;
      self->turns[turn->ahead - 1].first = turn->first;
    }
  else
    self->turns[*tail - 1].first = turn->behind;
  if (next == NULL)
    {
      *tail = turn->ahead;
      return;
    }
  next->ahead = turn->ahead;
  if (next->is_blocked)
    elector_world_schedule_flight (self, turn->behind - 1, self->time);
  next->is_blocked = FALSE;
}

/* Dooms the messages ahead of one, the oldest first, so that each that was blocked is scheduled again. */
static void
overtake (ElectorWorld *self, guint32 slot)
{
  for (guint32 first = elector_world_get_first_on_link (self, slot); first != slot;
       first = self->turns[first].behind - 1)
    {
      leave_link (self, first);
      self->turns[first].is_overtaken = TRUE;
      if (!self->flights[first].doomed)
        self->flights[first].doomed = 1 + ELECTOR_DROP_LOST;
    }
}

static gboolean
is_overtaken (const ElectorWorld *self, guint32 slot)
{
  return self->turns != NULL && self->turns[slot].is_overtaken;
}

guint32
elector_world_get_first_on_link (const ElectorWorld *self, guint32 slot)
{
  while (self->turns != NULL && !self->turns[slot].is_overtaken && self->turns[slot].ahead != 0)
    slot = self->turns[slot].ahead - 1;
  return slot;
}

/* --- Sending and delivering --- */

static void
free_slot (ElectorWorld *self, guint32 slot)
{
  if (G_UNLIKELY (self->turns != NULL) && !self->turns[slot].is_overtaken)
    leave_link (self, slot);
  self->flights[slot].order = 0;
  self->free_slots[self->n_free_slots++] = slot;
}

static guint32
drop (ElectorWorld *self, const ElectorFlight *flight, guint32 slot, ElectorDropReason reason)
{
  return elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_DROP,
                                                      .detail = flight->message.type,
                                                      .node = flight->message.to,
                                                      .peer = flight->message.from,
                                                      .code = (guint16) reason,
                                                      .a = slot,
                                                      .c = flight->message.values[0],
                                                      .cause = flight->sent });
}

/* A record of a message has room for the first of its values; what else it says has one of its own. Heartbeats, which
 * are most of what is sent, do without, unless they have extra values or answer a read. */
static void
tell_content (ElectorWorld *self, const ElectorMessage *message, guint32 slot, guint32 sent)
{
  const ElectorProtocol *protocol = self->config.protocol;
  gboolean has_extra = (message->extra[0] | message->extra[1] | message->extra[2]) != 0
                       && (self->terse_messages >> message->type & 1) == 0;

  if (has_extra || (message->flags & protocol->read_flag) != 0
      || ((protocol->quiet_messages >> message->type & 1) == 0
          && (elector_protocol_get_content (protocol, message->type, 1) != NULL
              || (protocol->script != NULL && message->values[ELECTOR_FIELDS_VALUE] != message->values[0]))))
    elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_CONTENT,
                                                 .detail = message->type,
                                                 .node = message->from,
                                                 .peer = message->to,
                                                 .a = slot,
                                                 .b = message->values[1],
                                                 .c = message->values[2],
                                                 .cause = sent });
  if (has_extra)
    elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_EXTRA,
                                                 .detail = message->type,
                                                 .node = message->from,
                                                 .peer = message->to,
                                                 .a = message->extra[0],
                                                 .b = message->extra[1],
                                                 .c = message->extra[2],
                                                 .cause = sent });
}

/* A connection whose reverse direction fails is half-open, and delivers for a while. A crash ends it sooner, and a new
 * one needs both directions. */
void
elector_world_update_connections (ElectorWorld *self)
{
  ElectorTime *until = self->connected_until;

  for (ElectorNodeId from = 1; until != NULL && from <= self->config.n_nodes; from++)
    for (ElectorNodeId to = 1; to <= self->config.n_nodes; to++, until++)
      if (!elector_network_can_deliver (&self->network, from, to))
        *until = MIN (*until, self->time - 1);
      else if (elector_network_can_deliver (&self->network, to, from))
        *until = ELECTOR_NEVER;
      else if (elector_status_is_alive (&self->nodes[from - 1].status)
               && elector_status_is_alive (&self->nodes[to - 1].status))
        *until = MIN (*until, self->time + self->config.protocol->get_half_open_time (&self->config));
      else
        *until = MIN (*until, self->time - 1);
}

/* Puts one copy of a message on its way, by a link that is like config. What will not arrive flies half the way, and is
 * dropped there. */
static void
launch (ElectorWorld *self, const ElectorNetworkConfig *config, const ElectorMessage *message, ElectorRecordKind kind,
        guint code, guint32 cause)
{
  gboolean open = elector_network_is_open (&self->network, message->from, message->to);
  gboolean lost = elector_rng_chance (&self->rng, config->loss);
  ElectorTime delay = elector_rng_range (&self->rng, config->delay);
  guint32 slot = take_slot (self);
  ElectorFlight *flight = &self->flights[slot];

  if (G_UNLIKELY (self->connected_until != NULL)
      && self->time > self->connected_until[(message->from - 1) * self->config.n_nodes + message->to - 1])
    {
      open = open && elector_network_is_open (&self->network, message->to, message->from);
      lost = TRUE;
    }
  if (G_UNLIKELY (self->turns != NULL) && elector_world_is_link_full (self, message->from, message->to))
    {
      self->turns[slot] = (ElectorTurn) { .number = self->queue.sequence, .is_overtaken = TRUE };
      lost = TRUE;
    }
  else if (G_UNLIKELY (self->turns != NULL))
    {
      gboolean is_connected = open && !lost && elector_status_is_alive (&self->nodes[message->to - 1].status);

      join_link (self, message, slot, self->queue.sequence);
      delay = elector_world_transmit (self, slot, delay, is_connected ? config->packet_loss : 0);
    }
  *flight = (ElectorFlight) { .due = self->time + delay, .message = *message };
  if (!open || lost)
    flight->doomed = 1 + (open ? ELECTOR_DROP_LOST : ELECTOR_DROP_CUT);
  flight->sent = elector_world_emit (self, &(ElectorRecord) { .kind = (guint8) kind,
                                                              .detail = message->type,
                                                              .node = message->from,
                                                              .peer = message->to,
                                                              .code = (guint16) (message->flags | code),
                                                              .a = slot,
                                                              .b = (guint32) delay,
                                                              .c = message->values[0],
                                                              .cause = cause });
  if (self->sink != NULL)
    tell_content (self, message, slot, flight->sent);
  elector_world_schedule_flight (self, slot, self->time + (flight->doomed ? delay / 2 : delay));
}

void
elector_world_send (ElectorWorld *self, const ElectorMessage *message, guint32 cause)
{
  const ElectorNetworkConfig *config = elector_network_get_config (&self->network, message->from, message->to);

  launch (self, config, message, ELECTOR_RECORD_SEND, 0, cause);
  if (elector_rng_chance (&self->rng, config->duplicate) && !elector_network_is_ordered (&self->network))
    launch (self, config, message, ELECTOR_RECORD_DUPLICATE, 0, cause);
}

static gboolean
is_stale (const ElectorWorld *self, const ElectorEvent *event)
{
  return self->flights[event->slot].order != event->order;
}

/* Gives the network everything that waited for the node, in its old order. A message whose node has crashed
 * meanwhile is dropped there. */
void
elector_world_release_held (ElectorWorld *self, ElectorNodeId node)
{
  guint kept = 0;

  for (guint i = 0; i < self->held->len; i++)
    {
      const ElectorEvent *event = &g_array_index (self->held, ElectorEvent, i);

      if (event->node != node)
        g_array_index (self->held, ElectorEvent, kept++) = *event;
      else if (!is_stale (self, event))
        elector_world_schedule_flight (self, event->slot, self->time);
    }
  g_array_set_size (self->held, kept);
}

/* A flight ends at its receiver, who is not paused. code: what the DELIVER record says besides the flags. */
static void
deliver (ElectorWorld *self, guint32 slot, guint code)
{
  const ElectorFlight *flight = &self->flights[slot];
  ElectorInput input = { .kind = ELECTOR_INPUT_MESSAGE, .node = flight->message.to, .message = flight->message };
  const ElectorMessage *message = &input.message;
  gboolean crashed = elector_world_get_condition (self, message->to) == ELECTOR_CONDITION_CRASHED;
  guint32 cause;

  free_slot (self, slot);
  if (crashed || !elector_network_is_open (&self->network, message->from, message->to))
    {
      drop (self, flight, slot, crashed ? ELECTOR_DROP_CRASHED : ELECTOR_DROP_CUT);
      return;
    }
  cause = elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_DELIVER,
                                                       .detail = message->type,
                                                       .node = message->to,
                                                       .peer = message->from,
                                                       .code = (guint16) (message->flags | code),
                                                       .a = slot,
                                                       .c = message->values[0],
                                                       .cause = flight->sent });
  if (!elector_protocol_is_client_message (self->config.protocol, message->type))
    elector_world_run_step (self, &input, cause);
  else if (message->type == self->config.protocol->write_message)
    elector_world_receive_write (self, message, cause);
  else
    elector_world_receive_read (self, message, cause);
}

/* A message comes to where its event takes it. Returns whether something happened: a message that waits for a paused
 * node or for its turn does not count, and neither does a stale event. */
gboolean
elector_world_arrive (ElectorWorld *self, const ElectorEvent *event)
{
  const ElectorFlight *flight = &self->flights[event->slot];

  if (is_stale (self, event))
    return FALSE;
  if (flight->doomed || (G_UNLIKELY (self->turns != NULL) && self->turns[event->slot].times_out))
    {
      drop (self, flight, event->slot, flight->doomed ? (ElectorDropReason) (flight->doomed - 1) : ELECTOR_DROP_LOST);
      free_slot (self, event->slot);
      return TRUE;
    }
  if (G_UNLIKELY (self->turns != NULL) && self->turns[event->slot].ahead != 0)
    {
      self->turns[event->slot].is_blocked = TRUE;
      return FALSE;
    }
  if (elector_world_get_condition (self, flight->message.to) == ELECTOR_CONDITION_PAUSED)
    {
      g_array_append_vals (self->held, event, 1);
      return FALSE;
    }
  deliver (self, event->slot, 0);
  return TRUE;
}

/* --- What can be done to one message --- */

static gboolean
arrives_before (const ElectorWorld *self, guint32 one, guint32 other)
{
  if (self->turns != NULL)
    return self->turns[one].number < self->turns[other].number;
  return self->flights[one].due < self->flights[other].due
         || (self->flights[one].due == self->flights[other].due && one < other);
}

/* Which one a message is, by arrival, among those of its type on its link: from 1 on. */
guint
elector_world_get_ordinal (const ElectorWorld *self, guint32 slot)
{
  const ElectorFlight *flight = &self->flights[slot];
  guint ordinal = 1;

  for (guint32 i = 0; i < self->n_flights; i++)
    {
      const ElectorFlight *other = &self->flights[i];

      ordinal += other->order != 0 && other->message.type == flight->message.type
                 && other->message.from == flight->message.from && other->message.to == flight->message.to
                 && arrives_before (self, i, slot);
    }
  return ordinal;
}

guint32
elector_world_find_flight (const ElectorWorld *self, const ElectorFault *fault)
{
  int type = elector_words_find (&self->config.protocol->messages, fault->word);

  for (guint32 slot = 0; slot < self->n_flights; slot++)
    {
      const ElectorFlight *flight = &self->flights[slot];

      if (flight->order != 0 && flight->message.from == fault->node && flight->message.to == fault->peer
          && flight->message.type == type && elector_world_get_ordinal (self, slot) == MAX (fault->ordinal, 1))
        return slot;
    }
  return G_MAXUINT32;
}

/* It was going to be lost, perhaps; now it is held back, and sent on. */
static void
postpone (ElectorWorld *self, guint32 slot, ElectorTime delay)
{
  ElectorFlight *flight = &self->flights[slot];

  elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_POSTPONE,
                                               .detail = flight->message.type,
                                               .node = flight->message.to,
                                               .peer = flight->message.from,
                                               .a = slot,
                                               .b = (guint32) delay,
                                               .c = flight->message.values[0] });
  flight->due = MAX (flight->due, self->time) + delay;
  flight->doomed = 0;
  if (self->turns != NULL)
    self->turns[slot].is_blocked = self->turns[slot].is_stalled = self->turns[slot].times_out = FALSE;
  elector_world_schedule_flight (self, slot, flight->due);
}

static void
take_away (ElectorWorld *self, guint32 slot)
{
  drop (self, &self->flights[slot], slot, ELECTOR_DROP_TAKEN);
  free_slot (self, slot);
}

/* Returns FALSE when the message cannot arrive because its node is paused, or if an ordered link rules the fault out. */
static gboolean
apply_to_slot (ElectorWorld *self, const ElectorFault *fault, guint32 slot)
{
  ElectorMessage message = self->flights[slot].message;

  switch ((int) fault->kind)
    {
    case ELECTOR_FAULT_MESSAGE_DROP:
      take_away (self, slot);
      return TRUE;
    case ELECTOR_FAULT_MESSAGE_DUPLICATE:
      if (elector_network_is_ordered (&self->network))
        return FALSE;
      launch (self, elector_network_get_config (&self->network, message.from, message.to), &message,
              ELECTOR_RECORD_DUPLICATE, ELECTOR_RECORD_BY_HAND, 0);
      return TRUE;
    case ELECTOR_FAULT_MESSAGE_DELAY:
      if (is_overtaken (self, slot))
        return FALSE;
      postpone (self, slot, fault->delay.low);
      return TRUE;
    default:
      if (elector_world_get_condition (self, message.to) == ELECTOR_CONDITION_PAUSED)
        return FALSE;
      if (is_overtaken (self, slot))
        take_away (self, slot);
      else
        {
          overtake (self, slot);
          deliver (self, slot, ELECTOR_RECORD_BY_HAND);
        }
      return TRUE;
    }
}

gboolean
elector_world_apply_to_message (ElectorWorld *self, const ElectorFault *fault)
{
  guint32 slot = elector_world_find_flight (self, fault);

  return slot != G_MAXUINT32 && apply_to_slot (self, fault, slot);
}

gboolean
elector_world_apply_to_slot (ElectorWorld *self, const ElectorFault *fault, guint32 slot)
{
  if (self->error != NULL || !apply_to_slot (self, fault, slot))
    return FALSE;
  self->n_events++;
  return TRUE;
}
