/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the Showdown's details say about one run: its caption and status, its two leaders, and all its numbers. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_CONTESTANT_DETAILS (elector_contestant_details_get_type ())
G_DECLARE_FINAL_TYPE (ElectorContestantDetails, elector_contestant_details, ELECTOR, CONTESTANT_DETAILS, ElectorView)

void elector_contestant_details_set_name (ElectorContestantDetails *self, const char *name);
