/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-model.h"

#include "core/given.h"
#include "core/ticks.h"
#include "explorer-logs.h"
#include "script/script.h"

#include <string.h>

#define N_STEPS_AT_FIRST (1u << 12)
/* A node draws at most this often in one step. */
#define N_DRAWS_OF_A_STEP 3

static guint
get_code (const ElectorNodeId *names, guint n_nodes)
{
  guint code = 0;

  for (guint i = 0; i < n_nodes; i++)
    code |= (names[i + 1] - 1u) << 3 * i;
  return code;
}

/* Lists all renamings: the one that changes nothing, those that exchange two neighbors, and then what these make one
 * after the other. */
static void
list_names (ElectorModel *self)
{
  guint n_nodes = self->n_nodes, n_exchanges = elector_search_has_symmetry (self->search) ? n_nodes - 1 : 0;
  g_autofree guint8 *known = g_new0 (guint8, 1u << 3 * n_nodes);
  guint n_most = 1;

  for (guint i = 2; i <= n_nodes && n_exchanges > 0; i++)
    n_most *= i;
  self->names = g_new0 (ElectorRenaming, n_most + 1); /* room for one that is known */
  for (guint i = 0; i <= n_nodes; i++)
    self->names[0].of[i] = (ElectorNodeId) i;
  known[get_code (self->names[0].of, n_nodes)] = TRUE;
  self->n_all_names = 1;
  for (guint from = 0; from < self->n_all_names; from++)
    for (guint k = 1; k <= n_exchanges; k++)
      {
        ElectorRenaming *made = &self->names[self->n_all_names];

        *made = self->names[from];
        made->first = from;
        made->then = k;
        for (guint i = 1; i <= n_nodes; i++)
          made->of[i] = (ElectorNodeId) (made->of[i] + (made->of[i] == k) - (made->of[i] == k + 1));
        self->n_all_names += !known[get_code (made->of, n_nodes)];
        known[get_code (made->of, n_nodes)] = TRUE;
      }
  self->n_names = elector_search_lists_messages (self->search) ? self->n_all_names : n_exchanges + 1;
}

/* Returns a seed with which every draw of a step has the outcome that number stands for. */
static guint64
find_seed (guint number, guint n_draws)
{
  for (guint64 seed = 1;; seed++)
    {
      ElectorRng rng = { seed };
      guint n = 0;

      while (n < N_DRAWS_OF_A_STEP && elector_rng_next (&rng) % n_draws == number)
        n++;
      if (n == N_DRAWS_OF_A_STEP)
        return seed;
    }
}

static void
init_time (ElectorModel *self)
{
  const ElectorSearch *search = self->search;
  guint longest = 0;

  self->is_timed = search->assumption == ELECTOR_ASSUMPTION_LOCKSTEP;
  elector_search_get_node_config (search, &self->config);
  self->n_draws = self->is_timed ? elector_search_count_draws (&self->config) : 1;
  self->seeds = g_new0 (guint64, self->n_draws);
  for (guint i = 0; i < self->n_draws && self->is_timed; i++)
    self->seeds[i] = find_seed (i, self->n_draws);
  for (guint i = 0; i < self->config.protocol->n_parameters && self->is_timed; i++)
    if (!self->config.protocol->parameters[i].is_number)
      longest = MAX (longest, (guint) self->config.parameters[i].high);
  if (self->config.time_unit != 0)
    longest = MAX (longest, elector_script_count_longest_literal (&self->config));
  if ((search->properties >> ELECTOR_PROPERTY_AVAILABILITY & 1) != 0 && !search->eventually
      && elector_protocol_knows (self->config.protocol, ELECTOR_PROPERTY_TERM_VOTE))
    self->longest_wait = longest;
}

static void
note_vote (const ElectorSearch *search, ElectorModelNode *node, ElectorNodeId vote)
{
  ElectorBallot ballot = { node->vote_term, node->vote };

  if ((search->properties >> ELECTOR_PROPERTY_TERM_VOTE & 1) == 0 || node->earlier_vote != ELECTOR_NO_NODE)
    return;
  elector_ballot_cast (&ballot, node->term, vote);
  node->vote_term = ballot.term;
  node->vote = ballot.vote;
  node->earlier_vote = (guint8) ballot.earlier;
}

