/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Moving in time on the page: its actions, and the popover that asks where to go. */

#include "ui/views/controls/page-moves.h"
#include "ui/views/controls/elector-go-popover.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/views/controls/elector-time-bar.h"
#include "ui/views/timeline/elector-timeline.h"
#include "run-fixture.h"
#include "ui/views/controls/elector-troubles.h"
#include "ui-fixture.h"

#include <string.h>

#define SYSTEM "[run]\nnodes=5\nseed=1\n[faults]\n1=800ms crash 5\n2=3s recover 5\n"

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *page;
  GtkWidget *window;
  char *message; /* the last one */
} Fixture;

static Fixture *
fixture_new (const char *scenario)
{
  Fixture *self = g_new0 (Fixture, 1);

  self->simulation = ui_fixture_simulate (scenario, 0);
  self->page = g_object_new (ELECTOR_TYPE_SIMULATE_PAGE, NULL);
  ui_fixture_note_told (self->page, &self->message);
  elector_view_set_simulation (self->page, self->simulation);
  self->window = ui_fixture_show (self->page, 1100, 700);
  return self;
}

static void
fixture_free (Fixture *self)
{
  elector_view_set_simulation (self->page, NULL);
  ui_fixture_close (GTK_WINDOW (self->window));
  g_assert_finalize_object (self->simulation);
  g_free (self->message);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Fixture, fixture_free)

static gboolean
has_message (gpointer data)
{
  return ((Fixture *) data)->message != NULL;
}

static ElectorTime
get_time (Fixture *self)
{
  return elector_simulation_get_time (self->simulation);
}

static void
move (Fixture *self, const char *action, ElectorLandmarkKind kind)
{
  g_assert_true (gtk_widget_activate_action (self->page, action, "(uuu)", (guint) kind, 0u, 0u));
  ui_fixture_iterate ();
}

/* The kind of the event that the cursor is behind. */
static guint
get_event (Fixture *self)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  guint position = elector_simulation_get_position (self->simulation);

  return elector_trace_get_record (trace, elector_trace_find_event (trace, position - 1))->kind;
}

static void
test_landmarks (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  ElectorTime election;

  move (self, "moves.next", ELECTOR_LANDMARK_CHANGE);
  g_assert_cmpint (get_time (self), ==, 800 * ELECTOR_MSEC);
  g_assert_cmpuint (get_event (self), ==, ELECTOR_RECORD_CRASH);
  move (self, "moves.next", ELECTOR_LANDMARK_ELECTION);
  election = get_time (self);
  g_assert_cmpint (election, >, 800 * ELECTOR_MSEC);
  move (self, "moves.next", ELECTOR_LANDMARK_CHANGE);
  g_assert_cmpint (get_time (self), >, election);
  g_assert_cmpuint (elector_simulation_get_state (self->simulation)->n_leaders, ==, 1);
  move (self, "moves.previous", ELECTOR_LANDMARK_CHANGE);
  g_assert_cmpint (get_time (self), ==, 800 * ELECTOR_MSEC);
  g_assert_null (self->message);
  move (self, "moves.previous", ELECTOR_LANDMARK_CHANGE);
  g_assert_cmpint (get_time (self), ==, 800 * ELECTOR_MSEC);
  g_assert_nonnull (self->message);
}

/* Every look at it says that a second has passed. */
static gint64
hasty_clock (gpointer user_data)
{
  return *(gint64 *) user_data += ELECTOR_SEC;
}

/* What never happens is not searched for without end, and one is told. */
static void
test_missing (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=3\n");
  static gint64 clock;

  elector_simulation_set_clock (self->simulation, hasty_clock, &clock); /* The search must yield, and resume. */
  move (self, "moves.next", ELECTOR_LANDMARK_BREAK);
  ui_fixture_wait_until (has_message, self);
  g_assert_cmpstr (self->message, ==, "No violation occurs up to 60.000 s");
  g_assert_cmpint (get_time (self), ==, ELECTOR_MOVES_LIMIT);
}

/* A search gives way to whatever else is done. */
static void
test_interrupted (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=3\n");
  gint64 clock = 0;

  elector_simulation_set_clock (self->simulation, hasty_clock, &clock);
  g_assert_true (gtk_widget_activate_action (self->page, "moves.next", "(uuu)", ELECTOR_LANDMARK_BREAK, 0u, 0u));
  g_assert_cmpint (get_time (self), <, ELECTOR_MOVES_LIMIT);
  g_assert_cmpint (get_time (self), >, 0);
  elector_simulation_seek_time (self->simulation, 5 * ELECTOR_MSEC);
  ui_fixture_iterate ();
  g_assert_cmpint (get_time (self), ==, 5 * ELECTOR_MSEC);
  g_assert_null (self->message);
}

