/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Raft's reads in seeded runs with crashes, pauses, partitions, transfers, and lost, late and duplicated messages. They
 * are linearizable with each feature that keeps the guarantee, and not with any option or planted bug that gives it up.
 *
 * ELECTOR_TEST_RUNS=N makes N runs. ELECTOR_TEST_SEED=N repeats one, and prints its trace. */

#include "fixture.h"
#include "protocols/raft.h"

#define RULE(name) (1U << RAFT_RULE_##name)
#define N_RUNS_TO_CATCH 2000
#define N_FAULTS 25

/* These bugs need a longer sequence of faults than random runs find quickly. tests/cli/test-reads.py has a run for
 * each. */
#define RARE_BUGS \
  (RULE (FORGETS_VOTE) | RULE (COUNTS_STALE_VOTES) | RULE (COUNTS_REJECTIONS) | RULE (COMMITS_OLD_TERMS))

static guint64 n_runs;
static guint64 the_seed; /* or 0 */

typedef struct
{
  guint64 n_answers;
  guint64 n_values; /* answers with another value than the one before */
  guint64 n_deposed;
} Totals;

static guint
draw (ElectorRng *rng, guint n)
{
  return (guint) elector_rng_below (rng, n);
}

/* Half of the faults strike a leader, because an old leader is where a read goes wrong. */
static guint
draw_node (ElectorRng *rng, const ElectorFixture *fixture)
{
  ElectorNodeId leaders[ELECTOR_MAX_NODES];
  guint n = elector_state_find_leaders (&fixture->state, leaders, G_N_ELEMENTS (leaders));

  return n > 0 && draw (rng, 2) == 0 ? leaders[draw (rng, n)] : 1 + draw (rng, fixture->config.n_nodes);
}

static char *
draw_fault (ElectorRng *rng, const ElectorFixture *fixture)
{
  static const char *const verbs[] = { "crash",  "shutdown", "recover",  "recover", "recover", "pause",   "resume",
                                       "resume", "campaign", "campaign", "isolate", "isolate", "transfer" };
  guint n = fixture->config.n_nodes;
  guint node = draw_node (rng, fixture);
  guint peer = 1 + (node + draw (rng, n - 1)) % n;

  switch (draw (rng, 20))
    {
    case 0:
    case 1:
      return g_strdup ("heal");
    case 2:
      return g_strdup_printf ("cut %u%c%u", node, "->"[draw (rng, 2)], peer);
    case 3:
      return g_strdup_printf ("loss %u%%", 10 * draw (rng, 4));
    case 4:
      return g_strdup_printf ("duplicate %u%%", 15 * draw (rng, 4));
    case 5:
      return g_strdup_printf ("delay 1ms..%ums", 2 + draw (rng, 400));
    case 6:
    case 7:
      return g_strdup_printf ("delay %u>%u 1ms..%ums", peer, node, 500 + draw (rng, 3000));
    case 8:
      return g_strdup_printf ("crash %u for 1ms", node);
    default:
      return g_strdup_printf ("%s %u", verbs[draw (rng, G_N_ELEMENTS (verbs))], node);
    }
}

static void
apply (ElectorFixture *fixture, char *text)
{
  g_autoptr (GError) error = NULL;
  ElectorFault fault = { 0 };

  elector_fault_parse_planned (&fault, text, &fixture->config, &error);
  g_assert_no_error (error);
  elector_world_apply (&fixture->world, &fault);
  g_free (text);
}

static ElectorFixture *
play (const ElectorProtocol *protocol, guint32 rules, guint64 seed)
{
  ElectorNetworkConfig network = { .delay = { ELECTOR_MSEC, 60 * ELECTOR_MSEC } };
  ElectorFixture *fixture = NULL;
  ElectorTime time = 0;
  ElectorConfig config;
  ElectorRng rng;

  elector_rng_seed (&rng, seed, 99);
  elector_config_init (&config, protocol, 3 + draw (&rng, 3));
  config.rules = rules;
  fixture = elector_fixture_new_with (&config, &network, seed);
  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  apply (fixture, g_strdup ("campaign 1"));
  apply (fixture, g_strdup_printf ("writes %ums", 40 + draw (&rng, 300)));
  apply (fixture, g_strdup_printf ("reads %ums", 20 + draw (&rng, 100)));
  for (guint i = 0; i < N_FAULTS; i++)
    {
      time += ELECTOR_MSEC * (ElectorTime) draw (&rng, draw (&rng, 2) == 0 ? 100 : 1200);
      while (elector_fixture_step (fixture, time))
        ;
      elector_world_set_time (&fixture->world, time);
      apply (fixture, draw_fault (&rng, fixture));
      apply (fixture, g_strdup_printf ("read %u", draw_node (&rng, fixture)));
    }
  while (elector_fixture_step (fixture, time + ELECTOR_SEC))
    ;
  g_assert_no_error (fixture->world.error);
  return fixture;
}

