/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/pages/showdown/elector-showdown-page.h"

#include "experiments/claims.h"
#include "ui/widgets/elector-plot.h"
#include "ui/views/controls/elector-time-bar.h"
#include "ui/views/stage/elector-log-grid-view.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "run-fixture.h"
#include "ui-fixture.h"

#include <math.h>

#define SYSTEM "[run]\nnodes=5\nseed=1\n"

static GtkWidget *
show_page (ElectorShowdown **showdown, int width)
{
  g_autoptr (ElectorScenario) script = run_fixture_make (SYSTEM);
  GtkWidget *page = g_object_new (ELECTOR_TYPE_SHOWDOWN_PAGE, NULL);

  *showdown = g_object_ref (elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page)));
  elector_showdown_set_script (*showdown, script);
  ui_fixture_show (page, width, 700);
  return page;
}

static void
close_page (GtkWidget *page, ElectorShowdown *showdown)
{
  ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (page)));
  g_object_unref (showdown);
}

static gboolean
is_measured (gpointer page)
{
  return ui_fixture_find (page, ELECTOR_TYPE_PLOT) != NULL;
}

static GtkWidget *
open_details (GtkWidget *page)
{
  gtk_toggle_button_set_active (ui_fixture_get_child (page, "details_button"), TRUE);
  ui_fixture_wait_mapped (ui_fixture_get_child (page, "details"));
  return ui_fixture_get_child (page, "details");
}

static const char *
get_text (gpointer parent, const char *id)
{
  return gtk_label_get_text (ui_fixture_get_child (parent, id));
}

static GtkWidget *
get_contestant (GtkWidget *page, guint i)
{
  GtkWidget *child = gtk_widget_get_first_child (ui_fixture_get_child (page, "contestants"));

  while (i-- > 0)
    child = gtk_widget_get_next_sibling (child);
  return child;
}

static void
settle (GtkWidget *page)
{
  for (guint frame = 0; frame < 3; frame++)
    ui_fixture_wait_frame (page);
}

static void
show_claim (GtkWidget *page, const char *id, ElectorTime time)
{
  g_assert_true (gtk_widget_activate_action (page, "showdown.show-claim", "s", id));
  elector_player_seek_time (ELECTOR_PLAYER (elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page))), time);
  settle (page);
}

/* The details measure by themselves, and then every claim has a verdict. */
static void
test_measure (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280), *details = open_details (page);
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);
  ElectorPlotScene *chart;

  ui_fixture_wait_until (is_measured, page);
  chart = elector_plot_get_scene (ELECTOR_PLOT (ui_fixture_find (page, ELECTOR_TYPE_PLOT)));
  g_assert_cmpstr (elector_plot_scene_get_curve (chart, 0)->name, ==, "Bully, lowest");
  g_assert_cmpuint (chart->curves->len, ==, 7); /* of those that can compete */
  g_assert_nonnull (strstr (get_text (details, "answers"), "True. Bully has lost 6 writes, Raft none."));
  for (guint i = 0; i < n; i++)
    {
      show_claim (page, claims[i].id, claims[i].until);
      g_assert_cmpstr (get_text (details, "title"), ==, claims[i].text);
      g_assert_true (g_str_has_prefix (gtk_label_get_label (ui_fixture_get_child (details, "verdict")), "<b>"));
      g_assert_nonnull (strstr (get_text (details, "verdict"), get_text (page, "about")));
      g_assert_nonnull (strstr (get_text (details, "answers"), get_text (details, "verdict")));
      g_assert_cmpstr (get_text (details, "measured"), !=, "");
      g_assert_cmpint (gtk_widget_get_mapped (ui_fixture_get_child (details, "chart")), ==, claims[i].has_chart);
    }
  close_page (page, showdown);
}

static gboolean
is_finalized (gpointer weak_pointer)
{
  return *(gpointer *) weak_pointer == NULL;
}

/* If the page is closed while it measures, the task ends and releases it. */
static void
test_cancel (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280), *details = open_details (page);

  g_object_add_weak_pointer (G_OBJECT (details), (gpointer *) &details);
  close_page (page, showdown);
  ui_fixture_wait_until (is_finalized, &details);
}

static GtkWidget *
find_claim (GtkWidget *page, const char *label)
{
  return gtk_widget_get_parent (ui_fixture_find_label (page, label));
}

static void
count_cb (guint *count)
{
  (*count)++;
}

