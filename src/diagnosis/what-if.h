/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What would have prevented a loss: the same fault, simulated many times with each setting that people change. */

#pragma once

#include "diagnosis/losses.h"

/* So many runs of each setting. */
#define ELECTOR_WHAT_IF_RUNS 200

typedef enum
{
  ELECTOR_REMEDY_NONE, /* as it was */
  ELECTOR_REMEDY_PRE_VOTE,
  ELECTOR_REMEDY_LONGER,
  ELECTOR_REMEDY_SHORTER,
  ELECTOR_N_REMEDIES
} ElectorRemedyKind;

typedef struct
{
  ElectorRemedyKind kind;
  char *option;           /* as the system calls it; NULL: as it was */
  guint n_lost;           /* runs in which the leader was lost */
  ElectorTime leaderless; /* for how long, in the middle one of all runs */
  ElectorRun *typical;    /* that one; its nodes have the names of the logs */
} ElectorRemedy;

typedef struct
{
  ElectorLoss loss;
  ElectorTime begins; /* the fault, in every run */
  ElectorTime ends;
  guint n_runs;
  GArray *remedies; /* of ElectorRemedy, as it was first */
} ElectorWhatIf;

gboolean elector_what_if_is_possible (const ElectorLoss *loss);
ElectorWhatIf *elector_what_if_new (ElectorClusterLog *log, const ElectorLoss *loss, guint n_runs,
                                    GCancellable *cancellable, GError **error);
void elector_what_if_free (ElectorWhatIf *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorWhatIf, elector_what_if_free)

const ElectorRemedy *elector_what_if_find_best (const ElectorWhatIf *self);
const char *elector_remedy_get_name (const ElectorRemedy *self);
char *elector_remedy_format_loss (const ElectorRemedy *self);
char *elector_what_if_format_headline (const ElectorWhatIf *self);
char *elector_what_if_format_fault (const ElectorWhatIf *self, ElectorClusterLog *log);
