/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads the groups [defaults] and [check N] of an assignment. */

#pragma once

#include "base/key-reader.h"
#include "grading/check.h"

/* Initializes self from the reader's current group, which may be missing. */
gboolean elector_check_read_defaults (ElectorCheck *self, const ElectorKeyReader *reader, GError **error);

/* Initializes self from the reader's current group. It must be cleared even after an error. */
gboolean elector_check_read (ElectorCheck *self, const ElectorCheck *defaults, const ElectorKeyReader *reader,
                             GError **error);

/* Returns what a check requires, and in which runs, in the words of its file: "highest-leader (nodes=2..5;
 * faults=single)". */
char *elector_check_format (const ElectorCheck *self);

/* Parses a percentage like "400%". */
gboolean elector_check_parse_effort (const char *text, guint *percent, GError **error);

void elector_check_clear (ElectorCheck *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorCheck, elector_check_clear)
