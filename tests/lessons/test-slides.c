/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Slides replay their run, and keep what was typed. */

#include "base/units.h"
#include "export/slides.h"
#include "lessons/lesson-exercise.h"
#include "protocols/registry.h"
#include "run-fixture.h"
#include "script/shipped/shipped.h"
#include "size.h"

#include <string.h>

#define FAILOVER "[faults]\n1=800ms crash 5\n"

static const char *const typed[] = {
  "one\ntwo\n\n[step 9]\ntext=x\n",
  "{answer} {node} {",
  "# a; b # c | d",
  "<b>bold</b> &amp; *x* %s",
  "  \"spaces\"  ",
  "C:\\new\\s\\",
  "\ta\r\nb\t",
  "```\n# Key event 1\n# Slides of the run up to 1s",
  "“Größe” – 领导 🙂",
};

static GFile *file;

static char *
format (const ElectorSlides *slides)
{
  g_autoptr (GError) error = NULL;
  char *text = elector_slides_format (slides, &error);

  g_assert_no_error (error);
  return text;
}

static ElectorSlides *
load (const char *text)
{
  g_autoptr (GError) error = NULL;
  ElectorSlides *slides = NULL;

  g_file_delete (file, NULL, NULL);
  g_assert_true (
      g_file_set_contents_full (g_file_peek_path (file), text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, NULL));
  slides = elector_slides_load (file, &error);
  g_assert_no_error (error);
  return slides;
}

static ElectorSlides *
make (const char *text, ElectorTime end, GError **error)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  return elector_slides_new (run, end, error);
}

/* Plays the file as a lesson, and compares each step with the run. */
static void
assert_replays (const ElectorSlides *slides, ElectorRun *run)
{
  g_autofree char *text = format (slides);
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (text, -1, "slides", NULL);
  g_autoptr (ElectorTranscript) transcript = elector_transcript_new (lesson);
  g_autoptr (ElectorSlides) loaded = load (text);
  g_autofree char *again = format (loaded);
  ElectorTrace *trace = elector_run_get_trace (run);

  g_assert_nonnull (loaded->run);
  g_assert_cmpstr (again, ==, text);
  g_assert_cmpuint (transcript->steps->len, ==, elector_slides_count_before (slides, slides->n_items));
  for (guint i = 0, n = 0; i < slides->n_items; i++)
    if (slides->items[i].is_chosen)
      {
        const ElectorTranscriptStep *step = &g_array_index (transcript->steps, ElectorTranscriptStep, n++);
        ElectorTime time = slides->items[i].time;
        ElectorState state = { 0 };
        guint position = G_MAXUINT;
        g_autofree char *announced = step->question != NULL ? elector_slides_format_answer (slides, i, NULL) : NULL;
        g_autofree char *measured = g_strconcat (step->question, " Answer: ", step->answer, ".", NULL);

        g_assert_cmpstr (step->problem, ==, NULL);
        elector_trace_seek (trace, &state, &position,
                            i > 0 ? elector_trace_find_time (trace, time) : elector_run_get_start (run), time);
        g_assert_cmpuint (step->end.position, ==, position);
        run_fixture_assert_same_states (&step->end.state, &state);
        g_assert_cmpstr (announced, ==, measured);
        if (step->question != NULL && strchr (slides->items[i].caption, '{') == NULL)
          g_assert_true (g_str_has_suffix (step->verdict, slides->items[i].caption));
        g_assert_cmpstr (step->text, ==, step->question != NULL ? "" : slides->items[i].caption);
        elector_state_clear (&state);
      }
}

static void
act (ElectorSimulation *simulation, GRand *rand)
{
  static const char *const actions[] = { "crash N", "recover N",           "pause N", "resume N", "campaign N",
                                         "write N", "partition 1,2|3,4,5", "heal" };
  g_autofree char *text = g_strdup (actions[g_rand_int_range (rand, 0, G_N_ELEMENTS (actions))]);
  ElectorFault fault;

  g_strdelimit (text, "N", (char) g_rand_int_range (rand, '1', '6'));
  if (elector_fault_parse (&fault, text, elector_simulation_get_state (simulation)->config, NULL))
    elector_simulation_intervene (simulation, &fault);
}

/* All times are multiples of the delay, so that actions, faults and messages share instants. Going back a few events
 * makes a branch, often in the middle of an instant. */
