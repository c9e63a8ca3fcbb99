/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "exercise-window.h"

#include "ui/elector-window.h"
#include "elector-exercise-page.h"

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

/* Shows the Learn tab, and returns its stack of the Learn page and the exercise, which is made on first use. */
static GtkStack *
show_stack (ElectorWindow *window)
{
  AdwBin *bin = ADW_BIN (elector_window_show_page (window, "learn"));
  g_autoptr (GtkWidget) child = g_object_ref (adw_bin_get_child (bin));
  GtkStack *stack = NULL;
  GtkWidget *page = NULL;

  if (GTK_IS_STACK (child))
    return GTK_STACK (child);
  stack = g_object_new (GTK_TYPE_STACK, "hhomogeneous", FALSE, "vhomogeneous", FALSE, NULL);
  page = g_object_new (ELECTOR_TYPE_EXERCISE_PAGE, NULL);
  g_signal_connect_object (page, "play", G_CALLBACK (play_cb), window, G_CONNECT_SWAPPED);
  g_signal_connect_object (page, "simulate", G_CALLBACK (simulate_cb), window, G_CONNECT_SWAPPED);
  gtk_root_set_focus (GTK_ROOT (window), NULL);
  adw_bin_set_child (bin, GTK_WIDGET (stack));
  gtk_stack_add_named (stack, child, "learn");
  gtk_stack_add_named (stack, page, "exercise");
  return stack;
}

static void
switch_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  GtkStack *stack = show_stack (ELECTOR_WINDOW (widget));

  gtk_stack_set_visible_child_name (stack, g_str_equal (name, "win.show-exercise") ? "exercise" : "learn");
  if (gtk_widget_get_focus_child (gtk_stack_get_visible_child (stack)) == NULL)
    gtk_widget_child_focus (gtk_stack_get_visible_child (stack), GTK_DIR_TAB_FORWARD);
}

void
elector_exercise_install_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.show-exercise", NULL, switch_action);
  gtk_widget_class_install_action (klass, "win.close-exercise", NULL, switch_action);
}
