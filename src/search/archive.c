/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/archive.h"

#include "search/faults.h"
#include "search/walk.h"

/* A walk has some legs, each of which starts anew from the archive or from boot. */
#define LEGS_PER_WALK 3
#define LEG_STEPS 12
#define FIRST_LEG_STEPS 24
#define FIRST_LEG_PERCENT 3

/* One archive in so many has no writes. Logs that differ make voters refuse, which hides many bugs of elections. */
#define ARCHIVES_PER_ELECTION_ARCHIVE 4

/* Later states are not kept: their failures would be slow to shrink, and a stateful program must replay their past. */
#define MAX_DEPTH 150

/* Raft's invariants rest on each other, so the violation of one can lead to that of others. Once there is one, most
 * legs start after it, which leaves less to luck how many checks a rare bug fails. */
#define RAFT_INVARIANTS (ELECTOR_PROPERTY_BIT (TERM_LEADER) | ELECTOR_PROPERTY_BIT (TERM_VOTE) | ELECTOR_LOG_PROPERTIES)
#define DAMAGE_WEIGHT 200

/* A leg starts from the rarest of so many random features of one kind. */
#define TOURNAMENT_SIZE 12

/* Each kind has few features, so that a rare one stands out. */
typedef enum
{
  FEATURE_STEP,     /* a delivery and its effects */
  FEATURE_ELECTION, /* the support for a candidate or a leader */
  FEATURE_LOG,      /* the log of a leader, or of a node that lacks a committed entry */
  FEATURE_PAST,     /* what becomes of entries that a minority has, and of a candidate that lacks one vote */
  FEATURE_CLUSTER,  /* the roles of all nodes, and the order of their logs */
  FEATURE_DAMAGE,   /* the same, after a violation of a property that the search does not watch */
  N_FEATURE_KINDS
} FeatureKind;

typedef struct
{
  guint64 key; /* It comes first, for g_int64_hash(). */
  guint n_visits;
  ElectorRandomWalk *state; /* reference-counted */
} Feature;

struct ElectorArchive
{
  const ElectorPlan *plan;
  guint32 criteria;
  gboolean omits_writes;
  ElectorEffort *effort;
  ElectorRng rng;
  GHashTable *features;                                          /* a set that owns them */
  GPtrArray *lists[ELECTOR_PLAN_MAX_NODES + 1][N_FEATURE_KINDS]; /* the same by cluster size and kind, or NULL */
  ElectorRandomWalk *copy;                                       /* of the state that is being visited, or NULL */
};

static void
clear_state (gpointer data)
{
  elector_execution_free (((ElectorRandomWalk *) data)->execution);
}

static void
release_state (ElectorRandomWalk *state)
{
  g_rc_box_release_full (state, clear_state);
}

static void
free_feature (gpointer data)
{
  release_state (((Feature *) data)->state);
  g_free (data);
}

ElectorArchive *
elector_archive_new (const ElectorPlan *plan, guint32 criteria, guint64 index, ElectorEffort *effort)
{
  ElectorArchive *self = g_new (ElectorArchive, 1);

  *self = (ElectorArchive) { .plan = plan, .criteria = criteria, .effort = effort };
  self->omits_writes = index % ARCHIVES_PER_ELECTION_ARCHIVE == 2;
  self->features = g_hash_table_new_full (g_int64_hash, g_int64_equal, free_feature, NULL);
  elector_rng_seed (&self->rng, plan->seed, index << 3 | ELECTOR_STAGE_WALKS);
  return self;
}

void
elector_archive_free (ElectorArchive *self)
{
  for (guint n_nodes = 0; n_nodes <= ELECTOR_PLAN_MAX_NODES; n_nodes++)
    for (guint kind = 0; kind < N_FEATURE_KINDS; kind++)
      g_clear_pointer (&self->lists[n_nodes][kind], g_ptr_array_unref);
  g_hash_table_unref (self->features);
  g_free (self);
}

/* --- Features --- */

static guint64
mix (guint64 word)
{
  ElectorRng rng = { word };

  return elector_rng_next (&rng);
}

