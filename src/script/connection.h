/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The conversation with one program: it starts the child when needed, greets it, and asks some steps twice to catch a
 * program that is not pure. A transcript can stand in for the program. One thread at a time may use a connection. */

#pragma once

#include "script/host/child.h"
#include "script/reply-pool.h"
#include "script/reply.h"

typedef struct ElectorConnection ElectorConnection;

ElectorConnection *elector_connection_new_python (const char *source);
ElectorConnection *elector_connection_new_function (const char *source, const char *name);
ElectorConnection *elector_connection_new_command (const char *const *argv, const ElectorChildOptions *options);

/* transcript has a request and its reply on alternate lines. command only appears in messages. */
ElectorConnection *elector_connection_new_transcript (const char *command, const char *transcript);
const char *elector_connection_get_transcript (ElectorConnection *self);

/* A connection to the same program for trials, or for a scout. It asks no step twice, gives up on a hang sooner, and
 * reports a child that does not start as ELECTOR_SCRIPT_ERROR_UNAVAILABLE. */
ElectorConnection *elector_connection_new_for_trials (ElectorConnection *origin);

/* Adapts the time limits to how long the child of origin has taken so far. */
void elector_connection_follow (ElectorConnection *self, ElectorConnection *origin);

/* cancellable is borrowed, and may be NULL. Once it is cancelled, no child is started, and a slow one is killed. */
void elector_connection_set_cancellable (ElectorConnection *self, GCancellable *cancellable);

void elector_connection_free (ElectorConnection *self);

/* Starts the child, and returns its hello reply, which may hold an error. */
json_t *elector_connection_open (ElectorConnection *self, GError **error);

/* Ends the child. The next request starts it again. */
void elector_connection_close (ElectorConnection *self);

gboolean elector_connection_is_open (ElectorConnection *self);

/* A stateful program has other replies, and is never asked a step twice. */
void elector_connection_set_stateful (ElectorConnection *self, gboolean is_stateful);

/* pool is borrowed, and may be NULL. The connection discards it when the program turns out not to be pure. */
void elector_connection_set_pool (ElectorConnection *self, ElectorReplyPool *pool, gboolean is_scout);
ElectorPoolUse elector_connection_get_pool_use (ElectorConnection *self);

/* Of all children so far, and of the replies from a pool, in microseconds. */
gint64 elector_connection_get_cpu_time (ElectorConnection *self);

/* Asks one step. What the program writes to standard error is added to the remarks of the reply. */
ElectorReply *elector_connection_ask (ElectorConnection *self, const char *request, GError **error);

/* Parses a line of this program, unless it is among the recent ones. */
ElectorReply *elector_connection_parse (ElectorConnection *self, const char *line, GError **error);

/* See elector_reply_cache_parse_attributes(). */
const json_t *elector_connection_parse_attributes (ElectorConnection *self, const char *text);
void elector_connection_clear_cache (ElectorConnection *self);

/* See elector_child_ask_batch(). What the program writes to standard error meanwhile is dropped. */
gboolean elector_connection_ask_batch (ElectorConnection *self, const GString *requests, guint n_replies,
                                       GPtrArray *replies, GError **error);
