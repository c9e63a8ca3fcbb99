/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The network's popover, and the window that says what is run. */

#include "base/text-template.h"
#include "protocols/registry.h"
#include "ui/simulate/elector-client-box.h"
#include "ui/simulate/elector-controls.h"
#include "ui/simulate/elector-quality.h"
#include "ui/simulate/elector-setup-window.h"
#include "ui/simulate/elector-troubles.h"
#include "ui-fixture.h"

#define SYSTEM \
  "[run]\nnodes=7\nseed=42\n[network]\ndelay=10ms..20ms\nloss=3%\n[faults]\n1=2s crash 5\n2=4s recover 5\n"

/* --- The network --- */

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *controls;
  GtkWidget *popover;
  GtkWidget *window;
} Network;

static Network *
network_new (void)
{
  Network *self = g_new0 (Network, 1);

  self->simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  self->controls = g_object_new (ELECTOR_TYPE_CONTROLS, "simulation", self->simulation, NULL);
  self->popover = gtk_widget_get_ancestor (ui_fixture_find (self->controls, ELECTOR_TYPE_QUALITY), GTK_TYPE_POPOVER);
  self->window = ui_fixture_show (self->controls, 900, 300);
  gtk_popover_popup (GTK_POPOVER (self->popover));
  return self;
}

static void
network_free (Network *self)
{
  gtk_popover_popdown (GTK_POPOVER (self->popover));
  g_object_add_weak_pointer (G_OBJECT (self->popover), (gpointer *) &self->popover);
  ui_fixture_close (GTK_WINDOW (self->window));
  g_assert_null (self->popover);
  g_assert_finalize_object (self->simulation);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Network, network_free)

/* What tells, and sets, how messages fare. */
static gpointer
get_quality (Network *self, const char *id)
{
  return ui_fixture_get_child (ui_fixture_find (self->controls, ELECTOR_TYPE_QUALITY), id);
}

static gpointer
get_client (Network *self, const char *id)
{
  return ui_fixture_get_child (ui_fixture_find (self->popover, ELECTOR_TYPE_CLIENT_BOX), id);
}

static const ElectorNetworkConfig *
get_config (Network *self)
{
  return &elector_simulation_get_state (self->simulation)->network.config;
}

/* Does what fault says, and waits until it is shown. */
static void
do_and_show (Network *self, const char *fault)
{
  ui_fixture_do (self->simulation, fault);
  ui_fixture_wait_frame (self->popover);
}

static guint
count (Network *self, ElectorRecordKind kind)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  guint n = 0;

  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    n += elector_trace_get_record (trace, i)->kind == kind;
  return n;
}

static gboolean
has_loss (gpointer self)
{
  return get_config (self)->loss == 200000;
}

/* However often it moves: one intervention, with the value at which it stays. */
static void
test_loss (void)
{
  g_autoptr (Network) self = network_new ();
  GtkRange *loss = get_quality (self, "loss");

  g_assert_cmpfloat (gtk_range_get_value (loss), ==, 3);
  for (guint percent = 1; percent <= 20; percent++)
    gtk_range_set_value (loss, percent);
  g_assert_cmpuint (get_config (self)->loss, ==, 30000);
  ui_fixture_wait_until (has_loss, self);
  g_assert_cmpuint (count (self, ELECTOR_RECORD_LOSS), ==, 1);
  do_and_show (self, "loss 7%");
  g_assert_cmpfloat (gtk_range_get_value (loss), ==, 7);
}

/* Who closes it has decided. */
static void
test_close (void)
{
  g_autoptr (Network) self = network_new ();

  gtk_range_set_value (get_quality (self, "duplicate"), 10);
  g_assert_cmpuint (get_config (self)->duplicate, ==, 0);
  gtk_popover_popdown (GTK_POPOVER (self->popover));
  g_assert_cmpuint (get_config (self)->duplicate, ==, 100000);
  g_assert_cmpuint (count (self, ELECTOR_RECORD_LOSS), ==, 0);
}

