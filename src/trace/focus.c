/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/focus.h"

#include "base/units.h"
#include "core/node-text.h"
#include "trace/beats-private.h"
#include "trace/log-comparisons.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Limits the cost of a frame. Older messages get no arrow. */
#define MAX_ARRIVALS 1024

/* --- Nodes and entries --- */

void
elector_focus_emphasize (ElectorFocus *self, ElectorNodeId node)
{
  elector_node_set_add (&self->nodes, node);
}

void
elector_focus_name (ElectorFocus *self, ElectorNodeId node)
{
  elector_node_set_add (&self->named, node);
}

/* A leader is never faded, because the headline names it. A step without a subject fades nothing. */
gboolean
elector_focus_fades (const ElectorFocus *self, const ElectorState *state, ElectorNodeId node)
{
  const ElectorStatus *status = &elector_state_get_node (state, node)->status;

  if (self == NULL || elector_status_leads (status) || status->failed)
    return FALSE;
  if (self->beat != NULL)
    return !elector_beat_concerns (self->beat, node);
  for (guint i = 0; i < self->n_entries; i++)
    if (self->entries[i].node == node || self->entries[i].node == ELECTOR_NO_NODE)
      return FALSE;
  return self->nodes.n + self->n_messages + self->n_entries > 0 && !elector_node_set_has (&self->nodes, node)
         && !elector_node_set_has (&self->named, node);
}

/* With ELECTOR_NO_NODE, asks whether the index is marked in any log. */
gboolean
elector_focus_has_entry (const ElectorFocus *self, ElectorNodeId node, guint32 index)
{
  for (guint i = 0; self != NULL && i < self->n_entries; i++)
    {
      const ElectorFocusEntries *entries = &self->entries[i];

      if (index >= entries->first && index <= entries->last
          && (entries->node == node || entries->node == ELECTOR_NO_NODE || node == ELECTOR_NO_NODE))
        return TRUE;
    }
  return FALSE;
}

gboolean
elector_focus_hides (const ElectorFocus *self, ElectorHidden part)
{
  return self != NULL && (self->hidden & part) != 0;
}

/* logs_matter: the run itself calls for the log grid. */
gboolean
elector_focus_shows_logs (const ElectorFocus *self, const ElectorState *state, gboolean logs_matter)
{
  return (logs_matter || (self != NULL && self->last_index > 0 && elector_protocol_shows_log (state->config->protocol)))
         && !elector_focus_hides (self, ELECTOR_HIDE_LOGS);
}

/* The resource is shown once a client writes or reads, and in a step that is about it. */
gboolean
elector_focus_shows_resource (const ElectorFocus *self, const ElectorState *state)
{
  gboolean has_client = state->client.interval > 0 || elector_state_count_operations (state) > 0;

  return (has_client || (self != NULL && self->has_resource)) && !elector_focus_hides (self, ELECTOR_HIDE_RESOURCE);
}

void
elector_figure_part_set (ElectorFigurePart *self, ElectorTrace *trace, guint position, const ElectorState *state)
{
  elector_state_clear (&self->state);
  self->state = (ElectorState) { 0 };
  g_set_object (&self->trace, trace);
  self->position = position;
  if (trace != NULL)
    elector_state_copy (&self->state, state);
}

/* --- Messages --- */

static gboolean
matches (const ElectorFocusMessages *self, const ElectorStateFlight *flight)
{
  gboolean has_number = self->last == 0 || (flight->number >= self->first && flight->number <= self->last);

  return flight->from != ELECTOR_NO_NODE && self->type == flight->type && has_number
         && (self->from == ELECTOR_NO_NODE || self->from == flight->from)
         && (self->to == ELECTOR_NO_NODE || self->to == flight->to);
}

static gboolean
lists (const ElectorFocus *self, const ElectorStateFlight *flight)
{
  for (guint i = 0; i < self->n_messages; i++)
    if (matches (&self->messages[i], flight))
      return TRUE;
  return FALSE;
}

static gboolean
is_heartbeat (const ElectorStateFlight *flight)
{
  return flight->meaning == ELECTOR_MEANING_ALIVE;
}

static gboolean
share_link (const ElectorStateFlight *one, const ElectorStateFlight *other)
{
  return one->from == other->from && one->to == other->to;
}

