/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/header.h"

#include "outlook/wording.h"

#include <glib/gi18n-lib.h>

/* --- The headline --- */

static guint
count_failed (const ElectorState *state, guint *first)
{
  guint n = 0;

  for (guint node = state->config->n_nodes; node > 0; node--)
    if (state->nodes[node - 1].status.failed)
      {
        *first = node;
        n++;
      }
  return n;
}

/* A leader that the outlook saw accept a write is in charge too, because a bug may commit without a quorum. */
static ElectorNodeSet
list_in_charge (const ElectorState *state, const ElectorOutlook *outlook)
{
  ElectorTopology topology = elector_state_get_topology (state);
  ElectorNodeSet nodes = elector_topology_list_in_charge (&topology);

  for (guint node = 1; node <= state->config->n_nodes && outlook != NULL; node++)
    if (elector_node_set_has (&outlook->writers, node) && elector_topology_leads (&topology, node))
      elector_node_set_add (&nodes, node);
  return nodes;
}

static char *
format_pair (const ElectorState *state, ElectorNodeId first, ElectorNodeId second)
{
  const char *one = elector_config_name_node (state->config, first);
  const char *other = elector_config_name_node (state->config, second);

  if (state->config->start == 0 || !elector_state_is_old_leader (state, second, first))
    return g_strdup_printf (_ ("Two leaders: nodes %s and %s"), one, other);
  /* Translators: a node and its term, twice */
  return g_strdup_printf (_ ("Two leaders: %s in term %u, %s in term %u"), one, state->nodes[first - 1].status.term,
                          other, state->nodes[second - 1].status.term);
}

/* The leader of the later term is named first. */
static char *
format_two_leaders (const ElectorState *state, ElectorNodeSet leaders)
{
  ElectorNodeId lower = elector_node_set_get_first (&leaders);
  ElectorNodeId higher = ELECTOR_NO_NODE;

  elector_node_set_remove (&leaders, lower);
  higher = elector_node_set_get_first (&leaders);
  if (elector_state_is_old_leader (state, lower, higher))
    return format_pair (state, higher, lower);
  return format_pair (state, lower, higher);
}

static char *
format_powerless_leader (const ElectorTopology *topology, guint leader)
{
  const char *name = elector_config_name_node (topology->config, leader);

  if (elector_protocol_get_commit_rule (topology->config->protocol) != ELECTOR_COMMIT_IN_SYNC)
    return g_strdup_printf (_ ("Node %s leads without a majority"), name);
  return g_strdup_printf (elector_replica_refuses (topology, leader) ? _ ("Node %s leads, but refuses writes")
                                                                     : _ ("Node %s leads, but writes wait"),
                          name);
}

/* The headline of a program without a leader. */
static char *
format_values (const ElectorState *state)
{
  g_autoptr (GArray) list = elector_state_count_x (state);
  const ElectorXCount *counts = (gpointer) list->data;

  if (list->len == 0)
    return g_strdup (_ ("This program has no leader"));
  if (counts[0].n_nodes == state->config->n_nodes)
    return g_strdup_printf (_ ("All nodes hold x = %u"), counts[0].x);
  if (list->len == 1)
    return g_strdup_printf (
        g_dngettext (GETTEXT_PACKAGE, "%u node holds x = %u", "%u nodes hold x = %u", counts[0].n_nodes),
        counts[0].n_nodes, counts[0].x);
  if (list->len == 2)
    return g_strdup_printf (_ ("The nodes disagree: x = %u or x = %u"), counts[1].x, counts[0].x);
  return g_strdup_printf (_ ("The nodes disagree: %u values of x"), list->len);
}

static gboolean
is_at_rest (const ElectorState *state)
{
  for (guint i = 0; i < state->config->n_nodes; i++)
    for (guint timer = 0; timer < state->config->protocol->timers.length; timer++)
      if (state->nodes[i].deadlines[timer] != ELECTOR_NEVER)
        return FALSE;
  return elector_state_count_flights (state) == 0;
}

