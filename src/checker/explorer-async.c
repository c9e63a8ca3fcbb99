/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Searches an asynchronous cluster, whatever number of messages is under way.
 *
 * A state is what each node knows and the set of messages that were ever sent; see explorer-machine.h. Each of them may
 * arrive at any time, never, or again. So nothing found here means nothing in any network, also where messages are
 * lost or duplicated.
 *
 * A step that sends nothing new, and that no property sees, waits: it is taken only directly before the same node's
 * next step that is not like that. This changes the order of steps, but not their number. So the shortest way is still
 * found, although one step of the search may stand for several. */

#include "explorer-machine.h"
#include "explorer-walk.h"
#include "explorer-way.h"

#include <string.h>

/* The used-up bounds. */
#define ONE_CRASH 1u
#define ONE_WRITE (1u << 4)
#define ONE_TIMEOUT (1u << 8)
#define CRASHES 0x0fu
#define WRITES 0xf0u
#define COMMITS_EARLY 0x8000u /* not a bound: the last step has violated commit-majority */

G_STATIC_ASSERT (ELECTOR_EXPLORER_MAX_FAULTS < CRASHES);
G_STATIC_ASSERT ((ELECTOR_EXPLORER_MAX_TIMEOUTS + 1) * ONE_TIMEOUT < COMMITS_EARLY);

typedef struct
{
  guint16 used;
  guint16 states[ELECTOR_EXPLORER_MAX_NODES];
  guint64 sent[]; /* a set of messages */
} State;

/* What a node may have done that nobody has seen yet. */
typedef struct
{
  guint16 state;
  guint16 used;
  guint16 depth;
  guint16 before; /* which one leads to this one */
  guint16 input;
} Wait;

typedef struct
{
  guint64 fingerprint;
  guint depth; /* number of steps from the expanded state */
  guint wait;
  guint input;
  State state;
} Successor;

typedef struct
{
  const ElectorSearch *search; /* borrowed */
  const ElectorModel *model;   /* borrowed */
  ElectorMachines machines;
  ElectorNames names;
  gsize state_size;
} Cluster;

/* The data of one thread. */
typedef struct
{
  const Cluster *cluster; /* borrowed */
  guint64 *missed;     /* of the expanded state: what was sent, or would be dead at once */
  guint64 sum;         /* see elector_names_get_sum(): of the expanded state, if nodes cannot exchange their names */
  GArray *waits;       /* room for some Waits, of the node that is expanded */
  guint n_waits;
  GArray *successors;  /* room for some; each is a Successor of successor_size */
  guint n_successors;
  gsize successor_size;
  guint64 n_transitions;
  guint64 *recent;     /* see elector_recent_note(); borrowed */
  guint8 apart[ELECTOR_STORE_CACHE_LINE];
} Worker;

typedef struct
{
  ElectorWalk *walk; /* borrowed */
  ElectorModel model;
  ElectorModelView view;
  Cluster cluster;
  Worker *workers;
  ElectorWay way;                       /* to what was found */
  guint at[ELECTOR_EXPLORER_MAX_NODES]; /* the states of the model to which it leads */
} Async;

/* Returns which properties a state breaks, and notes a leader. Any member of a class will do for that. */
static guint32
judge (gpointer data, gconstpointer state, guint8 *ahead)
{
  const Async *self = data;
  guint16 words[ELECTOR_MODEL_MAX_WORDS] = { 0 };
  ElectorModelVerdict verdict;

  for (guint i = 0; i < self->model.n_nodes; i++)
    {
      const ElectorMachine *machine = &self->cluster.machines.nodes[i];
      guint class = ((const State *) state)->states[i];

      words[i] = machine->members[class];
      if (!g_atomic_int_get (&self->walk->finding->elected)
          && (machine->views[class].led != 0 || (machine->views[class].flags & ELECTOR_VIEW_LEADS) != 0))
        g_atomic_int_set (&self->walk->finding->elected, TRUE);
    }
  elector_model_judge (&self->model, words, &verdict);
  if (verdict.broken != ELECTOR_MODEL_FAILED && (((const State *) state)->used & COMMITS_EARLY) != 0)
    verdict.broken |= ELECTOR_PROPERTY_BIT (COMMIT_MAJORITY);
  return verdict.broken;
}

