/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a forecast says about its whole table: the headline with its assumptions, the scope, and the method. */

#include "base/units.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/replicas.h"
#include "core/stores.h"
#include "experiments/forecast-run.h"

#include <glib/gi18n-lib.h>

#define NAMED_MAX 8

static gboolean
has_placed_servers (const ElectorForecast *self)
{
  return self->deployment != NULL && elector_deployment_has_servers (self->deployment);
}

/* Appends a sentence. */
G_GNUC_PRINTF (2, 3)
static void
say (GString *text, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  elector_forecast_append (text, " ", g_strdup_vprintf (format, arguments));
  va_end (arguments);
}

/* Says what the server's id stands for. */
static void
say_server_id (const ElectorForecast *self, GString *text)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  ElectorNodeSet servers = elector_config_list_servers (config);

  if (has_placed_servers (self))
    say (text, _ ("In faults and runs, node 1 stands for the majority of the %s, and the ids of members begin at 2."),
         elector_forecast_name_quorum (self));
  else if (servers.n == 1)
    say (text, _ ("Node %u is the %s, not a member."),
         elector_config_get_id (config, elector_node_set_get_first (&servers)), elector_forecast_name_server (self));
}

/* --- The headline. It claims only what the rows show. --- */

/* What a loss leaves of a cluster, from the best to the worst. It is survived only if the next leader could be chosen.
 */
typedef enum
{
  VERDICT_SURVIVES,
  VERDICT_NO_FAILOVER,
  VERDICT_UNKNOWN,
  VERDICT_UNSTABLE,
  VERDICT_DEGRADED,
  VERDICT_SPLIT_BRAIN,
  VERDICT_DOWN,
} Verdict;

static Verdict
get_verdict (const ElectorForecastRow *row)
{
  if (elector_forecast_row_is_unstable (row))
    return VERDICT_UNSTABLE;
  switch (row->outcome)
    {
    case ELECTOR_FORECAST_UNAFFECTED:
    case ELECTOR_FORECAST_RECOVERS:
      return row->no_failover ? VERDICT_NO_FAILOVER : VERDICT_SURVIVES;
    case ELECTOR_FORECAST_DEGRADED:
      return VERDICT_DEGRADED;
    case ELECTOR_FORECAST_SPLIT_BRAIN:
      return VERDICT_SPLIT_BRAIN;
    case ELECTOR_FORECAST_DOWN:
      return VERDICT_DOWN;
    default:
      return VERDICT_UNKNOWN;
    }
}

/* Returns the worst verdict on the loss of a single member. */
static Verdict
find_worst_single (const ElectorForecast *self)
{
  Verdict worst = VERDICT_SURVIVES;

  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (row->kind >= ELECTOR_LOSS_FOLLOWER && row->kind <= ELECTOR_LOSS_LEADER)
      worst = MAX (worst, get_verdict (row));
  return worst;
}

/* Says how many lost members it survives, or else what a single one can do. */
static void
say_spare_members (const ElectorForecast *self, GString *text)
{
  static const char *const sentences[] = {
    [VERDICT_NO_FAILOVER] = N_ ("The loss of a single member can leave it unable to replace a leader."),
    [VERDICT_UNKNOWN] = N_ ("It is unknown whether it survives the loss of one member."),
    [VERDICT_UNSTABLE] = N_ ("The loss of a single member can make it unstable."),
    [VERDICT_DEGRADED] = N_ ("The loss of a single member can make majority writes hang, although it has a primary."),
    [VERDICT_SPLIT_BRAIN] = N_ ("The loss of a single member can bring it down."),
    [VERDICT_DOWN] = N_ ("The loss of a single member can bring it down."),
  };
  Verdict single = find_worst_single (self);
  guint n_spare = 1;
  g_autofree char *spare = NULL;

  if (self->n_runs == 0
      && elector_deployment_get_service (self->deployment, self->deployment->all) != ELECTOR_SERVICE_FULL)
    {
      say (text, "%s", _ ("Majority writes hang even without a failure, because they wait for a delayed member."));
      if (single == VERDICT_DEGRADED)
        return;
    }
  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    n_spare = get_verdict (row) == VERDICT_SURVIVES ? MAX (n_spare, row->count) : n_spare;
  spare = elector_forecast_format_members (self, n_spare);
  if (single != VERDICT_SURVIVES)
    say (text, "%s", _ (sentences[single]));
  else /* Translators: %s is like "2 members" or "1 replica" */
    say (text, _ ("It survives the loss of any %s."), spare);
}

