/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The logs of all members of a cluster, read as one run: who belongs to it, how far apart the clocks are, what happened
 * in which order, and each time that the leader was lost. Immutable once it is made; its parts are there to be read.
 *
 * Lines that one member writes at once are one moment. A moment that a message brought about knows the moment in which
 * it was sent, if that is in a log. Nothing arrives before it was sent: that is how the clocks are compared, and what
 * orders moments whose times are the same. */

#pragma once

#include "import/log-file.h"
#include "run/elector-run.h"

#define ELECTOR_TYPE_CLUSTER_LOG (elector_cluster_log_get_type ())
G_DECLARE_FINAL_TYPE (ElectorClusterLog, elector_cluster_log, ELECTOR, CLUSTER_LOG, GObject)

/* So many logs can be one run. */
#define ELECTOR_CLUSTER_LOG_MAX 100

typedef struct _ElectorLogMoment ElectorLogMoment;

struct _ElectorLogMoment
{
  ElectorTime time; /* since the cluster's first moment */
  ElectorNodeId node;
  ElectorNodeId peer;     /* whose message arrives, or to whom it hands over; or 0 */
  guint8 kind;            /* ElectorLogEventKind: what brought it about. ROLE: the log does not say */
  guint8 flags;           /* of an ANSWER or a VOTE */
  guint16 file;
  guint32 term;           /* of the message */
  guint32 n_events;       /* 0: other members' logs show that it happened */
  guint32 first;          /* of its events in the file; without any, the event that shows it */
  ElectorLogMoment *sent; /* when the message that arrives was sent, or NULL */
  ElectorLogMoment *next; /* the next one that gets a message from the same moment */
  ElectorLogMoment *receivers; /* the first of those that get one from this */
  guint32 record; /* for whoever writes down the run: where the message that arrives was sent, */
  guint32 slot;   /* and its slot */
};

typedef struct
{
  const char *name; /* interned */
  int file;         /* its log, or -1 */
  guint id;         /* as its log or others call it; above those of ids: nobody names it */
} ElectorLogMember;

/* Which line of which log a record of the trace tells of. */
typedef struct
{
  guint32 position; /* of the record */
  guint32 file;
  guint32 event;
} ElectorLogSource;

struct _ElectorClusterLog
{
  GObject parent_instance;

  GPtrArray *formats;
  const ElectorLogFormat *format; /* of all files */
  ElectorLogIds ids;
  GPtrArray *files;     /* of ElectorLogFile */
  GArray *members;      /* of ElectorLogMember: node i at [i - 1] */
  ElectorNodeId *nodes; /* by id */
  gint64 start;         /* when time 0 was, in microseconds since 1970 */
  gint64 zone;          /* how far the clock that the logs show is ahead of UTC, in microseconds */
  gboolean has_pre_vote; /* a member has asked who would vote for it, before it started a term */
  GPtrArray *moments;   /* of ElectorLogMoment, by time */
  ElectorTrace *trace;  /* the same in the records that a simulated run has, with the steps of Raft */
  GArray *sources;      /* of ElectorLogSource, by position */
};

ElectorClusterLog *elector_cluster_log_new (GFile *const *files, guint n_files, GCancellable *cancellable,
                                            GError **error);
ElectorRun *elector_cluster_log_make_run (ElectorClusterLog *self);
const ElectorLogEvent *elector_cluster_log_find_line (ElectorClusterLog *self, guint position,
                                                      const ElectorLogFile **file);
char *elector_cluster_log_load_text (ElectorClusterLog *self, const ElectorLogFile *file, guint64 offset);

/* How it is made, when its members are known; in this order. */
void elector_cluster_log_find_moments (ElectorClusterLog *self);
void elector_cluster_log_write_trace (ElectorClusterLog *self);
const ElectorLogEvent *elector_cluster_log_get_event (const ElectorClusterLog *self, const ElectorLogMoment *moment,
                                                      guint i);
