/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows a forecast beside that of the defaults: the headline, the table of failures, the bounds on a pause with
 * their plot, and details. Rows and dots open as runs. */

#pragma once

#include "experiments/forecast.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_FORECAST_VIEW (elector_forecast_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorForecastView, elector_forecast_view, ELECTOR, FORECAST_VIEW, ElectorView)

/* The parts of an answer, in the order in which they are computed. */
typedef enum
{
  ELECTOR_PART_FAILURES,
  ELECTOR_PART_PAUSES,
  ELECTOR_PART_DEFAULT_FAILURES,
  ELECTOR_PART_DEFAULT_PAUSES,
  ELECTOR_N_FORECAST_PARTS
} ElectorForecastPart;

/* Shows the parts that are not NULL, and speaks what is new. Without the first, it shows nothing. */
void elector_forecast_view_show (ElectorForecastView *self, ElectorForecast *const parts[ELECTOR_N_FORECAST_PARTS]);

/* In presentation mode, it names the system and its settings, and has no controls. */
void elector_forecast_view_set_presented (ElectorForecastView *self, gboolean is_presented);

/* Marks the result as that of earlier settings, until the next one is shown. Returns FALSE if there is none. */
gboolean elector_forecast_view_mark_old (ElectorForecastView *self);
