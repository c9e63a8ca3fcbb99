/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/beats-private.h"

#include "core/client.h"
#include "core/needs.h"
#include "core/replicas.h"
#include "core/topology.h"

/* Two leaders for a shorter time, while an announcement is on its way, are no beat. */
#define TWO_LEADERS_MIN (100 * ELECTOR_MSEC)

/* The groups follow the record of a partition, so its sides are known only at the end of the event. */
void
elector_beats_tell_partition (ElectorBeats *self)
{
  ElectorBeat *beat = g_hash_table_lookup (self->events, GUINT_TO_POINTER (self->event.position));
  const guint16 *groups = self->state.network.groups;

  if (!elector_beat_is (beat, ELECTOR_BEAT_SPLIT))
    return;
  for (guint i = 0; i < self->state.config->n_nodes; i++)
    elector_node_set_add (groups[i] == groups[0] ? &beat->nodes : &beat->peers, i + 1);
}

/* The stage shows the end of an instant. A leader that resumes and steps down in one instant is never drawn as one that
 * still leads, so its caption must not say so. */
void
elector_beats_note_step_down (ElectorBeats *self, const ElectorRecord *record)
{
  for (guint i = self->all->len; i > 0 && record->time == self->state.judge.resumed_at; i--)
    {
      ElectorBeat *beat = g_ptr_array_index (self->all, i - 1);

      if (beat->time < record->time)
        return;
      if (elector_beat_is (beat, ELECTOR_BEAT_WAKES_LEADING) && elector_node_set_has (&beat->nodes, record->node))
        {
          beat->text = &elector_common_beats[ELECTOR_BEAT_WAKES_DEPOSED];
          beat->sentence = NULL;
        }
    }
}

/* A takeover: a message deposes a leader that the monitor counts as healthy, and the next healthy leader is another
 * node. A fault or a second winner in between makes it an ordinary election. Logs do not show who was healthy. */
void
elector_beats_look_for_takeover (ElectorBeats *self)
{
  const ElectorStability *stability = &self->state.judge.stability;
  ElectorNodeId before = stability->leader;
  guint32 n_deposed = stability->n_deposed;

  if (self->state.config->start != 0)
    return;
  /* A look takes time for each node, and most short pauses leave nothing to look at. */
  if ((self->event.head->kind != ELECTOR_RECORD_PAUSE && self->event.head->kind != ELECTOR_RECORD_RESUME)
      || self->state.judge.dirty || self->state.time >= self->state.judge.pause_due)
    elector_state_judge (&self->state);
  if (stability->n_deposed > n_deposed && self->event.head->kind == ELECTOR_RECORD_DELIVER)
    {
      self->deposed = before;
      self->n_successors = 0;
    }
  self->n_successors += self->event.crowns;
  if (self->deposed == ELECTOR_NO_NODE || stability->leader == ELECTOR_NO_NODE)
    return;
  if (stability->leader != self->deposed && self->n_successors <= 1)
    elector_beats_tell (self, ELECTOR_BEAT_TAKEOVER, self->event.position, stability->leader, self->deposed);
  self->deposed = ELECTOR_NO_NODE;
}

void
elector_beats_look_for_agreement (ElectorBeats *self, guint position)
{
  ElectorNodeId agreed = elector_state_find_agreed (&self->state);
  gboolean is_new = agreed != ELECTOR_NO_NODE && agreed != self->agreed && self->news;
  guint up = is_new ? elector_state_count_up (&self->state) : 0, n = self->state.config->n_nodes;

  if (up > 1)
    {
      ElectorCommonBeat kind = up == n ? ELECTOR_BEAT_AGREED : ELECTOR_BEAT_ALIVE_AGREED;
      ElectorBeat *beat;

      if (self->state.config->start != 0) /* The logs need not cover the whole cluster. */
        kind = ELECTOR_BEAT_LOGS_AGREE;
      beat = elector_beats_tell (self, kind, position, agreed, ELECTOR_NO_NODE);
      if (self->event.leader_step != 0)
        beat->step = self->event.leader_step;
      self->news = FALSE;
    }
  self->agreed = agreed;
}

