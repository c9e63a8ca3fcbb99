/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-speech.h"

#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/pages/showdown/elector-showdown-page.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n.h>

/* A screen reader needs a moment to find a new window. */
#define INTRODUCTION_MSEC 1500

static const char *
get_keys (void)
{
  return _ ("F2 says where things stand, Shift+F2 describes every node, and Ctrl+F2 repeats these keys. "
            "Tab leads to the nodes, and Enter crashes one. Space plays and pauses. "
            "Page Down and Page Up go to the next and the previous key event. "
            "Alt+1 opens the lessons and assignments, and F1 the manual.");
}

static void
describe_views (GString *text, GtkWidget *widget, gboolean in_full)
{
  g_autofree char *part = NULL;

  if (!gtk_widget_get_mapped (widget))
    return;
  if (ELECTOR_IS_SHOWDOWN_PAGE (widget))
    {
      g_autofree char *claim = elector_showdown_page_describe (ELECTOR_SHOWDOWN_PAGE (widget));

      elector_speech_append (text, claim);
    }
  if (ELECTOR_IS_STAGE (widget))
    part = elector_stage_describe (ELECTOR_STAGE (widget), in_full);
  else if (ELECTOR_IS_LESSON_BAR (widget) && !in_full)
    part = elector_lesson_bar_describe (ELECTOR_LESSON_BAR (widget));
  elector_speech_append (text, part);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && part == NULL;
       child = gtk_widget_get_next_sibling (child))
    describe_views (text, child, in_full);
}

static void
say_state_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GString) text = g_string_new (NULL);

  describe_views (text, elector_window_get_page (ELECTOR_WINDOW (widget)), g_str_equal (name, "win.say-state"));
  elector_speech_say (widget, text->len > 0 ? text->str
                                            : _ ("This page shows no run. Tab leads through its text and controls."));
}

static void
say_keys_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_speech_say (widget, get_keys ());
}

static void
toggle_waiting_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_object_set (elector_speech_get (), "waits", !elector_speech_waits (), NULL);
  elector_window_tell (ELECTOR_WINDOW (widget), elector_speech_waits ()
                                                    ? _ ("Playback pauses at each key event. F3 turns that off.")
                                                    : _ ("Playback no longer pauses at key events"));
}

static void
leave_mode_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_speech_leave ();
  gtk_widget_activate_action (elector_window_get_page (ELECTOR_WINDOW (widget)), "moves.focus-play", NULL);
  elector_window_tell (ELECTOR_WINDOW (widget), _ ("Screen reader mode is off. The main menu can turn it on."));
}

void
elector_window_install_speech_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.say-standing", NULL, say_state_action);
  gtk_widget_class_install_action (klass, "win.say-state", NULL, say_state_action);
  gtk_widget_class_install_action (klass, "win.toggle-waiting", NULL, toggle_waiting_action);
  gtk_widget_class_install_action (klass, "win.say-keys", NULL, say_keys_action);
  gtk_widget_class_install_action (klass, "win.leave-screen-reader-mode", NULL, leave_mode_action);
}

/* Calls a function after a moment, unless the window is gone. */
static void
call_later (GtkWindow *window, gboolean (*function) (GtkWindow *))
{
  g_autoptr (GSource) timer = g_timeout_source_new (INTRODUCTION_MSEC);

  g_source_set_priority (timer, G_PRIORITY_LOW); /* GTK joins the accessibility bus when it is idle. */
  g_source_set_closure (timer, g_cclosure_new_object (G_CALLBACK (function), G_OBJECT (window)));
  g_source_attach (timer, NULL);
}

static gboolean
introduce_cb (GtkWindow *window)
{
  if (!gtk_widget_get_mapped (GTK_WIDGET (window)))
    return G_SOURCE_REMOVE;
  elector_speech_say (window, _ ("Elector simulates leader election."));
  elector_speech_say (window, get_keys ());
  gtk_widget_activate_action (GTK_WIDGET (window), "win.say-standing", NULL);
  return G_SOURCE_REMOVE;
}

/* GTK reports the focus of a new window before it has joined the accessibility bus, so it is reported again. */
static gboolean
report_focus_cb (GtkWindow *window)
{
  GtkWidget *focus = gtk_window_get_focus (window);

  gtk_window_set_focus (window, NULL);
  gtk_window_set_focus (window, focus);
  call_later (window, introduce_cb);
  return G_SOURCE_REMOVE;
}

static void
active_cb (GtkWindow *window)
{
  if (elector_speech_is_active ())
    call_later (window, report_focus_cb);
}

static void
waits_cb (GtkLabel *text)
{
  gtk_label_set_label (text,
                       elector_speech_waits ()
                           ? _ ("Screen reader mode is on: playback pauses at each key event. F3 turns the pauses off.")
                           : _ ("Screen reader mode is on."));
}

/* The bar, which has the text in it, is shown in screen reader mode. */
void
elector_window_init_speech (ElectorWindow *self, GtkRevealer *bar, GtkLabel *text)
{
  g_object_bind_property (elector_speech_get (), "active", bar, "reveal-child", G_BINDING_SYNC_CREATE);
  g_signal_connect_object (elector_speech_get (), "notify::waits", G_CALLBACK (waits_cb), text, G_CONNECT_SWAPPED);
  waits_cb (text);
  g_signal_connect_object (elector_speech_get (), "notify::active", G_CALLBACK (active_cb), self, G_CONNECT_SWAPPED);
  active_cb (GTK_WINDOW (self));
}
