/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/steps.h"

#include <string.h>

const ElectorRunStep *
elector_steps_find (const ElectorSteps *self, guint position)
{
  guint n_before = ELECTOR_BISECT (i, 1, self->items->len, elector_steps_get (self, i)->position <= position);

  return elector_steps_get (self, n_before - 1);
}

gboolean
elector_steps_is_receipt (const ElectorSteps *self, const ElectorRunStep *step)
{
  return step->head.kind == ELECTOR_RECORD_DELIVER && step->source != NULL && step->source->node == step->head.peer
         && step->head.peer != step->node
         && !elector_protocol_is_client_message (self->config->protocol, step->head.detail);
}

gboolean
elector_steps_is_rejection (const ElectorSteps *self, const ElectorRunStep *step)
{
  return elector_protocol_get_meaning (self->config->protocol, step->message.type, step->message.flags)
         == ELECTOR_MEANING_NO;
}

/* A copy that the scenario has made of a message in flight comes from the same step as the original. */
static guint
find_original (const ElectorSteps *self, GHashTable *messages, guint sent)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, sent);
  const ElectorMessage *copy = g_hash_table_lookup (messages, GUINT_TO_POINTER (sent));

  if (record->kind != ELECTOR_RECORD_DUPLICATE || !elector_record_is_fault (record) || copy == NULL)
    return sent;
  for (guint i = sent; i-- > 0;)
    {
      const ElectorMessage *other = g_hash_table_lookup (messages, GUINT_TO_POINTER (i));

      if (other != NULL && elector_trace_get_record (self->trace, i)->kind == ELECTOR_RECORD_SEND
          && memcmp (other, copy, sizeof *copy) == 0)
        return i;
    }
  return sent;
}

static void
read_message (const ElectorSteps *self, GHashTable *messages, ElectorRunStep *step)
{
  const ElectorMessage *message = g_hash_table_lookup (messages, GUINT_TO_POINTER (step->head.cause));

  if ((step->head.kind != ELECTOR_RECORD_DELIVER && step->head.kind != ELECTOR_RECORD_DROP) || message == NULL)
    return;
  step->message = *message;
  step->source = elector_steps_find (self, find_original (self, messages, step->head.cause));
}

gboolean
elector_steps_reports_x (const ElectorSteps *self, const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_VALUE && record->detail == ELECTOR_PROGRAM_VALUE_X
         && elector_protocol_reports_x (self->config->protocol);
}

/* Call this after the ACCEPT has been folded. A write without an entry is uncommitted if it has only just arrived.
 * Otherwise the program may have appended it where Elector cannot see that. */
static gboolean
is_uncommitted (ElectorSteps *self, const ElectorRunStep *step, const ElectorRecord *accept)
{
  const ElectorLoggedWrite *write = elector_logs_find_number (&self->final.logs, accept->a);

  if (self->config->protocol->answers_writes && !elector_protocol_shows_log (self->config->protocol))
    return FALSE;
  if (write != NULL && !self->final.logs.is_unknown)
    return !elector_logs_has_committed (&self->final.logs, write);
  return self->final.nodes[step->node - 1].commit <= step->before.commit
         && (step->head.kind == ELECTOR_RECORD_WRITE
             || (step->head.kind == ELECTOR_RECORD_DELIVER
                 && elector_protocol_is_client_message (self->config->protocol, step->head.detail)));
}

static void
fold_records (ElectorSteps *self, const ElectorRunDetails *details, ElectorRunStep *step)
{
  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      elector_safety_fold (&self->final, record);
      step->has_voted |= record->kind == ELECTOR_RECORD_VOTE;
      step->clears_vote |= g_hash_table_contains (details->cleared_votes, GUINT_TO_POINTER (i));
      step->has_assigned |= g_hash_table_contains (details->assignments, GUINT_TO_POINTER (i));
      if (step->assignments == NULL)
        step->assignments = g_hash_table_lookup (details->assignments, GUINT_TO_POINTER (i));
      step->has_accepted |= record->kind == ELECTOR_RECORD_ACCEPT;
      step->has_accepted_uncommitted |= record->kind == ELECTOR_RECORD_ACCEPT && is_uncommitted (self, step, record);
      step->has_answered |= record->kind == ELECTOR_RECORD_ANSWER;
      step->has_changed_x |= elector_steps_reports_x (self, record) && record->a != ELECTOR_VALUE_UNKNOWN;
      step->has_failed |= record->kind == ELECTOR_RECORD_ERROR;
      if (record->kind == ELECTOR_RECORD_SEND)
        {
          step->has_sent = TRUE;
          step->has_sent_news |= (self->config->protocol->quiet_messages >> record->detail & 1) == 0;
        }
    }
  elector_safety_check (&self->final);
}

ElectorSteps *
elector_steps_new (ElectorTrace *trace, const ElectorRunDetails *details)
{
  ElectorSteps *self = g_new0 (ElectorSteps, 1);
  const ElectorConfig *config = elector_trace_get_config (trace);
  g_autofree const ElectorRunStep **latest = g_new0 (const ElectorRunStep *, config->n_nodes + 1);
  gboolean keeps_vote = (elector_config_get_persistent_fields (config) >> ELECTOR_FIELD_VOTE & 1) != 0;

  *self = (ElectorSteps) { .trace = trace, .config = config, .items = g_ptr_array_new_with_free_func (g_free) };
  self->messages = details->messages;
  self->lines = details->lines;
  self->opaque_types = details->opaque_types;
  elector_safety_init (&self->final, config);
  for (guint position = 0; position < elector_trace_get_length (trace);)
    {
      ElectorRunStep *step = g_new0 (ElectorRunStep, 1);

      step->index = self->items->len;
      step->position = position;
      step->end = position = elector_trace_find_event_end (trace, position);
      step->head = *elector_trace_get_record (trace, step->position);
      step->node = elector_record_get_actor (&step->head);
      read_message (self, details->messages, step);
      g_ptr_array_add (self->items, step);
      if (step->node != ELECTOR_NO_NODE)
        step->before = self->final.nodes[step->node - 1];
      fold_records (self, details, step);
      if (step->node == ELECTOR_NO_NODE)
        continue;
      step->after = self->final.nodes[step->node - 1];
      if (config->protocol->script == NULL)
        step->clears_vote = step->head.kind == ELECTOR_RECORD_RECOVER && !keeps_vote;
      step->previous = latest[step->node];
      latest[step->node] = step;
    }
  return self;
}

void
elector_steps_free (ElectorSteps *self)
{
  g_ptr_array_unref (self->items);
  elector_safety_clear (&self->final);
  g_free (self);
}
