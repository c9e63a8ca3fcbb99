/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/raft-rules.h"

#include "core/node-ids.h"

#include <glib/gi18n-lib.h>

/* A program may queue a message, and handle it at its next tick. It has ignored its leader only after so many of the
 * leader's messages, over so much time. */
#define N_IGNORED_MESSAGES 3
#define IGNORED_TIME ELECTOR_SEC

typedef ElectorRunStep Step;

static const struct
{
  const char *id;
  const char *text;
} rules[ELECTOR_RAFT_N_RULES] = {
  [ELECTOR_RAFT_PERSIST_TERM] = { "persist-term", N_ ("currentTerm is persistent state, and survives a crash.") },
  [ELECTOR_RAFT_PERSIST_VOTE] = { "persist-vote", N_ ("votedFor is persistent state, and survives a crash.") },
  [ELECTOR_RAFT_PERSIST_LOG] = { "persist-log", N_ ("The log is persistent state, and survives a crash.") },
  [ELECTOR_RAFT_TERM_ORDER] = { "term-order", N_ ("currentTerm never decreases.") },
  [ELECTOR_RAFT_HIGHER_TERM] = { "higher-term",
                                 N_ ("A node that sees a higher term adopts it, and becomes a follower.") },
  [ELECTOR_RAFT_STALE_REQUEST] = { "stale-request", N_ ("A node rejects a request of a term below its own.") },
  [ELECTOR_RAFT_VOTE_ONCE] = { "vote-once", N_ ("A node votes for at most one candidate in a term.") },
  [ELECTOR_RAFT_UP_TO_DATE] = { "up-to-date", N_ ("A node votes only for a candidate whose log is at least as up to "
                                                  "date as its own: by the last term first, and then by length.") },
  [ELECTOR_RAFT_STALE_VOTE] = { "stale-vote", N_ ("A candidate counts only the votes of its current term.") },
  [ELECTOR_RAFT_DUPLICATE_VOTE] = { "duplicate-vote", N_ ("A candidate counts each voter once.") },
  [ELECTOR_RAFT_VOTE_MAJORITY] = { "vote-majority",
                                   N_ ("A candidate leads only with the votes of more than half of all nodes.") },
  [ELECTOR_RAFT_FOLLOW_LEADER] = { "follow-leader", N_ ("A node that hears from the leader of its term follows it.") },
  [ELECTOR_RAFT_ELECTION_TIMER] = { "election-timer", N_ ("A follower starts an election only if it has not heard "
                                                          "from its leader for a whole election timeout.") },
  [ELECTOR_RAFT_LEADER_APPEND] = { "leader-append",
                                   N_ ("A leader changes its log only by appending entries of its current term.") },
  [ELECTOR_RAFT_CONSISTENCY_CHECK] = { "consistency-check",
                                       N_ ("A follower accepts entries only if its log matches the leader’s at "
                                           "prevLogIndex, and replaces entries that conflict with them.") },
  [ELECTOR_RAFT_COPY_ENTRIES] = { "copy-entries", N_ ("A follower appends only the leader’s entries that it lacks, at "
                                                      "their indexes and with their terms.") },
  [ELECTOR_RAFT_DELETE_CONFLICTS] = { "delete-conflicts",
                                      N_ ("A follower deletes entries only from one that conflicts with the leader’s "
                                          "log.") },
  [ELECTOR_RAFT_COMMIT_LIMIT] = { "commit-limit", N_ ("A follower commits no further than leaderCommit, and no further "
                                                      "than its log is known to match the leader’s.") },
  [ELECTOR_RAFT_STALE_REPLY] = { "stale-reply",
                                 N_ ("A leader updates matchIndex only from replies to requests of its current term.") },
  [ELECTOR_RAFT_STALE_MATCH] = { "stale-match", N_ ("A new leader resets every matchIndex to 0.") },
  [ELECTOR_RAFT_REJECTED_ENTRIES] = { "rejected-entries",
                                      N_ ("A leader updates matchIndex only after a successful AppendEntries.") },
  [ELECTOR_RAFT_REPLICA_MAJORITY] = { "replica-majority",
                                      N_ ("A leader commits an entry only when more than half of all nodes have "
                                          "confirmed that they store it.") },
  [ELECTOR_RAFT_OLD_TERM_COMMIT] = { "old-term-commit",
                                     N_ ("A leader commits by counting replicas only an entry of its current term.") },
  [ELECTOR_RAFT_EARLY_RESPONSE] = { "early-response",
                                    N_ ("A leader answers the client only after the entry is committed.") },
};

const char *
elector_raft_rule_to_id (ElectorRaftRule rule)
{
  return rules[rule].id;
}

const char *
elector_raft_rule_to_text (ElectorRaftRule rule)
{
  return rule != ELECTOR_RAFT_NO_RULE ? _ (rules[rule].text) : NULL;
}

typedef struct
{
  const ElectorSteps *steps;
  ElectorRaftBreach *breach;
  guint n_nodes;
  gboolean reports_votes;
  gboolean knows_logs;
  GPtrArray *wins;     /* all steps of the run in which a node becomes the leader */
  GPtrArray *grants;   /* the steps so far in which a node has voted */
  GPtrArray *commits;  /* the steps so far in which a node has committed something that none had */
  const Step **latest; /* by node: its last step before the present one */
} Checker;

