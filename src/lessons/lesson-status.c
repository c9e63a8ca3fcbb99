/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/elector-lesson-player.h"

#include "base/text-template.h"
#include "base/units.h"
#include "core/node-ids.h"

#include <glib/gi18n-lib.h>

/* Returns a value of the answer to the current step in words, translated. */
char *
elector_lesson_player_format_answer (ElectorLessonPlayer *player, guint value)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (player);
  const ElectorConfig *config = elector_simulation_get_state (player->simulation)->config;

  if (step->answer == ELECTOR_ANSWER_NODE)
    return value == 0 ? g_strdup (_("nobody"))
                      : g_strdup_printf (_("node %s"), elector_config_name_node (config, value));
  if (step->answer == ELECTOR_ANSWER_YES_NO)
    return g_strdup (value != 0 ? _("yes") : _("no"));
  for (guint i = 0; i < step->n_choices; i++)
    if (step->choices[i].value == value)
      return g_strdup (elector_lesson_translate (step->choices[i].label));
  return g_strdup_printf ("%u", value);
}

/* The same as the label of a button. */
char *
elector_lesson_player_format_choice (ElectorLessonPlayer *player, guint value)
{
  g_autofree char *words = elector_lesson_player_format_answer (player, value);

  return elector_lesson_player_get_step (player)->answer == ELECTOR_ANSWER_CHOICE ? g_steal_pointer (&words)
                                                                                  : elector_text_capitalize (words);
}

/* Adds a value to an array of guint, unless it is there. */
void
elector_lesson_choices_add (GArray *values, guint value)
{
  for (guint i = 0; i < values->len; i++)
    if (g_array_index (values, guint, i) == value)
      return;
  g_array_append_val (values, value);
}

/* Adds the answers on offer. A node that is down is none. */
void
elector_lesson_player_list_choices (ElectorLessonPlayer *player, GArray *values)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (player);
  const ElectorState *state = elector_simulation_get_state (player->simulation);

  for (guint i = 1; step->answer == ELECTOR_ANSWER_NODE && i <= state->config->n_nodes; i++)
    if (state->nodes[i - 1].status.condition != ELECTOR_CONDITION_CRASHED)
      elector_lesson_choices_add (values, i);
  if (step->answer == ELECTOR_ANSWER_YES_NO)
    g_array_append_vals (values, (const guint[]) { TRUE, FALSE }, 2);
  for (guint i = 0; step->answer == ELECTOR_ANSWER_CHOICE && i < step->n_choices; i++)
    elector_lesson_choices_add (values, step->choices[i].value);
}

/* Returns the node on which a click does the task that the step waits for, or ELECTOR_NO_NODE. */
ElectorNodeId
elector_lesson_player_get_task_node (ElectorLessonPlayer *player)
{
  return player->state == ELECTOR_LESSON_WAITING && elector_lesson_player_get_step (player)->wait != NULL
             && (player->wait.kind == ELECTOR_FAULT_CRASH || player->wait.kind == ELECTOR_FAULT_RECOVER)
           ? player->wait.node : ELECTOR_NO_NODE;
}

/* "crash 5; recover 5" */
static char *
format_interventions (ElectorLessonPlayer *player)
{
  const ElectorConfig *config = elector_simulation_get_state (player->simulation)->config;
  GString *text = g_string_new (NULL);

  for (const ElectorIntervention *it = elector_run_get_last (elector_simulation_get_run (player->simulation));
       it != NULL; it = it->before)
    {
      g_autofree char *fault = elector_fault_format (&it->fault, config);

      g_string_prepend (g_string_prepend (text, text->len > 0 ? "; " : ""), fault);
    }
  return g_string_free (text, FALSE);
}

static char *
format_challenge (ElectorLessonPlayer *player, const ElectorChallenge *challenge)
{
  guint n = player->n_interventions, most = challenge->n_interventions;
  guint n_winning = elector_lesson_player_count_winning (player);
  ElectorLessonState state = player->state;
  const char *foul = elector_lesson_player_get_foul (player);

  if ((player->is_presented && n > 0 && state != ELECTOR_LESSON_MISSED)
      || (state == ELECTOR_LESSON_DONE && n_winning == 0))
    return format_interventions (player);
  if (state == ELECTOR_LESSON_DONE)
    return g_strdup_printf (ngettext ("You did it with %u intervention.", "You did it with %u interventions.", n_winning),
                            n_winning);
  if (state == ELECTOR_LESSON_MISSED && challenge->hint != NULL)
    /* Translators: what went wrong, and a hint, each of them a sentence */
    return g_strdup_printf (_("%s Hint: %s"), foul, elector_lesson_translate (challenge->hint));
  if (state == ELECTOR_LESSON_MISSED)
    return g_strdup (foul);
  return g_strdup_printf (ngettext ("%u of at most %u intervention", "%u of at most %u interventions", most), n, most);
}

