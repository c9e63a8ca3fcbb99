/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Compares the monitor with the oracle of raft-oracle.h after every event of random faulty runs with log-repair: both
 * must see the first violation of each log property at the same event. Correct Raft must violate none, and its logs
 * must converge after healing.
 *
 * Half of the runs have timed faults. The others are held, and a random walk delivers their messages one by one.
 * ELECTOR_TEST_RUNS sets the number of runs; ELECTOR_TEST_SEED repeats one of them, and prints its trace. */

#include "fixture.h"
#include "protocols/raft.h"
#include "raft-oracle.h"

#define DEFAULT_RUNS 800

static const ElectorProperty properties[] = { ELECTOR_PROPERTY_COMMIT_MAJORITY, ELECTOR_PROPERTY_LEADER_COMPLETENESS,
                                              ELECTOR_PROPERTY_LOG_MATCHING, ELECTOR_PROPERTY_WRITES };

/* Each variant must show the violation that is typical of it. Log Matching fails only if a term has two leaders. */
static const struct
{
  const char *name;
  guint32 rules;
  ElectorProperty typical;
} variants[] = {
  { "correct", 0, ELECTOR_N_PROPERTIES },
  { "ignores-log", 1U << RAFT_RULE_IGNORES_LOG, ELECTOR_PROPERTY_LEADER_COMPLETENESS },
  { "counts-rejections", 1U << RAFT_RULE_COUNTS_REJECTIONS, ELECTOR_PROPERTY_COMMIT_MAJORITY },
  { "commits-old-terms", 1U << RAFT_RULE_COMMITS_OLD_TERMS, ELECTOR_PROPERTY_LEADER_COMPLETENESS },
  { "two-leaders", 1U << RAFT_RULE_COUNTS_STALE_VOTES | 1U << RAFT_RULE_LIVE_MAJORITY, ELECTOR_PROPERTY_LOG_MATCHING },
};

typedef struct
{
  guint n_runs;
  guint n_snapshots; /* runs in which one was installed */
  guint n_compacted; /* runs in which a log had more than RAFT_MAX_RUNS terms */
  guint n_violated[ELECTOR_N_PROPERTIES];
  guint64 n_events;
} Tally;

typedef struct
{
  guint64 seed;
  ElectorRng rng;
  ElectorFixture *fixture;
  RaftOracle *oracle;
  guint n_nodes;
  guint n_seen;     /* records */
  guint n_accepted; /* ACCEPT records */
  gboolean has_snapshot;
  gboolean has_compacted;
} Run;

static guint64 only_seed; /* or 0 */

static guint
draw (Run *self, guint bound)
{
  return (guint) elector_rng_below (&self->rng, bound);
}

static const RaftState *
get_node (const Run *self, guint node)
{
  return elector_world_get_state (&self->fixture->world, (ElectorNodeId) node);
}

static void
fail (const Run *self, const char *subject, const char *problem)
{
  if (only_seed > 0)
    {
      g_autofree char *trace = elector_fixture_print (self->fixture, 0);

      g_print ("%s", trace);
      for (guint node = 1; node <= self->n_nodes; node++)
        {
          const GArray *log = raft_oracle_get_log (self->oracle, (ElectorNodeId) node);

          g_print ("Log of node %u:", node);
          for (guint i = 0; i < log->len; i++)
            g_print (" %u", g_array_index (log, guint32, i));
          g_print ("\n");
        }
    }
  g_error ("%s: %s\nRepeat it alone: ELECTOR_TEST_SEED=%" G_GUINT64_FORMAT " %s", subject, problem, self->seed,
           g_get_prgname ());
}

/* --- After each event --- */

/* The logs that Elector shows are those that the nodes have. */
static void
compare_log (const Run *self, ElectorNodeId node)
{
  const GArray *expected = raft_oracle_get_log (self->oracle, node);
  ElectorEntries shown = self->fixture->state.safety.nodes[node - 1].log;

  if (shown.length != expected->len)
    fail (self, "log", "the monitor has another length");
  for (guint i = 0; i < expected->len; i++)
    if (elector_entries_get_term (shown, i + 1) != g_array_index (expected, guint32, i))
      fail (self, "log", "the monitor has another term");
}

