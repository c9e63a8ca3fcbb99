/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The captions of a script. Unless it declares its own, they are made from what a node does in an event, and
 * from the comment of a line that ran. */

#include "base/intern.h"
#include "core/lease.h"
#include "core/node-ids.h"
#include "trace/beats-private.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Longer comments and messages are left to the event log. */
#define COMMENT_WORDS_MAX 9
#define MESSAGE_LENGTH_MAX 40

/* What a node did in one event. */
typedef struct
{
  const ElectorProtocol *protocol;
  const ElectorRecord *head;
  const ElectorRecord *error;
  const ElectorRecord *sent;       /* its first message that is not routine */
  const ElectorRecord *other_sent; /* the first one of another type */
  gboolean has_more_types;
  gboolean has_same_content; /* All messages are alike. */
  gboolean only_answers;     /* All messages go to the sender of the one that arrived. */
  gboolean follows_sender;
  gboolean votes_for_sender;
  gboolean stops_candidacy;
  const char *comment;
  guint step; /* the position of the line to show */
} Deeds;

/* Braces would be taken for placeholders. */
static gboolean
is_plain (const char *text)
{
  return strpbrk (text, "{}") == NULL;
}

static void
note_send (Deeds *self, const ElectorRecord *record)
{
  if (self->sent == NULL)
    self->sent = record;
  else if (record->detail != self->sent->detail && self->other_sent == NULL)
    self->other_sent = record;
  else if (record->detail != self->sent->detail && record->detail != self->other_sent->detail)
    self->has_more_types = TRUE;
  self->has_same_content = self->has_same_content && record->detail == self->sent->detail && record->c == self->sent->c;
  self->only_answers = self->only_answers && record->peer == self->head->peer;
}

static void
note_step (Deeds *self, const ElectorRecord *record, guint position)
{
  const ElectorStep *step = &self->protocol->steps[record->code];

  /* A comment after the first message is mostly about housekeeping. */
  if (record->code == 0 || self->comment != NULL || self->sent != NULL)
    return;
  self->step = position;
  if (!step->quiet && (record->detail & ~ELECTOR_STEP_HAS_ATTRIBUTES) == 0 && is_plain (_ (step->reason))
      && elector_beat_count_words (_ (step->reason)) <= COMMENT_WORDS_MAX)
    self->comment = _ (step->reason);
}

static Deeds
find_deeds (const ElectorBeats *beats)
{
  Deeds self = {
    .protocol = beats->state.config->protocol,
    .head = beats->event.head,
    .has_same_content = TRUE,
    .only_answers = beats->event.head->kind == ELECTOR_RECORD_DELIVER,
  };

  for (guint i = beats->event.position + 1; i < beats->position; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (beats->trace, i);

      if (record->node != self.head->node)
        continue;
      if (record->kind == ELECTOR_RECORD_STEP)
        note_step (&self, record, i);
      else if (record->kind == ELECTOR_RECORD_SEND && (self.protocol->quiet_messages >> record->detail & 1) == 0
               && !elector_protocol_is_client_message (self.protocol, record->detail)) /* which has its own caption */
        note_send (&self, record);
      else if (record->kind == ELECTOR_RECORD_ERROR)
        self.error = record;
      else if (record->kind == ELECTOR_RECORD_LEADER && self.head->kind == ELECTOR_RECORD_DELIVER)
        self.follows_sender = record->peer == self.head->peer;
      else if (record->kind == ELECTOR_RECORD_VOTE && self.head->kind == ELECTOR_RECORD_DELIVER)
        self.votes_for_sender = record->peer == self.head->peer;
      else if (record->kind == ELECTOR_RECORD_ROLE)
        self.stops_candidacy = record->detail == ELECTOR_ROLE_FOLLOWER && !beats->event.led;
    }
  if (self.follows_sender && self.sent == NULL)
    self.comment = NULL;
  return self;
}

/* Returns the name of a message, with its fields if they are short. */
static char *
name_message (const Deeds *self, const ElectorRecord *record, gboolean with_fields)
{
  g_autofree char *full = elector_protocol_format_message (self->protocol, record->detail, &record->c, 1);
  gboolean has_fields = elector_protocol_get_content (self->protocol, record->detail, 0) == NULL;

  if (with_fields && has_fields && is_plain (full) && strlen (full) <= MESSAGE_LENGTH_MAX)
    return g_steal_pointer (&full);
  return elector_protocol_format_message (self->protocol, record->detail, NULL, 0);
}

static char *
name_sent (const Deeds *self)
{
  g_autofree char *first = name_message (self, self->sent, self->has_same_content);
  g_autofree char *second = NULL;

  if (self->other_sent == NULL)
    return g_steal_pointer (&first);
  second = name_message (self, self->other_sent, FALSE);
  if (self->has_more_types)
    return g_strdup_printf (_ ("%s, %s and other messages"), first, second);
  return g_strdup_printf (_ ("%s and %s"), first, second);
}

