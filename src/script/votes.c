/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Two elections without message loss show what a vote request and a grant look like. Single steps on copies of the
 * voters then show whether a rejection looks different, and which attributes keep a node from voting twice.
 *
 * This is only for a program that does not keep its vote in the self.disk.voted_for of its task, where transition.c
 * sees each change. Unless such an attribute is found, votes can be missed; see elector_script_hides_votes(). */

#include "core/node-ids.h"
#include "script/canonical.h"
#include "script/script-private.h"
#include "script/wire.h"

#include <string.h>

/* --- The form of a message --- */

#define FIELDS "fields"

/* A message with its values as canonical texts, by path. */
typedef struct
{
  guint type;
  guint32 sender; /* an id */
  guint32 receiver;
  GHashTable *values;
} Content;

static void
clear_content (Content *self)
{
  g_clear_pointer (&self->values, g_hash_table_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Content, clear_content)

/* NOLINTBEGIN(misc-no-recursion): the parser limits the depth */
static void
flatten (GHashTable *values, const char *path, json_t *value)
{
  const char *name = NULL;
  json_t *member = NULL;
  gsize index = 0;

  json_object_foreach (value, name, member)
    {
      g_autofree char *inner = g_strconcat (path, "/", name, NULL);

      flatten (values, inner, member);
    }
  json_array_foreach (value, index, member)
    {
      g_autofree char *inner = g_strdup_printf ("%s/%" G_GSIZE_FORMAT, path, index);

      flatten (values, inner, member);
    }
  if (value != NULL && !json_is_object (value) && !json_is_array (value))
    g_hash_table_insert (values, g_strdup (path), elector_canonical_format (value));
}
/* NOLINTEND(misc-no-recursion) */

static Content
read_send (guint type, guint32 sender, const ElectorReplySend *send)
{
  Content content = { type, sender, send->to, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free) };

  flatten (content.values, FIELDS, send->fields);
  flatten (content.values, "payload", send->payload);
  return content;
}

/* Returns the text of an object with the members "fields" and perhaps "payload". */
static char *
format_body (ElectorScript *script, const ElectorMessage *message)
{
  return g_strdup_printf ("{\"fields\":%s}",
                          elector_script_get_fields_json (script, message->values[ELECTOR_FIELDS_VALUE]));
}

static ElectorReplySend
get_send (const json_t *body, guint32 to)
{
  return (ElectorReplySend) { .to = to,
                              .fields = json_object_get (body, "fields"),
                              .payload = json_object_get (body, "payload") };
}

static Content
read_message (ElectorScript *script, const ElectorConfig *config, const ElectorMessage *message)
{
  g_autofree char *text = format_body (script, message);
  g_autoptr (json_t) body = elector_wire_parse_object (text, NULL);
  ElectorReplySend send = get_send (body, elector_config_get_id (config, message->to));

  return read_send (message->type, elector_config_get_id (config, message->from), &send);
}

static gboolean
is_number (const char *text, guint32 number)
{
  char digits[16];

  g_snprintf (digits, sizeof digits, "%u", number);
  return g_strcmp0 (text, digits) == 0;
}

static gboolean
has_field (const Content *content, const ElectorFormField *field, guint32 term)
{
  const char *value = g_hash_table_lookup (content->values, field->path);

  switch (field->kind)
    {
    case ELECTOR_FORM_CONSTANT:
      return g_strcmp0 (value, field->value) == 0;
    case ELECTOR_FORM_TERM:
      return is_number (value, term);
    case ELECTOR_FORM_SENDER:
      return is_number (value, content->sender);
    case ELECTOR_FORM_RECEIVER:
      return is_number (value, content->receiver);
    case ELECTOR_FORM_VARYING:
    default:
      return TRUE;
    }
}

static gboolean
has_form (const Content *content, const ElectorMessageForm *form, guint32 term)
{
  gboolean matches = content->type == form->type;

  for (guint i = 0; i < form->n_fields && matches; i++)
    matches = has_field (content, &form->fields[i], term);
  return matches;
}

