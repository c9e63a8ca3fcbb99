/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Rewrites the arguments of a command, with each unknown word replaced by what the lookup finds for it. The result is
 * a guess; cli-correct.c checks it. */

#pragma once

#include "cli/cli-names.h"

GStrv elector_cli_mend (const char *command, char **arguments, ElectorCliMatch level, GPtrArray *notes);

char *elector_cli_mend_fault (const char *text, const ElectorConfig *config, ElectorCliMatch level);
char *elector_cli_join_faults (const char *first, const char *second);
