/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The description of a search: its standard values, its checks and its words. */

#include "explorer-model.h"

#include "base/error.h"
#include "core/given-text.h"
#include "core/given.h"
#include "core/node-ids.h"
#include "run/elector-run.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#define SPARE_PENDING 2 /* room for messages beyond those of one node to all the others */
#define STANDARD_CRASHES 1
#define STANDARD_WRITES 2
#define STANDARD_WRITES_FOR_LOGS 1
#define MIN_WRITES_TO_OVERWRITE 2
/* Each leader and each write takes a place in the log, and an ElectorModelNode has one bit for each place. */
#define MAX_TERM_WITH_WRITES (63 - ELECTOR_EXPLORER_MAX_FAULTS)
#define STANDARD_MEMORY (G_GUINT64_CONSTANT (2) << 30)

/* Limits in lockstep: the outcomes of what one node draws, and of what all nodes draw when they boot. */
#define MAX_DRAWS 24
#define MAX_STARTS 1000000

static guint32
get_bit (ElectorProperty property)
{
  return 1u << property;
}

/* Whether the algorithm has terms. */
gboolean
elector_search_has_terms (const ElectorSearch *self)
{
  return elector_protocol_knows (self->config.protocol, ELECTOR_PROPERTY_TERM_LEADER);
}

/* One more than the first. To see whether there is a way to a leader takes more. So does a message that outlives its
 * sender's term, until that node leads again and commits. */
static guint
get_standard_term (const ElectorSearch *self)
{
  if (!elector_search_has_terms (self))
    return 0;
  if ((self->properties & ELECTOR_LOG_PROPERTIES) != 0 && self->assumption != ELECTOR_ASSUMPTION_LOCKSTEP)
    return MAX (self->first_term, 1) + 2;
  return MAX (self->first_term, 1)
         + (self->assumption == ELECTOR_ASSUMPTION_LOCKSTEP && self->properties != get_bit (ELECTOR_PROPERTY_STABILITY)
              ? elector_search_get_terms_ahead (self) : 1);
}

/* Starts with an asynchronous network, one crash, and terms up to 2. The properties are those that the algorithm always
 * promises, or else a single leader. Copies config. */
void
elector_search_init (ElectorSearch *self, const ElectorConfig *config)
{
  *self = (ElectorSearch) { .config = *config,
                            .first_term = config->given != NULL ? config->given->term : 0,
                            .max_crashes = STANDARD_CRASHES,
                            .can_recover = TRUE,
                            .symmetry = TRUE,
                            .reductions = ELECTOR_REDUCTION_ALL,
                            .max_memory = STANDARD_MEMORY };
  elector_search_set_assumption (self, ELECTOR_ASSUMPTION_ASYNCHRONOUS);
  for (guint i = 0; i < ELECTOR_N_MODEL_PROPERTIES; i++)
    if (elector_config_get_promise (config, (ElectorProperty) i)->kind == ELECTOR_PROMISE_ALWAYS
        && i != ELECTOR_PROPERTY_WRITES && (ELECTOR_LOG_PROPERTIES >> i & 1) == 0)
      self->properties |= get_bit ((ElectorProperty) i);
  if (self->properties == 0)
    self->properties = get_bit (ELECTOR_PROPERTY_SINGLE_LEADER);
}

