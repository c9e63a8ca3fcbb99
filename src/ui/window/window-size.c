/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-size.h"

/* What a panel and the shadow of the window take of a monitor, in pixels. */
#define WAYLAND_RESERVE 96
#define WINDOWS_RESERVE 160

/* Shrinks and maximizes the window if less than margin is left on some monitor; it may open on any. */
static void
fit (GtkWindow *window, int margin, int reserve)
{
  GListModel *monitors = gdk_display_get_monitors (gtk_widget_get_display (GTK_WIDGET (window)));

  for (guint i = 0; i < g_list_model_get_n_items (monitors); i++)
    {
      g_autoptr (GdkMonitor) monitor = g_list_model_get_item (monitors, i);
      GdkRectangle area;
      int width = 0;
      int height = 0;

      gdk_monitor_get_geometry (monitor, &area);
      gtk_window_get_default_size (window, &width, &height);
      if (MIN (area.width, area.height) <= reserve || (width <= area.width - margin && height <= area.height - margin))
        continue;
      gtk_window_set_default_size (window, MIN (width, area.width - reserve), MIN (height, area.height - reserve));
      gtk_window_maximize (window);
    }
}

static void
maximize_cb (GdkFrameClock *clock, GtkWindow *window)
{
  g_signal_handlers_disconnect_by_func (clock, maximize_cb, window);
  gtk_window_maximize (window);
}

static void
map_cb (GtkWidget *window)
{
  g_signal_handlers_disconnect_by_func (window, map_cb, NULL);
  g_signal_connect_object (gtk_widget_get_frame_clock (window), "after-paint", G_CALLBACK (maximize_cb), window, 0);
}

/* Under X11, GTK keeps a window within the work area. Under Wayland and on Windows it may extend past the screen. */
void
elector_window_fit_monitors (GtkWindow *window, GSettings *settings)
{
  const char *backend = G_OBJECT_TYPE_NAME (gtk_widget_get_display (GTK_WIDGET (window)));
  g_autoptr (GVariant) chosen = g_settings_get_user_value (settings, "window-height");

  if (g_str_equal (backend, "GdkWaylandDisplay"))
    fit (window, chosen != NULL ? 0 : WAYLAND_RESERVE, WAYLAND_RESERVE);
  if (!g_str_equal (backend, "GdkWin32Display"))
    return;
  fit (window, WINDOWS_RESERVE, WINDOWS_RESERVE);

  /* Under Wine, a window whose first frame covers the screen stays black. */
  if (!gtk_window_is_maximized (window))
    return;
  gtk_window_unmaximize (window);
  g_signal_connect_after (window, "map", G_CALLBACK (map_cb), NULL);
}