static void
test_delay (void)
{
  g_autoptr (Network) self = network_new ();
  GtkSpinButton *low = get_quality (self, "low");
  GtkSpinButton *high = get_quality (self, "high");

  g_assert_cmpfloat (gtk_spin_button_get_value (low), ==, 10);
  g_assert_cmpfloat (gtk_spin_button_get_value (high), ==, 20);
  gtk_spin_button_set_value (low, 25.5); /* takes the other with it */
  g_assert_cmpfloat (gtk_spin_button_get_value (high), ==, 25.5);
  gtk_spin_button_set_value (high, 30);
  gtk_popover_popdown (GTK_POPOVER (self->popover));
  g_assert_cmpint (get_config (self)->delay.low, ==, 25500);
  g_assert_cmpint (get_config (self)->delay.high, ==, 30 * ELECTOR_MSEC);
  g_assert_cmpuint (count (self, ELECTOR_RECORD_DELAY), ==, 1);
}

static void
test_heal (void)
{
  g_autoptr (Network) self = network_new ();
  GtkWidget *heal = ui_fixture_get_child (self->controls, "heal");

  g_assert_false (gtk_widget_get_sensitive (heal));
  do_and_show (self, "cut 1>2");
  g_assert_true (gtk_widget_get_sensitive (heal));
  g_signal_emit_by_name (heal, "clicked");
  g_assert_true (elector_network_is_whole (&elector_simulation_get_state (self->simulation)->network));
}

static void
test_client (void)
{
  g_autoptr (Network) self = network_new ();
  GtkSwitch *writes = get_client (self, "writes"), *fencing = get_client (self, "fencing");
  GtkSpinButton *interval = get_client (self, "interval");
  const ElectorStateClient *client = &elector_simulation_get_state (self->simulation)->client;

  gtk_spin_button_set_value (interval, 50);
  g_assert_cmpint (client->interval, ==, 0);
  gtk_switch_set_active (writes, TRUE);
  g_assert_cmpint (client->interval, ==, 50 * ELECTOR_MSEC);
  gtk_spin_button_set_value (interval, 80);
  g_assert_cmpint (client->interval, ==, 80 * ELECTOR_MSEC);
  gtk_switch_set_active (fencing, TRUE);
  g_assert_true (client->fencing);
  gtk_switch_set_active (writes, FALSE);
  g_assert_cmpint (client->interval, ==, 0);
  g_assert_cmpuint (count (self, ELECTOR_RECORD_WRITES), ==, 3);

  do_and_show (self, "writes 120ms");
  g_assert_true (gtk_switch_get_active (writes));
  g_assert_cmpfloat (gtk_spin_button_get_value (interval), ==, 120);
  do_and_show (self, "fencing off");
  g_assert_false (gtk_switch_get_active (fencing));
}

/* The button beside Partition sends one write. Fencing is offered only where there are terms. */
static void
test_write (void)
{
  for (guint has_terms = 0; has_terms < 2; has_terms++)
    {
      g_autoptr (ElectorSimulation) simulation
        = ui_fixture_simulate (has_terms ? "[run]\nalgorithm=raft\n" : "[run]\nalgorithm=bully\n", 3 * ELECTOR_SEC);
      GtkWidget *tools = g_object_new (ELECTOR_TYPE_TROUBLES, "simulation", simulation, NULL);
      GtkWidget *window = ui_fixture_show (tools, 600, 100);
      GtkWidget *fencing = ui_fixture_get_child (ui_fixture_get_child (tools, "client_box"), "fencing");

      g_assert_cmpint (gtk_widget_get_visible (fencing), ==, has_terms);
      g_signal_emit_by_name (ui_fixture_get_child (tools, "write"), "clicked");
      g_assert_cmpint (elector_run_get_last (elector_simulation_get_run (simulation))->fault.kind, ==,
                       ELECTOR_FAULT_WRITE);
      ui_fixture_close (GTK_WINDOW (window));
    }
}

static void
assert_play_label (Network *self, const char *text)
{
  elector_view_update (self->controls);
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (self->controls, "play_label")), ==, text);
}

static void
test_play_label (void)
{
  g_autoptr (Network) self = network_new ();

  assert_play_label (self, "Resume");
  elector_simulation_set_playing (self->simulation, TRUE);
  assert_play_label (self, "Pause");
  elector_player_reset (ELECTOR_PLAYER (self->simulation));
  assert_play_label (self, "Start");
}