/* The same for a search that begins at the end of a run, which is borrowed. */
void
elector_search_init_from (ElectorSearch *self, ElectorScenario *start)
{
  g_autoptr (ElectorRun) run = elector_run_new (start);
  const ElectorWorld *world = elector_run_get_world (run);

  elector_search_init (self, elector_scenario_get_config (start));
  self->start = start;
  if (self->config.n_nodes > ELECTOR_EXPLORER_MAX_NODES) /* it is going to be refused */
    return;
  elector_run_advance (run, elector_scenario_get_until (start));
  for (guint i = 0; i < self->config.n_nodes; i++)
    self->first_term = MAX (self->first_term, world->nodes[i].status.term);
  for (guint from = 0; from < self->config.n_nodes; from++)
    for (guint to = 0; to < self->config.n_nodes; to++)
      if (!elector_network_is_open (&world->network, (ElectorNodeId) (from + 1), (ElectorNodeId) (to + 1)))
        self->first_cut |= elector_model_get_link (from, to);
  self->first_pending = world->n_flights - world->n_free_slots;
  self->first_healthy = elector_trace_get_end (elector_run_get_trace (run))->judge.stability.leader;
  self->first_logs_unknown = elector_trace_get_end (elector_run_get_trace (run))->safety.logs.is_unknown;
  self->fencing = world->client.fencing;
  elector_search_set_assumption (self, self->assumption);
  self->symmetry = self->first_cut == 0;
}

/* When the first step of a search may come, in the time of the run. */
ElectorTime
elector_search_get_begin (const ElectorSearch *self)
{
  return self->start != NULL ? elector_scenario_get_until (self->start) : 0;
}

/* Whether followers get a log piece by piece, which multiplies the states. */
gboolean
elector_search_repairs_logs (const ElectorSearch *self)
{
  const ElectorProtocol *protocol = self->config.protocol;
  int repair = elector_protocol_find_rule (protocol, "log-repair");
  guint32 rules = self->config.rules;

  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (&self->config, i))
      rules |= protocol->rules[i].implies;
  return repair >= 0 && (rules >> repair & 1) != 0;
}

/* The log properties need logs that differ in length. A write provides them, unless the start does, or the search
 * would not finish with it. */
static gboolean
needs_write_for_logs (const ElectorSearch *self)
{
  return (self->properties & ELECTOR_LOG_PROPERTIES) != 0 && self->config.protocol->has_log && self->first_term == 0
         && !elector_search_repairs_logs (self) && !self->config.protocol->answers_writes;
}

/* Sets the properties that must hold: bit i for property i. Adds a client if they are about its writes, and a cut link
 * if the leader must stay. */
void
elector_search_set_properties (ElectorSearch *self, guint32 properties)
{
  gboolean is_standard = self->max_term == get_standard_term (self);

  if ((self->properties & ~properties & get_bit (ELECTOR_PROPERTY_STABILITY)) != 0)
    self->max_cuts = 0;
  self->properties = properties;
  if (is_standard)
    self->max_term = get_standard_term (self);
  if ((properties & get_bit (ELECTOR_PROPERTY_WRITES)) != 0 && self->max_writes == 0)
    self->max_writes = STANDARD_WRITES;
  if (needs_write_for_logs (self) && self->max_writes == 0)
    self->max_writes = STANDARD_WRITES_FOR_LOGS;
  if ((properties & get_bit (ELECTOR_PROPERTY_STABILITY)) != 0 && self->max_cuts == 0 && !self->partition)
    self->max_cuts = 1;
}

/* Sets the assumption, and the standard numbers of messages and terms that go with it. */
void
elector_search_set_assumption (ElectorSearch *self, ElectorAssumption assumption)
{
  self->assumption = assumption;
  if (assumption != ELECTOR_ASSUMPTION_LOCKSTEP)
    self->max_cuts = 0;
  else if ((self->properties & get_bit (ELECTOR_PROPERTY_STABILITY)) != 0 && elector_search_has_terms (self))
    self->max_cuts = MAX (self->max_cuts, 1);
  self->eventually &= assumption == ELECTOR_ASSUMPTION_LOCKSTEP;
  self->merges_ticks = (self->merges_ticks || elector_protocol_is_stateful (self->config.protocol))
                       && assumption != ELECTOR_ASSUMPTION_LOCKSTEP;
  self->max_pending = ELECTOR_EXPLORER_MAX_PENDING;
  if (assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS)
    self->max_pending = MIN (self->config.n_nodes - 1 + SPARE_PENDING + self->first_pending, self->max_pending);
  self->max_term = get_standard_term (self);
}

/* Sets the number of nodes. Adapts the number of terms if it was the standard one. An asynchronous network gets room
 * for one more message with each node. */
