/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The variables that the window shows are those that the program itself prints with repr(). */

#include "script/script.h"
#include "session/node-errors.h"
#include "session/node-steps.h"

#include <string.h>

#define N_NODES 3

static const char source[] =
    "import collections, dataclasses, random\n"
    "@dataclasses.dataclass\n"
    "class Box:\n"
    "    a: int\n"
    "class Node:\n"
    "    def start(self):\n"
    "        self.n, self.seen, self.last = 0, set(), {}\n"
    "        self.kinds = [None, True, 0.1, -2.5, 1e-9, 'it\\'s', 'a\\\\b\\n', 'é', (), (1,), collections.deque([1])]\n"
    "        self.loop = self.same = [1]\n"
    "        self.loop.append({2: self.last})\n"
    "        self.zbox = Box(1)\n"
    "        self.disk.boots = (self.disk.boots or 0) + 1\n"
    "        self.tick()\n"
    "    def tick(self):\n"
    "        self.n += random.randint(1, 9)\n"
    "        self.broadcast('PING', n=self.n)\n"
    "        self.after((0.1, 0.3), self.tick)\n"
    "        self.report()\n"
    "    def on_ping(self, sender, n):\n"
    "        self.seen.add(sender)\n"
    "        self.last[sender] = n\n"
    "        self.report()\n"
    "    def report(self):\n"
    "        own = ''.join(f'{k}={v!r};' for k, v in sorted(vars(self).items()))\n"
    "        print(f'{own}disk.boots={self.disk.boots};')\n";

static char *
format_snapshot (const ElectorProtocol *protocol, ElectorScriptSnapshot snapshot)
{
  g_autoptr (GArray) variables = elector_script_list_variables (protocol, snapshot);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < variables->len; i++)
    {
      const ElectorScriptVariable *variable = &g_array_index (variables, ElectorScriptVariable, i);

      g_string_append_printf (text, "%s%s=%s;", variable->is_on_disk ? "disk." : "", variable->name, variable->value);
    }
  return g_string_free (text, FALSE);
}

/* What a node has printed last before *position, which moves there. After a crash, only the part about its disk. */
static const char *
find_report (ElectorTrace *trace, guint *position, ElectorNodeId node)
{
  while (*position > 0)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, --*position);
      guint before_crash = *position;

      if (record->node == node && record->kind == ELECTOR_RECORD_REMARK)
        return elector_node_error_get_text (elector_trace_get_config (trace)->protocol, record->a);
      if (record->node == node && record->kind == ELECTOR_RECORD_CRASH)
        return strstr (find_report (trace, &before_crash, node), "disk.");
    }
  return "";
}

static void
check_positions (ElectorNodeSteps *steps, ElectorRun *run, GRand *rand, guint n_positions)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;

  for (guint i = 0; i < n_positions; i++)
    {
      guint inside = (guint) g_rand_int_range (rand, (gint32) elector_run_get_start (run) - 1,
                                               (gint32) elector_trace_get_length (trace));
      guint position = elector_trace_find_event_end (trace, inside);
      ElectorNodeId node = (ElectorNodeId) (i % N_NODES + 1);
      g_autofree char *after = NULL;
      g_autofree char *before = NULL;
      ElectorNodeStep step;

      g_assert_true (elector_node_steps_find (steps, run, position, node, &step));
      after = format_snapshot (protocol, elector_script_take_snapshot (step.after));
      before = format_snapshot (protocol, elector_script_take_snapshot (step.before));
      g_assert_cmpstr (after, ==, find_report (trace, &position, node));
      g_assert_cmpint (step.event.time, ==, elector_trace_get_record (trace, position)->time);
      g_assert_cmpstr (before, ==, find_report (trace, &position, node));
    }
}

