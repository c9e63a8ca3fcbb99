/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A forecast in words, for the command line and the Lab alike. */

#include "base/units.h"
#include "core/parameter.h"
#include "core/sites.h"
#include "core/stores.h"
#include "experiments/forecast-run.h"
#include "run/scenario-preset.h"
#include "script/description.h"

#include <glib/gi18n-lib.h>

#define QUICK_MEMBERS_MAX 50

void
elector_forecast_append (GString *list, const char *separator, char *item)
{
  if (item != NULL)
    g_string_append_printf (list, "%s%s", list->len > 0 ? separator : "", item);
  g_free (item);
}

/* --- Figures --- */

/* A bound is a multiple of the step, and is not rounded. */
static char *
format_bound (const char *prefix, ElectorTime time)
{
  gboolean is_short = time < ELECTOR_SEC - ELECTOR_MSEC / 2;
  double value = (double) time / (double) (is_short ? ELECTOR_MSEC : ELECTOR_SEC);

  return g_strdup_printf ("%s%.*g %s", prefix, value < 999 ? 4 : 5, value, is_short ? "ms" : "s");
}

static char *
format_sweep (const ElectorForecastSweep *sweep, gboolean is_deposed)
{
  ElectorTime longest = sweep->n_points * sweep->step;
  g_autofree char *bound = format_bound ("", is_deposed ? longest : sweep->survived);

  if (sweep->n_points == 0)
    return NULL;
  if (!is_deposed && sweep->survived == 0)
    return format_bound ("< ", sweep->step);
  if (is_deposed ? sweep->deposed == ELECTOR_NEVER : sweep->survived == longest)
    return g_strconcat (is_deposed ? "> " : "≥ ", bound, NULL);
  return sweep->limit != NULL ? g_strdup_printf (_ ("at most %s"), bound) : g_steal_pointer (&bound);
}

char *
elector_forecast_format_figure (const ElectorForecast *self, ElectorForecastFigure figure)
{
  ElectorTime failover = figure == ELECTOR_FORECAST_MEDIAN ? self->failover_p50 : self->failover_p99;

  if (figure <= ELECTOR_FORECAST_SERVER_DEPOSED)
    return format_sweep (&self->server, figure == ELECTOR_FORECAST_SERVER_DEPOSED);
  if (figure <= ELECTOR_FORECAST_DEPOSED)
    return format_sweep (&self->pause, figure == ELECTOR_FORECAST_DEPOSED);
  return failover == ELECTOR_NEVER ? format_bound ("> ", self->limit) : elector_format_measured (failover);
}

char *
elector_forecast_format_outage (const ElectorForecastRow *row, ElectorTime percentile)
{
  g_autofree char *time = percentile != ELECTOR_NEVER ? elector_format_measured (percentile) : NULL;

  /* Fractions of a millisecond would claim more than a figure with a note can. */
  if (row->limit != NULL && percentile >= ELECTOR_MSEC && percentile < 100 * ELECTOR_MSEC)
    {
      g_free (time);
      time = format_bound ("", (percentile + ELECTOR_MSEC / 2) / ELECTOR_MSEC * ELECTOR_MSEC);
    }
  return time != NULL && row->may_be_longer ? g_strdup_printf (_ ("at least %s"), time) : g_steal_pointer (&time);
}

char *
elector_forecast_format_percent (double percent)
{
  if (percent > 0 && percent < 1)
    return g_strdup ("< 1%");
  return percent > 99 && percent < 100 ? g_strdup ("> 99%") : g_strdup_printf ("%.0f%%", percent);
}

char *
elector_forecast_format_interrupted (const ElectorForecast *self, const ElectorForecastRow *row)
{
  return elector_forecast_format_percent (100.0 * row->n_interrupted / MAX (self->n_runs, 1));
}

/* --- Rows --- */

static const char *const outcomes[][2] = {
  [ELECTOR_FORECAST_UNAFFECTED] = { "unaffected", N_ ("Keeps working") },
  [ELECTOR_FORECAST_RECOVERS] = { "recovers", N_ ("Recovers") },
  [ELECTOR_FORECAST_UNKNOWN] = { "unknown", N_ ("Unknown") },
  [ELECTOR_FORECAST_DEGRADED] = { "degraded", N_ ("Degraded") },
  [ELECTOR_FORECAST_SPLIT_BRAIN] = { "split-brain", N_ ("Split brain") },
  [ELECTOR_FORECAST_DOWN] = { "down", N_ ("Down") },
};

