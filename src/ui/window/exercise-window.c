/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "exercise-window.h"

#include "ui/window/elector-window.h"
#include "ui/pages/textbook/elector-exercise-page.h"

static void
play_cb (ElectorWindow *window, ElectorRecording *recording)
{
  elector_window_show_logs (window, recording);
}

static void
simulate_cb (ElectorWindow *window, ElectorScenario *scenario)
{
  elector_window_show_scenario (window, scenario, 0, TRUE);
}

/* Shows the Learn tab, and returns its stack of the Learn page and the exercise, which is added on first use. */
static GtkStack *
show_stack (ElectorWindow *window)
{
  GtkStack *stack = GTK_STACK (elector_window_show_page (window, "learn"));
  GtkWidget *page = NULL;

  if (gtk_stack_get_child_by_name (stack, "exercise") != NULL)
    return stack;
  page = g_object_new (ELECTOR_TYPE_EXERCISE_PAGE, NULL);
  g_signal_connect_object (page, "play", G_CALLBACK (play_cb), window, G_CONNECT_SWAPPED);
  g_signal_connect_object (page, "simulate", G_CALLBACK (simulate_cb), window, G_CONNECT_SWAPPED);
  gtk_stack_add_named (stack, page, "exercise");
  return stack;
}

/* Learn keeps its scroll position, wherever the focus goes in it. */
static void
switch_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  GtkStack *stack = show_stack (ELECTOR_WINDOW (widget));
  GtkWidget *scroller = adw_bin_get_child (ADW_BIN (gtk_stack_get_child_by_name (stack, "learn")));
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scroller));
  double position = gtk_adjustment_get_value (adjustment);

  gtk_stack_set_visible_child_name (stack, g_str_equal (name, "win.show-exercise") ? "exercise" : "learn");
  if (gtk_widget_get_focus_child (gtk_stack_get_visible_child (stack)) == NULL)
    gtk_widget_child_focus (gtk_stack_get_visible_child (stack), GTK_DIR_TAB_FORWARD);
  gtk_adjustment_set_value (adjustment, position);
}

static void
show_example_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  GtkWidget *page = gtk_stack_get_child_by_name (show_stack (ELECTOR_WINDOW (widget)), "exercise");

  switch_action (widget, "win.show-exercise", NULL);
  elector_exercise_page_show_example (ELECTOR_EXERCISE_PAGE (page), g_variant_get_string (parameter, NULL));
}

void
elector_exercise_install_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.show-exercise", NULL, switch_action);
  gtk_widget_class_install_action (klass, "win.show-example-exercise", "s", show_example_action);
  gtk_widget_class_install_action (klass, "win.close-exercise", NULL, switch_action);
}
