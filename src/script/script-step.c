/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The step() of every script. It looks the step up in a cache, and asks the program only if the step is new. */

#include "script/canonical.h"
#include "script/script-private.h"
#include "script/wire.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* In bytes. A full cache is emptied. Texts cannot be dropped, because worlds and traces refer to them. */
#define CACHE_SIZE_MAX ((gsize) 128 << 20)
#define TEXTS_SIZE_MAX ((gsize) 256 << 20)

/* elector_script_trim() does nothing below these sizes. */
#define TEXTS_SIZE_TRIMMED ((gsize) 64 << 20)
#define N_HISTORIES_TRIMMED 500000

/* A seed has 53 bits, so that it is exact in any JSON library. */
#define SEED_SHIFT 11

G_STATIC_ASSERT (sizeof (ElectorScriptKey) == 24 * sizeof (guint32));

static guint
hash_key (gconstpointer key)
{
  const guint32 *words = key;
  guint64 hash = 0;

  for (gsize i = 0; i < sizeof (ElectorScriptKey) / sizeof *words; i++)
    hash = (hash + words[i]) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);
  return (guint) (hash >> 32);
}

static gboolean
equal_keys (gconstpointer a, gconstpointer b)
{
  return memcmp (a, b, sizeof (ElectorScriptKey)) == 0;
}

void
elector_script_init_cache (ElectorScript *self)
{
  self->transitions = g_hash_table_new_full (hash_key, equal_keys, elector_transition_free, NULL);
  self->setups = g_hash_table_new_full (g_bytes_hash, g_bytes_equal, (GDestroyNotify) g_bytes_unref, NULL);
  self->field_numbers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->cache_size_limit = CACHE_SIZE_MAX;
  self->hangs = g_hash_table_new_full (hash_key, equal_keys, g_free, NULL);
}

void
elector_script_clear_cache (ElectorScript *self)
{
  g_hash_table_remove_all (self->transitions);
  g_hash_table_remove_all (self->field_numbers);
  self->cache_size = 0;
  elector_connection_clear_cache (self->connection);
}

void
elector_script_make_room_in_cache (ElectorScript *self)
{
  if (self->cache_size > CACHE_SIZE_MAX / 2 && self->failure == NULL)
    elector_script_clear_cache (self);
}

void
elector_script_trim (ElectorScript *self)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  if (self->is_lent
      || (elector_text_table_get_size (self->texts) < TEXTS_SIZE_TRIMMED
          && elector_input_histories_count (self->histories) < N_HISTORIES_TRIMMED))
    return;
  elector_script_drop_stand_in (self);
  self->trial_texts_size = 0;
  elector_script_clear_cache (self);
  elector_text_table_clear (self->texts);
  elector_input_histories_free (self->histories);
  self->histories = elector_input_histories_new ();
}

/* Returns the parts of a configuration that the program sees. */
static GBytes *
pack_setup (const ElectorConfig *config)
{
  const guint64 head[] = { config->n_nodes, (guintptr) config->ids, (guint64) config->time_unit, config->rules,
                           (guint64) config->omits_reads };

  return g_byte_array_free_to_bytes (g_byte_array_append (
      g_byte_array_append (g_byte_array_new (), (const guint8 *) head, sizeof head),
      (const guint8 *) config->parameters, config->protocol->n_parameters * sizeof (ElectorRange)));
}

/* Returns a number for those parts. */
static guint32
get_setup (ElectorScript *self, const ElectorConfig *config)
{
  const ElectorConfig *last = &self->last_config;
  gsize size = self->protocol.n_parameters * sizeof (ElectorRange);
  g_autoptr (GBytes) bytes = NULL;

  if (config->n_nodes == last->n_nodes && config->ids == last->ids && config->time_unit == last->time_unit
      && config->rules == last->rules && config->omits_reads == last->omits_reads
      && memcmp (config->parameters, last->parameters, size) == 0)
    return self->last_setup;
  bytes = pack_setup (config);
  if (!g_hash_table_contains (self->setups, bytes))
    g_hash_table_insert (self->setups, g_bytes_ref (bytes), GUINT_TO_POINTER (g_hash_table_size (self->setups)));
  self->last_config = *config;
  self->last_setup = GPOINTER_TO_UINT (g_hash_table_lookup (self->setups, bytes));
  return self->last_setup;
}

/* The node's generator advances only if the step uses the seed. */
static guint64
peek_seed (const ElectorScriptState *state, const ElectorInput *input)
{
  ElectorRng rng = state->rng;
  gboolean is_same = elector_config_has_rule (input->config, ELECTOR_SCRIPT_RULE_SAME_SEED);

  return (is_same ? elector_canonical_mix (0, input->node) : elector_rng_next (&rng)) >> SEED_SHIFT;
}

