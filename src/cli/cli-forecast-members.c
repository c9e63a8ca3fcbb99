/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reconciles --members with the other options of a forecast. */

#include "base/error.h"
#include "cli/cli-forecast.h"
#include "core/node-ids.h"
#include "core/stores.h"

#include <glib/gi18n.h>

void
elector_cli_forecast_choose_preset (char **name, const char *members)
{
  const ElectorSystemPreset *preset = *name != NULL && members != NULL ? elector_preset_find (*name, NULL) : NULL;
  ElectorDeployment deployment;

  if (preset != NULL && preset->other_roles != NULL && !elector_deployment_parse (&deployment, preset, members, NULL))
    {
      g_free (*name);
      *name = g_strdup (preset->other_roles);
    }
}

/* A preset's size does not count dedicated servers, but a user may. */
static gboolean
has_size (const ElectorDeployment *self, ElectorRoleCounts members, guint size)
{
  return elector_deployment_count (self, members, 0) == size
         || (self->preset->n_servers > 0 && elector_deployment_count (self, members, ELECTOR_TRAIT_LEADS) == size);
}

static gboolean
check_size (const ElectorDeployment *self, const ElectorCliScenario *options, guint size, GError **error)
{
  return (options->nodes == NULL && options->sites == NULL) || has_size (self, self->all, size)
         || elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("this contradicts %s: it has %u members, not %u"),
                            options->nodes != NULL ? "--nodes" : "--sites",
                            elector_deployment_count (self, self->all, 0), size);
}

/* Sites are matched by their names if both options have some, and otherwise in order. */
static gboolean
has_site (const ElectorDeployment *self, const ElectorDeployment *given, guint site)
{
  const char *name = given->sites.names[site - 1];

  for (guint i = 1; i <= self->sites.n_sites; i++)
    if (name != NULL && self->sites.names[i - 1] != NULL ? self->sites.names[i - 1] == name : i == site)
      return has_size (self, self->members[i], given->members[site].of[0]);
  return FALSE;
}

/* --sites places members that all have one role. This comes before the votes are limited, which adds a second role. */
static void
place_members (ElectorDeployment *self, const ElectorDeployment *given, guint n_given)
{
  ElectorRoleCounts members = self->members[ELECTOR_NO_SITE];
  guint size = elector_deployment_count (self, members, 0);

  for (guint role = 0; role < self->preset->n_roles; role++)
    if (self->sites.n_sites == 0 && given->sites.n_sites > 0 && members.of[role] == size && size == n_given)
      {
        self->sites = given->sites;
        for (guint site = 0; site <= given->sites.n_sites; site++)
          self->members[site].of[role] = given->members[site].of[0];
      }
}

static gboolean
check_sites (const ElectorDeployment *self, const ElectorDeployment *given, GError **error)
{
  for (guint site = 1; site <= given->sites.n_sites; site++)
    if (!has_site (self, given, site))
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             _ ("this contradicts --sites; give the sites here alone, with “|” between them"));
  return TRUE;
}

static gboolean
names_site (const char *fault, const ElectorConfig *config)
{
  g_autoptr (GError) error = NULL;

  elector_config_blame_site (config, fault, &error);
  return error != NULL;
}

/* Whether an option refers to nodes by their ids, which a deployment would change. */
static gboolean
names_nodes (const ElectorCliForecast *self, const ElectorConfig *config)
{
  gboolean has_ids = self->options->ids != NULL || config->given != NULL;

  for (guint i = 0; self->members == NULL && self->faults != NULL && self->faults[i] != NULL; i++)
    has_ids |= g_regex_match_simple ("(?<![\\w.])\\d++(?![\\w.%]| (%|[mu]?s\\b))", self->faults[i], 0, 0)
               && !names_site (self->faults[i], config);
  return has_ids;
}

static gboolean
read_members (const ElectorCliForecast *self, ElectorScenario *scenario, ElectorDeployment *deployment, GError **error)
{
  const ElectorSystemPreset *preset = elector_scenario_get_product (scenario);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorDeployment given;

  if (preset == NULL)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("only products have roles; give %s --nodes or --sites"),
                           config->protocol->id);
  if (names_nodes (self, config))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("these members have no ids, so leave out --ids, --down, --logs and --zxids"));
  elector_deployment_init (&given, scenario);
  if (!elector_deployment_parse (deployment, preset, self->members, error))
    return FALSE;
  deployment->replication_factor = elector_scenario_get_preset (scenario)->replication_factor;
  place_members (deployment, &given, config->n_nodes - preset->n_servers);
  return elector_deployment_complete (deployment, error)
         && check_size (deployment, self->options, config->n_nodes - preset->n_servers, error)
         && check_sites (deployment, &given, error);
}