static void
compare (Run *self)
{
  ElectorFixture *fixture = self->fixture;
  ElectorNodeId snapshot_from = ELECTOR_NO_NODE;
  ElectorNodeId changed = ELECTOR_NO_NODE;

  for (; self->n_seen < fixture->records->len; self->n_seen++)
    {
      const ElectorRecord *record = elector_fixture_get_record (fixture, self->n_seen);

      if (record->kind == ELECTOR_RECORD_STEP && record->code == RAFT_STEP_INSTALL_SNAPSHOT)
        snapshot_from = (ElectorNodeId) record->a;
      if (record->kind == ELECTOR_RECORD_LOG)
        changed = record->node;
      self->n_accepted += record->kind == ELECTOR_RECORD_ACCEPT;
    }
  g_assert_no_error (fixture->world.error);
  elector_fixture_advance_state (&fixture->state, fixture->world.time);
  raft_oracle_observe (self->oracle, &fixture->world, snapshot_from);
  self->has_snapshot |= snapshot_from != ELECTOR_NO_NODE;
  if (changed != ELECTOR_NO_NODE)
    {
      self->has_compacted |= get_node (self, changed)->runs.items[0].first > 1;
      compare_log (self, changed);
    }
  if (self->n_accepted != raft_oracle_count_accepted (self->oracle))
    fail (self, "writes", "the oracle counts another number of accepted writes");
  for (gsize i = 0; i < G_N_ELEMENTS (properties); i++)
    {
      gboolean reported = fixture->state.judge.worst[properties[i]].verdict >= ELECTOR_VERDICT_BROKEN;

      if (reported && !raft_oracle_is_violated (self->oracle, properties[i]))
        {
          g_autofree char *text =
              elector_finding_format (&fixture->state.judge.worst[properties[i]], properties[i], &fixture->config);

          fail (self, "only the monitor sees a violation", text);
        }
      if (!reported && raft_oracle_is_violated (self->oracle, properties[i]))
        fail (self, "only the oracle sees a violation", elector_property_to_id (properties[i]));
    }
}