/* Names the fewest lost members that are fatal, unless one is enough. */
static void
say_fatal_members (const ElectorForecast *self, GString *text)
{
  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (row->count > 0 && row->outcome == ELECTOR_FORECAST_DOWN && find_worst_single (self) < VERDICT_SPLIT_BRAIN)
      {
        g_autofree char *members = elector_forecast_format_members (self, row->count);

        /* Translators: %s is like "3 members" */
        say (text, _ ("The loss of %s can bring it down."), members);
        return;
      }
}

/* Names the sites whose loss has this verdict. */
static void
say_sites (const ElectorForecast *self, Verdict verdict, GString *text)
{
  const ElectorSites *sites = elector_forecast_get_sites (self);
  g_autoptr (GString) list = g_string_new (NULL);
  guint n = 0;

  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (row->kind == ELECTOR_LOSS_SITE && get_verdict (row) == verdict)
      {
        elector_forecast_append (list, _ (" or "), g_strdup (elector_sites_get_name (sites, row->site)));
        n++;
      }
  if (n > 0 && n == sites->n_sites && verdict == VERDICT_SURVIVES)
    say (text, "%s", _ ("It survives the loss of any one site."));
  else if (n > 0) /* Translators: in these five, %s is like "East or West" */
    say (text,
         verdict == VERDICT_SURVIVES      ? _ ("It survives the loss of %s.")
         : verdict == VERDICT_NO_FAILOVER ? _ ("Without %s it still serves, but can replace no leader.")
         : verdict == VERDICT_UNSTABLE    ? _ ("Without %s it can become unstable.")
         : verdict == VERDICT_DEGRADED    ? _ ("Without %s it has a primary, but majority writes hang.")
                                          : _ ("Without %s it is down."),
         list->str);
}

/* Servers that are members have been counted with the others, so only a loss that they alone cause is named here. */
static void
say_servers (const ElectorForecast *self, GString *text)
{
  const ElectorForecastRow *row = elector_forecast_find_row (self, &(ElectorForecastRow) { ELECTOR_LOSS_SERVER });
  guint n_servers = elector_config_list_servers (elector_scenario_get_config (self->scenario)).n;
  const char *quorum = elector_forecast_name_quorum (self);

  if (row != NULL && row->no_failover && quorum != NULL) /* Translators: %s is "controllers" */
    say (text, _ ("If only the %s lose their majority, it still serves, but can replace no leader."), quorum);
  if (row != NULL && row->outcome == ELECTOR_FORECAST_DOWN && !has_placed_servers (self))
    /* Translators: %s is "API server" or "store" */
    say (text, n_servers == 1 ? _ ("Without the %s it is down.") : _ ("If every %s is lost, it is down."),
         elector_forecast_name_server (self));
  if (quorum != NULL && elector_forecast_get_sites (self)->n_sites == 2)
    say (text, _ ("The %s need a third site to keep their majority without either site."), quorum);
}

/* Names what a verdict on a Kafka partition depends on. The factor of replicas that the user has counted is known, but
 * that of brokers is a guess until it is set. */
static void
say_replication (const ElectorForecast *self, GString *text)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  const ElectorDeployment *deployment = self->deployment;
  gboolean has_brokers = deployment != NULL && elector_deployment_has_brokers (deployment);
  gboolean is_guess = has_brokers && deployment->replication_factor == 0;
  guint factor = config->n_nodes - elector_config_list_servers (config).n;
  guint minimum = (guint) (elector_config_find_parameter (config, "min-insync-replicas").low / ELECTOR_PER_MILLION);

  say (text,
       is_guess ? _ ("This assumes replication factor %u and min.insync.replicas=%u.")
                : _ ("This holds with replication factor %u and min.insync.replicas=%u."),
       factor, minimum);
  if (is_guess)
    say (text, "%s", _ ("Kafka’s own default is replication factor 1, which survives the loss of no broker."));
  if (elector_config_read_replicas (config, (const guint32[ELECTOR_MAX_VALUES]) { 0 }).accepts_alone)
    say (text, "%s", _ ("With acks=1, producers do not wait for min.insync.replicas."));
  else if (minimum > factor)
    say (text, "%s", _ ("Kafka 4 lowers min.insync.replicas to the replication factor."));
  if (has_brokers && deployment->sites.n_sites > 1)
    say (text, "%s", _ ("A verdict on a site holds if broker.rack names the site."));
}

