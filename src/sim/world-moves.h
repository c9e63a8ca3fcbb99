/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Faults that name a message or a timer by its number. They do what elector_world_apply() does, without its search. */

#pragma once

#include "sim/world.h"

/* fault is of a kind that concerns one message, which is the one in slot. Returns FALSE if it changes nothing. */
gboolean elector_world_apply_to_slot (ElectorWorld *self, const ElectorFault *fault, guint32 slot);

/* On an ordered link, delivering a message loses all that were sent before it. This returns the slot of the oldest
 * message on the link of slot that can still arrive. It returns slot if that cannot arrive, or links are unordered. */
guint32 elector_world_get_first_on_link (const ElectorWorld *self, guint32 slot);

/* Returns FALSE if the timer is not running. */
gboolean elector_world_fire (ElectorWorld *self, ElectorNodeId node, guint timer);

/* Returns the slot of the message that a fault names, or G_MAXUINT32 if it is not in flight. */
guint32 elector_world_find_flight (const ElectorWorld *self, const ElectorFault *fault);
