/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/world-private.h"

#include "base/error.h"
#include "base/units.h"
#include "core/given.h"
#include "core/lease.h"
#include "core/needs.h"
#include "core/stores.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static gsize
get_nodes_size (const ElectorConfig *config)
{
  return config->n_nodes * (sizeof (ElectorWorldNode) + config->protocol->timers.length * sizeof (ElectorTime));
}

static gsize
get_tails_size (const ElectorWorld *self)
{
  return elector_network_is_ordered (&self->network) ? sizeof *self->tails * self->config.n_nodes * self->config.n_nodes
                                                     : 0;
}

static gsize
get_connections_size (const ElectorConfig *config)
{
  return config->protocol->get_half_open_time != NULL ? sizeof (ElectorTime) * config->n_nodes * config->n_nodes : 0;
}

/* Points each node at its deadlines, which follow the last node. */
static void
link_deadlines (ElectorWorld *self)
{
  ElectorTime *deadlines = (ElectorTime *) (self->nodes + self->config.n_nodes);

  for (guint i = 0; i < self->config.n_nodes; i++)
    self->nodes[i].deadlines = deadlines + i * self->config.protocol->timers.length;
}

/* Sets up a world of booted-to-be nodes at time 0; elector_world_boot() starts them. config and network are
 * copied. The sink, which may be NULL, gets every record; sink_data is borrowed. */
void
elector_world_init (ElectorWorld *self, const ElectorConfig *config, const ElectorNetworkConfig *network, guint64 seed,
                    ElectorSink sink, gpointer sink_data)
{
  gsize size = elector_protocol_get_state_size (config->protocol, config->n_nodes);

  memset (self, 0, sizeof *self);
  self->state_size = size;
  self->config = *config;
  self->seed = seed;
  for (guint i = 0; i < ELECTOR_N_UNCERTAINTIES; i++)
    self->uncertain_until[i] = ELECTOR_NOT_YET;
  elector_network_init (&self->network, network, config->n_nodes);
  self->tails = g_malloc0 (get_tails_size (self));
  elector_rng_seed (&self->rng, seed, 0);
  self->nodes = g_malloc0 (get_nodes_size (config));
  link_deadlines (self);
  self->states = g_malloc0 (size * config->n_nodes);
  for (guint i = 0; i < config->n_nodes; i++)
    {
      elector_rng_seed ((ElectorRng *) (gpointer) (self->states + i * size), seed, i + 1);
      self->nodes[i].wake_time = self->nodes[i].quiet_until = ELECTOR_NEVER;
      for (guint timer = 0; timer < config->protocol->timers.length; timer++)
        self->nodes[i].deadlines[timer] = ELECTOR_NEVER;
    }
  self->connected_until = g_malloc0 (get_connections_size (config));
  elector_world_update_connections (self);
  self->client.written = g_array_new (FALSE, TRUE, sizeof (ElectorWritten));
  if (config->protocol->answers_writes)
    self->client.flags = g_byte_array_new ();
  self->held = g_array_new (FALSE, FALSE, sizeof (ElectorEvent));
  elector_effects_init_for (&self->effects, config);
  if (config->protocol->get_terse_messages != NULL)
    self->terse_messages = config->protocol->get_terse_messages (config);
  self->sink = sink;
  self->sink_data = sink_data;
}

/* What is going to be done to the world. faults are sorted by time, borrowed, and outlive it. A fault that
 * does not wait comes before everything else at its microsecond. Call once, before the world is run. */
void
elector_world_schedule (ElectorWorld *self, const ElectorFault *faults, guint n_faults)
{
  g_clear_pointer (&self->agenda, g_array_unref);
  self->faults = faults;
  self->n_faults = self->error == NULL ? n_faults : 0;
}

