/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Lists the states that follow a state. */

#include "explorer-logs.h"
#include "explorer-store.h"

#include <string.h>

/* One word holds how much of each bound is used up. */
#define CRASH_SHIFT 0
#define LOSS_SHIFT 3
#define DUPLICATE_SHIFT 6
#define TIMEOUT_SHIFT 9
#define FAULT_MASK 7u
#define TIMEOUT_MASK 127u

/* What a search has to care for. Most need none of it, and then the compiler leaves the code for it out. */
typedef struct
{
  guint n_names;
  guint n_draws;
  guint client_word;
  gboolean has_cuts;
  gboolean only_grows; /* the network is a set: a message stays under way, whether it arrives or not */
  gboolean is_late;    /* the fingerprint is known only when the state has been made */
} Shape;

static const Shape plain = { .n_names = 1, .n_draws = 1 };

static Shape
get_shape (const ElectorModel *self)
{
  gboolean has_cuts = self->search->max_cuts > 0 || self->search->partition;
  gboolean judges_commits = (self->search->properties & ELECTOR_PROPERTY_BIT (COMMIT_MAJORITY)) != 0;

  return (Shape) { self->n_names, self->n_draws, self->client_word, has_cuts,
                   self->search->falls_back, self->is_timed || self->search->falls_back || has_cuts || judges_commits };
}

/* --- States --- */

/* Returns the hashes of a number, one for each renaming. */
static inline const guint64 *
get_hashes (const ElectorNumbering *numbering, Shape shape, guint number)
{
  return numbering->hashes + number * shape.n_names;
}

static inline void
add_hashes (guint64 *sums, const guint64 *hashes, guint n)
{
  for (guint k = 0; k < n; k++)
    sums[k] += hashes[k];
}

/* Computes the sums of a state's hashes, one for each renaming. */
static G_ALWAYS_INLINE inline void
add_up (const ElectorModel *self, Shape shape, const guint16 *words, guint64 *sums)
{
  guint n = shape.n_names;
  guint64 used = elector_numbering_mix (words[self->n_nodes]);

  for (guint k = 0; k < n; k++)
    sums[k] = used;
  for (guint i = 0; i < self->n_nodes; i++)
    add_hashes (sums, get_hashes (&self->nodes[i], shape, words[i]), n);
  if (shape.client_word > 0)
    add_hashes (sums, get_hashes (&self->clients, shape, words[shape.client_word]), n);
  for (guint i = self->first_message; i < self->n_words && words[i] != 0; i++)
    add_hashes (sums, get_hashes (&self->messages, shape, words[i]), n);
}

/* The smallest of several sums is not spread evenly any more. */
static inline guint64
spread (Shape shape, guint64 smallest)
{
  return shape.n_names > 1 ? elector_numbering_mix (smallest) : smallest;
}

static guint64
get_fingerprint (const ElectorModel *self, const guint16 *words)
{
  guint64 sums[self->n_names], smallest = G_MAXUINT64;

  add_up (self, get_shape (self), words, sums);
  for (guint k = 0; k < self->n_names; k++)
    smallest = MIN (smallest, sums[k]);
  return spread (get_shape (self), smallest);
}

/* Takes a message off a sorted list that ends with a 0 if it is not full, or none if gone is 0. Returns how many are
 * left. There is room for one more behind the list. */
static inline guint
take_off (const ElectorModel *self, guint16 *messages, guint gone)
{
  guint n = 0;

  for (guint i = 0; i < self->search->max_pending; i++) /* without branches, which nobody could predict */
    {
      gboolean is_gone = messages[i] == gone;

      messages[n] = messages[i];
      n += !is_gone;
      gone = is_gone ? 0 : gone; /* another one like it is still there */
    }
  messages[n] = 0;
  return n;
}

/* Inserts messages into a sorted list of n. They may be those that follow it. */
static inline void
insert (const ElectorModel *self, guint16 *messages, guint n, const guint16 *sent, guint n_sent)
{
  for (guint i = 0; i < n_sent; i++)
    {
      guint16 message = sent[i];
      guint k = n + i;

      for (; k > 0 && elector_model_comes_before (self, message, messages[k - 1]); k--)
        messages[k] = messages[k - 1];
      messages[k] = message;
    }
}

