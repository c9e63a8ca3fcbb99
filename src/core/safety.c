/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/safety.h"

#define BIT ELECTOR_PROPERTY_BIT

void
elector_safety_init (ElectorSafety *self, const ElectorConfig *config)
{
  *self = (ElectorSafety) {
    .protocol = config->protocol,
    .nodes = g_new0 (ElectorNodeView, config->n_nodes),
    .n_nodes = config->n_nodes,
    .leaders = g_array_new (FALSE, FALSE, sizeof (ElectorTermLeader)),
  };
  elector_logs_init (&self->logs, config->n_nodes);
}

/* Makes self, which is initialized or zero, equal to other. */
void
elector_safety_copy (ElectorSafety *self, const ElectorSafety *other)
{
  elector_safety_clear (self);
  *self = *other;
  self->nodes = g_memdup2 (other->nodes, other->n_nodes * sizeof *other->nodes);
  self->leaders = g_array_copy (other->leaders);
  self->logs = (ElectorLogs) { 0 };
  elector_logs_copy (&self->logs, &other->logs);
  self->history = (ElectorClientHistory) { 0 };
  elector_client_history_copy (&self->history, &other->history);
}

void
elector_safety_clear (ElectorSafety *self)
{
  g_clear_pointer (&self->nodes, g_free);
  g_clear_pointer (&self->leaders, g_array_unref);
  elector_logs_clear (&self->logs);
  elector_client_history_clear (&self->history);
}

gsize
elector_safety_get_memory (const ElectorSafety *self)
{
  return self->n_nodes * sizeof *self->nodes + self->leaders->len * sizeof (ElectorTermLeader)
         + elector_logs_get_memory (&self->logs) + elector_client_history_get_memory (&self->history);
}

/* --- Folding --- */

static void
note_actor (ElectorSafety *self, ElectorNodeId node, guint32 properties)
{
  self->actor = !self->has_actor || self->actor == node ? node : ELECTOR_NO_NODE;
  self->has_actor = TRUE;
  self->unchecked |= properties;
}

/* A leader has to be compared with all that was committed. */
static void
suspect_leader (ElectorSafety *self)
{
  self->unchecked |= BIT (LEADER_COMPLETENESS);
  self->new_commit.node = ELECTOR_NO_NODE;
}

static void
note_leader (ElectorSafety *self, ElectorNodeId node)
{
  ElectorTermLeader leader = { self->nodes[node - 1].status.term, node };
  guint place = self->leaders->len;

  suspect_leader (self);
  if (leader.term == 0 && !self->counts_term_zero)
    return;
  while (place > 0 && g_array_index (self->leaders, ElectorTermLeader, place - 1).term > leader.term)
    place--;
  if (place > 0 && g_array_index (self->leaders, ElectorTermLeader, place - 1).term == leader.term
      && g_array_index (self->leaders, ElectorTermLeader, place - 1).node == node)
    return;
  g_array_insert_val (self->leaders, place, leader);
  self->first_new_leader = MIN (self->first_new_leader, place);
  self->unchecked |= BIT (TERM_LEADER);
}

static void
set_log (ElectorSafety *self, const ElectorRecord *record, ElectorEntries before, ElectorEntries after)
{
  ElectorNodeView *node = &self->nodes[record->node - 1];
  guint32 n_kept = elector_logs_note_change (&self->logs, record->node, before, after, record->time);

  node->log = after;
  self->logs.nodes[record->node - 1].author = node->status.role == ELECTOR_ROLE_LEADER ? record->node : self->sender;
  if (n_kept < before.length)
    {
      node->commit = MIN (node->commit, n_kept);
      self->on_majority = elector_entries_get_prefix (self->on_majority, n_kept);
      if (node->status.role == ELECTOR_ROLE_LEADER)
        suspect_leader (self);
    }
  if (self->logs.store.has_twins)
    note_actor (self, record->node, BIT (LOG_MATCHING));
}

