/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The test for impossible logs must never reject a state that Raft can reach. Three sources supply such states:
 * Elector's Raft under faults, a message-level Raft without no-op entries, and an enumeration of all small states.
 * The enumeration also counts the impossible states that it misses. "-m slow" makes all three larger. */

#include "exercise-fixture.h"

#include "fixture.h"
#include "protocols/raft.h"
#include "textbook/reachability.h"

#include <string.h>

#define MAX_NODES 7
#define MAX_LENGTH 63

/* A log is a string whose bytes are its terms. */
typedef struct
{
  guint n;
  guchar logs[MAX_NODES][MAX_LENGTH + 1];
} Cluster;

static guint
get_length (const guchar *log)
{
  return (guint) strlen ((const char *) log);
}

/* Section 5.4.1: the later last term is more up to date, and then the longer log. */
static guint
rank (const guchar *log)
{
  return *log != 0 ? log[get_length (log) - 1] * (MAX_LENGTH + 1U) + get_length (log) : 0;
}

/* Figure 2: a follower takes the leader's entries up to end, and deletes its own only from a conflict on. */
static void
append_entries (guchar *log, const guchar *leader, guint end)
{
  if (memcmp (log, leader, end) == 0)
    return;
  memset (log, 0, MAX_LENGTH + 1);
  memcpy (log, leader, end);
}

/* Returns the term that nobody can have won, or 0. */
static guint32
find_impossible_term (const Cluster *cluster)
{
  g_autofree ElectorGiven *given = g_malloc0 (sizeof (ElectorGiven) + MAX_NODES * sizeof (ElectorGivenNode));
  ElectorExercise exercise = { .config = { .n_nodes = cluster->n, .given = given } };
  ElectorTermRun runs[MAX_NODES][MAX_LENGTH];
  ElectorImpossibleTerm reason;

  for (guint i = 0; i < cluster->n; i++)
    {
      ElectorGivenNode *node = &given->nodes[i];

      node->runs = runs[i];
      for (const guchar *term = cluster->logs[i]; *term != 0; term++)
        if (node->n_runs > 0 && runs[i][node->n_runs - 1].term == *term)
          runs[i][node->n_runs - 1].count++;
        else
          runs[i][node->n_runs++] = (ElectorTermRun) { *term, 1 };
    }
  return elector_impossible_term_find (&reason, &exercise) ? reason.term : 0;
}

static void
assert_accepted (const Cluster *cluster)
{
  g_autoptr (GString) text = NULL;

  if (find_impossible_term (cluster) == 0)
    return;
  text = g_string_new (NULL);
  for (guint i = 0; i < cluster->n; i++)
    {
      g_string_append (text, i > 0 ? " |" : "");
      for (const guchar *term = cluster->logs[i]; *term != 0; term++)
        g_string_append_printf (text, " %u", *term);
    }
  g_error ("reachable, but rejected:%s", text->str);
}

static guint
draw (GRand *rand, guint bound)
{
  return (guint) g_rand_int_range (rand, 0, (gint32) bound);
}

/* --- Runs --- */

typedef struct
{
  Cluster last;
  guint n_states;
  guint n_diverged; /* states in which neither of two logs is a prefix of the other */
} Tally;

static void
check_state (Tally *self, const Cluster *cluster)
{
  gboolean has_diverged = FALSE;

  if (memcmp (&self->last, cluster, sizeof *cluster) == 0)
    return;
  self->last = *cluster;
  assert_accepted (cluster);
  for (guint i = 0; i < cluster->n; i++)
    for (guint k = 0; k < i; k++)
      has_diverged |= memcmp (cluster->logs[i], cluster->logs[k],
                              MIN (get_length (cluster->logs[i]), get_length (cluster->logs[k])))
                      != 0;
  self->n_states++;
  self->n_diverged += has_diverged;
}

static void
check_fixture (Tally *tally, const ElectorFixture *fixture)
{
  Cluster cluster = { .n = fixture->config.n_nodes };

  for (guint i = 0; i < cluster.n; i++)
    {
      ElectorEntries log = fixture->state.safety.nodes[i].log;

      if (log.length > MAX_LENGTH || elector_entries_get_term (log, log.length) > G_MAXUINT8)
        return;
      for (guint32 index = 1; index <= log.length; index++)
        cluster.logs[i][index - 1] = (guchar) elector_entries_get_term (log, index);
    }
  check_state (tally, &cluster);
}