static void
note_leader (const ElectorSearch *search, ElectorModelNode *node)
{
  if (node->term > 0 && node->term <= ELECTOR_EXPLORER_MAX_TERM
      && (search->properties >> ELECTOR_PROPERTY_TERM_LEADER & 1) != 0)
    node->led |= G_GUINT64_CONSTANT (1) << node->term;
}

static guint32
note_record (ElectorRecord *record, gpointer data)
{
  ElectorModel *self = data;
  ElectorModelNode *node = &self->past[MAX (record->node, 1) - 1];

  if (elector_record_is_head (record))
    elector_safety_check (&self->start_safety);
  elector_safety_fold (&self->start_safety, record);
  if (record->kind == ELECTOR_RECORD_TERM)
    node->term = record->c;
  else if (record->kind == ELECTOR_RECORD_VOTE)
    note_vote (self->search, node, record->peer);
  else if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    note_leader (self->search, node);
  return 0;
}

/* Goes to the end of the run that the search begins with. */
static void
run_start (ElectorModel *self, ElectorScenario *start)
{
  if (start == NULL)
    return;
  self->past = g_new0 (ElectorModelNode, self->n_nodes);
  elector_safety_init (&self->start_safety, elector_scenario_get_config (start));
  elector_scenario_begin (start, &self->start, note_record, self);
  self->start.config.omits_reads = self->config.omits_reads; /* The run has the same events either way. */
  elector_world_run (&self->start, elector_scenario_get_until (start));
  elector_safety_check (&self->start_safety);
  self->committed = self->start_safety.logs.commits->len > 0;
}

/* Returns the size of an ElectorModelNode with its extra timers, a multiple of 8. */
static gsize
get_node_size (const ElectorProtocol *protocol)
{
  gsize n_extra = protocol->timers.length - MIN (protocol->timers.length, ELECTOR_MODEL_INLINE_TIMERS);

  if (n_extra == 0)
    return sizeof (ElectorModelNode);
  return sizeof (ElectorModelNode) + sizeof (ElectorModelExtraTimers) + (n_extra * sizeof (guint16) + 7) / 8 * 8;
}

/* Borrows search, which must pass elector_search_check(). */
void
elector_model_init (ElectorModel *self, const ElectorSearch *search)
{
  guint n = search->config.n_nodes;

  memset (self, 0, sizeof *self);
  g_mutex_init (&self->mutex);
  self->search = search;
  self->n_nodes = n;
  self->watches_leader = (search->properties >> ELECTOR_PROPERTY_STABILITY & 1) != 0;
  if (search->max_writes > 0 || elector_search_changes_links (search) || self->watches_leader
      || (search->properties & ELECTOR_PROPERTY_BIT (COMMIT_MAJORITY)) != 0)
    self->client_word = n + 1;
  self->first_message = n + 1 + (self->client_word > 0);
  self->n_words = self->first_message + search->max_pending;
  list_names (self);
  init_time (self);
  self->node_size = get_node_size (search->config.protocol);
  run_start (self, search->start);
  elector_model_logs_plan (self);
  self->state_size = elector_protocol_get_state_size (search->config.protocol, n);
  for (guint i = 0; i < n; i++)
    elector_numbering_init (&self->nodes[i], self->node_size + self->state_size - sizeof (ElectorRng), self->n_names);
  elector_numbering_init (&self->messages,
                          (sizeof (ElectorModelMessage) + self->logs.n_words * sizeof (guint32) + 7) / 8 * 8,
                          self->n_names);
  elector_model_init_client (self);
}

void
elector_model_clear (ElectorModel *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    elector_numbering_clear (&self->nodes[i]);
  elector_numbering_clear (&self->messages);
  elector_numbering_clear (&self->clients);
  if (self->past != NULL)
    elector_world_clear (&self->start);
  elector_safety_clear (&self->start_safety);
  g_free (self->past);
  g_free (self->names);
  g_free (self->seeds);
  g_mutex_clear (&self->mutex);
}

/* Returns the bytes that all numberings use, without the views. */
gsize
elector_model_get_memory (const ElectorModel *self)
{
  gsize memory = elector_numbering_get_memory (&self->messages) + elector_numbering_get_memory (&self->clients);

  for (guint i = 0; i < self->n_nodes; i++)
    memory += elector_numbering_get_memory (&self->nodes[i]);
  return memory;
}

