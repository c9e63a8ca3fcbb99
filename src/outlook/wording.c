/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/wording.h"

#include "base/units.h"
#include "core/clock.h"
#include "core/lease.h"
#include "core/node-ids.h"
#include "core/parameter.h"
#include "core/stores.h"
#include "outlook/needs.h"
#include "outlook/remedy.h"

#include <glib/gi18n-lib.h>

#define MINUTE (60 * ELECTOR_SEC)

typedef struct
{
  const ElectorFindings *findings;
  const ElectorOutlook *outlook;
  const ElectorOutlookMeasurement *measurement; /* NULL if the cluster was not measured */
  const ElectorConfig *config;
  ElectorTopology topology;
  ElectorNeed need;
  GString *text;
  GString *detail;
} Writer;

void
elector_outlook_append_sentence (GString *text, const char *sentence)
{
  if (text->len > 0 && *sentence != '\0')
    g_string_append_c (text, ' ');
  g_string_append (text, sentence);
}

/* Adds a sentence that has a shorter form, or none, below a headline. */
static void
say_either (Writer *self, const char *alone, const char *below_headline)
{
  elector_outlook_append_sentence (self->text, alone);
  elector_outlook_append_sentence (self->detail, below_headline);
}

/* Returns TRUE, so that a caller can report that it has found something to say. */
static gboolean say (Writer *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

static gboolean
say (Writer *self, const char *format, ...)
{
  g_autofree char *sentence = NULL;
  va_list arguments;

  va_start (arguments, format);
  sentence = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  say_either (self, sentence, sentence);
  return TRUE;
}

/* Nobody votes for the holder of a lease, so a sentence about elections has another form for it. */
static gboolean
say_by_kind (Writer *self, const char *of_election, const char *of_lease)
{
  return say (self, "%s",
              elector_protocol_get_selection (self->config->protocol) == ELECTOR_SELECTION_LOCK ? of_lease
                                                                                                : of_election);
}

static guint
get_id (const Writer *self, guint node)
{
  return elector_config_get_id (self->config, node);
}

static char *
format_nodes (const Writer *self, const ElectorNodeSet *nodes)
{
  return elector_node_set_format (nodes, self->config, ELECTOR_OUTLOOK_MAX_NAMED);
}

static char *
format_duration (ElectorTime duration)
{
  return elector_localize_decimals (elector_format_duration (duration));
}

static ElectorTime
round_to_two_digits (ElectorTime number)
{
  ElectorTime unit = 1;

  while (number / unit >= 100)
    unit *= 10;
  return (number + unit / 2) / unit * unit;
}

/* Exact, and beyond ten minutes in minutes or hours if that is possible. */
static char *
format_interval (ElectorTime interval)
{
  if (interval <= 10 * MINUTE || interval > ELECTOR_HOUR || interval % MINUTE != 0)
    return elector_localize_decimals (elector_format_interval (interval));
  return interval == ELECTOR_HOUR ? g_strdup ("1h") : g_strdup_printf ("%umin", (guint) (interval / MINUTE));
}

/* Rounds to two significant digits, in the unit that suits the duration. */
static char *
format_estimate (ElectorTime duration)
{
  ElectorTime unit = duration > ELECTOR_HOUR ? ELECTOR_HOUR / 10 : duration > 10 * MINUTE ? MINUTE : 1;
  guint n_years = (guint) round_to_two_digits ((duration + ELECTOR_YEAR / 2) / ELECTOR_YEAR);

  if (n_years > 1)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u year", "%u years", n_years), n_years);
  return format_interval (round_to_two_digits ((duration + unit / 2) / unit) * unit);
}

static guint
count_up (const Writer *self)
{
  return elector_topology_count_up (&self->topology, ELECTOR_NO_NODE);
}

static gboolean
leads (const Writer *self, guint node)
{
  return elector_topology_leads (&self->topology, node) && !elector_world_is_stalled_long (self->findings->world, node);
}

static guint
count_leaders (const Writer *self)
{
  guint n = 0;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    n += leads (self, node);
  return n;
}

/* Counts the other nodes that are up, and whose messages reach a node; or that its messages reach. */
static guint
count_open (const Writer *self, guint node, gboolean incoming)
{
  guint n = 0;

  for (guint other = 1; other <= self->config->n_nodes; other++)
    n += other != node && elector_topology_is_up (&self->topology, other)
         && elector_topology_is_open (&self->topology, incoming ? other : node, incoming ? node : other);
  return n;
}

/* --- Nodes and links --- */

static gboolean
say_obstacle (Writer *self)
{
  g_autofree char *obstacle = elector_need_format_obstacle (&self->topology);

  return obstacle != NULL && say (self, "%s", obstacle);
}

static gboolean
lacks_majority (const Writer *self, guint node)
{
  return self->need == ELECTOR_NEED_MAJORITY && elector_topology_is_up (&self->topology, node)
         && !elector_need_is_met_for (&self->topology, node);
}

/* Whether the obstacle, which follows in the text, counts the nodes that are up. */
static gboolean
lacks_nodes (const Writer *self)
{
  return self->need == ELECTOR_NEED_MAJORITY && !elector_is_majority (count_up (self), self->config->n_nodes)
         && (self->measurement->proof == ELECTOR_PROOF_NEED || self->outlook->state == ELECTOR_OUTLOOK_UNKNOWN);
}

/* The stage shows such a node as a leader, so the text has to explain why it does not count. */
static gboolean
say_powerless_leader (Writer *self)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (leads (self, node) && !elector_node_set_has (&self->outlook->writers, node) && lacks_majority (self, node))
      {
        guint reach = elector_topology_count_reach (&self->topology, node);

        if (count_open (self, node, FALSE) + 1 > reach && count_open (self, node, TRUE) == 0)
          return say (self, _ ("Node %u hears no replies, so it can commit no new write."), get_id (self, node));
        if (lacks_nodes (self))
          return say (self, _ ("Node %u can commit no new write."), get_id (self, node));
        if (reach == 1)
          return say (self, _ ("Node %u is alone, so it can commit no new write."), get_id (self, node));
        return say (self, _ ("Node %u is connected with only %u of %u nodes, so it can commit no new write."),
                    get_id (self, node), reach, self->config->n_nodes);
      }
  return FALSE;
}

