/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The menus on the stage: what can be done to a node, a site, a link, a message, and the network. They are made when
 * they are opened, and gone when they are closed. */

#pragma once

#include "session/elector-simulation.h"
#include "elector-node-disc.h"

GtkWidget *elector_stage_menu_open (GtkWidget *parent, GMenu *model, ElectorSimulation *simulation,
                                    const GdkRectangle *rect, GtkPositionType side,
                                    const char *name);
void elector_stage_menu_allocate (GtkWidget *parent);
gboolean elector_stage_menu_is_outside (GtkEventController *controller);
void elector_stage_menu_popup_for_node (ElectorNodeDisc *view, ElectorSimulation *simulation, gboolean can_isolate);
GtkWidget *elector_stage_menu_popup_for_link (GtkWidget *stage, ElectorSimulation *simulation, const ElectorLink *link,
                                              double x, double y);
GtkWidget *elector_stage_menu_popup_for_message (GtkWidget *stage, ElectorSimulation *simulation, guint slot, double x,
                                                 double y);
void elector_stage_menu_popup_for_site (GtkWidget *stage, ElectorSimulation *simulation, guint site, double x, double y);
void elector_stage_menu_popup_for_stage (GtkWidget *stage, ElectorSimulation *simulation, double x, double y);
