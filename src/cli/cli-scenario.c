/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli.h"

#include "base/error.h"
#include "base/escape.h"
#include "base/units.h"
#include "cli/cli-words.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/stores.h"
#include "protocols/registry.h"
#include "run/actions.h"
#include "run/run-file.h"
#include "run/scenario-names.h"
#include "run/scenario-point.h"
#include "run/scenario-preset.h"
#include "run/scenario-program.h"
#include "script/consent.h"
#include "script/script.h"
#include "search/fuzzer.h"

#include <glib/gi18n.h>
#include <string.h>

static gboolean trusts_files;

/* The option of every command that reads a file which may contain Python code. elector_cli_parse() applies it. */
GOptionEntry
elector_cli_get_trust_option (void)
{
  return (GOptionEntry) { "trust", 0, 0, G_OPTION_ARG_NONE, &trusts_files,
                          N_("Run Python code in the file even where there is no sandbox"), NULL };
}

static GOptionEntry *
list_options (ElectorCliScenario *self)
{
  const GOptionEntry entries[] = {
    { "algorithm", 'a', 0, G_OPTION_ARG_STRING, &self->algorithm, N_("Algorithm to run: a name, FILE.py, or exec:COMMAND (bully)"), N_("NAME") },
    { "preset", 0, 0, G_OPTION_ARG_STRING, &self->preset,
      N_("A real system, whose own settings --set then takes; see “elector-cli list presets”"), N_("NAME") },
    { "nodes", 'n', 0, G_OPTION_ARG_STRING, &self->nodes, N_("Cluster size: the number of nodes (5; to check: 3)"), N_("N") },
    { "ids", 0, 0, G_OPTION_ARG_STRING, &self->ids,
      N_("Ids of the nodes in ring order, like “3,32,5” or “0..7” (1..N)"), N_("LIST") },
    { "sites", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->site_values,
      N_("Data centers: their sizes, like “3+2” or “East=3+West=2”, or their nodes, like “East: 1,2 | West: 3”"), N_("SITES") },
    { "logs", 0, 0, G_OPTION_ARG_STRING, &self->given[ELECTOR_GIVEN_LOGS],
      N_("The nodes’ logs at the start, as terms, like “1 1 2 | 1 | -” (empty)"), N_("LOGS") },
    { "zxids", 0, 0, G_OPTION_ARG_STRING, &self->given[ELECTOR_GIVEN_ZXIDS],
      N_("The nodes’ last zxids at the start, like “8,8,7” (0)"), N_("LIST") },
    { "down", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->down, N_("The nodes that begin crashed (none)"), N_("LIST") },
    { "seed", 's', 0, G_OPTION_ARG_STRING, &self->seed, N_("Random seed (1)"), N_("N") },
    { "fault", 'f', 0, G_OPTION_ARG_STRING_ARRAY, &self->faults,
      N_("Inject a fault, like “3s crash leader”; see “elector-cli list faults”; can be repeated"),
      N_("FAULT") },
    { "set", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->settings,
      N_("Set a parameter, like “delay=10ms..20ms”; can be repeated"),
      N_("NAME=VALUE") },
    { "rule", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->rules, N_("Enable an option of the algorithm; can be "
                                                                "repeated"), N_("NAME") },
    { "no-rule", 0, 0, G_OPTION_ARG_STRING_ARRAY, &self->no_rules,
      N_("Disable an option that the scenario or --rule turns on; can be repeated"), N_("NAME") },
    { "until", 'u', 0, G_OPTION_ARG_STRING, &self->until, N_("Duration: the time at which the run ends, or “point” (20s)"), N_("TIME") },
    { "duration", 0, 0, G_OPTION_ARG_STRING, &self->until, N_("The same as --until"), N_("TIME") },
    { "branch", 0, 0, G_OPTION_ARG_STRING, &self->branch, N_("Which branch of a saved run to play (the current one)"),
      N_("NAME") },
    elector_cli_get_trust_option (),
    { G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &self->rest, NULL, N_("[SCENARIO|ALGORITHM]") },
    G_OPTION_ENTRY_NULL
  };

  return g_memdup2 (entries, sizeof entries);
}

/* The name of a setting, as a file or a flag spells it, and the sign before its value. */
#define SETTING_NAME "[\"']?-*([A-Za-z][\\w.\\[\\]-]*)[\"']?\\s*[=:]\\s*"

