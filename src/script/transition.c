/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns a program's reply into the effects of a step. */

#include "base/units.h"
#include "core/deciding-values.h"
#include "core/node-ids.h"
#include "script/log-report.h"
#include "script/responses.h"
#include "script/script-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* For each step. Longer texts are cut off. */
#define REMARKS_MAX 20
#define TEXT_LENGTH_MAX 500

typedef struct
{
  ElectorScript *script;
  const ElectorConfig *config;
  const ElectorScriptKey *key;
  const ElectorReply *reply;
  ElectorScriptNode next;
  ElectorEffects effects;
  guint n_lines; /* the lines of the reply that have been added */
  ElectorResponses responses;
} Builder;

/* Returns a number for a text that people read, shortened and on one line. */
static guint32
add_text (Builder *self, const char *text)
{
  g_autofree char *start = NULL;
  g_autofree char *line = NULL;

  if (text == NULL)
    return 0;
  start = g_utf8_substring (text, 0, MIN (g_utf8_strlen (text, -1), TEXT_LENGTH_MAX));
  line = g_strconcat (start, strlen (start) < strlen (text) ? "…" : "", NULL);
  return elector_text_table_add (self->script->texts, g_strdelimit (line, "\t\r\n", ' '));
}

/* Adds the lines that ran up to the first execution of a line. With 0, adds all that are left. */
static void
add_lines (Builder *self, guint32 line)
{
  const GArray *lines = self->reply->lines;
  guint end = line == 0 ? lines->len : 0;

  for (guint i = self->n_lines; i < lines->len && end == 0; i++)
    if (g_array_index (lines, guint32, i) == line)
      end = i + 1;
  for (; self->n_lines < end; self->n_lines++)
    {
      guint32 step = g_array_index (lines, guint32, self->n_lines);

      if (step > 0 && step < self->script->protocol.n_steps)
        elector_effects_step (&self->effects, step, step, 0, 0, 0);
    }
}

static void
add_remarks (Builder *self)
{
  const GPtrArray *remarks = self->reply->remarks;

  for (guint i = 0; i < MIN (remarks->len, REMARKS_MAX + 1); i++)
    elector_effects_add (&self->effects, ELECTOR_RECORD_REMARK, 0)->a =
        add_text (self, i < REMARKS_MAX ? remarks->pdata[i] : "…");
}

static gboolean
shows (const Builder *self, ElectorField field)
{
  return (self->script->protocol.fields >> field & 1) != 0;
}

static ElectorNodeId
find_node (const Builder *self, guint32 id)
{
  return id != ELECTOR_REPLY_NO_ID ? elector_config_find_id (self->config, id) : ELECTOR_NO_NODE;
}

/* Where the task names disk.voted_for, each change of it casts or clears a vote. A grant that the node sends without
 * storing it is a vote too, if grants can be recognized. */
static ElectorNodeId
find_vote (const Builder *self)
{
  const ElectorInference *inference = &self->script->inference;
  const ElectorScriptNode *before = &self->key->node;
  ElectorNodeId reported = find_node (self, self->reply->vote);
  ElectorNodeId inferred = ELECTOR_NO_NODE;

  if (!inference->is_active || inference->prescribed.vote
      || (inference->reads_disk_vote && !inference->voting.is_known))
    return reported;
  inferred = elector_script_infer_vote (self->script, self->config, self->key, self->reply);
  if (inferred != ELECTOR_NO_NODE && (inferred != before->vote || self->reply->term != before->term))
    return inferred;
  return inference->reads_disk_vote && reported != before->disk_vote ? reported : inferred;
}

/* If the name of the attribute does not count, a node is a candidate from the step in which it begins a term until it
 * knows a leader, leaves the term or crashes. It begins a term if it enters it on a timer and sends messages, or votes
 * for itself; a node that enters it and votes for another one does not. */
