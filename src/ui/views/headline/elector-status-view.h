/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The status of a header (outlook/header.h), with buttons for what would help and for going to an incident.
 * A scenario's instruction stands above it. */

#pragma once

#include "outlook/header.h"
#include "ui/widgets/elector-view.h"

typedef enum
{
  ELECTOR_STATUS_OUTLOOK,    /* the default */
  ELECTOR_STATUS_REMEDIES,   /* also the buttons, and screen readers hear of each change */
  ELECTOR_STATUS_VIOLATIONS, /* only what has happened, because the outlook would give a lesson's answer away */
  ELECTOR_STATUS_HIDDEN,
} ElectorStatusMode;

/* Whether an outlook is shown once it is ready. A recorded run has none. */
gboolean elector_status_mode_looks_ahead (ElectorStatusMode mode, ElectorSimulation *simulation);

#define ELECTOR_TYPE_STATUS_VIEW (elector_status_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorStatusView, elector_status_view, ELECTOR, STATUS_VIEW, ElectorView)

void elector_status_view_set_mode (ElectorStatusView *self, ElectorStatusMode mode);

/* outlook is the one that header was made from, or NULL. */
void elector_status_view_show (ElectorStatusView *self, const ElectorHeader *header, const ElectorOutlook *outlook);
void elector_status_view_set_heal_nearby (ElectorStatusView *self, gboolean has_heal_nearby);