/* --- Time, in lockstep: whole units, of which each is the longest time that the algorithm lets a message take ---
 *
 * A random duration takes every possible number of units. Within one instant, the due messages arrive in any order, and
 * then the due timers fire in any order. */

static gboolean
has_due_message (const ElectorModel *self, const guint16 *words)
{
  for (guint i = self->first_message; i < self->n_words && words[i] != 0; i++)
    if (elector_model_is_due (self, words[i]))
      return TRUE;
  return FALSE;
}

/* Returns the time until something is due; 0 if something is due now, or nothing ever will be. */
static guint
get_pause (const ElectorModel *self, const guint16 *words)
{
  guint pause = G_MAXUINT;

  if (words[self->first_message] != 0)
    pause = has_due_message (self, words) ? 0 : 1;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorModelNode *node = elector_model_get_node (self, words, i);

      for (guint64 timers = elector_model_node_get_timers (node); timers != 0; timers &= timers - 1)
        pause = MIN (pause, elector_model_node_get_left (node, (guint) __builtin_ctzll (timers)));
    }
  return pause == G_MAXUINT ? 0 : MIN (pause, ELECTOR_EXPLORER_MAX_DURATION);
}

/* Lets time pass until something is due. Sets self->passed to the number of units. */
static void
let_time_pass (ElectorModelView *self, guint16 *words)
{
  const ElectorModel *model = self->model;
  guint16 *messages = words + model->first_message;
  guint pause;

  self->passed = 0;
  while ((pause = get_pause (model, words)) > 0)
    {
      guint n = 0;

      for (guint i = 0; i < model->n_nodes; i++)
        words[i] = elector_model_get_step (self, i, words[i], ELECTOR_MODEL_INPUT_WAIT + pause, 0)->next;
      for (; n < model->search->max_pending && messages[n] != 0; n++)
        messages[n]--;
      insert (model, messages, 0, messages, n);
      self->passed += pause;
    }
}

/* --- What can happen --- */

/* One thing that can happen in a state. */
typedef struct
{
  ElectorMoveKind kind;
  guint node;
  guint what;  /* timer, message or other node */
  guint input; /* of the node; 0: nothing happens to it */
  guint gone;  /* the message that is no longer under way, or 0 */
  guint used;  /* the used-up bounds afterwards */
} Change;

#define MAX_CHANGES (3 * ELECTOR_EXPLORER_MAX_PENDING + ELECTOR_EXPLORER_MAX_NODES * (ELECTOR_MAX_TIMERS + 3) \
                     + ELECTOR_EXPLORER_MAX_NODES * (ELECTOR_EXPLORER_MAX_NODES - 1) \
                     + (1 << (ELECTOR_EXPLORER_MAX_NODES - 1)))

/* The state being expanded, and room for its successors. */
typedef struct
{
  const guint16 *words;
  const guint16 *messages;
  guint n_messages;
  guint used;
  Change *changes;
  guint n_changes;
  guint64 *sums;
  ElectorSuccessor *successors;
  guint n_successors;
  guint64 *recent; /* see elector_model_expand() */
} Expansion;

static guint
count_used (const Expansion *expansion, guint shift, guint mask)
{
  return expansion->used >> shift & mask;
}

static inline void
add_change (Expansion *expansion, ElectorMoveKind kind, guint node, guint what, guint input, guint gone, guint used)
{
  expansion->changes[expansion->n_changes++] = (Change) { kind, node, what, input, gone, used };
}

