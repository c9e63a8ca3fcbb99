/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What would have prevented a loss of the leader: the same fault with each setting that people change, and a text for
 * the ticket. */

#pragma once

#include "import/elector-cluster-log.h"
#include "session/elector-simulation.h"

#include <adwaita.h>

#define ELECTOR_TYPE_WHAT_IF_WINDOW (elector_what_if_window_get_type ())
G_DECLARE_FINAL_TYPE (ElectorWhatIfWindow, elector_what_if_window, ELECTOR, WHAT_IF_WINDOW, AdwWindow)

ElectorWhatIfWindow *elector_what_if_window_present (GtkWindow *parent, ElectorClusterLog *log, guint loss,
                                                     ElectorSimulation *simulation);
GBytes *elector_what_if_window_print (ElectorWhatIfWindow *self, GError **error);