/* Names a link in the direction that has the fault, or in both if they are alike. */
static char *
format_link (const Writer *self, const ElectorLinkConfig *link)
{
  const ElectorNetworkConfig *back =
      elector_network_get_config (self->topology.network, link->link.to, link->link.from);
  gboolean is_alike = back->delay.high == link->config.delay.high && back->loss == link->config.loss
                      && back->packet_loss == link->config.packet_loss;

  return g_strdup_printf (is_alike ? _ ("between nodes %u and %u") : _ ("from node %u to node %u"),
                          get_id (self, link->link.from), get_id (self, link->link.to));
}

static gboolean
say_delay (Writer *self)
{
  const ElectorLinkConfig *link = self->findings->slow_link;
  ElectorTime bound = elector_config_get_delay_bound (self->config);
  ElectorTime longest = link != NULL ? link->config.delay.high : self->measurement->links.delay.high;
  g_autofree char *where = link != NULL ? format_link (self, link) : NULL;
  g_autofree char *delay = NULL;
  g_autofree char *allowed = format_duration (MAX (bound, 0));

  /* No single link is to blame if the whole network is too slow. */
  if (link == NULL && self->topology.network->config.delay.high > bound)
    longest = MIN (longest, self->topology.network->config.delay.high);
  delay = format_duration (longest);
  if (link != NULL)
    /* Translators: "between nodes 1 and 2" or "from node 1 to node 2", and a duration */
    return say (self, _ ("Messages %s take up to %s."), where, delay);
  if (self->need != ELECTOR_NEED_UNDECLARED && bound > 0 && longest > bound)
    return say (self, _ ("Messages take up to %s, but the timeouts are designed for %s."), delay, allowed);
  return say (self, _ ("Messages take up to %s."), delay);
}

static gboolean
say_loss (Writer *self)
{
  const ElectorLinkConfig *link = self->findings->lossy_link;
  const ElectorNetworkConfig *config = link != NULL ? &link->config : &self->topology.network->config;
  ElectorFaultKind kind = elector_remedy_get_loss (self->outlook->remedy);
  gboolean of_packets = kind == ELECTOR_FAULT_PACKET_LOSS;
  guint share = elector_network_config_get_share (config, kind);
  g_autofree char *where = link != NULL ? format_link (self, link) : NULL;
  g_autofree char *loss = elector_localize_decimals (elector_format_share (share));

  if (link != NULL)
    return say (self,
                /* Translators: "between nodes 1 and 2" or "from node 1 to node 2", and a percentage */
                of_packets ? _ ("The link %s loses %s of the packets.") : _ ("The link %s loses %s of the messages."),
                where, loss);
  if (share == 0)
    return say (self, of_packets ? _ ("Several links lose packets.") : _ ("Several links lose messages."));
  return say (self,
              of_packets ? _ ("The network loses %s of the packets.") : _ ("The network loses %s of the messages."),
              loss);
}

static void
say_some_loss (Writer *self)
{
  if (self->measurement->links.packet_loss > 0)
    say (self, _ ("Some packets are lost, which delays messages."));
  else if (self->measurement->links.loss > 0)
    say (self, _ ("Some messages are lost."));
}

static gboolean
say_clocks (Writer *self, const ElectorNodeSet *nodes)
{
  g_autofree char *list = nodes->n > 0 ? format_nodes (self, nodes) : NULL;
  g_autofree char *rate = NULL;

  if (nodes->n != 1)
    return list != NULL && say (self, _ ("The clocks of nodes %s run at wrong rates."), list);
  rate = elector_localize_decimals (
      elector_format_share (self->findings->world->nodes[elector_node_set_get_first (nodes) - 1].clock_rate));
  /* Translators: a node and a percentage */
  return say (self, _ ("The clock of node %s runs at %s."), list, rate);
}

/* Names the skewed clocks of the nodes that are up: of all, or of those among some. */
static gboolean
say_skewed_clocks (Writer *self, const ElectorNodeSet *among)
{
  ElectorNodeSet nodes = { 0 };

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_is_up (&self->topology, node) && elector_world_clock_is_skewed (self->findings->world, node)
        && (among == NULL || elector_node_set_has (among, node)))
      elector_node_set_add (&nodes, node);
  return say_clocks (self, &nodes);
}

static gboolean
say_reset_clocks (Writer *self)
{
  const GArray *remedy = self->outlook->remedy;
  ElectorNodeSet nodes = { 0 };

  for (guint i = 0; i < remedy->len; i++)
    if (g_array_index (remedy, ElectorFault, i).kind == ELECTOR_FAULT_CLOCK)
      elector_node_set_add (&nodes, g_array_index (remedy, ElectorFault, i).node);
  return say_clocks (self, &nodes);
}

/* Says which nodes stall, and how if they do so alike. */
static gboolean
say_stalls (Writer *self)
{
  const ElectorWorld *world = self->findings->world;
  ElectorNodeSet nodes = { 0 };
  ElectorStalls stalls = elector_world_survey_stalls (world, &nodes);
  g_autofree char *list = nodes.n > 0 ? format_nodes (self, &nodes) : NULL;
  g_autofree char *duration = format_duration (stalls.duration);
  g_autofree char *interval = format_interval (stalls.interval);

  if (list == NULL)
    return FALSE;
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_node_set_has (&nodes, node) && !elector_stalls_equal (elector_world_get_stalls (world, node), stalls))
      return say (self, _ ("Nodes %s stall for up to %s."), list, duration);
  if (nodes.n > 1 && nodes.n == count_up (self))
    return say (self, _ ("Each node stalls for %s about every %s."), duration, interval);
  return say (self,
              g_dngettext (GETTEXT_PACKAGE, "Node %s stalls for %s about every %s.",
                           "Nodes %s stall for %s about every %s.", nodes.n),
              list, duration, interval);
}

