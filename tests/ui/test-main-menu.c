/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The main menu is short, and what earlier releases had in menus can still be reached by mouse and by its shortcut. */

#include "core/node-text.h"
#include "protocols/registry.h"
#include "ui-fixture.h"
#include "ui/views/code/elector-algorithm-chooser.h"
#include "ui/views/controls/elector-troubles.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/stage/stage-menu.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/window/window-recent.h"

#define MAX_ITEMS 13

/* What a screen of 768 pixels leaves below a desktop's panel and the header bar. */
#define MAX_HEIGHT 640

typedef enum
{
  MAIN_MENU,
  SIMULATE, /* a button on the page, or in one of its popovers */
  LEARN,
  STAGE_MENU,
  NODE_MENU,
} Place;

/* The main menu and the Algorithm menu of releases 1.0.0 to 1.6.0. */
static const struct
{
  const char *action;
  Place place;
  const char *keys;     /* or NULL */
  const char *by_keys;  /* the action that the keys activate, if it is another */
  const char *by_mouse; /* likewise for the mouse */
} old_items[] = {
  { "win.new-algorithm", SIMULATE },
  { "win.new-lock", SIMULATE },
  { "win.new-session-lock", SIMULATE },
  { "win.run-program", SIMULATE },
  { "win.force-screen-reader-mode", MAIN_MENU },
  { "win.open-algorithm", SIMULATE },
  { "win.save-algorithm", SIMULATE, "<Ctrl>s", "win.save" },
  { "win.save-algorithm-as", SIMULATE, "<Ctrl><Shift>s", "win.save-as" },
  { "win.diagnose-logs", LEARN },
  { "win.diagnose-logs", MAIN_MENU },
  { "win.open", MAIN_MENU, "<Ctrl>o" },
  { "win.open-recent", MAIN_MENU },
  { "win.save-run", MAIN_MENU, "<Ctrl>s", "win.save" },
  { "win.save-run-as", MAIN_MENU, "<Ctrl><Shift>s", "win.save-as" },
  { "win.copy-run", MAIN_MENU, "<Ctrl>c" },
  { "win.paste-run", MAIN_MENU, "<Ctrl>v" },
  { "win.undo", MAIN_MENU, "<Ctrl>z" },
  { "win.redo", MAIN_MENU, "<Ctrl><Shift>z" },
  { "win.export", MAIN_MENU, "<Ctrl>e" },
  { "win.hall", MAIN_MENU, "F11" },
  { "win.show-timeline", STAGE_MENU, "<Ctrl>d" },
  { "win.show-inspector", NODE_MENU, "<Ctrl>i", NULL, "simulate.inspect" },
  { "win.use-writing-layout", SIMULATE },
  { "win.signs", STAGE_MENU, NULL, NULL, "stage.legend" },
  { "win.show-help-overlay", MAIN_MENU, "<Ctrl>question" },
  { "win.help", MAIN_MENU, "F1" },
  { "app.about", MAIN_MENU },
};

/* The other accelerators of release 1.6.0. */
static const char *const old_keys[][2] = {
  { "<Ctrl>w", "window.close" },           { "<Ctrl>n", "win.new" },         { "<Alt>1", "win.show-page" },
  { "<Alt>2", "win.show-page" },           { "<Alt>3", "win.show-page" },    { "<Alt>4", "win.show-page" },
  { "<Alt>5", "win.show-logs" },           { "F2", "win.say-standing" },     { "<Shift>F2", "win.say-state" },
  { "<Ctrl>F2", "win.say-keys" },          { "F3", "win.toggle-waiting" },   { "F6", "win.focus-assignment" },
  { "<Shift>F6", "win.focus-assignment" }, { "<Ctrl>F6", "win.focus-code" }, { "<Ctrl>q", "app.quit" },
  { "F9", "win.toggle-side-panel" },       { "F5", "win.present" },          { "<Ctrl>r", "win.reset" },
};

static GMenuModel *
get_main_menu (ElectorWindow *window)
{
  return ui_fixture_get_child (window, "main_menu");
}

static guint
count_items (GMenuModel *menu)
{
  guint n = 0;

  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);

      n += section != NULL ? count_items (section) : 1;
    }
  return n;
}

static gboolean
has_item (GMenuModel *menu, const char *action)
{
  for (int i = 0; menu != NULL && i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr (GMenuModel) submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autofree char *name = NULL;

      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_ACTION, "s", &name);
      if (g_strcmp0 (name, action) == 0 || has_item (section, action) || has_item (submenu, action))
        return TRUE;
    }
  return FALSE;
}

