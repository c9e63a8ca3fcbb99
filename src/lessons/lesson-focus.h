/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The focus of a lesson: its keys in a file, and what they mean at each moment of a step. */

#pragma once

#include "base/key-reader.h"
#include "lessons/elector-lesson-player.h"

/* These read the current group. Errors: ELECTOR_ERROR. */
gboolean elector_lesson_read_focus (const ElectorKeyReader *keys, const ElectorConfig *config, ElectorLessonStep *step,
                                    GError **error);
gboolean elector_lesson_read_hidden (const ElectorKeyReader *keys, const char *key, guint *hidden, GError **error);

void elector_lesson_player_move_focus (ElectorLessonPlayer *self);
void elector_lesson_player_update_focus (ElectorLessonPlayer *self);