/* Names what breaks the algorithm's timing assumptions, where no remedy has confirmed a cause: the trouble passes by
 * itself, or there is none yet. */
static gboolean
say_timing (Writer *self, const ElectorNodeSet *among)
{
  return say_skewed_clocks (self, among)
         || (self->need != ELECTOR_NEED_UNDECLARED
             && self->measurement->links.delay.high > MAX (elector_config_get_delay_bound (self->config), 0)
             && say_delay (self))
         || say_stalls (self);
}

/* Says so if the parameters alone let followers time out between two signs of life. */
static gboolean
say_rare_heartbeats (Writer *self)
{
  static const char *const intervals[] = { "heartbeat", "fetch-wait", "retry-period" };
  ElectorTime shortest = elector_config_get_shortest_timeout (self->config);

  for (guint i = 0; i < G_N_ELEMENTS (intervals) && shortest > 0; i++)
    {
      int index = elector_protocol_find_parameter (self->config->protocol, intervals[i]);

      if (index >= 0 && self->config->parameters[index].low > shortest)
        {
          g_autofree char *interval = format_duration (self->config->parameters[index].low);
          g_autofree char *timeout = format_duration (shortest);

          return say (self,
                      i == 0   ? _ ("Heartbeats come every %s, less often than the timeout of %s.")
                      : i == 1 ? _ ("Fetches come every %s, less often than the timeout of %s.")
                               : _ ("Renewals come every %s, less often than the timeout of %s."),
                      interval, timeout);
        }
    }
  return FALSE;
}

/* A fault is named as a cause only if undoing it has helped. One of the network must also affect the links that are
 * open: a remedy may undo what would matter only after a partition has healed. */
static gboolean
say_cause (Writer *self)
{
  const GArray *remedy = self->outlook->remedy;
  const ElectorLinkSurvey *links = &self->measurement->links;
  gboolean heals = elector_remedy_has (remedy, ELECTOR_FAULT_HEAL);
  gboolean is_late = links->delay.high > elector_config_get_delay_bound (self->config);

  if (say_reset_clocks (self) || (elector_remedy_has (remedy, ELECTOR_FAULT_STALL) && say_stalls (self)))
    return TRUE;
  if (elector_remedy_has (remedy, ELECTOR_FAULT_DELAY) && (is_late || remedy->len == 1) && links->delay.high > 0)
    return say_delay (self);
  if (elector_remedy_has (remedy, elector_remedy_get_loss (remedy)) && (links->loss > 0 || !heals))
    return say_loss (self);
  if (elector_remedy_has (remedy, ELECTOR_FAULT_DUPLICATE) && links->duplicate > 0)
    return say (self, _ ("The network duplicates messages."));
  return heals && say (self, _ ("Not all nodes can reach each other."));
}

/* --- A cluster that works --- */

/* The nodes that are up and do not lead, for which a condition holds. */
static ElectorNodeSet
select_followers (const Writer *self, gboolean (*holds) (const Writer *self, guint node))
{
  ElectorNodeSet nodes = { 0 };

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_is_up (&self->topology, node) && !leads (self, node) && holds (self, node))
      elector_node_set_add (&nodes, node);
  return nodes;
}

static gboolean
climbs_in_vain (const Writer *self, guint node)
{
  return lacks_majority (self, node) && elector_node_set_has (&self->measurement->climbing, node);
}

static gboolean
misses_leader (const Writer *self, guint node)
{
  return elector_protocol_get_selection (self->config->protocol) != ELECTOR_SELECTION_LOCK
         && !elector_topology_connects (&self->topology, node, elector_node_set_get_first (&self->outlook->writers));
}

static gboolean
misses_server (const Writer *self, guint node)
{
  return self->need == ELECTOR_NEED_SERVER && elector_need_is_met (&self->topology)
         && !elector_config_is_server (self->config, node) && !elector_need_is_met_for (&self->topology, node);
}

/* A standby of a lock need not know the holder. */
static gboolean
stays_leaderless (const Writer *self, guint node)
{
  return elector_protocol_get_selection (self->config->protocol) != ELECTOR_SELECTION_LOCK
         && elector_node_set_has (&self->measurement->leaderless, node)
         && elector_topology_get_status (&self->topology, node)->leader == ELECTOR_NO_NODE;
}

/* Says a sentence about the followers for which a condition holds, if there are any. */
#define SAY_FOLLOWERS(self, holds, format) \
  G_STMT_START \
  { \
    ElectorNodeSet nodes = select_followers (self, holds); \
    g_autofree char *list = nodes.n > 0 ? format_nodes (self, &nodes) : NULL; \
    if (list != NULL) \
      return say (self, format, list); \
  } \
  G_STMT_END

static gboolean
say_leaderless (Writer *self)
{
  SAY_FOLLOWERS (self, stays_leaderless,
                 g_dngettext (GETTEXT_PACKAGE, "Node %s knows no leader, so a write to it fails.",
                              "Nodes %s know no leader, so writes to them fail.", nodes.n));
  return FALSE;
}

static gboolean
say_storeless (Writer *self)
{
  ElectorNodeSet nodes = select_followers (self, misses_server);
  g_autofree char *list = nodes.n > 0 ? format_nodes (self, &nodes) : NULL;

  if (list == NULL)
    return FALSE;
  if (elector_config_list_servers (self->config).n > 1)
    return say (
        self,
        g_dngettext (GETTEXT_PACKAGE, "Node %s reaches too few stores.", "Nodes %s reach too few stores.", nodes.n),
        list);
  return say (
      self,
      /* Translators: nodes, and "API server" or "store" */
      g_dngettext (GETTEXT_PACKAGE, "Node %s is cut off from the %s.", "Nodes %s are cut off from the %s.", nodes.n),
      list, _ (self->config->protocol->server));
}

