/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Logs as a trace: what happened in the cluster, told in the records that a simulated run has, with the steps of Raft.
 * Whatever shows a trace shows it. */

#include "import/elector-cluster-log.h"

#include "protocols/raft.h"

#include <glib/gi18n-lib.h>

/* What nobody received was lost on the way, at the latest after this time. */
#define FLIGHT ELECTOR_MSEC

typedef struct
{
  ElectorClusterLog *log;
  const ElectorState *end; /* of the trace */
  guint *n_votes;     /* by id: how many a candidate has got, its own included */
  GArray *lost;       /* of ElectorRecord: drops that are still to come, by time */
  guint n_told;       /* of these */
  ElectorRecord head; /* of the moment that is written down */
  guint32 cause;
  guint32 event;      /* which of its events */
  guint16 file;
} Writer;

/* Raft as logs tell of it: what it promises hangs on what they do not say. */
static const ElectorProtocol *
get_protocol (void)
{
  static const ElectorPromise promise = { ELECTOR_PROMISE_NEVER,
                                          N_("The logs do not say whether messages arrived in time.") };
  static ElectorProtocol protocol;
  static gsize ready;

  if (g_once_init_enter (&ready))
    {
      protocol = elector_raft;
      for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
        protocol.promises[i] = i <= ELECTOR_PROPERTY_AVAILABILITY ? promise : (ElectorPromise) { 0 };
      protocol.get_promise = NULL;
      g_once_init_leave (&ready, 1);
    }
  return &protocol;
}

/* --- Records --- */

static const ElectorNodeState *
get_node (const Writer *self, ElectorNodeId node)
{
  return elector_state_get_node (self->end, node);
}

static guint32
append (Writer *self, ElectorRecord record)
{
  ElectorLogSource source = { 0, self->file, self->event };

  record.time = self->head.time;
  if (record.cause == 0)
    record.cause = self->cause;
  source.position = elector_trace_append (self->log->trace, &record);
  if (elector_record_is_head (&record) || record.kind == ELECTOR_RECORD_STEP)
    g_array_append_val (self->log->sources, source);
  return source.position;
}

static void
add_step (Writer *self, RaftStep step, guint32 a, guint32 b, guint32 c)
{
  append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_STEP, .node = self->head.node, .code = (guint16) step,
                                  .a = a, .b = b, .c = c });
}

static void
set_role (Writer *self, ElectorRole role)
{
  if (get_node (self, self->head.node)->status.role != role)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_ROLE, .node = self->head.node, .detail = (guint8) role });
}

static void
set_leader (Writer *self, ElectorNodeId leader)
{
  if (get_node (self, self->head.node)->status.leader != leader)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_LEADER, .node = self->head.node, .peer = leader });
}

static void
set_vote (Writer *self, ElectorNodeId vote)
{
  const ElectorNodeState *node = get_node (self, self->head.node);

  if (node->vote != vote || node->vote_term != node->status.term)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_VOTE, .node = self->head.node, .peer = vote,
                                    .c = node->status.term });
}

static void
set_term (Writer *self, guint32 term)
{
  if (term > get_node (self, self->head.node)->status.term)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_TERM, .node = self->head.node, .c = term });
}

/* --- Messages --- */

static RaftMessage
get_type (const ElectorLogMoment *receiver)
{
  gboolean is_pre = (receiver->flags & ELECTOR_LOG_IS_PRE) != 0;

  switch ((ElectorLogEventKind) receiver->kind)
    {
    case ELECTOR_LOG_ANSWER:
      return is_pre ? RAFT_PRE_VOTE : RAFT_VOTE;
    case ELECTOR_LOG_VOTE:
      return is_pre ? RAFT_PRE_VOTE_REPLY : RAFT_VOTE_REPLY;
    case ELECTOR_LOG_LEADER:
      return RAFT_APPEND;
    case ELECTOR_LOG_TAKE_OVER:
      return RAFT_TIMEOUT_NOW;
    default:
      return RAFT_APPEND_REPLY;
    }
}

static guint32
find_free_slot (const Writer *self)
{
  guint32 slot = 0;

  while (slot < self->end->n_flights && self->end->flights[slot].from != ELECTOR_NO_NODE)
    slot++;
  return slot;
}