/* Makes self, which is zero or was cleared, a second world that goes on exactly like other, with no sink. */
void
elector_world_copy (ElectorWorld *self, const ElectorWorld *other)
{
  guint n = other->config.n_nodes;

  *self = *other;
  memset (&self->network, 0, sizeof self->network);
  elector_network_copy (&self->network, &other->network);
  elector_queue_copy (&self->queue, &other->queue);
  self->nodes = g_memdup2 (other->nodes, get_nodes_size (&other->config));
  link_deadlines (self);
  self->states = g_memdup2 (other->states, n * other->state_size);
  self->flights = g_memdup2 (other->flights, other->flights_capacity * sizeof *other->flights);
  self->free_slots = g_memdup2 (other->free_slots, other->flights_capacity * sizeof *other->free_slots);
  self->turns = g_memdup2 (other->turns, other->flights_capacity * sizeof *other->turns);
  self->tails = g_memdup2 (other->tails, get_tails_size (other));
  self->connected_until = g_memdup2 (other->connected_until, get_connections_size (&other->config));
  self->client.written = g_array_copy (other->client.written);
  if (other->client.flags != NULL)
    self->client.flags = g_byte_array_append (g_byte_array_new (), other->client.flags->data, other->client.flags->len);
  for (guint i = 0; i < n; i++)
    if (other->nodes[i].pending != NULL)
      self->nodes[i].pending = other->nodes[i].pending->len > 0 ? g_array_copy (other->nodes[i].pending) : NULL;
  if (other->client.reads.waiting != NULL)
    self->client.reads.waiting = g_array_copy (other->client.reads.waiting);
  self->held = g_array_copy (other->held);
  self->idle_faults = other->idle_faults != NULL ? g_array_copy (other->idle_faults) : NULL;
  self->agenda = other->agenda != NULL ? g_array_copy (other->agenda) : NULL;
  self->stallers = g_memdup2 (other->stallers, n * sizeof *other->stallers);
  self->error = other->error != NULL ? g_error_copy (other->error) : NULL;
  elector_effects_init_for (&self->effects, &self->config);
  self->sink = NULL;
  self->sink_data = NULL;
  self->observer = NULL;
}

/* Estimates the bytes that a copy takes. */
gsize
elector_world_get_memory (const ElectorWorld *self)
{
  return sizeof *self + get_nodes_size (&self->config) + self->config.n_nodes * self->state_size + get_tails_size (self)
         + get_connections_size (&self->config) + self->network.n_cuts * sizeof (ElectorLink)
         + self->flights_capacity * (sizeof (ElectorFlight) + sizeof (ElectorTurn) + sizeof (ElectorEvent))
         + self->client.written->len * sizeof (ElectorWritten) + (self->client.flags != NULL ? self->client.flags->len : 0);
}

void
elector_world_clear (ElectorWorld *self)
{
  elector_network_clear (&self->network);
  elector_queue_clear (&self->queue);
  g_clear_pointer (&self->client.written, g_array_unref);
  g_clear_pointer (&self->client.flags, g_byte_array_unref);
  for (guint i = 0; self->nodes != NULL && i < self->config.n_nodes; i++)
    g_clear_pointer (&self->nodes[i].pending, g_array_unref);
  g_clear_pointer (&self->client.reads.waiting, g_array_unref);
  elector_effects_clear (&self->effects);
  g_clear_error (&self->error);
  g_clear_pointer (&self->nodes, g_free);
  g_clear_pointer (&self->states, g_free);
  g_clear_pointer (&self->flights, g_free);
  g_clear_pointer (&self->free_slots, g_free);
  g_clear_pointer (&self->turns, g_free);
  g_clear_pointer (&self->tails, g_free);
  g_clear_pointer (&self->connected_until, g_free);
  g_clear_pointer (&self->stallers, g_free);
  g_clear_pointer (&self->held, g_array_unref);
  g_clear_pointer (&self->idle_faults, g_array_unref);
  g_clear_pointer (&self->agenda, g_array_unref);
}

/* --- Timers: one queued wake-up a node, for its earliest deadline or before. Moving a deadline to later
 * does not touch the queue: the wake-up comes, finds nothing due, and is queued anew. --- */

static ElectorTime
earliest_deadline (const ElectorWorld *self, const ElectorWorldNode *node, guint *timer)
{
  ElectorTime earliest = ELECTOR_NEVER;
  guint n_timers = self->config.protocol->timers.length;

  for (guint i = 0; i < n_timers; i++)
    if (node->deadlines[i] < earliest)
      {
        earliest = node->deadlines[i];
        *timer = i;
      }
  return earliest;
}

