/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The monitor of a search for violated guarantees. It asks the monitor of every run (core/judge.h), as if the
 * algorithm's bugs were off, and adds ELECTOR_CRITERION_PROGRESS. */

#pragma once

#include "search/plan.h"

extern const ElectorMonitorClass elector_guarantee_monitor;

/* Whether an option takes something away from the algorithm, rather than adding to it. */
gboolean elector_rule_is_bug (const ElectorRule *self);

/* The options that a bug implies stay on. */
ElectorConfig elector_config_without_bugs (const ElectorConfig *self);