/* A message is a grant if it reads exactly like one, of any single term: its receiver cannot tell the difference. *term
 * is left alone if grants name no term. */
static gboolean
is_grant (const ElectorVoting *voting, const Content *content, guint32 *term)
{
  const ElectorMessageForm *form = &voting->grant;

  for (guint i = 0; i < form->n_fields; i++)
    {
      const char *value = g_hash_table_lookup (content->values, form->fields[i].path);

      if (form->fields[i].kind == ELECTOR_FORM_TERM && value != NULL)
        *term = (guint32) g_ascii_strtoull (value, NULL, 10);
    }
  return g_hash_table_size (content->values) == form->n_fields && has_form (content, form, *term);
}

/* --- Learning --- */

typedef struct
{
  ElectorScript *script;
  const ElectorConfig *config;
  const ElectorVoteSample *samples;
  guint n_samples;
  ElectorVoting voting;
  gboolean has_seen_rejection; /* A voter has answered, but not with a grant. */
} Learner;

/* Gives each field of the first sample the first kind that fits all samples. Fails if their types differ. */
static gboolean
learn_form (Learner *self, gboolean is_request, ElectorMessageForm *form)
{
  g_autoptr (GArray) contents = g_array_new (FALSE, FALSE, sizeof (Content));
  const Content *all = NULL;
  GHashTableIter iter;
  gpointer path = NULL;
  gpointer value = NULL;

  g_array_set_clear_func (contents, (GDestroyNotify) clear_content);
  for (guint i = 0; i < self->n_samples; i++)
    {
      Content content =
          read_message (self->script, self->config, is_request ? &self->samples[i].request : &self->samples[i].reply);

      g_array_append_val (contents, content);
    }
  all = &g_array_index (contents, Content, 0);
  form->type = all[0].type;
  if (g_hash_table_size (all[0].values) > G_N_ELEMENTS (form->fields))
    return FALSE;
  for (g_hash_table_iter_init (&iter, all[0].values); g_hash_table_iter_next (&iter, &path, &value);)
    {
      ElectorFormField field = { g_string_chunk_insert (self->script->strings, path),
                                 g_string_chunk_insert (self->script->strings, value), ELECTOR_FORM_CONSTANT };

      for (guint i = 0; i < self->n_samples;)
        if (has_field (&all[i], &field, self->samples[i].after.node.term))
          i++;
        else
          {
            field.kind++;
            i = 0;
          }
      form->fields[form->n_fields++] = field;
    }
  for (guint i = 0; i < self->n_samples; i++)
    if (all[i].type != form->type || (!is_request && g_hash_table_size (all[i].values) != form->n_fields))
      return FALSE;
  return TRUE;
}

static gboolean
has_value (const Content *content, const char *value)
{
  GHashTableIter iter;
  gpointer other = NULL;

  for (g_hash_table_iter_init (&iter, content->values); g_hash_table_iter_next (&iter, NULL, &other);)
    if (strcmp (other, value) == 0)
      return TRUE;
  return FALSE;
}

/* A number that every request has too may be an echo, such as a request id that both candidates have begun at 1. */
static void
relax_echoes (Learner *self)
{
  ElectorMessageForm *form = &self->voting.grant;

  for (ElectorFormField *field = form->fields; field < form->fields + form->n_fields; field++)
    {
      gboolean is_echo = field->kind == ELECTOR_FORM_CONSTANT && g_ascii_isdigit (field->value[0]);

      for (guint i = 0; i < self->n_samples && is_echo; i++)
        {
          g_auto (Content) request = read_message (self->script, self->config, &self->samples[i].request);

          is_echo = has_value (&request, field->value);
        }
      if (is_echo)
        field->kind = ELECTOR_FORM_VARYING;
    }
}

/* A request is recognized by its type, and by the texts and booleans that name a subtype. A number that has not varied
 * may describe the log, so it counts only if the type also serves another purpose. */
