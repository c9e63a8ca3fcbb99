/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a lesson, a challenge or the point of a scenario waits for in a run, in the words of their files:
 *
 *   election (a node starts one) · leader · leader 4 (becomes leader) · change (others are in charge than before)
 *   message VICTORY (is sent) · step become-leader · step become-leader 4 (the labeled line runs, at node 4)
 *   flight OK · flight OK 4 (the next such message, from node 4, is half way)
 *   break single-leader (the judge says so) · after 2s
 *   agreed · agreed 4 (one node leads, node 4, and all that are up believe in it)
 *   united 1 (all nodes are up, and agreed on node 1) · leads 1 (it acts as leader while all nodes are up)
 *   leaders 2 (at least so many act as leader at once) · leaderless 2s (nobody does, for so long)
 *   deposed (the last node that acts as leader stops) · answered 5 (a majority has answered candidate 5, yes or no) */

#pragma once

#include "run/elector-run.h"
#include "trace/landmark.h"

typedef enum
{
  ELECTOR_GOAL_LANDMARK,
  ELECTOR_GOAL_FLIGHT,
  ELECTOR_GOAL_AFTER,
  ELECTOR_GOAL_AGREED,
  ELECTOR_GOAL_UNITED,
  ELECTOR_GOAL_LEADS,
  ELECTOR_GOAL_LEADERS,
  ELECTOR_GOAL_LEADERLESS,
  ELECTOR_GOAL_DEPOSED,
  ELECTOR_GOAL_ANSWERED,
  ELECTOR_GOAL_END, /* the last event of a recording. It has no word here, because only a lesson can wait for it. */
} ElectorGoalKind;

typedef struct
{
  ElectorGoalKind kind;
  ElectorLandmark landmark; /* its node is that of every goal */
  guint n;
  ElectorTime duration;
} ElectorGoal;

int elector_lesson_find_message (const ElectorProtocol *protocol, const char *word);

gboolean elector_goal_parse (ElectorGoal *self, const char *text, const ElectorConfig *config, GError **error);
ElectorTime elector_goal_find_in_trace (const ElectorGoal *self, ElectorTrace *trace, guint position, ElectorTime time,
                                        ElectorTime limit);
ElectorTime elector_goal_find (const ElectorGoal *self, ElectorRun *run, guint position, ElectorTime time,
                               ElectorTime limit);
char *elector_goal_format (const ElectorGoal *self, const ElectorConfig *config);