static G_ALWAYS_INLINE inline void
list_changes_of_message (const ElectorModel *self, Shape shape, Expansion *expansion, guint16 number)
{
  const ElectorSearch *search = self->search;
  const ElectorMessage *message = elector_numbering_get (&self->messages, number);
  guint node = message->to - 1u, used = expansion->used;
  gboolean is_down = elector_model_get_node (self, expansion->words, node)->condition == ELECTOR_CONDITION_CRASHED;

  if (shape.only_grows && !is_down)
    add_change (expansion, ELECTOR_MOVE_DUPLICATE, node, number, number, 0, used);
  if (shape.only_grows || !elector_model_is_due (self, number))
    return;
  if (is_down)
    {
      add_change (expansion, ELECTOR_MOVE_MISS, node, number, 0, number, used);
      return;
    }
  add_change (expansion, ELECTOR_MOVE_DELIVER, node, number, number, number, used);
  if (count_used (expansion, DUPLICATE_SHIFT, FAULT_MASK) < search->max_duplicates)
    add_change (expansion, ELECTOR_MOVE_DUPLICATE, node, number, number, 0, used + (1u << DUPLICATE_SHIFT));
  if (count_used (expansion, LOSS_SHIFT, FAULT_MASK) < search->max_losses)
    add_change (expansion, ELECTOR_MOVE_LOSE, node, number, 0, number, used + (1u << LOSS_SHIFT));
}

/* Whether timers may fire although messages are under way. */
static gboolean
is_time_for_timers (const ElectorModel *self, const Expansion *expansion)
{
  if (self->is_timed)
    return !has_due_message (self, expansion->words);
  return self->search->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS || expansion->n_messages == 0;
}

static G_ALWAYS_INLINE inline void
list_timers (ElectorModelView *self, Expansion *expansion, guint node, const ElectorModelNode *contents)
{
  const ElectorSearch *search = self->model->search;
  guint fired = expansion->used + (search->max_timeouts > 0 ? 1u << TIMEOUT_SHIFT : 0);

  if (contents->timers == 0)
    return;
  if (search->max_timeouts > 0 && count_used (expansion, TIMEOUT_SHIFT, TIMEOUT_MASK) >= search->max_timeouts)
    {
      self->cut = TRUE;
      return;
    }
  for (guint64 timers = elector_model_node_get_timers (contents); timers != 0; timers &= timers - 1)
    {
      guint timer = (guint) __builtin_ctzll (timers);

      if (elector_model_node_get_left (contents, timer) == 0)
        add_change (expansion, ELECTOR_MOVE_TIMER, node, timer, ELECTOR_MODEL_INPUT_TIMER + timer, 0, fired);
    }
}

static G_ALWAYS_INLINE inline void
list_changes_of_node (ElectorModelView *self, Shape shape, Expansion *expansion, guint node, gboolean timers_fire)
{
  const ElectorSearch *search = self->model->search;
  const ElectorModelNode *contents = elector_model_get_node (self->model, expansion->words, node);
  const ElectorModelClient *client
    = shape.client_word > 0 ? elector_model_get_client (self->model, expansion->words) : NULL;
  guint used = expansion->used;

  if (contents->condition == ELECTOR_CONDITION_CRASHED)
    {
      if (search->can_recover)
        add_change (expansion, ELECTOR_MOVE_RECOVER, node, 0, ELECTOR_MODEL_INPUT_RECOVER, 0, used);
      return;
    }
  if (timers_fire)
    list_timers (self, expansion, node, contents);
  if (client != NULL && client->n_writes < search->max_writes && contents->role == ELECTOR_ROLE_LEADER)
    add_change (expansion, ELECTOR_MOVE_WRITE, node, 0, ELECTOR_MODEL_INPUT_WRITE, 0, used);
  if (count_used (expansion, CRASH_SHIFT, FAULT_MASK) < search->max_crashes)
    add_change (expansion, ELECTOR_MOVE_CRASH, node, 0, ELECTOR_MODEL_INPUT_CRASH, 0, used + (1u << CRASH_SHIFT));
}

