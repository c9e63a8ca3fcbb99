/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts an incident into words. The text report, the JSON report and the window all use these sentences. They are plain,
 * translated text that may contain names from the logs. Free the results with g_free(). */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

char *elector_incident_format_clock (const ElectorIncident *self);
char *elector_incident_format_time (const ElectorIncident *self);
char *elector_incident_format_downtime (const ElectorIncident *self);
char *elector_incident_format_title (const ElectorIncident *self);
char *elector_incident_format_cause (const ElectorIncident *self);
char *elector_incident_format_observation (const ElectorIncident *self, const ElectorExclusion *exclusion);
char *elector_incident_format_exclusion (const ElectorIncident *self, const ElectorExclusion *exclusion);
char *elector_incident_format_contribution (const ElectorIncident *self);
gboolean elector_incident_begins_with_contribution (const ElectorIncident *self);
char *elector_incident_format_underlying (const ElectorIncident *self);
char *elector_incident_cite_reason (const ElectorIncident *self, ElectorLogSet *logs);
char *elector_incident_format_reason (const ElectorIncident *self, ElectorLogSet *logs);
char *elector_incident_format_blockage (const ElectorIncident *self, ElectorLogSet *logs);
char *elector_incident_format_rollback (const ElectorIncident *self, ElectorLogSet *logs);
char *elector_incident_format_aftermath (const ElectorIncident *self);
GPtrArray *elector_incident_list_evidence (const ElectorIncident *self);
GPtrArray *elector_incident_list_errors (const ElectorIncident *self);

char *elector_incident_fill_in (const ElectorIncident *self, const char *sentence);
char *elector_underlying_cause_format_member (const ElectorUnderlyingCause *underlying);