static gboolean
press_space (GtkWidget *button)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (button);
  gboolean handled = FALSE;

  for (guint i = 0; i < g_list_model_get_n_items (controllers) && !handled; i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_KEY (controller))
        g_signal_emit_by_name (controller, "key-pressed", GDK_KEY_space, 0, 0, &handled);
    }
  return handled;
}

/* Space on the claim that is playing pauses it. On any other claim it is left to the button. */
static void
test_space (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);
  g_autoptr (GSimpleActionGroup) actions = g_simple_action_group_new ();
  g_autoptr (GSimpleAction) toggle = g_simple_action_new ("toggle-play", NULL);
  guint n_toggles = 0;

  g_signal_connect_swapped (toggle, "activate", G_CALLBACK (count_cb), &n_toggles);
  g_action_map_add_action (G_ACTION_MAP (actions), G_ACTION (toggle));
  gtk_widget_insert_action_group (page, "win", G_ACTION_GROUP (actions));
  g_signal_emit_by_name (find_claim (page, "+ Predictable"), "clicked");
  g_assert_true (press_space (find_claim (page, "+ Predictable")));
  g_assert_false (press_space (find_claim (page, "+ Simple")));
  g_assert_cmpuint (n_toggles, ==, 1);
  close_page (page, showdown);
}

/* The views stay when a third algorithm comes and goes, so that none is replaced under a resting pointer. */
static void
test_third (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);
  g_autoptr (GtkWidget) stage = g_object_ref (ui_fixture_find (page, ELECTOR_TYPE_STAGE));
  g_autoptr (GtkWidget) node = g_object_ref (gtk_widget_get_first_child (stage));

  for (guint n = ELECTOR_SHOWDOWN_MAX; n >= ELECTOR_SHOWDOWN_MIN; n--)
    {
      gtk_toggle_button_set_active (ui_fixture_get_child (page, "third"), n == ELECTOR_SHOWDOWN_MAX);
      settle (page);
      g_assert_cmpuint (elector_showdown_get_n_contestants (showdown), ==, n);
      g_assert_cmpint (gtk_widget_get_mapped (get_contestant (page, 2)), ==, n == ELECTOR_SHOWDOWN_MAX);
      g_assert_true (gtk_widget_get_mapped (node));
    }
  close_page (page, showdown);
}

/* The ring never elects again, so stepping records it to another time than the others. */
static void
test_unfinished_election (void)
{
  static const char *const units[] = { "messages in one election", "messages in one election",
                                       "sent, election unfinished" };
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);
  double x[G_N_ELEMENTS (units)];

  elector_showdown_set_n_contestants (showdown, G_N_ELEMENTS (units));
  g_assert_true (gtk_widget_activate_action (page, "showdown.show-claim", "s", "traffic"));
  elector_player_set_playing (ELECTOR_PLAYER (showdown), FALSE);
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 7 * ELECTOR_SEC);
  elector_player_step_forward (ELECTOR_PLAYER (showdown));
  elector_run_advance (elector_simulation_get_run (elector_showdown_get_contestant (showdown, 1)), 60 * ELECTOR_SEC);
  elector_player_step_forward (ELECTOR_PLAYER (showdown));
  settle (page);
  for (guint i = 0; i < G_N_ELEMENTS (units); i++)
    {
      x[i] = elector_time_bar_get_x (ui_fixture_get_child (get_contestant (page, i), "bar"), 7 * ELECTOR_SEC);
      g_assert_cmpfloat (x[i], >, 0);
      g_assert_cmpfloat_with_epsilon (x[i], x[0], 1);
      g_assert_cmpstr (get_text (get_contestant (page, i), "count_name"), ==, units[i]);
    }
  close_page (page, showdown);
}

