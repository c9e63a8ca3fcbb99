/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/elector-branches.h"

#include "run/elector-branch-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The traces of the runs that are not watched may take so much. Those that were watched least lately are forgotten
 * first, and made again from their inputs when one goes there. */
#define MEMORY_MAX (64 * 1024 * 1024)
#define UNDO_MAX 100

/* What undo brings back. */
typedef struct
{
  ElectorSnapshot run;
  GObject *context; /* or NULL */
} State;

struct _ElectorBranches
{
  GObject parent_instance;

  GPtrArray *branches; /* of ElectorBranch, in the order of the tree; never changed, but replaced */
  ElectorBranch *current; /* the one that is watched */
  GHashTable *names; /* of the listed branches, owned, to them */
  int first_rank, last_rank; /* that were given */
  GQueue undo; /* what can be undone, the last first */
  GQueue redo;
  GObject *context;     /* or NULL */
  guint revision;       /* counts the emissions of "changed" */
  guint n_steps;        /* counts the steps that were made, undone and redone */
  guint n_groups;       /* that have begun and not ended */
  gboolean starts_step; /* The next change in the group begins a step of Undo. */
  ElectorRun *pinned;   /* keeps its trace beyond the memory limit; or NULL */
  GPtrArray *watched; /* of ElectorRun, the last one at the end */
  gsize memory; /* how much the runs may take that are not watched, in bytes */
  const char *notice; /* interned, or NULL */
  gboolean forked;   /* the property */
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (ElectorBranches, elector_branches, G_TYPE_OBJECT)

/* --- The tree --- */

static int
compare_ranks (gconstpointer one, gconstpointer other)
{
  return (*(ElectorBranch *const *) one)->rank - (*(ElectorBranch *const *) other)->rank;
}

/* Lets each branch depart from the first one that has most of its interventions. The branches are in order of rank. */
static void
find_parents (GPtrArray *branches)
{
  g_autoptr (GHashTable) owners = g_hash_table_new (NULL, NULL); /* ElectorIntervention -> the first branch with it */

  for (guint i = 0; i < branches->len; i++)
    {
      ElectorBranch *branch = branches->pdata[i], *parent = NULL;

      for (ElectorIntervention *it = branch->last; it != NULL && parent == NULL; it = it->before)
        {
          parent = g_hash_table_lookup (owners, it);
          if (parent == NULL)
            g_hash_table_insert (owners, it, branch);
        }
      branch->parent = i > 0 && parent == NULL ? branches->pdata[0] : parent;
      branch->depth = branch->parent != NULL ? branch->parent->depth + 1 : 0;
      branch->index = i;
    }
}

/* Puts each branch behind its parent and what departs from that before it. */
static GPtrArray *
sort_tree (GPtrArray *branches)
{
  GPtrArray *sorted = g_ptr_array_new_with_free_func (g_object_unref);
  g_autofree guint *sizes = g_new0 (guint, branches->len + 1), *places = g_new0 (guint, branches->len + 1);

  for (guint i = branches->len; i-- > 0;)
    {
      ElectorBranch *branch = branches->pdata[i];

      sizes[i]++;
      if (branch->parent != NULL)
        sizes[branch->parent->index] += sizes[i];
    }
  g_ptr_array_set_size (sorted, (int) branches->len);
  for (guint i = 0; i < branches->len; i++)
    {
      ElectorBranch *branch = branches->pdata[i];
      guint *place = branch->parent != NULL ? &places[branch->parent->index] : &places[branches->len];

      sorted->pdata[*place] = g_object_ref (branch);
      places[i] = *place + 1;
      *place += sizes[i];
    }
  for (guint i = 0; i < sorted->len; i++)
    ((ElectorBranch *) sorted->pdata[i])->index = i;
  return sorted;
}

/* Makes the tree anew, of these branches, which it takes over. */
static void
arrange (ElectorBranches *self, GPtrArray *taken)
{
  g_autoptr (GPtrArray) branches = taken;

  g_ptr_array_sort (branches, compare_ranks);
  g_hash_table_remove_all (self->names);
  for (guint i = 0; i < branches->len; i++)
    if (!g_hash_table_contains (self->names, ((ElectorBranch *) branches->pdata[i])->name))
      g_hash_table_insert (self->names, g_strdup (((ElectorBranch *) branches->pdata[i])->name), branches->pdata[i]);
  find_parents (branches);
  g_clear_pointer (&self->branches, g_ptr_array_unref);
  self->branches = sort_tree (branches);
}

static GPtrArray *
copy_list (GPtrArray *branches)
{
  return g_ptr_array_copy (branches, (GCopyFunc) (void (*) (void)) g_object_ref, NULL);
}

/* The cursor of the branch that is left stays known, whatever becomes of its run. */
static void
watch (ElectorBranches *self, ElectorBranch *branch)
{
  if (self->current != NULL)
    elector_branch_get_cursor (self->current);
  g_set_object (&self->current, branch);
}

/* Puts a copy in the place of a branch, so that it can be changed. arrange() has to follow. Borrowed. */
static ElectorBranch *
renew (ElectorBranches *self, guint i)
{
  ElectorBranch *before = self->branches->pdata[i], *copy = elector_branch_copy (before);
  GPtrArray *branches = copy_list (self->branches);

  g_object_unref (before);
  branches->pdata[i] = copy;
  if (self->current == before)
    watch (self, copy);
  g_ptr_array_unref (self->branches);
  self->branches = branches;
  return copy;
}

static void
set_name (ElectorBranches *self, ElectorBranch *branch, const char *name)
{
  g_autofree char *unique = g_strdup (name);
  ElectorBranch *other;

  for (guint i = 2; (other = g_hash_table_lookup (self->names, unique)) != NULL && other != branch; i++)
    {
      g_free (unique);
      unique = g_strdup_printf ("%s (%u)", name, i);
    }
  elector_branch_set_name (branch, unique);
  g_hash_table_insert (self->names, g_strdup (branch->name), branch);
}

/* Adds a branch, which it takes over. A new one comes last among those that depart from its parent. */
static void
add (ElectorBranches *self, GPtrArray *branches, ElectorBranch *branch)
{
  if (branch->rank == 0)
    branch->rank = ++self->last_rank;
  g_ptr_array_add (branches, branch);
}

/* --- Snapshots --- */

void
elector_snapshot_clear (ElectorSnapshot *self)
{
  g_clear_pointer (&self->branches, g_ptr_array_unref);
  g_clear_object (&self->current);
}

/* self is zero or another snapshot. */
void
elector_snapshot_set (ElectorSnapshot *self, const ElectorSnapshot *other)
{
  ElectorSnapshot copy = { g_ptr_array_ref (other->branches), g_object_ref (other->current), other->forked };

  elector_snapshot_clear (self);
  *self = copy;
}

void
elector_snapshot_take (ElectorSnapshot *self, ElectorBranches *branches)
{
  elector_snapshot_set (self, &(ElectorSnapshot) { branches->branches, branches->current, branches->forked });
}

ElectorScenario *
elector_snapshot_get_scenario (const ElectorSnapshot *self)
{
  return elector_run_get_scenario (self->current->run);
}

/* Whether both have the very same scenario and interventions, and equal names. Cursors do not count. */
gboolean
elector_snapshot_equal (const ElectorSnapshot *self, const ElectorSnapshot *other)
{
  gboolean is_equal = self->branches->len == other->branches->len
                      && elector_snapshot_get_scenario (self) == elector_snapshot_get_scenario (other);

  for (guint i = 0; is_equal && i < self->branches->len; i++)
    {
      const ElectorBranch *one = self->branches->pdata[i], *two = other->branches->pdata[i];

      is_equal = one->last == two->last && g_str_equal (one->name, two->name);
    }
  return is_equal;
}

/* --- Undo --- */

static void
state_free (gpointer data)
{
  State *state = data;

  elector_snapshot_clear (&state->run);
  g_clear_object (&state->context);
  g_free (state);
}

static void
push_state (ElectorBranches *self, GQueue *queue)
{
  State *state = g_new0 (State, 1);

  elector_snapshot_take (&state->run, self);
  g_set_object (&state->context, self->context);
  self->n_steps++;
  g_queue_push_head (queue, state);
}

/* Begins a change that undo takes back: by itself, or else together with the one before, if there is one. */
static void
begin_change (ElectorBranches *self, gboolean can_undo)
{
  guint current;

  if (self->n_groups > 0 ? self->starts_step : can_undo)
    {
      g_queue_clear_full (&self->redo, state_free);
      push_state (self, &self->undo);
    }
  self->starts_step = FALSE;
  if (g_queue_get_length (&self->undo) > UNDO_MAX)
    state_free (g_queue_pop_tail (&self->undo));
  if (g_ptr_array_find (self->branches, self->current, &current))
    renew (self, current);
}

/* The changes until elector_branches_end_group() are one step of Undo. Without can_undo they join the last step, and
 * Redo stays possible. Of nested groups, the outermost decides. */
void
elector_branches_begin_group (ElectorBranches *self, gboolean can_undo)
{
  if (self->n_groups++ == 0)
    self->starts_step = can_undo;
}

void
elector_branches_end_group (ElectorBranches *self)
{
  self->n_groups--;
}

/* Joins the last two steps of Undo. */
void
elector_branches_merge_steps (ElectorBranches *self)
{
  if (g_queue_get_length (&self->undo) >= 2)
    state_free (g_queue_pop_head (&self->undo));
}

/* --- What is kept of a tree that is left --- */

/* An intervention in words: what a branch is called that began with it. Owned. */
char *
elector_branches_format_intervention (ElectorRun *run, const ElectorIntervention *intervention)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorConfig *config = elector_trace_get_config (trace);
  guint position = 0;
  guint64 events = 0;
  char *text;

