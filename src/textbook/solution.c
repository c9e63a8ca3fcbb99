/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/solution.h"

#include "base/error.h"
#include "base/units.h"
#include "core/node-ids.h"
#include "core/status.h"
#include "textbook/algorithms.h"
#include "textbook/phases.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The model has no clock for messages, but its records need times. A round takes ROUND_TIME, and its messages arrive
 * one after the other during the last ARRIVAL_TIME of it. */
#define ROUND_TIME (50 * ELECTOR_MSEC)
#define ARRIVAL_TIME (20 * ELECTOR_MSEC)

/* Random timeouts are drawn from a fixed seed, so that an exercise has one answer. */
#define SEED 1

/* In message delays. */
#define ROUND_TRIP 2

typedef struct
{
  ElectorMessage message;
  guint32 sent; /* the index of its SEND record */
  ElectorElapsed arrival;
} Flight;

typedef struct
{
  guint32 set;          /* the index of its SET_TIMER record; 0 if it is not running */
  ElectorTime deadline; /* on the timer clock */
  ElectorElapsed expiry;
} Timer;

/* Nodes are those of the solution's run_config. */
typedef struct
{
  ElectorSolution *solution;
  const ElectorConfig *config;
  ElectorNodeId exercise_nodes[ELECTOR_EXERCISE_MAX_NODES + 1];
  ElectorStatus statuses[ELECTOR_EXERCISE_MAX_NODES + 1];
  guint8 *states;
  gsize state_size;
  ElectorEffects effects;
  gboolean skips_crashing;
  int reply_timer;  /* or -1 */
  guint n_withheld; /* messages that initiators did not send, because they know of the crash */

  GArray *flights; /* of Flight: every message so far; the index is its slot */
  guint n_arrived;
  Timer *timers;           /* ELECTOR_MAX_TIMERS for each node */
  ElectorTime timer_clock; /* It advances only when a timer fires. */
  ElectorTime time;        /* of the records */

  ElectorElapsed now; /* of the present step */
  ElectorElapsed leader_since[ELECTOR_EXERCISE_MAX_NODES + 1];

  ElectorRound round; /* the one whose messages are being sent */
  guint n_rounds;     /* including those with only routine messages */
  guint n_timeouts;
} Model;

static void
model_clear (Model *self)
{
  g_free (self->states);
  g_free (self->timers);
  g_clear_pointer (&self->flights, g_array_unref);
  elector_effects_clear (&self->effects);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Model, model_clear)

static guint32
emit (Model *self, ElectorRecord record)
{
  record.time = self->time;
  if (record.node != ELECTOR_NO_NODE)
    elector_status_fold (&self->statuses[record.node], &record);
  if (record.kind == ELECTOR_RECORD_ROLE && record.detail == ELECTOR_ROLE_LEADER)
    self->leader_since[record.node] = self->now;
  g_array_append_val (self->solution->records, record);
  return self->solution->records->len - 1;
}

static ElectorRecord *
get_record (Model *self, guint32 index)
{
  return &g_array_index (self->solution->records, ElectorRecord, index);
}

static ElectorElapsed
get_later (ElectorElapsed one, ElectorElapsed other)
{
  return (one.n_timeouts != other.n_timeouts ? one.n_timeouts > other.n_timeouts : one.n_delays > other.n_delays)
             ? one
             : other;
}

/* --- Effects --- */

static gboolean
is_routine_message (const ElectorProtocol *protocol, guint type)
{
  return (protocol->quiet_messages >> type & 1) != 0;
}

static const char *
format_content (Model *self, const ElectorMessage *message)
{
  const ElectorProtocol *protocol = self->config->protocol;
  char buffer[256] = "";
  const char *text = buffer;

  if (protocol->get_text != NULL)
    text = protocol->get_text (protocol, message->values[ELECTOR_FIELDS_VALUE]);
  else
    for (guint i = 0; i < ELECTOR_MAX_VALUES; i++)
      {
        const ElectorValue *value = elector_protocol_get_content (protocol, message->type, i);
        guint32 number = message->values[i];
        gsize length = strlen (buffer);

        if (value != NULL && number != 0)
          g_snprintf (buffer + length, sizeof buffer - length, "%s%s %u", length > 0 ? ", " : "", value->id,
                      value->kind == ELECTOR_VALUE_NODE ? elector_config_get_id (self->config, number) : number);
      }
  return text != NULL && *text != '\0' ? g_string_chunk_insert_const (self->solution->contents, text) : NULL;
}

