/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The parts of a verdict's sentence, for callers that add their own time and guarantee. */

#pragma once

#include "core/judge.h"

/* Returns what a violation rests on, translated: "nodes 3 and 5". */
char *elector_config_format_sacrifices (const ElectorConfig *self, ElectorProperty property);
char *elector_finding_format_evidence (const ElectorFinding *self, ElectorProperty property,
                                       const ElectorConfig *config);

char *elector_state_format_finding (const struct ElectorState *self, const ElectorFinding *finding,
                                    ElectorProperty property);

/* Returns the sign before the sentence of a verdict: ✓ holds, – is undecided, ! is allowed, and ✗ is not. */
const char *elector_verdict_get_mark (ElectorVerdict self);