static ElectorScriptKey
make_key (ElectorScript *self, const ElectorScriptState *state, const ElectorInput *input)
{
  ElectorScriptKey key = {
    .node = state->node,
    .setup = get_setup (self, input->config),
    .id = input->node,
    .kind = (guint16) input->kind,
  };

  if (input->kind == ELECTOR_INPUT_MESSAGE)
    {
      key.which = input->message.type;
      key.peer = input->message.from;
      key.fields = input->message.values[ELECTOR_FIELDS_VALUE];
    }
  else if (input->kind == ELECTOR_INPUT_TIMER)
    key.which = (guint16) input->timer;
  else if (input->kind == ELECTOR_INPUT_TRANSFER)
    key.peer = input->target;
  else if (input->kind == ELECTOR_INPUT_READ || input->kind == ELECTOR_INPUT_WRITE)
    key.fields = input->operation;
  else if (input->kind == ELECTOR_INPUT_LOAD)
    key.fields = elector_script_encode_given (self, input->config, input->node);
  if (self->description.takes_seed && !self->description.is_stateful)
    key.seed = peek_seed (state, input) + 1;
  if (self->description.reads_clock)
    key.clock = (guint64) input->clock + 1;
  return key;
}

/* Returns the request for a step of a program that is not stateful. */
char *
elector_script_format_step (gconstpointer state, const ElectorInput *input)
{
  ElectorScript *self = input->config->protocol->script;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);
  ElectorScriptKey key = make_key (self, state, input);

  return elector_script_format_request (self, input->config, &key);
}

static char *
describe_error (const char *text, guint line)
{
  return line > 0 ? g_strdup_printf (_ ("line %u: %s"), line, text) : g_strdup (text);
}

/* Runs and trials share the table of texts, but each may add as much as if it were alone. */
static gboolean
has_room_for_texts (ElectorScript *self)
{
  gsize of_trials = (gsize) g_atomic_pointer_get (&(self->origin != NULL ? self->origin : self)->trial_texts_size);

  return (self->origin != NULL ? of_trials : elector_text_table_get_size (self->texts) - of_trials) <= TEXTS_SIZE_MAX;
}

static ElectorTransition *
make_transition (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key,
                 const ElectorReply *reply, GError **error)
{
  gsize size = self->origin != NULL ? elector_text_table_get_size (self->texts) : 0;
  ElectorTransition *transition = elector_transition_new (self, config, key, reply, error);

  if (self->origin != NULL)
    g_atomic_pointer_add (&self->origin->trial_texts_size, (gssize) (elector_text_table_get_size (self->texts) - size));
  return transition;
}

/* Returns 0 if the reply lacks the member. */
static guint32
get_line_of_use (const ElectorReply *reply, const char *member)
{
  json_t *line = elector_wire_get (reply->root, member);

  return line != NULL ? (guint32) CLAMP (json_integer_value (line), 1, ELECTOR_SCRIPT_LINES_MAX) : 0;
}

/* A leader's new entry has the leader's term. If it seems to have another, Elector reads the wrong part of the entries,
 * as it does with (index, term). */
static gboolean
appends_other_term (const ElectorScriptKey *key, const ElectorScriptNode *next)
{
  return key->kind == ELECTOR_INPUT_WRITE && key->node.role == ELECTOR_ROLE_LEADER
         && next->log_length > key->node.log_length && next->term > 0 && next->log_term != next->term;
}

/* The Python host reports every log whose entries it can read, even an empty one. A node that takes a write or commits
 * one without such a report has a log of another form. */
static gboolean
omits_log (const ElectorScript *self, const ElectorScriptKey *key, const ElectorReply *reply)
{
  const guint32 log = 1U << ELECTOR_FIELD_LOG_LENGTH;
  gboolean uses_log = key->kind == ELECTOR_INPUT_WRITE || reply->commit > 0;
  gboolean is_reported = (reply->fields & log) != 0 || reply->error.text != NULL;

  return self->source != NULL && (self->protocol.fields & log) != 0 && reply->term > 0 && uses_log && !is_reported;
}