static ElectorRole
find_candidacy (const Builder *self, gboolean is_new_term)
{
  ElectorNodeId vote = ELECTOR_NO_NODE;
  gboolean is_candidate = self->next.role == ELECTOR_ROLE_CANDIDATE;

  if (!self->script->inference.is_active)
    return self->reply->candidacy;
  if (is_new_term)
    {
      vote = find_vote (self);
      is_candidate = vote != ELECTOR_NO_NODE ? vote == self->key->id
                                             : self->key->kind == ELECTOR_INPUT_TIMER && self->reply->sends->len > 1;
    }

  /* A careless candidate still names the leader of the last term. */
  if (self->reply->leader != ELECTOR_REPLY_NO_ID && !is_new_term
      && (find_node (self, self->reply->leader) != self->next.leader || self->key->peer == self->next.leader))
    is_candidate = FALSE;
  return is_candidate ? ELECTOR_ROLE_CANDIDATE : ELECTOR_ROLE_FOLLOWER;
}

static void
add_role (Builder *self, gboolean is_new_term)
{
  ElectorNodeId leader = find_node (self, self->reply->leader);
  ElectorRole role = leader == self->key->id ? ELECTOR_ROLE_LEADER : find_candidacy (self, is_new_term);
  guint8 held = (guint8) self->next.role;

  /* A leader of two terms in a row is a new leader. */
  if (role == ELECTOR_ROLE_LEADER && is_new_term)
    elector_effects_role (&self->effects, &held, held == role ? ELECTOR_ROLE_CANDIDATE : held);
  if (role == ELECTOR_ROLE_CANDIDATE && (held != role || is_new_term))
    elector_effects_step (&self->effects, ELECTOR_SCRIPT_STEP_CANDIDATE, 0, 0, 0, 0);
  elector_effects_role (&self->effects, &held, role);
  elector_effects_leader (&self->effects, &self->next.leader, leader);
  self->next.role = held;
}

static void
add_vote (Builder *self, gboolean is_new_term)
{
  ElectorNodeId vote = find_vote (self);

  if (vote != ELECTOR_NO_NODE && (vote != self->next.vote || is_new_term))
    elector_effects_add (&self->effects, ELECTOR_RECORD_VOTE, 0)->peer = vote;
  self->next.vote = vote;
  if (self->script->inference.reads_disk_vote)
    self->next.disk_vote = find_node (self, self->reply->vote);
}

static void
add_log (Builder *self, gboolean is_new_term)
{
  if (is_new_term)
    self->next.next_indexes = 0; /* Each term's leader reports them anew. */
  elector_script_report_log (self->script, self->reply, &self->next, &self->effects);
  elector_responses_add_deferral (&self->responses, &self->effects);
  elector_script_report_commit (self->reply, &self->next, &self->effects);
  if (!self->script->inference.is_active)
    elector_script_report_next_indexes (self->script, self->config, self->reply, &self->next, &self->effects);
}

/* Returns whether the term has changed. */
static gboolean
add_term (Builder *self)
{
  if (!shows (self, ELECTOR_FIELD_TERM) || self->reply->term == self->next.term)
    return FALSE;
  elector_effects_term (&self->effects, self->reply->term);
  self->next.term = self->reply->term;
  return TRUE;
}

static ElectorNodeId
read_node (const Builder *self, const json_t *id)
{
  return json_is_integer (id) ? elector_config_find_id (self->config, (guint64) json_integer_value (id))
                              : ELECTOR_NO_NODE;
}

/* Reads a node, or a set or list of nodes. Anything else counts as none. */
static guint32
read_stored_value (const Builder *self, const json_t *disk, const ElectorValue *value)
{
  const json_t *member = json_object_get (disk, value->id);
  const json_t *ids = json_is_object (member) ? json_object_get (member, "$set") : member;
  guint32 mask = 0;

  if (value->kind != ELECTOR_VALUE_NODES)
    return read_node (self, member);
  for (gsize i = 0; i < json_array_size (ids); i++)
    mask |= (guint32) (G_GUINT64_CONSTANT (1) << read_node (self, json_array_get (ids, i)) >> 1);
  return mask;
}

