/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/state.h"

#include "core/deciding-values.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static gsize
get_nodes_size (const ElectorConfig *config)
{
  return config->n_nodes * (sizeof (ElectorNodeState) + 2 * config->protocol->timers.length * sizeof (ElectorTime)
                            + (elector_protocol_is_lease (config->protocol) ? sizeof (ElectorNodeTiming) : 0));
}

/* Points each node at its timers, which follow the last node. */
static void
link_timers (ElectorState *self)
{
  guint n_nodes = self->config->n_nodes, n_timers = self->config->protocol->timers.length;
  ElectorTime *times = (ElectorTime *) (self->nodes + n_nodes);

  for (guint i = 0; i < n_nodes; i++, times += 2 * n_timers)
    {
      self->nodes[i].deadlines = times;
      self->nodes[i].started = times + n_timers;
    }
  self->timings = elector_protocol_is_lease (self->config->protocol) ? (ElectorNodeTiming *) times : NULL;
}

/* Nothing has happened yet. config is borrowed. */
void
elector_state_init (ElectorState *self, const ElectorConfig *config, const ElectorNetworkConfig *network)
{
  memset (self, 0, sizeof *self);
  self->config = config;
  self->n_nodes = config->n_nodes;
  self->nodes = g_malloc0 (get_nodes_size (config));
  link_timers (self);
  for (guint i = 0; i < config->n_nodes; i++)
    for (guint timer = 0; timer < config->protocol->timers.length; timer++)
      self->nodes[i].deadlines[timer] = ELECTOR_NEVER;
  elector_network_init (&self->network, network, config->n_nodes);
  elector_judge_init (&self->judge, config);
  elector_safety_init (&self->safety, config);
}

static void
release_timings (ElectorState *self)
{
  for (guint i = 0; self->timings != NULL && i < self->n_nodes; i++)
    {
      elector_clock_unref (self->timings[i].clock);
      elector_clock_unref (self->timings[i].own);
    }
  self->timings = NULL;
}

/* Makes self, which is initialized or zero, equal to other. */
void
elector_state_copy (ElectorState *self, const ElectorState *other)
{
  ElectorState old = *self;
  gsize size = get_nodes_size (other->config);

  release_timings (self);
  *self = *other;
  self->nodes = g_realloc (old.nodes, size);
  memcpy (self->nodes, other->nodes, size);
  link_timers (self);
  for (guint i = 0; self->timings != NULL && i < self->n_nodes; i++)
    {
      elector_clock_ref (self->timings[i].clock);
      elector_clock_ref (self->timings[i].own);
    }
  self->flights_capacity = other->n_flights;
  self->flights = g_renew (ElectorStateFlight, old.flights, other->n_flights);
  if (other->n_flights > 0)
    memcpy (self->flights, other->flights, other->n_flights * sizeof *other->flights);
  self->safety = old.safety;
  elector_safety_copy (&self->safety, &other->safety);
  self->network = old.network;
  elector_network_copy (&self->network, &other->network);
}

void
elector_state_clear (ElectorState *self)
{
  release_timings (self);
  g_clear_pointer (&self->nodes, g_free);
  g_clear_pointer (&self->flights, g_free);
  elector_safety_clear (&self->safety);
  elector_network_clear (&self->network);
  self->n_flights = self->flights_capacity = 0;
}

gsize
elector_state_get_memory (const ElectorState *self)
{
  return sizeof *self + get_nodes_size (self->config) + self->config->n_nodes * sizeof *self->network.groups
         + self->flights_capacity * sizeof *self->flights + elector_safety_get_memory (&self->safety)
         + self->network.cuts_capacity * sizeof *self->network.cuts
         + self->network.n_links * (sizeof *self->network.links + sizeof *self->network.sorted_links);
}

static void
count_lost_writes (ElectorState *self)
{
  ElectorStateClient *client = &self->client;

  if (self->safety.violations[ELECTOR_PROPERTY_WRITES].b == 0)
    return;
  client->lost = elector_safety_count_lost (&self->safety);
  for (guint i = 0; i < client->n_recent; i++)
    {
      const ElectorLoggedWrite *write = elector_logs_find_number (&self->safety.logs, client->recent[i].number);

      if (write != NULL && write->was_lost)
        client->recent[i].lost = write->is_lost;
    }
}

