/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "real-input.h"

#include "ui-fixture.h"

#include <gdk/x11/gdkx.h>

gboolean
real_input_skip_if_missing (void)
{
  g_autofree char *program = g_find_program_in_path ("xdotool");

  if (program == NULL)
    g_print ("1..0 # SKIP xdotool is not installed\n");
  return program == NULL;
}

static gboolean
has_exited (gpointer process)
{
  return g_subprocess_get_identifier (process) == NULL;
}

void
real_input_send (GtkWidget *window, const char *arguments)
{
  g_autofree char *line = g_strconcat ("xdotool ", arguments, NULL);
  g_auto (GStrv) argv = g_strsplit (line, " ", -1);
  g_autoptr (GSubprocess) process = g_subprocess_newv ((const char *const *) argv, G_SUBPROCESS_FLAGS_NONE, NULL);

  g_subprocess_wait_async (process, NULL, NULL, NULL);
  ui_fixture_wait_until (has_exited, process);
  gdk_display_sync (gtk_widget_get_display (window));
  ui_fixture_wait_frame (window);
  ui_fixture_wait_frame (window);
  ui_fixture_iterate ();
}

void
real_input_focus (GtkWidget *window)
{
  g_autofree char *command = g_strdup_printf ("windowfocus --sync %lu",
                                              gdk_x11_surface_get_xid (gtk_native_get_surface (GTK_NATIVE (window))));

  real_input_send (window, command);
}

char *
real_input_format_move (GtkWidget *widget)
{
  GtkNative *native = gtk_widget_get_native (widget);
  GdkSurface *surface = gtk_native_get_surface (native);
  graphene_rect_t bounds;
  double x = 0;
  double y = 0;

  g_assert_true (gtk_widget_get_mapped (widget) && gtk_widget_compute_bounds (widget, GTK_WIDGET (native), &bounds));
  gtk_native_get_surface_transform (native, &x, &y);
  if (GDK_IS_POPUP (surface))
    {
      x += gdk_popup_get_position_x (GDK_POPUP (surface));
      y += gdk_popup_get_position_y (GDK_POPUP (surface));
    }
  return g_strdup_printf ("mousemove %d %d", (int) (x + bounds.origin.x + bounds.size.width / 2),
                          (int) (y + bounds.origin.y + bounds.size.height / 2));
}

GtkWidget *
real_input_find_text (GtkWidget *widget, const char *text)
{
  GtkWidget *found =
      GTK_IS_LABEL (widget) && g_str_equal (gtk_label_get_text (GTK_LABEL (widget)), text) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = gtk_widget_get_mapped (child) ? real_input_find_text (child, text) : NULL;
  return found;
}
