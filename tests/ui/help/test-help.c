/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "../ui-fixture.h"

#include "protocols/registry.h"
#include "ui/widgets/compat.h"
#include "ui/views/help/elector-help-window.h"
#include "ui/views/help/help-render.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/widgets/speech.h"

#include <sqlite3.h>
#include <string.h>

static const ElectorHelpBlock *
get_block (const ElectorHelpPage *page, guint index)
{
  g_assert_cmpuint (index, <, page->blocks->len);
  return g_ptr_array_index (page->blocks, index);
}

/* --- The manual --- */

static void
test_parse (void)
{
  g_autoptr (ElectorHelpPage) page = elector_help_page_parse ("page.md", "# A `b`, c\n"
                                                                         "x <b> & *y*\n[z](a.md?b&c)\n\n"
                                                                         "![left out](a.png)\n\n"
                                                                         "3. three\n   * inner\n4. four\n\n"
                                                                         "```sh\n# d\n  e\n```\n"
                                                                         "| H | I |\n|---|---|\n| `1` | |\n\n"
                                                                         "## A b c\n");

  g_assert_cmpstr (page->title, ==, "A b, c");
  g_assert_cmpuint (page->blocks->len, ==, 8);
  g_assert_cmpstr (get_block (page, 0)->anchor, ==, "a-b-c");
  g_assert_cmpstr (get_block (page, 1)->markup, ==, "x &lt;b&gt; &amp; <i>y</i> <a href=\"a.md?b&amp;c\">z</a>");
  g_assert_cmpstr (g_ptr_array_index (get_block (page, 1)->links, 0), ==, "a.md?b&c");
  g_assert_cmpstr (get_block (page, 2)->marker, ==, "3.");
  g_assert_cmpstr (get_block (page, 3)->text, ==, "inner");
  g_assert_cmpuint (get_block (page, 3)->indent, ==, 2);
  g_assert_cmpstr (get_block (page, 4)->marker, ==, "4.");
  g_assert_cmpstr (get_block (page, 5)->text, ==, "# d\n  e");
  g_assert_cmpuint (get_block (page, 5)->indent, ==, 0);
  g_assert_cmpuint (get_block (page, 6)->cells->len, ==, 4);
  g_assert_cmpstr (g_ptr_array_index (get_block (page, 6)->cells, 2), ==, "<tt>1</tt>");
  g_assert_cmpstr (get_block (page, 7)->anchor, ==, "a-b-c-1");
}

static gboolean
is_in_contents (const ElectorHelpPage *page)
{
  const ElectorHelpPage *contents = elector_help_find_page (ELECTOR_HELP_CONTENTS);

  for (guint i = 0; i < contents->blocks->len; i++)
    {
      const GPtrArray *links = get_block (contents, i)->links;
      ElectorHelpLocation location;

      if (links->len > 0 && elector_help_resolve (contents, links->pdata[0], &location) && location.page == page)
        return TRUE;
    }
  return FALSE;
}

static void
test_algorithms (void)
{
  static const char *const sections[] = { "assumptions", "rules", "guarantees", "message-complexity", "source" };

  g_assert_cmpuint (elector_registry_get_n_protocols (), >=, 8);
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorHelpPage *page = elector_help_find_algorithm (elector_registry_get_protocol (i));

      g_test_message ("%s", elector_registry_get_protocol (i)->id);
      g_assert_nonnull (page);
      g_assert_true (is_in_contents (page));
      for (gsize k = 0; k < G_N_ELEMENTS (sections); k++)
        {
          guint index;

          g_assert_true (g_ptr_array_find (page->blocks, elector_help_page_find_heading (page, sections[k]), &index));
          g_assert_cmpint (get_block (page, index + 1)->kind, !=, ELECTOR_HELP_BLOCK_HEADING);
        }
    }
}

/* The help's search leads to this table for each option. */
static void
test_options (void)
{
  const ElectorProtocol *raft = elector_registry_find_protocol ("raft");
  const ElectorHelpPage *page = elector_help_find_algorithm (raft);
  const ElectorHelpBlock *table = get_block (page, page->blocks->len - 1);
  g_auto (GStrv) rows = g_strsplit (table->text, "\n", -1);

  g_assert_true (get_block (page, page->blocks->len - 3) == elector_help_page_find_heading (page, "options-and-bugs"));
  g_assert_cmpint (table->kind, ==, ELECTOR_HELP_BLOCK_TABLE);
  g_assert_cmpuint (g_strv_length (rows), >, raft->n_rules);
  for (guint i = 0; i < raft->n_rules; i++)
    {
      g_assert_true (g_str_has_prefix (rows[i + 1], raft->rules[i].id));
      g_assert_true (g_str_has_suffix (rows[i + 1], raft->rules[i].effect));
    }
}

