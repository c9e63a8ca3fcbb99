/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The scale of the time bar, which shows a whole run as periods with the same leaders.
 *
 * All periods share one scale, with two exceptions: a very short one has a minimum width, and a calm stretch of more
 * than ten timeouts is folded. In either case, a longer period is never narrower than a shorter one. */

#pragma once

#include "scene/signs.h"
#include "trace/history.h"

#define ELECTOR_FOLD_TIMEOUTS 10
#define ELECTOR_PERIOD_MIN_WIDTH 4.0

/* A period, or a fold within one. */
typedef struct
{
  ElectorTime begin;
  ElectorTime end;
  double length; /* the time that it is drawn as, in microseconds: less than its duration if it is folded */
  double x;
  double width;
  ElectorNodeId leader; /* as in ElectorHistoryReign */
  guint n_leaders;      /* in charge */
  gboolean has_old_leader;
  ElectorGap gap;
  guint first_fold; /* of a period: the index of its first fold */
  guint n_folds;
} ElectorBarPeriod;

typedef struct
{
  GArray *periods; /* of ElectorBarPeriod, by time, without gaps */
  GArray *folds;   /* of ElectorBarPeriod, by time */
  double width;
  double pixels_per_usec;
  gboolean is_linear;
} ElectorTimeScale;

void elector_time_scale_init (ElectorTimeScale *self, ElectorTrace *trace, ElectorTime end, double width);
void elector_time_scale_init_linear (ElectorTimeScale *self, ElectorTrace *trace, ElectorTime end, ElectorTime horizon,
                                     double width);
void elector_time_scale_clear (ElectorTimeScale *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorTimeScale, elector_time_scale_clear)

double elector_time_scale_get_x (const ElectorTimeScale *self, ElectorTime time);
ElectorTime elector_time_scale_get_time (const ElectorTimeScale *self, double x);

ElectorSign elector_time_scale_get_fold_sign (double height);
