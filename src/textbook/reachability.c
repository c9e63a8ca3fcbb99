/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The rules follow from Figure 2 of the Raft paper. They assume neither that a leader appends an entry when it is
 * elected, nor that every term has left an entry: a term without one in the given logs may have had any leader.
 *
 * A node's log "before term t" is its log at the moment when its currentTerm reaches t or more. It votes in term t with
 * that log, and from then on only leaders of term t or later change it.
 *
 * 1. A leader only appends. So the leader of term t was elected with exactly the entries that precede term t in the
 *    given logs, and a majority had logs that were no more up to date (section 5.4.1).
 * 2. If a given log has an entry of a term below t, some node had that entry before term t. Otherwise no leader from t
 *    on could have had it. Entries on different branches were on different nodes. Which nodes those were is unknown,
 *    because they may have passed the entries on later, and their own logs may have been overwritten since.
 * 3. AppendEntries leaves a log as it is, or makes it a prefix of the leader's. So if no leader from term t on can have
 *    had a node's given log as a prefix, that very node had the log before term t. The same holds for the log with
 * which the leader of a later term u was elected, and the leaders from t to u − 1. That leader appends an entry, so it
 * is none of the other nodes to which this rule applies.
 *
 * Rules 2 and 3 count nodes that would have rejected a candidate. That limits who can have led the terms without
 * entries, which strengthens rule 3, so they are applied until nothing changes. */

#include "textbook/reachability.h"

#include "core/node-set.h"

/* The nodes, and as many leaders. Leaving out further leaders only loses rejections. */
#define N_SLOTS (2 * ELECTOR_EXERCISE_MAX_NODES + 1)
#define ANY_TERM G_MAXUINT32

/* The arrays are indexed by node. After the given nodes come the leaders of the terms, as they were when elected. */
typedef struct
{
  guint n_nodes;        /* including the leaders */
  guint max_rejections; /* with which a candidate still wins */
  ElectorEntries logs[N_SLOTS];
  guint32 elected[N_SLOTS];         /* a leader's term; ANY_TERM for a given node */
  guint32 common[N_SLOTS][N_SLOTS]; /* the length of the common prefix */
  guint32 last_change[N_SLOTS];     /* No leader of a later term can have changed its log. */
} Cluster;

/* A term that has entries, and a node that has one of them. */
typedef struct
{
  const ElectorEntryRun *run;
  guint node;
} Term;

static guint32
get_last_term (ElectorEntries log)
{
  return log.last != NULL ? log.last->term : 0;
}

static gboolean
is_more_up_to_date (ElectorEntries log, ElectorEntries other)
{
  return get_last_term (log) != get_last_term (other) ? get_last_term (log) > get_last_term (other)
                                                      : log.length > other.length;
}

static ElectorEntries
get_older_entries (ElectorEntries log, guint32 term)
{
  while (get_last_term (log) >= term)
    log = (ElectorEntries) { log.last->before, log.last->first - 1 };
  return log;
}

static gboolean
is_final (const Cluster *self, guint node, guint32 term)
{
  return self->last_change[node] < term && term <= self->elected[node];
}

/* Sets each item of held to entries that a node had before a term, a different node for each, or to no entries. */
static void
find_held_entries (const Cluster *self, guint32 term, ElectorEntries *held)
{
  ElectorEntries older[N_SLOTS];

  for (guint node = 1; node <= self->n_nodes; node++)
    held[node] = older[node] = get_older_entries (self->logs[node], term);

  /* Except where rule 3 applies, only the tip of a branch needs a node of its own, and only one. */
  for (guint node = 1; node <= self->n_nodes; node++)
    for (guint other = 1; other <= self->n_nodes && !is_final (self, node, term); other++)
      if (self->common[node][other] >= older[node].length
          && (older[other].length > older[node].length || other < node || is_final (self, other, term)))
        {
          held[node] = (ElectorEntries) { 0 };
          break;
        }
}

/* Rule 1. Returns FALSE if the term's leader cannot have had a majority. */
static gboolean
check_term (const Cluster *self, const ElectorEntryRun *run, ElectorImpossibleTerm *reason)
{
  ElectorEntries held[N_SLOTS];

  *reason = (ElectorImpossibleTerm) { .term = run->term, .log = { run->before, run->first - 1 } };
  find_held_entries (self, run->term, held);
  for (guint node = 1; node <= self->n_nodes; node++)
    if (is_more_up_to_date (held[node], reason->log))
      {
        reason->n_rejections++;
        if (self->elected[node] != ANY_TERM)
          reason->leaders[reason->n_leaders++] = self->elected[node];
        else if (is_final (self, node, run->term))
          reason->is_final[node] = TRUE;
        else
          reason->branches[node] = held[node].length;
      }
  return reason->n_rejections <= self->max_rejections;
}

