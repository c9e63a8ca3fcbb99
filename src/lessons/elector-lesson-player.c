/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "lessons/elector-lesson-player.h"

#include "lessons/lesson-exercise.h"
#include "lessons/lesson-focus.h"
#include "textbook/elector-playback.h"

#include <glib/gi18n-lib.h>
#include <string.h>

enum
{
  CHANGED,
  FINISHED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (ElectorLessonPlayer, elector_lesson_player, G_TYPE_OBJECT)

const ElectorLessonStep *
elector_lesson_player_get_step (ElectorLessonPlayer *self)
{
  return elector_lesson_get_step (self->lesson, self->step);
}

/* What was done last to the run, or NULL. */
static ElectorIntervention *
get_last (ElectorLessonPlayer *self)
{
  return elector_run_get_last (elector_simulation_get_run (self->simulation));
}

/* To see later whether something was done to the run. */
static void
note_run (ElectorLessonPlayer *self)
{
  self->trace = elector_simulation_get_trace (self->simulation);
  self->n_interventions = elector_intervention_count (get_last (self));
}

/* Whether it is what the step waits for. */
static gboolean
is_meant (ElectorLessonPlayer *self, const ElectorFault *fault)
{
  const ElectorConfig *config = elector_simulation_get_state (self->simulation)->config;
  g_autofree char *wanted = elector_fault_format (&self->wait, config);
  g_autofree char *found = elector_fault_format (fault, config);

  return strcmp (wanted, found) == 0;
}

static gboolean relay_cb (const ElectorFault *fault, gpointer user_data);

static void
set_state (ElectorLessonPlayer *self, ElectorLessonState state)
{
  gboolean is_step = state != ELECTOR_LESSON_OFF && state != ELECTOR_LESSON_WANDERING && self->lesson->challenge == NULL;

  self->state = state;
  elector_simulation_set_relay (self->simulation, is_step ? relay_cb : NULL, self);
  note_run (self);
  if (state != ELECTOR_LESSON_RUNNING)
    elector_simulation_set_stop (self->simulation, ELECTOR_NEVER);
}

/* A speed of 0 is the learner's own. */
static void
set_speed (ElectorLessonPlayer *self, double speed)
{
  elector_simulation_set_speed (self->simulation, speed > 0 ? speed : self->speed_before);
  elector_simulation_set_guided_speed (self->simulation, speed);
}

static gboolean
takes_clicks (ElectorLessonPlayer *self)
{
  return elector_lesson_player_get_step (self)->click[0] != NULL && self->value != ELECTOR_LESSON_NO_VALUE;
}

static gboolean
awaits_value (ElectorLessonPlayer *self)
{
  return self->value == ELECTOR_LESSON_NO_VALUE;
}

/* A fault of the lesson itself is no step of Undo. */
static gboolean
act (ElectorLessonPlayer *self, const ElectorFault *fault)
{
  gboolean has_effect;

  elector_simulation_begin_step (self->simulation, FALSE);
  has_effect = elector_simulation_intervene_here (self->simulation, fault);
  elector_simulation_end_step (self->simulation);
  return has_effect;
}

static void save_state (ElectorLessonPlayer *self);

static void
emit_changed (ElectorLessonPlayer *self)
{
  if (self->busy > 0)
    return;
  save_state (self);
  elector_lesson_player_update_focus (self);
  g_signal_emit (self, signals[CHANGED], 0);
}

static void
note_place (ElectorLessonPlayer *self, ElectorBranch **place)
{
  g_clear_object (place);
  *place = elector_branch_copy (elector_branches_get_current (elector_simulation_get_branches (self->simulation)));
}

static void
note_last (ElectorLessonPlayer *self, ElectorIntervention **last)
{
  g_clear_pointer (last, elector_intervention_unref);
  *last = elector_intervention_ref (get_last (self));
}

/* --- Steps --- */

/* Returns the position from which the step's measure counts. A run is first shown after its nodes have booted, so a step
 * that joins it there also counts what they did at boot. */
guint
elector_lesson_player_get_count_start (ElectorLessonPlayer *self)
{
  guint booted = elector_run_get_start (elector_simulation_get_run (self->simulation));

  return self->from_time == 0 && self->from <= booted ? 0 : self->from;
}

/* How long the run takes if it is a textbook election, and otherwise zeros. */
static ElectorElapsed
get_elapsed (ElectorLessonPlayer *self)
{
  ElectorRecording *recording = elector_run_get_recording (elector_simulation_get_run (self->simulation));

  return ELECTOR_IS_PLAYBACK (recording) ? elector_playback_get_elapsed (ELECTOR_PLAYBACK (recording))
                                         : (ElectorElapsed) { 0 };
}

/* Returns FALSE, and sets the failure, if the step's measure is unknown. */
static gboolean
judge (ElectorLessonPlayer *self)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (self);
  const ElectorStretch stretch = { elector_lesson_player_get_count_start (self), elector_branch_get_position (self->end),
                                   self->from_time, elector_branch_get_time (self->end), get_elapsed (self).n_delays };
  gboolean is_measured = step->has_measure || step->answer != ELECTOR_ANSWER_NONE;
  g_autoptr (GError) error = NULL;
  guint value = 0;

  if (is_measured
      && !elector_gauge_measure (&step->judge, elector_simulation_get_trace (self->simulation), &stretch, &value, &error))
    {
      g_free (self->failure);
      self->failure = g_strdup (error->message);
      self->is_unmeasured = TRUE;
      return FALSE;
    }
  self->tried |= 1u << self->value;
  if (step->has_measure)
    self->outcomes[self->value] = value;
  if (step->answer == ELECTOR_ANSWER_NONE)
    return TRUE;
  self->answer.truth = value;
  self->answer.is_right = self->answer.has_guess && self->answer.guess == self->answer.truth;
  self->answer.is_wrong = self->answer.has_guess && !self->answer.is_right;
  if (self->answer.is_right)
    self->right |= ~self->told & 1u << self->step;
  self->told |= 1u << self->step;
  return TRUE;
}

