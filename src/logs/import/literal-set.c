/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The search hashes four bytes at every second position. Each literal is indexed by two adjacent groups of four bytes,
 * so that one of them lies at an even position wherever the literal occurs. */

#include "logs/import/literal-set.h"

#include "logs/import/lines/log-span.h"

#include <string.h>

#define GRAM 4
#define STRIDE 2
#define HASH_BITS 15
#define GAP_RATING 24

typedef struct
{
  char *text;
  gsize length;
  guint64 search; /* the last search that found it */
} Literal;

typedef struct
{
  guint literal;
  guint offset; /* of the hashed bytes in the literal */
  guint next;   /* the next probe with the same hash, from 1; or 0 */
} Probe;

struct _ElectorLiteralSet
{
  GArray *literals;
  GArray *probes;
  GArray *short_literals; /* of guint: those too short to be indexed */
  GArray *found;          /* of guint */
  guint64 search;
  guint buckets[1 << HASH_BITS];  /* the first probe, from 1; or 0 */
  guint8 is_used[1 << HASH_BITS]; /* the same as a table that fits the first-level cache */
};

static inline guint
hash (const char *bytes)
{
  guint32 gram;

  memcpy (&gram, bytes, sizeof gram);
  return (gram * 0x9e3779b1u) >> (32 - HASH_BITS);
}

ElectorLiteralSet *
elector_literal_set_new (void)
{
  ElectorLiteralSet *self = g_new0 (ElectorLiteralSet, 1);

  self->literals = g_array_new (FALSE, FALSE, sizeof (Literal));
  self->probes = g_array_new (FALSE, FALSE, sizeof (Probe));
  self->short_literals = g_array_new (FALSE, FALSE, sizeof (guint));
  self->found = g_array_new (FALSE, FALSE, sizeof (guint));
  return self;
}

void
elector_literal_set_free (ElectorLiteralSet *self)
{
  for (guint i = 0; i < self->literals->len; i++)
    g_free (g_array_index (self->literals, Literal, i).text);
  g_array_unref (self->literals);
  g_array_unref (self->probes);
  g_array_unref (self->short_literals);
  g_array_unref (self->found);
  g_free (self);
}

/* Returns a rough measure of how seldom a byte occurs in logs. */
static guint
rate_byte (char byte)
{
  static const char by_frequency[] = "0\":etraio1ns2cdl-3mpu,.fgh v";
  const char *place = strchr (by_frequency, byte);

  return place != NULL ? (guint) (place - by_frequency) / 2 : sizeof by_frequency / 2;
}

/* Returns where the bytes begin by which a literal is indexed. Rare bytes, and a gap between two words, keep other
 * lines from matching them. */
static guint
choose_offset (const char *literal, gsize length)
{
  guint best = 0, best_rating = 0;

  for (guint offset = 0; offset + GRAM + STRIDE - 1 <= length; offset++)
    {
      const char *bytes = literal + offset;
      guint rating = rate_byte (bytes[0]) + rate_byte (bytes[GRAM]) + (bytes[2] == ' ' ? GAP_RATING : 0);

      for (guint i = 1; i < GRAM; i++)
        rating += 2 * rate_byte (bytes[i]);
      if (rating > best_rating)
        {
          best = offset;
          best_rating = rating;
        }
    }
  return best;
}

/* Returns the literal's number. Literals are numbered from 0 in the order in which they are added. */
guint
elector_literal_set_add (ElectorLiteralSet *self, const char *literal)
{
  Literal added = { .text = g_strdup (literal), .length = strlen (literal) };
  guint number = self->literals->len, first;

  g_array_append_val (self->literals, added);
  if (added.length < GRAM + STRIDE - 1)
    {
      g_array_append_val (self->short_literals, number);
      return number;
    }

  first = choose_offset (literal, added.length);
  for (guint i = 0; i < STRIDE; i++)
    {
      guint offset = first + i;
      guint bucket = hash (literal + offset);
      Probe probe = { .literal = number, .offset = offset, .next = self->buckets[bucket] };

      g_array_append_val (self->probes, probe);
      self->buckets[bucket] = self->probes->len;
      self->is_used[bucket] = TRUE;
    }
  return number;
}

/* Inserts a number into the sorted result, unless it is there. */
static void
add_found (ElectorLiteralSet *self, guint number)
{
  Literal *literal = &g_array_index (self->literals, Literal, number);
  guint place = self->found->len;

  if (literal->search == self->search)
    return;
  literal->search = self->search;
  while (place > 0 && g_array_index (self->found, guint, place - 1) > number)
    place--;
  g_array_insert_val (self->found, place, number);
}

G_GNUC_NO_INLINE static void
try_bucket (ElectorLiteralSet *self, guint bucket, const char *text, gsize length, gsize position)
{
  const Probe *probe;

  for (guint next = self->buckets[bucket]; next != 0; next = probe->next)
    {
      const Literal *literal;

      probe = &g_array_index (self->probes, Probe, next - 1);
      literal = &g_array_index (self->literals, Literal, probe->literal);
      if (position >= probe->offset && position - probe->offset + literal->length <= length
          && text[position - probe->offset] == literal->text[0]
          && memcmp (text + position - probe->offset, literal->text, literal->length) == 0)
        add_found (self, probe->literal);
    }
}

static inline void
try_position (ElectorLiteralSet *self, const char *text, gsize length, gsize position)
{
  guint bucket = hash (text + position);

  if (G_UNLIKELY (self->is_used[bucket]))
    try_bucket (self, bucket, text, length, position);
}

/* Returns the numbers of the literals that occur in text, in ascending order. They are valid until the next search. */
const guint *
elector_literal_set_search (ElectorLiteralSet *self, const char *text, gsize length, guint *n_found)
{
  gsize position = 0;

  self->search++;
  if (self->found->len > 0)
    g_array_set_size (self->found, 0);
  for (; position + (gsize) 3 * STRIDE + GRAM <= length; position += (gsize) 4 * STRIDE)
    {
      try_position (self, text, length, position);
      try_position (self, text, length, position + STRIDE);
      try_position (self, text, length, position + (gsize) 2 * STRIDE);
      try_position (self, text, length, position + (gsize) 3 * STRIDE);
    }
  for (; position + GRAM <= length; position += STRIDE)
    try_position (self, text, length, position);
  for (guint i = 0; i < self->short_literals->len; i++)
    {
      guint number = g_array_index (self->short_literals, guint, i);
      const Literal *literal = &g_array_index (self->literals, Literal, number);

      if (literal->length == 0 || elector_span_find ((ElectorSpan) { text, text + length }, literal->text) != NULL)
        add_found (self, number);
    }
  *n_found = self->found->len;
  return (const guint *) (gconstpointer) self->found->data;
}
