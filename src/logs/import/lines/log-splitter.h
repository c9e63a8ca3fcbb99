/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Splits text into lines, and routes each to the stage that makes records of it. */

#pragma once

#include "logs/import/lines/log-cri.h"
#include "logs/import/lines/log-csv.h"
#include "logs/import/lines/log-json-stream.h"

typedef enum
{
  ELECTOR_LOG_LINE_BUFFERED, /* within the length limit so far */
  ELECTOR_LOG_LINE_STREAMED, /* too long, but a sequence of JSON records */
  ELECTOR_LOG_LINE_SKIPPED,  /* too long */
} ElectorLogLineMode;

typedef struct
{
  ElectorLogOutput output;
  ElectorLogCri cri;
  ElectorLogCsv csv;
  ElectorLogJsonStream json;

  GString *line; /* the start of a line that continues in the next block */
  ElectorLogLineMode mode;
  guint32 number;
  guint n_lines; /* non-blank lines, counted only while a CSV header may still come */
  gboolean follows_cr;
} ElectorLogSplitter;

void elector_log_splitter_init (ElectorLogSplitter *self, ElectorLogJob *job, const char *name);
void elector_log_splitter_feed (ElectorLogSplitter *self, ElectorSpan block);
void elector_log_splitter_finish (ElectorLogSplitter *self);
