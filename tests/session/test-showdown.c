/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-showdown.h"

#include "export/showdown-shot.h"
#include "protocols/registry.h"
#include "run-fixture.h"
#include "run/run-file.h"
#include "trace/quantity.h"

#include <inttypes.h>
#include <string.h>

#define SCRIPT "[run]\nnodes=5\nseed=1\n[faults]\n1=3s partition 1,2|3,4,5\n2=6s heal\n3=7s transfer 4\n"

static ElectorShowdown *
new_showdown (const char *text)
{
  g_autoptr (ElectorScenario) script = run_fixture_make (text);

  return elector_showdown_new (script);
}

/* Bully and Raft; the counts of what a state has. */
static const ElectorState *
get_state (ElectorShowdown *showdown, guint i)
{
  return elector_simulation_get_state (elector_showdown_get_contestant (showdown, i));
}

static void
assert_locked (ElectorShowdown *showdown)
{
  ElectorTime time = elector_simulation_get_time (elector_showdown_get_timekeeper (showdown));

  for (guint i = 0; i < elector_showdown_get_n_contestants (showdown); i++)
    {
      ElectorSimulation *contestant = elector_showdown_get_contestant (showdown, i);

      g_assert_cmpint (elector_simulation_get_time (contestant), ==, time);
      g_assert_cmpint (get_state (showdown, i)->time, ==, time);
    }
}

static gboolean
intervene (ElectorShowdown *showdown, guint i, const char *text)
{
  return run_fixture_intervene (elector_showdown_get_contestant (showdown, i), text);
}

static gint64
test_clock (gpointer user_data)
{
  return *(gint64 *) user_data;
}

/* At a guided pace time stands still for the moments of both, one after the other, so that each can be read. */
static void
test_pace (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  gint64 now = 0;
  double told[2][100] = { { 0 } };

  elector_simulation_set_clock (timekeeper, test_clock, &now);
  g_object_set (showdown, "pace", 1.0, "playing", TRUE, NULL);
  while (elector_simulation_get_time (timekeeper) < 7 * ELECTOR_SEC)
    {
      ElectorTime before = elector_simulation_get_time (timekeeper);

      now += 16667;
      elector_simulation_update (timekeeper);
      assert_locked (showdown);
      g_assert_cmpint (now, <, 120 * G_USEC_PER_SEC);
      for (guint i = 0; i < 2 && elector_simulation_get_time (timekeeper) == before; i++)
        {
          guint n = elector_simulation_count_beats (elector_showdown_get_contestant (showdown, i));

          g_assert_cmpuint (n, <, 100);
          if (n > 0 && elector_simulation_get_beat (elector_showdown_get_contestant (showdown, i))->time == before)
            told[i][n - 1] += 1 / 60.0;
        }
    }
  for (guint i = 0; i < 2; i++)
    {
      const ElectorBeats *beats = elector_simulation_get_beats (elector_showdown_get_contestant (showdown, i));

      g_assert_cmpuint (elector_beats_get_length (beats), >, 5);
      for (guint k = 0; k < elector_beats_find (beats, 0, 7 * ELECTOR_SEC); k++)
        g_assert_cmpfloat (told[i][k], >, 0.1);
    }
}

/* While the first column tells of a click, the second shows its caption for that click, and not the one before. This
 * also holds when the user goes back to the click. The times vary how the sums of playing time are rounded. */
static void
test_caption_of_click (void)
{
  for (ElectorTime time = 1023785; time < 1150 * ELECTOR_MSEC; time += 997)
    {
      g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=5\nseed=1\n");
      ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
      ElectorSimulation *raft = elector_showdown_get_contestant (showdown, 1);
      gint64 now = 0;

      elector_simulation_set_clock (timekeeper, test_clock, &now);
      elector_simulation_set_clock (raft, test_clock, &now);
      elector_player_seek_time (ELECTOR_PLAYER (showdown), time);
      g_assert_true (elector_simulation_toggle_crash (timekeeper, 5));
      for (guint pass = 0; pass < 2; pass++)
        {
          g_object_set (showdown, "pace", 1.0, "playing", TRUE, NULL);
          for (guint frame = 0; frame < 10 && elector_simulation_get_time (raft) == time; frame++)
            {
              g_assert_cmpint (elector_simulation_get_beat (raft)->time, ==, time);
              now += 300 * ELECTOR_MSEC;
              elector_simulation_update (timekeeper);
            }
          elector_player_seek_time (ELECTOR_PLAYER (showdown), time);
        }
    }
}

