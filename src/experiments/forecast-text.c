/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A forecast in words, for the command line and the Lab alike. */

#include "base/units.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/sites.h"
#include "core/stores.h"
#include "experiments/forecast.h"
#include "run/scenario-preset.h"
#include "script/description.h"

#include <glib/gi18n-lib.h>

#define QUICK_MEMBERS_MAX 50
#define NAMED_MAX 8

/* Appends an item to a list, and frees it. item may be NULL. */
static void
take (GString *list, const char *separator, char *item)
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

  return time != NULL && row->limit != NULL ? g_strdup_printf (_ ("at least %s"), time) : g_steal_pointer (&time);
}

char *
elector_forecast_format_interrupted (const ElectorForecast *self, const ElectorForecastRow *row)
{
  double percent = 100.0 * row->n_interrupted / self->n_runs;

  if (percent > 0 && percent < 1)
    return g_strdup ("< 1%");
  return percent > 99 && percent < 100 ? g_strdup ("> 99%") : g_strdup_printf ("%.0f%%", percent);
}

/* --- Rows --- */

static const char *const outcomes[][2] = {
  [ELECTOR_FORECAST_UNAFFECTED] = { "unaffected", N_ ("Keeps working") },
  [ELECTOR_FORECAST_RECOVERS] = { "recovers", N_ ("Recovers") },
  [ELECTOR_FORECAST_UNKNOWN] = { "unknown", N_ ("Unknown") },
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
};

const char *
elector_forecast_outcome_to_id (ElectorForecastOutcome outcome)
{
  return outcomes[outcome][0];
}

const char *
elector_forecast_outcome_get_title (ElectorForecastOutcome outcome)
{
  return _ (outcomes[outcome][1]);
}

const char *
elector_loss_kind_to_id (ElectorLossKind kind)
{
  return kinds[kind][0];
}

static char *
format_members (guint n)
{
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u member", "%u members", n), n);
}

static guint
count_members (const ElectorConfig *config, guint site)
{
  guint n = 0;

  for (guint node = 1; node <= config->n_nodes; node++)
    n += elector_config_get_site (config, node) == site && !elector_config_is_server (config, node);
  return n;
}

static const char *
name_server (const ElectorConfig *config)
{
  return config->protocol->server != NULL ? _ (config->protocol->server) : _ ("server");
}

char *
elector_forecast_format_failure (const ElectorForecast *self, const ElectorForecastRow *row)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  g_autoptr (GString) contents = g_string_new (NULL);

  if (kinds[row->kind][1] != NULL)
    return g_strdup (_ (kinds[row->kind][1]));
  if (row->kind == ELECTOR_LOSS_MEMBERS)
    return g_strdup_printf (_ ("%u members are lost, with the leader"), row->count);
  if (row->kind == ELECTOR_LOSS_SERVER) /* Translators: %s is "API server", "controller" or "store" */
    return g_strdup_printf (elector_config_list_servers (config).n == 1 ? _ ("the %s is lost") : _ ("every %s is lost"),
                            name_server (config));
  take (contents, "", format_members (count_members (config, row->site)));
  if (elector_config_list_site (config, row->site).n > count_members (config, row->site))
    take (contents, ", ", g_strdup (name_server (config)));
  /* Translators: the name of a site, and "3 members" */
  return g_strdup_printf (row->kind == ELECTOR_LOSS_SITE ? _ ("%s (%s) is lost") : _ ("%s (%s) is cut off"),
                          elector_config_name_site (config, row->site), contents->str);
}

/* --- The headline --- */

/* Returns the worst outcome of the rows in which count members are lost. */
static ElectorForecastOutcome
find_worst (const ElectorForecast *self, guint count)
{
  ElectorForecastOutcome worst = ELECTOR_FORECAST_UNAFFECTED;

  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (row->count == count || (row->kind >= ELECTOR_LOSS_FOLLOWER && row->kind <= ELECTOR_LOSS_LEADER))
      worst = MAX (worst, row->outcome);
  return worst;
}

/* Returns "of Site A or of the API server", or "" if no such loss is fatal. */
static char *
list_fatal (const ElectorForecast *self)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  GString *list = g_string_new (NULL);

  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (row->outcome == ELECTOR_FORECAST_DOWN && row->kind == ELECTOR_LOSS_SITE)
      /* Translators: this and the next two continue "It survives the loss of any 2 members, but not" */
      take (list, _ (" or "), g_strdup_printf (C_ ("loss", "of %s"), elector_config_name_site (config, row->site)));
    else if (row->outcome == ELECTOR_FORECAST_DOWN && row->kind == ELECTOR_LOSS_SERVER)
      take (list, _ (" or "),
            g_strdup_printf (elector_config_list_servers (config).n == 1 ? C_ ("loss", "of the %s")
                                                                         : C_ ("loss", "of every %s"),
                             name_server (config)));
  return g_string_free (list, FALSE);
}

