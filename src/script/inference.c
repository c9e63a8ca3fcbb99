/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Two short runs show how a program votes, which field of a reply says no, and which messages are routine. What they
 * do not show stays unknown, whatever the program has named it. */

#include "core/node-ids.h"
#include "script/script-private.h"
#include "sim/world.h"

#include <string.h>

/* No counter or index of the short run equals one of these. */
static const guint32 ids[] = { 70001, 70003, 70009 };

#define EVENTS_MAX 4000
#define FAST_DELAY (ELECTOR_SEC / 200)
#define ELECTION_TIME (30 * ELECTOR_SEC)

/* After the first election, the cluster gets this long to settle, and is then watched for as long again. */
#define PHASE (2 * ELECTOR_SEC)

typedef struct
{
  ElectorScript *script;
  ElectorWorld world;
  guint n_events;
  gboolean has_leader;
  gboolean is_settled;
  gboolean has_changed; /* A term or a leader has changed since the cluster was to be settled. */
  guint64 settled_types;
  gboolean has_term;
  gboolean has_vote;       /* A node has reported a vote for another one. */
  guint64 early_types;     /* of the messages before the first term, such as a pre-vote */
  guint64 election_types;  /* of the messages that have brought a node into a term without a leader */
  ElectorMessage received; /* in the present event; its sender is 0 if there is none */
  gboolean enters_term;    /* in the present event */
  guint32 reply_slot;      /* 1 + the slot of a message that the present event sends back, or 0 */
  guint n_replies;
  ElectorVoteSample samples[8];
  guint n_samples;
} Observer;

/* --- The vote --- */

static const ElectorScriptState *
get_state (const Observer *self, guint node)
{
  return elector_world_get_state (&self->world, (ElectorNodeId) node);
}

/* before has the state of each node before the present event. */
static void
take_sample (Observer *self, const ElectorScriptState *before)
{
  const ElectorMessage *request = &self->received;

  if (!self->enters_term || self->n_replies != 1 || get_state (self, request->from)->node.role == ELECTOR_ROLE_LEADER)
    return;
  self->n_samples = MIN (self->n_samples, G_N_ELEMENTS (self->samples) - 1);
  self->samples[self->n_samples++] = (ElectorVoteSample) {
    .request = *request,
    .reply = self->world.flights[self->reply_slot - 1].message,
    .before = before[request->to - 1],
    .after = *get_state (self, request->to),
    .candidate = *get_state (self, request->from),
    .clock = self->world.time,
  };
}

static ElectorNodeId
find_leader (const Observer *self)
{
  for (guint node = 1; node <= G_N_ELEMENTS (ids); node++)
    if (get_state (self, node)->node.role == ELECTOR_ROLE_LEADER)
      return (ElectorNodeId) node;
  return ELECTOR_NO_NODE;
}

static void
apply_to_leader (Observer *self, ElectorFaultKind kind)
{
  ElectorFault fault = { .time = self->world.time, .kind = kind, .node = find_leader (self) };

  if (fault.node != ELECTOR_NO_NODE)
    elector_world_apply (&self->world, &fault);
}

/* Where the grants of a Python program are recognized, they show where it keeps its vote. Any other program must have
 * reported a vote. */
static gboolean
keeps_disk_vote (const ElectorScript *script, gboolean has_reported_vote)
{
  const ElectorInference *inference = &script->inference;

  if (script->source != NULL && inference->voting.is_known)
    return inference->prescribed.disk_vote && inference->voting.is_in_voted_for;
  return inference->reads_disk_vote && has_reported_vote;
}

/* --- Replies --- */

/* Returns how many of a message's fields are booleans, and the last of them. */
static guint
find_booleans (const Observer *self, const ElectorMessage *message, ElectorConsentField *last)
{
  g_autoptr (json_t) fields = NULL;
  const char *json = elector_script_get_fields_json (self->script, message->values[ELECTOR_FIELDS_VALUE]);
  const char *name = NULL;
  json_t *value = NULL;
  guint n = 0;

  /* A payload may follow the fields. */
  fields = json_loads (json, JSON_DISABLE_EOF_CHECK, NULL);
  json_object_foreach (fields, name, value)
    if (json_is_boolean (value))
      {
        *last =
            (ElectorConsentField) { g_string_chunk_insert_const (self->script->strings, name), json_is_true (value) };
        n++;
      }
  return n;
}

