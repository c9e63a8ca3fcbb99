/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the name of a log file says about the member that wrote it. */

#pragma once

#include <glib.h>

char *elector_log_name_get_base (const char *file_name);
char *elector_log_name_get_label (const char *base, guint depth);
char *elector_log_name_get_words (const char *name, const char *const *programs, const char *const *companions,
                                  gboolean keeps_numbers);
const char *elector_log_name_for_pasted_text (void);
gboolean elector_log_name_is_generic (const char *label, const char *const *programs);
int elector_log_name_compare (const char *one, const char *other);
