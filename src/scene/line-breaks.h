/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where wrapped prose must not break. */

#pragma once

#include <pango/pango.h>

gboolean elector_line_breaks_is_kept (const char *text, const char *space);
void elector_line_breaks_keep_numbers (PangoAttrList *attributes, const char *text);
