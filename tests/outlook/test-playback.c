/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the window's model owes a user in generated situations: an answer to each action, a clock that does not race,
 * and the outlook at the cursor. */

#include "outlook/header.h"
#include "outlook/needs.h"
#include "protocols/registry.h"
#include "run-fixture.h"
#include "script/shipped/shipped.h"
#include "session/fault-tools.h"
#include "situations.h"

#define SECOND ((gint64) G_USEC_PER_SEC)

static gint64
read_clock (gpointer clock)
{
  return *(gint64 *) clock;
}

static void
watch (ElectorSimulation *simulation, gint64 *clock, gint64 duration)
{
  for (gint64 end = *clock + duration; *clock < end;)
    {
      *clock += SECOND / 4;
      elector_simulation_update (simulation);
    }
}

static const ElectorOutlook *
wait_for_outlook (ElectorSimulation *simulation)
{
  while (elector_simulation_get_outlook (simulation) == NULL
         || elector_simulation_get_outlook (simulation)->is_preliminary)
    g_main_context_iteration (NULL, TRUE);
  return elector_simulation_get_outlook (simulation);
}

static ElectorSimulation *
simulate (const char *text, ElectorTime time)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorSimulation *simulation = elector_simulation_new (scenario);

  elector_simulation_seek_time (simulation, time);
  return simulation;
}

/* Whether the caption at the cursor reports a record from position on. */
static gboolean
has_answer (ElectorSimulation *simulation, guint position)
{
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);

  return beat != NULL && elector_beat_get_last_record (beat) >= position;
}

/* Returns 0 if the algorithm has no such parameter. */
static ElectorTime
get_parameter (const ElectorConfig *config, const char *id)
{
  int found = elector_protocol_find_parameter (config->protocol, id);

  return found >= 0 ? config->parameters[found].high : 0;
}

static void
check_playback (const ElectorSituation *situation, gpointer user_data)
{
  g_autoptr (ElectorScenario) scenario = elector_situation_make_scenario (situation, FALSE);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorOutlookState destination;
  ElectorTime before;
  guint n_rows;
  gint64 clock = 1;

  elector_simulation_set_clock (simulation, read_clock, &clock);
  for (guint i = 0; i < situation->faults->len; i++)
    {
      const ElectorFault *fault = &g_array_index (situation->faults, ElectorFault, i);
      guint position;

      elector_simulation_seek_time (simulation, fault->time);
      position = elector_simulation_get_position (simulation);
      g_assert_true (fault->kind == ELECTOR_FAULT_WRITE ? elector_tools_request (simulation, ELECTOR_FAULT_WRITE)
                                                        : elector_simulation_intervene (simulation, fault));
      if (!has_answer (simulation, position))
        elector_situation_fail (situation, "an action has no caption", "");
    }
  (*(guint *) user_data)++;
  destination = wait_for_outlook (simulation)->destination;
  if (destination == ELECTOR_OUTLOOK_UNKNOWN)
    return;

  /* Long after the last action, a second or a heartbeat interval, whichever is longer, takes at least a second, and the
   * event log has stopped growing. */
  elector_simulation_seek_time (simulation, situation->time + get_parameter (&situation->config, "rebalance-interval")
                                                + 4 * elector_config_get_settle_time (&situation->config));
  g_object_set (simulation, "pace", 1.0, "playing", TRUE, NULL);
  watch (simulation, &clock, 2 * SECOND);
  before = elector_simulation_get_time (simulation);
  n_rows = elector_simulation_count_beats (simulation);
  watch (simulation, &clock, 10 * SECOND);
  if (elector_simulation_get_time (simulation) - before
      > 11 * MAX (ELECTOR_SEC, get_parameter (&situation->config, "heartbeat")))
    elector_situation_fail (situation, "the clock races", elector_simulation_get_beat (simulation)->text->one);
  else if (elector_simulation_count_beats (simulation) > n_rows)
    elector_situation_fail (situation, "the log keeps growing", elector_simulation_get_beat (simulation)->text->one);
}

static void
test_situations (gconstpointer protocol)
{
  guint n = 0;

  elector_situations_sweep (protocol, g_test_thorough () ? 37 : 601, check_playback, &n);
  g_assert_cmpuint (n, >, 10);
}

