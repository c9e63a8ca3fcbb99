/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/text-table.h"

#include <string.h>

#define ENTRY_OVERHEAD 40

struct ElectorTextTable
{
  GMutex mutex;
  GHashTable *texts;    /* by hash */
  GPtrArray *in_order;  /* If this is not NULL, a text's number is its index here, and otherwise its hash. */
  GHashTable *ordinals; /* those indexes, by entry */
  gsize size;
};

ElectorTextTable *
elector_text_table_new (void)
{
  ElectorTextTable *self = g_new0 (ElectorTextTable, 1);

  g_mutex_init (&self->mutex);
  self->texts = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  return self;
}

void
elector_text_table_free (ElectorTextTable *self)
{
  g_hash_table_unref (self->texts);
  g_clear_pointer (&self->in_order, g_ptr_array_unref);
  g_clear_pointer (&self->ordinals, g_hash_table_unref);
  g_mutex_clear (&self->mutex);
  g_free (self);
}

void
elector_text_table_clear (ElectorTextTable *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  g_hash_table_remove_all (self->texts);
  self->size = 0;
  if (self->in_order == NULL)
    return;
  g_ptr_array_set_size (self->in_order, 1);
  g_hash_table_remove_all (self->ordinals);
}

void
elector_text_table_number_in_order (ElectorTextTable *self)
{
  if (self->in_order == NULL)
    {
      self->in_order = g_ptr_array_new ();
      self->ordinals = g_hash_table_new (NULL, NULL);
    }
  elector_text_table_clear (self);
}

/* FNV-1a. g_str_hash() collides too often on texts that differ in a few digits. */
static guint32
hash_text (guint32 hash, const char *text)
{
  for (const char *at = text; *at != '\0'; at++)
    hash = (hash ^ (guchar) *at) * 16777619U;
  return hash;
}

/* An entry is its text and its data, each with a terminating NUL. */
static const char *
get_data (const char *entry)
{
  return entry + strlen (entry) + 1;
}

guint32
elector_text_table_add_with_data (ElectorTextTable *self, const char *text, const char *data)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  for (guint32 number = hash_text (hash_text (2166136261U, text), data);; number++)
    {
      char *entry = g_hash_table_lookup (self->texts, GUINT_TO_POINTER (number));

      if (number == 0 || (entry != NULL && (strcmp (entry, text) != 0 || strcmp (get_data (entry), data) != 0)))
        continue;
      if (entry == NULL)
        {
          gsize size = strlen (text) + strlen (data) + 2;

          entry = g_malloc (size);
          g_stpcpy (g_stpcpy (entry, text) + 1, data);
          g_hash_table_insert (self->texts, GUINT_TO_POINTER (number), entry);
          self->size += size + ENTRY_OVERHEAD;
          if (self->in_order != NULL)
            {
              g_hash_table_insert (self->ordinals, entry, GUINT_TO_POINTER (self->in_order->len));
              g_ptr_array_add (self->in_order, entry);
            }
        }
      return self->in_order != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (self->ordinals, entry)) : number;
    }
}

guint32
elector_text_table_add (ElectorTextTable *self, const char *text)
{
  return text != NULL ? elector_text_table_add_with_data (self, text, "") : 0;
}

const char *
elector_text_table_get_data (ElectorTextTable *self, guint32 number)
{
  const char *entry = elector_text_table_get (self, number);

  return entry != NULL ? get_data (entry) : NULL;
}

const char *
elector_text_table_get (ElectorTextTable *self, guint32 number)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  if (self->in_order != NULL)
    return number < self->in_order->len ? self->in_order->pdata[number] : NULL;
  return g_hash_table_lookup (self->texts, GUINT_TO_POINTER (number));
}

gsize
elector_text_table_get_size (ElectorTextTable *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  return self->size;
}
