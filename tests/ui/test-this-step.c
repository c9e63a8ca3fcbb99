/* SPDX-License-Identifier: GPL-3.0-or-later */

/* This Step in the window: what it shows, when it appears, and how it leads back to All Code. */

#include "run-fixture.h"
#include "ui-fixture.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/code/code-view-private.h"
#include "ui/widgets/elector-presentable.h"

#include <string.h>

#define BULLY "[run]\nnodes=5\n[faults]\n1=2s crash 5\n"
#define TWO_LEADERS "[run]\nalgorithm=raft\nnodes=5\n[faults]\n1=3s isolate leader\n"

typedef struct
{
  GtkWidget *window;
  ElectorSimulation *simulation;
  ElectorCodeView *code;
  GtkListBox *list;
} Fixture;

static gboolean
is_settled (gpointer data)
{
  return !elector_step_probe_is_busy (((Fixture *) data)->code->probe);
}

static void
settle (Fixture *self)
{
  ui_fixture_wait_frame (self->window);
  ui_fixture_wait_until (is_settled, self);
  ui_fixture_wait_frame (self->window);
}

static void
set_up (Fixture *self, gconstpointer width)
{
  g_settings_reset (elector_settings_get (), "code-view");
  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  g_settings_set_int (elector_settings_get (), "window-width", width != NULL ? GPOINTER_TO_INT (width) : 1366);
  g_settings_set_int (elector_settings_get (), "window-height", 768);
  self->window = GTK_WIDGET (elector_window_new (NULL));
  self->simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (self->window));
  self->code =
      elector_side_panel_get_code (ELECTOR_SIDE_PANEL (ui_fixture_find (self->window, ELECTOR_TYPE_SIDE_PANEL)));
  self->list = ui_fixture_get_child (self->code->step_view, "list");
  gtk_window_present (GTK_WINDOW (self->window));
  ui_fixture_wait_mapped (self->window);
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  ui_fixture_close (GTK_WINDOW (self->window));
}

static void
show (Fixture *self, const char *text, ElectorTime time)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);

  elector_simulation_set_scenario (self->simulation, scenario);
  elector_simulation_seek_time (self->simulation, time);
  settle (self);
}

static void
step (Fixture *self)
{
  ui_fixture_act (self->window, "win.step-forward");
  settle (self);
}

static const char *
get_text (Fixture *self, const char *id)
{
  return gtk_label_get_text (ui_fixture_get_child (self->code->step_view, id));
}

static void
step_to (Fixture *self, const char *title)
{
  g_autofree char *pattern = g_strconcat ("* s · ", title, NULL);

  for (guint i = 0; !g_pattern_match_simple (pattern, get_text (self, "title")); i++)
    {
      g_assert_cmpuint (i, <, 200);
      step (self);
    }
}

static const char *
get_code (GtkWidget *row)
{
  return gtk_label_get_text (GTK_LABEL (gtk_widget_get_first_child (gtk_widget_get_first_child (row))));
}

static GtkLabel *
get_reason (GtkWidget *row)
{
  return GTK_LABEL (gtk_widget_get_last_child (gtk_widget_get_first_child (row)));
}

/* Returns the one highlighted row, or NULL. No other row has a reason. */
static GtkWidget *
find_deciding (Fixture *self)
{
  GtkWidget *found = NULL;

  for (GtkWidget *row = gtk_widget_get_first_child (GTK_WIDGET (self->list)); row != NULL;
       row = gtk_widget_get_next_sibling (row))
    if (gtk_widget_get_mapped (row) && gtk_widget_has_css_class (row, "decides"))
      {
        g_assert_null (found);
        found = row;
      }
    else
      g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (get_reason (row))));
  return found;
}

static void
select_row (Fixture *self, GtkWidget *row)
{
  gtk_list_box_select_row (self->list, GTK_LIST_BOX_ROW (row));
  settle (self);
}

/* Returns the visible row whose text matches a pattern, or NULL. */
static GtkWidget *
find_row (Fixture *self, const char *pattern)
{
  for (GtkWidget *row = gtk_widget_get_first_child (GTK_WIDGET (self->list)); row != NULL;
       row = gtk_widget_get_next_sibling (row))
    if (gtk_widget_get_mapped (row) && g_pattern_match_simple (pattern, get_code (row)))
      return row;
  return NULL;
}

