/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The share of runs in which a pause deposed the leader, against the length of the pause. */

#pragma once

#include "experiments/forecast.h"
#include "scene/plot-scene.h"

/* defaults may be NULL. elector_results_plot_split_id() splits a dot's id into its curve, which is 1 for the defaults,
 * and its index in that forecast's pauses. */
ElectorPlotScene *elector_forecast_plot_new (const ElectorForecast *own, const ElectorForecast *defaults);

/* The share for any pause, like "12%". Between two pauses that were tried, it is a range. */
char *elector_forecast_format_share (const ElectorForecast *forecast, ElectorTime pause);
