/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A caption names what began the event, and then at most two actions of the node. An algorithm's labeled steps give the
 * actions: the first is its reaction, and the last is the outcome. No later action displaces a change of role or of
 * leader. A program has no such steps, so there the actions are its most important change and what it sent. */

#include "trace/event-text.h"

#include "base/text-template.h"
#include "core/node-set.h"
#include "core/node-text.h"
#include "core/stores.h"
#include "core/vocabulary.h"
#include "trace/history.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* In characters: about one line above the stage. A longer caption gives up one action. */
#define MAX_LENGTH 88

#define MAX_NAMED_RECEIVERS 4

typedef struct
{
  ElectorTrace *trace;
  const ElectorConfig *config;
  const ElectorRecord *head;
  guint event;
  guint end;
  char *first;                /* an action, like "answers OK"; NULL unless there are two */
  char *last;                 /* NULL if there is none */
  const char *change;         /* the one of them that has last changed the node's role or leader, or NULL */
  gboolean is_first_compound; /* It has several clauses, so that "and" could not add another one clearly. */
} Caption;

/* Returns a record of the event, or NULL if it is another node's. */
static const ElectorRecord *
get_own_record (const Caption *self, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);

  return record->node == self->head->node ? record : NULL;
}

static const ElectorRecord *
find_record (const Caption *self, ElectorRecordKind kind)
{
  for (guint i = self->event + 1; i < self->end; i++)
    if (get_own_record (self, i) != NULL && get_own_record (self, i)->kind == kind)
      return get_own_record (self, i);
  return NULL;
}

/* Takes over action, which may be NULL. Returns whether it has become the last one. */
static gboolean
add_action (Caption *self, char *action)
{
  if (action == NULL || g_strcmp0 (action, self->first) == 0 || g_strcmp0 (action, self->last) == 0)
    {
      g_free (action);
      return FALSE;
    }
  if (self->first == NULL)
    self->first = self->last;
  else
    g_free (self->last);
  self->last = action;
  return TRUE;
}

/* --- Actions from labeled steps --- */

