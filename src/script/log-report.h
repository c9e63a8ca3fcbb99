/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns what a reply says about a node's log into effects. Only what differs from the node's last report is added. */

#pragma once

#include "script/script-private.h"

/* These update node, whose role and term must be those of the reply already. */
void elector_script_report_log (ElectorScript *self, const ElectorReply *reply, ElectorScriptNode *node,
                                ElectorEffects *effects);
void elector_script_report_commit (const ElectorReply *reply, ElectorScriptNode *node, ElectorEffects *effects);
void elector_script_report_next_indexes (ElectorScript *self, const ElectorConfig *config, const ElectorReply *reply,
                                         ElectorScriptNode *node, ElectorEffects *effects);
