/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The hints of a check, and the choice of one that fits a failure. */

#pragma once

#include "base/key-reader.h"
#include "search/fuzzer.h"
#include "trace/raft-rules.h"

/* How a run violates a requirement. The first symptoms are the properties, with their numbers. */
typedef enum
{
  ELECTOR_HINT_NO_LEADER = ELECTOR_N_PROPERTIES,
  ELECTOR_HINT_DEAD_LEADER,  /* A node follows one that is down. */
  ELECTOR_HINT_TWO_LEADERS,  /* Two nodes lead that can reach each other. */
  ELECTOR_HINT_WRONG_LEADER, /* A node that should not lead does so, or is followed. */
  ELECTOR_HINT_UNINFORMED,   /* A node has no leader, although there is one. */
  ELECTOR_HINT_LEADER_CHANGE,
  ELECTOR_HINT_TERM_DECREASE,
  ELECTOR_HINT_NO_APPEND,     /* No write enters the leader's log. */
  ELECTOR_HINT_MISSING_ENTRY, /* A follower lacks the entry of a write. */
  ELECTOR_HINT_NO_COMMIT,     /* All have the entry, but the leader does not commit it. */
  ELECTOR_HINT_FOLLOWER_COMMIT,
  ELECTOR_HINT_NO_TIMER, /* A case of ELECTOR_HINT_NO_LEADER: no node of the majority has a timer. */
  ELECTOR_HINT_OTHER,
} ElectorHintSymptom;

/* Returns the hints of the reader's current group, followed by the inherited ones, which may be NULL. */
GArray *elector_hints_read (const ElectorKeyReader *reader, const GArray *inherited, GError **error);

gboolean elector_hints_is_key (const char *key);

/* Returns the first hint that fits a failing run, untranslated, or NULL. */
const char *elector_hints_choose (const GArray *hints, ElectorHintSymptom symptom, ElectorScenario *run);

/* Returns the hint for the rule that the marked step of a run breaks, untranslated, or NULL. It takes precedence. */
const char *elector_hints_choose_for_rule (const GArray *hints, ElectorRaftRule rule);