static void
relax_request (ElectorMessageForm *form, gboolean is_shared_type)
{
  for (guint i = 0; i < form->n_fields; i++)
    {
      ElectorFormField *field = &form->fields[i];

      if (field->kind != ELECTOR_FORM_CONSTANT || (!is_shared_type && strchr ("\"tf", field->value[0]) == NULL))
        field->kind = ELECTOR_FORM_VARYING;
    }
}

/* Returns a message as another node would have sent it to a third one. The ids occur in no other value. */
static ElectorMessage
readdress (const Learner *self, const ElectorMessage *message, ElectorNodeId from, ElectorNodeId to)
{
  g_autofree char *original = format_body (self->script, message);
  g_autoptr (GString) text = g_string_new (original);
  g_autofree char *old_id = g_strdup_printf ("%u", elector_config_get_id (self->config, message->from));
  g_autofree char *new_id = g_strdup_printf ("%u", elector_config_get_id (self->config, from));
  g_autoptr (json_t) body = NULL;
  ElectorMessage copy = { .type = message->type, .from = from, .to = to };
  ElectorReplySend send;

  g_string_replace (text, old_id, new_id, 0);
  body = elector_wire_parse_object (text->str, NULL);
  send = get_send (body, elector_config_get_id (self->config, to));
  elector_script_encode_fields (self->script, self->config, &send, &copy);
  return copy;
}

/* Performs one step outside the world, and returns whether the node sends a grant. It notes the answers to a request.
 */
static gboolean
try_step (Learner *self, ElectorScriptState *state, ElectorInput input, gboolean is_request)
{
  ElectorEffects effects;
  guint64 types = 0;
  gboolean grants = FALSE;

  input.config = self->config;
  elector_effects_init (&effects, self->config->n_nodes);
  elector_script_step (state, &input, &effects);
  for (guint i = 0; i < effects.length; i++)
    if (effects.items[i].kind == ELECTOR_RECORD_SEND && effects.items[i].peer == input.message.from)
      {
        ElectorMessage answer = elector_effect_get_message (&effects.items[i]);
        g_auto (Content) content = read_message (self->script, self->config, &answer);
        guint32 term = 0;

        grants |= is_grant (&self->voting, &content, &term);
        types |= is_request ? G_GUINT64_CONSTANT (1) << answer.type : 0;
      }
  self->voting.answer_types |= types;
  self->has_seen_rejection |= types != 0 && !grants;
  elector_effects_clear (&effects);
  return grants;
}

static ElectorInput
make_delivery (ElectorMessage message, ElectorTime clock)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_MESSAGE, .node = message.to, .message = message, .clock = clock };
}

/* Returns the request of the third node, in the term of a sample. */
static ElectorInput
make_rival_request (const Learner *self, const ElectorVoteSample *sample)
{
  ElectorNodeId rival = 1;

  while (rival == sample->request.from || rival == sample->request.to)
    rival++;
  return make_delivery (readdress (self, &sample->request, rival, sample->request.to), sample->clock);
}

/* Returns a request of the first term to the last voter, from the node that it has not just voted for. */
static ElectorInput
make_stale_request (const Learner *self)
{
  ElectorInput input = make_rival_request (self, &self->samples[self->n_samples - 1]);

  input.message = readdress (self, &self->samples[0].request, input.message.from, input.node);
  return input;
}

static gboolean
grants_stale_request (Learner *self)
{
  ElectorScriptState voter = self->samples[self->n_samples - 1].after;

  return try_step (self, &voter, make_stale_request (self), TRUE);
}

static gboolean
grants_rival (Learner *self, ElectorScriptState voter)
{
  return try_step (self, &voter, make_rival_request (self, self->samples), TRUE);
}

