/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/text-template.h"
#include "core/parameter.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"
#include "session/fault-tools.h"
#include "ui-fixture.h"
#include "ui/views/code/elector-algorithm-chooser.h"
#include "ui/views/code/elector-code-view.h"
#include "ui/widgets/elector-plot.h"
#include "ui/views/setup/elector-effect-view.h"
#include "ui/views/setup/elector-setup-panel.h"

#define RAFT "[run]\nalgorithm=raft\n"
#define SYSTEM "[run]\nnodes=7\nseed=42\n[network]\ndelay=10ms..20ms\nloss=3%\n[faults]\n1=2s crash 5\n2=4s recover 5\n"
#define TIMEOUT "Election timeout"

static ElectorWindow *window;
static ElectorSimulation *simulation;
static const ElectorState *state;
static gpointer panel;

/* --- Helpers --- */

static void
settle (void)
{
  while (elector_setup_panel_is_replaying (panel))
    g_main_context_iteration (NULL, TRUE);
}

/* A plot takes many times longer than the figures, so a test that needs none stops at a text of the figures. */
static void
await_figure (const char *text)
{
  elector_view_update (panel);
  while (ui_fixture_find_label (panel, text) == NULL
         && elector_effect_view_is_busy (ui_fixture_get_child (panel, "effect")))
    g_main_context_iteration (NULL, TRUE);
  g_assert_nonnull (ui_fixture_find_label (panel, text));
}

static void
measure (void)
{
  elector_view_update (panel);
  while (elector_effect_view_is_busy (ui_fixture_get_child (panel, "effect")))
    g_main_context_iteration (NULL, TRUE);
}

static void
toggle (void)
{
  ui_fixture_act (elector_window_get_page (window), "simulate.setup");
}

static void
open_panel (gpointer unused, gconstpointer scenario)
{
  g_autoptr (ElectorSimulation) source = ui_fixture_simulate (scenario, 0);

  window = ui_fixture_open_window ();
  simulation = ui_fixture_get_simulation (window);
  state = elector_simulation_get_state (simulation);
  elector_simulation_set_scenario (simulation, elector_simulation_get_scenario (source));
  g_assert_null (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETUP_PANEL));
  toggle ();
  panel = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETUP_PANEL);
  ui_fixture_wait_mapped (panel);
}

static void
close_panel (gpointer unused, gconstpointer scenario)
{
  ui_fixture_close (GTK_WINDOW (window));
}

/* Also in a fold that is closed. */
static gboolean
shows (gpointer widget, const char *text)
{
  if (GTK_IS_LABEL (widget))
    return gtk_widget_get_visible (widget) && strstr (gtk_label_get_text (widget), text) != NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows (child, text))
      return TRUE;
  return FALSE;
}

/* The heading of a fold may repeat the title of a row, which comes later. */
static GtkWidget *
find_row (gpointer widget, const char *title)
{
  GtkWidget *found = NULL;

  if (gtk_widget_has_css_class (widget, "setting-row") || gtk_widget_has_css_class (widget, "option-row"))
    return ui_fixture_find_label (widget, title) != NULL ? widget : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_row (child, title);
  return found;
}

static gpointer
get (const char *title, GType type)
{
  return ui_fixture_find (find_row (panel, title), type);
}

static const char *
get_text (const char *title)
{
  return gtk_editable_get_text (get (title, GTK_TYPE_ENTRY));
}

static void
enter (const char *title, const char *text)
{
  gpointer field = get (title, GTK_TYPE_ENTRY);

  gtk_editable_set_text (field, text);
  g_signal_emit_by_name (field, "activate");
  settle ();
}

static void
turn (const char *title, gboolean is_on)
{
  gtk_switch_set_active (get (title, GTK_TYPE_SWITCH), is_on);
  settle ();
}

static void
resize (guint n_nodes)
{
  gtk_spin_button_set_value (ui_fixture_get_child (panel, "nodes"), n_nodes);
  settle ();
}