static void
test_ends (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);

  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  g_assert_true (gtk_widget_activate_action (self->page, "moves.go-to-start", NULL));
  g_assert_cmpint (get_time (self), ==, 0);
  g_assert_true (gtk_widget_activate_action (self->page, "moves.go-to-end", NULL));
  g_assert_cmpint (get_time (self), ==, 2 * ELECTOR_SEC);
}

/* The end of a scenario need not have been played. A run that has gone on ends later. */
static void
test_end_of_scenario (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=5\nuntil=3s\n");

  ui_fixture_act (self->page, "moves.go-to-end");
  ui_fixture_iterate ();
  g_assert_cmpint (get_time (self), ==, 3 * ELECTOR_SEC);
  elector_simulation_seek_time (self->simulation, 4 * ELECTOR_SEC);
  ui_fixture_act (self->page, "moves.go-to-start");
  ui_fixture_act (self->page, "moves.go-to-end");
  g_assert_cmpint (get_time (self), ==, 4 * ELECTOR_SEC);
}

/* --- The popover --- */

static gboolean
is_at (gpointer data)
{
  return get_time (data) == 4210 * ELECTOR_MSEC;
}

static void
test_go_to_time (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  GtkWidget *popover = ui_fixture_find (self->page, ELECTOR_TYPE_GO_POPOVER);
  GtkWidget *entry = ui_fixture_get_child (popover, "time"), *error = ui_fixture_get_child (popover, "error");

  g_assert_true (gtk_widget_activate_action (self->page, "moves.go", NULL));
  ui_fixture_wait_mapped (popover);
  g_assert_cmpstr (gtk_editable_get_text (GTK_EDITABLE (entry)), ==, "0.000 s");
  g_assert_false (gtk_widget_get_visible (error));
  gtk_editable_set_text (GTK_EDITABLE (entry), "soon");
  g_signal_emit_by_name (entry, "activate");
  g_assert_true (gtk_widget_get_visible (error));
  g_assert_nonnull (strstr (gtk_label_get_label (GTK_LABEL (error)), "soon"));
  gtk_editable_set_text (GTK_EDITABLE (entry), "4.210 s");
  g_assert_false (gtk_widget_get_visible (error));
  g_signal_emit_by_name (entry, "activate");
  ui_fixture_wait_until (is_at, self);
  g_assert_false (gtk_widget_get_visible (popover));
}

/* Runs until a line runs on a node. */
static void
test_run_until (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  GtkWidget *popover = ui_fixture_find (self->page, ELECTOR_TYPE_GO_POPOVER);
  GtkDropDown *what = ui_fixture_get_child (popover, "what"), *line = ui_fixture_get_child (popover, "line");
  GtkDropDown *node = ui_fixture_get_child (popover, "node"), *message = ui_fixture_get_child (popover, "message");
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  gboolean found = FALSE;

  g_assert_true (gtk_widget_activate_action (self->page, "moves.go", NULL));
  ui_fixture_wait_mapped (popover);
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (line)));
  gtk_drop_down_set_selected (what, ELECTOR_LANDMARK_MESSAGE);
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (message)));
  gtk_drop_down_set_selected (what, ELECTOR_LANDMARK_STEP);
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (message)));
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (line)));
  g_assert_cmpuint (g_list_model_get_n_items (gtk_drop_down_get_model (node)), ==, 6);
  for (guint i = 0; i < g_list_model_get_n_items (gtk_drop_down_get_model (line)) && !found; i++)
    {
      const char *text = gtk_string_list_get_string (GTK_STRING_LIST (gtk_drop_down_get_model (line)), i);

      found = strstr (text, "self.send(peer, \"ELECTION\")") != NULL;
      gtk_drop_down_set_selected (line, i);
    }
  g_assert_true (found);
  gtk_drop_down_set_selected (node, 2);
  g_signal_emit_by_name (ui_fixture_get_child (popover, "run"), "clicked");
  ui_fixture_iterate ();
  g_assert_cmpint (get_time (self), >, 800 * ELECTOR_MSEC);
  g_assert_cmpuint (
    elector_trace_get_record (trace, elector_simulation_get_position (self->simulation) - 1)->node, ==, 2);
}