void
elector_model_view_init (ElectorModelView *self, ElectorModel *model)
{
  memset (self, 0, sizeof *self);
  self->model = model;
  self->steps_capacity = N_STEPS_AT_FIRST;
  self->steps = g_new0 (ElectorModelStep, self->steps_capacity);
  self->sent = g_array_new (FALSE, FALSE, sizeof (guint16));
  self->events = g_array_new (FALSE, FALSE, sizeof (guint16));
  self->scratch = g_malloc0 (model->nodes[0].size + sizeof (ElectorRng));
  elector_effects_init_for (&self->effects, &model->config);
}

void
elector_model_view_clear (ElectorModelView *self)
{
  g_free (self->steps);
  g_array_unref (self->sent);
  g_array_unref (self->events);
  g_free (self->scratch);
  elector_effects_clear (&self->effects);
}

/* --- A step of one node. The functions below are called with the mutex held. --- */

/* Scratch holds an ElectorModelNode, followed by the protocol's state. A numbering stores the state without the
 * generator at its beginning. */
static ElectorModelNode *
get_node (ElectorModelView *self)
{
  return (ElectorModelNode *) self->scratch;
}

static gpointer
get_state (ElectorModelView *self)
{
  return (guint8 *) self->scratch + self->model->node_size;
}

static void
unpack_node (ElectorModelView *self, guint node, guint number)
{
  const ElectorNumbering *numbering = &self->model->nodes[node];
  const guint8 *contents = elector_numbering_get (numbering, number);
  guint8 *scratch = (guint8 *) self->scratch;
  gsize node_size = self->model->node_size;

  memcpy (scratch, contents, node_size);
  memset (scratch + node_size, 0, sizeof (ElectorRng));
  memcpy (scratch + node_size + sizeof (ElectorRng), contents + node_size, numbering->size - node_size);
}

/* what: the scratch of a view. */
static guint64
pack_node (const ElectorModel *model, gconstpointer what, guint node, guint k, guint64 *contents)
{
  const ElectorNodeId *names = model->names[k].of;
  gsize size = model->nodes[node].size;
  guint64 copy[size / sizeof (guint64) + 1];
  guint8 *state = (guint8 *) copy + model->node_size;
  ElectorModelNode *packed = (ElectorModelNode *) copy;

  memcpy (copy, what, sizeof copy);
  packed->vote = names[packed->vote];
  packed->earlier_vote = (guint8) names[packed->earlier_vote];
  packed->leader = names[packed->leader];
  if (k > 0 && !packed->failed)
    model->config.protocol->rename (state, model->n_nodes, names);
  memcpy (contents, copy, model->node_size);
  memcpy ((guint8 *) contents + model->node_size, state + sizeof (ElectorRng), size - model->node_size);
  return names[node + 1];
}

/* A message, and the node that sends it. */
typedef struct
{
  const ElectorMessage *message;
  const ElectorModelNode *sender;
} Sent;

static guint64
pack_message (const ElectorModel *model, gconstpointer what, guint is_later, guint k, guint64 *contents)
{
  const ElectorNodeId *names = model->names[k].of;
  const ElectorMessage *message = ((const Sent *) what)->message;
  ElectorModelMessage *all = (ElectorModelMessage *) contents;
  ElectorMessage *packed = &all->message;

  /* Copies field by field, because the padding of a message is undefined. */
  memset (contents, 0, model->messages.size);
  packed->type = message->type;
  packed->flags = message->flags;
  packed->from = names[message->from];
  packed->to = names[message->to];
  memcpy (packed->values, message->values, sizeof packed->values);
  memcpy (packed->extra, message->extra, sizeof packed->extra);
  all->is_later = is_later;
  elector_model_logs_attach (model, ((const Sent *) what)->sender, all);
  return ELECTOR_MODEL_PLACE_MESSAGE;
}

/* Returns the number of a message that has just been sent; see elector_model_is_due(). */
static guint
number_message (ElectorModelView *self, const ElectorMessage *message)
{
  ElectorModel *model = self->model;
  Sent sent = { message, get_node (self) };
  guint number = elector_numbering_number (&model->messages, pack_message, model, &sent, FALSE);

  return model->is_timed ? elector_numbering_number (&model->messages, pack_message, model, &sent, TRUE) : number;
}

/* Tells the client about an event, if there is one. */
static void
note_event (ElectorModelView *self, guint event)
{
  guint16 number = (guint16) event;

  if (elector_search_follows_writes (self->model->search))
    g_array_append_val (self->events, number);
}

