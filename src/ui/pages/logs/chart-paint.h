/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The geometry and the drawing of a leadership chart. */

#pragma once

#include "lanes.h"

#include <gtk/gtk.h>

/* At a text scale of 1. */
#define ELECTOR_CHART_AXIS_HEIGHT 20
#define ELECTOR_CHART_LANE_HEIGHT 24

typedef struct
{
  const ElectorClusterReport *report;
  GArray *lanes; /* of ElectorLane */
  gint64 from;   /* the visible period */
  gint64 to;
  double left; /* where it is drawn; the names of the lanes are to the left */
  double right;
  double axis_height;
  double lane_height;
  const ElectorTopic *selected; /* in selected_lane, or NULL */
  guint selected_lane;
} ElectorChart;

double elector_chart_get_x (const ElectorChart *self, gint64 time);
gint64 elector_chart_get_time (const ElectorChart *self, double x);
const char *elector_chart_get_lane_name (const ElectorChart *self, guint lane);
void elector_chart_paint (const ElectorChart *self, GtkWidget *widget, GtkSnapshot *snapshot);
