/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The state of one call of elector_log_read(): the visitor, the limits, progress and cancellation. */

#pragma once

#include "logs/import/lines/log-reader.h"
#include "logs/import/lines/log-span.h"

typedef struct
{
  const ElectorLogVisitor *visitor;
  gpointer data;
  GCancellable *cancellable;
  GError *error; /* once set, all stages stop */

  guint n_files;
  guint n_notes;
  guint64 total_input;    /* size of all inputs; 0 if unknown */
  guint64 done_input;     /* size of the inputs that are finished */
  guint64 file_input;     /* bytes read from the current input */
  guint64 file_expanded;  /* bytes unpacked from the current input, in all layers */
  guint64 total_size;     /* bytes of all inputs so far, each in its larger form */
  guint64 used_allowance; /* see ELECTOR_LOG_EXPANSION_ALLOWANCE */
  gint64 progress_time;
} ElectorLogJob;

gboolean elector_log_job_is_running (ElectorLogJob *self);
void elector_log_job_note (ElectorLogJob *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void elector_log_job_note_long_line (ElectorLogJob *self, const char *name, guint32 number);
void elector_log_job_note_unreadable (ElectorLogJob *self, const char *name, const char *cause);
gboolean elector_log_job_count_file (ElectorLogJob *self, const char *name);
gboolean elector_log_job_check_size (ElectorLogJob *self, const char *name, guint64 size);
gboolean elector_log_job_count_bytes (ElectorLogJob *self, const char *name, gsize length, gboolean is_expanded);
void elector_log_job_end_input (ElectorLogJob *self, guint64 size);
void elector_log_job_finish (ElectorLogJob *self);
