/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-leadership-chart.h"

#include "chart-paint.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n.h>
#include <math.h>

/* In pixels. */
#define NAME_GAP 12
#define RIGHT_MARGIN 6
#define PICK_TOLERANCE 4
#define DRAG_THRESHOLD 4

#define SPAN_MIN (10 * ELECTOR_MSEC)
#define ZOOM_STEP 2.0
#define SCROLL_ZOOM_STEP 1.4

struct _ElectorLeadershipChart
{
  GtkWidget parent_instance;

  ElectorChart chart;
  int names_width;
  double pointer_x;
  gint64 drag_from; /* the beginning of the visible period when a drag began */
  gboolean is_panning;
};

G_DEFINE_FINAL_TYPE (ElectorLeadershipChart, elector_leadership_chart, GTK_TYPE_WIDGET)

static guint selected_signal;

static const ElectorLane *
get_lane (ElectorLeadershipChart *self, guint lane)
{
  return &g_array_index (self->chart.lanes, ElectorLane, lane);
}

/* --- The visible period --- */

static void
show_period (ElectorLeadershipChart *self, gint64 from, gint64 span)
{
  const ElectorLeadership *leadership = self->chart.report->leadership;
  gint64 whole = MAX (leadership->last - leadership->first, 1);

  span = MIN (MAX (span, SPAN_MIN), whole);
  self->chart.from = CLAMP (from, leadership->first, leadership->first + whole - span);
  self->chart.to = self->chart.from + span;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
zoom (ElectorLeadershipChart *self, double factor, gint64 center)
{
  show_period (self, center - (gint64) ((double) (center - self->chart.from) / factor),
               (gint64) ((double) (self->chart.to - self->chart.from) / factor));
}

static void
zoom_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLeadershipChart *self = ELECTOR_LEADERSHIP_CHART (widget);
  const ElectorChart *chart = &self->chart;
  double factor = g_variant_get_double (parameter);

  if (chart->report == NULL)
    return;
  if (factor <= 0)
    show_period (self, 0, G_MAXINT64);
  else if (chart->selected != NULL)
    zoom (self, factor, CLAMP (chart->selected->from, chart->from, chart->to));
  else
    zoom (self, factor, chart->from + (chart->to - chart->from) / 2);
}

/* --- The selection --- */

static void
reveal_lane (ElectorLeadershipChart *self, guint lane)
{
  GtkWidget *scrolled = gtk_widget_get_ancestor (GTK_WIDGET (self), GTK_TYPE_SCROLLED_WINDOW);
  double bottom = self->chart.axis_height + (lane + 1) * self->chart.lane_height;

  if (scrolled != NULL && gtk_widget_get_height (scrolled) > 0)
    gtk_adjustment_clamp_page (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled)),
                               bottom - self->chart.lane_height - self->chart.axis_height, bottom);
}

static void
set_selected (ElectorLeadershipChart *self, guint lane, const ElectorTopic *topic)
{
  ElectorChart *chart = &self->chart;
  gint64 span = chart->to - chart->from;

  chart->selected = topic;
  chart->selected_lane = lane;
  if (topic != NULL && (topic->to < chart->from || topic->from > chart->to))
    show_period (self, topic->from - span / 2, span);
  reveal_lane (self, lane);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static char *
describe (ElectorLeadershipChart *self, const ElectorTopic *topic)
{
  g_autofree char *title = elector_topic_format_title (topic, self->chart.report);
  g_autofree char *subtitle = elector_topic_format_subtitle (topic, self->chart.report);

  return g_strjoin ("\n", title, subtitle, NULL);
}

static void
select_topic (ElectorLeadershipChart *self, guint lane, const ElectorTopic *topic, gboolean opens)
{
  g_autofree char *description = topic != NULL ? describe (self, topic) : NULL;

  if (topic == NULL)
    return;
  set_selected (self, lane, topic);
  elector_speech_say (self, description);
  g_signal_emit (self, selected_signal, 0, topic, opens);
}

/* Selects the neighbor in the lane; for chart.jump, the topic at that end of the lane. */
static void
step_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLeadershipChart *self = ELECTOR_LEADERSHIP_CHART (widget);
  guint lane = self->chart.selected_lane;
  int direction = g_variant_get_int32 (parameter);

  if (self->chart.report == NULL)
    return;
  if (g_str_equal (name, "chart.jump"))
    select_topic (self, lane, elector_lane_step (get_lane (self, lane), NULL, -direction), FALSE);
  else
    select_topic (self, lane, elector_lane_step (get_lane (self, lane), self->chart.selected, direction), FALSE);
}

