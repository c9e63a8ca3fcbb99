/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Explains the lines of a user's Python program. All functions take the result of elector_python_lines_split() and a
 * line number from 0. */

#pragma once

#include "core/protocol.h"
#include "script/python-lines.h"

/* Returns the number of the same line in the program that this one was copied from, or -1 if the line is new or was
 * changed or moved to another method. */
int elector_source_notes_find_original (const GArray *lines, guint number, const GArray *originals);

/* Returns the first line of the statement that a line belongs to. A comment belongs to the line directly below it. */
guint elector_source_notes_find_subject (const GArray *lines, guint number);

/* Returns what can be said of the line from its use of the API alone. The text is translated and never NULL. */
const char *elector_source_notes_describe (const GArray *lines, guint number);

/* Returns the algorithm that BASED_ON names, or NULL. Free it with g_free(). */
char *elector_source_notes_dup_based_on (const GArray *lines);

/* If a line of Python assigns a constant that config overrides, returns a translated text like "in this run: 0.5 to 2
 * s". Otherwise it returns NULL. */
char *elector_source_notes_describe_override (const char *line, const ElectorConfig *config);
