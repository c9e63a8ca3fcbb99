/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Follows a simulation, and reports each key event once, in full and in order. */

#pragma once

#include "session/elector-simulation.h"

/* All zeros is a narrator that has reported nothing. */
typedef struct
{
  gboolean looks_ahead; /* It finds out who will still join a key event, which costs a second run. */
  guint n_told;         /* key events */
  const char *sentence; /* of the last of them; interned, like the next one */
  const char *headline;
  gboolean is_at_point; /* of the scenario, and has said so */
  guint event;          /* 1 + the position of the event that it has reported to a user who steps, or 0 */
} ElectorNarrator;

/* Returns the key events since the last call, and then who is in charge if that has changed; or NULL if there are none.
 * After a move back or a long jump, it returns only the key event at the cursor. The sentence of a scenario's point
 * comes last. While the user steps, the caption of the event at the cursor replaces the key events. */
char *elector_narrator_follow (ElectorNarrator *self, ElectorSimulation *simulation);
