/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The log lines of a replay, with the one behind the current event selected. They take the place of the code. */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_LOG_LINES (elector_log_lines_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogLines, elector_log_lines, ELECTOR, LOG_LINES, ElectorView)
