/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes the fixtures that only the window writes, through the same library calls: saved runs with branches, an
 * autosave, drafts, an experiment, slides, lesson progress and remembered consent. Also records the answers of the
 * lessons. record.py runs it in a release's folder. */

#include "lesson-walk.h"

#include "experiments/experiment.h"
#include "export/slides.h"
#include "grading/assignment.h"
#include "lessons/elector-lesson.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/run-file.h"
#include "script/consent.h"
#include "script/script.h"
#include "script/shipped/shipped.h"
#include "session/elector-document.h"
#include "session/elector-draft.h"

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

static ElectorSimulation *
simulate (const char *algorithm, ElectorGivenPart part, const char *given)
{
  const ElectorProtocol *protocol = elector_script_is_argument (algorithm)
                                        ? elector_script_open_argument (algorithm, NULL)
                                        : elector_registry_find_protocol (algorithm);
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) scenario = NULL;

  g_assert_nonnull (protocol);
  elector_scenario_parts_init (&parts, protocol, 3);
  if (given != NULL)
    {
      g_assert_true (elector_scenario_parts_set_given (&parts, part, given, TRUE, NULL));
      g_assert_true (elector_scenario_parts_set_given (&parts, ELECTOR_GIVEN_DOWN, "4", FALSE, NULL));
    }
  elector_scenario_parts_end (&parts, 6 * ELECTOR_SEC);
  scenario = elector_scenario_new (&parts);
  return elector_simulation_new (scenario);
}

static void
save (ElectorSimulation *simulation, const char *path)
{
  g_autoptr (ElectorDocument) document = elector_document_new (simulation, "autosave");
  g_autoptr (GFile) file = g_file_new_for_path (path);

  g_assert_true (elector_document_save (document, file, NULL));
  elector_document_close (document);
}

/* Each branch is played to the end, so that the file of an exec: program has all its replies. */
static void
write_run_from (const char *algorithm, ElectorGivenPart part, const char *given, const char *path)
{
  static const char *const failures[] = { "crash 1", "pause 2", "shutdown 3" };
  g_autoptr (ElectorSimulation) simulation = simulate (algorithm, part, given);

  intervene (simulation, 1500 * ELECTOR_MSEC, "writes 700ms");
  for (guint i = 0; i < G_N_ELEMENTS (failures); i++)
    {
      intervene (simulation, (3000 - 200 * (ElectorTime) i) * ELECTOR_MSEC, failures[i]);
      elector_run_advance (elector_simulation_get_run (simulation), 6 * ELECTOR_SEC);
    }
  save (simulation, path);
}

static void
write_run_of (const char *algorithm, const char *path)
{
  write_run_from (algorithm, ELECTOR_GIVEN_LOGS, NULL, path);
}

static void
write_stalled_run (const char *id, const char *path)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load (id, NULL);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  intervene (simulation, 2 * ELECTOR_SEC, "stall 1.3s every 4s");
  intervene (simulation, 10 * ELECTOR_SEC, "stall 1 off");
  save (simulation, path);
}

static void
write_run_with_reads (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate ("raft", ELECTOR_GIVEN_LOGS, NULL);

  intervene (simulation, 2 * ELECTOR_SEC, "write 1");
  intervene (simulation, 3 * ELECTOR_SEC, "read 2");
  intervene (simulation, 4 * ELECTOR_SEC, "reads 300ms");
  intervene (simulation, 3500 * ELECTOR_MSEC, "read");
  save (simulation, "runs/reads.elector");
}

static void
write_drafts (void)
{
  static const char *const ids[] = { "bully", "ring", "raft", "lease", "kraft", "zookeeper", "kafka-partition" };

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      const ElectorProtocol *protocol = elector_registry_find_protocol (ids[i]);
      int rule = elector_protocol_find_rule (protocol, "pre-vote");
      guint32 rules = rule >= 0 ? 1U << rule : 0;
      g_autofree char *name = g_strdup_printf ("my-%s.py", ids[i]);
      g_autofree char *listing = elector_draft_get_listing_text (protocol, rules);
      g_autofree char *text = g_strconcat (listing, "# Edited.\n", NULL);
      g_autoptr (ElectorDraft) draft = elector_draft_new ("drafts", name, listing, protocol, rules);

      elector_draft_set_text (draft, text);
      g_assert_true (elector_draft_flush (draft));
    }
}

static void
write_experiment (void)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("heartbeat");
  g_autofree char *text = elector_experiment_to_data (experiment);

  g_assert_true (g_file_set_contents ("experiments/lab.elector", text, -1, NULL));
}

/* This is what Make Slides autosaves. */
static void
write_slides_draft (const ElectorSlides *slides)
{
  g_autofree char *text = elector_slides_format_draft (slides);

  g_assert_true (g_file_set_contents ("slides.draft", text, -1, NULL));
}

