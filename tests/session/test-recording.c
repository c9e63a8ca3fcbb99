/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Any object that implements ElectorRecording can be shown as a read-only run. */

#include "run/elector-recording.h"

#include "protocols/registry.h"
#include "session/elector-simulation.h"

#define DURATION (20 * ELECTOR_SEC)

/* A recording whose trace comes from a simulated run, so that the test does not depend on the log importer. */
#define TEST_TYPE_RECORDING (test_recording_get_type ())
G_DECLARE_FINAL_TYPE (TestRecording, test_recording, TEST, RECORDING, GObject)

struct _TestRecording
{
  GObject parent_instance;

  ElectorRun *original;
};

static ElectorTrace *
get_trace (ElectorRecording *recording)
{
  return elector_run_get_trace (TEST_RECORDING (recording)->original);
}

static ElectorScenario *
make_scenario (ElectorRecording *recording)
{
  return g_object_ref (elector_run_get_scenario (TEST_RECORDING (recording)->original));
}

static void
recording_init (ElectorRecordingInterface *iface)
{
  iface->get_trace = get_trace;
  iface->make_scenario = make_scenario;
}

G_DEFINE_FINAL_TYPE_WITH_CODE (TestRecording, test_recording, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_RECORDING, recording_init))

static void
test_recording_finalize (GObject *object)
{
  g_object_unref (TEST_RECORDING (object)->original);
  G_OBJECT_CLASS (test_recording_parent_class)->finalize (object);
}

static void
test_recording_class_init (TestRecordingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = test_recording_finalize;
}

static void
test_recording_init (TestRecording *self)
{
  ElectorScenarioParts parts = { 0 };
  g_autoptr (ElectorScenario) scenario = NULL;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 3);
  scenario = elector_scenario_new (&parts);
  self->original = elector_run_new (scenario);
  elector_run_advance (self->original, DURATION);
}

static void
test_read_only (void)
{
  g_autoptr (TestRecording) recording = g_object_new (TEST_TYPE_RECORDING, NULL);
  g_autoptr (ElectorRun) run = elector_run_new_recorded (ELECTOR_RECORDING (recording));
  const ElectorFault crash = { .kind = ELECTOR_FAULT_CRASH, .node = 1 };
  ElectorTrace *trace = elector_run_get_trace (recording->original);
  guint length = elector_trace_get_length (trace);

  g_assert_false (elector_run_is_recorded (recording->original));
  g_assert_null (elector_run_get_recording (recording->original));
  g_assert_true (elector_run_is_recorded (run));
  g_assert_true (elector_run_get_recording (run) == ELECTOR_RECORDING (recording));
  g_assert_true (elector_run_get_scenario (run) == elector_run_get_scenario (recording->original));

  elector_run_advance (run, 2 * DURATION);
  g_assert_false (elector_run_intervene (run, &crash));
  elector_run_rewind (run);
  g_assert_true (elector_run_get_trace (run) == trace);
  g_assert_cmpuint (elector_trace_get_length (trace), ==, length);
  g_assert_cmpint (elector_run_get_time (run), ==, DURATION);
}

static void
test_seek_stops_at_end (void)
{
  g_autoptr (ElectorRecording) recording = g_object_new (TEST_TYPE_RECORDING, NULL);
  g_autoptr (ElectorRun) run = elector_run_new_recorded (recording);
  g_autoptr (ElectorBranches) branches = elector_branches_new (run);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (elector_run_get_scenario (run));

  elector_simulation_open (simulation, branches, elector_simulation_get_context (simulation));
  elector_simulation_seek_time (simulation, 2 * DURATION);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, DURATION);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->n_leaders, ==, 1);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/recording/read-only", test_read_only);
  g_test_add_func ("/recording/seek-stops-at-end", test_seek_stops_at_end);
  return g_test_run ();
}
