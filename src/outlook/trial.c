/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/trial.h"

#include "base/units.h"
#include "core/clock.h"
#include "core/lease.h"
#include "core/replicas.h"
#include "core/stores.h"
#include "script/script.h"

/* The state, the remedies and the settings each get an allowance of so many events. A state that takes more is unknown,
 * and a remedy need not be the smallest then. An event of a script is a few times as costly as one in C if its step is
 * cached, and far more if the program runs. */
#define EVENTS_OF_C 900000
#define EVENTS_OF_SCRIPT 300000
#define EVENTS_PER_REQUEST 200
#define EVENTS_PER_CHECK 16

/* All allowances of an outlook together ask a program for so many steps, or for more in a large cluster. */
#define MAX_REQUESTS 2000
#define REQUESTS_PER_NODE 220

/* A cluster that has not settled after so many periods is measured instead. */
#define MAX_PERIODS 3

/* A write may be lost, or refused by a leader that is busy, so it is sent so often within one period. */
#define WRITE_ATTEMPTS 8

/* The settle time assumes timely messages. With slow ones, an election and a commit take so many delays more. */
#define DELAYS_PER_PERIOD 8

/* A clock is skewed if its rate is off by so much, in millionths. */
#define MIN_SKEW (ELECTOR_PER_MILLION / 20)

/* A stall is negligible if the leader's timeout lasts for so many of them. However frequent such stalls are, they delay
 * a message no more than the network's jitter does, because a node handles all that has waited when it resumes. */
#define NEGLIGIBLE_STALLS_PER_TIMEOUT 100

/* --- The allowance --- */

ElectorAllowance
elector_allowance_make (const ElectorConfig *config, GCancellable *cancellable)
{
  ElectorScript *script = config->protocol->script;

  return (ElectorAllowance) {
    .n_events = script != NULL ? EVENTS_OF_SCRIPT : EVENTS_OF_C,
    .cancellable = cancellable,
    .script = script,
    .n_requests = script != NULL ? elector_script_count_requests (script) : 0,
    .max_requests = MAX (MAX_REQUESTS, REQUESTS_PER_NODE * config->n_nodes),
  };
}

gboolean
elector_allowance_is_spent (const ElectorAllowance *self)
{
  return self->n_events <= 0;
}

static void
check_allowance (ElectorAllowance *self)
{
  guint n_requests = self->script != NULL ? elector_script_count_requests (self->script) : 0;

  self->n_events -= (gint64) (n_requests - self->n_requests) * EVENTS_PER_REQUEST;
  self->n_requests = n_requests;
  if (n_requests > self->max_requests || g_cancellable_is_cancelled (self->cancellable))
    self->n_events = 0;
}

/* A step that could not be asked says nothing about the program. It ends the trials as if the allowance were spent. */
static void
check_failure (ElectorAllowance *self)
{
  g_autoptr (GError) failure = self->script != NULL ? elector_script_dup_failure (self->script) : NULL;

  if (g_error_matches (failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE)
      || g_cancellable_is_cancelled (self->cancellable))
    self->n_events = 0;
}

gboolean
elector_allowance_step (ElectorAllowance *self, ElectorWorld *world, ElectorTime until)
{
  if (--self->n_events % EVENTS_PER_CHECK == 0)
    check_allowance (self);
  if (self->n_events <= 0)
    return FALSE;
  if (elector_world_step (world, until))
    return TRUE;
  if (world->error != NULL)
    check_failure (self);
  elector_world_set_time (world, until);
  return FALSE;
}

void
elector_allowance_fork (ElectorAllowance *self, ElectorWorld *fork, const ElectorWorld *world)
{
  elector_world_copy (fork, world);
  elector_world_schedule (fork, NULL, 0);
  if (self->script != NULL)
    fork->config.protocol = elector_script_get_protocol (self->script);
  /* Copying 256 bytes costs about as much as one event. */
  self->n_events -= 8 + (gint64) (world->config.n_nodes * world->state_size / 256) + world->n_flights / 4;
}

