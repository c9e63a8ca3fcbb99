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

static gboolean
is_current_leader (const ElectorState *state, guint node)
{
  const ElectorStatus *status = &state->nodes[node - 1].status;

  for (guint other = 1; other <= state->config->n_nodes && elector_status_leads (status); other++)
    if (elector_status_leads (&state->nodes[other - 1].status) && state->nodes[other - 1].status.term > status->term
        && elector_replica_is_superseded (state->config, state->nodes[node - 1].values, other))
      return FALSE;
  return elector_status_leads (status)
         && !elector_config_is_old_leader (state->config, status->term, elector_state_get_newest_term (state));
}

/* A leader with a log commits nothing without its majority or ISR, or once a later term has a leader. Any other leader
 * accepts writes alone. An outlook that saw a write accepted overrules this, because a bug may commit without a
 * majority; so does a rival that only a bug allows. Logs of a real cluster do not show who reaches whom. */
static gboolean
is_in_charge (const ElectorState *state, const ElectorOutlook *outlook, guint node)
{
  if (!elector_status_leads (&state->nodes[node - 1].status))
    return FALSE;
  if (outlook != NULL && elector_node_set_has (&outlook->writers, node))
    return TRUE;
  if (!is_current_leader (state, node))
    return FALSE;
  for (guint other = 1; other <= state->config->n_nodes && state->n_leaders > 1; other++)
    if (other != node && is_current_leader (state, other))
      return TRUE;
  return state->config->start != 0 || elector_state_can_commit (state, (ElectorNodeId) node);
}

static guint
count_in_charge (const ElectorState *state)
{
  guint n = 0;

  for (guint node = 1; node <= state->config->n_nodes; node++)
    n += is_in_charge (state, NULL, node);
  return n;
}

/* The leader of the later term is named first. */
static char *
format_two_leaders (const ElectorState *state, const guint *leaders)
{
  guint32 terms[2] = { state->nodes[leaders[0] - 1].status.term, state->nodes[leaders[1] - 1].status.term };
  guint first = terms[1] > terms[0];
  const char *one = elector_config_name_node (state->config, leaders[first]);
  const char *other = elector_config_name_node (state->config, leaders[1 - first]);

  if (terms[0] == terms[1] || state->config->start == 0)
    return g_strdup_printf (_ ("Two leaders: nodes %s and %s"), one, other);
  /* Translators: a node and its term, twice */
  return g_strdup_printf (_ ("Two leaders: %s in term %u, %s in term %u"), one, terms[first], other, terms[1 - first]);
}

static char *
format_powerless_leader (const ElectorState *state, guint leader)
{
  const char *name = elector_config_name_node (state->config, leader);
  ElectorTopology topology;

  if (elector_protocol_get_commit_rule (state->config->protocol) != ELECTOR_COMMIT_IN_SYNC)
    return g_strdup_printf (_ ("Node %s leads without a majority"), name);
  ELECTOR_TOPOLOGY_INIT (&topology, state->config, state);
  return g_strdup_printf (elector_replica_refuses (&topology, leader) ? _ ("Node %s leads, but refuses writes")
                                                                      : _ ("Node %s leads, but writes wait"),
                          name);
}

static char *
format_leaders (const ElectorState *state, const ElectorOutlook *outlook)
{
  guint leaders[2] = { 0 };
  guint newest = 0;
  guint n = 0;

  for (guint node = 1; node <= state->config->n_nodes; node++)
    {
      const ElectorStatus *status = &state->nodes[node - 1].status;

      if (elector_status_leads (status) && (newest == 0 || status->term > state->nodes[newest - 1].status.term))
        newest = node;
      if (is_in_charge (state, outlook, node) && n++ < G_N_ELEMENTS (leaders))
        leaders[n - 1] = node;
    }
  if (newest == 0)
    return g_strdup (_ ("Nobody is in charge"));
  if (n == 0)
    return format_powerless_leader (state, newest);
  if (n == 1)
    return g_strdup_printf (_ ("Node %s is in charge"), elector_config_name_node (state->config, leaders[0]));
  return elector_vocabulary_reword (state->config, n == 2 ? format_two_leaders (state, leaders)
                                                          : g_strdup_printf (_ ("%u leaders at once"), n));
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

/* Whether the worst violation of a property stays in the status for the rest of the run. A lost write and a broken
 * guarantee do, also one that a bug has given up. So do two holders of a lock, once that is over, unless the resource
 * checks tokens. What else the algorithm allows, such as a takeover, does not. */
static gboolean
is_lasting (const ElectorState *state, ElectorProperty property)
{
  ElectorVerdict verdict = state->judge.worst[property].verdict;

  if (verdict < ELECTOR_VERDICT_BROKEN || !elector_state_judges (state, property))
    return FALSE;
  if (verdict == ELECTOR_VERDICT_BROKEN_PROMISE || property == ELECTOR_PROPERTY_WRITES)
    return TRUE;
  if (property == ELECTOR_PROPERTY_SINGLE_LEADER)
    return elector_protocol_get_selection (state->config->protocol) == ELECTOR_SELECTION_LOCK && !state->client.fencing
           && state->judge.findings[property].verdict == ELECTOR_VERDICT_HOLDS;
  return !describes_present (property) && property != ELECTOR_PROPERTY_STABILITY
         && elector_config_get_promise (state->config, property)->kind != ELECTOR_PROMISE_NEVER;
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
  ElectorFinding finding = elector_state_get_worst (state, property);
  g_autofree char *words = elector_finding_format_words (&finding, property, state->config);
  g_autofree char *time = elector_config_format_seconds (state->config, finding.since);
  /* Translators: a time, and a violation such as "2 accepted writes lost" */
  g_autofree char *sentence = g_strdup_printf (
      property == ELECTOR_PROPERTY_WRITES && finding.b > 1 ? _ ("Since %s: %s.") : _ ("At %s: %s."), time, words);
  guint n = property == ELECTOR_PROPERTY_WRITES ? state->safety.n_restored : 0;
  g_autofree char *restored = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "A later leader restored %u write.", "A later leader restored %u writes.", n), n);

  elector_outlook_append_sentence (status, sentence);
  if (n > 0)
    elector_outlook_append_sentence (status, restored);
  self->tone = MAX (self->tone, finding.verdict);
  self->incident = finding.since;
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
      if (wrong[i] != ELECTOR_PROPERTY_SINGLE_LEADER || count_in_charge (state) < 2)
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
  /* After an unclean election, the headline also names an old leader that may commit again. */
  if (self->tone == ELECTOR_VERDICT_HOLDS && elector_config_has_controller (state->config)
      && count_in_charge (state) > 1)
    self->tone = ELECTOR_VERDICT_WAITING;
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
    afterword = self->tone == ELECTOR_VERDICT_HOLDS ? outlook->text : outlook->detail;
  else if (outlook != NULL)
    elector_outlook_append_sentence (status, outlook->detail);
  else if (!is_monitored && count_in_charge (state) > 1)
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