static gboolean
shows_step (Fixture *self)
{
  g_assert_cmpint (gtk_widget_get_mapped (GTK_WIDGET (self->code->view)), !=,
                   gtk_widget_get_mapped (GTK_WIDGET (self->code->step_view)));
  return gtk_widget_get_mapped (GTK_WIDGET (self->code->step_view));
}

static gboolean
scrolls (Fixture *self, GtkOrientation orientation)
{
  GtkScrolledWindow *scrolled = ui_fixture_get_child (self->code->step_view, "scrolled");
  GtkAdjustment *adjustment = orientation == GTK_ORIENTATION_VERTICAL ? gtk_scrolled_window_get_vadjustment (scrolled)
                                                                      : gtk_scrolled_window_get_hadjustment (scrolled);

  return gtk_adjustment_get_upper (adjustment) > gtk_adjustment_get_page_size (adjustment);
}

static void
press (Fixture *self, guint key)
{
  gboolean is_handled = FALSE;

  g_signal_emit_by_name (ui_fixture_find_controller (GTK_WIDGET (self->code->step_view), GTK_TYPE_EVENT_CONTROLLER_KEY),
                         "key-pressed", key, 0, 0, &is_handled);
  g_assert_true (is_handled);
  settle (self);
}

/* --- What it shows --- */

static void
test_values (Fixture *self, gconstpointer data)
{
  show (self, BULLY, 2 * ELECTOR_SEC);
  ui_fixture_do (self->simulation, "campaign 2");
  step_to (self, "Node 3 receives ELECTION from node 2");
  g_assert_nonnull (find_row (self, "*def on_election(self, sender):* sender = 2"));
  g_assert_nonnull (find_row (self, "*self.send(sender, \"OK\")*→ node 2"));
  g_assert_nonnull (find_row (self, "*if self.leader == self.id:* 5 == 3: no"));
  g_assert_nonnull (find_row (self, "*▸ self.set_leader(None)* leader: 5 → None"));
  g_assert_nonnull (find_row (self, "*higher_nodes = * [4, 5]"));
  g_assert_nonnull (find_row (self, "*self.send(peer, \"ELECTION\")*→ nodes 4, 5"));
  g_assert_nonnull (find_row (self, "*self.after(ANSWER_TIMEOUT, self.no_ok)* 150 ms"));
  g_assert_nonnull (find_row (self, "*│   self.become_leader()"));
  g_assert_true (find_deciding (self) == find_row (self, "*elif not higher_nodes:*"));
  g_assert_cmpstr (gtk_label_get_text (get_reason (find_deciding (self))), ==,
                   "Nodes 4 and 5 are higher, so node 3 must ask them.");

  /* All Code lights the conditions too. */
  g_signal_emit_by_name (self->code->all_code, "clicked");
  settle (self);
  g_assert_nonnull (elector_code_lights_find (self->code->lights, 10));
  g_assert_null (elector_code_lights_find (self->code->lights, 11));
}

/* Each labeled line of the event's own records is in the outline, and no other event's line is in the status. */
static void
check_event (Fixture *self)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  guint end = elector_simulation_get_position (self->simulation);
  guint event = elector_trace_find_event (trace, end - 1);
  guint told = elector_simulation_get_step (self->simulation);
  ElectorStepOutline *outline =
      elector_step_probe_find (self->code->probe, elector_simulation_get_run (self->simulation), event);
  guint n_labels = 0;

  for (guint i = event; i < end; i++)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_STEP)
      {
        int line = elector_listing_find_record (elector_code_view_get_listing (self->code),
                                                elector_trace_get_record (trace, i));

        g_assert_cmpint (elector_step_outline_find_line (outline, (guint) line), >=, 0);
        n_labels++;
      }
  g_assert_cmpuint (elector_simulation_get_event (self->simulation), ==, event);
  g_assert_true (n_labels > 0 ? told > event && told < end : told == 0);
  g_assert_cmpint (outline->has_values, ==, n_labels > 0);
  g_assert_cmpint (find_row (self, "*def *") != NULL, ==, n_labels > 0);
  g_assert_cmpint (find_deciding (self) != NULL, ==, n_labels > 0);
  if (elector_trace_get_record (trace, event)->kind == ELECTOR_RECORD_DROP)
    g_assert_true (g_str_has_suffix (get_text (self, "notice"), "is down, so the message is lost. No code runs."));
  if (scrolls (self, GTK_ORIENTATION_VERTICAL) || scrolls (self, GTK_ORIENTATION_HORIZONTAL))
    g_test_fail_printf ("“%s” needs scrolling", get_text (self, "title"));
}

