/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Elector normally reads meaning from a program's names: voted_for is its vote, and HEARTBEAT is routine. A grade must
 * not depend on a name that the task leaves free, so the grader has that meaning inferred from behavior. */

#pragma once

#include "script/script.h"

/* The names that keep their meaning, besides leader and the methods that Elector calls. */
typedef struct
{
  gboolean term;
  gboolean vote; /* voted_for */
  gboolean log;  /* and commit_index */
  gboolean heartbeat;
  gboolean disk_vote; /* disk.voted_for. Unlike with vote, a vote that is kept elsewhere is still inferred. */
} ElectorPrescribedNames;

/* Makes the script ignore all other names. This changes what the records of a run report, and never what the nodes do,
 * so a scenario also plays with a script that reads names. Call it before the script has any world. */
void elector_script_ignore_free_names (ElectorScript *self, ElectorPrescribedNames prescribed);

/* Whether the program was not seen to keep its vote in voted_for, so that its votes are at best inferred. */
gboolean elector_script_lacks_vote (const ElectorScript *self);

/* Whether the attribute that holds the vote was not found under another name either, so that a vote can be missed. */
gboolean elector_script_hides_votes (const ElectorScript *self);

/* Returns, as bits, the types of messages in which a grant cannot be told from a rejection. */
guint64 elector_script_get_opaque_types (const ElectorScript *self);

/* Returns the messages that the program declares routine but that do not count as such, like "PING, PONG"; or NULL. */
char *elector_script_format_ignored_routine (const ElectorScript *self);

/* The model checker chooses among equally short counterexamples by the numbers of states and messages, which are hashes
 * of their texts, names included. After this call they are numbered as they first occur. It forgets all earlier steps,
 * so no world of the script may be used afterwards. */
void elector_script_renumber_states (ElectorScript *self);
