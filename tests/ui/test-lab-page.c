/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/pages/lab/elector-lab-page.h"

#include "scene/plot-scene.h"
#include "ui/pages/lab/elector-experiment-view.h"
#include "ui/widgets/elector-plot.h"
#include "ui-fixture.h"

#include <glib/gstdio.h>
#include <math.h>
#include <string.h>

#define SYSTEM "[run]\nnodes=4\nseed=1\n"

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *page;
  GtkWidget *view;
  ElectorScenario *shown; /* what somebody wanted to see, or NULL */
  gint64 time;
} Lab;

static void
show_run_cb (Lab *self, ElectorScenario *scenario, gint64 time, gboolean plays)
{
  g_assert_true (plays);
  g_set_object (&self->shown, scenario);
  self->time = time;
}

static void select_entry (Lab *self, guint entry);

static void
lab_init (Lab *self, int width)
{
  *self = (Lab) { .simulation = ui_fixture_simulate (SYSTEM, 0), .page = g_object_new (ELECTOR_TYPE_LAB_PAGE, NULL) };
  elector_view_set_simulation (self->page, self->simulation);
  g_signal_connect_swapped (self->page, "show-run", G_CALLBACK (show_run_cb), self);
  self->view = ui_fixture_get_child (self->page, "experiment");
  ui_fixture_show (self->page, width, 700);
  select_entry (self, 0);
}

static void
lab_clear (Lab *self)
{
  ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (self->page)));
  g_clear_object (&self->shown);
  g_object_unref (self->simulation);
}

static void
select_entry (Lab *self, guint entry)
{
  GtkListBox *list = ui_fixture_get_child (self->page, "experiments");

  gtk_list_box_select_row (list, gtk_list_box_get_row_at_index (list, (int) entry));
}

static void
start (Lab *self, guint n_runs)
{
  gtk_spin_button_set_value (ui_fixture_get_child (self->view, "runs"), n_runs);
  g_assert_true (gtk_widget_activate_action (self->view, "experiment.run", NULL));
}

static gboolean
is_done (gpointer view)
{
  return gtk_widget_get_visible (ui_fixture_get_child (view, "outcome"));
}

static ElectorPlot *
get_plot (Lab *self)
{
  return ui_fixture_get_child (self->view, "plot");
}

/* How many pixels of a widget it paints itself. */
static guint
count_painted (GtkWidget *widget)
{
  int width = gtk_widget_get_width (widget), height = gtk_widget_get_height (widget);
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, width, height);
  cairo_t *cr = cairo_create (surface);
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  GskRenderNode *node;
  const guchar *pixels;
  guint n = 0;

  GTK_WIDGET_GET_CLASS (widget)->snapshot (widget, snapshot);
  node = gtk_snapshot_free_to_node (snapshot);
  if (node != NULL)
    gsk_render_node_draw (node, cr);
  cairo_surface_flush (surface);
  pixels = cairo_image_surface_get_data (surface);
  for (int i = 0; i < height * cairo_image_surface_get_stride (surface); i++)
    n += pixels[i] > 0;
  g_clear_pointer (&node, gsk_render_node_unref);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
  return n;
}

/* Every experiment can be made, and each of its curves is drawn; before that there is nothing but a sentence. */
static void
test_all (void)
{
  Lab lab;

  lab_init (&lab, 1200);
  for (guint i = 0; i < elector_experiment_view_get_n_entries (ELECTOR_EXPERIMENT_VIEW (lab.view)); i++)
    {
      const ElectorPlotScene *scene;
      guint n_dots = 0;

      select_entry (&lab, i);
      g_assert_false (is_done (lab.view));
      g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "outcome")));
      start (&lab, 4);
      ui_fixture_wait_until (is_done, lab.view);
      scene = elector_plot_get_scene (get_plot (&lab));
      g_assert_cmpuint (scene->curves->len, >=, 2);
      for (guint k = 0; k < scene->curves->len; k++)
        n_dots += elector_plot_scene_get_curve (scene, k)->dots->len;
      g_assert_cmpuint (n_dots, >=, 2 * scene->curves->len); /* some runs are given up */
      ui_fixture_wait_frame (GTK_WIDGET (get_plot (&lab)));
      g_assert_cmpuint (count_painted (GTK_WIDGET (get_plot (&lab))), >, 5000);
      g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "outcome")));
    }
  select_entry (&lab, 0); /* what came out is still there */
  g_assert_true (is_done (lab.view));
  lab_clear (&lab);
}

