/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the files that lie beside the logs and only quote log lines: notes, tickets, saved reports, the output of grep.
 * Their lines would count as those of a further member, or mix another run into this one. */

#pragma once

#include "logs/import/lines/log-reader.h"
#include "logs/import/log-stream.h"

/* So many records at the beginning of a file decide what kind of text it is. */
#define ELECTOR_LOG_SAMPLE_SIZE 50

void elector_log_source_file_sample (ElectorLogSourceFile *self, const ElectorLogRecord *record, gboolean is_timed);
void elector_files_mark_notes (ElectorLogContents *contents);