static gboolean
rewrite_zxid_cb (const GMatchInfo *match, GString *result, gpointer exercise)
{
  const char *text = g_match_info_get_string (match);
  g_autofree char *zxid = NULL;
  int starts[2];
  int ends[2];

  for (int group = 0; group < 2; group++)
    g_match_info_fetch_pos (match, group, &starts[group], &ends[group]);
  zxid = elector_exercise_format_zxid (exercise, g_ascii_strtoull (text + starts[1], NULL, 10));
  g_string_append_printf (result, "%.*s%s%.*s", starts[1] - starts[0], text + starts[0], zxid, ends[0] - ends[1],
                          text + ends[1]);
  return FALSE;
}

static const char *
apply_notation (ElectorSolution *solution, const char *content)
{
  const ElectorTextbookAlgorithm *algorithm = elector_textbook_algorithm_find (solution->exercise.config.protocol);
  g_autofree char *text = elector_exercise_name_ids (&solution->exercise, content, algorithm->node_pattern);

  if (algorithm->vote_pattern != NULL && solution->exercise.zxid_notation != ELECTOR_ZXID_DECIMAL)
    {
      g_autoptr (GRegex) vote = g_regex_new (algorithm->vote_pattern, 0, 0, NULL);
      g_autofree char *named = text;

      text = g_regex_replace_eval (vote, named, -1, 0, 0, rewrite_zxid_cb, &solution->exercise, NULL);
    }
  return g_string_chunk_insert_const (solution->contents, text);
}

static void
count_message (Model *self, const ElectorMessage *message)
{
  ElectorSolution *solution = self->solution;
  ElectorSolutionMessage counted = { .round = solution->rounds->len + 1,
                                     .type = message->type,
                                     .from = self->exercise_nodes[message->from],
                                     .to = self->exercise_nodes[message->to],
                                     .content = format_content (self, message) };

  if (counted.content != NULL)
    counted.text = apply_notation (solution, counted.content);
  g_array_append_val (solution->messages, counted);
  solution->tallies[counted.from].counts[counted.type]++;
  solution->tallies[counted.from].n_sent++;
  if (solution->counts[message->type]++ == 0)
    solution->types[solution->n_types++] = message->type;
  self->round.n_messages++;
}

/* Returns the first node on the ring, from the receiver on, that will be able to forward a message that is sent now. */
static ElectorNodeId
skip_crashing (Model *self, const ElectorMessage *message)
{
  guint n = self->config->n_nodes;
  guint position = elector_config_get_ring_position (self->config, message->to);
  guint step = (elector_config_get_ring_position (self->config, message->from) + 1) % n == position ? 1 : n - 1;

  for (guint i = 0; i < n; i++)
    {
      ElectorNodeId node = elector_config_get_ring_node (self->config, (position + i * step) % n);

      if (!elector_exercise_is_down (&self->solution->exercise, self->exercise_nodes[node],
                                     self->solution->rounds->len + 2))
        return node;
    }
  return message->to;
}

static gboolean
is_withheld (const Model *self, ElectorNodeId from, ElectorNodeId to)
{
  const ElectorExercise *exercise = &self->solution->exercise;

  return exercise->initiators[self->exercise_nodes[from]] && exercise->detected[self->exercise_nodes[to]];
}

/* Whether the effect at an index is a labeled line whose messages are all withheld. Its caption would say that they
 * are sent, so it is not recorded. */
static gboolean
sends_nothing (const Model *self, ElectorNodeId node, guint index)
{
  const ElectorRecord *items = self->effects.items;
  guint end = index + 1;

  for (; end < self->effects.length && items[end].kind == ELECTOR_RECORD_SEND; end++)
    if (!is_withheld (self, node, items[end].peer))
      return FALSE;
  return items[index].kind == ELECTOR_RECORD_STEP && end > index + 1;
}