/* In a run without faults, a node has no reason to reject the request that brings it into a term, or one in a settled
 * cluster. So if its reply has a single boolean, that value means yes. If the request has a boolean too, the reply may
 * only be repeating it. */
static void
learn_consent (Observer *self, const ElectorMessage *reply)
{
  ElectorConsentField *known = &self->script->inference.consents[reply->type];
  ElectorConsentField field = { 0 };

  if (known->name == NULL && find_booleans (self, &self->received, &field) == 0
      && find_booleans (self, reply, &field) == 1)
    *known = field;
}

gboolean
elector_script_is_inferred_rejection (const ElectorScript *self, guint type, const json_t *fields)
{
  const ElectorConsentField *field = &self->inference.consents[type];
  json_t *value = field->name != NULL ? json_object_get (fields, field->name) : NULL;

  return json_is_boolean (value) && json_is_true (value) != field->yes;
}

guint64
elector_script_get_opaque_types (const ElectorScript *self)
{
  const ElectorInference *inference = &self->inference;
  guint64 types = 0;

  for (guint type = 0; type < self->protocol.messages.length; type++)
    if (inference->is_active && !inference->voting.is_known && inference->consents[type].name == NULL)
      types |= G_GUINT64_CONSTANT (1) << type;
  return types & inference->reply_types;
}

/* --- The runs --- */

static guint32
observe_record (ElectorRecord *record, gpointer data)
{
  Observer *self = data;

  if (record->kind == ELECTOR_RECORD_DELIVER)
    self->received = self->world.flights[record->a].message;
  if (record->kind == ELECTOR_RECORD_SEND && record->peer == self->received.from)
    {
      self->reply_slot = record->a + 1;
      self->n_replies++;
    }
  if (record->kind == ELECTOR_RECORD_SEND && self->is_settled)
    self->settled_types |= G_GUINT64_CONSTANT (1) << record->detail;
  if (record->kind == ELECTOR_RECORD_SEND && !self->has_term)
    self->early_types |= G_GUINT64_CONSTANT (1) << record->detail;
  self->has_term |= record->kind == ELECTOR_RECORD_TERM;
  self->has_vote |= record->kind == ELECTOR_RECORD_VOTE && record->peer != record->node;
  self->enters_term |= record->kind == ELECTOR_RECORD_TERM;
  self->has_leader |= record->kind == ELECTOR_RECORD_LEADER && record->peer != ELECTOR_NO_NODE;
  self->has_changed |=
      self->is_settled && (record->kind == ELECTOR_RECORD_TERM || record->kind == ELECTOR_RECORD_LEADER);
  return 1;
}

static gboolean
observe_event (Observer *self, ElectorTime until)
{
  ElectorScriptState before[G_N_ELEMENTS (ids)];
  gboolean is_asked = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    before[i] = *get_state (self, i + 1);
  self->received = (ElectorMessage) { 0 };
  self->reply_slot = self->n_replies = 0;
  self->enters_term = FALSE;
  if (self->n_events++ >= EVENTS_MAX || !elector_world_step (&self->world, until))
    return FALSE;
  is_asked = self->enters_term && !self->has_leader && self->received.from != ELECTOR_NO_NODE;
  if (is_asked)
    self->election_types |= G_GUINT64_CONSTANT (1) << self->received.type;
  if (is_asked && self->reply_slot != 0)
    self->script->inference.reply_types |= G_GUINT64_CONSTANT (1)
                                           << self->world.flights[self->reply_slot - 1].message.type;
  if (self->reply_slot != 0 && self->script->inference.prescribed.term
      && (is_asked || (self->is_settled && !self->has_changed)))
    learn_consent (self, &self->world.flights[self->reply_slot - 1].message);
  take_sample (self, before);
  return TRUE;
}

static void
begin_run (Observer *self, const ElectorNetworkConfig *network)
{
  ElectorConfig config;

  elector_config_init (&config, &self->script->protocol, G_N_ELEMENTS (ids));
  elector_config_set_ids (&config, ids, G_N_ELEMENTS (ids));
  elector_world_init (&self->world, &config, network, 1, observe_record, self);
  elector_world_boot (&self->world);
  while (!self->has_leader && observe_event (self, ELECTION_TIME))
    continue;
}

/* Two elections, with different terms, candidates and logs, show which fields of a vote are constant. Messages are so
 * fast that votes are rarely split, which a wrong program might not survive. Returns whether a node has reported a
 * vote for another one. */
