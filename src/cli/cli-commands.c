/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-commands.h"

#include "cli/cli-terminal.h"
#include "cli/cli.h"

#include <glib/gi18n.h>
#include <string.h>

const ElectorCliCommand elector_cli_commands[] = {
  { "run",
    elector_cli_run,
    N_ ("simulate an algorithm or a scenario, and print what happens"),
    { "raft -f '3s crash leader'", "raft -n 3 --rule pre-vote --set loss=10% -f '3s isolate follower for 4s'",
      "split-vote --beats" },
    .saves_run = TRUE },
  { "diagnose",
    elector_cli_diagnose,
    N_ ("analyze the logs of a real cluster, and explain why its leader changed"),
    { "logs/", "logs/ -o report.md" } },
  { "import",
    elector_cli_import,
    N_ ("read the logs of a real cluster, and print them as a run"),
    { "logs/", "logs/ --beats" } },
  { "draw",
    elector_cli_draw,
    N_ ("export a run as a diagram, picture, web page, animation or slides"),
    { "raft -f '3s crash leader' -u 6s -o failover.svg", "leader-crash --at 2s -o stage.png",
      "split-vote --format mermaid" },
    .has_csv = TRUE,
    .lacks_json = TRUE },
  { "check",
    elector_cli_check,
    N_ ("verify an algorithm with the model checker: search all orders of events"),
    { "bully", "raft --rule forgets-vote -o counterexample.elector" },
    .saves_run = TRUE },
  { "fuzz",
    elector_cli_fuzz,
    N_ ("search runs with random faults for a violation, and shrink each run that has one"),
    { "raft --rule forgets-vote --first", "bully -n 3 --time 1s" } },
  { "shrink",
    elector_cli_shrink,
    N_ ("minimize a failing run to the faults that it needs"),
    { "counterexample.elector -o small.elector", "bully -f '3s isolate leader' -p single-leader" },
    .saves_run = TRUE },
  { "solve",
    elector_cli_solve,
    N_ ("solve a textbook exercise: the messages of an election, round by round"),
    { "bully --ids 0..7 --crashed 7 --initiators 4", "raft --logs '1 1 2 | 1 1 | 1' --crashed 1" } },
  { "forecast",
    elector_cli_forecast,
    N_ ("say what your cluster survives: the outage after the loss of members, a site or its server"),
    { "etcd --sites=3+2 --set election-timeout=2000", "kubernetes -n 2 -f 'crash server for 30s' --runs 100",
      "etcd,kafka -n 5 --runs 100 --csv" },
    .has_csv = TRUE },
  { "experiment",
    elector_cli_experiment,
    N_ ("measure many runs, sweep a value or compare algorithms: statistics"),
    { "raft -n 3,5,9 --runs 100", "-a bully,raft --set loss=10% --measure elections -u 20s --runs 100 --csv" },
    .has_csv = TRUE },
  { "merge",
    elector_cli_merge,
    N_ ("merge the shards of an experiment"),
    { "1.json 2.json", "1.json 2.json -o results.csv" },
    .has_csv = TRUE },
  { "grade",
    elector_cli_grade,
    N_ ("grade programs against an assignment, or runs against a challenge"),
    { "ring --task", "ring --starter -o mine.py", "ring mine.py" },
    .has_csv = TRUE,
    .may_print_program = TRUE },
  { "lesson",
    elector_cli_lesson,
    N_ ("play and check a lesson, print it, or write it as a handout"),
    { "raft-election", "raft-election -o raft-election.html" } },
  { "list",
    elector_cli_list,
    N_ ("show the algorithms, scenarios, presets, lessons, assignments, faults or properties"),
    { "faults", "raft", "scenarios --json" } },
  { NULL },
};