/* Selects a topic at about the same time in the next lane that has any. */
static void
lane_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLeadershipChart *self = ELECTOR_LEADERSHIP_CHART (widget);
  const ElectorChart *chart = &self->chart;
  gint64 time = chart->selected != NULL ? chart->selected->from : chart->from;
  int direction = g_variant_get_int32 (parameter);

  if (chart->report == NULL)
    return;
  for (int lane = (int) chart->selected_lane + direction; lane >= 0 && lane < (int) chart->lanes->len;
       lane += direction)
    {
      const ElectorTopic *topic = elector_lane_find_near (get_lane (self, (guint) lane), time, 0);

      if (topic == NULL)
        topic = elector_lane_find_near (get_lane (self, (guint) lane), time, G_MAXINT64);
      if (topic != NULL)
        {
          select_topic (self, (guint) lane, topic, FALSE);
          return;
        }
    }
}

static void
open_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLeadershipChart *self = ELECTOR_LEADERSHIP_CHART (widget);

  select_topic (self, self->chart.selected_lane, self->chart.selected, TRUE);
}

/* Highlights the mark of an incident or a warning that was selected elsewhere. */
void
elector_leadership_chart_mark (ElectorLeadershipChart *self, const ElectorTopic *topic)
{
  GArray *events = get_lane (self, topic->member)->events;

  for (guint i = 0; i < events->len; i++)
    {
      const ElectorTopic *event = &g_array_index (events, ElectorTopic, i);

      if (event->subject == topic->subject && event->fact == topic->fact)
        {
          set_selected (self, topic->member, event);
          return;
        }
    }
  set_selected (self, 0, NULL);
}

/* --- The pointer --- */

static guint
get_lane_at (const ElectorLeadershipChart *self, double y)
{
  return y >= self->chart.axis_height ? (guint) ((y - self->chart.axis_height) / self->chart.lane_height) : G_MAXUINT;
}

/* Returns the topic that is drawn at a point, or NULL. */
const ElectorTopic *
elector_leadership_chart_pick (ElectorLeadershipChart *self, double x, double y)
{
  const ElectorChart *chart = &self->chart;
  gint64 time;

  if (chart->report == NULL || get_lane_at (self, y) >= chart->lanes->len || x < chart->left - PICK_TOLERANCE)
    return NULL;
  time = elector_chart_get_time (chart, x);
  return elector_lane_find_near (get_lane (self, get_lane_at (self, y)), time,
                                 elector_chart_get_time (chart, x + PICK_TOLERANCE) - time);
}

static void
drag_begin_cb (ElectorLeadershipChart *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self));
  self->drag_from = self->chart.from;
  self->is_panning = FALSE;
}

static void
drag_update_cb (ElectorLeadershipChart *self, double dx, double dy)
{
  const ElectorChart *chart = &self->chart;

  self->is_panning |= fabs (dx) > DRAG_THRESHOLD;
  if (self->is_panning && chart->report != NULL)
    show_period (self, self->drag_from - (elector_chart_get_time (chart, chart->left + dx) - chart->from),
                 chart->to - chart->from);
}

static void
drag_end_cb (ElectorLeadershipChart *self, double dx, double dy, GtkGestureDrag *gesture)
{
  double x, y;

  if (!self->is_panning && gtk_gesture_drag_get_start_point (gesture, &x, &y))
    select_topic (self, get_lane_at (self, y), elector_leadership_chart_pick (self, x, y), TRUE);
}