/* Takes the values of --set, and returns one "name=value" for each setting in them. A comma that no name follows belongs
 * to the value. */
static GStrv
split_settings (GStrv arguments)
{
  g_autoptr (GStrvBuilder) settings = g_strv_builder_new ();

  for (guint i = 0; arguments[i] != NULL; i++)
    {
      g_autofree char *valid = g_utf8_make_valid (arguments[i], -1);
      g_auto (GStrv) between_comments = g_regex_split_simple ("(?<!\\S)#.*", valid, 0, 0);
      g_autofree char *plain = g_strjoinv ("", between_comments);
      g_auto (GStrv) parts = g_regex_split_simple ("(?:^[\\s{-]*|[,;\\s]+(?:- )?)" SETTING_NAME, plain, 0, 0);
      gboolean is_list = g_strv_length (parts) > 2 && *parts[0] == '\0';

      if (!is_list)
        g_strv_builder_add (settings, arguments[i]);
      for (guint k = 1; is_list && parts[k] != NULL && parts[k + 1] != NULL; k += 2)
        {
          g_auto (GStrv) value = g_regex_split_simple ("[,;}\\s]+$", parts[k + 1], 0, 0);
          g_autofree char *setting = g_strconcat (parts[k], "=", value[0], NULL);

          g_strv_builder_add (settings, setting);
        }
    }
  g_strfreev (arguments);
  return g_strv_builder_end (settings);
}

/* Whether a value of --members or --sites begins with the name of a site. */
static gboolean
names_site (const char *value)
{
  return g_regex_match_simple ("^[^|+]+[:=]", value, G_REGEX_RAW, 0);
}

/* Joins the values of --members or --sites, which may be NULL, into one text. Sites with names add up. Members without
 * a site could add up or replace each other, as in --members="2 data" --members="1 arbiter", so they are refused. */
gboolean
elector_cli_join_sites (char **values, gboolean are_members, char **text, GError **error)
{
  for (char **value = values; value != NULL && *value != NULL; value++)
    {
      g_autofree char *earlier = g_steal_pointer (text);

      if (earlier == NULL || (!are_members && g_str_equal (earlier, *value)))
        *text = g_strdup (*value);
      else if (names_site (earlier) && names_site (*value))
        {
          /* --sites has "+" between sizes, and "|" between lists of nodes. */
          gboolean has_sizes = !are_members && (strchr (earlier, ':') == NULL || strchr (earlier, '+') != NULL);

          *text = g_strconcat (earlier, has_sizes ? "+" : " | ", *value, NULL);
        }
      else if (are_members)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _("--members: “%s” could replace “%s” or add to it; give all members in one option, or "
                                 "begin each option with the name of a site, like “East:”"),
                               *value, earlier);
      else
        {
          g_printerr (_("Warning: --%s is given more than once, so “%s” replaces “%s”.\n"), "sites", *value, earlier);
          *text = g_strdup (*value);
        }
    }
  return TRUE;
}

/* Reads the options of a command, and those of a scenario unless that is NULL. rest: what the help says of all else. */
gboolean
elector_cli_parse (int *argc, char ***argv, const GOptionEntry *entries, ElectorCliScenario *scenario, const char *rest,
                   const char *summary, GError **error)
{
  g_autofree GOptionEntry *shared = scenario != NULL ? list_options (scenario) : NULL;
  const GOptionEntry *const tables[] = { entries, shared, NULL };

  if (!elector_cli_words_parse (tables, rest, summary, argc, argv, error))
    return FALSE;
  if (scenario != NULL && scenario->algorithm == NULL && scenario->rest != NULL && scenario->rest[1] == NULL
      && !scenario->keeps_operand && elector_cli_is_algorithm (scenario->rest[0]))
    {
      scenario->algorithm = g_steal_pointer (&scenario->rest[0]);
      g_clear_pointer (&scenario->rest, g_free);
    }
  if (trusts_files)
    elector_consent_give_to_all ();
  if (scenario != NULL && scenario->settings != NULL)
    scenario->settings = split_settings (scenario->settings);
  if (scenario != NULL && scenario->down != NULL)
    scenario->given[ELECTOR_GIVEN_DOWN] = g_strjoinv (",", scenario->down);
  return scenario == NULL || elector_cli_join_sites (scenario->site_values, FALSE, &scenario->sites, error);
}

