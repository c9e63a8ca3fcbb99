/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/forecast-plot.h"

#include <glib/gi18n-lib.h>
#include <math.h>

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

/* A shade reaches halfway to the neighbors of its point. It is full from 1,000 elections a minute on. */
static void
add_trade_off (ElectorPlotScene *scene, ElectorPlotCurve *curve, const GPtrArray *points, guint i)
{
  const ElectorTradeOff *point = points->pdata[i];
  const ElectorTradeOff *before = points->pdata[i > 0 ? i - 1 : i];
  const ElectorTradeOff *after = points->pdata[i + 1 < points->len ? i + 1 : i];
  double rate = elector_trade_off_get_rate (point);
  ElectorPlotDot dot = { MAX ((double) point->timeout, 1), (double) point->failover, (guint64) point->timeout };
  ElectorPlotVertex vertex = { dot.x, dot.y, .follows_gap = before->failover == ELECTOR_NEVER };
  ElectorPlotShade shade = { sqrt (dot.x * MAX ((double) before->timeout, 1)), sqrt (dot.x * (double) after->timeout),
                             rate > 0 ? CLAMP (0.4 + log10 (rate) / 5, 0.2, 1) : 0 };

  g_array_append_val (scene->shades, shade);
  if (point->failover == ELECTOR_NEVER)
    return;
  g_array_append_val (curve->vertices, vertex);
  g_array_append_val (curve->dots, dot);
  if (point->has_two_leaders)
    g_array_append_val (curve->marks, dot);
}

ElectorPlotScene *
elector_trade_off_plot_new (const GPtrArray *points, ElectorScenario *scenario, const ElectorTradeOff *present)
{
  g_auto (ElectorFigureText) elections = elector_trade_off_describe (points->pdata[0], ELECTOR_FIGURE_ELECTIONS);
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  g_autofree char *title = NULL;
  ElectorPlotScene *scene = NULL;
  ElectorPlotCurve *curve = NULL;
  ElectorTunable timeout;
  int n_below = 0;

  if (!elector_tunables_find_timeout (scenario, &timeout))
    return NULL;
  for (guint i = 0; i < points->len; i++)
    {
      ElectorTradeOff *point = points->pdata[i];

      n_below += present != NULL && point->timeout < present->timeout;
      if (present == NULL || point->timeout != present->timeout)
        g_ptr_array_add (all, point);
    }
  if (present != NULL)
    g_ptr_array_insert (all, n_below, (gpointer) present);
  title = timeout.setting != NULL ? g_strdup (timeout.setting->name) : elector_tunable_format_title (&timeout);
  scene = elector_plot_scene_new (title, ELECTOR_PLOT_DURATION, _ ("failover"), ELECTOR_PLOT_DURATION);
  scene->shades = g_array_new (FALSE, FALSE, sizeof (ElectorPlotShade));
  scene->shade_name = elections.title;
  scene->mark_name = _ ("two leaders");
  scene->present.x = MAX ((double) elector_tunable_get (&timeout, scenario).low, 1);
  scene->present.y = present != NULL && present->failover != ELECTOR_NEVER ? (double) present->failover : -1;
  curve = elector_plot_scene_add_curve (scene, scene->y.title);
  curve->shows_dots = TRUE;
  for (guint i = 0; i < all->len; i++)
    add_trade_off (scene, curve, all, i);
  return scene;
}