/* --- The links --- */

static void
include_link (ElectorLinkSurvey *self, const ElectorNetworkConfig *link)
{
  self->delay = (ElectorRange) { MIN (self->delay.low, link->delay.low), MAX (self->delay.high, link->delay.high) };
  self->loss = MAX (self->loss, elector_network_config_get_any_loss (link));
  self->packet_loss = MAX (self->packet_loss, link->packet_loss);
  self->duplicate = MAX (self->duplicate, link->duplicate);
}

static void
survey_pair (ElectorLinkSurvey *self, ElectorNodeId from, ElectorNodeId to)
{
  const ElectorTopology *topology = self->topology;

  if (!elector_topology_is_beside (topology, from, to) || !elector_topology_is_up (topology, from)
      || !elector_topology_is_up (topology, to))
    return;
  if (elector_topology_is_open (topology, from, to))
    include_link (self, elector_network_get_config (topology->network, from, to));
  else
    self->has_cut = TRUE;
}

void
elector_link_survey_init (ElectorLinkSurvey *self, const ElectorTopology *topology)
{
  const ElectorNetwork *network = topology->network;
  guint n = topology->config->n_nodes;
  gboolean loses_everything = network->n_links == 0 && network->has_total_loss;

  *self = (ElectorLinkSurvey) { .topology = topology, .delay = { ELECTOR_NEVER, 0 } };
  if (network->n_links == 0 && elector_topology_is_whole (topology))
    include_link (self, &network->config);
  else if (!loses_everything)
    for (guint i = 0; i < n * n; i++)
      if (i / n != i % n)
        survey_pair (self, (ElectorNodeId) (i / n + 1), (ElectorNodeId) (i % n + 1));
  self->delay.low = MIN (self->delay.low, self->delay.high);
}

gboolean
elector_world_clock_is_skewed (const ElectorWorld *world, guint node)
{
  gint64 rate = elector_clock_get_rate (world->nodes[node - 1].clock_rate);

  return ABS (rate - (gint64) ELECTOR_PER_MILLION) >= MIN_SKEW;
}

gboolean
elector_world_is_stalled_long (const ElectorWorld *world, guint node)
{
  return world->nodes[node - 1].status.is_stalled
         && 2 * elector_world_get_stalls (world, node).duration > elector_config_get_leader_timeout (&world->config);
}

ElectorStalls
elector_world_survey_stalls (const ElectorWorld *world, ElectorNodeSet *nodes)
{
  ElectorTime negligible = elector_config_get_leader_timeout (&world->config) / NEGLIGIBLE_STALLS_PER_TIMEOUT;
  ElectorStalls longest = { 0 };

  for (guint node = 1; world->stallers != NULL && node <= world->config.n_nodes; node++)
    {
      ElectorStalls stalls = elector_world_get_stalls (world, node);

      if (stalls.duration <= negligible || !elector_status_is_alive (&world->nodes[node - 1].status))
        continue;
      longest = (ElectorStalls) { MAX (longest.duration, stalls.duration), MAX (longest.interval, stalls.interval) };
      if (nodes != NULL)
        elector_node_set_add (nodes, node);
    }
  return longest;
}

guint32
elector_config_get_priority_rules (const ElectorConfig *config)
{
  guint32 rules = 0;

  for (guint i = 0; i < config->protocol->n_rules; i++)
    rules |= (guint32) (config->protocol->rules[i].ranks != FALSE) << i;
  return rules & config->rules;
}

/* --- Watching --- */

/* Leaders without a log each accept writes alone, so it matters if several lead at once. With a lease, which exists to
 * prevent that, every overlap deserves a warning. Other algorithms overlap whenever one node takes over from another,
 * and then only an overlap that outlasts a timeout does. */
