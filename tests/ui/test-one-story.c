/* SPDX-License-Identifier: GPL-3.0-or-later */

/* While the user steps, all parts of the Simulate page show the same event. The trace is the oracle. */

#include "run-fixture.h"
#include "size.h"
#include "ui-fixture.h"
#include "window-pixels.h"

#include "core/node-text.h"
#include "protocols/registry.h"
#include "ui/pages/simulate/elector-log-row.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/helpers.h"

#include <string.h>

#define CRASH "[run]\nnodes=5\nseed=1\n[faults]\n1=1s crash 5\n"

/* So many events of a failover are checked, from the first election on. */
#define N_STEPS elector_test_scale (48)

typedef struct
{
  GtkWidget *window;
  ElectorSimulation *simulation;
  GtkWidget *headline;
  ElectorStage *stage;
  GtkWidget *controls;
  GtkWidget *code;
  GtkWidget *log;
} Fixture;

static void
settle (Fixture *self)
{
  for (guint i = 0; i < 2; i++)
    ui_fixture_wait_frame (self->window);
}

static Fixture
open_window (const char *text, int width, int height)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  Fixture self = { 0 };
  GtkWidget *page;

  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  g_settings_set_string (elector_settings_get (), "code-view", "step");
  g_settings_set_int (elector_settings_get (), "window-width", width);
  g_settings_set_int (elector_settings_get (), "window-height", height);
  self.window = GTK_WIDGET (ui_fixture_open_window ());
  self.simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (self.window));
  page = ui_fixture_get_child (self.window, "simulate");
  self.headline = ui_fixture_get_child (page, "headline");
  self.stage = ui_fixture_get_child (page, "stage");
  self.controls = ui_fixture_get_child (page, "controls");
  self.code = GTK_WIDGET (elector_side_panel_get_code (ui_fixture_get_child (page, "panel")));
  self.log = ui_fixture_find (page, ELECTOR_TYPE_LOG_VIEW);
  elector_simulation_set_scenario (self.simulation, scenario);
  settle (&self);
  return self;
}

static void
click (Fixture *self, const char *id)
{
  g_signal_emit_by_name (ui_fixture_get_child (self->controls, id), "clicked");
  settle (self);
}

static const char *
get_text (gpointer widget, const char *id)
{
  return gtk_label_get_text (ui_fixture_get_child (widget, id));
}