/* Each write with the reads that returned it: its first answer, and the last request, as positions of records. */
typedef struct
{
  guint first_answer;
  guint last_request;
} Zone;

/* Applies the test of Gibbons and Korach to all pairs of values, without the monitor's shortcuts. A second fold of the
 * records supplies the values, which the world leaves open. */
static gboolean
is_linearizable (ElectorFixture *fixture, Totals *totals)
{
  g_autofree Zone *zones = g_new0 (Zone, fixture->world.client.n_writes + 1);
  g_autofree guint *requests = g_new0 (guint, fixture->world.client.reads.n_sent + 1);
  g_autofree guint8 *n_responses = g_new0 (guint8, fixture->world.client.reads.n_sent + 1);
  gboolean holds = TRUE;
  guint32 value = 0;
  ElectorSafety logs;

  elector_safety_init (&logs, &fixture->config);
  for (guint i = 1; i < fixture->records->len; i++)
    {
      const ElectorRecord *record = elector_fixture_get_record (fixture, i);

      if (elector_record_is_head (record))
        elector_safety_check (&logs);
      if (record->kind == ELECTOR_RECORD_WRITE)
        zones[record->a] = (Zone) { G_MAXUINT, i };
      else if (record->kind == ELECTOR_RECORD_READ)
        requests[record->a] = i;
      else if (record->kind == ELECTOR_RECORD_ACCEPT)
        zones[record->a].first_answer = MIN (zones[record->a].first_answer, i);
      if (record->kind == ELECTOR_RECORD_ANSWER || record->kind == ELECTOR_RECORD_REFUSE_READ)
        g_assert_cmpuint (++n_responses[record->a], ==, 1);
      totals->n_deposed +=
          record->kind == ELECTOR_RECORD_REFUSE_READ && (guint8) record->code == ELECTOR_REFUSAL_DEPOSED;
      if (record->kind == ELECTOR_RECORD_ANSWER)
        {
          totals->n_answers++;
          totals->n_values += value != elector_safety_find_answer (&logs, record);
          value = elector_safety_find_answer (&logs, record);
          zones[value] =
              (Zone) { MIN (zones[value].first_answer, i), MAX (zones[value].last_request, requests[record->a]) };
        }
      elector_safety_fold (&logs, record);
    }
  elector_safety_clear (&logs);
  for (guint32 one = 0; one <= fixture->world.client.n_writes; one++)
    for (guint32 other = 0; other < one; other++)
      holds &=
          zones[one].first_answer > zones[other].last_request || zones[other].first_answer > zones[one].last_request;
  g_assert_cmpint (holds, ==,
                   elector_state_get_worst (&fixture->state, ELECTOR_PROPERTY_LINEARIZABLE).verdict
                       == ELECTOR_VERDICT_HOLDS);
  return holds;
}

static guint32
list_given_up (void)
{
  return elector_raft.promises[ELECTOR_PROPERTY_LINEARIZABLE].given_up;
}

/* Every other run has one option alone, and the rest have a random choice of them. */
static void
test_guarantee (void)
{
  guint32 keeping = ((1U << RAFT_N_RULES) - 1) & ~list_given_up ();
  Totals totals = { 0 };

  for (guint64 seed = MAX (the_seed, 1); seed <= (the_seed != 0 ? the_seed : n_runs); seed++)
    {
      g_autoptr (ElectorFixture) fixture = NULL;
      ElectorRng rng;

      elector_rng_seed (&rng, seed, 98);
      fixture =
          play (&elector_raft,
                keeping & (seed % 2 == 0 ? 1U << seed / 2 % RAFT_N_RULES : (guint32) elector_rng_next (&rng)), seed);
      if (the_seed != 0)
        g_print ("%s", elector_fixture_print (fixture, 0));
      if (!is_linearizable (fixture, &totals))
        g_error ("Seed %" G_GUINT64_FORMAT " is not linearizable.", seed);
    }
  g_test_message ("%" G_GUINT64_FORMAT " runs: %" G_GUINT64_FORMAT " answers, %" G_GUINT64_FORMAT
                  " new values, %" G_GUINT64_FORMAT " reads failed by a step-down",
                  n_runs, totals.n_answers, totals.n_values, totals.n_deposed);
  if (the_seed != 0)
    return;
  g_assert_cmpuint (totals.n_answers, >, 10 * n_runs);
  g_assert_cmpuint (totals.n_values, >, 3 * n_runs);
  g_assert_cmpuint (totals.n_deposed, >, n_runs);
}