static void
click (const char *label)
{
  g_signal_emit_by_name (gtk_widget_get_ancestor (ui_fixture_find_label (panel, label), GTK_TYPE_BUTTON), "clicked");
  settle ();
}

static void
choose (const char *algorithm)
{
  gtk_widget_activate_action (panel, "win.choose-algorithm", "s", algorithm);
}

static void
choose_product (const char *id)
{
  gtk_widget_activate_action (panel, "win.choose-product", "s", id);
  elector_view_update (ui_fixture_get_child (panel, "network"));
}

static gboolean
is_named (const char *name)
{
  return ui_fixture_find_label (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_ALGORITHM_CHOOSER), name) != NULL;
}

static ElectorPlotScene *
get_plot (void)
{
  return elector_plot_get_scene (ELECTOR_PLOT (ui_fixture_find (panel, ELECTOR_TYPE_PLOT)));
}

static void
await_other_scenario (void)
{
  g_autoptr (ElectorScenario) before = g_object_ref (elector_simulation_get_scenario (simulation));

  while (elector_simulation_get_scenario (simulation) == before)
    g_main_context_iteration (NULL, TRUE);
}

static void
assert_timeout (int low_ms, int high_ms)
{
  g_assert_cmpint (elector_config_find_parameter (state->config, "election-timeout").low, ==, low_ms * ELECTOR_MSEC);
  g_assert_cmpint (elector_config_find_parameter (state->config, "election-timeout").high, ==, high_ms * ELECTOR_MSEC);
}

/* The faults and the network of SYSTEM. */
static void
assert_kept (guint64 seed)
{
  g_assert_cmpuint (elector_scenario_count_own_faults (elector_simulation_get_scenario (simulation)), ==, 2);
  g_assert_cmpuint (elector_scenario_get_seed (elector_simulation_get_scenario (simulation)), ==, seed);
  g_assert_cmpuint (state->config->n_nodes, ==, 7);
  g_assert_cmpuint (state->network.config.loss, ==, 30000);
}

static void
pass (int seconds)
{
  elector_player_seek_time (ELECTOR_PLAYER (simulation), state->time + seconds * ELECTOR_SEC);
}

static void
crash_leader (void)
{
  ElectorNodeId leader = ELECTOR_NO_NODE;

  pass (2);
  g_assert_cmpuint (elector_state_find_leaders (state, &leader, 1), ==, 1);
  elector_simulation_toggle_crash (simulation, leader);
}

static void
assert_plays_failover (void)
{
  g_assert_true (elector_simulation_get_playing (simulation));
  g_assert_cmpuint (state->leader_changes, >, 0);
  g_assert_cmpuint (state->n_leaders, ==, 0);
  pass (20);
  g_assert_cmpuint (state->n_leaders, ==, 1);
}

/* --- Tests --- */

static void
test_slider (gpointer unused, gconstpointer data)
{
  GtkRange *slider = get (TIMEOUT, GTK_TYPE_SCALE);

  for (int position = 0; position <= 30; position++)
    gtk_range_set_value (slider, position);
  g_assert_cmpstr (get_text ("at random up to"), ==, "12 s");
  assert_timeout (600, 1200);
  await_other_scenario ();
  assert_timeout (6000, 12000);
  ui_fixture_act (window, "win.undo-run");
  assert_timeout (600, 1200);
  g_assert_cmpstr (get_text (TIMEOUT), ==, "600 ms");
  g_assert_false (shows (panel, "no longer random"));
  gtk_range_set_value (get ("at random up to", GTK_TYPE_SCALE), 0);
  await_other_scenario ();
  assert_timeout (600, 600);
  g_assert_true (shows (panel, "no longer random"));
}