/* Names what was assumed and not stated. That the servers hold is a condition only of survival. */
static void
say_assumptions (const ElectorForecast *self, const ElectorSystemPreset *preset, GString *text)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  const ElectorDeployment *deployment = self->deployment;
  guint n = config->n_nodes - preset->n_servers;

  if (elector_config_has_controller (config))
    say_replication (self, text);
  if (preset->n_servers > 0 && !has_placed_servers (self) && find_worst_single (self) == VERDICT_SURVIVES)
    say (text, _ ("This holds as long as its %s keep their majority."), elector_forecast_name_quorum (self));
  if (deployment != NULL && deployment->n_demoted > 0)
    say (text,
         deployment->is_stated ? _ ("This holds if %u of the %u vote.")
                               : _ ("This holds if %u of the %u vote and all hold data."),
         preset->max_voters, elector_deployment_count (deployment, deployment->all, 0));
  if (deployment == NULL && preset->n_servers == 0 && n > 1)
    say (text, _ ("This holds if all %u vote and hold data."), n);
  for (guint role = 0; deployment != NULL && role < preset->n_roles; role++)
    if (deployment->all.of[role] > 0 && preset->roles[role].assumes[0] != NULL)
      say (text, "%s", _ (preset->roles[role].assumes[deployment->all.of[role] > 1]));
}

char *
elector_forecast_format_headline (const ElectorForecast *self)
{
  const ElectorSystemPreset *preset = elector_scenario_get_product (self->scenario);
  GString *text = NULL;
  gboolean splits = FALSE;

  if (self->n_rows == 0
      || elector_config_get_need (elector_scenario_get_config (self->scenario)) == ELECTOR_NEED_UNDECLARED)
    return elector_forecast_format_opening (self);
  text = g_string_new (NULL);
  if (preset != NULL && preset->without_servers != NULL && !has_placed_servers (self))
    say (text, "%s", _ (preset->without_servers));
  if (self->rows[0].kind == ELECTOR_LOSS_ASKED && self->rows[0].outcome == ELECTOR_FORECAST_DOWN)
    say (text, "%s", _ ("The given faults bring it down."));
  if (self->rows[0].kind == ELECTOR_LOSS_NONE && self->rows[0].outcome == ELECTOR_FORECAST_DOWN)
    say (text, "%s", _ ("It is down even if no member fails."));
  elector_forecast_append (text, " ", elector_forecast_format_opening (self));
  if (self->names_nodes)
    say_server_id (self, text);
  if (self->rows[0].kind == ELECTOR_LOSS_ASKED && (self->has_packet_loss || self->rows[0].stability.is_unstable))
    say (text, "%s", _ ("The following holds without the given faults."));

  /* What it survives, unless it does not even work without a failure. */
  if (self->rows[0].kind != ELECTOR_LOSS_NONE || get_verdict (&self->rows[0]) == VERDICT_SURVIVES)
    {
      say_spare_members (self, text);
      say_sites (self, VERDICT_SURVIVES, text);
      say_sites (self, VERDICT_UNSTABLE, text);
    }

  /* What stops it. */
  say_sites (self, VERDICT_NO_FAILOVER, text);
  say_sites (self, VERDICT_DEGRADED, text);
  say_fatal_members (self, text);
  say_sites (self, VERDICT_DOWN, text);
  say_servers (self, text);
  for (guint i = 0; i < self->n_rows; i++)
    splits |= self->rows[i].outcome == ELECTOR_FORECAST_SPLIT_BRAIN;
  if (splits)
    say (text, "%s", _ ("It can end up with two leaders."));

  /* What was assumed. */
  if (preset != NULL)
    say_assumptions (self, preset, text);
  return g_string_free (text, FALSE);
}

/* --- The scope and the method --- */

/* Returns the runs of the rows that ended early, which is the same number for all of them; or 0. */
static guint
count_short_runs (const ElectorForecast *self)
{
  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (row->n_runs > 0 && row->n_runs < self->n_runs)
      return row->n_runs;
  return 0;
}