/* --- What is run --- */

static gpointer
open_setup (ElectorSimulation *simulation)
{
  GtkWidget *window = elector_setup_window_new (simulation);

  gtk_window_present (GTK_WINDOW (window));
  ui_fixture_wait_mapped (window);
  return window;
}

static const ElectorConfig *
get_system (ElectorSimulation *simulation)
{
  return elector_scenario_get_config (elector_simulation_get_scenario (simulation));
}

/* What no change in the window touches. */
static void
assert_kept (ElectorSimulation *simulation, guint64 seed)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (simulation);
  guint n_faults;

  elector_scenario_get_faults (scenario, &n_faults);
  g_assert_cmpuint (n_faults, ==, 2);
  g_assert_cmpuint (get_system (simulation)->n_nodes, ==, 7);
  g_assert_cmpuint (elector_scenario_get_seed (scenario), ==, seed);
  g_assert_cmpuint (elector_scenario_get_network (scenario)->loss, ==, 30000);
}

/* Each rule of each algorithm has a switch, which turns on that rule and no other; and undo turns it off. */
static void
test_rules (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  GtkWidget *rules = ui_fixture_get_child (window, "bugs");
  const ElectorProtocol *protocol = get_system (simulation)->protocol;
  GtkWidget *widget = ui_fixture_find (rules, GTK_TYPE_SWITCH);

  g_assert_cmpuint (protocol->n_rules, >, 0);
  g_assert_false (gtk_switch_get_active (GTK_SWITCH (widget)));
  gtk_switch_set_active (GTK_SWITCH (widget), TRUE);
  g_assert_cmpuint (get_system (simulation)->rules, ==, 1);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  assert_kept (simulation, 42);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (get_system (simulation)->rules, ==, 0);
  g_assert_false (gtk_switch_get_active (GTK_SWITCH (widget)));
  ui_fixture_close (window);
}

/* An option without a title and a kind is shown by its summary and its effect, as plain text and not as markup. */
static void
test_description (void)
{
  static const ElectorRule rule = { "rule", "a rule", "None.", "Breaks: a node's vote & more" };
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 0);
  ElectorProtocol protocol = *get_system (simulation)->protocol;
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorSimulation) other = NULL;
  GtkWindow *window;

  protocol.rules = &rule;
  protocol.n_rules = 1;
  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (simulation));
  parts.config.protocol = &protocol;
  scenario = elector_scenario_new (&parts);
  other = elector_simulation_new (scenario);
  window = open_setup (other);
  gtk_test_accessible_assert_property (ui_fixture_find (ui_fixture_get_child (window, "bugs"), GTK_TYPE_SWITCH),
                                       GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, rule.effect);
  g_assert_nonnull (ui_fixture_find_label (ui_fixture_get_child (window, "bugs"), "A rule"));
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (window, "features")));
  ui_fixture_close (window);
}

static void
test_algorithms (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  AdwComboRow *algorithm = ui_fixture_get_child (window, "algorithm");
  guint n = elector_registry_get_n_protocols ();

  g_assert_cmpuint (g_list_model_get_n_items (adw_combo_row_get_model (algorithm)), ==, n);
  for (guint i = 0; i < n; i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol ((i + 1) % n);
      ElectorConfig standard;

      adw_combo_row_set_selected (algorithm, (i + 1) % n);
      elector_config_init (&standard, protocol, 7);
      g_assert_true (get_system (simulation)->protocol == protocol);
      g_assert_cmpuint (get_system (simulation)->rules, ==, standard.rules);
      g_assert_cmpmem (get_system (simulation)->parameters, sizeof standard.parameters, standard.parameters,
                       sizeof standard.parameters);
      assert_kept (simulation, 42);
      g_assert_cmpint (ui_fixture_find (GTK_WIDGET (window), GTK_TYPE_SWITCH) != NULL, ==, protocol->n_rules > 0);
      for (guint j = 0; j < protocol->n_rules; j++)
        {
          const ElectorRule *rule = &protocol->rules[j];
          GtkWidget *group = ui_fixture_get_child (window, elector_rule_is_bug (rule) ? "bugs" : "features");
          g_autofree char *title = elector_text_capitalize (rule->title);

          g_assert_true (gtk_widget_is_visible (ui_fixture_find_label (group, title)));
        }
    }
  ui_fixture_close (window);
}

