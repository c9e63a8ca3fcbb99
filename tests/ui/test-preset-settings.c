/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A product's own settings, in the Lab. */

#include "run/elector-library.h"
#include "scene/forecast-plot.h"
#include "ui-fixture.h"
#include "ui/pages/lab/elector-member-grid.h"
#include "ui/widgets/elector-plot.h"
#include "ui/pages/lab/elector-settings-view.h"
#include "ui/widgets/elector-preset-form.h"
#include "ui/widgets/speech.h"

#define N_RUNS 10
#define SITES "Sites"
#define TIMEOUT "election-timeout (ms)"
#define HEARTBEAT "heartbeat-interval (ms)"

static gpointer
get_field (gpointer parent, const char *title)
{
  return gtk_label_get_mnemonic_widget (GTK_LABEL (ui_fixture_find_label (parent, title)));
}

static gboolean
shows (gpointer widget, const char *text)
{
  if (GTK_IS_LABEL (widget))
    return gtk_widget_is_visible (widget) && strstr (gtk_label_get_text (widget), text) != NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows (child, text))
      return TRUE;
  return FALSE;
}

static void
assert_refused (gpointer parent, const char *title, gboolean is_refused)
{
  gtk_test_accessible_assert_state (get_field (parent, title), GTK_ACCESSIBLE_STATE_INVALID, is_refused);
}

static void
assert_timeout (ElectorSimulation *simulation, int low_ms, int high_ms)
{
  const ElectorConfig *config = elector_scenario_get_config (elector_simulation_get_scenario (simulation));
  ElectorRange range = config->parameters[elector_protocol_find_parameter (config->protocol, "election-timeout")];

  g_assert_cmpint (range.low, ==, low_ms * ELECTOR_MSEC);
  g_assert_cmpint (range.high, ==, high_ms * ELECTOR_MSEC);
}

/* --- The Lab --- */

typedef struct
{
  ElectorWindow *window;
  gpointer view;
  gpointer plot;
} Lab;

static gboolean
is_idle (gpointer view)
{
  return !elector_settings_view_is_busy (view);
}

static void
show_preset (Lab *lab, const char *id)
{
  g_assert_true (gtk_widget_activate_action (lab->view, "win.show-preset", "s", id));
  ui_fixture_wait_mapped (lab->view);
  ui_fixture_wait_until (is_idle, lab->view);
}

static void
open_lab (Lab *lab, gconstpointer unused)
{
  lab->window = ui_fixture_open_window ();
  lab->view = ui_fixture_find (GTK_WIDGET (lab->window), ELECTOR_TYPE_SETTINGS_VIEW);
  lab->plot = ui_fixture_find (lab->view, ELECTOR_TYPE_PLOT);
  g_assert_true (is_idle (lab->view));
  elector_settings_view_set_runs (lab->view, N_RUNS);
  show_preset (lab, "etcd");
}

static void
close_lab (Lab *lab, gconstpointer unused)
{
  ui_fixture_close (GTK_WINDOW (lab->window));
}

static void
type (Lab *lab, const char *title, const char *text)
{
  gtk_editable_set_text (get_field (lab->view, title), text);
  ui_fixture_wait_until (is_idle, lab->view);
}

static GtkSpinButton *
get_cell (Lab *lab, guint site, guint role)
{
  return elector_member_grid_get_button (ui_fixture_get_child (lab->view, "members"), site, role);
}

static void
test_from_setup (Lab *lab, gconstpointer unused)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (
      "[elector]\nversion=1\n[run]\npreset=kubernetes\nnodes=2\n[settings]\nLeaseDuration=20s\nReleaseOnCancel=true\n",
      -1, "lease", NULL);
  ElectorSimulation *simulation = ui_fixture_get_simulation (lab->window);

  elector_simulation_set_scenario (simulation, scenario);
  ui_fixture_do (simulation, "delay 10ms");
  ui_fixture_do (simulation, "packet-loss 1%");
  ui_fixture_act (lab->window, "win.show-forecast");
  ui_fixture_wait_until (is_idle, lab->view);
  g_assert_true (shows (lab->view, "lease-duration=20s"));
  g_assert_true (gtk_switch_get_active (get_field (lab->view, "ReleaseOnCancel")));
  g_assert_cmpstr (gtk_editable_get_text (get_field (lab->view, "Latency")), ==, "10ms");
  g_assert_cmpstr (gtk_editable_get_text (get_field (lab->view, "Packet Loss")), ==, "1%");
  g_assert_cmpint (gtk_spin_button_get_value_as_int (get_cell (lab, 1, 0)), ==, 2);
  g_assert_false (shows (lab->window, "leaves out"));
  type (lab, "Packet Loss", "much");
  assert_refused (lab->view, "Packet Loss", TRUE);
  ui_fixture_do (simulation, "stall 1s every 30s");
  ui_fixture_act (lab->window, "win.show-forecast");
  g_assert_true (shows (lab->window, "leaves out: stalls"));
}