/* A write of the user ends in exactly one outcome, however many have gone before. */
static void
test_write_outcomes (void)
{
  static const struct
  {
    const char *algorithm;
    const char *fault;
    const char *outcome;
  } cases[] = {
    { "bully", "crash 1", "Node 5 accepts a write." },
    { "bully", "crash 5", "The write fails: it is lost between node 3 and node 5." },
    { "raft", "loss 1-2 1%", "commits it." },
    { "lease", "crash 1", "accepts a write." },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\n[faults]\n1=8s write\n2=9s write\n3=10s %s\n",
                                               cases[i].algorithm, cases[i].fault);
      g_autoptr (ElectorSimulation) simulation = simulate (text, 10 * ELECTOR_SEC);
      guint n_before = elector_simulation_count_beats (simulation);
      guint n_outcomes = 0;

      g_assert_true (elector_tools_request (simulation, ELECTOR_FAULT_WRITE));
      elector_simulation_seek_time (simulation, 10300 * ELECTOR_MSEC);
      for (guint k = n_before; k < elector_simulation_count_beats (simulation); k++)
        n_outcomes += g_str_has_suffix (
            elector_beat_get_sentence (elector_beats_get (elector_simulation_get_beats (simulation), k),
                                       elector_simulation_get_state (simulation)->config),
            cases[i].outcome);
      g_assert_cmpuint (n_outcomes, ==, 1);
    }
}

/* It is that of the cursor, also in the past and after an undo. One undo takes a whole remedy back. */
static void
test_cursor (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=raft\n[faults]\n1=2s crash 5\n", 3 * ELECTOR_SEC);
  g_autoptr (GArray) remedy = NULL;

  g_assert_true (run_fixture_intervene (simulation, "crash 1"));
  elector_simulation_seek_time (simulation, 4 * ELECTOR_SEC);
  g_assert_true (run_fixture_intervene (simulation, "crash 2"));
  g_assert_true (run_fixture_intervene (simulation, "crash 3"));
  elector_simulation_seek_time (simulation, 9 * ELECTOR_SEC);
  g_assert_cmpstr (wait_for_outlook (simulation)->text, ==, "Only 1 of 5 nodes is up, and a leader needs 3 votes.");
  elector_simulation_seek_time (simulation, 1900 * ELECTOR_MSEC);
  g_assert_cmpstr (wait_for_outlook (simulation)->text, ==, "The cluster works.");
  elector_simulation_seek_time (simulation, 8 * ELECTOR_SEC);
  remedy = g_array_ref (wait_for_outlook (simulation)->remedy);
  g_assert_cmpuint (remedy->len, ==, 2);
  g_assert_true (
      elector_simulation_intervene_together (simulation, (ElectorFault *) (gpointer) remedy->data, remedy->len));
  g_assert_cmpint (wait_for_outlook (simulation)->destination, ==, ELECTOR_OUTLOOK_WORKING);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (elector_state_count_up (elector_simulation_get_state (simulation)), ==, 1);
  g_assert_cmpint (wait_for_outlook (simulation)->state, ==, ELECTOR_OUTLOOK_STUCK);
}

/* With too many faults to try each set, the remedy is still no larger than a majority needs. */
static void
test_many_faults (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate ("[run]\nalgorithm=raft\nnodes=50\n", 5 * ELECTOR_SEC);

  for (guint node = 1; node <= 40; node++)
    g_assert_true (elector_simulation_toggle_crash (simulation, (ElectorNodeId) node));
  g_assert_cmpuint (wait_for_outlook (simulation)->remedy->len, ==, 16);
}

static void
test_option (void)
{
  g_autoptr (ElectorSimulation) ring = simulate ("[run]\nalgorithm=ring\n[faults]\n1=2s crash 5\n", 15 * ELECTOR_SEC);
  g_autoptr (ElectorSimulation) raft =
      simulate ("[run]\nalgorithm=raft\nnodes=2\n[faults]\n1=2s crash 1\n", 5 * ELECTOR_SEC);

  g_assert_cmphex (wait_for_outlook (ring)->settings.config.rules, ==,
                   1u << elector_protocol_find_rule (elector_registry_find_protocol ("ring"), "repair-ring"));
  g_assert_null (wait_for_outlook (raft)->settings.config.protocol);
}

