/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts a cluster's log lines and the changes in its leadership timeline into one causal order. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

typedef enum
{
  ELECTOR_REPLAY_EVENT_LINE,  /* the member logged the fact */
  ELECTOR_REPLAY_EVENT_LEAD,  /* its tenure begins */
  ELECTOR_REPLAY_EVENT_LAPSE, /* its tenure ends, unless a line has ended it */
  ELECTOR_REPLAY_EVENT_CRASH, /* likewise, because it crashed */
} ElectorReplayEventKind;

typedef struct _ElectorReplayEvent ElectorReplayEvent;

struct _ElectorReplayEvent
{
  gint64 time;                   /* the logged time, or slightly later where causality requires it */
  const ElectorFact *fact;       /* the line that states or implies it, or NULL */
  const ElectorTenure *tenure;   /* that begins or ends; NULL for a LINE */
  ElectorReplayEvent *after;     /* the sender of the message that arrives; for a LEAD, the previous LEAD; or NULL */
  ElectorReplayEvent *receivers; /* the first event that receives a message from this one */
  ElectorReplayEvent *next;      /* the next event with the same sender */
  guint32 rank;                  /* orders events with equal times; 0 until the event is scheduled */
  guint32 send_position;         /* set by the trace writer: the record that sent the message, */
  guint32 slot;                  /* and its slot */
  guint16 member;
  guint8 kind;        /* ElectorReplayEventKind */
  guint8 has_overlap; /* LEAD: the lines state that the previous leader still held its role */
};

/* Returns the events from one time to another, of ElectorReplayEvent and in order. */
GPtrArray *elector_replay_events_collect (const ElectorClusterReport *report, gint64 from, gint64 to);

/* Returns the tenure that began before a time and continues at it, or NULL. */
const ElectorTenure *elector_replay_events_find_incumbent (const ElectorClusterReport *report, gint64 time);

/* The kinds of facts that a replay shows. */
#define ELECTOR_REPLAY_FACTS \
  (ELECTOR_FACTS_ACTIVITY \
   & ~(ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (CLOCK) | ELECTOR_FACT_BIT (PEER_STOPPED) \
       | ELECTOR_FACT_BIT (BLOCKED) | ELECTOR_FACT_BIT (ROLLBACK) | ELECTOR_FACT_BIT (ERROR) \
       | ELECTOR_FACT_BIT (LED)))