/* The parts of the figure are those of the earlier steps, and that of this one once it has ended. */
static void
update_figure (ElectorLessonPlayer *self, gboolean has_ended)
{
  self->n_parts = 0;
  for (guint i = 0; i < self->lesson->steps->len; i++)
    {
      const char *label = elector_lesson_get_step (self->lesson, i)->figure;

      if (label == NULL)
        continue;
      self->parts[self->n_parts].label = label;
      if (i >= self->step)
        elector_figure_part_set (&self->parts[self->n_parts],
                                 i == self->step && has_ended ? elector_simulation_get_trace (self->simulation) : NULL,
                                 elector_simulation_get_position (self->simulation),
                                 elector_simulation_get_state (self->simulation));
      self->n_parts++;
    }
}

static void
finish_step (ElectorLessonPlayer *self)
{
  note_place (self, &self->end);
  update_figure (self, TRUE);
  if (self->lesson->steps->len == 0)
    note_last (self, &self->winning);
  set_state (self, self->lesson->steps->len == 0 || judge (self) ? ELECTOR_LESSON_DONE : ELECTOR_LESSON_MISSED);
}

/* Whether the cursor is where what is waited for has happened. */
static gboolean
has_arrived (ElectorLessonPlayer *self)
{
  return self->stop != ELECTOR_NEVER && elector_simulation_get_time (self->simulation) >= self->stop;
}

/* Puts the cursor to the end of the step, and not further. */
static void
arrive (ElectorLessonPlayer *self)
{
  self->busy++;
  if (elector_simulation_get_time (self->simulation) > self->stop)
    elector_simulation_seek_time (self->simulation, self->stop);
  finish_step (self);
  self->busy--;
}

static void
look_ahead (ElectorLessonPlayer *self)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (self);
  ElectorRun *run = elector_simulation_get_run (self->simulation);
  ElectorTrace *trace = elector_run_get_trace (run);

  self->stop = ELECTOR_NEVER;
  if (elector_run_get_time (run) >= self->from_time)
    {
      self->from = CLAMP (self->from, elector_trace_find_time (trace, self->from_time - 1),
                          elector_trace_find_time (trace, self->from_time)); /* it may be another run by now */
      self->stop = elector_goal_find (&step->until, run, self->from, self->from_time,
                                      elector_simulation_get_time (self->simulation) + step->limit);
    }
  set_state (self, self->stop != ELECTOR_NEVER ? ELECTOR_LESSON_RUNNING
                   : takes_clicks (self)       ? ELECTOR_LESSON_WAITING
                                               : ELECTOR_LESSON_MISSED);
  elector_simulation_set_stop (self->simulation, self->stop);
}

/* Reads a fault of the step. If it names a leader and there is none, the step is missed. */
static gboolean
resolve_fault (ElectorLessonPlayer *self, const char *text, ElectorFault *fault)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  g_autoptr (GError) error = NULL;

  if (elector_fault_parse_for_roles (fault, text, state->config, self->roles, &error))
    {
      elector_fault_settle_isolation (fault, &state->network);
      return TRUE;
    }
  self->failure = g_strdup (error->message);
  set_state (self, ELECTOR_LESSON_MISSED);
  return FALSE;
}

/* Plays to the goal of the step. Until clicks have put that within reach, the run plays too, unless it is on hold. */
static void
play_to_goal (ElectorLessonPlayer *self)
{
  look_ahead (self);
  if (has_arrived (self))
    arrive (self);
  else if (self->state != ELECTOR_LESSON_MISSED)
    elector_simulation_set_playing (self->simulation,
                                    self->state == ELECTOR_LESSON_RUNNING
                                      || !elector_run_get_world (elector_simulation_get_run (self->simulation))->is_held);
}

static void
inject (ElectorLessonPlayer *self, char **acts)
{
  ElectorFault fault;

  for (guint i = 0; acts != NULL && acts[i] != NULL && self->failure == NULL; i++)
    if (resolve_fault (self, acts[i], &fault) && !act (self, &fault))
      self->idle_act = acts[i];
}

/* Time goes on: until what the step waits for has happened behind from. */
static void
run_step (ElectorLessonPlayer *self, guint from)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (self);

  self->from = from;
  self->from_time = elector_simulation_get_time (self->simulation);
  self->busy++;
  inject (self, step->acts);
  inject (self, step->values[self->value].acts);
  if (step->speed > 0)
    set_speed (self, self->step_speed = step->speed);
  self->busy--;
  if (self->failure == NULL && step->has_until)
    play_to_goal (self);
  else if (self->failure == NULL)
    finish_step (self);
}

/* Does what the step makes of a click on a node. Returns whether that had an effect. */
static gboolean
click (ElectorLessonPlayer *self, ElectorNodeId node)
{
  char **texts = elector_lesson_player_get_step (self)->click;
  gboolean has_effect = FALSE;
  ElectorFault fault;

  self->busy++;
  if (!elector_simulation_is_at_end (self->simulation))
    elector_simulation_seek_time (self->simulation, elector_run_get_time (elector_simulation_get_run (self->simulation)));
  for (guint i = 0; texts[i] != NULL; i++)
    has_effect |= elector_lesson_parse_click (&fault, texts[i], elector_simulation_get_state (self->simulation)->config,
                                              node, NULL)
                  && act (self, &fault);
  play_to_goal (self);
  self->busy--;
  return has_effect;
}

/* The question is answered, or there is none. */
static void
leave_question (ElectorLessonPlayer *self)
{
  const char *wait = elector_lesson_player_get_step (self)->wait;

  if (awaits_value (self))
    set_state (self, ELECTOR_LESSON_WAITING);
  else if (wait == NULL)
    run_step (self, elector_simulation_get_position (self->simulation));
  else if (resolve_fault (self, wait, &self->wait))
    set_state (self, ELECTOR_LESSON_WAITING);
}

