/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/plot-scene.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The distance between two ticks, in widths of a digit and in heights of a line. */
#define DIGITS_BETWEEN_TICKS 9.0
#define LINES_BETWEEN_TICKS 1.9

/* On a logarithmic axis of counts, 0 stands where this value would. */
#define ZERO_PLACE 0.4

/* A plot with shades is small: its ticks are closer, and its y axis is logarithmic sooner. */
#define SHADED_DIGITS 6.0
#define SHADED_LOG_FACTOR 5.0

/* A linear axis begins at 0 if its values differ by less than this share. */
#define MIN_SPREAD 0.001

#define GAP 8.0
#define AREA_MIN 20.0

/* --- Making one --- */

static void
free_curve (gpointer data)
{
  ElectorPlotCurve *self = data;

  g_free (self->name);
  g_free (self->absence);
  g_array_unref (self->vertices);
  g_array_unref (self->dots);
  g_array_unref (self->marks);
  g_free (self);
}

static void
init_axis (ElectorPlotAxis *self, const char *title, ElectorPlotUnit unit)
{
  self->title = g_strdup (title);
  self->unit = unit;
  self->high = 1;
  self->ticks = g_array_new (FALSE, FALSE, sizeof (double));
}

/* Creates a plot without curves. Titles say what an axis shows, and its unit. */
ElectorPlotScene *
elector_plot_scene_new (const char *x_title, ElectorPlotUnit x_unit, const char *y_title, ElectorPlotUnit y_unit)
{
  ElectorPlotScene *self = g_new0 (ElectorPlotScene, 1);

  init_axis (&self->x, x_title, x_unit);
  init_axis (&self->y, y_title, y_unit);
  self->curves = g_ptr_array_new_with_free_func (free_curve);
  return self;
}

void
elector_plot_scene_free (ElectorPlotScene *self)
{
  if (self == NULL)
    return;
  g_free (self->x.title);
  g_free (self->y.title);
  g_array_unref (self->x.ticks);
  g_array_unref (self->y.ticks);
  g_ptr_array_unref (self->curves);
  g_clear_pointer (&self->shades, g_array_unref);
  g_free (self);
}

/* Borrowed. */
ElectorPlotCurve *
elector_plot_scene_add_curve (ElectorPlotScene *self, const char *name)
{
  ElectorPlotCurve *curve = g_new0 (ElectorPlotCurve, 1);

  curve->name = g_strdup (name);
  curve->vertices = g_array_new (FALSE, FALSE, sizeof (ElectorPlotVertex));
  curve->dots = g_array_new (FALSE, FALSE, sizeof (ElectorPlotDot));
  curve->marks = g_array_new (FALSE, FALSE, sizeof (ElectorPlotDot));
  g_ptr_array_add (self->curves, curve);
  return curve;
}

const ElectorPlotCurve *
elector_plot_scene_get_curve (const ElectorPlotScene *self, guint i)
{
  return g_ptr_array_index (self->curves, i);
}

/* Borrowed. */
const ElectorPlotDot *
elector_plot_scene_get_dot (const ElectorPlotScene *self, const ElectorPlotPick *pick)
{
  return &g_array_index (elector_plot_scene_get_curve (self, pick->curve)->dots, ElectorPlotDot, pick->dot);
}

/* --- Axes --- */

static void
include (ElectorPlotAxis *self, double value)
{
  self->low = MIN (self->low, value);
  self->high = MAX (self->high, value);
}

static void
include_curve (ElectorPlotScene *self, const ElectorPlotCurve *curve)
{
  for (guint i = 0; i < curve->vertices->len; i++)
    {
      const ElectorPlotVertex *vertex = &g_array_index (curve->vertices, ElectorPlotVertex, i);

      include (&self->x, vertex->x);
      include (&self->y, curve->has_band ? vertex->low : vertex->y);
      include (&self->y, curve->has_band ? vertex->high : vertex->y);
    }
  for (guint which = 0; which < 2; which++)
    {
      GArray *places = which == 0 ? curve->dots : curve->marks;

      for (guint i = 0; i < places->len; i++)
        {
          include (&self->x, g_array_index (places, ElectorPlotDot, i).x);
          include (&self->y, g_array_index (places, ElectorPlotDot, i).y);
        }
    }
}