static ElectorSimulation *
click_together (const char *algorithm, guint seed, GRand *rand)
{
  g_autofree char *text =
      g_strdup_printf ("[run]\nalgorithm=%s\nnodes=5\nseed=%u\n[network]\ndelay=50ms\nloss=%u%%\n[faults]\n"
                       "1=500ms pause 2\n2=500ms crash 5\n3=1s resume 2\n4=1s recover 5\n",
                       algorithm, seed, seed % 3);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorSimulation *simulation = elector_simulation_new_manual (scenario);

  for (ElectorTime time = 0; time < 3 * ELECTOR_SEC; time += 250 * ELECTOR_MSEC)
    {
      elector_simulation_seek_time (simulation, time);
      for (int n = g_rand_int_range (rand, 0, 7); n > 0; n--)
        if (g_rand_int_range (rand, 0, 3) > 0)
          act (simulation, rand);
        else if (time > 0)
          elector_simulation_seek (simulation,
                                   elector_trace_find_event (elector_simulation_get_trace (simulation),
                                                             elector_simulation_get_position (simulation) - 1));
    }
  elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
  return simulation;
}

static void
test_random (gconstpointer algorithm)
{
  guint n_runs = elector_test_scale (elector_registry_find_protocol (algorithm)->script != NULL ? 10 : 100),
        n_branches = 0;

  for (guint seed = 1; seed <= n_runs || n_branches == 0; seed++)
    {
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      g_autoptr (ElectorSimulation) simulation = click_together (algorithm, seed, rand);
      ElectorRun *run = elector_simulation_get_run (simulation);
      g_autoptr (ElectorSlides) slides = elector_slides_new (run, elector_run_get_time (run), NULL);

      g_test_message ("seed %u", seed);
      n_branches += elector_branches_get_n (elector_simulation_get_branches (simulation)) - 1;
      run_fixture_assert_same_traces (elector_run_get_trace (slides->run), elector_run_get_trace (run));
      for (guint i = 0; i < slides->n_items && seed % 2 == 1; i++)
        {
          ElectorSlide *slide = &slides->items[i];
          g_autofree char *answer = NULL;

          slide->is_chosen = g_rand_int_range (rand, 0, (int) slides->n_items) < 16
                             && elector_slides_count_before (slides, i) < ELECTOR_LESSON_STEPS_MAX;
          slide->question = g_rand_int_range (rand, 1, ELECTOR_N_SLIDE_QUESTIONS);
          answer = elector_slides_format_answer (slides, i, NULL);
          if (answer == NULL || g_rand_boolean (rand))
            slide->question = ELECTOR_SLIDE_NO_QUESTION;
        }
      assert_replays (slides, run);
    }
}

static void
test_program (void)
{
  g_autoptr (ElectorSlides) slides = make (
      FAILOVER
      "[program]\nname=mine.py\nsource=class Node:\\n  def start(self):\\n"
      "    self.after(self.id / 5, self.lead)\\n  def lead(self):\\n    self.leader = self.id\\n    self.broadcast('HI')\\n"
      "  def on_hi(self, sender):\\n    self.leader = sender\\n\n",
      2 * ELECTOR_SEC, NULL);

  g_assert_nonnull (strstr (slides->kept, "[program]"));
  assert_replays (slides, slides->run);
}

static void
set_text (char **field, const char *text)
{
  g_free (*field);
  *field = g_strdup (text);
}

/* In generated and in edited files, with each kind of line end. */
static void
test_typed (void)
{
  static const char *const newlines[] = { "\n", "\r\n", "\r" };
  g_autoptr (ElectorSlides) made = make (FAILOVER, 3 * ELECTOR_SEC, NULL);
  g_autofree char *plain = NULL;

  made->items[0].is_chosen = TRUE;
  plain = format (made);
  for (guint i = 0; i < 6 * G_N_ELEMENTS (typed); i++)
    {
      const char *words = typed[i / 6];
      gboolean is_edited = i % 2 == 1;
      g_autoptr (GString) source = g_string_new (i % 3 == 1 ? "\xef\xbb\xbf" : "");
      g_autoptr (ElectorSlides) slides = NULL, again = NULL;
      g_autofree char *changed = NULL, *restored = NULL;

      g_string_append (g_string_append (source, plain), is_edited ? "; mine\nSpeed: 2  # fast" : "");
      g_string_replace (source, "\n", newlines[i % 3], 0);
      slides = load (source->str);
      set_text (&slides->title, words);
      set_text (&slides->items[0].title, words);
      set_text (&slides->items[0].text, words);
      changed = format (slides);
      g_assert_false (elector_slides_is_stale (slides));
      again = load (changed);
      g_assert_true (elector_slides_is_stale (slides));
      g_assert_cmpint (again->run == NULL, ==, is_edited);
      g_assert_cmpstr (again->title, ==, words);
      g_assert_cmpstr (again->items[0].title, ==, words);
      g_assert_cmpstr (elector_slide_get_text (&again->items[0]), ==, words);
      set_text (&again->title, made->title);
      set_text (&again->items[0].title, "");
      set_text (&again->items[0].text, made->items[0].caption);
      restored = format (again);
      g_assert_cmpstr (restored, ==, source->str);
    }
}