/* Whether no two of the nodes can exchange messages. */
static gboolean
are_apart (const ElectorState *state, const ElectorNodeId *nodes, guint n)
{
  for (guint i = 0; i < n; i++)
    for (guint j = 0; j < i; j++)
      if (elector_network_is_open (&state->network, nodes[i], nodes[j])
          && elector_network_is_open (&state->network, nodes[j], nodes[i]))
        return FALSE;
  return TRUE;
}

/* The headline says who leads, so the caption says what keeps several leaders in office. */
static void
add_two_leaders (ElectorBeats *self)
{
  const ElectorState *state = &self->state;
  ElectorNodeId leaders[ELECTOR_MAX_NODES];
  guint n = elector_state_find_leaders (state, leaders, ELECTOR_MAX_NODES);
  guint32 terms[] = { state->nodes[leaders[0] - 1].status.term, state->nodes[leaders[1] - 1].status.term };
  guint old = elector_state_is_old_leader (state, leaders[1], leaders[0]);
  gboolean is_apart = are_apart (state, leaders, n);
  ElectorCommonBeat kind = is_apart ? ELECTOR_BEAT_TWO_LEADERS_APART : ELECTOR_BEAT_TWO_LEADERS;
  ElectorBeat *beat;

  for (guint i = self->list->len; i > 0 && ((ElectorBeat *) self->list->pdata[i - 1])->time >= self->split_since; i--)
    if (elector_beat_is (self->list->pdata[i - 1], ELECTOR_BEAT_TERM_WINNERS))
      return;
  if (n > 2)
    kind = is_apart ? ELECTOR_BEAT_MANY_LEADERS_APART : ELECTOR_BEAT_MANY_LEADERS;
  else if (elector_state_is_old_leader (state, leaders[old], leaders[1 - old]))
    kind = is_apart ? ELECTOR_BEAT_OLD_LEADER_APART : ELECTOR_BEAT_OLD_LEADER;
  beat = elector_beats_add (self, &elector_common_beats[kind], self->split_since + TWO_LEADERS_MIN, self->position);
  if (self->crowning != NULL) /* the line by which the last of them began to lead */
    beat->step = self->crowning->step;
  beat->numbers[0] = n > 2 ? n : terms[old];
  beat->numbers[1] = terms[1 - old];
  for (guint i = 0; i < n; i++)
    elector_node_set_add (n > 2 || i == old ? &beat->nodes : &beat->peers, leaders[i]);
}

/* Time has come to time, and nothing has happened since the last record. */
void
elector_beats_look_for_two_leaders (ElectorBeats *self, ElectorTime time)
{
  if (self->split_since == ELECTOR_NEVER || self->split_told || time - self->split_since < TWO_LEADERS_MIN)
    return;
  self->split_told = TRUE;
  add_two_leaders (self);
}

void
elector_beats_note_leaders (ElectorBeats *self)
{
  if (self->state.n_leaders < 2)
    {
      self->split_since = ELECTOR_NEVER;
      self->split_told = FALSE;
    }
  else if (self->split_since == ELECTOR_NEVER)
    self->split_since = self->state.time;
}

/* The same change to both directions of a link is one key event. */
static void
tell_link (ElectorBeats *self, const ElectorRecord *record, guint position, ElectorCommonBeat one,
          ElectorCommonBeat both)
{
  ElectorBeat *last = self->list->len > 0 ? self->list->pdata[self->list->len - 1] : NULL;

  if (last != NULL && elector_beat_is (last, one) && last->time == record->time && last->n_events == 1
      && elector_node_set_has (&last->nodes, record->peer) && elector_node_set_has (&last->peers, record->node)
      && elector_beat_has_numbers (last, record))
    {
      last->text = &elector_common_beats[both];
      last->sentence = NULL;
      g_array_append_val (last->records, position);
      elector_node_set_add (&last->nodes, record->node);
      elector_node_set_add (&last->peers, record->peer);
    }
  else
    elector_beats_tell (self, one, position, record->node, record->peer);
}