/* The smallest of 1, 2, 5 times a power of ten that is at least value > 0. */
static double
round_up (double value)
{
  double power = pow (10, floor (log10 (value) + 1e-9));

  for (guint i = 0; i < 3; i++)
    {
      double candidate = power * ((const double[]) { 1, 2, 5 })[i];

      if (candidate >= value * (1 - 1e-9))
        return candidate;
    }
  return power * 10;
}

/* The largest that is at most value > 0. */
static double
round_down (double value)
{
  double up = round_up (value), power = pow (10, floor (log10 (up) + 1e-9));

  if (up <= value * (1 + 1e-9))
    return up;
  return up > power * 4 ? power * 2 : up > power * 1.5 ? power : power / 2;
}

static void
add_tick (ElectorPlotAxis *self, double value)
{
  g_array_append_val (self->ticks, value);
}

/* Ticks at 1, 2 and 5 times powers of ten if there is room for them, otherwise at powers of ten. */
static void
scale_log (ElectorPlotAxis *self, guint n_max)
{
  gboolean all;

  self->is_log = TRUE;
  self->low = round_down (self->low);
  self->high = round_up (self->high);
  all = 3 * log10 (self->high / self->low) <= n_max;
  for (double value = self->low; value <= self->high * (1 + 1e-9); value = round_up (value * 1.5))
    {
      double decade = log10 (value);

      if (all || fabs (decade - round (decade)) < 1e-9)
        add_tick (self, value);
    }
}

static void
scale_linear (ElectorPlotAxis *self, guint n_max)
{
  double step;

  if (self->unit == ELECTOR_PLOT_SHARE)
    {
      self->low = 0;
      self->high = 1;
    }
  /* Values that are all but equal would give every tick the same label. */
  else if (self->low > 0
           && (self->low < 0.7 * self->high
               || (self->unit != ELECTOR_PLOT_NUMBER && self->high - self->low < MIN_SPREAD * self->high)))
    self->low = 0;
  if (self->high <= self->low)
    self->high = self->low + 1;
  step = round_up ((self->high - self->low) / MAX (n_max, 1));
  self->low = floor (self->low / step + 1e-9) * step;
  self->high = ceil (self->high / step - 1e-9) * step;
  for (guint i = 0; self->low + i * step <= self->high + step / 2; i++)
    add_tick (self, self->low + i * step);
}

/* Chooses the ends of an axis, and at most about n_max ticks. counts: a value of 0 does not keep it linear. */
static void
scale_axis (ElectorPlotAxis *self, guint n_max, gboolean counts)
{
  g_array_set_size (self->ticks, 0);
  if (self->low > self->high) /* no data, and so no scale */
    {
      self->low = 0;
      self->high = 1;
      self->has_zero = self->is_log = FALSE;
      return;
    }
  self->has_zero = counts && self->low == 0 && self->high > ELECTOR_PLOT_LOG_FACTOR;
  if (self->has_zero)
    {
      self->low = 1;
      add_tick (self, 0);
    }
  self->is_log = self->unit != ELECTOR_PLOT_SHARE && self->low > 0 && self->high / self->low > ELECTOR_PLOT_LOG_FACTOR;
  if (self->is_log)
    scale_log (self, n_max);
  else
    scale_linear (self, n_max);
}

/* What stands beside a tick of the y axis. */
char *
elector_plot_scene_format_y (const ElectorPlotScene *self, double tick)
{
  if (self->y.unit == ELECTOR_PLOT_ROW)
    return g_strdup (elector_plot_scene_get_curve (self, self->curves->len - 1 - (guint) tick)->name);
  return elector_plot_unit_format (self->y.unit, tick);
}

