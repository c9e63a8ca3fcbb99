/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-simulation-private.h"

#include "run/scenario-point.h"
#include "session/elector-node.h"

/* The timer wakes for the next event, but not more often than this. Smooth motion is the business of whoever draws. */
#define TIMER_MSEC_MIN 10
#define TIMER_MSEC_MAX 1000

/* Guided by a pace, it wakes so often. */
#define PACE_MSEC 40

/* In low-power mode it wakes this often while a message is in flight, and otherwise for the next event. */
#define LOW_POWER_MSEC_MIN 50
#define LOW_POWER_MSEC_MAX 500

/* After so long without input or a key event, a simulation that dozes enters low-power mode. */
#define DOZE_USEC (5 * (gint64) G_USEC_PER_SEC)

/* How long playback waits for the main loop to become idle; see elector_simulation_tick(). */
#define YIELD_USEC 40000

/* So long it counts as late after it was. */
#define LATE_USEC (G_USEC_PER_SEC / 2)

enum
{
  PROP_SCENARIO = ELECTOR_PLAYER_N_PROPS,
  PROP_TRACE,
  PROP_LATE,
  PROP_FORGETS,
  PROP_LOW_POWER,
  PROP_ERROR,
  PROP_OUTLOOK
};

static void elector_simulation_player_init (ElectorPlayerInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorSimulation, elector_simulation, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_PLAYER, elector_simulation_player_init))

static gint64
monotonic_clock (gpointer user_data)
{
  return g_get_monotonic_time ();
}

static ElectorClock default_clock = monotonic_clock;

static gint64
manual_clock (gpointer user_data)
{
  return ((ElectorSimulation *) user_data)->manual_time;
}

static void
elector_simulation_dispose (GObject *object)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (object);

  g_clear_handle_id (&self->timer, g_source_remove);
  g_clear_handle_id (&self->idle, g_source_remove);
  elector_simulation_forget_ahead (self);
  elector_simulation_forget_outlook (self);
  g_clear_object (&self->run);
  if (self->branches != NULL)
    g_signal_handlers_disconnect_by_data (self->branches, self);
  g_clear_object (&self->branches);
  g_clear_object (&self->nodes);
  elector_state_clear (&self->state);
  G_OBJECT_CLASS (elector_simulation_parent_class)->dispose (object);
}

static void
elector_simulation_get_property (GObject *object, guint prop_id, GValue *value, GParamSpec *pspec)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (object);

  switch (prop_id)
    {
    case PROP_SCENARIO:
      g_value_set_object (value, elector_simulation_get_scenario (self));
      break;
    case PROP_TRACE:
      g_value_set_object (value, elector_simulation_get_trace (self));
      break;
    case PROP_LATE:
      g_value_set_boolean (value, self->late);
      break;
    case PROP_FORGETS:
      g_value_set_boolean (value, self->forgets);
      break;
    case PROP_LOW_POWER:
      g_value_set_boolean (value, self->low_power);
      break;
    case PROP_ERROR:
      g_value_set_boxed (value, elector_simulation_get_error (self));
      break;
    case PROP_OUTLOOK:
      g_value_set_pointer (value, self->forecast.outlook);
      break;
    case ELECTOR_PLAYER_PROP_PACE:
      g_value_set_double (value, self->pace);
      break;
    case ELECTOR_PLAYER_PROP_PLAYING:
      g_value_set_boolean (value, self->playing);
      break;
    case ELECTOR_PLAYER_PROP_SPEED:
      g_value_set_double (value, self->speed);
      break;
    case ELECTOR_PLAYER_PROP_CAN_STEP_BACK:
      g_value_set_boolean (value, elector_simulation_can_step_back (self));
      break;
    case ELECTOR_PLAYER_PROP_CAN_UNDO:
      g_value_set_boolean (value, self->branches != NULL && elector_branches_can_undo (self->branches));
      break;
    case ELECTOR_PLAYER_PROP_CAN_REDO:
      g_value_set_boolean (value, self->branches != NULL && elector_branches_can_redo (self->branches));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, prop_id, pspec);
    }
}