/* Puts the name of the option before what was wrong with it. Returns FALSE. */
gboolean
elector_cli_blame (const char *option, GError **error)
{
  g_prefix_error (error, "%s: ", option);
  return FALSE;
}

gboolean
elector_cli_blame_given (ElectorGivenPart part, GError **error)
{
  g_prefix_error (error, "--%s: ", elector_given_part_to_id (part));
  return FALSE;
}

/* Reads the number of an option, if the option is given. */
gboolean
elector_cli_parse_number (const char *option, const char *text, guint64 minimum, guint64 maximum, guint64 *number,
                          GError **error)
{
  return text == NULL || elector_parse_number (text, minimum, maximum, number, error)
         || elector_cli_blame (option, error);
}

/* A file that names no algorithm means the default one, or else that of --algorithm. */
static ElectorBranches *
load_file (GFile *file, const char *algorithm, GError **error)
{
  ElectorBranches *branches = elector_run_file_load (file, algorithm == NULL ? error : NULL);
  const ElectorProtocol *protocol;

  if (branches != NULL || algorithm == NULL)
    return branches;
  protocol = elector_script_is_argument (algorithm) ? elector_script_open_argument (algorithm, error)
                                                    : elector_names_find_protocol (algorithm, error);
  if (protocol == NULL)
    elector_cli_blame ("--algorithm", error);
  return protocol != NULL ? elector_run_file_load_for (file, protocol, error) : NULL;
}

static gboolean
refuse_second_algorithm (const char *name, GError **error)
{
  g_autofree char *argument = elector_cli_spell_scenario (name);

  if (elector_script_is_argument (name))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("“%s” is a program, but --algorithm names another"), name);
  if (elector_cli_is_scenario (argument))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("“%s” is an algorithm or product, so it cannot stand beside --algorithm; for the "
                             "scenario, write “%s”"), name, argument);
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("“%s” is an algorithm or product, so it cannot stand beside --algorithm"), name);
}

static ElectorBranches *
load (const char *name, const char *algorithm, GError **error)
{
  g_autoptr (GFile) file = elector_cli_find_scenario (name);

  if (elector_cli_is_algorithm (name))
    {
      refuse_second_algorithm (name, error);
      return NULL;
    }
  if (file == NULL && strpbrk (name, "./") != NULL) /* The reader says why a path does not open. */
    file = g_file_new_for_commandline_arg (name);
  if (file != NULL)
    return load_file (file, algorithm, error);
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("there is no file, scenario or algorithm “%s” (see “elector-cli list”)"), name);
  return NULL;
}

/* Refuses more than one scenario, and what is left over from a value with spaces and without quotes. */
static gboolean
check_rest (const ElectorCliScenario *options, GError **error)
{
  gboolean has_strays = options->rest[1] != NULL;

  for (guint i = 0; options->faults != NULL && options->faults[i] != NULL; i++)
    has_strays |= strchr (options->faults[i], ' ') == NULL;
  for (guint i = 0; has_strays && options->rest[i] != NULL; i++)
    if (!elector_cli_is_scenario (options->rest[i]) && !elector_cli_is_algorithm (options->rest[i]))
      return elector_cli_words_refuse_stray (options->rest[i], error);
  return options->rest[1] == NULL
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("stray word “%s”: only one scenario can be run at a time"),
                            options->rest[1]);
}

/* The run of the branch that is asked for. Borrowed, or NULL. */
static ElectorRun *
choose_branch (const ElectorCliScenario *options, ElectorBranches *branches, GError **error)
{
  ElectorBranch *branch = elector_branches_get_current (branches);

  if (options->branch != NULL)
    branch = elector_branches_find (branches, options->branch);
  if (branch != NULL)
    return elector_branch_get_run (branch);
  g_set_error (error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE, _("--branch: the run has no branch “%s”"), options->branch);
  return NULL;
}

