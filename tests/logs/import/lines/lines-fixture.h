/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Packs test logs, and collects what the reader makes of them. */

#pragma once

#include "logs/import/lines/log-entry.h"

#include <archive.h>

/* Each string has one line for each item. */
typedef struct
{
  GString *files;
  GString *notes;
  GString *records; /* "number:text" */
  GString *raws;    /* "number:raw" */
  GString *origins;
  GString *entries; /* "time text" */
  GError *error;
  ElectorLogEntry entry;
} Reading;

Reading *read_inputs (const ElectorLogInput *inputs, guint n_inputs, GCancellable *cancellable);
Reading *read_data (const GString *data);
Reading *read_text (const char *text);
void reading_free (Reading *self);

char *format_time (const ElectorLogTime *time);
void assert_contains (const char *text, const char *part);

/* These take ownership of data. */
GString *compress_data (GString *data, int filter);
GString *archive_data (int format, const char *name, GString *data, ...) G_GNUC_NULL_TERMINATED;
GString *encode_data (GString *data, const char *encoding);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Reading, reading_free)
