/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-info.h"

#include "elector-window.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

static const struct
{
  const char *title;
  const char *keys;   /* separated by spaces; NULL: the title begins a group */
  const char *action; /* what the keys activate everywhere; NULL: a widget binds them */
} shortcuts[] = {
  { NC_ ("shortcuts", "Playback") },
  { NC_ ("shortcuts", "Start or pause"), "space" },
  { NC_ ("shortcuts", "Step forward one event"), "period Right" },
  { NC_ ("shortcuts", "Step back one event"), "comma Left" },
  { NC_ ("shortcuts", "Previous or next key event"), "Page_Up Page_Down" },
  { NC_ ("shortcuts", "Previous or next election"), "<Shift>Left <Shift>Right" },
  { NC_ ("shortcuts", "Previous or next leader change"), "<Ctrl>Left <Ctrl>Right" },
  { NC_ ("shortcuts", "Previous or next message"), "<Alt>Left <Alt>Right" },
  { NC_ ("shortcuts", "Previous violation"), "<Ctrl><Shift>Left" },
  { NC_ ("shortcuts", "Next violation"), "<Ctrl><Shift>Right" },
  { NC_ ("shortcuts", "Go to the start or end of the run"), "Home End" },
  { NC_ ("shortcuts", "Show what led to this"), "question" },
  { NC_ ("shortcuts", "Go to a time, or run until an event"), "<Ctrl>g" },
  { NC_ ("shortcuts", "Faster"), "plus" },
  { NC_ ("shortcuts", "Slower"), "minus" },
  { NC_ ("shortcuts", "Reset"), "<Ctrl>r", "win.reset" },
  { NC_ ("shortcuts", "Undo"), "<Ctrl>z", "win.undo" },
  { NC_ ("shortcuts", "Redo"), "<Ctrl><Shift>z", "win.redo" },
  { NC_ ("shortcuts", "Back to your own run"), "<Alt>Home", "win.back" },

  { NC_ ("shortcuts", "Nodes") },
  { NC_ ("shortcuts", "Next node, previous node"), "Tab <Shift>Tab" },
  { NC_ ("shortcuts", "Nearest node in a direction"), "Left Right Up Down" },
  { NC_ ("shortcuts", "Crash or recover the node"), "Return" },
  { NC_ ("shortcuts", "Pause or resume the node"), "p" },
  { NC_ ("shortcuts", "Start an election at the node"), "c" },
  { NC_ ("shortcuts", "Send a write to the node"), "w" },
  { NC_ ("shortcuts", "Read from the node"), "x" },
  { NC_ ("shortcuts", "Isolate the node"), "i" },
  { NC_ ("shortcuts", "Cut or restore the node’s links"), "l" },
  { NC_ ("shortcuts", "Inspect the node"), "n" },
  { NC_ ("shortcuts", "Show or hide the inspector"), "<Ctrl>i", "win.show-inspector" },
  { NC_ ("shortcuts", "Show or hide the side panel"), "F9", "win.toggle-side-panel" },
  { NC_ ("shortcuts", "Open the node’s menu"), "Menu <Shift>F10" },

  { NC_ ("shortcuts", "Several Nodes") },
  { NC_ ("shortcuts", "Select or deselect the node"), "<Ctrl>space" },
  { NC_ ("shortcuts", "Extend the selection left or right"), "<Shift>Left <Shift>Right" },
  { NC_ ("shortcuts", "Extend the selection up or down"), "<Shift>Up <Shift>Down" },
  { NC_ ("shortcuts", "Deselect all nodes"), "Escape" },
  { NC_ ("shortcuts", "Isolate all selected nodes"), "<Shift>i" },
  { NC_ ("shortcuts", "Heal the network"), "<Shift>h" },

  { NC_ ("shortcuts", "Diagram") },
  { NC_ ("shortcuts", "Show or hide the diagram"), "<Ctrl>d", "win.show-timeline" },
  { NC_ ("shortcuts", "Give the diagram the whole page"), "<Ctrl><Shift>d", "win.maximize-diagram" },
  { NC_ ("shortcuts", "Zoom in, zoom out"), "plus minus" },
  { NC_ ("shortcuts", "Fit the whole run"), "0" },
  { NC_ ("shortcuts", "Draw by event, or to scale"), "a" },
  { NC_ ("shortcuts", "Show or hide the messages"), "m" },
  { NC_ ("shortcuts", "Scroll back or forward in time"), "<Shift>Page_Up <Shift>Page_Down" },

  { NC_ ("shortcuts", "Presentation Mode") },
  { NC_ ("shortcuts", "Enter or leave presentation mode"), "F11", "win.hall" },
  { NC_ ("shortcuts", "Present from the start of the run"), "F5", "win.present" },
  { NC_ ("shortcuts", "Next key event, answer or step"), "Page_Down Right" },
  { NC_ ("shortcuts", "Previous key event or step"), "Page_Up Left" },
  { NC_ ("shortcuts", "First or last step"), "Home End" },
  { NC_ ("shortcuts", "Show or hide the code"), "F9", "win.toggle-side-panel" },
  { NC_ ("shortcuts", "Blank the screen"), "b period" },

  { NC_ ("shortcuts", "Code Editor") },
  { NC_ ("shortcuts", "Stop typing, and control the run with the keyboard"), "Escape" },
  { NC_ ("shortcuts", "Indent, unindent"), "Tab <Shift>Tab" },
  { NC_ ("shortcuts", "Comment lines out or in"), "<Ctrl>slash" },
  { NC_ ("shortcuts", "Find, replace"), "<Ctrl>f <Ctrl>h" },
  { NC_ ("shortcuts", "Undo typing"), "<Ctrl>z" },
  { NC_ ("shortcuts", "Redo typing"), "<Ctrl><Shift>z" },
  { NC_ ("shortcuts", "Save the algorithm as a Python file"), "<Ctrl>s" },
  { NC_ ("shortcuts", "Find bugs"), "F7", "win.find-bugs" },

  { NC_ ("shortcuts", "General") },
  { NC_ ("shortcuts", "New run"), "<Ctrl>n", "win.new" },
  { NC_ ("shortcuts", "Open a scenario, run, experiment or algorithm"), "<Ctrl>o", "win.open" },
  { NC_ ("shortcuts", "Save the run"), "<Ctrl>s", "win.save" },
  { NC_ ("shortcuts", "Save the run under a new name"), "<Ctrl><Shift>s", "win.save-as" },
  { NC_ ("shortcuts", "Copy the run as text, paste a run or log lines"), "<Ctrl>c <Ctrl>v" },
  { NC_ ("shortcuts", "Export pictures, messages, the log or measurements"), "<Ctrl>e", "win.export" },
  { NC_ ("shortcuts", "Show or hide Setup"), "<Ctrl>comma" },
  { NC_ ("shortcuts", "Learn"), "<Alt>1", "win.show-page::learn" },
  { NC_ ("shortcuts", "Simulate"), "<Alt>2", "win.show-page::simulate" },
  { NC_ ("shortcuts", "Showdown"), "<Alt>3", "win.show-page::showdown" },
  { NC_ ("shortcuts", "Lab"), "<Alt>4", "win.show-page::lab" },
  { NC_ ("shortcuts", "Logs"), "<Alt>5", "win.show-logs" },
  { NC_ ("shortcuts", "Help"), "F1", "win.help" },
  { NC_ ("shortcuts", "Search, on Learn and in the help"), "<Ctrl>F" },
  { NC_ ("shortcuts", "Keyboard shortcuts"), "<Ctrl>question", "win.show-help-overlay" },
  { NC_ ("shortcuts", "Close the window"), "<Ctrl>w", "window.close" },
  { NC_ ("shortcuts", "Quit"), "<Ctrl>q", "app.quit" },

  { NC_ ("shortcuts", "Screen Reader") },
  { NC_ ("shortcuts", "Say where things stand"), "F2", "win.say-standing" },
  { NC_ ("shortcuts", "Describe every node"), "<Shift>F2", "win.say-state" },
  { NC_ ("shortcuts", "Say the main keys"), "<Ctrl>F2", "win.say-keys" },
  { NC_ ("shortcuts", "Pause at each key event, or stop doing so"), "F3", "win.toggle-waiting" },
  { NC_ ("shortcuts", "Go to the checks of an assignment"), "F6", "win.focus-assignment::checks" },
  { NC_ ("shortcuts", "Go to the task of an assignment"), "<Shift>F6", "win.focus-assignment::task" },
  { NC_ ("shortcuts", "Go to the code"), "<Ctrl>F6", "win.focus-code" },
};

