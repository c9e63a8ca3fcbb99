/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The program: its windows, and what it says about itself. */

#include "elector-window.h"

#include "base/json.h"
#include "platform/platform.h"
#include "script/consent.h"
#include "script/shipped/shipped.h"
#include "ui/widgets/screen-pen.h"
#include "window-info.h"

#include <glib/gi18n.h>
#include <gtksourceview/gtksource.h>
#include <locale.h>

static void
about_action (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  elector_about_present (gtk_application_get_active_window (user_data), ELECTOR_VERSION);
}

static void
quit_action (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  GtkWindow *window, *last = NULL;

  /* Closing them one by one lets each keep a run that is not saved. While it does, it stays the active one. */
  for (; (window = gtk_application_get_active_window (user_data)) != NULL && window != last; last = window)
    gtk_window_close (window);
}

/* Whoever logs out, or kills the program, closes its windows: what is not saved survives. */
static gboolean
terminate_cb (gpointer user_data)
{
  quit_action (NULL, NULL, user_data);
  g_application_quit (user_data);
  return G_SOURCE_CONTINUE;
}

static ElectorWindow *
present_window (GApplication *application)
{
  GtkWindow *window = gtk_application_get_active_window (GTK_APPLICATION (application));

  if (!ELECTOR_IS_WINDOW (window))
    window = GTK_WINDOW (elector_window_new (GTK_APPLICATION (application)));
  gtk_window_present (window);
  return ELECTOR_WINDOW (window);
}

static void
open_cb (GApplication *application, GFile **files, int n_files)
{
  gboolean had_window = ELECTOR_IS_WINDOW (gtk_application_get_active_window (GTK_APPLICATION (application)));
  ElectorWindow *window = present_window (application);

  /* Undo must not lead to the default run of a new window, which the user has never seen. */
  elector_simulation_begin_step (elector_window_get_simulation (window), had_window);
  if (n_files > 0)
    elector_window_open (window, files, n_files);
  elector_simulation_end_step (elector_window_get_simulation (window));
}

static int
options_cb (GApplication *application, GVariantDict *options)
{
  if (!g_variant_dict_contains (options, "version"))
    return -1;
  g_print ("elector %s\n", ELECTOR_VERSION);
  return 0;
}

static void
startup_cb (GApplication *application)
{
  static const GActionEntry actions[] = {
    { .name = "about", .activate = about_action },
    { .name = "quit", .activate = quit_action },
  };
  g_autofree char *icons = elector_platform_find_installed ("share/icons", NULL);
  g_autofree char *trusted = g_build_filename (g_get_user_data_dir (), "elector", "trusted-code", NULL);

  gtk_source_init ();
  elector_theme_install (gdk_display_get_default ());
  elector_consent_use_file (trusted);
  if (icons != NULL)
    gtk_icon_theme_add_search_path (gtk_icon_theme_get_for_display (gdk_display_get_default ()), icons);
  elector_platform_add_stop_handler (ELECTOR_STOP_TERMINATE, terminate_cb, application);
  gtk_window_set_default_icon_name ("org.elector.Elector");
  g_action_map_add_action_entries (G_ACTION_MAP (application), actions, G_N_ELEMENTS (actions), application);
  elector_window_set_accelerators (GTK_APPLICATION (application));
}

int
main (int argc, char **argv)
{
  static const GOptionEntry options[] = {
    { "version", 0, 0, G_OPTION_ARG_NONE, NULL, N_("Print the version and exit"), NULL },
    G_OPTION_ENTRY_NULL
  };
  g_autoptr (GApplication) application = NULL;
  g_autofree char *localedir = elector_platform_find_installed ("share/locale", ELECTOR_LOCALEDIR);

  elector_platform_init ();
  if (argc > 1 && argv[1][0] == '-')
    elector_platform_attach_console ();
  setlocale (LC_ALL, "");
  elector_json_adapt_locale ();
  gtk_disable_setlocale ();
  bindtextdomain (GETTEXT_PACKAGE, localedir);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  elector_shipped_register ();

  application = G_APPLICATION (adw_application_new ("org.elector.Elector", G_APPLICATION_HANDLES_OPEN));
  g_application_add_main_option_entries (application, options);
  g_signal_connect (application, "handle-local-options", G_CALLBACK (options_cb), NULL);
  g_signal_connect (application, "startup", G_CALLBACK (startup_cb), NULL);
  g_signal_connect (application, "activate", G_CALLBACK (present_window), NULL);
  g_signal_connect (application, "open", G_CALLBACK (open_cb), NULL);
  return g_application_run (application, argc, argv);
}