  if (elector_fault_is_skipped (&intervention->fault, config))
    return elector_fault_format (&intervention->fault, config);
  for (; position < elector_trace_get_length (trace); position++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, position);

      if (elector_record_is_head (record) && record->kind > ELECTOR_RECORD_BOOT && events++ == intervention->n_events)
        break;
    }
  if (position == elector_trace_get_length (trace))
    return elector_fault_format (&intervention->fault, config);
  text = elector_record_format (elector_trace_get_record (trace, position), config);
  if (g_str_has_suffix (text, "."))
    text[strlen (text) - 1] = '\0';
  return text;
}

static void
note_past (GHashTable *past, ElectorIntervention *last)
{
  while (last != NULL && g_hash_table_add (past, last))
    last = last->before;
}

/* Of two branches with one name, the one that came later is called after what was done in it: it is a new copy. */
static void
tell_apart (ElectorBranches *self)
{
  for (guint i = 1; i < self->branches->len; i++)
    {
      ElectorBranch *branch = self->branches->pdata[i];
      g_autofree char *name = NULL;
      guint shared;

      if (g_hash_table_lookup (self->names, branch->name) == branch)
        continue;
      shared = elector_intervention_count_shared (branch->last, branch->parent->last);
      name = elector_branches_format_intervention (elector_branch_get_run (branch),
                                                   elector_intervention_find (branch->last, shared + 1));
      set_name (self, branch, name);
    }
}