static void
add_stored_values (Builder *self)
{
  const ElectorValue *values = self->script->protocol.values;
  const char *stored = elector_text_table_get (self->script->texts, self->key->node.disk);
  g_autoptr (json_t) before = NULL;
  g_autoptr (json_t) after = NULL;

  if (self->reply->keeps_disk || g_strcmp0 (stored, self->reply->disk) == 0)
    return;
  before = json_loads (stored, 0, NULL);
  after = json_loads (self->reply->disk, 0, NULL);
  for (guint i = 0; i < ELECTOR_MAX_VALUES && values[i].id != NULL; i++)
    if (read_stored_value (self, after, &values[i]) != read_stored_value (self, before, &values[i]))
      elector_effects_value (&self->effects, i, read_stored_value (self, after, &values[i]));
}

/* A crash makes Elector forget an x that is not on the disk, so a restarted node reports its x in any case. */
static void
add_value (Builder *self)
{
  if (self->reply->value != self->next.value || self->key->kind == ELECTOR_INPUT_RECOVER)
    elector_effects_value (&self->effects, ELECTOR_PROGRAM_VALUE_X, self->reply->value);
  self->next.value = self->reply->value;
}

/* Adds what has changed in the fields that are drawn. */
static void
add_status (Builder *self)
{
  const ElectorReply *reply = self->reply;
  gboolean is_new_term = FALSE;

  elector_responses_add_before_step_down (&self->responses, &self->effects);
  is_new_term = add_term (self);
  add_role (self, is_new_term);
  if (shows (self, ELECTOR_FIELD_VOTE))
    add_vote (self, is_new_term);
  if (shows (self, ELECTOR_FIELD_LOG_LENGTH))
    add_log (self, is_new_term);
  else
    elector_responses_add_deferral (&self->responses, &self->effects);
  if (elector_protocol_reports_x (&self->script->protocol))
    add_value (self);
  if (self->script->protocol.read_replicas != NULL)
    add_stored_values (self);
  else if (self->script->protocol.values[0].id != NULL && reply->votes != self->next.votes)
    {
      elector_effects_value (&self->effects, 0, reply->votes);
      self->next.votes = reply->votes;
    }
}

static gboolean
add_send (Builder *self, const ElectorReplySend *send, GError **error)
{
  int type = elector_script_learn_message (self->script, send->name, error);
  ElectorMessage message = { .type = (guint8) type, .from = self->key->id, .to = find_node (self, send->to) };

  if (type < 0)
    return FALSE;
  add_lines (self, send->line);
  elector_script_encode_fields (self->script, self->config, send, &message);

  /* An answer that looks unlike the known grants is no rejection if the node has just stored that vote. */
  if ((self->next.disk_vote != message.to || self->key->node.disk_vote == message.to)
      && elector_script_rejects_candidate (self->script, self->config, self->key, self->reply, &message))
    message.flags = 0;
  elector_effects_send (&self->effects, &message);
  return TRUE;
}

static gboolean
add_timer (Builder *self, const ElectorReplyTimer *timer, GError **error)
{
  int number = elector_script_learn_timer (self->script, timer->name, error);
  ElectorRecord *effect = NULL;

  if (number < 0)
    return FALSE;
  effect = elector_effects_add (&self->effects, timer->cancels ? ELECTOR_RECORD_STOP_TIMER : ELECTOR_RECORD_SET_TIMER,
                                (guint) number);
  effect->a = (guint32) timer->duration.low;
  effect->b = (guint32) timer->duration.high;
  effect->c = timer->cancels ? 0 : timer->times | (guint32) timer->draw << ELECTOR_SCRIPT_DRAW_SHIFT;
  effect->peer = timer->cancels ? 0 : (ElectorNodeId) timer->n_values;
  effect->code = timer->is_routine && !timer->cancels ? ELECTOR_RECORD_ROUTINE : 0;
  return TRUE;
}

/* A step that only keeps things as they are, like a heartbeat, does not put its comments into the event log. */
static void
mark_routine_steps (Builder *self)
{
  guint64 quiet = self->script->protocol.quiet_messages;
  gboolean is_routine = self->key->kind == ELECTOR_INPUT_TIMER || self->key->kind == ELECTOR_INPUT_READ
                        || (self->key->kind == ELECTOR_INPUT_MESSAGE && (quiet >> self->key->which & 1) != 0);

  for (guint i = 0; i < self->effects.length; i++)
    {
      const ElectorRecord *effect = &self->effects.items[i];

      if (effect->kind == ELECTOR_RECORD_ROLE || effect->kind == ELECTOR_RECORD_LEADER
          || effect->kind == ELECTOR_RECORD_TERM
          || (effect->kind == ELECTOR_RECORD_SEND && (quiet >> effect->detail & 1) == 0))
        is_routine = FALSE;
    }
  for (guint i = 0; i < self->effects.length; i++)
    if (self->effects.items[i].kind == ELECTOR_RECORD_STEP)
      self->effects.items[i].detail = is_routine ? ELECTOR_STEP_ROUTINE : 0;
}

