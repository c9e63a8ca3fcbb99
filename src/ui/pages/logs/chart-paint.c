/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "chart-paint.h"

#include "logs/diagnosis/time-text.h"
#include "ui/widgets/screen-pen.h"

#include <glib/gi18n.h>
#include <math.h>

/* In pixels. */
#define BAR_INSET 4
#define INCIDENT_WIDTH_MIN 3
#define TRIANGLE_SIZE 10
#define HATCH_SPACING 6
#define LABEL_PADDING 4
#define TICK_SPACING_MIN 90
#define DATED_TICK_SPACING_MIN 160

#define DAY (ELECTOR_SEC * 24 * 3600)

typedef struct
{
  const ElectorChart *chart;
  cairo_t *cr;
  PangoLayout *layout;
  ElectorPalette palette;
  double text_scale;
  double top; /* of the current lane */
} Painter;

double
elector_chart_get_x (const ElectorChart *self, gint64 time)
{
  return self->left + (double) (time - self->from) / (double) (self->to - self->from) * (self->right - self->left);
}

gint64
elector_chart_get_time (const ElectorChart *self, double x)
{
  return self->from + (gint64) ((x - self->left) / (self->right - self->left) * (double) (self->to - self->from));
}

const char *
elector_chart_get_lane_name (const ElectorChart *self, guint lane)
{
  return lane == 0 ? _ ("Cluster") : elector_cluster_get_member (self->report->cluster, lane)->name;
}

static void
set_color (Painter *self, ElectorColor color, double alpha)
{
  elector_palette_set_source (&self->palette, self->cr, color, alpha);
}

/* Writes a text, vertically centered on y. It is ellipsized if it is wider than width. */
static void
write_text (Painter *self, const char *text, double x, double y, double width)
{
  int height;

  pango_layout_set_text (self->layout, text, -1);
  pango_layout_set_width (self->layout, (int) (width * PANGO_SCALE));
  pango_layout_get_pixel_size (self->layout, NULL, &height);
  cairo_move_to (self->cr, x, round (y - height / 2.0));
  pango_cairo_show_layout (self->cr, self->layout);
  cairo_new_path (self->cr);
}

/* Finds the pixels of a topic, cut to the visible period and at least width_min wide. */
static void
get_extent (const Painter *self, const ElectorTopic *topic, double width_min, double *left, double *right)
{
  *left = floor (elector_chart_get_x (self->chart, MAX (topic->from, self->chart->from)));
  *right = MAX (round (elector_chart_get_x (self->chart, MIN (topic->to, self->chart->to))), *left + width_min);
}

/* --- Topics. Each function returns the x up to which further topics need not be drawn. --- */

