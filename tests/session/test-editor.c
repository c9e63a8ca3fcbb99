/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The editor repeats the run with each version, keeps the last one that works, and loses no text. */

#include "outlook/outlook.h"
#include "protocols/registry.h"
#include "run/actions.h"
#include "run/elector-listing.h"
#include "run/run-file.h"
#include "session/draft-folder.h"
#include "session/fault-tools.h"
#include "session/node-errors.h"

#include "editor-fixture.h"

#include <string.h>

#define SCENARIO "[elector]\nversion=1\n[run]\nnodes=5\nseed=7\n[faults]\n1=1s crash 5\n"
#define NOW (5 * ELECTOR_SEC)

typedef struct
{
  char *folder;
  ElectorSimulation *simulation;
  ElectorEditor *editor;
} Fixture;

static void
set_scenario (Fixture *self, const char *text)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (text, -1, "test", &error);

  g_assert_no_error (error);
  if (self->simulation == NULL)
    self->simulation = elector_simulation_new (scenario);
  else
    elector_simulation_set_scenario (self->simulation, scenario);
  elector_simulation_seek_time (self->simulation, NOW);
}

static void
set_up (Fixture *self, gconstpointer data)
{
  self->folder = g_dir_make_tmp ("elector-editor-XXXXXX", NULL);
  set_scenario (self, SCENARIO);
  self->editor = elector_editor_new (self->simulation, self->folder);
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  editor_fixture_settle (self->editor);
  g_assert_finalize_object (self->editor);
  g_object_unref (self->simulation);
  editor_fixture_remove_folder (self->folder);
  g_free (self->folder);
}

static const ElectorConfig *
get_config (Fixture *self)
{
  return elector_scenario_get_config (elector_simulation_get_scenario (self->simulation));
}

static void
type (Fixture *self, const char *part, const char *other)
{
  g_autofree char *text = elector_editor_dup_text (self->editor), *changed = editor_fixture_replace (text, part, other);

  elector_editor_set_text (self->editor, changed);
}

static void
edit (Fixture *self, const char *part, const char *other)
{
  type (self, part, other);
  editor_fixture_settle (self->editor);
}

static void
assert_stored (Fixture *self, const char *name, const char *part)
{
  g_autofree char *text = editor_fixture_read (self->folder, name);

  g_assert_nonnull (text);
  g_assert_nonnull (strstr (text, part));
}

/* A comment changes nothing: the same time, branches and interventions, and no mark on the time bar. */
static void
test_same_run (Fixture *self, gconstpointer data)
{
  ElectorBranches *branches = elector_simulation_get_branches (self->simulation);
  g_autoptr (ElectorBranches) reread = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *saved = NULL;

  elector_simulation_toggle_crash (self->simulation, 1);
  elector_simulation_seek_time (self->simulation, 3 * ELECTOR_SEC);
  elector_simulation_toggle_crash (self->simulation, 4);
  elector_simulation_seek_time (self->simulation, NOW);
  edit (self, "class Node:", "class Node:  # mine");
  g_assert_cmpstr (get_config (self)->protocol->id, ==, "my-bully");
  g_assert_true (elector_registry_find_protocol ("my-bully") == get_config (self)->protocol);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, NOW);
  g_assert_cmpint (elector_simulation_get_difference (self->simulation), ==, ELECTOR_NEVER);
  g_assert_cmpuint (elector_branches_get_n (branches), ==, 2);
  g_assert_cmpuint (elector_state_find_agreed (elector_simulation_get_state (self->simulation)), ==, 3);
  saved = elector_run_file_format (branches);
  reread = elector_run_file_parse (saved, -1, "saved", &error);
  g_assert_no_error (error);
  g_assert_cmpuint (elector_branches_get_n (reread), ==, 2);
}

static void
act (Fixture *self, ElectorTime time, const char *text)
{
  ElectorFault fault = { 0 };

  g_assert_true (elector_fault_parse (&fault, text, get_config (self), NULL));
  elector_simulation_seek_time (self->simulation, time);
  g_assert_true (elector_simulation_intervene (self->simulation, &fault));
}

