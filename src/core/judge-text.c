/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the judge says: the words of a lamp, and the sentence behind it. */

#include "core/judge-text.h"

#include "core/node-ids.h"
#include "core/state.h"

#include <glib/gi18n-lib.h>

static const char *const stray_texts[] = {
  [ELECTOR_STRAY_FOR_NOW] = N_("Not all nodes know the leader yet"),
  [ELECTOR_STRAY_NO_LEADER] = N_("There is no leader to follow"),
  [ELECTOR_STRAY_CUT_OFF] = N_("The leader cannot reach all nodes"),
};

const char *
elector_verdict_get_mark (ElectorVerdict self)
{
  static const char *const marks[] = { "✓", "–", "!", "✗" };

  return marks[self];
}

static ElectorConflict
get_conflict (const ElectorFinding *self)
{
  return elector_witness_get_conflict ((ElectorWitness) { self->node, self->peer, self->a, self->b });
}

static const char *
name_conflict (ElectorConflictKind kind)
{
  if (kind == ELECTOR_CONFLICT_STALE)
    return _("A stale read");
  if (kind == ELECTOR_CONFLICT_DISCARDED)
    return _("An earlier read returned a discarded write");
  return kind == ELECTOR_CONFLICT_UNWRITTEN ? _("A read of an unwritten value") : _("Two reads conflict");
}

/* A node may still lead meanwhile, if it is cut off from the majority, or from the server or the
 * controller that chooses the leader. */
static char *
format_outage (const ElectorFinding *self, const ElectorConfig *config)
{
  double seconds = (double) (self->time - self->since) / (double) ELECTOR_SEC;

  if (self->node != ELECTOR_NO_NODE)
    return g_strdup_printf (_("No leader with a majority for %.1f s"), seconds);
  if (!elector_protocol_elects (config->protocol))
    return g_strdup_printf (_("No working leader for %.1f s"), seconds);
  return g_strdup_printf (_("No leader for %.1f s"), seconds);
}

static char *
format_words (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  if (self->verdict == ELECTOR_VERDICT_HOLDS)
    return g_strdup (elector_protocol_describe_property (config->protocol, property));
  switch (property)
    {
    case ELECTOR_PROPERTY_SINGLE_LEADER:
      return self->a > 2 ? g_strdup_printf (_("%u leaders at once"), self->a) : g_strdup (_("Two leaders at once"));
    case ELECTOR_PROPERTY_AGREEMENT:
      if (self->peer == ELECTOR_NO_NODE)
        return g_strdup (_(stray_texts[self->b]));
      return g_strdup (self->verdict == ELECTOR_VERDICT_WAITING ? _("Not all nodes know the leader yet")
                                                                : _("The nodes disagree about the leader"));
    case ELECTOR_PROPERTY_AVAILABILITY:
      return format_outage (self, config);
    case ELECTOR_PROPERTY_TERM_LEADER:
      return g_strdup_printf (_("Two leaders in term %u"), self->a);
    case ELECTOR_PROPERTY_TERM_VOTE:
      return g_strdup_printf (_("Node %u voted twice in term %u"), elector_config_get_id (config, self->node), self->a);
    case ELECTOR_PROPERTY_WRITES:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u accepted write lost", "%u accepted writes lost",
                                           self->b), self->b);
    case ELECTOR_PROPERTY_STABILITY:
      if (self->a == 1)
        return g_strdup (_("A healthy leader was deposed"));
      return g_strdup_printf (_("A healthy leader was deposed %u times"), self->a);
    case ELECTOR_PROPERTY_COMMIT_MAJORITY:
      return g_strdup_printf (_("Entry %u committed without a majority"), self->a);
    case ELECTOR_PROPERTY_LEADER_COMPLETENESS:
      return g_strdup_printf (_("A leader lacks committed entry %u"), self->a);
    case ELECTOR_PROPERTY_LOG_MATCHING:
      return g_strdup (_("Two logs do not match"));
    case ELECTOR_PROPERTY_LINEARIZABLE:
      return g_strdup (name_conflict (get_conflict (self).kind));
    case ELECTOR_N_PROPERTIES:
    default:
      g_return_val_if_reached (NULL);
    }
}

/* What is wrong, in a few words, translated: "Two leaders at once". For a property that holds: what holds. */
char *
elector_finding_format_words (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  return elector_vocabulary_reword (config, format_words (self, property, config));
}

static char *
format_belief (const ElectorConfig *config, ElectorNodeId node, guint32 leader)
{
  guint32 id = elector_config_get_id (config, node);

  if (elector_config_is_controller (config, node))
    return leader != ELECTOR_NO_NODE
             ? g_strdup_printf (_("the controller has appointed node %u"), elector_config_get_id (config, leader))
             : g_strdup (_("the controller has appointed no leader"));
  if (leader == ELECTOR_NO_NODE)
    return g_strdup_printf (_("node %u knows no leader"), id);
  if (leader == node)
    return g_strdup_printf (_("node %u follows itself"), id);
  return g_strdup_printf (_("node %u follows node %u"), id, elector_config_get_id (config, leader));
}