/* Lists copies of those of some branches, too, in which something was done that no other begins with. new_ranks: as if
 * they came last. */
static void
keep (ElectorBranches *self, GPtrArray *left, gboolean new_ranks)
{
  g_autoptr (GHashTable) past = g_hash_table_new (NULL, NULL);
  ElectorScenario *scenario = elector_run_get_scenario (self->current->run);
  GPtrArray *branches = copy_list (self->branches);

  for (guint i = 0; i < self->branches->len; i++)
    note_past (past, ((ElectorBranch *) self->branches->pdata[i])->last);
  for (guint i = 0; i < left->len; i++)
    if (((ElectorBranch *) left->pdata[i])->last != NULL)
      note_past (past, ((ElectorBranch *) left->pdata[i])->last->before);
  for (guint i = 0; i < left->len; i++)
    {
      ElectorBranch *branch = left->pdata[i];

      if (branch->last == NULL || elector_run_get_scenario (branch->run) != scenario
          || !g_hash_table_add (past, branch->last))
        continue;
      branch = elector_branch_copy (branch);
      branch->rank = new_ranks ? 0 : branch->rank;
      add (self, branches, branch);
    }
  arrange (self, branches);
  tell_apart (self);
}

/* --- Memory --- */

/* Gives back the memory of runs that were not watched for longest. The one that was watched last may still be shown. */
static void
limit_memory (ElectorBranches *self)
{
  ElectorRun *current = elector_branch_get_run (self->current);
  gsize memory = 0;

  g_object_ref (current);
  g_ptr_array_remove (self->watched, current);
  g_ptr_array_add (self->watched, current);
  for (guint i = self->watched->len - 1; i-- > 0;)
    {
      ElectorRun *run = self->watched->pdata[i];

      memory += elector_run_get_memory (run);
      if ((memory <= self->memory && i + UNDO_MAX >= self->watched->len) || i + 2 == self->watched->len
          || run == self->pinned)
        continue;
      elector_run_rewind (run);
      g_ptr_array_remove_index (self->watched, i);
    }
}