static void
test_against_repr (void)
{
  static const ElectorFault faults[] = {
    { .kind = ELECTOR_FAULT_CRASH, .node = 2 },   { .kind = ELECTOR_FAULT_PAUSE, .node = 1 },
    { .kind = ELECTOR_FAULT_RECOVER, .node = 2 }, { .kind = ELECTOR_FAULT_RESUME, .node = 1 },
    { .kind = ELECTOR_FAULT_CRASH, .node = 3 },
  };
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScript) script = elector_script_new_python ("steps.py", source, NULL, &error);
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  g_autoptr (ElectorNodeSteps) steps = elector_node_steps_new ();
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);

  g_assert_no_error (error);
  scenario = elector_scenario_new_standard (elector_script_get_protocol (script), N_NODES, 1);
  run = elector_run_new (scenario);
  g_assert_true (elector_node_steps_has_variables (run));
  for (gsize i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      elector_run_advance (run, elector_run_get_time (run) + 300 * ELECTOR_MSEC);
      g_assert_true (elector_run_intervene (run, &faults[i]));
      check_positions (steps, run, rand, 100);
      elector_run_advance (run, elector_run_get_time (run) + 300 * ELECTOR_MSEC);
      check_positions (steps, run, rand, 100);
    }
  g_assert_cmpuint (elector_run_get_world (run)->first_node_error.kind, ==, 0);
}

/* The replay keeps its checkpoints while the user acts, undoes and changes the branch. Each new branch forks from a
 * random older one. Every other fork is at a multiple of 256 events, which is where the first checkpoints are. */
static void
test_branches (void)
{
  g_autoptr (ElectorScript) script = elector_script_new_python ("steps.py", source, NULL, NULL);
  g_autoptr (ElectorScenario) scenario =
      elector_scenario_new_standard (elector_script_get_protocol (script), N_NODES, 1);
  g_autoptr (GPtrArray) branches = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (ElectorNodeSteps) steps = elector_node_steps_new ();
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);

  g_ptr_array_add (branches, elector_run_new (scenario));
  for (guint i = 0; i < 8; i++)
    {
      ElectorRun *parent = branches->pdata[g_rand_int_range (rand, 0, (gint32) branches->len)];
      guint64 fork = 256 * (guint64) (i / 2 + 1) + (i % 2 == 0 ? 0 : (guint64) g_rand_int_range (rand, 1, 256));
      ElectorFault fault = { .kind = ELECTOR_FAULT_CRASH, .node = (ElectorNodeId) (i % N_NODES + 1) };
      ElectorRun *run = elector_run_new_planned (scenario, elector_run_get_last (parent));

      while (elector_run_get_world (run)->n_events < fork || elector_run_get_n_planned (run) > 0)
        g_assert_true (elector_run_step (run, ELECTOR_NEVER));
      g_assert_true (elector_run_intervene (run, &fault));
      fault.kind = ELECTOR_FAULT_RECOVER;
      g_assert_true (elector_run_intervene (run, &fault));
      elector_run_advance (run, 30 * ELECTOR_SEC);
      elector_run_advance (parent, 30 * ELECTOR_SEC);
      g_ptr_array_add (branches, run);
      check_positions (steps, parent, rand, 12);
      check_positions (steps, run, rand, 12);
    }
  for (guint i = 0; i < 20; i++)
    check_positions (steps, branches->pdata[g_rand_int_range (rand, 0, (gint32) branches->len)], rand, 6);
}

/* A long run is caught up with in parts, and what was dropped to save memory is found again. */
static void
test_long_run (void)
{
  g_autoptr (ElectorScript) script =
      elector_script_new_python ("long.py",
                                 "class Node:\n    n = 0\n    def start(self):\n        self.n = (self.n + 1) % 7\n"
                                 "        self.after(0.01, self.start)\n",
                                 NULL, NULL);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 1, 1);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (ElectorNodeSteps) steps = elector_node_steps_new ();
  static const ElectorTime seconds[] = { 4100, 3001, 2 };
  guint n_calls = 0;

  elector_run_advance (run, seconds[0] * ELECTOR_SEC);
  for (gsize i = 0; i < G_N_ELEMENTS (seconds); i++)
    {
      guint position = elector_trace_find_time (elector_run_get_trace (run), seconds[i] * ELECTOR_SEC);
      g_autofree char *expected = g_strdup_printf ("leader=None;n=%d;", (int) ((seconds[i] * 100 + 1) % 7));
      g_autofree char *found = NULL;
      ElectorNodeStep step;

      while (!elector_node_steps_find (steps, run, position, 1, &step))
        n_calls++;
      found = format_snapshot (elector_script_get_protocol (script), elector_script_take_snapshot (step.after));
      g_assert_cmpstr (found, ==, expected);
    }
  g_assert_cmpuint (n_calls, >, 10);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/node-steps/against-repr", test_against_repr);
  g_test_add_func ("/node-steps/branches", test_branches);
  g_test_add_func ("/node-steps/long-run", test_long_run);
  return g_test_run ();
}
