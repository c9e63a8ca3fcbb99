/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/description.h"

#include "base/text-template.h"
#include "core/deciding-values.h"
#include "core/node-text.h"
#include "core/sites.h"
#include "core/stores.h"
#include "outlook/header.h"
#include "trace/beats.h"
#include "trace/node-labels.h"

#include <glib/gi18n-lib.h>

/* Longer lists of nodes, links, messages or terms end with the number of the rest. */
#define MAX_ITEMS 12

/* Appends a sentence, which it frees. An empty one is left out. */
static void
take (GString *text, char *sentence)
{
  if (text->len > 0 && *sentence != '\0' && text->str[text->len - 1] != '\n')
    g_string_append_c (text, ' ');
  g_string_append (text, sentence);
  g_free (sentence);
}

static char *
finish (const ElectorState *state, GString *text)
{
  return elector_vocabulary_reword (state->config, g_string_free (text, FALSE));
}

static gboolean
has_field (const ElectorState *state, ElectorField field)
{
  return elector_protocol_get_field_name (state->config->protocol, field) != NULL;
}

static char *
format_node (const ElectorState *state, guint node)
{
  if (state->config->names != NULL)
    return g_strdup (elector_config_name_node (state->config, node));
  return g_strdup_printf (_ ("node %s"), elector_config_name_node (state->config, node));
}

/* "node 2", or "nodes 1, 2 and 4". The set is not empty. */
static char *
format_nodes (const ElectorState *state, const ElectorNodeSet *set)
{
  g_autofree char *list = elector_node_set_format (set, state->config, MAX_ITEMS);

  if (set->n == 1)
    return format_node (state, elector_node_set_get_first (set));
  /* Translators: a list like "1, 2 and 4" */
  return g_strdup_printf (_ ("nodes %s"), list);
}

/* --- A node --- */

char *
elector_describe_role (const ElectorState *state, ElectorNodeId node)
{
  const ElectorStatus *status = &elector_state_get_node (state, node)->status;
  const char *role = elector_node_label_get_role (state->config, node, (ElectorRole) status->role, status->leader);

  if (status->failed)
    role = _ ("Stopped by an error");
  else if (!elector_status_is_up (status))
    role = elector_condition_to_text ((ElectorCondition) status->condition);
  else if (state->config->protocol->is_leaderless)
    return g_strdup_printf (_ ("Node %s"), elector_config_name_node (state->config, node));
  /* Translators: a node, and what it is: "Node 3, Follower" */
  return g_strdup_printf (_ ("Node %s, %s"), elector_config_name_node (state->config, node), role);
}

char *
elector_describe_log (ElectorEntries log)
{
  g_autoptr (GArray) runs = elector_entries_list_runs (log);
  GString *text = g_string_new (runs->len == 0 ? C_ ("log", "empty") : "");
  guint32 first = 1;

  /* Of a log with many terms, the end matters. */
  for (guint i = 0; i < runs->len; i++)
    {
      const ElectorTermRun *run = &g_array_index (runs, ElectorTermRun, i);
      guint32 last = first + run->count - 1;
      guint n_left = runs->len - i;

      if (n_left == MAX_ITEMS && i > 0)
        g_string_append_printf (
            text, g_dngettext (GETTEXT_PACKAGE, "%u earlier entry", "%u earlier entries", first - 1), first - 1);
      if (text->len > 0)
        g_string_append (text, ", ");
      if (n_left <= MAX_ITEMS && first == last)
        g_string_append_printf (text, _ ("entry %u of term %u"), first, run->term);
      else if (n_left <= MAX_ITEMS)
        g_string_append_printf (text, _ ("entries %u to %u of term %u"), first, last, run->term);
      first = last + 1;
    }
  return g_string_free (text, FALSE);
}

/* Whether a node has a field now. A crash leaves only the persistent ones. */
static gboolean
holds (const ElectorState *state, ElectorNodeId id, ElectorField field)
{
  return elector_node_has_field (state->config, id, field)
         && (elector_state_get_node (state, id)->status.condition != ELECTOR_CONDITION_CRASHED
             || (elector_config_get_persistent_fields (state->config) >> field & 1) != 0);
}