/* Adds the rows of single events that the log shows as the present one. */
static void
find_marked (GtkWidget *widget, GPtrArray *rows)
{
  if (ELECTOR_IS_LOG_ROW (widget) && gtk_widget_has_css_class (widget, "log-now")
      && !gtk_widget_has_css_class (widget, "log-beat") && gtk_widget_get_mapped (widget))
    g_ptr_array_add (rows, widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    find_marked (child, rows);
}

/* Returns the text of the one marked row, which has to be in view; or NULL if no row is marked. */
static const char *
get_marked_text (Fixture *self)
{
  GtkWidget *scrolled = ui_fixture_get_child (self->log, "scrolled");
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();
  graphene_rect_t bounds;

  find_marked (self->log, rows);
  if (rows->len == 0)
    return NULL;
  g_assert_cmpuint (rows->len, ==, 1);
  g_assert_true (gtk_widget_compute_bounds (rows->pdata[0], scrolled, &bounds));
  g_assert_cmpfloat (bounds.origin.y, >=, -1);
  g_assert_cmpfloat (bounds.origin.y + bounds.size.height, <=, gtk_widget_get_height (scrolled) + 1);
  return get_text (rows->pdata[0], "text");
}

/* A text may have the fields of the message after its name. */
static void
assert_names (const char *text, const ElectorRecord *head, const ElectorProtocol *protocol)
{
  const char *name = elector_protocol_get_message_name (protocol, head->detail);
  g_autofree char *pattern = NULL;

  if (head->kind == ELECTOR_RECORD_DELIVER)
    pattern = g_strdup_printf ("^Node %u receives %s( \\(.*\\))? from node %u\\b", head->node, name, head->peer);
  else if (head->kind == ELECTOR_RECORD_DROP)
    pattern = g_strdup_printf ("^Node %u is down and misses the %s( \\(.*\\))? from node %u\\b", head->node, name,
                               head->peer);
  else
    pattern = g_strdup_printf ("^(When .*, n|N)ode %u\\b", head->node);
  if (text == NULL || !g_regex_match_simple (pattern, text, 0, 0))
    g_error ("“%s” does not match “%s”", text, pattern);
}

static void
check_parts (Fixture *self)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  guint event = elector_trace_find_event (trace, elector_simulation_get_position (self->simulation) - 1);
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  const ElectorFocus *focus = elector_stage_get_event_focus (self->stage);
  gboolean is_message = head->kind == ELECTOR_RECORD_DELIVER || head->kind == ELECTOR_RECORD_DROP;

  assert_names (get_text (self->headline, "sentence"), head, protocol);
  assert_names (strstr (get_text (ui_fixture_get_child (self->code, "step_view"), "title"), "Node"), head, protocol);
  assert_names (get_marked_text (self), head, protocol);
  g_assert_nonnull (focus);
  g_assert_cmpuint (focus->actor, ==, head->kind == ELECTOR_RECORD_DROP ? ELECTOR_NO_NODE : head->node);
  g_assert_cmpuint (focus->n_arrows, ==, is_message ? 1 : 0);
  if (!is_message)
    return;
  g_assert_cmpuint (focus->arrows[0].flight.from, ==, head->peer);
  g_assert_cmpuint (focus->arrows[0].flight.to, ==, head->node);
  g_assert_cmpuint (focus->arrows[0].flight.type, ==, head->detail);
}

/* Crashes the leader, and goes to the event before the next election. */
static void
begin_failover (Fixture *self)
{
  static const ElectorLandmark election = { ELECTOR_LANDMARK_ELECTION };
  ElectorPlayer *player = ELECTOR_PLAYER (self->simulation);
  ElectorNodeId leader = ELECTOR_NO_NODE;

  elector_simulation_seek_time (self->simulation, 5 * ELECTOR_SEC);
  g_assert_cmpuint (elector_state_find_leaders (elector_simulation_get_state (self->simulation), &leader, 1), ==, 1);
  elector_simulation_toggle_crash (self->simulation, leader);
  g_assert_cmpint (elector_player_search (player, &election, 60 * ELECTOR_SEC), ==, ELECTOR_SEARCH_FOUND);
  elector_player_step_back (player);
  settle (self);
}

static void
test_agreement (gconstpointer protocol)
{
  g_autofree char *text =
      g_strdup_printf ("[run]\nalgorithm=%s\nnodes=5\nseed=2\n", ((ElectorProtocol *) protocol)->id);
  Fixture self = open_window (text, 1366, 768);

  begin_failover (&self);
  for (guint i = 0; i < N_STEPS + N_STEPS / 2; i++)
    {
      click (&self, i < N_STEPS ? "next" : "previous");
      check_parts (&self);
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A caption in German is about 35 % longer. */
static void
assert_caption_fits (Fixture *self)
{
  GtkLabel *label = ui_fixture_get_child (self->headline, "sentence");
  g_autofree char *caption = g_strdup (gtk_label_get_text (label));
  g_autofree char *longer = g_strdup_printf ("%s %.*s", caption, (int) (strlen (caption) * 0.35), caption);

  g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (label)));
  gtk_label_set_text (label, longer);
  settle (self);
  g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (label)));
}

