/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/transcript.h"

#include "base/units.h"
#include "core/node-text.h"

#include <glib/gi18n-lib.h>

/* --- Pictures --- */

static void
take_picture (ElectorLessonPicture *self, ElectorSimulation *simulation, const ElectorFocus *focus)
{
  ElectorFigurePart *parts = g_new0 (ElectorFigurePart, focus->n_parts);

  self->scenario = g_object_ref (elector_simulation_get_scenario (simulation));
  self->trace = g_object_ref (elector_simulation_get_trace (simulation));
  self->position = elector_simulation_get_position (simulation);
  elector_state_copy (&self->state, elector_simulation_get_state (simulation));
  self->focus = *focus;
  self->focus.parts = parts;
  for (guint i = 0; i < focus->n_parts; i++)
    {
      parts[i].label = focus->parts[i].label;
      elector_figure_part_set (&parts[i], focus->parts[i].trace, focus->parts[i].position, &focus->parts[i].state);
    }
}

static void
take_step_picture (ElectorLessonPicture *self, ElectorLessonPlayer *player)
{
  take_picture (self, player->simulation, &player->focus);
  self->diagram = elector_lesson_player_get_step (player)->diagram;
  self->failovers = player->failovers;
}

static void
clear_picture (ElectorLessonPicture *self)
{
  ElectorFigurePart *parts = (ElectorFigurePart *) self->focus.parts;

  for (guint i = 0; i < self->focus.n_parts; i++)
    elector_figure_part_set (&parts[i], NULL, 0, NULL);
  g_free (parts);
  elector_state_clear (&self->state);
  g_clear_object (&self->trace);
  g_clear_object (&self->scenario);
}

static void
clear_step (gpointer data)
{
  ElectorTranscriptStep *self = data;

  g_free (self->text);
  g_free (self->question);
  g_free (self->task);
  g_free (self->choices);
  g_free (self->answer);
  g_free (self->verdict);
  g_free (self->problem);
  g_free (self->warning);
  clear_picture (&self->asked);
  clear_picture (&self->end);
  for (guint i = 0; i < G_N_ELEMENTS (self->ends); i++)
    {
      clear_picture (&self->ends[i]);
      g_free (self->outcomes[i]);
    }
  g_free (self->heading);
}

/* --- Checks --- */

static gboolean
has_entry (const ElectorLessonPicture *picture, const ElectorFocusEntries *entries)
{
  const ElectorState *state = &picture->state;

  /* An empty cell is on the stage too, as long as another log reaches its column, or the one before it. */
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (state->nodes[i].log_length + 1 >= entries->last
        || state->safety.logs.nodes[i].overwritten.length >= entries->last)
      return TRUE;
  return FALSE;
}

/* Returns which part of a step's focus is not on the stage at its end, or NULL. */
static char *
check_focus (const ElectorLessonStep *step, const ElectorLessonPicture *end)
{
  const ElectorFocus *focus = &end->focus;
  const ElectorState *state = &end->state;

  for (guint i = 0; i < end->failovers.length; i++)
    if (end->failovers.times[i] == ELECTOR_NEVER)
      return g_strdup_printf (_ ("Its chart has “%s”, whose run replaces no crashed leader."),
                              end->failovers.labels[i]);
  if (step->focuses_leader && state->n_leaders == 0)
    return g_strdup (_ ("Its focus is the leader, but there is none when it stops."));
  for (guint i = 0; i < focus->n_messages; i++)
    if (elector_focus_count_messages (focus, &focus->messages[i], state) == 0)
      return g_strdup_printf (_ ("Its focus has a message %s that is not on the stage when it stops."),
                              elector_protocol_get_message_name (state->config->protocol, focus->messages[i].type));
  if (focus->n_entries > 0 && !elector_focus_shows_logs (focus, state, FALSE))
    return g_strdup (_ ("Its focus has log entries, but the logs are not on the stage when it stops."));
  for (guint i = 0; i < focus->n_entries; i++)
    if (!has_entry (end, &focus->entries[i]))
      return g_strdup_printf (_ ("Its focus has entry %u, which no log reaches when it stops."),
                              focus->entries[i].last);
  if (step->diagram.span.high > 0 && step->diagram.span.low >= state->time)
    return g_strdup (_ ("Its diagram begins after it stops."));
  if (focus->has_resource && !elector_focus_shows_resource (focus, state))
    return g_strdup (_ ("Its focus is the shared resource, which is not on the stage when it stops."));
  return NULL;
}