/* An outlook that says that the leader keeps changing outlasts each change, so that its buttons stay. */
static void
test_unstable_stays (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate ("[run]\nalgorithm=raft\n[network]\nloss=50%\n", 5 * ELECTOR_SEC);
  const ElectorOutlook *outlook = wait_for_outlook (simulation);

  g_assert_cmpint (outlook->state, ==, ELECTOR_OUTLOOK_UNSTABLE);
  elector_simulation_seek_time (simulation, 100 * ELECTOR_SEC);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->leader_changes, >, 3);
  g_assert_true (elector_simulation_get_outlook (simulation) == outlook);
  g_assert_true (run_fixture_intervene (simulation, "loss 0%"));
  g_assert_null (elector_simulation_get_outlook (simulation));
  g_assert_cmpint (wait_for_outlook (simulation)->destination, ==, ELECTOR_OUTLOOK_WORKING);
}

/* A forecast gives way to the present tense while the run plays, and an outlook is shown all the time. */
static void
test_forecast (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate ("[run]\n[faults]\n1=2s loss 21%\n", 2 * ELECTOR_SEC);

  g_assert_true (g_str_has_prefix (wait_for_outlook (simulation)->text, "The leader will keep changing"));
  elector_simulation_seek_time (simulation, 200 * ELECTOR_SEC);
  while (elector_simulation_get_outlook (simulation)->expires <= 200 * ELECTOR_SEC)
    g_main_context_iteration (NULL, TRUE);
  g_assert_true (g_str_has_prefix (wait_for_outlook (simulation)->text, "The leader keeps changing"));
}

static void
test_lease_expires (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=lease\n[faults]\n1=400ms crash 4\n", ELECTOR_SEC);
  const ElectorOutlook *first = wait_for_outlook (simulation);
  ElectorTime later = first->expires;

  g_assert_true (g_str_has_prefix (first->text, "The others wait 15s"));
  elector_simulation_seek_time (simulation, later);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->n_leaders, ==, 0);
  while (elector_simulation_get_outlook (simulation)->expires <= later)
    g_main_context_iteration (NULL, TRUE);
  g_assert_cmpstr (wait_for_outlook (simulation)->text, ==, "A node will acquire the lease.");
}

/* Without a fault or a change of leader, time alone outdates what is said of the nodes behind a gap in a ring. */
static void
test_renewal (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=ring\n[faults]\n1=2s crash 3\n", 2 * ELECTOR_SEC);
  const ElectorOutlook *first = wait_for_outlook (simulation);

  g_assert_null (strstr (first->text, "know no leader"));
  g_assert_cmpint (first->expires, <, 8 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, 8 * ELECTOR_SEC);
  while (elector_simulation_get_outlook (simulation)->expires <= 8 * ELECTOR_SEC)
    g_main_context_iteration (NULL, TRUE);
  g_assert_nonnull (strstr (wait_for_outlook (simulation)->text, "know no leader"));
}

static void
count_preliminary (ElectorOutlook *preliminary, gpointer n)
{
  g_assert_cmpint (preliminary->state, ==, ELECTOR_OUTLOOK_UNSTABLE);
  g_assert_cmpuint (preliminary->remedy->len, ==, 0);
  elector_outlook_free (preliminary);
  ++*(guint *) n;
}

/* The state comes before the remedies. A cancelled outlook plays no further, and is unknown. */
static void
test_progress_and_cancellation (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nalgorithm=raft\n[network]\nloss=50%\n");
  ElectorOutlookRequest request = elector_scenario_request_outlook (scenario, ELECTOR_SEC, ELECTOR_ALL_EVENTS, NULL);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  guint n_reports = 0;
  g_autoptr (ElectorOutlook) whole = elector_outlook_new (&request, count_preliminary, &n_reports, cancellable);
  g_autoptr (ElectorOutlook) cancelled = NULL;

  g_assert_cmpuint (n_reports, ==, 1);
  g_assert_cmpuint (whole->remedy->len, ==, 1);
  g_cancellable_cancel (cancellable);
  cancelled = elector_outlook_new (&request, NULL, NULL, cancellable);
  g_assert_cmpint (cancelled->state, ==, ELECTOR_OUTLOOK_UNKNOWN);
  g_assert_cmpuint (cancelled->remedy->len, ==, 0);
}