/* The delay in the SEND record is filled in when the message arrives. */
static void
send_message (Model *self, const ElectorRecord *effect, guint32 cause)
{
  const ElectorProtocol *protocol = self->config->protocol;
  Flight flight = { .message = elector_effect_get_message (effect),
                    .arrival = { self->now.n_delays + 1, self->now.n_timeouts } };
  ElectorRecord record = *effect;

  if (is_withheld (self, record.node, record.peer))
    {
      self->n_withheld++;
      return;
    }
  if (self->skips_crashing)
    record.peer = flight.message.to = skip_crashing (self, &flight.message);
  record.a = self->flights->len;
  record.cause = cause;
  flight.sent = emit (self, record);
  g_array_append_val (self->flights, flight);
  if (is_routine_message (protocol, effect->detail))
    return;
  count_message (self, &flight.message);
  if (elector_protocol_get_content (protocol, effect->detail, 1) != NULL || protocol->get_text != NULL)
    {
      record.kind = ELECTOR_RECORD_CONTENT;
      record.code = 0;
      record.b = flight.message.values[1];
      record.c = flight.message.values[2];
      record.cause = flight.sent;
      emit (self, record);
    }
}

static Timer *
get_timer (Model *self, guint node, guint timer)
{
  return &self->timers[(node - 1) * ELECTOR_MAX_TIMERS + timer];
}

/* Stops a timer, and returns whether it was running. Because timers stand still, it may have lasted longer than its
 * SET_TIMER record says; the record is extended so that the timer still has the time left. */
static gboolean
end_timer (Model *self, Timer *timer, ElectorTime left)
{
  ElectorRecord *record = get_record (self, timer->set);

  if (timer->set == 0)
    return FALSE;
  record->a = (guint32) CLAMP (self->time + left - record->time, record->a, ELECTOR_MAX_DURATION);
  timer->set = 0;
  return TRUE;
}

/* Setting a routine timer only stops the earlier timer of that name. */
static void
change_timer (Model *self, ElectorRecord effect)
{
  Timer *timer = get_timer (self, effect.node, effect.detail);
  gboolean was_running = end_timer (self, timer, ROUND_TIME);
  gboolean is_routine =
      (self->config->protocol->routine_timers >> effect.detail & 1) != 0 || (effect.code & ELECTOR_RECORD_ROUTINE) != 0;
  ElectorElapsed expiry = self->now;

  if (effect.detail == self->reply_timer)
    expiry.n_delays += ROUND_TRIP;
  else
    expiry.n_timeouts++;
  if (effect.kind == ELECTOR_RECORD_SET_TIMER && !is_routine)
    *timer = (Timer) { .set = emit (self, effect), .deadline = self->timer_clock + effect.a, .expiry = expiry };
  else if (was_running)
    emit (self,
          (ElectorRecord) {
              .kind = ELECTOR_RECORD_STOP_TIMER, .detail = effect.detail, .node = effect.node, .cause = effect.cause });
}

static void
apply_effect (Model *self, ElectorRecord effect, guint32 cause)
{
  if (effect.kind != ELECTOR_RECORD_SEND) /* It keeps a value of its message there. */
    effect.cause = cause;
  if (effect.kind == ELECTOR_RECORD_VOTE)
    effect.c = self->statuses[effect.node].term;
  if (effect.kind == ELECTOR_RECORD_SEND)
    send_message (self, &effect, cause);
  else if (effect.kind == ELECTOR_RECORD_SET_TIMER || effect.kind == ELECTOR_RECORD_STOP_TIMER)
    change_timer (self, effect);
  else if (effect.kind != ELECTOR_RECORD_COMMIT || effect.a != 0)
    emit (self, effect);
}

static gboolean
give_input (Model *self, ElectorInput input, guint32 cause, GError **error)
{
  input.config = self->config;
  self->effects.length = 0;
  self->config->protocol->step (self->states + (input.node - 1) * self->state_size, &input, &self->effects);
  if (self->effects.failure != NULL)
    {
      g_propagate_error (error, elector_effects_take_error (&self->effects, self->config, input.node));
      return FALSE;
    }
  for (guint i = 0; i < self->effects.length; i++)
    {
      ElectorRecord effect = self->effects.items[i];

      effect.node = input.node;
      if (!sends_nothing (self, input.node, i))
        apply_effect (self, effect, cause);
    }
  if (self->flights->len > ELECTOR_SOLUTION_MAX_MESSAGES)
    {
      g_autofree char *limit = elector_format_count (ELECTOR_SOLUTION_MAX_MESSAGES);

      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             _ ("the election has not ended after %s messages, which is the limit"), limit);
    }
  return TRUE;
}