/* Counts the members on whose links a fault puts loss or delay. */
static guint
count_impaired (const char *text, const ElectorConfig *config)
{
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  ElectorNodeSet nodes = { 0 };
  guint n_roles = 0;

  elector_faults_parse (faults, text, FALSE, config, NULL);
  for (guint i = 0; i < faults->len; i++)
    {
      const ElectorFault *fault = &g_array_index (faults, ElectorFault, i);

      if (fault->kind != ELECTOR_FAULT_PACKET_LOSS && fault->kind != ELECTOR_FAULT_LOSS
          && fault->kind != ELECTOR_FAULT_DELAY)
        continue;
      n_roles += fault->roles != 0;
      if (fault->node != ELECTOR_NO_NODE && !elector_config_is_server (config, fault->node))
        elector_node_set_add (&nodes, fault->node);
    }
  return nodes.n + n_roles;
}

/* The servers that run on the members are simulated as one node, which the links of those members do not affect. That
 * is right as long as the other members have a majority. */
static gboolean
check_links (char **faults, const ElectorDeployment *deployment, const ElectorConfig *config, GError **error)
{
  guint n_voters = elector_deployment_count (deployment, deployment->all, ELECTOR_TRAIT_VOTES);
  guint n_hosts = elector_deployment_count (deployment, deployment->all_nodes, ELECTOR_TRAIT_VOTES);
  guint n = 0;

  for (guint i = 0; faults[i] != NULL; i++)
    n += count_impaired (faults[i], config);
  return !elector_deployment_has_servers (deployment)
         || n_voters - MIN (n, n_hosts) >= elector_deployment_get_majority (deployment)
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("loss or delay on the links of so many members would also affect the majority of their "
                               "servers, which is not simulated; name fewer members, or none for all links"));
}

/* A site without a simulated member is unknown to the parser of faults, whose error would not explain that. */
static gboolean
check_empty_sites (const char *fault, const ElectorDeployment *deployment, const ElectorConfig *config, GError **error)
{
  g_autoptr (GArray) parsed = g_array_new (FALSE, FALSE, sizeof (ElectorFault));

  for (guint site = 1; site <= deployment->sites.n_sites; site++)
    {
      const char *name = elector_sites_get_name (&deployment->sites, site);

      if (elector_deployment_count (deployment, deployment->nodes[site], 0) == 0
          && elector_text_names_site (fault, name) && !elector_faults_parse (parsed, fault, FALSE, config, NULL))
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               _ ("no member of %s is simulated, so a fault cannot name that site"), name);
    }
  return TRUE;
}

/* A fault on a site strikes its nodes, and would miss its dedicated servers and the other partitions. */
static gboolean
check_faults (char **faults, const ElectorDeployment *deployment, const ElectorConfig *config, GError **error)
{
  gboolean has_dedicated =
      elector_deployment_count (deployment, deployment->all, ELECTOR_TRAIT_VOTES)
      > elector_deployment_count (deployment, deployment->all, ELECTOR_TRAIT_VOTES | ELECTOR_TRAIT_LEADS);

  if (elector_deployment_is_only_counted (deployment))
    return elector_refuse (
        error, ELECTOR_ERROR_RANGE,
        _ ("with a voter that cannot lead, the rows are only counted, so no fault can be simulated"));
  for (guint i = 0; faults[i] != NULL; i++)
    if (!check_empty_sites (faults[i], deployment, config, error))
      return FALSE;
  for (guint i = 0; (has_dedicated || elector_deployment_has_spare_brokers (deployment)) && faults[i] != NULL; i++)
    if (names_site (faults[i], config))
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             has_dedicated
                                 ? _ ("“%s” would miss the servers of that site; the table has rows for each site")
                                 : _ ("“%s” would miss some brokers of that site; the table has rows for each site"),
                             faults[i]);
  return check_links (faults, deployment, config, error);
}

static gboolean
has_too_many_voters (ElectorScenario *scenario)
{
  const ElectorSystemPreset *preset = elector_scenario_get_product (scenario);

  return preset != NULL && preset->max_voters > 0
         && elector_scenario_get_config (scenario)->n_nodes > preset->max_voters;
}

/* With more sites than votes, the site that a fault names may be left without a simulated node. */
static gboolean
may_lose_named_site (char **faults, const ElectorConfig *config, guint max_voters)
{
  for (guint i = 0; elector_config_count_sites (config) > max_voters && faults != NULL && faults[i] != NULL; i++)
    if (names_site (faults[i], config))
      return TRUE;
  return FALSE;
}