static void
fold_log (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorNodeView *node = &self->nodes[record->node - 1];

  if (!self->is_partial)
    self->old_log = node->log;
  self->is_partial = record->kind == ELECTOR_RECORD_ENTRIES;
  node->log = elector_logs_apply (&self->logs, node, record, self->sender);
  if (self->is_partial)
    return;
  set_log (self, record, self->old_log, node->log);
  if (self->write != 0)
    {
      ElectorLoggedWrite write = { self->write, node->log.length, record->c, record->node };

      elector_logs_note_write (&self->logs, write, node->log);
      self->write = 0;
    }
}

/* A node that has kept its commit index in a crash, but not its term, repeats a commit of a later term. That does not
 * make the commit any older. */
static gboolean
is_recalled (const ElectorSafety *self, const ElectorCommit *commit)
{
  const GArray *commits = self->logs.commits;

  return self->nodes[commit->node - 1].status.role != ELECTOR_ROLE_LEADER && commits->len > 0
         && g_array_index (commits, ElectorCommit, commits->len - 1).term > commit->term
         && elector_logs_count_committed (&self->logs, commit->entries) == commit->entries.length;
}

static void
fold_commit (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorNodeView *node = &self->nodes[record->node - 1];
  ElectorCommit commit = { elector_entries_get_prefix (node->log, record->a), node->status.term, record->node };

  if (commit.entries.length == 0)
    return;
  node->commit = commit.entries.length;
  if (record->code == ELECTOR_COMMIT_LEARNED)
    return;
  if (self->protocol->commit_rule != ELECTOR_COMMIT_IN_SYNC
      && elector_entries_count_common (commit.entries, self->on_majority) < node->commit)
    {
      self->committer = record->node;
      self->unchecked |= BIT (COMMIT_MAJORITY);
    }
  if (is_recalled (self, &commit) || elector_logs_note_commit (&self->logs, &commit) == NULL)
    return;
  if ((self->unchecked & BIT (LEADER_COMPLETENESS)) != 0)
    suspect_leader (self);
  else
    self->new_commit = commit;
  self->unchecked |= BIT (LEADER_COMPLETENESS);
}

static void
fold_next_index (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorNodeLog *follower = &self->logs.nodes[record->peer - 1];
  guint32 term = self->nodes[record->node - 1].status.term;

  if (term < follower->next_term)
    return;
  follower->next_index = record->a;
  follower->next_leader = record->node;
  follower->next_term = term;
}

/* Counts a lost write. The first one is the evidence. */
static void
lose_write (ElectorSafety *self, ElectorWitness loss)
{
  ElectorWitness *known = &self->violations[ELECTOR_PROPERTY_WRITES];

  if ((self->violated & BIT (WRITES)) == 0)
    *known = loss;
  else
    known->b++;
  self->violated |= BIT (WRITES);
}

/* Marks a write that has violated the property as lost, or as restored. */
static void
set_lost (ElectorSafety *self, ElectorLoggedWrite *write, gboolean is_lost)
{
  self->n_restored -= write->was_lost && !write->is_lost;
  self->n_restored += !is_lost;
  self->n_lost_entries += (is_lost != FALSE) - write->is_lost;
  if (is_lost && !write->is_lost)
    write->loss = ++self->n_losses;
  write->was_lost = TRUE;
  write->is_lost = is_lost != FALSE;
}

/* An algorithm that answers writes gets one copy, which any node may accept. But it may also propose the write again,
 * so the first entry stands for the write only while the node has that entry, or once the entry is committed. */
static gboolean
is_meant (const ElectorSafety *self, const ElectorLoggedWrite *write, ElectorNodeId node)
{
  return elector_entries_hold_write (self->nodes[node - 1].log, write)
         || elector_logs_has_committed (&self->logs, write);
}

/* A duplicated request is appended twice. A leader accepts the writes of its term in order, so this is its oldest copy
 * after the last one that it has accepted. */
static ElectorLoggedWrite *
find_accepted (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorLoggedWrite *found = NULL;

  for (guint i = self->logs.writes->len; i-- > 0;)
    {
      ElectorLoggedWrite *write = &g_array_index (self->logs.writes, ElectorLoggedWrite, i);

      if (self->protocol->answers_writes && write->number == record->a)
        return is_meant (self, write, record->node) ? write : NULL;
      if (write->node == record->node && found != NULL && (write->is_accepted || write->term != found->term))
        break;
      if (write->node == record->node && write->number == record->a)
        found = write;
    }
  return found;
}