/* Who starts it at its end wants to see it again; but not if something was done to it that is still to be seen. */
static void
test_again (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=5\nseed=1\nuntil=2s\n");
  ElectorPlayer *player = ELECTOR_PLAYER (showdown);

  elector_player_seek_time (player, 2 * ELECTOR_SEC);
  elector_player_set_playing (player, TRUE);
  g_assert_cmpint (elector_player_get_time (player), <, ELECTOR_SEC);
  assert_locked (showdown);
  elector_player_seek_time (player, 2 * ELECTOR_SEC);
  g_assert_true (intervene (showdown, 0, "crash 5"));
  elector_player_set_playing (player, TRUE);
  g_assert_cmpint (elector_player_get_time (player), >=, 2 * ELECTOR_SEC);
}

/* Whoever stops the time of one stops it for all, and exactly where it was seen. */
static void
test_halt (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  ElectorSimulation *other = elector_showdown_get_contestant (showdown, 1);
  gint64 now = 0;

  g_assert_null (elector_simulation_halt (other));
  elector_simulation_set_clock (timekeeper, test_clock, &now);
  elector_simulation_set_playing (timekeeper, TRUE);
  now = 500 * ELECTOR_MSEC;
  elector_simulation_update (timekeeper);
  now = ELECTOR_SEC;
  g_assert_true (elector_simulation_halt (other) == timekeeper);
  elector_simulation_update (timekeeper);
  g_assert_false (elector_simulation_get_playing (timekeeper));
  g_assert_cmpint (elector_simulation_get_time (other), ==, 500 * ELECTOR_MSEC);
  assert_locked (showdown);
}

static void
test_locked_time (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  gint64 now = 0;

  elector_simulation_set_clock (timekeeper, test_clock, &now);
  elector_simulation_set_playing (timekeeper, TRUE);
  for (guint i = 0; i < 300; i++)
    {
      now += 16667;
      elector_simulation_update (timekeeper);
      assert_locked (showdown);
    }
  g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, now);
  for (guint i = 0; i < 200; i++)
    {
      elector_player_step_back (ELECTOR_PLAYER (showdown));
      assert_locked (showdown);
    }
  g_assert_false (elector_simulation_get_playing (timekeeper));
  for (guint i = 0; i < 200; i++)
    {
      elector_player_step_forward (ELECTOR_PLAYER (showdown));
      assert_locked (showdown);
    }
}

/* A step back and one forward lead to where one was; each goes to something that happens. */
static void
test_steps (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  ElectorTime before = -1;

  g_assert_false (elector_player_can_step_back (ELECTOR_PLAYER (showdown)));
  for (guint i = 0; i < 100; i++)
    {
      ElectorTime time, back;

      elector_player_step_forward (ELECTOR_PLAYER (showdown));
      time = elector_simulation_get_time (timekeeper);
      g_assert_cmpint (time, >, before);
      g_assert_true (elector_player_can_step_back (ELECTOR_PLAYER (showdown)));
      elector_player_step_back (ELECTOR_PLAYER (showdown));
      back = elector_simulation_get_time (timekeeper);
      g_assert_cmpint (back, ==, MAX (before, 0));
      elector_player_step_forward (ELECTOR_PLAYER (showdown));
      g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, time);
      before = time;
    }
}

/* Each run is what it would be alone. */
static void
test_same_as_alone (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);

  for (ElectorTime time = 0; time < 10 * ELECTOR_SEC; time += 33 * ELECTOR_MSEC)
    elector_player_seek_time (ELECTOR_PLAYER (showdown), time);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 10 * ELECTOR_SEC);
  for (guint i = 0; i < elector_showdown_get_n_contestants (showdown); i++)
    {
      ElectorSimulation *contestant = elector_showdown_get_contestant (showdown, i);
      g_autoptr (ElectorRun) alone = elector_run_new (elector_simulation_get_scenario (contestant));

      elector_run_advance (alone, 10 * ELECTOR_SEC);
      run_fixture_assert_same_traces (elector_simulation_get_trace (contestant), elector_run_get_trace (alone));
    }
}

