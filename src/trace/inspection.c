/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/inspection.h"

#include "base/units.h"
#include "core/node-text.h"
#include "core/stores.h"
#include "trace/history.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define NONE ELECTOR_NO_RECORD

/* Longer runs of one term are written with a count. */
#define MAX_SPELLED_RUN 5

/* Of a log with more terms, only the end is written. */
#define MAX_RUNS 200

void
elector_inspection_init (ElectorInspection *self)
{
  memset (self, 0, sizeof *self);
  self->event = self->step = self->belief = NONE;
  self->past_position = G_MAXUINT;
  self->inbox = g_array_new (FALSE, FALSE, sizeof (ElectorStateFlight));
}

void
elector_inspection_clear (ElectorInspection *self)
{
  g_clear_object (&self->trace);
  g_clear_pointer (&self->inbox, g_array_unref);
  elector_state_clear (&self->past);
}

/* --- Since when, and why: records of the trace --- */

/* Keeps what it knows as far as it still is in the past, and looks at nothing twice going forward. */
static void
learn (ElectorInspection *self, guint position)
{
  const struct
  {
    guint *found;
    guint64 kinds;
  } facts[] = {
    /* The node does something, or something is done to it. */
    { &self->event, ELECTOR_RECORD_KINDS (BOOT, RESUME) | ELECTOR_RECORD_KINDS (STEP, VALUE) },
    { &self->step, ELECTOR_RECORD_KINDS (STEP, STEP) },
    { &self->belief, ELECTOR_RECORD_KINDS (LEADER, LEADER) | ELECTOR_RECORD_KINDS (CRASH, CRASH) },
  };

  for (guint fact = 0; fact < G_N_ELEMENTS (facts); fact++)
    {
      gboolean anew = *facts[fact].found != NONE && *facts[fact].found >= position;
      guint last = elector_history_find_last (elector_trace_get_history (self->trace), anew ? 0 : self->position,
                                              position, facts[fact].kinds, self->node);

      if (anew || last != NONE)
        *facts[fact].found = last;
    }
  if (self->event != NONE)
    self->event = elector_trace_find_event (self->trace, self->event);
  self->position = position;
}

/* --- What it holds --- */

static void
read_values (const ElectorState *state, ElectorNodeId id, ElectorNodeValues *values)
{
  const ElectorNodeState *node = elector_state_get_node (state, id);
  gboolean votes = node->vote_term == node->status.term && !node->forgot_vote;

  *values = (ElectorNodeValues) {
    .fields = {
      [ELECTOR_FIELD_ROLE] = node->status.role,
      [ELECTOR_FIELD_LEADER] = node->status.leader,
      [ELECTOR_FIELD_TERM] = node->status.term,
      [ELECTOR_FIELD_VOTE] = votes ? node->vote : ELECTOR_NO_NODE,
      [ELECTOR_FIELD_LOG_LENGTH] = node->log_length,
      [ELECTOR_FIELD_LOG_TERM] = node->log_term,
      [ELECTOR_FIELD_COMMIT] = node->commit,
    },
    .condition = (ElectorCondition) node->status.condition,
  };
  memcpy (&values->fields[ELECTOR_FIELD_VALUES], node->values, sizeof node->values);
}

static const char *
get_role (const ElectorInspection *self, const ElectorNodeValues *values)
{
  return elector_node_label_get_role (elector_trace_get_config (self->trace), self->node,
                                      (ElectorRole) values->fields[ELECTOR_FIELD_ROLE],
                                      values->fields[ELECTOR_FIELD_LEADER]);
}

/* What it held at the pinned state, or before the last event. */
static void
read_before (ElectorInspection *self)
{
  guint position = self->pinned ? self->pin_position : self->event;

  self->before = self->values;
  if (position == NONE)
    return;
  elector_trace_seek (self->trace, &self->past, &self->past_position, position,
                      self->pinned ? self->pin_time : elector_trace_get_record (self->trace, position)->time);
  read_values (&self->past, self->node, &self->before);
}

static int
compare_items (gconstpointer a, gconstpointer b)
{
  const ElectorStateFlight *one = a, *other = b;

  if (one->due != other->due)
    return one->due < other->due ? -1 : 1;
  return (int) one->from - (int) other->from;
}

static void
read_inbox (ElectorInspection *self, const ElectorState *state)
{
  g_array_set_size (self->inbox, 0);
  for (guint i = 0; i < state->n_flights; i++)
    if (state->flights[i].from != ELECTOR_NO_NODE && state->flights[i].to == self->node)
      g_array_append_val (self->inbox, state->flights[i]);
  g_array_sort (self->inbox, compare_items);
}

/* Inspects a node of another trace, or another node. A pinned state is one of all nodes. It stays if the run is
 * replaced by one that shares its past: it is given up where the cursor of the other one comes to be before it. */
void
elector_inspection_set_node (ElectorInspection *self, ElectorTrace *trace, ElectorNodeId node)
{
  if (self->trace == trace && self->node == node)
    return;
  if (g_set_object (&self->trace, trace))
    {
      elector_state_clear (&self->past);
      memset (&self->past, 0, sizeof self->past);
      self->past_position = G_MAXUINT;
      self->other_trace = TRUE;
    }
  self->node = node;
  self->position = 0;
  self->event = self->step = self->belief = NONE;
}

