/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names of Elector's own files: their suffix, and the filter for file choosers. */

#pragma once

#include <gtk/gtk.h>

#define ELECTOR_FILE_SUFFIX ".elector"

GtkFileFilter *elector_files_make_filter (void);
GFile *elector_files_complete_name (GFile *file);
