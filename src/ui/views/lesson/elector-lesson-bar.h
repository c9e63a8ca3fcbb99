/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where a lesson speaks: the step's text, its question with the answers, what it waits for, and what the run said. Back
 * and Continue stay in one place below it. Not visible while there is no lesson. */

#pragma once

#include "lessons/elector-lesson-player.h"
#include "ui/widgets/elector-presentable.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_LESSON_BAR (elector_lesson_bar_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLessonBar, elector_lesson_bar, ELECTOR, LESSON_BAR, ElectorView)

/* Signal: "changed" (boolean: the lesson, or its step, is another one). */
void elector_lesson_bar_start (ElectorLessonBar *self, ElectorLesson *lesson);
ElectorLesson *elector_lesson_bar_get_lesson (ElectorLessonBar *self);
const ElectorLessonStep *elector_lesson_bar_get_step (ElectorLessonBar *self);
const char *elector_lesson_bar_get_step_title (ElectorLessonBar *self);
const ElectorFocus *elector_lesson_bar_get_focus (ElectorLessonBar *self);
const char *elector_lesson_bar_get_line (ElectorLessonBar *self);
gboolean elector_lesson_bar_is_quiet (ElectorLessonBar *self);
gboolean elector_lesson_bar_is_wandering (ElectorLessonBar *self);
gboolean elector_lesson_bar_narrates_alone (ElectorLessonBar *self);
void elector_lesson_bar_show_events (ElectorLessonBar *self);
gboolean elector_lesson_bar_asks_for_node (ElectorLessonBar *self);
const char *elector_lesson_bar_get_task (ElectorLessonBar *self, ElectorNodeId *node);
char *elector_lesson_bar_describe (ElectorLessonBar *self);
GtkWidget *elector_lesson_bar_get_buttons (ElectorLessonBar *self);
ElectorLessonPlayer *elector_lesson_bar_get_player (ElectorLessonBar *self);
void elector_lesson_bar_present (ElectorLessonBar *self, ElectorPresentation presentation);
void elector_lesson_bar_focus (ElectorLessonBar *self);
void elector_lesson_bar_set_narrow (ElectorLessonBar *self, gboolean narrow);
void elector_lesson_bar_set_width (ElectorLessonBar *self, int width);
