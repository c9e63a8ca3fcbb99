/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What rerun.c, which replays with other code, shares with rerun-settings.c. */

#pragma once

#include "run/actions.h"
#include "session/rerun.h"

#define ELECTOR_RERUN_NONE G_MAXUINT

typedef struct
{
  ElectorAction action;
  guint64 n_events;
  guint before; /* the index of the previous intervention, or ELECTOR_RERUN_NONE */
} ElectorRerunIntervention;

typedef struct
{
  char *name;
  guint last;     /* the index of its last intervention, or ELECTOR_RERUN_NONE */
  guint n_past;   /* how many of its interventions lie before its cursor */
  guint n_shared; /* how many it shares with its parent */
  ElectorTime time;
} ElectorRerunBranch;

struct ElectorRerun
{
  ElectorScenario *scenario;
  GArray *interventions; /* of ElectorRerunIntervention; each comes after its predecessor */
  GArray *branches;      /* of ElectorRerunBranch */
  guint current;
  gboolean forked;      /* see the property of ElectorBranches */
  gboolean keeps_texts; /* The title and the description are the user's own, and outlast a change. */
};

char *elector_rerun_format_changed (const char *name);
void elector_rerun_mark_changed (ElectorRerun *self, ElectorScenarioParts *parts);
ElectorRun *elector_rerun_make_original (ElectorRerun *self, const ElectorRerunBranch *branch);
ElectorBranches *elector_rerun_make_tree (ElectorRerun *self, GPtrArray *branches);
