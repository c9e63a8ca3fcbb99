/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One algorithm of a showdown: its name, who is in charge, its stage, and what it has cost. */

#pragma once

#include "experiments/claims.h"
#include "session/elector-simulation.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_CONTESTANT (elector_contestant_get_type ())
G_DECLARE_FINAL_TYPE (ElectorContestant, elector_contestant, ELECTOR, CONTESTANT, ElectorView)

GtkWidget *elector_contestant_new (ElectorSimulation *simulation, const char *name, ElectorContestant *first);
void elector_contestant_show_count (ElectorContestant *self, const ElectorShowdownClaim *claim, gint64 value);