static void
list_cuts (const ElectorModel *self, Expansion *expansion)
{
  const ElectorModelClient *client = elector_model_get_client (self, expansion->words);
  guint64 cut = client->cut;

  if (client->healed)
    return;
  if (self->search->heal && cut != 0)
    add_change (expansion, ELECTOR_MOVE_HEAL, 0, 0, 0, 0, expansion->used);
  /* The last node is never in the group, so each partition is listed once. */
  for (guint group = 1; self->search->partition && cut == 0 && group < 1u << (self->n_nodes - 1); group++)
    add_change (expansion, ELECTOR_MOVE_PARTITION, 0, group, 0, 0, expansion->used);
  if ((guint) __builtin_popcountll (cut) >= self->search->max_cuts)
    return;
  for (guint from = 0; from < self->n_nodes; from++)
    for (guint to = 0; to < self->n_nodes; to++)
      if (from != to && ((cut | self->search->first_cut) & elector_model_get_link (from, to)) == 0)
        add_change (expansion, ELECTOR_MOVE_CUT, from, to, 0, 0, expansion->used);
}

/* --- What follows --- */

/* Computes the fingerprint from the differences to the expanded state: the numbers of a node and of the client, and the
 * messages. */
static G_ALWAYS_INLINE inline guint64
get_changed_fingerprint (const ElectorModel *self, Shape shape, const Expansion *expansion, const Change *change,
                         guint next, guint client, const guint16 *sent, guint n_sent)
{
  const guint64 *old = get_hashes (&self->nodes[change->node], shape, expansion->words[change->node]);
  const guint64 *new = get_hashes (&self->nodes[change->node], shape, next);
  const guint64 *gone = get_hashes (&self->messages, shape, change->gone); /* number 0 has none */
  guint64 used = 0, smallest = G_MAXUINT64;

  if (change->used != expansion->used)
    used = elector_numbering_mix (change->used) - elector_numbering_mix (expansion->used);
  for (guint k = 0; k < shape.n_names; k++)
    {
      guint64 sum = expansion->sums[k] + used + new[k] - old[k] - gone[k];

      if (shape.client_word > 0)
        sum += get_hashes (&self->clients, shape, client)[k]
               - get_hashes (&self->clients, shape, expansion->words[shape.client_word])[k];
      for (guint i = 0; i < n_sent; i++)
        sum += get_hashes (&self->messages, shape, sent[i])[k];
      smallest = MIN (smallest, sum);
    }
  return spread (shape, smallest);
}

/* Whether the healthy leader ceased to lead. */
static gboolean
is_deposed (const ElectorModel *self, const Expansion *expansion, const guint16 *words, guint node)
{
  const ElectorModelNode *before = elector_model_get_node (self, expansion->words, node);

  return before->healthy && elector_model_get_node (self, words, node)->role != ELECTOR_ROLE_LEADER;
}

/* A step that follows, and what its state is known by. */
typedef struct
{
  const Change *change;
  ElectorModelStep step;
  guint64 fingerprint; /* unless it is known late */
  guint16 client;
} Outcome;

/* Whether a step happens. If there is no room for what it sends, an asynchronous network loses all of it. */
static inline gboolean
make_room (ElectorModelView *self, const Expansion *expansion, Outcome *outcome)
{
  const ElectorSearch *search = self->model->search;
  gboolean is_gone = outcome->change->gone != 0;
  gboolean is_full = expansion->n_messages - is_gone + outcome->step.n_sent > search->max_pending;

  self->n_full += (guint) is_full;
  self->cut |= is_full;
  outcome->step.n_sent = is_full ? 0 : outcome->step.n_sent;
  return search->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS || !is_full;
}

/* Lists what follows a change, one outcome for each that a node draws. Returns the end of the list. */
static G_ALWAYS_INLINE inline Outcome *
list_outcomes (ElectorModelView *self, Shape shape, const Expansion *expansion, const Change *change, Outcome *outcome)
{
  guint16 number = expansion->words[change->node], first = 0;

  for (guint draw = 0; draw < shape.n_draws; draw++)
    {
      outcome->change = change;
      if (change->input == 0)
        outcome->step = (ElectorModelStep) { .next = number };
      else
        outcome->step = *elector_model_get_step (self, change->node, number, change->input, draw);
      if (outcome->step.next == first) /* none, or the first one again */
        return outcome;
      if (draw == 0)
        first = outcome->step.next;
      outcome->client = expansion->words[shape.client_word];
      if (shape.client_word > 0)
        outcome->client = elector_model_tell_client (self, outcome->client, change->node, &outcome->step,
                                                     change->kind == ELECTOR_MOVE_WRITE);
      if (!shape.is_late)
        {
          if (!make_room (self, expansion, outcome))
            continue;
          outcome->fingerprint = get_changed_fingerprint (self->model, shape, expansion, change, outcome->step.next,
                                                          outcome->client,
                                                          &g_array_index (self->sent, guint16, outcome->step.sent),
                                                          outcome->step.n_sent);
          elector_recent_prefetch (expansion->recent, outcome->fingerprint);
        }
      outcome++;
    }
  return outcome;
}