/* Lets the judge look, if anything was folded since it last did. Call at the end of an event, not within. */
void
elector_state_look (ElectorState *self)
{
  if (self->safety.unchecked != 0 && elector_safety_check (&self->safety))
    {
      self->judge.dirty = TRUE;
      count_lost_writes (self);
    }
  if (self->judge.dirty)
    elector_state_judge (self);
}

static void
set_time (ElectorState *self, ElectorTime time)
{
  if (self->n_leaders == 0)
    self->leaderless += time - self->time;
  self->time = time;
}

/* Lets time pass up to time, in which nothing happens but that the judge may lose patience. Stops at the first
 * change of a verdict: call again until self->time is time. */
void
elector_state_advance (ElectorState *self, ElectorTime time)
{
  ElectorTime deadline;

  elector_state_look (self);
  while ((deadline = elector_judge_get_next_deadline (&self->judge)) <= time && deadline >= self->time)
    {
      set_time (self, deadline);
      elector_state_judge (self);
      if (self->judge.changed != 0)
        return;
    }
  if (time > self->time)
    set_time (self, time);
}

/* Returns the entry that a leader's message brings to a follower, or 0. If the algorithm reports a nextIndex, that is
 * the first entry that the message carries; only the newest leader's is known. Otherwise it is the leader's last. */
static guint32
find_new_entry (const ElectorState *self, const ElectorStateFlight *flight)
{
  const ElectorNodeState *from = &self->nodes[flight->from - 1], *to = &self->nodes[flight->to - 1];
  const ElectorNodeLog *log = &self->safety.logs.nodes[flight->to - 1];

  if (log->next_leader == ELECTOR_NO_NODE)
    return to->log_length < from->log_length || to->log_term != from->log_term ? from->log_length : 0;
  if (log->next_leader != flight->from || log->next_term != from->status.term || log->next_index > from->log_length)
    return 0;
  return log->next_index;
}

/* A leader's heartbeat may bring an entry that the receiver does not have. A write on its way to the leader has its own
 * number, unless there is a log that will give it another. */
static void
interpret (const ElectorState *self, ElectorStateFlight *flight)
{
  const ElectorNodeState *from = &self->nodes[flight->from - 1];

  flight->meaning = (guint8) elector_protocol_get_meaning (self->config->protocol, flight->type, flight->flags);
  if (flight->meaning == ELECTOR_MEANING_WRITE && !self->config->protocol->has_log)
    flight->entry = flight->values[0];
  if (flight->meaning != ELECTOR_MEANING_ALIVE || !elector_status_leads (&from->status)
      || flight->to <= self->config->protocol->n_servers)
    return;
  if (self->config->protocol->has_log && (flight->entry = find_new_entry (self, flight)) != 0)
    flight->meaning = ELECTOR_MEANING_WRITE;
}

static guint64
get_voter_bit (ElectorNodeId voter)
{
  return voter <= ELECTOR_TALLY_N_NODES ? G_GUINT64_CONSTANT (1) << (voter - 1) : 0;
}

static void
add_vote (ElectorVoteTally *tally, ElectorNodeId voter)
{
  guint8 *place = memchr (tally->order, 0, sizeof tally->order);

  if (place != NULL && (get_voter_bit (voter) & ~tally->yes) != 0)
    *place = (guint8) voter;
  tally->yes |= get_voter_bit (voter);
  tally->no &= ~tally->yes;
}

/* A pre-candidate counts itself, although it casts no vote. */
static void
restart_tally (ElectorNodeState *node, ElectorNodeId id)
{
  node->tally = (ElectorVoteTally) { 0 };
  if (node->status.role == ELECTOR_ROLE_PRE_CANDIDATE)
    add_vote (&node->tally, id);
}

static guint32
get_election (const ElectorNodeState *node)
{
  return 2 * node->status.term + (node->status.role == ELECTOR_ROLE_PRE_CANDIDATE ? 2 : 1);
}

static gboolean
has_voted_for (const ElectorNodeState *node, ElectorNodeId candidate)
{
  return node->vote == candidate && node->vote_term == node->status.term;
}

/* A reply belongs to the election of its request, whatever term it names. A program's reply of unknown meaning is a
 * grant if its sender has voted for the receiver. A pre-candidate that asks again has discarded its answers. */
