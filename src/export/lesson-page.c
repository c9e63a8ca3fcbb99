/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lesson's web page. The window's player plays each step once more, with every value of its control, on a clock that
 * advances by one frame at a time. The transcript tells beforehand what the layout needs room for. */

#include "export/lesson-export.h"

#include "export/web-page.h"
#include "run/elector-listing.h"

#include <glib/gi18n-lib.h>

/* Stands for a typed number in the feedback on all those that have no reply of their own. */
#define OTHER_NUMBER G_MAXUINT

typedef struct
{
  ElectorLessonExport *options;
  ElectorWebPage *page;
  ElectorLessonPlayer *player;
  const ElectorTranscriptStep *step;
  json_t *data; /* of the step */
} Recorder;

static void
set_text (json_t *object, const char *key, const char *text)
{
  if (text != NULL)
    json_object_set_new (object, key, elector_json_string (text));
}

static json_t *
mark_text (Recorder *self, const char *text, const ElectorLessonPicture *picture)
{
  return elector_json_take_string (elector_web_page_mark_text (self->page, text, picture));
}

/* --- Animations --- */

/* Returns what the player shows. All its parts are borrowed until the player moves. */
static ElectorLessonPicture
peek_picture (Recorder *self)
{
  ElectorSimulation *simulation = self->player->simulation;

  return (ElectorLessonPicture) { elector_simulation_get_scenario (simulation),
                                  elector_simulation_get_trace (simulation),
                                  elector_simulation_get_position (simulation),
                                  *elector_simulation_get_state (simulation),
                                  self->player->focus,
                                  self->player->state == ELECTOR_LESSON_ASKING ? self->step->asked.diagram
                                                                               : self->step->end.diagram,
                                  self->player->failovers };
}

static json_t *
record_still (Recorder *self, const ElectorPictureLayout *layouts, const ElectorLessonPicture *picture)
{
  json_t *still = elector_web_animation_end (elector_web_animation_begin (self->page, layouts), picture);

  json_object_set_new (still, "textAfter", mark_text (self, self->step->text, picture));
  return still;
}

/* Records the step, which has just begun, up to its picture end. If it waits for the learner, that is a still. */
static json_t *
record_run (Recorder *self, const ElectorLessonPicture *end)
{
  ElectorLessonPlayer *player = self->player;
  gboolean is_solved = self->step->step == NULL && self->step->asked.trace != NULL;
  gboolean waits = is_solved || player->state == ELECTOR_LESSON_ASKING || player->state == ELECTOR_LESSON_WAITING;
  ElectorLessonPicture picture = is_solved ? self->step->asked : peek_picture (self);
  ElectorPictureLayout layouts[ELECTOR_N_PICTURE_FORMS];
  ElectorWebAnimation *animation = NULL;
  json_t *run = json_object ();

  elector_web_page_lay_out (layouts, &(ElectorPictureParts) { 0 }, end, &picture);
  if (waits)
    json_object_set_new (run, "before", record_still (self, layouts, &picture));
  if (self->step->task != NULL) /* It follows the question, and 1 is a valid answer of every kind. */
    elector_lesson_player_answer (player, 1);
  json_object_set_new (run, "taskNode", json_integer (elector_lesson_player_get_task_node (player)));
  if (is_solved || player->state == ELECTOR_LESSON_ASKING || player->state == ELECTOR_LESSON_WAITING)
    elector_lesson_player_advance (player);
  picture = peek_picture (self);
  json_object_set_new (run, "textDuring", mark_text (self, self->step->text, &picture));
  json_object_set_new (run, "textAfter", mark_text (self, self->step->text, end));
  animation = elector_web_animation_begin (self->page, layouts);
  while (player->state == ELECTOR_LESSON_RUNNING && player->stop != ELECTOR_NEVER && end->failovers.length == 0
         && elector_simulation_get_error (player->simulation) == NULL
         && !g_cancellable_is_cancelled (self->options->cancellable) && elector_web_animation_add (animation, &picture))
    {
      elector_simulation_set_playing (player->simulation, TRUE); /* It pauses at the end of its scenario. */
      elector_simulation_pass_time (player->simulation, G_USEC_PER_SEC / ELECTOR_FRAME_RATE);
      picture = peek_picture (self);
    }
  elector_lesson_player_finish (player);

  /* The transcript's run has gone on since, which would change the scale of a diagram. */
  picture = self->step->step != NULL ? peek_picture (self) : *end;
  json_object_update_new (run, elector_web_animation_end (animation, &picture));
  return run;
}

/* --- Questions and controls --- */

static json_t *
format_choice (Recorder *self, guint value)
{
  return json_pack ("{s:I, s:o}", "value", (json_int_t) value, "label",
                    elector_json_take_string (elector_lesson_player_format_choice (self->player, value)));
}