/* A node may have committed another entry at the index of the write. */
static gboolean
has_committed (const ElectorNodeView *node, const ElectorLoggedWrite *write)
{
  return write->index <= node->commit && elector_entries_hold_write (node->log, write);
}

/* A write that is accepted while the leader is still being given it bypasses the log. */
static void
fold_accept (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorLoggedWrite *accepted = self->write != record->a ? find_accepted (self, record) : NULL;
  ElectorLoggedWrite *replaced = record->b != 0 ? elector_logs_find_number (&self->logs, record->b) : NULL;

  self->has_hidden_write |= accepted == NULL && (record->code & ELECTOR_ACCEPT_WITHOUT_POSITION) != 0;
  self->write = self->write == record->a ? 0 : self->write;
  if (self->protocol->has_reads)
    elector_client_history_accept_write (&self->history, record->a);
  if (accepted != NULL)
    {
      accepted->is_accepted = TRUE;
      accepted->acceptor = record->node;
    }
  if (accepted != NULL && !has_committed (&self->nodes[record->node - 1], accepted))
    {
      const GArray *writes = self->logs.writes;

      self->has_early_writes = TRUE;
      self->n_early = MAX (self->n_early, writes->len - (guint) (accepted - (ElectorLoggedWrite *) writes->data));
      self->unchecked |= BIT (WRITES);
    }
  if (record->b == 0)
    return;
  if (replaced == NULL || !replaced->was_lost)
    lose_write (self, (ElectorWitness) { record->node, record->peer, record->b, 1 });
  if (replaced != NULL)
    {
      replaced->is_overwritten = TRUE;
      set_lost (self, replaced, TRUE);
    }
  self->unchecked |= BIT (WRITES);
}

/* Whether a node has led a term. */
static gboolean
has_led (const ElectorSafety *self, ElectorTermLeader leader)
{
  for (guint i = self->leaders->len; i-- > 0;)
    if (g_array_index (self->leaders, ElectorTermLeader, i).term == leader.term
        && g_array_index (self->leaders, ElectorTermLeader, i).node == leader.node)
      return TRUE;
  return FALSE;
}

/* A node that lags behind is asked about the same entries again and again, so the last value is kept. */
void
elector_safety_update_value (const ElectorSafety *self, ElectorNodeId node, guint32 index, ElectorLogValue *known)
{
  ElectorEntries log = self->nodes[node - 1].log;
  ElectorEntries entries = elector_entries_get_prefix (log, index);
  ElectorTermLeader owner = { elector_entries_get_term (log, log.length), self->logs.nodes[node - 1].author };

  if (entries.last != known->entries.last || entries.length != known->entries.length)
    {
      gboolean may_have_rival = (self->violated & BIT (TERM_LEADER)) != 0 && has_led (self, owner);

      known->entries = entries;
      known->x = elector_logs_find_value (&self->logs, entries, may_have_rival ? &owner : NULL);
    }
}

guint32
elector_safety_find_answer (ElectorSafety *self, const ElectorRecord *answer)
{
  ElectorLogValue *known = &self->logs.nodes[answer->node - 1].last_read;

  if ((answer->code & ELECTOR_ANSWER_FROM_LOG) == 0)
    return answer->b;
  elector_safety_update_value (self, answer->node, answer->c, known);
  return known->x;
}

static void
fold_answer (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorAnsweredRead read = { record->a, record->node };
  ElectorConflict *conflict = &self->last_answer;

  *conflict = elector_client_history_answer_read (&self->history, read, elector_safety_find_answer (self, record));
  if (conflict->kind == ELECTOR_CONFLICT_NONE || self->first_conflict.kind != ELECTOR_CONFLICT_NONE)
    return;
  /* This searches all writes, so only the conflict that becomes the evidence gets it. */
  if (conflict->other_read.number != 0 && elector_logs_exclude_write (&self->logs, conflict->other_value))
    conflict->kind = ELECTOR_CONFLICT_DISCARDED;
  self->first_conflict = *conflict;
  self->unchecked |= BIT (LINEARIZABLE);
}

