/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The runs in tests/protocols/runs, with and without the bug that each of them exposes: the monitor reports each
 * violation at the event that causes it, in C and in the listing. */

#include "twin.h"

#include "protocols/raft.h"
#include "run/elector-listing.h"
#include "run/elector-run.h"

#define NEVER (-1)

/* The times are in milliseconds, and are those of the faults in the file that cause them. */
typedef struct
{
  const char *file;
  guint32 rules; /* in addition to those of the file */
  int first_commit;
  int commit_majority;
  int leader_completeness;
  int writes;
} Case;

#define REPAIR (1U << RAFT_RULE_LOG_REPAIR)
#define IGNORES_LOG (1U << RAFT_RULE_IGNORES_LOG)
#define COUNTS_REJECTIONS (1U << RAFT_RULE_COUNTS_REJECTIONS)
#define COMMITS_OLD_TERMS (1U << RAFT_RULE_COMMITS_OLD_TERMS)

/* The first commit comes only after the last of the held steps. */
#define LATER (-2)

static const Case cases[] = {
  { "rejection-counts-as-match", 0, LATER, NEVER, NEVER, NEVER },
  { "rejection-counts-as-match", REPAIR, LATER, NEVER, NEVER, NEVER },
  { "rejection-counts-as-match", COUNTS_REJECTIONS, 37, 37, 43, 43 },
  { "rejection-counts-as-match", COUNTS_REJECTIONS | REPAIR, 37, 37, 43, 43 },
  { "late-commit", 0, 1400, NEVER, NEVER, NEVER },
  { "late-commit", REPAIR, 1400, NEVER, NEVER, NEVER },
  { "stale-candidate", 0, 50, NEVER, NEVER, NEVER },
  { "stale-candidate", REPAIR, 50, NEVER, NEVER, NEVER },
  { "stale-candidate", IGNORES_LOG, 50, NEVER, 120, 120 },
  { "stale-candidate", IGNORES_LOG | REPAIR, 50, NEVER, 120, 120 },
  { "figure-8-three-nodes", 0, LATER, NEVER, NEVER, NEVER },
  { "figure-8-three-nodes", COMMITS_OLD_TERMS, 170, NEVER, 230, NEVER },
  { "figure-8-five-nodes", 0, 130, NEVER, NEVER, NEVER },
  { "figure-8-five-nodes", COMMITS_OLD_TERMS, 130, NEVER, 670, NEVER },
};

static ElectorScenario *
load (const Case *test)
{
  g_autofree char *path =
      g_strdup_printf ("%s/tests/protocols/runs/%s.elector", g_getenv ("ELECTOR_TEST_SOURCE_ROOT"), test->file);
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;

  g_file_get_contents (path, &text, NULL, &error);
  g_assert_no_error (error);
  scenario = elector_scenario_new_from_data (text, -1, path, &error);
  g_assert_no_error (error);
  elector_scenario_parts_copy (&parts, scenario);
  parts.config.rules |= test->rules;
  return elector_scenario_new (&parts);
}

/* Returns the time of the first record of a kind, in milliseconds. A verdict counts if it is a violation of property.
 */
static int
find_first (ElectorTrace *trace, ElectorRecordKind kind, ElectorProperty property)
{
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == kind
          && (kind != ELECTOR_RECORD_VERDICT || (record->detail == property && record->code >= ELECTOR_VERDICT_BROKEN)))
        return (int) (record->time / ELECTOR_MSEC);
    }
  return NEVER;
}

static void
check (const Case *test, ElectorScenario *scenario)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);
  int first_commit;

  elector_run_advance (run, elector_scenario_get_until (scenario));
  g_assert_no_error (elector_run_get_error (run));
  while (n_faults > 1 && faults[n_faults - 1].kind != ELECTOR_FAULT_HOLD)
    n_faults--;
  first_commit = find_first (trace, ELECTOR_RECORD_COMMIT, 0);
  if (test->first_commit == LATER)
    g_assert_cmpint (first_commit, >, faults[n_faults - 1].time / ELECTOR_MSEC);
  else
    g_assert_cmpint (first_commit, ==, test->first_commit);
  g_assert_cmpint (find_first (trace, ELECTOR_RECORD_VERDICT, ELECTOR_PROPERTY_COMMIT_MAJORITY), ==,
                   test->commit_majority);
  g_assert_cmpint (find_first (trace, ELECTOR_RECORD_VERDICT, ELECTOR_PROPERTY_LEADER_COMPLETENESS), ==,
                   test->leader_completeness);
  g_assert_cmpint (find_first (trace, ELECTOR_RECORD_VERDICT, ELECTOR_PROPERTY_WRITES), ==, test->writes);
  g_assert_cmpint (find_first (trace, ELECTOR_RECORD_VERDICT, ELECTOR_PROPERTY_LOG_MATCHING), ==, NEVER);
}

static void
test_case (gconstpointer data)
{
  g_autoptr (ElectorScenario) scenario = load (data);
  g_autoptr (ElectorScript) script = twin_new (&elector_raft, elector_scenario_get_config (scenario)->rules);
  g_autoptr (ElectorScenario) adopted = twin_adopt (scenario, script);

  check (data, scenario);
  check (data, adopted);
}

/* What a student does: no option announces the bug, so the violations are those of a guarantee. */
static void
test_deleted_restriction (void)
{
  static const char restriction[] = "        elif tail < tail_of(disk.log):\n"
                                    "            pass  # Its log is behind mine.\n";
  const Case test = { "stale-candidate", 0, 50, NEVER, 120, 120 };
  g_autoptr (ElectorListing) listing = elector_listing_new (&elector_raft, ELECTOR_LISTING_PYTHON, 0);
  g_autoptr (GString) source = g_string_new (elector_listing_get_text (listing));
  g_autoptr (ElectorScenario) scenario = load (&test);
  g_autoptr (ElectorScript) script = NULL;
  g_autoptr (ElectorScenario) adopted = NULL;
  g_autoptr (ElectorRun) run = NULL;
  g_autoptr (GError) error = NULL;

  g_assert_cmpuint (g_string_replace (source, restriction, "", 0), ==, 1);
  script = elector_script_new_python ("mine.py", source->str, NULL, &error);
  g_assert_no_error (error);
  adopted = twin_adopt (scenario, script);
  check (&test, adopted);
  run = elector_run_new (adopted);
  elector_run_advance (run, ELECTOR_SEC);
  g_assert_cmpint (
      elector_trace_get_end (elector_run_get_trace (run))->judge.worst[ELECTOR_PROPERTY_LEADER_COMPLETENESS].verdict,
      ==, ELECTOR_VERDICT_BROKEN_PROMISE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *variant = g_strdelimit (twin_describe (&elector_raft, cases[i].rules), " ", '-');
      g_autofree char *path = g_strdup_printf ("/listing-log-bugs/%s/%s", cases[i].file, variant);

      g_test_add_data_func (path, &cases[i], test_case);
    }
  g_test_add_func ("/listing-log-bugs/deleted-restriction", test_deleted_restriction);
  return g_test_run ();
}
