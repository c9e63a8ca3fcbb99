/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "raft-oracle.h"

#include "protocols/raft.h"

#include <string.h>

#define NODES_MAX 9

typedef struct
{
  GArray *log;         /* of guint32: the term of entry i is at [i - 1] */
  GPtrArray *led_logs; /* by term: its log when it last led that term, or NULL */
  RaftRuns runs;       /* only to notice a change */
  guint32 term;
  guint32 commit;
  guint32 answered; /* leader: the entries after this one are writes that it has not accepted yet */
  gboolean leads;
  gboolean is_paused; /* A paused leader does not act as one. */
} Server;

/* An entry, and the earliest term in which it was committed or accepted. */
typedef struct
{
  guint32 index;
  guint32 term;
  guint32 since;
} Fact;

struct _RaftOracle
{
  guint n_nodes;
  Server servers[NODES_MAX];
  GArray *committed; /* of Fact */
  GArray *accepted;  /* of Fact: the clients' writes */
  gboolean violated[ELECTOR_N_PROPERTIES];
};

static void
free_log (gpointer log)
{
  if (log != NULL)
    g_array_unref (log);
}

RaftOracle *
raft_oracle_new (guint n_nodes)
{
  RaftOracle *self = g_new0 (RaftOracle, 1);

  g_assert_cmpuint (n_nodes, <=, NODES_MAX);
  self->n_nodes = n_nodes;
  self->committed = g_array_new (FALSE, FALSE, sizeof (Fact));
  self->accepted = g_array_new (FALSE, FALSE, sizeof (Fact));
  for (guint i = 0; i < n_nodes; i++)
    {
      self->servers[i].log = g_array_new (FALSE, TRUE, sizeof (guint32));
      self->servers[i].led_logs = g_ptr_array_new_with_free_func (free_log);
    }
  return self;
}

void
raft_oracle_free (RaftOracle *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_array_unref (self->servers[i].log);
      g_ptr_array_unref (self->servers[i].led_logs);
    }
  g_array_unref (self->committed);
  g_array_unref (self->accepted);
  g_free (self);
}

/* Returns 0 if there is no such entry. */
static guint32
term_at (const Server *server, guint32 index)
{
  return index <= server->log->len ? g_array_index (server->log, guint32, index - 1) : 0;
}

/* --- Reading the nodes --- */

/* Entries that the node has compacted stay as they were, or are those of the leader whose snapshot it has installed. */
static void
read_log (Server *server, const RaftState *state, const Server *snapshot_from)
{
  if (snapshot_from != NULL)
    {
      g_array_unref (server->log);
      server->log = g_array_copy (snapshot_from->led_logs->pdata[state->term]);
    }
  g_array_set_size (server->log, state->log_length);
  for (guint run = 0; run < state->runs.length; run++)
    {
      guint32 end = run + 1 < state->runs.length ? state->runs.items[run + 1].first : state->log_length + 1;

      for (guint32 index = state->runs.items[run].first; index < end; index++)
        g_array_index (server->log, guint32, index - 1) = state->runs.items[run].term;
    }
  for (guint32 index = 1; index <= state->log_length; index++)
    g_assert_cmpuint (term_at (server, index), >=, index > 1 ? term_at (server, index - 1) : 1);
  g_assert_cmpuint (term_at (server, state->log_length), ==, state->log_term);
}

static void
remember_led_log (Server *server)
{
  if (server->led_logs->len <= server->term)
    g_ptr_array_set_size (server->led_logs, (int) server->term + 1);
  free_log (server->led_logs->pdata[server->term]);
  server->led_logs->pdata[server->term] = g_array_copy (server->log);
}

/* --- The properties --- */

/* Log Matching: no two logs agree at an index after they have differed. Crashed nodes keep their logs. */
static void
check_log_matching (RaftOracle *self, const Server *server)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      gboolean differ = FALSE;

      for (guint32 index = 1; index <= server->log->len; index++)
        if (term_at (server, index) != term_at (&self->servers[i], index))
          differ = TRUE;
        else if (differ)
          self->violated[ELECTOR_PROPERTY_LOG_MATCHING] = TRUE;
    }
}

