/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the files of each system supply to the portable files of this folder. */

#pragma once

#include "platform/platform.h"

/* Returns the absolute path of the running program, or NULL. */
char *elector_system_find_program (void);

/* The flags of open() for a binary descriptor that is not inherited. */
int elector_system_get_open_flags (void);

/* Like g_rename(), which replaces the target. */
int elector_system_rename (const char *from, const char *to);

/* Linux only: the CPU quota of this process's cgroup in whole cores, at least 1; or G_MAXUINT if there is none. root is
 * "/", except in tests. */
guint elector_linux_read_cpu_quota (const char *root);

/* --- Command lines of Windows, in UTF-8. They are declared here because the tests use them on every system. --- */

/* Returns the line that a C program splits into program and arguments. */
char *elector_windows_join_arguments (const char *program, const char *const *arguments);

gboolean elector_windows_is_batch_file (const char *program);

/* Returns the line for cmd.exe that runs a batch file. It fails for a word that cmd.exe would not pass on as it is. */
char *elector_windows_join_batch_arguments (const char *program, const char *const *arguments, GError **error);