/* "You answered yes.", or NULL. */
static char *
format_guess (ElectorLessonPlayer *player, const ElectorLessonStep *step, const ElectorLessonAnswer *answer)
{
  g_autofree char *value = NULL;

  if (!answer->has_guess)
    return NULL;
  value = elector_lesson_player_format_answer (player, answer->guess);
  return g_strdup_printf (step->answer == ELECTOR_ANSWER_CHOICE ? _("You answered “%s”.") : _("You answered %s."),
                          value);
}

/* The reply to the learner's wrong answer, or NULL. */
static const char *
find_reply (const ElectorLessonStep *step, const ElectorLessonAnswer *answer)
{
  for (guint i = 0; i < step->n_replies && answer->is_wrong; i++)
    if (step->replies[i].value == answer->guess)
      return elector_lesson_translate (step->replies[i].label);
  return NULL;
}

/* Two texts, which it takes over, on two lines. Either may be NULL. */
static char *
join (char *first, char *second)
{
  g_autofree char *a = first, *b = second;

  if (first == NULL || second == NULL)
    return first != NULL ? g_steal_pointer (&a) : g_steal_pointer (&b);
  return g_strjoin ("\n", first, second, NULL);
}

static char *
fill_in (const char *text, const char *value)
{
  g_auto (GStrv) parts = g_strsplit (elector_lesson_translate (text), "{answer}", -1);

  return g_strjoinv (value, parts);
}

/* "Yes: three of five is a majority." */
static char *
format_reason (const ElectorLessonStep *step, const char *value)
{
  g_autofree char *reason = fill_in (step->because, value);
  g_autofree char *answer = step->answer == ELECTOR_ANSWER_NUMBER ? g_strdup_printf (_("The answer is %s"), value)
                                                                  : elector_text_capitalize (value);

  return g_strconcat (answer, ": ", reason, NULL);
}

/* The measured answer comes first, so that the reason is not taken for the learner's. In a step with "right" and
 * "wrong", a reply repeats the learner's answer itself. */
static char *
format_verdict (ElectorLessonPlayer *player, const ElectorLessonStep *step, const ElectorLessonAnswer *answer)
{
  g_autofree char *value = elector_lesson_player_format_answer (player, answer->truth);
  g_autofree char *guess = answer->is_wrong ? format_guess (player, step, answer) : NULL;
  const char *reply = find_reply (step, answer);

  if (step->because == NULL)
    return join (fill_in (answer->is_right ? step->right : step->wrong, value), g_strdup (reply != NULL ? reply : guess));
  return join (format_reason (step, value), answer->is_right ? g_strdup (_("You answered correctly."))
                                            : guess != NULL  ? g_strjoin (" ", guess, reply, NULL)
                                                             : NULL);
}

/* Returns what a learner would read now who had answered the question with guess. The step is done. */
char *
elector_lesson_player_format_feedback (ElectorLessonPlayer *player, guint guess)
{
  guint truth = player->answer.truth;

  return format_verdict (player, elector_lesson_player_get_step (player),
                         &(ElectorLessonAnswer) { TRUE, guess, truth, guess == truth, guess != truth });
}

static char *
format_miss (ElectorLessonPlayer *player, const ElectorLessonStep *step)
{
  const GError *error = elector_simulation_get_error (player->simulation);
  g_autofree char *goal = NULL, *limit = NULL;

  if (player->failure != NULL && player->is_unmeasured && error == NULL)
    return g_strdup_printf (_("The step’s result is unknown: %s."), player->failure);
  if (player->failure != NULL || error != NULL)
    return g_strdup_printf (_("The step cannot be played: %s."), error != NULL ? error->message : player->failure);
  goal = elector_goal_format (&step->until, elector_simulation_get_state (player->simulation)->config);
  limit = elector_localize_decimals (elector_format_duration (step->limit));
  /* Translators: like "Waiting until an election starts", and a duration */
  return g_strdup_printf (_("%s: this does not happen within %s."), goal, limit);
}

/* Returns what was measured with a value of the step's control, translated; NULL if that value was not tried. */
char *
elector_lesson_player_format_outcome (ElectorLessonPlayer *player, guint value)
{
  guint measured = player->outcomes[value];

  if ((player->tried >> value & 1) == 0)
    return NULL;
  if (elector_lesson_player_get_step (player)->judge.compare == 0)
    return g_strdup_printf ("%u", measured);
  return g_strdup (measured != 0 ? _("yes") : _("no"));
}

/* An outcome like "{value}: false alarm: {answer}." is a table, and what stands between the two is its heading. Returns
 * that heading, translated, or NULL if the step's outcome has another form. */
char *
elector_lesson_player_format_heading (ElectorLessonPlayer *player)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (player);
  g_autoptr (GRegex) form = NULL;
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *heading = NULL;

  if (step->n_values == 0 || !step->has_measure)
    return NULL;
  form = g_regex_new ("^\\{value\\}:? +([^{}]+?) *: \\{answer\\}\\.?$", 0, 0, NULL);
  if (!g_regex_match (form, elector_lesson_translate (step->outcome), 0, &match))
    return NULL;
  heading = g_match_info_fetch (match, 1);
  return elector_text_capitalize (heading);
}

