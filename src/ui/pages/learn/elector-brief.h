/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The heart of the bully algorithm: some lines of its listing. One that is selected says what it does, and when it
 * runs. */

#pragma once

#include <adwaita.h>

#define ELECTOR_TYPE_BRIEF (elector_brief_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBrief, elector_brief, ELECTOR, BRIEF, AdwBin)