static void
note_election (ElectorState *self, ElectorStateFlight *flight, gboolean is_copy)
{
  ElectorNodeState *from = &self->nodes[flight->from - 1];

  flight->election = from->status.role != ELECTOR_ROLE_LEADER ? get_election (from) : 0;
  if (from->asked_by == flight->to
      && (flight->meaning == ELECTOR_MEANING_YES || flight->meaning == ELECTOR_MEANING_NO
          || (flight->meaning == ELECTOR_MEANING_OTHER && has_voted_for (from, flight->to))))
    flight->answers = from->asked_in;
  if (from->status.role == ELECTOR_ROLE_PRE_CANDIDATE && flight->meaning == ELECTOR_MEANING_QUESTION && !is_copy
      && (self->config->protocol->quiet_messages >> flight->type & 1) == 0)
    restart_tally (from, flight->from);
}

/* An answer counts when it arrives, if the node is still in the election in which it asked. A winner has
 * stopped counting. */
static void
note_answer (ElectorState *self, const ElectorStateFlight *flight)
{
  ElectorNodeState *node = &self->nodes[flight->to - 1];

  node->asked_by = flight->from;
  node->asked_in = flight->election;
  if (flight->answers != get_election (node) || node->status.role == ELECTOR_ROLE_LEADER
      || (node->status.role == ELECTOR_ROLE_FOLLOWER && !has_voted_for (node, flight->to)))
    return;
  if (flight->meaning != ELECTOR_MEANING_NO)
    add_vote (&node->tally, flight->from);
  else
    node->tally.no |= get_voter_bit (flight->from) & ~node->tally.yes;
}

static void
add_flight (ElectorState *self, const ElectorRecord *record)
{
  const ElectorValue *content = elector_protocol_get_content (self->config->protocol, record->detail, 0);
  gboolean has_id = content != NULL && content->kind == ELECTOR_VALUE_NODE;

  if (record->a >= self->flights_capacity)
    {
      guint old = self->flights_capacity;

      self->flights_capacity = MAX (record->a + 1, MAX (32, old * 2));
      self->flights = g_renew (ElectorStateFlight, self->flights, self->flights_capacity);
      memset (self->flights + old, 0, (self->flights_capacity - old) * sizeof *self->flights);
    }
  self->n_flights = MAX (self->n_flights, record->a + 1);
  self->flights[record->a] = (ElectorStateFlight) { .sent = record->time,
                                                     .due = record->time + record->b,
                                                     .departure = record->time,
                                                     .held_up = self->judge.held_up,
                                                     .from = record->node,
                                                     .to = record->peer,
                                                     .values = { record->c },
                                                     .id = (ElectorNodeId) (has_id ? record->c : 0),
                                                     .type = record->detail,
                                                     .flags = (guint8) record->code,
                                                     .number = (guint32) self->sent[record->detail],
                                                     .is_first = self->sent[record->detail] == 1 };
  interpret (self, &self->flights[record->a]);
  note_election (self, &self->flights[record->a], record->kind == ELECTOR_RECORD_DUPLICATE);
}

/* On the way it goes on from where it is, and so slower: as if it had been sent earlier. What waits for a paused node
 * stays where it is. */
static void
postpone (ElectorStateFlight *flight, const ElectorRecord *record)
{
  double left = (double) (flight->due - record->time), gone = (double) (record->time - flight->sent);

  flight->due = MAX (flight->due, record->time) + record->b;
  if (left > 0)
    flight->sent = record->time - (ElectorTime) MIN (gone / left * (left + record->b), 1e15);
}

static void
note_vote (ElectorNodeState *node, const ElectorRecord *record)
{
  if (record->peer == record->node)
    add_vote (&node->tally, record->node);
  node->vote_term = record->c;
  node->vote = record->peer;
  node->forgot_vote = FALSE;
}

/* It keeps what its algorithm writes to disk. */
static void
crash (const ElectorState *self, ElectorNodeState *node)
{
  guint32 persistent = elector_config_get_persistent_fields (self->config);

  node->commit = node->attributes = 0;
  node->forgot_vote = (persistent & 1u << ELECTOR_FIELD_VOTE) == 0;
  for (guint i = 0; i < ELECTOR_MAX_VALUES; i++)
    if ((persistent >> (ELECTOR_FIELD_VALUES + i) & 1) == 0)
      node->values[i] = 0;
  for (guint timer = 0; timer < self->config->protocol->timers.length; timer++)
    node->deadlines[timer] = ELECTOR_NEVER;
}

static gboolean
may_change_x (const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_COMMIT || record->kind == ELECTOR_RECORD_LOG
         || record->kind == ELECTOR_RECORD_ROLE || record->kind == ELECTOR_RECORD_CRASH;
}

