/* SPDX-License-Identifier: GPL-3.0-or-later */

/* elector-cli list: the names that the other commands take. */

#include "cli/cli.h"

#include "base/error.h"
#include "base/units.h"
#include "cli/cli-forecast.h"
#include "cli/cli-names.h"
#include "cli/cli-terminal.h"
#include "core/parameter.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/scenario-names.h"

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
  json_object_set_new (object, "packet-loss", elector_json_take_string (elector_format_share (network.packet_loss)));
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

      json_object_set_new (object, "operand", elector_json_take_string (elector_cli_spell_scenario (ids[i])));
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

static json_t *
settings_to_json (const ElectorSystemPreset *preset)
{
  json_t *settings = json_array ();

  for (const ElectorPresetSetting *setting = preset->settings; setting < preset->settings + preset->n_settings;
       setting++)
    json_array_append_new (settings, json_pack ("{s:s, s:o, s:s, s:s?}", "id", setting->name, "summary",
                                                elector_json_string (_ (setting->summary)), "default",
                                                setting->default_value, "unit", setting->unit));
  return settings;
}

static json_t *
names_to_json (const ElectorCliTopic *topic)
{
  g_autoptr (GPtrArray) names = elector_cli_names_list (topic->id);
  json_t *items = json_array ();

  for (guint i = 0; i < names->len; i++)
    {
      const ElectorCliName *name = names->pdata[i];
      json_t *item = json_pack ("{s:o, s:o}", "id", elector_json_string (name->name), "summary",
                                elector_json_string (name->summary));

      if (g_str_equal (topic->id, "faults"))
        json_object_set_new (item, "example",
                             json_string (elector_cli_get_fault_example (i, &(const char *) { NULL })));
      if (g_str_equal (topic->id, "presets"))
        json_object_set_new (item, "settings", settings_to_json (elector_preset_get (i)));
      json_array_append_new (items, item);
    }
  return items;
}

/* only is a name in the topic, or NULL for all. */
static json_t *
topic_to_json (const ElectorCliTopic *topic, const char *only)
{
  json_t *items = g_str_equal (topic->id, "algorithms")    ? algorithms_to_json ()
                  : g_str_equal (topic->id, "scenarios")   ? scenarios_to_json ()
                  : g_str_equal (topic->id, "experiments") ? experiments_to_json ()
                                                           : names_to_json (topic);
  const char *key = g_str_equal (topic->id, "scenarios") ? "operand" : "id";

  for (gsize i = json_array_size (items); only != NULL && i > 0; i--)
    if (!g_str_equal (json_string_value (json_object_get (json_array_get (items, i - 1), key)), only))
      json_array_remove (items, i - 1);
  return items;
}

static void
print_all_json (json_t *object)
{
  json_object_set_new (object, "algorithms", algorithms_to_json ());
  json_object_set_new (object, "network", network_to_json ());
  json_object_set_new (object, "scenarios", scenarios_to_json ());
  json_object_set_new (object, "experiments", experiments_to_json ());
  elector_cli_print_json (object, TRUE);
}

/* --- Text --- */

#define NAME_WIDTH 22

static void
print_heading (const char *heading, const char *usage)
{
  g_autofree char *text = g_strdup_printf ("%s (%s)", heading, usage);

  elector_cli_print_line (ELECTOR_CLI_HEADLINE, "", text);
  g_print ("\n");
}

static void
print_names (const GPtrArray *names, const char *only)
{
  for (guint i = 0; i < names->len; i++)
    {
      const ElectorCliName *name = names->pdata[i];

      if (only == NULL || g_str_equal (name->name, only))
        elector_cli_print_row (name->name, NAME_WIDTH, name->summary);
    }
}

