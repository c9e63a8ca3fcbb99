/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "core/protocol.h"

/* Returns translated sentences on the constants of a lock that count as the program's own, or NULL. */
char *elector_script_format_lock_notes (const ElectorConfig *config);
