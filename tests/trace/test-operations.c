/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The fate of each write, against the acknowledgments in the records and the nodes' logs at the end. */

#include "run-fixture.h"
#include "core/client.h"
#include "trace/account-private.h"
#include "trace/story.h"
#include "trace/operations.h"

#define N_SEEDS 40
#define N_FAULTS 40

/* What the records say of one write. */
typedef struct
{
  guint32 index; /* 0 if it was never appended */
  guint32 term;
  gboolean is_acknowledged;
  gboolean is_refused;
  gboolean is_abandoned;
} Facts;

static Facts
read_facts (ElectorTrace *trace, guint32 number)
{
  guint write_message = elector_trace_get_config (trace)->protocol->write_message;
  gboolean is_handled = FALSE;
  Facts facts = { 0 };

  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      gboolean is_carried = elector_record_is_message (record) && write_message != 0 && record->detail == write_message
                            && record->c == number;
      gboolean is_refused = record->kind == ELECTOR_RECORD_REFUSE && record->a == number;

      if (elector_record_is_head (record))
        is_handled = is_carried || (record->kind == ELECTOR_RECORD_WRITE && record->a == number);
      if (is_handled && record->kind == ELECTOR_RECORD_LOG)
        {
          facts.index = record->a;
          facts.term = record->c;
        }
      facts.is_acknowledged |= record->kind == ELECTOR_RECORD_ACCEPT && record->a == number;
      facts.is_refused |= is_refused || (is_carried && record->kind == ELECTOR_RECORD_DROP);
      facts.is_abandoned |= is_refused && (guint8) record->code == ELECTOR_REFUSAL_DEPOSED;
    }
  return facts;
}

static guint
count_copies (const ElectorState *state, const Facts *facts)
{
  guint n = 0;

  for (guint i = 0; i < state->config->n_nodes && facts->index > 0; i++)
    n += elector_entries_get_term (state->safety.nodes[i].log, facts->index) == facts->term;
  return n;
}

/* Once the run has settled, all logs are equal, and a write is in all of them or in none. */
static void
check_fates (ElectorTrace *trace, gboolean is_settled, guint *counts)
{
  const ElectorState *state = elector_trace_get_end (trace);
  g_autoptr (GArray) writes = elector_trace_list_fates (trace, elector_trace_get_length (trace));

  g_assert_cmpuint (writes->len, ==, state->client.asked);
  for (guint i = 0; i < writes->len; i++)
    {
      ElectorFateChange write = g_array_index (writes, ElectorFateChange, i);
      Facts facts = read_facts (trace, write.number);
      guint n = count_copies (state, &facts);

      counts[write.fate]++;
      g_assert_cmpint (write.fate == ELECTOR_FATE_ACCEPTED || write.fate == ELECTOR_FATE_LOST, ==,
                       facts.is_acknowledged);
      g_assert_cmpint (write.fate == ELECTOR_FATE_DISCARDED, ==, !facts.is_acknowledged && facts.index > 0 && n == 0);
      g_assert_cmpint (write.fate == ELECTOR_FATE_FAILED, ==, facts.is_refused && facts.index == 0);
      g_assert_true (write.fate != ELECTOR_FATE_UNCONFIRMED || facts.is_abandoned);
      g_assert_true (write.fate != ELECTOR_FATE_WAITING || (!facts.is_refused && !is_settled));
      if (write.fate == ELECTOR_FATE_COMMITTED && !elector_config_has_controller (state->config))
        g_assert_cmpuint (n, >, state->config->n_nodes / 2);
      if (is_settled)
        g_assert_cmpint (write.fate == ELECTOR_FATE_ACCEPTED || write.fate == ELECTOR_FATE_COMMITTED, ==, n > 0);
    }
}

static void
act (ElectorRun *run, const char *text)
{
  ElectorFault fault;

  g_assert_true (elector_fault_parse (&fault, text, elector_trace_get_config (elector_run_get_trace (run)), NULL));
  elector_run_intervene (run, &fault);
}