/* A comment about the node, like "It waits.", continues the caption, and for several nodes becomes "Each waits.". Any
 * other comment is quoted. Returns an interned string. */
static const char *
add_comment (const char *sentence, const char *comment, gboolean is_plural)
{
  g_autofree char *continuation = NULL;
  g_autofree char *text = NULL;

  if (comment == NULL)
    return elector_intern_string (sentence);
  if (g_str_has_prefix (comment, "It ") && !g_str_has_prefix (comment, "It is "))
    {
      continuation = g_strconcat (is_plural ? "Each" : "It", comment + strlen ("It"), NULL);
      /* Translators: a caption, and an English sentence from a program; put the second in quotation marks */
      text = g_strdup_printf (C_ ("caption and comment", "%s %s"), sentence, continuation);
    }
  else
    /* Translators: a caption, and a comment from the user's program */
    text = g_strdup_printf (_ ("%s “%s”"), sentence, comment);
  return elector_intern_string (text);
}

static const ElectorBeatText *
intern_text (const Deeds *self, const char *one, const char *many)
{
  ElectorBeatText text;

  memset (&text, 0, sizeof text);
  text.one = add_comment (one, self->comment, FALSE);
  text.many = many != NULL ? add_comment (many, self->comment, TRUE) : NULL;
  return elector_intern (&text, sizeof text);
}

/* Returns what its answer means, or ELECTOR_MEANING_OTHER if the node has sent anything else. */
static ElectorMeaning
get_answer (const Deeds *self)
{
  if (self->sent == NULL || !self->only_answers || self->other_sent != NULL)
    return ELECTOR_MEANING_OTHER;
  return elector_protocol_get_meaning (self->protocol, self->sent->detail, self->sent->code);
}

/* A program may also set its vote when it hears from a leader, or when it passes on another node's proposal. */
static gboolean
grants_vote (const Deeds *self)
{
  ElectorMeaning answer = get_answer (self);

  if (!self->votes_for_sender || self->sent == NULL || !self->only_answers)
    return FALSE;
  return answer == ELECTOR_MEANING_YES || (answer == ELECTOR_MEANING_OTHER && !self->follows_sender);
}

/* Compares the present logs of two nodes as Raft does: by their last terms, and then by their lengths. */
static gboolean
is_log_behind (const ElectorSafety *safety, ElectorNodeId node, ElectorNodeId other)
{
  ElectorEntries log = safety->nodes[node - 1].log;
  ElectorEntries other_log = safety->nodes[other - 1].log;
  guint32 term = elector_entries_get_term (log, log.length);
  guint32 other_term = elector_entries_get_term (other_log, other_log.length);

  return !safety->logs.is_unknown && (term != other_term ? term < other_term : log.length < other_log.length);
}

static const ElectorBeatText *
tell_stale_vote (Deeds *self)
{
  self->comment = NULL;
  return intern_text (self, _ ("{Nodes} votes for {peers}, whose log is out of date."),
                      _ ("{Nodes} vote for {peers}, whose log is out of date."));
}

static const ElectorBeatText *
tell_sending (const Deeds *self)
{
  g_autofree char *sent = name_sent (self);
  g_autofree char *received = NULL;
  g_autofree char *one = NULL;
  g_autofree char *many = NULL;

  if (grants_vote (self))
    return intern_text (self, _ ("{Nodes} votes for {peers}."), _ ("{Nodes} vote for {peers}."));
  if (get_answer (self) == ELECTOR_MEANING_NO)
    {
      received = name_message (self, self->head, FALSE);
      one = g_strdup_printf (_ ("{Nodes} rejects %s from {peers}."), received);
      many = g_strdup_printf (_ ("{Nodes} reject %s from {peers}."), received);
    }
  else if (self->only_answers)
    {
      one = g_strdup_printf (_ ("{Nodes} answers {peers} with %s."), sent);
      many = g_strdup_printf (_ ("{Nodes} answer {peers} with %s."), sent);
    }
  else if (self->head->kind == ELECTOR_RECORD_DELIVER)
    {
      received = name_message (self, self->head, FALSE);
      one = self->other_sent == NULL
                ? g_strdup_printf (_ ("{Nodes} receives %s and sends %s to {receivers}."), received, sent)
                : g_strdup_printf (_ ("{Nodes} receives %s and sends %s."), received, sent);
      many = g_strdup_printf (_ ("{Nodes} receive %s and send %s."), received, sent);
    }
  else if (self->head->kind == ELECTOR_RECORD_TIMER || self->head->kind == ELECTOR_RECORD_FIRE)
    {
      one = g_strdup_printf (_ ("{Nodes} times out and sends %s to {receivers}."), sent);
      many = g_strdup_printf (_ ("{Nodes} time out and send %s."), sent);
    }
  else if (self->head->kind == ELECTOR_RECORD_RECOVER)
    {
      one = g_strdup_printf (_ ("{Nodes} recovers and sends %s to {receivers}."), sent);
      many = g_strdup_printf (_ ("{Nodes} recover and send %s."), sent);
    }
  else
    {
      one = g_strdup_printf (_ ("{Nodes} sends %s to {receivers}."), sent);
      many = g_strdup_printf (_ ("{Nodes} send %s."), sent);
    }
  return intern_text (self, one, many);
}

