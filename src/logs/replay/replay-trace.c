/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/replay/replay-trace.h"

#include "logs/replay/replay-protocol.h"

#define LIFECYCLE_FACTS (ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED))

/* Lines that take a role or a belief away from their writer. */
#define DEMOTING_FACTS \
  (ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (NO_LEADER) \
   | ELECTOR_FACT_BIT (ALONE) | ELECTOR_FACT_BIT (NEWER))

/* Lines that show that a process has come back, even if its start is not in the log. */
#define ELECTION_FACTS (ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (ANSWER))

typedef struct
{
  const ElectorTenure *tenure; /* its latest */
  gboolean has_acted;          /* since the replay began or the member started, so a start is a restart */
} Member;

typedef struct
{
  ElectorTrace *trace;
  const ElectorCluster *cluster;
  gint64 origin;
  Member *members; /* by number */
  ElectorTime now;
  ElectorNodeId node; /* of the current event, */
  guint32 head;       /* and the position of its first record */
} Writer;

/* --- Records --- */

static const ElectorStatus *
get_status (const Writer *self, guint node)
{
  return &elector_state_get_node (elector_trace_get_end (self->trace), (ElectorNodeId) node)->status;
}

static gboolean
leads (const Writer *self, guint node)
{
  return get_status (self, node)->role == ELECTOR_ROLE_LEADER;
}

static void
begin (Writer *self, guint node, ElectorRecord head)
{
  head.time = self->now;
  head.node = (ElectorNodeId) node;
  self->node = head.node;
  self->head = elector_trace_append (self->trace, &head);
}

static void
begin_untriggered (Writer *self, guint node)
{
  begin (self, node, (ElectorRecord) { .kind = ELECTOR_RECORD_TIMER, .detail = ELECTOR_REPLAY_TIMER_LOG });
}

static guint32
append (Writer *self, ElectorRecord record)
{
  record.time = self->now;
  record.node = self->node;
  record.cause = self->head;
  return elector_trace_append (self->trace, &record);
}

static void
add_step (Writer *self, ElectorReplayStep step, guint32 number)
{
  append (self,
          (ElectorRecord) { .kind = ELECTOR_RECORD_STEP, .code = elector_replay_step_get_code (step), .a = number });
}

static void
set_role (Writer *self, ElectorRole role)
{
  if (get_status (self, self->node)->role != role)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_ROLE, .detail = (guint8) role });
}

static void
set_leader (Writer *self, guint leader)
{
  if (get_status (self, self->node)->leader != leader)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_LEADER, .peer = (ElectorNodeId) leader });
}

static void
raise_term (Writer *self, guint32 term)
{
  if (term > get_status (self, self->node)->term)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_TERM, .c = term });
}

static void
set_vote (Writer *self, guint candidate, guint32 term)
{
  if (term != 0)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_VOTE, .peer = (ElectorNodeId) candidate, .c = term });
}

static void
demote (Writer *self)
{
  set_role (self, ELECTOR_ROLE_FOLLOWER);
  set_leader (self, ELECTOR_NO_NODE);
}

/* --- Messages --- */

static guint8
get_message_type (const ElectorFact *received)
{
  gboolean is_pre = elector_fact_has (received, ELECTOR_FACT_IS_PRE);

  switch (received->kind)
    {
    case ELECTOR_FACT_ANSWER:
      return is_pre ? RAFT_PRE_VOTE : RAFT_VOTE;
    case ELECTOR_FACT_VOTE:
      return is_pre ? RAFT_PRE_VOTE_REPLY : RAFT_VOTE_REPLY;
    case ELECTOR_FACT_TAKE_OVER:
      return RAFT_TIMEOUT_NOW;
    default:
      return RAFT_APPEND;
    }
}

static guint32
get_message_term (const ElectorReplayEvent *sender)
{
  return sender->tenure != NULL ? sender->tenure->term : sender->fact->term;
}

static guint32
find_free_slot (const Writer *self)
{
  const ElectorState *end = elector_trace_get_end (self->trace);
  guint32 slot = 0;

  while (slot < end->n_flights && end->flights[slot].from != ELECTOR_NO_NODE)
    slot++;
  return slot;
}

