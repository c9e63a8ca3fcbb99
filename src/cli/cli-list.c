/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-list.h"

#include "base/units.h"
#include "cli/cli.h"
#include "protocols/registry.h"
#include "run/elector-library.h"

#include <glib/gi18n.h>

/* Opens the object of an array item. */
static void
begin_item (JsonBuilder *builder, const char *id)
{
  json_builder_begin_object (builder);
  elector_cli_add_string (builder, "id", id);
}

static void
add_parameters (JsonBuilder *builder, const ElectorProtocol *protocol)
{
  elector_cli_begin_array (builder, "parameters");
  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      const ElectorParameter *parameter = &protocol->parameters[i];
      g_autofree char *standard = elector_format_range (&parameter->standard);

      begin_item (builder, parameter->id);
      elector_cli_add_string (builder, "summary", _ (parameter->summary));
      elector_cli_add_string (builder, "default", standard);
      elector_cli_add_boolean (builder, "range", parameter->is_range);
      json_builder_end_object (builder);
    }
  json_builder_end_array (builder);
}

static void
add_rules (JsonBuilder *builder, const ElectorProtocol *protocol)
{
  elector_cli_begin_array (builder, "rules");
  for (guint i = 0; i < protocol->n_rules; i++)
    {
      begin_item (builder, protocol->rules[i].id);
      elector_cli_add_string (builder, "summary", _ (protocol->rules[i].summary));
      elector_cli_add_string (builder, "effect", _ (protocol->rules[i].effect));
      json_builder_end_object (builder);
    }
  json_builder_end_array (builder);
}

static void
add_algorithms (JsonBuilder *builder)
{
  elector_cli_begin_array (builder, "algorithms");
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      begin_item (builder, protocol->id);
      elector_cli_add_string (builder, "summary", _ (protocol->summary));
      add_parameters (builder, protocol);
      add_rules (builder, protocol);
      json_builder_end_object (builder);
    }
  json_builder_end_array (builder);
}

static void
add_network (JsonBuilder *builder)
{
  ElectorNetworkConfig network;
  g_autofree char *delay = NULL;
  g_autofree char *loss = NULL;
  g_autofree char *duplicate = NULL;

  elector_network_config_init (&network);
  delay = elector_format_range (&network.delay);
  loss = elector_format_share (network.loss);
  duplicate = elector_format_share (network.duplicate);
  json_builder_set_member_name (builder, "network");
  json_builder_begin_object (builder);
  elector_cli_add_string (builder, "delay", delay);
  elector_cli_add_string (builder, "loss", loss);
  elector_cli_add_string (builder, "duplicate", duplicate);
  json_builder_end_object (builder);
}

static void
add_scenarios (JsonBuilder *builder)
{
  g_auto (GStrv) ids = elector_library_list ();

  elector_cli_begin_array (builder, "scenarios");
  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], &error);

      begin_item (builder, ids[i]);
      if (scenario == NULL)
        elector_cli_add_string (builder, "error", error->message);
      else
        {
          elector_cli_add_string (builder, "title", elector_scenario_get_title (scenario));
          elector_cli_add_string (builder, "description", elector_scenario_get_description (scenario));
          elector_cli_add_string (builder, "tag", elector_scenario_get_tag (scenario));
          elector_cli_add_string (builder, "algorithm", elector_scenario_get_config (scenario)->protocol->id);
        }
      json_builder_end_object (builder);
    }
  json_builder_end_array (builder);
}

static void
add_experiments (JsonBuilder *builder)
{
  guint n = 0;
  const ElectorPreset *presets = elector_experiment_get_presets (&n);

  elector_cli_begin_array (builder, "experiments");
  for (guint i = 0; i < n; i++)
    {
      begin_item (builder, presets[i].id);
      elector_cli_add_string (builder, "question", _ (presets[i].question));
      json_builder_end_object (builder);
    }
  json_builder_end_array (builder);
}

void
elector_cli_print_list_json (void)
{
  g_autoptr (JsonBuilder) builder = json_builder_new ();

  json_builder_begin_object (builder);
  elector_cli_add_string (builder, "version", ELECTOR_VERSION);
  add_algorithms (builder);
  add_network (builder);
  add_scenarios (builder);
  add_experiments (builder);
  json_builder_end_object (builder);
  elector_cli_print_json (builder, TRUE);
}
