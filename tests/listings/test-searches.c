/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The model checker comes to the same verdict on a listing as on its C twin, with an equally short counterexample. The
 * numbers of states may differ, because the two keep their state differently.
 *
 * By default a sample is searched. With "-m slow", every property is, under every assumption and with each option. */

#include "twin.h"

#include "checker/explorer.h"
#include "protocols/registry.h"

#define STATES_MAX 100000

/* In bytes. The smaller limit ends a large search of the C twin early. */
#define C_MEMORY ELECTOR_EXPLORER_MIN_MEMORY
#define PYTHON_MEMORY (512 << 20)

typedef struct
{
  ElectorOutcome outcome;
  guint64 n_states;
  guint length; /* of the counterexample, without the example of what follows it */
} Result;

typedef struct
{
  guint n_nodes;
  ElectorAssumption assumption;
  ElectorProperty property;
  guint max_term;    /* 0: the default */
  guint max_pending; /* 0: the default */
} Query;

typedef struct
{
  guint n_compared;
  guint n_found;
} Tally;

/* The outcome is ELECTOR_OUTCOME_NONE if the model checker refuses the query. */
static Result
search (const ElectorProtocol *protocol, guint32 rules, const Query *query)
{
  g_autoptr (ElectorExplorer) explorer = NULL;
  const ElectorSearchFinding *finding = NULL;
  ElectorSearchProgress progress;
  ElectorSearch bounds;
  ElectorConfig config;
  Result result = { 0 };

  elector_config_init (&config, protocol, query->n_nodes);
  config.rules = rules;
  elector_search_init (&bounds, &config);
  elector_search_set_properties (&bounds, 1U << query->property);
  elector_search_set_assumption (&bounds, query->assumption);
  if (query->max_term > 0)
    bounds.max_term = query->max_term;
  if (query->max_pending > 0)
    bounds.max_pending = query->max_pending;
  bounds.n_threads = 1;
  bounds.max_memory = protocol->script != NULL ? PYTHON_MEMORY : C_MEMORY;
  explorer = elector_explorer_new (&bounds, NULL);
  if (explorer == NULL)
    return result;
  result.outcome = elector_explorer_run (explorer, NULL);
  elector_explorer_get_progress (explorer, &progress);
  result.n_states = progress.n_states;
  finding = elector_explorer_get_finding (explorer);
  if (result.outcome == ELECTOR_OUTCOME_FAILED)
    g_test_message ("%s", finding->error->message);
  if (result.outcome == ELECTOR_OUTCOME_FOUND)
    result.length = finding->how == ELECTOR_BREAK_NO_WAY ? finding->first_move : finding->moves->len;
  return result;
}

static void
compare (const ElectorProtocol *protocol, guint32 rules, ElectorScript *script, const Query *query, Tally *tally)
{
  g_autofree char *name = twin_describe (protocol, rules);
  Result c = search (protocol, rules, query);
  Result python;

  if (c.outcome == ELECTOR_OUTCOME_NONE || c.outcome >= ELECTOR_OUTCOME_MEMORY || c.n_states >= STATES_MAX)
    return;
  python = search (elector_script_get_protocol (script), 0, query);
  g_test_message ("%s, %u nodes, %s, %s: outcome %u/%u, steps %u/%u, states %" G_GUINT64_FORMAT "/%" G_GUINT64_FORMAT,
                  name, query->n_nodes, elector_assumptions[query->assumption].id,
                  elector_property_to_id (query->property), c.outcome, python.outcome, c.length, python.length,
                  c.n_states, python.n_states);
  if (python.outcome != c.outcome || python.length != c.length)
    g_test_fail_printf ("The verdicts differ for %s.", name);
  tally->n_compared++;
  tally->n_found += c.outcome == ELECTOR_OUTCOME_FOUND;
}

static void
compare_variant (const ElectorProtocol *protocol, guint32 rules, Tally *tally)
{
  g_autoptr (ElectorScript) script = twin_new (protocol, rules);

  for (guint n_nodes = 2; n_nodes <= 3; n_nodes++)
    for (guint assumption = 0; assumption < ELECTOR_N_ASSUMPTIONS; assumption++)
      for (guint property = 0; property < ELECTOR_N_PROPERTIES; property++)
        compare (protocol, rules, script, &(Query) { n_nodes, assumption, property }, tally);
}

static void
test_all (gconstpointer data)
{
  const ElectorProtocol *protocol = data;
  Tally tally = { 0 };

  compare_variant (protocol, 0, &tally);
  for (guint i = 0; i < protocol->n_rules; i++)
    compare_variant (protocol, 1U << i, &tally);
  g_test_message ("%u searches were compared.", tally.n_compared);
  g_assert_cmpuint (tally.n_compared, >, 0);
}

