/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lesson's web page. The window's player plays each step once more, with every value of its control, on a clock that
 * advances by one frame at a time. The transcript tells beforehand what the layout needs room for. */

#include "export/lesson-export.h"

#include "base/units.h"
#include "export/slides.h"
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
  const char *notice; /* of a corrected model, or NULL. Each step has it, because a link may lead to any. */
  const ElectorTranscriptStep *step;
  const char *text; /* of the step, like the next one */
  json_t *data;
  guint n_applied; /* faults of a challenge's solution */
} Recorder;

static json_t *
mark_text (Recorder *self, const char *text, const ElectorLessonPicture *picture)
{
  return elector_json_take_string (elector_web_page_mark_text (self->page, text, picture));
}

/* --- Animations --- */

/* Returns the picture that stands for a step in the document. It gives no answer away. */
static const ElectorLessonPicture *
get_still (const ElectorTranscriptStep *step)
{
  return step->asked.trace != NULL ? &step->asked : &step->end;
}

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

  json_object_set_new (still, "textAfter", mark_text (self, self->text, picture));
  return still;
}

/* Returns the next fault of a challenge's solution, or NULL. Like the transcript, it stops at the goal. */
static const ElectorFault *
peek_fault (Recorder *self)
{
  const ElectorChallenge *challenge = self->player->lesson->challenge;

  return challenge != NULL && self->n_applied < challenge->solution->len
                 && self->player->state == ELECTOR_LESSON_RUNNING
             ? &g_array_index (challenge->solution, ElectorFault, self->n_applied)
             : NULL;
}

/* Applies the faults of a challenge's solution up to a time. The simulation then stops at the next one. */
static void
apply_solution (Recorder *self, ElectorTime until)
{
  ElectorSimulation *simulation = self->player->simulation;
  const ElectorFault *fault = NULL;

  for (; (fault = peek_fault (self)) != NULL && fault->time <= until; self->n_applied++)
    {
      elector_simulation_seek_time (simulation, fault->time);
      if (self->player->state == ELECTOR_LESSON_RUNNING)
        elector_simulation_intervene (simulation, fault);
    }
  if (fault != NULL)
    elector_simulation_set_stop (simulation, MIN (fault->time, self->player->stop));
}

static gboolean
is_playing (Recorder *self)
{
  return self->player->state == ELECTOR_LESSON_RUNNING
         && (self->player->stop != ELECTOR_NEVER || peek_fault (self) != NULL)
         && elector_simulation_get_error (self->player->simulation) == NULL
         && !g_cancellable_is_cancelled (self->options->cancellable);
}

/* Records the step, which has just begun, up to its picture end. If it waits for the learner, that is a still. */
static json_t *
record_run (Recorder *self, const ElectorLessonPicture *end)
{
  ElectorLessonPlayer *player = self->player;
  gboolean is_challenge = self->step->step == NULL;
  ElectorLessonPicture picture;
  ElectorPictureLayout layouts[ELECTOR_N_PICTURE_FORMS];
  ElectorWebAnimation *animation = NULL;
  json_t *run = json_object ();

  if (is_challenge)
    elector_simulation_seek_time (player->simulation, get_still (self->step)->state.time);
  picture = peek_picture (self);
  elector_web_page_lay_out (layouts, &(ElectorPictureParts) { 0 }, end, &picture);
  if (is_challenge || player->state == ELECTOR_LESSON_ASKING || player->state == ELECTOR_LESSON_WAITING)
    json_object_set_new (run, "before", record_still (self, layouts, &picture));
  if (self->step->task != NULL) /* It follows the question, and 1 is a valid answer of every kind. */
    elector_lesson_player_answer (player, 1);
  if (elector_lesson_player_get_task_node (player) != ELECTOR_NO_NODE)
    json_object_set_new (self->data, "taskNode", json_integer (elector_lesson_player_get_task_node (player)));
  if (player->state == ELECTOR_LESSON_ASKING || player->state == ELECTOR_LESSON_WAITING)
    elector_lesson_player_advance (player);
  picture = peek_picture (self);
  json_object_set_new (run, "textDuring", mark_text (self, self->text, &picture));
  json_object_set_new (run, "textAfter", mark_text (self, self->text, end));
  animation = elector_web_animation_begin (self->page, layouts);
  while (is_playing (self) && end->failovers.length == 0 && elector_web_animation_add (animation, &picture))
    {
      apply_solution (self, picture.state.time);
      if (is_playing (self))
        {
          elector_simulation_set_playing (player->simulation, TRUE); /* It pauses at the end of its scenario. */
          elector_simulation_pass_time (player->simulation, G_USEC_PER_SEC / ELECTOR_FRAME_RATE);
        }
      picture = peek_picture (self);
    }
  apply_solution (self, ELECTOR_NEVER);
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
  return step->step == NULL ? step->asked.trace != NULL || step->verdict != NULL : step->is_done;
}