static gboolean
add_effects (Builder *self, GError **error)
{
  const ElectorReply *reply = self->reply;

  add_lines (self, reply->sends->len > 0 ? g_array_index (reply->sends, ElectorReplySend, 0).line : 0);
  add_status (self);
  elector_responses_add (&self->responses, &self->effects);
  self->next.n_deferred = self->responses.n_left;
  for (guint i = 0; i < reply->sends->len; i++)
    if (!add_send (self, &g_array_index (reply->sends, ElectorReplySend, i), error))
      return FALSE;
  add_lines (self, 0);
  for (guint i = 0; i < reply->timers->len; i++)
    if (!add_timer (self, &g_array_index (reply->timers, ElectorReplyTimer, i), error))
      return FALSE;
  mark_routine_steps (self);
  return TRUE;
}

/* A node that loads its given state has not booted: it runs no lines, sends nothing and has no role yet. */
static void
add_loaded_state (Builder *self)
{
  self->n_lines = self->reply->lines->len;
  add_term (self);
  if (shows (self, ELECTOR_FIELD_LOG_LENGTH))
    elector_script_report_log (self->script, self->reply, &self->next, &self->effects);
}

/* The numbers of a line are otherwise unused, so the attributes reach the trace without a record of their own. */
static void
attach_attributes (Builder *self)
{
  const ElectorDecidingValues *deciding = self->script->protocol.deciding_values;

  for (guint i = 0; deciding != NULL && deciding->reads_attributes && i < self->effects.length; i++)
    {
      ElectorRecord *effect = &self->effects.items[i];

      if (effect->kind != ELECTOR_RECORD_STEP || effect->code == ELECTOR_SCRIPT_STEP_CANDIDATE)
        continue;
      effect->detail |= ELECTOR_STEP_HAS_ATTRIBUTES;
      effect->a = self->next.state;
      effect->b = self->next.disk;
      return;
    }
}

static gboolean
add_reply (Builder *self, GError **error)
{
  if (self->key->kind == ELECTOR_INPUT_LOAD)
    add_loaded_state (self);
  else if (!add_effects (self, error))
    return FALSE;
  if (!self->script->description.is_stateful)
    self->next.state = elector_text_table_add (self->script->texts, self->reply->state);
  if (!self->reply->keeps_disk)
    self->next.disk = elector_text_table_add (self->script->texts, self->reply->disk);
  if (self->reply->uses_seed && self->next.seed_counter != 0)
    self->next.seed_counter += 2;
  attach_attributes (self);
  return TRUE;
}

/* Returns a sentence that names the limit which a number of the reply exceeds, or NULL. Only the fields that Elector
 * uses count: a task may leave a name like term free for other purposes. */
static char *
format_excess (const Builder *self)
{
  guint32 excess = self->reply->excess;
  g_autofree char *limit = excess != 0 ? elector_format_count (ELECTOR_REPLY_TERM_MAX) : NULL;

  if ((excess >> ELECTOR_FIELD_TERM & 1) != 0 && shows (self, ELECTOR_FIELD_TERM))
    return g_strdup_printf (_ ("The term exceeds Elector’s limit of %s."), limit);
  if (!shows (self, ELECTOR_FIELD_LOG_LENGTH))
    return NULL;
  if ((excess >> ELECTOR_FIELD_LOG_TERM & 1) != 0)
    return g_strdup_printf (_ ("The term of a log entry exceeds Elector’s limit of %s."), limit);
  if ((excess >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0)
    return g_strdup_printf (_ ("The length of the log exceeds Elector’s limit of %s."), limit);
  if ((excess >> ELECTOR_FIELD_COMMIT & 1) != 0)
    return g_strdup_printf (_ ("The commit index exceeds Elector’s limit of %s."), limit);
  return NULL;
}

/* Like the other limits of a reply, this one ends the run of a command. In Python, it stops only the node. */
static gboolean
check_limits (const Builder *self, GError **error)
{
  g_autofree char *excess = self->script->source == NULL ? format_excess (self) : NULL;

  if (excess != NULL)
    g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, excess);
  return excess == NULL;
}