static void
test_field (gpointer unused, gconstpointer data)
{
  enter (TIMEOUT, "101ms..303ms");
  enter (TIMEOUT, "soon");
  g_assert_true (shows (find_row (panel, TIMEOUT), "not a duration"));
  enter ("at random up to", "100ms");
  g_assert_true (shows (panel, "cannot be below"));
  assert_timeout (101, 303);
  gtk_editable_set_text (get (TIMEOUT, GTK_TYPE_ENTRY), "0.2s");
  resize (3);
  toggle (); /* Typed text outlasts another change, and closing applies it. */
  settle ();
  assert_timeout (200, 600);
  g_assert_false (shows (panel, "not a duration"));
  g_assert_false (elector_effect_view_is_busy (ui_fixture_get_child (panel, "effect")));
  g_assert_true (gtk_widget_get_mapped (ui_fixture_find (gtk_widget_get_parent (panel), ELECTOR_TYPE_CODE_VIEW)));
}

static void
test_replay (gpointer unused, gconstpointer data)
{
  crash_leader ();
  enter (TIMEOUT, "300ms");
  assert_plays_failover ();
  enter (TIMEOUT, "2.4s");
  assert_plays_failover ();
  choose ("kafka-partition");
  g_assert_true (shows (window, "Repeat the Faults"));
  ui_fixture_act (window, "win.repeat-actions");
  settle ();
  assert_plays_failover ();
  gtk_editable_set_text (get ("Heartbeat", GTK_TYPE_ENTRY), "1s");
  g_signal_emit_by_name (get ("Heartbeat", GTK_TYPE_ENTRY), "activate");
  ui_fixture_do (simulation, "loss 5%"); /* during the replay */
  settle ();
  g_assert_cmpuint (state->network.config.loss, ==, 50000);
}

static void
test_defaults (gpointer unused, gconstpointer data)
{
  enter ("Message loss", "20%");
  enter ("Node stalls", "1s");
  resize (6);
  g_assert_cmpuint (state->network.config.loss, ==, 200000);
  g_assert_cmpint (state->nodes[5].stalls.duration, ==, ELECTOR_SEC);
  enter ("Message delay", "5 ms");
  enter (TIMEOUT, "1s");
  turn ("Pre-vote", TRUE);
  ui_fixture_do (simulation, "crash 2");
  click ("Restore Defaults");
  assert_timeout (600, 1200);
  g_assert_cmpint (state->config->rules + state->network.config.loss + state->nodes[0].stalls.duration, ==, 0);
  g_assert_cmpint (state->network.config.delay.low, ==, 40000);
  g_assert_false (elector_status_is_up (&state->nodes[1].status));
  ui_fixture_act (window, "win.undo-run");
  assert_timeout (1000, 2000);
  g_assert_cmpint (state->network.config.delay.high, ==, 5000);
  g_assert_true (gtk_switch_get_active (get ("Pre-vote", GTK_TYPE_SWITCH)));
}

static void
test_effect (gpointer unused, gconstpointer data)
{
  ElectorRun *own = NULL;

  crash_leader ();
  measure ();
  g_assert_true (shows (panel, "in 10 minutes"));
  g_assert_nonnull (ui_fixture_find_label (panel, "80"));
  g_signal_emit_by_name (ui_fixture_find (panel, ELECTOR_TYPE_PLOT), "activated", (guint64) 300000);
  settle ();
  assert_timeout (300, 600);
  enter ("Message loss", "20%");
  measure ();
  g_assert_true (shows (panel, " a minute"));
  own = elector_simulation_get_run (simulation);
  click ("failover");
  g_assert_cmpuint (state->n_leaders, ==, 0);
  elector_view_update (panel);
  g_assert_false (elector_effect_view_is_busy (ui_fixture_get_child (panel, "effect")));
  click ("needless elections");
  g_assert_true (elector_simulation_get_run (simulation) != own);
  ui_fixture_do (simulation, "crash 1");
  ui_fixture_act (window, "win.back");
  g_assert_true (elector_simulation_get_run (simulation) == own);
}

static void
test_program (gpointer unused, gconstpointer data)
{
  choose ("zookeeper");
  elector_view_update (panel);
  g_assert_true (gtk_widget_is_visible (find_row (panel, "Max resend")));
  g_assert_true (is_named ("ZooKeeper (shortened timeouts)"));
  choose_product ("zookeeper");
  g_assert_true (is_named ("ZooKeeper"));
  measure ();
  g_assert_nonnull (ui_fixture_find_label (panel, "no"));
  g_assert_null (get_plot ());
  click ("Measure the Plot");
  g_assert_true (elector_effect_view_is_busy (ui_fixture_get_child (panel, "effect")));
  click ("Stop Measuring");
  g_assert_false (elector_effect_view_is_busy (ui_fixture_get_child (panel, "effect")));
}