void
elector_world_wake_sooner (ElectorWorld *self, ElectorNodeId id)
{
  ElectorWorldNode *node = &self->nodes[id - 1];
  guint timer;

  node->quiet_until = earliest_deadline (self, node, &timer);
  if (node->quiet_until == ELECTOR_NEVER || node->wake_time <= node->quiet_until)
    return;
  node->wake_time = MAX (node->quiet_until, self->time);
  node->wake_order = elector_queue_push (&self->queue, node->wake_time, ELECTOR_PRIORITY_TIMER, id, 0);
}

/* --- Steps --- */

static void
apply_effect (ElectorWorld *self, ElectorNodeId id, ElectorRecord *effect, guint32 cause)
{
  ElectorWorldNode *node = &self->nodes[id - 1];
  ElectorMessage message;

  effect->node = id;
  if (effect->kind == ELECTOR_RECORD_SEND)
    {
      message = elector_effect_get_message (effect);
      elector_world_send (self, &message, cause);
      return;
    }
  effect->cause = cause;
  switch ((int) effect->kind)
    {
    case ELECTOR_RECORD_SET_TIMER:
      if (G_UNLIKELY (node->clock_rate != 0))
        effect->a = (guint32) MIN (elector_clock_to_real (effect->a, node->clock_rate), G_MAXUINT32);
      node->deadlines[effect->detail] = self->time + effect->a;
      node->quiet_until = MIN (node->quiet_until, self->time + effect->a);
      break;
    case ELECTOR_RECORD_STOP_TIMER:
      if (node->deadlines[effect->detail] == ELECTOR_NEVER)
        return;
      node->deadlines[effect->detail] = ELECTOR_NEVER;
      break;
    case ELECTOR_RECORD_ROLE:
      effect->a = elector_protocol_has_tokens (self->config.protocol) ? node->grant : 0;
      if (effect->detail == ELECTOR_ROLE_LEADER)
        self->elections = (ElectorElections) { self->elections.since, self->elections.n + 1,
                                               { self->time, self->elections.last[0] } };
      elector_world_change_status (self, effect);
      elector_world_note_role (self, id, (ElectorRole) effect->detail, cause);
      return;
    case ELECTOR_RECORD_LEADER:
      if (self->config.protocol->server != NULL && effect->peer != ELECTOR_NO_NODE
          && !elector_config_has_controller (&self->config) && elector_config_is_server (&self->config, id))
        effect->a = self->nodes[effect->peer - 1].grant = ++self->client.n_grants;
      break;
    case ELECTOR_RECORD_VALUE:
      node->values[effect->detail] = effect->a;
      break;
    case ELECTOR_RECORD_VOTE:
      effect->c = node->status.term;
      break;
    case ELECTOR_RECORD_LOG:
      elector_world_note_log (self, id, effect->a);
      break;
    case ELECTOR_RECORD_COMMIT:
      if (effect->a != 0)
        elector_world_emit (self, effect);
      elector_world_note_commit (self, id, effect->a, cause);
      return;
    case ELECTOR_RECORD_ACCEPT:
      elector_world_apply_write_effect (self, effect);
      return;
    case ELECTOR_RECORD_ANSWER:
      elector_world_apply_read_effect (self, effect);
      return;
    default:
      break;
    }
  elector_world_change_status (self, effect);
}

/* A message storm grows exponentially, and would exhaust the memory. */
#define FLIGHTS_MAX 2000000

static G_GNUC_NO_INLINE GError *
new_flights_error (void)
{
  g_autofree char *limit = elector_format_count (FLIGHTS_MAX);

  return g_error_new (ELECTOR_ERROR, ELECTOR_ERROR_RANGE,
                      _("the run exceeds the limit of %s messages in flight; use fewer nodes, or end it earlier"),
                      limit);
}

/* Stops the world, and takes ownership of error. It is held and has no faults left, so the event loop needs no check of
 * its own. */
G_GNUC_NO_INLINE void
elector_world_stop (ElectorWorld *self, GError *error)
{
  g_autofree char *time = elector_config_format_seconds (&self->config, self->time);

  self->error = error;
  /* Translators: a time, followed by an error message */
  g_prefix_error (&self->error, _("At %s, "), time);
  self->is_held = TRUE;
  self->n_faults = self->next_fault;
  g_clear_pointer (&self->agenda, g_array_unref);
}