static void
send_messages (Writer *self, const ElectorReplayEvent *event)
{
  for (ElectorReplayEvent *receiver = event->receivers; receiver != NULL; receiver = receiver->next)
    {
      gboolean is_granted =
          receiver->fact->kind == ELECTOR_FACT_VOTE && elector_fact_has (receiver->fact, ELECTOR_FACT_IS_YES);

      if (receiver->after != event)
        continue;
      receiver->slot = find_free_slot (self);
      receiver->send_position = append (self, (ElectorRecord) {
                                                  .kind = ELECTOR_RECORD_SEND,
                                                  .peer = receiver->member,
                                                  .detail = get_message_type (receiver->fact),
                                                  .code = is_granted ? RAFT_FLAG_GRANTED : 0,
                                                  .a = receiver->slot,
                                                  .b = (guint32) CLAMP (receiver->time - event->time, 1, G_MAXUINT32),
                                                  .c = get_message_term (event),
                                              });
    }
}

/* A candidate asks every voter, so its requests to those that are down are lost. This ends the current event. */
static void
lose_requests (Writer *self, const ElectorReplayEvent *event)
{
  guint8 type = elector_fact_has (event->fact, ELECTOR_FACT_IS_ASKING) ? RAFT_PRE_VOTE : RAFT_VOTE;
  g_autoptr (GArray) drops = g_array_new (FALSE, FALSE, sizeof (ElectorRecord));

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      ElectorRecord record = { .kind = ELECTOR_RECORD_SEND, .detail = type, .b = 1, .c = event->fact->term };

      if (elector_status_is_up (get_status (self, i)) || !elector_cluster_get_member (self->cluster, i)->is_voter)
        continue;
      record.peer = (ElectorNodeId) i;
      record.a = find_free_slot (self);
      record.cause = append (self, record);
      record.kind = ELECTOR_RECORD_DROP;
      record.code = ELECTOR_DROP_CRASHED;
      record.node = (ElectorNodeId) i;
      record.peer = event->member;
      record.b = 0;
      g_array_append_val (drops, record);
    }
  for (guint i = 0; i < drops->len; i++)
    begin (self, g_array_index (drops, ElectorRecord, i).node, g_array_index (drops, ElectorRecord, i));
}

/* --- Lines --- */

static void
write_role (Writer *self, const ElectorFact *fact)
{
  if (elector_fact_has (fact, ELECTOR_FACT_IS_LEADER))
    return;
  if (elector_fact_has (fact, ELECTOR_FACT_IS_ASKING))
    {
      add_step (self, ELECTOR_REPLAY_STEP_PRE_CAMPAIGN, 0);
      set_role (self, ELECTOR_ROLE_PRE_CANDIDATE);
      set_leader (self, ELECTOR_NO_NODE);
    }
  else if (elector_fact_has (fact, ELECTOR_FACT_IS_CANDIDATE))
    {
      raise_term (self, fact->term);
      add_step (self, ELECTOR_REPLAY_STEP_CAMPAIGN, 0);
      set_role (self, ELECTOR_ROLE_CANDIDATE);
      set_leader (self, ELECTOR_NO_NODE);
    }
  else
    {
      if (fact->term > get_status (self, self->node)->term)
        set_leader (self, ELECTOR_NO_NODE);
      raise_term (self, fact->term);
      set_role (self, ELECTOR_ROLE_FOLLOWER);
    }
}

static void
write_answer (Writer *self, const ElectorFact *fact)
{
  if (elector_fact_has (fact, ELECTOR_FACT_IS_LOYAL))
    add_step (self, ELECTOR_REPLAY_STEP_STAND_BY_LEADER, fact->peer);
  else if (!elector_fact_has (fact, ELECTOR_FACT_IS_YES))
    add_step (self, ELECTOR_REPLAY_STEP_REJECT, fact->peer);
  else if (elector_fact_has (fact, ELECTOR_FACT_IS_PRE))
    add_step (self, ELECTOR_REPLAY_STEP_GRANT_PRE_VOTE, fact->peer);
  else
    {
      if (!leads (self, self->node))
        raise_term (self, fact->term);
      add_step (self, ELECTOR_REPLAY_STEP_GRANT_VOTE, fact->peer);
      set_vote (self, fact->peer, fact->term);
    }
}

