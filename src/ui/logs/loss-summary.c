/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "loss-summary.h"

#include "diagnosis/loss-report.h"
#include "import/elector-cluster-log.h"

char *
elector_loss_summary_format_headline (ElectorRecording *recording)
{
  return elector_losses_format_headline (ELECTOR_CLUSTER_LOG (recording));
}

char *
elector_loss_summary_format_answer (ElectorRecording *recording)
{
  g_autoptr (GPtrArray) groups = elector_losses_group (ELECTOR_CLUSTER_LOG (recording));

  return elector_losses_format_answer (groups);
}