/* A question that another language or release has worded can be generated again; the user's own must stay. */
static void
test_wording (void)
{
  g_autoptr (ElectorSlides) made = make (FAILOVER, 3 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorSlides) older = NULL, edited = NULL;
  g_autoptr (GString) source = NULL;
  g_autofree char *text = NULL, *kept = NULL;

  made->items[made->n_items - 1].question = ELECTOR_SLIDE_ASKS_WINNER;
  made->items[made->n_items - 1].caption = "Knoten 4 ist Leader.";
  text = format (made);
  g_assert_nonnull (strstr (text, "Knoten 4"));
  older = load (text);
  g_assert_nonnull (older->run);
  g_assert_cmpint (older->items[older->n_items - 1].question, ==, ELECTOR_SLIDE_ASKS_WINNER);

  source = g_string_new (text);
  g_assert_cmpuint (g_string_replace (source, "Which node will lead?", "Who wins?", 0), ==, 1);
  edited = load (source->str);
  kept = format (edited);
  g_assert_null (edited->run);
  g_assert_cmpstr (kept, ==, source->str);
}

static void
assert_refused (gconstpointer result, GError **error, const char *words)
{
  g_assert_null (result);
  g_assert_true (*error != NULL && strstr ((*error)->message, words) != NULL);
  g_clear_error (error);
}

static void
test_refusals (void)
{
  g_autoptr (ElectorSlides) slides = make (FAILOVER "2=3s loss 50%\n", 30 * ELECTOR_SEC, NULL);
  g_autoptr (ElectorLesson) rings = elector_lesson_load ("rings", NULL);
  guint crash = 1;
  GError *error = NULL;

  assert_refused (make ("", ELECTOR_MAX_DURATION + 1, &error), &error, "more than an hour");
  assert_refused (make ("[program]\nname=mine.py\nsource=class Node:\\n  def start(self):\\n    "
                        "self.after(0, self.start)\\n\n",
                        ELECTOR_SEC, &error),
                  &error, "20,000 events that nodes cause for themselves");
  assert_refused (make ("[run]\nalgorithm=raft\n", ELECTOR_MSEC, &error), &error, "no key events");
  assert_refused (make ("[faults]\n1=0s hold on\n2=0s crash 5\n3=0s campaign 1\n", ELECTOR_SEC, &error), &error,
                  "one instant");
  for (guint i = 0; i < rings->steps->len && error == NULL; i++)
    if (elector_lesson_get_step (rings, i)->scenario != NULL)
      {
        g_autoptr (ElectorRun) run = elector_lesson_begin_run (elector_lesson_get_step (rings, i)->scenario, NULL);

        g_assert_true (!elector_run_is_recorded (run) || elector_slides_new (run, ELECTOR_SEC, &error) == NULL);
      }
  assert_refused (NULL, &error, "Only a simulated run");
  while (slides->items[crash].time < 800 * ELECTOR_MSEC)
    crash++;
  slides->items[crash].question = ELECTOR_SLIDE_ASKS_WINNER;
  assert_refused (elector_slides_format (slides, &error), &error, "exactly one leader");
  slides->items[crash].question = ELECTOR_SLIDE_NO_QUESTION;
  for (guint i = 0; i < slides->n_items; i++)
    slides->items[i].is_chosen = i <= ELECTOR_LESSON_STEPS_MAX;
  assert_refused (elector_slides_format (slides, &error), &error, "25 slides are too many. Choose at most 24.");
}

int
main (int argc, char **argv)
{
  g_autoptr (GFileIOStream) stream = NULL;
  int status = 0;

  g_test_init (&argc, &argv, NULL);
  file = g_file_new_tmp ("elector-XXXXXX.lesson", &stream, NULL);
  elector_shipped_register ();
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      g_autofree char *path = g_strconcat ("/slides/random/", elector_registry_get_protocol (i)->id, NULL);

      g_test_add_data_func (path, elector_registry_get_protocol (i)->id, test_random);
    }
  g_test_add_func ("/slides/typed", test_typed);
  g_test_add_func ("/slides/wording", test_wording);
  g_test_add_func ("/slides/program", test_program);
  g_test_add_func ("/slides/refusals", test_refusals);
  status = g_test_run ();
  g_file_delete (file, NULL, NULL);
  g_object_unref (file);
  return status;
}