static void
write_vote (Writer *self, const ElectorFact *fact)
{
  if (!elector_fact_has (fact, ELECTOR_FACT_IS_YES))
    add_step (self, ELECTOR_REPLAY_STEP_REJECTED, fact->peer);
  else if (elector_fact_has (fact, ELECTOR_FACT_IS_PRE))
    add_step (self, ELECTOR_REPLAY_STEP_COUNT_PRE_VOTE, fact->peer);
  else
    add_step (self, ELECTOR_REPLAY_STEP_COUNT_VOTE, fact->peer);
}

static void
write_belief (Writer *self, const ElectorFact *fact)
{
  raise_term (self, fact->term);
  if (get_status (self, self->node)->leader != fact->peer)
    add_step (self, ELECTOR_REPLAY_STEP_FOLLOW, fact->peer);
  set_role (self, ELECTOR_ROLE_FOLLOWER);
  set_leader (self, fact->peer);
}

/* Writes what a line says about another member. */
static void
write_peer_fact (Writer *self, const ElectorFact *fact)
{
  if (fact->peer == 0 || fact->peer == fact->member)
    return;
  if (fact->kind == ELECTOR_FACT_ANSWER)
    write_answer (self, fact);
  else if (fact->kind == ELECTOR_FACT_VOTE)
    write_vote (self, fact);
  else if (fact->kind == ELECTOR_FACT_LEADER)
    write_belief (self, fact);
  else if (fact->kind == ELECTOR_FACT_SILENT)
    add_step (self, ELECTOR_REPLAY_STEP_UNREACHABLE, fact->peer);
}

static void
write_loss (Writer *self, const ElectorFact *fact)
{
  guint leader = get_status (self, self->node)->leader;

  if (leader == ELECTOR_NO_NODE || leader == self->node || (fact->kind == ELECTOR_FACT_LOST && fact->peer != leader))
    return;
  add_step (self, ELECTOR_REPLAY_STEP_LOSE_LEADER, 0);
  set_leader (self, ELECTOR_NO_NODE);
}

static void
write_fact (Writer *self, const ElectorFact *fact)
{
  switch (fact->kind)
    {
    case ELECTOR_FACT_ROLE:
      write_role (self, fact);
      break;
    case ELECTOR_FACT_LOST:
    case ELECTOR_FACT_NO_LEADER:
      write_loss (self, fact);
      break;
    case ELECTOR_FACT_NEWER:
      add_step (self, ELECTOR_REPLAY_STEP_HIGHER_TERM, 0);
      break;
    case ELECTOR_FACT_ALONE:
      add_step (self, ELECTOR_REPLAY_STEP_NO_QUORUM, 0);
      break;
    case ELECTOR_FACT_SIGNAL:
      add_step (self, ELECTOR_REPLAY_STEP_SIGNAL, 0);
      break;
    case ELECTOR_FACT_TIMEOUT:
      if (!elector_fact_has (fact, ELECTOR_FACT_IS_WANTED | ELECTOR_FACT_IS_IMMEDIATE))
        add_step (self, ELECTOR_REPLAY_STEP_TIMEOUT, 0);
      break;
    case ELECTOR_FACT_HAND_OVER:
      add_step (self, ELECTOR_REPLAY_STEP_TRANSFER, 0);
      break;
    case ELECTOR_FACT_TAKE_OVER:
      add_step (self, ELECTOR_REPLAY_STEP_TAKE_OVER, 0);
      break;
    case ELECTOR_FACT_SLOW_DISK:
      add_step (self, ELECTOR_REPLAY_STEP_SLOW_DISK, 0);
      break;
    case ELECTOR_FACT_LATE_HEARTBEAT:
      add_step (self, ELECTOR_REPLAY_STEP_LATE_HEARTBEAT, 0);
      break;
    case ELECTOR_FACT_PAUSE:
      add_step (self, ELECTOR_REPLAY_STEP_PAUSE, 0);
      break;
    case ELECTOR_FACT_RENEWAL_FAILED:
      add_step (self, ELECTOR_REPLAY_STEP_RENEWAL_FAILED, 0);
      break;
    default:
      write_peer_fact (self, fact);
    }
}