/* The same system and the same faults. An algorithm skips those that it cannot take. */
static void
test_same_script (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);

  for (guint i = 0; i < elector_showdown_get_n_contestants (showdown); i++)
    {
      ElectorScenario *part = elector_simulation_get_scenario (elector_showdown_get_contestant (showdown, i));
      const ElectorConfig *config = elector_scenario_get_config (part);
      guint n;
      const ElectorFault *faults = elector_scenario_get_faults (part, &n);

      g_assert_true (config->protocol == elector_registry_get_protocol (i));
      g_assert_cmpuint (config->n_nodes, ==, 5);
      g_assert_cmpuint (elector_scenario_get_seed (part), ==, 1);
      g_assert_cmpuint (n, ==, 3);
      g_assert_cmpint (elector_fault_is_skipped (&faults[2], config), ==, !config->protocol->can_transfer);
      g_assert_cmpint (faults[0].kind, ==, ELECTOR_FAULT_PARTITION);
      g_assert_cmpint (faults[1].kind, ==, ELECTOR_FAULT_HEAL);
    }
}

/* Whatever is done in one place happens to all, at one time; in the past it replaces all, and undo brings all back. */
static void
test_intervene (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=5\nseed=1\n");

  elector_player_seek_time (ELECTOR_PLAYER (showdown), 3 * ELECTOR_SEC);
  g_assert_true (intervene (showdown, 1, "crash 5"));
  assert_locked (showdown);
  for (guint i = 0; i < 2; i++)
    g_assert_cmpint (elector_state_get_node (get_state (showdown, i), 5)->status.condition, ==,
                     ELECTOR_CONDITION_CRASHED);

  elector_player_seek_time (ELECTOR_PLAYER (showdown), 6 * ELECTOR_SEC);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 2 * ELECTOR_SEC);
  g_assert_true (intervene (showdown, 0, "crash 4"));
  assert_locked (showdown);
  g_assert_true (elector_player_can_undo (ELECTOR_PLAYER (showdown)));
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 4 * ELECTOR_SEC);
  for (guint i = 0; i < 2; i++)
    {
      g_assert_cmpint (elector_state_get_node (get_state (showdown, i), 5)->status.condition, ==, ELECTOR_CONDITION_UP);
      g_assert_cmpint (elector_state_get_node (get_state (showdown, i), 4)->status.condition, ==,
                       ELECTOR_CONDITION_CRASHED);
    }

  elector_player_undo (ELECTOR_PLAYER (showdown));
  assert_locked (showdown);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 4 * ELECTOR_SEC);
  for (guint i = 0; i < 2; i++)
    {
      g_assert_cmpint (elector_state_get_node (get_state (showdown, i), 5)->status.condition, ==,
                       ELECTOR_CONDITION_CRASHED);
      g_assert_cmpint (elector_state_get_node (get_state (showdown, i), 4)->status.condition, ==, ELECTOR_CONDITION_UP);
    }
}

/* What one of them cannot take replaces only the others, and undo knows. */
static void
test_transfer (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=5\nseed=1\n");
  ElectorTrace *bully, *raft;

  elector_player_seek_time (ELECTOR_PLAYER (showdown), 4 * ELECTOR_SEC);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 3 * ELECTOR_SEC);
  bully = elector_simulation_get_trace (elector_showdown_get_contestant (showdown, 0));
  raft = elector_simulation_get_trace (elector_showdown_get_contestant (showdown, 1));
  g_assert_true (intervene (showdown, 0, "transfer 2"));
  g_assert_true (elector_simulation_get_trace (elector_showdown_get_contestant (showdown, 0)) == bully);
  g_assert_true (elector_simulation_get_trace (elector_showdown_get_contestant (showdown, 1)) != raft);
  elector_player_undo (ELECTOR_PLAYER (showdown));
  assert_locked (showdown);
  g_assert_true (elector_simulation_get_trace (elector_showdown_get_contestant (showdown, 0)) == bully);
  g_assert_null (elector_run_get_last (elector_simulation_get_run (elector_showdown_get_contestant (showdown, 1))));
}

