/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "script/script.h"

/* Returns a translated text on the first constant of a lock that is no valid declaration, or NULL. */
const char *elector_script_find_invalid_lock_constant (const ElectorScript *self, const char **constant);

/* Whether a parameter of a lock declares its failover time or its handover time. */
gboolean elector_script_is_time_limit (const ElectorScript *self, const char *id);