static void
take_down (Writer *self, guint node)
{
  if (elector_status_is_up (get_status (self, node)))
    begin (self, node, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH });
}

static void
bring_up (Writer *self, guint node)
{
  if (elector_status_is_up (get_status (self, node)))
    return;
  begin (self, node, (ElectorRecord) { .kind = ELECTOR_RECORD_RECOVER });
  add_step (self, ELECTOR_REPLAY_STEP_START, 0);
  self->members[node].has_acted = FALSE;
}

static void
write_lifecycle (Writer *self, const ElectorFact *fact)
{
  if (fact->kind != ELECTOR_FACT_START)
    take_down (self, fact->member);
  else if (!elector_status_is_up (get_status (self, fact->member)))
    bring_up (self, fact->member);
  else if (self->members[fact->member].has_acted)
    {
      /* The log does not say when it went down. */
      begin_untriggered (self, fact->member);
      add_step (self, ELECTOR_REPLAY_STEP_RESTART, 0);
      demote (self);
      self->members[fact->member].has_acted = FALSE;
    }
}

static void
begin_line (Writer *self, const ElectorReplayEvent *event)
{
  const ElectorFact *fact = event->fact;

  if (event->after != NULL)
    begin (self, event->member,
           (ElectorRecord) { .kind = ELECTOR_RECORD_DELIVER,
                             .detail = get_message_type (fact),
                             .peer = event->after->member,
                             .a = event->slot,
                             .c = get_message_term (event->after),
                             .cause = event->send_position });
  else if (fact->kind == ELECTOR_FACT_HAND_OVER && fact->peer != 0 && leads (self, event->member))
    begin (self, event->member, (ElectorRecord) { .kind = ELECTOR_RECORD_TRANSFER, .peer = fact->peer });
  else
    begin_untriggered (self, event->member);
}

static void
write_line (Writer *self, const ElectorReplayEvent *event)
{
  const ElectorFact *fact = event->fact;
  Member *member = &self->members[event->member];
  gboolean is_step_down = leads (self, event->member) && fact == member->tenure->step_down;

  if (elector_fact_is (fact, LIFECYCLE_FACTS))
    {
      write_lifecycle (self, fact);
      return;
    }
  if (elector_fact_is (fact, ELECTION_FACTS) || event->after != NULL || event->receivers != NULL)
    bring_up (self, event->member);
  if (!elector_status_is_up (get_status (self, event->member)))
    return;
  begin_line (self, event);
  if (is_step_down)
    {
      if (fact->kind != ELECTOR_FACT_ALONE)
        add_step (self, ELECTOR_REPLAY_STEP_STEP_DOWN, 0);
      demote (self);
    }
  if (!leads (self, event->member) || !elector_fact_is (fact, DEMOTING_FACTS))
    write_fact (self, fact);
  member->has_acted |= get_status (self, event->member)->leader != ELECTOR_NO_NODE;
  send_messages (self, event);
  if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_ASKING | ELECTOR_FACT_IS_CANDIDATE)
      && self->cluster->system->election == ELECTOR_ELECTION_VOTE)
    lose_requests (self, event);
}

/* --- Tenures --- */

static void
lapse (Writer *self, guint node)
{
  begin_untriggered (self, node);
  add_step (self, ELECTOR_REPLAY_STEP_LAPSE, 0);
  demote (self);
}

static void
take_lead (Writer *self, const ElectorTenure *tenure)
{
  set_role (self, ELECTOR_ROLE_LEADER);
  set_leader (self, self->node);
  self->members[self->node].tenure = tenure;
  self->members[self->node].has_acted = TRUE;
}

