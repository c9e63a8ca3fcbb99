/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the search that does not count messages: leaving out what cannot matter changes neither the verdict nor the
 * length of the way. */

#include "explorer-fixture.h"

#include "base/explorer-crew.h"
#include "protocols/raft.h"
#include "protocols/registry.h"

/* A search without reductions may not end; then it must not have got as far as the other one found something. */
#define MEMORY ((g_test_quick () ? G_GUINT64_CONSTANT (16) : G_GUINT64_CONSTANT (64)) << 20)

/* Such a question is asked again with this bound on timeouts. */
#define FEW_TIMEOUTS 2

/* With -m slow: all pairs of rule switches, and up to MAX_NODES. Otherwise so many pairs, and up to 3 nodes. */
#define SAMPLE 1
#define MAX_NODES 5

typedef struct
{
  ElectorSearchProgress progress;
  guint length; /* of the way, or 0 if nothing was found */
} Result;

/* How far two searches were compared. */
typedef enum
{
  REACH_END,          /* both came to a verdict */
  REACH_FEW_TIMEOUTS, /* as far as both got, and to a verdict with FEW_TIMEOUTS */
  REACH_DEPTH,        /* only as far as both got */
  N_REACHES
} Reach;

/* All combinations of rule switches that are tried for an algorithm. */
typedef struct
{
  const ElectorProtocol *protocol;
  GArray *rules;                       /* guint32 */
  int tally[MAX_NODES + 1][N_REACHES]; /* atomic: the comparisons, for each number of nodes */
  int n_plain;                         /* atomic: those in which the search without machines came to a verdict */
} Trial;

static Result
find (const ElectorSearch *search)
{
  Result result;
  g_autoptr (ElectorExplorer) explorer = explore (search, &result.progress);
  g_autoptr (ElectorScenario) run = elector_explorer_make_scenario (explorer); /* asserts that each step can happen */

  result.length = elector_explorer_get_finding (explorer)->moves->len;
  return result;
}

/* Several threads compare searches, so a failure has to name its own. */
static void
assert_agree (gboolean agree, const ElectorSearch *search, const Result *one, const Result *other)
{
  if (!agree)
    g_error ("%s, %s, properties 0x%x, reductions %u: outcome %d, length %u, depth %u against %d, %u, %u",
             search->config.protocol->id, elector_search_format_bounds (search), search->properties, search->reductions,
             one->progress.outcome, one->length, one->progress.depth, other->progress.outcome, other->length,
             other->progress.depth);
}

static gboolean
has_ended (const Result *result)
{
  return result->progress.outcome == ELECTOR_OUTCOME_HOLDS || result->progress.outcome == ELECTOR_OUTCOME_FOUND;
}

/* all is what search comes to. Returns what it comes to with only these reductions. */
static Result
assert_same (ElectorSearch search, const Result *all, guint32 reductions)
{
  Result fewer;

  search.reductions = reductions;
  search.symmetry = reductions != 0;
  fewer = find (&search);
  assert_agree (has_ended (&fewer) ? fewer.progress.outcome == all->progress.outcome && fewer.length == all->length
                                   : all->length == 0 || all->length > fewer.progress.depth,
                &search, all, &fewer);
  return fewer;
}

static Reach
compare (ElectorSearch search, const Result *all, guint32 reductions)
{
  g_autofree char *bounds = elector_search_format_bounds (&search);
  Result fewer = assert_same (search, all, reductions), bounded;
  guint depth = has_ended (all) ? fewer.progress.depth : MIN (fewer.progress.depth, all->progress.depth);

  if (has_ended (&fewer))
    return REACH_END;
  search.max_timeouts = FEW_TIMEOUTS;
  bounded = find (&search);
  fewer = assert_same (search, &bounded, reductions);
  if (has_ended (&fewer))
    return REACH_FEW_TIMEOUTS;
  g_test_message ("only to depth %u: %s, properties 0x%x, reductions %u", depth, bounds, search.properties, reductions);
  return REACH_DEPTH;
}

/* Whether the search that came to any finds what another one has found, and no later. */
static gboolean
covers (const Result *any, const Result *other)
{
  return other->progress.outcome != ELECTOR_OUTCOME_FOUND
         || (any->progress.outcome != ELECTOR_OUTCOME_HOLDS
             && (has_ended (any) ? any->length : any->progress.depth) <= other->length);
}

