/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Breaks lines of text for a terminal. */

#pragma once

#include <glib.h>

void elector_wrap_line (GString *text, gsize start, guint width, const char *indented_break);