static const ElectorBeatText *
tell_receiving (const Deeds *self)
{
  g_autofree char *received = name_message (self, self->head, FALSE);
  g_autofree char *one = NULL;
  g_autofree char *many = NULL;

  if (self->follows_sender)
    {
      one = g_strdup_printf (_ ("{Nodes} receives %s and follows {peers}."), received);
      many = g_strdup_printf (_ ("{Nodes} receive %s and follow {peers}."), received);
    }
  else if (self->stops_candidacy)
    {
      one = g_strdup_printf (_ ("{Nodes} receives %s and is no longer a candidate."), received);
      many = g_strdup_printf (_ ("{Nodes} receive %s and are no longer candidates."), received);
    }
  else if (self->comment != NULL)
    {
      one = g_strdup_printf (_ ("{Nodes} receives %s."), received);
      many = g_strdup_printf (_ ("{Nodes} receive %s."), received);
    }
  return one != NULL ? intern_text (self, one, many) : NULL;
}

static const ElectorBeatText *
tell_error (Deeds *self)
{
  g_autofree char *one = NULL;
  g_autofree char *many = NULL;

  self->comment = NULL;
  if (self->error->b == 0)
    return intern_text (self, _ ("{Nodes} stops with an error."), _ ("{Nodes} stop with an error."));
  one = g_strdup_printf (_ ("{Nodes} stops with an error in line %u."), self->error->b);
  many = g_strdup_printf (_ ("{Nodes} stop with an error in line %u."), self->error->b);
  return intern_text (self, one, many);
}

/* Reads a field of a message that is a whole number. */
static gboolean
read_field (const ElectorProtocol *protocol, const ElectorRecord *message, const char *name, guint64 *value)
{
  const char *text = elector_protocol_get_content (protocol, message->detail, 0) == NULL
                         ? protocol->get_text (protocol, message->c)
                         : NULL;
  g_auto (GStrv) fields = g_strsplit (text != NULL ? text : "", ", ", -1);

  for (guint i = 0; fields[i] != NULL; i++)
    if (g_str_has_prefix (fields[i], name) && fields[i][strlen (name)] == ' ')
      return g_ascii_string_to_unsigned (fields[i] + strlen (name) + 1, 10, 0, G_MAXUINT32, value, NULL);
  return FALSE;
}

/* A node begins a phase when it sends a message whose origin is itself. Returns NULL if it has not. */
static const ElectorBeatText *
tell_phase (Deeds *self, const ElectorConfig *config)
{
  g_autofree char *one = NULL;
  g_autofree char *many = NULL;
  g_autofree char *name = NULL;
  guint64 origin = 0;
  guint64 phase = 0;

  if (self->sent == NULL || self->head->kind == ELECTOR_RECORD_RECOVER
      || !read_field (self->protocol, self->sent, "origin", &origin)
      || !read_field (self->protocol, self->sent, "phase", &phase)
      || origin != elector_config_get_id (config, self->head->node))
    return NULL;
  if (phase == 0) /* The comment is about whatever made the node start. */
    self->comment = NULL;
  name = name_message (self, self->sent, FALSE);
  if (self->comment != NULL)
    {
      one = g_strdup_printf (_ ("{Nodes} begins phase %u."), (guint) phase);
      many = g_strdup_printf (_ ("{Nodes} begin phase %u."), (guint) phase);
    }
  else
    {
      one = g_strdup_printf (_ ("{Nodes} begins phase %u and sends %s."), (guint) phase, name);
      many = g_strdup_printf (_ ("{Nodes} begin phase %u and send %s."), (guint) phase, name);
    }
  return intern_text (self, one, many);
}

/* Whether the event may deserve a declared caption. Reading the values of each heartbeat would be slow. */
static gboolean
is_notable (const ElectorBeats *self, const Deeds *deeds)
{
  if (deeds->step == 0 || !elector_status_is_up (&elector_state_get_node (&self->state, deeds->head->node)->status))
    return FALSE;
  return deeds->sent != NULL || self->event.tells_status
         || (deeds->head->kind == ELECTOR_RECORD_DELIVER
             && (deeds->protocol->quiet_messages >> deeds->head->detail & 1) == 0);
}

