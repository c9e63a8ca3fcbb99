/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/progress.h"

#include "core/node-ids.h"

#include <glib/gi18n-lib.h>

/* In a settled cluster, a write must be committed within this part of the settling time. */
#define COMMIT_PART 5

void
elector_progress_init (ElectorProgress *self, guint n_nodes, ElectorTime within, gboolean is_task)
{
  *self = (ElectorProgress) {
    .within = within,
    .is_task = is_task,
    .followers_commit = is_task,
    .settled_at = within,
    .client_since = is_task ? 0 : ELECTOR_NEVER,
    .first_write = 1,
  };
  for (guint node = 1; node <= n_nodes; node++)
    elector_node_set_add (&self->majority, node);
}

void
elector_progress_restart (ElectorProgress *self, ElectorTime time, const ElectorNodeSet *majority)
{
  if (majority != NULL)
    self->majority = *majority;
  self->settled_at = time + self->within;
  self->first_write = self->n_writes + 1;
  self->write = 0;
}

static gboolean
is_member (const ElectorProgress *self, guint node)
{
  return elector_node_set_has (&self->majority, node);
}

static gboolean
leads_majority (const ElectorProgress *self, const ElectorSafety *safety, guint node)
{
  return is_member (self, node) && elector_status_leads (&safety->nodes[node - 1].status);
}

/* A task lets the leader change until the cluster has settled, so earlier writes are not waited for. */
static void
note_write (ElectorProgress *self, const ElectorSafety *safety, const ElectorRecord *record, guint32 number)
{
  if (self->write != 0 || !leads_majority (self, safety, record->node)
      || (self->is_task && record->time < self->settled_at))
    return;
  self->write = number;
  self->leader = record->node;
  self->term = safety->nodes[record->node - 1].status.term;
  self->is_accepted = self->is_rejected = FALSE;
  self->waits_since = record->time;
  self->advance = 0;
}

/* The client writes to the nodes in turn. It must reach the leader a few times in the settling time. */
static void
note_client (ElectorProgress *self, const ElectorSafety *safety, const ElectorRecord *record)
{
  gboolean is_frequent = record->a != 0 && (ElectorTime) record->a * safety->n_nodes <= self->within / 4;

  if (!self->is_task)
    self->client_since = is_frequent ? record->time : ELECTOR_NEVER;
}

void
elector_progress_fold (ElectorProgress *self, const ElectorSafety *safety, const ElectorRecord *record)
{
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_WRITES:
      note_client (self, safety, record);
      break;
    case ELECTOR_RECORD_WRITE:
      self->n_writes = record->a;
      note_write (self, safety, record, record->a);
      break;
    case ELECTOR_RECORD_DELIVER:
      if (record->detail != 0 && record->detail == safety->protocol->write_message)
        note_write (self, safety, record, record->c);
      break;
    case ELECTOR_RECORD_ACCEPT:
      self->last_accepted = is_member (self, record->node) ? record->a : self->last_accepted;
      self->is_accepted |= record->a == self->write;
      self->has_news = TRUE;
      break;
    case ELECTOR_RECORD_REFUSE:
      self->is_rejected |= record->a == self->write && record->node == self->leader;
      self->has_news |= self->is_rejected;
      break;
    case ELECTOR_RECORD_NEXT_INDEX:
      self->followers_commit = TRUE;
      break;
    case ELECTOR_RECORD_COMMIT:
      if (record->code == ELECTOR_COMMIT_LEARNED) /* A write does not wait for it. */
        break;
      self->followers_commit |= safety->nodes[record->node - 1].status.role != ELECTOR_ROLE_LEADER
                                && elector_entries_get_term (safety->nodes[record->node - 1].log, record->a) != 0;
      G_GNUC_FALLTHROUGH;
    case ELECTOR_RECORD_LOG:
    case ELECTOR_RECORD_ROLE:
      self->has_news = TRUE;
      break;
    default:
      break;
    }
}

/* --- The state of a write --- */