static gboolean
observe_votes (ElectorScript *script, guint64 other_types)
{
  Observer self = { .script = script };
  const ElectorVoteSample *first = &self.samples[0];
  ElectorNetworkConfig network;
  ElectorTime elected = 0;

  elector_network_config_init (&network);
  network.delay = (ElectorRange) { FAST_DELAY, FAST_DELAY };
  begin_run (&self, &network);
  elected = self.world.time;
  if (script->inference.prescribed.log)
    apply_to_leader (&self, ELECTOR_FAULT_WRITE);
  while (observe_event (&self, elected + (script->inference.prescribed.log ? PHASE : 2 * FAST_DELAY)))
    continue;
  apply_to_leader (&self, ELECTOR_FAULT_CRASH);
  self.n_events = 0;
  while (self.n_samples > 0 && observe_event (&self, elected + ELECTION_TIME))
    {
      const ElectorVoteSample *last = &self.samples[self.n_samples - 1];

      if (last->request.from != first->request.from && last->after.node.term > first->after.node.term)
        {
          elector_script_learn_voting (script, &self.world.config, self.samples, self.n_samples, other_types);
          break;
        }
    }
  elector_world_clear (&self.world);
  return self.has_vote;
}

/* A message is routine if a settled cluster keeps sending it, unless it also asks for votes. With a log none is,
 * because the periodic messages carry the entries. */
static void
observe_run (ElectorScript *script)
{
  Observer self = { .script = script };
  ElectorNetworkConfig network;
  ElectorTime elected = 0;

  elector_network_config_init (&network);
  begin_run (&self, &network);
  elected = self.world.time;
  while (observe_event (&self, elected + PHASE))
    continue;
  self.is_settled = self.has_leader;
  while (observe_event (&self, elected + 2 * PHASE))
    continue;
  if (!self.has_changed && !script->inference.prescribed.log)
    script->inference.routine_types = self.settled_types & ~self.election_types;
  if (script->inference.prescribed.term && !script->inference.prescribed.vote)
    self.has_vote |= observe_votes (script, self.settled_types | self.early_types);
  script->inference.reads_disk_vote = keeps_disk_vote (script, self.has_vote);
  script->inference.lacks_vote =
      script->inference.prescribed.vote ? !self.has_vote : !script->inference.reads_disk_vote;
  elector_world_clear (&self.world);
}

/* The guarantees, the values and the routine messages have been derived from names, and are derived again. */
static void
update_protocol (ElectorScript *self)
{
  memset (self->protocol.promises, 0, sizeof self->protocol.promises);
  memset (self->contents, 0, sizeof self->contents);
  self->protocol.values[0] = (ElectorValue) { 0 };
  self->protocol.quiet_messages = 0;
  elector_script_show_fields (self);
}

void
elector_script_ignore_free_names (ElectorScript *self, ElectorPrescribedNames prescribed)
{
  ElectorScriptTraits traits = self->traits;
  guint32 seen_fields = self->seen_fields;

  self->inference = (ElectorInference) { .is_active = TRUE, .prescribed = prescribed };
  self->inference.reads_disk_vote =
      prescribed.disk_vote && (self->source == NULL || (self->description.persists >> ELECTOR_FIELD_VOTE & 1) != 0);
  update_protocol (self);
  elector_script_clear_cache (self);
  if (self->failure != NULL || (prescribed.heartbeat && !prescribed.term))
    return;
  if (prescribed.log && self->source != NULL)
    {
      self->skips_placeholder = FALSE;
      elector_script_discover_placeholder (self);
    }
  observe_run (self);
  update_protocol (self);
  elector_script_forget_run (self, traits, seen_fields);
}

gboolean
elector_script_lacks_vote (const ElectorScript *self)
{
  return self->inference.lacks_vote;
}

gboolean
elector_script_hides_votes (const ElectorScript *self)
{
  return self->inference.lacks_vote && self->inference.voting.n_attributes == 0;
}

char *
elector_script_format_ignored_routine (const ElectorScript *self)
{
  const GPtrArray *declared = self->description.routine_messages;
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < declared->len; i++)
    {
      int type = elector_words_find (&self->protocol.messages, declared->pdata[i]);

      if (type >= 0 && (self->protocol.quiet_messages >> type & 1) == 0)
        g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", self->messages[type]);
    }
  return g_string_free (names, names->len == 0);
}

void
elector_script_renumber_states (ElectorScript *self)
{
  elector_script_clear_cache (self);
  elector_text_table_number_in_order (self->texts);
  elector_input_histories_free (self->histories);
  self->histories = elector_input_histories_new ();
}