static void
note_overlap (ElectorOutlookTrial *self, ElectorTime time)
{
  const ElectorConfig *config = &self->world.config;
  ElectorOverlap *overlap = &self->overlap;
  gboolean lasts = overlap->ended == ELECTOR_NEVER;
  ElectorNodeSet leaders = self->leaders;

  for (guint node = 1; self->world.stallers != NULL && node <= config->n_nodes; node++)
    if (self->world.nodes[node - 1].status.is_stalled)
      elector_node_set_remove (&leaders, node);
  if (overlap->nodes.n == 0 && leaders.n > 1 && !config->protocol->has_log)
    *overlap = (ElectorOverlap) { leaders, time, ELECTOR_NEVER };
  else if (lasts && leaders.n < 2
           && time - overlap->began
                  > (elector_protocol_is_lease (config->protocol) ? 0 : elector_config_get_leader_timeout (config)))
    overlap->ended = time;
  else if (lasts && leaders.n < 2)
    *overlap = (ElectorOverlap) { 0 };
}

static void
note_event (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  const ElectorStatus *status = &self->world.nodes[record->node - 1].status;
  ElectorNodeId leader = status->leader;

  self->head = *record;
  self->was_candidate = status->role != ELECTOR_ROLE_FOLLOWER;
  self->starts_election = self->may_suspect = self->is_takeover = FALSE;
  if (record->kind == ELECTOR_RECORD_DELIVER && record->peer == leader)
    self->stale_timers[record->node] = G_MAXUINT64;
  /* A node that tries again suspects the one leader anew. The standbys of a lock always try. */
  if ((self->was_candidate || leader == ELECTOR_NO_NODE) && self->leaders.n == 1
      && elector_protocol_elects (self->world.config.protocol))
    leader = elector_node_set_get_first (&self->leaders);
  if (record->kind != ELECTOR_RECORD_TIMER || status->role == ELECTOR_ROLE_LEADER || leader == ELECTOR_NO_NODE
      || !elector_node_set_has (&self->leaders, leader) || elector_config_has_controller (&self->world.config))
    return;
  self->is_takeover = record->node > leader && (self->stale_timers[record->node] >> record->detail & 1) != 0
                      && elector_config_get_priority_rules (&self->world.config) != 0;
  self->may_suspect = !self->is_takeover && !self->world.nodes[leader - 1].status.is_stalled
                      && elector_topology_is_open (self->links->topology, leader, record->node)
                      && elector_topology_is_open (self->links->topology, record->node, leader);
}

/* The node of the event in progress has changed its role or its leader, or started an election. */
static void
note_suspicion (ElectorOutlookTrial *self)
{
  if (!self->may_suspect)
    return;
  self->may_suspect = FALSE;
  self->n_suspicions++;
  elector_node_set_add (&self->suspecting, self->head.node);
}

/* What follows within a timeout still belongs to the last change. */
static void
restart_calm (ElectorOutlookTrial *self, ElectorTime time)
{
  self->calm_since = MAX (self->calm_since, time);
  self->quiet_after = self->calm_since
                      + elector_world_stretch (&self->world, elector_config_get_leader_timeout (&self->world.config))
                      + 2 * self->links->delay.high;
  self->active = self->climbing = self->candidates = (ElectorNodeSet) { 0 };
  self->n_terms = self->n_split_terms = 0;
}

static void
note_deposed (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  elector_node_set_remove (&self->leaders, record->node);
  self->n_deposed++;
  /* The overlap of an old leader with its successor is part of the change that elected the successor. */
  if (self->change.leader == ELECTOR_NO_NODE && self->leaders.n == 0)
    self->change = (ElectorLeaderChange) { record->node, self->origins[record->node], .began = record->time };
  if (self->n_deposed + self->n_elected == 1)
    self->first = (ElectorLeaderChange) { record->node, self->origins[record->node], .began = record->time };
}

static void
add_to_tally (ElectorTriggerTally *tally, const ElectorLeaderChange *change, guint challenger)
{
  tally->n++;
  tally->last = *change;
  elector_node_set_add (&tally->challengers, challenger);
}

