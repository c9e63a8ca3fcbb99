/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes the fixtures that only the window writes, through the same library calls: a saved run with branches, an
 * autosave and an experiment. Also records the answers of the lessons. record.py runs it in a release's folder. */

#include "lesson-walk.h"

#include "experiments/experiment.h"
#include "run/elector-library.h"
#include "session/elector-document.h"

static void
intervene (ElectorSimulation *simulation, ElectorTime time, const char *text)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (simulation);
  ElectorFault fault;

  g_assert_true (elector_fault_parse (&fault, text, elector_scenario_get_config (scenario), NULL));
  elector_run_advance (elector_simulation_get_run (simulation), time);
  elector_simulation_seek_time (simulation, time);
  g_assert_true (elector_simulation_intervene (simulation, &fault));
}

static void
write_runs (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("raft-election", NULL);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (ElectorDocument) document = elector_document_new (simulation, "autosave");
  g_autoptr (GFile) file = g_file_new_for_path ("runs/branches.elector");

  intervene (simulation, 3 * ELECTOR_SEC, "partition 1,2|3,4,5");
  intervene (simulation, 4 * ELECTOR_SEC, "writes 200ms");
  intervene (simulation, 6 * ELECTOR_SEC, "heal");

  /* An intervention in the past starts a branch. */
  intervene (simulation, 5 * ELECTOR_SEC, "pause 3");
  intervene (simulation, 7 * ELECTOR_SEC, "resume 3");
  intervene (simulation, 2 * ELECTOR_SEC, "loss 1-2 20%");
  intervene (simulation, 4 * ELECTOR_SEC, "crash 1");
  g_assert_true (elector_document_save (document, file, NULL));

  /* Closing with unsaved changes leaves an autosave. */
  intervene (simulation, 8 * ELECTOR_SEC, "recover 1");
  elector_document_close (document);
}

static void
write_experiment (void)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("heartbeat");
  g_autofree char *text = elector_experiment_to_data (experiment);

  g_assert_true (g_file_set_contents ("experiments/lab.elector", text, -1, NULL));
}

static void
write_answers (void)
{
  g_autoptr (GKeyFile) answers = g_key_file_new ();
  g_autoptr (GDir) folder = g_dir_open ("lessons", 0, NULL);

  for (const char *name = g_dir_read_name (folder); name != NULL; name = g_dir_read_name (folder))
    {
      g_autofree char *path = g_build_filename ("lessons", name, NULL);
      g_autofree char *words = compat_walk_lesson (path);

      g_key_file_set_string (answers, "answers", name, words);
    }
  g_assert_true (g_key_file_save_to_file (answers, "lessons/answers.ini", NULL));
}

int
main (void)
{
  write_runs ();
  write_experiment ();
  write_answers ();
  return 0;
}
