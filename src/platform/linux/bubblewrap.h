/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Builds the bubblewrap command that isolates a program. elector-assignment(5) says what the program can see. */

#pragma once

#include "platform/platform.h"

/* program is the absolute path that takes the place of request->program. request->folder is absolute too; without a
 * folder, only the system is visible. The command reads a seccomp filter from descriptor 3. Fails if bubblewrap is not
 * installed. mixed_folder may be NULL; see elector_platform_find_mixed_folder(). */
GStrv elector_bubblewrap_build_command (const char *program, const ElectorSpawnRequest *request, char **mixed_folder,
                                        GError **error);

/* The same for elector_process_start_isolated_compiler(). */
GStrv elector_bubblewrap_build_compilation (const char *compiler, const ElectorSpawnRequest *request, const char *build,
                                            const char *cache, GError **error);
