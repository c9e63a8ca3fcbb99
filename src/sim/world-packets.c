/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Packet loss, as TCP turns it into delay. A message is one packet. If that packet is lost, it is sent again after
 * 200 ms plus a round trip, and this wait doubles with each further loss, up to 120 s. The link keeps its order, so
 * later messages wait too, as far as the send buffer holds them. A link that has stalled for its connection timeout
 * needs a new connection. It drops its queue, and all that is sent until that connection is open.
 *
 * All attempts of a message are drawn when it is sent, so that its SEND record can state the whole delay. Only a crash
 * or a lower loss rate ends a stall sooner. */

#include "sim/world-moves.h"
#include "sim/world-private.h"

/* Linux's minimum retransmission timeout. */
#define RETRANSMISSION_MIN (200 * ELECTOR_MSEC)

/* Linux gives a connection up after 924.6 s without an acknowledgment; see tcp_retries2 in its ip-sysctl manual. */
#define TCP_TIMEOUT (924600 * ELECTOR_MSEC)

/* A new connection needs SYN, SYN-ACK, a request and its response. If one of them is lost, the model starts again after
 * Linux's initial retransmission timeout. Without this cost, heavy loss would allow far too many elections. */
#define HANDSHAKE_PACKETS 4
#define REDIAL_INTERVAL ELECTOR_SEC

/* Under total loss no attempt succeeds, so the draw needs an end. The next message then stalls again. */
#define REDIALING_MAX (120 * ELECTOR_SEC)

/* A send buffer is finite. Messages have no size here, so the buffer holds what is sent in this time. Only a stall that
 * outlasts the longest retransmission timeout fills it, and by then the nodes' own timers have long run out. */
#define SEND_BUFFER_SPAN ELECTOR_RETRANSMISSION_MAX

static ElectorTime
get_connection_timeout (const ElectorWorld *self)
{
  ElectorTime own = self->network.config.connection_timeout;

  return own > 0 ? MIN (own, TCP_TIMEOUT) : TCP_TIMEOUT;
}

/* Returns the time from the first attempt until the attempt that follows n_lost losses. */
static ElectorTime
get_stall (const ElectorTurn *turn, guint n_lost)
{
  ElectorTime wait = RETRANSMISSION_MIN + 2 * (ElectorTime) turn->transit;
  ElectorTime stall = 0;

  for (guint i = 0; i < n_lost; i++, wait *= 2)
    stall += MIN (wait, ELECTOR_RETRANSMISSION_MAX);
  return stall;
}

/* Returns when a message arrives or is dropped, given its own losses and the message ahead of it. */
static ElectorTime
find_due (ElectorWorld *self, guint32 slot)
{
  ElectorTurn *turn = &self->turns[slot];
  const ElectorTurn *ahead = turn->ahead != 0 ? &self->turns[turn->ahead - 1] : NULL;
  ElectorTime ahead_due = ahead != NULL ? self->flights[turn->ahead - 1].due : 0;
  ElectorTime stall = get_stall (turn, turn->n_lost);
  ElectorTime timeout = get_connection_timeout (self);
  ElectorTime reconnected = timeout + turn->redialing;
  ElectorTime own = turn->sent + (stall < timeout ? stall + turn->transit : reconnected);

  turn->is_stalled = turn->n_lost > 0 || (ahead != NULL && ahead->is_stalled && (ahead->times_out || ahead_due > own));
  turn->times_out = stall >= timeout || (ahead != NULL && ahead->times_out);
  return ahead != NULL && ahead->times_out ? ahead_due : MAX (own, ahead_due);
}

static gboolean
loses_handshake (ElectorWorld *self, guint packet_loss)
{
  for (guint i = 0; i < HANDSHAKE_PACKETS; i++)
    if (elector_rng_chance (&self->rng, packet_loss))
      return TRUE;
  return FALSE;
}

/* If a message times out, draws when the new connection is open. Attempts that are already in progress go on at a
 * random phase, because a real dialer's own timeouts keep it from staying in step with the start of the loss. */