/* The step is done. values are the answers that were on offer. */
static json_t *
record_question (Recorder *self, GArray *values)
{
  const ElectorLessonStep *step = self->step->step;
  json_t *choices = json_array ();
  json_t *feedback = json_object ();

  for (guint i = 0; i < values->len; i++)
    json_array_append_new (choices, format_choice (self, g_array_index (values, guint, i)));
  elector_lesson_choices_add (values, self->player->answer.truth);
  for (guint i = 0; step->answer == ELECTOR_ANSWER_NUMBER && i <= step->n_replies; i++)
    elector_lesson_choices_add (values, i < step->n_replies ? step->replies[i].value : OTHER_NUMBER);
  for (guint i = 0; i < values->len; i++)
    {
      g_autofree char *key = g_strdup_printf ("%u", g_array_index (values, guint, i));
      g_autofree char *text = elector_lesson_player_format_feedback (self->player, g_array_index (values, guint, i));

      json_object_set_new (feedback, key, mark_text (self, text, &self->step->end));
    }
  return json_pack ("{s:o, s:o, s:o, s:b, s:b, s:I}", "choices", choices, "right",
                    format_choice (self, self->player->answer.truth), "feedback", feedback, "isNode",
                    step->answer == ELECTOR_ANSWER_NODE, "isNumber", step->answer == ELECTOR_ANSWER_NUMBER, "other",
                    (json_int_t) OTHER_NUMBER);
}

/* Ends like the transcript, with the initial value, from which the next step goes on. */
static void
record_control (Recorder *self, json_t *runs)
{
  const ElectorTranscriptStep *step = self->step;
  gboolean has_answers = self->options->has_answers;
  json_t *values = json_array ();

  for (guint i = 0; i < step->step->n_values; i++)
    {
      elector_lesson_player_choose (self->player, i);
      json_array_append_new (runs, record_run (self, &step->ends[i]));
      json_array_append_new (values,
                             json_pack ("{s:o, s:o, s:I}", "label",
                                        elector_json_string (elector_lesson_translate (step->step->values[i].label)),
                                        "outcome", elector_json_string (has_answers ? step->outcomes[i] : NULL), "bar",
                                        (json_int_t) (has_answers ? step->bars[i] : 0)));
    }
  json_object_set_new (self->data, "control",
                       json_pack ("{s:o, s:o, s:o, s:i}", "label",
                                  elector_json_string (elector_lesson_translate (step->step->control)), "heading",
                                  elector_json_string (has_answers ? step->heading : NULL), "values", values, "initial",
                                  step->step->initial != ELECTOR_LESSON_NO_VALUE ? (int) step->step->initial : -1));
  json_object_set_new (json_object_get (self->data, "control"), "continues", json_boolean (step->continues_table));
  elector_lesson_player_choose (self->player, step->step->initial);
}

/* --- Steps --- */

/* Whether the step can be played to its end, with every value. */
static gboolean
is_playable (const ElectorTranscriptStep *step)
{
  return step->step == NULL || step->is_done;
}

static void
record_step (Recorder *self, const ElectorPictureLayout *layouts, const ElectorLessonPicture *still)
{
  const ElectorTranscriptStep *step = self->step;
  gboolean is_asked = step->question != NULL || step->step == NULL;
  g_autoptr (GArray) choices = g_array_new (FALSE, FALSE, sizeof (guint));
  json_t *runs = json_array ();

  json_object_set_new (self->data, "runs", runs);
  if (!is_playable (step) || (is_asked && !self->options->has_answers))
    {
      json_object_set_new (self->data, "still", record_still (self, layouts, still));
      return;
    }
  json_object_set_new (self->data, "isFreeChoice", json_boolean (step->step == NULL || step->step->click[0] != NULL));
  if (step->step != NULL && step->step->n_values > 0)
    {
      if (step->step->initial == ELECTOR_LESSON_NO_VALUE)
        json_object_set_new (self->data, "still", record_still (self, layouts, still));
      record_control (self, runs);
      return;
    }
  if (step->question != NULL)
    elector_lesson_player_list_choices (self->player, choices);
  json_array_append_new (runs, record_run (self, &step->end));
  if (step->question != NULL)
    json_object_set_new (self->data, "question", record_question (self, choices));
  else if (step->step == NULL && self->player->state == ELECTOR_LESSON_DONE)
    json_object_set_new (self->data, "solution",
                         elector_json_take_string (elector_lesson_player_format_status (self->player)));
  if (self->options->has_answers)
    json_object_set_new (self->data, "verdict",
                         mark_text (self, is_asked ? step->verdict : step->outcomes[0], &step->end));
}