/* A popover counts as visible if its button is. */
static gboolean
has_button (GtkWidget *widget, const char *action)
{
  if (!GTK_IS_POPOVER (widget)
      && (!gtk_widget_get_visible (widget) || !gtk_widget_get_child_visible (widget)
          || !gtk_widget_get_can_target (widget) || !gtk_widget_get_sensitive (widget)))
    return FALSE;
  if (GTK_IS_POPOVER_MENU (widget))
    return has_item (gtk_popover_menu_get_menu_model (GTK_POPOVER_MENU (widget)), action);
  if (GTK_IS_ACTIONABLE (widget) && g_strcmp0 (gtk_actionable_get_action_name (GTK_ACTIONABLE (widget)), action) == 0)
    return TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (has_button (child, action))
      return TRUE;
  return FALSE;
}

static gboolean
has_context_item (ElectorWindow *window, Place place, const char *action)
{
  GtkWidget *stage = ui_fixture_find (elector_window_show_page (window, "simulate"), ELECTOR_TYPE_STAGE);
  GtkWidget *popover = NULL;
  gboolean found = FALSE;

  ui_fixture_wait_mapped (stage);
  if (place == STAGE_MENU)
    elector_stage_menu_popup_for_stage (stage, ui_fixture_get_simulation (window), 10, 10);
  else
    ui_fixture_act (ui_fixture_find (stage, g_type_from_name ("ElectorNodeDisc")), "node.menu");
  popover = ui_fixture_find (stage, GTK_TYPE_POPOVER_MENU);
  found = has_item (gtk_popover_menu_get_menu_model (GTK_POPOVER_MENU (popover)), action);
  gtk_popover_popdown (GTK_POPOVER (popover));
  ui_fixture_iterate ();
  return found;
}

static gboolean
is_reachable (ElectorWindow *window, Place place, const char *action)
{
  if (place == MAIN_MENU)
    return has_item (get_main_menu (window), action);
  if (place == STAGE_MENU || place == NODE_MENU)
    return has_context_item (window, place, action);
  elector_window_show_page (window, place == LEARN ? "learn" : "simulate");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  return has_button (GTK_WIDGET (window), action);
}

static gboolean
has_shortcut (GListModel *shortcuts, GtkShortcutTrigger *trigger, const char *action)
{
  for (guint i = 0; i < g_list_model_get_n_items (shortcuts); i++)
    {
      g_autoptr (GtkShortcut) shortcut = g_list_model_get_item (shortcuts, i);
      GtkShortcutAction *bound = gtk_shortcut_get_action (shortcut);

      if (gtk_shortcut_trigger_equal (gtk_shortcut_get_trigger (shortcut), trigger) && GTK_IS_NAMED_ACTION (bound)
          && g_str_equal (gtk_named_action_get_action_name (GTK_NAMED_ACTION (bound)), action))
        return TRUE;
    }
  return FALSE;
}

/* The window's controllers hold both the application's accelerators and its own bindings. */
static gboolean
is_bound (ElectorWindow *window, const char *keys, const char *action)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (window));
  g_autoptr (GtkShortcutTrigger) trigger = gtk_shortcut_trigger_parse_string (keys);

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GObject) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_SHORTCUT_CONTROLLER (controller) && has_shortcut (G_LIST_MODEL (controller), trigger, action))
        return TRUE;
    }
  return FALSE;
}

static void
note_recent (ElectorWindow *window, const char *uri)
{
  g_settings_set_strv (elector_settings_get (), "recent-files", (const char *[]) { uri, NULL });
  elector_files_fill_recent (elector_window_get_files (window));
}

