/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The attributes of self and self.disk that Python source mentions, and those that look misspelled. Like
 * python-lines.h, it accepts any text. */

#pragma once

#include <glib.h>

/* What Elector gives to a node, or reads from it. */
typedef struct
{
  const char *name;
  const char *parameters;  /* of a method, or NULL */
  const char *description; /* untranslated */
  gboolean is_provided;    /* it exists without an assignment */
  gboolean needs_all_ids;  /* a node that knows only its neighbors lacks it */
} ElectorPythonMember;

/* The last element has no name. */
extern const ElectorPythonMember elector_python_members[];
const ElectorPythonMember *elector_python_member_find (const char *name);

typedef struct
{
  guint line; /* from 0 */
  char *word; /* "self.leeder" */
  char *text; /* translated; code is between backticks */
} ElectorPythonWarning;

/* The names that the program defines for self, or else for self.disk, sorted. Those of methods end with "(". */
GStrv elector_python_attributes_list (const char *source, gboolean on_disk);

/* Returns an array of ElectorPythonWarning, by line. */
GArray *elector_python_attributes_check (const char *source);

/* Returns a sentence for each attribute that Elector would check under another name, like currentTerm; or NULL. source
 * may be NULL. */
char *elector_python_attributes_format_misnamed (const char *source);

/* For a program that takes writes and has no attribute "log": if it keeps a log all the same, returns a sentence that
 * says how to name it, and sets a line from 0. Otherwise returns NULL. */
char *elector_python_attributes_explain_unseen_log (const char *source, guint *line);