/* Playback continues from the cursor and the present real time. */
void
elector_simulation_rebase (ElectorSimulation *self)
{
  self->base_real = self->clock (self->clock_data);
  self->base_time = elector_simulation_get_time (self);
}

/* rate: the speed, or the pace. */
static void
set_rate (ElectorSimulation *self, double *rate, double value, const char *property)
{
  if (ABS (*rate - value) < ELECTOR_SPEED_MIN / 1000)
    return;
  elector_simulation_update (self);
  *rate = value;
  elector_simulation_rebase (self);
  elector_simulation_schedule (self);
  g_object_notify (G_OBJECT (self), property);
}

static void
elector_simulation_set_property (GObject *object, guint prop_id, const GValue *value, GParamSpec *pspec)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (object);

  switch (prop_id)
    {
    case PROP_SCENARIO:
      elector_simulation_set_scenario (self, g_value_get_object (value));
      break;
    case ELECTOR_PLAYER_PROP_PACE:
      set_rate (self, &self->pace, g_value_get_double (value), "pace");
      break;
    case ELECTOR_PLAYER_PROP_PLAYING:
      elector_simulation_set_playing (self, g_value_get_boolean (value));
      break;
    case ELECTOR_PLAYER_PROP_SPEED:
      elector_simulation_set_speed (self, g_value_get_double (value));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, prop_id, pspec);
    }
}