/* It steps from the leader's crash until its successor has been heard from for a while. */
static void
check_failover (Fixture *self, const char *scenario)
{
  guint n_after = 0;

  show (self, scenario, 2 * ELECTOR_SEC);
  for (guint i = 0; n_after < 14; i++)
    {
      g_assert_cmpuint (i, <, 200);
      step (self);
      check_event (self);
      n_after += elector_simulation_get_state (self->simulation)->n_leaders;
    }
}

static void
test_failovers (Fixture *self, gconstpointer data)
{
  check_failover (self, BULLY);
  check_failover (self, "[run]\nalgorithm=raft\nnodes=5\n[faults]\n1=2s crash leader\n");
}

/* A transfer asks both leaders of a partitioned cluster in one event. */
static void
test_two_nodes (Fixture *self, gconstpointer data)
{
  GtkWidget *notice = ui_fixture_get_child (self->code->step_view, "notice");

  show (self, TWO_LEADERS, 2 * ELECTOR_SEC);
  g_signal_emit_by_name (self->code->this_step, "clicked");
  for (guint n_leaders = 1; n_leaders <= 2; n_leaders++)
    {
      g_assert_cmpuint (elector_simulation_get_state (self->simulation)->n_leaders, ==, n_leaders);
      ui_fixture_do (self->simulation, "transfer 1");
      settle (self);
      g_assert_nonnull (find_row (self, "*def transfer*"));
      g_assert_cmpint (gtk_widget_get_visible (notice), ==, n_leaders == 2);
      if (n_leaders == 1)
        elector_simulation_seek_time (self->simulation, 5 * ELECTOR_SEC);
    }
  g_assert_true (g_str_has_prefix (get_text (self, "notice"), "Other nodes also ran code"));
}

static void
test_forwarded_write (Fixture *self, gconstpointer data)
{
  show (self, TWO_LEADERS, 2 * ELECTOR_SEC);
  g_signal_emit_by_name (self->code->this_step, "clicked");
  g_assert_false (elector_status_leads (&elector_simulation_get_state (self->simulation)->nodes[0].status));
  ui_fixture_do (self->simulation, "write 1");
  settle (self);
  g_assert_true (g_str_has_prefix (get_text (self, "notice"), "Elector forwards the write"));
  step_to (self, "Node ? receives ClientRequest from node 1");
  g_assert_nonnull (find_row (self, "*def client_write*"));
}

static void
test_rejected_write (Fixture *self, gconstpointer data)
{
  show (self, TWO_LEADERS, 0);
  g_signal_emit_by_name (self->code->this_step, "clicked");
  ui_fixture_do (self->simulation, "write 1");
  settle (self);
  g_assert_cmpstr (get_text (self, "notice"), ==, "Write 1 is rejected: node 1 knows no leader. No code runs.");
}

/* The trace's own record gives the time after which the timer expires. */
static void
test_clock_rate (Fixture *self, gconstpointer data)
{
  ElectorTrace *trace = NULL;
  guint32 duration = 0;

  show (self, BULLY, 2 * ELECTOR_SEC);
  g_signal_emit_by_name (self->code->this_step, "clicked");
  ui_fixture_do (self->simulation, "clock 2 50%");
  ui_fixture_do (self->simulation, "campaign 2");
  settle (self);
  trace = elector_simulation_get_trace (self->simulation);
  for (guint i = elector_simulation_get_event (self->simulation); i < elector_trace_get_length (trace); i++)
    if (elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_SET_TIMER)
      duration = elector_trace_get_record (trace, i)->a;
  g_assert_cmpuint (duration, ==, 300 * ELECTOR_MSEC);
  g_assert_nonnull (find_row (self, "*self.after(ANSWER_TIMEOUT, self.no_ok)* 150 ms (real time: 300 ms)"));
  step_to (self, "Node 3 receives ELECTION from node 2");
  g_assert_nonnull (find_row (self, "*self.after(ANSWER_TIMEOUT, self.no_ok)* 150 ms"));
}