static void
test_size (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *menu = gtk_widget_get_ancestor (ui_fixture_find_label (GTK_WIDGET (window), "_Help"), GTK_TYPE_POPOVER);
  int height = 0;

  /* Edit Slides takes the place of Make Slides. */
  g_assert_cmpuint (count_items (get_main_menu (window)) - 1, <=, MAX_ITEMS);
  gtk_popover_popup (GTK_POPOVER (menu));
  ui_fixture_wait_mapped (menu);
  gtk_widget_measure (menu, GTK_ORIENTATION_VERTICAL, -1, NULL, &height, NULL, NULL);
  g_test_message ("%d pixels", height);
  g_assert_cmpint (height, <=, MAX_HEIGHT);
  gtk_popover_popdown (GTK_POPOVER (menu));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The first start has the fewest controls. */
static void
test_mouse (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  note_recent (window, "file:///run.elector");
  for (gsize i = 0; i < G_N_ELEMENTS (old_items); i++)
    if (!is_reachable (window, old_items[i].place,
                       old_items[i].by_mouse != NULL ? old_items[i].by_mouse : old_items[i].action))
      g_test_fail_printf ("%s cannot be reached by mouse", old_items[i].action);
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_shortcuts (void)
{
  g_autoptr (GtkApplication) application = gtk_application_new (NULL, G_APPLICATION_NON_UNIQUE);
  ElectorWindow *window = NULL;

  g_assert_true (g_application_register (G_APPLICATION (application), NULL, NULL));
  elector_window_set_accelerators (application);
  window = elector_window_new (application);
  for (gsize i = 0; i < G_N_ELEMENTS (old_items); i++)
    if (old_items[i].keys != NULL
        && !is_bound (window, old_items[i].keys,
                      old_items[i].by_keys != NULL ? old_items[i].by_keys : old_items[i].action))
      g_test_fail_printf ("%s has lost %s", old_items[i].action, old_items[i].keys);
  for (gsize i = 0; i < G_N_ELEMENTS (old_keys); i++)
    if (!is_bound (window, old_keys[i][0], old_keys[i][1]))
      g_test_fail_printf ("%s has lost %s", old_keys[i][1], old_keys[i][0]);
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
shows_text (GtkWidget *widget, const char *text)
{
  if (GTK_IS_LABEL (widget) && g_str_equal (gtk_label_get_text (GTK_LABEL (widget)), text))
    return TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows_text (child, text))
      return TRUE;
  return FALSE;
}

static void
test_recent_names (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  note_recent (window, "file:///my_first__run%20%3C&%3E.elector");
  g_assert_true (shows_text (GTK_WIDGET (window), "my_first__run <&>.elector"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The author of an algorithm names its messages and timers. */
static void
test_algorithm_names (void)
{
  static const char *const names[] = { "a_b", "a_b", "a_b", "a_b", "a_b", "a_b" };
  static ElectorProtocol protocol;
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkWidget *stage = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_STAGE);
  g_autoptr (ElectorScenario) scenario = NULL;
  GtkWidget *menu = NULL;

  protocol = *elector_simulation_get_state (simulation)->config->protocol;
  g_assert_cmpuint (MAX (protocol.messages.length, protocol.timers.length), <=, G_N_ELEMENTS (names));
  protocol.message_names = names;
  protocol.timer_texts = names;
  scenario = elector_scenario_new_standard (&protocol, 2, 1);
  elector_simulation_set_scenario (simulation, scenario);
  elector_simulation_seek_time (simulation, ELECTOR_MSEC);
  ui_fixture_wait_frame (stage);
  ui_fixture_act (ui_fixture_find (stage, g_type_from_name ("ElectorNodeDisc")), "node.menu");
  menu = ui_fixture_find (stage, GTK_TYPE_POPOVER_MENU);
  g_assert_true (shows_text (menu, "a_b"));
  g_assert_true (shows_text (menu, "a_b from Node 2"));
  gtk_popover_popdown (GTK_POPOVER (menu));
  ui_fixture_close (GTK_WINDOW (window));
}

/* Without a screen reader, playback pauses at key events only while the mode is forced. */
static void
test_screen_reader_mode (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  g_assert_true (has_item (get_main_menu (window), "win.force-screen-reader-mode"));
  for (int i = 0; i < 2; i++)
    {
      g_assert_cmpint (elector_speech_is_active (), ==, i);
      g_assert_cmpint (elector_speech_waits (), ==, i);
      ui_fixture_act (window, "win.force-screen-reader-mode");
      ui_fixture_iterate ();
    }
  g_assert_false (elector_speech_is_active ());
  ui_fixture_close (GTK_WINDOW (window));
}

/* A bar says that the mode is on and whether playback pauses, and its button leaves the mode. */
static void
test_screen_reader_bar (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkLabel *text = ui_fixture_get_child (window, "speech_text");
  GtkRevealer *bar = ui_fixture_get_child (window, "speech_bar");

  g_assert_false (gtk_revealer_get_reveal_child (bar));
  ui_fixture_act (window, "win.force-screen-reader-mode");
  ui_fixture_wait_mapped (GTK_WIDGET (text));
  g_assert_nonnull (strstr (gtk_label_get_text (text), "playback pauses"));
  ui_fixture_act (window, "win.toggle-waiting");
  ui_fixture_iterate ();
  g_assert_cmpstr (gtk_label_get_text (text), ==, "Screen reader mode is on.");
  g_signal_emit_by_name (ui_fixture_find (GTK_WIDGET (bar), GTK_TYPE_BUTTON), "clicked");
  ui_fixture_iterate ();
  g_assert_false (elector_speech_is_active () || gtk_revealer_get_reveal_child (bar));
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_reset (elector_settings_get (), "pause-at-key-events");
}

static void
append_labels (GString *text, GtkWidget *widget)
{
  if (GTK_IS_LABEL (widget) && *gtk_label_get_text (GTK_LABEL (widget)) != '\0')
    g_string_append_printf (text, "%s|", gtk_label_get_text (GTK_LABEL (widget)));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    append_labels (text, child);
}

/* Returns the labels on the page of the dialog that an action opens. */
static char *
read_dialog (ElectorWindow *window, const char *action)
{
  GListModel *windows = gtk_window_get_toplevels ();
  GString *text = g_string_new (NULL);
  g_autoptr (GtkWidget) dialog = NULL;

  ui_fixture_act (window, action);
  dialog = g_list_model_get_item (windows, g_list_model_get_n_items (windows) - 1);
  append_labels (text, ui_fixture_find (dialog, ADW_TYPE_PREFERENCES_PAGE));
  gtk_window_destroy (GTK_WINDOW (dialog));
  return g_string_free (text, FALSE);
}

/* The legend names each message of the algorithm, and has an entry only for the algorithms that can show it. */
static void
test_legend (void)
{
  static const char *const entries[][5] = {
    { "VICTORY", "bully" },
    { "nextIndex", "raft" },
    { "Fencing token", "lease" },
    { "|Store|", "lease" },
    { "|Controller|", "kafka-partition" },
    { "Log Entries", "raft", "kraft", "kafka-partition" },
    { "Negative reply", "raft", "kraft", "lease" },
  };
  ElectorWindow *window = ui_fixture_open_window ();

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *text = NULL;

      gtk_widget_activate_action (GTK_WIDGET (window), "win.choose-algorithm", "s", protocol->id);
      text = read_dialog (window, "win.signs");
      g_test_message ("%s: %s", protocol->id, text);
      for (guint type = 0; type < protocol->messages.length; type++)
        g_assert_true (strstr (text, elector_protocol_get_message_name (protocol, type)) != NULL
                       || elector_protocol_get_meaning (protocol, type, 0) == ELECTOR_MEANING_WRITE);
      for (gsize k = 0; k < G_N_ELEMENTS (entries); k++)
        if ((strstr (text, entries[k][0]) != NULL) != g_strv_contains (entries[k] + 1, protocol->id))
          g_test_fail_printf ("%s: %s", protocol->id, entries[k][0]);
    }
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_order (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *chooser = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_ALGORITHM_CHOOSER);
  g_autofree char *shortcuts = read_dialog (window, "win.show-help-overlay");
  g_autoptr (GString) menu = g_string_new (NULL);

  g_assert_true (g_str_has_prefix (shortcuts, "Playback|Start or pause|"));
  gtk_menu_button_popup (ui_fixture_get_child (chooser, "button"));
  append_labels (menu, ui_fixture_get_child (chooser, "list"));
  g_assert_cmpstr (
      menu->str, ==,
      "Algorithms|Bully|highest id|Ring|Chang–Roberts|Ring with a list|Hirschberg–Sinclair|two-way ring|"
      "Raft|majority vote|Lease|lock with a timeout|"
      "Products|etcd|Raft|Kubernetes|Lease|MongoDB|Raft|ZooKeeper|Kafka controllers|KRaft|Kafka partition|");
  gtk_menu_button_popdown (ui_fixture_get_child (chooser, "button"));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_sliders (void)
{
  static const char *const names[] = { "Message delay", "Message loss", "Node stalls" };
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *troubles = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_TROUBLES);
  GdkRectangle troughs[G_N_ELEMENTS (names)];

  gtk_menu_button_popup (ui_fixture_get_child (troubles, "quality"));
  ui_fixture_wait_mapped (ui_fixture_find_label (troubles, names[0]));
  for (gsize i = 0; i < G_N_ELEMENTS (names); i++)
    {
      gtk_range_get_range_rect (ui_fixture_find_in_row (troubles, names[i], GTK_TYPE_SCALE), &troughs[i]);
      g_assert_true (gdk_rectangle_equal (&troughs[i], &troughs[0]));
    }
  g_assert_cmpstr (gtk_editable_get_text (ui_fixture_find_in_row (troubles, names[0], GTK_TYPE_ENTRY)), ==,
                   "40..70 ms");
  gtk_range_set_value (ui_fixture_find_in_row (troubles, names[0], GTK_TYPE_SCALE), 0);
  gtk_menu_button_popdown (ui_fixture_get_child (troubles, "quality"));
  g_assert_cmpint (elector_simulation_get_network (ui_fixture_get_simulation (window))->config.delay.high, ==, 7000);
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/main-menu/size", test_size);
  g_test_add_func ("/main-menu/mouse", test_mouse);
  g_test_add_func ("/main-menu/recent-names", test_recent_names);
  g_test_add_func ("/main-menu/algorithm-names", test_algorithm_names);
  g_test_add_func ("/main-menu/shortcuts", test_shortcuts);
  g_test_add_func ("/main-menu/screen-reader-mode", test_screen_reader_mode);
  g_test_add_func ("/main-menu/screen-reader-bar", test_screen_reader_bar);
  g_test_add_func ("/main-menu/legend", test_legend);
  g_test_add_func ("/main-menu/order", test_order);
  g_test_add_func ("/main-menu/sliders", test_sliders);
  return g_test_run ();
}