/* What was done in a run was done to that system: it is not played with another. */
static gboolean
check_changes (const ElectorCliScenario *options, ElectorRun *run, GError **error)
{
  if (elector_run_get_last (run) == NULL
      || (options->algorithm == NULL && options->nodes == NULL && options->ids == NULL && options->seed == NULL
          && options->settings == NULL && options->rules == NULL && options->no_rules == NULL
          && options->faults == NULL && options->sites == NULL
          && options->given[ELECTOR_GIVEN_LOGS] == NULL && options->given[ELECTOR_GIVEN_ZXIDS] == NULL
          && options->given[ELECTOR_GIVEN_DOWN] == NULL))
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("%s is a saved run, which is replayed unchanged: only --until, --since and --branch apply"),
                         options->rest[0]);
}

/* Beside a file, --algorithm may name a program that is known only once that file is read. */
static gboolean
names_preset (const ElectorCliScenario *options)
{
  return options->preset != NULL
         || (options->rest == NULL && options->algorithm != NULL
             && (options->prefers_preset ? elector_preset_find (options->algorithm, NULL)
                                         : elector_names_find_preset (options->algorithm)) != NULL);
}

static gboolean
begin_preset (const ElectorCliScenario *options, ElectorScenarioParts *parts, GError **error)
{
  const ElectorSystemPreset *preset = elector_preset_find (options->preset != NULL ? options->preset : options->algorithm, error);

  if (preset == NULL)
    return elector_cli_blame ("--preset", error);
  if (options->rest != NULL && !elector_cli_is_scenario (options->rest[0]))
    return elector_cli_words_refuse_stray (options->rest[0], error);
  if (options->rest != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _("a preset takes the place of a scenario: leave “%s” out, or write “preset=%s” in a file"),
                           options->rest[0], preset->id);
  return (options->algorithm == NULL || elector_preset_check_algorithm (preset, options->algorithm, error))
         && elector_scenario_parts_init_preset (parts, preset, error);
}

static void
print_notice (const char *notice)
{
  g_autofree char *text = elector_escape_terminal (notice);

  g_printerr ("elector-cli: %s\n", text);
}

/* Where it all starts: a scenario, with what was done to it, or standard values. *run is NULL then. */
static gboolean
begin_parts (const ElectorCliScenario *options, ElectorScenarioParts *parts, ElectorRun **run, GError **error)
{
  g_autoptr (ElectorBranches) branches = NULL;
  g_autofree char *notice = NULL;
  g_autofree char *skipped = NULL;
  ElectorRun *chosen;

  if (names_preset (options))
    return begin_preset (options, parts, error);
  if (options->rest == NULL)
    {
      elector_scenario_parts_init (parts, elector_registry_get_protocol (0), ELECTOR_STANDARD_NODES);
      return TRUE;
    }
  if (!check_rest (options, error))
    return FALSE;
  branches = load (options->rest[0], options->algorithm, error);
  chosen = branches != NULL ? choose_branch (options, branches, error) : NULL;
  if (chosen == NULL || !check_changes (options, chosen, error))
    return FALSE;
  notice = elector_found_run_format_notice (branches);
  if (notice != NULL)
    print_notice (notice);
  /* With another algorithm or option, the actions may happen after all. */
  if (options->algorithm == NULL && options->no_rules == NULL)
    skipped = elector_actions_describe_skipped (chosen);
  if (skipped != NULL)
    print_notice (skipped);
  elector_scenario_parts_copy (parts, elector_run_get_scenario (chosen));
  *run = g_object_ref (chosen);
  return TRUE;
}

/* Resolves the value of --algorithm: the name of an algorithm, a Python file, or a command. */
const ElectorProtocol *
elector_cli_find_algorithm (const char *argument, GError **error)
{
  if (!elector_script_is_argument (argument))
    return elector_names_find_protocol (argument, error);
  return elector_script_open_argument (argument, error);
}

/* Another algorithm starts from its own standard values. Another version of a program keeps those that were set. */
static gboolean
apply_algorithm (const ElectorCliScenario *options, ElectorScenarioParts *parts, GError **error)
{
  const ElectorProtocol *protocol = parts->config.protocol;
  const ElectorConfig old = parts->config;

  if (options->algorithm == NULL || names_preset (options))
    return TRUE;
  protocol = elector_cli_find_algorithm (options->algorithm, error);
  if (protocol == NULL)
    return FALSE;
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    if (elector_config_has_given (&old, part) && !elector_protocol_accepts_given (protocol, part))
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             _("%s cannot start from the scenario’s “%s”; remove them with --%s=none"), protocol->id,
                             elector_given_part_to_id (part), elector_given_part_to_id (part));
  if (protocol != old.protocol)
    elector_config_init (&parts->config, protocol,
                         options->rest == NULL ? elector_protocol_get_default_size (protocol, old.n_nodes) : old.n_nodes);
  if (old.protocol->script != NULL && elector_script_is_argument (options->algorithm))
    elector_config_carry_parameters (&parts->config, &old);
  elector_script_carry_options (&parts->config, &old);
  parts->config.ids = old.ids;
  parts->config.given = old.given;
  return TRUE;
}

