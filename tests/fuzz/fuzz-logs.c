/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads any text as the logs of a cluster, replays it as a whole and by incident, and puts each replay into words. */

#include "logs/replay/elector-replay.h"
#include "trace/beats.h"

#include <stdint.h>

#define INCIDENTS_MAX 4

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size);

/* Takes over the replay, which may be NULL. */
static void
tell (ElectorReplay *replay)
{
  ElectorTrace *trace;
  const ElectorBeats *beats;

  if (replay == NULL)
    return;
  trace = elector_recording_get_trace (ELECTOR_RECORDING (replay));
  beats = elector_trace_get_beats (trace);
  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    elector_beat_get_sentence (elector_beats_get (beats, i), elector_trace_get_config (trace));
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    g_free (elector_record_format (elector_trace_get_record (trace, i), elector_trace_get_config (trace)));
  g_object_unref (replay);
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_data (data, (gssize) size, NULL);
  const ElectorLogInput input = { .name = "input", .stream = stream };
  g_autoptr (ElectorLogSet) logs = elector_log_set_new (&input, 1, &(ElectorImportOptions) { 0 }, NULL, NULL);
  g_autoptr (ElectorDiagnosis) diagnosis = logs != NULL ? elector_diagnosis_new (logs, NULL, NULL) : NULL;

  for (guint i = 0; diagnosis != NULL && i < elector_diagnosis_get_reports (diagnosis)->len; i++)
    {
      const ElectorClusterReport *report = elector_diagnosis_get_reports (diagnosis)->pdata[i];

      tell (elector_replay_new (diagnosis, report, NULL));
      for (guint j = 0; j < MIN (report->incidents->len, INCIDENTS_MAX); j++)
        tell (elector_replay_new_for_incident (diagnosis, elector_cluster_report_get_incident (report, j), NULL));
    }
  return 0;
}
