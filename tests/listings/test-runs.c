/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A listing gives the same run as its C twin: the same events at the same microseconds, and the same state of each node
 * after each of them. ELECTOR_TEST_RUNS sets the number of random runs for each listing. */

#include "scenarios.h"
#include "size.h"
#include "twin.h"

#include "core/node-ids.h"
#include "protocols/bully.h"
#include "protocols/raft.h"
#include "run/elector-library.h"
#include "run/elector-run.h"
#include "script/shipped/shipped.h"

#include <string.h>

/* A program that reads the clock gets half as many, because its steps cannot be cached. */
#define DEFAULT_RUNS 100
#define MIN_RUNS 50 /* to reach nearly all steps */

/* Some bugs cause message storms. A run ends after so many events. */
#define EVENTS_MAX 3000

/* --- Comparing runs --- */

/* A script numbers its messages and timers differently, and encodes the fields of a message as one number. */
static void
append_record (GString *text, const ElectorRecord *record, const ElectorProtocol *protocol, const ElectorProtocol *twin)
{
  g_string_append_printf (text, "%" G_GINT64_FORMAT " %s %u %u", record->time, elector_record_ids[record->kind],
                          record->node, record->peer);
  if (elector_record_is_message (record))
    {
      const char *name = protocol->messages.ids[record->detail];
      const ElectorValue *content =
          elector_protocol_get_content (twin, (guint) elector_words_find (&twin->messages, name), 0);

      g_string_append_printf (text, " %s", name);
      if (record->kind == ELECTOR_RECORD_SEND)
        g_string_append_printf (text, " delay %u meaning %u", record->b,
                                elector_protocol_get_meaning (protocol, record->detail, record->code));
      if (record->kind == ELECTOR_RECORD_SEND && content != NULL
          && (content->kind == ELECTOR_VALUE_TERM || content->kind == ELECTOR_VALUE_NODE))
        g_string_append_printf (text, " %s %u", content->id, record->c);
    }
  else if (record->kind != ELECTOR_RECORD_TIMER && record->kind != ELECTOR_RECORD_FIRE)
    g_string_append_printf (text, " %u %u %u", record->code, record->a, record->c);
  if (record->kind == ELECTOR_RECORD_ANSWER)
    g_string_append_printf (text, " x %u", record->b);
  g_string_append_c (text, '\n');
}

static void
append_nodes (GString *text, const ElectorState *state, const ElectorConfig *config)
{
  for (guint i = 0; i < config->n_nodes; i++)
    {
      const ElectorNodeState *node = &state->nodes[i];
      g_autoptr (GArray) runs = elector_entries_list_runs (state->safety.nodes[i].log);

      g_string_append_printf (text, "node %u: role %u leader %u term %u vote %u in %u log %u/%u commit %u", i + 1,
                              node->status.role, node->status.leader, node->status.term, node->vote, node->vote_term,
                              node->log_length, node->log_term, node->commit);
      for (guint k = 0; k < runs->len; k++)
        g_string_append_printf (text, " %u×%u", g_array_index (runs, ElectorTermRun, k).count,
                                g_array_index (runs, ElectorTermRun, k).term);
      for (guint k = 0; k < ELECTOR_MAX_VALUES && config->protocol->read_replicas != NULL; k++)
        g_string_append_printf (text, " %s %x", config->protocol->values[k].id, node->values[k]);
      g_string_append_printf (text, " next %u\n", state->safety.logs.nodes[i].next_index);
    }
}

/* Describes what has happened from a position on, and the state that it has led to. A script reports a step's results
 * before its messages, so the responses to the client are listed separately. */
static char *
describe (ElectorRun *run, guint from, const ElectorProtocol *twin)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorConfig *config = elector_trace_get_config (trace);
  g_autoptr (GString) writes = g_string_new (NULL);
  GString *text = g_string_new (NULL);

  for (guint i = from; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_ERROR)
        g_error ("%s", elector_record_format (record, config));
      if (record->kind >= ELECTOR_RECORD_ACCEPT && record->kind <= ELECTOR_RECORD_REFUSE_READ)
        append_record (writes, record, config->protocol, twin);
      else if (elector_record_is_head (record) || elector_record_is_message (record))
        append_record (text, record, config->protocol, twin);
    }
  g_string_append (text, writes->str);
  append_nodes (text, elector_trace_get_end (trace), config);
  return g_string_free (text, FALSE);
}

