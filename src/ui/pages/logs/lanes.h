/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The rows of a leadership chart. Lane 0 is the cluster, and lane i is member i. */

#pragma once

#include "topic.h"

/* Each array holds ElectorTopic, by time. */
typedef struct
{
  GArray *tenures;
  GArray *gaps;
  GArray *absences;
  GArray *events; /* incidents in lane 0, and otherwise the lines of warnings */
} ElectorLane;

GArray *elector_lanes_new (const ElectorClusterReport *report);
guint elector_lane_seek (GArray *topics, gint64 time);
const ElectorTopic *elector_lane_find_near (const ElectorLane *self, gint64 time, gint64 tolerance);
const ElectorTopic *elector_lane_step (const ElectorLane *self, const ElectorTopic *from, int direction);