/* Says what becomes of the nodes that are up but have no part in a working cluster. */
static gboolean
say_outsiders (Writer *self)
{
  SAY_FOLLOWERS (self, climbs_in_vain,
                 g_dngettext (GETTEXT_PACKAGE, "Node %s cannot win, and raises its term with each try.",
                              "Nodes %s cannot win, and raise their terms with each try.", nodes.n));
  if (say_storeless (self))
    return TRUE;
  SAY_FOLLOWERS (self, misses_leader,
                 g_dngettext (GETTEXT_PACKAGE, "Node %s is cut off from the leader.",
                              "Nodes %s are cut off from the leader.", nodes.n));
  return say_leaderless (self);
}

static gboolean
say_takeover (Writer *self)
{
  const ElectorLeaderChange *next = &self->measurement->first;
  gboolean has_priorities = elector_config_get_priority_rules (self->config) != 0;

  return self->findings->is_takeover
         && say (self,
                 has_priorities && next->successor > next->leader
                     ? _ ("Node %u has a higher priority, and will take over.")
                     : _ ("Node %u will take over."),
                 get_id (self, next->successor));
}

/* Says that some followers time out, and why. */
static void
say_timeouts (Writer *self, const ElectorNodeSet *nodes)
{
  gboolean is_forecast = self->findings->is_forecast;
  g_autofree char *list = nodes->n > 0 ? format_nodes (self, nodes) : NULL;

  if (nodes->n > 2)
    say (self, is_forecast ? _ ("Followers will time out although the leader is up.")
                           : _ ("Followers time out although the leader is up."));
  else if (list != NULL)
    say (self,
         is_forecast ? g_dngettext (GETTEXT_PACKAGE, "Node %s will time out although the leader is up.",
                                    "Nodes %s will time out although the leader is up.", nodes->n)
                     : g_dngettext (GETTEXT_PACKAGE, "Node %s times out although the leader is up.",
                                    "Nodes %s time out although the leader is up.", nodes->n),
         list);
  if (!say_rare_heartbeats (self))
    say_cause (self);
}

static gboolean
say_negative_margin (Writer *self)
{
  ElectorLease lease = elector_config_get_lease (self->config);
  g_autofree char *hold = format_duration (lease.hold);
  g_autofree char *duration = format_duration (lease.duration);

  return elector_protocol_is_lease (self->config->protocol) && lease.is_stated && lease.margin < 0
         && say (self, _ ("A leader can go on for %s, but its lease lasts %s."), hold, duration);
}

/* Several nodes will lead at once, or already do, although one leader accepts writes in the end. */
static void
say_overlap (Writer *self)
{
  const ElectorOverlap *overlap = &self->measurement->overlap;
  const ElectorWorld *world = self->findings->world;
  g_autofree char *list = format_nodes (self, &overlap->nodes);

  if (overlap->ended == ELECTOR_NEVER)
    say (self, _ ("Several nodes will keep leading, but fencing lets only one write."));
  else if (overlap->began > world->time)
    {
      g_autofree char *duration = format_estimate (overlap->ended - overlap->began);

      say (self, _ ("Two leaders are coming: nodes %s, for about %s."), list, duration);
    }
  else
    say_either (self, _ ("Several nodes lead now, but only one will remain."), _ ("Only one will remain."));
  if (!say_timing (self, &overlap->nodes) && !say_negative_margin (self))
    say_cause (self);
  if (elector_protocol_get_selection (self->config->protocol) == ELECTOR_SELECTION_LOCK && !world->client.fencing)
    say (self, _ ("Only fencing protects the resource."));
}

static gboolean
say_horizon (Writer *self)
{
  g_autofree char *time = format_duration (self->measurement->horizon / ELECTOR_SEC * ELECTOR_SEC);

  return self->measurement->horizon != 0 && say (self, _ ("This leader lasts at least until %s."), time);
}

/* A cluster works despite long stalls if they spare the node that leads in the end. */
static gboolean
say_long_stalls (Writer *self)
{
  ElectorTime shortest = elector_config_get_shortest_timeout (self->config);
  g_autofree char *timeout = format_duration (shortest);

  return shortest > 0 && self->measurement->stalls.duration > shortest && say_stalls (self)
         && say (self, _ ("That outlasts the timeout of %s."), timeout);
}

static void
say_few_rounds (Writer *self)
{
  guint n = self->measurement->n_few_rounds;

  if (n > 0)
    say (self,
         g_dngettext (GETTEXT_PACKAGE, "Only %u round of stalls was tried, so a rare change may have been missed.",
                      "Only %u rounds of stalls were tried, so a rare change may have been missed.", n),
         n);
}

/* The outlook measures only whether a leader accepts writes. After a lost write or a wrong read, calling that a working
 * cluster would deny what the run has shown. */
const char *
elector_findings_describe_working (const ElectorFindings *self, ElectorWorkingKind kind)
{
  static const struct
  {
    const char *usual;
    const char *after_wrong_result;
  } sentences[] = {
    [ELECTOR_WORKS_NOW] = { N_ ("The cluster works."), N_ ("The leader accepts writes.") },
    [ELECTOR_WORKS_BUT_CANNOT_ELECT] = { N_ ("The cluster works, but only as long as it keeps this leader."),
                                         N_ ("The leader accepts writes, but no node could replace it.") },
    [ELECTOR_WORKS_BUT_CANNOT_APPOINT] = { N_ ("The cluster works, but cannot replace its leader."),
                                           N_ ("The leader accepts writes, but no node could replace it.") },
    [ELECTOR_WORKS_AT_RISK] = { N_ ("The cluster works, but is at risk."),
                                N_ ("The leader accepts writes, but the cluster is at risk.") },
    [ELECTOR_WORKS_AFTER_ELECTION] = { N_ ("An election is coming. Then the cluster will work again."),
                                       N_ ("An election is coming.") },
    [ELECTOR_WORKS_AFTER_ACQUISITION] = { N_ ("The lease will be acquired anew. Then the cluster will work again."),
                                          N_ ("The lease will be acquired anew.") },
    [ELECTOR_WORKS_LATER] = { N_ ("The cluster will work again by itself."), N_ ("Writes will be accepted again.") },
  };

  return _ (self->has_wrong_result ? sentences[kind].after_wrong_result : sentences[kind].usual);
}

