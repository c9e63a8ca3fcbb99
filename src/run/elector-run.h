/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A run is its inputs: a scenario, and what the person did and when. A world and its trace follow from them.
 *
 * Interventions that a run is given beforehand happen when it comes to them. */

#pragma once

#include "run/elector-recording.h"
#include "run/elector-scenario.h"
#include "run/intervention.h"
#include "sim/world.h"
#include "trace/elector-trace.h"

#define ELECTOR_TYPE_RUN (elector_run_get_type ())
G_DECLARE_FINAL_TYPE (ElectorRun, elector_run, ELECTOR, RUN, GObject)

ElectorRun *elector_run_new (ElectorScenario *scenario);
ElectorRun *elector_run_new_planned (ElectorScenario *scenario, ElectorIntervention *last);
ElectorRun *elector_run_new_ahead (ElectorRun *other);
ElectorRun *elector_run_new_recorded (ElectorRecording *recording);
ElectorRun *elector_run_new_replayed (ElectorScenario *scenario, ElectorRecording *recording);
ElectorRun *elector_run_new_until (ElectorRun *other, const ElectorPlace *place);
ElectorScenario *elector_run_make_scenario (ElectorRun *self, const ElectorPlace *place);
ElectorScenario *elector_run_copy_inputs (ElectorRun *self, const ElectorPlace *place);

void elector_run_begin_observed (ElectorRun *self, ElectorSink sink, ElectorStepObserver observer, gpointer user_data);
ElectorRun *elector_run_copy_observed (ElectorRun *other, ElectorIntervention *last);
gboolean elector_run_leads_to (ElectorRun *self, ElectorIntervention *last);

gboolean elector_run_is_complete (ElectorRun *self);
gboolean elector_run_is_recorded (ElectorRun *self);
gboolean elector_run_has_outlook (ElectorRun *self);
ElectorRecording *elector_run_get_recording (ElectorRun *self);
ElectorRecording *elector_run_get_observation (ElectorRun *self);
ElectorScenario *elector_run_get_scenario (ElectorRun *self);
ElectorTrace *elector_run_get_trace (ElectorRun *self);
const ElectorWorld *elector_run_get_world (ElectorRun *self);
guint elector_run_get_start (ElectorRun *self);
ElectorTime elector_run_get_time (ElectorRun *self);
ElectorTime elector_run_get_next_time (ElectorRun *self);
ElectorPlace elector_run_get_place (ElectorRun *self);
ElectorIntervention *elector_run_get_last (ElectorRun *self);
guint elector_run_get_n_planned (ElectorRun *self);
const GError *elector_run_get_error (ElectorRun *self);
gboolean elector_run_is_faithful (ElectorRun *self);
guint64 elector_run_count_events (ElectorRun *self, guint position);
gsize elector_run_get_memory (ElectorRun *self);
void elector_run_rewind (ElectorRun *self);

gboolean elector_run_step (ElectorRun *self, ElectorTime until);
void elector_run_advance (ElectorRun *self, ElectorTime until);
gboolean elector_run_intervene (ElectorRun *self, const ElectorFault *fault);
gboolean elector_run_repeat (ElectorRun *self, const ElectorFault *fault);