void
elector_search_set_nodes (ElectorSearch *self, guint n_nodes)
{
  gboolean is_standard = self->max_term == get_standard_term (self);
  int pending = (int) (self->max_pending + n_nodes) - (int) self->config.n_nodes;
  ElectorConfig config;

  if (self->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS)
    self->max_pending = (guint) CLAMP (pending, 1, ELECTOR_EXPLORER_MAX_PENDING);
  elector_config_init (&config, self->config.protocol, self->config.n_nodes);
  config.ids = self->config.ids;
  config.given = self->config.given;
  elector_config_resize (&config, n_nodes);
  config.rules = self->config.rules;
  config.vocabulary = self->config.vocabulary;
  if (self->start == NULL)
    self->first_term = config.given != NULL ? config.given->term : 0;
  self->config = config;
  if (is_standard)
    self->max_term = get_standard_term (self);
}

/* Applies the bound on timeouts that the algorithm declares. Call it when all else is set, because the bound is for the
 * default search, also with more nodes or crashes. A smaller search may finish without it, and another question may
 * have a counterexample beyond it. */
void
elector_search_bound_timeouts (ElectorSearch *self)
{
  gboolean is_default_question = (self->properties & ~get_bit (ELECTOR_PROPERTY_TERM_VOTE))
                                 == get_bit (ELECTOR_PROPERTY_TERM_LEADER);
  gboolean is_default_model = !elector_search_counts_messages (self) && !self->merges_ticks;
  gboolean is_default_start = self->start == NULL && self->config.given == NULL;
  gboolean is_as_large = self->config.n_nodes >= ELECTOR_EXPLORER_DEFAULT_NODES
                         && self->max_term == get_standard_term (self)
                         && self->max_crashes >= STANDARD_CRASHES && self->can_recover;

  if (is_default_question && is_default_model && is_default_start && is_as_large && self->max_timeouts == 0)
    self->max_timeouts = self->config.protocol->max_timeouts;
}

/* Returns the last term that a node may enter. */
guint
elector_search_get_last_term (const ElectorSearch *self)
{
  return self->max_term > 0 ? self->max_term : ELECTOR_EXPLORER_MAX_TERM;
}

/* Returns how many more terms a live majority may need to get a leader. */
guint
elector_search_get_terms_ahead (const ElectorSearch *self)
{
  return self->config.n_nodes + 1;
}

/* Where the search looks ahead: the last term from which there must be a way. The later ones serve these ways. */
guint
elector_search_get_judged_term (const ElectorSearch *self)
{
  return elector_search_get_last_term (self) - elector_search_get_terms_ahead (self);
}

/* Whether agreement may break if it can return. */
gboolean
elector_search_awaits_agreement (const ElectorSearch *self)
{
  return self->eventually && (self->properties & get_bit (ELECTOR_PROPERTY_AGREEMENT)) != 0;
}

/* Whether the search looks for states from which no way leads to a leader, or to agreement. */
gboolean
elector_search_looks_ahead (const ElectorSearch *self)
{
  return self->assumption == ELECTOR_ASSUMPTION_LOCKSTEP
         && ((self->properties & get_bit (ELECTOR_PROPERTY_AVAILABILITY)) != 0
             || elector_search_awaits_agreement (self));
}

static gboolean
is_within (const char *what, guint64 value, guint64 low, guint64 high, GError **error)
{
  if (low <= value && value <= high)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _("%s: the model checker accepts %" PRIu64 " to %" PRIu64), what, low,
                         high);
}

/* Without a log, a write can only lose its place to another write, which may be one of the run that the search begins
 * with. */
static gboolean
check_writes (const ElectorSearch *self, GError **error)
{
  gboolean needs_two = self->start == NULL
                       && !elector_protocol_knows (self->config.protocol, ELECTOR_PROPERTY_LEADER_COMPLETENESS);
  guint minimum = (self->properties & get_bit (ELECTOR_PROPERTY_WRITES)) != 0
                    ? MIN_WRITES_TO_OVERWRITE - !needs_two : 0;

  return is_within (_("writes"), self->max_writes, minimum, ELECTOR_EXPLORER_MAX_FAULTS, error)
         && (self->max_writes == 0 || !elector_search_has_terms (self)
             || is_within (_("the highest term of a search with writes"), self->max_term, 1, MAX_TERM_WITH_WRITES, error));
}

