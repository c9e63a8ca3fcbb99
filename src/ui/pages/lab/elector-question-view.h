/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One question of "What can go wrong?", and its answer: yes, with the counterexample in pictures, or no, with the rules
 * on which that rests. Each of them is left out in turn, and the question asked again. */

#pragma once

#include "checker/explorer.h"

#include <adwaita.h>

#define ELECTOR_TYPE_QUESTION_VIEW (elector_question_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorQuestionView, elector_question_view, ELECTOR, QUESTION_VIEW, AdwBin)

void elector_question_view_ask (ElectorQuestionView *self, const ElectorSearch *search);
gboolean elector_question_view_open_run (ElectorQuestionView *self);
void elector_question_view_keep_blanks (ElectorQuestionView *self, ElectorSearch *search);
