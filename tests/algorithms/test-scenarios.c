/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Each claim in the descriptions of these scenarios, checked against the trace. */

#include "run/elector-library.h"
#include "run/elector-run.h"
#include "script/shipped/shipped.h"

#include <string.h>

#define SECONDS(n) ((ElectorTime) ((n) * ELECTOR_SEC))

/* Long enough for the monitor to report a missing leader. */
#define LONG 30

/* Plays a scenario up to a time, with one more option if rule is not NULL. For LONG, the links never heal. */
static ElectorRun *
play (const char *id, const char *rule, double seconds)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScenario) stored = elector_library_load (id, &error);
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;
  ElectorRun *run = NULL;

  g_assert_no_error (error);
  elector_scenario_parts_copy (&parts, stored);
  if (seconds == LONG)
    {
      g_assert_cmpint (g_array_index (parts.faults, ElectorFault, parts.faults->len - 1).kind, ==, ELECTOR_FAULT_HEAL);
      g_array_set_size (parts.faults, parts.faults->len - 1);
    }
  else
    g_assert_cmpint (SECONDS (seconds), <=, elector_scenario_get_until (stored));
  g_assert_true (rule == NULL || elector_scenario_parts_set_rule (&parts, rule, TRUE, NULL));
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  elector_run_advance (run, SECONDS (seconds));
  g_assert_no_error (elector_run_get_error (run));
  return run;
}

static const ElectorState *
get_state (ElectorRun *run)
{
  return elector_trace_get_end (elector_run_get_trace (run));
}

static void
assert_text (char *actual, const char *expected)
{
  g_assert_cmpstr (g_strchomp (actual), ==, expected);
  g_free (actual);
}

/* Returns the nodes that became leader, in order. */
static char *
list_leaders (ElectorRun *run)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
        g_string_append_printf (text, "%u ", record->node);
    }
  return g_string_free (text, FALSE);
}

/* Returns the live nodes that a node is connected with now. */
static char *
list_reached (ElectorRun *run, ElectorNodeId node)
{
  const ElectorState *state = get_state (run);
  GString *text = g_string_new (NULL);

  for (ElectorNodeId other = 1; other <= state->config->n_nodes; other++)
    if (other != node && elector_status_is_up (&elector_state_get_node (state, other)->status)
        && elector_network_is_open (&state->network, node, other))
      g_string_append_printf (text, "%u ", other);
  return g_string_free (text, FALSE);
}

static gboolean
is_send (ElectorRun *run, const ElectorRecord *record, const char *type)
{
  return record->kind == ELECTOR_RECORD_SEND
         && strcmp (get_state (run)->config->protocol->messages.ids[record->detail], type) == 0;
}

/* Counts the messages of a type that a node has sent since a time and that have a meaning. */
static guint
count_sent (ElectorRun *run, ElectorNodeId node, const char *type, ElectorMeaning meaning, double since)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  guint n = 0;

  for (guint i = elector_trace_find_time (trace, SECONDS (since)); i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      n += is_send (run, record, type) && record->node == node
           && elector_protocol_get_meaning (get_state (run)->config->protocol, record->detail, record->code) == meaning;
    }
  return n;
}

/* Counts the messages of a type since a time whose fields contain a text. */
static guint
count_fields (ElectorRun *run, const char *type, const char *text, double since)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorProtocol *protocol = get_state (run)->config->protocol;
  guint n = 0;

  for (guint i = elector_trace_find_time (trace, SECONDS (since)); i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      n += is_send (run, record, type) && strstr (protocol->get_text (protocol, record->c), text) != NULL;
    }
  return n;
}

/* --- Raft with partial connectivity --- */

