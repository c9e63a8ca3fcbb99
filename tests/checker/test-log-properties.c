/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Model-checks the log properties. The oracles are the monitor, which replays every counterexample, and the searches
 * without reductions or with a list of messages. */

#include "explorer-fixture.h"

#include "checker/verdicts.h"
#include "core/given-text.h"
#include "protocols/raft.h"
#include "run-fixture.h"

#define BIT ELECTOR_PROPERTY_BIT
#define RULE(name) (1U << RAFT_RULE_##name)
#define FIGURE_8 "1 | - | 2"

typedef struct
{
  ElectorProperty property;
  guint32 rules;
  guint n_nodes;
  guint max_term;
  guint max_writes;
  const char *logs;
  const char *down;
  guint length; /* of the shortest counterexample; 0 if the property holds */
} Case;

/* The search has the default bounds. */
static ElectorSearch
make_log_search (const Case *self)
{
  ElectorConfig config;
  ElectorSearch search;

  elector_config_init (&config, &elector_raft, self->n_nodes);
  config.rules = self->rules;
  g_assert_true (self->logs == NULL || elector_config_parse_given (&config, ELECTOR_GIVEN_LOGS, self->logs, NULL));
  g_assert_true (self->down == NULL || elector_config_parse_given (&config, ELECTOR_GIVEN_DOWN, self->down, NULL));
  elector_search_init (&search, &config);
  elector_search_set_properties (&search, 1U << self->property);
  return search;
}

/* A property must hold although entries are committed. */
static void
assert_verdict (const ElectorSearch *search, guint length)
{
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (search, &progress);
  const ElectorSearchFinding *finding = elector_explorer_get_finding (explorer);

  g_assert_cmpuint (finding->moves->len, ==, length);
  g_assert_cmpuint (progress.outcome, ==, length > 0 ? ELECTOR_OUTCOME_FOUND : ELECTOR_OUTCOME_HOLDS);
  if (progress.outcome == ELECTOR_OUTCOME_FOUND)
    assert_happens_again (explorer);
  else
    g_assert_false (elector_search_is_vacuous (search, finding));
}

/* Each bug is found with the default bounds, within which correct Raft holds. */
static void
test_bug (gconstpointer data)
{
  const Case *bug = data;
  ElectorSearch search = make_log_search (bug);

  assert_verdict (&search, bug->length);
  search.config.rules = elector_search_repairs_logs (&search) ? RULE (LOG_REPAIR) : 0;
  assert_verdict (&search, 0);
}

static void
test_all_searches_agree (void)
{
  const ElectorProperty majority = ELECTOR_PROPERTY_COMMIT_MAJORITY;
  const ElectorProperty completeness = ELECTOR_PROPERTY_LEADER_COMPLETENESS;
  const ElectorProperty matching = ELECTOR_PROPERTY_LOG_MATCHING;
  const Case cases[] = {
    { majority, 0, 2, 2, 1 },
    { majority, RULE (LOG_REPAIR), 2, 2, 0 },
    { majority, RULE (IGNORES_LOG), 2, 2, 0 },
    { majority, RULE (IGNORES_LOG), 3, 2, 0, .length = 9 },
    { majority, RULE (IGNORES_LOG) | RULE (LOG_REPAIR), 3, 2, 0, .length = 9 },
    { completeness, 0, 2, 2, 1 },
    { completeness, RULE (LOG_REPAIR), 2, 4, 0, "1 | 2" },
    { completeness, RULE (IGNORES_LOG), 3, 2, 0, .length = 8 },
    { completeness, RULE (IGNORES_LOG) | RULE (LOG_REPAIR), 3, 2, 0, .length = 8 },
    { completeness, RULE (IGNORES_LOG), 3, 2, 0, .down = "3", .length = 9 },
    { matching, 0, 2, 2, 1 },
    { matching, RULE (LOG_REPAIR), 2, 3, 1, "1 | 2" },
    { matching, RULE (LIVE_MAJORITY), 2, 2, 1, "1 | -", .length = 5 },
    { matching, RULE (LIVE_MAJORITY) | RULE (LOG_REPAIR), 2, 2, 1, "1 | -", .length = 5 },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      ElectorSearch search = make_log_search (&cases[i]);

      g_test_message ("case %u", i);
      search.max_term = cases[i].max_term;
      search.max_writes = cases[i].max_writes;
      search.max_crashes = 0;
      assert_verdict (&search, cases[i].length);
      search.symmetry = FALSE;
      assert_verdict (&search, cases[i].length);
      search.reductions = 0;
      assert_verdict (&search, cases[i].length);
      elector_search_fall_back (&search);
      assert_verdict (&search, cases[i].length);
    }
}

