/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The parts of a verdict's sentence, for callers that add their own time and guarantee. */

#pragma once

#include "core/judge.h"

/* Returns what a violation rests on, translated: "nodes 3 and 5". */
char *elector_finding_format_evidence (const ElectorFinding *self, ElectorProperty property,
                                       const ElectorConfig *config);
