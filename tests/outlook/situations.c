/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "situations.h"

#include "base/units.h"
#include "core/parameter.h"

#include <string.h>

#define MAX_NODES ELECTOR_SITUATION_MAX_NODES
#define SWEEP_NODES 5
#define SWEEP_DEPTH 3
#define MAX_ACTIONS 8

/* Tests name the seeds of situations that have revealed bugs. Options beyond so many are drawn from a stream of their
 * own, so that a new option leaves the faults of those situations alone. */
#define N_PINNED_RULES 21

typedef struct
{
  guint stride;
  guint count;
  ElectorSituationFunc visit;
  gpointer user_data;
} Sweep;

static void act (ElectorSituation *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

static void
act (ElectorSituation *self, const char *format, ...)
{
  g_autofree char *text = NULL;
  ElectorFault fault = { 0 };
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_assert_true (elector_fault_parse (&fault, text, &self->config, NULL));
  fault.time = self->time;
  g_array_append_val (self->faults, fault);
}

static gboolean
act_on_node (ElectorSituation *self, guint node, gboolean pauses)
{
  static const char *const words[2][ELECTOR_N_CONDITIONS] = {
    { [ELECTOR_CONDITION_UP] = "crash", [ELECTOR_CONDITION_CRASHED] = "recover", [ELECTOR_CONDITION_PAUSED] = "crash" },
    { [ELECTOR_CONDITION_UP] = "pause", [ELECTOR_CONDITION_PAUSED] = "resume" },
  };
  const char *word = words[pauses][self->conditions[node]];

  if (word == NULL)
    return FALSE;
  act (self, "%s %u", word, node);
  self->conditions[node] = g_str_equal (word, "crash")   ? ELECTOR_CONDITION_CRASHED
                           : g_str_equal (word, "pause") ? ELECTOR_CONDITION_PAUSED
                                                         : ELECTOR_CONDITION_UP;
  return TRUE;
}

/* Moves the nodes in a mask to a side of their own; with resets, all others share one. Returns FALSE if nothing
 * changes. */
static gboolean
separate (ElectorSituation *self, guint mask, gboolean resets)
{
  g_autoptr (GString) text = g_string_new (NULL);
  guint n = self->config.n_nodes;
  guint groups[MAX_NODES + 1] = { 0 };
  gboolean changes = FALSE;
  guint listed = 0;

  for (guint i = 1; i <= n; i++)
    groups[i] = (mask >> i & 1) != 0 ? self->faults->len + 1 : resets ? 0 : self->groups[i];
  for (guint i = 1; i <= n; i++)
    for (guint k = i; k <= n; k++)
      {
        changes |= (groups[i] == groups[k]) != (self->groups[i] == self->groups[k]);
        if (groups[i] != groups[k] || (listed >> k & 1) != 0)
          continue;
        g_string_append_printf (text, "%s%u", text->len == 0 ? "" : k == i ? "|" : ",", k);
        listed |= 1u << k;
      }
  if (!changes || strchr (text->str, '|') == NULL)
    return FALSE;
  memcpy (self->groups, groups, sizeof groups);
  act (self, "partition %s", text->str);
  return TRUE;
}

static gboolean
heal (ElectorSituation *self)
{
  gboolean changes = FALSE;

  for (guint i = 1; i <= self->config.n_nodes; i++)
    for (guint k = 1; k <= self->config.n_nodes; k++)
      changes |= self->groups[i] != self->groups[k] || self->is_cut[i][k];
  memset (self->groups, 0, sizeof self->groups);
  memset (self->is_cut, 0, sizeof self->is_cut);
  if (changes)
    act (self, "heal");
  return changes;
}

/* There are three actions for each node, and four more. Returns FALSE if the action would have no effect. */
static gboolean
do_action (ElectorSituation *self, guint action)
{
  guint n = self->config.n_nodes;
  guint node = action % n + 1;

  if (action < 2 * n)
    return act_on_node (self, node, action >= n);
  if (action < 3 * n)
    return separate (self, 1u << node, FALSE);
  if (action == 3 * n)
    return separate (self, 1u << n | 1u << 1, TRUE);
  if (action == 3 * n + 1)
    return separate (self, 1u << 2 | 1u << 4, TRUE);
  if (action == 3 * n + 2)
    return heal (self);
  act (self, "write");
  return TRUE;
}

/* The next click comes at once, while messages are in flight, about when a timeout ends, or after all has settled. */
static ElectorTime
draw_pause (const ElectorSituation *self, ElectorRng *rng)
{
  ElectorTime settle = elector_config_get_settle_time (&self->config);
  const ElectorRange pauses[] = { { 1, 1 }, { 1, 150 * ELECTOR_MSEC }, { 1, settle / 3 }, { settle, 2 * settle } };

  return elector_rng_range (rng, pauses[elector_rng_below (rng, G_N_ELEMENTS (pauses))]);
}

static void
descend (Sweep *sweep, const ElectorSituation *before, guint depth)
{
  for (guint action = 0; action < 3 * SWEEP_NODES + 4; action++)
    {
      ElectorSituation self = *before;
      guint length = self.faults->len;
      ElectorRng rng;

      if (!do_action (&self, action))
        continue;
      elector_rng_seed (&rng, self.seed, ++sweep->count);
      self.time += draw_pause (&self, &rng);
      if (sweep->count % sweep->stride == 0)
        sweep->visit (&self, sweep->user_data);
      if (depth > 1)
        descend (sweep, &self, depth - 1);
      g_array_set_size (self.faults, length);
    }
}

static ElectorSituation
begin (const ElectorProtocol *protocol, guint n_nodes, guint64 seed, GArray *faults)
{
  ElectorSituation self = { .seed = seed, .faults = faults, .is_plain = TRUE };

  elector_config_init (&self.config, protocol, n_nodes);
  self.config.vocabulary = elector_vocabulary_find ("default");
  for (guint i = 0; i <= MAX_NODES; i++)
    self.conditions[i] = ELECTOR_CONDITION_UP;
  return self;
}

void
elector_situations_sweep (const ElectorProtocol *protocol, guint stride, ElectorSituationFunc visit, gpointer user_data)
{
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  ElectorSituation self = begin (protocol, SWEEP_NODES, 1, faults);
  g_autoptr (ElectorScenario) scenario = elector_situation_make_scenario (&self, FALSE);
  Sweep sweep = { stride, 0, visit, user_data };
  ElectorWorld world;

  self.time = elector_config_get_settle_time (&self.config);
  descend (&sweep, &self, SWEEP_DEPTH);

  /* The first election is under way when its first message has been in flight for a moment. */
  elector_scenario_begin (scenario, &world, NULL, NULL);
  while (world.n_flights == 0)
    g_assert_true (elector_world_step (&world, ELECTOR_NEVER));
  self.time = world.time + 20 * ELECTOR_MSEC;
  elector_world_clear (&world);
  descend (&sweep, &self, SWEEP_DEPTH);
}

static void
disturb_links (ElectorSituation *self, ElectorRng *rng)
{
  static const guint losses[] = { 5, 30, 70, 100 };
  static const guint delays[] = { 200, 1500, 30000 };
  guint n = self->config.n_nodes;
  guint from = 1 + (guint) elector_rng_below (rng, n);
  guint to = 1 + (from + (guint) elector_rng_below (rng, n - 1)) % n;
  guint kind = (guint) elector_rng_below (rng, 7);
  guint loss = losses[elector_rng_below (rng, G_N_ELEMENTS (losses))];

  if (kind == 0 && self->loss != loss)
    act (self, "loss %u%%", self->loss = loss);
  else if (kind == 1 && self->delay == 0)
    {
      self->delay = delays[elector_rng_below (rng, G_N_ELEMENTS (delays))];
      act (self, "delay %ums..%ums", self->delay / 2, self->delay);
    }
  else if (!self->is_cut[from][to])
    {
      act (self, "cut %u%c%u", from, kind == 2 ? '>' : '-', to);
      self->is_cut[from][to] = TRUE;
      self->is_cut[to][from] |= kind != 2;
    }
}

/* What operators report: a node that is deaf or mute, a lossy or slow network or link, or timeouts that are too short.
 */
static void
add_complaint (ElectorSituation *self, ElectorRng *rng)
{
  guint n = self->config.n_nodes;
  guint node = 1 + (guint) elector_rng_below (rng, n);
  guint kind = (guint) elector_rng_below (rng, 7);

  g_assert (n > 1);
  for (guint other = 1; other <= n && kind < 2; other++)
    {
      guint from = kind == 0 ? other : node;
      guint to = kind == 0 ? node : other;

      if (other != node && !self->is_cut[from][to])
        act (self, "cut %u>%u", from, to);
      self->is_cut[from][to] = other != node;
    }
  if (kind == 2)
    act (self, "loss %u%%", self->loss = 10 + 10 * (guint) elector_rng_below (rng, 5));
  else if (kind == 3)
    act (self, "delay 40ms..%ums", self->delay = 300 + 100 * (guint) elector_rng_below (rng, 8));
  else if (kind == 4)
    act (self, "loss %u>%u %u%%", node, node % n + 1, self->link_loss = 80);
  else if (kind == 5)
    act (self, "delay %u-%u 40ms..%ums", node, node % n + 1, self->link_delay = 9000);
  for (guint i = 0; i < self->config.protocol->n_parameters && kind == 6; i++)
    if (elector_parameter_get_timeout (&self->config.protocol->parameters[i]) == ELECTOR_TIMEOUT_LEADER)
      {
        self->config.parameters[i].low /= 5;
        self->config.parameters[i].high /= 5;
        self->has_short_timeouts = TRUE;
      }
  self->time += draw_pause (self, rng);
}

void
elector_situations_draw (const ElectorProtocol *protocol, guint64 seed, ElectorSituationFunc visit, gpointer user_data)
{
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  ElectorSituation self;
  ElectorRng rng;
  ElectorRng later_rules;

  elector_rng_seed (&later_rules, seed, N_PINNED_RULES);
  elector_rng_seed (&rng, seed, 0);
  self = begin (protocol, 2 + (guint) elector_rng_below (&rng, MAX_NODES - 1), seed, faults);
  self.is_plain = seed % 3 == 0;
  for (guint i = 0; i < protocol->n_parameters; i++)
    if (protocol->parameters[i].is_count)
      self.config.parameters[i].low = self.config.parameters[i].high =
          (ElectorTime) (1 + elector_rng_below (&rng, 3)) * ELECTOR_PER_MILLION;
  for (guint i = 0; i < protocol->n_rules && !self.is_plain; i++)
    {
      guint odds = elector_rule_is_bug (&protocol->rules[i]) ? 12 : 3;

      self.config.rules |= (guint32) (elector_rng_below (i < N_PINNED_RULES ? &rng : &later_rules, odds) == 0) << i;
    }
  self.time = draw_pause (&self, &rng);
  for (guint64 i = elector_rng_below (&rng, MAX_ACTIONS) + 1; i > 0; i--)
    {
      if (!self.is_plain && elector_rng_below (&rng, 2) == 0)
        disturb_links (&self, &rng);
      else if (elector_rng_below (&rng, 6) == 0)
        separate (&self, (guint) elector_rng_next (&rng), TRUE);
      else
        do_action (&self, (guint) elector_rng_below (&rng, 3 * self.config.n_nodes + 4));
      self.time += draw_pause (&self, &rng);
    }
  if (!self.is_plain && (seed % 5 == 0 || seed % 5 == 4))
    add_complaint (&self, &rng);
  visit (&self, user_data);
}

/* --- One fault of each kind --- */

/* Adds a fault of its kind to a situation, whose world is given. Returns FALSE if there is no place for one. */
typedef gboolean (*Injector) (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world,
                              ElectorRng *rng);

/* Half of the time it is a leader, if there is one. */
static guint
draw_node (const ElectorWorld *world, ElectorRng *rng)
{
  gboolean wants_leader = elector_rng_below (rng, 2) == 0;

  for (guint node = 1; node <= world->config.n_nodes && wants_leader; node++)
    if (elector_status_leads (&world->nodes[node - 1].status))
      return node;
  return 1 + (guint) elector_rng_below (rng, world->config.n_nodes);
}

static gboolean
inject_outage (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  gboolean pauses = kind == ELECTOR_FAULT_PAUSE || kind == ELECTOR_FAULT_RESUME;
  guint node = draw_node (world, rng);

  if (self->conditions[node] != ELECTOR_CONDITION_UP)
    return FALSE;
  act_on_node (self, node, pauses);
  if (kind == ELECTOR_FAULT_CRASH || kind == ELECTOR_FAULT_PAUSE)
    return TRUE;
  self->time += draw_pause (self, rng);
  return act_on_node (self, node, pauses);
}

static gboolean
inject_at_node (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  guint node = draw_node (world, rng);

  if (self->conditions[node] != ELECTOR_CONDITION_UP
      || (kind == ELECTOR_FAULT_TRANSFER && !self->config.protocol->can_transfer))
    return FALSE;
  act (self, "%s %u", elector_fault_kind_get_word (kind), node);
  if (kind == ELECTOR_FAULT_SHUTDOWN)
    self->conditions[node] = ELECTOR_CONDITION_CRASHED;
  return TRUE;
}

static gboolean
inject_timer (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  const ElectorWords *timers = &self->config.protocol->timers;
  guint node = draw_node (world, rng);
  guint first = (guint) elector_rng_below (rng, timers->length);

  for (guint i = 0; i < timers->length; i++)
    if (world->nodes[node - 1].deadlines[(first + i) % timers->length] != ELECTOR_NEVER)
      {
        ElectorFault fault = { self->time, .kind = kind, .node = (ElectorNodeId) node,
                               .word = timers->ids[(first + i) % timers->length] };

        g_array_append_val (self->faults, fault);
        return TRUE;
      }
  return FALSE;
}

static gboolean
inject_cut (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  guint from = draw_node (world, rng);
  guint to = 1 + (from + (guint) elector_rng_below (rng, self->config.n_nodes - 1)) % self->config.n_nodes;

  act (self, "cut %u-%u", from, to);
  self->is_cut[from][to] = self->is_cut[to][from] = TRUE;
  if (kind == ELECTOR_FAULT_CUT)
    return TRUE;
  self->time += draw_pause (self, rng);
  act (self, "restore %u>%u", from, to);
  self->is_cut[from][to] = FALSE;
  return TRUE;
}

static gboolean
inject_partition (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  if (!separate (self, 1u << draw_node (world, rng), FALSE))
    return FALSE;
  if (kind == ELECTOR_FAULT_PARTITION)
    return TRUE;
  self->time += draw_pause (self, rng);
  return heal (self);
}

static gboolean
inject_quality (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  guint level = 1 + (guint) elector_rng_below (rng, 10);

  if (kind == ELECTOR_FAULT_LOSS)
    act (self, "loss %u%%", self->loss = 3 * level);
  else if (kind == ELECTOR_FAULT_PACKET_LOSS)
    act (self, "packet-loss %u%%", self->packet_loss = level < 9 ? 5 * level : 10 * level);
  else if (kind == ELECTOR_FAULT_DELAY)
    act (self, "delay %ums..%ums", 60 * level, self->delay = 100 * level);
  else
    act (self, "duplicate %u%%", self->duplicate = 5 * level);
  return TRUE;
}

/* Waits for the next message if none is in flight. */
static gboolean
inject_at_message (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  ElectorTime end = self->time + elector_config_get_settle_time (&self->config);
  const ElectorFlight *flight = NULL;
  ElectorWorld later;

  elector_world_copy (&later, world);
  while (flight == NULL && elector_world_step (&later, end))
    for (guint i = 0; i < later.n_flights; i++)
      if (later.flights[i].order != 0 && later.flights[i].doomed == 0 && later.flights[i].due > later.time + 1)
        flight = &later.flights[i];
  if (flight != NULL)
    {
      self->time = later.time + 1;
      act (self, "%s %u>%u %s%s", elector_fault_kind_get_word (kind), flight->message.from, flight->message.to,
           self->config.protocol->messages.ids[flight->message.type], kind == ELECTOR_FAULT_MESSAGE_DELAY ? " 3s" : "");
    }
  elector_world_clear (&later);
  return flight != NULL;
}

static gboolean
inject_writes (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  act (self, "writes %" G_GINT64_FORMAT "us", elector_config_get_leader_timeout (&self->config));
  return TRUE;
}

static gboolean
inject_reads (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  if (!self->config.protocol->has_reads)
    return FALSE;
  if (kind == ELECTOR_FAULT_READ)
    return inject_at_node (self, kind, world, rng);
  act (self, "reads %" G_GINT64_FORMAT "us", elector_config_get_leader_timeout (&self->config));
  return TRUE;
}

/* Fencing matters when an old leader comes back. */
static gboolean
inject_fencing (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  act (self, "fencing on");
  self->has_fencing = TRUE;
  return inject_outage (self, ELECTOR_FAULT_RESUME, world, rng);
}

static gboolean
inject_hold (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  act (self, "hold on");
  self->time += draw_pause (self, rng);
  act (self, "hold off");
  return TRUE;
}

static gboolean
inject_clock (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  static const guint rates[] = { 10, 25, 50, 80, 99, 101, 125, 200, 400, 1000 };
  guint rate = rates[elector_rng_below (rng, G_N_ELEMENTS (rates))];
  guint node = draw_node (world, rng);

  /* A slow clock does most harm at the leader, and a fast one elsewhere, so the other choice is drawn again. */
  for (guint i = 0; i < 2 && elector_status_leads (&world->nodes[node - 1].status) != (rate < 100); i++)
    node = draw_node (world, rng);
  self->clocks[node] = rate;
  act (self, "clock %u %u%%", node, self->clocks[node]);
  return TRUE;
}

/* From a sixteenth of a timeout to four timeouts, at one node or at all. */
static gboolean
inject_stalls (ElectorSituation *self, ElectorFaultKind kind, const ElectorWorld *world, ElectorRng *rng)
{
  guint timeout = (guint) (elector_config_get_leader_timeout (&self->config) / ELECTOR_MSEC);
  guint duration = (timeout << elector_rng_below (rng, 7)) / 16;
  guint interval = 10 * timeout << elector_rng_below (rng, 3);
  guint node = elector_rng_chance (rng, 500000) ? draw_node (world, rng) : 0;

  self->stalls = (ElectorStalls) { duration * ELECTOR_MSEC, interval * ELECTOR_MSEC };
  self->stalling = node != 0 ? 1u << node : G_MAXUINT;
  act (self, "stall %.0u %ums every %ums", node, duration, interval);
  return TRUE;
}

/* A kind needs an injector, or the reason why it has none. */
static const struct
{
  Injector inject;
  const char *exclusion;
} kinds[ELECTOR_N_FAULTS] = {
  [ELECTOR_FAULT_CRASH] = { inject_outage },
  [ELECTOR_FAULT_RECOVER] = { inject_outage },
  [ELECTOR_FAULT_PAUSE] = { inject_outage },
  [ELECTOR_FAULT_RESUME] = { inject_outage },
  [ELECTOR_FAULT_CAMPAIGN] = { inject_at_node },
  [ELECTOR_FAULT_TRANSFER] = { inject_at_node },
  [ELECTOR_FAULT_FIRE] = { inject_timer },
  [ELECTOR_FAULT_CUT] = { inject_cut },
  [ELECTOR_FAULT_RESTORE] = { inject_cut },
  [ELECTOR_FAULT_PARTITION] = { inject_partition },
  [ELECTOR_FAULT_HEAL] = { inject_partition },
  [ELECTOR_FAULT_LOSS] = { inject_quality },
  [ELECTOR_FAULT_DELAY] = { inject_quality },
  [ELECTOR_FAULT_DUPLICATE] = { inject_quality },
  [ELECTOR_FAULT_MESSAGE_DROP] = { inject_at_message },
  [ELECTOR_FAULT_MESSAGE_DELIVER] = { inject_at_message },
  [ELECTOR_FAULT_MESSAGE_DUPLICATE] = { inject_at_message },
  [ELECTOR_FAULT_MESSAGE_DELAY] = { inject_at_message },
  [ELECTOR_FAULT_WRITE] = { inject_at_node },
  [ELECTOR_FAULT_WRITES] = { inject_writes },
  [ELECTOR_FAULT_READ] = { inject_reads },
  [ELECTOR_FAULT_READS] = { inject_reads },
  [ELECTOR_FAULT_FENCING] = { inject_fencing },
  [ELECTOR_FAULT_HOLD] = { inject_hold },
  [ELECTOR_FAULT_SHUTDOWN] = { inject_at_node },
  [ELECTOR_FAULT_CLOCK] = { inject_clock },
  [ELECTOR_FAULT_STALL] = { inject_stalls },
  [ELECTOR_FAULT_PACKET_LOSS] = { inject_quality },
};

const char *
elector_situations_get_exclusion (ElectorFaultKind kind)
{
  return kinds[kind].exclusion;
}

/* Injects the fault, and returns whether it has an effect. */
static gboolean
inject (ElectorSituation *self, ElectorFaultKind kind, ElectorRng *rng)
{
  g_autoptr (ElectorScenario) scenario = elector_situation_make_scenario (self, TRUE);
  gboolean has_effect = FALSE;
  ElectorWorld world;

  elector_scenario_begin (scenario, &world, NULL, NULL);
  elector_world_run (&world, self->time);
  if (kinds[kind].inject != NULL && kinds[kind].inject (self, kind, &world, rng))
    for (guint i = world.next_fault; i < self->faults->len; i++)
      {
        const ElectorFault *fault = &g_array_index (self->faults, ElectorFault, i);

        elector_world_run (&world, fault->time);
        has_effect |= elector_world_apply (&world, fault) && fault->kind == kind;
      }
  elector_world_clear (&world);
  return has_effect;
}

/* The fault comes alone, after another action, or before a leader is cut off. */
void
elector_situations_inject (const ElectorProtocol *protocol, ElectorFaultKind kind, guint64 seed,
                           ElectorSituationFunc visit, gpointer user_data)
{
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  ElectorSituation self;
  ElectorRng rng;

  elector_rng_seed (&rng, seed, kind + 1);
  self = begin (protocol, 3 + (guint) elector_rng_below (&rng, 3), seed, faults);
  self.is_plain = FALSE;
  self.time = draw_pause (&self, &rng) + (seed % 4 != 1 ? elector_config_get_settle_time (&self.config) : 0);
  if (seed % 3 == 1 && do_action (&self, (guint) elector_rng_below (&rng, 3 * self.config.n_nodes)))
    self.time += draw_pause (&self, &rng);
  if (!inject (&self, kind, &rng))
    return;
  self.time += draw_pause (&self, &rng);
  if (seed % 3 == 2 && inject (&self, ELECTOR_FAULT_PARTITION, &rng))
    self.time += draw_pause (&self, &rng);
  visit (&self, user_data);
}

/* --- Scenarios and reports --- */

ElectorScenario *
elector_situation_make_scenario (const ElectorSituation *self, gboolean has_faults)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, self->config.protocol, self->config.n_nodes);
  parts.config = self->config;
  parts.seed = self->seed;
  if (has_faults)
    g_array_append_vals (parts.faults, self->faults->data, self->faults->len);
  return elector_scenario_new (&parts);
}