/* How much larger the i-th value of one setting is than that of another, in percent of the runs. */
static double
compare (const ElectorResults *results, guint one, guint other, guint percent)
{
  g_autofree guint *runs = elector_results_sort (results, one), *others = elector_results_sort (results, other);
  guint rank = elector_results_get_rank (results->n, percent);

  return (double) elector_results_get_value (results, one, runs[rank])
         / (double) elector_results_get_value (results, other, others[rank]);
}

static ElectorResults *
make (const char *preset, guint n_runs)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset (preset);
  ElectorResults *results;

  experiment->n_runs = n_runs;
  results = elector_results_new (experiment, 1, 1, NULL);
  elector_results_run (results, 2, NULL);
  return results;
}

/* What is said above a plot is what comes out. */
static void
test_findings (void)
{
  g_autoptr (ElectorResults) timeouts = make ("raft-timeouts", 100), far = make ("raft-wan", 100);
  g_autoptr (ElectorResults) heartbeat = make ("heartbeat", 40), messages = make ("messages", 10);

  g_assert_cmpfloat (compare (timeouts, 1, 3, 50), >, 10); /* nearly equal timeouts, and spread ones */
  g_assert_cmpfloat (compare (far, 1, 0, 50), <, 1.2);
  g_assert_cmpfloat (compare (far, 1, 0, 90), >, 1.2);
  for (guint first = 0, i = 1; i < heartbeat->experiment->settings->len; i++)
    if (elector_results_plot_get_curve (heartbeat->experiment, i)
        != elector_results_plot_get_curve (heartbeat->experiment, first))
      first = i;
    else if (i - first >= 3) /* neighbors differ less than chance lets them */
      g_assert_cmpfloat (compare (heartbeat, i, i - 3, 50), >, 1);
  g_assert_cmpstr (elector_experiment_get_setting (messages->experiment, 17)->x_text, ==, "50");
  g_assert_cmpfloat (compare (messages, 8, 17, 50), >, 10); /* the lowest node of bully, and the highest */
}

/* Every run that was not given up is a dot, at its value, and in the row of its setting, however many there are. */
#define N_RUNS 500

static void
test_rows (void)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("raft-timeouts");
  g_autoptr (ElectorResults) results = NULL;
  g_autoptr (ElectorPlotScene) scene = NULL, curves = NULL;

  experiment->n_runs = N_RUNS;
  results = elector_results_new (experiment, 1, 1, NULL);
  elector_results_run (results, 2, NULL);
  scene = elector_results_plot_new_rows (results);
  curves = elector_results_plot_new (results);
  g_assert_cmpuint (scene->curves->len, ==, experiment->settings->len);
  for (guint i = 0; i < scene->curves->len; i++)
    {
      GArray *dots = elector_plot_scene_get_curve (scene, i)->dots;
      guint n_late = 0;

      for (guint run = 0; run < N_RUNS; run++)
        n_late += elector_results_is_late (results, i, run);
      g_assert_cmpuint (dots->len, ==, N_RUNS - n_late);
      g_assert_cmpuint (elector_plot_scene_get_curve (curves, i)->dots->len, ==, N_RUNS - n_late);
      for (guint k = 0; k < dots->len; k++)
        {
          const ElectorPlotDot *dot = &g_array_index (dots, ElectorPlotDot, k);
          guint setting, run;

          elector_results_plot_split_id (dot->id, &setting, &run);
          g_assert_cmpuint (setting, ==, i);
          g_assert_cmpfloat (dot->x, ==, (double) elector_results_get_value (results, i, run));
          g_assert_cmpfloat (fabs (dot->y - (scene->curves->len - 1.0 - i)), <, 0.5);
        }
    }
}

/* What scrolls a widget when the wheel turns; of two the older, since the newer one only watches. Borrowed. */
static gpointer
find_wheel (GtkWidget *widget)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (widget);
  gpointer found = NULL;

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_SCROLL (controller))
        found = controller;
    }
  return found;
}

