/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The request that makes the Python host repeat one step with probes; host/step_probe.py defines it. */

#pragma once

#include "base/json.h"
#include "core/entries.h"
#include "core/protocol.h"

/* All that one step of a run depends on. */
typedef struct
{
  ElectorInput input;
  gconstpointer state; /* of the node, before the step */
  guint64 timers;      /* bit i: timer i was running before the step, and is not the one that fires */
  gboolean is_first;   /* The node has had no step before, not even one that loads a given state. */
  json_t *watched;     /* the request's member of that name, or NULL */

  /* The logs, for an algorithm in C; see ElectorConversion. */
  ElectorEntries log_before;
  ElectorEntries log_after;
  ElectorEntries log_of_sender;
  const GArray *reads; /* likewise: the ElectorWaitingRead items before the step, or NULL */
} ElectorProbedStep;

/* Whether the steps of an algorithm can be repeated: it is a Python program, or its listing has a converter. */
gboolean elector_protocol_can_probe (const ElectorProtocol *protocol);

/* Returns the request as one line, or NULL if the step has stopped the run. */
char *elector_probe_format_request (const ElectorProbedStep *step);