static void
scale_rows (ElectorPlotScene *self)
{
  g_array_set_size (self->y.ticks, 0);
  self->y.low = -0.5;
  self->y.high = self->curves->len - 0.5;
  for (guint i = 0; i < self->curves->len; i++)
    add_tick (&self->y, i);
}

static void
scale_to_shades (ElectorPlotScene *self, guint n_max)
{
  ElectorPlotAxis *axis = &self->x;
  double first = g_array_index (self->shades, ElectorPlotShade, 0).from;
  double low = self->present.x >= 0 ? MIN (first, self->present.x) : first;
  double high = MAX (g_array_index (self->shades, ElectorPlotShade, self->shades->len - 1).to, self->present.x);

  g_array_set_size (axis->ticks, 0);
  if (low == 0)
    {
      axis->is_log = FALSE;
      axis->low = 0;
      axis->high = high;
      scale_linear (axis, n_max);
      return;
    }
  axis->low = round_up (low);
  axis->high = round_down (high);
  scale_log (axis, n_max);
  axis->low = low;
  axis->high = MAX (high, low * 2);
}

static double
get_label_width (const ElectorPlotScene *self, double digit_width)
{
  gsize longest = 0;

  for (guint i = 0; i < self->y.ticks->len; i++)
    {
      g_autofree char *label = elector_plot_scene_format_y (self, g_array_index (self->y.ticks, double, i));

      longest = MAX (longest, (gsize) g_utf8_strlen (label, -1));
    }
  return (double) longest * digit_width;
}

/* Lays out the plot. legend_width is kept free at its right. digit_width and line_height are those of the font at the
 * axes. */
void
elector_plot_scene_place (ElectorPlotScene *self, double width, double height, double legend_width,
                          double digit_width, double line_height)
{
  self->x.low = self->y.low = G_MAXDOUBLE;
  self->x.high = self->y.high = -G_MAXDOUBLE;
  for (guint i = 0; i < self->curves->len; i++)
    include_curve (self, elector_plot_scene_get_curve (self, i));
  g_array_set_size (self->y.ticks, 0);
  self->top = line_height + 2 * GAP;
  self->height = height - self->top - (self->y.unit == ELECTOR_PLOT_ROW ? 1 : 2) * line_height - 3 * GAP;
  self->height = MAX (self->height + (self->shades != NULL ? 2 * GAP : 0), AREA_MIN);
  /* A setting may hardly change the failover, and a narrow axis would magnify the noise. */
  if (self->shades != NULL && self->y.low <= self->y.high && self->y.high <= SHADED_LOG_FACTOR * self->y.low)
    self->y.low = 0;
  if (self->y.unit == ELECTOR_PLOT_ROW)
    scale_rows (self);
  else if (self->shades != NULL && self->y.low > 0 && self->y.high > SHADED_LOG_FACTOR * self->y.low)
    scale_log (&self->y, (guint) (self->height / line_height));
  else if (self->shades == NULL || self->y.low <= self->y.high)
    scale_axis (&self->y, (guint) (self->height / (LINES_BETWEEN_TICKS * line_height)),
                self->y.unit == ELECTOR_PLOT_NUMBER && self->curves->len > 1);
  self->left = MAX (get_label_width (self, digit_width), self->shades != NULL ? 5 * digit_width : 0) + 2 * GAP;
  self->width = MAX (width - self->left - legend_width - 2 * GAP, AREA_MIN);
  if (self->shades != NULL)
    scale_to_shades (self, (guint) (self->width / (SHADED_DIGITS * digit_width)));
  else
    scale_axis (&self->x, (guint) (self->width / (DIGITS_BETWEEN_TICKS * digit_width)), FALSE);
}