/* A claim plays its script in all, asks its question, and answers it with the numbers that were counted. */
static void
test_show_claims (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  /* An election costs here what it costs in the chart. */
  static const struct
  {
    const char *id;
    const char *text;
  } answers[] = { { "partitions", "Bully has lost 6 writes, Raft none." },
                  { "ping-pong", "Bully has had 6 new leaders, Raft 1." },
                  { "traffic", "Bully has sent 89 messages, Raft 34." },
                  { "cheapest", "Bully has sent 4 messages, Raft 14." } };
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  for (guint i = 0; i < n; i++)
    {
      GtkLabel *about = ui_fixture_get_child (page, "about");
      ElectorStage *stage = ui_fixture_get_child (get_contestant (page, 1), "stage");
      gboolean has_run = claims[i].quantity != NULL;

      g_assert_true (gtk_widget_activate_action (page, "showdown.show-claim", "s", claims[i].id));
      g_assert_cmpint (elector_simulation_get_playing (timekeeper), ==, has_run);
      g_assert_cmpint (g_str_equal (gtk_label_get_label (about), claims[i].question), ==, has_run);
      g_assert_null (elector_stage_get_focus (stage));
      for (guint k = 0; k < ELECTOR_SHOWDOWN_MIN && claims[i].ending != ELECTOR_ENDING_WINS; k++)
        g_assert_cmpuint (elector_simulation_get_state (elector_showdown_get_contestant (showdown, k))->n_leaders, ==, 1);
      elector_player_seek_time (ELECTOR_PLAYER (showdown), claims[i].until);
      settle (page);
      g_assert_cmpstr (get_text (page, "reason"), ==, claims[i].reason);
      g_assert_cmpint (gtk_widget_get_mapped (GTK_WIDGET (stage)), ==, has_run);
      g_assert_cmpint (elector_stage_get_focus (stage) != NULL, ==, has_run);
      for (guint k = 0; k < G_N_ELEMENTS (answers); k++)
        if (strcmp (claims[i].id, answers[k].id) == 0)
          g_assert_cmpstr (gtk_label_get_label (about), ==, answers[k].text);
    }
  close_page (page, showdown);
}

/* Two against three: two lead with the bully algorithm, one with Raft, and each column says so. */
static void
test_partition (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);

  g_assert_true (gtk_widget_activate_action (page, "showdown.show-claim", "s", "partitions"));
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 6900 * ELECTOR_MSEC);
  ui_fixture_wait_frame (page);
  g_assert_nonnull (ui_fixture_find_label (page, "Two leaders: nodes 4 and 5"));
  g_assert_nonnull (ui_fixture_find_label (page, "Node 3 is in charge"));
  close_page (page, showdown);
}

/* Differences come from the algorithms: each node stands where it does on the other stage, however wide they are. */
static void
test_same_places (void)
{
  for (int width = 1230; width < 1290; width += 3)
    {
      ElectorShowdown *showdown;
      GtkWidget *page = show_page (&showdown, width), *stages[2], *nodes[2];
      graphene_rect_t places[2];

      stages[0] = gtk_widget_get_first_child (ui_fixture_get_child (page, "contestants"));
      stages[1] = ui_fixture_find (gtk_widget_get_next_sibling (stages[0]), ELECTOR_TYPE_STAGE);
      stages[0] = ui_fixture_find (stages[0], ELECTOR_TYPE_STAGE);
      ui_fixture_wait_frame (page);
      for (guint i = 0; i < 2; i++)
        nodes[i] = gtk_widget_get_first_child (stages[i]);
      for (; nodes[0] != NULL; nodes[0] = gtk_widget_get_next_sibling (nodes[0]))
        {
          for (guint i = 0; i < 2; i++)
            g_assert_true (gtk_widget_compute_bounds (nodes[i], stages[i], &places[i]));
          g_assert_cmpfloat (places[0].origin.x, ==, places[1].origin.x);
          g_assert_cmpfloat (places[0].origin.y, ==, places[1].origin.y);
          nodes[1] = gtk_widget_get_next_sibling (nodes[1]);
        }
      close_page (page, showdown);
    }
}

static void
note_cb (GString *said, const char *text)
{
  g_string_append (said, text);
}

static gboolean
has_result (gpointer said)
{
  return strstr (((GString *) said)->str, "Bully has lost 6 writes, Raft none. With bully, both sides") != NULL;
}

static gboolean
has_verdict (gpointer said)
{
  return strstr (((GString *) said)->str, "True. Bully has lost 6 writes, Raft none. The same script") != NULL;
}

