/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Plots of forecasts. */

#pragma once

#include "experiments/trade-off.h"
#include "scene/plot-scene.h"

/* The share of runs in which a pause deposed the leader, against the length of the pause.
 * defaults may be NULL. elector_results_plot_split_id() splits a dot's id into its curve, which is 1 for the defaults,
 * and its index in that forecast's pauses. */
ElectorPlotScene *elector_forecast_plot_new (const ElectorForecast *own, const ElectorForecast *defaults);

/* The share for any pause, like "12%". Between two pauses that were tried, it is a range. */
char *elector_forecast_format_share (const ElectorForecast *forecast, ElectorTime pause);

/* The failover against the value of a slider, shaded by the rate of needless elections. points has at least one
 * ElectorTradeOff, in ascending order. The value in scenario is marked, and present is its result or NULL. The id of a
 * dot is its value. */
ElectorPlotScene *elector_trade_off_plot_new (const GPtrArray *points, const ElectorTradeOffAxis *axis,
                                              ElectorScenario *scenario, const ElectorTradeOff *present);
