/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Searches anew, and compares with the verdicts that come with the program. With the name of their file as an argument:
 * makes all of them anew, or, if ELECTOR_VERDICTS is set, those whose key it matches as a regular expression. */

#include "checker/verdicts.h"

#include "protocols/registry.h"

#include <stdlib.h>

typedef void (*Visit) (const ElectorSearch *search, gpointer data);

/* Visits the searches of all questions, about all algorithms, with no rule switch on and with each. */
static void
visit_all (Visit visit, gpointer data)
{
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    for (guint k = 0; k < n; k++)
      {
        const ElectorProtocol *protocol = elector_registry_get_protocol (i);

        for (int rule = ELECTOR_RULE_NONE; rule < (int) protocol->n_rules; rule++)
          {
            ElectorSearch search;

            elector_question_init_search (&questions[k], protocol, rule, &search);
            if (elector_question_fits (&questions[k], protocol))
              visit (&search, data);
          }
      }
}

static ElectorExplorer *
run (const ElectorSearch *search)
{
  ElectorExplorer *explorer = elector_explorer_new (search, NULL);

  elector_explorer_run (explorer, NULL);
  return explorer;
}

typedef struct
{
  GKeyFile *before;
  GKeyFile *after;
  const char *path;
  const char *selection; /* a regular expression */
} Update;

static void
write_verdict (const ElectorSearch *search, gpointer data)
{
  Update *update = data;
  g_autofree char *key = elector_verdicts_make_key (search), *bounds = elector_search_format_bounds (search);
  g_auto (GStrv) names = g_key_file_get_keys (update->before, key, NULL, NULL);
  g_autoptr (ElectorExplorer) explorer = NULL;
  g_autofree char *text = NULL;
  ElectorSearch single = *search;
  ElectorSearchVerdict verdict;

  if (!g_regex_match_simple (update->selection, key, 0, 0))
    {
      for (guint i = 0; names != NULL && names[i] != NULL; i++)
        {
          g_autofree char *value = g_key_file_get_value (update->before, key, names[i], NULL);

          g_key_file_set_value (update->after, key, names[i], value);
        }
      return;
    }
  single.n_threads = 1; /* where a search stops at its memory limit depends on the number of threads */
  explorer = run (&single);
  text = elector_explorer_format_verdict (explorer);
  elector_verdicts_write (explorer, update->after, &verdict);
  g_key_file_remove_group (update->before, key, NULL); /* an interrupted update keeps what it has done */
  elector_verdicts_write (explorer, update->before, &verdict);
  g_key_file_save_to_file (update->before, update->path, NULL);
  g_print ("%s: %s: %s\n", search->config.protocol->id, bounds, text);
}

/* --- Tests --- */

/* Searches of more states are not made anew: they take seconds. */
#define QUICK 20000

/* How many of the quick ones are made anew: every fifth. */
#define SAMPLE 5

static void
compare (const ElectorSearch *search, gpointer data)
{
  guint *n = data;
  ElectorSearchVerdict known, verdict;
  g_autoptr (ElectorExplorer) explorer = NULL;
  g_autoptr (GKeyFile) store = g_key_file_new ();
  g_autoptr (ElectorScenario) run_known = NULL;

  g_assert_true (elector_verdicts_look_up (search, &known));
  run_known = elector_verdicts_load_run (search, "A title");
  g_assert_cmpint (run_known != NULL, ==, known.outcome == ELECTOR_OUTCOME_FOUND);
  if (run_known != NULL)
    g_assert_cmpstr (elector_scenario_get_title (run_known), ==, "A title");
  if (known.n_states > QUICK || (*n)++ % SAMPLE != 0)
    return;
  explorer = run (search);
  elector_verdicts_write (explorer, store, &verdict);
  g_assert_cmpint (verdict.outcome, ==, known.outcome);
  g_assert_cmpuint (verdict.n_states, ==, known.n_states);
  g_assert_cmpuint (verdict.n_moves, ==, known.n_moves);
  g_assert_cmpint (verdict.broken, ==, known.broken);
  g_assert_cmpint (verdict.vacant, ==, known.vacant);
  g_assert_cmpint (verdict.lacks_commit, ==, known.lacks_commit);
}

/* Every question has an answer that comes with the program, and it is still the right one. If not: "meson compile
 * verdicts" makes them anew. */
static void
test_known (void)
{
  guint n = 0;

  visit_all (compare, &n);
  g_assert_cmpuint (n, >, SAMPLE);
}