static GtkSwitch *
find_switch (GtkWindow *window, const char *title)
{
  GtkWidget *row = gtk_widget_get_ancestor (ui_fixture_find_label (GTK_WIDGET (window), title), ADW_TYPE_ACTION_ROW);

  return GTK_SWITCH (ui_fixture_find (row, GTK_TYPE_SWITCH));
}

/* Pre-vote is in view without scrolling, in a window that fits a screen of 768 pixels. */
static void
test_pre_vote (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate ("[run]\nalgorithm=raft\n", 0);
  GtkWindow *window = open_setup (simulation);
  GtkSwitch *pre_vote = find_switch (window, "Pre-vote");
  graphene_rect_t bounds;

  g_assert_true (gtk_widget_compute_bounds (GTK_WIDGET (pre_vote), GTK_WIDGET (window), &bounds));
  g_assert_cmpfloat (bounds.origin.y + bounds.size.height, <, gtk_widget_get_height (GTK_WIDGET (window)));
  g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (window)), <=, 680);
  gtk_switch_set_active (pre_vote, TRUE);
  g_assert_cmpuint (get_system (simulation)->rules, ==,
                    1u << elector_protocol_find_rule (get_system (simulation)->protocol, "pre-vote"));
  ui_fixture_close (window);
}

/* The timeouts come before the features, and those before the bugs. */
static void
test_order (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate ("[run]\nalgorithm=raft\n", 0);
  GtkWindow *window = open_setup (simulation);
  const char *groups[] = { "parameters", "features", "bugs" };
  float bottom = 0;

  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    {
      graphene_rect_t bounds;

      g_assert_true (gtk_widget_compute_bounds (ui_fixture_get_child (window, groups[i]), GTK_WIDGET (window), &bounds));
      g_assert_cmpfloat (bounds.origin.y, >, bottom);
      bottom = bounds.origin.y + bounds.size.height;
    }
  ui_fixture_close (window);
}

static void
test_fixed_timeout (void)
{
  for (guint is_fixed = 0; is_fixed < 2; is_fixed++)
    {
      g_autofree char *text =
          g_strconcat ("[run]\nalgorithm=raft\n[raft]\nelection-timeout=5s", is_fixed ? "\n" : "..6s\n", NULL);
      g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (text, 0);
      GtkWindow *window = open_setup (simulation);

      g_assert_cmpint (gtk_widget_get_visible (ui_fixture_get_child (window, "warning")), ==, is_fixed);
      ui_fixture_close (window);
    }
}

static void
test_implied (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate ("[run]\nalgorithm=raft\n", 0);
  GtkWindow *window = open_setup (simulation);
  GtkSwitch *repair = find_switch (window, "Log repair");

  gtk_switch_set_active (find_switch (window, "No commit restriction"), TRUE);
  g_assert_true (gtk_switch_get_active (repair) && !gtk_widget_get_sensitive (GTK_WIDGET (repair)));
  gtk_switch_set_active (find_switch (window, "No commit restriction"), FALSE);
  g_assert_true (!gtk_switch_get_active (repair) && gtk_widget_get_sensitive (GTK_WIDGET (repair)));
  g_assert_cmpuint (get_system (simulation)->rules, ==, 0);
  ui_fixture_close (window);
}

static void
test_parameter_of_option (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate ("[run]\nalgorithm=ring\n", 0);
  GtkWindow *window = open_setup (simulation);
  GtkWidget *row = gtk_widget_get_ancestor (ui_fixture_find_label (GTK_WIDGET (window), "ack-timeout"),
                                            ADW_TYPE_ENTRY_ROW);

  g_assert_false (gtk_widget_get_visible (row));
  gtk_switch_set_active (find_switch (window, "Ring repair"), TRUE);
  g_assert_true (gtk_widget_get_visible (row));
  ui_fixture_close (window);
}

