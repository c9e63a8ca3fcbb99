/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a person can do to the system at the cursor, as the window offers it: one call, one intervention. Each of
 * these returns FALSE when it would change nothing, and then does nothing. */

#pragma once

#include "session/elector-simulation.h"

/* What gets through on a link. */
typedef enum
{
  ELECTOR_LINK_OPEN,
  ELECTOR_LINK_CLOSED_THERE, /* from the first node to the second nothing does */
  ELECTOR_LINK_CLOSED_BACK,
  ELECTOR_LINK_CLOSED,
  ELECTOR_LINK_SEPARATED, /* a partition runs through it, whether it is cut or not */
} ElectorLinkState;

ElectorLinkState elector_tools_get_link (const ElectorNetwork *network, ElectorNodeId from, ElectorNodeId to);

guint elector_tools_repeat_with (ElectorSimulation *simulation, ElectorScenarioParts *parts);
gboolean elector_tools_request (ElectorSimulation *simulation, ElectorFaultKind kind);
gboolean elector_tools_toggle_pause (ElectorSimulation *simulation, ElectorNodeId node);
gboolean elector_tools_toggle_link (ElectorSimulation *simulation, ElectorNodeId one, ElectorNodeId other);

gboolean elector_tools_isolate (ElectorSimulation *simulation, const gboolean *chosen, gboolean apply);
gboolean elector_tools_isolate_site (ElectorSimulation *simulation, guint site, gboolean apply);
gboolean elector_tools_crash_site (ElectorSimulation *simulation, guint site, gboolean crashes, gboolean apply);
gboolean elector_tools_partition (ElectorSimulation *simulation, const guint16 *groups);
gboolean elector_tools_set_quality (ElectorSimulation *simulation, const ElectorFault *fault);

GArray *elector_tools_list_stalls (const ElectorConfig *config);

void elector_tools_name_message (const ElectorState *state, guint slot, ElectorFault *fault);
