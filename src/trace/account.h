/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The account of a failure: the steps of a run that the violation depends on, the first one that breaks a rule of Raft,
 * and the state of the nodes at the end. search/guarantees.h makes one for a scenario.
 *
 * An account is immutable, and holds only translated text and numbers, so it outlives the run and its program. Its text
 * may quote the program, and is not escaped. */

#pragma once

#include "base/json.h"
#include "trace/raft-rules.h"

typedef struct
{
  guint number;   /* from 1; 0 for a remark, such as one that stands for omitted steps */
  guint position; /* of the event in the trace of the scenario */
  ElectorTime time;
  char *text;
  gboolean is_marked;
  guint line; /* of a Python program, from 1: the one that matters most in this step; or 0 */
} ElectorAccountStep;

typedef struct
{
  GArray *steps;        /* of ElectorAccountStep, in the order of the run */
  ElectorRaftRule rule; /* that the marked step breaks; ELECTOR_RAFT_NO_RULE if no step is marked */
  char *breach;         /* "Node 2, in term 3, counted a vote from term 2."; or NULL */
  char **nodes;         /* a line for each node at the end, with its log */
  gboolean has_logs;    /* Those lines show logs. */
  guint n_ticks;        /* timers that the scenario fires, and that only pass the time; they are not faults */
  char *heading;        /* above the steps, if the algorithm has its own words for it; or NULL */
} ElectorAccount;

/* What kind of failure a run shows. */
typedef enum
{
  ELECTOR_SYMPTOM_EVENT,   /* Something happens that must not. */
  ELECTOR_SYMPTOM_STALL,   /* Something fails to happen in time. */
  ELECTOR_SYMPTOM_FLOOD,   /* Messages or steps multiply. */
  ELECTOR_SYMPTOM_UNKNOWN, /* an event or a stall, which the end of the run tells apart */
} ElectorSymptom;

/* The trace ends with the violation. property is ELECTOR_N_PROPERTIES if something else is violated, like progress.
 * is_raft says whether the rules of Raft apply. */
ElectorAccount *elector_account_new (ElectorTrace *trace, const ElectorRunDetails *details, ElectorProperty property,
                                     ElectorSymptom symptom, gboolean is_raft);

ElectorAccount *elector_account_ref (ElectorAccount *self);
void elector_account_unref (ElectorAccount *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorAccount, elector_account_unref)

/* Returns the account as lines of plain text. */
char **elector_account_format (const ElectorAccount *self);

/* NULL is null. Positions and lines are not kept. */
json_t *elector_account_to_json (const ElectorAccount *self);
ElectorAccount *elector_account_new_from_json (const json_t *object);