/* Counts a visit. A feature keeps the state that has it after the fewest steps. */
static void
visit (ElectorArchive *self, const ElectorRandomWalk *walk, FeatureKind kind, guint64 value)
{
  guint n_nodes = walk->execution->setup.config.n_nodes;
  guint64 key = mix (value) + n_nodes * N_FEATURE_KINDS + kind;
  Feature *feature = g_hash_table_lookup (self->features, &key);
  GPtrArray **list = &self->lists[n_nodes][kind];

  if (feature == NULL)
    {
      feature = g_new0 (Feature, 1);
      feature->key = key;
      g_hash_table_add (self->features, feature);
      if (*list == NULL)
        *list = g_ptr_array_new ();
      g_ptr_array_add (*list, feature);
    }
  feature->n_visits++;
  if (feature->state != NULL && feature->state->n_steps <= walk->n_steps)
    return;
  if (self->copy == NULL)
    {
      self->copy = g_rc_box_new (ElectorRandomWalk);
      *self->copy = *walk;
      self->copy->execution = elector_execution_fork (walk->execution);
    }
  g_clear_pointer (&feature->state, release_state);
  feature->state = g_rc_box_acquire (self->copy);
}

/* A node in relation to the others. No field depends on ids, or on the values of terms and indexes. */
typedef struct
{
  guint n_higher_terms;  /* nodes that have a higher term */
  guint n_same_term;     /* other nodes that have its term */
  guint n_votes;         /* other nodes that have voted for it in that term */
  guint n_free_votes;    /* nodes that are beyond the term of its campaign, have not voted, and have no better log */
  guint n_better_logs;   /* nodes whose logs are more up to date */
  guint n_copies;        /* other nodes that have its last entry */
  guint n_conflicts;     /* nodes whose logs differ from its own at an index that both have */
  gboolean lacks_commit; /* Another node has committed an entry that it lacks. */
  gboolean awaits_old_reply; /* A reply of an earlier term is in flight to it. */
} Standing;

static void
compare_nodes (Standing *standing, const ElectorSafety *view, guint index)
{
  const ElectorNodeView *node = &view->nodes[index];
  guint32 campaign_term = node->status.term + (node->status.role != ELECTOR_ROLE_CANDIDATE);

  for (const ElectorNodeView *other = view->nodes; other < view->nodes + view->n_nodes; other++)
    if (other != node)
      {
        guint32 common = elector_entries_count_common (node->log, other->log);
        gboolean is_better = elector_walk_compare_logs (other->log, node->log) > 0;

        standing->n_higher_terms += other->status.term > node->status.term;
        standing->n_same_term += other->status.term == node->status.term;
        standing->n_votes += other->ballot.term == node->status.term && other->ballot.vote == index + 1;
        standing->n_free_votes +=
            other->status.term > campaign_term && other->ballot.term < other->status.term && !is_better;
        standing->n_better_logs += (guint) is_better;
        standing->n_copies += common == node->log.length;
        standing->n_conflicts += common < MIN (node->log.length, other->log.length);
        standing->lacks_commit |= common < other->commit;
      }
}

static void
find_standings (const ElectorExecution *execution, Standing *standings)
{
  for (guint i = 0; i < execution->safety.n_nodes; i++)
    compare_nodes (&standings[i], &execution->safety, i);
  for (guint i = 0; i < execution->in_flight->len; i++)
    {
      const ElectorSentMessage *sent = &g_array_index (execution->in_flight, ElectorSentMessage, i);
      guint to = execution->world.flights[sent->slot].message.to - 1U;

      standings[to].awaits_old_reply |= sent->is_reply && sent->term < execution->safety.nodes[to].status.term;
    }
}

#define FEATURE(...) pack ((const guint[]) { __VA_ARGS__ }, G_N_ELEMENTS (((guint[]) { __VA_ARGS__ })))

/* Each part is below 32. */
static guint64
pack (const guint *parts, guint n_parts)
{
  guint64 value = 0;

  for (guint i = 0; i < n_parts; i++)
    value = value << 5 | parts[i];
  return value;
}

/* Abstracts the traces of a replication: in the reply, in the leader's memory, and in the leader's later messages. */
static guint
find_traces (const ElectorExecution *execution, guint index, const ElectorReplication *replication)
{
  for (guint i = 0; i < execution->in_flight->len; i++)
    {
      const ElectorSentMessage *sent = &g_array_index (execution->in_flight, ElectorSentMessage, i);

      if (elector_replication_is_confirmed_by (replication, sent)
          && execution->world.flights[sent->slot].message.to == index + 1)
        return 3;
    }
  return replication->is_known ? 1 + (guint) replication->is_told : 0;
}

