/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the search that does not count messages: leaving out what cannot matter changes neither the verdict nor the
 * length of the way. */

#include "check/explorer.h"

#include "protocols/raft.h"
#include "protocols/registry.h"

/* Where one search has no reductions, it may not end; then it must not have got as far as the other one found
 * something. */
#define MEMORY (G_GUINT64_CONSTANT (16) << 20)

/* With -m slow: all pairs, and more nodes. Otherwise one pair in so many. */
#define SAMPLE 24

/* Returns the length of the way, or 0 if nothing was found. */
static guint
find (const ElectorSearch *search, ElectorSearchProgress *progress)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorExplorer) explorer = elector_explorer_new (search, &error);

  g_assert_no_error (error);
  elector_explorer_run (explorer, NULL);
  elector_explorer_get_progress (explorer, progress);
  return elector_explorer_get_finding (explorer)->moves->len;
}

static void
assert_same (ElectorSearch search, guint n_nodes, guint32 reductions)
{
  ElectorSearchProgress all, fewer;
  guint length, other;

  elector_search_set_nodes (&search, n_nodes);
  search.max_memory = MEMORY;
  length = find (&search, &all);
  search.reductions = reductions;
  search.symmetry = reductions != 0;
  other = find (&search, &fewer);
  if (fewer.outcome == ELECTOR_OUTCOME_MEMORY)
    g_assert_true (length == 0 || length > fewer.depth);
  else
    g_assert_cmpuint (other, ==, length);
}

/* What a search finds that counts the messages under way, the one that does not finds too, and no later. */
static void
assert_covers (ElectorSearch search, guint n_nodes)
{
  ElectorSearchProgress any, counted;
  guint length, other;

  elector_search_set_nodes (&search, n_nodes);
  search.max_memory = MEMORY;
  search.max_losses = search.max_duplicates = 1; /* the first one counts, too, if a node has too many states */
  length = find (&search, &any);
  search.bounded = TRUE;
  other = find (&search, &counted);
  if (counted.outcome != ELECTOR_OUTCOME_FOUND)
    return;
  g_assert_cmpint (any.outcome, !=, ELECTOR_OUTCOME_HOLDS);
  g_assert_cmpuint (any.outcome == ELECTOR_OUTCOME_FOUND ? length : any.depth, <=, other);
}

/* For all properties that such a search can judge, alone. */
static void
assert_reductions (const ElectorProtocol *protocol, guint32 rules)
{
  const ElectorProperty properties[] = { ELECTOR_PROPERTY_SINGLE_LEADER, ELECTOR_PROPERTY_AVAILABILITY,
                                         ELECTOR_PROPERTY_TERM_LEADER, ELECTOR_PROPERTY_TERM_VOTE };
  ElectorConfig config;
  ElectorSearch search;

  elector_config_init (&config, protocol, 2);
  config.rules = rules;
  elector_search_init (&search, &config);
  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    {
      search.properties = 1u << properties[i];
      if (!elector_protocol_knows (protocol, properties[i]))
        continue;
      assert_same (search, 2, 0);
      assert_same (search, 3, 0);
      assert_same (search, 3, ELECTOR_REDUCTION_MERGE);
      assert_covers (search, 3);
      for (guint n = 4; n <= 5 && !g_test_quick (); n++)
        assert_same (search, n, ELECTOR_REDUCTION_MERGE);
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