/* Copies differ while a write spreads, and a message or a timer may still reconcile them. A program that owes
 * linearizable reads may leave a minority behind, as a quorum does, so only its reads can show a fault. */
static gboolean
have_copies_diverged (const ElectorState *state)
{
  const ElectorConfig *config = state->config;
  gboolean owes_reads =
      config->protocol->has_reads
      && elector_config_get_promise (config, ELECTOR_PROPERTY_LINEARIZABLE)->kind != ELECTOR_PROMISE_NEVER;
  g_autoptr (GArray) counts = config->protocol->is_leaderless && !owes_reads ? elector_state_count_x (state) : NULL;

  return counts != NULL && counts->len > 1 && is_at_rest (state);
}

static char *
format_leaders (const ElectorState *state, const ElectorOutlook *outlook)
{
  ElectorTopology topology = elector_state_get_topology (state);
  ElectorNodeSet leaders = list_in_charge (state, outlook);

  if (state->n_leaders == 0 && state->config->protocol->is_leaderless)
    return format_values (state);
  if (state->n_leaders == 0)
    return g_strdup (_ ("Nobody is in charge"));
  if (leaders.n == 0)
    return format_powerless_leader (&topology, elector_topology_find_newest_leader (&topology));
  if (leaders.n == 1)
    return g_strdup_printf (_ ("Node %s is in charge"),
                            elector_config_name_node (state->config, elector_node_set_get_first (&leaders)));
  if (leaders.n == 2)
    return elector_vocabulary_reword (state->config, format_two_leaders (state, leaders));
  return elector_vocabulary_reword (state->config, g_strdup_printf (_ ("%u leaders at once"), leaders.n));
}

char *
elector_state_format_headline (const ElectorState *state)
{
  return format_leaders (state, NULL);
}

/* --- Violations --- */

/* Two leaders are a disagreement by themselves, and while a majority has none, there is none to agree on. */
static gboolean
is_worth_reporting (const ElectorState *state, ElectorProperty property)
{
  const ElectorFinding *findings = state->judge.findings;

  return elector_state_judges (state, property)
         && (property != ELECTOR_PROPERTY_AGREEMENT || state->n_leaders == 1
             || (state->n_leaders == 0 && findings[ELECTOR_PROPERTY_AVAILABILITY].verdict == ELECTOR_VERDICT_HOLDS));
}

guint
elector_state_list_wrong (const ElectorState *state, ElectorProperty *wrong)
{
  guint n = 0;

  for (int verdict = ELECTOR_VERDICT_BROKEN_PROMISE; verdict > ELECTOR_VERDICT_HOLDS; verdict--)
    for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
      if ((int) state->judge.findings[i].verdict == verdict && is_worth_reporting (state, (ElectorProperty) i))
        wrong[n++] = (ElectorProperty) i;
  return n;
}

/* Whether a property is about who leads at present, so that a violation ends with its cause. */
static gboolean
describes_present (ElectorProperty property)
{
  return property == ELECTOR_PROPERTY_SINGLE_LEADER || property == ELECTOR_PROPERTY_AGREEMENT
         || property == ELECTOR_PROPERTY_AVAILABILITY;
}

/* Whether the worst violation of a property stays in the status for the rest of the run. A lost write, a wrong read and
 * a broken guarantee do, also one that a bug has given up. So do two holders of a lock, once that is over, unless the
 * resource checks tokens. What else the algorithm allows, such as a takeover, does not. */
static gboolean
is_lasting (const ElectorState *state, ElectorProperty property)
{
  ElectorVerdict verdict = state->judge.worst[property].verdict;

  if (verdict < ELECTOR_VERDICT_BROKEN || !elector_state_judges (state, property))
    return FALSE;
  if (verdict == ELECTOR_VERDICT_BROKEN_PROMISE || property == ELECTOR_PROPERTY_WRITES
      || property == ELECTOR_PROPERTY_LINEARIZABLE)
    return TRUE;
  if (property == ELECTOR_PROPERTY_SINGLE_LEADER)
    return elector_protocol_get_selection (state->config->protocol) == ELECTOR_SELECTION_LOCK && !state->client.fencing
           && state->judge.findings[property].verdict == ELECTOR_VERDICT_HOLDS;
  return !describes_present (property) && property != ELECTOR_PROPERTY_STABILITY
         && elector_config_get_promise (state->config, property)->kind != ELECTOR_PROMISE_NEVER;
}

