/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A CSV file as rows of cells. */

#pragma once

#include "base/encoding.h"

typedef struct
{
  GPtrArray *cells; /* Of char *. */
  guint line;       /* Where it begins in its file. */
} ElectorTableRow;

/* Returns the ElectorTableRow items that are not empty. The delimiter is a comma, a semicolon or a tab, whichever the
 * first row with delimiters has most. given is the value of --encoding, or NULL. Sets encoding, unless that is NULL, to
 * the file's. Errors: ELECTOR_ERROR as "FILE:LINE: text", and G_FILE_ERROR. */
GPtrArray *elector_table_read (const char *path, const char *given, ElectorEncoding *encoding, GError **error);

GPtrArray *elector_table_new (void);

/* Adds a row with the cells up to NULL. */
ElectorTableRow *elector_table_add_row (GPtrArray *table, ...) G_GNUC_NULL_TERMINATED;

/* A cell beyond the end of the row, or in column -1, is empty. Setting column -1 does nothing. */
const char *elector_table_row_get (const ElectorTableRow *self, int column);
void elector_table_row_set (ElectorTableRow *self, int column, const char *text);

/* Returns the first column whose cell is one of the names, which end with NULL, ignoring case; or -1. */
int elector_table_row_find (const ElectorTableRow *self, const char *const *names);
