/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Runs a compiler on untrusted source code. */

#pragma once

#include "script/host/child.h"

typedef struct
{
  const char *folder; /* The compiler works in its subfolder "src". */
  const char *cache;
  gboolean isolated;
  const struct ElectorSecrets *secrets; /* may be NULL */
  const char *const *variables;         /* "NAME=value", added to the environment; or NULL */
} ElectorCompilerOptions;

/* The paths at which the compiler finds the two folders. */
const char *elector_compiler_options_get_inner_folder (const ElectorCompilerOptions *self);
const char *elector_compiler_options_get_inner_cache (const ElectorCompilerOptions *self);

/* Runs a compiler to its end, and returns its exit status; or -1 with an ELECTOR_SCRIPT_ERROR. Sets messages, unless
 * that is NULL, to the start of what it has printed or to NULL. Both folders are writable even under bubblewrap, so the
 * command must not run what it compiles. */
int elector_child_compile (const char *const *argv, const ElectorCompilerOptions *options, char **messages,
                           GError **error);