/* A step that lists no messages is about those that its nodes send, except routine ones. */
gboolean
elector_focus_has_flight (const ElectorFocus *self, const ElectorProtocol *protocol, const ElectorStateFlight *flight)
{
  if (self != NULL && self->beat != NULL)
    return elector_beat_concerns (self->beat, flight->from) && flight->sent >= self->beat->time
           && flight->sent <= self->beat->last_time;
  if (self == NULL || !self->is_step)
    return TRUE;
  if (self->is_event)
    return lists (self, flight);
  if (elector_focus_hides (self, ELECTOR_HIDE_FLIGHTS))
    return FALSE;
  for (guint i = 0; i < self->n_arrows && is_heartbeat (flight); i++)
    if (share_link (&self->arrows[i].flight, flight))
      return FALSE;
  if (self->n_messages > 0)
    return lists (self, flight);
  return (protocol->quiet_messages >> flight->type & 1) == 0
         && (self->nodes.n == 0 || elector_node_set_has (&self->nodes, flight->from));
}

/* Returns how many of these messages are on the stage, in flight or as arrows. */
guint
elector_focus_count_messages (const ElectorFocus *self, const ElectorFocusMessages *messages, const ElectorState *state)
{
  guint n = 0;

  for (guint i = 0; i < state->n_flights; i++)
    n += matches (messages, &state->flights[i]) ? 1 : 0;
  for (guint i = 0; i < self->n_arrows; i++)
    n += matches (messages, &self->arrows[i].flight) ? 1 : 0;
  return n;
}

/* Whether a newer message takes the place of an older one on its link. A heartbeat replaces only another heartbeat,
 * because it has the type of the messages that carry entries. */
static gboolean
replaces (const ElectorStateFlight *newer, const ElectorStateFlight *older)
{
  return share_link (newer, older) && (!is_heartbeat (newer) || is_heartbeat (older));
}

static gboolean
are_alike (const ElectorFocusArrow *one, const ElectorFocusArrow *other)
{
  return one->flight.type == other->flight.type && one->flight.meaning == other->flight.meaning
         && one->flight.id == other->flight.id && one->flight.entry == other->flight.entry
         && one->is_lost == other->is_lost
         && memcmp (one->flight.values, other->flight.values, sizeof one->flight.values) == 0;
}

static void
add_subject (ElectorFocusArrow *self, const ElectorConfig *config, const ElectorStateFlight *flight)
{
  ElectorNodeId about = elector_config_read_message_values (config, flight->type, flight->values[0]).about;

  if (about == ELECTOR_NO_NODE || flight->type != self->flight.type)
    return;
  if (self->n_subjects < ELECTOR_FOCUS_MAX_SUBJECTS)
    self->subjects[self->n_subjects] = about;
  self->n_subjects++;
}

/* Adds an arrow that is older than all others, unless a newer message replaces it. */
static void
add_arrow (ElectorFocus *self, const ElectorState *state, const ElectorFocusArrow *arrow)
{
  guint at = 0;

  for (guint i = 0; i < state->n_flights && !elector_focus_hides (self, ELECTOR_HIDE_FLIGHTS); i++)
    if (lists (self, &state->flights[i]) && replaces (&state->flights[i], &arrow->flight))
      return;
  while (at < self->n_arrows && !share_link (&self->arrows[at].flight, &arrow->flight))
    at++;
  if (at < self->n_arrows && are_alike (&self->arrows[at], arrow))
    self->arrows[at].count++;
  if (at < self->n_arrows && self->counts_messages)
    add_subject (&self->arrows[at], state->config, &arrow->flight);
  if (at == ELECTOR_FOCUS_MAX_ARROWS || (at < self->n_arrows && replaces (&self->arrows[at].flight, &arrow->flight)))
    return;
  self->arrows[at] = *arrow;
  add_subject (&self->arrows[at], state->config, &arrow->flight);
  self->n_arrows = MAX (self->n_arrows, at + 1);
}

/* Returns what an arrow shows. Several ids are listed in the order of their arrival, or else counted. */
ElectorMessageValues
elector_focus_arrow_read_values (const ElectorFocusArrow *self, const ElectorConfig *config)
{
  ElectorMessageValues values = { 0 };
  g_autoptr (GString) list = g_string_new (NULL);

  if (self->n_subjects < 2)
    return elector_config_read_message_values (config, self->flight.type, self->flight.values[0]);
  for (guint i = MIN (self->n_subjects, ELECTOR_FOCUS_MAX_SUBJECTS); i > 0; i--)
    g_string_append_printf (list, "%s%s", elector_config_name_node (config, self->subjects[i - 1]), i > 1 ? ", " : "");
  g_snprintf (values.brief, sizeof values.brief, "×%u", self->n_subjects);
  g_strlcpy (values.text,
             self->n_subjects <= ELECTOR_FOCUS_MAX_SUBJECTS && list->len < sizeof values.text ? list->str
                                                                                              : values.brief,
             sizeof values.text);
  return values;
}

/* --- Reasons --- */