/* It claims only what the rows show. */
static char *
format_survival (const ElectorForecast *self)
{
  g_autofree char *fatal = list_fatal (self);
  guint n_sites = elector_config_count_sites (elector_scenario_get_config (self->scenario));
  guint n_spare_sites = 0;
  guint n_spare = 1;
  GString *text = NULL;

  if (find_worst (self, 1) > ELECTOR_FORECAST_RECOVERS)
    return g_strdup (find_worst (self, 1) == ELECTOR_FORECAST_UNKNOWN
                         ? _ ("It is unknown whether it survives the loss of one member.")
                         : _ ("The loss of a single member can bring it down."));
  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    {
      n_spare = row->outcome <= ELECTOR_FORECAST_RECOVERS ? MAX (n_spare, row->count) : n_spare;
      n_spare_sites += row->kind == ELECTOR_LOSS_SITE && row->outcome <= ELECTOR_FORECAST_RECOVERS;
    }
  text = g_string_new (NULL);
  g_string_printf (text,
                   g_dngettext (GETTEXT_PACKAGE, "It survives the loss of any %u member",
                                "It survives the loss of any %u members", n_spare),
                   n_spare);
  if (n_sites > 0 && n_spare_sites == n_sites)
    g_string_append (text, _ (" or of any one site"));
  if (*fatal != '\0')
    g_string_append_printf (text, _ (", but not %s"), fatal);
  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

char *
elector_forecast_format_headline (const ElectorForecast *self)
{
  GString *text = NULL;
  gboolean splits = FALSE;

  if (self->n_rows == 0
      || elector_config_get_need (elector_scenario_get_config (self->scenario)) == ELECTOR_NEED_UNDECLARED)
    return NULL;
  text = g_string_new (NULL);
  if (self->rows[0].kind == ELECTOR_LOSS_ASKED && self->rows[0].outcome == ELECTOR_FORECAST_DOWN)
    g_string_append (text, _ ("The given faults bring it down."));
  take (text, " ", format_survival (self));
  for (guint i = 0; i < self->n_rows; i++)
    splits |= self->rows[i].outcome == ELECTOR_FORECAST_SPLIT_BRAIN;
  if (splits)
    take (text, " ", g_strdup (_ ("It can end up with two leaders.")));
  return g_string_free (text, FALSE);
}

char *
elector_forecast_format_method (const ElectorForecast *self)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  g_autofree char *runs = elector_format_count (self->n_runs);
  g_autofree char *leaders = elector_node_set_format (&self->leaders, config, NAMED_MAX);
  ElectorNodeSet servers = elector_config_list_servers (config);
  guint site = elector_config_get_site (config, elector_node_set_get_first (&self->leaders));
  GString *text = g_string_new (NULL);

  g_string_printf (text, _ ("Simulated runs: %s for each failure, which strikes at a random moment."), runs);
  if (servers.n == 1)
    take (text, " ",
          g_strdup_printf (_ ("Node %u is the %s, not a member."),
                           elector_config_get_id (config, elector_node_set_get_first (&servers)),
                           name_server (config)));
  if (self->leaders.n < self->members.n)
    take (text, " ",
          g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Node %s led before every failure.",
                                        "Only nodes %s led before a failure.", self->leaders.n),
                           leaders));
  if (self->leaders.n == 1 && self->members.n > 1 && site != ELECTOR_NO_SITE)
    take (text, " ", g_strdup_printf (_ ("It is in %s."), elector_config_name_site (config, site)));
  if (elector_config_get_need (config) == ELECTOR_NEED_UNDECLARED)
    take (text, " ",
          g_strdup (_ ("This program does not declare what an election needs (see BASED_ON), so it is unknown how "
                       "many members it may lose.")));
  if (elector_config_count_sites (config) > 0)
    take (text, " ", g_strdup (_ ("All links have the same latency. In a partition, only the leader’s side works.")));
  take (text, " ", g_strdup (self->caveat));
  return g_string_free (text, FALSE);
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
  take_setting (list, "duplicate", network->duplicate > 0 ? elector_format_share (network->duplicate) : NULL);
  if (is_ordered != elector_protocol_declares_ordered_links (usual->config.protocol))
    take_setting (list, "ordered-links", g_strdup (is_ordered ? "true" : "false"));
}

char *
elector_forecast_format_subject (ElectorScenario *scenario)
{
  const ElectorPresetUse *use = elector_scenario_get_preset (scenario);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  GString *text = g_string_new (_ (use->is_complete ? use->preset->title : config->protocol->name));
  g_autoptr (GString) sizes = g_string_new (NULL);
  g_auto (ElectorScenarioParts) usual = { 0 };
  gsize length = 0;

  take (text, ", ", format_members (config->n_nodes - elector_config_list_servers (config).n));
  for (guint site = 1; site <= elector_config_count_sites (config); site++)
    take (sizes, "+", g_strdup_printf ("%u", count_members (config, site)));
  if (sizes->len > 0)
    g_string_append_printf (text, " (%s)", sizes->str);
  length = text->len;
  if (use->is_complete && elector_scenario_parts_init_preset (&usual, use->preset, NULL))
    list_settings (text, scenario, &usual.config);
  else
    elector_scenario_parts_init (&usual, config->protocol, config->n_nodes);
  list_config (text, config, &usual.config);
  list_network (text, elector_scenario_get_network (scenario), &usual);
  if (text->len == length)
    take (text, ", ", g_strdup (_ ("default settings")));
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