guint
elector_trial_count_spare_voters (const ElectorOutlookTrial *self, ElectorNodeId leader, ElectorNodeSet *voters)
{
  const ElectorConfig *config = &self->world.config;
  ElectorNeed need = elector_config_get_need (config);
  ElectorNodeSet stores = elector_config_list_servers (config);
  guint n_needed =
      need == ELECTOR_NEED_SERVER ? elector_get_majority (stores.n) : elector_config_get_majority (config) - 1;

  *voters = (ElectorNodeSet) { 0 };
  if (leader == ELECTOR_NO_NODE || (need != ELECTOR_NEED_SERVER && need != ELECTOR_NEED_MAJORITY))
    return 0;
  for (ElectorNodeId node = 1; node <= config->n_nodes; node++)
    if (node != leader && (need == ELECTOR_NEED_MAJORITY || elector_node_set_has (&stores, node))
        && elector_status_is_alive (&self->world.nodes[node - 1].status)
        && elector_topology_is_open (self->links->topology, leader, node)
        && elector_topology_is_open (self->links->topology, node, leader))
      elector_node_set_add (voters, node);
  if (voters->n < n_needed)
    *voters = (ElectorNodeSet) { 0 };
  return voters->n > 0 ? voters->n - n_needed : 0;
}

/* Counts a change if several voters have stalled, and the leader could not do without them all. Returns whether so. */
static gboolean
count_joint_stall (ElectorOutlookTrial *self, const ElectorLeaderChange *change, const ElectorNodeSet *stalled)
{
  ElectorTriggerTally *tally = &self->triggers[ELECTOR_TRIGGER_JOINT_STALL];
  ElectorNodeSet voters;
  guint n_spare = elector_trial_count_spare_voters (self, change->leader, &voters);

  for (guint node = 1; node <= self->world.config.n_nodes; node++)
    if (!elector_node_set_has (stalled, node))
      elector_node_set_remove (&voters, node);
  if (n_spare == 0 || voters.n <= n_spare)
    return FALSE;
  add_to_tally (tally, change, ELECTOR_NO_NODE);
  for (guint node = 1; node <= self->world.config.n_nodes; node++)
    if (elector_node_set_has (&voters, node))
      elector_node_set_add (&tally->challengers, node);
  return TRUE;
}

/* Of the nodes that stalled when a change began, or had just resumed, the first suspect is the leader. Next are its
 * voters together, then a lock's store, and then the challenger. */
static void
count_stall (ElectorOutlookTrial *self, const ElectorLeaderChange *change)
{
  const ElectorConfig *config = &self->world.config;
  ElectorTime earliest = change->began - elector_config_get_leader_timeout (config) / 4;
  guint suspect = ELECTOR_NO_NODE;
  guint best = 0;
  ElectorNodeSet stalled = { 0 };

  for (guint node = 1; self->world.stallers != NULL && node <= config->n_nodes; node++)
    {
      ElectorRange stall = self->world.stallers[node - 1].last;
      guint rank = 1;

      if (stall.high == 0 || stall.low > change->began || stall.high < earliest)
        continue;
      elector_node_set_add (&stalled, node);
      rank += node == change->leader ? 3 : elector_config_is_server (config, node) ? 2 : node == change->challenger;
      suspect = rank > best ? node : suspect;
      best = MAX (best, rank);
    }
  if (suspect != ELECTOR_NO_NODE && (suspect == change->leader || !count_joint_stall (self, change, &stalled)))
    add_to_tally (
        &self->triggers[suspect == change->leader ? ELECTOR_TRIGGER_LEADER_STALL : ELECTOR_TRIGGER_OTHER_STALL], change,
        suspect);
}

static void
count_trigger (ElectorOutlookTrial *self, const ElectorLeaderChange *change)
{
  ElectorTrigger trigger = ELECTOR_TRIGGER_STEP_DOWN;

  if (change->challenger > change->leader && elector_node_set_has (&self->usurpers, change->challenger))
    trigger = ELECTOR_TRIGGER_TAKEOVER;
  else if (change->challenger != change->leader)
    trigger = elector_topology_is_open (self->links->topology, change->leader, change->challenger)
                  ? ELECTOR_TRIGGER_TIMEOUT
                  : ELECTOR_TRIGGER_CUT;
  add_to_tally (&self->triggers[trigger], change, change->challenger);
  count_stall (self, change);
}