/* A dot, and a number in the table, open exactly their run. */
static void
test_show_run (void)
{
  Lab lab;
  GtkWidget *table;
  guint64 id = elector_results_plot_make_id (2, 3);
  g_autoptr (ElectorScenario) expected = NULL;
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("raft-timeouts");
  const ElectorFault *faults, *expected_faults;
  guint n, n_expected;

  lab_init (&lab, 1200);
  start (&lab, 5);
  ui_fixture_wait_until (is_done, lab.view);
  g_assert_false (gtk_widget_has_css_class (ui_fixture_get_child (lab.view, "run"), "suggested-action"));
  g_signal_emit_by_name (get_plot (&lab), "activated", id);
  g_assert_nonnull (lab.shown);
  g_assert_cmpuint (elector_scenario_get_seed (lab.shown), ==, 4);
  expected = elector_setting_write_scenario (elector_experiment_get_setting (experiment, 2), 4);
  faults = elector_scenario_get_faults (lab.shown, &n);
  expected_faults = elector_scenario_get_faults (expected, &n_expected);
  g_assert_cmpuint (n, ==, n_expected);
  g_assert_cmpint (faults[n - 1].kind, ==, ELECTOR_FAULT_CRASH);
  g_assert_cmpint (faults[n - 1].time, ==, expected_faults[n - 1].time);
  g_assert_cmpint (lab.time, ==, faults[n - 1].time);

  g_clear_object (&lab.shown);
  gtk_expander_set_expanded (GTK_EXPANDER (ui_fixture_find (lab.view, GTK_TYPE_EXPANDER)), TRUE);
  table = adw_bin_get_child (ui_fixture_get_child (lab.view, "table"));
  /* It leaves the wheel to the page. */
  g_assert_cmpuint (gtk_event_controller_scroll_get_flags (find_wheel (table)) & GTK_EVENT_CONTROLLER_SCROLL_VERTICAL,
                    ==, 0);
  g_signal_emit_by_name (ui_fixture_find (table, GTK_TYPE_BUTTON), "clicked");
  g_assert_nonnull (lab.shown);
  lab_clear (&lab);
}

static void
press (ElectorPlot *plot, guint key)
{
  gboolean handled;

  g_signal_emit_by_name (ui_fixture_find_controller (GTK_WIDGET (plot), GTK_TYPE_EVENT_CONTROLLER_KEY), "key-pressed",
                         key, 0, 0, &handled);
}

/* Who scrolls the page does not change the number that the pointer comes across. */
static void
test_scrolling (void)
{
  Lab lab;

  lab_init (&lab, 1200);
  g_assert_cmpint (gtk_event_controller_get_propagation_phase (find_wheel (ui_fixture_get_child (lab.view, "runs"))),
                   ==, GTK_PHASE_NONE);
  lab_clear (&lab);
}

/* What a screen reader says of the dot that is picked. */
static char *
get_reading (Lab *self)
{
  return gtk_test_accessible_check_property (GTK_ACCESSIBLE (get_plot (self)), GTK_ACCESSIBLE_PROPERTY_LABEL, "");
}

/* With the keyboard one goes from dot to dot, hears what it is, and opens it. */
static void
test_keyboard (void)
{
  Lab lab;
  g_autofree char *first = NULL, *second = NULL;

  lab_init (&lab, 1200);
  start (&lab, 9);
  ui_fixture_wait_until (is_done, lab.view);
  g_assert_true (gtk_widget_grab_focus (GTK_WIDGET (get_plot (&lab))));
  first = get_reading (&lab);
  press (get_plot (&lab), GDK_KEY_Down);
  press (get_plot (&lab), GDK_KEY_Right);
  second = get_reading (&lab);
  g_assert_cmpstr (second, !=, first);
  g_assert_nonnull (strstr (second, "150 to 155 ms\n"));
  press (get_plot (&lab), GDK_KEY_Return);
  g_assert_nonnull (lab.shown);
  lab_clear (&lab);
}

static gboolean
has_no_threads (gpointer data)
{
  return ui_fixture_count_threads ("crew") == 0;
}

static void
test_cancel (void)
{
  Lab lab;

  lab_init (&lab, 1200);
  start (&lab, 2);
  ui_fixture_wait_until (is_done, lab.view);
  start (&lab, 100000);
  g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "progress")));
  g_signal_emit_by_name (ui_fixture_get_child (lab.view, "run"), "clicked");
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "progress")));
  g_assert_true (is_done (lab.view)); /* what was there before */
  ui_fixture_wait_until (has_no_threads, NULL);
  start (&lab, 100000);
  select_entry (&lab, 1);
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "progress")));
  start (&lab, 100000);
  lab_clear (&lab);
  ui_fixture_wait_until (has_no_threads, NULL);
}