static void
note_role (ElectorModelView *self, ElectorModelNode *node, guint role)
{
  if ((role == ELECTOR_ROLE_LEADER) != (node->role == ELECTOR_ROLE_LEADER))
    note_event (self, role == ELECTOR_ROLE_LEADER ? ELECTOR_MODEL_EVENT_LEADS : ELECTOR_MODEL_EVENT_CEASES);
  if (role != ELECTOR_ROLE_LEADER)
    node->pending = node->healthy = 0;
  node->role = (guint8) role;
  self->model->elected |= role == ELECTOR_ROLE_LEADER;
  if (role == ELECTOR_ROLE_LEADER)
    note_leader (self->model->search, node);
}

static void
note_accepted (ElectorModelView *self, ElectorModelNode *node, guint position)
{
  note_event (self, ELECTOR_MODEL_EVENT_ACCEPTS + position);
  elector_model_logs_accept (self->model, node, position);
}

static void
note_commit (ElectorModelView *self, ElectorModelNode *node, guint32 position)
{
  if (position != 0)
    self->commit = elector_model_logs_commit (self->model, node, position);
  if (!elector_search_follows_writes (self->model->search))
    return;
  if (position == 0 && self->appended == 0)
    note_accepted (self, node, 0);
  else if (position == 0)
    {
      /* As in world-client.c, a leader may append a write and still accept it at once. Its commit must then not accept
       * it again. A list of messages shows the loss in a few steps, long before all states of a node are known. */
      elector_model_logs_accept (self->model, node, 0);
      position = self->appended;
    }
  for (; node->pending != 0; node->pending &= node->pending - 1)
    {
      guint oldest = (guint) __builtin_ctzll (node->pending) + 1;

      if (self->model->first_position + oldest > position)
        return;
      note_accepted (self, node, oldest);
    }
}

/* The client keeps the deferred writes, so a search without a client gives up on them. */
static void
note_deferral (ElectorModelView *self, ElectorModelNode *node)
{
  guint position = 0;

  if (self->appended != 0)
    {
      guint64 bit = elector_model_get_position (self->model, self->appended);

      position = (guint) __builtin_ctzll (bit) + 1;
      node->pending &= ~bit;
      elector_model_logs_accept (self->model, node, 0);
    }
  note_event (self, ELECTOR_MODEL_EVENT_DEFERS + position);
}

static void
note_log (ElectorModelView *self, ElectorModelNode *node, guint input, const ElectorRecord *effect)
{
  ElectorModel *model = self->model;

  elector_model_logs_apply (model, node, effect,
                            input < ELECTOR_MODEL_INPUT_TIMER ? elector_numbering_get (&model->messages, input) : NULL);
  if (effect->kind == ELECTOR_RECORD_LOG && input == ELECTOR_MODEL_INPUT_WRITE
      && elector_search_follows_writes (model->search))
    {
      self->appended = effect->a; /* the log is now this long */
      node->pending |= elector_model_get_position (model, self->appended);
    }
}

/* node is followed by its extra timers. */
static void
set_timer (ElectorModelNode *node, guint timer, gboolean runs, ElectorTime left)
{
  guint64 bit = G_GUINT64_CONSTANT (1) << timer;

  if (timer < ELECTOR_MODEL_INLINE_TIMERS)
    node->left[timer] = (guint16) left;
  else
    {
      ElectorModelExtraTimers *extra = (ElectorModelExtraTimers *) (node + 1);

      extra->timers = runs ? extra->timers | bit : extra->timers & ~bit;
      extra->left[timer - ELECTOR_MODEL_INLINE_TIMERS] = (guint16) left;
      bit = ELECTOR_MODEL_EXTRA_TIMER_RUNS;
      runs = extra->timers != 0;
    }
  node->timers = (guint8) (runs ? node->timers | bit : node->timers & ~bit);
}

/* The node sends a message, unless the link was cut in the run that the search begins with. */
static void
send (ElectorModelView *self, const ElectorModelStep *step, const ElectorMessage *message)
{
  guint16 number;

  if ((self->model->search->first_cut & elector_model_get_link (message->from - 1u, message->to - 1u)) != 0)
    return;
  number = (guint16) number_message (self, message);
  if (number != 0)
    g_array_append_val (self->sent, number);
  if (number == 0 || self->sent->len - step->sent > G_MAXUINT8)
    g_atomic_int_set (&self->model->too_many, TRUE);
}