static void
test_links (void)
{
  const GPtrArray *pages = elector_help_get_pages ();
  const ElectorHelpPage *glossary = elector_help_find_page (ELECTOR_HELP_GLOSSARY);
  ElectorHelpLocation location;
  guint n_links = 0;

  for (guint i = 0; i < pages->len; i++)
    {
      const ElectorHelpPage *page = g_ptr_array_index (pages, i);

      for (guint k = 0; k < page->blocks->len; k++)
        for (guint l = 0; l < get_block (page, k)->links->len; l++, n_links++)
          {
            const char *link = g_ptr_array_index (get_block (page, k)->links, l);

            if (g_uri_peek_scheme (link) == NULL && !elector_help_resolve (page, link, &location))
              g_test_fail_printf ("%s: the help cannot follow the link %s", page->path, link);
          }
    }
  g_assert_cmpuint (n_links, >, 100);
  g_assert_false (elector_help_resolve (glossary, "#no-such-heading", &location));
  g_assert_false (elector_help_resolve (glossary, "no-such-page.md", &location));
  g_assert_false (elector_help_resolve (glossary, "../../README.md", &location));
  g_assert_false (elector_help_resolve (glossary, "%", &location));
}

/* Invalid markup would be a fatal warning. */
static void
test_render (void)
{
  const GPtrArray *pages = elector_help_get_pages ();

  g_assert_cmpuint (pages->len, >, 0);
  for (guint i = 0; i < pages->len; i++)
    {
      const ElectorHelpPage *page = g_ptr_array_index (pages, i);

      for (guint k = 0; k < page->blocks->len; k++)
        {
          g_autoptr (GtkWidget) widget = g_object_ref_sink (elector_help_render_block (get_block (page, k), TRUE));
          int min_width;

          gtk_widget_measure (widget, GTK_ORIENTATION_HORIZONTAL, -1, &min_width, NULL, NULL, NULL);
          g_assert_cmpint (min_width, <=, 320);
        }
    }
}

/* --- The window --- */

static void
assert_at (ElectorHelpWindow *help, const char *path, const char *anchor)
{
  ElectorHelpLocation location = elector_help_window_get_location (help);

  g_assert_cmpstr (location.page->path, ==, path);
  g_assert_cmpstr (location.heading != NULL ? location.heading->anchor : NULL, ==, anchor);
}

static gboolean
is_laid_out (gpointer help)
{
  return gtk_widget_get_width (adw_clamp_get_child (ui_fixture_get_child (help, "clamp"))) > 0;
}

static void
assert_heading_visible (ElectorHelpWindow *help, const char *text)
{
  GtkWidget *scroller = ui_fixture_get_child (help, "scroller");
  graphene_rect_t bounds;

  ui_fixture_wait_until (is_laid_out, help);
  ui_fixture_wait_frame (GTK_WIDGET (help));
  g_assert_true (gtk_widget_get_mapped (scroller));
  g_assert_true (gtk_widget_compute_bounds (ui_fixture_find_label (scroller, text), scroller, &bounds));
  g_assert_cmpfloat (bounds.origin.y, >=, 0);
  g_assert_cmpfloat (bounds.origin.y, <, 100);
}

