/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Works out who wrote each fact, and which ids, addresses and files belong to the same member. */

#pragma once

#include "logs/import/log-stream.h"

/* What is known about one member. All numbers are identifiers. */
typedef struct
{
  guint16 key;                    /* the identifier that stands for all of the member's */
  guint16 id;                     /* the id or address by which the logs refer to it, or 0 */
  guint16 name;                   /* the name that it gives itself, or 0 */
  guint16 port;                   /* the port that it says it listens on, or 0 */
  gint64 named_at;                /* the time of the line that gives that name */
  const ElectorLogStream *stream; /* the first with facts of its own, or NULL */
  gboolean shares_stream;         /* that stream has facts of other members too */
  gboolean knows_own_id;          /* its own log says by which id the others call it */
  gboolean is_listed;             /* in a list of voters */
  gboolean is_observer;
  GHashTable *peers; /* the identifiers that its log mentions */
} ElectorIdentity;

typedef struct _ElectorIdentities ElectorIdentities;

ElectorIdentities *elector_identities_new (ElectorLogContents *contents, GPtrArray *streams);
void elector_identities_free (ElectorIdentities *self);
GPtrArray *elector_identities_list (const ElectorIdentities *self);
ElectorIdentity *elector_identities_find (ElectorIdentities *self, guint16 identifier);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorIdentities, elector_identities_free)