static gboolean
check_ahead (const ElectorSearch *self, GError **error)
{
  /* Without a length of time there is always a way back: messages may take as long as needed. */
  if (self->eventually && self->assumption != ELECTOR_ASSUMPTION_LOCKSTEP)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("only a lockstep search can tell whether agreement is restored"));
  if ((self->properties & get_bit (ELECTOR_PROPERTY_STABILITY)) != 0 && self->config.protocol->script == NULL
      && self->config.protocol->server != NULL)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the model checker does not model time, so use “fuzz” for the stability of a lease"));
  if (((self->properties & get_bit (ELECTOR_PROPERTY_STABILITY)) != 0 || self->max_cuts > 0)
      && self->assumption != ELECTOR_ASSUMPTION_LOCKSTEP)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("only a lockstep search can cut links or check that a leader is stable"));
  return !elector_search_looks_ahead (self) || !elector_search_has_terms (self)
         || is_within (_("the highest term of a liveness search"), elector_search_get_last_term (self),
                       elector_search_get_terms_ahead (self), ELECTOR_EXPLORER_MAX_TERM, error);
}

static gboolean
check_ticks (const ElectorSearch *self, GError **error)
{
  gboolean is_stateful = elector_protocol_is_stateful (self->config.protocol);

  if (self->merges_ticks && self->assumption == ELECTOR_ASSUMPTION_LOCKSTEP)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("a lockstep search cannot merge ticks: each takes time"));
  if (is_stateful && self->assumption == ELECTOR_ASSUMPTION_LOCKSTEP)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("a program that keeps its state cannot be searched in lockstep, because its random "
                             "timeouts cannot be enumerated"));
  if (elector_protocol_reads_clock (self->config.protocol))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the program reads the clock, and the model checker has none; use timers only, or search "
                             "with “elector-cli fuzz”"));
  if (elector_protocol_takes_seed (self->config.protocol) && self->assumption == ELECTOR_ASSUMPTION_LOCKSTEP)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("a lockstep search cannot enumerate the program’s random numbers; for a random timeout, "
                             "pass a range to “self.after”"));
  if (is_stateful && !self->merges_ticks && elector_script_get_traits (self->config.protocol->script).omits_clock)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the program’s fingerprint leaves out a clock, so ticks must be merged"));
  return TRUE;
}

static gboolean
check_links (const ElectorSearch *self, GError **error)
{
  if (self->partition && self->max_cuts > 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _("a search can cut links or partition the network, not both"));
  if (self->first_cut != 0 && (self->partition || (self->heal && self->max_cuts > 0)))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("a search can partition or heal the network only if the run ends with the network "
                             "intact"));
  return TRUE;
}

/* What a run was made with cannot be changed in it. */
static gboolean
check_start (const ElectorSearch *self, GError **error)
{
  const ElectorConfig *config = self->start != NULL ? elector_scenario_get_config (self->start) : &self->config;

  if (self->start != NULL && elector_scenario_get_network (self->start)->order == ELECTOR_LINKS_ORDERED)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the model checker lets messages overtake each other, so it cannot continue a run with "
                             "ordered links; set “ordered-links=false”"));
  if (self->start != NULL && elector_scenario_has_loss (self->start, ELECTOR_FAULT_PACKET_LOSS))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the model checker lets messages overtake each other, so it cannot continue a run with "
                             "packet loss, whose links keep their order"));
  if ((self->start != NULL || self->first_term > 0) && elector_search_has_terms (self)
      && !is_within (_("terms"), elector_search_get_last_term (self),
                     self->first_term + (elector_search_looks_ahead (self) ? elector_search_get_terms_ahead (self) : 1),
                     ELECTOR_EXPLORER_MAX_TERM, error))
    return FALSE;
  return (config->protocol == self->config.protocol && config->n_nodes == self->config.n_nodes
          && config->rules == self->config.rules)
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _("the nodes and options of a run cannot be changed"));
}