/* A node that does not lead sends the user's write or read to the leader. A client that acts by itself asks all nodes in
 * turn: that is told once, when it begins. */
void
elector_beats_tell_forwarding (ElectorBeats *self, ElectorCommonBeat kind, const ElectorRecord *record, guint position)
{
  ElectorBeat *beat = elector_beats_tell (self, kind, position, record->node, record->peer);

  if (self->event.n_steps == 0) /* the algorithm has no part in it */
    beat->step = 0;
  g_array_append_val (self->sent, position);
  elector_beats_note_messages (self, beat);
}

/* The message that carries a write of the user has been dropped. */
void
elector_beats_tell_dropped_write (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  if (self->event.is_asked && !elector_record_is_fault (record))
    elector_beats_tell (self, ELECTOR_BEAT_WRITE_DROPPED, position, record->node, record->peer)->step = 0;
}

static gboolean
is_commit_on_majority (const ElectorSafety *safety, ElectorNodeId node)
{
  guint32 index = safety->nodes[node - 1].commit, term = elector_entries_get_term (safety->nodes[node - 1].log, index);
  guint n = 0;

  for (guint i = 0; i < safety->n_nodes && term > 0; i++)
    n += elector_entries_get_term (safety->nodes[i].log, index) == term;
  return elector_is_majority (n, safety->n_nodes);
}

/* A majority commits only an entry of the leader's own term. The caption about a majority is only for such an entry. */
static gboolean
commits_own_write (const ElectorSafety *safety, ElectorNodeId node)
{
  const ElectorNodeView *view = &safety->nodes[node - 1];

  return elector_entries_get_term (view->log, view->commit) == view->status.term
         && elector_logs_find_write (&safety->logs, view->commit, view->status.term) != NULL;
}

/* A leader with a log accepts a write when it commits the entry; without a commit, it has asked nobody, unless it
 * has deferred the write. */
static ElectorCommonBeat
choose_acceptance (const ElectorBeats *self, ElectorNodeId node)
{
  const ElectorProtocol *protocol = self->state.config->protocol;
  const ElectorRecord *head = self->event.head;
  gboolean has_just_come = head->kind == ELECTOR_RECORD_WRITE
                           || (head->kind == ELECTOR_RECORD_DELIVER && head->detail != 0 && head->detail == protocol->write_message);

  if (!protocol->has_log)
    return ELECTOR_BEAT_ACCEPTS;
  if (elector_beats_commit_in_sync (self))
    return self->event.commits ? ELECTOR_BEAT_ACCEPTS_IN_SYNC : ELECTOR_BEAT_ACCEPTS_EARLY;
  /* A program that answers writes may replicate them in messages of its own. */
  if (!self->event.commits)
    return has_just_come && !protocol->answers_writes ? ELECTOR_BEAT_ACCEPTS_ALONE : ELECTOR_BEAT_ACCEPTS;
  if (elector_beats_leads (self, node) && is_commit_on_majority (&self->state.safety, node)
      && commits_own_write (&self->state.safety, node))
    return ELECTOR_BEAT_ACCEPTS_SAFE;
  return ELECTOR_BEAT_ACCEPTS;
}

static gboolean
is_below_minimum (const ElectorState *state, ElectorNodeId leader)
{
  ElectorReplicas replicas = elector_config_read_replicas (state->config, state->nodes[leader - 1].values);

  return elector_node_set_from_mask (replicas.in_sync).n < replicas.minimum;
}