static char *
format_disagreement (const ElectorFinding *self, const ElectorConfig *config)
{
  g_autofree char *one = format_belief (config, self->node, self->a), *other = NULL;

  if (self->peer == ELECTOR_NO_NODE && self->a == ELECTOR_NO_NODE)
    return g_steal_pointer (&one);
  if (self->peer == ELECTOR_NO_NODE)
    return g_strdup_printf (_("%s, which is not the leader"), one);
  other = format_belief (config, self->peer, self->b);
  /* Translators: two halves of a sentence: "node 2 follows node 4, node 1 follows node 5" */
  return g_strdup_printf (_("%s, %s"), one, other);
}

/* Says what made the first leader of a series step down. */
static char *
format_deposal (const ElectorFinding *self, const ElectorConfig *config)
{
  guint32 node = elector_config_get_id (config, self->node), peer = elector_config_get_id (config, self->peer);
  g_autofree char *text = NULL;

  if (elector_protocol_get_selection (config->protocol) == ELECTOR_SELECTION_LOCK)
    text = g_strdup_printf (_("node %u gave up the lock although it could have renewed it"), node);
  else if (self->peer == ELECTOR_NO_NODE)
    text = g_strdup_printf (_("node %u could reach a majority but stepped down on its own"), node);
  else if (self->b == 0)
    text = g_strdup_printf (_("node %u could reach a majority but stepped down after a message from node "
                              "%u"), node, peer);
  else
    text = g_strdup_printf (_("node %u could reach a majority but learned from node %u of term "
                              "%u"), node, peer, self->b);
  /* Translators: %s says how the first of several leaders was deposed */
  return self->a > 1 ? g_strdup_printf (_("the first time, %s"), text) : g_steal_pointer (&text);
}

/* Names the constant with which a program states how long it may be without a holder. */
static char *
format_lock_limit (const ElectorFinding *self, const ElectorConfig *config)
{
  if (self->peer != ELECTOR_NO_NODE)
    return g_strdup_printf (_("node %u was shut down, and a handover may take %g s; see HANDOVER_TIME"),
                            elector_config_get_id (config, self->peer),
                            (double) elector_config_get_lease (config).handover_time / ELECTOR_SEC);
  return g_strdup_printf (_("%u connected nodes are up, and a failover may take %g s; see FAILOVER_TIME"),
                          self->a, (double) elector_config_get_settle_time (config) / ELECTOR_SEC);
}

static char *
format_pair (const ElectorFinding *self, const ElectorConfig *config)
{
  if (config->names != NULL)
    return g_strdup_printf (C_("list", "%s and %s"), config->names[self->node - 1], config->names[self->peer - 1]);
  return g_strdup_printf (_("nodes %u and %u"), elector_config_get_id (config, self->node),
                          elector_config_get_id (config, self->peer));
}

/* Names the operations that cannot be ordered. */
static char *
format_conflict (ElectorConflict conflict, const ElectorConfig *config)
{
  guint32 node = elector_config_get_id (config, conflict.read.node), value = conflict.value;
  guint32 peer = elector_config_get_id (config, conflict.other_read.node), other = conflict.other_value;

  switch ((int) conflict.kind)
    {
    case ELECTOR_CONFLICT_UNWRITTEN:
      return g_strdup_printf (_("node %u returned x = %u, although no write of that value had been sent"), node, value);
    case ELECTOR_CONFLICT_STALE:
      return g_strdup_printf (_("node %u returned x = %u, although x = %u had been accepted before the read was sent"),
                              node, value, other);
    case ELECTOR_CONFLICT_REGRESSED:
      return g_strdup_printf (_("node %u returned x = %u, although node %u had returned the newer x = %u before the "
                                "read was sent"), node, value, peer, other);
    case ELECTOR_CONFLICT_DISCARDED:
      return g_strdup_printf (_("node %u returned x = %u, but the cluster discarded that write, and node %u then "
                                "returned x = %u"), peer, other, node, value);
    default:
      return g_strdup_printf (_("node %u returned x = %u after x = %u had been accepted or read, and node %u returned "
                                "x = %u after x = %u had been accepted or read"), peer, other, value, node, value, other);
    }
}

