/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decides which of the user's files a sandbox holds, and keeps the secrets out of it.
 *
 * A folder without secrets is mounted as a whole. Any other folder is rebuilt from its entries. If a folder holds the
 * assignment, a copy of its reference or another submission, it is "mixed": it is not the submission's own, and
 * probably also has backups, downloads and grades that Elector knows nothing about. A mixed folder therefore shows only
 * code. */

#pragma once

#include "platform/linux/command-files.h"

/* Adds bubblewrap's options after those that mount the system. mounts lists what they have mounted, program is the path
 * of the program, and files is NULL for a sandbox that holds none of the user's files. secrets may be NULL. */
void elector_sandbox_view_add (GStrvBuilder *command, GPtrArray *mounts, const char *program,
                               const ElectorCommandFiles *files, const ElectorSecrets *secrets);
