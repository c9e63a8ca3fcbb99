/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-view.h"

#include "helpers.h"

typedef struct
{
  ElectorSimulation *simulation;
  GdkFrameClock *clock; /* NULL while the view is unmapped */
  gboolean due;         /* an update, in the next frame */
  gboolean updating;
  ElectorScreenPen pen;
} ElectorViewPrivate;

G_DEFINE_ABSTRACT_TYPE_WITH_PRIVATE (ElectorView, elector_view, GTK_TYPE_WIDGET)

/* --- Updates --- */

static void
frame_cb (ElectorView *self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  if (priv->due)
    elector_view_update (self);
}

static void
elector_view_map (GtkWidget *widget)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (ELECTOR_VIEW (widget));

  /* A new run can change the layout, and so map a view that still has its data about the previous run. */
  if (priv->simulation != NULL && elector_simulation_is_switching (priv->simulation))
    priv->due = TRUE;
  else
    elector_view_update (widget);
  GTK_WIDGET_CLASS (elector_view_parent_class)->map (widget);
  /* After the tick callbacks, one of which moves the simulation: what moves in a frame is shown in that frame. */
  priv->clock = g_object_ref (gtk_widget_get_frame_clock (widget));
  if (priv->due)
    gdk_frame_clock_request_phase (priv->clock, GDK_FRAME_CLOCK_PHASE_UPDATE);
  g_signal_connect_data (priv->clock, "update", G_CALLBACK (frame_cb), widget, NULL,
                         G_CONNECT_SWAPPED | G_CONNECT_AFTER);
}

static void
stop (ElectorViewPrivate *priv, gpointer self)
{
  if (priv->clock != NULL)
    g_signal_handlers_disconnect_by_func (priv->clock, frame_cb, self);
  g_clear_object (&priv->clock);
}

static void
elector_view_unmap (GtkWidget *widget)
{
  stop (elector_view_get_instance_private (ELECTOR_VIEW (widget)), widget);
  GTK_WIDGET_CLASS (elector_view_parent_class)->unmap (widget);
}

/* --- Painting --- */

/* Returns a pen that paints on snapshot, which may be NULL to measure only, as the view looks now. Borrowed. */
ElectorPen *
elector_view_get_pen (gpointer self, GtkSnapshot *snapshot)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  return elector_screen_pen_begin (&priv->pen, snapshot);
}

/* Forgets what was painted: signs of another size than before. */
void
elector_view_clear_pen (gpointer self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  elector_screen_pen_clear (&priv->pen);
}

static void
restyle (ElectorView *self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  if (priv->pen.pen.layout == NULL && gtk_widget_get_root (GTK_WIDGET (self)) == NULL)
    return; /* nothing was painted or measured yet */
  elector_screen_pen_clear (&priv->pen);
  if (ELECTOR_VIEW_GET_CLASS (self)->restyled != NULL)
    ELECTOR_VIEW_GET_CLASS (self)->restyled (self);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
elector_view_css_changed (GtkWidget *widget, GtkCssStyleChange *change)
{
  GTK_WIDGET_CLASS (elector_view_parent_class)->css_changed (widget, change);
  restyle (ELECTOR_VIEW (widget));
}

/* --- The widget --- */

static void
elector_view_compute_expand (GtkWidget *widget, gboolean *hexpand, gboolean *vexpand)
{
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      *hexpand = *hexpand || gtk_widget_compute_expand (child, GTK_ORIENTATION_HORIZONTAL);
      *vexpand = *vexpand || gtk_widget_compute_expand (child, GTK_ORIENTATION_VERTICAL);
    }
}

static void
elector_view_get_property (GObject *object, guint id, GValue *value, GParamSpec *pspec)
{
  g_value_set_object (value, elector_view_get_simulation (object));
}

static void
elector_view_set_property (GObject *object, guint id, const GValue *value, GParamSpec *pspec)
{
  elector_view_set_simulation (object, g_value_get_object (value));
}