static void
add_code (Recorder *self)
{
  const ElectorConfig *config = self->step->end.state.config;
  const char *label = self->step->step != NULL ? self->step->step->line : NULL;
  g_autoptr (ElectorListing) listing =
      label != NULL ? elector_listing_new (config->protocol, ELECTOR_LISTING_PYTHON, config->rules) : NULL;
  int line =
      listing != NULL ? elector_listing_find_step (listing, elector_protocol_find_step (config->protocol, label)) : -1;

  if (line >= 0)
    {
      g_autofree char *source = elector_listing_quote_line (listing, line);
      g_autofree char *explanation = elector_listing_explain (listing, (guint) line);
      g_autofree char *place = g_strdup_printf (_ ("Line %d"), line + 1);

      elector_web_page_printf (self->page,
                               "<aside class=\"code\"><small>%s · %s</small><pre>%s</pre><p>%s</p></aside>\n",
                               elector_listing_get_name (listing), place, source, explanation);
    }
}

/* Beside an open question, the line of code could give the answer away. */
static void
add_texts (Recorder *self, const ElectorLessonPicture *still)
{
  const ElectorTranscriptStep *step = self->step;

  elector_web_page_add_text (self->page, "text", step->text, still);
  elector_web_page_add_text (self->page, "question", step->question, still);
  elector_web_page_add_text (self->page, "choices", step->choices, NULL);
  elector_web_page_add_text (self->page, "task", step->task, NULL);
  elector_web_page_add_text (self->page, "problem", step->problem, NULL);
  if (step->question == NULL)
    add_code (self);
  if (!self->options->has_answers || step->verdict == NULL)
    return;
  elector_web_page_printf (self->page, "<details><summary>%s</summary>\n", _ ("Show Answer"));
  elector_web_page_add_text (self->page, "verdict", step->verdict, NULL);
  if (step->question != NULL)
    add_code (self);
  g_string_append (self->page->body, "</details>\n");
}

static void
add_step (Recorder *self, const ElectorTranscriptStep *step)
{
  const ElectorLessonPicture *still = step->asked.trace != NULL ? &step->asked : &step->end;
  ElectorPictureLayout layouts[ELECTOR_N_PICTURE_FORMS];

  self->step = step;
  self->data = json_object ();
  elector_web_page_lay_out (layouts, &(ElectorPictureParts) { 0 }, still, NULL);
  elector_web_page_begin_step (self->page, step->step != NULL ? step->title : _ ("Challenge"), layouts, still);
  add_texts (self, still);
  record_step (self, layouts, still);
  elector_web_page_end_step (self->page, self->data);
  elector_lesson_player_finish (self->player);
  elector_lesson_player_next (self->player);
}

/* Adds what the last step shows: every possible score, and the way on. */
static void
add_ending (Recorder *self, ElectorLesson *lesson)
{
  guint n_questions = self->options->has_answers ? elector_lesson_count_questions (lesson) : 0;
  g_autoptr (ElectorLesson) next = self->options->is_in_course ? elector_lesson_load_next (lesson) : NULL;
  g_autofree char *address = next != NULL ? g_strconcat (next->id, ".html", NULL) : g_strdup (ELECTOR_COURSE_INDEX);
  json_t *scores = json_array ();

  for (guint i = 0; n_questions > 0 && i <= n_questions; i++)
    json_array_append_new (scores, elector_json_take_string (elector_lesson_format_score (i, n_questions)));
  json_object_set_new (self->page->data, "scores", scores);
  if (!self->options->is_in_course)
    return;
  set_text (self->page->data, "nextAddress", address);
  set_text (self->page->data, "nextLabel", next != NULL ? _ ("Next Lesson") : _ ("All Lessons"));
}

GBytes *
elector_lesson_export_make_page (ElectorLessonExport *options, const ElectorTranscript *transcript, GError **error)
{
  ElectorLesson *lesson = transcript->lesson;
  g_autoptr (ElectorWebPage) page = elector_web_page_new (&options->has_stills);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (lesson->scenario);
  g_autoptr (ElectorLessonPlayer) player = elector_lesson_player_new (simulation);
  Recorder self = { options, page, player };
  guint n = transcript->steps->len;

  g_object_set (simulation, "pace", 1.0, NULL);
  elector_lesson_player_start (player, lesson, 0);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *position = g_strdup_printf (_ ("Step %u of %u"), i + 1, n);

      if (options->report != NULL)
        options->report (position, (double) i / n, options->user_data);
      add_step (&self, &g_array_index (transcript->steps, ElectorTranscriptStep, i));
      if (g_cancellable_set_error_if_cancelled (options->cancellable, error))
        return NULL;
    }
  add_ending (&self, lesson);
  return elector_web_page_finish (page, elector_scenario_get_title (lesson->scenario),
                                  lesson->challenge == NULL ? elector_scenario_get_description (lesson->scenario)
                                                            : NULL,
                                  options->is_in_course ? ELECTOR_COURSE_INDEX : NULL);
}
