/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A program's reply to one step, checked for types and limits; docs/pipe-protocol.md. Nodes are still named by id. */

#pragma once

#include "core/entries.h"
#include "script/json-text.h"

#define ELECTOR_REPLY_NO_ID G_MAXUINT32

/* The monitor keeps a table with an entry for each term. */
#define ELECTOR_REPLY_TERM_MAX 10000000

/* For each reply. */
#define ELECTOR_REPLY_SENDS_MAX 3000
#define ELECTOR_REPLY_TIMERS_MAX 500
#define ELECTOR_REPLY_RUNS_MAX 500

/* The largest factor of a timer's duration. */
#define ELECTOR_REPLY_TIMES_MAX 10000

typedef struct
{
  guint32 to;
  guint32 line;
  const char *name;
  const ElectorJson *fields;  /* an object, or NULL */
  const ElectorJson *payload; /* or NULL */
} ElectorReplySend;

typedef struct
{
  const char *name;
  guint32 line;
  gboolean cancels;
  gboolean is_routine;
  ElectorRange duration;
  guint32 times; /* multiplies the duration after it is drawn */
} ElectorReplyTimer;

typedef struct
{
  guint32 id;
  guint32 index;
} ElectorReplyNextIndex;

typedef struct
{
  const char *text; /* NULL: there is no error */
  const char *values;
  guint32 line;
  guint32 column;
  gboolean is_impure;
} ElectorReplyError;

/* Strings and JSON nodes belong to root. */
typedef struct
{
  ElectorJson *root;
  ElectorReplyError error;
  GArray *lines;      /* of guint32 */
  GPtrArray *remarks; /* of const char * */

  /* The rest is empty if there is an error. */
  const ElectorJson *state;
  const ElectorJson *disk;
  gboolean keeps_disk; /* The disk is unchanged. Only a stateful program can say this, or use a seed. */
  gboolean uses_seed;
  guint32 leader;
  guint32 vote;
  ElectorRole candidacy; /* follower, pre-candidate or candidate */
  guint32 term;
  guint32 votes;
  guint32 log_length;
  guint32 log_term;
  GArray *runs; /* of ElectorTermRun, whose neighbors differ in term; NULL: only length and last term are known */
  guint32 commit;
  GArray *next_indexes; /* of ElectorReplyNextIndex, by ascending id */
  gboolean accepts;     /* The write of this step is accepted at once, without a log. */
  GArray *sends;        /* of ElectorReplySend */
  GArray *timers;       /* of ElectorReplyTimer */
} ElectorReply;

/* Errors: ELECTOR_SCRIPT_ERROR_REPLY. Clear self in either case. */
gboolean elector_reply_parse (ElectorReply *self, const char *line, gboolean is_stateful, GError **error);
void elector_reply_clear (ElectorReply *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorReply, elector_reply_clear)

/* Returns a hash that is equal for replies that differ at most in their spelling and their remarks. */
guint64 elector_reply_hash_essence (const ElectorJson *root);

/* Parts that a hello reply has too. */
gboolean elector_reply_read_error (const ElectorJson *root, ElectorReplyError *result, GError **error);
gboolean elector_reply_read_duration (const ElectorJson *node, const char *name, ElectorRange *range, GError **error);
gboolean elector_reply_check_name (const char *name, const char *member, GError **error);