/* The search that counts messages finds nothing else. The one without machines finds the same, while it has room. */
static void
assert_like_exact (Trial *self, const ElectorSearch *search, const Result *all)
{
  ElectorSearch counting = *search, plain = *search;
  Result other;

  counting.bounded = TRUE;
  counting.max_losses = counting.max_duplicates = 1;
  other = find (&counting);
  assert_agree (covers (all, &other), &counting, all, &other);
  elector_search_fall_back (&plain);
  other = find (&plain);
  assert_agree (covers (all, &other) && (other.progress.n_full > 0 || covers (&other, all)), &plain, all, &other);
  g_atomic_int_add (&self->n_plain, has_ended (&other));
}

static void
assert_with_nodes (Trial *self, ElectorSearch search, guint n_nodes)
{
  Result all;

  elector_search_set_nodes (&search, n_nodes);
  all = find (&search);
  if (n_nodes <= 3)
    g_atomic_int_inc (&self->tally[n_nodes][compare (search, &all, 0)]);
  if (n_nodes >= 3)
    g_atomic_int_inc (&self->tally[n_nodes][compare (search, &all, ELECTOR_REDUCTION_MERGE)]);
  if (n_nodes == 3)
    assert_like_exact (self, &search, &all);
}

/* For all properties that such a search can judge, alone. Pre-vote has so many states that one term is tried, too. */
static void
assert_reductions (gpointer data, guint worker, guint item)
{
  Trial *self = data;
  const ElectorProtocol *protocol = self->protocol;
  guint32 rules = g_array_index (self->rules, guint32, item);
  const ElectorProperty properties[] = { ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_PROPERTY_AVAILABILITY,
                                         ELECTOR_PROPERTY_TERM_LEADER, ELECTOR_PROPERTY_TERM_VOTE };
  gboolean has_pre_vote = protocol == &elector_raft && (rules >> RAFT_RULE_PRE_VOTE & 1) != 0;
  gboolean is_pair = (rules & (rules - 1)) != 0;
  ElectorConfig config;
  ElectorSearch search;

  elector_config_init (&config, protocol, 2);
  config.rules = rules;
  g_test_message ("%s, %u of %u: rules 0x%x", protocol->id, item + 1, self->rules->len, rules);
  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    {
      if (!elector_protocol_knows (protocol, properties[i]))
        continue;
      elector_search_init (&search, &config);
      search.properties = 1u << properties[i];
      search.max_memory = MEMORY;
      search.n_threads = 1;
      for (guint n = 2; n <= (g_test_quick () || (has_pre_vote && is_pair) ? 3 : MAX_NODES); n++)
        assert_with_nodes (self, search, n);
      search.max_term = 1;
      if (has_pre_vote)
        assert_with_nodes (self, search, 3);
    }
}

/* All rule switches, alone and in pairs. Each core takes one of them at a time: only one builds the machines of a
 * search. */
static void
test_reductions (gconstpointer data)
{
  g_autoptr (GArray) all = g_array_set_size (g_array_new (FALSE, TRUE, sizeof (guint32)), 1);
  Trial trial = { .protocol = data, .rules = all };

  for (guint i = 0; i < trial.protocol->n_rules; i++)
    for (guint k = i; k < trial.protocol->n_rules; k++)
      g_array_append_vals (all, &(guint32) { 1u << i | 1u << k }, 1);
  while (g_test_quick () && all->len > 1 + SAMPLE)
    g_array_remove_index (all, (guint) g_test_rand_int_range (1, (int) all->len));
  elector_share_out (g_get_num_processors (), assert_reductions, &trial, all->len);
  for (guint n = 2; n <= (g_test_quick () ? 3 : MAX_NODES); n++)
    g_test_message ("%u nodes: %d comparisons to the end, %d to the end with %d timeouts, %d only to some depth", n,
                    trial.tally[n][REACH_END], trial.tally[n][REACH_FEW_TIMEOUTS], FEW_TIMEOUTS,
                    trial.tally[n][REACH_DEPTH]);
  g_test_message ("3 nodes without machines: %d comparisons to the end", trial.n_plain);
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
