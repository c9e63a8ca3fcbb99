/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The state of a cluster at the last line of its logs, and the repairs that would restore a majority. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

/* Faults that can be repaired. No member is in both sets. */
typedef struct
{
  ElectorNodeSet down;
  ElectorNodeSet unresponsive; /* These members may be dead, frozen or cut off. */
  GPtrArray *links;            /* of ElectorBrokenLink, by time */
} ElectorClusterFaults;

typedef struct
{
  guint leader;                  /* the last known leader, or 0 if there is none or it was lost */
  gboolean is_confirmed;         /* The lines show that it still leads. */
  const ElectorIncident *outage; /* the last incident if it has no successor, or NULL */
  ElectorNodeSet second_leaders;
  guint unaccounted; /* a leader that the last incident replaced, and of which no line shows what became; or 0 */
  ElectorNodeSet campaigning; /* the running members that miss the leader, while the cluster has one */
  ElectorNodeSet removed;     /* those of the members that are down that were removed */
  ElectorNodeSet exited;      /* the members that exited, and whose filtered logs may hide a later start */
  ElectorClusterFaults faults;
} ElectorFinalState;

void elector_final_state_init (ElectorFinalState *self, const ElectorClusterReport *report);
void elector_final_state_clear (ElectorFinalState *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorFinalState, elector_final_state_clear)

/* Whether a member or a link needs repair, or the cluster has lost its leader or has two. */
gboolean elector_final_state_needs_action (const ElectorFinalState *self, const ElectorCluster *cluster);

/* Returns how many voters the best connected one lacks for a majority, or 0 if the members do not vote. If that is one,
 * adds to ways, unless it is NULL, each fault whose repair alone restores a majority. */
guint elector_final_state_find_repairs (const ElectorFinalState *self, const ElectorClusterReport *report,
                                        ElectorClusterFaults *ways);