/* Among three nodes, one grant elects the first candidate. */
static gboolean
elects (Learner *self, ElectorMessage reply)
{
  ElectorScriptState candidate = self->samples[0].candidate;

  try_step (self, &candidate, make_delivery (reply, self->samples[0].clock), FALSE);
  return candidate.node.role == ELECTOR_ROLE_LEADER;
}

/* Whether a grant has a field that could say no unnoticed. */
static gboolean
is_vague (const ElectorMessageForm *grant)
{
  for (guint i = 0; i < grant->n_fields; i++)
    if (grant->fields[i].kind == ELECTOR_FORM_VARYING)
      return TRUE;
  return FALSE;
}

/* A boolean is no part of a grant if the candidate is elected with either value. That does not hold for a program that
 * counts rejections, so the rejections must still differ from a grant afterwards. */
static void
relax_grant (Learner *self, gboolean votes_twice, gboolean votes_stale)
{
  ElectorMessageForm *form = &self->voting.grant;
  const ElectorMessageForm strict = *form;
  g_autofree char *text = format_body (self->script, &self->samples[0].reply);
  g_autoptr (json_t) body = elector_wire_parse_object (text, NULL);
  ElectorReplySend send = get_send (body, 0);

  for (guint i = 0; i < form->n_fields; i++)
    {
      const char *name =
          g_str_has_prefix (form->fields[i].path, FIELDS "/") ? form->fields[i].path + sizeof FIELDS : "";
      json_t *value = json_object_get (send.fields, name);
      ElectorMessage flipped = self->samples[0].reply;

      if (!json_is_boolean (value))
        continue;
      json_object_set_new (send.fields, name, json_boolean (json_is_false (value)));
      elector_script_encode_fields (self->script, self->config, &send, &flipped);
      json_object_set (send.fields, name, value); /* Booleans are never freed. */
      if (elects (self, flipped))
        form->fields[i].kind = ELECTOR_FORM_VARYING;
    }
  if (grants_rival (self, self->samples[0].after) != votes_twice || grants_stale_request (self) != votes_stale)
    *form = strict;
}

/* Returns NULL unless the text is a JSON object. */
static json_t *
parse_attributes (const Learner *self, guint32 number)
{
  const char *text = elector_text_table_get (self->script->texts, number);

  return text != NULL ? elector_wire_parse_object (text, NULL) : NULL;
}

static char *
format_attribute (const json_t *attributes, const char *name)
{
  json_t *value = json_object_get (attributes, name);

  return value != NULL ? elector_canonical_format (value) : g_strdup ("null");
}

/* An attribute holds the vote if the voter grants a rival's request once that attribute alone is set back. */
static void
learn_attributes (Learner *self, gboolean is_on_disk)
{
  const ElectorVoteSample *sample = &self->samples[0];
  g_autoptr (json_t) before =
      parse_attributes (self, is_on_disk ? sample->before.node.disk : sample->before.node.state);
  g_autoptr (json_t) after = parse_attributes (self, is_on_disk ? sample->after.node.disk : sample->after.node.state);
  ElectorVoting *voting = &self->voting;
  const char *name = NULL;
  json_t *value = NULL;

  json_object_foreach (after, name, value)
    {
      g_autofree char *blank = format_attribute (before, name);
      g_autofree char *held = format_attribute (after, name);
      g_autoptr (json_t) changed = json_copy (after);
      g_autofree char *text = NULL;
      ElectorScriptState voter = sample->after;

      if (strcmp (blank, held) == 0 || voting->n_attributes == G_N_ELEMENTS (voting->attributes))
        continue;
      if (json_object_get (before, name) != NULL)
        json_object_set (changed, name, json_object_get (before, name));
      else
        json_object_del (changed, name);
      text = elector_canonical_format (changed);
      *(is_on_disk ? &voter.node.disk : &voter.node.state) = elector_text_table_add (self->script->texts, text);
      if (grants_rival (self, voter))
        voting->attributes[voting->n_attributes++] = (ElectorVoteAttribute) {
          g_string_chunk_insert (self->script->strings, name),
          g_string_chunk_insert (self->script->strings, blank),
          is_on_disk,
          is_number (held, elector_config_get_id (self->config, sample->request.from)),
        };
    }
}

