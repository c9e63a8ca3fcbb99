/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Normalizes names and values as people type or paste them, and suggests corrections for mistyped names. Prose, such as
 * a title, must not pass through these functions. */

#pragma once

#include <glib.h>

char *elector_spelling_trim (char *text);
char *elector_spelling_unquote (char *text);
gboolean elector_spelling_is_dash (gunichar c);
char *elector_spelling_normalize (const char *text);
char *elector_spelling_normalize_name (const char *text);
char *elector_spelling_normalize_fault (const char *text);
gboolean elector_spelling_is_same_name (const char *one, const char *other);

guint elector_spelling_get_distance (const char *one, const char *other);
gboolean elector_spelling_suggest (GError **error, const char *word, const char *const *names);
