/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "textbook/candidates.h"

#include "base/error.h"
#include "base/units.h"
#include "core/node-set.h"
#include "sim/world.h"
#include "textbook/solution.h"

#include <glib/gi18n-lib.h>

/* Messages take a microsecond, so an election is over long before any timer expires. */
#define DELAY 1
#define ELECTION_TIME 100

#define SEED 1

typedef struct
{
  ElectorWorld world;
  ElectorCandidate candidate;
  gboolean has_begun_term; /* It has asked for real votes, so pre-votes no longer count. */
  guint8 pre_voters[ELECTOR_EXERCISE_MAX_NODES + 1];
} Election;

static guint32
observe_cb (ElectorRecord *record, gpointer user_data)
{
  Election *self = user_data;
  const ElectorProtocol *protocol = self->world.config.protocol;
  ElectorNodeId node = self->candidate.node;

  if (record->kind == ELECTOR_RECORD_VOTE && record->peer == node)
    {
      self->candidate.voters[record->node] = TRUE;
      self->has_begun_term = TRUE;
    }
  else if (record->kind == ELECTOR_RECORD_SEND && record->peer == node && protocol->consent != 0
           && elector_protocol_get_meaning (protocol, record->detail, record->code) == ELECTOR_MEANING_YES)
    self->pre_voters[record->node] = TRUE;
  return 0;
}

static gboolean
has_won (const Election *self)
{
  return elector_status_leads (&self->world.nodes[self->candidate.node - 1].status);
}

/* Lets the candidate's next timer expire. A faulty algorithm may then make do without a majority. */
static void
time_out (Election *self)
{
  const ElectorWords *timers = &self->world.config.protocol->timers;
  const ElectorTime *deadlines = self->world.nodes[self->candidate.node - 1].deadlines;
  ElectorFault fire = { .kind = ELECTOR_FAULT_FIRE, .node = self->candidate.node };
  ElectorTime earliest = ELECTOR_NEVER;

  for (guint i = 0; i < timers->length; i++)
    if (deadlines[i] < earliest)
      {
        earliest = deadlines[i];
        fire.word = timers->ids[i];
      }
  self->world.sink = NULL;
  if (fire.word != NULL)
    elector_world_apply (&self->world, &fire);
}

static gboolean
run_election (Election *self, GCancellable *cancellable, GError **error)
{
  ElectorWorld *world = &self->world;

  world->is_strict = TRUE;
  elector_world_boot (world);
  elector_world_apply (world, &(ElectorFault) { .kind = ELECTOR_FAULT_CAMPAIGN, .node = self->candidate.node });

  /* All requests arrive before the first reply, so every node has voted when the candidate wins. */
  while (!has_won (self) && elector_world_step (world, ELECTION_TIME))
    {
      if (g_cancellable_set_error_if_cancelled (cancellable, error))
        return FALSE;
      if (world->n_events > ELECTOR_SOLUTION_MAX_MESSAGES)
        {
          g_autofree char *limit = elector_format_count (ELECTOR_SOLUTION_MAX_MESSAGES);

          return elector_refuse (error, ELECTOR_ERROR_RANGE,
                                 _ ("the election has not ended after %s messages, which is the limit"), limit);
        }
    }
  if (!has_won (self))
    time_out (self);
  if (world->error == NULL)
    return TRUE;
  g_propagate_error (error, g_error_copy (world->error));
  return FALSE;
}

static gboolean
add_candidate (GArray *candidates, const ElectorConfig *config, ElectorNodeId node, GCancellable *cancellable,
               GError **error)
{
  Election self = { .candidate.node = node };
  ElectorCandidate *candidate = &self.candidate;
  gboolean ok = FALSE;

  elector_world_init (&self.world, config, &(ElectorNetworkConfig) { .delay = { DELAY, DELAY } }, SEED, observe_cb,
                      &self);
  ok = run_election (&self, cancellable, error);
  candidate->can_win = has_won (&self);
  for (guint voter = 1; voter <= config->n_nodes; voter++)
    {
      candidate->voters[voter] |= voter == node || (!self.has_begun_term && self.pre_voters[voter]);
      candidate->n_voters += candidate->voters[voter];
    }
  g_array_append_val (candidates, *candidate);
  elector_world_clear (&self.world);
  return ok;
}

