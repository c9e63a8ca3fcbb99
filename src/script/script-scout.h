/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What search/scouts.h needs of a Python program. */

#pragma once

#include "script/reply-pool.h"
#include "script/script.h"

/* While a script has a pool, it shares its replies there, and asks its own process only for those that are missing. The
 * CPU time of a reply from the pool counts as its own. pool is borrowed, and may be NULL. */
void elector_script_set_pool (ElectorScript *self, ElectorReplyPool *pool);
ElectorPoolUse elector_script_get_pool_use (ElectorScript *self);

/* The memory of its cached steps and its texts, in bytes. */
gsize elector_script_measure_cache (ElectorScript *self);

/* Returns a copy of a script that shares only the pool with it. It has its own process, cache and texts, and borrows
 * the description. Cancelling ends a slow step. */
ElectorScript *elector_script_new_scout (ElectorScript *origin, ElectorReplyPool *pool, GCancellable *cancellable);
void elector_script_free_scout (ElectorScript *self);

/* Lets a scout's script run again after a cancelled step, and keeps it near a size in bytes. No world of it may be used
 * afterwards. */
void elector_script_prepare_scout (ElectorScript *self, gsize size);