/* With a bug, the old leader counts as a leader, although only the new one gets writes accepted. */
static void
test_no_tick_beside_two_leaders (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=raft\n[rules]\nignores-log=true\n[faults]\n1=2s isolate leader\n", 6 * ELECTOR_SEC);
  const ElectorOutlook *outlook = wait_for_outlook (simulation);
  g_auto (ElectorHeader) header = { 0 };

  elector_header_init (&header, elector_simulation_get_state (simulation), outlook, FALSE);
  g_assert_cmpint (outlook->state, ==, ELECTOR_OUTLOOK_WORKING);
  g_assert_true (g_str_has_prefix (header.headline, "Two leaders"));
  g_assert_cmpint (header.tone, !=, ELECTOR_VERDICT_HOLDS);
}

static void
test_no_reassurance_after_a_stale_read (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=raft\n[rules]\nlocal-reads=true\n[faults]\n1=0s campaign 5\n2=1s write 5\n"
                "3=2s partition 1,5|2,3,4\n4=5s write 3\n5=6s read 5\n",
                7 * ELECTOR_SEC);
  const ElectorOutlook *outlook = wait_for_outlook (simulation);
  g_auto (ElectorHeader) header = { 0 };

  elector_header_init (&header, elector_simulation_get_state (simulation), outlook, FALSE);
  g_assert_true (g_str_has_prefix (outlook->text, "The leader accepts writes."));
  g_assert_true (g_str_has_prefix (header.status, "At 6.000 s: A stale read. Node 5 is connected"));
}

/* Whether the banner, its tick or speech says that the cluster works. */
static gboolean
claims_to_work (const ElectorState *state, const ElectorOutlook *outlook)
{
  g_auto (ElectorHeader) header = { 0 };
  g_autofree char *spoken = NULL;

  elector_header_init (&header, state, outlook, TRUE);
  spoken = elector_header_describe_status (&header, outlook, state->config);
  return header.tone == ELECTOR_VERDICT_HOLDS || strstr (header.status, "cluster w") != NULL
         || strstr (spoken, "cluster w") != NULL;
}

/* No fault and no change of leader outdates the outlook here: only the answer to the read does. */
static void
test_reassurance_ends_with_the_wrong_result (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=raft\n[rules]\nlocal-reads=true\n[faults]\n1=0s campaign 5\n2=1s write 5\n"
                "3=2s partition 1,5|2,3,4\n4=5s write 3\n5=8s read 5\n",
                7 * ELECTOR_SEC);

  g_assert_true (claims_to_work (elector_simulation_get_state (simulation), wait_for_outlook (simulation)));
  elector_simulation_seek_time (simulation, 9 * ELECTOR_SEC);
  g_assert_null (elector_simulation_get_outlook (simulation));
  g_assert_false (claims_to_work (elector_simulation_get_state (simulation), wait_for_outlook (simulation)));
  elector_simulation_seek_time (simulation, 7 * ELECTOR_SEC);
  g_assert_true (claims_to_work (elector_simulation_get_state (simulation), wait_for_outlook (simulation)));
}

static void
test_no_reassurance_after_a_lost_write (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=bully\n[faults]\n1=600ms writes 50ms\n2=600ms partition 1,2|3,4,5\n3=3s heal\n",
                6 * ELECTOR_SEC);
  const ElectorOutlook *outlook = wait_for_outlook (simulation);

  g_assert_cmpuint (elector_simulation_get_state (simulation)->client.lost, >, 0);
  g_assert_cmpint (outlook->state, ==, ELECTOR_OUTLOOK_WORKING);
  g_assert_false (claims_to_work (elector_simulation_get_state (simulation), outlook));
}

