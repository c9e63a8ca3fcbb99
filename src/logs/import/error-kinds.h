/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a line of any system says, judged by the wording of operating systems and common libraries. */

#pragma once

#include "logs/import/fact.h"

#define ELECTOR_N_SEARCHES 3

ElectorErrorKind elector_error_classify (const char *text);
gboolean elector_error_find_text (const char *text, const char **start, gsize *length);
gboolean elector_error_is_reported (const char *raw, gsize length);
gboolean elector_line_mentions_shutdown (const char *text);
guint elector_line_match_searches (const char *text, gsize length);
