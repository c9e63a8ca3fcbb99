/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Runs one job on a worker thread, and shows its progress beside a Stop button. It is visible only meanwhile.
 *
 * The main thread never waits for a job. The signal "done" passes the job's data when the function has returned, also
 * after Stop. A job that is abandoned ends in the background, so its data must borrow nothing that may be freed. */

#pragma once

#include <adwaita.h>

#define ELECTOR_TYPE_JOB_BAR (elector_job_bar_get_type ())
G_DECLARE_FINAL_TYPE (ElectorJobBar, elector_job_bar, ELECTOR, JOB_BAR, AdwBin)

typedef struct ElectorBackgroundJob ElectorBackgroundJob;

/* Runs on the worker thread. It should return soon after cancellable is cancelled. */
typedef void (*ElectorBackgroundFunc) (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job);

/* Abandons the previous job. free_data is called on the main thread, after "done" if that is emitted. */
void elector_job_bar_start (ElectorJobBar *self, ElectorBackgroundFunc func, gpointer data, GDestroyNotify free_data);

/* Cancels the job, if there is one, without "done". Disposing of the widget does the same. */
void elector_job_bar_abandon (ElectorJobBar *self);

gboolean elector_job_bar_is_running (ElectorJobBar *self);
gboolean elector_job_bar_has_focus (ElectorJobBar *self);

/* Sets the progress text from the worker thread. job is an ElectorBackgroundJob, so that this can be a callback. */
void elector_background_job_report (const char *text, gpointer job);
