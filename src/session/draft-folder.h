/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The folder in which edited algorithms are kept, as plain Python files.
 *
 * No function here overwrites another draft. A hidden key file remembers each draft's id and the algorithm that it
 * started from, and a hidden subfolder keeps the drafts that were removed. */

#pragma once

#include "core/protocol.h"

#include <gio/gio.h>

/* In bytes. A draft that has grown too long to run must still open. */
#define ELECTOR_DRAFT_SIZE_MAX 10000000

char *elector_draft_folder_get_default (void);
GStrv elector_draft_folder_list (const char *folder);

char *elector_draft_folder_add (const char *folder, const char *name, const char *text, GError **error);
gboolean elector_draft_folder_write (const char *folder, const char *name, const char *text, gboolean durable,
                                     GError **error);
char *elector_draft_folder_move (const char *folder, const char *name, const char *other_folder, const char *other_name,
                                 GError **error);
char *elector_draft_folder_get_removed (const char *folder);

void elector_draft_folder_set_origin (const char *folder, const char *name, const ElectorProtocol *protocol,
                                      guint32 rules);
const ElectorProtocol *elector_draft_folder_get_origin (const char *folder, const char *name, guint32 *rules);

/* An id tells a draft from any earlier or later draft of the same name. */
char *elector_draft_folder_ensure_id (const char *folder, const char *name);
char *elector_draft_folder_find_id (const char *folder, const char *id);

char *elector_draft_read_file (GFile *file, gsize size_max, GError **error);
char *elector_draft_read_copy (GFile *file, GError **error);
char *elector_draft_name_add_suffix (const char *name, const char *suffix);