static void
elector_simulation_class_init (ElectorSimulationClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GParamFlags readable = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;
  GParamFlags writable = G_PARAM_READWRITE | G_PARAM_EXPLICIT_NOTIFY | G_PARAM_STATIC_STRINGS;

  object_class->dispose = elector_simulation_dispose;
  object_class->get_property = elector_simulation_get_property;
  object_class->set_property = elector_simulation_set_property;

  g_object_class_install_property (object_class, PROP_SCENARIO,
                                   g_param_spec_object ("scenario", NULL, NULL, ELECTOR_TYPE_SCENARIO, writable));
  g_object_class_install_property (object_class, PROP_TRACE,
                                   g_param_spec_object ("trace", NULL, NULL, ELECTOR_TYPE_TRACE, readable));
  g_object_class_install_property (object_class, PROP_LATE, g_param_spec_boolean ("late", NULL, NULL, FALSE, readable));
  g_object_class_install_property (object_class, PROP_FORGETS,
                                   g_param_spec_boolean ("forgets", NULL, NULL, FALSE, readable));
  g_object_class_install_property (object_class, PROP_LOW_POWER,
                                   g_param_spec_boolean ("low-power", NULL, NULL, FALSE, readable));
  g_object_class_install_property (object_class, PROP_ERROR,
                                   g_param_spec_boxed ("error", NULL, NULL, G_TYPE_ERROR, readable));
  g_object_class_install_property (object_class, PROP_OUTLOOK, g_param_spec_pointer ("outlook", NULL, NULL, readable));
  elector_player_override_properties (object_class);

  g_signal_new ("context-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("event-chosen", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("branched", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
elector_simulation_init (ElectorSimulation *self)
{
  self->nodes = g_list_store_new (ELECTOR_TYPE_NODE);
  self->speed = 1.0;
  self->clock = default_clock;
  self->stop = ELECTOR_NEVER;
  self->kept_event = ELECTOR_NO_RECORD;
}

ElectorSimulation *
elector_simulation_new (ElectorScenario *scenario)
{
  return g_object_new (ELECTOR_TYPE_SIMULATION, "scenario", scenario, NULL);
}

/* Returns a simulation whose real time passes only by elector_simulation_pass_time(), however long a move takes to
 * compute. It needs no main loop, so any thread can use it. */
ElectorSimulation *
elector_simulation_new_manual (ElectorScenario *scenario)
{
  ElectorSimulation *self = elector_simulation_new (scenario);

  elector_simulation_set_clock (self, manual_clock, self);
  return self;
}

void
elector_simulation_pass_time (ElectorSimulation *self, gint64 microseconds)
{
  self->manual_time += microseconds;
  elector_simulation_update (self);
}

/* --- The cursor --- */

static void
update_nodes (ElectorSimulation *self)
{
  guint n = g_list_model_get_n_items (G_LIST_MODEL (self->nodes));

  for (guint i = 0; i < n; i++)
    {
      g_autoptr (ElectorNode) node = g_list_model_get_item (G_LIST_MODEL (self->nodes), i);

      elector_node_update (node, &self->state);
    }
}

static void
note (ElectorSimulation *self, gboolean *told, gboolean value, const char *property)
{
  if (*told == value)
    return;
  *told = value;
  g_object_notify (G_OBJECT (self), property);
}

/* The error of the step that has failed at the cursor, or NULL. Borrowed. */
const GError *
elector_simulation_get_error (ElectorSimulation *self)
{
  return self->failed ? elector_run_get_error (self->run) : NULL;
}

/* Limits a time for the cursor to the end of a run that has failed. */
static ElectorTime
limit_time (ElectorSimulation *self, ElectorTime time)
{
  return elector_run_get_error (self->run) != NULL ? MIN (time, elector_run_get_time (self->run)) : time;
}

/* Puts the cursor after the first position records, at time; both fit each other. When another branch has just become
 * the current one, and its run is not shown yet, the branch keeps its own cursor. */
static void
place (ElectorSimulation *self, guint position, ElectorTime time)
{
  ElectorBranch *branch = elector_branches_get_current (self->branches);
  ElectorTrace *trace = elector_run_get_trace (self->run);
  guint before = self->state_position;
  gboolean could_step_back = elector_simulation_can_step_back (self);

  self->kept_event = ELECTOR_NO_RECORD;
  elector_trace_seek (trace, &self->state, &self->state_position, position, limit_time (self, time));
  if (elector_branch_get_run (branch) == self->run)
    elector_branch_move (branch, self->state_position, self->state.time);
  note (self, &self->forgets, elector_trace_get_first (trace) > 0, "forgets");
  note (self, &self->failed,
        elector_run_get_error (self->run) != NULL && self->state_position == elector_trace_get_length (trace), "error");
  if (before != position)
    update_nodes (self);
  if (could_step_back != elector_simulation_can_step_back (self))
    g_object_notify (G_OBJECT (self), "can-step-back");
}

void
elector_simulation_move (ElectorSimulation *self, guint position, ElectorTime time)
{
  place (self, position, time);
  g_signal_emit_by_name (self, "moved");
}

/* Only adds or removes nodes at the end, so that the others keep their widgets. */
static void
make_nodes (ElectorSimulation *self, guint n_nodes)
{
  g_autoptr (GPtrArray) added = g_ptr_array_new_with_free_func (g_object_unref);
  guint before = g_list_model_get_n_items (G_LIST_MODEL (self->nodes)), n_kept = MIN (before, n_nodes);

  for (guint i = n_kept + 1; i <= n_nodes; i++)
    g_ptr_array_add (added, elector_node_new ((ElectorNodeId) i, &self->state));
  if (before != n_nodes)
    g_list_store_splice (self->nodes, n_kept, before - n_kept, added->pdata, added->len);
  update_nodes (self);
}

/* Shows the current branch from position and time on. That its run is another is told before "moved". */
void
elector_simulation_show (ElectorSimulation *self, guint position, ElectorTime time)
{
  ElectorRun *run = elector_branch_get_run (elector_branches_get_current (self->branches));
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorScenario *scenario = elector_run_get_scenario (run);
  gboolean other_scenario = self->run == NULL || elector_run_get_scenario (self->run) != scenario;

  self->n_switches++;
  self->choice = ELECTOR_CHOICE_NONE;
  self->kept_event = ELECTOR_NO_RECORD;
  g_set_object (&self->run, run);
  self->difference = ELECTOR_NEVER;
  self->verdict.before = NULL;
  elector_simulation_forget_ahead (self);
  elector_simulation_forget_outlook (self);
  elector_state_clear (&self->state);
  elector_state_init (&self->state, elector_trace_get_config (trace), elector_scenario_get_network (scenario));
  self->state_position = G_MAXUINT;
  elector_trace_seek (trace, &self->state, &self->state_position, position, limit_time (self, time));
  make_nodes (self, elector_scenario_get_config (scenario)->n_nodes);

  g_object_freeze_notify (G_OBJECT (self));
  if (other_scenario)
    g_object_notify (G_OBJECT (self), "scenario");
  g_object_notify (G_OBJECT (self), "trace");
  note (self, &self->failed, FALSE, "error"); /* that was the error of another run */
  g_object_notify (G_OBJECT (self), "can-step-back");
  place (self, position, time);
  g_object_thaw_notify (G_OBJECT (self));
  g_signal_emit_by_name (self, "context-changed");
  self->n_switches--;
  g_signal_emit_by_name (self, "moved");
}

/* Whether another run has just come, and some signal handlers may not know of it yet. "moved" follows. */
gboolean
elector_simulation_is_switching (ElectorSimulation *self)
{
  return self->n_switches > 0;
}

/* --- Starting anew --- */

static void
branches_cb (ElectorSimulation *self)
{
  g_object_notify (G_OBJECT (self), "can-undo");
  g_object_notify (G_OBJECT (self), "can-redo");
}

/* Shows the first run. */
void
elector_simulation_begin (ElectorSimulation *self, ElectorBranches *branches, ElectorContext *context)
{
  self->branches = g_object_ref (branches);
  elector_branches_set_context (branches, context, FALSE);
  g_signal_connect_swapped (branches, "changed", G_CALLBACK (branches_cb), self);
  elector_simulation_watch (self);
}

/* Shows a run, which it takes over, where that has got to, paused. The context stays. */
static void
start (ElectorSimulation *self, ElectorRun *taken, gboolean can_undo)
{
  g_autoptr (ElectorRun) run = taken;

  elector_simulation_set_playing (self, FALSE);
  elector_branches_restart (self->branches, run, can_undo);
  /* A lesson that returns to its own run also returns to its own code. */
  if (elector_simulation_get_context (self)->draft != NULL
      && elector_run_get_scenario (run) != elector_simulation_get_scenario (self))
    g_clear_object (&elector_simulation_amend_context (self)->draft);
  elector_simulation_show (self, elector_trace_get_length (elector_run_get_trace (run)), elector_run_get_time (run));
}

/* Back to the start, paused. Undo brings back what was; what was done until now stays a branch. Resetting a run in which
 * nothing has happened yet adds no undo step. */
static void
elector_simulation_reset (ElectorPlayer *player)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (player);
  gboolean is_new = elector_run_get_time (self->run) == 0 && elector_run_get_last (self->run) == NULL
                    && elector_simulation_is_at_end (self);

  if (elector_run_is_recorded (self->run))
    elector_simulation_seek_time (self, 0);
  else
    start (self, elector_run_new (elector_simulation_get_scenario (self)), !is_new);
}

/* Gives the run a search's verdict, which replaces the outlook: one sentence before a time, and one from then on. If
 * before is NULL, there is none. Another run resets it. */
void
elector_simulation_set_verdict (ElectorSimulation *self, ElectorVerdict tone, const char *before, ElectorTime time,
                                const char *after)
{
  self->verdict.tone = tone;
  self->verdict.before = g_intern_string (before);
  self->verdict.time = time;
  self->verdict.after = g_intern_string (after);
  g_signal_emit_by_name (self, "moved");
}

/* Returns the sentence for the cursor, and sets tone, which may be NULL. Returns NULL if the run has no verdict, or
 * the user has intervened. */
const char *
elector_simulation_get_verdict (ElectorSimulation *self, ElectorVerdict *tone)
{
  gboolean is_before = self->state.time < self->verdict.time;

  if (self->verdict.before == NULL || elector_run_get_last (self->run) != NULL)
    return NULL;
  if (tone != NULL)
    *tone = is_before ? MIN (self->verdict.tone, ELECTOR_VERDICT_BROKEN) : self->verdict.tone;
  return is_before ? self->verdict.before : self->verdict.after;
}

/* When the run first differs from that of the unedited algorithm, or ELECTOR_NEVER. Another run resets it. */
ElectorTime
elector_simulation_get_difference (ElectorSimulation *self)
{
  return self->difference;
}

void
elector_simulation_set_difference (ElectorSimulation *self, ElectorTime time)
{
  if (self->difference == time)
    return;
  self->difference = time;
  g_signal_emit_by_name (self, "moved");
}

/* Shows another run, which it takes over, where that has got to, paused; undo does not bring back the one before. */
void
elector_simulation_show_run (ElectorSimulation *self, ElectorRun *run)
{
  start (self, run, FALSE);
}

/* --- Playing --- */

/* Before which time nothing happens after the cursor, or ELECTOR_NEVER. */
static ElectorTime
get_next_time (ElectorSimulation *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);

  if (self->state_position < elector_trace_get_length (trace))
    return elector_trace_get_record (trace, self->state_position)->time;
  return elector_run_get_next_time (self->run);
}

