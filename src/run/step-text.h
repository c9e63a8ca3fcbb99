/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Explains a whole event below its code. event is the position of its first record. The texts are translated. */

#pragma once

#include "run/elector-listing.h"
#include "trace/elector-trace.h"

/* Names the node and the event. */
char *elector_step_text_format_title (ElectorTrace *trace, guint event);

/* Returns all reasons that the event's steps give, and then its output and its error. */
char *elector_step_text_explain (ElectorListing *listing, ElectorTrace *trace, guint event);

/* Returns what the note of a STEP record adds to the record's reason, or NULL. */
char *elector_step_text_format_note (ElectorListing *listing, const ElectorRecord *step);

/* Says why an event runs no code. */
char *elector_step_text_explain_no_code (ElectorTrace *trace, guint event);

/* Whether more than one node ran code in an event. That happens when a transfer finds several leaders. */
gboolean elector_step_has_several_nodes (ElectorTrace *trace, guint event);

/* Whether a node's algorithm may take a step in an event that begins with this record. */
gboolean elector_record_may_run_code (const ElectorRecord *head);
