/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The monitor of a search for violated guarantees. It asks the monitor of every run (core/judge.h), as if the
 * algorithm's bugs were off, and adds ELECTOR_CRITERION_PROGRESS. */

#pragma once

#include "search/plan.h"

extern const ElectorMonitorClass elector_guarantee_monitor;

/* The options that a bug implies stay on. */
ElectorConfig elector_config_without_bugs (const ElectorConfig *self);