/* Returns the file of the run, after checking that it opens with the same text. */
static char *
save (Fixture *self)
{
  char *saved = elector_run_file_format (elector_simulation_get_branches (self->simulation));
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) reread = elector_run_file_parse (saved, -1, "saved", &error);
  g_autofree char *again = NULL;

  g_assert_no_error (error);
  again = elector_run_file_format (reread);
  g_assert_cmpstr (again, ==, saved);
  return saved;
}

static guint
count_in (const char *text, const char *pattern)
{
  g_auto (GStrv) parts = g_regex_split_simple (pattern, text, G_REGEX_MULTILINE, 0);

  return g_strv_length (parts) - 1;
}

static void
replay_with_seed (Fixture *self, guint64 seed)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (self->simulation));
  parts.seed = seed;
  g_assert_cmpuint (elector_tools_repeat_with (self->simulation, &parts), ==, 0);
  editor_fixture_settle (self->editor);
}

/* A typo removes the reads from the code, and the user acts before correcting it. */
static void
test_skipped_reads (Fixture *self, gconstpointer data)
{
  g_autofree char *broken = NULL;
  g_autofree char *notice = NULL;
  g_autofree char *repaired = NULL;

  set_scenario (self, "[elector]\nversion=1\n[run]\nalgorithm=raft\nnodes=3\n[rules]\nlocal-reads=true\n"
                      "[faults]\n1=0s campaign 3\n2=1s write 3\n3=1.5s read leader\n4=2s isolate 3\n");
  act (self, 4 * ELECTOR_SEC, "write 1");
  act (self, NOW, "read 3");
  edit (self, "def client_read", "def client_raed");
  act (self, 4500 * ELECTOR_MSEC, "write 2");
  editor_fixture_settle (self->editor);
  replay_with_seed (self, 1);
  broken = save (self);
  g_assert_cmpuint (count_in (broken, " skipped read (?:leader|3)$"), ==, 2);
  notice = elector_actions_describe_skipped (elector_simulation_get_run (self->simulation));
  g_assert_cmpstr (notice, ==, "1 action is skipped: the code has no method client_read(self, read)");

  edit (self, "def client_raed", "def client_read");
  repaired = save (self);
  g_assert_cmpuint (count_in (repaired, "[0-9s] read (?:leader|3)$"), ==, 2);
  elector_simulation_go_to_branch (self->simulation,
                                   elector_branches_get (elector_simulation_get_branches (self->simulation), 1));
  elector_simulation_seek_time (self->simulation, 6 * ELECTOR_SEC);
  g_assert_true (elector_safety_has_wrong_read (&elector_simulation_get_state (self->simulation)->safety));
}

/* The same for a timer that the user has fired, and for the value of a parameter. */
static void
test_skipped_timer (Fixture *self, gconstpointer data)
{
  g_autofree char *broken = NULL;
  g_autofree char *repaired = NULL;

  set_scenario (self, SCENARIO "[bully]\nanswer-timeout=200ms\n");
  edit (self, "def start(self):", "def tick(self): pass\n    def start(self):\n        self.after(9, self.tick)");
  act (self, NOW, "fire 2 tick");
  type (self, "ANSWER_TIMEOUT = ", "ANSWER_TIMEOUT = abs(0.1)  # was ");
  edit (self, "self.after(9, self.tick)", "pass  # no timer");
  act (self, NOW + ELECTOR_SEC, "crash 1");
  broken = save (self);
  g_assert_cmpuint (count_in (broken, " skipped fire 2 tick$"), ==, 1);
  g_assert_cmpuint (count_in (broken, "^answer-timeout="), ==, 0);

  type (self, "abs(0.1)  # was ", "");
  edit (self, "pass  # no timer", "self.after(9, self.tick)");
  repaired = save (self);
  g_assert_cmpuint (count_in (repaired, "[0-9s] fire 2 tick$|^answer-timeout=200ms$| crash 1$"), ==, 3);
}