/* Marks a step, unless it is marked already. */
static G_GNUC_PRINTF (4, 5) void mark (Checker *self, const Step *step, ElectorRaftRule rule, const char *format, ...);

static void
mark (Checker *self, const Step *step, ElectorRaftRule rule, const char *format, ...)
{
  va_list arguments;

  if (self->breach->step != NULL)
    return;
  va_start (arguments, format);
  self->breach->text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  self->breach->rule = rule;
  self->breach->step = step;
}

static void
cite (Checker *self, const Step *step)
{
  if (step != NULL)
    g_ptr_array_add (self->breach->evidence, (gpointer) step);
}

static guint
get_id (const Checker *self, guint node)
{
  return elector_config_get_id (self->steps->config, node);
}

/* --- Messages --- */

static gboolean
is_receipt (const Checker *self, const Step *step)
{
  return elector_steps_is_receipt (self->steps, step);
}

static gboolean
leads (const ElectorNodeView *node)
{
  return node->status.role == ELECTOR_ROLE_LEADER;
}

/* Returns the term that the sender of a step's message was in. */
static guint32
get_sender_term (const Step *step)
{
  return step->source->after.status.term;
}

/* Whether a step's message was sent while its sender handled a message of the receiver. */
static gboolean
is_reply (const Checker *self, const Step *step)
{
  return is_receipt (self, step) && is_receipt (self, step->source) && step->source->head.peer == step->node;
}

static gboolean
is_from_leader (const Checker *self, const Step *step)
{
  return is_receipt (self, step) && leads (&step->source->after);
}

/* Whether the node enters a term that no message has told it of. */
static gboolean
starts_term (const Checker *self, const Step *step)
{
  return step->after.status.term > step->before.status.term && step->head.kind != ELECTOR_RECORD_BOOT
         && (!is_receipt (self, step) || get_sender_term (step) < step->after.status.term);
}

/* A candidate requests votes when it starts its term, and may repeat the request on a timer. */
static gboolean
is_vote_request (const Checker *self, const Step *step)
{
  if (!is_receipt (self, step) || leads (&step->source->after))
    return FALSE;
  return starts_term (self, step->source)
         || (step->source->after.status.role == ELECTOR_ROLE_CANDIDATE && !is_receipt (self, step->source));
}

static gboolean
has_voted_for (const ElectorNodeView *node, guint32 term, ElectorNodeId candidate)
{
  return node->ballot.term == term && node->ballot.vote == candidate;
}

/* Whether a step's message grants a vote. It does if the voter reports that vote. It also does if it reads exactly like
 * a message that has made the same candidate the leader, which shows the votes of a program that reports none, unless
 * that message may have been a rejection. */
static gboolean
is_vote (const Checker *self, const Step *step)
{
  if (!is_reply (self, step) || !is_vote_request (self, step->source) || elector_steps_is_rejection (self->steps, step))
    return FALSE;
  if (has_voted_for (&step->source->after, get_sender_term (step->source), step->node))
    return TRUE;
  if ((self->steps->opaque_types >> step->message.type & 1) != 0)
    return FALSE;
  for (guint i = 0; i < self->wins->len; i++)
    {
      const Step *win = self->wins->pdata[i];

      if (win->node == step->node && is_receipt (self, win) && win->message.type == step->message.type
          && win->message.flags == step->message.flags
          && win->message.values[ELECTOR_FIELDS_VALUE] == step->message.values[ELECTOR_FIELDS_VALUE])
        return TRUE;
    }
  return FALSE;
}

/* Returns the step in which the vote arrives that a step has granted, or NULL. */
static const Step *
find_vote_arrival (const Checker *self, const Step *step)
{
  for (guint i = step->index + 1; i < self->steps->items->len && step->has_sent; i++)
    if (elector_steps_get (self->steps, i)->source == step && is_vote (self, elector_steps_get (self->steps, i)))
      return elector_steps_get (self->steps, i);
  return NULL;
}

/* --- Terms and persistence --- */

static void
check_terms (Checker *self, const Step *step)
{
  guint id = get_id (self, step->node);
  guint32 before = step->before.status.term;
  guint32 after = step->after.status.term;

  if (after < before && step->head.kind == ELECTOR_RECORD_RECOVER)
    mark (self, step, ELECTOR_RAFT_PERSIST_TERM, _ ("Node %u recovered in term %u, but had crashed in term %u."), id,
          after, before);
  else if (after < before)
    mark (self, step, ELECTOR_RAFT_TERM_ORDER, _ ("Node %u went back from term %u to term %u."), id, before, after);
  else if (after > before && leads (&step->before) && leads (&step->after) && self->n_nodes > 1)
    mark (self, step, ELECTOR_RAFT_HIGHER_TERM, _ ("Node %u moved from term %u to term %u, and remained the leader."),
          id, before, after);
}

