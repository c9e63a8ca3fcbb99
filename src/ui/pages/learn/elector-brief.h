/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The election of the bully algorithm: its listing up to the failure detector. Below the selected line stand its
 * explanation and a button that shows the line running. */

#pragma once

#include <adwaita.h>

#define ELECTOR_TYPE_BRIEF (elector_brief_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBrief, elector_brief, ELECTOR, BRIEF, AdwBin)
