/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Loads a program and tries it out in a worker thread, so that no program can block the window. */

#pragma once

#include "script/script.h"
#include "session/rerun.h"

typedef struct
{
  /* The program is Python source, or a command, or else protocol, which has been loaded before. All is owned. */
  char *file_name;
  char *source;
  char *command;
  char *folder; /* in which the command runs */
  const ElectorProtocol *protocol;
  guint32 rules; /* its options */

  ElectorRerun *inputs;
  ElectorTime time;
  gint64 not_before; /* the monotonic time before which the job does not finish */
  gboolean wants_branches;
  const ElectorProtocol *baseline; /* what to compare the run with, or NULL */
  guint32 baseline_rules;

  /* The results. After a failure only problem is set. */
  ElectorScript *script;     /* the caller takes it over, or else it is freed with the job */
  ElectorBranches *branches; /* the current one has been simulated up to time */
  ElectorTime difference;    /* from the baseline, or ELECTOR_NEVER */
  ElectorTime same_until;    /* the runs were compared up to this time, and do not differ; otherwise 0 */
  ElectorScriptProblem problem;
} ElectorProgramJob;

/* Takes over job, which was allocated with g_new0(). */
void elector_program_job_start (ElectorProgramJob *job, GCancellable *cancellable, GAsyncReadyCallback callback,
                                gpointer user_data);

/* The job, which is freed when the callback returns; NULL if it was cancelled. A failed program sets error. */
ElectorProgramJob *elector_program_job_finish (GAsyncResult *result, GError **error);