/* An edit gives the run more events, and the later action has not happened again when the run is saved. */
static void
test_save_before_replay (Fixture *self, gconstpointer data)
{
  act (self, 30 * ELECTOR_SEC, "crash 1");
  act (self, 60 * ELECTOR_SEC, "crash 2");
  elector_simulation_seek_time (self->simulation, 31 * ELECTOR_SEC);
  edit (self, "HEARTBEAT = ", "HEARTBEAT = 0.05  # was ");
  g_free (save (self));
}

/* The first difference comes with the election after the crash. An edited constant overrides the setting. */
static void
test_difference (Fixture *self, gconstpointer data)
{
  ElectorTime difference;
  int answer;

  set_scenario (self, SCENARIO "[bully]\nanswer-timeout=200ms\n");
  edit (self, "ANSWER_TIMEOUT = ", "ANSWER_TIMEOUT = 0.3  # was ");
  difference = elector_simulation_get_difference (self->simulation);
  g_assert_cmpint (difference, >, ELECTOR_SEC);
  g_assert_cmpint (difference, <, 3 * ELECTOR_SEC);
  answer = elector_protocol_find_parameter (get_config (self)->protocol, "answer-timeout");
  g_assert_cmpint (get_config (self)->parameters[answer].low, ==, 300 * ELECTOR_MSEC);
}

/* Editing starts from the variant with the active options, and Revert returns to them. */
static void
test_options (Fixture *self, gconstpointer data)
{
  g_autofree char *title = NULL;
  guint32 rules;

  set_scenario (self, "[elector]\nversion=1\n[run]\nnodes=5\n[rules]\nno-wait-for-ok=true\n[faults]\n1=1s crash 5\n");
  rules = get_config (self)->rules;
  g_assert_cmpuint (rules, !=, 0);
  edit (self, "# Bug: no wait.", "# My bug.");
  g_assert_true (elector_editor_is_running_draft (self->editor));
  g_assert_cmpint (elector_simulation_get_difference (self->simulation), ==, ELECTOR_NEVER);
  title = elector_editor_revert (self->editor, NULL);
  g_assert_cmpstr (title, ==, "My bully");
  g_assert_cmpstr (get_config (self)->protocol->id, ==, "bully");
  g_assert_cmpuint (get_config (self)->rules, ==, rules);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, NOW);
  assert_stored (self, "my-bully.py", "# My bug.");
  elector_editor_undo_revert (self->editor);
  editor_fixture_settle (self->editor);
  g_assert_nonnull (strstr (get_config (self)->protocol->source, "# My bug."));
}

static void
test_syntax_error (Fixture *self, gconstpointer data)
{
  const ElectorProtocol *working;
  gint64 start;

  edit (self, "class Node:", "class Node:  # mine");
  working = get_config (self)->protocol;
  start = g_get_monotonic_time ();
  type (self, "def start_election(self):", "def start_election(self)");
  while (elector_editor_get_problem (self->editor) == NULL)
    g_main_context_iteration (NULL, TRUE);
  g_assert_cmpint ((g_get_monotonic_time () - start) / 1000, >=, ELECTOR_EDITOR_PROBLEM_MSEC - 10);
  g_assert_cmpuint (elector_editor_get_problem (self->editor)->line, ==, 4);
  g_assert_true (get_config (self)->protocol == working);
  edit (self, "def start_election(self)", "def start_election(self):");
  g_assert_null (elector_editor_get_problem (self->editor));
  g_assert_true (elector_editor_is_running_text (self->editor));
}

