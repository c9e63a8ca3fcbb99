/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the window says to a screen reader by itself: an introduction, and on request where things stand. */

#pragma once

#include "elector-window.h"

void elector_window_install_speech_actions (GtkWidgetClass *klass);
void elector_window_init_speech (ElectorWindow *self, GtkRevealer *bar, GtkLabel *text);
