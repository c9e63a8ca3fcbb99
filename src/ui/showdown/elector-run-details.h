/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the Showdown's details say about one run: its caption and status, its two leaders, and all its numbers. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_RUN_DETAILS (elector_run_details_get_type ())
G_DECLARE_FINAL_TYPE (ElectorRunDetails, elector_run_details, ELECTOR, RUN_DETAILS, ElectorView)

void elector_run_details_set_name (ElectorRunDetails *self, const char *name);