/* Stops the world because of a response to the client that cannot be right. Takes ownership of reason. */
void
elector_world_reject_response (ElectorWorld *self, const ElectorRecord *effect, char *reason)
{
  g_autofree char *owned = reason;

  if (self->error != NULL)
    return;
  if (effect->peer != 0)
    elector_effects_fail (&self->effects, _("line %u: %s"), effect->peer, reason);
  else
    elector_effects_fail (&self->effects, "%s", reason);
  elector_world_stop (self, elector_effects_take_error (&self->effects, &self->config, effect->node));
}

/* Handles a failed step. If a script has raised an error, its lines and remarks are recorded and only its node stops. */
static G_GNUC_NO_INLINE void
fail_step (ElectorWorld *self, ElectorNodeId node, guint32 cause)
{
  ElectorRecord error = self->effects.node_error;

  self->effects.node_error = (ElectorRecord) { 0 };
  if (error.kind != ELECTOR_RECORD_ERROR || self->is_strict)
    {
      elector_world_stop (self, elector_effects_take_error (&self->effects, &self->config, node));
      return;
    }
  g_clear_pointer (&self->effects.failure, g_free);
  /* A second call of apply_effect() would keep the compiler from inlining it into the event loop. */
  for (guint i = 0; i < self->effects.length; i++)
    {
      self->effects.items[i].node = node;
      self->effects.items[i].cause = cause;
      elector_world_emit (self, &self->effects.items[i]);
    }
  error.node = node;
  error.cause = cause;
  cause = elector_world_emit (self, &error);
  if (self->first_node_error.kind != ELECTOR_RECORD_ERROR)
    self->first_node_error = error;
  /* Without a sink, all positions are 0. A cause keeps the crash from counting as an event of its own. */
  elector_world_crash (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_CRASH,
                                                .node = node,
                                                .code = ELECTOR_RECORD_FAILED,
                                                .cause = MAX (cause, 1) });
}

ElectorTime
elector_world_read_clock (const ElectorWorld *self, ElectorNodeId id)
{
  const ElectorWorldNode *node = &self->nodes[id - 1];

  return node->clock_since + node->clock_lead
         + elector_clock_to_local (self->time - node->clock_since, node->clock_rate);
}

/* Returns how long a duration lasts by the slowest clock, if that is longer. */
ElectorTime
elector_world_stretch (const ElectorWorld *self, ElectorTime duration)
{
  ElectorTime longest = duration;

  for (guint i = 0; i < self->config.n_nodes; i++)
    longest = MAX (longest, elector_clock_to_real (duration, self->nodes[i].clock_rate));
  return longest;
}

void
elector_world_run_step (ElectorWorld *self, ElectorInput *input, guint32 cause)
{
  input->config = &self->config;
  input->clock = elector_world_read_clock (self, input->node);
  self->effects.length = 0;
  if (G_UNLIKELY (self->observer != NULL))
    self->observer (input, self->sink_data);
  self->config.protocol->step (elector_world_get_state (self, input->node), input, &self->effects);
  if (G_UNLIKELY (self->effects.failure != NULL))
    {
      fail_step (self, input->node, cause);
      return;
    }
  for (guint i = 0; i < self->effects.length; i++)
    apply_effect (self, input->node, &self->effects.items[i], cause);
  elector_world_ensure_wake (self, input->node);
  if (G_UNLIKELY (self->n_flights > FLIGHTS_MAX) && self->error == NULL)
    elector_world_stop (self, new_flights_error ());
}

/* Something happens to a node from outside: a record, and the step that follows from it. */
void
elector_world_happen (ElectorWorld *self, ElectorRecordKind kind, ElectorInputKind input_kind, ElectorNodeId node)
{
  guint32 cause = elector_world_change_status (self, &(ElectorRecord) { .kind = (guint8) kind, .node = node });

  elector_world_run_step (self, &(ElectorInput) { .kind = input_kind, .node = node }, cause);
}