/* The form has no field for the setting, so its forecast would be that of the default. */
static void
test_unmodeled_setting (Lab *lab, gconstpointer unused)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (
      "[elector]\nversion=1\n[run]\npreset=kubernetes\n[settings]\nleader-elect=false\n", -1, "alone", NULL);

  elector_simulation_set_scenario (ui_fixture_get_simulation (lab->window), scenario);
  ui_fixture_act (lab->window, "win.show-forecast");
  g_assert_true (shows (lab->window, "No forecast: leader-elect is not modeled"));
  g_assert_false (shows (lab->view, "lease-duration"));
}

static void
take_over (Lab *lab, const char *product)
{
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (lab->window), "win.choose-product", "s", product));
  ui_fixture_act (lab->window, "win.show-forecast");
  ui_fixture_wait_mapped (lab->view);
}

static const char *
read_field (Lab *lab, const char *title)
{
  return gtk_editable_get_text (get_field (lab->view, title));
}

static void
restore (Lab *lab)
{
  g_assert_true (shows (lab->view, "Restore My Form"));
  g_signal_emit_by_name (ui_fixture_get_child (lab->view, "restore_button"), "clicked");
}

/* One click brings back the form of every system, however many runs have replaced it since. */
static void
test_restore_form (Lab *lab, gconstpointer unused)
{
  take_over (lab, "etcd");
  g_assert_false (shows (lab->view, "Restore My Form"));
  show_preset (lab, "mongodb");
  gtk_spin_button_set_value (get_cell (lab, 1, 1), 1);
  show_preset (lab, "etcd");
  gtk_spin_button_set_value (get_field (lab->view, SITES), 2);
  gtk_spin_button_set_value (get_cell (lab, 2, 0), 2);
  gtk_editable_set_text (get_field (lab->view, TIMEOUT), "5s");
  gtk_editable_set_text (get_field (lab->view, "Round Trip"), "80ms");
  gtk_editable_set_text (get_field (lab->view, "Packet Loss"), "half typed");
  take_over (lab, "etcd");
  g_assert_cmpstr (read_field (lab, TIMEOUT), ==, "1000");
  take_over (lab, "mongodb");
  g_assert_cmpint (gtk_spin_button_get_value_as_int (get_cell (lab, 1, 1)), ==, 0);

  /* A form that was edited in between is kept too. */
  gtk_editable_set_text (get_field (lab->view, "Round Trip"), "7ms");
  take_over (lab, "kubernetes");
  restore (lab);
  g_assert_cmpstr (read_field (lab, "Round Trip"), ==, "7ms");

  restore (lab);
  g_assert_false (shows (lab->view, "Restore My Form"));
  g_assert_cmpstr (read_field (lab, TIMEOUT), ==, "5s");
  g_assert_cmpstr (read_field (lab, SITES), ==, "2");
  g_assert_cmpstr (read_field (lab, "Round Trip"), ==, "80ms");
  g_assert_cmpstr (read_field (lab, "Packet Loss"), ==, "half typed");
  g_assert_cmpint (gtk_spin_button_get_value_as_int (get_cell (lab, 2, 0)), ==, 2);
  show_preset (lab, "mongodb");
  g_assert_cmpint (gtk_spin_button_get_value_as_int (get_cell (lab, 1, 1)), ==, 1);
}

/* setting may be NULL. */
static ElectorForecast *
forecast_etcd (const char *setting)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_preset (elector_preset_find ("etcd", NULL), 3,
                                                                      (const char *[]) { setting, NULL }, NULL, NULL);

  return elector_forecast_new (&(ElectorForecastPlan) { .scenario = scenario, .n_runs = N_RUNS, .n_jobs = 1 }, NULL,
                               NULL);
}