static void
changed (ElectorBranches *self)
{
  limit_memory (self);
  self->revision++;
  g_signal_emit (self, changed_signal, 0);
}

/* --- The class --- */

static void
elector_branches_finalize (GObject *object)
{
  ElectorBranches *self = ELECTOR_BRANCHES (object);

  g_queue_clear_full (&self->undo, state_free);
  g_queue_clear_full (&self->redo, state_free);
  g_clear_object (&self->current);
  g_clear_object (&self->context);
  g_clear_object (&self->pinned);
  g_ptr_array_unref (self->branches);
  g_ptr_array_unref (self->watched);
  g_hash_table_unref (self->names);
  G_OBJECT_CLASS (elector_branches_parent_class)->finalize (object);
}

static void
elector_branches_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  ElectorBranches *self = ELECTOR_BRANCHES (object);

  g_value_set_boolean (value, self->forked && self->branches->len > 1);
}

static void
elector_branches_class_init (ElectorBranchesClass *klass)
{
  G_OBJECT_CLASS (klass)->get_property = elector_branches_get_property;
  /* Whether there are several branches that the user knows of, by acting in the past or by opening them. The runs that
   * a reset or an undo keeps do not count. It changes with the signal "changed". */
  g_object_class_install_property (G_OBJECT_CLASS (klass), 1,
                                   g_param_spec_boolean ("forked", NULL, NULL, FALSE,
                                                         G_PARAM_READABLE | G_PARAM_STATIC_STRINGS));
  G_OBJECT_CLASS (klass)->finalize = elector_branches_finalize;
  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                 G_TYPE_NONE, 0);
}

static void
elector_branches_init (ElectorBranches *self)
{
  self->watched = g_ptr_array_new_with_free_func (g_object_unref);
  self->names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->memory = MEMORY_MAX;
}

/* A tree of these ElectorBranches, which are in order; the current one is watched. */
ElectorBranches *
elector_branches_new_of (GPtrArray *branches, guint current)
{
  ElectorBranches *self = g_object_new (ELECTOR_TYPE_BRANCHES, NULL);
  GPtrArray *list = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < branches->len; i++)
    {
      set_name (self, branches->pdata[i], ((ElectorBranch *) branches->pdata[i])->name);
      add (self, list, g_object_ref (branches->pdata[i]));
    }
  arrange (self, list);
  self->current = g_object_ref (branches->pdata[current]);
  self->forked = branches->len > 1;
  limit_memory (self);
  return self;
}

ElectorBranches *
elector_branches_new (ElectorRun *run)
{
  g_autoptr (GPtrArray) branches = g_ptr_array_new_with_free_func (g_object_unref);

  g_ptr_array_add (branches, elector_branch_new (_("Original"), run));
  return elector_branches_new_of (branches, 0);
}

/* The same, with the cursor after all that happens at a time. A negative time is the start, before anything happens. */
ElectorBranches *
elector_branches_new_at (ElectorRun *run, ElectorTime time)
{
  ElectorBranches *self = elector_branches_new (run);

  if (time < 0)
    elector_branch_move (self->current, elector_run_get_start (run), 0);
  else
    elector_branch_set_cursor (self->current, (ElectorPlace) { time, ELECTOR_ALL_EVENTS }, ELECTOR_POSITION_UNKNOWN);
  return self;
}