static const ElectorBeatText *
tell_declared (ElectorBeats *self, const Deeds *deeds)
{
  ElectorShippedCaption caption =
      self->caption (&(ElectorShippedEvent) { &self->state, &self->event.before, deeds->head, deeds->sent });
  g_autofree char *one = caption.one;
  g_autofree char *many = caption.many;

  self->event.relays = caption.is_minor;
  self->event.begins_phase = caption.begins_phase;
  self->event.keeps_order = caption.keeps_order;
  return one != NULL ? intern_text (deeds, one, many) : NULL;
}

/* Returns, as bits, the types of the messages that the event at a position sends. */
static guint64
list_sent_types (ElectorTrace *trace, guint event)
{
  guint64 types = 0;

  for (guint i = elector_trace_find_event_end (trace, event); i-- > event;)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_SEND)
      types |= G_GUINT64_CONSTANT (1) << elector_trace_get_record (trace, i)->detail;
  return types;
}

/* A lock's keep-alives and polls carry timestamps, so no two captions are alike. An event only repeats one if it
 * changes no status, answers no key event, and sends the same types as the node did for that timer or message the last
 * time, within one lease duration. */
static gboolean
repeats_poll (const ElectorBeats *self)
{
  const ElectorRecord *head = self->event.head;
  ElectorTime since = 0;

  if (!elector_protocol_is_lease (self->state.config->protocol) || self->event.tells_status
      || self->event.question != NULL || elector_record_is_fault (head)
      || (head->kind != ELECTOR_RECORD_TIMER && head->kind != ELECTOR_RECORD_DELIVER))
    return FALSE;
  since = head->time - elector_config_get_lease (self->state.config).duration;
  for (guint i = self->event.position; i-- > elector_trace_get_first (self->trace);)
    {
      const ElectorRecord *other = elector_trace_get_record (self->trace, i);

      if (other->time < since)
        break;
      if (other->kind == head->kind && other->node == head->node && other->peer == head->peer
          && other->detail == head->detail)
        return list_sent_types (self->trace, i) == list_sent_types (self->trace, self->event.position);
    }
  return FALSE;
}

/* Returns the caption of the event that has just ended, or NULL. Sets *step to the position of its line. */
const ElectorBeatText *
elector_beats_find_script_text (ElectorBeats *self, guint *step)
{
  Deeds deeds = find_deeds (self);
  const ElectorStatus *status = &elector_state_get_node (&self->state, deeds.head->node)->status;
  g_autofree char *sent = NULL;
  g_autofree char *one = NULL;

  *step = deeds.step;
  if (deeds.error != NULL)
    return tell_error (&deeds);
  if (self->caption != NULL)
    {
      const ElectorBeatText *text = NULL;

      deeds.comment = NULL; /* Comments are not translated. */
      if (is_notable (self, &deeds) || deeds.head->kind == ELECTOR_RECORD_SHUTDOWN)
        text = tell_declared (self, &deeds);
      if (text != NULL || self->event.relays)
        return text;
    }
  if (self->event.crowns && deeds.sent != NULL)
    {
      deeds.has_same_content &= !deeds.protocol->has_phases;
      sent = name_sent (&deeds);
      one = g_strdup_printf (_ ("{Nodes} becomes the leader and sends %s."), sent);
      return intern_text (&deeds, one, NULL);
    }
  if (self->event.crowns)
    return intern_text (&deeds, _ ("{Nodes} becomes the leader."), NULL);
  if (grants_vote (&deeds) && is_log_behind (&self->state.safety, deeds.head->peer, deeds.head->node))
    return tell_stale_vote (&deeds);
  if (self->event.led && elector_status_is_up (status) && !elector_status_leads (status))
    return intern_text (
        &deeds, deeds.follows_sender ? _ ("{Nodes} steps down and follows {peers}.") : _ ("{Nodes} steps down."), NULL);
  if (deeds.protocol->has_phases)
    {
      const ElectorBeatText *text = tell_phase (&deeds, self->state.config);
      guint64 origin = 0;

      self->event.begins_phase = text != NULL;
      self->event.relays = text == NULL && deeds.head->kind == ELECTOR_RECORD_DELIVER
                           && read_field (deeds.protocol, deeds.head, "origin", &origin);
      if (self->event.begins_phase || self->event.relays)
        return text;
    }
  if (repeats_poll (self))
    return NULL;
  if (deeds.sent != NULL)
    return tell_sending (&deeds);
  if (deeds.head->kind == ELECTOR_RECORD_DELIVER)
    return tell_receiving (&deeds);
  if (deeds.head->kind == ELECTOR_RECORD_TIMER && deeds.comment != NULL)
    return intern_text (&deeds, _ ("{Nodes} times out."), _ ("{Nodes} time out."));
  return NULL;
}