/* Whether messages of this type answer a candidate. */
gboolean
elector_protocol_is_vote (const ElectorProtocol *self, guint type)
{
  return (self->fields >> ELECTOR_FIELD_VOTE & 1) != 0
         && elector_protocol_get_meaning (self, type, ELECTOR_ALL_FLAGS) == ELECTOR_MEANING_YES;
}

/* Returns the position of the record that sent a message, or ELECTOR_NO_RECORD. */
static guint
find_send (ElectorTrace *trace, const ElectorStateFlight *flight, guint position)
{
  guint first = MAX (elector_trace_get_first (trace), elector_trace_find_time (trace, flight->sent - 1));

  for (guint i = MIN (position, elector_trace_find_time (trace, flight->sent)); i > first; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i - 1);

      if (record->kind == ELECTOR_RECORD_SEND && record->node == flight->from && record->peer == flight->to
          && record->detail == flight->type && (guint8) record->code == flight->flags && record->c == flight->values[0])
        return i - 1;
    }
  return ELECTOR_NO_RECORD;
}

/* Says in a few words why a labeled step refuses. Returns FALSE if it is not such a step. */
static gboolean
explain_step (ElectorFocusRefusal *self, const ElectorRecord *record, const ElectorConfig *config)
{
  static const struct
  {
    const char *label;
    const char *text; /* {b} is the second number of the step, and {term} the term of the reply */
  } reasons[] = {
    /* Translators: this text and the next ones stand beside a reply that refuses; keep them short */
    { "stale-log", N_ ("no: my log is newer") },         { "pre-vote-log", N_ ("no: my log is newer") },
    { "old-candidate", N_ ("no: I am in term {term}") }, { "old-leader", N_ ("no: I am in term {term}") },
    { "pre-vote-term", N_ ("no: I am in term {term}") }, { "pre-vote-leader", N_ ("no: I have a leader") },
    { "has-fetched", N_ ("no: I have a leader") },       { "missing-entry", N_ ("no: I lack entry {b}") },
    { "wrong-term", N_ ("no: entry {b} differs") },
  };
  const ElectorStep *step = &config->protocol->steps[record->code];
  gboolean has_voted = g_strcmp0 (step->label, "already-voted") == 0 && elector_text_has_node (step->reason, 'b');
  g_autofree char *term = g_strdup_printf ("%u", self->flight.values[0]);
  g_autofree char *number = g_strdup_printf ("%u", record->b);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *reworded = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (reasons); i++)
    if (g_strcmp0 (step->label, reasons[i].label) == 0)
      g_string_assign (text, _ (reasons[i].text));
  if (has_voted && record->b == record->node)
    g_string_assign (text, _ ("no: voted for myself"));
  else if (has_voted)
    g_string_printf (text, _ ("no: voted for %s"), elector_config_name_node (config, record->b));
  if (text->len == 0)
    return FALSE;
  g_string_replace (text, "{term}", term, 0);
  g_string_replace (text, "{b}", number, 0);
  reworded = elector_vocabulary_reword (config, g_strdup (text->str));
  if (strlen (reworded) < sizeof self->reason)
    g_strlcpy (self->reason, reworded, sizeof self->reason);
  return TRUE;
}

/* The reason is that of the last step before the reply, in the event that sent it. trace may be NULL. */
static void
add_refusal (ElectorFocus *self, const ElectorStateFlight *flight, ElectorTrace *trace, guint position)
{
  ElectorFocusRefusal *refusal = &self->refusals[self->n_refusals++];
  guint send = trace != NULL ? find_send (trace, flight, position) : ELECTOR_NO_RECORD;

  *refusal = (ElectorFocusRefusal) { .flight = *flight };
  for (guint i = send; send != ELECTOR_NO_RECORD && i > elector_trace_get_first (trace); i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i - 1);

      if (elector_record_is_head (record)
          || (record->kind == ELECTOR_RECORD_STEP && explain_step (refusal, record, elector_trace_get_config (trace))))
        break;
    }
}

/* Marks the entries of its own term in the log of a node that has won since a time. */
static void
find_added (ElectorFocus *self, const ElectorState *state, ElectorTime since)
{
  for (guint i = 0; i < state->config->n_nodes && elector_protocol_shows_log (state->config->protocol); i++)
    {
      const ElectorNodeState *node = &state->nodes[i];
      ElectorEntries log = state->safety.nodes[i].log;
      guint32 first = log.length + 1;

      if (!elector_status_leads (&node->status) || node->led_since < since)
        continue;
      while (first > 1 && elector_entries_get_term (log, first - 1) == node->status.term)
        first--;
      if (first <= log.length)
        self->added = (ElectorFocusEntries) { (ElectorNodeId) (i + 1), first, log.length };
    }
}