static char *
format_belief (const ElectorState *state, ElectorNodeId id)
{
  const ElectorStatus *status = &elector_state_get_node (state, id)->status;
  gboolean is_server = elector_config_is_server (state->config, id);
  gboolean is_store = is_server && elector_protocol_get_selection (state->config->protocol) == ELECTOR_SELECTION_LOCK;
  g_autofree char *leader = NULL;

  if (status->condition == ELECTOR_CONDITION_CRASHED || (is_store && elector_state_get_node (state, id)->token == 0)
      || state->config->protocol->is_leaderless)
    return g_strdup ("");
  if (status->role == ELECTOR_ROLE_LEADER)
    return g_strdup (elector_status_is_up (status) ? "" : _ ("Believes that it is the leader."));
  if (status->leader == ELECTOR_NO_NODE)
    return g_strdup (is_store ? _ ("The lease is free.") : _ ("Knows no leader."));
  leader = format_node (state, status->leader);
  if (is_server && !is_store)
    return g_strdup_printf (_ ("Has appointed %s."), leader);
  if (is_store)
    return g_strdup_printf (_ ("Has given the lease to %s."), leader);
  switch ((int) elector_node_read_belief (state, id))
    {
    case ELECTOR_BELIEF_LEADER_DOWN:
      return g_strdup_printf (_ ("Follows %s, which is down."), leader);
    case ELECTOR_BELIEF_LEADER_PAUSED:
      return g_strdup_printf (_ ("Follows %s, which is paused."), leader);
    case ELECTOR_BELIEF_LEADER_CUT_OFF:
      return g_strdup_printf (_ ("Follows %s, whose messages cannot reach it."), leader);
    default:
      return g_strdup_printf (_ ("Follows %s."), leader);
    }
}

static char *
format_vote (const ElectorState *state, ElectorNodeId id)
{
  const ElectorNodeState *node = elector_state_get_node (state, id);
  g_autofree char *candidate = NULL;

  /* Logs need not report every vote, so a missing one proves nothing. */
  if (node->vote_term != node->status.term || node->vote == ELECTOR_NO_NODE)
    return g_strdup (state->config->start == 0 ? _ ("No vote in this term.") : "");
  if (node->forgot_vote)
    return g_strdup (_ ("Has forgotten its vote."));
  if (node->vote == id)
    return g_strdup (_ ("Voted for itself."));
  candidate = format_node (state, node->vote);
  return g_strdup_printf (_ ("Voted for %s."), candidate);
}

static void
add_values (GString *text, const ElectorState *state, ElectorNodeId id)
{
  ElectorLabelValues values = elector_node_label_read (state, id);

  for (guint i = 0; i < ELECTOR_MAX_NODE_LINES; i++)
    if (values.lines[i][0] != '\0')
      {
        g_autofree char *line = elector_text_capitalize (values.lines[i]);

        take (text, g_strdup_printf (_ ("%s."), line));
      }
}

