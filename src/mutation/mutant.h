/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The mutants of a Python program: copies of it with one small change each, such as a weakened comparison. The Python
 * host parses the program (script/host/mutation_operators.py), but does not run it. */

#pragma once

#include <glib.h>

/* Read-only. */
typedef struct
{
  guint number;        /* From 1, in the order of the lines. */
  char *operator_id;   /* A stable name, like "weaken-comparison". */
  char *source;        /* Every line has the same number as in the program. */
  guint line;          /* Of the change. If it has several places, this is the most telling one. */
  guint last_line;     /* Of a statement that is left out, with its block; otherwise the same. */
  GArray *other_lines; /* The guint numbers of the program's other lines that it changes, ascending. */
  char *method;        /* The function that the line is in. */
  char *original;      /* The line without its indentation. A change that spans lines has them joined. */
  char *changed;       /* The same of the mutant; NULL if the statement is left out. */
  char *key;           /* Tells it from the other mutants, and stays the same when other lines are edited. */
} ElectorMutant;

/* Returns the ElectorMutant items, which all differ from each other and from the program. file_name only appears in
 * messages. Errors: ELECTOR_SCRIPT_ERROR, as "FILE:LINE: text" for a syntax error. */
GPtrArray *elector_mutants_new (const char *file_name, const char *source, GError **error);