static void
test_options (gpointer unused, gconstpointer data)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      choose (protocol->id);
      ui_fixture_act (window, "win.repeat-actions");
      settle ();
      for (guint k = 0; k < protocol->n_rules; k++)
        {
          g_autofree char *title = elector_text_capitalize (protocol->rules[k].title);
          guint32 refined = elector_rule_is_bug (&protocol->rules[k]) ? 0 : protocol->rules[k].implies;
          const char *asked = NULL;

          g_variant_get (gtk_actionable_get_action_target_value (get (title, GTK_TYPE_BUTTON)), "(&s&s)", NULL, &asked);
          g_assert_cmpstr (asked, ==, protocol->rules[k].id);
          turn (title, TRUE);
          g_assert_cmpuint (state->config->rules, ==, 1U << k | refined);
          assert_kept (42);
          ui_fixture_act (window, "win.undo-run");
        }
    }
  choose ("raft");
  turn ("No commit restriction", TRUE);
  g_assert_true (gtk_switch_get_active (get ("Log repair", GTK_TYPE_SWITCH)));
  g_assert_false (gtk_widget_get_sensitive (get ("Log repair", GTK_TYPE_SWITCH)));
  g_assert_true (shows (gtk_widget_get_parent (ui_fixture_find_label (panel, "Bugs")), "No commit restriction"));
  choose ("ring");
  g_assert_false (gtk_widget_get_visible (find_row (panel, "ACK timeout")));
  turn ("Ring repair", TRUE);
  g_assert_true (gtk_widget_get_visible (find_row (panel, "ACK timeout")));
  choose ("lease");
  g_assert_true (shows (panel, "The margin"));
}

/* An algorithm that declares no titles, and has a parameter without a unit. */
static void
test_undeclared (gpointer unused, gconstpointer data)
{
  static const ElectorRule rule = { "rule", "a <rule>", "None.", "Breaks: a node's vote & more",
                                    .kind = ELECTOR_RULE_KIND_BUG };
  static ElectorParameter parameters[ELECTOR_MAX_PARAMETERS];
  static ElectorProtocol protocol;
  g_autoptr (ElectorScenario) scenario = NULL;

  protocol = *state->config->protocol;
  memcpy (parameters, protocol.parameters, protocol.n_parameters * sizeof *parameters);
  parameters[1] = (ElectorParameter) { "max-tries", "", { 3000000, 3000000 }, .is_number = TRUE };
  protocol.parameters = parameters;
  protocol.rules = &rule;
  protocol.n_rules = 1;
  scenario = elector_scenario_new_standard (&protocol, 3, 1);
  elector_simulation_set_scenario (simulation, scenario);
  g_assert_true (shows (find_row (panel, "A <rule>"), rule.effect));
  measure ();
  g_assert_false (gtk_widget_get_visible (ui_fixture_find (panel, ELECTOR_TYPE_PLOT)));
  enter ("Max tries", "2s");
  g_assert_true (shows (panel, "without a unit"));
  enter ("Max tries", "2.5");
  g_assert_cmpint (state->config->parameters[1].low, ==, 2500000);
  measure ();
  g_assert_cmpfloat (get_plot ()->present.x, ==, 2.5);
}

