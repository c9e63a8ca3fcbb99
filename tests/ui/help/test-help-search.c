/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Needs no display. With "--query TEXT…", prints the first results of each query instead of testing. */

#include "lessons/elector-lesson.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "script/shipped/shipped.h"
#include "textbook/exercise.h"
#include "ui/views/help/help-search.h"
#include "ui/views/help/text-index.h"

#include <glib/gi18n.h>
#include <locale.h>
#include <string.h>

/* --- Words and ranking --- */

static ElectorTextIndex *
create_index (const char *stop_words)
{
  g_autoptr (GError) error = NULL;
  ElectorTextIndex *index = elector_text_index_new (stop_words, &error);

  g_assert_no_error (error);
  return index;
}

/* The order is a string of the documents' numbers, the best first. */
static void
assert_order (ElectorTextIndex *index, const char *query, const char *expected)
{
  g_autoptr (GArray) results = elector_text_index_search (index, query, 9);
  g_autoptr (GString) order = g_string_new (NULL);

  for (guint i = 0; i < results->len; i++)
    g_string_append_printf (order, "%u", g_array_index (results, guint, i));
  if (!g_str_equal (order->str, expected))
    g_test_fail_printf ("“%s” finds “%s” instead of “%s”", query, order->str, expected);
}

/* Each form of a word finds the document that has only the first form, and no other document. */
static void
test_word_forms (void)
{
  static const char *const families[] = {
    "elect elects elected electing election elections",
    "vote votes voted voting",
    "commit commits committed committing",
    "partition partitions partitioned",
    "entry entries",
    "fail failed",
    "failure failures",
    "recover recovers recovered",
    "leader leaders",
    "forget forgets forgot forgotten",
    "crash crashes crashed",
    "random randomly randomized randomness",
    "transfer transfers transferred transferring",
    "node nodes",
    "größe GRÖSSE grosse",
    "wahlen Wahl wählen",
  };
  g_autoptr (ElectorTextIndex) index = create_index ("");

  for (gsize i = 0; i < G_N_ELEMENTS (families); i++)
    {
      g_auto (GStrv) words = g_strsplit (families[i], " ", -1);

      elector_text_index_add_document (index, (ElectorTextDocument) { .weight = 1 });
      elector_text_index_add_text (index, ELECTOR_TEXT_BODY, words[0], NULL);
    }
  elector_text_index_finish (index);
  for (guint i = 0; i < G_N_ELEMENTS (families); i++)
    {
      g_auto (GStrv) words = g_strsplit (families[i], " ", -1);
      g_autofree char *number = g_strdup_printf ("%u", i);

      for (guint k = 0; words[k] != NULL; k++)
        {
          /* The last word of a query would also match as a prefix. */
          g_autofree char *query = g_strconcat (words[k], " xyzzy", NULL);

          assert_order (index, query, number);
        }
    }
}

static void
test_ranking (void)
{
  static const char *const documents[][3] = {
    { "Apples", "An orchard has red apples and green pears.", NULL },
    { "Pears", "A green orchard has pears.", NULL },
    { "Storage", "Set shelfLife and cold_room for the harvest.", NULL },
    { "Cherries", "Birds steal cherries.", "Vögel stehlen Kirschen." },
    /* BM25 gives no weight to a word that half of the documents have. */
    { "Bees", "Bees visit blossoms in spring.", NULL },
    { "Frost", "Late frost kills blossoms.", NULL },
    { "Ladders", "Tall trees need ladders.", NULL },
    { "Cider", "Juice ferments in barrels.", NULL },
  };
  static const char *const cases[][2] = {
    { "pear", "10" },
    { "What is an apple?", "0" },
    { "green pears xyzzy", "10" },
    { "green orchard", "10" },
    { "red orchard", "01" },
    { "shelf life", "2" },
    { "shelflife", "2" },
    { "coldRoom", "2" },
    { "cold-room", "2" },
    { "harv", "2" },
    { "harvset", "2" },
    { "har vest", "2" },
    { "crop", "2" },
    { "stealing bird", "3" },
    { "vogel", "3" },
    { "KIRSCHE", "3" },
    { "an", "" },
    { "plum", "" },
    { "cherries NOT birds", "3" },
    { "cherries -birds", "3" },
    { "title:birds", "3" },
    { "\"birds steal\" AND plum", "3" },
    { "NEAR(birds plum, 1)", "3" },
    { "^steal", "3" },
  };
  g_autoptr (ElectorTextIndex) index = create_index ("a an and is what");

  for (gsize i = 0; i < G_N_ELEMENTS (documents); i++)
    {
      elector_text_index_add_document (index, (ElectorTextDocument) { .weight = 1 });
      elector_text_index_add_text (index, ELECTOR_TEXT_TITLE, documents[i][0], NULL);
      elector_text_index_add_text (index, ELECTOR_TEXT_BODY, documents[i][1], documents[i][2]);
    }
  elector_text_index_add_synonym (index, "crops", "harvest");
  elector_text_index_finish (index);
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    assert_order (index, cases[i][0], cases[i][1]);
}