static void apply (Run *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

static void
apply (Run *self, const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  elector_fixture_do (self->fixture, text);
  compare (self);
}

static void
let_pass (Run *self, ElectorTime duration)
{
  ElectorTime until = self->fixture->world.time + duration;

  while (elector_world_step (&self->fixture->world, until))
    compare (self);
  elector_world_set_time (&self->fixture->world, until);
}

/* --- Timed faults --- */

static guint
find_leader (Run *self)
{
  guint start = draw (self, self->n_nodes);

  for (guint i = 0; i < self->n_nodes; i++)
    if (get_node (self, 1 + (start + i) % self->n_nodes)->role == ELECTOR_ROLE_LEADER)
      return 1 + (start + i) % self->n_nodes;
  return 1 + start;
}

static void
apply_timed_fault (Run *self)
{
  static const char *const verbs[] = { "crash",  "recover", "recover",  "recover",  "pause",
                                       "resume", "resume",  "campaign", "campaign", "transfer" };
  guint node = 1 + draw (self, self->n_nodes);
  guint leader = find_leader (self);

  switch (draw (self, 14))
    {
    case 0:
      apply (self, "partition %u|%u", leader, 1 + leader % self->n_nodes);
      break;
    case 1:
    case 2:
      apply (self, "heal");
      break;
    case 3:
      apply (self, "cut %u>%u", node, 1 + node % self->n_nodes);
      break;
    case 4:
      apply (self, "loss %u%%", 10 * draw (self, 4));
      break;
    case 5:
      apply (self, "duplicate %u%%", 15 * draw (self, 4));
      break;
    case 6:
      apply (self, "delay 1ms..%ums", 2 + draw (self, 800));
      break;
    case 7:
      apply (self, "crash %u", leader);
      break;
    default:
      apply (self, "%s %u", verbs[draw (self, G_N_ELEMENTS (verbs))], node);
    }
}

/* The last node falls behind by about as many terms as a log keeps, and perhaps has entries of its own. */
static void
pass_many_terms (Run *self)
{
  apply (self, "campaign %u", self->n_nodes);
  let_pass (self, (ElectorTime) (100 + draw (self, 200)) * ELECTOR_MSEC);
  apply (self, "write %u", self->n_nodes);
  apply (self, "crash %u", self->n_nodes);
  for (guint i = RAFT_MAX_RUNS - 2 + draw (self, 12); i > 0; i--)
    {
      apply (self, "campaign %u", 1 + i % 2);
      let_pass (self, (ElectorTime) (200 + draw (self, 150)) * ELECTOR_MSEC);
    }
  apply (self, "recover %u", self->n_nodes);
}

static void
play_timed (Run *self)
{
  if (draw (self, 4) > 0)
    apply (self, "writes %ums", 100 + draw (self, 400));
  for (guint i = 1 + draw (self, 30); i > 0; i--)
    {
      apply_timed_fault (self);
      let_pass (self, (ElectorTime) draw (self, draw (self, 3) > 0 ? 200 : 1500) * ELECTOR_MSEC);
    }
}

/* --- Random walks --- */

/* How likely a walk is to pick a message, in percent. Each walk draws its own, so that some reach rare states. */
typedef struct
{
  guint append;       /* an AppendEntries of its sender's current term */
  guint stale_append; /* one of an earlier term */
  guint reply;
  guint vote;
} Bias;

static guint
get_weight (const Run *self, const Bias *bias, const ElectorFlight *flight)
{
  const ElectorMessage *message = &flight->message;

  if (flight->order == 0)
    return 0;
  if (message->type == RAFT_APPEND)
    return message->values[RAFT_TERM] == get_node (self, message->from)->term ? bias->append : bias->stale_append;
  return message->type == RAFT_APPEND_REPLY ? bias->reply : bias->vote;
}

/* Offers each message in flight once, from a random one on. Returns whether one was picked. */
static gboolean
move_message (Run *self, const Bias *bias)
{
  static const char *const verbs[] = { "drop", "drop", "duplicate" };
  const ElectorWorld *world = &self->fixture->world;
  guint start = draw (self, MAX (world->n_flights, 1));

  for (guint i = 0; i < world->n_flights; i++)
    {
      guint slot = (start + i) % world->n_flights;
      const ElectorMessage *message = &world->flights[slot].message;
      guint verb = draw (self, 12);

      if (draw (self, 100) >= get_weight (self, bias, &world->flights[slot]))
        continue;
      apply (self, "%s %u>%u %s #%u", verb < G_N_ELEMENTS (verbs) ? verbs[verb] : "deliver", message->from, message->to,
             elector_raft.messages.ids[message->type], elector_world_get_ordinal (world, slot));
      return TRUE;
    }
  return FALSE;
}

static void
move_node (Run *self)
{
  guint node = 1 + draw (self, self->n_nodes);

  switch (draw (self, 12))
    {
    case 0:
      apply (self, "crash %u", node);
      apply (self, "recover %u", node);
      break;
    case 1:
    case 2:
    case 3:
      apply (self, "write %u", find_leader (self));
      break;
    case 4:
    case 5:
      apply (self, "fire %u heartbeat", find_leader (self));
      break;
    default:
      apply (self, "fire %u election", node);
    }
}

static void
play_held (Run *self)
{
  const Bias bias = { 1U << draw (self, 6), draw (self, 4), 10 + draw (self, 90), 100 };
  guint patience = 5 + draw (self, 20);

  apply (self, "hold on");
  for (guint i = 100 + draw (self, 500); i > 0; i--)
    if (draw (self, patience) == 0 || !move_message (self, &bias))
      move_node (self);
  apply (self, "hold off");
}

/* --- Runs --- */

static void
heal (Run *self)
{
  static const char *const faults[] = { "writes off", "heal", "loss 0%", "duplicate 0%", "delay 10ms..40ms" };
  ElectorTime deadline = self->fixture->world.time + elector_config_get_settle_time (&self->fixture->config);

  for (gsize i = 0; i < G_N_ELEMENTS (faults); i++)
    apply (self, "%s", faults[i]);
  for (guint node = 1; node <= self->n_nodes; node++)
    {
      apply (self, "resume %u", node);
      apply (self, "recover %u", node);
    }
  do
    let_pass (self, ELECTOR_SEC);
  while (!raft_oracle_has_converged (self->oracle) && self->fixture->world.time < deadline);
}

static void
check_result (const Run *self, gboolean is_correct, Tally *tally)
{
  g_autofree char *broken = elector_fixture_find_broken_promise (self->fixture);

  if (broken != NULL)
    fail (self, "guarantee", broken);
  for (gsize i = 0; i < G_N_ELEMENTS (properties); i++)
    tally->n_violated[properties[i]] += raft_oracle_is_violated (self->oracle, properties[i]);
  if (is_correct && !raft_oracle_has_converged (self->oracle))
    fail (self, "logs", "they have not converged after healing");
  tally->n_runs++;
  tally->n_events += self->fixture->world.n_events;
  tally->n_snapshots += self->has_snapshot;
  tally->n_compacted += self->has_compacted;
}

static void
play (guint64 seed, Tally *tallies)
{
  guint variant = seed / 2 % G_N_ELEMENTS (variants);
  gboolean is_held = seed % 2 == 0;
  Run self = { .seed = seed };
  ElectorNetworkConfig network;
  ElectorConfig config;

  elector_rng_seed (&self.rng, seed, 0);
  self.n_nodes = 3 + (is_held && draw (&self, 4) > 0 ? 0 : draw (&self, 5));
  elector_config_init (&config, &elector_raft, self.n_nodes);
  config.rules = variants[variant].rules | 1U << RAFT_RULE_LOG_REPAIR;
  for (guint rule = RAFT_RULE_PRE_VOTE; rule <= RAFT_RULE_CHECK_QUORUM && !is_held; rule++)
    config.rules |= (guint32) (draw (&self, 4) == 0) << rule;
  elector_network_config_init (&network);
  self.fixture = elector_fixture_new_with (&config, &network, seed);
  self.oracle = raft_oracle_new (self.n_nodes);
  elector_fixture_follow (self.fixture);
  elector_fixture_boot (self.fixture);
  if (draw (&self, 5) == 0)
    pass_many_terms (&self);
  if (is_held)
    play_held (&self);
  else
    play_timed (&self);
  heal (&self);
  check_result (&self, variants[variant].rules == 0, &tallies[variant]);
  raft_oracle_free (self.oracle);
  elector_fixture_free (self.fixture);
}

static void
test_agreement (void)
{
  const char *wanted = g_getenv ("ELECTOR_TEST_RUNS");
  guint64 n_runs = wanted != NULL ? g_ascii_strtoull (wanted, NULL, 10) : DEFAULT_RUNS;
  Tally tallies[G_N_ELEMENTS (variants)] = { 0 };

  if (only_seed > 0)
    {
      play (only_seed, tallies);
      return;
    }
  for (guint64 seed = 1; seed <= n_runs; seed++)
    play (seed, tallies);
  for (gsize i = 0; i < G_N_ELEMENTS (variants); i++)
    {
      g_test_message ("%s: %u runs, %" G_GUINT64_FORMAT " events, %u runs with compaction, %u with a snapshot",
                      variants[i].name, tallies[i].n_runs, tallies[i].n_events, tallies[i].n_compacted,
                      tallies[i].n_snapshots);
      for (gsize k = 0; k < G_N_ELEMENTS (properties); k++)
        g_test_message ("  %s is violated in %u", elector_property_to_id (properties[k]),
                        tallies[i].n_violated[properties[k]]);
      if (tallies[i].n_snapshots == 0 || (variants[i].rules != 0 && tallies[i].n_violated[variants[i].typical] == 0))
        g_test_fail_printf ("The runs of %s have missed a snapshot or its violation.", variants[i].name);
    }
}

int
main (int argc, char **argv)
{
  const char *seed = g_getenv ("ELECTOR_TEST_SEED");

  g_set_prgname (argv[0]);
  g_test_init (&argc, &argv, NULL);
  only_seed = seed != NULL ? g_ascii_strtoull (seed, NULL, 10) : 0;
  g_test_add_func ("/raft-oracle/agreement", test_agreement);
  return g_test_run ();
}
