/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The result of an import: the clusters that the user's logs are about, with their facts on one time scale. It is
 * immutable, so any thread may read it. */

#pragma once

#include "logs/import/cluster.h"
#include "logs/import/fact-reader.h"

#define ELECTOR_TYPE_LOG_SET (elector_log_set_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogSet, elector_log_set, ELECTOR, LOG_SET, GObject)

/* All members may be left zero. */
typedef struct
{
  const char *const *format_files; /* .format files that take precedence over the installed ones */
  GPtrArray *systems;              /* of ElectorLogSystem, used instead of loading any */
  const char *const *clocks;       /* "MEMBER=OFFSET": the offset is added to that member's times */
  const char *const *excluded;     /* patterns of the files to leave out; see file-selection.h */
  const char *const *included;     /* likewise, of the files to read even if they look like notes */
  gboolean no_clock_correction;
  ElectorProgressFunc progress;
  gpointer progress_data;
} ElectorImportOptions;

ElectorLogSet *elector_log_set_new (const ElectorLogInput *inputs, guint n_inputs, const ElectorImportOptions *options,
                                    GCancellable *cancellable, GError **error);

GPtrArray *elector_log_set_get_systems (ElectorLogSet *self);
GPtrArray *elector_log_set_get_clusters (ElectorLogSet *self);
GPtrArray *elector_log_set_get_files (ElectorLogSet *self);
GPtrArray *elector_log_set_get_notes (ElectorLogSet *self);
const char *elector_log_set_get_file_name (ElectorLogSet *self, const ElectorFact *fact);
char *elector_log_set_get_reason (ElectorLogSet *self, const ElectorFact *fact);
char *elector_log_set_quote (ElectorLogSet *self, const ElectorFact *fact);