/* down has a bit for each node that is crashed, from bit 0 for node 1. */
static void
assert_crashed (ElectorShowdown *showdown, ElectorScenario *script, ElectorTime time, guint down)
{
  assert_locked (showdown);
  g_assert_true (elector_showdown_get_script (showdown) == script);
  g_assert_cmpint (get_state (showdown, 0)->time, ==, time);
  for (guint i = 0; i < 2; i++)
    for (guint node = 0; node < 5; node++)
      g_assert_cmpint (elector_status_is_up (&get_state (showdown, i)->nodes[node].status), !=, down >> node & 1);
}

/* Interventions at the end of the runs are undone one by one, before the change of script that preceded them. */
static void
test_undo_interventions (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=5\nseed=1\n");
  g_autoptr (ElectorScenario) first = g_object_ref (elector_showdown_get_script (showdown));
  g_autoptr (ElectorScenario) second = run_fixture_make ("[run]\nnodes=5\nseed=2\n");
  ElectorPlayer *player = ELECTOR_PLAYER (showdown);

  elector_player_seek_time (player, ELECTOR_SEC);
  elector_showdown_set_script (showdown, second);
  elector_player_seek_time (player, 3 * ELECTOR_SEC);
  g_assert_true (intervene (showdown, 0, "crash 1"));
  g_assert_true (intervene (showdown, 1, "crash 2"));
  g_assert_false (intervene (showdown, 1, "crash 2"));
  elector_player_seek_time (player, 4 * ELECTOR_SEC);
  elector_player_undo (player);
  assert_crashed (showdown, second, 3 * ELECTOR_SEC, 1);
  elector_player_undo (player);
  assert_crashed (showdown, second, 3 * ELECTOR_SEC, 0);
  elector_player_undo (player);
  assert_crashed (showdown, first, ELECTOR_SEC, 0);
  g_assert_false (elector_player_can_undo (player));

  for (guint i = 0; i < 3; i++)
    elector_player_redo (player);
  assert_crashed (showdown, second, 4 * ELECTOR_SEC, 3);
  elector_player_undo (player);
  g_assert_true (intervene (showdown, 0, "crash 3"));
  assert_crashed (showdown, second, 3 * ELECTOR_SEC, 5);
  g_assert_false (elector_player_can_redo (player));
}

/* Another script and back: undo brings back its title, too. */
static void
test_script (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=5\nseed=1\n");
  g_autoptr (ElectorScenario) first = g_object_ref (elector_showdown_get_script (showdown));
  g_autoptr (ElectorScenario) second = run_fixture_make (SCRIPT);

  elector_player_seek_time (ELECTOR_PLAYER (showdown), 2 * ELECTOR_SEC);
  elector_showdown_set_script (showdown, second);
  assert_locked (showdown);
  g_assert_cmpint (elector_simulation_get_time (elector_showdown_get_timekeeper (showdown)), ==, 0);
  g_assert_true (elector_showdown_get_script (showdown) == second);
  elector_player_undo (ELECTOR_PLAYER (showdown));
  assert_locked (showdown);
  g_assert_true (elector_showdown_get_script (showdown) == first);
  g_assert_cmpint (elector_simulation_get_time (elector_showdown_get_timekeeper (showdown)), ==, 2 * ELECTOR_SEC);
  elector_player_redo (ELECTOR_PLAYER (showdown));
  g_assert_true (elector_showdown_get_script (showdown) == second);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), ELECTOR_SEC);
  elector_player_reset (ELECTOR_PLAYER (showdown));
  g_assert_cmpint (elector_simulation_get_time (elector_showdown_get_timekeeper (showdown)), ==, 0);
  assert_locked (showdown);
}