static gboolean
has_stored_vote (const Learner *self, const ElectorScriptState *voter, ElectorNodeId candidate)
{
  g_autoptr (json_t) disk = parse_attributes (self, voter->node.disk);
  g_autofree char *vote = format_attribute (disk, "voted_for");

  return is_number (vote, elector_config_get_id (self->config, candidate));
}

static gboolean
stores_rejected_candidate (Learner *self, ElectorScriptState voter, ElectorInput request)
{
  gboolean grants = try_step (self, &voter, request, TRUE);

  return !grants && has_stored_vote (self, &voter, request.message.from);
}

static gboolean
decides_by_voted_for (const ElectorVoting *voting)
{
  for (guint i = 0; i < voting->n_attributes; i++)
    if (voting->attributes[i].is_on_disk && g_str_equal (voting->attributes[i].name, "voted_for"))
      return TRUE;
  return FALSE;
}

/* disk.voted_for holds the vote if a grant stores the candidate there. The program need not read the attribute: a node
 * that votes only as it enters a term is kept from voting twice by its term alone. But an attribute that decides
 * nothing, and that also stores rejected candidates, only names the last sender. */
static gboolean
keeps_vote_in_voted_for (Learner *self)
{
  const ElectorVoteSample *first = &self->samples[0];
  const ElectorVoteSample *last = &self->samples[self->n_samples - 1];

  if (!has_stored_vote (self, &first->after, first->request.from))
    return FALSE;
  if (decides_by_voted_for (&self->voting))
    return TRUE;
  return !stores_rejected_candidate (self, first->after, make_rival_request (self, first))
         && !stores_rejected_candidate (self, last->after, make_stale_request (self));
}

static gboolean
grants_rival_after_crash (Learner *self)
{
  const ElectorVoteSample *sample = &self->samples[0];
  gsize n_kept = self->script->protocol.persistent_size;
  ElectorScriptState voter = sample->after;

  memset ((guint8 *) &voter + n_kept, 0, sizeof voter - n_kept);
  try_step (self, &voter,
            (ElectorInput) { .kind = ELECTOR_INPUT_RECOVER, .node = sample->request.to, .clock = sample->clock },
            FALSE);
  return grants_rival (self, voter);
}

/* The replies of the samples are grants if a rival's request and a stale one get no such reply. If one of them does,
 * either the program is wrong or the reply does not mean yes, so it must elect a candidate. A field that
 * varies may be what says no, unless a rejection has been seen that differs otherwise. */
void
elector_script_learn_voting (ElectorScript *script, const ElectorConfig *config, const ElectorVoteSample *samples,
                             guint n_samples, guint64 other_types)
{
  Learner self = { script, config, samples, n_samples, { .is_known = TRUE } };
  ElectorVoting *voting = &self.voting;
  gboolean votes_twice = FALSE;
  gboolean votes_stale = FALSE;

  if (!learn_form (&self, TRUE, &voting->request) || !learn_form (&self, FALSE, &voting->grant))
    return;
  relax_request (&voting->request, (other_types >> voting->request.type & 1) != 0);
  relax_echoes (&self);
  voting->answer_types = G_GUINT64_CONSTANT (1) << voting->grant.type;
  votes_twice = grants_rival (&self, samples[0].after);
  votes_stale = grants_stale_request (&self);
  if (is_vague (&voting->grant) && (votes_twice || votes_stale || !self.has_seen_rejection))
    return;
  if (((votes_twice || votes_stale) && !elects (&self, samples[0].reply)) || script->failure != NULL)
    return;
  relax_grant (&self, votes_twice, votes_stale);
  voting->is_lost_in_crash = !votes_twice && grants_rival_after_crash (&self);
  for (int is_on_disk = TRUE; is_on_disk >= FALSE && !votes_twice && !script->description.is_stateful; is_on_disk--)
    learn_attributes (&self, is_on_disk);
  voting->is_in_voted_for = keeps_vote_in_voted_for (&self);
  script->inference.voting = *voting;
}

