/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/reply-pool.h"

#include "script/canonical.h"

#include <string.h>

typedef struct
{
  const char *request; /* in texts, unless the entry is only a key */
  const char *reply;
  guint hash;
  gsize size;
  gint64 cost;
  gboolean is_ahead; /* A scout has added it, and the search has not taken it yet. */
  GList link;        /* Its data is this entry. */
  char texts[];
} Entry;

struct ElectorReplyPool
{
  int is_discarded; /* atomic */

  GMutex mutex;        /* for the rest */
  GHashTable *entries; /* a set that owns them */
  GQueue ahead;        /* the oldest first */
  GQueue known;        /* the other entries, the least recently used one first */
  gsize size_ahead;
  gsize size;
  gsize size_limit;
};

static guint
hash_entry (gconstpointer entry)
{
  return ((const Entry *) entry)->hash;
}

static gboolean
have_same_request (gconstpointer one, gconstpointer other)
{
  return g_str_equal (((const Entry *) one)->request, ((const Entry *) other)->request);
}

/* The hash is computed before the mutex is taken. */
static Entry
make_key (const char *request)
{
  return (Entry) { .request = request, .hash = (guint) elector_canonical_hash_text (0, request) };
}

ElectorReplyPool *
elector_reply_pool_new (void)
{
  ElectorReplyPool *self = g_new0 (ElectorReplyPool, 1);

  g_mutex_init (&self->mutex);
  self->entries = g_hash_table_new_full (hash_entry, have_same_request, g_free, NULL);
  return self;
}

void
elector_reply_pool_free (ElectorReplyPool *self)
{
  g_hash_table_unref (self->entries);
  g_mutex_clear (&self->mutex);
  g_free (self);
}

static void
link_entry (ElectorReplyPool *self, Entry *entry)
{
  g_queue_push_tail_link (entry->is_ahead ? &self->ahead : &self->known, &entry->link);
  self->size += entry->size;
  self->size_ahead += entry->is_ahead ? entry->size : 0;
}

static void
unlink_entry (ElectorReplyPool *self, Entry *entry)
{
  g_queue_unlink (entry->is_ahead ? &self->ahead : &self->known, &entry->link);
  self->size -= entry->size;
  self->size_ahead -= entry->is_ahead ? entry->size : 0;
}

/* A reply that the search knows only saves a scout some work, so those go first. They keep a quarter of the pool,
 * because the search never comes to some of the other replies. */
static void
shrink_to (ElectorReplyPool *self, gsize size)
{
  while (self->size > size)
    {
      Entry *oldest = g_queue_peek_head (self->size_ahead > size - size / 4 ? &self->ahead : &self->known);

      unlink_entry (self, oldest);
      g_hash_table_remove (self->entries, oldest);
    }
}

void
elector_reply_pool_set_size (ElectorReplyPool *self, gsize size)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  self->size_limit = size;
  shrink_to (self, size);
}

static Entry *
entry_new (const char *request, const char *reply, gint64 cost)
{
  gsize size = sizeof (Entry) + strlen (request) + strlen (reply) + 2;
  Entry *self = g_malloc (size);
  char *second_text = NULL;

  *self = make_key (request);
  second_text = g_stpcpy (self->texts, request) + 1;
  g_stpcpy (second_text, reply);
  self->request = self->texts;
  self->reply = second_text;
  self->size = size;
  self->cost = cost;
  self->link.data = self;
  return self;
}

void
elector_reply_pool_add (ElectorReplyPool *self, const char *request, const char *reply, gint64 cost, gboolean is_scout)
{
  g_autofree Entry *entry = entry_new (request, reply, cost);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  if (elector_reply_pool_is_discarded (self) || g_hash_table_contains (self->entries, entry))
    return;
  entry->is_ahead = is_scout;
  link_entry (self, entry);
  g_hash_table_add (self->entries, g_steal_pointer (&entry));
  shrink_to (self, self->size_limit);
}

char *
elector_reply_pool_find (ElectorReplyPool *self, const char *request, gboolean is_scout, gint64 *cost)
{
  Entry key = make_key (request);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);
  Entry *entry = g_hash_table_lookup (self->entries, &key);

  if (entry == NULL)
    return NULL;
  unlink_entry (self, entry);
  entry->is_ahead &= is_scout;
  link_entry (self, entry);
  *cost = entry->cost;
  return g_strdup (entry->reply);
}

void
elector_reply_pool_discard (ElectorReplyPool *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  g_atomic_int_set (&self->is_discarded, TRUE);
  shrink_to (self, 0);
}

gboolean
elector_reply_pool_is_discarded (ElectorReplyPool *self)
{
  return g_atomic_int_get (&self->is_discarded);
}
