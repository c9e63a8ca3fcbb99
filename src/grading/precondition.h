/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A program that does nothing passes every check that only forbids something. Such checks therefore share a
 * precondition: the nodes can elect a leader, and replace it if the assignment asks for that. Its verdict is printed
 * like that of a check. One good run in each cluster size is enough, so bad luck costs no points. */

#pragma once

#include "grading/assignment.h"
#include "grading/grade.h"

gboolean elector_check_needs_precondition (const ElectorCheck *check);

/* Returns the translated rule by which verdicts become points. */
char *elector_assignment_format_scoring (const ElectorAssignment *assignment);

/* Returns a result with the number 0, which is worth no points. It is undecided if effort ends first. */
ElectorCheckResult *elector_precondition_decide (const ElectorAssignment *assignment, const ElectorProtocol *protocol,
                                                 guint64 seed, ElectorEffort *effort);
