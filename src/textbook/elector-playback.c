/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/elector-playback.h"

#include "textbook/wording.h"

#include <glib/gi18n-lib.h>

/* The recording goes on for this long after its last event. */
#define EPILOGUE (50 * ELECTOR_MSEC)

struct _ElectorPlayback
{
  GObject parent_instance;

  ElectorExercise exercise;
  ElectorElapsed elapsed;
  char *question;
  ElectorTrace *trace;
};

static void recording_init (ElectorRecordingInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorPlayback, elector_playback, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_RECORDING, recording_init))

static ElectorTrace *
get_trace (ElectorRecording *recording)
{
  return ELECTOR_PLAYBACK (recording)->trace;
}

static ElectorScenario *
make_scenario (ElectorRecording *recording)
{
  ElectorPlayback *self = ELECTOR_PLAYBACK (recording);
  const ElectorConfig *config = elector_trace_get_config (self->trace);
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_init (&parts, config->protocol, config->n_nodes);
  parts.title = g_strdup (_ ("Textbook Exercise"));
  parts.description = g_strdup (self->question);
  parts.config = *config;
  parts.config.names = NULL; /* A scenario has only ids. */
  parts.until = elector_trace_get_end (self->trace)->time;

  /* An edit or a change in Setup simulates this scenario, and the same nodes must crash in that run. */
  elector_exercise_set_down (&self->exercise, &parts.config);
  for (guint i = 0; i < elector_trace_get_length (self->trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, i);
      ElectorFault crash = { .time = record->time, .kind = ELECTOR_FAULT_CRASH, .node = record->node };

      if (record->kind == ELECTOR_RECORD_CRASH && record->time > 0)
        g_array_append_val (parts.faults, crash);
    }
  return elector_scenario_new (&parts);
}

static void
recording_init (ElectorRecordingInterface *iface)
{
  iface->get_trace = get_trace;
  iface->make_scenario = make_scenario;
}

static void
elector_playback_finalize (GObject *object)
{
  ElectorPlayback *self = ELECTOR_PLAYBACK (object);

  g_free (self->question);
  g_clear_object (&self->trace);
  G_OBJECT_CLASS (elector_playback_parent_class)->finalize (object);
}

static void
elector_playback_class_init (ElectorPlaybackClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_playback_finalize;
}

static void
elector_playback_init (ElectorPlayback *self)
{
}

static ElectorPlayback *
new_playback (ElectorSolution *solution, gboolean has_names)
{
  ElectorPlayback *self = g_object_new (ELECTOR_TYPE_PLAYBACK, NULL);
  g_autofree guint32 *positions = g_new0 (guint32, solution->records->len);
  ElectorConfig config = solution->run_config;
  ElectorNetworkConfig network;
  ElectorTime end = 0;

  elector_network_config_init (&network);
  self->exercise = solution->exercise;
  self->elapsed = solution->elapsed;
  self->question = elector_exercise_format_question (&solution->exercise);

  if (!has_names)
    config.names = NULL;
  self->trace = elector_trace_new (&config, &network);

  /* The trace inserts the monitor's verdicts, so a record's position differs from its index. */
  for (guint i = 0; i < solution->records->len; i++)
    {
      ElectorRecord record = g_array_index (solution->records, ElectorRecord, i);

      end = record.time;
      record.cause = positions[record.cause];
      positions[i] = elector_trace_append (self->trace, &record);
    }
  elector_trace_advance (self->trace, end + EPILOGUE);
  return self;
}

/* The explanations of the code say "node 3", which matches "S3" on the stage, but not "c". */
ElectorPlayback *
elector_playback_new (ElectorSolution *solution)
{
  return new_playback (solution, solution->exercise.notation.first_letter == '\0');
}

ElectorPlayback *
elector_playback_new_named (ElectorSolution *solution)
{
  return new_playback (solution, TRUE);
}

ElectorElapsed
elector_playback_get_elapsed (ElectorPlayback *self)
{
  return self->elapsed;
}

ElectorScenario *
elector_playback_make_election (const ElectorSolution *solution)
{
  const ElectorExercise *exercise = &solution->exercise;
  ElectorFault campaign = { .kind = ELECTOR_FAULT_CAMPAIGN,
                            .node = elector_solution_get_candidate (solution, 0)->node };
  int repair = elector_protocol_find_rule (exercise->config.protocol, "log-repair");
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, exercise->config.protocol, exercise->config.n_nodes);
  parts.title = g_strdup (_ ("Textbook Exercise"));
  parts.description = elector_exercise_format_question (exercise);
  parts.config = exercise->config;
  parts.config.names = NULL;
  /* The votes are the same either way, but only this option repairs the other logs as the Raft paper does. */
  if (repair >= 0)
    parts.config.rules |= 1U << repair;
  elector_exercise_set_down (exercise, &parts.config);
  if (solution->candidates->len == 1)
    g_array_append_val (parts.faults, campaign);
  return elector_scenario_new (&parts);
}