/* --- Durations in lockstep --- */

/* Copies the configuration. In lockstep its durations become whole units, rounded down, and at least one. */
void
elector_search_get_node_config (const ElectorSearch *self, ElectorConfig *config)
{
  ElectorTime unit = elector_config_get_delay_bound (&self->config);

  *config = self->config;
  config->omits_reads = config->protocol->has_reads;
  for (guint i = 0; i < config->protocol->n_rules; i++)
    if (config->protocol->rules[i].is_for_shutdown)
      config->rules &= ~(1u << i);
  if (elector_protocol_takes_seed (config->protocol))
    config->rules |= 1u << ELECTOR_SCRIPT_RULE_SAME_SEED;
  if (elector_protocol_is_stateful (config->protocol))
    config->rules |= 1u << ELECTOR_SCRIPT_RULE_MODEL;
  if (self->assumption != ELECTOR_ASSUMPTION_LOCKSTEP || unit <= 0)
    return;
  if (config->protocol->script != NULL)
    config->time_unit = unit;
  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      if (config->protocol->parameters[i].is_number)
        continue;
      config->parameters[i].low = MAX (config->parameters[i].low / unit, 1);
      config->parameters[i].high = MAX (config->parameters[i].high / unit, 1);
    }
}

/* Returns how many numbers tell all outcomes of a node's draws apart: the least common multiple of the ranges' sizes.
 * config comes from elector_search_get_node_config(). */
guint
elector_search_count_draws (const ElectorConfig *config)
{
  guint n = 1;

  if (config->protocol->script != NULL)
    return elector_script_count_draws (config);
  for (guint i = 0; i < config->protocol->n_parameters; i++)
    {
      gint64 n_outcomes = config->parameters[i].high - config->parameters[i].low + 1;
      guint step = n;

      while (n % n_outcomes != 0 && n <= MAX_DRAWS)
        n += step;
    }
  return n;
}

/* Whether the algorithm's durations are short enough to be searched in lockstep. */
static gboolean
check_durations (const ElectorSearch *self, GError **error)
{
  const ElectorProtocol *protocol = self->config.protocol;
  ElectorConfig config;
  ElectorTime longest = 0;
  double n_starts = 1;

  if (self->assumption != ELECTOR_ASSUMPTION_LOCKSTEP)
    return TRUE;
  elector_search_get_node_config (self, &config);
  for (guint i = 0; i < protocol->n_parameters; i++)
    if (!protocol->parameters[i].is_number)
      longest = MAX (longest, config.parameters[i].high);
  for (guint i = 0; i < config.n_nodes; i++)
    n_starts *= elector_search_count_draws (&config);
  if (elector_config_get_delay_bound (&self->config) > 0 && elector_config_get_delay_bound (&config) > 0
      && longest <= ELECTOR_EXPLORER_MAX_DURATION && elector_search_count_draws (&config) <= MAX_DRAWS
      && n_starts <= MAX_STARTS)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _("with these durations, %s cannot be searched in lockstep"),
                         _(protocol->name));
}

