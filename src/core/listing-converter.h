/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Translates an algorithm in C into the terms of its Python listing, so that This Step can show values.
 *
 * Elector converts a node's state and input, and runs that one step of the listing. It shows the listing's values only
 * if the listing sends the same messages, leaves the same timers running and reaches the converted next state.
 *
 * A converter must not guess. If the state in C does not determine an attribute, it leaves that attribute out. A step
 * that reads the attribute is then shown without values. This does not work for an attribute that the class gives an
 * initial value. An attribute of the disk that is known to be None must be set to null. */

#pragma once

#include "base/json.h"
#include "core/client.h"
#include "core/entries.h"
#include "core/protocol.h"

/* The node whose state is converted, or the sender of a message. */
typedef struct
{
  const ElectorConfig *config;
  ElectorNodeId node;
  ElectorEntries log;        /* its whole log, from the trace; for a message, as of the end of the step that sent it */
  const ElectorInput *input; /* of the step that is shown */

  /* Of ElectorWaitingRead, or NULL: the client's waiting reads before the step, by arrival. For the state after the
   * step, it also has the one that the step defers, and still has those that the step answers. */
  const GArray *reads;
} ElectorConversion;

/* The values are encoded as in src/script/host/plain_data.py; the functions below help with that. */
typedef struct ElectorListingConverter
{
  /* Fills two objects: the attributes of `self`, and those of `self.disk`. */
  void (*convert_state) (const ElectorConversion *self, gconstpointer state, json_t *attributes, json_t *disk);

  /* Fills an object with the fields of a message. */
  void (*convert_message) (const ElectorConversion *sender, const ElectorMessage *message, json_t *fields);

  /* Returns the name of the method that a timer calls, if that timer runs in this state. */
  const char *(*name_timer) (const ElectorConversion *self, gconstpointer state, guint timer);
} ElectorListingConverter;

/* These return new values. The containers take over their array of items; those of a dict are arrays of two. */
json_t *elector_conversion_node (const ElectorConversion *self, guint node); /* the id, or None for 0 */
json_t *elector_conversion_set (json_t *items);
json_t *elector_conversion_tuple (json_t *items);
json_t *elector_conversion_dict (json_t *pairs);

/* Returns a list with the terms of the entries of self->log after the index first, up to the index last. */
json_t *elector_conversion_log (const ElectorConversion *self, guint32 first, guint32 last);