static void
write_lead (Writer *self, const ElectorReplayEvent *event)
{
  const ElectorTenure *tenure = event->tenure;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (leads (self, i) && (!event->has_overlap || i == event->member))
      lapse (self, i);
  bring_up (self, event->member);
  begin_untriggered (self, event->member);

  /* Terms start over when a cluster is set up again, so this one may be lower than the last. */
  if (tenure->term != 0 && tenure->term != get_status (self, event->member)->term)
    append (self, (ElectorRecord) { .kind = ELECTOR_RECORD_TERM, .c = tenure->term });
  if (tenure->elected == NULL)
    add_step (self, ELECTOR_REPLAY_STEP_SEEN_LEADING, 0);
  else
    add_step (self, tenure->term != 0 ? ELECTOR_REPLAY_STEP_LEAD_TERM : ELECTOR_REPLAY_STEP_LEAD, tenure->term);
  take_lead (self, tenure);
  send_messages (self, event);
}

static void
write_event (Writer *self, const ElectorReplayEvent *event)
{
  if (event->kind == ELECTOR_REPLAY_EVENT_LINE)
    write_line (self, event);
  else if (event->kind == ELECTOR_REPLAY_EVENT_LEAD)
    write_lead (self, event);
  else if (!leads (self, event->member) || self->members[event->member].tenure != event->tenure)
    return;
  else if (event->kind == ELECTOR_REPLAY_EVENT_CRASH)
    take_down (self, event->member);
  else
    lapse (self, event->member);
}

/* Gives each member the state that the timeline and its earlier lines show for the beginning of the replay. */
static void
write_initial_state (Writer *self, const ElectorTenure *incumbent)
{
  guint n_members = self->cluster->members->len;

  elector_trace_append (self->trace, &(ElectorRecord) { .kind = ELECTOR_RECORD_START, .a = n_members });
  for (guint i = 1; i <= n_members; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);
      const ElectorFact *belief = elector_member_find_last (member, ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (LOST),
                                                            G_MININT64, self->origin - 1);

      begin (self, i, (ElectorRecord) { .kind = ELECTOR_RECORD_BOOT });
      if (incumbent != NULL && incumbent->leader == i)
        {
          raise_term (self, incumbent->term);
          add_step (self, ELECTOR_REPLAY_STEP_INCUMBENT, 0);
          take_lead (self, incumbent);
        }
      else if (belief != NULL && belief->kind == ELECTOR_FACT_LEADER && belief->peer != 0 && belief->peer != i)
        {
          raise_term (self, belief->term);
          set_leader (self, belief->peer);
          self->members[i].has_acted = TRUE;
        }
    }
  for (guint i = 1; i <= n_members; i++)
    {
      const ElectorFact *last = elector_member_find_last (elector_cluster_get_member (self->cluster, i),
                                                          LIFECYCLE_FACTS, G_MININT64, self->origin - 1);

      if (last != NULL && last->kind != ELECTOR_FACT_START && !leads (self, i))
        take_down (self, i);
    }
}

void
elector_replay_trace_write (ElectorTrace *trace, const ElectorClusterReport *report, GPtrArray *events, gint64 origin,
                            GArray *sources)
{
  g_autofree Member *members = g_new0 (Member, report->cluster->members->len + 1);
  Writer writer = { .trace = trace, .cluster = report->cluster, .origin = origin, .members = members };

  write_initial_state (&writer, elector_replay_events_find_incumbent (report, origin));
  for (guint i = 0; i < events->len; i++)
    {
      const ElectorReplayEvent *event = events->pdata[i];
      ElectorReplaySource source = { elector_trace_get_length (trace), event->time - origin, event->fact };

      writer.now = source.time;
      write_event (&writer, event);
      if (source.fact != NULL
          && (event->kind == ELECTOR_REPLAY_EVENT_LINE || elector_trace_get_length (trace) > source.position))
        g_array_append_val (sources, source);
    }
  elector_trace_advance (trace, writer.now);
}
