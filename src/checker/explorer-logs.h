/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The history variables behind the log properties and "writes".
 *
 * The search without a bound on messages has no state outside the nodes. So each node carries its whole log, what it
 * has committed in each term, and the writes that it has accepted. A search keeps only those that its properties read.
 * They follow the extra timers of an ElectorModelNode, and survive a crash.
 *
 * An algorithm may report only the length and last term of a log. A leader's messages then carry its log too. That
 * multiplies the messages that the machines are tried with, so they are first built without it. */

#pragma once

#include "explorer-model.h"

/* What the properties can see of a node's history variables. Equal marks stand for equal contents. */
typedef struct
{
  guint64 log;     /* its log, and its term if it leads; 0 if no property reads them now */
  guint64 history; /* its commits and accepted writes; 0 if there are none */
} ElectorModelLogMarks;

/* Sets model->logs. The run that the search begins with has been played. */
void elector_model_logs_plan (ElectorModel *model);

/* These change a node, with the model's mutex held. If a log does not fit or is unknown, they set model->too_many. */
void elector_model_logs_begin (ElectorModel *model, ElectorModelNode *node, guint index);
void elector_model_logs_apply (ElectorModel *model, ElectorModelNode *node, const ElectorRecord *effect,
                               const ElectorModelMessage *message);
void elector_model_logs_accept (ElectorModel *model, ElectorModelNode *node, guint position);

/* Likewise. Returns the index that commit-majority has to be checked for, or 0. */
guint elector_model_logs_commit (ElectorModel *model, ElectorModelNode *node, guint32 index);

/* Gives a message, which has room for it, the log of its sender if the receiver will need that. */
void elector_model_logs_attach (const ElectorModel *model, const ElectorModelNode *node, ElectorModelMessage *message);

ElectorModelLogMarks elector_model_logs_get_marks (const ElectorModel *model, const ElectorModelNode *node);

/* Returns the log properties, and "writes", that a state violates. commit-majority concerns a step, so it is not among
 * them. nodes are the views of the state, without logs. */
guint32 elector_model_logs_judge (const ElectorModel *model, const guint16 *words, const ElectorNodeView *nodes);

/* Whether a node, counted from 0, violates commit-majority if the step that led to a state commits an index. */
gboolean elector_model_logs_commits_early (const ElectorModel *model, const guint16 *words, guint node, guint index);