/* Whether the explorer can search this. Errors: ELECTOR_ERROR. */
gboolean
elector_search_check (const ElectorSearch *self, GError **error)
{
  if (self->config.protocol->reads_clock)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("“%s” keeps its deadlines by a clock, and the model checker has none; search for failures "
                             "with “elector-cli fuzz” instead"), self->config.protocol->id);
  if ((self->properties & get_bit (ELECTOR_PROPERTY_LINEARIZABLE)) != 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the model checker sends no reads, so it cannot check “linearizable”; search for "
                             "failures with “elector-cli fuzz” instead"));
  if (self->config.protocol->is_leaderless)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("%s elects no leader, and the model checker sends no reads; search for failures with "
                             "“elector-cli fuzz” instead"), self->config.protocol->name);
  if (self->config.protocol->answers_writes && self->max_writes > 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _("the model checker sends no writes to a program that answers them itself; search for "
                             "failures with “elector-cli fuzz” instead"));
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((self->properties & get_bit ((ElectorProperty) i)) != 0
        && !elector_protocol_knows (self->config.protocol, (ElectorProperty) i))
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             (ELECTOR_LOG_PROPERTIES >> i & 1) != 0 ? _("%s has no log, so “%s” does not apply to it")
                                                                    : _("%s has no terms, so “%s” does not apply to it"),
                             _(self->config.protocol->name), elector_property_to_id ((ElectorProperty) i));
  if (self->max_writes > 0 && !elector_protocol_check_log_name (self->config.protocol, error))
    return FALSE;
  return elector_protocol_check_declarations (self->config.protocol, error)
         && is_within (_("nodes"), self->config.n_nodes, 1, ELECTOR_EXPLORER_MAX_NODES, error)
         && is_within (_("terms"), self->max_term, 0, ELECTOR_EXPLORER_MAX_TERM, error)
         && check_start (self, error)
         && check_writes (self, error)
         && check_ticks (self, error)
         && check_durations (self, error)
         && check_ahead (self, error)
         && check_links (self, error)
         && is_within (_("timeouts"), self->max_timeouts, 0, ELECTOR_EXPLORER_MAX_TIMEOUTS, error)
         && is_within (_("messages in flight"), self->max_pending, 1, ELECTOR_EXPLORER_MAX_PENDING, error)
         && is_within (_("crashes"), self->max_crashes, 0, ELECTOR_EXPLORER_MAX_FAULTS, error)
         && is_within (_("cut links"), self->max_cuts, 0, ELECTOR_EXPLORER_MAX_FAULTS, error)
         && is_within (_("losses"), self->max_losses, 0, ELECTOR_EXPLORER_MAX_FAULTS, error)
         && is_within (_("duplicates"), self->max_duplicates, 0, ELECTOR_EXPLORER_MAX_FAULTS, error)
         && is_within (_("bytes of memory"), self->max_memory, ELECTOR_EXPLORER_MIN_MEMORY, G_MAXINT64, error);
}

static ElectorTolerance
find_needed_tolerance (const ElectorSearch *self)
{
  if (self->max_losses > 0 || self->max_duplicates > 0)
    return ELECTOR_TOLERANCE_PARTITIONS;
  return self->max_crashes > 0 ? ELECTOR_TOLERANCE_CRASHES : ELECTOR_TOLERANCE_NOTHING;
}

/* Whether the algorithm promises the property under the assumption of the search. Some promises need messages and
 * timers that keep their times, and no cut link. Only lockstep can tell these: a leader comes, agreement returns. */
gboolean
elector_search_promises (const ElectorSearch *self, ElectorProperty property)
{
  ElectorPromiseKind kind = elector_config_get_promise (&self->config, property)->kind;
  gboolean is_ahead = property == ELECTOR_PROPERTY_AGREEMENT ? elector_search_awaits_agreement (self)
                                                             : property == ELECTOR_PROPERTY_AVAILABILITY;

  return kind == ELECTOR_PROMISE_ALWAYS
         || (elector_search_looks_ahead (self) && is_ahead && !elector_search_changes_links (self)
             && self->first_cut == 0
             && elector_tolerance_covers (self->config.protocol->tolerance, find_needed_tolerance (self))
             && (kind == ELECTOR_PROMISE_ASSUMING || kind == ELECTOR_PROMISE_MAJORITY));
}

/* Whether cut links or a partition are steps of the search. */
gboolean
elector_search_changes_links (const ElectorSearch *self)
{
  return self->max_cuts > 0 || self->partition;
}