static void
play (const char *system, guint seed, guint *counts)
{
  static const char *const words[] = { "write", "write", "write", "write", "isolate", "crash", "recover", "recover" };
  g_autofree char *text = g_strdup_printf ("[run]\nseed=%u\nnodes=4\nalgorithm=%s\n", seed, system);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (GRand) rng = g_rand_new_with_seed (seed);
  ElectorTime timeout = elector_config_get_leader_timeout (elector_scenario_get_config (scenario));
  char fault[32];

  for (guint i = 0; i < N_FAULTS; i++)
    {
      const char *word = words[g_rand_int_range (rng, 0, G_N_ELEMENTS (words))];

      g_snprintf (fault, sizeof fault, "%s %d", word, g_rand_int_range (rng, 1, 5));
      act (run, i % 7 == 0 ? "heal" : fault);
      elector_run_advance (run, elector_run_get_time (run) + (g_rand_boolean (rng) ? timeout : 30 * ELECTOR_MSEC));
    }
  check_fates (elector_run_get_trace (run), FALSE, counts);
  act (run, "heal");
  for (guint i = 0; i < 8; i++)
    {
      g_snprintf (fault, sizeof fault, "%s %u", i < 4 ? "recover" : "write", i % 4 + 1);
      act (run, fault);
      elector_run_advance (run, elector_run_get_time (run) + 2 * timeout);
    }
  check_fates (elector_run_get_trace (run), TRUE, counts);
}

static void
test_random_runs (void)
{
  static const char *const systems[] = { "raft", "raft\n[rules]\nlog-repair=true", "kraft", "kafka-partition",
                                         "kafka-partition\n[rules]\nacks-one=true" };
  guint counts[ELECTOR_N_FATES] = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (systems) * N_SEEDS; i++)
    play (systems[i / N_SEEDS], i, counts);
  for (guint fate = 0; fate <= ELECTOR_FATE_LOST; fate++)
    g_assert_cmpuint (counts[fate], >, 0);
}