static void
motion_cb (ElectorLeadershipChart *self, double x, double y)
{
  self->pointer_x = x;
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self),
                                   elector_leadership_chart_pick (self, x, y) != NULL ? "pointer" : NULL);
}

static gboolean
scroll_cb (ElectorLeadershipChart *self, double dx, double dy, GtkEventController *controller)
{
  const ElectorChart *chart = &self->chart;

  if (chart->report == NULL || (gtk_event_controller_get_current_event_state (controller) & GDK_CONTROL_MASK) == 0)
    return GDK_EVENT_PROPAGATE;
  zoom (self, pow (SCROLL_ZOOM_STEP, CLAMP (-dy, -1, 1)), elector_chart_get_time (chart, self->pointer_x));
  return GDK_EVENT_STOP;
}

static gboolean
elector_leadership_chart_query_tooltip (GtkWidget *widget, int x, int y, gboolean by_keyboard, GtkTooltip *tooltip)
{
  ElectorLeadershipChart *self = ELECTOR_LEADERSHIP_CHART (widget);
  const ElectorTopic *topic = by_keyboard ? self->chart.selected : elector_leadership_chart_pick (self, x, y);
  g_autofree char *text = topic != NULL ? describe (self, topic) : NULL;

  if (text == NULL && self->chart.report != NULL && x < self->chart.left
      && get_lane_at (self, y) < self->chart.lanes->len)
    text = g_strdup (elector_chart_get_lane_name (&self->chart, get_lane_at (self, y)));
  gtk_tooltip_set_text (tooltip, text);
  return text != NULL;
}

/* --- The widget --- */

/* The report must outlive its use here. It may be NULL. */
void
elector_leadership_chart_set_report (ElectorLeadershipChart *self, const ElectorClusterReport *report)
{
  ElectorChart *chart = &self->chart;

  g_clear_pointer (&chart->lanes, g_array_unref);
  chart->report = report;
  chart->selected = NULL;
  chart->selected_lane = 0;
  gtk_widget_queue_resize (GTK_WIDGET (self));
  if (report == NULL)
    return;
  chart->lanes = elector_lanes_new (report);
  show_period (self, 0, G_MAXINT64);
}

/* Sizes the axis, the lanes and their names for the current font. */
static void
fit_text (ElectorLeadershipChart *self)
{
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (self), NULL);
  double scale = elector_get_text_scale (GTK_WIDGET (self));
  ElectorChart *chart = &self->chart;

  chart->axis_height = round (ELECTOR_CHART_AXIS_HEIGHT * scale);
  chart->lane_height = ELECTOR_CHART_LANE_HEIGHT + round (ELECTOR_CHART_LANE_HEIGHT * (scale - 1) * 0.6);
  self->names_width = 0;
  for (guint i = 0; chart->lanes != NULL && i < chart->lanes->len; i++)
    {
      int width;

      pango_layout_set_text (layout, elector_chart_get_lane_name (chart, i), -1);
      pango_layout_get_pixel_size (layout, &width, NULL);
      self->names_width = MAX (self->names_width, width);
    }
}

static void
elector_leadership_chart_measure (GtkWidget *widget, GtkOrientation orientation, int for_size, int *minimum,
                                  int *natural, int *minimum_baseline, int *natural_baseline)
{
  const ElectorChart *chart = &ELECTOR_LEADERSHIP_CHART (widget)->chart;

  fit_text (ELECTOR_LEADERSHIP_CHART (widget));
  *minimum = 200;
  if (orientation == GTK_ORIENTATION_VERTICAL)
    *minimum = (int) (chart->axis_height + (chart->lanes != NULL ? chart->lanes->len : 0) * chart->lane_height);
  *natural = *minimum;
}