/* Gives the nodes their logs or zxids, and takes those down that begin crashed. All of it is part of the START event. */
static void
load_given (ElectorWorld *self)
{
  const ElectorGiven *given = self->config.given;
  const ElectorProtocol *protocol = self->config.protocol;
  gboolean loads = (given->has_logs && protocol->loads_log) || (given->has_zxids && protocol->loads_zxid);

  g_return_if_fail (given->n_nodes == self->config.n_nodes);

  for (guint i = 1; loads && i <= given->n_nodes && self->error == NULL; i++)
    elector_world_run_step (self, &(ElectorInput) { .kind = ELECTOR_INPUT_LOAD, .node = (ElectorNodeId) i }, 0);
  for (guint i = 1; i <= given->n_nodes && self->error == NULL; i++)
    if (given->nodes[i - 1].is_down && elector_status_is_up (&self->nodes[i - 1].status))
      elector_world_crash (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_CRASH,
                                                    .node = (ElectorNodeId) i,
                                                    .code = ELECTOR_RECORD_GIVEN });
}

/* Starts all nodes that do not begin crashed, in the order of their ids, at time 0. Call once, first. */
void
elector_world_boot (ElectorWorld *self)
{
  GError *error = NULL;

  elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_START, .a = self->config.n_nodes });
  if (!elector_protocol_check_size (self->config.protocol, self->config.n_nodes, &error))
    elector_world_stop (self, error);
  if (self->config.given != NULL)
    load_given (self);
  for (guint i = 1; i <= self->config.n_nodes && self->error == NULL; i++)
    if (elector_status_is_up (&self->nodes[i - 1].status))
      elector_world_happen (self, ELECTOR_RECORD_BOOT, ELECTOR_INPUT_BOOT, (ElectorNodeId) i);
}

/* Returns whether a timer fired: a wake-up may be stale, or too early. */
static gboolean
wake (ElectorWorld *self, const ElectorEvent *event)
{
  ElectorWorldNode *node = &self->nodes[event->node - 1];
  ElectorInput input = { .kind = ELECTOR_INPUT_TIMER, .node = event->node };
  guint32 cause;

  if (event->order != node->wake_order)
    return FALSE;
  node->wake_time = ELECTOR_NEVER;
  node->wake_order = 0;
  if (!elector_status_is_up (&node->status))
    return FALSE;
  if (earliest_deadline (self, node, &input.timer) > self->time)
    {
      elector_world_ensure_wake (self, event->node);
      return FALSE;
    }
  node->deadlines[input.timer] = ELECTOR_NEVER;
  cause = elector_world_emit (self, &(ElectorRecord) { .kind = ELECTOR_RECORD_TIMER,
                                                       .detail = (guint8) input.timer,
                                                       .node = event->node });
  elector_world_run_step (self, &input, cause);
  return TRUE;
}

/* --- Time --- */

static ElectorTime
get_listed_time (const ElectorWorld *self)
{
  return self->next_fault < self->n_faults ? self->faults[self->next_fault].time : ELECTOR_NEVER;
}

static inline ElectorTime
get_agenda_time (const ElectorWorld *self)
{
  return G_UNLIKELY (self->agenda != NULL) ? elector_world_get_agenda_time (self) : ELECTOR_NEVER;
}

/* When the next fault is due or ends, as far as that is known; or ELECTOR_NEVER. */
ElectorTime
elector_world_get_next_fault_time (const ElectorWorld *self)
{
  return MIN (get_listed_time (self), get_agenda_time (self));
}

static ElectorTime
get_next_event_time (ElectorWorld *self)
{
  const ElectorEvent *event = self->is_held ? NULL : elector_queue_peek (&self->queue);

  return event != NULL ? MAX (event->time, self->time) : ELECTOR_NEVER; /* what was held is late */
}

/* The time of the next event, or ELECTOR_NEVER. Nothing happens before; at it, perhaps nothing either. */
ElectorTime
elector_world_get_next_time (ElectorWorld *self)
{
  return MIN (elector_world_get_next_fault_time (self), get_next_event_time (self));
}

/* After so many events of one instant, the world begins to look for a loop. */
#define BUSY_INSTANT 1000

#define GENERATIONS_MAX 5000
#define UNPROMPTED_MAX 20000

static void
limit_instant (ElectorWorld *self, guint64 count, guint64 limit, const char *what)
{
  g_autofree char *number = NULL;

  if (count <= limit || self->error != NULL)
    return;
  number = elector_format_count (limit);
  elector_world_stop (self, g_error_new (ELECTOR_ERROR, ELECTOR_ERROR_RANGE,
                                         /* Translators: a number, and what it counts, like "events" */
                                         _("the run exceeds the limit of %s %s in one instant; give timers and "
                                           "messages a delay"),
                                         number, _(what)));
}

