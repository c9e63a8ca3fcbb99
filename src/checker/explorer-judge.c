/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Judges a state. */

#include "explorer-commits.h"
#include "explorer-model.h"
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
  gboolean led_twice;   /* two have led the same term */
  gboolean voted_twice;
  ElectorNodeId held_up; /* a node that is kept from standing for election for too long */
  guint32 term;          /* highest term */
} Overview;

static void
look (const ElectorModel *self, const guint16 *words, Overview *overview)
{
  guint32 terms = 1u << ELECTOR_PROPERTY_TERM_LEADER | 1u << ELECTOR_PROPERTY_TERM_VOTE;
  gboolean counts_nodes = self->is_timed || (self->search->properties & ~terms) != 0;
  gboolean counts_followers = self->is_timed || (self->search->properties >> ELECTOR_PROPERTY_AGREEMENT & 1) != 0;
  guint64 led = 0;

  memset (overview, 0, sizeof *overview);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const ElectorModelNode *node = elector_model_get_node (self, words, i);

      overview->term = MAX (overview->term, node->term);
      overview->led_twice |= (led & node->led) != 0;
      overview->voted_twice |= node->voted_twice;
      led |= node->led;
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

static guint32
find_broken (const ElectorModel *self, const guint16 *words, const Overview *overview)
{
  gboolean at_rest = words[self->first_message] == 0 || self->search->falls_back; /* all may be lost then */
  const ElectorModelClient *client = elector_model_get_client (self, words);
  guint32 broken = 0;

  if (overview->n_leaders >= 2)
    broken |= 1u << ELECTOR_PROPERTY_SINGLE_LEADER;
  if (at_rest && overview->disagree && !self->search->eventually)
    broken |= 1u << ELECTOR_PROPERTY_AGREEMENT;
  if (overview->held_up != ELECTOR_NO_NODE
      || (at_rest && !overview->timers && overview->n_leaders == 0
          && (self->is_timed ? overview->could_lead : overview->n_up > self->n_nodes / 2)))
    broken |= 1u << ELECTOR_PROPERTY_AVAILABILITY;
  if (self->commits_offset != 0 ? elector_commits_conflict (self, words) : client != NULL && client->lost)
    broken |= 1u << ELECTOR_PROPERTY_WRITES;
  if (client != NULL && client->deposed)
    broken |= 1u << ELECTOR_PROPERTY_STABILITY;
  if (overview->led_twice)
    broken |= 1u << ELECTOR_PROPERTY_TERM_LEADER;
  if (overview->voted_twice)
    broken |= 1u << ELECTOR_PROPERTY_TERM_VOTE;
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