static void
test_one_failed_link (void)
{
  g_autoptr (ElectorRun) run = play ("one-failed-link", NULL, 7.9);
  g_autoptr (ElectorRun) cured = play ("one-failed-link", "pre-vote", 9);

  assert_text (list_reached (run, 1), "2");
  assert_text (list_leaders (run), "3 3 3 2");
  g_assert_cmpuint (get_state (run)->judge.stability.n_deposed, ==, 3);
  g_assert_cmpuint (elector_state_find_agreed (get_state (run)), ==, 2);
  g_assert_cmpuint (count_sent (run, 1, "VOTE", ELECTOR_MEANING_QUESTION, 1), >=, 3 * 2);
  assert_text (list_leaders (cured), "3");
  g_assert_cmpuint (get_state (cured)->judge.stability.n_deposed, ==, 0);
}

static void
test_half_connected (void)
{
  g_autoptr (ElectorRun) run = play ("half-connected", NULL, 7.9);
  g_autoptr (ElectorRun) cured = play ("half-connected", "pre-vote", 10);

  assert_text (list_reached (run, 4), "2");
  assert_text (list_reached (run, 5), "3");
  assert_text (list_leaders (run), "3 1 2 3");
  g_assert_cmpuint (get_state (run)->judge.stability.n_deposed, ==, 3);
  elector_run_advance (run, SECONDS (10));
  g_assert_true (elector_network_is_whole (&get_state (run)->network));
  g_assert_cmpuint (elector_state_find_agreed (get_state (run)), ==, 3);
  assert_text (list_leaders (cured), "3");
  g_assert_cmpuint (get_state (cured)->judge.stability.n_deposed, ==, 0);
}

static void
test_pre_vote_deadlock (void)
{
  g_autoptr (ElectorRun) run = play ("pre-vote-deadlock", NULL, LONG);
  g_autoptr (ElectorRun) cured = play ("pre-vote-deadlock", "check-quorum", LONG);
  g_autoptr (ElectorRun) healed = play ("pre-vote-deadlock", NULL, 5);

  assert_text (list_leaders (run), "4");
  assert_text (list_reached (run, 4), "2");
  g_assert_cmpuint (count_sent (run, 2, "PRE-VOTE-REPLY", ELECTOR_MEANING_NO, 1), >, 10);
  g_assert_cmpuint (count_sent (run, 2, "PRE-VOTE-REPLY", ELECTOR_MEANING_YES, 1), ==, 0);
  g_assert_cmpuint (get_state (run)->client.asked, ==, 1);
  g_assert_cmpuint (get_state (run)->client.accepted, ==, 0);
  g_assert_cmpint (get_state (run)->judge.findings[ELECTOR_PROPERTY_AVAILABILITY].verdict, ==, ELECTOR_VERDICT_BROKEN);
  g_assert_cmpuint (get_state (healed)->client.accepted, ==, 1);
  assert_text (list_leaders (cured), "4 2");
  g_assert_cmpint (get_state (cured)->judge.worst[ELECTOR_PROPERTY_AVAILABILITY].verdict, ==, ELECTOR_VERDICT_HOLDS);
}

static void
test_constrained_election (void)
{
  g_autoptr (ElectorRun) run = play ("constrained-election", NULL, LONG);
  g_autoptr (ElectorRun) healed = play ("constrained-election", NULL, 6);
  const ElectorState *state = get_state (run);
  const ElectorConfig *config = state->config;

  g_assert_true (elector_config_has_rule (config, (guint) elector_protocol_find_rule (config->protocol, "pre-vote")));
  g_assert_true (
      elector_config_has_rule (config, (guint) elector_protocol_find_rule (config->protocol, "check-quorum")));
  g_assert_true (elector_state_reaches_majority (state, 1));
  for (ElectorNodeId node = 2; node <= 5; node++)
    {
      g_assert_false (elector_state_reaches_majority (state, node));
      g_assert_cmpuint (elector_state_get_node (state, 1)->log_length, <,
                        elector_state_get_node (state, node)->log_length);
    }
  assert_text (list_leaders (run), "3");
  g_assert_cmpuint (state->n_leaders, ==, 0);
  g_assert_cmpint (state->judge.findings[ELECTOR_PROPERTY_AVAILABILITY].verdict, ==, ELECTOR_VERDICT_BROKEN);
  g_assert_cmpuint (elector_state_find_agreed (get_state (healed)), !=, ELECTOR_NO_NODE);
}