void
elector_situation_report (const ElectorSituation *self, const char *problem, const char *text)
{
  const ElectorProtocol *protocol = self->config.protocol;
  g_autoptr (GString) command = g_string_new (NULL);

  g_string_printf (command, "elector-cli run -a %s -n %u -s %" G_GUINT64_FORMAT " -u %" G_GINT64_FORMAT "us",
                   protocol->id, self->config.n_nodes, self->seed, self->time);
  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (&self->config, i))
      g_string_append_printf (command, " --rule=%s", protocol->rules[i].id);
  for (guint i = 0; i < protocol->n_parameters; i++)
    if (!elector_parameter_is_default (&protocol->parameters[i], &self->config.parameters[i]))
      {
        g_autofree char *value = elector_parameter_format (&protocol->parameters[i], &self->config.parameters[i]);

        g_string_append_printf (command, " --set=%s=%s", protocol->parameters[i].id, value);
      }
  for (guint i = 0; i < self->faults->len; i++)
    {
      const ElectorFault *fault = &g_array_index (self->faults, ElectorFault, i);
      g_autofree char *words = elector_fault_format (fault, &self->config);

      g_string_append_printf (command, " -f '%" G_GINT64_FORMAT "us %s'", fault->time, words);
    }
  g_test_message ("WRONG: %s | %s | %s", problem, text, command->str);
}

void
elector_situation_fail (const ElectorSituation *self, const char *problem, const char *text)
{
  elector_situation_report (self, problem, text);
  g_test_fail ();
}