/* A listener hears the result, and can ask for the logs in any claim. */
static void
test_result (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);
  g_autoptr (GString) said = g_string_new (NULL);

  g_signal_connect_swapped (elector_speech_get (), "said", G_CALLBACK (note_cb), said);
  gtk_widget_grab_focus (find_claim (page, "+ Survives partitions"));
  show_claim (page, "partitions", elector_showdown_claims_find ("partitions")->until);
  ui_fixture_wait_until (has_result, said);
  g_assert_nonnull (strstr (said->str, "For Raft: Tolerates a partition. Which algorithm loses writes"));
  g_assert_nonnull (strstr (said->str, "Bully: 6 writes lost. Node 4: 5 writes lost. Node 5 overwrote 5."));
  gtk_test_accessible_assert_property (find_claim (page, "+ Survives partitions"), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                       "For Raft: Survives partitions, selected");
  ui_fixture_act (page, "showdown.toggle-details");
  ui_fixture_wait_until (has_verdict, said);
  g_signal_handlers_disconnect_by_data (elector_speech_get (), said);
  gtk_check_button_set_active (ui_fixture_get_child (ui_fixture_get_child (page, "details"), "logs"), TRUE);
  g_assert_nonnull (ui_fixture_find (get_contestant (page, 1), ELECTOR_TYPE_LOG_GRID_VIEW));
  close_page (page, showdown);
}

/* --- Room --- */

static GtkWidget *
open_window (int width, int height)
{
  ElectorWindow *window;

  g_settings_set_int (elector_settings_get (), "window-width", width);
  g_settings_set_int (elector_settings_get (), "window-height", height);
  window = ui_fixture_open_window ();
  elector_window_show_page (window, "showdown");
  settle (GTK_WIDGET (window));
  g_assert_cmpint (gdk_surface_get_width (gtk_native_get_surface (GTK_NATIVE (window))), ==, width);
  return ui_fixture_get_child (window, "showdown_page");
}

static const ElectorStageScene *
get_scene (GtkWidget *page, guint i)
{
  return elector_stage_get_scene (ui_fixture_get_child (get_contestant (page, i), "stage"));
}

static void
assert_labels_near (const ElectorStageScene *scene)
{
  g_assert_true (scene->labels_all);
  for (guint i = 0; i < scene->n_nodes; i++)
    {
      const ElectorStageLabel *label = &scene->labels[i];
      double x = label->x + (0.5 - label->align) * label->width, y = label->y;

      g_assert_cmpfloat (label->align, >=, 0);
      for (guint k = 0; k < scene->n_nodes; k++)
        if (k != i)
          g_assert_cmpfloat (
            hypot (x, y), <,
            hypot (scene->nodes[i].x + x - scene->nodes[k].x, scene->nodes[i].y + y - scene->nodes[k].y));
    }
}

/* The nodes of both sides are where they are in a whole network, and one cut passes between them. */
static void
assert_same_cut (const ElectorStageScene *one, const ElectorStageScene *other)
{
  g_assert_cmpuint (one->n_zones, ==, 2);
  g_assert_cmpuint (other->n_zones, ==, 2);
  g_assert_cmpmem (one->nodes, one->n_nodes * sizeof *one->nodes, one->slots, one->n_nodes * sizeof *one->slots);
  for (guint i = 0; i < 2; i++)
    g_assert_cmpmem (one->zones[i].points, one->zones[i].n_points * sizeof (ElectorPoint), other->zones[i].points,
                     other->zones[i].n_points * sizeof (ElectorPoint));
}

static void
test_node_size (void)
{
  GtkWidget *page = open_window (1366, 768);

  for (int is_split = FALSE; is_split <= TRUE; is_split++)
    {
      show_claim (page, "partitions", (is_split ? 6 : 3) * ELECTOR_SEC);
      for (guint i = 0; i < ELECTOR_SHOWDOWN_MIN; i++)
        {
          GtkWidget *node = gtk_widget_get_first_child (ui_fixture_get_child (get_contestant (page, i), "stage"));

          g_test_message ("A node is %d pixels wide", gtk_widget_get_allocated_width (node));
          g_assert_cmpuint (get_scene (page, i)->n_nodes, ==, 5);
          g_assert_cmpint (gtk_widget_get_allocated_width (node), >=, 60);
          assert_labels_near (get_scene (page, i));
        }
    }
  assert_same_cut (get_scene (page, 0), get_scene (page, 1));
  g_assert_true (gtk_widget_get_mapped (find_claim (page, "− Complex")));
  ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (page)));
}

