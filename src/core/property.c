/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/property.h"

#include "core/node-set.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The range of nodes, from 0, that may have changed. */
static guint
get_first_changed (const ElectorClusterView *view)
{
  return view->actor != ELECTOR_NO_NODE ? view->actor - 1U : 0;
}

static guint
get_end_of_changed (const ElectorClusterView *view)
{
  return view->actor != ELECTOR_NO_NODE ? view->actor : view->n_nodes;
}

static gboolean
has_single_leader (const ElectorClusterView *view, ElectorWitness *violation)
{
  ElectorWitness found = { 0 };

  for (guint i = 0; i < view->n_nodes; i++)
    if (elector_status_leads (&view->nodes[i].status) && found.a++ < 2)
      *(found.a == 1 ? &found.node : &found.peer) = (ElectorNodeId) (i + 1);
  if (found.a < 2)
    return TRUE;
  *violation = found;
  return FALSE;
}

static gboolean
has_one_leader_per_term (const ElectorClusterView *view, ElectorWitness *violation)
{
  for (guint i = 1; i < view->n_leaders; i++)
    {
      const ElectorTermLeader *one = &view->leaders[i - 1];
      const ElectorTermLeader *other = &view->leaders[i];

      if (one->term == other->term && one->node != other->node)
        {
          *violation = (ElectorWitness) { .node = one->node, .peer = other->node, .a = one->term };
          return FALSE;
        }
    }
  return TRUE;
}

static gboolean
has_one_vote_per_term (const ElectorClusterView *view, ElectorWitness *violation)
{
  for (guint i = get_first_changed (view); i < get_end_of_changed (view); i++)
    {
      const ElectorBallot *ballot = &view->nodes[i].ballot;

      if (ballot->earlier != ELECTOR_NO_NODE)
        {
          *violation = (ElectorWitness) { (ElectorNodeId) (i + 1), ballot->earlier, ballot->term, ballot->vote };
          return FALSE;
        }
    }
  return TRUE;
}

gboolean
elector_node_view_lacks_write (const ElectorNodeView *self, const ElectorLoggedWrite *write)
{
  return write->is_accepted && elector_status_leads (&self->status) && self->status.term > write->term
         && elector_entries_get_term (self->log, write->index) != write->term;
}

static gboolean
keeps_writes (const ElectorClusterView *view, ElectorWitness *violation)
{
  if (view->overwritten.b > 0)
    {
      *violation = view->overwritten;
      return FALSE;
    }
  for (guint i = 0; i < view->n_nodes; i++)
    for (guint k = 0; k < view->n_writes && elector_status_leads (&view->nodes[i].status); k++)
      if (elector_node_view_lacks_write (&view->nodes[i], &view->writes[k]))
        {
          *violation =
              (ElectorWitness) { (ElectorNodeId) (i + 1), view->writes[k].acceptor, view->writes[k].number, 1 };
          return FALSE;
        }
  return TRUE;
}

/* To commit an entry is to commit all before it. A crashed node still stores what is on its disk. */
static gboolean
commits_with_majority (const ElectorClusterView *view, ElectorWitness *violation)
{
  const ElectorNodeView *committer = NULL;
  ElectorEntries committed;
  guint n_copies = 0;

  if (view->committer == ELECTOR_NO_NODE)
    return TRUE;
  committer = &view->nodes[view->committer - 1];
  committed = elector_entries_get_prefix (committer->log, committer->commit);
  for (guint i = 0; i < view->n_nodes; i++)
    if (elector_entries_count_common (view->nodes[i].log, committed) == committed.length
        && elector_is_majority (++n_copies, view->n_nodes))
      return TRUE;

  /* If logs do not match, each entry can still be on a majority of its own. */
  for (guint32 index = committed.length; index > 0; index--)
    {
      guint32 term = elector_entries_get_term (committed, index);

      n_copies = 0;
      for (guint i = 0; i < view->n_nodes; i++)
        n_copies += elector_entries_get_term (view->nodes[i].log, index) == term;
      if (!elector_is_majority (n_copies, view->n_nodes))
        {
          *violation = (ElectorWitness) { .node = view->committer, .a = index, .b = n_copies };
          return FALSE;
        }
    }
  return TRUE;
}

/* Reports the first entry that the leader lacks, with the earliest commit of it. */
static gboolean
is_complete (const ElectorClusterView *view, guint leader, ElectorWitness *violation)
{
  const ElectorNodeView *node = &view->nodes[leader];
  ElectorWitness found = { 0 };
  ElectorEntries rest = node->log;

  for (guint k = view->n_commits; k-- > 0;)
    {
      const ElectorCommit *commit = &view->commits[k];
      guint32 missing = 0;

      if (commit->term >= node->status.term)
        continue;
      /* Older commits are usually shorter, so the leader's log is walked once. */
      rest =
          elector_entries_get_prefix (commit->entries.length <= rest.length ? rest : node->log, commit->entries.length);
      missing = elector_entries_count_common (rest, commit->entries) + 1;
      if (missing <= commit->entries.length && (found.a == 0 || missing <= found.a))
        found = (ElectorWitness) { (ElectorNodeId) (leader + 1), commit->node, missing, commit->term };
    }
  if (found.a == 0)
    return TRUE;
  *violation = found;
  return FALSE;
}

