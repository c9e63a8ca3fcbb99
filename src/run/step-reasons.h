/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the notes of a shipped listing declare about its decisions. Each key is the label of a line.
 *
 *   [deciding]   `ranks` lists the lines that can decide an event, highest first, separated by spaces. "label:yes" and
 *                "label:no" rank a condition only with that outcome. The `def` of a method counts only if the event
 *                itself called the method, as a timer does.
 *   [yes], [no]  the sentence for each outcome of a condition
 *   [ran]        the sentence of any other line
 *   [values]     the Python expression of each placeholder. A placeholder without one is a variable of the line's
 *                function. It is evaluated after a condition's test, and before any other line.
 *   [unless]     the options, separated by "|", with which the sentences of a line would be false
 *
 * A sentence may have alternatives, separated by "|". The first one whose placeholders all have a value is used, so
 * each alternative must be true by itself. None is no value. "{name}" needs exactly one value. "{name:list}" names the
 * items of a short list, and "{name:count}" counts them; both are plural forms, and need at least two items.
 *
 * The sentences describe what follows from a line, so they do not apply to an edited copy of the listing.
 */

#pragma once

#include "base/json.h"
#include "run/step-outline.h"

/* Returns the expressions that a probe must evaluate, as the member "watched" of its request. */
json_t *elector_step_reasons_list_watched (ElectorListing *listing);

/* Returns the translated sentence of a line, counted from 0, or NULL. watched is the row's member of that name, and may
 * be NULL. A condition that has had both outcomes gets both sentences. */
char *elector_step_reasons_format (ElectorListing *listing, guint line, const json_t *watched);

/* Returns the index of the row with the highest rank, or -1 if no ranked line ran. */
int elector_step_reasons_find_ranked (ElectorListing *listing, const ElectorStepOutline *outline);
