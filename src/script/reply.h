/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A program's reply to one step, checked for types and limits; docs/pipe-protocol.md. Nodes are still named by id. */

#pragma once

#include "base/json.h"
#include "core/entries.h"
#include "core/protocol.h"

#define ELECTOR_REPLY_NO_ID G_MAXUINT32

/* The monitor keeps a table with an entry for each term. */
#define ELECTOR_REPLY_TERM_MAX 10000000

/* For each reply. */
#define ELECTOR_REPLY_SENDS_MAX 3000
#define ELECTOR_REPLY_TIMERS_MAX 500
#define ELECTOR_REPLY_RUNS_MAX 500
#define ELECTOR_REPLY_RESPONSES_MAX 3000

/* The largest number of values of a timer's duration. */
#define ELECTOR_REPLY_VALUES_MAX 65535

/* The largest factor of a timer's duration. */
#define ELECTOR_REPLY_TIMES_MAX 10000

typedef struct
{
  guint32 to;
  guint32 line;
  const char *name;
  json_t *fields;  /* an object, or NULL */
  json_t *payload; /* or NULL */
} ElectorReplySend;

/* How a timer gets its random number from the node's generator. */
typedef enum
{
  ELECTOR_DRAW_ONCE, /* It takes the next number. */
  ELECTOR_DRAW_SAME, /* It leaves that number in the generator, so that a later timer can use it again. */
  ELECTOR_DRAW_NEW,  /* Likewise, after it has dropped one number. */
} ElectorDraw;

typedef struct
{
  const char *name;
  guint32 line;
  ElectorDraw draw;
  gboolean cancels;
  gboolean is_routine;
  ElectorRange duration;
  guint32 times;    /* multiplies the duration after it is drawn */
  guint32 n_values; /* The duration is one of so many equally spaced values; below 2, it is any value of the range. */
} ElectorReplyTimer;

typedef struct
{
  guint32 id;
  guint32 index;
} ElectorReplyNextIndex;

typedef struct
{
  gboolean is_write;
  guint32 operation; /* the number of the read or the write */
  guint action;      /* an ElectorReadAction or an ElectorWriteAction */
  guint32 argument;
  guint32 line;
} ElectorReplyResponse;

typedef struct
{
  const char *text; /* NULL: there is no error */
  const char *values;
  guint32 line;
  guint32 column;
  gboolean is_impure;
  gboolean is_limit; /* The program has exceeded a limit, and need not be wrong. */
} ElectorReplyError;

/* Reference-counted, for one thread at a time. Constant strings and JSON values belong to root. */
typedef struct
{
  char *text;      /* the line that was parsed */
  guint64 essence; /* 0 until elector_reply_hash_essence() is called */
  json_t *root;    /* It may have null in place of the state and the disk. */
  guint32 fields;  /* bit i: it states ElectorField i */
  guint32 excess;  /* bit i: its number for ElectorField i exceeds ELECTOR_REPLY_TERM_MAX, and is cut down to that */
  ElectorReplyError error;
  GArray *lines;      /* of guint32 */
  GPtrArray *remarks; /* of const char * */

  /* The rest is empty if there is an error. */
  char *state;         /* canonical text, or NULL for null */
  char *disk;          /* likewise */
  gboolean keeps_disk; /* The disk is unchanged. Only a stateful program can say this, or use a seed. */
  gboolean uses_seed;
  guint32 leader;
  guint32 vote;
  ElectorRole candidacy; /* follower, pre-candidate or candidate */
  guint32 term;
  guint32 votes;
  guint32 value; /* the node's x, or ELECTOR_VALUE_UNKNOWN */
  guint32 log_length;
  guint32 log_term;
  GArray *runs; /* of ElectorTermRun, whose neighbors differ in term; NULL: only length and last term are known */
  guint32 commit;
  GArray *next_indexes; /* of ElectorReplyNextIndex, by ascending id */
  gboolean accepts;     /* The write of this step is accepted at once, without a log. */
  GArray *sends;        /* of ElectorReplySend */
  GArray *responses;    /* of ElectorReplyResponse; NULL: there is none */
  GArray *timers;       /* of ElectorReplyTimer */
} ElectorReply;

/* root is the parsed line. Errors: ELECTOR_SCRIPT_ERROR_REPLY and ELECTOR_SCRIPT_ERROR_LIMIT. */
ElectorReply *elector_reply_new (const char *line, json_t *root, gboolean is_stateful, GError **error);
ElectorReply *elector_reply_ref (ElectorReply *self);
void elector_reply_unref (ElectorReply *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorReply, elector_reply_unref)

/* Returns a hash that is equal for replies that differ at most in their spelling and their remarks. */
guint64 elector_reply_hash_essence (ElectorReply *self);

/* Parts that a hello reply has too. */
gboolean elector_reply_read_error (json_t *root, ElectorReplyError *result, GError **error);
gboolean elector_reply_read_duration (json_t *node, const char *name, ElectorRange *range, GError **error);
gboolean elector_reply_check_name (const char *name, const char *member, GError **error);