/* Finds the reasons of the decisions in the focus, which begins at a time. */
static void
find_reasons (ElectorFocus *self, ElectorTrace *trace, const ElectorState *state, guint position, ElectorTime since)
{
  const ElectorProtocol *protocol = state->config->protocol;

  self->n_refusals = 0;
  self->added = (ElectorFocusEntries) { 0 };
  if (state->config->n_nodes > ELECTOR_STATE_N_VOTERS)
    return;
  for (guint i = 0; i < self->n_messages; i++)
    self->shows_votes |= elector_protocol_is_vote (protocol, self->messages[i].type);
  for (guint i = 0; i < self->n_arrows + state->n_flights; i++)
    {
      gboolean is_arrow = i < self->n_arrows;
      const ElectorStateFlight *flight = is_arrow ? &self->arrows[i].flight : &state->flights[i - self->n_arrows];

      if (flight->from == ELECTOR_NO_NODE || (!is_arrow && !elector_focus_has_flight (self, protocol, flight)))
        continue;
      self->shows_votes |= self->beat != NULL && elector_protocol_is_vote (protocol, flight->type);
      if (flight->meaning == ELECTOR_MEANING_NO && self->n_refusals < ELECTOR_FOCUS_MAX_ITEMS)
        add_refusal (self, flight, trace, position);
    }
  if (self->shows_votes)
    find_added (self, state, since);
}

/* Whether a link has an arrow already, or a message in flight that is not routine. */
static gboolean
is_link_taken (const ElectorFocus *self, const ElectorState *state, const ElectorStateFlight *hop)
{
  for (guint i = 0; i < self->n_arrows; i++)
    if (share_link (&self->arrows[i].flight, hop))
      return TRUE;
  for (const ElectorStateFlight *it = state->flights; it < state->flights + state->n_flights; it++)
    if (share_link (it, hop) && (state->config->protocol->quiet_messages >> it->type & 1) == 0)
      return TRUE;
  return FALSE;
}

/* Returns the send of the message on whose arrival another one was sent, or NULL. */
static const ElectorRecord *
find_previous_hop (ElectorTrace *trace, const ElectorRecord *send)
{
  guint first = elector_trace_get_first (trace);
  const ElectorRecord *head = send->cause >= first ? elector_trace_get_record (trace, send->cause) : NULL;

  return head != NULL && head->kind == ELECTOR_RECORD_DELIVER && head->cause >= first
             ? elector_trace_get_record (trace, head->cause)
             : NULL;
}

/* A relayed message leaves its earlier hops as arrows, back to its origin. A reply shows those of its request. */
static void
add_hops (ElectorFocus *self, ElectorTrace *trace, const ElectorState *state, const ElectorStateFlight *flight,
          guint position)
{
  const ElectorConfig *config = state->config;
  ElectorNodeId origin = elector_config_read_message_values (config, flight->type, flight->values[0]).origin;
  guint sent = origin != ELECTOR_NO_NODE ? find_send (trace, flight, position) : ELECTOR_NO_RECORD;
  const ElectorRecord *send = sent != ELECTOR_NO_RECORD ? elector_trace_get_record (trace, sent) : NULL;

  for (guint i = 0; send != NULL && send->node != origin && i < 2 * config->n_nodes; i++)
    {
      ElectorStateFlight hop;

      send = find_previous_hop (trace, send);
      if (send == NULL || elector_config_read_message_values (config, send->detail, send->c).origin != origin)
        return;
      hop = (ElectorStateFlight) {
        .from = send->node, .to = send->peer, .values = { send->c }, .type = send->detail, .flags = (guint8) send->code
      };
      hop.meaning = (guint8) elector_protocol_get_meaning (config->protocol, hop.type, hop.flags);
      if (hop.meaning == ELECTOR_MEANING_QUESTION && self->n_arrows < ELECTOR_FOCUS_MAX_ARROWS
          && !is_link_taken (self, state, &hop))
        self->arrows[self->n_arrows++] = (ElectorFocusArrow) { hop, FALSE, 1 };
    }
}

/* For a still picture, which cannot show how far a relayed message has traveled. */
void
elector_focus_add_hops (ElectorFocus *self, ElectorTrace *trace, const ElectorState *state, guint position)
{
  gboolean shows_hops = elector_protocol_has_message_values (state->config->protocol)
                        && state->config->n_nodes <= ELECTOR_FOCUS_MAX_ARROWS;

  for (guint i = 0; shows_hops && i < state->n_flights; i++)
    if (state->flights[i].from != ELECTOR_NO_NODE)
      add_hops (self, trace, state, &state->flights[i], position);
}