/* Timers or messages that follow each other without a delay would keep time from passing for ever. The limit on all
 * events leaves room for the messages in flight, and for a whole election on a network without delay. A program takes
 * minutes to reach it, so two more limits find a loop early. One among a few nodes is a chain of causes that is longer
 * than two walks over all links. One within each of many nodes consists of events that no other node has prompted. */
static G_GNUC_NO_INLINE void
watch_for_loop (ElectorWorld *self, const ElectorEvent *event)
{
  ElectorLoopWatch *loop = &self->loop;
  guint64 n = self->config.n_nodes, sequence = elector_event_get_sequence (event);
  const ElectorMessage *message =
    elector_event_get_priority (event) == ELECTOR_PRIORITY_MESSAGE ? &self->flights[event->slot].message : NULL;

  if (self->n_simultaneous == BUSY_INSTANT)
    *loop = (ElectorLoopWatch) { .start = self->queue.sequence };
  if (sequence > loop->generation_end)
    {
      loop->generation_end = self->queue.sequence;
      loop->n_generations++;
    }
  if (message != NULL && message->from != message->to)
    loop->n_unprompted -= loop->n_unprompted > 0;
  else
    loop->n_unprompted += sequence > loop->start;
  limit_instant (self, self->n_simultaneous, FLIGHTS_MAX + n * n * n, N_("events"));
  limit_instant (self, loop->n_generations, GENERATIONS_MAX + 2 * n * n, N_("events that cause one another"));
  limit_instant (self, loop->n_unprompted, UNPROMPTED_MAX, N_("events that nodes cause for themselves"));
}

static gboolean
process (ElectorWorld *self, const ElectorEvent *event)
{
  gboolean happened;

  self->n_simultaneous = event->time == self->last_event_time ? self->n_simultaneous + 1 : 1;
  self->last_event_time = event->time;
  self->time = MAX (self->time, event->time);
  if (G_UNLIKELY (self->n_simultaneous >= BUSY_INSTANT))
    watch_for_loop (self, event);
  if (elector_event_get_priority (event) == ELECTOR_PRIORITY_MESSAGE)
    happened = elector_world_arrive (self, event);
  else if (event->node == ELECTOR_NO_NODE)
    happened = elector_world_wake_client (self, event);
  else if (G_UNLIKELY (event->slot == ELECTOR_SLOT_OF_STALLS))
    happened = elector_world_wake_staller (self, event);
  else
    happened = wake (self, event);
  if (happened)
    self->n_events++;
  return happened;
}

/* Lets the next event happen, if it comes at until or before; the clock then shows its time.
 * Returns FALSE when there is none. */
gboolean
elector_world_step (ElectorWorld *self, ElectorTime until)
{
  for (;;)
    {
      ElectorTime listed_time = get_listed_time (self), agenda_time = get_agenda_time (self);
      ElectorTime fault_time = MIN (listed_time, agenda_time), event_time = get_next_event_time (self);
      ElectorEvent event;

      if (MIN (fault_time, event_time) > until || MIN (fault_time, event_time) == ELECTOR_NEVER)
        return FALSE;
      if (G_UNLIKELY (fault_time <= event_time))
        {
          gboolean is_listed_due =
            listed_time == fault_time
            && (listed_time < MIN (event_time, agenda_time) || self->faults[self->next_fault].n_events <= self->n_events);

          if (is_listed_due || agenda_time == fault_time)
            {
              self->time = MAX (self->time, fault_time);
              if (elector_world_take_fault (self, is_listed_due))
                return TRUE;
              continue;
            }
        }
      event = elector_queue_pop (&self->queue);
      if (process (self, &event))
        return TRUE;
    }
}

/* Moves the clock on without letting anything happen; what comes due meanwhile happens late. */
void
elector_world_set_time (ElectorWorld *self, ElectorTime time)
{
  if (self->error == NULL)
    self->time = MAX (self->time, time);
}

void
elector_world_run (ElectorWorld *self, ElectorTime until)
{
  while (elector_world_step (self, until))
    ;
  elector_world_set_time (self, until);
}