static gboolean
has_one_curve (gpointer data)
{
  Lab *self = data;

  return elector_plot_get_scene (get_plot (self))->curves->len == 1;
}

/* What is not wanted is left out. */
static void
test_algorithms (void)
{
  Lab lab;
  GtkWidget *check;
  guint n = 0;

  lab_init (&lab, 1200);
  select_entry (&lab, 3);
  start (&lab, 2);
  ui_fixture_wait_until (is_done, lab.view);
  g_assert_false (has_one_curve (&lab));
  check = gtk_widget_get_first_child (ui_fixture_get_child (lab.view, "algorithms"));
  for (; check != NULL; check = gtk_widget_get_next_sibling (check))
    gtk_check_button_set_active (GTK_CHECK_BUTTON (check), n++ == 0);
  g_assert_cmpuint (n, >=, 2);
  start (&lab, 2);
  ui_fixture_wait_until (has_one_curve, &lab);
  lab_clear (&lab);
}

/* --- Experiments that are files --- */

#define EXPERIMENT                                                                                                    \
  "[elector]\nversion=1\ntitle=Loss\n[run]\nnodes=3\nseed=5\n[experiment]\nmeasure=first-leader\nalgorithms=raft\n"    \
  "sweep=loss\nvalues=0%,10%\nruns=4\n"

static void
open_text (Lab *self, const char *text, const char *name)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_from_data (text, -1, name, &error);

  g_assert_no_error (error);
  elector_lab_page_open (ELECTOR_LAB_PAGE (self->page), experiment);
}

static GtkWidget *
find_algorithm (Lab *self, const char *name)
{
  GtkWidget *check = gtk_widget_get_first_child (ui_fixture_get_child (self->view, "algorithms"));

  while (strcmp (gtk_check_button_get_label (GTK_CHECK_BUTTON (check)), name) != 0)
    check = gtk_widget_get_next_sibling (check);
  return check;
}

static void
choose_algorithm (Lab *self, const char *name, gboolean active)
{
  gtk_check_button_set_active (GTK_CHECK_BUTTON (find_algorithm (self, name)), active);
}

static char *
format (Lab *self)
{
  return elector_experiment_view_format (ELECTOR_EXPERIMENT_VIEW (self->view));
}

static gboolean
refuses_setting (gpointer view)
{
  return strstr (gtk_label_get_label (ui_fixture_get_child (view, "status")), "leader-elect is not modeled") != NULL;
}

static gboolean
has_ended (gpointer view)
{
  return refuses_setting (view) || is_done (view);
}

/* The file opens, but its figures would be those of the default. A saved copy keeps the setting. */
static void
test_unmodeled_setting (void)
{
  g_autofree char *saved = NULL;
  Lab lab;

  lab_init (&lab, 1200);
  open_text (&lab,
             "[elector]\nversion=1\n[run]\npreset=kubernetes\n[settings]\nleader-elect=false\n"
             "[experiment]\nmeasure=elected\ncrash=20s\n",
             "alone.elector");
  start (&lab, 1);
  ui_fixture_wait_until (has_ended, lab.view);
  g_assert_true (refuses_setting (lab.view));
  saved = format (&lab);
  open_text (&lab, saved, "copy.elector");
  g_assert_false (refuses_setting (lab.view));
  start (&lab, 1);
  ui_fixture_wait_until (has_ended, lab.view);
  g_assert_true (refuses_setting (lab.view));
  lab_clear (&lab);
}

/* A cell of the first row: a label, or a button with one. */
static const char *
read_cell (Lab *self, int column)
{
  GtkWidget *scrolled = adw_bin_get_child (ui_fixture_get_child (self->view, "table"));
  GtkWidget *viewport = gtk_scrolled_window_get_child (GTK_SCROLLED_WINDOW (scrolled));
  GtkWidget *cell = gtk_grid_get_child_at (GTK_GRID (gtk_viewport_get_child (GTK_VIEWPORT (viewport))), column, 1);

  return GTK_IS_BUTTON (cell) ? gtk_button_get_label (GTK_BUTTON (cell)) : gtk_label_get_text (GTK_LABEL (cell));
}

