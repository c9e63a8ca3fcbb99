/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts the advice for an incident into words. The sentences are plain, translated text that may contain names from the
 * logs. Free the results with g_free(). */

#pragma once

#include "logs/diagnosis/final-state.h"

char *elector_incident_format_next_step (const ElectorIncident *self);
char *elector_incident_format_monitor_repairs (const ElectorIncident *self);
char *elector_incident_format_fix (const ElectorIncident *self);
char *elector_incident_format_workaround (const ElectorIncident *self);
gboolean elector_incident_has_trade_off (const ElectorIncident *self);
gboolean elector_incident_has_poor_trade_off (const ElectorIncident *self);
char *elector_cluster_report_format_repairs (const ElectorClusterReport *self, const ElectorFinalState *state);
char *elector_incident_format_remedy (const ElectorIncident *self);
