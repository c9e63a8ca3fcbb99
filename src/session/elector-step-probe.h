/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds out which lines an event ran, and with which values.
 *
 * It takes the node's state from node-steps.h, and has a Python process of its own repeat that one step with probes.
 * The run's own process never sees a probe. The process starts with the first event that needs it, in a worker thread.
 *
 * A trace holds neither values nor states, because that would slow down every run. Replaying the whole run in Python
 * would need no converters for algorithms in C, but each jump would then take longer the longer the run is.
 *
 * The rows are shown only if the probed step had the expected effects. Otherwise the view lists the labeled lines
 * from the trace, so a difference between C and its listing cannot show wrong values.
 *
 * No mechanical rule finds the line that a teacher would point at, so the notes of a listing rank its lines
 * (run/step-reasons.h). A user's program has no notes, so probe_rows.py chooses a condition by its position. */

#pragma once

#include "run/elector-run.h"
#include "run/step-outline.h"

#define ELECTOR_TYPE_STEP_PROBE (elector_step_probe_get_type ())
G_DECLARE_FINAL_TYPE (ElectorStepProbe, elector_step_probe, ELECTOR, STEP_PROBE, GObject)

/* Signal "progressed" (): calling elector_step_probe_find() again will get further. */
ElectorStepProbe *elector_step_probe_new (void);

/* Whether a run has code to show: it is simulated, and not by a program behind a pipe. */
gboolean elector_step_probe_supports (ElectorRun *run);

/* Returns the outline of the event that begins at a position of such a run. It is borrowed until the next call. While
 * the values are late or unavailable, the outline has only the labeled lines. */
ElectorStepOutline *elector_step_probe_find (ElectorStepProbe *self, ElectorRun *run, guint event);

/* These describe the outline that was returned last. The serial number is never 0, and changes whenever the outline or
 * its state does. */
guint elector_step_probe_get_serial (ElectorStepProbe *self);
gboolean elector_step_probe_is_busy (ElectorStepProbe *self);
ElectorListing *elector_step_probe_get_listing (ElectorStepProbe *self);

/* Why the outline will get no values, or NULL. ELECTOR_SCRIPT_ERROR_UNAVAILABLE means that Python cannot run. */
const GError *elector_step_probe_get_error (ElectorStepProbe *self);

/* The CPU time of the Python process so far, in microseconds. Call it while the probe is not busy. */
gint64 elector_step_probe_get_cpu_time (ElectorStepProbe *self);