/* A new user opens the help, searches for "term", follows a link, and goes back. */
static void
test_window (gconstpointer data)
{
  int width = GPOINTER_TO_INT (data);
  GtkWindow *owner = GTK_WINDOW (gtk_widget_get_root (ui_fixture_show (gtk_label_new (NULL), width, 600)));
  ElectorHelpWindow *help = elector_help_window_present (owner, elector_registry_find_protocol ("bully"));
  GtkWidget *search = ui_fixture_get_child (help, "search");

  ui_fixture_wait_mapped (search);
  ui_fixture_wait_frame (GTK_WIDGET (help));
  assert_at (help, "help/algorithms/bully.md", NULL);
  g_assert_cmpint (adw_leaflet_get_folded (ui_fixture_get_child (help, "leaflet")), ==, width < 500);
  g_assert_cmpint (gtk_widget_get_width (GTK_WIDGET (help)), <=, width);
  g_assert_true (gtk_widget_is_ancestor (gtk_root_get_focus (GTK_ROOT (help)), search));

  gtk_editable_set_text (GTK_EDITABLE (search), "term");
  g_signal_emit_by_name (search, "activate");
  assert_at (help, ELECTOR_HELP_GLOSSARY, "term");
  assert_heading_visible (help, "Term");

  gtk_widget_activate_action (GTK_WIDGET (help), ELECTOR_HELP_FOLLOW_ACTION, "s", "algorithms/raft.md#rules");
  assert_at (help, "help/algorithms/raft.md", "rules");
  assert_heading_visible (help, "Rules");
  ui_fixture_act (help, "help.back");
  assert_heading_visible (help, "Term");
  ui_fixture_act (help, "help.back");
  assert_at (help, "help/algorithms/bully.md", NULL);
  ui_fixture_act (help, "help.forward");
  assert_at (help, ELECTOR_HELP_GLOSSARY, "term");

  /* The first Escape ends the search, and the second closes the help, which keeps its page. */
  ui_fixture_act (help, "help.escape");
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (help)));
  ui_fixture_act (help, "help.escape");
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (help)));
  g_assert_true (elector_help_window_present (owner, elector_registry_find_protocol ("bully")) == help);
  assert_at (help, ELECTOR_HELP_GLOSSARY, "term");
  elector_help_window_present (owner, elector_registry_find_protocol ("ring"));
  assert_at (help, "help/algorithms/ring.md", NULL);
  elector_help_window_present_link (owner, "../your-work.md#visits");
  assert_at (help, "your-work.md", "visits");

  /* The owner does not keep a help window that has been destroyed. */
  ui_fixture_close (GTK_WINDOW (help));
  help = elector_help_window_present (owner, elector_registry_find_protocol ("ring"));
  assert_at (help, "help/algorithms/ring.md", NULL);

  ui_fixture_close (owner);
  g_assert_cmpuint (g_list_model_get_n_items (gtk_window_get_toplevels ()), ==, 0);
}

static void
said_cb (char **said, const char *text)
{
  g_free (*said);
  *said = g_strdup (text);
}

static gboolean
is_set (gpointer text)
{
  return *(char **) text != NULL;
}

/* Without announcements, the message is the description of the entry, which a screen reader takes for the focus. */
static void
test_results_spoken (void)
{
  GtkWindow *owner = GTK_WINDOW (gtk_widget_get_root (ui_fixture_show (gtk_label_new (NULL), 1000, 600)));
  ElectorHelpWindow *help = elector_help_window_present (owner, elector_registry_find_protocol ("bully"));
  GtkWidget *search = ui_fixture_get_child (help, "search");
  g_autofree char *said = NULL;
  gulong handler = g_signal_connect_swapped (elector_speech_get (), "said", G_CALLBACK (said_cb), &said);

  ui_fixture_wait_mapped (search);
  gtk_editable_set_text (GTK_EDITABLE (search), "quorum");
  ui_fixture_wait_until (is_set, &said);
  g_assert_true (g_pattern_match_simple ("* results. First: Quorum · Glossary*", said));
  if (!elector_compat_can_announce (TRUE))
    gtk_test_accessible_assert_property (search, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, said);
  g_signal_handler_disconnect (elector_speech_get (), handler);
  ui_fixture_close (owner);
}

static int
drop_modules_cb (sqlite3 *database, char **message, const sqlite3_api_routines *routines)
{
  return sqlite3_drop_modules (database, NULL);
}

/* The index is built only once, so this test needs a process of its own. */
static void
test_without_fts5 (void)
{
  GtkWindow *owner;
  GtkWidget *search;
  g_autofree char *said = NULL;

  if (!g_test_subprocess ())
    {
      g_test_trap_subprocess (NULL, 0, G_TEST_SUBPROCESS_INHERIT_STDERR);
      g_test_trap_assert_passed ();
      return;
    }
  sqlite3_auto_extension (G_CALLBACK (drop_modules_cb));
  owner = GTK_WINDOW (gtk_widget_get_root (ui_fixture_show (gtk_label_new (NULL), 1000, 600)));
  search =
      ui_fixture_get_child (elector_help_window_present (owner, elector_registry_find_protocol ("bully")), "search");
  g_signal_connect_swapped (elector_speech_get (), "said", G_CALLBACK (said_cb), &said);
  ui_fixture_wait_mapped (search);
  gtk_editable_set_text (GTK_EDITABLE (search), "quorum");
  ui_fixture_wait_until (is_set, &said);
  g_assert_cmpstr (said, ==, "The search needs SQLite with the extension FTS5. SQLite reports: no such module: fts5");
  g_signal_handlers_disconnect_by_data (elector_speech_get (), &said);
  ui_fixture_close (owner);
}

