/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The status: whether the cluster works, why not, and buttons with what would help (outlook/outlook.h). Its menu button
 * lists the verdicts of the monitor. */

#pragma once

#include "ui/widgets/elector-view.h"

typedef enum
{
  ELECTOR_STATUS_OUTLOOK,    /* the default */
  ELECTOR_STATUS_REMEDIES,   /* also the remedies, and screen readers hear of each change */
  ELECTOR_STATUS_VIOLATIONS, /* only what has happened, because the outlook would give a lesson's answer away */
  ELECTOR_STATUS_HIDDEN,
} ElectorStatusMode;

#define ELECTOR_TYPE_STATUS_VIEW (elector_status_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorStatusView, elector_status_view, ELECTOR, STATUS_VIEW, ElectorView)

void elector_status_view_set_mode (ElectorStatusView *self, ElectorStatusMode mode);