static void
test_narrow (Fixture *self, gconstpointer data)
{
  int height = 0;

  show (self, BULLY, 2 * ELECTOR_SEC);
  elector_side_panel_show_code (ELECTOR_SIDE_PANEL (ui_fixture_find (self->window, ELECTOR_TYPE_SIDE_PANEL)));
  settle (self);
  height = gtk_widget_get_height (GTK_WIDGET (self->code));
  step_to (self, "Node ? receives ELECTION*");
  g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (self->code)), ==, height);
  g_assert_cmpint (gtk_widget_get_width (self->window), <=, 400);
  g_assert_nonnull (find_row (self, "*self.send(sender, \"OK\")*→ node *"));
  g_assert_false (scrolls (self, GTK_ORIENTATION_HORIZONTAL));
}

static void
test_without_python (Fixture *self, gconstpointer data)
{
  g_setenv ("ELECTOR_PYTHON", "no-such-python", TRUE);
  show (self, BULLY, 2 * ELECTOR_SEC);
  step_to (self, "Node ? receives ELECTION*");
  g_assert_nonnull (find_row (self, "*self.send(sender, \"OK\")  # I am higher."));
  g_assert_null (find_row (self, "*→*"));
  g_assert_nonnull (strstr (get_text (self, "notice"), "needs Python"));

  /* Both leaders run the same line, but only the node of the title has a row. */
  show (self, TWO_LEADERS, 5 * ELECTOR_SEC);
  ui_fixture_do (self->simulation, "transfer 1");
  settle (self);
  g_assert_true (g_pattern_match_simple ("Other nodes also ran code*needs Python*", get_text (self, "notice")));
  g_assert_nonnull (find_row (self, "*self.successor = target*"));
  for (GtkWidget *row = gtk_widget_get_next_sibling (find_row (self, "*self.successor = target*"));
       row != NULL && gtk_widget_get_mapped (row); row = gtk_widget_get_next_sibling (row))
    g_assert_null (strstr (get_code (row), "self.successor ="));
  g_unsetenv ("ELECTOR_PYTHON");
}

/* --- When it appears --- */

/* A pause, which leaving the page also causes, is no reason to scroll away from the first line or to start Python. */
static void
test_first_screen (Fixture *self, gconstpointer data)
{
  elector_simulation_set_playing (self->simulation, TRUE);
  while (elector_simulation_get_time (self->simulation) < 300 * ELECTOR_MSEC)
    ui_fixture_play_frame (self->simulation, self->window);
  elector_simulation_set_playing (self->simulation, FALSE);
  settle (self);
  g_assert_false (shows_step (self));
  g_assert_cmpfloat (gtk_adjustment_get_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->code->view))), ==,
                     0);
  g_assert_null (elector_step_probe_get_listing (self->code->probe));
  g_signal_emit_by_name (self->code->all_code, "clicked");
  step (self);
  g_assert_nonnull (elector_step_probe_get_listing (self->code->probe));
}

static void
test_switching (Fixture *self, gconstpointer data)
{
  /* A pause switches only during an election. */
  show (self, BULLY, ELECTOR_SEC);
  elector_simulation_set_playing (self->simulation, TRUE);
  elector_simulation_set_playing (self->simulation, FALSE);
  settle (self);
  g_assert_false (shows_step (self));
  elector_simulation_seek_time (self->simulation, 2100 * ELECTOR_MSEC);
  elector_simulation_set_playing (self->simulation, TRUE);
  elector_simulation_set_playing (self->simulation, FALSE);
  settle (self);
  g_assert_true (shows_step (self));

  g_signal_emit_by_name (self->code->all_code, "clicked");
  ui_fixture_act (self->code, "code.show-c");
  g_assert_cmpstr (gtk_label_get_text (self->code->name), ==, "bully.c");
  g_signal_emit_by_name (self->code->this_step, "clicked");
  g_assert_cmpstr (gtk_label_get_text (self->code->name), ==, "bully_algorithm.py");

  /* The user's choice lasts. */
  g_signal_emit_by_name (self->code->all_code, "clicked");
  step (self);
  g_assert_false (shows_step (self));
}

