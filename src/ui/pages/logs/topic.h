/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A topic is one thing that the user can select in a diagnosis, in its list or in its timeline. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

typedef enum
{
  ELECTOR_TOPIC_VIOLATION,
  ELECTOR_TOPIC_INCIDENT,
  ELECTOR_TOPIC_WARNING,
  ELECTOR_TOPIC_NOTES,   /* caveats, missing logs and notes on the input */
  ELECTOR_TOPIC_FILES,   /* which files were used */
  ELECTOR_TOPIC_TENURE,  /* a period in which a member led */
  ELECTOR_TOPIC_GAP,     /* a period that a member's log does not cover; without a member, one with no known leader */
  ELECTOR_TOPIC_ABSENCE, /* a period in which a member was down; its subject is the ElectorMemberProcess before it */
  ELECTOR_TOPIC_SECOND_LEADER, /* a period in which a member acted beside the leader */
} ElectorTopicKind;

typedef struct
{
  ElectorTopicKind kind;
  guint member; /* or 0 */
  gint64 from;  /* the period that it concerns; both are ELECTOR_UNKNOWN_TIME for notes and files */
  gint64 to;
  gconstpointer
      subject; /* the ElectorViolation, ElectorIncident, ElectorWarning, ElectorTenure or, for files, ElectorLogSet */
  const ElectorFact *fact; /* the selected line of a warning, or the one that shows an absence or a second leader */
} ElectorTopic;

/* The list of a report: violations, incidents, warnings, notes if there are any, and files if there are several. */
guint elector_topic_count (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report);
ElectorTopic elector_topic_get (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report, guint position);
ElectorTopic elector_topic_for_incident (const ElectorIncident *incident);
guint elector_topic_get_position (const ElectorTopic *self, const ElectorClusterReport *report);

char *elector_topic_format_title (const ElectorTopic *self, const ElectorClusterReport *report);
char *elector_topic_format_subtitle (const ElectorTopic *self, const ElectorClusterReport *report);
char **elector_topic_list_caveats (const ElectorClusterReport *report);
char **elector_topic_list_notes (ElectorDiagnosis *diagnosis, const ElectorClusterReport *report);
GPtrArray *elector_topic_list_evidence (const ElectorTopic *self, const ElectorClusterReport *report);
GPtrArray *elector_topic_list_context (const ElectorTopic *self, const ElectorClusterReport *report, guint *n_all);