char *
elector_describe_node (const ElectorState *state, ElectorNodeId id)
{
  const ElectorNodeState *node = elector_state_get_node (state, id);
  guint32 token = elector_state_get_shown_token (state, id);
  guint site = elector_config_get_site (state->config, id);
  GString *description = g_string_new (NULL);
  GString *text = g_string_new (NULL);

  if (elector_state_get_x (state, id) != ELECTOR_VALUE_UNKNOWN)
    take (text, g_strdup_printf (_ ("Holds x = %u."), elector_state_get_x (state, id)));
  if (holds (state, id, ELECTOR_FIELD_TERM))
    take (text, g_strdup_printf (_ ("Term %u."), node->status.term));
  take (text, format_belief (state, id));
  add_values (text, state, id);
  if (token != 0)
    take (text,
          g_strdup_printf (token < state->client.fence ? _ ("Token %u, which the resource rejects.") : _ ("Token %u."),
                           token));
  if (holds (state, id, ELECTOR_FIELD_VOTE))
    take (text, format_vote (state, id));
  if (holds (state, id, ELECTOR_FIELD_LOG_LENGTH))
    {
      g_autofree char *log = elector_describe_log (state->safety.nodes[id - 1].log);

      take (text, g_strdup_printf (_ ("Log: %s."), state->safety.logs.is_unknown ? _ ("Unknown") : log));
    }
  if (holds (state, id, ELECTOR_FIELD_COMMIT) && node->commit > 0)
    take (text, g_strdup_printf (_ ("Commit index %u."), node->commit));
  take (description, finish (state, text));

  /* The name of a site is the user's text, and is not reworded. */
  if (site != ELECTOR_NO_SITE)
    /* Translators: the site, or data center, of a node */
    take (description, g_strdup_printf (_ ("In %s."), elector_config_name_site (state->config, site)));
  return g_string_free (description, FALSE);
}

/* --- The network --- */

static void
add_partition (GString *text, const ElectorState *state)
{
  const ElectorNetwork *network = &state->network;
  g_autofree guint16 *numbers = g_new0 (guint16, network->n_nodes);
  guint n_groups = 0;

  elector_groups_number (network->groups, network->n_nodes, numbers);
  for (guint i = 0; i < network->n_nodes; i++)
    n_groups = MAX (n_groups, numbers[i]);
  if (n_groups < 2)
    return;
  take (text, g_strdup_printf (_ ("The network is partitioned into %u groups."), n_groups));
  for (guint group = 1; group <= n_groups && n_groups <= MAX_ITEMS; group++)
    {
      ElectorNodeSet members = { 0 };
      g_autofree char *list = NULL;

      for (guint i = 0; i < network->n_nodes; i++)
        if (numbers[i] == group)
          elector_node_set_add (&members, i + 1);
      list = format_nodes (state, &members);
      take (text, g_strdup_printf (_ ("Group %c: %s."), (char) ('A' + group - 1), list));
    }
}

static void
add_cuts (GString *text, const ElectorState *state)
{
  const ElectorNetwork *network = &state->network;
  guint n = 0;

  for (guint i = 0; i < network->n_cuts; i++)
    {
      ElectorLink link = network->cuts[i];
      gboolean both = elector_network_is_cut (network, link.to, link.from);
      g_autofree char *from = NULL;
      g_autofree char *to = NULL;

      if ((both && link.from > link.to) || ++n > MAX_ITEMS)
        continue;
      from = format_node (state, link.from);
      to = format_node (state, link.to);
      take (text,
            g_strdup_printf (both ? _ ("The link between %s and %s is cut.") : _ ("No messages get from %s to %s."),
                             from, to));
    }
  if (n > MAX_ITEMS)
    take (text, g_strdup_printf (_ ("In all, %u links are cut."), n));
}

char *
elector_describe_links (const ElectorState *state)
{
  const ElectorNetwork *network = &state->network;
  GString *text = g_string_new (NULL);
  gboolean is_lossy = network->config.loss > 0;
  gboolean loses_packets = network->config.packet_loss > 0;

  if (network->partitioned)
    add_partition (text, state);
  add_cuts (text, state);
  for (guint i = 0; i < network->n_links; i++)
    {
      is_lossy |= network->links[i].config.loss > 0;
      loses_packets |= network->links[i].config.packet_loss > 0;
    }
  if (is_lossy)
    take (text, g_strdup (_ ("The network loses messages.")));
  if (loses_packets)
    take (text, g_strdup (_ ("The network loses packets.")));
  return g_string_free (text, FALSE);
}

/* Returns the name of a message with what the stage shows on it, like "ELECTION (2 3)". */
static char *
name_flight (const ElectorConfig *config, const ElectorFocusArrow *arrow)
{
  const ElectorStateFlight *flight = &arrow->flight;
  ElectorMessageValues values = elector_focus_arrow_read_values (arrow, config);
  const char *name = elector_protocol_get_message_name (config->protocol, flight->type);
  const char *value = values.text;

  if (*value == '\0')
    value = values.about != ELECTOR_NO_NODE ? elector_config_name_node (config, values.about)
                                            : elector_flight_get_fields (flight, config);
  return value != NULL ? g_strdup_printf ("%s (%s)", name, value) : g_strdup (name);
}

