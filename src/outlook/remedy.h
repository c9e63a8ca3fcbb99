/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Private to this folder. */

#pragma once

#include "outlook/trial.h"

/* Returns a smallest set of faults that undo active ones, after which a trial finds the cluster working; or an empty
 * one. If there are too many sets to try, no single fault can be left out of the one that is returned, as far as the
 * allowance reaches. */
GArray *elector_remedy_find (const ElectorWorld *world, ElectorRange usual_delay, GCancellable *cancellable);

gboolean elector_remedy_has (const GArray *remedy, ElectorFaultKind kind);