/* The one remark is about what looks most alarming on the stage. */
static void
say_working (Writer *self)
{
  guint n = self->config->n_nodes;
  guint reach = elector_topology_count_reach (&self->topology, elector_node_set_get_first (&self->outlook->writers));

  if (self->outlook->is_impaired && elector_need_is_met (&self->topology) && self->measurement->is_restless)
    {
      say_either (self, _ ("The leader accepts writes."), "");
      say_timeouts (self, &self->measurement->suspecting);
      return;
    }
  if (self->outlook->is_impaired)
    {
      if (reach == 1 && count_up (self) > 1)
        say (self, _ ("The leader accepts writes, but no other node reaches it."));
      else
        say (self, "%s", elector_findings_describe_working (self->findings, ELECTOR_WORKS_BUT_CANNOT_ELECT));
      if (!say_obstacle (self))
        say_cause (self);
      say_leaderless (self);
      return;
    }
  say_either (self, elector_findings_describe_working (self->findings, ELECTOR_WORKS_NOW), "");
  say_few_rounds (self);
  if (say_long_stalls (self))
    return;
  if (say_takeover (self) || say_powerless_leader (self) || say_outsiders (self) || say_timing (self, NULL)
      || say_horizon (self))
    return;
  if (self->need == ELECTOR_NEED_MAJORITY && reach < n && reach >= elector_config_get_majority (self->config))
    say (self, _ ("The leader reaches %u of %u nodes, a majority."), reach, n);
  else if (self->need == ELECTOR_NEED_ONE_NODE && reach < elector_config_get_majority (self->config))
    /* Translators: the name of an algorithm */
    say (self, _ ("%s works with any number of nodes."), _ (self->config->protocol->name));
  else
    say_some_loss (self);
}

/* Says why a leader that accepts writes now will not go on. */
static gboolean
say_doomed_leader (Writer *self)
{
  guint leader = self->measurement->first.leader;

  if (!elector_node_set_has (&self->outlook->writers, leader) || elector_need_is_met_for (&self->topology, leader))
    return FALSE;
  if (self->need == ELECTOR_NEED_SERVER && elector_config_list_servers (self->config).n > 1)
    return say (self, _ ("Node %u reaches too few stores, so its lease will expire."), get_id (self, leader));
  if (self->need == ELECTOR_NEED_SERVER)
    /* Translators: a node, and "API server" or "store" */
    return say (self, _ ("Node %u cannot reach the %s, so its lease will expire."), get_id (self, leader),
                _ (self->config->protocol->server));
  if (lacks_nodes (self))
    return say (self, _ ("Node %u will step down."), get_id (self, leader));
  if (self->need == ELECTOR_NEED_MAJORITY && elector_topology_count_reach (&self->topology, leader) == 1)
    return say (self, _ ("Node %u is alone, so it will step down."), get_id (self, leader));
  return self->need == ELECTOR_NEED_MAJORITY
         && say (self, _ ("Node %u is connected with only %u of %u nodes, so it will step down."),
                 get_id (self, leader), elector_topology_count_reach (&self->topology, leader), self->config->n_nodes);
}

/* The nodes wait for a lease if it has had a holder, and if messages are timely, but the next holder comes later than
 * polling explains. */
static gboolean
say_expiry (Writer *self)
{
  const ElectorOutlookMeasurement *measurement = self->measurement;
  ElectorConfig base = elector_config_get_base (self->config);
  int retry = elector_protocol_find_parameter (base.protocol, "retry-period");
  ElectorTime wait = measurement->first.ended - self->findings->world->time;
  g_autofree char *text = NULL;
  ElectorTime poll = 0;
  ElectorLease lease;

  if (!self->findings->has_had_holder || retry < 0 || measurement->links.loss > ELECTOR_SLIGHT_LOSS
      || elector_world_has_skewed_clock (self->findings->world))
    return FALSE;
  lease = elector_config_get_lease (self->config);
  poll = base.parameters[retry].high + 4 * measurement->links.delay.high;
  text = format_duration (lease.duration);
  return lease.is_stated && wait > poll && wait <= lease.duration + 2 * poll
         && say (self, _ ("The others wait %s for the lease to expire."), text);
}

/* Whether a leader that is about to be deposed still commits one more write is a race, and is not claimed. */
static void
say_electing (Writer *self)
{
  const ElectorLeaderChange *next = &self->measurement->first;

  if (self->measurement->is_slow && next->successor != ELECTOR_NO_NODE)
    {
      g_autofree char *wait = format_estimate (next->ended - self->findings->world->time);

      say (self,
           elector_protocol_get_selection (self->config->protocol) == ELECTOR_SELECTION_LOCK
               ? _ ("Requests for the lease seldom succeed: the next leader comes in about %s.")
               : _ ("Elections seldom succeed: the next leader comes in about %s."),
           wait);
      say_cause (self);
      return;
    }
  if (self->outlook->is_impaired && elector_need_is_met (&self->topology) && self->measurement->is_restless)
    {
      say (self, _ ("One leader will emerge."));
      say_timeouts (self, &self->measurement->suspecting);
      return;
    }
  if (self->outlook->is_impaired)
    say_by_kind (self, _ ("A leader will emerge, but no later election can finish."),
                 _ ("A node will acquire the lease, but none can follow it."));
  else if (self->outlook->writers.n > 1)
    say_either (self, _ ("Several nodes lead now, but only one will remain."), _ ("Only one will remain."));
  else if (self->measurement->changes_soon && (say_doomed_leader (self) || say_powerless_leader (self)))
    say_by_kind (self, _ ("The nodes will elect a new leader."), _ ("Then a node will acquire it again."));
  else if (count_leaders (self) == 0 && !self->measurement->changes_soon && self->measurement->writers.n > 0
           && self->measurement->stalls.duration > 0)
    say (self, _ ("The leader will resume after its stall."));
  else if (count_leaders (self) == 0)
    {
      if (!say_expiry (self))
        say_by_kind (self, _ ("The nodes will elect a leader by themselves."), _ ("A node will acquire the lease."));
    }
  else if (next->successor != ELECTOR_NO_NODE)
    say_by_kind (self, elector_findings_describe_working (self->findings, ELECTOR_WORKS_AFTER_ELECTION),
                 elector_findings_describe_working (self->findings, ELECTOR_WORKS_AFTER_ACQUISITION));
  else
    say (self, "%s", elector_findings_describe_working (self->findings, ELECTOR_WORKS_LATER));
  say_timing (self, NULL);
}