/* Why the run of a challenge does not count or does not get there, translated, or NULL. */
const char *
elector_lesson_player_get_foul (ElectorLessonPlayer *self)
{
  const ElectorChallenge *challenge = self->lesson->challenge;
  guint n = elector_intervention_count (get_last (self));

  if (elector_simulation_get_scenario (self->simulation) != self->lesson->scenario)
    return _("A challenge counts only with its own settings and code.");
  for (const ElectorIntervention *it = get_last (self); it != NULL; it = it->before)
    if (challenge->allowed != 0 && (challenge->allowed >> it->fault.kind & 1) == 0)
      return _("That is not allowed here.");
  if (n > challenge->n_interventions)
    return _("That was one intervention too many.");
  return n == challenge->n_interventions && self->stop == ELECTOR_NEVER ? _("That did not reach the goal.") : NULL;
}

/* Looks whether the goal is reached after what was done so far. */
static void
watch_challenge (ElectorLessonPlayer *self)
{
  const ElectorChallenge *challenge = self->lesson->challenge;
  ElectorRun *run = elector_simulation_get_run (self->simulation);
  ElectorIntervention *last = get_last (self);

  self->stop = ELECTOR_NEVER;
  if (last != NULL && elector_run_get_scenario (run) == self->lesson->scenario)
    {
      self->from_time = elector_intervention_find (last, 1)->fault.time;
      self->from = elector_trace_find_time (elector_run_get_trace (run), self->from_time - 1);
      self->from = MAX (elector_run_get_start (run), self->from);
      self->stop = elector_goal_find (&challenge->goal, run, self->from, self->from_time,
                                      last->fault.time + challenge->limit);
    }
  if (elector_lesson_player_get_foul (self) != NULL)
    {
      set_state (self, ELECTOR_LESSON_MISSED);
      return;
    }
  set_state (self, ELECTOR_LESSON_RUNNING);
  elector_simulation_set_stop (self->simulation, self->stop);
  if (has_arrived (self))
    arrive (self);
}

/* A win stands while the run has the interventions that reached the goal, and no other before the goal. */
static gboolean
is_still_won (ElectorLessonPlayer *self)
{
  const ElectorIntervention *it = get_last (self);

  while (it != NULL && it != self->winning && it->fault.time >= self->stop)
    it = it->before;
  return self->state == ELECTOR_LESSON_DONE && it == self->winning;
}

/* Returns with how many interventions the learner has won the challenge. It is 0 if the goal is not reached, or only by
 * the solution that was played for a presenter. */
guint
elector_lesson_player_count_winning (ElectorLessonPlayer *self)
{
  for (const ElectorIntervention *it = self->winning; it != NULL; it = it->before)
    if (it == self->solution)
      return 0;
  return self->state == ELECTOR_LESSON_DONE ? elector_intervention_count (self->winning) : 0;
}

/* Notes what a step has to know about its start. One in which no time passes keeps the arrows of the step before. */
static void
note_start (ElectorLessonPlayer *self, const ElectorLessonStep *step)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  ElectorTopology topology = elector_state_get_topology (state);
  gboolean stays = self->step > 0 && !step->has_until && step->scenario == NULL && step->start == 0;

  self->arrows_since[self->step] = stays ? self->arrows_since[self->step - 1]
                                         : elector_simulation_get_position (self->simulation);
  self->roles = elector_topology_find_roles (&topology);
  update_figure (self, FALSE);
}

/* Returns the run that a step starts with the present value of its control, or NULL. */
static ElectorScenario *
get_scenario (ElectorLessonPlayer *self, const ElectorLessonStep *step)
{
  return step->values[self->value].scenario != NULL ? step->values[self->value].scenario : step->scenario;
}

static void
begin_run (ElectorLessonPlayer *self, const ElectorLessonStep *step)
{
  g_autoptr (GError) error = NULL;
  ElectorRun *run = elector_lesson_begin_run (get_scenario (self, step), &error);

  /* The step's focus needs the nodes of its scenario even if it cannot be played. */
  elector_simulation_show_run (self->simulation, run != NULL ? run : elector_run_new (get_scenario (self, step)));
  if (error != NULL)
    self->failure = g_strdup (error->message);
}

static void
measure_failovers (ElectorLessonFailovers *failovers, const ElectorLessonStep *step)
{
  failovers->length = step->n_chart_items;
  for (guint i = 0; i < step->n_chart_items; i++)
    {
      failovers->labels[i] = elector_lesson_translate (step->chart_items[i].label);
      failovers->times[i] = elector_gauge_measure_failover (step->chart_items[i].scenario);
    }
}

/* Begins the step, or the challenge, where the simulation is, or anew. */
static void
begin_step (ElectorLessonPlayer *self, guint index)
{
  const ElectorLessonStep *step = NULL;

  self->busy++;
  if (self->lesson->challenge == NULL)
    step = elector_lesson_get_step (self->lesson, index);
  if (step != NULL && (index != self->step || self->state == ELECTOR_LESSON_OFF))
    {
      self->value = step->initial;
      self->tried = 0;
      measure_failovers (&self->failovers, step);
    }
  if (self->state == ELECTOR_LESSON_WANDERING)
    set_speed (self, self->step_speed);
  self->step = index;
  self->n_reached = MAX (self->n_reached, index + 1);
  self->answer = (ElectorLessonAnswer) { 0 };
  g_clear_pointer (&self->failure, g_free);
  self->is_unmeasured = FALSE;
  self->idle_act = NULL;
  self->stop = ELECTOR_NEVER;
  if (step != NULL && get_scenario (self, step) != NULL)
    begin_run (self, step);
  else if (self->begins[index] != NULL)
    elector_simulation_return_to (self->simulation, self->begins[index]);
  if (step != NULL && self->failure == NULL && step->start > elector_simulation_get_time (self->simulation))
    elector_simulation_seek_time (self->simulation, step->start);
  note_place (self, &self->begins[index]);
  if (step != NULL)
    note_start (self, step);
  if (step != NULL && step->judge.is_delays && get_elapsed (self).n_timeouts > 0)
    self->failure = g_strdup (_("its election waits for a timeout, which is no number of message delays"));
  if (step == NULL)
    {
      watch_challenge (self);
      elector_simulation_set_playing (self->simulation, TRUE);
    }
  else if (self->failure != NULL)
    set_state (self, ELECTOR_LESSON_MISSED);
  else if (step->answer != ELECTOR_ANSWER_NONE)
    set_state (self, ELECTOR_LESSON_ASKING);
  else
    leave_question (self);
  self->busy--;
}