/* The diagram is closed at first. Whether it is open is remembered. */
static void
test_hide (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");
  GtkWidget *timeline = ui_fixture_find (self->page, ELECTOR_TYPE_TIMELINE);

  g_assert_false (ui_fixture_is_shown (timeline));
  g_settings_set_boolean (settings, "show-timeline", TRUE);
  ui_fixture_wait_frame (self->page);
  g_assert_true (ui_fixture_is_shown (timeline));
  g_settings_set_boolean (settings, "show-timeline", FALSE);
  g_assert_false (ui_fixture_is_shown (timeline));
}

/* The middle of the bar is the middle of the run where the times are those of a real system, as on the Learn page. */
static void
test_scale (void)
{
  g_autoptr (Fixture) self = fixture_new ("tag=systems\n[run]\nnodes=5\nseed=1\nuntil=10s\n");
  GtkWidget *bar = ui_fixture_find (self->page, ELECTOR_TYPE_TIME_BAR);
  double middle = gtk_widget_get_width (bar) / 2.0;

  g_signal_emit_by_name (ui_fixture_find_controller (bar, GTK_TYPE_GESTURE_DRAG), "drag-begin", middle, 1.0);
  g_assert_cmpfloat (ABS ((double) get_time (self) / ELECTOR_SEC - 5), <, 0.1);
}

static GString *written;

typedef struct
{
  ElectorColor color;
  graphene_rect_t bounds;
} Painted;

static GArray *boxes, *labels; /* of Painted */
static double origin;
static guint n_signs;

static void
note_box (ElectorPen *pen, ElectorColor color, double alpha, double x, double y, double width, double height,
          double corner, gboolean hollow)
{
  g_array_append_vals (boxes, &(Painted) { color, GRAPHENE_RECT_INIT (origin + x, y, width, height) }, 1);
}

static void
note_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  int width, height;

  pango_layout_get_pixel_size (layout, &width, &height);
  g_string_append_printf (written, "[%s]", pango_layout_get_text (layout));
  g_array_append_vals (labels, &(Painted) { color, GRAPHENE_RECT_INIT (x, y, width, height) }, 1);
}

static void
note_sign (ElectorPen *pen, const ElectorSign *sign, double x, double y)
{
  n_signs++;
}

static void
note_push (ElectorPen *pen, double x, double y, double angle)
{
  origin = x;
}

static void
note_pop (ElectorPen *pen)
{
  origin = 0;
}

/* Returns the texts that the bar paints, each in brackets. Its boxes and the places of its texts are kept as well. */
static char *
read_bar (ElectorTimeBar *bar)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, 1, 1);
  cairo_t *cr = cairo_create (surface);
  ElectorPen pen;

  elector_view_update (bar);
  elector_pen_init_cairo (&pen, cr, gtk_widget_get_pango_context (GTK_WIDGET (bar)), &(ElectorPalette) { 0 });
  pen.text = note_text;
  pen.box = note_box;
  pen.sign = note_sign;
  n_signs = 0;
  pen.push = note_push;
  pen.pop = note_pop;
  g_clear_pointer (&boxes, g_array_unref);
  g_clear_pointer (&labels, g_array_unref);
  boxes = g_array_new (FALSE, FALSE, sizeof (Painted));
  labels = g_array_new (FALSE, FALSE, sizeof (Painted));
  written = g_string_new (NULL);
  elector_time_bar_paint (bar, &pen);
  elector_pen_clear (&pen);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
  g_test_message ("%s", written->str);
  return g_string_free (written, FALSE);
}

#define LONG_REIGN "[run]\nnodes=2\nseed=1\nuntil=30s\n[bully]\nleader-timeout=600ms\n[faults]\n1=20s crash 2\n"

static void
test_durations (void)
{
  g_autoptr (Fixture) self = fixture_new (LONG_REIGN);
  ElectorTimeBar *bar = ELECTOR_TIME_BAR (ui_fixture_find (self->page, ELECTOR_TYPE_TIME_BAR));
  g_autofree char *texts = NULL, *quiet = NULL, *busy = NULL;

  elector_simulation_seek_time (self->simulation, 21 * ELECTOR_SEC);
  texts = read_bar (bar);
  g_assert_nonnull (strstr (texts, "[Node 2 · 20.0 s]"));
  g_assert_nonnull (strstr (texts, "0.6 s]"));
  g_assert_null (strstr (texts, "compressed"));
  quiet = elector_time_bar_describe (bar, elector_time_bar_get_x (bar, 10 * ELECTOR_SEC));
  busy = elector_time_bar_describe (bar, elector_time_bar_get_x (bar, 20300 * ELECTOR_MSEC));
  g_assert_cmpstr (quiet, ==, "Node 2 · 20.0 s\nA period of 20.0 s without key events is compressed here.");
  g_assert_cmpstr (busy, ==, "No leader · 0.6 s");
}