/* Records an event, and runs the step that follows from it. */
static gboolean
run_step (Model *self, ElectorRecord head, ElectorInput input, GError **error)
{
  input.node = head.node;
  return give_input (self, input, emit (self, head), error);
}

static gboolean
expire_timer (Model *self, Timer *timer, GError **error)
{
  ElectorRecord set = *get_record (self, timer->set);

  self->time = MAX (self->time, set.time + set.a);
  end_timer (self, timer, 0);
  return run_step (self, (ElectorRecord) { .kind = ELECTOR_RECORD_TIMER, .detail = set.detail, .node = set.node },
                   (ElectorInput) { .kind = ELECTOR_INPUT_TIMER, .timer = set.detail }, error);
}

/* --- Rounds --- */

/* An initiator that knows that all nodes it would ask have crashed does not wait for their replies. */
static gboolean
start_initiator (Model *self, ElectorNodeId node, GError **error)
{
  guint n_sent = self->flights->len;
  guint n_withheld = self->n_withheld;

  if (!run_step (self, (ElectorRecord) { .kind = ELECTOR_RECORD_CAMPAIGN, .node = node },
                 (ElectorInput) { .kind = ELECTOR_INPUT_CAMPAIGN }, error))
    return FALSE;
  if (self->reply_timer < 0 || self->flights->len > n_sent || self->n_withheld == n_withheld
      || get_timer (self, node, (guint) self->reply_timer)->set == 0)
    return TRUE;
  return expire_timer (self, get_timer (self, node, (guint) self->reply_timer), error);
}

static gboolean
start_initiators (Model *self, GError **error)
{
  const ElectorExercise *exercise = &self->solution->exercise;

  emit (self, (ElectorRecord) { .kind = ELECTOR_RECORD_START, .a = self->config->n_nodes });
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_config_has_given (self->config, ELECTOR_GIVEN_ZXIDS)
        && !give_input (self, (ElectorInput) { .kind = ELECTOR_INPUT_LOAD, .node = (ElectorNodeId) node }, 0, error))
      return FALSE;
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (exercise->crashed[self->exercise_nodes[node]])
      emit (self, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = (ElectorNodeId) node });
  self->time = ROUND_TIME;
  for (guint position = 0; position < self->config->n_nodes; position++)
    {
      ElectorNodeId node = elector_config_get_ring_node (self->config, position);

      if (exercise->initiators[self->exercise_nodes[node]] && !start_initiator (self, node, error))
        return FALSE;
    }
  return TRUE;
}

static void
crash (Model *self, guint node)
{
  for (guint i = 0; i < self->config->protocol->timers.length; i++)
    end_timer (self, get_timer (self, node, i), ROUND_TIME);
  emit (self, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = (ElectorNodeId) node });
}

static void
close_round (Model *self)
{
  if (self->round.n_messages == 0)
    return;
  for (guint node = 1; node <= self->config->n_nodes; node++)
    self->round.roles[self->exercise_nodes[node]] = self->statuses[node].role;
  g_array_append_val (self->solution->rounds, self->round);
  self->round = (ElectorRound) { .first = self->solution->messages->len };
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (self->solution->exercise.crash_rounds[self->exercise_nodes[node]] == self->solution->rounds->len + 1)
      crash (self, node);
}

