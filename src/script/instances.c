/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/instances.h"

typedef struct
{
  guint64 history; /* the key */
  guint number;
  GList link; /* Its data is this instance. */
} Instance;

struct ElectorInstances
{
  GHashTable *instances; /* a set of Instance */
  GQueue by_use;         /* the least recently used one first */
  GString *closes;       /* requests that have not been sent yet */
  guint last_number;
};

ElectorInstances *
elector_instances_new (void)
{
  ElectorInstances *self = g_new0 (ElectorInstances, 1);

  self->instances = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  self->closes = g_string_new (NULL);
  return self;
}

void
elector_instances_free (ElectorInstances *self)
{
  g_hash_table_unref (self->instances);
  g_string_free (self->closes, TRUE);
  g_free (self);
}

void
elector_instances_reset (ElectorInstances *self)
{
  g_hash_table_remove_all (self->instances);
  g_queue_init (&self->by_use);
  g_string_truncate (self->closes, 0);
  self->last_number = 0;
}

guint
elector_instances_make_number (ElectorInstances *self)
{
  return ++self->last_number;
}

guint
elector_instances_take (ElectorInstances *self, guint64 history)
{
  Instance *instance = g_hash_table_lookup (self->instances, &history);
  guint number = 0;

  if (instance == NULL)
    return 0;
  number = instance->number;
  g_queue_unlink (&self->by_use, &instance->link);
  g_hash_table_remove (self->instances, &history);
  return number;
}

void
elector_instances_put (ElectorInstances *self, guint number, guint64 history)
{
  guint twin = elector_instances_take (self, history);
  Instance *instance = g_new (Instance, 1);

  if (twin != 0)
    elector_instances_close (self, twin);
  *instance = (Instance) { history, number, { .data = instance } };
  g_queue_push_tail_link (&self->by_use, &instance->link);
  g_hash_table_add (self->instances, instance);
}

void
elector_instances_close (ElectorInstances *self, guint number)
{
  g_string_append_printf (self->closes, "{\"type\":\"close\",\"instance\":%u}\n", number);
}

void
elector_instances_append_closes (ElectorInstances *self, GString *requests, guint n_kept)
{
  while (self->by_use.length > n_kept)
    elector_instances_close (self, elector_instances_take (self, ((Instance *) self->by_use.head->data)->history));
  g_string_append_len (requests, self->closes->str, (gssize) self->closes->len);
  g_string_truncate (self->closes, 0);
}
