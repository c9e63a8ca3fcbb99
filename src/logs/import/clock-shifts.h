/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Corrects the clocks of members whose timestamps contradict causality. */

#pragma once

#include "logs/import/cluster.h"

void elector_member_shift_clock (ElectorMember *self, ElectorTime shift, ElectorShiftReason reason);
void elector_cluster_correct_clocks (ElectorCluster *self);