static void
test_nothing_compressed (void)
{
  g_autoptr (Fixture) self = fixture_new ("tag=systems\n" LONG_REIGN);
  ElectorTimeBar *bar = ELECTOR_TIME_BAR (ui_fixture_find (self->page, ELECTOR_TYPE_TIME_BAR));
  g_autofree char *texts = NULL, *quiet = NULL;

  elector_simulation_seek_time (self->simulation, 21 * ELECTOR_SEC);
  texts = read_bar (bar);
  g_assert_nonnull (strstr (texts, "[Node 2 · 20.0 s]"));
  quiet = elector_time_bar_describe (bar, elector_time_bar_get_x (bar, 10 * ELECTOR_SEC));
  g_assert_cmpstr (quiet, ==, "Node 2 · 20.0 s");
}

/* A time with two leaders does not have the color of one leader, and its stripes begin behind its label. */
static void
test_two_leaders (void)
{
  g_autoptr (Fixture) self = fixture_new ("tag=systems\n[run]\nnodes=5\nuntil=20s\n[faults]\n1=1s partition 1,2|3,4,5\n");
  ElectorTimeBar *bar = ELECTOR_TIME_BAR (ui_fixture_find (self->page, ELECTOR_TYPE_TIME_BAR));
  guint n_stripes = 0, n_labeled = 0;

  for (ElectorTime time = 2 * ELECTOR_SEC; time <= 10 * ELECTOR_SEC; time += 200 * ELECTOR_MSEC)
    {
      g_autofree char *texts = NULL;
      const graphene_rect_t *label;

      elector_simulation_seek_time (self->simulation, time);
      texts = read_bar (bar);
      if (strstr (texts, "[2 leaders") == NULL)
        continue;
      n_labeled++;
      label = &g_array_index (labels, Painted, labels->len - 1).bounds;
      for (guint i = 0; i < boxes->len; i++)
        {
          const Painted *box = &g_array_index (boxes, Painted, i);
          gboolean is_stripe = box->bounds.size.width == 4 && box->color != ELECTOR_COLOR_FOREGROUND;

          n_stripes += is_stripe;
          if (graphene_rect_intersection (&box->bounds, label, NULL))
            g_assert_false (is_stripe || box->color == ELECTOR_COLOR_LEADER);
        }
    }
  g_assert_cmpuint (MIN (n_stripes, n_labeled), >, 0);
}

/* Each long, calm period has one mark, and the others have none. */
static void
test_crowded_bar (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=5\n");
  ElectorTimeBar *bar = ELECTOR_TIME_BAR (ui_fixture_find (self->page, ELECTOR_TYPE_TIME_BAR));

  for (guint round = 1; round <= 6; round++)
    {
      elector_simulation_seek_time (self->simulation, get_time (self) + (round % 2 == 0 ? 30 : 5) * ELECTOR_SEC);
      g_free (read_bar (bar));
      g_assert_cmpuint (n_signs, ==, round / 2);
      elector_simulation_toggle_crash (self->simulation, 5);
    }
}

/* The slider lets all nodes stall. The sliders beside it leave the stalls of a single node alone. */
static void
test_stalls (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nalgorithm=raft\nnodes=3\n");
  GtkWidget *troubles = ui_fixture_get_child (self->page, "troubles");
  GtkEditable *value = ui_fixture_find_in_row (troubles, "Node stalls", GTK_TYPE_ENTRY);
  const ElectorState *state = elector_simulation_get_state (self->simulation);

  elector_simulation_intervene (self->simulation,
                                &(ElectorFault) { .kind = ELECTOR_FAULT_STALL, .node = 2, .stalls = { 1000, 9000 } });
  elector_view_update (gtk_widget_get_ancestor (GTK_WIDGET (value), ELECTOR_TYPE_VIEW));
  g_assert_cmpstr (gtk_editable_get_text (value), ==, "by node");
  gtk_range_set_value (ui_fixture_find_in_row (troubles, "Message loss", GTK_TYPE_SCALE), 4);
  while (state->network.config.loss == 0)
    g_main_context_iteration (NULL, TRUE);
  g_assert_cmpuint (state->nodes[0].stalls.duration, ==, 0);
  g_assert_cmpuint (state->nodes[1].stalls.duration, ==, 1000);
  gtk_range_set_value (ui_fixture_find_in_row (troubles, "Node stalls", GTK_TYPE_SCALE), 8);
  g_assert_cmpstr (gtk_editable_get_text (value), ==, "3 s");
  while (state->nodes[0].stalls.duration == 0)
    g_main_context_iteration (NULL, TRUE);
  for (guint i = 0; i < 3; i++)
    g_assert_cmpuint (state->nodes[i].stalls.duration, ==, 3 * ELECTOR_SEC);
}