/* Whether it matters what becomes of the writes. The log properties only need them to make logs grow. */
gboolean
elector_search_follows_writes (const ElectorSearch *self)
{
  return self->max_writes > 0
         && ((self->properties & get_bit (ELECTOR_PROPERTY_WRITES)) != 0
             || (self->properties & ELECTOR_LOG_PROPERTIES) == 0);
}

/* Returns the properties of a search that its states could have violated. */
guint32
elector_search_find_exercised (const ElectorSearch *self, const ElectorSearchFinding *finding)
{
  return finding->elected ? self->properties & ~(finding->committed ? 0 : ELECTOR_LOG_PROPERTIES) : 0;
}

/* Whether a search that has found nothing never met what its properties are about. */
gboolean
elector_search_is_vacuous (const ElectorSearch *self, const ElectorSearchFinding *finding)
{
  return !finding->elected || elector_search_find_exercised (self, finding) != self->properties;
}

/* Whether the search depends on how many messages are under way; only then may a node have states without end.
 * Otherwise what was sent may arrive at any time, never, or again, and the bounds on messages, losses and duplicates
 * mean nothing. */
gboolean
elector_search_counts_messages (const ElectorSearch *self)
{
  guint32 any_time = ELECTOR_SAFETY_PROPERTIES | get_bit (ELECTOR_PROPERTY_AVAILABILITY);
  gboolean needs_client = elector_search_follows_writes (self)
                          && (!self->unbounded || !self->config.protocol->has_log || self->fencing
                              || self->start != NULL);

  return self->assumption != ELECTOR_ASSUMPTION_ASYNCHRONOUS || (self->properties & ~any_time) != 0 || self->at_rest
         || self->exact || self->bounded || needs_client || self->config.protocol->is_endless
         || self->partition || (elector_search_has_terms (self) && self->max_term == 0);
}

/* Lets a search that does not count messages do without machines. The explorer does so if they get too large. */
void
elector_search_fall_back (ElectorSearch *self)
{
  self->falls_back = TRUE;
  self->max_pending = ELECTOR_EXPLORER_MAX_PENDING;
}

/* Whether a state has a list of its messages, with room for max_pending. */
gboolean
elector_search_lists_messages (const ElectorSearch *self)
{
  return elector_search_counts_messages (self) || self->falls_back;
}

/* Whether states that differ only in the names of nodes are treated as one. */
gboolean
elector_search_has_symmetry (const ElectorSearch *self)
{
  for (guint i = 0; i < self->config.protocol->n_rules; i++)
    if (self->config.protocol->rules[i].ranks && elector_config_has_rule (&self->config, i))
      return FALSE;
  return self->symmetry && !self->exact && self->config.protocol->rename != NULL
         && (self->config.n_nodes <= ELECTOR_EXPLORER_MAX_SYMMETRIC_NODES || !elector_search_lists_messages (self));
}

/* --- Words --- */

const ElectorAssumptionWords elector_assumptions[ELECTOR_N_ASSUMPTIONS] = {
  [ELECTOR_ASSUMPTION_ASYNCHRONOUS] = { "async", N_("asynchronous"),
    N_("Messages may be delayed arbitrarily or lost, so any timer may fire at any time.") },
  [ELECTOR_ASSUMPTION_SYNCHRONOUS] = { "sync", N_("synchronous"),
    N_("Every message and its reply arrive before any timer fires. Timers fire in any order.") },
  [ELECTOR_ASSUMPTION_LOCKSTEP] = { "lockstep", N_("in lockstep"),
    N_("Every message takes one unit of time, the longest delay that the algorithm tolerates. Timers have their "
       "configured durations.") },
};

/* Adds an item to a list with commas. */
G_GNUC_PRINTF (2, 3) static void
add (GString *words, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_string_append_vprintf (g_string_append (words, words->len > 0 ? ", " : ""), format, arguments);
  va_end (arguments);
}

