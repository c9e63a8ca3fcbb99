/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Replays all branches of a run with other code or with other settings. An ElectorRerun is an immutable copy of the
 * run's inputs, so any thread may use it. */

#pragma once

#include "run/elector-branches.h"

typedef struct ElectorRerun ElectorRerun;

typedef enum
{
  ELECTOR_RERUN_FOLLOW_LEADER = 1 << 0,   /* A fault of the leader strikes whoever leads in the new run. */
  ELECTOR_RERUN_DROP_CONDITIONS = 1 << 1, /* The actions that set delay, loss and stalls are left out. */
} ElectorRerunFlags;

typedef struct
{
  guint n_unfit;      /* actions that were left out, because their node is gone or they have no effect now */
  const char *notice; /* a translated sentence about actions that have changed their meaning, or NULL */
} ElectorRerunReport;

ElectorRerun *elector_rerun_new (ElectorBranches *branches, gboolean keeps_texts);
ElectorRerun *elector_rerun_new_for_scenario (ElectorScenario *scenario);
ElectorRerun *elector_rerun_ref (ElectorRerun *self);
void elector_rerun_unref (ElectorRerun *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorRerun, elector_rerun_unref)

ElectorScenario *elector_rerun_get_scenario (ElectorRerun *self);
void elector_rerun_restore_scenario (ElectorRerun *self, ElectorScenario *scenario);
char *elector_rerun_format_unfit (guint n_actions, guint n_planned);

ElectorBranches *elector_rerun_with_settings (ElectorRerun *self, ElectorScenario *settings, ElectorRerunFlags flags,
                                              ElectorRerunReport *report, GCancellable *cancellable);

ElectorScenario *elector_rerun_make_scenario (ElectorRerun *self, const ElectorProtocol *protocol, guint32 rules);
ElectorBranches *elector_rerun_make_branches (ElectorRerun *self, const ElectorProtocol *protocol, guint32 rules);
ElectorRun *elector_rerun_scout (ElectorRerun *self, const ElectorProtocol *protocol, guint32 rules, ElectorTime time,
                                 GCancellable *cancellable, GError **error);

ElectorTime elector_rerun_find_difference (ElectorTrace *one, ElectorTrace *other);