static void
test_exception (Fixture *self, gconstpointer data)
{
  ElectorNodeErrors errors = { 0 };
  const ElectorRecord *error;
  ElectorTrace *trace;
  guint n;

  edit (self, "self.set_leader(None)", "self.set_leader([None][4 // (4 - self.id) * 0])");
  trace = elector_simulation_get_trace (self->simulation);
  error = elector_node_errors_find (&errors, trace, elector_simulation_get_position (self->simulation), &n);
  g_assert_cmpuint (n, ==, 1);
  g_assert_cmpuint (error->node, ==, 4);
  g_assert_cmpuint (error->b, ==, 14);
  g_assert_null (elector_node_errors_find (&errors, trace, elector_trace_find_time (trace, ELECTOR_SEC), &n));
  elector_node_errors_clear (&errors);
}

/* Programs that would block the window never reach the stage. */
static void
test_refused (Fixture *self, gconstpointer data)
{
  static const char *const programs[] = {
    "class Node:\n    def start(self):\n        self.after(0, self.start)\n",
    "seen = []\nclass Node:\n    def start(self):\n        seen.append(1)\n",
    "class Node:\n    def start(self):\n        self.x = sum(range(10 ** 15))\n",
  };
  static const char *const reasons[] = { "Time stands still", "Hidden state", "did not reply" };

  for (guint i = 0; i < G_N_ELEMENTS (programs); i++)
    {
      const ElectorScriptProblem *problem;

      elector_editor_open_new (self->editor, "bad.py", programs[i]);
      editor_fixture_settle (self->editor);
      problem = elector_editor_get_problem (self->editor);
      g_assert_nonnull (problem);
      g_assert_nonnull (strstr (problem->text, reasons[i]));
      g_assert_cmpstr (get_config (self)->protocol->id, ==, "bully");
    }
}

/* Text that does not compile survives another scenario, another algorithm, a second edit and the end. */
static void
test_never_lost (Fixture *self, gconstpointer data)
{
  g_autoptr (GArray) drafts = NULL;

  type (self, "class", "first(");
  set_scenario (self, "[elector]\nversion=1\n[run]\nalgorithm=raft\nnodes=3\n");
  g_assert_null (elector_editor_get_draft (self->editor));
  assert_stored (self, "my-bully.py", "first(");
  elector_editor_choose (self->editor, elector_registry_find_protocol ("bully"));
  type (self, "class", "second(");
  elector_editor_choose (self->editor, elector_registry_find_protocol ("ring"));
  type (self, "class", "third(");
  g_assert_finalize_object (self->editor);
  assert_stored (self, "my-bully.py", "first(");
  assert_stored (self, "my-bully-2.py", "second(");
  assert_stored (self, "my-ring.py", "third(");

  self->editor = elector_editor_new (self->simulation, self->folder);
  drafts = elector_editor_list_drafts (self->editor);
  g_assert_cmpuint (drafts->len, ==, 3);
  g_assert_true (elector_editor_open_named (self->editor, "my-bully-2.py", "starter", 0, NULL));
  g_assert_true (g_str_has_prefix (elector_draft_get_text (elector_editor_get_draft (self->editor)), "second("));
}

/* Undoing an intervention brings back a run of an older version, which is then repeated with the current text. */
static void
test_undo_run (Fixture *self, gconstpointer data)
{
  edit (self, "class Node:", "class Node:  # one");
  elector_simulation_toggle_crash (self->simulation, 4);
  edit (self, "# one", "# two");
  elector_player_undo (ELECTOR_PLAYER (self->simulation));
  editor_fixture_settle (self->editor);
  g_assert_null (elector_run_get_last (elector_simulation_get_run (self->simulation)));
  g_assert_nonnull (strstr (get_config (self)->protocol->source, "# two"));
}

static void
test_new_and_remove (Fixture *self, gconstpointer data)
{
  g_autofree char *title = NULL, *gone = NULL;

  elector_editor_open_new (self->editor, "my-algorithm.py", elector_listing_get_template ());
  editor_fixture_settle (self->editor);
  edit (self, "class Node:", "class Node:  # mine");
  title = elector_editor_remove (self->editor, "my-algorithm.py", NULL);
  g_assert_cmpstr (title, ==, "My algorithm");
  g_assert_cmpstr (get_config (self)->protocol->id, ==, "bully");
  gone = editor_fixture_read (self->folder, "my-algorithm.py");
  g_assert_null (gone);
  g_assert_true (elector_editor_undo_remove (self->editor, NULL));
  editor_fixture_settle (self->editor);
  assert_stored (self, "my-algorithm.py", "# mine");
  g_assert_cmpstr (get_config (self)->protocol->id, ==, "my-algorithm");
}