/* --- A cluster that does not --- */

static gboolean
are_writers_on_different_sides (const Writer *self)
{
  const ElectorNodeSet *writers = &self->measurement->writers;
  ElectorNodeSet sides = { 0 };

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_node_set_has (writers, node))
      elector_node_set_add (&sides, self->topology.network->groups[node - 1] + 1u);
  return sides.n == writers->n;
}

static void
say_split (Writer *self)
{
  const ElectorProtocol *protocol = self->config->protocol;
  g_autofree char *list = format_nodes (self, &self->measurement->writers);
  g_autofree char *sentence = g_strdup_printf (_ ("Split brain: nodes %s accept writes independently."), list);

  if (self->outlook->state == ELECTOR_OUTLOOK_SPLIT)
    say_either (self, sentence, _ ("Split brain: each leader accepts writes on its own."));
  else
    say (self, _ ("A split brain is coming: nodes %s will accept writes independently."), list);
  if (self->need == ELECTOR_NEED_ONE_NODE && are_writers_on_different_sides (self))
    /* Translators: the name of an algorithm */
    say (self, _ ("%s needs no majority, so each side elects its own leader."), _ (protocol->name));
  else if (protocol->script != NULL && !protocol->has_log
           && (self->need == ELECTOR_NEED_MAJORITY
               || elector_protocol_get_field_name (protocol, ELECTOR_FIELD_TERM) != NULL))
    say (self, _ ("In a program without a log, a leader accepts writes alone."));
  else
    say_cause (self);
}

static gboolean
say_split_votes (Writer *self)
{
  const ElectorNodeSet *rivals = &self->measurement->rivals;
  g_autofree char *list = rivals->n > 1 ? format_nodes (self, rivals) : NULL;

  return list != NULL && say (self, _ ("Every vote splits between nodes %s."), list);
}

static void
say_too_slow (Writer *self)
{
  g_autofree char *trip = format_duration (2 * self->measurement->links.delay.low);
  g_autofree char *delay = format_duration (self->measurement->links.delay.low);
  g_autofree char *wait = format_duration (elector_world_get_longest_wait (self->findings->world));

  say (self,
       _ ("No election can finish: a message takes at least %s, so a round trip of %s outlasts the timeout of %s."),
       delay, trip, wait);
}