/* Makes it the focus of a key event. state is that at position. Without a trace, refusals have no reasons. */
void
elector_focus_set_beat (ElectorFocus *self, const ElectorBeat *beat, ElectorTrace *trace, const ElectorState *state,
                        guint position)
{
  self->beat = beat;
  self->shows_votes = beat->crowns && state->config->n_nodes <= ELECTOR_STATE_N_VOTERS;
  find_reasons (self, trace, state, position, beat->time);
}

/* Returns why a message says no, or NULL. */
const char *
elector_focus_get_reason (const ElectorFocus *self, const ElectorStateFlight *flight)
{
  for (guint i = 0; self != NULL && i < self->n_refusals; i++)
    {
      const ElectorFocusRefusal *refusal = &self->refusals[i];

      if (share_link (&refusal->flight, flight) && refusal->flight.type == flight->type
          && refusal->flight.number == flight->number && refusal->reason[0] != '\0')
        return refusal->reason;
    }
  return NULL;
}

/* Reads the candidate's last election before position. */
static void
find_majority (ElectorFocusMajority *self, ElectorTrace *trace, guint position)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  guint needed = elector_config_get_majority (config);
  guint own = 1U << (self->candidate - 1);
  guint voted = 0;
  guint answered = 0;

  self->has_won = FALSE;
  for (guint i = elector_trace_get_first (trace); i < position; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->node != self->candidate)
        continue;
      if (record->kind == ELECTOR_RECORD_STEP && config->protocol->steps[record->code].starts_election)
        {
          voted = answered = own;
          self->has_won = FALSE;
        }
      self->has_won |= record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER;
      if (record->kind != ELECTOR_RECORD_DELIVER || !elector_protocol_is_vote (config->protocol, record->detail)
          || answered == 0 || self->has_won || record->cause < elector_trace_get_first (trace))
        continue;
      answered |= 1U << (record->peer - 1);
      if (elector_protocol_get_meaning (config->protocol, record->detail,
                                        (guint8) elector_trace_get_record (trace, record->cause)->code)
          == ELECTOR_MEANING_YES)
        voted |= 1U << (record->peer - 1);
    }
  self->members = (guint16) (self->has_won || (guint) __builtin_popcount (answered) > needed ? voted : answered);
}

/* Finds the members of the majorities, which are then not faded. A node that is in both is emphasized. */
void
elector_focus_find_majorities (ElectorFocus *self, ElectorTrace *trace, guint position)
{
  guint seen = 0;

  for (ElectorFocusMajority *it = self->majorities; it < self->majorities + self->n_majorities; it++)
    {
      find_majority (it, trace, position);
      for (guint i = 0; i < ELECTOR_STATE_N_VOTERS; i++)
        if (((it->members & seen) >> i & 1) != 0)
          elector_focus_emphasize (self, (ElectorNodeId) (i + 1));
        else if ((it->members >> i & 1) != 0)
          elector_focus_name (self, (ElectorNodeId) (i + 1));
      seen |= it->members;
    }
}

/* --- Arrows --- */

/* Returns the positions at which the newest listed messages arrived or were lost, the newest first. */
static GArray *
list_arrivals (const ElectorFocus *self, ElectorTrace *trace, guint since, guint position)
{
  GArray *positions = g_array_new (FALSE, FALSE, sizeof (guint));

  since = self->n_messages > 0 ? MAX (since, elector_trace_get_first (trace)) : position;
  while (position-- > since && positions->len < MAX_ARRIVALS)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, position);
      const ElectorStateFlight flight = { .type = record->detail, .from = record->peer, .to = record->node };

      if ((record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP) && lists (self, &flight))
        g_array_append_val (positions, position);
    }
  return positions;
}

/* Returns the arrow of the message that arrives or is lost at a position; its sender is 0 if it is unknown. Only the
 * state before its arrival knows what a message meant, so this moves state there, as elector_trace_seek() does. */
static ElectorFocusArrow
read_arrow (ElectorTrace *trace, guint arrival, ElectorState *state, guint *state_position)
{
  const ElectorRecord *record = elector_trace_get_record (trace, arrival);

  elector_trace_seek (trace, state, state_position, arrival, record->time);
  if (record->a >= state->n_flights)
    return (ElectorFocusArrow) { 0 };
  return (ElectorFocusArrow) { state->flights[record->a], record->kind == ELECTOR_RECORD_DROP, 1 };
}

/* Makes arrows of the listed messages that arrived or were lost between two positions, one for each link and direction.
 * Their senders and receivers, and those of the listed messages in flight, are not faded. state is that at position. */