static void
test_lesson (Fixture *self, gconstpointer data)
{
  gtk_widget_activate_action (self->window, "win.start-lesson", "s", "raft-election");
  step (self);
  g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (self->code->step_view)));
  ui_fixture_act (self->window, "win.back");
  elector_window_show_page (ELECTOR_WINDOW (self->window), "simulate");
  settle (self);
  g_assert_false (shows_step (self));
}

static void
test_presentation (Fixture *self, gconstpointer data)
{
  GtkWidget *page = ui_fixture_get_child (self->window, "simulate");

  show (self, BULLY, 2 * ELECTOR_SEC);
  ELECTOR_PRESENTABLE_GET_IFACE (page)->present (ELECTOR_PRESENTABLE (page), ELECTOR_PRESENTATION_SLIDE);
  ui_fixture_act (self->window, "win.toggle-side-panel");
  step_to (self, "Node ? receives ELECTION*");
  g_assert_nonnull (find_row (self, "*self.send(sender, \"OK\")*→ node *"));
  g_assert_false (gtk_widget_get_mapped (self->code->bar));
  ui_fixture_act (self->window, "win.toggle-side-panel");
  g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (self->code)));
}

/* --- Lines --- */

static void
test_keyboard (Fixture *self, gconstpointer data)
{
  guint position = 0;

  show (self, BULLY, 2 * ELECTOR_SEC);
  step_to (self, "*timer expires");
  gtk_widget_grab_focus (find_row (self, "*▸ self.set_leader(None)*"));
  g_assert_null (find_row (self, "*self.leader = leader*"));
  press (self, GDK_KEY_Return);
  g_assert_nonnull (find_row (self, "*self.leader = leader* leader: 5 → None"));
  press (self, GDK_KEY_Return);
  g_assert_null (find_row (self, "*self.leader = leader*"));

  g_signal_emit_by_name (self->window, "move-focus", GTK_DIR_TAB_FORWARD);
  g_assert_null (gtk_widget_get_focus_child (GTK_WIDGET (self->list)));
  g_signal_emit_by_name (self->window, "move-focus", GTK_DIR_TAB_BACKWARD);
  g_assert_nonnull (gtk_widget_get_focus_child (GTK_WIDGET (self->list)));

  position = elector_simulation_get_position (self->simulation);
  press (self, GDK_KEY_Right);
  g_assert_cmpuint (elector_simulation_get_position (self->simulation), >, position);
  g_assert_nonnull (gtk_widget_get_focus_child (GTK_WIDGET (self->code->step_view)));
  press (self, GDK_KEY_Left);

  gtk_widget_grab_focus (find_row (self, "*if self.electing:*"));
  press (self, GDK_KEY_Return);
  g_assert_false (shows_step (self));
  g_assert_true (elector_code_view_is_typing (self->code));
  g_assert_cmpint (elector_code_text_get_cursor_line (elector_code_view_get_text (self->code)), ==, 4);
}

/* Activates a shortcut of the code view that works wherever the focus is. */
static gboolean
press_shortcut (Fixture *self, const char *trigger)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (self->code));

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GObject) controller = g_list_model_get_item (controllers, i);

      for (guint k = 0; G_IS_LIST_MODEL (controller) && k < g_list_model_get_n_items (G_LIST_MODEL (controller)); k++)
        {
          g_autoptr (GtkShortcut) shortcut = g_list_model_get_item (G_LIST_MODEL (controller), k);
          g_autofree char *text = gtk_shortcut_trigger_to_string (gtk_shortcut_get_trigger (shortcut));

          if (g_str_equal (text, trigger)
              && gtk_shortcut_controller_get_scope (GTK_SHORTCUT_CONTROLLER (controller)) == GTK_SHORTCUT_SCOPE_GLOBAL)
            return gtk_shortcut_action_activate (gtk_shortcut_get_action (shortcut), GTK_SHORTCUT_ACTION_EXCLUSIVE,
                                                 GTK_WIDGET (self->code), gtk_shortcut_get_arguments (shortcut));
        }
    }
  g_assert_not_reached ();
}