/* The nodes go round in circles. A program without terms can hold elections that show in nothing that it reports. */
static void
say_repetition (Writer *self)
{
  const ElectorProtocol *protocol = self->config->protocol;
  gboolean shows_elections = protocol->script == NULL || (protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0;
  gboolean is_explained = say_powerless_leader (self);

  if (is_explained && self->measurement->active.n == 0 && shows_elections)
    say (self, _ ("Its heartbeats prevent an election."));
  else if (is_explained)
    say (self, _ ("The other nodes cannot replace it."));
  else if (self->outlook->state != ELECTOR_OUTLOOK_STUCK)
    say (self, _ ("In the end, no leader will get a write accepted."));
  else if (count_leaders (self) > 0)
    say (self, _ ("No leader gets a write accepted."));
  else if (!shows_elections)
    say_by_kind (self, _ ("No node becomes the leader."), _ ("No node acquires the lease."));
  else if (self->measurement->active.n == 0)
    say_by_kind (self, _ ("No node starts another election."), _ ("No node acquires the lease."));
  else if (say_split_votes (self))
    return;
  else
    say_by_kind (self, _ ("Every election fails."), _ ("No node acquires the lease."));
  if (!is_explained)
    say_cause (self);
}

static void
say_stuck (Writer *self)
{
  if (self->outlook->writers.n > 0 && !say_doomed_leader (self))
    say (self, _ ("Writes are still accepted, but not for long."));
  switch (self->measurement->proof)
    {
    case ELECTOR_PROOF_NEED:
      say_powerless_leader (self);
      if (!say_obstacle (self))
        {
          say_by_kind (self, _ ("No election can finish."), _ ("No node can acquire the lease."));
          say_cause (self);
        }
      break;
    case ELECTOR_PROOF_IDLE:
      /* The proof is about the end of a trial. It describes the present only if that is idle too. */
      say (self,
           self->outlook->state == ELECTOR_OUTLOOK_STUCK && elector_world_get_busy_until (self->findings->world) == 0
               ? _ ("No timer is running, so nothing will happen by itself.")
               : _ ("The nodes will come to a halt without a leader that works."));
      break;
    case ELECTOR_PROOF_TOO_SLOW:
      say_powerless_leader (self);
      say_too_slow (self);
      break;
    default:
      say_repetition (self);
      break;
    }
}

/* The link is blamed only if healing has helped. */
static void
say_cut_challengers (Writer *self, const ElectorTriggerTally *tally)
{
  guint node = tally->last.challenger;
  guint leader = tally->last.leader;

  if (tally->challengers.n == 1 && count_open (self, node, TRUE) == 0)
    say (self, _ ("Node %u sends but hears nothing, and deposes each leader."), get_id (self, node));
  else if (elector_topology_is_open (&self->topology, node, leader))
    say (self, _ ("No message gets from node %u to node %u, which times out and challenges it."), get_id (self, leader),
         get_id (self, node));
  else
    say (self, _ ("Nodes %u and %u cannot reach each other, so one times out when the other leads."),
         get_id (self, MIN (node, leader)), get_id (self, MAX (node, leader)));
}

/* Each takeover is followed by a change back, so takeovers drive the changes if they are a quarter of them. The
 * challenger with the highest priority is named: lower ones only fill in for it. */
static gboolean
say_takeovers (Writer *self)
{
  const ElectorTriggerTally *tally = &self->measurement->triggers[ELECTOR_TRIGGER_TAKEOVER];
  guint node = self->config->n_nodes;

  if (tally->n < 2 || 4 * tally->n < self->measurement->n_changes)
    return FALSE;
  while (!elector_node_set_has (&tally->challengers, node))
    node--;
  return say (self,
              self->findings->is_forecast ? _ ("Node %u will keep taking over, because it has a higher priority.")
                                          : _ ("Node %u keeps taking over, because it has a higher priority."),
              get_id (self, node));
}

/* A lost majority is followed by further changes if the successor stalls too. So joint stalls drive the changes if
 * they precede a quarter of them. */
static gboolean
say_joint_stalls (Writer *self)
{
  const ElectorTriggerTally *tally = &self->measurement->triggers[ELECTOR_TRIGGER_JOINT_STALL];
  gboolean is_lock = self->need == ELECTOR_NEED_SERVER;
  g_autofree char *list = NULL;

  if (!elector_remedy_has (self->outlook->remedy, ELECTOR_FAULT_STALL) || 4 * tally->n < self->measurement->n_changes)
    return FALSE;
  list = format_nodes (self, &tally->challengers);
  if (tally->challengers.n == 2)
    say (self,
         is_lock ? _ ("The leader reaches too few stores when nodes %s stall together.")
                 : _ ("The leader loses its majority when nodes %s stall together."),
         list);
  else
    say (self,
         is_lock ? _ ("The leader reaches too few stores when several of nodes %s stall together.")
                 : _ ("The leader loses its majority when several of nodes %s stall together."),
         list);
  say (self, _ ("That precedes %u of %u simulated changes."), tally->n, self->measurement->n_changes);
  say_stalls (self);
  return TRUE;
}

/* Stalls are blamed only if ending them has helped, and if they precede most changes. */
static gboolean
say_stalled_nodes (Writer *self)
{
  const ElectorTriggerTally *leaders = &self->measurement->triggers[ELECTOR_TRIGGER_LEADER_STALL];
  const ElectorTriggerTally *others = &self->measurement->triggers[ELECTOR_TRIGGER_OTHER_STALL];
  const ElectorTriggerTally *tally = others->n > leaders->n ? others : leaders;
  g_autofree char *list = NULL;

  if (!elector_remedy_has (self->outlook->remedy, ELECTOR_FAULT_STALL) || 2 * tally->n <= self->measurement->n_changes)
    return FALSE;
  list = format_nodes (self, &tally->challengers);
  if (tally == leaders && tally->challengers.n > 1)
    say (self, _ ("Most changes follow a stall of the leader."));
  else
    say (self,
         g_dngettext (GETTEXT_PACKAGE, "Most changes follow a stall of node %s.",
                      "Most changes follow stalls of nodes %s.", tally->challengers.n),
         list);
  say_stalls (self);
  return TRUE;
}

static void
say_unstable (Writer *self)
{
  const ElectorTriggerTally *triggers = self->measurement->triggers;
  gboolean is_forecast = self->findings->is_forecast;
  g_autofree char *interval = format_estimate (self->measurement->change_interval);
  guint commonest = 0;

  if (self->measurement->change_interval == ELECTOR_MAX_CHANGE_INTERVAL)
    say (self, _ ("Stalls can change the leader, but less often than once in %s."), interval);
  else if (self->findings->omits_rate)
    say (self, is_forecast ? _ ("The leader will keep changing.") : _ ("The leader keeps changing."));
  else
    say (self,
         is_forecast ? _ ("The leader will keep changing, about every %s.")
                     : _ ("The leader keeps changing, about every %s."),
         interval);
  for (guint i = 1; i < ELECTOR_TRIGGER_TAKEOVER; i++)
    commonest = triggers[i].n > triggers[commonest].n ? i : commonest;
  if (say_joint_stalls (self) || say_stalled_nodes (self))
    return;
  if (self->need == ELECTOR_NEED_CONTROLLER)
    {
      say (self, _ ("The controller replaces a leader whose session expires."));
      if (!say_rare_heartbeats (self))
        say_cause (self);
    }
  else if (say_takeovers (self))
    say_cause (self);
  else if (commonest == ELECTOR_TRIGGER_CUT && elector_remedy_has (self->outlook->remedy, ELECTOR_FAULT_HEAL))
    say_cut_challengers (self, &triggers[commonest]);
  else if (commonest == ELECTOR_TRIGGER_STEP_DOWN)
    {
      say (self, is_forecast ? _ ("Leaders will time out and step down.") : _ ("Leaders time out and step down."));
      if (!say_rare_heartbeats (self))
        say_cause (self);
    }
  /* The standbys of a lock may only poll, and leave the timeout to the store. */
  else if (elector_protocol_get_selection (self->config->protocol) == ELECTOR_SELECTION_LOCK
           && self->config->protocol->script != NULL)
    say_timeouts (self, &(ElectorNodeSet) { 0 });
  else if (self->measurement->stalls.duration > 0 && triggers[ELECTOR_TRIGGER_LEADER_STALL].n > 0)
    say_cause (self);
  else if (triggers[commonest].challengers.n > 2 || !self->outlook->is_preliminary)
    say_timeouts (self, &triggers[commonest].challengers);
}

static void
say_failure (Writer *self)
{
  gboolean is_write = self->measurement->failure == ELECTOR_OUTLOOK_FAILURE_WRITE;

  if (self->findings->has_hung)
    say (self, is_write ? _ ("The program did not answer a write.") : _ ("The program will stop answering."));
  else if (is_write && self->config->protocol->has_unseen_log)
    say (self, _ ("Whether writes are committed is unknown, because the program reports no log."));
  else
    say (self, is_write ? _ ("The program fails when it gets a write.") : _ ("The program will fail."));
}

static void
say_unknown (Writer *self)
{
  guint n_writers = self->outlook->writers.n;

  if (self->measurement->failure != ELECTOR_OUTLOOK_FAILURE_NONE)
    {
      say_failure (self);
      return;
    }
  if (n_writers > 0)
    say (self, n_writers == 1 ? _ ("A leader accepts writes now, but whether it lasts is unknown.")
                              : _ ("Several leaders accept writes now, and whether that lasts is unknown."));
  else if (say_powerless_leader (self))
    say (self, _ ("Whether it will be replaced is unknown."));
  else if (count_leaders (self) > 0)
    say (self, _ ("No leader is known to accept writes, now or later."));
  else if (self->measurement->first.successor != ELECTOR_NO_NODE)
    say_by_kind (self, _ ("A leader will be elected, but whether it lasts is unknown."),
                 _ ("A node will acquire the lease, but whether it keeps it is unknown."));
  else
    say_by_kind (self, _ ("No election is known to succeed."), _ ("No node is known to acquire the lease."));
  if (!say_obstacle (self) && !say_cause (self) && !say_skewed_clocks (self, NULL))
    say_split_votes (self);
}

/* Frames what wording-replicas.c says with the state, and with the faults of the network and the clocks. */
static void
say_replicas (Writer *self)
{
  const ElectorOutlook *outlook = self->outlook;
  g_autofree char *sentences = elector_findings_describe_replicas (self->findings);

  if (outlook->state == ELECTOR_OUTLOOK_WORKING && !outlook->is_impaired
      && !elector_findings_delay_writes (self->findings))
    say_either (self, elector_findings_describe_working (self->findings, ELECTOR_WORKS_NOW), "");
  else if (outlook->destination == ELECTOR_OUTLOOK_SPLIT)
    say_split (self);
  say (self, "%s", sentences);
  if (outlook->destination == ELECTOR_OUTLOOK_SPLIT)
    return;
  if (outlook->destination == ELECTOR_OUTLOOK_UNKNOWN
      || elector_remedy_has (outlook->remedy, elector_remedy_get_loss (outlook->remedy)))
    say_cause (self);
  else if (outlook->destination == ELECTOR_OUTLOOK_WORKING)
    {
      say_few_rounds (self);
      if (!say_long_stalls (self) && !say_timing (self, NULL) && !say_horizon (self))
        say_some_loss (self);
    }
}

/* A cluster that cannot play on, or whose program has an error, is not measured. */
static void
say_halted (Writer *self)
{
  const ElectorWorld *world = self->findings->world;
  g_autofree char *sentence = NULL;
  guint n = 0;

  for (guint i = 0; i < self->config->n_nodes; i++)
    n += world->nodes[i].status.failed;
  sentence = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "An error has stopped %u node.", "An error has stopped %u nodes.", n), n);
  if (world->error != NULL)
    say (self, _ ("The run has stopped with an error."));
  else if (n > 0)
    say_either (self, sentence, "");
  else
    say (self, _ ("Messages and timers are on hold, so nothing happens by itself."));
}

