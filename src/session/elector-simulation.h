/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A run that is watched: it plays in real time, and its cursor can be anywhere in what has happened.
 *
 * Playing goes on from the cursor: through what was recorded first, and then further. An intervention happens at
 * the cursor; in the past, that makes a branch. */

#pragma once

#include "core/fault.h"
#include "core/state.h"
#include "session/elector-context.h"
#include "session/elector-player.h"
#include "session/rerun.h"
#include "trace/beats.h"

#define ELECTOR_TYPE_SIMULATION (elector_simulation_get_type ())
G_DECLARE_FINAL_TYPE (ElectorSimulation, elector_simulation, ELECTOR, SIMULATION, GObject)

/* Real time in microseconds, never going back: g_get_monotonic_time(), or a test's own. */
typedef gint64 (*ElectorClock) (gpointer user_data);

/* Carries out elsewhere, too, what a person does here; see elector_simulation_set_relay(). Returns whether it changed
 * anything. */
typedef gboolean (*ElectorRelay) (const ElectorFault *fault, gpointer user_data);

/* An ElectorPlayer. Properties: "scenario" (set it to start anew), "trace" (changes with the run), "late" (boolean: the
 * chosen speed is more than this computer manages), "forgets" (boolean: the beginning of the run is not kept any more),
 * "low-power" (boolean: views must not ask for a move in every frame),
 * "error" (GError: of the step that has failed at the cursor, or NULL; the cursor cannot pass it),
 * "outlook" (pointer: notified when elector_simulation_get_outlook() has a new one).
 * Signal "branched" (): an intervention has made a branch.
 * Signal "event-chosen" (): the cursor has been put at an event, by a step or by elector_simulation_seek().
 * Signal "context-changed" (): the context may be another one. It follows the notifications, and precedes "moved". */
ElectorSimulation *elector_simulation_new (ElectorScenario *scenario);
ElectorSimulation *elector_simulation_new_manual (ElectorScenario *scenario);
void elector_simulation_pass_time (ElectorSimulation *self, gint64 microseconds);

ElectorContext *elector_simulation_get_context (ElectorSimulation *self);
ElectorContext *elector_simulation_amend_context (ElectorSimulation *self);
void elector_simulation_set_context (ElectorSimulation *self, ElectorContext *context);
void elector_simulation_begin_step (ElectorSimulation *self, gboolean can_undo);
void elector_simulation_end_step (ElectorSimulation *self);

ElectorRerun *elector_simulation_copy_inputs (ElectorSimulation *self);
void elector_simulation_change (ElectorSimulation *self, ElectorBranches *branches);
void elector_simulation_open (ElectorSimulation *self, ElectorBranches *branches, ElectorContext *context);
void elector_simulation_set_scenario (ElectorSimulation *self, ElectorScenario *scenario);
void elector_simulation_visit (ElectorSimulation *self, ElectorVisit *visit, ElectorRun *taken, ElectorTime time);
ElectorContext *elector_simulation_copy_own_run (ElectorSimulation *self, ElectorSnapshot *snapshot);
void elector_simulation_go_back (ElectorSimulation *self);

void elector_simulation_show_run (ElectorSimulation *self, ElectorRun *run);
void elector_simulation_return_to (ElectorSimulation *self, ElectorBranch *place);
ElectorScenario *elector_simulation_get_scenario (ElectorSimulation *self);
ElectorRun *elector_simulation_get_run (ElectorSimulation *self);
ElectorTrace *elector_simulation_get_trace (ElectorSimulation *self);
GListModel *elector_simulation_get_nodes (ElectorSimulation *self); /* of ElectorNode, by id */