/* The table qualifies a product's times, the plot leaves unknown ones out, and the status says why. */
static void
test_product_times (void)
{
  static const struct
  {
    const char *preset;
    const char *sweep;
    const char *cell;
    const char *reason;
    guint n_dots;
    const char *absence;
  } cases[] = { { "mongodb", "", "at least ", "a real transfer", 2, NULL },
                { "etcd", "", "unknown", "connected longest", 0, "The time is unknown" },
                { "etcd", "sweep=nodes\nvalues=5,7\n", "unknown", "connected longest", 0, NULL } };
  const int mean_column = 2, worst_column = 6;

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf ("[elector]\nversion=1\n[run]\npreset=%s\nnodes=5\nuntil=3s\n"
                                               "[faults]\n1=1s pause follower\n2=2s shutdown leader\n"
                                               "[experiment]\nmeasure=outage\n%s", cases[i].preset, cases[i].sweep);
      const ElectorPlotScene *scene = NULL;
      Lab lab;

      lab_init (&lab, 1200);
      open_text (&lab, text, "product.elector");
      start (&lab, 2);
      ui_fixture_wait_until (is_done, lab.view);
      g_assert_true (g_str_has_prefix (read_cell (&lab, mean_column), cases[i].cell));
      g_assert_true (g_str_has_prefix (read_cell (&lab, worst_column), cases[i].cell));
      g_assert_nonnull (strstr (gtk_label_get_label (ui_fixture_get_child (lab.view, "status")), cases[i].reason));
      count_painted (GTK_WIDGET (get_plot (&lab)));
      scene = elector_plot_get_scene (get_plot (&lab));
      g_assert_cmpuint (elector_plot_scene_get_curve (scene, 0)->dots->len, ==, cases[i].n_dots);
      g_assert_cmpstr (elector_plot_scene_get_curve (scene, 0)->absence, ==, cases[i].absence);
      g_assert_true ((scene->x.ticks->len > 0) == (cases[i].n_dots > 0));
      if (cases[i].absence != NULL)
        g_assert_null (strstr (gtk_label_get_label (ui_fixture_get_child (lab.view, "status")), "Each dot"));
      lab_clear (&lab);
    }
}

/* The Lab measures what the file asks for, also where a fault takes the place of "crash". A leader that a short pause
 * does not depose has no failover, which does not mean that there was no leader. */
static void
test_row_without_failover (void)
{
  const ElectorPlotScene *scene = NULL;
  Lab lab;

  lab_init (&lab, 1200);
  open_text (&lab,
             "[elector]\nversion=1\n[run]\nalgorithm=raft\n[faults]\n1=5s pause leader for 100ms\n"
             "[experiment]\nmeasure=downtime\n",
             "pause.elector");
  start (&lab, 2);
  ui_fixture_wait_until (is_done, lab.view);
  scene = elector_plot_get_scene (get_plot (&lab));
  g_assert_cmpuint (elector_plot_scene_get_curve (scene, 0)->dots->len, ==, 0);
  g_assert_true (g_str_has_prefix (elector_plot_scene_get_curve (scene, 0)->absence, "No failover completed in 20"));
  lab_clear (&lab);
}

/* What the form says is in the text, and what is in the text the form says, whatever was set in it. */
static void
test_round_trip (void)
{
  Lab lab;
  guint n;

  lab_init (&lab, 1200);
  select_entry (&lab, elector_experiment_view_get_own_entry (ELECTOR_EXPERIMENT_VIEW (lab.view)));
  n = g_list_model_get_n_items (gtk_drop_down_get_model (ui_fixture_get_child (lab.view, "measure")));
  g_assert_cmpuint (n, >=, 9);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *text = NULL, *again = NULL;

      select_entry (&lab, elector_experiment_view_get_own_entry (ELECTOR_EXPERIMENT_VIEW (lab.view)));
      gtk_drop_down_set_selected (ui_fixture_get_child (lab.view, "measure"), i);
      gtk_spin_button_set_value (ui_fixture_get_child (lab.view, "runs"), 20 + i);
      choose_algorithm (&lab, "Raft", i % 2 == 0);
      text = format (&lab);
      open_text (&lab, text, "f");
      again = format (&lab);
      g_assert_cmpstr (text, ==, again);
      g_assert_cmpint (gtk_check_button_get_active (GTK_CHECK_BUTTON (find_algorithm (&lab, "Raft"))), ==, i % 2 == 0);
      g_assert_cmpfloat (gtk_spin_button_get_value (ui_fixture_get_child (lab.view, "runs")), ==, 20 + i);
    }
  lab_clear (&lab);
}