/* The headings in a command's help, with their options. The first has those that no other one names. */
static const char *const groups[][2] = {
  { N_ ("Options:"), "" },
  { N_ ("What to run:"),
    " algorithm preset nodes sites members fault set rule no-rule until duration seed ids down logs zxids branch " },
  { N_ ("Bounds of the search:"), " max-terms max-timeouts crashes cuts writes pending losses duplicates no-recovery "
                                  "partition heal unbounded " },
  { N_ ("Method of the search:"), " exact no-symmetry no-reductions merge-ticks no-merge-ticks memory " },
  { N_ ("A whole class:"), " gradebook column overwrite per-student layout encoding " },
  { N_ ("For the author of an assignment:"), " audit sample mutant handout " },
  { N_ ("Output:"), " format json csv output force " },
  { N_ ("General:"), " threads jobs shard trust no-sandbox help " },
};

/* Returns NULL if there is none of this name. */
const ElectorCliCommand *
elector_cli_find_command (const char *name)
{
  for (const ElectorCliCommand *command = elector_cli_commands; command->name != NULL; command++)
    if (g_str_equal (command->name, name))
      return command;
  return NULL;
}

void
elector_cli_print_overview (void)
{
  static const char *const shown[] = { "run", "diagnose", "draw", "check", "forecast", "list" };

  g_print ("%s\n\n%s\n", _ ("Usage: elector-cli COMMAND [OPTION…]"), _ ("Examples:"));
  for (gsize i = 0; i < G_N_ELEMENTS (shown); i++)
    g_print ("    elector-cli %s %s\n", shown[i], elector_cli_find_command (shown[i])->examples[0]);
  g_print ("    elector-cli run %s\n\n%s\n", elector_cli_commands[0].examples[1], _ ("Commands:"));
  for (const ElectorCliCommand *command = elector_cli_commands; command->name != NULL; command++)
    elector_cli_print_row (command->name, 10, _ (command->summary));
  g_print (_ ("\n“elector-cli help COMMAND” lists the options of a command.\n"));
}

static guint
find_group (const GOptionEntry *entry)
{
  g_autofree char *name = g_strconcat (" ", entry->long_name, " ", NULL);

  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    if (strstr (groups[i][1], name) != NULL)
      return i;
  return 0;
}

static void
print_option (const GOptionEntry *entry)
{
  g_autoptr (GString) name = g_string_new (NULL);

  if (entry->short_name != '\0')
    g_string_append_printf (name, "-%c, ", entry->short_name);
  g_string_append_printf (name, "--%s", entry->long_name);
  if (entry->arg_description != NULL)
    g_string_append_printf (name, "=%s", _ (entry->arg_description));
  elector_cli_print_row (name->str, 24, _ (entry->description));
}

/* operands says what follows the options, and may be NULL. */
void
elector_cli_print_help (const ElectorCliCommand *command, const char *operands, const char *summary,
                        const GOptionEntry *entries)
{
  for (const GOptionEntry *entry = entries; entry->long_name != NULL; entry++)
    if (*entry->long_name == '\0' && operands == NULL)
      operands = _ (entry->arg_description);
  g_print ("%s\n", _ ("Examples:"));
  for (guint i = 0; command->examples[i] != NULL; i++)
    g_print ("    elector-cli %s %s\n", command->name, command->examples[i]);
  g_print ("\n");
  /* Translators: the name of a command */
  g_print (_ ("Usage: elector-cli %s [OPTION…]"), command->name);
  g_print ("%s%s\n\n%s\n", operands != NULL ? " " : "", operands != NULL ? operands : "", summary);
  for (guint group = 0; group < G_N_ELEMENTS (groups); group++)
    {
      guint n_printed = 0;

      for (const GOptionEntry *entry = entries; entry->long_name != NULL; entry++)
        {
          if (*entry->long_name == '\0' || (entry->flags & G_OPTION_FLAG_HIDDEN) != 0 || find_group (entry) != group)
            continue;
          if (n_printed++ == 0)
            g_print ("\n%s\n", _ (groups[group][0]));
          print_option (entry);
        }
    }
}