GArray *
elector_candidates_find (const ElectorExercise *exercise, GCancellable *cancellable, GError **error)
{
  g_autoptr (GArray) candidates = g_array_new (FALSE, FALSE, sizeof (ElectorCandidate));
  ElectorConfig config = exercise->config;

  elector_exercise_set_down (exercise, &config);
  for (guint position = 0; position < config.n_nodes; position++)
    {
      ElectorNodeId node = elector_config_get_ring_node (&config, position);

      if (exercise->initiators[node] && !add_candidate (candidates, &config, node, cancellable, error))
        return NULL;
    }
  return g_steal_pointer (&candidates);
}

/* --- Commitment --- */

/* Returns how many of a node's entries a majority stores. */
static guint32
count_replicated (const ElectorExercise *exercise, guint node)
{
  guint n = exercise->config.n_nodes;
  guint32 common[ELECTOR_EXERCISE_MAX_NODES];
  guint32 best = 0;

  for (guint i = 0; i < n; i++)
    common[i] = elector_entries_count_common (elector_exercise_get_log (exercise, node),
                                              elector_exercise_get_log (exercise, i + 1));
  for (guint i = 0; i < n; i++)
    {
      guint n_holders = 0;

      for (guint k = 0; k < n; k++)
        n_holders += common[k] >= common[i];
      if (n_holders >= elector_config_get_majority (&exercise->config))
        best = MAX (best, common[i]);
    }
  return best;
}

/* Returns a node that lacks the entry of log at index and has an entry of a later term, or ELECTOR_NO_NODE. */
static ElectorNodeId
find_rival (const ElectorExercise *exercise, ElectorEntries log, guint32 index)
{
  for (guint node = 1; node <= exercise->config.n_nodes; node++)
    {
      ElectorEntries other = elector_exercise_get_log (exercise, node);

      if (elector_entries_count_common (log, other) < index
          && elector_exercise_get_last_term (exercise, node) > elector_entries_get_term (log, index))
        return (ElectorNodeId) node;
    }
  return ELECTOR_NO_NODE;
}

/* A leader commits an entry of its own term once a majority stores it, and all leaders of later terms have that entry.
 * So an entry with a rival was not committed in this way. Without a rival, every majority contains a node that rejects
 * all candidates that lack the entry (section 5.4 of the Raft paper). */
gboolean
elector_commit_bound_init (ElectorCommitBound *self, const ElectorExercise *exercise)
{
  ElectorEntries log = { 0 };
  guint32 n_committed = 0;

  *self = (ElectorCommitBound) { 0 };
  for (guint node = 1; node <= exercise->config.n_nodes; node++)
    {
      guint32 n = count_replicated (exercise, node);

      if (n > self->n_replicated)
        {
          self->n_replicated = n;
          log = elector_exercise_get_log (exercise, node);
        }
    }
  for (n_committed = self->n_replicated; n_committed > 0; n_committed--)
    {
      ElectorNodeId rival = find_rival (exercise, log, n_committed);

      if (rival == ELECTOR_NO_NODE)
        break;
      self->rival = rival;
    }
  self->committed = elector_entries_get_prefix (log, n_committed);
  return exercise->config.protocol->script == NULL
         && elector_config_find_sacrifice (&exercise->config, ELECTOR_PROPERTY_LEADER_COMPLETENESS) == NULL
         && elector_config_find_sacrifice (&exercise->config, ELECTOR_PROPERTY_WRITES) == NULL;
}

guint32
elector_commit_bound_count (const ElectorCommitBound *self, const ElectorExercise *exercise, guint node)
{
  return elector_entries_count_common (self->committed, elector_exercise_get_log (exercise, node));
}
