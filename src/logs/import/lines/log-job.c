/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-job.h"

#include "base/error.h"
#include "logs/import/lines/log-limits.h"

#include <glib/gi18n-lib.h>

#define PROGRESS_INTERVAL (200 * G_TIME_SPAN_MILLISECOND)

/* Checks for cancellation, and reports progress when it is due. */
gboolean
elector_log_job_is_running (ElectorLogJob *self)
{
  if (self->error != NULL)
    return FALSE;
  if (self->visitor->progress != NULL && g_get_monotonic_time () - self->progress_time >= PROGRESS_INTERVAL)
    {
      double done = (double) (self->done_input + self->file_input);

      self->progress_time = g_get_monotonic_time ();
      self->visitor->progress (self->total_input > 0 ? MIN (done / (double) self->total_input, 1) : -1, self->data);
    }
  return !g_cancellable_set_error_if_cancelled (self->cancellable, &self->error);
}

void
elector_log_job_note (ElectorLogJob *self, const char *format, ...)
{
  va_list arguments;

  if (self->error != NULL || self->visitor->note == NULL || ++self->n_notes > ELECTOR_LOG_MAX_NOTES)
    return;
  va_start (arguments, format);

  g_autofree char *message = g_strdup_vprintf (format, arguments);
  g_autofree char *valid = g_utf8_make_valid (message, -1);

  va_end (arguments);
  self->visitor->note (valid, self->data);
}

void
elector_log_job_note_long_line (ElectorLogJob *self, const char *name, guint32 number)
{
  g_autofree char *limit = g_format_size_full (ELECTOR_LOG_MAX_LINE_LENGTH, G_FORMAT_SIZE_IEC_UNITS);

  elector_log_job_note (self, _ ("%s:%u: skipped a line that is longer than the limit of %s"), name, number, limit);
}

void
elector_log_job_note_unreadable (ElectorLogJob *self, const char *name, const char *cause)
{
  elector_log_job_note (self, _ ("%s: skipped because it cannot be read (%s)"), name, cause);
}

gboolean
elector_log_job_count_file (ElectorLogJob *self, const char *name)
{
  if (!elector_log_job_is_running (self))
    return FALSE;
  if (++self->n_files > ELECTOR_LOG_MAX_FILES)
    return elector_refuse (&self->error, ELECTOR_ERROR_RANGE, _ ("%s: the input exceeds the limit of %u files"), name,
                           ELECTOR_LOG_MAX_FILES);
  return TRUE;
}

gboolean
elector_log_job_check_size (ElectorLogJob *self, const char *name, guint64 size)
{
  if (size <= ELECTOR_LOG_MAX_TOTAL_SIZE)
    return TRUE;

  g_autofree char *limit = g_format_size_full (ELECTOR_LOG_MAX_TOTAL_SIZE, G_FORMAT_SIZE_IEC_UNITS);

  return elector_refuse (&self->error, ELECTOR_ERROR_RANGE, _ ("%s: the input exceeds the size limit of %s"), name,
                         limit);
}

static guint64
get_excess (const ElectorLogJob *self)
{
  guint64 permitted = self->file_input * ELECTOR_LOG_MAX_EXPANSION_RATIO;

  return self->file_expanded > permitted ? self->file_expanded - permitted : 0;
}

/* Counts bytes that were read from the current input, or unpacked from it. Returns FALSE if reading must stop. */
gboolean
elector_log_job_count_bytes (ElectorLogJob *self, const char *name, gsize length, gboolean is_expanded)
{
  if (is_expanded)
    self->file_expanded += length;
  else
    self->file_input += length;
  if (!elector_log_job_is_running (self))
    return FALSE;
  if (self->used_allowance + get_excess (self) > ELECTOR_LOG_EXPANSION_ALLOWANCE)
    return elector_refuse (&self->error, ELECTOR_ERROR_RANGE,
                           _ ("%s: the data exceeds the expansion limit of %u times its compressed size; "
                              "if it is a log, unpack it first"),
                           name, ELECTOR_LOG_MAX_EXPANSION_RATIO);
  return elector_log_job_check_size (self, name, self->total_size + MAX (self->file_input, self->file_expanded));
}

void
elector_log_job_end_input (ElectorLogJob *self, guint64 size)
{
  self->used_allowance += get_excess (self);
  self->total_size += MAX (self->file_input, self->file_expanded);
  self->done_input += MAX (size, self->file_input);
  self->file_input = 0;
  self->file_expanded = 0;
}

void
elector_log_job_finish (ElectorLogJob *self)
{
  if (!elector_log_job_is_running (self) || self->n_notes <= ELECTOR_LOG_MAX_NOTES)
    return;

  guint omitted = self->n_notes - ELECTOR_LOG_MAX_NOTES;

  self->n_notes = 0;
  elector_log_job_note (self,
                        g_dngettext (GETTEXT_PACKAGE, "%u more file or line was skipped or is incomplete",
                                     "%u more files or lines were skipped or are incomplete", omitted),
                        omitted);
}
