/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/log-comparisons.h"

#include <string.h>

/* The last entry of a log. */
typedef struct
{
  guint32 index;
  guint32 term;
} Tail;

/* A candidate's latest request for votes. */
typedef struct
{
  guint position; /* of its event; 0: there is none */
  guint32 term;
  gboolean is_pre_vote;
  Tail tail;
} Request;

typedef struct
{
  ElectorStatus status;
  guint32 vote_term;
  Tail tail;
  Request request;
} Node;

typedef struct
{
  ElectorTrace *trace; /* owns this */
  const ElectorProtocol *protocol;
  guint n_nodes;
  Node *nodes;
  guint position;   /* The records before it have been read. */
  guint first;      /* the position of the event from which on logs matter, or ELECTOR_NO_RECORD */
  GArray *refusals; /* of ElectorLogRefusal, by position */
  guint n_outdated; /* The refusals before this one have their final "until". */
} Comparisons;

static void
comparisons_free (gpointer data)
{
  Comparisons *self = data;

  g_array_unref (self->refusals);
  g_free (self->nodes);
  g_free (self);
}

static gboolean
differ (Tail one, Tail other)
{
  return one.index != other.index || one.term != other.term;
}

static void
note_difference (Comparisons *self)
{
  self->first = MIN (self->first, self->position);
}

/* Ends the refusals that involve a node, or all of them if node is ELECTOR_NO_NODE. */
static void
outdate_refusals (Comparisons *self, ElectorNodeId node)
{
  for (guint i = self->n_outdated; i < self->refusals->len; i++)
    {
      ElectorLogRefusal *refusal = &g_array_index (self->refusals, ElectorLogRefusal, i);

      if (node == ELECTOR_NO_NODE || refusal->candidate == node || refusal->voter == node)
        refusal->until = MIN (refusal->until, self->position);
    }
  if (node == ELECTOR_NO_NODE)
    self->n_outdated = self->refusals->len;
}

static void
fold (Comparisons *self, const ElectorRecord *record)
{
  Node *node;

  if (record->kind == ELECTOR_RECORD_WRITE || (record->kind == ELECTOR_RECORD_WRITES && record->a > 0))
    note_difference (self);
  if (record->node == ELECTOR_NO_NODE || record->node > self->n_nodes)
    return;
  node = &self->nodes[record->node - 1];
  elector_status_fold (&node->status, record);
  if (record->kind == ELECTOR_RECORD_VOTE && record->peer != ELECTOR_NO_NODE)
    node->vote_term = record->c;
  if (record->kind != ELECTOR_RECORD_LOG)
    return;
  /* The log is given, or its last entry is overwritten. */
  if (record->a > 0 && self->position == 0)
    note_difference (self);
  if (record->a <= node->tail.index && differ (node->tail, (Tail) { record->a, record->c }))
    note_difference (self);
  node->tail = (Tail) { record->a, record->c };
  outdate_refusals (self, record->node);
}

/* A program that is based on no known algorithm has messages without a meaning. */
static gboolean
may_ask (const Comparisons *self, const ElectorRecord *message)
{
  ElectorMeaning meaning = elector_protocol_get_meaning (self->protocol, message->detail, ELECTOR_ALL_FLAGS);

  return meaning == ELECTOR_MEANING_QUESTION || meaning == ELECTOR_MEANING_OTHER;
}

static gboolean
says_no (const Comparisons *self, const ElectorRecord *sent)
{
  ElectorMeaning meaning = elector_protocol_get_meaning (self->protocol, sent->detail, ELECTOR_ALL_FLAGS);

  return (meaning == ELECTOR_MEANING_YES || meaning == ELECTOR_MEANING_OTHER) && self->protocol->consent != 0
         && (sent->code & self->protocol->consent) == 0;
}