/* A leader is often cut off, so that its last entries reach few nodes. */
static char *
draw_fault (GRand *rand, const ElectorWorld *world)
{
  static const char *const verbs[] = { "campaign", "campaign", "campaign", "write", "crash", "recover", "recover" };
  guint n = world->config.n_nodes;
  guint node = 1 + draw (rand, n);

  for (guint leader = 1; leader <= n; leader++)
    if (elector_status_leads (&world->nodes[leader - 1].status) && draw (rand, 2) == 0)
      return draw (rand, 2) == 0 || node == leader ? g_strdup_printf ("write %u", leader)
                                                   : g_strdup_printf ("partition %u|%u", leader, node);
  return draw (rand, 6) == 0 ? g_strdup ("heal")
                             : g_strdup_printf ("%s %u", verbs[draw (rand, G_N_ELEMENTS (verbs))], node);
}

static void
simulate (GRand *rand, Tally *tally)
{
  g_autoptr (ElectorFixture) fixture = NULL;
  ElectorNetworkConfig network;
  ElectorConfig config;

  elector_config_init (&config, &elector_raft, 2 + draw (rand, MAX_NODES - 1));
  config.rules = 1U << RAFT_RULE_LOG_REPAIR;
  elector_network_config_init (&network);
  fixture = elector_fixture_new_with (&config, &network, g_rand_int (rand));
  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  elector_fixture_do (fixture, "delay 1ms..60ms");
  elector_fixture_do (fixture, "duplicate 10%");
  elector_fixture_do (fixture, draw (rand, 2) == 0 ? "loss 5%" : "loss 30%");
  for (guint i = 0; i < 100; i++)
    {
      g_autofree char *fault = draw_fault (rand, &fixture->world);
      ElectorTime until = fixture->world.time + draw (rand, 200) * ELECTOR_MSEC;

      elector_fixture_do (fixture, fault);
      do
        check_fixture (tally, fixture);
      while (elector_world_step (&fixture->world, until));
      elector_world_set_time (&fixture->world, until);
    }
}

static void
assert_runs (void (*run) (GRand *rand, Tally *tally), guint n_runs)
{
  g_autoptr (GRand) rand = exercise_fixture_new_rand ();
  Tally tally = { 0 };

  for (guint i = 0; i < n_runs * (g_test_slow () ? 30 : 1); i++)
    run (rand, &tally);
  g_test_message ("%u states, %u of them with diverged logs", tally.n_states, tally.n_diverged);
  g_assert_cmpuint (tally.n_diverged, >, n_runs);
}

static void
test_simulated_runs (void)
{
  assert_runs (simulate, 500);
}

/* --- Raft without no-op entries. A request may arrive at any later time, any number of times. --- */

#define MAX_TERM 20

typedef struct
{
  Cluster cluster;
  guint terms[MAX_NODES];
  guint votes[MAX_NODES]; /* 1 + a candidate, or 0 */
  struct
  {
    guint rank; /* of the candidate's log */
    gboolean stands;
    guint n_votes;
  } campaigns[MAX_TERM + 1][MAX_NODES];
  guint leaders[MAX_TERM + 1]; /* 1 + the node, or 0 */
  guchar leader_logs[MAX_TERM + 1][MAX_LENGTH + 1];
} Raft;

/* Returns whether a node accepts a message of a term. */
static gboolean
see_term (Raft *self, guint node, guint term)
{
  if (term > self->terms[node])
    {
      self->terms[node] = term;
      self->votes[node] = 0;
    }
  return term == self->terms[node];
}

static void
request_vote (Raft *self, guint term, guint candidate, guint voter)
{
  if (!self->campaigns[term][candidate].stands || !see_term (self, voter, term) || self->votes[voter] != 0
      || rank (self->cluster.logs[voter]) > self->campaigns[term][candidate].rank)
    return;
  self->votes[voter] = 1 + candidate;
  if (++self->campaigns[term][candidate].n_votes == self->cluster.n / 2 + 1 && self->terms[candidate] == term)
    {
      self->leaders[term] = 1 + candidate;
      memcpy (self->leader_logs[term], self->cluster.logs[candidate], MAX_LENGTH + 1);
    }
}

