/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads the CSV exports of log viewers. The header tells which columns hold the line, its time and its origin. */

#pragma once

#include "logs/import/lines/log-output.h"

typedef enum
{
  ELECTOR_LOG_CSV_MESSAGE,
  ELECTOR_LOG_CSV_TIME,
  ELECTOR_LOG_CSV_ORIGIN,
  ELECTOR_LOG_CSV_N_FIELDS,
} ElectorLogCsvField;

typedef struct
{
  ElectorLogOutput *output;
  char delimiter; /* NUL until a header is found */
  int n_columns;
  int columns[ELECTOR_LOG_CSV_N_FIELDS]; /* or -1 */
  GString *values[ELECTOR_LOG_CSV_N_FIELDS];
  GString *row; /* the lines of a row whose quoted cell is still open */
  guint32 number;
} ElectorLogCsv;

void elector_log_csv_init (ElectorLogCsv *self, ElectorLogOutput *output);
gboolean elector_log_csv_take_header (ElectorLogCsv *self, ElectorSpan line);
void elector_log_csv_add_line (ElectorLogCsv *self, guint32 number, ElectorSpan line);
void elector_log_csv_finish (ElectorLogCsv *self);
