/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One algorithm of a showdown: its name, who is in charge, its stage, one number, and its time bar. */

#pragma once

#include "experiments/claims.h"
#include "session/elector-showdown.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_CONTESTANT (elector_contestant_get_type ())
G_DECLARE_FINAL_TYPE (ElectorContestant, elector_contestant, ELECTOR, CONTESTANT, ElectorView)

ElectorContestant *elector_contestant_new (ElectorShowdown *showdown, ElectorContestant *first);
void elector_contestant_set_name (ElectorContestant *self, const char *name);
void elector_contestant_set_narrow (ElectorContestant *self, gboolean is_narrow);
void elector_contestant_set_shows_logs (ElectorContestant *self, gboolean shows_logs);
void elector_contestant_show_count (ElectorContestant *self, const ElectorShowdownClaim *claim, gint64 value,
                                    gboolean is_best);
void elector_contestant_show_claim (ElectorContestant *self, const ElectorShowdownClaim *claim, gboolean has_ended);
char *elector_contestant_describe (ElectorContestant *self);