/* A tree of copies of the branches of a snapshot. */
ElectorBranches *
elector_branches_new_from_snapshot (const ElectorSnapshot *snapshot)
{
  g_autoptr (GPtrArray) copies = g_ptr_array_new_with_free_func (g_object_unref);
  ElectorBranches *self;
  guint current = 0;

  for (guint i = 0; i < snapshot->branches->len; i++)
    g_ptr_array_add (copies, elector_branch_copy (snapshot->branches->pdata[i]));
  g_ptr_array_find (snapshot->branches, snapshot->current, &current);
  self = elector_branches_new_of (copies, current);
  self->forked = snapshot->forked;
  return self;
}

/* Exempts one run from the memory limit, so that returning to it needs no replay. */
void
elector_branches_pin (ElectorBranches *self, ElectorRun *run)
{
  g_set_object (&self->pinned, run);
}

/* How much memory the runs may take that are not watched, in bytes. */
void
elector_branches_set_memory (ElectorBranches *self, gsize bytes)
{
  self->memory = bytes;
}

/* --- What there is --- */

guint
elector_branches_get_n (ElectorBranches *self)
{
  return self->branches->len;
}

ElectorBranch *
elector_branches_get (ElectorBranches *self, guint i)
{
  return g_ptr_array_index (self->branches, i);
}

/* The one that is watched. Borrowed. */
ElectorBranch *
elector_branches_get_current (ElectorBranches *self)
{
  return self->current;
}

ElectorBranch *
elector_branches_find (ElectorBranches *self, const char *name)
{
  return g_hash_table_lookup (self->names, name);
}

gboolean
elector_branches_have_work (ElectorBranches *self)
{
  return self->branches->len > 1 || self->current->last != NULL;
}

/* Returns a number that grows by one with each change. A background job compares it to see if its inputs still hold. */
guint
elector_branches_get_revision (ElectorBranches *self)
{
  return self->revision;
}

/* Returns a number that grows whenever Undo comes to mean another step. */
guint
elector_branches_count_steps (ElectorBranches *self)
{
  return self->n_steps;
}

/* Returns the object that each step of Undo keeps beside the branches, or NULL. Borrowed. */
gpointer
elector_branches_get_context (ElectorBranches *self)
{
  return self->context;
}

/* --- Changes --- */

/* Unless is_change is set, there is neither a step of Undo nor a signal. */
void
elector_branches_set_context (ElectorBranches *self, gpointer context, gboolean is_change)
{
  if (is_change)
    begin_change (self, TRUE);
  g_set_object (&self->context, context);
  if (!is_change)
    return;
  arrange (self, copy_list (self->branches));
  changed (self);
}

static gboolean
has_scenario_of (ElectorBranches *self, ElectorRun *run)
{
  return elector_run_get_scenario (self->current->run) == elector_run_get_scenario (run);
}

void
elector_branches_set_current (ElectorBranches *self, ElectorBranch *branch)
{
  if (self->current == branch || !g_ptr_array_find (self->branches, branch, NULL))
    return;
  watch (self, branch);
  changed (self);
}

/* Has to come after something was done at the end of the current branch's run, and before the cursor moves. */
void
elector_branches_note_intervention (ElectorBranches *self)
{
  begin_change (self, TRUE);
  elector_branch_set_run (self->current, self->current->run);
  arrange (self, copy_list (self->branches));
  changed (self);
}

/* Watches a run in the place of what there is. What was done in the same scenario stays. can_undo: by itself; else undo
 * goes back further. */
void
elector_branches_restart (ElectorBranches *self, ElectorRun *run, gboolean can_undo)
{
  g_autoptr (GPtrArray) left = g_ptr_array_ref (self->branches);
  GPtrArray *branches = g_ptr_array_new_with_free_func (g_object_unref);
  ElectorBranch *root = elector_branch_new (_("Original"), run);

  begin_change (self, can_undo);
  self->forked = self->forked && has_scenario_of (self, run);
  root->rank = --self->first_rank;
  watch (self, root);
  add (self, branches, root);
  arrange (self, branches);
  keep (self, left, FALSE);
  changed (self);
}