static void
note_request (Comparisons *self, const ElectorRecord *sent)
{
  Node *sender = &self->nodes[sent->node - 1];
  const Node *receiver = &self->nodes[sent->peer - 1];
  gboolean is_pre_vote = sender->status.role == ELECTOR_ROLE_PRE_CANDIDATE;

  if ((sender->status.role != ELECTOR_ROLE_CANDIDATE && !is_pre_vote) || !may_ask (self, sent) || says_no (self, sent))
    return;
  sender->request = (Request) { self->position, sender->status.term, is_pre_vote, sender->tail };
  outdate_refusals (self, ELECTOR_NO_NODE);
  if (elector_status_is_up (&receiver->status) && differ (sender->tail, receiver->tail))
    note_difference (self);
}

/* Whether a step gives the log as its reason: by its label in C, by the comment of its line in a program. */
static gboolean
blames_log (const Comparisons *self, const ElectorRecord *record)
{
  const ElectorStep *step = &self->protocol->steps[record->code];

  if (self->protocol->script == NULL)
    return g_str_has_suffix (step->label, "-log");
  return !step->quiet && strstr (step->reason, " log ") != NULL;
}

/* Whether a voter has a reason to refuse that has nothing to do with logs. */
static gboolean
has_other_reason (const Node *voter, const Request *request)
{
  return request->term < voter->status.term || voter->status.leader != ELECTOR_NO_NODE
         || (!request->is_pre_vote && voter->vote_term == request->term);
}

/* head delivers a message, and the record at position refuses it. */
static void
note_refusal (Comparisons *self, const ElectorRecord *head, guint position, gboolean is_blamed)
{
  const Node *voter = &self->nodes[head->node - 1];
  const Request *request = &self->nodes[head->peer - 1].request;
  ElectorLogRefusal refusal = {
    .position = position,
    .time = head->time,
    .candidate = head->peer,
    .voter = head->node,
    .candidate_index = request->tail.index,
    .voter_index = voter->tail.index,
    .request = request->position,
    .until = ELECTOR_NO_RECORD,
  };

  if (request->position == 0 || !differ (request->tail, voter->tail))
    return;
  if (!is_blamed && (self->protocol->script == NULL || has_other_reason (voter, request)))
    return;
  note_difference (self);
  if (head->cause > request->position) /* Otherwise the candidate has asked again since. */
    g_array_append_val (self->refusals, refusal);
}

/* Reads the event from the current position to end. A program reports its role after its messages, so the changes come
 * first. */
static void
read_event (Comparisons *self, guint end)
{
  const ElectorRecord *head = elector_trace_get_record (self->trace, self->position);
  gboolean is_asked = head->kind == ELECTOR_RECORD_DELIVER && may_ask (self, head);
  gboolean is_blamed = FALSE;

  for (guint i = self->position; i < end; i++)
    fold (self, elector_trace_get_record (self->trace, i));
  for (guint i = self->position; i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);

      if (record->kind == ELECTOR_RECORD_STEP)
        is_blamed = is_blamed || (is_asked && blames_log (self, record));
      else if (record->kind == ELECTOR_RECORD_SEND && is_asked && record->peer == head->peer && says_no (self, record))
        note_refusal (self, head, i, is_blamed);
      else if (record->kind == ELECTOR_RECORD_SEND)
        note_request (self, record);
      else if (record->kind == ELECTOR_RECORD_VERDICT && (ELECTOR_LOG_PROPERTIES >> record->detail & 1) != 0)
        note_difference (self);
      else if (record->kind == ELECTOR_RECORD_DROP && record->code == ELECTOR_DROP_CUT
               && elector_status_is_up (&self->nodes[record->node - 1].status)
               && differ (self->nodes[record->node - 1].tail, self->nodes[record->peer - 1].tail))
        note_difference (self);
    }
  self->position = end;
}

/* Continues at the oldest record that the trace still has. */
static void
skip_forgotten (Comparisons *self)
{
  ElectorState state = { 0 };
  guint position = G_MAXUINT;

  self->position = elector_trace_get_first (self->trace);
  elector_trace_seek (self->trace, &state, &position, self->position,
                      elector_trace_get_record (self->trace, self->position)->time);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorNodeState *node = &state.nodes[i];

      self->nodes[i] = (Node) { node->status, node->vote_term, { node->log_length, node->log_term }, { 0 } };
    }
  if (state.client.asked > 0)
    note_difference (self);
  outdate_refusals (self, ELECTOR_NO_NODE);
  elector_state_clear (&state);
}

