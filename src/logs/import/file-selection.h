/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decides which of the files that were read take part in the diagnosis, and says why the others do not. */

#pragma once

#include "logs/import/cluster.h"
#include "logs/import/log-stream.h"

gboolean elector_file_pattern_matches (const char *pattern, const char *name);
gboolean elector_file_patterns_match (const char *const *patterns, const char *name);
void elector_files_select (ElectorLogContents *contents);
char *elector_log_source_file_format_status (const ElectorLogSourceFile *self);
void elector_cluster_note_quiet_peers (ElectorCluster *self, const ElectorLogContents *contents);