static void
visit_replication (ElectorArchive *self, const ElectorRandomWalk *walk, guint index,
                   const ElectorReplication *replication, guint64 value)
{
  guint traces = find_traces (walk->execution, index, replication);

  if (traces != 0)
    visit (self, walk, FEATURE_PAST, value << 2 | traces);
}

/* A node still has entries that it has replicated, but a node with a shorter log can win, and overwrite them. */
static void
visit_exposed_entries (ElectorArchive *self, const ElectorRandomWalk *walk, guint index,
                       const ElectorReplication *replication)
{
  ElectorEntries replicated = replication->log;
  const ElectorSafety *view = &walk->execution->safety;
  guint n_shorter = 0;
  guint threat = 0; /* 1: such a node leads a newer term; 2: and has an entry of its own */

  if (elector_entries_count_common (view->nodes[index].log, replicated) < replicated.length)
    return;
  for (const ElectorNodeView *other = view->nodes; other < view->nodes + view->n_nodes; other++)
    {
      gboolean has_own_entry = other->log.last != NULL && other->log.last->term == other->status.term;

      n_shorter += other->log.length + 1 < replicated.length;
      if (elector_status_leads (&other->status) && other->status.term > replicated.last->term
          && other->log.length + !has_own_entry < replicated.length)
        threat = MAX (threat, 1U + has_own_entry);
    }
  if (threat > 0 || elector_is_majority (n_shorter, view->n_nodes))
    visit_replication (self, walk, index, replication, threat);
}

/* A node has lost entries that it had replicated, and will put new ones at their indexes. Whatever it remembers or
 * hears about the old ones is then wrong. stage tells how far it has come with that. */
static void
visit_lost_entries (ElectorArchive *self, const ElectorRandomWalk *walk, guint index,
                    const ElectorReplication *replication, guint stage)
{
  ElectorEntries replicated = replication->log;
  const ElectorNodeView *node = &walk->execution->safety.nodes[index];
  guint32 next_index = stage > 1 ? node->log.last->first : node->log.length + 1;

  if (next_index <= replicated.length && node->commit < next_index && stage < 4)
    visit_replication (self, walk, index, replication, FEATURE (1 + stage, node->log.length < replicated.length));
}

static gboolean
has_had_leader (const ElectorRandomWalk *walk, guint32 term)
{
  const GArray *leaders = walk->execution->safety.leaders;

  for (guint i = 0; i < leaders->len; i++)
    if (g_array_index (leaders, ElectorTermLeader, i).term == term)
      return TRUE;
  return FALSE;
}

/* Returns the node's part of the cluster's feature. */
static guint64
visit_node (ElectorArchive *self, const ElectorRandomWalk *walk, guint index, const Standing *standing)
{
  const ElectorNodeView *node = &walk->execution->safety.nodes[index];
  const ElectorNodePast *past = &walk->past[index];
  guint half = elector_get_majority (walk->execution->safety.n_nodes) - 1;
  guint role = node->status.role;
  gboolean is_newest = standing->n_higher_terms == 0;
  gboolean leads = role == ELECTOR_ROLE_LEADER;
  gboolean has_own_entry = node->log.last != NULL && node->log.last->term == node->status.term;
  gboolean has_conflict = standing->n_conflicts > 0;

  /* These are none, a minority or a majority. The node itself counts among the copies. */
  guint copies = standing->n_copies >= half ? 2 : standing->n_copies > 0;
  guint better = standing->n_better_logs > half ? 2 : standing->n_better_logs > 0;

  if (is_newest && role != ELECTOR_ROLE_FOLLOWER)
    visit (self, walk, FEATURE_ELECTION,
           FEATURE (role, MIN (standing->n_votes, half), MIN (standing->n_same_term, half),
                    !leads && standing->awaits_old_reply));
  else if (is_newest && node->ballot.vote != ELECTOR_NO_NODE && past->has_restarted)
    visit (self, walk, FEATURE_ELECTION, FEATURE (role, 0, standing->n_same_term, 0));
  else if (standing->n_free_votes > 0 && standing->n_better_logs <= half && !leads)
    visit (self, walk, FEATURE_ELECTION, FEATURE (role, 0, 0, 1 + MIN (standing->n_free_votes, half)));
  if (role == ELECTOR_ROLE_CANDIDATE && past->n_replies + 1 >= half && better < 2
      && (is_newest || has_had_leader (walk, node->status.term)))
    visit (self, walk, FEATURE_PAST,
           FEATURE (1, has_had_leader (walk, node->status.term), is_newest, standing->n_free_votes > 0));
  if (leads || standing->lacks_commit)
    visit (self, walk, FEATURE_LOG,
           FEATURE (leads, better, copies, has_conflict, standing->lacks_commit, has_own_entry));
  if (leads && is_newest && past->replicated_before.log.length > 0)
    visit_lost_entries (self, walk, index, &past->replicated_before, has_own_entry ? 2 + copies : 1);
  else if (past->replicated.log.length > 0 && better < 2)
    visit_lost_entries (self, walk, index, &past->replicated, 0);
  if (past->replicated.log.length > 0)
    visit_exposed_entries (self, walk, index, &past->replicated);
  return FEATURE (role, is_newest, standing->n_better_logs, has_conflict);
}

