/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-log-grid-view.h"

#include "scene/log-paint.h"
#include "ui/widgets/elector-view.h"

#include <glib/gi18n-lib.h>

struct _ElectorLogGridView
{
  GtkWidget parent_instance;

  ElectorLogLayout layout;
  char *description; /* as last given to screen readers */
};

G_DEFINE_FINAL_TYPE (ElectorLogGridView, elector_log_grid_view, GTK_TYPE_WIDGET)

static void
elector_log_grid_view_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  elector_log_layout_paint (&ELECTOR_LOG_GRID_VIEW (widget)->layout,
                            elector_view_get_pen (gtk_widget_get_parent (widget), snapshot));
}

static gboolean
elector_log_grid_view_query_tooltip (GtkWidget *widget, int x, int y, gboolean keyboard, GtkTooltip *tooltip)
{
  g_autofree char *text = elector_log_layout_describe_point (&ELECTOR_LOG_GRID_VIEW (widget)->layout, x, y);

  gtk_tooltip_set_text (tooltip, text);
  return text != NULL && !keyboard;
}

static void
elector_log_grid_view_finalize (GObject *object)
{
  ElectorLogGridView *self = ELECTOR_LOG_GRID_VIEW (object);

  elector_log_layout_clear (&self->layout);
  g_free (self->description);
  G_OBJECT_CLASS (elector_log_grid_view_parent_class)->finalize (object);
}

static void
elector_log_grid_view_class_init (ElectorLogGridViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_log_grid_view_finalize;
  widget_class->snapshot = elector_log_grid_view_snapshot;
  widget_class->query_tooltip = elector_log_grid_view_query_tooltip;
  gtk_widget_class_set_css_name (widget_class, "electorloggrid");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

static void
elector_log_grid_view_init (ElectorLogGridView *self)
{
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, C_ ("replicated", "Logs"), -1);
}

static void
set_description (ElectorLogGridView *self, const ElectorLogGrid *grid)
{
  g_autofree char *description = elector_log_grid_describe (grid);

  if (g_strcmp0 (description, self->description) == 0)
    return;
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, description, -1);
  g_free (self->description);
  self->description = g_steal_pointer (&description);
}

/* Shows the logs at the cursor. The stage calls this after each move, and after it has allocated the view. */
void
elector_log_grid_view_update (ElectorLogGridView *self, ElectorSimulation *simulation, const ElectorFocus *focus)
{
  GtkWidget *widget = GTK_WIDGET (self);
  ElectorPen *pen = elector_view_get_pen (gtk_widget_get_parent (widget), NULL);
  g_auto (ElectorLogGrid) grid = { 0 };
  g_auto (ElectorLogLayout) old = self->layout;

  elector_log_grid_init_for (&grid, elector_simulation_get_state (simulation),
                             elector_simulation_get_trace (simulation), elector_simulation_get_position (simulation));
  elector_log_grid_set_focus (&grid, focus);
  elector_log_layout_init (&self->layout, &grid, pen, elector_pen_get_font_size (pen), gtk_widget_get_width (widget),
                           gtk_widget_get_height (widget));
  if (elector_log_layout_equal (&self->layout, &old) && self->description != NULL)
    return;
  set_description (self, &grid);
  gtk_widget_queue_draw (widget);
}

/* Returns what screen readers are told. Borrowed. */
const char *
elector_log_grid_view_get_description (ElectorLogGridView *self)
{
  return self->description;
}
