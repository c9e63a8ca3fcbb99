/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The scenarios that come with the program. An id is a file's name without its ending. */

#pragma once

#include "run/elector-scenario.h"

char *elector_library_get_folder (const char *name);
char **elector_library_list_files (const char *folder_name, const char *ending);
char **elector_library_list_folder (const char *folder, const char *ending);
char **elector_library_list (void);
GFile *elector_library_find (const char *id);
ElectorScenario *elector_library_load (const char *id, GError **error);

/* The seed of a new run in the window. With it, Raft does not elect the highest id, as if that decided there too. */
#define ELECTOR_OPENING_SEED 7

ElectorScenario *elector_library_new_opening (void);

guint elector_library_get_tag_place (const char *tag);
const char *elector_library_tag_to_text (const char *tag);