/* Two crowns with the bully algorithm, one with Raft; and what that counts. */
static void
test_partition (void)
{
  /* With Raft's default timers, its leader is on the side of the majority. */
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT "[bully]\nheartbeat=100ms\nleader-timeout=600ms..1.2s\n");

  elector_player_seek_time (ELECTOR_PLAYER (showdown), 5500 * ELECTOR_MSEC);
  g_assert_cmpuint (get_state (showdown, 0)->n_leaders, ==, 2);
  g_assert_cmpint (get_state (showdown, 0)->judge.findings[ELECTOR_PROPERTY_SINGLE_LEADER].verdict, >=,
                   ELECTOR_VERDICT_BROKEN);
  g_assert_cmpuint (get_state (showdown, 1)->n_leaders, ==, 1);
  g_assert_cmpint (get_state (showdown, 1)->judge.findings[ELECTOR_PROPERTY_SINGLE_LEADER].verdict, ==,
                   ELECTOR_VERDICT_HOLDS);
}

static char *
format_quantity (ElectorShowdown *showdown, guint i, const char *id)
{
  ElectorCounts counts;

  elector_counts_read (&counts, get_state (showdown, i));
  return elector_counts_format (&counts, elector_quantity_find (id));
}

static char *
format_detail (ElectorShowdown *showdown, guint i, const char *id)
{
  ElectorCounts counts;

  elector_counts_read (&counts, get_state (showdown, i));
  return elector_counts_format_detail (&counts, elector_quantity_find (id), get_state (showdown, i)->config);
}

/* What is compared is counted up to the cursor: going back lowers it to what it was. */
static void
test_quantities (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT "4=7.5s crash 5\n5=2s writes 50ms\n");
  guint n, n_compared = 0;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  for (guint i = 0; i < 2; i++)
    for (guint k = 0; k < n; k++)
      {
        g_autofree char *early = NULL, *late = NULL, *again = NULL;

        if ((quantities[k].flags & ELECTOR_QUANTITY_COMPARED) == 0)
          continue;
        n_compared++;
        elector_player_seek_time (ELECTOR_PLAYER (showdown), ELECTOR_SEC);
        early = format_quantity (showdown, i, quantities[k].id);
        elector_player_seek_time (ELECTOR_PLAYER (showdown), 9 * ELECTOR_SEC);
        late = format_quantity (showdown, i, quantities[k].id);
        elector_player_seek_time (ELECTOR_PLAYER (showdown), ELECTOR_SEC);
        again = format_quantity (showdown, i, quantities[k].id);
        g_assert_cmpstr (early, ==, again);
        if (i == 0 || strcmp (quantities[k].id, "messages") == 0)
          g_assert_cmpstr (early, !=, late);
      }
  g_assert_cmpuint (n_compared, >=, 2 * 6);
}

static void
test_count_text (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=3\nseed=1\n[network]\ndelay=10ms\n");
  g_autofree char *messages = NULL, *types = NULL, *elections = NULL, *leaderless = NULL, *breaks = NULL;

  g_assert_null (elector_counts_format_detail (&(ElectorCounts) { 0 }, elector_quantity_find ("messages"),
                                               get_state (showdown, 0)->config));
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 50 * ELECTOR_MSEC);
  messages = format_quantity (showdown, 0, "messages");
  types = format_detail (showdown, 0, "messages");
  elections = format_quantity (showdown, 0, "elections");
  leaderless = format_quantity (showdown, 0, "leaderless");
  breaks = format_detail (showdown, 0, "breaks");
  g_assert_cmpstr (messages, ==, "2");
  g_assert_cmpstr (types, ==, "VICTORY 2");
  g_assert_cmpstr (elections, ==, "1");
  g_assert_cmpstr (leaderless, ==, "0.00 s");
  g_assert_cmpstr (breaks, ==, "no violations");
}

static void
assert_row (const char *csv, const char *format, ...) G_GNUC_PRINTF (2, 3);

static void
assert_row (const char *csv, const char *format, ...)
{
  g_autofree char *row = NULL, *line = NULL;
  va_list args;

  va_start (args, format);
  row = g_strdup_vprintf (format, args);
  va_end (args);
  line = g_strconcat ("\n", row, "\n", NULL);
  if (strstr (csv, line) == NULL)
    g_error ("“%s” is not in:\n%s", row, csv);
}

