/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Splits Python source into lines, and each line into code and comment. It follows strings and brackets, but does not
 * parse: any text is accepted, including a program that is still being typed. */

#pragma once

#include <glib.h>

typedef struct
{
  char *code;        /* without indentation and comment; owned */
  char *bare;        /* the code without the contents of its strings; owned */
  char *comment;     /* without the "#", or NULL; owned */
  char *function;    /* the name of the enclosing method or top-level function, or NULL; owned */
  gsize indentation; /* in bytes */
  guint statement;   /* the line on which this line's statement begins, from 0 */
} ElectorPythonLine;

/* Returns an array of ElectorPythonLine, with one more element than the source has newlines. */
GArray *elector_python_lines_split (const char *source);

/* Returns the string that a module assigns to a name in a statement of one line, or NULL. */
char *elector_python_lines_dup_constant (const GArray *lines, const char *name);

/* Returns the source with another string in that statement, or with a new statement after the imports. value needs no
 * escapes. *line becomes the statement's, from 0. Returns NULL if the module assigns anything else to the name. */
char *elector_python_set_constant (const char *source, const char *name, const char *value, guint *line);