static ElectorRecord
send (Writer *self, ElectorNodeId to, RaftMessage type, guint flags, guint32 term, ElectorTime delay)
{
  ElectorRecord record = { .kind = ELECTOR_RECORD_SEND, .node = self->head.node, .peer = to, .detail = (guint8) type,
                           .code = (guint16) flags, .a = find_free_slot (self), .c = term,
                           .b = (guint32) CLAMP (delay, 1, G_MAXUINT32) };

  record.cause = append (self, record);
  return record;
}

/* What the others got from the node in this moment. */
static void
send_all (Writer *self, const ElectorLogMoment *moment)
{
  for (ElectorLogMoment *receiver = moment->receivers; receiver != NULL; receiver = receiver->next)
    {
      gboolean yes = (receiver->flags & ELECTOR_LOG_IS_YES) != 0;
      ElectorRecord record = send (self, receiver->node, get_type (receiver), yes ? RAFT_FLAG_GRANTED : 0,
                                   receiver->term, receiver->time - moment->time);

      receiver->slot = record.a;
      receiver->record = record.cause;
    }
}

/* A candidate asks everybody. Whoever has a log that says nothing of it did not get the question. */
static void
send_to_others (Writer *self, const ElectorLogMoment *moment, RaftMessage type)
{
  const GArray *members = self->log->members;

  for (guint i = 0; i < members->len; i++)
    {
      const ElectorLogMoment *receiver = moment->receivers;
      ElectorRecord lost;

      while (receiver != NULL && receiver->node != i + 1)
        receiver = receiver->next;
      if (receiver != NULL || i + 1 == moment->node || g_array_index (members, ElectorLogMember, i).file < 0)
        continue;
      lost = send (self, (ElectorNodeId) (i + 1), type, 0, get_node (self, moment->node)->status.term, FLIGHT);
      lost.kind = ELECTOR_RECORD_DROP;
      lost.node = (ElectorNodeId) (i + 1);
      lost.peer = moment->node;
      lost.code = ELECTOR_DROP_LOST;
      lost.b = 0;
      lost.time = moment->time + FLIGHT;
      g_array_append_val (self->lost, lost);
    }
}

/* Writes down what got lost up to time. */
static void
tell_lost (Writer *self, ElectorTime time)
{
  for (; self->n_told < self->lost->len; self->n_told++)
    {
      ElectorRecord record = g_array_index (self->lost, ElectorRecord, self->n_told);

      if (record.time > time)
        break;
      elector_trace_append (self->log->trace, &record);
    }
}

/* --- Moments --- */

/* A node that refuses its vote has three reasons; which one follows from what it knows. */
static void
refuse (Writer *self, const ElectorLogMoment *moment)
{
  const ElectorNodeState *node = get_node (self, moment->node);
  gboolean is_pre = (moment->flags & ELECTOR_LOG_IS_PRE) != 0;

  if ((moment->flags & ELECTOR_LOG_IS_LOYAL) != 0 || (is_pre && node->status.leader != ELECTOR_NO_NODE))
    add_step (self, is_pre ? RAFT_STEP_PRE_VOTE_LEADER : RAFT_STEP_STAND_BY_LEADER, moment->peer, 0, 0);
  else if (moment->term < node->status.term)
    add_step (self, is_pre ? RAFT_STEP_PRE_VOTE_TERM : RAFT_STEP_OLD_CANDIDATE, moment->peer, moment->term,
              node->status.term);
  else if (!is_pre && node->vote_term == moment->term && node->vote != ELECTOR_NO_NODE && node->vote != moment->peer)
    add_step (self, RAFT_STEP_ALREADY_VOTED, moment->peer, node->vote, moment->term);
  else
    add_step (self, is_pre ? RAFT_STEP_PRE_VOTE_LOG : RAFT_STEP_STALE_LOG, moment->peer, 0, 0);
}

static void
answer (Writer *self, const ElectorLogMoment *moment)
{
  gboolean is_pre = (moment->flags & ELECTOR_LOG_IS_PRE) != 0;

  if (!is_pre && (moment->flags & ELECTOR_LOG_IS_LOYAL) == 0
      && moment->term > get_node (self, moment->node)->status.term)
    {
      add_step (self, RAFT_STEP_HIGHER_TERM, moment->peer, moment->term, 0);
      set_term (self, moment->term);
      set_role (self, ELECTOR_ROLE_FOLLOWER);
      set_leader (self, ELECTOR_NO_NODE);
    }
  if ((moment->flags & ELECTOR_LOG_IS_YES) == 0)
    refuse (self, moment);
  else if (is_pre)
    add_step (self, RAFT_STEP_GRANT_PRE_VOTE, moment->peer, moment->term, 0);
  else
    {
      add_step (self, RAFT_STEP_GRANT_VOTE, moment->peer, moment->term, 0);
      set_vote (self, moment->peer);
    }
}