/* --- The manual, the lessons and the scenarios --- */

/* Returns a line for each result, such as "help/glossary.md#term", "lesson figure-8", or "scenario fencing". A step is
 * "lesson figure-8 3", and counts from 1. */
static char *
list_results (const char *query, guint limit)
{
  g_autoptr (GPtrArray) topics = elector_help_search (query, limit);
  GString *list = g_string_new (NULL);

  g_assert_cmpuint (topics->len, <=, limit);
  for (guint i = 0; i < topics->len; i++)
    {
      const ElectorHelpTopic *topic = g_ptr_array_index (topics, i);

      if (topic->kind == ELECTOR_HELP_TOPIC_SECTION)
        g_string_append_printf (list, "%s#%s\n", topic->location.page->path, topic->location.heading->anchor);
      else if (topic->kind == ELECTOR_HELP_TOPIC_OPTION)
        g_string_append_printf (list, "option %s\n", topic->id);
      else if (topic->kind == ELECTOR_HELP_TOPIC_PRESET)
        g_string_append_printf (list, "preset %s\n", topic->id);
      else if (topic->kind == ELECTOR_HELP_TOPIC_EXERCISE)
        g_string_append_printf (list, "exercise %s\n", topic->id);
      else if (topic->kind == ELECTOR_HELP_TOPIC_CODE)
        g_string_append_printf (list, "code %s %u: %s\n", topic->id, topic->step + 1, topic->title);
      else if (topic->kind == ELECTOR_HELP_TOPIC_STEP)
        g_string_append_printf (list, "lesson %s %u\n", topic->id, topic->step + 1);
      else
        g_string_append_printf (list, "%s %s\n", topic->kind == ELECTOR_HELP_TOPIC_LESSON ? "lesson" : "scenario",
                                topic->id);
    }
  return g_string_free (list, FALSE);
}

/* The pattern is a regular expression for the end of a line of list_results(). */
static void
assert_finds (const char *query, guint limit, const char *pattern)
{
  g_autofree char *list = list_results (query, limit);
  g_autofree char *line = g_strconcat (pattern, "$", NULL);

  if (!g_regex_match_simple (line, list, G_REGEX_MULTILINE, 0))
    {
      g_test_message ("“%s” does not find %s, but\n%s", query, pattern, list);
      g_test_fail ();
    }
}

static void
test_presets (void)
{
  assert_finds ("electionTimeoutMillis", 3, "preset mongodb");
  assert_finds ("does my etcd cluster survive a lost site", 3, "preset etcd");
  assert_finds ("my zookeeper settings", 3, "preset zookeeper");
}

static void
test_exercises (void)
{
  assert_finds ("figure 7 who can be elected", 2, "exercise raft");
  assert_finds ("which nodes can be elected in figure 7", 3, "exercise raft");
  assert_finds ("who can be leader with the logs of figure 7", 3, "exercise raft");
  assert_finds ("bully how many messages are sent", 3, "exercise bully");
  assert_finds ("how many messages does an election take", 2, "lesson election-cost.*");
  assert_finds ("chang roberts exercise who wins", 3, "exercise ring");
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *query = g_strconcat (_ (protocol->name), " exercise", NULL);
      g_autofree char *result = g_strconcat ("exercise ", protocol->id, NULL);
      g_autofree char *list = list_results (query, 20);

      if (elector_exercise_accepts (protocol, NULL))
        assert_finds (query, 3, result);
      else
        g_assert_null (strstr (list, result));
    }
}