/* Whether this step sends the same already. */
static gboolean
is_sent (ElectorModelView *self, const ElectorModelStep *step, const ElectorMessage *message)
{
  guint number = number_message (self, message);
  gboolean is = FALSE;

  for (guint i = step->sent; i < self->sent->len; i++)
    is |= g_array_index (self->sent, guint16, i) == number;
  return is;
}

static void
apply_effect (ElectorModelView *self, const ElectorModelStep *step, guint input, const ElectorRecord *effect)
{
  ElectorModelNode *node = get_node (self);
  ElectorMessage message;

  if (effect->kind == ELECTOR_RECORD_STEP)
    self->model->ran.words[effect->code / 64] |= G_GUINT64_CONSTANT (1) << effect->code % 64;
  else if (effect->kind == ELECTOR_RECORD_SEND)
    {
      message = elector_effect_get_message (effect);
      send (self, step, &message);
    }
  else if (effect->kind == ELECTOR_RECORD_SET_TIMER)
    set_timer (node, effect->detail, TRUE, self->model->is_timed ? effect->a : 0);
  else if (effect->kind == ELECTOR_RECORD_STOP_TIMER)
    set_timer (node, effect->detail, FALSE, 0);
  else if (effect->kind == ELECTOR_RECORD_ROLE)
    note_role (self, node, effect->detail);
  else if (effect->kind == ELECTOR_RECORD_LEADER)
    node->leader = effect->peer;
  else if (effect->kind == ELECTOR_RECORD_TERM)
    node->term = effect->c;
  else if (effect->kind == ELECTOR_RECORD_VOTE)
    note_vote (self->model->search, node, effect->peer);
  else if (effect->kind == ELECTOR_RECORD_LOG || effect->kind == ELECTOR_RECORD_ENTRIES)
    note_log (self, node, input, effect);
  else if (effect->kind == ELECTOR_RECORD_ACCEPT && effect->detail == ELECTOR_WRITE_DEFER)
    note_deferral (self, node);
  else if (effect->kind == ELECTOR_RECORD_ACCEPT && effect->detail == ELECTOR_WRITE_ACCEPT_DEFERRED)
    note_event (self, ELECTOR_MODEL_EVENT_ACCEPTS_DEFERRED);
  else if (effect->kind == ELECTOR_RECORD_COMMIT)
    note_commit (self, node, effect->a);
}

/* Returns FALSE if the step leaves the bounds. */
static gboolean
apply_effects (ElectorModelView *self, guint node, guint input, ElectorModelStep *step)
{
  guint32 last_term = elector_search_get_last_term (self->model->search);

  for (guint i = 0; i < self->effects.length; i++)
    {
      if (self->effects.items[i].node - 1u >= self->model->n_nodes) /* as in the world, the sender may be left out */
        self->effects.items[i].node = (ElectorNodeId) (node + 1);
      apply_effect (self, step, input, &self->effects.items[i]);
      if (get_node (self)->term > last_term)
        return FALSE;
    }
  if (self->commit != 0)
    g_array_append_val (self->events, (guint16) { (guint16) (ELECTOR_MODEL_EVENT_COMMITS + self->commit) });
  step->n_sent = (guint8) (self->sent->len - step->sent);
  step->n_events = (guint8) self->events->len;
  g_array_append_vals (self->sent, self->events->data, self->events->len);
  return TRUE;
}

/* Lets units of time pass for a node. */
static void
pass_time (const ElectorModel *self, ElectorModelNode *node, guint units)
{
  for (guint64 timers = elector_model_node_get_timers (node); timers != 0; timers &= timers - 1)
    {
      guint timer = (guint) __builtin_ctzll (timers);

      set_timer (node, timer, TRUE, elector_model_node_get_left (node, timer) - units);
    }
  if (self->longest_wait > 0 && node->condition == ELECTOR_CONDITION_UP && node->role != ELECTOR_ROLE_LEADER)
    node->waited = (guint16) MIN (node->waited + units, self->longest_wait + 1);
}