/* --- The algorithms in data/algorithms --- */

static void
test_ring_list (void)
{
  g_autoptr (ElectorRun) run = play ("ring-list", NULL, 2.5);

  assert_text (list_leaders (run), "5 4");
  g_assert_cmpuint (count_fields (run, "ELECTION", "ids [", 1.2), ==, 4);
  g_assert_cmpuint (count_fields (run, "ELECTION", "ids [2, 3, 4, 1]", 1.2), ==, 1);
  g_assert_cmpuint (count_fields (run, "COORDINATOR", "leader 4", 1.2), ==, 4);
  g_assert_cmpuint (elector_state_find_agreed (get_state (run)), ==, 4);
}

static void
test_without_a_leader (void)
{
  g_autoptr (ElectorRun) run = play ("without-a-leader", NULL, 1.5);
  const ElectorState *state = get_state (run);

  g_assert_cmpuint (state->client.accepted, ==, 2);
  g_assert_cmpuint (elector_state_get_node (state, 2)->values[ELECTOR_PROGRAM_VALUE_X], ==, 2);
  g_assert_cmpuint (elector_state_get_node (state, 3)->values[ELECTOR_PROGRAM_VALUE_X], ==, 1);

  /* The difference lasts, because nothing more happens. */
  elector_run_advance (run, SECONDS (LONG));
  g_assert_cmpuint (count_fields (run, "SET", "value", -1), ==, 4);
  g_assert_cmpuint (elector_state_get_node (get_state (run), 3)->values[ELECTOR_PROGRAM_VALUE_X], ==, 1);
}

static void
test_two_way_ring (void)
{
  static const guint last_phases[] = { 0, 0, 1, 2 };
  g_autoptr (ElectorRun) run = play ("two-way-ring", NULL, 1);

  for (guint id = 1; id <= G_N_ELEMENTS (last_phases); id++)
    for (guint phase = 0; phase <= 4; phase++)
      {
        g_autofree char *first_hop = g_strdup_printf ("hops 1, origin %u, phase %u", id, phase);

        g_assert_cmpuint (count_fields (run, "PROBE", first_hop, -1), ==, phase <= last_phases[id - 1] ? 2 : 0);
      }
  g_assert_cmpuint (count_fields (run, "PROBE", "hops 4, origin 4", -1), ==, 2);
  assert_text (list_leaders (run), "4");
  g_assert_cmpuint (elector_state_find_agreed (get_state (run)), ==, 4);
}

static void
test_zookeeper (void)
{
  g_autoptr (ElectorRun) run = play ("zookeeper", NULL, 5);

  g_assert_cmpuint (get_state (run)->client.accepted, ==, 1);
  g_assert_cmpuint (count_fields (run, "NOTIFICATION", "[1, 0, 4]", 1.5), >, 0);
  g_assert_cmpuint (count_fields (run, "NOTIFICATION", "[1, 1, 3]", 1.5), >, 0);
  assert_text (list_leaders (run), "5 3");
  g_assert_cmpuint (elector_state_count_up (get_state (run)), ==, 5);
  g_assert_cmpuint (elector_state_find_agreed (get_state (run)), ==, 3);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/scenarios/one-failed-link", test_one_failed_link);
  g_test_add_func ("/scenarios/half-connected", test_half_connected);
  g_test_add_func ("/scenarios/pre-vote-deadlock", test_pre_vote_deadlock);
  g_test_add_func ("/scenarios/constrained-election", test_constrained_election);
  g_test_add_func ("/scenarios/ring-list", test_ring_list);
  g_test_add_func ("/scenarios/without-a-leader", test_without_a_leader);
  g_test_add_func ("/scenarios/two-way-ring", test_two_way_ring);
  g_test_add_func ("/scenarios/zookeeper", test_zookeeper);
  return g_test_run ();
}