static const char *const kinds[][2] = {
  /* Translators: this and the next five are the rows of a table, under the heading "If" */
  [ELECTOR_LOSS_ASKED] = { "asked", N_ ("the given faults strike") },
  [ELECTOR_LOSS_FOLLOWER] = { "follower-lost", N_ ("a follower’s host is lost") },
  [ELECTOR_LOSS_LEADER_STOPPED] = { "leader-stopped", N_ ("the leader is stopped gracefully") },
  [ELECTOR_LOSS_LEADER_KILLED] = { "leader-killed", N_ ("the leader’s process is killed") },
  [ELECTOR_LOSS_LEADER] = { "leader-lost", N_ ("the leader’s host is lost") },
  [ELECTOR_LOSS_LEADER_ISOLATED] = { "leader-isolated", N_ ("the leader is cut off") },
  [ELECTOR_LOSS_MEMBERS] = { "members-lost" },
  [ELECTOR_LOSS_SITE] = { "site-lost" },
  [ELECTOR_LOSS_SITE_ISOLATED] = { "site-isolated" },
  [ELECTOR_LOSS_SERVER] = { "server-lost" },
  [ELECTOR_LOSS_FOLLOWER_RETURNS] = { "follower-returns", N_ ("a cut-off follower returns") },
  [ELECTOR_LOSS_NONE] = { "no-failure", N_ ("no member fails") },
};

const char *
elector_forecast_outcome_to_id (ElectorForecastOutcome outcome)
{
  return outcomes[outcome][0];
}

gboolean
elector_forecast_row_is_unstable (const ElectorForecastRow *self)
{
  return self->stability.is_unstable && self->outcome <= ELECTOR_FORECAST_UNKNOWN;
}

const char *
elector_forecast_row_get_title (const ElectorForecastRow *self)
{
  return elector_forecast_row_is_unstable (self) ? _ ("Unstable") : _ (outcomes[self->outcome][1]);
}

const char *
elector_loss_kind_to_id (ElectorLossKind kind)
{
  return kinds[kind][0];
}

/* Returns the role by which all members are called, or NULL. An assumption that they all vote is no such role. */
static const ElectorPresetRole *
find_common_role (ElectorScenario *scenario, const ElectorDeployment *deployment)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  int role = deployment != NULL ? elector_deployment_find_only_role (deployment) : 0;

  if (!use->is_complete || role < 0)
    return NULL;
  return deployment != NULL || use->preset->n_servers > 0 || use->preset->n_roles == 1 ? &use->preset->roles[role]
                                                                                       : NULL;
}

char *
elector_forecast_format_members (const ElectorForecast *self, guint n)
{
  return elector_role_format_count (find_common_role (self->scenario, self->deployment), n);
}

char *
elector_forecast_format_minority (guint n, guint n_voters)
{
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u of %u is no majority.", "%u of %u are no majority.", n), n,
                          n_voters);
}

static guint
count_members (const ElectorConfig *config, guint site)
{
  guint n = 0;

  for (guint node = 1; node <= config->n_nodes; node++)
    n += elector_config_get_site (config, node) == site && !elector_config_is_server (config, node);
  return n;
}

const char *
elector_forecast_name_server (const ElectorForecast *self)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);

  return config->protocol->server != NULL ? _ (config->protocol->server) : _ ("server");
}

const char *
elector_forecast_name_quorum (const ElectorForecast *self)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (self->scenario);

  for (guint i = 0; elector_preset_count_servers (use) > 0 && i < use->preset->n_roles; i++)
    if (use->preset->roles[i].traits == ELECTOR_TRAIT_VOTES)
      return _ (use->preset->roles[i].plural);
  return NULL;
}

static char *
format_lost_members (const ElectorForecast *self, const ElectorForecastRow *row)
{
  g_autofree char *members = elector_forecast_format_members (self, row->count);
  g_autofree char *worst = NULL;

  if (self->deployment == NULL) /* Translators: %s is like "2 members" */
    return g_strdup_printf (_ ("%s are lost, with the leader"), members);
  if (row->outcome <= ELECTOR_FORECAST_RECOVERS
      || (elector_deployment_find_only_role (self->deployment) >= 0
          && !elector_deployment_has_spare_brokers (self->deployment)))
    return g_strdup_printf (_ ("any %s are lost"), members);
  worst = elector_deployment_format_members (self->deployment, row->lost);
  return g_strdup_printf (_ ("%u are lost, at worst %s"), row->count, worst);
}