static void
count_vote (Writer *self, const ElectorLogMoment *moment)
{
  const ElectorNodeState *node = get_node (self, moment->node);
  gboolean is_pre = (moment->flags & ELECTOR_LOG_IS_PRE) != 0;

  if (node->status.role != (is_pre ? ELECTOR_ROLE_PRE_CANDIDATE : ELECTOR_ROLE_CANDIDATE))
    return; /* too late to count */
  if ((moment->flags & ELECTOR_LOG_IS_YES) == 0)
    add_step (self, RAFT_STEP_REFUSED, moment->peer, moment->term, 0);
  else
    add_step (self, is_pre ? RAFT_STEP_COUNT_PRE_VOTE : RAFT_STEP_COUNT_VOTE, moment->peer,
              ++self->n_votes[moment->node], self->log->members->len);
}

static void
lead (Writer *self, guint32 term)
{
  const ElectorNodeState *node = get_node (self, self->head.node);
  guint n = self->log->members->len;

  if (node->status.role == ELECTOR_ROLE_LEADER)
    return;
  set_term (self, term);
  add_step (self, RAFT_STEP_MAJORITY, MAX (self->n_votes[self->head.node], n / 2 + 1), n, node->status.term);
  add_step (self, RAFT_STEP_BECOME_LEADER, node->status.term, 0, 0);
  set_role (self, ELECTOR_ROLE_LEADER);
  set_leader (self, self->head.node);
}

/* Of a leader whose log is missing, nobody hears that it leads no longer: it is so as soon as another one does. */
static void
end_unseen (Writer *self)
{
  ElectorNodeId leader = self->head.node;

  for (guint i = 1; i <= self->log->members->len; i++)
    {
      if (i == leader || get_node (self, i)->status.role != ELECTOR_ROLE_LEADER
          || g_array_index (self->log->members, ElectorLogMember, i - 1).file >= 0)
        continue;
      self->head = (ElectorRecord) { .time = self->head.time, .node = (ElectorNodeId) i, .kind = ELECTOR_RECORD_TIMER,
                                     .detail = RAFT_TIMER_LEASE };
      self->cause = 0;
      self->cause = append (self, self->head);
      set_role (self, ELECTOR_ROLE_FOLLOWER);
      set_leader (self, leader);
    }
}

/* What brought the moment about. */
static void
tell_cause (Writer *self, const ElectorLogMoment *moment)
{
  const ElectorNodeState *node = get_node (self, moment->node);
  guint n = self->log->members->len;

  switch ((ElectorLogEventKind) moment->kind)
    {
    case ELECTOR_LOG_START:
      add_step (self, RAFT_STEP_RECOVER, node->status.term, node->vote, 0);
      break;
    case ELECTOR_LOG_TIMEOUT:
      if (node->status.role == ELECTOR_ROLE_CANDIDATE)
        add_step (self, RAFT_STEP_NO_MAJORITY, self->n_votes[self->head.node], n, 0);
      else
        add_step (self, RAFT_STEP_NO_LEADER, 0, 0, 0);
      break;
    case ELECTOR_LOG_ANSWER:
      if (moment->record != 0) /* or it seems to come before the question */
        answer (self, moment);
      break;
    case ELECTOR_LOG_VOTE:
      count_vote (self, moment);
      break;
    case ELECTOR_LOG_NEWER:
      add_step (self, RAFT_STEP_HIGHER_TERM, moment->peer, moment->term, 0);
      set_term (self, moment->term);
      set_role (self, ELECTOR_ROLE_FOLLOWER);
      set_leader (self, ELECTOR_NO_NODE);
      break;
    case ELECTOR_LOG_ALONE:
      add_step (self, RAFT_STEP_NO_QUORUM, n / 2, n, node->status.term);
      set_role (self, ELECTOR_ROLE_FOLLOWER);
      set_leader (self, ELECTOR_NO_NODE);
      break;
    case ELECTOR_LOG_LEADER:
      if (moment->peer == moment->node)
        lead (self, moment->term);
      break;
    case ELECTOR_LOG_HAND_OVER:
      if (moment->peer != ELECTOR_NO_NODE)
        add_step (self, RAFT_STEP_TRANSFER, moment->peer, 0, 0);
      break;
    case ELECTOR_LOG_TAKE_OVER:
      add_step (self, RAFT_STEP_TIMEOUT_NOW, moment->peer, 0, 0);
      break;
    default:
      break;
    }
}

