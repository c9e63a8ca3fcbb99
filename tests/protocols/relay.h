/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A protocol for two nodes with 40 timers, 40 message types and 300 steps, whose tables are made at run time.
 *
 * The nodes pass a baton back and forth: timer k sends message k, and message k starts timer k + 1. Node 1 begins, and
 * it leads when it receives the last message. The rules add bugs. */

#pragma once

#include "core/protocol.h"

#define RELAY_LENGTH 40
#define RELAY_LAST (RELAY_LENGTH - 1)
#define RELAY_N_STEPS 300 /* The last one never runs. */
#define RELAY_QUIET 35    /* The only quiet message type, and the only quiet timer. */

typedef enum
{
  RELAY_RULE_EAGER,     /* The sender of the last message leads too. */
  RELAY_RULE_STAGGERED, /* Instead, each node starts all timers at once, and leads when the last one fires. */
  RELAY_RULE_STRICT,    /* A message from the future, which no run can produce, makes the step fail. */
  RELAY_RULE_FAIL_AT_BOOT,

  /* These make the step fail that receives the last message. */
  RELAY_RULE_FAIL,
  RELAY_RULE_FLOOD,
  RELAY_RULE_BAD_TIMER,
  RELAY_RULE_BAD_STOP,
  RELAY_RULE_BAD_MESSAGE,
  RELAY_RULE_BAD_RECEIVER,
  RELAY_RULE_BAD_STEP,
  RELAY_RULE_BAD_LEADER,
  RELAY_RULE_BAD_ROLE,
  RELAY_RULE_BAD_VALUE,
  RELAY_N_RULES
} RelayRule;

ElectorProtocol relay_make_protocol (void);
