/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Expands the inputs that the user named into the list of files to read. */

#pragma once

#include "logs/import/lines/log-job.h"

typedef struct
{
  char *name;
  GFile *file;          /* or NULL */
  GInputStream *stream; /* borrowed; read if file is NULL */
  guint64 size;
} ElectorLogListItem;

GArray *elector_log_list (ElectorLogJob *job, const ElectorLogInput *inputs, guint n_inputs);
