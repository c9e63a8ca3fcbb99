/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Watches the requirements of a check in one execution. The plan's monitor_data is the ElectorCheck.
 *
 * Unlike the monitor in core/judge.h, it takes nothing from the algorithm's description of itself. It sees only each
 * node's leader and term, and who sends a message of which name to whom. */

#pragma once

#include "grading/check.h"

extern const ElectorMonitorClass elector_requirement_monitor;