/* Returns the comparisons of all events that begin before position. */
static const Comparisons *
get_comparisons (ElectorTrace *trace, guint position)
{
  Comparisons *self = g_object_get_data (G_OBJECT (trace), "log-comparisons");
  const ElectorConfig *config = elector_trace_get_config (trace);
  guint length = elector_trace_get_length (trace);

  if (self == NULL)
    {
      self = g_new0 (Comparisons, 1);
      self->trace = trace;
      self->protocol = config->protocol;
      self->n_nodes = config->n_nodes;
      self->nodes = g_new0 (Node, config->n_nodes);
      self->first = ELECTOR_NO_RECORD;
      self->refusals = g_array_new (FALSE, FALSE, sizeof (ElectorLogRefusal));
      g_object_set_data_full (G_OBJECT (trace), "log-comparisons", self, comparisons_free);
    }
  if (!elector_protocol_shows_log (config->protocol))
    return self;
  if (self->position < elector_trace_get_first (trace))
    skip_forgotten (self);
  while (self->position < MIN (position, length))
    {
      guint end = self->position + 1;

      while (end < length && !elector_record_is_head (elector_trace_get_record (trace, end)))
        end++;
      read_event (self, end);
    }
  return self;
}

/* Returns whether, before position, a log was given, a client wrote, or logs differed with consequences: in an
 * election, across a cut link, or so that an entry was overwritten or a log property violated. A no-op that is merely
 * in flight does not count, nor does the log of a node that is down. */
gboolean
elector_trace_logs_matter (ElectorTrace *trace, guint position)
{
  return get_comparisons (trace, position)->first < position;
}

/* Returns the refusals that the latest refused candidate has met before position, as ElectorLogRefusal. A refusal is
 * left out once one of its two logs has changed, or another election has begun. */
GArray *
elector_trace_list_log_refusals (ElectorTrace *trace, guint position)
{
  const GArray *all = get_comparisons (trace, position)->refusals;
  const ElectorLogRefusal *refusals = (const ElectorLogRefusal *) (gconstpointer) all->data;
  guint end = ELECTOR_BISECT (i, 0, all->len, refusals[i].position < position);
  GArray *found = g_array_new (FALSE, FALSE, sizeof (ElectorLogRefusal));

  for (guint i = end; i > 0 && refusals[i - 1].request == refusals[end - 1].request; i--)
    if (position <= refusals[i - 1].until)
      g_array_prepend_val (found, refusals[i - 1]);
  return found;
}

/* --- Repairs --- */

/* A log that ends with an entry of the leader's term is a prefix of the leader's log (Raft's Log Matching Property), so
 * whatever is appended to it is ordinary replication. A log needs a repair if it lacks entries of earlier terms, or has
 * entries that the leader lacks. */
ElectorRepair
elector_repair_classify (const ElectorRepairEvent *event)
{
  const ElectorStatus *status = &event->node->status;
  ElectorEntries log = event->node->log;
  guint32 n_kept = elector_entries_count_common (event->before, log);
  gboolean overwrites = n_kept < event->before.length;
  gboolean appends = n_kept < log.length;
  gboolean appends_old = appends && elector_entries_get_term (log, n_kept + 1) < status->term;

  if (status->leader != event->sender || elector_status_leads (status))
    return ELECTOR_REPAIR_NONE;
  if (event->refuses)
    return ELECTOR_REPAIR_REJECTED;
  if (!overwrites && !appends_old && !(appends && event->is_under_repair))
    return ELECTOR_REPAIR_NONE;
  return elector_entries_get_term (log, log.length) < status->term ? ELECTOR_REPAIR_CONTINUED : ELECTOR_REPAIR_FINISHED;
}