/* Only a deployment can take votes away, and it renumbers the nodes. Without one, more would vote than really can. */
static gboolean
check_voters (const ElectorCliForecast *self, ElectorScenario *scenario, GError **error)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  const ElectorSystemPreset *preset = elector_scenario_get_product (scenario);
  gboolean needs_ids = names_nodes (self, config) || elector_config_list_without_site (config).n > 0
                       || may_lose_named_site (self->faults, config, preset->max_voters);

  return !needs_ids
         || elector_refuse (error, ELECTOR_ERROR_RANGE,
                            _ ("at most %u members of %s vote, and it is unclear which of these %u do; describe them "
                               "with --members, like “%u %s, %u %s”"),
                            preset->max_voters, _ (preset->title), config->n_nodes, preset->max_voters,
                            preset->roles[0].id, config->n_nodes - preset->max_voters,
                            preset->roles[preset->n_roles - 1].id);
}

/* Whether three or more sites count their nodes off, as in "A: 1 | B: 2 | C: 3". */
static gboolean
counts_nodes_off (const ElectorConfig *config)
{
  for (guint site = 1; site <= elector_config_count_sites (config); site++)
    if (elector_config_get_site (config, site) != site)
      return FALSE;
  return elector_config_count_sites (config) >= 3;
}

/* "East: 2 | West: 1" lists nodes, but looks like sizes. A verdict on the sites needs every member in its true site. */
static gboolean
check_listed_nodes (const ElectorCliScenario *options, const ElectorConfig *config, GError **error)
{
  g_autofree char *sizes = elector_cli_format_ids_as_sizes (config);
  ElectorNodeSet left_out = elector_config_list_without_site (config);
  gboolean has_size = options->nodes != NULL || options->ids != NULL || options->rest != NULL;
  gboolean lists_nodes = elector_config_count_sites (config) > 1 && strchr (options->sites, '|') != NULL;
  gboolean may_be_sizes = lists_nodes && sizes != NULL && !counts_nodes_off (config);

  if (left_out.n > 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("“%s” lists nodes, and leaves node %u out; for sizes, write “%s”"), options->sites,
                           elector_config_get_id (config, elector_node_set_get_first (&left_out)),
                           sizes != NULL ? sizes : "East=3+West=2");
  return has_size || !may_be_sizes
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                            _ ("“%s” could list nodes or sizes; for sizes, write “%s”, and for nodes, add --nodes"),
                            options->sites, sizes);
}

static gboolean
check_site_option (const ElectorCliForecast *self, ElectorScenario *scenario, GError **error)
{
  ElectorDeployment given;

  if (!check_listed_nodes (self->options, elector_scenario_get_config (scenario), error))
    return FALSE;
  if (self->members != NULL || elector_scenario_get_product (scenario) == NULL)
    return TRUE;
  elector_deployment_init (&given, scenario);
  return elector_deployment_check_site_names (&given, error);
}

ElectorScenario *
elector_cli_forecast_deploy (const ElectorCliForecast *self, ElectorScenario *scenario, ElectorDeployment *deployment,
                             GError **error)
{
  g_autoptr (ElectorScenario) model = NULL;

  deployment->preset = NULL;
  if (self->options->sites != NULL && !check_site_option (self, scenario, error))
    {
      elector_cli_blame ("--sites", error);
      return NULL;
    }
  if (self->members == NULL && !has_too_many_voters (scenario))
    return g_object_ref (scenario);
  if (self->members == NULL && !check_voters (self, scenario, error))
    return NULL;
  elector_deployment_init (deployment, scenario);
  if (self->members != NULL ? read_members (self, scenario, deployment, error)
                            : elector_deployment_complete (deployment, error))
    model = elector_deployment_make_scenario (deployment, scenario, error);
  if (model == NULL)
    elector_cli_blame ("--members", error);
  else if (self->faults != NULL && !check_faults (self->faults, deployment, elector_scenario_get_config (model), error))
    elector_cli_blame ("--fault", error);
  else
    return g_steal_pointer (&model);
  return NULL;
}

void
elector_cli_forecast_warn_of_members (ElectorScenario *scenario, const ElectorDeployment *deployment)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  const ElectorDeployment plain = { elector_scenario_get_product (scenario),
                                    .all = { { config->n_nodes - elector_config_list_servers (config).n } } };
  g_autofree char *warning = NULL;

  if (plain.preset != NULL)
    warning = elector_deployment_format_warning (deployment->preset != NULL ? deployment : &plain);
  if (warning != NULL)
    g_printerr ("%s %s\n", _ ("Warning:"), warning);
}