/* The messages from one sender that have the same name and value. */
typedef struct
{
  char *name;
  ElectorNodeId from;
  ElectorNodeSet receivers;
} Broadcast;

/* focus may be NULL, which stands for all messages. */
static char *
describe_flights (const ElectorState *state, const ElectorFocus *focus)
{
  g_autoptr (GString) list = g_string_new (NULL);
  Broadcast broadcasts[MAX_ITEMS] = { 0 };
  guint n = 0;
  guint n_omitted = 0;

  for (guint i = 0; i < state->n_flights; i++)
    {
      const ElectorStateFlight *flight = &state->flights[i];
      g_autofree char *name = NULL;
      guint k = 0;

      if (flight->from == ELECTOR_NO_NODE || !elector_focus_has_flight (focus, state->config->protocol, flight))
        continue;
      name = name_flight (state->config, &(ElectorFocusArrow) { *flight });
      while (k < n && (broadcasts[k].from != flight->from || !g_str_equal (broadcasts[k].name, name)))
        k++;
      if (k == n && n < MAX_ITEMS)
        broadcasts[n++] = (Broadcast) { .name = g_steal_pointer (&name), .from = flight->from };
      if (k < n)
        elector_node_set_add (&broadcasts[k].receivers, flight->to);
      else
        n_omitted++;
    }
  for (guint k = 0; k < n; k++)
    {
      g_autofree char *from = format_node (state, broadcasts[k].from);
      g_autofree char *to = format_nodes (state, &broadcasts[k].receivers);

      g_string_append (list, k > 0 ? "; " : "");
      /* Translators: the name of a message, its sender and its receivers */
      g_string_append_printf (list, _ ("%s from %s to %s"), broadcasts[k].name, from, to);
      g_free (broadcasts[k].name);
    }
  if (n_omitted > 0)
    {
      g_string_append (list, "; ");
      g_string_append_printf (list, g_dngettext (GETTEXT_PACKAGE, "and %u more", "and %u more", n_omitted), n_omitted);
    }
  return n > 0 ? g_strdup_printf (_ ("In flight: %s."), list->str) : g_strdup ("");
}

char *
elector_describe_messages (const ElectorState *state)
{
  return describe_flights (state, NULL);
}

/* --- The focus of a step --- */

/* Appends a line, which it frees. An empty one is left out. */
static void
take_line (GString *text, char *line)
{
  if (text->len > 0 && *line != '\0')
    g_string_append_c (text, '\n');
  take (text, line);
}

static char *
format_flight (const ElectorState *state, const ElectorFocusArrow *arrow)
{
  const ElectorStateFlight *flight = &arrow->flight;
  g_autofree char *from = format_node (state, flight->from);
  g_autofree char *to = format_node (state, flight->to);
  g_autofree char *name = name_flight (state->config, arrow);

  return g_strdup_printf (_ ("%s from %s to %s"), name, from, to);
}

static void
add_arrows (GString *text, const ElectorState *state, const ElectorFocus *focus, gboolean are_lost)
{
  g_autoptr (GString) list = g_string_new (NULL);

  for (const ElectorFocusArrow *arrow = focus->arrows; arrow < focus->arrows + focus->n_arrows; arrow++)
    if (arrow->is_lost == are_lost)
      {
        g_autofree char *message = format_flight (state, arrow);

        g_string_append_printf (list, "%s%s", list->len > 0 ? "; " : "", message);
        if (arrow->count > 1)
          g_string_append_printf (list, g_dngettext (GETTEXT_PACKAGE, ", %u time", ", %u times", arrow->count),
                                  arrow->count);
      }
  if (list->len > 0)
    /* Translators: a list of messages */
    take_line (text, g_strdup_printf (are_lost ? _ ("Lost: %s.") : _ ("Delivered: %s."), list->str));
}

