/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds what repeats in a run: the round that a stuck cluster goes through, and the step that multiplies the messages
 * of a flood.
 *
 * Messages join the steps into trees. A step's children receive or lose the messages that it has sent, and a root is a
 * step without a message, such as a timeout. */

#include "trace/account-private.h"

/* Two like steps may be a single retry. */
#define MIN_REPETITIONS 3

/* Enough for the elections of three nodes and a heartbeat. Larger clusters only add more of the same steps. */
#define MAX_ROUND 24

typedef ElectorRunStep Step;

/* The steps since the last fault that are alike. */
typedef struct
{
  guint count;
  ElectorTime last;
  ElectorTime longest_gap;
  gboolean is_in_round;
} Kind;

/* A step with its descendants. */
typedef struct
{
  Kind *kind; /* NULL up to the last fault */
  guint size;
  guint n_arrivals;
  guint n_open_children;
  gboolean is_open;      /* One of its messages is still in flight at the end. */
  gboolean is_irregular; /* One of its steps does not recur. */
} Tree;

static guint
count_sends (const Teller *self, const Step *step)
{
  guint n = 0;

  for (guint i = step->position; i < step->end; i++)
    n += elector_trace_get_record (self->steps->trace, i)->kind == ELECTOR_RECORD_SEND;
  return n;
}

static gboolean
ends_paused (const Teller *self, ElectorNodeId node)
{
  return self->steps->final.nodes[node - 1].status.condition == ELECTOR_CONDITION_PAUSED;
}

/* A message to a node that stays paused will never arrive. */
static guint
count_expected_arrivals (const Teller *self, const Step *step)
{
  guint n = 0;

  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      n += record->kind == ELECTOR_RECORD_SEND && !ends_paused (self, record->peer);
    }
  return n;
}

char *
elector_account_classify_step (const Teller *self, const Step *step)
{
  GString *text = g_string_new (NULL);

  g_string_printf (text, "%u %u %u %u %u %d", step->node, step->head.kind, step->head.detail, step->before.status.role,
                   step->after.status.role, step->source != NULL && elector_steps_is_rejection (self->steps, step));
  for (char **name = step->assignments; name != NULL && *name != NULL; name += 2)
    g_string_append_printf (text, " %s", *name);
  for (guint i = step->position; i < step->end; i++)
    if (elector_trace_get_record (self->steps->trace, i)->kind == ELECTOR_RECORD_SEND)
      g_string_append_printf (text, " %u", elector_trace_get_record (self->steps->trace, i)->detail);
  return g_string_free (text, FALSE);
}

/* Elector itself ends a flood with a hold, which therefore does not count. */
guint
elector_account_find_calm (const Teller *self)
{
  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const ElectorRecord *head = &elector_steps_get (self->steps, i)->head;

      if (elector_record_is_fault (head) && head->kind != ELECTOR_RECORD_HOLD)
        return i + 1;
    }
  return 0;
}

/* Returns the Tree of each step, without kinds. */
static Tree *
list_trees (const Teller *self)
{
  Tree *trees = g_new0 (Tree, self->steps->items->len);

  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *step = elector_steps_get (self->steps, i);
      Tree *tree = &trees[i];

      tree->size++;
      tree->is_open = tree->n_open_children > 0 || tree->n_arrivals < count_expected_arrivals (self, step);
      if (step->source == NULL)
        continue;
      trees[step->source->index].size += tree->size;
      trees[step->source->index].n_arrivals += !ends_paused (self, step->head.node);
      trees[step->source->index].n_open_children += tree->is_open;
    }
  return trees;
}

/* --- The round --- */

/* Whether such steps go on until the end. The factor allows for random timeouts. */
static gboolean
recurs (const Teller *self, const Kind *kind)
{
  ElectorTime end = elector_trace_get_end (self->steps->trace)->time;

  return kind != NULL && kind->count >= MIN_REPETITIONS && end - kind->last <= 2 * kind->longest_gap;
}

/* Returns the table that owns the kinds. */
static GHashTable *
assign_kinds (const Teller *self, Tree *trees)
{
  GHashTable *kinds = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  for (guint i = elector_account_find_calm (self); i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);
      g_autofree char *class = elector_account_classify_step (self, step);
      g_autofree char *key = g_strdup_printf ("%u>%u %s", step->head.peer, step->head.node, class);
      Kind *kind = g_hash_table_lookup (kinds, key);

      if (kind == NULL)
        g_hash_table_insert (kinds, g_steal_pointer (&key), kind = g_new0 (Kind, 1));
      else
        kind->longest_gap = MAX (kind->longest_gap, step->head.time - kind->last);
      kind->count++;
      kind->last = step->head.time;
      trees[i].kind = kind;
    }
  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *source = elector_steps_get (self->steps, i)->source;

      trees[i].is_irregular |= !recurs (self, trees[i].kind);
      if (source != NULL)
        trees[source->index].is_irregular |= trees[i].is_irregular;
    }
  return kinds;
}

static void
join_round (Teller *self, const Tree *trees, guint index)
{
  self->cycles[index] = CYCLE_ROUND;
  trees[index].kind->is_in_round = TRUE;
}

/* Adds the descendants of the round's steps, except for those that never come to an end. At most MAX_ROUND steps are
 * added at a time. */
static void
add_descendants (Teller *self, const Tree *trees, guint first)
{
  for (guint i = first, n = 0; i < self->steps->items->len && n < MAX_ROUND; i++)
    {
      const Step *source = elector_steps_get (self->steps, i)->source;
      gboolean is_child = source != NULL && source->index >= first && self->cycles[source->index] == CYCLE_ROUND;

      if (!is_child || self->cycles[i] == CYCLE_ROUND || trees[i].is_open || trees[i].is_irregular)
        continue;
      join_round (self, trees, i);
      n++;
    }
}