#define ASYNC ELECTOR_ASSUMPTION_ASYNCHRONOUS
#define SYNC ELECTOR_ASSUMPTION_SYNCHRONOUS
#define LOCKSTEP ELECTOR_ASSUMPTION_LOCKSTEP

/* A lease has no small lockstep search: its version grows without end. */
static const struct
{
  const char *algorithm;
  const char *rule;
  Query query;
} samples[] = {
  { "bully", NULL, { 3, ASYNC, ELECTOR_PROPERTY_AGREEMENT } },
  { "bully", NULL, { 3, SYNC, ELECTOR_PROPERTY_AVAILABILITY } },
  { "bully", NULL, { 3, SYNC, ELECTOR_PROPERTY_WRITES } },
  { "bully", NULL, { 3, LOCKSTEP, ELECTOR_PROPERTY_AVAILABILITY } },
  { "bully", NULL, { 3, LOCKSTEP, ELECTOR_PROPERTY_SINGLE_LEADER } },
  { "bully", "wait-forever", { 3, LOCKSTEP, ELECTOR_PROPERTY_AVAILABILITY } },
  { "bully", "needs-majority", { 3, SYNC, ELECTOR_PROPERTY_SINGLE_LEADER } },
  { "raft", NULL, { 3, ASYNC, ELECTOR_PROPERTY_TERM_LEADER, 1 } },
  { "raft", NULL, { 3, SYNC, ELECTOR_PROPERTY_SINGLE_LEADER } },
  { "raft", NULL, { 2, SYNC, ELECTOR_PROPERTY_WRITES } },
  { "raft", NULL, { 2, LOCKSTEP, ELECTOR_PROPERTY_AVAILABILITY } },
  { "raft", "forgets-vote", { 3, ASYNC, ELECTOR_PROPERTY_TERM_LEADER, 1 } },
  { "raft", "writes-alone", { 3, SYNC, ELECTOR_PROPERTY_WRITES } },
  { "raft", "equal-timeouts", { 3, LOCKSTEP, ELECTOR_PROPERTY_AVAILABILITY } },
  { "raft", "pre-vote", { 2, LOCKSTEP, ELECTOR_PROPERTY_TERM_LEADER } },
  { "raft", "log-repair", { 2, ASYNC, ELECTOR_PROPERTY_TERM_LEADER, 1 } },
  { "ring", NULL, { 3, ASYNC, ELECTOR_PROPERTY_SINGLE_LEADER } },
  { "ring", NULL, { 3, SYNC, ELECTOR_PROPERTY_AGREEMENT } },
  { "ring", NULL, { 3, LOCKSTEP, ELECTOR_PROPERTY_AVAILABILITY } },
  { "ring", "forward-everything", { 3, ASYNC, ELECTOR_PROPERTY_SINGLE_LEADER } },
  { "ring", "repair-ring", { 2, SYNC, ELECTOR_PROPERTY_SINGLE_LEADER } },
  { "lease", NULL, { 3, ASYNC, ELECTOR_PROPERTY_AGREEMENT } },
  { "lease", NULL, { 3, SYNC, ELECTOR_PROPERTY_WRITES } },
  { "kraft", NULL, { 2, ASYNC, ELECTOR_PROPERTY_TERM_LEADER, 1 } },
  { "kraft", NULL, { 3, SYNC, ELECTOR_PROPERTY_SINGLE_LEADER, .max_pending = 4 } },
  { "kraft", NULL, { 2, LOCKSTEP, ELECTOR_PROPERTY_SINGLE_LEADER, 1 } },
};

/* Every sample must be small enough to be compared. */
static void
test_samples (void)
{
  Tally tally = { 0 };

  for (gsize i = 0; i < G_N_ELEMENTS (samples); i++)
    {
      const ElectorProtocol *protocol = elector_registry_find_protocol (samples[i].algorithm);
      guint32 rules = samples[i].rule != NULL ? 1U << elector_protocol_find_rule (protocol, samples[i].rule) : 0;
      g_autoptr (ElectorScript) script = twin_new (protocol, rules);

      compare (protocol, rules, script, &samples[i].query, &tally);
    }
  g_assert_cmpuint (tally.n_compared, ==, G_N_ELEMENTS (samples));
  g_assert_cmpuint (tally.n_found, >, 0);
  g_assert_cmpuint (tally.n_found, <, tally.n_compared);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/listing-searches/samples", test_samples);
  if (g_test_slow ())
    twin_add_tests ("/listing-searches/all", test_all);
  return g_test_run ();
}
