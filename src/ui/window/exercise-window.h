/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Gives the main window the actions win.show-exercise and win.close-exercise. The exercise takes the place of the Learn
 * page, and keeps its state while it is closed. win.show-example-exercise (s) also fills in an algorithm's example. */

#pragma once

#include <gtk/gtk.h>

void elector_exercise_install_actions (GtkWidgetClass *klass);