/* The table says what each run has cost up to the time, and what there is of it stays when all goes on. */
static void
test_table (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT "4=7.5s crash 5\n5=2s writes 50ms\n");
  g_autoptr (ElectorShowdownShot) shot = NULL, later = NULL;
  g_autofree char *csv = NULL, *csv_later = NULL;

  elector_player_seek_time (ELECTOR_PLAYER (showdown), 5 * ELECTOR_SEC);
  shot = elector_showdown_shot_new (showdown);
  csv = elector_showdown_shot_to_csv (shot, shot->time);
  g_assert_true (g_str_has_prefix (csv, "version,algorithm,nodes,seed,rules,parameters,network,faults,interventions,"
                                        "until,time_us,contestant,measure,kind,value\n"));
  for (guint i = 0; i < 2; i++)
    {
      const ElectorState *state = get_state (showdown, i);
      const ElectorProtocol *protocol = state->config->protocol;
      ElectorSimulation *contestant = elector_showdown_get_contestant (showdown, i);
      g_autofree char *recipe = elector_recipe_format_run (elector_simulation_get_run (contestant), shot->time);
      g_autoptr (GString) head = g_string_new (recipe);

      g_assert_true (g_str_has_suffix (head->str, ",5s"));
      g_assert_nonnull (strstr (head->str, protocol->id));
      g_assert_nonnull (strstr (head->str, "2s writes 50ms"));
      g_string_append_printf (head, ",5000000,%s", protocol->name);

      for (guint type = 0; type < protocol->messages.length; type++)
        assert_row (csv, "%s,messages,%s,%" PRIu64, head->str, protocol->messages.ids[type], state->sent[type]);
      assert_row (csv, "%s,elections,,%" PRIu64, head->str, state->elections);
      assert_row (csv, "%s,leaderless_us,,%" PRId64, head->str, state->leaderless);
      assert_row (csv, "%s,breaks,single-leader,%u", head->str, state->judge.breaks[ELECTOR_PROPERTY_SINGLE_LEADER]);
      assert_row (csv, "%s,writes,accepted,%u", head->str, state->client.accepted);
      assert_row (csv, "%s,writes,lost,%u", head->str, state->client.lost);
    }
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 9 * ELECTOR_SEC);
  later = elector_showdown_shot_new (showdown);
  csv_later = elector_showdown_shot_to_csv (later, 5 * ELECTOR_SEC);
  g_assert_cmpstr (csv, ==, csv_later);
}

static void
count_cb (guint *count)
{
  (*count)++;
}

static void
test_contestants (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);
  guint changes = 0;

  g_assert_cmpuint (elector_showdown_get_n_contestants (showdown), ==, ELECTOR_SHOWDOWN_MIN);
  g_signal_connect_swapped (showdown, "contestants-changed", G_CALLBACK (count_cb), &changes);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 4 * ELECTOR_SEC);
  elector_showdown_set_n_contestants (showdown, 100);
  g_assert_cmpuint (elector_showdown_get_n_contestants (showdown), ==, ELECTOR_SHOWDOWN_MAX);
  g_assert_cmpuint (changes, ==, 1);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 4 * ELECTOR_SEC);
  assert_locked (showdown);
  elector_showdown_set_n_contestants (showdown, 0);
  g_assert_cmpuint (elector_showdown_get_n_contestants (showdown), ==, ELECTOR_SHOWDOWN_MIN);
  assert_locked (showdown);
}

/* Something that outlives the showdown does not call it any more. */
static void
test_outlived (void)
{
  ElectorShowdown *showdown = new_showdown (SCRIPT);
  g_autoptr (ElectorSimulation) contestant = g_object_ref (elector_showdown_get_contestant (showdown, 1));
  ElectorFault fault = { .kind = ELECTOR_FAULT_CRASH, .node = 1 };

  g_object_unref (showdown);
  g_assert_true (elector_simulation_intervene (contestant, &fault));
}

