/* SPDX-License-Identifier: GPL-3.0-or-later */

/* No text of a step is cut off during a failover, in the language that the environment chooses. */

#include "run-fixture.h"
#include "ui-fixture.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/code/code-view-private.h"
#include "ui/views/headline/elector-headline.h"

/* A failover ends here once its winner has led for so many events. */
#define EVENTS_AFTER_WIN 14

typedef struct
{
  GtkWidget *window;
  ElectorSimulation *simulation;
  ElectorCodeView *code;
  GHashTable *clicked; /* the texts of the cards that have been checked */
} Fixture;

static gboolean
is_settled (gpointer data)
{
  return !elector_step_probe_is_busy (((Fixture *) data)->code->probe);
}

/* A label is whole if it has the height that its text needs, and if no ancestor hides a part of it. */
static void
assert_whole (GtkWidget *label)
{
  PangoLayout *layout = gtk_label_get_layout (GTK_LABEL (label));
  int width = 0, height = 0;

  g_assert_false (pango_layout_is_ellipsized (layout));
  pango_layout_get_pixel_size (layout, &width, &height);
  for (GtkWidget *ancestor = label; ancestor != NULL; ancestor = gtk_widget_get_parent (ancestor))
    {
      double x = 0, y = 0;

      gtk_widget_translate_coordinates (label, ancestor, 0, 0, &x, &y);
      if (y < 0 || y + height > gtk_widget_get_height (ancestor) || x + width > gtk_widget_get_width (ancestor) + 1)
        g_error ("%s cuts off “%s” at %.0f + %d of %d pixels", G_OBJECT_TYPE_NAME (ancestor),
                 gtk_label_get_text (GTK_LABEL (label)), y, height, gtk_widget_get_height (ancestor));
    }
}

static guint
assert_all_whole (GtkWidget *widget)
{
  guint n_labels = 0;

  if (!gtk_widget_get_mapped (widget))
    return 0;
  if (GTK_IS_LABEL (widget))
    assert_whole (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n_labels += assert_all_whole (child);
  return n_labels + GTK_IS_LABEL (widget);
}

static void
check_cards (Fixture *self)
{
  GtkListBox *list = ui_fixture_get_child (self->code->step_view, "list");

  for (GtkWidget *row = gtk_widget_get_first_child (GTK_WIDGET (list)); row != NULL && gtk_widget_get_mapped (row);
       row = gtk_widget_get_next_sibling (row))
    {
      gtk_list_box_select_row (list, GTK_LIST_BOX_ROW (row));
      if (g_hash_table_add (self->clicked, g_strdup (gtk_label_get_text (self->code->explanation))))
        {
          ui_fixture_wait_frame (self->window);
          assert_whole (GTK_WIDGET (self->code->outcome));
          assert_whole (GTK_WIDGET (self->code->explanation));
          g_assert_cmpuint (assert_all_whole (row), >, 0);
        }
    }
}

static void
check_failover (Fixture *self, const char *text)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  GtkWidget *headline = ui_fixture_find (ui_fixture_get_child (self->window, "simulate"), ELECTOR_TYPE_HEADLINE);
  guint n_after = 0;

  elector_simulation_set_scenario (self->simulation, scenario);
  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  for (guint i = 0; n_after < EVENTS_AFTER_WIN; i++)
    {
      g_assert_cmpuint (i, <, 200);
      ui_fixture_act (self->window, "win.step-forward");
      ui_fixture_wait_frame (self->window);
      ui_fixture_wait_until (is_settled, self);
      ui_fixture_wait_frame (self->window);
      g_assert_cmpuint (assert_all_whole (GTK_WIDGET (self->code->step_view)), >, 1);
      assert_whole (ui_fixture_get_child (headline, "sentence"));
      check_cards (self);
      n_after += elector_simulation_get_state (self->simulation)->n_leaders;
    }
}

static void
test_failovers (gconstpointer data)
{
  const int *size = data;
  g_autoptr (GHashTable) clicked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Fixture self = { .clicked = clicked };

  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  g_settings_set_int (elector_settings_get (), "window-width", size[0]);
  g_settings_set_int (elector_settings_get (), "window-height", size[1]);
  self.window = GTK_WIDGET (elector_window_new (NULL));
  self.simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (self.window));
  self.code = elector_side_panel_get_code (ELECTOR_SIDE_PANEL (ui_fixture_find (self.window, ELECTOR_TYPE_SIDE_PANEL)));
  gtk_window_present (GTK_WINDOW (self.window));
  ui_fixture_wait_mapped (self.window);
  check_failover (&self, "[run]\nnodes=5\n[faults]\n1=2s crash 5\n");
  check_failover (&self, "[run]\nalgorithm=raft\nnodes=5\n[faults]\n1=2s crash leader\n");
  g_assert_cmpint (gtk_widget_get_height (self.window), <=, size[1]);
  g_assert_cmpuint (g_hash_table_size (clicked), >, 80);
  ui_fixture_close (GTK_WINDOW (self.window));
}

int
main (int argc, char *argv[])
{
  static const int laptop[] = { 1366, 768 };
  static const int desktop[] = { 1920, 1080 };

  ui_fixture_init (&argc, &argv);
  g_test_add_data_func ("/explanations-fit/laptop", laptop, test_failovers);
  g_test_add_data_func ("/explanations-fit/desktop", desktop, test_failovers);
  return g_test_run ();
}