/* Returns how many entries of its log a node has applied to its x. */
static guint32
count_applied (const ElectorConfig *config, const ElectorNodeState *node)
{
  for (guint i = 0; i < config->protocol->n_rules && node->status.role == ELECTOR_ROLE_LEADER; i++)
    if (config->protocol->rules[i].reads_uncommitted && elector_config_has_rule (config, i))
      return node->log_length;
  return node->commit;
}

static void
fold_node (ElectorState *self, const ElectorRecord *record)
{
  ElectorNodeState *node = &self->nodes[record->node - 1];

  self->n_leaders -= elector_status_leads (&node->status);
  elector_status_fold (&node->status, record);
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_CRASH:
      crash (self, node);
      break;
    case ELECTOR_RECORD_SET_TIMER:
      node->started[record->detail] = record->time;
      node->deadlines[record->detail] = record->time + record->a;
      break;
    case ELECTOR_RECORD_CLOCK:
      elector_clock_move_deadlines (node->deadlines, self->config->protocol->timers.length, record->time,
                                    node->clock_rate, record->a);
      node->clock_rate = record->a != ELECTOR_PER_MILLION ? record->a : 0;
      break;
    case ELECTOR_RECORD_STOP_TIMER:
    case ELECTOR_RECORD_TIMER:
    case ELECTOR_RECORD_FIRE:
      node->deadlines[record->detail] = ELECTOR_NEVER;
      break;
    case ELECTOR_RECORD_STEP:
      if ((record->detail & ELECTOR_STEP_HAS_ATTRIBUTES) != 0)
        {
          node->attributes = record->a;
          node->disk = record->b;
        }
      if (self->config->protocol->steps[record->code].starts_election)
        {
          node->tally = (ElectorVoteTally) { 0 };
          self->elections++;
          self->split_votes += elector_status_start_election (&node->status);
        }
      break;
    case ELECTOR_RECORD_TERM:
      restart_tally (node, record->node);
      break;
    case ELECTOR_RECORD_ROLE:
      if (record->detail != ELECTOR_ROLE_LEADER)
        restart_tally (node, record->node);
      else
        {
          node->led_since = record->time;
          node->token = record->a;
          self->client.fence = MAX (self->client.fence, MAX (record->a, node->status.term));
          self->leader_changes++;
        }
      break;
    case ELECTOR_RECORD_LEADER:
      node->token = MAX (node->token, record->a);
      break;
    case ELECTOR_RECORD_VOTE:
      note_vote (node, record);
      break;
    case ELECTOR_RECORD_LOG:
      node->log_length = record->a;
      node->log_term = record->c;
      node->commit = self->safety.nodes[record->node - 1].commit;
      break;
    case ELECTOR_RECORD_COMMIT:
      node->commit = record->a;
      break;
    case ELECTOR_RECORD_VALUE:
      node->values[record->detail] = record->a;
      break;
    default:
      break;
    }
  if (self->client.asked > 0 && elector_protocol_stores_x (self->config->protocol) && may_change_x (record))
    elector_safety_update_value (&self->safety, record->node, count_applied (self->config, node), &node->applied);
  self->n_leaders += elector_status_leads (&node->status);
}

static void
fold_message (ElectorState *self, const ElectorRecord *record)
{
  const ElectorProtocol *protocol = self->config->protocol;

  if (protocol->deciding_values != NULL && protocol->deciding_values->follow_message != NULL
      && (protocol->quiet_messages >> record->detail & 1) == 0
      && (record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DELIVER))
    protocol->deciding_values->follow_message (self, record);
  if (record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE)
    {
      self->sent[record->detail] += record->kind == ELECTOR_RECORD_SEND;
      add_flight (self, record);
    }
  else if (record->kind == ELECTOR_RECORD_POSTPONE)
    postpone (&self->flights[record->a], record);
  else
    {
      if (record->kind == ELECTOR_RECORD_DELIVER)
        note_answer (self, &self->flights[record->a]);
      self->flights[record->a].from = ELECTOR_NO_NODE;
    }
}

static void
accept (ElectorStateClient *self, const ElectorRecord *record)
{
  self->accepted++;
  self->fence = MAX (self->fence, record->c);
  for (guint i = 0; i < self->n_recent; i++)
    self->recent[i].lost |= self->recent[i].number == record->b;
  memmove (&self->recent[1], &self->recent[0], sizeof self->recent - sizeof self->recent[0]);
  self->recent[0] = (ElectorStateWrite) { .number = record->a };
  self->n_recent = MIN (self->n_recent + 1, ELECTOR_STATE_N_WRITES);
}