/* --- What can happen --- */

static gboolean
is_allowed (const ElectorSearch *search, guint used)
{
  return (used & CRASHES) <= search->max_crashes && (used & WRITES) / ONE_WRITE <= search->max_writes
         && (search->max_timeouts == 0 || used / ONE_TIMEOUT <= search->max_timeouts);
}

/* Whether one uses up no more of any bound than the other. */
static gboolean
is_within (guint one, guint other)
{
  return (one & CRASHES) <= (other & CRASHES) && (one & WRITES) <= (other & WRITES)
         && one / ONE_TIMEOUT <= other / ONE_TIMEOUT;
}

static guint
add_used (const ElectorSearch *search, const ElectorMachine *machine, guint used, guint input)
{
  if (input == ELECTOR_MACHINE_CRASH (machine))
    return used + ONE_CRASH;
  if (ELECTOR_MACHINE_IS_WRITE (machine, input))
    return used + ONE_WRITE;
  return input < ELECTOR_MACHINE_CRASH (machine) && search->max_timeouts > 0 ? used + ONE_TIMEOUT : used;
}

static Successor *
get_successor (const Worker *self, guint i)
{
  return (Successor *) (gpointer) (self->successors->data + i * self->successor_size);
}

static guint64
make_fingerprint (guint64 sum, guint used)
{
  return elector_numbering_mix (sum ^ elector_numbering_mix (used));
}

static G_GNUC_NO_INLINE gboolean
commits_early (const Cluster *self, const State *state, guint node, guint index)
{
  guint16 words[ELECTOR_EXPLORER_MAX_NODES];

  for (guint i = 0; i < self->machines.n_nodes; i++)
    words[i] = self->machines.nodes[i].members[state->states[i]];
  return elector_model_logs_commits_early (self->model, words, node, index);
}

static void
add_successor (Worker *self, const State *from, guint node, guint wait, guint input, guint used,
               const ElectorMachineStep *step)
{
  const ElectorMachine *machine = &self->cluster->machines.nodes[node];
  guint n_words = self->cluster->machines.n_words;
  const guint64 *sent = self->cluster->machines.sets + step->sent * n_words;
  const guint64 *dead = machine->dead + step->next * n_words;
  Successor *successor;
  State *state;

  if (self->n_successors == self->successors->len)
    g_array_set_size (self->successors, 2 * self->n_successors);
  successor = get_successor (self, self->n_successors++);
  successor->depth = g_array_index (self->waits, Wait, wait).depth + 1u;
  successor->wait = wait;
  successor->input = input;
  state = &successor->state;
  elector_store_copy (state, from, self->cluster->state_size);
  state->states[node] = step->next;
  if (step->commit != 0 && commits_early (self->cluster, state, node, step->commit))
    used |= COMMITS_EARLY;
  state->used = (guint16) used;
  for (guint w = 0; w < n_words; w++)
    state->sent[w] = (state->sent[w] | (sent[w] & ~self->missed[w])) & ~dead[w];
  successor->fingerprint
    = make_fingerprint (elector_names_get_next_sum (&self->cluster->names, self->sum, from->states, from->sent,
                                                    state->states, state->sent, node), used);
  elector_recent_prefetch (self->recent, successor->fingerprint);
}

static void
add_wait (Worker *self, Wait wait)
{
  if (self->n_waits == self->waits->len)
    g_array_set_size (self->waits, 2 * self->n_waits);
  g_array_index (self->waits, Wait, self->n_waits++) = wait;
}

static gboolean
has_waited (const Worker *self, guint state, guint used)
{
  for (guint i = 0; i < self->n_waits; i++)
    if (g_array_index (self->waits, Wait, i).state == state
        && is_within (g_array_index (self->waits, Wait, i).used, used))
      return TRUE;
  return FALSE;
}