/* A node that wins beside a leader challenges the one on its own side, if there is one. */
static ElectorNodeId
find_rival (const ElectorOutlookTrial *self, ElectorNodeId winner)
{
  for (guint node = self->world.config.n_nodes; node > 0 && self->leaders.n > 0; node--)
    if (elector_node_set_has (&self->leaders, node) && elector_topology_is_beside (self->links->topology, node, winner))
      return (ElectorNodeId) node;
  return ELECTOR_NO_NODE;
}

static void
note_elected (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  ElectorLeaderChange change = self->change;

  if (change.leader == ELECTOR_NO_NODE)
    change =
        (ElectorLeaderChange) { find_rival (self, record->node), self->origins[record->node], .began = record->time };
  change.successor = record->node;
  change.ended = record->time;
  if (change.leader != ELECTOR_NO_NODE && change.challenger != ELECTOR_NO_NODE)
    count_trigger (self, &change);
  if (self->n_elected == 0 && self->n_deposed > 0)
    self->first = (ElectorLeaderChange) { self->first.leader, self->first.challenger, record->node, self->first.began,
                                          record->time };
  else if (self->n_elected == 0)
    self->first = change;
  if (self->n_elected == 0)
    self->first.in_sync =
        elector_config_read_replicas (&self->world.config, self->world.nodes[ELECTOR_CONTROLLER - 1].values).in_sync;
  self->change = (ElectorLeaderChange) { 0 };
  self->origins[record->node] = ELECTOR_NO_NODE;
  elector_node_set_add (&self->leaders, record->node);
  self->n_elected++;
}

/* A node inherits the origin of the message that changes it, unless that only advances its own candidacy. Its timer
 * makes it the origin, unless that only ends an election. A sender without an origin was disturbed before the trial. */
static void
note_origin (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  ElectorNodeId *origin = &self->origins[record->node];
  gboolean wins = record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER;
  gboolean is_message = self->head.kind == ELECTOR_RECORD_DELIVER;

  if (wins || (is_message && self->was_candidate && self->starts_election))
    *origin = *origin != ELECTOR_NO_NODE ? *origin : record->node;
  else if (is_message)
    *origin = self->origins[self->head.peer] != ELECTOR_NO_NODE ? self->origins[self->head.peer] : self->head.peer;
  else
    {
      *origin = record->node;
      if (!self->was_candidate)
        (self->is_takeover ? elector_node_set_add : elector_node_set_remove) (&self->usurpers, record->node);
    }
}

static void
note_ballot (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  self->n_ballots = record->c == self->ballot_term ? self->n_ballots + 1 : 1;
  self->ballot_term = record->c;
  self->n_terms += self->n_ballots == 1;
  self->n_split_terms += self->n_ballots == 2;
  elector_node_set_add (&self->candidates, record->node);
}

static void
note_activity (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  note_suspicion (self);
  if (record->time <= self->quiet_after)
    return;
  elector_node_set_add (&self->active, record->node);
  if (record->kind == ELECTOR_RECORD_TERM)
    elector_node_set_add (&self->climbing, record->node);
  else if (record->kind == ELECTOR_RECORD_VOTE && record->peer == record->node)
    note_ballot (self, record);
}

static void
note_role (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  gboolean leads = record->detail == ELECTOR_ROLE_LEADER;

  if (elector_node_set_has (&self->leaders, record->node) == leads)
    {
      note_activity (self, record);
      return;
    }
  (leads ? note_elected : note_deposed) (self, record);
  note_overlap (self, record->time);
  restart_calm (self, record->time);
}