static double
paint_gap (Painter *self, const ElectorTopic *topic, gboolean is_cluster)
{
  double left, right, top = self->top + BAR_INSET, height = self->chart->lane_height - 2 * BAR_INSET;

  get_extent (self, topic, 1, &left, &right);
  cairo_save (self->cr);
  cairo_rectangle (self->cr, left, top, right - left, height);
  cairo_clip (self->cr);
  set_color (self, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_paint (self->cr);
  for (int x = (int) (left - height); x < right; x += HATCH_SPACING)
    {
      cairo_move_to (self->cr, x, top + height);
      cairo_rel_line_to (self->cr, height, -height);
    }
  set_color (self, ELECTOR_COLOR_OUTLINE, 1);
  cairo_stroke (self->cr);
  cairo_restore (self->cr);
  return right;
}

static double
paint_tenure (Painter *self, const ElectorTopic *topic, gboolean is_cluster)
{
  const char *name = elector_chart_get_lane_name (self->chart, topic->member);
  double left, right;

  get_extent (self, topic, 1, &left, &right);
  set_color (self, ELECTOR_COLOR_LEADER, 1);
  cairo_rectangle (self->cr, left, self->top + BAR_INSET, right - left, self->chart->lane_height - 2 * BAR_INSET);
  cairo_fill (self->cr);
  set_color (self, ELECTOR_COLOR_LEADER_EDGE, 1);
  cairo_rectangle (self->cr, left, self->top + BAR_INSET, right - left, 1);
  cairo_rectangle (self->cr, left, self->top + self->chart->lane_height - BAR_INSET - 1, right - left, 1);
  cairo_fill (self->cr);
  if (is_cluster && right - left > 7 * LABEL_PADDING * self->text_scale)
    {
      set_color (self, ELECTOR_COLOR_ON_LEADER, 1);
      write_text (self, name, left + LABEL_PADDING, self->top + self->chart->lane_height / 2.0,
                  right - left - 2 * LABEL_PADDING);
    }
  return right;
}

/* Writes a label into a bar if it fits whole. */
static void
label_bar (Painter *self, const char *label, ElectorColor color, double left, double right)
{
  int width;

  pango_layout_set_text (self->layout, label, -1);
  pango_layout_set_width (self->layout, -1);
  pango_layout_get_pixel_size (self->layout, &width, NULL);
  set_color (self, color, 1);
  if (width + TRIANGLE_SIZE + LABEL_PADDING <= right - left)
    write_text (self, label, left + TRIANGLE_SIZE, self->top + self->chart->lane_height / 2.0, right - left);
}

static double
paint_absence (Painter *self, const ElectorTopic *topic, gboolean is_cluster)
{
  const char *const labels[ELECTOR_N_PROCESS_ENDS] = { "", C_ ("process", "stopped"), C_ ("process", "crashed"),
                                                       C_ ("process", "down") };
  double left, right;

  get_extent (self, topic, INCIDENT_WIDTH_MIN, &left, &right);
  cairo_rectangle (self->cr, left + 0.5, self->top + BAR_INSET + 0.5, right - left - 1,
                   self->chart->lane_height - 2 * BAR_INSET - 1);
  set_color (self, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_fill_preserve (self->cr);
  set_color (self, ELECTOR_COLOR_DIM, 1);
  cairo_stroke (self->cr);
  label_bar (self, labels[((const ElectorMemberProcess *) topic->subject)->exit], ELECTOR_COLOR_FOREGROUND, left,
             right);
  return right;
}

/* An incident is taller than a tenure. Where the logs do not cover it, the hatching remains visible. */
static double
paint_incident (Painter *self, const ElectorTopic *topic)
{
  const ElectorIncident *incident = topic->subject;
  double left, right;

  get_extent (self, topic, INCIDENT_WIDTH_MIN, &left, &right);
  set_color (self, ELECTOR_COLOR_CUT, incident->vacancy->is_covered || right - left <= HATCH_SPACING ? 1 : 0.45);
  cairo_rectangle (self->cr, left, self->top + 2, right - left, self->chart->lane_height - 4);
  cairo_fill (self->cr);
  if (incident->vacancy->is_covered
      && (incident->finding.cause == ELECTOR_ROOT_CAUSE_QUORUM_LOSS
          || incident->finding.contributing == ELECTOR_ROOT_CAUSE_QUORUM_LOSS))
    label_bar (self, _ ("no majority"), ELECTOR_COLOR_BACKGROUND, left, right);
  return right;
}

static double
paint_event (Painter *self, const ElectorTopic *topic, gboolean is_cluster)
{
  double x = round (elector_chart_get_x (self->chart, topic->from));

  if (topic->kind == ELECTOR_TOPIC_INCIDENT)
    return paint_incident (self, topic);
  cairo_move_to (self->cr, x, self->top + (self->chart->lane_height - TRIANGLE_SIZE) / 2.0);
  cairo_rel_line_to (self->cr, TRIANGLE_SIZE / 2.0, TRIANGLE_SIZE);
  cairo_rel_line_to (self->cr, -TRIANGLE_SIZE, 0);
  cairo_close_path (self->cr);
  set_color (self, ELECTOR_COLOR_WARNING, 1);
  cairo_fill_preserve (self->cr);
  set_color (self, ELECTOR_COLOR_BACKGROUND, 0.8);
  cairo_stroke (self->cr);
  return x + TRIANGLE_SIZE / 2.0;
}

/* Skips the topics that would be drawn over the same pixels, so the cost depends on the width alone. */
static void
paint_layer (Painter *self, GArray *topics, gboolean is_cluster,
             double (*paint) (Painter *, const ElectorTopic *, gboolean))
{
  guint i = elector_lane_seek (topics, self->chart->from);

  while (i < topics->len && g_array_index (topics, ElectorTopic, i).from <= self->chart->to)
    {
      double x = paint (self, &g_array_index (topics, ElectorTopic, i), is_cluster);
      guint next = elector_lane_seek (topics, elector_chart_get_time (self->chart, x));

      i = MAX (i + 1, next);
    }
}

static void
paint_lane (Painter *self, guint number)
{
  const ElectorChart *chart = self->chart;
  const ElectorLane *lane = &g_array_index (chart->lanes, ElectorLane, number);

  self->top = self->chart->axis_height + number * self->chart->lane_height;
  set_color (self, ELECTOR_COLOR_FOREGROUND, 1);
  write_text (self, elector_chart_get_lane_name (chart, number), 0, self->top + self->chart->lane_height / 2.0,
              chart->left - 2 * LABEL_PADDING);
  set_color (self, ELECTOR_COLOR_FOREGROUND, 0.1);
  cairo_rectangle (self->cr, chart->left, self->top + BAR_INSET, chart->right - chart->left,
                   self->chart->lane_height - 2 * BAR_INSET);
  cairo_fill (self->cr);
  paint_layer (self, lane->gaps, number == 0, paint_gap);
  paint_layer (self, lane->tenures, number == 0, paint_tenure);
  paint_layer (self, lane->absences, number == 0, paint_absence);
  paint_layer (self, lane->events, number == 0, paint_event);
}

static void
paint_selection (Painter *self)
{
  const ElectorTopic *topic = self->chart->selected;
  double left, right, margin;

  if (topic == NULL || topic->to < self->chart->from || topic->from > self->chart->to)
    return;
  get_extent (self, topic, topic->kind == ELECTOR_TOPIC_INCIDENT ? INCIDENT_WIDTH_MIN : 0, &left, &right);
  margin = topic->kind == ELECTOR_TOPIC_WARNING ? TRIANGLE_SIZE / 2.0 + 2 : 1;
  set_color (self, ELECTOR_COLOR_FOREGROUND, 1);
  cairo_set_line_width (self->cr, 2);
  cairo_rectangle (self->cr, left - margin,
                   self->chart->axis_height + self->chart->selected_lane * self->chart->lane_height + 1,
                   right - left + 2 * margin, self->chart->lane_height - 2);
  cairo_stroke (self->cr);
}

/* --- The axis --- */

/* Returns a round interval of at least minimum. */
static ElectorTime
choose_interval (ElectorTime minimum)
{
  static const int seconds[] = { 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200 };

  for (guint i = 0; i < G_N_ELEMENTS (seconds); i++)
    if (seconds[i] * ELECTOR_SEC >= minimum)
      return seconds[i] * ELECTOR_SEC;
  return (minimum / DAY + 1) * DAY;
}

static void
paint_axis (Painter *self)
{
  const ElectorChart *chart = self->chart;
  const ElectorCluster *cluster = chart->report->cluster;
  gboolean has_date =
      !elector_cluster_is_same_day (cluster, chart->report->leadership->first, chart->report->leadership->last);
  double spacing = (has_date ? DATED_TICK_SPACING_MIN : TICK_SPACING_MIN) * self->text_scale;
  ElectorTime interval = choose_interval (elector_chart_get_time (chart, chart->left + spacing) - chart->from);
  gint64 first = chart->from - (chart->from + cluster->offset * ELECTOR_SEC) % interval;

  set_color (self, ELECTOR_COLOR_DIM, 1);
  if ((cluster->stamp & ELECTOR_STAMP_TIME) == 0)
    {
      write_text (self, _ ("In the order of the lines"), chart->left, self->chart->axis_height / 2.0,
                  chart->right - chart->left);
      return;
    }
  for (gint64 time = first < chart->from ? first + interval : first; time <= chart->to; time += interval)
    {
      g_autofree char *text = elector_cluster_format_time (cluster, time, has_date);
      double x = round (elector_chart_get_x (chart, time));

      cairo_rectangle (self->cr, x, BAR_INSET, 1, self->chart->axis_height - BAR_INSET);
      cairo_fill (self->cr);
      if (x + spacing * 0.8 < chart->right)
        write_text (self, text, x + LABEL_PADDING, self->chart->axis_height / 2.0, spacing);
    }
}

void
elector_chart_paint (const ElectorChart *self, GtkWidget *widget, GtkSnapshot *snapshot)
{
  graphene_rect_t bounds =
      GRAPHENE_RECT_INIT (0, 0, (float) gtk_widget_get_width (widget), (float) gtk_widget_get_height (widget));
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (widget, NULL);
  Painter painter = {
    .chart = self,
    .cr = gtk_snapshot_append_cairo (snapshot, &bounds),
    .layout = layout,
    .text_scale = elector_get_text_scale (widget),
  };

  elector_palette_load (&painter.palette, widget);
  pango_layout_set_ellipsize (layout, PANGO_ELLIPSIZE_MIDDLE);
  pango_layout_set_single_paragraph_mode (layout, TRUE);
  cairo_set_line_width (painter.cr, 1);
  paint_axis (&painter);
  for (guint i = 0; i < self->lanes->len; i++)
    paint_lane (&painter, i);
  paint_selection (&painter);
  cairo_destroy (painter.cr);
}