/* Returns an ERROR record if the step raises an error, names a node that does not exist or exceeds a limit, and
 * otherwise zeros. */
static ElectorRecord
find_error (Builder *self)
{
  const ElectorReply *reply = self->reply;
  ElectorReplyError problem = reply->error;
  g_autofree char *excess = format_excess (self);
  g_autofree char *text = NULL;

  if (reply->leader != ELECTOR_REPLY_NO_ID && find_node (self, reply->leader) == ELECTOR_NO_NODE)
    problem.text = text = g_strdup_printf (_ ("The leader is set to %u, but no node has that id."), reply->leader);
  for (guint i = 0; i < reply->sends->len && problem.text == NULL; i++)
    {
      const ElectorReplySend *send = &g_array_index (reply->sends, ElectorReplySend, i);

      if (find_node (self, send->to) != ELECTOR_NO_NODE)
        continue;
      problem.text = text = g_strdup_printf (_ ("%s is sent to %u, but no node has that id."), send->name, send->to);
      problem.line = send->line;
    }
  for (guint i = 0; i < reply->next_indexes->len && problem.text == NULL; i++)
    {
      guint32 id = g_array_index (reply->next_indexes, ElectorReplyNextIndex, i).id;

      if (find_node (self, id) == ELECTOR_NO_NODE)
        problem.text = text = g_strdup_printf (_ ("nextIndex is set for %u, but no node has that id."), id);
    }
  if (problem.text == NULL)
    problem = elector_responses_find_error (&self->responses);
  if (problem.text == NULL && excess != NULL)
    problem = (ElectorReplyError) { .text = excess, .is_limit = TRUE };
  if (problem.text == NULL)
    return (ElectorRecord) { 0 };
  return (ElectorRecord) {
    .kind = ELECTOR_RECORD_ERROR,
    .detail = (guint8) problem.is_limit,
    .a = add_text (self, problem.text),
    .b = problem.line,
    .c = add_text (self, problem.values != NULL && *problem.values != '\0' ? problem.values : NULL),
  };
}

/* Adds the remaining lines and the remarks. Fails if the step has too many effects in all. */
static gboolean
finish (Builder *self, GError **error)
{
  add_lines (self, 0);
  add_remarks (self);
  if (self->effects.failure != NULL)
    g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, self->effects.failure);
  return self->effects.failure == NULL;
}

ElectorTransition *
elector_transition_new (ElectorScript *script, const ElectorConfig *config, const ElectorScriptKey *key,
                        const ElectorReply *reply, GError **error)
{
  Builder builder = { .script = script, .config = config, .key = key, .reply = reply, .next = key->node };
  ElectorRecord problem;
  ElectorTransition *self = NULL;

  elector_responses_init (&builder.responses, &script->protocol, config, key, reply);
  problem = find_error (&builder);
  elector_effects_init (&builder.effects, config->n_nodes);
  if (check_limits (&builder, error) && (problem.kind == ELECTOR_RECORD_ERROR || add_reply (&builder, error))
      && finish (&builder, error))
    {
      self = g_malloc0 (sizeof *self + builder.effects.length * sizeof (ElectorRecord));
      self->key = *key;
      self->next = builder.next;
      self->error = problem;
      self->n_effects = builder.effects.length;
      memcpy (self->effects, builder.effects.items, self->n_effects * sizeof (ElectorRecord));
    }
  elector_effects_clear (&builder.effects);
  return self;
}

void
elector_transition_free (gpointer transition)
{
  g_free (((ElectorTransition *) transition)->exchange);
  g_free (transition);
}

ElectorNodeId
elector_script_get_vote (gconstpointer state)
{
  return ((const ElectorScriptState *) state)->node.vote;
}
