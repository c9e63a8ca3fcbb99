/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-machine.h"

#include <string.h>

#define BITS_OF_A_RANK 3

static void
number_items (ElectorNames *self)
{
  for (guint i = 0; i < self->machines->n_nodes; i++)
    {
      self->first_state[i] = self->n_items;
      self->n_items += self->machines->nodes[i].n_states + 1;
    }
  self->first_message = self->n_items;
  self->n_items += self->machines->n_messages;
  self->marks = g_new (guint64, self->n_items);
  for (guint i = 0; i < self->n_items; i++)
    self->marks[i] = elector_numbering_mix (i + 1);
}

/* --- Renamings --- */

/* Fills in what each item becomes under renaming k of the model. Returns FALSE if some become what cannot be: a search
 * that begins with a run does not treat all nodes alike. */
static gboolean
follow_renaming (const ElectorNames *self, const ElectorModel *model, guint k, guint16 *images)
{
  const ElectorMachines *machines = self->machines;
  gboolean is_whole = TRUE;

  for (guint i = 0; i < machines->n_nodes; i++)
    for (guint state = 1; state <= model->nodes[i].n; state++)
      {
        guint other = model->names[k].of[i + 1] - 1u;
        guint image = elector_numbering_find_renamed (&model->nodes[i], state, k, &model->nodes[other]);

        is_whole &= image != 0;
        images[self->first_state[i] + machines->nodes[i].classes[state]]
          = (guint16) (self->first_state[other] + machines->nodes[other].classes[image]);
      }
  for (guint message = 1; message <= model->messages.n; message++)
    if (machines->classes[message] != 0)
      {
        guint image = elector_numbering_find_renamed (&model->messages, message, k, &model->messages);

        is_whole &= image != 0 && machines->classes[image] != 0;
        images[self->first_message + machines->classes[message] - 1]
          = (guint16) (self->first_message + machines->classes[image] - 1);
      }
  return is_whole;
}

/* Whether a renaming keeps each node in its block. Only these are used. The model makes them of exchanges of neighbors
 * that do the same: no shorter way leads to them. */
static gboolean
is_allowed (const ElectorNames *self, guint k)
{
  gboolean is = TRUE;

  for (guint i = 0; i < self->machines->n_nodes; i++)
    is &= self->blocks[self->names[k].of[i + 1] - 1] == self->blocks[i];
  return is;
}

/* Follows the renamings of the model that exchange two nodes, and then those that they make. */
static void
follow_renamings (ElectorNames *self, const ElectorModel *model)
{
  guint n = self->n_items;

  self->images = g_new0 (guint16, model->n_all_names * n);
  for (guint i = 0; i < n; i++)
    self->images[i] = (guint16) i;
  for (guint k = 1; k < model->n_names; k++)
    self->blocks[k] = (guint8) (self->blocks[k - 1] + !follow_renaming (self, model, k, self->images + k * n));
  for (guint k = model->n_names; k < model->n_all_names; k++)
    for (guint i = 0; i < n; i++)
      self->images[k * n + i] = self->images[model->names[k].then * n + self->images[model->names[k].first * n + i]];
}

static void
find_orbits (ElectorNames *self)
{
  self->orbits = g_memdup2 (self->marks, self->n_items * sizeof *self->marks);
  for (guint k = 1; k < self->n_names; k++)
    for (guint i = 0; i < self->n_items && is_allowed (self, k); i++)
      self->orbits[i] = MIN (self->orbits[i], self->marks[self->images[k * self->n_items + i]]);
}