static void
elector_view_dispose (GObject *object)
{
  elector_view_set_simulation (object, NULL);
  stop (elector_view_get_instance_private (ELECTOR_VIEW (object)), object);
  if (ELECTOR_VIEW_GET_CLASS (object)->has_template)
    gtk_widget_dispose_template (GTK_WIDGET (object), G_OBJECT_TYPE (object));
  elector_children_remove (object);
  restyle (ELECTOR_VIEW (object));
  G_OBJECT_CLASS (elector_view_parent_class)->dispose (object);
}

static void
elector_view_class_init (ElectorViewClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);
  const GParamFlags flags = G_PARAM_READWRITE | G_PARAM_EXPLICIT_NOTIFY | G_PARAM_STATIC_STRINGS;

  object_class->dispose = elector_view_dispose;
  object_class->get_property = elector_view_get_property;
  object_class->set_property = elector_view_set_property;
  widget_class->compute_expand = elector_view_compute_expand;
  widget_class->css_changed = elector_view_css_changed;
  widget_class->map = elector_view_map;
  widget_class->unmap = elector_view_unmap;
  g_object_class_install_property (object_class, 1,
                                   g_param_spec_object ("simulation", NULL, NULL, ELECTOR_TYPE_SIMULATION, flags));
}

static void
elector_view_init (ElectorView *self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  elector_screen_pen_init (&priv->pen, GTK_WIDGET (self));
  g_signal_connect (self, "notify::scale-factor", G_CALLBACK (restyle), NULL);
}

/* Views of the class have one child, which a template describes. They must still call gtk_widget_init_template(). */
void
elector_view_class_set_template (gpointer klass, const char *resource)
{
  ELECTOR_VIEW_CLASS (klass)->has_template = TRUE;
  gtk_widget_class_set_layout_manager_type (klass, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_template_from_resource (klass, resource);
}

/* --- The simulation --- */

/* Borrowed, or NULL. */
ElectorSimulation *
elector_view_get_simulation (gpointer self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  g_return_val_if_fail (ELECTOR_IS_VIEW (self), NULL);
  return priv->simulation;
}

void
elector_view_set_simulation (gpointer self, ElectorSimulation *simulation)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);
  ElectorViewClass *klass = ELECTOR_VIEW_GET_CLASS (self);
  g_autoptr (ElectorSimulation) old = NULL; /* stays until no child shows it any more */

  g_return_if_fail (ELECTOR_IS_VIEW (self));

  if (simulation == priv->simulation)
    return;
  old = g_steal_pointer (&priv->simulation);
  if (old != NULL)
    g_signal_handlers_disconnect_by_data (old, self);
  g_set_object (&priv->simulation, simulation);
  if (simulation != NULL)
    {
      g_signal_connect_object (simulation, "moved", G_CALLBACK (elector_view_queue_update), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (simulation, "notify", G_CALLBACK (elector_view_queue_update), self, G_CONNECT_SWAPPED);
    }
  g_object_notify (self, "simulation");
  if (klass->changed != NULL)
    klass->changed (self, simulation);
  elector_view_queue_update (self);
}

/* Returns the simulation to which a person's change of a child widget applies. NULL if there is none, or if it is the
 * view that changes the child, in order to show the simulation. */
ElectorSimulation *
elector_view_get_edited (gpointer self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  return priv->updating ? NULL : priv->simulation;
}

/* Updates the view in the next frame; if it is unmapped, when it is mapped. */
void
elector_view_queue_update (gpointer self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  if (!priv->due && priv->clock != NULL)
    gdk_frame_clock_request_phase (priv->clock, GDK_FRAME_CLOCK_PHASE_UPDATE);
  priv->due = TRUE;
}

/* Updates the view at once. */
void
elector_view_update (gpointer self)
{
  ElectorViewPrivate *priv = elector_view_get_instance_private (self);

  priv->due = FALSE;
  if (priv->simulation == NULL)
    return;
  priv->updating = TRUE;
  if (ELECTOR_VIEW_GET_CLASS (self)->update != NULL)
    ELECTOR_VIEW_GET_CLASS (self)->update (self, priv->simulation);
  priv->updating = FALSE;
}