char *
elector_forecast_format_failure (const ElectorForecast *self, const ElectorForecastRow *row)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  g_autoptr (GString) contents = g_string_new (NULL);

  if (row->role != NULL) /* Translators: %s is a role, like "arbiter" */
    return g_strdup_printf ((row->role->traits & ELECTOR_TRAIT_LEADS) != 0 ? _ ("a follower (%s) is lost")
                                                                           : _ ("1 %s is lost"),
                            _ (row->role->singular));
  if (kinds[row->kind][1] != NULL)
    return g_strdup (_ (kinds[row->kind][1]));
  if (row->kind == ELECTOR_LOSS_MEMBERS)
    return format_lost_members (self, row);
  if (row->kind == ELECTOR_LOSS_SERVER && self->deployment != NULL && elector_deployment_has_servers (self->deployment))
    return g_strdup_printf (_ ("the %s lose their majority"), elector_forecast_name_quorum (self));
  if (row->kind == ELECTOR_LOSS_SERVER) /* Translators: %s is "API server", "controller" or "store" */
    return g_strdup_printf (elector_config_list_servers (config).n == 1 ? _ ("the %s is lost") : _ ("every %s is lost"),
                            elector_forecast_name_server (self));
  elector_forecast_append (contents, "",
                           self->deployment != NULL
                               ? elector_deployment_format_members (self->deployment, row->lost)
                               : elector_forecast_format_members (self, count_members (config, row->site)));
  if (self->deployment == NULL && elector_config_list_site (config, row->site).n > count_members (config, row->site))
    elector_forecast_append (contents, ", ", g_strdup (elector_forecast_name_server (self)));
  /* Translators: the name of a site, and "3 members" */
  return g_strdup_printf (row->kind == ELECTOR_LOSS_SITE ? _ ("%s (%s) is lost") : _ ("%s (%s) is cut off"),
                          elector_sites_get_name (elector_forecast_get_sites (self), row->site), contents->str);
}

/* --- The subject --- */

static void
take_setting (GString *list, const char *name, char *value)
{
  if (value != NULL)
    g_string_append_printf (list, ", %s=%s", name, value);
  g_free (value);
}

/* Lists the product's settings that were changed, and gives usual what they have become. */
static void
list_settings (GString *list, ElectorScenario *scenario, ElectorConfig *usual)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  const ElectorConfig *config = elector_scenario_get_config (scenario);

  for (guint i = 0; i < usual->protocol->n_parameters; i++)
    elector_preset_compute (use->preset, use->values, &usual->protocol->parameters[i], &usual->parameters[i]);
  for (guint i = 0; i < use->preset->n_settings; i++)
    {
      const ElectorPresetSetting *setting = &use->preset->settings[i];
      g_autofree char *value = elector_scenario_format_setting (scenario, i);

      if (g_str_equal (value, setting->default_value) || elector_preset_is_overridden (use, config, i))
        continue;
      take_setting (list, setting->name, g_steal_pointer (&value));
      if (setting->rule != NULL)
        usual->rules ^= 1U << elector_protocol_find_rule (config->protocol, setting->rule);
    }
  for (guint i = 0; i < use->preset->n_harmless; i++)
    if ((use->ignored >> i & 1) != 0) /* Translators: %s is a setting */
      elector_forecast_append (list, ", ", g_strdup_printf (_ ("%s (no effect)"), use->preset->ignored[i]));
}

static void
list_config (GString *list, const ElectorConfig *config, const ElectorConfig *usual)
{
  const ElectorProtocol *protocol = config->protocol;

  for (guint i = 0; i < protocol->n_parameters; i++)
    if (memcmp (&config->parameters[i], &usual->parameters[i], sizeof (ElectorRange)) != 0)
      take_setting (list, protocol->parameters[i].id,
                    elector_parameter_format (&protocol->parameters[i], &config->parameters[i]));
  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (config, i) != elector_config_has_rule (usual, i))
      take_setting (list, elector_config_has_rule (config, i) ? "rule" : "no-rule", g_strdup (protocol->rules[i].id));
  for (ElectorGivenPart part = 0; part < ELECTOR_N_GIVEN_PARTS; part++)
    take_setting (list, elector_given_part_to_id (part), elector_config_format_given (config, part));
}

