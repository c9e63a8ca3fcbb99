/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns log records into facts, with the patterns of all known systems. */

#pragma once

#include "logs/import/lines/log-reader.h"
#include "logs/import/log-stream.h"

/* Called in the reading thread with a fraction from 0 to 1, or -1 if the size of the input is unknown. */
typedef void (*ElectorProgressFunc) (double fraction, gpointer data);

/* All members may be left zero. */
typedef struct
{
  const char *const *excluded; /* patterns of the files to leave out; see file-selection.h */
  const char *const *included; /* likewise, of the files to read even if they look like notes */
  ElectorProgressFunc progress;
  gpointer progress_data;
} ElectorReadOptions;

gboolean elector_facts_read (ElectorLogContents *contents, GPtrArray *systems, const ElectorLogInput *inputs,
                             guint n_inputs, const ElectorReadOptions *options, GCancellable *cancellable,
                             GError **error);