/* Returns the faults that were applied to a challenge as sentences, with a line for each time. */
static char *
format_solution (Recorder *self)
{
  ElectorRun *run = elector_simulation_get_run (self->player->simulation);
  GString *text = g_string_new (NULL);

  for (const ElectorIntervention *it = elector_run_get_last (run); it != NULL; it = it->before)
    {
      g_autofree char *words = elector_branches_format_intervention (run, it);
      g_autofree char *time = elector_format_seconds (it->fault.time);
      g_autofree char *label = g_strdup_printf (_ ("%s: "), time);
      gboolean begins_line = it->before == NULL || it->before->fault.time < it->fault.time;
      g_autofree char *sentence = g_strconcat (begins_line ? "\n" : " ", begins_line ? label : "", words, ".", NULL);

      g_string_prepend (text, sentence);
    }
  return g_strchug (g_string_free (text, FALSE));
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
  else if (step->step == NULL)
    json_object_set_new (self->data, "solution", elector_json_take_string (format_solution (self)));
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

      elector_web_page_printf (
          self->page, "<aside class=\"code\"><small>%s · %s</small><pre>%s</pre><p dir=\"auto\">%s</p></aside>\n",
          elector_listing_get_name (listing), place, source, explanation);
    }
}

/* The only task that a recording can offer is a tap on one given node. Any other becomes a question to think about. */
static char *
format_task (Recorder *self)
{
  const ElectorTranscriptStep *step = self->step;

  if (step->step == NULL || step->task == NULL || json_object_get (self->data, "taskNode") != NULL)
    return g_strdup (step->task);
  if (step->step->think != NULL)
    return g_strdup (elector_lesson_translate (step->step->think));
  return g_strdup_printf (_ ("What would happen? In Elector, the task is: “%s”"), step->task);
}

/* Beside an open question, the line of code could give the answer away. The answer follows its disclosure
 * instead of being inside, because no style sheet can open one for printing. */
static void
add_texts (Recorder *self, const ElectorLessonPicture *still)
{
  const ElectorTranscriptStep *step = self->step;
  g_autofree char *task = format_task (self);

  elector_web_page_add_text (self->page, "text", self->text, still);
  elector_web_page_add_text (self->page, "question", step->question, still);
  elector_web_page_add_text (self->page, "choices", step->choices, NULL);
  elector_web_page_add_text (self->page, "task", task, NULL);
  elector_web_page_add_text (self->page, "problem", step->problem, NULL);
  elector_web_page_add_text (self->page, "problem", self->notice, NULL);
  if (step->question == NULL)
    add_code (self);
  if (!self->options->has_answers || step->verdict == NULL)
    return;
  elector_web_page_printf (self->page, "<details><summary>%s</summary></details>\n<div class=\"answer\">\n",
                           _ ("Show Answer"));
  elector_web_page_add_text (self->page, "note", json_string_value (json_object_get (self->data, "solution")), NULL);
  elector_web_page_add_text (self->page, "verdict", step->verdict, NULL);
  if (step->question != NULL)
    add_code (self);
  g_string_append (self->page->body, "</div>\n");
}

static void
add_step (Recorder *self, const ElectorTranscriptStep *step)
{
  const ElectorLessonPicture *still = get_still (step);
  const ElectorChallenge *challenge = self->player->lesson->challenge;
  ElectorPictureLayout layouts[ELECTOR_N_PICTURE_FORMS];

  self->step = step;
  self->text = challenge != NULL && challenge->think != NULL ? elector_lesson_translate (challenge->think) : step->text;
  self->data = json_object ();
  elector_web_page_lay_out (layouts, &(ElectorPictureParts) { 0 }, still, NULL);
  elector_web_page_begin_step (self->page, step->step != NULL ? step->title : _ ("Challenge"), layouts, still);
  record_step (self, layouts, still);
  add_texts (self, still);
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
  if (self->options->is_in_course)
    elector_web_page_printf (self->page, "<a id=\"onward\" href=\"%s\">%s</a>\n", address,
                             next != NULL ? _ ("Next Lesson") : _ ("All Lessons"));
}

GBytes *
elector_lesson_export_make_page (ElectorLessonExport *options, const ElectorTranscript *transcript, GError **error)
{
  ElectorLesson *lesson = transcript->lesson;
  g_autoptr (ElectorWebPage) page = elector_web_page_new (&options->has_stills);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (lesson->scenario);
  g_autoptr (ElectorLessonPlayer) player = elector_lesson_player_new (simulation);
  g_autofree char *notice = elector_slides_format_notice (lesson);
  Recorder self = { options, page, player, notice };
  guint n = transcript->steps->len;
  GBytes *file = NULL;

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
  file =
      elector_web_page_finish (page, elector_scenario_get_title (lesson->scenario),
                               lesson->challenge == NULL ? elector_scenario_get_description (lesson->scenario) : NULL,
                               options->is_in_course ? ELECTOR_COURSE_INDEX : NULL);
  g_strlcpy (options->checksum, page->checksum != NULL ? page->checksum : "", sizeof options->checksum);
  return file;
}
