/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lesson or a challenge played without a learner, by the player of the window: what each step shows and says, and
 * what is wrong with it. */

#pragma once

#include "lessons/elector-lesson-player.h"

/* What is on the stage while the run is paused. */
typedef struct
{
  ElectorScenario *scenario;
  ElectorTrace *trace; /* NULL: there is no such picture */
  guint position;
  ElectorState state;
  ElectorFocus focus;
  ElectorLessonDiagram diagram;
  ElectorLessonFailovers failovers; /* If there are any, their chart is the whole picture. */
} ElectorLessonPicture;

/* The texts are translated. A challenge has one step. */
typedef struct
{
  const char *title; /* borrowed from the lesson, or NULL */
  char *text;
  char *question; /* or NULL, like the next six */
  char *choices;  /* the answers on offer, or the control and its values */
  char *task;
  char *answer;  /* as measured, in words */
  char *verdict; /* what a learner who gives no answer reads; of a challenge, its explanation */
  char *problem; /* why the step does not reach its goal */
  char *warning;
  gboolean is_done;              /* It reaches its goal, with every value of its control. */
  guint value;                   /* of the answer; an id, if it is a node */
  const ElectorLessonStep *step; /* borrowed from the lesson; NULL in a challenge */
  ElectorLessonPicture asked;    /* before its question or outcome is decided, or its solution begins */
  ElectorLessonPicture end;
  ElectorLessonPicture ends[ELECTOR_LESSON_CHOICES_MAX]; /* with each value of its control */
  char *heading;                                         /* of its table of outcomes; NULL: they are sentences */
  char *outcomes[ELECTOR_LESSON_CHOICES_MAX];            /* with each value, or NULL */
  guint bars[ELECTOR_LESSON_CHOICES_MAX];                /* their lengths in the table; 0 for yes and no */
  gboolean continues_table;                              /* The table of the step before follows, at the same scale. */
} ElectorTranscriptStep;

typedef struct
{
  ElectorLesson *lesson;
  GArray *steps; /* of ElectorTranscriptStep; it ends early after a step from which the lesson cannot go on */
} ElectorTranscript;

ElectorTranscript *elector_transcript_new (ElectorLesson *lesson);
void elector_transcript_free (ElectorTranscript *self);
gboolean elector_transcript_has_problem (const ElectorTranscript *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorTranscript, elector_transcript_free)