/* --- Steps --- */

static gboolean
is_vote_request (ElectorScript *script, const ElectorConfig *config, const ElectorScriptKey *key)
{
  const ElectorVoting *voting = &script->inference.voting;
  ElectorMessage message = { .type = (guint8) key->which, .from = key->peer, .to = key->id };
  g_auto (Content) content = { 0 };

  if (!voting->is_known || key->kind != ELECTOR_INPUT_MESSAGE || key->which != voting->request.type)
    return FALSE;
  message.values[ELECTOR_FIELDS_VALUE] = key->fields;
  content = read_message (script, config, &message);
  return has_form (&content, &voting->request, 0);
}

static gboolean
has_type (ElectorScript *script, const ElectorReplySend *send, guint type)
{
  return elector_script_learn_message (script, send->name, NULL) == (int) type;
}

/* Returns FALSE if a step leaves the node's disk, or else its memory, as it was. */
static gboolean
changes_state (ElectorScript *script, const ElectorScriptKey *key, const ElectorReply *reply, gboolean is_on_disk)
{
  if (is_on_disk)
    return !reply->keeps_disk && g_strcmp0 (reply->disk, elector_text_table_get (script->texts, key->node.disk)) != 0;
  return g_strcmp0 (reply->state, elector_text_table_get (script->texts, key->node.state)) != 0;
}

static const json_t *
get_attributes (ElectorScript *script, const ElectorReply *reply, gboolean is_on_disk)
{
  return elector_connection_parse_attributes (script->connection, is_on_disk ? reply->disk : reply->state);
}

/* Whether a step changes an attribute on disk, or else in memory, that holds the vote. */
static gboolean
changes_vote (ElectorScript *script, const ElectorScriptKey *key, const ElectorReply *reply, gboolean is_on_disk)
{
  const ElectorVoting *voting = &script->inference.voting;
  const char *text = elector_text_table_get (script->texts, is_on_disk ? key->node.disk : key->node.state);

  for (const ElectorVoteAttribute *it = voting->attributes; it < voting->attributes + voting->n_attributes; it++)
    {
      g_autofree char *old = NULL;
      g_autofree char *now = NULL;

      if (it->is_on_disk != is_on_disk || !changes_state (script, key, reply, is_on_disk))
        continue;
      old = format_attribute (elector_connection_parse_attributes (script->connection, text), it->name);
      now = format_attribute (get_attributes (script, reply, is_on_disk), it->name);
      if (strcmp (old, now) != 0)
        return TRUE;
    }
  return FALSE;
}

/* Whether a step changes an attribute on disk that holds the vote; or any there, if none is known to hold it. */
static gboolean
stores_vote (ElectorScript *script, const ElectorScriptKey *key, const ElectorReply *reply)
{
  if (script->inference.voting.n_attributes == 0)
    return changes_state (script, key, reply, TRUE);
  return changes_vote (script, key, reply, TRUE);
}

/* A grant of a past term that stores no vote only repeats one. */
static gboolean
sends_grant (ElectorScript *script, const ElectorConfig *config, const ElectorScriptKey *key, const ElectorReply *reply,
             gboolean counts_repetitions)
{
  const ElectorVoting *voting = &script->inference.voting;

  for (guint i = 0; i < reply->sends->len; i++)
    {
      const ElectorReplySend *send = &g_array_index (reply->sends, ElectorReplySend, i);
      g_auto (Content) content = { 0 };
      guint32 term = reply->term;

      if (send->to != elector_config_get_id (config, key->peer) || !has_type (script, send, voting->grant.type))
        continue;
      content = read_send (voting->grant.type, elector_config_get_id (config, key->id), send);
      if (is_grant (voting, &content, &term))
        return counts_repetitions || term >= reply->term || stores_vote (script, key, reply);
    }
  return FALSE;
}