static gboolean
is_folded (gpointer help)
{
  return adw_leaflet_get_folded (ui_fixture_get_child (help, "leaflet"));
}

/* A section stays at the top when the window gets another size, as it may right after it opens. */
static void
test_resized (void)
{
  GtkWindow *owner = GTK_WINDOW (gtk_widget_get_root (ui_fixture_show (gtk_label_new (NULL), 1000, 600)));
  ElectorHelpWindow *help = elector_help_window_present_link (owner, "glossary.md#quorum");

  ui_fixture_wait_mapped (GTK_WIDGET (help));
  assert_heading_visible (help, "Quorum");
  gtk_window_set_default_size (GTK_WINDOW (help), 400, 500);
  ui_fixture_wait_until (is_folded, help);
  assert_heading_visible (help, "Quorum");
  ui_fixture_close (owner);
}

static void
test_main_window (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GListModel *toplevels = gtk_window_get_toplevels ();
  g_autoptr (ElectorHelpWindow) help = NULL;
  GtkWidget *code = NULL;

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "raft-election");
  ui_fixture_act (window, "win.help");
  help = g_list_model_get_item (toplevels, g_list_model_get_n_items (toplevels) - 1);
  g_assert_true (ELECTOR_IS_HELP_WINDOW (help));
  assert_at (help, "help/algorithms/raft.md", NULL);

  /* A scenario that the help finds runs in the window. */
  gtk_editable_set_text (ui_fixture_get_child (help, "search"), "forgotten vote");
  g_signal_emit_by_name (ui_fixture_get_child (help, "search"), "activate");
  g_assert_cmpstr (elector_scenario_get_title (elector_simulation_get_scenario (ui_fixture_get_simulation (window))),
                   ==, "A forgotten vote");

  /* So does a line of code, with its explanation. */
  gtk_editable_set_text (ui_fixture_get_child (help, "search"), "reset election timer when granting a vote");
  g_signal_emit_by_name (ui_fixture_get_child (help, "search"), "activate");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  code = ui_fixture_find (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL), ELECTOR_TYPE_CODE_VIEW);
  g_assert_cmpstr (gtk_label_get_text (ui_fixture_get_child (code, "explanation")), ==,
                   "Restarts the election timer, to give the candidate time to win. Otherwise the candidate’s own "
                   "voters might start elections against it.");
  ui_fixture_close (GTK_WINDOW (window));
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (help)));
}

static void
test_for_users (void)
{
  g_assert_null (elector_help_find_page ("contributing.md"));
  g_assert_null (elector_help_find_page ("architecture.md"));
  g_assert_null (elector_help_find_page ("performance.md"));
  g_assert_nonnull (elector_help_find_page ("limits.md"));
  g_assert_true (is_in_contents (elector_help_find_page ("reference/elector-cli.md")));
  g_assert_true (is_in_contents (elector_help_find_page ("reference/elector-assignment.md")));
}

/* A code block scrolls only sideways, and leaves the wheel to the page. */
static void
test_wheel (void)
{
  const ElectorHelpBlock block = { .kind = ELECTOR_HELP_BLOCK_CODE, .text = (char *) "code" };
  g_autoptr (GtkWidget) widget = g_object_ref_sink (elector_help_render_block (&block, FALSE));
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (gtk_widget_get_first_child (widget));
  GtkEventControllerScrollFlags flags = GTK_EVENT_CONTROLLER_SCROLL_VERTICAL;

  /* The last one scrolls; the other only watches. */
  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_SCROLL (controller))
        flags = gtk_event_controller_scroll_get_flags (GTK_EVENT_CONTROLLER_SCROLL (controller));
    }
  g_assert_cmpuint (flags & GTK_EVENT_CONTROLLER_SCROLL_VERTICAL, ==, 0);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/help/parse", test_parse);
  g_test_add_func ("/help/for-users", test_for_users);
  g_test_add_func ("/help/wheel", test_wheel);
  g_test_add_func ("/help/algorithms", test_algorithms);
  g_test_add_func ("/help/options", test_options);
  g_test_add_func ("/help/render", test_render);
  g_test_add_data_func ("/help/window/wide", GINT_TO_POINTER (1000), test_window);
  g_test_add_data_func ("/help/window/narrow", GINT_TO_POINTER (360), test_window);
  g_test_add_func ("/help/results-spoken", test_results_spoken);
  g_test_add_func ("/help/without-fts5", test_without_fts5);
  g_test_add_func ("/help/resized", test_resized);
  g_test_add_func ("/help/main-window", test_main_window);
  g_test_add_func ("/help/links", test_links);
  return g_test_run ();
}