static void
draw_redialing (ElectorWorld *self, ElectorTurn *turn)
{
  ElectorTime timeout = get_connection_timeout (self);
  ElectorTime wait = MAX (self->time - (turn->sent + timeout), 0);

  if (get_stall (turn, turn->n_lost) < timeout)
    return;
  if (wait > 0)
    wait += elector_rng_range (&self->rng, (ElectorRange) { 0, REDIAL_INTERVAL });
  while (wait < REDIALING_MAX && loses_handshake (self, turn->packet_loss))
    wait += REDIAL_INTERVAL;
  turn->redialing = (guint32) MIN (wait, REDIALING_MAX);
}

static guint32
get_tail (const ElectorWorld *self, ElectorNodeId from, ElectorNodeId to)
{
  return self->tails[(from - 1) * self->config.n_nodes + to - 1];
}

/* Whether a message still waits for a retransmission: its own, or that of a message ahead of it. */
static gboolean
is_waiting (const ElectorWorld *self, guint32 slot)
{
  return self->turns[slot].is_stalled && self->flights[slot].due > self->time;
}

/* Whether the send buffer of an ordered link is full, so that a new message is lost. */
gboolean
elector_world_is_link_full (const ElectorWorld *self, ElectorNodeId from, ElectorNodeId to)
{
  guint32 tail = get_tail (self, from, to);
  guint32 first = 0;

  if (tail == 0)
    return FALSE;
  first = self->turns[tail - 1].first - 1;
  return is_waiting (self, first) && self->time - self->turns[first].sent >= SEND_BUFFER_SPAN;
}

/* Whether packet loss now holds up a message of this link, and delays it by at least so long in all. */
gboolean
elector_world_is_link_stalled (const ElectorWorld *self, ElectorNodeId from, ElectorNodeId to, ElectorTime duration)
{
  for (guint32 next = self->tails != NULL ? get_tail (self, from, to) : 0; next != 0;
       next = self->turns[next - 1].ahead)
    if (is_waiting (self, next - 1) && self->flights[next - 1].due - self->turns[next - 1].sent >= duration)
      return TRUE;
  return FALSE;
}

/* Draws the attempts of a message that has just joined its link. Returns its whole delay. */
ElectorTime
elector_world_transmit (ElectorWorld *self, guint32 slot, ElectorTime transit, guint packet_loss)
{
  ElectorTurn *turn = &self->turns[slot];
  ElectorTime timeout = get_connection_timeout (self);

  turn->sent = self->time;
  turn->transit = (guint32) transit;
  while (get_stall (turn, turn->n_lost) < timeout && elector_rng_chance (&self->rng, packet_loss))
    turn->n_lost++;
  turn->packet_loss = packet_loss;
  draw_redialing (self, turn);
  return CLAMP (find_due (self, slot) - self->time, 0, G_MAXUINT32); /* A record has 32 bits. */
}

/* An attempt that is yet to come, and that was drawn as lost at a higher rate, is still lost with the ratio of the two
 * rates as its probability. */
static void
redraw (ElectorWorld *self, ElectorTurn *turn, guint packet_loss)
{
  if (packet_loss >= turn->packet_loss)
    return;
  for (guint attempt = 1; attempt < turn->n_lost; attempt++)
    if (turn->sent + get_stall (turn, attempt) >= self->time
        && elector_rng_below (&self->rng, turn->packet_loss) >= packet_loss)
      turn->n_lost = (guint8) attempt;
  turn->packet_loss = packet_loss;
  draw_redialing (self, turn);
}

/* After a repair, a stalled link stays silent until its next retransmission. Most products replace the connection
 * sooner, so that wait is uncertain unless their timeout is known. */
static void
note_wait_after_repair (ElectorWorld *self, ElectorTime due)
{
  ElectorTime *until = &self->uncertain_until[ELECTOR_UNCERTAIN_RECONNECTION];

  if (self->network.config.connection_timeout == 0)
    *until = MAX (*until, due);
}