static void
test_texts (gpointer unused, gconstpointer data)
{
  enter ("Seed", "-3");
  assert_kept (42);
  enter ("Seed", "7");
  enter ("Sites", "East: 1-3 | West: 3-7");
  g_assert_true (shows (panel, "3 is in two sites: “East” and “West”"));
  enter ("Sites", "East: 1-3 | West: 4-7");
  enter ("Node ids", "3, 3");
  g_assert_true (shows (panel, "3 appears twice"));
  enter ("Node ids", "P10-P16");
  g_assert_cmpstr (get_text ("Node ids"), ==, "10..16");
  enter ("Initially down", "11");
  g_assert_false (elector_status_is_up (&state->nodes[1].status));
  assert_kept (7);
  resize (5);
  g_assert_cmpstr (get_text ("Sites"), ==, "East: 10,11,12 | West: 13,14");
  g_assert_false (gtk_widget_get_visible (find_row (panel, "Initial logs")));
  choose ("raft");
  enter ("Initial logs", "2 1 | 1");
  g_assert_true (shows (panel, "the term falls"));
  enter ("Initial logs", "1,2|1|-");
  resize (4);
  g_assert_cmpstr (get_text ("Initial logs"), ==, "1 2 | 1 | - | -");
  choose ("bully");
  g_assert_null (state->config->given);
  resize (40);
  choose ("kafka-partition");
  enter ("Node ids", "1..33");
  g_assert_cmpuint (state->config->n_nodes, ==, 32);
  resize (1);
  g_assert_cmpuint (state->config->n_nodes, ==, 2);
}

static void
test_preset (gpointer unused, gconstpointer data)
{
  g_autoptr (ElectorScenario) bundled = elector_library_load ("etcd", NULL);

  choose_product ("etcd");
  g_assert_true (is_named ("etcd"));
  g_assert_false (shows (gtk_widget_get_parent (ui_fixture_find_label (panel, "Bugs")), "Timer reset"));
  g_assert_false (gtk_widget_get_visible (find_row (panel, "Message loss")));
  g_assert_true (gtk_widget_get_visible (find_row (panel, "Packet loss")));
  ui_fixture_do (simulation, "loss 5%");
  elector_view_update (ui_fixture_get_child (panel, "network"));
  g_assert_true (gtk_widget_get_visible (find_row (panel, "Message loss")));
  enter ("heartbeat-interval (ms)", "500");
  g_assert_true (shows (find_row (panel, "heartbeat-interval (ms)"), "at least 5 times"));
  assert_timeout (900, 1900);
  gtk_range_set_value (get ("election-timeout (ms)", GTK_TYPE_SCALE), 0);
  await_other_scenario ();
  g_assert_cmpstr (get_text ("election-timeout (ms)"), ==, "500");
  g_assert_true (shows (find_row (panel, "election-timeout (ms)"), "at least 5 times"));
  g_assert_false (shows (find_row (panel, "heartbeat-interval (ms)"), "at least 5 times"));
  g_assert_cmpstr (get_text ("heartbeat-interval (ms)"), ==, "100");
  turn ("pre-vote", FALSE);
  g_assert_false (shows (panel, "at least 5 times"));
  resize (5);
  assert_timeout (400, 900);
  click ("Restore Defaults");
  assert_timeout (900, 1900);
  g_assert_true (gtk_switch_get_active (get ("pre-vote", GTK_TYPE_SWITCH)));
  g_assert_false (shows (panel, "at least 5 times"));
  choose ("raft");
  g_assert_true (is_named ("Raft"));
  assert_timeout (600, 1200);
  ui_fixture_act (window, "win.undo-run");
  g_assert_true (is_named ("etcd"));
  elector_simulation_set_scenario (simulation, bundled);
  enter ("election-timeout (ms)", "5s");
  assert_timeout (4900, 9900);
}

static void
assert_button (const char *name, const char *options)
{
  GtkWidget *chooser = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_ALGORITHM_CHOOSER);
  GtkMenuButton *button = ui_fixture_get_child (chooser, "button");
  g_autofree char *label = g_strconcat ("Algorithm: ", name, NULL);

  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (chooser, "name")), ==, name);
  gtk_test_accessible_assert_property (button, GTK_ACCESSIBLE_PROPERTY_LABEL, label);
  gtk_menu_button_popup (button);
  g_assert_cmpint (shows (chooser, "Changed Options"), ==, options != NULL);
  if (options != NULL)
    g_assert_nonnull (ui_fixture_find_label (ui_fixture_get_child (chooser, "list"), options));
  gtk_menu_button_popdown (button);
}

