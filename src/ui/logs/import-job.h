/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads and diagnoses logs in a thread. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

#define ELECTOR_TYPE_IMPORT_JOB (elector_import_job_get_type ())
G_DECLARE_FINAL_TYPE (ElectorImportJob, elector_import_job, ELECTOR, IMPORT_JOB, GObject)

ElectorImportJob *elector_import_job_new_for_files (GFile *const *files, guint n_files);
ElectorImportJob *elector_import_job_new_for_text (const char *text);
ElectorImportJob *elector_import_job_new_extended (ElectorImportJob *earlier, GFile *const *files, guint n_files);
ElectorImportJob *elector_import_job_new_with_choice (ElectorImportJob *earlier, const char *name, gboolean is_used);

void elector_import_job_run_async (ElectorImportJob *self, GAsyncReadyCallback callback, gpointer user_data);
ElectorDiagnosis *elector_import_job_run_finish (ElectorImportJob *self, GAsyncResult *result, GError **error);
void elector_import_job_cancel (ElectorImportJob *self);
gboolean elector_import_job_is_reading (ElectorImportJob *self);
double elector_import_job_get_fraction (ElectorImportJob *self);
