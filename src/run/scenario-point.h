/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The point of a scenario: the moment that it was written to show, and a sentence that says what to see then.
 *
 *   point=after 2s; leaders 2: Nodes 2 and 5 both lead.
 *
 * The conditions (run/goal.h) are awaited one after the other. The focus is what the sentence names, and what
 * the items that begin with "show" or "hide" declare. */

#pragma once

#include "run/elector-run.h"
#include "trace/elector-trace.h"
#include "trace/focus.h"

/* Reads the key from the current group into parts, whose system is known by then. Errors: ELECTOR_ERROR. */
gboolean elector_scenario_read_point (const ElectorKeyReader *keys, ElectorScenarioParts *parts, GError **error);

/* Returns the sentence, translated; or NULL if the scenario has no point. */
const char *elector_scenario_get_point_text (ElectorScenario *self);

/* Whether the point has the item "start": the window opens the scenario there, and waits for the user to act. */
gboolean elector_scenario_starts_at_point (ElectorScenario *self);

/* With the item "until break PROPERTY", the sentence is an instruction to violate that property.
 * Returns the ElectorProperty, or -1 without that item. */
int elector_scenario_get_aim (ElectorScenario *self);

/* Returns the time of the point. ELECTOR_NEVER: the scenario has none; or the run ends before it, and error is set. The
 * first call plays the scenario. */
ElectorTime elector_scenario_find_point (ElectorScenario *self, GError **error);

/* Returns the error if a run that has been played to its end is known to have missed its point, and otherwise NULL.
 * start is the length that its trace had before it was played. */
const GError *elector_run_check_point (ElectorRun *run, guint start);

/* Sets focus to the evidence, for the state at the point. */
void elector_scenario_focus_point (ElectorScenario *self, ElectorFocus *focus, ElectorTrace *trace,
                                   const ElectorState *state, guint position);

/* Returns the timer whose chart (scene/timeout-chart.h) stands beside the stage at the point, or -1. */
int elector_scenario_get_point_timer (ElectorScenario *self);

/* --- Shared with the steps of lessons. Errors: ELECTOR_ERROR. --- */

/* Adds "Vote", "Vote from 2", "Vote to 5" or "Vote from 2 to 5". Overwrites item. */
gboolean elector_focus_parse_messages (ElectorFocus *self, char *item, const ElectorConfig *config, GError **error);

/* Adds the ElectorHidden of a word like "logs". */
gboolean elector_focus_parse_hidden (const char *word, guint *hidden, GError **error);

/* A note for which there is no room replaces the last one. */
ElectorFocusNote *elector_focus_add_note (ElectorFocus *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
