/* SPDX-License-Identifier: GPL-3.0-or-later */

/* As one tells it: a list of ElectorTraceItems, one a beat, the newest first. */

#pragma once

#include "trace/elector-log.h"

void elector_beat_rows_show (GListStore *rows, const ElectorBeats *beats, guint n_skipped, guint n, guint n_told,
                             guint position, const char *text);
void elector_beat_rows_show_only (GListStore *rows, GPtrArray *beats, ElectorTrace *trace);
GListModel *elector_beat_rows_open (ElectorTraceItem *item, ElectorTrace *trace, gboolean only_mark);
guint elector_beat_rows_mark (ElectorTraceItem *item, ElectorLog *log, guint event);
guint elector_beat_rows_find_event (GListStore *rows, ElectorTrace *trace, guint event);
