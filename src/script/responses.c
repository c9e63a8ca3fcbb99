/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/responses.h"

#include "core/node-ids.h"

#include <glib/gi18n-lib.h>

/* Only a Python program can defer a write. Its reply lists each call of accept_deferred_write() as the line of the
 * call, and whether the node led then. */
void
elector_responses_init (ElectorResponses *self, const ElectorProtocol *protocol, const ElectorConfig *config,
                        const ElectorScriptKey *key, const ElectorReply *reply)
{
  const json_t *root = protocol->source != NULL ? reply->root : NULL;
  const json_t *calls = json_object_get (root, "accept_deferred");
  gboolean steps_down = FALSE;
  gsize i = 0;

  *self = (ElectorResponses) { .protocol = protocol, .key = key, .reply = reply, .n_left = key->node.n_deferred };
  self->leads = reply->leader == elector_config_get_id (config, key->id);
  self->defers = key->kind == ELECTOR_INPUT_WRITE && self->leads && json_is_true (json_object_get (root, "defer"));

  /* A leader of two terms in a row is a new leader. */
  steps_down = !self->leads || ((protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0 && reply->term != key->node.term);
  for (; steps_down && self->n_left > 0 && json_is_true (json_array_get (json_array_get (calls, i), 1)); i++)
    {
      self->n_before++;
      self->n_left--;
    }
  self->n_left = (steps_down ? 0 : self->n_left) + (guint32) self->defers;
  self->n_after = (guint32) MIN (json_array_size (calls) - i, self->n_left);
  self->n_left -= self->n_after;

  /* Without a log, a late acknowledgment may still arrive after a crash or a step-down, and then accepts nothing. */
  if (elector_protocol_shows_log (protocol))
    self->needless_call = json_array_get (calls, i + self->n_after);
}

static const ElectorReplyResponse *
get_response (const ElectorResponses *self, guint index)
{
  const GArray *responses = self->reply->responses;

  if (responses == NULL || index >= responses->len || !elector_protocol_stores_x (self->protocol))
    return NULL;
  return &g_array_index (responses, ElectorReplyResponse, index);
}

/* Returns NULL if a response fits the program and the step. The Python host sends no other. */
static const char *
check_response (const ElectorResponses *self, const ElectorReplyResponse *response)
{
  ElectorInputKind kind = response->is_write ? ELECTOR_INPUT_WRITE : ELECTOR_INPUT_READ;
  gboolean forwards = response->action == (response->is_write ? (guint) ELECTOR_WRITE_FORWARD : ELECTOR_READ_FORWARD);

  if (response->is_write && !self->protocol->answers_writes)
    return _ ("The reply responds to a write, but the hello reply lacks “answers_writes”.");
  if (forwards && (self->key->kind != kind || self->key->fields != response->operation))
    return _ ("A read or a write can be forwarded only in the step in which it arrives.");
  return NULL;
}

ElectorReplyError
elector_responses_find_error (const ElectorResponses *self)
{
  ElectorReplyError error = { 0 };

  if (self->needless_call != NULL)
    {
      error.text =
          _ ("The node accepts a deferred write, but none is waiting. Each is accepted only once, and a leader "
             "loses those that wait when it steps down.");
      error.line = (guint32) CLAMP (json_integer_value (json_array_get (self->needless_call, 0)), 0, G_MAXINT32);
    }
  for (guint i = 0; error.text == NULL && get_response (self, i) != NULL; i++)
    error.text = check_response (self, get_response (self, i));
  return error;
}

void
elector_responses_add_before_step_down (const ElectorResponses *self, ElectorEffects *effects)
{
  for (guint32 i = 0; i < self->n_before; i++)
    elector_effects_write (effects, ELECTOR_WRITE_ACCEPT_DEFERRED, 0);
}

void
elector_responses_add_deferral (const ElectorResponses *self, ElectorEffects *effects)
{
  if (self->defers)
    elector_effects_write (effects, ELECTOR_WRITE_DEFER, 0);
}

/* Without a log, a write is accepted at once unless it is deferred. */
static gboolean
accepts_at_once (const ElectorResponses *self)
{
  if (self->key->kind != ELECTOR_INPUT_WRITE || self->protocol->answers_writes)
    return FALSE;
  if (self->protocol->source != NULL && json_is_true (json_object_get (self->reply->root, "defer")))
    return FALSE;
  if (elector_protocol_shows_log (self->protocol) || self->protocol->has_unseen_log)
    return self->reply->accepts && self->leads;
  return TRUE;
}

static void
add_response (const ElectorResponses *self, const ElectorReplyResponse *response, ElectorEffects *effects)
{
  gboolean needs_log = !response->is_write && response->action == ELECTOR_READ_ANSWER_INDEX && response->argument > 0;
  ElectorRecord *effect = NULL;

  if (needs_log && self->reply->runs == NULL)
    elector_effects_fail (
        effects,
        _ ("it answers read %u from its log, but the terms of that log are unknown; answer with a value instead"),
        response->operation);
  if (response->is_write)
    effect = elector_effects_write (effects, (ElectorWriteAction) response->action, response->operation);
  else
    effect =
        elector_effects_read (effects, (ElectorReadAction) response->action, response->operation, response->argument);
  effect->peer = (ElectorNodeId) (response->line <= ELECTOR_SCRIPT_LINES_MAX ? response->line : 0);
}

void
elector_responses_add (const ElectorResponses *self, ElectorEffects *effects)
{
  if (accepts_at_once (self))
    elector_effects_commit (effects, 0);
  for (guint32 i = 0; i < self->n_after; i++)
    elector_effects_write (effects, ELECTOR_WRITE_ACCEPT_DEFERRED, 0);
  for (guint i = 0; get_response (self, i) != NULL; i++)
    add_response (self, get_response (self, i), effects);
}