static void
take_step (Raft *self, GRand *rand)
{
  guint node = draw (rand, self->cluster.n);
  guint other = draw (rand, self->cluster.n);
  guint age = draw (rand, 4) == 0 ? draw (rand, 3) : 0;
  guint term = self->terms[other] - MIN (self->terms[other], age);
  guchar *log = self->cluster.logs[node];
  guint choice = draw (rand, 8 * self->cluster.n);

  if (choice < 2 && self->terms[node] < MAX_TERM)
    {
      see_term (self, node, self->terms[node] + 1);
      self->campaigns[self->terms[node]][node].stands = TRUE;
      self->campaigns[self->terms[node]][node].rank = rank (log);
      request_vote (self, self->terms[node], node, node);
    }
  else if (choice < 2 + self->cluster.n && self->leaders[self->terms[node]] == 1 + node && get_length (log) < 12)
    {
      log[get_length (log)] = (guchar) self->terms[node];
      memcpy (self->leader_logs[self->terms[node]], log, MAX_LENGTH + 1);
    }
  else if (choice == 2 + self->cluster.n && self->leaders[term] != 0 && see_term (self, node, term))
    append_entries (log, self->leader_logs[term], draw (rand, get_length (self->leader_logs[term]) + 1));
  else
    request_vote (self, term, other, node);
}

static void
run_without_no_ops (GRand *rand, Tally *tally)
{
  g_autofree Raft *self = g_new0 (Raft, 1);

  self->cluster.n = 2 + draw (rand, MAX_NODES - 1);
  for (guint i = 0; i < 300 * self->cluster.n; i++)
    {
      take_step (self, rand);
      check_state (tally, &self->cluster);
    }
}

static void
test_runs_without_no_ops (void)
{
  assert_runs (run_without_no_ops, 1500);
}

/* --- All small states --- */

typedef struct
{
  guint n;
  guint max_length; /* at most 3 */
  guint n_terms;    /* in the states that are compared */
  guint n_spare;    /* further terms in which they may be reached */
  guint max_missed;
} Bounds;

static int
compare_codes (const void *a, const void *b)
{
  return *(const int *) a - *(const int *) b;
}

/* Four bits for each entry. The nodes are interchangeable, so their logs are sorted. */
static gpointer
encode (const Cluster *cluster)
{
  int codes[MAX_NODES];
  guint64 *code = g_new0 (guint64, 1);

  for (guint i = 0; i < cluster->n; i++)
    codes[i] = cluster->logs[i][0] << 8 | cluster->logs[i][1] << 4 | cluster->logs[i][2];
  qsort (codes, cluster->n, sizeof (int), compare_codes);
  for (guint i = 0; i < cluster->n; i++)
    *code = *code << 12 | (guint) codes[i];
  return code;
}

static Cluster
decode (guint64 code, guint n)
{
  Cluster cluster = { .n = n };

  for (guint i = 0; i < 3 * n; i++, code >>= 4)
    cluster.logs[i / 3][2 - i % 3] = code & 15;
  return cluster;
}

static guint
hash_code (gconstpointer code)
{
  return (guint) (*(const guint64 *) code * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15) >> 32);
}

/* Lets each follower from node on take any part of a log. */
static void
replicate (GHashTable *states, Cluster *cluster, const guchar *log, guint node)
{
  guchar own[MAX_LENGTH + 1];

  if (node == cluster->n)
    {
      g_hash_table_add (states, encode (cluster));
      return;
    }
  memcpy (own, cluster->logs[node], sizeof own);
  for (guint end = 0; end <= get_length (log); end++)
    if (end == 0 || memcmp (own, log, end) != 0)
      {
        append_entries (cluster->logs[node], log, end);
        replicate (states, cluster, log, node + 1);
        memcpy (cluster->logs[node], own, sizeof own);
      }
}