/* The algorithm's button names the options that differ from the defaults. */
static void
test_named_options (gpointer unused, gconstpointer data)
{
  GtkWidget *chooser = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_ALGORITHM_CHOOSER);
  int widths[2][2];

  gtk_widget_measure (chooser, GTK_ORIENTATION_HORIZONTAL, -1, &widths[0][0], &widths[0][1], NULL, NULL);
  turn ("Pre-vote", TRUE);
  assert_button ("Raft + Pre-vote", "+ Pre-vote");
  turn ("Vote not persisted", TRUE);
  assert_button ("Raft + 2 options", "+ Pre-vote\n+ Vote not persisted (bug)");
  choose ("raft");
  assert_button ("Raft", NULL);
  ui_fixture_act (window, "win.undo-run");
  assert_button ("Raft + 2 options", "+ Pre-vote\n+ Vote not persisted (bug)");

  choose_product ("etcd");
  assert_button ("etcd", NULL);
  turn ("Check quorum", FALSE);
  assert_button ("etcd without Check quorum", "− Check quorum");
  gtk_widget_measure (chooser, GTK_ORIENTATION_HORIZONTAL, -1, &widths[1][0], &widths[1][1], NULL, NULL);
  g_assert_cmpmem (widths[0], sizeof widths[0], widths[1], sizeof widths[1]);
  turn ("Log repair", TRUE);
  assert_button ("etcd, 2 options changed", "− Check quorum\n+ Log repair");
  choose_product ("etcd");
  assert_button ("etcd", NULL);

  gtk_widget_activate_action (panel, "win.show-scenario", "s", "mongodb");
  assert_button ("MongoDB + Priority takeover", "+ Priority takeover");
  gtk_widget_activate_action (panel, "win.show-scenario", "s", "stale-read");
  assert_button ("Raft + Local reads", "+ Local reads");

  /* The options become part of an edited program's code, where the user may remove them. */
  elector_editor_set_text (elector_window_get_editor (window), "class Node:\n    def start(\n");
  assert_button ("My raft", NULL);
}

/* Choosing the algorithm that runs resets its timeouts, and leaves a run with the defaults alone. */
static void
test_choose_again (gpointer unused, gconstpointer data)
{
  g_autoptr (ElectorScenario) before = g_object_ref (elector_simulation_get_scenario (simulation));

  choose ("raft");
  g_assert_true (elector_simulation_get_scenario (simulation) == before);
  enter (TIMEOUT, "900ms");
  choose ("raft");
  assert_timeout (600, 1200);
}

static void
test_leaderless (gpointer unused, gconstpointer data)
{
  const char *reason = "This algorithm elects no leader, so there is no failover to measure.";
  GtkWidget *effect = ui_fixture_get_child (panel, "effect");

  measure ();
  g_assert_true (shows (effect, reason));
  g_assert_false (gtk_widget_get_mapped (ui_fixture_find (effect, GTK_TYPE_GRID)));
  choose ("raft");
  await_figure ("80");
  g_assert_false (shows (effect, reason));
  ui_fixture_act (window, "win.undo-run");
  g_assert_true (shows (effect, reason));
}

/* The faults move between a product and its algorithm, and the settings do not. */
static void
test_repeat_product (gpointer unused, gconstpointer data)
{
  crash_leader ();
  choose_product ("etcd");
  ui_fixture_act (window, "win.repeat-actions");
  settle ();
  g_assert_true (is_named ("etcd"));
  assert_timeout (900, 1900);
  g_assert_cmpint (state->network.config.delay.low, ==, 2 * ELECTOR_MSEC);
  assert_plays_failover ();
  choose ("raft");
  ui_fixture_act (window, "win.repeat-actions");
  settle ();
  g_assert_true (is_named ("Raft"));
  assert_timeout (600, 1200);
  g_assert_cmpuint (
      state->config->rules + elector_scenario_count_own_faults (elector_simulation_get_scenario (simulation)), ==, 0);
  assert_plays_failover ();
}