/* Returns NULL if the write is in no log. */
static const ElectorLoggedWrite *
find_write (const ElectorSafety *safety, guint32 number)
{
  const GArray *writes = safety->logs.writes;

  for (guint i = writes->len; i-- > 0;)
    if (g_array_index (writes, ElectorLoggedWrite, i).number == number)
      return &g_array_index (writes, ElectorLoggedWrite, i);
  return NULL;
}

/* Returns the first node of the majority that lacks a write's entry, or its commit too; or 0. */
static guint
find_behind (const ElectorProgress *self, const ElectorSafety *safety, const ElectorLoggedWrite *write,
             gboolean needs_commit)
{
  for (guint node = 1; node <= safety->n_nodes; node++)
    if (is_member (self, node)
        && (elector_entries_get_term (safety->nodes[node - 1].log, write->index) != write->term
            || (needs_commit && safety->nodes[node - 1].commit < write->index)))
      return node;
  return ELECTOR_NO_NODE;
}

/* write is NULL if it is in no log. */
static gboolean
is_committed (const ElectorProgress *self, const ElectorSafety *safety, const ElectorLoggedWrite *write,
              gboolean is_accepted)
{
  if (!self->is_task && (write == NULL || !self->followers_commit || safety->logs.is_unknown))
    return is_accepted;
  return write != NULL && find_behind (self, safety, write, TRUE) == ELECTOR_NO_NODE;
}

static gboolean
has_committed_new_write (const ElectorProgress *self, const ElectorSafety *safety)
{
  const GArray *writes = safety->logs.writes;

  if (self->last_accepted >= self->first_write
      && is_committed (self, safety, find_write (safety, self->last_accepted), TRUE))
    return TRUE;
  for (guint i = writes->len; i-- > 0 && g_array_index (writes, ElectorLoggedWrite, i).number >= self->first_write;)
    if (is_committed (self, safety, &g_array_index (writes, ElectorLoggedWrite, i), FALSE))
      return TRUE;
  return FALSE;
}

/* Counts the entries up to a write that the majority's nodes store, and those that they have committed. */
static guint64
measure_advance (const ElectorProgress *self, const ElectorSafety *safety, const ElectorLoggedWrite *write)
{
  ElectorEntries goal = elector_entries_get_prefix (safety->nodes[write->node - 1].log, write->index);
  guint64 sum = 0;

  for (guint node = 1; node <= safety->n_nodes; node++)
    if (is_member (self, node))
      sum += (guint64) elector_entries_count_common (safety->nodes[node - 1].log, goal)
             + MIN (safety->nodes[node - 1].commit, write->index);
  return sum;
}

static void
follow_write (ElectorProgress *self, const ElectorSafety *safety, ElectorTime time)
{
  const ElectorLoggedWrite *write = find_write (safety, self->write);
  guint64 advance = write != NULL && !self->is_task ? measure_advance (self, safety, write) : 0;
  gboolean is_replaced =
      !leads_majority (self, safety, self->leader) || safety->nodes[self->leader - 1].status.term != self->term;

  if (is_committed (self, safety, write, self->is_accepted))
    {
      self->write = 0;
      self->n_commits++;
    }
  else if (!self->is_task && (self->is_rejected || is_replaced))
    {
      /* The client's next writes get the whole time again, but only once. */
      if (self->first_write == 0)
        elector_progress_restart (self, time, NULL);
      self->write = 0;
    }
  else if (advance > self->advance)
    {
      self->advance = advance;
      self->waits_since = time;
    }
}

/* --- What is wrong --- */