/* An entry need not be on disk before the node has answered a message with it in its log. */
static void
check_recovered_log (Checker *self, const Step *step)
{
  guint32 n_kept = elector_entries_count_common (step->before.log, step->after.log);

  for (const Step *earlier = step->previous; earlier != NULL && n_kept < step->before.log.length;
       earlier = earlier->previous)
    if (earlier->has_sent && elector_entries_count_common (earlier->after.log, step->before.log) > n_kept)
      {
        mark (self, step, ELECTOR_RAFT_PERSIST_LOG, _ ("Node %u recovered without entry %u, which it had stored."),
              get_id (self, step->node), n_kept + 1);
        return;
      }
}

static void
check_leader_term (Checker *self, const Step *step)
{
  gboolean follows = step->after.status.leader == step->head.peer && step->before.status.leader != step->head.peer;
  guint id = get_id (self, step->node);
  guint sender = get_id (self, step->head.peer);

  if (get_sender_term (step) > step->after.status.term && elector_run_step_changes_log (step))
    mark (self, step, ELECTOR_RAFT_HIGHER_TERM,
          _ ("Node %u stored entries from node %u, the leader of term %u, but stayed in term %u."), id, sender,
          get_sender_term (step), step->after.status.term);
  if (get_sender_term (step) >= step->before.status.term)
    return;
  if (follows)
    mark (self, step, ELECTOR_RAFT_STALE_REQUEST,
          _ ("Node %u, in term %u, followed node %u because of a message from term %u."), id, step->before.status.term,
          sender, get_sender_term (step));
  else if (!leads (&step->after) && (elector_run_step_changes_log (step) || step->after.commit > step->before.commit))
    mark (self, step, ELECTOR_RAFT_STALE_REQUEST,
          _ ("Node %u, in term %u, accepted a message that node %u had sent as the leader of term %u."), id,
          step->before.status.term, sender, get_sender_term (step));
}

/* --- Voting --- */

static ElectorNodeId
get_candidate (const Step *grant)
{
  return grant->has_voted                             ? grant->after.ballot.vote
         : grant->head.kind == ELECTOR_RECORD_DELIVER ? grant->head.peer
                                                      : grant->node;
}

/* A second vote in a term is the fault of the step that cleared the first one, if there is such a step. If a program
 * reports no vote and has restarted in between, the run does not show whether it lost the vote or ignored it. */
static void
check_earlier_votes (Checker *self, const Step *step)
{
  guint32 term = step->after.status.term;

  for (guint i = self->grants->len; i-- > 0 && self->breach->step == NULL;)
    {
      const Step *earlier = self->grants->pdata[i];
      const Step *clearing = NULL;
      gboolean has_restarted = FALSE;

      if (earlier->node != step->node || earlier->after.status.term != term
          || get_candidate (earlier) == get_candidate (step))
        continue;
      for (const Step *other = step->previous; other != earlier; other = other->previous)
        {
          clearing = other->clears_vote ? other : clearing;
          has_restarted |= other->head.kind == ELECTOR_RECORD_RECOVER;
        }
      if (has_restarted && !self->reports_votes)
        break;
      cite (self, earlier);
      cite (self, step);
      if (clearing != NULL)
        mark (self, clearing,
              clearing->head.kind == ELECTOR_RECORD_RECOVER ? ELECTOR_RAFT_PERSIST_VOTE : ELECTOR_RAFT_VOTE_ONCE,
              _ ("Node %u forgot its vote for node %u in term %u, and later voted for node %u in the same term."),
              get_id (self, step->node), get_id (self, get_candidate (earlier)), term,
              get_id (self, get_candidate (step)));
      else
        mark (self, step, ELECTOR_RAFT_VOTE_ONCE,
              _ ("Node %u voted for node %u in term %u, although it had already voted for node %u."),
              get_id (self, step->node), get_id (self, get_candidate (step)), term,
              get_id (self, get_candidate (earlier)));
    }
  g_ptr_array_add (self->grants, (gpointer) step);
}

static void
check_candidate_log (Checker *self, const Step *step)
{
  ElectorEntries own = step->before.log;
  ElectorEntries other = step->source->after.log;
  guint32 own_term = elector_entries_get_term (own, own.length);
  guint32 other_term = elector_entries_get_term (other, other.length);

  if (self->knows_logs && (other_term != own_term ? other_term < own_term : other.length < own.length))
    mark (self, step, ELECTOR_RAFT_UP_TO_DATE,
          _ ("Node %u voted for node %u, whose log (last term %u, length %u) was behind its own (last term %u, "
             "length %u)."),
          get_id (self, step->node), get_id (self, step->head.peer), other_term, other.length, own_term, own.length);
}

/* Some programs also set their vote when they hear from a leader. That grants nothing. */
static void
check_vote (Checker *self, const Step *step)
{
  gboolean is_reported = step->has_voted && step->after.ballot.vote == step->head.peer;

  if (step->has_voted ? step->after.ballot.vote == step->node
                      : !self->reports_votes && starts_term (self, step) && !is_receipt (self, step))
    check_earlier_votes (self, step);
  else if (is_vote_request (self, step)
           && (is_reported
               || (!step->has_voted && !has_voted_for (&step->before, step->after.status.term, step->head.peer)
                   && find_vote_arrival (self, step) != NULL)))
    {
      if (get_sender_term (step) < step->before.status.term)
        mark (self, step, ELECTOR_RAFT_STALE_REQUEST, _ ("Node %u, in term %u, granted a vote request from term %u."),
              get_id (self, step->node), step->before.status.term, get_sender_term (step));
      else if (get_sender_term (step) > step->after.status.term)
        mark (self, step, ELECTOR_RAFT_HIGHER_TERM, _ ("Node %u granted a vote for term %u, but stayed in term %u."),
              get_id (self, step->node), get_sender_term (step), step->after.status.term);
      check_earlier_votes (self, step);
      check_candidate_log (self, step);
    }
}