/* Merging messages may lose their sender. */
static void
find_ends (ElectorNames *self, const ElectorModel *model)
{
  guint n_nodes = model->n_nodes;

  self->senders = g_new (guint8, self->machines->n_messages + 1);
  self->receivers = g_new0 (guint8, self->machines->n_messages + 1);
  memset (self->senders, G_MAXUINT8, self->machines->n_messages + 1);
  for (guint i = 1; i <= model->messages.n; i++)
    {
      const ElectorMessage *message = elector_numbering_get (&model->messages, i);
      guint class = self->machines->classes[i], sender = message->from - 1u;

      if (class == 0)
        continue;
      if (self->senders[class - 1] != G_MAXUINT8 && self->senders[class - 1] != sender)
        sender = n_nodes;
      self->senders[class - 1] = (guint8) sender;
      self->receivers[class - 1] = (guint8) (message->to - 1);
    }
}

void
elector_names_init (ElectorNames *self, const ElectorMachines *machines, const ElectorModel *model)
{
  memset (self, 0, sizeof *self);
  self->machines = machines;
  number_items (self);
  self->names = model->names;
  self->n_names = model->n_all_names;
  follow_renamings (self, model);
  find_orbits (self);
  find_ends (self, model);
  self->sorting = g_new0 (guint16 *, 1u << BITS_OF_A_RANK * machines->n_nodes);
}

void
elector_names_clear (ElectorNames *self)
{
  for (guint i = 0; i < 1u << BITS_OF_A_RANK * self->machines->n_nodes; i++)
    g_free (self->sorting[i]);
  g_free (self->sorting);
  g_free (self->images);
  g_free (self->marks);
  g_free (self->orbits);
  g_free (self->senders);
  g_free (self->receivers);
}

/* Returns the bytes in use, but for the lists of renamings. */
gsize
elector_names_get_memory (const ElectorNames *self)
{
  return (gsize) self->n_names * self->n_items * sizeof *self->images;
}

/* --- Fingerprints --- */

/* Lists the renamings that bring nodes of these ranks into their order. */
static guint16 *
list_sorting (const ElectorNames *self, const guint8 *ranks)
{
  guint n_nodes = self->machines->n_nodes;
  g_autoptr (GArray) list = g_array_new (FALSE, TRUE, sizeof (guint16));

  g_array_set_size (list, 1);
  for (guint k = 0; k < self->n_names; k++)
    {
      guint8 sorted[ELECTOR_EXPLORER_MAX_NODES];
      gboolean sorts = TRUE;
      guint16 number = (guint16) k;

      for (guint i = 0; i < n_nodes; i++)
        sorted[self->names[k].of[i + 1] - 1] = ranks[i];
      for (guint i = 1; i < n_nodes; i++)
        sorts &= sorted[i - 1] <= sorted[i];
      if (sorts)
        g_array_append_val (list, number);
    }
  g_array_index (list, guint16, 0) = (guint16) (list->len - 1);
  return (guint16 *) (gpointer) g_array_free (g_steal_pointer (&list), FALSE);
}

/* Sorts the nodes of each block. Returns whether some are still alike. */
static gboolean
rank (const ElectorNames *self, const guint64 *keys, guint8 *ranks)
{
  guint n_nodes = self->machines->n_nodes, sum = 0;

  for (guint i = 0; i < n_nodes; i++)
    {
      guint n_before = 0;

      for (guint k = 0; k < n_nodes; k++)
        n_before += self->blocks[k] != self->blocks[i] ? k < i : keys[k] < keys[i];
      ranks[i] = (guint8) n_before;
      sum += n_before;
    }
  return 2 * sum < n_nodes * (n_nodes - 1);
}

/* Sorts the nodes by what does not depend on their names: their states, and the messages to and from them. Where that
 * leaves some alike, it also looks who is at the other end. */
