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

static double
get_place (const ElectorTradeOffAxis *axis, ElectorScenario *scenario)
{
  double value = (double) elector_trade_off_axis_get (axis, scenario);

  return axis->tunable.declared.is_number ? value / ELECTOR_PER_MILLION : value;
}

/* The shade is full from 1,000 elections a minute on. */
static double
get_strength (const ElectorTradeOff *point)
{
  double rate = elector_trade_off_get_rate (point);

  return rate > 0 ? CLAMP (0.4 + log10 (rate) / 5, 0.2, 1) : 0;
}

/* Nothing is known between two points, so the range between them is unshaded only if neither has needless elections. */
static void
add_trade_off (ElectorPlotScene *scene, const ElectorTradeOffAxis *axis, const ElectorTradeOff *before,
               const ElectorTradeOff *point)
{
  ElectorPlotCurve *curve = scene->curves->pdata[0];
  ElectorPlotDot dot = { get_place (axis, point->scenario), (double) point->failover,
                         (guint64) elector_trade_off_axis_get (axis, point->scenario) };
  ElectorPlotVertex vertex = { dot.x, dot.y, .follows_gap = before->failover == ELECTOR_NEVER };
  ElectorPlotShade shade = { get_place (axis, before->scenario), dot.x,
                             MAX (get_strength (before), get_strength (point)) };

  shade.is_unknown = shade.strength == 0 && (before->calm.time == 0 || point->calm.time == 0);
  g_array_append_val (scene->shades, shade);
  if (point->failover == ELECTOR_NEVER)
    return;
  g_array_append_val (curve->vertices, vertex);
  g_array_append_val (curve->dots, dot);
  if (point->has_two_leaders)
    g_array_append_val (curve->marks, dot);
}

static ElectorPlotScene *
new_trade_off_scene (const ElectorTradeOffAxis *axis)
{
  const ElectorTunable *tunable = &axis->tunable;
  g_autofree char *name =
      tunable->setting != NULL ? g_strdup (tunable->setting->name) : elector_tunable_format_title (tunable);
  g_autofree char *title = g_strjoin (", ", name, axis->is_upper ? _ ("at random up to") : NULL, NULL);
  ElectorPlotUnit unit = elector_tunable_is_share (tunable) ? ELECTOR_PLOT_PER_MILLION
                         : tunable->declared.is_number      ? ELECTOR_PLOT_NUMBER
                                                            : ELECTOR_PLOT_DURATION;
  ElectorPlotScene *scene = elector_plot_scene_new (title, unit, _ ("failover"), ELECTOR_PLOT_DURATION);

  scene->shades = g_array_new (FALSE, FALSE, sizeof (ElectorPlotShade));
  scene->mark_name = _ ("two leaders");
  elector_plot_scene_add_curve (scene, scene->y.title)->shows_dots = TRUE;
  return scene;
}

ElectorPlotScene *
elector_trade_off_plot_new (const GPtrArray *points, const ElectorTradeOffAxis *axis, ElectorScenario *scenario,
                            const ElectorTradeOff *present)
{
  g_auto (ElectorFigureText) elections = elector_trade_off_describe (points->pdata[0], ELECTOR_FIGURE_ELECTIONS);
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  ElectorPlotScene *scene = new_trade_off_scene (axis);
  double place = get_place (axis, scenario);
  int n_below = 0;

  if (!elector_trade_off_axis_reaches (axis, scenario))
    {
      place = -1;
      present = NULL;
    }
  for (guint i = 0; i < points->len; i++)
    {
      ElectorTradeOff *point = points->pdata[i];

      n_below += get_place (axis, point->scenario) < place;
      if (present == NULL || get_place (axis, point->scenario) != place)
        g_ptr_array_add (all, point);
    }
  if (present != NULL)
    g_ptr_array_insert (all, n_below, (gpointer) present);
  scene->shade_name = elections.title;
  scene->present.x = place;
  scene->present.y = present != NULL && present->failover != ELECTOR_NEVER ? (double) present->failover : -1;
  for (guint i = 0; i < all->len; i++)
    add_trade_off (scene, axis, all->pdata[i > 0 ? i - 1 : i], all->pdata[i]);
  return scene;
}