/* --- Winning --- */

/* Whether a candidate may count a message as a vote in a term. In doubt it may. */
static gboolean
may_count (const Checker *self, const Step *step, guint32 term)
{
  if (!is_receipt (self, step))
    return FALSE;
  if (has_voted_for (&step->source->after, term, step->node))
    return TRUE;
  if (is_reply (self, step) && is_vote_request (self, step->source))
    return get_sender_term (step->source) == term
           && (is_vote (self, step) || (!self->reports_votes && !elector_steps_is_rejection (self->steps, step)));
  return !self->reports_votes && get_sender_term (step) == term && !is_reply (self, step)
         && !is_vote_request (self, step) && !is_from_leader (self, step);
}

/* What a new leader has received since it last booted or recovered. */
typedef struct
{
  guint n_votes; /* of its term, from different nodes, with its own */
  const Step *duplicate;
  const Step *stale; /* the last vote of an earlier term, from a node that has given it none in this term */
  gboolean has_own_vote;
  gboolean wins_on_duplicate;
} Tally;

static Tally
count_votes (Checker *self, const Step *win)
{
  guint32 term = win->after.status.term;
  g_autofree guint *counts = g_new0 (guint, self->n_nodes + 1);
  Tally tally = { .has_own_vote = win->after.ballot.term != term || win->after.ballot.vote == win->node };

  tally.n_votes = tally.has_own_vote;
  for (const Step *step = win; step != NULL && step->after.status.term == term; step = step->previous)
    if (may_count (self, step, term))
      {
        tally.n_votes += counts[step->head.peer] == 0;
        if (++counts[step->head.peer] > 1 && is_vote (self, step))
          tally.duplicate = step;
      }
  tally.wins_on_duplicate = is_vote (self, win) && counts[win->head.peer] > 1;
  for (const Step *step = win; step != NULL && step->head.kind != ELECTOR_RECORD_RECOVER && tally.stale == NULL;
       step = step->previous)
    if (is_vote (self, step) && get_sender_term (step->source) < term && (step == win || counts[step->head.peer] == 0))
      tally.stale = step;
  return tally;
}

/* Whether a candidate of this run has held so many votes of its term without winning. If so, a node that wins with that
 * many has counted something else too. If not, the program's quorum may just be too small. */
static gboolean
has_waited_with_votes (Checker *self, guint n_votes)
{
  for (guint i = 0; i < self->steps->items->len && n_votes > 1; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);

      if (step->node != ELECTOR_NO_NODE && step->after.status.role == ELECTOR_ROLE_CANDIDATE && is_vote (self, step)
          && count_votes (self, step).n_votes >= n_votes)
        return TRUE;
    }
  return FALSE;
}

/* The trace proves that the votes were too few. It proves which vote was miscounted only if the node wins on that
 * message, or if the quorum's size is not at fault. */
static void
check_win (Checker *self, const Step *win)
{
  Tally tally = count_votes (self, win);
  guint id = get_id (self, win->node);
  guint32 term = win->after.status.term;
  g_autofree char *shortfall = NULL;
  gboolean has_miscounted = FALSE;

  if (elector_is_majority (tally.n_votes, self->n_nodes))
    return;
  has_miscounted = has_waited_with_votes (self, tally.n_votes) && (tally.stale == NULL || tally.duplicate == NULL);
  shortfall = g_strdup_printf (_ ("Node %u became the leader of term %u with the votes of only %u of %u nodes."), id,
                               term, tally.n_votes, self->n_nodes);
  cite (self, tally.stale);
  cite (self, tally.duplicate);
  if (tally.stale == win)
    mark (self, win, ELECTOR_RAFT_STALE_VOTE, _ ("Node %u, in term %u, counted a vote from term %u."), id, term,
          get_sender_term (win->source));
  else if (is_receipt (self, win) && elector_steps_is_rejection (self->steps, win))
    /* Translators: here and below, %s is a sentence that says what a node did */
    mark (self, win, ELECTOR_RAFT_VOTE_MAJORITY, _ ("%s It did so on a rejection from node %u."), shortfall,
          get_id (self, win->head.peer));
  else if (tally.duplicate != NULL)
    mark (
        self, win, has_miscounted || tally.wins_on_duplicate ? ELECTOR_RAFT_DUPLICATE_VOTE : ELECTOR_RAFT_VOTE_MAJORITY,
        _ ("%s The vote of node %u had arrived more than once."), shortfall, get_id (self, tally.duplicate->head.peer));
  else if (tally.stale != NULL)
    mark (self, win, has_miscounted ? ELECTOR_RAFT_STALE_VOTE : ELECTOR_RAFT_VOTE_MAJORITY,
          _ ("%s Node %u had voted for it only in term %u."), shortfall, get_id (self, tally.stale->head.peer),
          get_sender_term (tally.stale->source));
  else if (!tally.has_own_vote)
    mark (self, win, ELECTOR_RAFT_VOTE_MAJORITY, _ ("%s It had given its own vote to node %u."), shortfall,
          get_id (self, win->after.ballot.vote));
  else
    mark (self, win, ELECTOR_RAFT_VOTE_MAJORITY, "%s", shortfall);
}

