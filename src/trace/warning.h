/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A violation as a warning that begins with its cause: "Node 5 recovered and took over from a healthy leader."
 *
 * The cause is read from the trace. If the trace shows none, the warning says only what happened. The evidence and the
 * conditions of the guarantee are the warning's details, which elector_record_format() gives. */

#pragma once

#include "trace/elector-trace.h"

/* Returns the warning for the record at position, translated. Returns NULL if position is ELECTOR_NO_RECORD, if the
 * record is not a violation, or if the run was recorded from logs, whose causes the diagnosis finds. */
char *elector_warning_format (ElectorTrace *trace, guint position);

/* Returns one sentence on the worst finding of a property that no guarantee covers, and who allows it: "Nodes 4 and 5
 * both led for 57 ms, after node 5 recovered. Bully allows this." Of several times with two leaders, it reports the
 * longest. Of a trace that was recorded from logs, it only reports two leaders, without a cause. Returns NULL if the
 * trace no longer has the violation. */
char *elector_warning_format_allowed (ElectorTrace *trace, ElectorProperty property, const ElectorFinding *finding);

/* Returns the position of the record that reports a finding, among those before end; or ELECTOR_NO_RECORD. */
guint elector_warning_find (ElectorTrace *trace, ElectorProperty property, const ElectorFinding *finding, guint end);

/* Like elector_record_format(), but a violation gets its warning before its details. */
char *elector_trace_format_record (ElectorTrace *trace, guint position);

/* Says for how long the two leaders of the verdict at position have led together. NULL for any other verdict, and if
 * that took no time. */
char *elector_warning_format_overlap (ElectorTrace *trace, guint position);