static void
restart (Fixture *self)
{
  editor_fixture_settle (self->editor);
  g_assert_finalize_object (self->editor);
  set_scenario (self, SCENARIO);
  self->editor = elector_editor_new (self->simulation, self->folder);
}

static void
assert_titles (Fixture *self, const char *expected)
{
  g_autoptr (GArray) drafts = elector_editor_list_drafts (self->editor);
  g_autoptr (GString) titles = g_string_new (NULL);

  for (guint i = 0; i < drafts->len; i++)
    g_string_append_printf (titles, "%s;", g_array_index (drafts, ElectorDraftEntry, i).title);
  g_assert_cmpstr (titles->str, ==, expected);
}

/* Opens the assignment's draft, and returns the file that it is. */
static GFile *
open_task (Fixture *self)
{
  g_assert_true (elector_editor_open_named (self->editor, "task.py", elector_listing_get_template (), 0, NULL));
  editor_fixture_settle (self->editor);
  return elector_draft_get_file (elector_editor_get_draft (self->editor));
}

/* After saving there is one algorithm, the file, by whichever way it is opened. */
static void
test_one_document (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) second = g_file_new_build_filename (self->folder, "home", "second.py", NULL);
  g_autoptr (GFile) third = g_file_new_build_filename (self->folder, "home", "third.py", NULL);
  g_autoptr (GFile) home = g_file_get_parent (second);
  g_autofree char *uri = g_file_get_uri (third), *title = NULL;

  g_assert_true (g_file_make_directory (home, NULL, NULL));
  g_assert_null (open_task (self));
  edit (self, "class Node:", "class Node:  # one");
  g_assert_true (elector_editor_save (self->editor, second, NULL));
  editor_fixture_settle (self->editor);
  assert_titles (self, "Second;");
  g_assert_cmpstr (get_config (self)->protocol->id, ==, "second");
  edit (self, "# one", "# two");
  g_assert_nonnull (elector_editor_find_unsaved (self->editor));

  restart (self);
  assert_titles (self, "Second;");
  g_assert_true (g_file_equal (open_task (self), second));
  g_assert_nonnull (strstr (get_config (self)->protocol->source, "# two"));
  g_assert_true (elector_editor_save (self->editor, third, NULL));
  assert_stored (self, "home/second.py", "# one");
  assert_stored (self, "home/third.py", "# two");

  restart (self);
  assert_titles (self, "Third;");
  g_assert_true (elector_editor_open_file (self->editor, third, NULL));
  g_assert_true (g_file_equal (open_task (self), third));
  title = elector_editor_remove (self->editor, uri, NULL);
  assert_titles (self, "");
  assert_stored (self, "home/third.py", "# two");
  g_assert_true (elector_editor_undo_remove (self->editor, NULL));
  restart (self);
  g_assert_true (g_file_equal (open_task (self), third));

  /* Another algorithm that is saved as that file takes its place. */
  elector_editor_choose (self->editor, elector_registry_find_protocol ("ring"));
  g_assert_true (elector_editor_save (self->editor, third, NULL));
  assert_titles (self, "Third;");
}