/* Whatever else is said of a cluster that has trouble electing, the user must know that nothing breaks its ties. */
static void
say_fixed_timeout (Writer *self)
{
  int index = elector_config_find_fixed_timeout (self->config);

  if (index >= 0 && self->measurement != NULL && self->outlook->state != ELECTOR_OUTLOOK_WORKING
      && elector_need_is_met (&self->topology))
    say (self, _ ("The %s is no longer random."), self->config->protocol->parameters[index].id);
}

void
elector_findings_write (const ElectorFindings *self)
{
  static void (*const writers[ELECTOR_N_OUTLOOK_STATES]) (Writer *self) = {
    [ELECTOR_OUTLOOK_WORKING] = say_working,   [ELECTOR_OUTLOOK_SPLIT] = say_split,
    [ELECTOR_OUTLOOK_STUCK] = say_stuck,       [ELECTOR_OUTLOOK_UNKNOWN] = say_unknown,
    [ELECTOR_OUTLOOK_UNSTABLE] = say_unstable,
  };
  ElectorOutlook *outlook = self->outlook;
  const ElectorConfig *config = &self->world->config;
  Writer writer = { self,
                    outlook,
                    self->measurement,
                    config,
                    .topology = elector_world_get_lasting_topology (self->world),
                    .need = elector_config_get_need (config),
                    .text = g_string_new (NULL),
                    .detail = g_string_new (NULL) };

  if (self->measurement == NULL)
    say_halted (&writer);
  else if (writer.need == ELECTOR_NEED_CONTROLLER && outlook->state != ELECTOR_OUTLOOK_UNSTABLE
           && self->measurement->failure == ELECTOR_OUTLOOK_FAILURE_NONE)
    say_replicas (&writer);
  else if (self->measurement->overlap.nodes.n > 0)
    say_overlap (&writer);
  else if (outlook->state == ELECTOR_OUTLOOK_ELECTING && outlook->destination == ELECTOR_OUTLOOK_WORKING)
    say_electing (&writer);
  else
    writers[outlook->destination](&writer);
  say_fixed_timeout (&writer);
  outlook->text = elector_vocabulary_reword (config, g_string_free (writer.text, FALSE));
  outlook->detail = elector_vocabulary_reword (config, g_string_free (writer.detail, FALSE));
}
