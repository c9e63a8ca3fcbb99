/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the person does to a run, and the branches that come of it. */

#include "session/elector-simulation-private.h"

#include "run/scenario-point.h"

/* How long going to a branch may take; from there on one has to wait for the rest with patience. */
#define PATIENCE_USEC 1000000

/* Whether nothing is recorded, or planned, after the cursor. */
gboolean
elector_simulation_is_at_end (ElectorSimulation *self)
{
  return self->state_position == elector_trace_get_length (elector_run_get_trace (self->run))
         && self->state.time >= elector_run_get_time (self->run) && elector_run_get_n_planned (self->run) == 0;
}

/* From now on elector_simulation_intervene() leaves everything to relay, which calls
 * elector_simulation_intervene_here(). NULL ends the relay. */
void
elector_simulation_set_relay (ElectorSimulation *self, ElectorRelay relay, gpointer user_data)
{
  self->relay = relay;
  self->relay_data = user_data;
}

/* Does something to the system at the cursor; fault's own time is not looked at. In the past, this makes a
 * branch. Undo takes it back. Returns FALSE when it changes nothing. */
gboolean
elector_simulation_intervene (ElectorSimulation *self, const ElectorFault *fault)
{
  return self->relay != NULL ? self->relay (fault, self->relay_data) : elector_simulation_intervene_here (self, fault);
}

static gboolean
apply_faults (ElectorRun *run, const ElectorFault *faults, guint n_faults)
{
  gboolean happened = FALSE;

  for (guint i = 0; i < n_faults; i++)
    happened |= elector_run_intervene (run, &faults[i]);
  return happened;
}

static gboolean
intervene_at_end (ElectorSimulation *self, const ElectorFault *faults, guint n_faults)
{
  elector_branch_get_cursor (elector_branches_get_current (self->branches)); /* counts events: quick at the end */
  if (!apply_faults (self->run, faults, n_faults))
    return FALSE;
  elector_branches_note_intervention (self->branches);
  elector_simulation_forget_ahead (self);
  elector_simulation_move (self, elector_trace_get_length (elector_run_get_trace (self->run)), self->state.time);
  return TRUE;
}

/* The run is not repeated up to the cursor if it is seen there that nothing would change. */
static gboolean
intervene_in_past (ElectorSimulation *self, const ElectorFault *faults, guint n_faults)
{
  const ElectorPlace *cursor = elector_branch_get_cursor (elector_branches_get_current (self->branches));
  g_autoptr (ElectorRun) run = n_faults > 1 || elector_network_would_change (&self->state.network, faults)
                                 ? elector_run_new_until (self->run, cursor) : NULL;

  if (run == NULL || !apply_faults (run, faults, n_faults))
    return FALSE;
  elector_branches_fork (self->branches, run);
  elector_simulation_show (self, elector_trace_get_length (elector_run_get_trace (run)), elector_run_get_time (run));
  if (elector_branches_get_n (self->branches) > 1)
    g_signal_emit_by_name (self, "branched");
  return TRUE;
}

static gboolean
intervene (ElectorSimulation *self, const ElectorFault *faults, guint n_faults)
{
  ElectorChoice choice = self->choice;
  gboolean awaits_user = elector_scenario_starts_at_point (elector_simulation_get_scenario (self))
                         && elector_simulation_is_at_point (self);
  gboolean happened;

  if (elector_run_is_recorded (self->run))
    return FALSE;
  elector_simulation_update (self);
  happened = elector_simulation_is_at_end (self) ? intervene_at_end (self, faults, n_faults)
                                                 : intervene_in_past (self, faults, n_faults);
  self->choice = choice; /* A user who steps goes on stepping in the new branch. */
  if (happened)
    elector_simulation_schedule (self);
  if (happened && awaits_user)
    elector_simulation_set_playing (self, TRUE);
  return happened;
}

/* The same, to this run alone. */
gboolean
elector_simulation_intervene_here (ElectorSimulation *self, const ElectorFault *fault)
{
  return intervene (self, fault, 1);
}

/* Like elector_simulation_intervene() for several faults, which one undo takes back. A relay gets them one by one. */
gboolean
elector_simulation_intervene_together (ElectorSimulation *self, const ElectorFault *faults, guint n_faults)
{
  gboolean happened = FALSE;

  if (self->relay == NULL)
    return intervene (self, faults, n_faults);
  elector_simulation_begin_step (self, TRUE);
  for (guint i = 0; i < n_faults; i++)
    happened |= elector_simulation_intervene (self, &faults[i]); /* The first fault may end the relay. */
  elector_simulation_end_step (self);
  return happened;
}