static void
test_terms (void)
{
  static const char *const best[][2] = {
    { "term", "glossary.md#term" },
    { " Terms", "glossary.md#term" },
    { "What is a term?", "glossary.md#term" },
    { "term xyzzy", "glossary.md#term" },
    { "split-brain", "glossary.md#split-brain" },
    { "leade", "glossary.md#leader" },
    { "fenc", "glossary.md#fencing-token" },
    { "ballot", "glossary.md#term" },
    { "master", "glossary.md#leader" },
    { "prevote", "glossary.md#pre-vote" },
    { "hearbeat", "glossary.md#heartbeat" },
    { "election restriction", "glossary.md#election-restriction" },
    { "commit", "glossary.md#commit" },
    { "committed", "glossary.md#committed" },
    { "commitIndex", "glossary.md#commit" },
    { "nextIndex", "glossary.md#nextindex" },
    { "next index", "glossary.md#nextindex" },
    { "next_index", "glossary.md#nextindex" },
    { "matchIndex", "glossary.md#matchindex" },
    { "Figure 7", "glossary.md#figure-7" },
    { "Figure 8", "glossary.md#figure-8" },
    { "log matching", "glossary.md#log-matching" },
    { "leader completeness", "glossary.md#leader-completeness" },
    { "raft", "raft.md#raft" },
    { "bully message complexity", "bully.md#message-complexity" },
    { "how do I partition the network", "how-do-i.md#partition-the-network" },
  };
  static const char *const nothing[] = { "", " ", "?", "<&>", "xyzzy", "项" };

  for (gsize i = 0; i < G_N_ELEMENTS (best); i++)
    assert_finds (best[i][0], 1, best[i][1]);
  for (gsize i = 0; i < G_N_ELEMENTS (nothing); i++)
    {
      g_autofree char *list = list_results (nothing[i], 3);

      g_assert_cmpstr (list, ==, "");
    }
}

static void
test_questions (void)
{
  assert_finds ("why is leader election hard", 1, "lesson rings 1");
  assert_finds ("how long does bully take", 1, "lesson election-cost 3");
  assert_finds ("logicalclock", 3, "code zookeeper 10: .*");
  assert_finds ("add a node", 1, ".*how-do-i.*add-or-remove-a-node.*");
  assert_finds ("why odd number of nodes", 3, "lesson how-many-nodes.*");
  assert_finds ("leaseDuration renewDeadline", 3, "algorithms/lease.md.*");
  assert_finds ("higher term rejoins", 3, "scenario flaky-follower");
  assert_finds ("higher term rejoins", 3, "pre-vote");
  assert_finds ("etcd slow disk", 3, "scenario etcd-slow-disk");
  assert_finds ("votedFor", 5, "scenario double-vote");
  assert_finds ("votedFor", 5, "lesson raft-election \\d+");
  assert_finds ("choose election timeout", 3, "glossary.md#election-timeout");
  assert_finds ("choose election timeout", 3, "how-do-i.md#choose-an-election-timeout");
  assert_finds ("how does a client find the leader", 3, "glossary.md#client");
  assert_finds ("is a redis lock safe", 3, "glossary.md#lease");
  assert_finds ("two candidates get the same number of votes", 3, "glossary.md#split-vote");
  assert_finds ("linearizable", 1, "glossary.md#linearizable");
  assert_finds ("stale read", 3, "glossary.md#stale-read");
  assert_finds ("stale read", 3, "scenario stale-read");
  assert_finds ("primary backup", 1, "glossary.md#primary-backup-replication");
  assert_finds ("mongodb default read", 3, "lesson up-to-date 1[0-2]");
  assert_finds ("etcd default read", 3, "lesson up-to-date (9|12)");
}

/* Does all that the window does with a query. An error of SQLite is a critical warning, which fails the test. */
static void
show_results (const char *query)
{
  g_autoptr (GPtrArray) topics = elector_help_search (query, 5);
  g_autofree char *unmatched = elector_help_format_unmatched (query);

  g_assert_true (unmatched == NULL || g_utf8_validate (unmatched, -1, NULL));
  for (guint i = 0; i < topics->len; i++)
    {
      g_autofree char *excerpt = elector_help_topic_make_excerpt (g_ptr_array_index (topics, i), query);

      g_assert_true (g_utf8_validate (excerpt, -1, NULL));
    }
}