/* What was done to the old system is done to the new one, and one sees what comes of it. */
static void
test_done (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  const ElectorState *state = elector_simulation_get_state (simulation);

  ui_fixture_do (simulation, "crash 3");
  elector_player_seek_time (ELECTOR_PLAYER (simulation), 900 * ELECTOR_MSEC);
  ui_fixture_do (simulation, "partition 1,2|3,4,5,6,7");
  elector_player_seek_time (ELECTOR_PLAYER (simulation), 1500 * ELECTOR_MSEC);
  adw_combo_row_set_selected (ui_fixture_get_child (window, "algorithm"), 1);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 900 * ELECTOR_MSEC);
  g_assert_false (elector_network_is_whole (&state->network));
  g_assert_cmpint (elector_state_get_node (state, 3)->status.condition, ==, ELECTOR_CONDITION_CRASHED);
  assert_kept (simulation, 42);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 1500 * ELECTOR_MSEC);
  ui_fixture_close (window);
}

static void
test_nodes (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  GtkSpinButton *nodes = ui_fixture_get_child (window, "nodes");

  g_assert_cmpfloat (gtk_spin_button_get_value (nodes), ==, 7);
  gtk_spin_button_set_value (nodes, 50);
  g_assert_cmpuint (get_system (simulation)->n_nodes, ==, 50);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_cmpfloat (gtk_spin_button_get_value (nodes), ==, 7);
  gtk_spin_button_set_value (nodes, 1);
  g_assert_cmpuint (g_list_model_get_n_items (elector_simulation_get_nodes (simulation)), ==, 1);
  ui_fixture_close (window);
}

static void
test_seed (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  GtkEditable *seed = ui_fixture_get_child (window, "seed");

  g_assert_cmpstr (gtk_editable_get_text (seed), ==, "42");
  gtk_editable_set_text (seed, "-3");
  g_assert_true (gtk_widget_has_css_class (GTK_WIDGET (seed), "error"));
  g_signal_emit_by_name (seed, "apply");
  assert_kept (simulation, 42);
  gtk_editable_set_text (seed, "7");
  g_assert_false (gtk_widget_has_css_class (GTK_WIDGET (seed), "error"));
  g_signal_emit_by_name (seed, "apply");
  assert_kept (simulation, 7);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_cmpstr (gtk_editable_get_text (seed), ==, "42");
  ui_fixture_close (window);
}

static void
apply_text (GtkEditable *row, const char *text)
{
  gtk_editable_set_text (row, text);
  g_signal_emit_by_name (row, "apply");
}

static void
test_ids (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  GtkEditable *ids = ui_fixture_get_child (window, "ids");
  GtkWidget *error = ui_fixture_get_child (window, "ids_error");

  g_assert_cmpstr (gtk_editable_get_text (ids), ==, "1..7");
  apply_text (ids, "3, 3");
  g_assert_true (gtk_widget_get_visible (error));
  g_assert_cmpstr (gtk_label_get_label (GTK_LABEL (error)), ==, "Id 3 appears twice; ids must be distinct");
  apply_text (ids, "P10-P16");
  g_assert_false (gtk_widget_get_visible (error));
  g_assert_cmpstr (gtk_editable_get_text (ids), ==, "10..16");
  assert_kept (simulation, 42);
  apply_text (ids, "3, 32, 0");
  g_assert_cmpfloat (gtk_spin_button_get_value (ui_fixture_get_child (window, "nodes")), ==, 3);
  adw_combo_row_set_selected (ui_fixture_get_child (window, "algorithm"), 1);
  gtk_spin_button_set_value (ui_fixture_get_child (window, "nodes"), 4);
  g_assert_cmpstr (gtk_editable_get_text (ids), ==, "3,32,0,33");
  ui_fixture_close (window);
}

static void
test_sites (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  GtkEditable *sites = ui_fixture_get_child (window, "sites");
  GtkWidget *error = ui_fixture_get_child (window, "sites_error");

  apply_text (sites, "East: 1-3 | West: 3-7");
  g_assert_cmpstr (gtk_label_get_label (GTK_LABEL (error)), ==, "Node 3 is in two sites: “East” and “West”");
  apply_text (sites, "East: 1-3 | West: 4-7");
  g_assert_false (gtk_widget_get_visible (error));
  assert_kept (simulation, 42);
  gtk_spin_button_set_value (ui_fixture_get_child (window, "nodes"), 5);
  g_assert_cmpstr (gtk_editable_get_text (sites), ==, "East: 1,2,3 | West: 4,5");
  ui_fixture_close (window);
}