static gboolean
apply_nodes (const ElectorCliScenario *options, ElectorScenarioParts *parts, GError **error)
{
  guint64 n_nodes = 0;

  if (!elector_cli_parse_number ("--nodes", options->nodes, 1, ELECTOR_MAX_NODES, &n_nodes, error))
    return FALSE;
  if (options->ids == NULL)
    return options->nodes == NULL || elector_scenario_parts_set_size (parts, (guint) n_nodes, error)
           || elector_cli_blame ("--nodes", error);
  if (!elector_scenario_parts_set_ids (parts, options->ids, error))
    return elector_cli_blame ("--ids", error);
  return options->nodes == NULL || n_nodes + elector_preset_count_servers (&parts->use) == parts->config.n_nodes
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _("--ids lists %u ids, but --nodes says %u; leave --nodes out"),
                            parts->config.n_nodes, (guint) n_nodes);
}

/* Returns the sites with each one's only id as its size, or NULL if a site has several nodes. */
char *
elector_cli_format_ids_as_sizes (const ElectorConfig *config)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint site = 1; site <= elector_config_count_sites (config); site++)
    {
      ElectorNodeSet nodes = elector_config_list_site (config, site);
      const char *name = elector_config_get_sites (config)->names[site - 1];

      if (nodes.n > 1)
        return NULL;
      g_string_append_printf (text, "%s%s%s%u", site > 1 ? "+" : "", name != NULL ? name : "", name != NULL ? "=" : "",
                              elector_config_get_id (config, elector_node_set_get_first (&nodes)));
    }
  return g_strdup (text->str);
}

/* With five members, "East: 3 | West: 2" names two nodes and leaves three out, but is surely meant as sizes. */
static gboolean
check_not_sizes (const char *sites, const ElectorConfig *config, GError **error)
{
  g_autofree char *sizes = elector_cli_format_ids_as_sizes (config);
  guint n_members = config->n_nodes - elector_config_list_servers (config).n;
  guint64 sum = 0;

  for (guint node = 1; node <= config->n_nodes; node++)
    if (elector_config_get_site (config, node) != ELECTOR_NO_SITE)
      sum += elector_config_get_id (config, node);
  if (sizes == NULL || sum != n_members || elector_config_list_without_site (config).n == 0)
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                         _("“%s” lists nodes, but looks like sizes; write “%s”, or give every node a site"), sites, sizes);
}

/* Applies --sites, and a product's setting for the number of members. Adds the other settings to rest. */
static gboolean
apply_members (const ElectorCliScenario *options, ElectorScenarioParts *parts, GPtrArray *rest, GError **error)
{
  const ElectorSystemPreset *preset = parts->use.preset;
  gboolean may_resize = options->nodes == NULL && options->ids == NULL;

  if (preset == NULL && parts->config.protocol->script == NULL)
    preset = elector_preset_find (parts->config.protocol->id, NULL);
  for (char **setting = options->settings; setting != NULL && *setting != NULL; setting++)
    {
      g_auto (GStrv) words = g_strsplit (*setting, "=", 2);
      guint64 n = 0;

      if (preset == NULL || g_strv_length (words) < 2 || !elector_preset_counts_members (preset, words[0]))
        g_ptr_array_add (rest, *setting);
      else if (!elector_parse_number (words[1], 1, ELECTOR_MAX_NODES, &n, error)
               || (!options->has_members && !elector_scenario_parts_set_members (parts, (guint) n, may_resize, error)))
        return elector_cli_blame (words[0], error) || elector_cli_blame ("--set", error);
      else if (options->has_members)
        parts->use.replication_factor = (guint) n;
      may_resize &= n == 0 || options->has_members;
    }
  g_ptr_array_add (rest, NULL);
  return options->sites == NULL
         || (elector_scenario_parts_set_sites (parts, options->sites, may_resize && (options->rest == NULL || strchr (options->sites, '+') != NULL), error)
             && check_not_sizes (options->sites, &parts->config, error))
         || elector_cli_blame ("--sites", error);
}