/* Returns the virtual time per real time, or 0 while playback waits for each key event to be read. */
static double
get_steady_speed (ElectorSimulation *self)
{
  return self->pace > 0 ? self->pace * self->guided_speed : self->speed;
}

static void
idle_cb (gpointer user_data)
{
  ((ElectorSimulation *) user_data)->idle = 0;
}

/* Like elector_simulation_update(), but first lets the main loop finish its pending work. On a slow machine, frames would
 * otherwise follow each other without a gap, and GTK would never measure text or paint a dialog. */
void
elector_simulation_tick (ElectorSimulation *self)
{
  if (self->is_unseen)
    return;
  if (self->idle != 0)
    {
      gint64 now = self->clock (self->clock_data);

      if (self->yields_until == 0)
        self->yields_until = now + YIELD_USEC;
      if (now < self->yields_until)
        return;
    }
  self->yields_until = 0;
  elector_simulation_update (self);
  if (self->playing && self->idle == 0)
    self->idle = g_idle_add_once (idle_cb, self);
}

/* While a run is unseen, real time does not move it. */
void
elector_simulation_set_unseen (ElectorSimulation *self, gboolean is_unseen)
{
  self->is_unseen = is_unseen;
  elector_simulation_rebase (self);
}

static gboolean
timer_cb (gpointer user_data)
{
  ElectorSimulation *self = user_data;

  self->timer = 0;
  elector_simulation_tick (self);
  elector_simulation_schedule (self);
  return G_SOURCE_REMOVE;
}

