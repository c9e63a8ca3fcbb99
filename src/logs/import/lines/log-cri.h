/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Joins the partial lines into which a CRI container runtime splits a long line. */

#pragma once

#include "logs/import/lines/log-output.h"

typedef struct
{
  GString *text;    /* the first line, followed by the payloads of the others */
  gsize raw_length; /* of the first line */
  guint32 number;
  gboolean is_too_long;
} ElectorLogCriLine;

typedef struct
{
  ElectorLogOutput *output;
  ElectorLogCriLine lines[2]; /* standard output and standard error interleave */
} ElectorLogCri;

void elector_log_cri_init (ElectorLogCri *self, ElectorLogOutput *output);
gboolean elector_log_cri_take_line (ElectorLogCri *self, guint32 number, ElectorSpan line);
void elector_log_cri_finish (ElectorLogCri *self);