static void
add_given (GString *words, const ElectorConfig *config)
{
  g_autofree char *logs = elector_config_format_given (config, ELECTOR_GIVEN_LOGS);
  g_autofree char *zxids = elector_config_format_given (config, ELECTOR_GIVEN_ZXIDS);
  g_autofree char *down = elector_config_format_given (config, ELECTOR_GIVEN_DOWN);

  if (logs != NULL)
    add (words, _("starting with the logs “%s”"), logs);
  if (zxids != NULL)
    add (words, _("starting with the zxids “%s”"), zxids);
  if (down != NULL)
    add (words, _("down at the start: “%s”"), down);
}

/* Returns "3 nodes, asynchronous, terms up to 2, at most 6 messages in flight, 1 crash", translated. */
char *
elector_search_format_bounds (const ElectorSearch *self)
{
  GString *words = g_string_new (NULL);
  g_autofree char *begin = elector_config_format_seconds (&self->config, elector_search_get_begin (self));
  gboolean counts = elector_search_counts_messages (self);
  gboolean is_async = self->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS;
  guint n_closed = (guint) __builtin_popcountll (self->first_cut);

  if (self->start != NULL)
    add (words, _("starting at %s of a run"), begin);
  add (words, g_dngettext (GETTEXT_PACKAGE, "%u node", "%u nodes", self->config.n_nodes), self->config.n_nodes);
  if (self->start == NULL)
    add_given (words, &self->config);
  add (words, "%s", _(elector_assumptions[self->assumption].text));
  for (guint i = 0; i < self->config.protocol->n_rules; i++)
    if (elector_config_has_rule (&self->config, i) && !self->config.protocol->rules[i].is_for_reads)
      add (words, _("option %s"), self->config.protocol->rules[i].id);
  if (self->max_term > 0 || elector_search_has_terms (self))
    add (words, _("terms up to %u"), elector_search_get_last_term (self));
  if (self->max_timeouts > 0)
    add (words, g_dngettext (GETTEXT_PACKAGE, "at most %u timeout", "at most %u timeouts",
                             self->max_timeouts), self->max_timeouts);
  if (self->merges_ticks)
    add (words, "%s", _("silent ticks merged"));
  if (elector_search_lists_messages (self))
    add (words, g_dngettext (GETTEXT_PACKAGE, "at most %u message in flight", "at most %u messages in flight",
                             self->max_pending), self->max_pending);
  add (words, g_dngettext (GETTEXT_PACKAGE, "%u crash", "%u crashes", self->max_crashes), self->max_crashes);
  if (self->max_cuts > 0)
    add (words, g_dngettext (GETTEXT_PACKAGE, "%u cut link", "%u cut links", self->max_cuts), self->max_cuts);
  if (self->partition)
    add (words, "%s", _("1 partition"));
  if (self->heal && elector_search_changes_links (self))
    add (words, "%s", _("which may heal"));
  if (!counts)
    add (words, "%s", _("any loss or partition"));
  else if (!elector_search_changes_links (self) && n_closed == 0)
    add (words, "%s", _("no partition"));
  if (n_closed > 0)
    add (words, g_dngettext (GETTEXT_PACKAGE, "%u link that stays cut", "%u links that stay cut", n_closed), n_closed);
  if ((self->max_crashes > 0 || self->start != NULL) && !self->can_recover)
    add (words, "%s", _("no recovery"));
  if (counts && (self->max_losses > 0 || is_async))
    add (words, g_dngettext (GETTEXT_PACKAGE, "%u loss", "%u losses", self->max_losses), self->max_losses);
  if (counts && (self->max_duplicates > 0 || is_async))
    add (words, g_dngettext (GETTEXT_PACKAGE, "%u duplicate", "%u duplicates",
                             self->max_duplicates), self->max_duplicates);
  if (self->max_writes > 0)
    add (words, g_dngettext (GETTEXT_PACKAGE, "%u write", "%u writes", self->max_writes), self->max_writes);
  if (self->fencing)
    add (words, "%s", _("fencing"));
  if (elector_search_awaits_agreement (self))
    add (words, "%s", _("agreement may be lost if it can be restored"));
  if (self->at_rest)
    add (words, "%s", _("checked only when no message is in flight"));
  return g_string_free (words, FALSE);
}