/* The slides have every kind of question, titles and an edited text. */
static void
write_slides (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate ("raft", ELECTOR_GIVEN_LOGS, NULL);
  g_autoptr (ElectorSlides) slides = NULL;
  g_autofree char *text = NULL;
  guint asked = 0;

  intervene (simulation, 1500 * ELECTOR_MSEC, "writes 700ms");
  intervene (simulation, 3 * ELECTOR_SEC, "isolate 2");
  intervene (simulation, 5 * ELECTOR_SEC, "heal");
  slides = elector_slides_new (elector_simulation_get_run (simulation), 6 * ELECTOR_SEC, NULL);
  slides->items[0].text = g_strdup ("Three nodes start.\nWatch their timers. ");
  slides->items[2].is_chosen = FALSE; /* The votes would give the first winner away. */
  for (guint i = 1; i < slides->n_items; i++)
    for (guint k = 1; k < ELECTOR_N_SLIDE_QUESTIONS && slides->items[i].is_chosen && slides->items[i].title == NULL;
         k++)
      {
        g_auto (ElectorSlidePrompt) prompt = { 0 };

        if ((asked >> k & 1) != 0 || !elector_slides_make_prompt (slides, i, k, &prompt, NULL))
          continue;
        asked |= 1u << k;
        slides->items[i].question = k;
        slides->items[i].title = g_strdup_printf ("Question %u", k);
      }
  g_assert_cmpuint (asked, ==, (1u << ELECTOR_N_SLIDE_QUESTIONS) - 2);
  text = elector_slides_format (slides, NULL);
  g_assert_true (g_file_set_contents ("slides/questions.lesson", text, -1, NULL));
  write_slides_draft (slides);
}

static void
write_answers (const char *part)
{
  g_autofree char *answers_path = g_build_filename (part, "answers.ini", NULL);
  g_autoptr (GKeyFile) answers = g_key_file_new ();
  g_autoptr (GDir) folder = g_dir_open (part, 0, NULL);

  for (const char *name = g_dir_read_name (folder); name != NULL; name = g_dir_read_name (folder))
    {
      g_autofree char *path = g_build_filename (part, name, NULL);
      g_autofree char *words = compat_walk_lesson (path);

      g_key_file_set_string (answers, "answers", name, words);
    }
  g_assert_true (g_key_file_save_to_file (answers, answers_path, NULL));
}

static void
add_progress (GKeyFile *keys, gboolean is_finished)
{
  g_autoptr (GSettings) settings = compat_create_settings ();

  g_assert_nonnull (settings);
  for (int challenges = FALSE; challenges <= TRUE; challenges++)
    {
      const char *key = challenges ? "challenges" : "lessons";
      g_autoptr (GPtrArray) lessons = elector_lesson_load_all (challenges);
      g_autoptr (GVariant) value = NULL;
      g_autofree char *text = NULL;

      for (guint i = 0; i < lessons->len && (is_finished || !challenges); i++)
        {
          ElectorLesson *lesson = lessons->pdata[i];

          elector_lesson_progress_set (settings, lesson, (int) lesson->steps->len + (is_finished ? 1 : -1));
        }
      value = g_settings_get_value (settings, key);
      text = g_variant_print (value, TRUE);
      g_key_file_set_value (keys, is_finished ? "finished" : "begun", key, text);
    }
}

/* Writes the settings of two learners. One has finished each lesson with one correct answer, and won each challenge
 * with one intervention. The other has stopped before the last step of each lesson. */
static void
write_progress (void)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();

  add_progress (keys, TRUE);
  add_progress (keys, FALSE);
  g_assert_true (g_key_file_save_to_file (keys, "progress.ini", NULL));
}

/* Consents to the code of a saved run and of an assignment, as the window's dialog does. */
static void
write_consent (void)
{
  g_autoptr (GFile) file = g_file_new_for_path ("runs/python.elector");
  g_autoptr (ElectorAssignment) assignment = elector_assignment_new_from_file ("assignments/median.assignment", NULL);
  g_autoptr (GError) run_error = NULL;
  g_autoptr (GError) assignment_error = NULL;

  g_assert_true (g_setenv ("ELECTOR_TEST_CONSENT", "1", TRUE));
  elector_consent_use_file ("trusted-code");
  g_assert_null (elector_run_file_load (file, &run_error));
  elector_consent_give (elector_consent_error_get_code (run_error));
  g_assert_false (elector_assignment_check_consent (assignment, &assignment_error));
  elector_consent_give (elector_consent_error_get_code (assignment_error));
}

int
main (void)
{
  elector_shipped_register ();
  write_runs ();
  write_drafts ();
  write_run_of ("raft", "runs/raft.elector");
  write_run_of ("kraft", "runs/kraft.elector");
  write_run_of ("kafka-partition", "runs/kafka.elector");
  write_run_of ("zookeeper", "runs/zookeeper.elector");
  write_run_of ("drafts/my-raft.py", "runs/python.elector");
  write_run_of ("exec:python3 programs/pipe.py", "runs/exec.elector");
  write_run_from ("raft", ELECTOR_GIVEN_LOGS, "1 1 2 | 1 1 3 | - | 1 | 1 1", "runs/given.elector");
  write_run_from ("zookeeper", ELECTOR_GIVEN_ZXIDS, "8,0x100000002,7,7,8", "runs/zxids.elector");
  write_stalled_run ("etcd", "runs/etcd.elector");
  write_stalled_run ("three-sites", "runs/sites.elector");
  write_run_with_reads ();
  write_experiment ();
  write_slides ();
  write_answers ("lessons");
  write_answers ("slides");
  write_progress ();
  write_consent ();
  return 0;
}