/* --- Wandering --- */

/* The learner's run gets none of the faults that the lesson's scenario has in store, and nothing in it is on hold. */
static void
release_run (ElectorLessonPlayer *self)
{
  ElectorRun *run = elector_simulation_get_run (self->simulation);
  ElectorPlace cursor = *elector_branch_get_cursor (
    elector_branches_get_current (elector_simulation_get_branches (self->simulation)));
  g_autoptr (ElectorScenario) inputs = elector_run_copy_inputs (run, &cursor);
  g_auto (ElectorScenarioParts) parts = { 0 };
  guint n_faults, n_past = 0;
  const ElectorFault *faults = elector_scenario_get_faults (inputs, &n_faults);

  while (n_past < n_faults && faults[n_past].time <= cursor.time)
    n_past++;
  if (n_past < n_faults)
    {
      g_autoptr (ElectorScenario) past = NULL;

      elector_scenario_parts_copy (&parts, inputs);
      g_array_set_size (parts.faults, n_past);
      past = elector_scenario_new (&parts);
      run = elector_run_new (past);
      elector_run_advance (run, cursor.time);
      elector_simulation_show_run (self->simulation, run);
    }
  if (elector_run_get_world (run)->is_held)
    act (self, &(ElectorFault) { .kind = ELECTOR_FAULT_HOLD });
}

/* Leaves the step. is_intact says that its run is still there, so that one can come back to this moment of it. */
static void
wander (ElectorLessonPlayer *self, gboolean is_intact)
{
  gboolean playing = elector_simulation_get_playing (self->simulation);

  self->busy++;
  self->left = self->state;
  g_clear_object (&self->left_at);
  if (is_intact && elector_simulation_get_position (self->simulation) >= self->from
      && elector_intervention_find_before (get_last (self), elector_branch_get_cursor (elector_branches_get_current (
                                                              elector_simulation_get_branches (self->simulation))))
           == get_last (self))
    note_place (self, &self->left_at);
  set_state (self, ELECTOR_LESSON_WANDERING);
  set_speed (self, 0);
  if (is_intact)
    release_run (self);
  elector_simulation_set_playing (self->simulation, playing);
  note_run (self);
  self->busy--;
}

/* What is done to the run during a step: what the step waits for, an answer, or an experiment of the learner's. */
static gboolean
relay_cb (const ElectorFault *fault, gpointer user_data)
{
  ElectorLessonPlayer *self = user_data;
  gboolean is_click = fault->kind == ELECTOR_FAULT_CRASH || fault->kind == ELECTOR_FAULT_RECOVER;
  gboolean has_effect = FALSE;

  if (self->state == ELECTOR_LESSON_ASKING && is_click
      && elector_lesson_player_get_step (self)->answer == ELECTOR_ANSWER_NODE)
    {
      elector_lesson_player_answer (self, fault->node);
      return FALSE;
    }
  if (self->state == ELECTOR_LESSON_WAITING && !takes_clicks (self) && !awaits_value (self) && is_meant (self, fault))
    return elector_simulation_intervene_here (self->simulation, fault);
  if (elector_run_is_recorded (elector_simulation_get_run (self->simulation)))
    return FALSE; /* A textbook election takes no faults, so it does not leave the step. */
  elector_simulation_begin_step (self->simulation, TRUE);
  if (self->state == ELECTOR_LESSON_WAITING && takes_clicks (self) && is_click)
    has_effect = click (self, fault->node);
  else
    {
      wander (self, TRUE);
      has_effect = elector_simulation_intervene_here (self->simulation, fault);
      elector_simulation_set_playing (self->simulation, TRUE);
    }
  elector_simulation_end_step (self->simulation);
  emit_changed (self);
  return has_effect;
}

/* Puts a wandering learner's step back as it was. If that moment is gone, it begins again, but keeps the answer. */
static void
come_back (ElectorLessonPlayer *self)
{
  ElectorLessonAnswer answer = self->answer;
  gboolean has_run = self->left == ELECTOR_LESSON_RUNNING || (self->left == ELECTOR_LESSON_WAITING && takes_clicks (self));

  if (self->state != ELECTOR_LESSON_WANDERING)
    return;
  self->busy++;
  set_speed (self, self->step_speed);
  if (self->left == ELECTOR_LESSON_DONE)
    {
      elector_simulation_return_to (self->simulation, self->end);
      set_state (self, ELECTOR_LESSON_DONE);
    }
  else if (has_run && self->left_at != NULL)
    {
      elector_simulation_return_to (self->simulation, self->left_at);
      play_to_goal (self);
    }
  else
    {
      begin_step (self, self->step);
      self->answer = answer;
      if (self->state == ELECTOR_LESSON_ASKING && self->left != ELECTOR_LESSON_ASKING)
        leave_question (self);
    }
  self->busy--;
}

/* --- What happens to the simulation --- */

