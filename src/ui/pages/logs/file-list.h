/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The files of a diagnosis, each with a check button that leaves it out or takes it back in. The buttons activate
 * "logs.use-file" with the file's name and whether to use it. */

#pragma once

#include "logs/import/log-set.h"

#include <gtk/gtk.h>

GtkWidget *elector_file_list_new (ElectorLogSet *logs);
void elector_file_list_focus (GtkWidget *list, const char *name);
char *elector_file_list_format_summary (ElectorLogSet *logs);
