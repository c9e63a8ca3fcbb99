/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds logs in different time zones where no message seems to arrive before it was sent, as in short excerpts. */

#pragma once

#include "logs/import/cluster.h"

void elector_cluster_align_time_zones (ElectorCluster *self);