/* Milliseconds until the next move of guided playback. next is the time of the next event. */
static double
get_paced_wait (ElectorSimulation *self, ElectorTime next)
{
  double seconds;

  if (!self->low_power)
    return PACE_MSEC;
  if (self->table == NULL || elector_state_count_flights (&self->state) > 0)
    return LOW_POWER_MSEC_MIN;
  if (next == ELECTOR_NEVER)
    return LOW_POWER_MSEC_MAX;
  seconds = elector_pace_get_playing_time (self->table, next)
            - elector_pace_get_playing_time (self->table, self->state.time);
  seconds = MAX (seconds - self->lag, seconds / ELECTOR_SIMULATION_CATCH_UP);
  return CLAMP (1000 * seconds / self->pace, LOW_POWER_MSEC_MIN, LOW_POWER_MSEC_MAX);
}

void
elector_simulation_schedule (ElectorSimulation *self)
{
  ElectorTime next;
  double msec = TIMER_MSEC_MAX;

  g_clear_handle_id (&self->timer, g_source_remove);
  if (!self->playing || self->clock == manual_clock)
    {
      g_clear_handle_id (&self->idle, g_source_remove);
      return;
    }
  next = get_next_time (self);
  if (self->pace > 0)
    msec = get_paced_wait (self, next);
  else if (next != ELECTOR_NEVER)
    msec = (double) (next - self->state.time) / self->speed / ELECTOR_MSEC;
  self->timer = g_timeout_add ((guint) CLAMP (msec, self->low_power ? LOW_POWER_MSEC_MIN : TIMER_MSEC_MIN, TIMER_MSEC_MAX),
                               timer_cb, self);
}

