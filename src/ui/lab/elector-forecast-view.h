/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows a forecast beside that of the defaults: three figures, and a plot whose dots open as runs. */

#pragma once

#include "experiments/forecast.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_FORECAST_VIEW (elector_forecast_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorForecastView, elector_forecast_view, ELECTOR, FORECAST_VIEW, ElectorView)

/* Shows and speaks a result. defaults, or both, may be NULL. subject names the system and its settings in exports. */
void elector_forecast_view_show (ElectorForecastView *self, const char *subject, ElectorForecast *own,
                                 ElectorForecast *defaults);

/* Marks the result as that of earlier settings, until the next one is shown. Returns FALSE if there is none. */
gboolean elector_forecast_view_mark_old (ElectorForecastView *self);
