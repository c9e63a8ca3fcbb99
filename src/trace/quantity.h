/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What is counted in a run: one table that the Showdown, the Lab, lessons, experiments and the command line read. A new
 * quantity is a new row in quantity.c. */

#pragma once

#include "core/state.h"

/* Everything that is counted, from the start of a run up to a time. All numbers have one type: a row of the table names
 * its member by the offset. Some may be unknown, so read them with elector_counts_get(). */
typedef struct
{
  gint64 messages[ELECTOR_MAX_MESSAGE_TYPES]; /* by type */
  gint64 election_messages;
  gint64 elections;
  gint64 split_votes;
  gint64 leader_changes;
  gint64 leaderless; /* microseconds */
  gint64 breaks[ELECTOR_N_PROPERTIES];
  gint64 writes_asked;
  gint64 writes_accepted;
  gint64 writes_refused;
  gint64 writes_lost;
  gint64 reads_asked;
  gint64 reads_answered;
  gint64 reads_refused;
  gint64 outage; /* microseconds; a state does not know it */

  /* As it is at that time. */
  gint64 winner;
  gint64 leaders;
  gint64 term;
  gint64 n_losses; /* these two as in ElectorSafety */
  gint64 n_lost_entries;

  /* Why some numbers are unknown: a clause that is marked for translation, or NULL if they are known. */
  const char *unknown_leaders;
  const char *unknown_responses; /* to writes */
  const char *unknown_losses;
  const char *unknown_logs;
  guint32 properties; /* bit i: property i applies to the algorithm */
} ElectorCounts;

typedef enum
{
  ELECTOR_UNIT_NUMBER,
  ELECTOR_UNIT_TIME, /* microseconds */
} ElectorUnit;

/* What an experiment waits for. */
typedef enum
{
  ELECTOR_WAIT_NONE,
  ELECTOR_WAIT_LEADER, /* a node leads */
  ELECTOR_WAIT_HEARD,  /* another node has heard from it */
  ELECTOR_WAIT_AGREED, /* all nodes that are up follow one leader */
} ElectorWait;

typedef enum
{
  ELECTOR_QUANTITY_BY_TYPE = 1 << 0,     /* its parts are types of messages */
  ELECTOR_QUANTITY_BY_PROPERTY = 1 << 1, /* its parts are properties */
  ELECTOR_QUANTITY_LEVEL = 1 << 2,       /* no sum: it tells how things are at a time */
  ELECTOR_QUANTITY_WRITES = 1 << 3,      /* there is nothing to count unless a client writes; its id is "writes-…" */
  ELECTOR_QUANTITY_COMPARED = 1 << 4,    /* the Showdown shows it */
  ELECTOR_QUANTITY_WHOLE = 1 << 5,       /* experiments count it in the whole run, even if the leader crashes in it */
  ELECTOR_QUANTITY_NEEDS_CRASH = 1 << 6, /* experiments measure it from the crash of the leader on */
  ELECTOR_QUANTITY_OUTAGE = 1 << 7,      /* only experiments count it; a run that is still down at its end is late */
  ELECTOR_QUANTITY_OF_LEADERS = 1 << 8,  /* it means nothing for a leaderless program */
} ElectorQuantityFlags;

typedef struct
{
  const char *id;   /* the stable word for files */
  const char *name; /* marked for translation */
  ElectorUnit unit;
  ElectorWait wait;   /* it is the time until this comes, which only experiments measure */
  gsize offset;       /* otherwise: in ElectorCounts */
  guint flags;        /* ElectorQuantityFlags */
  const char *old_id; /* an older word that files may still have, or NULL */
} ElectorQuantity;

/* For the part of a quantity: the sum of all. */
#define ELECTOR_ALL_PARTS (-1)

const char *elector_state_explain_unknown_logs (const ElectorState *self);
gboolean elector_refuse_measure (const char *id, const char *cause, GError **error);

const ElectorQuantity *elector_quantities_get (guint *n_quantities);
const ElectorQuantity *elector_quantity_find (const char *id);
gboolean elector_quantity_check (const ElectorQuantity *self, const ElectorProtocol *protocol, GError **error);
gboolean elector_quantity_is_counted (const ElectorQuantity *self);
char *elector_quantity_format_member (const ElectorQuantity *self);
guint elector_quantity_get_n_parts (const ElectorQuantity *self, const ElectorConfig *config);
const char *elector_quantity_get_part_id (const ElectorQuantity *self, const ElectorConfig *config, guint part);

void elector_counts_read (ElectorCounts *self, const ElectorState *state);
void elector_counts_read_since (ElectorCounts *self, const ElectorState *state, const ElectorCounts *before);
void elector_counts_subtract (ElectorCounts *self, const ElectorCounts *before);
gboolean elector_counts_uses (const ElectorCounts *self, const ElectorQuantity *quantity);
gboolean elector_counts_get (const ElectorCounts *self, const ElectorQuantity *quantity, int part, gint64 *value,
                             GError **error) G_GNUC_WARN_UNUSED_RESULT;
char *elector_counts_format (const ElectorCounts *self, const ElectorQuantity *quantity);
char *elector_counts_format_writes (const ElectorCounts *self);
char *elector_counts_format_detail (const ElectorCounts *self, const ElectorQuantity *quantity,
                                   const ElectorConfig *config);