static ElectorTransition *
ask (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key, GError **error)
{
  gboolean is_stateful = self->description.is_stateful;
  g_autofree char *request = is_stateful ? NULL : elector_script_format_request (self, config, key);
  guint64 history = 0;
  g_autoptr (ElectorReply) reply = NULL;
  g_autofree char *line = NULL;
  ElectorTransition *transition = NULL;

  if (!has_room_for_texts (self))
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR,
                   self->origin != NULL ? ELECTOR_SCRIPT_ERROR_UNAVAILABLE : ELECTOR_SCRIPT_ERROR_LIMIT,
                   _ ("the states and messages of the program take more than %u MiB. Does a list or a counter grow "
                      "without end?"),
                   (guint) (TEXTS_SIZE_MAX >> 20));
      return NULL;
    }
  reply = is_stateful ? elector_script_ask_stateful (self, config, key, &history, error)
                      : elector_connection_ask (self->connection, request, error);
  if (reply == NULL)
    return NULL;
  if (reply->error.is_impure)
    {
      g_autofree char *text = describe_error (reply->error.text, reply->error.line);

      g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_IMPURE, text);
      return NULL;
    }
  g_atomic_int_or (&self->seen_fields, reply->fields);
  transition = make_transition (self, config, key, reply, error);
  if (transition == NULL)
    return NULL;
  if (appends_other_term (key, &transition->next))
    g_atomic_int_set (&self->has_hidden_entry_terms, TRUE);
  if (omits_log (self, key, reply))
    g_atomic_int_set (&self->has_hidden_log, TRUE);
  transition->seed_line = key->seed != 0 ? get_line_of_use (reply, "seed_used") : 0;
  transition->clock_line = key->clock != 0 ? get_line_of_use (reply, "clock_used") : 0;
  self->traits.uses_seed |= transition->seed_line != 0;
  if (transition->error.kind != ELECTOR_RECORD_ERROR)
    elector_script_node_set_history (&transition->next, history);
  if (self->command == NULL || self->origin != NULL || elector_config_has_rule (config, ELECTOR_SCRIPT_RULE_MODEL))
    return transition;
  if (is_stateful)
    request = elector_script_format_history (history);
  line = g_strdup (reply->text);
  transition->exchange = g_strconcat (request, "\n", g_strchomp (line), "\n", NULL);
  return transition;
}

/* Returns a key that has the seed and the clock only if uses, which may be NULL, needs them. */
static ElectorScriptKey
reduce_key (const ElectorScriptKey *key, const ElectorTransition *uses)
{
  ElectorScriptKey reduced = *key;

  reduced.seed = uses != NULL && uses->seed_line != 0 ? key->seed : 0;
  reduced.clock = uses != NULL && uses->clock_line != 0 ? key->clock : 0;
  return reduced;
}

static void
add_to_cache (ElectorScript *self, ElectorTransition *transition)
{
  self->cache_size += sizeof *transition + transition->n_effects * sizeof (ElectorRecord);
  self->cache_size += transition->exchange != NULL ? strlen (transition->exchange) : 0;
  g_hash_table_add (self->transitions, transition);
}

static void
remember (ElectorScript *self, ElectorTransition *transition)
{
  ElectorScriptKey general = reduce_key (&transition->key, NULL);
  ElectorTransition *uses = NULL;

  if (self->cache_size > self->cache_size_limit)
    elector_script_clear_cache (self);
  if (transition->seed_line != 0 || transition->clock_line != 0)
    {
      uses = g_hash_table_lookup (self->transitions, &general);
      if (uses == NULL)
        {
          uses = g_new0 (ElectorTransition, 1);
          uses->key = general;
          add_to_cache (self, uses);
        }
      uses->seed_line = MAX (uses->seed_line, transition->seed_line);
      uses->clock_line = MAX (uses->clock_line, transition->clock_line);
    }
  transition->key = reduce_key (&transition->key, uses);
  add_to_cache (self, transition);
}

static ElectorTransition *
look_up (ElectorScript *self, const ElectorScriptKey *key)
{
  ElectorScriptKey reduced = reduce_key (key, NULL);
  ElectorTransition *transition = g_hash_table_lookup (self->transitions, &reduced);

  if (transition == NULL || (transition->seed_line == 0 && transition->clock_line == 0))
    return transition;
  reduced = reduce_key (key, transition);
  return g_hash_table_lookup (self->transitions, &reduced);
}

/* Returns a copy of the step for a stand-in if a run has asked it, and otherwise NULL. */
static ElectorTransition *
copy_from_origin (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key)
{
  g_autoptr (GBytes) bytes = pack_setup (config);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->origin->mutex);
  ElectorScriptKey own = *key;
  ElectorTransition *transition = NULL;
  gpointer setup = NULL;

  if (!g_hash_table_lookup_extended (self->origin->setups, bytes, NULL, &setup))
    return NULL;
  own.setup = GPOINTER_TO_UINT (setup);
  transition = look_up (self->origin, &own);
  if (transition == NULL || !elector_script_has_names_of_origin (self))
    return NULL;
  transition = g_memdup2 (transition, sizeof *transition + transition->n_effects * sizeof (ElectorRecord));
  transition->key = *key;
  transition->exchange = NULL;
  self->traits.uses_seed |= self->origin->traits.uses_seed;
  return transition;
}

