/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Delivers the records of one file to the visitor, without color codes. */

#pragma once

#include "logs/import/lines/log-job.h"

typedef struct
{
  ElectorLogJob *job;
  const char *name;
  GString *plain;
} ElectorLogOutput;

/* Where a record comes from. */
typedef struct
{
  guint32 number;
  ElectorSpan raw;
  const char *origin;
  const char *time;
} ElectorLogPlace;

void elector_log_output_emit (ElectorLogOutput *self, const ElectorLogPlace *place, ElectorSpan content);
void elector_log_output_emit_block (ElectorLogOutput *self, ElectorLogPlace place, ElectorSpan content);