/* Returns why no learner can give the measured answer, or NULL. */
static char *
check_answer (const ElectorLessonStep *step, guint value)
{
  gboolean is_offered = step->answer == ELECTOR_ANSWER_NUMBER || (step->answer == ELECTOR_ANSWER_YES_NO && value <= 1)
                        || (step->answer == ELECTOR_ANSWER_NODE && value != ELECTOR_NO_NODE);

  for (guint i = 0; i < step->n_choices; i++)
    is_offered |= step->choices[i].value == value;
  return is_offered ? NULL : g_strdup_printf (_ ("The measured value, %u, is not among the answers on offer."), value);
}

/* --- Playing --- */

static ElectorTranscriptStep *
add_step (ElectorTranscript *self)
{
  g_array_set_size (self->steps, self->steps->len + 1);
  return &g_array_index (self->steps, ElectorTranscriptStep, self->steps->len - 1);
}

static void
note_answer (ElectorTranscriptStep *self, ElectorLessonPlayer *player)
{
  guint value = player->answer.truth;

  self->value = self->step->answer == ELECTOR_ANSWER_NODE && value != ELECTOR_NO_NODE
                    ? elector_config_get_id (self->end.state.config, value)
                    : value;
  self->answer = elector_lesson_player_format_answer (player, value);
  self->verdict = elector_lesson_player_format_status (player);
  self->warning = check_answer (self->step, value);
}

/* Returns "Nobody · One node", or "Cluster size: 3 · 5"; NULL if the step has nothing to choose from. */
static char *
format_choices (const ElectorLessonStep *step)
{
  GString *text = g_string_new (NULL);

  if (step->control != NULL)
    g_string_printf (text, _ ("%s: "), elector_lesson_translate (step->control));
  for (guint i = 0; i < step->n_choices + step->n_values; i++)
    g_string_append_printf (
        text, "%s%s", i > 0 ? " · " : "",
        elector_lesson_translate (step->n_values > 0 ? step->values[i].label : step->choices[i].label));
  return g_string_free (text, text->len == 0);
}

/* Plays the step with each value of its control, and ends before it is played with the initial one. */
static void
try_values (ElectorTranscriptStep *self, ElectorLessonPlayer *player)
{
  const ElectorLessonStep *step = self->step;

  for (guint i = 0; i < step->n_values && player->state != ELECTOR_LESSON_MISSED; i++)
    {
      elector_lesson_player_choose (player, i);
      elector_lesson_player_finish (player);
      take_step_picture (&self->ends[i], player);
    }
  if (player->state != ELECTOR_LESSON_MISSED)
    elector_lesson_player_choose (player, step->initial);
}

static void
note_outcomes (ElectorTranscriptStep *self, ElectorLessonPlayer *player)
{
  self->verdict = elector_lesson_player_format_status (player);
  self->continues_table = elector_lesson_player_compares (player);
  self->heading = elector_lesson_player_format_heading (player);
  for (guint i = 0; i < MAX (self->step->n_values, 1); i++)
    {
      self->outcomes[i] = self->heading != NULL ? elector_lesson_player_format_outcome (player, i)
                                                : elector_lesson_player_format_sentence (player, i);
      self->bars[i] = self->step->judge.compare == 0 ? player->outcomes[i] : 0;
    }
}