static void
crash (ElectorModelView *self)
{
  ElectorModelNode *node = get_node (self);

  note_role (self, node, ELECTOR_ROLE_FOLLOWER);
  node->condition = ELECTOR_CONDITION_CRASHED;
  node->leader = ELECTOR_NO_NODE;
  node->timers = 0;
  node->waited = 0;
  memset (node->left, 0, sizeof node->left);
  memset (node + 1, 0, get_node_size (self->model->config.protocol) - sizeof *node);
  elector_protocol_forget (self->model->config.protocol, get_state (self), self->model->n_nodes);
}

/* Makes the node in scratch a failed one. The judge reports it, so a failure counts only where it is reachable. */
static void
fail (ElectorModelView *self)
{
  memset (self->scratch, 0, self->model->node_size + self->model->state_size);
  get_node (self)->failed = TRUE;
  get_node (self)->condition = ELECTOR_CONDITION_CRASHED;
  self->effects.length = 0;
  g_atomic_int_set (&self->model->has_failed, TRUE);
}

/* Makes the node in scratch what it was at the end of the run that the search begins with. It sends what was under way
 * from it then, once each. */
static void
begin (ElectorModelView *self, guint node, const ElectorModelStep *step)
{
  const ElectorModel *model = self->model;
  const ElectorWorld *world = &model->start;
  const ElectorWorldNode *its = &world->nodes[node];
  ElectorTime unit = MAX (elector_config_get_delay_bound (&model->search->config), 1);
  ElectorModelNode *contents = get_node (self);

  *contents = model->past[node];
  contents->leader = its->status.leader;
  contents->role = its->status.role;
  contents->condition = its->status.condition;
  contents->healthy = model->watches_leader && model->search->first_healthy == node + 1;
  elector_model_logs_begin (self->model, contents, node);
  self->model->elected |= contents->role == ELECTOR_ROLE_LEADER;
  memcpy (get_state (self), elector_world_get_state (world, (ElectorNodeId) (node + 1)), model->state_size);
  for (guint timer = 0; timer < model->config.protocol->timers.length; timer++)
    {
      ElectorTime left = CLAMP ((its->deadlines[timer] - world->time) / unit, 1, ELECTOR_EXPLORER_MAX_DURATION);

      if (its->deadlines[timer] != ELECTOR_NEVER)
        set_timer (contents, timer, TRUE, model->is_timed ? left : 0);
    }
  for (guint i = 0; i < world->n_flights; i++)
    {
      const ElectorMessage *message = &world->flights[i].message;
      gboolean is_request = elector_protocol_is_client_message (model->config.protocol, message->type);

      if (world->flights[i].order != 0 && !world->flights[i].doomed && message->from == node + 1 && !is_request
          && !is_sent (self, step, message))
        send (self, step, message);
    }
}

static ElectorInput
get_input (const ElectorModel *self, guint node, guint input)
{
  ElectorInput in = { .node = (ElectorNodeId) (node + 1), .config = &self->config };

  if (input == ELECTOR_MODEL_INPUT_BOOT)
    in.kind = ELECTOR_INPUT_BOOT;
  else if (input == ELECTOR_MODEL_INPUT_RECOVER)
    in.kind = ELECTOR_INPUT_RECOVER;
  else if (input == ELECTOR_MODEL_INPUT_WRITE)
    in.kind = ELECTOR_INPUT_WRITE;
  else if (input >= ELECTOR_MODEL_INPUT_TIMER)
    in.kind = ELECTOR_INPUT_TIMER;
  else
    in.kind = ELECTOR_INPUT_MESSAGE;
  if (in.kind == ELECTOR_INPUT_MESSAGE)
    in.message = *(const ElectorMessage *) elector_numbering_get (&self->messages, input);
  if (in.kind == ELECTOR_INPUT_TIMER)
    in.timer = input - ELECTOR_MODEL_INPUT_TIMER;
  return in;
}

/* Gives a node its given state. Returns whether it then boots. */
static gboolean
load (ElectorModelView *self, ElectorInput input)
{
  const ElectorGiven *given = input.config->given;
  const ElectorProtocol *protocol = input.config->protocol;

  input.kind = ELECTOR_INPUT_LOAD;
  if ((given->has_logs && protocol->loads_log) || (given->has_zxids && protocol->loads_zxid))
    protocol->step (get_state (self), &input, &self->effects);
  if (!given->nodes[input.node - 1].is_down)
    return TRUE;
  crash (self);
  return FALSE;
}