static void
fold_status (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorNodeView *node = &self->nodes[record->node - 1];
  gboolean led = elector_status_leads (&node->status);

  elector_status_fold (&node->status, record);
  if (led != elector_status_leads (&node->status))
    self->unchecked |= BIT (SINGLE_LEADER);
  if (node->status.role == ELECTOR_ROLE_LEADER && record->kind == ELECTOR_RECORD_ROLE)
    note_leader (self, record->node);
  else if (node->status.role == ELECTOR_ROLE_LEADER && record->kind != ELECTOR_RECORD_LEADER)
    suspect_leader (self);
  if (record->kind != ELECTOR_RECORD_CRASH)
    return;
  self->write = 0;
  node->commit = 0;
}

/* The slow path of elector_safety_fold(). */
void
elector_safety_fold_change (ElectorSafety *self, const ElectorRecord *record)
{
  ElectorNodeView *node = &self->nodes[record->node - 1];

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_DELIVER:
      self->sender = record->peer;
      if (record->detail != 0 && elector_status_leads (&node->status))
        self->write = record->c;
      break;
    case ELECTOR_RECORD_WRITE:
      self->write = elector_status_leads (&node->status) ? record->a : 0;
      if (self->protocol->has_reads)
        elector_client_history_send_write (&self->history);
      break;
    case ELECTOR_RECORD_READ:
      elector_client_history_send_read (&self->history);
      break;
    case ELECTOR_RECORD_ANSWER:
      fold_answer (self, record);
      break;
    case ELECTOR_RECORD_REFUSE:
      self->write = self->write == record->a ? 0 : self->write;
      break;
    case ELECTOR_RECORD_ACCEPT:
      fold_accept (self, record);
      break;
    case ELECTOR_RECORD_VOTE:
      elector_ballot_cast (&node->ballot, record->c, record->peer);
      if (node->ballot.earlier != ELECTOR_NO_NODE)
        note_actor (self, record->node, BIT (TERM_VOTE));
      break;
    case ELECTOR_RECORD_ENTRIES:
    case ELECTOR_RECORD_LOG:
      fold_log (self, record);
      break;
    case ELECTOR_RECORD_COMMIT:
      fold_commit (self, record);
      break;
    case ELECTOR_RECORD_NEXT_INDEX:
      fold_next_index (self, record);
      break;
    default:
      fold_status (self, record);
    }
}

/* --- Checking --- */

static ElectorClusterView
get_view (const ElectorSafety *self)
{
  guint first_leader = MAX (self->first_new_leader, 1) - 1;
  gboolean needs_all = self->new_commit.node == ELECTOR_NO_NODE;

  return (ElectorClusterView) {
    .nodes = self->nodes,
    .n_nodes = self->n_nodes,
    .actor = self->actor,
    .committer = self->committer,
    .leaders =
        first_leader < self->leaders->len ? &g_array_index (self->leaders, ElectorTermLeader, first_leader) : NULL,
    .n_leaders = self->leaders->len - first_leader,
    .commits = needs_all ? (gconstpointer) self->logs.commits->data : &self->new_commit,
    .n_commits = needs_all ? self->logs.commits->len : 1,
    .conflict = &self->first_conflict,
  };
}

guint32
elector_safety_find_newest_log (const ElectorSafety *self, ElectorEntries *log)
{
  guint32 newest = 0;

  for (const ElectorNodeView *node = self->nodes; node < self->nodes + self->n_nodes; node++)
    {
      guint32 term = node->status.role == ELECTOR_ROLE_LEADER ? node->status.term
                                                              : elector_entries_get_term (node->log, node->log.length);

      if (term > newest)
        {
          newest = term;
          *log = node->log;
        }
    }
  return newest;
}

/* Counts each accepted write from the first on that a leader lacks, once. Such a write stays lost only while the newest
 * leader lacks it: a replica that was away in between can become the leader, and still have it. */
