/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One event in words, for a user who steps through a run. event is the position of its head. The texts are
 * translated. */

#pragma once

#include "trace/elector-trace.h"

/* Returns one sentence that says what the node did: "Node 3 receives ELECTION from node 2, answers OK and starts an
 * election." If a message is delivered or lost, the sentence names the message and both of its nodes. */
char *elector_event_format_caption (ElectorTrace *trace, guint event);

/* Returns "step 9 since the crash", or NULL if the event is itself a fault or belongs to the start. */
char *elector_event_format_count (ElectorTrace *trace, guint event);
