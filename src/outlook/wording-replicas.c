/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The outlook's sentences about a controller and its replicas. Who is in sync changes without a fault, so what lasts is
 * read from the settled cluster, and only what passes from the present one. */

#include "base/units.h"
#include "core/node-ids.h"
#include "outlook/needs.h"
#include "outlook/remedy.h"
#include "outlook/wording.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  const ElectorFindings *findings;
  const ElectorOutlook *outlook;
  const ElectorOutlookMeasurement *measurement;
  const ElectorConfig *config;
  const ElectorTopology *now;
  const ElectorTopology *settled;
  GString *text;
} Writer;

/* Takes a sentence over, and returns whether there is one. */
static gboolean
take (Writer *self, char *sentence)
{
  if (sentence == NULL)
    return FALSE;
  elector_outlook_append_sentence (self->text, sentence);
  g_free (sentence);
  return TRUE;
}

#define SAY(self, ...) take (self, g_strdup_printf (__VA_ARGS__))

static guint
get_id (const Writer *self, guint node)
{
  return elector_config_get_id (self->config, node);
}

/* Returns NULL for an empty set. */
static char *
format_nodes (const Writer *self, const ElectorNodeSet *nodes)
{
  return nodes->n > 0 ? elector_node_set_format (nodes, self->config, ELECTOR_OUTLOOK_MAX_NAMED) : NULL;
}

static char *
format_session (const Writer *self)
{
  return elector_localize_decimals (elector_format_duration (elector_config_get_leader_timeout (self->config)));
}

static guint
get_appointed (const ElectorTopology *topology)
{
  return elector_topology_is_up (topology, ELECTOR_CONTROLLER)
             ? elector_topology_get_status (topology, ELECTOR_CONTROLLER)->leader
             : ELECTOR_NO_NODE;
}

static guint32
get_term (const ElectorTopology *topology, guint node)
{
  return elector_topology_get_status (topology, node)->term;
}

/* --- A change of leader --- */

/* An appointed node that knows its term but does not lead has restarted. */
static void
say_session (Writer *self)
{
  guint node = get_appointed (self->now);
  g_autofree char *session = format_session (self);

  if (node == ELECTOR_NO_NODE || self->measurement->expired != node)
    return;
  if (!elector_replica_is_heard (self->now, node))
    SAY (self, _ ("The controller waits for the session of node %u to expire, after %s without a heartbeat."),
         get_id (self, node), session);
  else if (!elector_topology_leads (self->now, node)
           && get_term (self->now, node) == get_term (self->now, ELECTOR_CONTROLLER))
    SAY (self, _ ("Node %u has restarted, and the controller waits for its old session of %s to expire."),
         get_id (self, node), session);
}

/* The measured future has no stalls, so its time and its successor are not claimed for a run that has some. */
static gboolean
say_successor (Writer *self)
{
  const ElectorLeaderChange *next = &self->measurement->first;
  guint leader = elector_topology_find_newest_leader (self->now);
  g_autofree char *time = elector_config_format_seconds (self->config, next->ended);

  if (next->successor == ELECTOR_NO_NODE || !(self->measurement->changes_soon || self->measurement->is_slow))
    return FALSE;
  if (elector_leader_change_is_planned (next, leader))
    return self->measurement->stalls.duration > 0
               ? SAY (self, _ ("Node %u is the preferred replica, and will take over if it stays in sync."),
                      get_id (self, next->successor))
               : SAY (self, _ ("Node %u is the preferred replica, and will take over at %s."),
                      get_id (self, next->successor), time);
  say_session (self);
  if (self->measurement->stalls.duration > 0)
    return SAY (self, _ ("A replica will become the leader."));
  return SAY (self,
              elector_topology_leads (self->now, next->successor) ? _ ("Node %u will lead a new term from %s.")
                                                                  : _ ("Node %u will lead from %s."),
              get_id (self, next->successor), time);
}

/* --- A cluster that works --- */

gboolean
elector_findings_delay_writes (const ElectorFindings *self)
{
  const ElectorTopology *now = &self->measurement->topology;
  guint leader = elector_node_set_get_first (&self->outlook->writers);

  return elector_replicas_list_missing (now, leader).n > 0
         && !elector_topology_read_replicas (now, leader).accepts_alone;
}

