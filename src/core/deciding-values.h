/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The values that decide an algorithm's election, besides ids, terms and votes: a zxid, a priority, a list of ids.
 *
 * An algorithm declares them in its description. The stage, the diagram, exports and text alternatives all read them
 * here, and know no algorithm by name. They are derived from the trace, and add no record to it. */

#pragma once

#include "core/state.h"

#define ELECTOR_MAX_NODE_LINES 2

/* What is shown beside a node. All texts are translated. */
typedef struct
{
  char lines[ELECTOR_MAX_NODE_LINES][56]; /* like "zxid 7", the decisive one first; empty: nothing */
  gboolean is_behind;                     /* The first line is why it loses, and is marked. */
  gboolean is_beaten;                     /* It counts itself a candidate, but can no longer win. */
} ElectorLabelValues;

/* What is shown on a message. A painter takes the longest form that has room. */
typedef struct
{
  char text[80];        /* like "2 3 4 1"; empty: only the subject is shown */
  char brief[40];       /* a shorter form of it, or empty */
  ElectorNodeId about;  /* the node that it proposes or announces, or 0 */
  ElectorNodeId origin; /* the node from which it is relayed hop by hop, or 0 */
  const char *noun;     /* says what the text or the node is, like "vote for"; marked for translation */
} ElectorMessageValues;

/* Each function may be NULL. Those that fill in values get them zeroed, and leave out what they cannot read, because an
 * edited copy of a program inherits them. */
typedef struct ElectorDecidingValues
{
  /* Fills in the lines that a label must have room for. */
  void (*sample_node) (const ElectorConfig *config, ElectorLabelValues *values);
  void (*read_node) (const ElectorState *state, ElectorNodeId node, ElectorLabelValues *values);

  /* first is the first value of the message, which for a program stands for its fields. */
  void (*read_message) (const ElectorConfig *config, guint type, guint32 first, ElectorMessageValues *values);

  /* Is called for each message that is sent or delivered, except routine ones. It may set beaten_by of any node. */
  void (*follow_message) (ElectorState *state, const ElectorRecord *record);

  /* The steps of a program carry its attributes into the state; see attributes in ElectorNodeState. */
  gboolean reads_attributes;
} ElectorDecidingValues;

static inline ElectorLabelValues
elector_config_sample_node_values (const ElectorConfig *self)
{
  const ElectorDecidingValues *deciding = self->protocol->deciding_values;
  ElectorLabelValues values = { 0 };

  if (deciding != NULL && deciding->sample_node != NULL)
    deciding->sample_node (self, &values);
  return values;
}

static inline ElectorLabelValues
elector_state_read_node_values (const ElectorState *self, ElectorNodeId node)
{
  const ElectorDecidingValues *deciding = self->config->protocol->deciding_values;
  ElectorLabelValues values = { 0 };

  if (deciding != NULL && deciding->read_node != NULL && node >= 1 && node <= self->config->n_nodes)
    deciding->read_node (self, node, &values);
  return values;
}

static inline gboolean
elector_protocol_has_message_values (const ElectorProtocol *self)
{
  return self->deciding_values != NULL && self->deciding_values->read_message != NULL;
}

/* A message whose first value is a node is about that node. Routine messages decide nothing. */
static inline ElectorMessageValues
elector_config_read_message_values (const ElectorConfig *self, guint type, guint32 first)
{
  const ElectorValue *content = elector_protocol_get_content (self->protocol, type, 0);
  ElectorMessageValues values = { 0 };

  if (content != NULL && content->kind == ELECTOR_VALUE_NODE)
    values = (ElectorMessageValues) { .about = (ElectorNodeId) first, .noun = content->name };
  if (elector_protocol_has_message_values (self->protocol) && (self->protocol->quiet_messages >> type & 1) == 0)
    self->protocol->deciding_values->read_message (self, type, first, &values);
  return values;
}

/* Returns the fields of a program's message, like "term 2, granted true", or NULL if it is routine, has none, or shows
 * a deciding value instead. The text is the user's own. */
static inline const char *
elector_flight_get_fields (const ElectorStateFlight *self, const ElectorConfig *config)
{
  const ElectorProtocol *protocol = config->protocol;
  ElectorMessageValues values;

  if (protocol->script == NULL || (protocol->quiet_messages >> self->type & 1) != 0)
    return NULL;
  values = elector_config_read_message_values (config, self->type, self->values[0]);
  if (values.about != ELECTOR_NO_NODE || values.text[0] != '\0')
    return NULL;
  return protocol->get_text (
      protocol,
      self->values[elector_protocol_get_content (protocol, self->type, 0) != NULL ? ELECTOR_FIELDS_VALUE : 0]);
}
