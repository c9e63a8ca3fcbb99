/* SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "export/slides.h"

extern const char *const elector_slide_wording_keys[ELECTOR_N_SLIDE_WORDINGS];

void elector_slide_clear_texts (ElectorSlide *slide);

/* Takes data over. file may be NULL. */
ElectorSlides *elector_slides_parse (GBytes *data, GFile *file, GError **error);

/* What follows the last slide of a file whose key event was found: an item, and a number in the file. */
typedef struct
{
  guint next_item;
  guint next_number;
} ElectorSlideMatch;

/* Returns the item for the next slide of a file, which plays a span; or G_MAXUINT. Another release may list other key
 * events, so the slide's number alone does not identify one. */
guint elector_slides_find_event (const ElectorSlides *self, ElectorSlideMatch previous, guint number,
                                 ElectorRange span);

/* Whether a correction since the scenario was written may have changed its run. */
gboolean elector_slides_may_be_outdated (ElectorScenario *scenario);

/* Lists the key events of self->run, each with its caption and the time at which its slide ends. */
void elector_slides_list_events (ElectorSlides *self);
ElectorTime elector_slide_find_end (ElectorTrace *trace, const ElectorBeat *beat, ElectorTime limit, guint *overtaken);
void elector_slides_choose_story (ElectorSlides *self);

/* Returns the item of the key event whose message or timer has led to that of item, or 0. */
guint elector_slides_find_cause (const ElectorSlides *self, guint item);

/* Whether an event that begins with this record is an action of the user or a fault of the scenario. */
gboolean elector_slides_is_action (const ElectorRecord *head);
gboolean elector_slides_reports_action (const ElectorSlides *self, guint item);

/* Returns the word for the key "answer". */
const char *elector_slide_question_get_answer_kind (ElectorSlideQuestion question);

/* Returns the question that has this "judge", which may be NULL. */
ElectorSlideQuestion elector_slide_question_find (const char *judge);