/* Lets a run go on to target. Returns FALSE if it is left on the way, because the real time has passed deadline. */
gboolean
elector_simulation_run_to (ElectorSimulation *self, ElectorRun *run, ElectorTime target, gint64 deadline)
{
  for (guint steps = 1; elector_run_step (run, target); steps++)
    if (steps % ELECTOR_SIMULATION_BUDGET_STEPS == 0 && self->clock (self->clock_data) > deadline)
      return FALSE;
  elector_run_advance (run, target);
  return TRUE;
}

/* Whether it keeps up with the speed. One slow moment says little, so it is late for a while. */
static void
note_late (ElectorSimulation *self, gboolean late)
{
  gint64 now = self->clock (self->clock_data);

  if (late)
    self->late_real = now;
  note (self, &self->late, late || (self->late && now - self->late_real < LATE_USEC), "late");
}

static void
doze (ElectorSimulation *self)
{
  guint n_begun = elector_simulation_count_beats (self);

  if (n_begun != self->n_stirring)
    elector_simulation_stir (self);
  self->n_stirring = n_begun;
  if (self->clock (self->clock_data) - self->stirred > DOZE_USEC)
    elector_simulation_set_low_power (self, TRUE);
}

static void
change_playing (ElectorSimulation *self, gboolean playing)
{
  elector_simulation_stir (self);
  self->playing = playing;
  self->choice = ELECTOR_CHOICE_NONE;
  self->kept_event = ELECTOR_NO_RECORD;
  self->resumed = self->state.time;
  elector_simulation_rebase (self);
  elector_simulation_schedule (self);
  g_object_notify (G_OBJECT (self), "playing");
}

/* The time of the scenario's point, or ELECTOR_NEVER. A run that was changed has none, nor has one of a lesson or a
 * Showdown. */
ElectorTime
elector_simulation_get_point (ElectorSimulation *self)
{
  if (elector_run_get_last (self->run) != NULL || self->group != NULL
      || elector_context_is_visit (elector_simulation_get_context (self), ELECTOR_VISIT_LESSON))
    return ELECTOR_NEVER;
  return elector_scenario_find_point (elector_simulation_get_scenario (self), NULL);
}

gboolean
elector_simulation_is_at_point (ElectorSimulation *self)
{
  return !self->playing && self->state.time == elector_simulation_get_point (self)
         && self->state_position == elector_trace_find_time (elector_run_get_trace (self->run), self->state.time);
}

/* Where playing pauses next: at what is set, at the point of the scenario, or at its end. */
static ElectorTime
get_end (ElectorSimulation *self)
{
  const ElectorTime stops[] = { self->stop, elector_simulation_get_point (self),
                                elector_scenario_get_until (elector_simulation_get_scenario (self)) };
  ElectorTime end = ELECTOR_NEVER;

  for (guint i = 0; i < G_N_ELEMENTS (stops); i++)
    if (stops[i] > elector_simulation_get_time (self))
      end = MIN (end, stops[i]);
  return end;
}

/* Simulations that are told together share their time, so a hold of one holds all. */
static gboolean
is_held (ElectorSimulation *self)
{
  for (guint i = 0; self->group != NULL && i < self->group->len; i++)
    if (ELECTOR_SIMULATION (self->group->pdata[i])->n_holds > 0)
      return TRUE;
  return self->n_holds > 0;
}

