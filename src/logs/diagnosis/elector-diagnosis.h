/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The diagnosis of a set of logs: for each cluster its leadership timeline, incidents with their causes and advice,
 * warnings and violations. It is immutable, so any thread may read it. cluster-text.h and incident-text.h put it into
 * words. */

#pragma once

#include "logs/diagnosis/violations.h"
#include "logs/diagnosis/warnings.h"
#include "logs/diagnosis/workarounds.h"
#include "logs/import/log-set.h"

#define ELECTOR_INCIDENT_MAX_ERRORS 3

typedef struct _ElectorClusterReport ElectorClusterReport;
typedef struct _ElectorIncident ElectorIncident;

/* Whether writes that a leader had accepted were lost in an incident. */
typedef enum
{
  ELECTOR_WRITE_LOSS_NONE, /* No line points to a loss. */
  ELECTOR_WRITE_LOSS_POSSIBLE,
  ELECTOR_WRITE_LOSS_CERTAIN,
} ElectorWriteLoss;

/* What happened in a lower layer while a lock could not be renewed. */
typedef struct
{
  const ElectorClusterReport *report; /* NULL: nothing that the logs show */
  const ElectorIncident *incident;    /* a loss of that cluster's leader, or else NULL and */
  const ElectorFact *stall;           /* a slow disk sync of one of its members */
} ElectorUnderlyingCause;

struct _ElectorIncident
{
  const ElectorClusterReport *report;
  const ElectorVacancy *vacancy;
  ElectorCauseFinding finding;
  ElectorUnderlyingCause underlying;
  const ElectorWorkaround *workaround;     /* or NULL */
  const ElectorFact *reason;               /* the line that states what went wrong, or NULL */
  const ElectorFact *blocked;              /* the line that states why no member took over, or NULL */
  const ElectorMonitorView *shortage;      /* Too few monitors answered the writer of that line; or NULL. */
  const ElectorMonitorView *open_shortage; /* likewise at the last line, if there is no successor */
  const ElectorFact *synchronous;  /* the line that shows that the old leader waited for its successor, or NULL */
  const ElectorFact *rollback;     /* the line in which a member discards writes afterwards, or NULL */
  gboolean came_back_empty;        /* that member is the leader, which restarted without any data */
  const ElectorFact *unreplicated; /* the line that shows the successor cut off from the running leader, or NULL */
  gboolean may_still_lead;         /* no line shows what became of the replaced leader */
  const ElectorFact *aftermath;    /* the old leader's process ends after it may have been replaced; or NULL */
  ElectorTime write_downtime;      /* lines show that writes were rejected for so long; 0: they do not tell */
  guint n_errors;                  /* 0 unless the cause is unknown */
  const ElectorFact *errors[ELECTOR_INCIDENT_MAX_ERRORS]; /* the nearest in time, recognized or not, by time */
};

struct _ElectorClusterReport
{
  const ElectorCluster *cluster;
  ElectorLeadership *leadership;
  GArray *incidents;            /* of ElectorIncident, one for each vacancy and in the same order */
  GPtrArray *warnings;          /* of ElectorWarning */
  GPtrArray *distinct_warnings; /* those that people are shown: one for each member that was down */
  GArray *violations;           /* of ElectorViolation */
  ElectorWorkarounds *workarounds;
  gboolean needs_action;                     /* at the end; see final-state.h */
  const ElectorClusterReport *failing_layer; /* a cluster of a lower layer that needs action at the end, or NULL */
};

#define ELECTOR_TYPE_DIAGNOSIS (elector_diagnosis_get_type ())
G_DECLARE_FINAL_TYPE (ElectorDiagnosis, elector_diagnosis, ELECTOR, DIAGNOSIS, GObject)

ElectorDiagnosis *elector_diagnosis_new (ElectorLogSet *logs, GCancellable *cancellable, GError **error);
ElectorLogSet *elector_diagnosis_get_logs (ElectorDiagnosis *self);
GPtrArray *elector_diagnosis_get_reports (ElectorDiagnosis *self);
GPtrArray *elector_diagnosis_list_reports_for_reading (ElectorDiagnosis *self);

static inline const ElectorIncident *
elector_cluster_report_get_incident (const ElectorClusterReport *self, guint i)
{
  return &g_array_index (self->incidents, ElectorIncident, i);
}

gboolean elector_incident_is_only_lost_contact (const ElectorIncident *self);
gboolean elector_incident_shows_election (const ElectorIncident *self);
const ElectorFact *elector_incident_get_rollback (const ElectorIncident *self);
ElectorWriteLoss elector_incident_get_write_loss (const ElectorIncident *self, guint *member);
