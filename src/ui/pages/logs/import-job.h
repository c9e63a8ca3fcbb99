/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The inputs of a diagnosis, and the work of a background job that reads and diagnoses them. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"
#include "ui/widgets/background-job.h"

#define ELECTOR_TYPE_IMPORT_JOB (elector_import_job_get_type ())
G_DECLARE_FINAL_TYPE (ElectorImportJob, elector_import_job, ELECTOR, IMPORT_JOB, GObject)

ElectorImportJob *elector_import_job_new_for_files (GFile *const *files, guint n_files);
ElectorImportJob *elector_import_job_new_for_text (const char *text);
ElectorImportJob *elector_import_job_new_extended (ElectorImportJob *earlier, GFile *const *files, guint n_files);
ElectorImportJob *elector_import_job_new_with_choice (ElectorImportJob *earlier, const char *name, gboolean is_used);

void elector_import_job_run (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job);
ElectorDiagnosis *elector_import_job_take_result (ElectorImportJob *self, GError **error);