static gboolean
apply_given (const ElectorCliScenario *options, ElectorScenarioParts *parts, GError **error)
{
  gboolean may_resize = options->nodes == NULL && options->ids == NULL && options->sites == NULL;

  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    if (options->given[part] != NULL
        && !elector_scenario_parts_set_given (parts, part, options->given[part], may_resize, error))
      return elector_cli_blame_given (part, error);
  return TRUE;
}

/* Leaves the settling time after the last fault. */
static ElectorTime
find_settled_end (const ElectorScenarioParts *parts)
{
  ElectorTime last = 0;

  for (guint i = 0; i < parts->faults->len; i++)
    last = MAX (last, g_array_index (parts->faults, ElectorFault, i).time
                        + g_array_index (parts->faults, ElectorFault, i).duration);
  last += elector_config_get_settle_time (&parts->config);
  return CLAMP (last, parts->until != ELECTOR_NEVER ? parts->until : ELECTOR_CLI_DEFAULT_UNTIL, ELECTOR_MAX_DURATION);
}

/* Counts the faults whose effect a run with its default end would not show. */
static guint
count_late_faults (const ElectorScenarioParts *parts)
{
  ElectorTime end = parts->until != ELECTOR_NEVER ? parts->until : ELECTOR_CLI_DEFAULT_UNTIL;
  guint n = 0;

  for (guint i = 0; i < parts->faults->len; i++)
    n += g_array_index (parts->faults, ElectorFault, i).time >= end;
  return n;
}

/* Returns how many reads an option rules out. */
static guint
count_excluded_reads (const ElectorScenarioParts *parts)
{
  guint n = 0;

  if (elector_config_find_read_exclusion (&parts->config) == NULL)
    return 0;
  for (guint i = 0; i < parts->faults->len; i++)
    {
      const ElectorFault *fault = &g_array_index (parts->faults, ElectorFault, i);

      n += fault->kind == ELECTOR_FAULT_READ || (fault->kind == ELECTOR_FAULT_READS && fault->delay.low > 0);
    }
  return n;
}

static gboolean
apply_options (const ElectorCliScenario *options, ElectorScenarioParts *parts, GError **error)
{
  guint n_nodes = parts->config.n_nodes;
  guint64 seed = parts->seed;
  guint32 given = parts->use.given;
  g_autoptr (GPtrArray) settings = g_ptr_array_new ();
  ElectorTime timeout;
  guint n_late_faults;
  guint n_stored_reads = count_excluded_reads (parts);

  /* What an option replaces need not suit the new algorithm or the new nodes. */
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    if (options->given[part] != NULL)
      elector_config_parse_given (&parts->config, part, "", NULL);
  if (!apply_algorithm (options, parts, error))
    return elector_cli_blame ("--algorithm", error);
  if (!apply_nodes (options, parts, error) || !apply_members (options, parts, settings, error)
      || !apply_given (options, parts, error)
      || !elector_protocol_check_size (parts->config.protocol, parts->config.n_nodes, error)
      || !elector_cli_parse_number ("--seed", options->seed, 0, G_MAXUINT64, &parts->seed, error))
    return FALSE;
  timeout = elector_config_get_leader_timeout (&parts->config);
  if (!elector_scenario_parts_set_all (parts, (const char *const *) settings->pdata, NULL, error))
    return elector_cli_blame ("--set", error);
  if (names_preset (options))
    elector_scenario_parts_add_preset_faults (parts);
  for (guint i = 0; options->rules != NULL && options->rules[i] != NULL; i++)
    if (!elector_scenario_parts_set_rule (parts, options->rules[i], TRUE, error))
      return elector_cli_blame ("--rule", error);
  for (guint i = 0; options->no_rules != NULL && options->no_rules[i] != NULL; i++)
    if (!elector_scenario_parts_set_rule (parts, options->no_rules[i], FALSE, error))
      return elector_cli_blame ("--no-rule", error);
  if (parts->config.n_nodes != n_nodes || parts->seed != seed || parts->use.given != given)
    elector_scenario_parts_follow_leader (parts);
  n_late_faults = count_late_faults (parts);
  for (guint i = 0; options->faults != NULL && options->faults[i] != NULL; i++)
    if (!elector_scenario_parts_add_fault (parts, options->faults[i], error))
      return elector_cli_blame ("--fault", error);
  /* A file keeps such reads as skipped, but a command must not ask for both. */
  if (count_excluded_reads (parts) > n_stored_reads)
    return elector_config_check_reads (&parts->config, error);
  if (options->until != NULL && strcmp (options->until, "point") != 0
      && !elector_parse_duration (options->until, &parts->until, error))
    return elector_cli_blame ("--until", error);
  /* A scenario's own end was chosen for a shorter timeout. */
  if (options->until == NULL && !options->wants_point
      && (parts->use.is_complete ? parts->until == ELECTOR_NEVER
                                 : parts->use.given != given && elector_config_get_leader_timeout (&parts->config) > timeout))
    parts->until = find_settled_end (parts);
  if (parts->until == ELECTOR_NEVER && !options->wants_point && g_strcmp0 (options->until, "point") != 0)
    parts->until = ELECTOR_CLI_DEFAULT_UNTIL;
  /* A default end must not cut off a fault that the user has asked for. */
  if (options->until == NULL && !options->wants_point && count_late_faults (parts) > n_late_faults)
    parts->until = find_settled_end (parts);
  return TRUE;
}