/* Lets an input happen to a node after what it has done already. steps: those of the state in which it is then. */
static G_ALWAYS_INLINE inline void
try_input (Worker *self, const State *from, guint node, guint wait, const ElectorMachineStep *steps, guint input)
{
  const Wait *at = &g_array_index (self->waits, Wait, wait);
  const ElectorMachineStep *step = &steps[input];
  guint used = add_used (self->cluster->search, &self->cluster->machines.nodes[0], at->used, input);

  if (!is_allowed (self->cluster->search, used))
    return;
  if ((self->cluster->search->reductions & ELECTOR_REDUCTION_LEAVE_OUT) == 0
      || !elector_machines_send_only (&self->cluster->machines, step, self->missed))
    add_successor (self, from, node, wait, input, used, step);
  else if (step->is_idle)
    return;
  else if (step->is_seen)
    add_successor (self, from, node, wait, input, used, step);
  else if (!has_waited (self, step->next, used))
    add_wait (self, (Wait) { step->next, (guint16) used, (guint16) (at->depth + 1), (guint16) wait, (guint16) input });
}

/* Lists the states that a node leads to with its next step that others notice, or a property. */
static void
expand_node (Worker *self, const State *from, guint node)
{
  const ElectorMachine *machine = &self->cluster->machines.nodes[node];
  guint end = machine->first_message + machine->n_messages;
  guint to_input = ELECTOR_MACHINE_N_OTHERS (machine) - machine->first_message; /* from a message; may wrap around */

  self->n_successors = 0;
  self->n_waits = 0;
  add_wait (self, (Wait) { .state = from->states[node], .used = from->used });
  for (guint wait = 0; wait < self->n_waits; wait++)
    {
      guint state = g_array_index (self->waits, Wait, wait).state;
      const ElectorMachineStep *steps = elector_machine_get_step (machine, state, 0);
      const guint64 *useful = machine->useful + state * self->cluster->machines.n_words;

      for (guint64 left = machine->others[state]; left != 0; left &= left - 1)
        try_input (self, from, node, wait, steps, (guint) __builtin_ctzll (left));
      for (guint w = machine->first_message / 64; w * 64 < end; w++)
        for (guint64 left = from->sent[w] & useful[w]; left != 0; left &= left - 1)
          try_input (self, from, node, wait, steps,
                     w * 64 + (guint) __builtin_ctzll (left) + to_input);
    }
}

/* Notes what nobody would notice if it were sent. */
static void
begin_expanding (Worker *self, const State *from)
{
  guint n_words = self->cluster->machines.n_words;

  if (self->cluster->names.n_names == 1)
    self->sum = elector_names_get_sum (&self->cluster->names, from->states, from->sent);
  memcpy (self->missed, from->sent, n_words * sizeof *self->missed);
  for (guint i = 0; i < self->cluster->machines.n_nodes; i++)
    for (guint w = 0; w < n_words; w++)
      self->missed[w] |= self->cluster->machines.nodes[i].dead[from->states[i] * n_words + w];
}

static void
expand (gpointer data, const ElectorWalkPlace *place, gconstpointer from)
{
  Async *self = data;
  Worker *worker = &self->workers[place->worker];

  if (elector_store_get_known (&self->walk->store, place->id)->depth < self->walk->depth) /* a nearer way was found */
    return;
  begin_expanding (worker, from);
  for (guint node = 0; node < self->model.n_nodes; node++)
    {
      expand_node (worker, from, node);
      worker->n_transitions += worker->n_successors;
      for (guint i = 0; i < worker->n_successors; i++)
        {
          const Successor *successor = get_successor (worker, i);

          if (!elector_recent_note (worker->recent, successor->fingerprint, self->walk->depth + successor->depth))
            elector_walk_add (self->walk, place, successor->fingerprint, successor->depth, FALSE, &successor->state);
        }
    }
}

static void
count (gpointer data, ElectorSearchProgress *progress)
{
  const Async *self = data;

  progress->memory = elector_machines_get_memory (&self->cluster.machines)
                     + elector_names_get_memory (&self->cluster.names) + elector_model_get_memory (&self->model);
  for (guint i = 0; i < self->walk->n_workers; i++)
    progress->n_transitions += self->workers[i].n_transitions;
}

/* --- The start --- */