/* Returns whether the lesson can go on. */
static gboolean
play_step (ElectorTranscriptStep *self, ElectorLessonPlayer *player)
{
  self->step = elector_lesson_player_get_step (player);
  self->title = elector_lesson_translate (self->step->title);
  self->text = g_strdup (elector_lesson_translate (self->step->text));
  self->question = g_strdup (elector_lesson_translate (self->step->question));
  self->task = g_strdup (elector_lesson_translate (self->step->task));
  self->choices = format_choices (self->step);
  try_values (self, player);
  if (player->state == ELECTOR_LESSON_ASKING || self->step->outcome != NULL || player->value == ELECTOR_LESSON_NO_VALUE)
    take_step_picture (&self->asked, player);
  if (player->state == ELECTOR_LESSON_ASKING && (self->step->spoilers & ELECTOR_HIDE_TIMEOUTS) != 0)
    self->asked.diagram = (ElectorLessonDiagram) { 0 };
  elector_lesson_player_finish (player);
  take_step_picture (&self->end, player);
  if (player->state != ELECTOR_LESSON_DONE)
    {
      self->problem = elector_lesson_player_format_status (player);
      return FALSE;
    }
  self->is_done = TRUE;
  if (self->question != NULL)
    note_answer (self, player);
  else if (self->step->outcome != NULL)
    note_outcomes (self, player);
  if (self->warning == NULL && player->idle_act != NULL)
    self->warning = g_strdup_printf (_ ("The fault “%s” has no effect."), player->idle_act);
  self->problem = check_focus (self->step, &self->end);
  return TRUE;
}

/* Makes the interventions of the solution, and waits for the goal. */
static void
solve_challenge (ElectorTranscriptStep *self, ElectorLessonPlayer *player)
{
  const ElectorChallenge *challenge = player->lesson->challenge;

  for (guint i = 0; i < challenge->solution->len && player->state == ELECTOR_LESSON_RUNNING; i++)
    {
      const ElectorFault *fault = &g_array_index (challenge->solution, ElectorFault, i);

      elector_simulation_seek_time (player->simulation, fault->time);
      if (player->state == ELECTOR_LESSON_RUNNING)
        elector_simulation_intervene (player->simulation, fault);
    }
  if (player->state == ELECTOR_LESSON_RUNNING && player->stop != ELECTOR_NEVER)
    elector_simulation_seek_time (player->simulation, player->stop);
  take_picture (&self->end, player->simulation, &player->focus);
  if (player->state != ELECTOR_LESSON_DONE)
    self->problem = g_strdup (_ ("The solution does not reach the goal with the allowed interventions."));
}

/* A challenge is posed with its own run. The thumbnail has faults of its own, which may solve it. */
static void
play_challenge (ElectorTranscriptStep *self, ElectorLessonPlayer *player)
{
  ElectorLesson *lesson = player->lesson;
  const char *description = elector_scenario_get_description (lesson->scenario);
  const GArray *solution = lesson->challenge->solution;

  self->text = g_strdup (description != NULL ? description : "");
  self->verdict = g_strdup (elector_lesson_translate (lesson->challenge->explanation));
  elector_simulation_seek_time (player->simulation, solution->len > 0
                                                        ? g_array_index (solution, ElectorFault, 0).time
                                                        : MAX (lesson->challenge->start, lesson->picture_time));
  take_picture (solution->len > 0 ? &self->asked : &self->end, player->simulation, &player->focus);
  if (solution->len > 0)
    solve_challenge (self, player);
  else
    self->warning = g_strdup (_ ("The challenge has no “solution”, so its goal was not checked."));
}

ElectorTranscript *
elector_transcript_new (ElectorLesson *lesson)
{
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (lesson->scenario);
  g_autoptr (ElectorLessonPlayer) player = elector_lesson_player_new (simulation);
  ElectorTranscript *self = g_new0 (ElectorTranscript, 1);

  self->lesson = g_object_ref (lesson);
  self->steps = g_array_new (FALSE, TRUE, sizeof (ElectorTranscriptStep));
  g_array_set_clear_func (self->steps, clear_step);
  elector_lesson_player_start (player, lesson, 0);
  if (lesson->challenge != NULL)
    play_challenge (add_step (self), player);
  for (guint i = 0; i < lesson->steps->len && play_step (add_step (self), player); i++)
    elector_lesson_player_next (player);
  return self;
}

void
elector_transcript_free (ElectorTranscript *self)
{
  g_array_unref (self->steps);
  g_object_unref (self->lesson);
  g_free (self);
}

gboolean
elector_transcript_has_problem (const ElectorTranscript *self)
{
  for (guint i = 0; i < self->steps->len; i++)
    if (g_array_index (self->steps, ElectorTranscriptStep, i).problem != NULL)
      return TRUE;
  return FALSE;
}
