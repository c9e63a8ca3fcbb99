/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Key files as people type, save and paste them. tests/cli/test-input.py has whole scenarios and experiments. */

#include "base/key-text.h"
#include "lessons/elector-lesson.h"

#include <string.h>

static void
test_lines (void)
{
  static const char *const cases[][2] = {
    { "  Algorithm = Raft  # consensus", "algorithm=raft" },
    { "nodes: 5 #3", "nodes=5" },
    { "Election_Timeout=“150–300 ms”", "election-timeout=150-300 ms" },
    { "[ Step  1 ] # first", "[step 1]" },
    { "; a=b", "" },
    { "1=2 S Cut 1 -> 2 # 2 is cut off", "1=2s cut 1>2" },
    { "1=2s #118 drop 1>3 OK #2 # the second", "1=2s #118 drop 1>3 ok #2" },
    { "1=2s drop 1>3 OK # 2", "1=2s drop 1>3 ok # 2" },
    { "do=drop 1>3 OK #2; Crash 5", "do=drop 1>3 ok #2; crash 5" },
    { "cursor=3 s #40", "cursor=3s #40" },
    { "until=Message VICTORY", "until=message VICTORY" },
    { "Title[pt_BR] = \"Raft\" # 2 – C#  ", "title[pt_BR]=\"Raft\" # 2 – C#" },
    { "text=Note: a = b # c", "text=Note: a = b # c" },
    { "no key", "no key" },
    { "[experiment]\nStarter = Lowest # at once", "[experiment]\nstarter=lowest" },
    { "[Assignment]\nStarter = Task #1.py\nreference=B.py", "[assignment]\nstarter=Task #1.py\nreference=B.py" },
    { "[assignment]\n[experiment]\nstarter=Highest", "[assignment]\n[experiment]\nstarter=highest" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *normal = elector_key_text_normalize (cases[i][0]);
      g_autofree char *expected = g_strconcat (cases[i][1], "\n", NULL);

      g_assert_cmpstr (normal, ==, expected);
    }
}

/* Prose around a code block is skipped, but a key there is not, and lines keep their numbers. */
static void
test_fence (void)
{
  g_autofree char *normal = elector_key_text_normalize ("Try this: it sets a=b\n```ini\n[run]\n```\nseed = 2\nEnjoy!");

  g_assert_cmpstr (normal, ==, "\n\n[run]\n\nseed=2\n\n");
}

static void
test_has_group (void)
{
  g_assert_true (elector_key_text_has_group ("\xef\xbb\xbf[Lesson] # one\r\n", -1, "lesson"));
  g_assert_true (elector_key_text_has_group ("\xff\xfe[\0a\0]\0", 8, "a"));
  g_assert_false (elector_key_text_has_group ("# [lesson]\ntitle=[lesson]\n", -1, "lesson"));
}

static void
test_lesson (void)
{
  static const char text[] = "```ini\r\n[Elector]\r\nVersion\u00a0=\u00a01 \r\nTitle = Lesson #1 \r\n[Lesson]\r\n"
                             "Picture = 800 ms Crash 5; 1,25 s\r\n[Step 1] # only\r\nText = Watch node #5. \r\n"
                             "Algorithm = Raft \r\nRules = Pre_Vote\r\nDo = Crash 5; Cut 1 – 2 # both\r\n"
                             "Until = Agreed \r\nLimit = 2 seconds\r\nSpeed = 0.5 \r\n"
                             "Ask = Who?\r\nAnswer = Choice\r\nChoices = 0:\u00a0None\u00a0|\u00a05: Five\r\n"
                             "Judge = Winner\r\nRight = Yes\r\nWrong = No\r\n```\r\n";
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (text, -1, "typed", &error);
  const ElectorLessonStep *step = NULL;
  ElectorFault fault;

  g_assert_no_error (error);
  step = &g_array_index (lesson->steps, ElectorLessonStep, 0);
  g_assert_cmpstr (elector_scenario_get_title (lesson->scenario), ==, "Lesson #1");
  g_assert_cmpint (lesson->picture_time, ==, 1250 * ELECTOR_MSEC);
  g_assert_cmpstr (step->text, ==, "Watch node #5.");
  g_assert_cmpstr (elector_scenario_get_config (step->scenario)->protocol->id, ==, "raft");
  g_assert_cmpuint (elector_scenario_get_config (step->scenario)->rules, !=, 0);
  g_assert_cmpuint (g_strv_length (step->acts), ==, 2);
  g_assert_true (elector_fault_parse (&fault, step->acts[1], elector_scenario_get_config (step->scenario), NULL));
  g_assert_cmpuint (fault.peer, ==, 2);
  g_assert_cmpint (step->until.kind, ==, ELECTOR_GOAL_AGREED);
  g_assert_cmpstr (step->choices[0].label, ==, "None");
  g_assert_cmpuint (step->choices[1].value, ==, 5);
  g_assert_cmpint (step->limit, ==, 2 * ELECTOR_SEC);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/key-text/lines", test_lines);
  g_test_add_func ("/key-text/fence", test_fence);
  g_test_add_func ("/key-text/has-group", test_has_group);
  g_test_add_func ("/key-text/lesson", test_lesson);
  return g_test_run ();
}