/* Moves on by the real time that has passed, if it is playing. */
void
elector_simulation_update (ElectorSimulation *self)
{
  ElectorTime target, pause, until = get_end (self);
  gboolean ends, reached = TRUE, moves;
  double passed;

  if (self->playing && self->failed)
    change_playing (self, FALSE);
  if (!self->playing || is_held (self))
    return;
  passed = (double) (self->clock (self->clock_data) - self->base_real);
  if (get_steady_speed (self) == 0)
    {
      elector_simulation_rebase (self);
      moves = elector_simulation_follow_pace (self, passed / G_USEC_PER_SEC, &target);
    }
  else
    {
      target = self->base_time + (ElectorTime) (passed * get_steady_speed (self));
      moves = target > self->state.time;
    }
  if (!moves)
    return;
  if (elector_run_is_complete (self->run))
    target = MIN (target, elector_run_get_time (self->run));
  ends = self->state.time < until && until <= target;
  pause = self->waits ? MAX (elector_simulation_find_pause (self), self->state.time) : ELECTOR_NEVER;
  if (pause <= target && (!ends || pause < until))
    {
      until = pause;
      ends = TRUE;
      self->told = 0; /* Simultaneous key events are all told before it waits. */
    }
  if (ends)
    target = until;
  if (target > elector_run_get_time (self->run))
    {
      gint64 deadline = self->clock (self->clock_data) + ELECTOR_SIMULATION_BUDGET_USEC;
      ElectorTime came_to = elector_simulation_run_to (self, self->run, target, deadline)
                              ? target : elector_run_get_time (self->run);

      reached = came_to == target;
      target = came_to;
    }
  place (self, elector_trace_find_time (elector_run_get_trace (self->run), target), target);
  g_signal_emit_by_name (self, "moved");
  note_late (self, !reached);
  if (self->dozes)
    doze (self);
  if (!reached)
    elector_simulation_rebase (self);
  if ((reached && ends) || self->failed)
    change_playing (self, FALSE);
}

gboolean
elector_simulation_get_playing (ElectorSimulation *self)
{
  return self->playing;
}

/* Starts or pauses. A paused simulation has no timer and costs nothing. */
void
elector_simulation_set_playing (ElectorSimulation *self, gboolean playing)
{
  playing = playing != FALSE;
  if (self->playing && !playing)
    elector_simulation_update (self); /* which may pause, too */
  if (self->playing != playing)
    change_playing (self, playing);
}

/* Stops time for all that are told together, where it is seen. Returns who has to play on; NULL: it stood still. */
ElectorSimulation *
elector_simulation_halt (ElectorSimulation *self)
{
  ElectorSimulation *timekeeper = self->group != NULL ? self->group->pdata[0] : self;

  if (!timekeeper->playing)
    return NULL;
  change_playing (timekeeper, FALSE);
  return timekeeper;
}

/* Stops time until elector_simulation_release(), while the user chooses from a menu. A hold is no
 * pause: "playing" keeps its value, so no view changes. */
void
elector_simulation_hold (ElectorSimulation *self)
{
  self->n_holds++;
}

void
elector_simulation_release (ElectorSimulation *self)
{
  g_return_if_fail (self->n_holds > 0);

  self->n_holds--;
  elector_simulation_rebase (self->group != NULL ? self->group->pdata[0] : self);
}

double
elector_simulation_get_speed (ElectorSimulation *self)
{
  return self->speed;
}

/* Virtual time per real time: 0.1 is ten times slower than the real thing. ELECTOR_SPEED_MIN .. ELECTOR_SPEED_MAX. */
void
elector_simulation_set_speed (ElectorSimulation *self, double speed)
{
  speed = speed >= ELECTOR_SPEED_MIN ? MIN (speed, ELECTOR_SPEED_MAX) : ELECTOR_SPEED_MIN; /* not a number: slowest */
  set_rate (self, &self->speed, speed, "speed");
}

/* Makes the guided pace a steady speed, which the user's pace multiplies; 0 brings back the pauses at key events. A
 * lesson uses it, because it shows no captions to be read. */
void
elector_simulation_set_guided_speed (ElectorSimulation *self, double speed)
{
  elector_simulation_update (self);
  self->guided_speed = speed;
  self->acted = TRUE;
  elector_simulation_rebase (self);
}

/* Playing pauses when the cursor comes to that time. ELECTOR_NEVER: it does not. */
void
elector_simulation_set_stop (ElectorSimulation *self, ElectorTime stop)
{
  self->stop = stop;
}

