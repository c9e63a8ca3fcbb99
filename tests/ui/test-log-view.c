/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/pages/simulate/elector-log-view.h"

#include "base/units.h"
#include "trace/elector-log.h"
#include "trace/warning.h"
#include "ui/pages/simulate/elector-log-row.h"
#include "run-fixture.h"
#include "ui-fixture.h"
#include "window-pixels.h"
#include "ui/widgets/helpers.h"

#include <string.h>

#define SCENARIO "[run]\nnodes=5\nseed=1\n[network]\ndelay=10ms\n[faults]\n1=600ms crash 5\n"

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *view;
  GtkWidget *window;
  GSettings *settings;
  char *message; /* the last one */
} Fixture;

static Fixture *
fixture_new (ElectorTime time)
{
  Fixture *self = g_new0 (Fixture, 1);

  self->settings = g_settings_new ("org.elector.Elector");
  g_settings_reset (self->settings, "show-heartbeats");
  self->simulation = ui_fixture_simulate (SCENARIO, time);
  self->view = g_object_new (ELECTOR_TYPE_LOG_VIEW, "simulation", self->simulation, NULL);
  ui_fixture_note_told (self->view, &self->message);
  self->window = ui_fixture_show (self->view, 700, 500);
  gtk_toggle_button_set_active (ui_fixture_get_child (self->view, "all"), TRUE);
  ui_fixture_wait_frame (self->view);
  return self;
}

static void
fixture_free (Fixture *self)
{
  g_signal_handlers_disconnect_by_data (self->view, self);
  ui_fixture_close (GTK_WINDOW (self->window));
  g_assert_finalize_object (self->simulation);
  g_object_unref (self->settings);
  g_free (self->message);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Fixture, fixture_free)

/* Borrowed. */
static GListModel *
get_rows (Fixture *self)
{
  return G_LIST_MODEL (gtk_list_view_get_model (ui_fixture_get_child (self->view, "list")));
}

static gboolean
concerns (const ElectorRecord *record, ElectorNodeId node)
{
  gboolean pair = elector_record_is_message (record) || record->kind == ELECTOR_RECORD_CUT
                  || record->kind == ELECTOR_RECORD_RESTORE || record->kind == ELECTOR_RECORD_VERDICT;

  return node == ELECTOR_NO_NODE || record->node == node || (pair && record->peer == node);
}

/* That the rows are exactly those of the trace up to the cursor that pass this filter, newest first. The event
 * that the user has chosen has a row even if it is routine. */
static void
assert_rows (Fixture *self, gboolean routine, ElectorNodeId node, const char *text)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  const ElectorConfig *config = elector_trace_get_config (trace);
  GListModel *rows = get_rows (self);
  guint marked = elector_simulation_is_stepping (self->simulation) ? elector_simulation_get_event (self->simulation)
                                                                   : ELECTOR_NO_RECORD;
  guint n_rows = 0;

  for (guint i = elector_simulation_get_position (self->simulation); i > 0; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i - 1);
      g_autofree char *sentence = elector_trace_format_record (trace, i - 1);
      g_autofree char *shown = NULL;
      g_autoptr (ElectorTraceItem) item = NULL;

      if ((!routine && i - 1 != marked && !elector_record_is_notable (record, config->protocol)) || !concerns (record, node)
          || strstr (sentence, text) == NULL)
        continue;
      item = g_list_model_get_item (rows, n_rows++);
      g_assert_nonnull (item);
      shown = g_strjoin (" ", item->text, item->details, NULL);
      g_assert_cmpstr (shown, ==, sentence);
      g_assert_cmpuint (item->position, ==, i - 1);
    }
  g_assert_cmpuint (g_list_model_get_n_items (rows), ==, n_rows);
  g_test_message ("%u rows", n_rows);
}