static void
assert_purpose (const char *algorithm, const char *rule, ElectorProperty property, gboolean breaks_with)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (algorithm);
  guint n;
  const ElectorQuestion *question = elector_questions_get (&n);
  ElectorSearch search;
  ElectorSearchVerdict verdict;

  while (question->property != property)
    question++;
  g_assert_true (elector_verdicts_find_purpose (question, protocol, elector_protocol_find_rule (protocol, rule),
                                                &search, &verdict));
  g_assert_cmpint (verdict.outcome == ELECTOR_OUTCOME_FOUND, ==, breaks_with);
}

/* These switches make the difference that their descriptions claim. */
static void
test_purposes (void)
{
  assert_purpose ("bully", "wait-forever", ELECTOR_PROPERTY_AGREEMENT, TRUE);
  assert_purpose ("ring", "forward-everything", ELECTOR_PROPERTY_SINGLE_LEADER, TRUE);
  assert_purpose ("raft", "forgets-vote", ELECTOR_PROPERTY_TERM_VOTE, TRUE);
  assert_purpose ("raft", "forgets-vote", ELECTOR_PROPERTY_TERM_LEADER, TRUE);
  assert_purpose ("raft", "counts-stale-votes", ELECTOR_PROPERTY_TERM_LEADER, TRUE);
  assert_purpose ("raft", "majority-of-live-nodes", ELECTOR_PROPERTY_TERM_LEADER, TRUE);
  assert_purpose ("raft", "equal-timeouts", ELECTOR_PROPERTY_AVAILABILITY, TRUE);
  assert_purpose ("raft", "writes-alone", ELECTOR_PROPERTY_WRITES, TRUE);
  assert_purpose ("raft", "pre-vote", ELECTOR_PROPERTY_STABILITY, FALSE);
  assert_purpose ("raft", "forgets-vote", ELECTOR_PROPERTY_WRITES, TRUE);
  assert_purpose ("raft", "counts-stale-votes", ELECTOR_PROPERTY_WRITES, TRUE);
  assert_purpose ("raft", "majority-of-live-nodes", ELECTOR_PROPERTY_WRITES, TRUE);
  assert_purpose ("raft", "ignores-log", ELECTOR_PROPERTY_WRITES, TRUE);
  assert_purpose ("raft", "ignores-log", ELECTOR_PROPERTY_LEADER_COMPLETENESS, TRUE);
  assert_purpose ("raft", "counts-rejections", ELECTOR_PROPERTY_COMMIT_MAJORITY, TRUE);
  assert_purpose ("raft", "commits-old-terms", ELECTOR_PROPERTY_LEADER_COMPLETENESS, TRUE);
  assert_purpose ("raft", "majority-of-live-nodes", ELECTOR_PROPERTY_LOG_MATCHING, TRUE);
}

static gboolean
can_happen (const char *algorithm, const char *rule, ElectorProperty property, gboolean at_rest)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (algorithm);
  guint n;
  const ElectorQuestion *question = elector_questions_get (&n);
  ElectorSearch search;
  ElectorSearchVerdict verdict;

  while (question->property != property || question->at_rest != at_rest)
    question++;
  elector_question_init_search (question, protocol,
                                rule != NULL ? elector_protocol_find_rule (protocol, rule) : ELECTOR_RULE_NONE,
                                &search);
  g_assert_true (elector_verdicts_look_up (&search, &verdict));
  return !verdict.is_no;
}

/* The answers agree with what the scenarios show. */
static void
test_answers (void)
{
  g_assert_true (can_happen ("bully", NULL, ELECTOR_PROPERTY_SINGLE_LEADER, TRUE));
  g_assert_true (can_happen ("raft", "leader-stickiness", ELECTOR_PROPERTY_STABILITY, FALSE));
  g_assert_false (can_happen ("raft", "refusal-resets-timer", ELECTOR_PROPERTY_AVAILABILITY, FALSE));
  g_assert_false (can_happen ("raft", NULL, ELECTOR_PROPERTY_WRITES, FALSE));
  for (guint i = ELECTOR_PROPERTY_COMMIT_MAJORITY; i <= ELECTOR_PROPERTY_LOG_MATCHING; i++)
    {
      g_assert_false (can_happen ("raft", NULL, (ElectorProperty) i, FALSE));
      g_assert_false (can_happen ("raft", "log-repair", (ElectorProperty) i, FALSE));
      g_assert_false (can_happen ("kraft", NULL, (ElectorProperty) i, FALSE));
    }
}