/* Two branches of a run, in locked time, each with the events of its own; what is done to one is done to the other. */
static void
test_branches (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nseed=3\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (ElectorShowdown) showdown = new_showdown ("");
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  ElectorFault fault = { .kind = ELECTOR_FAULT_CRASH, .node = 5 };
  guint n_changes = 0;

  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  g_assert_true (elector_simulation_intervene (simulation, &fault));
  elector_simulation_seek_time (simulation, 4 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  fault.node = 4;
  g_assert_true (elector_simulation_intervene (simulation, &fault));
  elector_simulation_seek_time (simulation, 4 * ELECTOR_SEC);

  g_signal_connect_swapped (showdown, "contestants-changed", G_CALLBACK (count_cb), &n_changes);
  elector_showdown_set_branches (showdown, elector_branches_get (branches, 0), elector_branches_get (branches, 1));
  g_assert_cmpuint (n_changes, ==, 1);
  g_assert_cmpstr (elector_showdown_get_branch_name (showdown, 0), ==, "Original");
  g_assert_cmpstr (elector_showdown_get_branch_name (showdown, 1), ==, "Node 4 crashes");
  g_assert_false (elector_player_can_undo (ELECTOR_PLAYER (showdown)));
  assert_locked (showdown);
  g_assert_cmpint (get_state (showdown, 0)->time, ==, ELECTOR_SEC);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 4 * ELECTOR_SEC);
  assert_locked (showdown);
  for (guint i = 0; i < 2; i++)
    run_fixture_assert_same_traces (
      elector_simulation_get_trace (elector_showdown_get_contestant (showdown, i)),
      elector_run_get_trace (elector_branch_get_run (elector_branches_get (branches, i))));

  g_assert_true (intervene (showdown, 0, "crash 1"));
  g_assert_cmpint (get_state (showdown, 0)->nodes[0].status.condition, ==, ELECTOR_CONDITION_CRASHED);
  g_assert_cmpint (get_state (showdown, 1)->nodes[0].status.condition, ==, ELECTOR_CONDITION_CRASHED);
  elector_player_reset (ELECTOR_PLAYER (showdown));
  g_assert_cmpint (get_state (showdown, 1)->time, ==, 0);
  assert_locked (showdown);

  elector_showdown_set_script (showdown, scenario);
  g_assert_cmpuint (n_changes, ==, 2);
  g_assert_null (elector_showdown_get_branch_name (showdown, 0));
  g_assert_true (get_state (showdown, 0)->config->protocol != get_state (showdown, 1)->config->protocol);
}

/* Where all that was done in one branch was done in the other, too, they part with what was done next. */
static void
test_longer_branch (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nseed=3\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (ElectorShowdown) showdown = new_showdown ("");
  ElectorBranches *branches = elector_simulation_get_branches (simulation);

  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  g_assert_cmpuint (elector_branches_get_n (branches), ==, 2);
  for (guint i = 0; i < 2; i++)
    {
      elector_showdown_set_branches (showdown, elector_branches_get (branches, i),
                                     elector_branches_get (branches, 1 - i));
      g_assert_cmpint (get_state (showdown, 0)->time, ==, 2 * ELECTOR_SEC);
    }
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  ElectorTime one = *(const ElectorTime *) a, other = *(const ElectorTime *) b;

  return (one > other) - (one < other);
}

/* When the landmark comes in any of the runs up to a time, each of which is made alone here. */
static GArray *
list_landmarks (ElectorShowdown *showdown, const ElectorLandmark *landmark, ElectorTime until)
{
  GArray *times = g_array_new (FALSE, FALSE, sizeof (ElectorTime));

  for (guint i = 0; i < elector_showdown_get_n_contestants (showdown); i++)
    {
      ElectorScenario *part = elector_simulation_get_scenario (elector_showdown_get_contestant (showdown, i));
      g_autoptr (ElectorRun) run = elector_run_new (part);
      ElectorTrace *trace = elector_run_get_trace (run);

      elector_run_advance (run, until);
      for (guint k = elector_run_get_start (run); k < elector_trace_get_length (trace); k++)
        if (elector_landmark_matches (landmark, trace, k) && elector_trace_get_record (trace, k)->time > 0)
          g_array_append_val (times, elector_trace_get_record (trace, k)->time);
    }
  g_array_sort (times, compare_times);
  for (guint i = times->len; i > 1; i--)
    if (g_array_index (times, ElectorTime, i - 1) == g_array_index (times, ElectorTime, i - 2))
      g_array_remove_index (times, i - 1);
  return times;
}