/* Makes a branch of a run to which something else was just done, and watches it. */
void
elector_branches_fork (ElectorBranches *self, ElectorRun *run)
{
  g_autofree char *name = elector_branches_format_intervention (run, elector_run_get_last (run));
  ElectorBranch *branch = elector_branch_new (name, run);
  GPtrArray *branches;

  begin_change (self, TRUE);
  self->forked = TRUE;
  branches = copy_list (self->branches);
  set_name (self, branch, name);
  watch (self, branch);
  add (self, branches, branch);
  arrange (self, branches);
  changed (self);
}

void
elector_branches_set_notice (ElectorBranches *self, const char *notice)
{
  self->notice = g_intern_string (notice);
}

/* What the user should know about the file that the tree was read from, translated; or NULL. */
const char *
elector_branches_get_notice (ElectorBranches *self)
{
  return self->notice;
}

/* Takes a context, and the branches of another tree, which is not used any more, in the place of what there is. */
void
elector_branches_replace (ElectorBranches *self, ElectorBranches *other, gpointer context)
{
  begin_change (self, TRUE);
  g_set_object (&self->context, context);
  self->forked = other->forked;
  self->first_rank = MIN (self->first_rank, other->first_rank);
  self->last_rank = MAX (self->last_rank, other->last_rank);
  watch (self, other->current);
  arrange (self, copy_list (other->branches));
  changed (self);
}

/* An empty name changes nothing. */
void
elector_branches_rename (ElectorBranches *self, ElectorBranch *branch, const char *name)
{
  g_autofree char *stripped = g_strstrip (g_strdup (name));
  guint i;

  if (*stripped == '\0' || strcmp (stripped, branch->name) == 0 || !g_ptr_array_find (self->branches, branch, &i))
    return;
  begin_change (self, TRUE);
  g_hash_table_remove (self->names, branch->name);
  set_name (self, renew (self, i), stripped);
  arrange (self, copy_list (self->branches));
  changed (self);
}

/* Removes a branch; what departs from it stays. Returns FALSE for the last one, which cannot go. */
gboolean
elector_branches_remove (ElectorBranches *self, ElectorBranch *branch)
{
  gboolean watched = self->current == branch;
  GPtrArray *branches;
  guint i, parent;

  if (self->branches->len == 1 || !g_ptr_array_find (self->branches, branch, &i))
    return FALSE;
  parent = branch->parent != NULL ? branch->parent->index : 1;
  begin_change (self, TRUE);
  if (watched)
    watch (self, self->branches->pdata[parent]);
  branches = copy_list (self->branches);
  g_ptr_array_remove_index (branches, i);
  arrange (self, branches);
  changed (self);
  return TRUE;
}

gboolean
elector_branches_can_undo (ElectorBranches *self)
{
  return !g_queue_is_empty (&self->undo);
}

gboolean
elector_branches_can_redo (ElectorBranches *self)
{
  return !g_queue_is_empty (&self->redo);
}

static gboolean
exchange (ElectorBranches *self, GQueue *from, GQueue *to)
{
  g_autoptr (GPtrArray) left = g_ptr_array_ref (self->branches);
  State *state = g_queue_pop_head (from);
  gboolean is_same_context;

  if (state == NULL)
    return FALSE;
  push_state (self, to);
  is_same_context = !g_set_object (&self->context, state->context);
  self->forked = state->run.forked || (self->forked && is_same_context && has_scenario_of (self, state->run.current->run));
  watch (self, state->run.current);
  arrange (self, copy_list (state->run.branches));
  state_free (state);
  /* What was undone stays on the list, until it is done again. */
  if (from == &self->undo && is_same_context)
    keep (self, left, TRUE);
  changed (self);
  return TRUE;
}

gboolean
elector_branches_undo (ElectorBranches *self)
{
  return exchange (self, &self->undo, &self->redo);
}

gboolean
elector_branches_redo (ElectorBranches *self)
{
  return exchange (self, &self->redo, &self->undo);
}
