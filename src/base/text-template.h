/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Translated format strings, and texts with placeholders in braces. */

#pragma once

#include <glib.h>

const char *elector_translate_format (const char *like, const char *format) G_GNUC_FORMAT (1);
char *elector_fill_in (const char *text, void (*append) (GString *filled, const char *name, gconstpointer data),
                       gconstpointer data);
void elector_append_number (GString *text, guint32 number, const char *unit);
char *elector_text_capitalize (const char *text);
