/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Exports keep foreign text as text, and are complete or refused. */

#include "export/export.h"
#include "protocols/registry.h"

#include <string.h>

static ElectorRun *
make_run (const char *const *names, ElectorTime until)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;
  ElectorRun *run = NULL;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 3);
  if (names != NULL)
    elector_config_set_names (&parts.config, names);
  parts.until = until;
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  elector_run_advance (run, until);
  return run;
}

static ElectorExport
describe (ElectorRun *run, ElectorExportSubject subject, ElectorExportFormat format)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorTime end = elector_trace_get_end (trace)->time;

  return (ElectorExport) { .run = run, .trace = trace, .subject = subject, .format = format, .at = end, .until = end };
}

static char *
export_named (ElectorExportSubject subject, ElectorExportFormat format)
{
  static const char *const names[] = { "=1+1", "@a\"\n@enduml", "-<b>;\x1b%%", NULL };
  g_autoptr (ElectorRun) run = make_run (names, 2 * ELECTOR_SEC);
  ElectorExport export = describe (run, subject, format);
  g_autoptr (GBytes) bytes = elector_export_make (&export, NULL);

  return g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
}

static void
test_names (void)
{
  g_autofree char *mermaid = export_named (ELECTOR_EXPORT_SEQUENCE, ELECTOR_EXPORT_MERMAID);
  g_autofree char *plantuml = export_named (ELECTOR_EXPORT_SEQUENCE, ELECTOR_EXPORT_PLANTUML);
  g_autofree char *csv = export_named (ELECTOR_EXPORT_LOG, ELECTOR_EXPORT_CSV);

  g_assert_nonnull (strstr (mermaid, "  participant n2 as #64;a#34; #64;enduml\n"
                                     "  participant n3 as -#60;b#62;#59;\\x1b#37;#37;\n"));
  g_assert_nonnull (strstr (plantuml, "participant n2 as \"@a<U+0022> @enduml\"\n"
                                      "participant n3 as \"-<U+003C>b>;<U+005C>x1b<U+0025><U+0025>\"\n"));
  g_assert_nonnull (strstr (csv, "'=1+1"));
  g_assert_false (g_regex_match_simple (",\"?[=+@-]|\x1b", csv, 0, 0));
}

static void
test_dropped_records (void)
{
  g_autoptr (ElectorRun) run = NULL;

  elector_trace_set_limit ((gsize) 1024 * 1024);
  run = make_run (NULL, ELECTOR_MAX_DURATION);
  elector_trace_set_limit (ELECTOR_TRACE_LIMIT);
  g_assert_cmpuint (elector_trace_get_first (elector_run_get_trace (run)), >, 0);

  for (guint subject = 0; subject < ELECTOR_N_RUN_EXPORTS; subject++)
    for (guint format = 0; format < ELECTOR_N_EXPORT_FORMATS; format++)
      if (elector_export_has_format (subject, format))
        {
          ElectorExport export = describe (run, subject, format);
          g_autoptr (GError) error = NULL;

          export.at = ELECTOR_SEC;
          g_assert_null (elector_export_make (&export, &error));
          g_assert_nonnull (strstr (error->message, "limit"));
        }
  for (guint subject = ELECTOR_EXPORT_STAGE; subject <= ELECTOR_EXPORT_TIMELINE; subject++)
    {
      ElectorExport export = describe (run, subject, ELECTOR_EXPORT_SVG);
      g_autoptr (GBytes) bytes = NULL;

      export.since = export.until - ELECTOR_SEC;
      bytes = elector_export_make (&export, NULL);
      g_assert_nonnull (bytes);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/export-safety/names", test_names);
  g_test_add_func ("/export-safety/dropped-records", test_dropped_records);
  return g_test_run ();
}
