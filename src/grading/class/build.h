/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Compiles a solution in Java or Go. The shipped adapter is added if the student has left it out, and the student's
 * build scripts are never run. */

#pragma once

#include "grading/class/scratch.h"
#include "grading/class/solution.h"
#include "grading/grader.h"

/* Compiles in an empty folder, and returns the command that starts the program there. main is one of the ElectorSource
 * items. Errors: ELECTOR_SCRIPT_ERROR_PROGRAM with the compiler's message; any other is no verdict on the program. */
char *elector_build (const ElectorSource *main, GPtrArray *sources, const char *folder, ElectorScratch *scratch,
                     const ElectorGraderOptions *options, GError **error);

/* Builds and starts the shipped example, to tell a broken installation from a broken solution. */
gboolean elector_build_check_toolchain (ElectorLanguage language, ElectorScratch *scratch,
                                        const ElectorGraderOptions *options, GError **error);