/* Runs the protocol's step(). */
static void
run (ElectorModelView *self, guint node, guint input)
{
  ElectorInput in = get_input (self->model, node, input);

  if (in.kind == ELECTOR_INPUT_TIMER)
    set_timer (get_node (self), in.timer, FALSE, 0);
  get_node (self)->condition = ELECTOR_CONDITION_UP;
  if (in.kind != ELECTOR_INPUT_BOOT || in.config->given == NULL || load (self, in))
    self->model->config.protocol->step (get_state (self), &in, &self->effects);
  if (self->effects.failure != NULL)
    fail (self);
}

/* Whether these are the effects of a silent tick of a timer, which leaves all other timers as they were. others: bit i
 * is set if timer i ran before. */
gboolean
elector_model_is_silent_tick (const ElectorEffects *effects, guint timer, guint64 others)
{
  guint64 timers = others & ~(G_GUINT64_CONSTANT (1) << timer);

  for (guint i = 0; i < effects->length; i++)
    {
      const ElectorRecord *effect = &effects->items[i];

      if (elector_effect_is_visible (effect))
        return FALSE;
      if (effect->kind == ELECTOR_RECORD_SET_TIMER)
        timers |= G_GUINT64_CONSTANT (1) << effect->detail;
      else if (effect->kind == ELECTOR_RECORD_STOP_TIMER)
        timers &= ~(G_GUINT64_CONSTANT (1) << effect->detail);
    }
  return timers == (others | G_GUINT64_CONSTANT (1) << timer);
}

/* The state of a stateful program is a history, which never repeats. Those with equal fingerprints become one. */
static void
merge_state (ElectorModelView *self)
{
  if (elector_protocol_is_stateful (self->model->config.protocol))
    elector_script_merge_state (self->model->config.protocol->script, get_state (self));
}

/* Fires a timer until a tick is not silent, or changes nothing. The effects of the last tick are left to apply. States
 * are not merged in between, because a fingerprint may leave out the count of ticks. */
static void
run_ticks (ElectorModelView *self, guint node, guint input, const ElectorModelStep *step)
{
  gsize size = self->model->state_size - sizeof (ElectorRng);
  const guint8 *state = (const guint8 *) get_state (self) + sizeof (ElectorRng);
  guint8 before[size + 1];

  for (;; self->n_silent_ticks++)
    {
      memcpy (before, state, size);
      run (self, node, input);
      if (!elector_model_is_silent_tick (&self->effects, input - ELECTOR_MODEL_INPUT_TIMER,
                                         elector_model_node_get_timers (get_node (self))))
        break;
      if (memcmp (before, state, size) == 0)
        {
          self->n_silent_ticks -= self->n_silent_ticks > 0; /* This tick was needless. */
          break;
        }
      if (self->n_silent_ticks + 1 == ELECTOR_MAX_SILENT_TICKS)
        break;
      for (guint i = 0; i < self->effects.length; i++)
        apply_effect (self, step, input, &self->effects.items[i]);
      self->effects.length = 0;
    }
  if (self->n_silent_ticks > 0)
    g_atomic_int_set (&self->model->merged_ticks, TRUE);
}

/* Whether a step ends the wait for a leader: the node heard its leader, voted, stood or leads. In Raft nothing else may
 * prolong a follower's wait (Ongaro and Ousterhout 2014, figure 2). */
static gboolean
ends_wait (ElectorModelView *self, guint node, guint input)
{
  ElectorInput in = get_input (self->model, node, input);
  const ElectorModelNode *after = get_node (self);
  gboolean ends = after->role == ELECTOR_ROLE_LEADER
                  || (in.kind == ELECTOR_INPUT_TIMER && after->role != ELECTOR_ROLE_FOLLOWER)
                  || (in.kind == ELECTOR_INPUT_MESSAGE && in.message.from == after->leader);

  for (guint i = 0; i < self->effects.length; i++)
    ends |= self->effects.items[i].kind == ELECTOR_RECORD_VOTE && self->effects.items[i].peer != ELECTOR_NO_NODE;
  return ends;
}

