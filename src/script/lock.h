/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "script/script.h"

/* Returns a translated text on the first constant of a lock that is no valid declaration, or NULL. */
const char *elector_script_find_invalid_lock_constant (const ElectorScript *self, const char **constant);

/* Returns translated sentences on the constants of a lock that the program reads, or NULL. */
char *elector_script_format_lock_notes (const ElectorConfig *config);
