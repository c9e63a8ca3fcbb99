/* SPDX-License-Identifier: GPL-3.0-or-later */

/* How fast a run is played to a person: time stands still while a sentence is read, messages fly so that the eye can
 * follow them, and silence is hurried through. It follows from the beats alone, so the same run is always told alike.
 *
 * Playing time counts the seconds that a person watches; run time is that of the run. */

#pragma once

#include "trace/beats.h"

typedef struct
{
  ElectorTime begin; /* in run time */
  ElectorTime end;   /* the same as begin: time stands still */
  guint beat;        /* 1 + the index of the beat that is told, or 0 */
  double start;      /* in playing time */
  double length;
} ElectorPaceStretch;

typedef struct
{
  GArray *stretches; /* of ElectorPaceStretch, without gaps, from the start of the run on */
} ElectorPace;

/* A fault or a new leader. */
typedef struct
{
  ElectorTime time;
  gboolean ends_election;
} ElectorHighlight;

ElectorPace *elector_pace_new_with_actions (const ElectorBeats *beats, ElectorTime end, gboolean live,
                                            const ElectorTime *actions, guint n_actions);
ElectorPace *elector_pace_new (const ElectorBeats *beats, ElectorTime end, gboolean live);
ElectorPace *elector_pace_new_brief (GArray *highlights, ElectorTime begin, ElectorTime end);
void elector_pace_free (ElectorPace *self);

double elector_pace_get_length (const ElectorPace *self);
double elector_pace_get_reading_time (const char *sentence);
const ElectorPaceStretch *elector_pace_find (const ElectorPace *self, double playing);
double elector_pace_get_start (const ElectorPace *self, guint beat);
ElectorTime elector_pace_get_run_time (const ElectorPace *self, double playing);
double elector_pace_get_playing_time (const ElectorPace *self, ElectorTime time);
