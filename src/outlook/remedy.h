/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What would cure a cluster: undoing faults (remedy.c), or repeating the run with other settings (settings.c). Private
 * to this folder. */

#pragma once

#include "outlook/measurement.h"

/* Returns a set of faults that undo active ones, and cure the world; or an empty one. It is a smallest set if the
 * allowance suffices to try all smaller ones. */
GArray *elector_remedy_find (const ElectorWorld *world, ElectorRange usual_delay, ElectorCureGoal goal,
                             ElectorAllowance *allowance);

gboolean elector_remedy_has (const GArray *remedy, ElectorFaultKind kind);

/* Returns the kind of loss that an explanation names: PACKET_LOSS if the remedy ends that, and otherwise LOSS. */
ElectorFaultKind elector_remedy_get_loss (const GArray *remedy);

/* Finds a link whose own loss or delay, as kind says, is worse than the network's, and is all that needs to be undone
 * of that kind, together with the rest of the remedy. Returns it, borrowed from the world; or NULL. */
const ElectorLinkConfig *elector_remedy_find_link (const ElectorWorld *world, const GArray *remedy,
                                                   ElectorFaultKind kind, ElectorCureGoal goal,
                                                   ElectorAllowance *allowance);

/* Finds the best settings for a run whose world has been measured. */
ElectorOutlookSettings elector_settings_find (const ElectorOutlookRequest *request,
                                              const ElectorOutlookMeasurement *measurement, guint min_copies,
                                              ElectorAllowance *allowance);

/* Finds options without which a run has no wrong read. It has had n_events so far. */
ElectorOutlookSettings elector_settings_find_for_reads (const ElectorOutlookRequest *request, guint64 n_events,
                                                        GCancellable *cancellable);

/* Returns the options that settings turn on although they can lose acknowledged writes, as bits. */
guint32 elector_settings_get_risky_rules (const ElectorOutlookSettings *self, const ElectorConfig *config);

/* Returns how many acknowledged writes the run loses with such options; 0 without any, or if that is unknown. */
guint elector_settings_count_lost_writes (const ElectorOutlookSettings *self, const ElectorOutlookRequest *request,
                                          GCancellable *cancellable);

/* Begins to repeat a run with a configuration, as a trial. The world borrows the request's faults. */
void elector_outlook_request_begin (const ElectorOutlookRequest *self, const ElectorConfig *config,
                                    ElectorWorld *world);