/* Identifies a root by its event and by the type of its first message. */
static guint
identify_root (const Teller *self, const Step *step)
{
  guint event = (guint) step->head.kind << 16 | (guint) step->head.detail << 8;

  for (guint i = step->position; i < step->end; i++)
    if (elector_trace_get_record (self->steps->trace, i)->kind == ELECTOR_RECORD_SEND)
      return event | elector_trace_get_record (self->steps->trace, i)->detail;
  return event;
}

/* Adds the last complete tree of each root. The first pass takes it from one node, whatever its size. The second pass
 * takes it from the other nodes while there is room. A timer that sends nothing may only count time, so it matters only
 * in a flood. */
static void
add_trees (Teller *self, const Tree *trees)
{
  g_autoptr (GHashTable) taken = g_hash_table_new_full (NULL, NULL, NULL, g_free); /* an ElectorNodeSet by root */
  guint size = 0;

  for (guint pass = 0; pass < 2; pass++)
    for (guint i = self->steps->items->len; i-- > 0;)
      {
        const Step *step = elector_steps_get (self->steps, i);
        gboolean is_root = step->source == NULL && (step->has_sent || self->symptom == ELECTOR_SYMPTOM_FLOOD);
        gpointer root = NULL;
        ElectorNodeSet *nodes = NULL;

        if (!is_root || step->node == ELECTOR_NO_NODE || trees[i].is_open || trees[i].is_irregular)
          continue;
        root = GUINT_TO_POINTER (identify_root (self, step));
        nodes = g_hash_table_lookup (taken, root);
        if (nodes == NULL)
          g_hash_table_insert (taken, root, nodes = g_new0 (ElectorNodeSet, 1));
        else if (pass == 0 || elector_node_set_has (nodes, step->node) || size + trees[i].size > MAX_ROUND)
          continue;
        elector_node_set_add (nodes, step->node);
        size += trees[i].size;
        join_round (self, trees, i);
        add_descendants (self, trees, i);
      }
}

/* Returns the nearest ancestor of a step that is of the same kind, if all steps between them recur; or NULL. */
static const Step *
find_previous_lap (const Teller *self, const Tree *trees, const Step *last)
{
  const Step *step = last->source;

  for (guint n = 0; n < MAX_ROUND && step != NULL && recurs (self, trees[step->index].kind); n++, step = step->source)
    if (trees[step->index].kind == trees[last->index].kind)
      return step;
  return NULL;
}

/* Messages that cause each other, like a token on a ring, form a tree that is never complete. Adds its last lap. */
static void
add_lap (Teller *self, const Tree *trees)
{
  for (guint i = self->steps->items->len; i-- > 0;)
    {
      const Step *last = elector_steps_get (self->steps, i);
      gboolean is_new = trees[i].is_open && recurs (self, trees[i].kind) && !trees[i].kind->is_in_round;
      const Step *previous = is_new ? find_previous_lap (self, trees, last) : NULL;

      if (previous == NULL)
        continue;
      for (const Step *step = last; step != previous; step = step->source)
        join_round (self, trees, step->index);
      add_descendants (self, trees, previous->index);
      return;
    }
}

void
elector_account_find_round (Teller *self)
{
  g_autofree Tree *trees = list_trees (self);
  g_autoptr (GHashTable) kinds = assign_kinds (self, trees);

  add_trees (self, trees);
  add_lap (self, trees);
  for (guint i = 0; i < self->steps->items->len; i++)
    if (self->cycles[i] != CYCLE_ROUND && recurs (self, trees[i].kind))
      self->cycles[i] = CYCLE_RECURS;
}

/* --- The fork of a flood --- */

/* Returns a text that two steps share if they handle one type of message with the same code, at whichever node. */
static char *
classify_handling (const Teller *self, const Step *step)
{
  g_autoptr (GPtrArray) lines = elector_account_list_lines (self, step);
  GString *text = g_string_new (NULL);

  g_string_printf (text, "%u %u", step->head.detail, count_sends (self, step));
  for (guint i = 0; i < lines->len; i++)
    g_string_append_printf (text, " %u", elector_account_get_line_number (self, lines->pdata[i]));
  return g_string_free (text, FALSE);
}

/* A correct program also answers one message with several, as when it announces a leader. But those die out, or do so
 * only a few times. So a fork must have two children whose descendants last until the end, and the most frequent kind
 * of fork is the one that feeds the flood. */
ElectorFork
elector_account_find_fork (const Teller *self)
{
  g_autofree Tree *trees = list_trees (self);
  g_autoptr (GHashTable) forks = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  ElectorFork best = { 0 };

  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);
      g_autofree char *key = NULL;
      ElectorFork *fork = NULL;

      if (step->source == NULL || count_sends (self, step) < 2)
        continue;
      key = classify_handling (self, step);
      fork = g_hash_table_lookup (forks, key);
      if (fork == NULL && trees[i].n_open_children < 2)
        continue;
      if (fork == NULL)
        {
          fork = g_memdup2 (&(ElectorFork) { step, count_sends (self, step) }, sizeof *fork);
          g_hash_table_insert (forks, g_steal_pointer (&key), fork);
        }
      else
        fork->n_later++;
      if (fork->n_later >= MIN_REPETITIONS && fork->n_later > best.n_later)
        best = *fork;
    }
  return best;
}
