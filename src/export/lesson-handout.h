/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A lesson as a handout: the text and the picture of each step, and of a question also the picture that it is about. */

#pragma once

#include "lessons/transcript.h"
#include "scene/paper.h"

/* format is HTML or PDF. Errors: see elector_paper_print(). */
GBytes *elector_lesson_handout_make (const ElectorTranscript *transcript, ElectorExportFormat format, GError **error);