static void
test_rows (void)
{
  g_autoptr (Fixture) self = fixture_new (ELECTOR_SEC);

  assert_rows (self, FALSE, ELECTOR_NO_NODE, "");
  g_assert_nonnull (ui_fixture_find_label (self->view, "Node 5 crashes."));
  for (guint i = 0; i < 6; i++)
    {
      elector_simulation_seek_time (self->simulation, (i * 7 % 6) * 400 * ELECTOR_MSEC);
      ui_fixture_wait_frame (self->view);
      assert_rows (self, FALSE, ELECTOR_NO_NODE, "");
    }
}

/* A warning shows its cause. The conditions of the guarantee are behind a disclosure. */
static void
test_warning (void)
{
  g_autoptr (Fixture) self = fixture_new (0);
  g_autoptr (ElectorSimulation) simulation =
    ui_fixture_simulate ("[faults]\n1=1s crash 5\n2=3s recover 5\n", 4 * ELECTOR_SEC);
  GtkWidget *label, *row;

  elector_view_set_simulation (self->view, simulation);
  ui_fixture_wait_frame (self->view);
  ui_fixture_wait_frame (self->view);
  label = ui_fixture_find_label (self->view,
                                 "Node 5 recovered and took over from a healthy leader. Bully always does this.");
  row = gtk_widget_get_ancestor (label, ELECTOR_TYPE_LOG_ROW);
  label = ui_fixture_get_child (row, "details");
  g_assert_nonnull (strstr (gtk_label_get_label (GTK_LABEL (label)), "guarantees a stable leader only while"));
  g_assert_false (gtk_widget_get_mapped (label));
  gtk_widget_activate (ui_fixture_get_child (row, "disclosure"));
  g_assert_true (gtk_widget_get_mapped (label));
}

static void
test_filter_node (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  GtkDropDown *node = ui_fixture_get_child (self->view, "node");

  g_assert_cmpuint (g_list_model_get_n_items (gtk_drop_down_get_model (node)), ==, 1 + 5);
  for (guint i = 0; i <= 5; i++)
    {
      gtk_drop_down_set_selected (node, i);
      assert_rows (self, FALSE, (ElectorNodeId) i, "");
    }
}

/* A node is chosen in the list of those that there were before the next frame. */
static void
test_filter_other_nodes (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  g_autoptr (ElectorSimulation) other = ui_fixture_simulate ("[run]\nnodes=3\n", 0);
  GtkDropDown *node = ui_fixture_get_child (self->view, "node");

  elector_simulation_set_scenario (self->simulation, elector_simulation_get_scenario (other));
  gtk_drop_down_set_selected (node, 5);
  ui_fixture_wait_frame (self->view);
  g_assert_cmpuint (g_list_model_get_n_items (gtk_drop_down_get_model (node)), ==, 1 + 3);
  assert_rows (self, FALSE, ELECTOR_NO_NODE, "");
}

static gboolean
has_no_rows (gpointer rows)
{
  return g_list_model_get_n_items (rows) == 0;
}

static gboolean
has_rows (gpointer rows)
{
  return g_list_model_get_n_items (rows) > 0;
}

static gboolean
has_one_row (gpointer rows)
{
  return g_list_model_get_n_items (rows) == 1;
}

static void
assert_placeholder (Fixture *self, const char *text)
{
  GtkWidget *placeholder = ui_fixture_get_child (self->view, "placeholder");

  g_assert_cmpint (gtk_widget_get_mapped (placeholder), ==, text != NULL);
  if (text != NULL)
    g_assert_cmpstr (gtk_label_get_label (GTK_LABEL (placeholder)), ==, text);
}

static void
test_filter_text (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  GtkEditable *search = ui_fixture_get_child (self->view, "search");

  g_assert_true (gtk_widget_activate_action (self->view, "log.search", NULL));
  gtk_editable_set_text (search, "NODE 5 CRASHES");
  ui_fixture_wait_until (has_one_row, get_rows (self));
  assert_rows (self, FALSE, ELECTOR_NO_NODE, "Node 5 crashes");
  assert_placeholder (self, NULL);

  gtk_editable_set_text (search, "no such thing");
  ui_fixture_wait_until (has_no_rows, get_rows (self));
  assert_placeholder (self, "Nothing in the log matches the filter.");

  g_signal_emit_by_name (search, "stop-search");
  ui_fixture_wait_until (has_rows, get_rows (self));
  assert_rows (self, FALSE, ELECTOR_NO_NODE, "");
  assert_placeholder (self, NULL);
}