/* All that is shown lies inside the page, and no text is ellipsized. */
static void
assert_whole (GtkWidget *widget, GtkWidget *page)
{
  graphene_rect_t bounds;

  if (!gtk_widget_get_mapped (widget))
    return;
  g_assert_true (gtk_widget_compute_bounds (widget, page, &bounds));
  graphene_rect_inset (&bounds, 1, 1); /* Paddings are fractions of a pixel. */
  if (bounds.origin.x < 0 || bounds.origin.x + bounds.size.width > gtk_widget_get_width (page) || bounds.origin.y < 0
      || bounds.origin.y + bounds.size.height > gtk_widget_get_height (page))
    g_test_fail_printf ("%s at %g, %g is cut off", G_OBJECT_TYPE_NAME (widget), bounds.origin.x, bounds.origin.y);
  if (GTK_IS_LABEL (widget) && pango_layout_is_ellipsized (gtk_label_get_layout (GTK_LABEL (widget))))
    g_test_fail_printf ("“%s” is cut off", gtk_label_get_text (GTK_LABEL (widget)));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    assert_whole (child, page);
}

static void
test_small_window (void)
{
  GtkWidget *page = open_window (800, 600);
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  for (guint k = ELECTOR_SHOWDOWN_MIN; k <= ELECTOR_SHOWDOWN_MAX; k++)
    {
      elector_showdown_set_n_contestants (elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page)), k);
      for (guint i = 0; i < n; i++)
        {
          show_claim (page, claims[i].id, claims[i].until);
          assert_whole (page, page);
        }
      show_claim (page, "partitions", 6 * ELECTOR_SEC);
      assert_whole (page, page);
      assert_labels_near (get_scene (page, 0));
      if (k == ELECTOR_SHOWDOWN_MIN)
        assert_same_cut (get_scene (page, 0), get_scene (page, 1));
    }
  ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (page)));
}

static void
press (GtkWidget *page, guint key)
{
  gpointer keys = ui_fixture_find_controller (GTK_WIDGET (gtk_widget_get_root (page)), GTK_TYPE_EVENT_CONTROLLER_KEY);
  gboolean is_taken = FALSE;

  g_signal_emit_by_name (keys, "key-pressed", key, 0, 0, &is_taken);
  g_assert_true (is_taken);
}

static gint64
read_clock (gpointer clock)
{
  return *(gint64 *) clock;
}

static void
assert_filled (GtkWidget *page, const ElectorShowdownClaim *claim)
{
  g_assert_cmpstr (get_text (page, "about"), !=, "");
  for (guint i = 0; i < ELECTOR_SHOWDOWN_MIN; i++)
    {
      GtkWidget *content = claim->systems != NULL
                             ? ui_fixture_get_child (page, "systems")
                             : ui_fixture_get_child (get_contestant (page, i), claim->quantity != NULL ? "stage" : "cards");

      g_assert_true (gtk_widget_get_mapped (content));
      g_assert_nonnull (gtk_widget_get_first_child (content));
    }
}

static void
assert_result (GtkWidget *page, const char *expected)
{
  g_autofree char *result = elector_showdown_page_describe (ELECTOR_SHOWDOWN_PAGE (page));

  g_assert_cmpstr (result, ==, expected);
}

/* Plays a claim at the guided pace, and returns its captions, one on each line. */
static char *
watch_claim (GtkWidget *page, const ElectorShowdownClaim *claim, gint64 *clock)
{
  ElectorShowdown *showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  GString *captions = g_string_new (NULL);
  gint64 start = *clock;

  g_object_set (showdown, "pace", 1.0, NULL);
  gtk_widget_activate_action (page, "showdown.show-claim", "s", claim->id);
  for (; elector_simulation_get_playing (timekeeper); elector_simulation_update (timekeeper))
    {
      if (!g_str_has_suffix (captions->str, get_text (page, "reason")))
        g_string_append_printf (captions, "\n%s", get_text (page, "reason"));
      *clock += G_USEC_PER_SEC / 10;
      g_assert_cmpint (*clock - start, <=, 25 * G_USEC_PER_SEC);
    }
  g_test_message ("%s takes %.1f s:%s", claim->id, (double) (*clock - start) / G_USEC_PER_SEC, captions->str);
  return g_string_free (captions, FALSE);
}