void
elector_focus_follow_messages (ElectorFocus *self, ElectorTrace *trace, const ElectorState *state, guint since,
                               guint position)
{
  g_autoptr (GArray) arrivals = list_arrivals (self, trace, since, position);
  g_autofree ElectorFocusArrow *arrows = g_new0 (ElectorFocusArrow, arrivals->len);
  guint before_position = G_MAXUINT;
  ElectorState before = { 0 };

  /* Folding is cheap in the order of time. */
  for (guint i = arrivals->len; i > 0; i--)
    arrows[i - 1] = read_arrow (trace, g_array_index (arrivals, guint, i - 1), &before, &before_position);
  elector_state_clear (&before);
  self->n_arrows = 0;
  self->counts_messages &= arrivals->len < MAX_ARRIVALS;
  for (guint i = 0; i < arrivals->len; i++)
    if (arrows[i].flight.from != ELECTOR_NO_NODE)
      add_arrow (self, state, &arrows[i]);
  for (guint i = 0; i < self->n_arrows + state->n_flights; i++)
    {
      const ElectorStateFlight *flight =
          i < self->n_arrows ? &self->arrows[i].flight : &state->flights[i - self->n_arrows];

      if (!lists (self, flight))
        continue;
      elector_focus_name (self, flight->from);
      elector_focus_name (self, flight->to);
    }
  since = MAX (since, elector_trace_get_first (trace));
  find_reasons (self, trace, state, position,
                since < position ? elector_trace_get_record (trace, since)->time : ELECTOR_NEVER);
}

/* --- One event --- */

/* Lists a message by its number, because its node may have sent one like it in another event at the same time. */
static void
add_sent (ElectorFocus *self, const ElectorProtocol *protocol, const ElectorStateFlight *flight)
{
  self->shows_votes |= elector_protocol_is_vote (protocol, flight->type);
  for (ElectorFocusMessages *it = self->messages; it < self->messages + self->n_messages; it++)
    if (it->type == flight->type && it->from == flight->from)
      {
        it->last = flight->number;
        return;
      }
  if (self->n_messages < ELECTOR_FOCUS_MAX_ITEMS)
    self->messages[self->n_messages++] =
        (ElectorFocusMessages) { flight->type, flight->from, ELECTOR_NO_NODE, flight->number, flight->number };
}

/* Names what began an event if no message did. A recording has timers only in place of the lines of logs. */
static void
set_trigger (ElectorFocus *self, const ElectorRecord *head, const ElectorConfig *config)
{
  gboolean is_timer = head->kind == ELECTOR_RECORD_TIMER || head->kind == ELECTOR_RECORD_FIRE;
  g_autofree char *text = NULL;

  if (head->kind == ELECTOR_RECORD_WRITE || head->kind == ELECTOR_RECORD_READ)
    g_strlcpy (self->trigger, _ ("Client"), sizeof self->trigger);
  if (!is_timer || config->start != 0)
    return;
  /* Translators: stands beside a node; %s is the name of a timer, like "election" */
  text = g_strdup_printf (_ ("%s timer expired"), elector_protocol_get_timer_name (config->protocol, head->detail));
  g_strlcpy (self->trigger, strlen (text) < sizeof self->trigger ? text : _ ("timer expired"), sizeof self->trigger);

  /* A small stage has no room beside the node, and shows this note instead. */
  g_strlcpy (self->notes[self->n_notes++].text, self->trigger, sizeof self->notes[0].text);
}

/* Makes it the focus of the one event that begins at a position. This folds the trace from the last checkpoint on, so
 * call it once for each event, and not for each frame. */
void
elector_focus_set_event (ElectorFocus *self, ElectorTrace *trace, guint event)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  guint end = elector_trace_find_event_end (trace, event);
  guint position = G_MAXUINT;
  ElectorState state = { 0 };

  *self = (ElectorFocus) { .is_step = TRUE, .is_event = TRUE, .actor = elector_record_get_actor (head) };
  if (self->actor != ELECTOR_NO_NODE)
    elector_focus_emphasize (self, self->actor);
  set_trigger (self, head, config);
  if (head->kind == ELECTOR_RECORD_DELIVER || head->kind == ELECTOR_RECORD_DROP)
    {
      self->arrows[0] = read_arrow (trace, event, &state, &position);
      self->n_arrows = self->arrows[0].flight.from != ELECTOR_NO_NODE;
      self->shows_votes = elector_protocol_is_vote (config->protocol, head->detail);
      elector_focus_name (self, head->peer);
    }
  elector_trace_seek (trace, &state, &position, end, elector_trace_get_record (trace, end - 1)->time);
  for (guint i = event; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if ((record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE)
          && record->a < state.n_flights)
        add_sent (self, config->protocol, &state.flights[record->a]);
    }
  elector_state_clear (&state);
}