static gboolean
sends_request (ElectorScript *script, const ElectorReply *reply)
{
  const ElectorMessageForm *form = &script->inference.voting.request;

  for (guint i = 0; i < reply->sends->len; i++)
    {
      const ElectorReplySend *send = &g_array_index (reply->sends, ElectorReplySend, i);
      g_auto (Content) content = { 0 };

      if (!has_type (script, send, form->type))
        continue;
      content = read_send (form->type, 0, send);
      if (has_form (&content, form, 0))
        return TRUE;
    }
  return FALSE;
}

/* Whether an attribute that holds the vote is blank again, or has stopped naming a node. A candidate may mark its own
 * vote in any way. */
static gboolean
has_no_vote (ElectorScript *script, const ElectorConfig *config, const ElectorReply *reply, gboolean is_own)
{
  const ElectorVoting *voting = &script->inference.voting;

  for (guint i = 0; i < voting->n_attributes; i++)
    {
      const ElectorVoteAttribute *attribute = &voting->attributes[i];
      const json_t *attributes = get_attributes (script, reply, attribute->is_on_disk);
      json_t *value = json_object_get (attributes, attribute->name);
      g_autofree char *text = format_attribute (attributes, attribute->name);

      if (strcmp (text, attribute->blank) == 0 || strcmp (text, "null") == 0)
        return TRUE;
      if (attribute->holds_id && !is_own
          && (!json_is_integer (value)
              || elector_config_find_id (config, (guint64) json_integer_value (value)) == ELECTOR_NO_NODE))
        return TRUE;
    }
  return FALSE;
}

/* Whether a message makes a node store a vote in its present term. A step that changes the term may also reset the
 * attribute to some other blank value, so it does not count. */
static gboolean
stores_vote_in_term (ElectorScript *script, const ElectorConfig *config, const ElectorScriptKey *key,
                     const ElectorReply *reply)
{
  return key->kind == ELECTOR_INPUT_MESSAGE && reply->term == key->node.term
         && (changes_vote (script, key, reply, TRUE) || changes_vote (script, key, reply, FALSE))
         && !has_no_vote (script, config, reply, FALSE);
}

/* A node votes for a candidate when it answers its request with a grant, and for itself when it requests votes in a new
 * term. It also votes for the sender of a message by storing a vote, as it would with voted_for. The vote lasts until
 * the term ends or the node forgets it. */
ElectorNodeId
elector_script_infer_vote (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key,
                           const ElectorReply *reply)
{
  const ElectorVoting *voting = &self->inference.voting;
  ElectorNodeId vote = key->node.vote;

  if (!voting->is_known)
    return ELECTOR_NO_NODE;
  if ((is_vote_request (self, config, key) && sends_grant (self, config, key, reply, FALSE))
      || stores_vote_in_term (self, config, key, reply))
    return key->peer;
  if (reply->term != key->node.term)
    vote = ELECTOR_NO_NODE;
  if (vote == ELECTOR_NO_NODE && (reply->term > key->node.term || key->node.role == ELECTOR_ROLE_CANDIDATE)
      && sends_request (self, reply))
    vote = key->id;
  if (vote == ELECTOR_NO_NODE || (key->kind == ELECTOR_INPUT_RECOVER && voting->is_lost_in_crash)
      || has_no_vote (self, config, reply, vote == key->id))
    return ELECTOR_NO_NODE;
  return vote;
}

gboolean
elector_script_rejects_candidate (ElectorScript *self, const ElectorConfig *config, const ElectorScriptKey *key,
                                  const ElectorReply *reply, const ElectorMessage *answer)
{
  return answer->to == key->peer && (self->inference.voting.answer_types >> answer->type & 1) != 0
         && is_vote_request (self, config, key) && !sends_grant (self, config, key, reply, TRUE);
}
