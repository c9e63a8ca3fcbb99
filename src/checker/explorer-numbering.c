/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-numbering.h"

#include <string.h>

#define MAX_NUMBER 0xfeffu
#define N_SLOTS (1u << 17)

/* size is in bytes, and a multiple of 8. */
void
elector_numbering_init (ElectorNumbering *self, gsize size, guint n_names)
{
  *self = (ElectorNumbering) { .size = size, .n_names = n_names };
  self->contents = g_malloc0 ((MAX_NUMBER + 1) * size);
  self->hashes = g_malloc0 ((MAX_NUMBER + 1) * sizeof *self->hashes * n_names);
  self->slots = g_new0 (guint16, N_SLOTS);
}

void
elector_numbering_clear (ElectorNumbering *self)
{
  g_free (self->contents);
  g_free (self->hashes);
  g_free (self->slots);
}

/* Returns the bytes in use. */
gsize
elector_numbering_get_memory (const ElectorNumbering *self)
{
  return N_SLOTS * sizeof *self->slots + self->n * (self->size + self->n_names * sizeof *self->hashes);
}

static guint64
hash_contents (const guint64 *contents, gsize size, guint64 place)
{
  guint64 hash = elector_numbering_mix (place);

  for (gsize i = 0; i < size / sizeof *contents; i++)
    hash = elector_numbering_mix (hash ^ contents[i]);
  return hash;
}

/* Returns the slot of these contents, or the free one where they belong. */
static guint
find_slot (const ElectorNumbering *self, gconstpointer contents, guint64 hash)
{
  guint slot = (guint) hash & (N_SLOTS - 1);

  while (self->slots[slot] != 0 && memcmp (elector_numbering_get (self, self->slots[slot]), contents, self->size) != 0)
    slot = (slot + 1) & (N_SLOTS - 1);
  return slot;
}

/* Returns the number of the contents that pack writes. Gives them a new one if needed; 0 means that none is left. */
guint
elector_numbering_number (ElectorNumbering *self, ElectorNumberingPack pack, const ElectorModel *model,
                          gconstpointer what, guint detail)
{
  guint64 contents[self->size / sizeof (guint64)];
  guint64 place = pack (model, what, detail, 0, contents), hash = hash_contents (contents, self->size, place);
  guint slot = find_slot (self, contents, hash);

  if (self->slots[slot] != 0 || self->n == MAX_NUMBER)
    return self->slots[slot];
  self->n++;
  self->slots[slot] = (guint16) self->n;
  memcpy (self->contents + self->n * self->size, contents, self->size);
  self->hashes[self->n * self->n_names] = hash;
  for (guint k = 1; k < self->n_names; k++)
    {
      place = pack (model, what, detail, k, contents);
      self->hashes[self->n * self->n_names + k] = hash_contents (contents, self->size, place);
    }
  return self->n;
}

/* Returns the number that these contents have in other as they are under renaming k, or 0 if they are not there. */
guint
elector_numbering_find_renamed (const ElectorNumbering *self, guint number, guint k, const ElectorNumbering *other)
{
  guint64 hash = self->hashes[number * self->n_names + k];
  guint slot = (guint) hash & (N_SLOTS - 1);

  while (other->slots[slot] != 0 && other->hashes[other->slots[slot] * other->n_names] != hash)
    slot = (slot + 1) & (N_SLOTS - 1);
  return other->slots[slot];
}
