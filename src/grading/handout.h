/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The students' copy of an assignment. */

#pragma once

#include "grading/assignment.h"

/* Is told of each Python file and its new text before any file is written. It does not return if the file must be
 * kept. */
typedef void (*ElectorHandoutCheck) (const char *path, const char *text);

/* Writes ID.assignment and the Python files that it names into a folder, which is created if necessary. The copy has no
 * hidden checks, no reference solution and no comments, and its checks keep their numbers. Returns the path of the
 * assignment file. Errors: ELECTOR_ERROR and G_IO_ERROR. */
char *elector_handout_write (const ElectorAssignment *assignment, const char *folder, ElectorHandoutCheck check,
                             GError **error);