/* Each write of the user gets its outcome. Of a client that writes by itself, only the changes are reported. */
void
elector_beats_tell_client (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  static const ElectorCommonBeat refusals[ELECTOR_N_REFUSALS] = {
    [ELECTOR_REFUSAL_DOWN] = ELECTOR_BEAT_WRITE_TO_DOWN,       [ELECTOR_REFUSAL_NO_LEADER] = ELECTOR_BEAT_WRITE_WITHOUT_LEADER,
    [ELECTOR_REFUSAL_NOT_ME] = ELECTOR_BEAT_WRITE_TO_FOLLOWER, [ELECTOR_REFUSAL_BUSY] = ELECTOR_BEAT_WRITE_TO_BUSY,
    [ELECTOR_REFUSAL_DEPOSED] = ELECTOR_BEAT_WRITE_ABANDONED,  [ELECTOR_REFUSAL_FENCED] = ELECTOR_BEAT_FENCED,
  };
  gboolean is_asked = (record->code & ELECTOR_RECORD_BY_HAND) != 0;
  guint why = record->code & ~ELECTOR_RECORD_BY_HAND;

  if (record->kind == ELECTOR_RECORD_ACCEPT)
    {
      if (is_asked || !elector_node_set_has (&self->accepted, record->node))
        elector_beats_tell (self, choose_acceptance (self, record->node), position, record->node, ELECTOR_NO_NODE);
      elector_node_set_add (&self->accepted, record->node);
      elector_node_set_remove (&self->short_of_replicas, record->node);
      self->refusing = FALSE;
    }
  else if (why == ELECTOR_REFUSAL_BUSY && is_below_minimum (&self->state, record->node))
    {
      if (is_asked || !elector_node_set_has (&self->short_of_replicas, record->node))
        elector_beats_tell (self, ELECTOR_BEAT_BELOW_MINIMUM, position, record->node, ELECTOR_NO_NODE);
      elector_node_set_add (&self->short_of_replicas, record->node);
      elector_node_set_remove (&self->accepted, record->node);
    }
  else if (is_asked || why == ELECTOR_REFUSAL_FENCED)
    {
      ElectorBeat *beat = elector_beats_tell (self, refusals[why], position, record->node, ELECTOR_NO_NODE);

      if (self->event.n_steps == 0 && why != ELECTOR_REFUSAL_FENCED)
        beat->step = 0;
    }
  else if (!self->refusing && self->state.client.accepted > 0 && self->state.n_leaders == 0)
    {
      elector_beats_tell (self, ELECTOR_BEAT_REFUSED, position, 0, 0);
      self->refusing = TRUE;
    }
}

/* Names the node that is connected with most others, and those others. */
static void
name_majority (const ElectorState *state, ElectorBeat *beat)
{
  ElectorTopology topology = elector_state_get_topology (state);
  guint16 reaches[ELECTOR_MAX_NODES];
  guint center = elector_topology_count_reaches (&topology, reaches);

  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (node == center || elector_topology_connects (&topology, center, node))
      elector_node_set_add (&beat->nodes, node);
}

/* Names the only leader, and the live nodes that do not follow it. */
static void
name_dissenters (const ElectorState *state, ElectorBeat *beat)
{
  ElectorNodeId leader = ELECTOR_NO_NODE;

  elector_state_find_leaders (state, &leader, 1);
  elector_node_set_add (&beat->peers, leader);
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (elector_status_is_up (&state->nodes[i].status) && state->nodes[i].status.leader != leader)
      elector_node_set_add (&beat->nodes, i + 1);
}

/* A violated guarantee has one date: see elector_judge_get_violation(). A violation that becomes
 * one as soon as the last fault is old enough is therefore told only then. While lost or late
 * messages disturb the cluster, that moment may never come. */
static gboolean
is_verdict_news (const ElectorBeats *self, const ElectorRecord *record)
{
  ElectorProperty property = (ElectorProperty) record->detail;
  gboolean is_timed = property == ELECTOR_PROPERTY_AGREEMENT
                      || property == ELECTOR_PROPERTY_AVAILABILITY
                      || property == ELECTOR_PROPERTY_SINGLE_LEADER;
  gboolean will_be_calm = self->state.judge.disturbed <= self->faulted;

  if (record->code == ELECTOR_VERDICT_BROKEN_PROMISE && is_timed)
    return TRUE;
  if (record->code < ELECTOR_VERDICT_BROKEN || (self->broken >> property & 1) != 0)
    return FALSE;
  return !will_be_calm || !elector_judge_awaits_calm (&self->state, property);
}

