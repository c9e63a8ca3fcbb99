/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a run that was recorded has in the place of code and events. */

#pragma once

#include "diagnosis/losses.h"
#include "session/elector-simulation.h"
#include "ui/widgets/elector-view.h"

#include <adwaita.h>

/* The log of a member, at the line that decided what is told: for a run that was recorded, in the place of the code. */
#define ELECTOR_TYPE_LOG_LINES (elector_log_lines_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogLines, elector_log_lines, ELECTOR, LOG_LINES, ElectorView)

/* Why the leader was lost, in a run that was recorded: the causes, the costliest open, each with its cases. */
#define ELECTOR_TYPE_LOSS_LIST (elector_loss_list_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLossList, elector_loss_list, ELECTOR, LOSS_LIST, ElectorView)

void elector_loss_list_show_worst (ElectorSimulation *simulation);

/* What would have prevented a loss of the leader: the same fault with each setting that people change, and a text for
 * the ticket. */
#define ELECTOR_TYPE_WHAT_IF_WINDOW (elector_what_if_window_get_type ())
G_DECLARE_FINAL_TYPE (ElectorWhatIfWindow, elector_what_if_window, ELECTOR, WHAT_IF_WINDOW, AdwWindow)

ElectorWhatIfWindow *elector_what_if_window_present (GtkWindow *parent, ElectorClusterLog *log, guint loss,
                                                     ElectorSimulation *simulation);
GBytes *elector_what_if_window_print (ElectorWhatIfWindow *self, GError **error);
