/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One run without faults shows which attribute holds a program's vote, which field of a reply says no, and which
 * messages are routine. What that run does not show stays unknown, whatever the program has named it. */

#include "core/node-ids.h"
#include "script/script-private.h"
#include "script/wire.h"
#include "sim/world.h"

#include <string.h>

/* No counter or index of the short run equals one of these. */
static const guint32 ids[] = { 70001, 70003, 70009 };

#define EVENTS_MAX 4000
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
  guint64 election_types;  /* of the messages that have brought a node into a term without a leader */
  json_t *boot_states[2];  /* of the first node: its attributes in memory, and on disk */
  ElectorMessage received; /* in the present event; its sender is 0 if there is none */
  gboolean enters_term;    /* in the present event */
  guint32 reply_slot;      /* 1 + the slot of a message that the present event sends back, or 0 */
} Observer;

/* --- The vote --- */

static const ElectorScriptNode *
get_node (const Observer *self, guint node)
{
  return &((const ElectorScriptState *) elector_world_get_state (&self->world, (ElectorNodeId) node))->node;
}

/* Returns NULL unless the attributes are a JSON object. */
static json_t *
parse_attributes (const Observer *self, guint node, gboolean is_on_disk)
{
  const char *text = elector_text_table_get (self->script->texts,
                                             is_on_disk ? get_node (self, node)->disk : get_node (self, node)->state);

  return text != NULL ? elector_wire_parse_object (text, NULL) : NULL;
}

static guint32
get_id (const json_t *attributes, const char *name)
{
  json_t *value = json_object_get (attributes, name);

  return json_is_integer (value) && json_integer_value (value) >= 0 && json_integer_value (value) <= ELECTOR_MAX_ID
             ? (guint32) json_integer_value (value)
             : ELECTOR_REPLY_NO_ID;
}

/* An attribute is the vote if two nodes of one term know no leader, and both have the id of the first in it. It must
 * not have had that id since boot, as the highest id of the ring would. */
static void
compare_attributes (Observer *self, guint candidate, guint voter, gboolean is_on_disk)
{
  ElectorInference *inference = &self->script->inference;
  g_autoptr (json_t) own = parse_attributes (self, candidate, is_on_disk);
  g_autoptr (json_t) other = parse_attributes (self, voter, is_on_disk);
  guint32 id = elector_config_get_id (&self->world.config, candidate);
  const char *name = NULL;
  json_t *value = NULL;

  json_object_foreach (own, name, value)
    if (get_id (own, name) == id && get_id (other, name) == id && get_id (self->boot_states[is_on_disk], name) != id
        && inference->n_votes < G_N_ELEMENTS (inference->votes))
      {
        inference->votes[inference->n_votes++] = g_string_chunk_insert (self->script->strings, name);
        inference->is_vote_on_disk = is_on_disk;
      }
}

/* A vote on disk takes precedence over its copy in memory. */
static void
look_for_vote (Observer *self, guint voter)
{
  for (guint candidate = 1; candidate <= G_N_ELEMENTS (ids); candidate++)
    if (candidate != voter && get_node (self, voter)->term > 0
        && get_node (self, voter)->term == get_node (self, candidate)->term)
      for (int is_on_disk = TRUE; is_on_disk >= FALSE && self->script->inference.n_votes == 0; is_on_disk--)
        compare_attributes (self, candidate, voter, is_on_disk);
}

/* If several attributes have behaved like the vote, it is known only while they agree. */
guint32
elector_script_find_vote (const ElectorScript *self, const ElectorReply *reply, guint32 previous)
{
  const ElectorInference *inference = &self->inference;
  json_t *attributes = NULL;
  guint32 vote = ELECTOR_REPLY_NO_ID;

  if (!inference->is_active || inference->prescribed.vote)
    return reply->vote;
  if (inference->is_vote_on_disk && reply->keeps_disk)
    return previous;
  attributes = json_object_get (reply->root, inference->is_vote_on_disk ? "disk" : "state");
  for (guint i = 0; i < inference->n_votes; i++)
    vote = i == 0 || get_id (attributes, inference->votes[i]) == vote ? get_id (attributes, inference->votes[i])
                                                                      : ELECTOR_REPLY_NO_ID;
  return vote;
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

/* --- The run --- */

static guint32
observe_record (ElectorRecord *record, gpointer data)
{
  Observer *self = data;

  if (record->kind == ELECTOR_RECORD_DELIVER)
    self->received = self->world.flights[record->a].message;
  if (record->kind == ELECTOR_RECORD_SEND && record->peer == self->received.from)
    self->reply_slot = record->a + 1;
  if (record->kind == ELECTOR_RECORD_SEND && self->is_settled)
    self->settled_types |= G_GUINT64_CONSTANT (1) << record->detail;
  self->enters_term |= record->kind == ELECTOR_RECORD_TERM;
  self->has_leader |= record->kind == ELECTOR_RECORD_LEADER && record->peer != ELECTOR_NO_NODE;
  self->has_changed |=
      self->is_settled && (record->kind == ELECTOR_RECORD_TERM || record->kind == ELECTOR_RECORD_LEADER);
  return 1;
}

static gboolean
observe_event (Observer *self, ElectorTime until)
{
  gboolean is_asked = FALSE;

  self->received = (ElectorMessage) { 0 };
  self->reply_slot = 0;
  self->enters_term = FALSE;
  if (self->n_events++ >= EVENTS_MAX || !elector_world_step (&self->world, until))
    return FALSE;
  is_asked = self->enters_term && !self->has_leader && self->received.from != ELECTOR_NO_NODE;
  if (is_asked)
    self->election_types |= G_GUINT64_CONSTANT (1) << self->received.type;
  if (self->reply_slot != 0 && self->script->inference.prescribed.term
      && (is_asked || (self->is_settled && !self->has_changed)))
    learn_consent (self, &self->world.flights[self->reply_slot - 1].message);
  for (guint node = 1; node <= G_N_ELEMENTS (ids) && !self->has_leader; node++)
    look_for_vote (self, node);
  return TRUE;
}

/* A message is routine if a settled cluster keeps sending it, unless it also asks for votes. With a log none is,
 * because the periodic messages carry the entries. */
static void
observe_run (ElectorScript *script)
{
  Observer self = { .script = script };
  ElectorNetworkConfig network;
  ElectorConfig config;
  ElectorTime elected = 0;

  elector_config_init (&config, &script->protocol, G_N_ELEMENTS (ids));
  elector_config_set_ids (&config, ids, G_N_ELEMENTS (ids));
  elector_network_config_init (&network);
  elector_world_init (&self.world, &config, &network, 1, observe_record, &self);
  elector_world_boot (&self.world);
  for (guint i = 0; i < G_N_ELEMENTS (self.boot_states); i++)
    self.boot_states[i] = parse_attributes (&self, 1, (gboolean) i);
  while (!self.has_leader && observe_event (&self, ELECTION_TIME))
    continue;
  elected = self.world.time;
  while (observe_event (&self, elected + PHASE))
    continue;
  self.is_settled = self.has_leader;
  while (observe_event (&self, elected + 2 * PHASE))
    continue;
  if (!self.has_changed && !script->inference.prescribed.log)
    script->inference.routine_types = self.settled_types & ~self.election_types;
  for (guint i = 0; i < G_N_ELEMENTS (self.boot_states); i++)
    json_decref (self.boot_states[i]);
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

void
elector_script_renumber_states (ElectorScript *self)
{
  elector_script_clear_cache (self);
  elector_text_table_number_in_order (self->texts);
  elector_input_histories_free (self->histories);
  self->histories = elector_input_histories_new ();
}