/* state: what is the case at the cursor; position: how many records of the trace are before it. */
void
elector_inspection_update (ElectorInspection *self, const ElectorState *state, guint position)
{
  g_return_if_fail (self->trace != NULL && position <= elector_trace_get_length (self->trace));

  if (self->other_trace && (self->pin_time > state->time || self->pin_position > position))
    self->pinned = FALSE;
  self->other_trace = FALSE;
  learn (self, position);
  read_values (state, self->node, &self->values);
  read_before (self);
  read_inbox (self, state);
}

/* From now on changes are those since now, which is the state of the last update. */
void
elector_inspection_pin (ElectorInspection *self, const ElectorState *state)
{
  g_return_if_fail (self->trace != NULL);

  self->pinned = TRUE;
  self->pin_position = self->position;
  self->pin_time = state->time;
  self->before = self->values;
}

/* From now on changes are those of the last event at the node. */
void
elector_inspection_unpin (ElectorInspection *self)
{
  self->pinned = FALSE;
  if (self->trace != NULL)
    read_before (self);
}

gboolean
elector_inspection_has_changed (const ElectorInspection *self, ElectorField field)
{
  if (field == ELECTOR_FIELD_ROLE && !g_str_equal (get_role (self, &self->values), get_role (self, &self->before)))
    return TRUE;
  return self->values.fields[field] != self->before.fields[field];
}

/* --- In words --- */

static gboolean
is_node (const ElectorProtocol *protocol, ElectorField field)
{
  if (field >= ELECTOR_FIELD_VALUES)
    return protocol->values[field - ELECTOR_FIELD_VALUES].kind == ELECTOR_VALUE_NODE;
  return field == ELECTOR_FIELD_LEADER || field == ELECTOR_FIELD_VOTE;
}

/* The value of a field, for people. Translated, like all that follows. */
char *
elector_inspection_format_value (const ElectorInspection *self, ElectorField field)
{
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  guint32 value = self->values.fields[field];

  if (field == ELECTOR_FIELD_ROLE)
    return g_strdup (get_role (self, &self->values));
  if (field == ELECTOR_FIELD_COMMIT && value == 0)
    /* Translators: how many entries of a log are safe */
    return g_strdup (_("Unknown"));
  if (field >= ELECTOR_FIELD_VALUES && !is_node (config->protocol, field))
    return elector_config_format_value (config, &config->protocol->values[field - ELECTOR_FIELD_VALUES], value);
  if (!is_node (config->protocol, field))
    return g_strdup_printf ("%u", value);
  if (value == ELECTOR_NO_NODE)
    return g_strdup (_("Nobody"));
  return value == self->node ? g_strdup (_("Itself"))
                             : elector_config_title_node (config, value);
}

/* Returns the terms of a log's entries: "1 1 4 4 4", or "1 4×20" for a long run. */
char *
elector_format_log_terms (ElectorEntries log)
{
  g_autoptr (GArray) runs = elector_entries_list_runs (log);
  guint first = runs->len - MIN (runs->len, MAX_RUNS);
  GString *text;

  if (runs->len == 0)
    return g_strdup (C_("log", "empty"));
  text = g_string_new (first > 0 ? "… " : "");
  for (guint i = first; i < runs->len; i++)
    {
      const ElectorTermRun *run = &g_array_index (runs, ElectorTermRun, i);

      if (run->count > MAX_SPELLED_RUN)
        g_string_append_printf (text, "%u×%u ", run->term, run->count);
      for (guint k = 0; k < run->count && run->count <= MAX_SPELLED_RUN; k++)
        g_string_append_printf (text, "%u ", run->term);
    }
  return g_string_free (g_string_truncate (text, text->len - 1), FALSE);
}

/* "Believes in node 5 since 0:02.100". */
char *
elector_inspection_format_belief (const ElectorInspection *self)
{
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  guint32 leader = self->values.fields[ELECTOR_FIELD_LEADER];
  g_autofree char *since = NULL;

  if (self->belief == NONE)
    return g_strdup (_("Has never known a leader"));
  since = elector_format_seconds (elector_trace_get_record (self->trace, self->belief)->time);
  if (leader == ELECTOR_NO_NODE)
    return g_strdup_printf (_("Has had no leader since %s"), since);
  if (leader == self->node)
    return g_strdup_printf (_("Has considered itself the leader since %s"), since);
  return g_strdup_printf (elector_config_is_server (config, self->node) ? _("Has recorded node %s as the leader since %s")
                                                                        : _("Has followed node %s since %s"),
                          elector_config_name_node (config, leader), since);
}

static void
append_sentence (const ElectorInspection *self, GString *text, guint position)
{
  g_autofree char *sentence = elector_record_format (elector_trace_get_record (self->trace, position),
                                                     elector_trace_get_config (self->trace));

  /* The steps of a script quote its lines, which are no sentences. */
  if (text->len > 0)
    g_string_append_c (text, elector_trace_get_config (self->trace)->protocol->source != NULL ? '\n' : ' ');
  g_string_append (text, sentence);
}

/* Why it believes as it does: the steps that it ran when it began to, or what happened to it, in sentences. NULL if it
 * has never known a leader. */
char *
elector_inspection_format_reason (const ElectorInspection *self)
{
  GString *text;
  guint head;

  if (self->belief == NONE)
    return NULL;
  text = g_string_new (NULL);
  head = elector_trace_find_event (self->trace, self->belief);
  for (guint i = head; i < self->belief; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      if (record->kind == ELECTOR_RECORD_STEP && record->node == self->node)
        append_sentence (self, text, i);
    }
  if (text->len == 0)
    append_sentence (self, text, head);
  return g_string_free (text, FALSE);
}
