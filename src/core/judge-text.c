/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the judge says: the words of a lamp, and the sentence behind it. */

#include "core/judge.h"

#include <glib/gi18n-lib.h>

#define MINUTE (60 * ELECTOR_SEC)

static const char *const stray_texts[] = {
  [ELECTOR_STRAY_FOR_NOW] = N_("Not all nodes know the leader yet"),
  [ELECTOR_STRAY_NO_LEADER] = N_("There is no leader to follow"),
  [ELECTOR_STRAY_CUT_OFF] = N_("The leader does not reach all nodes"),
};

/* "5 new leaders in 12 s"; from a minute on, how many there were in a minute. */
static char *
format_new_leaders (const ElectorFinding *self)
{
  ElectorTime span = MAX (self->time - self->since, 1);
  double seconds = (double) span / (double) ELECTOR_SEC;

  if (span < MINUTE * 9 / 10)
    return g_strdup_printf (_("%u new leaders in %.0f s"), self->a, MAX (seconds, 1));
  return g_strdup_printf (_("%.0f new leaders in a minute"), MAX (self->a * 60.0 / MAX (seconds, 60), 1));
}

static char *
format_words (const ElectorFinding *self, ElectorProperty property)
{
  if (self->verdict == ELECTOR_VERDICT_HOLDS)
    return g_strdup (elector_property_to_text (property));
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
      return g_strdup_printf (_("No leader for %.1f s"), (double) (self->time - self->since) / (double) ELECTOR_SEC);
    case ELECTOR_PROPERTY_TERM_LEADER:
      return g_strdup_printf (_("Two leaders in term %u"), self->a);
    case ELECTOR_PROPERTY_TERM_VOTE:
      return g_strdup_printf (_("Node %u voted twice in term %u"), self->node, self->a);
    case ELECTOR_PROPERTY_WRITES:
      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u accepted write lost", "%u accepted writes lost",
                                           self->b), self->b);
    case ELECTOR_PROPERTY_STABILITY:
      return format_new_leaders (self);
    case ELECTOR_N_PROPERTIES:
    default:
      g_return_val_if_reached (NULL);
    }
}

/* What is wrong, in a few words, translated: "Two leaders at once". For a property that holds: what holds. */
char *
elector_finding_format_words (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  return elector_vocabulary_reword (config, format_words (self, property));
}

static char *
format_belief (ElectorNodeId node, guint32 leader)
{
  if (leader == ELECTOR_NO_NODE)
    return g_strdup_printf (_("node %u knows no leader"), node);
  if (leader == node)
    return g_strdup_printf (_("node %u follows itself"), node);
  return g_strdup_printf (_("node %u follows node %u"), node, leader);
}

static char *
format_disagreement (const ElectorFinding *self)
{
  g_autofree char *one = format_belief (self->node, self->a), *other = NULL;

  if (self->peer == ELECTOR_NO_NODE && self->a == ELECTOR_NO_NODE)
    return g_steal_pointer (&one);
  if (self->peer == ELECTOR_NO_NODE)
    return g_strdup_printf (_("%s, which does not lead"), one);
  other = format_belief (self->peer, self->b);
  /* Translators: two halves of a sentence: "node 2 follows node 4, node 1 follows node 5" */
  return g_strdup_printf (_("%s, %s"), one, other);
}

/* Which nodes, writes or numbers the verdict rests on, or NULL if the words say all. */
static char *
format_evidence (const ElectorFinding *self, ElectorProperty property)
{
  ElectorTime span = MAX (self->time - self->since, 1);

  switch ((int) property)
    {
    case ELECTOR_PROPERTY_SINGLE_LEADER:
      if (self->a > 2)
        return g_strdup_printf (_("nodes %u, %u and others"), self->node, self->peer);
      return g_strdup_printf (_("nodes %u and %u"), self->node, self->peer);
    case ELECTOR_PROPERTY_AGREEMENT:
      return format_disagreement (self);
    case ELECTOR_PROPERTY_AVAILABILITY:
      return g_strdup_printf (_("%u connected nodes are up"), self->a);
    case ELECTOR_PROPERTY_TERM_LEADER:
      return g_strdup_printf (_("nodes %u and %u"), self->node, self->peer);
    case ELECTOR_PROPERTY_TERM_VOTE:
      return g_strdup_printf (_("for node %u and for node %u"), self->peer, self->b);
    case ELECTOR_PROPERTY_WRITES:
      return g_strdup_printf (_("node %u had accepted write %u, and node %u overwrote it"), self->peer, self->a,
                              self->node);
    default:
      return g_strdup_printf (_("no leader for %.0f%% of the time"),
                              100.0 * self->b * (double) ELECTOR_MSEC / (double) span);
    }
}

static char *
format_promise (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  const char *promise = _(elector_config_get_promise (config, property)->text);
  const ElectorRule *sacrifice = elector_config_find_sacrifice (config, property);

  if (sacrifice != NULL)
    return g_strdup_printf (_("The rule switch “%s” gives this up."), sacrifice->id);
  if (self->verdict == ELECTOR_VERDICT_BROKEN_PROMISE)
    return g_strdup_printf (_("This breaks a promise. %s"), promise);
  return g_strdup (promise);
}

static char *
format (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  g_autofree char *words = format_words (self, property);
  g_autofree char *evidence = NULL, *since = NULL, *promise = NULL;

  if (self->verdict == ELECTOR_VERDICT_HOLDS)
    return g_strdup_printf (_("%s."), words);
  evidence = format_evidence (self, property);
  /* Translators: a time since the start of the run, in seconds */
  since = g_strdup_printf (_("%.2f s"), (double) self->since / (double) ELECTOR_SEC);
  if (self->verdict == ELECTOR_VERDICT_WAITING)
    /* Translators: what is not so yet, the evidence, and since when: "Not all nodes know the leader yet: node 1 knows
     * no leader, since 0.80 s." */
    return g_strdup_printf (_("%s: %s, since %s."), words, evidence, since);
  promise = format_promise (self, property, config);
  /* Translators: what is wrong, the evidence, since when, and what the algorithm promises about it */
  return g_strdup_printf (_("%s: %s, since %s. %s"), words, evidence, since, promise);
}

/* The verdict in sentences, translated: "Two leaders at once: nodes 3 and 5, since 2.20 s. The bully algorithm …". */
char *
elector_finding_format (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config)
{
  return elector_vocabulary_reword (config, format (self, property, config));
}