/* Which nodes, writes or numbers the verdict rests on. */
static char *
format_evidence (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  guint32 node = elector_config_get_id (config, self->node), peer = elector_config_get_id (config, self->peer);

  switch ((int) property)
    {
    case ELECTOR_PROPERTY_SINGLE_LEADER:
      if (self->a > 2 && config->names != NULL)
        return g_strdup_printf (_("%s, %s and others"), config->names[self->node - 1], config->names[self->peer - 1]);
      if (self->a > 2)
        return g_strdup_printf (_("nodes %u, %u and others"), node, peer);
      return format_pair (self, config);
    case ELECTOR_PROPERTY_AGREEMENT:
      return format_disagreement (self, config);
    case ELECTOR_PROPERTY_AVAILABILITY:
      if (self->node != ELECTOR_NO_NODE)
        return g_strdup_printf (_("%u connected nodes are up, and node %u led a minority of %u"), self->a, node,
                                self->b);
      if (config->protocol->script != NULL && elector_protocol_is_lease (config->protocol))
        return format_lock_limit (self, config);
      if (elector_config_has_controller (config))
        return g_strdup (_("the controller is connected with a node that may lead"));
      return g_strdup_printf (_("%u connected nodes are up"), self->a);
    case ELECTOR_PROPERTY_TERM_LEADER:
      return format_pair (self, config);
    case ELECTOR_PROPERTY_TERM_VOTE:
      return g_strdup_printf (_("for node %u and for node %u"), peer, elector_config_get_id (config, self->b));
    case ELECTOR_PROPERTY_WRITES:
      return g_strdup_printf (config->protocol->has_log ? _("node %u had accepted write %u, and node %u led without it")
                                                        : _("node %u had accepted write %u, and node %u overwrote it"),
                              peer, self->a, node);
    case ELECTOR_PROPERTY_COMMIT_MAJORITY:
      return g_strdup_printf (_("node %u committed it when only %u of %u nodes stored it"), node, self->b,
                              config->n_nodes);
    case ELECTOR_PROPERTY_LEADER_COMPLETENESS:
      return g_strdup_printf (_("node %u had committed it in term %u, and node %u led a later term without it"), peer,
                              self->b, node);
    case ELECTOR_PROPERTY_LOG_MATCHING:
      return g_strdup_printf (_("nodes %u and %u had the same term at index %u, but not at index %u"), node, peer,
                              self->a, self->b);
    case ELECTOR_PROPERTY_LINEARIZABLE:
      return format_conflict (get_conflict (self), config);
    default:
      return format_deposal (self, config);
    }
}

char *
elector_finding_format_evidence (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  return elector_vocabulary_reword (config, format_evidence (self, property, config));
}

/* Whether the algorithm has the option check-quorum, and it is off. */
static gboolean
lacks_check_quorum (const ElectorConfig *config)
{
  int rule = elector_protocol_find_rule (config->protocol, "check-quorum");

  return rule >= 0 && !elector_config_has_rule (config, (guint) rule);
}

/* Names the options that are on and give up a guarantee, if there are several; otherwise returns NULL. Which of them
 * caused a violation is unknown, so none is blamed alone. Free with g_free(). */
char *
elector_config_format_sacrifices (const ElectorConfig *self, ElectorProperty property)
{
  guint32 rules = elector_config_get_promise (self, property)->given_up & self->rules;
  int last = g_bit_nth_msf (rules, -1);
  g_autoptr (GString) others = g_string_new (NULL);

  for (int i = g_bit_nth_lsf (rules, -1); i != last; i = g_bit_nth_lsf (rules, i))
    {
      g_string_append (others, others->len > 0 ? ", " : "");
      g_string_append_printf (others, _("“%s”"), self->protocol->rules[i].id);
    }
  if (others->len == 0)
    return NULL;
  /* Translators: the first %s is one option in quotation marks, or several */
  return g_strdup_printf (_("The options %s and “%s” each give up this guarantee."), others->str,
                          self->protocol->rules[last].id);
}

static char *
format_promise (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  const char *promise = _(elector_config_get_promise (config, property)->text);
  const ElectorRule *sacrifice = elector_config_find_sacrifice (config, property);
  g_autofree char *several = elector_config_format_sacrifices (config, property);

  if (several != NULL && !self->is_unassumed)
    return g_steal_pointer (&several);
  if (sacrifice != NULL && !self->is_unassumed)
    return g_strdup_printf (_("The option “%s” gives up this guarantee."), sacrifice->id);
  if (property == ELECTOR_PROPERTY_SINGLE_LEADER && self->b != 0)
    return elector_excuse_format ((ElectorExcuse) { self->b }, config);
  if (self->verdict == ELECTOR_VERDICT_BROKEN_PROMISE)
    return g_strdup_printf (_("This violates a guarantee. %s"), promise);
  if (self->clock.number != 0)
    return elector_excuse_format_timing (self->clock, config);
  if (property == ELECTOR_PROPERTY_AVAILABILITY && self->node != ELECTOR_NO_NODE && lacks_check_quorum (config))
    /* Translators: %s says what the algorithm guarantees */
    return g_strdup_printf (_("%s With the option “check-quorum”, a leader without a majority steps down."), promise);
  return g_strdup (promise);
}

