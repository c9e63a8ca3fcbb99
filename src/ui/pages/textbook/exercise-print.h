/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Prints an answer sheet. */

#pragma once

#include "export/sheet.h"

#include <gtk/gtk.h>

/* Takes the sheet. Its pages are scaled to fit the paper. */
GtkPrintOperation *elector_exercise_print_operation_new (ElectorAnswerSheet *sheet);
