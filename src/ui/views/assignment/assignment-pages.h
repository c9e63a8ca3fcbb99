/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The two pages that stand below the code during an assignment. They follow the coursework, and are visible while it
 * has a source. Their buttons activate the actions of window-assignment.h. */

#pragma once

#include "elector-coursework.h"

#include <gtk/gtk.h>

GtkWidget *elector_assignment_page_new_task (ElectorCoursework *coursework);
GtkWidget *elector_assignment_page_new_checks (ElectorCoursework *coursework);

/* Moves the focus to the task, or to the first check. */
void elector_assignment_page_focus (GtkWidget *page);