/* The headline, and the labels of the sides of the controller and of node 2. */
static void
test_replica_labels (void)
{
  static const struct
  {
    guint minimum;
    const char *sides;
    const char *headline;
    const char *labels[2];
  } cases[] = {
    { 1, "1,3,4|2", "Node 3 is in charge", { "has the controller", "no controller" } },
    { 1, "1|2,3,4", "Node 2 is in charge", { "no eligible replica", "leader, no controller" } },
    { 1, "1|2|3,4", "Node 2 leads, but writes wait", { "no eligible replica", "no controller" } },
    { 2, "1,4|2,3", "Node 4 leads, but refuses writes", { "too few replicas", "no controller" } },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text =
          g_strdup_printf ("[run]\nalgorithm=kafka-partition\nnodes=4\n[rules]\nunclean-election=true\n"
                           "[kafka-partition]\nmin-insync-replicas=%u\n[faults]\n1=3s partition %s\n",
                           cases[i].minimum, cases[i].sides);
      g_autoptr (ElectorSimulation) simulation = simulate (text, 20 * ELECTOR_SEC);
      const ElectorState *state = elector_simulation_get_state (simulation);
      g_autofree char *headline = elector_state_format_headline (state);

      g_assert_cmpstr (headline, ==, cases[i].headline);
      g_assert_cmpstr (elector_side_read (state, 1).verdict, ==, cases[i].labels[0]);
      g_assert_cmpstr (elector_side_read (state, 2).verdict, ==, cases[i].labels[1]);
    }
}

/* The ISR shrinks without a fault or a change of leader, and that outdates the outlook. */
static void
test_isr_shrinks (void)
{
  g_autoptr (ElectorSimulation) simulation =
      simulate ("[run]\nalgorithm=kafka-partition\n[faults]\n1=3s crash 3\n", 4 * ELECTOR_SEC);

  g_assert_nonnull (strstr (wait_for_outlook (simulation)->text, "next write would wait"));
  elector_simulation_seek_time (simulation, 12 * ELECTOR_SEC);
  while (wait_for_outlook (simulation)->expires <= 12 * ELECTOR_SEC)
    g_main_context_iteration (NULL, TRUE);
  g_assert_cmpstr (wait_for_outlook (simulation)->text, ==, "The cluster works.");
}

/* Low-power mode begins when nothing has happened for a while, and input or a key event ends it. */
static void
test_doze (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate ("[run]\n", ELECTOR_SEC);
  gint64 clock = 1;

  elector_simulation_set_clock (simulation, read_clock, &clock);
  elector_simulation_set_dozes (simulation, TRUE);
  g_object_set (simulation, "pace", 1.0, "playing", TRUE, NULL);
  watch (simulation, &clock, 4 * SECOND);
  g_assert_false (elector_simulation_get_low_power (simulation));
  watch (simulation, &clock, 2 * SECOND);
  g_assert_true (elector_simulation_get_low_power (simulation));
  elector_simulation_stir (simulation);
  g_assert_false (elector_simulation_get_low_power (simulation));
  watch (simulation, &clock, 6 * SECOND);
  g_assert_true (elector_simulation_get_low_power (simulation));
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  for (guint i = 0; i < 6; i++)
    {
      watch (simulation, &clock, SECOND);
      g_assert_false (elector_simulation_get_low_power (simulation));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      g_autofree char *path = g_strconcat ("/playback/situations/", elector_registry_get_protocol (i)->id, NULL);

      if (!elector_registry_get_protocol (i)->is_leaderless)
        g_test_add_data_func (path, elector_registry_get_protocol (i), test_situations);
    }
  g_test_add_func ("/playback/write-outcomes", test_write_outcomes);
  g_test_add_func ("/playback/cursor", test_cursor);
  g_test_add_func ("/playback/many-faults", test_many_faults);
  g_test_add_func ("/playback/option", test_option);
  g_test_add_func ("/playback/unstable-stays", test_unstable_stays);
  g_test_add_func ("/playback/renewal", test_renewal);
  g_test_add_func ("/playback/lease-expires", test_lease_expires);
  g_test_add_func ("/playback/forecast", test_forecast);
  g_test_add_func ("/playback/progress-and-cancellation", test_progress_and_cancellation);
  g_test_add_func ("/playback/no-tick-beside-two-leaders", test_no_tick_beside_two_leaders);
  g_test_add_func ("/playback/no-reassurance-after-a-stale-read", test_no_reassurance_after_a_stale_read);
  g_test_add_func ("/playback/no-reassurance-after-a-lost-write", test_no_reassurance_after_a_lost_write);
  g_test_add_func ("/playback/reassurance-ends-with-the-wrong-result", test_reassurance_ends_with_the_wrong_result);
  g_test_add_func ("/playback/replica-labels", test_replica_labels);
  g_test_add_func ("/playback/isr-shrinks", test_isr_shrinks);
  g_test_add_func ("/playback/doze", test_doze);
  return g_test_run ();
}
