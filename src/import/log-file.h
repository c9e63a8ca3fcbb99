/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One log: the events in it that have to do with elections, in the order of its lines. What else stands there is not
 * kept. */

#pragma once

#include "base/types.h"
#include "import/log-format.h"

/* How members are called in the logs. 0: the file does not say; it is its own member then. */
typedef struct
{
  GPtrArray *names;  /* of char *, owned: id i at [i - 1] */
  GHashTable *words; /* by name */
} ElectorLogIds;

typedef struct
{
  gint64 time;    /* microseconds since 1970, by the clock of the file */
  guint64 offset; /* where its line begins, in bytes */
  guint32 line;   /* counted from 1 */
  guint32 term;
  guint16 node;   /* an id */
  guint16 peer;   /* an id, or 0 */
  guint8 kind;    /* ElectorLogEventKind */
  guint8 flags;   /* ElectorLogFlags */
} ElectorLogEvent;

typedef struct
{
  GFile *file;
  char *name;                     /* for people */
  const ElectorLogFormat *format; /* borrowed; NULL: no line was understood yet */
  GArray *events;                 /* of ElectorLogEvent */
  guint64 length;                 /* of the lines that have been read */
  guint32 n_lines;
  guint32 n_unknown; /* lines that tell of elections, and were not understood */
  char *member;      /* how the file's own member calls itself, or NULL */
  ElectorNodeId writer; /* the node whose log it is */
  ElectorTime ahead; /* how far its clock was ahead of that of most others; corrected */
  gint64 zone;       /* how far its clock is ahead of UTC, in microseconds */
  gint64 last_time;  /* of the last line that was read */
  gint64 resolution; /* of the times of its events, if that is coarse: whole seconds */
} ElectorLogFile;

ElectorLogFile *elector_log_file_new (GFile *file);
void elector_log_file_free (ElectorLogFile *self);
gboolean elector_log_file_read (ElectorLogFile *self, GPtrArray *formats, ElectorLogIds *ids,
                                GCancellable *cancellable, GError **error);
char *elector_log_file_load_line (const ElectorLogFile *self, guint64 offset);