/* A node ignores older terms, so every run is equivalent to one in which the terms follow one another. Without votes,
 * a term branches off any part of any log, which gives all states that the parser accepts. */
static void
add_term (GHashTable *states, const Bounds *bounds, guint term, gboolean needs_votes)
{
  g_autoptr (GList) codes = g_hash_table_get_keys (states);
  g_autoptr (GArray) known = g_array_new (FALSE, FALSE, sizeof (guint64));

  for (const GList *code = codes; code != NULL; code = code->next)
    g_array_append_vals (known, code->data, 1);
  for (guint i = 0; i < known->len * bounds->n; i++)
    {
      Cluster cluster = decode (g_array_index (known, guint64, i / bounds->n), bounds->n);
      guchar *leader = cluster.logs[i % bounds->n];
      guint length = get_length (leader);
      guint n_votes = 0;

      if (i % bounds->n > 0 && memcmp (leader, cluster.logs[i % bounds->n - 1], MAX_LENGTH) == 0)
        continue;
      for (guint voter = 0; voter < bounds->n; voter++)
        n_votes += !needs_votes || rank (cluster.logs[voter]) <= rank (leader);
      for (guint end = length; end <= bounds->max_length && 2 * n_votes > bounds->n; end++)
        {
          memset (leader + length, (int) term, end - length);
          replicate (states, &cluster, leader, 0);
        }
    }
}

static GHashTable *
enumerate (const Bounds *bounds, guint n_terms, gboolean needs_votes)
{
  GHashTable *states = g_hash_table_new_full (hash_code, g_int64_equal, g_free, NULL);

  g_hash_table_add (states, g_new0 (guint64, 1));
  for (guint term = 1; term <= n_terms; term++)
    add_term (states, bounds, term, needs_votes);
  return states;
}

static void
compare_all (const Bounds *bounds)
{
  g_autoptr (GHashTable) reachable = enumerate (bounds, bounds->n_terms + bounds->n_spare, TRUE);
  g_autoptr (GHashTable) matching = enumerate (bounds, bounds->n_terms, FALSE);
  guint n_impossible = 0;
  guint n_missed = 0;
  GHashTableIter iter;
  gpointer code = NULL;

  for (g_hash_table_iter_init (&iter, reachable); g_hash_table_iter_next (&iter, &code, NULL);)
    {
      Cluster cluster = decode (*(guint64 *) code, bounds->n);

      assert_accepted (&cluster);
    }
  for (g_hash_table_iter_init (&iter, matching); g_hash_table_iter_next (&iter, &code, NULL);)
    if (!g_hash_table_contains (reachable, code))
      {
        Cluster cluster = decode (*(guint64 *) code, bounds->n);

        n_missed += find_impossible_term (&cluster) == 0;
        n_impossible++;
      }
  g_test_message ("%u nodes: %u reachable states; %u of %u with %u terms are impossible, and %u of those are missed",
                  bounds->n, g_hash_table_size (reachable), n_impossible, g_hash_table_size (matching), bounds->n_terms,
                  n_missed);
  g_assert_cmpuint (n_impossible, >, 0);
  g_assert_cmpuint (n_missed, <=, bounds->max_missed);
}

static void
test_small_states (void)
{
  static const Bounds quick[] = { { 2, 3, 4, 2, 0 }, { 3, 3, 4, 2, 0 }, { 4, 3, 4, 2, 33 }, { 5, 2, 4, 2, 0 } };
  static const Bounds slow[] = { { 3, 3, 7, 3, 0 }, { 4, 3, 5, 3, 225 }, { 5, 2, 6, 3, 160 }, { 5, 3, 4, 2, 0 } };

  for (guint i = 0; i < G_N_ELEMENTS (quick); i++)
    compare_all (g_test_slow () ? &slow[i] : &quick[i]);
}

int
main (int argc, char **argv)
{
  exercise_fixture_init (&argc, &argv);
  g_test_add_func ("/reachability/simulated-runs", test_simulated_runs);
  g_test_add_func ("/reachability/runs-without-no-ops", test_runs_without_no_ops);
  g_test_add_func ("/reachability/small-states", test_small_states);
  return g_test_run ();
}