static void
check_room (const char *algorithm, int width, int height)
{
  g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\nnodes=5\nseed=1\n", algorithm);
  Fixture self = open_window (text, width, height);
  graphene_rect_t before, after;
  ElectorPoint first;

  begin_failover (&self);
  g_assert_cmpint (gtk_widget_get_width (self.window), >, width - 20);
  g_assert_true (gtk_widget_compute_bounds (GTK_WIDGET (self.stage), self.window, &before));
  first = elector_stage_get_scene (self.stage)->nodes[0];
  for (guint i = 0; i < N_STEPS; i++)
    {
      click (&self, "next");
      assert_caption_fits (&self);
      g_assert_true (gtk_widget_compute_bounds (GTK_WIDGET (self.stage), self.window, &after));
      g_assert_true (graphene_rect_equal (&before, &after));
      g_assert_cmpmem (&first, sizeof first, elector_stage_get_scene (self.stage)->nodes, sizeof first);
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
test_room (gconstpointer algorithm)
{
  check_room (algorithm, 1366, 768);
  check_room (algorithm, 1920, 1080);
}

static guint
count_labels (GtkWidget *widget, const char *text)
{
  guint n = GTK_IS_LABEL (widget) && gtk_widget_get_mapped (widget)
            && g_str_equal (gtk_label_get_text (GTK_LABEL (widget)), text);

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += count_labels (child, text);
  return n;
}

static gboolean
has_no_toast (gpointer window)
{
  return count_labels (window, "No further key event follows soon") == 0;
}

static void
test_controls (void)
{
  Fixture self = open_window (CRASH, 1366, 768);
  GtkWidget *status = ui_fixture_get_child (self.headline, "status");
  GtkWidget *toasts = ui_fixture_get_child (self.window, "toasts");

  elector_simulation_seek_time (self.simulation, ELECTOR_SEC);
  for (guint i = 0; i < 9; i++)
    click (&self, "next");
  ui_fixture_wait_outlook (self.simulation, self.window);
  g_assert_cmpstr (get_text (self.controls, "count"), ==, "step 9 since the crash");
  g_assert_cmpstr (get_text (status, "words"), ==, "");
  gtk_test_accessible_assert_property (ui_fixture_get_child (self.controls, "next_key"), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                       "Next key event");

  /* A key event has its own caption, and the stage marks the event that it ends with. */
  click (&self, "next_key");
  g_assert_cmpstr (get_text (self.headline, "sentence"), ==,
                   elector_beat_get_sentence (elector_simulation_get_beat (self.simulation),
                                              elector_simulation_get_state (self.simulation)->config));
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self.controls, "count")));
  g_assert_nonnull (elector_stage_get_event_focus (self.stage));
  g_assert_null (get_marked_text (&self));

  click (&self, "next_key");
  g_assert_cmpuint (elector_stage_get_event_focus (self.stage)->n_arrows, ==, 1);

  /* When the one message is closed, no other follows it. */
  elector_simulation_seek_time (self.simulation, 5 * ELECTOR_SEC);
  for (guint i = 0; i < 3; i++)
    {
      click (&self, "next");
      click (&self, "next_key");
    }
  g_assert_false (has_no_toast (self.window));
  g_signal_emit_by_name (gtk_widget_get_last_child (gtk_widget_get_last_child (toasts)), "clicked");
  settle (&self);
  g_assert_true (has_no_toast (self.window));
  click (&self, "next_key");
  g_assert_false (has_no_toast (self.window));
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
test_narrow (void)
{
  static const char *const ids[] = { "play", "previous", "next", "next_key", "more" };
  Fixture self = open_window (CRASH, 400, 700);

  elector_simulation_seek_time (self.simulation, ELECTOR_SEC);
  click (&self, "next");
  g_assert_cmpint (gtk_widget_get_width (self.window), <=, 400);
  for (gsize i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      GtkWidget *button = ui_fixture_get_child (self.controls, ids[i]);
      graphene_rect_t bounds;

      g_assert_true (gtk_widget_get_mapped (button));
      g_assert_true (gtk_widget_compute_bounds (button, self.window, &bounds));
      g_assert_cmpfloat (bounds.origin.x + bounds.size.width, <=, gtk_widget_get_width (self.window));
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
check_pause (Fixture *self)
{
  GtkWidget *const parts[] = { GTK_WIDGET (self->stage), self->headline, self->log, NULL };
  g_auto (GStrv) before = NULL;
  g_auto (GStrv) after = NULL;

  if (elector_run_has_outlook (elector_simulation_get_run (self->simulation)))
    ui_fixture_wait_outlook (self->simulation, self->window);
  before = window_pixels_hash (self->window, parts);
  click (self, "play");
  g_assert_false (elector_simulation_get_playing (self->simulation));
  after = window_pixels_hash (self->window, parts);
  g_assert_cmpstrv (after, before);
  g_assert_null (elector_stage_get_event_focus (self->stage));
}

/* At random times, in calm and in elections, Pause changes no pixel of the stage, the caption or the log. */
static void
test_pause (gconstpointer line)
{
  g_autofree char *text = g_strdup_printf ("[run]\n%s\nseed=1\n", (const char *) line);
  g_autoptr (GRand) random = g_rand_new_with_seed (g_str_hash (line));
  Fixture self = open_window (text, 1100, 700);
  const ElectorState *state = elector_simulation_get_state (self.simulation);

  for (guint i = 0; i < elector_test_scale (16); i++)
    {
      ElectorNodeId leader = elector_state_find_agreed (state);

      if (i % 4 == 2 && leader != ELECTOR_NO_NODE)
        elector_simulation_toggle_crash (self.simulation, leader);
      click (&self, "play");
      ui_fixture_play_for (self.simulation, self.window, (guint) g_rand_int_range (random, 500, 7000));
      /* Every other pause waits for a message, which a random time would rarely meet. */
      for (guint k = 0; k < 200 && i % 2 == 1 && elector_state_count_flights (state) == 0; k++)
        ui_fixture_play_for (self.simulation, self.window, 50);
      check_pause (&self);
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* With a forgotten vote, the status repeats neither the two leaders nor the button Heal. */
static void
test_third_line (void)
{
  g_autofree char *path = g_build_filename (g_getenv ("ELECTOR_DATADIR"), "scenarios", "double-vote.elector", NULL);
  g_autofree char *text = NULL;
  Fixture self;
  GtkWidget *status;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  self = open_window (strstr (text, "title="), 1366, 768);
  status = ui_fixture_get_child (self.headline, "status");
  elector_simulation_seek_time (self.simulation, elector_simulation_get_point (self.simulation));
  ui_fixture_wait_outlook (self.simulation, self.window);
  g_assert_cmpstr (get_text (self.headline, "answer"), ==, "Two leaders: nodes 1 and 3");
  g_assert_cmpstr (get_text (status, "words"), ==, "");
  g_assert_cmpuint (count_labels (self.window, "Heal"), ==, 1);

  click (&self, "next");
  ui_fixture_wait_outlook (self.simulation, self.window);
  g_assert_true (g_str_has_prefix (get_text (status, "words"), "Split brain: "));
  g_assert_null (strstr (get_text (status, "words"), "Two leaders"));
  ui_fixture_close (GTK_WINDOW (self.window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *path = g_strconcat ("/one-story/agreement/", protocol->id, NULL);
      g_autofree char *pause = g_strconcat ("/one-story/pause/", protocol->id, NULL);

      g_test_add_data_func_full (pause, g_strconcat ("algorithm=", protocol->id, NULL), test_pause, g_free);
      if (!protocol->is_leaderless) /* It has no failover. */
        g_test_add_data_func (path, protocol, test_agreement);
    }
  g_test_add_data_func ("/one-story/room/bully", "bully", test_room);
  g_test_add_data_func ("/one-story/room/raft", "raft", test_room);
  g_test_add_func ("/one-story/controls", test_controls);
  g_test_add_func ("/one-story/narrow", test_narrow);
  g_test_add_data_func ("/one-story/pause/etcd", "preset=etcd", test_pause);
  g_test_add_func ("/one-story/third-line", test_third_line);
  return g_test_run ();
}