/* Release 9381dbf8 kept unsaved changes as a draft, and an assignment's draft beside its file. */
static void
test_old_drafts (Fixture *self, gconstpointer data)
{
  static const char *const files[][2] = {
    { "task.py", "class Node:  # task\n" },
    { "ada-unsaved.py", "class Node:  # unsaved\n" },
    { "my-raft.py", "class Node:  # raft\n" },
    { ".origins", "[my-raft.py]\nalgorithm=raft\nrules=pre-vote;\n" },
  };
  g_autoptr (GFile) file = g_file_new_build_filename (self->folder, "ada.txt", NULL);
  g_autofree char *uri = g_file_get_uri (file);

  for (gsize i = 0; i < G_N_ELEMENTS (files); i++)
    g_assert_true (elector_draft_folder_write (self->folder, files[i][0], files[i][1], FALSE, NULL));
  assert_titles (self, "Ada unsaved;My raft;Task;");
  g_assert_null (open_task (self));
  for (gsize i = 0; i < 3; i++)
    {
      g_assert_true (elector_editor_open (self->editor, files[i][0], NULL));
      g_assert_cmpstr (elector_draft_get_text (elector_editor_get_draft (self->editor)), ==, files[i][1]);
    }
  g_assert_true (elector_editor_save (self->editor, file, NULL));
  restart (self);
  g_assert_true (elector_editor_open (self->editor, uri, NULL));
  g_assert_cmpstr (elector_draft_get_origin (elector_editor_get_draft (self->editor), NULL)->id, ==, "raft");
}

static gboolean
has_failed_node (Fixture *self)
{
  return elector_run_get_world (elector_simulation_get_run (self->simulation))->first_node_error.kind != 0;
}

/* As in grading, self.ring is an error from the first version on, and after each edit. */
static void
test_neighbors (Fixture *self, gconstpointer data)
{
  static const char source[] = "class Node:\n    def start(self):\n        self.leader = max(self.ring)\n";

  elector_editor_open_named (self->editor, "a.py", source, 1U << ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY, NULL);
  editor_fixture_settle (self->editor);
  g_assert_true (has_failed_node (self));
  edit (self, "max(self.ring)", "self.next");
  g_assert_false (has_failed_node (self));
  edit (self, "self.next", "self.peers[0]");
  g_assert_true (has_failed_node (self));
  elector_editor_open_new (self->editor, "b.py", source);
  editor_fixture_settle (self->editor);
  g_assert_false (has_failed_node (self));
}

#define STARTER \
  "class Node:\n    def start(self):\n        self.after(0.5, self.wake)\n    def wake(self):\n        pass\n"

/* Revert discards an edit's problem, and also an edit that is still loading. */
static void
test_revert_to_running_text (Fixture *self, gconstpointer data)
{
  g_assert_true (elector_editor_open_named (self->editor, "starter.py", STARTER, 0, NULL));
  editor_fixture_settle (self->editor);
  edit (self, "class Node:", "class Node");
  g_assert_nonnull (elector_editor_get_problem (self->editor));
  g_free (elector_editor_revert (self->editor, NULL));
  g_assert_null (elector_editor_get_problem (self->editor));

  elector_editor_undo_revert (self->editor);
  g_assert_true (elector_editor_is_busy (self->editor));
  g_free (elector_editor_revert (self->editor, NULL));
  editor_fixture_settle (self->editor);
  g_assert_null (elector_editor_get_problem (self->editor));
  g_assert_true (elector_editor_is_running_text (self->editor));
}

static void
test_revert_product (Fixture *self, gconstpointer data)
{
  const ElectorSystemPreset *etcd = elector_preset_find ("etcd", NULL);

  g_assert_true (elector_editor_choose_product (self->editor, etcd, NULL));
  edit (self, "class Node:", "class Node:  # mine");
  edit (self, "# mine", "# still mine");
  g_assert_null (elector_scenario_get_product (elector_simulation_get_scenario (self->simulation)));
  g_free (elector_editor_revert (self->editor, NULL));
  editor_fixture_settle (self->editor);
  g_assert_true (elector_scenario_get_product (elector_simulation_get_scenario (self->simulation)) == etcd);
}

