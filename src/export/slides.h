/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Slides: a lesson whose steps play a run from one key event to the next.
 *
 * Comments in the file name the key events. As long as its steps are what this code would write, in any language, they
 * can be chosen anew. Of any other lesson, only the lines of titles and texts are rewritten. */

#pragma once

#include "lessons/transcript.h"

#define ELECTOR_SLIDES_SUFFIX ".lesson"

typedef enum
{
  ELECTOR_SLIDE_NO_QUESTION,
  ELECTOR_SLIDE_ASKS_WINNER,
  ELECTOR_SLIDE_ASKS_LEADERS,
  ELECTOR_SLIDE_ASKS_MESSAGES,
  ELECTOR_SLIDE_ASKS_LOST_WRITE,
  ELECTOR_N_SLIDE_QUESTIONS
} ElectorSlideQuestion;

typedef struct
{
  const ElectorBeat *beat; /* or NULL */
  const char *caption;     /* borrowed */
  ElectorTime time;        /* at which it ends; never before the previous slide does */

  /* The caller may change these. */
  gboolean is_chosen;
  char *title; /* NULL or empty: it has none */
  char *text;  /* NULL: the default */
  ElectorSlideQuestion question;
} ElectorSlide;

typedef struct
{
  char *title;         /* The caller may change it. */
  ElectorSlide *items; /* the start, and key event n at [n]; without a run, the lesson's steps */
  guint n_items;
  ElectorRun *run;               /* NULL: only titles and texts can change */
  ElectorTranscript *transcript; /* only without a run */
  char *kept;                    /* the text before the steps; without a run, all text */
  GFile *file;                   /* from which it was loaded, or NULL */
  GBytes *loaded;                /* the contents of that file at that time */
} ElectorSlides;

/* Lists the key events up to end, with the decisive ones chosen. The run stays as it is. */
ElectorSlides *elector_slides_new (ElectorRun *run, ElectorTime end, GError **error);
ElectorSlides *elector_slides_load (GFile *file, GError **error);
void elector_slides_free (ElectorSlides *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorSlides, elector_slides_free)

/* Chooses only these items, an array of guint. */
gboolean elector_slides_choose (ElectorSlides *self, const GArray *numbers, GError **error);
guint elector_slides_count_before (const ElectorSlides *self, guint item);
gboolean elector_slides_check_count (const ElectorSlides *self, GError **error);
const char *elector_slide_get_text (const ElectorSlide *self);

/* A slide begins, and asks its question, where the chosen one before it has ended. */
ElectorTime elector_slides_get_start (const ElectorSlides *self, guint item);

/* Returns the question with the run's answer, or fails if the slide does not decide it. */
char *elector_slides_format_answer (const ElectorSlides *self, guint item, GError **error);

/* Returns the text of a valid lesson file. */
char *elector_slides_format (const ElectorSlides *self, GError **error);

/* Whether another program has changed the file since it was loaded. A missing file has nothing to lose. */
gboolean elector_slides_is_stale (const ElectorSlides *self);