static double
get_share (const ElectorPlotAxis *self, double value)
{
  if (self->has_zero)
    return log (MAX (value, ZERO_PLACE) / ZERO_PLACE) / log (self->high / ZERO_PLACE);
  if (self->is_log)
    return log (MAX (value, self->low) / self->low) / log (self->high / self->low);
  return (value - self->low) / (self->high - self->low);
}

/* Converts data to pixels. */
double
elector_plot_scene_get_x (const ElectorPlotScene *self, double x)
{
  return self->left + self->width * get_share (&self->x, x);
}

double
elector_plot_scene_get_y (const ElectorPlotScene *self, double y)
{
  return self->top + self->height * (1 - get_share (&self->y, y));
}

/* --- Dots --- */

/* Finds the nearest dot that is at most reach pixels away. If several are in one place, finds the first. */
gboolean
elector_plot_scene_find (const ElectorPlotScene *self, double x, double y, double reach, ElectorPlotPick *pick)
{
  double nearest = reach * reach;
  gboolean found = FALSE;

  for (guint i = 0; i < self->curves->len; i++)
    {
      GArray *dots = elector_plot_scene_get_curve (self, i)->dots;

      for (guint k = 0; k < dots->len; k++)
        {
          const ElectorPlotDot *dot = &g_array_index (dots, ElectorPlotDot, k);
          double dx = elector_plot_scene_get_x (self, dot->x) - x, dy = elector_plot_scene_get_y (self, dot->y) - y;
          double distance = dx * dx + dy * dy;

          if (distance < nearest || (!found && distance <= nearest))
            {
              nearest = distance;
              *pick = (ElectorPlotPick) { i, k };
              found = TRUE;
            }
        }
    }
  return found;
}

/* Moves the pick to another dot: left and right along its curve, up and down to the dot of the same rank on the curve
 * before or behind it. Returns FALSE if there is none. */
gboolean
elector_plot_scene_move (const ElectorPlotScene *self, ElectorDirection direction, ElectorPlotPick *pick)
{
  int step = direction == ELECTOR_DIRECTION_LEFT || direction == ELECTOR_DIRECTION_UP ? -1 : 1;
  guint n = elector_plot_scene_get_curve (self, pick->curve)->dots->len;

  if (direction == ELECTOR_DIRECTION_LEFT || direction == ELECTOR_DIRECTION_RIGHT)
    {
      gint64 next = (gint64) pick->dot + step;

      if (next < 0 || next >= n)
        return FALSE;
      pick->dot = (guint) next;
      return TRUE;
    }
  for (gint64 i = (gint64) pick->curve + step; i >= 0 && i < self->curves->len; i += step)
    {
      guint n_there = elector_plot_scene_get_curve (self, (guint) i)->dots->len;

      if (n_there == 0)
        continue;
      *pick = (ElectorPlotPick) { (guint) i, pick->dot * n_there / n };
      return TRUE;
    }
  return FALSE;
}

/* Formats a value for an axis, without its unit. */
char *
elector_plot_unit_format (ElectorPlotUnit self, double value)
{
  switch (self)
    {
    case ELECTOR_PLOT_TIME:
      return g_strdup_printf ("%.10g", round (value / 100) / 10);
    case ELECTOR_PLOT_DURATION:
      return value >= ELECTOR_SEC / 10.0 || value == 0 ? g_strdup_printf ("%g s", value / ELECTOR_SEC)
                                                       : g_strdup_printf ("%g ms", value / ELECTOR_MSEC);
    case ELECTOR_PLOT_SHARE:
      return g_strdup_printf (_("%g%%"), round (value * 1000) / 10);
    case ELECTOR_PLOT_PER_MILLION:
      return g_strdup_printf (_("%g%%"), value / 10000);
    case ELECTOR_PLOT_NUMBER:
    default:
      return g_strdup_printf ("%.10g", round (value * 1000) / 1000);
    }
}
