/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answers to "What can go wrong?": how they look, and what each rule of an algorithm does to them. */

#pragma once

#include "checker/verdicts.h"

#include <gtk/gtk.h>

void elector_answer_show (GtkWidget *widget, const ElectorSearch *search, const ElectorSearchVerdict *verdict);
const char *elector_answer_get_word (const ElectorSearchVerdict *verdict);
char *elector_answer_format (const ElectorSearch *search, const ElectorSearchVerdict *verdict);
char *elector_answer_format_progress (const ElectorSearchProgress *progress, gboolean is_variant);
char *elector_answer_explain (const ElectorSearch *search, const ElectorSearchVerdict *verdict);
char *elector_answer_format_difference (const ElectorSearch *search, const ElectorSearch *usual);
GtkWidget *elector_answer_make_label (const char *text, const char *css_class);

/* In lab-options.c. */
GtkWidget *elector_answer_make_options (const ElectorProtocol *protocol);