/* Returns FALSE when the record is not about client and resource. */
static gboolean
fold_client (ElectorStateClient *self, const ElectorRecord *record)
{
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_WRITES:
      self->interval = record->a;
      return TRUE;
    case ELECTOR_RECORD_READS:
      self->read_interval = record->a;
      return TRUE;
    case ELECTOR_RECORD_FENCING:
      self->fencing = record->a != 0;
      return TRUE;
    case ELECTOR_RECORD_WRITE:
      self->asked++;
      return TRUE;
    case ELECTOR_RECORD_ACCEPT:
      accept (self, record);
      return TRUE;
    case ELECTOR_RECORD_REFUSE:
      self->refused++;
      return TRUE;
    case ELECTOR_RECORD_REFUSE_READ:
      self->refused_reads++;
      return TRUE;
    default:
      return FALSE;
    }
}

static void
fold_stalls (ElectorState *self, const ElectorRecord *record)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (record->node == ELECTOR_NO_NODE || record->node == node)
      self->nodes[node - 1].stalls = elector_stalls_unpack (record->a, record->b, record->c);
}

/* Adds one record. Time must have been advanced to the record's. */
void
elector_state_fold (ElectorState *self, const ElectorRecord *record)
{
  elector_safety_fold (&self->safety, record);
  if (G_UNLIKELY (self->timings != NULL))
    elector_lease_fold (self, record);
  if (record->kind != ELECTOR_RECORD_VERDICT)
    elector_judge_fold (self, record);
  if (elector_record_is_message (record))
    fold_message (self, record);
  else if (record->kind == ELECTOR_RECORD_CONTENT)
    {
      self->content_slot = record->a;
      memcpy (&self->flights[record->a].values[1], (guint32[]) { record->b, record->c }, 2 * sizeof (guint32));
    }
  else if (record->kind == ELECTOR_RECORD_EXTRA)
    memcpy (&self->flights[self->content_slot].values[ELECTOR_MAX_VALUES],
            (guint32[]) { record->a, record->b, record->c }, ELECTOR_MAX_EXTRA_VALUES * sizeof (guint32));
  else if (record->kind == ELECTOR_RECORD_VERDICT)
    return;
  else if (elector_record_is_network (record))
    elector_network_fold (&self->network, record);
  else if (G_UNLIKELY (record->kind == ELECTOR_RECORD_STALL))
    fold_stalls (self, record);
  else if (!fold_client (&self->client, record) && record->node != ELECTOR_NO_NODE)
    fold_node (self, record);
}

/* Borrowed. A node that is not there, because it has just gone, is like one that has done nothing. */
const ElectorNodeState *
elector_state_get_node (const ElectorState *self, ElectorNodeId node)
{
  static ElectorTime zeros[ELECTOR_MAX_TIMERS];
  static const ElectorNodeState gone = { .deadlines = zeros, .started = zeros };

  return node >= 1 && node <= self->config->n_nodes ? &self->nodes[node - 1] : &gone;
}

/* Finds the nodes that lead, by id. Stores at most capacity of them; returns how many there are. */
guint
elector_state_find_leaders (const ElectorState *self, ElectorNodeId *leaders, guint capacity)
{
  guint found = 0;

  for (guint i = 0; i < self->config->n_nodes; i++)
    if (elector_status_leads (&self->nodes[i].status))
      {
        if (found < capacity)
          leaders[found] = (ElectorNodeId) (i + 1);
        found++;
      }
  return found;
}

gboolean
elector_state_reaches_majority (const ElectorState *self, ElectorNodeId node)
{
  ElectorTopology topology = elector_state_get_topology (self);

  return elector_topology_reaches_majority (&topology, node);
}

ElectorNodeId
elector_state_find_agreed (const ElectorState *self)
{
  ElectorTopology topology = elector_state_get_topology (self);

  return elector_topology_find_agreed (&topology);
}

guint
elector_state_count_up (const ElectorState *self)
{
  ElectorTopology topology = elector_state_get_topology (self);

  return elector_topology_count_up (&topology, ELECTOR_NO_NODE);
}

guint32
elector_state_get_newest_term (const ElectorState *self)
{
  ElectorTopology topology = elector_state_get_topology (self);

  return elector_topology_get_newest_term (&topology);
}

