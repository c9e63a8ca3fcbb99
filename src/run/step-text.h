/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Explains a whole event below its code. event is the position of its first record. The texts are translated. */

#pragma once

#include "run/elector-listing.h"
#include "trace/elector-trace.h"

/* Names the node and the event. */
char *elector_step_text_format_title (ElectorTrace *trace, guint event);

/* Returns all reasons that the event's steps give, and then its output and its error. The note of the step at the
 * position told follows, unless told is 0, or a program has given reasons of its own. */
char *elector_step_text_explain (ElectorListing *listing, ElectorTrace *trace, guint event, guint told);

/* Says why an event runs no code. */
char *elector_step_text_explain_no_code (ElectorTrace *trace, guint event);

/* Whether a node's algorithm may take a step in an event that begins with this record. */
gboolean elector_record_may_run_code (const ElectorRecord *head);