static void
visit_state (const ElectorRandomWalk *walk, gpointer data)
{
  ElectorArchive *self = data;
  Standing standings[ELECTOR_PLAN_MAX_NODES] = { 0 };
  guint32 damage = walk->execution->safety.violated & RAFT_INVARIANTS;
  guint64 cluster = 0;

  if (walk->n_steps > MAX_DEPTH)
    return;
  find_standings (walk->execution, standings);
  for (guint i = 0; i < walk->n_step_kinds; i++)
    visit (self, walk, FEATURE_STEP, walk->step_kinds[i]);

  /* A sum does not depend on the order of the nodes. */
  for (guint i = 0; i < walk->execution->safety.n_nodes; i++)
    cluster += mix (visit_node (self, walk, i, &standings[i]));
  visit (self, walk, FEATURE_CLUSTER, cluster);
  if (damage != 0)
    visit (self, walk, FEATURE_DAMAGE, cluster + damage);
  g_clear_pointer (&self->copy, release_state);
}

/* --- Walking --- */

/* The smallest cluster costs the least. Some failures need a larger one, whose majorities can overlap in more ways. */
static guint
draw_size (ElectorArchive *self)
{
  const ElectorPlan *plan = self->plan;
  guint64 choice = elector_rng_below (&self->rng, 100);

  if (choice < 25)
    return plan->min_nodes;
  if (choice < 25 + 45)
    return CLAMP (5, plan->min_nodes, plan->max_nodes);
  return plan->min_nodes + (guint) elector_rng_below (&self->rng, plan->max_nodes - plan->min_nodes + 1);
}

/* Returns NULL if the leg begins at boot. */
static Feature *
draw_feature (ElectorArchive *self, guint n_nodes)
{
  gboolean has_damage = self->lists[n_nodes][FEATURE_DAMAGE] != NULL;
  const guint weights[N_FEATURE_KINDS] = { 12, 22, 20, 40, 8, has_damage ? DAMAGE_WEIGHT : 0 };
  GPtrArray *list = self->lists[n_nodes][elector_draw_weighted (&self->rng, weights, N_FEATURE_KINDS)];
  Feature *rarest = NULL;

  if (list == NULL || elector_rng_below (&self->rng, 100) < FIRST_LEG_PERCENT)
    return NULL;
  for (guint i = 0; i < TOURNAMENT_SIZE; i++)
    {
      Feature *feature = list->pdata[elector_rng_below (&self->rng, list->len)];

      if (rarest == NULL || feature->n_visits < rarest->n_visits)
        rarest = feature;
    }
  rarest->n_visits++;
  return rarest;
}

/* Returns the execution if it has failed or was aborted. */
static ElectorExecution *
walk_leg (ElectorArchive *self)
{
  guint n_nodes = draw_size (self);
  const Feature *feature = draw_feature (self, n_nodes);
  ElectorRandomWalk walk;

  if (feature == NULL)
    elector_random_walk_init (&walk, self->plan, n_nodes, self->criteria, self->effort);
  else
    {
      walk = *feature->state;
      walk.execution = elector_execution_fork (walk.execution);
    }
  walk.omits_writes = self->omits_writes;
  elector_random_walk_advance (&walk, &self->rng, feature == NULL ? FIRST_LEG_STEPS : LEG_STEPS, visit_state, self);
  if (elector_execution_is_final (walk.execution))
    return walk.execution;
  elector_execution_free (walk.execution);
  return NULL;
}

ElectorExecution *
elector_archive_walk (ElectorArchive *self)
{
  ElectorExecution *failure = NULL;

  for (guint i = 0; i < LEGS_PER_WALK && failure == NULL; i++)
    failure = walk_leg (self);
  return failure;
}