static void
test_saved_product (gpointer unused, gconstpointer data)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    {
      const ElectorSystemPreset *preset = elector_preset_get (i);
      g_autofree char *title = elector_preset_setting_format_title (&preset->settings[0]);
      g_autoptr (ElectorBranches) opened = NULL;
      g_autofree char *saved = NULL;
      g_autofree char *again = NULL;
      ElectorScenario *scenario = NULL;

      choose_product (preset->id);
      enter (title, "20s");
      saved = elector_run_file_format (elector_simulation_get_branches (simulation));
      opened = elector_run_file_parse (saved, -1, "saved", NULL);
      again = elector_run_file_format (opened);
      scenario = elector_run_get_scenario (elector_branch_get_run (elector_branches_get_current (opened)));
      g_assert_cmpstr (again, ==, saved);
      g_assert_true (elector_scenario_get_product (scenario) == preset);
      g_assert_cmpfloat (elector_scenario_get_preset (scenario)->values[0], ==, 20000);
    }
}

/* Raft sends 8 messages for each heartbeat. */
static void
test_past (gpointer unused, gconstpointer data)
{
  GtkRange *slider = get ("Heartbeat", GTK_TYPE_SCALE);

  await_figure ("80");
  g_assert_false (shows (panel, "was "));
  for (int i = 0; i < 3; i++)
    {
      gtk_range_set_value (slider, gtk_range_get_value (slider) + 1);
      elector_view_update (panel);
    }
  await_other_scenario ();
  measure ();
  g_assert_cmpstr (get_text ("Heartbeat"), ==, "200 ms");
  g_assert_nonnull (ui_fixture_find_label (panel, "40"));
  g_assert_nonnull (ui_fixture_find_label (panel, "was 80"));
  g_assert_nonnull (ui_fixture_find_label (panel, "was none"));
  g_assert_cmpstr (get_plot ()->x.title, ==, "Heartbeat");
  click ("failover");
  await_figure ("was 80");
  g_signal_emit_by_name (ui_fixture_find (panel, ELECTOR_TYPE_PLOT), "activated", (guint64) 400000);
  settle ();
  await_figure ("was 40");
  ui_fixture_act (window, "win.undo-run");
  ui_fixture_act (window, "win.back");
  enter ("Message loss", "1%");
  measure ();
  g_assert_cmpstr (get_plot ()->x.title, ==, "Message loss");
  g_signal_emit_by_name (ui_fixture_find (panel, ELECTOR_TYPE_PLOT), "activated", (guint64) 300000);
  g_assert_cmpuint (state->network.config.loss, ==, 300000);
  choose_product ("etcd");
  measure ();
  g_assert_false (shows (panel, "was "));
  g_assert_cmpstr (get_plot ()->x.title, ==, "election-timeout");
}

static void
test_seek (gpointer unused, gconstpointer data)
{
  pass (3);
  await_figure ("80");
  ui_fixture_do (simulation, "loss 1%");
  measure ();
  g_assert_cmpstr (get_plot ()->x.title, ==, "Message loss");
  enter ("Heartbeat", "200ms");
  pass (1);
  await_figure ("was 80");
  elector_player_seek_time (ELECTOR_PLAYER (simulation), 0);
  await_figure ("40");
  g_assert_false (shows (panel, "was "));
  pass (5);
  await_figure ("was 80");
  click ("failover");
  elector_view_update (panel);
  ui_fixture_do (simulation, "loss 50%");
  await_figure ("was 40");
}

