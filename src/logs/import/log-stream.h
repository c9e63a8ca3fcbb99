/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The facts of the input before they are assigned to members. */

#pragma once

#include "logs/import/log-system.h"
#include "logs/import/text-store.h"

/* docs/limits.md lists the main limits for users. */
#define ELECTOR_LOG_MAX_FACTS 8000000
#define ELECTOR_LOG_MAX_IDENTIFIERS 20000
#define ELECTOR_LOG_MAX_STREAMS 20000
#define ELECTOR_LOG_MAX_MEMBERS 200

/* Further lines that yield no fact are not kept. */
#define ELECTOR_LOG_MAX_OTHER_LINES 1000000

/* Whether a file takes part in the diagnosis, or why not. */
typedef enum
{
  ELECTOR_FILE_USED,
  ELECTOR_FILE_QUIET,       /* it has no facts */
  ELECTOR_FILE_EXCLUDED,    /* by the user */
  ELECTOR_FILE_NOTES,       /* it is a text that quotes log lines */
  ELECTOR_FILE_UNASSIGNED,  /* it is a companion's log, and nothing tells of which member */
  ELECTOR_FILE_UNRELATED,   /* it has only the host's lines about other processes */
  ELECTOR_FILE_UNSUPPORTED, /* it is from a mode that Elector cannot diagnose */
} ElectorFileStatus;

typedef struct
{
  char *name;
  ElectorFileStatus status;
  gboolean is_forced;      /* the user says that it is a log */
  const char *unsupported; /* the name of that mode, borrowed from a pattern; or NULL */
  const ElectorLogSystem *unsupported_system;
  const ElectorLogSystem *resembled; /* a line has the text of one of its patterns, but does not match it; or NULL */
  guint n_timed;                     /* of its first lines, those with a timestamp */
  guint n_prose;                     /* likewise, those that read like a person's text */
  guint32 n_lines;
  guint32 n_unknown;    /* lines about elections that no pattern understood */
  guint n_origins;      /* the pods, containers or hosts whose facts it holds */
  gboolean has_routine; /* none of the usual searches would have found all its lines */
  gboolean has_offset;  /* whether a timestamp in it names a zone */
  gint32 offset;        /* of the first such zone from UTC, in seconds */
  ElectorFact tail;     /* the time of its last line */
} ElectorLogSourceFile;

/* What the origin of a stream is, until origins.h has made it a name. */
typedef enum
{
  ELECTOR_ORIGIN_NAME,
  ELECTOR_ORIGIN_PREFIX_WORDS, /* the words of an unknown prefix that may be names, separated by spaces */
  ELECTOR_ORIGIN_FIRST_WORDS,  /* likewise, from the beginning of lines that may or may not have a prefix */
} ElectorOriginKind;

/* The facts about one system from one origin in one file, in the order of the file. */
typedef struct _ElectorLogStream ElectorLogStream;

struct _ElectorLogStream
{
  const ElectorLogSystem *system;
  const ElectorProduct *product; /* or NULL */
  const char *version;           /* an identifier's text, or NULL */
  const char *origin;            /* an identifier's text, or NULL */
  ElectorOriginKind origin_kind;
  gboolean is_specific;         /* a pattern matched that identifies the system */
  gboolean is_companion;        /* a companion's pattern matched */
  gboolean has_host_lines;      /* it has lines of systemd or the kernel */
  const ElectorLogStream *host; /* the log of the member that a companion's log belongs to, or NULL */
  guint n_lines;                /* that a pattern matched */
  guint16 file;
  guint part; /* above 0: a further log that was appended to the same file */
  GArray *facts;
  GHashTable *aliases;  /* a set of two identifiers of one member each, the first in the upper 16 bits */
  GHashTable *voters;   /* a set of identifiers */
  guint n_voters;       /* in the longest list of voters */
  ElectorFact edges[2]; /* the times of the first and the last line of the file, if it has one origin */
};

/* A line that yields no fact, until other-lines.h assigns it to a member. */
typedef struct
{
  ElectorFact fact; /* its time is relative to that of the anchor */
  guint32 anchor;   /* the line of a fact of the same writer in the same file */
} ElectorOtherLine;

/* Everything that was read. Identifiers are the ids, names and addresses in the logs, numbered from 1. */
typedef struct
{
  GPtrArray *files;       /* of ElectorLogSourceFile */
  GPtrArray *streams;     /* of ElectorLogStream */
  GPtrArray *identifiers; /* of char *; the first is NULL */
  GHashTable *numbers;    /* of the identifiers, by text */
  GArray *other_lines;    /* of ElectorOtherLine */
  GArray *host_lines;     /* of ElectorHostLine */
  GStringChunk *host_names;
  ElectorTextStore *texts;
  GPtrArray *programs;   /* the names of the programs of all systems, borrowed from those; it ends with NULL */
  GPtrArray *companions; /* likewise, only those that run beside a member */
  GPtrArray *notes;      /* of char *: sentences about input that was skipped or repaired */
} ElectorLogContents;

ElectorLogStream *elector_log_stream_new (const ElectorLogSystem *system, guint16 file, const char *origin);
ElectorLogStream *elector_log_stream_new_like (const ElectorLogStream *other);
void elector_log_stream_free (ElectorLogStream *self);

static inline ElectorFact *
elector_log_stream_get_fact (const ElectorLogStream *self, guint i)
{
  return &g_array_index (self->facts, ElectorFact, i);
}

static inline const char *const *
elector_log_contents_get_programs (const ElectorLogContents *self)
{
  return (const char *const *) self->programs->pdata;
}

void elector_log_contents_init (ElectorLogContents *self);
void elector_log_contents_clear (ElectorLogContents *self);
guint16 elector_log_contents_identify (ElectorLogContents *self, const char *text);