static void
test_given (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 300 * ELECTOR_MSEC);
  GtkWindow *window = open_setup (simulation);
  GtkEditable *logs = ui_fixture_get_child (window, "logs"), *down = ui_fixture_get_child (window, "down");
  AdwComboRow *algorithm = ui_fixture_get_child (window, "algorithm");
  GtkSpinButton *nodes = ui_fixture_get_child (window, "nodes");
  GtkLabel *error = ui_fixture_get_child (window, "given_error");

  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (logs)));
  apply_text (down, "2");
  assert_kept (simulation, 42);
  g_assert_false (elector_status_is_up (&elector_simulation_get_state (simulation)->nodes[1].status));
  adw_combo_row_set_selected (algorithm, 1);
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (logs)));
  apply_text (logs, "2 1 | 1");
  g_assert_true (g_str_has_prefix (gtk_label_get_label (error), "The log of node 1: the term falls"));
  g_assert_cmpfloat (gtk_spin_button_get_value (nodes), ==, 7);
  apply_text (logs, "1,2|1|-");
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (error)));
  g_assert_cmpfloat (gtk_spin_button_get_value (nodes), ==, 3);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->nodes[2].status.term, ==, 2);
  gtk_spin_button_set_value (nodes, 4);
  g_assert_cmpstr (gtk_editable_get_text (logs), ==, "1 2 | 1 | - | -");
  adw_combo_row_set_selected (algorithm, 0);
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "This algorithm starts without the logs"));
  g_assert_cmpstr (gtk_editable_get_text (down), ==, "2");
  ui_fixture_close (window);
}

static void
run_protocol (ElectorSimulation *simulation, const ElectorProtocol *protocol)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (protocol, 3, 1);

  elector_simulation_set_scenario (simulation, scenario);
}

/* An algorithm comes while the window is open, has a parameter without a unit, and is replaced by a new version. */
static void
test_new_algorithm (void)
{
  static ElectorParameter parameters[ELECTOR_MAX_PARAMETERS];
  static ElectorProtocol first, second;
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 0);
  GtkWindow *window = open_setup (simulation);
  AdwComboRow *algorithm = ui_fixture_get_child (window, "algorithm");
  guint n = elector_registry_get_n_protocols ();
  GtkEditable *row;

  first = *get_system (simulation)->protocol;
  memcpy (parameters, first.parameters, first.n_parameters * sizeof *parameters);
  parameters[0].is_number = TRUE;
  parameters[0].standard = (ElectorRange) { 3000000, 3000000 };
  first.parameters = parameters;
  first.id = "mine";
  first.name = "Mine";
  first.summary = "Prefers a < b & c.";
  run_protocol (simulation, &first);
  g_assert_cmpuint (adw_combo_row_get_selected (algorithm), ==, n);
  row = GTK_EDITABLE (ui_fixture_find (ui_fixture_get_child (window, "parameters"), ADW_TYPE_ENTRY_ROW));
  g_assert_cmpstr (gtk_editable_get_text (row), ==, "3");
  apply_text (row, "2s");
  g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (window, "parameter_error")));
  apply_text (row, "2.5");
  g_assert_cmpint (get_system (simulation)->parameters[0].low, ==, 2500000);

  second = first;
  second.name = "Mine, again";
  g_assert_true (elector_registry_add (&first, NULL) && elector_registry_add (&second, NULL));
  adw_combo_row_set_selected (algorithm, 0);
  g_assert_cmpstr (gtk_string_list_get_string (GTK_STRING_LIST (adw_combo_row_get_model (algorithm)), n), ==,
                   "Mine, again");
  adw_combo_row_set_selected (algorithm, n);
  g_assert_true (get_system (simulation)->protocol == &second);
  ui_fixture_close (window);
}

/* --- What a rule is for --- */

