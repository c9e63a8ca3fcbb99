/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A spin button for each site and role of a preset, and one for the replication factor of brokers.
 *
 * Signal "changed": the user has changed a number. */

#pragma once

#include "experiments/deployment/deployment.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_MEMBER_GRID (elector_member_grid_get_type ())
G_DECLARE_FINAL_TYPE (ElectorMemberGrid, elector_member_grid, ELECTOR, MEMBER_GRID, GtkBox)

/* Each preset keeps its numbers, also those of sites that are not shown. A site without any yet takes the number of
 * default members from the previous preset, or else has one. */
void elector_member_grid_show (ElectorMemberGrid *self, const ElectorSystemPreset *preset, guint n_sites);

/* Replaces the numbers of the preset that is shown by the nodes of config. The next call of the above shows them. */
void elector_member_grid_set_members (ElectorMemberGrid *self, const ElectorConfig *config);

/* The numbers of all presets. The next call of elector_member_grid_show() shows those that were restored. */
GHashTable *elector_member_grid_save (ElectorMemberGrid *self);
void elector_member_grid_restore (ElectorMemberGrid *self, GHashTable *saved);

/* Leaves empty sites out. Errors: those of elector_deployment_complete(). */
gboolean elector_member_grid_read (ElectorMemberGrid *self, ElectorDeployment *deployment, GError **error);

/* Sites count from 1. */
GtkSpinButton *elector_member_grid_get_button (ElectorMemberGrid *self, guint site, guint role);

/* NULL if the preset has no brokers. */
GtkSpinButton *elector_member_grid_get_factor_button (ElectorMemberGrid *self);