/* A search opens All Code, which is no lasting choice. A lesson has no text to search. */
static void
test_find (Fixture *self, gconstpointer data)
{
  show (self, BULLY, 2 * ELECTOR_SEC);
  step (self);
  g_assert_true (shows_step (self));
  g_assert_true (press_shortcut (self, "<Control>f"));
  settle (self);
  g_assert_false (shows_step (self));
  g_assert_nonnull (gtk_widget_get_focus_child (GTK_WIDGET (self->code->find_bar)));
  step (self);
  g_assert_false (shows_step (self)); /* The search goes on. */
  gtk_widget_grab_focus (GTK_WIDGET (self->code->view));
  step (self);
  g_assert_true (shows_step (self));
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (self->code->find_bar)));
  gtk_widget_activate_action (self->window, "win.start-lesson", "s", "raft-election");
  settle (self);
  g_assert_false (press_shortcut (self, "<Control>f"));
}

static void
pin (Fixture *self)
{
  elector_code_view_select_line (self->code, 4);
  settle (self);
  g_assert_true (gtk_widget_get_mapped (self->code->pane));
}

static void
test_pin_ends (Fixture *self, gconstpointer data)
{
  show (self, BULLY, ELECTOR_SEC);
  g_signal_emit_by_name (self->code->this_step, "clicked");
  elector_simulation_set_playing (self->simulation, TRUE);
  pin (self);
  while (elector_simulation_get_state (self->simulation)->n_leaders > 0) /* until the scenario's fault */
    {
      g_assert_true (gtk_widget_get_mapped (self->code->pane));
      ui_fixture_play_frame (self->simulation, self->window);
    }
  settle (self);
  g_assert_false (gtk_widget_get_mapped (self->code->pane));
  pin (self);
  ui_fixture_do (self->simulation, "crash 1");
  settle (self);
  g_assert_false (gtk_widget_get_mapped (self->code->pane));
  g_assert_cmpstr (gtk_label_get_text (self->code->status), ==, "External event: no code runs.");
  pin (self);
  ui_fixture_act (self->window, "win.undo");
  settle (self);
  g_assert_false (gtk_widget_get_mapped (self->code->pane));
  g_signal_emit_by_name (self->code->all_code, "clicked");
  pin (self);
  step (self);
  g_assert_false (gtk_widget_get_mapped (self->code->pane));
}

/* The card says what the line did now, and then why the line exists. */
static void
test_card (Fixture *self, gconstpointer data)
{
  static const char *const cases[][2] = {
    { "*if self.leader == self.id:*", "No. Node 3 still follows node 5." },
    { "*▸ self.set_leader(None)*", "In this step: leader: 5 → None" },
    { "*self.send(peer, *", "In this step: → nodes 4, 5" },
    { "*self.become_leader()*", "This line did not run in this step." },
  };

  show (self, BULLY, 2 * ELECTOR_SEC);
  ui_fixture_do (self->simulation, "campaign 2");
  step_to (self, "Node 3 receives ELECTION from node 2");
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (self->code->step_view, "hint")));
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      select_row (self, find_row (self, cases[i][0]));
      g_assert_cmpstr (gtk_label_get_text (self->code->outcome), ==, cases[i][1]);
      g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (self->code->outcome)));
      g_assert_null (strchr (gtk_label_get_text (self->code->explanation), '?'));
    }
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (self->code->step_view, "hint")));
  g_signal_emit_by_name (self->code->all_code, "clicked");
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (self->code->outcome)));
}

/* Presses on a row at the first place of a text within it. */
static void
press_text (Fixture *self, GtkWidget *row, const char *text)
{
  GtkWidget *label = gtk_widget_get_first_child (gtk_widget_get_first_child (row));
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (self->list));
  g_autoptr (GObject) click = g_list_model_get_item (controllers, 0);
  PangoRectangle place;
  double x = 0, y = 0;

  pango_layout_index_to_pos (gtk_label_get_layout (GTK_LABEL (label)),
                             (int) (strstr (get_code (row), text) - get_code (row)), &place);
  gtk_widget_translate_coordinates (label, GTK_WIDGET (self->list), PANGO_PIXELS (place.x) + 3, 5, &x, &y);
  g_signal_emit_by_name (click, "pressed", 1, x, y);
  settle (self);
}

static void
test_triangle (Fixture *self, gconstpointer data)
{
  show (self, BULLY, 2 * ELECTOR_SEC);
  step_to (self, "*timer expires");
  press_text (self, find_row (self, "*▸ self.set_leader(None)*"), "set_leader");
  g_assert_null (find_row (self, "*self.leader = leader*"));
  press_text (self, find_row (self, "*▸ self.set_leader(None)*"), "▸");
  select_row (self, find_row (self, "*self.leader = leader*"));

  /* The card goes when its line is folded away. */
  press_text (self, find_row (self, "*▾ self.set_leader(None)*"), "▾");
  g_assert_null (find_row (self, "*self.leader = leader*"));
  g_assert_false (gtk_widget_get_mapped (self->code->pane));
}

