/* SPDX-License-Identifier: GPL-3.0-or-later */

/* elector-cli grade --audit: which broken mutants of the reference solution get full marks. */

#pragma once

#include "grading/grader.h"

typedef struct
{
  char *sample;       /* The value of --sample, or NULL. */
  char **mutants;     /* The values of --mutant, or NULL. */
  const char *folder; /* Where to save the runs of missed mutants; it exists. Or NULL. */
  guint n_threads;
  gboolean is_json;
} ElectorCliAudit;

/* Audits the assignment and prints the result. Returns the exit status. */
int elector_cli_audit (const ElectorCliAudit *request, const ElectorAssignment *assignment,
                       const ElectorGraderOptions *options, GError **error);
