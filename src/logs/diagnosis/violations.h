/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Violations of safety properties. Only what the members' own lines state counts; nothing is inferred. */

#pragma once

#include "logs/diagnosis/leadership.h"

typedef enum
{
  ELECTOR_VIOLATION_TWO_LEADERS, /* two members won the same term */
  ELECTOR_VIOLATION_DOUBLE_VOTE, /* a member granted its vote to two candidates in one term */
  ELECTOR_VIOLATION_TWO_HOLDERS, /* a member acquired the lock before the previous holder gave it up */
} ElectorViolationKind;

typedef struct
{
  ElectorViolationKind kind;
  guint32 term; /* or 0 */
  const ElectorFact *evidence[2];
} ElectorViolation;

GArray *elector_violations_find (const ElectorLeadership *leadership);
const char *elector_violation_kind_to_id (ElectorViolationKind kind);