/* Uses the action of each playback control and key at a time. End then leads to the result. */
static void
use_controls (GtkWidget *page, const ElectorShowdownClaim *claim, ElectorTime time, const char *result)
{
  static const char *const actions[] = { "win.toggle-play", "win.reset", "win.step-back", "win.step-forward",
                                         "win.faster", "win.slower", "moves.go-to-start", "moves.go-to-end" };
  static const guint landmarks[] = { ELECTOR_LANDMARK_BEAT, ELECTOR_LANDMARK_ARRIVAL, ELECTOR_LANDMARK_ELECTION,
                                     ELECTOR_LANDMARK_CHANGE, ELECTOR_LANDMARK_BREAK };
  const guint n_moves = 2 * G_N_ELEMENTS (landmarks);

  for (guint i = 0; i < n_moves + G_N_ELEMENTS (actions); i++)
    {
      elector_player_seek_time (ELECTOR_PLAYER (elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page))), time);
      if (i < n_moves)
        gtk_widget_activate_action (page, i % 2 == 0 ? "moves.next" : "moves.previous", "(uuu)", landmarks[i / 2], 0, 0);
      else
        g_assert_true (gtk_widget_activate_action (page, actions[i - n_moves], NULL));
      assert_filled (page, claim);
      if (claim->quantity != NULL)
        gtk_widget_activate_action (page, "moves.go-to-end", NULL);
      assert_result (page, result);
    }
}

/* No control empties the page, and skipping gives the same result as waiting. */
static void
test_playback (void)
{
  static const char *const bully_wins[] = { "simple", "predictable", "complex", "few", "cheapest", NULL };
  GtkWidget *page = open_window (1366, 768), *bar = ui_fixture_get_child (get_contestant (page, 1), "bar");
  ElectorShowdown *showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  gint64 clock = 0;
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  for (guint i = 0; i < ELECTOR_SHOWDOWN_MIN; i++)
    elector_simulation_set_clock (elector_showdown_get_contestant (showdown, i), read_clock, &clock);
  for (const ElectorShowdownClaim *claim = claims; claim < claims + n; claim++)
    {
      g_autofree char *captions = watch_claim (page, claim, &clock);
      g_autofree char *result = elector_showdown_page_describe (ELECTOR_SHOWDOWN_PAGE (page));
      GtkWidget *play = ui_fixture_get_child (ui_fixture_get_child (page, "controls"), "play");

      g_assert_nonnull (strstr (result, claim->reason));
      g_assert_cmpint (gtk_widget_get_mapped (play), ==, claim->quantity != NULL);
      g_assert_cmpint (strstr (captions, "Bully elects node") != NULL, ==, claim->quantity != NULL);
      if (g_str_equal (claim->id, "few"))
        g_assert_cmpstr (captions, ==, "\nNodes 3 to 5 crash.\nNodes 3 to 5 crash. Bully elects node 2.");
      for (guint i = 0; i < ELECTOR_SHOWDOWN_MIN && claim->systems == NULL; i++)
        g_assert_cmpint (gtk_widget_get_mapped (ui_fixture_get_child (get_contestant (page, i), "best")), ==,
                         g_strv_contains (bully_wins, claim->id) == (i == 0));
      gtk_widget_activate_action (page, "win.reset", NULL);
      settle (page);
      if (claim->quantity != NULL)
        g_signal_emit_by_name (ui_fixture_find_controller (bar, GTK_TYPE_GESTURE_DRAG), "drag-begin",
                               (double) gtk_widget_get_width (bar), 5.0);
      assert_result (page, result);
      for (int half = 0; half <= 2; half++)
        use_controls (page, claim, claim->start + (claim->until - claim->start) * half / 2, result);
    }
  ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (page)));
}

/* The page plays when it is first shown, if animations are on. More has only the claims without a button. */
static void
test_first_view (void)
{
  for (int has_motion = TRUE; has_motion >= FALSE; has_motion--)
    {
      GtkWidget *page = g_object_new (ELECTOR_TYPE_SHOWDOWN_PAGE, NULL);
      ElectorPlayer *player = ELECTOR_PLAYER (elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page)));
      GtkWidget *more = ui_fixture_find (ui_fixture_get_child (page, "claims"), GTK_TYPE_MENU_BUTTON);

      g_object_set (gtk_settings_get_default (), "gtk-enable-animations", has_motion, NULL);
      g_object_set (player, "speed", ELECTOR_SPEED_MIN, NULL);
      ui_fixture_show (page, 1366, 700);
      settle (page);
      g_assert_cmpint (elector_player_get_playing (player), ==, has_motion);
      g_assert_cmpint (g_menu_model_get_n_items (gtk_menu_button_get_menu_model (GTK_MENU_BUTTON (more))), ==, 1);
      gtk_widget_set_visible (page, FALSE);
      gtk_widget_set_visible (page, TRUE);
      g_assert_false (elector_player_get_playing (player));
      ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (page)));
    }
}