/* Heartbeats and other routine are shown on demand, and the wish is remembered. */
static void
test_heartbeats (void)
{
  g_autoptr (Fixture) self = fixture_new (ELECTOR_SEC);
  GtkToggleButton *routine = ui_fixture_get_child (self->view, "routine");
  GtkWidget *other;

  g_assert_false (gtk_toggle_button_get_active (routine));
  gtk_toggle_button_set_active (routine, TRUE);
  assert_rows (self, TRUE, ELECTOR_NO_NODE, "");
  g_assert_true (g_settings_get_boolean (self->settings, "show-heartbeats"));
  other = g_object_ref_sink (g_object_new (ELECTOR_TYPE_LOG_VIEW, NULL));
  g_assert_true (gtk_toggle_button_get_active (ui_fixture_get_child (other, "routine")));
  g_object_unref (other);

  g_settings_set_boolean (self->settings, "show-heartbeats", FALSE);
  g_assert_false (gtk_toggle_button_get_active (routine));
  assert_rows (self, FALSE, ELECTOR_NO_NODE, "");
}

/* A row is a place in time: the moment after what it tells of. */
static void
test_activate (void)
{
  g_autoptr (Fixture) self = fixture_new (ELECTOR_SEC);
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  guint n_rows = g_list_model_get_n_items (get_rows (self)), start;

  elector_simulation_seek (self->simulation, 0);
  start = elector_simulation_get_position (self->simulation);
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  g_assert_cmpuint (n_rows, >, 10);
  for (guint row = 0; row < n_rows; row++)
    {
      g_autoptr (ElectorTraceItem) item = g_list_model_get_item (get_rows (self), row);
      guint end = elector_trace_find_event_end (trace, item->position);

      elector_simulation_set_playing (self->simulation, TRUE);
      g_signal_emit_by_name (ui_fixture_get_child (self->view, "list"), "activate", row);
      g_assert_false (elector_simulation_get_playing (self->simulation));
      g_assert_cmpuint (elector_simulation_get_position (self->simulation), ==, MAX (start, end));
      ui_fixture_wait_frame (self->view);
      assert_rows (self, FALSE, ELECTOR_NO_NODE, "");
      elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
      ui_fixture_wait_frame (self->view);
    }
}

/* The run can be another one before the rows are: a click on an old row then means nothing. */
static void
test_activate_late (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);

  elector_player_reset (ELECTOR_PLAYER (self->simulation));
  g_signal_emit_by_name (ui_fixture_get_child (self->view, "list"), "activate", 0);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 0);
  elector_view_set_simulation (self->view, NULL);
  g_signal_emit_by_name (ui_fixture_get_child (self->view, "list"), "activate", 0);
  ui_fixture_wait_frame (self->view);
  assert_placeholder (self, "No events yet, except routine ones.");
}

typedef struct
{
  gboolean done;
  char *text;
} Clip;

static void
read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  Clip *clip = user_data;

  clip->text = gdk_clipboard_read_text_finish (GDK_CLIPBOARD (source), result, &error);
  g_assert_no_error (error);
  clip->done = TRUE;
}

static gboolean
is_done (gpointer clip)
{
  return ((Clip *) clip)->done;
}

static void
test_copy (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  g_autoptr (GString) wanted = g_string_new (NULL);
  Clip clip = { 0 };

  for (guint i = g_list_model_get_n_items (get_rows (self)); i > 0; i--)
    {
      g_autoptr (ElectorTraceItem) item = g_list_model_get_item (get_rows (self), i - 1);
      g_autofree char *clock = elector_format_clock (item->record.time); /* as the command line writes it */

      g_string_append_printf (wanted, "%s  %s\n", clock, item->text);
    }
  g_assert_true (g_str_has_prefix (wanted->str, "0:00.000  System started: 5 nodes, "));
  g_assert_true (gtk_widget_activate_action (self->view, "log.copy", NULL));
  g_assert_cmpstr (self->message, ==, "Log copied");
  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (self->view), NULL, read_cb, &clip);
  ui_fixture_wait_until (is_done, &clip);
  g_assert_cmpstr (clip.text, ==, wanted->str);
  g_free (clip.text);
}

