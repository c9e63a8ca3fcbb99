/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Keeps a copy of each file that a command replaces, unless nothing is lost: the file is empty, equals the new content,
 * or is an unchanged output of an earlier command. A file that cannot be copied is not replaced.
 *
 * The user's state folder has the copies in elector/replaced, and the fingerprint of each output in elector/written.
 * Each copy and each fingerprint is a file of its own, so commands that run at the same time need no lock. Without a
 * writable state folder, files are replaced without a copy. */

#pragma once

#include <glib.h>

/* Watches all outputs from now on. With is_forced, outputs are remembered, but no copies are made. */
void elector_cli_backup_init (gboolean is_forced);

/* Fails if the file would need a copy, but is too large for one. This lets a command refuse before it does its work. */
gboolean elector_cli_backup_check_size (const char *path, GError **error);

/* Deletes the oldest copies and fingerprints that exceed the limits, but none that this command has made. */
void elector_cli_backup_prune (void);
