/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/plan.h"

#include "core/stores.h"
#include "core/node-ids.h"
#include "script/script.h"
#include "search/guarantees.h"

#define BIT ELECTOR_PROPERTY_BIT

/* A program computes a step some hundred times more slowly than an algorithm in C. */
#define DEFAULT_RUNS 64000
#define DEFAULT_RUNS_OF_PROGRAM 4000

/* A timed run costs about as much as ten walks. One run in so many is timed. */
#define RUNS_PER_TIMED_RUN 24
#define SHORT_PERCENT 50
#define WALK_PERCENT 40

/* A program repeats few steps of a calm cluster if it counts anything, so nearly all of its timed runs are short. */
#define RUNS_OF_PROGRAM_PER_TIMED_RUN 5
#define SHORT_PERCENT_OF_PROGRAM 97

/* The runs with reads come in addition: one for so many other runs. If nothing else is checked, they take the place of
 * the others, and are so many times more. */
#define RUNS_PER_READ_RUN 32
#define RUNS_OF_PROGRAM_PER_READ_RUN 12
#define READ_RUNS_ALONE 4

/* Beyond a few hundred thousand states, walks find more for the same work. */
#define QUERY_MEMORY ((guint64) 16 << 20)

#define N_VARIANTS 6
#define SCHEDULE_EFFORT 5000

const char *const elector_schedule_ids[] = { "none", "single", "double", "random", NULL, "leader", "steady", "split" };

static void
choose_criteria (ElectorPlan *self, guint32 properties)
{
  ElectorConfig sound = elector_config_without_bugs (&self->config);

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    {
      ElectorPromiseKind kind = elector_config_get_promise (&sound, (ElectorProperty) i)->kind;
      gboolean is_guaranteed = kind != ELECTOR_PROMISE_NONE && kind != ELECTOR_PROMISE_NEVER
                               && elector_config_find_sacrifice (&sound, (ElectorProperty) i) == NULL;

      if (i == ELECTOR_PROPERTY_LINEARIZABLE && !elector_config_takes_reads (&self->config))
        continue;
      if (properties != 0 ? (properties >> i & 1) == 0 : !is_guaranteed)
        continue;
      if ((ELECTOR_SAFETY_PROPERTIES >> i & 1) != 0 && (properties != 0 || kind == ELECTOR_PROMISE_ALWAYS))
        self->invariants |= 1U << i;
      else
        self->monitored |= 1U << i;
    }
  if ((self->monitored & BIT (AVAILABILITY)) != 0)
    self->monitored |= elector_config_list_deadlines (&sound);
  self->demanded = properties;
  if (properties == 0)
    self->tolerance = self->config.protocol->tolerance;
  else
    self->monitored &= ~ELECTOR_LEADER_CHECKS;
  self->schedules |= elector_leader_checks_list_schedules (self->monitored);

  /* An algorithm that is safe in the asynchronous model must also recover from any state that it reaches there. */
  if (elector_config_get_promise (&sound, ELECTOR_PROPERTY_TERM_LEADER)->kind == ELECTOR_PROMISE_ALWAYS)
    self->walk_percent = WALK_PERCENT;
}

static void
add_query (ElectorPlan *self, guint32 properties, guint n_crashes, guint n_terms)
{
  ElectorSearch search;

  elector_search_init (&search, &self->config);

  /* The model checker lets messages overtake each other. */
  if ((properties & self->invariants) != 0 && !elector_protocol_reads_clock (self->config.protocol)
      && self->network.order != ELECTOR_LINKS_ORDERED)
    self->queries[self->n_queries++] = (ElectorQuery) {
      .properties = properties & self->invariants,
      .max_crashes = n_crashes,
      .max_term = elector_search_has_terms (&search) ? search.first_term + n_terms : 0,
      .max_memory = QUERY_MEMORY,
    };
}

static void
plan_read_runs (ElectorPlan *self, guint64 n_runs)
{
  guint period = self->config.protocol->script != NULL ? RUNS_OF_PROGRAM_PER_READ_RUN : RUNS_PER_READ_RUN;

  if (!elector_config_takes_reads (&self->config) || (self->invariants & BIT (LINEARIZABLE)) == 0)
    return;
  if ((self->invariants | self->monitored) == BIT (LINEARIZABLE))
    {
      n_runs *= READ_RUNS_ALONE;
      self->n_timed_runs = 0;
    }
  self->n_read_runs = (n_runs + period - 1) / period;
}