/* Returns the x that a node holds: the one that a program reports, or else the last write that it has applied. It is
 * ELECTOR_VALUE_UNKNOWN if the node is crashed, if the client has not begun, or if the trace cannot tell. The model
 * checker's followers do not learn the commit index. */
guint32
elector_state_get_x (const ElectorState *self, ElectorNodeId node)
{
  const ElectorProtocol *protocol = self->config->protocol;
  const ElectorNodeState *held = elector_state_get_node (self, node);
  gboolean has_commit = elector_protocol_shows_log (protocol) && (protocol->fields >> ELECTOR_FIELD_COMMIT & 1) != 0;
  gboolean knows_log = !self->safety.has_hidden_write && !self->safety.logs.is_unknown;

  if (!elector_protocol_stores_x (protocol) || self->config->omits_reads || elector_state_count_operations (self) == 0
      || held->status.condition == ELECTOR_CONDITION_CRASHED)
    return ELECTOR_VALUE_UNKNOWN;
  if (elector_protocol_reports_x (protocol))
    return held->values[ELECTOR_PROGRAM_VALUE_X];
  return has_commit && knows_log ? held->applied.x : ELECTOR_VALUE_UNKNOWN;
}

/* Returns an ElectorXCount for each value that a node holds, the highest first. */
GArray *
elector_state_count_x (const ElectorState *self)
{
  GArray *counts = g_array_new (FALSE, FALSE, sizeof (ElectorXCount));

  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      ElectorXCount count = { elector_state_get_x (self, (ElectorNodeId) node) };
      guint place = ELECTOR_BISECT (i, 0, counts->len, g_array_index (counts, ElectorXCount, i).x > count.x);

      if (count.x == ELECTOR_VALUE_UNKNOWN)
        continue;
      if (place == counts->len || g_array_index (counts, ElectorXCount, place).x != count.x)
        g_array_insert_val (counts, place, count);
      g_array_index (counts, ElectorXCount, place).n_nodes++;
    }
  return counts;
}

/* Returns the fencing token of a node that believes that it holds a lock, or of a store that has a holder. It is 0 for
 * any other node, and while the resource checks no tokens. */
guint32
elector_state_get_shown_token (const ElectorState *self, ElectorNodeId node)
{
  const ElectorNodeState *held = elector_state_get_node (self, node);

  if (!self->client.fencing || !elector_protocol_has_tokens (self->config->protocol))
    return 0;
  if (elector_node_set_has (&self->judge.stores, node))
    return held->status.leader != ELECTOR_NO_NODE ? held->token : 0;
  return held->status.role == ELECTOR_ROLE_LEADER ? held->token : 0;
}

guint
elector_state_count_flights (const ElectorState *self)
{
  guint found = 0;

  for (guint i = 0; i < self->n_flights; i++)
    found += self->flights[i].from != ELECTOR_NO_NODE;
  return found;
}

/* What is said of a property over the whole run: the worst that happened, or what is so now. */
ElectorFinding
elector_state_get_worst (const ElectorState *self, ElectorProperty property)
{
  const ElectorFinding *now = &self->judge.findings[property];
  ElectorFinding worst = self->judge.worst[property];

  if (worst.verdict == ELECTOR_VERDICT_HOLDS)
    worst = *now;
  if (property == ELECTOR_PROPERTY_AVAILABILITY && now->verdict != ELECTOR_VERDICT_HOLDS && now->since == worst.since)
    worst.time = self->time;
  return worst;
}

/* Whether there is anything to judge: the algorithm has no terms, perhaps, or nothing was written or committed yet. */
gboolean
elector_state_judges (const ElectorState *self, ElectorProperty property)
{
  return elector_protocol_knows (self->config->protocol, property)
         && (property != ELECTOR_PROPERTY_WRITES || self->client.asked > 0)
         && elector_safety_has_evidence (&self->safety, property);
}

/* Whether messages of this type belong to an election here, or have been needed for something else. */
gboolean
elector_state_uses_message (const ElectorState *self, guint type)
{
  const ElectorProtocol *protocol = self->config->protocol;
  guint64 spare = protocol->get_spare_messages != NULL ? protocol->get_spare_messages (self->config) : 0;

  if (type != 0 && type == protocol->write_message)
    return self->client.asked > 0;
  if (type != 0 && type == protocol->read_message)
    return self->sent[type] > 0;
  return self->sent[type] > 0 || (spare >> type & 1) == 0;
}