static void
test_edit (Fixture *self, gconstpointer data)
{
  ElectorCodeText *text = elector_code_view_get_text (self->code);
  GtkGesture *click = GTK_GESTURE (ui_fixture_find_controller (GTK_WIDGET (text), GTK_TYPE_GESTURE_CLICK));

  show (self, BULLY, 2 * ELECTOR_SEC);
  g_signal_emit_by_name (click, "pressed", 2, 100.0, 30.0);
  g_assert_cmpint (elector_code_buffer_get_selected (self->code->buffer), >=, 0);
  g_assert_false (elector_code_text_get_typing (text));

  /* Edit leads back from C, and a second press ends the typing. */
  ui_fixture_act (self->code, "code.show-c");
  g_signal_emit_by_name (self->code->edit, "clicked");
  g_assert_cmpstr (gtk_label_get_text (self->code->name), ==, "bully_algorithm.py");
  g_assert_true (elector_code_view_is_typing (self->code) && gtk_toggle_button_get_active (self->code->edit));
  g_signal_emit_by_name (self->code->edit, "clicked");
  g_assert_false (elector_code_view_is_typing (self->code) || gtk_toggle_button_get_active (self->code->edit));
  g_assert_null (self->code->draft);

  /* In This Step, editing begins at the deciding line. */
  ui_fixture_do (self->simulation, "campaign 2");
  step_to (self, "Node 3 receives ELECTION from node 2");
  g_signal_emit_by_name (self->code->edit, "clicked");
  g_assert_cmpint (elector_code_text_get_cursor_line (text), ==, 10);
}

static void
test_override (Fixture *self, gconstpointer data)
{
  ElectorListing *listing = elector_code_view_get_listing (self->code);
  guint line = 0;

  while (g_strcmp0 (elector_listing_get_label (listing, line), "leader-timeout") != 0)
    line++;
  g_assert_nonnull (strstr (elector_listing_get_text (listing), "LEADER_TIMEOUT = 0.5, 0.7"));
  g_assert_cmpstr (elector_code_text_get_remark (elector_code_view_get_text (self->code), line), ==,
                   "in this run: 0.5 to 2 s");
  g_assert_null (elector_code_text_get_remark (elector_code_view_get_text (self->code), line + 1));
  elector_code_view_select_line (self->code, (int) line);
  g_assert_true (g_str_has_prefix (gtk_label_get_text (self->code->explanation), "In this run: 0.5 to 2 s. "));
  show (self, BULLY, 0);
  g_assert_null (elector_code_text_get_remark (elector_code_view_get_text (self->code), line));
}

/* --- Drafts --- */

static gboolean
runs_draft (gpointer data)
{
  return elector_editor_is_running_text (((Fixture *) data)->code->editor);
}

static void
test_draft (Fixture *self, gconstpointer data)
{
  gboolean is_handled = FALSE;

  ui_fixture_open_draft (ELECTOR_WINDOW (self->window), "marked.py",
                         "class Node:\n"
                         "    def start(self):\n"
                         "        self.after(0.1 * self.id, self.tick)\n"
                         "    def tick(self):\n"
                         "        self.name = '<b>&'\n"
                         "        print(10); print(1); self.divide()\n"
                         "    def divide(self):\n"
                         "        self.share = 1 // (self.id - 1)\n");
  ui_fixture_wait_until (runs_draft, self);
  elector_simulation_seek_time (self->simulation, 0);
  step (self);
  g_assert_false (shows_step (self));

  g_signal_emit_by_name (self->code->bugs, "shown", 8);
  settle (self);
  g_assert_true (shows_step (self));
  g_assert_true (gtk_widget_get_mapped (self->code->find_bugs));
  g_assert_nonnull (find_row (self, "*self.name = '<b>&'* name = '<b>&'"));
  g_assert_true (gtk_widget_has_css_class (find_row (self, "*self.share = 1 //* error"), "fails"));

  g_assert_true (g_str_has_prefix (get_text (self, "notice"), "Node 1 prints: 10\nNode 1 prints: 1\n"));

  /* The key that steps must not be typed. */
  g_signal_emit_by_name (ui_fixture_find_controller (GTK_WIDGET (self->code->step_view), GTK_TYPE_EVENT_CONTROLLER_KEY),
                         "key-pressed", GDK_KEY_period, 0, 0, &is_handled);
  g_assert_false (is_handled);

  g_assert_null (find_deciding (self));
  g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (self->code->edit)));
  press (self, GDK_KEY_Return);
  g_assert_false (shows_step (self));
  g_assert_cmpint (elector_code_text_get_cursor_line (elector_code_view_get_text (self->code)), ==, 7);
}