static GtkWidget *
get_list_row (GtkWidget *row)
{
  GtkAccessibleRole role = gtk_accessible_get_accessible_role (GTK_ACCESSIBLE (row));

  while (role != GTK_ACCESSIBLE_ROLE_ROW && role != GTK_ACCESSIBLE_ROLE_LIST_ITEM)
    {
      row = gtk_widget_get_parent (row);
      role = gtk_accessible_get_accessible_role (GTK_ACCESSIBLE (row));
    }
  return row;
}

/* Each row on the screen speaks what it shows, also when it shows something else than before. */
static guint
assert_spoken (GtkWidget *widget)
{
  guint n_rows = 0;

  if (ELECTOR_IS_LOG_ROW (widget) && gtk_widget_get_mapped (widget))
    {
      GtkLabel *time = ui_fixture_get_child (widget, "time"), *text = ui_fixture_get_child (widget, "text");
      g_autofree char *spoken = g_strdup_printf ("%s: %s", gtk_label_get_label (time), gtk_label_get_label (text));

      gtk_test_accessible_assert_property (GTK_ACCESSIBLE (get_list_row (widget)), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                           spoken);
      return 1;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n_rows += assert_spoken (child);
  return n_rows;
}

static void
test_accessible (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  GtkScrolledWindow *scrolled = ui_fixture_get_child (self->view, "scrolled");

  for (guint i = 0; i < 4; i++)
    {
      GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (scrolled);

      g_assert_cmpuint (assert_spoken (self->view), >, 5);
      gtk_adjustment_set_value (adjustment, gtk_adjustment_get_value (adjustment) + 300);
      ui_fixture_wait_frame (self->view);
    }
}

/* Who looks at the newest row sees the newest row; who has scrolled away is left where he is. */
static void
test_scrolling (void)
{
  g_autoptr (Fixture) self = fixture_new (ELECTOR_SEC);
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (ui_fixture_get_child (self->view, "scrolled"));

  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  ui_fixture_wait_frame (self->view);
  ui_fixture_wait_frame (self->view);
  g_assert_cmpfloat (gtk_adjustment_get_value (adjustment), <, 1);
  g_assert_true (has_rows (get_rows (self)));
  {
    g_autoptr (ElectorTraceItem) item = g_list_model_get_item (get_rows (self), 0);

    g_assert_nonnull (ui_fixture_find_label (self->view, item->text));
  }
}

static void
test_placeholder (void)
{
  g_autoptr (Fixture) self = fixture_new (0);

  assert_placeholder (self, NULL);
  elector_view_set_simulation (self->view, NULL);
  ui_fixture_wait_frame (self->view);
  assert_placeholder (self, "No events yet, except routine ones.");
  g_assert_cmpuint (g_list_model_get_n_items (gtk_drop_down_get_model (ui_fixture_get_child (self->view, "node"))), ==,
                    1);
  elector_view_set_simulation (self->view, self->simulation);
  ui_fixture_wait_frame (self->view);
  assert_placeholder (self, NULL);
}

/* --- Moments --- */

static GtkTreeListRow *
get_row (Fixture *self, guint index)
{
  g_autoptr (GtkTreeListRow) row = g_list_model_get_item (get_rows (self), index);

  return row; /* the list has it */
}

/* At first the log has a row a moment, with its events inside; a click on it goes there. */
static void
test_beats (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  const ElectorBeats *beats = elector_simulation_get_beats (self->simulation);
  guint n = elector_simulation_count_beats (self->simulation), n_events = 0, n_later = 0;

  gtk_toggle_button_set_active (ui_fixture_get_child (self->view, "all"), FALSE);
  ui_fixture_wait_frame (self->view);
  g_assert_cmpuint (n, >, 4);
  g_assert_cmpuint (g_list_model_get_n_items (get_rows (self)), ==, n);
  for (guint i = 0; i < n; i++)
    {
      const ElectorBeat *beat = elector_beats_get (beats, n - 1 - i);
      g_autoptr (ElectorTraceItem) item = gtk_tree_list_row_get_item (get_row (self, i));

      g_assert_cmpstr (item->text, ==,
                       elector_beat_get_sentence (beat, elector_simulation_get_state (self->simulation)->config));
    }
  for (guint i = 0; i < g_list_model_get_n_items (get_rows (self)); i++)
    {
      gtk_tree_list_row_set_expanded (get_row (self, i), TRUE);
      n_events += gtk_tree_list_row_get_depth (get_row (self, i)) > 0;
    }
  g_assert_cmpuint (n_events, >, n);

  g_signal_emit_by_name (ui_fixture_get_child (self->view, "list"), "activate",
                         g_list_model_get_n_items (get_rows (self)) - 1);
  ui_fixture_wait_frame (self->view);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), <, 600 * ELECTOR_MSEC);
  /* What comes later is still there. */
  for (guint i = 0; i < g_list_model_get_n_items (get_rows (self)); i++)
    {
      g_autoptr (ElectorTraceItem) item = gtk_tree_list_row_get_item (get_row (self, i));

      n_later += item->tense == ELECTOR_TENSE_FUTURE;
    }
  g_assert_cmpuint (n_later, ==, n - 1);
}

