/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The round-trip times between the sites of a forecast. A simulated run gets them as the delays of its links. */

#pragma once

#include "core/sites.h"
#include "run/elector-scenario.h"

#define ELECTOR_NO_DISTANCE (-1)

/* Each time is ELECTOR_NO_DISTANCE unless it was given. */
typedef struct
{
  ElectorSites sites; /* only their names and their number */
  ElectorTime common; /* between any two sites; with fewer than two sites, between any two members */
  ElectorTime pairs[ELECTOR_MAX_SITES][ELECTOR_MAX_SITES]; /* by site - 1, in both orders; these override common */
  guint n_servers[ELECTOR_MAX_SITES]; /* the real servers in each site, for which one simulated server stands */
} ElectorDistances;

/* sites may be NULL. */
void elector_distances_init (ElectorDistances *self, const ElectorSites *sites);

/* Reads "80ms" for all sites, or "US-AMS=90ms" for one pair. Errors: ELECTOR_ERROR. */
gboolean elector_distances_add (ElectorDistances *self, const char *text, GError **error);

/* Returns 0 if self is NULL, or if no time was given. */
ElectorTime elector_distances_get_longest (const ElectorDistances *self);

/* Gives the links of a scenario their delays. Its sites are matched with those of self by name. */
void elector_distances_apply (const ElectorDistances *self, ElectorScenarioParts *parts);

/* Lets faults that set a delay keep the distances: it adds those to their delays. */
void elector_distances_keep (const ElectorDistances *self, const ElectorConfig *config, GArray *faults);

/* Returns the texts that elector_distances_add() reads, with ";" between them. */
char *elector_distances_format (const ElectorDistances *self);

/* Returns the pairs of sites that have no time, like "US-SIN, AMS-SIN"; or NULL. */
char *elector_distances_list_missing (const ElectorDistances *self);

/* Returns translated sentences that state the times, and what is assumed for nodes in no site. servers is what
 * the real servers are called, or NULL. */
char *elector_distances_describe (const ElectorDistances *self, const ElectorConfig *config, const char *servers);