static void
check_figures (Lab *lab)
{
  type (lab, TIMEOUT, "5s");
  for (guint curve = 0; curve < 2; curve++)
    {
      g_autoptr (ElectorForecast) expected = forecast_etcd (curve == 0 ? "election-timeout=5000" : NULL);
      GArray *dots = elector_plot_scene_get_curve (elector_plot_get_scene (lab->plot), curve)->dots;

      for (ElectorForecastFigure figure = ELECTOR_FORECAST_SURVIVED; figure <= ELECTOR_FORECAST_DEPOSED; figure++)
        {
          g_autofree char *text = elector_forecast_format_figure (expected, figure);

          g_assert_true (shows (lab->view, text));
        }
      g_assert_cmpuint (dots->len, <=, 18);
      g_assert_cmpfloat (g_array_index (dots, ElectorPlotDot, 0).x, ==,
                         (double) expected->pause.survived / ELECTOR_SEC);
      g_assert_cmpfloat (g_array_index (dots, ElectorPlotDot, dots->len - 1).x, ==,
                         (double) expected->pause.deposed / ELECTOR_SEC);
    }
  type (lab, "_Pause (s)", "4");
  g_assert_true (shows (lab->view, "A pause of 4 s deposed the leader in 0% of the runs. Defaults: 100%"));
}

static GtkWidget *
find_row (Lab *lab, const char *text)
{
  GtkWidget *row = gtk_widget_get_first_child (ui_fixture_find (lab->view, GTK_TYPE_LIST_BOX));

  while (row != NULL && !shows (row, text))
    row = gtk_widget_get_next_sibling (row);
  return row;
}

static void
assert_outcome (Lab *lab, const char *failure, const char *outcome, const char *css_class)
{
  GtkWidget *label = ui_fixture_find_label (find_row (lab, failure), outcome);

  g_assert_true (gtk_widget_has_css_class (gtk_widget_get_parent (label), css_class));
}

/* The table comes before the pauses, whose arrival leaves the focus in its row. */
static void
test_table (Lab *lab, gconstpointer unused)
{
  gtk_spin_button_set_value (get_field (lab->view, SITES), 2);
  gtk_spin_button_set_value (get_cell (lab, 1, 0), 2);
  while (find_row (lab, "Site A") == NULL && !is_idle (lab->view))
    g_main_context_iteration (NULL, TRUE);
  g_assert_false (shows (lab->view, "survives a pause"));
  gtk_widget_grab_focus (find_row (lab, "Site A"));
  ui_fixture_wait_until (is_idle, lab->view);
  g_assert_true (gtk_widget_is_focus (find_row (lab, "Site A")));
  assert_outcome (lab, "follower", "Keeps working", "success");
  assert_outcome (lab, "Site A", "Down", "error");
  assert_outcome (lab, "Site B", "Recovers", "accent");
  g_assert_true (shows (find_row (lab, "Site A"), "majority"));
  g_assert_true (shows (find_row (lab, "Site B"), "30% of runs"));

  for (guint i = 0; i < 2; i++)
    {
      ui_fixture_act (lab->window, "win.hall");
      g_assert_true (gtk_widget_get_mapped (find_row (lab, "Site B")));
      g_assert_cmpint (gtk_widget_get_mapped (GTK_WIDGET (get_cell (lab, 1, 0))), ==, i == 1);
    }

  ElectorSimulation *simulation = ui_fixture_get_simulation (lab->window);

  gtk_widget_activate (find_row (lab, "Site A"));
  elector_simulation_seek_time (simulation, elector_simulation_get_time (simulation) + ELECTOR_SEC);
  for (guint i = 0; i < 3; i++)
    g_assert_cmpint (elector_simulation_get_state (simulation)->nodes[i].status.condition == ELECTOR_CONDITION_CRASHED,
                     ==, i < 2);
}

static void
test_arbiter (Lab *lab, gconstpointer unused)
{
  show_preset (lab, "mongodb");
  gtk_spin_button_set_value (get_field (lab->view, SITES), 3);
  gtk_spin_button_set_value (get_cell (lab, 3, 3), 1);
  for (guint site = 1; site <= 3; site++)
    gtk_spin_button_set_value (get_cell (lab, site, 0), 0);
  ui_fixture_wait_until (is_idle, lab->view);
  g_assert_true (shows (lab->view, "none of these members can be the leader"));
  for (guint site = 1; site <= 2; site++)
    gtk_spin_button_set_value (get_cell (lab, site, 0), 2);
  ui_fixture_wait_until (is_idle, lab->view);
  assert_outcome (lab, "Site B", "Degraded", "warning");
  assert_outcome (lab, "Site C", "Keeps working", "success");
  g_assert_false (shows (lab->view, "survives a pause"));
  gtk_widget_activate (find_row (lab, "Site B"));
  g_assert_true (gtk_widget_get_mapped (lab->view));
}

