/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows log lines as text. Nothing in a line is interpreted as markup. */

#pragma once

#include "logs/import/log-set.h"

#include <gtk/gtk.h>

char *elector_quote_format_place (ElectorLogSet *logs, const ElectorFact *fact);
char *elector_quote_format_line (ElectorLogSet *logs, const ElectorFact *fact, guint max_length);
GtkWidget *elector_quotes_new (ElectorLogSet *logs, GPtrArray *facts, gboolean is_whole);