static void
elector_leadership_chart_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  ElectorLeadershipChart *self = ELECTOR_LEADERSHIP_CHART (widget);

  self->chart.left = MIN (self->names_width + NAME_GAP, width / 4);
  self->chart.right = MAX (width - RIGHT_MARGIN, self->chart.left + 1);
}

static void
elector_leadership_chart_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  const ElectorChart *chart = &ELECTOR_LEADERSHIP_CHART (widget)->chart;

  if (chart->report != NULL)
    elector_chart_paint (chart, widget, snapshot);
}

static void
elector_leadership_chart_finalize (GObject *object)
{
  g_clear_pointer (&ELECTOR_LEADERSHIP_CHART (object)->chart.lanes, g_array_unref);
  G_OBJECT_CLASS (elector_leadership_chart_parent_class)->finalize (object);
}

static void
add_bindings (GtkWidgetClass *klass)
{
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Left, 0, "chart.step", "i", -1);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Right, 0, "chart.step", "i", 1);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Home, 0, "chart.jump", "i", -1);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_End, 0, "chart.jump", "i", 1);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Up, 0, "chart.lane", "i", -1);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Down, 0, "chart.lane", "i", 1);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_Return, 0, "chart.open", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_plus, 0, "chart.zoom", "d", ZOOM_STEP);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_equal, 0, "chart.zoom", "d", ZOOM_STEP);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_KP_Add, 0, "chart.zoom", "d", ZOOM_STEP);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_minus, 0, "chart.zoom", "d", 1 / ZOOM_STEP);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_KP_Subtract, 0, "chart.zoom", "d", 1 / ZOOM_STEP);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_0, 0, "chart.zoom", "d", 0.0);
}

static void
elector_leadership_chart_class_init (ElectorLeadershipChartClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = elector_leadership_chart_finalize;
  widget_class->measure = elector_leadership_chart_measure;
  widget_class->size_allocate = elector_leadership_chart_size_allocate;
  widget_class->snapshot = elector_leadership_chart_snapshot;
  widget_class->query_tooltip = elector_leadership_chart_query_tooltip;
  selected_signal = g_signal_new ("selected", ELECTOR_TYPE_LEADERSHIP_CHART, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                  G_TYPE_NONE, 2, G_TYPE_POINTER, G_TYPE_BOOLEAN);
  gtk_widget_class_install_action (widget_class, "chart.zoom", "d", zoom_action);
  gtk_widget_class_install_action (widget_class, "chart.step", "i", step_action);
  gtk_widget_class_install_action (widget_class, "chart.jump", "i", step_action);
  gtk_widget_class_install_action (widget_class, "chart.lane", "i", lane_action);
  gtk_widget_class_install_action (widget_class, "chart.open", NULL, open_action);
  add_bindings (widget_class);
  gtk_widget_class_set_css_name (widget_class, "leadershipchart");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
}

static void
elector_leadership_chart_init (ElectorLeadershipChart *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  GtkGesture *drag = gtk_gesture_drag_new ();
  GtkEventController *motion = gtk_event_controller_motion_new ();
  GtkEventController *scroll = gtk_event_controller_scroll_new (GTK_EVENT_CONTROLLER_SCROLL_VERTICAL);

  gtk_widget_set_focusable (widget, TRUE);
  gtk_widget_set_has_tooltip (widget, TRUE);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Leadership timeline"), -1);
  g_signal_connect_swapped (drag, "drag-begin", G_CALLBACK (drag_begin_cb), self);
  g_signal_connect_swapped (drag, "drag-update", G_CALLBACK (drag_update_cb), self);
  g_signal_connect_swapped (drag, "drag-end", G_CALLBACK (drag_end_cb), self);
  g_signal_connect_swapped (motion, "motion", G_CALLBACK (motion_cb), self);
  g_signal_connect_swapped (scroll, "scroll", G_CALLBACK (scroll_cb), self);
  gtk_widget_add_controller (widget, GTK_EVENT_CONTROLLER (drag));
  gtk_widget_add_controller (widget, motion);
  gtk_widget_add_controller (widget, scroll);
}
