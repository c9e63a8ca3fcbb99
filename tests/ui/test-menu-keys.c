/* SPDX-License-Identifier: GPL-3.0-or-later */

/* In the menus of the stage, a key does what the item beside it says. It runs in each language, because translators
 * choose the mnemonics. */

#include "real-input.h"
#include "ui-fixture.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/stage/stage-menu.h"
#include "ui/widgets/helpers.h"

static GtkWidget *window;
static ElectorSimulation *simulation;
static GtkWidget *stage;
static GtkWidget *node;

static void
set_up (gpointer unused, gconstpointer data)
{
  g_autoptr (ElectorSimulation) source = ui_fixture_simulate ("[run]\nalgorithm=raft\nsites=East: 1,2 | West: 3\n", 0);

  window = GTK_WIDGET (ui_fixture_open_window ());
  simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (window));
  elector_simulation_set_scenario (simulation, elector_simulation_get_scenario (source));
  elector_simulation_seek_time (simulation, ELECTOR_MSEC);
  real_input_focus (window);
  stage = ui_fixture_find (ui_fixture_get_child (window, "simulate"), ELECTOR_TYPE_STAGE);
  node = ui_fixture_find (stage, ELECTOR_TYPE_NODE_DISC);
}

static void
tear_down (gpointer unused, gconstpointer data)
{
  ui_fixture_close (GTK_WINDOW (window));
}

/* --- No letter stands for two items --- */

static void
claim (GHashTable *letters, guint key, const char *label)
{
  const char *owner = g_hash_table_lookup (letters, GUINT_TO_POINTER (key));

  if (owner != NULL)
    g_assert_cmpstr (owner, ==, label);
  g_hash_table_insert (letters, GUINT_TO_POINTER (key), g_strdup (label));
}

static void assert_unambiguous (GMenuModel *menu);

/* Notes the key and the mnemonic of each item. Shift does not tell them apart, because a mnemonic ignores it. */
static void
claim_all (GHashTable *letters, GMenuModel *menu)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr (GMenuModel) submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autofree char *label = NULL;
      g_autofree char *accel = NULL;
      gunichar mnemonic = 0;
      guint key = 0;

      if (section != NULL)
        claim_all (letters, section);
      if (submenu != NULL)
        assert_unambiguous (submenu);
      if (!g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_LABEL, "s", &label))
        continue;
      if (pango_parse_markup (label, -1, '_', NULL, NULL, &mnemonic, NULL) && mnemonic != 0)
        claim (letters, gdk_keyval_to_lower (gdk_unicode_to_keyval (mnemonic)), label);
      if (g_menu_model_get_item_attribute (menu, i, "accel", "s", &accel) && gtk_accelerator_parse (accel, &key, NULL))
        claim (letters, key, label);
    }
}

static void
assert_unambiguous (GMenuModel *menu)
{
  g_autoptr (GHashTable) letters = g_hash_table_new_full (NULL, NULL, NULL, g_free);

  claim_all (letters, menu);
}

static void
check_open_menu (GtkWidget *parent)
{
  GtkWidget *menu = gtk_widget_get_last_child (parent);

  assert_unambiguous (gtk_popover_menu_get_menu_model (GTK_POPOVER_MENU (menu)));
  gtk_popover_popdown (GTK_POPOVER (menu));
  ui_fixture_wait_frame (window);
}

static void
test_letters (gpointer unused, gconstpointer data)
{
  static const char *const faults[] = { "campaign 2", "pause 1", "crash 1" };

  elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
  for (gsize i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      ui_fixture_do (simulation, faults[i]);
      elector_stage_menu_popup_for_node (ELECTOR_NODE_DISC (node), simulation, TRUE);
      check_open_menu (node);
    }
  elector_stage_menu_popup_for_site (stage, simulation, 1, 1, 1);
  check_open_menu (stage);
  elector_stage_menu_popup_for_stage (stage, simulation, 1, 1);
  check_open_menu (stage);
  elector_stage_menu_popup_for_link (stage, simulation, &(ElectorLink) { .from = 1, .to = 2 }, 1, 1);
  check_open_menu (stage);
}

/* --- The real keys --- */

static void
press_in_menu (const char *key)
{
  g_autofree char *move = real_input_format_move (node);
  g_autofree char *click = g_strconcat (move, " click 3", NULL);
  g_autofree char *press = g_strconcat ("key ", key, NULL);

  real_input_send (window, click);
  ui_fixture_wait_mapped (gtk_widget_get_last_child (node));
  g_assert_true (GTK_IS_POPOVER (gtk_widget_get_last_child (node)));
  real_input_send (window, press);
  g_assert_false (GTK_IS_POPOVER (gtk_widget_get_last_child (node)));
}

static void
test_keys (gpointer unused, gconstpointer data)
{
  static const struct
  {
    const char *key;
    ElectorFaultKind fault;
  } keys[] = {
    { "c", ELECTOR_FAULT_CAMPAIGN }, { "w", ELECTOR_FAULT_WRITE },      { "p", ELECTOR_FAULT_PAUSE },
    { "p", ELECTOR_FAULT_RESUME },   { "Return", ELECTOR_FAULT_CRASH },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      press_in_menu (keys[i].key);
      g_assert_cmpint (elector_run_get_last (elector_simulation_get_run (simulation))->fault.kind, ==, keys[i].fault);
    }
  g_assert_false (g_settings_get_boolean (elector_settings_get (), "show-inspector"));
  press_in_menu ("n");
  g_assert_true (g_settings_get_boolean (elector_settings_get (), "show-inspector"));
}

int
main (int argc, char *argv[])
{
  if (real_input_skip_if_missing ())
    return 0;
  ui_fixture_init (&argc, &argv);
  ui_fixture_use_language ();
  g_test_add_vtable ("/menu-keys/letters", 0, NULL, set_up, test_letters, tear_down);
  g_test_add_vtable ("/menu-keys/keys", 0, NULL, set_up, test_keys, tear_down);
  return g_test_run ();
}