/* --- What a text names --- */

/* What a word says about the number that follows it. */
typedef enum
{
  WORD_UNKNOWN,
  WORD_NODES,
  WORD_NODE,
  WORD_ENTRIES,
  WORD_ENTRY,
  WORD_COUNTER,
  WORD_GROUP,
  WORD_AND,
  WORD_TO,
  N_WORDS
} WordKind;

typedef struct
{
  const char *text;
  const ElectorConfig *config;
  GArray *mentions;
  WordKind noun;     /* that the next number belongs to */
  guint noun_start;  /* its offset */
  guint32 previous;  /* the last number of its list */
  gboolean has_list; /* There is such a number. */
  gboolean is_range; /* "to" has followed it. */
  gboolean is_group; /* The last mention is "nodes", which is a group unless a number follows. */
} Scanner;

static gboolean
has_word (const char *list, const char *word)
{
  gsize length = strlen (word);

  for (const char *p = strstr (list, word); p != NULL; p = strstr (p + 1, word))
    if ((p == list || p[-1] == ' ') && (p[length] == ' ' || p[length] == '\0'))
      return TRUE;
  return FALSE;
}

static gboolean
is_listed (const char *list, const char *word)
{
  return has_word (list, word) || has_word (g_dpgettext2 (GETTEXT_PACKAGE, "lesson text", list), word);
}

/* Notes whether a text, which may be NULL, is about the logs, and whether it names a term by its number. */
void
elector_focus_add_topics (ElectorFocus *self, const char *text)
{
  /* Translators: these two lists find what a lesson's text is about. Give every form of the words, in lower case and
   * separated by spaces. */
  const char *logs = NC_ ("lesson text", "log logs entry entries appends commit commits committed acknowledges");
  const char *terms = NC_ ("lesson text", "term terms epoch epochs");
  g_auto (GStrv) words = g_str_tokenize_and_fold (text != NULL ? text : "", NULL, NULL);

  for (char **word = words; *word != NULL; word++)
    {
      self->names_logs |= is_listed (logs, *word);
      self->names_term |= word[1] != NULL && g_ascii_isdigit (*word[1]) && is_listed (terms, *word);
    }
}

static WordKind
classify (const char *word)
{
  static const char *const lists[N_WORDS] = {
    /* Translators: these eight lists find what a lesson's text names. Give every form of the words, in lower case
     * and separated by spaces. */
    [WORD_NODES] = NC_ ("lesson text", "nodes processes servers"),
    [WORD_NODE] = NC_ ("lesson text", "node process server"),
    [WORD_ENTRIES] = NC_ ("lesson text", "entries indices"),
    [WORD_ENTRY] = NC_ ("lesson text", "entry index"),
    [WORD_COUNTER] = NC_ ("lesson text", "term terms figure figures write writes step line"),
    [WORD_GROUP] = NC_ ("lesson text", "others followers voters majority everyone every"),
    [WORD_AND] = NC_ ("lesson text", "and or nor"),
    [WORD_TO] = NC_ ("lesson text", "to through"),
  };
  g_autofree char *lower = g_utf8_strdown (word, -1);

  for (WordKind kind = WORD_UNKNOWN + 1; kind < N_WORDS; kind++)
    if (is_listed (lists[kind], lower))
      return kind;
  return WORD_UNKNOWN;
}

static void
add_number (Scanner *self, guint32 number, guint start, guint end)
{
  gboolean is_plural = self->noun == WORD_NODES || self->noun == WORD_ENTRIES || self->noun == WORD_COUNTER;
  ElectorMention mention = { ELECTOR_MENTION_ENTRY, start, end, number, self->is_range ? self->previous : number };

  if (self->is_group)
    g_array_set_size (self->mentions, self->mentions->len - 1);
  self->is_group = FALSE;
  if (self->noun == WORD_ENTRY || self->noun == WORD_ENTRIES)
    mention.start = self->has_list ? start : self->noun_start;
  else
    {
      ElectorNodeId first = elector_config_find_id (self->config, mention.first);

      mention.kind = self->noun == WORD_UNKNOWN ? ELECTOR_MENTION_NUMBER : ELECTOR_MENTION_NODE;
      mention.value = elector_config_find_id (self->config, number);
      mention.first = first != ELECTOR_NO_NODE ? first : mention.value;
    }
  mention.first = MIN (mention.first, mention.value);
  if (mention.value != 0 && self->noun != WORD_COUNTER)
    g_array_append_val (self->mentions, mention);
  self->noun = is_plural ? self->noun : WORD_UNKNOWN;
  self->has_list = is_plural;
  self->is_range = FALSE;
  self->previous = number;
}