static char *
format (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  g_autofree char *words = format_words (self, property, config);
  g_autofree char *evidence = NULL, *since = NULL, *promise = NULL;

  if (self->verdict == ELECTOR_VERDICT_HOLDS)
    return g_strdup_printf (_("%s."), words);
  evidence = format_evidence (self, property, config);
  /* Translators: a time since the start of the run, in seconds */
  since = g_strdup_printf (_("%.2f s"), (double) self->since / (double) ELECTOR_SEC);
  /* Replayed logs have no algorithm that could guarantee anything. */
  if (self->verdict == ELECTOR_VERDICT_WAITING || elector_config_get_promise (config, property)->text == NULL)
    /* Translators: what is not so yet, the evidence, and since when: "Not all nodes know the leader yet: node 1 knows
     * no leader, since 0.80 s." */
    return g_strdup_printf (_("%s: %s, since %s."), words, evidence, since);
  promise = format_promise (self, property, config);
  if (property == ELECTOR_PROPERTY_LINEARIZABLE)
    /* Translators: "A stale read", its time, the evidence, and what the algorithm guarantees */
    return g_strdup_printf (_("%s at %s: %s. %s"), words, since, evidence, promise);
  /* Translators: what is wrong, the evidence, since when, and what the algorithm promises about it */
  return g_strdup_printf (_("%s: %s, since %s. %s"), words, evidence, since, promise);
}

/* The verdict in sentences, translated: "Two leaders at once: nodes 3 and 5, since 2.20 s. The bully algorithm …". */
char *
elector_finding_format (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  return elector_vocabulary_reword (config, format (self, property, config));
}

/* Like elector_finding_format(), for a finding that is shown together with a state. Stability also
 * holds while there is no leader or there are several, and then no leader can be called stable. */
char *
elector_state_format_finding (const ElectorState *self, const ElectorFinding *finding,
                              ElectorProperty property)
{
  const ElectorStability *stability = &self->judge.stability;
  gboolean has_healthy_leader = self->n_leaders == 1 && stability->leader != ELECTOR_NO_NODE;
  const char *text = _("No healthy leader has been deposed.");

  if (property != ELECTOR_PROPERTY_STABILITY || finding->verdict != ELECTOR_VERDICT_HOLDS
      || has_healthy_leader)
    return elector_finding_format (finding, property, self->config);
  if (stability->n_deposed > 0)
    text = _("No healthy leader has been deposed in the last minute.");
  return elector_vocabulary_reword (self->config, g_strdup (text));
}

static gboolean
has_connected_majority (const ElectorState *state)
{
  ElectorTopology topology = elector_state_get_topology (state);

  return elector_topology_list_majority (&topology).n > 0;
}

/* If a property holds only because its premise is false, returns a translated sentence that says so. Otherwise NULL. */
const char *
elector_state_explain_vacuous (const ElectorState *self, ElectorProperty property)
{
  static const char *const without_leader[ELECTOR_N_PROPERTIES] = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = N_("No node has led, so there were never two leaders."),
    [ELECTOR_PROPERTY_TERM_LEADER] = N_("No node has led, so no term had two leaders."),
    [ELECTOR_PROPERTY_STABILITY] = N_("No node has led, so no leader could be deposed."),
    [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = N_("No node has led, so no leader could lack an entry."),
  };
  const char *text = NULL;

  if (property == ELECTOR_PROPERTY_AVAILABILITY && elector_config_has_controller (self->config))
    text = self->n_leaders == 0 ? N_("The controller cannot appoint any node, so no leader is required.") : NULL;
  else if (property == ELECTOR_PROPERTY_AVAILABILITY && self->judge.stores.n > 0)
    text = self->n_leaders == 0 && !has_connected_majority (self) ? N_("No candidate is connected with the server, so "
                                                                       "no leader is required.") : NULL;
  else if (property == ELECTOR_PROPERTY_AVAILABILITY && !has_connected_majority (self))
    text = N_("No majority is connected, so no leader is required.");
  else if (property == ELECTOR_PROPERTY_AGREEMENT && elector_state_count_up (self) == 0)
    text = N_("No node is up, so none can disagree about the leader.");
  else if (property == ELECTOR_PROPERTY_WRITES && self->client.accepted == 0)
    text = N_("No write was accepted, so none could be lost.");
  else if (self->leader_changes == 0)
    text = without_leader[property];
  else if (property == ELECTOR_PROPERTY_TERM_LEADER && self->config->protocol->script != NULL
           && self->safety.leaders->len == 0)
    text = N_("No node has led after term 0, whose leaders are not counted.");
  return text != NULL ? elector_vocabulary_get_word (self->config, _(text)) : NULL;
}
