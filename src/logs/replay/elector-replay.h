/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A replay turns a diagnosed cluster, or one of its incidents, into a recording that can be played like a run. */

#pragma once

#include "logs/replay/replay-trace.h"
#include "run/elector-recording.h"

/* The most log lines that the replay of a whole cluster can have. */
#define ELECTOR_REPLAY_LINES_MAX 1000000

#define ELECTOR_TYPE_REPLAY (elector_replay_get_type ())
G_DECLARE_FINAL_TYPE (ElectorReplay, elector_replay, ELECTOR, REPLAY, GObject)

ElectorReplay *elector_replay_new (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report, GError **error);
ElectorReplay *elector_replay_new_for_incident (ElectorDiagnosis *diagnosis, const ElectorIncident *incident,
                                                GError **error);

ElectorDiagnosis *elector_replay_get_diagnosis (ElectorReplay *self);
const ElectorClusterReport *elector_replay_get_report (ElectorReplay *self);
const ElectorIncident *elector_replay_get_incident (ElectorReplay *self);
GArray *elector_replay_get_sources (ElectorReplay *self);
guint elector_replay_find_source (ElectorReplay *self, guint position);