/* The leader crashes after it has sent the entry. */
static void
test_later_commit (void)
{
  g_autoptr (ElectorScenario) scenario =
      run_fixture_make ("[run]\nalgorithm=raft\n[faults]\n1=2s write 5\n2=2.075s crash 5\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autoptr (GArray) before = NULL;
  g_autofree char *label = NULL;
  const ElectorStoryWrite *writes = NULL;
  guint n = 0;

  elector_run_advance (run, 8 * ELECTOR_SEC);
  writes = elector_story_get_writes (elector_story_get (trace, TRUE), &n);
  g_assert_cmpuint (n, ==, 3);
  label = elector_story_format_write (&writes[2], elector_trace_get_config (trace)->protocol);
  g_assert_cmpstr (label, ==, "Write x = 1 committed after all");
  before = elector_trace_list_fates (trace, writes[2].position);
  g_assert_cmpint (g_array_index (before, ElectorFateChange, 0).fate, ==, ELECTOR_FATE_UNCONFIRMED);
}

/* --- The evidence of a conflict --- */

#define N_CONFLICT_SEEDS 300

/* The positions of an operation's records. answered is ELECTOR_NO_RECORD if the client got no positive answer. */
typedef struct
{
  gboolean is_read;
  guint32 value;
  guint sent;
  guint answered;
} Listed;

/* NOLINTBEGIN(misc-no-recursion): a list is short. */

/* The definition of linearizability. left has a bit for each operation that is not yet ordered. */
static gboolean
can_order (const GArray *list, guint left, guint32 x)
{
  guint first_answer = ELECTOR_NO_RECORD;

  for (guint i = 0; i < list->len; i++)
    if ((left >> i & 1) != 0)
      first_answer = MIN (first_answer, g_array_index (list, Listed, i).answered);
  for (guint i = 0; i < list->len; i++)
    {
      const Listed *next = &g_array_index (list, Listed, i);
      gboolean may_be_next = (left >> i & 1) != 0 && next->sent < first_answer && (!next->is_read || next->value == x);

      if (may_be_next && can_order (list, left & ~(1U << i), next->value))
        return TRUE;
    }
  return first_answer == ELECTOR_NO_RECORD;
}

/* NOLINTEND(misc-no-recursion) */

static void
assert_is_evidence (const GArray *list)
{
  for (guint i = 0; i < list->len; i++)
    {
      guint32 value = g_array_index (list, Listed, i).value;
      gboolean has_write = value == 0;

      for (guint k = 0; k < list->len; k++)
        has_write |= !g_array_index (list, Listed, k).is_read && g_array_index (list, Listed, k).value == value;
      g_assert_true (has_write);
    }
  g_assert_false (can_order (list, (1U << list->len) - 1, 0));
}

/* Returns the operations that the first conflict cites. */
static GArray *
list_cited (ElectorTrace *trace)
{
  guint n = 0;
  const ElectorClientOperation *all = elector_trace_get_operations (trace, elector_trace_get_length (trace), &n);
  GArray *list = g_array_new (FALSE, FALSE, sizeof (Listed));
  guint first = ELECTOR_NO_RECORD;

  for (guint i = 0; i < n; i++)
    first = MIN (first, all[i].conflicted);
  for (guint i = 0; i < n && first != ELECTOR_NO_RECORD; i++)
    {
      Listed listed = { all[i].is_read, all[i].value, all[i].sent, all[i].ended };

      listed.answered = all[i].is_refused ? ELECTOR_NO_RECORD : listed.answered;
      g_assert_cmpuint (all[i].cited, <=, all[i].conflicted);
      if (all[i].cited == first)
        g_array_append_val (list, listed);
    }
  return list;
}

/* Returns the operations with which the account of the run ends. */
static GArray *
list_told (ElectorTrace *trace)
{
  g_autoptr (GHashTable) none = g_hash_table_new (NULL, NULL);
  const ElectorRunDetails details = { .messages = none, .cleared_votes = none, .assignments = none };
  g_autoptr (ElectorSteps) steps = elector_steps_new (trace, &details);
  g_autoptr (GArray) told = g_array_new (FALSE, FALSE, sizeof (ElectorOperationSteps));
  GArray *list = g_array_new (FALSE, FALSE, sizeof (Listed));

  elector_account_list_conflict (steps, told);
  for (guint i = 0; i < told->len; i++)
    {
      const ElectorOperationSteps *it = &g_array_index (told, ElectorOperationSteps, i);
      /* An operation can be answered in the step in which it is sent. */
      Listed listed = { !it->is_write, it->value, it->request->position,
                        it->answer != NULL ? it->answer->position + 1 : ELECTOR_NO_RECORD };

      g_array_append_val (list, listed);
    }
  return list;
}

/* The leader returns writes that are pending, and may be refused and discarded later. Followers return old ones. */
static ElectorRun *
play_reads (guint seed)
{
  static const char *const words[] = { "write", "write", "read", "read", "read", "read", "isolate", "campaign" };
  g_autofree char *text = g_strdup_printf ("[run]\nseed=%u\nnodes=3\nalgorithm=raft\n[rules]\nuncommitted-reads=true\n"
                                           "local-reads=%s\n[faults]\n1=0s campaign 1\n",
                                           seed, seed % 2 == 0 ? "true" : "false");
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorRun *run = elector_run_new (scenario);
  g_autoptr (GRand) rng = g_rand_new_with_seed (seed);
  char fault[32];

  for (guint i = 1; i <= N_FAULTS; i++)
    {
      const char *word = words[g_rand_int_range (rng, 0, G_N_ELEMENTS (words))];

      elector_run_advance (run, elector_run_get_time (run) + g_rand_int_range (rng, 1, 100) * ELECTOR_MSEC);
      g_snprintf (fault, sizeof fault, "%s %d", word, g_rand_int_range (rng, 1, 4));
      act (run, i % 5 == 0 ? "heal" : fault);
    }
  return run;
}

static void
test_evidence (void)
{
  guint n_conflicts = 0;
  guint n_long = 0;

  for (guint seed = 1; seed <= N_CONFLICT_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = play_reads (seed);
      g_autoptr (GArray) cited = list_cited (elector_run_get_trace (run));
      g_autoptr (GArray) told = list_told (elector_run_get_trace (run));

      g_assert_cmpuint (told->len, ==, cited->len);
      if (cited->len == 0)
        continue;
      assert_is_evidence (cited);
      assert_is_evidence (told);
      n_conflicts++;
      n_long += told->len > 3;
    }
  g_test_message ("%u conflicts, %u of them with more than three operations", n_conflicts, n_long);
  g_assert_cmpuint (n_conflicts, >, N_CONFLICT_SEEDS / 4);
  g_assert_cmpuint (n_long, >, 0);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/operations/random-runs", test_random_runs);
  g_test_add_func ("/operations/later-commit", test_later_commit);
  g_test_add_func ("/operations/evidence", test_evidence);
  return g_test_run ();
}