static char *
explain_uncommitted (const ElectorProgress *self, const ElectorSafety *safety, const ElectorConfig *config,
                     const ElectorLoggedWrite *write, ElectorStall *stall)
{
  guint leader = elector_config_get_id (config, write->node);
  guint node = find_behind (self, safety, write, FALSE);

  if (safety->logs.is_unknown && !self->is_task)
    {
      *stall = ELECTOR_STALL_OTHER;
      return g_strdup_printf (_ ("node %u has not accepted write %u"), leader, write->number);
    }
  if (node != ELECTOR_NO_NODE)
    {
      *stall = ELECTOR_STALL_MISSING_ENTRY;
      return g_strdup_printf (_ ("node %u lacks entry %u, a write that node %u appended in term %u"),
                              elector_config_get_id (config, node), write->index, leader, write->term);
    }
  if (safety->nodes[write->node - 1].commit < write->index)
    {
      *stall = ELECTOR_STALL_NO_COMMIT;
      return g_strdup_printf (_ ("node %u has not committed entry %u of term %u, although a majority stores it"),
                              leader, write->index, write->term);
    }
  *stall = ELECTOR_STALL_FOLLOWER_COMMIT;
  return g_strdup_printf (_ ("node %u has not learned that node %u has committed entry %u"),
                          elector_config_get_id (config, find_behind (self, safety, write, TRUE)), leader,
                          write->index);
}

/* A program that answers writes need not have a log. */
static char *
explain_unaccepted (const ElectorConfig *config, guint leader, ElectorStall *stall)
{
  *stall = ELECTOR_STALL_OTHER;
  return g_strdup_printf (_ ("node %u leads, but no node accepts the client’s write"),
                          elector_config_get_id (config, leader));
}

static char *
explain_no_new_write (const ElectorProgress *self, const ElectorSafety *safety, const ElectorConfig *config,
                      ElectorStall *stall)
{
  const GArray *writes = safety->logs.writes;
  guint leader = ELECTOR_NO_NODE;

  for (guint i = 0; i < writes->len; i++)
    {
      const ElectorLoggedWrite *write = &g_array_index (writes, ElectorLoggedWrite, i);

      if (write->number >= self->first_write && leads_majority (self, safety, write->node)
          && safety->nodes[write->node - 1].status.term == write->term)
        return explain_uncommitted (self, safety, config, write, stall);
    }
  for (guint node = 1; node <= safety->n_nodes; node++)
    if (leads_majority (self, safety, node))
      leader = node;
  if (leader == ELECTOR_NO_NODE)
    {
      *stall = ELECTOR_STALL_NO_LEADER;
      return g_strdup (_ ("a majority of the nodes is live and connected, but none of them leads"));
    }
  *stall = writes->len == 0 ? ELECTOR_STALL_NO_APPEND : ELECTOR_STALL_OTHER;
  if (safety->protocol->answers_writes && !self->is_task && writes->len == 0)
    return explain_unaccepted (config, leader, stall);
  return g_strdup_printf (_ ("no new write is committed; node %u leads, but its log has no new write of term %u"),
                          elector_config_get_id (config, leader), safety->nodes[leader - 1].status.term);
}

char *
elector_progress_inspect (ElectorProgress *self, const ElectorSafety *safety, const ElectorConfig *config,
                          ElectorTime time, ElectorStall *stall)
{
  const ElectorLoggedWrite *write = NULL;
  gboolean is_overdue = FALSE;

  if (self->majority.n == 0)
    return NULL;
  if (self->has_news && self->first_write != 0 && has_committed_new_write (self, safety))
    {
      self->first_write = 0;
      self->n_commits++;
    }
  if (self->has_news && self->write != 0)
    follow_write (self, safety, time);
  self->has_news = FALSE;
  is_overdue = self->write != 0 && time - self->waits_since > self->within / COMMIT_PART;
  if (time < self->settled_at || (!self->is_task && self->write != 0 && !is_overdue))
    return NULL;
  if (self->first_write != 0 && self->client_since <= time - self->within / 2)
    return explain_no_new_write (self, safety, config, stall);
  if (self->write == 0 || (!is_overdue && !self->is_rejected && !self->is_accepted))
    return NULL;
  write = find_write (safety, self->write);
  if (write != NULL)
    return is_overdue ? explain_uncommitted (self, safety, config, write, stall) : NULL;
  if (safety->protocol->answers_writes && !self->is_task)
    return explain_unaccepted (config, self->leader, stall);
  *stall = ELECTOR_STALL_NO_APPEND;
  return g_strdup_printf (_ ("node %u leads, but does not append a client’s write to its log"),
                          elector_config_get_id (config, self->leader));
}
