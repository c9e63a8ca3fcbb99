/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Which vocabulary a scenario uses, and how its file says so. */

#include "run/elector-scenario.h"

#include <string.h>

#define HEADER "[elector]\nversion=1\n[run]\n"

static const struct
{
  const char *text;
  const char *id;
  const char *sentence;
  gboolean is_written; /* Earlier releases refuse a file that has the key. */
} cases[] = {
  { "algorithm=raft", "default", "The leader of term 2", FALSE },
  { "algorithm=kraft", "kafka", "The leader of epoch 2", FALSE },
  { "algorithm=lease", "kubernetes", "The holder of term 2", FALSE },
  { "algorithm=raft\n[rules]\npriorities=true", "mongodb", "The primary of term 2", FALSE },
  { "algorithm=raft\nvocabulary=mongodb\n[rules]\npriorities=true", "mongodb", "The primary of term 2", FALSE },
  { "algorithm=raft\nvocabulary=default\n[rules]\npriorities=true", "default", "The leader of term 2", TRUE },
  { "algorithm=bully\nvocabulary=mongodb", "mongodb", "The primary of term 2", TRUE },
  { "algorithm=raft\nvocabulary=kubernetes", "kubernetes", "The holder of term 2", TRUE },
  { "algorithm=bully\nvocabulary=jobs", "jobs", "The leader of term 2", TRUE },
  { "algorithm=lease\nvocabulary=kafka", "kafka", "The leader of epoch 2", TRUE },
};

/* Reads text, checks it against case i, and returns the text that the scenario is saved as. */
static char *
check_case (const char *text, guint i)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (text, -1, "file", &error);
  g_autofree char *sentence = NULL;
  const ElectorConfig *config;

  g_assert_no_error (error);
  config = elector_scenario_get_config (scenario);
  sentence = elector_vocabulary_reword (config, g_strdup ("The leader of term 2"));
  g_assert_cmpstr (elector_vocabulary_get_id (elector_config_get_vocabulary (config)), ==, cases[i].id);
  g_assert_cmpstr (sentence, ==, cases[i].sentence);
  g_assert_cmpint (g_str_equal (elector_vocabulary_get_role (config, 1, ELECTOR_ROLE_FOLLOWER), "API server"), ==,
                   g_str_equal (config->protocol->id, "lease"));
  return elector_scenario_to_data (scenario);
}

static void
test_files (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strconcat (HEADER, cases[i].text, "\n", NULL);
      g_autofree char *saved = check_case (text, i);
      g_autofree char *saved_again = check_case (saved, i);

      g_assert_cmpint (strstr (saved, "vocabulary=") != NULL, ==, cases[i].is_written);
      g_assert_cmpstr (saved_again, ==, saved);
    }
}

static void
test_unknown (void)
{
  g_autoptr (GError) error = NULL;

  g_assert_null (elector_scenario_new_from_data (HEADER "vocabulary=mongo\n", -1, "file", &error));
  g_assert_cmpstr (error->message, ==,
                   "file:4: there is no vocabulary “mongo”; choose one of default, jobs, kafka, kubernetes, mongodb, "
                   "zookeeper");
}

/* A word is replaced with its ending, but not inside another word. */
static void
test_whole_words (void)
{
  static const char *const texts[][3] = {
    { "mongodb", "The leader confirms its leadership to leaders", "The primary confirms its leadership to primaries" },
    { "kubernetes", "Leadership: two leaders, one leader", "Leadership: two holders, one holder" },
    { "kafka", "term 2 determines the watermark of all terms", "epoch 2 determines the watermark of all epochs" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      ElectorConfig config = { .vocabulary = elector_vocabulary_find (texts[i][0]) };
      g_autofree char *text = elector_vocabulary_reword (&config, g_strdup (texts[i][1]));

      g_assert_cmpstr (text, ==, texts[i][2]);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/vocabulary/files", test_files);
  g_test_add_func ("/vocabulary/unknown", test_unknown);
  g_test_add_func ("/vocabulary/whole-words", test_whole_words);
  return g_test_run ();
}