static const guint16 *
get_sorting (const ElectorNames *self, const guint16 *items, guint n_items)
{
  guint n_nodes = self->machines->n_nodes, order = 0;
  guint64 keys[ELECTOR_EXPLORER_MAX_NODES + 1] = { 0 }, before[ELECTOR_EXPLORER_MAX_NODES + 1];
  guint8 ranks[ELECTOR_EXPLORER_MAX_NODES];
  guint16 *sorting;

  for (guint i = 0; i < n_nodes; i++)
    keys[i] = self->orbits[items[i]];
  for (guint i = n_nodes; i < n_items; i++)
    {
      guint message = items[i] - self->first_message;
      guint64 orbit = self->orbits[items[i]];

      keys[self->senders[message]] += orbit;
      keys[self->receivers[message]] += orbit << 1;
    }
  if (rank (self, keys, ranks))
    {
      memcpy (before, keys, sizeof before);
      before[n_nodes] = 0; /* several senders */
      for (guint i = n_nodes; i < n_items; i++)
        {
          guint message = items[i] - self->first_message;
          guint64 orbit = self->orbits[items[i]];
          guint sender = self->senders[message], receiver = self->receivers[message];

          keys[sender] += (orbit ^ before[receiver]) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);
          keys[receiver] += (orbit ^ before[sender]) * G_GUINT64_CONSTANT (0xbf58476d1ce4e5b9);
        }
      rank (self, keys, ranks);
    }
  for (guint i = 0; i < n_nodes; i++)
    order |= (guint) ranks[i] << BITS_OF_A_RANK * i;
  sorting = g_atomic_pointer_get (&self->sorting[order]);
  if (sorting != NULL)
    return sorting;
  sorting = list_sorting (self, ranks);
  if (g_atomic_pointer_compare_and_exchange (&self->sorting[order], NULL, sorting))
    return sorting;
  g_free (sorting); /* another thread was faster */
  return g_atomic_pointer_get (&self->sorting[order]);
}

/* Lists the items of a state. Returns their number. */
static guint
list_items (const ElectorNames *self, const guint16 *states, const guint64 *sent, guint16 *items)
{
  guint n = 0;

  for (; n < self->machines->n_nodes; n++)
    items[n] = (guint16) (self->first_state[n] + states[n]);
  for (guint w = 0; w < self->machines->n_words; w++)
    for (guint64 left = sent[w]; left != 0; left &= left - 1)
      items[n++] = (guint16) (self->first_message + w * 64 + (guint) __builtin_ctzll (left));
  return n;
}

/* Returns the smallest sum of marks that a state has under any renaming. Its fingerprint is made of that. */
guint64
elector_names_get_sum (const ElectorNames *self, const guint16 *states, const guint64 *sent)
{
  guint16 items[ELECTOR_EXPLORER_MAX_NODES + self->machines->n_messages];
  const guint16 only[] = { 1, 0 }, *sorting = only;
  guint n = list_items (self, states, sent, items);
  guint64 smallest = G_MAXUINT64;

  if (self->n_names > 1)
    sorting = get_sorting (self, items, n);
  for (guint i = 1; i <= sorting[0]; i++)
    {
      const guint16 *images = self->images + sorting[i] * self->n_items;
      guint64 sum = 0;

      for (guint k = 0; k < n; k++)
        sum += self->marks[images[items[k]]];
      smallest = MIN (smallest, sum);
    }
  return smallest;
}

/* Like elector_names_get_sum(). sum is that of the state before. Only this node and some messages have changed since:
 * where nodes cannot exchange their names, it looks at nothing else. */
guint64
elector_names_get_next_sum (const ElectorNames *self, guint64 sum, const guint16 *states_before,
                            const guint64 *sent_before, const guint16 *states, const guint64 *sent, guint node)
{
  const guint64 *marks = self->marks + self->first_state[node];

  if (self->n_names > 1)
    return elector_names_get_sum (self, states, sent);
  for (guint w = 0; w < self->machines->n_words; w++)
    for (guint64 left = sent[w] ^ sent_before[w]; left != 0; left &= left - 1)
      {
        guint64 mark = self->marks[self->first_message + w * 64 + (guint) __builtin_ctzll (left)];

        sum += (sent[w] & left & -left) != 0 ? mark : -mark; /* the message has come, or gone */
      }
  return sum + marks[states[node]] - marks[states_before[node]];
}