static void
print_protocol (const ElectorProtocol *protocol)
{
  g_autofree char *id = g_strconcat (protocol->id, "  ", NULL);

  elector_cli_print_line (ELECTOR_CLI_HEADLINE, id, _ (protocol->summary));
  g_print ("  %s\n", _ ("Parameters (--set NAME=VALUE):"));
  for (guint i = 0; i < protocol->n_parameters; i++)
    {
      const ElectorParameter *parameter = &protocol->parameters[i];
      g_autofree char *standard = elector_parameter_format (parameter, &parameter->standard);
      g_autofree char *name = g_strdup_printf ("  %-22s %-14s", parameter->id, standard);

      elector_cli_print_row (name, 0, _ (parameter->summary));
    }
  g_print ("  %s\n", _ ("Options (--rule NAME):"));
  for (guint i = 0; i < protocol->n_rules; i++)
    {
      const ElectorRule *rule = &protocol->rules[i];
      g_autofree char *name = g_strconcat ("  ", rule->id, NULL);
      g_autofree char *text = rule->title != NULL ? g_strdup_printf ("%s: %s", _ (rule->title), _ (rule->summary))
                                                  : g_strdup (_ (rule->summary));

      elector_cli_print_row (name, 26, text);
      elector_cli_print_row ("", 26, _ (rule->effect));
    }
}

static void
print_network (void)
{
  g_autoptr (GPtrArray) names = elector_cli_names_new ();

  elector_cli_names_add_network (names);
  g_print ("\n%s\n\n", _ ("Network parameters (--set NAME=VALUE)"));
  print_names (names, NULL);
}

static void
print_faults (const GPtrArray *names, const char *only)
{
  for (guint i = 0; i < names->len; i++)
    {
      const char *summary = NULL;
      g_autofree char *example = g_shell_quote (elector_cli_get_fault_example (i, &summary));

      if (only == NULL || g_str_equal (((ElectorCliName *) names->pdata[i])->name, only))
        elector_cli_print_row (example, 32, summary);
    }
  g_print ("\n");
  elector_cli_print_line (
      ELECTOR_CLI_PLAIN, "",
      _ ("A node is its id, “leader”, “follower” or “server”. A list like 1,2, or a site’s name, stands for several. "
         "“for 4s” ends a crash, kill, shutdown, pause, "
         "isolation, partition or cut after that time."));
}

static void
print_scenario (const char *word)
{
  g_autoptr (ElectorScenario) scenario = elector_cli_load_bundled (word);
  guint n_faults = 0;
  const ElectorFault *faults = scenario != NULL ? elector_scenario_get_faults (scenario, &n_faults) : NULL;

  if (scenario == NULL)
    return;
  if (elector_scenario_get_description (scenario) != NULL)
    elector_cli_print_row ("", NAME_WIDTH, elector_scenario_get_description (scenario));
  elector_cli_print_row ("  --algorithm", NAME_WIDTH, elector_scenario_get_config (scenario)->protocol->id);
  for (guint i = 0; i < n_faults; i++)
    {
      g_autofree char *text = elector_scenario_format_fault (scenario, &faults[i]);

      elector_cli_print_row ("  --fault", NAME_WIDTH, text);
    }
}

static void
print_preset (const ElectorSystemPreset *preset, gboolean has_details)
{
  g_autofree char *id = g_strconcat (preset->id, "  ", NULL);
  g_autofree char *sentence = elector_preset_describe_ignored (preset);

  elector_cli_print_line (ELECTOR_CLI_HEADLINE, id, _ (preset->summary));
  for (guint i = 0; i < preset->n_settings; i++)
    {
      g_autofree char *name = g_strconcat (preset->settings[i].name, "=", preset->settings[i].default_value, NULL);

      elector_cli_print_row (name, 34, _ (preset->settings[i].summary));
    }
  if (!has_details)
    return;
  elector_cli_print_preset_limits (preset, g_strv_length (preset->limits));
  elector_cli_print_line (ELECTOR_CLI_PLAIN, "  - ", sentence);
}

static void
print_presets (const char *only)
{
  for (guint i = 0; elector_preset_get (i) != NULL; i++)
    if (only == NULL || g_str_equal (elector_preset_get (i)->id, only))
      print_preset (elector_preset_get (i), only != NULL);
}