/* Considers the terms from first to last, which have no entries. latest has, for each node, the latest earlier term
 * whose leader can have had the node's given log. No log that continues the given one ends in a later term than that,
 * so a node whose last term is later rejects every such candidate. */
static void
pass_unseen_terms (const Cluster *self, guint32 first, guint32 last, guint32 *latest)
{
  ElectorEntries held[N_SLOTS];

  find_held_entries (self, first, held);
  for (guint node = 1; node <= self->n_nodes; node++)
    {
      guint n_rejections = 0;

      for (guint other = 1; other <= self->n_nodes; other++)
        n_rejections += get_last_term (held[other]) > latest[node];
      if (latest[node] < first && first < self->elected[node] && n_rejections <= self->max_rejections)
        latest[node] = last;
    }
}

/* Rule 3. Returns whether it has learned something. */
static gboolean
find_last_changes (Cluster *self, const GArray *terms)
{
  guint32 latest[N_SLOTS];
  guint32 next = 1;
  gboolean has_changed = FALSE;

  for (guint node = 1; node <= self->n_nodes; node++)
    latest[node] = get_last_term (self->logs[node]);
  for (guint i = 0; i < terms->len; i++)
    {
      const Term *term = &g_array_index (terms, Term, i);

      if (next < term->run->term)
        pass_unseen_terms (self, next, term->run->term - 1, latest);
      for (guint node = 1; node <= self->n_nodes; node++)
        if (term->run->term < self->elected[node]
            && MIN (self->common[node][term->node], term->run->first - 1) >= self->logs[node].length)
          latest[node] = term->run->term;
      next = term->run->term + 1;
    }
  pass_unseen_terms (self, next, ANY_TERM, latest);
  for (guint node = 1; node <= self->n_nodes; node++)
    {
      has_changed |= latest[node] < self->last_change[node];
      self->last_change[node] = MIN (self->last_change[node], latest[node]);
    }
  return has_changed;
}

static int
compare_terms (gconstpointer a, gconstpointer b)
{
  guint32 one = ((const Term *) a)->run->term;
  guint32 other = ((const Term *) b)->run->term;

  return (one > other) - (one < other);
}

/* The given logs agree on what precedes each term, so any log that has a term describes it. */
static GArray *
list_terms (const Cluster *self)
{
  g_autoptr (GHashTable) known = g_hash_table_new (g_int_hash, g_int_equal);
  GArray *terms = g_array_new (FALSE, FALSE, sizeof (Term));

  for (guint node = 1; node <= self->n_nodes; node++)
    for (const ElectorEntryRun *run = self->logs[node].last; run != NULL; run = run->before)
      if (g_hash_table_add (known, (gpointer) &run->term))
        g_array_append_vals (terms, &(Term) { run, node }, 1);
  g_array_sort (terms, compare_terms);
  return terms;
}

static void
add_node (Cluster *self, ElectorEntries log, guint32 elected)
{
  guint node = ++self->n_nodes;

  self->logs[node] = log;
  self->elected[node] = elected;
  self->last_change[node] = ANY_TERM;
  for (guint other = 1; other <= node; other++)
    self->common[node][other] = self->common[other][node] = elector_entries_count_common (log, self->logs[other]);
}

gboolean
elector_impossible_term_find (ElectorImpossibleTerm *self, const ElectorExercise *exercise)
{
  g_autofree Cluster *cluster = g_new (Cluster, 1);
  g_autoptr (GArray) terms = NULL;

  cluster->n_nodes = 0;
  cluster->max_rejections = exercise->config.n_nodes - elector_config_get_majority (&exercise->config);
  for (guint node = 1; node <= exercise->config.n_nodes; node++)
    add_node (cluster, elector_exercise_get_log (exercise, node), ANY_TERM);
  terms = list_terms (cluster);
  for (guint i = 0; i < MIN (terms->len, ELECTOR_EXERCISE_MAX_NODES); i++)
    {
      const ElectorEntryRun *run = g_array_index (terms, Term, i).run;

      add_node (cluster, (ElectorEntries) { run->before, run->first - 1 }, run->term);
    }

  /* The first pass does without rule 3, whose reasons are harder to follow. */
  do
    for (guint i = 0; i < terms->len; i++)
      if (!check_term (cluster, g_array_index (terms, Term, i).run, self))
        return TRUE;
  while (find_last_changes (cluster, terms));
  return FALSE;
}