/* The operators of FTS5 and SQL are text, and so are invalid bytes. */
static void
test_syntax (void)
{
  static const char *const signs[] = { "\"", "\"\"", "'",     "*",    "-",    "+",    "^",       ":",
                                       "(",  ")",    "{",     "}",    ",",    ";",    "%",       "\\",
                                       "_",  "\n",   " AND ", " OR ", "\xff", "\xc3", "\xcc\x81" };
  static const char *const operators[] = { "NOT",
                                           "NOT quorum",
                                           "quorum NOT",
                                           "NEAR",
                                           "NEAR(",
                                           "NEAR(a b, x)",
                                           "body: quorum",
                                           "nowhere : quorum",
                                           "'); DROP TABLE stems; --" };

  for (gsize i = 0; i < G_N_ELEMENTS (signs); i++)
    {
      g_autofree char *before = g_strconcat (signs[i], "quorum", NULL);
      g_autofree char *after = g_strconcat ("quorum", signs[i], NULL);
      g_autofree char *between = g_strconcat ("split", signs[i], "brain", NULL);

      show_results (signs[i]);
      show_results (between);
      assert_finds (before, 1, "glossary.md#quorum");
      assert_finds (after, 1, "glossary.md#quorum");
    }
  for (gsize i = 0; i < G_N_ELEMENTS (operators); i++)
    show_results (operators[i]);
  assert_finds ("quorum", 1, "glossary.md#quorum");
}

static void
test_long_input (void)
{
  static const char *const units[] = { "q", "ä", "quorum ", "a-", "aB", "\"(" };

  for (gsize i = 0; i < G_N_ELEMENTS (units); i++)
    {
      g_autoptr (GString) query = g_string_new ("quorum ");

      while (query->len < 200000)
        g_string_append (query, units[i]);
      show_results (query->str);
      assert_finds (query->str, 30, "glossary.md#quorum");
    }
}

static void
test_option_ids (void)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      for (guint k = 0; k < protocol->n_rules; k++)
        {
          g_autofree char *result = g_strconcat ("option ", protocol->rules[k].id, NULL);

          assert_finds (protocol->rules[k].id, 3, result);
        }
    }
}

/* The stemmer does not relate these words to those of the results. */
static void
test_irregular_forms (void)
{
  assert_finds ("why did my cluster lose its leader", 3, "how-do-i.md#find-out-why-my-real-cluster-lost-its-leader");
  assert_finds ("forgot", 5, "(scenario double-vote|option forgets-vote)");
  assert_finds ("randomly", 10, "option equal-timeouts");
  assert_finds ("leadership completeness", 1, "glossary.md#leader-completeness");
  assert_finds ("byzantine fail xyzzy", 1, "glossary.md#byzantine-failure");
}

static void
test_excerpt (void)
{
  g_autoptr (GPtrArray) topics = elector_help_search ("ballot", 1);
  g_autofree char *excerpt = elector_help_topic_make_excerpt (g_ptr_array_index (topics, 0), "ballot");

  g_assert_cmpstr (excerpt, ==, "Kafka and ZooKeeper say epoch, and Paxos says ballot.");
}

/* "Stale leader" has a common word in its title, and many more in its text. */
static void
test_partial_titles (void)
{
  static const char *const queries[] = { "how does a new leader get elected", "can a leader overwrite its own log",
                                         "how does the new leader know that it was elected" };

  for (gsize i = 0; i < G_N_ELEMENTS (queries); i++)
    {
      g_autofree char *list = list_results (queries[i], 1);

      g_assert_null (strstr (list, "stale-leader"));
    }
  assert_finds ("can the leader read without a majority", 1, "option local-reads");
  assert_finds ("can the leader read without a majority", 5, "(glossary.md#stale-read|raft.md#reads)");
  assert_finds ("leader disk is slow", 1, "scenario etcd-slow-disk");
  assert_finds ("can an old leader still write", 1, "glossary.md#stale-leader");
}

static void
test_table_row (void)
{
  g_autoptr (GPtrArray) topics = elector_help_search ("Shift+F2 describes every node", 1);
  g_autofree char *excerpt =
      elector_help_topic_make_excerpt (g_ptr_array_index (topics, 0), "Shift+F2 describes every node");

  g_assert_true (g_str_has_prefix (excerpt, "Shift+F2 · describes every node"));
  g_assert_null (strstr (excerpt + strlen ("Shift+F2 · "), " · "));
}

static void
test_code_and_options (void)
{
  g_autofree char *unmatched = elector_help_format_unmatched ("umpire that only votes");

  assert_finds ("reset election timer when granting a vote", 1, "code raft \\d+: self.reset_election_timer\\(\\)");
  assert_finds ("is it possible to prefer a specific node as leader", 3, "option priorities");
  assert_finds ("bully with quorum", 3, "lesson how-many-nodes \\d+");
  g_assert_nonnull (strstr (unmatched, "umpire"));
  assert_finds ("arbiter", 3, "preset mongodb");
  g_assert_null (strstr (unmatched, "votes"));
  g_assert_null (elector_help_format_unmatched ("hearbeat despite actually after"));
  g_assert_null (elector_help_format_unmatched ("hearbeat of the primary"));
}

