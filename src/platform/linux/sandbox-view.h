/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decides which of the user's files a sandbox holds, and keeps the secrets out of it.
 *
 * A folder is "mixed" if the assignment, its reference or another submission is anywhere below it, or if it has a copy
 * of the assignment or the reference as an entry. Such a folder is not the submission's own, and probably also has old
 * solutions, downloads and grades that Elector knows nothing about. It therefore shows only what the command names.
 *
 * Any other folder is mounted as a whole, or rebuilt from its entries if some of them must be hidden. */

#pragma once

#include "platform/linux/command-files.h"

/* Adds bubblewrap's options after those that mount the system. mounts lists what they have mounted, program is the path
 * of the program, and files is NULL for a sandbox that holds none of the user's files. secrets may be NULL. Unless
 * mixed_folder is NULL, it is set to a mixed folder that the command uses, or to NULL. */
void elector_sandbox_view_add (GStrvBuilder *command, GPtrArray *mounts, const char *program,
                               const ElectorCommandFiles *files, const ElectorSecrets *secrets, char **mixed_folder);