/* Whether the number between two offsets is part of a quantity, like "0.5", "2 s" or "#3". */
static gboolean
is_quantity (const char *text, guint start, guint end)
{
  const char *next = g_unichar_isspace (g_utf8_get_char (text + end)) ? g_utf8_next_char (text + end) : text + end;
  char unit[16] = "";

  for (gsize i = 0; i + 1 < sizeof unit && strchr (" .,;:?!)", next[i]) == NULL; i++)
    unit[i] = next[i];
  return (start > 0 && text[start - 1] == '#') || (text[end] == '.' && g_ascii_isdigit (text[end + 1]))
         || (start > 1 && text[start - 1] == '.' && g_ascii_isdigit (text[start - 2])) || elector_is_time_unit (unit);
}

static void
scan_word (Scanner *self, guint start, guint end)
{
  g_autofree char *word = g_strndup (self->text + start, end - start);
  gboolean has_prefix = strchr ("NPSnp", word[0]) != NULL;
  const ElectorProtocol *protocol = self->config->protocol;
  WordKind kind = classify (word);
  ElectorNodeId named = self->config->start == 0 ? elector_config_find_name (self->config, word) : ELECTOR_NO_NODE;
  guint64 number = 0;

  /* A letter alone may be an article or a variable. */
  if (named != ELECTOR_NO_NODE && (word[1] != '\0' || self->noun == WORD_NODE || self->noun == WORD_NODES))
    {
      self->noun = self->noun == WORD_NODE ? WORD_NODE : WORD_NODES;
      add_number (self, elector_config_get_id (self->config, named), start, end);
      return;
    }
  if (g_ascii_string_to_unsigned (word + (has_prefix ? 1 : 0), 10, 0, G_MAXUINT32, &number, NULL)
      && !is_quantity (self->text, start, end))
    {
      self->noun = has_prefix ? WORD_NODES : self->noun;
      add_number (self, (guint32) number, start, end);
      return;
    }
  for (guint type = 0; type < protocol->messages.length; type++)
    if (g_str_equal (word, elector_protocol_get_message_name (protocol, type)))
      g_array_append_vals (self->mentions, &(ElectorMention) { ELECTOR_MENTION_MESSAGE, start, end, type, type }, 1);
  if (kind == WORD_GROUP || kind == WORD_NODES)
    g_array_append_vals (self->mentions,
                         &(ElectorMention) { ELECTOR_MENTION_GROUP, start, end, self->config->n_nodes, 1 }, 1);
  self->is_group = kind == WORD_NODES;
  self->is_range = self->has_list && kind == WORD_TO;
  if (self->has_list && (kind == WORD_AND || kind == WORD_TO))
    return;
  self->noun = kind >= WORD_GROUP ? WORD_UNKNOWN : kind;
  self->noun_start = start;
  self->has_list = FALSE;
}

/* Returns the nodes, log entries and messages that a text names, as ElectorMention, in the order of the text. The text
 * may be in English or in the user's language. */
GArray *
elector_mentions_find (const char *text, const ElectorConfig *config)
{
  Scanner self = { .text = text, .config = config, .mentions = g_array_new (FALSE, FALSE, sizeof (ElectorMention)) };

  for (const char *p = text; *p != '\0';)
    {
      const char *start = p;
      gunichar c = g_utf8_get_char (p);

      while (g_unichar_isalnum (g_utf8_get_char (p)) || *p == '_')
        p = g_utf8_next_char (p);
      if (p > start)
        {
          scan_word (&self, (guint) (start - text), (guint) (p - text));
          continue;
        }
      p = g_utf8_next_char (p);
      if (g_unichar_type (c) == G_UNICODE_DASH_PUNCTUATION)
        self.is_range = self.has_list;
      else if (!g_unichar_isspace (c) && !(c == ',' && self.has_list))
        self = (Scanner) { .text = text, .config = config, .mentions = self.mentions };
    }
  return self.mentions;
}

/* Keeps every node that a text may name from being faded. text may be NULL. */
void
elector_focus_name_mentioned (ElectorFocus *self, const char *text, const ElectorConfig *config)
{
  g_autoptr (GArray) mentions = elector_mentions_find (text != NULL ? text : "", config);

  for (guint i = 0; i < mentions->len; i++)
    {
      const ElectorMention *mention = &g_array_index (mentions, ElectorMention, i);

      if (mention->kind == ELECTOR_MENTION_ENTRY || mention->kind == ELECTOR_MENTION_MESSAGE)
        continue;
      for (guint32 node = mention->first; node <= mention->value; node++)
        elector_focus_name (self, (ElectorNodeId) node);
    }
}