static gboolean
deliver (Model *self, guint slot, GError **error)
{
  Flight flight = g_array_index (self->flights, Flight, slot);
  ElectorRecord *sent = get_record (self, flight.sent);
  ElectorRecord head = { .kind = ELECTOR_RECORD_DELIVER,
                         .detail = flight.message.type,
                         .node = flight.message.to,
                         .peer = flight.message.from,
                         .code = flight.message.flags,
                         .a = slot,
                         .c = flight.message.values[0],
                         .cause = flight.sent };

  sent->b = (guint32) (self->time - sent->time);
  if (!elector_status_is_up (&self->statuses[head.node]))
    {
      head.kind = ELECTOR_RECORD_DROP;
      head.code = ELECTOR_DROP_CRASHED;
      emit (self, head);
      return TRUE;
    }
  self->now = flight.arrival;
  if (!is_routine_message (self->config->protocol, flight.message.type))
    {
      self->solution->tallies[self->exercise_nodes[head.node]].n_received++;
      self->solution->elapsed = get_later (self->solution->elapsed, self->now);
    }
  return run_step (self, head, (ElectorInput) { .kind = ELECTOR_INPUT_MESSAGE, .message = flight.message }, error);
}

/* Delivers the messages that are in flight. Those that they cause make up the next round. */
static gboolean
run_round (Model *self, GCancellable *cancellable, GError **error)
{
  guint first = self->n_arrived;
  guint n = self->flights->len - first;
  ElectorTime arrivals = self->time + ROUND_TIME - ARRIVAL_TIME;

  if (++self->n_rounds > ELECTOR_SOLUTION_MAX_ROUNDS)
    {
      g_autofree char *limit = elector_format_count (ELECTOR_SOLUTION_MAX_ROUNDS);

      return elector_refuse (
          error, ELECTOR_ERROR_RANGE,
          self->skips_crashing
              ? _ ("the election has not ended after %s rounds: nodes keep sending %s; a message that only a crashed "
                   "node would take off the ring goes round forever")
              : _ ("the election has not ended after %s rounds, which is the limit: nodes keep sending %s"),
          limit, self->config->protocol->messages.ids[g_array_index (self->flights, Flight, first).message.type]);
    }
  close_round (self);
  self->n_arrived += n;
  for (guint i = 0; i < n; i++)
    {
      self->time = arrivals + ARRIVAL_TIME * (i + 1) / n;
      if (g_cancellable_set_error_if_cancelled (cancellable, error) || !deliver (self, first + i, error))
        return FALSE;
    }
  return TRUE;
}

/* Returns the timer with the earliest deadline, or NULL. Of equal ones, that which was set first is the earliest. */
static Timer *
find_earliest_timer (Model *self)
{
  Timer *earliest = NULL;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    for (guint i = 0; i < self->config->protocol->timers.length; i++)
      {
        Timer *timer = get_timer (self, node, i);

        if (timer->set != 0
            && (earliest == NULL || timer->deadline < earliest->deadline
                || (timer->deadline == earliest->deadline && timer->set < earliest->set)))
          earliest = timer;
      }
  return earliest;
}

static gboolean
fire_timer (Model *self, Timer *timer, GError **error)
{
  ElectorRecord set = *get_record (self, timer->set);
  guint n_messages = self->solution->messages->len;
  ElectorStatus before = self->statuses[set.node];
  guint n_records = self->solution->records->len;
  gboolean has_acted = FALSE;

  if (++self->n_timeouts > ELECTOR_SOLUTION_MAX_TIMEOUTS)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           self->config->protocol->script != NULL
                               ? _ ("the election does not end: the timer “%s” of node %s keeps firing; if it belongs "
                                    "to heartbeats or failure detection, set it with routine=True")
                               : _ ("the election does not end: the timer “%s” of node %s keeps firing"),
                           elector_protocol_get_timer_name (self->config->protocol, set.detail),
                           elector_config_name_node (self->config, set.node));
  self->timer_clock = timer->deadline;
  self->now = timer->expiry;
  if (!expire_timer (self, timer, error))
    return FALSE;
  has_acted = self->solution->messages->len > n_messages || self->statuses[set.node].role != before.role;
  self->round.timed_out[self->exercise_nodes[set.node]] |= has_acted;
  if (has_acted || self->statuses[set.node].leader != before.leader)
    {
      self->solution->elapsed = get_later (self->solution->elapsed, self->now);
      return TRUE;
    }

  /* A timer without a visible effect does not prolong the election. If it sets another, they count as one timeout. */
  for (guint i = 0; i < self->config->protocol->timers.length; i++)
    if (get_timer (self, set.node, i)->set >= n_records)
      get_timer (self, set.node, i)->expiry = self->now;
  return TRUE;
}