static ElectorSearchState
search (ElectorShowdown *showdown, const ElectorLandmark *landmark, ElectorTime until)
{
  ElectorSearchState state;

  while ((state = elector_player_search (ELECTOR_PLAYER (showdown), landmark, until)) == ELECTOR_SEARCH_WORKING)
    assert_locked (showdown);
  return state;
}

/* Forward from one to the next, whoever has it, and back again; all runs are always at the same time. */
static void
test_landmarks (void)
{
  const ElectorLandmarkKind kinds[] = { ELECTOR_LANDMARK_ELECTION, ELECTOR_LANDMARK_CHANGE, ELECTOR_LANDMARK_BREAK };
  const ElectorTime until = 9 * ELECTOR_SEC;

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr (ElectorShowdown) showdown = new_showdown (SCRIPT);
      ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
      ElectorLandmark landmark = { .kind = kinds[i] };
      g_autoptr (GArray) times = list_landmarks (showdown, &landmark, until);

      g_assert_cmpuint (times->len, >, 0);
      for (guint k = 0; k < times->len; k++)
        {
          g_assert_cmpint (search (showdown, &landmark, until), ==, ELECTOR_SEARCH_FOUND);
          g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, g_array_index (times, ElectorTime, k));
          assert_locked (showdown);
        }
      g_assert_cmpint (search (showdown, &landmark, until), ==, ELECTOR_SEARCH_MISSING);
      g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, until);
      for (guint k = times->len; k > 0; k--)
        {
          g_assert_true (elector_player_seek_previous (ELECTOR_PLAYER (showdown), &landmark));
          g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, g_array_index (times, ElectorTime, k - 1));
          assert_locked (showdown);
        }
      if (kinds[i] != ELECTOR_LANDMARK_ELECTION) /* one starts with the system */
        g_assert_false (elector_player_seek_previous (ELECTOR_PLAYER (showdown), &landmark));
      g_assert_cmpint (search (showdown, NULL, 2 * until), ==, ELECTOR_SEARCH_MISSING);
      g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, 2 * until);
    }
}

/* All contestants get a number of nodes that the third can run with. */
static void
test_sizes (void)
{
  g_autoptr (ElectorShowdown) showdown = new_showdown ("[run]\nnodes=40\n[faults]\n1=1s crash 40\n");
  g_autoptr (ElectorScenario) single = run_fixture_make ("[run]\nnodes=1\n");

  elector_showdown_set_third (showdown, elector_registry_find_protocol ("kafka-partition"));
  for (guint i = 0; i < 3; i++)
    g_assert_cmpuint (get_state (showdown, i)->n_nodes, ==, 32);
  elector_showdown_set_script (showdown, single);
  for (guint i = 0; i < 3; i++)
    g_assert_cmpuint (get_state (showdown, i)->n_nodes, ==, 2);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/showdown/halt", test_halt);
  g_test_add_func ("/showdown/locked-time", test_locked_time);
  g_test_add_func ("/showdown/pace", test_pace);
  g_test_add_func ("/showdown/caption-of-click", test_caption_of_click);
  g_test_add_func ("/showdown/again", test_again);
  g_test_add_func ("/showdown/steps", test_steps);
  g_test_add_func ("/showdown/landmarks", test_landmarks);
  g_test_add_func ("/showdown/same-as-alone", test_same_as_alone);
  g_test_add_func ("/showdown/same-script", test_same_script);
  g_test_add_func ("/showdown/intervene", test_intervene);
  g_test_add_func ("/showdown/transfer", test_transfer);
  g_test_add_func ("/showdown/script", test_script);
  g_test_add_func ("/showdown/partition", test_partition);
  g_test_add_func ("/showdown/quantities", test_quantities);
  g_test_add_func ("/showdown/count-text", test_count_text);
  g_test_add_func ("/showdown/table", test_table);
  g_test_add_func ("/showdown/contestants", test_contestants);
  g_test_add_func ("/showdown/outlived", test_outlived);
  g_test_add_func ("/showdown/undo-interventions", test_undo_interventions);
  g_test_add_func ("/showdown/branches", test_branches);
  g_test_add_func ("/showdown/longer-branch", test_longer_branch);
  g_test_add_func ("/showdown/sizes", test_sizes);
  return g_test_run ();
}