static void
list_network (GString *list, const ElectorNetworkConfig *network, const ElectorScenarioParts *usual)
{
  gboolean is_ordered = network->order == ELECTOR_LINKS_ORDERED;

  if (memcmp (&network->delay, &usual->network.delay, sizeof network->delay) != 0)
    take_setting (list, "delay", elector_format_range (&network->delay));
  take_setting (list, "loss", network->loss > 0 ? elector_format_share (network->loss) : NULL);
  take_setting (list, "packet-loss", network->packet_loss > 0 ? elector_format_share (network->packet_loss) : NULL);
  take_setting (list, "duplicate", network->duplicate > 0 ? elector_format_share (network->duplicate) : NULL);
  if (is_ordered != elector_protocol_declares_ordered_links (usual->config.protocol))
    take_setting (list, "ordered-links", g_strdup (is_ordered ? "true" : "false"));
}

char *
elector_forecast_format_assumptions (const ElectorDeployment *deployment, const ElectorDistances *distances)
{
  g_autofree char *pairs = distances != NULL ? elector_distances_list_missing (distances) : NULL;
  g_autoptr (GString) list = g_string_new (NULL);

  if (deployment != NULL && deployment->replication_factor == 0 && elector_deployment_has_brokers (deployment))
    g_string_printf (list, "replication.factor=%u", elector_deployment_count_nodes (deployment));
  if (pairs != NULL) /* Translators: %s is a list of pairs of sites, like "US-SIN, AMS-SIN" */
    elector_forecast_append (list, ", ", g_strdup_printf (_ ("rtt=0ms for %s"), pairs));
  /* Translators: %s is a list of settings */
  return list->len > 0 ? g_strdup_printf (_ ("assumed: %s"), list->str) : NULL;
}

char *
elector_forecast_format_subject (ElectorScenario *scenario, const ElectorDeployment *deployment,
                                 const ElectorDistances *distances)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  GString *text = g_string_new (_ (use->is_complete ? use->preset->title : config->protocol->name));
  g_autoptr (GString) sizes = g_string_new (NULL);
  g_auto (ElectorScenarioParts) usual = { 0 };
  gsize length = 0;

  elector_forecast_append (text, ", ",
                           deployment != NULL
                               ? elector_deployment_format_members (deployment, deployment->all)
                               : elector_role_format_count (find_common_role (scenario, NULL),
                                                            config->n_nodes - elector_config_list_servers (config).n));
  for (guint site = 1; site <= (deployment != NULL ? deployment->sites.n_sites : elector_config_count_sites (config));
       site++)
    elector_forecast_append (
        sizes, "+",
        g_strdup_printf ("%u", deployment != NULL ? elector_deployment_count (deployment, deployment->members[site], 0)
                                                  : count_members (config, site)));
  if (sizes->len > 0)
    g_string_append_printf (text, " (%s)", sizes->str);
  length = text->len;
  if (deployment != NULL && deployment->replication_factor > 0 && elector_deployment_has_brokers (deployment))
    take_setting (text, "replication.factor", g_strdup_printf ("%u", deployment->replication_factor));
  if (use->is_complete && elector_scenario_parts_init_preset (&usual, use->preset, NULL))
    list_settings (text, scenario, &usual.config);
  else
    elector_scenario_parts_init (&usual, config->protocol, config->n_nodes);
  list_config (text, config, &usual.config);
  list_network (text, elector_scenario_get_network (scenario), &usual);
  if (text->len == length)
    elector_forecast_append (text, ", ", g_strdup (_ ("default settings")));
  take_setting (text, "rtt", distances != NULL ? elector_distances_format (distances) : NULL);
  elector_forecast_append (text, "; ", elector_forecast_format_assumptions (deployment, distances));
  return g_string_free (text, FALSE);
}

char *
elector_forecast_format_slowness (ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  guint n_members = config->n_nodes - elector_config_list_servers (config).n;

  return n_members > QUICK_MEMBERS_MAX ? g_strdup_printf (_ ("A forecast for %u members will be slow."), n_members)
                                       : NULL;
}