/* A cluster has not settled while its ISR changes, because that decides who commits and who may lead. */
static void
note_replicas (ElectorOutlookTrial *self, const ElectorRecord *record)
{
  if (!elector_config_has_controller (&self->world.config))
    return;
  if (record->kind == ELECTOR_RECORD_LEADER && record->node == ELECTOR_CONTROLLER && self->appointed != ELECTOR_NO_NODE)
    {
      self->expired = self->head.kind == ELECTOR_RECORD_TIMER ? self->appointed : ELECTOR_NO_NODE;
      self->appointed = ELECTOR_NO_NODE;
    }
  if (self->replicas_change == 0)
    self->replicas_change = record->time;
  restart_calm (self, record->time);
}

static guint32
watch (ElectorRecord *record, gpointer user_data)
{
  ElectorOutlookTrial *self = user_data;

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_DELIVER:
    case ELECTOR_RECORD_TIMER:
      note_event (self, record);
      break;
    case ELECTOR_RECORD_PAUSE:
    case ELECTOR_RECORD_RESUME:
      note_overlap (self, record->time);
      break;
    case ELECTOR_RECORD_SET_TIMER:
      self->stale_timers[record->node] &= ~(G_GUINT64_CONSTANT (1) << record->detail);
      /* No cluster has settled while a timer has yet to show what it does. */
      self->period = MAX (self->period, (ElectorTime) record->a + self->quiet_after - self->calm_since);
      break;
    case ELECTOR_RECORD_STEP:
      if (self->world.config.protocol->steps[record->code].starts_election)
        {
          self->starts_election = TRUE;
          note_activity (self, record);
        }
      break;
    case ELECTOR_RECORD_ROLE:
      note_origin (self, record);
      note_role (self, record);
      break;
    case ELECTOR_RECORD_TERM:
      note_origin (self, record);
      note_activity (self, record);
      break;
    case ELECTOR_RECORD_VALUE:
      note_replicas (self, record);
      break;
    case ELECTOR_RECORD_LEADER:
      note_replicas (self, record);
      note_activity (self, record);
      break;
    case ELECTOR_RECORD_VOTE:
      note_activity (self, record);
      break;
    default:
      break;
    }
  return 0;
}

/* --- Playing --- */

/* Returns when the last message in flight arrives, or the last running timer fires if that is later. */
static ElectorTime
find_last_pending (const ElectorWorld *world, gboolean includes_timers)
{
  ElectorTime last = 0;

  for (guint i = 0; i < world->n_flights; i++)
    if (world->flights[i].order != 0)
      last = MAX (last, MAX (world->flights[i].due, 1));
  for (guint i = 0; i < world->config.n_nodes && includes_timers; i++)
    for (guint timer = 0; timer < world->config.protocol->timers.length; timer++)
      if (elector_status_is_alive (&world->nodes[i].status) && world->nodes[i].deadlines[timer] != ELECTOR_NEVER)
        last = MAX (last, MAX (world->nodes[i].deadlines[timer], 1));
  for (guint i = 0; i < world->config.n_nodes && includes_timers; i++)
    if (world->nodes[i].status.is_stalled)
      last = MAX (last, world->stallers[i].last.high);
  return last;
}

/* Nodes whose generators are equal, as an option may ask, keep equal ones. */
void
elector_world_reseed (ElectorWorld *world, guint future)
{
  elector_rng_seed (&world->rng, world->rng.state, future);
  for (guint node = 1; node <= world->config.n_nodes; node++)
    {
      ElectorRng *rng = elector_world_get_state (world, (ElectorNodeId) node);

      elector_rng_seed (rng, rng->state, future);
      if (world->stallers != NULL)
        elector_rng_seed (&world->stallers[node - 1].rng, world->stallers[node - 1].rng.state, future);
      if (world->config.protocol->script != NULL)
        elector_script_restart_seeds (rng);
    }
}