/* What an experiment does to prepare a run is no part of the story, unless one goes back there. */
static void
test_start (void)
{
  g_autoptr (Fixture) self = fixture_new (0);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (
    "tag=experiment\n" SCENARIO "2=300ms cut 1-2\n3=400ms restore 1-2\n");
  g_autoptr (ElectorTraceItem) first = NULL;

  gtk_toggle_button_set_active (ui_fixture_get_child (self->view, "all"), FALSE);
  elector_simulation_set_scenario (self->simulation, scenario);
  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  ui_fixture_wait_frame (self->view);
  first = gtk_tree_list_row_get_item (get_row (self, g_list_model_get_n_items (get_rows (self)) - 1));
  g_assert_cmpstr (first->text, ==, "Node 5, the leader, crashes.");
  elector_simulation_seek_time (self->simulation, 500 * ELECTOR_MSEC);
  ui_fixture_wait_frame (self->view);
  g_assert_cmpuint (g_list_model_get_n_items (get_rows (self)), >, elector_simulation_count_beats (self->simulation));
}

/* --- The order of the rows --- */

static void
open_all (Fixture *self)
{
  for (guint i = 0; i < g_list_model_get_n_items (get_rows (self)); i++)
    {
      g_autoptr (GtkTreeListRow) row = g_list_model_get_item (get_rows (self), i);

      gtk_tree_list_row_set_expanded (row, TRUE);
    }
}

/* The times that the rows show never rise. The events of an open key event lie between its own
 * time and that of the next key event, even if a search hides that one. */
static void
assert_newest_first (Fixture *self)
{
  const ElectorBeats *beats = elector_simulation_get_beats (self->simulation);
  ElectorTime above = ELECTOR_NEVER;

  elector_view_update (self->view);
  for (guint i = 0; i < g_list_model_get_n_items (get_rows (self)); i++)
    {
      g_autoptr (GtkTreeListRow) row = g_list_model_get_item (get_rows (self), i);
      g_autoptr (GtkTreeListRow) parent = gtk_tree_list_row_get_parent (row);
      g_autoptr (ElectorTraceItem) item = gtk_tree_list_row_get_item (row);
      g_autoptr (ElectorTraceItem) group = parent ? gtk_tree_list_row_get_item (parent) : NULL;

      if (gtk_tree_list_row_get_expanded (row)) /* It shows no time; see test_open_group(). */
        continue;
      g_assert_cmpint (item->record.time, <=, above);
      above = item->record.time;
      if (group == NULL)
        continue;
      g_assert_cmpint (item->record.time, >=, group->record.time);
      for (guint k = 0; k < elector_beats_get_length (beats); k++)
        if (elector_beats_get (beats, k)->position > group->position)
          g_assert_cmpint (item->record.time, <=, elector_beats_get (beats, k)->time);
    }
}

