/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Judges a state.
 *
 * In lockstep, availability also requires a path to a leader from every state in which some node is connected with a
 * live majority. The path has no further fault; explorer.h says how many terms it may use. If such a path always
 * exists, and every random choice and every order of events can occur, a leader is elected with probability 1. This can
 * be decided only after all states have been searched. The states of the last terms cannot be checked, because their
 * paths would exceed the bound on terms.
 *
 * In an algorithm with votes, a node must get its turn to campaign within one longest election timeout after it last
 * heard its leader, voted or campaigned. A node misses its turn if it restarts its timer whenever it rejects a
 * candidate. */

#include "explorer-logs.h"
#include "explorer-store.h"

#include <string.h>

typedef struct
{
  guint n_up;
  guint n_leaders;
  guint n_agreed;         /* live nodes that follow a live node */
  ElectorNodeId believed; /* the live node that they follow */
  gboolean could_lead;    /* lockstep: a live node can talk with a majority */
  gboolean is_led;        /* and such a node leads */
  gboolean disagree;
  gboolean timers;
  ElectorNodeId held_up; /* a node that is kept from standing for election for too long */
  guint32 term;          /* highest term */
} Overview;

static void
look (const ElectorModel *self, const guint16 *words, Overview *overview)
{
  gboolean counts_nodes = self->is_timed || (self->search->properties & ~ELECTOR_SAFETY_PROPERTIES) != 0;
  gboolean counts_followers = self->is_timed || (self->search->properties >> ELECTOR_PROPERTY_AGREEMENT & 1) != 0;

  memset (overview, 0, sizeof *overview);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorModelNode *node = elector_model_get_node (self, words, i);

      overview->term = MAX (overview->term, node->term);
      if (!counts_nodes || node->condition != ELECTOR_CONDITION_UP)
        continue;
      if (self->longest_wait > 0 && node->waited > self->longest_wait)
        overview->held_up = (ElectorNodeId) (i + 1);
      if (self->is_timed && elector_model_can_talk (self, words, i))
        {
          overview->could_lead = TRUE;
          overview->is_led |= node->role == ELECTOR_ROLE_LEADER;
        }
      overview->n_up++;
      overview->n_leaders += node->role == ELECTOR_ROLE_LEADER;
      overview->timers |= node->timers != 0;
      if (!counts_followers || node->leader == ELECTOR_NO_NODE
          || elector_model_get_node (self, words, node->leader - 1u)->condition != ELECTOR_CONDITION_UP)
        continue;
      overview->n_agreed++;
      overview->disagree |= overview->believed != ELECTOR_NO_NODE && overview->believed != node->leader;
      overview->believed = node->leader;
    }
}

/* Lists who has led which term, sorted by term. Returns their number. */
static guint
list_leaders (const ElectorModelNode *const *nodes, guint n_nodes, ElectorTermLeader *leaders)
{
  guint64 terms = 0;
  guint n = 0;

  for (guint i = 0; i < n_nodes; i++)
    terms |= nodes[i]->led;
  for (; terms != 0; terms &= terms - 1)
    for (guint i = 0, term = (guint) __builtin_ctzll (terms); i < n_nodes; i++)
      if ((nodes[i]->led >> term & 1) != 0)
        leaders[n++] = (ElectorTermLeader) { term, (ElectorNodeId) (i + 1) };
  return n;
}

