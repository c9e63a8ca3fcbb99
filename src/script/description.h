/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a program says about itself in its hello reply; docs/pipe-protocol.md. */

#pragma once

#include "base/json.h"
#include "core/protocol.h"

/* Among the fields that a program shows or persists: its x. */
#define ELECTOR_FIELD_X (ELECTOR_FIELD_VALUES + ELECTOR_PROGRAM_VALUE_X)

/* Strings belong to root. */
typedef struct
{
  json_t *root;
  const char *name;     /* or NULL */
  const char *based_on; /* the id of an algorithm, and any of its options; or NULL */
  ElectorTolerance tolerance;
  gboolean has_unknown_tolerance;
  gboolean lists_names; /* messages and timers are complete */
  gboolean is_stateful;
  gboolean takes_seed;
  gboolean reads_clock;
  gboolean omits_clock; /* from its fingerprints */
  gboolean has_ordered_links;
  gboolean answers_writes;
  gboolean is_leaderless;
  json_t *meanings;    /* valid words by message name, or NULL */
  GPtrArray *messages; /* of const char *, like the next two */
  GPtrArray *routine_messages;
  GPtrArray *timers;
  guint32 events;      /* bit i: it handles ElectorInputKind i */
  guint32 shows;       /* bit i: its nodes have ElectorField i; ELECTOR_FIELD_VALUES is the number of votes */
  guint32 persists;    /* the fields that survive a crash */
  gboolean loads_log;  /* it takes a given log and term in the load event */
  gboolean loads_zxid; /* likewise a given zxid */
  GArray *parameters;  /* of ElectorParameter */
  GArray *durations;   /* of ElectorRange: the literal ones */
  json_t *comments;    /* strings by line number, or NULL */
  json_t *statements;  /* the lines that can run, or NULL */
} ElectorDescription;

/* Takes a reference to root. Errors: ELECTOR_SCRIPT_ERROR. Clear self in either case. */
gboolean elector_description_read (ElectorDescription *self, json_t *root, GError **error);
void elector_description_clear (ElectorDescription *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorDescription, elector_description_clear)

/* Reads whether the source of a Python program uses random numbers or the clock. */
gboolean elector_description_read_uses (ElectorDescription *self, GError **error);

/* Whether an algorithm is a program that declares ordered links. */
gboolean elector_protocol_declares_ordered_links (const ElectorProtocol *protocol);

/* Sets *meaning if the program states one for this message. */
void elector_description_get_meaning (const ElectorDescription *self, const char *name, guint8 *meaning);

/* Returns the comment that explains a line, or NULL. */
const char *elector_description_get_comment (const ElectorDescription *self, guint line);

/* Returns a hello reply with the names and fields of protocol, which may have been learned from replies. */
char *elector_description_format (const ElectorDescription *self, const ElectorProtocol *protocol, guint n_timers);
