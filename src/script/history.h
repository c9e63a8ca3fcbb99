/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The input histories of the nodes of a stateful program. A history is its last input and the history before that, and
 * begins with the opening of an instance. Its id is a hash of all of this, so it is the same in every process. */

#pragma once

#include "base/rng.h"

typedef struct
{
  guint64 id;          /* never 0 */
  guint64 parent;      /* 0: this is the opening, and fields is the text of its members */
  guint64 fingerprint; /* a hash of the one that the program reported after this input; 0: none */
  guint32 essence;     /* a hash of the reply */
  guint32 seed;
  guint32 fields; /* This and the next three are as in ElectorScriptKey. */
  ElectorNodeId peer;
  guint8 kind;
  guint8 which;
} ElectorInputHistory;

typedef struct ElectorInputHistories ElectorInputHistories;

ElectorInputHistories *elector_input_histories_new (void);
void elector_input_histories_free (ElectorInputHistories *self);
guint elector_input_histories_count (const ElectorInputHistories *self);

/* Returns NULL if the id is unknown. */
const ElectorInputHistory *elector_input_histories_find (const ElectorInputHistories *self, guint64 id);

/* Copies history, unless its id is known. Returns the stored one. */
const ElectorInputHistory *elector_input_histories_add (ElectorInputHistories *self,
                                                        const ElectorInputHistory *history);

/* Returns the first history that was passed with this fingerprint and this disk. */
const ElectorInputHistory *elector_input_histories_find_equal (ElectorInputHistories *self,
                                                               const ElectorInputHistory *history, guint32 disk);

/* Whether the last input of a history is a timer that got another reply just before, from the same fingerprint. */
gboolean elector_input_histories_reveal_clock (const ElectorInputHistories *self, const ElectorInputHistory *history);