gboolean
elector_state_has_wrong_result (const ElectorState *state)
{
  return is_lasting (state, ELECTOR_PROPERTY_WRITES) || is_lasting (state, ELECTOR_PROPERTY_LINEARIZABLE);
}

/* Returns the gravest lasting violation, a lost write before others; or ELECTOR_N_PROPERTIES. */
static ElectorProperty
find_incident (const ElectorState *state)
{
  ElectorProperty found = is_lasting (state, ELECTOR_PROPERTY_WRITES) ? ELECTOR_PROPERTY_WRITES : ELECTOR_N_PROPERTIES;

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (is_lasting (state, (ElectorProperty) i)
        && (found == ELECTOR_N_PROPERTIES || state->judge.worst[i].verdict > state->judge.worst[found].verdict))
      found = (ElectorProperty) i;
  return found;
}

static void
add_incident (ElectorHeader *self, GString *status, const ElectorState *state, ElectorProperty property)
{
  ElectorFinding finding = elector_judge_get_violation (&state->judge, property);
  g_autofree char *words = elector_finding_format_words (&finding, property, state->config);
  g_autofree char *time = elector_config_format_seconds (state->config, finding.time);
  /* Translators: a time, and a violation such as "2 accepted writes lost" */
  g_autofree char *sentence = g_strdup_printf (
      property == ELECTOR_PROPERTY_WRITES && finding.b > 1 ? _ ("Since %s: %s.") : _ ("At %s: %s."), time, words);
  guint n = property == ELECTOR_PROPERTY_WRITES ? state->safety.n_restored : 0;
  g_autofree char *restored = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "A later leader restored %u write.", "A later leader restored %u writes.", n), n);
  gboolean repeats_headline = property == ELECTOR_PROPERTY_TERM_LEADER && list_in_charge (state, NULL).n > 1;

  if (!repeats_headline)
    elector_outlook_append_sentence (status, sentence);
  if (n > 0)
    elector_outlook_append_sentence (status, restored);
  self->tone = MAX (self->tone, finding.verdict);
  self->incident = finding.time;
}

/* Names the worst violation that lasts at present, unless the headline says it: that several nodes are in charge. */
static void
add_present (ElectorHeader *self, GString *status, const ElectorState *state, ElectorProperty incident)
{
  ElectorProperty wrong[ELECTOR_N_PROPERTIES];
  guint n = elector_state_list_wrong (state, wrong);

  for (guint i = 0; i < n && status->len == 0; i++)
    {
      ElectorFinding finding = state->judge.findings[wrong[i]];
      g_autofree char *words = NULL;

      if (!describes_present (wrong[i]) || finding.verdict < ELECTOR_VERDICT_BROKEN || wrong[i] == incident)
        continue;
      finding.time = state->time;
      words = elector_finding_format_words (&finding, wrong[i], state->config);
      self->tone = MAX (self->tone, finding.verdict);
      if (wrong[i] != ELECTOR_PROPERTY_SINGLE_LEADER || list_in_charge (state, NULL).n < 2)
        g_string_printf (status, _ ("%s."), words);
    }
}

/* --- The header --- */

static ElectorVerdict
weigh (const ElectorOutlook *outlook)
{
  if (outlook == NULL || outlook->destination == ELECTOR_OUTLOOK_UNKNOWN)
    return ELECTOR_VERDICT_WAITING;
  if (outlook->destination != ELECTOR_OUTLOOK_WORKING || outlook->is_impaired)
    return ELECTOR_VERDICT_BROKEN;
  return outlook->state == ELECTOR_OUTLOOK_WORKING ? ELECTOR_VERDICT_HOLDS : ELECTOR_VERDICT_WAITING;
}