/* Whether playing pauses after each key event, for a listener who needs more time than a reader. */
void
elector_simulation_set_waits (ElectorSimulation *self, gboolean waits)
{
  if (waits && !self->waits)
    self->resumed = self->state.time;
  self->waits = waits;
}

/* Whether it pauses where the scenario has told its story, and nobody has done anything to it. */
gboolean
elector_simulation_has_told_all (ElectorSimulation *self)
{
  return !self->playing && elector_run_get_last (self->run) == NULL
         && elector_simulation_get_time (self) == elector_scenario_get_until (elector_simulation_get_scenario (self));
}

gboolean
elector_simulation_get_low_power (ElectorSimulation *self)
{
  return self->low_power;
}

/* For a run that is only a backdrop: its own timer moves it, rarely while no message is in flight. */
void
elector_simulation_set_low_power (ElectorSimulation *self, gboolean low_power)
{
  note (self, &self->low_power, low_power, "low-power");
}

/* Whether it enters low-power mode by itself when there has been no key event and no input for a while. */
void
elector_simulation_set_dozes (ElectorSimulation *self, gboolean dozes)
{
  elector_simulation_stir (self);
  self->dozes = dozes;
}

/* Notes that the user does something, which ends a doze. */
void
elector_simulation_stir (ElectorSimulation *self)
{
  self->stirred = self->clock (self->clock_data);
  if (self->dozes)
    elector_simulation_set_low_power (self, FALSE);
}

/* For tests: the clock of the simulations that are made from now on, or NULL for real time. It gets no user data, and
 * any thread may read it. Call this while no other thread runs. */
void
elector_simulation_set_default_clock (ElectorClock clock)
{
  default_clock = clock != NULL ? clock : monotonic_clock;
}

/* For tests: another source of real time. */
void
elector_simulation_set_clock (ElectorSimulation *self, ElectorClock clock, gpointer user_data)
{
  self->clock = clock != NULL ? clock : default_clock;
  self->clock_data = user_data;
  elector_simulation_rebase (self);
}

/* --- What is watched --- */

ElectorScenario *
elector_simulation_get_scenario (ElectorSimulation *self)
{
  return self->run != NULL ? elector_run_get_scenario (self->run) : NULL;
}

ElectorRun *
elector_simulation_get_run (ElectorSimulation *self)
{
  return self->run;
}

ElectorTrace *
elector_simulation_get_trace (ElectorSimulation *self)
{
  return self->run != NULL ? elector_run_get_trace (self->run) : NULL;
}

/* All that was done in this scenario. What changes the run that is watched goes through the simulation. Borrowed. */
ElectorBranches *
elector_simulation_get_branches (ElectorSimulation *self)
{
  return self->branches;
}

/* The nodes as they are at the cursor: a list of ElectorNode, by id. Borrowed. */
GListModel *
elector_simulation_get_nodes (ElectorSimulation *self)
{
  return G_LIST_MODEL (self->nodes);
}

/* What is the case at the cursor. Borrowed, valid until the cursor moves. */
const ElectorState *
elector_simulation_get_state (ElectorSimulation *self)
{
  return &self->state;
}

const ElectorNetwork *
elector_simulation_get_network (ElectorSimulation *self)
{
  return &elector_simulation_get_state (self)->network;
}

guint
elector_simulation_get_position (ElectorSimulation *self)
{
  return self->state_position;
}

ElectorTime
elector_simulation_get_time (ElectorSimulation *self)
{
  return self->state.time;
}

/* --- The player --- */

static ElectorSimulation *
get_timekeeper (ElectorPlayer *player)
{
  return ELECTOR_SIMULATION (player);
}

static void
elector_simulation_player_init (ElectorPlayerInterface *iface)
{
  iface->get_timekeeper = get_timekeeper;
  iface->reset = elector_simulation_reset;
  iface->undo = elector_simulation_undo;
  iface->redo = elector_simulation_redo;
  elector_simulation_init_moves (iface);
}