/* A follower that is connected with the leader but does not fetch may have restarted. */
static gboolean
say_waiting_writes (Writer *self, guint leader)
{
  ElectorNodeSet missing = elector_replicas_list_missing (self->now, leader);
  int lag = elector_protocol_find_parameter (self->config->protocol, "replica-lag-time");
  g_autofree char *list = format_nodes (self, &missing);
  g_autofree char *wait = NULL;
  guint n_unheard = 0;
  guint n_lagging = 0;

  if (list == NULL || !elector_findings_delay_writes (self->findings))
    return FALSE;
  SAY (self,
       g_dngettext (GETTEXT_PACKAGE, "The next write would wait until node %s leaves the ISR.",
                    "The next write would wait until nodes %s leave the ISR.", missing.n),
       list);
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_node_set_has (&missing, node) && !elector_replica_is_heard (self->now, node))
      n_unheard++;
    else if (elector_node_set_has (&missing, node))
      n_lagging += !elector_topology_connects (self->now, leader, node);
  if (n_lagging > 0 && lag >= 0)
    {
      wait = elector_localize_decimals (elector_format_duration (self->config->parameters[lag].high));
      return SAY (self,
                  _ ("The leader drops a follower that lacks a write and has not fetched for %s, at its next check."),
                  wait);
    }
  wait = format_session (self);
  return n_unheard < missing.n || SAY (self, _ ("A session expires after %s without a heartbeat."), wait);
}

static gboolean
say_old_leader (Writer *self, guint leader)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_leads (self->now, node)
        && elector_status_is_old_leader (elector_topology_get_status (self->now, node), get_term (self->now, leader)))
      return SAY (self, _ ("Node %u still believes that it leads, but gets no write accepted."), get_id (self, node));
  return FALSE;
}

/* Names the replicas that are up, but not connected with another node. */
static gboolean
say_cut_off (Writer *self, guint other)
{
  ElectorNodeSet nodes = { 0 };
  g_autofree char *list = NULL;

  for (guint node = ELECTOR_CONTROLLER + 1; node <= self->config->n_nodes; node++)
    if (node != other && elector_topology_is_up (self->now, node)
        && !elector_topology_connects (self->now, node, other))
      elector_node_set_add (&nodes, node);
  list = format_nodes (self, &nodes);
  if (list == NULL)
    return FALSE;
  if (other == ELECTOR_CONTROLLER)
    return SAY (self,
                g_dngettext (GETTEXT_PACKAGE, "Node %s is cut off from the controller.",
                             "Nodes %s are cut off from the controller.", nodes.n),
                list);
  return SAY (
      self,
      g_dngettext (GETTEXT_PACKAGE, "Node %s is cut off from node %u.", "Nodes %s are cut off from node %u.", nodes.n),
      list, get_id (self, other));
}

static void
say_warnings (Writer *self)
{
  take (self, elector_need_format_obstacle (self->settled));
  if (elector_outlook_measurement_count_copies (self->measurement) == 1)
    SAY (self, _ ("Only node %u stays in sync, so a write is acknowledged with one copy."),
         get_id (self, elector_node_set_get_first (&self->measurement->writers)));
}

static void
say_working (Writer *self)
{
  guint leader = elector_node_set_get_first (&self->outlook->writers);
  gboolean waits = say_waiting_writes (self, leader);

  if (!waits && !elector_need_is_met (self->settled))
    SAY (self, "%s", elector_findings_describe_working (self->findings, ELECTOR_WORKS_BUT_CANNOT_APPOINT));
  else if (!waits && self->outlook->is_impaired)
    SAY (self, "%s", elector_findings_describe_working (self->findings, ELECTOR_WORKS_AT_RISK));
  if (!waits && !say_old_leader (self, leader) && elector_need_is_met (self->settled) && !say_cut_off (self, leader))
    say_cut_off (self, ELECTOR_CONTROLLER);
  if (self->findings->is_takeover)
    say_successor (self);
  say_warnings (self);
}

static void
say_recovering (Writer *self)
{
  guint leader = elector_topology_find_newest_leader (self->now);

  if (self->outlook->writers.n > 1)
    SAY (self, _ ("Several nodes lead now, but only one will remain."));
  else if (leader != ELECTOR_NO_NODE && elector_replica_refuses (self->now, leader))
    SAY (self, _ ("Node %u refuses writes until %u replicas are in sync."), get_id (self, leader),
         elector_topology_read_replicas (self->now, leader).minimum);
  if (!say_successor (self) && self->text->len == 0)
    SAY (self, _ ("Writes will be accepted again."));
  say_warnings (self);
}

/* --- A cluster that does not --- */

