/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The runs of a showdown as they are at some time, to be written down whatever becomes of it. */

#pragma once

#include "session/elector-showdown.h"

typedef struct
{
  char *name; /* of the algorithm, translated, or of the branch */
  ElectorRun *run;
  ElectorTrace *trace; /* of the run, which may have forgotten it since */
} ElectorShowdownSide;

typedef struct
{
  char *title;      /* of the script, translated, or NULL */
  ElectorTime time; /* where the cursor is */
  ElectorTime end;  /* up to there all runs are recorded */
  guint n_sides;
  ElectorShowdownSide sides[ELECTOR_SHOWDOWN_MAX];
} ElectorShowdownShot;

ElectorShowdownShot *elector_showdown_shot_new (ElectorShowdown *showdown);
void elector_showdown_shot_free (ElectorShowdownShot *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorShowdownShot, elector_showdown_shot_free)

void elector_showdown_side_get_state (const ElectorShowdownSide *self, ElectorTime time, ElectorState *state);
char *elector_showdown_shot_to_csv (const ElectorShowdownShot *self, ElectorTime time);