static void
print_topic (const ElectorCliTopic *topic, const char *only)
{
  g_autoptr (GPtrArray) names = elector_cli_names_list (topic->id);

  print_heading (_ (topic->heading), topic->usage);
  if (g_str_equal (topic->id, "faults"))
    print_faults (names, only);
  else if (g_str_equal (topic->id, "presets"))
    print_presets (only);
  else if (only != NULL && g_str_equal (topic->id, "algorithms"))
    {
      print_protocol (elector_names_find_protocol (only, NULL));
      print_network ();
    }
  else
    print_names (names, only);
  if (only != NULL && g_str_equal (topic->id, "scenarios"))
    print_scenario (only);
}

static void
print_all (void)
{
  g_autoptr (GPtrArray) scenarios = elector_cli_names_list ("scenarios");

  g_print ("%s\n\n", _ ("Algorithms"));
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    print_protocol (elector_registry_get_protocol (i));
  print_network ();
  g_print ("\n%s\n\n", _ ("Scenarios (elector-cli run NAME)"));
  print_names (scenarios, NULL);
}

/* Returns the topic's name for a word, or NULL if it has none. A product also brings up the scenario with its id, which
 * shows how to name that scenario. */
static char *
find_name (const ElectorCliTopic *topic, const char *word)
{
  g_autoptr (GPtrArray) names = elector_cli_names_list (topic->id);
  g_autofree char *name = g_str_equal (topic->id, "scenarios") ? elector_cli_spell_scenario (word) : g_strdup (word);

  return g_strcmp0 (elector_cli_names_find (names, name, ELECTOR_CLI_SAME), name) == 0 ? g_steal_pointer (&name) : NULL;
}

/* Prints the topic that word names, or else its entry in each topic that has one. Returns FALSE if there is none. */
static gboolean
print_word (const char *word, json_t *object)
{
  gboolean is_topic = FALSE;
  guint n_found = 0;

  for (const ElectorCliTopic *topic = elector_cli_topics; topic->id != NULL; topic++)
    is_topic |= g_str_equal (topic->id, word);
  for (const ElectorCliTopic *topic = elector_cli_topics; topic->id != NULL; topic++)
    {
      g_autofree char *name = is_topic ? NULL : find_name (topic, word);

      if (name == NULL && !g_str_equal (topic->id, word))
        continue;
      if (object == NULL && n_found > 0)
        g_print ("\n");
      if (object == NULL)
        print_topic (topic, name);
      else
        json_object_set_new (object, topic->id, topic_to_json (topic, name));
      n_found++;
    }
  if (object != NULL && n_found > 0)
    elector_cli_print_json (object, TRUE);
  return n_found > 0;
}

int
elector_cli_list (int argc, char **argv, GError **error)
{
  g_autofree char *format_text = NULL;
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &format_text, N_ ("“text” or “json” (text)"), N_ ("FORMAT") },
    G_OPTION_ENTRY_NULL,
  };
  g_autoptr (GString) topics = g_string_new (NULL);
  g_autoptr (json_t) object = json_pack ("{s:s}", "version", ELECTOR_VERSION);
  g_autofree char *summary = NULL;
  ElectorCliFormat format = ELECTOR_CLI_TEXT;

  for (const ElectorCliTopic *topic = elector_cli_topics; topic->id != NULL; topic++)
    g_string_append_printf (topics, "%s%s", topics->len > 0 ? ", " : "", topic->id);
  summary = g_strdup_printf (_ ("Lists the names of a topic, or describes one name. The topics are\n%s."), topics->str);
  if (!elector_cli_parse (&argc, &argv, entries, NULL, _ ("[TOPIC|NAME]"), summary, error)
      || !elector_cli_parse_format (format_text, FALSE, &format, error))
    return ELECTOR_CLI_USAGE;
  if (argc > 2)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "%s: %s", argv[2], _ ("“list” takes one topic or name"));
  if (argc == 2 && !print_word (argv[1], format == ELECTOR_CLI_JSON ? object : NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no topic or name “%s”; the topics are %s"),
                           argv[1], topics->str);
  if (argc == 1 && format == ELECTOR_CLI_JSON)
    print_all_json (object);
  else if (argc == 1)
    print_all ();
  return ELECTOR_CLI_OK;
}