void
elector_trial_init (ElectorOutlookTrial *self, const ElectorWorld *world, const ElectorLinkSurvey *links, guint future,
                    ElectorAllowance *allowance)
{
  ElectorTopology topology = elector_world_get_lasting_topology (world);

  *self = (ElectorOutlookTrial) { .links = links, .allowance = allowance };
  elector_allowance_fork (allowance, &self->world, world);
  if (future > 0)
    elector_world_reseed (&self->world, future);
  self->world.first_node_error = (ElectorRecord) { 0 };
  self->appointed = world->nodes[ELECTOR_CONTROLLER - 1].status.leader;
  self->world.sink = watch;
  self->world.sink_data = self;
  self->leaders = elector_topology_list_leaders (&topology);
  note_overlap (self, world->time);
  restart_calm (self, MAX (world->time, find_last_pending (world, FALSE)));
  self->period = MAX (elector_world_stretch (world, elector_config_get_settle_time (&world->config))
                          + DELAYS_PER_PERIOD * links->delay.high,
                      find_last_pending (world, TRUE) + self->quiet_after - 2 * self->calm_since);
}

void
elector_trial_clear (ElectorOutlookTrial *self)
{
  if (self->world.config.protocol != NULL)
    elector_world_clear (&self->world);
}

static gboolean
has_failed (const ElectorWorld *world)
{
  return world->error != NULL || world->first_node_error.kind == ELECTOR_RECORD_ERROR;
}

gboolean
elector_trial_has_stopped (const ElectorOutlookTrial *self)
{
  return elector_allowance_is_spent (self->allowance) || has_failed (&self->world);
}

ElectorTime
elector_world_get_busy_until (const ElectorWorld *world)
{
  return find_last_pending (world, TRUE);
}

void
elector_trial_play (ElectorOutlookTrial *self, ElectorTime duration)
{
  ElectorTime until = self->world.time + duration;

  while (elector_allowance_step (self->allowance, &self->world, until))
    ;
}

gboolean
elector_trial_settle (ElectorOutlookTrial *self)
{
  ElectorTime start = self->calm_since;

  while (elector_allowance_step (self->allowance, &self->world,
                                 MIN (self->calm_since + self->period, start + MAX_PERIODS * self->period)))
    ;
  return self->world.time >= self->calm_since + self->period;
}

void
elector_trial_settle_again (ElectorOutlookTrial *self)
{
  restart_calm (self, self->world.time);
  elector_trial_settle (self);
}

/* --- Repeated states --- */

static guint64
hash_state (const ElectorWorld *world, ElectorNodeId node)
{
  const guint8 *bytes = elector_world_get_state (world, node);
  guint64 hash = node;

  /* The generator is left out. */
  for (gsize i = sizeof (ElectorRng); i < world->state_size; i++)
    hash = (hash ^ bytes[i]) * G_GUINT64_CONSTANT (0x100000001b3);
  return hash;
}

static guint64
sum_generators (const ElectorWorld *world)
{
  guint64 sum = 0;

  for (guint node = 1; node <= world->config.n_nodes; node++)
    sum += ((const ElectorRng *) elector_world_get_state (world, (ElectorNodeId) node))->state;
  return sum;
}

/* The states of the first half are collected, and the second half must show no other. Elector's own algorithms only
 * compare terms and rounds, so one that draws no random number repeats itself even while these rise. A user's program
 * may wait for a counter or for the clock. */
gboolean
elector_trial_repeats (ElectorOutlookTrial *self, ElectorTime duration)
{
  ElectorWorld *world = &self->world;
  ElectorScript *script = world->config.protocol->script;
  gboolean is_own = script == NULL || elector_script_is_shipped (script);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  guint64 generators = sum_generators (world);
  guint n_elected = self->n_elected;
  ElectorTime start = world->time;
  ElectorTime last_new = start;

  elector_world_apply (world, &(ElectorFault) { .kind = ELECTOR_FAULT_WRITES });
  elector_world_apply (world, &(ElectorFault) { .kind = ELECTOR_FAULT_READS });
  while (elector_allowance_step (self->allowance, world, start + duration))
    if (self->head.node != ELECTOR_NO_NODE
        && g_hash_table_add (seen, GSIZE_TO_POINTER (hash_state (world, self->head.node))))
      last_new = world->time;
  if (elector_trial_has_stopped (self) || self->n_elected > n_elected)
    return FALSE;
  if (!is_own
      && (elector_protocol_reads_clock (world->config.protocol) || elector_script_get_traits (script).uses_seed))
    return FALSE;
  return last_new < start + duration / 2 || (is_own && sum_generators (world) == generators);
}

