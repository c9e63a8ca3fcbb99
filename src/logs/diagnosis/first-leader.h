/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Logs that begin during a tenure may never name its leader. It can follow by elimination. */

#pragma once

#include "logs/diagnosis/tenures.h"

const ElectorFact *elector_first_leader_infer (const ElectorCluster *cluster, const ElectorTimers *timers,
                                               const ElectorTenure *successor);