static void
find_purpose_cb (GSimpleAction *action, GVariant *parameter, char **asked)
{
  const char *algorithm, *rule;

  g_variant_get (parameter, "(&s&s)", &algorithm, &rule);
  *asked = g_strconcat (algorithm, " ", rule, NULL);
}

/* The window that it belongs to is asked, and it goes out of the way. */
static void
test_purpose (void)
{
  g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (SYSTEM, 0);
  GtkWidget *parent = ui_fixture_show (gtk_label_new (NULL), 300, 300);
  GtkWindow *window = open_setup (simulation);
  GtkWidget *rules = ui_fixture_get_child (window, "bugs"), *button;
  g_autoptr (GSimpleActionGroup) group = g_simple_action_group_new ();
  g_autoptr (GSimpleAction) action = g_simple_action_new ("find-purpose", G_VARIANT_TYPE ("(ss)"));
  g_autofree char *asked = NULL;

  g_signal_connect (action, "activate", G_CALLBACK (find_purpose_cb), &asked);
  g_action_map_add_action (G_ACTION_MAP (group), G_ACTION (action));
  gtk_widget_insert_action_group (parent, "win", G_ACTION_GROUP (group));
  gtk_window_set_transient_for (window, GTK_WINDOW (parent));
  button = ui_fixture_find (rules, GTK_TYPE_BUTTON);
  g_object_add_weak_pointer (G_OBJECT (window), (gpointer *) &window);
  g_signal_emit_by_name (button, "clicked");
  g_assert_cmpstr (asked, ==, "bully restart-while-running");
  ui_fixture_iterate ();
  g_assert_null (window);
  ui_fixture_close (GTK_WINDOW (parent));
}

static void
test_sizes (void)
{
  static const struct
  {
    const char *scenario;
    guint n_nodes;
  } cases[] = { { "[run]\nnodes=5\n", 4 },
                { "[run]\nnodes=5\n[faults]\n1=1s crash 5\n", 5 },
                { "[run]\nnodes=1\n", 2 },
                { "[run]\nnodes=40\n[faults]\n1=1s crash 40\n", 32 } };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (cases[i].scenario, 0);
      GtkWindow *window = open_setup (simulation);

      adw_combo_row_set_selected (ui_fixture_get_child (window, "algorithm"),
                                  (guint) elector_registry_get_index (elector_registry_find_protocol ("kafka-partition")));
      apply_text (ui_fixture_get_child (window, "ids"), "1..33");
      g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (window, "ids_error")));
      g_assert_cmpuint (get_system (simulation)->n_nodes, ==, cases[i].n_nodes);
      gtk_spin_button_set_value (ui_fixture_get_child (window, "nodes"), 1);
      g_assert_cmpuint (get_system (simulation)->n_nodes, ==, 2);
      ui_fixture_close (window);
    }
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);

  g_test_add_func ("/network/loss", test_loss);
  g_test_add_func ("/network/close", test_close);
  g_test_add_func ("/network/delay", test_delay);
  g_test_add_func ("/network/heal", test_heal);
  g_test_add_func ("/network/client", test_client);
  g_test_add_func ("/controls/write", test_write);
  g_test_add_func ("/controls/play-label", test_play_label);
  g_test_add_func ("/setup/pre-vote", test_pre_vote);
  g_test_add_func ("/setup/order", test_order);
  g_test_add_func ("/setup/fixed-timeout", test_fixed_timeout);
  g_test_add_func ("/setup/implied", test_implied);
  g_test_add_func ("/setup/parameter-of-option", test_parameter_of_option);
  g_test_add_func ("/setup/rules", test_rules);
  g_test_add_func ("/setup/description", test_description);
  g_test_add_func ("/setup/algorithms", test_algorithms);
  g_test_add_func ("/setup/done", test_done);
  g_test_add_func ("/setup/nodes", test_nodes);
  g_test_add_func ("/setup/seed", test_seed);
  g_test_add_func ("/setup/purpose", test_purpose);
  g_test_add_func ("/setup/ids", test_ids);
  g_test_add_func ("/setup/sites", test_sites);
  g_test_add_func ("/setup/given", test_given);
  g_test_add_func ("/setup/new-algorithm", test_new_algorithm);
  g_test_add_func ("/setup/sizes", test_sizes);
  return g_test_run ();
}