/* Partition becomes Heal and back. It keeps its size and the focus, and Write stays where it is. */
static void
test_partition_button (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=5\n");
  GtkWidget *troubles = ui_fixture_get_child (self->page, "troubles");
  GtkWidget *button = ui_fixture_get_child (troubles, "split"), *write = ui_fixture_get_child (troubles, "write");
  graphene_rect_t first, bounds;

  /* After a click with the mouse, Space still pauses, and does not press the button again. */
  g_assert_false (gtk_widget_get_focus_on_click (button) || gtk_widget_get_focus_on_click (write));
  g_assert_true (gtk_widget_grab_focus (button));
  for (guint i = 0; i < 3; i++)
    {
      elector_view_update (troubles);
      ui_fixture_wait_frame (troubles);
      ui_fixture_wait_frame (troubles);
      g_assert_cmpint (elector_simulation_get_network (self->simulation)->partitioned, ==, i % 2);
      gtk_test_accessible_assert_property (button, GTK_ACCESSIBLE_PROPERTY_LABEL, i == 1 ? "Heal" : "Partition");
      g_assert_true (gtk_widget_is_focus (button) && ui_fixture_is_shown (button));
      g_assert_true (gtk_widget_compute_bounds (write, troubles, i == 0 ? &first : &bounds));
      g_assert_true (i == 0 || graphene_rect_equal (&first, &bounds));
      g_signal_emit_by_name (button, "clicked");
    }
}

/* A leader that depends on a server is cut off from that server, and from all other nodes. */
static void
test_partition_from_servers (void)
{
  static const char *const algorithms[] = { "lease", "kafka-partition" };

  for (guint i = 0; i < G_N_ELEMENTS (algorithms); i++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\nnodes=7\n[faults]\n1=0s crash 2\n2=0s crash 3\n"
                                               "3=0s crash 4\n4=0s crash 5\n5=0s crash 6\n",
                                               algorithms[i]);
      g_autoptr (ElectorSimulation) simulation = ui_fixture_simulate (text, 30 * ELECTOR_SEC);
      g_autoptr (GtkWidget) troubles =
          g_object_ref_sink (g_object_new (ELECTOR_TYPE_TROUBLES, "simulation", simulation, NULL));
      const ElectorState *state = elector_simulation_get_state (simulation);

      g_assert_true (elector_status_leads (&state->nodes[6].status)); /* The server follows it on the ring. */
      g_signal_emit_by_name (ui_fixture_get_child (troubles, "split"), "clicked");
      for (guint k = 0; k < 6; k++)
        g_assert_cmpuint (state->network.groups[k], !=, state->network.groups[6]);
    }
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);

  g_test_add_func ("/moves/landmarks", test_landmarks);
  g_test_add_func ("/moves/missing", test_missing);
  g_test_add_func ("/moves/interrupted", test_interrupted);
  g_test_add_func ("/moves/ends", test_ends);
  g_test_add_func ("/moves/end-of-scenario", test_end_of_scenario);
  g_test_add_func ("/moves/go-to-time", test_go_to_time);
  g_test_add_func ("/moves/run-until", test_run_until);
  g_test_add_func ("/moves/hide", test_hide);
  g_test_add_func ("/moves/scale", test_scale);
  g_test_add_func ("/moves/durations", test_durations);
  g_test_add_func ("/moves/nothing-compressed", test_nothing_compressed);
  g_test_add_func ("/moves/two-leaders", test_two_leaders);
  g_test_add_func ("/moves/crowded-bar", test_crowded_bar);
  g_test_add_func ("/moves/stalls", test_stalls);
  g_test_add_func ("/moves/partition-button", test_partition_button);
  g_test_add_func ("/moves/partition-from-servers", test_partition_from_servers);
  return g_test_run ();
}