static void
check_writes (ElectorSafety *self, ElectorClusterView view, guint first)
{
  ElectorEntries log = { 0 };
  guint32 term = elector_safety_find_newest_log (self, &log);

  view.n_writes = 1;
  for (guint i = first; i < self->logs.writes->len; i++)
    {
      ElectorLoggedWrite *write = &g_array_index (self->logs.writes, ElectorLoggedWrite, i);
      ElectorWitness loss;

      view.writes = write;
      if (write->is_accepted && !write->was_lost && !elector_property_holds (ELECTOR_PROPERTY_WRITES, &view, &loss))
        {
          set_lost (self, write, TRUE);
          lose_write (self, loss);
        }
      if (write->was_lost && !write->is_overwritten && term > write->term)
        set_lost (self, write, elector_entries_get_term (log, write->index) != write->term);
    }
}

/* Returns whether the property holds now. */
static gboolean
check (ElectorSafety *self, ElectorProperty property, const ElectorClusterView *view)
{
  ElectorWitness violation;

  if ((self->unchecked >> property & 1) == 0 || elector_property_holds (property, view, &violation))
    return TRUE;
  if ((self->violated >> property & 1) == 0)
    self->violations[property] = violation;
  self->violated |= 1U << property;
  return FALSE;
}

gboolean
elector_safety_check (ElectorSafety *self)
{
  guint32 violated = self->violated;
  ElectorClusterView view;
  gboolean has_news = FALSE;

  if (self->unchecked == 0)
    return FALSE;
  view = get_view (self);
  has_news = (self->unchecked & (BIT (SINGLE_LEADER) | BIT (WRITES))) != 0;
  if ((self->unchecked & BIT (SINGLE_LEADER)) != 0)
    self->violated &= ~BIT (SINGLE_LEADER);
  if (self->logs.is_unknown)
    self->unchecked &= ~ELECTOR_LOG_PROPERTIES;
  check (self, ELECTOR_PROPERTY_SINGLE_LEADER, &view);
  check (self, ELECTOR_PROPERTY_TERM_LEADER, &view);
  check (self, ELECTOR_PROPERTY_TERM_VOTE, &view);
  check (self, ELECTOR_PROPERTY_LOG_MATCHING, &view);
  check (self, ELECTOR_PROPERTY_LINEARIZABLE, &view);
  if (check (self, ELECTOR_PROPERTY_COMMIT_MAJORITY, &view) && self->committer != ELECTOR_NO_NODE)
    self->on_majority =
        elector_entries_get_prefix (self->nodes[self->committer - 1].log, self->nodes[self->committer - 1].commit);
  /* Only an incomplete leader can lack a committed write. Any new leader can lack one that was accepted early, or
   * have one that was lost. */
  if (!check (self, ELECTOR_PROPERTY_LEADER_COMPLETENESS, &view)
      || ((self->has_early_writes || (self->violated & BIT (WRITES)) != 0)
          && (self->unchecked & BIT (LEADER_COMPLETENESS)) != 0 && self->new_commit.node == ELECTOR_NO_NODE))
    {
      check_writes (self, view, 0);
      has_news = TRUE;
    }
  else if (self->n_early > 0 && !self->logs.is_unknown)
    check_writes (self, view, self->logs.writes->len - self->n_early);
  self->n_early = 0;
  self->unchecked = 0;
  self->actor = self->committer = self->new_commit.node = ELECTOR_NO_NODE;
  self->has_actor = FALSE;
  self->first_new_leader = self->leaders->len;
  return has_news || self->violated != violated;
}

gboolean
elector_safety_has_evidence (const ElectorSafety *self, ElectorProperty property)
{
  if ((self->violated >> property & 1) != 0)
    return TRUE;
  if (property == ELECTOR_PROPERTY_LINEARIZABLE)
    return self->history.n_answers > 0;
  if (self->logs.is_unknown)
    return ((ELECTOR_LOG_PROPERTIES | BIT (WRITES)) >> property & 1) == 0;
  if (property == ELECTOR_PROPERTY_WRITES && self->protocol->has_unseen_log)
    return FALSE;
  if (property == ELECTOR_PROPERTY_WRITES)
    return !self->has_hidden_write && (!self->protocol->answers_writes || elector_protocol_shows_log (self->protocol));
  if (property == ELECTOR_PROPERTY_LOG_MATCHING)
    return self->logs.store.newest != NULL;
  return (ELECTOR_LOG_PROPERTIES >> property & 1) == 0 || self->logs.commits->len > 0;
}
