/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The monitor of a search for violated guarantees. It asks the monitor of every run (core/judge.h), as if the
 * algorithm's bugs were off, and adds ELECTOR_CRITERION_PROGRESS. */

#pragma once

#include "search/fuzzer.h"
#include "trace/account.h"

extern const ElectorMonitorClass elector_guarantee_monitor;

/* The options that a bug implies stay on. */
ElectorConfig elector_config_without_bugs (const ElectorConfig *self);

/* Whether an algorithm is Raft: the built-in one, a program that is based on it, or a program that is based on nothing
 * and reports a term with a vote or a log. */
gboolean elector_protocol_is_raft (const ElectorProtocol *protocol);

/* Plays a scenario up to a time, or to an earlier violation of a safety criterion, and returns the account of how it
 * violates the criterion. Returns NULL if the run cannot be played. */
ElectorAccount *elector_scenario_explain (ElectorScenario *scenario, guint criterion, ElectorTime until,
                                          gboolean is_raft);
ElectorAccount *elector_failure_explain (const ElectorFailure *self, gboolean is_raft);