/* --- Logs --- */

/* Returns the last step so far in which the sender of a message led the term in which it sent it. A leader's log only
 * grows, so this is the most that a follower can know of it. */
static const Step *
find_leader_state (const Checker *self, const Step *step)
{
  const Step *state = self->latest[step->head.peer];

  while (state != step->source && (!leads (&state->after) || state->after.status.term != get_sender_term (step)))
    state = state->previous;
  return state;
}

static void
check_leader_log (Checker *self, const Step *step)
{
  guint32 n_kept = elector_entries_count_common (step->before.log, step->after.log);
  guint32 term = elector_entries_get_term (step->after.log, n_kept + 1);
  guint id = get_id (self, step->node);

  if (n_kept < step->before.log.length)
    mark (self, step, ELECTOR_RAFT_LEADER_APPEND,
          _ ("Node %u, the leader of term %u, deleted or changed its entry %u."), id, step->after.status.term,
          n_kept + 1);
  else if (term != step->after.status.term)
    mark (self, step, ELECTOR_RAFT_LEADER_APPEND, _ ("Node %u, the leader of term %u, appended an entry of term %u."),
          id, step->after.status.term, term);
}

static void
check_follower_log (Checker *self, const Step *step)
{
  ElectorEntries leader = find_leader_state (self, step)->after.log;
  ElectorEntries log = step->after.log;
  guint32 n_kept = elector_entries_count_common (step->before.log, log);
  guint32 wrong = elector_entries_count_common (log, leader) + 1;
  guint id = get_id (self, step->node);
  guint sender = get_id (self, step->head.peer);

  if (n_kept < elector_entries_count_common (step->before.log, leader))
    mark (self, step, ELECTOR_RAFT_DELETE_CONFLICTS,
          _ ("Node %u deleted entry %u, although it matched the log of its leader, node %u."), id, n_kept + 1, sender);
  else if (log.length > n_kept && wrong <= n_kept)
    mark (self, step, ELECTOR_RAFT_CONSISTENCY_CHECK,
          _ ("Node %u stored entry %u from node %u, although their logs differ at index %u."), id, n_kept + 1, sender,
          wrong);
  else if (log.length > n_kept && wrong <= log.length && wrong > leader.length)
    mark (self, step, ELECTOR_RAFT_COPY_ENTRIES,
          _ ("Node %u stored an entry at index %u, where its leader, node %u, has none."), id, wrong, sender);
  else if (log.length > n_kept && wrong <= log.length)
    mark (self, step, ELECTOR_RAFT_COPY_ENTRIES,
          _ ("Node %u stored an entry of term %u at index %u, where its leader, node %u, has one of term %u."), id,
          elector_entries_get_term (log, wrong), wrong, sender, elector_entries_get_term (leader, wrong));
}

/* --- Commits --- */

/* Whether some node has committed these entries before. Entries of term 0 are those that all logs begin with. */
static gboolean
is_known_commit (const Checker *self, ElectorEntries entries)
{
  for (guint i = self->commits->len; i-- > 0;)
    {
      const ElectorNodeView *node = &((const Step *) self->commits->pdata[i])->after;

      if (node->commit >= entries.length && elector_entries_count_common (node->log, entries) == entries.length)
        return TRUE;
    }
  return elector_entries_get_term (entries, entries.length) == 0;
}

/* What a leader has received, from nodes that do not store an entry, that it may have taken for a confirmation. */
typedef struct
{
  const Step *stale;     /* a reply to a request of an earlier term that arrived in this one */
  const Step *old_match; /* a reply that arrived while it led an earlier term, from a log that was long enough */
  const Step *rejection;
} Suspects;

/* Looks back from a step of the leader. stores is by node. Of a node's replies, the first is the one that was news. */
static Suspects
find_suspects (const Checker *self, const Step *last, guint32 index, const gboolean *stores)
{
  guint32 term = last->after.status.term;
  Suspects found = { 0 };

  for (const Step *step = last; step != NULL && step->head.kind != ELECTOR_RECORD_RECOVER; step = step->previous)
    {
      const Step **suspect = NULL;

      if (!is_reply (self, step) || !is_from_leader (self, step->source) || stores[step->head.peer]
          || !leads (&step->before))
        continue;
      if (elector_steps_is_rejection (self->steps, step))
        suspect = step->after.status.term == term ? &found.rejection : NULL;
      else if (step->source->after.log.length >= index && get_sender_term (step->source) < term)
        suspect = step->after.status.term == term ? &found.stale : &found.old_match;
      if (suspect != NULL
          && (*suspect == NULL
              || (*suspect != last && (*suspect)->head.peer == step->head.peer
                  && (*suspect)->after.status.term == step->after.status.term)))
        *suspect = step;
    }
  return found;
}