/* Copies those messages that are not under way yet. Returns their number. */
static guint
leave_out_listed (const Expansion *expansion, const guint16 *sent, guint n, guint16 *kept)
{
  guint n_kept = 0;

  for (guint i = 0; i < n; i++)
    {
      gboolean is_listed = FALSE;

      for (guint k = 0; k < expansion->n_messages; k++)
        is_listed |= expansion->messages[k] == sent[i];
      if (!is_listed)
        kept[n_kept++] = sent[i];
    }
  return n_kept;
}

/* Adds the state after a step. */
static G_ALWAYS_INLINE inline void
add_successor (ElectorModelView *self, Shape shape, Expansion *expansion, Outcome *outcome)
{
  const ElectorModel *model = self->model;
  const Change *change = outcome->change;
  ElectorSuccessor *successor = &expansion->successors[expansion->n_successors];
  guint16 *words = successor->words, *messages = words + model->first_message;
  const guint16 *sent = &g_array_index (self->sent, guint16, outcome->step.sent);
  guint commit = shape.is_late ? elector_model_get_commit (self, &outcome->step) : 0;
  guint16 kept[G_MAXUINT8];

  if (shape.has_cuts || shape.only_grows)
    {
      guint n = outcome->step.n_sent;

      n = shape.has_cuts ? elector_model_leave_out_cut (model, expansion->words, sent, n, kept)
                         : leave_out_listed (expansion, sent, n, kept);
      outcome->step.n_sent = (guint8) n;
      sent = kept;
    }
  if (shape.is_late && !make_room (self, expansion, outcome))
    return;
  if (!shape.is_late && elector_recent_note (expansion->recent, outcome->fingerprint, 0))
    {
      self->n_recent++;
      return;
    }
  elector_store_copy (words, expansion->words, model->n_words * sizeof *words);
  words[shape.client_word] = outcome->client; /* without one, this is a node, which is set below */
  words[model->n_nodes] = (guint16) change->used;
  words[change->node] = outcome->step.next;
  insert (model, messages, take_off (model, messages, change->gone), sent, outcome->step.n_sent);
  if (!shape.is_late)
    successor->fingerprint = outcome->fingerprint;
  else
    {
      if (change->kind != ELECTOR_MOVE_CRASH && is_deposed (model, expansion, words, change->node))
        elector_model_note_deposed (self, words);
      if (commit != 0 && elector_model_logs_commits_early (model, words, change->node, commit))
        elector_model_note_early_commit (self, words);
      if (change->kind == ELECTOR_MOVE_CUT)
        elector_model_cut_link (self, words, change->node, change->what);
      else if (change->kind == ELECTOR_MOVE_PARTITION)
        elector_model_partition (self, words, change->what);
      else if (change->kind == ELECTOR_MOVE_HEAL)
        elector_model_heal (self, words);
      if (model->watches_leader)
        elector_model_watch_leader (self, words);
      if (model->is_timed)
        let_time_pass (self, words);
      successor->fingerprint = get_fingerprint (model, words);
    }
  successor->kind = (guint8) change->kind;
  successor->node = (guint8) change->node;
  successor->what = (guint16) change->what;
  successor->passed = (guint16) self->passed;
  expansion->n_successors++;
}

