/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads, checks and writes the given state of a configuration, and carries it over to other nodes or another algorithm.
 * Logs and zxids are listed in the order in which the ids are, which is the ring order. All errors are ELECTOR_ERROR.
 */

#pragma once

#include "core/protocol.h"

#define ELECTOR_GIVEN_MAX_TERM 1000000
#define ELECTOR_GIVEN_MAX_LENGTH 1000 /* entries in one log */
#define ELECTOR_GIVEN_MAX_TERMS 16    /* different terms in one log */

/* JSON carries numbers up to this exactly. */
#define ELECTOR_GIVEN_MAX_ZXID ((G_GUINT64_CONSTANT (1) << 53) - 1)

typedef enum
{
  ELECTOR_GIVEN_LOGS,  /* "1 1 2 | 1 | -" */
  ELECTOR_GIVEN_ZXIDS, /* "8,8,7" */
  ELECTOR_GIVEN_DOWN,  /* "1,3" */
  ELECTOR_N_GIVEN_PARTS
} ElectorGivenPart;

/* The key in files, and the name of the option. */
const char *elector_given_part_to_id (ElectorGivenPart part);

/* Returns the number of nodes that a list of logs or zxids implies. 0 if it implies none, or more than the limit. */
guint elector_given_count_nodes (ElectorGivenPart part, const char *text);

gboolean elector_protocol_accepts_given (const ElectorProtocol *self, ElectorGivenPart part);

gboolean elector_config_has_given (const ElectorConfig *self, ElectorGivenPart part);

/* Replaces one part; "" and "none" remove it. Changes nothing after an error. */
gboolean elector_config_parse_given (ElectorConfig *self, ElectorGivenPart part, const char *text, GError **error);

/* Returns what elector_config_parse_given() reads, or NULL if the part is not given. */
char *elector_config_format_given (const ElectorConfig *self, ElectorGivenPart part);

/* "1 1 2", or "-" for an empty log. Logs must be given. */
char *elector_config_format_given_log (const ElectorConfig *self, guint node);

/* Gives each node the state that the node with its id has in other, as far as self's algorithm can load it. A node that
 * is new is up, and has an empty log and zxid 0. */
void elector_config_carry_given (ElectorConfig *self, const ElectorConfig *other);