/* Something was done to the run, or there is another one: by the learner's task, or by a change or a reset. */
static void
run_changed (ElectorLessonPlayer *self)
{
  gboolean added = elector_intervention_count (get_last (self)) > self->n_interventions;

  note_run (self);
  if (self->lesson->challenge != NULL)
    {
      if (!is_still_won (self))
        watch_challenge (self);
    }
  else if (self->state == ELECTOR_LESSON_WANDERING)
    return;
  else if (self->state == ELECTOR_LESSON_WAITING && added && !takes_clicks (self) && !awaits_value (self))
    run_step (self, elector_trace_find_event (self->trace, elector_simulation_get_position (self->simulation) - 1));
  else
    wander (self, FALSE);
  emit_changed (self);
}

/* Time stands still while the learner is asked, or is to do something. One can look back. */
static void
hold_time (ElectorLessonPlayer *self)
{
  self->busy++;
  if (elector_simulation_get_time (self->simulation) > elector_branch_get_time (self->begins[self->step]))
    elector_simulation_return_to (self->simulation, self->begins[self->step]);
  note_run (self);
  self->busy--;
}

static void
moved_cb (ElectorLessonPlayer *self)
{
  if (self->busy > 0 || self->lesson == NULL)
    return;
  if (elector_simulation_get_trace (self->simulation) != self->trace
      || elector_intervention_count (get_last (self)) != self->n_interventions)
    run_changed (self);
  if (self->state == ELECTOR_LESSON_ASKING || (self->state == ELECTOR_LESSON_WAITING && !takes_clicks (self)))
    hold_time (self);
  if (self->state == ELECTOR_LESSON_RUNNING && has_arrived (self))
    {
      arrive (self);
      emit_changed (self);
    }
  else if (self->state == ELECTOR_LESSON_DONE && self->lesson->challenge == NULL
           && elector_simulation_get_time (self->simulation) > elector_branch_get_time (self->end))
    {
      wander (self, TRUE);
      emit_changed (self);
    }
  else
    elector_lesson_player_move_focus (self);
}

/* --- The state that Undo restores --- */

#define STATE_SIZE (sizeof (ElectorLessonPlayer) - G_STRUCT_OFFSET (ElectorLessonPlayer, lesson))
#define STATE(player) G_STRUCT_MEMBER_P (player, G_STRUCT_OFFSET (ElectorLessonPlayer, lesson))

static void
clear_state (ElectorLessonPlayer *self)
{
  for (guint i = 0; i < ELECTOR_LESSON_STEPS_MAX; i++)
    g_clear_object (&self->begins[i]);
  for (guint i = 0; i < self->n_parts; i++)
    elector_figure_part_set (&self->parts[i], NULL, 0, NULL);
  g_free (self->failure);
  g_free (self->recalled);
  elector_intervention_unref (self->winning);
  elector_intervention_unref (self->solution);
  g_clear_object (&self->end);
  g_clear_object (&self->left_at);
  g_clear_object (&self->lesson);
  memset (STATE (self), 0, STATE_SIZE);
  self->stop = ELECTOR_NEVER;
}

static void
ref_place (ElectorBranch *place)
{
  if (place != NULL)
    g_object_ref (place);
}

/* The focus still refers to the parts of other, and has to be updated before it is used. */
static void
copy_state (ElectorLessonPlayer *self, const ElectorLessonPlayer *other)
{
  clear_state (self);
  memcpy (STATE (self), STATE (other), STATE_SIZE);
  for (guint i = 0; i < ELECTOR_LESSON_STEPS_MAX; i++)
    ref_place (self->begins[i]);
  for (guint i = 0; i < self->n_parts; i++)
    {
      self->parts[i] = (ElectorFigurePart) { other->parts[i].label };
      elector_figure_part_set (&self->parts[i], other->parts[i].trace, other->parts[i].position, &other->parts[i].state);
    }
  self->failure = g_strdup (other->failure);
  self->is_unmeasured = other->is_unmeasured;
  self->recalled = g_strdup (other->recalled);
  elector_intervention_ref (self->winning);
  elector_intervention_ref (self->solution);
  ref_place (self->end);
  ref_place (self->left_at);
  g_object_ref (self->lesson);
}

/* Puts a copy of the player into the simulation's context. */
static void
save_state (ElectorLessonPlayer *self)
{
  g_clear_object (&self->saved);
  if (self->lesson != NULL)
    {
      self->saved = g_object_new (ELECTOR_TYPE_LESSON_PLAYER, NULL);
      copy_state (ELECTOR_LESSON_PLAYER (self->saved), self);
    }
  if (elector_simulation_get_context (self->simulation)->lesson != self->saved)
    g_set_object (&elector_simulation_amend_context (self->simulation)->lesson, self->saved);
}

static void
forget_lesson (ElectorLessonPlayer *self)
{
  if (self->lesson != NULL)
    set_speed (self, 0);
  clear_state (self);
  set_state (self, ELECTOR_LESSON_OFF);
}

/* Undo, Redo or another run has brought another state of a lesson, or none. Within one lesson the score stays, because
 * only the first answer to a question counts. */
static void
follow_context (ElectorLessonPlayer *self)
{
  ElectorLessonPlayer *saved = ELECTOR_LESSON_PLAYER (elector_simulation_get_context (self->simulation)->lesson);
  g_autoptr (ElectorLesson) shown = NULL; /* Views borrow from it until they hear of the change. */
  guint32 told = self->told, right = self->right;

  if (self->busy > 0 || G_OBJECT (saved) == self->saved)
    return;
  g_set_object (&shown, self->lesson);
  self->busy++;
  forget_lesson (self);
  if (saved != NULL)
    {
      copy_state (self, saved);
      self->told |= shown == self->lesson ? told : 0;
      self->right |= shown == self->lesson ? right : 0;
      self->speed_before = elector_simulation_get_speed (self->simulation);
      set_speed (self, self->state == ELECTOR_LESSON_WANDERING ? 0 : self->step_speed);
      elector_simulation_set_stop (self->simulation, self->stop);
      set_state (self, self->state);
    }
  self->busy--;
  emit_changed (self);
}

