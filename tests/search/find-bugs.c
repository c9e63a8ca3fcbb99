/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Usage: find-bugs FILE.py [ROWS]
 *
 * Prints the report of Find Bugs as JSON, for the test and the benchmark. It cancels the search after so many rows. */

#include "script/script.h"
#include "script/shipped/shipped.h"
#include "search/conditions.h"

static guint n_rows = ELECTOR_BUG_ROWS;
static ElectorTime first_finding = -1;

static void
watch (const ElectorBugReport *report, double fraction, gpointer data)
{
  ElectorEffort *effort = data;

  if (report->findings->len > 0 && first_finding < 0)
    first_finding = elector_effort_get_cpu_time (effort);
  if (n_rows < ELECTOR_BUG_ROWS && report->rows[n_rows].status == ELECTOR_BUGS_RUNNING)
    g_cancellable_cancel (effort->cancellable);
}

static json_t *
report_to_json (const ElectorBugReport *report)
{
  char statuses[ELECTOR_BUG_ROWS + 1] = "";
  json_t *findings = json_array ();

  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    statuses[i] = "-r.=?!X"[report->rows[i].status];
  for (guint i = 0; i < report->findings->len; i++)
    {
      const ElectorBugFinding *finding = report->findings->pdata[i];
      g_autofree char *scenario = elector_scenario_to_data (finding->failure.scenario);

      json_array_append_new (findings, json_pack ("{s:s, s:s, s:s?, s:s}", "kind", finding->kind, "text", finding->text,
                                                  "remark", finding->remark, "scenario", scenario));
    }
  return json_pack ("{s:s, s:o, s:s, s:I}", "rows", statuses, "findings", findings, "notes", report->notes,
                    "first_finding_us", (json_int_t) first_finding);
}

int
main (int argc, char **argv)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScript) script = NULL;
  g_autoptr (ElectorBugReport) report = NULL;
  g_autoptr (json_t) object = NULL;
  g_auto (ElectorEffort) effort = { 0 };
  ElectorPlan plan;

  elector_shipped_register ();
  script = elector_script_new_from_file (argv[1], &error);
  g_assert_no_error (error);
  if (argc > 2)
    n_rows = (guint) g_ascii_strtoull (argv[2], NULL, 10);
  elector_plan_init_for_bugs (&plan, elector_script_get_protocol (script));
  elector_effort_init (&effort, plan.config.protocol, 0, cancellable);
  report = elector_find_bugs (&plan, &effort, watch, &effort);
  watch (report, 1, &effort);
  object = report_to_json (report);
  json_object_set_new (object, "cpu_us", json_integer (elector_effort_get_cpu_time (&effort)));
  return json_dumpf (object, stdout, 0);
}