static void
assert_caught (const ElectorProtocol *protocol, guint32 rules)
{
  for (guint64 seed = 1; seed <= N_RUNS_TO_CATCH; seed++)
    {
      g_autoptr (ElectorFixture) fixture = play (protocol, rules, seed);

      if (!is_linearizable (fixture, &(Totals) { 0 }))
        {
          g_test_message ("caught with seed %" G_GUINT64_FORMAT, seed);
          return;
        }
    }
  g_test_fail ();
}

static void
test_option (gconstpointer rule)
{
  assert_caught (&elector_raft, 1U << GPOINTER_TO_UINT (rule));
}

/* Counts the answers from commit index 0, or from a lower one than their node has ever known. */
static guint
count_regressions (const ElectorFixture *fixture, guint *n_answers)
{
  guint32 known[ELECTOR_MAX_NODES + 1] = { 0 };
  guint n = 0;

  for (guint i = 1; i < fixture->records->len; i++)
    {
      const ElectorRecord *record = &g_array_index (fixture->records, ElectorRecord, i);

      if (record->kind == ELECTOR_RECORD_COMMIT)
        known[record->node] = MAX (known[record->node], record->a);
      if (record->kind != ELECTOR_RECORD_ANSWER)
        continue;
      ++*n_answers;
      n += record->c < MAX (known[record->node], 1);
    }
  return n;
}

static void
test_catch_up (void)
{
  g_autoptr (ElectorFixture) plain = play (&elector_raft, RULE (LOCAL_READS), 1);
  guint n_answers = 0;

  g_assert_cmpuint (count_regressions (plain, &n_answers), >, 0);
  for (guint64 seed = 1; seed <= n_runs / 2; seed++)
    {
      guint32 repair = seed % 2 == 0 ? RULE (LOG_REPAIR) : 0;
      g_autoptr (ElectorFixture) fixture =
          play (&elector_raft, RULE (LOCAL_READS) | RULE (READS_AFTER_CATCH_UP) | repair, seed);

      g_assert_cmpuint (count_regressions (fixture, &n_answers), ==, 0);
    }
  g_assert_cmpuint (n_answers, >, 20 * n_runs);
}

/* Makes each reply of this term look like one to the newest request. */
static void
count_earlier_replies (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorInput forged = *input;

  if (input->kind == ELECTOR_INPUT_MESSAGE && input->message.type == RAFT_READ_INDEX_REPLY)
    forged.message.values[RAFT_REQUEST] = ((RaftState *) state)->request;
  elector_raft_step (state, &forged, effects);
}

static void
test_earlier_reply (void)
{
  ElectorProtocol mutant = elector_raft;

  mutant.step = count_earlier_replies;
  assert_caught (&mutant, 0);
}

static guint64
read_number (const char *name, guint64 fallback)
{
  return g_getenv (name) != NULL ? g_ascii_strtoull (g_getenv (name), NULL, 10) : fallback;
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  n_runs = read_number ("ELECTOR_TEST_RUNS", elector_test_get_stride () == 1 ? 20000 : 300);
  the_seed = read_number ("ELECTOR_TEST_SEED", 0);
  g_test_add_func ("/raft-reads/guarantee", test_guarantee);
  g_test_add_func ("/raft-reads/catch-up", test_catch_up);
  g_test_add_func ("/raft-reads/earlier-reply", test_earlier_reply);
  for (guint rule = 0; rule < RAFT_N_RULES; rule++)
    if (((list_given_up () & ~RARE_BUGS) >> rule & 1) != 0 && !elector_raft.rules[rule].excludes_reads)
      {
        g_autofree char *path = g_strconcat ("/raft-reads/option/", elector_raft.rules[rule].id, NULL);

        g_test_add_data_func (path, GUINT_TO_POINTER (rule), test_option);
      }
  return g_test_run ();
}