/* --- Writes --- */

typedef struct
{
  guint32 n_earlier;      /* Writes up to this number were sent before the probe. */
  ElectorNodeSet waiting; /* the leaders that have not accepted a write yet, and still lead */
  ElectorNodeSet *writers;
  gboolean answers_writes; /* Any node may then accept the write that a leader got. */
  GArray *receivers;       /* of ElectorNodeId: the node to which each write of the probe was sent */
} Probe;

static guint32
watch_writes (ElectorRecord *record, gpointer user_data)
{
  Probe *self = user_data;

  if (record->kind == ELECTOR_RECORD_WRITE)
    g_array_append_vals (self->receivers, &record->node, 1);
  else if (record->kind == ELECTOR_RECORD_ACCEPT && record->a > self->n_earlier)
    {
      ElectorNodeId writer = record->node;

      if (self->answers_writes)
        writer = g_array_index (self->receivers, ElectorNodeId, record->a - self->n_earlier - 1);
      if (elector_node_set_has (&self->waiting, writer))
        elector_node_set_add (self->writers, writer);
      elector_node_set_remove (&self->waiting, writer);
    }
  else if (record->kind == ELECTOR_RECORD_CRASH
           || (record->kind == ELECTOR_RECORD_ROLE && record->detail != ELECTOR_ROLE_LEADER))
    elector_node_set_remove (&self->waiting, record->node);
  return 0;
}

/* An outdated leader makes a split brain beside another one, but no working cluster by itself. */
static gboolean
is_outdated (const ElectorWorld *world, ElectorNodeId leader)
{
  ElectorTopology topology = elector_world_get_lasting_topology (world);

  return elector_replica_is_outdated (&topology, leader);
}

gboolean
elector_trial_find_writers (const ElectorOutlookTrial *self, ElectorNodeSet *writers)
{
  g_autoptr (GArray) receivers = g_array_new (FALSE, FALSE, sizeof (ElectorNodeId));
  Probe probe = { self->world.client.n_writes, self->leaders, writers, self->world.config.protocol->answers_writes,
                  receivers };
  ElectorWorld fork;
  gboolean may_miss_acceptance = FALSE;
  gboolean is_decided;

  *writers = (ElectorNodeSet) { 0 };
  if (probe.waiting.n == 0)
    return TRUE;
  elector_allowance_fork (self->allowance, &fork, &self->world);
  fork.sink = watch_writes;
  fork.sink_data = &probe;
  for (guint attempt = 0; attempt < WRITE_ATTEMPTS && probe.waiting.n > 0; attempt++)
    {
      ElectorTime until = fork.time + self->period / WRITE_ATTEMPTS;

      for (guint node = 1; node <= fork.config.n_nodes; node++)
        if (elector_node_set_has (&probe.waiting, node))
          elector_world_apply (&fork, &(ElectorFault) { .kind = ELECTOR_FAULT_WRITE, .node = (ElectorNodeId) node });
      while (probe.waiting.n > 0 && elector_allowance_step (self->allowance, &fork, until))
        ;
    }
  may_miss_acceptance = elector_allowance_is_spent (self->allowance) || fork.config.protocol->has_unseen_log;
  is_decided = !has_failed (&fork) && (probe.waiting.n == 0 || !may_miss_acceptance);
  elector_world_clear (&fork);
  if (writers->n == 1 && is_outdated (&self->world, elector_node_set_get_first (writers)))
    *writers = (ElectorNodeSet) { 0 };
  return is_decided;
}
