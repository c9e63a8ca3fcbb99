/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Why the leader was lost in the incident that is being replayed. */

#pragma once

#include "session/elector-simulation.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_LOSS_LIST (elector_loss_list_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLossList, elector_loss_list, ELECTOR, LOSS_LIST, ElectorView)

void elector_loss_list_show_worst (ElectorSimulation *simulation);