/* Whether no message of a step's type changes a log in this run, although messages of another type do. */
static gboolean
is_bare_heartbeat (const Checker *self, const Step *step)
{
  gboolean has_other = FALSE;

  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *other = elector_steps_get (self->steps, i);

      if (!is_receipt (self, other) || leads (&other->after) || !elector_run_step_changes_log (other))
        continue;
      if (other->message.type == step->message.type)
        return FALSE;
      has_other = TRUE;
    }
  return has_other;
}

/* A follower cannot check a heartbeat that has no previous entry. The leader then limits the commit index that it sends
 * to the follower's matchIndex, as etcd does, so a wrong matchIndex shows here. */
static void
blame_match_index (Checker *self, const Step *step, guint32 index)
{
  g_autofree gboolean *stores = g_new (gboolean, self->n_nodes + 1);
  guint id = get_id (self, step->node);
  guint leader = get_id (self, step->head.peer);
  Suspects found;

  for (guint node = 0; node <= self->n_nodes; node++)
    stores[node] = node != step->node;
  found = find_suspects (self, step->source, index, stores);
  if (found.stale != NULL)
    mark (self, step->source, ELECTOR_RAFT_STALE_REPLY,
          _ ("Node %u, in term %u, told node %u to commit entry %u, where their logs differ. Node %u had confirmed "
             "that index only in term %u."),
          leader, get_sender_term (step), id, index, id, get_sender_term (found.stale->source));
  else if (found.old_match != NULL)
    mark (self, step->source, ELECTOR_RAFT_STALE_MATCH,
          _ ("Node %u, in term %u, told node %u to commit entry %u, where their logs differ. Node %u had confirmed "
             "that index only in term %u."),
          leader, get_sender_term (step), id, index, id, found.old_match->after.status.term);
  cite (self, found.stale != NULL ? found.stale : found.old_match);
  cite (self, step);
}

static void
check_follower_commit (Checker *self, const Step *step)
{
  const ElectorNodeView *leader = &find_leader_state (self, step)->after;
  guint32 n_common = elector_entries_count_common (step->after.log, leader->log);
  guint id = get_id (self, step->node);

  if (n_common < step->after.commit && is_bare_heartbeat (self, step))
    blame_match_index (self, step, n_common + 1);
  if (n_common < step->after.commit)
    mark (self, step, ELECTOR_RAFT_COMMIT_LIMIT,
          _ ("Node %u committed its entry %u, of term %u, which its leader, node %u, does not have."), id, n_common + 1,
          elector_entries_get_term (step->after.log, n_common + 1), get_id (self, step->head.peer));
  else
    mark (self, step, ELECTOR_RAFT_COMMIT_LIMIT,
          _ ("Node %u committed entry %u, although its leader, node %u, had not."), id, step->after.commit,
          get_id (self, step->head.peer));
}

/* Returns how many nodes stored the entry that a leader commits when they sent it a message of this term. The leader
 * counts too. Sets stores, by node. */
static guint
count_replicas (const Checker *self, const Step *commit, guint32 index, gboolean *stores)
{
  guint32 term = commit->after.status.term;
  guint n_replicas = 1;

  for (const Step *step = commit; step != NULL && step->after.status.term == term && step->after.log.length >= index;
       step = step->previous)
    if (is_receipt (self, step) && !stores[step->head.peer] && get_sender_term (step) == term
        && elector_entries_count_common (step->source->after.log, commit->after.log) >= index)
      {
        stores[step->head.peer] = TRUE;
        n_replicas++;
      }
  return n_replicas;
}

/* Whether a leader of this run has left an entry of its term uncommitted when so many nodes had confirmed it. If so, a
 * leader that commits with that many has counted something else too. */
static gboolean
has_waited_with_replicas (const Checker *self, guint n_replicas)
{
  for (guint i = 0; i < self->steps->items->len; i++)
    {
      const Step *step = elector_steps_get (self->steps, i);
      guint32 length = step->after.log.length;
      g_autofree gboolean *stores = NULL;

      if (step->node == ELECTOR_NO_NODE || !leads (&step->after) || !is_reply (self, step)
          || step->after.commit >= length
          || elector_entries_get_term (step->after.log, length) != step->after.status.term)
        continue;
      stores = g_new0 (gboolean, self->n_nodes + 1);
      if (count_replicas (self, step, length, stores) >= n_replicas)
        return TRUE;
    }
  return FALSE;
}

/* The trace proves that the replicas were too few, but a program's matchIndex is not visible. A narrower rule is named
 * only if the leader commits on the message that it must not count, or if the quorum's size is not at fault and one
 * kind of message is the only suspect. Otherwise the sentence only adds what the leader had received. */