static void
assert_says (Lab *self, const char *line, gboolean says)
{
  g_autofree char *text = format (self);

  if ((strstr (text, line) != NULL) != says)
    g_error ("“%s” in “%s”", line, text);
}

/* A file's form: its own algorithms are chosen, others offered that it fits; and what is set is saved. */
static void
test_file_form (void)
{
  Lab lab;
  GtkDropDown *measure;

  lab_init (&lab, 1200);
  open_text (&lab, EXPERIMENT, "loss.elector");
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (lab.view, "title")), ==, "Loss");
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (lab.view, "description")), ==, "3 nodes · loss: 0%, 10%");
  assert_says (&lab, "\nalgorithms=raft\n", TRUE);
  assert_says (&lab, "\nseed=5\n", TRUE);
  choose_algorithm (&lab, "Bully", TRUE);
  assert_says (&lab, "\nalgorithms=bully,raft\n", TRUE);
  measure = ui_fixture_get_child (lab.view, "measure");
  assert_says (&lab, "\nmeasure=first-leader\n", TRUE);
  gtk_drop_down_set_selected (measure, 1);
  assert_says (&lab, "\nmeasure=messages\n", TRUE);
  start (&lab, 3);
  ui_fixture_wait_until (is_done, lab.view);
  g_assert_cmpuint (elector_plot_get_scene (get_plot (&lab))->curves->len, ==, 2);

  select_entry (&lab, 0); /* no file can say it */
  g_assert_false (gtk_widget_get_visible (ui_fixture_find (lab.view, GTK_TYPE_BUTTON)));
  g_assert_null (format (&lab));
  select_entry (&lab, 3);
  g_assert_true (gtk_widget_get_visible (ui_fixture_find (lab.view, GTK_TYPE_BUTTON)));

  open_text (&lab,
             "[elector]\nversion=1\n[run]\nnodes=3\n[experiment]\nmeasure=first-leader\nsweep=heartbeat\n"
             "values=50ms,100ms\nkeep-ratio=true\nruns=1\n",
             "ratio.elector");
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (lab.view, "description")), ==,
                   "3 nodes · heartbeat: 50ms, 100ms · the other durations change in proportion");
  lab_clear (&lab);
}

/* Another file is another row; the same one again takes its place, with what is in it now. */
static void
test_files (void)
{
  Lab lab;
  ElectorExperimentView *view;
  guint n;

  lab_init (&lab, 1200);
  view = ELECTOR_EXPERIMENT_VIEW (lab.view);
  n = elector_experiment_view_get_n_entries (view);
  open_text (&lab, EXPERIMENT, "a");
  start (&lab, 3);
  ui_fixture_wait_until (is_done, lab.view);
  open_text (&lab, EXPERIMENT, "b");
  g_assert_cmpuint (elector_experiment_view_get_n_entries (view), ==, n + 2);
  g_assert_false (is_done (lab.view));
  select_entry (&lab, n);
  g_assert_true (is_done (lab.view));
  start (&lab, 100000);
  open_text (&lab, "[elector]\nversion=1\ntitle=Other\n[experiment]\nmeasure=breaks\n", "a");
  g_assert_cmpuint (elector_experiment_view_get_n_entries (view), ==, n + 2);
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (lab.view, "title")), ==, "Other");
  g_assert_false (is_done (lab.view));
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "progress")));
  g_assert_nonnull (ui_fixture_find_label (ui_fixture_get_child (lab.page, "experiments"), "Other"));
  ui_fixture_wait_until (has_no_threads, NULL);
  lab_clear (&lab);
}

static void
check_file (ElectorPlotScene *scene, ElectorExportFormat format, const char *start_of_file, const char *word)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = elector_plot_print (scene, "A title", format, &error);
  const char *contents = g_bytes_get_data (bytes, NULL);
  gsize length = g_bytes_get_size (bytes);

  g_assert_no_error (error);
  g_assert_cmpuint (length, >, 1000);
  g_assert_cmpmem (contents, strlen (start_of_file), start_of_file, strlen (start_of_file));
  g_assert_true (word == NULL || g_strstr_len (contents, (gssize) length, word) != NULL);
}