/* Counts the C steps that have run in steps, unless that is NULL. */
static void
compare (ElectorScenario *scenario, ElectorScript *script, ElectorTime until, guint *steps)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (scenario)->protocol;
  g_autoptr (ElectorScenario) adopted = twin_adopt (scenario, script);
  g_autoptr (ElectorScenario) delayed = twin_delay_timers (scenario);
  g_autoptr (ElectorRun) c = elector_run_new (delayed);
  g_autoptr (ElectorRun) python = elector_run_new (adopted);
  ElectorTrace *trace = elector_run_get_trace (c);
  guint c_from = 0;
  guint python_from = 0;

  for (guint i = 0; i < EVENTS_MAX; i++)
    {
      gboolean c_continues = elector_run_step (c, until);
      gboolean python_continues = elector_run_step (python, until);
      g_autofree char *expected = describe (c, c_from, protocol);
      g_autofree char *actual = describe (python, python_from, protocol);

      g_assert_no_error (elector_run_get_error (python));
      if (twin_has_left (c))
        break;
      if (strcmp (expected, actual) != 0 || c_continues != python_continues)
        g_error ("The runs differ.\nC:\n%s\nPython:\n%s\nScenario:\n%s", expected, actual,
                 elector_scenario_to_data (scenario));
      if (!c_continues)
        break;
      c_from = elector_trace_get_length (trace);
      python_from = elector_trace_get_length (elector_run_get_trace (python));
    }
  for (guint i = 0; steps != NULL && i < elector_trace_get_length (trace); i++)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_STEP)
      steps[elector_trace_get_record (trace, i)->code]++;
}

/* --- Tests --- */

static void
test_random (gconstpointer data)
{
  const ElectorProtocol *protocol = data;
  const char *wanted = g_getenv ("ELECTOR_TEST_RUNS");
  /* Raft has so many options that it needs all of its runs. */
  guint usual = protocol == &elector_raft ? DEFAULT_RUNS : MAX (elector_test_scale (DEFAULT_RUNS), MIN_RUNS);
  guint n_runs = wanted != NULL ? (guint) g_ascii_strtoull (wanted, NULL, 10) : usual / (protocol->reads_clock ? 2 : 1);
  g_autoptr (ElectorScript) plain = twin_new (protocol, 0);
  g_autofree guint *steps = g_new0 (guint, protocol->n_steps);
  guint n_missed = 0;

  for (guint run = 0; run < n_runs; run++)
    {
      g_autoptr (ElectorScript) variant = NULL;
      g_autoptr (ElectorScenario) scenario = draw_scenario (protocol, run);
      guint32 rules = elector_scenario_get_config (scenario)->rules;

      if (rules != 0)
        variant = twin_new (protocol, rules);
      compare (scenario, rules != 0 ? variant : plain, elector_scenario_get_until (scenario), steps);
    }

  /* The comparison says little unless the runs reach nearly all of the algorithm. */
  for (guint i = 0; i < protocol->n_steps; i++)
    if (steps[i] == 0)
      {
        g_test_message ("No run has reached the step %s.", protocol->steps[i].label);
        n_missed++;
      }
  g_assert_cmpuint (n_missed, <=, protocol->n_steps / 10);
}

/* The first keystroke in the editor must not change the scenarios that users start from. */
static void
test_library (gconstpointer data)
{
  g_auto (GStrv) ids = elector_library_list ();
  g_autoptr (ElectorScript) plain = twin_new (data, 0);
  guint n_compared = 0;

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScript) variant = NULL;
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], &error);
      const ElectorConfig *config = NULL;

      g_assert_no_error (error);
      config = elector_scenario_get_config (scenario);
      if (config->protocol != data)
        continue;
      g_test_message ("%s", ids[i]);
      if (config->rules != 0)
        variant = twin_new (data, config->rules);
      compare (scenario, config->rules != 0 ? variant : plain,
               MIN (elector_scenario_get_until (scenario), 60 * ELECTOR_SEC), NULL);
      n_compared++;
    }
  g_assert_cmpuint (n_compared, >, 0);
}

/* Random runs hardly ever reach this: node 1 leads before node 2 has heard of any leader. */
static void
test_lower_claim (void)
{
  static const char text[] = "[elector]\nversion=1\n[run]\nnodes=3\n[bully]\nleader-timeout=2s\n[faults]\n"
                             "1=0s crash 3\n2=0s partition 1|2\n3=100ms campaign 1\n4=260ms heal\n";
  g_autoptr (ElectorScript) script = twin_new (&elector_bully, 0);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (text, -1, "test", NULL);
  guint steps[BULLY_N_STEPS] = { 0 };

  compare (scenario, script, 3 * ELECTOR_SEC, steps);
  g_assert_cmpuint (steps[BULLY_STEP_LOWER_CLAIM], >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  twin_add_tests ("/listing-runs/random", test_random);
  twin_add_tests ("/listing-runs/library", test_library);
  g_test_add_func ("/listing-runs/lower-claim", test_lower_claim);
  return g_test_run ();
}
