/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lesson as a handout: the text, the picture and the question or task of each step, and at the end the answers. */

#pragma once

#include "lessons/transcript.h"
#include "scene/paper.h"

/* format is HTML or PDF. Errors: ELECTOR_ERROR if a PDF has too much text; and see elector_paper_print(). */
GBytes *elector_lesson_handout_make (const ElectorTranscript *transcript, gboolean has_answers,
                                     ElectorExportFormat format, GError **error);

/* Draws the point of a scenario, which is at time, like a step. format is that of a picture. */
GBytes *elector_lesson_handout_print_point (ElectorScenario *scenario, ElectorTime time, ElectorExportFormat format,
                                            GError **error);
