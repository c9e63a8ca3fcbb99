/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Silent ticks. Some programs have one periodic timer, and count its ticks. A tick is silent if it has no visible
 * effect and starts the timer again. A search may treat all silent ticks, and the one that ends them, as one step. */

#pragma once

#include "core/record.h"

/* So many ticks are one step at most. */
#define ELECTOR_MAX_SILENT_TICKS 2000

/* Whether other nodes or a property can notice an effect of a step. */
static inline gboolean
elector_effect_is_visible (const ElectorRecord *self)
{
  return self->kind != ELECTOR_RECORD_STEP && self->kind != ELECTOR_RECORD_SET_TIMER
         && self->kind != ELECTOR_RECORD_STOP_TIMER && self->kind != ELECTOR_RECORD_REMARK;
}
