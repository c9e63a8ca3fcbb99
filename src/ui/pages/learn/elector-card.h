/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A picture of a run, and what it shows, in one button. The page decides when the run plays.
 * That of a lesson or a challenge activates win.start-lesson with its id. */

#pragma once

#include "lessons/elector-lesson.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_CARD (elector_card_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCard, elector_card, ELECTOR, CARD, GtkButton)

GtkWidget *elector_card_new (const char *title, const char *text, const char *scenario, ElectorTime moment);
GtkWidget *elector_card_new_for_copies (const char *title, const char *text);
GtkWidget *elector_card_new_for_story (const char *title, const char *text, ElectorLesson *lesson);
GtkWidget *elector_card_new_for_lesson (ElectorLesson *lesson, guint number);
ElectorLesson *elector_card_get_lesson (ElectorCard *self);
void elector_card_set_playing (ElectorCard *self, gboolean playing);
void elector_card_set_mark (ElectorCard *self, const char *mark);
