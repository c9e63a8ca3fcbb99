/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Makes text from outside the program safe for an output, so that it is shown and never interpreted. */

#pragma once

#include <glib.h>

char *elector_escape_terminal (const char *text);
char *elector_escape_markdown (const char *text);
char *elector_escape_markdown_code (const char *text);