/* Returns the time of the point that an option asks for, or ELECTOR_NEVER with error set. */
ElectorTime
elector_cli_find_point (ElectorScenario *scenario, const char *option, GError **error)
{
  if (elector_scenario_get_point_text (scenario) != NULL)
    return elector_scenario_find_point (scenario, error);
  elector_refuse (error, ELECTOR_ERROR_RANGE, _("%s: the scenario has no “point” key, or its run was changed"), option);
  return ELECTOR_NEVER;
}

/* Says what a preset or a product's settings have become. NULL if none were used. */
char *
elector_cli_describe_settings (ElectorScenario *scenario)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);

  return use->is_complete || use->given != 0 ? elector_scenario_describe_settings (scenario) : NULL;
}

/* original may be NULL. */
static void
comment_on_settings (const ElectorCliScenario *options, ElectorScenario *scenario, ElectorRun *original)
{
  g_autofree char *fixed = elector_scenario_describe_fixed_timeout (scenario);
  g_autofree char *ignored = elector_scenario_describe_ignored (scenario);
  g_autofree char *resolved = elector_cli_describe_settings (scenario);

  /* A scenario that fixes a timeout itself may do so on purpose. The outlook tells if that does harm. */
  if (fixed != NULL
      && (original == NULL
          || elector_config_find_fixed_timeout (elector_scenario_get_config (elector_run_get_scenario (original))) < 0))
    g_printerr ("%s %s\n", _("Warning:"), fixed);
  if (ignored != NULL)
    g_printerr ("%s %s\n", _("Warning:"), ignored);
  if (resolved != NULL && !options->shows_settings && elector_scenario_get_preset (scenario)->given != 0)
    g_printerr ("%s\n", resolved);
}

/* What is to be run, at its start; its scenario has an end unless wants_point is set. Errors: of the options, of the file. */
ElectorRun *
elector_cli_scenario_make_run (const ElectorCliScenario *self, GError **error)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) done = NULL;
  g_auto (ElectorScenarioParts) parts = { 0 };
  ElectorIntervention *last;

  if (!begin_parts (self, &parts, &done, error) || !apply_options (self, &parts, error))
    return NULL;
  last = done != NULL ? elector_run_get_last (done) : NULL;
  if (last != NULL && self->until == NULL)
    parts.until = MAX (parts.until, last->fault.time);
  if (last != NULL)
    elector_scenario_parts_drop_point (&parts);
  scenario = elector_scenario_new (&parts);
  if (!self->is_probe)
    comment_on_settings (self, scenario, done);
  if (g_strcmp0 (self->until, "point") == 0 && !self->wants_point)
    {
      ElectorTime time = elector_cli_find_point (scenario, "--until", error);

      if (time == ELECTOR_NEVER)
        return NULL;
      elector_scenario_parts_copy (&parts, scenario);
      parts.until = time;
      g_object_unref (scenario);
      scenario = elector_scenario_new (&parts);
    }
  return elector_run_new_planned (scenario, last);
}