static void
blame_replicas (Checker *self, const Step *step, guint n_replicas, const gboolean *stores)
{
  guint id = get_id (self, step->node);
  guint32 term = step->after.status.term;
  guint32 index = step->after.commit;
  Suspects found = find_suspects (self, step, index, stores);
  gboolean is_sure = (found.stale != NULL) + (found.old_match != NULL) + (found.rejection != NULL) == 1
                     && has_waited_with_replicas (self, n_replicas);
  g_autofree char *shortfall =
      g_strdup_printf (_ ("Node %u committed entry %u in term %u, when only %u of %u nodes had confirmed it."), id,
                       index, term, n_replicas, self->n_nodes);

  if (found.stale == step)
    mark (self, step, ELECTOR_RAFT_STALE_REPLY,
          _ ("Node %u, in term %u, committed entry %u on a reply to a request from term %u."), id, term, index,
          get_sender_term (step->source));
  else if (found.rejection == step)
    mark (self, step, ELECTOR_RAFT_REJECTED_ENTRIES, _ ("%s It did so on a rejection from node %u."), shortfall,
          get_id (self, step->head.peer));
  else if (is_receipt (self, step) && !stores[step->head.peer])
    mark (self, step, ELECTOR_RAFT_REPLICA_MAJORITY,
          _ ("%s It did so on a message from node %u, whose log matched its own only up to index %u."), shortfall,
          get_id (self, step->head.peer), elector_entries_count_common (step->source->after.log, step->after.log));
  else if (found.stale != NULL)
    mark (self, step, is_sure ? ELECTOR_RAFT_STALE_REPLY : ELECTOR_RAFT_REPLICA_MAJORITY,
          _ ("%s In this term, it had received a reply of node %u from term %u."), shortfall,
          get_id (self, found.stale->head.peer), get_sender_term (found.stale->source));
  else if (found.old_match != NULL)
    mark (self, step, is_sure ? ELECTOR_RAFT_STALE_MATCH : ELECTOR_RAFT_REPLICA_MAJORITY,
          _ ("%s Node %u had confirmed that index only in term %u."), shortfall,
          get_id (self, found.old_match->head.peer), found.old_match->after.status.term);
  else if (found.rejection != NULL)
    mark (self, step, is_sure ? ELECTOR_RAFT_REJECTED_ENTRIES : ELECTOR_RAFT_REPLICA_MAJORITY,
          _ ("%s Node %u had sent a rejection."), shortfall, get_id (self, found.rejection->head.peer));
  else
    mark (self, step, ELECTOR_RAFT_REPLICA_MAJORITY, "%s", shortfall);
  cite (self, found.stale != NULL ? found.stale : found.old_match != NULL ? found.old_match : found.rejection);
}

/* An entry of an earlier term is safe if all nodes store it (section 5.4.2). */
static void
check_leader_commit (Checker *self, const Step *step)
{
  g_autofree gboolean *stores = g_new0 (gboolean, self->n_nodes + 1);
  guint n_replicas = count_replicas (self, step, step->after.commit, stores);
  guint32 entry_term = elector_entries_get_term (step->after.log, step->after.commit);

  if (!elector_is_majority (n_replicas, self->n_nodes))
    blame_replicas (self, step, n_replicas, stores);
  else if (entry_term < step->after.status.term && n_replicas < self->n_nodes)
    mark (self, step, ELECTOR_RAFT_OLD_TERM_COMMIT,
          _ ("Node %u, in term %u, committed entry %u of term %u without an entry of its own term."),
          get_id (self, step->node), step->after.status.term, step->after.commit, entry_term);
}

static void
check_commit (Checker *self, const Step *step)
{
  if (is_known_commit (self, elector_entries_get_prefix (step->after.log, step->after.commit)))
    return;
  if (leads (&step->after))
    check_leader_commit (self, step);
  else if (is_from_leader (self, step))
    check_follower_commit (self, step);
  g_ptr_array_add (self->commits, (gpointer) step);
}

static void
check_log (Checker *self, const Step *step)
{
  gboolean has_changed = elector_run_step_changes_log (step);

  if (has_changed && step->head.kind == ELECTOR_RECORD_RECOVER)
    check_recovered_log (self, step);
  else if (has_changed && leads (&step->after))
    check_leader_log (self, step);
  else if (has_changed && is_from_leader (self, step))
    check_follower_log (self, step);
  if (step->after.commit > step->before.commit && self->breach->step == NULL)
    check_commit (self, step);
  if (step->has_accepted_uncommitted && self->n_nodes > 1)
    mark (self, step, ELECTOR_RAFT_EARLY_RESPONSE, _ ("Node %u accepted a write that was not committed."),
          get_id (self, step->node));
}

/* --- Liveness --- */

/* Whether the node has got a heartbeat of a term that is not below its own, and does not follow the sender. */
static gboolean
ignores_leader (const Checker *self, const Step *step)
{
  return is_from_leader (self, step) && !is_receipt (self, step->source)
         && get_sender_term (step) >= step->after.status.term
         && (get_sender_term (step) > step->after.status.term || step->after.status.leader != step->head.peer);
}