static gboolean
has_complete_leaders (const ElectorClusterView *view, ElectorWitness *violation)
{
  for (guint i = 0; i < view->n_nodes; i++)
    if (elector_status_leads (&view->nodes[i].status) && !is_complete (view, i, violation))
      return FALSE;
  return TRUE;
}

static gboolean
has_matching_logs (const ElectorClusterView *view, ElectorWitness *violation)
{
  for (guint i = get_first_changed (view); i < get_end_of_changed (view); i++)
    for (guint k = view->actor != ELECTOR_NO_NODE ? 0 : i + 1; k < view->n_nodes; k++)
      {
        guint32 match = elector_entries_find_last_match (view->nodes[i].log, view->nodes[k].log);
        guint32 common = elector_entries_count_common (view->nodes[i].log, view->nodes[k].log);

        if (common < match)
          {
            *violation = (ElectorWitness) { (ElectorNodeId) (MIN (i, k) + 1), (ElectorNodeId) (MAX (i, k) + 1), match,
                                            common + 1 };
            return FALSE;
          }
      }
  return TRUE;
}

/* core/client-history.h has the definition, because it needs the order of past events. */
static gboolean
is_linearizable (const ElectorClusterView *view, ElectorWitness *violation)
{
  const ElectorConflict *conflict = view->conflict;

  if (conflict == NULL || conflict->kind == ELECTOR_CONFLICT_NONE)
    return TRUE;
  *violation = (ElectorWitness) { conflict->read.node, conflict->other_read.node, conflict->value,
                                  conflict->other_value | (guint32) conflict->kind << ELECTOR_CONFLICT_KIND_SHIFT };
  return FALSE;
}

static const struct
{
  const char *id;
  const char *text;
  gboolean (*holds) (const ElectorClusterView *view, ElectorWitness *violation);
} properties[ELECTOR_N_PROPERTIES] = {
  [ELECTOR_PROPERTY_SINGLE_LEADER] = { "single-leader", N_ ("At most one leader at a time"), has_single_leader },
  [ELECTOR_PROPERTY_AGREEMENT] = { "agreement", N_ ("All live nodes follow the same leader") },
  [ELECTOR_PROPERTY_AVAILABILITY] = { "availability", N_ ("A connected majority has a leader") },
  [ELECTOR_PROPERTY_TERM_LEADER] = { "term-leader", N_ ("At most one leader per term"), has_one_leader_per_term },
  [ELECTOR_PROPERTY_TERM_VOTE] = { "term-vote", N_ ("One vote per node per term"), has_one_vote_per_term },
  [ELECTOR_PROPERTY_WRITES] = { "writes", N_ ("No accepted write is lost"), keeps_writes },
  [ELECTOR_PROPERTY_STABILITY] = { "stability", N_ ("The leader is stable") },
  [ELECTOR_PROPERTY_COMMIT_MAJORITY] = { "commit-majority", N_ ("Only entries that a majority stores are committed"),
                                         commits_with_majority },
  [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = { "leader-completeness",
                                             N_ ("Each leader has the entries committed in earlier terms"),
                                             has_complete_leaders },
  [ELECTOR_PROPERTY_LOG_MATCHING] = { "log-matching", N_ ("Logs that share an entry are identical up to it"),
                                      has_matching_logs },
  [ELECTOR_PROPERTY_LINEARIZABLE] = { "linearizable", N_ ("Reads and writes are linearizable"), is_linearizable },
};

gboolean
elector_property_holds (ElectorProperty property, const ElectorClusterView *view, ElectorWitness *violation)
{
  return properties[property].holds (view, violation);
}

const char *
elector_property_to_id (ElectorProperty property)
{
  g_return_val_if_fail (property < ELECTOR_N_PROPERTIES, NULL);
  return properties[property].id;
}

gboolean
elector_property_from_id (const char *id, ElectorProperty *property)
{
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (strcmp (properties[i].id, id) == 0)
      {
        *property = (ElectorProperty) i;
        return TRUE;
      }
  return FALSE;
}

const char *
elector_property_to_text (ElectorProperty property)
{
  g_return_val_if_fail (property < ELECTOR_N_PROPERTIES, NULL);
  return _ (properties[property].text);
}

const char *
elector_protocol_describe_property (const ElectorProtocol *self, ElectorProperty property)
{
  if (property != ELECTOR_PROPERTY_AVAILABILITY || elector_protocol_elects (self))
    return elector_property_to_text (property);
  if (self->selection == ELECTOR_SELECTION_APPOINTMENT)
    return _ ("There is a leader whenever the controller can appoint one");
  return _ ("The nodes that are connected with the server have a leader");
}