/* Returns the rows that had so many runs, or NULL. */
static char *
list_rows (const ElectorForecast *self, guint n_runs)
{
  GString *list = g_string_new (NULL);

  for (const ElectorForecastRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (row->n_runs == n_runs)
      elector_forecast_append (list, "; ", elector_forecast_format_failure (self, row));
  return g_string_free (list, list->len == 0);
}

/* Says how many runs each figure covers. */
static void
say_runs (const ElectorForecast *self, GString *text)
{
  guint n_short = count_short_runs (self);
  g_autofree char *runs = elector_format_count (self->n_runs);
  g_autofree char *short_rows = n_short > 0 ? list_rows (self, n_short) : NULL;
  g_autofree char *counted_rows = list_rows (self, 0);

  if (short_rows != NULL) /* Translators: a number, and a list of failures like "the leader is cut off" */
    say (text, _ ("These rows had only %u runs: %s."), n_short, short_rows);
  if (counted_rows != NULL)
    say (text, _ ("These rows were counted, and had no runs: %s."), counted_rows);
  say (text,
       short_rows != NULL || counted_rows != NULL ? _ ("Simulated runs: %s for each other row, and for the pauses.")
                                                  : _ ("Simulated runs: %s for each row, and for the pauses."),
       runs);
}

/* Names what the runs cannot show. */
static void
say_limits_of_runs (const ElectorForecast *self, GString *text)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  g_autofree char *leaders = elector_node_set_format (&self->leaders, config, NAMED_MAX);
  guint site = elector_config_get_site (config, elector_node_set_get_first (&self->leaders));

  if (self->leaders.n < self->members.n)
    say (text,
         g_dngettext (GETTEXT_PACKAGE, "Node %s led before every failure.", "Only nodes %s led before a failure.",
                      self->leaders.n),
         leaders);
  if (self->leaders.n == 1 && self->members.n > 1 && site != ELECTOR_NO_SITE)
    say (text, _ ("It is in %s."), elector_config_name_site (config, site));
  if (elector_config_get_need (config) == ELECTOR_NEED_UNDECLARED)
    say (text, "%s",
         _ ("This program does not declare what an election needs (see BASED_ON), so it is unknown how many members it "
            "may lose."));
  if (self->assumes_quorum)
    say (text, "%s", _ ("This program has no log; its leader is assumed to work only with a majority."));
  elector_forecast_append (text, " ", elector_forecast_format_latency (self));
  if (!self->has_packet_loss) /* The headline has said that. */
    elector_forecast_append (text, " ", g_strdup (self->caveat));
}

char *
elector_forecast_format_scope (const ElectorForecast *self)
{
  const ElectorSystemPreset *preset = elector_scenario_get_product (self->scenario);
  GString *text = g_string_new (NULL);

  if (self->n_runs > 0)
    {
      say_runs (self, text);
      say_limits_of_runs (self, text);
    }
  if (preset == NULL)
    return g_string_free (text, FALSE);
  if (self->n_runs == 0)
    say (
        text, "%s",
        _ ("With a voter that cannot lead, such as an arbiter, the rows are only counted: there are no times, pauses or "
           "runs."));
  if (self->n_runs == 0 && preset->counted != NULL)
    say (text, "%s", _ (preset->counted));
  if (self->deployment != NULL && self->deployment->n_demoted > 0)
    {
      g_autofree char *members = elector_deployment_format (self->deployment, TRUE);

      say (text, _ ("At most %u members vote, so this assumes “%s”."), preset->max_voters, members);
    }
  if (preset->scope != NULL)
    say (text, "%s", _ (preset->scope));
  if (self->deployment != NULL && elector_deployment_has_spare_brokers (self->deployment))
    say (
        text, "%s",
        self->n_rows > 0 && self->rows[0].kind == ELECTOR_LOSS_ASKED
            ? _ ("Your faults strike one partition, and only its replicas have ids. Each other row shows the partition "
                 "that its failure hits hardest.")
            : _ ("Each row shows the partition that its failure hits hardest."));
  if (has_placed_servers (self))
    say (text, _ ("The %s are only counted; their own failover may add to an outage."),
         elector_forecast_name_quorum (self));
  say (text, "%s", _ ("Clients’ own timeouts add to any outage."));
  return g_string_free (text, FALSE);
}

char *
elector_forecast_format_method (const ElectorForecast *self)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  GString *text = g_string_new (NULL);

  if (self->n_runs == 0)
    return g_string_free (text, FALSE);
  say (text, "%s", _ ("Each failure strikes at a random moment."));
  if (count_short_runs (self) > 0)
    say (text, "%s", _ ("A row ends early if its first runs all kept working, or all went down."));
  if (!self->names_nodes || elector_config_get_need (config) == ELECTOR_NEED_UNDECLARED)
    say_server_id (self, text);
  if (self->deployment != NULL && !has_placed_servers (self)
      && elector_deployment_find_only_role (self->deployment) < 0)
    say (text, "%s", _ ("Only the voters are simulated."));
  if (elector_config_count_sites (config) > 0)
    say (text, "%s", _ ("In a partition, only the leader’s side works."));
  return g_string_free (text, FALSE);
}