static void
check_obedience (Checker *self, const Step *step)
{
  const Step *first = step;
  guint n_ignored = 0;
  gboolean is_behind = get_sender_term (step) > step->after.status.term;

  for (const Step *earlier = step; earlier != NULL && earlier->head.kind != ELECTOR_RECORD_RECOVER
                                   && (is_behind ? earlier->after.status.term < get_sender_term (step)
                                                 : earlier->after.status.term == get_sender_term (step)
                                                       && earlier->after.status.leader != step->head.peer);
       earlier = earlier->previous)
    if (ignores_leader (self, earlier) && get_sender_term (earlier) == get_sender_term (step))
      {
        first = earlier;
        n_ignored++;
      }
  if (n_ignored < N_IGNORED_MESSAGES || step->head.time - first->head.time < IGNORED_TIME)
    return;
  if (is_behind)
    mark (self, first, ELECTOR_RAFT_HIGHER_TERM,
          _ ("Node %u heard from node %u, the leader of term %u, and stayed in term %u."), get_id (self, step->node),
          get_id (self, step->head.peer), get_sender_term (step), first->after.status.term);
  else
    mark (self, first, ELECTOR_RAFT_FOLLOW_LEADER,
          _ ("Node %u heard from node %u, the leader of its term %u, and did not follow it."),
          get_id (self, step->node), get_id (self, step->head.peer), get_sender_term (step));
}

static gboolean
sets_timer (const Checker *self, const Step *step, guint timer)
{
  for (guint i = step->position; i < step->end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->steps->trace, i);

      if (record->kind == ELECTOR_RECORD_SET_TIMER && record->detail == timer)
        return TRUE;
    }
  return FALSE;
}

/* A program's timeout is not visible, and its timer may only look at a clock. But every timeout is longer than the time
 * between two heartbeats. So a node has timed out too early if its leader has been silent for less than that. */
static void
check_election_timer (Checker *self, const Step *step)
{
  const Step *last = NULL;
  const Step *later = NULL;
  ElectorTime interval = ELECTOR_NEVER;

  if ((self->steps->config->protocol->quiet_timers >> step->head.detail & 1) != 0)
    return;
  for (const Step *earlier = step->previous; earlier != NULL && !sets_timer (self, earlier, step->head.detail);
       earlier = earlier->previous)
    if (is_from_leader (self, earlier) && !is_receipt (self, earlier->source)
        && earlier->head.peer == step->before.status.leader && get_sender_term (earlier) == step->before.status.term)
      {
        if (later != NULL)
          interval = MIN (interval, ABS (later->source->head.time - earlier->source->head.time));
        last = last != NULL ? last : earlier;
        later = earlier;
      }
  if (interval == ELECTOR_NEVER || last->source->head.time == last->head.time
      || step->head.time - last->head.time >= interval)
    return;
  cite (self, last);
  mark (self, step, ELECTOR_RAFT_ELECTION_TIMER,
        _ ("Node %u timed out, because messages from its leader, node %u, had not restarted its timer."),
        get_id (self, step->node), get_id (self, last->head.peer));
}

/* --- The run --- */

static void
check_step (Checker *self, const Step *step, gboolean only_safety)
{
  check_terms (self, step);
  if (is_from_leader (self, step))
    check_leader_term (self, step);
  check_vote (self, step);
  if (elector_run_step_wins (step) && self->breach->step == NULL)
    check_win (self, step);
  if (self->knows_logs)
    check_log (self, step);
  if (!only_safety && ignores_leader (self, step))
    check_obedience (self, step);
  if (!only_safety && step->head.kind == ELECTOR_RECORD_TIMER && starts_term (self, step))
    check_election_timer (self, step);
}

gboolean
elector_raft_breach_find (ElectorRaftBreach *self, const ElectorSteps *steps, gboolean only_safety)
{
  guint32 fields = steps->config->protocol->fields;
  g_autoptr (GPtrArray) wins = g_ptr_array_new ();
  g_autoptr (GPtrArray) grants = g_ptr_array_new ();
  g_autoptr (GPtrArray) commits = g_ptr_array_new ();
  g_autofree const Step **latest = g_new0 (const Step *, steps->config->n_nodes + 1);
  Checker checker = {
    .steps = steps,
    .breach = self,
    .n_nodes = steps->config->n_nodes,
    .reports_votes = (fields >> ELECTOR_FIELD_VOTE & 1) != 0,
    .knows_logs = (fields >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0 && !steps->final.logs.is_unknown,
    .wins = wins,
    .grants = grants,
    .commits = commits,
    .latest = latest,
  };

  *self = (ElectorRaftBreach) { .evidence = g_ptr_array_new () };
  if ((fields >> ELECTOR_FIELD_TERM & 1) == 0)
    return FALSE;
  for (guint i = 0; i < steps->items->len; i++)
    if (elector_run_step_wins (elector_steps_get (steps, i)))
      g_ptr_array_add (wins, steps->items->pdata[i]);
  for (guint i = 0; i < steps->items->len && self->step == NULL; i++)
    {
      const Step *step = elector_steps_get (steps, i);

      if (step->node == ELECTOR_NO_NODE)
        continue;
      if (!step->has_failed)
        check_step (&checker, step, only_safety);
      latest[step->node] = step;
    }
  return self->step != NULL;
}

void
elector_raft_breach_clear (ElectorRaftBreach *self)
{
  g_clear_pointer (&self->text, g_free);
  g_clear_pointer (&self->evidence, g_ptr_array_unref);
}