/* To commit an entry is to commit all entries before it too. */
static void
note_commit (RaftOracle *self, const Server *server)
{
  g_autofree gboolean *known = g_new0 (gboolean, server->commit + 1);

  for (guint i = 0; i < self->committed->len; i++)
    {
      Fact *fact = &g_array_index (self->committed, Fact, i);

      if (fact->index <= server->commit && fact->term == term_at (server, fact->index))
        {
          known[fact->index] = TRUE;
          fact->since = MIN (fact->since, server->term);
        }
    }
  for (guint32 index = 1; index <= server->commit; index++)
    {
      const Fact fact = { index, term_at (server, index), server->term };
      guint n_copies = 0;

      g_assert_cmpuint (fact.term, >, 0);
      for (guint i = 0; i < self->n_nodes; i++)
        n_copies += term_at (&self->servers[i], index) == fact.term;
      if (2 * n_copies <= self->n_nodes)
        self->violated[ELECTOR_PROPERTY_COMMIT_MAJORITY] = TRUE;
      if (!known[index])
        g_array_append_val (self->committed, fact);
    }
}

/* A leader accepts a write when it commits it. The write is lost if another one is accepted at the same index. */
static void
accept_writes (RaftOracle *self, Server *leader)
{
  while (leader->answered < leader->commit)
    {
      const Fact write = { ++leader->answered, leader->term, leader->term };

      for (guint i = 0; i < self->accepted->len; i++)
        if (g_array_index (self->accepted, Fact, i).index == write.index)
          self->violated[ELECTOR_PROPERTY_WRITES] = TRUE;
      g_array_append_val (self->accepted, write);
    }
}

/* Leader Completeness: whether a current leader lacks one of the entries from an earlier term. */
static gboolean
later_leader_lacks (const RaftOracle *self, const GArray *facts)
{
  for (const Server *server = self->servers; server < self->servers + self->n_nodes; server++)
    for (guint i = 0; server->leads && !server->is_paused && i < facts->len; i++)
      {
        const Fact *fact = &g_array_index (facts, Fact, i);

        if (server->term > fact->since && term_at (server, fact->index) != fact->term)
          return TRUE;
      }
  return FALSE;
}

/* Returns whether anything has changed that the properties depend on. */
static gboolean
observe_node (RaftOracle *self, Server *server, const RaftState *state, const Server *snapshot_from)
{
  gboolean leads = state->role == ELECTOR_ROLE_LEADER;
  gboolean is_elected = leads && (!server->leads || server->term != state->term);
  gboolean commits = state->commit > server->commit;
  gboolean log_changes =
      state->log_length != server->log->len || memcmp (&state->runs, &server->runs, sizeof state->runs) != 0;

  server->term = state->term;
  server->runs = state->runs;
  server->commit = state->commit;
  server->leads = leads;
  if (log_changes)
    {
      read_log (server, state, snapshot_from);
      check_log_matching (self, server);
    }
  if (log_changes && leads)
    remember_led_log (server);
  if (is_elected)
    server->answered = server->log->len;
  if (commits)
    note_commit (self, server);
  if (commits && leads)
    accept_writes (self, server);
  return log_changes || commits || is_elected;
}

void
raft_oracle_observe (RaftOracle *self, const ElectorWorld *world, ElectorNodeId snapshot_from)
{
  gboolean has_changed = FALSE;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      Server *server = &self->servers[i];
      gboolean is_paused = elector_world_get_condition (world, (ElectorNodeId) (i + 1)) == ELECTOR_CONDITION_PAUSED;

      has_changed |= is_paused != server->is_paused;
      server->is_paused = is_paused;
      has_changed |= observe_node (self, server, elector_world_get_state (world, (ElectorNodeId) (i + 1)),
                                   snapshot_from > 0 ? &self->servers[snapshot_from - 1] : NULL);
    }
  if (!has_changed)
    return;
  self->violated[ELECTOR_PROPERTY_LEADER_COMPLETENESS] |= later_leader_lacks (self, self->committed);
  self->violated[ELECTOR_PROPERTY_WRITES] |= later_leader_lacks (self, self->accepted);
}

gboolean
raft_oracle_is_violated (const RaftOracle *self, ElectorProperty property)
{
  return self->violated[property];
}

gboolean
raft_oracle_has_converged (const RaftOracle *self)
{
  const GArray *first = self->servers[0].log;

  for (const Server *server = self->servers; server < self->servers + self->n_nodes; server++)
    if (first->len == 0 || server->commit != first->len || server->log->len != first->len
        || memcmp (server->log->data, first->data, first->len * sizeof (guint32)) != 0)
      return FALSE;
  return TRUE;
}

const GArray *
raft_oracle_get_log (const RaftOracle *self, ElectorNodeId node)
{
  return self->servers[node - 1].log;
}

guint
raft_oracle_count_accepted (const RaftOracle *self)
{
  return self->accepted->len;
}
