/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-presentable.h"

#include <glib/gi18n.h>

G_DEFINE_INTERFACE (ElectorPresentable, elector_presentable, GTK_TYPE_WIDGET)

static void
elector_presentable_default_init (ElectorPresentableInterface *iface)
{
}

GtkWidget *
elector_presentable_new_leave_button (void)
{
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "label", C_ ("presentation mode", "Leave"), "action-name",
                                    "win.hall", "valign", GTK_ALIGN_CENTER, "focus-on-click", FALSE, NULL);

  gtk_widget_add_css_class (button, "leave");
  return button;
}