/* See elector_model_expand(). */
static G_ALWAYS_INLINE inline guint
expand (ElectorModelView *self, Shape shape, const guint16 *words, ElectorSuccessor *successors, guint64 *recent)
{
  const ElectorModel *model = self->model;
  guint64 sums[shape.n_names];
  Change changes[MAX_CHANGES];
  Outcome *outcomes, *end;
  Expansion expansion = { .words = words, .messages = words + model->first_message, .used = words[model->n_nodes],
                          .changes = changes, .sums = sums, .successors = successors, .recent = recent };
  gboolean timers_fire;

  self->cut = FALSE;
  self->n_recent = 0;
  while (expansion.n_messages < model->search->max_pending && expansion.messages[expansion.n_messages] != 0)
    expansion.n_messages++;
  timers_fire = is_time_for_timers (model, &expansion);
  for (guint i = 0; i < expansion.n_messages; i++)
    if (i == 0 || expansion.messages[i] != expansion.messages[i - 1])
      list_changes_of_message (model, shape, &expansion, expansion.messages[i]);
  for (guint node = 0; node < model->n_nodes; node++)
    list_changes_of_node (self, shape, &expansion, node, timers_fire);
  if (shape.has_cuts)
    list_cuts (model, &expansion);
  add_up (model, shape, words, sums);
  end = outcomes = g_newa (Outcome, expansion.n_changes * shape.n_draws + 1);
  for (guint i = 0; i < expansion.n_changes; i++)
    end = list_outcomes (self, shape, &expansion, &changes[i], end);
  for (Outcome *outcome = outcomes; outcome < end; outcome++)
    add_successor (self, shape, &expansion, outcome);
  return expansion.n_successors;
}

/* Lists the successors of a state, always in the same order. successors has room for
 * elector_model_get_max_successors(). Returns their number. Sets self->cut if any bound except that of terms left one
 * out. If recent is not NULL, leaves out states whose fingerprints are there, and notes the others. */
guint
elector_model_expand (ElectorModelView *self, const guint16 *words, ElectorSuccessor *successors, guint64 *recent)
{
  const ElectorModel *model = self->model;

  if (model->n_names == 1 && model->client_word == 0 && !get_shape (model).is_late)
    return expand (self, plain, words, successors, recent);
  return expand (self, get_shape (model), words, successors, recent);
}

/* Returns the largest possible number of successors. */
guint
elector_model_get_max_successors (const ElectorModel *self)
{
  return self->n_draws * MAX_CHANGES;
}

/* --- The start --- */

/* Makes the state in which all nodes have just booted. If their messages do not fit, all are lost. choice, from 0 on,
 * chooses what the nodes draw. Returns FALSE when there are not that many choices. */
gboolean
elector_model_boot (ElectorModelView *self, guint choice, ElectorSuccessor *start)
{
  const ElectorModel *model = self->model;
  guint16 messages[ELECTOR_EXPLORER_MAX_NODES * G_MAXUINT8 + 1] = { 0 };
  guint n = 0;

  if (model->past != NULL && choice > 0) /* they have drawn before */
    return FALSE;
  memset (start, 0, sizeof *start);
  if (model->client_word > 0)
    start->words[model->client_word] = 1;
  for (guint node = 0; node < model->n_nodes; node++, choice /= model->n_draws)
    {
      const ElectorModelStep *step = elector_model_get_step (self, node, 0, ELECTOR_MODEL_INPUT_BOOT,
                                                             choice % model->n_draws);

      start->words[node] = step->next;
      for (guint i = 0; i < step->n_sent; i++)
        messages[n++] = g_array_index (self->sent, guint16, step->sent + i);
      if (model->client_word > 0)
        start->words[model->client_word] = elector_model_tell_client (self, start->words[model->client_word], node,
                                                                      step, FALSE);
    }
  insert (model, messages, 0, messages, n);
  if (n <= model->search->max_pending)
    memcpy (start->words + model->first_message, messages, n * sizeof *messages);
  else
    self->n_full++;
  if (model->watches_leader)
    elector_model_watch_leader (self, start->words);
  if (model->is_timed)
    let_time_pass (self, start->words);
  start->passed = (guint16) self->passed;
  start->fingerprint = get_fingerprint (model, start->words);
  return choice == 0;
}
