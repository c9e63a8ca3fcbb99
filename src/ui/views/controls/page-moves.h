/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Going to what one looks for, back and forward, and beyond what is recorded: in small portions, so that the window
 * stays alive, and until anybody does anything else.
 *
 * A page that has it has actions: "moves.next" and "moves.previous" (guint landmark, guint type, guint node),
 * "moves.go-to-time" (gint64), "moves.go-to-start", "moves.go-to-end", and "moves.go", which asks where to; and the
 * keys for them. "moves.focus-play" puts the focus on start and pause. "moves.heal" heals the network. The
 * window's action "win.tell" (string) tells what a person should know. */

#pragma once

#include "session/elector-player.h"
#include "ui/views/controls/elector-controls.h"

/* What one looks for is searched for so long, in virtual time. */
#define ELECTOR_MOVES_LIMIT (60 * ELECTOR_SEC)
#define ELECTOR_MOVES_BEAT_LIMIT (25 * ELECTOR_SEC)

typedef struct
{
  ElectorPlayer *player;     /* owned, or NULL */
  GtkWidget *page;           /* borrowed */
  ElectorControls *controls; /* borrowed */
  ElectorTime end;           /* where "moves.go-to-end" goes; 0: to the end of the run */

  /* The search that goes on */
  guint idle;
  gboolean has_landmark; /* or only a time to get to */
  ElectorLandmark landmark;
  ElectorTime until;
  ElectorTime from;          /* where the search began */
  ElectorTime expected_time; /* where the cursor was left; if it is not there, somebody has moved it */
} ElectorMoves;

void elector_moves_install_actions (GtkWidgetClass *klass);
void elector_moves_init (ElectorMoves *self, GtkWidget *page, ElectorControls *controls);
void elector_moves_set_player (ElectorMoves *self, ElectorPlayer *player);