gboolean elector_simulation_get_playing (ElectorSimulation *self);
void elector_simulation_set_playing (ElectorSimulation *self, gboolean playing);
void elector_simulation_freeze (ElectorSimulation *self);
ElectorSimulation *elector_simulation_halt (ElectorSimulation *self);
void elector_simulation_hold (ElectorSimulation *self);
void elector_simulation_release (ElectorSimulation *self);
double elector_simulation_get_speed (ElectorSimulation *self);
void elector_simulation_set_speed (ElectorSimulation *self, double speed);
void elector_simulation_set_guided_speed (ElectorSimulation *self, double speed);
gboolean elector_simulation_has_told_all (ElectorSimulation *self);
ElectorTime elector_simulation_get_point (ElectorSimulation *self);
gboolean elector_simulation_is_at_point (ElectorSimulation *self);
const char *elector_simulation_get_instruction (ElectorSimulation *self);
void elector_simulation_set_stop (ElectorSimulation *self, ElectorTime stop);
void elector_simulation_set_waits (ElectorSimulation *self, gboolean waits);
gboolean elector_simulation_get_low_power (ElectorSimulation *self);
void elector_simulation_set_low_power (ElectorSimulation *self, gboolean low_power);
void elector_simulation_keep_heartbeats_visible (ElectorSimulation *self);
void elector_simulation_set_dozes (ElectorSimulation *self, gboolean dozes);
void elector_simulation_stir (ElectorSimulation *self);
void elector_simulation_set_default_clock (ElectorClock clock);
void elector_simulation_set_clock (ElectorSimulation *self, ElectorClock clock, gpointer user_data);
void elector_simulation_update (ElectorSimulation *self);
void elector_simulation_tick (ElectorSimulation *self);

const ElectorState *elector_simulation_get_state (ElectorSimulation *self);
const ElectorNetwork *elector_simulation_get_network (ElectorSimulation *self);
const GError *elector_simulation_get_error (ElectorSimulation *self);
guint elector_simulation_get_position (ElectorSimulation *self);
const struct ElectorOutlook *elector_simulation_get_outlook (ElectorSimulation *self);

const ElectorBeats *elector_simulation_get_beats (ElectorSimulation *self);
guint elector_simulation_count_beats (ElectorSimulation *self);
gboolean elector_simulation_has_next_beat (ElectorSimulation *self);
const ElectorBeat *elector_simulation_get_beat (ElectorSimulation *self);
guint elector_simulation_get_event (ElectorSimulation *self);
guint elector_simulation_get_chosen_event (ElectorSimulation *self);
gboolean elector_simulation_is_stepping (ElectorSimulation *self);
char *elector_simulation_format_event (ElectorSimulation *self);
guint elector_simulation_get_step (ElectorSimulation *self);
ElectorTime elector_simulation_get_time (ElectorSimulation *self);
gboolean elector_simulation_is_at_end (ElectorSimulation *self);
gboolean elector_simulation_is_switching (ElectorSimulation *self);

void elector_simulation_set_unseen (ElectorSimulation *self, gboolean is_unseen);
void elector_simulation_seek (ElectorSimulation *self, guint position);
void elector_simulation_seek_time (ElectorSimulation *self, ElectorTime time);
void elector_simulation_seek_key_event (ElectorSimulation *self, ElectorTime time);

void elector_simulation_set_relay (ElectorSimulation *self, ElectorRelay relay, gpointer user_data);
gboolean elector_simulation_intervene (ElectorSimulation *self, const ElectorFault *fault);
gboolean elector_simulation_intervene_here (ElectorSimulation *self, const ElectorFault *fault);
gboolean elector_simulation_intervene_together (ElectorSimulation *self, const ElectorFault *faults, guint n_faults);
gboolean elector_simulation_toggle_crash (ElectorSimulation *self, ElectorNodeId node);

ElectorBranches *elector_simulation_get_branches (ElectorSimulation *self);
ElectorTime elector_simulation_get_difference (ElectorSimulation *self);
void elector_simulation_set_difference (ElectorSimulation *self, ElectorTime time);
void elector_simulation_set_verdict (ElectorSimulation *self, ElectorVerdict tone, const char *before, ElectorTime time,
                                     const char *after);
const char *elector_simulation_get_verdict (ElectorSimulation *self, ElectorVerdict *tone);
void elector_simulation_go_to_branch (ElectorSimulation *self, ElectorBranch *branch);
gboolean elector_simulation_remove_branch (ElectorSimulation *self, ElectorBranch *branch);
