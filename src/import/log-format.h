/* SPDX-License-Identifier: GPL-3.0-or-later */

/* How a system writes of its elections. A format is a file in data/systems: a list of patterns, each of which finds one
 * kind of event in a line. The README there tells how to add one. */

#pragma once

#include "run/elector-scenario.h"

/* Longer lines are not looked at. */
#define ELECTOR_LOG_LINE_MAX 65536

/* A time that a line does not tell. */
#define ELECTOR_LOG_NO_TIME G_MININT64

/* A line of a log, whatever wrote and wrapped it: when it was written, and its text. Of a JSON line the text is its
 * message, and behind that "name=value" for all else that it has; a number called "id" comes first. A line in another
 * one's message, as a container's log has it, counts itself. */
typedef struct
{
  GString *text;    /* owned; reused from line to line */
  gint64 time;      /* microseconds since 1970, or ELECTOR_LOG_NO_TIME */
  gint64 offset;    /* of its time zone from UTC, in microseconds */
} ElectorLogLine;

typedef enum
{
  ELECTOR_LOG_NONE,      /* nothing that other lines do not say */
  ELECTOR_LOG_NAME,      /* node is called so */
  ELECTOR_LOG_MEMBER,    /* peer belongs to the cluster */
  ELECTOR_LOG_START,     /* node starts */
  ELECTOR_LOG_STOP,      /* node ends */
  ELECTOR_LOG_TIMEOUT,   /* node has waited for a leader, or for votes, long enough */
  ELECTOR_LOG_ROLE,      /* node is a follower, asks who would vote for it, is a candidate, or leads */
  ELECTOR_LOG_ANSWER,    /* node answers peer, which wants its vote */
  ELECTOR_LOG_VOTE,      /* that answer arrives: node gets it from peer */
  ELECTOR_LOG_NEWER,     /* node hears from peer of a newer term */
  ELECTOR_LOG_LEADER,    /* node believes that peer leads */
  ELECTOR_LOG_LOST,      /* node no longer believes that peer leads, or itself */
  ELECTOR_LOG_ALONE,     /* node led, and reaches no majority */
  ELECTOR_LOG_HAND_OVER, /* node, which leads, hands over to peer */
  ELECTOR_LOG_TAKE_OVER, /* node is told by peer to take over */
  ELECTOR_LOG_SILENT,    /* node does not reach peer */
  ELECTOR_N_LOG_EVENTS
} ElectorLogEventKind;

/* What can be captured besides: whether it matched is what counts. */
typedef enum
{
  ELECTOR_LOG_IS_YES = 1 << 0,       /* an answer: the vote is given */
  ELECTOR_LOG_IS_PRE = 1 << 1,       /* an answer: it is about whether the vote would be given */
  ELECTOR_LOG_IS_LOYAL = 1 << 2,     /* an answer: no, because there is a leader */
  ELECTOR_LOG_IS_ASKING = 1 << 3,    /* a role: it asks who would vote for it */
  ELECTOR_LOG_IS_CANDIDATE = 1 << 4, /* a role */
  ELECTOR_LOG_IS_LEADER = 1 << 5,    /* a role */
  ELECTOR_LOG_IS_WANTED = 1 << 6,    /* a timeout: it is none, the node wants to lead for another reason */
  ELECTOR_LOG_IS_ENDING = 1 << 7,    /* a hand-over: the node is told to end */
} ElectorLogFlags;

/* What a line says; NULL and 0: nothing of that. */
typedef struct
{
  ElectorLogEventKind kind;
  ElectorLogFlags flags;
  char *node; /* owned, like the others */
  char *peer;
  char *name;
  guint32 term;
} ElectorLogWords;

typedef struct
{
  char *name;
  char **literals; /* a line without any of them is none of the format's */
  GRegex *topic;   /* a line in which it is found tells of elections */
  GArray *patterns;
  char **settings; /* how to simulate it: "heartbeat=100ms" */
  char **rules;    /* the rule switches that are on */
  char *pre_vote;  /* what turns pre-vote on */
  char *timeout;   /* what sets the election timeout; "{ms}" stands for the number */
} ElectorLogFormat;

void elector_log_line_init (ElectorLogLine *self);
void elector_log_line_clear (ElectorLogLine *self);
void elector_log_line_read (ElectorLogLine *self, const char *line, gsize length);

GPtrArray *elector_log_formats_load (GError **error);
char *elector_log_formats_list_names (GPtrArray *formats);
gboolean elector_log_format_set_up (const ElectorLogFormat *self, ElectorScenarioParts *parts, GError **error);
ElectorRange elector_log_format_get_timeout (const ElectorLogFormat *self);

gboolean elector_log_format_may_know (const ElectorLogFormat *self, const char *line, gsize length);
gboolean elector_log_format_read (const ElectorLogFormat *self, const char *line, gsize length, ElectorLogLine *read,
                                  ElectorLogWords *words);
gboolean elector_log_format_is_about (const ElectorLogFormat *self, const char *line, gsize length);
void elector_log_words_clear (ElectorLogWords *self);
