/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Gives numbers, from 1 on, to different contents of the same size. */

#pragma once

#include "base/rng.h"

typedef struct
{
  gsize size;       /* of one content, a multiple of 8 */
  guint n;
  guint n_names;    /* number of renamings */
  guint8 *contents; /* number i at i * size */
  guint64 *hashes;  /* number i under renaming k at i * n_names + k */
  guint16 *slots;   /* by hash; 0 is free */
} ElectorNumbering;

static inline gconstpointer
elector_numbering_get (const ElectorNumbering *self, guint number)
{
  return self->contents + number * self->size;
}

static inline guint64
elector_numbering_mix (guint64 value)
{
  return elector_rng_next (&(ElectorRng) { value });
}

typedef struct _ElectorModel ElectorModel;

/* Writes contents as they are under renaming k of the nodes; renaming 0 changes nothing. what and detail say what to
 * write. Returns its place: equal contents at different places have different hashes. */
typedef guint64 (*ElectorNumberingPack) (const ElectorModel *model, gconstpointer what, guint detail, guint k,
                                         guint64 *contents);

void elector_numbering_init (ElectorNumbering *self, gsize size, guint n_names);
void elector_numbering_clear (ElectorNumbering *self);
gsize elector_numbering_get_memory (const ElectorNumbering *self);

guint elector_numbering_number (ElectorNumbering *self, ElectorNumberingPack pack, const ElectorModel *model,
                                gconstpointer what, guint detail);
guint elector_numbering_find_renamed (const ElectorNumbering *self, guint number, guint k,
                                      const ElectorNumbering *other);
