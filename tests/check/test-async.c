/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the search that does not count messages: leaving out what cannot matter changes neither the verdict nor the
 * length of the way. */

#include "check/explorer.h"

#include "protocols/raft.h"
#include "protocols/registry.h"

#include <string.h>

/* A search without reductions may not end; then it must not have got as far as the other one found something. */
#define MEMORY ((g_test_quick () ? G_GUINT64_CONSTANT (16) : G_GUINT64_CONSTANT (64)) << 20)

/* With -m slow: all pairs, and more nodes. Otherwise one pair in so many. */
#define SAMPLE 24

#define MAX_NODES 5

typedef struct
{
  ElectorSearchProgress progress;
  guint length; /* of the way, or 0 if nothing was found */
} Result;

/* How much was compared, for each number of nodes. */
static struct
{
  guint n_ended;   /* both searches came to a verdict */
  guint n_stopped; /* they were compared only as far as both got */
  guint least_depth;
  guint n_plain;   /* the search without machines came to a verdict */
} tally[MAX_NODES + 1];

static Result
find (const ElectorSearch *search)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorExplorer) explorer = elector_explorer_new (search, &error);
  g_autoptr (ElectorScenario) run = NULL;
  Result result;

  g_assert_no_error (error);
  elector_explorer_run (explorer, NULL);
  run = elector_explorer_make_scenario (explorer); /* it asserts that each step can happen */
  elector_explorer_get_progress (explorer, &result.progress);
  result.length = elector_explorer_get_finding (explorer)->moves->len;
  return result;
}

static gboolean
has_ended (const Result *result)
{
  return result->progress.outcome == ELECTOR_OUTCOME_HOLDS || result->progress.outcome == ELECTOR_OUTCOME_FOUND;
}

/* all is what search comes to. */
static void
assert_same (ElectorSearch search, const Result *all, guint32 reductions)
{
  guint n = search.config.n_nodes;
  Result fewer;

  search.reductions = reductions;
  search.symmetry = reductions != 0;
  fewer = find (&search);
  if (has_ended (&fewer))
    {
      g_assert_cmpint (fewer.progress.outcome, ==, all->progress.outcome);
      g_assert_cmpuint (fewer.length, ==, all->length);
      tally[n].n_ended++;
      return;
    }
  g_assert_true (all->length == 0 || all->length > fewer.progress.depth);
  if (tally[n].n_stopped++ == 0 || fewer.progress.depth < tally[n].least_depth)
    tally[n].least_depth = fewer.progress.depth;
}

/* What another search finds, the one that came to any finds too, and no later. */
static void
assert_covers (const Result *any, const Result *other)
{
  if (other->progress.outcome != ELECTOR_OUTCOME_FOUND)
    return;
  g_assert_cmpint (any->progress.outcome, !=, ELECTOR_OUTCOME_HOLDS);
  g_assert_cmpuint (has_ended (any) ? any->length : any->progress.depth, <=, other->length);
}

/* The search that counts messages finds nothing else. The one without machines finds the same, while it has room. */
static void
assert_like_exact (const ElectorSearch *search, const Result *all)
{
  ElectorSearch counting = *search, plain = *search;
  Result other;

  counting.bounded = TRUE;
  counting.max_losses = counting.max_duplicates = 1;
  other = find (&counting);
  assert_covers (all, &other);
  elector_search_fall_back (&plain);
  other = find (&plain);
  assert_covers (all, &other);
  if (other.progress.n_full == 0)
    assert_covers (&other, all);
  tally[3].n_plain += has_ended (&other);
}

static void
assert_with_nodes (ElectorSearch search, guint n_nodes)
{
  Result all;

  elector_search_set_nodes (&search, n_nodes);
  all = find (&search);
  if (n_nodes <= 3)
    assert_same (search, &all, 0);
  if (n_nodes >= 3)
    assert_same (search, &all, ELECTOR_REDUCTION_MERGE);
  if (n_nodes == 3)
    assert_like_exact (&search, &all);
}

/* For all properties that such a search can judge, alone. Pre-vote has so many states that one term is tried, too. */
static void
assert_reductions (const ElectorProtocol *protocol, guint32 rules)
{
  const ElectorProperty properties[] = { ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_PROPERTY_AVAILABILITY,
                                         ELECTOR_PROPERTY_TERM_LEADER, ELECTOR_PROPERTY_TERM_VOTE };
  gboolean has_pre_vote = protocol == &elector_raft && (rules >> RAFT_RULE_PRE_VOTE & 1) != 0;
  gboolean is_pair = (rules & (rules - 1)) != 0;
  ElectorConfig config;
  ElectorSearch search;

  elector_config_init (&config, protocol, 2);
  config.rules = rules;
  g_test_message ("%s, rules 0x%x", protocol->id, rules);
  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    {
      if (!elector_protocol_knows (protocol, properties[i]))
        continue;
      elector_search_init (&search, &config);
      search.properties = 1u << properties[i];
      search.max_memory = MEMORY;
      for (guint n = 2; n <= (g_test_quick () || (has_pre_vote && is_pair) ? 3 : MAX_NODES); n++)
        assert_with_nodes (search, n);
      search.max_term = 1;
      if (has_pre_vote)
        assert_with_nodes (search, 3);
    }
}

/* All rule switches, alone and in pairs. */
static void
test_reductions (gconstpointer data)
{
  const ElectorProtocol *protocol = data;

  assert_reductions (protocol, 0);
  for (guint i = 0; i < protocol->n_rules; i++)
    for (guint k = i; k < protocol->n_rules; k++)
      if (!g_test_quick () || g_test_rand_int_range (0, SAMPLE) == 0)
        assert_reductions (protocol, 1u << i | 1u << k);
  for (guint n = 2; n <= MAX_NODES; n++)
    if (tally[n].n_stopped > 0)
      g_test_message ("%u nodes: %u comparisons to the end, %u to a depth of %u or more", n, tally[n].n_ended,
                      tally[n].n_stopped, tally[n].least_depth);
    else if (tally[n].n_ended > 0)
      g_test_message ("%u nodes: %u comparisons, all to the end", n, tally[n].n_ended);
  g_test_message ("3 nodes without machines: %u comparisons to the end", tally[3].n_plain);
  memset (tally, 0, sizeof tally);
}

int
main (int argc, char *argv[])
{
  /* The lease is always searched with a bound on messages, and without these reductions. */
  static const char *const ids[] = { "bully", "ring", "raft", "kraft" };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      g_autofree char *path = g_strdup_printf ("/async/reductions/%s", ids[i]);

      g_test_add_data_func (path, elector_registry_find_protocol (ids[i]), test_reductions);
    }
  return g_test_run ();
}
