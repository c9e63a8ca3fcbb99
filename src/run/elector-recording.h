/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A recording is the source of a run that was observed rather than simulated, such as the logs of a real cluster.
 * elector_run_new_recorded() turns it into a read-only run that every view can show. */

#pragma once

#include "run/elector-scenario.h"
#include "trace/elector-trace.h"

#define ELECTOR_TYPE_RECORDING (elector_recording_get_type ())
G_DECLARE_INTERFACE (ElectorRecording, elector_recording, ELECTOR, RECORDING, GObject)

/* An implementation must provide both functions. */
struct _ElectorRecordingInterface
{
  GTypeInterface parent_iface;

  ElectorTrace *(*get_trace) (ElectorRecording *self);
  ElectorScenario *(*make_scenario) (ElectorRecording *self);
};

/* Returns the complete trace of what was observed. The recording owns it, and it never changes. */
ElectorTrace *elector_recording_get_trace (ElectorRecording *self);

/* Returns a scenario with the recording's title, configuration and duration. It describes the run, but simulating it
 * does not reproduce the trace. The caller owns it. */
ElectorScenario *elector_recording_make_scenario (ElectorRecording *self);
