/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads any text as the logs of a cluster, one log behind the other with a zero byte between them, and tells what
 * happened. */

#include "diagnosis/loss-report.h"
#include "trace/beats.h"

#include <glib/gstdio.h>
#include <stdint.h>
#include <string.h>

#define LOGS_MAX 4

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size);

static void
tell (ElectorClusterLog *log)
{
  ElectorTrace *trace = log->trace;
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  g_autoptr (GPtrArray) groups = elector_losses_group (log);
  g_autofree char *ticket = elector_losses_format_ticket (log, groups, NULL, NULL);
  g_autofree char *notes = elector_cluster_log_format_notes (log);

  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    elector_beat_get_sentence (elector_beats_get (beats, i), elector_trace_get_config (trace));
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    g_free (elector_record_format (elector_trace_get_record (trace, i), elector_trace_get_config (trace)));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  static char folder[] = "/tmp/elector-fuzz-XXXXXX";
  static gboolean made;
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (ElectorClusterLog) log = NULL;

  if (!made)
    made = g_mkdtemp (folder) != NULL;
  while (size > 0 && files->len < LOGS_MAX)
    {
      const uint8_t *end = memchr (data, 0, size);
      size_t length = end != NULL ? (size_t) (end - data) : size;
      g_autofree char *name = g_strdup_printf ("%s/n%u.log", folder, files->len);

      g_unlink (name); /* what replaces nothing need not wait for the disk */
      g_file_set_contents (name, (const char *) data, (gssize) length, NULL);
      g_ptr_array_add (files, g_file_new_for_path (name));
      length = MIN (length + 1, size);
      data += length;
      size -= length;
    }
  log = elector_cluster_log_new ((GFile **) files->pdata, files->len, NULL, NULL);
  if (log != NULL)
    tell (log);
  return 0;
}
