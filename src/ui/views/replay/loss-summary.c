/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "loss-summary.h"

#include "logs/diagnosis/cluster-text.h"
#include "logs/diagnosis/incident-text.h"
#include "logs/diagnosis/text-report.h"
#include "logs/replay/elector-replay.h"

char *
elector_loss_summary_format_headline (ElectorRecording *recording)
{
  const ElectorIncident *incident = elector_replay_get_incident (ELECTOR_REPLAY (recording));

  if (incident != NULL)
    return elector_incident_format_title (incident);
  return elector_cluster_report_format_answer (elector_replay_get_report (ELECTOR_REPLAY (recording)));
}

char *
elector_loss_summary_format_answer (ElectorRecording *recording)
{
  const ElectorIncident *incident = elector_replay_get_incident (ELECTOR_REPLAY (recording));
  g_autofree char *label = incident != NULL ? elector_cause_finding_format_label (&incident->finding) : NULL;

  return label != NULL ? g_strconcat (label, ".", NULL) : NULL;
}
