/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What several commands write as JSON. */

#include "cli/cli.h"

#include "cli/cli-nodes.h"
#include "cli/cli-terminal.h"
#include "core/given.h"
#include "core/node-ids.h"
#include "run/run-file.h"
#include "search/plan.h"

#include <string.h>

json_t *
elector_cli_json_node (const ElectorConfig *config, guint node)
{
  if (node == ELECTOR_NO_NODE && elector_config_has_ids (config))
    return json_null ();
  return json_integer (elector_config_get_id (config, node));
}

static json_t *
mask_to_json (const ElectorConfig *config, guint32 mask)
{
  json_t *nodes = json_array ();

  for (; mask != 0; mask &= mask - 1)
    json_array_append_new (nodes, elector_cli_json_node (config, (guint) __builtin_ctz (mask) + 1));
  return nodes;
}

void
elector_cli_add_value (json_t *object, const ElectorValue *value, const ElectorConfig *config, guint32 number)
{
  if (value->kind == ELECTOR_VALUE_NODE)
    json_object_set_new (object, value->id, elector_cli_json_node (config, number));
  else if (value->kind == ELECTOR_VALUE_NODES)
    json_object_set_new (object, value->id, mask_to_json (config, number));
  else if (value->kind == ELECTOR_VALUE_NUMBER && number == ELECTOR_VALUE_UNKNOWN)
    json_object_set_new (object, value->id, json_null ());
  else
    json_object_set_new (object, value->id, json_integer (number));
}

json_t *
elector_cli_criteria_to_json (guint32 criteria)
{
  json_t *ids = json_array ();

  for (guint criterion = 0; criterion < ELECTOR_CRITERION_CUSTOM; criterion++)
    if ((criteria >> criterion & 1) != 0)
      json_array_append_new (ids, json_string (elector_criterion_to_id (criterion)));
  return ids;
}

/* pretty: on many lines, for people. */
void
elector_cli_print_json (const json_t *root, gboolean pretty)
{
  g_autoptr (GString) text = g_string_sized_new (256);

  elector_json_dump (text, root, pretty ? JSON_INDENT (2) : JSON_COMPACT);
  elector_cli_print_data (g_string_append_c (text, '\n')->str);
}

/* --- What was run --- */

/* "heartbeat=200ms" becomes a member. */
static json_t *
settings_to_json (char **settings)
{
  json_t *object = json_object ();

  for (guint i = 0; settings[i] != NULL; i++)
    {
      char *value = strchr (settings[i], '=');

      *value++ = '\0';
      json_object_set_new (object, settings[i], elector_json_string (value));
    }
  return object;
}

/* JSON knows no integers above 2^63 - 1 here: those stay text. */
static json_t *
count_to_json (const char *word)
{
  guint64 number = g_ascii_strtoull (word, NULL, 10);

  return number <= G_MAXINT64 ? json_integer ((json_int_t) number) : json_string (word);
}

static json_t *
terms_to_json (const ElectorGivenNode *node)
{
  json_t *terms = json_array ();

  for (guint i = 0; i < node->n_runs; i++)
    for (guint32 k = 0; k < node->runs[i].count; k++)
      json_array_append_new (terms, json_integer (node->runs[i].term));
  return terms;
}

/* Adds the parts of the state that are given, in ring order: "logs" as lists of terms, "zxids", and the ids in "down". */
void
elector_cli_add_given (json_t *object, const ElectorConfig *config)
{
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    {
      json_t *values = NULL;

      if (!elector_config_has_given (config, part))
        continue;
      values = json_array ();
      for (guint position = 0; position < config->n_nodes; position++)
        {
          guint node = elector_config_get_ring_node (config, position);
          const ElectorGivenNode *given = &config->given->nodes[node - 1];

          if (part == ELECTOR_GIVEN_LOGS)
            json_array_append_new (values, terms_to_json (given));
          else if (part == ELECTOR_GIVEN_ZXIDS)
            json_array_append_new (values, json_integer ((gint64) given->zxid));
          else if (given->is_down)
            json_array_append_new (values, json_integer (elector_config_get_id (config, node)));
        }
      json_object_set_new (object, elector_given_part_to_id (part), values);
    }
}

/* Adds members that say what was run. run may be NULL. */
void
elector_cli_add_recipe (json_t *object, ElectorScenario *scenario, guint64 seed, ElectorRun *run)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  json_t *ids = NULL;

  for (guint i = 0; i < ELECTOR_N_RECIPE_ITEMS; i++)
    {
      g_auto (GStrv) words = elector_recipe_list ((ElectorRecipeItem) i, scenario, seed, run);
      const char *name = elector_recipe_item_to_id ((ElectorRecipeItem) i);

      if (i == ELECTOR_RECIPE_NODES || i == ELECTOR_RECIPE_SEED)
        json_object_set_new (object, name, count_to_json (words[0]));
      else if (i == ELECTOR_RECIPE_PARAMETERS || i == ELECTOR_RECIPE_NETWORK)
        json_object_set_new (object, name, settings_to_json (words));
      else if (i == ELECTOR_RECIPE_RULES || i == ELECTOR_RECIPE_FAULTS || i == ELECTOR_RECIPE_INTERVENTIONS)
        json_object_set_new (object, name, elector_json_strings (words));
      else
        json_object_set_new (object, name, elector_json_string (words[0])); /* null if there is none */
    }
  elector_cli_add_given (object, config);
  if (!elector_config_has_ids (config))
    return;
  ids = json_array ();
  for (guint i = 0; i < config->n_nodes; i++)
    json_array_append_new (ids, elector_cli_json_node (config, elector_config_get_ring_node (config, i)));
  json_object_set_new (object, "ids", ids);
}