static void
test_brokers (Lab *lab, gconstpointer unused)
{
  show_preset (lab, "kafka-partition");
  gtk_spin_button_set_value (get_cell (lab, 1, 0), 0);
  gtk_spin_button_set_value (get_cell (lab, 1, 1), 6);
  ui_fixture_wait_until (is_idle, lab->view);
  g_assert_true (shows (lab->view, "This assumes replication factor 3"));
  g_assert_true (shows (lab->view, "assumed: replication.factor=3"));
  g_assert_false (shows (lab->view, "--set"));
  gtk_spin_button_set_value (elector_member_grid_get_factor_button (ui_fixture_get_child (lab->view, "members")), 1);
  ui_fixture_wait_until (is_idle, lab->view);
  assert_outcome (lab, "leader’s host is lost", "Down", "error");
}

static void
check_stop (Lab *lab)
{
  gtk_spin_button_set_value (get_cell (lab, 1, 0), 51);
  while (!shows (lab->view, "Simulating") && !is_idle (lab->view))
    g_main_context_iteration (NULL, TRUE);
  g_assert_true (shows (ui_fixture_get_child (lab->view, "warning"), "members"));
  for (guint i = 0; i < 2; i++)
    {
      g_signal_emit_by_name (ui_fixture_get_child (lab->view, "stop_button"), "clicked");
      g_assert_cmpint (is_idle (lab->view), ==, i == 0);
      g_assert_true (shows (lab->view, "(old)"));
    }
}

static void
check_typed (Lab *lab)
{
  gtk_spin_button_set_value (get_cell (lab, 1, 0), 2);
  gtk_editable_set_text (get_field (lab->view, TIMEOUT), "5s");
  show_preset (lab, "kafka");
  gtk_spin_button_set_value (get_cell (lab, 1, 0), 7);
  show_preset (lab, "etcd");
  g_assert_cmpint (gtk_spin_button_get_value_as_int (get_cell (lab, 1, 0)), ==, 2);
  g_assert_cmpstr (gtk_editable_get_text (get_field (lab->view, TIMEOUT)), ==, "5s");
}

static void
check_old_result (Lab *lab)
{
  static const char *const cases[][3] = { { TIMEOUT, "50", "1000" }, { "Latency", "2ms..", "3ms" } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      type (lab, cases[i][0], cases[i][1]);
      assert_refused (lab->view, cases[i][0], TRUE);
      g_assert_cmpint (shows (lab->view, "at least 5 times"), ==, i == 0);
      g_assert_true (shows (lab->view, "(old)"));
      g_assert_nonnull (elector_plot_get_scene (lab->plot));
      type (lab, cases[i][0], cases[i][2]);
      assert_refused (lab->view, cases[i][0], FALSE);
      g_assert_false (shows (lab->view, "(old)"));
    }
}

static void
test_round_trip (Lab *lab, gconstpointer unused)
{
  type (lab, "Round Trip", "80ms");
  g_assert_true (shows (lab->view, "A round trip between any two members takes 80ms."));
  /* A graceful stop takes three messages of about 43 ms. */
  g_assert_true (shows (lab->view, "129 ms") || shows (lab->view, "128 ms") || shows (lab->view, "130 ms"));
  type (lab, "Round Trip", "-1s");
  assert_refused (lab->view, "Round Trip", TRUE);
  type (lab, "Round Trip", "");
  assert_refused (lab->view, "Round Trip", FALSE);
  g_assert_false (shows (lab->view, "A round trip"));
}

static void
check_open_dot (Lab *lab)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (lab->window);
  gboolean handled = FALSE;

  type (lab, TIMEOUT, "5000");
  for (guint i = 0; i < 2; i++)
    g_signal_emit_by_name (ui_fixture_find_controller (lab->plot, GTK_TYPE_EVENT_CONTROLLER_KEY), "key-pressed",
                           i == 0 ? GDK_KEY_Right : GDK_KEY_Return, 0, 0, &handled);
  assert_timeout (simulation, 4900, 9900);
  g_assert_cmpint (elector_simulation_get_time (simulation), >=,
                   elector_scenario_get_start (elector_simulation_get_scenario (simulation)));
}

static void
test_hidden (Lab *lab, gconstpointer unused)
{
  gtk_editable_set_text (get_field (lab->view, TIMEOUT), "5000");
  g_assert_false (is_idle (lab->view));
  gtk_widget_activate_action (lab->view, "win.show-page", "s", "simulate");
  g_assert_true (is_idle (lab->view));
  show_preset (lab, "etcd");
  g_assert_true (shows (lab->view, "Defaults: "));
}

