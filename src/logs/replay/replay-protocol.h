/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The protocol of a replayed trace. It extends Raft's messages and timers with steps that say what a log line says and
 * no more: Raft's own steps state vote counts and reasons that logs do not give. */

#pragma once

#include "logs/import/cluster.h"
#include "protocols/raft.h"

/* The head of an event whose trigger is not in the logs. */
#define ELECTOR_REPLAY_TIMER_LOG RAFT_N_TIMERS

typedef enum
{
  ELECTOR_REPLAY_STEP_START,
  ELECTOR_REPLAY_STEP_RESTART,
  ELECTOR_REPLAY_STEP_SIGNAL,
  ELECTOR_REPLAY_STEP_TIMEOUT,
  ELECTOR_REPLAY_STEP_PRE_CAMPAIGN,
  ELECTOR_REPLAY_STEP_CAMPAIGN,
  ELECTOR_REPLAY_STEP_GRANT_PRE_VOTE,
  ELECTOR_REPLAY_STEP_GRANT_VOTE,
  ELECTOR_REPLAY_STEP_REJECT,
  ELECTOR_REPLAY_STEP_STAND_BY_LEADER,
  ELECTOR_REPLAY_STEP_COUNT_PRE_VOTE,
  ELECTOR_REPLAY_STEP_COUNT_VOTE,
  ELECTOR_REPLAY_STEP_REJECTED,
  ELECTOR_REPLAY_STEP_HIGHER_TERM,
  ELECTOR_REPLAY_STEP_LEAD,
  ELECTOR_REPLAY_STEP_LEAD_TERM,
  ELECTOR_REPLAY_STEP_SEEN_LEADING,
  ELECTOR_REPLAY_STEP_INCUMBENT,
  ELECTOR_REPLAY_STEP_FOLLOW,
  ELECTOR_REPLAY_STEP_LOSE_LEADER,
  ELECTOR_REPLAY_STEP_STEP_DOWN,
  ELECTOR_REPLAY_STEP_NO_QUORUM,
  ELECTOR_REPLAY_STEP_LAPSE,
  ELECTOR_REPLAY_STEP_TRANSFER,
  ELECTOR_REPLAY_STEP_TAKE_OVER,
  ELECTOR_REPLAY_STEP_UNREACHABLE,
  ELECTOR_REPLAY_STEP_SLOW_DISK,
  ELECTOR_REPLAY_STEP_LATE_HEARTBEAT,
  ELECTOR_REPLAY_STEP_PAUSE,
  ELECTOR_REPLAY_STEP_RENEWAL_FAILED,
  ELECTOR_REPLAY_N_STEPS
} ElectorReplayStep;

const ElectorProtocol *elector_replay_protocol_get (const ElectorCluster *cluster);

/* Returns the number that a step has in the protocol. */
static inline guint16
elector_replay_step_get_code (ElectorReplayStep step)
{
  return (guint16) (RAFT_N_STEPS + (guint) step);
}