static void
search (Fixture *self, const char *text)
{
  gtk_editable_set_text (ui_fixture_get_child (self->view, "search"), text);
  elector_view_update (self->view);
}

/* Groups are opened at every stage, so that later key events and a cleared search meet open ones. */
static void
test_newest_first (gconstpointer algorithm)
{
  g_autoptr (Fixture) self = fixture_new (0);

  gtk_toggle_button_set_active (ui_fixture_get_child (self->view, "all"), FALSE);
  gtk_list_view_set_factory (ui_fixture_get_child (self->view, "list"), NULL); /* It is slow. */
  for (guint seed = 1; seed <= 2; seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      g_autofree char *text = g_strdup_printf (
        "[run]\nalgorithm=%s\nnodes=5\nseed=%u\n[network]\nloss=2%%\n[faults]\n1=2s crash 5\n"
        "2=3s write\n3=4s partition 1,2|3,4,5\n4=6s recover 5\n5=9s heal\n",
        (const char *) algorithm, seed);
      g_autoptr (ElectorScenario) scenario = run_fixture_make (text);

      elector_simulation_set_scenario (self->simulation, scenario);
      for (int i = 0; i < 12; i++)
        {
          ElectorTime time = (i * 1000 + g_rand_int_range (random, -1500, 1500)) * ELECTOR_MSEC;

          elector_simulation_seek_time (self->simulation, MAX (time, 0));
          assert_newest_first (self);
          for (guint k = 0; k < 3; k++)
            {
              elector_player_step_forward (ELECTOR_PLAYER (self->simulation));
              assert_newest_first (self);
            }
          search (self, i % 3 == 0 ? "crashes" : "");
          open_all (self);
          assert_newest_first (self);
          search (self, "");
          assert_newest_first (self);
        }
      for (guint node = 0; node <= 5; node++)
        {
          g_autoptr (GVariant) what = g_variant_ref_sink (g_variant_new ("(us)", node, ""));

          elector_log_view_ask (ELECTOR_LOG_VIEW (self->view), what);
          assert_newest_first (self);
        }
    }
}

/* An open key event is a heading: it neither shows nor speaks a time, and its text stays in place.
 * A copy reads like a file, oldest first, and has the events of the open key events. */
static void
test_open_group (void)
{
  g_autoptr (Fixture) self = fixture_new (700 * ELECTOR_MSEC);
  const char *crash = "Node 5, the leader, crashes.";
  g_autoptr (GtkTreeListRow) group = NULL;
  GtkWidget *row;
  Clip clip = { 0 };
  g_auto (GStrv) before = NULL;
  g_auto (GStrv) after = NULL;
  GtkWidget *parts[2] = { NULL };
  int width;

  gtk_toggle_button_set_active (ui_fixture_get_child (self->view, "all"), FALSE);
  ui_fixture_wait_frame (self->view);
  group = g_list_model_get_item (get_rows (self), 0);
  row = gtk_widget_get_ancestor (ui_fixture_find_label (self->view, crash), ELECTOR_TYPE_LOG_ROW);
  width = gtk_widget_get_width (ui_fixture_get_child (row, "text"));
  parts[0] = ui_fixture_get_child (row, "time");
  before = window_pixels_hash (GTK_WIDGET (gtk_widget_get_root (row)), parts);
  gtk_tree_list_row_set_expanded (group, TRUE);
  ui_fixture_wait_frame (self->view);
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (row, "time")));
  g_assert_cmpint (gtk_widget_get_width (ui_fixture_get_child (row, "text")), ==, width);
  gtk_test_accessible_assert_property (get_list_row (row), GTK_ACCESSIBLE_PROPERTY_LABEL, crash);

  gtk_widget_activate_action (self->view, "log.copy", NULL);
  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (self->view), NULL, read_cb, &clip);
  ui_fixture_wait_until (is_done, &clip);
  g_assert_nonnull (strstr (clip.text, "0.600 s  Node 5, the leader, crashes.\n"
                                       "  0.600 s  Node 5 crashes.\n"));
  g_free (clip.text);

  gtk_tree_list_row_set_expanded (group, FALSE);
  ui_fixture_wait_frame (self->view);
  after = window_pixels_hash (GTK_WIDGET (gtk_widget_get_root (row)), parts);
  g_assert_cmpstrv (after, before); /* A label can be mapped and yet not be drawn. */
  assert_spoken (self->view);
}