/* The answer about lost writes in Raft holds for any number of messages in flight, whichever option is on. */
static void
test_unbounded_writes (void)
{
  const ElectorProtocol *raft = elector_registry_find_protocol ("raft");
  guint n;
  const ElectorQuestion *question = elector_questions_get (&n);

  while (question->property != ELECTOR_PROPERTY_WRITES)
    question++;
  for (int rule = ELECTOR_RULE_NONE; rule < (int) raft->n_rules; rule++)
    {
      ElectorSearch search;
      ElectorSearchVerdict verdict;

      elector_question_init_search (question, raft, rule, &search);
      g_assert_true (elector_verdicts_look_up (&search, &verdict));
      if (verdict.outcome == ELECTOR_OUTCOME_FOUND)
        continue;
      search = elector_verdicts_get_search (&search);
      g_assert_cmpint (verdict.outcome, ==, ELECTOR_OUTCOME_HOLDS);
      g_assert_false (elector_search_lists_messages (&search));
      g_assert_false (verdict.vacant);
    }
}

/* A verdict is only known for the very same search. */
static void
test_same (void)
{
  guint n;
  ElectorSearch search;
  ElectorSearchVerdict verdict;

  elector_question_init_search (elector_questions_get (&n), elector_registry_find_protocol ("bully"),
                                ELECTOR_RULE_NONE, &search);
  g_assert_true (elector_verdicts_look_up (&search, &verdict));
#define TRY(change) \
  G_STMT_START { \
    ElectorSearch other = search; \
    other.change; \
    g_assert_false (elector_verdicts_look_up (&other, &verdict)); \
  } G_STMT_END
  TRY (config.n_nodes = 4);
  TRY (config.rules = 3);
  TRY (properties = 3);
  TRY (max_term = 9);
  TRY (max_timeouts = 9);
  TRY (max_pending = 9);
  TRY (max_crashes = 5);
  TRY (max_cuts = 5);
  TRY (max_losses = 5);
  TRY (max_duplicates = 5);
  TRY (max_writes = 5);
  TRY (partition = FALSE);
  TRY (heal = TRUE);
  TRY (fencing = TRUE);
  TRY (eventually = TRUE);
  TRY (can_recover = FALSE);
  TRY (exact = TRUE);
  TRY (symmetry = FALSE);
  TRY (max_memory = 1 << 25);
#undef TRY
}

/* A search that has fallen back is found under its question, and still names its bound. */
static void
test_fallen_back (void)
{
  g_autoptr (ElectorExplorer) explorer = NULL;
  g_autoptr (ElectorScenario) run = NULL;
  ElectorConfig config;
  ElectorSearch search;
  ElectorSearchVerdict verdict;

  elector_config_init (&config, elector_registry_find_protocol ("ring"), 3);
  config.rules = 1u << elector_protocol_find_rule (config.protocol, "repair-ring");
  elector_search_init (&search, &config);
  explorer = elector_explorer_new (&search, NULL);
  elector_explorer_run (explorer, NULL);
  elector_verdicts_write (explorer, NULL, &verdict);
  g_assert_true (elector_verdicts_look_up (&search, &verdict));
  run = elector_verdicts_load_run (&search, NULL);
  g_assert_nonnull (strstr (elector_scenario_get_description (run), "at most 24 messages"));
}

int
main (int argc, char *argv[])
{
  if (argc == 2 && argv[1][0] != '-')
    {
      g_autoptr (GKeyFile) before = g_key_file_new (), after = g_key_file_new ();
      const char *selection = g_getenv ("ELECTOR_VERDICTS");

      g_key_file_load_from_file (before, argv[1], G_KEY_FILE_NONE, NULL);
      visit_all (write_verdict, &(Update) { before, after, argv[1], selection != NULL ? selection : "" });
      return g_key_file_save_to_file (after, argv[1], NULL) ? EXIT_SUCCESS : EXIT_FAILURE;
    }
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/verdicts/known", test_known);
  g_test_add_func ("/verdicts/purposes", test_purposes);
  g_test_add_func ("/verdicts/answers", test_answers);
  g_test_add_func ("/verdicts/unbounded-writes", test_unbounded_writes);
  g_test_add_func ("/verdicts/same", test_same);
  g_test_add_func ("/verdicts/fallen-back", test_fallen_back);
  return g_test_run ();
}