/* A lesson that has ended must be gone before the views show the next scenario. */
static void
scenario_cb (ElectorLessonPlayer *self)
{
  if (elector_simulation_get_context (self->simulation)->lesson == NULL)
    follow_context (self);
}

/* --- The class --- */

static void
elector_lesson_player_dispose (GObject *object)
{
  ElectorLessonPlayer *self = ELECTOR_LESSON_PLAYER (object);

  if (self->simulation != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->simulation, self);
      forget_lesson (self);
    }
  clear_state (self);
  g_clear_object (&self->saved);
  g_clear_object (&self->simulation);
  G_OBJECT_CLASS (elector_lesson_player_parent_class)->dispose (object);
}

static void
elector_lesson_player_class_init (ElectorLessonPlayerClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = elector_lesson_player_dispose;
  signals[CHANGED] = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                   G_TYPE_NONE, 0);
  signals[FINISHED] = g_signal_new ("finished", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                    G_TYPE_NONE, 1, ELECTOR_TYPE_LESSON);
}

static void
elector_lesson_player_init (ElectorLessonPlayer *self)
{
  self->stop = ELECTOR_NEVER;
}

ElectorLessonPlayer *
elector_lesson_player_new (ElectorSimulation *simulation)
{
  ElectorLessonPlayer *self = g_object_new (ELECTOR_TYPE_LESSON_PLAYER, NULL);

  self->simulation = g_object_ref (simulation);
  g_signal_connect_swapped (simulation, "moved", G_CALLBACK (moved_cb), self);
  g_signal_connect_swapped (simulation, "context-changed", G_CALLBACK (follow_context), self);
  g_signal_connect_swapped (simulation, "notify::scenario", G_CALLBACK (scenario_cb), self);
  return self;
}

/* --- What the learner does --- */

/* Clicks the nodes of the step's solution, or else all from the highest down, until the goal is within reach. */
static void
click_for_learner (ElectorLessonPlayer *self)
{
  const ElectorLessonStep *step = elector_lesson_player_get_step (self);
  guint n_nodes = elector_simulation_get_state (self->simulation)->config->n_nodes;

  for (guint i = 0; i < (step->n_clicks > 0 ? step->n_clicks : n_nodes) && self->state == ELECTOR_LESSON_WAITING; i++)
    if (step->n_clicks == 0 || step->clicks[i] <= n_nodes)
      click (self, step->n_clicks > 0 ? step->clicks[i] : (ElectorNodeId) (n_nodes - i));
  if (self->state == ELECTOR_LESSON_WAITING)
    set_state (self, ELECTOR_LESSON_MISSED);
}

/* Does what the step waits for from the learner, without an answer. */
static void
stand_in (ElectorLessonPlayer *self)
{
  come_back (self);
  if (self->state == ELECTOR_LESSON_WAITING && awaits_value (self))
    {
      self->value = 0;
      begin_step (self, self->step);
    }
  if (self->state == ELECTOR_LESSON_ASKING || (self->state == ELECTOR_LESSON_WAITING && !takes_clicks (self)))
    elector_simulation_return_to (self->simulation, self->begins[self->step]);
  if (self->state == ELECTOR_LESSON_ASKING)
    leave_question (self);
  if (self->state != ELECTOR_LESSON_WAITING)
    return;
  if (takes_clicks (self))
    click_for_learner (self);
  else if (act (self, &self->wait))
    run_step (self, elector_branch_get_position (self->begins[self->step]));
  else
    {
      self->failure = g_strdup_printf (_("“%s” has no effect"), elector_lesson_player_get_step (self)->wait);
      set_state (self, ELECTOR_LESSON_MISSED);
    }
}

/* The same, and goes to where the step reaches its goal, or to where it is missed. */
static void
reach_goal (ElectorLessonPlayer *self)
{
  stand_in (self);
  if (self->state != ELECTOR_LESSON_RUNNING)
    return;
  elector_simulation_seek_time (self->simulation, self->stop);
  if (has_arrived (self))
    finish_step (self);
  else
    set_state (self, ELECTOR_LESSON_MISSED); /* a program has failed */
}

/* The same, and ends the step even if it is missed. */
static void
rush (ElectorLessonPlayer *self)
{
  self->busy++;
  come_back (self);
  if (self->state == ELECTOR_LESSON_MISSED)
    begin_step (self, self->step);
  reach_goal (self);
  if (self->state != ELECTOR_LESSON_DONE)
    finish_step (self);
  self->busy--;
}

/* Begins a lesson, at a step for which what comes before it is done in its stead; or a challenge. */
void
elector_lesson_player_start (ElectorLessonPlayer *self, ElectorLesson *lesson, guint step)
{
  g_autofree char *title = g_strdup_printf (lesson->challenge != NULL ? _("Challenge: %s") : _("Lesson: %s"),
                                            elector_scenario_get_title (lesson->scenario));

  g_object_ref (lesson);
  elector_simulation_update (self->simulation);
  elector_simulation_begin_step (self->simulation, lesson != self->lesson);
  self->busy++;
  forget_lesson (self);
  self->lesson = lesson;
  self->speed_before = elector_simulation_get_speed (self->simulation);
  elector_simulation_visit (self->simulation, elector_visit_new (ELECTOR_VISIT_LESSON, title),
                            elector_run_new (lesson->scenario), -1);
  elector_simulation_end_step (self->simulation);
  if (lesson->challenge != NULL && lesson->challenge->start > 0)
    elector_simulation_seek_time (self->simulation, lesson->challenge->start);
  begin_step (self, 0);
  for (guint i = 0; i < step && i + 1 < lesson->steps->len; i++)
    elector_lesson_player_skip (self);
  self->first = self->step;
  self->busy--;
  emit_changed (self);
}