/* Page Down alone leads from the first question to the last result, and Page Up leads back. Every other claim plays to
 * its end, and the rest are cut short by another press. */
static void
test_presentation (void)
{
  GtkWidget *page = open_window (1366, 768);
  ElectorShowdown *showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  gint64 clock = 0;
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  elector_simulation_set_clock (timekeeper, read_clock, &clock);
  ui_fixture_act (page, "win.hall");
  g_assert_cmpstr (get_text (page, "about"), ==, elector_showdown_claims_find ("partitions")->question);
  ui_fixture_act (page, "win.hall");
  ui_fixture_act (page, "win.present");
  for (guint i = 0; i < n; i++)
    {
      g_assert_cmpstr (get_text (page, "about"), ==, claims[i].question);
      assert_filled (page, &claims[i]);
      g_assert_true (claims[i].quantity != NULL || *get_text (get_contestant (page, 0), "count") == '\0');
      g_assert_false (elector_simulation_get_playing (timekeeper));
      press (page, GDK_KEY_Page_Down);
      g_assert_cmpint (elector_simulation_get_playing (timekeeper), ==, claims[i].quantity != NULL);
      if (i % 2 == 0 && claims[i].quantity != NULL)
        press (page, GDK_KEY_Page_Down);
      for (gint64 start = clock; elector_simulation_get_playing (timekeeper); elector_simulation_update (timekeeper))
        {
          g_assert_cmpint (clock - start, <, 600 * G_USEC_PER_SEC);
          clock += G_USEC_PER_SEC / 10;
        }
      g_test_message ("%s ends after %d s", claims[i].id, (int) (clock / G_USEC_PER_SEC));
      settle (page);
      g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, claims[i].until);
      g_assert_cmpstr (get_text (page, "reason"), ==, claims[i].reason);
      g_assert_true (gtk_widget_get_mapped (page));
      g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (page, "controls")));
      assert_whole (page, page);
      press (page, GDK_KEY_Page_Down);
    }
  for (guint i = n; i-- > 0;)
    {
      g_assert_cmpstr (get_text (page, "reason"), ==, claims[i].reason);
      press (page, GDK_KEY_Page_Up);
      g_assert_cmpstr (get_text (page, "about"), ==, claims[i].question);
      press (page, GDK_KEY_Page_Up);
    }
  press (page, GDK_KEY_Escape);
  ui_fixture_wait_mapped (ui_fixture_get_child (page, "controls"));
  ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (page)));
}

/* Whoever leaves the page pauses it. */
static void
test_pause (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);

  elector_simulation_set_playing (timekeeper, TRUE);
  gtk_widget_set_visible (page, FALSE);
  g_assert_false (elector_simulation_get_playing (timekeeper));
  close_page (page, showdown);
}

/* On each stage, time stands still while one chooses from a menu. */
static void
test_menu (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280), *view, *menu;
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  ElectorTime time;

  view = gtk_widget_get_first_child (ui_fixture_find (get_contestant (page, 1), ELECTOR_TYPE_STAGE));
  elector_simulation_set_playing (timekeeper, TRUE);
  ui_fixture_act (view, "node.menu");
  menu = gtk_widget_get_first_child (view);
  g_assert_true (GTK_IS_POPOVER_MENU (menu));
  time = elector_simulation_get_time (timekeeper);
  ui_fixture_play_for (timekeeper, page, 5000);
  g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, time);
  g_assert_true (elector_simulation_get_playing (timekeeper));
  gtk_popover_popdown (GTK_POPOVER (menu));
  ui_fixture_play_for (timekeeper, page, 5000);
  g_assert_cmpint (elector_simulation_get_time (timekeeper), >, time);
  close_page (page, showdown);
}

static gboolean
is_below (gpointer sides)
{
  return gtk_orientable_get_orientation (GTK_ORIENTABLE (sides)) == GTK_ORIENTATION_VERTICAL;
}

/* In a narrow window the claims are a menu, which names the current one. The contestants stay beside each other:
 * comparing them is the point. */