static void
stand (Writer *self, const ElectorLogMoment *moment, guint32 term)
{
  const ElectorNodeState *node = get_node (self, moment->node);

  if (moment->kind == ELECTOR_LOG_VOTE && self->n_votes[self->head.node] > 1)
    add_step (self, RAFT_STEP_PRE_MAJORITY, self->n_votes[self->head.node], self->log->members->len, term);
  set_term (self, term);
  add_step (self, RAFT_STEP_START_ELECTION, node->status.term, 0, 0);
  set_role (self, ELECTOR_ROLE_CANDIDATE);
  set_leader (self, ELECTOR_NO_NODE);
  set_vote (self, moment->node);
  self->n_votes[self->head.node] = 1;
  add_step (self, RAFT_STEP_ASK_VOTES, node->status.term, 0, 0);
  send_to_others (self, moment, RAFT_VOTE);
}

static void
change_role (Writer *self, const ElectorLogMoment *moment, const ElectorLogEvent *event)
{
  const ElectorNodeState *node = get_node (self, moment->node);

  if ((event->flags & ELECTOR_LOG_IS_ASKING) != 0)
    {
      set_term (self, event->term);
      self->n_votes[self->head.node] = 1;
      add_step (self, RAFT_STEP_ASK_PRE_VOTES, node->status.term + 1, 0, 0);
      set_role (self, ELECTOR_ROLE_PRE_CANDIDATE);
      set_leader (self, ELECTOR_NO_NODE);
      send_to_others (self, moment, RAFT_PRE_VOTE);
    }
  else if ((event->flags & ELECTOR_LOG_IS_CANDIDATE) != 0)
    stand (self, moment, event->term);
  else if ((event->flags & ELECTOR_LOG_IS_LEADER) == 0)
    {
      set_term (self, event->term);
      set_role (self, ELECTOR_ROLE_FOLLOWER);
    }
  else
    lead (self, event->term);
}

/* What the member wrote about itself in the moment. */
static void
tell_event (Writer *self, const ElectorLogMoment *moment, const ElectorLogEvent *event)
{
  ElectorNodeId peer = event->peer != 0 ? self->log->nodes[event->peer] : moment->node;

  switch ((ElectorLogEventKind) event->kind)
    {
    case ELECTOR_LOG_ROLE:
      change_role (self, moment, event);
      break;
    case ELECTOR_LOG_LEADER:
      if (peer == moment->node || get_node (self, moment->node)->status.leader == peer
          || (get_node (self, moment->node)->status.role == ELECTOR_ROLE_LEADER && event->term == 0))
        break; /* a leader hears what another one still believes of itself */
      add_step (self, RAFT_STEP_FOLLOW, peer, event->term, 0);
      set_term (self, event->term);
      set_role (self, ELECTOR_ROLE_FOLLOWER);
      set_leader (self, peer);
      break;
    case ELECTOR_LOG_LOST:
      if (peer == moment->node)
        set_role (self, ELECTOR_ROLE_FOLLOWER);
      set_leader (self, ELECTOR_NO_NODE);
      break;
    default:
      break;
    }
}

static ElectorRecord
make_head (const ElectorLogMoment *moment)
{
  ElectorRecord head = { .time = moment->time, .node = moment->node, .kind = ELECTOR_RECORD_TIMER,
                         .detail = RAFT_TIMER_LEASE };

  if (moment->record != 0) /* its message has been sent */
    {
      head.kind = ELECTOR_RECORD_DELIVER;
      head.detail = (guint8) get_type (moment);
      head.peer = moment->peer;
      head.a = moment->slot;
      head.c = moment->term;
      head.cause = moment->record;
    }
  else if (moment->kind == ELECTOR_LOG_HAND_OVER && moment->peer != ELECTOR_NO_NODE)
    {
      head.kind = ELECTOR_RECORD_TRANSFER;
      head.peer = moment->peer;
    }
  else if (moment->kind == ELECTOR_LOG_STOP)
    head.kind = ELECTOR_RECORD_CRASH;
  else if (moment->kind == ELECTOR_LOG_START)
    head.kind = ELECTOR_RECORD_RECOVER;
  else if (moment->kind == ELECTOR_LOG_TIMEOUT)
    head.detail = RAFT_TIMER_ELECTION;
  else if (moment->kind == ELECTOR_LOG_ALONE)
    head.detail = RAFT_TIMER_QUORUM;
  return head;
}