static const char *
wait_for_outlook (ElectorSimulation *simulation, ElectorTime time)
{
  const ElectorOutlook *outlook = NULL;

  elector_simulation_set_playing (simulation, FALSE);
  elector_simulation_seek_time (simulation, time);
  while ((outlook = elector_simulation_get_outlook (simulation)) == NULL || outlook->expires <= time)
    g_main_context_iteration (NULL, TRUE);
  return outlook->text;
}

static void
test_forecast_expires (Fixture *self, gconstpointer data)
{
  ElectorSimulation *simulation = elector_editor_get_simulation (self->editor);

  g_assert_true (elector_editor_open_named (self->editor, "starter.py", STARTER, 0, NULL));
  editor_fixture_settle (self->editor);
  g_assert_nonnull (strstr (wait_for_outlook (simulation, 0), "will come to a halt"));
  g_assert_nonnull (strstr (wait_for_outlook (simulation, 500 * ELECTOR_MSEC), "No timer is running"));
}

/* The registry has no room for the draft, but a saved run of that draft still opens. */
static void
test_full_registry (Fixture *self, gconstpointer data)
{
  static ElectorProtocol others[ELECTOR_REGISTRY_MAX_PROTOCOLS];
  g_autoptr (ElectorBranches) reread = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *saved = NULL;

  for (guint i = elector_registry_get_n_protocols (); i < G_N_ELEMENTS (others); i++)
    {
      others[i] = *elector_registry_get_protocol (0);
      others[i].id = g_strdup_printf ("other-%u", i);
      g_assert_true (elector_registry_add (&others[i], NULL));
    }
  elector_editor_open_new (self->editor, "one-more.py", STARTER);
  editor_fixture_settle (self->editor);
  saved = elector_run_file_format (elector_simulation_get_branches (self->simulation));
  g_assert_nonnull (strstr (saved, "one-more"));
  reread = elector_run_file_parse (saved, -1, "saved", &error);
  g_assert_no_error (error);
  g_assert_nonnull (reread);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add ("/editor/same-run", Fixture, NULL, set_up, test_same_run, tear_down);
  g_test_add ("/editor/skipped-reads", Fixture, NULL, set_up, test_skipped_reads, tear_down);
  g_test_add ("/editor/skipped-timer", Fixture, NULL, set_up, test_skipped_timer, tear_down);
  g_test_add ("/editor/save-before-replay", Fixture, NULL, set_up, test_save_before_replay, tear_down);
  g_test_add ("/editor/difference", Fixture, NULL, set_up, test_difference, tear_down);
  g_test_add ("/editor/options", Fixture, NULL, set_up, test_options, tear_down);
  g_test_add ("/editor/syntax-error", Fixture, NULL, set_up, test_syntax_error, tear_down);
  g_test_add ("/editor/revert-to-running-text", Fixture, NULL, set_up, test_revert_to_running_text, tear_down);
  g_test_add ("/editor/revert-product", Fixture, NULL, set_up, test_revert_product, tear_down);
  g_test_add ("/editor/forecast-expires", Fixture, NULL, set_up, test_forecast_expires, tear_down);
  g_test_add ("/editor/exception", Fixture, NULL, set_up, test_exception, tear_down);
  g_test_add ("/editor/refused", Fixture, NULL, set_up, test_refused, tear_down);
  g_test_add ("/editor/never-lost", Fixture, NULL, set_up, test_never_lost, tear_down);
  g_test_add ("/editor/undo-run", Fixture, NULL, set_up, test_undo_run, tear_down);
  g_test_add ("/editor/new-and-remove", Fixture, NULL, set_up, test_new_and_remove, tear_down);
  g_test_add ("/editor/one-document", Fixture, NULL, set_up, test_one_document, tear_down);
  g_test_add ("/editor/old-drafts", Fixture, NULL, set_up, test_old_drafts, tear_down);
  g_test_add ("/editor/neighbors", Fixture, NULL, set_up, test_neighbors, tear_down);
  g_test_add ("/editor/full-registry", Fixture, NULL, set_up, test_full_registry, tear_down);
  return g_test_run ();
}
