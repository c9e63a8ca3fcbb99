/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Slides: a lesson whose steps play a run from one key event to the next.
 *
 * Comments in the file name the key events, so that they can be chosen anew. Of a lesson with other lines than slides
 * have, only titles, texts, questions and explanations are rewritten. */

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

typedef enum
{
  ELECTOR_SLIDE_ASK,
  ELECTOR_SLIDE_BECAUSE,
  ELECTOR_N_SLIDE_WORDINGS
} ElectorSlideWording;

typedef struct
{
  const ElectorBeat *beat; /* or NULL */
  const char *caption;     /* borrowed */
  ElectorTime time;        /* at which it ends; never before the previous slide does */
  gboolean is_overtaken;   /* Another event outdates it in the same instant. The caption reports both. */
  guint number;            /* of its key event in the file that was loaded, if that has a step for it */

  /* The caller may change these. */
  gboolean is_chosen;
  char *title; /* NULL or empty: it has none */
  char *text;  /* NULL: the default */
  ElectorSlideQuestion question;
  char *wording[ELECTOR_N_SLIDE_QUESTIONS][ELECTOR_N_SLIDE_WORDINGS]; /* of each question; NULL or empty: the default */
} ElectorSlide;

typedef struct
{
  char *title;         /* The caller may change it. */
  ElectorSlide *items; /* the start, and key event n at [n]; without a run, the lesson's steps */
  guint n_items;
  guint n_dropped;   /* slides at the beginning for which the default choice had no room */
  char *notice;      /* for a draft whose run has changed since it was written; or NULL */
  ElectorRun *run;   /* NULL: only the wording can change */
  ElectorRun *asked; /* a copy of it, played up to the question that was last examined; or NULL */

  /* Set while the steps are kept as the file has them, and only their wording is rewritten. With a run, that is so if
   * they were timed by hand or by another release, until the choice or a question changes. */
  ElectorTranscript *transcript;
  char *kept;     /* the text before the steps; with a transcript, all text */
  GFile *file;    /* from which it was loaded, or NULL */
  GBytes *loaded; /* the contents of that file at that time; of new slides, their first text */
} ElectorSlides;

/* A question as it is generated. */
typedef struct
{
  char *wording[ELECTOR_N_SLIDE_WORDINGS];
  char *judge;
  char *answer; /* in words */
} ElectorSlidePrompt;

void elector_slide_prompt_clear (ElectorSlidePrompt *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorSlidePrompt, elector_slide_prompt_clear)

/* Returns the end of a run's scenario. If it has none, returns fallback, or else the time by which the run has settled
 * after its last fault or action, if that is later. */
ElectorTime elector_slides_find_end (ElectorRun *run, ElectorTime fallback);

/* Lists the key events up to end, and chooses those that tell the run's story. The run stays as it is. */
ElectorSlides *elector_slides_new (ElectorRun *run, ElectorTime end, GError **error);
ElectorSlides *elector_slides_load (GFile *file, GError **error);
void elector_slides_free (ElectorSlides *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorSlides, elector_slides_free)

/* Chooses only these items, an array of guint. */
gboolean elector_slides_choose (ElectorSlides *self, const GArray *numbers, GError **error);
guint elector_slides_count_before (const ElectorSlides *self, guint item);
gboolean elector_slides_check_count (const ElectorSlides *self, GError **error);
const char *elector_slide_get_text (const ElectorSlide *self);

/* Returns the sentence that says that the default choice has dropped slides, or NULL. */
char *elector_slides_format_dropped (const ElectorSlides *self);

/* Call this before the question of a slide changes. All steps are then written anew. */
void elector_slides_release_steps (ElectorSlides *self);

/* A slide asks its question where the chosen one before it has ended. */
ElectorTime elector_slides_get_previous_end (const ElectorSlides *self, guint item);

/* Fails with the reason if a student could not work the answer out, or would not have to. */
gboolean elector_slides_make_prompt (ElectorSlides *self, guint item, ElectorSlideQuestion question,
                                     ElectorSlidePrompt *prompt, GError **error);

/* Returns the text of a valid lesson file. */
char *elector_slides_format (ElectorSlides *self, GError **error);

/* A draft has all that was chosen and typed, even if that is not yet a valid lesson. If a key event no longer exists,
 * the last slide gets what was typed for it. */
#define ELECTOR_SLIDES_DRAFT_GROUP "slides-draft"
char *elector_slides_format_draft (const ElectorSlides *self);
ElectorSlides *elector_slides_load_draft (GFile *file, GError **error);

/* Whether another program has changed the file since it was loaded. A missing file has nothing to lose. */
gboolean elector_slides_is_stale (const ElectorSlides *self);

/* Returns the notice for slides of an earlier model that no longer show what they say, or NULL. */
char *elector_slides_format_notice (ElectorLesson *lesson);