/* Ends the lesson as a step of Undo. The visit goes on, and its run stays as it is. */
void
elector_lesson_player_leave (ElectorLessonPlayer *self)
{
  g_autoptr (ElectorContext) context = elector_context_copy (elector_simulation_get_context (self->simulation));

  if (self->lesson == NULL)
    return;
  g_clear_object (&context->lesson);
  elector_simulation_set_context (self->simulation, context);
}

/* Answers the question: a node, 1 or 0, a number, or a choice's value. */
void
elector_lesson_player_answer (ElectorLessonPlayer *self, guint value)
{
  if (self->state != ELECTOR_LESSON_ASKING)
    return;
  self->answer.has_guess = TRUE;
  self->answer.guess = value;
  self->busy++;
  elector_simulation_return_to (self->simulation, self->begins[self->step]);
  leave_question (self);
  self->busy--;
  emit_changed (self);
}

/* Gives the step's control one of its values, and plays the step again with it. */
void
elector_lesson_player_choose (ElectorLessonPlayer *self, guint value)
{
  if (self->lesson == NULL || self->lesson->challenge != NULL
      || elector_lesson_player_get_step (self)->n_values == 0
      || (value >= elector_lesson_player_get_step (self)->n_values
          && value != elector_lesson_player_get_step (self)->initial))
    return;
  self->value = value;
  elector_lesson_player_again (self);
}

/* From wandering back to the step, as it was. */
void
elector_lesson_player_come_back (ElectorLessonPlayer *self)
{
  come_back (self);
  emit_changed (self);
}

/* To the beginning of a step that has been reached before. */
void
elector_lesson_player_go_to (ElectorLessonPlayer *self, guint step)
{
  if (self->lesson == NULL || step >= self->n_reached)
    return;
  self->busy++;
  if (step <= self->step)
    begin_step (self, step);
  while (self->step < step)
    {
      rush (self);
      elector_lesson_player_next (self);
    }
  self->busy--;
  emit_changed (self);
}

/* Lets the run show what the learner is asked, or is to do. */
void
elector_lesson_player_show (ElectorLessonPlayer *self)
{
  self->busy++;
  stand_in (self);
  self->busy--;
  emit_changed (self);
}

/* Goes to the end of the step at once, and does what it waits for on the way. */
void
elector_lesson_player_finish (ElectorLessonPlayer *self)
{
  if (self->lesson == NULL || self->lesson->challenge != NULL)
    return;
  self->busy++;
  reach_goal (self);
  self->busy--;
  emit_changed (self);
}

/* From a step that is done to the next one, or out of the lesson. */
void
elector_lesson_player_next (ElectorLessonPlayer *self)
{
  if (self->state == ELECTOR_LESSON_WANDERING && self->left == ELECTOR_LESSON_DONE)
    come_back (self);
  if (self->state != ELECTOR_LESSON_DONE)
    return;
  if (self->step + 1 >= self->lesson->steps->len)
    {
      g_autoptr (ElectorLesson) lesson = g_object_ref (self->lesson);

      /* Undo returns to the last step, whatever follows the lesson. */
      elector_simulation_begin_step (self->simulation, TRUE);
      elector_lesson_player_leave (self);
      g_signal_emit (self, signals[FINISHED], 0, lesson);
      elector_simulation_end_step (self->simulation);
      return;
    }
  self->busy++;
  elector_simulation_return_to (self->simulation, self->end);
  g_clear_object (&self->begins[self->step + 1]);
  begin_step (self, self->step + 1);
  self->busy--;
  emit_changed (self);
}

/* To the next step, whatever this one still waits for; only to its end if it is the last one, or if the learner has
 * answered or asked to be shown, and has not seen the answer yet. */
void
elector_lesson_player_skip (ElectorLessonPlayer *self)
{
  gboolean owes_verdict;

  if (self->lesson == NULL || self->lesson->steps->len == 0)
    return;
  owes_verdict = elector_lesson_player_get_step (self)->answer != ELECTOR_ANSWER_NONE
                 && (self->state == ELECTOR_LESSON_WAITING || self->state == ELECTOR_LESSON_RUNNING);
  rush (self);
  if (!owes_verdict && self->step + 1 < self->lesson->steps->len)
    elector_lesson_player_next (self);
  else
    emit_changed (self);
}

/* To the step before, as it was when it began. */
void
elector_lesson_player_back (ElectorLessonPlayer *self)
{
  if (self->lesson == NULL || self->step == 0)
    return;
  begin_step (self, self->step - 1);
  emit_changed (self);
}

/* Plays a challenge from the last fault of its solution on. */
static void
solve_challenge (ElectorLessonPlayer *self)
{
  GArray *solution = self->lesson->challenge->solution;

  self->busy++;
  begin_step (self, 0);
  for (guint i = 0; i < solution->len; i++)
    {
      elector_simulation_seek_time (self->simulation, g_array_index (solution, ElectorFault, i).time);
      act (self, &g_array_index (solution, ElectorFault, i));
    }
  note_last (self, &self->solution);
  elector_simulation_set_playing (self->simulation, TRUE);
  watch_challenge (self);
  self->busy--;
  emit_changed (self);
}

/* A step that begins on the last value of its control returns to it after the others. */
static gboolean
ends_on_initial (const ElectorLessonStep *step)
{
  return step->initial + 1 == step->n_values;
}

/* The value of the step's control that a presenter shows next, or ELECTOR_LESSON_NO_VALUE: the first that has not been
 * tried. */
static guint
find_next_value (ElectorLessonPlayer *self)
{
  const ElectorLessonStep *step;

  if (self->lesson->challenge != NULL)
    return ELECTOR_LESSON_NO_VALUE;
  step = elector_lesson_player_get_step (self);
  for (guint i = 0; i < step->n_values; i++)
    if ((self->tried >> i & 1) == 0)
      return i;
  return ends_on_initial (step) && self->value != step->initial ? step->initial : ELECTOR_LESSON_NO_VALUE;
}