/* Node 3 is down while nodes 1 and 2 commit an entry. It recovers, times out, and gets a vote. */
static void
test_from_run (void)
{
  for (guint32 rules = 0; rules < 4; rules++)
    {
      gboolean has_bug = (rules & 1) != 0;
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=raft\nnodes=3\ndown=3\nuntil=500ms\n"
                                               "[rules]\nignores-log=%s\nlog-repair=%s\n[faults]\n1=10ms campaign 1\n",
                                               has_bug ? "true" : "false", (rules & 2) != 0 ? "true" : "false");
      g_autoptr (ElectorScenario) start = run_fixture_make (text);
      ElectorSearch search;

      elector_question_init_search_from (&search, start);
      g_assert_cmpuint (search.properties, ==, BIT (TERM_LEADER) | BIT (TERM_VOTE) | ELECTOR_LOG_PROPERTIES);
      g_assert_cmpuint (search.max_term, ==, 2);
      search.properties = BIT (LEADER_COMPLETENESS);
      assert_verdict (&search, has_bug ? 5 : 0);
    }
}

static void
test_expensive_run (void)
{
  static const char *const runs[] = { "[run]\nalgorithm=raft\nnodes=7\nuntil=1s\n",
                                      "[run]\nalgorithm=raft\nnodes=5\nuntil=1s\n[rules]\npre-vote=true\n",
                                      "[run]\nalgorithm=kraft\nnodes=3\nuntil=1s\n" };

  for (guint i = 0; i < G_N_ELEMENTS (runs); i++)
    {
      g_autoptr (ElectorScenario) start = run_fixture_make (runs[i]);
      ElectorSearch search;

      elector_question_init_search_from (&search, start);
      g_assert_cmpuint (search.properties, ==, BIT (TERM_LEADER) | BIT (TERM_VOTE));
    }
}

/* Two of three nodes are down for good. */
static void
test_vacuous (void)
{
  ElectorSearch search = make_log_search (&(Case) { ELECTOR_PROPERTY_COMMIT_MAJORITY, 0, 3, .down = "2,3" });
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = NULL;

  search.can_recover = FALSE;
  explorer = explore (&search, &progress);
  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_HOLDS);
  g_assert_true (elector_search_is_vacuous (&search, elector_explorer_get_finding (explorer)));
}

/* Raft whose followers report a log that no leader has made. */
static void
step_with_foreign_log (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  elector_raft.step (state, input, effects);
  if (input->kind == ELECTOR_INPUT_MESSAGE && input->message.type == RAFT_APPEND)
    elector_effects_log (effects, 5, 9);
}

static void
test_unknown_log (void)
{
  ElectorProtocol protocol = elector_raft;
  ElectorSearch search;

  protocol.step = step_with_foreign_log;
  search = make_search (&protocol, 2, 0);
  assert_holds (&search);
  elector_search_set_properties (&search, BIT (LOG_MATCHING));
  assert_nothing_found (&search, ELECTOR_OUTCOME_TOO_MANY);
}

int
main (int argc, char *argv[])
{
  static const Case ignores_log = { ELECTOR_PROPERTY_LEADER_COMPLETENESS, RULE (IGNORES_LOG), 3, .length = 8 };
  static const Case counts_rejections = { ELECTOR_PROPERTY_COMMIT_MAJORITY, RULE (COUNTS_REJECTIONS), 3, .length = 13 };
  static const Case commits_old_terms = { ELECTOR_PROPERTY_LEADER_COMPLETENESS, RULE (COMMITS_OLD_TERMS), 3,
                                          .logs = FIGURE_8, .length = 11 };

  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  g_test_add_data_func ("/log-properties/ignores-log", &ignores_log, test_bug);
  g_test_add_data_func ("/log-properties/counts-rejections", &counts_rejections, test_bug);
  g_test_add_data_func ("/log-properties/commits-old-terms", &commits_old_terms, test_bug);
  g_test_add_func ("/log-properties/all-searches-agree", test_all_searches_agree);
  g_test_add_func ("/log-properties/from-run", test_from_run);
  g_test_add_func ("/log-properties/expensive-run", test_expensive_run);
  g_test_add_func ("/log-properties/vacuous", test_vacuous);
  g_test_add_func ("/log-properties/unknown-log", test_unknown_log);
  return g_test_run ();
}