/* Lets the stalled messages of one link arrive sooner if it now loses fewer packets. first is the oldest message. */
static void
shorten_stall (ElectorWorld *self, guint32 first)
{
  const ElectorMessage *message = &self->flights[first].message;
  guint packet_loss = elector_network_get_config (&self->network, message->from, message->to)->packet_loss;

  for (guint32 next = first + 1; next != 0; next = self->turns[next - 1].behind)
    {
      guint32 slot = next - 1;
      ElectorFlight *flight = &self->flights[slot];
      gboolean is_repaired = packet_loss < self->turns[slot].packet_loss;
      ElectorTime due = 0;

      if (!is_waiting (self, slot))
        continue;
      redraw (self, &self->turns[slot], packet_loss);
      due = MAX (find_due (self, slot), self->time);
      if (due != flight->due)
        elector_world_schedule_flight (self, slot, due);
      flight->due = due;
      self->turns[slot].is_repaired |= is_repaired;
      if (is_repaired)
        note_wait_after_repair (self, due);
    }
}

/* An algorithm with connections loses them under total packet loss, so none of its messages stall. The model connects
 * again as soon as both directions deliver, whereas a product would still wait for a retransmission. The waits double,
 * so that one is at most as long as the silence before it. */
static void
note_reconnection (ElectorWorld *self, ElectorNodeId from, ElectorNodeId to)
{
  ElectorTime delivered = self->connected_until[(from - 1) * self->config.n_nodes + to - 1];
  gboolean is_usable = elector_network_can_deliver (&self->network, from, to)
                       && elector_network_can_deliver (&self->network, to, from)
                       && elector_status_is_alive (&self->nodes[from - 1].status)
                       && elector_status_is_alive (&self->nodes[to - 1].status);

  if (is_usable && delivered < self->time)
    note_wait_after_repair (self, self->time + MIN (self->time - delivered, ELECTOR_RETRANSMISSION_MAX));
}

/* Follows a change of the packet loss, before elector_world_update_connections() does. */
void
elector_world_update_retransmissions (ElectorWorld *self)
{
  for (guint i = 0; self->tails != NULL && i < self->config.n_nodes * self->config.n_nodes; i++)
    if (self->tails[i] != 0)
      shorten_stall (self, elector_world_get_first_on_link (self, self->tails[i] - 1));
  for (guint from = 1; self->connected_until != NULL && from <= self->config.n_nodes; from++)
    for (guint to = 1; to <= self->config.n_nodes; to++)
      if (from != to)
        note_reconnection (self, (ElectorNodeId) from, (ElectorNodeId) to);
}

/* A wait after a repair is uncertain only for as long as its link exists. */
static void
shorten_uncertainty (ElectorWorld *self)
{
  ElectorTime *until = &self->uncertain_until[ELECTOR_UNCERTAIN_RECONNECTION];

  if (self->turns == NULL || *until <= self->time)
    return;
  *until = self->time;
  for (guint32 slot = 0; slot < self->n_flights; slot++)
    if (self->flights[slot].order != 0 && self->turns[slot].is_repaired && is_waiting (self, slot))
      note_wait_after_repair (self, self->flights[slot].due);
}

/* The connections of a node end when it crashes, so the messages that wait for a retransmission never arrive. */
void
elector_world_drop_stalled (ElectorWorld *self, ElectorNodeId node)
{
  for (guint32 slot = 0; self->turns != NULL && slot < self->n_flights; slot++)
    {
      ElectorFlight *flight = &self->flights[slot];
      ElectorTurn *turn = &self->turns[slot];

      if (flight->order == 0 || !is_waiting (self, slot)
          || (flight->message.from != node && flight->message.to != node))
        continue;
      turn->is_stalled = turn->times_out = FALSE;
      flight->due = self->time;
      flight->doomed = 1 + (flight->message.to == node ? ELECTOR_DROP_CRASHED : ELECTOR_DROP_LOST);
      elector_world_schedule_flight (self, slot, self->time);
    }
  shorten_uncertainty (self);
}