/* Makes the state in which all nodes have just booted. */
static void
boot (Async *self, State *state)
{
  const ElectorMachines *machines = &self->cluster.machines;

  memset (state, 0, self->cluster.state_size);
  for (guint i = 0; i < machines->n_nodes; i++)
    {
      const ElectorModelStep *step = elector_model_get_step (&self->view, i, 0, ELECTOR_MODEL_INPUT_BOOT, 0);

      state->states[i] = machines->nodes[i].classes[step->next];
      for (guint k = 0; k < step->n_sent; k++)
        {
          guint number = machines->classes[g_array_index (self->view.sent, guint16, step->sent + k)];

          if (number != 0)
            elector_machines_add_to_set (state->sent, number - 1);
        }
    }
  for (guint i = 0; i < machines->n_nodes; i++)
    for (guint w = 0; w < machines->n_words; w++)
      state->sent[w] &= ~machines->nodes[i].dead[state->states[i] * machines->n_words + w];
}

/* --- The way to what was found --- */

/* Returns a message of this class that was sent on the way, if possible one that has not arrived yet. */
static guint
find_sent (const Async *self, guint class)
{
  const GArray *lists[] = { self->way.under_way, self->way.arrived };

  for (guint k = 0; k < G_N_ELEMENTS (lists); k++)
    for (guint i = 0; i < lists[k]->len; i++)
      if (self->cluster.machines.classes[g_array_index (lists[k], guint16, i)] == class)
        return g_array_index (lists[k], guint16, i);
  g_assert_not_reached ();
}

static void
make_move (Async *self, guint node, guint input)
{
  const ElectorMachine *machine = &self->cluster.machines.nodes[node];
  guint first = machine->first_message, *at = &self->at[node];

  if (input >= ELECTOR_MACHINE_N_OTHERS (machine))
    *at = elector_way_add (&self->way, node, *at, ELECTOR_MOVE_DELIVER,
                           find_sent (self, first + input - ELECTOR_MACHINE_N_OTHERS (machine) + 1));
  else if (ELECTOR_MACHINE_IS_WRITE (machine, input))
    *at = elector_way_add (&self->way, node, *at, ELECTOR_MOVE_WRITE, 0);
  else if (input >= ELECTOR_MACHINE_CRASH (machine))
    *at = elector_way_add (&self->way, node, *at,
                           input == ELECTOR_MACHINE_CRASH (machine) ? ELECTOR_MOVE_CRASH : ELECTOR_MOVE_RECOVER, 0);
  else
    *at = elector_way_add (&self->way, node, *at, ELECTOR_MOVE_TIMER, input);
  g_assert (*at != 0);
}

/* Makes the moves of a node that have waited, up to this one. */
static void
make_waiting_moves (Async *self, guint node, guint wait)
{
  const Wait *last = &g_array_index (self->workers[0].waits, Wait, wait);

  if (wait == 0)
    return;
  make_waiting_moves (self, node, last->before);
  make_move (self, node, last->input);
}

/* Goes on from a state to the one with this fingerprint, which is depth steps away. */
static void
go_on (Async *self, State *at, guint64 fingerprint, guint depth)
{
  Worker *worker = &self->workers[0];

  begin_expanding (worker, at);
  for (guint node = 0; node < self->model.n_nodes; node++)
    {
      expand_node (worker, at, node);
      for (guint i = 0; i < worker->n_successors; i++)
        {
          const Successor *successor = get_successor (worker, i);

          if (successor->fingerprint != fingerprint || successor->depth != depth)
            continue;
          make_waiting_moves (self, node, successor->wait);
          make_move (self, node, successor->input);
          memcpy (at, &successor->state, worker->cluster->state_size);
          return;
        }
    }
  g_assert_not_reached ();
}

/* Lists the moves that lead to the state that was found. */
static ElectorOutcome
find_way (Async *self)
{
  ElectorSearchFinding *finding = self->walk->finding;
  guint32 found = elector_walk_get_found (self->walk);
  g_autoptr (GArray) states = elector_walk_list_way (self->walk, found);
  guint64 state[self->cluster.state_size / sizeof (guint64)];
  ElectorOutcome outcome;
  guint8 ahead;

  elector_way_init (&self->way, &self->view, finding->moves);
  for (guint i = 0; i < self->model.n_nodes; i++)
    self->at[i] = elector_model_get_step (&self->view, i, 0, ELECTOR_MODEL_INPUT_BOOT, 0)->next;
  boot (self, (State *) (gpointer) state);
  for (guint i = states->len - 1; i > 0; i--)
    {
      const ElectorKnown *before = &g_array_index (states, ElectorKnown, i), *after = before - 1;

      go_on (self, (State *) (gpointer) state, after->fingerprint, (guint) after->depth - before->depth);
    }
  outcome = elector_way_conclude (&self->way, judge (self, state, &ahead), finding);
  elector_way_clear (&self->way);
  return outcome;
}