/* Names the nodes that forward a write of the focus. */
static void
add_client (GString *text, const ElectorState *state, const ElectorFocus *focus)
{
  const ElectorProtocol *protocol = state->config->protocol;
  g_autofree char *list = NULL;
  ElectorNodeSet nodes = { 0 };

  for (guint i = 0; i < focus->n_arrows + state->n_flights; i++)
    {
      gboolean is_arrow = i < focus->n_arrows;
      const ElectorStateFlight *flight = is_arrow ? &focus->arrows[i].flight : &state->flights[i - focus->n_arrows];

      if (flight->from != ELECTOR_NO_NODE && flight->meaning == ELECTOR_MEANING_WRITE
          && flight->type == protocol->write_message
          && (is_arrow || elector_focus_has_flight (focus, protocol, flight)))
        elector_node_set_add (&nodes, flight->from);
    }
  if (nodes.n == 0)
    return;
  list = format_nodes (state, &nodes);
  take_line (text, g_strdup_printf (_ ("The client has sent a write to %s."), list));
}

static void
add_refusals (GString *text, const ElectorState *state, const ElectorFocus *focus)
{
  for (const ElectorFocusRefusal *it = focus->refusals; it < focus->refusals + focus->n_refusals; it++)
    {
      g_autofree char *message = format_flight (state, &(ElectorFocusArrow) { it->flight });

      /* Translators: a message, and its answer, like "no: voted for 2" */
      take_line (text, g_strdup_printf (_ ("%s says %s."), message, it->reason[0] != '\0' ? it->reason : _ ("no")));
    }
}

static void
add_entries (GString *text, const ElectorState *state, const ElectorFocus *focus)
{
  g_autoptr (GString) list = g_string_new (NULL);

  for (const ElectorFocusEntries *it = focus->entries; it < focus->entries + focus->n_entries; it++)
    {
      g_autofree char *node = it->node != ELECTOR_NO_NODE ? format_node (state, it->node) : g_strdup (_ ("every node"));

      g_string_append (list, list->len > 0 ? "; " : "");
      if (it->first == it->last)
        /* Translators: a place in the log of "node 2" or of "every node"; likewise the next one */
        g_string_append_printf (list, _ ("index %u of %s"), it->first, node);
      else
        g_string_append_printf (list, _ ("indices %u to %u of %s"), it->first, it->last, node);
    }
  if (list->len > 0)
    take_line (text, g_strdup_printf (_ ("Marked in the logs: %s."), list->str));
}

char *
elector_describe_focus (const ElectorState *state, const ElectorFocus *focus)
{
  g_autofree char *nodes = focus->nodes.n > 0 ? format_nodes (state, &focus->nodes) : NULL;
  GString *text = g_string_new (NULL);

  if (nodes != NULL)
    take_line (text, g_strdup_printf (_ ("In focus: %s."), nodes));
  add_client (text, state, focus);
  take_line (text, describe_flights (state, focus));
  add_arrows (text, state, focus, FALSE);
  add_arrows (text, state, focus, TRUE);
  add_refusals (text, state, focus);
  add_entries (text, state, focus);
  for (guint i = 0; i < focus->n_notes; i++)
    take_line (text, g_strdup_printf (_ ("%s."), focus->notes[i].text));
  return g_string_free (text, FALSE);
}

/* --- Where things stand --- */