/* Every outlook sends writes, in ever new states, so one that has hung stands for all. */
static ElectorTransition *
ask_for_trial (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key, GError **error)
{
  ElectorScriptKey hang =
      key->kind == ELECTOR_INPUT_WRITE ? (ElectorScriptKey) { .kind = key->kind } : reduce_key (key, NULL);
  ElectorTransition *transition = NULL;

  if (g_hash_table_contains (self->hangs, &hang))
    {
      g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT, "the step has hung before");
      return NULL;
    }
  self->n_requests++;
  transition = ask (self, config, key, error);
  if (g_error_matches (*error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT))
    g_hash_table_add (self->hangs, g_memdup2 (&hang, sizeof hang));
  return transition;
}

/* Returns NULL if the step fails. After one failure the program is not asked again, so that it hangs only once. */
static ElectorTransition *
find_transition (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key)
{
  ElectorTransition *transition = look_up (self, key);

  if (self->is_transcript)
    g_clear_error (&self->failure);
  if (transition != NULL)
    return transition;
  if (self->origin != NULL)
    transition = copy_from_origin (self, config, key);
  if (transition == NULL && self->failure == NULL)
    transition = (self->origin != NULL ? ask_for_trial : ask) (self, config, key, &self->failure);
  if (transition != NULL)
    remember (self, transition);
  return transition;
}

guint
elector_script_count_requests (ElectorScript *stand_in)
{
  return stand_in->n_requests;
}

/* Draws the duration of a timer. A lockstep search counts in rounds, and tries a known number of draws. */
static void
draw_duration (const ElectorConfig *config, ElectorRng *rng, ElectorRecord *effect, ElectorEffects *effects)
{
  ElectorRange range = { effect->a, effect->b };
  ElectorDraw draw = (ElectorDraw) (effect->c >> ELECTOR_SCRIPT_DRAW_SHIFT);
  guint32 factor = effect->c & ((1U << ELECTOR_SCRIPT_DRAW_SHIFT) - 1);
  ElectorTime duration = 0;
  ElectorRng before;

  if (draw == ELECTOR_DRAW_NEW && range.high > range.low)
    elector_rng_next (rng);
  before = *rng;
  if (config->time_unit != 0)
    {
      range = elector_script_count_rounds (config, range);
      if (range.high * factor > ELECTOR_SCRIPT_ROUNDS_MAX)
        elector_effects_fail (effects, _ ("a lockstep search cannot follow a timer of more than %d rounds"),
                              ELECTOR_SCRIPT_ROUNDS_MAX);
      else if (range.high > range.low && elector_script_count_draws (config) % (range.high - range.low + 1) != 0)
        elector_effects_fail (effects, _ ("a lockstep search needs each random range of a timer as a constant"));
    }
  if (effect->peer > 1 && config->time_unit == 0)
    duration =
        range.low + (range.high - range.low) * (ElectorTime) elector_rng_below (rng, effect->peer) / (effect->peer - 1);
  else
    duration = elector_rng_range (rng, range);
  if (draw != ELECTOR_DRAW_ONCE)
    *rng = before;
  effect->a = (guint32) MIN (duration * factor, ELECTOR_MAX_DURATION);
  effect->b = effect->c = effect->peer = 0;
}

static void
apply (ElectorScript *self, const ElectorTransition *transition, ElectorScriptState *state, const ElectorConfig *config,
       ElectorEffects *effects)
{
  effects->seed_line = transition->seed_line;
  effects->clock_line = transition->clock_line;
  if (transition->seed_line != 0)
    elector_rng_next (&state->rng);
  for (guint i = 0; i < transition->n_effects; i++)
    {
      ElectorRecord *effect = elector_effects_add (effects, ELECTOR_RECORD_STEP, 0);

      *effect = transition->effects[i];
      if (effect->kind == ELECTOR_RECORD_STEP && transition->clock_line != 0)
        effect->detail |= ELECTOR_STEP_READS_CLOCK;
      if (effect->kind == ELECTOR_RECORD_SET_TIMER)
        draw_duration (config, &state->rng, effect, effects);
    }
  state->node = transition->next;
  if (transition->error.kind == ELECTOR_RECORD_ERROR)
    {
      g_autofree char *text =
          describe_error (elector_text_table_get (self->texts, transition->error.a), transition->error.b);

      elector_effects_fail (effects, "%s", text);
      effects->node_error = transition->error;
    }
}

void
elector_script_step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorScript *self = input->config->protocol->script;
  ElectorTransition *transition = NULL;
  ElectorScriptKey key;

  if (!elector_script_handles (self, input->kind))
    return;
  g_mutex_lock (&self->mutex);
  if (self->description.is_stateful)
    elector_script_prepare_seed (state, input->config);
  key = make_key (self, state, input);
  transition = find_transition (self, input->config, &key);
  if (transition == NULL)
    {
      effects->node_error.kind = 0;
      elector_effects_fail (effects, "%s", self->failure->message);
    }
  else
    {
      transition->is_used = TRUE;
      apply (self, transition, state, input->config, effects);
    }
  g_mutex_unlock (&self->mutex);
}
