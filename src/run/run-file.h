/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Runs as text: the scenario, and what was done to it in each of its branches. Nothing that follows from these is
 * written. A text that is a scenario is a run to which nothing was done. */

#pragma once

#include "run/elector-branches.h"

void elector_run_file_set (GKeyFile *keys, const char *group, const char *key, char *value);
char *elector_run_file_format (ElectorBranches *branches);
ElectorBranches *elector_run_file_parse (const char *data, gssize length, const char *name, GError **error);

ElectorBranches *elector_run_file_load (GFile *file, GError **error);
ElectorBranches *elector_run_file_load_for (GFile *file, const ElectorProtocol *algorithm, GError **error);
gboolean elector_run_file_save (GFile *file, const char *text, GError **error);
gboolean elector_run_file_has_group (const char *data, gssize length, const char *group);

/* What was run, in the words of the file and the command line: results begin with it, so that anybody can repeat
 * them. */
typedef enum
{
  ELECTOR_RECIPE_VERSION, /* of the program */
  ELECTOR_RECIPE_ALGORITHM,
  ELECTOR_RECIPE_NODES,
  ELECTOR_RECIPE_SEED,
  ELECTOR_RECIPE_RULES,
  ELECTOR_RECIPE_PARAMETERS, /* all of them, as "heartbeat=200ms" */
  ELECTOR_RECIPE_NETWORK,    /* likewise */
  ELECTOR_RECIPE_FAULTS,     /* of the scenario */
  ELECTOR_RECIPE_INTERVENTIONS, /* what the person did, as in a saved run */
  ELECTOR_RECIPE_UNTIL,
  ELECTOR_N_RECIPE_ITEMS
} ElectorRecipeItem;

const char *elector_recipe_item_to_id (ElectorRecipeItem item);
GStrv elector_recipe_list (ElectorRecipeItem item, ElectorScenario *scenario, guint64 seed, ElectorRun *run);

char *elector_recipe_format_ids (void);
char *elector_recipe_format (ElectorScenario *scenario, guint64 seed, ElectorRun *run);
void elector_recipe_append_node_ids (GString *csv, const ElectorConfig *config);
char *elector_recipe_format_run (ElectorRun *run, ElectorTime until);
