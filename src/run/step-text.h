/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The texts around the code of an event. event is the position of its first record. The texts are translated. */

#pragma once

#include "run/elector-listing.h"
#include "trace/elector-trace.h"

/* Names the node and the event. */
char *elector_step_text_format_title (ElectorTrace *trace, guint event);

/* Returns what the event's code has printed, and its error, each on a line. The text may be empty. */
char *elector_step_text_format_output (ElectorTrace *trace, guint event);

/* Says why an event runs no code. */
char *elector_step_text_explain_no_code (ElectorTrace *trace, guint event);

/* Whether more than one node ran code in an event. That happens when a transfer finds several leaders. */
gboolean elector_step_has_several_nodes (ElectorTrace *trace, guint event);

/* Whether a node's algorithm may take a step in an event that begins with this record. */
gboolean elector_record_may_run_code (const ElectorRecord *head);