static void
test_all_presets (Lab *lab, gconstpointer unused)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    {
      const ElectorSystemPreset *preset = elector_preset_get (i);

      show_preset (lab, preset->id);
      g_assert_true (shows (lab->view, "with the default settings"));
      gtk_expander_set_expanded (GTK_EXPANDER (ui_fixture_find (lab->view, GTK_TYPE_EXPANDER)), TRUE);
      for (guint k = 0; preset->limits[k] != NULL; k++)
        g_assert_true (shows (lab->view, preset->limits[k]));
      g_assert_cmpint (shows (lab->view, "survives a server outage"), ==, g_str_equal (preset->id, "kubernetes"));
      if (g_str_equal (preset->id, "mongodb"))
        g_assert_true (shows (find_row (lab, "leader’s host is lost"), "[2]"));
      if (g_str_equal (preset->id, "kafka-partition"))
        assert_outcome (lab, "controller is lost", "Keeps working", "warning");
      for (guint k = 0; k < preset->n_settings; k++)
        g_assert_true (shows (ui_fixture_get_child (lab->view, "form"), preset->settings[k].name));
    }
}

static void
said_cb (GString *heard, const char *text)
{
  g_string_append (heard, text);
}

static gboolean
has_comparison (gpointer heard)
{
  return strstr (((GString *) heard)->str, "Defaults: ") != NULL;
}

static void
check_speech (Lab *lab)
{
  g_autoptr (GString) heard = g_string_new (NULL);
  g_autoptr (ElectorForecast) expected = forecast_etcd ("election-timeout=5000");
  g_autofree char *headline = elector_forecast_format_headline (expected);

  g_signal_connect_swapped (elector_speech_get (), "said", G_CALLBACK (said_cb), heard);
  type (lab, TIMEOUT, "5000");
  ui_fixture_wait_until (has_comparison, heard);
  g_assert_nonnull (strstr (heard->str, headline));
  g_signal_handlers_disconnect_by_data (elector_speech_get (), heard);
}

/* These checks share a window and its cached forecasts, which cost more than they do. */
static void
test_pauses (Lab *lab, gconstpointer unused)
{
  check_speech (lab);
  check_figures (lab);
  check_open_dot (lab);
}

static void
test_form (Lab *lab, gconstpointer unused)
{
  check_old_result (lab);
  check_stop (lab);
  check_typed (lab);
}

/* The longest pause that was tried did not depose every leader. */
static void
test_share (void)
{
  static const char *const expected[] = { "0%", "0%", "0%", "0% to 30%", "30%", "30% to 100%", "30% to 100%" };
  ElectorForecastPoint pauses[] = { { .n_deposed = 0 }, { .n_deposed = 3 } };
  const ElectorForecast forecast = { .n_runs = 10, .pause.step = 2, .pause.points = pauses, .pause.n_points = 2 };

  for (guint pause = 0; pause < G_N_ELEMENTS (expected); pause++)
    {
      g_autofree char *share = elector_forecast_format_share (&forecast, pause);

      g_assert_cmpstr (share, ==, expected[pause]);
    }
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add ("/lab/table", Lab, NULL, open_lab, test_table, close_lab);
  g_test_add ("/lab/arbiter", Lab, NULL, open_lab, test_arbiter, close_lab);
  g_test_add ("/lab/brokers", Lab, NULL, open_lab, test_brokers, close_lab);
  g_test_add ("/lab/round-trip", Lab, NULL, open_lab, test_round_trip, close_lab);
  g_test_add ("/lab/pauses", Lab, NULL, open_lab, test_pauses, close_lab);
  g_test_add ("/lab/form", Lab, NULL, open_lab, test_form, close_lab);
  g_test_add ("/lab/hidden", Lab, NULL, open_lab, test_hidden, close_lab);
  g_test_add ("/lab/all-presets", Lab, NULL, open_lab, test_all_presets, close_lab);
  g_test_add_func ("/lab/share", test_share);
  g_test_add ("/lab/from-setup", Lab, NULL, open_lab, test_from_setup, close_lab);
  g_test_add ("/lab/unmodeled-setting", Lab, NULL, open_lab, test_unmodeled_setting, close_lab);
  g_test_add ("/lab/restore-form", Lab, NULL, open_lab, test_restore_form, close_lab);
  return g_test_run ();
}