static void
test_stall_steps (gpointer unused, gconstpointer data)
{
  for (guint i = 0; i < 2; i++)
    {
      choose_product (i == 0 ? "etcd" : "mongodb");
      gtk_range_set_value (get ("Node stalls", GTK_TYPE_SCALE), 7);
      while (state->nodes[0].stalls.duration == 0)
        g_main_context_iteration (NULL, TRUE);
      g_assert_cmpint (state->nodes[0].stalls.duration, ==, 2 * ELECTOR_SEC);
      g_assert_cmpint (state->nodes[0].stalls.interval, ==, 30 * ELECTOR_SEC);
    }

  /* A node's menu lists no step twice, even if several shares of the timeout round to it. */
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (GArray) menu = NULL;

      enter ("electionTimeoutMillis (ms)", i == 0 ? "50" : "60000");
      menu = elector_tools_list_stalls (state->config);
      g_assert_cmpuint (menu->len, >=, 3);
      for (guint k = 1; k < menu->len; k++)
        g_assert_cmpint (g_array_index (menu, ElectorStalls, k).duration, >,
                         g_array_index (menu, ElectorStalls, k - 1).duration);
    }
}

static gboolean
is_editor_idle (gpointer editor)
{
  return !elector_editor_is_busy (editor);
}

static void
edit (const char *text)
{
  elector_editor_set_text (elector_window_get_editor (window), text);
  ui_fixture_wait_until (is_editor_idle, elector_window_get_editor (window));
  ui_fixture_wait_frame (panel);
}

/* The stage keeps the last code that worked, but its figures must not pass for those of the draft. */
static void
test_broken_draft (gpointer unused, gconstpointer scenario)
{
  g_autofree char *listing = elector_editor_dup_text (elector_window_get_editor (window));
  g_autofree char *broken = g_strconcat ("(((", listing, NULL);
  g_autofree char *mended = g_strconcat (listing, "# Mine.\n", NULL);
  GtkWidget *plot = ui_fixture_find (panel, ELECTOR_TYPE_PLOT);
  GtkWidget *figures = ui_fixture_find (ui_fixture_get_child (panel, "effect"), GTK_TYPE_GRID);
  GtkWidget *button = gtk_widget_get_next_sibling (figures);

  elector_view_update (panel);
  g_assert_true (gtk_widget_get_mapped (figures) && gtk_widget_get_mapped (plot));
  edit (broken);
  g_assert_false (gtk_widget_get_mapped (figures) || gtk_widget_get_mapped (button) || gtk_widget_get_mapped (plot));
  g_assert_true (shows (panel, "your code has an error in line 1"));
  g_assert_false (elector_effect_view_is_busy (ui_fixture_get_child (panel, "effect")));

  edit (mended);
  g_assert_true (gtk_widget_get_mapped (figures) && gtk_widget_get_mapped (button));
  g_assert_false (shows (panel, "your code"));
  edit (broken);
  g_assert_false (gtk_widget_get_mapped (figures) || gtk_widget_get_mapped (button));
}

int
main (int argc, char **argv)
{
  static const struct
  {
    const char *path;
    GTestFixtureFunc test;
    const char *scenario;
  } tests[] = {
    { "/setup/slider", test_slider, RAFT },
    { "/setup/field", test_field, RAFT },
    { "/setup/replay", test_replay, RAFT },
    { "/setup/defaults", test_defaults, RAFT },
    { "/setup/effect", test_effect, RAFT },
    { "/setup/program", test_program, RAFT },
    { "/setup/options", test_options, SYSTEM },
    { "/setup/undeclared", test_undeclared, SYSTEM },
    { "/setup/texts", test_texts, SYSTEM },
    { "/setup/preset", test_preset, SYSTEM },
    { "/setup/named-options", test_named_options, RAFT },
    { "/setup/choose-again", test_choose_again, RAFT },
    { "/setup/leaderless", test_leaderless, "[run]\nalgorithm=no-leader\n" },
    { "/setup/repeat-product", test_repeat_product, RAFT },
    { "/setup/saved-product", test_saved_product, RAFT },
    { "/setup/past", test_past, RAFT },
    { "/setup/seek", test_seek, RAFT },
    { "/setup/stall-steps", test_stall_steps, RAFT },
    { "/setup/broken-draft", test_broken_draft, SYSTEM },
  };

  ui_fixture_init (&argc, &argv);
  for (gsize i = 0; i < G_N_ELEMENTS (tests); i++)
    g_test_add_vtable (tests[i].path, 0, tests[i].scenario, open_panel, tests[i].test, close_panel);
  return g_test_run ();
}