/* Computes what an input does to the node in scratch. The messages that it sends begin at sent. */
static void
work_out (ElectorModelView *self, guint node, guint input, guint32 sent, ElectorModelStep *step)
{
  gboolean steps = FALSE;

  step->sent = sent;
  self->effects.length = 0;
  g_clear_pointer (&self->effects.failure, g_free);
  g_array_set_size (self->events, 0);
  self->commit = self->appended = 0;
  self->n_silent_ticks = 0;
  if (input == ELECTOR_MODEL_INPUT_LOSE_TOUCH || input == ELECTOR_MODEL_INPUT_ACKNOWLEDGED)
    get_node (self)->healthy = input == ELECTOR_MODEL_INPUT_ACKNOWLEDGED;
  else if (input >= ELECTOR_MODEL_INPUT_WAIT)
    pass_time (self->model, get_node (self), input - ELECTOR_MODEL_INPUT_WAIT);
  else if (input == ELECTOR_MODEL_INPUT_CRASH)
    crash (self);
  else if (input == ELECTOR_MODEL_INPUT_BOOT && self->model->start.error != NULL)
    fail (self);
  else if (input == ELECTOR_MODEL_INPUT_BOOT && self->model->past != NULL)
    begin (self, node, step);
  else if (input == ELECTOR_MODEL_INPUT_WRITE && !self->model->config.protocol->has_log)
    note_event (self, ELECTOR_MODEL_EVENT_ACCEPTS);
  else
    {
      if (self->model->search->merges_ticks && input >= ELECTOR_MODEL_INPUT_TIMER && input < ELECTOR_MODEL_INPUT_CRASH)
        run_ticks (self, node, input, step);
      else
        run (self, node, input);
      steps = TRUE;
    }
  if (!apply_effects (self, node, input, step))
    {
      g_array_set_size (self->sent, step->sent);
      return;
    }
  if (steps && ends_wait (self, node, input))
    get_node (self)->waited = 0;
  merge_state (self);
  step->next = (guint16) elector_numbering_number (&self->model->nodes[node], pack_node, self->model, self->scratch,
                                                   node);
  if (step->next == 0)
    g_atomic_int_set (&self->model->too_many, TRUE);
}

/* --- Looking steps up --- */

static ElectorModelStep *
find_slot (ElectorModelView *self, guint64 key)
{
  guint slot = elector_model_get_slot (self, key);

  while (self->steps[slot].key != key && self->steps[slot].key != 0)
    slot = (slot + 1) & (self->steps_capacity - 1);
  return &self->steps[slot];
}

static void
grow_steps (ElectorModelView *self)
{
  ElectorModelStep *old = self->steps;
  guint n = self->steps_capacity;

  self->steps_capacity *= 2;
  self->steps = g_new0 (ElectorModelStep, self->steps_capacity);
  for (guint i = 0; i < n; i++)
    if (old[i].key != 0)
      *find_slot (self, old[i].key) = old[i];
  g_free (old);
}

/* Works a step out, and does not remember it; see elector_model_get_step(). */
void
elector_model_work_step_out (ElectorModelView *self, guint node, guint number, guint input, guint draw,
                             ElectorModelStep *step)
{
  memset (step, 0, sizeof *step);
  g_mutex_lock (&self->model->mutex);
  unpack_node (self, node, number);
  ((ElectorRng *) get_state (self))->state = self->model->seeds[draw];
  work_out (self, node, input, self->sent->len, step);
  g_mutex_unlock (&self->model->mutex);
}

/* Returns the error with which a step fails for some draw, or NULL. */
GError *
elector_model_find_error (ElectorModelView *self, guint node, guint number, guint input)
{
  if (self->model->start.error != NULL)
    return g_error_copy (self->model->start.error);
  for (guint draw = 0; draw < self->model->n_draws; draw++)
    {
      ElectorModelStep step;

      elector_model_work_step_out (self, node, number, input, draw, &step);
      if (self->effects.failure != NULL)
        return elector_effects_take_error (&self->effects, &self->model->config, (ElectorNodeId) (node + 1));
    }
  return NULL;
}

/* See elector_model_get_step(). */
const ElectorModelStep *
elector_model_look_step_up (ElectorModelView *self, guint node, guint number, guint input, guint draw)
{
  guint64 key = elector_model_get_key (node, number, input, draw);
  ElectorModelStep *step = find_slot (self, key);

  if (step->key == key)
    return step;
  if (2 * ++self->n_steps > self->steps_capacity)
    {
      grow_steps (self);
      step = find_slot (self, key);
    }
  elector_model_work_step_out (self, node, number, input, draw, step);
  step->key = key;
  return step;
}