static void
test_narrow (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280), *claims = ui_fixture_get_child (page, "claims");
  GtkWidget *button = find_claim (claims, "+ Robust");

  gtk_window_set_default_size (GTK_WINDOW (gtk_widget_get_root (page)), 360, 700);
  ui_fixture_wait_until (is_below, ui_fixture_get_child (page, "sides"));
  show_claim (page, "robust", 0);
  g_assert_false (gtk_widget_get_mapped (button));
  g_assert_true (gtk_widget_get_mapped (ui_fixture_find_label (claims, "Robust and safe")));
  g_assert_false (is_below (ui_fixture_get_child (page, "contestants")));
  close_page (page, showdown);
}

static void
move (GtkWidget *page, const char *action, ElectorLandmarkKind kind)
{
  g_assert_true (gtk_widget_activate_action (page, action, "(uuu)", (guint) kind, 0u, 0u));
  ui_fixture_iterate ();
}

static gboolean
is_told (gpointer message)
{
  return *(char **) message != NULL;
}

/* One moves in time as in a simulation; what only one algorithm has cannot be looked for. */
static void
test_moves (void)
{
  ElectorShowdown *showdown;
  GtkWidget *page = show_page (&showdown, 1280);
  ElectorSimulation *timekeeper = elector_showdown_get_timekeeper (showdown);
  GtkWidget *popover = ui_fixture_get_child (ui_fixture_get_child (page, "controls"), "go_popover");
  g_autofree char *message = NULL;
  ElectorTime elected;

  ui_fixture_note_told (page, &message);
  move (page, "moves.next", ELECTOR_LANDMARK_CHANGE);
  elected = elector_simulation_get_time (timekeeper);
  g_assert_cmpint (elected, >, 0);
  g_assert_true (gtk_widget_activate_action (page, "moves.go-to-time", "x", 4 * ELECTOR_SEC));
  g_assert_cmpint (elector_simulation_get_time (elector_showdown_get_contestant (showdown, 1)), ==, 4 * ELECTOR_SEC);
  move (page, "moves.previous", ELECTOR_LANDMARK_CHANGE);
  g_assert_cmpint (elector_simulation_get_time (timekeeper), >=, elected);
  g_assert_cmpint (elector_simulation_get_time (timekeeper), <, 4 * ELECTOR_SEC);
  g_assert_true (gtk_widget_activate_action (page, "moves.go-to-end", NULL));
  g_assert_cmpint (elector_simulation_get_time (timekeeper), >, elected);
  g_assert_true (gtk_widget_activate_action (page, "moves.go-to-start", NULL));
  g_assert_cmpint (elector_simulation_get_time (timekeeper), ==, 0);
  g_assert_null (message);
  move (page, "moves.next", ELECTOR_LANDMARK_BREAK);
  ui_fixture_wait_until (is_told, &message);

  g_assert_true (gtk_widget_activate_action (page, "moves.go", NULL));
  ui_fixture_wait_mapped (popover);
  g_assert_cmpuint (
    g_list_model_get_n_items (gtk_drop_down_get_model (ui_fixture_get_child (popover, "what"))), ==,
    ELECTOR_LANDMARK_MESSAGE);
  close_page (page, showdown);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  /* This comes first, because the first complete measurement is cached for all later pages. */
  g_test_add_func ("/showdown-page/cancel", test_cancel);
  g_test_add_func ("/showdown-page/measure", test_measure);
  g_test_add_func ("/showdown-page/same-places", test_same_places);
  g_test_add_func ("/showdown-page/show-claims", test_show_claims);
  g_test_add_func ("/showdown-page/partition", test_partition);
  g_test_add_func ("/showdown-page/space", test_space);
  g_test_add_func ("/showdown-page/third", test_third);
  g_test_add_func ("/showdown-page/unfinished-election", test_unfinished_election);
  g_test_add_func ("/showdown-page/result", test_result);
  g_test_add_func ("/showdown-page/node-size", test_node_size);
  g_test_add_func ("/showdown-page/small-window", test_small_window);
  g_test_add_func ("/showdown-page/presentation", test_presentation);
  g_test_add_func ("/showdown-page/playback", test_playback);
  g_test_add_func ("/showdown-page/first-view", test_first_view);
  g_test_add_func ("/showdown-page/pause", test_pause);
  g_test_add_func ("/showdown-page/menu", test_menu);
  g_test_add_func ("/showdown-page/narrow", test_narrow);
  g_test_add_func ("/showdown-page/moves", test_moves);
  return g_test_run ();
}
