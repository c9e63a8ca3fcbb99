/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-reader.h"

#include "logs/import/lines/log-listing.h"
#include "logs/import/lines/log-unpack.h"
#include "platform/platform.h"

#include <errno.h>
#include <glib/gstdio.h>

/* Time between cancellation checks while a pipe is silent. */
#define POLL_INTERVAL (50 * G_TIME_SPAN_MILLISECOND)

typedef struct
{
  ElectorLogJob *job;
  GInputStream *stream;
  int fd;
} Input;

static gssize
read_stream (gpointer data, char *buffer, gsize size, GError **error)
{
  Input *input = data;

  return g_input_stream_read (input->stream, buffer, size, input->job->cancellable, error);
}

/* Local files bypass GIO, which cannot be cancelled while it opens or reads a FIFO. */
static gssize
read_descriptor (gpointer data, char *buffer, gsize size, GError **error)
{
  Input *input = data;

  do
    {
      gssize n_read = elector_platform_read_input (input->fd, buffer, size, POLL_INTERVAL);
      int code = errno;

      if (n_read >= 0)
        return n_read;
      if (code != EAGAIN)
        {
          g_set_error_literal (error, G_IO_ERROR, g_io_error_from_errno (code), g_strerror (code));
          return -1;
        }
    }
  while (elector_log_job_is_running (input->job));
  return 0;
}

static void
read_input (Input *input, const char *name)
{
  g_auto (ElectorLogSource) source = {
    .job = input->job,
    .name = name,
    .read = input->stream != NULL ? read_stream : read_descriptor,
    .data = input,
  };

  elector_log_unpack (&source);
}

static void
read_path (ElectorLogJob *job, const char *name, const char *path)
{
  int fd = elector_platform_open_input (path);

  if (fd < 0)
    {
      elector_log_job_note_unreadable (job, name, g_strerror (errno));
      return;
    }
  if (!g_str_has_suffix (path, ".md")) /* A report may replace an earlier one beside the logs. */
    elector_platform_announce_input (path);
  read_input (&(Input) { .job = job, .fd = fd }, name);
  g_close (fd, NULL);
}

static void
read_item (ElectorLogJob *job, const ElectorLogListItem *item)
{
  if (item->file == NULL)
    read_input (&(Input) { .job = job, .stream = item->stream }, item->name);
  else if (g_file_is_native (item->file))
    read_path (job, item->name, g_file_peek_path (item->file));
  else
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (GFileInputStream) stream = g_file_read (item->file, job->cancellable, &error);

      if (stream != NULL)
        read_input (&(Input) { .job = job, .stream = G_INPUT_STREAM (stream) }, item->name);
      else
        elector_log_job_note_unreadable (job, item->name, error->message);
    }
  elector_log_job_end_input (job, item->size);
}

/* Passes every record of the inputs to visitor, in order. Blank lines are left out. Each begin_file is followed by an
 * end_file, even if reading stops. Fails if an input does not exist, if a limit is exceeded (ELECTOR_ERROR_RANGE), if
 * it is cancelled, or if the visitor fails. Any other problem is a note. */
gboolean
elector_log_read (const ElectorLogInput *inputs, guint n_inputs, const ElectorLogVisitor *visitor, gpointer data,
                  GCancellable *cancellable, GError **error)
{
  ElectorLogJob job = { .visitor = visitor, .data = data, .cancellable = cancellable };

  g_return_val_if_fail (visitor != NULL && visitor->record != NULL, FALSE);

  g_autoptr (GArray) items = elector_log_list (&job, inputs, n_inputs);

  for (guint i = 0; i < items->len && elector_log_job_is_running (&job); i++)
    read_item (&job, &g_array_index (items, ElectorLogListItem, i));
  elector_log_job_finish (&job);
  if (job.error == NULL)
    return TRUE;
  g_propagate_error (error, job.error);
  return FALSE;
}
