/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The network's popover and the controls. */

#include "ui/views/controls/elector-client-box.h"
#include "ui/views/controls/elector-controls.h"
#include "ui/widgets/elector-quality.h"
#include "ui/views/controls/elector-troubles.h"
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
  return g_test_run ();
}