/* Says why the last leader gets no write accepted. */
static void
say_blocked_leader (Writer *self, guint leader)
{
  ElectorReplicas replicas = elector_topology_read_replicas (self->settled, leader);
  ElectorNodeSet missing = elector_replicas_list_missing (self->settled, leader);
  gboolean is_frozen = !elector_topology_connects (self->settled, ELECTOR_CONTROLLER, leader);
  guint n = elector_replicas_count_available (self->settled, leader);
  g_autofree char *list = format_nodes (self, &missing);

  if (replicas.accepts_alone)
    return;
  if (is_frozen && list != NULL && !elector_replica_refuses (self->settled, leader))
    SAY (self,
         g_dngettext (GETTEXT_PACKAGE,
                      "Node %u needs node %s to commit, and cannot shrink the ISR without the controller.",
                      "Node %u needs nodes %s to commit, and cannot shrink the ISR without the controller.", missing.n),
         get_id (self, leader), list);
  else if (n < replicas.minimum)
    SAY (self,
         elector_topology_leads (self->now, leader) && elector_replica_refuses (self->now, leader)
             ? _ ("Node %u refuses writes: it needs %u in-sync replicas, and can have only %u.")
             : _ ("Node %u will refuse writes: it needs %u in-sync replicas, and can have only %u."),
         get_id (self, leader), replicas.minimum, n);
}

static void
say_outdated_leader (Writer *self, guint leader)
{
  if (elector_topology_get_status (self->settled, ELECTOR_CONTROLLER)->leader != ELECTOR_NO_NODE
      || !elector_topology_is_up (self->settled, ELECTOR_CONTROLLER))
    SAY (self, _ ("Other brokers direct no client to node %u once they know a later term."), get_id (self, leader));
  else if (get_appointed (self->now) == ELECTOR_NO_NODE)
    SAY (self, _ ("The controller names no leader, so clients find none unless they ask node %u itself."),
         get_id (self, leader));
  else
    SAY (self, _ ("The controller will name no leader, so clients will find none unless they ask node %u itself."),
         get_id (self, leader));
}

static void
say_obstacles (Writer *self)
{
  guint leader = elector_topology_find_newest_leader (self->settled);

  if (leader != ELECTOR_NO_NODE && elector_replica_is_outdated (self->settled, leader)
      && elector_topology_reaches_write_quorum (self->settled, leader))
    say_outdated_leader (self, leader);
  else if (leader != ELECTOR_NO_NODE)
    say_blocked_leader (self, leader);
  if (!take (self, elector_need_format_obstacle (self->settled))
      && (leader == ELECTOR_NO_NODE || !say_cut_off (self, leader)))
    say_cut_off (self, ELECTOR_CONTROLLER);
}

static void
say_price (Writer *self)
{
  guint32 rules = elector_settings_get_risky_rules (&self->outlook->settings, self->config);
  guint n = self->findings->n_lost_by_settings;

  if (n > 0)
    SAY (self,
         g_dngettext (GETTEXT_PACKAGE, "With “%s”, this run gets a leader but loses %u acknowledged write.",
                      "With “%s”, this run gets a leader but loses %u acknowledged writes.", n),
         elector_rule_get_title (&self->config->protocol->rules[g_bit_nth_lsf (rules, -1)]), n);
}

static void
say_stuck (Writer *self)
{
  if (self->outlook->writers.n > 0)
    SAY (self, _ ("Writes are still accepted, but that will end."));
  if (!elector_topology_leads (self->now, self->measurement->first.successor))
    say_successor (self);
  say_obstacles (self);
  if (self->text->len == 0)
    SAY (self, _ ("No leader gets a write accepted."));
  say_price (self);
}

static void
say_unknown (Writer *self)
{
  if (self->outlook->writers.n > 0)
    {
      SAY (self, _ ("Writes are accepted now, but whether that lasts is unknown."));
      return;
    }
  SAY (self, _ ("Whether writes will be accepted again is unknown."));
  if (self->measurement->writers.n == 0 && self->settled != self->now)
    say_obstacles (self);
}

static void
say_split (Writer *self)
{
  if (elector_topology_read_replicas (self->now, ELECTOR_CONTROLLER).accepts_alone)
    SAY (self, _ ("An old leader acknowledges writes alone until it hears from the controller."));
  else
    SAY (self, _ ("An old leader goes on with its own ISR until it hears from the controller."));
}

char *
elector_findings_describe_replicas (const ElectorFindings *self)
{
  Writer writer = { self,
                    self->outlook,
                    self->measurement,
                    &self->world->config,
                    &self->measurement->topology,
                    elector_outlook_measurement_get_settled (self->measurement),
                    g_string_new (NULL) };

  if (self->outlook->state == ELECTOR_OUTLOOK_WORKING)
    say_working (&writer);
  else if (self->outlook->destination == ELECTOR_OUTLOOK_WORKING)
    say_recovering (&writer);
  else if (self->outlook->destination == ELECTOR_OUTLOOK_STUCK)
    say_stuck (&writer);
  else if (self->outlook->destination == ELECTOR_OUTLOOK_SPLIT)
    say_split (&writer);
  else
    say_unknown (&writer);
  return g_string_free (writer.text, FALSE);
}
