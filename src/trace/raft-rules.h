/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the first step of a run that breaks a rule of Raft: Figure 2 in Ongaro and Ousterhout, "In Search of an
 * Understandable Consensus Algorithm", 2014.
 *
 * Programs name their messages and fields freely, so a message is judged by what its sender held when it sent it. The
 * rules are narrower than the figure: a deviation that correct implementations are known to make is not marked. */

#pragma once

#include "trace/steps.h"

typedef enum
{
  ELECTOR_RAFT_NO_RULE,
  ELECTOR_RAFT_PERSIST_TERM,
  ELECTOR_RAFT_PERSIST_VOTE,
  ELECTOR_RAFT_PERSIST_LOG,
  ELECTOR_RAFT_TERM_ORDER,
  ELECTOR_RAFT_HIGHER_TERM,
  ELECTOR_RAFT_STALE_REQUEST,
  ELECTOR_RAFT_VOTE_ONCE,
  ELECTOR_RAFT_UP_TO_DATE,
  ELECTOR_RAFT_STALE_VOTE,
  ELECTOR_RAFT_DUPLICATE_VOTE,
  ELECTOR_RAFT_VOTE_MAJORITY,
  ELECTOR_RAFT_FOLLOW_LEADER,
  ELECTOR_RAFT_ELECTION_TIMER,
  ELECTOR_RAFT_LEADER_APPEND,
  ELECTOR_RAFT_CONSISTENCY_CHECK,
  ELECTOR_RAFT_COPY_ENTRIES,
  ELECTOR_RAFT_DELETE_CONFLICTS,
  ELECTOR_RAFT_COMMIT_LIMIT,
  ELECTOR_RAFT_STALE_REPLY,
  ELECTOR_RAFT_STALE_MATCH,
  ELECTOR_RAFT_REJECTED_ENTRIES,
  ELECTOR_RAFT_REPLICA_MAJORITY,
  ELECTOR_RAFT_OLD_TERM_COMMIT,
  ELECTOR_RAFT_EARLY_RESPONSE,
  ELECTOR_RAFT_N_RULES
} ElectorRaftRule;

typedef struct
{
  ElectorRaftRule rule;
  const ElectorRunStep *step;
  char *text;          /* what the node did, translated */
  GPtrArray *evidence; /* the earlier ElectorRunStep items that show it */
} ElectorRaftBreach;

/* Returns whether a step breaks a rule. With only_safety, the rules that serve only liveness are left out. */
gboolean elector_raft_breach_find (ElectorRaftBreach *self, const ElectorSteps *steps, gboolean only_safety);

void elector_raft_breach_clear (ElectorRaftBreach *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorRaftBreach, elector_raft_breach_clear)

/* Returns the stable name of a rule, like "vote-once"; NULL for ELECTOR_RAFT_NO_RULE. */
const char *elector_raft_rule_to_id (ElectorRaftRule rule);

/* Returns what the rule demands, translated. */
const char *elector_raft_rule_to_text (ElectorRaftRule rule);