void
elector_plan_init (ElectorPlan *self, const ElectorConfig *config, const ElectorNetworkConfig *network, guint min_nodes,
                   guint max_nodes, guint32 properties, guint64 n_runs)
{
  gboolean is_program = config->protocol->script != NULL;
  guint period = is_program ? RUNS_OF_PROGRAM_PER_TIMED_RUN : RUNS_PER_TIMED_RUN;
  guint32 of_elections = BIT (SINGLE_LEADER) | BIT (TERM_LEADER) | BIT (TERM_VOTE);

  *self = (ElectorPlan) {
    .config = *config,
    .min_nodes = min_nodes,
    .max_nodes = max_nodes,
    .varies_ids = !elector_config_has_ids (config) && config->given == NULL,
    .network = *network,
    .seed = ELECTOR_STANDARD_SEED,
    .monitor = &elector_guarantee_monitor,
    .schedules = 1U << ELECTOR_SCHEDULE_NONE | 1U << ELECTOR_SCHEDULE_SINGLE | 1U << ELECTOR_SCHEDULE_DOUBLE
                 | 1U << ELECTOR_SCHEDULE_RANDOM,
    .n_variants = elector_protocol_is_stateful (config->protocol) ? 1 : N_VARIANTS,
    .effort = SCHEDULE_EFFORT,
    .fault_classes = ELECTOR_ALL_FAULT_CLASSES,
    .short_percent = is_program ? SHORT_PERCENT_OF_PROGRAM : SHORT_PERCENT,
    .max_query_nodes = MIN (min_nodes, ELECTOR_EXPLORER_MAX_NODES),
    .is_interleaved = is_program,
  };
  choose_criteria (self, properties);

  /* Most runs have the fewest nodes, and servers are put to the test only by two candidates. */
  if (!elector_protocol_elects (config->protocol))
    self->min_nodes = CLAMP (elector_config_list_servers (config).n + 2, min_nodes, max_nodes);
  if (n_runs == 0)
    n_runs = is_program ? DEFAULT_RUNS_OF_PROGRAM : DEFAULT_RUNS;
  self->n_timed_runs = (n_runs + period - 1) / period;
  if (elector_plan_list_unconditional (self) != 0)
    self->n_walks = n_runs - self->n_timed_runs;
  plan_read_runs (self, n_runs);
  add_query (self, of_elections, 1, 1);
  add_query (self, of_elections | ELECTOR_LOG_PROPERTIES, 0, 2);
}

void
elector_plan_keep_to_given_run (ElectorPlan *self)
{
  self->min_nodes = MIN (self->min_nodes, ELECTOR_SMALL_CLUSTER);
  self->varies_ids = TRUE;
  self->schedules = 0;
  self->n_timed_runs = self->n_walks = self->n_read_runs = self->n_queries = 0;
  self->stops_at_first = TRUE;
}

void
elector_plan_limit_faults (ElectorPlan *self, ElectorTolerance tolerance)
{
  if (elector_tolerance_covers (tolerance, ELECTOR_TOLERANCE_PARTITIONS))
    return;
  self->fault_classes &= ELECTOR_FAULT_CLASS_BIT (CRASH) | ELECTOR_FAULT_CLASS_BIT (WRITE);
  self->n_walks = self->walk_percent = self->n_queries = 0;
  self->network.loss = self->network.packet_loss = self->network.duplicate = 0;
  if (tolerance == ELECTOR_TOLERANCE_CRASHES)
    return;
  self->schedules &= 1U << ELECTOR_SCHEDULE_NONE | 1U << ELECTOR_SCHEDULE_STEADY;
  self->n_timed_runs = 0;
}

ElectorTolerance
elector_plan_classify_fault (const ElectorPlan *self, const ElectorFault *fault)
{
  ElectorRange usual = self->network.delay;

  if (fault->kind == ELECTOR_FAULT_CRASH || fault->kind == ELECTOR_FAULT_SHUTDOWN
      || fault->kind == ELECTOR_FAULT_RECOVER)
    return ELECTOR_TOLERANCE_CRASHES;
  if (fault->kind == ELECTOR_FAULT_DELAY ? fault->delay.low >= usual.low && fault->delay.high <= usual.high
                                         : elector_fault_kind_is_request (fault->kind))
    return ELECTOR_TOLERANCE_NOTHING;
  return ELECTOR_TOLERANCE_PARTITIONS;
}

gboolean
elector_protocol_reads_without_time (const ElectorProtocol *protocol)
{
  return (protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0 && !elector_protocol_reads_clock (protocol)
         && elector_protocol_elects (protocol);
}

const char *
elector_criterion_to_id (guint criterion)
{
  static const char *const ids[] = { "progress",      "no-error",           "no-flood",          "check-quorum",
                                     "steady-leader", "no-minority-leader", "majority-agreement" };

  g_return_val_if_fail (criterion < ELECTOR_CRITERION_CUSTOM, NULL);
  return criterion < ELECTOR_N_PROPERTIES ? elector_property_to_id ((ElectorProperty) criterion)
                                          : ids[criterion - ELECTOR_N_PROPERTIES];
}

const char *
elector_fuzz_stage_to_id (ElectorFuzzStage stage)
{
  static const char *const ids[ELECTOR_N_FUZZ_STAGES] = { "given-run", "schedules",     "timed-runs",
                                                          "walks",     "model-checker", "reads" };

  return ids[stage];
}
