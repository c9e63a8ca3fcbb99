/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns log records into facts, with the patterns of all known systems. */

#pragma once

#include "import/lines/log-reader.h"
#include "import/log-stream.h"

/* Called in the reading thread with a fraction from 0 to 1, or -1 if the size of the input is unknown. */
typedef void (*ElectorProgressFunc) (double fraction, gpointer data);

gboolean elector_facts_read (ElectorLogContents *contents, GPtrArray *systems, const ElectorLogInput *inputs,
                             guint n_inputs, ElectorProgressFunc progress, gpointer progress_data,
                             GCancellable *cancellable, GError **error);