/* The reason for an answer finds its step, but the excerpt has only what the step shows before the answer. */
static void
test_no_answers (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);
  guint n_checked = 0;

  for (guint i = 0; i < lessons->len; i++)
    {
      ElectorLesson *lesson = g_ptr_array_index (lessons, i);

      for (guint k = 0; k < lesson->steps->len; k++)
        {
          const ElectorLessonStep *step = elector_lesson_get_step (lesson, k);
          g_autoptr (GPtrArray) topics = step->because != NULL ? elector_help_search (step->because, 1) : NULL;
          const ElectorHelpTopic *topic = topics != NULL ? g_ptr_array_index (topics, 0) : NULL;
          g_autofree char *shown = NULL;
          g_autofree char *excerpt = NULL;

          if (topic == NULL || g_strcmp0 (topic->id, lesson->id) != 0 || topic->step != k)
            continue;
          shown =
              g_strjoin (" ", elector_lesson_translate (step->text), elector_lesson_translate (step->question), NULL);
          excerpt = elector_help_topic_make_excerpt (topic, step->because);
          g_assert_nonnull (strstr (shown, excerpt));
          n_checked++;
        }
    }
  g_assert_cmpuint (n_checked, >=, 20);
}

/* Each scenario and each lesson is found by its English title, and by the translated one. */
static void
assert_found_by_titles (const char *kind, const char *id, ElectorScenario *scenario)
{
  g_autofree char *pattern = g_strdup_printf ("%s %s", kind, id);
  g_auto (ElectorScenarioParts) english = { 0 };

  elector_scenario_parts_copy (&english, scenario);
  assert_finds (english.title, 5, pattern);
  assert_finds (elector_scenario_get_title (scenario), 5, pattern);
}

static void
test_titles (void)
{
  g_auto (GStrv) ids = elector_library_list ();

  g_assert_true ((g_strcmp0 (g_getenv ("LANGUAGE"), "de") == 0) == !g_str_equal (_ ("Lessons"), "Lessons"));
  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], &error);

      g_assert_no_error (error);
      assert_found_by_titles ("scenario", ids[i], scenario);
    }
  for (gboolean challenges = FALSE; challenges <= TRUE; challenges++)
    {
      g_autoptr (GPtrArray) lessons = elector_lesson_load_all (challenges);

      for (guint i = 0; i < lessons->len; i++)
        {
          ElectorLesson *lesson = g_ptr_array_index (lessons, i);

          assert_found_by_titles ("lesson", lesson->id, lesson->scenario);
        }
    }
}

int
main (int argc, char **argv)
{
  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, g_getenv ("ELECTOR_TEST_LOCALEDIR"));
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  elector_shipped_register ();
  if (argc > 1 && g_str_equal (argv[1], "--query"))
    {
      for (int i = 2; i < argc; i++)
        {
          g_autofree char *list = list_results (argv[i], 5);

          g_print ("> %s\n%s", argv[i], list);
        }
      return 0;
    }
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/help-search/word-forms", test_word_forms);
  g_test_add_func ("/help-search/ranking", test_ranking);
  g_test_add_func ("/help-search/terms", test_terms);
  g_test_add_func ("/help-search/questions", test_questions);
  g_test_add_func ("/help-search/syntax", test_syntax);
  g_test_add_func ("/help-search/long-input", test_long_input);
  g_test_add_func ("/help-search/option-ids", test_option_ids);
  g_test_add_func ("/help-search/irregular-forms", test_irregular_forms);
  g_test_add_func ("/help-search/excerpt", test_excerpt);
  g_test_add_func ("/help-search/partial-titles", test_partial_titles);
  g_test_add_func ("/help-search/table-row", test_table_row);
  g_test_add_func ("/help-search/code-and-options", test_code_and_options);
  g_test_add_func ("/help-search/no-answers", test_no_answers);
  g_test_add_func ("/help-search/titles", test_titles);
  g_test_add_func ("/help-search/presets", test_presets);
  g_test_add_func ("/help-search/exercises", test_exercises);
  return g_test_run ();
}