void
elector_window_set_accelerators (GtkApplication *application)
{
  for (gsize i = 0; i < G_N_ELEMENTS (shortcuts); i++)
    if (shortcuts[i].action != NULL)
      gtk_application_set_accels_for_action (application, shortcuts[i].action,
                                             (const char *[]) { shortcuts[i].keys, NULL });
}

/* In a narrow dialog, the keys go below the title. Screen readers and the search get their names. */
static GtkWidget *
new_row (const char *title, const char *keys)
{
  GtkWidget *line = g_object_new (ELECTOR_TYPE_WRAP, "spacing", 12, "line-spacing", 3, NULL);
  GtkWidget *row = g_object_new (ADW_TYPE_PREFERENCES_ROW, "child", line, "activatable", FALSE, NULL);
  GtkWidget *label = elector_label_new (title, NULL);
  g_autoptr (GString) spoken = g_string_new (title);
  g_auto (GStrv) accelerators = g_strsplit (keys, " ", -1);

  gtk_widget_set_hexpand (label, TRUE);
  gtk_widget_set_parent (label, line);
  for (guint i = 0; accelerators[i] != NULL; i++)
    {
      g_autofree char *name = NULL;
      GdkModifierType modifiers = 0;
      guint key = 0;

      gtk_accelerator_parse (accelerators[i], &key, &modifiers);
      name = gtk_accelerator_get_label (key, modifiers);
      g_string_append_printf (spoken, "%s %s", i == 0 ? ":" : ",", name);
      gtk_widget_set_parent (
          g_object_new (GTK_TYPE_SHORTCUT_LABEL, "accelerator", accelerators[i], "valign", GTK_ALIGN_CENTER, NULL),
          line);
    }
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), spoken->str);
  gtk_widget_add_css_class (row, "shortcut");
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, spoken->str, -1);
  return row;
}

