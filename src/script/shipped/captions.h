/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The captions that the shipped algorithms declare. They name the values that decide an election. */

#pragma once

#include "core/state.h"

/* What one node did in one event. */
typedef struct
{
  const ElectorState *state;      /* after the event */
  const ElectorNodeState *before; /* the node before it; only its status, attributes and disk are valid */
  const ElectorRecord *head;
  const ElectorRecord *sent; /* its first message that is not routine, or NULL */
} ElectorShippedEvent;

typedef struct
{
  char *one;             /* as in ElectorBeatText, but translated and owned; NULL: the algorithm declares none */
  char *many;            /* likewise */
  gboolean is_minor;     /* The event gets no caption, and continues the key event of the message that arrived. */
  gboolean begins_phase; /* see has_phases in ElectorProtocol */
  gboolean keeps_order;  /* It overrides what the node did before, so it must not be reported ahead of that. */
} ElectorShippedCaption;

typedef ElectorShippedCaption (*ElectorCaptionFunc) (const ElectorShippedEvent *event);

ElectorShippedCaption elector_caption_ring_list (const ElectorShippedEvent *event);
ElectorShippedCaption elector_caption_hirschberg_sinclair (const ElectorShippedEvent *event);
ElectorShippedCaption elector_caption_zookeeper (const ElectorShippedEvent *event);
ElectorShippedCaption elector_caption_no_leader (const ElectorShippedEvent *event);

/* Returns the captions of a shipped algorithm or of an unedited copy, and otherwise NULL. A caption states a reason,
 * which an edit anywhere in the program could make false. */
ElectorCaptionFunc elector_shipped_find_captions (const ElectorProtocol *protocol);
