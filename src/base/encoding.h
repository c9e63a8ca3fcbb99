/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decodes text files. */

#pragma once

#include <glib.h>

char *elector_decode_text (const char *data, gsize length, guint *bad_line);
