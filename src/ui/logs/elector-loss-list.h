/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Why the leader was lost, in a run that was recorded: the causes, the costliest open, each with its cases. */

#pragma once

#include "session/elector-simulation.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_LOSS_LIST (elector_loss_list_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLossList, elector_loss_list, ELECTOR, LOSS_LIST, ElectorView)

void elector_loss_list_show_worst (ElectorSimulation *simulation);
