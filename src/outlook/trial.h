/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A trial plays a fork of a world on without further faults, until the leadership has settled, and then sends a write
 * to each leader. Private to this folder. */

#pragma once

#include "core/node-set.h"
#include "outlook/outlook.h"

/* What trials may still spend. Events make the result reproducible; the deadline only protects against slow programs.
 */
typedef struct
{
  gint64 n_events;
  gint64 deadline;           /* in monotonic time */
  GCancellable *cancellable; /* borrowed, or NULL */
  guint n_requests;          /* of a script, when they were last charged */
} ElectorAllowance;

typedef enum
{
  ELECTOR_TRIAL_SETTLED,   /* The same nodes have led for the algorithm's settle time. */
  ELECTOR_TRIAL_RESTLESS,  /* Leaders came and went until the end. */
  ELECTOR_TRIAL_EXHAUSTED, /* The allowance was used up. */
  ELECTOR_TRIAL_FAILED,    /* A step failed. */
} ElectorOutlookTrialEnd;

typedef struct
{
  ElectorOutlookTrialEnd end;
  ElectorTime span;        /* how far it has played */
  guint n_elected;         /* how often a node began to lead */
  guint n_deposed;         /* how often one stopped */
  gboolean is_idle;        /* No timer runs and no message is in flight at the end. */
  ElectorNodeSet writers;  /* the leaders that got a write accepted at the end */
  ElectorNodeSet trying;   /* the nodes that were still starting elections */
  ElectorNodeSet climbing; /* those whose term was still rising */
} ElectorOutlookTrial;

ElectorAllowance elector_allowance_make (const ElectorConfig *config, GCancellable *cancellable);
gboolean elector_allowance_is_spent (const ElectorAllowance *self);

/* Makes fork a copy of a world, without the faults that are scheduled for it. */
void elector_trial_fork (ElectorWorld *fork, const ElectorWorld *world, ElectorAllowance *allowance);

/* Plays a fork on, which is then only good for elector_world_clear(). */
ElectorOutlookTrial elector_trial_run (ElectorWorld *fork, ElectorAllowance *allowance);

/* Finds the leaders that can get a write accepted now. Returns FALSE if that could not be decided. */
gboolean elector_trial_find_writers (const ElectorWorld *world, ElectorAllowance *allowance, ElectorNodeSet *writers);

/* The longest delay and the highest loss, per million, of any link; and the shortest delay. */
ElectorNetworkConfig elector_trial_survey_links (const ElectorNetwork *network);