void
elector_header_init (ElectorHeader *self, const ElectorState *state, const ElectorOutlook *outlook,
                     gboolean awaits_outlook)
{
  gboolean is_monitored = state->config->start == 0;
  ElectorProperty incident = is_monitored ? find_incident (state) : ELECTOR_N_PROPERTIES;
  GString *status = g_string_new (NULL);
  const char *afterword = "";
  guint failed = 0;
  guint n_failed = count_failed (state, &failed);

  *self = (ElectorHeader) { .tone = weigh (outlook), .incident = ELECTOR_NEVER };
  /* The cluster works despite a short stall of its leader, but the headline names nobody meanwhile. */
  if (self->tone == ELECTOR_VERDICT_HOLDS && state->n_leaders == 0)
    self->tone = ELECTOR_VERDICT_WAITING;
  /* After an unclean election, or with a bug, the headline also names an old leader that may commit again. */
  if (self->tone == ELECTOR_VERDICT_HOLDS && list_in_charge (state, NULL).n > 1)
    self->tone = ELECTOR_VERDICT_WAITING;
  if (have_copies_diverged (state))
    self->tone = ELECTOR_VERDICT_BROKEN;
  /* An error in the program matters more than who leads. */
  if (n_failed == 0)
    self->headline = format_leaders (state, outlook);
  else if (n_failed == 1)
    self->headline = g_strdup_printf (_ ("Node %s has stopped"), elector_config_name_node (state->config, failed));
  else
    self->headline = g_strdup_printf (
        g_dngettext (GETTEXT_PACKAGE, "%u node has stopped", "%u nodes have stopped", n_failed), n_failed);
  if (n_failed > 0)
    self->tone = ELECTOR_VERDICT_BROKEN_PROMISE;

  /* Beside an incident there is no tick, so words have to say that the cluster works. They follow the incident, which
   * gives the banner its color. */
  if (outlook != NULL && outlook->state == ELECTOR_OUTLOOK_WORKING && incident != ELECTOR_N_PROPERTIES)
    afterword = self->tone == ELECTOR_VERDICT_HOLDS && !elector_state_has_wrong_result (state) ? outlook->text
                                                                                               : outlook->detail;
  else if (outlook != NULL)
    elector_outlook_append_sentence (status, outlook->detail);
  else if (!is_monitored && list_in_charge (state, NULL).n > 1)
    self->tone = ELECTOR_VERDICT_BROKEN;
  else if (is_monitored && !awaits_outlook)
    add_present (self, status, state, incident);
  if (incident != ELECTOR_N_PROPERTIES)
    add_incident (self, status, state, incident);
  if (*afterword != '\0')
    elector_outlook_append_sentence (status, afterword);
  self->status = g_string_free (status, FALSE);
}

void
elector_header_clear (ElectorHeader *self)
{
  g_clear_pointer (&self->headline, g_free);
  g_clear_pointer (&self->status, g_free);
}

char *
elector_header_describe_status (const ElectorHeader *self, const ElectorOutlook *outlook, const ElectorConfig *config)
{
  GString *text = g_string_new (self->tone == ELECTOR_VERDICT_HOLDS ? outlook->text : self->status);
  g_autofree char *remedy = outlook != NULL ? elector_outlook_format_remedy (outlook, config) : NULL;
  /* Translators: a command like "Recover Node 1" */
  g_autofree char *sentence = remedy != NULL ? g_strdup_printf (_ ("Remedy: %s."), remedy) : NULL;
  g_autofree char *settings =
      outlook != NULL ? elector_outlook_format_settings (outlook, config, ELECTOR_SETTINGS_SENTENCE) : NULL;

  if (sentence != NULL)
    elector_outlook_append_sentence (text, sentence);
  if (settings != NULL)
    elector_outlook_append_sentence (text, settings);
  return g_string_free (text, FALSE);
}
