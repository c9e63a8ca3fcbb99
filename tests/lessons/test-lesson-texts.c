/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The texts of lessons: their length, their tables, and where their lines break. */

#include "lessons/transcript.h"
#include "scene/line-breaks.h"

#include <pango/pangocairo.h>
#include <string.h>

#define MAX_WORDS 50
#define MAX_AVERAGE_WORDS 35
#define MAX_TITLE_WORDS 8

static guint
count_words (const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text != NULL ? text : "", " \n", -1);
  guint n = 0;

  for (guint i = 0; words[i] != NULL; i++)
    n += words[i][0] != '\0';
  return n;
}

static void
test_length (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);

  g_assert_cmpuint (lessons->len, >, 0);
  for (guint i = 0; i < lessons->len; i++)
    {
      ElectorLesson *lesson = g_ptr_array_index (lessons, i);
      guint total = 0;

      for (guint k = 0; k < lesson->steps->len; k++)
        {
          const ElectorLessonStep *step = elector_lesson_get_step (lesson, k);
          guint n = count_words (step->text) + count_words (step->task) + count_words (step->question);

          if (n > MAX_WORDS)
            g_test_fail_printf ("%s, step %u, has %u words before its answer", lesson->id, k + 1, n);
          total += count_words (step->text);
        }
      if (total > MAX_AVERAGE_WORDS * lesson->steps->len)
        g_test_fail_printf ("%s has %u words in %u steps", lesson->id, total, lesson->steps->len);
    }
}

/* The title of a question is its topic, so the answer is not in it. */
static void
test_titles (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);

  for (guint i = 0; i < lessons->len; i++)
    {
      g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lessons->pdata[i]);

      for (guint k = 0; k < transcript->steps->len; k++)
        {
          const ElectorTranscriptStep *it = &g_array_index (transcript->steps, ElectorTranscriptStep, k);
          g_autofree char *answer = it->answer != NULL ? g_strdup_printf ("\\b\\Q%s\\E\\b", it->answer) : NULL;
          guint n = count_words (it->step->title);

          if (n == 0 || n > MAX_TITLE_WORDS
              || (answer != NULL && g_regex_match_simple (answer, it->step->title, G_REGEX_CASELESS, 0)))
            g_test_fail_printf ("%s, step %u, has a bad title", transcript->lesson->id, k + 1);
        }
    }
}

static void
assert_outcome (const char *outcome, const char *expected)
{
  g_autofree char *data =
      g_strconcat ("[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=raft\n[lesson]\n[step 1]\ntext=A\ncontrol=Delay\n"
                   "set=delay\nvalues=10ms | 2s\nuntil=after 3s\njudge=winner > 0\noutcome=",
                   outcome, "\n", NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (data, -1, "test", &error);
  g_autoptr (ElectorTranscript) transcript = NULL;

  g_assert_no_error (error);
  transcript = elector_transcript_new (lesson);
  g_assert_cmpstr (g_array_index (transcript->steps, ElectorTranscriptStep, 0).verdict, ==, expected);
}

/* With a delay of 2 s, no vote is back within 3 s. */
static void
test_table (void)
{
  assert_outcome ("{value}: a leader: {answer}.", "A leader\n10ms: yes\n2s: no");
  assert_outcome ("Leader with {value}: {answer}.", "Leader with 10ms: yes.\nLeader with 2s: no.");
}

/* Without any width, a line ends wherever it may. */
static void
test_line_breaks (void)
{
  static const char text[] = "Für node 12 waits 0.15 s, at 50 % of 3 votes for x = 1";
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  g_autoptr (PangoLayout) layout = pango_layout_new (context);
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();
  g_autoptr (GString) lines = g_string_new (NULL);

  g_object_unref (context);
  elector_line_breaks_keep_numbers (attributes, text);
  pango_layout_set_text (layout, text, -1);
  pango_layout_set_attributes (layout, attributes);
  pango_layout_set_width (layout, 1);
  for (const GSList *it = pango_layout_get_lines_readonly (layout); it != NULL; it = it->next)
    {
      const PangoLayoutLine *line = it->data;

      g_string_append_printf (lines, "%.*s|", line->length, text + line->start_index);
    }
  g_assert_cmpstr (lines->str, ==, "Für |node 12 |waits 0.15 s, |at 50 % |of 3 |votes |for |x = 1|");
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/lesson-texts/length", test_length);
  g_test_add_func ("/lesson-texts/titles", test_titles);
  g_test_add_func ("/lesson-texts/table", test_table);
  g_test_add_func ("/lesson-texts/line-breaks", test_line_breaks);
  return g_test_run ();
}