static void
ask (Fixture *self, guint number, const char *text)
{
  g_autoptr (GVariant) what = g_variant_ref_sink (g_variant_new ("(us)", number, text));

  elector_log_view_ask (ELECTOR_LOG_VIEW (self->view), what);
  ui_fixture_wait_frame (self->view);
}

static void
assert_answer (Fixture *self, const char *question, const char *nearest, const char *first)
{
  GtkLabel *label = ui_fixture_get_child (self->view, "question");
  guint n = g_list_model_get_n_items (get_rows (self));
  g_autoptr (ElectorTraceItem) top = gtk_tree_list_row_get_item (get_row (self, 0));
  g_autoptr (ElectorTraceItem) bottom = gtk_tree_list_row_get_item (get_row (self, n - 1));

  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (label)));
  g_assert_cmpstr (gtk_label_get_label (label), ==, question);
  g_assert_cmpstr (top->text, ==, nearest);
  g_assert_cmpstr (bottom->text, ==, first);
}

/* "Why?" leaves only the causes, wherever one goes, until it is closed or something else happens. */
static void
test_why (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  const char *wins = "No higher node answers, so node 4 wins.", *crashes = "Node 5, the leader, crashes.";
  GtkWidget *question = ui_fixture_get_child (self->view, "question");
  g_autoptr (ElectorTraceItem) row = NULL;

  ask (self, ELECTOR_NO_NODE, "");
  assert_answer (self, "Why does node 4 lead?", wins, crashes);
  g_signal_emit_by_name (ui_fixture_get_child (self->view, "list"), "activate",
                         g_list_model_get_n_items (get_rows (self)) - 1);
  ui_fixture_wait_frame (self->view);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 600 * ELECTOR_MSEC);
  assert_answer (self, "Why does node 4 lead?", wins, crashes);

  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  g_signal_emit_by_name (gtk_widget_get_next_sibling (question), "clicked");
  g_assert_false (gtk_widget_get_mapped (question));
  g_assert_cmpuint (g_list_model_get_n_items (get_rows (self)), ==, elector_simulation_count_beats (self->simulation));

  row = gtk_tree_list_row_get_item (get_row (self, 0));
  ask (self, row->position, row->text);
  assert_answer (self, "Why did this happen?", "All live nodes follow node 4.", crashes);
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  ui_fixture_do (self->simulation, "crash 4");
  ui_fixture_wait_frame (self->view);
  g_assert_false (gtk_widget_get_mapped (question));
}

/* Rows belong to a run: one of the run before cannot be asked about, and none stays in a moment that is open. */
static void
test_other_run (void)
{
  g_autoptr (Fixture) self = fixture_new (2 * ELECTOR_SEC);
  g_autoptr (GVariant) what = NULL;
  g_autoptr (ElectorTraceItem) newest = NULL, leads = NULL;

  gtk_toggle_button_set_active (ui_fixture_get_child (self->view, "all"), FALSE);
  ui_fixture_wait_frame (self->view);
  newest = gtk_tree_list_row_get_item (get_row (self, 0));
  leads = gtk_tree_list_row_get_item (get_row (self, 1));
  gtk_tree_list_row_set_expanded (get_row (self, 1), TRUE);
  elector_simulation_seek_time (self->simulation, leads->record.time);
  ui_fixture_do (self->simulation, "crash 1");
  ui_fixture_wait_frame (self->view);
  for (guint i = 0; i < g_list_model_get_n_items (get_rows (self)); i++)
    {
      g_autoptr (ElectorTraceItem) item = gtk_tree_list_row_get_item (get_row (self, i));

      g_assert_cmpuint (item->position, <, elector_trace_get_length (elector_simulation_get_trace (self->simulation)));
    }

  elector_player_reset (ELECTOR_PLAYER (self->simulation));
  what = g_variant_ref_sink (g_variant_new ("(us)", newest->position, newest->text));
  elector_log_view_ask (ELECTOR_LOG_VIEW (self->view), what);
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (self->view, "question")));
}

