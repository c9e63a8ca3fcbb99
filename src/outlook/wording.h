/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The outlook in words. Private to this folder. */

#pragma once

#include "outlook/measurement.h"

/* All that is known when the text is written. */
typedef struct
{
  const ElectorWorld *world;
  const ElectorOutlookMeasurement *measurement;
  ElectorOutlook *outlook;
  const ElectorLinkConfig *slow_link;  /* the one link whose delay is to blame, or NULL */
  const ElectorLinkConfig *lossy_link; /* likewise its loss */
  gboolean is_takeover;                /* The next change of leader interrupts nothing. */
  gboolean is_forecast;                /* The leader has yet to keep changing, or the followers to keep timing out. */
  gboolean has_had_holder;             /* It is a lease between two holders. */
  gboolean omits_rate;                 /* as in the request */
  gboolean has_wrong_result;           /* likewise */
  gboolean has_hung;                   /* The program failed by not answering. */
  guint n_lost_by_settings;            /* see elector_settings_count_lost_writes() */
} ElectorFindings;

typedef enum
{
  ELECTOR_WORKS_NOW,
  ELECTOR_WORKS_BUT_CANNOT_ELECT,
  ELECTOR_WORKS_BUT_CANNOT_APPOINT,
  ELECTOR_WORKS_AT_RISK,
  ELECTOR_WORKS_AFTER_ELECTION,
  ELECTOR_WORKS_AFTER_ACQUISITION,
  ELECTOR_WORKS_LATER,
} ElectorWorkingKind;

/* Returns the sentence which says that the cluster works or will work, translated. No other sentence may say so. */
const char *elector_findings_describe_working (const ElectorFindings *self, ElectorWorkingKind kind);

/* Sets the outlook's text and detail. */
void elector_findings_write (const ElectorFindings *self);

/* Returns the sentences about a controller and its replicas, which may be none. The cluster is not unstable. */
char *elector_findings_describe_replicas (const ElectorFindings *self);

/* Appends a sentence, which may be empty, with a space if text precedes it. */
void elector_outlook_append_sentence (GString *text, const char *sentence);

/* Whether a write to the present leader waits for an in-sync replica that does not fetch. */
gboolean elector_findings_delay_writes (const ElectorFindings *self);