/* Only an event without a handler is said to have no code. */
static void
test_empty_handlers (Fixture *self, gconstpointer data)
{
  ui_fixture_open_draft (ELECTOR_WINDOW (self->window), "empty.py",
                         "class Node:\n"
                         "    def start(self):\n"
                         "        self.broadcast('PING')\n"
                         "        self.broadcast('PONG')\n"
                         "    def on_ping(self, sender):\n"
                         "        'To be written.'\n"
                         "    on_pong = lambda self, sender: None\n");
  ui_fixture_wait_until (runs_draft, self);
  elector_simulation_seek_time (self->simulation, 0);
  g_signal_emit_by_name (self->code->this_step, "clicked");
  step_to (self, "Node ? receives PING*");
  g_assert_nonnull (find_row (self, "*def on_ping(self, sender):* sender = ?"));
  g_assert_nonnull (find_row (self, "*'To be written.'"));
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self->code->step_view, "notice")));
  g_assert_null (find_deciding (self));
  step_to (self, "Node ? receives PONG*");
  g_assert_cmpstr (get_text (self, "notice"), ==, "Elector cannot tell which lines ran in this event.");
  ui_fixture_do (self->simulation, "campaign 1");
  settle (self);
  g_assert_cmpstr (get_text (self, "notice"), ==, "External event: no code runs.");
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add ("/this-step/without-python", Fixture, NULL, set_up, test_without_python, tear_down);
  g_test_add ("/this-step/values", Fixture, NULL, set_up, test_values, tear_down);
  g_test_add ("/this-step/failovers", Fixture, NULL, set_up, test_failovers, tear_down);
  g_test_add ("/this-step/two-nodes", Fixture, NULL, set_up, test_two_nodes, tear_down);
  g_test_add ("/this-step/forwarded-write", Fixture, NULL, set_up, test_forwarded_write, tear_down);
  g_test_add ("/this-step/rejected-write", Fixture, NULL, set_up, test_rejected_write, tear_down);
  g_test_add ("/this-step/clock-rate", Fixture, NULL, set_up, test_clock_rate, tear_down);
  g_test_add ("/this-step/narrow", Fixture, GINT_TO_POINTER (400), set_up, test_narrow, tear_down);
  g_test_add ("/this-step/first-screen", Fixture, NULL, set_up, test_first_screen, tear_down);
  g_test_add ("/this-step/switching", Fixture, NULL, set_up, test_switching, tear_down);
  g_test_add ("/this-step/lesson", Fixture, NULL, set_up, test_lesson, tear_down);
  g_test_add ("/this-step/presentation", Fixture, NULL, set_up, test_presentation, tear_down);
  g_test_add ("/this-step/keyboard", Fixture, NULL, set_up, test_keyboard, tear_down);
  g_test_add ("/this-step/find", Fixture, NULL, set_up, test_find, tear_down);
  g_test_add ("/this-step/pin-ends", Fixture, NULL, set_up, test_pin_ends, tear_down);
  g_test_add ("/this-step/card", Fixture, NULL, set_up, test_card, tear_down);
  g_test_add ("/this-step/triangle", Fixture, NULL, set_up, test_triangle, tear_down);
  g_test_add ("/this-step/edit", Fixture, NULL, set_up, test_edit, tear_down);
  g_test_add ("/this-step/override", Fixture, NULL, set_up, test_override, tear_down);
  g_test_add ("/this-step/draft", Fixture, NULL, set_up, test_draft, tear_down);
  g_test_add ("/this-step/empty-handlers", Fixture, NULL, set_up, test_empty_handlers, tear_down);
  return g_test_run ();
}