static void
test_export (void)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("heartbeat");
  g_autoptr (ElectorResults) results = NULL;
  g_autoptr (ElectorPlotScene) scene = NULL;

  experiment->n_runs = 3;
  results = elector_results_new (experiment, 1, 1, NULL);
  elector_results_run (results, 1, NULL);
  scene = elector_results_plot_new (results);
  check_file (scene, ELECTOR_EXPORT_SVG, "<?xml", "<path");
  check_file (scene, ELECTOR_EXPORT_PDF, "%PDF", NULL);
  check_file (scene, ELECTOR_EXPORT_PNG, "\x89PNG", NULL);
}

/* It fits a telephone: there is the list, or the experiment that was chosen. */
static void
test_narrow (void)
{
  Lab lab;
  int minimum;
  AdwLeaflet *leaflet;
  GtkListBox *list;

  lab_init (&lab, 360);
  gtk_widget_measure (lab.page, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
  g_assert_cmpint (minimum, <=, 360);
  start (&lab, 4);
  ui_fixture_wait_until (is_done, lab.view);
  gtk_widget_measure (lab.page, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
  g_assert_cmpint (minimum, <=, 360);
  leaflet = ui_fixture_get_child (lab.page, "leaflet");
  g_assert_true (adw_leaflet_get_folded (leaflet));
  adw_leaflet_set_visible_child (leaflet, ui_fixture_get_child (lab.page, "list"));
  list = ui_fixture_get_child (lab.page, "experiments");
  g_signal_emit_by_name (list, "row-activated", gtk_list_box_get_row_at_index (list, 1));
  g_assert_true (adw_leaflet_get_visible_child (leaflet) == ui_fixture_get_child (lab.page, "content"));
  lab_clear (&lab);
}

/* What "For experts" opens comes into sight, although it ends the page. */
static void
test_experts (void)
{
  Lab lab;
  GtkWidget *experts, *page;
  GtkAdjustment *adjustment;
  graphene_rect_t bounds;

  lab_init (&lab, 1100);
  start (&lab, 5);
  ui_fixture_wait_until (is_done, lab.view);
  ui_fixture_wait_frame (lab.page);
  experts = ui_fixture_find (lab.view, GTK_TYPE_EXPANDER);
  page = gtk_widget_get_ancestor (experts, GTK_TYPE_VIEWPORT);
  adjustment = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (page));
  gtk_widget_activate (experts);
  ui_fixture_wait_frame (lab.page);
  g_assert_true (gtk_widget_compute_bounds (experts, page, &bounds));
  g_assert_cmpfloat (bounds.origin.y, >=, 0);
  g_assert_cmpfloat (bounds.origin.y, <=, MAX (gtk_widget_get_height (page) / 2,
                                               gtk_widget_get_height (page) - bounds.size.height));
  g_assert_cmpfloat (gtk_adjustment_get_upper (adjustment), <, 10000);
  lab_clear (&lab);
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/lab-page/all", test_all);
  g_test_add_func ("/lab-page/findings", test_findings);
  g_test_add_func ("/lab-page/rows", test_rows);
  g_test_add_func ("/lab-page/row-without-failover", test_row_without_failover);
  g_test_add_func ("/lab-page/show-run", test_show_run);
  g_test_add_func ("/lab-page/scrolling", test_scrolling);
  g_test_add_func ("/lab-page/experts", test_experts);
  g_test_add_func ("/lab-page/keyboard", test_keyboard);
  g_test_add_func ("/lab-page/cancel", test_cancel);
  g_test_add_func ("/lab-page/algorithms", test_algorithms);
  g_test_add_func ("/lab-page/round-trip", test_round_trip);
  g_test_add_func ("/lab-page/file-form", test_file_form);
  g_test_add_func ("/lab-page/files", test_files);
  g_test_add_func ("/lab-page/unmodeled-setting", test_unmodeled_setting);
  g_test_add_func ("/lab-page/product-times", test_product_times);
  g_test_add_func ("/lab-page/export", test_export);
  g_test_add_func ("/lab-page/narrow", test_narrow);
  return g_test_run ();
}