/* What a click on a node does: a node that is up crashes, one that is down recovers, a paused one resumes. A run
 * that has not started then plays, because its first picture shows nothing of what the click has caused. */
gboolean
elector_simulation_toggle_crash (ElectorSimulation *self, ElectorNodeId node)
{
  static const ElectorFaultKind toggles[ELECTOR_N_CONDITIONS] = {
    [ELECTOR_CONDITION_UP] = ELECTOR_FAULT_CRASH,
    [ELECTOR_CONDITION_CRASHED] = ELECTOR_FAULT_RECOVER,
    [ELECTOR_CONDITION_PAUSED] = ELECTOR_FAULT_RESUME,
  };
  ElectorFault fault = { .node = node };
  gboolean starts = self->state.time == 0 && !elector_simulation_can_step_back (self)
                    && !elector_context_is_visit (elector_simulation_get_context (self), ELECTOR_VISIT_LESSON);

  fault.kind = toggles[elector_state_get_node (&self->state, node)->status.condition];
  if (!elector_simulation_intervene (self, &fault))
    return FALSE;
  if (starts)
    elector_simulation_set_playing (self->group != NULL ? self->group->pdata[0] : self, TRUE);
  return TRUE;
}

/* Runs on to a cursor whose position is not known, or as far as patience allows. Returns the position. */
static guint
find_position (ElectorSimulation *self, ElectorRun *run, const ElectorPlace *cursor)
{
  gint64 deadline = self->clock (self->clock_data) + PATIENCE_USEC;
  ElectorTrace *trace = elector_run_get_trace (run);
  guint position;
  guint64 events;

  if (!elector_simulation_run_to (self, run, cursor->time, deadline))
    return elector_trace_get_length (trace);
  position = elector_trace_find_time (trace, cursor->time);
  for (events = elector_run_count_events (run, position);
       events > cursor->n_events && position > elector_run_get_start (run); events--)
    position = elector_trace_find_event (trace, position - 1);
  return MAX (position, elector_run_get_start (run));
}

/* Watches what is the current branch now, where one was in it last. */
void
elector_simulation_watch (ElectorSimulation *self)
{
  ElectorBranch *branch = elector_branches_get_current (self->branches);
  ElectorRun *run = elector_branch_get_run (branch);
  ElectorPlace cursor = *elector_branch_get_cursor (branch);
  guint position = elector_branch_get_position (branch);

  if (position > elector_trace_get_length (elector_run_get_trace (run)) || elector_run_get_time (run) < cursor.time)
    position = find_position (self, run, &cursor);
  elector_simulation_show (self, position, MIN (cursor.time, elector_run_get_time (run)));
}

/* Shows again what a copy of a branch was at its cursor, paused, with nothing recorded or planned behind that. Undo
 * does not bring back what there was. */
void
elector_simulation_return_to (ElectorSimulation *self, ElectorBranch *place)
{
  const ElectorPlace *cursor = elector_branch_get_cursor (place);

  elector_simulation_set_playing (self, FALSE);
  if (elector_branch_get_run (place) != self->run || elector_branch_get_position (place) != self->state_position
      || cursor->time != self->state.time || !elector_simulation_is_at_end (self))
    elector_simulation_show_run (self, elector_run_new_until (elector_branch_get_run (place), cursor));
}

/* Goes to another branch, where one was in it last; pauses. */
void
elector_simulation_go_to_branch (ElectorSimulation *self, ElectorBranch *branch)
{
  elector_simulation_set_playing (self, FALSE);
  elector_branches_set_current (self->branches, branch);
  elector_simulation_watch (self);
}

/* Undo brings it back. Returns FALSE for the last one. */
gboolean
elector_simulation_remove_branch (ElectorSimulation *self, ElectorBranch *branch)
{
  gboolean watched = branch == elector_branches_get_current (self->branches);

  if (watched) /* before another one takes its place: pausing lets the time pass that is due */
    elector_simulation_set_playing (self, FALSE);
  if (!elector_branches_remove (self->branches, branch))
    return FALSE;
  if (watched)
    elector_simulation_watch (self);
  return TRUE;
}

/* Takes back the last step, and restores the context from before it; pauses. */
void
elector_simulation_undo (ElectorPlayer *player)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (player);

  elector_simulation_set_playing (self, FALSE);
  if (elector_branches_undo (self->branches))
    elector_simulation_watch (self);
}

void
elector_simulation_redo (ElectorPlayer *player)
{
  ElectorSimulation *self = ELECTOR_SIMULATION (player);

  elector_simulation_set_playing (self, FALSE);
  if (elector_branches_redo (self->branches))
    elector_simulation_watch (self);
}