/* Whether the lesson has nothing more to show. */
gboolean
elector_lesson_player_is_at_end (ElectorLessonPlayer *self)
{
  return self->state == ELECTOR_LESSON_DONE && self->step + 1 >= self->lesson->steps->len
         && find_next_value (self) == ELECTOR_LESSON_NO_VALUE;
}

/* The one key of a presenter. It lets the run answer a question, or shows a solution of a task; goes to the end of a
 * step that plays; tries each value of the step's control; and only then goes to the next step. A lesson that is not part
 * of the course stays on its last slide. */
void
elector_lesson_player_advance (ElectorLessonPlayer *self)
{
  ElectorLessonState state = self->state;

  if (elector_lesson_player_is_at_end (self) && self->lesson->id == NULL && self->lesson->challenge == NULL)
    return;
  if (state == ELECTOR_LESSON_DONE && find_next_value (self) != ELECTOR_LESSON_NO_VALUE)
    elector_lesson_player_choose (self, find_next_value (self));
  else if (state == ELECTOR_LESSON_DONE)
    elector_lesson_player_next (self);
  else if (self->lesson->challenge != NULL && (state == ELECTOR_LESSON_MISSED || self->stop == ELECTOR_NEVER))
    solve_challenge (self);
  else if (state == ELECTOR_LESSON_RUNNING && !elector_simulation_get_playing (self->simulation))
    elector_simulation_set_playing (self->simulation, TRUE);
  else if (self->lesson->challenge != NULL)
    elector_simulation_seek_time (self->simulation, self->stop);
  else if (state == ELECTOR_LESSON_RUNNING)
    elector_lesson_player_finish (self);
  else if (state == ELECTOR_LESSON_WANDERING)
    elector_lesson_player_come_back (self);
  else if (state == ELECTOR_LESSON_MISSED)
    elector_lesson_player_skip (self);
  else
    elector_lesson_player_show (self);
}

/* Shows a step that has just begun as a presenter leaves it: at its end, with every value of its control tried. */
static void
complete_step (ElectorLessonPlayer *self)
{
  reach_goal (self);
  while (self->state == ELECTOR_LESSON_DONE && find_next_value (self) != ELECTOR_LESSON_NO_VALUE)
    {
      elector_lesson_player_choose (self, find_next_value (self));
      reach_goal (self);
    }
}

/* Shows the last slide of a lesson that has steps. */
void
elector_lesson_player_start_at_end (ElectorLessonPlayer *self, ElectorLesson *lesson)
{
  self->busy++;
  elector_lesson_player_start (self, lesson, lesson->steps->len - 1);
  complete_step (self);
  self->busy--;
  emit_changed (self);
}

/* Begins the step again. Returns whether that has taken back an answer or a solution. */
static gboolean
reopen_step (ElectorLessonPlayer *self)
{
  ElectorLessonState before = self->state;

  begin_step (self, self->step);
  if (self->state == before || (self->state != ELECTOR_LESSON_ASKING && self->state != ELECTOR_LESSON_WAITING))
    return FALSE;
  self->tried &= ~(1u << self->value);
  return TRUE;
}

/* Takes back the value of the step's control, in the reverse order of find_next_value(). */
static gboolean
undo_value (ElectorLessonPlayer *self)
{
  guint initial = elector_lesson_player_get_step (self)->initial;
  int last;

  if (self->value != initial)
    self->tried &= ~(1u << self->value);
  else if (!ends_on_initial (elector_lesson_player_get_step (self)) || (self->tried & ~(1u << initial)) == 0)
    return FALSE;
  last = g_bit_nth_msf (self->tried & ~(1u << initial), -1);
  elector_lesson_player_choose (self, last >= 0 ? (guint) last : initial);
  if (!awaits_value (self))
    reach_goal (self);
  return TRUE;
}

/* Goes to the end of the step before, which may be the last one of the course's previous lesson. */
static void
undo_step (ElectorLessonPlayer *self)
{
  g_autoptr (GPtrArray) course = NULL;

  if (self->step > 0)
    {
      begin_step (self, self->step - 1);
      complete_step (self);
      return;
    }
  course = elector_lesson_load_all (FALSE);
  for (guint i = 1; i < course->len; i++)
    if (g_strcmp0 (ELECTOR_LESSON (course->pdata[i])->id, self->lesson->id) == 0)
      {
        elector_lesson_player_start_at_end (self, course->pdata[i - 1]);
        return;
      }
}

/* The presenter's other key. It returns to the previous slide at which elector_lesson_player_advance() comes to rest. */
void
elector_lesson_player_retreat (ElectorLessonPlayer *self)
{
  g_autoptr (ElectorLesson) shown = g_object_ref (self->lesson); /* Views borrow from it until they hear of the change. */

  self->busy++;
  if (self->state == ELECTOR_LESSON_WANDERING)
    come_back (self);
  else if (shown->challenge != NULL)
    begin_step (self, 0);
  else if (!reopen_step (self) && !undo_value (self))
    undo_step (self);
  self->busy--;
  emit_changed (self);
}

/* This step, or the challenge, from its beginning. */
void
elector_lesson_player_again (ElectorLessonPlayer *self)
{
  if (self->lesson == NULL)
    return;
  begin_step (self, self->step);
  emit_changed (self);
}

/* How many questions were answered right at the first try, of those since the learner began. */
guint
elector_lesson_player_count_right (ElectorLessonPlayer *self, guint *n_questions)
{
  guint n = 0;

  *n_questions = 0;
  for (guint i = self->first; i < self->lesson->steps->len; i++)
    if (elector_lesson_get_step (self->lesson, i)->answer != ELECTOR_ANSWER_NONE)
      {
        ++*n_questions;
        n += self->right >> i & 1;
      }
  return n;
}
