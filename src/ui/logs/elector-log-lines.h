/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The log of a member, at the line that decided what is told: for a run that was recorded, in the place of the code. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_LOG_LINES (elector_log_lines_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogLines, elector_log_lines, ELECTOR, LOG_LINES, ElectorView)