/* Asks the predicates of core/property.h. */
static guint32
find_unsafe (const ElectorModel *self, const guint16 *words)
{
  guint32 wanted = self->search->properties & ELECTOR_SAFETY_PROPERTIES, broken = 0;
  guint32 reads_logs = wanted & (ELECTOR_LOG_PROPERTIES | ELECTOR_PROPERTY_BIT (WRITES));
  const ElectorModelNode *nodes[ELECTOR_EXPLORER_MAX_NODES];
  ElectorNodeView views[ELECTOR_EXPLORER_MAX_NODES];
  ElectorTermLeader leaders[ELECTOR_EXPLORER_MAX_NODES * (ELECTOR_EXPLORER_MAX_TERM + 1)];
  ElectorClusterView view = { .nodes = views, .n_nodes = self->n_nodes, .leaders = leaders };
  ElectorWitness witness;

  if (wanted == 0)
    return 0;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorModelNode *node = nodes[i] = elector_model_get_node (self, words, i);

      views[i] = (ElectorNodeView) { .status = { node->term, node->leader, node->role, node->condition },
                                     .ballot = { node->vote_term, node->vote, node->earlier_vote } };
    }
  view.n_leaders = list_leaders (nodes, self->n_nodes, leaders);
  for (guint32 left = wanted & ~reads_logs; left != 0; left &= left - 1)
    if (!elector_property_holds ((ElectorProperty) __builtin_ctz (left), &view, &witness))
      broken |= left & -left;
  return reads_logs != 0 ? broken | elector_model_logs_judge (self, words, views) : broken;
}

static guint32
find_broken (const ElectorModel *self, const guint16 *words, const Overview *overview)
{
  gboolean at_rest = words[self->first_message] == 0 || self->search->falls_back; /* all may be lost then */
  const ElectorModelClient *client = elector_model_get_client (self, words);
  guint32 broken = find_unsafe (self, words);

  if (at_rest && overview->disagree && !self->search->eventually)
    broken |= 1u << ELECTOR_PROPERTY_AGREEMENT;
  if (overview->held_up != ELECTOR_NO_NODE
      || (at_rest && !overview->timers && overview->n_leaders == 0
          && (self->is_timed ? overview->could_lead : elector_is_majority (overview->n_up, self->n_nodes))))
    broken |= 1u << ELECTOR_PROPERTY_AVAILABILITY;
  if (client != NULL && client->commits_early)
    broken |= 1u << ELECTOR_PROPERTY_COMMIT_MAJORITY;
  if (client != NULL && client->deposed)
    broken |= 1u << ELECTOR_PROPERTY_STABILITY;
  return broken & self->search->properties;
}

/* Returns which goals the state reaches, and whether they must be reachable from it. The goals are agreement, and a
 * leader that can talk with a majority, as in a run. */
static guint
get_ahead_flags (const ElectorModel *self, const Overview *overview, gboolean is_looked_at)
{
  const ElectorSearch *search = self->search;
  gboolean is_led = (search->properties >> ELECTOR_PROPERTY_AVAILABILITY & 1) == 0 || overview->is_led;
  gboolean agree = !elector_search_awaits_agreement (search)
                   || (overview->n_agreed == overview->n_up && !overview->disagree);
  gboolean is_judged = is_looked_at && overview->could_lead
                       && overview->term <= elector_search_get_judged_term (search);

  return (is_led ? ELECTOR_AHEAD_LEADER : 0) | (agree ? ELECTOR_AHEAD_AGREEMENT : 0)
         | (is_judged ? ELECTOR_AHEAD_JUDGED : 0);
}

static gboolean
has_failed_node (const ElectorModel *self, const guint16 *words)
{
  for (guint i = 0; i < self->n_nodes; i++)
    if (elector_model_get_node (self, words, i)->failed)
      return TRUE;
  return FALSE;
}

void
elector_model_judge (const ElectorModel *self, const guint16 *words, ElectorModelVerdict *verdict)
{
  gboolean is_looked_at = !self->search->at_rest || words[self->first_message] == 0;
  Overview overview;

  *verdict = (ElectorModelVerdict) { 0 };
  if (G_UNLIKELY (g_atomic_int_get (&self->has_failed)) && has_failed_node (self, words))
    {
      verdict->broken = ELECTOR_MODEL_FAILED;
      return;
    }
  if (!is_looked_at && !self->is_timed)
    return;
  look (self, words, &overview);
  if (is_looked_at)
    verdict->broken = find_broken (self, words, &overview);
  verdict->held_up = overview.held_up;
  verdict->term = overview.term;
  if (self->is_timed)
    verdict->ahead = get_ahead_flags (self, &overview, is_looked_at);
}
