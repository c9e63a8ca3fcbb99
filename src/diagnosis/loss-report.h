/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Why the leader was lost, in words: for the window, the terminal and a ticket. */

#pragma once

#include "diagnosis/what-if.h"

/* The losses of one cause. */
typedef struct
{
  ElectorLossCause cause;
  GArray *losses; /* of guint: indexes, by time */
  guint worst;    /* of these: the one that lasted longest */
  ElectorTime longest;
  ElectorTime leaderless; /* all together */
} ElectorLossGroup;

GPtrArray *elector_losses_group (ElectorClusterLog *log);
const char *elector_loss_cause_to_text (ElectorLossCause cause);
char *elector_loss_format (const ElectorLoss *self, const ElectorConfig *config);
char *elector_losses_format_headline (ElectorClusterLog *log);
char *elector_losses_format_answer (GPtrArray *groups);
char *elector_loss_format_conclusion (const ElectorLoss *self, const ElectorConfig *config,
                                      const ElectorWhatIf *what_if);
char *elector_losses_format_ticket (ElectorClusterLog *log, GPtrArray *groups, const ElectorLoss *loss,
                                    const ElectorWhatIf *what_if);
char *elector_cluster_log_format_notes (ElectorClusterLog *log);