static gboolean
run (Model *self, GCancellable *cancellable, GError **error)
{
  gboolean ok = start_initiators (self, error);

  while (ok)
    {
      Timer *timer = NULL;

      if (self->n_arrived < self->flights->len)
        ok = run_round (self, cancellable, error);
      else if ((timer = find_earliest_timer (self)) != NULL)
        ok = fire_timer (self, timer, error);
      else
        break;
    }
  return ok;
}

/* --- The solution --- */

static void
model_init (Model *self, ElectorSolution *solution)
{
  const ElectorConfig *config = &solution->run_config;
  const char *reply_timer = elector_textbook_algorithm_find (config->protocol)->reply_timer;

  self->reply_timer = reply_timer != NULL ? elector_words_find (&config->protocol->timers, reply_timer) : -1;
  self->solution = solution;
  self->config = config;
  self->skips_crashing = elector_exercise_skips_late_crashes (&solution->exercise);
  self->state_size = elector_protocol_get_state_size (config->protocol, config->n_nodes);
  self->states = g_malloc0_n (config->n_nodes, self->state_size);
  self->timers = g_new0 (Timer, (gsize) config->n_nodes * ELECTOR_MAX_TIMERS);
  self->flights = g_array_new (FALSE, FALSE, sizeof (Flight));
  elector_effects_init_for (&self->effects, config);
  for (guint node = 1; node <= config->n_nodes; node++)
    {
      self->exercise_nodes[node] =
          elector_config_find_id (&solution->exercise.config, elector_config_get_id (config, node));
      elector_rng_seed ((ElectorRng *) (gpointer) (self->states + (node - 1) * self->state_size), SEED, node);
    }
}

/* A count of zero is part of the answer. A program behind a pipe need not declare its messages, so it has no such. */
static void
add_unused_types (ElectorSolution *self)
{
  const ElectorProtocol *protocol = self->run_config.protocol;
  guint64 spare = protocol->get_spare_messages != NULL ? protocol->get_spare_messages (&self->run_config) : 0;

  if (protocol->script != NULL && protocol->source == NULL)
    return;
  for (guint type = 0; type < protocol->messages.length; type++)
    if (self->counts[type] == 0 && !is_routine_message (protocol, type) && (spare >> type & 1) == 0)
      self->types[self->n_types++] = (guint8) type;
}

ElectorSolution *
elector_solution_new (const ElectorExercise *exercise, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorSolution) self = NULL;
  g_auto (Model) model = { 0 };

  if (!elector_exercise_validate (exercise, error))
    return NULL;
  self = g_atomic_rc_box_new0 (ElectorSolution);
  self->exercise = *exercise;
  self->messages = g_array_new (FALSE, FALSE, sizeof (ElectorSolutionMessage));
  self->rounds = g_array_new (FALSE, FALSE, sizeof (ElectorRound));
  self->records = g_array_new (FALSE, FALSE, sizeof (ElectorRecord));
  self->contents = g_string_chunk_new (256);
  self->run_config = elector_exercise_get_run_config (exercise);
  if (elector_exercise_has_logs (exercise))
    {
      self->candidates = elector_candidates_find (exercise, cancellable, error);
      return self->candidates != NULL ? g_steal_pointer (&self) : NULL;
    }
  model_init (&model, self);
  if (!run (&model, cancellable, error))
    return NULL;
  add_unused_types (self);
  for (guint node = 1; node <= self->run_config.n_nodes; node++)
    if (elector_status_leads (&model.statuses[node]))
      {
        self->leaders[self->n_leaders++] = model.exercise_nodes[node];
        self->elapsed_to_winner = model.leader_since[node];
      }
  self->phases = elector_phases_find (self);
  return g_steal_pointer (&self);
}

ElectorSolution *
elector_solution_ref (ElectorSolution *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
solution_clear (gpointer data)
{
  ElectorSolution *self = data;

  g_array_unref (self->messages);
  g_array_unref (self->rounds);
  g_array_unref (self->records);
  g_clear_pointer (&self->candidates, g_array_unref);
  g_clear_pointer (&self->phases, g_array_unref);
  g_string_chunk_free (self->contents);
}

void
elector_solution_unref (ElectorSolution *self)
{
  g_atomic_rc_box_release_full (self, solution_clear);
}
