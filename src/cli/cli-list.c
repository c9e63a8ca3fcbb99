/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-list.h"

#include "base/units.h"
#include "cli/cli.h"
#include "core/parameter.h"
#include "protocols/registry.h"
#include "run/elector-library.h"

#include <glib/gi18n.h>

static json_t *
parameters_to_json (const ElectorProtocol *protocol)
{
  json_t *parameters = json_array ();

  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      const ElectorParameter *parameter = &protocol->parameters[i];
      json_t *object = json_pack ("{s:s}", "id", parameter->id);

      json_object_set_new (object, "summary", elector_json_string (_ (parameter->summary)));
      json_object_set_new (object, "default",
                           elector_json_take_string (elector_parameter_format (parameter, &parameter->standard)));
      json_object_set_new (object, "range", json_boolean (parameter->is_range));
      json_array_append_new (parameters, object);
    }
  return parameters;
}

static json_t *
rules_to_json (const ElectorProtocol *protocol)
{
  json_t *rules = json_array ();

  for (guint i = 0; i < protocol->n_rules; i++)
    {
      json_t *object = json_pack ("{s:s}", "id", protocol->rules[i].id);

      json_object_set_new (object, "summary", elector_json_string (_ (protocol->rules[i].summary)));
      json_object_set_new (object, "effect", elector_json_string (_ (protocol->rules[i].effect)));
      json_object_set_new (object, "title", elector_json_string (elector_rule_get_title (&protocol->rules[i])));
      json_object_set_new (object, "bug", json_boolean (elector_rule_is_bug (&protocol->rules[i])));
      json_array_append_new (rules, object);
    }
  return rules;
}

static json_t *
algorithms_to_json (void)
{
  json_t *algorithms = json_array ();

  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      json_t *object = json_pack ("{s:s}", "id", protocol->id);

      json_object_set_new (object, "summary", elector_json_string (_ (protocol->summary)));
      json_object_set_new (object, "parameters", parameters_to_json (protocol));
      json_object_set_new (object, "rules", rules_to_json (protocol));
      json_array_append_new (algorithms, object);
    }
  return algorithms;
}

static json_t *
network_to_json (void)
{
  json_t *object = json_object ();
  ElectorNetworkConfig network;

  elector_network_config_init (&network);
  json_object_set_new (object, "delay", elector_json_take_string (elector_format_range (&network.delay)));
  json_object_set_new (object, "loss", elector_json_take_string (elector_format_share (network.loss)));
  json_object_set_new (object, "duplicate", elector_json_take_string (elector_format_share (network.duplicate)));
  return object;
}

static json_t *
scenarios_to_json (void)
{
  g_auto (GStrv) ids = elector_library_list ();
  json_t *scenarios = json_array ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], &error);
      json_t *object = json_pack ("{s:o}", "id", elector_json_string (ids[i]));

      if (scenario == NULL)
        json_object_set_new (object, "error", elector_json_string (error->message));
      else
        {
          json_object_set_new (object, "title", elector_json_string (elector_scenario_get_title (scenario)));
          json_object_set_new (object, "description",
                               elector_json_string (elector_scenario_get_description (scenario)));
          json_object_set_new (object, "tag", elector_json_string (elector_scenario_get_tag (scenario)));
          json_object_set_new (object, "algorithm",
                               elector_json_string (elector_scenario_get_config (scenario)->protocol->id));
        }
      json_array_append_new (scenarios, object);
    }
  return scenarios;
}

static json_t *
experiments_to_json (void)
{
  guint n = 0;
  const ElectorPreset *presets = elector_experiment_get_presets (&n);
  json_t *experiments = json_array ();

  for (guint i = 0; i < n; i++)
    json_array_append_new (experiments, json_pack ("{s:s, s:o}", "id", presets[i].id, "question",
                                                   elector_json_string (_ (presets[i].question))));
  return experiments;
}

void
elector_cli_print_list_json (void)
{
  g_autoptr (json_t) object = json_pack ("{s:s}", "version", ELECTOR_VERSION);

  json_object_set_new (object, "algorithms", algorithms_to_json ());
  json_object_set_new (object, "network", network_to_json ());
  json_object_set_new (object, "scenarios", scenarios_to_json ());
  json_object_set_new (object, "experiments", experiments_to_json ());
  elector_cli_print_json (object, TRUE);
}