/* Whether the step before has counted the same for the same values. Its table then continues this step's. */
gboolean
elector_lesson_player_compares (ElectorLessonPlayer *player)
{
  g_autofree char *heading = NULL;
  const ElectorGauge *own, *other;

  if (player->recalled == NULL || player->recalled_step != player->step)
    return FALSE;
  heading = elector_lesson_player_format_heading (player);
  own = &elector_lesson_player_get_step (player)->judge;
  other = &elector_lesson_get_step (player->lesson, player->step - 1)->judge;
  return heading != NULL && own->compare == 0 && other->compare == 0 && own->quantity == other->quantity;
}

/* Returns the table of outcomes as text: the heading, and a line for each value that was tried. NULL if none is shown. */
char *
elector_lesson_player_format_table (ElectorLessonPlayer *player)
{
  const ElectorLessonStep *step;
  char *lines;

  if (player->lesson == NULL || player->lesson->challenge != NULL || player->tried == 0
      || player->state == ELECTOR_LESSON_WANDERING || player->state == ELECTOR_LESSON_MISSED)
    return NULL;
  step = elector_lesson_player_get_step (player);
  lines = elector_lesson_player_format_heading (player);
  for (guint i = 0; i < step->n_values && lines != NULL; i++)
    {
      g_autofree char *outcome = elector_lesson_player_format_outcome (player, i);

      if (outcome != NULL)
        lines = join (lines, g_strdup_printf (_("%s: %s"), elector_lesson_translate (step->values[i].label), outcome));
    }
  return elector_lesson_player_compares (player) ? join (lines, g_strdup (player->recalled)) : lines;
}

/* Returns the step's outcome as a sentence, for a value that was tried. */
char *
elector_lesson_player_format_sentence (ElectorLessonPlayer *player, guint value)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (player);
  g_autofree char *answer = elector_lesson_player_format_outcome (player, value);
  GString *line = g_string_new (elector_lesson_translate (step->outcome));

  g_string_replace (line, "{answer}", answer, 0);
  g_string_replace (line, "{value}", step->n_values > 0 ? elector_lesson_translate (step->values[value].label) : "", 0);
  return g_string_free (line, FALSE);
}

/* An outcome that is a sentence, once for each value that was tried; or NULL. */
static char *
format_outcomes (ElectorLessonPlayer *player, const ElectorLessonStep *step)
{
  g_autofree char *heading = elector_lesson_player_format_heading (player);
  char *lines = NULL;

  for (guint i = 0; i < ELECTOR_LESSON_CHOICES_MAX && step->outcome != NULL && heading == NULL; i++)
    if ((player->tried >> i & 1) != 0)
      lines = join (lines, elector_lesson_player_format_sentence (player, i));
  return lines;
}

char *
elector_lesson_format_score (guint n_right, guint n_questions)
{
  return g_strdup_printf (ngettext ("%u of %u correct on the first try", "%u of %u correct on the first try", n_questions),
                          n_right, n_questions);
}

/* How the learner did, at the end of a lesson. */
static char *
format_result (ElectorLessonPlayer *player)
{
  guint n_questions, n = elector_lesson_player_count_right (player, &n_questions);

  return n_questions == 0 || player->is_presented ? NULL : elector_lesson_format_score (n, n_questions);
}

/* The status without the table of outcomes, translated, or NULL. */
char *
elector_lesson_player_format_remark (ElectorLessonPlayer *player)
{
  ElectorLesson *lesson = player->lesson;
  const ElectorLessonStep *step;
  const ElectorConfig *config;

  if (lesson == NULL)
    return NULL;
  if (lesson->challenge != NULL)
    return format_challenge (player, lesson->challenge);
  step = elector_lesson_player_get_step (player);
  switch (player->state)
    {
    case ELECTOR_LESSON_WAITING:
      return join (join (format_guess (player, step, &player->answer), g_strdup (elector_lesson_translate (step->task))),
                   format_outcomes (player, step));
    case ELECTOR_LESSON_WANDERING:
      return g_strdup (_("You are trying things out, so the text above no longer describes the run."));
    case ELECTOR_LESSON_RUNNING:
      config = elector_simulation_get_state (player->simulation)->config;
      if (player->is_presented)
        return format_outcomes (player, step);
      return join (join (format_guess (player, step, &player->answer), elector_goal_format (&step->until, config)),
                   format_outcomes (player, step));
    case ELECTOR_LESSON_MISSED:
      return format_miss (player, step);
    case ELECTOR_LESSON_DONE:
      if (step->answer != ELECTOR_ANSWER_NONE)
        return format_verdict (player, step, &player->answer);
      return join (format_outcomes (player, step), player->step + 1 < lesson->steps->len ? NULL : format_result (player));
    case ELECTOR_LESSON_OFF:
    case ELECTOR_LESSON_ASKING:
    default:
      return NULL;
    }
}

/* Describes the state of a lesson or a challenge, translated; or NULL. */
char *
elector_lesson_player_format_status (ElectorLessonPlayer *player)
{
  return join (elector_lesson_player_format_table (player), elector_lesson_player_format_remark (player));
}