/* The effects of a step follow its record, up to the next step. */
static gboolean
changes_role (const Caption *self, guint step)
{
  for (guint i = step + 1; i < self->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      if (record->kind == ELECTOR_RECORD_STEP)
        break;
      if (record->kind == ELECTOR_RECORD_ROLE
          || (record->kind == ELECTOR_RECORD_LEADER && record->peer != ELECTOR_NO_NODE))
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_compound (const ElectorStep *step)
{
  const char *english = step->brief != NULL ? step->brief : step->reason;

  return strstr (english, " and ") != NULL || strstr (english, ", ") != NULL || strstr (english, ": ") != NULL;
}

static void
add_step (Caption *self, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);
  gboolean is_change = changes_role (self, position);
  gboolean would_displace_change = self->first != NULL && self->change == self->last && !is_change;
  char *action = would_displace_change ? NULL : elector_config_format_brief (self->config, record);

  if (action == NULL)
    return;
  if (self->last == NULL)
    self->is_first_compound = is_compound (&self->config->protocol->steps[record->code]);
  if (add_action (self, action) && is_change)
    self->change = self->last;
}

static void
add_steps (Caption *self, gboolean includes_quiet)
{
  for (guint i = self->event + 1; i < self->end; i++)
    {
      const ElectorRecord *record = get_own_record (self, i);
      const ElectorStep *step = NULL;

      if (record == NULL || record->kind != ELECTOR_RECORD_STEP)
        continue;
      step = &self->config->protocol->steps[record->code];
      if (includes_quiet || !step->quiet || step->brief != NULL)
        add_step (self, i);
    }
}

/* --- Actions from effects --- */

static char *
format_role (const Caption *self, const ElectorRecord *record)
{
  if (record->detail == ELECTOR_ROLE_LEADER)
    /* Translators: this text and the next ones continue a sentence that begins with "Node 3" */
    return g_strdup (_ ("becomes the leader"));
  if (record->detail == ELECTOR_ROLE_CANDIDATE)
    return g_strdup (_ ("becomes a candidate"));
  if (record->detail == ELECTOR_ROLE_PRE_CANDIDATE)
    return g_strdup (_ ("becomes a pre-candidate"));
  /* Some systems have another word for a follower without a leader, and the record does not say whether it has one. */
  if (elector_vocabulary_get_leaderless (self->config) != NULL)
    return NULL;
  return g_strdup (_ ("becomes a follower"));
}

/* Returns NULL for a change that is not worth a caption. */
static char *
format_change (const Caption *self, const ElectorRecord *record)
{
  gboolean names_other = record->peer != ELECTOR_NO_NODE && record->peer != record->node;

  switch (record->kind)
    {
    case ELECTOR_RECORD_ROLE:
      return format_role (self, record);
    case ELECTOR_RECORD_LEADER:
      if (!names_other || elector_config_is_server (self->config, record->node))
        return NULL;
      return g_strdup_printf (_ ("follows node %u"), elector_config_get_id (self->config, record->peer));
    case ELECTOR_RECORD_VOTE:
      if (!names_other)
        return NULL;
      return g_strdup_printf (_ ("votes for node %u"), elector_config_get_id (self->config, record->peer));
    case ELECTOR_RECORD_ACCEPT:
      return g_strdup_printf (_ ("accepts write %u"), record->a);
    case ELECTOR_RECORD_REFUSE:
      return g_strdup_printf (_ ("cannot complete write %u"), record->a);
    case ELECTOR_RECORD_ANSWER:
      return g_strdup_printf (_ ("answers read %u with x = %u"), record->a, record->b);
    case ELECTOR_RECORD_REFUSE_READ:
      return g_strdup_printf (_ ("cannot answer read %u"), record->a);
    case ELECTOR_RECORD_COMMIT:
      return g_strdup_printf (_ ("commits entry %u"), record->a);
    default:
      g_return_val_if_reached (NULL);
    }
}

static char *
format_main_change (const Caption *self)
{
  static const ElectorRecordKind by_importance[] = {
    ELECTOR_RECORD_ROLE,   ELECTOR_RECORD_LEADER, ELECTOR_RECORD_VOTE,        ELECTOR_RECORD_ACCEPT,
    ELECTOR_RECORD_REFUSE, ELECTOR_RECORD_ANSWER, ELECTOR_RECORD_REFUSE_READ, ELECTOR_RECORD_COMMIT,
  };

  /* A node may pass through several roles in one event, and the last one holds. */
  for (gsize k = 0; k < G_N_ELEMENTS (by_importance); k++)
    for (guint i = self->end - 1; i > self->event; i--)
      {
        const ElectorRecord *record = get_own_record (self, i);
        char *change = record != NULL && record->kind == by_importance[k] ? format_change (self, record) : NULL;

        if (change != NULL)
          return change;
      }
  return NULL;
}

/* Names the messages of the same type as send. */
static char *
format_sends (const Caption *self, const ElectorRecord *send)
{
  const char *name = elector_protocol_get_message_name (self->config->protocol, send->detail);
  g_autofree char *list = NULL;
  ElectorNodeSet receivers = { 0 };

  for (guint i = self->event + 1; i < self->end; i++)
    {
      const ElectorRecord *record = get_own_record (self, i);

      if (record != NULL && record->kind == ELECTOR_RECORD_SEND && record->detail == send->detail)
        elector_node_set_add (&receivers, record->peer);
    }
  if (receivers.n == 1 && self->head->kind == ELECTOR_RECORD_DELIVER && send->peer == self->head->peer)
    return g_strdup_printf (_ ("replies with %s"), name);
  if (receivers.n == 1)
    return g_strdup_printf (_ ("sends %s to node %u"), name, elector_config_get_id (self->config, send->peer));
  list = elector_node_set_format (&receivers, self->config, MAX_NAMED_RECEIVERS);
  return g_strdup_printf (_ ("sends %s to nodes %s"), name, list);
}

static void
add_effects (Caption *self)
{
  const ElectorRecord *error = find_record (self, ELECTOR_RECORD_ERROR);
  const ElectorRecord *send = find_record (self, ELECTOR_RECORD_SEND);
  const ElectorRecord *timer = find_record (self, ELECTOR_RECORD_SET_TIMER);

  if (error != NULL)
    {
      add_action (self, error->b != 0 ? g_strdup_printf (_ ("stops with an error in line %u"), error->b)
                                      : g_strdup (_ ("stops with an error")));
      return;
    }
  add_action (self, format_main_change (self));
  if (send != NULL)
    add_action (self, format_sends (self, send));
  /* The timers of a recording are Elector's estimates. */
  if (self->last == NULL && timer != NULL && self->config->start == 0)
    add_action (self, g_strdup_printf (_ ("sets its %s timer"),
                                       elector_protocol_get_timer_name (self->config->protocol, timer->detail)));
}

/* --- The sentence --- */

static void
append_value (GString *text, const char *name, gconstpointer data)
{
  const Caption *self = data;
  const ElectorRecord *head = self->head;

  if (g_str_has_prefix (name, "node"))
    g_string_append_printf (text, "%u", elector_config_get_id (self->config, head->node));
  else if (g_str_has_prefix (name, "peer"))
    g_string_append_printf (text, "%u", elector_config_get_id (self->config, head->peer));
  else if (g_str_has_prefix (name, "message"))
    g_string_append (text, elector_protocol_get_message_name (self->config->protocol, head->detail));
  else if (g_str_has_prefix (name, "timer"))
    g_string_append (text, elector_protocol_get_timer_name (self->config->protocol, head->detail));
  else if (g_str_has_prefix (name, "number"))
    g_string_append_printf (text, "%u", head->a);
  else if (g_str_has_prefix (name, "first") && self->first != NULL)
    g_string_append (text, self->first);
  else if (g_str_has_prefix (name, "last") && self->last != NULL)
    g_string_append (text, self->last);
}

/* names_cause: the actions do not say what began the event, as labeled steps do. */
static const char *
choose_sentence (const Caption *self, gboolean names_cause)
{
  /* Each with one action, and with two. */
  static const char *const sentences[ELECTOR_N_RECORDS][2] = {
    /* Translators: {first} and {last} are what the node does, like "answers OK" and "starts an election" */
    [ELECTOR_RECORD_DELIVER] = { N_ ("Node {node} receives {message} from node {peer} and {last}."),
                                 N_ ("Node {node} receives {message} from node {peer}, {first} and {last}.") },
    [ELECTOR_RECORD_TIMER] = { N_ ("When its {timer} timer expires, node {node} {last}."),
                               N_ ("When its {timer} timer expires, node {node} {first} and {last}.") },
    [ELECTOR_RECORD_BOOT] = { N_ ("Node {node} starts and {last}."), N_ ("Node {node} starts, {first} and {last}.") },
    [ELECTOR_RECORD_RECOVER] = { N_ ("Node {node} recovers and {last}."),
                                 N_ ("Node {node} recovers, {first} and {last}.") },
    [ELECTOR_RECORD_WRITE] = { N_ ("Node {node} receives write {number} from the client and {last}."),
                               N_ ("Node {node} receives write {number} from the client, {first} and {last}.") },
    [ELECTOR_RECORD_READ] = { N_ ("Node {node} receives read {number} from the client and {last}."),
                              N_ ("Node {node} receives read {number} from the client, {first} and {last}.") },
  };
  ElectorRecordKind kind = self->head->kind == ELECTOR_RECORD_FIRE ? ELECTOR_RECORD_TIMER : self->head->kind;
  gboolean has_two = self->first != NULL;

  g_assert (self->last != NULL);
  if (kind == ELECTOR_RECORD_DELIVER || (names_cause && sentences[kind][has_two] != NULL))
    return _ (sentences[kind][has_two]);
  return has_two ? _ ("Node {node} {first} and {last}.") : _ ("Node {node} {last}.");
}

static char *
fill_in (const Caption *self, const char *sentence)
{
  return elector_vocabulary_reword (self->config, elector_fill_in (sentence, append_value, self));
}

static void
keep_one_action (Caption *self)
{
  if (self->change == self->first)
    {
      g_free (self->last);
      self->last = g_steal_pointer (&self->first);
    }
  g_clear_pointer (&self->first, g_free);
}

/* Returns the sentence of the actions, or NULL if the node did nothing that the trace shows. */
static char *
format_actions (Caption *self)
{
  gboolean has_labeled_steps = self->config->protocol->script == NULL;
  gboolean is_from_logs = self->config->start != 0;
  gboolean names_cause = FALSE;
  char *text = NULL;

  if (has_labeled_steps)
    add_steps (self, FALSE);
  if (has_labeled_steps && self->last == NULL)
    add_steps (self, TRUE);
  if (self->last == NULL)
    {
      add_effects (self);
      names_cause = !is_from_logs; /* A line of a log is recorded as a timer. */
    }
  if (self->last == NULL)
    return NULL;
  text = fill_in (self, choose_sentence (self, names_cause));
  if (self->first == NULL || (!self->is_first_compound && g_utf8_strlen (text, -1) <= MAX_LENGTH))
    return text;
  g_free (text);
  keep_one_action (self);
  return fill_in (self, choose_sentence (self, names_cause));
}

/* Returns the record whose own sentence says all about the event, or NULL. */
static const ElectorRecord *
find_whole_story (const Caption *self)
{
  switch (self->head->kind)
    {
    case ELECTOR_RECORD_CRASH:
    case ELECTOR_RECORD_PAUSE:
    case ELECTOR_RECORD_RESUME:
    case ELECTOR_RECORD_SHUTDOWN:
      return self->head;
    case ELECTOR_RECORD_WRITE: /* The node may be down, and then receives nothing. */
      return find_record (self, ELECTOR_RECORD_REFUSE);
    case ELECTOR_RECORD_READ:
      return find_record (self, ELECTOR_RECORD_REFUSE_READ);
    default:
      return elector_record_get_actor (self->head) == ELECTOR_NO_NODE ? self->head : NULL;
    }
}

/* A record's own sentence lists the fields of its message, which can be longer than a caption. */
static char *
format_message (const Caption *self)
{
  static const char *const losses[ELECTOR_N_DROPS] = {
    [ELECTOR_DROP_CRASHED] = N_ ("Node {node} is down and misses the {message} from node {peer}."),
    [ELECTOR_DROP_CUT] = N_ ("The {message} from node {peer} does not reach node {node}: the link is cut."),
    [ELECTOR_DROP_LOST] = N_ ("The {message} from node {peer} to node {node} is lost."),
    [ELECTOR_DROP_TAKEN] = N_ ("The {message} from node {peer} to node {node} is dropped."),
  };

  if (self->head->kind == ELECTOR_RECORD_DROP)
    return fill_in (self, _ (losses[(guint8) self->head->code]));
  return fill_in (self, _ ("Node {node} receives {message} from node {peer}."));
}

char *
elector_event_format_caption (ElectorTrace *trace, guint event)
{
  Caption self = {
    .trace = trace,
    .config = elector_trace_get_config (trace),
    .head = elector_trace_get_record (trace, event),
    .event = event,
    .end = elector_trace_find_event_end (trace, event),
  };
  const ElectorRecord *whole_story = find_whole_story (&self);
  char *text = whole_story == NULL ? format_actions (&self) : NULL;

  g_free (self.first);
  g_free (self.last);
  if (text != NULL)
    return text;
  if (self.head->kind == ELECTOR_RECORD_DELIVER || self.head->kind == ELECTOR_RECORD_DROP)
    return format_message (&self);
  return elector_record_format (whole_story != NULL ? whole_story : self.head, self.config);
}

/* --- The count --- */

/* Returns the position of the last fault up to an event, or ELECTOR_NO_RECORD. */
static guint
find_last_fault (ElectorTrace *trace, guint event)
{
  guint n_marks = 0;
  const guint32 *marks = elector_history_get_marks (elector_trace_get_history (trace), &n_marks);

  for (guint n = ELECTOR_BISECT (i, 0, n_marks, marks[i] <= event); n > 0; n--)
    if (elector_record_is_fault (elector_trace_get_record (trace, marks[n - 1])))
      return marks[n - 1];
  return ELECTOR_NO_RECORD;
}

static char *
format_count_since (ElectorRecordKind kind, guint64 count)
{
  guint n = (guint) MIN (count, G_MAXUINT);

  switch ((int) kind)
    {
    case ELECTOR_RECORD_START:
      return g_strdup_printf (_ ("step %u since the start"), n);
    case ELECTOR_RECORD_CRASH:
      return g_strdup_printf (_ ("step %u since the crash"), n);
    case ELECTOR_RECORD_RECOVER:
      return g_strdup_printf (_ ("step %u since the recovery"), n);
    case ELECTOR_RECORD_PARTITION:
      return g_strdup_printf (_ ("step %u since the partition"), n);
    case ELECTOR_RECORD_HEAL:
      return g_strdup_printf (_ ("step %u since the heal"), n);
    default:
      return g_strdup_printf (_ ("step %u since the fault"), n);
    }
}

char *
elector_event_format_count (ElectorTrace *trace, guint event)
{
  guint fault = find_last_fault (trace, event);
  guint64 count = elector_trace_count_events (trace, event + 1);
  ElectorRecordKind kind = ELECTOR_RECORD_START;

  /* The events since a fault that the trace has forgotten cannot be counted. */
  if (fault == ELECTOR_NO_RECORD && elector_trace_get_first (trace) > 0)
    return NULL;
  if (fault != ELECTOR_NO_RECORD)
    {
      count -= elector_trace_count_events (trace, fault + 1);
      kind = elector_trace_get_record (trace, fault)->kind;
    }
  return count > 0 ? format_count_since (kind, count) : NULL;
}
