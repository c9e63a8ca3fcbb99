/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/forecast-plot.h"

#include <glib/gi18n-lib.h>

#define DOTS_MAX 16 /* between the two bounds */

/* The share after a pause of so many steps. Beyond the longest that was tried, this is its upper bound. */
static double
get_share (const ElectorForecast *forecast, gint64 n_steps)
{
  if (n_steps > forecast->pause.n_points)
    return 1;
  return n_steps > 0 ? (double) forecast->pause.points[n_steps - 1].n_deposed / forecast->n_runs : 0;
}

char *
elector_forecast_format_share (const ElectorForecast *forecast, ElectorTime pause)
{
  double before = get_share (forecast, MIN (pause / forecast->pause.step, forecast->pause.n_points));
  double after = get_share (forecast, (pause + forecast->pause.step - 1) / forecast->pause.step);
  g_autofree char *low = elector_plot_unit_format (ELECTOR_PLOT_SHARE, MIN (before, after));
  g_autofree char *high = elector_plot_unit_format (ELECTOR_PLOT_SHARE, MAX (before, after));

  return g_str_equal (low, high) ? g_steal_pointer (&low) : g_strdup_printf (_ ("%s to %s"), low, high);
}

/* Moves along the line to its next vertex, but no higher than share. */
static void
move_name (ElectorPlotDot *place, const ElectorPlotVertex *next, double share)
{
  double part = next->y > share ? (share - place->y) / (next->y - place->y) : 1;

  place->x += part * (next->x - place->x);
  place->y = MIN (next->y, share);
}

/* The line passes through all pauses. Both bounds get a dot, and so do round multiples of the step between them. The
 * name stands where the line reaches name_share. */
static ElectorPlotCurve *
add_curve (ElectorPlotScene *scene, const ElectorForecast *forecast, const char *name, double name_share)
{
  guint index = scene->curves->len;
  ElectorPlotCurve *curve = elector_plot_scene_add_curve (scene, name);
  guint first = MAX ((guint) (forecast->pause.survived / forecast->pause.step), 1);
  guint stride = 1;

  while (first + stride * DOTS_MAX < forecast->pause.n_points)
    stride = stride == 2 ? 5 : stride * 2;
  curve->shows_dots = TRUE;
  for (guint i = 0; i <= forecast->pause.n_points; i++)
    {
      ElectorPlotVertex vertex = { (double) forecast->pause.step * i / ELECTOR_SEC, get_share (forecast, i) };
      ElectorPlotDot dot = { vertex.x, vertex.y, elector_results_plot_make_id (index, i - 1) };

      g_array_append_val (curve->vertices, vertex);
      if (i >= first && (i == first || i == forecast->pause.n_points || i % stride == 0))
        g_array_append_val (curve->dots, dot);
      if (curve->name_place.y < name_share)
        move_name (&curve->name_place, &vertex, name_share);
    }
  return curve;
}

ElectorPlotScene *
elector_forecast_plot_new (const ElectorForecast *own, const ElectorForecast *defaults)
{
  ElectorPlotScene *scene = elector_plot_scene_new (_ ("Pause of the leader (s)"), ELECTOR_PLOT_NUMBER,
                                                    _ ("Runs that deposed the leader"), ELECTOR_PLOT_SHARE);
  ElectorPlotCurve *curve = add_curve (scene, own, _ ("Your settings"), 0.35);

  scene->is_sparse = TRUE;
  if (defaults != NULL)
    {
      curve->is_name_left = own->pause.deposed < defaults->pause.deposed;
      add_curve (scene, defaults, _ ("Defaults"), 0.65)->is_name_left = !curve->is_name_left;
    }
  return scene;
}