/* The same fault in another branch has the same place in the trace and the same caption, but not the same time. */
static void
test_branch_time (void)
{
  g_autoptr (Fixture) self = fixture_new (10 * ELECTOR_SEC);

  gtk_toggle_button_set_active (ui_fixture_get_child (self->view, "all"), FALSE);
  for (ElectorTime time = 10 * ELECTOR_SEC; time > 10 * ELECTOR_SEC - 3; time--)
    {
      g_autoptr (ElectorTraceItem) item = NULL;

      elector_simulation_seek_time (self->simulation, time);
      ui_fixture_do (self->simulation, "crash 1");
      ui_fixture_wait_frame (self->view);
      item = gtk_tree_list_row_get_item (get_row (self, 0));
      g_assert_cmpint (item->record.time, ==, time);
    }
}

/* Another algorithm ends the simple first view. Below its tab, the log has a search button but no heading. */
static void
test_below_tab (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nalgorithm=ring-list\n");
  ElectorWindow *window;
  GtkWidget *page, *panel;

  g_settings_reset (elector_settings_get (), "has-crashed-node");
  window = ui_fixture_open_window ();
  page = ui_fixture_get_child (window, "simulate");
  panel = ui_fixture_get_child (page, "panel");
  elector_simulation_set_scenario (ui_fixture_get_simulation (window), scenario);
  ui_fixture_wait_mapped (ui_fixture_get_child (ui_fixture_get_child (page, "controls"), "next"));
  ui_fixture_wait_mapped (ui_fixture_get_child (panel, "list_switcher"));
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (ui_fixture_get_child (panel, "log"), "bar")));
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (panel, "search")));
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  static const char *const algorithms[] = { "bully", "ring", "raft", "lease", "kraft" };

  ui_fixture_init (&argc, &argv);

  for (gsize i = 0; i < G_N_ELEMENTS (algorithms); i++)
    {
      g_autofree char *path = g_strconcat ("/log-view/newest-first/", algorithms[i], NULL);

      g_test_add_data_func (path, algorithms[i], test_newest_first);
    }
  g_test_add_func ("/log-view/open-group", test_open_group);
  g_test_add_func ("/log-view/beats", test_beats);
  g_test_add_func ("/log-view/start", test_start);
  g_test_add_func ("/log-view/why", test_why);
  g_test_add_func ("/log-view/other-run", test_other_run);
  g_test_add_func ("/log-view/rows", test_rows);
  g_test_add_func ("/log-view/filter-node", test_filter_node);
  g_test_add_func ("/log-view/filter-other-nodes", test_filter_other_nodes);
  g_test_add_func ("/log-view/filter-text", test_filter_text);
  g_test_add_func ("/log-view/heartbeats", test_heartbeats);
  g_test_add_func ("/log-view/activate", test_activate);
  g_test_add_func ("/log-view/activate-late", test_activate_late);
  g_test_add_func ("/log-view/branch-time", test_branch_time);
  g_test_add_func ("/log-view/copy", test_copy);
  g_test_add_func ("/log-view/accessible", test_accessible);
  g_test_add_func ("/log-view/scrolling", test_scrolling);
  g_test_add_func ("/log-view/placeholder", test_placeholder);
  g_test_add_func ("/log-view/warning", test_warning);
  g_test_add_func ("/log-view/below-tab", test_below_tab);
  return g_test_run ();
}
