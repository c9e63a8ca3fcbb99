/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Keeps the log lines that may be quoted as evidence. Inputs cannot be read twice (they may be pipes or archives), and
 * the lines may not fit in memory, so all but the newest few megabytes go to an anonymous temporary file. */

#pragma once

#include <glib.h>

/* Only so many bytes of a line are kept. */
#define ELECTOR_TEXT_STORE_LINE_MAX 2000

typedef struct _ElectorTextStore ElectorTextStore;

ElectorTextStore *elector_text_store_new (void);
void elector_text_store_free (ElectorTextStore *self);
gboolean elector_text_store_add (ElectorTextStore *self, const char *text, gsize length, guint64 *key, GError **error);
char *elector_text_store_get (const ElectorTextStore *self, guint64 key);