static void
write_moment (Writer *self, const ElectorLogMoment *moment)
{
  const ElectorStatus *status = &get_node (self, moment->node)->status;
  gboolean led = elector_status_leads (status);

  if (moment->kind == ELECTOR_LOG_SILENT || (moment->kind == ELECTOR_LOG_STOP && !elector_status_is_up (status)))
    return;
  tell_lost (self, moment->time);
  self->head = make_head (moment);
  if (self->head.kind == ELECTOR_RECORD_RECOVER && elector_status_is_up (status))
    self->head.kind = ELECTOR_RECORD_TIMER; /* it has just been started with the others */
  self->file = moment->file;
  self->event = moment->first;
  self->cause = 0;
  self->cause = append (self, self->head);
  if (self->head.kind != ELECTOR_RECORD_TIMER || moment->kind != ELECTOR_LOG_START)
    tell_cause (self, moment);
  for (guint i = 0; i < moment->n_events; i++)
    {
      self->event = moment->first + i;
      tell_event (self, moment, elector_cluster_log_get_event (self->log, moment, i));
    }
  send_all (self, moment);
  if (elector_status_leads (status) && !led)
    end_unseen (self);
}

/* --- The whole --- */

/* Who led when the logs begin: the first one that is lost without having been elected. */
static ElectorNodeId
find_first_leader (const ElectorClusterLog *log, guint32 *term)
{
  *term = 0;
  for (guint i = 0; i < log->moments->len; i++)
    {
      const ElectorLogMoment *moment = log->moments->pdata[i];

      for (guint j = 0; j < moment->n_events; j++)
        {
          const ElectorLogEvent *event = elector_cluster_log_get_event (log, moment, j);

          if (event->term > 0)
            *term = *term == 0 ? event->term : MIN (*term, event->term);
          if (event->kind == ELECTOR_LOG_LOST)
            return event->peer != 0 ? log->nodes[event->peer] : moment->node;
          if (event->kind == ELECTOR_LOG_ALONE)
            return moment->node;
          if (event->kind == ELECTOR_LOG_LEADER || (event->flags & ELECTOR_LOG_IS_LEADER) != 0)
            return ELECTOR_NO_NODE;
        }
    }
  return ELECTOR_NO_NODE;
}

static void
start (Writer *self)
{
  guint32 term;
  ElectorNodeId leader = find_first_leader (self->log, &term);
  guint n = self->log->members->len;

  elector_trace_append (self->log->trace, &(ElectorRecord) { .kind = ELECTOR_RECORD_START, .a = n });
  for (guint i = 1; i <= n; i++)
    {
      self->head = (ElectorRecord) { .kind = ELECTOR_RECORD_BOOT, .node = (ElectorNodeId) i };
      self->cause = 0;
      self->cause = append (self, self->head);
      if (leader != ELECTOR_NO_NODE)
        {
          set_term (self, term);
          set_role (self, i == leader ? ELECTOR_ROLE_LEADER : ELECTOR_ROLE_FOLLOWER);
          set_leader (self, leader);
        }
    }
}

/* Makes the trace, and notes the sources of its records. */
void
elector_cluster_log_write_trace (ElectorClusterLog *self)
{
  g_autofree guint *n_votes = g_new0 (guint, self->members->len + 1);
  g_autofree const char **names = g_new0 (const char *, self->members->len + 1);
  const ElectorNetworkConfig network = { 0 };
  ElectorConfig config;
  Writer writer = { .log = self, .n_votes = n_votes };

  for (guint i = 0; i < self->members->len; i++)
    names[i] = g_array_index (self->members, ElectorLogMember, i).name;
  elector_config_init (&config, get_protocol (), self->members->len);
  elector_config_set_names (&config, names);
  config.start = self->start + self->zone;
  config.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT] = elector_log_format_get_timeout (self->format);
  self->trace = elector_trace_new (&config, &network);
  writer.end = elector_trace_get_end (self->trace);
  writer.lost = g_array_new (FALSE, FALSE, sizeof (ElectorRecord));
  start (&writer);
  for (guint i = 0; i < self->moments->len; i++)
    write_moment (&writer, self->moments->pdata[i]);
  tell_lost (&writer, ELECTOR_NEVER);
  elector_trace_advance (self->trace, writer.head.time);
  g_array_unref (writer.lost);
}