/* A GtkShortcutsWindow cannot scroll, and would not fit a small screen. */
void
elector_shortcuts_present (GtkWindow *parent)
{
  GtkWindow *dialog =
      g_object_new (ADW_TYPE_PREFERENCES_WINDOW, "title", _ ("Keyboard Shortcuts"), "transient-for", parent,
                    "destroy-with-parent", TRUE, "default-width", 720, "default-height", 680, NULL);
  AdwPreferencesPage *page = g_object_new (ADW_TYPE_PREFERENCES_PAGE, "title", gtk_window_get_title (dialog), NULL);
  AdwPreferencesGroup *group = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (shortcuts); i++)
    {
      const char *title = g_dpgettext2 (NULL, "shortcuts", shortcuts[i].title);

      if (shortcuts[i].keys == NULL)
        {
          group = g_object_new (ADW_TYPE_PREFERENCES_GROUP, "title", title, NULL);
          adw_preferences_page_add (page, group);
        }
      else
        adw_preferences_group_add (group, new_row (title, shortcuts[i].keys));
    }
  adw_preferences_window_add (ADW_PREFERENCES_WINDOW (dialog), page);
  elector_dialog_fit (dialog, parent);
  gtk_window_present (dialog);
  gtk_widget_child_focus (GTK_WIDGET (page), GTK_DIR_TAB_FORWARD);
}

void
elector_about_present (GtkWindow *parent, const char *version)
{
  GtkWindow *dialog =
      g_object_new (ADW_TYPE_ABOUT_WINDOW, "transient-for", parent, "destroy-with-parent", TRUE, "application-name",
                    "Elector", "application-icon", "org.elector.Elector", "version", version, "developer-name",
                    _ ("The Elector authors"), "comments", _ ("Watch, break and understand leader election"),
                    "copyright", "© 2026 The Elector authors", "license-type", GTK_LICENSE_GPL_3_0, NULL);

  /* Translators: your names, one a line */
  adw_about_window_set_translator_credits (ADW_ABOUT_WINDOW (dialog), _ ("translator-credits"));
  elector_dialog_fit (dialog, parent);
  gtk_window_present (dialog);
}