/* Whether the next verdict of the same instant says that a majority has no leader. */
static gboolean
precedes_outage (const ElectorBeats *self, guint position)
{
  guint last = elector_trace_get_length (self->trace) - 1;
  const ElectorRecord *next = elector_trace_get_record (self->trace, MIN (position + 1, last));

  return next->kind == ELECTOR_RECORD_VERDICT && next->detail == ELECTOR_PROPERTY_AVAILABILITY
         && next->time == self->state.time && next->code == ELECTOR_VERDICT_BROKEN_PROMISE;
}

/* Returns 0 if other key events say all about the verdict. */
static ElectorCommonBeat
choose_verdict (const ElectorBeats *self, const ElectorRecord *record, guint position)
{
  static const ElectorCommonBeat kinds[ELECTOR_N_PROPERTIES] = {
    [ELECTOR_PROPERTY_AGREEMENT] = ELECTOR_BEAT_DISAGREE,
    [ELECTOR_PROPERTY_AVAILABILITY] = ELECTOR_BEAT_NO_LEADER,
    [ELECTOR_PROPERTY_TERM_LEADER] = ELECTOR_BEAT_TERM_WINNERS,
    [ELECTOR_PROPERTY_TERM_VOTE] = ELECTOR_BEAT_TERM_VOTES,
    [ELECTOR_PROPERTY_WRITES] = ELECTOR_BEAT_LOST_WRITE,
    [ELECTOR_PROPERTY_COMMIT_MAJORITY] = ELECTOR_BEAT_MINORITY_COMMIT,
    [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = ELECTOR_BEAT_INCOMPLETE_LEADER,
    [ELECTOR_PROPERTY_LOG_MATCHING] = ELECTOR_BEAT_LOG_MISMATCH,
  };
  ElectorCommonBeat kind = kinds[record->detail];
  gboolean is_guaranteed = record->code == ELECTOR_VERDICT_BROKEN_PROMISE;
  gboolean has_lasted = record->c > 0;

  if (record->detail == ELECTOR_PROPERTY_SINGLE_LEADER)
    return is_guaranteed && has_lasted ? ELECTOR_BEAT_LONG_OVERLAP : 0;
  if (kind == ELECTOR_BEAT_DISAGREE && self->state.n_leaders != 1)
    return is_guaranteed && !precedes_outage (self, position) ? ELECTOR_BEAT_NO_AGREEMENT : 0;
  if (kind == ELECTOR_BEAT_NO_LEADER && elector_config_has_controller (self->state.config))
    return ELECTOR_BEAT_NOT_APPOINTED;
  if (kind == ELECTOR_BEAT_LOST_WRITE && record->b > 1)
    return ELECTOR_BEAT_LOST_WRITES;
  return kind;
}

void
elector_beats_tell_verdict (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  guint bit = 1u << record->detail;
  ElectorCommonBeat kind = 0;
  ElectorBeat *beat;

  if (is_verdict_news (self, record))
    kind = choose_verdict (self, record, position);
  self->broken = record->code < ELECTOR_VERDICT_BROKEN ? self->broken & ~bit : self->broken | bit;
  if (kind == 0)
    return;
  beat = elector_beats_tell (self, kind, position, ELECTOR_NO_NODE, ELECTOR_NO_NODE);
  if (kind == ELECTOR_BEAT_NOT_APPOINTED)
    elector_node_set_add (&beat->nodes, ELECTOR_CONTROLLER);
  else if (kind == ELECTOR_BEAT_NO_LEADER)
    name_majority (&self->state, beat);
  else if (kind == ELECTOR_BEAT_DISAGREE)
    name_dissenters (&self->state, beat);
  else if (kind != ELECTOR_BEAT_NO_AGREEMENT)
    elector_node_set_add (&beat->nodes, record->detail == ELECTOR_PROPERTY_WRITES ? record->peer : record->node);
  if (kind == ELECTOR_BEAT_TERM_WINNERS || kind == ELECTOR_BEAT_LOG_MISMATCH
      || kind == ELECTOR_BEAT_LONG_OVERLAP)
    elector_node_set_add (&beat->nodes, record->peer);
}

/* The resource compares terms, or the tokens of a lock. An algorithm may have neither. */
static ElectorCommonBeat
choose_fencing (const ElectorProtocol *protocol, gboolean is_on)
{
  if (elector_protocol_has_tokens (protocol))
    return is_on ? ELECTOR_BEAT_TOKEN_FENCING : ELECTOR_BEAT_NO_TOKEN_FENCING;
  if ((protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0)
    return is_on ? ELECTOR_BEAT_FENCING : ELECTOR_BEAT_NO_FENCING;
  return is_on ? ELECTOR_BEAT_IDLE_FENCING : ELECTOR_BEAT_NO_TOKEN_FENCING;
}

/* What was done to the system, where no algorithm has its own words for it. */
void
elector_beats_tell_fault (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  static const struct
  {
    ElectorCommonBeat begins;
    ElectorCommonBeat ends; /* where record->a and b are 0, if that is told in other words */
    ElectorCommonBeat link; /* where it applies to one link only */
    ElectorCommonBeat both; /* where it applies to both directions of that link */
    ElectorCommonBeat node; /* where it applies to all links of a node */
  } kinds[ELECTOR_N_RECORDS] = {
    [ELECTOR_RECORD_CRASH] = { ELECTOR_BEAT_CRASHES },
    [ELECTOR_RECORD_SHUTDOWN] = { ELECTOR_BEAT_SHUTS_DOWN },
    [ELECTOR_RECORD_PAUSE] = { ELECTOR_BEAT_FREEZES },
    [ELECTOR_RECORD_CLOCK] = { ELECTOR_BEAT_CLOCK },
    [ELECTOR_RECORD_STALL] = { ELECTOR_BEAT_WILL_STALL, ELECTOR_BEAT_NO_STALLS },
    [ELECTOR_RECORD_RESUME] = { ELECTOR_BEAT_WAKES },
    [ELECTOR_RECORD_FIRE] = { ELECTOR_BEAT_TIMER },
    [ELECTOR_RECORD_CUT] = { .link = ELECTOR_BEAT_CUT, .both = ELECTOR_BEAT_CUT_BOTH },
    [ELECTOR_RECORD_RESTORE] = { .link = ELECTOR_BEAT_RESTORED, .both = ELECTOR_BEAT_RESTORED_BOTH },
    [ELECTOR_RECORD_PARTITION] = { ELECTOR_BEAT_SPLIT },
    [ELECTOR_RECORD_HEAL] = { ELECTOR_BEAT_WHOLE },
    [ELECTOR_RECORD_LOSS] = { ELECTOR_BEAT_LOSS, ELECTOR_BEAT_NO_LOSS, ELECTOR_BEAT_LINK_LOSS,
                              ELECTOR_BEAT_LINK_LOSS_BOTH, ELECTOR_BEAT_NODE_LOSS },
    [ELECTOR_RECORD_PACKET_LOSS] = { ELECTOR_BEAT_PACKET_LOSS, ELECTOR_BEAT_NO_PACKET_LOSS,
                                     ELECTOR_BEAT_LINK_PACKET_LOSS, ELECTOR_BEAT_LINK_PACKET_LOSS_BOTH,
                                     ELECTOR_BEAT_NODE_PACKET_LOSS },
    [ELECTOR_RECORD_DELAY] = { ELECTOR_BEAT_DELAY, ELECTOR_BEAT_NO_DELAY, ELECTOR_BEAT_LINK_DELAY,
                               ELECTOR_BEAT_LINK_DELAY_BOTH, ELECTOR_BEAT_NODE_DELAY },
    [ELECTOR_RECORD_DUPLICATION] = { ELECTOR_BEAT_DUPLICATION, ELECTOR_BEAT_NO_DUPLICATION,
                                     ELECTOR_BEAT_LINK_DUPLICATION, ELECTOR_BEAT_LINK_DUPLICATION_BOTH,
                                     ELECTOR_BEAT_NODE_DUPLICATION },
    [ELECTOR_RECORD_POSTPONE] = { ELECTOR_BEAT_POSTPONED },
    [ELECTOR_RECORD_DROP] = { ELECTOR_BEAT_TAKEN },
    [ELECTOR_RECORD_WRITES] = { ELECTOR_BEAT_CLIENT, ELECTOR_BEAT_NO_CLIENT },
    [ELECTOR_RECORD_READS] = { ELECTOR_BEAT_READING_CLIENT, ELECTOR_BEAT_NO_READING_CLIENT },
    [ELECTOR_RECORD_FENCING] = { ELECTOR_BEAT_FENCING, ELECTOR_BEAT_NO_FENCING },
  };
  gboolean ends = record->a == 0 && record->b == 0 && kinds[record->kind].ends != 0;
  ElectorCommonBeat kind = ends ? kinds[record->kind].ends : kinds[record->kind].begins;

  if (record->kind == ELECTOR_RECORD_CRASH && (record->code & ELECTOR_RECORD_GRACEFUL) != 0)
    return; /* Its shutdown has a beat. */
  if (elector_record_is_kill (record))
    kind = self->event.led ? ELECTOR_BEAT_LEADER_KILLED : ELECTOR_BEAT_KILLED;
  else if (record->kind == ELECTOR_RECORD_SHUTDOWN && self->event.led)
    kind = ELECTOR_BEAT_LEADER_SHUTS_DOWN;
  else if (record->kind == ELECTOR_RECORD_PARTITION && record->a != 2)
    kind = record->a > 2 ? ELECTOR_BEAT_PARTITIONED : ELECTOR_BEAT_ONE_GROUP;
  else if (kinds[record->kind].link != 0 && record->node != ELECTOR_NO_NODE)
    kind = record->peer != ELECTOR_NO_NODE ? kinds[record->kind].link : kinds[record->kind].node;
  else if (record->kind == ELECTOR_RECORD_CRASH && (record->code & ELECTOR_RECORD_GIVEN) != 0)
    kind = ELECTOR_BEAT_STARTS_DOWN;
  else if (record->kind == ELECTOR_RECORD_CRASH && elector_trace_get_config (self->trace)->start != 0)
    kind = self->event.led ? ELECTOR_BEAT_LEADER_DOWN : ELECTOR_BEAT_DOWN;
  else if (record->kind == ELECTOR_RECORD_CRASH && self->event.led)
    kind = ELECTOR_BEAT_LEADER_CRASHES;
  else if (record->kind == ELECTOR_RECORD_STALL && record->node == ELECTOR_NO_NODE)
    kind = ends ? ELECTOR_BEAT_ALL_NO_STALLS : ELECTOR_BEAT_ALL_WILL_STALL;
  else if (record->kind == ELECTOR_RECORD_PAUSE && (record->code & ELECTOR_RECORD_STALLED) != 0)
    kind = ELECTOR_BEAT_STALLS;
  else if (record->kind == ELECTOR_RECORD_RESUME && elector_beats_leads (self, record->node))
    kind = ELECTOR_BEAT_WAKES_LEADING;
  else if (record->kind == ELECTOR_RECORD_FENCING)
    kind = choose_fencing (self->state.config->protocol, !ends);
  if (kind != 0 && kind == kinds[record->kind].link)
    tell_link (self, record, position, kind, kinds[record->kind].both);
  else if (kind != 0)
    elector_beats_tell (self, kind, position, record->node, record->peer);
}
