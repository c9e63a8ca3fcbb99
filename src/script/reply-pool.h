/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The recent replies of several processes that run the same Python program; see search/scouts.h.
 *
 * The pool holds only the texts of the pipe protocol. Each user parses a reply and numbers its texts when it takes the
 * step itself, so nothing in a script depends on which process has replied, or when. Any thread may call these
 * functions. */

#pragma once

#include <glib.h>

typedef struct ElectorReplyPool ElectorReplyPool;

/* How many replies one user has exchanged with a pool. */
typedef struct
{
  guint64 n_taken;
  guint64 n_added;
} ElectorPoolUse;

ElectorReplyPool *elector_reply_pool_new (void);
void elector_reply_pool_free (ElectorReplyPool *self);

/* Old replies are dropped once all texts take more than this, in bytes. */
void elector_reply_pool_set_size (ElectorReplyPool *self, gsize size);

/* cost is the CPU time that the reply has taken, in microseconds. */
void elector_reply_pool_add (ElectorReplyPool *self, const char *request, const char *reply, gint64 cost,
                             gboolean is_scout);

/* Returns a copy of the reply, or NULL. */
char *elector_reply_pool_find (ElectorReplyPool *self, const char *request, gboolean is_scout, gint64 *cost);

/* Drops all replies, and takes no further ones. A program with hidden state may reply differently in each process. */
void elector_reply_pool_discard (ElectorReplyPool *self);
gboolean elector_reply_pool_is_discarded (ElectorReplyPool *self);
