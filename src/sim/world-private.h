/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the files that make up the world share: world.c has nodes, steps and time, world-flights.c the messages on
 * their way, world-packets.c their retransmissions, world-client.c the client and its writes, world-reads.c its reads,
 * world-stalls.c the stalls, world-faults.c what is done to it all, and world-agenda.c when. */

#pragma once

#include "sim/world.h"

void elector_world_run_step (ElectorWorld *self, ElectorInput *input, guint32 cause);
void elector_world_happen (ElectorWorld *self, ElectorRecordKind kind, ElectorInputKind input_kind,
                           ElectorNodeId node);
void elector_world_stop (ElectorWorld *self, GError *error);
void elector_world_reject_response (ElectorWorld *self, const ElectorRecord *effect, char *reason);
void elector_world_crash (ElectorWorld *self, ElectorRecord *record);
void elector_world_resume (ElectorWorld *self, ElectorRecord *record);
void elector_world_wake_sooner (ElectorWorld *self, ElectorNodeId id);

gboolean elector_world_apply_plain (ElectorWorld *self, const ElectorFault *fault, guint index);
ElectorTime elector_world_get_agenda_time (const ElectorWorld *self);
gboolean elector_world_take_fault (ElectorWorld *self, gboolean is_listed_due);

void elector_world_send (ElectorWorld *self, const ElectorMessage *message, guint32 cause);
gboolean elector_world_arrive (ElectorWorld *self, const ElectorEvent *event);
void elector_world_release_held (ElectorWorld *self, ElectorNodeId node);
gboolean elector_world_apply_to_message (ElectorWorld *self, const ElectorFault *fault);
void elector_world_order_links (ElectorWorld *self);

ElectorTime elector_world_transmit (ElectorWorld *self, guint32 slot, ElectorTime transit, guint packet_loss);
gboolean elector_world_is_link_full (const ElectorWorld *self, ElectorNodeId from, ElectorNodeId to);
gboolean elector_world_is_link_stalled (const ElectorWorld *self, ElectorNodeId from, ElectorNodeId to,
                                        ElectorTime duration);
void elector_world_update_retransmissions (ElectorWorld *self);
void elector_world_drop_stalled (ElectorWorld *self, ElectorNodeId node);

gboolean elector_world_wake_client (ElectorWorld *self, const ElectorEvent *event);
void elector_world_receive_write (ElectorWorld *self, const ElectorMessage *message, guint32 cause);
void elector_world_note_role (ElectorWorld *self, ElectorNodeId id, ElectorRole role, guint32 cause);
void elector_world_note_log (ElectorWorld *self, ElectorNodeId node, guint32 length);
void elector_world_note_commit (ElectorWorld *self, ElectorNodeId node, guint32 position, guint32 cause);
void elector_world_apply_write_effect (ElectorWorld *self, const ElectorRecord *effect);
gboolean elector_world_apply_to_client (ElectorWorld *self, const ElectorFault *fault);
ElectorNodeId elector_world_choose_node (const ElectorWorld *self, ElectorNodeId *turn);

void elector_world_send_read (ElectorWorld *self, ElectorNodeId node, gboolean by_hand);
void elector_world_receive_read (ElectorWorld *self, const ElectorMessage *message, guint32 cause);
void elector_world_apply_read_effect (ElectorWorld *self, const ElectorRecord *effect);
void elector_world_fail_reads (ElectorWorld *self, ElectorNodeId node, guint32 cause);

/* Tells the queued event of a stall from a wake-up of the node's timers, whose slot is 0. */
#define ELECTOR_SLOT_OF_STALLS 1

void elector_world_update_connections (ElectorWorld *self);
gboolean elector_world_set_stalls (ElectorWorld *self, const ElectorFault *fault);
gboolean elector_world_wake_staller (ElectorWorld *self, const ElectorEvent *event);

/* These are asked for every event, or several times: no calls where nothing has to be done. */

/* Gives the sink a record, whose time it fills in. */
static inline guint32
elector_world_emit (ElectorWorld *self, ElectorRecord *record)
{
  record->time = self->time;
  return self->sink != NULL ? self->sink (record, self->sink_data) : 0;
}

/* Queues the event that takes a message further. An earlier such event becomes stale. */
static inline void
elector_world_schedule_flight (ElectorWorld *self, guint32 slot, ElectorTime time)
{
  ElectorFlight *flight = &self->flights[slot];

  flight->order = elector_queue_push (&self->queue, time, ELECTOR_PRIORITY_MESSAGE, flight->message.to, slot);
}

/* Emits a record that changes what its node is. */
static inline guint32
elector_world_change_status (ElectorWorld *self, ElectorRecord *record)
{
  elector_status_fold (&self->nodes[record->node - 1].status, record);
  return elector_world_emit (self, record);
}

/* Sees to it that a wake-up is queued before the node's first deadline, or for it. */
static inline void
elector_world_ensure_wake (ElectorWorld *self, ElectorNodeId id)
{
  const ElectorWorldNode *node = &self->nodes[id - 1];

  if (node->wake_time > node->quiet_until)
    elector_world_wake_sooner (self, id);
}