/* --- The whole search --- */

static void
free_async (Async *self)
{
  elector_machines_clear (&self->cluster.machines);
  elector_model_view_clear (&self->view);
  elector_model_clear (&self->model);
  g_free (self->workers);
  g_free (self);
}

static ElectorOutcome
finish (gpointer data, ElectorOutcome outcome)
{
  Async *self = data;

  if (outcome == ELECTOR_OUTCOME_FOUND)
    return find_way (self);
  return outcome;
}

static void
end (gpointer data)
{
  Async *self = data;

  for (guint i = 0; i < self->walk->n_workers; i++)
    {
      g_free (self->workers[i].missed);
      g_array_unref (self->workers[i].waits);
      g_array_unref (self->workers[i].successors);
    }
  elector_walk_end (self->walk);
  elector_names_clear (&self->cluster.names);
  free_async (self);
}

static const ElectorWalkKind kind = { expand, judge, count, finish, end, 8 };

static void
begin (Async *self)
{
  Cluster *cluster = &self->cluster;
  g_autofree State *start = NULL;
  guint64 sum;

  elector_names_init (&cluster->names, &cluster->machines, &self->model);
  cluster->search = self->walk->search;
  cluster->model = &self->model;
  cluster->state_size = sizeof (State) + cluster->machines.n_words * sizeof (guint64);
  elector_walk_begin (self->walk, &kind, self, cluster->state_size);
  self->workers = g_new0 (Worker, self->walk->n_workers);
  for (guint i = 0; i < self->walk->n_workers; i++)
    {
      self->workers[i].cluster = cluster;
      self->workers[i].missed = g_new (guint64, cluster->machines.n_words);
      self->workers[i].waits = g_array_set_size (g_array_new (FALSE, FALSE, sizeof (Wait)), 1);
      self->workers[i].recent = elector_walk_get_recent (self->walk, i);
      self->workers[i].successor_size = sizeof (Successor) - sizeof (State) + cluster->state_size;
      self->workers[i].successors = g_array_new (FALSE, FALSE, (guint) self->workers[i].successor_size);
      g_array_set_size (self->workers[i].successors, 1);
    }
  start = g_malloc (cluster->state_size);
  boot (self, start);
  sum = elector_names_get_sum (&cluster->names, start->states, start->sent);
  elector_walk_add_start (self->walk, make_fingerprint (sum, 0), start);
}

static Async *
build (ElectorWalk *walk, gboolean logs_travel, gboolean *is_built)
{
  Async *self = g_new0 (Async, 1);

  self->walk = walk;
  elector_model_init (&self->model, walk->search);
  self->model.logs.travel = logs_travel;
  elector_model_view_init (&self->view, &self->model);
  *is_built = elector_machines_init (&self->cluster.machines, &self->view, walk->cancellable);
  return self;
}

ElectorOutcome
elector_async_begin (ElectorWalk *walk)
{
  guint32 blind = 1u << ELECTOR_PROPERTY_TERM_VOTE | 1u << ELECTOR_PROPERTY_WRITES | ELECTOR_LOG_PROPERTIES;
  gboolean is_built;
  Async *self = build (walk, FALSE, &is_built);

  if (self->model.logs.must_travel)
    {
      free_async (self);
      self = build (walk, TRUE, &is_built);
    }
  walk->finding->ran = self->model.ran;
  walk->finding->committed = self->model.committed;
  walk->finding->merged_ticks = self->model.merged_ticks;
  /* If no property sees who leads, only the machines can tell whether anybody may. */
  walk->finding->elected = self->model.elected && (walk->search->properties & ~blind) == 0;
  if (is_built)
    {
      begin (self);
      return ELECTOR_OUTCOME_NONE;
    }
  free_async (self);
  return g_cancellable_is_cancelled (walk->cancellable) ? ELECTOR_OUTCOME_CANCELLED : ELECTOR_OUTCOME_TOO_MANY;
}