/* Names the term of a single leader, or else the leaders; and the nodes that campaign, are down, or are paused. */
static void
add_roles (GString *text, const ElectorState *state)
{
  enum
  {
    LEADING,
    CAMPAIGNING,
    DOWN,
    PAUSED,
    N_KINDS
  };
  const char *const formats[N_KINDS] = { _ ("Leading: %s."), _ ("Campaigning: %s."), _ ("Down: %s."),
                                         _ ("Paused: %s.") };
  ElectorNodeSet sets[N_KINDS] = { 0 };

  for (guint node = 1; node <= state->config->n_nodes; node++)
    {
      const ElectorStatus *status = &state->nodes[node - 1].status;

      if (!elector_status_is_up (status))
        elector_node_set_add (&sets[status->condition == ELECTOR_CONDITION_CRASHED ? DOWN : PAUSED], node);
      else if (status->role == ELECTOR_ROLE_CANDIDATE || status->role == ELECTOR_ROLE_PRE_CANDIDATE)
        elector_node_set_add (&sets[CAMPAIGNING], node);
      else if (status->role == ELECTOR_ROLE_LEADER && state->n_leaders > 1)
        elector_node_set_add (&sets[LEADING], node);
    }
  if (state->n_leaders == 1 && has_field (state, ELECTOR_FIELD_TERM))
    take (text, g_strdup_printf (_ ("Term %u."), elector_state_get_newest_term (state)));
  for (guint i = 0; i < N_KINDS; i++)
    {
      g_autofree char *list = sets[i].n > 0 ? format_nodes (state, &sets[i]) : NULL;

      if (list != NULL)
        take (text, g_strdup_printf (elector_translate_format ("%s", formats[i]), list));
    }
}

/* Lists the nodes of each site, and says which sites are down. */
static void
add_sites (GString *text, const ElectorState *state)
{
  for (guint site = 1; site <= elector_config_count_sites (state->config); site++)
    {
      const char *name = elector_config_name_site (state->config, site);
      ElectorNodeSet members = elector_config_list_site (state->config, site);
      g_autofree char *list = format_nodes (state, &members);

      if (elector_state_is_site_down (state, site))
        /* Translators: a site, or data center, and its nodes */
        take (text, g_strdup_printf (_ ("%s, with %s, is down."), name, list));
      else
        /* Translators: a site, or data center, and its nodes */
        take (text, g_strdup_printf (_ ("%s has %s."), name, list));
    }
}

char *
elector_describe_standing (const ElectorState *state, const ElectorOutlook *outlook)
{
  g_auto (ElectorHeader) header = { 0 };
  GString *roles = g_string_new (NULL);
  GString *text = g_string_new (NULL);

  elector_header_init (&header, state, outlook, FALSE);
  take (text, g_strdup_printf (_ ("%s."), header.headline));
  take (text, elector_header_describe_status (&header, outlook, state->config));
  add_roles (roles, state);
  take (text, finish (state, roles));
  add_sites (text, state);
  take (text, elector_describe_links (state));
  return g_string_free (text, FALSE);
}

char *
elector_describe_cluster (const ElectorState *state, const ElectorOutlook *outlook)
{
  guint n_omitted = state->config->n_nodes - MIN (state->config->n_nodes, MAX_ITEMS);
  GString *text = g_string_new (NULL);

  take (text, elector_describe_standing (state, outlook));
  for (guint node = 1; node + n_omitted <= state->config->n_nodes; node++)
    {
      g_autofree char *role = elector_describe_role (state, (ElectorNodeId) node);

      g_string_append_printf (text, "\n%s.", role);
      take (text, elector_describe_node (state, (ElectorNodeId) node));
    }
  if (n_omitted > 0)
    {
      g_string_append_c (text, '\n');
      g_string_append_printf (text, g_dngettext (GETTEXT_PACKAGE, "and %u more node", "and %u more nodes", n_omitted),
                              n_omitted);
    }
  if (state->client.fencing && state->client.fence > 0)
    g_string_append_printf (g_string_append_c (text, '\n'),
                            elector_protocol_has_tokens (state->config->protocol)
                                ? _ ("The resource rejects writes with a token below %u.")
                                : _ ("The resource rejects writes from before term %u."),
                            state->client.fence);
  return g_string_free (text, FALSE);
}

char *
elector_describe_state (const ElectorState *state, const ElectorOutlook *outlook)
{
  GString *text = g_string_new (NULL);

  take_line (text, elector_describe_cluster (state, outlook));
  take_line (text, elector_describe_messages (state));
  return g_string_free (text, FALSE);
}
