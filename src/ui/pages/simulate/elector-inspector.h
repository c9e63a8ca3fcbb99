/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One node under the magnifier: what it holds and what of that survives a crash, what has changed, whom it believes in
 * and why, what it waits for, and what is on its way to it. For a script, also its variables. */

#pragma once

#include "base/types.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_INSPECTOR (elector_inspector_get_type ())
G_DECLARE_FINAL_TYPE (ElectorInspector, elector_inspector, ELECTOR, INSPECTOR, ElectorView)

void elector_inspector_focus_values (ElectorInspector *self);
void elector_inspector_set_layout (ElectorInspector *self, GtkOrientation orientation, gboolean can_close);
void elector_inspector_set_node (ElectorInspector *self, ElectorNodeId node);
